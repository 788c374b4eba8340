/* Probe calls: placing them, and judging what the application does with them. */
#include "sim/script/probe/probe.h"

#include <string.h>

#define RELEASE_NS (PROBE_SECOND / 5)
/* The link that holds a request back can time out after two seconds. */
#define REQUEST_NS (PROBE_SECOND * 5 / 4)

static void press(struct probe *p, const char *phone, const char *key, const char *number)
{
	struct sim_error err = { 0 };
	struct sim_call call = { .verb = sim_verb(SIM_ON_PHONE, key),
				 .host = p->e->host,
				 .subject = phone,
				 .args = { number },
				 .out = stdout,
				 .err = &err };

	if (sim_verb_run(&call) < 0)
		engine_raise_error(p->e->L, &err);
}

bool probe_dial(struct probe *p)
{
	struct probe_call *call = &p->view.call;
	int64_t dialing_ns = param_ns(&p->params, PARAM_T302_TIMER) + PROBE_SETTLE_NS;

	if (!p->view.caller)
		engine_raise(p->e->L, SIM_USAGE, "probe: give a caller, or use learn first");
	*call = (struct probe_call){ .dialed_ns = probe_now(p) };
	p->view.refused = NULL;
	press(p, p->view.caller->name, "call", p->number);
	while (!call->offered_ns &&
	       !(call->routed_ns ? probe_expired(p, call->routed_ns, PROBE_SETTLE_NS)
				 : probe_expired(p, call->dialed_ns, dialing_ns)))
		probe_tick(p);
	return call->offered_ns;
}

static bool is_handled(const struct probe *p)
{
	return p->view.call.offered_ns && !(p->actions & ~p->view.call.done);
}

/* Whether the application has ended a call that it normally keeps. */
static bool is_dropped(const struct probe *p)
{
	return p->view.call.requested & PROBE_DROPS & ~p->actions;
}

static bool is_over(const struct probe *p, int64_t since_ns)
{
	return probe_expired(p, since_ns, 2 * p->takes_ns + p->pause_ns) ||
	       (!probe_view_leg(&p->view) &&
		probe_expired(p, p->view.call.left_ns, PROBE_SETTLE_NS));
}

bool probe_await_actions(struct probe *p, int64_t since_ns)
{
	while (!is_handled(p) && !is_over(p, since_ns))
		probe_tick(p);
	return is_handled(p);
}

bool probe_connect(struct probe *p)
{
	const struct probe_call *call = &p->view.call;

	for (int64_t since = probe_now(p);
	     !call->caller_connected && !probe_expired(p, since, PROBE_SETTLE_NS); probe_tick(p))
		if (call->ringing && !p->answered && !(p->actions & PROBE_ANSWER)) {
			p->answered = call->ringing;
			press(p, p->answered, "answer", NULL);
		}
	return call->caller_connected;
}

void probe_hang_up(struct probe *p)
{
	if (!p->view.call.dialed_ns)
		return;
	p->view.call.dialed_ns = 0;
	p->interrupted.dependent = false;
	press(p, p->view.caller->name, "hangup", NULL);
	if (p->answered)
		press(p, p->answered, "hangup", NULL);
	p->answered = NULL;
	probe_pause(p, RELEASE_NS);
}

/* ---- new calls ----------------------------------------------------------------------- */

/* A call cannot be sent to a device that has no working CallManager. */
static void check_destination(struct probe *p)
{
	for (size_t i = 0; i < p->topology->devices_n; i++) {
		const struct sim_device *d = &p->devices[i];

		for (size_t k = 0; k < d->lines_n; k++)
			if (!strcmp(d->lines[k].dn, p->view.call.destination) &&
			    !probe_view_home(&p->view, d))
				probe_fail(p, SIM_UNKNOWN, "cluster",
					   "The application sends calls to %s, which has no backup "
					   "CallManager in this configuration.",
					   d->name);
	}
}

__attribute__((noreturn)) static void fail_call(struct probe *p)
{
	const struct probe_view *v = &p->view;
	char normal[PROBE_TEXT_SIZE], done[PROBE_TEXT_SIZE], refusal[PROBE_TEXT_SIZE], what[500];

	if (!v->call.offered_ns)
		probe_fail(p, SIM_FAILED, "unreachable",
			   "A call to %s did not reach the application, although its lines are "
			   "open. It has unregistered or forwarded the line, or is blocked in an "
			   "event handler.",
			   p->number);
	check_destination(p);
	snprintf(what, sizeof(what),
		 "The application did not handle a new call (expected: %s; seen: %s).%s",
		 p->actions ? probe_actions_text(p->actions, normal) : "nothing",
		 v->call.done ? probe_actions_text(v->call.done, done) : "nothing",
		 probe_refusal_text(p, refusal));
	if (!p->faulted)
		probe_fail(p, SIM_FAILED, "ignored", "%s No fault had been injected yet.", what);
	if (v->program->incarnation > 1)
		probe_fail(p, SIM_FAILED, "no-restart",
			   "%s Look for state that its previous process left behind.", what);
	if (p->interrupted.callmanager)
		probe_fail(p, SIM_FAILED, "stale-call",
			   "%s It is probably still busy with the call that the fault interrupted. "
			   "Release a call's state however the call, or its observation, ends.",
			   what);
	probe_fail(p, SIM_FAILED, "not-resumed",
		   "%s It probably stopped when %s and did not resume on the in-service events "
		   "(CMF-06), or is blocked in an event handler.",
		   what, v->period.notice ? v->period.notice : "no CallManager was available");
}

