/* Completion and manual pages: made from the tables, and good for the programs that read them. */
#include "tests/lib/rehome.h"
#include "tests/lib/suite.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

static char file[200];

static void set_up(void)
{
	const char *build = getenv("REHOME_BUILD");
	static char path[2 * PATH_MAX], full[PATH_MAX];

	rehome_set_up();
	snprintf(file, sizeof(file), "%s/t.db", rehome_place);
	ck_assert_int_eq(rehome_here("admin create %s --topology three-nodes", file), 0);
	ck_assert_ptr_nonnull(realpath(build ? build : "build", full));
	setenv("B", full, 1);
	setenv("F", file, 1);
	snprintf(path, sizeof(path), "%s:%s", full, getenv("PATH"));
	setenv("PATH", path, 1);
}

/* What may follow, each candidate on a line, and what must not be among them. */
static const struct {
	const char *words, *has, *has_not;
} lines[] = {
	{ "''", "up\n", "set_group2" },
	{ "help --a", "--all\n", "admin" },
	{ "ad", "admin\n", "up\n" },
	{ "explore --s", "--seeds\n", "--jobs" },
	{ "run --host ''", "virtual\n", "--seed" },
	{ "--cluster other up --n", "--nodes\n", "--speed" },
	{ "phone SEP000000000001 di", "dial\n", "answer" },
	{ "up two", "two-groups\n", "three-nodes" },
	{ "new scenario first --topology ''", "three-nodes\n", ".lua" },
	{ "admin create new.db --topology ''", "three-nodes\n", ".lua" },
	{ "lesson 01", "01-callmanager-dies\n", "02-rehome" },
	{ "run --mutant rehome-during", "rehome-during-call\n", "--" },
	{ "explore --mutant nothing-preserved,rehome-during",
	  "nothing-preserved,rehome-during-call\n", "--" },
	{ "app ivr open --media s", "static\n", "none" },
	{ "admin ''", "checklist\n", "phone" },
	{ "admin add route", "routepoint\nroutepattern\n", "phone" },
	{ "admin add dev", "devicepool\n", "device\n" },
	{ "admin add port P1 --c", "--count\n", "--dn" },
	{ "admin change port P1 --d", "--device-css\n", "--dn" },
	{ "admin add phone SEP9 --de", "--device-css\n", "--lines" },
	{ "admin add phone SEP9 --allowcticontrolflag ''", "t\nf\n", "--json" },
	{ "admin --database $F show phone SEP", "SEP000000000008\n", "CTIP" },
	{ "admin --database $F add phone SEP9 --devicepool ''", "devices\n", "ccm1" },
	{ "admin --database $F checklist ''", "ivr\n", "ccm1" },
	{ "admin --json list ''", "phone\n", "checklist" },
	{ "admin --database $F list phone --columns name,tk", "name,tkmodel\n", "SEP" },
	{ "admin --database $F list phone --columns ''", "fkdevicepool\n", "SEP" },
	{ "admin --database $F add membership ivr --dirgroup ''", "", "SEP" },
	{ "admin --database $F add group some --members ccm1,", "ccm1,ccm2\n",
	  "EnterpriseWideData" },
	{ "admin --database $F add phone SEP9 --model ''", "Cisco 7960\n", "SEP" },
	{ "admin --database $F change parameter ''", "Cisco CTIManager\n",
	  "Cisco CTIManager\nCisco CTIManager\n" },
	{ "admin --database $F change parameter 'Cisco CTIManager' Max",
	  "Maximum Devices Per Node\n", "Maximum Ad Hoc Conference" },
	{ "admin --database $F add parameter ctimanager Max", "Maximum Devices Per Node\n",
	  "Maximum Ad Hoc Conference" },
	{ "admin --database $F change service ccm1 ''", "Cisco CTIManager\n", "ccm1" },
};

/* Names of what a running cluster has, for every kind of argument. */
static const char *const named[][2] = {
	{ "join_group iv", "ivr\n" },
	{ "join_group ivr Sta", "Standard CTI Enabled\n" },
	{ "reset --group de", "devices\n" },
	{ "set_pool de", "devices\n" },
	{ "set_pool devices D", "Default\n" },
	{ "set_device CTIP_6001 --pool de", "devices\n" },
	{ "set_group devices ccm2,cc", "ccm2,ccm1\n" },
	{ "set_line CTIP_6001 --cfa 10", "1002\n" },
	{ "start-app iv", "ivr\n" },
	{ "trace cc", "ccm1:callmanager\n" },
	{ "kill app:", "app:ivr\n" },
	{ "shell --node cc", "ccm2\n" },
	{ "why CTIP", "CTIP_6001\n" },
	{ "why --cluster rehome CTIP", "CTIP_6001\n" },
	{ "set_device --pool=devices CTIP", "CTIP_6001\n" },
	{ "admin show userkey iv", "ivr\n" },
	{ "admin remove nodekey ccm", "ccm3\n" },
	{ "crash_at ccm1 CcSetup", "CcSetupReq\n" },
};

