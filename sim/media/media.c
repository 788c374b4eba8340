/*
 * Media - all streams of an endpoint program.
 *
 *   quiet ---- a stream starts ----> streaming --(MediaTickTimer: a tick per stream)--+
 *     ^                                |   ^                                          |
 *     +------- the last one stops -----+   +------------------------------------------+
 *
 * One timer serves all streams. Numbers of a stream begin at (how often one was started) << 16, so
 * that a tick that was overtaken by a later start is known to be old.
 */
#include "sim/media/stream.h"

#include <stdlib.h>
#include <string.h>

#include "common/msg/address.h"
#include "sim/media/path.h"

enum { QUIET = 0, STREAMING = 1 };

/* Ticks that may be missing before the other side counts as gone. */
#define MISSED_MAX 3
/* Ticks that carry what is said. */
#define SAY_TICKS 3

struct media {
	struct stream *streams;
	uint32_t starts;
	uint32_t speeches;
	struct sim_isolation network;
	struct media_path *paths;
};

static sdl_handler on_start_reception, on_stop_reception, on_start_transmission,
	on_stop_transmission, on_say, on_tick, on_interval, on_rtp, on_peer_changed, on_digit,
	on_prompt_done, on_network, on_use;

static const struct sdl_state states[] = {
	[QUIET] = { .name = "quiet", .waits = "" },
	[STREAMING] = { .name = "streaming",
			.timer = SIG_MediaTickTimer,
			.param = PARAM_MEDIA_TICK_INTERVAL },
};

static const struct sdl_row rows[] = {
	{ SDL_ANY, SIG_MediaStartReception, on_start_reception, TO(STREAMING) },
	{ SDL_ANY, SIG_MediaStopReception, on_stop_reception, TO(QUIET) },
	{ SDL_ANY, SIG_MediaStartTransmission, on_start_transmission, TO(STREAMING) },
	{ SDL_ANY, SIG_MediaStopTransmission, on_stop_transmission, TO(QUIET) },
	{ SDL_ANY, SIG_MediaSay, on_say, 0 },
	{ QUIET, SIG_MediaTick, sdl_ignore, 0 },
	{ STREAMING, SIG_MediaTick, on_tick, 0 },
	{ STREAMING, SIG_MediaTickTimer, on_interval, 0 },
	{ SDL_ANY, SIG_MediaRtp, on_rtp, 0 },
	{ SDL_ANY, SIG_RtpPeerChanged, on_peer_changed, 0 },
	{ SDL_ANY, SIG_RtpDigit, on_digit, 0 },
	{ SDL_ANY, SIG_RtpDone, on_prompt_done, 0 },
	{ SDL_ANY, SIG_SimNetwork, on_network, 0 },
	{ SDL_ANY, SIG_MediaUseInd, on_use, 0 },
};

static struct stream *find(struct media *m, uint32_t port)
{
	struct stream *s;

	HASH_FIND(hh, m->streams, &port, sizeof(port), s);
	return s;
}

static struct stream *find_or_add(struct media *m, const struct sdl_signal *sig)
{
	const MediaStream *req = sig->msg;
	struct stream *s = find(m, req->port);

	if (!s) {
		s = calloc(1, sizeof(*s));
		if (!s)
			abort();
		s->port = req->port;
		HASH_ADD(hh, m->streams, port, sizeof(s->port), s);
	}
	s->owner = sig->from;
	s->ip = req->ip;
	s->site = (uint16_t)req->site;
	if (req->device) {
		strncpy(s->device, req->device, sizeof(s->device) - 1);
		s->device[sizeof(s->device) - 1] = '\0';
	}
	return s;
}

static void remove_stream(struct media *m, struct stream *s)
{
	HASH_DEL(m->streams, s);
	free(s->said);
	free(s->file);
	free(s->preface);
	free(s);
}

static void review_paths(struct sdl_process *self)
{
	struct media *m = sdl_data(self);

	media_paths_review(self, &m->paths, m->streams, &m->network);
}

/* Forgets a stream that does nothing any more. Returns the state that is left. */
static int drop_idle(struct sdl_process *self, struct stream *s)
{
	struct media *m = sdl_data(self);

	if (s && !s->receiving && !s->transmitting) {
		stream_rtp_close(self, s);
		remove_stream(m, s);
	}
	return m->streams ? STREAMING : QUIET;
}

