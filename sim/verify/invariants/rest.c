#include "sim/verify/invariants/rest.h"

#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/srst.h"
#include "common/msg/address.h"
#include "common/msg/messages.h"
#include "sim/host/fault/directory.h"
#include "sim/host/fault/clear.h"
#include "sim/state/door.h"
#include "sim/host/fault/outside_cut.h"
#include "sim/host/outside.h"
#include "sim/host/process_types.h"
#include "sim/host/fault/wan.h"
#include "sim/topology/trunk_place.h"
#include "sim/verify/invariants/proof.h"
#include "sim/verify/invariants/watch_copies.h"
#include "sim/verify/invariants/watch_gateway.h"
#include "sim/verify/invariants/watch_private.h"
#include "sim/verify/invariants/watch_wan.h"

#define ROUND_NS     500000000LL
#define SIP_ROUND_NS 5000000000LL /* while only the timers of SIP are left */
#define QUIET_NS     2000000000LL /* four intervals of media ticks */
#define DOOR_NS	     1000000000LL
#define TIMERS_NS    600000000000LL  /* the sum of those that may run one after the other */
#define SIP_NS	     300000000000LL  /* a registration expires, then transactions do */
#define SESSION_NS   1800000000000LL /* Session-Expires */
#define FIXED_NS     60000000000LL   /* links, ticks */

int64_t rest_bound(int speed)
{
	return TIMERS_NS / (speed > 1 ? speed : 1) + FIXED_NS;
}

/* How much longer the recovery may take for the timers of an outage. */
static int64_t outage_ns(const struct sim_host *host)
{
	struct param_set params;
	size_t n;
	const struct param_source *rows = param_sources(&n);
	int64_t sum_ns = 0;

	sim_host_params(host, 0, &params);
	for (size_t i = 0; i < n; i++)
		if (param_def(rows[i].id)->unit != PARAM_COUNT)
			sum_ns += param_ns(&params, rows[i].id);
	return sum_ns;
}

/* ---- faults stop --------------------------------------------------------------------- */

static void heal(struct sim_host *host, const char *a, const char *b)
{
	struct sim_program *p = sim_host_program(host, a);
	struct sim_program *q = sim_host_program(host, b);
	struct sim_error err;

	if (!p != !q)
		sim_host_heal_outside(host, p ? p : q, SIM_OUTSIDE, &err);
	if (!p || !q || p->state == SIM_DOWN)
		return;
	sim_host_cut(host, p, q, false, &err);
	sim_host_slow(host, p, q, 0, &err);
}

static void heal_all(struct sim_host *host, const struct watch *w)
{
	for (size_t i = 0; i < watch_lines(w); i++) {
		const char *a, *b;

		watch_line(w, i, &a, &b);
		heal(host, a, b);
	}
}

static bool stays_down(const struct watch *w, const struct sim_program *p)
{
	return p->deactivated || (w->partial && p->state == SIM_DOWN &&
				  (p->app == SDL_APP_CALLMANAGER || p->app == SDL_APP_CTIMANAGER));
}

/* ---- users hang up ------------------------------------------------------------------- */

struct dropping {
	struct sim_host *host;
	struct sim_program *program;
};

/* Those who sit at one that ships say it their way. */
static char *hang_up_verb(struct sim_host *host, const struct sim_program *p)
{
	return (char *)(uintptr_t)(sim_host_app_kind(host, p) ? "hangup" : "drop");
}

static void drop(void *arg, const char *device, uint64_t handle)
{
	struct dropping *d = arg;
	AppCommand m = APP_COMMAND__INIT;
	struct sim_error err;

	m.verb = hang_up_verb(d->host, d->program);
	m.device = (char *)(uintptr_t)device;
	m.has_call_handle = true;
	m.call_handle = handle;
	sim_host_post(d->host, d->program, APP_CTI_APPLICATION, SIG_AppCommand, &m, &err);
}

/* Only the stream of a preserved call is left: the application hangs that up, too. */
static void drop_streams(struct sim_host *host)
{
	const struct sim_topology *t = sim_host_options(host)->topology;
	struct sim_error err;
	size_t n;
	struct sim_program *p = sim_host_programs(host, &n);

	for (size_t i = 0; i < n; i++)
		for (size_t k = 0; p[i].app == SDL_APP_CTI && k < t->devices_n; k++) {
			AppCommand m = APP_COMMAND__INIT;

			m.verb = hang_up_verb(host, &p[i]);
			m.device = (char *)(uintptr_t)t->devices[k].name;
			if (t->devices[k].kind != SIM_PHONE && p[i].state == SIM_READY)
				sim_host_post(host, &p[i], APP_CTI_APPLICATION, SIG_AppCommand, &m,
					      &err);
		}
}

