#include "sim/script/fiber.h"

#include <lauxlib.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/script/warnings/account.h"
#include "sim/script/refusal.h"
#include "sim/script/sandbox.h"

#define AGAIN	   (-1) /* in place of the number of results: call the continuation again */
#define FIBERS_MAX 1000
#define FINISH_MAX 100 /* expectations begun after the last line; a handler may loop forever */
/* The longest that a handler's never or always may go on after the last line. */
#define WATCH_VIRTUAL_NS 3600000000000LL
#define WATCH_REAL_NS	 120000000000LL

struct fiber {
	struct fiber *next;   /* in the order in which they were made */
	struct fiber *parent; /* NULL: the scenario itself */
	lua_State *L;
	int ref; /* keeps it from being collected */
	int args_n;
	char title[64];
	bool ended, ready, waits;
	bool stopped; /* ends as soon as it waits */
	fiber_done *done;
	void *arg;
	int64_t deadline_ns;
	enum sim_until until;
	struct engine_view view;
};

/* ---- who runs ------------------------------------------------------------------------ */

/* What is done for a fiber is done with its own view of the history. */
static struct fiber *enter(struct engine *e, struct fiber *f)
{
	struct fiber *before = e->current;
	struct engine_view view = e->view;

	e->view = f->view;
	f->view = view;
	e->current = f;
	return before;
}

static void leave(struct engine *e, struct fiber *f, struct fiber *before)
{
	struct engine_view view = e->view;

	e->view = f->view;
	f->view = view;
	e->current = before;
}

const char *fiber_title(const struct engine *e)
{
	return e->current ? e->current->title : "";
}

bool fiber_ended(const struct fiber *fiber)
{
	return fiber->ended;
}

/* ---- beginning and ending ------------------------------------------------------------ */

struct fiber *fiber_new(lua_State *L, int args_n, const char *title)
{
	struct engine *e = engine_of(L);
	struct fiber **at = &e->fibers;
	struct fiber *f = calloc(1, sizeof(*f));
	size_t n = 0;

	if (!f)
		abort();
	for (; *at; at = &(*at)->next)
		n += !(*at)->ended;
	*at = f;
	f->ended = true; /* until it is complete, because errors can come first */
	if (n >= FIBERS_MAX)
		engine_raise(L, SIM_USAGE, "more than %d concurrent actors and handlers",
			     FIBERS_MAX);
	f->parent = e->current;
	f->view = e->view;
	f->view.block = 0;
	f->view.line = engine_line(L);
	f->args_n = args_n;
	f->ready = true;
	snprintf(f->title, sizeof(f->title), "%s", title);
	f->L = sandbox_thread(L);
	f->ref = luaL_ref(L, LUA_REGISTRYINDEX);
	lua_xmove(L, f->L, args_n + 1);
	f->ended = false;
	return f;
}

static void end(lua_State *L, struct fiber *f)
{
	struct engine *e = engine_of(L);

	f->ended = true;
	for (struct fiber *c = e->fibers; c; c = c->next)
		if (c->parent == f)
			fiber_stop(L, c);
	luaL_unref(L, LUA_REGISTRYINDEX, f->ref);
}

static void failed(struct engine *e, const struct fiber *f, const char *text)
{
	char line[2400];

	snprintf(line, sizeof(line), "%s", text);
	engine_lua_error(e, line, f->title);
}

/* Its wait is over, and the check will fail as soon as the fiber runs. */
static bool is_about_to_fail(const struct fiber *f)
{
	if (!f->waits || !f->ready || f->until != SIM_DONE)
		return false;
	return f->view.watching || f->view.raised;
}

static void resume(lua_State *L, struct fiber *f);

void fiber_stop(lua_State *L, struct fiber *f)
{
	struct engine *e = engine_of(L);

	if (f->ended)
		return;
	if (f == e->current) {
		f->stopped = true;
		return;
	}
	if (is_about_to_fail(f) && !e->fatal) {
		f->stopped = true;
		resume(L, f);
		return;
	}
	if (f->waits && (f->view.expecting || f->view.watching))
		account_cut(e, f->view.judged, e->stopping || f->stopped);
	if (f->waits && !e->stopping && !f->stopped)
		account_left_waiting(e, engine_line(f->L));
	f->ended = true;
	/* This closes its <close> variables, whose code would have no limit after a halt. */
	if (!e->halted && lua_resetthread(f->L) != LUA_OK)
		failed(e, f, engine_error_text(e, f->L));
	end(L, f);
}

void fibers_end(struct engine *e)
{
	struct fiber *next;

	for (struct fiber *f = e->fibers; f; f = f->next)
		fiber_stop(e->L, f);
	for (struct fiber *f = e->fibers; f; f = next) {
		next = f->next;
		free(f);
	}
	e->fibers = NULL;
}

/* ---- running ------------------------------------------------------------------------- */

static void resume(lua_State *L, struct fiber *f)
{
	struct engine *e = engine_of(L);
	struct fiber *before = enter(e, f);
	int n = 0;
	int status;

	f->ready = f->waits = false;
	e->until = f->until;
	status = lua_resume(f->L, L, f->args_n, &n);
	f->args_n = 0;
	leave(e, f, before);
	if (status == LUA_YIELD && f->waits) {
		if (f->stopped)
			fiber_stop(L, f);
		return;
	}
	if (status == LUA_YIELD)
		failed(e, f, "a concurrent actor or handler cannot yield");
	else if (status != LUA_OK)
		failed(e, f, engine_error_text(e, f->L));
	fiber_stop(L, f);
}

