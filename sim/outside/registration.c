/* A simulated outside phone's digest registration with each of its nodes. */
#include "sim/outside/peer.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#define SECOND_NS INT64_C(1000000000)
/* --speed does not scale SIP's own timers, so a faster refresh would only pile up transactions. */
#define REFRESH_MIN_NS (5 * SECOND_NS)
#define RETRY_NS       SECOND_NS

enum { EXPIRES_S = 120 };

struct peer_binding *peer_binding_at(struct peer *peer, uint8_t node)
{
	for (size_t i = 0; i < peer->plug->n_node; i++)
		if (peer->bindings[i].node == node)
			return &peer->bindings[i];
	return NULL;
}

bool peer_take_challenge(struct peer_digest *d, const SipWireResponse *response)
{
	const WireMessage *m = response->message;
	const WireDigest *c = m && m->status == 401 && m->n_challenge ? m->challenge[0] : NULL;

	if (!c || !c->realm || !c->nonce)
		return false;
	snprintf(d->realm, sizeof(d->realm), "%s", c->realm);
	snprintf(d->nonce, sizeof(d->nonce), "%s", c->nonce);
	d->qop = c->qop != NULL;
	d->uses = 0;
	return true;
}

void peer_authorize(struct sdl_process *self, struct peer_digest *d, char *user, const char *ha1,
		    WireMessage *request, struct peer_credentials *credentials)
{
	WireDigest *digest = &credentials->digest;

	if (!*d->nonce || (d->uses && !d->qop))
		return;
	wire_digest__init(digest);
	digest->username = user;
	digest->realm = d->realm;
	digest->nonce = d->nonce;
	digest->uri = request->uri->text;
	d->uses++;
	if (d->qop) {
		snprintf(credentials->nc, sizeof(credentials->nc), "%08" PRIx32, d->uses);
		snprintf(credentials->cnonce, sizeof(credentials->cnonce), "%" PRIx64,
			 sdl_random(self, "outside", UINT64_MAX));
		digest->qop = (char *)"auth";
		digest->nc = credentials->nc;
		digest->cnonce = credentials->cnonce;
	}
	sip_digest_response(ha1,
			    request->method == WIRE_METHOD__WIRE_INVITE ? "INVITE" : "REGISTER",
			    digest, credentials->response);
	digest->response = credentials->response;
	credentials->list[0] = digest;
	request->credentials = credentials->list;
	request->n_credentials = 1;
}

static void send_register(struct sdl_process *self, struct peer_binding *binding)
{
	const struct peer *peer = sdl_data(self);
	const struct wire_target target = peer_target(self, binding->node);
	WireMessage request = WIRE_MESSAGE__INIT;
	WireUri registrar = WIRE_URI__INIT, line = WIRE_URI__INIT, own = WIRE_URI__INIT;
	WireAddress record = WIRE_ADDRESS__INIT, contact = WIRE_ADDRESS__INIT;
	WireAddress *contacts[] = { &contact };
	struct peer_credentials credentials;
	char address[SDL_ADDRESS_SIZE], host[SDL_ADDRESS_SIZE], uri[40], instance[64];

	snprintf(uri, sizeof(uri), "sip:%s", sdl_address_text(target.flow.remote, address));
	snprintf(instance, sizeof(instance), "<urn:uuid:00000000-0000-4000-8000-%012" PRIu32 ">",
		 peer->plug->host);
	registrar.text = uri;
	line.user = own.user = peer->plug->number;
	line.host = sdl_address_text((struct sdl_address){ .ip = target.flow.remote.ip }, host);
	record.uri = &line;
	contact.uri = &own;
	contact.instance = instance;
	request.method = WIRE_METHOD__WIRE_REGISTER;
	request.uri = &registrar;
	request.from = request.to = &record;
	request.contact = contacts;
	request.n_contact = 1;
	request.call_id = binding->call_id;
	request.cseq = ++binding->cseq;
	request.has_expires_s = true;
	request.expires_s = binding->expires_s;
	peer_authorize(self, &binding->digest, peer->plug->user, peer->plug->password, &request,
		       &credentials);
	binding->transaction = wire_request(self, &target, &request);
}

