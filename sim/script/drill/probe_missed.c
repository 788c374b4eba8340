/* The event that a failing application has probably missed, by its name in the application's API. */
#include "sim/script/drill/probe.h"

#include <string.h>

#include "common/msg/address.h"
#include "common/msg/messages.h"
#include "sim/base/proc.h"
#include "sim/script/matcher.h"

static const struct meaning {
	uint16_t signal;
	const char *names[PROBE_APIS]; /* PROBE_EVENTS uses the signal's name */
	const char *codes;	       /* of the failures that it can explain */
	const char *duty;
} meanings[] = {
	{ SIG_ExistingCall,
	  { NULL, "CTI_EXISTING_CALL", "CallActiveEv with CAUSE_SNAPSHOT", "LINE_APPNEWCALL" },
	  "ignored-snapshot, dropped-call",
	  "reports a call that has survived" },
	{ SIG_CallObservationEnded,
	  { NULL, "CTI_CALL_OBSERVATION_ENDED", "CallObservationEndedEv",
	    "LINE_CALLSTATE with LINECALLSTATE_IDLE" },
	  "stale-call, lost-capacity, unused-destination",
	  "may be the last event of a call" },
	{ SIG_CallClosed,
	  { NULL, "CTI_CALL_CLOSED", "CallInvalidEv", "LINE_CALLSTATE with LINECALLSTATE_IDLE" },
	  "stale-call, lost-capacity, unused-destination",
	  "ends a call in any state, also before it rings" },
	{ SIG_LineInService,
	  { NULL, "CTI_LINE_IN_SERVICE", "CiscoAddrInServiceEv",
	    "LINE_LINEDEVSTATE with LINEDEVSTATE_INSERVICE" },
	  "not-resumed, lost-capacity, unused-destination",
	  "says that a line works again" },
	{ SIG_ProviderInService,
	  { NULL, "CTI_PROVIDER_IN_SERVICE", "ProvInServiceEv",
	    "LINE_LINEDEVSTATE with LINEDEVSTATE_INSERVICE" },
	  "not-reopened, no-start",
	  "says that devices can be opened" },
	{ SIG_ProviderOutOfService,
	  { NULL, "CTI_PROVIDER_OUT_OF_SERVICE", "ProvOutOfServiceEv",
	    "LINE_LINEDEVSTATE with LINEDEVSTATE_OUTOFSERVICE" },
	  "exited, shut-down, released-call, not-reopened",
	  "is temporary, and needs no action" },
	{ SIG_LineOutOfService,
	  { NULL, "CTI_LINE_OUT_OF_SERVICE", "CiscoAddrOutOfServiceEv",
	    "LINE_LINEDEVSTATE with LINEDEVSTATE_OUTOFSERVICE" },
	  "exited, shut-down, released-call, not-reopened, stuck, unreachable",
	  "is temporary, and needs no action" },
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

/* The first such signal to the application since the fault. */
static const struct sim_event *first_of(const struct probe *p, uint16_t signal)
{
	const struct sim_event *first = NULL;

	for (size_t i = sim_history_n(p->e->history); i-- > 0;) {
		const struct sim_event *e = sim_history_at(p->e->history, i);

		if (e->time_ns < p->faulted_ns)
			break;
		if (e->kind == SIM_EVENT_SIGNAL && e->number == signal &&
		    e->to.app == SDL_APP_CTI && e->to.type == APP_CTI_APPLICATION &&
		    e->to.node == p->view.program->node)
			first = e;
	}
	return first;
}

void probe_report_missed(struct probe *p, const char *code)
{
	for (size_t i = 0; p->faulted && i < sizeof(meanings) / sizeof(meanings[0]); i++) {
		const struct meaning *m = &meanings[i];
		const struct sim_event *e =
			matcher_in_list(m->codes, code, NULL) ? first_of(p, m->signal) : NULL;

		if (!e)
			continue;
		probe_found(
			p, "missed",
			json_pack("{s:s, s:s, s:o}", "event",
				  m->names[p->api] ? m->names[p->api] : signal_def(m->signal)->name,
				  "meaning", m->duty, "at_ms",
				  probe_ms(e->time_ns - sim_history_start(p->e->history))));
		return;
	}
}
