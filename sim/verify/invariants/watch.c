/* Programs, and the reading of the records. */
#include "sim/verify/invariants/watch_hunt.h"
#include "sim/verify/invariants/watch_gateway.h"
#include "sim/state/calls.h"
#include "sim/verify/invariants/watch_private.h"
#include "sim/verify/invariants/watch_view.h"
#include "sim/verify/invariants/watch_wan.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "common/msg/address.h"
#include "sim/base/grow.h"
#include "sim/host/process_types.h"

static const struct watch_rule_def rules[] = {
#define RULE(id, clause, text) { #id, clause, text },
#include "sim/verify/invariants/rule.def"
#undef RULE
};

const struct watch_rule_def *watch_rule_def(enum watch_rule rule)
{
	return &rules[rule];
}

const char *watch_rule_clause(enum watch_rule rule)
{
	return *rules[rule].clause ? rules[rule].clause : rules[rule].name;
}

void *watch_more(void *list, size_t n, size_t size)
{
	return sim_grow(list, n, size);
}

__attribute__((format(printf, 3, 0))) static void break_va(struct watch *w, enum watch_rule rule,
							   const char *format, va_list ap)
{
	if (w->breach.broken)
		return;
	w->breach.broken = true;
	w->breach.rule = rule;
	w->breach.at_ns = w->now_ns;
	vsnprintf(w->breach.text, sizeof(w->breach.text), format, ap);
}

void watch_break(struct watch *w, enum watch_rule rule, const char *format, ...)
{
	va_list ap;

	va_start(ap, format);
	break_va(w, rule, format, ap);
	va_end(ap);
}

bool watch_check(struct watch *w, enum watch_rule rule, bool ok, const char *format, ...)
{
	va_list ap;

	w->reached[rule]++;
	if (ok)
		return true;
	va_start(ap, format);
	break_va(w, rule, format, ap);
	va_end(ap);
	return false;
}

/* Looked up once: the tables of the programs are made anew each time they are asked for. */
static const struct sdl_type *type_of(struct watch *w, uint16_t application, uint8_t type)
{
	unsigned app = application / 100u - 1;

	if (app > 3 || type >= WATCH_TYPES)
		return NULL;
	if (!w->types[app][type])
		w->types[app][type] = sim_type_of(NULL, application, type);
	return w->types[app][type];
}

const struct sdl_type *watch_type_of(struct watch *w, const struct sdl_record_entry *e)
{
	return type_of(w, e->app, e->to.type);
}

const char *watch_state_name(struct watch *w, struct sdl_pid pid, int state)
{
	const struct sdl_type *type = type_of(w, pid.app, pid.type);

	return type && state >= 0 && state < type->states_n ? type->states[state].name : "unknown";
}

/* ---- programs ------------------------------------------------------------------------ */

static struct watch_program *program_at(const struct watch *w, uint8_t node, uint16_t app)
{
	for (size_t i = 0; i < w->programs_n; i++)
		if (w->programs[i].node == node && w->programs[i].app == app)
			return (struct watch_program *)&w->programs[i];
	return NULL;
}

static void ctimanager_gone(struct watch *w, uint8_t node)
{
	watch_limits_node_gone(w->limits, node);
	watch_guesses_node_gone(w->guesses, node);
}

static void gone(struct watch *w, uint8_t node, uint16_t app)
{
	struct watch_program *p = program_at(w, node, app);
	size_t n = 0;

	if (p && p->up && app == SDL_APP_CTI) {
		w->app_gone_ns[1] = w->app_gone_ns[0];
		w->app_gone_ns[0] = w->now_ns;
	}
	if (p && p->up) {
		p->down_ns = w->now_ns;
		w->ends++;
	}
	if (p)
		p->up = p->ending = p->frozen = p->was_full = false;
	watch_life_gone(w->lives, node, app);
	watch_outside_gone(&w->outside, node, app);
	if (app == SDL_APP_CALLMANAGER)
		watch_answer_gone(w, node, 0);
	if (app == SDL_APP_CTIMANAGER)
		watch_requests_gone(w->requests, node);
	if (app == SDL_APP_PHONES)
		watch_voices_gone(w->voices, node);
	if (app == SDL_APP_CTI)
		watch_app_end(w, node);
	if (app == SDL_APP_CTIMANAGER)
		ctimanager_gone(w, node);
	if (app == SDL_APP_PHONES)
		memset(w->places, 0, w->topology->devices_n * sizeof(*w->places));
	if (app != SDL_APP_CALLMANAGER)
		return;
	w->legs[node] = 0;
	if (p)
		watch_calls_gone(w, node);
	watch_calls_node_gone(w->calls, node);
	watch_media_node_gone(w->media, node);
	for (size_t i = 0; i < w->stations_n; i++)
		if (w->stations[i].pid.node != node)
			w->stations[n++] = w->stations[i];
	w->stations_n = n;
}

