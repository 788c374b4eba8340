/* What a scenario's text says about its checks: where they are, and what leads to them. */
#include <ctype.h>

#include "common/base/checked.h"
#include "sim/script/warnings/survey.h"

#define CHECKS                                                                                     \
	"expect, never, always, eventually, assert, expect_refused, expect_audio, expect_failover"
#define METHODS                                                                                    \
	"talk, expect_preserved, expect_dropped, expect_served, wait_for_state, wait_for_node"
#define MATCHING "expect, never, seen, on, expect_audio"

/* ---- blocks and variables ------------------------------------------------------------ */

static size_t add_branch(struct account *a, size_t statement, size_t parent)
{
	a->branches = grow(a->branches, a->branches_n, sizeof(*a->branches));
	a->branches[a->branches_n] =
		(struct branch){ .statement = statement ? statement : a->branches_n,
				 .parent = parent };
	return a->branches_n++;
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

	s->a->own_methods |= is_sign(&ahead.third, ".:");
	if (ahead.next.kind == NAME && token_is(&ahead.third, "(")) {
		function = s->blocks[s->depth].function = add_function(s->a);
		s->blocks[s->depth].defines = true;
		declare(s, &ahead.next,
			(struct variable){
				.kind = FUNCTION, .depth = s->depth - 1, .index = function });
	}
	for (int i = 0; i < 10 && !token_is(&ahead.now, "("); i++)
		lexer_step(&ahead);
	for (int i = 0; i < 100 && !token_is(&ahead.now, ")"); i++, lexer_step(&ahead))
		if (ahead.now.kind == NAME) {
			s->a->functions[function].parameters += function != 0;
			declare(s, &ahead.now,
				(struct variable){ .kind = PARAMETER,
						   .event = function ? 0 : s->handler,
						   .depth = s->depth,
						   .index = function });
			s->handler = 0;
		}
	s->handler = 0;
}

static void end_block(struct survey *s)
{
	const struct block *ended = &s->blocks[s->depth--];
	struct block *outer = &s->blocks[s->depth];

	if (ended->statement && ended->returns && !ended->has_else) {
		outer->branch = add_branch(s->a, ended->statement, outer->branch);
		s->a->branches[outer->branch].optional = ended->optional;
	}
	while (s->variables_n && s->variables[s->variables_n - 1].depth > s->depth)
		s->variables_n--;
}

