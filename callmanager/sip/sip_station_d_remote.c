/* SIPStationD: what a simulated phone does beyond plain SIP: soft keys, and following the requests
 * of applications. */
#include "callmanager/sip/sip_station_d.h"

#include <string.h>

void sip_station_refer(struct sdl_process *self, struct sip_call *dialog, SipReferKind kind)
{
	struct sip_station_d *d = sdl_data(self);
	SipRefer refer = SIP_REFER__INIT;

	refer.refer = ++d->refers;
	refer.kind = kind;
	refer.has_call_id = true;
	refer.call_id = dialog->id;
	sdl_send(self, d->phone.pid, SIG_SipRefer, &refer);
}

void sip_station_soft_key(struct sdl_process *self, const SipRefer *refer)
{
	struct sip_station_d *d = sdl_data(self);
	const struct sip_call *dialog =
		refer->has_call_id ? sip_station_dialog(d, refer->call_id) : NULL;
	StationSoftKeyEvent key = STATION_SOFT_KEY_EVENT__INIT;
	SipReferRes res = SIP_REFER_RES__INIT;
	bool known = refer->kind == SIP_REFER_KIND__SIP_REFER_SOFT_KEY && refer->has_key;

	res.refer = refer->refer;
	if (refer->has_call_id && !dialog) {
		cm_key_refused(self, CTIERR_ILLEGAL_CALLSTATE, "the call has ended");
		res.status = 481;
		sdl_send(self, d->phone.pid, SIG_SipReferRes, &res);
		return;
	}
	key.key = refer->key;
	key.has_line = refer->has_line;
	key.line = refer->line;
	key.has_call_reference = dialog != NULL;
	key.call_reference = dialog ? dialog->ci : 0;
	key.digits = refer->refer_to;
	res.status = known && cm_phone_soft_key(self, &key) ? 202 : 501;
	sdl_send(self, d->phone.pid, SIG_SipReferRes, &res);
}

void sip_station_keypad(struct sdl_process *self, const SipInfo *info)
{
	struct sip_station_d *d = sdl_data(self);
	const struct sip_call *dialog = sip_station_dialog(d, info->call_id);
	const struct cm_station_call *call =
		dialog ? cm_station_call(&d->phone.station, dialog->ci) : NULL;
	CcDigits digits = CC_DIGITS__INIT;

	if (!call)
		return;
	if (call->state == CTI_CALL_STATE__CONNECTED && strchr(info->digits, '+')) {
		cm_key_refused(self, CTIERR_INVALID_DTMFDIGITS, "+ has no tone");
	} else if (call->state == CTI_CALL_STATE__CONNECTED) {
		cm_phone_play_dtmf(self, call, info->digits);
	} else if (call->state == CTI_CALL_STATE__DIALTONE) { /* a call made for the phone */
		digits.digits = info->digits;
		digits.complete = true;
		sdl_send(self, call->leg, SIG_CcDigitsInd, &digits);
	}
}

int sip_station_on_notify(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct sip_station_d *d = sdl_data(self);
	const SipNotify *notify = sig->msg;
	struct sip_call *dialog =
		notify->has_call_id ? sip_station_dialog(d, notify->call_id) : NULL;
	const struct cm_station_call *call =
		dialog ? cm_station_call(&d->phone.station, dialog->ci) : NULL;

	if (notify->event == SIP_EVENT__SIP_MEDIA_FAILURE && call) {
		dialog->stream_lost = true;
		sdl_send(self, call->leg, SIG_CcStreamLostInd, NULL);
	} else if (notify->event == SIP_EVENT__SIP_DEVICE_DATA && notify->has_body && !d->udp) {
		cm_phone_tell_data(self, &notify->body, notify->transaction);
	}
	return sdl_state(self);
}

/* ---- makeCall ------------------------------------------------------------------------------- */

void sip_station_initcall_done(struct sdl_process *self, uint32_t refer, uint32_t result,
			       uint32_t ci)
{
	struct sip_station_d *d = sdl_data(self);
	struct sip_initcall **at = &d->initcalls;
	struct sip_initcall *i;
	CtiLineCallRes res = CTI_LINE_CALL_RES__INIT;

	while (*at && (*at)->refer != refer)
		at = &(*at)->next;
	i = *at;
	if (!i)
		return;
	*at = i->next;
	res.async_response = i->async_response;
	res.result = result;
	res.has_ci = result == CTIERR_SUCCESS;
	res.ci = ci;
	sdl_send(self, i->asker, SIG_CtiLineCallInitiateRes, &res);
	free(i);
}

/* The digits are handed to the phone, and dialled there (DEV-03, DEV-06). */
int sip_station_on_initiate(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct sip_station_d *d = sdl_data(self);
	const CtiLineCallInitiateReq *req = sig->msg;
	struct cm_station_line *line = cm_station_asked_line(self, &d->phone.station, sig);
	struct sip_initcall *i;
	SipRefer refer = SIP_REFER__INIT;

	if (!line)
		return sdl_state(self);
	if (d->phone.station.outside)
		return cm_station_not_implemented(self, sig);
	if (!req->called || !*req->called || strlen(req->called) >= CM_DN_SIZE) {
		cm_station_answer(self, sig, req->async_response,
				  req->called && *req->called
					  ? CTIERR_INVALID_PARAMETER
					  : CTIERR_COMMAND_NOT_IMPLEMENTED_ON_DEVICE);
		return sdl_state(self);
	}
	i = calloc(1, sizeof *i);
	if (!i)
		abort();
	i->refer = ++d->refers;
	i->async_response = req->async_response;
	i->asker = sig->from;
	i->next = d->initcalls;
	d->initcalls = i;
	cm_phone_make_way(self, NULL);
	refer.refer = i->refer;
	refer.kind = SIP_REFER_KIND__SIP_REFER_INITCALL;
	refer.has_line = true;
	refer.line = line->index;
	refer.refer_to = req->called;
	sdl_send(self, d->phone.pid, SIG_SipRefer, &refer);
	return sdl_state(self);
}

/* Accepted: the INVITE follows. Else the phone will not call, or no more. */
int sip_station_on_refer_res(struct sdl_process *self, const struct sdl_signal *sig)
{
	const SipReferRes *res = sig->msg;

	if (res->status >= 300)
		sip_station_initcall_done(self, res->refer,
					  res->status == 487
						  ? CTIERR_CALL_DROPPED
						  : CTIERR_OPERATION_NOT_AVAILABLE_IN_CURRENT_STATE,
					  0);
	return sdl_state(self);
}
