#include "sim/base/lua_token.h"

#include <ctype.h>
#include <string.h>

#define BLANKS " \t\r\n\f\v"

/* NULL if no long bracket starts at p. */
static const char *long_bracket_end(const char *p)
{
	const size_t level = *p == '[' ? strspn(p + 1, "=") : 0;

	if (*p != '[' || p[1 + level] != '[')
		return NULL;
	for (p += 2 + level; *p; p++)
		if (*p == ']' && strspn(p + 1, "=") == level && p[1 + level] == ']')
			return p + level + 2;
	return p;
}

static const char *skip_blanks(const char *p)
{
	for (;;) {
		const char *bracket;

		while (*p == ' ' || (*p >= '\t' && *p <= '\r'))
			p++;
		if (p[0] != '-' || p[1] != '-')
			return p;
		bracket = long_bracket_end(p + 2);
		p = bracket ? bracket : p + strcspn(p, "\r\n");
	}
}

static const char *string_end(const char *p)
{
	const char quote = *p++;

	while (*p && *p != quote && *p != '\n' && *p != '\r')
		if (*p == '\\' && p[1] && strchr("z\r\n", p[1]))
			p += 2 + strspn(p + 2, BLANKS);
		else
			p += *p == '\\' && p[1] ? 2 : 1;
	return p + (*p == quote);
}

static const char *number_end(const char *p)
{
	const char *exponent = p[0] == '0' && (p[1] == 'x' || p[1] == 'X') ? "pP" : "eE";

	while (isalnum((unsigned char)*p) || *p == '.')
		p += strchr(exponent, *p) && (p[1] == '+' || p[1] == '-') ? 2 : 1;
	return p;
}

struct sim_lua_token sim_lua_token(const char *text)
{
	const char *p = skip_blanks(text), *end = long_bracket_end(p);
	enum sim_lua_kind kind = SIM_LUA_SIGN;

	if (end) {
		kind = SIM_LUA_LONG_STRING;
	} else if (!*p) {
		kind = SIM_LUA_END;
		end = p;
	} else if (isalpha((unsigned char)*p) || *p == '_') {
		kind = SIM_LUA_NAME;
		for (end = p; isalnum((unsigned char)*end) || *end == '_';)
			end++;
	} else if (isdigit((unsigned char)p[*p == '.'])) {
		kind = SIM_LUA_NUMBER;
		end = number_end(p);
	} else if (*p == '"' || *p == '\'') {
		kind = SIM_LUA_STRING;
		end = string_end(p);
	} else if (*p == '.') {
		end = p + (p[1] != '.' ? 1 : p[2] != '.' ? 2 : 3);
	} else {
		end = p + 1 + (p[1] == '=' && strchr("=~<>", *p));
	}
	return (struct sim_lua_token){ kind, p, (size_t)(end - p) };
}

bool sim_lua_token_in(const struct sim_lua_token *t, const char *words)
{
	for (const char *w = words; t->n && (w = strchr(w, *t->at)); w++)
		if ((w == words || w[-1] == ' ') && !strncmp(w, t->at, t->n) &&
		    (!w[t->n] || w[t->n] == ' '))
			return true;
	return false;
}
