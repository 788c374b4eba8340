/* Interprets the far end's offers and answers, and makes the leg follow them. */
#include "callmanager/sip/sip_call_private.h"

#include <string.h>

#include "common/sip/q850.h"

/* The call is released when so many re-INVITEs in a row have failed. */
#define REFUSALS_MAX 8

struct cm_media_end sip_sdp_end(const SipSdp *sdp)
{
	return (struct cm_media_end){ sdp->ip, sdp->port,
				      cm_rtp_from(sdp->law, sdp->n_law, sdp->event_payload) };
}

enum sip_far sip_sdp_far(const SipSdp *sdp)
{
	if (!sdp || (sdp->ip && sdp->direction == SIP_DIRECTION__SIP_SENDRECV))
		return SIP_FAR_TALKS;
	return sdp->ip && sdp->direction == SIP_DIRECTION__SIP_RECVONLY ? SIP_FAR_LISTENS
									: SIP_FAR_HOLDS;
}

/* An end that we have made inactive may repeat that in its own offers, so such an offer does not
 * show that its user holds the call. */
static bool may_echo(const struct sip_call *call, const SipSdp *offer)
{
	return !call->active && call->far != SIP_FAR_HOLDS && call->agreed.ip &&
	       offer->direction == SIP_DIRECTION__SIP_INACTIVE;
}

/* Whether the peer must be told of a change before it can reach the far end at `now`. */
static bool moves(const struct sip_call *call, const struct cm_media_end *now)
{
	const uint32_t law = call->sending ? call->peer.rtp.law[0] : 0;

	if (call->media != SIP_MEDIA_OPEN)
		return false;
	return now->ip != call->own.ip || now->port != call->own.port ||
	       (now->rtp.event_payload != call->own.rtp.event_payload &&
		call->peer.rtp.event_payload) ||
	       (law ? !cm_rtp_accepts(&now->rtp, law)
		    : memcmp(now->rtp.law, call->own.rtp.law, sizeof now->rtp.law) != 0);
}

/* The far end wants media at `now`. Returns true if the leg has been asked to follow, and will send
 * CtiLineCallRetrieveRes. */
static bool activate(struct sdl_process *self, struct sip_call *call,
		     const struct cm_media_end *now, enum sip_far far)
{
	const bool restarts = call->far == SIP_FAR_HOLDS || moves(call, now);

	call->before = call->own;
	call->own = *now;
	call->far = far;
	call->holding = false;
	if (restarts)
		sdl_send(self, call->leg, SIG_CcMediaRestartReq, NULL);
	return restarts;
}

/* ---- the far end's re-INVITE and UPDATE ----------------------------------------------------- */

/* A simulated phone sends one only to hold or resume. */
static void simulated_offer(struct sdl_process *self, struct sip_call *call, const SipSdp *offer)
{
	if (!offer || offer->direction == SIP_DIRECTION__SIP_INACTIVE) {
		call->task = SIP_TASK_HOLD;
		sip_call_ask_leg(self, call, SIG_CtiLineCallHoldReq);
		return;
	}
	call->task = SIP_TASK_RESUME;
	call->before = call->own = sip_sdp_end(offer);
	/* Even if the call cannot be resumed yet, the phone has left its other call. */
	if (call->owner->activating)
		call->owner->activating(self, call);
	sip_call_ask_leg(self, call, SIG_CtiLineCallRetrieveReq);
}

static void hold_offer(struct sdl_process *self, struct sip_call *call, const SipSdp *offer)
{
	const bool echo = may_echo(call, offer);

	/* The answer must use the offer's formats, even though no media flows. */
	call->before = call->own;
	if (!echo || call->media != SIP_MEDIA_OPEN)
		call->own.rtp = sip_sdp_end(offer).rtp;
	if (!echo && call->far != SIP_FAR_HOLDS && !sip_call_leg_held(call)) {
		call->task = SIP_TASK_HOLD;
		sip_call_ask_leg(self, call, SIG_CtiLineCallHoldReq);
		return;
	}
	if (!echo)
		call->far = SIP_FAR_HOLDS;
	sip_call_ok(self, call, NULL);
}

bool sip_call_can_use(const struct sip_call *call, const SipSdp *offer)
{
	const struct cm_rtp rtp = sip_sdp_end(offer).rtp;

	return cm_rtp_used(&rtp) && (!call->sending || cm_rtp_agree(&rtp, &call->peer.rtp));
}

static void outside_offer(struct sdl_process *self, struct sip_call *call, const SipSdp *offer)
{
	const struct cm_media_end now = sip_sdp_end(offer);

	if (!sip_call_can_use(call, offer)) {
		sip_call_fail(self, call, 488, CAUSE_CALL_BEARERCAPNIMPL);
	} else if (sip_sdp_far(offer) == SIP_FAR_HOLDS) {
		hold_offer(self, call, offer);
	} else {
		call->task = activate(self, call, &now, sip_sdp_far(offer)) ? SIP_TASK_RESUME
									    : SIP_TASK_RESUMED;
	}
	sip_call_changed(self, call);
}