/* A request that is first sent after the failover would hide that the snapshot is ignored. */
static void await_request(struct probe *p)
{
	const struct probe_call *call = &p->view.call;
	bool late;

	while (p->actions && !call->first_action_ns && probe_now(p) - call->offered_ns < REQUEST_NS)
		probe_tick(p);
	late = p->actions && !call->first_action_ns;
	if (late || p->view.period.disturbed)
		probe_check_load(p);
	if (late && p->reacts_ns < PROBE_SETTLE_NS) {
		p->e->run->blame = SIM_BLAME_OVERLOAD;
		probe_fail(p, SIM_UNKNOWN, "overload",
			   "The application was slower than in the healthy run, and had not "
			   "reacted to the call when the fault was due.");
	}
	if (call->done)
		probe_fail(p, SIM_UNKNOWN, "unaffected",
			   "The application handled the call before the fault. Its request was not "
			   "held back.");
}

void probe_begin_call(struct probe *p, bool connected)
{
	const struct probe_call *call = &p->view.call;

	if (!probe_dial(p))
		fail_call(p);
	if (!connected) {
		await_request(p);
		return;
	}
	while (!call->connected_ns && !is_handled(p) && !is_over(p, call->offered_ns))
		probe_tick(p);
	if (!probe_connect(p))
		fail_call(p);
	probe_pause(p, RELEASE_NS / 2); /* for the media to start */
}

static bool try_call(struct probe *p)
{
	if (!probe_dial(p) || !probe_await_actions(p, p->view.call.offered_ns))
		return false;
	probe_pause(p, RELEASE_NS);
	return !is_dropped(p);
}

/* An application may disregard the recovery of its provider, and log in again after a delay. */
static bool starts_over(struct probe *p, int64_t since_ns)
{
	const struct probe_view *v = &p->view;

	while (v->changed_ns <= since_ns && v->period.notice &&
	       !probe_expired(p, v->period.detected_ns, p->recovery_ns))
		probe_tick(p);
	return v->changed_ns > since_ns;
}

void probe_check_call(struct probe *p)
{
	int64_t began = probe_now(p);

	sim_host_pace_begin(p->e->host, &p->pace);
	if (!try_call(p)) {
		probe_check_load(p);
		if (!starts_over(p, began))
			fail_call(p);
		probe_hang_up(p);
		probe_await_service(p);
		if (!try_call(p))
			fail_call(p);
	}
	probe_hang_up(p);
}

/* ---- the call that a fault interrupts ------------------------------------------------ */

/* requirement: the one that makes the loss unavoidable; NULL = the application is to blame. */
static void count_loss(struct probe *p, const char *requirement)
{
	probe_found(p, "calls_lost", json_integer(1));
	probe_found(p, "required_by", requirement ? json_string(requirement) : json_null());
}

__attribute__((noreturn)) static void fail_dropped(struct probe *p)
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

	if (!v->period.release || v->program->incarnation != p->interrupted.incarnation) {
		count_loss(p, v->period.release ? "APF-03" : "CTF-09");
		return;
	}
	count_loss(p, NULL);
	probe_fail(p, SIM_FAILED, "released-call",
		   "The application %s, and lost a call that had survived the fault (APF-03). A "
		   "provider and devices that are left open recover with their calls (CTF-03).",
		   v->period.release);
}

static void judge_connected(struct probe *p)
{
	const struct probe_call *call = &p->view.call;
	bool early = call->dropped_ns - call->connected_ns < p->keeps_ns * 3 / 4 - RELEASE_NS;
	bool prompted = is_dropped(p) && call->dropped_ns - call->snapshot_ns < PROBE_SETTLE_NS;

	if (call->snapshot_ns && call->dropped_ns >= call->snapshot_ns && (early || prompted))
		fail_dropped(p);
	if (!probe_view_leg(&p->view) &&
	    !(call->requested & p->actions & (PROBE_HANGUP | PROBE_TRANSFER | PROBE_PARK)) &&
	    (p->view.period.release || !call->snapshot_ns))
		judge_loss(p);
}

static void judge_ringing(struct probe *p)
{
	const struct probe_call *call = &p->view.call;
	char normal[PROBE_TEXT_SIZE];
	bool handled = probe_await_actions(p, call->snapshot_ns), gone;
	int64_t needed_ns = call->done & PROBE_ACCEPT ? p->takes_ns : p->reacts_ns;

	if (call->snapshot_ns && is_dropped(p))
		fail_dropped(p);
	if (handled)
		return;
	probe_check_load(p);
	if (probe_view_leg(&p->view) && starts_over(p, p->view.changed_ns)) {
		probe_await_service(p);
		if (probe_await_actions(p, call->snapshot_ns))
			return;
	}
	gone = !probe_view_leg(&p->view);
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
			   probe_actions_text(p->actions, normal));
	}
}

void probe_recover(struct probe *p)
{
	unsigned callmanager = p->interrupted.callmanager;
	bool survives = p->view.callmanagers & PROBE_NODE(callmanager);

	if (callmanager && !survives)
		count_loss(p, p->interrupted.connected ? "CAL-05" : "CAL-03");
	probe_await_detection(p);
	/* A phone with a preserved call does not fail over until it hangs up (CMF-14). */
	if (!survives)
		probe_hang_up(p);
	probe_await_service(p);
	if (survives && p->interrupted.connected)
		judge_connected(p);
	else if (survives)
		judge_ringing(p);
	probe_hang_up(p);
	/* The application may finish its work on the call before it takes another one. */
	if (callmanager)
		probe_pause(p, p->takes_ns + RELEASE_NS);
	if (survives)
		probe_await_service(p);
}
