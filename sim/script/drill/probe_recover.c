/* Judges what becomes of the calls that a fault interrupts. */
#include "sim/script/drill/probe.h"

#include <sys/param.h>

/* An agent whose phone is ringing answers this long after the fault: after a quick failover, and during
 * a slow one. */
#define ANSWER_NS (3 * PROBE_SECOND)

/* ---- the fault ----------------------------------------------------------------------- */

static bool has_several(const struct probe *p)
{
	return p->view.call > p->view.calls;
}

static bool is_working(const struct probe *p, unsigned callmanager)
{
	return callmanager > SDL_NODES_MAX || p->view.callmanagers & PROBE_NODE(callmanager);
}

static bool keeps_callmanagers(const struct probe *p, const struct probe_call *call)
{
	const struct call *model = ledger_call_of(call->traffic->ledger, call->entry);

	for (const struct call_party *party = model ? model->parties : NULL; party;
	     party = party->next)
		if (call_party_is_present(party) && party->node && !is_working(p, party->node))
			return false;
	return true;
}

static void interrupt(struct probe *p, struct probe_call *call)
{
	const struct probe_leg *leg = probe_call_leg(call);
	const enum probe_place place = probe_place_of(p, call);
	const bool at_agent = p->work->agents && place == PROBE_DELIVERED;
	struct probe_interruption *at = &call->at_fault;

	*at = (struct probe_interruption){
		.happened = leg || (at_agent && call->entry->stage != STAGE_GONE),
		.connected = leg && leg->connected,
		.queued = p->work->queue && has_several(p) && place == PROBE_WAITING,
		.finished = at_agent || probe_is_normal(p, call, has_several(p)),
		.acts_n = call->acts_n,
	};
	at->dependent = leg && p->work->actions && !at_agent &&
			!(leg->connected && leg->line->device->kind == SIM_PHONE);
	if (p->work->serves && (has_several(p) || !leg))
		at->survives = at->happened && keeps_callmanagers(p, call);
	else
		at->survives =
			leg && leg->line->callmanager && is_working(p, leg->line->callmanager);
	call->release = NULL;
	p->interrupted.now |= at->happened;
}

static void report_stages(struct probe *p)
{
	static const char *const names[] = { [STAGE_OFFERED] = "offered",
					     [STAGE_QUEUED] = "queued",
					     [STAGE_RINGING] = "ringing",
					     [STAGE_TALKING] = "talking",
					     [STAGE_HELD] = "held" };
	json_t *stages = json_object();

	for (enum caller_stage stage = STAGE_OFFERED; stage <= STAGE_HELD; stage++) {
		json_int_t n = 0;

		for (const struct probe_call *call = p->view.calls; call <= p->view.call; call++)
			n += call->dialed_ns && call->entry->stage == stage;
		if (n)
			json_object_set_new(stages, names[stage], json_integer(n));
	}
	probe_found(p, "stages", stages);
}

static bool loses_agents(const struct probe *p)
{
	for (const struct probe_phone *phone = p->view.phones; phone; phone = phone->hh.next)
		if (!phone->node && ledger_agent(p->people->ledger, phone->device->name))
			return true;
	return false;
}

void probe_interrupt(struct probe *p)
{
	p->interrupted.now = false;
	for (struct probe_call *call = p->view.calls; call <= p->view.call; call++)
		if (call->dialed_ns)
			interrupt(p, call);
		else
			call->at_fault = (struct probe_interruption){};
	if (p->interrupted.now)
		report_stages(p);
	p->interrupted.ever |= p->interrupted.now;
	p->interrupted.incarnation = p->view.program->incarnation;
	p->interrupted.agents_fail = loses_agents(p);
	p->interrupted.doubled = probe_doubled(p);
	traffic_answer_by(p->people, probe_now(p) + ANSWER_NS);
}

/* ---- the outage ---------------------------------------------------------------------- */

/* The last caller stays. */
void probe_one_leaves_unseen(struct probe *p, enum probe_place place)
{
	struct probe_call *call = probe_first_at(p, place);

	if (!call || call == p->view.call)
		return;
	probe_end_call(call);
	probe_pause(p, PROBE_RELEASE_NS);
}

static void place_unseen(struct probe *p, bool alone)
{
	probe_account(p);
	probe_place(p, alone ? p->work->callers[0] : probe_free_caller(p), alone);
	probe_give_keys(p, p->call);
	p->call->at_fault =
		(struct probe_interruption){ .happened = true,
					     .survives = true,
					     .unseen = true,
					     .queued = p->work->queue &&
						       (!alone || p->interrupted.agents_fail),
					     .dependent = p->work->actions };
	p->interrupted.ever = true;
}

void probe_arrive_unseen(struct probe *p, bool alone)
{
	if (alone)
		probe_hang_up(p);
	else if (!probe_free_caller(p))
		return;
	place_unseen(p, alone);
	probe_pause(p, PROBE_RELEASE_NS);
}

