/* The Lua interface of probe(), and what its steps share. */
#include "sim/script/drill/probe.h"

#include <lauxlib.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "common/base/checked.h"
#include "sim/base/json_text.h"
#include "sim/host/host_child.h"
#include "sim/host/host_private.h"
#include "sim/host/task.h"
#include "sim/script/fiber.h"
#include "sim/script/matcher.h"

/* The extension of deadlines makes up for a shorter wait for a processor. */
#define STALL_NS (2 * PROBE_SETTLE_NS)

/* ---- time ---------------------------------------------------------------------------- */

int64_t probe_now(const struct probe *p)
{
	return sim_host_now(p->e->host);
}

static int ticked(lua_State *L, int status, lua_KContext ctx)
{
	(void)status;
	(void)ctx;
	engine_interrupted(L);
	return 0;
}

/* Changes whenever a step may have something new to judge. */
static uint64_t progress_of(const struct probe *p)
{
	size_t n;
	const struct sim_program *all = sim_host_programs(p->e->host, &n);
	uint64_t digest = p->view.next * 8 + probe_view_login(&p->view);

	digest = digest * 31 + p->people->changes + p->samplers->changes;
	for (size_t i = 0; i < n; i++)
		digest = digest * 31 + 2 * all[i].state +
			 sim_host_start_pending(p->e->host, &all[i]);
	return digest;
}

static bool has_progressed(void *arg)
{
	struct probe *p = arg;

	probe_update(p);
	return progress_of(p) != p->progress;
}

const char *probe_obstacle(const struct probe *p)
{
	return sim_host_is_virtual(p->e->host)
		       ? NULL
		       : sim_clock_obstacle(host_real_of(p->e->host)->clock);
}

static void await_progress(struct probe *p)
{
	const struct sim_run_options *options = &p->e->run->options;
	fiber_done *done = has_progressed;

	p->progress = progress_of(p);
	/* At real speed, it is cheaper to look now and then than to have the host watch. */
	if (probe_obstacle(p) || options->clock_rate == SIM_CLOCK_REAL) {
		done = NULL;
		probe_reached(p, probe_now(p) + PROBE_MOMENT_NS);
	}
	if (!options->serve) {
		engine_wait(p->e->L, done, p, p->wake_ns, ticked);
		return;
	}
	p->e->until = sim_host_await(p->e->host, done, p, p->wake_ns, "the drill");
	options->serve(options->over_arg);
	engine_interrupted(p->e->L);
}

/* Includes SIGKILL, which Wine sends to a process that is slow to finish exiting. */
static bool exited_at_wine_start(const struct probe *p)
{
	return p->view.program->state == SIM_DOWN && !*p->view.user &&
	       sim_host_app_of(p->e->host, p->view.program)->wine.used;
}

void probe_tick(struct probe *p)
{
	const struct sim_program *app = p->view.program;

	/* The step must first see what the callers have done. */
	if (!probe_traffic_tick(p))
		await_progress(p);
	p->wake_ns = INT64_MAX;
	probe_update(p);
	if (p->supervised && app->state == SIM_DOWN && p->e->host->broken == app)
		sim_host_broken(p->e->host);
	/* A remote application may connect again. */
	if (app->state == SIM_DOWN && !p->supervised && !sim_host_remote(p->e->host, app) &&
	    (app->ordered || !sim_killed_by(app, SIGKILL) || exited_at_wine_start(p)))
		probe_fail_exited(p);
	engine_broken(p->e->L, p->e->until);
}

bool probe_reached(const struct probe *p, int64_t at_ns)
{
	if (probe_now(p) >= at_ns)
		return true;
	if (at_ns < p->wake_ns)
		p->e->probe->wake_ns = at_ns;
	return false;
}

bool probe_expired(const struct probe *p, int64_t since_ns, int64_t span_ns)
{
	const int64_t due_ns = since_ns + span_ns;
	/* The extension is limited, because a program with busy threads never stops waiting. */
	const int64_t extension_max_ns = 2 * span_ns;
	int64_t over;

	if (!probe_reached(p, due_ns))
		return false;
	over = probe_now(p) - due_ns;
	if (over >= extension_max_ns)
		return true;
	/* Measuring is expensive, and needed only once the extension so far has passed. */
	if (p->stalled.at_ns < p->pace.began_ns ||
	    (over >= p->stalled.ns && p->stalled.at_ns < due_ns)) {
		p->e->probe->stalled.ns = sim_host_stalled(p->e->host, &p->pace);
		p->e->probe->stalled.at_ns = probe_now(p);
	}
	return probe_reached(p, due_ns + MIN(p->stalled.ns, extension_max_ns));
}

