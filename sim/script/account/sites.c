/* What a scenario's text says about its checks: where they are, and how they are written. */
#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "sim/script/account/private.h"
#include "sim/script/lexer.h"
#include "sim/script/matcher.h"

#define BLOCKS_MAX    256 /* more than Lua can nest */
#define VARIABLES_MAX 256
#define AHEAD_MAX     2000 /* tokens of one call */

#define CHECKS	 "expect, never, always, eventually, assert, expect_refused, expect_audio"
#define MATCHING "expect, never, seen, on"

struct block {
	size_t branch;	  /* that is open now */
	size_t statement; /* 0 = it is not an if statement */
	size_t function;  /* the innermost one that has a name */
	bool returns, has_else;
	bool optional; /* see struct branch */
};

struct variable {
	char name[SITE_KEY_SIZE];
	enum { PLAIN, PARAMETER, TABLE, COUNT, FUNCTION } kind;
	int depth;
	const char *table; /* TABLE: the text of its constructor */
	size_t index;	   /* COUNT: the site of seen; FUNCTION: the function */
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
};

static bool is_one_of(const struct token *t, const char *list)
{
	return t->kind == NAME && matcher_in_list(list, t->text, NULL);
}

static bool is_sign(const struct token *t, const char *signs)
{
	return t->kind == OTHER && *t->text && strchr(signs, *t->text);
}

/* An operator that takes a number. */
static bool computes(const struct token *t)
{
	return is_sign(t, "=~<>+-*/%^.&|");
}

/* Is the token after l->now a single "="? */
static bool assigns(const struct lexer *l)
{
	return token_is(&l->next, "=") && !token_is(&l->third, "=");
}

/* Makes room for one more element. The array doubles at each power of two. */
static void *grow(void *array, size_t n, size_t size)
{
	if (!(n & (n - 1)))
		array = realloc(array, (2 * n + 1) * size);
	if (!array)
		abort();
	return array;
}

/* ---- blocks and variables ------------------------------------------------------------ */

static size_t add_branch(struct account *a, size_t statement, size_t parent)
{
	a->branches = grow(a->branches, a->branches_n, sizeof(*a->branches));
	a->branches[a->branches_n] =
		(struct branch){ .statement = statement ? statement : a->branches_n,
				 .parent = parent };
	return a->branches_n++;
}

static struct variable *variable(struct survey *s, const struct token *t)
{
	for (size_t i = s->variables_n; t->kind == NAME && i-- > 0;)
		if (!strcmp(s->variables[i].name, t->text))
			return &s->variables[i];
	return NULL;
}

static void declare(struct survey *s, const struct token *t, struct variable v)
{
	if (s->variables_n == VARIABLES_MAX || strlen(t->text) >= sizeof(v.name))
		return;
	memcpy(v.name, t->text, strlen(t->text) + 1);
	s->variables[s->variables_n++] = v;
}

static size_t add_function(struct account *a)
{
	a->functions = grow(a->functions, a->functions_n, sizeof(*a->functions));
	a->functions[a->functions_n] = (struct function){ .used = !a->functions_n };
	return a->functions_n++;
}

static void declare_function(struct survey *s)
{
	struct lexer ahead = s->l;
	size_t function = 0;

	if (ahead.next.kind == NAME && token_is(&ahead.third, "(")) {
		function = s->blocks[s->depth].function = add_function(s->a);
		declare(s, &ahead.next,
			(struct variable){
				.kind = FUNCTION, .depth = s->depth - 1, .index = function });
	}
	for (int i = 0; i < 10 && !token_is(&ahead.now, "("); i++)
		lexer_step(&ahead);
	if (function)
		s->a->functions[function].has_parameters = !token_is(&ahead.next, ")");
	for (int i = 0; i < 100 && !token_is(&ahead.now, ")"); i++, lexer_step(&ahead))
		if (ahead.now.kind == NAME)
			declare(s, &ahead.now,
				(struct variable){ .kind = PARAMETER, .depth = s->depth });
}

