/* expect, never, always, eventually, seen: what must follow, and by when. */
#include <lauxlib.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/wrap.h"
#include "sim/script/warnings/account.h"
#include "sim/script/fiber.h"
#include "sim/script/group.h"
#include "sim/script/loops.h"
#include "sim/script/option.h"
#include "sim/script/sandbox.h"
#include "sim/script/search.h"
#include "sim/script/wanted.h"
#include "sim/state/deadline.h"
#include "sim/verb/expectation.h"

#define SHOWN_MAX 10 /* events that are told when an expectation fails */

/* ---- judging ------------------------------------------------------------------------- */

struct sim_judged *engine_judge(struct engine *e, int line)
{
	struct sim_run *run = e->run;

	/* A loop that the check pass cannot leave repeats the same expectations. */
	if (e->mode == ENGINE_CHECK && e->view.loop_steps > 1000 && run->judged_n > 1000 &&
	    engine_line_at(e, line)->judged)
		run->judged_n--;
	engine_line_at(e, line)->judged = true;
	/* The array doubles whenever its length reaches a power of two. */
	if (!(run->judged_n & (run->judged_n - 1)))
		run->judged = realloc(run->judged, (2 * run->judged_n + 1) * sizeof(*run->judged));
	if (!run->judged)
		abort();
	run->judged[run->judged_n] = (struct sim_judged){ .line = line, .took_ns = -1 };
	e->view.judged = run->judged_n;
	return &run->judged[run->judged_n++];
}

static struct sim_judged *judge(lua_State *L, const struct wanted *w, const char *before)
{
	struct engine *e = engine_of(L);
	struct sim_judged *j = engine_judge(e, engine_line(L));
	char text[180];

	wanted_print(w, text, sizeof(text));
	snprintf(j->text, sizeof(j->text), "%s%s", before, text);
	snprintf(j->clause, sizeof(j->clause), "%s", w->clause);
	snprintf(j->actor, sizeof(j->actor), "%s", w->actor.name);
	snprintf(j->device, sizeof(j->device), "%s", wanted_device(w));
	j->deadline_ns = w->within_ns;
	j->verdict = SIM_PASSED;
	if (e->host)
		j->at_ns = sim_host_now(e->host);
	return j;
}

void engine_show_judged(const struct engine *e, struct sim_judged *j)
{
	char took[24] = "";

	j->at_ns = sim_host_now(e->host);
	if (!e->run->options.narrate || e->run->options.quiet)
		return;
	if (j->took_ns >= 0)
		snprintf(took, sizeof(took), "%lld ms", (long long)(j->took_ns / 1000000));
	sim_wrap("  %-6s %8s  %-7s %s\n", j->verdict == SIM_PASSED ? "seen" : "MISSED", took,
		 j->clause, j->text);
}

/* The last events of the actor, so that a reader sees what came instead: whole lines, and of too many the
 * latest. */
static void tell_seen(const struct search *s, char *buf, size_t size)
{
	struct sim_history *h = s->engine->history;
	char lines[SHOWN_MAX][300];
	size_t n = 0, used = 0;
	bool jtapi = !strncmp(s->wanted->steps[0].name, "jtapi.", 6);

	for (size_t i = sim_history_n(h); i > s->wanted->from && n < SHOWN_MAX; i--) {
		const struct sim_event *event = sim_history_at(h, i - 1);

		if (!search_actor(s, event) || (!jtapi && event->kind == SIM_EVENT_JTAPI))
			continue;
		sim_history_print(h, i - 1, lines[n], sizeof(lines[n]));
		used += strlen(lines[n]) + 3;
		if (used >= size)
			break;
		n++;
	}
	if (!n)
		snprintf(buf, size, "\n  nothing");
	for (used = 0; n > 0; n--)
		used += (size_t)snprintf(buf + used, size - used, "\n  %s", lines[n - 1]);
}

