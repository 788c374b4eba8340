/* Several things at once: parallel, every, on; and with_down. */
#include <lauxlib.h>
#include <stdio.h>
#include <string.h>

#include "sim/script/warnings/account.h"
#include "sim/host/fault/power.h"
#include "sim/host/fault/server.h"
#include "sim/script/fiber.h"
#include "sim/state/ready.h"
#include "sim/script/sandbox.h"
#include "sim/script/search.h"
#include "sim/script/wanted.h"

#define GOING "rehome.going"
#define DOWN  "rehome.down"

/* In a check, what is run later is run at once, and once, for its verbs and names; what it makes of
 * events that never happened says nothing. */
static void check_call(lua_State *L, int args_n)
{
	engine_of(L)->concurrent = true;
	if (lua_pcall(L, args_n, 0, 0) != LUA_OK) {
		if (engine_of(L)->fatal)
			lua_error(L);
		lua_pop(L, 1);
	}
}

static void need_cluster(lua_State *L, const char *what)
{
	if (!engine_of(L)->topology)
		engine_raise(L, SIM_USAGE, "%s: there is no cluster yet", what);
}

/* ---- parallel ------------------------------------------------------------------------ */

#define ACTORS_MAX 64

struct parallel {
	struct fiber *actors[ACTORS_MAX];
	size_t n;
};

static bool all_ended(void *arg)
{
	const struct parallel *p = arg;

	for (size_t i = 0; i < p->n; i++)
		if (!fiber_ended(p->actors[i]))
			return false;
	return true;
}

static int parallel_done(lua_State *L, int status, lua_KContext ctx)
{
	struct engine *e = engine_of(L);

	(void)status;
	(void)ctx;
	engine_broken(L, e->until);
	if (e->until != SIM_DONE)
		engine_raise(
			L, SIM_UNKNOWN,
			"parallel: its actors are waiting for something that can no longer happen");
	engine_passed(e);
	return 0;
}

/* The key on top becomes the next of the table at 1, in the order of keys, with its value above. */
static bool next_actor(lua_State *L)
{
	lua_pushcfunction(L, sim_lua_next);
	lua_insert(L, -2);
	lua_pushvalue(L, 1);
	lua_insert(L, -2);
	lua_call(L, 2, 2);
	if (lua_isnil(L, -2)) {
		lua_pop(L, 2);
		return false;
	}
	return true;
}

/* parallel { function() ... end, caller = function() ... end } */
static int do_parallel(lua_State *L)
{
	struct engine *e = engine_of(L);
	struct parallel *p;

	if (!lua_istable(L, 1) || lua_gettop(L) != 1)
		engine_raise(L, SIM_USAGE,
			     "parallel: write parallel { function() ... end, name = function() ... "
			     "end }");
	need_cluster(L, "parallel");
	p = lua_newuserdatauv(L, sizeof(*p), 0);
	p->n = 0;
	lua_pushnil(L);
	while (next_actor(L)) {
		char title[64];

		if (!lua_isfunction(L, -1) || p->n == ACTORS_MAX)
			engine_raise(
				L, SIM_USAGE,
				"parallel: expected at most %d actors, each a function; got a %s",
				ACTORS_MAX, luaL_typename(L, -1));
		if (lua_type(L, -2) == LUA_TSTRING)
			snprintf(title, sizeof(title), "actor %s", lua_tostring(L, -2));
		else
			snprintf(title, sizeof(title), "actor %zu", p->n + 1);
		if (e->mode == ENGINE_CHECK) {
			check_call(L, 0);
			p->n++;
		} else {
			p->actors[p->n++] = fiber_new(L, 0, title);
		}
	}
	if (!p->n)
		engine_raise(L, SIM_USAGE, "parallel: at least one actor is required");
	if (e->mode == ENGINE_CHECK)
		return 0;
	return engine_wait(L, all_ended, p, FIBER_FOREVER, parallel_done);
}

/* ---- what goes on until it is stopped ------------------------------------------------ */

