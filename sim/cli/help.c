/* rehome --help, rehome help --all, rehome phone --help and rehome COMMAND --help. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "sdl/view/text.h"
#include "sim/admin/admin.h"
#include "sim/base/spelling.h"
#include "sim/base/table.h"
#include "sim/base/wrap.h"
#include "sim/cli/cli.h"
#include "sim/cli/section.h"
#include "sim/cli/topic.h"
#include "sim/verify/bench/bench.h"
#include "sim/tools/bridge/bridge.h"
#include "sim/tools/call/call.h"
#include "sim/verb/usage.h"

#define USAGE		  "usage: rehome [--cluster NAME] COMMAND [ARGUMENT ...]\n"
#define ROW		  "  %-*s  %s\n"
#define NAMES_WIDTH	  20
#define FAULT_NAMES_WIDTH 37

/* Commands that share a row, which takes the place of the first. A label replaces the summary. */
static const struct shared_row {
	const char *names, *help, *label;
} shared_rows[] = {
	{ "up, down", .help = "Start a cluster, or shut it down." },
	{ "env, allow", .help = "Print the variables for clients, or let trunks call out." },
	{ "activate, deactivate", .help = "Turn a service of a node on or off." },
	{ "start-app, spawn", .help = "Start a CTI application, or your own program as one." },
	{ "softphone, attendant", .help = "Use a softphone or an attendant console." },
	{ "freeze, thaw", .help = "Suspend programs." },
	{ "cut, heal", .help = "Block traffic between two targets." },
	{ "crash-at, at", .help = "Inject a fault at an SDL signal." },
	{ "overload, relieve", .help = "Make a CallManager refuse new calls." },
	{ "unplug, plug", .help = "Unplug a phone or gateway." },
	{ "lock-database, unlock-database", .help = "Simulate a locked database." },
	{ "fill-disk, free-disk", .help = "Simulate a full database disk." },
	{ "break-replication, repair-replication", .help = "Stop replicating to a subscriber." },
	{ "fail-wan, flap-wan, restore-wan", .help = "Fail a WAN link, once or repeatedly." },
	{ "fail-directory, restore-directory", .help = "Fail the directory (LDAP) servers." },
	{ "compare, ladder", .help = "Compare two runs, or draw one as a ladder diagram." },
	{ "set-group, set-pool, set-device, set-line, associate, dissociate, join-group, "
	  "leave-group",
	  .label = "Shortcuts for admin:" },
	{ "bench, clauses, explore, manual, mutants", .label = "For maintainers:" },
	{ 0 },
};

static bool is_listed_subject(const struct sim_section *s)
{
	return s->subject && sim_on_command_line(sim_section_next(s, NULL));
}

void sim_command_names(FILE *out)
{
	for (const struct sim_section *s = sim_sections; s->task; s++) {
		const char *separator = "";

		fprintf(out, "  %-32s  ", s->title);
		for (const struct sim_verb *v = NULL; (v = sim_section_next(s, v));)
			if (sim_on_command_line(v)) {
				fprintf(out, "%s%s", separator, sim_hyphenated(v->name).text);
				separator = ", ";
			}
		for (const struct sim_section *on = s; s->task == SIM_TASK_CALLS && on->title; on++)
			if (is_listed_subject(on))
				fprintf(out, ", %s", sim_subject_def(on->subject)->word);
		fputc('\n', out);
	}
}

static bool has_everyday_command(const struct sim_section *s)
{
	for (const struct sim_verb *v = NULL; (v = sim_section_next(s, v));)
		if (v->everyday)
			return true;
	return false;
}

static void list_command(const char *name, const char *help, int width, FILE *out)
{
	const size_t n = strlen(name);

	for (const struct shared_row *row = shared_rows; row->names; row++)
		for (const char *at = row->names; *at; at += strcspn(at, " "), at += *at == ' ')
			if (strcspn(at, ",") == n && !strncmp(at, name, n)) {
				if (at == row->names)
					fprintf(out, ROW, width, row->label ? row->label : at,
						row->label ? at : row->help);
				return;
			}
	fprintf(out, ROW, width, name, help);
}

static void list_commands(const struct sim_section *task, bool all, FILE *out)
{
	const int width = all && task->task == SIM_TASK_FAULTS ? FAULT_NAMES_WIDTH : NAMES_WIDTH;

	for (const struct sim_verb *v = NULL; (v = sim_section_next(task, v));)
		if (sim_on_command_line(v) && (all || v->everyday))
			list_command(sim_hyphenated(v->name).text, v->help, width, out);
	for (const struct sim_section *s = task; task->task == SIM_TASK_CALLS && s->title; s++) {
		const char *word = sim_subject_def(s->subject)->word;
		char help[100];

		snprintf(help, sizeof(help), "%s; see 'rehome help %s'.", s->title, word);
		if (is_listed_subject(s) && (all || has_everyday_command(s)))
			list_command(word, help, width, out);
	}
}