void peer_refresh(struct sdl_process *self)
{
	struct peer *peer = sdl_data(self);
	int64_t next_ns = INT64_MAX;

	for (size_t i = 0; i < peer->plug->n_node && !peer_is_trunk(peer); i++) {
		struct peer_binding *binding = &peer->bindings[i];

		if (!sdl_pid_none(binding->transaction))
			continue;
		if (binding->due_ns <= sdl_now(self))
			send_register(self, binding);
		else if (binding->due_ns < next_ns)
			next_ns = binding->due_ns;
	}
	if (next_ns != INT64_MAX)
		sdl_timer_start(self, SIG_OutsideRefreshTimer, next_ns - sdl_now(self));
}

void peer_register(struct sdl_process *self)
{
	struct peer *peer = sdl_data(self);

	for (size_t i = 0; i < peer->plug->n_node; i++) {
		struct peer_binding *binding = &peer->bindings[i];

		*binding = (struct peer_binding){ .node = (uint8_t)peer->plug->node[i],
						  .expires_s = EXPIRES_S };
		snprintf(binding->call_id, sizeof(binding->call_id), "%" PRIx64 "@outside",
			 sdl_random(self, "outside", UINT64_MAX));
	}
	peer_refresh(self);
}

static void report(struct sdl_process *self, struct peer_binding *binding, bool registered,
		   uint32_t status, const char *text)
{
	OutsideRegistration event = OUTSIDE_REGISTRATION__INIT;
	bool changed = registered ? !binding->registered : !binding->refused;

	binding->registered = registered;
	binding->refused = !registered;
	if (!changed)
		return;
	event.node = binding->node;
	event.has_status = status != 0;
	event.status = status;
	event.text = (char *)text;
	sdl_send(self, sdl_self(self), registered ? SIG_OutsideRegistered : SIG_OutsideUnregistered,
		 &event);
}

void peer_forget_registrations(struct sdl_process *self)
{
	struct peer *peer = sdl_data(self);

	sdl_timer_stop(self, SIG_OutsideRefreshTimer);
	for (size_t i = 0; i < peer->plug->n_node; i++) {
		peer->bindings[i].transaction = (struct sdl_pid){ 0 };
		if (peer->bindings[i].registered)
			report(self, &peer->bindings[i], false, 0, "the phone is unplugged");
	}
}

void peer_connection_lost(struct sdl_process *self, uint8_t node)
{
	struct peer_binding *binding = peer_binding_at(sdl_data(self), node);

	if (!binding || !binding->registered)
		return;
	report(self, binding, false, 0, "the connection has ended");
	binding->due_ns = sdl_now(self);
	peer_refresh(self);
}

static int64_t refresh_ns(struct sdl_process *self, const WireMessage *response)
{
	int64_t ns = param_ns(sdl_params(self), PARAM_STATION_KEEPALIVE_INTERVAL);
	int64_t granted_ns = response->status < 300 ? response->expires_s * SECOND_NS : 0;

	if (ns < REFRESH_MIN_NS)
		ns = REFRESH_MIN_NS;
	return granted_ns && granted_ns / 2 < ns ? granted_ns / 2 : ns;
}

/* Returns the time until the next attempt. */
static int64_t take_response(struct sdl_process *self, struct peer_binding *binding,
			     const SipWireResponse *response)
{
	const WireMessage *m = response->message;
	bool answered_challenge = binding->answers_challenge;

	binding->answers_challenge = false;
	if (m && peer_take_challenge(&binding->digest, response) &&
	    (!answered_challenge || m->challenge[0]->stale)) {
		binding->answers_challenge = true;
		return 0;
	}
	if (!m) {
		report(self, binding, false, 0, response->error);
		return RETRY_NS;
	}
	if (m->status == 423 && m->min_expires_s > binding->expires_s) {
		binding->expires_s = m->min_expires_s;
		return 0;
	}
	report(self, binding, m->status < 300, m->status < 300 ? 0 : m->status,
	       m->status < 300 ? NULL : m->phrase);
	return m->status >= 500 ? RETRY_NS : refresh_ns(self, m);
}

bool peer_register_response(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct peer *peer = sdl_data(self);

	for (size_t i = 0; i < peer->plug->n_node; i++) {
		struct peer_binding *binding = &peer->bindings[i];

		if (!sdl_pid_equal(binding->transaction, sig->from))
			continue;
		binding->transaction = (struct sdl_pid){ 0 };
		binding->due_ns = sdl_now(self) + take_response(self, binding, sig->msg);
		peer_refresh(self);
		return true;
	}
	return false;
}
