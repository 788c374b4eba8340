#include "sim/script/transcript.h"

#include <lauxlib.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "common/base/checked.h"
#include "common/base/shell_text.h"
#include "sim/base/blank.h"
#include "sim/base/grow.h"
#include "sim/base/output.h"
#include "sim/script/transcript_compare.h"
#include "sim/script/transcript_events.h"
#include "sim/script/transcript_text.h"
#include "sim/script/warnings/account.h"
#include "sim/verb/command.h"
#include "sim/base/words.h"

#define LINE_MAX_SIZE 1000
#define WORDS_MAX     32
#define CALM_MOST_NS  INT64_C(1000000000) /* for the signals in flight after a command */

struct transcript {
	struct transcript_output *outputs; /* of the commands that have run */
	size_t n;
	size_t step;	      /* the first output of the current step */
	int64_t reception_ns; /* see transcript_events_reception_ns() */
	size_t next;	      /* event of the history that was not told yet */
};

bool transcript_is(const char *text)
{
	const char *first = text + sim_blank_span(text);

	return (*first == '>' || *first == '#') && (first == text || strchr("\r\n", first[-1]));
}

/* ---- as a scenario ------------------------------------------------------------------- */

static void put_text(FILE *f, const char *text)
{
	fputc('"', f);
	for (; *text; text++)
		if (*text == '"' || *text == '\\' || (unsigned char)*text < ' ')
			fprintf(f, "\\%03d", (unsigned char)*text);
		else
			fputc(*text, f);
	fputc('"', f);
}

/* The commands that a transcript has besides those of the command line. */
enum own { OWN_CLUSTER, OWN_SETTLE, OWN_ADVANCE, OWN_FORMAT, OWN_NONE };
static const char *const own_names[] = { "cluster", "settle", "advance", "format" };

/* argument: LINE_MAX_SIZE bytes for the rest of the line, or NULL. */
static enum own own_command(const char *line, char *argument)
{
	char text[LINE_MAX_SIZE];
	const char *word = text + 1;

	if (*line != '>' || trimmed_length(line) >= sizeof(text))
		return OWN_NONE;
	snprintf(text, sizeof(text), "%.*s", (int)trimmed_length(line), line);
	sim_blank_normalize(text, strlen(text), SIM_SYNTAX_WORDS);
	word += sim_blank_span(word);
	for (enum own own = 0; own < OWN_NONE; own++) {
		size_t k = strlen(own_names[own]);

		if (strncmp(word, own_names[own], k) != 0 || (word[k] && !sim_blank_span(word + k)))
			continue;
		if (argument)
			snprintf(argument, LINE_MAX_SIZE, "%s",
				 word + k + sim_blank_span(word + k));
		return own;
	}
	return OWN_NONE;
}

/* cluster, settle and advance are what they are in scenarios; the output follows. */
static void put_line(FILE *f, const char *line, size_t number)
{
	char argument[LINE_MAX_SIZE];
	const enum own own = own_command(line, argument);

	if (own != OWN_FORMAT && own != OWN_NONE) {
		fprintf(f, "%s(", own_names[own]);
		put_text(f, !*argument && own == OWN_SETTLE ? "10s" : argument);
		fputs(") ", f);
	}
	fprintf(f, "transcript(%zu)", number);
}

char *transcript_scenario(const char *text)
{
	char *scenario = NULL;
	size_t size = 0, number = 0;
	FILE *f = checked_memstream(&scenario, &size);

	for (const char *line = text; *line; line = next_line(line)) {
		number++;
		if (*line == '>')
			put_line(f, line, number);
		fputc('\n', f);
	}
	fclose(f);
	return scenario;
}

/* ---- doing a line -------------------------------------------------------------------- */

static const char *line_at(const struct engine *e, size_t number)
{
	const char *line = e->source;

	for (size_t i = 1; i < number && *line; i++)
		line = next_line(line);
	return line;
}

static bool knows_app(void *arg, const char *name)
{
	const struct engine *e = arg;

	for (size_t i = 0; i < e->apps_n; i++)
		if (!strcmp(e->apps[i], name))
			return true;
	return false;
}

static void remember_app(struct engine *e, const struct sim_command *c)
{
	if (!strcmp(c->verb->name, "start-app") && e->apps_n < ENGINE_APPS_MAX)
		snprintf(e->apps[e->apps_n++], SIM_NAME_SIZE, "%s", c->args[0]);
}

