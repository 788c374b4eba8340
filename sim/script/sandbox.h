/* sandbox.h - the functions that stand in for those of Lua. */
#ifndef SIM_SCRIPT_SANDBOX_H
#define SIM_SCRIPT_SANDBOX_H

#include "sim/script/engine.h"

extern void (*sandbox_allocating)(int bytes); /* if set, called before a large allocation */
/* Work that C did for the scenario counts as instructions: raises when it is too much. */
void sandbox_charge(lua_State *L, double steps);

#endif