void probe_pause(struct probe *p, int64_t span_ns)
{
	for (int64_t since = probe_now(p); !probe_expired(p, since, span_ns);)
		probe_tick(p);
}

/* ---- findings ------------------------------------------------------------------------ */

void probe_found(struct probe *p, const char *key, json_t *value)
{
	json_object_set_new(p->e->run->probe, key, value);
}

json_t *probe_ms(int64_t ns)
{
	return json_integer(ns > 0 ? (ns + 999999) / 1000000 : 0);
}

void probe_count_loss(struct probe *p, struct probe_call *call, const char *requirement)
{
	const json_int_t lost = json_integer_value(json_object_get(p->e->run->probe, "calls_lost"));

	call->at_fault.dependent = false;
	probe_found(p, "calls_lost", json_integer(lost + 1));
	probe_found(p, "required_by", requirement ? json_string(requirement) : json_null());
}

void probe_show(struct probe *p, const char *format, ...)
{
	char text[PROBE_TEXT_SIZE];
	va_list ap;

	va_start(ap, format);
	vsnprintf(text, sizeof(text), format, ap);
	va_end(ap);
	engine_doing(p->e, p->e->run->judged[p->step].line, "learning from", text);
}

void probe_unchecked(struct probe *p, const char *format, ...)
{
	json_t *all = json_object_get(p->e->run->probe, "unchecked");
	char text[500];
	va_list ap;

	va_start(ap, format);
	vsnprintf(text, sizeof(text), format, ap);
	va_end(ap);
	if (!all)
		probe_found(p, "unchecked", all = json_array());
	json_array_append_new(all, sim_json_text(text));
}

const char *probe_refusal_text(const struct probe *p, char text[PROBE_TEXT_SIZE])
{
	text[0] = '\0';
	if (p->view.refused)
		snprintf(text, PROBE_TEXT_SIZE, " %s was refused with %s.", p->view.refused,
			 cti_error_name(p->view.refusal));
	return text;
}

[[noreturn]] static void end_run(struct probe *p, enum sim_exit verdict, const char *code,
				 const char *cause)
{
	struct sim_judged *j = &p->e->run->judged[p->step];

	j->verdict = verdict;
	snprintf(j->seen, sizeof(j->seen), "%.199s", cause);
	engine_show_judged(p->e, j);
	probe_found(p, "code", json_string(code));
	probe_found(p, "cause", sim_json_text(cause));
	if (verdict == SIM_FAILED)
		probe_report_suspects(p, code);
	probe_found(p, "not_reopened", probe_missing_devices(p));
	engine_raise(p->e->L, verdict, "%s", cause);
}

static bool is_blocked(struct probe *p)
{
	probe_inspect(p);
	return p->inspection.blocked;
}

void probe_check_load(struct probe *p)
{
	/* Deadlines are extended for the load, but the cluster's accept timer is not. */
	int part = p->view.call->dialed_ns ? 4 : 2;
	int64_t stalled = sim_host_stalled(p->e->host, &p->pace);
	bool slow = stalled > STALL_NS && stalled > (probe_now(p) - p->pace.began_ns) / part;
	char cause[300];

	if (slow)
		snprintf(cause, sizeof(cause),
			 "The machine is overloaded: a program waited %.1f s for a processor.",
			 (double)stalled / 1e9);
	else if (p->view.period.disturbed && !is_blocked(p))
		snprintf(cause, sizeof(cause),
			 "Contact was lost with a server that had not failed. The machine is "
			 "overloaded, or the application blocked for two heartbeat intervals of %u "
			 "s.",
			 p->view.heartbeat_s);
	else
		return;
	p->e->run->blame = SIM_BLAME_OVERLOAD;
	end_run(p, SIM_UNKNOWN, "overload", cause);
}

static void tell_blocked(const struct probe *p, struct sdl_text *text)
{
	sdl_text_put(text, "The application has stopped reading events");
	if (p->inspection.blocked_ns)
		sdl_text_put(text, ", %.0f s ago", (double)p->inspection.blocked_ns / 1e9);
	sdl_text_put(text, ". ");
}

