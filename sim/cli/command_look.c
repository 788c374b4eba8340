/* Verbs that look into the files of a running cluster: sql, trace. */
#include "sim/cli/cli.h"

#include <dirent.h>
#include <errno.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "common/base/checked.h"
#include "common/db/db_cluster.h"
#include "common/sql/sql.h"
#include "common/db/db.h"
#include "sdl/real.h"
#include "sdl/view/trace.h"
#include "sim/base/json_text.h"
#include "sim/base/sql.h"
#include "sim/host/fault/replication.h"
#include "sim/verb/control.h"
#include "sim/host/record_dir.h"
#include "sim/host/run_dir.h"
#include "sim/host/process_types.h"
#include "sim/base/table.h"

static int find(const struct sim_command *c, char dir[SIM_RUN_DIR_SIZE], struct sim_error *err)
{
	return sim_run_dir_find(dir, sim_cluster_name(c->cluster), err);
}

static void explain(struct db *db, const char *statement, int result, struct sim_error *err)
{
	char warning[SQL_WARNING_SIZE];

	if (result < 0)
		sim_sql_add_hint(err);
	else if (sql_warning(db, statement, warning))
		fprintf(stderr, "rehome: warning: %s.\n", warning);
}

/* A query opens the file read-only, so that it does not upgrade an old database. */
static int sql_on_file(const char *path, const char *statement, bool json, struct sim_error *err)
{
	const bool query = strncasecmp(statement + strspn(statement, " \t\r\n("), "select", 6) == 0;
	struct db_error e = { 0 };
	struct db *db;
	int result;

	if (db_open(&db, path, query ? DB_READ_ONLY : DB_READ_WRITE, &e) < 0)
		return sim_fail_db(err, NULL, &e);
	result = sim_sql(db, statement, json, stdout, err);
	explain(db, statement, result, err);
	db_close(&db);
	return result;
}

static int load_registrations(struct db *db, const char *dir, struct sim_error *err)
{
	const int fd = sim_control_connect(dir, err);
	char *response = fd < 0 ? NULL : sim_control_exchange(fd, SIM_SQL_REQUEST, -1);

	if (fd < 0)
		return -1;
	close(fd);
	return sim_sql_registrations(db, response, err);
}

int sim_cmd_sql(struct sim_command *command, struct sim_error *err)
{
	char dir[SIM_RUN_DIR_SIZE], path[SIM_RUN_DIR_SIZE + 16];
	bool json = sim_command_value(command, "json") != NULL;
	const char *statement = sim_command_value(command, "statement");
	struct db_error e = { 0 };
	struct db *db;
	int64_t before;
	bool changed;
	int result;

	if (sim_command_value(command, "database"))
		return sql_on_file(sim_command_value(command, "database"), statement, json, err);
	if (find(command, dir, err) < 0)
		return -1;
	snprintf(path, sizeof(path), "%s/cluster.db", dir);
	if (db_open(&db, path, DB_READ_WRITE, &e) < 0)
		return sim_fail_db(err, path, &e);
	before = db_last_change(db);
	*db_cluster(db) = (struct db_cluster){ .number = sim_run_dir_cluster(dir, err) };
	if (db_cluster(db)->number < 0 ||
	    (strcasestr(statement, SIM_SQL_LIVE) && load_registrations(db, dir, err)))
		result = -1;
	else
		result = sim_sql_query(db, statement, json, stdout, err);
	if (result == SIM_SQL_WRITES)
		result = sim_run_dir_may_configure(dir, 0, err) < 0
				 ? -1
				 : sim_sql(db, statement, json, stdout, err);
	explain(db, statement, result, err);
	changed = db_last_change(db) != before;
	db_close(&db);
	if (result == 0 && changed) {
		const char *none[SIM_ARGS_MAX] = { 0 };

		return sim_control_ask(dir, sim_verb(SIM_ON_CLUSTER, "poke"), "", none,
				       json ? stderr : stdout, err);
	}
	return result;
}

/* ---- trace --------------------------------------------------------------------------- */

struct records {
	char **names;
	size_t n;
};

static int by_name(const void *a, const void *b)
{
	return strverscmp(*(char *const *)a, *(char *const *)b);
}

static void list(const char *dir, struct records *r)
{
	DIR *d = opendir(dir);
	struct dirent *e;

	while (d && (e = readdir(d))) {
		size_t n = strlen(e->d_name);

		if (n < 5 || strcmp(e->d_name + n - 4, ".rec") != 0)
			continue;
		r->names = checked_realloc(r->names, (r->n + 1) * sizeof(*r->names));
		r->names[r->n++] = strdup(e->d_name);
	}
	if (d)
		closedir(d);
	if (r->n)
		qsort(r->names, r->n, sizeof(*r->names), by_name);
}

/* The program of ccm1-100.1.rec, or "" for the harness's own. */
static void program_of(const char *record, char *program, size_t size)
{
	size_t length;
	const uint16_t app = sdl_real_record_app(record, &length);
	char name[SIM_NAME_SIZE];

	snprintf(name, sizeof(name), "%.*s", app ? (int)length : 0, record);
	if (app == SDL_APP_CTI)
		sim_app_full_name(name, program, size);
	else
		snprintf(program, size, "%s%s", name,
			 strchr(name, ':') ? "" : sim_server_suffix(app));
}

static void show_records(const struct records *r, bool json)
{
	struct sim_table *t = sim_table_new();

	sim_table_row(t, "PROGRAM\tRECORD");
	for (size_t i = 0; i < r->n; i++) {
		char program[SIM_NAME_SIZE + 16];

		program_of(r->names[i], program, sizeof(program));
		sim_table_row(t, "%s\t%s", program, r->names[i]);
	}
	sim_table_show(&t, json ? "tt" : NULL, stdout);
}

