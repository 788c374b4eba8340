#include "sim/tools/console/session.h"

#include <errno.h>
#include <fcntl.h>
#include <sqlite3.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "common/base/checked.h"
#include "common/base/shell_text.h"
#include "common/db/db_snapshot.h"
#include "sim/base/nearest.h"
#include "sim/base/spelling.h"
#include "sim/base/data.h"
#include "sim/verb/control.h"
#include "sim/script/script.h"
#include "sim/tools/console/check.h"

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
	enum sim_fault_kind kind; /* FAULT_NONE: it is neither a fault nor a repair */
	bool after_fault;	  /* this or an earlier action can move a phone */
	struct check check;
};

struct session {
	char *topology; /* NULL = not known yet */
	int speed;
	char *text;
	struct db *db;	  /* without a text: the database as it was when the recording began */
	char *before;	  /* the scenario after which all was done; NULL = none */
	int64_t after_ns; /* when that was over */
	struct act *acts;
	size_t n, capacity, last_number;
};

struct session *session_new(void)
{
	return checked_calloc(1, sizeof(struct session));
}

static void free_act(struct act *a)
{
	free(a->line);
	check_clear(&a->check);
}

void session_clear(struct session *s)
{
	for (size_t i = 0; i < s->n; i++)
		free_act(&s->acts[i]);
	free(s->acts);
	s->acts = NULL;
	s->n = s->capacity = 0;
}

void session_destroy(struct session **session)
{
	if (!*session)
		return;
	session_clear(*session);
	db_close(&(*session)->db);
	free((*session)->topology);
	free((*session)->text);
	free((*session)->before);
	free(*session);
	*session = NULL;
}

void session_topology(struct session *s, const char *name, const char *text)
{
	free(s->topology);
	s->topology = checked_strdup(name);
	free(s->text);
	s->text = text ? checked_strdup(text) : NULL;
}

void session_speed(struct session *s, int speed)
{
	s->speed = speed;
}

