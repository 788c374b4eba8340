/* SIPDialog: one call on the wire. */
#include "callmanager/wire/dialog.h"

#include <string.h>

#include "common/base/cause.h"
#include "common/base/hash.h"
#include "common/sip/q850.h"
#include "sdl/view/text.h"

static const struct sdl_state states[] = {
	[DIALOG_NEW] = { .name = "new", .waits = "its INVITE" },
	[DIALOG_SCREENING] = { .name = "screening", .waits = "the decision who may call" },
	[DIALOG_OFFERED] = { .name = "offered", .waits = "the answer of its user" },
	[DIALOG_CALLING] = { .name = "calling", .waits = "the answer of the peer" },
	[DIALOG_CONFIRMED] = { .name = "confirmed", .waits = "" },
	[DIALOG_ENDING] = { .name = "ending", .waits = "its last transactions" },
	[DIALOG_LINGERING] = { .name = "lingering", .waits = "retransmissions, for 32 s" },
};

static sdl_handler on_data, on_timer, on_session_timer, on_retry_timer, on_down, on_close, on_bye,
	on_ignore_refresh;

#define TO_END (TO(DIALOG_ENDING) | TO(DIALOG_LINGERING) | TO_STOP)

static const struct sdl_row rows[] = {
	{ DIALOG_NEW, SIG_SipWireData, dialog_on_first_request, TO(DIALOG_SCREENING) },
	{ DIALOG_NEW, SIG_SipWireStart, dialog_on_start, TO(DIALOG_CALLING) | TO_STOP },
	{ DIALOG_NEW, SIG_SipCancel, sdl_save, 0 },
	{ DIALOG_NEW, SIG_SipBye, sdl_save, 0 },
	{ DIALOG_NEW, SIG_SipInfo, sdl_save, 0 },
	{ DIALOG_SCREENING, SIG_SipWireAdmit, dialog_on_admit, TO(DIALOG_OFFERED) | TO_END },
	{ DIALOG_SCREENING, SIG_SipWireData, sdl_save, 0 },
	{ DIALOG_SCREENING, SIG_SipWireRespond, dialog_on_respond, TO_END },
	{ DIALOG_CONFIRMED, SIG_SipInvite, dialog_on_invite, 0 },
	{ DIALOG_CONFIRMED, SIG_SipAck, dialog_on_ack, 0 },
	{ DIALOG_CONFIRMED, SIG_SipReferRes, dialog_on_refer_res, 0 },
	{ DIALOG_CONFIRMED, SIG_SipNotify, dialog_on_notify, 0 },
	{ DIALOG_CALLING, SIG_SipInvite, sdl_save, 0 },
	{ DIALOG_OFFERED, SIG_SipInvite, sdl_save, 0 },
	{ SDL_ANY, SIG_SipWireData, on_data, TO(DIALOG_CONFIRMED) | TO_END },
	{ SDL_ANY, SIG_SipWireTimer, on_timer, TO_END },
	{ SDL_ANY, SIG_SipWireSessionTimer, on_session_timer, TO_END },
	{ SDL_ANY, SIG_SipWireRetryTimer, on_retry_timer, TO_END },
	{ SDL_ANY, SIG_SipWireDown, on_down, TO_END },
	{ SDL_ANY, SIG_SipWireClose, on_close, TO_STOP },
	{ SDL_ANY, SIG_SipCancel, on_bye, TO_END },
	{ SDL_ANY, SIG_SipBye, on_bye, TO_END },
	{ SDL_ANY, SIG_SipWireIgnoreRefresh, on_ignore_refresh, 0 },
	{ SDL_ANY, SIG_SipRinging, dialog_on_answer, 0 },
	{ SDL_ANY, SIG_SipOk, dialog_on_answer, TO(DIALOG_CONFIRMED) },
	{ SDL_ANY, SIG_SipFailure, dialog_on_answer, TO_END },
	{ SDL_ANY, SIG_SipInfo, dialog_on_info, 0 },
	{ SDL_ANY, SIG_SipRefer, dialog_on_refer, 0 },
	{ SDL_ANY, SIG_SipWireReplace, dialog_on_replace, 0 },
	{ SDL_ANY, SIG_SipTrying, sdl_ignore, 0 },
	{ SDL_ANY, SIG_SipInvite, sdl_ignore, 0 },
	{ SDL_ANY, SIG_SipAck, sdl_ignore, 0 },
	{ SDL_ANY, SIG_SipReferRes, sdl_ignore, 0 },
	{ SDL_ANY, SIG_SipNotify, sdl_ignore, 0 },
	{ SDL_ANY, SIG_SipWireAdmit, dialog_on_late_admit, 0 },
	{ SDL_ANY, SIG_SipWireRespond, sdl_ignore, 0 },
};

