/* Steps in which the probe judges nothing but that the application keeps running: continuous calls, and
 * a start during an outage. */
#include "sim/script/drill/probe.h"

#include "sim/state/state.h"

#define SHORTEST_CALL_NS (PROBE_SECOND / 5)
#define LONGEST_CALL_NS	 (PROBE_SECOND * 3 / 2)
#define HANGUPS		 3 /* a phone can also have calls that were forwarded to it */
#define TRY_NS		 (5 * PROBE_SECOND)

static size_t callers_of(const struct probe *p)
{
	return p->works->burst ? p->works->burst : p->works->callers_n;
}

void probe_traffic_begin(struct probe *p)
{
	const int64_t gap_ns = PROBE_RELEASE_NS / 2, first_ns = p->traffic.on ? gap_ns : 0;

	if (!p->traffic.on)
		probe_hang_up(p);
	for (size_t i = 0; i < callers_of(p); i++) {
		struct probe_caller *c = &p->traffic.callers[i];

		if (p->traffic.on && c->calling)
			traffic_hang_up(p->samplers, c->calling);
		*c = (struct probe_caller){ .due_ns =
						    probe_now(p) + first_ns + (int64_t)i * gap_ns };
	}
	p->traffic.on = p->traffic.was_on = true;
}

bool probe_traffic_tick(struct probe *p)
{
	const struct probe_work *w = p->works;
	bool acted = false;

	if (!p->traffic.on || p->traffic.waiting)
		return false;
	for (size_t i = 0; i < callers_of(p); i++) {
		struct probe_caller *c = &p->traffic.callers[i];

		if (!probe_reached(p, c->due_ns))
			continue;
		acted = true;
		c->due_ns = probe_now(p) + SHORTEST_CALL_NS;
		if (c->calling) {
			traffic_hang_up(p->samplers, c->calling);
			c->calling = NULL;
			continue;
		}
		c->calling = traffic_place(p->samplers, w->callers[i]->name,
					   w->callers[i]->lines->dn, w->number);
		c->due_ns += (int64_t)prng_below(&p->e->random,
						 (uint64_t)(LONGEST_CALL_NS + w->takes_ns));
	}
	return acted;
}

void probe_traffic_wait(struct probe *p, int64_t span_ns)
{
	const int64_t began = probe_now(p);

	p->traffic.waiting = true;
	while (!probe_reached(p, began + span_ns))
		probe_tick(p);
	probe_await_servers(p);
	p->traffic.waiting = false;
	for (size_t i = 0; i < callers_of(p); i++)
		p->traffic.callers[i].due_ns += probe_now(p) - began;
}

/* Hangs up the phones that a CallManager has calls for. Returns whether it has any call. */
static bool hang_up_at(struct probe *p, const struct sim_program *callmanager)
{
	struct cluster_state *s = state_new(p->e->host);
	bool any = false;

	state_look(s, state_program_at(s, callmanager->node, callmanager->app), SIM_DOOR_ABOUT,
		   ROLE_STATION, NULL);
	STATE_EACH (station, s, NULL, ROLE_STATION) {
		const struct sim_device *d =
			station->calls ? sim_topology_device(p->topology, station->label) : NULL;

		any = any || station->calls;
		if (d && sim_device_simulated(d))
			probe_key(p, d->name, "hangup");
	}
	state_destroy(&s);
	return any;
}

/* Only the end of its audio tells an application that a preserved call is over (CAL-04), and the callers
 * send none. So a CallManager that still has such a call is restarted. */
static void clear_preserved(struct probe *p)
{
	size_t n;
	struct sim_program *all = sim_host_programs(p->e->host, &n);
	struct sim_error err = { 0 };

	for (struct sim_program *cm = all; cm < all + n; cm++) {
		int tries = 0;

		if (cm->app != SDL_APP_CALLMANAGER || cm->state != SIM_READY)
			continue;
		while (tries < HANGUPS && hang_up_at(p, cm) && ++tries)
			probe_pause(p, PROBE_SETTLE_NS / 2);
		if (tries < HANGUPS)
			continue;
		if (sim_verb_run(&(struct sim_call){ .verb = sim_verb(SIM_ON_CLUSTER, "restart"),
						     .host = p->e->host,
						     .subject = "",
						     .args = { cm->name },
						     .out = stdout,
						     .err = &err }) < 0)
			engine_raise_error(p->e->L, &err);
		probe_pause(p, PROBE_SETTLE_NS);
	}
}

void probe_traffic_end(struct probe *p)
{
	if (!p->traffic.on)
		return;
	p->traffic.on = false;
	sim_host_pace_begin(p->e->host, &p->pace);
	for (size_t i = 0; i < callers_of(p); i++)
		if (p->traffic.callers[i].calling)
			traffic_hang_up(p->samplers, p->traffic.callers[i].calling);
	for (int round = 0; round < HANGUPS; round++) {
		for (size_t i = 0; i < callers_of(p); i++)
			if (!probe_view_is_outside(&p->view, p->works->callers[i]))
				probe_key(p, p->works->callers[i]->name, "hangup");
		probe_pause(p, PROBE_RELEASE_NS);
	}
	probe_pause(p, p->works->takes_ns);
	clear_preserved(p);
	probe_pause(p, p->works->rests_ns);
}

void probe_revive(struct probe *p)
{
	struct sim_error err = { 0 };

	if (!p->supervised || p->view.program->state != SIM_DOWN)
		return;
	probe_unchecked(
		p, "The application exits if it is started while no CTIManager or no "
		   "CallManager works. The drill started it again, as a service manager must.");
	if (sim_host_start(p->e->host, p->view.program, &err) < 0)
		engine_raise_error(p->e->L, &err);
	p->revivals++;
	p->view.last_list = 0;
}

void probe_try_start(struct probe *p, int64_t within_ns)
{
	const struct probe_view *v = &p->view;
	const int64_t began = probe_now(p);

	p->supervised = true;
	probe_revive(p);
	while (v->program->state != SIM_DOWN &&
	       (v->ctimanagers ? probe_view_login(v) != PROBE_LOGGED_IN : !v->last_list) &&
	       !probe_expired(p, began, within_ns + (v->ctimanagers ? probe_retry_ns(p) : 0)))
		probe_tick(p);
	for (const int64_t since = probe_now(p);
	     v->program->state != SIM_DOWN && !probe_expired(p, since, TRY_NS);)
		probe_tick(p);
}
