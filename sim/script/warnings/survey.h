/* survey.h - the state of the pass over a scenario's text, shared by the files that make it. */
#ifndef SIM_SCRIPT_ACCOUNT_SURVEY_H
#define SIM_SCRIPT_ACCOUNT_SURVEY_H

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "sim/script/warnings/private.h"
#include "sim/script/lexer.h"
#include "sim/script/matcher.h"

#define BLOCKS_MAX    256 /* more than Lua can nest */
#define VARIABLES_MAX 256
#define AHEAD_MAX     2000 /* tokens of one call */

struct block {
	size_t branch;	  /* that is open now */
	size_t statement; /* 0 = it is not an if statement */
	size_t function;  /* the innermost one that has a name */
	bool defines;	  /* it is the body of that function */
	bool in_function; /* with or without a name */
	bool returns, has_else;
	bool optional; /* see struct branch */
};

struct variable {
	char name[SITE_KEY_SIZE];
	enum { PLAIN, PARAMETER, TABLE, COUNT, FUNCTION } kind;
	int depth;
	size_t event;	   /* it holds an event of sites[event - 1]; 0 = it does not */
	const char *table; /* TABLE: the text of its constructor */
	size_t index;	   /* COUNT: the site of seen; otherwise a named function, or 0 */
};

struct survey {
	struct account *a;
	struct lexer l;
	struct token before, earlier; /* the two tokens in front of l.now */
	struct block blocks[BLOCKS_MAX];
	int depth;
	struct variable variables[VARIABLES_MAX];
	size_t variables_n;
	struct use {
		size_t function, from;
	} * uses;
	size_t uses_n;
	size_t handler; /* the next function is the handler of sites[handler - 1] */
};

static inline bool is_one_of(const struct token *t, const char *list)
{
	return t->kind == NAME && matcher_in_list(list, t->text, NULL);
}

static inline bool is_sign(const struct token *t, const char *signs)
{
	return t->kind == OTHER && *t->text && strchr(signs, *t->text);
}

static inline bool is_literal(const struct token *t)
{
	return t->kind == TEXT || isdigit((unsigned char)*t->at);
}

/* An operator that takes a number. */
static inline bool computes(const struct token *t)
{
	return is_sign(t, "=~<>+-*/%^.&|");
}

/* Is the token after l->now a single "="? */
static inline bool assigns(const struct lexer *l)
{
	return token_is(&l->next, "=") && !token_is(&l->third, "=");
}

/* Makes room for one more element. The array doubles at each power of two. */
static inline void *grow(void *array, size_t n, size_t size)
{
	if (!(n & (n - 1)))
		array = realloc(array, (2 * n + 1) * size);
	if (!array)
		abort();
	return array;
}

static inline struct variable *variable(struct survey *s, const struct token *t)
{
	for (size_t i = s->variables_n; t->kind == NAME && i-- > 0;)
		if (!strcmp(s->variables[i].name, t->text))
			return &s->variables[i];
	return NULL;
}

/* calls.c */
/* Returns a lexer at the token after the call at l.now. With a site, reads its matcher's keys. */
struct lexer survey_call(struct survey *s, struct lexer l, struct site *site);
/* The value that ends before after->now is the count of sites[seen]. */
void survey_count(struct survey *s, size_t seen, const struct lexer *after);
/* Is the value between s->before and after->now asserted, or taken for true or false? */
bool survey_is_condition(const struct survey *s, const struct lexer *after);
/* Reads the condition of the assert at s->l.now. */
void survey_assert(const struct survey *s, struct site *site);
/* s->l.now is the name of that function, outside of its definition. */
void survey_use(struct survey *s, struct function *f);

/* fields.c. l.now is the token after an event of that site. */
void survey_field(struct survey *s, size_t site, struct lexer l);

#endif
