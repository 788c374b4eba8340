/* Signals that must be answered or passed on. Whatever a process sends while it handles a signal has the
 * tag of that signal, so a signal was swallowed if nothing with its tag follows in its program. */
#include "sim/verify/invariants/watch_view.h"

#include <string.h>

#include "callmanager/station/phone.h"
#include "callmanager/wire/dialog.h"
#include "common/msg/cti_relay.h"
#include "ctimanager/handler.h"
#include "ctimanager/process.h"
#include "sdl/view/fields.h"
#include "sim/verify/invariants/progress.h"

enum place {
	ELSEWHERE,
	SCCP = 1,
	SIP = 2,
	PHONE = SCCP | SIP,
	TRUNK = 4,
	DIALOG = 8,
	HANDLER = 16,
	GATEWAY = 32
};
enum excuse {
	NEVER = 0,
	HUNG_UP = 1,  /* a SIP dialog has ended, but its leg has yet to */
	UNASKED = 2,  /* no INVITE of the far end awaits a response */
	PROBING = 4,  /* the station knows that its phone is unreachable */
	WAITING = 8,  /* the leg has saved a request to hold, retrieve or end it */
	CROSSED = 16, /* the sending dialog has had a BYE since, and has responded itself */
	ENDING = 32,  /* the leg has saved a request to end it */
};
/* Besides a certain signal, these can be required to follow. */
enum { EFFECT = SIGNAL_COUNT, TO_USER, NOTHING };

typedef bool condition(const struct sdl_record_entry *e, const ProtobufCMessage *m);

/* These keys do nothing without a call. */
static bool acts(const struct sdl_record_entry *e, const ProtobufCMessage *m)
{
	(void)e;
	return !sdl_field_is(m, "key", "Select") && !sdl_field_is(m, "key", "EndCall") &&
	       !sdl_field_is(m, "key", "HoldKey") && !sdl_field_is(m, "key", "Resume");
}

static bool failed(const struct sdl_record_entry *e, const ProtobufCMessage *m)
{
	return !sdl_field_is(m, "result", "0") &&
	       (e->number != SIG_DbForwardRes ||
		((const DbForwardRes *)m)->asker == sdl_pid_pack(e->to));
}

static bool from_phone(const struct sdl_record_entry *e, const ProtobufCMessage *m)
{
	(void)m;
	return e->from.app == SDL_APP_PHONES;
}

static bool is_first(const struct sdl_record_entry *e, const ProtobufCMessage *m)
{
	return from_phone(e, m) && ((const SipInvite *)m)->has_line;
}

static bool closes(const struct sdl_record_entry *e, const ProtobufCMessage *m)
{
	(void)e;
	return ((const CcCallInd *)m)->kind == CALL_IND_KIND__CALL_CLOSED;
}

static bool accepted(const struct sdl_record_entry *e, const ProtobufCMessage *m)
{
	(void)e;
	return ((const SipReferRes *)m)->status == 202;
}

