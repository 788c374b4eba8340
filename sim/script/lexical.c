/* What a scenario says in so many words, also where a check does not come by: in branches that are not
 * taken, in functions that nobody calls before something is seen. Verbs of actors, with the arguments that
 * are written out; events, times and clauses. Anything that is not plain is left to the run. */
#include "sim/script/engine.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/log/alarm.h"
#include "common/msg/messages.h"
#include "sim/base/blank.h"
#include "sim/base/clauses.h"
#include "sim/script/matcher.h"
#include "sim/script/names.h"

#define NAMES_MAX 256

enum kind { END, NAME, TEXT, OTHER };

struct token {
	enum kind kind;
	const char *at;
	char text[SIM_NAME_SIZE]; /* a name, a text without its quotes, or one other character */
	bool whole;		  /* the text is not longer, and has no escapes */
	int line;
};

/* Variables that are actors for all that is written. */
struct actors {
	struct {
		char name[SIM_NAME_SIZE];
		int subject; /* enum sim_subject; -1: several things */
	} at[NAMES_MAX];
	size_t n;
};

/* Copied to look ahead, so keep it small. */
struct lexer {
	struct engine *e;
	const char *p;
	int line;
	struct token now, next, third;
	struct actors *actors;
};

/* ---- tokens -------------------------------------------------------------------------- */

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

static void step(struct lexer *l)
{
	l->now = l->next;
	l->next = l->third;
	l->third = read_token(l);
}

static void begin(struct lexer *l, struct engine *e)
{
	l->e = e;
	l->p = e->source;
	l->line = 1;
	for (int i = 0; i < 3; i++)
		step(l);
}

static bool is(const struct token *t, const char *what)
{
	return (t->kind == NAME || t->kind == OTHER) && !strcmp(t->text, what);
}

/* ---- who is who ---------------------------------------------------------------------- */

static int *subject_of(struct lexer *l, const char *name, bool make)
{
	for (size_t i = 0; i < l->actors->n; i++)
		if (!strcmp(l->actors->at[i].name, name))
			return &l->actors->at[i].subject;
	if (!make || l->actors->n == NAMES_MAX)
		return NULL;
	snprintf(l->actors->at[l->actors->n].name, SIM_NAME_SIZE, "%s", name);
	l->actors->at[l->actors->n].subject = -2;
	return &l->actors->at[l->actors->n++].subject;
}

/* One name that means two things means nothing here. */
static void means(struct lexer *l, const char *name, int subject)
{
	int *known = subject_of(l, name, true);

	if (known)
		*known = *known == -2 || *known == subject ? subject : -1;
}

/* Names in lists are parameters, or get what is not looked at: up to the word or sign that ends it. */
static void unlearn_list(struct lexer ahead, struct lexer *l, const char *ends)
{
	for (int i = 0; i < 40 && ahead.now.kind != END; i++) {
		if (ahead.now.kind == OTHER && strchr(ends, ahead.now.text[0]))
			return;
		if (is(&ahead.now, "in"))
			return;
		if (ahead.now.kind == NAME)
			means(l, ahead.now.text, -1);
		step(&ahead);
	}
}

/* From c in c:app("x", { ... kind = "softphone" ... }): whose verbs it has; -1 = none, or those of whatever
 * the topology has by that name. */
static int subject_of_app(struct lexer ahead)
{
	enum sim_subject subject = SIM_ON_APP;
	bool options = false;

	for (int i = 0; i < 3; i++)
		step(&ahead);
	if (!is(&ahead.now, "("))
		return -1;
	for (; ahead.now.kind != END && !is(&ahead.now, ")"); step(&ahead)) {
		options = options || is(&ahead.now, ",");
		if (is(&ahead.now, "kind") && is(&ahead.next, "="))
			subject = sim_subject_of_kind(ahead.third.text);
	}
	return options && subject != SIM_SUBJECTS ? (int)subject : -1;
}

/* name = cluster "x", name = c:phone ..., name = c:app ... */
static void learn(struct lexer *l)
{
	struct lexer ahead = *l;
	int subject = -1;

	if (is(&l->now, "function") || is(&l->now, "for")) {
		step(&ahead);
		unlearn_list(ahead, l, is(&l->now, "for") ? "=" : ")");
	} else if (is(&l->now, "local") && l->next.kind == NAME && is(&l->third, ",")) {
		step(&ahead);
		unlearn_list(ahead, l, "=");
	} else if (l->now.kind == NAME && is(&l->next, "=") && !is(&l->third, "=")) {
		step(&ahead);
		step(&ahead);
		if (is(&ahead.now, "cluster"))
			subject = SIM_ON_CLUSTER;
		else if (ahead.now.kind == NAME && is(&ahead.next, ":"))
			subject = is(&ahead.third, "phone") ? (int)SIM_ON_PHONE
				  : is(&ahead.third, "app") ? subject_of_app(ahead)
							    : -1;
		means(l, l->now.text, subject);
	} else if (l->now.kind == NAME && is(&l->next, ",") && is(&l->third, "=")) {
		means(l, l->now.text, -1);
	}
}

