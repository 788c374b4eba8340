#include "sim/media/path.h"

#include <stdlib.h>
#include <utlist.h>

#include "common/base/cause.h"
#include "common/base/checked.h"
#include "common/msg/address.h"
#include "common/msg/clone.h"
#include "sdl/socket.h"

static void drop(struct media_path **paths, struct media_path *p)
{
	LL_DELETE(*paths, p);
	free(p->is);
	free(p);
}

void media_paths_set(struct media_path **paths, const struct sdl_signal *sig)
{
	const MediaUse *use = sig->msg;
	struct media_path *p = *paths;
	bool blocked = use->blocked;

	while (p && (p->is->id != use->id || p->is->type != use->type))
		p = p->next;
	if (!p) {
		p = checked_calloc(1, sizeof(*p));
		LL_PREPEND(*paths, p);
	} else if (!use->has_blocked) {
		blocked = p->is->blocked;
	}
	p->changed = p->is && (p->is->port != use->port || p->is->peer_port != use->peer_port);
	free(p->is);
	p->is = msg_clone(use);
	p->is->blocked = blocked;
	p->resource = sig->from;
	if (use->has_blocked && !blocked) /* the engine keeps only the others */
		drop(paths, p);
}

void media_paths_idle(struct media_path *paths, const MediaUse *relay)
{
	for (struct media_path *p = paths; p; p = p->next)
		if (p->is->port == relay->peer_port || p->is->peer_port == relay->peer_port ||
		    p->is->port == relay->port || p->is->peer_port == relay->port)
			p->is->relayed = false;
}

static bool joins(const MediaUse *u, uint32_t port, uint32_t to_ip, uint32_t to_port)
{
	return (port == u->port && to_ip == u->peer_ip && to_port == u->peer_port) ||
	       (port == u->peer_port && to_ip == u->ip && to_port == u->port);
}

bool media_paths_block(const struct media_path *paths, uint32_t port, uint32_t to_ip,
		       uint32_t to_port)
{
	while (paths && !(paths->is->blocked && joins(paths->is, port, to_ip, to_port)))
		paths = paths->next;
	return paths;
}

/* Notes whether the end at that port, if it is one of this program's, transmits along the path. */
static bool is_cut_off(const MediaUse *u, uint32_t port, const struct stream *streams,
		       const struct sim_isolation *network, bool *flows)
{
	const struct stream *s;

	HASH_FIND(hh, streams, &port, sizeof(port), s);
	if (!s || !s->transmitting || !joins(u, port, s->to_ip, s->to_port))
		return false;
	*flows = true;
	return sim_isolation_separates(network, u->resource->site, s->site);
}

/* Whether that end is an application that the WAN separates from the resource. The site of an outside
 * peer is not known here. */
static bool is_remote(struct sdl_process *self, const MediaUse *u, uint32_t ip,
		      const struct sim_isolation *network)
{
	const uint32_t own = sdl_loopback_address(self, sdl_self(self).node, 0).ip;

	return ip != own && sim_media_is_simulated(own, ip) &&
	       sim_isolation_separates(network, u->resource->site, network->site[(uint8_t)ip]);
}

static void note_silence(struct sdl_process *self, const MediaUse *u)
{
	CallNote note = CALL_NOTE__INIT;

	note.kind = u->resource->off ? NOTED(RESOURCE_OFF) : NOTED(RESOURCE_CUT_OFF);
	note.has_gci = note.has_value = note.has_node = true;
	note.gci = u->gci;
	note.group = u->resource->name;
	note.value = u->type;
	note.node = u->resource->host;
	note.has_cause = !u->resource->capacity;
	note.cause = CAUSE_CALL_RESOURCESNAVAIL;
	sdl_note_call(self, &note);
}

void media_paths_review(struct sdl_process *self, struct media_path **paths,
			const struct stream *streams, const struct sim_isolation *network)
{
	struct media_path *p, *next;

	LL_FOREACH_SAFE(*paths, p, next)
	{
		bool flows = p->is->relayed, blocked = p->is->resource->off;
		MediaUse m = *p->is;

		blocked |= is_remote(self, &m, m.ip, network) ||
			   is_remote(self, &m, m.peer_ip, network);
		/* An MTP is also held while a call rings or is on hold. */
		blocked &= m.port || m.type == MEDIA_TYPE__MEDIA_BRIDGE ||
			   m.type == MEDIA_TYPE__MEDIA_MUSIC;
		blocked |= is_cut_off(&m, m.port, streams, network, &flows);
		blocked |= is_cut_off(&m, m.peer_port, streams, network, &flows);
		m.resource = NULL;
		if (m.streams && m.kept && !flows) {
			m.streams = 0;
			sdl_send(self, p->resource, SIG_MediaUseInd, &m);
		}
		m.has_blocked = true;
		m.blocked = blocked && m.streams;
		if (m.blocked && !p->is->blocked)
			note_silence(self, p->is);
		if (m.blocked != p->is->blocked || (m.blocked && p->changed))
			sdl_send(self, sdl_local(self, ENDPOINT_RTP), SIG_MediaUseInd, &m);
		p->is->blocked = m.blocked;
		p->changed = false;
		if (!m.streams)
			drop(paths, p);
	}
}

void media_paths_free(struct media_path *paths)
{
	while (paths)
		drop(&paths, paths);
}
