/* The database of a scenario's cluster: filled from a topology, or copied from a user's file. */
#include <lauxlib.h>

#include "common/base/param_retired.h"
#include "sim/host/host_private.h"
#include "sim/script/engine.h"
#include "sim/topology/topology_unused.h"
#include "sim/verb/supervisor.h"

static int create(struct engine *e)
{
	if (!e->run->options.real) {
		if (sim_topology_scratch(e->topology, e->run->options.seed, &e->db, &e->err) < 0)
			return -1;
		return e->on_database ? sim_topology_read_details(e->topology, e->db, &e->err) : 0;
	}
	if (sim_run_dir_new(&e->dir, NULL, &e->err) < 0)
		return -1;
	e->db = sim_database_make(e->dir.path, e->topology, &e->err);
	return e->db ? 0 : -1;
}

void database_make(lua_State *L, int options)
{
	struct engine *e = engine_of(L);

	if (create(e) < 0)
		engine_raise(L, (enum sim_exit)e->err.status, "%.2000s", e->err.text);
	database_parameters(L, options);
}

static void set_parameter(lua_State *L, const struct sim_parameter *p)
{
	struct engine *e = engine_of(L);
	enum param_id id = param_by_name(NULL, p->name);
	struct param_set scratch;
	char why[300];

	if (param_retired_is_off(p->name, p->value))
		sim_warn_retired(e->run->path, p->name);
	if (param_is_retired(p->name))
		return;
	if (id == PARAM_IDS || param_def(id)->service == PARAM_JTAPI_INI)
		engine_blame(L, p->name,
			     "there is no service parameter '%s'; 'rehome reference parameters' "
			     "lists them",
			     p->name);
	param_set_defaults(&scratch);
	if (param_set_parse(&scratch, id, p->value, why, sizeof(why)) < 0)
		engine_blame(L, p->name, "%s", why);
	sim_topology_apply(e->topology, p);
	if (e->host && id < PARAM_TEXTS_FIRST) { /* an attached cluster keeps its database */
		e->host->overrides[id] = scratch.value[id];
		for (size_t i = 0; i < e->host->programs_n; i++)
			sim_host_override(e->host, &e->host->programs[i], false);
	} else if (e->db && sim_topology_override(e->topology, e->db, p, &e->err) < 0) {
		engine_raise_error(L, &e->err);
	}
}

void database_parameters(lua_State *L, int options)
{
	int top = lua_gettop(L);

	if (lua_istable(L, options) && lua_getfield(L, options, "parameters") != LUA_TNIL) {
		if (!lua_istable(L, -1))
			engine_blame(L, "parameters",
				     "write parameters = { [\"T302 Timer\"] = 5000 }");
		/* In key order, so that virtual runs repeat exactly. */
		for (lua_pushnil(L);; lua_settop(L, top + 2)) {
			struct sim_parameter p;

			lua_pushcfunction(L, sim_lua_next);
			lua_pushvalue(L, top + 1);
			lua_rotate(L, top + 2, 2);
			lua_call(L, 2, 2);
			if (lua_isnil(L, top + 2))
				break;
			p.name = luaL_tolstring(L, top + 2, NULL);
			p.value = lua_type(L, top + 3) == LUA_TNUMBER
					  ? engine_push_number(L, top + 3)
					  : luaL_tolstring(L, top + 3, NULL);
			set_parameter(L, &p);
		}
	}
	lua_settop(L, top);
}
