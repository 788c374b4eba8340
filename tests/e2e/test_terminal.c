/* Commands give their result first and fit a terminal, and leave data and commands to copy intact. */
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "sim/base/wrap.h"
#include "sim/verb/verb.h"
#include "tests/lib/rehome.h"
#include "tests/lib/suite.h"
#include "tests/lib/terminal.h"

static int on_terminal(const char *words)
{
	char line[PATH_MAX + 400];

	snprintf(line, sizeof(line), "'%s' %s", rehome_program, words);
	return terminal_run(line);
}

static void fits(const char *words, int status, const char *start)
{
	ck_assert_msg(on_terminal(words) == status && !strncmp(rehome_output, start, strlen(start)),
		      "%s: %.2000s", words, rehome_output);
	terminal_fits(words);
}

START_TEST(lines_break_between_words_but_not_in_commands)
{
	static const char *const rows[][2] = {
		{ "name    one two three four", "name    one two\n        three four" },
		{ "\033[1;31mfailed\033[0m one two three",
		  "\033[1;31mfailed\033[0m one two three" },
		{ "for more see 'rehome why 1001'.", "for more see\n'rehome why 1001'." },
		{ "fix    it; rehome admin add x 'a; b'; ok",
		  "fix    it;\n  rehome admin add x 'a; b';\n       ok" },
		{ "cluster rehome is ready now", "cluster rehome is\nready now" },
		{ "  sipp -sn uac -m 1 -s 1001", "  sipp -sn uac -m 1 -s 1001" },
		{ "{\"text\": \"one two three four\"}", "{\"text\": \"one two three four\"}" },
	};

	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
		char *text;
		size_t size;
		FILE *out = checked_memstream(&text, &size);

		sim_wrap_to(out, rows[i][0], 20);
		fclose(out);
		ck_assert_str_eq(text, rows[i][1]);
		free(text);
	}
}
END_TEST

START_TEST(reports_and_errors_fit_and_data_is_as_in_a_pipe)
{
	static const char *const data[] = { "admin export parameter", "admin checklist ivr --json",
					    "mutants --json", "sql 'select * from device'",
					    "process StationD --matrix" };
	const struct sim_verb *verbs;
	size_t n = sim_verbs(&verbs);

	fits("up examples", 0, "cluster rehome is ready");
	fits("admin checklist ivr", 1, "Not ready: 2 problems to fix");
	rehome_says("rehome start-app NAME --user ivr\n");
	fits("admin list parameter", 0, "SERVICE");
	rehome_says("PARAMNAME\n    PROCESSNODE");
	fits("kill ccm9", 2, "rehome: kill: there is no target");
	fits("kill ccm1", 0, "");
	fits("restart ccm1", 2, "rehome: restart: ccm1 is down; run 'rehome start ccm1'");
	fits("status", 0, "kill ccm1: ");
	rehome_says("\ntopology examples");
	fits("status --effects", 0, "kill ccm1");
	for (const struct sim_verb *v = verbs; v < verbs + n; v++)
		if (v->task == SIM_TASK_INSPECT && (v->where & SIM_COMMAND) &&
		    !(v->where & SIM_HERE)) {
			char example[300];

			sim_verb_example(v, example, sizeof(example));
			on_terminal(example);
			terminal_fits(v->name);
		}
	for (size_t i = 0; i < sizeof(data) / sizeof(data[0]); i++) {
		char *piped;

		ck_assert_int_lt(rehome_run("%s", data[i]), SIM_USAGE);
		piped = checked_strdup(rehome_output);
		on_terminal(data[i]);
		ck_assert_msg(!strcmp(piped, rehome_output), "%s: %.2000s", data[i], rehome_output);
		free(piped);
	}
}
END_TEST

START_TEST(details_are_behind_an_option)
{
	fits("explore --seeds 1", 0, "commit ");
	ck_assert(rehome_said(": 1 seed in ") && !rehome_said("ONE_PLACE"));
	fits("admin add user alice --help", 0, "There is no object type 'user'");
	fits("help down", 0, "usage: rehome down [--discard] [--directory DIR]");
	fits("explore --seeds 1 --details", 0, "commit ");
	rehome_says("\nONE_PLACE ");
	fits("clauses", 0, "");
	rehome_tells((const char *[]){ " requirements, ", "\nMGR-01 ", NULL });
	ck_assert(!rehome_said("best example"));
	fits("clauses --details", 0, "");
	rehome_says("best example");
	fits("process StationD", 0, "StationD");
	rehome_says("\nregistered\n  ");
}
END_TEST

