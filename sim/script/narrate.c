/* Telling the story: say, took; and letting time pass: advance, settle. */
#include <lauxlib.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/msg/messages.h"
#include "sim/base/json_text.h"
#include "sim/base/secret.h"
#include "sim/base/wrap.h"
#include "sim/script/warnings/account.h"
#include "sim/script/fiber.h"
#include "sim/script/loops.h"
#include "sim/script/option.h"
#include "sim/state/film.h"

#define QUIET_NS 500000000LL /* nothing new for so long: at rest */

void engine_tell(struct sim_told **list, size_t *n, int64_t at_ns, const char *text,
		 int64_t took_ns, int64_t budget_ns)
{
	*list = checked_realloc(*list, (*n + 1) * sizeof(**list));
	(*list)[*n] = (struct sim_told){ .at_ns = at_ns,
					 .text = checked_strdup(text),
					 .took_ns = took_ns,
					 .budget_ns = budget_ns };
	(*n)++;
}

void engine_say(struct engine *e, const char *text)
{
	engine_tell(&e->run->said, &e->run->said_n, e->host ? sim_host_now(e->host) : 0, text, -1,
		    -1);
	sim_film_mark(e->host, json_pack("{s:o}", "say", sim_json_text(text)));
	if (!e->run->options.quiet) {
		char *shown = sim_secret_hide(text, SIM_TEXT_PROSE);

		sim_wrap("%s\n", shown);
		free(shown);
	}
}

static int do_say(lua_State *L)
{
	struct engine *e = engine_of(L);
	const char *text = luaL_checkstring(L, 1);

	if (e->mode != ENGINE_CHECK)
		engine_say(e, text);
	return 0;
}

/* took("kill to OOS", mark, event [, within "3s"]): a row of the table of times, with its budget. */
static int do_took(lua_State *L)
{
	struct engine *e = engine_of(L);
	const char *what = luaL_checkstring(L, 1);
	struct option *mark = option_at(L, 2);
	struct option *budget = option_at(L, 4);
	int64_t at, took;

	if (!mark || mark->kind != OPTION_MARK || !lua_istable(L, 3))
		engine_raise(
			L, SIM_USAGE,
			"write took(\"label\", mark, event), with an event returned by expect");
	if (lua_gettop(L) > 3 && (!budget || budget->kind != OPTION_WITHIN))
		engine_raise(L, SIM_USAGE, "took: write the budget as within \"3s\"");
	lua_getfield(L, 3, "at");
	at = lua_tointeger(L, -1);
	took = engine_took(e, mark->ns, at);
	if (at < mark->ns)
		account_flawed(L, ACCOUNT_NEGATIVE);
	if (e->mode == ENGINE_RUN)
		engine_tell(&e->run->times, &e->run->times_n, at, what, took,
			    budget ? budget->ns : -1);
	lua_pushinteger(L, e->mode == ENGINE_RUN ? took / 1000000 : 0);
	return 1;
}

int64_t engine_time(lua_State *L, int i, const char *what)
{
	struct option *o = option_at(L, i);
	int64_t ns = o && o->kind == OPTION_WITHIN   ? o->ns
		     : lua_type(L, i) == LUA_TSTRING ? sim_time_parse(engine_plain_text(L, i))
						     : -1;

	if (ns < 0)
		engine_blame(L, lua_isstring(L, i) ? lua_tostring(L, i) : what,
			     "%s: write a time as \"500ms\", \"2s\" or \"1m\"", what);
	return ns;
}

/* budget "3s": how long the whole run may take, of the host's time, from when all was ready. */
static int do_budget(lua_State *L)
{
	struct engine *e = engine_of(L);
	int64_t ns = engine_time(L, 1, "budget");

	if (ns == 0)
		engine_raise(L, SIM_USAGE, "budget: the time must be greater than zero");
	e->run->budget_ns = ns;
	return 0;
}

static void need_host(lua_State *L, const struct engine *e)
{
	if (!e->topology)
		engine_raise(L, SIM_USAGE, "there is no cluster yet");
	loops_step(L);
}

static int passed(lua_State *L, int status, lua_KContext ctx)
{
	struct engine *e = engine_of(L);

	(void)status;
	(void)ctx;
	engine_broken(L, e->until);
	engine_interrupted(L);
	engine_passed(e);
	return 0;
}

/* How long was said as a text, or as within. */
static void doing(lua_State *L, const char *what)
{
	bool said = lua_type(L, 1) == LUA_TSTRING;

	engine_doing(engine_of(L), engine_line(L), what, said ? lua_tostring(L, 1) : "");
}