/* Whether the other end is across an isolated boundary, or behind a failed media resource. Only the phones program knows the sites of
 * its streams, so it decides for both directions. */
static bool is_separated(struct sdl_process *self, const struct stream *s, uint32_t ip,
			 uint32_t port)
{
	struct media *m = sdl_data(self);
	const uint8_t here = sdl_self(self).node, there = (uint8_t)ip;
	const struct stream *other;

	if (media_paths_block(m->paths, s->port, ip, port))
		return true;
	if (!m->network.any_isolated || (there == PHONES_NODE && here != PHONES_NODE))
		return false;
	other = there == here ? find(m, port) : NULL;
	if (there == here && !other)
		return false;
	return sim_isolation_separates(&m->network, s->site ? s->site : m->network.site[here],
				       other && other->site ? other->site : m->network.site[there]);
}

static void send_tick(struct sdl_process *self, struct stream *s, bool last)
{
	MediaTick tick = MEDIA_TICK__INIT;
	/* Node numbers of endpoint programs are unique, so the node alone finds the program. */
	struct sdl_pid to = { .node = (uint8_t)s->to_ip, .type = ENDPOINT_MEDIA, .inst = 1 };

	tick.ip = s->to_ip;
	tick.port = s->to_port;
	tick.from_ip = s->ip;
	tick.from_port = s->port;
	tick.number = s->next++;
	tick.has_last = last;
	tick.last = last;
	tick.has_mixed = tick.mixed = s->rtp.live || (s->rtp.room && s->rtp.beside_ticks);
	if (s->saying) {
		s->saying--;
		tick.said = s->said;
		tick.has_speech = true;
		tick.speech = s->speech;
		tick.has_written = tick.written = s->written;
	}
	if (!s->tickless && !is_separated(self, s, s->to_ip, s->to_port))
		sdl_datagram(self, to, SIG_MediaTick, &tick);
	if (last) /* whoever is next was not meant */
		s->saying = 0;
}

static void tell_owner(struct sdl_process *self, struct stream *s, uint16_t number,
		       MediaStopReason reason)
{
	MediaStreamEvent ev = MEDIA_STREAM_EVENT__INIT;

	ev.port = s->port;
	ev.device = s->device;
	ev.from_ip = s->from_ip;
	ev.from_port = s->from_port;
	ev.has_rtp = ev.rtp = number == SIG_MediaStreamStarted &&
			      (s->rtp.present || s->rtp.live_peer) && s->rtp.to_ip == s->from_ip &&
			      s->rtp.to_port == s->from_port;
	if (number == SIG_MediaStreamStopped) {
		ev.has_reason = ev.has_received = ev.has_lost = true;
		ev.reason = reason;
		ev.received = s->received;
		ev.lost = s->lost;
	}
	sdl_send(self, s->owner, number, &ev);
}

/* The words of the other side, once. */
static void listen(struct sdl_process *self, struct stream *s, const MediaTick *tick)
{
	MediaStreamEvent ev = MEDIA_STREAM_EVENT__INIT;

	if (!tick->said || tick->speech == s->heard)
		return;
	s->heard = tick->speech;
	ev.port = s->port;
	ev.device = s->device;
	ev.from_ip = s->from_ip;
	ev.from_port = s->from_port;
	ev.said = tick->said;
	sdl_send(self, s->owner, tick->written ? SIG_MediaRead : SIG_MediaHeard, &ev);
}

static int on_start_reception(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct stream *s = find_or_add(sdl_data(self), sig);

	if (!s->receiving) {
		s->receiving = true;
		s->hearing = false;
		s->ended = s->awaited = false;
		s->silent = 0;
	}
	return STREAMING;
}

static int on_stop_reception(struct sdl_process *self, const struct sdl_signal *sig)
{
	const MediaStream *req = sig->msg;
	struct media *m = sdl_data(self);
	struct stream *s = find(m, req->port);

	if (s) {
		s->receiving = false;
		s->hearing = false;
	}
	return drop_idle(self, s);
}

