#include "sim/verb/show/platform.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "common/base/checked.h"
#include "common/db/db.h"
#include "common/db/db_cluster.h"
#include "common/log/alarm_stamp.h"
#include "common/sql/sql.h"
#include "sim/host/process_types.h"
#include "sim/base/json_text.h"
#include "sim/base/sql.h"
#include "sim/verb/control.h"
#include "sim/host/fault/replication.h"
#include "sim/verb/power.h"
#include "sim/verb/replication.h"

#define ANSWER_NS   2000000000LL
#define HELP_COLUMN 36
#define NO_DATABASE "the cluster's database is not open"

static int set_pagination(struct platform *p)
{
	if (p->words->n != p->first + 1 || strcasecmp(p->words->word[p->first], "off") != 0)
		return sim_fail(p->call->err, SIM_USAGE,
				"Automatic pagination is always off; append 'page' to a command");
	fputs("Automatic pagination is turned off\n", p->out);
	return 0;
}

static const struct platform_command commands[] = {
	{ "file list activelog", "PATH [detail] [date|size] [reverse]", NULL,
	  "List this node's log files.", platform_file_list, PLATFORM_READS_LOGS },
	{ "file tail activelog", "PATH [LINES] [recent]", NULL, "Show the end of a log file.",
	  platform_file_tail, PLATFORM_READS_LOGS },
	{ "file view activelog", "PATH [recent]", NULL, "Show a log file.", platform_file_view,
	  PLATFORM_READS_LOGS },
	{ "set cli pagination", "off", NULL, "Accepted for scripts; it is always off.",
	  set_pagination, PLATFORM_SHOWS },
	{ "show network cluster", "", NULL, "List the nodes and show which are reachable.",
	  platform_show_cluster, PLATFORM_SHOWS },
	{ "show perf list classes", "", NULL, "List the counter classes.", platform_perf_classes,
	  PLATFORM_SHOWS },
	{ "show perf list counters", "CLASS", platform_perf_choice, "List the counters in a class.",
	  platform_perf_counters, PLATFORM_SHOWS },
	{ "show perf query class", "CLASS", platform_perf_choice,
	  "Show a class's counter values on this node.", platform_perf_query, PLATFORM_SHOWS },
	{ "show perf query counter", "CLASS COUNTER", platform_perf_choice,
	  "Show one counter's value on this node.", platform_perf_counter, PLATFORM_SHOWS },
	{ "show risdb list", "", NULL, "List the registration tables.", platform_risdb_list,
	  PLATFORM_SHOWS },
	{ "show risdb query", "TABLE ...", platform_risdb_choice,
	  "Show the registrations on this node.", platform_risdb_query, PLATFORM_SHOWS },
	{ "show status", "", NULL, "Show this node's uptime, load and memory.",
	  platform_show_status, PLATFORM_SHOWS },
	{ "show version active", "", NULL, "Show the version.", platform_show_version,
	  PLATFORM_SHOWS },
	{ "utils dbreplication runtimestate", "", NULL, "Show the state of database replication.",
	  platform_replication_state, PLATFORM_SHOWS },
	{ "utils service list", "", NULL, "List this node's services.", platform_service_list,
	  PLATFORM_SHOWS },
	{ "utils service restart", "SERVICE", platform_service_choice,
	  "Restart a service gracefully.", platform_service_restart, PLATFORM_CONTROLS },
	{ "utils service start", "SERVICE", platform_service_choice, "Start a service.",
	  platform_service_start, PLATFORM_CONTROLS },
	{ "utils service stop", "SERVICE", platform_service_choice,
	  "Shut a service down gracefully.", platform_service_stop, PLATFORM_CONTROLS },
};
#define COMMANDS (sizeof(commands) / sizeof(commands[0]))

size_t platform_commands(const struct platform_command **list)
{
	*list = commands;
	return COMMANDS;
}

