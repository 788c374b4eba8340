#include "sim/script/lexer.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

static const char *long_bracket_end(const char *p)
{
	size_t level = strspn(p + 1, "=");
	char close[66] = "]";
	const char *end;

	if (*p != '[' || p[1 + level] != '[' || level > 60)
		return NULL;
	memset(close + 1, '=', level);
	close[1 + level] = ']';
	close[2 + level] = '\0';
	end = strstr(p + 2 + level, close);
	return end ? end + level + 2 : p + strlen(p);
}

static void skip_to(struct lexer *l, const char *to)
{
	for (; l->p < to; l->p++)
		l->line += *l->p == '\n';
}

static void skip_blanks(struct lexer *l)
{
	for (;;) {
		const char *end = l->p + strspn(l->p, " \t\r\n");

		if (!strncmp(end, "--", 2)) {
			const char *bracket = long_bracket_end(end + 2);

			end = bracket ? bracket : end + strcspn(end, "\n");
		}
		if (end == l->p)
			return;
		skip_to(l, end);
	}
}

static void read_text(struct lexer *l, struct token *t)
{
	char quote = *l->p;
	const char *end = l->p + 1;
	size_t n;

	t->whole = true;
	while (*end && *end != quote && *end != '\n') {
		t->whole = t->whole && *end != '\\';
		end += *end == '\\' && end[1] ? 2 : 1;
	}
	n = (size_t)(end - l->p - 1);
	t->whole = t->whole && *end == quote && n < sizeof(t->text);
	snprintf(t->text, sizeof(t->text), "%.*s",
		 (int)(n < sizeof(t->text) ? n : sizeof(t->text) - 1), l->p + 1);
	skip_to(l, end + (*end == quote));
}

static struct token read_token(struct lexer *l)
{
	struct token t = { .kind = OTHER };
	const char *bracket;
	size_t n = 0;

	skip_blanks(l);
	t.at = l->p;
	t.line = l->line;
	if (!*l->p) {
		t.kind = END;
	} else if (isalpha((unsigned char)*l->p) || *l->p == '_') {
		t.kind = NAME;
		while (isalnum((unsigned char)l->p[n]) || l->p[n] == '_')
			n++;
		snprintf(t.text, sizeof(t.text), "%.*s", (int)(n < 100 ? n : 100), l->p);
		l->p += n;
	} else if (*l->p == '"' || *l->p == '\'') {
		t.kind = TEXT;
		read_text(l, &t);
	} else if ((bracket = long_bracket_end(l->p))) {
		skip_to(l, bracket);
	} else {
		t.text[0] = *l->p++;
	}
	return t;
}

void lexer_step(struct lexer *l)
{
	l->now = l->next;
	l->next = l->third;
	l->third = read_token(l);
}

void lexer_begin(struct lexer *l, struct engine *e)
{
	l->e = e;
	l->p = e->source;
	l->line = 1;
	for (int i = 0; i < 3; i++)
		lexer_step(l);
}

bool token_is(const struct token *t, const char *what)
{
	return (t->kind == NAME || t->kind == OTHER) && !strcmp(t->text, what);
}
