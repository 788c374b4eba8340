#include "sim/base/blank.h"

#include <stdbool.h>
#include <stdlib.h>
#include <string.h>

static const struct blank {
	const char *first, *last; /* a range of characters of equal length */
	bool invisible;
} blanks[] = {
	{ "\u00a0", "\u00a0", false }, { "\u2000", "\u200a", false }, { "\u202f", "\u202f", false },
	{ "\u205f", "\u205f", false }, { "\u3000", "\u3000", false }, { "\u200b", "\u200b", true },
	{ "\u200e", "\u200f", true },  { "\u2060", "\u2060", true },  { "\ufeff", "\ufeff", true },
};

/* The non-ASCII blank at the start of the n bytes of text, or NULL. */
static const struct blank *unicode_blank(const char *text, size_t n)
{
	if ((unsigned char)*text < 0xc2)
		return NULL;
	for (size_t i = 0; i < sizeof(blanks) / sizeof(blanks[0]); i++) {
		size_t length = strlen(blanks[i].first);

		if (length <= n && memcmp(text, blanks[i].first, length) >= 0 &&
		    memcmp(text, blanks[i].last, length) <= 0)
			return &blanks[i];
	}
	return NULL;
}

static size_t blank_length(const char *text, size_t n)
{
	const struct blank *blank = unicode_blank(text, n);

	if (blank)
		return strlen(blank->first);
	return *text == ' ' || (*text >= '\t' && *text <= '\r');
}

size_t sim_blank_span(const char *text)
{
	size_t span = 0, length;

	while ((length = blank_length(text + span, strnlen(text + span, 3))) > 0)
		span += length;
	return span;
}

size_t sim_blank_end(const char *text, size_t n)
{
	size_t length = 1;

	while (length <= 3 && length <= n) {
		if (blank_length(text + n - length, length) == length) {
			n -= length;
			length = 0;
		}
		length++;
	}
	return n;
}

static bool is_visible_ascii(char c)
{
	return c > ' ' && c <= '~';
}

void sim_blank_trim(char *text)
{
	const char *start;
	size_t n;

	if (is_visible_ascii(*text) && is_visible_ascii(text[strlen(text) - 1]))
		return;
	start = text + sim_blank_span(text);
	n = sim_blank_end(start, strlen(start));
	memmove(text, start, n);
	text[n] = '\0';
}

static size_t string_length(const char *text, bool escapes)
{
	size_t n = 1;

	while (text[n] && text[n] != text[0])
		n += escapes && text[n] == '\\' && text[n + 1] ? 2 : 1;
	return text[n] ? n + 1 : n;
}

/* The length of Lua's [==[ ... ]==], or 0 if text does not start with one. */
static size_t long_bracket_length(const char *text)
{
	size_t level;

	if (*text != '[')
		return 0;
	level = strspn(text + 1, "=");
	if (text[level + 1] != '[')
		return 0;
	for (const char *end = strchr(text, ']'); end; end = strchr(end + 1, ']'))
		if (strspn(end + 1, "=") == level && end[level + 1] == ']')
			return (size_t)(end - text) + level + 2;
	return strlen(text);
}

static size_t sql_comment_length(const char *text)
{
	const char *end;

	if (strncmp(text, "--", 2) == 0)
		return strcspn(text, "\n");
	if (strncmp(text, "/*", 2) != 0)
		return 0;
	end = strstr(text + 2, "*/");
	return end ? (size_t)(end - text) + 2 : strlen(text);
}

/* The length of the string or comment at the start of text, or 0. */
static size_t quoted_length(const char *text, enum sim_syntax syntax)
{
	size_t n;

	if (syntax != SIM_SYNTAX_PLAIN && (*text == '"' || *text == '\''))
		return string_length(text, syntax == SIM_SYNTAX_JSON || syntax == SIM_SYNTAX_LUA);
	if (syntax == SIM_SYNTAX_SQL)
		return sql_comment_length(text);
	if (syntax != SIM_SYNTAX_LUA)
		return 0;
	if (text[0] != '-' || text[1] != '-')
		return long_bracket_length(text);
	n = long_bracket_length(text + 2);
	return n ? n + 2 : strcspn(text, "\r\n");
}

size_t sim_blank_normalize(char *text, size_t n, enum sim_syntax syntax)
{
	size_t from = 0, to = 0;
	unsigned char bits = 0;

	for (size_t i = 0; i < n; i++)
		bits |= (unsigned char)text[i];
	if (bits < 0x80)
		from = to = n;
	while (from < n) {
		const struct blank *blank = unicode_blank(text + from, n - from);
		size_t end = from + quoted_length(text + from, syntax);

		if (blank) {
			from += strlen(blank->first);
			if (!blank->invisible)
				text[to++] = ' ';
			continue;
		}
		do
			text[to++] = text[from++];
		while (from < end);
	}
	text[to] = '\0';
	return to;
}

char *sim_blank_normalized(const char *text, enum sim_syntax syntax)
{
	char *copy = strdup(text);

	if (!copy)
		abort();
	sim_blank_normalize(copy, strlen(copy), syntax);
	return copy;
}
