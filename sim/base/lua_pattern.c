/* Counts the work of a pattern search.
 *
 * Lua's matcher cannot be interrupted, and no estimate tells an ordinary pattern from an explosive
 * one. This search backtracks in the same order, but produces only the number of its steps. Lua
 * raises an error as soon as it reaches a malformed item, so any treatment of one is safe here. */
#include "sim/base/lua_library.h"

#include <ctype.h>
#include <string.h>

#define CAPTURES_MAX 32 /* as in Lua */
#define NO_MATCH     SIZE_MAX

struct search {
	const unsigned char *text, *pattern; /* both have a NUL after their end */
	size_t text_n, pattern_n;
	uint64_t steps, limit;
	size_t captures_n;
	struct capture {
		size_t from, to; /* `to` is NO_MATCH while it is open */
		bool position;
	} captures[CAPTURES_MAX];
};

/* Whether c matches %letter. */
static bool in_class(int c, int letter)
{
	static const char letters[] = "acdglpsuwx";
	static int (*const tests[])(int) = { isalpha, iscntrl, isdigit, isgraph, islower,
					     ispunct, isspace, isupper, isalnum, isxdigit };

	if (letter == 'z' || letter == 'Z')
		return !c == (letter == 'z');
	for (size_t i = 0; letters[i]; i++)
		if (letters[i] == (letter | ' ') && letter >= 'A')
			return !tests[i](c) == (letter < 'a');
	return c == letter;
}

/* The end of the character, class or set at p. It is beyond the pattern's end if that is malformed. */
static size_t item_end(struct search *s, size_t p)
{
	size_t end = p + 1;

	if (s->pattern[p] != '[')
		return end + (s->pattern[p] == '%');
	end += s->pattern[end] == '^';
	for (const size_t first = end;
	     end < s->pattern_n && (end == first || s->pattern[end] != ']');)
		end += s->pattern[end] == '%' ? 2 : 1;
	s->steps += (end - p) / 8;
	return end + 1;
}

static bool in_item(struct search *s, int c, size_t p, size_t end)
{
	const unsigned char *item = s->pattern + p, *last = s->pattern + end - 1;
	bool found = false;

	s->steps += 1 + (end - p) / 8;
	if (*item != '[')
		return *item == '%' ? in_class(c, item[1]) : *item == '.' || *item == c;
	for (const unsigned char *at = item + 1 + (item[1] == '^'); at < last && !found; at++) {
		if (*at == '%') {
			found = in_class(c, *++at);
		} else if (at + 2 < last && at[1] == '-') {
			found = c >= *at && c <= at[2];
			at += 2;
		} else {
			found = c == *at;
		}
	}
	return found != (item[1] == '^');
}

static bool takes(struct search *s, size_t at, size_t p, size_t end)
{
	return at < s->text_n && s->steps <= s->limit && in_item(s, s->text[at], p, end);
}

/* %bxy */
static size_t balanced(struct search *s, size_t at, int open, int close)
{
	size_t depth = 1;

	if (at == s->text_n || s->text[at] != open)
		return NO_MATCH;
	for (at++; at < s->text_n && depth; at++, s->steps++)
		depth = s->text[at] == close ? depth - 1 : depth + (s->text[at] == open);
	return depth ? NO_MATCH : at;
}

/* %1 to %9 */
static size_t repeated(struct search *s, size_t at, size_t index)
{
	const struct capture *c = index < s->captures_n ? &s->captures[index] : NULL;
	const size_t n = c && !c->position && c->to != NO_MATCH ? c->to - c->from : NO_MATCH;

	if (!c || n > s->text_n - at)
		return NO_MATCH;
	s->steps += n / 16;
	return memcmp(s->text + c->from, s->text + at, n) ? NO_MATCH : at + n;
}

static struct capture *open_capture(struct search *s)
{
	for (size_t i = s->captures_n; i-- > 0;)
		if (s->captures[i].to == NO_MATCH)
			return &s->captures[i];
	return NULL;
}

/* Each level of the recursion consumes a part of the pattern. */
static size_t match(struct search *s, size_t at, size_t p);

static size_t match_capture(struct search *s, size_t at, size_t p)
{
	const bool opens = s->pattern[p] == '(', position = opens && s->pattern[p + 1] == ')';
	struct capture *c;
	size_t end;

	if (opens && s->captures_n == CAPTURES_MAX)
		return NO_MATCH;
	c = opens ? &s->captures[s->captures_n++] : open_capture(s);
	*c = (struct capture){ opens ? at : c->from, opens && !position ? NO_MATCH : at, position };
	end = match(s, at, p + 1 + position);
	c->to = NO_MATCH;
	s->captures_n -= opens;
	return end;
}

/* An item that is followed by *, +, - or ?. */
static size_t match_repetition(struct search *s, size_t at, size_t p, size_t end)
{
	const int kind = s->pattern[end];
	size_t n = 0, result = NO_MATCH;

	if (kind == '-') {
		while ((result = match(s, at, end + 1)) == NO_MATCH && takes(s, at, p, end))
			at++;
		return result;
	}
	while ((kind != '?' || !n) && takes(s, at + n, p, end))
		n++;
	for (n++; n-- > (kind == '+') && result == NO_MATCH && s->steps <= s->limit;)
		result = match(s, at + n, end + 1);
	return result;
}

/* Where the pattern from p on ends, if it matches the text at `at`. */
static size_t match(struct search *s, size_t at, size_t p)
{
	while (p < s->pattern_n && at != NO_MATCH) {
		const int c = s->pattern[p], escaped = c == '%' ? s->pattern[p + 1] : 0;
		const size_t end = escaped == 'b' ? p + 4 : item_end(s, escaped == 'f' ? p + 2 : p);

		if (++s->steps > s->limit || end > s->pattern_n)
			return NO_MATCH;
		/* Without other special characters, find takes a ) literally. */
		if (c == '(' || (c == ')' && open_capture(s)))
			return match_capture(s, at, p);
		if (c == '$' && end == s->pattern_n)
			return at == s->text_n ? at : NO_MATCH;
		if (escaped == 'b')
			at = balanced(s, at, s->pattern[p + 2], s->pattern[p + 3]);
		else if (escaped == 'f')
			at = !in_item(s, at ? s->text[at - 1] : 0, p + 2, end) &&
					     in_item(s, s->text[at], p + 2, end)
				     ? at
				     : NO_MATCH;
		else if (escaped >= '0' && escaped <= '9')
			at = repeated(s, at, (size_t)(escaped - '1'));
		else if (s->pattern[end] == '*' || s->pattern[end] == '+' ||
			 s->pattern[end] == '-' || s->pattern[end] == '?')
			return match_repetition(s, at, p, end);
		else
			at = takes(s, at, p, end) ? at + 1 : NO_MATCH;
		p = end;
	}
	return at;
}

struct sim_lua_work sim_lua_search_work(const struct sim_lua_search *query, uint64_t limit)
{
	struct search s = { .text = (const unsigned char *)query->text,
			    .pattern = (const unsigned char *)query->pattern,
			    .text_n = query->text_n,
			    .pattern_n = query->pattern_n,
			    .limit = limit };
	struct sim_lua_work work = { .end = NO_MATCH };

	for (size_t at = query->from;
	     at <= s.text_n && work.matches < query->matches_max && ++s.steps <= limit;) {
		const size_t end = match(&s, at, query->anchored);

		if (end == NO_MATCH || end == work.end) {
			at++;
		} else {
			at = work.end = end;
			work.matches++;
		}
		if (query->anchored)
			break;
	}
	work.steps = s.steps;
	return work;
}
