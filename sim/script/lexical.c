/* What a scenario says in so many words, also where a check does not come by: in branches that are not
 * taken, in functions that nobody calls before something is seen. Verbs of actors, with the arguments that
 * are written out; events, times and clauses. Anything that is not plain is left to the run. */
#include "sim/script/engine.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/log/alarm.h"
#include "common/msg/messages.h"
#include "sim/base/blank.h"
#include "sim/base/clauses.h"
#include "sim/script/files.h"
#include "sim/script/lexer.h"
#include "sim/script/matcher.h"
#include "sim/script/names.h"

#define NAMES_MAX 256

/* Variables that are actors for all that is written. */
struct actors {
	struct {
		char name[SIM_NAME_SIZE];
		int subject; /* enum sim_subject; -1: several things */
	} at[NAMES_MAX];
	size_t n;
};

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
		if (token_is(&ahead.now, "in"))
			return;
		if (ahead.now.kind == NAME)
			means(l, ahead.now.text, -1);
		lexer_step(&ahead);
	}
}

/* From c in c:app("x", { ... kind = "softphone" ... }): whose verbs it has; -1 = none, or those of whatever
 * the topology has by that name. */
static int subject_of_app(struct lexer ahead)
{
	enum sim_subject subject = SIM_ON_APP;
	bool options = false;

	for (int i = 0; i < 3; i++)
		lexer_step(&ahead);
	if (!token_is(&ahead.now, "("))
		return -1;
	for (; ahead.now.kind != END && !token_is(&ahead.now, ")"); lexer_step(&ahead)) {
		options = options || token_is(&ahead.now, ",");
		if (token_is(&ahead.now, "kind") && token_is(&ahead.next, "="))
			subject = sim_subject_of_kind(ahead.third.text);
	}
	return options && subject != SIM_SUBJECTS ? (int)subject : -1;
}

