/*
 * maintenance.h - --maintenance: restarts the nodes in a given order, in one continuing simulation.
 *
 * Each step shuts its nodes down gracefully and boots them. The next step begins when the cluster has
 * settled. Applications do not fall back, so a step depends on those before it.
 */
#ifndef SIM_AUDIT_MAINTENANCE_H
#define SIM_AUDIT_MAINTENANCE_H

#include "sim/tools/audit/audit.h"

struct audit_cluster;

struct audit_step {
	const char *name; /* "ccm2 + ccm3" */
	uint32_t nodes;
	struct audit_failure down; /* the cluster while the nodes are down */
	struct audit_state *after; /* and when it has settled again */
};

/* Applies the option: steps separated by commas, and the nodes of a step by plus signs. */
int audit_plan_maintenance(struct audit *a, const char *order, struct sim_error *err);
/* Fills in the states of all steps. */
int audit_maintain(struct audit_cluster *c, struct sim_error *err);

/* Whether the step leaves the device without service, while its nodes are down or afterward. */
bool audit_step_loses(const struct audit *a, const struct audit_step *step, size_t device);
/* The number of steps that leave any device without service. */
size_t audit_bad_steps(const struct audit *a);
/* A space and a sentence, or "" without --maintenance. */
const char *audit_maintenance_summary(struct audit *a);
/* The publisher and the nodes with a service, if they are in no step. */
uint32_t audit_omitted_nodes(const struct audit *a);
unsigned audit_publisher(const struct audit *a);

#endif
