/* Runs a parsed command, in this process or in the supervisor of a running cluster. */
#include "sim/cli/cli.h"

#include <errno.h>
#include <limits.h>
#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "common/base/checked.h"
#include "common/base/shell_text.h"
#include "sim/admin/admin.h"
#include "sim/tools/text/text.h"
#include "sim/cli/advance_hint.h"
#include "sim/cli/client_test.h"
#include "sim/cli/completion.h"
#include "sim/topology/topology_unused.h"
#include "sim/verify/bench/bench.h"
#include "sim/tools/bridge/bridge.h"
#include "sim/tools/bridge/recorded.h"
#include "sim/tools/call/call.h"
#include "sim/tools/class/class.h"
#include "sim/tools/console/console.h"
#include "sim/base/gate.h"
#include "sim/base/output.h"
#include "sim/base/wrap.h"
#include "sim/verb/control.h"
#include "sim/verb/hint.h"
#include "sim/verb/listen.h"
#include "sim/verb/save.h"
#include "sim/verb/show/metrics.h"
#include "sim/host/run_dir.h"
#include "sim/verb/supervisor.h"
#include "sim/tools/audit/audit.h"
#include "sim/tools/drill/drill.h"
#include "sim/verify/explore/explore.h"
#include "sim/tools/import/import.h"
#include "sim/tools/lesson/lesson.h"
#include "sim/tools/replay/replay.h"
#include "sim/report/compare.h"
#include "sim/report/pcap.h"
#include "sim/report/picture.h"
#include "sim/tools/run/run.h"
#include "sim/script/script.h"
#include "sim/cli/reference.h"
#include "sim/cli/shell.h"
#include "sim/verb/usage.h"

#define DOWN_MS	    180000
#define PATIENCE_MS 10000
#define HEIGHT_SIZE 12

static int number(const struct sim_command *c, const char *name, int none)
{
	const char *text = sim_command_value(c, name);
	unsigned long value = text ? strtoul(text, NULL, 10) : (unsigned long)none;

	return value > 1000000 ? 1000000 : (int)value;
}

static int up_with_passwords(struct sim_up *up, struct sim_topology *topology,
			     struct sim_error *err)
{
	char *notes = NULL;
	size_t size;
	FILE *out = checked_memstream(&notes, &size);
	int status;

	sim_listen_replace_passwords(topology, out);
	fclose(out);
	up->notes = notes;
	status = sim_up(up, err);
	free(notes);
	return status;
}

static int up_with_addresses(const struct sim_command *command, struct sim_up *up,
			     struct sim_topology *topology, struct sim_error *err)
{
	const char *listen = sim_command_value(command, "listen");
	const char *allow = sim_command_value(command, "allow");
	char why[300];

	if (allow && !listen)
		return sim_fail(err, SIM_USAGE,
				"up: --allow requires --listen, with the address to send from");
	if (allow && allow_list_parse(&up->allowed, allow, why, sizeof(why)))
		return sim_fail(err, SIM_USAGE, "up: --allow: %s", why);
	if (listen && public_addresses_parse(&up->listen, listen, why, sizeof(why)))
		return sim_fail(err, SIM_USAGE, "up: --listen: %s", why);
	if (sim_listen_read_relay(command, &up->relay, err) < 0)
		return -1;
	if (listen && sim_listen_check_addresses(&up->listen, topology, err) < 0)
		return -1;
	if (!sim_command_value(command, "random-passwords"))
		return sim_up(up, err);
	if (up->database)
		return sim_fail(err, SIM_USAGE,
				"up: --random-passwords does not change a database; set its "
				"passwords with 'rehome admin --database FILE change'");
	return up_with_passwords(up, topology, err);
}

/* SQLite keeps its log beside the file. */
static bool is_read_only(const char *file)
{
	char folder[PATH_MAX];

	return access(file, W_OK) != 0 || access(sim_gate_folder(folder, file), W_OK) != 0;
}