void session_database(struct session *s, const char *path, bool again)
{
	struct db_error e = { 0 };

	if (!path || !s->topology || s->text || (s->db && !again))
		return;
	db_close(&s->db);
	if (db_open_scratch(&s->db, path, &e) < 0 || db_forget_changes(s->db, &e) < 0)
		db_close(&s->db);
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
		if (args[i] && verb->args[i].use < SIM_OPTION) {
			fputs(comma, f);
			put_text(f, args[i]);
			comma = ", ";
		}
	for (unsigned i = 0; i < sim_verb_args(verb); i++) {
		if (!args[i] || verb->args[i].use < SIM_OPTION)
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
	FILE *f = checked_memstream(line, &size);

	fputs("c:app(", f);
	put_text(f, args[0]);
	fputs(", { user = ", f);
	put_text(f, args[1] ? args[1] : args[0]);
	if (args[2]) {
		char *list = checked_strdup(args[2]), *rest;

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
	/* The console does not wait for a start, so its recording must not either. */
	if (sim_verb_awaits_ready(verb))
		args[sim_verb_option(verb, "no-wait", strlen("no-wait"))] = "true";
	f = checked_memstream(line, &size);
	put_subject(f, subject, whom ? whom : "");
	fprintf(f, ":%s", verb->name);
	put_args(f, verb, args);
	fclose(f);
	return 0;
}

size_t session_begin(struct session *s, int64_t now_ns, const char *line, bool held)
{
	char command[NAME_SIZE] = "";
	enum sim_fault_kind kind;
	bool after_fault;

	sscanf(line, "c:%63[a-z_]", command);
	kind = sim_fault_of_command(strcmp(command, "at") ? command : "crash_at");
	after_fault = kind || (s->n && s->acts[s->n - 1].after_fault);
	if (s->n == ACTS_MAX)
		return 0;
	if (s->n == s->capacity) {
		s->capacity = s->capacity ? 2 * s->capacity : 16;
		s->acts = checked_realloc(s->acts, s->capacity * sizeof(*s->acts));
	}
	s->acts[s->n++] = (struct act){ .number = ++s->last_number,
					.began_ns = now_ns,
					.held = held,
					.kind = kind,
					.after_fault = after_fault,
					.line = checked_strdup(line) };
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
	free_act(&s->acts[i]);
	memmove(&s->acts[i], &s->acts[i + 1], (--s->n - i) * sizeof(*s->acts));
}

void session_forget_alarms(struct session *s)
{
	for (size_t i = 0; i < s->n; i++)
		check_clear(&s->acts[i].check);
}

void session_cut(struct session *s, size_t deeds)
{
	while (s->n && s->acts[s->n - 1].deeds > deeds)
		free_act(&s->acts[--s->n]);
}

void session_alarm(struct session *s, int64_t now_ns, const char *line, size_t len)
{
	struct act *act = NULL;

	for (size_t i = 0; i < s->n && s->acts[i].began_ns < now_ns; i++)
		act = &s->acts[i];
	if (act && act->after_fault)
		check_alarm(&act->check, act->kind, now_ns - act->began_ns, line, len);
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
	text = checked_pointer(json_dumps(all, JSON_COMPACT));
	json_decref(all);
	return text;
}

/* Lets the time pass from `reached_ns` to the next action. */
static void put_gap(FILE *f, int64_t reached_ns, const struct act *next)
{
	int64_t ns = next->began_ns - reached_ns;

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

	return last && key && !a->held && !strncmp(a->line, "c:phone(", 8) && !last->check.line &&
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

static void put_cluster(FILE *f, const struct session *s, const char *database)
{
	const bool options = s->speed > 1;

	fputs("-- Recorded in the console.\nlocal c = cluster", f);
	fputc(options ? '(' : ' ', f);
	if (!s->text)
		put_text(f, database);
	else if (is_found(s))
		put_text(f, s->topology);
	else if (strstr(s->text, "]=]"))
		put_text(f, s->text);
	else
		fprintf(f, "[=[%s]=]", s->text);
	if (options)
		fprintf(f, ", { speed = %d })", s->speed);
}

/* The fault that the action repairs, if that was injected before the recording began. A
 * configuration change is part of the cluster instead. */
static enum sim_fault_kind earlier_fault(const struct session *s, const struct act *repair)
{
	const char *target = strchr(repair->line, '(');
	/* The node, site or phone, with the ( and " before it. */
	const size_t n = target[1] == '"' ? 2 + strcspn(target + 2, ":\"") : 1;

	if (!repair->done || sim_fault_def(repair->kind)->role != FAULT_ENDS)
		return FAULT_NONE;
	for (const struct act *a = s->acts; a < repair; a++) {
		const char *at = strchr(a->line, '(');

		if (a->done && sim_fault_def(a->kind)->end == repair->kind &&
		    !strncmp(at, target, n) && strchr(":\")", at[n]))
			return FAULT_NONE;
	}
	for (enum sim_fault_kind kind = FAULT_NONE; kind < FAULT_KINDS; kind++)
		if (sim_fault_def(kind)->end == repair->kind &&
		    !(sim_fault_def(kind)->properties & FAULT_CONFIGURES))
			return kind;
	return FAULT_NONE;
}

/* Writes the check after an action, which the next one followed at `next_ns`. Returns the time that
 * the recording had reached when the check was met, or -1 if there is none. */
static int64_t put_check(FILE *f, const struct session *s, const struct act *a, int64_t next_ns)
{
	const int64_t seen_ns = a->began_ns + a->check.seen_ns;
	int64_t ns;

	/* The scenario repairs an earlier fault before it is detected, so there is no alarm. */
	if (a->check.line && !(a->check.is_alarm && !s->before && earlier_fault(s, a))) {
		fprintf(f, "%s\n", a->check.line);
		return seen_ns > a->ended_ns ? seen_ns : a->ended_ns;
	}
	if (sim_fault_def(a->kind)->role != FAULT_BEGINS)
		return -1;
	ns = check_print_quiet(f, &a->check, next_ns - a->ended_ns);
	return ns ? a->ended_ns + ns : -1;
}

static char *scenario_text(const struct session *s, int64_t now_ns, const char *database)
{
	const struct act start = { .ended_ns = s->after_ns }, *end = s->acts + s->n;
	const struct act *last = s->before ? &start : NULL;
	int64_t reached_ns = s->after_ns;
	bool unchecked = false;
	char *text = NULL;
	size_t size;
	FILE *f = checked_memstream(&text, &size);

	if (s->before)
		fprintf(f, "%s\n-- Recorded in the console, after that.", s->before);
	else
		put_cluster(f, s, database);
	fputs("\n\n", f);
	for (const struct act *a = s->acts; a < end && !s->before; a++)
		if (earlier_fault(s, a))
			fprintf(f, "c:%s%s -- state before recording began\n",
				sim_fault_command(earlier_fault(s, a)), strchr(a->line, '('));
	for (const struct act *a = s->acts; a < end; a++) {
		if (!a->done)
			continue;
		if (last)
			put_gap(f, reached_ns, a);
		if (answering(last, a))
			fprintf(f, "%.*s:wait_for_state \"RINGING\"\n", answering(last, a),
				a->line);
		last = a;
		fprintf(f, "%s\n", a->line);
		reached_ns = put_check(f, s, a, a + 1 < end ? a[1].began_ns : now_ns);
		unchecked = reached_ns < 0 &&
			    (unchecked || sim_fault_def(a->kind)->role == FAULT_BEGINS);
		reached_ns = reached_ns < 0 ? a->ended_ns : reached_ns;
	}
	if (s->n == ACTS_MAX)
		fprintf(f, "-- Any actions after the first %d were not recorded.\n", ACTS_MAX);
	fputs("settle \"30s\"\n", f);
	if (unchecked)
		fputs("c:rest() -- clears the faults, and checks that the cluster recovers\n", f);
	fclose(f);
	return text;
}

const char *session_needs(const struct session *s)
{
	return s->text || s->before || !s->topology ? NULL : basename(s->topology);
}

char *session_text(const struct session *s, int64_t now_ns)
{
	return scenario_text(s, now_ns, session_needs(s) ? session_needs(s) : "");
}

/* ---- files --------------------------------------------------------------------------------------- */

/* It is private: a scenario has the topology's passwords, and a database their hashes. */
static int write_file(const char *path, const void *bytes, size_t n, struct sim_error *err)
{
	int fd = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
	FILE *f = fd < 0 ? NULL : fdopen(fd, "w");

	if (!f)
		return sim_fail(err, SIM_USAGE, "%s: %s", path, strerror(errno));
	fwrite(bytes, 1, n, f);
	if (!(ferror(f) | fclose(f)))
		return 0;
	sim_fail(err, SIM_UNKNOWN, "%s: %s", path, strerror(errno));
	unlink(path);
	return -1;
}

/* The cluster may have changed the file that it runs on, so the scenario gets a copy. */
static int write_database(const struct session *s, const char *path, struct sim_error *err)
{
	sqlite3_int64 size = 0;
	const void *bytes =
		s->db ? sqlite3_serialize(db_sqlite(s->db), "main", &size, SQLITE_SERIALIZE_NOCOPY)
		      : NULL;

	if (!bytes)
		return sim_fail(err, SIM_UNKNOWN, "cannot copy the cluster's database");
	return write_file(path, bytes, (size_t)size, err);
}

/* Scenarios of others may call their cluster something else than c, or end in a return. */
static int check_file(const char *path, struct sim_error *err)
{
	struct sim_run *run = checked_calloc(1, sizeof(*run));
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

int session_save(const struct session *s, int64_t now_ns, const char *name, char *said, size_t size,
		 struct sim_error *err)
{
	size_t n = strlen(name);
	char path[NAME_SIZE + 20], database[NAME_SIZE + 20];
	char *text;
	int rc;

	if (!n || n > NAME_SIZE || name[0] == '.' || name[0] == '-' ||
	    strspn(name, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_.") != n)
		return sim_fail(err, SIM_USAGE,
				"the name must be 1 to 64 letters, digits, '-', '_' or '.', and "
				"must not start with '-' or '.'");
	if (!s->topology)
		return sim_fail(err, SIM_USAGE,
				"the console has not read the cluster yet; try again");
	if (!said)
		return 0;
	snprintf(path, sizeof(path), "%s.lua", name);
	snprintf(database, sizeof(database), "%s.db", name);
	text = scenario_text(s, now_ns, database);
	rc = write_file(path, text, strlen(text), err);
	free(text);
	if (rc == 0 && session_needs(s) && (rc = write_database(s, database, err)) < 0)
		unlink(path);
	if (rc == 0 && s->before)
		rc = check_file(path, err);
	if (rc == 0)
		snprintf(said, size, "rehome run %s --host=virtual", SHELL_PATH(path));
	return rc;
}
