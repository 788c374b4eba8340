/* Runs of scenarios as users start them: what they leave, what they say, and how they end. */
#include "tests/lib/rehome.h"
#include "tests/lib/suite.h"

#include <fcntl.h>
#include <limits.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

static const int interrupts[] = { SIGINT, SIGTERM };

START_TEST(an_interrupted_run_ends_by_the_signal_and_leaves_neither_program_nor_directory)
{
	char report[100], directory[100];
	int status;
	pid_t pid;

	snprintf(report, sizeof(report), "%s/r", rehome_place);
	snprintf(directory, sizeof(directory), "%s/rehome", rehome_place);
	pid = fork();
	if (pid == 0) {
		const int null = open("/dev/null", O_WRONLY | O_CLOEXEC);

		dup2(null, 1);
		dup2(null, 2);
		signal(interrupts[_i], SIG_DFL);
		execl(rehome_program, rehome_program, "run", "--host=real", "--clock-rate=1",
		      "--report", report, "sim/scenarios/failover-story.lua", (char *)NULL);
		_exit(127);
	}
	for (int attempt = 0; rehome_programs("ctiapp") == 0; rehome_pause(attempt++))
		ck_assert_int_eq(waitpid(pid, &status, WNOHANG), 0);
	ck_assert_int_eq(kill(pid, interrupts[_i]), 0);
	ck_assert_int_eq(waitpid(pid, &status, 0), pid);
	ck_assert_msg(WIFSIGNALED(status) && WTERMSIG(status) == interrupts[_i], "status %x",
		      (unsigned)status);
	ck_assert_int_eq(rehome_servers() + rehome_programs("ctiapp"), 0);
	ck_assert_int_ne(access(directory, F_OK), 0);
}
END_TEST

/* The program's wrapper runs the story in virtual time, and prints an address of the console. */
static const char demo[] = "mkdir -p scripts build sim/scenarios; cp \"$ROOT\"/scripts/demo "
			   "\"$ROOT\"/scripts/usage scripts\n"
			   "ln -s /bin/true scripts/setup; ln -s /bin/true scripts/build\n"
			   "ln -s \"$ROOT\"/sim/topologies \"$ROOT\"/sim/applications sim\n"
			   "story=sim/scenarios/failover-story.lua; cp \"$ROOT/$story\" $story\n"
			   "cat >build/rehome <<EOF\n#!/bin/bash\n"
			   "[ \\$1 = console ] && exec echo console at http://127.0.0.1:40000/\n"
			   "exec '$program' \"\\${@/--host=real/--no-report}\"\nEOF\n"
			   "chmod +x build/rehome; unset B\n";

START_TEST(the_demo_is_short_and_claims_only_what_has_passed)
{
	setenv("ROOT", getcwd((char[PATH_MAX]){ 0 }, PATH_MAX), 1);
	rehome_script(demo, "scripts/demo >said\n"
			    "test $(wc -l <said) -lt 50; test $(wc -L <said) -le 80\n"
			    "test $(tail -n 3 said | grep -c '^  build/rehome ') = 3\n"
			    "scripts/demo --checks >said; grep -q '^  seen .* APF-03 ' said\n"
			    "sed -i '/^c:kill(.ccm1., .callmanager.)/d' $story\n"
			    "status=0; scripts/demo >said 2>&1 || status=$?; test $status = 1\n"
			    "test $(grep -c 'OK: ' said) = 1; tail -n 1 said | grep FAILED\n");
}
END_TEST

static const char two_scenarios[] =
	"mkdir s; cluster='local c = cluster \"three-nodes\"'\n"
	"talk() { echo \"$cluster c:kill '$1' advance '9s' c:talk('1001', '1002')\"; }\n"
	"talk ccm1 >s/a.lua; talk ccm3 >s/b.lua\n";

START_TEST(a_challenge_adds_notes)
{
	rehome_script(two_scenarios,
		      "\"$program\" run s --challenge --junit j.xml >said\n"
		      "grep 'a.lua.*depends on 1 of 1 fault' said\n"
		      "grep \"b.lua:1: note: this test also passes without 'kill ccm3'\" said\n"
		      "grep -q 'also passes without' j.xml\n");
}
END_TEST

