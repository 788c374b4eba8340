/* SIPDialog: the responses to our INVITE and UPDATE. */
#include "callmanager/wire/dialog.h"

#include "common/base/cause.h"
#include "common/sip/uri.h"

/* Of one request, after 422, 491 or 500 with Retry-After. */
#define ATTEMPTS_MAX 6

/* A second phone has answered the same INVITE, and is released at once (13.2.2.4). */
static void release_fork(struct sdl_process *self, const WireMessage *ok, bool offered)
{
	struct dialog *d = sdl_data(self);
	WireMessage m = WIRE_MESSAGE__INIT;
	WireAddress *route[SIP_REPEAT_MAX];
	struct wire_link link = d->link;
	struct wire_exchange *bye;
	WireSdp rejection;

	if (wire_link_count(&d->link) >= DIALOG_EXCHANGES_MAX)
		return;
	m.uri = ok->to->uri;
	m.route = route;
	m.from = ok->from;
	m.to = ok->to;
	m.call_id = ok->call_id;
	dialog_route(self, ok, &m, &link.flow);
	dialog_route_strictly(&m);
	if (ok->sdp && !offered) {
		rejection = *ok->sdp;
		rejection.ip = rejection.origin_ip = link.flow.local.ip;
		rejection.port = 0;
		rejection.session_id = rejection.session_version = 1;
		rejection.direction = WIRE_DIRECTION__WIRE_INACTIVE;
		m.sdp = &rejection;
	}
	m.method = METHOD(ACK);
	m.cseq = ok->cseq;
	wire_client_ack(self, &link, NULL, &m);
	d->link.branches = link.branches;
	m.method = METHOD(BYE);
	m.cseq++;
	m.sdp = NULL;
	bye = wire_exchange_add(&d->link, WIRE_CALLING, METHOD(BYE));
	bye->flow = link.flow;
	wire_client_send(self, &d->link, bye, &m);
}

static void take_provisional(struct sdl_process *self, const WireMessage *m)
{
	struct dialog *d = sdl_data(self);
	SipResponse res = SIP_RESPONSE__INIT;
	struct wire_exchange *x = d->ours;
	struct dialog_sdp_in sdp;

	if (x->phase == WIRE_CALLING && x->method == METHOD(INVITE))
		x->deadline = dialog_established(d) ? sdl_now(self) + WIRE_TIMEOUT_NS : 0;
	wire_client_proceed(x);
	if (dialog_established(d) || (m->status == x->status && !m->sdp) ||
	    (m->status == 100 && x->status))
		return;
	res.status = x->status = m->status;
	res.sdp = m->status > 100 ? dialog_sdp_read(self, m->sdp, &sdp) : NULL;
	if (res.sdp && d->offer == OFFER_SENT)
		wire_keep(&d->early, res.sdp);
	dialog_report(self, &res);
}

static bool has_moved(const struct dialog *d, const WireSdp *sdp)
{
	return sdp && !sdp->unusable && sdp->ip &&
	       sdp->direction == WIRE_DIRECTION__WIRE_SENDRECV &&
	       (sdp->ip != d->their_media.ip || sdp->port != d->their_media.port);
}

/* The user cannot reply to an answer, so a peer that has moved is asked for an offer. The user's
 * answer to that goes into the ACK. */
static void take_refreshed(struct sdl_process *self, const WireMessage *m)
{
	struct dialog *d = sdl_data(self);
	SipInvite update = SIP_INVITE__INIT;
	struct dialog_sdp_in sdp;

	if (d->offer == OFFER_ANSWER_DUE && m->sdp && m->sdp->unusable)
		dialog_lose(self, CAUSE_CALL_BEARERCAPNIMPL, DIALOG_SDP_UNUSABLE);
	if (d->offer != OFFER_ANSWER_DUE || !dialog_has_user(d)) {
		d->asks_offer = has_moved(d, m->sdp);
		dialog_send_ack(self, NULL);
		return;
	}
	update.call_id = d->call_id;
	update.cseq = d->their_cseq;
	update.has_update = update.update = true;
	update.sdp = dialog_sdp_read(self, m->sdp, &sdp);
	sdl_send(self, d->user, SIG_SipInvite, &update);
}

static void take_success(struct sdl_process *self, const SipWireData *data)
{
	struct dialog *d = sdl_data(self);
	const WireMessage *m = data->message;
	SipResponse res = SIP_RESPONSE__INIT;
	struct wire_exchange *x = d->ours;
	struct dialog_sdp_in sdp;

	if (dialog_established(d)) {
		dialog_retarget(self, m);
	} else {
		dialog_identify(self, data, NULL);
		d->setup = DIALOG_COMPLETE;
		d->link.t1_ms = WIRE_T1_MS;
		if (d->state == DIALOG_CALLING)
			d->state = DIALOG_CONFIRMED;
	}
	if (x->method == METHOD(INVITE))
		offer_step(self, &d->offer,
			   d->offer == OFFER_ASKED && m->sdp ? OFFER_GOT_2XX_OFFER : OFFER_GOT_2XX);
	if (d->offer == OFFER_ANSWER_DUE)
		dialog_sdp_note_offer(d, m->sdp);
	x->phase = WIRE_ACCEPTED;
	x->resend_at = x->deadline = 0;
	if (d->state == DIALOG_CONFIRMED) {
		dialog_session_read(self, m);
		dialog_session_restart(self);
	}
	if (!d->ours_refreshes) {
		res.status = m->status;
		/* Some gateways do not repeat the answer of their 183. */
		res.sdp = m->sdp ? dialog_sdp_read(self, m->sdp, &sdp)
				 : wire_recall(self, &d->early, &sip_sdp__descriptor);
		dialog_report(self, &res);
		wire_forget(&d->early);
		wire_forget(&d->wanted);
	}
	d->attempts = 0;
	d->asks_offer = false;
	if (x->method != METHOD(INVITE)) {
		wire_exchange_remove(&d->link, x);
		d->ours = NULL;
	} else if (d->ours_refreshes) {
		take_refreshed(self, m);
	}
}

