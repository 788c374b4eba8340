/* rehome manual: the verbs as Markdown, from their table. */
#include <string.h>

#include "sim/cli/man.h"
#include "sim/cli/cli.h"

static void show_args(const struct sim_verb *verb)
{
	for (unsigned i = 0; i < sim_verb_args(verb); i++) {
		const struct sim_arg *a = &verb->args[i];

		printf("* `%s%s`: %s%s%s%s\n", a->use == SIM_OPTION ? "--" : "", a->name, a->help,
		       a->choices ? " One of: " : "", a->choices ? a->choices : "",
		       a->choices ? "." : "");
	}
	if (sim_verb_args(verb))
		putchar('\n');
}

static void show(const struct sim_verb *verb)
{
	unsigned host = verb->where & SIM_BOTH;
	char usage[1000], example[300];

	sim_verb_usage(verb, usage, sizeof(usage));
	sim_verb_example(verb, example, sizeof(example));
	printf("### %s\n\n%s%s\n\n", verb->name, verb->help,
	       host == SIM_REAL	     ? " Real host only."
	       : host == SIM_VIRTUAL ? " Virtual host only."
				     : "");
	if (*example)
		printf("    rehome %s\n\n", usage);
	show_args(verb);
	if (*example)
		printf("For example:\n\n    %s%s\n",
		       strncmp(example, "source", 6) != 0 ? "rehome " : "", example);
	else
		puts("In scenarios only, for example:\n");
	if (verb->where & SIM_SCENARIO)
		printf("    %s\n", verb->example);
	putchar('\n');
}

int sim_cmd_manual(struct sim_command *command, struct sim_error *err)
{
	const struct sim_verb *verbs;
	size_t n = sim_verbs(&verbs);

	(void)err;
	if (sim_command_value(command, "man")) {
		sim_man_page(stdout);
		return 0;
	}
	puts("# Verbs\n\nMade by `rehome manual` from the table of verbs. Each serves the command "
	     "line, scenarios and the control\nsocket alike. A target is a node (`ccm1`), a "
	     "program "
	     "(`ccm1:callmanager`, `ccm1:ctimanager`, `app:NAME`) or\n`phones`; a time is written "
	     "`500ms`, `2s` or `1m`. Options are `--name value` on the command line and\n`{ name = "
	     "value }` in a scenario. Every example here is run by a test, with the cluster of\n"
	     "`sim/topologies/examples.lua`.\n");
	for (int s = SIM_ON_CLUSTER; s < SIM_SUBJECTS; s++) {
		const struct sim_subject_def *def = sim_subject_def((enum sim_subject)s);

		printf("## %s", def->title);
		if (def->usage)
			printf(": `%s`, `rehome %s NAME`", def->usage, def->word);
		fputs("\n\n", stdout);
		for (size_t i = 0; i < n; i++)
			if ((int)verbs[i].subject == s)
				show(&verbs[i]);
	}
	return 0;
}
