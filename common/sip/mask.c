#include "common/sip/mask.h"

#include <string.h>

enum state {
	OUTSIDE,      /* looks for the header's name, which also ends Proxy-Authorization */
	NAMED,	      /* before the colon */
	SCHEME,	      /* looks for Digest */
	OTHER_SCHEME, /* in the name of another scheme */
	OPAQUE,	      /* in its credentials */
	PARAMETERS,   /* looks for the parameter response */
	RESPONSE,     /* before its equals sign */
	ASSIGNED,     /* before its value */
	VALUE,
};

static const char header[] = "authorization";

static bool is_blank(uint8_t c)
{
	return c == ' ' || c == '\t';
}

static void enter(struct sip_mask *m, enum state state)
{
	*m = (struct sip_mask){ .state = (uint8_t)state };
}

/* Advances the search for a word in lower case. Returns true at its last letter. */
static bool completes(struct sip_mask *m, const char *word, uint8_t c)
{
	const char lower = (char)(c | 0x20);

	if (word[m->matched] == lower)
		m->matched++;
	else
		m->matched = *word == lower;
	return !word[m->matched];
}

static void read_scheme(struct sip_mask *m, uint8_t c)
{
	static const char digest[] = "digest";

	if (!m->matched && is_blank(c))
		return;
	if (digest[m->matched] != (char)(c | 0x20))
		enter(m, is_blank(c) ? OPAQUE : OTHER_SCHEME);
	else if (!digest[++m->matched])
		enter(m, PARAMETERS);
}

static void expect(struct sip_mask *m, uint8_t c, uint8_t sign, enum state found,
		   enum state otherwise)
{
	if (!is_blank(c))
		enter(m, c == sign ? found : otherwise);
}

/* Takes one byte of a line, and returns whether it is secret. */
static bool is_secret(struct sip_mask *m, uint8_t c)
{
	switch ((enum state)m->state) {
	case OUTSIDE:
		if (completes(m, header, c))
			enter(m, NAMED);
		return false;
	case NAMED:
		expect(m, c, ':', SCHEME, OUTSIDE);
		return false;
	case SCHEME:
		read_scheme(m, c);
		return false;
	case OTHER_SCHEME:
		if (is_blank(c))
			enter(m, OPAQUE);
		return false;
	case OPAQUE:
		return !is_blank(c);
	case PARAMETERS:
		if (completes(m, "response", c))
			enter(m, RESPONSE);
		return false;
	case RESPONSE:
		expect(m, c, '=', ASSIGNED, PARAMETERS);
		return false;
	case ASSIGNED:
		expect(m, c, ',', PARAMETERS, VALUE);
		return m->state == VALUE && c != '"';
	case VALUE:
		if (c == '"' || c == ',')
			enter(m, PARAMETERS);
		return m->state == VALUE && !is_blank(c);
	}
	return false;
}

/* Few messages have credentials. This skips to where the header's name can begin: shortly before a
 * z, or at the end of the piece. */
static size_t skip_outside(const uint8_t *text, size_t at, size_t len)
{
	const size_t before_z = (size_t)(strchr(header, 'z') - header);
	const uint8_t *lower = memchr(text + at, 'z', len - at);
	const size_t until = lower ? (size_t)(lower - text) : len;
	const uint8_t *upper = memchr(text + at, 'Z', until - at);
	const size_t z = upper ? (size_t)(upper - text) : until;

	return z - at > before_z ? z - before_z : at;
}

void sip_mask(struct sip_mask *mask, uint8_t *text, size_t len)
{
	for (size_t at = 0; at < len; at++) {
		if (sip_mask_is_idle(mask))
			at = skip_outside(text, at, len);
		if (text[at] == '\r' || text[at] == '\n') {
			mask->matched = 0;
			mask->line_ended = mask->state != OUTSIDE;
			continue;
		}
		if (mask->line_ended && !is_blank(text[at]))
			enter(mask, OUTSIDE);
		mask->line_ended = false;
		if (is_secret(mask, text[at]))
			text[at] = '*';
	}
}

bool sip_mask_is_idle(const struct sip_mask *mask)
{
	return mask->state == OUTSIDE && !mask->matched;
}
