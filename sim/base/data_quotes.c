/* Characters that word processors put in place of Lua's punctuation. */
#include "sim/base/data_scan.h"

#include <stdio.h>
#include <string.h>

/* The single bytes are Windows-1252. */
static const char *const quotes[] = { "“", "”",	   "„",	   "‟",	   "‘",	   "’",	   "‚",	 "‛",
				      "«", "»",	   "‹",	   "›",	   "″",	   "′",	   "＂", "´",
				      "`", "\x93", "\x94", "\x84", "\x91", "\x92", NULL };
static const char *const dashes[] = { "–", "—", "−", "‐", "‑", "‒", "―", "\x96", "\x97", NULL };

static size_t length_in(const char *const *list, const char *p)
{
	for (; (*p & 0x80 || *p == '`') && *list; list++)
		if (!strncmp(p, *list, strlen(*list)))
			return strlen(*list);
	return 0;
}

static size_t character_length(const char *p)
{
	size_t n = 1;

	while ((*p & 0xc0) == 0xc0 && n < 4 && (p[n] & 0xc0) == 0x80)
		n++;
	return n;
}

/* The first curly quote in a string, or NULL; and the last. */
static const char *find_quotes(const struct sim_lua_token *string, const char **last)
{
	const char *first = NULL;

	for (const char *p = string->at; p < string->at + string->n; p += character_length(p))
		if (length_in(quotes, p)) {
			first = first ? first : p;
			*last = p;
		}
	return first;
}

/* Whether the text after the quote is what follows a string in a table. */
static bool ends_value(const char *quote)
{
	const char *p = quote + length_in(quotes, quote);

	return strchr(",;}]\r\n", p[strspn(p, " \t")]) != NULL;
}

enum data_form data_string_form(const struct sim_lua_token *string)
{
	const char *last = NULL, *first = find_quotes(string, &last), *before;

	if (!first || first == last)
		return DATA_PLAIN;
	for (before = last - 1; *before == ' ' || *before == '\t';)
		before--;
	if (ends_value(first) && strchr("=,{[", *before))
		return DATA_RUN_ON;
	if (first == string->at + 1 && last + length_in(quotes, last) == string->at + string->n - 1)
		return DATA_CURLY;
	return DATA_PLAIN;
}

const char *data_find_typography(const char *text, char *message, size_t size)
{
	for (struct sim_lua_token t = sim_lua_token(text); t.n; t = sim_lua_token(t.at + t.n)) {
		const char *last, *p = t.kind == SIM_LUA_STRING ? find_quotes(&t, &last) : t.at;
		int n;

		if (!p || (t.kind == SIM_LUA_STRING ? !ends_value(p) : !(*p & 0x80) && *p != '`'))
			continue;
		/* A lone byte would make the message invalid UTF-8. */
		n = *p & 0x80 && character_length(p) == 1 ? 0 : (int)character_length(p);
		if (length_in(quotes, p))
			snprintf(message, size,
				 "a curly quote%s%.*s cannot start or end a string; replace it "
				 "with a straight quote (\")",
				 n ? " " : "", n, p);
		else if (length_in(dashes, p))
			snprintf(message, size,
				 "a typographic dash%s%.*s is not valid here; start a comment with "
				 "two hyphens (--), and put names and phone numbers in quotes",
				 n ? " " : "", n, p);
		else
			snprintf(message, size,
				 "a non-ASCII character%s%.*s is outside quotes; remove it, or put "
				 "the name in straight quotes (\")",
				 n ? " " : "", n, p);
		return p;
	}
	return NULL;
}
