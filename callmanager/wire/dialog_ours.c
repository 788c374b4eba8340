/* SIPDialog: sending our INVITE, UPDATE and ACK. */
#include "callmanager/wire/dialog.h"

#include <string.h>
#include <utlist.h>

#include "common/sip/uri.h"

void dialog_report(struct sdl_process *self, SipResponse *res)
{
	const struct dialog *d = sdl_data(self);

	res->call_id = d->call_id;
	res->cseq = d->user_cseq;
	res->has_cause = res->cause != 0;
	if (dialog_has_user(d))
		sdl_send(self, d->user,
			 res->status == 100  ? SIG_SipTrying
			 : res->status < 200 ? SIG_SipRinging
			 : res->status < 300 ? SIG_SipOk
					     : SIG_SipFailure,
			 res);
}

static void report_failure(struct sdl_process *self, uint32_t status, const char *reason)
{
	SipResponse res = SIP_RESPONSE__INIT;

	res.status = status;
	res.text = (char *)reason;
	dialog_report(self, &res);
}

void dialog_send_offer(struct sdl_process *self, WireMessage *m)
{
	struct dialog *d = sdl_data(self);

	dialog_session_write(self, m, NULL);
	d->ours = wire_exchange_add(&d->link, WIRE_CALLING, m->method);
	if (m->method == METHOD(INVITE))
		offer_step(self, &d->offer, m->sdp ? OFFER_SEND_INVITE : OFFER_SEND_EMPTY_INVITE);
	d->attempts++;
	wire_client_send(self, &d->link, d->ours, m);
	if (!dialog_established(d)) {
		wire_keep(&d->ours->request, m);
		d->ours->reference = d->offer;
	}
}

/* ---- the first INVITE ----------------------------------------------------------------------- */

struct first_invite {
	struct wire_name from, to, contact, diverted[2];
	struct wire_parts parts;
	WireAddress *contacts[1], *diversion[2];
	struct dialog_sdp_out sdp;
	char *extra[SIP_REPEAT_MAX + 1];
};

static bool differs(const char *number, const char *other)
{
	return number && *number && (!other || strcmp(number, other) != 0);
}

/* The host is left to wire_complete(). */
static WireAddress *number_only(struct wire_name *name, const char *number, const char *display)
{
	wire_name(name, number, display, (struct sdl_address){ 0 })->uri->host = NULL;
	return &name->address;
}

static void add_diversion(const struct dialog *d, const SipInvite *invite, WireMessage *m,
			  struct first_invite *memory)
{
	const struct sdl_address here = { d->link.flow.local.ip, 0 };

	if (m->n_diversion || !differs(invite->last_redirecting, invite->to))
		return;
	m->diversion = memory->diversion;
	m->diversion[m->n_diversion++] =
		wire_name(&memory->diverted[0], invite->last_redirecting, NULL, here);
	if (differs(invite->original_called, invite->last_redirecting) &&
	    differs(invite->original_called, invite->to))
		m->diversion[m->n_diversion++] =
			wire_name(&memory->diverted[1], invite->original_called, NULL, here);
}

static void build_first(struct sdl_process *self, const SipInvite *invite, WireMessage *m,
			struct first_invite *memory)
{
	const struct dialog *d = sdl_data(self);
	const char *from = differs(invite->from, NULL) ? invite->from : "anonymous";

	m->method = METHOD(INVITE);
	number_only(&memory->to, invite->to, NULL);
	if (!m->uri)
		m->uri = &memory->to.uri;
	if (!m->to)
		m->to = &memory->to.address;
	if (!m->from)
		m->from = number_only(&memory->from, from, invite->from_name);
	if (!m->n_contact) {
		memory->contacts[0] = number_only(&memory->contact, from, NULL);
		m->contact = memory->contacts;
	}
	m->n_contact = 1;
	wire_complete(&d->link, m, &memory->parts);
	m->from->tag = (char *)d->link.key;
	add_diversion(d, invite, m, memory);
	if (invite->answer_at_once && m->n_extra <= SIP_REPEAT_MAX) {
		for (size_t i = 0; i < m->n_extra; i++)
			memory->extra[i] = m->extra[i];
		m->extra = memory->extra;
		m->extra[m->n_extra++] = "Call-Info: <sip:rehome.invalid>;answer-after=0";
	}
	if (invite->sdp)
		m->sdp = dialog_sdp_write(self, invite->sdp, &memory->sdp);
}

static void keep_base(struct dialog *d, const WireMessage *m)
{
	WireMessage base = WIRE_MESSAGE__INIT;
	uint32_t ip;

	base.uri = m->uri;
	base.route = m->route;
	base.n_route = m->n_route;
	base.from = m->from;
	base.to = m->to;
	base.call_id = m->call_id;
	base.contact = m->contact;
	base.n_contact = m->n_contact;
	wire_keep(&d->base, &base);
	d->call_hash = dialog_hash(m->call_id);
	d->cseq = m->cseq;
	/* A phone behind NAT has registered a Contact that is not its address. */
	d->peer_ip = d->link.flow.remote.ip;
	d->pinned = sip_ipv4_parse(m->uri->host, &ip) &&
		    (ip != d->link.flow.remote.ip ||
		     (!d->link.flow.tcp &&
		      (m->uri->port ? m->uri->port : WIRE_PORT) != d->link.flow.remote.port));
}