START_TEST(a_passed_run_keeps_all_files_unless_small_bundles_are_requested)
{
	rehome_script(two_scenarios,
		      "b=rehome-report/a-virtual-1\n"
		      "whole() { for f in cluster.db virtual.rec events.txt alarms.log; do\n"
		      "  test -s $b/$f; done; grep -q StationRegister $b/virtual.txt\n"
		      "  test ! -e $b/omitted.log; test $(cat $b/* | wc -c) -gt 1000000; }\n"
		      "\"$program\" run s/a.lua; whole\n"
		      "\"$program\" run s/a.lua --small-bundles; test ! -e $b/cluster.db\n"
		      "test $(cat $b/* | wc -c) -lt 1000000\n"
		      "grep -q database $b/omitted.log; \"$program\" replay $b\n"
		      "\"$program\" run s/a.lua --small-bundles --full-bundles; whole\n");
}
END_TEST

START_TEST(watch_reruns_the_file_that_was_saved_and_outlasts_an_error)
{
	rehome_script(
		two_scenarios,
		"rounds() { until [ $(grep -c Watching said) = $1 ]; do kill -0 $!; sleep "
		"0.1; done; }\n"
		": >said; \"$program\" run s --watch --no-report >>said 2>&1 &\n"
		"trap 'kill $!' EXIT; rounds 1\n"
		"echo \"$cluster c:kil()\" >new; mv new s/b.lua; rounds 2; grep "
		"'b.lua:1.*kil' said\n"
		"talk ccm1:callmanager >new; mv new s/c.lua; rounds 3\n"
		"talk ccm2 >new; mv new s/b.lua; rounds 4; grep 'kill ccm2' said\n"
		"grep 'kill ccm1:callmanager' said; test $(grep -c 'kill ccm1: ' said) = 1\n");
}
END_TEST

static const struct {
	const char *text;
	const char *what; /* at line 2 */
} wrong_scenarios[] = {
	{ "c:kill('ccm9', 'callmanager')", "ccm9" },
	{ "c:phone 'SEP0000000000FF'", "SEP0000000000FF" },
	{ "c:explode 'ccm1'", "explode" },
	{ "c:kill('ccm1', , 'x')", "unexpected symbol" },
};

START_TEST(a_wrong_scenario_is_told_with_file_and_line_and_starts_nothing)
{
	static const char *const hosts[] = { "real", "virtual" };
	/* Lua's own errors have no room for such a path. */
	static const char name[] = "wrong-in-a-place-with-a-name-as-long-as-those-of-pipelines.lua";
	char text[300], line[200];

	snprintf(text, sizeof(text), "local c = cluster 'three-nodes'\n%s\n",
		 wrong_scenarios[_i].text);
	rehome_write(name, text);
	snprintf(line, sizeof(line), "%s/%s:2:", rehome_place, name);
	for (size_t i = 0; i < 2; i++) {
		ck_assert_int_eq(rehome_run("run %s/%s --host=%s --retry-unknown 3 --report %s/r",
					    rehome_place, name, hosts[i], rehome_place),
				 2);
		rehome_says(line);
		rehome_says(wrong_scenarios[_i].what);
		ck_assert_int_eq(rehome_programs("callmanager") + rehome_programs("phones"), 0);
	}
}
END_TEST

START_TEST(a_mistake_that_only_the_run_finds_is_told_without_records_of_programs)
{
	rehome_write("runs.lua", "local c = cluster 'three-nodes'\nc:start 'ccm1:callmanager'\n");
	ck_assert_int_eq(rehome_run("run %s/runs.lua --no-report", rehome_place), 2);
	rehome_says("runs.lua:2: ccm1:callmanager runs already");
	rehome_says("7 of 7 programs are ready");
	ck_assert(!rehome_said("last event log entries"));
}
END_TEST

START_TEST(a_scenario_that_expects_nothing_passes_and_it_is_said)
{
	rehome_write("nothing.lua", "\xef\xbb\xbflocal c = cluster 'three-nodes' c:kill 'ccm1'\n");
	ck_assert_msg(rehome_run("run %s/nothing.lua --report %s/r", rehome_place, rehome_place) ==
			      0,
		      "%s", rehome_output);
	rehome_says("verdict: passed  (the scenario has no expectations");
	rehome_write("asserts.lua", "local c = cluster 'three-nodes'\n"
				    "assert(seen(c, 'SDLLinkOOS') == 0)\n");
	ck_assert_int_eq(rehome_run("run %s/asserts.lua --no-report", rehome_place), 0);
	ck_assert_ptr_null(strstr(rehome_output, "the scenario has no expectations"));
	rehome_write("rests.lua", "local c = cluster 'three-nodes'\nc:rest()\n");
	ck_assert_int_eq(rehome_run("run %s/rests.lua --no-report", rehome_place), 0);
	ck_assert_ptr_null(strstr(rehome_output, "the scenario has no expectations"));
	ck_assert_int_eq(rehome_run("run sim/scenarios/first.lua --report %s/r", rehome_place), 0);
	ck_assert_ptr_null(strstr(rehome_output, "the scenario has no expectations"));
}
END_TEST

