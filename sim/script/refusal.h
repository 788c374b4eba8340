/* refusal.h - what refused actions mean for a scenario: expect_refused() and the verdict. */
#ifndef SIM_SCRIPT_REFUSAL_H
#define SIM_SCRIPT_REFUSAL_H

#include "sim/script/actions.h"
#include "sim/script/engine.h"

void refusals_open(struct engine *e);
/* Registers an action at the current line and returns its number. verb is NULL for a login. */
uint32_t refusals_track(lua_State *L, const struct sim_verb *verb, const char *text);
/* The harness itself has refused the action. Ends the scenario, except inside expect_refused. */
void refusals_raise(lua_State *L, uint32_t action, const struct sim_error *err);
/* Reads the event log if the last action is recent, so that a long wait cannot overwrite its result. */
void refusals_poll(struct engine *e);
/* After the last line: waits for the results of the last actions. */
void refusals_await(struct engine *e);
/* Lists the unexpected refusals in the run, and fails the scenario if they must fail it. */
void refusals_judge(struct engine *e);

#endif
