/* Reduces a session description to a WireSdp in one pass. Lines that Rehome does not use are not
 * checked, so a mistake in one of them does not fail the call. */
#include <stdckdint.h>
#include <string.h>
#include <strings.h>

#include "common/sip/message.h"
#include "common/sip/scan.h"
#include "common/sip/sdp.h"

#define PAYLOADS 128

/* The rest of a line, or a word of it. */
struct span {
	const char *at, *end;
};

/* What a stream inherits from the session, unless it has such lines of its own. */
struct scope {
	bool connected, unicast_ipv4;
	bool own_address, own_ptime;
	uint32_t ip, ptime_ms;
	WireDirection direction;
};

enum format { OTHER, G711, EVENTS };

struct stream {
	struct span type, protocol, formats;
	uint64_t port;
	uint8_t format[PAYLOADS]; /* by payload type */
};

struct reader {
	struct sip_arena *arena;
	WireSdp *sdp;
	bool has_version, has_origin;
	size_t streams;
	struct scope session, scope;
	struct stream stream;
};

static bool is_blank(char c)
{
	return c == ' ' || c == '\t';
}

/* Takes the next word. It ends before a blank, or with the separator, which is dropped. */
static struct span next(struct span *s, char separator)
{
	struct span word;

	while (s->at < s->end && is_blank(*s->at))
		s->at++;
	for (word.at = s->at; s->at < s->end && !is_blank(*s->at) && *s->at != separator;)
		s->at++;
	word.end = s->at;
	s->at += s->at < s->end && *s->at == separator;
	return word;
}

static inline bool is(struct span word, const char *text)
{
	const size_t len = strlen(text);

	return (size_t)(word.end - word.at) == len && strncasecmp(word.at, text, len) == 0;
}

/* A number that is too large becomes UINT64_MAX. */
static bool to_number(struct span word, uint64_t *number)
{
	*number = 0;
	for (const char *c = word.at; c < word.end; c++) {
		if (*c < '0' || *c > '9')
			return false;
		if (ckd_mul(number, *number, 10) || ckd_add(number, *number, *c - '0'))
			*number = UINT64_MAX;
	}
	return word.at < word.end;
}

/* Reads "IN IP4 address". *ipv4 is false for IPv6 and for a host name. */
static bool read_address(struct span *line, bool *ipv4, uint32_t *ip)
{
	const struct span network = next(line, ' '), type = next(line, ' ');
	struct span address = next(line, '/');

	if (!is(network, "IN") || address.at == address.end)
		return false;
	*ipv4 = is(type, "IP4") && sip_scan_ipv4(&address.at, ip) && address.at == address.end;
	return is(type, "IP4") || is(type, "IP6");
}

/* Some phones put a login name with spaces before the other five fields. */
static bool read_origin(struct reader *r, struct span line)
{
	struct span rest = { line.end, line.end };
	bool ipv4;

	for (int fields = 0; fields < 5; fields++) {
		while (rest.at > line.at && is_blank(rest.at[-1]))
			rest.at--;
		while (rest.at > line.at && !is_blank(rest.at[-1]))
			rest.at--;
	}
	r->has_origin = rest.at > line.at && to_number(next(&rest, ' '), &r->sdp->session_id) &&
			to_number(next(&rest, ' '), &r->sdp->session_version) &&
			read_address(&rest, &ipv4, &r->sdp->origin_ip);
	if (r->has_origin && !ipv4)
		r->sdp->origin_ip = 0;
	return r->has_origin;
}

static bool read_connection(struct scope *s, struct span line)
{
	uint32_t ip = 0;
	bool ipv4;

	if (!read_address(&line, &ipv4, &ip))
		return false;
	if (!s->own_address) {
		s->connected = s->own_address = true;
		s->unicast_ipv4 = ipv4 && ip >> 28 != 14;
		s->ip = ip;
	}
	return true;
}

/* Reads "payload encoding/rate". G.711 counts only under its static payload types. */
static void read_rtpmap(struct stream *s, struct span line)
{
	const struct span number = next(&line, ' '), encoding = next(&line, '/');
	struct span digits = { line.at, line.at };
	uint64_t payload, rate;

	while (digits.end < line.end && *digits.end >= '0' && *digits.end <= '9')
		digits.end++;
	if (!to_number(number, &payload) || payload >= PAYLOADS || !to_number(digits, &rate))
		return;
	if (rate == 8000 && ((payload == WIRE_CODEC__WIRE_PCMU && is(encoding, "PCMU")) ||
			     (payload == WIRE_CODEC__WIRE_PCMA && is(encoding, "PCMA"))))
		s->format[payload] = G711;
	else
		s->format[payload] =
			rate == 8000 && is(encoding, "telephone-event") ? EVENTS : OTHER;
}

static void read_attribute(struct reader *r, struct span line)
{
	const struct span name = next(&line, ':');
	struct scope *s = &r->scope;

	if (is(name, "rtpmap")) {
		read_rtpmap(&r->stream, line);
	} else if (is(name, "ptime") && !s->own_ptime) {
		const struct span value = next(&line, ' ');

		s->own_ptime = true;
		s->ptime_ms = 0;
		sip_scan_number(value.at, (size_t)(value.end - value.at), &s->ptime_ms);
	} else if (is(name, "sendrecv")) {
		s->direction = WIRE_DIRECTION__WIRE_SENDRECV;
	} else if (is(name, "sendonly")) {
		s->direction = WIRE_DIRECTION__WIRE_SENDONLY;
	} else if (is(name, "recvonly")) {
		s->direction = WIRE_DIRECTION__WIRE_RECVONLY;
	} else if (is(name, "inactive")) {
		s->direction = WIRE_DIRECTION__WIRE_INACTIVE;
	}
}

