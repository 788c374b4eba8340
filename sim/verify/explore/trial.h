/*
 * trial.h - a plan, run on the virtual host: faults and work first, then rest.
 */
#ifndef SIM_EXPLORE_TRIAL_H
#define SIM_EXPLORE_TRIAL_H

#include "sim/verify/explore/plan/plan.h"
#include "sim/verify/explore/sweep.h"
#include "sim/verify/invariants/watch.h"

#define TRIAL_RECORD_SIZE (16u << 20)

struct trial {
	/* asked */
	const struct plan *plan;
	bool *failed;			 /* per step: it could not be done; may be NULL */
	struct watch_coverage *coverage; /* may be NULL */
	struct mutant_set mutants;
	struct mutant_set
		*asked; /* gets the mutants that would have changed anything; may be NULL */
	/* A directory that exists: pending.txt (who waits for what) goes there when a rule is
	 * broken; NULL = nowhere. */
	const char *bundle;
	/* Called at the end, while the cluster still exists; may be NULL. */
	void (*over)(struct sim_host *host);
	struct sweep *sweep; /* gets the signals of the recoveries; may be NULL */
	/* came of it */
	struct watch_breach breach;
	uint64_t hash;
	uint64_t signals;
	int64_t virtual_ns;
	size_t steps_done;
	int64_t waited_ns; /* from the last of them to the violation; -1 if the cluster was to quiesce */
	size_t rare_after; /* the number of steps done when a rare transition was last taken; 0 = none */
};

/* What takes two minutes hangs: SIGALRM ends the process. */
void trial_run(struct trial *trial);
/* trial_run() calls this. An earlier call also covers what is allocated meanwhile. */
void trial_prepare_heap(void);

#endif
