/* outside.h - commands for simulated outside phones and trunk peers (verb_outside.def). */
#ifndef SIM_VERB_OUTSIDE_H
#define SIM_VERB_OUTSIDE_H

#include "sim/verb/verb.h"

/* With call->watch or call->patient, it waits until a phone's nodes have responded. */
int sim_do_start_outside(struct sim_call *call);
int sim_do_noise(struct sim_call *call);
int sim_do_test_call(struct sim_call *call);
/* A phone command that only outside peers have. */
int sim_do_outside(struct sim_call *call);

/* Replaces *name, which may be a directory number, with the name of an outside phone or trunk that
 * the topology owns. db may be NULL. */
int sim_outside_resolve(const struct sim_topology *topology, struct db *db, const char **name,
			struct sim_error *err);
/* The trunk's name as the topology spells it, or NULL if there is no such trunk. */
const char *sim_outside_trunk(const struct sim_topology *topology, const char *name);

#endif
