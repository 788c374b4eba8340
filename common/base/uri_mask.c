#include "common/base/uri_mask.h"

#include <string.h>

#define URI_ENDS " \t\r\n<>\"@"

enum state {
	OUTSIDE,      /* looks for the colon of a scheme */
	FIRST_SLASH,  /* of a scheme other than SIP's */
	SECOND_SLASH, /* the same */
	USER,	      /* or a host */
	PORT,	      /* or a password that has had only digits so far */
	PASSWORD,
};

constexpr uint64_t SIP = 's' << 16 | 'i' << 8 | 'p';
constexpr uint64_t SIPS = SIP << 8 | 's';

/* The number of bytes before the first of `ends`, or before a null byte. */
static size_t span_until(const uint8_t *text, size_t len, const char *ends)
{
	size_t n = 0;

	while (n < len && !strchr(ends, text[n]))
		n++;
	return n;
}

/* Each of these takes the rest of a piece, and returns the number of bytes that it has read. */

static size_t read_scheme(struct uri_mask *m, const uint8_t *text, size_t len)
{
	const uint8_t *colon = memchr(text, ':', len);
	const size_t n = colon ? (size_t)(colon - text) : len;

	for (size_t i = n > sizeof(m->word) ? n - sizeof(m->word) : 0; i < n; i++) {
		const uint8_t lower = text[i] | 0x20;

		m->word = lower >= 'a' && lower <= 'z' ? m->word << 8 | lower : 0;
	}
	if (!colon)
		return n;
	m->is_sip = m->word == SIP || m->word == SIPS;
	m->state = m->is_sip ? USER : FIRST_SLASH;
	m->word = 0;
	return n + 1;
}

static size_t expect(struct uri_mask *m, uint8_t c, uint8_t sign, enum state found)
{
	m->state = (uint8_t)(c == sign ? found : OUTSIDE);
	return c == sign;
}

static size_t read_user(struct uri_mask *m, const uint8_t *text, size_t len)
{
	const size_t n = span_until(text, len, m->is_sip ? URI_ENDS ":[," : URI_ENDS ":[/?#");

	return n == len ? n : n + expect(m, text[n], ':', PORT);
}

static size_t read_password(struct uri_mask *m, uint8_t *text, size_t len)
{
	const size_t n = span_until(text, len, m->is_sip ? URI_ENDS ":;?/" : URI_ENDS "/");

	if (n == len || text[n] == '@')
		memset(text, '*', n);
	m->state = n == len ? PASSWORD : OUTSIDE;
	return n;
}

static size_t read_port(struct uri_mask *m, uint8_t *text, size_t len)
{
	for (size_t i = 0; i < len; i++)
		if (text[i] < '0' || text[i] > '9')
			return read_password(m, text, len);
	return len;
}

static size_t read_part(struct uri_mask *m, uint8_t *text, size_t len)
{
	switch ((enum state)m->state) {
	case OUTSIDE:
		return read_scheme(m, text, len);
	case FIRST_SLASH:
		return expect(m, *text, '/', SECOND_SLASH);
	case SECOND_SLASH:
		return expect(m, *text, '/', USER);
	case USER:
		return read_user(m, text, len);
	case PORT:
		return read_port(m, text, len);
	case PASSWORD:
		return read_password(m, text, len);
	}
	return len;
}

void uri_mask(struct uri_mask *mask, uint8_t *text, size_t len)
{
	for (size_t at = 0; at < len;)
		at += read_part(mask, text + at, len - at);
}

bool uri_mask_is_idle(const struct uri_mask *mask)
{
	return mask->state == OUTSIDE && !mask->word;
}
