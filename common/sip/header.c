#include "common/sip/header.h"

#include <string.h>
#include <strings.h>

#include "common/sip/syntax.h"

#define FIELD(name)    offsetof(WireMessage, name), 0
#define LIST(name)     offsetof(WireMessage, name), offsetof(WireMessage, n_##name)
#define OPTIONAL(name) offsetof(WireMessage, name), offsetof(WireMessage, has_##name)

enum {
	ONCE = 1,     /* a second header of this name is invalid */
	COMMAS = 2,   /* the value is a comma-separated list */
	ADVISORY = 4, /* ignored if invalid */
	PROXY = 8,
};

struct header {
	const char *name, *invalid;
	size_t name_len;
	char compact;
	unsigned flags;
	bool (*read)(struct sip_headers *h, const struct header *header, char *text);
	size_t field, companion; /* offsets of the field and of its n_ or has_ member, or 0 */
};

static void *member(struct sip_headers *h, size_t offset)
{
	return (char *)h->message + offset;
}

/* Stores a pointer in a field or appends it to a list. A field keeps its first value. */
static bool store(struct sip_headers *h, const struct header *header, void *item, size_t max)
{
	char *current;
	size_t *count;

	if (!item)
		return false;
	memcpy(&current, member(h, header->field), sizeof(current));
	if (!header->companion) {
		if (!current)
			memcpy(member(h, header->field), &item, sizeof(item));
		return true;
	}
	count = member(h, header->companion);
	if (*count == max)
		return false;
	if (!current) {
		current = sip_arena_alloc(h->arena, max * sizeof(item));
		memcpy(member(h, header->field), &current, sizeof(current));
	}
	memcpy(current + (*count)++ * sizeof(item), &item, sizeof(item));
	return true;
}

static bool to_number(const char *text, uint32_t *number)
{
	return text && sip_scan_number(text, strlen(text), number);
}

static bool read_text(struct sip_headers *h, const struct header *header, char *text)
{
	return store(h, header, text, 1);
}

static bool read_call_id(struct sip_headers *h, const struct header *header, char *text)
{
	return *text && !text[sip_scan_span(text, CHAR_VISIBLE)] && store(h, header, text, 1);
}

static bool read_token(struct sip_headers *h, const struct header *header, char *text)
{
	return !*text || (!text[sip_scan_token(text)] && store(h, header, text, SIP_TOKENS_MAX));
}

/* Parameters and a comment may follow the number. */
static bool read_number(struct sip_headers *h, const struct header *header, char *text)
{
	if (!sip_scan_number(text, strcspn(text, " \t;("), member(h, header->field)))
		return false;
	if (header->companion)
		*(protobuf_c_boolean *)member(h, header->companion) = true;
	return true;
}

static bool read_address(struct sip_headers *h, const struct header *header, char *text)
{
	return store(h, header, sip_syntax_address(h->arena, text, NULL), SIP_REPEAT_MAX);
}

/* A substitute for an invalid From or To allows the 400 response that reports it. */
static bool read_party(struct sip_headers *h, const struct header *header, char *text)
{
	static const char substitute[] = "<sip:invalid>";

	if (read_address(h, header, text))
		return true;
	read_address(h, header, sip_arena_copy(h->arena, substitute, strlen(substitute)));
	return false;
}

static bool read_contact(struct sip_headers *h, const struct header *header, char *text)
{
	const WireMessage *m = h->message;
	WireAddress *star;

	if (m->n_contact && m->contact[0]->star)
		return false;
	if (strcmp(text, "*") != 0)
		return read_address(h, header, text);
	star = sip_arena_alloc(h->arena, sizeof(*star));
	wire_address__init(star);
	star->star = true;
	return !m->n_contact && store(h, header, star, SIP_REPEAT_MAX);
}

static bool read_via(struct sip_headers *h, const struct header *header, char *text)
{
	WireMessage *m = h->message;

	if (!m->n_via)
		m->top_via = sip_syntax_via(h->arena, sip_arena_copy(h->arena, text, strlen(text)));
	return *text && m->top_via && store(h, header, text, SIP_REPEAT_MAX);
}

static bool read_cseq(struct sip_headers *h, const struct header *header, char *text)
{
	size_t digits = sip_scan_span(text, CHAR_VISIBLE);
	char *method = text + digits + strspn(text + digits, " \t");

	return sip_scan_number(text, digits, &h->message->cseq) && h->message->cseq < UINT32_MAX &&
	       *method && !method[sip_scan_token(method)] && store(h, header, method, 1);
}

static bool read_length(struct sip_headers *h, const struct header *header, char *text)
{
	uint32_t length;

	(void)header;
	if (!to_number(text, &length) || (h->has_length && length != h->length))
		return false;
	h->has_length = true;
	h->length = length;
	return true;
}