void engine_broken(lua_State *L, enum sim_until until)
{
	struct sim_program *p = until == SIM_BROKEN ? sim_host_broken(engine_of(L)->host) : NULL;
	bool killed;

	if (!p)
		return;
	/* SIGKILL and SIGSTOP come from somebody else on the machine. */
	killed = sim_killed_by(p, SIGKILL) || p->fate.how == SIM_STOPPED;
	engine_of(L)->run->blame = killed ? SIM_BLAME_STRANGER : SIM_BLAME_PRODUCT;
	engine_raise(L, killed ? SIM_UNKNOWN : SIM_FAILED, "%s %s (unexpected)", p->name, p->end);
}

/* What is not there may have been. */
static void need_records(lua_State *L, size_t from)
{
	struct engine *e = engine_of(L);

	if (!sim_history_lost(e->history, from))
		return;
	e->run->blame = SIM_BLAME_HARNESS;
	engine_raise(L, SIM_UNKNOWN,
		     "event log entries were overwritten before they were read; free some disk "
		     "space, or increase --record-size");
}

/* pace: NULL where what came has come, however late the harness was. */
__attribute__((noreturn)) static void miss(lua_State *L, struct sim_judged *j,
					   const struct search *s, const char *what,
					   const struct sim_pace *pace)
{
	struct engine *e = engine_of(L);
	char seen[1600], nearest[220] = "", missing[600], late[200];
	size_t at = search_nearest(s);

	if (at != SIZE_MAX)
		sim_history_print(e->history, at, nearest, sizeof(nearest));
	search_missing(s, nearest, missing, sizeof(missing));
	tell_seen(s, seen, sizeof(seen) - strlen(j->text) - strlen(missing));
	snprintf(j->seen, sizeof(j->seen), "%.190s", *nearest ? nearest : strrchr(seen, '\n') + 3);
	j->verdict = SIM_UNKNOWN;
	engine_interrupted(L);
	if (pace && !sim_host_overloaded(e->host, pace, late, sizeof(late)))
		need_records(L, s->wanted->from);
	engine_miss(L, j, pace,
		    !pace	 ? ""
		    : *j->device ? j->device
				 : j->actor,
		    &(struct sim_checked){ 0 }, "%s%s%s\nlast events:%s", what, j->text, missing,
		    seen);
}

/* ---- waiting ------------------------------------------------------------------------- */

/* A deadline of the protocol, and what this machine is seen to add to it while somebody waits. */
struct until {
	int64_t protocol_ns;
	int64_t default_ns; /* the length of a default deadline; 0 if the scenario has given one */
	struct sim_pace pace;
};

static int64_t until_begin(struct engine *e, struct until *u, int64_t protocol_ns)
{
	u->protocol_ns = protocol_ns;
	sim_host_pace_begin(e->host, &u->pace);
	return protocol_ns + sim_host_slack(e->host, &u->pace);
}

/* A default deadline begins as the shortest one, and grows with the faults. */
static void until_extend(struct engine *e, struct until *u, struct sim_judged *j)
{
	const int64_t default_ns = u->default_ns ? sim_deadline_of_cluster(e->host) : 0;

	if (default_ns <= u->default_ns)
		return;
	u->protocol_ns += default_ns - u->default_ns;
	u->default_ns = j->deadline_ns = default_ns;
}

/* It has come: 0, or the later one. */
static int64_t until_later(struct engine *e, struct until *u, struct sim_judged *j)
{
	const volatile sig_atomic_t *interrupted = e->run->options.interrupted;
	int64_t at;

	if (e->until != SIM_DEADLINE || (interrupted && *interrupted))
		return 0;
	until_extend(e, u, j);
	at = u->protocol_ns + sim_host_slack(e->host, &u->pace);
	return at > sim_host_now(e->host) ? at : 0;
}

/* ---- the functions -------------------------------------------------------------------------- */

/* An expectation that is waited for: it lives on the stack of who waits. */
struct expectation {
	struct wanted wanted;
	struct search search;
	struct until until;
	size_t judged; /* its place in the run's list */
};

static bool found(void *arg)
{
	struct expectation *x = arg;

	return search_look(&x->search);
}

static struct sim_judged *judged_of(lua_State *L, const struct expectation *x)
{
	return &engine_of(L)->run->judged[x->judged];
}

[[noreturn]] static void need_window(lua_State *L, const char *function)
{
	engine_raise(L, SIM_USAGE, "%s: a deadline is required, such as within \"2s\"", function);
}

