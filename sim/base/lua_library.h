/* lua_library.h - Lua's library for scenarios and topologies: the same results in every run, and a
 * bound on the work that a call does in C. */
#ifndef SIM_BASE_LUA_LIBRARY_H
#define SIM_BASE_LUA_LIBRARY_H

#include <lua.h>
#include <stdbool.h>
#include <stdint.h>

struct sim_lua_meter {
	/* Counts work as instructions, and raises an error when there is too much. */
	void (*charge)(lua_State *L, double steps);
	/* Also counts the size of values, for code that has no limit on its total allocations. */
	bool strict;
};

/* Opens the base, string, table and math libraries. The caller removes what it does not allow. */
void sim_lua_open(lua_State *L, const struct sim_lua_meter *meter);
/* Replaces a function of a library (NULL: a global) by f, which gets the original as its upvalue. */
void sim_lua_wrap(lua_State *L, const char *library, const char *name, lua_CFunction f);
/* For sim_lua_wrap: only charges for the arguments and results. */
int sim_lua_metered(lua_State *L);
/* Charges for the steps, and for that many values on top of the stack. */
void sim_lua_charge(lua_State *L, double steps, int values);

/* ---- lua_pattern.c ---- */

struct sim_lua_search {
	const char *text, *pattern; /* strings of Lua; a long pattern needs much stack */
	size_t text_n, pattern_n;
	size_t from;   /* counted from 0 */
	bool anchored; /* by the pattern's first character */
	lua_Integer matches_max;
};

struct sim_lua_work {
	uint64_t steps; /* about one for each character that is examined */
	lua_Integer matches;
	size_t end; /* of the last match */
};

/* What Lua would do for that search. Stops when the steps exceed the limit. */
struct sim_lua_work sim_lua_search_work(const struct sim_lua_search *query, uint64_t limit);

/* ---- lua_order.c ---- */

int sim_lua_pairs(lua_State *L); /* by sorted keys */
int sim_lua_next(lua_State *L);
int sim_lua_sort(lua_State *L); /* stable */

#endif
