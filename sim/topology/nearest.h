/* nearest.h - "did you mean" suggestions for the names in a topology. */
#ifndef SIM_TOPOLOGY_NEAREST_H
#define SIM_TOPOLOGY_NEAREST_H

#include "sim/base/nearest.h"
#include "sim/topology/topology.h"

const char *sim_nearest_model(struct sim_nearest *n, const char *word);
const char *sim_nearest_node(struct sim_nearest *n, const struct sim_topology *t, const char *word);
/* For a directory number, names the device that has it. */
const char *sim_nearest_device(struct sim_nearest *n, const struct sim_topology *t,
			       const char *word);
/* Adds the gateways and media resources to a search that has begun. */
const char *sim_nearest_appliance(struct sim_nearest *n, const struct sim_topology *t);
const char *sim_nearest_user(struct sim_nearest *n, const struct sim_topology *t, const char *word);

#endif