/* Both ways: struck by the harness, and by the program itself. */
START_TEST(a_fault_that_never_struck_fails_the_run)
{
	static const char *const faults[] = { "cut ccm3 ccm2", "kill ccm3:ctimanager" };
	static const char *const hosts[] = { "real", "virtual" };
	char text[600];

	for (size_t i = 0; i < 4; i++) {
		snprintf(text, sizeof(text),
			 "local c = cluster 'three-nodes'\n"
			 "c:at('ccm3:ctimanager', 'CtiDeviceOpenDeviceRes', '%s')\n"
			 "local ivr = c:app('ivr', { user = 'ivr', ctimanagers = { 'ccm1' } })\n"
			 "expect(ivr, 'ProviderInService', within '60s')\n",
			 faults[i % 2]);
		rehome_write("waits.lua", text);
		ck_assert_msg(
			rehome_run("run %s/waits.lua --host=%s --retry-unknown 3 --report %s/r",
				   rehome_place, hosts[i / 2], rehome_place) == 1,
			"%s", rehome_output);
		rehome_says("verdict: failed  (a fault was never injected: ccm3:ctimanager did not "
			    "come to CtiDeviceOpenDeviceRes)");
	}
	rehome_write("waits.lua",
		     "local c = cluster 'three-nodes'\n"
		     "c:crash_at('ccm3:ctimanager', 'CtiDeviceOpenDeviceRes', { nth = 2 })\n");
	ck_assert_int_eq(rehome_run("run %s/waits.lua --no-report", rehome_place), 1);
	rehome_says("did not come to CtiDeviceOpenDeviceRes number 2)");
	for (size_t i = 0; i < 2; i++) {
		ck_assert_int_eq(rehome_run("run sim/scenarios/dies-at-a-signal.lua --host=%s "
					    "--retry-unknown 3 "
					    "--report %s/r",
					    hosts[i], rehome_place),
				 0);
		ck_assert_ptr_null(strstr(rehome_output, "was never injected"));
	}
}
END_TEST

START_TEST(a_scenario_passes_on_both_hosts_and_a_seed_repeats_its_trace)
{
	char hash[64];
	char *at;

	ck_assert_msg(rehome_run("run sim/scenarios/kill-callmanager.lua --seed 5 --report %s/r",
				 rehome_place) == 0,
		      "%s", rehome_output);
	rehome_says("verdict: passed");
	at = strstr(rehome_output, "trace hash: ");
	ck_assert_ptr_nonnull(at);
	snprintf(hash, sizeof(hash), "%.28s", at);
	ck_assert_int_eq(rehome_run("run sim/scenarios/kill-callmanager.lua --seed 5 --report %s/r",
				    rehome_place),
			 0);
	rehome_says(hash);
	ck_assert_msg(rehome_run("run sim/scenarios/kill-callmanager.lua --host=real "
				 "--retry-unknown 3 --report %s/r",
				 rehome_place) == 0,
		      "%s", rehome_output);
	rehome_says("verdict: passed");
}
END_TEST

/* What a slow machine is given besides its second is at most 21 s, and what programs wait for a processor
 * meanwhile. */
START_TEST(what_came_too_late_after_an_event_does_not_pass_on_the_real_host_either)
{
	int status;

	rehome_write(
		"late.lua",
		"local c = cluster 'three-nodes'\n"
		"local a, b = c:phone 'SEP000000000001', c:phone 'SEP000000000002'\n"
		"a:call '1002'\n"
		"local rings = expect(b, 'StationCallState', { state = 'RingIn' }, within '60s')\n"
		"advance '24s'\n"
		"b:answer()\n"
		"expect(b, 'StationCallState', { state = 'Connected' }, within '60s')\n"
		"expect(b, 'StationCallState', { state = 'Connected' }, after(rings), within "
		"'1s')\n");
	status = rehome_run("run %s/late.lua --host=real --no-report", rehome_place);
	/* Unknown on a machine that is overloaded. */
	ck_assert_msg(status == 1 || status == 3, "status %d", status);
	rehome_says("arrived too late: SEP000000000002: StationCallState");
}
END_TEST

