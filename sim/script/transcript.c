#include "sim/script/transcript.h"

#include <lauxlib.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/base/shell_text.h"
#include "common/db/db_wording.h"
#include "common/msg/address.h"
#include "common/msg/messages.h"
#include "sdl/view/fields.h"
#include "sim/base/blank.h"
#include "sim/base/output.h"
#include "sim/script/transcript_text.h"
#include "sim/verb/command.h"
#include "sim/base/words.h"

#define LINE_MAX_SIZE 1000
#define WORDS_MAX     32

struct transcript {
	char **outputs; /* by line of the file; NULL = nothing is done there */
	size_t n;
	size_t next; /* event of the history that was not told yet */
	bool begun;  /* a command has been read */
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

/* cluster, settle and advance are what they are in scenarios; the output follows. */
static void put_line(FILE *f, const char *line, size_t n, size_t number)
{
	static const char *const own[] = { "cluster", "settle", "advance" };
	char text[LINE_MAX_SIZE];
	const char *word = text + 1;

	snprintf(text, sizeof(text), "%.*s", (int)n, line);
	sim_blank_normalize(text, strlen(text), SIM_SYNTAX_WORDS);
	word += sim_blank_span(word);
	for (size_t i = 0; i < 3 && n < sizeof(text); i++) {
		size_t k = strlen(own[i]);

		if (strncmp(word, own[i], k) != 0 || (word[k] && !sim_blank_span(word + k)))
			continue;
		word += k + sim_blank_span(word + k);
		fprintf(f, "%s(", own[i]);
		put_text(f, !*word && i == 1 ? "10s" : word);
		fputs(") ", f);
		break;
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
			put_line(f, line, trimmed_length(line), number);
		fputc('\n', f);
	}
	fclose(f);
	return scenario;
}

/* ---- doing a line -------------------------------------------------------------------- */

/* Format 1 also keeps the first release's wording, events and fields. */
static bool is_format_1(const struct engine *e)
{
	return e->run->options.timing == MSG_TIMING_FORMAT_1;
}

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

/* Omits the list of valid choices, so that adding a choice does not break a transcript. */
static void put_error(FILE *out, const char *text)
{
	const char *list = strstr(text, "; valid choices: ");

	if (list)
		fprintf(out, "error: %.*s%s\n", (int)(list - text), text, strchrnul(list + 1, ';'));
	else
		fprintf(out, "error: %s\n", text);
}

static void run(struct engine *e, const struct sim_command *c, FILE *out)
{
	struct sim_error err = { 0 };
	struct sim_call call = { .verb = c->verb,
				 .host = e->host,
				 .subject = c->subject,
				 .out = out,
				 .watch = true,
				 .compared = true,
				 .interactive = !is_format_1(e),
				 .err = &err };
	char what[200];

	memcpy(call.args, c->args, sizeof(call.args));
	snprintf(what, sizeof(what), "%s%s%s", c->subject, *c->subject ? " " : "", c->verb->name);
	engine_act(e, what, c->verb->subject == SIM_ON_CLUSTER);
	if (is_format_1(e))
		db_use_released_wording(e->db);
	if (sim_verb_run(&call) < 0)
		put_error(out, err.text);
}

/* Format 1 was in use until format 2 came, and shows all events added until then except two. */
static bool is_newer_than_format(const struct engine *e, const struct sim_event *event)
{
	if (is_format_1(e) &&
	    (event->number == SIG_RemoteCall || event->number == SIG_SipRemoteHold))
		return true;
	return msg_is_untimed(is_format_1(e) ? MSG_TIMING_FORMAT_2 : e->run->options.timing,
			      event->number, event->bytes, event->len);
}

/* What an application is told, and what reaches a phone's screen, ringer and loudspeaker. */
static bool is_told(const struct engine *e, const struct sim_event *event)
{
	static const char *const seen[] = { "Station", "Sip", "MediaStream", "PhoneTone" };
	const struct signal_def *def = signal_def(event->number);

	if (event->kind != SIM_EVENT_SIGNAL || def->message == &empty__descriptor)
		return false;
	if (is_newer_than_format(e, event))
		return false;
	if (event->to.app == SDL_APP_CTI)
		return event->to.type == APP_CTI_APPLICATION &&
		       (def->reach == REACH_CTI_EVENT || !strncmp(def->name, "MediaStream", 11));
	for (size_t i = 0; i < 4; i++)
		if (!strncmp(def->name, seen[i], strlen(seen[i])))
			return sim_topology_device(e->topology, event->label) != NULL;
	return false;
}

/* Numbers that only tell one from another would be others after any change elsewhere. */
void transcript_field(void *arg, const char *field, const char *text)
{
	static const char *const silent[] = { "seq", "call_reference", "cseq", "port",
					      "from_port" };
	size_t n = strlen(field);

	for (size_t i = 0; i < sizeof(silent) / sizeof(silent[0]); i++)
		if (!strcmp(field, silent[i]))
			return;
	if ((n > 6 && !strcmp(field + n - 6, "handle")) || (n > 3 && !strcmp(field + n - 3, "_id")))
		return;
	fprintf(arg, " %s=%s", field, text);
}

struct shown {
	enum msg_timing format;
	const ProtobufCMessageDescriptor *type;
	FILE *out;
};

/* Omits fields added after the transcript's format. When an event gains a field, it needs a row with
 * its previous last field, for the latest format. A row also applies to all earlier formats. */
static void put_released_field(void *arg, const char *field, const char *text)
{
	static const struct {
		const ProtobufCMessageDescriptor *type;
		uint32_t last_id;
		enum msg_timing format;
	} released[] = {
		{ &response__descriptor, 15, MSG_TIMING_FORMAT_1 },
		{ &provider_device_event__descriptor, 3, MSG_TIMING_FORMAT_1 },
		{ &call_event__descriptor, 13, MSG_TIMING_FORMAT_1 },
		{ &call_event__descriptor, 27, MSG_TIMING_FORMAT_2 },
		{ &station_device_data__descriptor, 1, MSG_TIMING_FORMAT_1 },
		{ &sip_notify__descriptor, 7, MSG_TIMING_FORMAT_1 },
		{ &sip_register_ok__descriptor, 6, MSG_TIMING_FORMAT_1 },
		{ &response__descriptor, 17, MSG_TIMING_FORMAT_2 },
		{ &device_event__descriptor, 5, MSG_TIMING_FORMAT_2 },
		{ &station_register_token_reject__descriptor, 1, MSG_TIMING_FORMAT_2 },
		{ &sip_register_failure__descriptor, 4, MSG_TIMING_FORMAT_2 },
	};
	const struct shown *s = arg;
	uint32_t id = protobuf_c_message_descriptor_get_field_by_name(s->type, field)->id;

	for (size_t i = 0; i < sizeof(released) / sizeof(released[0]); i++)
		if (released[i].type == s->type && s->format <= released[i].format &&
		    id > released[i].last_id)
			return;
	transcript_field(s->out, field, text);
}

/* The time is that of the host, to a tenth of a second. */
static void tell_events(struct engine *e, struct transcript *t, FILE *out)
{
	sim_history_update(e->history);
	for (; t->next < sim_history_n(e->history); t->next++) {
		const struct sim_event *event = sim_history_at(e->history, t->next);
		ProtobufCMessage *m;

		if (!is_told(e, event))
			continue;
		fprintf(out, "%lld.%lld s  %s  %s", (long long)(event->time_ns / 1000000000),
			(long long)(event->time_ns % 1000000000 / 100000000), event->label,
			signal_def(event->number)->name);
		m = sdl_fields_unpack(event->number, event->bytes, event->len);
		if (m)
			sdl_fields_each(
				m, put_released_field,
				&(struct shown){ e->run->options.timing, m->descriptor, out });
		sdl_fields_free(&m);
		fputc('\n', out);
	}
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

/* `> format N` is an error in releases without formats, so no older file can contain it. */
static void read_format(lua_State *L, const struct words *w)
{
	struct engine *e = engine_of(L);
	const char *number = w->n == 2 ? w->word[1] : "";
	long format = number[strspn(number, "0123456789")] ? 0 : strtol(number, NULL, 10);

	if (e->transcript->begun)
		engine_blame(L, "format", "format must be the first command, and appear only once");
	if (format < MSG_TIMING_FORMAT_1)
		engine_blame(L, *number ? number : "format",
			     "format needs one number from 1 to %d, as in '> format %d'",
			     MSG_TIMING_LATEST, MSG_TIMING_LATEST);
	if (format > MSG_TIMING_LATEST)
		engine_blame(
			L, number,
			"this transcript has format %s, but this release reads formats 1 to %d; "
			"run it with a newer Rehome",
			number, MSG_TIMING_LATEST);
	e->run->options.timing = (enum msg_timing)format;
}

/* false: it was done already, as a scenario does it. */
static bool read_command(lua_State *L, struct words *w, struct sim_command *c)
{
	struct sim_error err = { 0 };
	int result;

	if (!strcmp(w->word[0], "format")) {
		read_format(L, w);
		return false;
	}
	if (!strcmp(w->word[0], "cluster") || !strcmp(w->word[0], "settle") ||
	    !strcmp(w->word[0], "advance"))
		return false;
	result = sim_command_parse(c, w->n, w->word, &err);
	free(c->rest);
	c->rest = NULL;
	if (result < 0)
		engine_raise_error(L, &err);
	check(L, c);
	remember_app(engine_of(L), c);
	return true;
}

static int do_transcript(lua_State *L)
{
	struct engine *e = engine_of(L);
	struct transcript *t = e->transcript;
	size_t number = (size_t)luaL_checkinteger(L, 1);
	const char *line = line_at(e, number);
	struct sim_command c = { 0 };
	struct words words = { .n = 0 };
	char *output = NULL;
	size_t size = 0;
	bool has;
	FILE *out;

	if (!t || number < 1 || number > t->n || *line != '>' || t->outputs[number - 1])
		return 0;
	read_words(L, line, &words);
	has = read_command(L, &words, &c);
	t->begun = true;
	if (e->mode == ENGINE_CHECK)
		return 0;
	out = checked_memstream(&output, &size);
	if (has)
		run(e, &c, out);
	if (!strcmp(words.word[0], "cluster")) {
		/* How it came up is no affair of the transcript's. */
		sim_history_update(e->history);
		t->next = sim_history_n(e->history);
	}
	if (e->history)
		tell_events(e, t, out);
	fclose(out);
	t->outputs[number - 1] = transcript_indent(output);
	free(output);
	if (!e->run->options.rewrite)
		transcript_compare(L, line, t->outputs[number - 1]);
	return 0;
}

void transcript_open(struct engine *e)
{
	struct transcript *t = checked_calloc(1, sizeof(*t));

	for (const char *line = e->source; *line; line = next_line(line))
		t->n++;
	t->outputs = checked_calloc(t->n + 1, sizeof(*t->outputs));
	e->transcript = t;
	e->run->options.timing = MSG_TIMING_FORMAT_1; /* unless it states another */
	lua_register(e->L, "transcript", do_transcript);
}

int transcript_rewrite(struct engine *e)
{
	const char *line = e->source;
	struct sim_output out;

	if (sim_output_open(&out, e->path, SIM_OUTPUT_REWRITE, &e->err) < 0)
		return -1;
	for (size_t i = 0; i < e->transcript->n; i++, line = next_line(line)) {
		if (!transcript_expects(line))
			fprintf(out.file, "%.*s\n", (int)line_length(line), line);
		if (e->transcript->outputs[i])
			fputs(e->transcript->outputs[i], out.file);
	}
	return sim_output_commit(&out, &e->err);
}

void transcript_end(struct engine *e)
{
	struct transcript *t = e->transcript;

	if (!t)
		return;
	for (size_t i = 0; i < t->n; i++)
		free(t->outputs[i]);
	free(t->outputs);
	free(t);
	e->transcript = NULL;
}
