/* The examples of the table of verbs, run as they stand: as a scenario, and as a command line. */
#include "tests/lib/scenario.h"
#include "tests/lib/suite.h"
#include "tests/lib/sweep.h"
#include "tests/lib/verb_setup.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define EXAMPLES                                                                                   \
	"local c = cluster \"examples\"\n"                                                         \
	"local a, b = c:phone \"SEP000000000001\", c:phone \"SEP000000000002\"\n"                  \
	"local desk, reception = c:app \"desk\", c:app \"reception\""

#define SIP_LAB "local c = cluster \"sip-lab\"\nlocal a, o = c:phone \"1001\", c:outside \"2001\""

/* ---- as a scenario ------------------------------------------------------------------- */

static void put_acts(FILE *f, const char *acts)
{
	while (*acts) {
		size_t n = strcspn(acts, ";");

		fprintf(f, "%.*s\nsettle \"60s\"\n", (int)n, acts);
		acts += n + (acts[n] == ';');
	}
}

static void run_scenario(const struct sim_verb *verb)
{
	char text[2000] = "";
	FILE *f = fmemopen(text, sizeof(text), "w");
	struct sim_run *run;

	ck_assert_ptr_nonnull(f);
	if (verb_setup_needs_sip_lab(verb))
		fputs(SIP_LAB "\n", f);
	else
		fprintf(f,
			"%s\nlocal ivr = c:app(\"ivr\", { ctimanagers = { \"ccm1\", \"ccm2\" } "
			"})\nsettle "
			"\"60s\"\n",
			EXAMPLES);
	put_acts(f, verb_setup_acts(verb));
	/* Nothing in this scenario causes the signal at which these faults wait. */
	if (verb->run == sim_do_at || verb->run == sim_do_crash_at)
		fputs("strict(false)\n", f);
	fprintf(f, "%s\nadvance \"2s\"\n", verb->example);
	fclose(f);
	run = scenario_run(text, 1);
	ck_assert_msg(run->verdict == SIM_PASSED, "%s: %s", verb->name, run->err.text);
	scenario_done(run);
}

START_TEST(each_example_of_a_scenario_runs)
{
	const struct sim_verb *verbs;
	size_t n = sim_verbs(&verbs), runs = 0;

	for (size_t i = 0; i < n; i++)
		if ((verbs[i].where & SIM_SCENARIO) && (verbs[i].where & SIM_VIRTUAL)) {
			if (sweep_takes(runs))
				run_scenario(&verbs[i]);
			runs++;
		}
	ck_assert_uint_gt(runs, 60);
}
END_TEST

/* ---- as command lines ---------------------------------------------------------------- */

static void read_back(char *text, size_t size)
{
	FILE *f = fopen(scenario_path, "r");

	ck_assert_ptr_nonnull(f);
	text[fread(text, 1, size - 1, f)] = '\0';
	fclose(f);
}

static void run_line(const struct sim_verb *verb)
{
	static char text[1 << 16];
	struct sim_run_options o = { .seed = 1, .speed = 1, .quiet = true, .rewrite = true };
	struct sim_run *run = calloc(1, sizeof(*run));
	FILE *f = fopen(scenario_path, "w");
	json_t *setup = verb_setup_lines(verb);
	bool prepared = true;
	char line[300];

	ck_assert_ptr_nonnull(run);
	ck_assert_ptr_nonnull(f);
	fprintf(f, "> cluster %s\n", verb_setup_needs_sip_lab(verb) ? "sip-lab" : "examples");
	for (size_t i = 0; i < json_array_size(setup); i++) {
		const char *words = json_string_value(json_array_get(setup, i));

		if (strncmp(words, "admin ", strlen("admin ")) == 0)
			prepared = false; /* transcripts cannot run admin */
		else
			fprintf(f, "> %s\n> settle 60s\n", words);
	}
	json_decref(setup);
	sim_verb_example(verb, line, sizeof(line));
	fprintf(f, "> %s\n> advance 2s\n", line);
	fclose(f);
	sim_scenario_run(run, scenario_path, &o);
	ck_assert_msg(run->verdict == SIM_PASSED, "%s: %s", verb->name, run->err.text);
	read_back(text, sizeof(text));
	/* Without its setup, the request still reaches the cluster, which may refuse it. */
	ck_assert_msg(!strstr(text, "\n  error: ") ||
			      (!prepared && strstr(text, "  Response result=")),
		      "%s:\n%s", verb->name, text);
	scenario_done(run);
}

START_TEST(each_example_of_a_command_line_runs)
{
	const struct sim_verb *verbs;
	size_t n = sim_verbs(&verbs), runs = 0;

	for (size_t i = 0; i < n; i++)
		if ((verbs[i].where & SIM_COMMAND) && (verbs[i].where & SIM_VIRTUAL)) {
			if (sweep_takes(runs))
				run_line(&verbs[i]);
			runs++;
		}
	ck_assert_uint_gt(runs, 60);
}
END_TEST

#define CASE(t) SUITE_CASE_WITH(t, scenario_set_up, scenario_tear_down)

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		CASE(each_example_of_a_scenario_runs),
		CASE(each_example_of_a_command_line_runs),
	};

	return suite_main(argc, argv, "cluster/test_verb_examples", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
