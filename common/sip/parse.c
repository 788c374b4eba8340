/* Parses the start line and the body, and decides the verdict. */
#include <string.h>
#include <strings.h>

#include "common/sip/header.h"
#include "common/sip/message.h"
#include "common/sip/sdp.h"
#include "common/sip/syntax.h"

#define VERSION	 "SIP/2.0"
#define SDP_TYPE "application/sdp"

/* The first error is the one reported. */
static void fail(struct sip_parsed *parsed, uint32_t status, const char *reason)
{
	if (parsed->reason)
		return;
	parsed->status = status;
	parsed->reason = reason;
}

static void read_status_line(struct sip_parsed *parsed, WireMessage *m, char *line)
{
	char *code;

	if (strncasecmp(line, VERSION " ", strlen(VERSION " ")) != 0) {
		fail(parsed, 505, "Version Not Supported");
		return;
	}
	code = line + strlen(VERSION " ");
	if (!sip_scan_number(code, 3, &m->status) || m->status < 100 || m->status > 699 ||
	    (code[3] && code[3] != ' '))
		fail(parsed, 400, "Invalid Status Line");
	else
		m->phrase = code + (code[3] ? 4 : 3);
}

/* Leaves only the method in line. */
static void read_request_line(struct sip_parsed *parsed, WireMessage *m, char *line)
{
	char *uri, *version;

	strsep(&line, " ");
	uri = strsep(&line, " ");
	version = line;
	if (!version || strncasecmp(version, "SIP/", 4) != 0 || strchr(version, ' '))
		fail(parsed, 400, "Invalid Request Line");
	else if (strcasecmp(version, VERSION) != 0)
		fail(parsed, 505, "Version Not Supported");
	else if (!(m->uri = sip_syntax_uri(parsed->memory, uri)))
		fail(parsed, 400, "Invalid Request-URI");
	else if (strncasecmp(m->uri->text, "sip:", 4) != 0 &&
		 strncasecmp(m->uri->text, "tel:", 4) != 0)
		fail(parsed, 416, "Unsupported URI Scheme");
}

/* Terminates the first line and returns the start of the second, or NULL if it is no text line. */
static char *end_start_line(char *line)
{
	line += sip_scan_span(line, CHAR_TEXT);
	if (*line == '\r')
		*line++ = '\0';
	if (*line != '\n')
		return NULL;
	*line = '\0';
	return line + 1;
}

/* Ignores white space, as content_type does; RFC 3261 25.1 allows it around the slash. */
static bool is_sdp_type(const char *type, size_t len)
{
	const char *expected = SDP_TYPE;

	for (; len && *type != ';'; type++, len--) {
		if (*type == ' ' || *type == '\t' || *type == '\r' || *type == '\n')
			continue;
		if (!*expected ||
		    (*type >= 'A' && *type <= 'Z' ? *type | 0x20 : *type) != *expected++)
			return false;
	}
	return !*expected;
}

/* The next line that starts with --boundary, or NULL. at is the start of a line. */
static const char *find_delimiter(const char *at, const char *end, const char *boundary)
{
	size_t len = strlen(boundary);

	while (at && (size_t)(end - at) >= len + 2) {
		if (at[0] == '-' && at[1] == '-' && memcmp(at + 2, boundary, len) == 0)
			return at;
		at = memchr(at, '\n', (size_t)(end - at));
		if (at)
			at++;
	}
	return NULL;
}

/* What the headers of a message, or of a part of its body, say about the content. */
struct content {
	bool sdp, encoded;
	WireHandling handling;
};

static bool contains(const struct sip_field *field, const char *word)
{
	const char *at = strcasestr(field->value, word);

	return at && at < field->value + field->value_len;
}

static void describe(struct content *c, const struct sip_field *field)
{
	if (sip_scan_is(field, "Content-Type", strlen("Content-Type"), 'c'))
		c->sdp = is_sdp_type(field->value, field->value_len);
	else if (sip_scan_is(field, "Content-Encoding", strlen("Content-Encoding"), 'e'))
		c->encoded |=
			field->value_len && (!contains(field, "identity") || contains(field, ","));
	else if (sip_scan_is(field, "Content-Disposition", strlen("Content-Disposition"), 0) &&
		 contains(field, "handling"))
		c->handling = contains(field, "optional") ? WIRE_HANDLING__WIRE_OPTIONAL
							  : WIRE_HANDLING__WIRE_REQUIRED;
}

static void read_part(struct sip_parsed *parsed, WireMessage *m, const struct content *c,
		      const char *start, const char *end)
{
	if (!c->sdp || c->encoded) {
		m->handling = c->handling > m->handling ? c->handling : m->handling;
	} else if (!m->sdp) {
		m->sdp = sip_arena_alloc(parsed->memory, sizeof(*m->sdp));
		wire_sdp__init(m->sdp);
		if (!sip_sdp_parse(parsed->memory, start, (size_t)(end - start), m->sdp) &&
		    !m->status && m->method != WIRE_METHOD__WIRE_ACK)
			fail(parsed, 400, "Invalid SDP");
	}
}