static const struct duty {
	uint16_t signal, follower;
	enum place places;
	condition *applies; /* NULL: always */
	enum excuse unless;
} duties[] = {
	{ SIG_ProviderClose, SIG_Response, HANDLER, NULL, NEVER },
	{ SIG_CtiLoginTimer, SIG_Response, HANDLER, NULL, NEVER },
	/* A key has an effect or is refused. */
	{ SIG_StationSoftKeyEvent, EFFECT, PHONE, acts, NEVER },
	{ SIG_SipRefer, EFFECT, PHONE, acts, CROSSED },
	{ SIG_StationDeviceToUserData, EFFECT, PHONE, NULL, NEVER },
	/* The user learns of its failure, and of what others do. */
	{ SIG_CtiLineCallTransferSetupRes, TO_USER, PHONE, failed, NEVER },
	{ SIG_CtiLineCallTransferCompleteRes, TO_USER, PHONE, failed, NEVER },
	{ SIG_CtiLineCallTransferDirectRes, TO_USER, SCCP, failed, NEVER },
	{ SIG_CtiLineCallConferenceSetupRes, TO_USER, PHONE, failed, NEVER },
	{ SIG_CtiLineCallConferenceCompleteRes, TO_USER, PHONE, failed, NEVER },
	{ SIG_CtiLineCallJoinRes, TO_USER, PHONE, failed, NEVER },
	{ SIG_CtiLineCallParkRes, TO_USER, PHONE, failed, NEVER },
	{ SIG_CtiLineCallPickupRes, TO_USER, PHONE, failed, NEVER },
	{ SIG_DbForwardRes, TO_USER, PHONE, failed, NEVER },
	{ SIG_CcParkedInd, SIG_StationDisplayPromptStatus, SCCP, NULL, NEVER },
	{ SIG_CcParkedInd, SIG_SipNotify, SIP, NULL, NEVER },
	/* Digits and the control of media pass through. */
	{ SIG_CcDtmfInd, TO_USER, SCCP, NULL, NEVER },
	{ SIG_CcDtmfInd, SIG_SipInfo, SIP | TRUNK, NULL, HUNG_UP },
	{ SIG_SipInfo, SIG_CtiLineCallPlayDtmfReq, TRUNK, NULL, HUNG_UP },
	{ SIG_CcMediaSendStopReq, SIG_GatewayStopMedia, GATEWAY, NULL, NEVER },
	{ SIG_CcMediaCloseReq, SIG_GatewayCloseMedia, GATEWAY, NULL, NEVER },
	/* The lines learn whether their phone can be reached. */
	{ SIG_StationPathLost, SIG_StationPathProbe, PHONE, from_phone, PROBING },
	{ SIG_StationPathLost, SIG_StationPathLost, PHONE, from_phone, PROBING },
	{ SIG_StationPathAck, SIG_StationPathAck, PHONE, from_phone, NEVER },
	/* A SIP request gets a response, and that reaches the wire. */
	{ SIG_SipBye, TO_USER, SIP, from_phone, NEVER },
	{ SIG_SipInvite, SIG_SipTrying, SIP, is_first, NEVER },
	{ SIG_CcCallInd, TO_USER, TRUNK, closes, HUNG_UP },
	{ SIG_CtiLineCallHoldRes, TO_USER, TRUNK, NULL, HUNG_UP | UNASKED },
	{ SIG_CtiLineCallRetrieveRes, TO_USER, TRUNK, failed, HUNG_UP | UNASKED },
	{ SIG_SipRefer, SIG_SipReferRes, SIP | TRUNK, NULL, CROSSED },
	{ SIG_SipRinging, EFFECT, DIALOG, NULL, NEVER },
	{ SIG_SipReferRes, EFFECT, DIALOG, NULL, NEVER },
	{ SIG_SipWireRespond, EFFECT, DIALOG, NULL, NEVER },
	/* RFC 3515: the sender of a REFER learns that the transfer has begun, and how it has ended. */
	{ SIG_SipReferRes, SIG_SipNotify, DIALOG, accepted, NEVER },
	{ SIG_CtiLineCallTransferBlindRes, SIG_SipNotify, TRUNK, NULL, HUNG_UP },
};

static enum place place_of(const struct sdl_record_entry *e)
{
	if (e->app == SDL_APP_CTIMANAGER)
		return e->to.type == CTIM_CTI_HANDLER ? HANDLER : ELSEWHERE;
	if (e->to.type == WIRE_DIALOG)
		return e->state <= DIALOG_CONFIRMED ? DIALOG : ELSEWHERE;
	if (e->to.type == CM_STATION_D || e->to.type == CM_SIP_STATION_D)
		return e->state != STATION_REGISTERED ? ELSEWHERE
		       : e->to.type == CM_STATION_D   ? SCCP
						      : SIP;
	if (e->to.type == CM_GATEWAY_CDPC)
		return GATEWAY;
	return e->to.type == CM_SIP_CDPC ? TRUNK : ELSEWHERE;
}

/* At each step of its way through the servers. */
static bool is_cti_request(struct watch *w, const struct sdl_record_entry *e)
{
	if (e->app == SDL_APP_CALLMANAGER)
		return e->from.app == SDL_APP_CTIMANAGER && watch_is_asked(e->number) &&
		       e->number != SIG_CtiDeviceCloseDeviceReq &&
		       signal_def(e->number + 1)->message == &cti_line_call_res__descriptor;
	if (e->number == SIG_DeviceClose || e->number == SIG_CtiHandlerDeviceRelease ||
	    e->number == SIG_DeviceClosed)
		w->view.closed_ns[e->node] = e->time_ns;
	if (signal_def(e->number)->reach != REACH_CTI_REQ || e->number == SIG_Heartbeat)
		return false;
	/* CTIHandler itself responds to a request that has followed the close of its device. A
	 * freeze can separate the two until the thaw. */
	return e->to.type == CTIM_CTI_HANDLER ||
	       (msg_cti_request(e->number) && e->time_ns != w->view.closed_ns[e->node] &&
		w->now_ns != w->faulted_ns);
}