static void run_ready(lua_State *L)
{
	struct engine *e = engine_of(L);

	for (struct fiber *f = e->fibers; f; f = f->next) {
		if (!f->ended && f->ready)
			resume(L, f);
		sandbox_rethrow(L);
	}
}

bool fibers_run(const struct engine *e)
{
	for (const struct fiber *f = e->fibers; f; f = f->next)
		if (!f->ended)
			return true;
	return false;
}

/* ---- waiting ------------------------------------------------------------------------- */

struct drive {
	struct engine *e;
	fiber_done *done; /* of the scenario itself */
	void *arg;
	bool came;
};

static bool anybody(void *arg)
{
	struct drive *d = arg;
	bool any = false;

	refusals_poll(d->e);
	for (struct fiber *f = d->e->fibers; f; f = f->next) {
		if (f->ended)
			continue;
		if (!f->ready && f->done) {
			struct fiber *before = enter(d->e, f);

			f->ready = f->done(f->arg);
			f->until = SIM_DONE;
			leave(d->e, f, before);
		}
		any = any || f->ready;
	}
	d->came = d->came || (d->done && d->done(d->arg));
	return any || d->came;
}

static int64_t earliest(const struct engine *e, int64_t deadline_ns)
{
	for (const struct fiber *f = e->fibers; f; f = f->next)
		if (!f->ended && f->waits && f->deadline_ns < deadline_ns)
			deadline_ns = f->deadline_ns;
	return deadline_ns;
}

static void time_out(struct engine *e, enum sim_until until, int64_t now_ns)
{
	for (struct fiber *f = e->fibers; f; f = f->next)
		if (!f->ended && f->waits && !f->ready && f->deadline_ns <= now_ns) {
			f->ready = true;
			f->until = until;
		}
}

/* The scenario itself waits, and its fibers run meanwhile. */
static enum sim_until drive(lua_State *L, struct drive *d, int64_t deadline_ns)
{
	struct engine *e = d->e;
	const volatile sig_atomic_t *interrupted = e->run->options.interrupted;

	for (;;) {
		int64_t at = earliest(e, deadline_ns);
		enum sim_until until = sim_host_until(e->host, anybody, d, at);

		if (until == SIM_BROKEN || (interrupted && *interrupted))
			return until;
		if (until != SIM_DONE)
			time_out(e, until, at);
		run_ready(L);
		if (d->came)
			return SIM_DONE;
		if (until != SIM_DONE && at == deadline_ns)
			return until;
	}
}

bool engine_can_wait(lua_State *L)
{
	const struct engine *e = engine_of(L);

	return !e->looking && (!e->current || (L == e->current->L && lua_isyieldable(L)));
}

int engine_continue(lua_State *L, void *arg, lua_KFunction then)
{
	int results;

	do
		results = then(L, LUA_OK, (lua_KContext)arg);
	while (results == AGAIN);
	return results;
}

int engine_wait(lua_State *L, fiber_done *done, void *arg, int64_t deadline_ns, lua_KFunction then)
{
	engine_wait_again(L, done, arg, deadline_ns, then); /* a fiber does not return from it */
	return engine_continue(L, arg, then);
}

int engine_wait_again(lua_State *L, fiber_done *done, void *arg, int64_t deadline_ns,
		      lua_KFunction then)
{
	struct engine *e = engine_of(L);
	struct drive d = { .e = e, .done = done, .arg = arg };
	struct fiber *f = e->current;

	if (e->looking)
		engine_raise(L, SIM_USAGE, "a condition of eventually or always cannot wait");
	if (!f) {
		/* The real host can sleep when nothing is waited for. */
		fiber_done *look = done || sim_host_is_virtual(e->host) ? anybody : NULL;

		e->until = fibers_run(e) ? drive(L, &d, deadline_ns)
					 : sim_host_until(e->host, look, &d, deadline_ns);
		return AGAIN;
	}
	if (!engine_can_wait(L))
		engine_raise(L, SIM_USAGE,
			     "a concurrent actor or handler cannot wait inside a coroutine or in a "
			     "callback of sort or gsub");
	f->done = done;
	f->arg = arg;
	f->deadline_ns = deadline_ns;
	f->waits = true;
	return lua_yieldk(L, 0, (lua_KContext)arg, then);
}

struct finish {
	const struct engine *e;
	size_t judged_max;
	int64_t watch_max_ns;
};

static bool is_checking(const struct finish *x, const struct fiber *f)
{
	return f->view.expecting || (f->view.watching && f->deadline_ns <= x->watch_max_ns);
}

static bool finished(void *arg)
{
	const struct finish *x = arg;
	bool open = false;

	for (struct fiber *f = x->e->fibers; f; f = f->next) {
		if (f->ready && x->e->run->judged_n > x->judged_max)
			f->view.finishing = false;
		open = open || (!f->ended && f->view.finishing && is_checking(x, f));
	}
	return !open;
}

int fibers_finish(lua_State *L)
{
	struct engine *e = engine_of(L);
	struct finish x = { e, e->run->judged_n + FINISH_MAX,
			    sim_host_now(e->host) +
				    (e->run->options.real ? WATCH_REAL_NS : WATCH_VIRTUAL_NS) };
	struct drive d = { .e = e, .done = finished, .arg = &x };

	for (struct fiber *f = e->fibers; f; f = f->next)
		f->view.finishing = is_checking(&x, f);
	if (!finished(&x))
		drive(L, &d, FIBER_FOREVER);
	return 0;
}
