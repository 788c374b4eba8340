/*
 * sip_dialog.c - each call of a SIP phone is a dialog. Offers and answers say where it listens.
 *
 * Only the process that registered the phone has a say: what comes from another one is of a
 * registration that is over.
 */
#include "sim/phone/sip_phone.h"

#include <string.h>

#include "common/base/cause.h"

/* As SIP counts calls of this side; see sip.proto. */
#define OWN_CALLS (UINT64_C(1) << 32)

/* ---- messages ------------------------------------------------------------------------------ */

static SipSdp own_offer(const struct sdl_process *self, const struct sip_phone *phone)
{
	SipSdp sdp = SIP_SDP__INIT;

	sdp.direction = SIP_DIRECTION__SIP_SENDRECV;
	sdp.has_ip = sdp.has_port = true;
	sdp.ip = sim_voice_ip(self);
	sdp.port = phone->base.voice.port;
	return sdp;
}

static SipSdp inactive(void)
{
	SipSdp sdp = SIP_SDP__INIT;

	sdp.direction = SIP_DIRECTION__SIP_INACTIVE;
	return sdp;
}

static void respond(struct sdl_process *self, uint16_t number, uint64_t id, uint32_t cseq,
		    uint32_t status, SipSdp *sdp)
{
	SipResponse res = SIP_RESPONSE__INIT;

	res.call_id = id;
	res.cseq = cseq;
	res.status = status;
	res.sdp = sdp;
	sim_phone_to_station(self, number, &res);
}

static void in_dialog(struct sdl_process *self, uint16_t number, const struct sip_call *call)
{
	SipDialog m = SIP_DIALOG__INIT;

	m.call_id = call->id;
	m.cseq = call->cseq;
	sim_phone_to_station(self, number, &m);
}

static void invite_again(struct sdl_process *self, struct sip_call *call, SipSdp sdp)
{
	SipInvite invite = SIP_INVITE__INIT;

	invite.call_id = call->id;
	invite.cseq = ++call->cseq;
	invite.sdp = &sdp;
	sim_phone_to_station(self, SIG_SipInvite, &invite);
}

/* It listens where it is about to say that it does. What flowed there for another call has ended, which is
 * the end of a preserved one. */
static SipSdp offer(struct sdl_process *self, const struct sip_call *call)
{
	struct sip_phone *phone = sdl_data(self);

	if (sim_voice_streams_for_other(&phone->base.voice, call->id))
		sim_sip_media_failure(self);
	sim_voice_take(self, &phone->base.voice, call->id);
	sim_voice_receive(self, &phone->base.voice);
	return own_offer(self, phone);
}

void sim_sip_regain_voice(struct sdl_process *self)
{
	struct sip_phone *phone = sdl_data(self);

	for (unsigned i = 0; i < phone->calls_n && !phone->base.voice.call; i++) {
		const struct sip_call *call = &phone->calls[i];

		if (call->state != SIP_CONNECTED || !call->peer.port)
			continue;
		offer(self, call);
		sim_voice_transmit(self, &phone->base.voice, &call->peer);
	}
}

/* What the other side answered, or is to be had now. */
static void agree(struct sdl_process *self, struct sip_call *call, const SipSdp *sdp)
{
	struct sip_phone *phone = sdl_data(self);
	const bool flows = sdp && sdp->direction == SIP_DIRECTION__SIP_SENDRECV;

	call->peer = (struct sim_peer){ 0 };
	if (flows)
		call->peer = (struct sim_peer){ .ip = sdp->ip,
						.port = sdp->port,
						.codec = sdp->codec,
						.rtp = sdp->rtp,
						.event_payload = sdp->event_payload };
	if (phone->base.voice.call == call->id && flows)
		sim_voice_transmit(self, &phone->base.voice, &call->peer);
	else if (phone->base.voice.call == call->id)
		sim_voice_close(self, &phone->base.voice);
	sim_sip_regain_voice(self);
}

static void ring_out(struct sdl_process *self, struct sip_call *call, bool rings)
{
	if (call->ringout != rings)
		sim_sip_play(self, rings ? STATION_TONE__AlertingTone : STATION_TONE__Silence, 0);
	call->ringout = rings;
}

