/* Lines to peers: what the host carries, and what a fault holds back on its way out. */
#include "sdl/link/link.h"

#include <stdlib.h>
#include <string.h>

struct held {
	struct held *next;
	int64_t at;    /* INT64_MAX: until healed */
	uint32_t conn; /* of which connection with that program; 0 = of the link */
	size_t len;
	uint8_t bytes[];
};

/* Connections live and die apart from the link. */
void peer_line_drop_held(struct peer *peer)
{
	struct held **at = &peer->held_first;

	peer->held_last = NULL;
	while (*at) {
		struct held *h = *at;

		if (h->conn) {
			peer->held_last = h;
			at = &h->next;
			continue;
		}
		*at = h->next;
		free(h);
	}
}

void peer_line_free_held(struct peer *peer)
{
	while (peer->held_first) {
		struct held *h = peer->held_first;

		peer->held_first = h->next;
		free(h);
	}
	peer->held_last = NULL;
}

void peer_line_open(struct links *l, struct peer *peer)
{
	const struct sdl_config *c = &l->program->config;

	if (peer->line_open)
		return;
	peer->line_open = true;
	c->world->line_open(c->world_data, peer->node, peer->app);
}

void peer_line_close(struct links *l, struct peer *peer)
{
	const struct sdl_config *c = &l->program->config;

	if (!peer->line_open)
		return;
	peer->line_open = false;
	peer->line_up = peer->line_closed = peer->line_back = false;
	peer->acked = false; /* so that the next hello is answered, which opens the line again */
	c->world->line_close(c->world_data, peer->node, peer->app);
}

static int line_send(struct links *l, struct peer *peer, const uint8_t *frame, size_t len)
{
	const struct sdl_config *c = &l->program->config;

	return c->world->line_send(c->world_data, peer->node, peer->app, frame, len);
}

static void keep(struct links *l, struct peer *peer, uint32_t conn, const uint8_t *frame,
		 size_t len)
{
	struct held *h = malloc(sizeof *h + len);

	if (!h)
		abort();
	h->next = NULL;
	h->at = peer->cut ? INT64_MAX : l->program->now + peer->delay;
	h->conn = conn;
	h->len = len;
	memcpy(h->bytes, frame, len);
	if (peer->held_last)
		peer->held_last->next = h;
	else
		peer->held_first = h;
	peer->held_last = h;
	peer_touch(l, peer);
}

/* Keeps a frame back while the line is cut or slow. True if it did. */
static bool hold(struct links *l, struct peer *peer, const uint8_t *frame, size_t len)
{
	if (!peer->cut && !peer->delay && !peer->held_first)
		return false;
	if (peer->cut && !peer->in_service)
		peer_line_drop_held(peer); /* only the newest hello matters */
	keep(l, peer, 0, frame, len);
	return true;
}

static int conn_send(struct links *l, uint32_t conn, const uint8_t *frame, size_t len)
{
	const struct sdl_config *c = &l->program->config;

	return c->world->conn_send(c->world_data, conn, frame, len);
}

int peer_line_conn_transmit(struct links *l, struct peer *peer, uint32_t conn, const uint8_t *frame,
			    size_t len)
{
	if (!peer->delay && !peer->held_first)
		return conn_send(l, conn, frame, len);
	keep(l, peer, conn, frame, len);
	return SDL_SENT;
}

void peer_line_conn_release(struct links *l, struct peer *peer, uint32_t conn)
{
	struct held **at = &peer->held_first;

	peer->held_last = NULL;
	while (*at) {
		struct held *h = *at;

		if (h->conn != conn) {
			peer->held_last = h;
			at = &h->next;
			continue;
		}
		conn_send(l, conn, h->bytes, h->len);
		*at = h->next;
		free(h);
	}
}

void peer_line_transmit(struct links *l, struct peer *peer, const uint8_t *frame, size_t len)
{
	peer->sent = l->program->now;
	peer_await_ack(l, peer);
	if (!hold(l, peer, frame, len) && line_send(l, peer, frame, len) == SDL_SEND_FULL)
		peer_out_of_service(l, peer, LINK_REASON__LINK_QUEUE_FULL);
}

void peer_line_release_held(struct links *l, struct peer *peer)
{
	while (peer->held_first && peer->held_first->at <= l->program->now) {
		struct held *h = peer->held_first;

		peer->held_first = h->next;
		if (!peer->held_first)
			peer->held_last = NULL;
		if (h->conn)
			conn_send(l, h->conn, h->bytes, h->len);
		else if (peer->line_up)
			line_send(l, peer, h->bytes, h->len);
		free(h);
	}
}

static void line_fault(struct links *l, struct peer *peer, bool cut, int64_t delay)
{
	peer->recheck |= peer->line_closed || conns_have_held_close(l) || peer->retry_until;
	if (delay != peer->delay)
		peer->added_delay = delay > peer->delay && peer->retry_until && peer->in_service
					    ? delay - peer->delay
					    : 0;
	peer->cut = cut;
	peer->delay = delay;
	for (struct held *h = peer->held_first; h && !cut; h = h->next)
		if (h->at == INT64_MAX)
			h->at = l->program->now;
	peer_touch(l, peer);
}

/* As when the connection under it breaks: it is made anew. */
static void line_drop(struct links *l, struct peer *peer)
{
	conns_drop(l, peer->node, peer->app);
	if (!peer->line_open)
		return;
	peer_line_close(l, peer);
	if (peer->in_service)
		peer_out_of_service(l, peer, LINK_REASON__LINK_DISCONNECTED);
	if (peer->wanted)
		peer_line_open(l, peer);
}

void sdl_program_cut(struct sdl_program *p, uint8_t node, uint16_t app, bool cut)
{
	struct peer *peer = peer_get(p->links, node, app);

	line_fault(p->links, peer, cut, peer->delay);
}

void sdl_program_line_fault(struct sdl_program *p, const LinkFault *fault)
{
	struct peer *peer;

	if (fault->app == SDL_APP_OUTSIDE) {
		sockets_fault(p, fault);
		return;
	}
	peer = peer_get(p->links, (uint8_t)fault->node, (uint16_t)fault->app);
	if (fault->has_received)
		peer->cut_in = fault->received;
	if (fault->has_drop && fault->drop)
		line_drop(p->links, peer);
	else
		line_fault(p->links, peer, fault->cut, fault->delay_ns);
}

int64_t peer_line_held_until(const struct peer *peer)
{
	return peer->held_first ? peer->held_first->at : INT64_MAX;
}