static void end_block(struct survey *s)
{
	const struct block *ended = &s->blocks[s->depth--];
	struct block *outer = &s->blocks[s->depth];

	if (ended->statement && ended->returns && !ended->has_else)
		outer->branch = add_branch(s->a, ended->statement, outer->branch);
	while (s->variables_n && s->variables[s->variables_n - 1].depth > s->depth)
		s->variables_n--;
}

static void follow_blocks(struct survey *s)
{
	const struct token *t = &s->l.now;
	struct block *b = &s->blocks[s->depth];

	if (is_one_of(t, "do, repeat, if, function") && s->depth < BLOCKS_MAX - 1) {
		s->blocks[++s->depth] =
			(struct block){ .branch = b->branch, .function = b->function };
		if (token_is(t, "function"))
			declare_function(s);
	} else if (is_one_of(t, "then, else") && s->depth > 0) {
		b->branch = add_branch(s->a, b->statement, b[-1].branch);
		b->statement = s->a->branches[b->branch].statement;
		b->has_else = token_is(t, "else");
		s->a->branches[b->branch].optional = b->optional;
	} else if (is_one_of(t, "return, goto, break")) {
		b->returns = true;
	} else if (is_one_of(t, "end, until") && s->depth > 0) {
		end_block(s);
	} else if (token_is(&s->before, "local") && t->kind == NAME) {
		bool table = assigns(&s->l) && token_is(&s->l.third, "{");

		declare(s, t,
			(struct variable){ .kind = table ? TABLE : PLAIN,
					   .depth = s->depth,
					   .table = s->l.third.at });
	}
}

/* ---- matchers ------------------------------------------------------------------------ */

static int nesting(const struct token *t)
{
	return is_sign(t, "({[") - is_sign(t, ")}]");
}

static struct site_key *add_key(struct site *site, const char *name)
{
	for (size_t i = 0; i < site->keys_n; i++)
		if (!strcmp(site->keys[i].name, name))
			return &site->keys[i];
	site->keys = grow(site->keys, site->keys_n, sizeof(*site->keys));
	site->keys[site->keys_n] = (struct site_key){ 0 };
	snprintf(site->keys[site->keys_n].name, SITE_KEY_SIZE, "%.47s", name);
	return &site->keys[site->keys_n++];
}

/* Reads the keys of the table at l.now, and of the tables that are its elements. */
static void read_keys(struct survey *s, struct lexer l, struct site *site)
{
	struct site_key *key = NULL; /* whose value is being read */
	int depth = 0, key_depth = 0;

	for (int i = 0; i < AHEAD_MAX && l.now.kind != END; i++) {
		const struct variable *v = variable(s, &l.now);

		depth += nesting(&l.now);
		if (depth <= 0 || site->keys_n == WANTED_STEPS * WANTED_FIELDS)
			return;
		if (key && (depth < key_depth || (depth == key_depth && is_sign(&l.now, ",;")))) {
			key = NULL;
		} else if (key) {
			key->optional = key->optional || (v && v->kind == PARAMETER) ||
					(token_is(&l.now, "or") && token_is(&l.next, "nil"));
		} else if ((l.now.kind == NAME && assigns(&l)) ||
			   (l.now.kind == TEXT && token_is(&l.next, "]") &&
			    token_is(&l.third, "="))) {
			key = add_key(site, l.now.text);
			key->written++;
			key_depth = depth - (l.now.kind == TEXT);
		} else if (is_one_of(&l.now, "and, or") || token_is(&l.now, "function")) {
			site->keys_n = 0; /* the elements are computed */
			return;
		}
		lexer_step(&l);
	}
}

/* l.now is the first token of an argument. */
static void read_argument(struct survey *s, struct lexer l, struct site *site)
{
	const struct variable *v = variable(s, &l.now);

	if (token_is(&l.now, "sequence")) {
		lexer_step(&l);
		if (token_is(&l.now, "("))
			lexer_step(&l);
	} else if (v && v->kind == TABLE && is_sign(&l.next, ",)")) {
		l.p = v->table;
		for (int i = 0; i < 3; i++)
			lexer_step(&l);
	}
	if (token_is(&l.now, "{"))
		read_keys(s, l, site);
}

