/* `rehome drill` with real programs. The verdicts are tested in tests/cluster and tests/clients. */
#include "tests/lib/example.h"
#include "tests/lib/rehome.h"
#include "tests/lib/suite.h"

#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#define DRILL  "drill --user ivr --call 5000 --pause 1s "
#define PYTHON "python3 answer.py rehome CTIP_6001 6001"

/* Tests run in a directory with the examples and a database. */
static void set_up(void)
{
	char text[PATH_MAX];

	rehome_set_up();
	snprintf(text, sizeof(text), "%s/menu", rehome_place);
	example_compile("menu", "-lcti", text, sizeof(text));
	snprintf(text, sizeof(text),
		 "cp docs/examples/answer.py tests/compat/68d249a/cluster.db %s", rehome_place);
	ck_assert_int_eq(system(text), 0);
	ck_assert_int_eq(chdir(rehome_place), 0);
}

static void runs(int status, const char *words, const char *says)
{
	ck_assert_msg(rehome_run("%s", words) == status, "%s: %.3000s", words, rehome_output);
	rehome_says(says);
}

START_TEST(a_failed_row_is_reported_everywhere_and_its_scenario_fails_alike)
{
	runs(1,
	     "drill --user ivr --call 6001 --keys 03 --numbers 0 --pause 1s --rows c*-killed-idle "
	     "--recovery 2s --save saved --junit out.xml -- env 'A=<b>\"\\' CRM_PIN=Zq7Marked "
	     "./menu "
	     "--ctimanagers 127.250.0.2",
	     "1 recovered, 1 failed");
	rehome_says("logs in as ivr at ccm2");
	rehome_says("answer, transfer (transfer 1003)");
	rehome_says("NOT REOPENED");
	rehome_says("run the drill with --last-failed");
	rehome_says("Not checked:\n    The rows do not call 6002");
	for (char *rest = rehome_output, *line; (line = strtok_r(rest, "\n", &rest));)
		ck_assert_uint_le(strlen(line), 100);
	ck_assert(rehome_wrote("out.xml", "tests=\"3\" failures=\"1\" errors=\"0\""));
	ck_assert(rehome_wrote("out.xml", "<failure type=\"no-backup\""));
	ck_assert(rehome_wrote("out.xml", "not checked: The rows do not call 6002"));
	ck_assert(rehome_wrote("rehome-report/drill/index.html", "do not call 6002"));
	ck_assert(rehome_wrote("rehome-report/drill/index.html", "A=&lt;b&gt;"));
	ck_assert(rehome_wrote("rehome-report/drill/index.html", "CRM_PIN=***"));
	ck_assert(!rehome_wrote("out.xml", "Zq7Marked"));
	ck_assert(rehome_wrote("rehome-report/drill/index.html",
			       "href=\"ctimanager-killed-idle-real-1/report.html\""));
	ck_assert(rehome_wrote("rehome-report/drill/ctimanager-killed-idle-real-1/report.html",
			       "only tries ccm2"));
	/* The row's film, with the application and the fault. */
	ck_assert(rehome_wrote("rehome-report/drill/ctimanager-killed-idle-real-1/report.html",
			       "[\"provider\",\"app:drill\"]"));
	ck_assert(rehome_wrote("rehome-report/drill/ctimanager-killed-idle-real-1/report.html",
			       "\"state\":\"down\",\"fault\":\"kill\""));
	runs(1, "run saved --name ctimanager --host=real --allow-spawn --retry-unknown 3",
	     "only tries ccm2");
	runs(0, "drill --last-failed --list", "ctimanager-killed-idle");
	ck_assert_ptr_null(strstr(rehome_output, "callmanager"));
}
END_TEST

