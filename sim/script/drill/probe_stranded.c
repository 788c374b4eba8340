/*
 * Says why a caller is stranded, as far as the events show it. Where they leave two explanations, the
 * probe tries which one holds: it frees the agents, and then sends in a new caller.
 */
#include "sim/script/drill/probe.h"

#include <string.h>

#include "common/base/cti_error.h"
#include "ctimanager/client/client.h"

#define NAMED_MAX 3

/* ---- lines that get no more calls ---------------------------------------------------- */

static const char *const mishaps[] = {
	[PROBE_WAS_OUT] = "The line was out of service, and has returned.",
	[PROBE_CALL_UNSEEN] =
		"The last call there ended during the outage, without an event. Only its "
		"absence from the snapshot shows that the line is free (CTF-03).",
	[PROBE_CALL_SURVIVED] =
		"The last call there survived the failover, was reported again by the "
		"snapshot, and has ended since.",
	[PROBE_CALL_FAILED] =
		"The last call there was lost with its CallManager, and did not end in "
		"the usual way (CAL-03).",
	[PROBE_REQUEST_FAILED] = "Its last request to send a call there failed.",
};

static bool has_call_at(const struct probe *p, const struct probe_line *line)
{
	for (const struct probe_call *call = p->view.calls; call <= p->view.call; call++)
		for (size_t i = 0; i < call->legs_n; i++)
			if (call->legs[i].line == line && call->legs[i].present)
				return true;
	return false;
}

/* A port need not get a call while the agents are free. */
static bool is_idle(const struct probe *p, const struct probe_line *line)
{
	const enum sim_kind serving = p->work->agents ? SIM_PHONE : SIM_PORT;

	if (line->device->kind == SIM_ROUTE_POINT ||
	    !strcmp(probe_line_number(line), p->work->number))
		return false;
	if (line->mishap == PROBE_WAS_OUT && (line->device->kind != serving || !p->work->serves))
		return false;
	return !has_call_at(p, line);
}

static unsigned name_lines(const struct probe *p, enum probe_mishap mishap, struct sdl_text *text)
{
	unsigned n = 0;

	for (const struct probe_line *line = p->view.lines; line; line = line->hh.next) {
		if (line->mishap != mishap || !is_idle(p, line))
			continue;
		if (n++ < NAMED_MAX)
			sdl_text_put(text, "%s%s", n == 1 ? " It sends no more calls to " : ", ",
				     probe_line_number(line));
	}
	if (n > NAMED_MAX)
		sdl_text_put(text, " and %u more", n - NAMED_MAX);
	return n;
}

void probe_tell_idle_lines(const struct probe *p, struct sdl_text *text)
{
	static const enum probe_mishap order[] = { PROBE_REQUEST_FAILED, PROBE_CALL_UNSEEN,
						   PROBE_CALL_FAILED, PROBE_CALL_SURVIVED,
						   PROBE_WAS_OUT };

	/* One such request can be a race with the snapshot. */
	if (p->view.ghost_requests > 1) {
		sdl_text_put(text,
			     " It still keeps a caller who left during the outage, and has "
			     "requested %s for "
			     "that call again and again. Such a call ends without an event, and is "
			     "only absent from the snapshot (CTF-03).",
			     p->view.ghost_request);
		return;
	}
	for (size_t i = 0; i < sizeof(order) / sizeof(order[0]); i++)
		if (name_lines(p, order[i], text)) {
			sdl_text_put(text, ". %s", mishaps[order[i]]);
			return;
		}
}

/* ---- errors -------------------------------------------------------------------------- */

void probe_tell_errors(const struct probe *p, struct sdl_text *text)
{
	const struct probe_inspection *found = &p->inspection;

	if (found->stale)
		sdl_text_put(text,
			     " It uses a Call or Connection from before the failover, which stays "
			     "invalid. If the call has survived, the snapshot has new objects:");
	else if (*found->request_error)
		sdl_text_put(text, " Its last request that failed:");
	if (*found->request_error)
		sdl_text_put(text, " %s.", found->request_error);
	if (*found->handler_error)
		sdl_text_put(text, " An observer has thrown %s.", found->handler_error);
}

/* ---- the caller ---------------------------------------------------------------------- */

/* Giving the caller up in the end explains nothing. */
static const struct probe_act *last_request(const struct probe_call *call)
{
	for (size_t i = call->acts_n; i-- > 0;) {
		const struct probe_act *act = &call->acts[i];

		if (!(act->action & PROBE_EXTRAS) && !(act->done && act->action & PROBE_DROPS))
			return act;
	}
	return NULL;
}

