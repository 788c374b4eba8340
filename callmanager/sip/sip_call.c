/* A dialog's beginning and end, and the signals from its leg. */
#include "callmanager/sip/sip_call_private.h"

#include "common/base/quick_text.h"
#include "common/sip/q850.h"

#define Q850_CAUSE_MAX 127

void sip_call_init(struct sip_call *call, const struct sip_call_owner *owner, bool outside)
{
	static const struct sip_call_owner no_hooks;

	*call = (struct sip_call){ .owner = owner ? owner : &no_hooks, .outside = outside };
}

void sip_call_changed(struct sdl_process *self, struct sip_call *call)
{
	if (call->owner->changed) {
		call->owner->changed(self);
	} else if (!call->checking) {
		call->checking = true;
		sdl_send(self, sdl_self(self), SIG_SipDialogCheck, NULL);
	}
}

/* ---- to the leg ----------------------------------------------------------------------------- */

void sip_call_ask_leg(struct sdl_process *self, const struct sip_call *call, uint16_t number)
{
	CtiLineCallReq req = CTI_LINE_CALL_REQ__INIT;

	req.ci = call->ci;
	sdl_send(self, call->leg, number, &req);
}

void sip_call_release(struct sdl_process *self, const struct sip_call *call, uint32_t cause,
		      const char *forward)
{
	CcDeviceRelease req = CC_DEVICE_RELEASE__INIT;

	req.cause = cause;
	req.forward = (char *)forward;
	sdl_send(self, call->leg, SIG_CcDeviceReleaseReq, &req);
}

/* ---- to the far end ------------------------------------------------------------------------- */

/* Cisco's own causes cannot appear in a Reason header. */
static uint32_t q850(uint32_t cause)
{
	if (cause <= Q850_CAUSE_MAX)
		return cause;
	return cause == CAUSE_CALL_CALLMANAGER_FAILURE ? CAUSE_CALL_TEMPORARYFAILURE
						       : CAUSE_CALL_NORMALCALLCLEARING;
}

uint32_t sip_call_status(uint32_t cause, bool outside)
{
	switch (cause) {
	case CAUSE_CALL_NORMALCALLCLEARING:
	case CAUSE_CALL_REDIRECTED:
		return outside ? 480 : 487; /* 487: a simulated phone plays no tone */
	case CAUSE_CALL_CALLREJECTED:
		return 603;
	case CAUSE_CALL_NOUSERRESPONDING:
		return 480;
	case CAUSE_CALL_UNALLOCATEDNUMBER:
	case CAUSE_CALL_NOROUTETODDESTINATION:
	case CAUSE_CALL_USERBUSY:
	case CAUSE_CALL_NOANSWERFROMUSER:
	case CAUSE_CALL_INVALIDNUMBERFORMAT:
	case CAUSE_CALL_DESTINATIONOUTOFORDER:
		return sip_status_of_cause(cause);
	default:
		return outside ? sip_status_of_cause(q850(cause)) : 503;
	}
}

void sip_call_refuse(struct sdl_process *self, struct sdl_pid to, const SipInvite *invite,
		     uint32_t status, uint32_t cause)
{
	SipResponse res = SIP_RESPONSE__INIT;

	res.call_id = invite->call_id;
	res.cseq = invite->cseq;
	res.status = status;
	res.has_cause = cause != 0;
	res.cause = cause;
	sdl_send(self, to, SIG_SipFailure, &res);
}

void sip_call_fail(struct sdl_process *self, struct sip_call *call, uint32_t status, uint32_t cause)
{
	SipInvite invite = SIP_INVITE__INIT;

	invite.call_id = call->id;
	invite.cseq = call->their_cseq;
	call->task = SIP_TASK_NONE;
	offer_step(self, &call->offer, OFFER_SEND_FAILURE);
	sip_call_refuse(self, call->pid, &invite, status, cause);
}

void sip_call_send_ack(struct sdl_process *self, struct sip_call *call, SipSdp *answer)
{
	SipDialog ack = SIP_DIALOG__INIT;

	ack.call_id = call->id;
	ack.cseq = call->cseq;
	ack.sdp = answer;
	offer_step(self, &call->offer, OFFER_SEND_ACK);
	sdl_send(self, call->pid, SIG_SipAck, &ack);
}

/* ---- the beginning -------------------------------------------------------------------------- */

uint32_t sip_call_unacceptable(const SipInvite *invite)
{
	if (!invite->sdp)
		return 0;
	return cm_rtp_from(invite->sdp->law, invite->sdp->n_law, 0).law[0] ? 0 : 488;
}

