/* Bounds the functions that could run for ever without returning to Lua, and hides addresses. The
 * original function is the upvalue of each. */
#include "sim/base/lua_library.h"

#include <lauxlib.h>
#include <lualib.h>
#include <string.h>

#define PATTERN_WORK_MAX 100000000.0
#define TEXT_MAX	 (16u << 20) /* bytes that string.rep makes */
#define ELEMENTS_MAX	 1000000     /* that one call goes along */

static const char meter_key; /* in the registry */

static const struct sim_lua_meter *meter_of(lua_State *L)
{
	const struct sim_lua_meter *meter;

	luaL_checkstack(L, 1, NULL);
	lua_rawgetp(L, LUA_REGISTRYINDEX, &meter_key);
	meter = lua_touserdata(L, -1);
	lua_pop(L, 1);
	return meter;
}

void sim_lua_charge(lua_State *L, double steps, int values)
{
	const struct sim_lua_meter *meter = meter_of(L);

	for (int i = -values; i < 0 && meter->strict; i++)
		steps += 1 + (lua_type(L, i) == LUA_TSTRING ? (double)lua_rawlen(L, i) / 32 : 0);
	meter->charge(L, steps);
}

/* The original runs in this call frame, so that its errors have the caller's line. */
static int call(lua_State *L, double steps)
{
	int results;

	sim_lua_charge(L, steps, lua_gettop(L));
	results = lua_tocfunction(L, lua_upvalueindex(1))(L);
	sim_lua_charge(L, 0, results);
	return results;
}

int sim_lua_metered(lua_State *L)
{
	return call(L, 0);
}

/* Each repetition may try every length at every place. `close` allows for the fact that the lengths
 * add up to no more than that of the string. */
static double work_of(const char *pattern, size_t n, size_t length, bool close)
{
	double work = (double)(length + 1) * (double)(n + 1), k = 1;

	for (size_t i = 0; i < n; i++) {
		bool escaped = i > 0 && pattern[i - 1] == '%';

		if (pattern[i] == '?') {
			work *= 2;
		} else if (escaped && pattern[i] && strchr("b123456789", pattern[i])) {
			work *= (double)(length + 1);
		} else if (pattern[i] && strchr("*+-", pattern[i])) {
			k += close;
			work *= ((double)length + k) / k;
		}
	}
	return work;
}

static int safe_match(lua_State *L)
{
	const bool strict = meter_of(L)->strict;
	size_t length, n;
	const char *pattern;
	double work;

	luaL_checklstring(L, 1, &length);
	pattern = luaL_checklstring(L, 2, &n);
	work = work_of(pattern, n, length, strict);
	if (strict && lua_type(L, 3) == LUA_TSTRING) /* gsub reads it for each match */
		work += (double)length * (double)lua_rawlen(L, 3);
	if (n > 1000 || work > PATTERN_WORK_MAX * (strict ? 10 : 1))
		return luaL_error(L, "the pattern may take too long on a string of %d characters",
				  (int)length);
	return call(L, work / (strict ? 100 : 1000));
}

/* After its last match, Lua's iterator would search the rest of the string on every call. */
static int next_match(lua_State *L)
{
	lua_settop(L, 0);
	lua_pushvalue(L, lua_upvalueindex(1));
	if (lua_isfunction(L, 1))
		lua_call(L, 0, LUA_MULTRET);
	if (lua_isnoneornil(L, 1)) {
		lua_pushnil(L);
		lua_replace(L, lua_upvalueindex(1));
	}
	return lua_gettop(L);
}

static int safe_gmatch(lua_State *L)
{
	safe_match(L);
	lua_pushcclosure(L, next_match, 1);
	return 1;
}

static int safe_find(lua_State *L)
{
	size_t length, n;

	/* find(text, words, from, true) takes the words as they are. */
	if (!lua_toboolean(L, 4))
		return safe_match(L);
	luaL_checklstring(L, 1, &length);
	luaL_checklstring(L, 2, &n);
	return call(L, (double)length / 100 * (meter_of(L)->strict ? 10 + (double)n / 10 : 1));
}

static int safe_rep(lua_State *L)
{
	size_t n, gap;
	lua_Integer times = luaL_checkinteger(L, 2);

	luaL_checklstring(L, 1, &n);
	luaL_optlstring(L, 3, "", &gap);
	if (times > 0 && (n + gap) && (lua_Unsigned)times > TEXT_MAX / (n + gap))
		return luaL_error(L, "rep: the string would exceed %d MiB", TEXT_MAX >> 20);
	return call(L, times > 0 ? (double)times / 10 : 0);
}

/* Calls a function that visits a list from position `first` to the position in argument `last`, or
 * else to the length that __len gives. */
