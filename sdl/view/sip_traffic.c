/* Messages are shown even if they are malformed, so this file reads lines and does not use the parser. */
#include "sdl/view/sip_traffic.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <utlist.h>

#include "common/base/utf8.h"
#include "common/msg/messages.h"
#include "common/sip/stream.h"

#define VERSION	  "SIP/2.0"
#define TITLE_MAX 40

/* One direction of a connection, while it is in the middle of a message. */
struct sdl_sip_traffic {
	struct sdl_sip_traffic *next;
	uint64_t key;
	char *bytes;
	size_t len;
};

static bool is_sent(const struct sdl_record_entry *e)
{
	return e->kind == SDL_REC_OUT || e->kind == SDL_REC_LOST;
}

SocketEvent *sdl_socket_event_of(const struct sdl_record_entry *e)
{
	const bool received =
		e->kind == SDL_REC_IN || e->kind == SDL_REC_STALE || e->kind == SDL_REC_UNEXPECTED;

	if (is_sent(e) ? e->to.app != SDL_APP_OUTSIDE : !received || e->from.app != SDL_APP_OUTSIDE)
		return NULL;
	return socket_event__unpack(NULL, e->payload_len, e->payload);
}

/* ---- streams -------------------------------------------------------------------------------- */

#define PROGRAM_BITS (~UINT64_C(0) << 40)
#define SOCKET_BITS  (~UINT64_C(1))

static uint64_t key_of(const struct sdl_record_entry *e, uint32_t socket)
{
	return (uint64_t)e->node << 56 | (uint64_t)e->app << 40 | (uint64_t)socket << 1 |
	       is_sent(e);
}

static void forget(struct sdl_sip_traffic **all, uint64_t key, uint64_t mask)
{
	for (struct sdl_sip_traffic *s; (s = *all);)
		if ((s->key & mask) == (key & mask)) {
			*all = s->next;
			free(s->bytes);
			free(s);
		} else {
			all = &s->next;
		}
}

void sdl_sip_traffic_free(struct sdl_sip_traffic **traffic)
{
	forget(traffic, 0, 0);
}

static struct sdl_sip_traffic *append(struct sdl_sip_traffic **all, uint64_t key,
				      const struct sdl_sip_message *m)
{
	struct sdl_sip_traffic *s;

	LL_SEARCH_SCALAR(*all, s, key, key);
	if (!s) {
		s = calloc(1, sizeof(*s));
		if (!s)
			abort();
		s->key = key;
		LL_PREPEND(*all, s);
	}
	s->bytes = realloc(s->bytes, s->len + m->len);
	if (!s->bytes)
		abort();
	memcpy(s->bytes + s->len, m->bytes, m->len);
	s->len += m->len;
	return s;
}

/* Visits the whole messages, and keeps the rest. */
static void cut(struct sdl_sip_traffic *s, struct sdl_sip_message m, sdl_sip_visit *visit,
		void *arg)
{
	size_t at = 0;

	for (; at < s->len; at += m.len) {
		m.bytes = s->bytes + at;
		if (sip_stream_cut(m.bytes, s->len - at, &m.len) == SIP_CUT_INCOMPLETE)
			break;
		if (!m.len)
			m.len = s->len - at;
		visit(arg, &m);
	}
	s->len -= at;
	memmove(s->bytes, s->bytes + at, s->len);
}

void sdl_sip_traffic_next(struct sdl_sip_traffic **traffic, const struct sdl_record_entry *entry,
			  sdl_sip_visit *visit, void *arg)
{
	SocketEvent *event = sdl_socket_event_of(entry);
	struct sdl_sip_traffic *s;
	struct sdl_sip_message m;
	uint64_t key;

	if (entry->kind == SDL_REC_START)
		forget(traffic, key_of(entry, 0), PROGRAM_BITS);
	if (!event)
		return;
	key = key_of(entry, event->socket);
	m = (struct sdl_sip_message){ sdl_flow_of(event), is_sent(entry),
				      (const char *)event->bytes.data, event->bytes.len };
	LL_SEARCH_SCALAR(*traffic, s, key, key);
	if (entry->number == SIG_SocketDown) {
		forget(traffic, key, SOCKET_BITS);
	} else if (m.len && (!event->tcp || (!s && sdl_sip_is_keepalive(&m)))) {
		visit(arg, &m);
	} else if (m.len) {
		s = append(traffic, key, &m);
		cut(s, m, visit, arg);
		if (!s->len)
			forget(traffic, key, UINT64_MAX);
	}
	socket_event__free_unpacked(event, NULL);
}

/* ---- text ----------------------------------------------------------------------------------- */

struct line {
	const char *text;
	size_t len; /* without the line ending */
};

static bool next_line(const struct sdl_sip_message *m, size_t *at, struct line *line)
{
	const char *end;

	if (*at >= m->len)
		return false;
	line->text = m->bytes + *at;
	end = memchr(line->text, '\n', m->len - *at);
	line->len = end ? (size_t)(end - line->text) : m->len - *at;
	*at += line->len + 1;
	if (line->len && line->text[line->len - 1] == '\r')
		line->len--;
	return true;
}