/* ---- what the user wants ------------------------------------------------------------------- */

void sim_sip_invite(struct sdl_process *self, const char *number, uint32_t line, uint32_t refer)
{
	struct sip_phone *phone = sdl_data(self);
	struct sip_call *call =
		sim_sip_add_call(phone, OWN_CALLS + ++phone->calls_made, line, SIP_CALLING);
	SipInvite invite = SIP_INVITE__INIT;
	SipSdp sdp;

	if (!call)
		return; /* one call too many for any phone */
	sdp = offer(self, call);
	invite.call_id = call->id;
	invite.cseq = ++call->cseq;
	invite.sdp = &sdp;
	invite.has_line = true;
	invite.line = call->line;
	invite.to = (char *)(uintptr_t)number;
	invite.has_refer = refer != 0;
	invite.refer = refer;
	sim_phone_to_station(self, SIG_SipInvite, &invite);
}

void sim_sip_answer(struct sdl_process *self, struct sip_call *call)
{
	SipSdp sdp = offer(self, call);

	sim_sip_stop_dialling(self);
	call->state = SIP_ANSWERED;
	call->offered = true;
	respond(self, SIG_SipOk, call->id, call->their_cseq, 200, &sdp);
}

void sim_sip_hang_up(struct sdl_process *self, struct sip_call *call)
{
	struct sip_phone *phone = sdl_data(self);

	sim_sip_play(self, STATION_TONE__Silence, 0);
	if (call->state == SIP_CALLING || call->state == SIP_RINGBACK) {
		in_dialog(self, SIG_SipCancel, call);
		call->state = SIP_CANCELLING;
		if (phone->base.voice.call == call->id)
			sim_voice_close(self, &phone->base.voice);
		return;
	}
	call->cseq++;
	in_dialog(self, SIG_SipBye, call);
	sim_sip_remove_call(self, call);
	sim_sip_regain_voice(self);
}

/* The voice goes on until the CallManager has agreed. */
void sim_sip_hold(struct sdl_process *self, struct sip_call *call)
{
	call->state = SIP_HOLDING;
	call->try_again = call->done = false;
	ring_out(self, call, false);
	invite_again(self, call, inactive());
}

void sim_sip_resume(struct sdl_process *self, struct sip_call *call)
{
	call->state = SIP_RESUMING;
	call->try_again = call->done = false;
	invite_again(self, call, offer(self, call));
}

/* ---- what the CallManager says ------------------------------------------------------------- */

static void invited_again(struct sdl_process *self, struct sip_call *call, const SipInvite *invite)
{
	SipSdp sdp;

	call->their_cseq = invite->cseq;
	call->offered = !invite->sdp;
	ring_out(self, call, invite->ringout);
	if (invite->sdp) {
		agree(self, call, invite->sdp);
		sdp = inactive();
	} else {
		sdp = offer(self, call);
	}
	respond(self, SIG_SipOk, call->id, invite->cseq, 200, &sdp);
}

int sim_sip_on_invite(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct sip_phone *phone = sdl_data(self);
	const SipInvite *invite = sig->msg;
	struct sip_call *call = sim_sip_call(phone, invite->call_id);

	if (!sim_phone_from_station(self, sig))
		return sdl_state(self);
	if (call) {
		invited_again(self, call, invite);
		return sdl_state(self);
	}
	if (invite->call_id >= OWN_CALLS || invite->cseq != 1) {
		respond(self, SIG_SipFailure, invite->call_id, invite->cseq, 481, NULL);
		return sdl_state(self);
	}
	call = sim_sip_add_call(phone, invite->call_id, invite->line, SIP_RINGING);
	if (!call) {
		respond(self, SIG_SipFailure, invite->call_id, invite->cseq, 486, NULL);
		return sdl_state(self);
	}
	call->their_cseq = invite->cseq;
	if (invite->answer_at_once)
		sim_sip_answer(self, call);
	else
		respond(self, SIG_SipRinging, call->id, call->their_cseq, 180, NULL);
	return sdl_state(self);
}

