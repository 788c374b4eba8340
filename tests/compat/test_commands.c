/* Each command gives scripts what it gave in the last release; see commands.py.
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

	released_set_up();
	f = fopen("table.json", "we");
	ck_assert_ptr_nonnull(f);
	print_table(f);
	fclose(f);
}

/* Checks the command lines that have the text, with the local upgrading.md and wrapper, if any. */
static void check_exits(int status, const char *text)
{
	released_sh("PATH=$PWD/bin:$PATH; touch upgrading.md; s=0; " COMMANDS
		    "check table.json --only '%s' --upgrading upgrading.md >said || s=$?; "
		    "[ $s = %d ] || { cat said; false; }",
		    text, status);
}

/* Replaces rehome by a shell script, in which $real is the program. */
static void wrap_rehome(const char *lines)
{
	char script[PATH_MAX + 200];

	snprintf(script, sizeof(script), "#!/bin/sh\nreal='%s'\n%s\n", rehome_program, lines);
	released_sh("mkdir -p bin");
	rehome_write("bin/rehome", script);
	released_sh("chmod +x bin/rehome");
}

static void reports(const char *text)
{
	released_sh("grep -qF '%s' said || { cat said; false; }", text);
}

START_TEST(each_command_gives_what_it_gave_in_the_last_release)
{
	released_sh(COMMANDS "check table.json --part %d/%d", _i + 1, PARTS);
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
		{ "export partition", "$real \"$@\" | sed 1s/description/note,\\&/",
		  "The column `note` is inserted before `description`." },
	};

	for (size_t i = 0; i < sizeof(changes) / sizeof(changes[0]); i++) {
		wrap_rehome(changes[i].wrapper);
		check_exits(1, changes[i].text);
		reports(changes[i].report);
	}
}
END_TEST

START_TEST(a_removed_option_fails)
{
	released_sh("sed -i 's/\"full-bundles\"/\"whole-bundles\"/' table.json");
	check_exits(1, "mutants --json");
	reports("| `rehome run` | The option `--full-bundles` is missing. |");
}
END_TEST

/* Writes an upgrading.md that lists one exit status of `rehome mutants --json`. */
static void list_status(const char *version, int status)
{
	char page[300];

	snprintf(page, sizeof(page),
		 "# Upgrading\n\n## From %s\n\n| Command | Difference | Then |\n| --- | --- | --- "
		 "|\n"
		 "| `rehome mutants --json` | The exit status is %d instead of 0. | Accept it. |\n",
		 version, status);
	rehome_write("upgrading.md", page);
}

START_TEST(an_upgrade_step_must_be_exact_and_in_its_section)
{
	wrap_rehome("$real \"$@\"; [ $1 != mutants ] || exit 3");
	list_status("0.5.0", 3);
	check_exits(0, "mutants --json");
	list_status("0.4.0", 3);
	check_exits(1, "mutants --json");
	reports("The exit status is 3 instead of 0.");
	list_status("0.5.0", 4);
	check_exits(1, "mutants --json");
	reports("is 3 instead of 0");
	reports("are not true");
	reports("is 4 instead of 0");
}
END_TEST

#define CASE(name) SUITE_CASE_WITH(name, set_up, rehome_tear_down)

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		{ .name = "each_command_gives_what_it_gave_in_the_last_release",
		  .test = each_command_gives_what_it_gave_in_the_last_release,
		  .setup = set_up,
		  .teardown = rehome_tear_down,
		  .loop_to = PARTS },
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
