/* The countdowns of a film. No log has them, so they are taken from explanations (explain.h). */
#include "sim/state/film_private.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "sim/base/json_text.h"
#include "sim/host/host_private.h"
#include "sim/state/explain.h"

#define MS_NS	      INT64_C(1000000)
#define SETTLE_NS     (20 * MS_NS) /* after a change, for what follows from it at once */
#define PAUSE_NS      (100 * MS_NS)
#define PER_DEVICE_NS (MS_NS / 4)    /* a larger cluster is asked less often */
#define LATE_NS	      (2000 * MS_NS) /* what is found later was not awaited all that time */
#define ANSWER_NS     (200 * MS_NS)
#define ALL_MAX	      64 /* devices that are explained one by one */
#define EXAMPLES_MAX  12 /* in a larger cluster: one for each pool and value */

/* Unlike state_read(), this reads no logs, and does not wait long for a busy program. */
static struct cluster_state *look(struct sim_film *f, const char *device)
{
	const int what = SIM_DOOR_PROCESSES | SIM_DOOR_LINKS | SIM_DOOR_ABOUT;
	struct cluster_state *s = state_new(f->host);

	for (struct state_program *p = s->programs; p; p = p->next) {
		const char *label = p->app == SDL_APP_CTI ? NULL : device;

		p->recalled = true;
		if (p->state != SIM_READY || p->app == SDL_APP_MANAGEMENT)
			continue;
		if (sim_host_is_virtual(f->host))
			state_look(s, p, what, ROLE_ANY, label);
		else
			state_ask(s, p, what, ROLE_ANY, label, ANSWER_NS);
	}
	return s;
}

/* A timer that the thing awaits comes first, then anything else that it awaits. The timer of an
 * obstacle, such as a node that boots, belongs to that obstacle. */
static int weight(const struct state_reason *r, const struct film_thing *thing)
{
	const bool own =
		r->program ? !strcmp(r->program->name, FILM_NAME(thing)) : thing->kind == FILM_SITE;

	if (r->until_ns && r->brief && (r->awaited || own))
		return 2;
	return r->awaited != AWAITS_NOTHING;
}

static json_t *wait_json(const struct state_reason *r, const struct film_thing *thing)
{
	static const char *const names[] = { "timer",  "server", "timer",	"turn",
					     "answer", "call",	 "application", "administrator" };
	const bool other = r->actor && strcmp(r->actor->name, FILM_NAME(thing)) != 0;

	return json_pack("{s:s, s:s*, s:o*, s:o*}", "awaits", names[r->awaited], "brief", r->brief,
			 "until", r->until_ns ? film_ms(r->until_ns) : NULL, "actor",
			 other ? sim_json_text(r->actor->name) : NULL);
}

/* The wait counts from the change that has caused it. Frees the explanation. */
static void record(struct sim_film *f, struct film_thing *thing, struct state_explanation *x)
{
	struct film_thing *wait = thing->wait;
	const struct state_reason *best = NULL;
	const int64_t now_ns = f->now_ns;

	for (const struct state_reason *r = x->reasons; r; r = r->next)
		if (weight(r, thing) > (best ? weight(best, thing) : 0))
			best = r;
	if (best && !wait)
		wait = thing->wait =
			film_thing(f, FILM_WAIT, FILM_NAME(thing),
				   json_pack("[s, o]", "wait", sim_json_text(FILM_NAME(thing))));
	if (wait) {
		f->now_ns = MAX(MAX(f->stale_ns, thing->changed_ns), wait->changed_ns);
		film_set_json(f, wait, best ? wait_json(best, thing) : NULL);
		f->now_ns = now_ns;
	}
	if (best && best->until_ns)
		f->due_ns = MIN(f->due_ns, MAX(best->until_ns, x->state->now_ns + SETTLE_NS));
	state_explanation_free(x);
}

static bool is_ready(const struct sim_film *f, uint8_t node, uint16_t app)
{
	const struct state_program *p = state_program_at(f->state, node, app);

	return p && p->state == SIM_READY;
}