/* Fits a terminal of 80 by 24, together with the next prompt. */
static void short_overview(FILE *out)
{
	fputs("rehome: run a virtual CallManager cluster and test how it handles failures\n" USAGE
	      "Getting started:\n"
	      "  rehome up --nodes 3           Start a cluster with phones.\n"
	      "  rehome phone 1002 call 1003   Place a call.\n"
	      "  rehome kill ccm1:callmanager  Inject a fault.\n"
	      "\nEveryday commands:\n",
	      out);
	for (const struct sim_section *s = sim_sections; s->task; s++)
		list_commands(s, false, out);
	fputs("For more, run 'rehome help --all', 'rehome help COMMAND' or 'rehome help "
	      "TOPIC'.\n",
	      out);
}

static void overview(FILE *out)
{
	fputs(USAGE, out);
	for (const struct sim_section *s = sim_sections; s->task; s++) {
		fprintf(out, "\n%s:\n", s->title);
		list_commands(s, true, out);
	}
	fputs("\nGlobal options:\n", out);
	for (const struct sim_global_option *o = sim_global_options; o->label; o++)
		fprintf(out, ROW, NAMES_WIDTH, o->label, o->help);
	fputc('\n', out);
	for (const char *const *line = sim_conventions; *line; line++)
		fprintf(out, "%s\n", *line);
	fputs("Exit status: 0 passed, 1 failed, 2 usage or input error, 3 unknown.\n"
	      "Run 'rehome help COMMAND' for details, or 'rehome help TOPIC' for manual pages.\n",
	      out);
}

static void subject_help(enum sim_subject subject, FILE *out)
{
	const char *word = sim_subject_def(subject)->word;
	const struct sim_section *s = sim_sections;
	struct sim_table *table = sim_table_new();

	while (s->subject != subject)
		s++;
	if (is_listed_subject(s))
		fprintf(out, "usage: rehome %s NAME COMMAND [ARGUMENT ...]\n\n", word);
	fprintf(out, "%s. %s\n\nCommands:\n", s->title, s->intro);
	for (const struct sim_verb *v = NULL; (v = sim_section_next(s, v));) {
		char usage[SIM_USAGE_SIZE];

		sim_usage_brief(v, usage, sizeof(usage));
		sim_table_row(table, "  %s\t%s",
			      sim_on_command_line(v) ? usage + strlen(word) + strlen(" NAME ")
						     : v->name,
			      v->help);
	}
	sim_table_print(&table, out);
	fprintf(out, "\nRun 'rehome help %s COMMAND' for a command's options and an example.\n",
		word);
}

static void explain_arguments(const struct sim_verb *verb, bool options, bool all, FILE *out)
{
	const char *heading = options ? "\nOptions:\n" : "\nArguments:\n";
	struct sim_table *table = sim_table_new();

	for (unsigned i = 0; i < sim_verb_args(verb); i++) {
		char label[100], help[500];

		if ((verb->args[i].use >= SIM_OPTION) != options ||
		    (!all && verb->args[i].use == SIM_TOOL_OPTION))
			continue;
		fputs(heading, out);
		heading = "";
		sim_arg_label(&verb->args[i], label, sizeof(label));
		sim_arg_describe(&verb->args[i], help, sizeof(help));
		sim_table_row(table, "  %s\t%s", label, help);
	}
	sim_table_print(&table, out);
}

static void list_benchmarks(FILE *out)
{
	const struct bench_row *rows;
	size_t n = bench_rows(&rows);
	struct sim_table *table = sim_table_new();

	fputs("\nBenchmarks:\n", out);
	for (size_t i = 0; i < n; i++)
		sim_table_row(table, "  %s\t%s", rows[i].name, rows[i].help);
	sim_table_print(&table, out);
}

static void command_help(const struct sim_verb *verb, bool all, FILE *out)
{
	char usage[SIM_USAGE_SIZE], example[400];

	sim_usage_wrapped(verb, "usage: rehome ", usage, sizeof(usage));
	fprintf(out, "%s\n\n%s\n",
		sim_on_command_line(verb) ? usage : "This command is for scenarios only.",
		verb->help);
	if (verb->details)
		fprintf(out, "%s\n", verb->details);
	for (const struct sim_section *s = sim_sections; s->title; s++)
		if (s->subject == verb->subject && is_listed_subject(s))
			fprintf(out, "\n%s\n", s->intro);
	explain_arguments(verb, false, all, out);
	explain_arguments(verb, true, all, out);
	if (verb == sim_verb(SIM_ON_CLUSTER, "bench"))
		list_benchmarks(out);
	sim_shell_example(verb, example, sizeof(example));
	if (*example)
		fprintf(out, "\nExample:\n  %s\n", example);
	if (verb->where & SIM_SCENARIO)
		fprintf(out, "\nIn a scenario:\n  %s\n", verb->example);
	if (verb == sim_verb(SIM_ON_CLUSTER, "app-bridge"))
		bridge_help(out);
	if (verb == sim_verb(SIM_ON_CLUSTER, "call")) {
		fputs("\nAt the prompt:\n", out);
		sim_call_help(out);
	}
	if (sim_on_command_line(verb))
		fputs("\nRun 'rehome help --all' for the global options, such as --cluster.\n",
		      out);
}

