/* Errors that pcall or coroutine.resume has caught, and that the scenario does not look at. */
#include <string.h>

#include "sim/base/lua_token.h"
#include "sim/script/files.h"
#include "sim/script/warnings/private.h"

/* A call after one of these is a part of an expression. */
#define BEFORE_VALUE "( { [ , = == ~= .. return not and or if elseif while until in"

/* What precedes a name in the text. */
struct context {
	struct sim_lua_token before;	  /* the token before `name` or `a.b.name` */
	struct sim_lua_token first, last; /* the ends of the latest list of names, as in `a, b =` */
};

static struct sim_lua_token after(const struct sim_lua_token *t)
{
	return sim_lua_token(t->at + t->n);
}

/* Whether the text has the variable anywhere else than there and in declarations. */
static bool is_read(const char *text, const struct sim_lua_token *variable)
{
	bool declares = false;

	if (variable->kind != SIM_LUA_NAME) /* an element of a table */
		return true;
	if (sim_lua_token_in(variable, "_"))
		return false;
	for (struct sim_lua_token t = sim_lua_token(text); t.kind != SIM_LUA_END; t = after(&t)) {
		const bool same = t.n == variable->n && !memcmp(t.at, variable->at, t.n);

		if (same && !declares && t.at != variable->at)
			return true;
		declares = sim_lua_token_in(&t, "local");
	}
	return false;
}

/* The second result of resume is normally a value, so only the first shows that there was an error. */
static bool is_ignored(const char *text, const struct context *c, enum account_catcher catcher)
{
	if (sim_lua_token_in(&c->before, "="))
		return !is_read(text, &c->first) &&
		       (catcher == ACCOUNT_RESUME || !is_read(text, &c->last));
	if (sim_lua_token_in(&c->before, "while"))
		return catcher == ACCOUNT_RESUME;
	return !sim_lua_token_in(&c->before, BEFORE_VALUE);
}

static void follow(struct context *c, const struct sim_lua_token *previous,
		   const struct sim_lua_token *t)
{
	if (sim_lua_token_in(t, ".") || sim_lua_token_in(previous, "."))
		return;
	c->before = *previous;
	if (sim_lua_token_in(t, "= ,") || sim_lua_token_in(previous, "="))
		return;
	c->last = *t;
	if (!sim_lua_token_in(previous, ","))
		c->first = *t;
}

/* Whether a call of that name on the line has a result that the text ignores. */
static bool has_ignored_call(const char *text, int line, const char *name,
			     enum account_catcher catcher)
{
	struct sim_lua_token previous = { SIM_LUA_END, text, 0 };
	struct context c = { previous, previous, previous };
	int at_line = 1;

	for (struct sim_lua_token t = sim_lua_token(text); t.kind != SIM_LUA_END && at_line <= line;
	     previous = t, t = after(&t)) {
		for (const char *p = previous.at; p < t.at; p++)
			at_line += *p == '\n';
		follow(&c, &previous, &t);
		if (at_line == line && sim_lua_token_in(&t, name) && *after(&t).at == '(' &&
		    is_ignored(text, &c, catcher))
			return true;
	}
	return false;
}

void account_caught(lua_State *L, enum account_catcher catcher)
{
	struct engine *e = engine_of(L);
	int line = engine_line(L);
	const struct helper *helper = helper_running(L, &line);
	struct fact *examined;
	lua_Debug call;

	if (!e->account || !lua_getstack(L, 0, &call) || !lua_getinfo(L, "n", &call) || !call.name)
		return;
	/* A loop can catch many errors, and the text is long. */
	examined = account_fact(e->account, FACT_CAUGHT, true, "%s %d %s",
				helper ? helper->name : "", line, call.name);
	if (examined && examined->settled)
		return;
	if (examined)
		examined->settled = true;
	if (has_ignored_call(helper ? helper->text : e->source, line, call.name, catcher))
		warning_add(e, WARNING, engine_line(L), "unused-result",
			    "%s caught an error, but its result is not checked: %s",
			    catcher == ACCOUNT_RESUME ? "coroutine.resume" : "pcall",
			    engine_error_text(e, L));
}
