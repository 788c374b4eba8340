/* Reads the field sites = { branch = { nodes = {...}, pools = {...}, apps = {...} } }. */
#include <stdio.h>
#include <string.h>

#include "common/db/db_record.h"
#include "common/db/db_site.h"
#include "sim/topology/site.h"
#include "sim/topology/topology_field.h"
#include "sim/topology/topology_list.h"

/* The name of a reference, "" for one named after the site, or NULL. */
static const char *read_srst(struct loader *l, const char *what)
{
	const bool named = lua_getfield(l->d.L, -1, "srst") == LUA_TSTRING;
	const char *name;

	lua_pop(l->d.L, 1);
	if (!named)
		return data_flag(&l->d, what, "srst", false) ? "" : NULL;
	name = topology_string(l, what, "srst");
	if (!l->t->srst_references_n && strcmp(name, DB_SRST_DEFAULT_GATEWAY) != 0)
		data_stop(&l->d, "srst",
			  "%s: srst must be true, false or a name from srst_references", what);
	return strcmp(name, DB_SRST_DEFAULT_GATEWAY)
		       ? REFERENCE(l, what, "SRST reference", name, l->t->srst_references)
		       : name;
}

/* "branch", or { "branch", srst = true, connection_monitor = 60 }. */
static void read_pool(struct loader *l, const char *what, struct sim_site_pool *pool)
{
	lua_State *L = l->d.L;

	pool->connection_monitor_s = -1;
	if (lua_istable(L, -1)) {
		topology_only(l, what, "site_pool", 1);
		pool->srst = read_srst(l, what);
		pool->connection_monitor_s = topology_integer(l, what, "connection_monitor", -1, 0,
							      SIM_CONNECTION_MONITOR_MAX);
		if (pool->connection_monitor_s >= 0 && !pool->srst)
			data_stop(&l->d, "connection_monitor",
				  "%s: connection_monitor needs srst = true", what);
		lua_rawgeti(L, -1, 1);
		lua_remove(L, -2);
	}
	if (lua_type(L, -1) != LUA_TSTRING)
		data_stop(&l->d, "pools",
			  "%s: write a pool as \"NAME\" or { \"NAME\", srst = true }", what);
	pool->name = sim_topology_text(l->t, lua_tostring(L, -1));
	lua_pop(L, 1);
}

static void read_pools(struct loader *l, const char *what, struct sim_site *site)
{
	lua_State *L = l->d.L;

	if (lua_getfield(L, -1, "pools") != LUA_TNIL) {
		if (!lua_istable(L, -1))
			data_stop(&l->d, "pools", "%s: pools must be a list", what);
		site->pools_n = lua_rawlen(L, -1);
		for (lua_pushnil(L); lua_next(L, -2); lua_pop(L, 1))
			if (!lua_isinteger(L, -2) ||
			    (size_t)lua_tointeger(L, -2) - 1 >= site->pools_n)
				data_stop(&l->d, "pools",
					  "%s: pools must be a list, such as { \"A\", { \"B\", "
					  "srst = true } }",
					  what);
		site->pools = sim_topology_alloc(l->t, (site->pools_n + 1) * sizeof(*site->pools));
	}
	for (size_t i = 0; i < site->pools_n; i++) {
		lua_rawgeti(L, -1, (lua_Integer)i + 1);
		read_pool(l, what, &site->pools[i]);
	}
	lua_pop(L, 1);
}

static void read_site(struct loader *l, size_t i, void *names)
{
	const char *name = ((const char **)names)[i];
	struct sim_site site = { .id = name };
	struct sim_error err;
	char what[200];

	snprintf(what, sizeof(what), "site %s", name);
	if (lua_getfield(l->d.L, -1, name) != LUA_TTABLE)
		data_stop(&l->d, NULL, "%s: write %s = { pools = { ... } }", what, name);
	topology_only(l, what, "site", 0);
	site.name = topology_string(l, what, "location");
	site.name = site.name && *site.name ? site.name : name;
	site.nodes = data_texts(&l->d, what, "nodes", &site.nodes_n);
	site.apps = data_texts(&l->d, what, "apps", &site.apps_n);
	read_pools(l, what, &site);
	if (sim_topology_add_site(l->t, &site, &err) < 0) {
		l->culprit = sim_topology_text(l->t, err.culprit);
		data_mistake(&l->d, l->culprit, "%.700s", err.text);
		l->mistakes.stopped |= l->t->sites_n == SIM_SITES_MAX;
	}
}

/* Sites are read last, so this looks at their Lua table. */
const char *topology_location(struct loader *l, const char *owner, const char *site)
{
	const int top = lua_gettop(l->d.L);
	const char *location = site;

	if (!site || !*site)
		return NULL;
	if (lua_getfield(l->d.L, LUA_REGISTRYINDEX, "sites") != LUA_TTABLE ||
	    lua_getfield(l->d.L, -1, site) == LUA_TNIL)
		data_stop(&l->d, site, "%s: there is no site %s; location takes a name from sites",
			  owner, site);
	if (lua_istable(l->d.L, -1) && lua_getfield(l->d.L, -1, "location") == LUA_TSTRING &&
	    lua_rawlen(l->d.L, -1))
		location = sim_topology_text(l->t, lua_tostring(l->d.L, -1));
	lua_settop(l->d.L, top);
	return location;
}

void topology_read_sites(struct loader *l)
{
	size_t n;
	const char **names = data_names(&l->d, "sites", &n);

	topology_each_entry(l, "sites", names, n, read_site, names);
	sim_sites_assign_routers(l->t);
	lua_pop(l->d.L, 1);
}

static void read_only_sites(struct sim_data *d, void *arg)
{
	(void)d;
	topology_read_sites(arg);
}

int sim_topology_parse_sites(struct sim_topology *t, const char *text, struct sim_error *err)
{
	struct sim_error placed = { 0 };
	struct loader l = {
		.d = { .memory = t->memory, .err = &placed, .name = "", .text = text },
		.t = t,
	};

	t->sites = NULL;
	t->sites_n = t->nodes_assumed = 0;
	t->sites_declared = false;
	t->sites_fixed = t->from_database;
	sim_sites_link(t);
	if (sim_data_read(&l.d, read_only_sites, &l) == 0)
		return 0;
	if (!l.culprit)
		l.culprit = l.d.anchor ? l.d.anchor : "sites";
	return sim_blame(err, l.culprit, "%s", placed.text + strspn(placed.text, ":0123456789 "));
}
