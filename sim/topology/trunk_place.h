/* trunk_place.h - looks up the trunks and route lists of a topology, and the nodes that run them. */
#ifndef SIM_TOPOLOGY_TRUNK_PLACE_H
#define SIM_TOPOLOGY_TRUNK_PLACE_H

#include "common/db/db_sip.h"
#include "sim/topology/topology.h"

/* These ignore case, and return NULL if there is none. */
const struct db_trunk *sim_topology_trunk(const struct sim_topology *t, const char *name);
const struct db_gateway *sim_topology_gateway(const struct sim_topology *t, const char *name);
const struct db_route_group *sim_topology_route_group(const struct sim_topology *t,
						      const char *name);
const struct db_route_list *sim_topology_route_list(const struct sim_topology *t, const char *name);

/* The configured nodes, as bits by node number. Their CallManagers need not be activated. */
uint32_t sim_trunk_nodes(const struct sim_topology *t, const struct db_trunk *trunk);
uint32_t sim_route_list_nodes(const struct sim_topology *t, const struct db_route_list *list);

/* The trunks of a route list in configured order, each once. Returns their number; trunks must have room for
 * all trunks of the topology. */
size_t sim_route_list_trunks(const struct sim_topology *t, const struct db_route_list *list,
			     const struct db_trunk **trunks);

/* Iterates over the route groups that a member of a route list stands for: itself with *pool NULL or,
 * for a local route group, that of each pool. Start with *at = 0. NULL at the end. */
const struct db_route_group *sim_route_member_next(const struct sim_topology *t, const char *member,
						   size_t *at, const char **pool);

#endif