/* ---- checking ------------------------------------------------------------------------ */

/* One that is started elsewhere in the file, perhaps. */
static bool any_app(void *arg, const char *name)
{
	(void)arg;
	(void)name;
	return true;
}

static void no_verb(struct lexer *l, int subject, const struct token *verb)
{
	struct sim_nearest near;

	if (subject == SIM_ON_CLUSTER &&
	    (is(verb, "app") || is(verb, "phone") || is(verb, "spawn") || is(verb, "outside")))
		return;
	engine_mistake(l->e, verb->line, verb->text, "there is no command '%s'%s", verb->text,
		       engine_nearest_command(&near, (enum sim_subject)subject, verb->text));
}

/* The arguments that are written out, up to the first that is not: verb "x", verb("x", "y", z). */
static void check_args(struct lexer ahead, const struct sim_verb *verb)
{
	struct engine *e = ahead.e;
	struct sim_error why;

	if (is(&ahead.now, "("))
		step(&ahead);
	for (unsigned k = 0; k < sim_verb_args(verb) && !e->fatal; k++) {
		if (verb->args[k].use == SIM_OPTION)
			continue;
		/* "x" .. y is no text yet. */
		if (ahead.now.kind != TEXT || !ahead.now.whole || is(&ahead.next, "."))
			return;
		if (sim_arg_check(&verb->args[k], ahead.now.text,
				  e->polled && !e->complete ? NULL : e->topology, any_app, NULL,
				  &why) < 0)
			engine_mistake(e, ahead.now.line, ahead.now.text, "%s: %s", verb->name,
				       why.text);
		step(&ahead);
		if (!is(&ahead.now, ","))
			return;
		step(&ahead);
	}
}

static void check_verb(struct lexer *l)
{
	const int *subject = subject_of(l, l->now.text, false);
	struct lexer ahead = *l;
	const struct sim_verb *verb;

	if (!subject || *subject < 0 || l->third.kind != NAME)
		return;
	verb = sim_verb((enum sim_subject) * subject, l->third.text);
	if (!verb || !(verb->where & SIM_SCENARIO)) {
		no_verb(l, *subject, &l->third);
		return;
	}
	for (int i = 0; i < 3; i++)
		step(&ahead);
	check_args(ahead, verb);
}

/* clause "CMF-01", within "2s"; the text is the next token, or in brackets. */
static void check_word(struct lexer *l)
{
	struct token plain = is(&l->next, "(") ? l->third : l->next;
	const struct token *t = &plain;
	char id[SIM_NAME_SIZE];

	if (t->kind != TEXT || !t->whole)
		return;
	sim_blank_normalize(plain.text, strlen(plain.text), SIM_SYNTAX_PLAIN);
	sim_blank_trim(plain.text);
	/* --clause also selects by what follows a loop that the check pass did not leave. */
	if (is(&l->now, "clause") && l->e->polled && !l->e->complete &&
	    !engine_line_at(l->e, t->line)->judged) {
		struct sim_judged *j = engine_judge(l->e, t->line);

		snprintf(j->clause, sizeof(j->clause), "%.39s", t->text);
	}
	if (is(&l->now, "within") && (!*t->text || sim_time_parse(t->text) < 0))
		engine_mistake(l->e, t->line, t->text,
			       "within: write a time as \"500ms\", \"2s\" or \"1m\"");
	for (const char *p = t->text; is(&l->now, "clause") && *p && !l->e->fatal;) {
		size_t n = strcspn(p, " ");

		snprintf(id, sizeof(id), "%.*s", (int)n, p);
		if (!sim_clause_known(id))
			engine_mistake(l->e, t->line, id,
				       "there is no requirement '%s'; 'rehome clauses' lists them",
				       id);
		p += n + strspn(p + n, " ");
	}
}

