#include "sim/script/lexer.h"

#include <string.h>

#include "sim/base/lua_token.h"

static void skip_to(struct lexer *l, const char *to)
{
	for (; l->p < to; l->p++)
		l->line += *l->p == '\n';
}

static void read_text(const struct sim_lua_token *from, struct token *t)
{
	const bool closed = from->n > 1 && from->at[from->n - 1] == *from->at;
	const size_t n = from->n - 1 - closed;

	t->whole = closed && !memchr(from->at, '\\', from->n) && n < sizeof(t->text);
	memcpy(t->text, from->at + 1, n < sizeof(t->text) ? n : sizeof(t->text) - 1);
}

static struct token read_token(struct lexer *l)
{
	struct sim_lua_token from = sim_lua_token(l->p);
	struct token t = { .kind = OTHER, .at = from.at };

	skip_to(l, from.at);
	t.line = l->line;
	if (from.kind == SIM_LUA_END) {
		t.kind = END;
	} else if (from.kind == SIM_LUA_NAME) {
		t.kind = NAME;
		memcpy(t.text, l->p, from.n < 100 ? from.n : 100);
	} else if (from.kind == SIM_LUA_STRING) {
		t.kind = TEXT;
		read_text(&from, &t);
	} else if (from.kind != SIM_LUA_LONG_STRING) {
		t.text[0] = *l->p;
		from.n = 1;
	}
	skip_to(l, from.at + from.n);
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
	lexer_open(l, e->source);
}

void lexer_open(struct lexer *l, const char *text)
{
	l->p = text;
	l->line = 1;
	for (int i = 0; i < 3; i++)
		lexer_step(l);
}

bool token_is(const struct token *t, const char *what)
{
	return *t->text == *what && (t->kind == NAME || t->kind == OTHER) && !strcmp(t->text, what);
}
