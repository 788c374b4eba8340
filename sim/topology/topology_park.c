/* Call park and pickup in a topology. */
#include "sim/topology/topology_reader.h"

#include <lauxlib.h>

#include "sim/base/data_check.h"
#include "sim/topology/nearest.h"

static void read_park_number(struct loader *l, struct sim_park_number *p)
{
	struct sim_nearest near;

	if (!lua_istable(l->d.L, -1))
		data_stop(&l->d, "park_numbers",
			  "park_numbers: each entry must be a table such as { \"77XX\", node = "
			  "\"ccm1\" }");
	topology_only(l, "park_numbers", "park", 1);
	lua_rawgeti(l->d.L, -1, 1);
	if (lua_type(l->d.L, -1) != LUA_TSTRING)
		data_stop(&l->d, "park_numbers",
			  "park_numbers: each entry must start with a number or range in quotes");
	p->pattern = sim_topology_text(l->t, lua_tostring(l->d.L, -1));
	lua_pop(l->d.L, 1);
	p->partition = topology_string(l, p->pattern, "partition");
	p->node = topology_string(l, p->pattern, "node");
	if (!p->node)
		data_stop(&l->d, p->pattern, "park number %s needs a node", p->pattern);
	if (!sim_topology_node(l->t, p->node))
		data_stop(&l->d, p->pattern, "park number %s: there is no node %s%s", p->pattern,
			  p->node, sim_nearest_node(&near, l->t, p->node));
}

void topology_read_park_numbers(struct loader *l)
{
	struct sim_topology *t = l->t;

	lua_getfield(l->d.L, -1, "park_numbers");
	if (!lua_isnil(l->d.L, -1) && !lua_istable(l->d.L, -1))
		data_stop(&l->d, "park_numbers", "park_numbers must be a list");
	t->park_numbers_n = data_list_length(&l->d, "park_numbers");
	t->park_numbers = sim_topology_alloc(t, (t->park_numbers_n + 1) * sizeof(*t->park_numbers));
	for (size_t i = 0; i < t->park_numbers_n; i++) {
		lua_rawgeti(l->d.L, -1, (lua_Integer)i + 1);
		read_park_number(l, &t->park_numbers[i]);
		lua_pop(l->d.L, 1);
	}
	lua_pop(l->d.L, 1);
}

static void read_pickup_group(struct loader *l, struct sim_pickup_group *g)
{
	if (!lua_istable(l->d.L, -1))
		data_stop(&l->d, "pickup_groups",
			  "pickup_groups: each entry must be a table such as { \"sales\", number = "
			  "\"7900\" }");
	topology_only(l, "pickup_groups", "pickup", 1);
	lua_rawgeti(l->d.L, -1, 1);
	if (lua_type(l->d.L, -1) != LUA_TSTRING)
		data_stop(&l->d, "pickup_groups",
			  "pickup_groups: each entry must start with a name in quotes");
	g->name = sim_topology_text(l->t, lua_tostring(l->d.L, -1));
	lua_pop(l->d.L, 1);
	g->number = topology_string(l, g->name, "number");
	if (!g->number)
		data_stop(&l->d, g->name, "pickup group %s needs a number", g->name);
}

void topology_read_pickup_groups(struct loader *l)
{
	struct sim_topology *t = l->t;

	lua_getfield(l->d.L, -1, "pickup_groups");
	if (!lua_isnil(l->d.L, -1) && !lua_istable(l->d.L, -1))
		data_stop(&l->d, "pickup_groups", "pickup_groups must be a list");
	t->pickup_groups_n = data_list_length(&l->d, "pickup_groups");
	t->pickup_groups =
		sim_topology_alloc(t, (t->pickup_groups_n + 1) * sizeof(*t->pickup_groups));
	for (size_t i = 0; i < t->pickup_groups_n; i++) {
		lua_rawgeti(l->d.L, -1, (lua_Integer)i + 1);
		read_pickup_group(l, &t->pickup_groups[i]);
		lua_pop(l->d.L, 1);
	}
	lua_pop(l->d.L, 1);
}