struct going {
	struct fiber *fiber; /* NULL in a check */
};

static int going_stop(lua_State *L)
{
	struct going *g = luaL_checkudata(L, 1, GOING);

	engine_of(L)->stopping = true;
	if (g->fiber)
		fiber_stop(L, g->fiber);
	engine_of(L)->stopping = false;
	sandbox_rethrow(L);
	return 0;
}

static void push_going(lua_State *L, struct fiber *fiber)
{
	struct going *g = lua_newuserdatauv(L, sizeof(*g), 0);

	g->fiber = fiber;
	luaL_setmetatable(L, GOING);
}

struct every {
	int64_t interval_ns, next_ns;
	struct account_handler *account;
};

static int every_turn(lua_State *L, int status, lua_KContext ctx);

/* The stack of its fiber: function, struct every. */
static int every_again(lua_State *L, int status, lua_KContext ctx)
{
	struct every *y = (struct every *)ctx;
	int64_t now = sim_host_now(engine_of(L)->host);

	(void)status;
	engine_of(L)->view.finishing = false;
	/* A turn that took longer than the interval is not made up for. */
	while (y->next_ns <= now)
		y->next_ns += y->interval_ns;
	return engine_wait(L, NULL, y, y->next_ns, every_turn);
}

static int every_turn(lua_State *L, int status, lua_KContext ctx)
{
	(void)status;
	engine_passed(engine_of(L));
	engine_of(L)->view.loop_steps = 0;
	account_handled(engine_of(L), ((struct every *)ctx)->account, SIZE_MAX);
	lua_pushvalue(L, 1);
	lua_callk(L, 0, 0, ctx, every_again);
	return every_again(L, LUA_OK, ctx);
}

static int every_run(lua_State *L)
{
	return engine_wait(L, NULL, lua_touserdata(L, 2),
			   ((struct every *)lua_touserdata(L, 2))->next_ns, every_turn);
}

/* every("2s", function() ... end) */
static int do_every(lua_State *L)
{
	struct engine *e = engine_of(L);
	int64_t ns = engine_time(L, 1, "every");
	struct every *y;
	char title[64];

	if (ns < 1000000)
		engine_raise(L, SIM_USAGE, "every: the interval must be at least one millisecond");
	if (!lua_isfunction(L, 2))
		engine_raise(L, SIM_USAGE, "every: write every(\"2s\", function() ... end)");
	need_cluster(L, "every");
	lua_settop(L, 2);
	if (e->mode == ENGINE_CHECK) {
		check_call(L, 0);
		push_going(L, NULL);
		return 1;
	}
	snprintf(title, sizeof(title), "every %lld ms", (long long)(ns / 1000000));
	lua_pushcfunction(L, every_run);
	lua_pushvalue(L, 2);
	y = lua_newuserdatauv(L, sizeof(*y), 0);
	*y = (struct every){ .interval_ns = ns,
			     .next_ns = sim_host_now(e->host) + ns,
			     .account = account_handler(L, 2, NULL) };
	push_going(L, fiber_new(L, 2, title));
	return 1;
}

struct on {
	struct wanted wanted;
	struct search search;
	unsigned left; /* 0 = for ever */
	struct account_handler *account;
};

static bool on_seen(void *arg)
{
	struct on *o = arg;

	return search_look(&o->search);
}

static int on_turn(lua_State *L, int status, lua_KContext ctx);

/* The stack of its fiber: function, struct on. */
static int on_again(lua_State *L, int status, lua_KContext ctx)
{
	struct on *o = (struct on *)ctx;

	(void)status;
	engine_of(L)->view.finishing = false;
	if (o->left && --o->left == 0)
		return 0;
	o->search.step = 0;
	o->search.count = 0;
	return engine_wait(L, on_seen, o, FIBER_FOREVER, on_turn);
}

