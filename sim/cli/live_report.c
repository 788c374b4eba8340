/* rehome report: the HTML report of a running cluster, from the files in its run directory. */
#include <jansson.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "sdl/real.h"
#include "sim/base/json_text.h"
#include "sim/base/places.h"
#include "sim/cli/cli.h"
#include "sim/host/process_types.h"
#include "sim/host/record_dir.h"
#include "sim/host/run_dir.h"
#include "sim/report/report.h"
#include "sim/script/stack.h"
#include "sim/verb/control.h"

#define PART_MAX (SIM_CONTROL_MAX / 8) /* JSON can need six bytes for one */

/* Returns the output of the command with those arguments, to be freed, or NULL with *err. */
static char *ask(const char *dir, const char *command, const char *args[SIM_ARGS_MAX],
		 struct sim_error *err)
{
	char *text = NULL;
	size_t size;
	FILE *out = checked_memstream(&text, &size);
	const int result =
		sim_control_ask(dir, sim_verb(SIM_ON_CLUSTER, command), "", args, out, err);

	fclose(out);
	if (result == 0)
		return text;
	free(text);
	return NULL;
}

/* Returns the result of `rehome status --json`, perhaps with --effects, or NULL with *err. */
static json_t *ask_status(const char *dir, bool effects, struct sim_error *err)
{
	char *text =
		ask(dir, "status",
		    (const char *[SIM_ARGS_MAX]){ "true", [3] = effects ? "true" : NULL }, err);
	json_t *status = text ? json_loads(text, 0, NULL) : NULL;

	if (text && !status)
		sim_fail(err, SIM_UNKNOWN, "report: the cluster's status is not valid JSON");
	free(text);
	return status;
}

/* NULL if the cluster does not tell. */
static json_t *ask_traffic(const char *dir)
{
	const char *args[SIM_ARGS_MAX] = { 0 };
	struct sim_error unread;
	json_t *traffic;
	char *text;

	args[sim_verb_option(sim_verb(SIM_ON_CLUSTER, "traffic"), "report", strlen("report"))] =
		"true";
	text = ask(dir, "traffic", args, &unread);
	traffic = text ? json_loads(text, 0, NULL) : NULL;
	free(text);
	return traffic;
}

static void put_hidden(const char *dir, const char *text, size_t n, FILE *out)
{
	const struct sim_verb *status = sim_verb(SIM_ON_CLUSTER, "status");
	const char *args[SIM_ARGS_MAX] = { 0 };
	char *part = checked_pointer(strndup(text, n));
	json_t *utf8 = sim_json_text(part);
	struct sim_error why;

	args[sim_verb_option(status, "hide", strlen("hide"))] = json_string_value(utf8);
	if (sim_control_ask(dir, status, "", args, out, &why) != 0)
		fprintf(out, "(some text is omitted: %s)\n", why.text);
	json_decref(utf8);
	free(part);
}

/* Only the cluster knows its passwords. Returns the text without them, to be freed. */
static char *without_secrets(const char *dir, const char *text)
{
	char *hidden;
	size_t size;
	FILE *out;

	if (!text)
		return NULL;
	out = checked_memstream(&hidden, &size);
	for (size_t n; (n = strnlen(text, PART_MAX)); text += n) {
		const char *line_end = text[n] ? memrchr(text, '\n', n) : NULL;

		n = line_end ? (size_t)(line_end - text) + 1 : n;
		put_hidden(dir, text, n, out);
	}
	fclose(out);
	return hidden;
}

/* The report borrows the two arrays and the strings of status. */
static void describe_cluster(struct sim_report *report, json_t *status,
			     struct sim_report_program programs[SIM_PROGRAMS_MAX],
			     const char *nodes[SIM_TOPOLOGY_NODES])
{
	json_t *program_list = NULL, *node_list = NULL;
	const char *topology = NULL;

	json_unpack(status, "{s:o, s:o, s:{s:s}}", "programs", &program_list, "nodes", &node_list,
		    "topology", "name", &topology);
	for (size_t i = 0; i < json_array_size(program_list) && i < SIM_PROGRAMS_MAX; i++) {
		const char *name;
		int node, app;

		if (json_unpack(json_array_get(program_list, i), "{s:s, s:i, s:i}", "name", &name,
				"node", &node, "app", &app) == 0)
			programs[report->programs_n++] =
				(struct sim_report_program){ (uint8_t)node, (uint16_t)app, name };
	}
	for (size_t i = 0; i < json_array_size(node_list) && i < SIM_TOPOLOGY_NODES; i++)
		nodes[report->nodes_n++] = json_string_value(json_array_get(node_list, i));
	report->topology = topology;
	report->programs = programs;
	report->nodes = nodes;
}