int sim_sip_on_ringing(struct sdl_process *self, const struct sdl_signal *sig)
{
	const SipResponse *res = sig->msg;
	struct sip_call *call = sim_sip_call(sdl_data(self), res->call_id);

	if (!sim_phone_from_station(self, sig) || !call || call->state != SIP_CALLING)
		return sdl_state(self);
	call->state = SIP_RINGBACK;
	sim_sip_play(self, STATION_TONE__AlertingTone, 0);
	return sdl_state(self);
}

int sim_sip_on_ok(struct sdl_process *self, const struct sdl_signal *sig)
{
	const SipResponse *res = sig->msg;
	struct sip_call *call = sim_sip_call(sdl_data(self), res->call_id);

	if (!sim_phone_from_station(self, sig) || !call || res->cseq != call->cseq)
		return sdl_state(self);
	switch (call->state) {
	case SIP_CALLING:
	case SIP_RINGBACK:
		sim_sip_play(self, STATION_TONE__Silence, 0);
		/* fall through */
	case SIP_RESUMING:
		call->state = SIP_CONNECTED;
		in_dialog(self, SIG_SipAck, call);
		agree(self, call, res->sdp);
		break;
	case SIP_HOLDING:
		call->state = SIP_HELD;
		in_dialog(self, SIG_SipAck, call);
		agree(self, call, NULL);
		break;
	case SIP_CANCELLING: /* too late: it was answered */
		in_dialog(self, SIG_SipAck, call);
		call->cseq++;
		in_dialog(self, SIG_SipBye, call);
		sim_sip_remove_call(self, call);
		break;
	default:
		break;
	}
	return sdl_state(self);
}

static StationTone tone_of(uint32_t status)
{
	switch (status) {
	case 487:
		return STATION_TONE__Silence;
	case 486:
	case 600:
	case 603:
		return STATION_TONE__LineBusyTone;
	default:
		return STATION_TONE__ReorderTone;
	}
}

/* Hold and resume: as before, or once more a little later. If the application was faster, its offer
 * may be under way. */
static void not_changed(struct sdl_process *self, struct sip_call *call, uint32_t status)
{
	struct sip_phone *phone = sdl_data(self);
	bool holding = call->state == SIP_HOLDING;

	call->state = holding != call->done ? SIP_CONNECTED : SIP_HELD;
	if (!holding && !(call->done && call->offered) && phone->base.voice.call == call->id)
		sim_voice_close(self, &phone->base.voice);
	call->try_again = status == 491 && !call->done;
	if (call->try_again)
		sdl_timer_start_param(self, SIG_SipRetryTimer, PARAM_MEDIA_TICK_INTERVAL);
}

/* The call is over for the CallManager; the tone lasts as long as the user likes (DEV-09). */
int sim_sip_on_failure(struct sdl_process *self, const struct sdl_signal *sig)
{
	const SipResponse *res = sig->msg;
	struct sip_call *call = sim_sip_call(sdl_data(self), res->call_id);

	if (!sim_phone_from_station(self, sig) || !call || res->cseq != call->cseq)
		return sdl_state(self);
	switch (call->state) {
	case SIP_CALLING:
	case SIP_RINGBACK:
		in_dialog(self, SIG_SipAck, call);
		sim_sip_remove_call(self, call);
		sim_sip_play(self, tone_of(res->status), res->cause);
		break;
	case SIP_CANCELLING:
		in_dialog(self, SIG_SipAck, call);
		sim_sip_remove_call(self, call);
		break;
	case SIP_HOLDING:
	case SIP_RESUMING:
		in_dialog(self, SIG_SipAck, call);
		not_changed(self, call, res->status);
		break;
	default:
		break;
	}
	return sdl_state(self);
}

int sim_sip_on_retry(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct sip_phone *phone = sdl_data(self);

	(void)sig;
	for (unsigned i = 0; i < phone->calls_n && !sdl_pid_none(phone->base.place.station); i++) {
		struct sip_call *call = &phone->calls[i];

		if (!call->try_again)
			continue;
		if (call->state == SIP_CONNECTED)
			sim_sip_hold(self, call);
		else if (call->state == SIP_HELD)
			sim_sip_resume(self, call);
	}
	return sdl_state(self);
}