void sip_call_receive(struct sdl_process *self, struct sip_call *call, struct sdl_pid from,
		      const SipInvite *invite)
{
	call->pid = from;
	call->id = invite->call_id;
	call->their_cseq = invite->cseq;
	call->withheld = (uint8_t)invite->withheld;
	call->task = SIP_TASK_RECEIVE;
	call->offer = OFFER_IDLE;
	offer_step(self, &call->offer, offer_request(false, invite->sdp != NULL));
	call->far = sip_sdp_far(call->outside ? invite->sdp : NULL);
	if (invite->sdp)
		call->own = sip_sdp_end(invite->sdp);
}

void sip_call_dial(struct sdl_process *self, struct sip_call *call, const char *number)
{
	CcDigits digits = CC_DIGITS__INIT;
	CcMedia offer = CC_MEDIA__INIT;
	CcRtp rtp;

	digits.digits = (char *)(number ? number : "");
	digits.complete = true;
	digits.has_withheld = call->withheld != 0;
	digits.withheld = call->withheld;
	offer.ip = call->own.ip;
	offer.port = call->own.port;
	offer.codec = call->own.rtp.law[0];
	offer.rtp = cm_rtp_message(&call->own.rtp, &rtp);
	if (offer.rtp && call->far != SIP_FAR_HOLDS)
		digits.offer = &offer;
	sdl_send(self, call->leg, SIG_CcDigitsInd, &digits);
}

void sip_call_offer(struct sdl_process *self, struct sip_call *call, SipInvite *invite,
		    const CcMedia *offer, struct sip_sdp *sdp)
{
	call->id = call->ci;
	call->task = SIP_TASK_CALL;
	call->offer = OFFER_IDLE;
	offer_step(self, &call->offer,
		   call->outside && offer ? OFFER_SEND_INVITE : OFFER_SEND_EMPTY_INVITE);
	call->own = (struct cm_media_end){ 0 };
	invite->call_id = call->id;
	invite->cseq = call->cseq = 1;
	if (!call->outside)
		return;
	invite->from_name = call->party_name[0] ? call->party_name : NULL;
	if (offer) {
		const struct cm_media_end caller = { offer->ip, offer->port,
						     cm_rtp_of(offer->rtp) };

		invite->sdp = sip_call_sdp(call, &caller, sdp);
	}
}

/* ---- the end -------------------------------------------------------------------------------- */

void sip_call_close(struct sdl_process *self, struct sip_call *call)
{
	call->task = SIP_TASK_NONE;
	offer_step(self, &call->offer, OFFER_END);
}

/* The far end's first INVITE has no final response yet. */
static bool is_called(const struct sip_call *call)
{
	return call->task == SIP_TASK_RECEIVE || call->task == SIP_TASK_CANCELLED ||
	       call->task == SIP_TASK_REPLACE;
}

static void send_end(struct sdl_process *self, struct sip_call *call, uint16_t number,
		     uint32_t cause, bool silent)
{
	SipDialog end = SIP_DIALOG__INIT;

	end.call_id = call->id;
	end.cseq = number == SIG_SipBye ? ++call->cseq : call->cseq;
	end.has_cause = cause != 0;
	end.cause = cause;
	end.has_silent = end.silent = silent;
	sdl_send(self, call->pid, number, &end);
}

/* Ends the dialog in the way that its state requires. */
static void end_dialog(struct sdl_process *self, struct sip_call *call, uint32_t cause, bool silent)
{
	const uint32_t reason = call->outside ? q850(cause) : cause;
	struct sip_sdp sdp;

	if (sip_call_over(call) || sdl_pid_none(call->pid))
		return;
	if (call->task == SIP_TASK_CANCELLED) {
		sip_call_fail(self, call, 487, reason);
	} else if (is_called(call)) {
		sip_call_fail(self, call, sip_call_status(cause, call->outside), reason);
	} else if (sip_call_calling(call) && !call->outgoing) {
		send_end(self, call, SIG_SipCancel, reason, false);
	} else {
		if (call->offer == OFFER_ANSWER_DUE)
			sip_call_send_ack(self, call,
					  call->outside ? sip_call_sdp(call, NULL, &sdp) : NULL);
		send_end(self, call, SIG_SipBye, reason, silent);
	}
	sip_call_close(self, call);
}