/* expect(who, "Event": a signal's name, a JTAPI event's, or an alarm's. */
static void check_event(struct lexer *l)
{
	struct lexer ahead = *l;
	struct sim_nearest near;
	char own[SIM_NAME_SIZE + 8];
	const char *name;

	for (int i = 0; i < 3; i++)
		step(&ahead);
	if (!is(&ahead.now, ","))
		return;
	step(&ahead);
	name = ahead.now.text;
	if (ahead.now.kind != TEXT || !ahead.now.whole || is(&ahead.next, "."))
		return;
	snprintf(own, sizeof(own), "Jtapi%.60s", !strncmp(name, "jtapi.", 6) ? name + 6 : "");
	if (signal_by_name(name) != SIG_NONE || alarm_by_name(name) != ALARM_IDS ||
	    (own[5] && signal_by_name(own) != SIG_NONE))
		return;
	engine_mistake(l->e, ahead.now.line, name, "there is no event '%s'%s", name,
		       matcher_nearest_event(&near, name));
}

static void check(struct lexer *l, bool of_table)
{
	if (l->now.kind != NAME || of_table)
		return;
	if (is(&l->next, ":"))
		check_verb(l);
	else if (is(&l->now, "within") || is(&l->now, "clause"))
		check_word(l);
	else if ((is(&l->now, "expect") || is(&l->now, "never") || is(&l->now, "seen") ||
		  is(&l->now, "on")) &&
		 is(&l->next, "(") && l->third.kind == NAME)
		check_event(l);
}

void lexical_check(struct engine *e)
{
	struct lexer *l = &(struct lexer){ .actors = calloc(1, sizeof(struct actors)) };
	bool of_table = false;

	if (!l->actors)
		abort();
	for (begin(l, e); l->now.kind != END; step(l))
		learn(l);
	for (begin(l, e); l->now.kind != END && !e->fatal; step(l)) {
		check(l, of_table);
		of_table = is(&l->now, ".") || is(&l->now, ":");
	}
	free(l->actors);
}

/* ---- survey -------------------------------------------------------------------------- */

#define BLOCKS_MAX 256 /* more than Lua can nest */

static bool introduces_names(const struct token *method)
{
	for (int subject = 0; subject < SIM_SUBJECTS; subject++) {
		const struct sim_verb *verb = sim_verb((enum sim_subject)subject, method->text);

		for (unsigned i = 0; verb && i < sim_verb_args(verb); i++)
			if (names_in_argument(verb, i))
				return true;
	}
	return is(method, "app") || is(method, "spawn");
}

static bool is_operator(const struct token *t)
{
	return is(t, "and") || is(t, "or") || is(t, "not") ||
	       (t->kind == OTHER && *t->text && strchr("=~<>+-*/.", *t->text));
}

/* The condition after "until" belongs to the loop, and may continue on further lines. */
static void survey_until(struct lexer ahead)
{
	int brackets = 0;

	do {
		struct engine_line *line;

		step(&ahead);
		line = engine_line_at(ahead.e, ahead.now.line);
		line->open_loop = line->exit_test = true;
		brackets += is(&ahead.now, "(") + is(&ahead.now, "{") - is(&ahead.now, ")") -
			    is(&ahead.now, "}");
	} while (ahead.next.kind != END && !is(&ahead.next, "until") &&
		 (brackets > 0 || ahead.next.line == ahead.now.line || is_operator(&ahead.now) ||
		  is_operator(&ahead.next)));
}

void lexical_survey(struct engine *e)
{
	struct lexer *l = calloc(1, sizeof(*l));
	bool open[BLOCKS_MAX] = { false }; /* by depth: inside an open loop */
	bool header = false;		   /* between "while" and "do" */
	int depth = 0;

	if (!l)
		abort();
	for (begin(l, e); l->now.kind != END; step(l)) {
		const struct token *t = &l->now;
		struct engine_line *line = engine_line_at(e, t->line);

		header = header || is(t, "while") || (is(t, "huge") && is(&l->next, "do"));
		if (depth < BLOCKS_MAX - 1 &&
		    (is(t, "do") || is(t, "repeat") || is(t, "if") || is(t, "function"))) {
			depth++;
			open[depth] = open[depth - 1] || header || is(t, "repeat");
			header = header && !is(t, "do");
		}
		/* A label can start a loop with goto. */
		open[depth] = open[depth] || (is(t, ":") && is(&l->next, ":"));
		line->open_loop = line->open_loop || header || open[depth];
		if (is(t, "until"))
			survey_until(*l);
		if (depth > 0 && (is(t, "end") || is(t, "until")))
			depth--;
		if (is(t, ":") && introduces_names(&l->next))
			line->introductions++;
		line->exit_test = line->exit_test || header || is(t, "break");
		e->may_administer = e->may_administer || is(t, "administer");
		e->may_spawn = e->may_spawn || (is(t, ":") && is(&l->next, "spawn"));
		if (is(t, "error") && (is(&l->next, "(") || l->next.kind == TEXT))
			e->run->checks = true;
	}
	free(l);
}