static int on_turn(lua_State *L, int status, lua_KContext ctx)
{
	struct engine *e = engine_of(L);
	struct on *o = (struct on *)ctx;

	(void)status;
	if (e->until != SIM_DONE)
		return 0;
	engine_passed(e);
	e->view.loop_steps = 0;
	account_handled(e, o->account, o->search.last);
	lua_pushvalue(L, 1);
	engine_push_event(L, o->search.last, o->wanted.from_ns);
	lua_callk(L, 1, 0, ctx, on_again);
	return on_again(L, LUA_OK, ctx);
}

static int on_run(lua_State *L)
{
	struct on *o = lua_touserdata(L, 2);

	return engine_wait(L, on_seen, o, FIBER_FOREVER, on_turn);
}

/* on(who, "Event", { field = value }, function(event) ... end) */
static int do_on(lua_State *L)
{
	struct engine *e = engine_of(L);
	int top = lua_gettop(L);
	char title[64];
	struct on *o;

	if (top < 3 || !lua_isfunction(L, top))
		engine_raise(L, SIM_USAGE,
			     "on: write on(actor, \"Event\", { field = value }, function(event) "
			     "... end)");
	o = lua_newuserdatauv(L, sizeof(*o), 0);
	wanted_read(L, top - 1, &o->wanted);
	o->left = o->wanted.times_said ? o->wanted.times : 0;
	o->wanted.times = 1;
	if (o->wanted.within_ns >= 0)
		engine_raise(L, SIM_USAGE,
			     "on has no deadline: it runs until its scope ends or it is stopped");
	if (e->mode == ENGINE_CHECK) {
		lua_pushvalue(L, top);
		engine_push_event(L, SIZE_MAX, 0);
		check_call(L, 1);
		push_going(L, NULL);
		return 1;
	}
	if (!o->wanted.has_from) {
		sim_history_update(e->history);
		o->wanted.from = sim_history_n(e->history);
		o->wanted.from_ns = sim_host_now(e->host);
	}
	search_begin(&o->search, e, &o->wanted);
	account_called(L, "on", &o->wanted);
	o->account = account_handler(L, top, &o->wanted);
	snprintf(title, sizeof(title), "on %.50s", o->wanted.steps[0].name);
	lua_pushcfunction(L, on_run);
	lua_pushvalue(L, top);
	lua_pushvalue(L, top + 1);
	push_going(L, fiber_new(L, 2, title));
	return 1;
}

/* ---- with_down ----------------------------------------------------------------------- */

struct down {
	const char *target; /* on the stack, below */
	const char *up;	    /* the verb that undoes it */
	bool is;
};

/* A service manager or the function itself may have been first. */
static bool is_up(const struct engine *e, const char *target)
{
	struct sim_program *found[SIM_PROGRAMS_MAX];
	struct sim_error err;
	const uint8_t node = (uint8_t)sim_topology_node(engine_topology(e), target);
	int n = sim_host_target(e->host, target, found, &err);

	if (node && !sim_host_has_services(e->host, node))
		return !sim_host_server_fault(e->host, node);
	for (int i = 0; i < n; i++)
		if (found[i]->state != SIM_READY && found[i]->state != SIM_STARTING)
			return false;
	return n > 0;
}

/* ready gets what the command starts, and may be NULL. */
static void act(lua_State *L, const char *name, const char *target, struct sim_ready *ready)
{
	struct engine *e = engine_of(L);
	const struct sim_verb *verb = sim_verb(SIM_ON_CLUSTER, name);
	struct sim_error err = { 0 };
	struct sim_call call = { .verb = verb, .host = e->host, .out = stdout, .err = &err };
	char what[200];

	call.args[0] = target;
	call.subject = "";
	call.ready = ready;
	call.line = engine_line(L);
	snprintf(what, sizeof(what), "%s %.160s", name, target);
	engine_act(e, what, true);
	account_command(L, &call);
	if (sim_verb_run(&call) < 0 && (err.status != SIM_USAGE || !is_up(e, target)))
		engine_raise(L, (enum sim_exit)err.status, "%s", err.text);
}