START_TEST(an_application_that_cannot_run_twice_passes_on_a_database_that_stays_unchanged)
{
	ck_assert_int_eq(system("cksum cluster.db* >before"), 0);
	runs(0,
	     "drill --database cluster.db --user ivr --password ivr --call 6001 --pause 1s --rows "
	     "c*-killed-ringing --json -- flock -n lock " PYTHON,
	     "\"passed\": 2");
	rehome_says("\"required_by\": \"CAL-03\"");
	runs(2, "drill --last-failed --list", "no row failed in the previous drill");
	runs(2, "drill --attach --database cluster.db --call 6001 --timeout 200ms",
	     "export REHOME_RELAY=");
	ck_assert_int_eq(system("cksum cluster.db* | cmp - before"), 0);
}
END_TEST

START_TEST(a_verdict_with_a_short_heartbeat_says_so_everywhere)
{
	runs(0,
	     "drill --user ivr --call 6001 --pause 1s --rows ctimanager-frozen-idle --heartbeat 5s "
	     "--junit out.xml -- " PYTHON,
	     "0 skipped with --heartbeat 5s in");
	rehome_says("were shorter than on");
	ck_assert(rehome_wrote("out.xml", "shortcut: --heartbeat 5s"));
	ck_assert(rehome_wrote("rehome-report/drill/index.html", "0 skipped with --heartbeat 5s"));
}
END_TEST

START_TEST(errors_say_what_is_wrong)
{
	runs(2, DRILL, "command after -- is required");
	runs(2, DRILL "--attach -- x", "--attach takes no command");
	runs(2, DRILL "--app x -- x", "--app requires --attach");
	runs(2, DRILL "--attach --cluster none", "there is no cluster 'none'");
	runs(2, DRILL "--attach three-nodes --timeout 200ms",
	     "no application of that name or user");
	rehome_says("export REHOME_PASSWORD=ivr");
	runs(2, DRILL "--rows idle,nope -- x", "no row matches 'nope'");
	runs(2, DRILL "--user ivt -- x", "there is no user 'ivt'");
	runs(2, DRILL "--database none.db -- x", "none.db");
	runs(2, DRILL "--keys 1x -- x", "--keys '1x' must be");
	runs(2, DRILL "--numbers 99 -- x", "--numbers must be 0 to");
	runs(2, DRILL "--from 4711 -- x", "4711");
	runs(2, DRILL "-- no-such-program", "no-such-program cannot be started");
	runs(2, DRILL "--database cluster.db --password no --startup 2s -- ./menu",
	     "DIRECTORY_LOGIN_FAILED");
	runs(2, DRILL "--junit out.xml -- sh -c 'echo no license; exit 4'", "exited with status 4");
	rehome_says("| no license");
	ck_assert(rehome_wrote("out.xml", "failures=\"1\" errors=\"0\" skipped=\"42\""));
}
END_TEST

/* These drills end before their healthy run, so none of their rows passes. */
#define UNFINISHED(options) DRILL options " --timeout 1ms --json -- sleep 999"

START_TEST(last_failed_combines_with_the_other_selections)
{
	runs(2, "drill --last-failed --list", "no previous drill in rehome-report");
	runs(3, UNFINISHED("--rows fallback,group-down"), "\"unknown\": 2");
	runs(3, UNFINISHED("--last-failed --rows group,full"), "\"unknown\": 1");
	runs(0, "drill --last-failed --list --shard 2/2", "fallback");
	ck_assert_ptr_null(strstr(rehome_output, "group-down"));
	runs(2, "drill --last-failed --list --random 2", "none of the selected rows failed");
	runs(3, UNFINISHED("--random 3 --seed 7 --shard 1/2 --realistic"), "\"unknown\": 2");
	runs(0, "drill --last-failed --list", "random-7 ");
	rehome_says("random-9 ");
	ck_assert_ptr_null(strstr(rehome_output, "random-8"));
	/* As release 0.5.0 wrote it. */
	rehome_write("rehome-report/drill/last-failed.json",
		     "{ \"realistic\": false, \"rows\": { \"fallback\": null } }");
	runs(0, "drill --last-failed --list", "fallback");
	rehome_write("rehome-report/drill/last-failed.json", "[");
	runs(2, "drill --last-failed --list", "cannot read");
}
END_TEST

