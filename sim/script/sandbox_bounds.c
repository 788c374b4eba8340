/* What C does for a scenario without coming back to Lua, where it could go on for ever. The original
 * function is the upvalue of each. */
#include "sim/script/sandbox.h"

#include <lauxlib.h>
#include <string.h>

#define PATTERN_WORK_MAX 100000000.0
#define TEXT_MAX	 (16u << 20) /* bytes that string.rep makes */
#define ELEMENTS_MAX	 1000000     /* that one call goes along */

/* A pattern function with its work bounded: each repetition may try every length at every place. */
static double work_of(const char *pattern, size_t n, size_t length)
{
	double work = (double)(length + 1) * (double)(n + 1);

	for (size_t i = 0; i < n; i++) {
		bool escaped = i > 0 && pattern[i - 1] == '%';

		if (strchr("*+-", pattern[i]) && pattern[i])
			work *= (double)(length + 1);
		else if (pattern[i] == '?')
			work *= 2;
		else if (escaped && (pattern[i] == 'b' || (pattern[i] >= '1' && pattern[i] <= '9')))
			work *= (double)(length + 1);
	}
	return work;
}

int sandbox_pattern(lua_State *L)
{
	size_t length, n;

	luaL_checklstring(L, 1, &length);
	if (lua_type(L, 2) == LUA_TSTRING) {
		const char *pattern = lua_tolstring(L, 2, &n);
		double work = work_of(pattern, n, length);

		if (n > 1000 || work > PATTERN_WORK_MAX)
			return luaL_error(
				L, "the pattern may take too long on a string of %d characters",
				(int)length);
		sandbox_charge(L, work / 1000);
	}
	lua_pushvalue(L, lua_upvalueindex(1));
	lua_insert(L, 1);
	lua_call(L, lua_gettop(L) - 1, LUA_MULTRET);
	return lua_gettop(L);
}

int sandbox_find(lua_State *L)
{
	size_t length;

	/* find(text, words, from, true) takes the words as they are. */
	if (!lua_toboolean(L, 4))
		return sandbox_pattern(L);
	luaL_checklstring(L, 1, &length);
	sandbox_charge(L, (double)length / 100);
	lua_pushvalue(L, lua_upvalueindex(1));
	lua_insert(L, 1);
	lua_call(L, lua_gettop(L) - 1, LUA_MULTRET);
	return lua_gettop(L);
}

/* The original is the upvalue; the others as well. */
int sandbox_rep(lua_State *L)
{
	size_t n, gap;
	lua_Integer times = luaL_checkinteger(L, 2);

	luaL_checklstring(L, 1, &n);
	luaL_optlstring(L, 3, "", &gap);
	if (times > 0 && (n + gap) && (lua_Unsigned)times > TEXT_MAX / (n + gap))
		return luaL_error(L, "rep: the string would exceed %d MiB", TEXT_MAX >> 20);
	sandbox_charge(L, times > 0 ? (double)times / 10 : 0);
	lua_pushvalue(L, lua_upvalueindex(1));
	lua_insert(L, 1);
	lua_call(L, lua_gettop(L) - 1, 1);
	return 1;
}

/* insert, remove, concat, unpack: what __len says is the length that C goes along. */
int sandbox_length(lua_State *L)
{
	lua_Integer n;

	luaL_checktype(L, 1, LUA_TTABLE);
	n = luaL_len(L, 1);
	if (n > ELEMENTS_MAX)
		return luaL_error(L, "the list has more than %d elements", ELEMENTS_MAX);
	sandbox_charge(L, (double)n);
	lua_pushvalue(L, lua_upvalueindex(1));
	lua_insert(L, 1);
	lua_call(L, lua_gettop(L) - 1, LUA_MULTRET);
	return lua_gettop(L);
}

int sandbox_move(lua_State *L)
{
	lua_Integer from = luaL_checkinteger(L, 2);
	lua_Integer to = luaL_checkinteger(L, 3);

	if (to >= from && (lua_Unsigned)to - (lua_Unsigned)from >= ELEMENTS_MAX)
		return luaL_error(L, "move: more than %d elements", ELEMENTS_MAX);
	if (to >= from)
		sandbox_charge(L, (double)(to - from));
	lua_pushvalue(L, lua_upvalueindex(1));
	lua_insert(L, 1);
	lua_call(L, lua_gettop(L) - 1, 1);
	return 1;
}
