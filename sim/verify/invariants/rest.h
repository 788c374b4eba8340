/*
 * rest.h - the liveness phase: faults stop, users hang up, and everything must come to rest.
 */
#ifndef SIM_EXPLORE_REST_H
#define SIM_EXPLORE_REST_H

#include <stdio.h>

#include "sim/verify/invariants/fresh.h"
#include "sim/host/host.h"

/* Heals, thaws and starts whatever was struck, has all users hang up, and waits until all is as it
 * belongs (the REST_ rules), at most until then. What is not breaks the watch. */
void rest_run(struct sim_host *host, struct watch *w, int64_t deadline_ns);
/* Has all users and applications hang up, without waiting. */
void rest_hang_up(struct sim_host *host, const struct watch *w);
/* Checks the invariants over the run so far, then calls rest_run or proof_run.
 * Returns -1 on a violation. */
int rest_check(struct sim_host *host, bool prove, bool why, fresh_change *change,
	       struct sim_error *err);
/* The longest that this may take with the timers of that speed. */
int64_t rest_bound(int speed);
/* Who waits for what: program, process, state, label, timers. */
void rest_pending(struct sim_host *host, FILE *out);

#endif
