/* The `predicted` command, which sim/verify/invariants/watch_predicted.c checks later from the event log. */
#include "sim/verb/predicted.h"

#include <fnmatch.h>
#include <jansson.h>
#include <sqlite3.h>
#include <string.h>
#include <sys/resource.h>

#include "common/base/checked.h"
#include "common/db/db.h"
#include "common/log/counter.h"
#include "common/msg/cti_relay.h"
#include "ctimanager/process.h"
#include "sdl/view/text.h"
#include "sim/host/fault/fault.h"
#include "sim/state/door.h"

/* "count PROGRAM COUNTER..." must be read now, because the log has no counters. */
static int note_counters(struct sim_call *call, const char *what)
{
	char words[SIM_NOTE_SIZE], values[SIM_NOTE_SIZE] = "", *rest = words;
	struct sdl_text text = sdl_text_in(values, sizeof(values));
	const struct sim_program *program;
	struct sdl_program *running;

	snprintf(words, sizeof(words), "%s", what);
	program = sim_host_program(call->host, strsep(&rest, " "));
	running = program ? sim_host_running(call->host, program) : NULL;
	if (!running)
		return sim_fail(call->err, SIM_USAGE, "predicted: %s is not a running program",
				words);
	while (rest) {
		const char *name = strsep(&rest, " ");
		enum counter_id id = 0;

		while (id < COUNTER_COUNT && strcmp(counter_def(id)->name, name) != 0)
			id++;
		if (id == COUNTER_COUNT)
			return sim_fail(call->err, SIM_USAGE, "predicted: there is no counter '%s'",
					name);
		sdl_text_put(&text, " %s=%lld", name, (long long)sdl_program_counter(running, id));
	}
	sim_host_note(call->host, FAULT_PREDICTED, "%s saw %s%s", call->args[0], words, values);
	return 0;
}

/* "inspect PROGRAM TYPE" notes what the program's processes of that type report about themselves.
 * "inspect PROGRAM INSTANCE" notes the performance counters of a trunk or hunt list that are not 0. */
static int note_status(struct sim_call *call, const char *what)
{
	char words[SIM_NOTE_SIZE], *name = words;
	const struct sim_program *program;
	struct sim_door door;
	const char *key;
	json_t *value;

	snprintf(words, sizeof(words), "%s", what);
	program = sim_host_program(call->host, strsep(&name, " "));
	if (!program || !name)
		return sim_fail(call->err, SIM_USAGE, "predicted: expected inspect PROGRAM NAME");
	sim_door_look(call->host, program, SIM_DOOR_PROCESSES | SIM_DOOR_ABOUT | SIM_DOOR_TALLIES,
		      NULL, &door);
	for (size_t i = 0; i < door.processes_n; i++) {
		const struct sim_door_process *p = &door.processes[i];

		for (char *c = p->about; c && (c = strpbrk(c, "\n|"));)
			*c = *c == '|' ? '/' : ';';
		if (!strcmp(p->type, name))
			sim_host_note(call->host, FAULT_PREDICTED, "%s saw %s %s %s: %s",
				      call->args[0], name, p->label, p->state,
				      p->about ? p->about : "");
	}
	json_object_foreach(door.tallies, key, value)
	{
		const char *counter = strchr(key, '\\') + 1, *end = strchr(counter, '\\');

		if (!strcmp(end + 1, name) && json_integer_value(value))
			sim_host_note(call->host, FAULT_PREDICTED, "%s saw %s %.*s=%lld",
				      call->args[0], name, (int)(end - counter), counter,
				      json_integer_value(value));
	}
	sim_door_free(&door);
	return 0;
}

