/* The calls of a simulated outside peer: its side of each SIPDialog. */
#include "sim/outside/peer.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sdl/view/text.h"
#include "sim/media/rtp.h"

enum { CHALLENGES_MAX = 2, HEADERS_MAX = 16, NOT_SHOWN = -1 };

static struct peer_call *call_of(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct peer *peer = sdl_data(self);

	for (unsigned i = 0; i < peer->calls_n; i++)
		if (sdl_pid_equal(peer->calls[i].dialog, sig->from))
			return &peer->calls[i];
	return NULL;
}

struct peer_call *peer_call_numbered(struct peer *peer, uint32_t serial)
{
	for (unsigned i = 0; i < peer->calls_n; i++)
		if (peer->calls[i].serial == serial)
			return &peer->calls[i];
	return NULL;
}

static void show(struct sdl_process *self, struct peer_call *call, OutsideCall__State state,
		 uint32_t status)
{
	const struct peer *peer = sdl_data(self);
	OutsideCall event = OUTSIDE_CALL__INIT;

	if (call->shown_state == (int)state)
		return;
	call->shown_state = (int)state;
	event.state = state;
	event.party = call->party;
	event.node = call->node;
	event.called = *call->called ? call->called : NULL;
	event.has_status = status != 0;
	event.status = status;
	event.other_calls = peer->calls_n - 1;
	event.has_other_calls = event.other_calls != 0;
	sdl_send(self, sdl_self(self), SIG_OutsideCall, &event);
}

/* Brings the stream and the event log up to date. */
static void changed(struct sdl_process *self, struct peer_call *call)
{
	peer_media_update(self, call);
	if (call->phase == PEER_CALLING)
		show(self, call, OUTSIDE_CALL__STATE__Calling, 0);
	else if (call->phase == PEER_RING_OUT)
		show(self, call, OUTSIDE_CALL__STATE__RingOut, 0);
	else if (call->phase == PEER_RING_IN)
		show(self, call, OUTSIDE_CALL__STATE__RingIn, 0);
	else if (call->phase == PEER_CONNECTED && !call->offering)
		show(self, call,
		     call->hold		     ? OUTSIDE_CALL__STATE__Hold
		     : peer_media_held(call) ? OUTSIDE_CALL__STATE__RemoteHold
					     : OUTSIDE_CALL__STATE__Connected,
		     0);
}

static void set_party(struct peer_call *call, const char *party)
{
	if (!party || !strcmp(party, call->party))
		return;
	snprintf(call->party, sizeof(call->party), "%s", party);
	call->shown_state = NOT_SHOWN;
}

static struct peer_call *call_new(struct sdl_process *self)
{
	struct peer *peer = sdl_data(self);
	struct peer_call *call = &peer->calls[peer->calls_n];

	*call = (struct peer_call){ .serial = ++peer->serial, .shown_state = NOT_SHOWN };
	peer_media_init(self, call);
	peer->calls_n++;
	return call;
}

void peer_call_end(struct sdl_process *self, struct peer_call *call, uint32_t status)
{
	struct peer *peer = sdl_data(self);

	peer_media_close(self, call);
	if (call->media.recorded)
		sim_rtp_record(self, call->media.own, NULL, (struct sdl_pid){ 0 });
	show(self, call, OUTSIDE_CALL__STATE__Ended, status);
	peer->calls_n--;
	memmove(call, call + 1, (size_t)(peer->calls + peer->calls_n - call) * sizeof(*call));
}

static void respond(struct sdl_process *self, const struct peer_call *call, uint32_t status,
		    SipSdp *sdp)
{
	SipResponse response = SIP_RESPONSE__INIT;

	response.call_id = call->id;
	response.cseq = call->their_cseq;
	response.status = status;
	response.sdp = sdp;
	sdl_send(self, call->dialog,
		 status < 200	? SIG_SipRinging
		 : status < 300 ? SIG_SipOk
				: SIG_SipFailure,
		 &response);
}

static void send_in_dialog(struct sdl_process *self, const struct peer_call *call, uint16_t signal,
			   SipSdp *sdp)
{
	SipDialog request = SIP_DIALOG__INIT;

	request.call_id = call->id;
	request.cseq = call->cseq;
	request.sdp = sdp;
	sdl_send(self, call->dialog, signal, &request);
}