/* Returns the last output of each application, to be freed. */
static char *application_output(const struct sim_report *report, const char *dir)
{
	char *text = NULL, *hidden;
	size_t size;
	FILE *out = checked_memstream(&text, &size);

	for (size_t i = 0; i < report->programs_n; i++) {
		const char *name = report->programs[i].name;
		char path[PATH_MAX];
		FILE *log;

		if (strncmp(name, "app:", 4) != 0)
			continue;
		snprintf(path, sizeof(path), "%s/app-%s.log", dir, name + 4);
		log = fopen(path, "re");
		if (!log)
			continue;
		if (fgetc(log) != EOF) {
			fprintf(out, "last output of %s:\n", name);
			stack_print_tail(log, out);
		}
		fclose(log);
	}
	fclose(out);
	hidden = without_secrets(dir, text);
	free(text);
	return hidden;
}

static int write_with_records(struct sim_report report, const char *dir, const char *file,
			      struct sim_error *err)
{
	struct sim_record_dir d;
	char why[600];
	int result;

	if (sim_record_dir_open(&d, dir) < 0)
		return sim_fail(err, SIM_UNKNOWN, "report: the cluster has shut down");
	report.records = (const struct sdl_record *const *)d.records;
	report.records_n = d.n;
	report.records_deleted = sim_record_dir_incomplete(dir, NULL);
	result = sim_report_write(&report, file, why, sizeof(why));
	sim_record_dir_close(&d);
	return result < 0 ? sim_fail(err, SIM_USAGE, "%s", why) : 0;
}

/* failure may be NULL. */
static int write_report(const char *dir, const char *title, const char *failure, const char *file,
			struct sim_error *err)
{
	struct sim_report_program programs[SIM_PROGRAMS_MAX];
	const char *nodes[SIM_TOPOLOGY_NODES];
	char commit[64], *output, *film;
	const struct sim_report_verdict verdict = {
		.result = SIM_REPORT_FAILED, .text = failure, .took_ns = -1, .at_ns = sdl_real_now()
	};
	struct sim_report report = {
		.title = title,
		.result = failure ? SIM_REPORT_FAILED : SIM_REPORT_UNKNOWN,
		.why = failure ? failure : "This is a running cluster. Nothing was checked.",
		.verdicts = &verdict,
		.verdicts_n = failure != NULL,
		.host = "real",
		.commit = commit,
		.type_of = sim_type_of,
		.time_of_day_ns = sim_record_day_ns(),
	};
	json_t *status, *effects, *traffic;
	int result;

	if (!(status = ask_status(dir, false, err)))
		return -1;
	sim_place_commit(commit, sizeof(commit));
	describe_cluster(&report, status, programs, nodes);
	effects = ask_status(dir, true, err);
	report.effects = json_object_get(effects, "effects");
	report.traffic = traffic = ask_traffic(dir);
	report.log = output = application_output(&report, dir);
	report.film = film = ask(dir, "status", (const char *[SIM_ARGS_MAX]){ [2] = "0" }, err);
	result = film ? write_with_records(report, dir, file, err) : -1;
	free(film);
	free(output);
	json_decref(traffic);
	json_decref(effects);
	json_decref(status);
	return result;
}

int sim_cmd_report(struct sim_command *command, struct sim_error *err)
{
	const char *cluster = sim_cluster_name(command->cluster);
	char dir[SIM_RUN_DIR_SIZE], *title, *failure;
	int result;

	if (sim_run_dir_find(dir, cluster, err) < 0)
		return -1;
	title = without_secrets(dir, sim_command_value(command, "title"));
	failure = without_secrets(dir, sim_command_value(command, "failure"));
	result = write_report(dir, title ? title : cluster, failure,
			      sim_command_value(command, "file"), err);
	free(title);
	free(failure);
	return result;
}
