#include "sim/script/drill/probe_view_call.h"

#include <string.h>

#include "common/base/cause.h"
#include "common/msg/cti_relay.h"
#include "ctimanager/client/client.h"
#include "sdl/view/fields.h"

/* A request that names no incoming call belongs to one that was active this recently. */
#define PROMPT_NS INT64_C(1000000000)

const struct probe_leg *probe_call_leg(const struct probe_call *call)
{
	for (size_t i = call->legs_n; i-- > 0;)
		if (call->legs[i].present && call->legs[i].line->open)
			return &call->legs[i];
	return NULL;
}

int64_t probe_call_active_ns(const struct probe_call *call)
{
	int64_t ns = call->last_action_ns ? call->last_action_ns : call->offered_ns;

	return call->key_ns > ns ? call->key_ns : ns;
}

/* ---- legs ---------------------------------------------------------------------------- */

static void release_call(struct probe_call *call, const struct probe_input *in, const char *release)
{
	if (call->release)
		return;
	call->release = release;
	call->release_ns = in->ns;
}

void probe_view_release(struct probe_view *v, const struct probe_input *in, const char *release)
{
	for (struct probe_call *call = v->calls; call <= v->call; call++)
		release_call(call, in, release);
}

void probe_view_close_legs(struct probe_view *v, const struct probe_input *in, uint64_t provider,
			   const struct probe_line *line)
{
	for (struct probe_call *call = v->calls; call <= v->call; call++)
		for (struct probe_leg *l = call->legs; l < call->legs + call->legs_n; l++)
			if (l->library == in->library &&
			    cti_handle_provider(l->handle) == provider &&
			    (!line || l->line == line)) {
				l->present = false;
				release_call(call, in,
					     line ? "closed its device or line"
						  : "shut its provider down");
			}
}

/* Also sets *call if there is such a leg. */
static struct probe_leg *leg_of(struct probe_view *v, const struct probe_input *in, uint64_t handle,
				struct probe_call **call)
{
	for (struct probe_call *c = v->calls; c <= v->call; c++)
		for (size_t i = c->legs_n; i-- > 0;)
			if (c->legs[i].library == in->library && c->legs[i].handle == handle) {
				*call = c;
				return &c->legs[i];
			}
	return NULL;
}

/*
 * The dial plan may change both numbers, so an incoming call that matches no earlier probe call counts
 * as the latest. That one is offered before the next is placed.
 */
static struct probe_call *call_of(struct probe_view *v, const CallEvent *m)
{
	for (struct probe_call *call = v->calls; call < v->call; call++)
		if ((call->global && call->global == m->global_call_handle) ||
		    (m->calling && !strcmp(m->calling, call->caller->lines[0].dn)))
			return call;
	return v->call;
}

static struct probe_leg *add_leg(struct probe_view *v, const struct probe_input *in,
				 const CallEvent *m, struct probe_call *call)
{
	struct probe_line *line = probe_view_line(v, m->device, m->dn);

	if (!call->dialed_ns || m->outgoing || !line || line->device == call->caller ||
	    call->legs_n == PROBE_LEGS_MAX)
		return NULL;
	if (!call->offered_ns) {
		call->offered_ns = in->ns;
		call->global = m->global_call_handle;
	}
	call->legs[call->legs_n] = (struct probe_leg){ .library = in->library,
						       .handle = m->call_handle,
						       .line = line };
	return &call->legs[call->legs_n++];
}

bool probe_is_lost_by_fault(const CallEvent *closed)
{
	return closed->cause == CAUSE_CALL_CALLMANAGER_FAILURE ||
	       closed->cause == CAUSE_CALL_TEMPORARYFAILURE ||
	       closed->cause == CAUSE_CALL_QUIET_CLEAR;
}

static void note_mishap(struct probe_line *line, const struct probe_input *in, const CallEvent *m)
{
	if (in->signal == SIG_NewCall)
		line->mishap = PROBE_NO_MISHAP;
	else if (in->signal == SIG_ExistingCall)
		line->mishap = PROBE_CALL_SURVIVED;
	else if (in->signal == SIG_CallClosed && probe_is_lost_by_fault(m))
		line->mishap = PROBE_CALL_FAILED;
}

void probe_view_call_event(struct probe_view *v, const struct probe_input *in, const CallEvent *m)
{
	bool appears = in->signal == SIG_NewCall || in->signal == SIG_ExistingCall;
	struct probe_call *call = call_of(v, m);
	struct probe_leg *leg = leg_of(v, in, m->call_handle, &call);

	if (!leg && appears)
		leg = add_leg(v, in, m, call);
	if (!leg)
		return;
	if (appears || in->signal == SIG_CallClosed)
		leg->present = appears;
	note_mishap(leg->line, in, m);
	leg->connected = leg->connected || m->state == CTI_CALL_STATE__CONNECTED;
	call->redirected = call->redirected || m->reason == FEATURE_REASON__REDIRECT;
	call->preserved = call->preserved || m->cause == CAUSE_CALL_QUIET_CLEAR;
	if (leg->connected && !call->connected_ns)
		call->connected_ns = in->ns;
	if (leg->connected)
		call->released_ns = leg->present ? 0 : in->ns;
	if (in->signal == SIG_ExistingCall) {
		call->snapshot_ns = in->ns;
		call->release = NULL;
	}
	if (!leg->present)
		call->left_ns = in->ns;
}

