#include "sim/base/secret_escape.h"

#include <ctype.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"

#define BYTE_ESCAPE_N 4 /* \xNN */
#define UNIT_ESCAPE_N 6 /* \uNNNN */
#define WIDE_ESCAPE_N 10

struct character {
	size_t source_n; /* 0 = there is no valid escape */
	size_t n;
	uint8_t bytes[4];
};

/* The value of an escape of n bytes that has this letter and hexadecimal digits, or 0. */
static uint32_t hex_escape(const char *p, char letter, size_t n)
{
	char digits[WIDE_ESCAPE_N] = "";

	if (p[0] != '\\' || p[1] != letter)
		return 0;
	for (size_t i = 2; i < n; i++) {
		if (!isxdigit((unsigned char)p[i]))
			return 0;
		digits[i - 2] = p[i];
	}
	return (uint32_t)strtoul(digits, nullptr, 16);
}

static struct character in_utf8(uint32_t code, size_t source_n)
{
	static const uint8_t leads[] = { 0x00, 0xc0, 0xe0, 0xf0 };
	const size_t more = (size_t)(code >= 0x80) + (code >= 0x800) + (code >= 0x10000);
	struct character c = { .source_n = source_n, .n = more + 1 };

	if (!code || code > 0x10ffff)
		return (struct character){};
	for (size_t i = more; i; i--, code >>= 6)
		c.bytes[i] = (uint8_t)(0x80 | (code & 0x3f));
	c.bytes[0] = (uint8_t)(leads[more] | code);
	return c;
}

/* Python writes both the bytes of UTF-8 and the characters of Latin-1 in this way. */
static struct character byte_escapes(const char *p)
{
	const uint32_t lead = hex_escape(p, 'x', BYTE_ESCAPE_N);
	const size_t n = (size_t)1 + (lead >= 0xc2) + (lead >= 0xe0) + (lead >= 0xf0);
	struct character c = { .source_n = n * BYTE_ESCAPE_N, .n = n, .bytes = { (uint8_t)lead } };

	if (n == 1)
		return in_utf8(lead, BYTE_ESCAPE_N);
	for (size_t i = 1; i < n; i++) {
		c.bytes[i] = (uint8_t)hex_escape(p + i * BYTE_ESCAPE_N, 'x', BYTE_ESCAPE_N);
		if ((c.bytes[i] & 0xc0) != 0x80)
			return in_utf8(lead, BYTE_ESCAPE_N);
	}
	return c;
}

/* A character of UTF-16 can be a pair of surrogates. */
static struct character unit_escapes(const char *p)
{
	const uint32_t high = hex_escape(p, 'u', UNIT_ESCAPE_N);

	if ((high & 0xfc00) == 0xd800) {
		const uint32_t low = hex_escape(p + UNIT_ESCAPE_N, 'u', UNIT_ESCAPE_N);

		if ((low & 0xfc00) == 0xdc00)
			return in_utf8(0x10000 + ((high & 0x3ff) << 10) + (low & 0x3ff),
				       2 * UNIT_ESCAPE_N);
	}
	return in_utf8(high, UNIT_ESCAPE_N);
}

static struct character escape_at(const char *p)
{
	static const char letters[] = "\\\"'/bfnrt", meanings[] = "\\\"'/\b\f\n\r\t";
	const char *letter;

	if (p[0] != '\\' || !p[1])
		return (struct character){};
	if (p[1] == 'x')
		return byte_escapes(p);
	if (p[1] == 'u')
		return unit_escapes(p);
	letter = strchr(letters, p[1]);
	if (letter)
		return in_utf8((uint8_t)meanings[letter - letters], 2);
	return in_utf8(hex_escape(p, 'U', WIDE_ESCAPE_N), WIDE_ESCAPE_N);
}

struct sim_unescaped sim_unescaped_new(const char *text)
{
	const size_t size = strlen(text) + 1;
	struct sim_unescaped u = { checked_pointer(strdup(text)),
				   checked_calloc(size, sizeof(*u.origin)) };

	for (size_t i = 0; i < size; i++)
		u.origin[i] = i;
	return u;
}

void sim_unescaped_destroy(struct sim_unescaped *u)
{
	free(u->text);
	free(u->origin);
	*u = (struct sim_unescaped){};
}

/* An escape is longer than its character, so this works in place. */
bool sim_unescape(struct sim_unescaped *u)
{
	size_t from = 0, to = 0;

	while (u->text[from]) {
		const size_t origin = u->origin[from];
		struct character c = escape_at(u->text + from);

		if (!c.source_n)
			c = (struct character){ 1, 1, { (uint8_t)u->text[from] } };
		for (size_t i = 0; i < c.n; i++, to++) {
			u->text[to] = (char)c.bytes[i];
			u->origin[to] = origin;
		}
		from += c.source_n;
	}
	u->text[to] = '\0';
	u->origin[to] = u->origin[from];
	return to < from;
}
