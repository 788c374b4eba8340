/* shrink_private.h - the parts of shrinking: steps and waits (shrink.c), the cluster (shrink_cluster.c). */
#ifndef SIM_EXPLORE_SHRINK_PRIVATE_H
#define SIM_EXPLORE_SHRINK_PRIVATE_H

#include "sim/verify/explore/shrink.h"

struct shrinking {
	struct plan *plan;
	enum watch_rule rule;
	struct mutant_set mutants;
	unsigned runs;
};

/* failed: per step, it could not be done; may be NULL. */
bool shrink_still_fails(struct shrinking *s, const struct plan *plan, bool *failed);
/* What follows keeps its time. */
void shrink_remove_steps(struct plan *plan, size_t from, size_t n);

/* Leaves out applications, nodes, devices, users, settings, with the steps that name them. */
void shrink_cluster(struct shrinking *s);

#endif
