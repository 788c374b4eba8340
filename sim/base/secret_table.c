#include "sim/base/secret_table.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "sim/base/lua_token.h"
#include "sim/base/secret_syntax.h"

/* The fields that say whose password it is. Reports need their values. */
#define OWNER_FIELDS "user username userid login name host node url"

static struct sim_lua_token after(struct sim_lua_token t)
{
	return sim_lua_token(t.at + t.n);
}

static bool is_string(struct sim_lua_token t)
{
	return t.kind == SIM_LUA_STRING || t.kind == SIM_LUA_LONG_STRING;
}

static bool names_secrets(struct sim_lua_token t)
{
	if (t.kind != SIM_LUA_NAME)
		return false;
	if (tolower((unsigned char)t.at[t.n - 1]) == 's' && sim_secret_is_name(t.at, t.n - 1))
		return true;
	return sim_secret_is_name(t.at, t.n);
}

/* Adds the string as it is written, so with its escapes. */
static void add_string(struct sim_lua_token t)
{
	const size_t quote_n = t.kind == SIM_LUA_STRING ? 1 : strspn(t.at + 1, "=") + 2;
	char *value;

	if (t.n <= 2 * quote_n)
		return;
	value = checked_pointer(strndup(t.at + quote_n, t.n - 2 * quote_n));
	sim_secret_add(value);
	free(value);
}

/* Skips keys in brackets and the arguments of calls. Returns the closing brace. */
static struct sim_lua_token add_table(struct sim_lua_token t)
{
	struct sim_lua_token previous = t;
	long braces = 0, brackets = 0;
	bool is_owner = false;

	for (; t.kind != SIM_LUA_END; previous = t, t = after(t)) {
		braces += sim_lua_token_in(&t, "{") - sim_lua_token_in(&t, "}");
		brackets += sim_lua_token_in(&t, "( [") - sim_lua_token_in(&t, ") ]");
		if (!braces)
			break;
		if (sim_lua_token_in(&t, "= , ; {"))
			is_owner = *t.at == '=' && sim_lua_token_in(&previous, OWNER_FIELDS);
		if (!is_string(t) || brackets || is_owner)
			continue;
		if (sim_lua_token_in(&previous, "= , ; { or"))
			add_string(t);
	}
	return t;
}

/* t follows the name of the table. Returns the first token that has not been used. */
static struct sim_lua_token add_assigned(struct sim_lua_token t)
{
	while (sim_lua_token_in(&t, ". [")) {
		const struct sim_lua_token key = after(t);

		if (sim_lua_token_in(&key, OWNER_FIELDS))
			return key;
		t = *t.at == '.' ? after(key) : after(after(key));
	}
	if (sim_lua_token_in(&t, "<")) /* <const> */
		t = after(after(after(t)));
	if (!sim_lua_token_in(&t, "="))
		return t;
	t = after(t);
	if (is_string(t))
		add_string(t);
	return sim_lua_token_in(&t, "{") ? add_table(t) : t;
}

void sim_secret_add_from_tables(const char *source)
{
	struct sim_lua_token t = sim_lua_token(source ? source : "");

	while (t.kind != SIM_LUA_END)
		t = names_secrets(t) ? add_assigned(after(t)) : after(t);
}
