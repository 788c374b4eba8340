#include "sim/tools/console/session.h"

#include <ctype.h>
#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "common/base/shell_text.h"
#include "sim/base/nearest.h"
#include "sim/base/spelling.h"
#include "sim/base/data.h"
#include "sim/verb/control.h"
#include "sim/script/script.h"

#define ACTS_MAX  10000
#define STEP_NS	  100000000 /* times are told in tenths of seconds */
#define NAME_SIZE 64

struct act {
	size_t number;
	int64_t began_ns, ended_ns;
	bool done; /* it has succeeded; until then it is no line */
	bool held; /* time stood still when it began */
	char *line;
	size_t deeds;
	int64_t seen_ns; /* when an alarm told of it */
	char expect[300];
	bool moved; /* expect is about a phone, which says more than a link */
};

struct session {
	char topology[300];
	bool realistic;
	char *text;
	char *before;	  /* the scenario after which all was done; NULL = none */
	int64_t after_ns; /* when that was over */
	struct act *acts;
	size_t n, capacity, last_number;
};

static void *must(void *p)
{
	if (!p)
		abort();
	return p;
}

struct session *session_new(void)
{
	return must(calloc(1, sizeof(struct session)));
}

void session_clear(struct session *s)
{
	for (size_t i = 0; i < s->n; i++)
		free(s->acts[i].line);
	free(s->acts);
	s->acts = NULL;
	s->n = s->capacity = 0;
}

void session_destroy(struct session **session)
{
	if (!*session)
		return;
	session_clear(*session);
	free((*session)->text);
	free((*session)->before);
	free(*session);
	*session = NULL;
}

void session_topology(struct session *s, const char *name, const char *text)
{
	snprintf(s->topology, sizeof(s->topology), "%s", name);
	free(s->text);
	s->text = text ? must(strdup(text)) : NULL;
}

void session_realistic(struct session *s)
{
	s->realistic = true;
}

void session_after(struct session *s, const char *path, int64_t now_ns)
{
	struct sim_error unread;

	free(s->before);
	s->before = sim_data_file(path, "scenario", &unread);
	s->after_ns = now_ns;
}

bool session_is_after(const struct session *s)
{
	return s->before;
}

/* ---- lines --------------------------------------------------------------------------------- */

static void put_text(FILE *f, const char *text)
{
	putc('"', f);
	for (const unsigned char *p = (const unsigned char *)text; *p; p++)
		if (*p == '"' || *p == '\\')
			fprintf(f, "\\%c", *p);
		else if (*p < ' ' || *p == 0x7f)
			fprintf(f, "\\%03u", *p);
		else
			putc(*p, f);
	putc('"', f);
}

/* Positions first, then { option = value }. */
static void put_args(FILE *f, const struct sim_verb *verb, const char *const *args)
{
	const char *comma = "";
	bool options = false;

	putc('(', f);
	for (unsigned i = 0; i < sim_verb_args(verb); i++)
		if (args[i] && verb->args[i].use != SIM_OPTION) {
			fputs(comma, f);
			put_text(f, args[i]);
			comma = ", ";
		}
	for (unsigned i = 0; i < sim_verb_args(verb); i++) {
		if (!args[i] || verb->args[i].use != SIM_OPTION)
			continue;
		fputs(options ? ", " : comma, f);
		fputs(options ? "" : "{ ", f);
		options = true;
		for (const char *p = verb->args[i].name; *p; p++)
			putc(*p == '-' ? '_' : *p, f);
		fputs(" = ", f);
		if (verb->args[i].type == SIM_ARG_FLAG)
			fputs("true", f);
		else
			put_text(f, args[i]);
	}
	fputs(options ? " })" : ")", f);
}

/* c, or c:phone("SEP..."), or c:app("ada"). */
static void put_subject(FILE *f, enum sim_subject subject, const char *whom)
{
	putc('c', f);
	if (subject == SIM_ON_CLUSTER)
		return;
	fputs(subject == SIM_ON_PHONE ? ":phone(" : ":app(", f);
	put_text(f, whom);
	putc(')', f);
}