static bool follows(const struct watch_relay *r, const struct sdl_record_entry *e)
{
	if (e->kind == SDL_REC_INFO)
		return sdl_pid_equal(e->to, r->at) && r->follower == EFFECT &&
		       e->payload_len >= strlen(CM_KEY_REFUSED) &&
		       !memcmp(e->payload, CM_KEY_REFUSED, strlen(CM_KEY_REFUSED));
	if (e->kind < SDL_REC_SIGNAL || e->kind > SDL_REC_SAVED || !watch_same_tag(r->tag, e->tag))
		return e->kind == SDL_REC_START || e->kind == SDL_REC_END;
	if (e->kind == SDL_REC_SAVED || e->number == r->follower ||
	    (r->follower == SIG_SipTrying && e->number == SIG_SipFailure))
		return true;
	if (r->follower == TO_USER)
		return e->to.app == SDL_APP_PHONES || e->to.type == WIRE_DIALOG;
	return r->follower == EFFECT && e->number != SIG_SipReferRes;
}

static void require(struct watch *w, const struct sdl_record_entry *e, uint16_t signal,
		    uint16_t follower)
{
	w->relays = watch_more(w->relays, w->relays_n, sizeof(*w->relays));
	w->relays[w->relays_n++] = (struct watch_relay){ e->to, e->tag, signal, follower };
}

static bool is_excused(const struct watch *w, struct sdl_pid at, enum excuse why)
{
	for (size_t i = 0; i < w->excuses_n; i++)
		if (w->excuses[i].why & why && sdl_pid_equal(w->excuses[i].at, at))
			return true;
	return false;
}

bool watch_leg_waits(const struct watch *w, struct sdl_pid leg)
{
	return is_excused(w, leg, WAITING);
}

bool watch_leg_ends(const struct watch *w, struct sdl_pid leg)
{
	return is_excused(w, leg, ENDING);
}

static void excuse(struct watch *w, struct sdl_pid at, enum excuse why, bool on)
{
	for (size_t i = w->excuses_n; i-- > 0;)
		if (w->excuses[i].why == why && sdl_pid_equal(w->excuses[i].at, at))
			w->excuses[i] = w->excuses[--w->excuses_n];
	if (!on)
		return;
	w->excuses = watch_more(w->excuses, w->excuses_n, sizeof(*w->excuses));
	w->excuses[w->excuses_n++] = (struct watch_excuse){ at, why };
}

static void follow_excuses(struct watch *w, const struct sdl_record_entry *e)
{
	if (e->number == SIG_SipBye || e->number == SIG_SipCancel || e->number == SIG_SipFailure) {
		if (e->to.app == SDL_APP_CALLMANAGER)
			excuse(w, e->to, HUNG_UP, true);
		if (e->number == SIG_SipBye && e->to.type == WIRE_DIALOG)
			excuse(w, e->to, CROSSED, true);
	} else if (e->number == SIG_SipOk || e->number == SIG_SipAck ||
		   e->number == SIG_SipInvite) {
		if (e->to.type == CM_SIP_CDPC)
			excuse(w, e->to, UNASKED, e->number != SIG_SipInvite);
	} else if (e->number == SIG_CcDeviceReleaseReq || e->number == SIG_CcCallClosedAck) {
		excuse(w, e->from, HUNG_UP, e->number == SIG_CcDeviceReleaseReq);
		excuse(w, e->from, UNASKED, false);
	} else if (e->number == SIG_StationPathProbe && e->to.app == SDL_APP_PHONES) {
		excuse(w, e->from, PROBING, true);
	} else if (e->number == SIG_StationPathAck && e->from.app == SDL_APP_PHONES) {
		excuse(w, e->to, PROBING, false);
	} else if (e->number == SIG_CtiLineCallHoldReq || e->number == SIG_CtiLineCallRetrieveReq ||
		   e->number == SIG_CtiLineCallDisconnectReq) {
		excuse(w, e->to, WAITING, e->kind == SDL_REC_SAVED);
		if (e->number == SIG_CtiLineCallDisconnectReq)
			excuse(w, e->to, ENDING, e->kind == SDL_REC_SAVED);
	}
}