void sip_call_abandon(struct sdl_process *self, struct sip_call *call)
{
	const bool flows = call->active && call->media == SIP_MEDIA_OPEN && call->sending &&
			   call->offer != OFFER_ANSWER_DUE;

	end_dialog(self, call, CAUSE_CALL_TEMPORARYFAILURE, flows);
}

void sip_call_replace(struct sdl_process *self, struct sip_call *call, const struct sdl_signal *sig)
{
	const SipInvite *invite = sig->msg;
	const bool early = sip_call_calling(call);

	if (sip_call_over(call) || !(early || call->answered) || is_called(call) ||
	    call->transferring) {
		sip_call_refuse(self, sig->from, invite, sip_call_over(call) ? 603 : 481, 0);
		return;
	}
	if (invite->early_only && !early) {
		sip_call_refuse(self, sig->from, invite, 486, 0);
		return;
	}
	if (invite->sdp && !sip_call_can_use(call, invite->sdp)) {
		sip_call_refuse(self, sig->from, invite, 488, CAUSE_CALL_BEARERCAPNIMPL);
		return;
	}
	end_dialog(self, call, CAUSE_CALL_NORMALCALLCLEARING, false);
	call->active = call->fresh = call->wants_offers = false;
	call->cseq = call->refusals = 0;
	call->own = (struct cm_media_end){ 0 };
	sip_call_receive(self, call, sig->from, invite);
	if (early) { /* a pickup at the far end */
		sip_call_ask_leg(self, call, SIG_CtiLineCallAnswerReq);
		return;
	}
	call->task = SIP_TASK_REPLACE;
	sdl_send(self, call->leg, SIG_CcMediaRestartReq, NULL);
}

static void on_bye(struct sdl_process *self, struct sip_call *call, const SipDialog *bye)
{
	sip_call_close(self, call);
	if (call->transferring) /* a transferor need not wait for the outcome */
		return;
	if (bye->silent)
		sip_call_release(self, call, CAUSE_CALL_RECOVERYONTIMEREXPIRY, NULL);
	else if (call->outside && bye->cause && bye->cause <= Q850_CAUSE_MAX)
		sip_call_release(self, call, bye->cause, NULL);
	else
		sip_call_ask_leg(self, call, SIG_CtiLineCallDisconnectReq);
}

/* After the 200 it means nothing: the far end will send BYE. A SIPDialog has sent the 487. */
static void on_cancel(struct sdl_process *self, struct sip_call *call)
{
	if (call->outside)
		sip_call_close(self, call);
	else if (is_called(call))
		call->task = SIP_TASK_CANCELLED;
	else
		return;
	sip_call_ask_leg(self, call, SIG_CtiLineCallDisconnectReq);
}

/* ---- from the leg --------------------------------------------------------------------------- */

static void note_party(struct sip_call *call, const CtiCallNotify *now)
{
	const char *number = now->outgoing ? now->called : now->calling;
	const CtiParty *party = now->outgoing ? now->called_party : now->calling_party;
	const char *name = NULL;

	if (party)
		name = party->alerting_name ? party->alerting_name : party->name;
	text_copy(call->party, sizeof call->party, number);
	text_copy(call->party_name, sizeof call->party_name, name);
}

static void on_call(struct sdl_process *self, struct sip_call *call, const struct sdl_signal *sig)
{
	const CcCallInd *ind = sig->msg;

	call->leg = sig->from;
	call->ci = ind->call->ci;
	call->state = ind->call->state;
	call->outgoing = ind->call->outgoing;
	call->stays_held = ind->held;
	call->answered = call->answered || sip_call_talks(call);
	if (call->outside)
		note_party(call, ind->call);
	if (ind->kind == CALL_IND_KIND__CALL_CLOSED) {
		/* The legs of an attended transfer end before its response arrives. */
		sip_call_transferred(self, call,
				     ind->call->reason == FEATURE_REASON__TRANSFER
					     ? CTIERR_SUCCESS
					     : CTIERR_CALL_DROPPED);
		end_dialog(self, call, ind->call->cause, false);
	} else if (ind->kind != CALL_IND_KIND__CALL_NEW) {
		sip_call_changed(self, call);
	}
}