static void count_lost_calls(struct probe *p)
{
	for (struct probe_call *call = p->view.calls; call <= p->view.call; call++)
		if (call->at_fault.dependent && (!probe_call_leg(call) || call->entry->stranded_ns))
			probe_count_loss(p, call, NULL);
}

void probe_fail(struct probe *p, enum sim_exit verdict, const char *code, const char *format, ...)
{
	char cause[PROBE_CAUSE_SIZE] = "", symptom[PROBE_CAUSE_SIZE];
	struct sdl_text text = sdl_text_in(cause, sizeof(cause));
	const bool blocked = verdict == SIM_FAILED && is_blocked(p);
	va_list ap;

	va_start(ap, format);
	vsnprintf(symptom, sizeof(symptom), format, ap);
	va_end(ap);
	if (p->faults > 1)
		sdl_text_put(&text, "After fault %u of the row: ", p->faults);
	if (blocked)
		tell_blocked(p, &text);
	sdl_text_put(&text, "%s", symptom);
	if (!blocked &&
	    matcher_in_list("not-resumed, stale-call, lost-capacity, unused-destination", code,
			    NULL))
		probe_tell_idle_lines(p, &text);
	probe_tell_errors(p, &text);
	if (blocked)
		code = "blocked";
	if (p->view.program->state == SIM_DOWN && sim_host_remote(p->e->host, p->view.program) &&
	    probe_view_login(&p->view) == PROBE_LOGGED_OUT) {
		code = "exited";
		strcpy(cause, "The application disconnected from the relay, and did not return.");
	}
	probe_explain_tapi(p, code, cause, sizeof(cause));
	/* Wine's start keeps the processors busy, but that does not make a program exit. */
	if (exited_at_wine_start(p))
		end_run(p, verdict, code, cause);
	probe_check_load(p);
	if (sim_history_lost(p->e->history, 0))
		end_run(p, SIM_UNKNOWN, "overload",
			"Events were overwritten before they were read.");
	if (verdict == SIM_FAILED)
		count_lost_calls(p);
	end_run(p, verdict, code, cause);
}

/* ---- steps --------------------------------------------------------------------------- */

/* Returns NULL in the check pass. */
static struct probe *running(lua_State *L)
{
	struct engine *e = engine_of(L);

	if (L != e->L)
		engine_raise(
			L, SIM_USAGE,
			"a probe cannot be used in a handler, a condition or a parallel function");
	if (e->mode == ENGINE_CHECK)
		return NULL;
	/* The view refers to the devices of the topology, which move when it changes. */
	if (e->probe->topology != engine_topology(e) ||
	    e->probe->devices != engine_topology(e)->devices)
		engine_raise(L, SIM_USAGE,
			     "add or remove devices, nodes and users before calling probe");
	probe_update(e->probe);
	return e->probe;
}

static struct probe *begin_step(lua_State *L, const char *text)
{
	struct engine *e = engine_of(L);
	struct probe *p = running(L);
	struct sim_judged *j = engine_judge(e, engine_line(L));

	snprintf(j->text, sizeof(j->text), "%s", text);
	if (!p)
		return NULL;
	snprintf(j->actor, sizeof(j->actor), "%s", p->view.program->name);
	p->step = e->run->judged_n - 1;
	p->step_ns = probe_now(p);
	engine_doing(e, j->line, "checking that", text);
	return p;
}

static int end_step(struct probe *p)
{
	if (p) {
		struct sim_judged *j = &p->e->run->judged[p->step];

		snprintf(j->seen, sizeof(j->seen), "as expected");
		engine_show_judged(p->e, j);
		engine_passed(p->e);
	}
	return 0;
}

static void begin_period(struct probe *p)
{
	const struct sim_topology *t = p->topology;
	struct probe_view *v = &p->view;

	v->period = (struct probe_period){ .began_ns = probe_now(p),
					   .stranded = v->last_list &&
						       !(v->last_list & v->ctimanagers) };
	v->refused = NULL;
	for (unsigned i = 0; i < t->nodes_n; i++) {
		v->callmanagers |= t->nodes[i].callmanager ? PROBE_NODE(i + 1) : 0;
		v->ctimanagers |= t->nodes[i].ctimanager ? PROBE_NODE(i + 1) : 0;
	}
	sim_host_pace_begin(p->e->host, &p->pace);
}

