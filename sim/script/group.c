#include "sim/script/group.h"

#include <lauxlib.h>
#include <string.h>

#include "sim/script/option.h"
#include "sim/script/sandbox.h"
#include "sim/topology/phone_choice.h"

#define GROUP "rehome.phones"
#define USAGE "write { \"1001\", \"1002\" }, { pool = \"NAME\" } or { site = \"NAME\" }"

/* ---- members ---- */

static int push_phones(lua_State *L)
{
	const json_t *names = lua_touserdata(L, 1);

	for (size_t i = 0; i < json_array_size(names); i++) {
		engine_push_actor(L, ACTOR_PHONE, json_string_value(json_array_get(names, i)));
		lua_rawseti(L, 2, (lua_Integer)i + 1);
	}
	return 0;
}

/* Appends the simulated phones of a pool or site (NULL = any) to the list on top of the stack. */
static void select_phones(lua_State *L, const char *pool, const char *site)
{
	struct engine *e = engine_of(L);
	struct sim_error err = { 0 };
	json_t *names = json_array();
	const int result = sim_phones_choose(engine_topology(e),
					     (struct sim_phone_choice){ pool, site }, names, &err);
	int status;

	/* The names are also freed if Lua runs out of memory. */
	lua_pushcfunction(L, push_phones);
	lua_pushlightuserdata(L, names);
	lua_pushvalue(L, -3);
	status = lua_pcall(L, 2, 0, 0);
	json_decref(names);
	if (status != LUA_OK)
		lua_error(L);
	/* The scenario may add them, which the check pass cannot know. This ends it silently. */
	if (result < 0 && e->mode == ENGINE_CHECK && e->may_administer) {
		e->guessed = e->queried = true;
		luaL_error(L, "no phones yet");
	}
	if (result < 0)
		engine_raise_error(L, &err);
}

static void push_member(lua_State *L, int list, lua_Integer k, bool phones)
{
	const int type = lua_rawgeti(L, list, k);

	if (actor_at(L, -1) && actor_at(L, -1)->kind != ACTOR_CLUSTER)
		return;
	if (type != LUA_TSTRING && type != LUA_TNUMBER)
		engine_raise(L, SIM_USAGE, "element %d of the list is a %s; " USAGE, (int)k,
			     luaL_typename(L, -1));
	if (!phones)
		return;
	engine_push_actor(L, ACTOR_PHONE, engine_phone(L, lua_tostring(L, -1)));
	lua_remove(L, -2);
}

bool group_at(lua_State *L, int i, bool phones)
{
	static const char *const known[] = { "pool", "site", NULL };
	lua_Integer n;

	if (!lua_istable(L, i) || option_is_event(L, i) || option_is_sequence(L, i) ||
	    !engine_of(L)->topology)
		return false;
	n = (lua_Integer)lua_rawlen(L, i);
	lua_pushnil(L);
	if (!lua_next(L, i))
		engine_raise(L, SIM_USAGE, "the list is empty; " USAGE);
	lua_pop(L, 2);
	sandbox_charge(L, (double)n / 16);
	lua_createtable(L, (int)n, 0);
	for (lua_Integer k = 1; k <= n; k++) {
		push_member(L, i, k, phones);
		lua_rawseti(L, -2, k);
	}
	if (!n) {
		engine_check_options(L, i, known);
		select_phones(L, engine_option_text(L, i, "pool"),
			      engine_option_text(L, i, "site"));
	}
	lua_replace(L, i);
	return true;
}

/* ---- one call for each member ---- */

/* The stack has the list, the other arguments, the start time, the function and the results. */
static int next_member(lua_State *L, int status, lua_KContext done)
{
	struct engine *e = engine_of(L);

	(void)status;
	for (;; done++) {
		int results;

		if (done)
			lua_rawseti(L, -2, (lua_Integer)done);
		e->view.group_ns = 0;
		if ((size_t)done == lua_rawlen(L, 1))
			return 1;
		results = lua_gettop(L);
		e->view.group_ns = lua_tointeger(L, results - 2);
		luaL_checkstack(L, results, "too many arguments");
		lua_pushvalue(L, results - 1);
		lua_rawgeti(L, 1, (lua_Integer)done + 1);
		for (int i = 2; i < results - 2; i++)
			lua_pushvalue(L, i);
		lua_callk(L, results - 3, 1, done + 1, next_member);
	}
}

int group_each(lua_State *L, lua_CFunction function)
{
	lua_pushinteger(L, engine_of(L)->host ? sim_host_now(engine_of(L)->host) : 0);
	lua_pushcfunction(L, function);
	lua_newtable(L);
	return next_member(L, LUA_OK, 0);
}

/* ---- c:phones ---- */

/* The upvalue is the name of a command. Commands do not wait for other fibers. */
static int call_members(lua_State *L)
{
	const char *command = lua_tostring(L, lua_upvalueindex(1));
	const int top = lua_gettop(L);

	if (!group_at(L, 1, true))
		engine_blame(L, command, "write x:%s(...), with a colon", command);
	luaL_checkstack(L, top + 2, command);
	for (lua_Integer k = 1; lua_rawgeti(L, 1, k) != LUA_TNIL; k++) {
		lua_getfield(L, -1, command);
		lua_insert(L, -2);
		for (int i = 2; i <= top; i++)
			lua_pushvalue(L, i);
		lua_call(L, top, 0);
	}
	return 0;
}

static int group_index(lua_State *L)
{
	if (lua_type(L, 2) != LUA_TSTRING)
		return 0;
	if (failover_has_method(SIM_ON_PHONE, lua_tostring(L, 2)))
		failover_push_method(L, lua_tostring(L, 2));
	else
		lua_pushcclosure(L, call_members, 1);
	return 1;
}

int group_new(lua_State *L)
{
	if (!actor_at(L, 1))
		engine_blame(L, "phones", "write x:phones(...), with a colon");
	if (lua_gettop(L) == 1) {
		lua_newtable(L);
		select_phones(L, NULL, NULL);
	} else if (lua_gettop(L) > 2 || !group_at(L, 2, true)) {
		engine_blame(L, "phones", "phones: " USAGE);
	}
	if (luaL_newmetatable(L, GROUP)) {
		lua_pushcfunction(L, group_index);
		lua_setfield(L, -2, "__index");
	}
	lua_setmetatable(L, 2);
	return 1;
}
