/* Judges what becomes of the call that a fault interrupts. */
#include "sim/script/drill/probe.h"

/* requirement: the one that makes the loss unavoidable; NULL = the application is to blame. */
static void count_loss(struct probe *p, const char *requirement)
{
	probe_found(p, "calls_lost", json_integer(p->lost + 1));
	probe_found(p, "required_by", requirement ? json_string(requirement) : json_null());
}

[[noreturn]] static void fail_dropped(struct probe *p)
{
	count_loss(p, NULL);
	probe_fail(p, SIM_FAILED, "dropped-call",
		   "The application disconnected a call that had survived the failover. Calls "
		   "continue while the provider is out of service (CTF-07).");
}

/* The call has left the application, which did not end it or pass it on. */
static void judge_loss(struct probe *p)
{
	const struct probe_view *v = &p->view;

	if (!v->period.release ||
	    (probe_is_restarted(p) && v->program->incarnation != p->interrupted.incarnation)) {
		count_loss(p, v->period.release ? "APF-03" : "CTF-09");
		return;
	}
	count_loss(p, NULL);
	probe_fail(p, SIM_FAILED, "released-call",
		   "The application %s, and lost a call that had survived the fault (APF-03). A "
		   "provider and devices that are left open recover with their calls (CTF-03).",
		   v->period.release);
}

/* What the application does with a connected call unprompted. It may have timers that were never seen. */
static void judge_continuation(struct probe *p)
{
	const struct probe_call *call = p->view.call;
	int64_t known_ns = call->connected_ns + p->keeps_ns * 3 / 4;
	const struct probe_step *wrong;
	struct probe_outline o;

	while (!p->interrupted.finished && probe_call_leg(call) &&
	       !probe_is_normal(p, call, true) &&
	       !probe_expired(p, call->snapshot_ns, p->work->takes_ns + PROBE_SETTLE_NS))
		probe_tick(p);
	if (probe_is_normal(p, call, true))
		return;
	probe_outline(p, call, &o);
	wrong = probe_wrong_step(p, &o, true);
	/* It cannot know how far an interrupted series of digits has come, and may start again. */
	if (wrong && wrong->action != PROBE_DTMF &&
	    (probe_is_usual(p, wrong->action) || call->last_action_ns < known_ns))
		probe_fail_work(p, "the interrupted call", true);
	if (p->interrupted.finished && call->last_action_ns < known_ns && !p->answered)
		probe_fail_work(p, "the interrupted call", true);
	if (!probe_is_handled(p, call) && probe_call_leg(call))
		probe_unchecked(p,
				"The application kept the connected call, but did not finish its "
				"work on it after the failover. That does not fail a row.");
}

/* The caller goes on in the menu, unless that has timed out. */
static void judge_menu(struct probe *p)
{
	struct probe_call *call = p->view.call;
	const struct probe_step *wrong;
	struct probe_outline o;

	for (size_t i = p->interrupted.acts_n; i < call->acts_n; i++)
		if (call->acts[i].action & (PROBE_HANGUP | PROBE_TRANSFER | PROBE_PARK)) {
			probe_unchecked(p, "The application gave the connected call up before the "
					   "caller could press keys.");
			return;
		}
	call->keys = p->work->keys;
	if (probe_await_work(p, probe_now(p), 0, true))
		return;
	probe_outline(p, call, &o);
	wrong = probe_wrong_step(p, &o, true);
	/* A menu may repeat its prompt. */
	for (size_t i = 0; wrong && wrong->action == PROBE_DTMF && i < o.steps_n; i++)
		if (o.steps[i].action == PROBE_DTMF) {
			o.steps[i] = o.steps[--o.steps_n];
			wrong = probe_wrong_step(p, &o, true);
		}
	if (wrong)
		probe_fail_work(p, "the interrupted call", true);
	if (!probe_is_handled(p, call))
		probe_fail(
			p, SIM_FAILED, "ignored-snapshot",
			"A call was still connected after the failover, but the application did "
			"not react to the keys %s as in the healthy run. It must take up the calls "
			"of the snapshot (CTF-03).",
			p->work->keys);
}

static void judge_connected(struct probe *p)
{
	const struct probe_call *call = p->view.call;
	bool early = call->dropped_ns - call->connected_ns < p->keeps_ns * 3 / 4 - PROBE_RELEASE_NS;
	bool prompted =
		probe_is_dropped(p) && call->dropped_ns - call->snapshot_ns < PROBE_SETTLE_NS;

	if (call->preserved) {
		if (!probe_call_leg(call))
			count_loss(p, "CAL-04");
		return;
	}
	if (call->snapshot_ns && call->dropped_ns >= call->snapshot_ns && (early || prompted))
		fail_dropped(p);
	if (!probe_call_leg(p->view.call) &&
	    !(call->requested & p->work->actions & (PROBE_HANGUP | PROBE_TRANSFER | PROBE_PARK)) &&
	    (p->view.period.release || !call->snapshot_ns))
		judge_loss(p);
	else if (call->snapshot_ns && json_object_size(p->work->forms) && *p->work->keys)
		judge_menu(p);
	else if (call->snapshot_ns && json_object_size(p->work->forms))
		judge_continuation(p);
}

