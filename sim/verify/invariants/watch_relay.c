/* Signals that must be passed on. Whatever a process sends while it handles a signal has the tag of that
 * signal, so a signal was swallowed if nothing with its tag follows in its program. */
#include "sim/verify/invariants/watch_view.h"

#include <string.h>

#include "callmanager/station/phone.h"
#include "callmanager/wire/dialog.h"
#include "common/msg/cti_relay.h"
#include "ctimanager/process.h"
#include "sdl/view/fields.h"
#include "sim/verify/invariants/progress.h"

enum follower { NOTHING, ANYTHING, RESPONSE, TO_PHONE };

static enum follower at_ctimanager(struct watch *w, const struct sdl_record_entry *e)
{
	if (e->number == SIG_DeviceClose || e->number == SIG_CtiHandlerDeviceRelease ||
	    e->number == SIG_DeviceClosed)
		w->view.closed_ns = e->time_ns;
	if (signal_def(e->number)->reach != REACH_CTI_REQ || e->number == SIG_Heartbeat)
		return NOTHING;
	if (e->to.type == CTIM_CTI_HANDLER)
		return e->number == SIG_ProviderClose ? RESPONSE : ANYTHING;
	/* CTIHandler itself responds to a request that has followed the close of its device. */
	return msg_cti_request(e->number) && e->time_ns != w->view.closed_ns ? ANYTHING : NOTHING;
}

/* A key has an effect or is refused, and the user sees or hears what concerns the user. */
static enum follower at_phone(const struct sdl_record_entry *e)
{
	const bool key = e->number == SIG_StationSoftKeyEvent || e->number == SIG_SipRefer;
	enum follower follower = NOTHING;
	ProtobufCMessage *m;

	if (e->number == SIG_CcParkedInd ||
	    (e->number == SIG_CcDtmfInd && e->to.type == CM_STATION_D))
		return TO_PHONE;
	if (!key && e->number != SIG_DbForwardRes && !watch_is_asked(e->number - 1))
		return NOTHING;
	m = sdl_fields_unpack(e->number, e->payload, e->payload_len);
	if (key) /* these three do nothing without a call */
		follower = sdl_field_is(m, "key", "Select") || sdl_field_is(m, "key", "EndCall") ||
					   sdl_field_is(m, "key", "HoldKey")
				   ? NOTHING
				   : ANYTHING;
	else if (e->number == SIG_DbForwardRes)
		follower = ANYTHING;
	else if (!sdl_field_is(m, "result", "0") && e->number >= SIG_CtiLineCallTransferSetupRes &&
		 e->number != SIG_CtiLineCallPlayDtmfRes)
		follower = TO_PHONE;
	sdl_fields_free(&m);
	return follower;
}

static enum follower at_callmanager(const struct sdl_record_entry *e)
{
	if (e->from.app == SDL_APP_CTIMANAGER && watch_is_asked(e->number) &&
	    signal_def(e->number + 1)->message == &cti_line_call_res__descriptor &&
	    e->number != SIG_CtiDeviceCloseDeviceReq)
		return ANYTHING;
	if (e->to.type == WIRE_DIALOG && e->state <= DIALOG_CONFIRMED)
		return e->number == SIG_SipRinging || e->number == SIG_SipReferRes ||
				       e->number == SIG_SipWireRespond
			       ? ANYTHING
			       : NOTHING;
	if ((e->to.type == CM_STATION_D || e->to.type == CM_SIP_STATION_D) &&
	    e->state == STATION_REGISTERED)
		return at_phone(e);
	return NOTHING;
}

static bool follows(const struct watch_relay *r, const struct sdl_record_entry *e)
{
	const bool signal = e->kind >= SDL_REC_SIGNAL && e->kind <= SDL_REC_SAVED;

	if (e->kind == SDL_REC_INFO)
		return sdl_pid_equal(e->to, r->at) && r->follower == ANYTHING &&
		       e->payload_len >= strlen(CM_KEY_REFUSED) &&
		       !memcmp(e->payload, CM_KEY_REFUSED, strlen(CM_KEY_REFUSED));
	if (!signal || r->tag.seq != e->tag.seq || !sdl_pid_equal(r->tag.origin, e->tag.origin))
		return e->kind == SDL_REC_START || e->kind == SDL_REC_END;
	switch (r->follower) {
	case RESPONSE:
		return e->number == SIG_Response;
	case TO_PHONE:
		return e->to.app == SDL_APP_PHONES || e->to.type == WIRE_DIALOG ||
		       e->kind == SDL_REC_SAVED;
	default:
		return e->number != SIG_SipReferRes;
	}
}

void watch_relay_entry(struct watch *w, const struct sdl_record_entry *e)
{
	enum follower follower = NOTHING;

	for (size_t i = w->relays_n; i-- > 0;)
		if (w->relays[i].at.node == e->node && w->relays[i].at.app == e->app &&
		    follows(&w->relays[i], e))
			w->relays[i] = w->relays[--w->relays_n];
	if (e->kind != SDL_REC_SIGNAL && e->kind != SDL_REC_IN)
		return;
	if (e->app == SDL_APP_CTIMANAGER)
		follower = at_ctimanager(w, e);
	else if (e->app == SDL_APP_CALLMANAGER)
		follower = at_callmanager(e);
	if (!follower)
		return;
	w->relays = watch_more(w->relays, w->relays_n, sizeof(*w->relays));
	w->relays[w->relays_n++] = (struct watch_relay){ e->to, e->tag, e->number, follower };
}

void watch_relays_quiet(struct watch *w)
{
	for (const struct watch_relay *r = w->relays; r && r < w->relays + w->relays_n; r++)
		watch_check(w, WATCH_RELAYED, !progress_running(w, r->at.node, r->at.app),
			    "node %u has swallowed %s", r->at.node, signal_def(r->signal)->name);
}