START_TEST(status_starts_with_a_summary_and_takes_a_filter)
{
	/* The filter, what it shows, and what it hides. */
	static const char *const rows[][3] = {
		{ "1002", "STATE\nSEP000000000002 ", "SEP000000000001" },
		{ "'ctip*'", "STATE\nCTIP_6001 ", "PROGRAM" },
		{ "'route point'", "CTIRP_5000", "CTIP_6001" },
		{ "CCM2", "\nccm2:ctimanager ", "ccm1:callmanager" },
		{ "ccm2 --details", "\n\nLINK ", "CTIP_6001" },
		{ "", "5 of 5 programs ready, 7 of 7 links in service\n\nDEVICE ",
		  "out of service" },
		{ "", "\n\nLINK ", "out of service" },
	};

	rehome_until(0, "status", "\n8 of 13 devices registered");
	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
		ck_assert_int_eq(rehome_run("status %s", rows[i][0]), 0);
		rehome_says(rows[i][1]);
		ck_assert_msg(!rehome_said(rows[i][2]), "%s: %s", rows[i][0], rehome_output);
	}
	fits("status 100", 1, "rehome: status: nothing matches '100'");
	fits("status 1001 --json", 2, "rehome: status: a filter cannot be combined with --json");
	ck_assert_int_eq(rehome_run("kill ccm2:ctimanager"), 0);
	rehome_until(0, "status", "4 of 5 programs ready, 5 of 7 links in service");
	fits("status", 0, "");
	ck_assert(rehome_said("not opened") && !rehome_said("LINK"));
	ck_assert_int_eq(rehome_run("admin add phone SEP9 --dn 2001 --pool Default"), 0);
	rehome_until(0, "status 2001", "empty group");
	ck_assert_int_eq(rehome_run("kill ccm2"), 0);
	ck_assert_int_eq(rehome_run("kill ccm1"), 0);
	rehome_until(0, "status 1001", "no CallManager");
}
END_TEST

/* Runs the command in the test's own directory. */
static void fits_here(const char *words, int status)
{
	char line[2 * PATH_MAX + 400];

	snprintf(line, sizeof(line), "top=$PWD; cd '%s' && '%s' %s", rehome_place, rehome_program,
		 words);
	ck_assert_msg(terminal_run(line) == status, "%s: %.2000s", words, rehome_output);
	terminal_fits(words);
}

START_TEST(an_audit_and_its_scenario_say_what_to_do_next)
{
	fits_here("import \"$top\"/docs/examples/three-sites --database a.db", 0);
	ck_assert(rehome_said("Warnings:") && !rehome_said("UNCHANGED"));
	fits_here("audit a.db", 1);
	rehome_tells((const char *[]){ "Survives 4 of 21", "East WAN, West WAN", "then by severity",
				       "change group CMG-West \\\n", NULL });
	fits_here("run rehome-report/audit/finding-3.lua", 1);
	rehome_tells((const char *[]){ "is fixed: Group CMG-West", "DEVICE_OUT_OF_SERVICE", NULL });
	ck_assert(!rehome_said("SEP00005E005327"));
	fits_here("admin --database a.db change group CMG-West --members "
		  "west-sub.example.com,hq-sub1.example.com",
		  0);
	fits_here("run rehome-report/audit/finding-3.lua", 0);
	rehome_tells((const char *[]){ "when the scenario ended:\n", "verdict: passed\n", NULL });
	fits_here("audit a.db --brief", 1);
	rehome_tells((const char *[]){ "not checked", "block emergency calls", NULL });
	ck_assert(!rehome_said("Each application"));
}
END_TEST

START_TEST(a_wide_table_of_the_cluster_is_folded_by_columns)
{
	ck_assert_int_eq(
		rehome_run("import docs/examples/three-sites --database %s/a.db", rehome_place), 0);
	ck_assert_int_eq(rehome_run("up %s/a.db", rehome_place), 0);
	fits("status", 0, "topology");
	rehome_tells((const char *[]){ "\nPOOL ", "STATE\n    RUNS ON\n    TRUNKS\n", NULL });
	fits("status hq-sub2.example.com", 0, "");
	rehome_says("\nTRK-PSTN ");
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE(lines_break_between_words_but_not_in_commands),
		SUITE_CASE_WITH(reports_and_errors_fit_and_data_is_as_in_a_pipe, rehome_set_up,
				rehome_tear_down),
		SUITE_CASE_WITH(a_wide_table_of_the_cluster_is_folded_by_columns, rehome_set_up,
				rehome_tear_down),
		SUITE_CASE_WITH(an_audit_and_its_scenario_say_what_to_do_next, rehome_set_up,
				rehome_tear_down),
		SUITE_CASE_WITH(details_are_behind_an_option, rehome_set_up, rehome_tear_down),
		SUITE_CASE_WITH(status_starts_with_a_summary_and_takes_a_filter,
				rehome_set_up_cluster, rehome_tear_down),
	};

	return suite_main(argc, argv, "e2e/test_terminal", cases, sizeof(cases) / sizeof(cases[0]));
}