/* The topic is COMMAND ..., or SUBJECT [NAME] [COMMAND ...]. */
static int topic_help(int n, char **topic, FILE *out, struct sim_error *err)
{
	enum sim_subject subject = sim_subject_named(topic[0]);
	int last = n > 2 ? 2 : n - 1;
	const char *name = topic[subject ? last : 0];
	const struct sim_verb *verb = sim_verb(subject, name);

	if (verb == sim_verb(SIM_ON_CLUSTER, "admin"))
		sim_admin_help((const char *const *)topic + 1, (size_t)n - 1, out);
	else if (verb)
		command_help(verb, !strcmp(topic[n - 1], "--all"), out);
	else if (subject && n < 3)
		subject_help(subject, out);
	else
		return sim_command_unknown(subject, name, err);
	return 0;
}

/* Like topic_help, but searches the manual for words that are not a command. */
static int help_or_search(int n, char **words, FILE *out, struct sim_error *err)
{
	const enum sim_subject subject = sim_subject_named(words[0]);
	const char *hint;
	char topic[200];
	struct sdl_text text = sdl_text_in(topic, sizeof(topic));
	struct sim_error unknown = { 0 };
	int pages;

	for (int i = 0; i < n; i++)
		sdl_text_put(&text, "%s%s", i ? " " : "", words[i]);
	if (subject || sim_verb(SIM_ON_CLUSTER, words[0])) {
		const bool command = n == 1 || *words[1] == '-' || !strcmp(words[0], "admin") ||
				     (subject && sim_verb(subject, words[n > 2 ? 2 : 1]));
		int status;

		if (!command && sim_topic_list(topic, SIM_TOPIC_HEADING, out) > 0) {
			fprintf(out, "\nFor the command, run 'rehome help %s'.\n", words[0]);
			return 0;
		}
		status = topic_help(n, words, out, err);
		if (!command && !status)
			fputs("To search the manual for these words instead, put them in quotes.\n",
			      out);
		return status;
	}
	sim_command_unknown(SIM_ON_CLUSTER, words[0], &unknown);
	hint = strstr(unknown.text, "did you mean ");
	pages = sim_topic_list(topic, hint ? SIM_TOPIC_EXACT : SIM_TOPIC_ANY, out);
	if (pages > 0) {
		if (hint && n == 1)
			fprintf(out, "\nIf you wanted a command, %s\n", hint);
		return 0;
	}
	if (pages < 0)
		return sim_fail(err, SIM_USAGE,
				"%s\nCannot search the manual: it is not installed in "
				"PREFIX/share/doc/rehome.",
				unknown.text);
	if (hint)
		return sim_fail(err, SIM_USAGE, "%s", unknown.text);
	return sim_fail(err, SIM_USAGE, "%s\nNo page of the manual mentions '%s'.", unknown.text,
			topic);
}

/* After an option, -h may be that option's value. */
static bool ends_with_help(int argc, char **argv)
{
	for (int i = 0; i < argc; i++)
		if (strcmp(argv[i], "--") == 0) /* the rest are not options */
			return false;
	return argc > 0 &&
	       (strcmp(argv[argc - 1], "--help") == 0 ||
		(strcmp(argv[argc - 1], "-h") == 0 && (argc < 2 || *argv[argc - 2] != '-')));
}

static bool starts_with_help(int argc, char **argv)
{
	return argc > 0 && (strcmp(argv[0], "help") == 0 || ends_with_help(1, argv));
}

bool sim_command_wants_help(int argc, char **argv)
{
	return argc < 1 || starts_with_help(argc, argv) || ends_with_help(argc, argv);
}

int sim_command_help(int argc, char **argv, struct sim_error *err)
{
	const bool option = ends_with_help(argc, argv);
	int n = argc - option, result = 0;
	char *text;
	size_t size;
	FILE *out = checked_memstream(&text, &size);

	for (; starts_with_help(n, argv); n--)
		argv++;
	if (n > 0 && strcmp(argv[0], "--all") == 0)
		overview(out);
	else if (n == 0 || *argv[0] == '-')
		short_overview(out);
	else
		result = (option ? topic_help : help_or_search)(n, argv, out, err);
	fclose(out);
	sim_wrap_help(text);
	free(text);
	return result;
}