static int on_start_transmission(struct sdl_process *self, const struct sdl_signal *sig)
{
	const MediaStream *req = sig->msg;
	struct media *m = sdl_data(self);
	struct stream *s = find_or_add(m, sig);
	bool same = s->to_ip == req->to_ip && s->to_port == req->to_port;

	if (s->transmitting && same)
		return STREAMING;
	if (s->transmitting)
		send_tick(self, s, true);
	if (!s->rtp.room)
		stream_rtp_close(self, s);
	s->tickless = req->rtp || (s->rtp.present && !s->rtp.probed);
	stream_rtp_cancel_probe(self, s);
	s->awaited = s->receiving && s->ended &&
		     (s->from_ip != req->to_ip || s->from_port != req->to_port);
	s->transmitting = true;
	s->silent = 0;
	s->to_ip = req->to_ip;
	s->to_port = req->to_port;
	s->next = ++m->starts << 16;
	review_paths(self);
	send_tick(self, s, false);
	return STREAMING;
}

static int on_stop_transmission(struct sdl_process *self, const struct sdl_signal *sig)
{
	const MediaStream *req = sig->msg;
	struct media *m = sdl_data(self);
	struct stream *s = find(m, req->port);

	if (s && s->transmitting) {
		if (!req->silently)
			send_tick(self, s, true);
		s->transmitting = false;
		review_paths(self);
		if (!s->rtp.room)
			stream_rtp_close(self, s);
	}
	return drop_idle(self, s);
}

static void replace(char **text, const char *by)
{
	free(*text);
	*text = by ? strdup(by) : NULL;
	if (by && !*text)
		abort();
}

static int on_say(struct sdl_process *self, const struct sdl_signal *sig)
{
	const MediaStream *req = sig->msg;
	struct media *m = sdl_data(self);
	struct stream *s = find(m, req->port);

	if (!s || !s->transmitting)
		return sdl_state(self);
	replace(&s->said, req->said ? req->said : "");
	replace(&s->file, req->file);
	replace(&s->preface, req->preface);
	s->written = req->written;
	s->speech = ++m->speeches;
	s->saying = SAY_TICKS;
	stream_rtp_say(self, s);
	send_tick(self, s, false);
	return sdl_state(self);
}

static bool not_newer(uint32_t number, uint32_t than)
{
	return (int32_t)(number - than) <= 0;
}

/* The first tick of a sender. */
static void hear(struct sdl_process *self, struct stream *s, const MediaTick *tick)
{
	s->hearing = true;
	s->ticking = s->ended = s->awaited = false;
	s->from_ip = tick->from_ip;
	s->from_port = tick->from_port;
	s->received = 0;
	s->lost = 0;
	s->heard = 0;
	s->newest = tick->number - 1;
	tell_owner(self, s, SIG_MediaStreamStarted, MEDIA_STOP_REASON__MEDIA_LAST_TICK);
}

static void hear_end(struct sdl_process *self, struct stream *s)
{
	s->hearing = false;
	s->ended = true;
	tell_owner(self, s, SIG_MediaStreamStopped, MEDIA_STOP_REASON__MEDIA_LAST_TICK);
}

/* An earlier call's peer can still be sending. A simulated peer displaces it with its next tick, but
 * one that sends RTP is reported only once. */
static bool is_stray(const struct stream *s, const MediaTick *tick)
{
	return s->transmitting && s->tickless && s->rtp.present &&
	       (tick->from_ip != s->to_ip || tick->from_port != s->to_port);
}

static int on_tick(struct sdl_process *self, const struct sdl_signal *sig)
{
	const MediaTick *tick = sig->msg;
	struct stream *s = find(sdl_data(self), tick->port);
	bool same;

	if (!s || !s->receiving || is_stray(s, tick) ||
	    is_separated(self, s, tick->from_ip, tick->from_port))
		return STREAMING;
	same = tick->from_ip == s->from_ip && tick->from_port == s->from_port;
	if (same && (s->hearing || s->ended) && not_newer(tick->number, s->newest))
		return STREAMING;
	if (tick->last && !(same && s->hearing))
		return STREAMING; /* the end of what was never heard, or is replaced already */
	if (s->rtp.probed && tick->from_ip == s->rtp.to_ip)
		s->rtp.present = false;
	if (!same || !s->hearing)
		hear(self, s, tick);
	else if (tick->number >> 16 != s->newest >> 16)
		s->newest = tick->number - 1; /* started anew: nothing is missing in between */
	if (!s->ticking) {
		s->ticking = true;
		stream_rtp_cancel_probe(self, s);
		/* The peer ignores a request for RTP that comes before it transmits. */
		if (s->rtp.live && s->transmitting)
			send_tick(self, s, false);
	}
	s->lost += tick->number - s->newest - 1;
	s->newest = tick->number;
	s->received++;
	s->silent = 0;
	listen(self, s, tick);
	if (stream_rtp_follow(self, s, tick))
		tell_owner(self, s, SIG_MediaStreamStarted, MEDIA_STOP_REASON__MEDIA_LAST_TICK);
	if (tick->last && !(s->rtp.live && s->rtp.present))
		hear_end(self, s);
	return STREAMING;
}