static void exclude(struct probe *p, const char *target)
{
	struct sim_program *found[SIM_PROGRAMS_MAX];
	struct sim_error err;
	int n = sim_host_target(p->e->host, target, found, &err);

	for (int i = 0; i < n; i++)
		if (found[i]->app == SDL_APP_CALLMANAGER)
			p->view.callmanagers &= ~PROBE_NODE(found[i]->node);
		else if (found[i]->app == SDL_APP_CTIMANAGER)
			p->view.ctimanagers &= ~PROBE_NODE(found[i]->node);
	/* A phone does not register again as soon as its CallManager is back. */
	for (struct probe_phone *phone = p->view.phones; phone; phone = phone->hh.next)
		if (phone->node <= SDL_NODES_MAX &&
		    !(p->view.callmanagers & PROBE_NODE(phone->node)))
			phone->node = 0;
}

static const char *const times[] = { "detected_ms", "service_ms" };

/* p:without(TARGET, ...), and p:restored() with no target. */
static int do_without(lua_State *L)
{
	struct probe *p = running(L);

	for (int i = 2; i <= lua_gettop(L); i++)
		engine_check_target(L, "kill", luaL_checkstring(L, i));
	if (!p)
		return 0;
	probe_traffic_end(p);
	if (!p->faulted)
		p->faulted_ns = probe_now(p);
	p->faults += lua_gettop(L) > 1;
	json_object_clear(p->used);
	probe_found(p, "faulted", json_true());
	probe_found(p, "heartbeat_s", json_integer(p->view.heartbeat_s));
	for (size_t i = 0; i < 2; i++) {
		if (p->faulted)
			p->earlier_ms[i] =
				json_integer_value(json_object_get(p->e->run->probe, times[i]));
		json_object_del(p->e->run->probe, times[i]);
	}
	p->faulted = true;
	begin_period(p);
	p->view.period.repair = lua_gettop(L) == 1;
	for (int i = 2; i <= lua_gettop(L); i++)
		exclude(p, lua_tostring(L, i));
	probe_interrupt(p);
	return 0;
}

static int do_starts(lua_State *L)
{
	int64_t within_ns = engine_time(L, 2, "starts");
	struct probe *p = begin_step(L, "the application comes into service");

	if (p) {
		/* A running application has a past, which is not part of this run. */
		if (p->e->run->options.attached) {
			begin_period(p);
			p->view.unprompted = 0;
			for (const struct probe_line *l = p->view.lines; l; l = l->hh.next)
				if (l->callmanager)
					p->view.period.served_ns = p->view.period.began_ns;
		}
		probe_await_start(p, within_ns);
		probe_find_api(p);
		/* The processor time that startup took says nothing about later steps. */
		sim_host_pace_begin(p->e->host, &p->pace);
		probe_await_service(p);
	}
	return end_step(p);
}

static int do_tries(lua_State *L)
{
	int64_t within_ns = engine_time(L, 2, "tries");
	struct probe *p = begin_step(L, "the application tries to log in");

	if (p)
		probe_try_start(p, within_ns);
	return end_step(p);
}

/* Until p:restored(), any server may fail. */
static int do_traffic(lua_State *L)
{
	struct probe *p;

	lua_settop(L, 1);
	p = running(L);
	if (!p || !p->traffic.on)
		do_without(L);
	if (p) {
		p->view.callmanagers = p->view.ctimanagers = 0;
		probe_traffic_begin(p);
	}
	return 0;
}

/* A scenario can ask for a queue without saying how many callers it has. */
static void assume_queue(struct probe_work *w)
{
	if (w->serves || !w->capacity)
		return;
	w->serves = w->capacity;
	w->queue = (unsigned)w->callers_n - w->capacity;
}

static int do_call(lua_State *L)
{
	enum { RINGING, CONNECTED, HELD, TALKING, REDIRECTED, QUEUED, SIMULTANEOUS, INTERRUPTED };
	static const char *const states[] = { "ringing",      "connected",   "held",
					      "talking",      "redirected",  "queued",
					      "simultaneous", "interrupted", NULL };
	const int state = luaL_checkoption(L, 2, NULL, states);
	const bool connected = state == CONNECTED || state == HELD || state == TALKING;
	struct probe *p = begin_step(L, connected ? "a call is connected" : "a call is offered");
	bool done = true;

	if (!p) {
		lua_pushboolean(L, done);
		return 1;
	}
	if (state == QUEUED)
		assume_queue(p->work);
	if (state == INTERRUPTED)
		done = probe_begin_interrupted(p);
	else if (state == REDIRECTED)
		probe_begin_redirected(p);
	else if (p->work->serves && state == TALKING)
		probe_fill_agents(p);
	else if (p->work->serves && (connected || state == QUEUED))
		probe_begin_crowd(p, state == QUEUED, state == HELD);
	else if (state == QUEUED || state == SIMULTANEOUS)
		probe_begin_burst(p);
	else
		probe_begin_call(p, connected);
	end_step(p);
	lua_pushboolean(L, done);
	return 1;
}

