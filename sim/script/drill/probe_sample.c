/*
 * Learns from a sample of healthy calls what the application always does, and what varies by design.
 * Single calls show its rotations and random choices, and bursts of calls its pools and its capacity.
 */
#include "sim/script/drill/probe.h"

#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "sim/base/json_text.h"

#define CALLS_MIN    3
#define CALLS_SURE   10 /* a fair choice of two goes unnoticed in one of 500 samples */
#define CALLS_MAX    80
#define SAMPLE_NS    (20 * PROBE_SECOND)
#define VALUES_MAX   16 /* of one action; with more, it is taken to have no fixed set */
#define TALLIES_MAX  256
#define BURSTS	     2
#define BEYOND_LIMIT 2 /* calls of a burst, in addition to those that are served */
#define ALL_BURSTS   ((1U << BURSTS) - 1)
#define REST_MAX_NS  (3 * PROBE_SECOND)

/* Where a step has occurred. Single calls are counted from 1. */
struct tally {
	struct probe_step step;
	unsigned count, first, last, gap;
	bool uneven;	 /* the gaps between these calls differ */
	unsigned bursts; /* a bit for each */
};

struct probe_sample {
	json_t *destinations,
		*lines; /* sets: the numbers that calls were sent to, and arrived on */
	struct tally tallies[TALLIES_MAX];
	size_t tallies_n;
	unsigned calls;
	bool limited;	/* a burst has reached the application's limit */
	bool saturated; /* and not only because a destination was busy */
	bool steady; /* the served calls of each burst overlapped, so that timing did not matter */
};

/* The steps of one action. */
struct spread {
	unsigned single, all; /* how many different ones, in single calls and altogether */
	unsigned newest;      /* the single call that brought the last of them */
	size_t shortest, longest;
	bool rotates, own; /* own: all lead to lines of the application */
	bool fickle;	   /* the bursts differ in steps that single calls do not have */
};

/* ---- counting ------------------------------------------------------------------------ */

static struct tally *tally_of(struct probe_sample *s, const struct probe_step *step)
{
	size_t i = 0;

	while (i < s->tallies_n && strcmp(s->tallies[i].step.text, step->text) != 0)
		i++;
	if (i == s->tallies_n && i < TALLIES_MAX)
		s->tallies[s->tallies_n++] = (struct tally){ .step = *step };
	return i < s->tallies_n ? &s->tallies[i] : NULL;
}

static void add_need(struct probe *p, const struct sim_device *device)
{
	struct probe_work *w = p->work;

	for (size_t i = 0; i < w->needs_n; i++)
		if (sim_topology_group_of(p->topology, w->needs[i]) ==
		    sim_topology_group_of(p->topology, device))
			return;
	if (w->needs_n < PROBE_CALLS_MAX)
		w->needs[w->needs_n++] = device;
}

void probe_sample_route(struct probe *p, const struct probe_call *call)
{
	struct probe_sample *s = p->sample;
	const struct sim_device *phone =
		call->ringing ? sim_topology_device(p->topology, call->ringing) : NULL;

	for (const struct probe_act *a = call->acts; a < call->acts + call->acts_n; a++)
		if (a->action != PROBE_DTMF && *a->argument)
			json_object_set_new_nocheck(s->destinations, a->argument, json_true());
	for (const struct probe_leg *leg = call->legs; leg < call->legs + call->legs_n; leg++) {
		json_object_set_new_nocheck(s->lines, leg->line->name, json_true());
		add_need(p, leg->line->device);
	}
	if (phone && phone->lines_n) {
		json_object_set_new_nocheck(s->destinations, phone->lines[0].dn, json_true());
		add_need(p, phone);
	}
}

