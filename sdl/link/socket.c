/* Raw sockets between a program and its host: recording, and cuts.
 *
 * A cut drops datagrams. It holds back the traffic of a connection until it is
 * healed, as TCP's retransmissions would. */
#include "sdl/link/socket.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <utlist.h>

#include "common/msg/messages.h"
#include "sdl/core/core.h"

#define HELD_MAX ((size_t)4 * 1024 * 1024)
/* The host leaves input in the kernel while this many signals wait. */
#define QUEUED_MAX 1000

struct socket_cut {
	struct socket_cut *next;
	struct sdl_address peer; /* 0 matches any IP address or port */
	bool received;
	uint32_t owner; /* LinkFault.node: equal cuts of different owners end separately */
};

enum { HELD_CLOSE = SIG_NONE };

struct socket_held {
	struct socket_held *prev, *next;
	uint16_t number; /* SocketSend, a signal for the owner, or HELD_CLOSE */
	struct sdl_pid owner;
	struct sdl_flow flow;
	size_t len;
	uint8_t bytes[];
};

char *sdl_address_text(struct sdl_address a, char text[SDL_ADDRESS_SIZE])
{
	snprintf(text, SDL_ADDRESS_SIZE, "%u.%u.%u.%u:%u", a.ip >> 24, a.ip >> 16 & 255,
		 a.ip >> 8 & 255, a.ip & 255, a.port);
	if (!a.port)
		text[strlen(text) - 2] = '\0';
	return text;
}

struct sdl_flow sdl_flow_of(const SocketEvent *e)
{
	return (struct sdl_flow){ .socket = e->socket,
				  .tcp = e->tcp,
				  .local = { e->local_ip, (uint16_t)e->local_port },
				  .remote = { e->remote_ip, (uint16_t)e->remote_port } };
}

void sdl_flow_to_event(const struct sdl_flow *flow, SocketEvent *e)
{
	*e = (SocketEvent)SOCKET_EVENT__INIT;
	e->socket = flow->socket;
	e->tcp = flow->tcp;
	e->local_ip = flow->local.ip;
	e->local_port = flow->local.port;
	e->remote_ip = flow->remote.ip;
	e->remote_port = flow->remote.port;
}

static struct sdl_pid pid_of(const struct sdl_flow *flow)
{
	return (struct sdl_pid){ .app = SDL_APP_OUTSIDE, .type = 1, .inst = flow->socket };
}

/* Packs into the program's scratch buffer. The bytes of a SocketDown are its text. */
static struct sdl_envelope pack(struct sdl_program *p, uint16_t number, const struct sdl_flow *flow,
				const void *bytes, size_t len)
{
	struct sdl_envelope e = { .number = number, .bytes = p->scratch };
	SocketEvent event;

	sdl_flow_to_event(flow, &event);
	if (number == SIG_SocketDown) {
		event.text = len ? (char *)(uintptr_t)bytes : NULL;
	} else {
		event.has_bytes = len > 0;
		event.bytes = (ProtobufCBinaryData){ len, (uint8_t *)(uintptr_t)bytes };
	}
	e.len = (uint32_t)sdl_pack(number, &event, p->scratch, SDL_SIGNAL_MAX);
	return e;
}

static void carry_out(struct sdl_program *p, uint16_t number, struct sdl_pid owner,
		      const struct sdl_flow *flow, const void *bytes, size_t len)
{
	struct sdl_envelope e;

	if (number == SIG_SocketSend) {
		p->config.world->socket_send(p->config.world_data, flow, bytes, len);
	} else if (number == HELD_CLOSE) {
		p->config.world->socket_close(p->config.world_data, flow->socket);
	} else {
		e = pack(p, number, flow, bytes, len);
		e.to = owner;
		e.tag.origin = e.from = pid_of(flow);
		e.tag.seq = ++p->triggers;
		e.tag.ip = flow->remote.ip;
		program_enqueue(p, &e, 0);
	}
}

/* ---- cuts ----------------------------------------------------------------------------------- */

static bool covers(struct sdl_address pattern, struct sdl_address a)
{
	return (!pattern.ip || pattern.ip == a.ip) && (!pattern.port || pattern.port == a.port);
}

static bool is_cut(const struct sockets *s, uint16_t number, const struct sdl_flow *flow)
{
	const bool received = number != SIG_SocketSend && number != HELD_CLOSE;

	for (const struct socket_cut *c = s->cuts; c && flow->remote.port; c = c->next)
		if (c->received == received && covers(c->peer, flow->remote))
			return true;
	return false;
}

static void hold(struct sockets *s, uint16_t number, struct sdl_pid owner,
		 const struct sdl_flow *flow, const void *bytes, size_t len)
{
	struct socket_held *h = malloc(sizeof(*h) + len);

	if (!h)
		abort();
	*h = (struct socket_held){ .number = number, .owner = owner, .flow = *flow, .len = len };
	if (len)
		memcpy(h->bytes, bytes, len);
	s->held_bytes += sizeof(*h) + len;
	DL_APPEND(s->held, h);
}