/* A test library always asks for a copy, so that it need not know what its topology is. */
static int choose_copy(const struct sim_command *command, struct sim_up *up, struct sim_error *err)
{
	const bool wanted = sim_command_value(command, "copy") != NULL;

	if (!up->database && wanted && !up->owner)
		return sim_fail(err, SIM_USAGE, "up: --copy needs a database file");
	if (!up->database)
		return 0;
	up->copy = wanted || is_read_only(up->database);
	if (up->copy && !wanted)
		up->notes = "the database or its folder is read-only, so the cluster runs on a "
			    "copy; 'rehome save FILE' saves it\n";
	return 0;
}

static int read_up_topology(const struct sim_command *command, const struct sim_up *up,
			    const char *name, struct sim_topology **topology, struct sim_error *err)
{
	if (up->copy)
		return sim_topology_read_only(topology, up->database, err);
	if (up->database)
		return sim_topology_read(topology, up->database, err);
	if (name)
		return sim_topology_load(topology, name, err);
	return sim_topology_generate(topology, number(command, "nodes", 3), err);
}

int sim_cmd_up(struct sim_command *command, struct sim_error *err)
{
	const char *name = sim_command_value(command, "topology");
	const char *database = sim_command_value(command, "database");
	char file[PATH_MAX], source[PATH_MAX];
	struct sim_topology *topology = NULL;
	struct sim_up up = { .cluster = command->cluster,
			     .speed = number(command, "speed", 1),
			     .owner = sim_command_value(command, "owner"),
			     .foreground = sim_command_value(command, "foreground") != NULL };
	int status;

	if (name && !database && sim_topology_names_database(name)) {
		database = name;
		name = NULL;
	}
	if (database && (name || sim_command_value(command, "nodes")))
		return sim_fail(
			err, SIM_USAGE,
			sim_command_value(command, "database")
				? "up: --database cannot be combined with a topology or --nodes"
				: "up: a database cannot be combined with --nodes");
	if (database && !realpath(database, file))
		return sim_fail(err, SIM_USAGE,
				"up: %s: %s; 'rehome admin create FILE' creates one", database,
				strerror(errno));
	up.database = database ? file : NULL;
	if (choose_copy(command, &up, err) < 0)
		return err->status;
	if (name && sim_command_value(command, "nodes"))
		return sim_fail(err, SIM_USAGE, "up: a topology cannot be combined with --nodes");
	if (up.speed < 1 || up.speed > 1000)
		return sim_fail(err, SIM_USAGE, "up: --speed must be 1 to 1000");
	if (read_up_topology(command, &up, name, &topology, err) < 0)
		return err->status;
	sim_topology_anchor_configs(topology);
	sim_topology_warn_retired(topology);
	up.topology = topology;
	up.source = topology->path ? realpath(topology->path, source) : NULL;
	up.rerun = sim_command_value(command, "rerun");
	up.management = sim_command_value(command, "management") != NULL;
	for (size_t i = 0; up.management && i < topology->nodes_n; i++)
		topology->nodes[i].management = *topology->nodes[i].name;
	status = up_with_addresses(command, &up, topology, err);
	sim_topology_destroy(&topology);
	return status;
}

static int find(const struct sim_command *c, char dir[SIM_RUN_DIR_SIZE], struct sim_error *err)
{
	return sim_run_dir_find(dir, sim_cluster_name(c->cluster), err);
}

/* The process that holds the lock of the directory is the supervisor: its end is the cluster's. */
static void wait_end(int pidfd)
{
	struct pollfd p = { .fd = pidfd, .events = POLLIN };

	if (poll(&p, 1, PATIENCE_MS) != 0)
		return;
	fputs("rehome: still shutting down; the files of a large cluster take a while to delete\n",
	      stderr);
	poll(&p, 1, DOWN_MS - PATIENCE_MS);
}

