/* The examples of the table of verbs, run as they stand: as a scenario, and as a command line. */
#include "tests/lib/scenario.h"
#include "tests/lib/suite.h"
#include "tests/lib/sweep.h"
#include "tests/lib/verb_setup.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/base/shell_text.h"
#include "sim/base/words.h"
#include "sim/verb/command.h"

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

static char transcript[1 << 16];

/* Runs a line after the setup of the command's example. Returns whether all of that was possible. */
static bool run_after_setup(const struct sim_verb *verb, const char *line)
{
	struct sim_run_options o = { .seed = 1, .speed = 1, .quiet = true, .rewrite = true };
	struct sim_run *run = calloc(1, sizeof(*run));
	FILE *f = fopen(scenario_path, "w");
	json_t *setup = verb_setup_lines(verb);
	bool prepared = true;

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
	fprintf(f, "> %s\n> advance 2s\n", line);
	fclose(f);
	sim_scenario_run(run, scenario_path, &o);
	if (run->verdict == SIM_PASSED)
		read_back(transcript, sizeof(transcript));
	else
		snprintf(transcript, sizeof(transcript), "\n  error: %s", run->err.text);
	scenario_done(run);
	return prepared;
}

static void run_line(const struct sim_verb *verb)
{
	char line[300];
	bool prepared;

	sim_verb_example(verb, line, sizeof(line));
	prepared = run_after_setup(verb, line);
	/* Without its setup, the request still reaches the cluster, which may refuse it. */
	ck_assert_msg(!strstr(transcript, "\n  error: ") ||
			      (!prepared && strstr(transcript, "  Response result=")),
		      "%s:\n%.3000s", verb->name, transcript);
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

/* ---- with a text that is too long ---------------------------------------------------- */

#define LONG_TEXT 700 /* bytes; a line of a transcript can have 1000 */

static bool takes_text(const struct sim_verb *verb, const struct sim_arg *arg)
{
	/* These are used whole: as a filter, and as data that is passed on. */
	static const char *const unlimited[] = { "cdr filter", "passthrough data" };
	char name[100];

	snprintf(name, sizeof(name), "%s %s", verb->name, arg->name);
	for (size_t i = 0; i < sizeof(unlimited) / sizeof(unlimited[0]); i++)
		if (!strcmp(name, unlimited[i]))
			return false;
	return arg->use != SIM_TOOL_OPTION &&
	       (arg->type == SIM_ARG_TEXT || arg->type == SIM_ARG_PARTY ||
		arg->type == SIM_ARG_USER);
}

/* The command's example, with a long text as that argument. The caller frees it. */
static char *line_with_long_text(const struct sim_verb *verb, unsigned argument)
{
	char example[300], text[LONG_TEXT + 1] = "", *line;
	struct shell_words words;
	struct sim_command command;
	struct sim_error err;
	const char *why;
	size_t size;
	FILE *out = checked_memstream(&line, &size);

	sim_verb_example(verb, example, sizeof(example));
	ck_assert_int_eq(shell_words_read(&words, example, &why), 0);
	ck_assert_int_eq(sim_command_parse(&command, (int)words.n, words.word, &err), 0);
	command.args[argument] = memset(text, '7', LONG_TEXT);
	if (verb->subject != SIM_ON_CLUSTER)
		fprintf(out, "%s %s ", words.word[0], command.subject);
	fputs(verb->name, out);
	for (unsigned i = 0; i < sim_verb_args(verb); i++) {
		if (command.args[i] && verb->args[i].use >= SIM_OPTION)
			fprintf(out, " --%s", verb->args[i].name);
		if (command.args[i] && verb->args[i].type != SIM_ARG_FLAG)
			fprintf(out, " %s", SHELL_WORD(command.args[i]));
	}
	fclose(out);
	free(command.rest);
	shell_words_free(&words);
	return line;
}

START_TEST(each_command_refuses_a_text_that_is_too_long)
{
	const struct sim_verb *verbs;
	size_t n = sim_verbs(&verbs), runs = 0;
	char accepted[1000] = "";

	for (const struct sim_verb *verb = verbs; verb < verbs + n; verb++)
		for (unsigned i = 0; i < sim_verb_args(verb); i++) {
			char *line;

			if (!(verb->where & SIM_COMMAND) || !(verb->where & SIM_VIRTUAL) ||
			    !takes_text(verb, &verb->args[i]) || !sweep_takes(runs++))
				continue;
			line = line_with_long_text(verb, i);
			run_after_setup(verb, line);
			if (!strstr(transcript, "\n  error: "))
				snprintf(accepted + strlen(accepted),
					 sizeof(accepted) - strlen(accepted), "%s %s\n", verb->name,
					 verb->args[i].name);
			free(line);
		}
	ck_assert_msg(!*accepted, "these accept %d bytes:\n%s", LONG_TEXT, accepted);
	ck_assert_uint_gt(runs, 30);
}
END_TEST

START_TEST(send_sip_refuses_a_request_that_is_too_long)
{
	scenario_passes(SIP_LAB "\nlocal request = 'OPTIONS 2001 Subject:' .. ('x'):rep(235)\n"
				"expect_refused(function() o:send_sip(request) end, "
				"'INVALID_PARAMETER')\n");
}
END_TEST

#define CASE(t) SUITE_CASE_WITH(t, scenario_set_up, scenario_tear_down)

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		CASE(each_example_of_a_scenario_runs),
		CASE(each_example_of_a_command_line_runs),
		CASE(each_command_refuses_a_text_that_is_too_long),
		CASE(send_sip_refuses_a_request_that_is_too_long),
	};

	return suite_main(argc, argv, "cluster/test_verb_examples", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