static void follow_blocks(struct survey *s)
{
	const struct token *t = &s->l.now;
	struct block *b = &s->blocks[s->depth];

	if (is_one_of(t, "do, repeat, if, function") && s->depth < BLOCKS_MAX - 1) {
		s->blocks[++s->depth] =
			(struct block){ .branch = b->branch,
					.function = b->function,
					.in_function = b->in_function || token_is(t, "function") };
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

/* Does a statement begin after that token? Then the result of a call is discarded. */
static bool ends_statement(const struct token *t)
{
	return !computes(t) && !is_sign(t, "({[,#") &&
	       !is_one_of(t, "return, not, and, or, if, elseif, while, until, in");
}

/* Notes which variable gets the event of that site, whose call ends before after->now. */
static void follow_event(struct survey *s, size_t site, const struct lexer *after)
{
	struct variable *v = variable(s, &s->earlier);
	struct lexer l = s->l;

	if (token_is(&s->l.now, "on")) {
		while (l.now.at < after->now.at && !token_is(&l.now, "function"))
			lexer_step(&l);
		s->handler = l.now.at < after->now.at ? site + 1 : 0;
	} else if (token_is(&after->now, ".")) {
		survey_field(s, site, *after);
	} else if (v && token_is(&s->before, "=")) {
		v->event = site + 1;
	}
}

static void add_site(struct survey *s)
{
	struct account *a = s->a;
	const struct token *t = &s->l.now;
	struct site *site = site_at(a, t->line, t->text);
	struct lexer after;

	/* assert(false) is a way to write error(). */
	if (token_is(t, "assert") && token_is(&s->l.next, "(") &&
	    is_one_of(&s->l.third, "false, nil"))
		return;
	if (site) {
		site->shared = true;
	} else {
		a->sites = grow(a->sites, a->sites_n, sizeof(*a->sites));
		site = &a->sites[a->sites_n++];
		*site = (struct site){ .line = t->line,
				       .branch = s->blocks[s->depth].branch,
				       .function = s->blocks[s->depth].function };
		snprintf(site->name, sizeof(site->name), "%.19s", t->text);
	}
	site->guard = token_is(t, "assert") &&
		      (computes(&s->before) || is_sign(&s->before, "(,{[") ||
		       token_is(&s->before, "return") || is_one_of(&s->l.third, "tonumber, math"));
	site->is_check = is_one_of(t, CHECKS ", " METHODS);
	if (token_is(t, "assert"))
		survey_assert(s, site);
	if (!is_one_of(t, MATCHING))
		return;
	after = survey_call(s, s->l, site->shared ? NULL : site);
	if (is_one_of(t, "expect, expect_audio, on"))
		follow_event(s, (size_t)(site - a->sites), &after);
	if (!token_is(t, "seen"))
		return;
	site->unused = !site->shared && ends_statement(&s->before);
	survey_count(s, (size_t)(site - a->sites), &after);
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

/* l.now is "not". It binds more tightly than a comparison, so "not x == 1" is always false. */
static void follow_not(struct survey *s)
{
	struct lexer l = s->l;

	lexer_step(&l);
	if (token_is(&l.next, "."))
		account_fact(s->a, FACT_PRESENCE, true, "%d %s", l.now.line, l.third.text);
	while (l.now.kind == NAME || token_is(&l.now, ".")) {
		if (is_one_of(&l.now, "and, or, then, do, end, local, return"))
			return;
		lexer_step(&l);
	}
	if (is_sign(&l.now, "=~") && token_is(&l.next, "=") && is_literal(&l.third) &&
	    l.now.line == s->l.now.line)
		s->a->lines[l.now.line] |= LINE_NOT;
}

static uint8_t method_flags(const char *name)
{
	const struct sim_verb *verb = sim_verb(SIM_ON_CLUSTER, name);

	if (verb && (verb->where & SIM_FAULT))
		return LINE_ACTS | LINE_FAULTS;
	for (int subject = 0; subject < SIM_SUBJECTS; subject++)
		if (sim_verb((enum sim_subject)subject, name))
			return LINE_ACTS;
	return 0;
}

static bool injects(const char *method)
{
	const struct sim_verb *verb = sim_verb(SIM_ON_CLUSTER, method);
	/* With a value, a command such as slow begins its fault. */
	struct sim_fault fault = { .values = { 1 } };

	if (!verb)
		return false;
	fault.kind = sim_verb_fault(verb);
	return verb->run == sim_do_at || (fault.kind && sim_fault_role(&fault) == FAULT_BEGINS);
}

static void follow_method(struct survey *s)
{
	const struct token *t = &s->l.now;

	if (s->blocks[s->depth].in_function)
		s->a->lines[t->line] |= method_flags(t->text);
	if (injects(t->text) && !s->a->own_methods)
		s->a->lines[t->line] |= LINE_INJECTS;
	if (is_one_of(t, METHODS) && !s->a->own_methods)
		add_site(s);
}

static void follow_event_variable(struct survey *s, struct variable *v, const struct lexer *after)
{
	if (assigns(&s->l))
		v->event = 0;
	else
		survey_field(s, v->event - 1, *after);
}

static void follow_name(struct survey *s)
{
	const struct token *t = &s->l.now;
	struct variable *v = variable(s, t);
	struct lexer after = s->l;

	lexer_step(&after);
	if (v && v->event && !is_sign(&s->before, ".:"))
		follow_event_variable(s, v, &after);
	if (token_is(&s->before, ":")) {
		follow_method(s);
	} else if (token_is(&s->before, ".") && !token_is(&s->earlier, ".")) {
		follow_field(s, &after);
	} else if (token_is(t, "not")) {
		follow_not(s);
	} else if (v && v->kind == PARAMETER) {
		struct block *b = &s->blocks[s->depth];

		/* Before the first "then", an if statement has no branch. */
		b->optional =
			b->optional || (b->function && !b->statement && !token_is(&after.now, "."));
	} else if (v && v->kind == FUNCTION) {
		s->uses = grow(s->uses, s->uses_n, sizeof(*s->uses));
		s->uses[s->uses_n++] = (struct use){ v->index, s->blocks[s->depth].function };
		if (!token_is(&s->before, "function"))
			survey_use(s, &s->a->functions[v->index]);
	} else if (v && v->kind == COUNT && assigns(&s->l)) {
		v->kind = PLAIN;
	} else if (v && v->kind == COUNT) {
		survey_count(s, v->index, &after);
	} else if (!v && is_sign(&s->l.next, "({") && is_one_of(t, CHECKS ", " MATCHING)) {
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
	struct survey *s = checked_calloc(1, sizeof(*s));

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
