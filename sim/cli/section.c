#include "sim/cli/section.h"

#include <string.h>

#include "sim/host/run_dir.h"

const struct sim_section sim_sections[] = {
	{ "Run a cluster", .task = SIM_TASK_CLUSTER },
	{ "Place calls and run applications", .task = SIM_TASK_CALLS },
	{ "Inject faults and recover", .task = SIM_TASK_FAULTS },
	{ "Inspect a cluster", .task = SIM_TASK_INSPECT },
	{ "Change the configuration", .task = SIM_TASK_CONFIGURE },
	{ "Test and analyze", .task = SIM_TASK_TEST },
	{ "Learn and look up", .task = SIM_TASK_LEARN },
	{ "Use a phone", SIM_ON_PHONE,
	  .intro = "NAME is the phone's device name or directory number." },
	{ "Control a CTI application", SIM_ON_APP,
	  .intro = "NAME is an application started with start-app. Call commands act on the "
		   "device's newest call, unless --dn or --party selects another." },
	{ "Use a softphone", SIM_ON_SOFTPHONE,
	  .intro = "NAME is a softphone listed by 'rehome applications'." },
	{ "Use an attendant console", SIM_ON_ATTENDANT,
	  .intro = "NAME is an attendant console listed by 'rehome applications'." },
	{ "Use WebDialer", SIM_ON_WEBDIALER,
	  .intro = "These commands are for scenarios only. On a running cluster, use the web page "
		   "that 'rehome activate NODE webdialer' starts." },
	{ 0 },
};

const struct sim_global_option sim_global_options[] = {
	{ "--cluster NAME",
	  "Select a cluster (default: $" SIM_CLUSTER_VARIABLE ", or " SIM_CLUSTER_DEFAULT ")." },
	{ "-h, --help", "Show the everyday commands, or the help of one command." },
	{ "--version", "Print the version and exit." },
	{ "--", "After a command, treat all remaining words as arguments." },
	{ 0 },
};

const char *const sim_conventions[] = {
	"A target is a node (ccm1), a program (ccm1:callmanager, app:NAME) or 'phones'.",
	"A device is given by its name or by a directory number that only it has.",
	"A time needs a unit: 250us, 500ms, 2s, 1m or 1h.",
	"In command and option names, - and _ are interchangeable.",
	NULL,
};

const struct sim_verb *sim_section_next(const struct sim_section *section,
					const struct sim_verb *verb)
{
	const struct sim_verb *verbs;
	size_t n = sim_verbs(&verbs);

	for (verb = verb ? verb + 1 : verbs; verb < verbs + n; verb++)
		if (verb->subject == section->subject && verb->task == section->task)
			return verb;
	return NULL;
}

bool sim_on_command_line(const struct sim_verb *verb)
{
	return (verb->where & (SIM_COMMAND | SIM_HERE)) != 0;
}

void sim_shell_example(const struct sim_verb *verb, char *buf, size_t size)
{
	char words[300];

	sim_verb_example(verb, words, sizeof(words));
	snprintf(buf, size, "%s%s", *words && !strstr(words, "rehome ") ? "rehome " : "", words);
}