/* Returns a lexer at the token after the call. With a site, reads the keys of its matcher. */
static struct lexer read_call(struct survey *s, struct lexer l, struct site *site)
{
	int depth = 0;

	lexer_step(&l);
	for (int i = 0; i < AHEAD_MAX && l.now.kind != END; i++) {
		bool argument = depth == 1 && token_is(&l.now, ",");

		depth += nesting(&l.now);
		if (token_is(&l.now, "function"))
			site = NULL;
		lexer_step(&l);
		if (depth <= 0)
			break;
		if (argument && site)
			read_argument(s, l, site);
	}
	return l;
}

/* ---- counts -------------------------------------------------------------------------- */

/* Is the value between s->before and after.now taken for true or false? */
static bool is_truth(const struct survey *s, const struct lexer *after)
{
	const struct token *t = &after->now;

	if (token_is(&s->before, "not"))
		return true;
	if (computes(t) || (computes(&s->before) && !token_is(&s->before, "=")) ||
	    (token_is(&s->before, "=") && computes(&s->earlier)))
		return false;
	/* "x and seen(...) or 0" selects a number. */
	if (token_is(t, "or"))
		return !token_is(&s->before, "and") && !isdigit((unsigned char)*after->next.at);
	return is_one_of(t, "and, then") || is_one_of(&s->before, "while, until");
}

static bool is_asserted(const struct survey *s, const struct lexer *after)
{
	return token_is(&s->earlier, "assert") && token_is(&s->before, "(") &&
	       is_sign(&after->now, ",)");
}

/* The value that ends before after->now is the count of that call of seen. */
static void follow_count(struct survey *s, size_t seen, const struct lexer *after)
{
	struct site *asserts = site_at(s->a, s->earlier.line, "assert");
	struct variable *v = variable(s, &s->earlier);

	s->a->sites[seen].truth = s->a->sites[seen].truth || is_truth(s, after);
	if (asserts && is_asserted(s, after))
		asserts->of_count = true;
	if (v && v->kind == PLAIN && token_is(&s->before, "=") && !computes(&after->now) &&
	    !is_one_of(&after->now, "and, or")) {
		v->kind = COUNT;
		v->index = seen;
	}
}

/* ---- sites --------------------------------------------------------------------------- */

struct site *site_at(const struct account *a, int line, const char *name)
{
	size_t low = 0, high = a->sites_n;

	while (low < high) {
		size_t middle = (low + high) / 2;

		if (a->sites[middle].line < line)
			low = middle + 1;
		else
			high = middle;
	}
	for (; low < a->sites_n && a->sites[low].line == line; low++)
		if (!strcmp(a->sites[low].name, name))
			return &a->sites[low];
	return NULL;
}

static void add_site(struct survey *s)
{
	struct account *a = s->a;
	const struct token *t = &s->l.now;
	struct site *site = site_at(a, t->line, t->text);
	struct lexer after;

	/* assert(false) is a way to write error(). */
	if (token_is(t, "assert") && is_one_of(&s->l.third, "false, nil"))
		return;
	if (site) {
		site->shared = true;
	} else {
		a->sites = grow(a->sites, a->sites_n, sizeof(*a->sites));
		site = &a->sites[a->sites_n++];
		*site = (struct site){ .line = t->line,
				       .branch = s->blocks[s->depth].branch,
				       .function = s->blocks[s->depth].function };
		snprintf(site->name, sizeof(site->name), "%.15s", t->text);
	}
	site->guard = token_is(t, "assert") &&
		      (computes(&s->before) || is_sign(&s->before, "(,{[") ||
		       token_is(&s->before, "return") || is_one_of(&s->l.third, "tonumber, math"));
	site->is_check = is_one_of(t, CHECKS);
	if (!is_one_of(t, MATCHING))
		return;
	after = read_call(s, s->l, site->shared ? NULL : site);
	if (token_is(t, "seen"))
		follow_count(s, (size_t)(site - a->sites), &after);
}

