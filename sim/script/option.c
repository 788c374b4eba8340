#include "sim/script/option.h"

#include <lauxlib.h>
#include <stdio.h>
#include <string.h>

#include "sim/base/clauses.h"
#include "sim/base/nearest.h"
#include "sim/script/wanted.h"

#define OPTION	 "rehome.option"
#define SEQUENCE "rehome.sequence"

struct option *option_at(lua_State *L, int i)
{
	return luaL_testudata(L, i, OPTION);
}

static struct option *push_option(lua_State *L, enum option_kind kind)
{
	struct option *o = lua_newuserdatauv(L, sizeof(*o), 0);

	memset(o, 0, sizeof(*o));
	o->kind = kind;
	luaL_setmetatable(L, OPTION);
	return o;
}

static int make_within(lua_State *L)
{
	const char *text = engine_plain_text(L, 1);
	int64_t ns = sim_time_parse(text);

	if (ns < 0 || !*text)
		engine_blame(L, *text ? text : "within",
			     "within: write a time as \"500ms\", \"2s\" or \"1m\"");
	push_option(L, OPTION_WITHIN)->ns = ns;
	return 1;
}

static void no_clause(lua_State *L, const char *id)
{
	const struct sim_clause *clauses;
	struct sim_nearest near;
	size_t n;

	clauses = sim_clauses(&n);
	sim_nearest_begin(&near, id);
	for (size_t i = 0; i < n; i++)
		sim_nearest_try(&near, clauses[i].id);
	engine_blame(L, id, "there is no requirement '%s'; 'rehome clauses' lists them%s", id,
		     sim_nearest_hint(&near));
}

static int make_clause(lua_State *L)
{
	const char *text = engine_plain_text(L, 1);
	struct option *o;

	for (const char *p = text; *p || p == text;) {
		char id[16];
		size_t n = strcspn(p, " ");

		snprintf(id, sizeof(id), "%.*s", (int)(n < 15 ? n : 15), p);
		if (!sim_clause_known(id))
			no_clause(L, id);
		p += n + strspn(p + n, " ");
	}
	o = push_option(L, OPTION_CLAUSE);
	snprintf(o->text, sizeof(o->text), "%s", text);
	return 1;
}

static int make_mark(lua_State *L)
{
	struct engine *e = engine_of(L);
	struct option *o = push_option(L, OPTION_MARK);

	if (e->history) {
		sim_history_update(e->history);
		o->at = sim_history_n(e->history);
		o->ns = sim_host_now(e->host);
	}
	return 1;
}

static int push_place(lua_State *L, enum option_kind kind, size_t at, int64_t ns)
{
	struct option *o = push_option(L, kind);

	o->at = at;
	o->ns = ns;
	return 1;
}

static int make_from(lua_State *L)
{
	const struct option *mark = option_at(L, 1);

	if (!mark || mark->kind != OPTION_MARK)
		engine_raise(L, SIM_USAGE, "from: expected a mark returned by mark()");
	return push_place(L, OPTION_FROM, mark->at, mark->ns);
}

/* Under this key an event's table has its place; nobody else sees it. */
static const char place_key;

void option_place(lua_State *L, size_t place)
{
	lua_pushinteger(L, (lua_Integer)place);
	lua_rawsetp(L, -2, &place_key);
}

bool option_is_event(lua_State *L, int i)
{
	bool is;

	if (!lua_istable(L, i))
		return false;
	is = lua_rawgetp(L, i, &place_key) == LUA_TNUMBER;
	lua_pop(L, 1);
	return is;
}

/* after(event): from the next event on; after(mark): what from(mark) looks at. Within counts from it. */
static int make_after(lua_State *L)
{
	const struct option *mark = option_at(L, 1);

	if (mark && mark->kind == OPTION_MARK)
		return push_place(L, OPTION_AFTER, mark->at, mark->ns);
	if (!lua_istable(L, 1) || lua_rawgetp(L, 1, &place_key) != LUA_TNUMBER)
		engine_raise(L, SIM_USAGE,
			     "after: expected an event returned by expect, or a mark returned by "
			     "mark()");
	lua_getfield(L, 1, "at");
	return push_place(L, OPTION_AFTER, (size_t)lua_tointeger(L, -2) + 1, lua_tointeger(L, -1));
}

static int make_times(lua_State *L)
{
	lua_Integer n = lua_type(L, 1) == LUA_TNUMBER ? lua_tointeger(L, 1) : 0;

	if (n < 1 || n > 1000000)
		engine_raise(L, SIM_USAGE, "times: the count must be 1 to 1000000");
	push_option(L, OPTION_TIMES)->at = (size_t)n;
	return 1;
}

static int make_sequence(lua_State *L)
{
	if (!lua_istable(L, 1) || lua_rawlen(L, 1) < 1 || lua_rawlen(L, 1) > WANTED_STEPS)
		engine_raise(L, SIM_USAGE,
			     "sequence: expected a list of 1 to %d { \"Event\", field = value }",
			     WANTED_STEPS);
	lua_settop(L, 1);
	for (lua_pushnil(L); lua_next(L, 1); lua_pop(L, 1))
		if (lua_type(L, -2) == LUA_TSTRING)
			engine_blame(L, lua_tostring(L, -2),
				     "sequence: '%s' belongs inside the braces of an event",
				     lua_tostring(L, -2));
	luaL_setmetatable(L, SEQUENCE);
	return 1;
}

bool option_is_sequence(lua_State *L, int i)
{
	bool is = false;

	if (lua_getmetatable(L, i)) {
		luaL_getmetatable(L, SEQUENCE);
		is = lua_rawequal(L, -1, -2);
		lua_pop(L, 2);
	}
	return is;
}

void options_open(struct engine *e)
{
	lua_State *L = e->L;

	luaL_newmetatable(L, OPTION);
	luaL_newmetatable(L, SEQUENCE);
	lua_settop(L, 0);
	lua_register(L, "within", make_within);
	lua_register(L, "clause", make_clause);
	lua_register(L, "mark", make_mark);
	lua_register(L, "from", make_from);
	lua_register(L, "after", make_after);
	lua_register(L, "times", make_times);
	lua_register(L, "sequence", make_sequence);
}