/* ---- identity ------------------------------------------------------------------------------- */

uint64_t dialog_hash(const char *text)
{
	return hash64_text(0, text ? text : "");
}

WireMessage *dialog_base(struct sdl_process *self)
{
	const struct dialog *d = sdl_data(self);

	return wire_recall(self, &d->base, &wire_message__descriptor);
}

static const WireUri *next_hop(const WireMessage *base)
{
	return base->n_route ? base->route[0]->uri : base->uri;
}

/* Requests go to the next hop if that is a usable IPv4 address, and otherwise where they went before.
 * Host names are never resolved. */
static void aim(struct sdl_process *self, const WireMessage *base, struct sdl_flow *flow)
{
	const struct dialog *d = sdl_data(self);
	const WireUri *hop = next_hop(base);
	struct sdl_address next = { 0, hop->port ? (uint16_t)hop->port : WIRE_PORT };

	if (d->pinned || !sip_ipv4_parse(hop->host, &next.ip) ||
	    sdl_address_refusal(self, next.ip) || sdl_address_equal(next, flow->local))
		return;
	if (!sdl_may_follow(self, d->peer_ip, next))
		return;
	if (flow->tcp && next.ip != flow->remote.ip)
		flow->socket = 0;
	flow->remote = next;
}

static WireUri *target_of(const WireMessage *m, WireUri *otherwise)
{
	return m->n_contact && m->contact[0]->uri ? m->contact[0]->uri : otherwise;
}

void dialog_route(struct sdl_process *self, const WireMessage *first, WireMessage *m,
		  struct sdl_flow *flow)
{
	m->uri = target_of(first, m->uri);
	m->n_route = first->n_record_route;
	for (size_t i = 0; i < m->n_route; i++)
		m->route[i] = first->record_route[first->status ? m->n_route - 1 - i : i];
	aim(self, m, flow);
}

/* Each fork of our INVITE has its own tag, and numbers its requests separately. */
void dialog_set_tag(struct dialog *d, const char *tag)
{
	if (d->caller && d->tag_hash != dialog_hash(tag))
		d->their_cseq = 0;
	d->tag_hash = dialog_hash(tag);
}

void dialog_identify(struct sdl_process *self, const SipWireData *data, WireAddress *contact)
{
	struct dialog *d = sdl_data(self);
	const WireMessage *m = data->message;
	WireMessage base = m->status ? *dialog_base(self) : (WireMessage)WIRE_MESSAGE__INIT;
	WireAddress *route[SIP_REPEAT_MAX], local = m->status ? *m->from : *m->to;

	base.call_id = m->call_id;
	base.from = &local;
	base.to = m->status ? m->to : m->from;
	if (!m->status) {
		local.tag = d->link.key;
		base.uri = m->from->uri;
		base.contact = &contact;
		base.n_contact = 1;
	}
	base.route = route;
	dialog_route(self, m, &base, &d->link.flow);
	dialog_set_tag(d, base.to->tag);
	wire_keep(&d->base, &base);
}

void dialog_retarget(struct sdl_process *self, const WireMessage *m)
{
	struct dialog *d = sdl_data(self);
	WireMessage *base = dialog_base(self);

	base->uri = target_of(m, base->uri);
	wire_keep(&d->base, base);
	aim(self, base, &d->link.flow);
}