static void check_subject(lua_State *L, const struct sim_command *c)
{
	struct engine *e = engine_of(L);
	struct sim_nearest near;

	if (c->verb->subject == SIM_ON_PHONE)
		engine_phone(L, c->subject);
	if (c->verb->subject != SIM_ON_APP || knows_app(e, c->subject))
		return;
	sim_nearest_begin(&near, c->subject);
	for (size_t i = 0; i < e->apps_n; i++)
		sim_nearest_try(&near, e->apps[i]);
	engine_blame(L, c->subject, "there is no application '%s'; 'start-app %s' starts one%s",
		     c->subject, SHELL_WORD(c->subject), sim_nearest_says(&near));
}

static void check(lua_State *L, const struct sim_command *c)
{
	struct engine *e = engine_of(L);
	struct sim_error err = { 0 };

	if (!(c->verb->where & SIM_COMMAND) || !(c->verb->where & SIM_VIRTUAL))
		engine_blame(L, c->verb->name, "%s cannot be used in a transcript", c->verb->name);
	if (!e->topology)
		engine_raise(L, SIM_USAGE,
			     "there is no cluster yet: begin with > cluster three-nodes");
	check_subject(L, c);
	if (sim_verb_check(c->verb, c->args, e->topology, knows_app, e, &err) < 0)
		engine_raise_error(L, &err);
}

/* Returns whether the command printed stored data. */
static bool run(struct engine *e, const struct sim_command *c, FILE *out)
{
	struct sim_error err = { 0 };
	struct sim_call call = { .verb = c->verb,
				 .host = e->host,
				 .subject = c->subject,
				 .out = out,
				 .watch = true,
				 .patient = true,
				 .interactive = true,
				 .err = &err };
	char what[200];

	memcpy(call.args, c->args, sizeof(call.args));
	snprintf(what, sizeof(what), "%s%s%s", c->subject, *c->subject ? " " : "", c->verb->name);
	engine_act(e, what, c->verb->subject == SIM_ON_CLUSTER);
	if (sim_verb_run(&call) < 0)
		fprintf(out, "error: %s\n", err.text);
	return call.printed_data;
}

/* A line's words, in a place that needs no freeing when an error leaves. */
struct words {
	char text[LINE_MAX_SIZE + WORDS_MAX];
	char *word[WORDS_MAX + 1];
	int n;
};

static void read_words(lua_State *L, const char *line, struct words *w)
{
	char text[LINE_MAX_SIZE];
	struct shell_words words;
	const char *why = NULL;
	size_t used = 0;
	bool too_many;
	int result;

	if (trimmed_length(line) >= sizeof(text))
		engine_raise(L, SIM_USAGE, "line too long; the limit is %d bytes",
			     LINE_MAX_SIZE - 1);
	snprintf(text, sizeof(text), "%.*s", (int)trimmed_length(line), line);
	result = shell_words_read(&words, text + 1, &why);
	for (size_t i = 0; result == 0 && i < words.n && i < WORDS_MAX; i++) {
		size_t n = strlen(words.word[i]) + 1;

		memcpy(w->text + used, words.word[i], n);
		w->word[w->n++] = w->text + used;
		used += n;
	}
	too_many = result == 0 && words.n > WORDS_MAX;
	shell_words_free(&words);
	if (too_many)
		engine_raise(L, SIM_USAGE, "too many words; the limit is %d", WORDS_MAX);
	if (result < 0 || !w->n)
		engine_raise(L, SIM_USAGE, "%s", result < 0 ? why : "expected a command after >");
}

/* The manual of 0.5.0 begins a transcript with this line, which has no effect. */
static void check_format(lua_State *L, const struct words *w)
{
	if (w->n != 2 || (strcmp(w->word[1], "1") != 0 && strcmp(w->word[1], "2") != 0))
		engine_blame(L, "format",
			     "transcripts have only one format; delete this line, and run the "
			     "transcript with --rewrite");
}

static void read_command(lua_State *L, struct words *w, struct sim_command *c)
{
	struct sim_error err = { 0 };
	const int result = sim_command_parse(c, w->n, w->word, &err);
	free(c->rest);
	c->rest = NULL;
	if (result < 0)
		engine_raise_error(L, &err);
	check(L, c);
	remember_app(engine_of(L), c);
}

/* Whether the next command is not a wait. */
static bool ends_step(const char *line)
{
	enum own next;

	do
		line = next_line(line);
	while (*line && *line != '>');
	next = own_command(line, NULL);
	return next != OWN_SETTLE && next != OWN_ADVANCE;
}

