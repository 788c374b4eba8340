/* SIPDialog: the peer's INVITE and UPDATE, with their ACK and CANCEL. */
#include "callmanager/wire/dialog.h"

#include "common/base/cause.h"
#include "common/sip/uri.h"

struct invite_memory {
	SipInvite invite;
	struct dialog_sdp_in sdp;
	char to[SIP_NUMBER_SIZE];
};

static const WireAddress *party_of(const WireMessage *m)
{
	if (m->asserted_identity)
		return m->asserted_identity;
	return m->remote_party ? m->remote_party : m->from;
}

static SipInvite *translate(struct sdl_process *self, const SipWireData *data,
			    struct invite_memory *memory)
{
	const struct dialog *d = sdl_data(self);
	const WireMessage *m = data->message;
	const WireAddress *party = party_of(m);
	SipInvite *invite = &memory->invite;

	sip_invite__init(invite);
	invite->call_id = d->call_id;
	invite->cseq = m->cseq;
	invite->sdp = dialog_sdp_read(self, m->sdp, &memory->sdp);
	invite->from = party->uri->user;
	invite->from_name = party->display;
	invite->to = sip_uri_number(m->uri, memory->to);
	if (m->n_diversion) {
		invite->last_redirecting = m->diversion[0]->uri->user;
		invite->original_called = m->diversion[m->n_diversion - 1]->uri->user;
	}
	invite->has_update = invite->update = m->method == METHOD(UPDATE);
	invite->has_replaces = data->replaces != 0;
	invite->replaces = data->replaces;
	invite->has_early_only = invite->early_only = m->replaces && m->replaces->early_only;
	invite->withheld = sip_caller_withheld(m);
	invite->has_withheld = invite->withheld != 0;
	return invite;
}

static void begin(struct sdl_process *self, const SipWireData *data, struct wire_exchange *x)
{
	struct dialog *d = sdl_data(self);

	wire_keep(&x->request, data->message);
	d->theirs = x;
	offer_step(self, &d->offer,
		   offer_request(x->method == METHOD(UPDATE), data->message->sdp != NULL));
}

/* The Via of a peer behind NAT does not name the address that its packets come from. */
static bool is_translated(const WireVia *via, const struct sdl_flow *flow)
{
	uint32_t ip;

	return (sip_ipv4_parse(via->host, &ip) && ip != flow->remote.ip) ||
	       (!flow->tcp && via->has_rport &&
		(via->port ? via->port : WIRE_PORT) != flow->remote.port);
}

int dialog_on_first_request(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct dialog *d = sdl_data(self);
	const SipWireData *data = sig->msg;
	const WireMessage *m = data->message;
	struct invite_memory memory;
	struct wire_name contact;

	wire_link_init(&d->link, sig->from, data->flow, data->tag);
	d->call_id = wire_call_id(sdl_self(self));
	d->call_hash = dialog_hash(m->call_id);
	d->their_cseq = m->cseq;
	d->their_method = m->method;
	d->min_se_s = m->min_se_s;
	d->peer_ip = d->link.flow.remote.ip;
	d->pinned = is_translated(m->top_via, &d->link.flow);
	begin(self, data, wire_server_add(&d->link, data));
	dialog_sdp_note_address(d, m->sdp);
	wire_name(&contact, m->uri->user, NULL, d->link.flow.local);
	if (d->link.flow.tcp)
		contact.uri.transport = WIRE_TRANSPORT__WIRE_TCP;
	d->link.flow.remote.port = d->theirs->reply_port;
	dialog_identify(self, data, &contact.address);
	wire_keep(&d->wanted, translate(self, data, &memory));
	sdl_send(self, sdl_pid_unpack(data->owner), SIG_SipWireRequest, data);
	d->state = DIALOG_SCREENING;
	return DIALOG_SCREENING;
}

/* A stranger's INVITE leaves no state behind. It has had no 100, so it is repeated if the refusal is
 * lost. */
static void fail(struct sdl_process *self, const WireMessage *response)
{
	struct dialog *d = sdl_data(self);

	wire_server_respond(self, &d->link, d->theirs, NULL, response);
	offer_step(self, &d->offer, OFFER_SEND_FAILURE);
	d->theirs = NULL;
	if (!d->link.known)
		wire_link_free(&d->link);
}

static const WireMessage *request_of(struct sdl_process *self, const struct wire_exchange *x)
{
	return wire_recall(self, &x->request, &wire_message__descriptor);
}

/* 488 says why, and 500 to a request that overlaps another says when to try again (14.2). */
static void refuse(struct sdl_process *self, struct wire_exchange *x, const WireMessage *request,
		   uint32_t status, uint32_t cause)
{
	const struct dialog *d = sdl_data(self);
	char *warning = request->sdp && request->sdp->unusable
				? "Warning: 399 rehome \"" DIALOG_SDP_UNUSABLE "\""
				: "Warning: 399 rehome \"the other party cannot use this offer\"";
	WireMessage response = WIRE_MESSAGE__INIT;

	response.status = status;
	response.q850_cause = cause;
	response.extra = &warning;
	response.n_extra = status == 488;
	response.has_retry_after_s = status == 500 && x != d->theirs;
	if (response.has_retry_after_s)
		response.retry_after_s = (uint32_t)sdl_random(self, "sip", 11);
	if (x == d->theirs)
		fail(self, &response);
	else
		wire_server_respond(self, &d->link, x, request, &response);
}

