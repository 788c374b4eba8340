/* Reports findings and explains the errors of Lua. */
#include "sim/base/data_finding.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define WARNINGS_MAX 10
#define ERRORS_MAX   200

static int line_at(const char *code, const char *at)
{
	int line = 1;

	for (; code < at; code++)
		line += *code == '\n' || (*code == '\r' && code[1] != '\n');
	return line;
}

/* Omits a recent warning, because a command can read a file once for each seed. */
__attribute__((format(printf, 3, 4))) static void warn(const struct sim_data *d, int line,
						       const char *format, ...)
{
	static thread_local char said[4000];
	char text[500], whole[1000];
	va_list ap;

	va_start(ap, format);
	vsnprintf(text, sizeof(text), format, ap);
	va_end(ap);
	snprintf(whole, sizeof(whole), "warning: %.400s:%d: %s\n", d->name, line, text);
	if (strstr(said, whole))
		return;
	fputs(whole, stderr);
	if (strlen(said) + strlen(whole) >= sizeof(said))
		*said = '\0';
	memcpy(said + strlen(said), whole, strlen(whole) + 1);
}

static int line_of(const struct data_check *c, int item)
{
	const struct data_item *f = &c->scan.items[item];

	return line_at(c->code, f->key.n ? f->key.at : f->value.at);
}

static void report(const struct data_check *c, int item, bool fatal)
{
	const struct finding *f = &c->findings[item];
	char first[40] = "", text[600], word[100];

	if (f->earlier)
		snprintf(first, sizeof(first), " (the first is on line %d)",
			 line_of(c, f->earlier - 1));
	snprintf(text, sizeof(text), "%s%s", f->text, first);
	snprintf(word, sizeof(word), "%.*s", SPAN(c->scan.items[item].value));
	if (!fatal)
		warn(c->d, line_of(c, item), "%s", text);
	else if (c->d->collect)
		c->d->collect(c->d, &(struct data_mistake){ text, word, false, line_of(c, item) });
	else
		sim_fail(c->d->err, SIM_USAGE, "%s:%d: %s", c->d->name, line_of(c, item), text);
}

static void report_warnings(const struct data_check *c, bool complete)
{
	lua_State *L = c->d->L;
	int n = 0;

	for (int i = 0; i < c->scan.items_n && n < WARNINGS_MAX; i++)
		if (c->findings[i].level) {
			report(c, i, false);
			n++;
		}
	if (c->ignored_line)
		warn(c->d, c->ignored_line, "%s", c->ignored);
	if (!complete && strstr(c->d->err->text, "(global '"))
		return; /* Lua has named it */
	lua_settop(L, 0);
	lua_getfield(L, LUA_REGISTRYINDEX, UNDEFINED);
	for (lua_pushnil(L); lua_next(L, 1); lua_pop(L, 1))
		if (lua_tointeger(L, -1) && n++ < WARNINGS_MAX)
			warn(c->d, (int)lua_tointeger(L, -1),
			     "%s is not defined, so it is nil; put a name in quotes: \"%s\"",
			     lua_tostring(L, -2), lua_tostring(L, -2));
}

int data_check_end(struct data_check **check, int result)
{
	struct data_check *c = *check;
	int fatal = 0;

	for (int i = 0; i < c->scan.items_n && fatal < (c->d->collect ? ERRORS_MAX : 1); i++)
		if (c->findings[i].level >= (result ? DOUBT : ERROR)) {
			report(c, i, true);
			fatal++;
		}
	if (fatal)
		result = -1;
	else
		report_warnings(c, result == 0);
	for (int i = 0; i < c->scan.items_n; i++)
		free(c->findings[i].text);
	free(c->findings);
	data_scan_free(&c->scan);
	free(c);
	*check = NULL;
	return result;
}

int data_ends_early(const struct sim_data *d, const char *code)
{
	const char *end = code;
	int depth = 0;

	for (struct sim_lua_token t = sim_lua_token(code); t.kind != SIM_LUA_END;
	     t = sim_lua_token(t.at + t.n)) {
		if (sim_lua_token_in(&t, "return"))
			end = depth ? end : code;
		depth += sim_lua_token_in(&t, "{ (") - sim_lua_token_in(&t, "} )");
		if (!depth && end == code && sim_lua_token_in(&t, "}"))
			end = t.at;
	}
	return sim_fail(d->err, SIM_USAGE,
			"%s:%d: the table ends here, so the entries after it would be ignored; "
			"move a closing brace (}) behind them",
			d->name, line_at(code, end));
}

#define USE_QUOTES "; put names and phone numbers in quotes, such as \"+14085550100\""

void data_explain(const struct sim_data *d, const char *code, bool compiled)
{
	static const struct {
		const char *error, *fix;
	} fixes[] = {
		{ "near '+'", USE_QUOTES },
		{ "near '*'", USE_QUOTES },
		{ "near '@'", USE_QUOTES },
		{ "near '!'", USE_QUOTES },
		{ "malformed number", USE_QUOTES },
		{ "length of a number", USE_QUOTES },
		{ "arithmetic on a nil value (global", USE_QUOTES },
		{ "length of a nil value (global",
		  "; start a comment with two hyphens (--), not with #" },
		{ "invalid escape sequence", "; double a backslash, as in \"\\\\+14085550100\"" },
		{ "<eof>", "" },
		{ "near '='", "; separate fields with commas, and write a name that has other "
			      "characters than letters, digits and _ as [\"new-york\"] = ..." },
		{ "'}' expected",
		  "; separate fields with commas, and put names and phone numbers in quotes" },
	};
	char message[300];
	const char *at = compiled ? NULL : data_find_typography(code, message, sizeof(message));

	if (at) {
		sim_fail(d->err, SIM_USAGE, "%s:%d: %s", d->name, line_at(code, at), message);
		return;
	}
	if (!compiled && *sim_lua_token(code).at == '{') {
		sim_fail(d->err, SIM_USAGE,
			 "%s:%d: 'return' is missing before the table; write 'return {'", d->name,
			 line_at(code, sim_lua_token(code).at));
		return;
	}
	if (d->library && (strstr(d->err->text, "call a nil value") ||
			   strstr(d->err->text, "index a nil value (global")))
		sim_error_append(d->err, "; a topology can use ipairs, pairs, select, tonumber, "
					 "tostring, type, and the pure functions of string, table "
					 "and math (see 'rehome reference topologies')");
	for (size_t i = 0; i < sizeof(fixes) / sizeof(fixes[0]); i++)
		if (strstr(d->err->text, fixes[i].error)) {
			sim_error_append(d->err, fixes[i].fix);
			return;
		}
}