static void pass(struct sdl_program *p, uint16_t number, struct sdl_pid owner,
		 const struct sdl_flow *flow, const void *bytes, size_t len)
{
	struct sockets *s = &p->sockets;

	if (!is_cut(s, number, flow))
		carry_out(p, number, owner, flow, bytes, len);
	else if (flow->tcp && (s->held_bytes < HELD_MAX || number == SIG_SocketDown))
		hold(s, number, owner, flow, bytes, len);
	else if (flow->tcp)
		p->config.world->socket_reset(p->config.world_data, flow->socket);
}

static void release(struct sdl_program *p)
{
	struct sockets *s = &p->sockets;
	struct socket_held *all = s->held, *next;

	/* Carrying one out can add to the list. */
	s->held = NULL;
	for (struct socket_held *h = all; h; h = next) {
		next = h->next;
		if (is_cut(s, h->number, &h->flow)) {
			DL_APPEND(s->held, h);
			continue;
		}
		s->held_bytes -= sizeof(*h) + h->len;
		carry_out(p, h->number, h->owner, &h->flow, h->bytes, h->len);
		free(h);
	}
}

static bool same_cut(const struct socket_cut *a, const struct socket_cut *b)
{
	return a->received == b->received && a->owner == b->owner &&
	       sdl_address_equal(a->peer, b->peer);
}

static void set_cut(struct sockets *s, const struct socket_cut *model, bool cut)
{
	struct socket_cut **at = &s->cuts, *c;

	while ((c = *at) && !same_cut(c, model))
		at = &c->next;
	if (c && !cut) {
		*at = c->next;
		free(c);
	} else if (!c && cut) {
		*at = malloc(sizeof(**at));
		if (!*at)
			abort();
		**at = *model;
	}
}

void sockets_fault(struct sdl_program *p, const LinkFault *fault)
{
	struct socket_cut model = { .peer = { fault->ip, (uint16_t)fault->port },
				    .owner = fault->node };

	if (!fault->has_cut)
		return;
	for (int received = 0; received < 2; received++) {
		model.received = received;
		if (!fault->has_received || received == !!fault->received)
			set_cut(&p->sockets, &model, fault->cut);
	}
	release(p);
}

void sockets_free(struct sockets *s)
{
	for (struct socket_cut *c = s->cuts, *next; c; c = next) {
		next = c->next;
		free(c);
	}
	for (struct socket_held *h = s->held, *next; h; h = next) {
		next = h->next;
		free(h);
	}
	roster_free(&s->configured);
}

/* ---- addresses ------------------------------------------------------------------------------ */

static struct sdl_address address_in(const struct sdl_program *p,
				     const struct public_addresses *list, uint8_t node,
				     uint16_t port)
{
	const struct public_address a =
		public_address_of(list, p->config.cluster ? p->config.cluster : 1, node, port);

	return (struct sdl_address){ a.ip, a.port };
}

struct sdl_address sdl_public_address(const struct sdl_process *self, uint8_t node, uint16_t port)
{
	return address_in(self->type->program, &self->type->program->params.listen, node, port);
}

struct sdl_address sdl_loopback_address(const struct sdl_process *self, uint8_t node, uint16_t port)
{
	return address_in(self->type->program, &(struct public_addresses){ 0 }, node, port);
}

bool sdl_shares_network(const struct sdl_process *self)
{
	return self->type->program->config.real_time;
}

const char *sdl_address_refusal(const struct sdl_process *self, uint32_t ip)
{
	if (ip_is_loopback(ip))
		return NULL;
	if (!ip_is_unicast(ip))
		return "not the address of one machine";
	if (!self->type->program->params.listen.n)
		return "outside 127.0.0.0/8; to allow it, start the cluster with --listen ADDRESS";
	return NULL;
}

static const char not_allowed[] = "blocked until you allow it";

const char *sdl_destination_refusal(const struct sdl_process *self, struct sdl_address destination)
{
	const struct public_address to = { destination.ip, destination.port };
	const char *reason = sdl_address_refusal(self, to.ip);

	if (reason || ip_is_loopback(to.ip))
		return reason;
	return allow_list_covers(&self->type->program->params.allowed, to) ? NULL : not_allowed;
}

void sdl_destination_allow(struct sdl_process *self, struct sdl_address destination)
{
	allow_list_add(&self->type->program->params.allowed,
		       (struct public_address){ destination.ip, destination.port });
}

static struct roster_key key_of_ip(const void *row)
{
	return (struct roster_key){ row, sizeof(uint32_t) };
}

static const struct roster_kind by_ip = { sizeof(uint32_t), key_of_ip };

void sdl_destination_note(const struct sdl_process *self, uint32_t ip)
{
	struct sdl_program *p = self->type->program;

	/* A peer may hand the cluster's own media addresses back to it. */
	if (!ip_is_unicast(ip) || public_addresses_allow(&p->params.listen, ip))
		return;
	if (!roster_find(&by_ip, &p->sockets.configured, &ip, sizeof(ip)))
		roster_add(&by_ip, &p->sockets.configured, &ip);
}