/* The intended user may already be waiting for the SipInvite. */
int dialog_on_late_admit(struct sdl_process *self, const struct sdl_signal *sig)
{
	const SipWireAdmit *admit = sig->msg;
	SipDialog cancel = SIP_DIALOG__INIT;

	cancel.call_id = wire_call_id(sdl_self(self));
	sdl_send(self, sdl_pid_unpack(admit->user), SIG_SipCancel, &cancel);
	return sdl_state(self);
}

int dialog_on_admit(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct dialog *d = sdl_data(self);
	const SipWireAdmit *admit = sig->msg;
	SipInvite *invite = wire_recall(self, &d->wanted, &sip_invite__descriptor);
	const WireMessage *request = request_of(self, d->theirs);
	const uint32_t expires_s = request->expires_s;

	if (admit->label)
		sdl_label(self, admit->label);
	wire_link_trust(self, &d->link);
	if (invite->sdp && !invite->sdp->n_law) {
		sdl_info(self, DIALOG_SDP_UNUSABLE);
		dialog_on_late_admit(self, sig);
		dialog_refuse(self, 488, 0);
		dialog_end(self, false, 0);
		return dialog_advance(self);
	}
	d->user = sdl_pid_unpack(admit->user);
	d->state = DIALOG_OFFERED;
	dialog_reply(self, d->theirs, request, 100);
	invite->has_line = admit->has_line;
	invite->line = admit->line;
	sdl_send(self, d->user, SIG_SipInvite, invite);
	wire_forget(&d->wanted);
	sdl_timer_start(self, SIG_SipWireSessionTimer,
			WIRE_SECONDS(expires_s && expires_s < DIALOG_UNANSWERED_S
					     ? expires_s
					     : DIALOG_UNANSWERED_S));
	return dialog_advance(self);
}

int dialog_on_respond(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct dialog *d = sdl_data(self);
	const SipWireRespond *respond = sig->msg;

	if (respond->message->status < 300)
		return DIALOG_SCREENING;
	if (respond->known)
		wire_link_trust(self, &d->link);
	fail(self, respond->message);
	dialog_end(self, false, 0);
	return dialog_advance(self);
}

void dialog_refuse(struct sdl_process *self, uint32_t status, uint32_t cause)
{
	const struct dialog *d = sdl_data(self);

	if (d->theirs && d->theirs->phase == WIRE_PENDING)
		refuse(self, d->theirs, request_of(self, d->theirs), status, cause);
}

/* A provisional response or 2xx. A request changes the dialog only if it is accepted (12.2.2). */
static void progress(struct sdl_process *self, struct wire_exchange *x, const WireMessage *request,
		     const SipResponse *res)
{
	struct dialog *d = sdl_data(self);
	const WireMessage *base = dialog_base(self);
	const bool update = x->method == METHOD(UPDATE);
	WireMessage m = WIRE_MESSAGE__INIT;
	struct dialog_sdp_out sdp;
	struct wire_name party;

	m.status = res->status;
	m.contact = base->contact;
	m.n_contact = base->n_contact;
	if (res->party && *res->party)
		m.asserted_identity = m.remote_party =
			wire_name(&party, res->party, res->party_name,
				  (struct sdl_address){ d->link.flow.local.ip, 0 });
	dialog_sdp_note_offer(d, request->sdp);
	/* An offer is not allowed in an unreliable provisional response. */
	if (res->sdp && (m.status >= 200 || d->offer == OFFER_RECEIVED))
		m.sdp = dialog_sdp_write(self, res->sdp, &sdp);
	/* Before the answer, a caller's base belongs to its INVITE and CANCEL. */
	if (dialog_established(d) ? m.status >= 200 : update && !d->caller)
		dialog_retarget(self, request);
	if (m.status >= 200 && (dialog_established(d) || !update)) {
		wire_advertise(&m);
		dialog_session_read(self, request);
		dialog_session_write(self, &m, request);
		dialog_session_restart(self);
	}
	wire_server_respond(self, &d->link, x, request, &m);
}