static int call_on_list(lua_State *L, lua_Integer first, int last)
{
	lua_Integer n;

	luaL_checktype(L, 1, LUA_TTABLE);
	n = luaL_len(L, 1);
	if (n > ELEMENTS_MAX)
		return luaL_error(L, "the list has more than %d elements", ELEMENTS_MAX);
	n = last ? luaL_optinteger(L, last, n) : n;
	return call(L, n > first ? (double)n - (double)first : 0);
}

static int safe_insert(lua_State *L)
{
	return call_on_list(L, lua_gettop(L) > 2 ? luaL_checkinteger(L, 2) : LUA_MAXINTEGER, 0);
}

static int safe_remove(lua_State *L)
{
	return call_on_list(L, luaL_optinteger(L, 2, LUA_MAXINTEGER), 0);
}

static int safe_concat(lua_State *L)
{
	return call_on_list(L, luaL_optinteger(L, 3, 1), 4);
}

static int safe_unpack(lua_State *L)
{
	return call_on_list(L, luaL_optinteger(L, 2, 1), 3);
}

static int safe_move(lua_State *L)
{
	lua_Integer from = luaL_checkinteger(L, 2);
	lua_Integer to = luaL_checkinteger(L, 3);

	if (to >= from && (lua_Unsigned)to - (lua_Unsigned)from >= ELEMENTS_MAX)
		return luaL_error(L, "move: more than %d elements", ELEMENTS_MAX);
	return call(L, to >= from ? (double)(to - from) : 0);
}

/* Pushes the value at i as text, without an address. */
static void push_text(lua_State *L, int i)
{
	if (luaL_callmeta(L, i, "__tostring"))
		return;
	if (lua_type(L, i) == LUA_TTABLE || lua_type(L, i) > LUA_TTABLE ||
	    lua_type(L, i) == LUA_TLIGHTUSERDATA)
		lua_pushstring(L, luaL_typename(L, i));
	else
		luaL_tolstring(L, i, NULL);
}

static int safe_tostring(lua_State *L)
{
	luaL_checkany(L, 1);
	push_text(L, 1);
	return 1;
}

static int safe_format(lua_State *L)
{
	const char *format = luaL_checkstring(L, 1);
	int n = lua_gettop(L);

	sim_lua_charge(L, 0, n);
	for (const char *p = strchr(format, '%'); p; p = strchr(p + 1 + (p[1] == '%'), '%'))
		if (p[1 + strspn(p + 1, "-+ #0123456789.")] == 'p')
			return luaL_error(L, "format: %%p is not allowed, because addresses are "
					     "not deterministic");
	for (int i = 2; i <= n; i++)
		if (lua_type(L, i) >= LUA_TTABLE) {
			push_text(L, i);
			lua_replace(L, i);
		}
	return call(L, 0);
}

void sim_lua_wrap(lua_State *L, const char *library, const char *name, lua_CFunction f)
{
	if (library)
		lua_getglobal(L, library);
	else
		lua_pushglobaltable(L);
	lua_getfield(L, -1, name);
	lua_pushcclosure(L, f, 1);
	lua_setfield(L, -2, name);
	lua_pop(L, 1);
}

void sim_lua_open(lua_State *L, const struct sim_lua_meter *meter)
{
	lua_pushlightuserdata(L, (void *)meter);
	lua_rawsetp(L, LUA_REGISTRYINDEX, &meter_key);
	luaL_requiref(L, "_G", luaopen_base, 1);
	luaL_requiref(L, LUA_STRLIBNAME, luaopen_string, 1);
	luaL_requiref(L, LUA_TABLIBNAME, luaopen_table, 1);
	luaL_requiref(L, LUA_MATHLIBNAME, luaopen_math, 1);
	lua_pop(L, 4);
	lua_register(L, "pairs", sim_lua_pairs);
	lua_register(L, "next", sim_lua_next);
	lua_register(L, "tostring", safe_tostring);
	sim_lua_wrap(L, "string", "format", safe_format);
	sim_lua_wrap(L, "string", "find", safe_find);
	sim_lua_wrap(L, "string", "match", safe_match);
	sim_lua_wrap(L, "string", "gmatch", safe_gmatch);
	sim_lua_wrap(L, "string", "gsub", safe_match);
	sim_lua_wrap(L, "string", "rep", safe_rep);
	sim_lua_wrap(L, "table", "sort", sim_lua_sort);
	sim_lua_wrap(L, "table", "insert", safe_insert);
	sim_lua_wrap(L, "table", "remove", safe_remove);
	sim_lua_wrap(L, "table", "concat", safe_concat);
	sim_lua_wrap(L, "table", "unpack", safe_unpack);
	sim_lua_wrap(L, "table", "move", safe_move);
}