/* A call on a line that nobody watches can be ended by nobody. */
static void open_line(void *arg, const char *device, const char *dn)
{
	struct dropping *d = arg;
	AppCommand m = APP_COMMAND__INIT;
	struct sim_error err;

	m.verb = (char *)"lineopen";
	m.device = (char *)(uintptr_t)device;
	m.dn = (char *)(uintptr_t)dn;
	sim_host_post(d->host, d->program, APP_CTI_APPLICATION, SIG_AppCommand, &m, &err);
}

static void hang_up(void *arg, const char *phone)
{
	sim_host_press(arg, phone, "hangup");
}

static void outside_hang_up(struct sim_host *host, const struct watch *w, bool plug)
{
	const OutsidePlug *peer;

	for (size_t i = 0; (peer = sim_host_outside_at(host, i)); i++) {
		sim_host_press(host, peer->phone,
			       plug && watch_outside_unplugged(w, peer->phone) ? "plug" : "hangup");
		sim_host_press(host, peer->phone,
			       "reject"); /* a dead node cannot cancel its call */
	}
}

static void all_hang_up(struct sim_host *host, const struct watch *w, bool plug)
{
	const struct sim_topology *t = sim_host_options(host)->topology;
	size_t n;
	struct sim_program *p = sim_host_programs(host, &n);

	for (size_t i = 0; i < t->devices_n; i++)
		if (sim_device_simulated(&t->devices[i]))
			hang_up(host, t->devices[i].name);
	/* One that was removed goes when its user has. */
	watch_each_added(w, hang_up, host);
	outside_hang_up(host, w, plug);
	for (size_t i = 0; i < t->gateways_n; i++)
		hang_up(host, t->gateways[i].name);
	for (size_t i = 0; i < n; i++)
		if (p[i].app == SDL_APP_CTI && p[i].state == SIM_READY) {
			struct dropping d = { .host = host, .program = &p[i] };

			watch_each_call(w, p[i].node, drop, &d);
			watch_each_closed_line(w, p[i].node, open_line, &d);
		}
}

void rest_hang_up(struct sim_host *host, const struct watch *w)
{
	all_hang_up(host, w, false);
	drop_streams(host);
}

/* Applications can pass a call around forever, through phones that ring and forward it. */
static void all_answer(struct sim_host *host)
{
	const struct sim_topology *t = sim_host_options(host)->topology;

	for (size_t i = 0; i < t->devices_n; i++)
		if (sim_device_simulated(&t->devices[i]))
			sim_host_press(host, t->devices[i].name, "answer");
}

/* A restricted line cannot be opened again, so a preserved call on it lasts while its device is open. */
static void kill_those_with_barred_lines(struct sim_host *host, const struct watch *w)
{
	size_t n;
	struct sim_program *p = sim_host_programs(host, &n);
	struct sim_error err;

	for (size_t i = 0; i < n; i++)
		if (p[i].app == SDL_APP_CTI && p[i].state == SIM_READY &&
		    watch_has_barred_line(w, p[i].node))
			sim_host_kill(host, &p[i], &err);
}

/* ---- is everything as it belongs? ---------------------------------------------------- */

struct answer {
	enum watch_rule rule;
	char why[300];
};

__attribute__((format(printf, 3, 4))) static bool no(struct answer *a, enum watch_rule rule,
						     const char *format, ...)
{
	va_list ap;

	a->rule = rule;
	va_start(ap, format);
	vsnprintf(a->why, sizeof(a->why), format, ap);
	va_end(ap);
	return false;
}

static bool calls_rest(struct sim_host *host, const struct watch *w, struct sim_program *p,
		       struct answer *a)
{
	static const enum counter_id counters[] = { COUNTER_CALLS_ACTIVE,
						    COUNTER_CALLS_IN_PROGRESS };
	struct sdl_program *running = sim_host_running(host, p);

	if (srst_is_router(p->node))
		return !watch_router_leftover(w, running) ||
		       no(a, WATCH_REST_CALLS, "%s still has a %s", p->name,
			  watch_router_leftover(w, running));
	if (watch_legs(w, p->node))
		return no(a, WATCH_REST_CALLS,
			  "%s still has %u legs, parked calls or call features", p->name,
			  watch_legs(w, p->node));
	if (running && watch_call_left(running))
		return no(a, WATCH_REST_CALLS, "%s has a %s left", p->name,
			  watch_call_left(running));
	for (size_t i = 0; running && i < 2; i++)
		if (sdl_program_counter(running, counters[i]))
			return no(a, WATCH_REST_CALLS, "%s: %s is %lld", p->name,
				  counter_def(counters[i])->name,
				  (long long)sdl_program_counter(running, counters[i]));
	return true;
}

