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

/* The usual spelling of a gateway that commands can control, or NULL. The event log keeps only
 * SIM_GATEWAY_NAME_MAX characters of a name, so that excludes longer ones. */
#define SIM_GATEWAY_NAME_MAX 63
const char *sim_gateway_named(const struct sim_topology *t, const char *name);
/* Its own CallManager group, or else that of its pool; may be NULL. */
const struct sim_group *sim_gateway_group(const struct sim_topology *t,
					  const struct db_gateway *gateway);
/* The node numbers of that group, in order. Returns how many there are. */
size_t sim_gateway_nodes(const struct sim_topology *t, const struct db_gateway *gateway,
			 uint32_t nodes[SIM_TOPOLOGY_MEMBERS]);
/* The SRST router that uses it; 0 if it has no SRST patterns, or its site has no router. */
uint8_t sim_gateway_router(const struct sim_topology *t, const struct db_gateway *gateway);
struct sim_srst_patterns {
	char text[DB_DN], *pattern[DB_DN];
	size_t n;
};
void sim_gateway_patterns(const struct db_gateway *gateway, struct sim_srst_patterns *patterns);

/* Ignores case, and returns NULL if there is none. */
const struct db_media_resource *sim_topology_resource(const struct sim_topology *t,
						      const char *name);
/* The usual spelling of a gateway or media resource that can be unplugged, or NULL. */
const char *sim_appliance_named(const struct sim_topology *t, const char *name);
/* Its server, or 0 for hardware; its site; and its CallManager group, as for a gateway. */
uint8_t sim_resource_host(const struct sim_topology *t, const struct db_media_resource *r);
unsigned sim_resource_site(const struct sim_topology *t, const struct db_media_resource *r);
size_t sim_resource_nodes(const struct sim_topology *t, const struct db_media_resource *r,
			  uint32_t nodes[SIM_TOPOLOGY_MEMBERS]);

/* The trunks of a route list in configured order, each once. Returns their number; trunks must have room for
 * all trunks of the topology. */
size_t sim_route_list_trunks(const struct sim_topology *t, const struct db_route_list *list,
			     const struct db_trunk **trunks);

/* Iterates over the route groups that a member of a route list stands for: itself with *pool NULL or,
 * for a local route group, that of each pool. Start with *at = 0. NULL at the end. */
const struct db_route_group *sim_route_member_next(const struct sim_topology *t, const char *member,
						   size_t *at, const char **pool);

#endif
