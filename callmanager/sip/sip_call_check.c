/* Decides what to send so that a dialog follows its leg.
 *
 *	the leg			the dialog
 *	media to open		re-INVITE without offer; 200 with offer; ACK with answer
 *	media closed		re-INVITE, inactive
 *	only for a simulated phone:
 *	answered here		REFER (answer)
 *	held, retrieved here	REFER (hold, resume)
 *	redirected, rings	re-INVITE, inactive, with ui-state ringout; the next one ends it
 *
 * Asking both ends for offers and giving both an answer cannot loop, even with a far end that moves
 * to another port at each exchange. */
#include "callmanager/sip/sip_call_private.h"

/* The port of an inactive stream that has never had one. Port 0 would reject the stream. */
#define DISCARD_PORT 9

/* ---- SDP ------------------------------------------------------------------------------------ */

static void describe(SipSdp *msg, const struct cm_media_end *end)
{
	msg->has_ip = msg->has_port = msg->has_codec = true;
	msg->ip = end->ip;
	msg->port = end->port;
	msg->codec = cm_rtp_used(&end->rtp) ? end->rtp.law[0] : CM_CODEC_DEFAULT;
	CM_RTP_PUT(msg, &end->rtp);
}

/* An inactive SDP repeats the last port, in formats that the far end accepts. */
static struct cm_media_end placeholder(const struct sip_call *call)
{
	struct cm_media_end end = call->agreed;

	if (!end.port) {
		end.port = DISCARD_PORT;
		end.rtp = (struct cm_rtp){ { CM_CODEC_MULAW, CM_CODEC_ALAW }, CM_EVENT_PAYLOAD };
	}
	if (cm_rtp_used(&call->own.rtp)) {
		const uint32_t law = end.rtp.law[0];

		end.rtp = call->own.rtp;
		cm_rtp_prefer(&end.rtp, law);
	}
	return end;
}

SipSdp *sip_call_sdp(struct sip_call *call, const struct cm_media_end *to, struct sip_sdp *sdp)
{
	const struct cm_media_end end = to ? *to : placeholder(call);

	sip_sdp__init(&sdp->msg);
	sdp->msg.direction = to ? SIP_DIRECTION__SIP_SENDRECV : SIP_DIRECTION__SIP_INACTIVE;
	if (to)
		call->agreed = end;
	if (to || call->outside)
		describe(&sdp->msg, &end);
	if (!call->outside)
		return &sdp->msg;
	/* With another address, baresip 1.0 drops its audio filters for the rest of the call. */
	if (!to)
		sdp->msg.ip = 0;
	/* Once the far end's formats are known, one law is enough, and both ends then use it. */
	sdp->law[0] = end.rtp.law[0];
	sdp->law[1] = end.rtp.law[1];
	sdp->msg.law = sdp->law;
	sdp->msg.n_law = sdp->law[1] && !cm_rtp_used(&call->own.rtp) ? 2 : 1;
	return &sdp->msg;
}

/* An answer has only what the offer had. */
static SipSdp *answer_sdp(struct sip_call *call, const struct cm_media_end *to, struct sip_sdp *sdp)
{
	SipSdp *answer = sip_call_sdp(call, to, sdp);

	if (call->outside && !call->own.rtp.event_payload) {
		answer->has_event_payload = false;
		answer->event_payload = 0;
	}
	if (to && call->far == SIP_FAR_LISTENS)
		answer->direction = SIP_DIRECTION__SIP_SENDONLY;
	return answer;
}

static SipResponse response(struct sip_call *call, uint32_t status)
{
	SipResponse res = SIP_RESPONSE__INIT;

	res.call_id = call->id;
	res.cseq = call->their_cseq;
	res.status = status;
	res.party = call->party[0] ? call->party : NULL;
	res.party_name = call->party_name[0] ? call->party_name : NULL;
	return res;
}

void sip_call_ok(struct sdl_process *self, struct sip_call *call, const struct cm_media_end *to)
{
	SipResponse res = response(call, 200);
	struct sip_sdp sdp;

	res.sdp = call->offer == OFFER_WANTED ? sip_call_sdp(call, to, &sdp)
					      : answer_sdp(call, to, &sdp);
	sdl_send(self, call->pid, SIG_SipOk, &res);
	offer_step(self, &call->offer, OFFER_SEND_2XX);
	if (!call->outside && call->offer == OFFER_ANSWERED) /* its ACK cannot be lost */
		offer_step(self, &call->offer, OFFER_GOT_ACK);
	call->task = SIP_TASK_NONE;
	call->rung = false;
	call->active = to != NULL;
}