/* Returns false, and changes nothing, unless the stream is usable. */
static bool take_audio(struct reader *r)
{
	const struct stream *s = &r->stream;
	WireCodec *codecs = sip_arena_alloc(r->arena, 2 * sizeof(*codecs));
	WireSdp *sdp = r->sdp;
	uint64_t payload, events = 0;
	size_t n = 0;

	if (!is(s->type, "audio") || !(is(s->protocol, "RTP/AVP") || is(s->protocol, "RTP")) ||
	    !s->port || s->port > 65535 || !r->scope.unicast_ipv4)
		return false;
	for (struct span rest = s->formats; rest.at < rest.end;) {
		if (!to_number(next(&rest, ' '), &payload) || payload >= PAYLOADS)
			continue;
		if (s->format[payload] == G711 && (n == 0 || (n == 1 && codecs[0] != payload)))
			codecs[n++] = (WireCodec)payload;
		else if (s->format[payload] == EVENTS && !events)
			events = payload;
	}
	if (!n)
		return false;
	sdp->codec = codecs;
	sdp->n_codec = n;
	sdp->ip = r->scope.ip;
	sdp->port = (uint32_t)s->port;
	sdp->direction = r->scope.direction;
	sdp->event_payload = (uint32_t)events;
	sdp->ptime_ms = r->scope.ptime_ms;
	sdp->audio_index = (uint32_t)sdp->n_other;
	return true;
}

static char *copy(struct reader *r, struct span word)
{
	return sip_arena_copy(r->arena, word.at, (size_t)(word.end - word.at));
}

/* Ends the stream that has been read, if any. One that is not rejected needs an address. */
static bool end_stream(struct reader *r)
{
	WireSdp *sdp = r->sdp;
	WireMedia *other;

	if (!r->streams) {
		r->session = r->scope;
		r->session.own_address = r->session.own_ptime = false;
	} else if (sdp->unusable && take_audio(r)) {
		sdp->unusable = false;
	} else {
		if (!sdp->other)
			sdp->other =
				sip_arena_alloc(r->arena, SIP_REPEAT_MAX * sizeof(WireMedia *));
		other = sdp->other[sdp->n_other++] = sip_arena_alloc(r->arena, sizeof(*other));
		*other = (WireMedia)WIRE_MEDIA__INIT;
		other->type = copy(r, r->stream.type);
		other->protocol = copy(r, r->stream.protocol);
		other->format = copy(r, next(&r->stream.formats, ' '));
		if (!*other->format)
			other->format = "0";
	}
	return r->scope.connected || !r->stream.port;
}

/* Reads "type port[/count] protocol format...". An answer repeats these words. */
static bool read_media(struct reader *r, struct span line)
{
	struct stream *s = &r->stream;
	struct span ports;

	for (const char *c = line.at; c < line.end; c++)
		if (!(sip_classes[(unsigned char)*c] & CHAR_PLAIN) && !strchr(" /+*", *c))
			return false;
	if (!end_stream(r) || ++r->streams > SIP_REPEAT_MAX)
		return false;
	r->scope = r->session;
	*s = (struct stream){
		.format = { [WIRE_CODEC__WIRE_PCMU] = G711, [WIRE_CODEC__WIRE_PCMA] = G711 }
	};
	s->type = next(&line, ' ');
	ports = next(&line, ' ');
	s->protocol = next(&line, ' ');
	s->formats = line;
	return to_number(next(&ports, '/'), &s->port) && s->protocol.at < s->protocol.end;
}

static bool read_line(struct reader *r, char kind, struct span value)
{
	if (kind == 'v' && !r->has_version)
		r->has_version = is(value, "0");
	else if (kind == 'a')
		read_attribute(r, value);
	else if (kind == 'o' && !r->streams)
		return r->has_version && read_origin(r, value);
	else if (kind == 'c')
		return read_connection(&r->scope, value);
	else if (kind == 'm')
		return read_media(r, value);
	return true;
}

/* Blanks can precede a line, a lone CR can end it, and NULs can follow the last one. */
bool sip_sdp_parse(struct sip_arena *arena, const char *text, size_t len, WireSdp *result)
{
	WireSdp sdp = WIRE_SDP__INIT;
	struct reader r = { .arena = arena, .sdp = &sdp };
	const char *end = text + len;

	result->unusable = sdp.unusable = true;
	while (end > text && !end[-1])
		end--;
	if (memchr(text, '\0', (size_t)(end - text)))
		return false;
	for (const char *line; text < end; text++) {
		while (text < end && is_blank(*text))
			text++;
		for (line = text; text < end && *text != '\r' && *text != '\n';)
			text++;
		if (text - line >= 2 && line[1] == '=' &&
		    !read_line(&r, line[0], (struct span){ line + 2, text }))
			return false;
	}
	if (!end_stream(&r) || !r.has_origin)
		return false;
	*result = sdp;
	return true;
}
