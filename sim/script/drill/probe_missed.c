/* The events that can explain a failure, by their names in the application's API. */
#include "sim/script/drill/probe.h"

#include <string.h>

#include "common/base/cause.h"
#include "common/msg/address.h"
#include "common/msg/messages.h"
#include "sdl/view/fields.h"
#include "sim/base/proc.h"
#include "sim/script/drill/probe_clue.h"
#include "sim/script/matcher.h"

#define BURST_GAP_NS (PROBE_SECOND / 2)

static const struct meaning {
	uint16_t signal;
	const char *names[PROBE_APIS]; /* PROBE_EVENTS uses the signal's name */
	const char *duty;
} meanings[PROBE_CLUES] = {
	[PROBE_CLUE_PROVIDER_OUT] = { SIG_ProviderOutOfService,
				      { NULL, "CTI_PROVIDER_OUT_OF_SERVICE", "ProvOutOfServiceEv",
					"LINE_LINEDEVSTATE with LINEDEVSTATE_OUTOFSERVICE" },
				      "is temporary, and needs no action" },
	[PROBE_CLUE_LINE_OUT] = { SIG_LineOutOfService,
				  { NULL, "CTI_LINE_OUT_OF_SERVICE", "CiscoAddrOutOfServiceEv",
				    "LINE_LINEDEVSTATE with LINEDEVSTATE_OUTOFSERVICE" },
				  "is temporary, and needs no action" },
	[PROBE_CLUE_PROVIDER_IN] = { SIG_ProviderInService,
				     { NULL, "CTI_PROVIDER_IN_SERVICE", "ProvInServiceEv",
				       "LINE_LINEDEVSTATE with LINEDEVSTATE_INSERVICE" },
				     "comes at the login, and again after each outage" },
	[PROBE_CLUE_LINE_IN] = { SIG_LineInService,
				 { NULL, "CTI_LINE_IN_SERVICE", "CiscoAddrInServiceEv",
				   "LINE_LINEDEVSTATE with LINEDEVSTATE_INSERVICE" },
				 "says that a line works again" },
	[PROBE_CLUE_REFUSAL] = { SIG_Response,
				 { "a failed request", "a failed request",
				   "an exception from a request", "LINE_REPLY with an error" },
				 "is normal during an outage" },
	[PROBE_CLUE_SNAPSHOT] = { SIG_ExistingCall,
				  { NULL, "CTI_EXISTING_CALL", "CallActiveEv with CAUSE_SNAPSHOT",
				    "LINE_APPNEWCALL" },
				  "reports a call that has survived" },
	[PROBE_CLUE_UNOBSERVED] = { SIG_CallObservationEnded,
				    { NULL, "CTI_CALL_OBSERVATION_ENDED", "CallObservationEndedEv",
				      "LINE_CALLSTATE with LINECALLSTATE_IDLE" },
				    "may be the last event of a call" },
	[PROBE_CLUE_CALL_LOST] = { SIG_CallClosed,
				   { NULL, "CTI_CALL_CLOSED", "CallInvalidEv",
				     "LINE_CALLSTATE with LINECALLSTATE_IDLE" },
				   "ends a call in any state, also before it rings" },
};

/* The application's events since the first fault. The sets have a bit for each clue. */
struct trail {
	unsigned seen;
	unsigned last;	  /* in the last burst of events, and not followed by a request */
	unsigned closing; /* what `last` was when it closed something */
	bool closed;	  /* it has done nothing else since */
	int unobserved;	  /* calls that no snapshot has brought back */
	int64_t last_ns, at_ns[PROBE_CLUES];
};

void probe_find_api(struct probe *p)
{
	struct sim_process tree[SIM_PROC_LIST_MAX];
	const pid_t pid = p->view.program->pid;
	bool bridge = sim_host_remote(p->e->host, p->view.program), java = false;

	for (size_t i = pid > 0 && !bridge ? sim_proc_list(pid, tree) : 0; i-- > 0;) {
		java = java || sim_proc_has(tree[i].pid, "maps", '\n', "/libjvm.so", "");
		bridge = bridge || sim_proc_has(tree[i].pid, "cmdline", '\0', "app-bridge", "");
	}
	p->api = p->view.tapi	      ? PROBE_TAPI
		 : java		      ? PROBE_JTAPI
		 : bridge || pid <= 0 ? PROBE_EVENTS
				      : PROBE_LIBCTI;
}

/* Returns PROBE_CLUES for an event that is part of normal work. */
static enum probe_clue clue_of(const struct sim_event *e)
{
	enum probe_clue clue = 0;
	ProtobufCMessage *m;