static bool is_allowed(const struct sim_verb *verb)
{
	/* A web page gets no access to files. */
	if (sim_arg_is_path(&verb->args[0], ""))
		return false;
	return (verb->where & SIM_COMMAND) &&
	       ((verb->where & SIM_SCENARIO) || verb->run == sim_do_start_app ||
		!strcmp(verb->name, "why") || !strcmp(verb->name, "status"));
}

static int unknown_command(enum sim_subject subject, const char *name, struct sim_error *err)
{
	const struct sim_verb *verbs;
	size_t n = sim_verbs(&verbs);
	struct sim_nearest nearest;

	sim_nearest_begin(&nearest, name);
	for (size_t i = 0; i < n; i++)
		if (sim_verb(subject, verbs[i].name) == &verbs[i] && is_allowed(&verbs[i]))
			sim_nearest_try(&nearest, sim_hyphenated(verbs[i].name).text);
	return sim_fail(err, SIM_USAGE, "the console has no command '%.60s'%s", name,
			sim_nearest_says(&nearest));
}

/* A scenario starts an application with c:app. The options that can name a file are refused. */
static int app_line(const struct sim_verb *verb, const char *const *args, char **line,
		    struct sim_error *err)
{
	size_t size;
	FILE *f = must(open_memstream(line, &size));

	fputs("c:app(", f);
	put_text(f, args[0]);
	fputs(", { user = ", f);
	put_text(f, args[1] ? args[1] : args[0]);
	if (args[2]) {
		char *list = must(strdup(args[2])), *rest;

		fputs(", ctimanagers = {", f);
		for (char *node = strtok_r(list, ", ", &rest); node;
		     node = strtok_r(NULL, ", ", &rest)) {
			fputs(node == list ? " " : ", ", f);
			put_text(f, node);
		}
		fputs(" }", f);
		free(list);
	}
	if (args[3]) {
		fputs(", password = ", f);
		put_text(f, args[3]);
	}
	fputs(" })", f);
	fclose(f);
	for (unsigned i = 4; i < sim_verb_args(verb); i++)
		if (args[i]) {
			free(*line);
			*line = NULL;
			return sim_fail(err, SIM_USAGE,
					"the console's start-app has no option --%s",
					verb->args[i].name);
		}
	return 0;
}

int session_line(const json_t *request, char **line, struct sim_error *err)
{
	const char *name = json_string_value(json_object_get(request, "verb"));
	const char *word = json_string_value(json_object_get(request, "subject"));
	const char *whom = json_string_value(json_object_get(request, "name"));
	enum sim_subject subject = sim_subject_named(word ? word : "");
	const struct sim_verb *verb = sim_verb(subject, name ? name : "");
	const char *args[SIM_ARGS_MAX] = { 0 };
	size_t size;
	FILE *f;

	*line = NULL;
	if (!verb || !is_allowed(verb))
		return unknown_command(subject, name ? name : "", err);
	if (sim_control_args(json_object_get(request, "args"), verb, args, err) < 0 ||
	    sim_verb_check(verb, args, NULL, NULL, NULL, err) < 0)
		return -1;
	if (verb->run == sim_do_start_app)
		return app_line(verb, args, line, err);
	if (!(verb->where & SIM_SCENARIO))
		return 0;
	f = must(open_memstream(line, &size));
	put_subject(f, subject, whom ? whom : "");
	fprintf(f, ":%s", verb->name);
	put_args(f, verb, args);
	fclose(f);
	return 0;
}

size_t session_begin(struct session *s, int64_t now_ns, const char *line, bool held)
{
	if (s->n == ACTS_MAX)
		return 0;
	if (s->n == s->capacity) {
		s->capacity = s->capacity ? 2 * s->capacity : 16;
		s->acts = must(realloc(s->acts, s->capacity * sizeof(*s->acts)));
	}
	s->acts[s->n++] = (struct act){ .number = ++s->last_number,
					.began_ns = now_ns,
					.held = held,
					.line = must(strdup(line)) };
	return s->last_number;
}