int sim_cmd_down(struct sim_command *command, struct sim_error *err)
{
	char dir[SIM_RUN_DIR_SIZE], folder[PATH_MAX];
	const char *given = sim_command_value(command, "directory");
	const char *args[SIM_ARGS_MAX] = { sim_command_value(command, "discard"), folder };
	int status, supervisor;

	if (find(command, dir, err) < 0)
		return sim_keep_killed(sim_cluster_name(command->cluster), given, args[0] != NULL)
			       ? 0
			       : err->status;
	supervisor = sim_control_supervisor(dir, err);
	if (supervisor < 0)
		return err->status;
	sim_keep_folder(folder);
	if (given || !*folder)
		args[1] = given;
	status = sim_control_ask(dir, command->verb, "", args, stdout, err);
	if (status == 0) {
		wait_end(supervisor);
		if (access(dir, F_OK) == 0) {
			sim_fail(err, SIM_UNKNOWN, "%s still exists after %d s", dir,
				 DOWN_MS / 1000);
			status = SIM_UNKNOWN;
		}
	}
	close(supervisor);
	return status;
}

static int save(struct sim_command *command, struct sim_error *err)
{
	const char *file = sim_command_value(command, "file");
	char dir[SIM_RUN_DIR_SIZE];
	const char *extension = strrchr(file, '.');
	int result;

	if (!strcmp(file, "-") || (extension && !strcasecmp(extension, ".lua")))
		return text_save_command(command, err);
	if (sim_command_value(command, "database"))
		result = sim_fail(err, SIM_USAGE,
				  "save: --database writes a topology, so %s must end in .lua",
				  file);
	else
		result = find(command, dir, err);
	if (result == 0)
		result = sim_save(dir, file, sim_command_value(command, "force") != NULL, err);
	if (result < 0)
		return err->status;
	if (result)
		printf("%s already has every change, because the cluster runs on it\n", file);
	else
		printf("%s: saved; start it with: rehome up %s\n", file, SHELL_PATH(file));
	return 0;
}

/* Piped output has all rows, because scripts written for a release look for them. */
static void fit_status(const struct sim_command *command, const char **args,
		       char height[HEIGHT_SIZE])
{
	if (sim_command_value(command, "filter") || sim_command_value(command, "height"))
		return;
	snprintf(height, HEIGHT_SIZE, "%u", sim_wrap_rows());
	if (isatty(STDOUT_FILENO))
		args[sim_verb_option(command->verb, "height", strlen("height"))] = height;
	else
		args[sim_verb_option(command->verb, "details", strlen("details"))] = "true";
}

static int in_cluster(struct sim_command *command, struct sim_error *err)
{
	int at = sim_verb_option(command->verb, "directory", strlen("directory"));
	char dir[SIM_RUN_DIR_SIZE], height[HEIGHT_SIZE];
	const char *args[SIM_ARGS_MAX];
	int status;

	if (find(command, dir, err) < 0)
		return err->status;
	memcpy(args, command->args, sizeof(args));
	if (command->verb->run == sim_do_status)
		fit_status(command, args, height);
	if (at >= 0 && !args[at])
		args[at] = ".";
	if (at >= 0 && access(args[at], F_OK) != 0) {
		sim_fail(err, SIM_USAGE, "--directory %s: %s", args[at], strerror(errno));
		return SIM_USAGE;
	}
	status = sim_control_ask(dir, command->verb, command->subject, args, stdout, err);
	if (status)
		sim_usage_hyphenate(command->verb, err);
	else
		sim_advance_hint_print(command);
	return status;
}

static int ask_cluster(const char *dir, const char *name, const char *argument, bool json,
		       FILE *out, struct sim_error *err)
{
	const struct sim_verb *verb = sim_verb(SIM_ON_CLUSTER, name);
	const char *args[SIM_ARGS_MAX] = { argument };

	if (json)
		args[sim_verb_option(verb, "json", strlen("json"))] = "true";
	return sim_control_ask(dir, verb, "", args, out, err);
}

static int sim_admin_command(struct sim_command *command, struct sim_error *err)
{
	return sim_admin_run(command->cluster, command->rest, command->rest_n, ask_cluster, err);
}