/* One alarm for each address, not one for each packet. It is recorded for RTP too. */
static void raise_refused(struct sdl_program *p, struct sdl_address a, const char *reason)
{
	struct sockets *s = &p->sockets;
	const size_t kept = sizeof(s->refused) / sizeof(s->refused[0]);
	const bool unrecorded = p->unrecorded;
	char ip[SDL_ADDRESS_SIZE], port[8];
	const struct alarm_param params[] = {
		{ "IPAddress", ip },
		{ "Port", port },
		{ "Reason", reason },
	};

	for (size_t i = 0; i < kept && i < s->refused_n; i++)
		if (s->refused[i] == a.ip)
			return;
	s->refused[s->refused_n++ % kept] = a.ip;
	sdl_address_text((struct sdl_address){ a.ip, 0 }, ip);
	snprintf(port, sizeof(port), "%u", a.port);
	p->unrecorded = false;
	program_alarm(p, ALARM_OutsideAddressRefused, params, sizeof(params) / sizeof(params[0]));
	p->unrecorded = unrecorded;
}

static const char *check_peer(struct sdl_process *self, struct sdl_address peer)
{
	const char *reason = sdl_address_refusal(self, peer.ip);

	if (reason)
		raise_refused(self->type->program, peer, reason);
	return reason;
}

bool sdl_may_follow(struct sdl_process *self, uint32_t peer_ip, struct sdl_address named)
{
	struct sdl_program *p = self->type->program;

	if (named.ip == peer_ip || allow_list_has_host(&p->params.allowed, named.ip))
		return true;
	if (!roster_find(&by_ip, &p->sockets.configured, &named.ip, sizeof(named.ip)))
		return true;
	raise_refused(p, named, "a trunk's destination, blocked until 'rehome allow' names it");
	return false;
}

static const char *check_local(struct sdl_program *p, struct sdl_address local)
{
	const char *reason = "outside 127.0.0.0/8, and not an address given with --listen";

	if (public_addresses_allow(&p->params.listen, local.ip))
		return NULL;
	raise_refused(p, local, reason);
	return reason;
}

/* ---- for handlers --------------------------------------------------------------------------- */

struct sdl_flow sdl_socket_open(struct sdl_process *self, enum sdl_socket_kind kind,
				struct sdl_address local, struct sdl_address remote)
{
	struct sdl_program *p = self->type->program;
	/* A replay does not run unrecorded processes, so they must not change the others' numbers. */
	const bool apart = self->type->def->unrecorded;
	const struct sdl_flow flow = { .socket = 2 * ++p->sockets.opened[apart] + apart,
				       .tcp = kind != SDL_SOCKET_UDP,
				       .local = local,
				       .remote = remote };
	const char *refusal = check_local(p, local);

	if (!refusal && kind == SDL_SOCKET_TCP)
		refusal = check_peer(self, remote);
	if (!refusal)
		p->config.world->socket_open(p->config.world_data, self->pid, kind, &flow);
	else if (!p->config.repeated) /* a replay takes the signal from the record */
		carry_out(p, SIG_SocketDown, self->pid, &flow, refusal, strlen(refusal) + 1);
	return flow;
}

void sdl_socket_send(struct sdl_process *self, const struct sdl_flow *flow, const void *bytes,
		     size_t len)
{
	struct sdl_program *p = self->type->program;
	struct sdl_envelope e;
	bool lost;

	if (len > SDL_SOCKET_DATA_MAX) {
		program_note_text(p, SDL_REC_MALFORMED, self->pid,
				  "too long for a socket: not sent");
		return;
	}
	lost = check_peer(self, flow->remote) ||
	       (!flow->tcp && is_cut(&p->sockets, SIG_SocketSend, flow));
	if (!p->unrecorded) {
		e = pack(p, SIG_SocketSend, flow, bytes, len);
		e.to = pid_of(flow);
		e.from = self->pid;
		e.tag = p->tag;
		program_note_envelope(p, lost ? SDL_REC_LOST : SDL_REC_OUT, &e, 0);
	}
	if (!lost)
		pass(p, SIG_SocketSend, self->pid, flow, bytes, len);
}

/* The close follows whatever of the connection is held back. */
void sdl_socket_close(struct sdl_process *self, uint32_t socket)
{
	struct sdl_program *p = self->type->program;

	for (const struct socket_held *h = p->sockets.held; h; h = h->next)
		if (h->flow.socket == socket) {
			hold(&p->sockets, HELD_CLOSE, self->pid, &h->flow, NULL, 0);
			return;
		}
	p->config.world->socket_close(p->config.world_data, socket);
}

/* ---- for hosts ------------------------------------------------------------------------------ */

void sdl_program_socket(struct sdl_program *p, struct sdl_pid owner, uint16_t number,
			const struct sdl_flow *flow, const void *bytes, size_t len)
{
	pass(p, number, owner, flow, bytes, len);
}

bool sdl_program_takes_input(const struct sdl_program *p)
{
	return p->queues[SIGNAL_NORMAL].length < QUEUED_MAX;
}