static struct expectation *begin(lua_State *L, const char *function, const char *before)
{
	struct engine *e = engine_of(L);
	int n = lua_gettop(L);
	struct expectation *x = lua_newuserdatauv(L, sizeof(*x), 0);

	wanted_read(L, n, &x->wanted);
	x->until.default_ns = 0;
	if (x->wanted.within_ns < 0 && !strcmp(function, "never"))
		need_window(L, function);
	if (x->wanted.within_ns < 0)
		x->wanted.within_ns = x->until.default_ns = SIM_DEADLINE_MIN_NS;
	account_called(L, function, &x->wanted);
	judge(L, &x->wanted, before);
	x->judged = e->run->judged_n - 1;
	if (e->mode == ENGINE_RUN)
		search_begin(&x->search, e, &x->wanted);
	return x;
}

/* From when on the deadline counts. */
static int64_t base(const struct engine *e, const struct wanted *w)
{
	int64_t now = sim_host_now(e->host);
	const int64_t from_ns = w->has_after ? w->from_ns : e->view.group_ns;

	return w->has_after || from_ns ? now - engine_took(e, from_ns, now) : now;
}

static void ended(lua_State *L, struct expectation *x)
{
	struct sim_judged *j = judged_of(L, x);

	if (engine_of(L)->until != SIM_BROKEN)
		return;
	snprintf(j->seen, sizeof(j->seen), "a program exited");
	j->verdict = SIM_FAILED;
	engine_broken(L, SIM_BROKEN);
}

/* After an event of long ago it may have come too late, and still before anybody looked. */
static bool is_late(const struct engine *e, const struct until *u, const struct sim_event *event)
{
	return event->time_ns > u->protocol_ns &&
	       event->time_ns > u->protocol_ns + sim_host_slack(e->host, &u->pace);
}

static int expected(lua_State *L, int status, lua_KContext ctx)
{
	struct engine *e = engine_of(L);
	struct expectation *x = (struct expectation *)ctx;
	const struct sim_event *event;
	struct sim_judged *j;
	int64_t later = until_later(e, &x->until, judged_of(L, x));

	(void)status;
	if (later)
		return engine_wait_again(L, found, x, later, expected);
	ended(L, x);
	j = judged_of(L, x);
	if (e->until != SIM_DONE)
		miss(L, j, &x->search, "timed out waiting for ", &x->until.pace);
	event = sim_history_at(e->history, x->search.last);
	if (event->time_ns > x->until.protocol_ns)
		until_extend(e, &x->until, j);
	if (is_late(e, &x->until, event))
		miss(L, j, &x->search, "arrived too late: ", &x->until.pace);
	account_late(L, event->time_ns - x->until.protocol_ns, &x->until.pace);
	account_met(L, event->time_ns, x->until.protocol_ns - j->deadline_ns,
		    x->until.default_ns ? INT64_MAX : j->deadline_ns);
	account_found(L, &x->wanted, x->search.last);
	j->took_ns = engine_took(e, x->wanted.from_ns, event->time_ns);
	sim_history_print(e->history, x->search.last, j->seen, sizeof(j->seen));
	engine_show_judged(e, j);
	engine_push_event(L, x->search.last, x->wanted.from_ns);
	engine_passed(e);
	return 1;
}

static int do_expect(lua_State *L)
{
	struct engine *e = engine_of(L);
	struct expectation *x;
	int64_t until;

	if (group_at(L, 1, true))
		return group_each(L, do_expect);
	x = begin(L, "expect", "");
	if (e->mode == ENGINE_CHECK) {
		engine_push_event(L, SIZE_MAX, 0);
		return 1;
	}
	engine_doing(e, engine_line(L), "waiting for", judged_of(L, x)->text);
	until = until_begin(e, &x->until, base(e, &x->wanted) + x->wanted.within_ns);
	x->until.pace.since_ns = x->wanted.from_ns;
	/* Other actors may be in the way of looking in time. */
	x->search.until_ns = e->run->options.real || x->until.default_ns ? 0 : until;
	e->view.expecting = true;
	return engine_wait(L, found, x, until, expected);
}

