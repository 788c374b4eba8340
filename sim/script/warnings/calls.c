/* How a call is written: the keys of its matcher, its arguments and the use of its result. */
#include <ctype.h>

#include "sim/script/warnings/survey.h"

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
			if (v && v->kind == PARAMETER && v->index && !token_is(&l.next, "."))
				key->function = v->index;
			else if ((v && v->kind == PARAMETER) ||
				 (token_is(&l.now, "or") && token_is(&l.next, "nil")))
				key->optional = true;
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

struct lexer survey_call(struct survey *s, struct lexer l, struct site *site)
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

/* ">= 0", or "~=" with a value that is not a number. */
static bool accepts_any_count(const struct lexer *l)
{
	if (!token_is(&l->next, "="))
		return false;
	if (token_is(&l->now, ">"))
		return *l->third.at == '0' && !isalnum((unsigned char)l->third.at[1]) &&
		       l->third.at[1] != '.';
	return token_is(&l->now, "~") &&
	       (l->third.kind == TEXT || is_one_of(&l->third, "nil, false"));
}

/* Is the value between s->before and after.now taken for true or false? */
static bool is_truth(const struct survey *s, const struct lexer *after)
{
	const struct token *t = &after->now;

	if (token_is(&s->before, "not") || accepts_any_count(after))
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

bool survey_is_condition(const struct survey *s, const struct lexer *after)
{
	return is_truth(s, after) || is_asserted(s, after);
}

/* Is the count compared right after a test that any count passes, as in "n and n == 0"? */
static bool is_compared_next(const struct survey *s, struct lexer l)
{
	for (int i = 0; i < 3 && !token_is(&l.now, "and"); i++)
		lexer_step(&l);
	return token_is(&l.now, "and") && token_is(&l.next, s->l.now.text) &&
	       !token_is(&l.next, "seen") && computes(&l.third);
}

void survey_count(struct survey *s, size_t seen, const struct lexer *after)
{
	struct site *asserts = site_at(s->a, s->earlier.line, "assert");
	struct variable *v = variable(s, &s->earlier);

	s->a->sites[seen].truth =
		s->a->sites[seen].truth || (is_truth(s, after) && !is_compared_next(s, *after));
	if (asserts && is_asserted(s, after))
		asserts->of_count = true;
	if (token_is(&s->before, "return") && token_is(&after->now, "end") &&
	    s->blocks[s->depth].defines)
		s->a->functions[s->blocks[s->depth].function].count = seen + 1;
	if (v && v->kind == PLAIN && token_is(&s->before, "=") && !computes(&after->now) &&
	    !is_one_of(&after->now, "and, or")) {
		v->kind = COUNT;
		v->index = seen;
	}
}

void survey_assert(const struct survey *s, struct site *site)
{
	struct lexer l = s->l;
	int depth = 0;

	site->of_table = token_is(&l.next, "{") || token_is(&l.third, "{");
	lexer_step(&l);
	for (int i = 0; i < AHEAD_MAX && (depth += nesting(&l.now)) > 0; i++, lexer_step(&l)) {
		site->has_message = depth == 1 && token_is(&l.now, ",");
		if (site->has_message)
			return;
		if (depth == 1 && token_is(&l.now, "or") && is_literal(&l.next))
			site->or_literal = true;
	}
}

/* ---- functions ----------------------------------------------------------------------- */

void survey_use(struct survey *s, struct function *f)
{
	struct lexer l = s->l;
	unsigned arguments = 0;
	int depth = 0;

	lexer_step(&l);
	if (l.now.kind == TEXT || token_is(&l.now, "{")) {
		arguments = 1;
	} else if (token_is(&l.now, "(")) {
		for (int i = 0; i < AHEAD_MAX && (depth += nesting(&l.now)) > 0;
		     i++, lexer_step(&l))
			arguments += depth == 1 && is_sign(&l.now, "(,") &&
				     !token_is(&l.next, ")") && !token_is(&l.next, "nil");
	}
	f->omits = f->omits || arguments < f->parameters;
	if (f->count && token_is(&s->l.next, "(")) {
		lexer_step(&l);
		survey_count(s, f->count - 1, &l);
	}
}
