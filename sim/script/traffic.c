#include "sim/script/traffic.h"

#include <lauxlib.h>
#include <string.h>

#include "sim/script/group.h"
#include "sim/script/loops.h"
#include "sim/script/result.h"
#include "sim/verb/traffic.h"

#define TRAFFIC	     "rehome.traffic"
#define TRAFFICS_MAX 100

const unsigned *traffic_at(lua_State *L, int i)
{
	return luaL_testudata(L, i, TRAFFIC);
}

const char *traffic_push_names(lua_State *L, int table, const char *option)
{
	const int type = lua_getfield(L, table, option), list = lua_gettop(L);
	luaL_Buffer names;

	if (type == LUA_TNIL)
		return nullptr;
	if (!group_at(L, list, false)) {
		if (!engine_name_at(L, list))
			engine_blame(
				L, option,
				"%s is a %s; write { \"1001\", \"1002\" } or { pool = \"NAME\" }",
				option, luaL_typename(L, list));
		lua_pushstring(L, engine_name_at(L, list));
		lua_replace(L, list);
		lua_settop(L, list);
		return lua_tostring(L, list);
	}
	luaL_buffinit(L, &names);
	for (lua_Integer k = 1; k <= (lua_Integer)lua_rawlen(L, list); k++) {
		if (k > 1)
			luaL_addchar(&names, ',');
		lua_rawgeti(L, list, k);
		if (actor_at(L, -1)) {
			lua_pushstring(L, actor_at(L, -1)->name);
			lua_remove(L, -2);
		}
		luaL_addvalue(&names);
	}
	luaL_pushresult(&names);
	lua_replace(L, list);
	return lua_tostring(L, list);
}

/* Pushes the option, which may be a number, as a string. */
static const char *push_text(lua_State *L, const char *option)
{
	const int type = lua_getfield(L, 2, option);

	if (type == LUA_TNUMBER)
		return engine_push_number(L, lua_gettop(L));
	if (type != LUA_TSTRING && type != LUA_TNIL)
		engine_blame(L, option, "traffic: %s is a %s, not a string", option,
			     luaL_typename(L, -1));
	return lua_tostring(L, -1);
}

/* The strings stay on the stack. */
static void read_options(lua_State *L, struct sim_call *call)
{
	static const char *const known[] = { "to",   "from",	 "agents", "per_minute", "keys",
					     "talk", "patience", "answer", nullptr };

	engine_check_options(L, 2, known);
	luaL_checkstack(L, 32, "traffic");
	call->args[0] = push_text(L, "to");
	for (const char *const *option = known + 1; *option; option++) {
		const bool is_list = !strcmp(*option, "from") || !strcmp(*option, "agents");

		call->args[sim_verb_option(call->verb, *option, strlen(*option))] =
			is_list ? traffic_push_names(L, 2, *option) : push_text(L, *option);
	}
	if (!sim_call_value(call, "to"))
		engine_blame(L, "traffic", "traffic: give the number to call, as in to = \"5000\"");
}

int traffic_new(lua_State *L)
{
	struct engine *e = engine_of(L);
	struct sim_error err = {};
	struct sim_call call = { .verb = sim_verb(SIM_ON_CLUSTER, "traffic"),
				 .host = e->host,
				 .err = &err };
	unsigned id = 0;

	if (!actor_at(L, 1) || !lua_istable(L, 2))
		engine_blame(L, "traffic", "write c:traffic { to = \"5000\" }");
	read_options(L, &call);
	if (sim_verb_check(call.verb, call.args, engine_names(e), engine_app_known, e, &err) < 0)
		engine_raise_error(L, &err);
	loops_step(L);
	if (e->mode == ENGINE_RUN) {
		const struct traffic *t;

		if (traffic_find(e->host, TRAFFICS_MAX))
			engine_blame(L, "traffic", "a scenario can start %d traffics",
				     TRAFFICS_MAX);
		engine_act(e, lua_pushfstring(L, "traffic %s", sim_call_value(&call, "to")), false);
		t = sim_traffic_start(&call);
		if (!t)
			engine_raise_error(L, &err);
		id = t->id;
	}
	*(unsigned *)lua_newuserdatauv(L, sizeof(id), 0) = id;
	luaL_setmetatable(L, TRAFFIC);
	return 1;
}

/* NULL in the check pass. */
static struct traffic *self(lua_State *L, const char *method)
{
	const struct engine *e = engine_of(L);

	if (!traffic_at(L, 1))
		engine_blame(L, method, "write calls:%s(), with a colon", method);
	loops_step(L);
	return e->mode == ENGINE_RUN ? traffic_find(e->host, *traffic_at(L, 1)) : nullptr;
}

static int do_stop(lua_State *L)
{
	struct traffic *t = self(L, "stop");

	if (t)
		t->state = TRAFFIC_STOPPED;
	return 0;
}

static int do_ledger(lua_State *L)
{
	const struct traffic *t = self(L, "ledger");

	engine_of(L)->queries++;
	if (t)
		result_push(L, traffic_json(t, false));
	else
		result_push_guess(L, "$Ledger");
	return 1;
}

static int index_of(lua_State *L)
{
	static const luaL_Reg methods[] = {
		{ "expect_served", failover_expect_served },
		{ "ledger", do_ledger },
		{ "stop", do_stop },
	};
	const char *key = luaL_checkstring(L, 2);

	for (size_t i = 0; i < sizeof(methods) / sizeof(methods[0]); i++)
		if (!strcmp(key, methods[i].name)) {
			lua_pushcfunction(L, methods[i].func);
			return 1;
		}
	engine_blame(L, key, "a traffic has expect_served, ledger and stop, but not '%s'", key);
}

void traffic_open(struct engine *e)
{
	luaL_newmetatable(e->L, TRAFFIC);
	lua_pushcfunction(e->L, index_of);
	lua_setfield(e->L, -2, "__index");
	lua_pop(e->L, 1);
}