void probe_view_call_unobserved(struct probe_view *v, const struct probe_input *in,
				const CallObservationEnded *m)
{
	struct probe_call *call;
	struct probe_leg *leg = leg_of(v, in, m->call_handle, &call);

	if (!leg)
		return;
	leg->present = false;
	leg->line->mishap = PROBE_CALL_UNSEEN;
}

void probe_view_call_channel(struct probe_view *v, const struct probe_input *in,
			     const MediaEvent *m)
{
	struct probe_call *call;

	if (leg_of(v, in, m->call_handle, &call))
		call->channels++;
}

/* ---- requests ------------------------------------------------------------------------ */

static unsigned action_of(uint16_t signal, bool answered)
{
	switch (signal) {
	case SIG_CallAccept:
		return PROBE_ACCEPT;
	case SIG_CallAnswer:
		return PROBE_ANSWER;
	case SIG_DeviceSetRTPForCall:
		return PROBE_MEDIA;
	case SIG_CallDisconnect:
		return answered ? PROBE_HANGUP : PROBE_REJECT;
	case SIG_CallRedirect:
		return answered ? PROBE_TRANSFER : PROBE_REDIRECT;
	case SIG_CallBlindTransfer:
	case SIG_CallCompleteTransfer:
	case SIG_CallDirectTransfer:
		return PROBE_TRANSFER;
	case SIG_CallSetupTransfer:
	case SIG_CallSetupConference:
		return PROBE_CONSULT;
	case SIG_CallCompleteConference:
	case SIG_CallJoin:
		return PROBE_CONFERENCE;
	case SIG_CallHold:
		return PROBE_HOLD;
	case SIG_CallRetrieve:
		return PROBE_RETRIEVE;
	case SIG_CallPark:
		return PROBE_PARK;
	case SIG_CallPlayDtmf:
		return PROBE_DTMF;
	case SIG_LineCallInitiate:
	case SIG_CallDial:
		return PROBE_CALL;
	case SIG_DeviceDataPassThrough:
		return PROBE_DATA;
	default:
		return 0;
	}
}

bool probe_view_is_call_request(uint16_t signal)
{
	return action_of(signal, false) & ~(unsigned)PROBE_EXTRAS;
}

static struct probe_call *add_act(struct probe_call *call, const struct probe_act *act,
				  const void *message)
{
	static const char *const arguments[] = { "destination", "digits", "called", NULL };
	struct probe_act *added = &call->acts[call->acts_n];

	if (call->acts_n == PROBE_REQUESTS_MAX)
		return NULL;
	call->acts_n++;
	*added = *act;
	for (const char *const *field = arguments; *field && !*added->argument; field++)
		sdl_field_text(message, *field, added->argument, sizeof(added->argument));
	return call;
}

struct probe_call *probe_view_call_request(struct probe_view *v, const struct probe_input *in,
					   const void *message)
{
	struct probe_act act = { .action = action_of(in->signal, false),
				 .signal = in->signal,
				 .at_ns = in->ns };
	struct probe_call *call = v->call;
	const struct probe_leg *leg;

	if (act.action & PROBE_EXTRAS) {
		if (call->offered_ns && in->ns - probe_call_active_ns(call) < PROMPT_NS)
			return add_act(call, &act, message);
		if (call->offered_ns)
			v->unprompted |= act.action;
		return NULL;
	}
	leg = act.action ? leg_of(v, in, ((const struct cti_request_head *)message)->handle, &call)
			 : NULL;
	if (!leg)
		return NULL;
	act.action = action_of(in->signal, leg->connected || (call->requested & PROBE_ANSWER));
	act.line = leg->line;
	if (leg->present) {
		call->requested |= act.action;
		call->last_action_ns = in->ns;
		if (!call->first_action_ns)
			call->first_action_ns = in->ns;
		if (act.action & PROBE_DROPS)
			call->dropped_ns = in->ns;
		if (sdl_field_present(message, "destination"))
			sdl_field_text(message, "destination", call->destination,
				       sizeof(call->destination));
	}
	return add_act(call, &act, message);
}

/* ---- phones -------------------------------------------------------------------------- */

static void on_caller(struct probe_call *call, const struct sim_event *e, const void *m)
{
	bool connected = e->number == SIG_SipOk || sdl_field_is(m, "state", "Connected");
	bool failed = e->number == SIG_SipFailure || sdl_field_is(m, "tone", "ReorderTone") ||
		      sdl_field_is(m, "tone", "LineBusyTone") ||
		      (e->number == SIG_GatewayCall && sdl_field_is(m, "state", "Ended"));

	if (connected || failed || sdl_field_is(m, "tone", "AlertingTone") ||
	    (e->number == SIG_GatewayCall && sdl_field_is(m, "state", "RingOut")))
		call->routed_ns = e->time_ns;
	if (connected)
		call->caller_connected = true;
}

void probe_view_call_phone(struct probe_view *v, const struct sim_event *e, const void *m)
{
	for (struct probe_call *call = v->calls; call <= v->call; call++)
		if (call->caller && !strcmp(e->label, call->caller->name) &&
		    (!probe_view_is_outside(v, call->caller) ||
		     (sdl_field_is(m, "inbound", "true") &&
		      sdl_field_is(m, "calling", call->caller->lines->dn)))) {
			on_caller(call, e, m);
			return;
		}
	if (e->number == SIG_SipInvite || sdl_field_is(m, "state", "RingIn"))
		v->call->ringing = e->label;
}