static const char *const absences[] = {
	"never(a, 'StationRegisterAck', within '1s', from(m))",
	"assert(seen(a, 'StationRegisterAck', from(m)) == 0)",
	"always(function() return seen(a, 'StationRegisterAck', from(m)) == 0 end, within '1s')",
};

/* The programs write their smallest logs several times over while the scenario does not look. */
START_TEST(checks_see_every_event_although_the_event_logs_wrap)
{
	rehome_write(
		"big.lua",
		"local c = cluster [[ return { nodes = { 'a', 'b' }, groups = { g = { 'a', 'b' } "
		"},\n"
		"pools = { p = 'g' }, phones = { { 'SEP10000', count = 1000, dn = '10000' } } } "
		"]]\n"
		"local phones, m = c:phones(), mark()\n"
		"c:kill 'a'\n"
		"phones:wait_for_node 'b'\n"
		"for i = 1, #phones, 50 do\n"
		"  assert(seen(phones[i], 'StationRegisterAck', { node = 'b' }, from(m)) == 1)\n"
		"end\n");
	rehome_script("",
		      "for host in virtual real; do\n"
		      "  \"$program\" run big.lua --record-size 1 --host=$host --report r >out\n"
		      "  grep -q 'kill a: 1000 phones moved to b' out\n"
		      "  test $(grep -c 'events are missing' r/big-$host-1/events.txt) = 0\n"
		      "done\n");
}
END_TEST

START_TEST(an_event_that_the_log_has_overwritten_still_violates_a_check)
{
	char text[500];

	snprintf(text, sizeof(text),
		 "local c = cluster 'three-nodes'\n"
		 "local a = c:phone 'SEP000000000001'\n"
		 "local m = mark()\n"
		 "c:kill('ccm1', 'callmanager')\n"
		 "advance '200m'\n%s\n",
		 absences[_i]);
	rehome_write("lost.lua", text);
	ck_assert_int_eq(rehome_run("run %s/lost.lua --no-report --record-size 1", rehome_place),
			 1);
	rehome_says("lost.lua:6: ");
}
END_TEST

START_TEST(the_invariants_are_checked_on_the_whole_run_however_long_it_is)
{
	rehome_write("long.lua", "local c = cluster 'three-nodes'\n"
				 "c:talk('1001', '1002')\n"
				 "c:kill 'ccm1' advance '20m' c:rest()\n");
	ck_assert_msg(rehome_run("run %s/long.lua --no-report --record-size 1", rehome_place) == 0,
		      "%.2000s", rehome_output);
}
END_TEST

START_TEST(how_a_run_is_looked_at_changes_nothing_of_it)
{
	const char *scenario = "run sim/scenarios/basic-call.lua --seed 9";
	char hash[64], path[100];
	char *at;

	ck_assert_int_eq(rehome_run("%s --report %s/r", scenario, rehome_place), 0);
	at = strstr(rehome_output, "trace hash: ");
	ck_assert_ptr_nonnull(at);
	snprintf(hash, sizeof(hash), "%.28s", at);
	ck_assert_int_eq(rehome_run("%s --no-report --record-size 1", scenario), 0);
	rehome_says(hash);
	ck_assert_int_eq(rehome_run("%s --no-report --record-size 200 --trace %s/t.txt", scenario,
				    rehome_place),
			 0);
	rehome_says(hash);
	ck_assert_int_eq(rehome_run("%s --report %s/r --trace %s/t.txt", scenario, rehome_place,
				    rehome_place),
			 0);
	rehome_says(hash);
	snprintf(path, sizeof(path), "%s/t.txt", rehome_place);
	ck_assert_int_eq(access(path, F_OK), 0);
}
END_TEST