static bool phones_rest(const struct sim_topology *t, const struct watch *w, struct answer *a)
{
	for (size_t i = 0; i < t->devices_n; i++) {
		const struct sim_device *d = &t->devices[i];

		if (sim_device_simulated(d) && !watch_phone_home(w, d))
			return no(a, WATCH_REST_PHONES,
				  "%s is registered at node %u, which is not first in its group",
				  d->name, watch_phone_node(w, d));
	}
	return true;
}

static bool rests(struct sim_host *host, const struct watch *w, struct answer *a)
{
	size_t n;
	struct sim_program *p = sim_host_programs(host, &n);

	for (size_t i = 0; i < n; i++)
		if (p[i].state != (stays_down(w, &p[i]) ? SIM_DOWN : SIM_READY))
			return no(a, WATCH_REST_PROGRAMS, "%s is %s", p[i].name,
				  sim_state_name(p[i].state));
	a->rule = WATCH_REST_REPLICAS;
	if (!watch_replica_rests(w, a->why, sizeof(a->why)))
		return false;
	for (size_t i = 0; i < n; i++)
		if (p[i].app == SDL_APP_CALLMANAGER && !calls_rest(host, w, &p[i], a))
			return false;
	for (size_t i = 0; i < n; i++)
		if (p[i].app == SDL_APP_CTI &&
		    (!watch_app_rests(w, p[i].node, &a->rule, a->why, sizeof(a->why)) ||
		     !watch_shipped_rests(w, p[i].node, sim_host_running(host, &p[i]), &a->rule,
					  a->why, sizeof(a->why))))
			return false;
	a->rule = WATCH_ALARM_ONCE;
	if (!watch_alarms_rest(w, a->why, sizeof(a->why)))
		return false;
	if (!phones_rest(watch_topology(w), w, a))
		return false;
	if (watch_double(w))
		return no(a, WATCH_REST_PLACES, "%s is registered at two CallManagers",
			  watch_double(w));
	if (watch_last_tick(w) && sim_host_now(host) - watch_last_tick(w) < QUIET_NS)
		return no(a, WATCH_REST_MEDIA, "media is still flowing");
	for (size_t i = 0; i < n; i++)
		if ((p[i].app == SDL_APP_CTI || p[i].app == SDL_APP_PHONES) &&
		    sim_host_running(host, &p[i]) &&
		    watch_stream_left(sim_host_running(host, &p[i])))
			return no(a, WATCH_REST_MEDIA, "%s is still sending or receiving media",
				  p[i].name);
	if (sim_host_now(host) < w->delayed_ns + ROUND_NS)
		return no(a, WATCH_REST_PROGRAMS, "a link is still slow");
	a->rule = WATCH_REST_GATEWAYS;
	if (!watch_gateways_rest(w, a->why, sizeof(a->why)))
		return false;
	a->rule = WATCH_REST_RESOURCES;
	if (!watch_resources_rest(w, a->why, sizeof(a->why)))
		return false;
	return watch_census(w, &a->rule, a->why, sizeof(a->why));
}

/* ---- the phase ----------------------------------------------------------------------- */

static bool look(void *arg)
{
	watch_look(arg);
	return watch_breach(arg)->broken;
}

/* Something fell: it was ordered by nobody. */
static void broken(struct sim_host *host, struct watch *w)
{
	struct sim_program *p = sim_host_broken(host);

	if (p)
		watch_break(w, WATCH_ENDED, "%s %s", p->name, p->end);
}

/* Ends the noise, and gives the calls of outside peers the time to agree before they are ended. Returns
 * how much later the deadline is for that, and for SIP's timers, which --speed does not shorten. */
static int64_t settle_outside(struct sim_host *host, struct watch *w)
{
	int64_t began_ns = sim_host_now(host);
	struct sim_error err;

	if (!sim_host_outside_at(host, 0))
		return 0;
	sim_host_noise(host, &(struct sim_noise){ 0 }, &err);
	watch_outside_look(w);
	while (watch_outside_suspects(w) && sim_host_now(host) - began_ns < SIP_NS &&
	       !sim_host_interrupted(host) &&
	       sim_host_until(host, look, w, sim_host_now(host) + ROUND_NS) == SIM_DEADLINE)
		watch_outside_look(w);
	return sim_host_now(host) - began_ns + SIP_NS +
	       (watch_outside_may_lose_bye(w) ? SESSION_NS : 0);
}

