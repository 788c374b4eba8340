/* lua_library.h - Lua's library for scenarios and topologies: the same results in every run, and a
 * bound on the work that a call does in C. */
#ifndef SIM_BASE_LUA_LIBRARY_H
#define SIM_BASE_LUA_LIBRARY_H

#include <lua.h>
#include <stdbool.h>

struct sim_lua_meter {
	/* Counts work as instructions, and raises an error when there is too much. */
	void (*charge)(lua_State *L, double steps);
	/* Also counts the size of values, and estimates patterns more closely. Released scenarios
	 * would reach their limit sooner with this. */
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

int sim_lua_pairs(lua_State *L); /* lua_order.c: by sorted keys */
int sim_lua_next(lua_State *L);
int sim_lua_sort(lua_State *L); /* stable */

#endif