/* Whether the step opens a provider, or gives up a client that may still be listening. */
static bool needs_announcement(const struct watch *w, const struct sdl_record_entry *e)
{
	const uint16_t cause = w->view.handled;

	if (e->app == SDL_APP_CTIMANAGER)
		return e->kind == SDL_REC_STOPPED ? cause != SIG_SdlConnDown : e->state == READY;
	if (cause != SIG_StationKeepAliveTimer)
		return cause == SIG_StationRetransmitTimer || cause == SIG_GatewaySilenceTimer;
	/* An outside phone is not told. */
	for (size_t i = 0; i < w->stations_n; i++)
		if (sdl_pid_equal(w->stations[i].pid, e->to) && w->stations[i].device)
			return sim_device_simulated(w->stations[i].device);
	return false;
}

static void follow_announcements(struct watch *w, const struct sdl_record_entry *e)
{
	if (e->kind == SDL_REC_SIGNAL || e->kind == SDL_REC_IN) {
		if (!place_of(e) && (e->app != SDL_APP_CALLMANAGER || e->to.type != CM_MGCPD))
			return;
		w->view.server = e->to;
		w->view.handled = e->number;
		w->view.announced = false;
	} else if (e->kind == SDL_REC_OUT || e->kind == SDL_REC_LOST) {
		w->view.announced |=
			e->number == SIG_ProviderOpenCompleted || e->number == SIG_ProviderClosed ||
			e->number == SIG_StationClosed || e->number == SIG_GatewayClosed ||
			e->number == SIG_GatewayRelease;
	} else if ((e->kind == SDL_REC_STOPPED || e->kind == SDL_REC_STATE) &&
		   sdl_pid_equal(e->to, w->view.server) && needs_announcement(w, e)) {
		w->view.server = (struct sdl_pid){ 0 };
		if (!w->view.announced) /* excused if the whole program is ending */
			require(w, e, w->view.handled, NOTHING);
	}
}

void watch_relay_entry(struct watch *w, const struct sdl_record_entry *e)
{
	enum place place;

	for (size_t i = w->relays_n; i-- > 0;)
		if (w->relays[i].at.node == e->node && w->relays[i].at.app == e->app &&
		    follows(&w->relays[i], e))
			w->relays[i] = w->relays[--w->relays_n];
	if (e->app > SDL_APP_CTIMANAGER)
		return;
	follow_announcements(w, e);
	if (e->kind >= SDL_REC_SIGNAL && e->kind <= SDL_REC_SAVED)
		follow_excuses(w, e);
	if (e->kind != SDL_REC_SIGNAL && e->kind != SDL_REC_IN)
		return;
	if (is_cti_request(w, e))
		require(w, e, e->number, EFFECT);
	place = place_of(e);
	for (const struct duty *d = duties; place && d < duties + sizeof(duties) / sizeof(*d);
	     d++) {
		ProtobufCMessage *m;

		if (d->signal != e->number || !(d->places & place) ||
		    is_excused(w, d->unless == CROSSED ? e->from : e->to, d->unless))
			continue;
		m = sdl_fields_unpack(e->number, e->payload, e->payload_len);
		if (!d->applies || d->applies(e, m))
			require(w, e, e->number, d->follower);
		sdl_fields_free(&m);
	}
}

/* Whether the follower is meant for the lines of a phone that has none. */
static bool has_no_receiver(const struct watch *w, const struct sim_program *p,
			    const struct watch_relay *r)
{
	struct sdl_process *station;

	if (r->follower != SIG_StationPathLost && r->follower != SIG_StationPathAck)
		return false;
	station = sdl_program_process(sim_host_running(w->host, p), r->at);
	return !station || !((const struct cm_station *)sdl_data(station))->lines_n;
}

void watch_relays_quiet(struct watch *w)
{
	for (size_t i = w->relays_n; i-- > 0;) {
		const struct watch_relay *r = &w->relays[i];
		const struct sim_program *p = progress_running(w, r->at.node, r->at.app);

		if (p && has_no_receiver(w, p, r))
			w->relays[i] = w->relays[--w->relays_n];
		else
			watch_check(w, WATCH_RELAYED, !p, "node %u has swallowed %s%s", r->at.node,
				    signal_def(r->signal)->name,
				    r->follower == NOTHING ? ": its client was not told" : "");
	}
}