void rest_run(struct sim_host *host, struct watch *w, int64_t deadline_ns)
{
	int64_t began_ns = sim_host_now(host), round_ns = ROUND_NS;
	bool killed = false;
	struct answer a;

	sim_host_forget_points(host);
	sim_wan_restore_all(host);
	sim_directory_set(host, NULL, false, &(struct sim_error){ 0 });
	sim_host_revive(host, !w->partial);
	watch_look(w);
	heal_all(host, w);
	sim_host_repair_replicas(host);
	deadline_ns += watch_copies_check(w, true);
	/* A simulation does not poll for what a CallManager has written to the database. */
	sim_host_poke(host);
	deadline_ns += outage_ns(host) + settle_outside(host, w);
	while (!sim_host_interrupted(host)) {
		all_hang_up(host, w, true);
		switch (sim_host_until(host, look, w, sim_host_now(host) + round_ns)) {
		case SIM_BROKEN:
			broken(host, w);
			return;
		case SIM_DONE:
			return;
		default:
			break;
		}
		if (rests(host, w, &a) &&
		    watch_outside_rests(w, began_ns, &a.rule, a.why, sizeof(a.why)))
			return;
		if (a.rule == WATCH_REST_SIP ||
		    (sim_host_outside_at(host, 0) && sim_host_now(host) - began_ns > FIXED_NS))
			round_ns = SIP_ROUND_NS;
		if (sim_host_now(host) >= deadline_ns) {
			watch_break(w, a.rule, "after recovery: %s", a.why);
			return;
		}
		/* In a conference of preserved calls applications keep each other's alive. */
		if (a.rule == WATCH_REST_MEDIA || a.rule == WATCH_REST_SERVED ||
		    a.rule == WATCH_REST_CALLS)
			drop_streams(host);
		if (a.rule == WATCH_REST_CALLS &&
		    sim_host_now(host) > began_ns + (deadline_ns - began_ns) / 2) {
			all_answer(host);
			if (!killed)
				kill_those_with_barred_lines(host, w);
			killed = true;
		}
		/* A program may have gone on to its end that was ordered before. */
		sim_host_revive(host, !w->partial);
	}
}

int rest_check(struct sim_host *host, bool prove, bool why, fresh_change *change,
	       struct sim_error *err)
{
	struct watch *w = watch_new(host, NULL);
	const struct watch_breach *b = watch_breach(w);
	int result = 0;

	watch_look(w);
	if (sim_reader_lost(w->reader)) {
		watch_destroy(&w);
		return sim_fail(err, SIM_UNKNOWN,
				"rest: the invariants cannot be checked, because the event log has "
				"lost its oldest entries; split the run into shorter ones");
	}
	if (why)
		watch_why(w);
	if (!b->broken && !prove && watch_suspects_ns(w))
		sim_host_until(host, look, w, sim_host_now(host) + watch_suspects_ns(w));
	/* With --busy, the checker predicts no deadlines, which proof_services() waits for. */
	if (!b->broken && prove && w->faults_stay_ns == sim_host_now(host) &&
	    !sim_host_options(host)->busy_ns)
		proof_services(w);
	else if (!b->broken && prove)
		proof_run(host, w, change);
	else if (!b->broken)
		rest_run(host, w, sim_host_now(host) + rest_bound(sim_host_options(host)->speed));
	if (b->broken)
		result = sim_fail(err, SIM_FAILED, "%s: %s: %s", watch_rule_clause(b->rule),
				  watch_rule_def(b->rule)->text, b->text);
	watch_destroy(&w);
	return result;
}

/* ---- pending ------------------------------------------------------------------------- */

static const struct sdl_state *state_of(const struct sdl_type *type, const char *name)
{
	for (uint8_t i = 0; type && i < type->states_n; i++)
		if (!strcmp(type->states[i].name, name))
			return &type->states[i];
	return NULL;
}

static void pending_of(struct sim_host *host, struct sim_program *p, FILE *out)
{
	struct sim_door door;
	struct sim_error err;

	if (sim_door_ask(host, p, SIM_DOOR_PROCESSES, 0, NULL, sim_host_now(host) + DOOR_NS, &door,
			 &err) < 0)
		fprintf(out, "%s: %s\n", p->name, err.text);
	for (size_t i = 0; i < door.processes_n; i++) {
		const struct sim_door_process *d = &door.processes[i];
		const struct sdl_type *type = sim_type_of(NULL, p->app, d->pid.type);
		const struct sdl_state *state = state_of(type, d->state);

		if (state && state->waits && !*state->waits)
			continue;
		fprintf(out, "%s: %s(%u) %s has been %s since %lld ms; %s%s%s\n", p->name, d->type,
			d->pid.inst, d->label, d->state, (long long)(d->since_ns / 1000000),
			state && state->waits ? "waiting for " : "",
			state && state->waits ? state->waits : "", d->timers);
	}
	sim_door_free(&door);
}

void rest_pending(struct sim_host *host, FILE *out)
{
	size_t n;
	struct sim_program *p = sim_host_programs(host, &n);

	for (size_t i = 0; i < n; i++) {
		if (p[i].state == SIM_READY)
			pending_of(host, &p[i], out);
		else
			fprintf(out, "%s is %s\n", p[i].name, sim_state_name(p[i].state));
	}
}