static int dispatch(struct sim_command *command, struct sim_error *err)
{
	static const struct {
		const char *verb;
		int (*run)(struct sim_command *command, struct sim_error *err);
	} here[] = {
		{ "up", sim_cmd_up },
		{ "down", sim_cmd_down },
		{ "save", save },
		{ "apply", text_apply_command },
		{ "env", sim_cmd_env },
		{ "sql", sim_cmd_sql },
		{ "admin", sim_admin_command },
		{ "import", import_command },
		{ "completion", sim_completion_command },
		{ "alarms", sim_cmd_alarms },
		{ "trace", sim_cmd_trace },
		{ "events", sim_events_command },
		{ "report", sim_cmd_report },
		{ "manual", sim_cmd_manual },
		{ "reference", sim_cmd_reference },
		{ "clauses", sim_cmd_clauses },
		{ "process", sim_cmd_process },
		{ "mutants", sim_cmd_mutants },
		{ "run", sim_run_command },
		{ "drill", drill_command },
		{ "audit", audit_command },
		{ "new", sim_new_command },
		{ "call", sim_call_command },
		{ "bench", bench_command },
		{ "explore", sim_explore_command },
		{ "replay", sim_replay_command },
		{ "shell", sim_shell_command },
		{ "app-bridge", sim_bridge_command },
		{ "lesson", sim_lesson_command },
		{ "class", class_command },
		{ "console", sim_console_command },
		{ "ladder", sim_ladder_command },
		{ "pcap", sim_pcap_command },
		{ "compare", sim_compare_command },
	};

	sim_control_drill = drill_serve;
	sim_control_observer = &client_test_observer;
	if (command->verb->where & SIM_HERE)
		for (size_t i = 0; i < sizeof(here) / sizeof(here[0]); i++)
			if (!strcmp(here[i].verb, command->verb->name)) {
				int status = sim_command_as_job(command, here[i].run, err);

				sim_output_unprotect_all();
				return status;
			}
	if (!strcmp(command->verb->name, "metrics") && command->args[0]) {
		int status = sim_metrics_listen(command, err);

		return status < 0 ? err->status : status;
	}
	return in_cluster(command, err);
}

/* Output that is never wrapped: data for programs, logs, CUCM's formats, and that of line editors. */
static bool is_verbatim(const struct sim_command *command)
{
	static const char *const commands[] = { "alarms",  "app-bridge", "call",  "completion",
						"env",	   "events",	 "live",  "manual",
						"metrics", "platform",	 "shell", "sql",
						"trace" };
	static const char *const options[] = { "csv",	 "dot",	     "film", "json",
					       "matrix", "programs", "tap" };
	const bool admin = command->verb == sim_verb(SIM_ON_CLUSTER, "admin");

	for (size_t i = 0; i < sizeof(commands) / sizeof(commands[0]); i++)
		if (command->verb == sim_verb(SIM_ON_CLUSTER, commands[i]))
			return true;
	for (size_t i = 0; i < sizeof(options) / sizeof(options[0]); i++)
		if (sim_command_value(command, options[i]))
			return true;
	for (size_t i = 0; admin && i < command->rest_n; i++)
		if (!strcmp(command->rest[i], "export") || !strcmp(command->rest[i], "--json"))
			return true;
	return false;
}

/* Output with the user's own texts, such as descriptions and notes, which can look like commands. */
static bool prints_stored_text(const struct sim_command *command)
{
	const struct sim_verb *verb = command->verb;

	if (verb == sim_verb(SIM_ON_CLUSTER, "save"))
		return !strcmp(command->args[0], "-");
	if (verb != sim_verb(SIM_ON_CLUSTER, "admin"))
		return verb->run == sim_do_app;
	for (size_t i = 0; i < command->rest_n; i++)
		if (!strcmp(command->rest[i], "list") || !strcmp(command->rest[i], "show"))
			return true;
	return false;
}

int sim_command_run(struct sim_command *command, struct sim_error *err)
{
	const bool edits = sim_hint_needs_option() && !prints_stored_text(command);
	bool before;
	int status;

	sim_wrap_edit_stdout(edits ? sim_hint_write : NULL);
	before = sim_wrap_stdout(!is_verbatim(command));
	status = dispatch(command, err);
	sim_wrap_stdout(before);
	return status;
}