void peer_hang_up(struct sdl_process *self, struct peer_call *call)
{
	send_in_dialog(self, call, SIG_SipBye, NULL);
	peer_call_end(self, call, 0);
}

/* ---- outgoing calls ------------------------------------------------------------------------ */

static void number_uri(const char *number, struct sdl_address node, char *uri, size_t size)
{
	char address[SDL_ADDRESS_SIZE];
	struct sdl_text text = sdl_text_in(uri, size);

	sdl_text_put(&text, "sip:");
	for (; *number; number++)
		if (*number == '#')
			sdl_text_put(&text, "%%23");
		else
			sdl_text_put(&text, "%c", *number);
	sdl_text_put(&text, "@%s", sdl_address_text(node, address));
}

/* Splits the list in place. head->extra has room for HEADERS_MAX. */
static void add_headers(struct peer *peer, char *list, WireMessage *head, SipInvite *invite)
{
	while (list && *list && head->n_extra < HEADERS_MAX) {
		char *header = strsep(&list, "&");

		if (!strncmp(header, "From: ", 6)) {
			invite->from_name = header + 6;
		} else if (!strncmp(header, "Max-Forwards: ", 14)) {
			head->has_max_forwards = true;
			head->max_forwards = (uint32_t)strtoul(header + 14, NULL, 10);
		} else {
			head->extra[head->n_extra++] =
				strcmp(header, "Replaces") != 0 ? header : peer->replaces;
		}
	}
}

static void send_invite(struct sdl_process *self, struct peer_call *call)
{
	struct peer *peer = sdl_data(self);
	struct wire_target target = peer_target(self, call->node);
	SipInvite invite = SIP_INVITE__INIT;
	WireMessage head = WIRE_MESSAGE__INIT;
	WireUri uri = WIRE_URI__INIT;
	struct peer_credentials credentials;
	struct peer_sdp sdp;
	char text[4 * PEER_NUMBER_SIZE], headers[PEER_HEADERS_SIZE], *extra[HEADERS_MAX];

	number_uri(call->party, target.flow.remote, text, sizeof(text));
	uri.text = text;
	head.method = WIRE_METHOD__WIRE_INVITE;
	head.uri = &uri;
	head.extra = extra;
	add_headers(peer, memcpy(headers, call->headers, sizeof(headers)), &head, &invite);
	target.wants_refusal = !peer_is_trunk(peer);
	if (call->challenges)
		peer_authorize(self, &peer_binding_at(peer, call->node)->digest, peer->plug->user,
			       peer->plug->password, &head, &credentials);
	invite.call_id = call->id;
	invite.cseq = ++call->cseq;
	invite.from = peer->plug->number;
	invite.to = call->party;
	if (!peer->plug->delayed_offer)
		invite.sdp = peer_media_describe(peer, call, true, &sdp);
	call->dialog = wire_dial(self, &target, &invite, &head);
	if (peer->plug->ignore_refresh)
		sdl_send(self, call->dialog, SIG_SipWireIgnoreRefresh, NULL);
}

/* Prefers the nodes at which a phone is registered. Returns false if all have been tried. */
static bool try_next_node(struct sdl_process *self, struct peer_call *call)
{
	const struct peer *peer = sdl_data(self);
	const struct peer_binding *best = NULL;

	for (size_t i = 0; i < peer->plug->n_node; i++) {
		const struct peer_binding *b = &peer->bindings[i];

		if (!(call->tried >> b->node & 1) && (!best || b->registered > best->registered))
			best = b;
	}
	if (!best)
		return false;
	call->node = best->node;
	call->tried |= 1U << best->node;
	call->challenges = 0;
	call->shown_state = NOT_SHOWN;
	send_invite(self, call);
	changed(self, call);
	return true;
}

struct peer_call *peer_dial(struct sdl_process *self, const char *number)
{
	struct peer_call *call = call_new(self);
	const char *headers = strchr(number, '?');

	call->id = call->serial;
	snprintf(call->party, sizeof(call->party), "%.*s", (int)strcspn(number, "?"), number);
	snprintf(call->headers, sizeof(call->headers), "%s", headers ? headers + 1 : "");
	try_next_node(self, call);
	return call;
}