/* Whether a record is of a program as commands name it, or of a node or application of that name. */
static bool is_of(const char *record, const char *target)
{
	const size_t n = strlen(target);
	char program[SIM_NAME_SIZE + 16];

	program_of(record, program, sizeof(program));
	return *program && ((!strncmp(program, target, n) && (!program[n] || program[n] == ':')) ||
			    (!strncmp(program, "app:", 4) && !strcmp(program + 4, target)));
}

/* The time of day at the zero of a record's clock. A bundle stores it, because the monotonic clock
 * of the reader may be that of another boot or machine. */
static int64_t day_ns_of(const char *path)
{
	const char *name = strrchr(path, '/') ? strrchr(path, '/') + 1 : path;
	char file[PATH_MAX];
	json_int_t day_ns;
	json_t *run;

	if (!strcmp(name, "virtual.rec"))
		return SDL_TRACE_VIRTUAL_DAY_NS;
	snprintf(file, sizeof(file), "%.*srun.json", (int)(name - path), path);
	run = json_load_file(file, 0, NULL);
	if (!sim_json_integer(json_object_get(run, "day_ns"), &day_ns))
		day_ns = sim_record_day_ns();
	json_decref(run);
	return day_ns;
}

/* The columns of a line, as sdl/view/trace.h has them; what is no signal has only the first three. */
static json_t *entry_json(char *line)
{
	static const char *const columns[] = { "seq", "time", "type", "signal", "state",
					       "to",  "from", "tag",  "data" };
	enum { TYPE = 2, DATA = 8 };
	json_t *o = json_object();

	for (size_t c = 0; c <= DATA; c++) {
		char *cell = c == DATA ? line : strsep(&line, "|");
		size_t n = cell ? strlen(cell) : 0;

		while (n && cell[n - 1] == ' ')
			cell[--n] = '\0';
		if (n)
			json_object_set_new(o, columns[c], sim_json_text(cell));
		if (c == TYPE && strncmp(cell, "SdlSig", 6) != 0 && strcmp(cell, "Created") != 0 &&
		    strcmp(cell, "Stopped") != 0)
			c = DATA - 1;
	}
	return o;
}

static void tell_entries(struct sdl_trace *trace, const struct sdl_record *record)
{
	struct sdl_record_cursor cursor = { 0 };
	const struct sdl_record_entry *e;
	char line[SDL_TRACE_LINE_MAX];

	sdl_trace_prepare(trace, record);
	while ((e = sdl_record_next(record, &cursor))) {
		if (sdl_trace_line(trace, e, line, sizeof(line)) > 0)
			sim_json_print_line(stdout, entry_json(line));
		for (const char *more; (more = sdl_trace_more(trace));) {
			snprintf(line, sizeof(line), "%s", more);
			sim_json_print_line(stdout, entry_json(line));
		}
	}
	if (cursor.lost > 0)
		sim_json_print_line(stdout,
				    json_pack("{s:I}", "lost_bytes", (json_int_t)cursor.lost));
}

/* dir "": the name is a path. */
static int show(const char *dir, const char *name, bool json, struct sim_error *err)
{
	char path[SIM_RUN_DIR_SIZE + 300];
	struct sdl_trace_options o = { .type = sim_type_of };
	struct sdl_record *record;
	struct sdl_trace *trace;

	snprintf(path, sizeof(path), "%s%s%s", dir, *dir ? "/" : "", name);
	o.day_ns = day_ns_of(path);
	record = sdl_record_attach(path);
	if (!record)
		return sim_fail(err, SIM_UNKNOWN, "%s: %s", path,
				errno == EINVAL ? "is not an event log" : strerror(errno));
	trace = sdl_trace_new(&o);
	if (json)
		tell_entries(trace, record);
	else
		sdl_trace_print(trace, record, stdout);
	sdl_trace_destroy(&trace);
	sdl_record_destroy(&record);
	return 0;
}

/* Of a bundle: a file, where a program has no such ending. */
static bool is_record(const char *program)
{
	size_t n = program ? strlen(program) : 0;

	return n > 4 && !strcmp(program + n - 4, ".rec");
}

int sim_cmd_trace(struct sim_command *command, struct sim_error *err)
{
	const char *program = sim_command_value(command, "program");
	bool json = sim_command_value(command, "json") != NULL;
	char dir[SIM_RUN_DIR_SIZE];
	bool named = false; /* otherwise `program` is the beginning of a record's name */
	struct records r = { 0 };
	int result = 0;
	size_t shown = 0;

	if (is_record(program))
		return show("", program, json, err);
	if (find(command, dir, err) < 0)
		return -1;
	list(dir, &r);
	sim_record_dir_incomplete(dir, stderr);
	for (size_t i = 0; program && i < r.n; i++)
		named = named || is_of(r.names[i], program);
	if (!program)
		show_records(&r, json);
	for (size_t i = 0; program && i < r.n && result == 0; i++)
		if (named ? is_of(r.names[i], program)
			  : !strncmp(r.names[i], program, strlen(program))) {
			result = show(dir, r.names[i], json, err);
			shown++;
		}
	for (size_t i = 0; i < r.n; i++)
		free(r.names[i]);
	free(r.names);
	if (result == 0 && program && !shown)
		return sim_fail(err, SIM_USAGE,
				"there is no event log for '%s'; 'rehome trace' lists them",
				program);
	return result;
}