int sim_sip_on_ack(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct sip_phone *phone = sdl_data(self);
	const SipDialog *ack = sig->msg;
	struct sip_call *call = sim_sip_call(phone, ack->call_id);

	if (!sim_phone_from_station(self, sig) || !call || ack->cseq != call->their_cseq)
		return sdl_state(self);
	if (call->state == SIP_ANSWERED) {
		call->state = SIP_CONNECTED;
		/* The user went to another call since he answered, and that has given way. */
		if (!phone->base.voice.call)
			offer(self, call);
	}
	/* Otherwise all was said before; the user may have resumed the call meanwhile. */
	if (call->offered)
		agree(self, call, ack->sdp);
	call->offered = false;
	return sdl_state(self);
}

int sim_sip_on_bye(struct sdl_process *self, const struct sdl_signal *sig)
{
	const SipDialog *bye = sig->msg;
	struct sip_call *call = sim_sip_call(sdl_data(self), bye->call_id);

	if (!sim_phone_from_station(self, sig))
		return sdl_state(self);
	respond(self, call ? SIG_SipOk : SIG_SipFailure, bye->call_id, bye->cseq, call ? 200 : 481,
		NULL);
	if (call) {
		ring_out(self, call, false);
		sim_sip_remove_call(self, call);
	}
	return sdl_state(self);
}

/* Of a call that was answered already, it means nothing: BYE follows. */
int sim_sip_on_cancel(struct sdl_process *self, const struct sdl_signal *sig)
{
	const SipDialog *cancel = sig->msg;
	struct sip_call *call = sim_sip_call(sdl_data(self), cancel->call_id);

	if (!sim_phone_from_station(self, sig) || !call || call->state != SIP_RINGING)
		return sdl_state(self);
	respond(self, SIG_SipFailure, call->id, call->their_cseq, 487, NULL);
	sim_sip_remove_call(self, call);
	return sdl_state(self);
}

/* What an application has done with the call, or wants it to do. */
static uint32_t obey(struct sdl_process *self, const SipRefer *refer)
{
	struct sip_phone *phone = sdl_data(self);
	struct sip_call *call = refer->has_call_id ? sim_sip_call(phone, refer->call_id) : NULL;

	if (refer->kind == SIP_REFER_KIND__SIP_REFER_INITCALL) {
		if (!refer->refer_to || !*refer->refer_to ||
		    strlen(refer->refer_to) >= SIP_DIGITS_SIZE)
			return 400;
		sim_sip_dial_number(self, refer->refer_to, refer->line, refer->refer);
		return 202;
	}
	if (!call)
		return 481;
	switch (refer->kind) {
	case SIP_REFER_KIND__SIP_REFER_ANSWER:
		if (call->state == SIP_RINGING)
			sim_sip_answer(self, call);
		return 202;
	case SIP_REFER_KIND__SIP_REFER_HOLD:
		if (call->state == SIP_CONNECTED || call->state == SIP_ANSWERED)
			call->state = SIP_HELD;
		call->done = call->state == SIP_HOLDING;
		call->try_again = false;
		return 202;
	case SIP_REFER_KIND__SIP_REFER_RESUME:
		if (phone->off_hook)
			sim_sip_stop_dialling(self);
		if (call->state == SIP_HELD)
			call->state = SIP_CONNECTED;
		call->done = call->state == SIP_RESUMING;
		call->try_again = false;
		return 202;
	default:
		return 501;
	}
}

int sim_sip_on_refer(struct sdl_process *self, const struct sdl_signal *sig)
{
	const SipRefer *refer = sig->msg;
	SipReferRes res = SIP_REFER_RES__INIT;

	if (!sim_phone_from_station(self, sig))
		return sdl_state(self);
	res.refer = refer->refer;
	res.status = obey(self, refer);
	sim_phone_to_station(self, SIG_SipReferRes, &res);
	return sdl_state(self);
}