bool probe_begin_interrupted(struct probe *p)
{
	probe_hang_up(p);
	place_unseen(p, true);
	p->interrupted.now = true;
	p->people->answering = p->work->agents;
	while (!p->view.period.notice &&
	       !probe_expired(p, MAX(p->call->dialed_ns, p->call->key_ns), probe_patience_ns(p)))
		probe_tick(p);
	p->call->at_fault.connected = p->call->connected_ns;
	p->call->at_fault.finished = probe_place_of(p, p->call) == PROBE_DELIVERED;
	p->call->at_fault.acts_n = p->call->acts_n;
	if (p->view.period.notice)
		return true;
	probe_hang_up(p);
	probe_unchecked(p,
			"The application did not always make the requests that were to be lost.");
	return false;
}

/* ---- one call ------------------------------------------------------------------------ */

/* Whether the application may give a waiting caller up: after longer than the healthy run has seen one
 * wait, or for lack of agents. */
static bool is_overdue(const struct probe *p, const struct probe_call *call)
{
	return p->interrupted.agents_fail ||
	       call->last_action_ns - call->dialed_ns >= p->work->waits_ns * 3 / 4;
}

static bool is_dropped(const struct probe *p, const struct probe_call *call)
{
	const int64_t kept_ns = call->dropped_ns - call->connected_ns;

	if (!call->snapshot_ns || call->dropped_ns < call->snapshot_ns)
		return false;
	/* A newcomer may be turned away while there are other callers. */
	if (call->at_fault.unseen && has_several(p))
		return false;
	if (call->at_fault.queued)
		return !is_overdue(p, call);
	if (p->work->agents && call->entry->served_ns)
		return ledger_outcome(call->traffic->ledger, call->entry) == CALLER_DROPPED;
	if (!call->at_fault.connected)
		return probe_is_dropped(p);
	if (kept_ns < p->keeps_ns * 3 / 4 - PROBE_RELEASE_NS)
		return true;
	return probe_is_dropped(p) && call->dropped_ns - call->snapshot_ns < PROBE_SETTLE_NS;
}

/* Whether the application has ended the call, or passed it on, since the fault. */
static bool is_given_up(const struct probe_call *call)
{
	const unsigned ends = PROBE_DROPS | PROBE_TRANSFER | PROBE_PARK;

	for (size_t i = call->at_fault.acts_n; i < call->acts_n; i++)
		if (call->acts[i].done && call->acts[i].action & ends)
			return true;
	return false;
}

/* The call has left the application, which did not end it or pass it on. */
static void judge_loss(struct probe *p)
{
	struct probe_call *call = p->call;
	const struct caller *c = call->entry;
	const int64_t left_ns = c->diverted_ns ? c->diverted_ns : c->ended_ns;
	const bool released = call->release && (!left_ns || call->release_ns <= left_ns);
	const bool restarted =
		probe_is_restarted(p) && p->view.program->incarnation != p->interrupted.incarnation;

	if (released && !restarted) {
		probe_count_loss(p, call, NULL);
		probe_fail(p, SIM_FAILED, "released-call",
			   "The application %s, and lost a call that had survived the fault "
			   "(APF-03). A provider and devices that are left open recover with their "
			   "calls (CTF-03).",
			   call->release);
	}
	if (ledger_outcome(call->traffic->ledger, c) == CALLER_STRANDED)
		return;
	if (p->interrupted.agents_fail)
		probe_count_loss(p, call, "CMF-12");
	else
		probe_count_loss(p, call, released ? "APF-03" : "CTF-09");
}

/* The first destination that is not normal. Nobody knows how far an interrupted series of digits has
 * come, and a menu or queue may repeat its prompt. */
static const struct probe_step *wrong_step(const struct probe *p, struct probe_outline *o)
{
	const struct probe_interruption *at = &p->call->at_fault;

	probe_outline(p, p->call, o);
	for (size_t i = 0; (at->connected || at->queued) && i < o->steps_n; i++)
		if (o->steps[i].action == PROBE_DTMF)
			o->steps[i] = o->steps[--o->steps_n];
	return probe_wrong_step(p, o, true);
}

/* With a call that has lasted longer than any of the sample, it may have timers that were never seen. */
static bool is_other_work(const struct probe *p, const struct probe_call *call)
{
	const struct probe_interruption *at = &call->at_fault;
	const bool familiar = call->last_action_ns < call->connected_ns + p->keeps_ns * 3 / 4;
	struct probe_outline o;
	const struct probe_step *wrong = wrong_step(p, &o);

	if (call->acts_n == at->acts_n || probe_is_normal(p, call, true))
		return false;
	if (at->queued)
		return wrong && !is_overdue(p, call);
	if (!at->connected)
		return wrong || (probe_place_of(p, call) == PROBE_DELIVERED && !p->work->agents);
	if (*p->work->keys && !call->key_ns && is_given_up(call))
		return false; /* the menu has timed out */
	if (wrong && (familiar || probe_is_usual(p, wrong->action)))
		return true;
	return at->finished && familiar && !call->entry->served_ns;
}

