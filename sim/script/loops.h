/*
 * loops.h - loops whose end depends on the cluster.
 *
 * The check pass has no events, so it cannot know when such a loop ends. It tries to leave the loop by
 * letting seen() grow, and otherwise stops early and leaves the remaining checks to the run. The run
 * allows as many steps as the check pass needed, and then applies the limits in loops.c.
 */
#ifndef SIM_SCRIPT_LOOPS_H
#define SIM_SCRIPT_LOOPS_H

#include "sim/script/engine.h"

/* Counts an action, wait or query. Raises an error if it is in a loop that does not end. */
void loops_step(lua_State *L);
/* Check pass: notes a query whose result is unknown. Returns the count that seen() pretends to have. */
lua_Integer loops_guess(lua_State *L);
/* Check pass: withdraws an error that may only come from running a loop too often. */
void loops_end_check(struct engine *e);

#endif
