/* lexer.h - the tokens of a scenario's text, with two tokens of look-ahead. */
#ifndef SIM_SCRIPT_LEXER_H
#define SIM_SCRIPT_LEXER_H

#include "sim/script/engine.h"

enum kind { END, NAME, TEXT, OTHER };

struct token {
	enum kind kind;
	const char *at;
	char text[SIM_NAME_SIZE]; /* a name, a text without its quotes, or one other character */
	bool whole;		  /* the text is not longer, and has no escapes */
	int line;
};

/* Copied to look ahead, so keep it small. */
struct lexer {
	struct engine *e;
	const char *p;
	int line;
	struct token now, next, third;
	struct actors *actors; /* of lexical.c */
};

/* Starts at the beginning of e->source. */
void lexer_begin(struct lexer *l, struct engine *e);
/* The same for any text; l->e is not set. */
void lexer_open(struct lexer *l, const char *text);
void lexer_step(struct lexer *l);
/* Is it that name or punctuation character? */
bool token_is(const struct token *t, const char *what);

#endif