/* ---- what the leg asks ---------------------------------------------------------------------- */

/* An outside end holds the call in its SDP; a simulated phone's hold is already the leg's. */
static bool withholds(const struct sip_call *call)
{
	return call->outside && call->far == SIP_FAR_HOLDS;
}

/* Tells the leg where the far end listens. */
static void listen(struct sdl_process *self, struct sip_call *call)
{
	CcMediaOpened res = CC_MEDIA_OPENED__INIT;
	CcRtp rtp;

	if (call->media < SIP_MEDIA_ASKED || withholds(call))
		return;
	call->media = SIP_MEDIA_OPEN;
	res.open = call->asked;
	res.ok = res.has_ip = res.has_port = res.has_codec = true;
	res.ip = call->own.ip;
	res.port = call->own.port;
	res.rtp = call->outside ? cm_rtp_message(&call->own.rtp, &rtp) : NULL;
	res.codec = res.rtp ? call->own.rtp.law[0] : CM_CODEC_DEFAULT;
	if (call->owner->listening)
		call->owner->listening(self, call, &res);
	else
		sdl_send(self, call->leg, SIG_CcMediaOpenRes, &res);
}

/* The far end will say where it listens only in its answer to an offer. */
static void defer(struct sdl_process *self, struct sip_call *call)
{
	CcMediaOpened res = CC_MEDIA_OPENED__INIT;

	if (call->media != SIP_MEDIA_ASKED)
		return;
	call->media = SIP_MEDIA_DEFERRED;
	res.open = call->asked;
	res.ok = res.has_deferred = res.deferred = true;
	sdl_send(self, call->leg, SIG_CcMediaOpenRes, &res);
}

/* The far end holds the call in an answer, or in an offer that cannot be refused. */
static void follow(struct sdl_process *self, struct sip_call *call)
{
	/* A connected leg has no media while the other party holds the call. */
	const bool can_hold = call->media != SIP_MEDIA_CLOSED ||
			      (sip_call_talks(call) && !sip_call_leg_held(call));

	if (call->far != SIP_FAR_HOLDS || call->holding || !can_hold)
		return;
	call->holding = true;
	sip_call_ask_leg(self, call, SIG_CtiLineCallHoldReq);
}

/* ---- SDP that is due ------------------------------------------------------------------------ */

/* Where the far end is to send; NULL: nowhere. */
static const struct cm_media_end *destination(const struct sip_call *call)
{
	return call->sending && !withholds(call) ? &call->peer : NULL;
}

/* Either the peer's address is known, or no media flows now. A real peer does not wait for its ACK
 * while a redirected call rings. */
static bool destination_known(const struct sip_call *call)
{
	if (!(call->outside ? call->answered : sip_call_talks(call)))
		return false;
	return call->sending || call->media == SIP_MEDIA_CLOSED || withholds(call) ||
	       call->media == SIP_MEDIA_BOTH_DEFERRED;
}

static void check_invite(struct sdl_process *self, struct sip_call *call)
{
	if (call->state == CTI_CALL_STATE__RINGBACK && !call->rung) {
		const SipResponse ringing = response(call, 180);

		call->rung = true;
		sdl_send(self, call->pid, SIG_SipRinging, &ringing);
	}
	if (call->offer == OFFER_WANTED)
		defer(self, call);
	else
		listen(self, call);
	if (destination_known(call))
		sip_call_ok(self, call, destination(call));
}

static void check_resumed(struct sdl_process *self, struct sip_call *call)
{
	listen(self, call);
	if (destination_known(call))
		sip_call_ok(self, call, destination(call));
}

static void check_ack(struct sdl_process *self, struct sip_call *call)
{
	struct sip_sdp sdp;

	if (call->far != SIP_FAR_STUCK) {
		listen(self, call);
		if (!destination_known(call))
			return;
	}
	call->active = call->far != SIP_FAR_STUCK && destination(call);
	if (call->active || call->outside)
		sip_call_send_ack(self, call,
				  answer_sdp(call, call->active ? &call->peer : NULL, &sdp));
	else
		sip_call_send_ack(self, call, NULL);
}

