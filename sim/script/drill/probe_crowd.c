/* Callers who stay on the line until they are served: bringing them to every stage, and serving them. */
#include "sim/script/drill/probe.h"

#include <string.h>
#include <sys/param.h>

#define CROWD_WITHOUT_QUEUE 4
/* The agent whose phone is left ringing answers at the latest this long after it began. */
#define RINGING_MAX_NS (60 * PROBE_SECOND)
#define ANSWERS_NS     (4 * PROBE_SECOND)

/* ---- where they are ------------------------------------------------------------------ */

enum probe_place probe_place_of(const struct probe *p, const struct probe_call *call)
{
	const struct caller *c = call->entry;
	const bool at_agent = !c->diverted_ns && (c->served_ns || c->stage == STAGE_RINGING);

	if (p->work->agents ? at_agent : probe_is_handled(p, call))
		return PROBE_DELIVERED;
	return c->stage == STAGE_GONE || c->diverted_ns ? PROBE_AWAY : PROBE_WAITING;
}

struct probe_call *probe_first_at(struct probe *p, enum probe_place place)
{
	for (struct probe_call *call = p->view.calls; call <= p->view.call; call++)
		if (call->dialed_ns && probe_place_of(p, call) == place)
			return call;
	return NULL;
}

unsigned probe_count_at(const struct probe *p, enum probe_place place)
{
	unsigned n = 0;

	for (const struct probe_call *call = p->view.calls; call <= p->view.call; call++)
		n += call->dialed_ns && probe_place_of(p, call) == place;
	return n;
}

static bool is_calling(const struct probe *p, const struct sim_device *caller)
{
	for (const struct probe_call *call = p->view.calls; call <= p->view.call; call++)
		if (call->dialed_ns && call->caller == caller)
			return true;
	return false;
}

/* It prefers one whose number the application has not seen yet. */
const struct sim_device *probe_free_caller(const struct probe *p)
{
	const struct probe_work *w = p->work;
	const size_t placed = (size_t)(p->view.call - p->view.calls) + 1;

	for (size_t i = 0; i < w->callers_n && placed < PROBE_CALLS_MAX; i++) {
		const struct sim_device *caller = w->callers[(placed + i) % w->callers_n];

		if (!is_calling(p, caller) && (probe_view_is_outside(&p->view, caller) ||
					       !ledger_agent(p->people->ledger, caller->name)))
			return caller;
	}
	return NULL;
}

unsigned probe_doubled(const struct probe *p)
{
	const struct ledger *l = p->people->ledger;
	unsigned n = 0;

	for (const struct ledger_agent *agent = l->agents; agent; agent = agent->hh.next)
		n += agent->person == p->work->agents ? agent->doubled : 0;
	for (size_t i = 0; i < l->callers_n; i++)
		n += l->callers[i]->offered_twice;
	return n;
}

/* ---- waiting ------------------------------------------------------------------------- */

int64_t probe_patience_ns(const struct probe *p)
{
	const struct probe_work *w = p->work;

	return 2 * MAX(w->takes_ns, w->answer_ns) + w->rests_ns + p->pause_ns + p->recovery_ns;
}

/* The time that callers spend on their keys does not count. */
static int64_t last_key_ns(const struct probe *p, int64_t since_ns)
{
	for (const struct probe_call *call = p->view.calls; call <= p->view.call; call++)
		since_ns = MAX(since_ns, call->key_ns);
	return since_ns;
}

bool probe_await_turn(struct probe *p, int64_t patience_ns)
{
	const unsigned waiting = probe_count_at(p, PROBE_WAITING);
	const int64_t since = probe_now(p);

	while (probe_count_at(p, PROBE_WAITING) >= waiting) {
		if (probe_expired(p, last_key_ns(p, since), patience_ns))
			return false;
		probe_tick(p);
	}
	return true;
}

static bool is_settled(const struct probe *p, const struct probe_call *call)
{
	if (!call->dialed_ns || probe_place_of(p, call) != PROBE_DELIVERED)
		return true;
	return p->work->agents ? call->entry->stage != STAGE_RINGING : probe_is_quiet(p, call);
}

/* An agent who has a call does not answer the next. */
void probe_await_answers(struct probe *p)
{
	const int64_t since = probe_now(p);
	const int64_t limit_ns = p->work->doubles ? PROBE_SETTLE_NS / 2 : ANSWERS_NS;

	for (const struct probe_call *call = p->view.calls; call <= p->view.call; call++)
		while (!is_settled(p, call) && !probe_expired(p, since, limit_ns))
			probe_tick(p);
}

/* ---- arriving ------------------------------------------------------------------------ */

