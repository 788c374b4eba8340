#include "sim/verb/outside_peer.h"

#include <arpa/inet.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "common/base/shell_text.h"
#include "common/base/srst.h"
#include "common/db/db_sip.h"
#include "sim/state/state.h"
#include "sim/host/fault/outside_cut.h"
#include "sim/media/media.h"
#include "sim/topology/trunk_place.h"
#include "sim/verb/device_number.h"

/* ---- names ---------------------------------------------------------------------------------- */

/* Reads IP or IP:PORT. */
static bool parse_address(const char *text, struct sdl_address *address)
{
	const size_t n = strcspn(text, ":");
	unsigned long port = 0;
	char ip[INET_ADDRSTRLEN];
	struct in_addr in;

	if (n >= sizeof(ip))
		return false;
	snprintf(ip, sizeof(ip), "%.*s", (int)n, text);
	if (text[n] == ':') {
		text += n + 1;
		port = strtoul(text, NULL, 10);
		if (!port || port > UINT16_MAX || strspn(text, "0123456789") != strlen(text))
			return false;
	}
	if (inet_pton(AF_INET, ip, &in) != 1)
		return false;
	*address = (struct sdl_address){ ntohl(in.s_addr), (uint16_t)port };
	return address->ip != 0;
}

/* The peer's usual spelling, or NULL if the text names none. */
static const char *peer_name(const struct sim_topology *t, const char *text)
{
	const struct db_trunk *trunk = sim_topology_trunk(t, text);
	const struct sim_device *device;
	struct sdl_address address;
	struct sim_error ambiguous;

	if (sim_topology_node(t, text) > 0 || !strcmp(text, "phones"))
		return NULL;
	if (sim_gateway_named(t, text))
		return sim_gateway_named(t, text);
	if (!strcmp(text, SIM_OUTSIDE) || parse_address(text, &address))
		return text;
	if (trunk)
		return trunk->name;
	if (sim_phone_resolve(t, NULL, &text, &ambiguous) < 0)
		return NULL;
	device = sim_topology_device(t, text);
	return device && device->outside ? text : NULL;
}

bool sim_is_outside_peer(const struct sim_topology *topology, const char *text)
{
	return peer_name(topology, text) != NULL;
}

bool sim_names_outside_peer(const struct sim_call *call)
{
	const struct sim_topology *t = sim_host_options(call->host)->topology;

	return sim_is_outside_peer(t, call->args[0]) || sim_is_outside_peer(t, call->args[1]);
}

/* ---- addresses ------------------------------------------------------------------------------ */

/* The addresses of all devices are visited twice: first to collect those of the peer, and then to see
 * which IP addresses it shares with another device. */
struct search {
	struct sim_outside_peer *peer;
	bool collected;
	bool shared[SIM_PEER_ADDRESSES];
};

static void visit(struct search *s, const char *device, struct sdl_address address)
{
	struct sim_outside_peer *peer = s->peer;
	const bool own = !strcasecmp(device, peer->name);

	if (!s->collected && own && peer->addresses_n < SIM_PEER_ADDRESSES)
		peer->addresses[peer->addresses_n++] = address;
	for (size_t i = 0; s->collected && !own && i < peer->addresses_n; i++)
		s->shared[i] = s->shared[i] || peer->addresses[i].ip == address.ip;
}

static void visit_trunks(struct search *s, const struct sim_host *host)
{
	const struct sim_topology *t = sim_host_options(host)->topology;
	const uint8_t cluster =
		sim_host_is_virtual(host) ? 1 : (uint8_t)sim_host_options(host)->cluster;

	for (size_t i = 0; i < t->sip_trunks_n; i++)
		for (size_t k = 0; k < t->sip_trunks[i].destinations_n; k++) {
			const struct db_destination *d = &t->sip_trunks[i].destinations[k];
			const unsigned node = db_cluster_host(d->address);
			struct sdl_address address = { sim_media_ip(cluster, (uint8_t)node), 0 };

			if (node || parse_address(d->address, &address))
				visit(s, t->sip_trunks[i].name,
				      (struct sdl_address){ address.ip, (uint16_t)d->port });
		}
}