/* Returns false if the multipart body (RFC 2046 5.1) has no part. */
static bool read_parts(struct sip_parsed *parsed, struct sip_headers *h, const char *at,
		       const char *end)
{
	const char *next = NULL;
	bool found = false;

	for (at = find_delimiter(at, end, h->boundary);
	     at && (at = memchr(at, '\n', (size_t)(end - at))) &&
	     (next = find_delimiter(++at, end, h->boundary));
	     at = next) {
		struct content part = { .handling = WIRE_HANDLING__WIRE_UNSTATED };
		struct sip_field field;

		while (sip_scan_field(&at, next, &field) == SIP_SCAN_FIELD)
			describe(&part, &field);
		read_part(parsed, h->message, &part, at, next);
		found = true;
	}
	return found;
}

static void read_body(struct sip_parsed *parsed, struct sip_headers *h, const struct content *c,
		      char *body, size_t len)
{
	WireMessage *m = h->message;

	if (h->has_length && h->length > len) {
		fail(parsed, 400, "Body Shorter Than Content-Length");
		return;
	}
	len = h->has_length ? h->length : len;
	if (!len)
		return;
	body[len] = '\0';
	if (c->encoded) /* no reader may take the bytes for that type */
		m->content_type = NULL;
	m->has_body = true;
	m->body = (ProtobufCBinaryData){ .len = len, .data = (uint8_t *)body };
	if (!h->boundary || c->encoded || !read_parts(parsed, h, body, body + len))
		read_part(parsed, m, c, body, body + len);
	if (c->handling == WIRE_HANDLING__WIRE_OPTIONAL)
		m->handling = c->handling;
	m->has_handling = m->handling != WIRE_HANDLING__WIRE_OPTIONAL;
}

static WireMethod method_of(const char *name)
{
	for (WireMethod method = WIRE_METHOD__WIRE_INVITE; sip_method_text(method); method++)
		if (strcmp(name, sip_method_text(method)) == 0)
			return method;
	return WIRE_METHOD__WIRE_OTHER;
}

/* Returns whether the message has the headers that a response needs. */
static bool read_headers(struct sip_parsed *parsed, struct sip_headers *h, struct content *c,
			 const char *method, const char **at, const char *end)
{
	const bool ignores_require = !strcmp(method, "CANCEL") || !strcmp(method, "ACK");
	const WireMessage *m = h->message;
	bool joins = false;
	struct sip_field field;
	enum sip_scan scan;

	while ((scan = sip_scan_field(at, end, &field)) == SIP_SCAN_FIELD) {
		const char *reason;

		if (ignores_require && sip_scan_is(&field, "Require", strlen("Require"), 0))
			continue;
		joins |= sip_scan_is(&field, "Join", strlen("Join"), 0);
		describe(c, &field);
		reason = sip_headers_read(h, &field);
		if (reason)
			fail(parsed, 400, reason);
	}
	if (scan == SIP_SCAN_CUT)
		fail(parsed, 400, "Incomplete Header Section");
	if (joins && m->replaces)
		fail(parsed, 400, "Replaces Contradicts Join");
	return !h->bad_via && m->top_via && m->from && m->to && m->call_id && m->method_name;
}

static enum sip_verdict drop(struct sip_parsed *parsed, const char *reason)
{
	fail(parsed, 0, reason);
	parsed->status = 0;
	return SIP_DROP;
}

enum sip_verdict sip_parse(const void *bytes, size_t len, struct sip_parsed *parsed)
{
	struct content content = { .handling = WIRE_HANDLING__WIRE_UNSTATED };
	struct sip_headers h = { 0 };
	const char *at, *end;
	bool is_response;
	WireMessage *m;
	char *line;

	*parsed = (struct sip_parsed){ 0 };
	if (!len)
		return drop(parsed, "Empty Message");
	if (len > SIP_MESSAGE_MAX) {
		fail(parsed, 513, "Message Too Large");
		len = SIP_MESSAGE_MAX;
	}
	parsed->memory = h.arena = sip_arena_new();
	h.message = m = sip_arena_alloc(h.arena, sizeof(*m));
	wire_message__init(m);
	line = sip_arena_copy(h.arena, bytes, len);
	end = line + len;
	line += strspn(line, "\r\n");
	if (!(at = end_start_line(line)))
		return drop(parsed, "Invalid Start Line");
	is_response = strncasecmp(line, "SIP/", 4) == 0;
	(is_response ? read_status_line : read_request_line)(parsed, m, line);
	if (!read_headers(parsed, &h, &content, line, &at, end))
		return drop(parsed, "Missing Via, From, To, Call-ID or CSeq");
	m->has_withheld = m->withheld != 0;
	m->method = method_of(m->method_name);
	if (!is_response && strcmp(line, m->method_name) != 0)
		fail(parsed, 400, "CSeq Method Does Not Match");
	if (!parsed->reason)
		read_body(parsed, &h, &content, (char *)at, (size_t)(end - at));
	if (parsed->reason && (is_response || strcmp(line, "ACK") == 0))
		return drop(parsed, parsed->reason);
	parsed->message = m;
	return parsed->reason ? SIP_MALFORMED : SIP_VALID;
}

void sip_parsed_free(struct sip_parsed *parsed)
{
	sip_arena_free(parsed->memory);
	*parsed = (struct sip_parsed){ 0 };
}