static bool add_delivered(struct probe *p, bool first, int64_t patience_ns)
{
	int64_t since;

	if (first) {
		probe_account(p);
		p->people->answering = p->work->agents;
		sim_host_pace_begin(p->e->host, &p->pace);
	}
	probe_place(p, first ? p->work->callers[0] : probe_free_caller(p), first);
	probe_give_keys(p, p->call);
	probe_await_offer(p, PROBE_SETTLE_NS);
	since = probe_now(p);
	while (probe_place_of(p, p->call) == PROBE_WAITING &&
	       !probe_expired(p, last_key_ns(p, since), patience_ns))
		probe_tick(p);
	return probe_place_of(p, p->call) == PROBE_DELIVERED;
}

bool probe_add_served(struct probe *p, bool first, int64_t patience_ns)
{
	const bool delivered = add_delivered(p, first, patience_ns);

	probe_await_answers(p);
	return delivered;
}

void probe_add_waiting(struct probe *p, bool with_keys)
{
	probe_add_call(p, probe_free_caller(p), false);
	if (!with_keys)
		return;
	probe_give_keys(p, p->call);
	while (!probe_is_quiet(p, p->call) && !probe_is_over(p, p->call->dialed_ns))
		probe_tick(p);
}

/* Of an application that has room. */
static int64_t delivery_ns(const struct probe *p)
{
	return 2 * MAX(p->work->takes_ns, p->work->answer_ns) + p->work->rests_ns + p->pause_ns;
}

/* Its agent is slow, or holds the call. */
static void add_at_stage(struct probe *p, bool first, enum caller_stage stage)
{
	struct traffic *t = p->people;
	const int64_t usual_ns = t->plan.answer_ns;
	const struct sim_device *phone;

	if (stage == STAGE_RINGING)
		t->plan.answer_ns = RINGING_MAX_NS;
	add_delivered(p, first,
		      stage == STAGE_RINGING && p->work->actions & PROBE_CONSULT
			      ? p->work->answer_ns + PROBE_SETTLE_NS
			      : delivery_ns(p));
	t->plan.answer_ns = usual_ns;
	if (stage == STAGE_RINGING)
		return;
	probe_await_answers(p);
	if (stage != STAGE_HELD || p->call->entry->stage != STAGE_TALKING)
		return;
	phone = sim_topology_device(p->topology, p->call->entry->at);
	probe_pause(p, PROBE_MOMENT_NS);
	if (phone && sim_device_simulated(phone))
		traffic_press_at(t, p->call->entry, "hold");
}

static enum caller_stage stage_of(const struct probe *p, unsigned i, unsigned served, bool holds)
{
	if (!p->work->agents)
		return STAGE_TALKING;
	if (i && i == served - 1)
		return STAGE_RINGING;
	return (i == 0) == holds && i < 2 ? STAGE_HELD : STAGE_TALKING;
}

/* Whether the last caller is left in the middle of the application's own work, before its keys. */
static bool ends_in_work(const struct probe_work *w)
{
	return w->actions & PROBE_ANSWER && (*w->keys || !w->agents);
}

void probe_begin_crowd(struct probe *p, bool full, bool holds)
{
	const struct probe_work *w = p->work;
	const unsigned queued = MIN(w->queue, PROBE_QUEUED);
	const unsigned room = queued || full ? w->serves : MIN(w->serves, CROWD_WITHOUT_QUEUE);
	const unsigned served = !queued && ends_in_work(w) ? room - 1 : room;

	if (!served) {
		probe_begin_call(p, true);
		p->people->answering = w->agents;
		return;
	}
	for (unsigned i = 0; i < served && (!i || probe_free_caller(p)); i++) {
		add_at_stage(p, i == 0, stage_of(p, i, served, holds));
		if (!i && probe_place_of(p, p->call) != PROBE_DELIVERED)
			probe_fail_call(p);
		/* An application that does not track its agents can choose a busy one. */
		if (probe_place_of(p, p->call) == PROBE_AWAY || probe_is_bounced(p->call))
			probe_end_call(p->call);
	}
	for (unsigned left = room + queued - served; left && probe_free_caller(p); left--) {
		probe_add_waiting(p, left > 1);
		if (probe_place_of(p, p->call) == PROBE_AWAY)
			probe_end_call(p->call);
	}
	probe_pause(p, PROBE_RELEASE_NS / 2); /* for the media to start */
	if (queued && !probe_first_at(p, PROBE_WAITING))
		probe_unchecked(p, "No call was waiting in the application's queue at the fault.");
}

void probe_fill_agents(struct probe *p)
{
	for (unsigned i = 0; i < p->work->serves && (!i || probe_free_caller(p)); i++)
		probe_add_served(p, i == 0, delivery_ns(p));
}