int dialog_on_start(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct dialog *d = sdl_data(self);
	const SipWireStart *start = sig->msg;
	WireMessage m = *start->message;
	struct first_invite memory;

	if (start->label)
		sdl_label(self, start->label);
	sdl_timer_stop(self, SIG_SipWireSessionTimer);
	d->user = sdl_parent(self);
	d->call_id = start->invite->call_id;
	d->user_cseq = start->invite->cseq;
	d->state = DIALOG_CALLING;
	if (start->error) {
		report_failure(self, 503, start->error);
		return SDL_STOP;
	}
	wire_link_init(&d->link, sig->from, start->flow, start->tag);
	d->link.known = d->caller = true;
	if (start->t1_ms)
		d->link.t1_ms = start->t1_ms;
	d->wants_refusal = start->wants_refusal;
	d->session_s = dialog_session_limit_s(self);
	build_first(self, start->invite, &m, &memory);
	keep_base(d, &m);
	dialog_send_offer(self, &m);
	if (start->timeout_ms)
		d->ours->deadline = sdl_now(self) + WIRE_MS(start->timeout_ms);
	return dialog_advance(self);
}

/* ---- later ones ----------------------------------------------------------------------------- */

int dialog_on_invite(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct dialog *d = sdl_data(self);
	const SipInvite *invite = sig->msg;
	SipResponse res = SIP_RESPONSE__INIT;

	if (d->wanted.bytes) {
		res.call_id = d->call_id;
		res.cseq = invite->cseq;
		res.status = 491;
		sdl_send(self, d->user, SIG_SipFailure, &res);
		return sdl_state(self);
	}
	wire_keep(&d->wanted, invite);
	d->user_cseq = invite->cseq;
	d->attempts = 0;
	return dialog_advance(self);
}

void dialog_offer(struct sdl_process *self)
{
	struct dialog *d = sdl_data(self);
	WireMessage m = WIRE_MESSAGE__INIT;
	const SipInvite *invite;
	struct dialog_sdp_out sdp;
	struct wire_name party;
	struct wire_exchange *unacked;
	bool update;

	/* An INVITE that we have refused is in progress until its ACK comes (14.1). */
	LL_SEARCH_SCALAR(d->link.exchanges, unacked, phase, WIRE_UNACKED);
	if (d->ours || d->theirs || unacked || sdl_timer_running(self, SIG_SipWireRetryTimer) ||
	    !(d->wanted.bytes || d->refresh_due || d->asks_offer))
		return;
	invite = wire_recall(self, &d->wanted, &sip_invite__descriptor);
	update = !invite && d->peer_has_update && !d->asks_offer;
	d->ours_refreshes = !invite;
	dialog_address(self, &m, update ? METHOD(UPDATE) : METHOD(INVITE), ++d->cseq);
	if (invite && invite->sdp)
		m.sdp = dialog_sdp_write(self, invite->sdp, &sdp);
	else if (!invite && !update && !d->asks_offer)
		m.sdp = wire_recall(self, &d->sdp, &wire_sdp__descriptor);
	if (invite && differs(invite->from, NULL))
		m.asserted_identity = m.remote_party =
			wire_name(&party, invite->from, invite->from_name,
				  (struct sdl_address){ d->link.flow.local.ip, 0 });
	dialog_send_offer(self, &m);
}

void dialog_yield(struct sdl_process *self)
{
	struct dialog *d = sdl_data(self);

	if (d->wanted.bytes)
		report_failure(self, 491, NULL);
	wire_forget(&d->wanted);
	d->asks_offer = false;
	sdl_timer_stop(self, SIG_SipWireRetryTimer);
}

/* ---- ACK ------------------------------------------------------------------------------------ */

void dialog_send_ack(struct sdl_process *self, const SipSdp *answer)
{
	struct dialog *d = sdl_data(self);
	WireMessage m = WIRE_MESSAGE__INIT;
	struct dialog_sdp_out sdp;

	dialog_address(self, &m, METHOD(ACK), d->ours->cseq);
	if (d->offer == OFFER_ANSWER_DUE && d->ours_refreshes && !answer && d->sdp.bytes &&
	    dialog_has_user(d))
		m.sdp = wire_recall(self, &d->sdp, &wire_sdp__descriptor);
	else if (d->offer == OFFER_ANSWER_DUE)
		m.sdp = dialog_sdp_write(self, answer, &sdp);
	wire_client_ack(self, &d->link, d->ours, &m);
	offer_step(self, &d->offer, OFFER_SEND_ACK);
	d->ours = NULL;
}

int dialog_on_ack(struct sdl_process *self, const struct sdl_signal *sig)
{
	const struct dialog *d = sdl_data(self);
	const SipDialog *ack = sig->msg;

	if (d->ours && d->ours->phase == WIRE_ACCEPTED && !d->ours_refreshes)
		dialog_send_ack(self, ack->sdp);
	return dialog_advance(self);
}