/* A stream's first tick is lost if it arrives before the channel opens, so wait for the second. */
static void await_audio(struct engine *e, int64_t reception_ns)
{
	struct param_set params;
	int64_t tick_ns, heard_ns;

	sim_host_params(e->host, 0, &params);
	tick_ns = param_value(&params, PARAM_MEDIA_TICK_INTERVAL) * 1000000;
	heard_ns = reception_ns + MIN(tick_ns, CALM_MOST_NS) + TRANSCRIPT_MOMENT_NS;
	if (heard_ns > sim_host_now(e->host))
		sim_host_until(e->host, NULL, NULL, heard_ns);
}

/* First lets the signals in flight arrive, so that the next command does not race with them. */
static void print_events(struct engine *e, const char *line, FILE *out)
{
	const enum own own = own_command(line, NULL);
	struct transcript *t = e->transcript;

	if (own != OWN_SETTLE)
		engine_rest(e, TRANSCRIPT_MOMENT_NS, CALM_MOST_NS);
	sim_history_update(e->history);
	t->reception_ns = MAX(t->reception_ns, transcript_events_reception_ns(e->history, t->next));
	if (t->reception_ns && ends_step(line))
		await_audio(e, t->reception_ns);
	sim_history_update(e->history);
	if (own != OWN_CLUSTER) /* how it came up is no affair of the transcript's */
		transcript_events_print(e->history, t->next, e->topology, out);
	t->next = sim_history_n(e->history);
}

static void compare_step(lua_State *L)
{
	struct engine *e = engine_of(L);
	struct transcript *t = e->transcript;
	const struct transcript_output *step = t->outputs + t->step;
	struct transcript_comparison c;

	if (e->run->options.rewrite)
		return;
	c = transcript_compare(step, t->n - t->step);
	t->step = t->n;
	if (*c.new_key)
		account_new_key(e, step->line, c.new_key);
	if (c.line)
		engine_fail_at(
			L, c.line,
			"the output differs; use --rewrite to accept it or to upgrade an old "
			"transcript, and review the changes\n%s",
			c.difference);
}

static int do_transcript(lua_State *L)
{
	struct engine *e = engine_of(L);
	struct transcript *t = e->transcript;
	const int number = (int)luaL_checkinteger(L, 1);
	const char *line = line_at(e, (size_t)number);
	const enum own own = own_command(line, NULL);
	struct sim_command c = { 0 };
	struct words words = { .n = 0 };
	char *output = NULL;
	size_t size = 0;
	bool is_data;
	FILE *out;

	read_words(L, line, &words);
	if (own == OWN_FORMAT)
		check_format(L, &words);
	if (own == OWN_NONE)
		read_command(L, &words, &c);
	if (e->mode == ENGINE_CHECK)
		return 0;
	out = checked_memstream(&output, &size);
	is_data = own == OWN_NONE && run(e, &c, out);
	if (e->history)
		print_events(e, line, out);
	fclose(out);
	t->outputs = sim_grow(t->outputs, t->n, sizeof(*t->outputs));
	t->outputs[t->n++] = (struct transcript_output){ .line = number,
							 .expected = transcript_expected(line),
							 .actual = transcript_indent(output),
							 .is_data = is_data };
	free(output);
	if (ends_step(line))
		compare_step(L);
	return 0;
}

void transcript_open(struct engine *e)
{
	e->transcript = checked_calloc(1, sizeof(*e->transcript));
	lua_register(e->L, "transcript", do_transcript);
}

static void put_lines(FILE *f, const char *text, const char *line_end)
{
	for (; *text; text = next_line(text))
		fprintf(f, "%.*s%s", (int)line_length(text), text, line_end);
}

int transcript_rewrite(struct engine *e)
{
	const char *line_end = strstr(e->source, "\r\n") ? "\r\n" : "\n";
	const struct transcript *t = e->transcript;
	const char *line = e->source;
	struct sim_output out;
	size_t next = 0;

	if (sim_output_open(&out, e->path, SIM_OUTPUT_REWRITE, &e->err) < 0)
		return -1;
	for (int number = 1; *line; number++, line = next_line(line)) {
		if (!transcript_expects(line) && own_command(line, NULL) != OWN_FORMAT)
			fprintf(out.file, "%.*s%s", (int)line_length(line), line, line_end);
		if (next < t->n && t->outputs[next].line == number)
			put_lines(out.file, t->outputs[next++].actual, line_end);
	}
	return sim_output_commit(&out, &e->err);
}

void transcript_end(struct engine *e)
{
	struct transcript *t = e->transcript;

	if (!t)
		return;
	for (size_t i = 0; i < t->n; i++) {
		free(t->outputs[i].expected);
		free(t->outputs[i].actual);
	}
	free(t->outputs);
	free(t);
	e->transcript = NULL;
}