void session_end(struct session *s, size_t number, int64_t now_ns, size_t deeds, bool done)
{
	size_t i = 0;

	while (i < s->n && s->acts[i].number != number)
		i++;
	if (i == s->n)
		return;
	s->acts[i].done = done;
	s->acts[i].ended_ns = now_ns;
	s->acts[i].deeds = deeds;
	if (done)
		return;
	free(s->acts[i].line);
	memmove(&s->acts[i], &s->acts[i + 1], (--s->n - i) * sizeof(*s->acts));
}

void session_forget_alarms(struct session *s)
{
	for (size_t i = 0; i < s->n; i++) {
		*s->acts[i].expect = '\0';
		s->acts[i].moved = false;
	}
}

void session_cut(struct session *s, size_t deeds)
{
	while (s->n && s->acts[s->n - 1].deeds > deeds)
		free(s->acts[--s->n].line);
}

/* ---- what was noticed ------------------------------------------------------------------------ */

/* The value of "[name=value]"; "" = it has none, or one that is no plain word. */
static void field_of(const char *alarm, const char *name, char value[SIM_NAME_SIZE])
{
	char key[NAME_SIZE];
	const char *at;
	size_t n;

	snprintf(key, sizeof(key), "[%s=", name);
	at = strstr(alarm, key);
	value[0] = '\0';
	if (!at)
		return;
	at += strlen(key);
	n = strcspn(at, "]");
	for (size_t i = 0; i < n; i++)
		if (!isalnum((unsigned char)at[i]) && !strchr("-_.", at[i]))
			return;
	if (n < SIM_NAME_SIZE)
		snprintf(value, SIM_NAME_SIZE, "%.*s", (int)n, at);
}

/* The alarm that tells that it was done; NULL: none does. */
static const char *alarm_of(const char *line)
{
	static const struct {
		const char *verb, *alarm;
	} noticed[] = {
		{ "c:kill(", "SDLLinkOOS" },  { "c:term(", "SDLLinkOOS" },
		{ "c:cut(", "SDLLinkOOS" },   { "c:freeze(", "SDLLinkOOS" },
		{ "c:start(", "SDLLinkISV" }, { "c:heal(", "SDLLinkISV" },
		{ "c:thaw(", "SDLLinkISV" },  { "c:power_off(", "SDLLinkOOS" },
	};

	for (size_t i = 0; i < sizeof(noticed) / sizeof(noticed[0]); i++)
		if (!strncmp(line, noticed[i].verb, strlen(noticed[i].verb)))
			return noticed[i].alarm;
	return NULL;
}

void session_alarm(struct session *s, int64_t now_ns, const char *line, size_t len)
{
	char alarm[900], key[NAME_SIZE], node[SIM_NAME_SIZE], peer[SIM_NAME_SIZE],
		phone[SIM_NAME_SIZE];
	struct act *act = NULL;
	const char *name;

	for (size_t i = 0; i < s->n && s->acts[i].began_ns < now_ns; i++)
		act = &s->acts[i];
	name = act && !act->moved ? alarm_of(act->line) : NULL;
	if (!name)
		return;
	snprintf(alarm, sizeof(alarm), "%.*s", (int)(len < 899 ? len : 899), line);
	snprintf(key, sizeof(key), "-%s:", name);
	field_of(alarm, "NodeID", node);
	field_of(alarm, "RemoteNodeID", peer);
	field_of(alarm, "DeviceName", phone);
	if (strstr(alarm, "Registered:") && !strncmp(phone, "SEP", 3) && *node) {
		act->seen_ns = now_ns;
		act->moved = true;
		snprintf(act->expect, sizeof(act->expect),
			 "c:phone(\"%.20s\"):wait_for_node(\"%.128s\", within \"%ds\")", phone,
			 node, 10 + (int)((now_ns - act->began_ns) / 1000000000));
	}
	if (*act->expect || !strstr(alarm, key) || !*node || !*peer)
		return;
	act->seen_ns = now_ns;
	snprintf(act->expect, sizeof(act->expect),
		 "expect(c, \"%s\", { NodeID = \"%.128s\", RemoteNodeID = \"%.10s\" }, within "
		 "\"%ds\")",
		 name, node, peer, 10 + (int)((now_ns - act->began_ns) / 1000000000));
}