static void started(struct watch *w, const struct sdl_record_entry *e)
{
	struct watch_program *p = program_at(w, e->node, e->app);

	gone(w, e->node, e->app);
	if (!p && w->programs_n < SIM_PROGRAMS_MAX)
		p = &w->programs[w->programs_n++];
	if (!p)
		return;
	p->node = e->node;
	p->app = e->app;
	p->up = true;
	p->up_ns = e->time_ns;
	p->clock.base = p->clock.true_base = e->time_ns;
	snprintf(p->name, sizeof(p->name), "%.*s", (int)e->payload_len, (const char *)e->payload);
	if (p->app == SDL_APP_CTI)
		watch_app_start(w, p->node, p->name, e->seq);
}

int64_t watch_up_for(struct watch *w, uint8_t node, uint16_t app)
{
	const struct watch_program *p = program_at(w, node, app);

	return p && p->up ? w->now_ns - p->up_ns : 0;
}

bool watch_steady(const struct watch *w, uint32_t node, uint16_t app, int64_t since_ns)
{
	const struct watch_program *p = program_at(w, (uint8_t)node, app);

	return p && p->up && !p->ending && (p->up_ns <= since_ns || !p->down_ns);
}

bool watch_ran(const struct watch *w, uint32_t node, uint16_t app, int64_t since_ns)
{
	const struct watch_program *p = program_at(w, (uint8_t)node, app);

	return p && (p->up || p->down_ns >= since_ns);
}

bool watch_same_instant(const struct watch *w, uint8_t node, uint16_t app, int64_t then_ns)
{
	const struct watch_program *p = program_at(w, node, app);

	/* A turn that a freeze interrupts keeps its time, which may be that of an earlier thaw. */
	return then_ns == w->now_ns || (p && p->frozen_ns <= then_ns && w->now_ns <= p->thawed_ns);
}

/* The harness names programs, the records number them. */
static struct watch_program *program_named(struct watch *w, const char *name)
{
	char full[SIM_NAME_SIZE * 2];

	for (size_t i = 0; i < w->programs_n; i++) {
		struct watch_program *p = &w->programs[i];

		if (p->app == SDL_APP_CTI)
			sim_app_full_name(p->name, full, sizeof(full));
		else
			snprintf(full, sizeof(full), "%s%s", p->name, sim_server_suffix(p->app));
		if (!strcmp(full, name) || (p->app == SDL_APP_PHONES && !strcmp(name, "phones")))
			return p;
	}
	return NULL;
}

static void struck(struct watch *w, const struct sim_fault *f)
{
	struct watch_program *p = program_named(w, f->a);
	const bool suspends = sim_fault_has(f, FAULT_SUSPENDS);
	const bool resumes = !suspends && sim_fault_affects(f, FAULT_SUSPENDS);

	if (!p)
		return;
	if (suspends && p->thawed_ns != w->now_ns)
		p->frozen_ns = w->now_ns;
	if (resumes)
		p->thawed_ns = w->now_ns;
	if (suspends || resumes)
		p->frozen = suspends;
	if (sim_fault_has(f, FAULT_SHUTS_DOWN) && !sim_fault_has(f, FAULT_CONFIGURES))
		p->ending = p->up;
	else if (sim_fault_has(f, FAULT_KILLS))
		gone(w, p->node, p->app);
	else if (suspends || resumes)
		watch_life_struck(w, suspends, p->node, p->app);
}

