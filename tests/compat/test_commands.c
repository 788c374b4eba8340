/* Each command gives scripts what it gave in each release; see commands.py.
 * `test_commands --print` writes the command table, from which a release's record is made. */
#include <stdlib.h>
#include <string.h>

#include "sim/base/spelling.h"
#include "tests/lib/released.h"
#include "tests/lib/suite.h"
#include "tests/lib/verb_setup.h"

#define PARTS	 8
#define COMMANDS "python3 -S \"$SOURCE\"/tests/compat/commands.py "

static const char *wrong_value(const struct sim_arg *arg)
{
	switch (arg->type) {
	case SIM_ARG_DIGITS:
	case SIM_ARG_COUNT:
	case SIM_ARG_ORDINAL:
		return "wrong";
	case SIM_ARG_FILE:
	case SIM_ARG_NEW_FILE:
	case SIM_ARG_DIRECTORY:
		return "/dev/null/wrong";
	default:
		return "99999";
	}
}

static json_t *describe(const struct sim_verb *verb)
{
	json_t *args = json_array();
	char example[300];

	for (const struct sim_arg *a = verb->args; a < verb->args + sim_verb_args(verb); a++)
		json_array_append_new(
			args, json_pack("{s:s, s:b, s:b, s:b, s:s, s:s}", "name",
					sim_hyphenated(a->name).text, "option",
					a->use >= SIM_OPTION, "required", a->use == SIM_NEEDED,
					"flag", a->type == SIM_ARG_FLAG, "choices",
					a->choices ? a->choices : "", "wrong", wrong_value(a)));
	sim_verb_example(verb, example, sizeof(example));
	return json_pack("{s:s, s:s, s:o, s:s, s:s, s:o}", "subject",
			 sim_subject_def(verb->subject)->word, "name",
			 sim_hyphenated(verb->name).text, "args", args, "example", example,
			 "topology", verb_setup_needs_sip_lab(verb) ? "sip-lab" : "examples",
			 "setup", verb_setup_lines(verb));
}

static void print_table(FILE *out)
{
	const struct sim_verb *verbs;
	const size_t n = sim_verbs(&verbs);
	json_t *table = json_array();

	for (size_t i = 0; i < n; i++)
		if (verbs[i].where & (SIM_COMMAND | SIM_HERE))
			json_array_append_new(table, describe(&verbs[i]));
	json_dumpf(table, out, JSON_COMPACT);
	json_decref(table);
}

static void set_up(void)
{
	FILE *f;

	rehome_set_up();
	released_enter(released_commits[RELEASES - 1]);
	f = fopen("table.json", "we");
	ck_assert_ptr_nonnull(f);
	print_table(f);
	fclose(f);
}

/* Checks the sessions that have the text in a command line, and requires that to fail. */
static void check_fails(const char *text)
{
	released_sh("PATH=$PWD/bin:$PATH; s=0; " COMMANDS "check table.json --only '%s' "
		    "--upgrading upgrading.md >said || s=$?; [ $s = 1 ] || { cat said; false; }",
		    text);
}

static void reports(const char *text)
{
	released_sh("grep -qF '%s' said || { cat said; false; }", text);
}

START_TEST(each_command_gives_what_it_gave_in_each_release)
{
	released_sh(COMMANDS "check table.json --part %d/%d", _i + 1, PARTS);
}
END_TEST

START_TEST(the_differences_between_0_3_0_and_0_4_0_are_found)
{
	released_sh(COMMANDS "compare %s %s >said", released_commits[RELEASE_0_3_0],
		    released_commits[RELEASE_0_4_0]);
	reports("| `rehome run first.lua --host=virtual` | The file "
		"`rehome-report/first-virtual-1/cluster.db` is missing. |");
	reports("`rehome-report/first-virtual-1/virtual.txt` has only one line.");
	reports("| `rehome why 99999` | The exit status is 0 instead of 2. |");
	reports("| `rehome admin export gateway` | The columns ");
}
END_TEST