/* A strict router takes the place of the target, which becomes the last route (12.2.1.1). */
void dialog_route_strictly(WireMessage *m)
{
	WireAddress *first = m->n_route ? m->route[0] : NULL;
	WireUri *target = m->uri;

	if (!first || first->uri->loose_route)
		return;
	m->uri = first->uri;
	memmove(m->route, m->route + 1, (m->n_route - 1) * sizeof(WireAddress *));
	wire_address__init(first);
	first->uri = target;
	m->route[m->n_route - 1] = first;
}

void dialog_address(struct sdl_process *self, WireMessage *m, WireMethod method, uint32_t cseq)
{
	const struct dialog *d = sdl_data(self);
	const WireMessage *base = dialog_base(self);

	m->method = method;
	m->cseq = cseq;
	m->uri = base->uri;
	m->route = base->route;
	m->n_route = base->n_route;
	m->from = base->from;
	m->to = base->to;
	m->call_id = base->call_id;
	if (method == METHOD(INVITE) || method == METHOD(UPDATE) || method == METHOD(REFER) ||
	    method == METHOD(NOTIFY)) {
		m->contact = base->contact;
		m->n_contact = base->n_contact;
	}
	if (dialog_established(d))
		dialog_route_strictly(m);
}

/* ---- the end -------------------------------------------------------------------------------- */

bool dialog_has_user(const struct dialog *d)
{
	return d->state >= DIALOG_OFFERED && d->state <= DIALOG_CONFIRMED;
}

void dialog_tell(struct sdl_process *self, uint16_t number, SipDialog *message)
{
	const struct dialog *d = sdl_data(self);

	message->call_id = d->call_id;
	message->has_cause = message->cause != 0;
	if (dialog_has_user(d))
		sdl_send(self, d->user, number, message);
}

void dialog_end(struct sdl_process *self, bool bye, uint32_t cause)
{
	struct dialog *d = sdl_data(self);
	struct wire_exchange *x, *next;

	d->bye_due = bye;
	/* Queued requests go out with our BYE. The peer's BYE may arrive while ours still waits. */
	for (x = d->link.exchanges; x; x = next) {
		next = x->next;
		if (x->phase == WIRE_QUEUED && (!bye || !dialog_established(d)))
			wire_exchange_remove(&d->link, x);
	}
	if (d->state >= DIALOG_ENDING)
		return;
	d->state = DIALOG_ENDING;
	d->cause = cause;
	sdl_timer_stop(self, SIG_SipWireSessionTimer);
	sdl_timer_stop(self, SIG_SipWireRetryTimer);
	for (x = d->link.exchanges; x; x = next) {
		next = x->next;
		if (x->phase == WIRE_PENDING && x != d->theirs)
			dialog_reply(self, x, NULL, 487);
	}
	dialog_refuse(self, 487, 0);
	wire_forget(&d->wanted);
	wire_forget(&d->early);
}

void dialog_lose(struct sdl_process *self, uint32_t cause, const char *reason)
{
	SipDialog bye = SIP_DIALOG__INIT;

	sdl_info(self, "the call is ended: %s", reason);
	bye.cause = cause;
	bye.has_silent = bye.silent = true;
	dialog_tell(self, SIG_SipBye, &bye);
	dialog_end(self, true, cause);
}

static void send_last(struct sdl_process *self, WireMethod method)
{
	struct dialog *d = sdl_data(self);
	struct wire_exchange *x = wire_exchange_add(&d->link, WIRE_CALLING, method);
	WireMessage m = WIRE_MESSAGE__INIT;

	if (method == METHOD(CANCEL)) {
		x->branch = d->ours->branch;
		x->flow = d->ours->flow;
	}
	dialog_address(self, &m, method, method == METHOD(CANCEL) ? d->ours->cseq : ++d->cseq);
	m.q850_cause = d->cause;
	wire_client_send(self, &d->link, x, &m);
}

