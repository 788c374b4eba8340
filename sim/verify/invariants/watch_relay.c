/* Signals that must be answered or passed on. Whatever a process sends while it handles a signal has the
 * tag of that signal, so a signal was swallowed if nothing with its tag follows in its program. */
#include "sim/verify/invariants/watch_view.h"

#include <string.h>

#include "callmanager/station/phone.h"
#include "callmanager/wire/dialog.h"
#include "common/msg/cti_relay.h"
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
	HANDLER = 16
};
/* Besides a certain signal, these can be required to follow. */
enum { EFFECT = SIGNAL_COUNT, TO_USER };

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

static const struct duty {
	uint16_t signal, follower;
	enum place places;
	condition *applies; /* NULL: always */
} duties[] = {
	{ SIG_ProviderClose, SIG_Response, HANDLER, NULL },
	{ SIG_CtiLoginTimer, SIG_Response, HANDLER, NULL },
	/* A key has an effect or is refused. */
	{ SIG_StationSoftKeyEvent, EFFECT, PHONE, acts },
	{ SIG_SipRefer, EFFECT, PHONE, acts },
	{ SIG_StationDeviceToUserData, EFFECT, PHONE, NULL },
	/* The user learns of its failure, and of what others do. */
	{ SIG_CtiLineCallTransferSetupRes, TO_USER, PHONE, failed },
	{ SIG_CtiLineCallTransferCompleteRes, TO_USER, PHONE, failed },
	{ SIG_CtiLineCallTransferDirectRes, TO_USER, PHONE, failed },
	{ SIG_CtiLineCallConferenceSetupRes, TO_USER, PHONE, failed },
	{ SIG_CtiLineCallConferenceCompleteRes, TO_USER, PHONE, failed },
	{ SIG_CtiLineCallJoinRes, TO_USER, PHONE, failed },
	{ SIG_CtiLineCallParkRes, TO_USER, PHONE, failed },
	{ SIG_CtiLineCallPickupRes, TO_USER, PHONE, failed },
	{ SIG_DbForwardRes, TO_USER, PHONE, failed },
	{ SIG_CcParkedInd, TO_USER, PHONE, NULL },
	{ SIG_CcDtmfInd, TO_USER, SCCP, NULL },
	/* A SIP request gets a response, and that reaches the wire. */
	{ SIG_SipBye, TO_USER, SIP, from_phone },
	{ SIG_CtiLineCallHoldRes, TO_USER, TRUNK, NULL },
	{ SIG_CtiLineCallRetrieveRes, TO_USER, TRUNK, failed },
	{ SIG_SipRefer, SIG_SipReferRes, SIP | TRUNK, NULL },
	{ SIG_SipRinging, EFFECT, DIALOG, NULL },
	{ SIG_SipReferRes, EFFECT, DIALOG, NULL },
	{ SIG_SipWireRespond, EFFECT, DIALOG, NULL },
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
		w->view.closed_ns = e->time_ns;
	if (signal_def(e->number)->reach != REACH_CTI_REQ || e->number == SIG_Heartbeat)
		return false;
	/* CTIHandler itself responds to a request that has followed the close of its device. A
	 * freeze can separate the two until the thaw. */
	return e->to.type == CTIM_CTI_HANDLER ||
	       (msg_cti_request(e->number) && e->time_ns != w->view.closed_ns &&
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
	if (e->kind == SDL_REC_SAVED || e->number == r->follower)
		return true;
	if (r->follower == TO_USER)
		return e->to.app == SDL_APP_PHONES || e->to.type == WIRE_DIALOG;
	return r->follower == EFFECT && e->number != SIG_SipReferRes;
}

static void require(struct watch *w, const struct sdl_record_entry *e, uint16_t follower)
{
	w->relays = watch_more(w->relays, w->relays_n, sizeof(*w->relays));
	w->relays[w->relays_n++] = (struct watch_relay){ e->to, e->tag, e->number, follower };
}

void watch_relay_entry(struct watch *w, const struct sdl_record_entry *e)
{
	enum place place;

	for (size_t i = w->relays_n; i-- > 0;)
		if (w->relays[i].at.node == e->node && w->relays[i].at.app == e->app &&
		    follows(&w->relays[i], e))
			w->relays[i] = w->relays[--w->relays_n];
	if ((e->kind != SDL_REC_SIGNAL && e->kind != SDL_REC_IN) || e->app > SDL_APP_CTIMANAGER)
		return;
	if (is_cti_request(w, e))
		require(w, e, EFFECT);
	place = place_of(e);
	for (const struct duty *d = duties; place && d < duties + sizeof(duties) / sizeof(*d);
	     d++) {
		ProtobufCMessage *m;

		if (d->signal != e->number || !(d->places & place))
			continue;
		m = sdl_fields_unpack(e->number, e->payload, e->payload_len);
		if (!d->applies || d->applies(e, m))
			require(w, e, d->follower);
		sdl_fields_free(&m);
	}
}

void watch_relays_quiet(struct watch *w)
{
	for (const struct watch_relay *r = w->relays; r && r < w->relays + w->relays_n; r++)
		watch_check(w, WATCH_RELAYED, !progress_running(w, r->at.node, r->at.app),
			    "node %u has swallowed %s", r->at.node, signal_def(r->signal)->name);
}