/* name = cluster "x", name = c:phone ..., name = c:app ... */
static void learn(struct lexer *l)
{
	struct lexer ahead = *l;
	int subject = -1;

	if (token_is(&l->now, "function") || token_is(&l->now, "for")) {
		lexer_step(&ahead);
		unlearn_list(ahead, l, token_is(&l->now, "for") ? "=" : ")");
	} else if (token_is(&l->now, "local") && l->next.kind == NAME && token_is(&l->third, ",")) {
		lexer_step(&ahead);
		unlearn_list(ahead, l, "=");
	} else if (l->now.kind == NAME && token_is(&l->next, "=") && !token_is(&l->third, "=")) {
		lexer_step(&ahead);
		lexer_step(&ahead);
		if (token_is(&ahead.now, "cluster"))
			subject = SIM_ON_CLUSTER;
		else if (ahead.now.kind == NAME && token_is(&ahead.next, ":"))
			subject =
				token_is(&ahead.third, "phone") || token_is(&ahead.third, "gateway")
					? (int)SIM_ON_PHONE
				: token_is(&ahead.third, "app") ? subject_of_app(ahead)
								: -1;
		means(l, l->now.text, subject);
	} else if (l->now.kind == NAME && token_is(&l->next, ",") && token_is(&l->third, "=")) {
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

	if (failover_has_method((enum sim_subject)subject, verb->text))
		return;
	if (subject == SIM_ON_CLUSTER &&
	    (token_is(verb, "app") || token_is(verb, "phone") || token_is(verb, "spawn") ||
	     token_is(verb, "attach") || token_is(verb, "outside") || token_is(verb, "gateway") ||
	     token_is(verb, "phones")))
		return;
	engine_mistake(l->e, verb->line, verb->text, "there is no command '%s'%s", verb->text,
		       engine_nearest_command(&near, (enum sim_subject)subject, verb->text));
}

/* The arguments that are written out, up to the first that is not: verb "x", verb("x", "y", z). */
static void check_args(struct lexer ahead, const struct sim_verb *verb)
{
	struct engine *e = ahead.e;
	struct sim_error why;

	if (token_is(&ahead.now, "("))
		lexer_step(&ahead);
	for (unsigned k = 0; k < sim_verb_args(verb) && !e->fatal; k++) {
		if (verb->args[k].use >= SIM_OPTION)
			continue;
		/* "x" .. y is no text yet. */
		if (ahead.now.kind != TEXT || !ahead.now.whole || token_is(&ahead.next, "."))
			return;
		if (sim_arg_check(&verb->args[k], ahead.now.text,
				  e->polled && !e->complete ? NULL : e->topology, any_app, NULL,
				  &why) < 0)
			engine_mistake(e, ahead.now.line, ahead.now.text, "%s: %s", verb->name,
				       why.text);
		lexer_step(&ahead);
		if (!token_is(&ahead.now, ","))
			return;
		lexer_step(&ahead);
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
		lexer_step(&ahead);
	check_args(ahead, verb);
}

/* clause "CMF-01", within "2s"; the text is the next token, or in brackets. */
static void check_word(struct lexer *l)
{
	struct token plain = token_is(&l->next, "(") ? l->third : l->next;
	const struct token *t = &plain;
	char id[SIM_NAME_SIZE];

	if (t->kind != TEXT || !t->whole)
		return;
	sim_blank_normalize(plain.text, strlen(plain.text), SIM_SYNTAX_PLAIN);
	sim_blank_trim(plain.text);
	/* --clause also selects by what follows a loop that the check pass did not leave. */
	if (token_is(&l->now, "clause") && l->e->polled && !l->e->complete &&
	    !engine_line_at(l->e, t->line)->judged) {
		struct sim_judged *j = engine_judge(l->e, t->line);

		snprintf(j->clause, sizeof(j->clause), "%.39s", t->text);
	}
	if (token_is(&l->now, "within") && (!*t->text || sim_time_parse(t->text) < 0))
		engine_mistake(l->e, t->line, t->text,
			       "within: write a time as \"500ms\", \"2s\" or \"1m\"");
	for (const char *p = t->text; token_is(&l->now, "clause") && *p && !l->e->fatal;) {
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
		lexer_step(&ahead);
	if (!token_is(&ahead.now, ","))
		return;
	lexer_step(&ahead);
	name = ahead.now.text;
	if (ahead.now.kind != TEXT || !ahead.now.whole || token_is(&ahead.next, "."))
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
	if (token_is(&l->next, ":"))
		check_verb(l);
	else if (token_is(&l->now, "within") || token_is(&l->now, "clause"))
		check_word(l);
	else if ((token_is(&l->now, "expect") || token_is(&l->now, "never") ||
		  token_is(&l->now, "seen") || token_is(&l->now, "on")) &&
		 token_is(&l->next, "(") && l->third.kind == NAME)
		check_event(l);
}

void lexical_check(struct engine *e)
{
	struct lexer *l = &(struct lexer){ .actors = calloc(1, sizeof(struct actors)) };
	bool of_table = false;

	if (!l->actors)
		abort();
	for (lexer_begin(l, e); l->now.kind != END; lexer_step(l))
		learn(l);
	for (lexer_begin(l, e); l->now.kind != END && !e->fatal; lexer_step(l)) {
		check(l, of_table);
		of_table = token_is(&l->now, ".") || token_is(&l->now, ":");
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
	return token_is(method, "app") || token_is(method, "spawn") || token_is(method, "attach");
}

static bool is_operator(const struct token *t)
{
	return token_is(t, "and") || token_is(t, "or") || token_is(t, "not") ||
	       (t->kind == OTHER && *t->text && strchr("=~<>+-*/.", *t->text));
}

/* The condition after "until" belongs to the loop, and may continue on further lines. */
static void survey_until(struct lexer ahead, struct engine_line *lines)
{
	int brackets = 0;

	do {
		struct engine_line *line;

		lexer_step(&ahead);
		line = &lines[ahead.now.line];
		line->open_loop = line->exit_test = true;
		brackets += token_is(&ahead.now, "(") + token_is(&ahead.now, "{") -
			    token_is(&ahead.now, ")") - token_is(&ahead.now, "}");
	} while (ahead.next.kind != END && !token_is(&ahead.next, "until") &&
		 (brackets > 0 || ahead.next.line == ahead.now.line || is_operator(&ahead.now) ||
		  is_operator(&ahead.next)));
}

void lexical_survey(struct engine *e, const struct helper *helper)
{
	struct engine_line *lines = helper ? helper->lines : e->lines;
	struct lexer *l = calloc(1, sizeof(*l));
	bool open[BLOCKS_MAX] = { false }; /* by depth: inside an open loop */
	bool header = false;		   /* between "while" and "do" */
	int depth = 0;

	if (!l)
		abort();
	for (lexer_open(l, helper ? helper->text : e->source); l->now.kind != END; lexer_step(l)) {
		const struct token *t = &l->now;
		struct engine_line *line = &lines[t->line];

		header = header || token_is(t, "while") ||
			 (token_is(t, "huge") && token_is(&l->next, "do"));
		if (depth < BLOCKS_MAX - 1 && (token_is(t, "do") || token_is(t, "repeat") ||
					       token_is(t, "if") || token_is(t, "function"))) {
			depth++;
			open[depth] = open[depth - 1] || header || token_is(t, "repeat");
			header = header && !token_is(t, "do");
		}
		/* A label can start a loop with goto. */
		open[depth] = open[depth] || (token_is(t, ":") && token_is(&l->next, ":"));
		line->open_loop = line->open_loop || header || open[depth];
		/* A tail call of a helper leaves no line of the scenario on the stack. */
		if (!helper && token_is(t, "return"))
			e->view.line = t->line;
		if (token_is(t, "until"))
			survey_until(*l, lines);
		if (depth > 0 && (token_is(t, "end") || token_is(t, "until")))
			depth--;
		if (token_is(t, ":") && introduces_names(&l->next))
			line->introductions++;
		e->helper_introduces |= helper && line->introductions;
		line->exit_test = line->exit_test || header || token_is(t, "break");
		e->may_administer = e->may_administer || token_is(t, "administer");
		e->may_spawn = e->may_spawn || (token_is(t, ":") && (token_is(&l->next, "spawn") ||
								     token_is(&l->next, "attach")));
		e->run->rests = e->run->rests || (token_is(t, ":") && token_is(&l->next, "rest"));
		if (token_is(t, "error") && (token_is(&l->next, "(") || l->next.kind == TEXT))
			e->run->checks = true;
	}
	free(l);
}
