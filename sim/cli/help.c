/* rehome VERB --help. */
#include <stdio.h>
#include <string.h>

#include "sim/admin/admin.h"
#include "sim/tools/bridge/bridge.h"
#include "sim/tools/call/call.h"
#include "sim/cli/cli.h"
#include "sim/base/table.h"

#define USAGE_SHOWN 46

size_t sim_command_list(struct sim_table *table, enum sim_subject subject)
{
	const struct sim_verb *verbs;
	size_t n = sim_verbs(&verbs), listed = 0;

	for (size_t i = 0; i < n; i++) {
		char usage[300];

		if (verbs[i].subject != subject || !(verbs[i].where & (SIM_COMMAND | SIM_HERE)))
			continue;
		sim_verb_usage(&verbs[i], usage, sizeof(usage));
		if (strlen(usage) > USAGE_SHOWN) { /* whole options only */
			char *cut = usage + USAGE_SHOWN;

			while (cut > usage && (*cut != ' ' || cut[1] != '['))
				cut--;
			strcpy(cut > usage ? cut : usage + USAGE_SHOWN, " ...");
		}
		sim_table_row(table, "  %s\t%s", usage, verbs[i].help);
		listed++;
	}
	return listed;
}

static void sim_verb_explain(const struct sim_verb *verb, FILE *out)
{
	struct sim_table *t = sim_table_new();

	for (unsigned i = 0; i < sim_verb_args(verb); i++) {
		const struct sim_arg *a = &verb->args[i];

		sim_table_row(t, "  %s%s\t%s%s%s%s", a->use == SIM_OPTION ? "--" : "", a->name,
			      a->help, a->choices ? " One of: " : "", a->choices ? a->choices : "",
			      a->choices ? "." : "");
	}
	sim_table_print(&t, out);
}

/* rehome phone --help. */
static int subject_help(enum sim_subject subject)
{
	const char *word = sim_subject_def(subject)->word;
	struct sim_table *t = sim_table_new();
	size_t n = sim_command_list(t, subject);

	if (n)
		printf("usage: rehome %s NAME VERB ...; rehome %s NAME VERB --help tells more\n\n",
		       word, word);
	sim_table_print(&t, stdout);
	return n ? 0 : -1;
}

int sim_command_help(int argc, char **argv)
{
	enum sim_subject subject = sim_subject_named(argv[0]);
	const struct sim_verb *verb;
	char usage[1000], example[300];

	if (subject && argc < 4)
		return subject_help(subject);
	verb = sim_verb(subject, argv[subject ? 2 : 0]);
	if (!verb)
		return -1;
	if (verb->args[0].name && verb->args[0].type == SIM_ARG_REST) {
		sim_admin_help((const char *const *)argv + 1, (size_t)argc - 1, stdout);
		return 0;
	}
	sim_verb_usage(verb, usage, sizeof(usage));
	printf("usage: rehome %s\n\n%s\n", usage, verb->help);
	if (sim_verb_args(verb)) {
		putchar('\n');
		sim_verb_explain(verb, stdout);
	}
	sim_verb_example(verb, example, sizeof(example));
	if (*example)
		printf("\nFor example: %s%s\n", strncmp(example, "source", 6) ? "rehome " : "",
		       example);
	if (verb->where & SIM_SCENARIO)
		printf("In a scenario: %s\n", verb->example);
	if (!strcmp(verb->name, "app-bridge"))
		bridge_help(stdout);
	if (!strcmp(verb->name, "call") && verb->subject == SIM_ON_CLUSTER) {
		puts("\nAt the prompt:");
		sim_call_help(stdout);
	}
	return 0;
}