static int do_survives(lua_State *L)
{
	int64_t span_ns = engine_time(L, 2, "survives");
	struct probe *p = begin_step(L, "the application survives the outage");

	if (p) {
		probe_await_detection(p);
		probe_pause(p, span_ns);
	}
	return end_step(p);
}

static int do_idles(lua_State *L)
{
	int64_t span_ns = engine_time(L, 2, "idles");
	struct probe *p = begin_step(L, "the application keeps running");

	/* The pauses between random faults are not deadlines, so a busy machine does not extend them. */
	while (p && p->traffic.on && !probe_reached(p, p->step_ns + span_ns))
		probe_tick(p);
	if (p && !p->traffic.on) {
		probe_pause(p, span_ns);
		probe_found(p, "throttled", json_boolean(p->view.period.throttled));
	}
	return end_step(p);
}

/* p:waits(TIME): the time is optional. */
static int do_waits(lua_State *L)
{
	int64_t span_ns = lua_isnoneornil(L, 2) ? 0 : engine_time(L, 2, "waits");
	struct probe *p = begin_step(L, "the application keeps running");

	if (p)
		probe_traffic_wait(p, span_ns);
	return end_step(p);
}

static int run_step(lua_State *L, const char *text, void (*step)(struct probe *p))
{
	struct probe *p = begin_step(L, text);

	if (p)
		step(p);
	return end_step(p);
}

static int do_recovers(lua_State *L)
{
	return run_step(L, "the application returns to service", probe_recover);
}

/* The times of the last fault that the application noticed remain the result. */
static void settle(struct probe *p)
{
	p->view.period.optional = true;
	probe_recover(p);
	for (size_t i = 0; i < 2; i++)
		if (p->earlier_ms[i] && (p->view.period.repair || !p->view.period.notice))
			probe_found(p, times[i], json_integer(p->earlier_ms[i]));
}

static int do_settles(lua_State *L)
{
	return run_step(L, "the application stays in service or returns to it", settle);
}

static int do_handles_call(lua_State *L)
{
	struct probe *p = begin_step(L, "the application handles a new call");

	if (p)
		probe_check_call(p, 0);
	return end_step(p);
}

static int do_works(lua_State *L)
{
	return run_step(L, "the application does the same work", probe_check_work);
}

/* p:hangup(WHO) and p:dial(WHO): what callers do during an outage. */
static int do_hangup(lua_State *L)
{
	enum { ALL, SERVED, WAITING };
	static const char *const choices[] = { "all", "served", "waiting", NULL };
	const int who = luaL_checkoption(L, 2, "all", choices);
	struct probe *p = running(L);

	if (!p)
		return 0;
	if (who == ALL)
		probe_hang_up(p);
	else
		probe_one_leaves_unseen(p, who == SERVED ? PROBE_DELIVERED : PROBE_WAITING);
	engine_passed(p->e);
	return 0;
}

static int do_dial(lua_State *L)
{
	static const char *const choices[] = { "alone", "another", NULL };
	const bool alone = luaL_checkoption(L, 2, "alone", choices) == 0;
	struct probe *p = running(L);

	if (!p)
		return 0;
	probe_arrive_unseen(p, alone);
	engine_passed(p->e);
	return 0;
}

