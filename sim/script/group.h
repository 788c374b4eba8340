/* group.h - lists of phones: c:phones, and the commands and checks that take such a list. */
#ifndef SIM_SCRIPT_GROUP_H
#define SIM_SCRIPT_GROUP_H

#include "sim/script/engine.h"

/* Replaces the table at i, which is a list, { pool = NAME } or { site = NAME }, with a new list that
 * is not empty. With `phones`, its names and numbers become phones. Returns false for other values. */
bool group_at(lua_State *L, int i, bool phones);

/* c:phones */
int group_new(lua_State *L);

/* Calls the function once for each member of the list at 1, with the other arguments unchanged, and
 * returns a list of the results. view.group_ns has the time of this call. If the function waits, the caller
 * must return this result at once. */
int group_each(lua_State *L, lua_CFunction function);

#endif