static void judge_ringing(struct probe *p)
{
	const struct probe_call *call = p->view.call;
	char normal[PROBE_TEXT_SIZE];
	struct probe_outline outline;
	int64_t since_ns = call->snapshot_ns ? call->snapshot_ns : call->offered_ns;
	bool handled = probe_await_actions(p, since_ns), gone;
	int64_t needed_ns = call->done & PROBE_ACCEPT ? p->work->takes_ns : p->reacts_ns;

	if (call->snapshot_ns && probe_is_dropped(p))
		fail_dropped(p);
	if (handled && probe_await_work(p, since_ns, 0, true))
		return;
	probe_outline(p, call, &outline);
	if (handled || probe_wrong_step(p, &outline, true))
		probe_fail_work(p, "the interrupted call", true);
	probe_check_load(p);
	if (probe_call_leg(p->view.call) && probe_starts_over(p, p->view.changed_ns)) {
		probe_await_service(p);
		if (probe_await_actions(p, call->snapshot_ns))
			return;
	}
	gone = !probe_call_leg(p->view.call);
	if (gone && (p->view.period.release || !call->snapshot_ns ||
		     call->left_ns - call->snapshot_ns < needed_ns + PROBE_SETTLE_NS)) {
		judge_loss(p);
	} else {
		count_loss(p, NULL);
		probe_fail(p, SIM_FAILED, "ignored-snapshot",
			   "A call was still ringing after the failover, but the application did "
			   "not handle it (expected: %s). It must act on the calls of the snapshot "
			   "(CTF-03), even if an earlier request for them failed. It may also be "
			   "blocked in an event handler.",
			   probe_actions_text(p->work->actions, normal));
	}
}

void probe_leave_unseen(struct probe *p)
{
	p->interrupted.unseen = true;
	probe_hang_up(p);
}

void probe_arrive_unseen(struct probe *p)
{
	probe_hang_up(p);
	probe_place(p, p->work->callers[0], true);
	p->view.call->keys = p->work->keys;
	p->interrupted.unseen = true;
	p->interrupted.dependent = p->work->actions;
	probe_pause(p, PROBE_RELEASE_NS);
}

static void judge_arrival(struct probe *p)
{
	if (probe_await_offer(p, PROBE_SETTLE_NS))
		judge_ringing(p);
	else
		judge_loss(p);
}

static void judge_queue(struct probe *p)
{
	const struct probe_work *w = p->work;
	uint32_t waiting = p->interrupted.waiting;

	if (probe_serves_queue(p, waiting, 2 * w->takes_ns + w->rests_ns + p->pause_ns))
		return;
	if (!(probe_waiting(p) & waiting)) {
		judge_loss(p);
		return;
	}
	count_loss(p, NULL);
	probe_fail(p, SIM_FAILED, "ignored-snapshot",
		   "Calls were waiting in the application's queue during the failover, but it did "
		   "not take one when the other calls ended. It must put the calls of the snapshot "
		   "back into its queue (CTF-03).");
}

void probe_recover(struct probe *p)
{
	unsigned callmanager = p->interrupted.callmanager;
	bool unseen = p->interrupted.unseen;
	bool survives = unseen || p->view.callmanagers & PROBE_NODE(callmanager);

	if (callmanager && !survives)
		count_loss(p, p->interrupted.connected ? "CAL-05" : "CAL-03");
	probe_await_servers(p);
	probe_await_detection(p);
	/* A phone with a preserved call does not fail over until it hangs up (CMF-14). */
	if (!survives)
		probe_hang_up(p);
	probe_await_service(p);
	if (survives && p->interrupted.waiting)
		judge_queue(p);
	else if (p->interrupted.burst)
		probe_hang_up(p);
	else if (unseen && p->view.call->dialed_ns)
		judge_arrival(p);
	else if (survives && !unseen && p->interrupted.connected)
		judge_connected(p);
	else if (survives && !unseen)
		judge_ringing(p);
	probe_hang_up(p);
	/* The application may finish its work on the call before it takes another one. */
	while ((callmanager || unseen) && !probe_is_normal(p, p->view.call, true) &&
	       !probe_expired(p, p->view.period.served_ns, p->work->takes_ns + PROBE_SETTLE_NS))
		probe_tick(p);
	if (callmanager || unseen)
		probe_pause(p, p->work->rests_ns + PROBE_RELEASE_NS);
	if (survives)
		probe_await_service(p);
}