static int never_came(lua_State *L, int status, lua_KContext ctx)
{
	struct engine *e = engine_of(L);
	struct expectation *x = (struct expectation *)ctx;
	struct sim_judged *j;

	(void)status;
	ended(L, x);
	j = judged_of(L, x);
	if (e->until == SIM_DONE)
		miss(L, j, &x->search, "violated: ", NULL);
	engine_interrupted(L);
	need_records(L, x->wanted.from);
	account_absent(L, &x->wanted, x->search.until_ns);
	snprintf(j->seen, sizeof(j->seen), "it did not occur");
	engine_show_judged(e, j);
	engine_passed(e);
	return 0;
}

static int do_never(lua_State *L)
{
	struct engine *e = engine_of(L);
	struct expectation *x;

	if (group_at(L, 1, true))
		return group_each(L, do_never);
	x = begin(L, "never", "never ");
	if (e->mode == ENGINE_CHECK)
		return 0;
	x->search.until_ns = base(e, &x->wanted) + x->wanted.within_ns;
	engine_doing(e, engine_line(L), "checking", judged_of(L, x)->text);
	e->view.watching = true;
	return engine_wait(L, found, x, x->search.until_ns, never_came);
}

/* How often an event has been seen since the mark; no time passes. */
static int do_seen(lua_State *L)
{
	struct engine *e = engine_of(L);
	struct wanted w;
	struct search s;

	if (group_at(L, 1, true)) {
		lua_Integer sum = 0;

		group_each(L, do_seen);
		for (lua_Integer k = 1; lua_rawgeti(L, -1, k) != LUA_TNIL; k++, lua_pop(L, 1))
			sum += lua_tointeger(L, -1);
		lua_pushinteger(L, sum);
		return 1;
	}
	wanted_read(L, lua_gettop(L), &w);
	if (e->mode == ENGINE_CHECK) {
		lua_pushinteger(L, loops_guess(L));
		return 1;
	}
	search_begin(&s, e, &w);
	while (search_look(&s))
		s.step = 0;
	need_records(L, w.from);
	account_called(L, "seen", &w);
	account_counted(L, &w, s.count, s.last);
	lua_pushinteger(L, s.count);
	return 1;
}

/* ---- conditions in Lua --------------------------------------------------------------- */

struct condition {
	struct engine *engine;
	lua_State *L; /* a thread of its own: who waits is suspended */
	bool always;  /* the value that ends the wait is false */
	bool raised;
	bool may_change; /* it has called seen, or something else has run meanwhile */
	bool was_false;
	bool early; /* all its calls of seen were early_queries */
	struct until until;
	size_t judged;
};

/* With a shorter window, always is a way to write assert. */
#define ASSERTION_NS 100000000

static bool holds(void *arg)
{
	struct condition *c = arg;
	uint64_t queries = c->engine->queries, early = c->engine->early_queries;
	bool value;

	lua_settop(c->L, 1);
	lua_pushvalue(c->L, 1);
	c->engine->looking = true;
	c->raised = lua_pcall(c->L, 0, 1, 0) != LUA_OK;
	c->engine->looking = false;
	c->engine->view.raised = c->raised;
	c->may_change = c->may_change || c->engine->queries != queries || fibers_run(c->engine);
	/* Lua treats 0 as true, but a condition such as seen(...) means "at least once". */
	value = lua_type(c->L, -1) == LUA_TNUMBER ? lua_tonumber(c->L, -1) != 0
						  : lua_toboolean(c->L, -1);
	c->was_false = c->was_false || !value;
	c->early = c->engine->queries > queries &&
		   c->engine->early_queries - early == c->engine->queries - queries;
	return c->raised || value == !c->always;
}

static bool is_always_true(lua_State *L)
{
	if (!lua_istable(L, -1))
		return lua_isfunction(L, -1);
	lua_pushnil(L);
	return !lua_next(L, -2);
}

