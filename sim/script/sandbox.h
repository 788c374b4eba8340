/* sandbox.h - the functions that stand in for those of Lua. */
#ifndef SIM_SCRIPT_SANDBOX_H
#define SIM_SCRIPT_SANDBOX_H

#include "sim/script/engine.h"

extern void (*sandbox_allocating)(int bytes); /* if set, called before a large allocation */
/* Work that C did for the scenario counts as instructions: raises when it is too much. */
void sandbox_charge(lua_State *L, double steps);

int sandbox_pairs(lua_State *L); /* sandbox_order.c */
int sandbox_sort(lua_State *L);

int sandbox_pattern(lua_State *L); /* sandbox_bounds.c: match, gmatch, gsub */
int sandbox_find(lua_State *L);
int sandbox_rep(lua_State *L);
int sandbox_length(lua_State *L); /* insert, remove, concat, unpack */
int sandbox_move(lua_State *L);

#endif