const struct platform_command *platform_find(const struct shell_words *words)
{
	for (size_t i = 0; i < COMMANDS; i++)
		if (shell_words_begin(words, commands[i].phrase) ==
		    shell_phrase_length(commands[i].phrase))
			return &commands[i];
	return NULL;
}

void platform_help_row(FILE *out, const char *name, const char *wants, const char *help)
{
	int used = fprintf(out, "  %s %s", name, wants);

	if (used + 2 > HELP_COLUMN) {
		fputc('\n', out);
		used = 0;
	}
	fprintf(out, "%*s%s\n", HELP_COLUMN - used, "", help);
}

void platform_help(FILE *out)
{
	fputs("Platform commands (append 'page' to see one screen at a time):\n", out);
	for (size_t i = 0; i < COMMANDS; i++)
		platform_help_row(out, commands[i].phrase, commands[i].wants, commands[i].help);
}

/* The platform's words for what it does not know. */
static int unknown(struct platform *p, const char *line)
{
	return sim_fail(p->call->err, SIM_USAGE,
			"Executed command unsuccessfully\nNo valid command entered: %.200s\n"
			"'rehome shell -c help' lists the commands",
			line);
}

int platform_run(struct platform *p, const char *line)
{
	p->command = platform_find(p->words);
	if (!p->command)
		return unknown(p, line);
	p->first = shell_phrase_length(p->command->phrase);
	if (*p->command->wants && p->first == p->words->n)
		return sim_fail(p->call->err, SIM_USAGE, "usage: %s %s", p->command->phrase,
				p->command->wants);
	return p->command->run(p);
}

const char *platform_sql(const char *line)
{
	static const char *const words[] = { "run", "sql" };

	for (size_t i = 0; i < 2; i++) {
		size_t n = strlen(words[i]);

		line += strspn(line, " \t");
		if (strcspn(line, " \t") != n || strncasecmp(line, words[i], n) != 0)
			return NULL;
		line += n;
	}
	return line + strspn(line, " \t");
}

/* Node 0 is the publisher. The connection also serves exports, which keep placeholder addresses. */
static int run_on(uint8_t node, struct sim_call *call, const char *statement,
		  int (*execute)(struct db *, const char *, bool, FILE *, struct sim_error *))
{
	static const char line[] = SIM_SQL_REQUEST;
	const struct sim_host_options *o = sim_host_options(call->host);
	bool live = strcasestr(statement, SIM_SQL_LIVE), down;
	char *response = live ? sim_control_answer(line, strlen(line), call->host, &down) : NULL;
	struct db *db = node ? sim_host_database(call->host, node) : o->db;
	const struct db_cluster before = *db_cluster(db);
	char warning[SQL_WARNING_SIZE];
	int rc;

	if (live && sim_sql_registrations(db, response, call->err))
		return -1;
	db_cluster(db)->number = o->cluster ? o->cluster : 1;
	rc = execute(db, statement, call->args[2] != NULL, call->out, call->err);
	*db_cluster(db) = before;
	if (!rc && !call->args[2] && sql_warning(db, statement, warning))
		fprintf(call->out, "Warning: %s.\n", warning);
	return rc;
}

static int run_sql(struct sim_call *call, const char *statement)
{
	const struct sim_host_options *o = sim_host_options(call->host);
	const uint8_t node = (uint8_t)sim_topology_node(o->topology, call->args[0]);
	int rc;

	if (!*statement)
		return sim_fail(call->err, SIM_USAGE, "usage: run sql STATEMENT");
	if (!o->db)
		return sim_fail(call->err, SIM_FAILED, NO_DATABASE);
	call->printed_data = true;
	/* A query reads the node's own database; a change goes to the publisher's. */
	rc = run_on(node, call, statement, sim_sql_query);
	if (rc == SIM_SQL_WRITES) {
		if (sim_host_may_configure(call->host, node, "run sql", call->err) < 0)
			return -1;
		rc = run_on(0, call, statement, sim_sql);
	}
	if (rc < 0) {
		sim_sql_add_hint(call->err);
		return -1;
	}
	sim_host_poke(call->host);
	return 0;
}

