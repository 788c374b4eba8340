#include "common/sip/sdp.h"

#include "common/sip/message.h"
#include "common/sip/writer.h"

static void put_ip(struct sip_writer *w, const char *prefix, uint32_t ip)
{
	char text[16];

	sip_put(w, prefix);
	sip_put(w, sip_ipv4_text(ip, text));
	sip_put(w, "\r\n");
}

static void put_number(struct sip_writer *w, const char *before, uint64_t number, const char *after)
{
	sip_put(w, before);
	sip_put_number(w, number);
	sip_put(w, after);
}

static void put_audio(struct sip_writer *w, const WireSdp *sdp)
{
	static const char *const directions[] = {
		[WIRE_DIRECTION__WIRE_SENDRECV] = "a=sendrecv\r\n",
		[WIRE_DIRECTION__WIRE_SENDONLY] = "a=sendonly\r\n",
		[WIRE_DIRECTION__WIRE_RECVONLY] = "a=recvonly\r\n",
		[WIRE_DIRECTION__WIRE_INACTIVE] = "a=inactive\r\n",
	};
	static const WireCodec fallback = WIRE_CODEC__WIRE_PCMU;
	const WireCodec *codecs = sdp->n_codec ? sdp->codec : &fallback;
	size_t count = sdp->n_codec ? sdp->n_codec : 1;

	put_number(w, "m=audio ", sdp->port, " RTP/AVP");
	for (size_t i = 0; i < count; i++)
		sip_put(w, codecs[i] == WIRE_CODEC__WIRE_PCMA ? " 8" : " 0");
	if (sdp->event_payload)
		put_number(w, " ", sdp->event_payload, "");
	sip_put(w, "\r\n");
	for (size_t i = 0; i < count; i++)
		sip_put(w, codecs[i] == WIRE_CODEC__WIRE_PCMA ? "a=rtpmap:8 PCMA/8000\r\n"
							      : "a=rtpmap:0 PCMU/8000\r\n");
	if (sdp->event_payload) {
		put_number(w, "a=rtpmap:", sdp->event_payload, " telephone-event/8000\r\n");
		put_number(w, "a=fmtp:", sdp->event_payload, " 0-15\r\n");
	}
	if (sdp->ptime_ms)
		put_number(w, "a=ptime:", sdp->ptime_ms, "\r\n");
	if ((size_t)sdp->direction < sizeof(directions) / sizeof(directions[0]))
		sip_put(w, directions[sdp->direction]);
}

static void put_rejected(struct sip_writer *w, const WireMedia *media)
{
	sip_put(w, "m=");
	sip_put_only(w, media->type, CHAR_VISIBLE);
	sip_put(w, " 0 ");
	sip_put_only(w, media->protocol, CHAR_VISIBLE);
	sip_put(w, " ");
	sip_put_only(w, media->format, CHAR_VISIBLE);
	sip_put(w, "\r\n");
}

size_t sip_sdp_print(const WireSdp *sdp, char *buffer, size_t size)
{
	struct sip_writer w = { buffer, size, 0 };
	size_t i = 0;

	put_number(&w, "v=0\r\no=- ", sdp->session_id, " ");
	sip_put_number(&w, sdp->session_version);
	put_ip(&w, " IN IP4 ", sdp->origin_ip ? sdp->origin_ip : sdp->ip);
	put_ip(&w, "s=-\r\nc=IN IP4 ", sdp->ip);
	sip_put(&w, "t=0 0\r\n");
	for (; i < sdp->n_other && i < sdp->audio_index; i++)
		put_rejected(&w, sdp->other[i]);
	if (!sdp->unusable)
		put_audio(&w, sdp);
	for (; i < sdp->n_other; i++)
		put_rejected(&w, sdp->other[i]);
	return sip_put_end(&w);
}