void sip_call_on_reinvite(struct sdl_process *self, struct sip_call *call, const SipInvite *invite)
{
	/* A new request shows that the 200 has arrived, even if its ACK was lost. */
	if (call->offer == OFFER_ANSWERED)
		offer_step(self, &call->offer, OFFER_GOT_ACK);
	if (call->offer != OFFER_IDLE || call->task == SIP_TASK_FOLLOW) {
		sip_call_refuse(self, call->pid, invite, 491, 0);
		return;
	}
	call->their_cseq = invite->cseq;
	offer_step(self, &call->offer,
		   offer_request(invite->update, invite->sdp || !call->outside));
	call->refusals = 0;
	if (!call->outside) {
		simulated_offer(self, call, invite->sdp);
	} else if (invite->sdp) {
		outside_offer(self, call, invite->sdp);
	} else {
		/* An end that holds the call is offered media, so that its answer can resume. */
		const bool flows = (call->active || call->far == SIP_FAR_HOLDS) && call->agreed.ip;

		sip_call_ok(self, call, flows ? &call->agreed : NULL);
	}
}

void sip_call_on_hold_res(struct sdl_process *self, struct sip_call *call, uint32_t result)
{
	if (call->task != SIP_TASK_HOLD)
		return;
	if (result == CTIERR_SUCCESS) {
		call->far = SIP_FAR_HOLDS;
		sip_call_ok(self, call, NULL);
	} else { /* the call stays as it is; it may be preserved */
		call->own = call->before;
		sip_call_fail(self, call, 488, CAUSE_CALL_NETOUTOFORDER);
	}
	sip_call_changed(self, call);
}

void sip_call_on_retrieve_res(struct sdl_process *self, struct sip_call *call, uint32_t result)
{
	const bool responds = call->task == SIP_TASK_RESUME;

	if (!responds && call->task != SIP_TASK_FOLLOW && call->task != SIP_TASK_REPLACE)
		return;
	if (call->task == SIP_TASK_REPLACE) {
		call->task = SIP_TASK_RECEIVE;
	} else if (result == CTIERR_SUCCESS) {
		if (call->far == SIP_FAR_HOLDS)
			call->far = SIP_FAR_TALKS;
		call->task = responds ? SIP_TASK_RESUMED : SIP_TASK_NONE;
	} else if (responds) {
		call->own = call->before;
		sip_call_fail(self, call, 488, CAUSE_CALL_NETOUTOFORDER);
	} else {
		call->task = SIP_TASK_NONE;
	}
	sip_call_changed(self, call);
}

/* ---- answers -------------------------------------------------------------------------------- */

/* The far end has answered an offer of ours that was sendrecv. */
static void take_answer(struct sdl_process *self, struct sip_call *call, struct cm_media_end now,
			enum sip_far far)
{
	const struct cm_rtp *offered = &call->agreed.rtp;
	const uint32_t law =
		cm_rtp_accepts(offered, now.rtp.law[0]) ? now.rtp.law[0] : now.rtp.law[1];

	if (!cm_rtp_accepts(offered, law)) {
		call->active = false;
		call->task = SIP_TASK_FOLLOW;
		sip_call_release(self, call, CAUSE_CALL_BEARERCAPNIMPL, NULL);
		return;
	}
	/* The answerer sends in its first law, so the peer must too. */
	now.rtp.law[0] = law;
	now.rtp.law[1] = 0;
	cm_rtp_prefer(&call->agreed.rtp, law);
	cm_rtp_prefer(&call->peer.rtp, call->media >= SIP_MEDIA_DEFERRED ? law : 0);
	call->active = call->fresh = far != SIP_FAR_HOLDS;
	if (far == SIP_FAR_HOLDS) {
		call->far = SIP_FAR_HOLDS;
		if (call->media != SIP_MEDIA_OPEN)
			call->own = now;
	} else if (activate(self, call, &now, SIP_FAR_TALKS)) {
		call->task = SIP_TASK_FOLLOW;
	}
}

void sip_call_on_ack(struct sdl_process *self, struct sip_call *call, const SipDialog *ack)
{
	const bool answers = call->offer == OFFER_MADE;

	if ((!answers && call->offer != OFFER_ANSWERED) || ack->cseq != call->their_cseq)
		return;
	offer_step(self, &call->offer, OFFER_GOT_ACK);
	if (answers && call->active) /* without the answer, only what was known before is left */
		take_answer(self, call, ack->sdp ? sip_sdp_end(ack->sdp) : call->own,
			    ack->sdp ? sip_sdp_far(ack->sdp) : call->far);
	sip_call_check(self, call);
}

