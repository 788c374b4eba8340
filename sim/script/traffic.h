/* traffic.h - c:traffic, and the methods of its result. */
#ifndef SIM_SCRIPT_TRAFFIC_H
#define SIM_SCRIPT_TRAFFIC_H

#include "sim/script/engine.h"

void traffic_open(struct engine *e);
int traffic_new(lua_State *L);
/* The ID of the traffic at that stack index, or NULL if it is something else. It is 0 in the check pass. */
const unsigned *traffic_at(lua_State *L, int i);
/* Pushes the option of the table, which is one name or a selection of phones, as names that are
 * separated by commas. Pushes nil and returns NULL if it is absent. */
const char *traffic_push_names(lua_State *L, int table, const char *option);

/* failover.c */
int failover_expect_served(lua_State *L);

#endif