/* After an error in the function, without waiting. Where the run is over it is left as it failed, to be looked at. */
static int down_close(lua_State *L)
{
	struct down *d = luaL_checkudata(L, 1, DOWN);

	if (d->is && !engine_of(L)->fatal) {
		d->is = false;
		act(L, d->up, d->target, NULL);
	}
	return 0;
}

static int down_done(lua_State *L, int status, lua_KContext ctx)
{
	struct down *d = luaL_checkudata(L, 4, DOWN);
	struct sim_ready *ready = engine_push_ready(L);
	struct sim_host *host = engine_of(L)->host;
	struct sim_program *found[SIM_PROGRAMS_MAX];
	struct sim_error unread;
	int n;

	(void)status;
	(void)ctx;
	d->is = false;
	act(L, d->up, d->target, ready);
	/* thaw does not ask for the wait, nor does a start that came too late. */
	n = sim_host_target(host, d->target, found, &unread);
	for (int i = 0; i < n; i++)
		sim_ready_add(ready, host, found[i]);
	sim_ready_add_node(ready, host,
			   (uint8_t)sim_topology_node(sim_host_options(host)->topology, d->target));
	return engine_wait_ready(L, ready);
}

/* The option `by` of the table or nil at 2. */
static const char *read_way(lua_State *L)
{
	static const char *const known[] = { "by", NULL };
	const char *way = NULL;

	if (lua_istable(L, 2)) {
		engine_check_options(L, 2, known);
		way = engine_option_text(L, 2, "by");
	}
	return way ? way : "kill";
}

/* with_down("ccm1", function() ... end); with_down("ccm1", { by = "term" }, function() ... end) */
static int do_with_down(lua_State *L)
{
	struct engine *e = engine_of(L);
	const char *way;
	const struct sim_fault_def *fault;
	struct down *d;

	if (lua_gettop(L) == 2) {
		lua_pushnil(L);
		lua_insert(L, 2);
	}
	if (lua_type(L, 1) != LUA_TSTRING || lua_gettop(L) != 3 || !lua_isfunction(L, 3) ||
	    !(lua_isnil(L, 2) || lua_istable(L, 2)))
		engine_raise(L, SIM_USAGE,
			     "with_down: write with_down(\"ccm1\", function() ... end)");
	need_cluster(L, "with_down");
	way = read_way(L);
	fault = sim_fault_def(sim_fault_of_command(way));
	if (!(fault->properties & FAULT_STOPS) || !fault->end ||
	    !(sim_verb(SIM_ON_CLUSTER, way)->where & SIM_FAULT))
		engine_blame(L, way,
			     "with_down: by must be kill, term, freeze or power_off, not '%s'",
			     way);
	engine_check_target(L, way, lua_tostring(L, 1));
	if (e->mode == ENGINE_CHECK) {
		check_call(L, 0);
		return 0;
	}
	d = lua_newuserdatauv(L, sizeof(*d), 0);
	*d = (struct down){ .target = lua_tostring(L, 1), .up = sim_fault_command(fault->end) };
	luaL_setmetatable(L, DOWN);
	lua_toclose(L, 4);
	act(L, way, d->target, NULL);
	d->is = true;
	lua_pushvalue(L, 3);
	lua_callk(L, 0, 0, 0, down_done);
	return down_done(L, LUA_OK, 0);
}

void actors_open(struct engine *e)
{
	lua_State *L = e->L;

	luaL_newmetatable(L, GOING);
	lua_pushcfunction(L, going_stop);
	lua_setfield(L, -2, "__close");
	lua_newtable(L);
	lua_pushcfunction(L, going_stop);
	lua_setfield(L, -2, "stop");
	lua_setfield(L, -2, "__index");
	luaL_newmetatable(L, DOWN);
	lua_pushcfunction(L, down_close);
	lua_setfield(L, -2, "__close");
	lua_settop(L, 0);
	lua_register(L, "parallel", do_parallel);
	lua_register(L, "every", do_every);
	lua_register(L, "on", do_on);
	lua_register(L, "with_down", do_with_down);
}