static bool read_content_type(struct sip_headers *h, const struct header *header, char *text)
{
	char *out = text, *in = text;
	struct sip_value value;

	for (; *in && *in != ';'; in++)
		if (*in != ' ' && *in != '\t')
			*out++ = *in >= 'A' && *in <= 'Z' ? (char)(*in | 0x20) : *in;
	memmove(out, in, strlen(in) + 1);
	if (strncmp(text, "multipart/", strlen("multipart/")) == 0) {
		if (!sip_syntax_value(sip_arena_copy(h->arena, text, strlen(text)), &value))
			return false;
		h->boundary = sip_scan_unquote(sip_syntax_param(&value, "boundary"));
	}
	return !*text || store(h, header, text, 1);
}

static bool read_digest(struct sip_headers *h, const struct header *header, char *text)
{
	WireDigest *digest;

	if (sip_scan_token(text) != strlen("Digest") ||
	    strncasecmp(text, "Digest", strlen("Digest")) != 0)
		return true;
	digest = sip_syntax_digest(h->arena, text);
	if (digest)
		digest->proxy = (header->flags & PROXY) != 0;
	return store(h, header, digest, SIP_REPEAT_MAX);
}

static bool read_session_expires(struct sip_headers *h, const struct header *header, char *text)
{
	struct sip_value value;
	const char *refresher;

	if (!sip_syntax_value(text, &value))
		return false;
	refresher = sip_syntax_param(&value, "refresher");
	if (refresher && strcasecmp(refresher, "uac") == 0)
		h->message->refresher = WIRE_REFRESHER__WIRE_UAC;
	else if (refresher && strcasecmp(refresher, "uas") == 0)
		h->message->refresher = WIRE_REFRESHER__WIRE_UAS;
	return read_number(h, header, value.word);
}

static bool read_refer_to(struct sip_headers *h, const struct header *header, char *text)
{
	return store(h, header, sip_syntax_address(h->arena, text, &h->message->refer_replaces), 1);
}

static bool read_replaces(struct sip_headers *h, const struct header *header, char *text)
{
	return store(h, header, sip_syntax_replaces(h->arena, text), 1);
}

static bool read_event(struct sip_headers *h, const struct header *header, char *text)
{
	struct sip_value value;

	if (!sip_syntax_value(text, &value))
		return false;
	h->message->event_id = sip_syntax_param(&value, "id");
	return store(h, header, value.word, 1);
}

static bool read_subscription(struct sip_headers *h, const struct header *header, char *text)
{
	WireMessage *m = h->message;
	struct sip_value value;

	if (!sip_syntax_value(text, &value))
		return false;
	m->subscription_reason = sip_syntax_param(&value, "reason");
	m->has_subscription_expires_s =
		to_number(sip_syntax_param(&value, "expires"), &m->subscription_expires_s);
	return store(h, header, value.word, 1);
}

static bool read_reason(struct sip_headers *h, const struct header *header, char *text)
{
	struct sip_value value;
	uint32_t cause;

	(void)header;
	if (sip_syntax_value(text, &value) && strcasecmp(value.word, "Q.850") == 0 &&
	    to_number(sip_syntax_param(&value, "cause"), &cause) && cause <= 127)
		h->message->q850_cause = cause;
	return true;
}

/* A request for privacy also counts if it is misplaced, or if the address is invalid. */
static bool read_remote_party(struct sip_headers *h, const struct header *header, char *text)
{
	const bool asks = strcasestr(text, "privacy=full") || strcasestr(text, "privacy=uri") ||
			  strcasestr(text, "privacy=name");
	WireAddress *party = sip_syntax_address(h->arena, text, NULL);
	const unsigned withheld = sip_address_withheld(party);

	h->message->withheld |= asks && !withheld ? SIP_WITHHELD_ALL : withheld;
	return store(h, header, party, 1);
}

/* No other value of RFC 3323 contains one of these words. */
static bool read_privacy(struct sip_headers *h, const struct header *header, char *text)
{
	(void)header;
	if (strcasestr(text, "id") || strcasestr(text, "user") || strcasestr(text, "header"))
		h->message->withheld = SIP_WITHHELD_ALL;
	return true;
}

#define NAME(name) name, "Invalid " name " Header", sizeof(name) - 1

