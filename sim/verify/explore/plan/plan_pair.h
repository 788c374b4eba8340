/*
 * plan_pair.h - pairs of faults: a second fault that is aimed at the recovery from a first one.
 *
 * A subject is a client together with the servers that it depends on. Its faults are the rows of
 * fault.def whose target it has. A cell is a subject with a first and a second fault.
 */
#ifndef SIM_EXPLORE_PLAN_PAIR_H
#define SIM_EXPLORE_PLAN_PAIR_H

#include "sim/host/fault/fault.h"

/* Those with outside peers come last. */
enum plan_subject {
	PAIR_PHONE,
	PAIR_GATEWAY,
	PAIR_SRST,
	PAIR_DEVICE,
	PAIR_PROVIDER,
	PAIR_APPLICATION,
	PAIR_LIST,
	PAIR_REPLICA,
	PAIR_TRUNK,
	PAIR_OUTSIDE_PHONE,
	PAIR_SUBJECTS
};

struct plan_cell {
	enum plan_subject subject;
	enum sim_fault_kind first, second; /* FAULT_NONE: this is no cell */
};

/* The names that the faults of a subject need. */
struct plan_targets {
	const char *servers[2]; /* programs: the active one and its standby */
	const char *client;	/* the other end of its links */
	const char *device, *site;
};

struct plan_steps;

const char *plan_subject_name(enum plan_subject subject);
/* Returns how many faults the subject has. */
unsigned plan_subject_faults(enum plan_subject subject, enum sim_fault_kind faults[FAULT_KINDS]);
/* Consecutive turns go through all cells of the subject before one is repeated. */
struct plan_cell plan_cell_at(enum plan_subject subject, uint64_t turn);
/* Adds the step that injects or repairs a fault, at the active server (0) or the standby (1). Returns
 * false if the fault needs no repair. */
bool plan_pair_step(struct plan_steps *s, enum sim_fault_kind kind, const struct plan_targets *t,
		    unsigned server, bool repair);

#endif