/* CANCEL waits for a provisional response (9.1), and the callee's BYE for the ACK (15). */
static void wind_up(struct sdl_process *self, bool waits)
{
	struct dialog *d = sdl_data(self);

	if (d->ours && d->ours->phase == WIRE_ACCEPTED)
		dialog_send_ack(self, NULL);
	if (!dialog_established(d)) {
		if (d->ours && d->ours->phase == WIRE_PROCEEDING &&
		    d->setup != DIALOG_CANCEL_SENT) {
			d->setup = DIALOG_CANCEL_SENT;
			d->ours->deadline = sdl_now(self) + WIRE_TIMEOUT_NS;
			send_last(self, METHOD(CANCEL));
		}
	} else if (d->bye_due && !(waits && d->theirs && d->setup == DIALOG_UNACKED)) {
		d->bye_due = false;
		dialog_send_queued(self, true);
		send_last(self, METHOD(BYE));
	}
}

static int leave(struct sdl_process *self)
{
	const struct dialog *d = sdl_data(self);

	wire_link_tell(self, &d->link, SIP_WIRE_NEWS__KIND__ENDED);
	return SDL_STOP;
}

int dialog_advance(struct sdl_process *self)
{
	struct dialog *d = sdl_data(self);

	if (d->state == DIALOG_CONFIRMED) {
		dialog_offer(self);
		dialog_send_queued(self, false);
	} else if (d->state == DIALOG_ENDING) {
		wind_up(self, true);
	}
	if (wire_link_arm(self, &d->link) || d->state != DIALOG_ENDING)
		return (int)d->state;
	if (!d->link.exchanges)
		return leave(self);
	wire_forget(&d->base);
	wire_forget(&d->sdp);
	wire_forget(&d->layout);
	wire_link_tell(self, &d->link, SIP_WIRE_NEWS__KIND__LINGERS);
	d->state = DIALOG_LINGERING;
	return DIALOG_LINGERING;
}

/* ---- handlers ------------------------------------------------------------------------------- */

static int on_data(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct dialog *d = sdl_data(self);
	const SipWireData *data = sig->msg;
	const WireMessage *m = data->message;
	struct wire_exchange *x;

	if (d->ignores_refresh && !m->status && m->method == METHOD(UPDATE) && !m->sdp)
		return sdl_state(self);
	if (m->sdp && m->sdp->unusable)
		sdl_info(self, DIALOG_SDP_UNUSABLE);
	if (!m->status) {
		dialog_take_request(self, data);
	} else if (!(x = wire_client_find(&d->link, m)) ||
		   dialog_hash(m->call_id) != d->call_hash) {
		return sdl_state(self);
	} else if (x == d->ours || x->method == METHOD(INVITE)) {
		dialog_take_response(self, data, x);
	} else if (m->status < 200) {
		wire_client_proceed(x);
	} else {
		dialog_request_done(self, x, m->status);
	}
	dialog_sdp_note_address(d, m->sdp);
	return dialog_advance(self);
}

static void give_up(struct sdl_process *self, struct wire_exchange *x, uint32_t status,
		    const char *reason)
{
	const struct dialog *d = sdl_data(self);

	if (x == d->ours)
		dialog_offer_lost(self, status, reason);
	else if (x->phase == WIRE_UNACKED)
		dialog_ack_missing(self, x);
	else if (x->phase == WIRE_PENDING)
		dialog_reply(self, x, NULL, 500);
	else
		dialog_request_done(self, x, status);
}

static int on_timer(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct dialog *d = sdl_data(self);
	struct wire_exchange *x;

	(void)sig;
	while ((x = wire_link_expire(self, &d->link)))
		give_up(self, x, 408, "no response");
	return dialog_advance(self);
}

static int on_session_timer(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct dialog *d = sdl_data(self);

	(void)sig;
	if (d->state == DIALOG_NEW)
		return wire_waits_on(self, SIG_SipWireSessionTimer, &d->overdue) ? DIALOG_NEW
										 : SDL_STOP;
	if (d->state == DIALOG_SCREENING) {
		dialog_refuse(self, 500, 0);
		dialog_end(self, false, 0);
	} else if (d->state == DIALOG_OFFERED) {
		dialog_withdraw(self, CAUSE_CALL_RECOVERYONTIMEREXPIRY);
	} else if (d->we_refresh && !d->refresh_due) {
		d->refresh_due = true;
		sdl_timer_start(self, SIG_SipWireSessionTimer, WIRE_SECONDS(d->session_s) / 2);
	} else {
		dialog_lose(self, CAUSE_CALL_RECOVERYONTIMEREXPIRY, "the session has expired");
	}
	return dialog_advance(self);
}

