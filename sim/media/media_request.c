/* The functions of media.h, which the owners of streams call. */
#include "sim/media/media.h"

#include <stdio.h>
#include <string.h>

#include "common/msg/address.h"
#include "common/msg/messages.h"
#include "sim/media/stream.h"

uint32_t sim_media_ip(uint8_t cluster, uint8_t node)
{
	return 127u << 24 | (uint32_t)cluster << 16 | node;
}

static MediaStream request(const struct sim_stream *own)
{
	MediaStream req = MEDIA_STREAM__INIT;

	req.port = own->port;
	req.has_ip = true;
	req.ip = own->ip;
	req.device = (char *)own->device;
	req.has_site = own->site != 0;
	req.site = own->site;
	return req;
}

void sim_media_receive(struct sdl_process *self, const struct sim_stream *own)
{
	MediaStream req = request(own);

	sdl_send(self, sdl_local(self, ENDPOINT_MEDIA), SIG_MediaStartReception, &req);
}

bool sim_media_is_simulated(uint32_t own_ip, uint32_t ip)
{
	return ip >> 8 == own_ip >> 8 && (ip & UINT8_MAX) >= PHONES_NODE;
}

bool sim_media_may_be_real(const struct sdl_process *self, uint32_t ip)
{
	const uint8_t node = (uint8_t)ip;

	return sdl_shares_network(self) && node > PHONES_NODE && node != sdl_self(self).node &&
	       sdl_loopback_address(self, node, 0).ip == ip;
}

static bool has_address(const struct sim_peer *peer)
{
	return peer->ip && peer->port && peer->port <= UINT16_MAX;
}

static bool takes_g711(const struct sim_peer *peer)
{
	return !peer->encrypted && (peer->codec == SIM_RTP_ULAW || peer->codec == SIM_RTP_ALAW);
}

bool sim_media_is_real(const struct sim_stream *own, const struct sim_peer *peer)
{
	return has_address(peer) &&
	       (peer->rtp || (takes_g711(peer) && !sim_media_is_simulated(own->ip, peer->ip)));
}

static MediaStream request_for(const struct sim_stream *own, const struct sim_peer *peer)
{
	MediaStream req = request(own);

	req.has_to_ip = req.has_to_port = true;
	req.to_ip = peer->ip;
	req.to_port = peer->port;
	req.has_rtp = req.rtp = peer->rtp;
	return req;
}

static void post_rtp(struct sdl_process *self, MediaStream req, const struct sim_peer *peer)
{
	req.has_codec = req.has_event_payload = true;
	req.codec = peer->codec;
	req.event_payload = peer->event_payload;
	sdl_send(self, sdl_local(self, ENDPOINT_RTP), SIG_MediaRtp, &req);
}

void sim_media_transmit(struct sdl_process *self, const struct sim_stream *own,
			const struct sim_peer *peer)
{
	const MediaStream req = request_for(own, peer);

	sdl_send(self, sdl_local(self, ENDPOINT_MEDIA), SIG_MediaStartTransmission, &req);
	if (sim_media_is_real(own, peer))
		post_rtp(self, req, peer);
	else
		sim_media_probe(self, own, peer, 0);
}

void sim_media_probe(struct sdl_process *self, const struct sim_stream *own,
		     const struct sim_peer *peer, uint64_t room)
{
	MediaStream req = request_for(own, peer);

	req.has_probe = req.probe = true;
	req.has_room = room != 0;
	req.room = room;
	if (has_address(peer) && takes_g711(peer) && sim_media_may_be_real(self, peer->ip))
		post_rtp(self, req, peer);
}

void sim_media_go_live(struct sdl_process *self, const struct sim_stream *own,
		       const struct sim_peer *peer)
{
	if (has_address(peer) && !sim_media_is_real(own, peer) &&
	    sim_media_is_simulated(own->ip, peer->ip) &&
	    (takes_g711(peer) || (uint8_t)peer->ip == PHONES_NODE))
		post_rtp(self, request_for(own, peer), peer);
}

void sim_media_mix(struct sdl_process *self, const struct sim_stream *own,
		   const struct sim_peer *peer, uint64_t room)
{
	MediaStream req = request_for(own, peer);

	req.has_room = true;
	req.room = room;
	if (room && (sim_media_is_real(own, peer) || sim_media_is_simulated(own->ip, peer->ip)))
		post_rtp(self, req, peer);
	else
		sdl_send(self, sdl_local(self, ENDPOINT_RTP), SIG_MediaRtp, &req);
}

static void post_port(struct sdl_process *self, uint16_t number, uint32_t port)
{
	MediaStream req = MEDIA_STREAM__INIT;

	req.port = port;
	sdl_send(self, sdl_local(self, ENDPOINT_MEDIA), number, &req);
}

void sim_media_stop_receiving(struct sdl_process *self, uint32_t port)
{
	post_port(self, SIG_MediaStopReception, port);
}

void sim_media_stop_transmitting(struct sdl_process *self, uint32_t port)
{
	post_port(self, SIG_MediaStopTransmission, port);
}

void sim_media_say(struct sdl_process *self, uint32_t port, const struct sim_prompt *prompt)
{
	MediaStream req = MEDIA_STREAM__INIT;

	req.port = port;
	req.said = (char *)prompt->words;
	req.file = (char *)prompt->file;
	req.preface = prompt->file ? (char *)prompt->preface : NULL;
	sdl_send(self, sdl_local(self, ENDPOINT_MEDIA), SIG_MediaSay, &req);
}

void sim_media_write(struct sdl_process *self, uint32_t port, const char *text)
{
	MediaStream req = MEDIA_STREAM__INIT;

	req.port = port;
	req.said = (char *)text;
	req.has_written = req.written = true;
	sdl_send(self, sdl_local(self, ENDPOINT_MEDIA), SIG_MediaSay, &req);
}

#define TEXT_DATA "text:"

size_t sim_media_text_to_data(const char *text, uint8_t data[SIM_TEXT_DATA_MAX])
{
	snprintf((char *)data, SIM_TEXT_DATA_MAX, TEXT_DATA "%.*s", SIM_TEXT_MAX, text);
	return strlen((const char *)data);
}

bool sim_media_text_of_data(const uint8_t *data, size_t n, char text[SIM_TEXT_MAX + 1])
{
	const size_t head = strlen(TEXT_DATA);

	if (n < head || memcmp(data, TEXT_DATA, head) != 0)
		return false;
	snprintf(text, SIM_TEXT_MAX + 1, "%.*s", (int)(n - head), (const char *)data + head);
	return true;
}

void sim_media_close(struct sdl_process *self, uint32_t port)
{
	sim_media_stop_receiving(self, port);
	sim_media_stop_transmitting(self, port);
}

void sim_media_vanish(struct sdl_process *self, uint32_t port)
{
	MediaStream req = MEDIA_STREAM__INIT;

	sim_media_stop_receiving(self, port);
	req.port = port;
	req.has_silently = req.silently = true;
	sdl_send(self, sdl_local(self, ENDPOINT_MEDIA), SIG_MediaStopTransmission, &req);
}
