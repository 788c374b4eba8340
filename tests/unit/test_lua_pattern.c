/* The search that counts the steps of a pattern must take the same path as Lua's own. */
#include "sim/base/lua_library.h"
#include "tests/lib/suite.h"

#include <lauxlib.h>
#include <lualib.h>
#include <string.h>

#include "common/base/prng.h"

#define PICK(list) (list)[prng_between(random, 0, sizeof(list) / sizeof((list)[0]) - 1)]

static void make_case(struct prng *random, char *text, char *pattern)
{
	static const char *const characters[] = {
		"a", "a", "b", "B", "1", " ", "(", ")", "]", "-"
	};
	static const char *const items[] = { "a",      "b",	 ".",	   "%a",     "%D",   "%s",
					     "%u",     "%p",	 "%(",	   "[ab]",   "[^a]", "[]a]",
					     "[a-]",   "[A-a]",	 "[%d%]]", "[^%w ]", "%b()", "%baa",
					     "%f[%w]", "%f[%z]", "(",	   ")",	     "(.)",  "(a*)",
					     "()",     "%1",	 "%2",	   "^",	     "$",    "[",
					     "%",      "%f" };
	static const char *const suffixes[] = { "", "", "", "*", "+", "-", "?" };

	*text = *pattern = '\0';
	for (int64_t n = prng_between(random, 0, 12); n > 0; n--)
		text = stpcpy(text, PICK(characters));
	for (int64_t n = prng_between(random, 0, 4); n > 0; n--) {
		pattern = stpcpy(pattern, PICK(items));
		pattern = stpcpy(pattern, PICK(suffixes));
	}
}

static struct sim_lua_work work_of(const char *text, const char *pattern, lua_Integer matches_max)
{
	return sim_lua_search_work(&(struct sim_lua_search){ text, pattern, strlen(text),
							     strlen(pattern), 0, *pattern == '^',
							     matches_max },
				   1000000);
}

/* Leaves two results on the stack. Returns false if the pattern is malformed. */
static bool ask_lua(lua_State *L, const char *function, const char *text, const char *pattern)
{
	lua_settop(L, 1);
	lua_getfield(L, 1, function);
	lua_pushstring(L, text);
	lua_pushstring(L, pattern);
	lua_pushstring(L, strcmp(function, "gsub") ? NULL : "");
	return lua_pcall(L, 3, 2, 0) == LUA_OK;
}

START_TEST(random_patterns_match_as_in_lua)
{
	lua_State *L = luaL_newstate();
	struct prng random;
	unsigned matched = 0;

	prng_key(&random, 1, "", "patterns");
	luaL_requiref(L, LUA_STRLIBNAME, luaopen_string, 1);
	for (int i = 0; i < 100000; i++) {
		char text[16], pattern[40];
		struct sim_lua_work all, first;

		make_case(&random, text, pattern);
		all = work_of(text, pattern, LUA_MAXINTEGER);
		first = work_of(text, pattern, 1);
		if (ask_lua(L, "gsub", text, pattern) && all.matches != lua_tointeger(L, -1))
			ck_abort_msg("gsub('%s', '%s'): %lld matches", text, pattern, all.matches);
		if (!ask_lua(L, "find", text, pattern))
			continue;
		if (first.end != (lua_isnil(L, -1) ? SIZE_MAX : (size_t)lua_tointeger(L, -1)))
			ck_abort_msg("find('%s', '%s') ends at %zu", text, pattern, first.end);
		matched += first.matches > 0;
	}
	ck_assert_uint_gt(matched, 20000);
	lua_close(L);
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = { SUITE_CASE(random_patterns_match_as_in_lua) };

	return suite_main(argc, argv, "unit/test_lua_pattern", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