static void count_call(struct probe *p)
{
	const struct probe_call *call = p->view.call;
	struct probe_sample *s = p->sample;
	struct probe_work *w = p->work;
	struct probe_outline o;

	s->calls++;
	probe_sample_route(p, call);
	probe_outline(p, call, &o);
	json_object_set_new(w->forms, o.form, json_true());
	w->actions &= call->done;
	if (call->last_action_ns - call->offered_ns > w->takes_ns)
		w->takes_ns = call->last_action_ns - call->offered_ns;
	if (s->calls == 1)
		probe_found(p, "example", sim_json_text(o.text));
	for (size_t i = 0; i < o.steps_n; i++) {
		struct tally *t = tally_of(s, &o.steps[i]);

		if (!t || t->last == s->calls)
			continue;
		if (!t->count++)
			t->first = s->calls;
		else if (!t->gap)
			t->gap = s->calls - t->last;
		else
			t->uneven = t->uneven || t->gap != s->calls - t->last;
		t->last = s->calls;
	}
}

static struct spread spread_of(const struct probe *p, unsigned action)
{
	const struct probe_sample *s = p->sample;
	struct spread d = { .rotates = true, .own = true, .shortest = SIZE_MAX };
	char text[PROBE_TEXT_SIZE];

	for (const struct tally *t = s->tallies; t < s->tallies + s->tallies_n; t++) {
		size_t length = strlen(probe_argument(&t->step));

		if (t->step.action != action)
			continue;
		d.all++;
		d.shortest = length < d.shortest ? length : d.shortest;
		d.longest = length > d.longest ? length : d.longest;
		d.fickle = d.fickle || (!t->count && t->bursts != ALL_BURSTS);
		if (!t->count)
			continue;
		d.single++;
		d.own = d.own && probe_own_step(p, &t->step, text);
		d.newest = t->first > d.newest ? t->first : d.newest;
		d.rotates = d.rotates && t->gap && !t->uneven && t->first <= t->gap &&
			    s->calls - t->last < t->gap;
	}
	return d;
}

/* A random choice that has another value shows it within that many calls, 999 times in 1000. */
static bool is_complete(const struct probe_sample *s, const struct spread *d)
{
	return d->single < 2 || d->rotates || s->calls - d->newest >= 7 * d->single;
}

static bool is_clear(const struct probe *p)
{
	for (unsigned action = 1; action <= PROBE_DATA; action <<= 1) {
		struct spread d = spread_of(p, action);

		if (!is_complete(p->sample, &d) && d.single <= VALUES_MAX)
			return false;
	}
	return p->sample->calls >= CALLS_SURE;
}

/* ---- single calls -------------------------------------------------------------------- */

static unsigned extras_of(const struct probe *p)
{
	const struct probe_call *call = p->view.call;
	unsigned extras = 0;

	for (const struct probe_act *a = call->acts; a < call->acts + call->acts_n; a++)
		extras |= a->done ? a->action : 0;
	return extras & PROBE_EXTRAS & ~p->view.unprompted;
}

static void restart(struct probe *p, unsigned extras)
{
	p->sample->tallies_n = p->sample->calls = 0;
	json_object_clear(p->work->forms);
	p->work->extras = extras;
}

json_t *probe_sample_destinations(struct probe *p)
{
	if (!p->sample) {
		p->sample = checked_calloc(1, sizeof(*p->sample));
		p->sample->destinations = json_object();
		p->sample->lines = json_object();
	}
	return p->sample->destinations;
}

void probe_sample_begin(struct probe *p)
{
	probe_sample_destinations(p);
	restart(p, extras_of(p));
	count_call(p);
}

/* Whether the call has a known form and no fewer digits than any before, whatever the values. */
static bool is_familiar(const struct probe *p, const struct probe_call *call)
{
	struct probe_outline o;

	probe_outline(p, call, &o);
	for (size_t i = 0; i < o.steps_n; i++)
		if (o.steps[i].action == PROBE_DTMF &&
		    strlen(probe_argument(&o.steps[i])) < spread_of(p, PROBE_DTMF).shortest)
			return false;
	return probe_is_handled(p, call) && json_object_get(p->work->forms, o.form);
}