static int run_line(struct sim_call *call)
{
	const struct sim_topology *t = sim_host_options(call->host)->topology;
	struct platform p = { .call = call, .node = call->args[0], .out = call->out };
	struct shell_words words;
	const char *why;
	int result;

	p.number = (uint8_t)sim_topology_node(t, p.node);
	p.words = &words;
	result = shell_words_read(&words, call->args[1], &why) < 0
			 ? sim_fail(call->err, SIM_USAGE, "%s", why)
			 : platform_run(&p, call->args[1]);
	shell_words_free(&words);
	return result;
}

/* What the platform lays out for people has no columns to name: its lines are told. */
static int tell_lines(const struct sim_call *call)
{
	struct sim_call gathers = *call;
	json_t *lines = json_array();
	char *text, *rest, *line;
	size_t size;
	int result;

	gathers.out = checked_memstream(&text, &size);
	result = run_line(&gathers);
	fclose(gathers.out);
	for (rest = text; (line = strsep(&rest, "\n"));)
		if (rest || *line)
			json_array_append_new(lines, sim_json_text(line));
	if (result == 0)
		sim_json_print(call->out, json_incref(lines));
	json_decref(lines);
	free(text);
	return result;
}

int sim_do_platform(struct sim_call *call)
{
	const char *statement = platform_sql(call->args[1]);

	if (sim_require_power(call, call->args[0]) < 0)
		return -1;
	if (statement)
		return run_sql(call, statement);
	return call->args[2] ? tell_lines(call) : run_line(call);
}

struct sim_program *platform_program(const struct platform *p, uint16_t app)
{
	return sim_host_program_at(p->call->host, p->number, app);
}

int platform_ask(const struct platform *p, uint16_t app, int what, struct sim_door *door)
{
	struct sim_program *program = platform_program(p, app);
	struct sim_host *host = p->call->host;

	memset(door, 0, sizeof(*door));
	if (!program || (program->state != SIM_READY && program->state != SIM_STARTING))
		return -1;
	if (sim_door_ask(host, program, what, 0, NULL, sim_host_now(host) + ANSWER_NS, door,
			 p->call->err) < 0)
		return -1;
	return door->complete ? 0 : -1;
}

char *platform_rows(const struct platform *p, const char *statement)
{
	struct db_error err = { 0 };
	char *text = NULL, *at;
	size_t size = 0;
	FILE *out = checked_memstream(&text, &size);

	if (!sim_host_options(p->call->host)->db)
		sim_fail(p->call->err, SIM_FAILED, NO_DATABASE);
	else if (sql_run(sim_host_database(p->call->host, p->number), statement, out, &err) < 0)
		sim_fail(p->call->err, SIM_FAILED, "%s", err.text);
	fclose(out);
	at = strchr(text, '\n');
	at = at ? strchr(at + 1, '\n') : NULL;
	if (at) {
		memmove(text, at + 1, strlen(at + 1) + 1);
		return text;
	}
	free(text);
	return NULL;
}

void platform_address(const struct platform *p, uint8_t node, char text[32])
{
	sim_host_address(p->call->host, node, text);
}

long long platform_epoch(const struct platform *p, int64_t at_ns)
{
	const struct sim_host *host = p->call->host;

	if (sim_host_is_virtual(host))
		return 36000 + at_ns / 1000000000;
	return (sim_record_epoch_ns() + at_ns) / 1000000000;
}

struct tm platform_date(const struct platform *p, int64_t at_ns)
{
	const time_t at = sim_host_is_virtual(p->call->host)
				  ? ALARM_VIRTUAL_START_MS / 1000 + at_ns / 1000000000
				  : platform_epoch(p, at_ns);
	struct tm tm;

	return *gmtime_r(&at, &tm);
}