static void skewed(struct watch *w, const char *name, long long ppm)
{
	struct watch_program *p = program_named(w, name);

	if (!p)
		return;
	p->clock.base = sdl_skewed(&p->clock, w->now_ns);
	p->clock.true_base = w->now_ns;
	p->clock.ppm = (int32_t)ppm;
	if (p->app == SDL_APP_PHONES)
		w->phones_lag_ppm = MAX(w->phones_lag_ppm, -p->clock.ppm);
	else if (p->app == SDL_APP_CALLMANAGER)
		w->server_lead_ppm = MAX(w->server_lead_ppm, p->clock.ppm);
	/* A frozen program's new rate applies from its last turn, so current intervals are inexact. */
	for (size_t i = 0; p->app == SDL_APP_PHONES && i < w->topology->devices_n; i++) {
		w->places[i].keepalive.sent_ns = w->places[i].keepalive.polled_ns = 0;
		w->places[i].keepalive.hung = 0;
	}
}

int64_t watch_own_ns(struct watch *w, struct sdl_pid pid, int64_t ns)
{
	const struct watch_program *p = program_at(w, pid.node, pid.app);

	return p ? sdl_skewed(&p->clock, ns) : ns;
}

static void line_struck(struct watch *w, const struct sim_fault *f)
{
	const char *a = f->a, *b = f->b;
	const int delay_ms = (int)f->values[0];
	struct watch_line *line = NULL;

	for (size_t i = 0; i < w->lines_n; i++)
		if (!strcmp(w->lines[i].a, a) && !strcmp(w->lines[i].b, b))
			line = &w->lines[i];
	if (!line) {
		w->lines = watch_more(w->lines, w->lines_n, sizeof(*w->lines));
		line = &w->lines[w->lines_n++];
		snprintf(line->a, SIM_NAME_SIZE, "%s", a);
		snprintf(line->b, SIM_NAME_SIZE, "%s", b);
	}
	if (w->now_ns + line->delay_ms * INT64_C(1000000) > w->delayed_ns)
		w->delayed_ns = w->now_ns + line->delay_ms * INT64_C(1000000);
	if (!sim_fault_affects(f, FAULT_DIVIDES)) {
		line->slow = delay_ms > 0;
		line->delay_ms = delay_ms;
	} else {
		line->cut = sim_fault_has(f, FAULT_DIVIDES);
	}
	w->troubled_ns = w->now_ns;
}

static void database_struck(struct watch *w, const struct sim_fault *f)
{
	const enum sim_fault_kind end = sim_fault_def(f->kind)->end;

	static_assert(FAULT_KINDS <= 64);
	w->database_repairs &= ~(UINT64_C(1) << f->kind);
	if (sim_fault_has(f, FAULT_HIDES_CHANGES))
		w->database_repairs |= UINT64_C(1) << end;
}

bool watch_was_troubled(const struct watch *w)
{
	if (w->now_ns >= w->began_ns)
		return false;
	for (size_t i = 0; i < w->programs_n; i++) {
		const struct watch_program *p = &w->programs[i];

		if (p->frozen || (p->node <= SDL_NODES_MAX && w->power.dark[p->node]))
			return true;
	}
	for (unsigned site = 1; site <= w->topology->sites_n; site++)
		if (watch_wan_separates(w, 0, site))
			return true;
	return false;
}

static void fault(struct watch *w, const struct sim_fault *f)
{
	const enum sim_fault_target target = sim_fault_def(f->kind)->target;

	/* What is configured is learnt late then, and who was lost for an instant was lost. */
	if (target == FAULT_ON_DATABASE
		    ? sim_fault_has(f, FAULT_HIDES_CHANGES)
		    : target != FAULT_ON_DATAGRAMS &&
			      sim_fault_has(f, FAULT_LOSES | FAULT_DELAYS | FAULT_DIVIDES))
		w->split = true;
	watch_directory_fault(w, f);
	if (target == FAULT_ON_PROGRAM)
		struck(w, f);
	if (target == FAULT_ON_DATABASE)
		database_struck(w, f);
	if (sim_fault_affects(f, FAULT_SKEWS))
		skewed(w, f->a, f->values[0]);
	if (sim_fault_affects(f, FAULT_SUSPENDS | FAULT_DISCONNECTS) &&
	    !sim_fault_has(f, FAULT_SUSPENDS))
		w->troubled_ns = w->now_ns;
	if (target == FAULT_ON_PAIR && sim_fault_affects(f, FAULT_DELAYS | FAULT_DIVIDES))
		line_struck(w, f);
}

/* ---- reading ------------------------------------------------------------------------- */