/* Returns whether the call is to be counted. */
static bool sample_call(struct probe *p)
{
	const struct probe_call *call = p->view.calls;
	struct probe_work *w = p->work;
	char first[PROBE_TEXT_SIZE];

	probe_show(p, "call %u of its sample", p->sample->calls + 1);
	sim_host_pace_begin(p->e->host, &p->pace);
	if (probe_dial(p))
		while (!(probe_is_quiet(p, call) && is_familiar(p, call)) &&
		       !probe_is_over(p, call->offered_ns))
			probe_tick(p);
	if (is_familiar(p, call))
		return true;
	probe_check_load(p);
	if (call->offered_ns && (!w->actions || w->actions & call->done)) {
		if (w->extras & ~extras_of(p))
			restart(p, w->extras & extras_of(p));
		return true;
	}
	if (w->rests_ns == REST_MAX_NS)
		probe_fail(p, SIM_FAILED, "ignored",
			   "The application did not handle a %s call to %s like the first "
			   "(%s). It must treat consecutive calls alike.",
			   p->sample->calls > 1 ? "later" : "second", w->number,
			   w->actions ? probe_actions_text(w->actions, first) : "monitor");
	/* The application may still have been busy with the last call. */
	w->rests_ns = w->rests_ns ? REST_MAX_NS : PROBE_SECOND;
	return false;
}

bool probe_sample_calls(struct probe *p, bool any_caller)
{
	const struct probe_call *call = p->view.calls;
	struct probe_sample *s = p->sample;
	struct probe_work *w = p->work;
	int64_t began = probe_now(p);

	while (s->calls < CALLS_MIN || (w->actions && !is_clear(p) && s->calls < CALLS_MAX &&
					!probe_expired(p, began, SAMPLE_NS))) {
		bool counts = sample_call(p);

		probe_sample_route(p, call);
		if (counts)
			count_call(p);
		/* The first call's time may have been reduced too much. The second needs no warm-up. */
		if (counts && s->calls == 2 && w->actions &&
		    call->first_action_ns - call->offered_ns > p->reacts_ns)
			p->reacts_ns = call->first_action_ns - call->offered_ns;
		probe_end_calls(p);
		if (probe_repeats(call) > w->repeats)
			w->repeats = probe_repeats(call);
		if (any_caller && json_object_get(s->destinations, w->callers[0]->lines[0].dn))
			return false;
	}
	return true;
}

/* ---- bursts -------------------------------------------------------------------------- */

static bool is_destination(const struct probe *p, const struct sim_device *phone)
{
	for (size_t i = 0; i < phone->lines_n; i++)
		if (json_object_get(p->sample->destinations, phone->lines[i].dn))
			return true;
	return false;
}

/* Returns false if a caller has turned out to be a destination. */
static bool sample_burst(struct probe *p, struct probe_burst *b)
{
	struct probe_work *w = p->work;
	size_t placed = 0;
	bool usable = true;

	for (size_t i = 0; i < w->callers_n; i++)
		if (!i || !is_destination(p, w->callers[i])) {
			w->callers[placed] = w->callers[i];
			probe_add_call(p, w->callers[placed++], i == 0);
			probe_sample_route(p, p->view.call);
		}
	w->callers_n = placed;
	probe_await_burst(p, w->takes_ns + PROBE_SETTLE_NS / 2, is_familiar, b);
	for (const struct probe_call *call = p->view.calls; call <= p->view.call; call++)
		probe_sample_route(p, call);
	for (size_t i = 1; i < placed; i++)
		usable = usable && !is_destination(p, w->callers[i]);
	return usable;
}

static void count_burst(struct probe *p, unsigned burst)
{
	for (const struct probe_call *call = p->view.calls; call <= p->view.call; call++) {
		struct probe_outline o;

		probe_outline(p, call, &o);
		for (size_t i = 0; i < o.steps_n; i++) {
			struct tally *t = tally_of(p->sample, &o.steps[i]);

			if (t)
				t->bursts |= 1U << burst;
		}
	}
}

static const char *why_unsaturated(const struct probe *p)
{
	const struct probe_work *w = p->work;

	if (p->sample->limited && w->capacity)
		return "the destination of further calls is busy";
	if (w->capacity == w->callers_n)
		return "the cluster has no more free phones to call from";
	if (w->capacity)
		return "it finishes calls faster than they are placed";
	return "it did not handle simultaneous calls like single ones";
}

