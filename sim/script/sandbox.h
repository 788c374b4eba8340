/* sandbox.h - the functions that stand in for those of Lua. */
#ifndef SIM_SCRIPT_SANDBOX_H
#define SIM_SCRIPT_SANDBOX_H

#include "sim/script/engine.h"

extern void (*sandbox_allocating)(int bytes); /* if set, called before a large allocation */
/* Work that C did for the scenario counts as instructions: raises when it is too much. */
void sandbox_charge(lua_State *L, double steps);
/* lua_newthread() for a thread that runs the scenario's code, so that its instructions count. */
lua_State *sandbox_thread(lua_State *L);
/* Raises an error if the run has ended, as it may have in code that a protected call has run. */
void sandbox_rethrow(lua_State *L);

#endif