/* Control characters and invalid UTF-8 become dots. */
static void put_text(struct sdl_text *t, const char *text, size_t len)
{
	while (len) {
		char character[5] = "";
		size_t n;

		memcpy(character, text, len < 4 ? len : 4);
		n = *text ? utf8_letter(character) : 0;
		/* U+0080 to U+009F are control characters too. */
		if (n == 2 && (uint8_t)text[0] == 0xc2 && (uint8_t)text[1] < 0xa0)
			n = 0;
		sdl_text_put_clean(t, n ? text : ".", n ? n : 1);
		text += n ? n : 1;
		len -= n ? n : 1;
	}
}

bool sdl_sip_is_keepalive(const struct sdl_sip_message *m)
{
	return (m->len == 2 || m->len == 4) && !memcmp(m->bytes, "\r\n\r\n", m->len);
}

const char *sdl_sip_header(const struct sdl_sip_message *m, const char *name, char compact,
			   size_t *len)
{
	struct line l;

	for (size_t at = 0; next_line(m, &at, &l) && l.len;) {
		const char *colon = memchr(l.text, ':', l.len), *end = l.text + l.len;
		size_t n = colon ? (size_t)(colon - l.text) : 0;

		while (n && isblank((unsigned char)l.text[n - 1]))
			n--;
		if (!n || (n == 1 ? tolower((unsigned char)*l.text) != compact
				  : n != strlen(name) || strncasecmp(l.text, name, n) != 0))
			continue;
		do
			colon++;
		while (colon < end && isblank((unsigned char)*colon));
		*len = (size_t)(end - colon);
		return colon;
	}
	return NULL;
}

static void put_short(struct sdl_text *t, const char *text, size_t len)
{
	put_text(t, text, len < TITLE_MAX ? len : TITLE_MAX);
}

static void put_answered_method(struct sdl_text *t, const struct sdl_sip_message *m)
{
	size_t len = 0;
	const char *cseq = sdl_sip_header(m, "CSeq", 0, &len);

	while (len && !isalpha((unsigned char)*cseq)) {
		cseq++;
		len--;
	}
	if (!len)
		return;
	sdl_text_put(t, " (");
	put_short(t, cseq, len);
	sdl_text_put(t, ")");
}

void sdl_sip_put_title(struct sdl_text *t, const struct sdl_sip_message *m)
{
	const size_t n = strlen(VERSION " ");
	struct line l = { "", 0 };

	next_line(m, &(size_t){ 0 }, &l);
	if (l.len > n && !memcmp(l.text, VERSION " ", n)) {
		put_short(t, l.text + n, l.len - n);
		put_answered_method(t, m);
	} else if (l.len > n && !memcmp(l.text + l.len - n, " " VERSION, n)) {
		put_short(t, l.text, (size_t)((const char *)memchr(l.text, ' ', l.len) - l.text));
	} else {
		sdl_text_put(t, "%s", sdl_sip_is_keepalive(m) ? "keepalive" : "not SIP");
	}
}

void sdl_sip_put_flow(struct sdl_text *t, const struct sdl_flow *flow, bool sent)
{
	char from[SDL_ADDRESS_SIZE], to[SDL_ADDRESS_SIZE];

	sdl_text_put(t, "%s %s -> %s", flow->tcp ? "TCP" : "UDP",
		     sdl_address_text(sent ? flow->local : flow->remote, from),
		     sdl_address_text(sent ? flow->remote : flow->local, to));
}

void sdl_sip_put_lines(struct sdl_text *t, const struct sdl_sip_message *m, const char *before)
{
	struct line l;

	for (size_t at = 0; next_line(m, &at, &l);)
		if (l.len) {
			sdl_text_put(t, "%s", before);
			put_text(t, l.text, l.len);
		}
}

static void put_heading(struct sdl_text *t, const struct sdl_sip_message *m)
{
	/* Accepted connections have the top bit. The rotation keeps the index small and unique. */
	const unsigned port = m->flow.remote.port,
		       socket = m->flow.socket << 1 | m->flow.socket >> 31;
	char ip[SDL_ADDRESS_SIZE];

	sdl_address_text(m->flow.remote, ip);
	ip[strcspn(ip, ":")] = '\0';
	if (m->flow.tcp && m->sent)
		sdl_text_put(t,
			     "SIPTcp - wait_SdlSPISignal: Outgoing SIP TCP message to %s on port "
			     "%u index %u",
			     ip, port, socket);
	else if (m->flow.tcp)
		sdl_text_put(t,
			     "SIPTcp - wait_SdlReadRsp: Incoming SIP TCP message from %s on port "
			     "%u index %u with %zu bytes:",
			     ip, port, socket, m->len);
	else if (m->sent)
		sdl_text_put(t,
			     "//SIP/SIPUdp/wait_SdlSPISignal: Outgoing SIP UDP message to %s:[%u]:",
			     ip, port);
	else
		sdl_text_put(t,
			     "//SIP/SIPUdp/wait_SdlDataInd: Incoming SIP UDP message size %zu from "
			     "%s:[%u]:",
			     m->len, ip, port);
}

void sdl_sip_put_traced(struct sdl_text *t, const struct sdl_sip_message *m, unsigned number)
{
	struct line l;

	put_heading(t, m);
	sdl_text_put(t, "\n[%u,NET]", number);
	for (size_t at = 0; next_line(m, &at, &l);) {
		/* The indent keeps a peer's text from passing for a line of the trace. */
		sdl_text_put(t, "\n%s", l.len && strchr("0123456789|([", *l.text) ? " " : "");
		put_text(t, l.text, l.len);
	}
}
