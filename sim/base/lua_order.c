/* Tables go by the order of their keys, and sorting is stable: the same in every run. */
#include "sim/base/lua_library.h"

#include <lauxlib.h>
#include <string.h>

#define KEYS_MAX 1000000

static int rank(lua_State *L, int i)
{
	switch (lua_type(L, i)) {
	case LUA_TNUMBER:
		return 0;
	case LUA_TSTRING:
		return 1;
	case LUA_TBOOLEAN:
		return 2;
	default:
		return 3;
	}
}

/* Whether the key at a comes before that at b. */
static bool before(lua_State *L, int a, int b)
{
	int ra = rank(L, a);
	int rb = rank(L, b);

	if (ra != rb)
		return ra < rb;
	if (ra == 0)
		return lua_compare(L, a, b, LUA_OPLT);
	if (ra == 1) {
		size_t na, nb;
		const char *x = lua_tolstring(L, a, &na);
		const char *y = lua_tolstring(L, b, &nb);
		int c = memcmp(x, y, na < nb ? na : nb);

		return c ? c < 0 : na < nb;
	}
	return ra == 2 && !lua_toboolean(L, a) && lua_toboolean(L, b);
}

typedef bool less_than(lua_State *L, int a, int b);

/* Merges list[from, middle) and list[middle, to) of the table at `list` through that at `work`. */
static void merge(lua_State *L, int list, int work, lua_Integer from, lua_Integer middle,
		  lua_Integer to, less_than *less)
{
	lua_Integer a = from, b = middle;

	for (lua_Integer k = from; k < to; k++) {
		bool second = a == middle;

		if (a < middle && b < to) {
			lua_rawgeti(L, list, b);
			lua_rawgeti(L, list, a);
			sim_lua_charge(L, 0, 2);
			second = less(L, lua_absindex(L, -2), lua_absindex(L, -1));
			lua_pop(L, 2);
		}
		if (second)
			lua_rawgeti(L, list, b++);
		else
			lua_rawgeti(L, list, a++);
		lua_rawseti(L, work, k);
	}
	for (lua_Integer k = from; k < to; k++) {
		lua_rawgeti(L, work, k);
		lua_rawseti(L, list, k);
	}
}

/* Sorts the list at index `list`, 1..n, stably. */
static void sort(lua_State *L, int list, lua_Integer n, less_than *less)
{
	int work;

	list = lua_absindex(L, list);
	sim_lua_charge(L, (double)n, 0);
	lua_createtable(L, (int)n, 0);
	work = lua_gettop(L);
	luaL_checkstack(L, 8, "sort");
	for (lua_Integer width = 1; width < n; width *= 2)
		for (lua_Integer from = 1; from + width <= n; from += 2 * width) {
			lua_Integer to = from + 2 * width;

			merge(L, list, work, from, from + width, to > n + 1 ? n + 1 : to, less);
		}
	lua_pop(L, 1);
}

/* The comparison of the caller is at index 2. */
static bool by_function(lua_State *L, int a, int b)
{
	bool result;

	if (lua_isnoneornil(L, 2))
		return lua_compare(L, a, b, LUA_OPLT);
	lua_pushvalue(L, 2);
	lua_pushvalue(L, a);
	lua_pushvalue(L, b);
	lua_call(L, 2, 1);
	result = lua_toboolean(L, -1);
	lua_pop(L, 1);
	return result;
}

int sim_lua_sort(lua_State *L)
{
	luaL_checktype(L, 1, LUA_TTABLE);
	lua_settop(L, 2);
	sort(L, 1, (lua_Integer)lua_rawlen(L, 1), by_function);
	return 0;
}

/* Pushes the list of keys of the table at index 1, sorted. */
static lua_Integer sorted_keys(lua_State *L)
{
	lua_Integer n = 0;

	lua_newtable(L);
	for (lua_pushnil(L); lua_next(L, 1); lua_pop(L, 1)) {
		if (lua_islightuserdata(L, -2)) /* the harness's own */
			continue;
		if (rank(L, -2) == 3)
			luaL_error(L, "keys that are tables or functions have no order");
		if (++n > KEYS_MAX)
			luaL_error(L, "the table has more than %d keys", KEYS_MAX);
		lua_pushvalue(L, -2);
		lua_rawseti(L, -4, n);
	}
	sort(L, -1, n, before);
	return n;
}

/* Upvalues: table, keys, position. */
static int step(lua_State *L)
{
	for (;;) {
		lua_Integer i = lua_tointeger(L, lua_upvalueindex(3)) + 1;

		lua_pushinteger(L, i);
		lua_replace(L, lua_upvalueindex(3));
		lua_settop(L, 0);
		lua_rawgeti(L, lua_upvalueindex(2), i);
		if (lua_isnil(L, -1))
			return 1;
		lua_pushvalue(L, -1);
		lua_rawget(L, lua_upvalueindex(1));
		/* Taken out meanwhile. */
		if (!lua_isnil(L, -1))
			return 2;
	}
}

int sim_lua_pairs(lua_State *L)
{
	luaL_checktype(L, 1, LUA_TTABLE);
	lua_settop(L, 1);
	sorted_keys(L);
	lua_pushinteger(L, 0);
	lua_pushcclosure(L, step, 3);
	return 1;
}

int sim_lua_next(lua_State *L)
{
	lua_Integer n;

	luaL_checktype(L, 1, LUA_TTABLE);
	lua_settop(L, 2);
	n = sorted_keys(L);
	for (lua_Integer i = 1; i <= n; i++) {
		lua_rawgeti(L, 3, i);
		if (lua_isnil(L, 2) || before(L, 2, 4)) {
			lua_pushvalue(L, -1);
			lua_rawget(L, 1);
			return 2;
		}
		lua_pop(L, 1);
	}
	lua_pushnil(L);
	return 1;
}