/* ---- all of it --------------------------------------------------------------------------------- */

char *session_json(const struct session *s)
{
	json_t *all = json_array();
	char *text;

	for (size_t i = 0; i < s->n; i++)
		if (s->acts[i].done)
			json_array_append_new(all,
					      json_pack("[f, s]", (double)s->acts[i].began_ns / 1e6,
							s->acts[i].line));
	text = must(json_dumps(all, JSON_COMPACT));
	json_decref(all);
	return text;
}

/* The time between one and the next. */
static void put_gap(FILE *f, const struct act *a, const struct act *next)
{
	bool seen = *a->expect && a->seen_ns > a->ended_ns;
	int64_t ns = next->began_ns - (seen ? a->seen_ns : a->ended_ns);

	if (next->held && ns > 0)
		fprintf(f, "advance \"%lld.%06lldms\"\n", (long long)(ns / 1000000),
			(long long)(ns % 1000000));
	else if (ns >= STEP_NS)
		fprintf(f, "advance \"%lld.%llds\"\n", (long long)(ns / 1000000000),
			(long long)(ns / STEP_NS % 10));
}

/* A phone that has rung for a while is checked before it is answered. Returns the length of its subject
 * in the line, or 0. */
static int answering(const struct act *last, const struct act *a)
{
	const char *key = strstr(a->line, "):answer(");

	return last && key && !a->held && !strncmp(a->line, "c:phone(", 8) && !*last->expect &&
			       a->began_ns - last->ended_ns >= 2 * STEP_NS
		       ? (int)(key + 1 - a->line)
		       : 0;
}

/* Is there a topology of that name, and is it this one? */
static bool is_found(const struct session *s)
{
	struct sim_topology *t;
	struct sim_error unread;
	bool same;

	if (!s->text || sim_topology_load(&t, s->topology, &unread) < 0)
		return false;
	same = t->source && !strcmp(t->source, s->text);
	sim_topology_destroy(&t);
	return same;
}

static void put_cluster(FILE *f, const struct session *s)
{
	fputs("-- Recorded in the console.\nlocal c = cluster", f);
	fputc(s->realistic ? '(' : ' ', f);
	if (is_found(s) || !s->text)
		put_text(f, s->topology);
	else if (strstr(s->text, "]=]"))
		put_text(f, s->text);
	else
		fprintf(f, "[=[%s]=]", s->text);
	if (s->realistic)
		fputs(", { realistic = true })", f);
}

/* What such a line does and another one undoes. */
static const struct {
	const char *undoes, *does, *likewise[2];
} opposites[] = { { "c:start(\"", "c:kill(\"", { "c:term(\"", "c:power_off(\"" } },
		  { "c:thaw(\"", "c:freeze(\"", { "", "" } },
		  { "c:relieve(\"", "c:overload(\"", { "", "" } },
		  { "c:repair_replication(\"", "c:break_replication(\"", { "", "" } },
		  { "c:plug(\"", "c:unplug(\"", { "", "" } },
		  { "c:heal(\"", "c:cut(\"", { "", "" } } };

/* The node that a line of that verb is about; NULL: it is of another. */
static const char *struck(const char *line, const char *verb)
{
	size_t n = strlen(verb);

	return n && !strncmp(line, verb, n) ? line + n : NULL;
}

/* Did one of the first n lines do it to that node? */
static bool was_done(const struct session *s, size_t n, const char *verb, const char *node)
{
	size_t len = strcspn(node, ":\"");

	for (size_t i = 0; i < n; i++) {
		const char *at = s->acts[i].done ? struck(s->acts[i].line, verb) : NULL;

		if (at && !strncmp(at, node, len) && strchr(":\"", at[len]))
			return true;
	}
	return false;
}