void peer_call_challenged(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct peer_call *call = call_of(self, sig);

	if (!call || call->challenges == CHALLENGES_MAX ||
	    !peer_take_challenge(&peer_binding_at(sdl_data(self), call->node)->digest, sig->msg))
		return;
	call->challenges++;
	send_invite(self, call);
}

int peer_on_ringing(struct sdl_process *self, const struct sdl_signal *sig)
{
	const struct peer *peer = sdl_data(self);
	const SipResponse *response = sig->msg;
	struct peer_call *call = call_of(self, sig);

	if (!call || call->phase > PEER_RING_OUT)
		return sdl_state(self);
	call->phase = PEER_RING_OUT;
	if (response->sdp && !peer->plug->delayed_offer)
		peer_media_take(peer, call, response->sdp);
	changed(self, call);
	return sdl_state(self);
}

static void offer(struct sdl_process *self, struct peer_call *call)
{
	SipInvite invite = SIP_INVITE__INIT;
	struct peer_sdp sdp;

	invite.call_id = call->id;
	invite.cseq = ++call->cseq;
	invite.sdp = peer_media_describe(sdl_data(self), call, true, &sdp);
	call->offering = true;
	call->offered_hold = call->hold;
	sdl_send(self, call->dialog, SIG_SipInvite, &invite);
}

void peer_hold(struct sdl_process *self, struct peer_call *call, bool hold)
{
	call->hold = hold;
	if (!call->offering)
		offer(self, call);
	if (hold)
		peer_media_close(self, call);
}

int peer_on_ok(struct sdl_process *self, const struct sdl_signal *sig)
{
	const struct peer *peer = sdl_data(self);
	const SipResponse *response = sig->msg;
	struct peer_call *call = call_of(self, sig);
	struct peer_sdp sdp;
	bool answers, usable, outdated;

	if (!call)
		return sdl_state(self);
	answers = call->phase != PEER_CONNECTED && peer->plug->delayed_offer;
	usable = response->sdp ? peer_media_take(peer, call, response->sdp) : call->media.known;
	outdated = call->offering && call->offered_hold != call->hold;
	send_in_dialog(self, call, SIG_SipAck,
		       answers && usable ? peer_media_describe(peer, call, false, &sdp) : NULL);
	if (!usable) {
		peer_hang_up(self, call);
		return sdl_state(self);
	}
	call->phase = PEER_CONNECTED;
	call->offering = false;
	if (outdated)
		offer(self, call);
	changed(self, call);
	return sdl_state(self);
}

static void offer_refused(struct sdl_process *self, struct peer_call *call,
			  const SipResponse *response)
{
	call->offering = false;
	if (response->status == 491) {
		offer(self, call);
	} else if (response->text || response->status == 408 || response->status == 481) {
		peer_hang_up(self, call); /* RFC 3261 14.1 */
	} else {
		call->hold = !call->offered_hold;
		changed(self, call);
	}
}

int peer_on_failure(struct sdl_process *self, const struct sdl_signal *sig)
{
	const SipResponse *response = sig->msg;
	struct peer_call *call = call_of(self, sig);
	bool node_failed = response->text || response->status == 503;

	if (call && call->phase == PEER_CONNECTED)
		offer_refused(self, call, response);
	else if (call && !(call->phase == PEER_CALLING && node_failed && try_next_node(self, call)))
		peer_call_end(self, call, response->status);
	return sdl_state(self);
}

/* ---- incoming calls ------------------------------------------------------------------------ */

void peer_call_offered(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct peer *peer = sdl_data(self);
	const SipWireData *data = sig->msg;
	const SocketEvent *flow = data->flow;
	struct peer_call *call;

	if (peer->calls_n == PEER_CALLS_MAX) {
		wire_respond_status(self, sig->from, 486, true);
		return;
	}
	call = call_new(self);
	call->dialog = sig->from;
	call->id = wire_call_id(sig->from);
	call->phase = PEER_RING_IN;
	call->node = peer_node_at(self, flow->remote_ip, flow->remote_port);
	if (data->message->from->tag)
		snprintf(peer->replaces, sizeof(peer->replaces),
			 "Replaces: %s;to-tag=%s;from-tag=%s", data->message->call_id,
			 data->message->from->tag, data->tag);
	wire_admit(self, sig->from, sdl_self(self), 1, peer->plug->phone);
	if (peer->plug->ignore_refresh)
		sdl_send(self, sig->from, SIG_SipWireIgnoreRefresh, NULL);
}