static void cover(struct watch *w, const struct sdl_record_entry *e)
{
	unsigned app = e->app / 100u - 1;
	uint8_t *count, before;

	if (!w->coverage || app > 3 || e->to.type >= WATCH_TYPES || e->state >= WATCH_STATES ||
	    e->number >= SIGNAL_COUNT)
		return;
	count = e->kind == SDL_REC_OFFER ? &w->coverage->offers[e->number]
					 : &w->coverage->rows[app][e->to.type][e->state][e->number];
	before = __atomic_load_n(count, __ATOMIC_RELAXED);
	w->rare += before < WATCH_RARE;
	if (before < UINT8_MAX)
		__atomic_store_n(count, before + 1, __ATOMIC_RELAXED);
}

static const char *type_name(struct watch *w, const struct sdl_record_entry *e)
{
	const struct sdl_type *type = watch_type_of(w, e);

	return type ? type->name : "?";
}

static const char *state_name(struct watch *w, const struct sdl_record_entry *e)
{
	const struct sdl_type *type = watch_type_of(w, e);

	return type && e->state < type->states_n ? type->states[e->state].name : "?";
}

/* What a program sent before it died, or to one that has died, is read by nobody. */
static bool is_old(const struct sdl_record_entry *e)
{
	static const char old[] = "frame of another session";

	return e->payload_len >= sizeof(old) - 1 && !memcmp(e->payload, old, sizeof(old) - 1);
}

static void alarmed(struct watch *w, const struct sdl_record_entry *e)
{
	static const char full[] = "NumDevRegExceeded";
	struct watch_program *p = program_at(w, e->node, e->app);

	if (p && memmem(e->payload, e->payload_len, full, sizeof(full) - 1))
		p->was_full = true;
}

bool watch_was_full(const struct watch *w, uint32_t node)
{
	const struct watch_program *p = program_at(w, (uint8_t)node, SDL_APP_CALLMANAGER);

	return p && p->was_full;
}

static void common_entry(struct watch *w, const struct sdl_record_entry *e)
{
	switch (e->kind) {
	case SDL_REC_START:
		started(w, e);
		break;
	case SDL_REC_END:
		gone(w, e->node, e->app);
		break;
	case SDL_REC_ALARM:
		alarmed(w, e);
		break;
	case SDL_REC_FAULT:
		w->faulted_ns = e->time_ns;
		fault(w, &w->fault);
		break;
	case SDL_REC_SIGNAL:
	case SDL_REC_IN:
	case SDL_REC_SAVED:
		cover(w, e);
		if (e->number == SIG_DeviceRegister)
			w->register_ns = w->now_ns;
		w->reset |= e->number == SIG_DeviceReset;
		break;
	case SDL_REC_OFFER:
		cover(w, e);
		break;
	case SDL_REC_UNEXPECTED:
		watch_check(w, WATCH_UNEXPECTED, false,
			    "%s for %s of node %u, which is %s, from %u,%u",
			    signal_def(e->number)->name, type_name(w, e), e->node, state_name(w, e),
			    e->from.node, e->from.app);
		break;
	case SDL_REC_MALFORMED:
		watch_check(w, WATCH_MALFORMED, is_old(e), "node %u application %u refused: %.*s",
			    e->node, e->app, (int)e->payload_len, (const char *)e->payload);
		break;
	default:
		break;
	}
}

static void ctimanager_entry(struct watch *w, const struct sdl_record_entry *e)
{
	watch_limit_entry(w, e);
	watch_guess_entry(w, e);
	watch_link_entry(w, e);
}

static void entry(void *arg, const struct sdl_record_entry *e)
{
	struct watch *w = arg;

	w->phones_seen_ns = 0;
	watch_story_entry(w, e);
	watch_records_entry(w, e);
	if (e->kind == SDL_REC_CALL || calls_is_trial(e)) /* the checkers keep their own model */
		return;
	if (e->kind == SDL_REC_FAULT)
		sim_fault_parse(&w->fault, e->payload, e->payload_len);
	w->now_ns = e->time_ns;
	watch_config_follow(w, w->now_ns);
	watch_progress_entry(w, e);
	watch_predicted_entry(w, e);
	if (e->app == SDL_APP_CALLMANAGER)
		watch_contracts_entry(w, e);
	if (watch_wan_entry(w, e))
		return;
	common_entry(w, e);
	watch_life_entry(w, e);
	watch_timeout_entry(w, e);
	watch_signal_entry(w, e);
	if (w->proof)
		watch_proof_entry(w, e);
	watch_request_entry(w, e);
	watch_view_entry(w, e);
	watch_voice_entry(w, e);
	watch_outside_entry(w, e);
	watch_replica_entry(w, e);
	watch_power_entry(w, e);
	if (e->app == SDL_APP_PHONES) {
		watch_gateway_entry(w, e);
		watch_resource_entry(w, e);
	}
	if (e->app == SDL_APP_CALLMANAGER) {
		watch_call_entry(w, e);
		watch_hunt_entry(w, e);
		watch_media_entry(w, e);
		watch_answer_entry(w, e);
		watch_overload_entry(w, e);
		watch_keepalive_station_entry(w, e);
	}
	if (e->app == SDL_APP_CALLMANAGER)
		watch_station_entry(w, e);
	else if (e->app == SDL_APP_PHONES)
		watch_place_entry(w, e);
	else if (e->app == SDL_APP_CTI)
		watch_app_entry(w, e);
	else if (e->app == SDL_APP_CTIMANAGER)
		ctimanager_entry(w, e);
}