/* What was undone and had not been done here was so when it began. */
static void put_found(FILE *f, const struct session *s)
{
	for (size_t i = 0; i < s->n; i++)
		for (size_t k = 0; k < sizeof(opposites) / sizeof(opposites[0]); k++) {
			const char *node = struck(s->acts[i].line, opposites[k].undoes);

			if (s->acts[i].done && node && !was_done(s, i, opposites[k].does, node) &&
			    !was_done(s, i, opposites[k].likewise[0], node) &&
			    !was_done(s, i, opposites[k].likewise[1], node))
				fprintf(f, "%s%s -- state before recording began\n",
					opposites[k].does, node);
		}
}

char *session_text(const struct session *s)
{
	const struct act end = { .ended_ns = s->after_ns };
	const struct act *last = s->before ? &end : NULL;
	char *text = NULL;
	size_t size;
	FILE *f = must(open_memstream(&text, &size));

	if (s->before)
		fprintf(f, "%s\n-- Recorded in the console, after that.", s->before);
	else
		put_cluster(f, s);
	fputs("\n\n", f);
	if (!s->before)
		put_found(f, s);
	for (size_t i = 0; i < s->n; i++) {
		const struct act *a = &s->acts[i];

		if (!a->done)
			continue;
		if (last)
			put_gap(f, last, a);
		if (answering(last, a))
			fprintf(f, "%.*s:wait_for_state \"RINGING\"\n", answering(last, a),
				a->line);
		last = a;
		fprintf(f, "%s\n", a->line);
		if (*a->expect)
			fprintf(f, "%s\n", a->expect);
	}
	if (s->n == ACTS_MAX)
		fprintf(f, "-- Any actions after the first %d were not recorded.\n", ACTS_MAX);
	fputs("settle \"30s\"\n", f);
	fclose(f);
	return text;
}

/* ---- files --------------------------------------------------------------------------------------- */

static int write_file(const char *path, const char *text, struct sim_error *err)
{
	int fd = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0666);
	FILE *f = fd < 0 ? NULL : fdopen(fd, "w");

	if (!f)
		return sim_fail(err, SIM_USAGE, "%s: %s", path, strerror(errno));
	fputs(text, f);
	if (!(ferror(f) | fclose(f)))
		return 0;
	sim_fail(err, SIM_UNKNOWN, "%s: %s", path, strerror(errno));
	unlink(path);
	return -1;
}

/* Scenarios of others may call their cluster something else than c, or end in a return. */
static int check_file(const char *path, struct sim_error *err)
{
	struct sim_run *run = must(calloc(1, sizeof(*run)));
	struct sim_error why = { 0 };
	int rc = sim_scenario_check(run, path, &why);

	sim_run_free(run);
	free(run);
	if (rc == 0)
		return 0;
	unlink(path);
	return sim_fail(err, SIM_USAGE,
			"cannot append the actions to the scenario (its cluster variable must be "
			"named c): %s",
			why.text);
}

int session_save(const struct session *s, const char *name, char *said, size_t size,
		 struct sim_error *err)
{
	size_t n = strlen(name);
	char path[NAME_SIZE + 20];
	char *text;
	int rc;

	if (!n || n > NAME_SIZE || name[0] == '.' || name[0] == '-' ||
	    strspn(name, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_.") != n)
		return sim_fail(err, SIM_USAGE,
				"the name must be 1 to 64 letters, digits, '-', '_' or '.', and "
				"must not start with '-' or '.'");
	if (!s->text)
		return sim_fail(err, SIM_USAGE,
				"cannot save a scenario: this cluster was started from a database, "
				"not a topology");
	if (!said)
		return 0;
	text = session_text(s);
	snprintf(path, sizeof(path), "%s.lua", name);
	rc = write_file(path, text, err);
	free(text);
	if (rc == 0 && s->before)
		rc = check_file(path, err);
	if (rc == 0)
		snprintf(said, size, "rehome run %s --host=virtual", SHELL_WORD(path));
	return rc;
}