static bool is_lost(const struct probe *p, const struct probe_call *call)
{
	const enum probe_place place = probe_place_of(p, call);

	if (place == PROBE_WAITING || is_given_up(call) || !call->at_fault.dependent)
		return false;
	if (place == PROBE_AWAY)
		return true;
	return !p->work->agents && call->at_fault.connected && !probe_call_leg(call) &&
	       (call->release || !call->snapshot_ns);
}

static void check_doubling(struct probe *p)
{
	const struct ledger *l = p->people->ledger;

	/* A call that rang at an agent who has failed is rightly offered again. */
	if (p->work->doubles || !p->work->serves || p->interrupted.agents_fail)
		return;
	if (probe_doubled(p) == p->interrupted.doubled)
		return;
	for (const struct probe_call *call = p->view.calls; call <= p->view.call; call++)
		if (call->entry->offered_twice)
			probe_fail(
				p, SIM_FAILED, "offered-twice",
				"After the failover, the application took the call of caller %u "
				"from an agent and offered it to another. A snapshot also has the "
				"calls that are already ringing or talking (CTF-03).",
				call->entry->id);
	for (const struct ledger_agent *a = l->agents; a; a = a->hh.next)
		if (a->doubled && a->person == p->work->agents)
			probe_fail(
				p, SIM_FAILED, "offered-twice",
				"After the failover, the application sent a caller to %s, which "
				"still had a call. It regards as free what the snapshot reports as "
				"busy (CTF-03).",
				ledger_label(l, a->name));
}

/* Judges p->call, which is about to end or has waited too long. */
static void judge_call(struct probe *p)
{
	struct probe_call *call = p->call;

	check_doubling(p);
	if (!call->at_fault.survives)
		return;
	if (call->preserved) {
		if (!probe_call_leg(call))
			probe_count_loss(p, call, "CAL-04");
		return;
	}
	if (is_dropped(p, call)) {
		probe_count_loss(p, call, NULL);
		probe_fail(p, SIM_FAILED, "dropped-call",
			   "The application disconnected a call that had survived the failover. "
			   "Calls continue while the provider is out of service (CTF-07).");
	}
	if (json_object_size(p->work->forms) && is_other_work(p, call))
		probe_fail_work(p, "the interrupted call", true);
	if (is_lost(p, call))
		judge_loss(p);
}

/* ---- all calls ----------------------------------------------------------------------- */

/* A phone with a preserved call does not fail over until it hangs up (CMF-14). Returns whether any call
 * is left. */
static bool end_lost_calls(struct probe *p)
{
	bool left = false;

	for (const struct probe_call *call = p->view.calls; call <= p->view.call; call++)
		left |= call->dialed_ns && call->at_fault.survives;
	for (size_t i = (size_t)(p->view.call - p->view.calls) + 1; left && i-- > 0;)
		if (!p->view.calls[i].at_fault.survives)
			probe_end_call(&p->view.calls[i]);
	if (!left)
		probe_hang_up(p);
	return left;
}

static void count_lost_calls(struct probe *p)
{
	for (size_t i = (size_t)(p->view.call - p->view.calls) + 1; i-- > 0;) {
		struct probe_call *call = &p->view.calls[i];
		const bool talked = call->at_fault.connected || call->entry->served_ns;

		if (call->dialed_ns && call->at_fault.happened && !call->at_fault.survives)
			probe_count_loss(p, call, talked ? "CAL-05" : "CAL-03");
	}
}

static void judge_calls(struct probe *p)
{
	for (struct probe_call *call = p->view.calls; call <= p->view.call; call++)
		probe_give_keys(p, call);
	/* With a full queue, the application must do nothing. */
	if (p->work->queue && has_several(p))
		probe_pause(p, p->work->answer_ns);
	probe_serve_callers(p, judge_call);
}

void probe_recover(struct probe *p)
{
	const bool interrupted = p->interrupted.now || p->view.call->at_fault.unseen;
	bool left;

	p->people->answering = p->work->agents;
	if (interrupted)
		count_lost_calls(p);
	probe_await_servers(p);
	probe_await_detection(p);
	left = end_lost_calls(p);
	probe_await_service(p);
	if (left && !p->interrupted.unjudged)
		judge_calls(p);
	probe_hang_up(p);
	p->call = p->view.call;
	/* The application may finish its work on a call before it takes another one. */
	while (interrupted && !probe_is_normal(p, p->call, true) &&
	       !probe_expired(p, p->view.period.served_ns, p->work->takes_ns + PROBE_SETTLE_NS))
		probe_tick(p);
	if (interrupted) {
		probe_pause(p, PROBE_RELEASE_NS);
		probe_rest(p);
		probe_await_service(p);
	}
}