START_TEST(an_unlisted_difference_fails)
{
	static const struct {
		const char *text, *wrapper, *report;
	} changes[] = {
		{ "mutants --json", "$real \"$@\" | sed 's/\"clause\"/\"rule\"/'",
		  "`rehome mutants --json` | The key `.[].clause` is missing." },
		{ "mutants --json", "$real \"$@\" | sed -E 's/(\"seeds\": *)([0-9]+)/\\1\"\\2\"/'",
		  "The key `.[].seeds` can be a string." },
		{ "mutants --json", "$real \"$@\"; [ $1 != mutants ] || exit 3",
		  "The exit status is 3 instead of 0." },
		{ "new scenario first", "$real \"$@\"; rm -f .luarc.json",
		  "The file `.luarc.json` is missing." },
		{ "mutants --json", "$real \"$@\" | sed -E 's/\"seeds\": *[0-9]+/&.5/'",
		  "The key `.[].seeds` can be a fraction." },
		{ "--repeat 2 --tap", "$real \"$@\"; [ $1 != run ] || sed -i 1q */*/virtual.txt",
		  "The file `rehome-report/first-virtual-1/virtual.txt` has only one line." },
		{ "export partition", "$real \"$@\" | sed 1s/description/note/",
		  "`rehome admin export partition` | The column `description` is missing." },
	};
	char script[PATH_MAX + 200];

	released_sh("mkdir bin; cp \"$SOURCE\"/docs/reference/upgrading.md .");
	for (size_t i = 0; i < sizeof(changes) / sizeof(changes[0]); i++) {
		snprintf(script, sizeof(script), "#!/bin/sh\nreal='%s'\n%s\n", rehome_program,
			 changes[i].wrapper);
		rehome_write("bin/rehome", script);
		released_sh("chmod +x bin/rehome");
		check_fails(changes[i].text);
		reports(changes[i].report);
	}
}
END_TEST

START_TEST(a_removed_option_fails)
{
	released_sh("cp \"$SOURCE\"/docs/reference/upgrading.md .; "
		    "sed -i 's/\"full-bundles\"/\"whole-bundles\"/' table.json");
	check_fails("mutants --json");
	reports("| `rehome run` | The option `--full-bundles` is missing. |");
}
END_TEST

/* The row of `why 99999` is under "From 0.3.0". Users of 0.3.0 do not read earlier sections. */
START_TEST(an_upgrade_step_must_be_exact_and_in_its_section)
{
	released_sh("sed 's/^## From 0.3.0/## From 0.2.1/' \"$SOURCE\"/docs/reference/upgrading.md "
		    ">upgrading.md");
	check_fails("why 99999");
	reports("| `rehome why 99999` | The exit status is 0 instead of 2. |");
	released_sh("sed 's/is 0 instead of 2/is 1 instead of 2/' "
		    "\"$SOURCE\"/docs/reference/upgrading.md >upgrading.md");
	check_fails("why 99999");
	reports("is 0 instead of 2");
	reports("is 1 instead of 2");
}
END_TEST

#define CASE(name) SUITE_CASE_WITH(name, set_up, rehome_tear_down)

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		{ .name = "each_command_gives_what_it_gave_in_each_release",
		  .test = each_command_gives_what_it_gave_in_each_release,
		  .setup = set_up,
		  .teardown = rehome_tear_down,
		  .loop_to = PARTS },
		CASE(the_differences_between_0_3_0_and_0_4_0_are_found),
		CASE(an_unlisted_difference_fails),
		CASE(a_removed_option_fails),
		CASE(an_upgrade_step_must_be_exact_and_in_its_section),
	};

	if (argc == 2 && !strcmp(argv[1], "--print")) {
		print_table(stdout);
		return 0;
	}
	return suite_main(argc, argv, "compat/test_commands", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
