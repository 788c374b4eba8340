/* Probe calls: placing them, and judging what the application does with them. */
#include "sim/script/drill/probe.h"
#include "common/base/gateway_timer.h"

#include <string.h>

#define QUIET_NS    (PROBE_SECOND / 10)
#define EXCUSED_MAX 3
#define NEXT_KEY_NS (PROBE_SECOND / 10)
/* The link that holds a request back can time out after two seconds. */
#define REQUEST_NS (PROBE_SECOND * 5 / 4)

void probe_key(struct probe *p, const char *phone, const char *key, const char *number)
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

void probe_place(struct probe *p, const struct sim_device *caller, bool alone)
{
	struct probe_view *v = &p->view;

	if (!caller)
		engine_raise(p->e->L, SIM_USAGE, "probe: give a caller, or use learn first");
	v->call = alone ? v->calls : v->call + 1;
	*v->call = (struct probe_call){ .caller = caller, .dialed_ns = probe_now(p) };
	v->refused = NULL;
	probe_caller_key(p, caller, "call", p->work->number);
}

bool probe_await_offer(struct probe *p, int64_t grace_ns)
{
	const struct probe_call *call = p->view.call;
	int64_t dialing_ns = param_ns(&p->params, PARAM_T302_TIMER) + PROBE_SETTLE_NS;

	if (p->view.gateway) /* it may try two silent nodes first */
		dialing_ns += 2 * gateway_timeout_ns(&p->params, PARAM_H225_CONNECT_TIMEOUT);
	while (!call->offered_ns &&
	       !(call->routed_ns ? probe_expired(p, call->routed_ns, grace_ns)
				 : probe_expired(p, call->dialed_ns, dialing_ns)))
		probe_tick(p);
	return call->offered_ns;
}

static bool dial(struct probe *p, const char *keys)
{
	probe_place(p, p->work->callers[0], true);
	p->view.call->keys = keys;
	return probe_await_offer(p, PROBE_SETTLE_NS);
}

bool probe_dial(struct probe *p)
{
	return dial(p, p->work->keys);
}

static bool has_keys_left(const struct probe_call *call)
{
	const struct probe_leg *leg = probe_call_leg(call);

	return call->dialed_ns && call->keys && *call->keys && leg && leg->connected;
}

bool probe_press_keys(struct probe *p)
{
	bool pressed = false;

	for (struct probe_call *call = p->view.calls; call <= p->view.call; call++) {
		int64_t wait_ns = call->key_ns ? NEXT_KEY_NS : PROBE_FIRST_KEY_NS;

		if (!has_keys_left(call) ||
		    !probe_expired(p, call->key_ns ? call->key_ns : call->connected_ns,
				   *call->keys == ',' ? PROBE_SECOND : wait_ns))
			continue;
		if (*call->keys != ',')
			probe_caller_key(p, call->caller, "dial", (char[]){ *call->keys, '\0' });
		call->keys++;
		call->key_ns = probe_now(p);
		pressed = true;
	}
	return pressed;
}

bool probe_is_quiet(const struct probe *p, const struct probe_call *call)
{
	return !has_keys_left(call) && probe_expired(p, probe_call_active_ns(call), QUIET_NS);
}

bool probe_is_dropped(const struct probe *p)
{
	unsigned drops = p->view.call->requested & PROBE_DROPS;

	return drops && !probe_is_usual(p, drops);
}

bool probe_is_over(const struct probe *p, int64_t since_ns)
{
	return probe_expired(p, since_ns, 2 * p->work->takes_ns + p->pause_ns) ||
	       (!probe_call_leg(p->view.call) &&
		probe_expired(p, p->view.call->left_ns, PROBE_SETTLE_NS));
}

bool probe_await_actions(struct probe *p, int64_t since_ns)
{
	while (!probe_is_handled(p, p->view.call) && !probe_is_over(p, since_ns))
		probe_tick(p);
	return probe_is_handled(p, p->view.call);
}

bool probe_await_work(struct probe *p, int64_t since_ns, int64_t watch_ns, bool busy)
{
	const struct probe_call *call = p->view.call;

	/* The watch is not extended on a busy machine: it must end before that of the healthy run. */
	while (!probe_is_over(p, since_ns) &&
	       !(probe_is_quiet(p, call) && probe_is_normal(p, call, busy) &&
		 (!probe_call_leg(call) ||
		  probe_reached(p, probe_call_active_ns(call) + watch_ns))))
		probe_tick(p);
	return probe_is_normal(p, call, busy);
}

bool probe_connect(struct probe *p)
{
	const struct probe_call *call = p->view.call;

	for (int64_t since = probe_now(p);
	     !call->caller_connected && !probe_expired(p, since, PROBE_SETTLE_NS); probe_tick(p))
		if (call->ringing && !p->answered && !(p->work->actions & PROBE_ANSWER)) {
			p->answered = call->ringing;
			probe_key(p, p->answered, "answer", NULL);
		}
	return call->caller_connected;
}

/* The application may leave it to the consulted party to end its call. */
static void end_consultation(struct probe *p, const struct probe_call *call)
{
	if (!call->ringing || !(call->done & PROBE_CONSULT) ||
	    call->done & (PROBE_TRANSFER | PROBE_CONFERENCE))
		return;
	probe_key(p, call->ringing, "answer", NULL);
	probe_pause(p, QUIET_NS);
	probe_key(p, call->ringing, "hangup", NULL);
	probe_pause(p, QUIET_NS);
}