/* "run FILTER;COMMAND;ARGUMENT..." notes the command's error, and the output lines that match. */
static int note_result(struct sim_call *call, const char *what)
{
	char words[SIM_NOTE_SIZE], *rest = words, *output;
	struct sim_call run = { .host = call->host, .subject = "", .err = call->err };
	size_t size;

	snprintf(words, sizeof(words), "%s", what);
	strsep(&rest, ";");
	run.verb = rest ? sim_verb(SIM_ON_CLUSTER, strsep(&rest, ";")) : NULL;
	if (!run.verb)
		return sim_fail(call->err, SIM_USAGE, "predicted: expected run FILTER;COMMAND");
	for (unsigned i = 0; rest && i < SIM_ARGS_MAX; i++)
		run.args[i] = strsep(&rest, ";");
	sim_host_note(call->host, FAULT_PREDICTED, "%s run", call->args[0]);
	run.out = checked_memstream(&output, &size);
	if (sim_verb_run(&run) < 0)
		sim_host_note(call->host, FAULT_PREDICTED, "%s saw refused: %s", call->args[0],
			      run.err->text);
	fclose(run.out);
	for (const char *line = strtok_r(output, "\n", &rest); line;
	     line = strtok_r(NULL, "\n", &rest))
		if (fnmatch(words, line, 0) == 0)
			sim_host_note(call->host, FAULT_PREDICTED, "%s saw %s", call->args[0],
				      line);
	free(output);
	return 0;
}

/* "no-files FILTER;COMMAND;ARGUMENT..." is the same, but the command cannot open files. */
static int note_without_files(struct sim_call *call, const char *what)
{
	struct rlimit limit;
	int rc;

	getrlimit(RLIMIT_NOFILE, &limit);
	setrlimit(RLIMIT_NOFILE, &(struct rlimit){ 0, limit.rlim_max });
	rc = note_result(call, what);
	setrlimit(RLIMIT_NOFILE, &limit);
	return rc;
}

/* "sqlite STATEMENT" bypasses the SQL dialect, as another program that opens the file would. */
static int run_sqlite(struct sim_call *call, const char *sql)
{
	struct db *db = sim_host_options(call->host)->db;
	int rc = SQLITE_ERROR;

	if (db) { /* ATTACH and VACUUM INTO would let a scenario write any file */
		const int attached = sqlite3_limit(db_sqlite(db), SQLITE_LIMIT_ATTACHED, 0);

		rc = sqlite3_exec(db_sqlite(db), sql, NULL, NULL, NULL);
		sqlite3_limit(db_sqlite(db), SQLITE_LIMIT_ATTACHED, attached);
	}
	if (rc != SQLITE_OK)
		return sim_fail(call->err, SIM_USAGE, "predicted: cannot execute '%s'", sql);
	return 0;
}

int sim_do_predicted(struct sim_call *call)
{
	if (!strncmp(call->args[1], "no-files ", 9))
		return note_without_files(call, call->args[1] + 9);
	if (!strncmp(call->args[1], "sqlite ", 7))
		return run_sqlite(call, call->args[1] + 7);
	if (!strncmp(call->args[1], "run ", 4))
		return note_result(call, call->args[1] + 4);
	if (!strncmp(call->args[1], "inspect ", 8))
		return note_status(call, call->args[1] + 8);
	if (!strncmp(call->args[1], "count ", 6))
		return note_counters(call, call->args[1] + 6);
	sim_host_note(call->host, FAULT_PREDICTED, "%s %s", call->args[0], call->args[1]);
	return 0;
}

/* libcti never sends these before its login, so they bypass it. */
int sim_do_stray_requests(struct sim_call *call)
{
	struct sim_program *p = sim_host_program(call->host, call->args[0]);

	if (!p || p->app != SDL_APP_CTIMANAGER)
		return sim_fail(call->err, SIM_USAGE, "%s is not a CTIManager", call->args[0]);
	for (int n = 1; n < SIGNAL_COUNT; n++) {
		max_align_t req[16]; /* room for any of them */

		if (n == SIG_ProviderOpen || signal_def((uint16_t)n)->reach != REACH_CTI_REQ)
			continue;
		msg_cti_init((uint16_t)n, req);
		if (sim_host_post_action(call->host, p, CTIM_CTI_HANDLER, (uint16_t)n, req, 0,
					 call->err) < 0)
			return -1;
	}
	return 0;
}