static void sample_bursts(struct probe *p)
{
	struct probe_sample *s = p->sample;
	struct probe_work *w = p->work;

	probe_show(p, "simultaneous calls");
	probe_choose_callers(p, s->destinations);
	s->steady = true;
	w->capacity = PROBE_CALLS_MAX;
	for (unsigned burst = 0; burst < BURSTS; probe_end_calls(p)) {
		struct probe_burst b;

		if (!sample_burst(p, &b))
			continue;
		count_burst(p, burst++);
		if (w->callers_n > b.served + BEYOND_LIMIT)
			w->callers_n = b.served + BEYOND_LIMIT;
		s->limited = s->limited || b.limited || b.bounced;
		s->saturated = s->saturated || b.limited;
		s->steady = s->steady && b.peak == b.served;
		w->capacity = b.peak < w->capacity ? b.peak : w->capacity;
	}
	if (!s->saturated || !w->capacity)
		probe_unchecked(p,
				"Whether the application takes more than %u call%s to %s at once "
				"is not checked: %s.",
				w->capacity, w->capacity == 1 ? "" : "s", w->number,
				why_unsaturated(p));
}

/* ---- the rules ----------------------------------------------------------------------- */

static void allow_any(json_t *set, unsigned action, const struct spread *d)
{
	char text[PROBE_TEXT_SIZE];

	/* A counter can gain or lose a digit. */
	for (size_t length = d->shortest - 1; length <= d->longest + 1; length++)
		json_object_set_new(set, probe_any_step(action, length, text), json_true());
}

/* The number of calls within which the step must recur; 0 = in a burst; -1 = it need not. */
static int recurrence(const struct probe_sample *s, const struct spread *d, const struct tally *t)
{
	if (t->count && d->single > 1 && d->rotates)
		return 4 * (int)t->gap;
	if (t->count >= 4 && d->single > 1 && !d->own)
		return (int)(25 * s->calls / t->count);
	return s->steady && t->bursts == ALL_BURSTS && (d->single < 2 || (d->own && s->limited)) &&
			       d->all > 1
		       ? 0
		       : -1;
}

static void derive_rules(struct probe *p, unsigned action)
{
	const struct probe_sample *s = p->sample;
	struct probe_work *w = p->work;
	struct spread d = spread_of(p, action);
	bool own = d.own && d.single, rotates = d.rotates && d.single > 1;
	/* The sample cannot have shown all ports of a pool that was never full. */
	bool pool = own && !rotates && !(s->limited && s->steady) && (d.all > 1 || w->capacity < 2);
	char text[PROBE_TEXT_SIZE];

	if (!own && !is_complete(s, &d)) {
		allow_any(w->steps, action, &d);
		probe_unchecked(p, "The %s of '%s' on calls to %s vary too much to be compared.",
				action == PROBE_DTMF ? "digits" : "destinations",
				probe_actions_text(action, text), w->number);
		return;
	}
	if (d.fickle && !own)
		allow_any(w->overflow, action, &d);
	for (const struct tally *t = s->tallies; t < s->tallies + s->tallies_n; t++) {
		bool member = own && probe_own_step(p, &t->step, text);
		int within = recurrence(s, &d, t);

		if (t->step.action != action)
			continue;
		/* A short sample can have missed values that a burst has shown. */
		json_object_set_new_nocheck(
			t->count || member || (d.single && s->calls < CALLS_SURE) ? w->steps
										  : w->overflow,
			member && pool ? text : t->step.text, json_true());
		if (within >= 0 && !(member && pool))
			json_object_set_new_nocheck(w->uses, t->step.text, json_integer(within));
	}
	if (pool)
		probe_unchecked(p,
				"The application may send a call to %s to any line of its pool; "
				"which one it chooses is not compared.",
				w->number);
}

void probe_sample_end(struct probe *p)
{
	struct probe_sample *s = p->sample;

	if (p->work->actions)
		sample_bursts(p);
	for (unsigned action = 1; action <= PROBE_DATA; action <<= 1)
		derive_rules(p, action);
	probe_found(p, "calls", json_integer(s->calls));
	probe_found(p, "reached", json_incref(s->lines));
}

void probe_sample_free(struct probe *p)
{
	if (!p->sample)
		return;
	json_decref(p->sample->destinations);
	json_decref(p->sample->lines);
	free(p->sample);
}