static void visit_phones(struct search *s, struct sim_host *host)
{
	struct cluster_state *state = state_new(host);
	struct sdl_address address;

	for (struct state_program *p = state->programs; p; p = p->next)
		if (p->app == SDL_APP_CALLMANAGER && p->state == SIM_READY)
			state_look(state, p, SIM_DOOR_ABOUT, ROLE_BINDING, NULL);
	STATE_EACH (binding, state, NULL, ROLE_BINDING)
		for (const struct state_item *c = binding->details->items; c; c = c->next)
			if (parse_address(c->address, &address))
				visit(s, binding->label, address);
	state_destroy(&state);
}

/* A device's RTP and new connections use other ports, so the port counts only on a shared address. */
void sim_outside_peer_locate(struct sim_host *host, struct sim_outside_peer *peer)
{
	struct search s = { .peer = peer };

	for (int pass = 0; pass < 2; pass++, s.collected = true) {
		visit_trunks(&s, host);
		visit_phones(&s, host);
	}
	for (size_t i = 0; i < peer->addresses_n; i++)
		if (!s.shared[i])
			peer->addresses[i].port = 0;
}

static int find_device(struct sim_call *call, struct sim_outside_peer *peer)
{
	sim_outside_peer_locate(call->host, peer);
	if (peer->addresses_n)
		return 0;
	return sim_fail(
		call->err, SIM_USAGE,
		"cut: %s has no known address ('rehome why %s' shows its state); give an IP "
		"address, or '" SIM_OUTSIDE "' for all outside peers",
		peer->name, SHELL_ARGUMENTS(peer->name));
}

static int find_addresses(struct sim_call *call, struct sim_outside_peer *peer)
{
	if (!peer->gateway && strcmp(peer->name, SIM_OUTSIDE) != 0 &&
	    !parse_address(peer->name, peer->addresses))
		return find_device(call, peer);
	peer->addresses_n = 1;
	return 0;
}

/* ---- commands ------------------------------------------------------------------------------- */

struct sides {
	struct sim_outside_peer peer;
	bool peer_is_first;
	struct sim_program *programs[SIM_PROGRAMS_MAX]; /* those that can have sockets */
	int programs_n;
};

static int read_sides(struct sim_call *call, struct sides *s)
{
	const struct sim_topology *t = sim_host_options(call->host)->topology;
	const char *first = peer_name(t, call->args[0]), *second = peer_name(t, call->args[1]);
	int n;

	*s = (struct sides){ .peer_is_first = first != NULL };
	if (first && second)
		return sim_fail(call->err, SIM_USAGE,
				"%s: traffic between two outside peers does not pass through the "
				"cluster; make one side a node or a program",
				call->verb->name);
	snprintf(s->peer.name, sizeof(s->peer.name), "%s", first ? first : second);
	s->peer.gateway = sim_gateway_named(t, s->peer.name) != NULL;
	n = sim_host_target(call->host, call->args[s->peer_is_first], s->programs, call->err);
	for (int i = 0; i < n; i++) {
		struct sim_program *p = s->programs[i];

		/* The cut of a dead CallManager can still hold back its closes. */
		if ((p->state != SIM_DOWN || call->verb->run == sim_do_heal) &&
		    (p->app == SDL_APP_CALLMANAGER ||
		     (p->node > SDL_NODES_MAX && !s->peer.gateway)) &&
		    !srst_is_router(p->node))
			s->programs[s->programs_n++] = p;
	}
	return n < 0 ? -1 : 0;
}

int sim_cut_outside_peer(struct sim_call *call)
{
	const bool one_way = call->args[2] != NULL;
	struct sides s;

	if (read_sides(call, &s) < 0 || find_addresses(call, &s.peer) < 0)
		return -1;
	if (!s.programs_n)
		call->ignored = "no running program there exchanges SIP or RTP with outside peers";
	for (int i = 0; i < s.programs_n; i++)
		for (int received = 0; received < 2; received++)
			if ((!one_way || received == s.peer_is_first) &&
			    sim_host_cut_outside(call->host, s.programs[i], &s.peer, received,
						 call->err) < 0)
				return -1;
	return 0;
}

int sim_heal_outside_peer(struct sim_call *call)
{
	struct sides s;

	if (read_sides(call, &s) < 0)
		return -1;
	for (int i = 0; i < s.programs_n; i++) {
		if (sim_host_heal_outside(call->host, s.programs[i], s.peer.name, call->err) < 0)
			return -1;
		if (sim_host_is_cut_outside(call->host, s.programs[i], SIM_OUTSIDE))
			call->ignored = "all outside peers are cut; heal '" SIM_OUTSIDE "'";
	}
	return 0;
}