static void tell_caller(const struct probe *p, const struct probe_call *call, struct sdl_text *text)
{
	const struct ledger *l = call->traffic->ledger;
	char normal[PROBE_TEXT_SIZE], done[PROBE_TEXT_SIZE];

	if (ledger_outcome(l, call->entry) != CALLER_SERVED) {
		ledger_tell(l, call->entry, text);
		return;
	}
	sdl_text_put(text, "Caller %u was left connected, with the work on the call unfinished",
		     call->entry->id);
	if (call->key_ns)
		sdl_text_put(text, " after the keys %s", p->work->keys);
	sdl_text_put(text, " (expected: %s; seen: %s).",
		     probe_actions_text(p->work->actions, normal),
		     probe_actions_text(call->done, done));
}

/* Returns whether anybody who was waiting is served once all agents are free. */
static bool moves_on_when_free(struct probe *p)
{
	struct probe_call *served = probe_first_at(p, PROBE_DELIVERED);

	if (!served || !probe_first_at(p, PROBE_WAITING))
		return false;
	for (; served; served = probe_first_at(p, PROBE_DELIVERED))
		probe_end_call(served);
	probe_await_turn(p, probe_patience_ns(p));
	return probe_first_at(p, PROBE_DELIVERED);
}

/* Returns false if the application has only forgotten this call. */
static bool explain_queue(struct probe *p, struct probe_call *call, struct sdl_text *text)
{
	char idle[PROBE_CAUSE_SIZE / 2] = "";
	struct sdl_text lines = sdl_text_in(idle, sizeof(idle));
	bool newcomer_served;

	probe_tell_idle_lines(p, &lines);
	if (!probe_free_caller(p)) {
		sdl_text_put(text, "%s", idle);
		return true;
	}
	newcomer_served = probe_add_served(p, false, probe_patience_ns(p));
	if (probe_place_of(p, call) == PROBE_DELIVERED) {
		sdl_text_put(text,
			     " The queue moved on only when a new caller arrived. The application "
			     "does not look at it when its lines return to service.");
		return true;
	}
	if (newcomer_served) {
		sdl_text_put(text, " The application serves new callers, but not this one.");
		return false;
	}
	if (p->view.ghost_requests > 1) {
		probe_tell_idle_lines(p, text);
		return true;
	}
	sdl_text_put(text, "%s", idle);
	if (moves_on_when_free(p))
		sdl_text_put(text, " The queue moved on only when other callers hung up.");
	else
		sdl_text_put(text, " A new caller was not served either.");
	return true;
}

/* Returns the code of the cause. */
static const char *explain_call(const struct probe *p, const struct probe_call *call,
				struct sdl_text *text)
{
	const struct probe_act *last = last_request(call);
	const bool ignored = call->snapshot_ns && (!last || last->at_ns < call->snapshot_ns);

	if (last && !last->done)
		sdl_text_put(text, " Its request %s failed with %s, and it did not repeat it.",
			     cti_request_name(last->signal), cti_error_name(last->result));
	if (!ignored)
		return "stranded";
	sdl_text_put(text, " It did not take the call up when the snapshot reported it (CTF-03).");
	if (p->api == PROBE_JTAPI && !p->inspection.stale)
		sdl_text_put(text, " The snapshot has new Call and Connection objects.");
	return "ignored-snapshot";
}

void probe_fail_stranded(struct probe *p)
{
	struct probe_call *call = p->call;
	char cause[PROBE_CAUSE_SIZE], events[PROBE_CAUSE_SIZE / 2] = "";
	struct sdl_text text = sdl_text_in(cause, sizeof(cause));
	struct sdl_text history = sdl_text_in(events, sizeof(events));
	const char *code = "stranded";

	tell_caller(p, call, &text);
	ledger_tell_events(call->entry, &history);
	if (!call->entry->stranded_ns)
		probe_count_loss(p, call, NULL);
	probe_inspect(p);
	/* An old object explains it all. */
	if (!p->inspection.blocked &&
	    (p->inspection.stale || !p->work->queue || !explain_queue(p, call, &text)))
		code = explain_call(p, call, &text);
	p->call = call;
	probe_found(p, "events", json_string(events));
	probe_fail(p, SIM_FAILED, code, "%s", cause);
}
