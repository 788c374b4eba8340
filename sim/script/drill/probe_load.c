/* Series of calls: whether the application serves every number, destination and caller as before. */
#include "sim/script/drill/probe.h"

#include <string.h>

#include "common/base/cti_error.h"

/* The next call of a burst is placed after this long, even if the last one is still ringing. */
#define STAGGER_NS   (PROBE_SECOND * 3 / 10)
#define SINGLE_CALLS 3
#define SEARCH_NS    (30 * PROBE_SECOND) /* for a destination that has not been used yet */

/* ---- simultaneous calls -------------------------------------------------------------- */

/* When the application connected the call, or else passed it on. */
static int64_t taken_ns(const struct probe_call *call)
{
	return call->connected_ns ? call->connected_ns : probe_call_active_ns(call);
}

void probe_add_call(struct probe *p, const struct sim_device *caller, bool first)
{
	const struct probe_call *call;

	if (first)
		sim_host_pace_begin(p->e->host, &p->pace);
	probe_place(p, caller, first);
	call = p->view.call;
	probe_await_offer(p, STAGGER_NS);
	while (call->offered_ns && !call->connected_ns && !call->dropped_ns &&
	       !probe_is_handled(p, call) && !probe_expired(p, call->offered_ns, STAGGER_NS))
		probe_tick(p);
	probe_pause(p, PROBE_MOMENT_NS);
}

bool probe_is_bounced(const struct probe_call *call)
{
	for (const struct probe_act *a = call->acts; a < call->acts + call->acts_n; a++)
		if (a->result == CTIERR_REDIRECT_CALL_DESTINATION_BUSY ||
		    a->result == CTIERR_TRANSFERFAILED_DESTINATION_BUSY ||
		    a->result == CTIERR_DESTINATION_BUSY)
			return true;
	return false;
}

static void sum_up(const struct probe *p,
		   bool (*served)(const struct probe *p, const struct probe_call *call),
		   struct probe_burst *b)
{
	const struct probe_view *v = &p->view;
	int64_t usual_ns = taken_ns(v->calls) - v->calls->offered_ns;
	const struct probe_call *good[PROBE_CALLS_MAX];
	unsigned good_n = 0;

	*b = (struct probe_burst){ 0 };
	for (const struct probe_call *call = v->calls; call <= v->call; call++, b->placed++)
		if (served(p, call))
			good[good_n++] = call;
		else if (probe_is_bounced(call))
			b->bounced = true;
		else if (!b->unserved)
			b->unserved = call;
	b->served = good_n;
	b->limited = b->unserved;
	for (unsigned i = 0; i < good_n; i++) {
		int64_t ns = taken_ns(good[i]);
		unsigned n = 0;

		for (unsigned k = 0; k < good_n; k++)
			n += taken_ns(good[k]) <= ns &&
			     (!good[k]->released_ns || good[k]->released_ns >= ns);
		b->peak = n > b->peak ? n : b->peak;
		b->limited = b->limited || ns - good[i]->offered_ns > 2 * usual_ns + STAGGER_NS;
	}
}

static bool is_burst_active(const struct probe *p, int64_t began_ns, int64_t patience_ns,
			    bool (*served)(const struct probe *p, const struct probe_call *call))
{
	const struct probe_view *v = &p->view;
	int64_t active_ns = began_ns;
	bool waiting = false;

	if (probe_expired(p, began_ns, patience_ns * (v->call - v->calls + 1)))
		return false;
	for (const struct probe_call *call = v->calls; call <= v->call; call++) {
		bool pending = probe_call_leg(call) && !served(p, call);

		waiting = waiting || pending || !probe_is_quiet(p, call);
		/* Any call that makes progress may free a port for one that waits. */
		if (probe_call_active_ns(call) > active_ns)
			active_ns = probe_call_active_ns(call);
	}
	return waiting && !probe_expired(p, active_ns, patience_ns);
}

void probe_await_burst(struct probe *p, int64_t patience_ns,
		       bool (*served)(const struct probe *p, const struct probe_call *call),
		       struct probe_burst *b)
{
	struct probe_view *v = &p->view;
	int64_t began = probe_now(p);

	for (struct probe_call *call = v->calls; call <= v->call; call++)
		probe_give_keys(p, call);
	while (is_burst_active(p, began, patience_ns, served))
		probe_tick(p);
	sum_up(p, served, b);
}

static void place_burst(struct probe *p)
{
	const size_t n = p->work->burst ? p->work->burst : p->work->callers_n;

	for (size_t i = 0; i < n || !i; i++)
		probe_add_call(p, p->work->callers[i], i == 0);
}

void probe_begin_burst(struct probe *p)
{
	place_burst(p);
	probe_pause(p, PROBE_RELEASE_NS);
	p->interrupted.unjudged = true;
}

/* ---- the checks ---------------------------------------------------------------------- */

void probe_note_use(struct probe *p, const struct probe_call *call)
{
	struct probe_outline o;

	probe_outline(p, call, &o);
	for (size_t i = 0; i < o.steps_n; i++)
		json_object_set_new_nocheck(p->used, o.steps[i].text, json_true());
}

/* A step that is due in a burst, or else in single calls, and has not been seen; NULL = none. */
static const char *first_unused(const struct probe *p, bool burst)
{
	json_t *uses = p->work->uses;

	for (void *at = json_object_iter(uses); at; at = json_object_iter_next(uses, at))
		if (!json_object_get(p->used, json_object_iter_key(at)) &&
		    burst == !json_integer_value(json_object_iter_value(at)))
			return json_object_iter_key(at);
	return NULL;
}