static int on_retry_timer(struct sdl_process *self, const struct sdl_signal *sig)
{
	(void)sig;
	return dialog_advance(self);
}

static struct wire_exchange *unanswered_over_tcp(const struct dialog *d)
{
	struct wire_exchange *x;

	for (x = d->link.exchanges; x; x = x->next)
		if (x->flow.tcp && x->phase == WIRE_CALLING)
			break;
	return x;
}

static int on_down(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct dialog *d = sdl_data(self);
	const SocketEvent *e = sig->msg;
	struct wire_exchange *x;

	while ((x = unanswered_over_tcp(d)))
		give_up(self, x, 503, e->text);
	/* Some phones use TCP only for a message that is too long for UDP. */
	if (dialog_established(d) && d->link.flow.tcp && !d->pinned && d->base.bytes &&
	    next_hop(dialog_base(self))->transport != WIRE_TRANSPORT__WIRE_TCP) {
		d->link.flow.tcp = false;
		d->link.flow.socket = 0;
	}
	return dialog_advance(self);
}

static int on_close(struct sdl_process *self, const struct sdl_signal *sig)
{
	const struct dialog *d = sdl_data(self);

	(void)sig;
	if (d->state == DIALOG_LINGERING)
		return SDL_STOP;
	if (!dialog_established(d))
		dialog_refuse(self, 503, 0);
	if (d->state != DIALOG_ENDING)
		dialog_lose(self, CAUSE_CALL_TEMPORARYFAILURE, "the SIP port is closed");
	wind_up(self, false);
	return leave(self);
}

static int on_bye(struct sdl_process *self, const struct sdl_signal *sig)
{
	const struct dialog *d = sdl_data(self);
	const SipDialog *bye = sig->msg;
	const bool normal = !bye->cause || bye->cause == CAUSE_CALL_NORMALCALLCLEARING;

	if (!dialog_has_user(d))
		return sdl_state(self);
	if (bye->silent)
		return leave(self);
	if (d->state == DIALOG_OFFERED)
		dialog_refuse(self, normal ? 480 : sip_status_of_cause(bye->cause), bye->cause);
	dialog_end(self, true, bye->cause);
	return dialog_advance(self);
}

static int on_ignore_refresh(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct dialog *d = sdl_data(self);

	(void)sig;
	d->ignores_refresh = true;
	return sdl_state(self);
}

/* The timer ends a dialog whose first signal never comes, and one that the owner forgets. */
static int start(struct sdl_process *self)
{
	sdl_timer_start(self, SIG_SipWireSessionTimer, WIRE_TIMEOUT_NS);
	return DIALOG_NEW;
}

static void stop(struct sdl_process *self)
{
	struct dialog *d = sdl_data(self);

	wire_link_free(&d->link);
	wire_forget(&d->base);
	wire_forget(&d->wanted);
	wire_forget(&d->early);
	wire_forget(&d->sdp);
	wire_forget(&d->layout);
}

static void about(struct sdl_process *self, struct sdl_text *text)
{
	const struct dialog *d = sdl_data(self);
	char address[SDL_ADDRESS_SIZE];

	sdl_text_put(text, "peer %s\ntransport %s\ntransactions %zu\n",
		     sdl_address_text(d->link.flow.remote, address),
		     d->link.flow.tcp ? "tcp" : "udp", wire_link_count(&d->link));
}

const struct sdl_type wire_dialog = {
	.name = "SIPDialog",
	.number = WIRE_DIALOG,
	.size = sizeof(struct dialog),
	.states = states,
	.states_n = ROWS(states),
	.rows = rows,
	.rows_n = ROWS(rows),
	.start = start,
	.stop = stop,
	.about = about,
};
