/* result.h - the JSON of a command as a Lua table. */
#ifndef SIM_SCRIPT_RESULT_H
#define SIM_SCRIPT_RESULT_H

#include <jansson.h>
#include <lua.h>

/* Consumes the value. null becomes nil. */
void result_push(lua_State *L, json_t *value);
/* For the check before the run, which knows no results: pushes a value of a type of language.def. */
void result_push_guess(lua_State *L, const char *type);

#endif