void probe_end_call(struct probe *p, struct probe_call *call)
{
	if (call->dialed_ns)
		probe_caller_key(p, call->caller, "hangup", NULL);
	call->dialed_ns = 0;
}

void probe_hang_up(struct probe *p)
{
	struct probe_view *v = &p->view;
	bool any = false;

	for (const struct probe_call *call = v->calls; call <= v->call; call++)
		any = any || call->dialed_ns;
	if (!any)
		return;
	p->interrupted.burst = false;
	p->interrupted.waiting = 0;
	p->interrupted.dependent = false;
	/* The latest first, or a call that waits would get the place of an earlier one. */
	for (size_t i = (size_t)(v->call - v->calls) + 1; i-- > 0;)
		probe_end_call(p, &v->calls[i]);
	if (p->answered)
		probe_key(p, p->answered, "hangup", NULL);
	p->answered = NULL;
	probe_pause(p, PROBE_RELEASE_NS);
	for (const struct probe_call *call = v->calls; call <= v->call; call++)
		end_consultation(p, call);
}

void probe_end_calls(struct probe *p)
{
	int64_t since = probe_now(p);

	probe_hang_up(p);
	for (const struct probe_call *call = p->view.calls; call <= p->view.call; call++)
		while (probe_call_leg(call) && !probe_expired(p, since, PROBE_SETTLE_NS))
			probe_tick(p);
	probe_pause(p, p->work->rests_ns);
}

/* ---- new calls ----------------------------------------------------------------------- */

/* A call cannot be sent to a device that has no working CallManager. */
static void check_destination(struct probe *p)
{
	for (size_t i = 0; i < p->topology->devices_n; i++) {
		const struct sim_device *d = &p->devices[i];

		for (size_t k = 0; k < d->lines_n; k++)
			if (!strcmp(d->lines[k].dn, p->view.call->destination) &&
			    !probe_view_home(&p->view, d))
				probe_fail(p, SIM_UNKNOWN, "cluster",
					   "The application sends calls to %s, which has no backup "
					   "CallManager in this configuration.",
					   d->name);
	}
}

[[noreturn]] static void fail_call(struct probe *p)
{
	const struct probe_view *v = &p->view;
	char normal[PROBE_TEXT_SIZE], done[PROBE_TEXT_SIZE], refusal[PROBE_TEXT_SIZE], what[600];
	struct probe_outline outline;

	if (!v->call->offered_ns)
		probe_fail(p, SIM_FAILED, "unreachable",
			   "A call to %s did not reach the application, although its lines are "
			   "open. It has unregistered or forwarded the line, or is blocked in an "
			   "event handler.",
			   p->work->number);
	probe_outline(p, v->call, &outline);
	if (probe_wrong_step(p, &outline, false))
		probe_fail_work(p, "a call", false);
	check_destination(p);
	if (probe_is_handled(p, v->call) && !probe_is_normal(p, v->call, false))
		probe_fail_work(p, "a call", false);
	snprintf(what, sizeof(what),
		 "The application did not handle a new call to %s (expected: %s; seen: %s).%s",
		 p->work->number,
		 p->work->actions ? probe_actions_text(p->work->actions, normal) : "nothing",
		 v->call->done ? probe_actions_text(v->call->done, done) : "nothing",
		 probe_refusal_text(p, refusal));
	if (!p->faulted)
		probe_fail(p, SIM_FAILED, "ignored", "%s No fault had been injected yet.", what);
	if (probe_is_restarted(p))
		probe_fail(p, SIM_FAILED, "no-restart",
			   "%s Look for state that its previous process left behind.", what);
	if (p->traffic.was_on)
		probe_fail(p, SIM_FAILED, "stale-call",
			   "%s It is probably still busy with calls that the faults interrupted, "
			   "or did "
			   "not resume on the in-service events.",
			   what);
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
	const struct probe_call *call = p->view.call;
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

	/* The keys of a connected call are pressed after the fault. */
	if (!dial(p, connected ? NULL : p->work->keys))
		fail_call(p);
	if (!connected) {
		await_request(p);
		return;
	}
	while (!call->connected_ns && !probe_is_handled(p, p->view.call) &&
	       !probe_is_over(p, call->offered_ns))
		probe_tick(p);
	if (!probe_connect(p))
		fail_call(p);
	probe_pause(p, PROBE_RELEASE_NS / 2); /* for the media to start */
}

void probe_begin_redirected(struct probe *p)
{
	const struct probe_call *call = p->view.calls;
	const struct probe_leg *leg;

	if (!probe_dial(p))
		fail_call(p);
	while (!(leg = probe_call_leg(call)) || leg->line == call->legs[0].line ||
	       !(call->done & PROBE_REDIRECT)) {
		if (probe_is_handled(p, call))
			break;
		if (probe_is_over(p, call->offered_ns))
			fail_call(p);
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
	return probe_dial(p) && probe_await_work(p, p->view.call->offered_ns, watch_ns, false) &&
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
		probe_outline(p, p->view.call, &o);
		if ((p->view.changed_ns <= began && probe_wrong_step(p, &o, false)) ||
		    !probe_starts_over(p, began))
			fail_call(p);
		probe_hang_up(p);
		probe_await_service(p);
		if (!try_call(p, watch_ns))
			fail_call(p);
	}
	p->warm.incarnation = p->view.program->incarnation;
	probe_note_use(p, p->view.call);
	probe_end_calls(p);
}
