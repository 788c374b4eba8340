/* Probe calls: placing them, and judging what the application does with them. */
#include "sim/script/drill/probe.h"
#include "common/base/gateway_timer.h"

#include <string.h>

#define QUIET_NS    (PROBE_SECOND / 10)
#define EXCUSED_MAX 3
/* The link that holds a request back can time out after two seconds. */
#define REQUEST_NS (PROBE_SECOND * 5 / 4)

bool probe_await_offer(struct probe *p, int64_t grace_ns)
{
	const struct probe_call *call = p->call;
	int64_t dialing_ns = param_ns(&p->params, PARAM_T302_TIMER) + PROBE_SETTLE_NS;

	if (p->view.gateway) /* it may try two silent nodes first */
		dialing_ns += 2 * gateway_timeout_ns(&p->params, PARAM_H225_CONNECT_TIMEOUT);
	while (!call->offered_ns &&
	       !(call->routed_ns ? probe_expired(p, call->routed_ns, grace_ns)
				 : probe_expired(p, call->dialed_ns, dialing_ns)))
		probe_tick(p);
	return call->offered_ns;
}

static bool dial(struct probe *p, bool with_keys)
{
	probe_place(p, p->work->callers[0], true);
	if (with_keys)
		probe_give_keys(p, p->call);
	return probe_await_offer(p, PROBE_SETTLE_NS);
}

bool probe_dial(struct probe *p)
{
	return dial(p, true);
}

bool probe_is_quiet(const struct probe *p, const struct probe_call *call)
{
	return !probe_has_keys_left(call) && probe_expired(p, probe_call_active_ns(call), QUIET_NS);
}

bool probe_is_dropped(const struct probe *p)
{
	unsigned drops = p->call->requested & PROBE_DROPS;

	return drops && !probe_is_usual(p, drops);
}

bool probe_is_over(const struct probe *p, int64_t since_ns)
{
	return probe_expired(p, since_ns, 2 * p->work->takes_ns + p->pause_ns) ||
	       (!probe_call_leg(p->call) && probe_expired(p, p->call->left_ns, PROBE_SETTLE_NS));
}

bool probe_await_work(struct probe *p, int64_t since_ns, int64_t watch_ns, bool busy)
{
	const struct probe_call *call = p->call;

	/* The watch is not extended on a busy machine: it must end before that of the healthy run. */
	while (!probe_is_over(p, since_ns) &&
	       !(probe_is_quiet(p, call) && probe_is_normal(p, call, busy) &&
		 (!probe_call_leg(call) ||
		  probe_reached(p, probe_call_active_ns(call) + watch_ns))))
		probe_tick(p);
	return probe_is_normal(p, call, busy);
}

/* ---- new calls ----------------------------------------------------------------------- */

/* A call cannot be sent to a device that has no working CallManager. */
static void check_destination(struct probe *p)
{
	for (size_t i = 0; i < p->topology->devices_n; i++) {
		const struct sim_device *d = &p->devices[i];

		for (size_t k = 0; k < d->lines_n; k++)
			if (!strcmp(d->lines[k].dn, p->call->destination) &&
			    !probe_view_home(&p->view, d))
				probe_fail(p, SIM_UNKNOWN, "cluster",
					   "The application sends calls to %s, which has no backup "
					   "CallManager in this configuration.",
					   d->name);
	}
}

/* Whether the application has taken the call, and passed it to nobody. */
static bool is_queued(const struct probe *p, const struct probe_call *call)
{
	return p->work->queue && call->done && call->entry->stage == STAGE_QUEUED &&
	       probe_place_of(p, call) == PROBE_WAITING;
}

void probe_fail_call(struct probe *p)
{
	const struct probe_view *v = &p->view;
	const bool waits = is_queued(p, p->call);
	char normal[PROBE_TEXT_SIZE], done[PROBE_TEXT_SIZE], refusal[PROBE_TEXT_SIZE], what[600];
	struct probe_outline outline;

	if (!p->call->offered_ns)
		probe_fail(p, SIM_FAILED, "unreachable",
			   "A call to %s did not reach the application, although its lines are "
			   "open.",
			   p->work->number);
	probe_outline(p, p->call, &outline);
	if (probe_wrong_step(p, &outline, waits))
		probe_fail_work(p, "a call", false);
	check_destination(p);
	if (!waits && probe_is_handled(p, p->call) && !probe_is_normal(p, p->call, false))
		probe_fail_work(p, "a call", false);
	snprintf(what, sizeof(what),
		 "The application did not handle a new call to %s (expected: %s; seen: %s).%s",
		 p->work->number,
		 p->work->actions ? probe_actions_text(p->work->actions, normal) : "nothing",
		 p->call->done ? probe_actions_text(p->call->done, done) : "nothing",
		 probe_refusal_text(p, refusal));
	if (waits)
		snprintf(what, sizeof(what),
			 "The application left a new caller to %s waiting at %s, "
			 "although it had no other caller.%s",
			 p->work->number,
			 ledger_label(p->call->traffic->ledger, p->call->entry->at),
			 probe_refusal_text(p, refusal));
	if (!p->faulted)
		probe_fail(p, SIM_FAILED, "ignored", "%s No fault had been injected yet.", what);
	if (probe_is_restarted(p))
		probe_fail(p, SIM_FAILED, "no-restart",
			   "%s Look for state that its previous process left behind.", what);
	if (p->traffic.was_on || p->interrupted.now)
		probe_fail(p, SIM_FAILED, "stale-call",
			   "%s Before that, a fault had interrupted a call.", what);
	probe_fail(p, SIM_FAILED, "not-resumed",
		   "%s Its lines are in service again, after %s (CMF-06).", what,
		   v->period.notice ? v->period.notice : "no CallManager was available");
}