void watch_look(struct watch *w)
{
	sim_reader_read(w->reader, entry, w);
	watch_config_follow(w, INT64_MAX);
	watch_contracts_look(w);
	watch_pairs_look(w);
	watch_keepalive_look(w);
	watch_progress_look(w);
	watch_copies_look(w);
	watch_view_look(w);
}

/* ---- life and looks ------------------------------------------------------------------ */

struct watch *watch_new(struct sim_host *host, struct watch_coverage *coverage)
{
	struct watch *w = checked_calloc(1, sizeof(*w));

	w->host = host;
	w->coverage = coverage;
	w->began_ns = sim_host_now(host);
	w->faults_stay_ns = -1;
	w->topology = sim_host_options(host)->topology;
	w->places = checked_calloc(w->topology->devices_n + 1, sizeof(*w->places));
	w->uses = checked_calloc(w->topology->devices_n + 1, sizeof(*w->uses));
	w->reader = sim_reader_new(host);
	w->calls = watch_calls_new();
	w->lives = watch_lives_new();
	w->requests = watch_requests_new();
	w->voices = watch_voices_new();
	w->media = watch_media_new();
	w->pairs = watch_pairs_new();
	w->limits = watch_limits_new();
	w->guesses = watch_guesses_new();
	w->progress = watch_progress_new(w);
	/* --busy delays every program at random. */
	w->split |= sim_host_options(host)->busy_ns > 0;
	return w;
}

void watch_destroy(struct watch **watch)
{
	struct watch *w = *watch;

	if (!w)
		return;
	for (int rule = 0; w->coverage && rule < WATCH_RULES; rule++)
		__atomic_fetch_add(&w->coverage->reached[rule], w->reached[rule], __ATOMIC_RELAXED);
	watch_apps_free(w);
	watch_calls_free(w->calls);
	watch_copies_free(w->copies);
	watch_records_free(w->records);
	watch_contracts_free(w->contracts);
	watch_lives_free(w->lives);
	watch_requests_free(w->requests);
	free(w->asked);
	free(w->relays);
	free(w->excuses);
	free(w->watchers);
	free(w->progress);
	watch_voices_free(w->voices);
	watch_media_free(w->media);
	watch_pairs_free(w->pairs);
	watch_limits_free(w->limits);
	watch_guesses_free(w->guesses);
	watch_wan_free(w->wan);
	free(w->gateways);
	free(w->media_uses);
	watch_outside_free(&w->outside);
	free(w->predicted);
	sim_reader_destroy(&w->reader);
	free(w->stations);
	free(w->places);
	free(w->uses);
	free(w->lines);
	free(w->stories);
	state_destroy(&w->story);
	free(w);
	*watch = NULL;
}

const struct sim_topology *watch_topology(const struct watch *w)
{
	return w->topology;
}

unsigned watch_rare(const struct watch *w)
{
	return w->rare;
}

const struct watch_breach *watch_breach(const struct watch *w)
{
	return &w->breach;
}

unsigned watch_legs(const struct watch *w, uint8_t node)
{
	return w->legs[node];
}

int64_t watch_last_tick(const struct watch *w)
{
	return w->last_tick;
}

size_t watch_lines(const struct watch *w)
{
	return w->lines_n;
}

void watch_line(const struct watch *w, size_t i, const char **a, const char **b)
{
	*a = w->lines[i].a;
	*b = w->lines[i].b;
}
