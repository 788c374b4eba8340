/* lua_token.h - splits Lua source into tokens. Accepts any text, including invalid Lua. */
#ifndef SIM_BASE_LUA_TOKEN_H
#define SIM_BASE_LUA_TOKEN_H

#include <stdbool.h>
#include <stddef.h>

enum sim_lua_kind {
	SIM_LUA_END,
	SIM_LUA_NAME, /* or a keyword */
	SIM_LUA_NUMBER,
	SIM_LUA_STRING, /* includes its quotes; an unfinished one ends with its line */
	SIM_LUA_LONG_STRING,
	SIM_LUA_SIGN, /* an operator, or any other single byte */
};

struct sim_lua_token {
	enum sim_lua_kind kind;
	const char *at;
	size_t n;
};

/* The first token of the text, after white space and comments. The next one follows at + n. */
struct sim_lua_token sim_lua_token(const char *text);
/* Whether the token is one of the space-separated words. */
bool sim_lua_token_in(const struct sim_lua_token *t, const char *words);

#endif