/* ---- serving ------------------------------------------------------------------------- */

/* Whether the application could take another caller. */
static bool has_room(const struct probe *p)
{
	unsigned serving = 0;

	for (const struct probe_call *call = p->view.calls; call <= p->view.call; call++)
		serving += call->dialed_ns && call->entry->stage != STAGE_GONE &&
			   probe_place_of(p, call) == PROBE_DELIVERED;
	return !p->work->queue || serving < p->work->serves;
}

/* An application may disregard the recovery of its provider, and log in again after a delay. */
static bool await_progress(struct probe *p)
{
	const int64_t since = probe_now(p);

	if (probe_await_turn(p, probe_patience_ns(p)))
		return true;
	probe_check_load(p);
	if (!probe_starts_over(p, since))
		return false;
	probe_await_service(p);
	return !probe_first_at(p, PROBE_WAITING) || probe_await_turn(p, probe_patience_ns(p));
}

static void finish(struct probe *p, struct probe_call *call, void (*judge)(struct probe *p))
{
	p->call = call;
	if (judge)
		judge(p);
	if (ledger_outcome(p->people->ledger, call->entry) == CALLER_STRANDED)
		probe_fail_stranded(p);
	probe_end_call(call);
}

/* A caller has waited in vain. Returns only if the application is not to blame. */
static void judge_stall(struct probe *p, void (*judge)(struct probe *p))
{
	struct ledger *l = p->people->ledger;
	struct probe_call *first = probe_first_at(p, PROBE_WAITING);

	p->call = first;
	if (judge)
		judge(p);
	/* Without a queue, a busy destination is the end of a call in the healthy run too. */
	if (p->work->agents && !p->work->queue && probe_is_bounced(first) &&
	    probe_first_at(p, PROBE_DELIVERED)) {
		probe_end_call(first);
		return;
	}
	for (struct probe_call *call = first; call <= p->view.call; call++)
		if (call->dialed_ns && probe_place_of(p, call) == PROBE_WAITING)
			ledger_strands(l, call->entry);
	if (first->entry->stranded_ns || !probe_missing_need(p))
		probe_fail_stranded(p);
	probe_unchecked(p, "A caller was not served, because %s had no working CallManager.",
			probe_missing_need(p)->name);
	probe_end_call(first);
}

void probe_serve_callers(struct probe *p, void (*judge)(struct probe *p))
{
	struct probe_call *call;

	while (probe_first_at(p, PROBE_WAITING)) {
		probe_await_answers(p);
		if (!probe_first_at(p, PROBE_WAITING))
			break;
		if (!has_room(p))
			finish(p, probe_first_at(p, PROBE_DELIVERED), judge);
		else if (!await_progress(p))
			judge_stall(p, judge);
	}
	probe_await_answers(p);
	while ((call = probe_first_at(p, PROBE_AWAY)))
		finish(p, call, judge);
	/* The latest first, for the sake of those that ring at a busy agent. */
	for (size_t i = (size_t)(p->view.call - p->view.calls) + 1; i-- > 0;)
		if (p->view.calls[i].dialed_ns)
			finish(p, &p->view.calls[i], judge);
	probe_pause(p, PROBE_RELEASE_NS);
}

/* Returns the number of callers that the application has taken. */
static unsigned fill_queue(struct probe *p)
{
	const struct probe_work *w = p->work;

	probe_fill_agents(p);
	for (unsigned i = 0; i < w->queue && probe_free_caller(p); i++)
		probe_add_waiting(p, true);
	probe_pause(p, PROBE_RELEASE_NS);
	return probe_count_at(p, PROBE_WAITING) +
	       MIN(probe_count_at(p, PROBE_DELIVERED), w->serves);
}

void probe_check_queue(struct probe *p)
{
	const struct probe_work *w = p->work;
	unsigned taken;

	for (int tries = 1; (taken = fill_queue(p)) < w->serves + w->queue; tries++) {
		/* Nobody has been turned away or sent to an overflow, so there were too few callers. */
		if (!probe_first_at(p, PROBE_AWAY) &&
		    (has_room(p) || probe_count_at(p, PROBE_DELIVERED) == w->serves))
			break;
		if (tries > 1 && probe_expired(p, p->view.period.served_ns, p->recovery_ns))
			probe_fail(p, SIM_FAILED, "lost-capacity",
				   "The application serves or queues only %u callers to %s at "
				   "once, but "
				   "took %u in the healthy run.",
				   taken, w->number, w->serves + w->queue);
		probe_end_calls(p);
		probe_pause(p, PROBE_SETTLE_NS);
	}
	probe_serve_callers(p, NULL);
	probe_end_calls(p);
}