static bool is_served(const struct probe *p, const struct probe_call *call)
{
	return probe_is_normal(p, call, true);
}

static bool is_reduced(const struct probe *p, const struct probe_burst *b)
{
	return b->limited && b->peak < p->work->capacity;
}

/* A call of the burst with a destination or digits that the healthy run never had; NULL = none. */
static struct probe_call *first_stray(struct probe *p)
{
	struct probe_outline o;

	for (struct probe_call *call = p->view.calls; call <= p->view.call; call++) {
		probe_outline(p, call, &o);
		if (probe_wrong_step(p, &o, true))
			return call;
	}
	return NULL;
}

static bool try_burst(struct probe *p, struct probe_burst *b)
{
	const struct probe_work *w = p->work;
	bool good = false;

	place_burst(p);
	for (int round = 0; round < 2 && !good; round++) {
		probe_await_burst(p, w->takes_ns + (round ? p->pause_ns / 2 : PROBE_RELEASE_NS),
				  is_served, b);
		for (const struct probe_call *call = p->view.calls; call <= p->view.call; call++)
			probe_note_use(p, call);
		good = !is_reduced(p, b) && !first_unused(p, true) && !first_stray(p);
	}
	return good;
}

[[noreturn]] static void fail_unused(struct probe *p, const char *step, const char *calls)
{
	probe_fail(p, SIM_FAILED, "unused-destination",
		   "The application no longer does '%s' with %s to %s, as it did in the healthy "
		   "run.",
		   step, calls, p->work->number);
}

[[noreturn]] static void fail_burst(struct probe *p, const struct probe_burst *b)
{
	struct probe_outline o = { .text = "it had to wait" };

	if (first_stray(p)) {
		p->call = first_stray(p);
		probe_fail_work(p, "one of several simultaneous calls", true);
	}
	if (!is_reduced(p, b))
		fail_unused(p, first_unused(p, true), "simultaneous calls");
	if (b->unserved)
		probe_outline(p, b->unserved, &o);
	probe_fail(p, SIM_FAILED, "lost-capacity",
		   "The application takes only %u of the calls to %s at once, but took %u in the "
		   "healthy run (seen on another call: %s).",
		   b->peak, p->work->number, p->work->capacity, *o.text ? o.text : "nothing");
}

/* What is lost stays lost, whereas an application may free a port late or misjudge a race. */
static void check_capacity(struct probe *p)
{
	int64_t began = probe_now(p);
	struct probe_burst b;

	for (int tries = 1; !try_burst(p, &b); tries++) {
		if (tries > 1 && probe_expired(p, p->view.period.served_ns, p->recovery_ns))
			fail_burst(p, &b);
		probe_end_calls(p);
		probe_pause(p, PROBE_SETTLE_NS);
		if (p->view.changed_ns > began)
			probe_await_service(p);
	}
	probe_end_calls(p);
}

const struct sim_device *probe_missing_need(const struct probe *p)
{
	const struct probe_work *w = p->work;

	for (size_t i = 0; i < w->callers_n; i++)
		if (!probe_view_home(&p->view, w->callers[i]))
			return w->callers[i];
	for (size_t i = 0; i < w->needs_n; i++)
		if (!probe_view_home(&p->view, w->needs[i]))
			return w->needs[i];
	return NULL;
}

/* Returns whether the call had more repeated requests than any of the healthy run. */
static bool check_single(struct probe *p, int64_t watch_ns)
{
	probe_check_call(p, watch_ns);
	return probe_repeats(p->view.call) > p->work->repeats;
}

static void check_destinations(struct probe *p)
{
	int64_t began = probe_now(p);
	const char *step;

	for (json_int_t calls = 0; (step = first_unused(p, false)); calls++) {
		if (calls >= json_integer_value(json_object_get(p->work->uses, step)))
			fail_unused(p, step, "calls");
		if (probe_expired(p, began, SEARCH_NS)) {
			probe_unchecked(p, "There was no time to wait for '%s' on a call to %s.",
					step, p->work->number);
			return;
		}
		probe_check_call(p, 0);
	}
}

static void check_number(struct probe *p)
{
	const struct probe_work *w = p->work;
	const struct sim_device *missing = probe_missing_need(p);
	/* Its capacity is that of the agents, who have to answer for it to show. */
	const bool tracks_agents = w->agents && w->serves && !w->doubles;
	bool compares = json_object_size(w->forms), first = w == p->works, repeats;

	if (missing) {
		if (first)
			probe_check_call(p, 0);
		probe_unchecked(p,
				"The work on %s was not fully checked, because %s had no working "
				"CallManager.",
				w->number, missing->name);
		return;
	}
	repeats = check_single(p, first && compares ? p->pause_ns / 2 : 0);
	if (w->capacity && !tracks_agents)
		check_capacity(p);
	/* A repeated request can be the result of a race, but not on every call. */
	for (int i = 1; compares && i < SINGLE_CALLS && (repeats || i < 2); i++)
		repeats = check_single(p, 0) && repeats;
	if (compares && repeats)
		probe_fail(p, SIM_FAILED, "repeated-request",
			   "The application now repeats requests for each call to %s, as it would "
			   "with a second observer or provider.",
			   w->number);
	check_destinations(p);
	if (tracks_agents || (w->queue && (p->interrupted.ever || p->traffic.was_on)))
		probe_check_queue(p);
}

void probe_check_work(struct probe *p)
{
	for (p->work = p->works; p->work < p->works + p->works_n; p->work++) {
		check_number(p);
		json_object_clear(p->used);
	}
	p->work = p->works;
	probe_report_tolerated(p);
}