/* ---- when nothing is in progress ------------------------------------------------------------ */

/* A call that was connected has been redirected to a party that has not answered yet. */
static bool rings_on(const struct sip_call *call)
{
	return !call->outside && call->state == CTI_CALL_STATE__RINGBACK && !call->stays_held;
}

/* With SIP_TASK_NONE, asks the far end for an offer. */
static void invite_again(struct sdl_process *self, struct sip_call *call, enum sip_task what)
{
	SipInvite invite = SIP_INVITE__INIT;
	struct sip_sdp sdp;

	invite.call_id = call->id;
	invite.cseq = ++call->cseq;
	if (what == SIP_TASK_STOP)
		invite.sdp = sip_call_sdp(call, NULL, &sdp);
	else if (what == SIP_TASK_START)
		invite.sdp = sip_call_sdp(call, call->sending ? &call->peer : &call->agreed, &sdp);
	invite.has_ringout = invite.ringout = call->rung = rings_on(call);
	invite.from = call->party[0] ? call->party : NULL;
	invite.from_name = call->party_name[0] ? call->party_name : NULL;
	call->task = what;
	offer_step(self, &call->offer, invite.sdp ? OFFER_SEND_INVITE : OFFER_SEND_EMPTY_INVITE);
	sdl_send(self, call->pid, SIG_SipInvite, &invite);
}

static void check_simulated(struct sdl_process *self, struct sip_call *call)
{
	const bool hold = sip_call_leg_held(call);

	if (hold != (call->far == SIP_FAR_HOLDS) && (hold || sip_call_talks(call))) {
		call->owner->refer(self, call,
				   hold ? SIP_REFER_KIND__SIP_REFER_HOLD
					: SIP_REFER_KIND__SIP_REFER_RESUME);
		call->far = hold ? SIP_FAR_HOLDS : SIP_FAR_TALKS;
	}
	if (call->media >= SIP_MEDIA_ASKED)
		invite_again(self, call, SIP_TASK_NONE);
	else if ((call->active && call->media != SIP_MEDIA_OPEN) || call->rung != rings_on(call))
		invite_again(self, call, SIP_TASK_STOP);
}

static bool sends_to_peer(const struct sip_call *call)
{
	const struct cm_media_end *a = &call->agreed, *b = &call->peer;

	return call->active && a->ip == b->ip && a->port == b->port &&
	       a->rtp.law[0] == b->rtp.law[0] &&
	       (a->rtp.event_payload == b->rtp.event_payload || !call->own.rtp.event_payload);
}

static void check_outside(struct sdl_process *self, struct sip_call *call)
{
	if (!call->answered) /* the leg has not yet handled the far end's 200 */
		return;
	if (call->fresh || call->wants_offers)
		listen(self, call);
	call->fresh = false;
	if (call->far == SIP_FAR_HOLDS)
		return;
	if (call->far == SIP_FAR_STUCK && call->media != SIP_MEDIA_CLOSED)
		invite_again(self, call, SIP_TASK_START);
	else if (call->media >= SIP_MEDIA_ASKED || (call->sending && !sends_to_peer(call)))
		invite_again(self, call, call->wants_offers ? SIP_TASK_START : SIP_TASK_NONE);
	else if (call->active && call->media != SIP_MEDIA_OPEN)
		invite_again(self, call, SIP_TASK_STOP);
}

void sip_call_check(struct sdl_process *self, struct sip_call *call)
{
	if (sip_call_over(call) || call->task == SIP_TASK_REPLACE || call->task == SIP_TASK_FOLLOW)
		return;
	if (call->outside) {
		follow(self, call);
	} else if (call->task == SIP_TASK_CALL && sip_call_talks(call) && !call->outgoing) {
		call->task = SIP_TASK_CALL_PROMPTED; /* an application has answered */
		call->owner->refer(self, call, SIP_REFER_KIND__SIP_REFER_ANSWER);
	}
	if (call->task == SIP_TASK_RECEIVE || call->task == SIP_TASK_CANCELLED)
		check_invite(self, call);
	else if (call->task == SIP_TASK_RESUMED)
		check_resumed(self, call);
	else if (call->offer == OFFER_ANSWER_DUE)
		check_ack(self, call);
	if (call->offer != OFFER_IDLE)
		return;
	if (call->outside)
		check_outside(self, call);
	else
		check_simulated(self, call);
}