static int condition_done(lua_State *L, int status, lua_KContext ctx)
{
	struct engine *e = engine_of(L);
	struct condition *c = (struct condition *)ctx;
	struct sim_judged *j = &e->run->judged[c->judged];
	int64_t later = c->always ? 0 : until_later(e, &c->until, j);

	(void)status;
	if (later)
		return engine_wait_again(L, holds, c, later, condition_done);
	if (c->raised) {
		e->view.raised = e->view.expecting = e->view.watching = false;
		lua_xmove(c->L, L, 1);
		lua_error(L);
	}
	engine_broken(L, e->until);
	if (e->until != SIM_DONE)
		engine_interrupted(L);
	if ((e->until == SIM_DONE) == c->always)
		engine_miss(L, j, c->always ? NULL : &c->until.pace, "", &(struct sim_checked){ 0 },
			    "%s: the condition %s", j->text,
			    c->always ? "did not stay true" : "did not become true");
	if (!c->always)
		account_late(L, sim_host_now(e->host) - c->until.protocol_ns, &c->until.pace);
	if (is_always_true(c->L))
		account_flawed(L, ACCOUNT_FUNCTION);
	else if (c->always && !c->may_change && j->deadline_ns >= ASSERTION_NS)
		account_flawed(L, ACCOUNT_CONSTANT);
	else if (!c->always && !c->was_false && c->early)
		account_flawed(L, ACCOUNT_EARLY);
	snprintf(j->seen, sizeof(j->seen), "the condition was true");
	engine_show_judged(e, j);
	engine_passed(e);
	return 0;
}

/* Returns the deadline, or -1 if there is none. */
static int64_t read_condition(lua_State *L, struct sim_judged *j, const char *what)
{
	int64_t within = -1;

	for (int i = 2; i <= lua_gettop(L); i++) {
		struct option *o = option_at(L, i);

		if (o && o->kind == OPTION_WITHIN)
			within = o->ns;
		else if (o && o->kind == OPTION_CLAUSE)
			snprintf(j->clause, sizeof(j->clause), "%s", o->text);
		else
			engine_raise(L, SIM_USAGE,
				     "%s: argument %d is not valid here; write %s(function() ... "
				     "end, within \"2s\")",
				     what, i, what);
	}
	return within;
}

static int condition(lua_State *L, bool always)
{
	const char *what = always ? "always" : "eventually";
	struct engine *e = engine_of(L);
	struct sim_judged *j;
	struct condition *c;
	int64_t now, within_ns;

	if (!lua_isfunction(L, 1))
		engine_raise(L, SIM_USAGE, "%s: the condition must be a function, not a %s", what,
			     luaL_typename(L, 1));
	if (!e->topology)
		engine_raise(L, SIM_USAGE, "%s: there is no cluster yet", what);
	loops_step(L);
	j = engine_judge(e, engine_line(L));
	snprintf(j->text, sizeof(j->text), "%s", what);
	within_ns = read_condition(L, j, what);
	if (within_ns < 0 && always)
		need_window(L, what);
	j->deadline_ns = within_ns < 0 ? SIM_DEADLINE_MIN_NS : within_ns;
	account_called(L, what, NULL);
	if (e->mode == ENGINE_CHECK) {
		lua_pushvalue(L, 1);
		if (lua_pcall(L, 0, 0, 0) != LUA_OK && e->fatal)
			lua_error(L);
		return 0;
	}
	c = lua_newuserdatauv(L, sizeof(*c), 1);
	*c = (struct condition){ .engine = e, .always = always, .judged = e->run->judged_n - 1 };
	c->until.default_ns = within_ns < 0 ? j->deadline_ns : 0;
	c->L = sandbox_thread(L);
	lua_setiuservalue(L, -2, 1);
	lua_pushvalue(L, 1);
	lua_xmove(L, c->L, 1);
	now = sim_host_now(e->host);
	engine_doing(e, j->line, "checking", what);
	e->view.expecting = !always;
	e->view.watching = always;
	return engine_wait(L, holds, c,
			   always ? now + j->deadline_ns
				  : until_begin(e, &c->until, now + j->deadline_ns),
			   condition_done);
}

static int do_always(lua_State *L)
{
	return condition(L, true);
}

static int do_eventually(lua_State *L)
{
	return condition(L, false);
}

void expect_open(struct engine *e)
{
	options_open(e);
	lua_register(e->L, "expect", do_expect);
	lua_register(e->L, "never", do_never);
	lua_register(e->L, "seen", do_seen);
	lua_register(e->L, "always", do_always);
	lua_register(e->L, "eventually", do_eventually);
}
