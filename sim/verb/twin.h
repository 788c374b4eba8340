/*
 * twin.h - a simulation of a real cluster as it is now.
 *
 * The twin starts with the present database. It then repeats the commands whose results are not in the
 * database, with their pauses, which restores the faults, calls, timers and turns of hunting. It cannot
 * know what others have done, such as external applications and real SIP peers, so an answer counts only
 * if the twin agrees with the cluster about everything that the call has used.
 */
#ifndef SIM_VERB_TWIN_H
#define SIM_VERB_TWIN_H

#include "sim/host/copy.h"
#include "sim/state/calls.h"
#include "sim/verb/verb.h"

/* Remembers a command that is about to run, if a twin needs it. */
void sim_twin_note(const struct sim_call *call);

typedef json_t *sim_twin_job(struct sim_host *twin, const struct sim_host *real, void *arg);
/* Like sim_host_in_copy(). Without a twin, *err completes "because ...". */
json_t *sim_twin_ask(struct sim_host *real, sim_twin_job *job, void *arg, size_t size,
		     struct sim_error *err);

/* What a call has depended on. c may be NULL. */
json_t *sim_twin_uses(const struct sim_host *host, const char *caller, const struct call *c);
/* Whether the twin agrees with the real cluster about those things. If not, *err is as above. */
bool sim_twin_agrees(const struct sim_host *twin, const struct sim_host *real, const json_t *uses,
		     struct sim_error *err);

#endif
