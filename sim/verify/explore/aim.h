/*
 * aim.h - aims failures at server processes that are in a transient state.
 *
 * Many such states last for only a few signals, so a fault at a random time seldom meets them. A trial
 * records the signal with which each was entered. A variation of its plan then freezes the program
 * after that signal, lets failures queue up, and thaws it. The states come from the state tables, and
 * those that were rarest in the trial are chosen first.
 */
#ifndef SIM_EXPLORE_AIM_H
#define SIM_EXPLORE_AIM_H

#include "sim/verify/explore/plan/plan.h"

struct aim;

struct aim *aim_new(void); /* free() */
/* Takes an entry of the event log. That many steps were done before it, the last one at step_ns. */
void aim_record(struct aim *a, const struct sdl_record_entry *e, size_t steps, int64_t step_ns);
/* Adds the failures to the plan that was recorded. Returns false if there is nothing to aim at. */
bool aim_vary(const struct aim *a, struct plan *plan, struct prng *dice);

#endif