static int do_advance(lua_State *L)
{
	struct engine *e = engine_of(L);
	int64_t ns = engine_time(L, 1, "advance");

	need_host(L, e);
	if (e->mode == ENGINE_CHECK)
		return 0;
	doing(L, "advancing");
	return engine_wait(L, NULL, NULL, sim_host_now(e->host) + ns, passed);
}

struct quiet {
	struct engine *e;
	size_t n; /* events looked at */
	int64_t since;
	int64_t quiet_ns; /* nothing new for so long is rest */
	int64_t end;	  /* until then it has to come */
};

/* Audio and outside peers can stay active for as long as a call or a registration lasts. */
static bool is_background(const char *signal)
{
	static const char *const prefixes[] = { "Rtp", "Sound", "Socket", "SipWire", "Outside" };

	for (size_t i = 0; i < sizeof(prefixes) / sizeof(prefixes[0]); i++)
		if (!strncmp(signal, prefixes[i], strlen(prefixes[i])))
			return true;
	return false;
}

/* Timers, heartbeats and keepalives go on for ever; they say nothing, so they have no fields. */
static bool is_news(const struct sim_event *event)
{
	if (event->kind != SIM_EVENT_SIGNAL)
		return event->kind != SIM_EVENT_JTAPI; /* which only repeats a signal */
	if (is_background(signal_def(event->number)->name))
		return false;
	return signal_def(event->number)->message != &empty__descriptor;
}

static bool is_quiet(void *arg)
{
	struct quiet *q = arg;
	struct sim_history *h = q->e->history;
	int64_t now = sim_host_now(q->e->host);

	sim_history_update(h);
	for (; q->n < sim_history_n(h); q->n++)
		if (is_news(sim_history_at(h, q->n)))
			q->since = now;
	return now - q->since >= q->quiet_ns;
}

/* In virtual time nobody looks between two events: the moment of rest is one to look at. */
static int64_t next_look(const struct quiet *q)
{
	int64_t rest = q->since + q->quiet_ns;

	return rest < q->end ? rest : q->end;
}

void engine_rest(struct engine *e, int64_t quiet_ns, int64_t most_ns)
{
	int64_t now = sim_host_now(e->host);
	struct quiet q = { .e = e, .since = now, .quiet_ns = quiet_ns, .end = now + most_ns };

	while (sim_host_until(e->host, is_quiet, &q, next_look(&q)) == SIM_DEADLINE &&
	       !is_quiet(&q) && sim_host_now(e->host) < q.end && !sim_host_interrupted(e->host))
		;
}

static int settled(lua_State *L, int status, lua_KContext ctx)
{
	struct engine *e = engine_of(L);
	struct quiet *q = lua_touserdata(L, 2);

	engine_interrupted(L);
	if (e->until == SIM_DEADLINE && !is_quiet(q)) {
		if (sim_host_now(e->host) >= q->end)
			engine_raise(L, SIM_FAILED, "the cluster did not settle in time");
		return engine_wait_again(L, is_quiet, q, next_look(q), settled);
	}
	return passed(L, status, ctx);
}

/* Until phones and applications have heard nothing new for half a second. */
static int do_settle(lua_State *L)
{
	struct engine *e = engine_of(L);
	int64_t ns = engine_time(L, 1, "settle");
	int64_t now;
	struct quiet *q;

	need_host(L, e);
	if (e->mode == ENGINE_CHECK)
		return 0;
	lua_settop(L, 1);
	now = sim_host_now(e->host);
	q = lua_newuserdatauv(L, sizeof(*q), 0);
	*q = (struct quiet){ .e = e, .since = now, .quiet_ns = QUIET_NS, .end = now + ns };
	doing(L, "waiting for the cluster to settle:");
	return engine_wait(L, is_quiet, q, next_look(q), settled);
}

/* scaled "10s": that long, divided by the run's --speed as the timers of service parameters are. */
static int do_scaled(lua_State *L)
{
	const struct engine *e = engine_of(L);
	int64_t ns = engine_time(L, 1, "scaled") /
		     (e->run->options.speed > 1 ? e->run->options.speed : 1);

	lua_pushfstring(L, "%dus", (int)(ns / 1000));
	return 1;
}

void narrate_open(struct engine *e)
{
	lua_register(e->L, "say", do_say);
	lua_register(e->L, "took", do_took);
	lua_register(e->L, "scaled", do_scaled);
	lua_register(e->L, "budget", do_budget);
	lua_register(e->L, "advance", do_advance);
	lua_register(e->L, "settle", do_settle);
}
