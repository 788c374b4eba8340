/* The examples of the commands that run in rehome's own process work, and fit 80 columns. */
#include "sim/verb/verb.h"
#include "tests/lib/rehome.h"
#include "tests/lib/suite.h"
#include "tests/lib/terminal.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static char here[PATH_MAX];

/* A place with what the examples read, and nothing of the tree that they could write. */
static void set_up(void)
{
	char line[PATH_MAX];

	rehome_set_up();
	ck_assert_ptr_nonnull(getcwd(here, sizeof(here)));
	snprintf(line, sizeof(line),
		 "cd %s && mkdir bin && ln -s %.1000s/sim %.1000s/docs . && ln -s %.1000s "
		 "bin/rehome",
		 rehome_place, here, here, rehome_program);
	ck_assert_int_eq(system(line), 0);
}

static int run_line(const char *line)
{
	char command[PATH_MAX];

	snprintf(command, sizeof(command), "cd %s && PATH=bin:$PATH && %s", rehome_place, line);
	return terminal_run(command);
}

static void runs(const char *verb)
{
	const struct sim_verb *v = sim_verb(SIM_ON_CLUSTER, verb);

	ck_assert_ptr_nonnull(v);
	ck_assert_msg(run_line(v->example) == 0, "%s: %s\n%s", verb, v->example, rehome_output);
	if (!strstr(v->example, "--json") && !strstr(v->example, "--dot"))
		terminal_fits(verb);
}

/* It goes on until it is ended; what it says first is where it is. */
static void serves(const char *verb)
{
	const struct sim_verb *v = sim_verb(SIM_ON_CLUSTER, verb);
	char line[400];

	ck_assert_ptr_nonnull(v);
	snprintf(line, sizeof(line),
		 "exec 3< <(exec %s) && read -r says <&3 && echo \"$says\" && kill $! && wait $!",
		 v->example);
	ck_assert_msg(run_line(line) == 0, "%s: %s\n%s", verb, v->example, rehome_output);
	ck_assert_msg(strstr(rehome_output, "http://127.") != NULL, "%s: %s", verb, rehome_output);
}

START_TEST(each_example_of_what_the_command_does_itself_runs)
{
	/* A cluster to look at first, and what a run has left before it is repeated. */
	static const char *const first[] = { "up", "new", "run" };
	const struct sim_verb *verbs;
	size_t n = sim_verbs(&verbs);

	for (size_t i = 0; i < 3; i++)
		runs(first[i]);
	runs("start-app");
	ck_assert_msg(run_line("rehome activate ccm1 management") == 0, "%s", rehome_output);
	for (size_t i = 0; i < n; i++)
		if ((verbs[i].where & SIM_HERE) && strcmp(verbs[i].name, "up") != 0 &&
		    strcmp(verbs[i].name, "run") != 0 && strcmp(verbs[i].name, "down") != 0 &&
		    strcmp(verbs[i].name, "new") != 0 && strcmp(verbs[i].name, "console") != 0 &&
		    strcmp(verbs[i].name, "class") != 0)
			runs(verbs[i].name);
	serves("console");
	serves("class");
	runs("down");
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE_WITH(each_example_of_what_the_command_does_itself_runs, set_up,
				rehome_tear_down),
	};

	return suite_main(argc, argv, "e2e/test_command_examples", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