START_TEST(ways_to_look_at_a_run_that_do_not_go_together_are_refused)
{
	static const char *const wrong[][2] = {
		{ "--report r --no-report", "cannot be used together" },
		{ "--host=real --trace t.txt", "--trace requires --host=virtual" },
		{ "--host=real --trace t.txt", "--trace requires --host=virtual" },
		{ "--record-size 0", "--record-size must be 1 to 1024" },
		{ "--record-size 1025", "--record-size must be 1 to 1024" },
		{ "--trace /dev/null/t.txt", "Not a directory" },
	};

	for (size_t i = 0; i < sizeof(wrong) / sizeof(wrong[0]); i++) {
		ck_assert_int_eq(rehome_run("run sim/scenarios/basic-call.lua %s", wrong[i][0]), 2);
		rehome_says(wrong[i][1]);
	}
}
END_TEST

START_TEST(a_run_leaves_its_bundle_and_junit)
{
	static const char *const files[] = { "scenario.lua", "topology.lua", "run.json",
					     "events.txt",   "virtual.rec",  "virtual.txt",
					     "cluster.db",   "alarms.log",   "report.html" };
	char path[200];

	ck_assert_msg(rehome_run("run sim/scenarios/basic-call.lua --report %s/r "
				 "--junit %s/j.xml",
				 rehome_place, rehome_place) == 0,
		      "%s", rehome_output);
	for (size_t i = 0; i < sizeof(files) / sizeof(files[0]); i++) {
		snprintf(path, sizeof(path), "%s/r/basic-call-virtual-1/%s", rehome_place,
			 files[i]);
		ck_assert_msg(access(path, F_OK) == 0, "%s is missing", path);
	}
	snprintf(path, sizeof(path), "%s/j.xml", rehome_place);
	ck_assert_int_eq(access(path, F_OK), 0);
	/* Its record is shown as those of a running cluster are. */
	ck_assert_int_eq(rehome_run("trace %s/r/basic-call-virtual-1/virtual.rec", rehome_place),
			 0);
	rehome_says("CcSetupReq");
	rehome_says("|10:00:00.");
	ck_assert_int_eq(rehome_run("trace %s/none.rec", rehome_place), 3);
	rehome_says("No such file");
}
END_TEST

#define CASE(t) SUITE_CASE_WITH(t, rehome_set_up, rehome_tear_down)

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		{ .name = "an_interrupted_run_ends_by_the_signal_and_leaves_neither_program_nor_"
			  "directory",
		  .test = an_interrupted_run_ends_by_the_signal_and_leaves_neither_program_nor_directory,
		  .setup = rehome_set_up,
		  .teardown = rehome_tear_down,
		  .loop_to = 2 },
		{ .name = "a_wrong_scenario_is_told_with_file_and_line_and_starts_nothing",
		  .test = a_wrong_scenario_is_told_with_file_and_line_and_starts_nothing,
		  .setup = rehome_set_up,
		  .teardown = rehome_tear_down,
		  .loop_to = sizeof(wrong_scenarios) / sizeof(wrong_scenarios[0]) },
		CASE(a_challenge_adds_notes),
		CASE(a_passed_run_keeps_all_files_unless_small_bundles_are_requested),
		CASE(watch_reruns_the_file_that_was_saved_and_outlasts_an_error),
		CASE(a_mistake_that_only_the_run_finds_is_told_without_records_of_programs),
		CASE(a_scenario_that_expects_nothing_passes_and_it_is_said),
		CASE(checks_see_every_event_although_the_event_logs_wrap),
		CASE(the_invariants_are_checked_on_the_whole_run_however_long_it_is),
		CASE(a_fault_that_never_struck_fails_the_run),
		CASE(a_scenario_passes_on_both_hosts_and_a_seed_repeats_its_trace),
		CASE(what_came_too_late_after_an_event_does_not_pass_on_the_real_host_either),
		{ .name = "an_event_that_the_log_has_overwritten_still_violates_a_check",
		  .test = an_event_that_the_log_has_overwritten_still_violates_a_check,
		  .stress = true,
		  .setup = rehome_set_up,
		  .teardown = rehome_tear_down,
		  .loop_to = sizeof(absences) / sizeof(absences[0]) },
		CASE(how_a_run_is_looked_at_changes_nothing_of_it),
		CASE(ways_to_look_at_a_run_that_do_not_go_together_are_refused),
		CASE(a_run_leaves_its_bundle_and_junit),
		CASE(the_demo_is_short_and_claims_only_what_has_passed),
	};

	return suite_main(argc, argv, "e2e/test_run", cases, sizeof(cases) / sizeof(cases[0]));
}
