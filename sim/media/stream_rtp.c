/* Keeps a stream of the RTP engine in step with a stream of Media. */
#include "sim/media/stream.h"

#include "common/msg/address.h"

/* Between two simulated ends. */
enum { MIXED_EVENT_PAYLOAD = 101 };

static struct sdl_address own_address(const struct stream *s)
{
	return (struct sdl_address){ s->ip, (uint16_t)s->port };
}

static bool is_open_to(const struct stream *s, uint32_t ip, uint32_t port)
{
	return s->rtp.open && s->rtp.to_ip == ip && s->rtp.to_port == port;
}

static void open_to(struct sdl_process *self, struct stream *s, const MediaStream *req)
{
	const bool same = is_open_to(s, req->to_ip, req->to_port);
	const bool probed = req->probe || (same && s->rtp.probed);
	const bool simulated = !req->rtp && !probed && sim_media_is_simulated(s->ip, req->to_ip);
	struct sim_rtp_stream stream = {
		.own = own_address(s),
		.peer = { req->to_ip, (uint16_t)req->to_port },
		.codec = req->codec,
		.event_payload = req->event_payload,
		.send = true,
		.tone_hz = sdl_self(self).app == SDL_APP_PHONES ? SIM_MEDIA_TONE_HZ : 0,
		.room = req->has_room ? req->room : s->rtp.room,
		/* Other peers have been given our loopback address. */
		.simulated = req->rtp || !ip_is_loopback(req->to_ip),
	};

	if (simulated) {
		stream.codec = SIM_RTP_ULAW;
		stream.event_payload = MIXED_EVENT_PAYLOAD;
	}
	/* A change of mind about the peer needs a new report on it. */
	if (same && simulated != s->rtp.beside_ticks)
		sim_rtp_close(self, stream.own);
	sim_rtp_open(self, &stream);
	if (!same || simulated != s->rtp.beside_ticks)
		s->rtp.present = req->rtp;
	s->rtp.open = true;
	s->rtp.beside_ticks = simulated;
	s->rtp.probed = probed;
	s->rtp.live |= simulated && req->has_codec && !req->has_room;
	s->rtp.mixed |= s->rtp.live || (req->room && !req->probe);
	s->rtp.room = stream.room;
	s->rtp.to_ip = req->to_ip;
	s->rtp.to_port = req->to_port;
	if (!same && s->saying)
		stream_rtp_say(self, s);
}

static bool hears_ticks(const struct stream *s, uint32_t ip, uint32_t port)
{
	return s->hearing && s->ticking && s->from_ip == ip && s->from_port == port;
}

void stream_rtp_set(struct sdl_process *self, struct stream *s, const MediaStream *req)
{
	const bool current =
		s->transmitting && s->to_ip == req->to_ip && s->to_port == req->to_port;

	if (!req->has_codec)
		stream_rtp_close(self, s);
	else if ((current || req->room) &&
		 !(req->probe && hears_ticks(s, req->to_ip, req->to_port)))
		open_to(self, s, req);
}

void stream_rtp_cancel_probe(struct sdl_process *self, const struct stream *s)
{
	MediaStream req = MEDIA_STREAM__INIT;

	if (!hears_ticks(s, s->from_ip, s->from_port) || !sim_media_may_be_real(self, s->from_ip))
		return;
	req.port = s->port;
	req.has_ip = req.has_to_ip = req.has_to_port = req.has_probe = req.probe = true;
	req.ip = s->ip;
	req.to_ip = s->from_ip;
	req.to_port = s->from_port;
	sdl_send(self, sdl_local(self, ENDPOINT_RTP), SIG_MediaRtp, &req);
}

bool stream_rtp_follow(struct sdl_process *self, struct stream *s, const MediaTick *tick)
{
	MediaStream req = MEDIA_STREAM__INIT;

	req.to_ip = tick->from_ip;
	req.to_port = tick->from_port;
	if (s->rtp.probed && is_open_to(s, req.to_ip, req.to_port)) {
		s->rtp.probed = false;
		if (s->rtp.mixed)
			open_to(self, s, &req);
		else
			stream_rtp_close(self, s);
	}
	if (!s->transmitting || req.to_ip != s->to_ip || req.to_port != s->to_port)
		return false;
	if (tick->mixed && !s->rtp.open)
		open_to(self, s, &req);
	else if (!tick->mixed && s->rtp.beside_ticks && !s->rtp.room && !s->rtp.live)
		stream_rtp_close(self, s);
	/* An application may finish its prompt after its last tick. */
	if (s->rtp.live)
		s->rtp.present = tick->last && s->rtp.audible;
	/* Only a bridge and a live stream ask for RTP, and bridges are not in applications. */
	if (!tick->mixed || tick->last || (uint8_t)tick->from_ip == PHONES_NODE || s->rtp.live_peer)
		return false;
	s->rtp.live_peer = true;
	return true;
}

void stream_rtp_close(struct sdl_process *self, struct stream *s)
{
	if (s->rtp.open)
		sim_rtp_close(self, own_address(s));
	s->rtp = (struct stream_rtp){ 0 };
}

void stream_rtp_say(struct sdl_process *self, const struct stream *s)
{
	if (s->rtp.open && !s->written)
		sim_rtp_prompt(self, own_address(s), s->file ? s->preface : s->said, s->file);
}

bool stream_rtp_changed(struct sdl_process *self, struct stream *s, const RtpPeerChanged *change)
{
	const bool known =
		s->hearing && s->from_ip == change->from_ip && s->from_port == change->from_port;

	if (change->error)
		sdl_info(self, "%s has no audio: cannot open its RTP port: %s", s->device,
			 change->error);
	if (s->rtp.to_ip != change->from_ip || s->rtp.to_port != change->from_port)
		return false;
	s->rtp.audible = s->rtp.live && change->state == RTP_PEER_STATE__RTP_HEARD;
	if (s->rtp.beside_ticks)
		return false;
	s->rtp.present = change->state != RTP_PEER_STATE__RTP_GONE;
	if (!s->rtp.present)
		return false;
	s->tickless = !s->rtp.probed;
	s->silent = 0;
	/* A phone that waits for the first sound is not told of silence. Bridges and applications
	 * would take a party that never starts for lost. */
	return s->receiving && !known &&
	       (change->state == RTP_PEER_STATE__RTP_HEARD || s->rtp.room || s->ended ||
		sdl_self(self).app != SDL_APP_PHONES);
}