START_TEST(an_interrupt_stops_the_clusters_and_lets_the_application_clean_up)
{
	char line[PATH_MAX + 200];
	int status;
	FILE *f;

	rehome_write("app",
		     "trap 'rm started; exit' TERM; echo ready; echo >started; sleep 999 & wait\n");
	rehome_write("out.xml", "<testsuite name=\"earlier\" tests=\"32\" failures=\"0\"/>\n");
	snprintf(line, sizeof(line),
		 "mkfifo started; echo $$; exec setsid %s " DRILL
		 "--startup 60m --junit out.xml -- sh -c 'sh app; exit'",
		 rehome_program);
	f = popen(line, "re");
	ck_assert_ptr_nonnull(fgets(line, sizeof(line), f));
	ck_assert_int_eq(system("read line <started"), 0);
	/* Meanwhile, a second drill in the same directory runs out of time. */
	runs(3, DRILL "--timeout 1ms --json -- sleep 999", "because --timeout expired");
	rehome_says("\"unknown\": 42");
	ck_assert(rehome_wrote("rehome-report/drill-job2/index.html", "--timeout expired"));
	kill(-(pid_t)strtol(line, NULL, 10), SIGINT);
	status = pclose(f);
	ck_assert(WIFSIGNALED(status) && WTERMSIG(status) == SIGINT);
	ck_assert_int_ne(access("started", F_OK), 0);
	ck_assert_int_eq(rehome_servers(), 0);
	ck_assert(rehome_wrote("out.xml", "tests=\"43\" failures=\"0\" errors=\"43\""));
	ck_assert(rehome_wrote("rehome-report/drill/index.html", "the drill was interrupted"));
	ck_assert_int_eq(access("rehome-report/drill/healthy-real-1/logs/app-drill.log", F_OK), 0);
}
END_TEST

#define CASE(t) SUITE_CASE_WITH(t, set_up, rehome_tear_down)

START_TEST(grp_10_a_missing_group_is_reported_everywhere)
{
	static const char missing[] = "which CUCM requires for SEP1 (Cisco 8841)";

	rehome_write(
		"lab.lua",
		"return { nodes = { 'a' }, groups = { g = { 'a' } }, pools = { p = 'g' },\n"
		"phones = { { 'SEP1', dn = '5000', model = 8841 }, { 'SEP2', dn = '1002' } },\n"
		"users = { ivr = { password = 'x', groups = { 'Standard CTI Enabled' }, devices = "
		"{ 'SEP1' } } } }");
	runs(2, DRILL "lab.lua --junit out.xml -- false", missing);
	ck_assert(rehome_wrote("out.xml", missing));
	ck_assert(rehome_wrote("rehome-report/drill/index.html", missing));
	runs(2, DRILL "lab.lua --json -- false", "\"user ivr is not in");
	rehome_write("login.lua",
		     "local c = cluster 'lab.lua'\nc:app('ivr', { ctimanagers = { 'a' } })\n");
	runs(0, "run login.lua", "note: user ivr is not in");
	runs(0, "up lab.lua", missing);
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		CASE(a_failed_row_is_reported_everywhere_and_its_scenario_fails_alike),
		CASE(an_application_that_cannot_run_twice_passes_on_a_database_that_stays_unchanged),
		CASE(a_verdict_with_a_short_heartbeat_says_so_everywhere),
		CASE(errors_say_what_is_wrong),
		CASE(last_failed_combines_with_the_other_selections),
		CASE(an_interrupt_stops_the_clusters_and_lets_the_application_clean_up),
		CASE(grp_10_a_missing_group_is_reported_everywhere),
	};

	return suite_main(argc, argv, "e2e/test_drill", cases, sizeof(cases) / sizeof(cases[0]));
}