/* Via is first; the other frequent headers follow. */
static const struct header known[] = {
	{ NAME("Via"), 'v', COMMAS, read_via, LIST(via) },
	{ NAME("From"), 'f', ONCE, read_party, FIELD(from) },
	{ NAME("To"), 't', ONCE, read_party, FIELD(to) },
	{ NAME("Call-ID"), 'i', ONCE, read_call_id, FIELD(call_id) },
	{ NAME("CSeq"), 0, ONCE, read_cseq, FIELD(method_name) },
	{ NAME("Content-Length"), 'l', 0, read_length, 0, 0 },
	{ NAME("Max-Forwards"), 0, ONCE, read_number, OPTIONAL(max_forwards) },
	{ NAME("Contact"), 'm', COMMAS, read_contact, LIST(contact) },
	{ NAME("Content-Type"), 'c', ONCE, read_content_type, FIELD(content_type) },
	{ NAME("Route"), 0, COMMAS, read_address, LIST(route) },
	{ NAME("Record-Route"), 0, COMMAS, read_address, LIST(record_route) },
	{ NAME("Expires"), 0, ONCE, read_number, OPTIONAL(expires_s) },
	{ NAME("Min-Expires"), 0, ONCE, read_number, FIELD(min_expires_s) },
	{ NAME("Retry-After"), 0, ADVISORY, read_number, OPTIONAL(retry_after_s) },
	{ NAME("Supported"), 'k', COMMAS | ADVISORY, read_token, LIST(supported) },
	{ NAME("Require"), 0, COMMAS, read_token, LIST(require) },
	{ NAME("Unsupported"), 0, COMMAS | ADVISORY, read_token, LIST(unsupported) },
	{ NAME("Allow"), 0, COMMAS | ADVISORY, read_token, LIST(allow) },
	{ NAME("Session-Expires"), 'x', ONCE, read_session_expires, FIELD(session_expires_s) },
	{ NAME("Min-SE"), 0, ONCE, read_number, FIELD(min_se_s) },
	{ NAME("Authorization"), 0, 0, read_digest, LIST(credentials) },
	{ NAME("Proxy-Authorization"), 0, PROXY, read_digest, LIST(credentials) },
	{ NAME("WWW-Authenticate"), 0, 0, read_digest, LIST(challenge) },
	{ NAME("Proxy-Authenticate"), 0, PROXY, read_digest, LIST(challenge) },
	{ NAME("Refer-To"), 'r', ONCE, read_refer_to, FIELD(refer_to) },
	{ NAME("Referred-By"), 'b', ADVISORY, read_address, FIELD(referred_by) },
	{ NAME("Replaces"), 0, ONCE, read_replaces, FIELD(replaces) },
	{ NAME("Event"), 'o', ONCE, read_event, FIELD(event) },
	{ NAME("Subscription-State"), 0, ONCE, read_subscription, FIELD(subscription_state) },
	{ NAME("Reason"), 0, COMMAS | ADVISORY, read_reason, 0, 0 },
	{ NAME("P-Asserted-Identity"), 0, COMMAS | ADVISORY, read_address,
	  FIELD(asserted_identity) },
	{ NAME("Remote-Party-ID"), 0, COMMAS | ADVISORY, read_remote_party, FIELD(remote_party) },
	{ NAME("Privacy"), 0, ADVISORY, read_privacy, 0, 0 },
	{ NAME("Timestamp"), 0, ADVISORY, read_text, FIELD(timestamp) },
	{ NAME("Diversion"), 0, COMMAS | ADVISORY, read_address, LIST(diversion) },
	{ NAME("User-Agent"), 0, ADVISORY, read_text, FIELD(user_agent) },
	{ NAME("Server"), 0, ADVISORY, read_text, FIELD(user_agent) },
};
#define KNOWN (sizeof(known) / sizeof(known[0]))
static_assert(KNOWN <= 64, "sip_headers.seen has one bit for each header");

/* Replaces line breaks, and control characters after a backslash, with spaces, and terminates the
 * text. Fails on other control characters. */
static bool unfold(char *text, size_t len)
{
	for (size_t i = sip_scan_span(text, CHAR_TEXT); i < len; i++) {
		if (!sip_scan_is_control(text[i]))
			continue;
		if (text[i] != '\n' && (text[i] != '\r' || text[i + 1] != '\n') &&
		    (!i || text[i - 1] != '\\'))
			return false;
		text[i] = ' ';
	}
	text[len] = '\0';
	return true;
}

static bool read_list(struct sip_headers *h, const struct header *header, char *text)
{
	for (bool more = true; more;) {
		char *comma = strchrnul(text, ','), *end;

		if (*comma) /* it may be within quotes or brackets */
			comma = sip_scan_to(text, ',');
		end = comma;
		more = *comma != '\0';
		while (end > text && (end[-1] == ' ' || end[-1] == '\t'))
			end--;
		*end = '\0';
		while (*text == ' ' || *text == '\t')
			text++;
		if (!header->read(h, header, text) && !(header->flags & ADVISORY))
			return false;
		text = comma + 1;
	}
	return true;
}

const char *sip_headers_read(struct sip_headers *h, const struct sip_field *field)
{
	for (size_t i = 0; i < KNOWN; i++) {
		const struct header *header = &known[i];
		char *text = (char *)field->value;
		bool repeated;

		if (!sip_scan_is(field, header->name, header->name_len, header->compact))
			continue;
		repeated = (header->flags & ONCE) && (h->seen >> i & 1);
		h->seen |= UINT64_C(1) << i;
		if (!repeated && unfold(text, field->value_len) &&
		    (header->flags & COMMAS ? read_list : header->read)(h, header, text))
			return NULL;
		h->bad_via |= header->read == read_via;
		return header->flags & ADVISORY ? NULL : header->invalid;
	}
	return NULL;
}