/* A request that is first sent after the failover would hide that the snapshot is ignored. */
static void await_request(struct probe *p)
{
	const struct probe_call *call = p->call;
	bool late;

	while (p->work->actions && !call->first_action_ns &&
	       !probe_reached(p, call->offered_ns + REQUEST_NS))
		probe_tick(p);
	probe_pause(p, PROBE_MOMENT_NS);
	late = p->work->actions && !call->first_action_ns;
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
	const struct probe_call *call = p->view.calls;

	probe_account(p);
	/* The keys of a connected call are pressed after the fault. */
	if (!dial(p, !connected))
		probe_fail_call(p);
	if (!connected) {
		await_request(p);
		return;
	}
	while (!call->connected_ns && !probe_is_handled(p, p->call) &&
	       !probe_is_over(p, call->offered_ns))
		probe_tick(p);
	if (!probe_connect(p))
		probe_fail_call(p);
	probe_pause(p, PROBE_RELEASE_NS / 2); /* for the media to start */
}

void probe_begin_redirected(struct probe *p)
{
	const struct probe_call *call = p->view.calls;
	const struct probe_leg *leg;

	probe_account(p);
	if (!probe_dial(p))
		probe_fail_call(p);
	while (!(leg = probe_call_leg(call)) || leg->line == call->legs[0].line ||
	       !(call->done & PROBE_REDIRECT)) {
		if (probe_is_handled(p, call))
			break;
		if (probe_is_over(p, call->offered_ns))
			probe_fail_call(p);
		probe_tick(p);
	}
	for (int64_t since = probe_now(p); leg && call->acts_n &&
					   call->acts[call->acts_n - 1].line != leg->line &&
					   !probe_reached(p, since + REQUEST_NS / 2);)
		probe_tick(p);
	if (call->connected_ns || !leg)
		probe_unchecked(p, "The call could not be held up at its second line.");
}

static bool try_call(struct probe *p, int64_t watch_ns)
{
	return probe_dial(p) && probe_await_work(p, p->call->offered_ns, watch_ns, false) &&
	       !probe_is_dropped(p);
}

/* An application may disregard the recovery of its provider, and log in again after a delay. */
bool probe_starts_over(struct probe *p, int64_t since_ns)
{
	const struct probe_view *v = &p->view;

	while (v->changed_ns <= since_ns && v->period.notice &&
	       !probe_expired(p, v->period.detected_ns, p->recovery_ns))
		probe_tick(p);
	return v->changed_ns > since_ns;
}

bool probe_excuses_first_call(struct probe *p)
{
	const int64_t accept_ns = param_ns(&p->params, PARAM_NEW_CALL_ACCEPT_TIMER);

	if (p->warm.incarnation == p->view.program->incarnation || p->warm.excused == EXCUSED_MAX)
		return false;
	if (sim_host_stalled(p->e->host, &p->pace) < accept_ns / 2)
		return false;
	p->warm.excused++;
	return true;
}

static bool try_first_call(struct probe *p, int64_t watch_ns)
{
	for (;;) {
		sim_host_pace_begin(p->e->host, &p->pace);
		if (try_call(p, watch_ns))
			return true;
		if (!probe_excuses_first_call(p))
			return false;
		probe_end_calls(p);
	}
}

void probe_check_call(struct probe *p, int64_t watch_ns)
{
	int64_t began = probe_now(p);

	if (!try_first_call(p, watch_ns)) {
		struct probe_outline o;

		probe_check_load(p);
		probe_outline(p, p->call, &o);
		if ((p->view.changed_ns <= began && probe_wrong_step(p, &o, false)) ||
		    !probe_starts_over(p, began))
			probe_fail_call(p);
		probe_hang_up(p);
		probe_await_service(p);
		if (!try_call(p, watch_ns))
			probe_fail_call(p);
	}
	p->warm.incarnation = p->view.program->incarnation;
	probe_note_use(p, p->call);
	probe_end_calls(p);
}