/* p:ctimanager(DEVICE): the one that serves the latest call, or else a line of the device, or any. */
static int do_ctimanager(lua_State *L)
{
	const struct probe *p = running(L);
	const struct sim_topology *t = engine_topology(engine_of(L));
	const struct probe_call *call = p ? p->view.call : NULL;
	unsigned node = 0;

	for (size_t i = 0; call && i < call->legs_n; i++)
		if (!node || (call->legs[i].connected && call->legs[i].line->ctimanager))
			node = call->legs[i].line->ctimanager;
	for (const struct probe_line *l = p ? p->view.lines : NULL; l && !node; l = l->hh.next)
		if (!lua_isstring(L, 2) || !strcmp(l->device->name, lua_tostring(L, 2)))
			node = l->ctimanager;
	if (p && !node && p->traffic.on)
		node = p->view.providers[0][0].node;
	for (unsigned i = 0; (!p || p->traffic.on) && !node && i < t->nodes_n; i++)
		node = t->nodes[i].ctimanager ? i + 1 : 0;
	if (!node)
		engine_raise(L, SIM_USAGE,
			     "probe: no line is in service; use starts or recovers first");
	lua_pushfstring(L, "%s:ctimanager", t->nodes[node - 1].name);
	return 1;
}

/* p:lines(PHONE, LINES): a login or logout has replaced the lines that are wanted on that phone. */
static int do_lines(lua_State *L)
{
	const char *phone = luaL_checkstring(L, 2);
	struct probe *p = running(L);

	luaL_checktype(L, 3, LUA_TTABLE);
	lua_settop(L, 3);
	for (struct probe_line *line = p ? p->view.lines : NULL; line; line = line->hh.next)
		line->wanted &= strcmp(line->device->name, phone) != 0;
	probe_read_lines(L, engine_of(L)->probe, true);
	return 0;
}

static int do_learn(lua_State *L)
{
	return run_step(L, "the application handles calls", probe_learn);
}

/* ---- probe(APP, OPTIONS) ------------------------------------------------------------- */

static int do_probe(lua_State *L)
{
	static const luaL_Reg steps[] = {
		{ "starts", do_starts },
		{ "tries", do_tries },
		{ "traffic", do_traffic },
		{ "learn", do_learn },
		{ "call", do_call },
		{ "without", do_without },
		{ "restored", do_without },
		{ "survives", do_survives },
		{ "recovers", do_recovers },
		{ "settles", do_settles },
		{ "idles", do_idles },
		{ "handles_call", do_handles_call },
		{ "works", do_works },
		{ "hangup", do_hangup },
		{ "dial", do_dial },
		{ "ctimanager", do_ctimanager },
		{ "lines", do_lines },
		{ "waits", do_waits },
		{ NULL, NULL },
	};
	struct engine *e = engine_of(L);
	const struct actor *app = actor_at(L, 1);
	char name[SIM_NAME_SIZE + 4];
	struct probe *p;

	if (!app || app->kind != ACTOR_APP || !lua_istable(L, 2) || e->probe)
		engine_raise(L, SIM_USAGE,
			     "write probe(app, { number = \"5000\" }), once in a scenario");
	p = e->probe = checked_calloc(1, sizeof(*p));
	p->e = e;
	p->wake_ns = INT64_MAX;
	p->call = p->view.call = p->view.calls;
	p->work = p->works;
	p->used = json_object();
	p->topology = engine_topology(e);
	p->devices = p->topology->devices;
	if (e->host) {
		sim_app_full_name(app->name, name, sizeof(name));
		p->view.host = e->host;
		p->view.history = e->history;
		p->view.program = sim_host_program(e->host, name);
		if (!p->view.program)
			engine_raise(L, SIM_USAGE, "probe: %s is not running", name);
		sim_host_params(e->host, 0, &p->params);
		e->run->probe = json_object();
		begin_period(p);
	}
	probe_read_options(L, p);
	if (e->host)
		probe_callers_begin(p);
	lua_newtable(L);
	luaL_setfuncs(L, steps, 0);
	return 1;
}

void probe_open(struct engine *e)
{
	lua_register(e->L, "probe", do_probe);
}

const struct sim_program *probe_program(const struct engine *e)
{
	return e->probe ? e->probe->view.program : NULL;
}

void probe_end(struct engine *e)
{
	if (!e->probe)
		return;
	if (probe_program(e) && !e->run->options.attached)
		sim_host_app_dismiss(e->host, e->probe->view.program);
	for (struct probe_work *w = e->probe->works; w < e->probe->works + e->probe->works_n; w++) {
		json_decref(w->forms);
		json_decref(w->steps);
		json_decref(w->overflow);
		json_decref(w->uses);
	}
	probe_callers_end(e->probe);
	json_decref(e->probe->used);
	probe_sample_free(e->probe);
	probe_view_free(&e->probe->view);
	free(e->probe);
	e->probe = NULL;
}