static bool may_wait(const struct sim_film *f, const struct film_thing *thing)
{
	const struct film_device *d = (const void *)thing->value->bytes;

	if (thing->device == FILM_TRUNK || d->phase == PHASE_CLOSED || d->phase == PHASE_OFF)
		return false;
	if (d->phase != PHASE_IN_SERVICE || d->at != thing->group[0] ||
	    (thing->device < FILM_TRUNK && d->listed != UINT64_C(1) << d->at) ||
	    !is_ready(f, d->at, SDL_APP_CALLMANAGER) || film_is_cut_off(f, thing->site, d->at))
		return true;
	for (const struct film_fault *fault = f->faults; fault; fault = fault->next)
		if (fault->divides == FAULT_ON_PAIR)
			return true;
	return false;
}

/* Adds the device to the examples, unless they have one like it or are full. */
static bool is_example(const struct film_thing *thing, const struct film_thing **examples,
		       size_t *n)
{
	for (size_t i = 0; i < *n; i++)
		if (examples[i]->pool == thing->pool && examples[i]->value == thing->value)
			return false;
	if (*n == EXAMPLES_MAX)
		return false;
	examples[(*n)++] = thing;
	return true;
}

/* all: the state of the whole cluster, or NULL if that is too large. */
static void sample_devices(struct sim_film *f, struct cluster_state *all)
{
	const struct film_thing *examples[EXAMPLES_MAX];
	size_t n = 0;

	for (size_t i = 0; i < f->things_n; i++) {
		struct film_thing *thing = f->things[i];
		struct state_explanation x = { 0 };

		if (thing->kind != FILM_DEVICE || !thing->value)
			continue;
		if (may_wait(f, thing) && (all || is_example(thing, examples, &n))) {
			x.state = all ? all : look(f, FILM_NAME(thing));
			(thing->device == FILM_GATEWAY
				 ? state_explain_gateway
				 : state_explain_device)(&x, FILM_NAME(thing));
		}
		record(f, thing, &x);
		if (!all)
			state_destroy(&x.state);
	}
}

static void sample(struct sim_film *f)
{
	const bool small = f->devices_n <= ALL_MAX;
	struct cluster_state *s = look(f, small ? NULL : "-");

	for (struct state_program *p = s->programs; p; p = p->next) {
		struct film_thing *thing = film_find(f, FILM_PROGRAM, p->name);
		struct state_explanation x = { .state = s };

		if (!thing || !thing->value)
			continue;
		if (p->node >= SIM_NODE_APP_FIRST && p->state != SIM_DOWN)
			state_explain_application(&x, p);
		else if (p->state == SIM_STARTING)
			state_explain_program(&x, p);
		else if (p->state == SIM_READY && p->node <= SDL_NODES_MAX)
			state_explain_links(&x, p);
		record(f, thing, &x);
	}
	for (size_t i = 0; i < f->things_n; i++) {
		struct state_explanation x = { .state = s };

		if (f->things[i]->kind != FILM_SITE || !f->things[i]->value || !f->things[i]->site)
			continue;
		state_explain_site(&x, f->things[i]->site);
		record(f, f->things[i], &x);
	}
	sample_devices(f, small ? s : NULL);
	state_destroy(&s);
}

int64_t film_pause_ns(const struct sim_film *f)
{
	return PAUSE_NS * (sim_host_is_virtual(f->host) ? 1 : 4) +
	       (int64_t)f->devices_n * PER_DEVICE_NS;
}

void film_waits(struct sim_film *f, bool now)
{
	const int64_t now_ns = sim_host_now(f->host);
	const int64_t pause_ns = film_pause_ns(f);

	if (!f->stale_ns && f->due_ns && now_ns > f->due_ns)
		f->stale_ns = f->due_ns;
	if (!f->stale_ns || (!now && (now_ns < f->stale_ns + SETTLE_NS ||
				      (f->sampled_ns && now_ns < f->sampled_ns + pause_ns))))
		return;
	f->due_ns = INT64_MAX;
	f->stale_ns = MAX(f->stale_ns, now_ns - pause_ns - LATE_NS);
	sample(f);
	f->sampled_ns = now_ns;
	f->stale_ns = 0;
}
