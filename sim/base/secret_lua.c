/* Hides the secrets of Lua source, which can escape a password or build it from pieces. */
#include <lauxlib.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "sim/base/lua_token.h"
#include "sim/base/secret_known.h"
#include "sim/base/secret_table.h"

#define PIECE_MIN 4 /* bytes; a shorter string is in some password by chance */

struct hiding {
	FILE *out;
	lua_State *L;
	const char **unwritten; /* the secrets that the source does not spell out */
	size_t unwritten_n;
};

static bool is_piece(const struct hiding *h, const char *string)
{
	if (strlen(string) < PIECE_MIN || sim_secret_is_exempt(string))
		return false;
	for (size_t i = 0; i < h->unwritten_n; i++)
		if (strstr(h->unwritten[i], string))
			return true;
	return false;
}

/* Pushes the value of a string literal, or "" if it is invalid. */
static const char *push_value(lua_State *L, const char *literal, size_t n)
{
	if (*literal != '[' && n >= 2 && !strchr(literal, '\\'))
		return lua_pushlstring(L, literal + 1, n - 2);
	if (luaL_loadstring(L, lua_pushfstring(L, "return %s", literal)) != LUA_OK ||
	    lua_pcall(L, 0, 1, 0) != LUA_OK)
		return "";
	return lua_tostring(L, -1);
}

static bool has_secret(const char *text)
{
	char *hidden = sim_secret_hide_known(text, SIM_TEXT_COMMAND);
	const bool differs = strcmp(hidden, text) != 0;

	free(hidden);
	return differs;
}

static void put_source(const struct hiding *h, const char *source, bool is_nested);

/* A long string is often the source of a topology. */
static void put_long_string(const struct hiding *h, const char *literal)
{
	fputc(*literal, h->out);
	put_source(h, literal + 1, true);
}

static void put_literal(const struct hiding *h, struct sim_lua_token token, bool is_nested)
{
	char *literal = checked_pointer(strndup(token.at, token.n));
	const char *value = push_value(h->L, literal, token.n);
	const bool is_long = token.kind == SIM_LUA_LONG_STRING;

	if (is_piece(h, value) || (!is_long && strchr(literal, '\\') && has_secret(value))) {
		fputs("\"" SIM_HIDDEN "\"", h->out);
		/* The lines keep their numbers. */
		for (const char *p = literal; (p = strchr(p, '\n')); p++)
			fputc('\n', h->out);
	} else {
		char *hidden = sim_secret_hide_known(literal, SIM_TEXT_COMMAND);

		if (is_long && !is_nested)
			put_long_string(h, hidden);
		else
			fputs(hidden, h->out);
		free(hidden);
	}
	free(literal);
	lua_settop(h->L, 0);
}

static void put_source(const struct hiding *h, const char *source, bool is_nested)
{
	for (struct sim_lua_token t = sim_lua_token(source); t.kind != SIM_LUA_END;
	     t = sim_lua_token(t.at + t.n)) {
		if (t.kind != SIM_LUA_STRING && t.kind != SIM_LUA_LONG_STRING)
			continue;
		fwrite(source, 1, (size_t)(t.at - source), h->out);
		put_literal(h, t, is_nested);
		source = t.at + t.n;
	}
	fputs(source, h->out);
}

char *sim_secret_hide_lua(const char *source)
{
	struct hiding h;
	char *literals, *hidden;
	size_t size;

	if (!source)
		return nullptr;
	sim_secret_add_from_tables(source);
	h.L = checked_pointer(luaL_newstate());
	h.out = checked_memstream(&literals, &size);
	h.unwritten = sim_secret_missing(source, &h.unwritten_n);
	put_source(&h, source, false);
	fclose(h.out);
	lua_close(h.L);
	free(h.unwritten);
	hidden = sim_secret_hide(literals, SIM_TEXT_SOURCE);
	free(literals);
	return hidden;
}