void peer_answer(struct sdl_process *self, struct peer_call *call)
{
	struct peer_sdp sdp;

	respond(self, call, 200,
		peer_media_describe(sdl_data(self), call, !call->media.known, &sdp));
	call->phase = PEER_ANSWERED;
	call->awaits_ack = true;
	changed(self, call);
}

void peer_reject(struct sdl_process *self, struct peer_call *call, uint32_t status)
{
	respond(self, call, status, NULL);
	peer_call_end(self, call, status);
}

static bool is_busy(const struct peer *peer)
{
	for (unsigned i = 0; i < peer->calls_n && !peer_is_trunk(peer); i++)
		if (peer->calls[i].phase != PEER_RING_IN && !peer->calls[i].hold)
			return true;
	return false;
}

static void first_invite(struct sdl_process *self, struct peer_call *call, const SipInvite *invite)
{
	const struct peer *peer = sdl_data(self);
	uint32_t status = peer->plug->respond;

	snprintf(call->called, sizeof(call->called), "%s", invite->to ? invite->to : "");
	if (invite->sdp && !peer_media_take(peer, call, invite->sdp))
		status = 488;
	if (status >= 300) {
		peer_reject(self, call, status);
		return;
	}
	if (status != OUTSIDE_TRYING) /* the dialog has sent 100 */
		respond(self, call, OUTSIDE_RING, NULL);
	changed(self, call);
	if (status == OUTSIDE_ANSWER && !is_busy(peer))
		peer_answer(self, call);
}

int peer_on_invite(struct sdl_process *self, const struct sdl_signal *sig)
{
	const struct peer *peer = sdl_data(self);
	const SipInvite *invite = sig->msg;
	struct peer_call *call = call_of(self, sig);
	struct peer_sdp sdp;

	if (!call)
		return sdl_state(self);
	call->their_cseq = invite->cseq;
	set_party(call, invite->from);
	if (call->phase == PEER_RING_IN) {
		first_invite(self, call, invite);
	} else if (invite->sdp && !peer_media_take(peer, call, invite->sdp)) {
		respond(self, call, 488, NULL);
	} else {
		respond(self, call, 200, peer_media_describe(peer, call, !invite->sdp, &sdp));
		call->awaits_ack = !invite->update;
		if (invite->sdp)
			changed(self, call);
	}
	return sdl_state(self);
}

int peer_on_ack(struct sdl_process *self, const struct sdl_signal *sig)
{
	const SipDialog *ack = sig->msg;
	struct peer_call *call = call_of(self, sig);

	if (!call)
		return sdl_state(self);
	if (ack->sdp ? !peer_media_take(sdl_data(self), call, ack->sdp) : !call->media.known) {
		peer_hang_up(self, call);
		return sdl_state(self);
	}
	call->awaits_ack = false;
	call->phase = PEER_CONNECTED;
	changed(self, call);
	return sdl_state(self);
}

int peer_on_bye(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct peer_call *call = call_of(self, sig);

	if (call)
		peer_call_end(self, call, 0);
	return sdl_state(self);
}

/* ---- transfers ----------------------------------------------------------------------------- */

/* CallManager carries out transfers itself, and never refers a phone. */
int peer_on_refer(struct sdl_process *self, const struct sdl_signal *sig)
{
	SipReferRes response = SIP_REFER_RES__INIT;

	response.refer = ((const SipRefer *)sig->msg)->refer;
	response.status = 603;
	sdl_send(self, sig->from, SIG_SipReferRes, &response);
	return sdl_state(self);
}

int peer_on_refer_response(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct peer_call *call = call_of(self, sig);

	if (call && ((const SipReferRes *)sig->msg)->status >= 300)
		call->referring = false;
	return sdl_state(self);
}

int peer_on_notify(struct sdl_process *self, const struct sdl_signal *sig)
{
	const SipNotify *notify = sig->msg;
	struct peer_call *call = call_of(self, sig);

	if (!call || notify->event != SIP_EVENT__SIP_REFER_STATUS || notify->status < 200)
		return sdl_state(self);
	call->referring = false;
	if (notify->status < 300)
		peer_hang_up(self, call);
	return sdl_state(self);
}