/* ---- responses to our INVITE ---------------------------------------------------------------- */

/* The 200 to an INVITE without an offer has one. */
static void take_offer(struct sdl_process *self, struct sip_call *call, const SipSdp *offer)
{
	const struct cm_media_end now = offer ? sip_sdp_end(offer) : call->own;

	offer_step(self, &call->offer, OFFER_GOT_2XX_OFFER);
	if (!call->outside) {
		call->own = now;
	} else if (!cm_rtp_used(&now.rtp)) {
		call->task = SIP_TASK_FOLLOW;
		sip_call_release(self, call, CAUSE_CALL_BEARERCAPNIMPL, NULL);
	} else if (sip_sdp_far(offer) == SIP_FAR_HOLDS) {
		call->far = may_echo(call, offer) ? SIP_FAR_STUCK : SIP_FAR_HOLDS;
		if (call->media != SIP_MEDIA_OPEN)
			call->own = now;
	} else if (activate(self, call, &now, sip_sdp_far(offer))) {
		call->task = SIP_TASK_FOLLOW;
	}
}

static void answer_leg(struct sdl_process *self, struct sip_call *call)
{
	if (call->state != CTI_CALL_STATE__OFFERING && call->state != CTI_CALL_STATE__ACCEPTED)
		return;
	if (call->owner->activating)
		call->owner->activating(self, call);
	sip_call_ask_leg(self, call, SIG_CtiLineCallAnswerReq);
}

void sip_call_on_ok(struct sdl_process *self, struct sip_call *call, const SipResponse *res)
{
	const bool first = sip_call_calling(call), stops = call->task == SIP_TASK_STOP;

	if (res->cseq != call->cseq || (call->offer != OFFER_SENT && call->offer != OFFER_ASKED) ||
	    (!res->sdp && !call->outside))
		return; /* to a BYE, or an old one */
	call->refusals = 0;
	call->task = SIP_TASK_NONE;
	if (call->offer == OFFER_ASKED) {
		take_offer(self, call, res->sdp);
	} else {
		offer_step(self, &call->offer, OFFER_GOT_2XX);
		sip_call_send_ack(self, call, NULL);
		if (stops)
			call->active = false;
		else
			take_answer(self, call, res->sdp ? sip_sdp_end(res->sdp) : call->own,
				    sip_sdp_far(res->sdp));
	}
	if (first && call->task == SIP_TASK_NONE)
		answer_leg(self, call);
	sip_call_changed(self, call);
}

static void refused(struct sdl_process *self, struct sip_call *call, const SipResponse *res)
{
	const bool redirects = res->status >= 300 && res->status < 400;
	uint32_t cause = res->cause ? res->cause : sip_cause_of_status(res->status);

	sip_call_close(self, call);
	if (call->owner->refused && call->owner->refused(self, call, res))
		return;
	if (res->text)
		cause = CAUSE_CALL_DESTINATIONOUTOFORDER; /* no response came */
	else if (strcmp(cause_name(CAUSE_CALL, (int)cause), "UNDEFINED") == 0)
		cause = sip_cause_of_status(res->status);
	sip_call_release(self, call, cause, redirects ? res->party : NULL);
}

/* The session stays as it was (RFC 3261 14.1). */
static void reinvite_refused(struct sdl_process *self, struct sip_call *call,
			     const SipResponse *res)
{
	const enum sip_task task = call->task;
	const bool temporary = res->status == 491;
	const bool gone = res->status == 408 || res->status == 481 || res->text;

	call->task = SIP_TASK_NONE;
	if (gone || ++call->refusals >= REFUSALS_MAX || (task == SIP_TASK_START && !temporary)) {
		call->task = SIP_TASK_FOLLOW;
		sip_call_release(self, call, sip_cause_of_status(res->status), NULL);
		return;
	}
	if (task == SIP_TASK_START)
		call->active = false;
	else if (task == SIP_TASK_STOP)
		call->active = temporary;
	else if (!temporary)
		call->wants_offers = true;
	sip_call_changed(self, call);
}

void sip_call_on_failure(struct sdl_process *self, struct sip_call *call, const SipResponse *res)
{
	if (res->cseq != call->cseq || (call->offer != OFFER_SENT && call->offer != OFFER_ASKED))
		return;
	offer_step(self, &call->offer, OFFER_GOT_FAILURE);
	if (!call->outside) {
		sip_call_close(self, call);
		sip_call_send_ack(self, call, NULL);
		sip_call_ask_leg(self, call, SIG_CtiLineCallDisconnectReq);
	} else if (sip_call_calling(call)) {
		refused(self, call, res);
	} else {
		reinvite_refused(self, call, res);
	}
}