START_TEST(arguments_of_verbs_are_names_of_the_running_cluster)
{
	ck_assert_int_eq(rehome_run("up three-nodes"), 0);
	for (size_t i = 0; i < sizeof(named) / sizeof(named[0]); i++) {
		ck_assert_int_eq(rehome_here("completion words %s", named[i][0]), 0);
		rehome_says(named[i][1]);
	}
	ck_assert_int_eq(rehome_here("completion words why --cluster ''"), 0);
	ck_assert_str_eq(rehome_output, "");
}
END_TEST

START_TEST(numbers_to_dial_are_neither_patterns_nor_with_a_partition)
{
	ck_assert_int_eq(rehome_run("up three-nodes"), 0);
	ck_assert_int_eq(rehome_run("admin add partition Internal"), 0);
	ck_assert_int_eq(rehome_run("admin add number 7701/Internal"), 0);
	ck_assert_int_eq(rehome_run("admin add translation 77.!/Internal"), 0);
	ck_assert_int_eq(rehome_run("admin add translation 770X"), 0);
	ck_assert_int_eq(rehome_here("completion words set_line CTIP_6001 --cfa 77"), 0);
	ck_assert_str_eq(rehome_output, "7701\n");
}
END_TEST

START_TEST(what_may_follow_is_told_from_the_tables_and_the_database)
{
	char words[300];
	const char *at = strstr(lines[_i].words, "$F");

	if (at)
		snprintf(words, sizeof(words), "%.*s%s%s", (int)(at - lines[_i].words),
			 lines[_i].words, file, at + 2);
	else
		snprintf(words, sizeof(words), "%s", lines[_i].words);
	ck_assert_int_eq(rehome_here("completion words %s", words), 0);
	rehome_says(lines[_i].has);
	ck_assert_msg(!strstr(rehome_output, lines[_i].has_not), "%s", rehome_output);
}
END_TEST

/* Runs a shell command; its output goes to rehome_output. */
static int shell(const char *command)
{
	FILE *f = popen(command, "r");
	size_t n = fread(rehome_output, 1, 10000, f);

	rehome_output[n] = '\0';
	return WEXITSTATUS(pclose(f));
}

START_TEST(bash_completes_with_the_script)
{
	ck_assert_msg(shell("bash -c 'source <(rehome completion bash); COMP_WORDS=(rehome admin "
			    "--database $F show phone SEP00000000000); COMP_CWORD=6; _rehome; "
			    "printf \"%s\\n\" \"${COMPREPLY[@]}\"' 2>&1") == 0,
		      "%s", rehome_output);
	rehome_says("SEP000000000001\n");
	rehome_says("SEP000000000008\n");
	ck_assert_msg(shell("bash -c 'source <(rehome completion bash); COMP_WORDS=(rehome admin "
			    "--database $F change parameter \"\\\"Cisco CTIManager\\\"\" "
			    "\"\\\"Maximum F\"); COMP_CWORD=7; _rehome; "
			    "printf \"%s\\n\" \"${COMPREPLY[@]}\"' 2>&1") == 0,
		      "%s", rehome_output);
	ck_assert_str_eq(rehome_output, "Maximum Failed Logins\n");
	ck_assert_int_eq(shell("bash -c 'source <(rehome completion bash); complete -p rehome' "
			       "2>&1"),
			 0);
	rehome_says("-F _rehome rehome");
	ck_assert_int_eq(rehome_run("completion fish"), 2);
	rehome_says("other shells are not supported");
}
END_TEST

START_TEST(manual_pages_have_every_verb_and_kind_and_no_complaint_of_groff)
{
	ck_assert_int_eq(shell("ls $B/man/rehome.1 $B/man/callmanager.1 $B/man/ctimanager.1 "
			       "$B/man/phones.1 $B/man/ctiapp.1 2>&1"),
			 0);
	if (shell("command -v groff") == 0) {
		ck_assert_int_eq(shell("groff -man -ww -z -Tutf8 $B/man/*.1 2>&1"), 0);
		ck_assert_str_eq(rehome_output, "");
	}
	ck_assert_int_eq(shell("grep -c '^.B checklist USER' $B/man/rehome.1"), 0);
	ck_assert_int_eq(shell("grep -c '^.B routepoint NAME' $B/man/rehome.1"), 0);
	ck_assert_int_eq(shell("grep -c 'ctimanagers' $B/man/ctiapp.1"), 0);
}
END_TEST

int main(int argc, char **argv)
{
#define CASE(t) SUITE_CASE_WITH(t, set_up, rehome_tear_down)
	struct suite_case cases[] = {
		CASE(what_may_follow_is_told_from_the_tables_and_the_database),
		CASE(arguments_of_verbs_are_names_of_the_running_cluster),
		CASE(numbers_to_dial_are_neither_patterns_nor_with_a_partition),
		CASE(bash_completes_with_the_script),
		CASE(manual_pages_have_every_verb_and_kind_and_no_complaint_of_groff),
	};

	cases[0].loop_to = (int)(sizeof(lines) / sizeof(lines[0]));
	return suite_main(argc, argv, "e2e/test_completion", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