/* The other side may have ended before it was heard at all: whoever has both directions open misses
 * it, too. */
static bool is_silent(const struct stream *s)
{
	if (s->rtp.present)
		return false;
	return s->hearing || (s->receiving && s->transmitting && (!s->ended || s->awaited));
}

static int on_interval(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct media *m = sdl_data(self);
	struct stream *s, *next;

	(void)sig;
	HASH_ITER (hh, m->streams, s, next) {
		if (s->transmitting)
			send_tick(self, s, false);
		if (is_silent(s) && ++s->silent == MISSED_MAX + 1) {
			s->hearing = s->awaited = false;
			s->ended = true;
			tell_owner(self, s, SIG_MediaStreamStopped,
				   MEDIA_STOP_REASON__MEDIA_SILENCE);
		}
	}
	return STREAMING | SDL_REENTER;
}

static int on_rtp(struct sdl_process *self, const struct sdl_signal *sig)
{
	const MediaStream *req = sig->msg;
	struct stream *s = find(sdl_data(self), req->port);

	if (s)
		stream_rtp_set(self, s, req);
	if (s && s->transmitting && (s->rtp.room || s->rtp.live) && s->rtp.beside_ticks)
		send_tick(self, s, false);
	return sdl_state(self);
}

static int on_peer_changed(struct sdl_process *self, const struct sdl_signal *sig)
{
	const RtpPeerChanged *change = sig->msg;
	struct stream *s = find(sdl_data(self), change->port);
	MediaTick first = MEDIA_TICK__INIT;

	first.from_ip = change->from_ip;
	first.from_port = change->from_port;
	if (s && stream_rtp_changed(self, s, change))
		hear(self, s, &first);
	/* The audio that followed the last tick has ended. */
	if (s && s->rtp.live && s->rtp.beside_ticks && s->rtp.present && !s->rtp.audible) {
		s->rtp.present = false;
		if (s->hearing)
			hear_end(self, s);
	}
	return sdl_state(self);
}

static int on_digit(struct sdl_process *self, const struct sdl_signal *sig)
{
	const struct stream *s = find(sdl_data(self), ((const RtpDigit *)sig->msg)->port);

	if (s && s->receiving)
		sdl_forward(self, s->owner, sig);
	return sdl_state(self);
}

static int on_prompt_done(struct sdl_process *self, const struct sdl_signal *sig)
{
	const struct stream *s = find(sdl_data(self), ((const RtpDone *)sig->msg)->port);

	if (s)
		sdl_forward(self, s->owner, sig);
	return sdl_state(self);
}

static int on_network(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct media *m = sdl_data(self);

	sim_isolation_read(&m->network, sig->msg);
	review_paths(self);
	return sdl_state(self);
}

static int on_use(struct sdl_process *self, const struct sdl_signal *sig)
{
	if (((const MediaUse *)sig->msg)->resource)
		media_paths_set(&((struct media *)sdl_data(self))->paths, sig);
	else if (((const MediaUse *)sig->msg)->has_relayed)
		media_paths_idle(((struct media *)sdl_data(self))->paths, sig->msg);
	review_paths(self);
	return sdl_state(self);
}

static int start(struct sdl_process *self)
{
	sdl_label(self, "media");
	return QUIET;
}

static void stop(struct sdl_process *self)
{
	struct media *m = sdl_data(self);
	struct stream *s, *next;

	HASH_ITER (hh, m->streams, s, next)
		remove_stream(m, s);
	media_paths_free(m->paths);
}

const struct sdl_type sim_media = {
	.name = "Media",
	.number = ENDPOINT_MEDIA,
	.at_start = true,
	.size = sizeof(struct media),
	.states = states,
	.states_n = sizeof(states) / sizeof(states[0]),
	.rows = rows,
	.rows_n = sizeof(rows) / sizeof(rows[0]),
	.start = start,
	.stop = stop,
};