/* The creator of the Call-ID waits longer, so that both sides do not collide again (14.1). */
static void back_off(struct sdl_process *self, const WireMessage *m)
{
	const struct dialog *d = sdl_data(self);
	int64_t delay_ns = WIRE_SECONDS(m->retry_after_s) + WIRE_MS(100);

	if (m->status == 491)
		delay_ns = WIRE_MS(10) * (int64_t)(d->caller ? 210 + sdl_random(self, "sip", 191)
							     : sdl_random(self, "sip", 201));
	sdl_timer_start(self, SIG_SipWireRetryTimer, delay_ns);
}

/* Whether the request will be sent again. first is the first INVITE, if this was it. */
static bool retry(struct sdl_process *self, const WireMessage *m, WireMessage *first)
{
	struct dialog *d = sdl_data(self);

	if (!dialog_has_user(d) || d->attempts >= ATTEMPTS_MAX)
		return false;
	if (m->status == 422 && m->min_se_s > d->session_s && m->min_se_s > d->min_se_s) {
		d->min_se_s = m->min_se_s;
		if (first) {
			first->cseq = ++d->cseq;
			dialog_send_offer(self, first);
		}
		return true;
	}
	if (first)
		return false;
	if (d->ours_refreshes && m->method == METHOD(UPDATE) &&
	    (m->status == 405 || m->status == 501)) {
		d->peer_has_update = false;
		return true;
	}
	if (m->status != 491 &&
	    !(m->status == 500 && m->has_retry_after_s && m->retry_after_s <= 10))
		return false;
	back_off(self, m);
	return true;
}

static void conclude_failure(struct sdl_process *self, SipResponse *res)
{
	struct dialog *d = sdl_data(self);

	d->attempts = 0;
	d->asks_offer = false;
	if (!d->ours_refreshes) {
		dialog_report(self, res);
		wire_forget(&d->wanted);
		if (!dialog_established(d))
			dialog_end(self, false, 0);
	} else if (dialog_has_user(d) && (res->text || res->status == 408 || res->status == 481)) {
		dialog_lose(self, CAUSE_CALL_RECOVERYONTIMEREXPIRY, "the session refresh failed");
	} else if (dialog_has_user(d)) {
		dialog_session_restart(self); /* the peer is alive and knows the call */
	}
}

static void drop_ours(struct sdl_process *self)
{
	struct dialog *d = sdl_data(self);

	/* A refresh must not repeat a refused offer, so it will ask for one instead. */
	if (d->offer == OFFER_SENT && dialog_established(d) && !d->ours_refreshes)
		wire_forget(&d->sdp);
	if (d->offer != OFFER_IDLE)
		offer_step(self, &d->offer, OFFER_GOT_FAILURE);
	d->ours = NULL;
}

static void take_failure(struct sdl_process *self, const SipWireData *data)
{
	struct dialog *d = sdl_data(self);
	const WireMessage *m = data->message;
	WireMessage *first = wire_recall(self, &d->ours->request, &wire_message__descriptor);
	SipWireResponse refusal = SIP_WIRE_RESPONSE__INIT;
	SipResponse res = SIP_RESPONSE__INIT;
	WireMessage ack = WIRE_MESSAGE__INIT;
	char number[SIP_NUMBER_SIZE];

	if (m->method == METHOD(INVITE)) {
		dialog_address(self, &ack, METHOD(ACK), m->cseq);
		ack.to = m->to;
		wire_client_ack(self, &d->link, d->ours, &ack);
	} else {
		wire_exchange_remove(&d->link, d->ours);
	}
	drop_ours(self);
	if (retry(self, m, first))
		return;
	if (first && d->wants_refusal && dialog_has_user(d)) {
		refusal.status = m->status;
		refusal.message = data->message;
		refusal.flow = data->flow;
		sdl_send(self, d->user, SIG_SipWireResponse, &refusal);
	}
	res.status = m->status;
	res.cause = m->q850_cause;
	if (m->status < 400 && m->n_contact && m->contact[0]->uri)
		res.party = sip_uri_number(m->contact[0]->uri, number);
	conclude_failure(self, &res);
}

void dialog_offer_lost(struct sdl_process *self, uint32_t status, const char *reason)
{
	struct dialog *d = sdl_data(self);
	SipResponse res = SIP_RESPONSE__INIT;

	wire_exchange_remove(&d->link, d->ours);
	drop_ours(self);
	res.status = status;
	res.text = (char *)reason;
	conclude_failure(self, &res);
}

void dialog_take_response(struct sdl_process *self, const SipWireData *data,
			  struct wire_exchange *x)
{
	struct dialog *d = sdl_data(self);
	const WireMessage *m = data->message;
	const bool success = m->status >= 200 && m->status < 300;

	if (x->phase == WIRE_ACCEPTED || x->phase == WIRE_COMPLETED) {
		if (success && x->reference &&
		    (!dialog_established(d) || dialog_hash(m->to->tag) != d->tag_hash))
			release_fork(self, m, x->reference == OFFER_SENT);
		else if (x->phase == WIRE_COMPLETED && m->status >= 200 &&
			 success == (x->status < 300))
			wire_exchange_resend(self, &d->link, x);
	} else if (m->status < 200) {
		take_provisional(self, m);
	} else {
		x->status = m->status;
		(success ? take_success : take_failure)(self, data);
	}
}