/* l.now is the name in x.name. */
static void follow_field(struct survey *s, const struct lexer *after)
{
	const struct token *t = &s->l.now;
	bool compares = is_sign(&after->now, "=~") && token_is(&after->next, "=");
	struct fact *f;

	if (token_is(t, "node") && compares && after->third.kind == TEXT &&
	    isalpha((unsigned char)*after->third.text) &&
	    (f = account_fact(s->a, FACT_NODE, true, "%d", t->line))) {
		f->line = t->line;
		snprintf(f->what, sizeof(f->what), "%s", after->third.text);
	}
	if (compares ? token_is(&after->third, "nil") : is_one_of(&after->now, "and, or, then"))
		account_fact(s->a, FACT_PRESENCE, true, "%d %s", t->line, t->text);
}

static void follow_name(struct survey *s)
{
	const struct token *t = &s->l.now;
	struct variable *v = variable(s, t);
	struct lexer after = s->l;

	lexer_step(&after);
	if (token_is(&s->before, ":")) {
		for (int subject = 0; subject < SIM_SUBJECTS; subject++)
			if (sim_verb((enum sim_subject)subject, t->text))
				s->a->lines[t->line] |= LINE_ACTS;
		if (sim_verb(SIM_ON_CLUSTER, t->text) &&
		    (sim_verb(SIM_ON_CLUSTER, t->text)->where & SIM_FAULT))
			s->a->lines[t->line] |= LINE_FAULTS;
	} else if (token_is(&s->before, ".") && !token_is(&s->earlier, ".")) {
		follow_field(s, &after);
	} else if (token_is(t, "not") && token_is(&s->l.third, ".")) {
		lexer_step(&after);
		account_fact(s->a, FACT_PRESENCE, true, "%d %s", t->line, after.next.text);
	} else if (v && v->kind == PARAMETER) {
		struct block *b = &s->blocks[s->depth];

		/* Before the first "then", an if statement has no branch. */
		b->optional =
			b->optional || (b->function && !b->statement && !token_is(&after.now, "."));
	} else if (v && v->kind == FUNCTION) {
		s->uses = grow(s->uses, s->uses_n, sizeof(*s->uses));
		s->uses[s->uses_n++] = (struct use){ v->index, s->blocks[s->depth].function };
	} else if (v && v->kind == COUNT && assigns(&s->l)) {
		v->kind = PLAIN;
	} else if (v && v->kind == COUNT) {
		follow_count(s, v->index, &after);
	} else if (!v && token_is(&s->l.next, "(") && is_one_of(t, CHECKS ", " MATCHING)) {
		add_site(s);
	}
}

static void find_nowarn(const struct engine *e)
{
	int line = 1;

	for (const char *p = e->source; *p; p++) {
		line += *p == '\n';
		if (!strncmp(p, "-- nowarn", 9) && line <= e->lines_n)
			e->account->lines[line] |= LINE_NOWARN;
	}
}

void sites_survey(struct engine *e)
{
	struct survey *s = calloc(1, sizeof(*s));

	if (!s)
		abort();
	s->a = e->account;
	add_branch(s->a, 0, 0);
	add_function(s->a);
	for (lexer_begin(&s->l, e); s->l.now.kind != END; lexer_step(&s->l)) {
		if (s->l.now.kind == NAME) {
			follow_blocks(s);
			follow_name(s);
		}
		s->earlier = s->before;
		s->before = s->l.now;
	}
	/* A function is defined before those that use it. */
	for (size_t i = s->uses_n; i-- > 0;)
		s->a->functions[s->uses[i].function].used |= s->a->functions[s->uses[i].from].used;
	find_nowarn(e);
	free(s->uses);
	free(s);
}
