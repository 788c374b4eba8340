/* --step: before a fault the user is asked what will happen, and may take his time. The cluster goes on
 * meanwhile, but his thinking is no part of what anything took. */
#include <jansson.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "sim/base/wrap.h"
#include "sim/host/fault/outside_cut.h"
#include "sim/script/engine.h"
#include "sim/state/state.h"

static bool is_frozen_or_cut(const struct sim_program *p)
{
	bool cut = false;

	for (size_t i = 0; i < SIM_PROGRAMS_MAX; i++)
		cut |= p->cut[i];
	return p->state == SIM_FROZEN || (cut && p->state != SIM_DOWN);
}

static bool a_call_rings(struct sim_host *host)
{
	struct cluster_state *s = state_new(host);
	bool rings = false;

	for (struct state_program *p = s->programs; p; p = p->next)
		state_look(s, p, SIM_DOOR_ABOUT, ROLE_STATION, NULL);
	STATE_EACH (station, s, NULL, ROLE_STATION)
		for (const struct state_call *c = station->calls; c; c = c->next)
			rings |= c->state == CTI_CALL_STATE__OFFERING ||
				 c->state == CTI_CALL_STATE__ACCEPTED ||
				 c->state == CTI_CALL_STATE__RINGBACK;
	state_destroy(&s);
	return rings;
}

/* In real time, a pause would prolong a freeze, a cut, a database fault or the ringing of a call, and
 * the outcome of those depends on how long they last. */
bool engine_may_ask(const struct engine *e)
{
	size_t n;
	const struct sim_program *programs = sim_host_programs(e->host, &n);

	if (!e->run->options.real)
		return true;
	for (size_t i = 0; i < n; i++)
		if (is_frozen_or_cut(&programs[i]))
			return false;
	return !sim_host_has_outside_cut(e->host) && !sim_host_damaged(e->host) &&
	       !a_call_rings(e->host);
}

void engine_ask(struct engine *e, const char *what)
{
	int64_t from_ns = sim_host_now(e->host);

	sim_wrap("  next: %s. What will happen, and what will the application see? (Enter) ", what);
	for (int c = getchar(); c != '\n' && c != EOF;)
		c = getchar();
	e->pauses = checked_realloc(e->pauses, (e->pauses_n + 1) * sizeof(*e->pauses));
	e->pauses[e->pauses_n++] = (struct engine_pause){ from_ns, sim_host_now(e->host) };
}

int64_t engine_took(const struct engine *e, int64_t from_ns, int64_t to_ns)
{
	int64_t took = to_ns - from_ns;

	for (size_t i = 0; i < e->pauses_n; i++) {
		const struct engine_pause *p = &e->pauses[i];
		int64_t begin = p->from_ns > from_ns ? p->from_ns : from_ns;
		int64_t end = p->to_ns < to_ns ? p->to_ns : to_ns;

		if (end > begin)
			took -= end - begin;
	}
	return took;
}