	while (clue < PROBE_CLUES && meanings[clue].signal != e->number)
		clue++;
	if (clue != PROBE_CLUE_REFUSAL && clue != PROBE_CLUE_CALL_LOST)
		return clue;
	m = sdl_fields_unpack(e->number, e->bytes, e->len);
	if (!m || (clue == PROBE_CLUE_REFUSAL ? !((Response *)m)->result
					      : !probe_is_lost_by_fault((CallEvent *)m)))
		clue = PROBE_CLUES;
	sdl_fields_free(&m);
	return clue;
}

static void follow(struct trail *t, const struct sim_event *e)
{
	const enum probe_clue clue = clue_of(e);

	if (e->number == SIG_ClientProviderClose || e->number == SIG_DeviceClose ||
	    e->number == SIG_LineClose) {
		t->closing = t->last;
		t->closed = true;
	} else if (signal_def(e->number)->reach == REACH_CTI_REQ || e->number == SIG_NewCall ||
		   e->number == SIG_ClientProviderOpen || e->number == SIG_ClientDeviceOpen) {
		t->last = 0;
		t->closed = false;
	} else if (clue < PROBE_CLUES && !t->closed) {
		t->last = (e->time_ns - t->last_ns < BURST_GAP_NS ? t->last : 0) | 1U << clue;
		t->seen |= 1U << clue;
		t->last_ns = t->at_ns[clue] = e->time_ns;
		t->unobserved += (clue == PROBE_CLUE_UNOBSERVED) - (clue == PROBE_CLUE_SNAPSHOT);
	}
}

static struct trail trail_of(const struct probe *p)
{
	struct trail t = { 0 };

	for (size_t i = 0; p->faulted && i < sim_history_n(p->e->history); i++) {
		const struct sim_event *e = sim_history_at(p->e->history, i);

		if (e->time_ns >= p->faulted_ns && e->kind == SIM_EVENT_SIGNAL &&
		    e->to.app == SDL_APP_CTI && e->to.type == APP_CTI_APPLICATION &&
		    e->to.node == p->view.program->node)
			follow(&t, e);
	}
	return t;
}

/* Returns the events that it may have reacted badly to, or ignored. Those in *certain remain suspect
 * even if it has tolerated them in another row, because the state of the call matters. */
static unsigned suspects_of(const struct probe *p, const struct trail *t, const char *code,
			    unsigned *certain)
{
	const struct probe_call *call = p->call;
	const unsigned in_service = t->seen & (PROBE_CLUE(PROVIDER_IN) | PROBE_CLUE(LINE_IN));
	const unsigned ends = (t->seen & PROBE_CLUE(CALL_LOST)) |
			      (t->unobserved > 0 ? PROBE_CLUE(UNOBSERVED) : 0);

	if (!strcmp(code, "exited"))
		return t->last;
	if (matcher_in_list("shut-down, released-call, not-reopened", code, NULL))
		return t->closing;
	if (!strcmp(code, "no-start"))
		return t->last & PROBE_CLUE(PROVIDER_IN);
	if (!strcmp(code, "ignored-snapshot") && call->snapshot_ns)
		return *certain = t->seen & PROBE_CLUE(SNAPSHOT);
	if (!strcmp(code, "dropped-call") && call->dropped_ns - call->snapshot_ns < PROBE_SETTLE_NS)
		return *certain = t->seen & PROBE_CLUE(SNAPSHOT);
	/* An application whose request for the new call was refused has not stopped working. */
	if (p->view.refused && call->requested & ~call->done)
		return 0;
	if (!strcmp(code, "not-resumed"))
		return in_service;
	if (!strcmp(code, "stale-call"))
		return *certain = ends;
	if (matcher_in_list("lost-capacity, unused-destination", code, NULL))
		return (*certain = ends) | in_service;
	return 0;
}

void probe_report_suspects(struct probe *p, const char *code)
{
	const struct trail t = trail_of(p);
	unsigned certain = 0;
	const unsigned suspects = suspects_of(p, &t, code, &certain);
	json_t *all = json_array();

	for (enum probe_clue clue = 0; clue < PROBE_CLUES; clue++) {
		const struct meaning *m = &meanings[clue];
		const char *name =
			m->names[p->api] ? m->names[p->api] : signal_def(m->signal)->name;

		json_array_append_new(
			all, suspects >> clue & 1
				     ? json_pack("{s:s, s:s, s:o}", "event", name, "meaning",
						 m->duty, "at_ms",
						 probe_ms(t.at_ns[clue] -
							  sim_history_start(p->e->history)))
				     : json_null());
	}
	probe_found(p, "suspects", all);
	probe_found(p, "certain", json_integer(certain));
}

void probe_report_tolerated(struct probe *p)
{
	probe_found(p, "tolerated", json_integer(trail_of(p).seen));
}
