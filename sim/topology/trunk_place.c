#include "sim/topology/trunk_place.h"

#include <string.h>
#include <stdio.h>
#include <strings.h>

#include "sim/topology/site.h"

const struct db_trunk *sim_topology_trunk(const struct sim_topology *t, const char *name)
{
	for (size_t i = 0; i < t->sip_trunks_n; i++)
		if (!strcasecmp(t->sip_trunks[i].name, name))
			return &t->sip_trunks[i];
	return NULL;
}

const struct db_gateway *sim_topology_gateway(const struct sim_topology *t, const char *name)
{
	for (size_t i = 0; i < t->gateways_n; i++)
		if (!strcasecmp(t->gateways[i].name, name))
			return &t->gateways[i];
	return NULL;
}

const struct db_route_group *sim_topology_route_group(const struct sim_topology *t,
						      const char *name)
{
	for (size_t i = 0; i < t->route_groups_n; i++)
		if (!strcasecmp(t->route_groups[i].name, name))
			return &t->route_groups[i];
	return NULL;
}

const struct db_route_list *sim_topology_route_list(const struct sim_topology *t, const char *name)
{
	for (size_t i = 0; i < t->route_lists_n; i++)
		if (!strcasecmp(t->route_lists[i].name, name))
			return &t->route_lists[i];
	return NULL;
}

static uint32_t nodes_of(const struct sim_topology *t, bool all, const struct sim_group *group)
{
	uint32_t nodes = 0;

	for (size_t i = 0; all && i < t->nodes_n; i++)
		nodes |= (uint32_t)t->nodes[i].callmanager << (i + 1);
	for (size_t i = 0; !all && group && i < group->nodes_n; i++)
		nodes |= 1u << sim_topology_node(t, group->nodes[i]);
	return nodes & ~1u;
}

uint32_t sim_trunk_nodes(const struct sim_topology *t, const struct db_trunk *trunk)
{
	const struct sim_device in_pool = { .pool = trunk->pool };
	uint32_t nodes = 0;

	/* A topology that is read from a database has only the pools of its devices. */
	for (int i = 0; !trunk->all_nodes && i < trunk->group.n_members; i++)
		nodes |= 1u << trunk->group.members[i];
	if (nodes)
		return nodes;
	return nodes_of(t, trunk->all_nodes,
			trunk->pool ? sim_topology_group_of(t, &in_pool) : NULL);
}

uint32_t sim_route_list_nodes(const struct sim_topology *t, const struct db_route_list *list)
{
	const struct sim_group *group = NULL;

	for (size_t i = 0; list->group && i < t->groups_n; i++)
		if (!strcmp(t->groups[i].name, list->group))
			group = &t->groups[i];
	return nodes_of(t, list->all_nodes, group);
}

size_t sim_route_list_trunks(const struct sim_topology *t, const struct db_route_list *list,
			     const struct db_trunk **trunks)
{
	size_t n = 0;

	for (size_t i = 0; i < list->route_groups_n; i++) {
		const struct db_route_group *g = sim_topology_route_group(t, list->route_groups[i]);

		for (size_t k = 0; g && k < g->trunks_n; k++) {
			const struct db_trunk *trunk = sim_topology_trunk(t, g->trunks[k]);
			size_t before = 0;

			while (before < n && trunks[before] != trunk)
				before++;
			if (trunk && before == n)
				trunks[n++] = trunk;
		}
	}
	return n;
}

const struct db_route_group *sim_route_member_next(const struct sim_topology *t, const char *member,
						   size_t *at, const char **pool)
{
	*pool = NULL;
	while (*at < t->pool_route_groups_n) {
		const struct db_pool_route_group *m = &t->pool_route_groups[(*at)++];

		if (!strcmp(m->local_group, member)) {
			*pool = m->pool;
			return sim_topology_route_group(t, m->route_group);
		}
	}
	return (*at)++ == t->pool_route_groups_n ? sim_topology_route_group(t, member) : NULL;
}

const char *sim_gateway_named(const struct sim_topology *t, const char *name)
{
	const struct db_gateway *gateway = sim_topology_gateway(t, name);

	return gateway && strlen(name) <= SIM_GATEWAY_NAME_MAX ? gateway->name : NULL;
}

const struct sim_group *sim_gateway_group(const struct sim_topology *t,
					  const struct db_gateway *gateway)
{
	for (size_t i = 0; gateway->group && i < t->groups_n; i++)
		if (!strcmp(t->groups[i].name, gateway->group))
			return &t->groups[i];
	return sim_topology_group_of(t, &(struct sim_device){ .pool = gateway->pool });
}

size_t sim_gateway_nodes(const struct sim_topology *t, const struct db_gateway *gateway,
			 uint32_t nodes[SIM_TOPOLOGY_MEMBERS])
{
	const struct sim_group *g = sim_gateway_group(t, gateway);

	for (size_t i = 0; g && i < g->nodes_n; i++)
		nodes[i] = (uint32_t)sim_topology_node(t, g->nodes[i]);
	return g ? g->nodes_n : 0;
}

const struct db_media_resource *sim_topology_resource(const struct sim_topology *t,
						      const char *name)
{
	for (size_t i = 0; i < t->media_resources_n; i++)
		if (!strcasecmp(t->media_resources[i].name, name))
			return &t->media_resources[i];
	return NULL;
}

const char *sim_appliance_named(const struct sim_topology *t, const char *name)
{
	const struct db_media_resource *r = sim_topology_resource(t, name);

	return r && strlen(r->name) <= SIM_GATEWAY_NAME_MAX ? r->name : sim_gateway_named(t, name);
}

uint8_t sim_resource_host(const struct sim_topology *t, const struct db_media_resource *r)
{
	return r->node ? (uint8_t)sim_topology_node(t, r->node) : 0;
}

unsigned sim_resource_site(const struct sim_topology *t, const struct db_media_resource *r)
{
	return r->node ? sim_site_of_node(t, r->node) : sim_site_of_pool(t, r->pool, NULL);
}

size_t sim_resource_nodes(const struct sim_topology *t, const struct db_media_resource *r,
			  uint32_t nodes[SIM_TOPOLOGY_MEMBERS])
{
	return sim_gateway_nodes(t, &(struct db_gateway){ .pool = r->pool }, nodes);
}

uint8_t sim_gateway_router(const struct sim_topology *t, const struct db_gateway *gateway)
{
	const unsigned site = sim_site_of_pool(t, gateway->pool, NULL);

	return site && gateway->srst_patterns && *gateway->srst_patterns ? t->sites[site - 1].router
									 : 0;
}

void sim_gateway_patterns(const struct db_gateway *gateway, struct sim_srst_patterns *patterns)
{
	char *rest = patterns->text;

	snprintf(rest, sizeof(patterns->text), "%s",
		 gateway->srst_patterns ? gateway->srst_patterns : "");
	for (patterns->n = 0; rest && *rest; patterns->n++)
		patterns->pattern[patterns->n] = strsep(&rest, ",");
}