int dialog_on_answer(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct dialog *d = sdl_data(self);
	SipResponse res = *(const SipResponse *)sig->msg;
	struct wire_exchange *x = d->theirs;
	SipDialog bye = SIP_DIALOG__INIT;

	if (d->setup == DIALOG_WITHDRAWN && sig->number == SIG_SipOk) {
		/* The answer has crossed the SipCancel, which the user may then ignore. */
		d->setup = DIALOG_EARLY;
		bye.call_id = d->call_id;
		sdl_send(self, d->user, SIG_SipBye, &bye);
	}
	if (d->ours && d->ours_refreshes && d->ours->phase == WIRE_ACCEPTED &&
	    sig->number != SIG_SipRinging) {
		/* The offer came in the 2xx to our own re-INVITE. */
		dialog_send_ack(self, sig->number == SIG_SipOk ? res.sdp : NULL);
		return dialog_advance(self);
	}
	if (!dialog_has_user(d) || !x || x->phase != WIRE_PENDING || x->cseq != res.cseq)
		return sdl_state(self);
	if (sig->number == SIG_SipFailure) {
		dialog_refuse(self, res.status >= 300 && res.status <= 699 ? res.status : 500,
			      res.cause);
		if (!dialog_established(d))
			dialog_end(self, false, 0);
	} else if (sig->number == SIG_SipOk) {
		res.status = 200;
		progress(self, x, request_of(self, x), &res);
		offer_step(self, &d->offer, OFFER_SEND_2XX);
		if (!dialog_established(d))
			d->setup = DIALOG_UNACKED;
		d->state = DIALOG_CONFIRMED;
		if (x->method != METHOD(INVITE))
			d->theirs = NULL;
	} else if (x->method == METHOD(INVITE)) {
		res.status = res.status > 100 && res.status < 200 ? res.status : 180;
		progress(self, x, request_of(self, x), &res);
	}
	return dialog_advance(self);
}

static void acknowledged(struct sdl_process *self, const WireSdp *answer)
{
	struct dialog *d = sdl_data(self);
	SipDialog ack = SIP_DIALOG__INIT;
	struct dialog_sdp_in sdp;

	ack.cseq = d->theirs->cseq;
	ack.sdp = d->offer == OFFER_MADE ? dialog_sdp_read(self, answer, &sdp) : NULL;
	wire_server_acked(self, d->theirs);
	offer_step(self, &d->offer, OFFER_GOT_ACK);
	d->setup = DIALOG_COMPLETE;
	d->theirs = NULL;
	dialog_tell(self, SIG_SipAck, &ack);
}

void dialog_take_invite(struct sdl_process *self, const SipWireData *data, struct wire_exchange *x)
{
	struct dialog *d = sdl_data(self);
	const WireMessage *m = data->message;
	SipResponse ok = SIP_RESPONSE__INIT;
	struct invite_memory memory;

	if (m->min_se_s > d->min_se_s)
		d->min_se_s = m->min_se_s;
	if (m->method == METHOD(UPDATE) && !m->sdp && d->offer != OFFER_UPDATE_RECEIVED) {
		ok.status = 200;
		progress(self, x, m, &ok);
		return;
	}
	/* The request shows that the 2xx has arrived, so an ACK without an answer is not needed. */
	if (d->offer == OFFER_ANSWERED)
		acknowledged(self, NULL);
	if (d->theirs) {
		refuse(self, x, m, 500, 0);
	} else if (d->ours) {
		dialog_reply(self, x, m, 491);
	} else if (m->sdp && m->sdp->unusable) {
		refuse(self, x, m, 488, 0);
	} else {
		dialog_yield(self);
		begin(self, data, x);
		if (m->method == METHOD(INVITE))
			dialog_reply(self, x, m, 100);
		sdl_send(self, d->user, SIG_SipInvite, translate(self, data, &memory));
	}
}

void dialog_take_ack(struct sdl_process *self, const SipWireData *data)
{
	const struct dialog *d = sdl_data(self);
	struct wire_exchange *x = wire_server_find(&d->link, data->message, METHOD(INVITE));

	if (!x || x->phase != WIRE_UNACKED)
		return;
	if (x == d->theirs)
		acknowledged(self, data->message->sdp);
	else
		wire_server_acked(self, x);
}

void dialog_withdraw(struct sdl_process *self, uint32_t cause)
{
	struct dialog *d = sdl_data(self);
	SipDialog cancel = SIP_DIALOG__INIT;

	cancel.cseq = d->theirs->cseq;
	cancel.cause = cause;
	if (dialog_has_user(d))
		d->setup = DIALOG_WITHDRAWN;
	dialog_tell(self, SIG_SipCancel, &cancel);
	dialog_end(self, false, 0);
}

/* It has no effect on a re-INVITE or on an INVITE that is answered. */
void dialog_take_cancel(struct sdl_process *self, const SipWireData *data)
{
	struct dialog *d = sdl_data(self);
	const struct wire_exchange *invite =
		wire_server_find(&d->link, data->message, METHOD(INVITE));
	const bool matches = invite && invite->branch == wire_branch_of(data->message);
	struct wire_exchange *x = wire_server_add(&d->link, data);

	dialog_reply(self, x, data->message, matches ? 200 : 481);
	if (!matches)
		wire_exchange_remove(&d->link, x);
	else if (invite == d->theirs && !dialog_established(d))
		dialog_withdraw(self, data->message->q850_cause);
}

void dialog_ack_missing(struct sdl_process *self, struct wire_exchange *x)
{
	struct dialog *d = sdl_data(self);
	const bool accepted = x == d->theirs;

	wire_exchange_remove(&d->link, x);
	if (!accepted)
		return;
	offer_step(self, &d->offer, OFFER_END);
	d->theirs = NULL;
	if (dialog_has_user(d))
		dialog_lose(self, CAUSE_CALL_RECOVERYONTIMEREXPIRY, "no ACK");
}
