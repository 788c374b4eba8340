/* Bounds the functions that could run for ever without returning to Lua, and hides addresses. The
 * original function is the upvalue of each. */
#include "sim/base/lua_library.h"

#include <lauxlib.h>
#include <lualib.h>
#include <string.h>

#define PATTERN_MAX	      1000	/* characters */
#define PATTERN_STEPS_MAX     300000000 /* of one call */
#define STEPS_PER_INSTRUCTION 20
#define TEXT_MAX	      (16u << 20) /* bytes that string.rep makes */
#define ELEMENTS_MAX	      1000000	  /* that one call goes along */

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

/* The position in an optional argument, counted from 0. */
static size_t start_at(lua_State *L, int i, size_t length)
{
	const lua_Integer at = luaL_optinteger(L, i, 1), n = (lua_Integer)length;

	return (size_t)(at > n ? n : at > 0 ? at - 1 : at == 0 || at < -n ? 0 : n + at);
}

enum search_kind { FIRST_MATCH, EACH_MATCH, SUBSTITUTION };

static int call_search(lua_State *L, enum search_kind kind)
{
	struct sim_lua_search s = { .matches_max = kind == FIRST_MATCH ? 1 : LUA_MAXINTEGER };
	struct sim_lua_work work;
	double steps;

	s.text = luaL_checklstring(L, 1, &s.text_n);
	s.pattern = luaL_checklstring(L, 2, &s.pattern_n);
	s.anchored = kind != EACH_MATCH && *s.pattern == '^';
	if (kind == SUBSTITUTION)
		s.matches_max = luaL_optinteger(L, 4, s.matches_max);
	else
		s.from = start_at(L, 3, s.text_n);
	if (s.pattern_n > PATTERN_MAX)
		return luaL_error(L, "the pattern is too long: the limit is %d characters",
				  PATTERN_MAX);
	work = sim_lua_search_work(&s, PATTERN_STEPS_MAX);
	steps = (double)work.steps;
	if (kind == SUBSTITUTION && lua_type(L, 3) == LUA_TSTRING) /* it is read for each match */
		steps += (double)work.matches * (double)lua_rawlen(L, 3);
	if (steps <= PATTERN_STEPS_MAX)
		return call(L, steps / STEPS_PER_INSTRUCTION);
	/* A loop may catch the error, except in a topology. */
	if (!meter_of(L)->strict)
		sim_lua_charge(L, (double)work.steps / STEPS_PER_INSTRUCTION, 0);
	return luaL_error(L,
			  "the pattern may take too long on a string of %d characters; anchor it "
			  "with ^, or use fewer .* and .-",
			  (int)s.text_n);
}

static int safe_match(lua_State *L)
{
	return call_search(L, FIRST_MATCH);
}

static int safe_gsub(lua_State *L)
{
	return call_search(L, SUBSTITUTION);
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
	call_search(L, EACH_MATCH);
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
	sim_lua_wrap(L, "string", "gsub", safe_gsub);
	sim_lua_wrap(L, "string", "rep", safe_rep);
	sim_lua_wrap(L, "table", "sort", sim_lua_sort);
	sim_lua_wrap(L, "table", "insert", safe_insert);
	sim_lua_wrap(L, "table", "remove", safe_remove);
	sim_lua_wrap(L, "table", "concat", safe_concat);
	sim_lua_wrap(L, "table", "unpack", safe_unpack);
	sim_lua_wrap(L, "table", "move", safe_move);
}