static void on_media(struct sdl_process *self, struct sip_call *call, const struct sdl_signal *sig)
{
	if (sig->number == SIG_CcMediaOpenReq) {
		call->asked = ((const CcMediaOpen *)sig->msg)->open;
		call->media = SIP_MEDIA_ASKED;
		call->holding = call->stream_lost = false;
	} else if (sig->number == SIG_CcMediaCloseReq) {
		call->media = SIP_MEDIA_CLOSED;
	} else if (sig->number == SIG_CcMediaSendReq) {
		const CcMediaSend *send = sig->msg;

		if (call->media >= SIP_MEDIA_DEFERRED)
			call->media = send->port ? SIP_MEDIA_DEFERRED : SIP_MEDIA_BOTH_DEFERRED;
		call->sending = call->media != SIP_MEDIA_BOTH_DEFERRED;
		if (call->sending)
			call->peer =
				(struct cm_media_end){ send->ip, send->port, cm_rtp_of(send->rtp) };
	} else {
		call->sending = false;
	}
	sip_call_changed(self, call);
}

static void send_digits(struct sdl_process *self, const struct sip_call *call, char *digits)
{
	SipInfo info = SIP_INFO__INIT;

	if (sip_call_over(call))
		return;
	info.call_id = call->id;
	info.digits = digits;
	sdl_send(self, call->pid, SIG_SipInfo, &info);
}

/* ---- from the far end ----------------------------------------------------------------------- */

static void on_ringing(struct sdl_process *self, struct sip_call *call, const SipResponse *res)
{
	if (!call->outside || !sip_call_calling(call))
		return;
	if (res->sdp) /* some peers do not repeat it in the 200 */
		call->own = sip_sdp_end(res->sdp);
	if (call->state == CTI_CALL_STATE__OFFERING)
		sip_call_ask_leg(self, call, SIG_CtiLineCallAcceptReq);
}

static void on_info(struct sdl_process *self, const struct sip_call *call, const SipInfo *info)
{
	CtiLineCallDigitsReq req = CTI_LINE_CALL_DIGITS_REQ__INIT;

	req.ci = call->ci;
	req.digits = info->digits;
	sdl_send(self, call->leg, SIG_CtiLineCallPlayDtmfReq, &req);
}

static void from_far_end(struct sdl_process *self, struct sip_call *call,
			 const struct sdl_signal *sig)
{
	if (sip_call_over(call) || (call->outside && !sdl_pid_equal(sig->from, call->pid)))
		return;
	switch (sig->number) {
	case SIG_SipInvite:
		sip_call_on_reinvite(self, call, sig->msg);
		break;
	case SIG_SipRinging:
		on_ringing(self, call, sig->msg);
		break;
	case SIG_SipOk:
		sip_call_on_ok(self, call, sig->msg);
		break;
	case SIG_SipFailure:
		sip_call_on_failure(self, call, sig->msg);
		break;
	case SIG_SipAck:
		sip_call_on_ack(self, call, sig->msg);
		break;
	case SIG_SipBye:
		on_bye(self, call, sig->msg);
		break;
	case SIG_SipCancel:
		on_cancel(self, call);
		break;
	case SIG_SipRefer:
		sip_call_on_refer(self, call, sig->msg);
		break;
	case SIG_SipInfo:
		on_info(self, call, sig->msg);
		break;
	default:
		break;
	}
}

void sip_call_signal(struct sdl_process *self, struct sip_call *call, const struct sdl_signal *sig)
{
	const CtiLineCallRes *res = sig->msg;

	switch (sig->number) {
	case SIG_SipDialogCheck:
		call->checking = false;
		sip_call_check(self, call);
		break;
	case SIG_CcCallInd:
		on_call(self, call, sig);
		break;
	case SIG_CcMediaOpenReq:
	case SIG_CcMediaCloseReq:
	case SIG_CcMediaSendReq:
	case SIG_CcMediaSendStopReq:
		on_media(self, call, sig);
		break;
	case SIG_CcDtmfInd:
		send_digits(self, call, ((const CcDtmf *)sig->msg)->digits);
		break;
	case SIG_CtiLineCallHoldRes:
		/* The phone has given its audio to another call before the leg could refuse. */
		if (call->stream_lost &&
		    res->result == CTIERR_OPERATION_NOT_AVAILABLE_IN_CURRENT_STATE)
			sdl_send(self, call->leg, SIG_CcStreamLostInd, NULL);
		sip_call_on_hold_res(self, call, res->result);
		break;
	case SIG_CtiLineCallRetrieveRes:
		sip_call_on_retrieve_res(self, call, res->result);
		break;
	case SIG_CtiLineCallTransferBlindRes:
	case SIG_CtiLineCallTransferDirectRes:
		sip_call_transferred(self, call, res->result);
		break;
	default:
		from_far_end(self, call, sig);
		break;
	}
}
