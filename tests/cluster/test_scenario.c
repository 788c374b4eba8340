/* Scenarios: what is refused before anything runs, and what expectations see. */
#include "tests/lib/scenario.h"
#include "tests/lib/suite.h"

#include <string.h>

START_TEST(what_cannot_be_is_refused_with_file_and_line_before_anything_starts)
{
	scenario_refused("local x = \n\n", 3, "unexpected symbol");
	scenario_refused("\ncluster \"nowhere\"", 2, "nowhere");
	scenario_refused("cluster { nodes = { \"a\" } }", 1,
			 "write the name of a topology, its path");
	scenario_refused("cluster [[ return { nodes = { \"a\" }, node = 1 } ]]", 1,
			 "no field 'node'");
	scenario_refused(CLUSTER "c:kill \"ccm9\"", 2, "ccm9");
	scenario_refused(CLUSTER "c:explode \"ccm1\"", 2, "the cluster has no command 'explode'");
	scenario_refused(CLUSTER "c:app(\"ivr\", { ctimanagers = { \"ccm1\" } }):opn()", 2,
			 ": an application has no command 'opn'");
	scenario_refused(CLUSTER "\nc:phone \"SEP9\"", 3, "no phone 'SEP9'");
	scenario_refused(CLUSTER "c:phone \"CTIRP_5000\"", 2, "no phone");
	scenario_refused(PHONES "a:call \"x\"", 3, "not a number to dial");
	scenario_refused(PHONES "c:app('ivr', { kind = 'x' })", 3,
			 ": there is no application type 'x'");
	scenario_refused(PHONES "a:call()", 3, "missing");
	scenario_refused(CLUSTER "c:app(\"x\", { user = \"nobody\", ctimanagers = { \"ccm1\" } })",
			 2, "no user 'nobody'");
	scenario_refused(CLUSTER "c:app(\"x\", { user = \"ivr\", ctimanagers = { \"ccm7\" } })", 2,
			 "no node 'ccm7'");
	scenario_refused(CLUSTER CLUSTER, 2, "one cluster");
	scenario_refused("restart(1)", 1, "no 'restart'");
}
END_TEST

START_TEST(a_mistake_is_shown_as_a_compiler_shows_it_with_what_was_meant)
{
	scenario_refused(CLUSTER "c:kil(\"ccm1\")", 2,
			 "did you mean 'kill'?\n"
			 "    2 | c:kil(\"ccm1\")\n"
			 "      |   ^^^");
	scenario_refused(CLUSTER "c:kill(\"ccm11\", \"callmanager\")", 2,
			 "did you mean 'ccm1'?\n"
			 "    2 | c:kill(\"ccm11\", \"callmanager\")\n"
			 "      |        ^^^^^^^");
	/* In a statement of several lines, at its own. */
	scenario_refused(PHONES "expect(a, sequence {\n"
				"\t{ \"StationCallState\", state = \"RingIn\" },\n"
				"\t{ \"StationCallStat\", state = \"Connected\" },\n"
				"}, within \"2s\")",
			 5,
			 "did you mean 'StationCallState'?\n"
			 "    5 | \t{ \"StationCallStat\", state = \"Connected\" },\n"
			 "      | \t  ^^^^^^^^^^^^^^^^^");
	/* Where the word was given, however far away. */
	scenario_refused(CLUSTER "local function strike(node)\n  c:kill(node)\nend\n"
				 "strike \"ccm9\"",
			 5, "    5 | strike \"ccm9\"\n      |        ^^^^^^");
	scenario_refused("local x = = 3", 1, "    1 | local x = = 3\n      |           ^");
	scenario_refused(PHONES "expect(a, \"StationCallState\", { line = 1 }, within = \"1s\")", 3,
			 "within = \"1s\")\n"
			 "      |                                                    ^");
	scenario_refused(PHONES "a:call 1002", 3,
			 "near '1002'; a numeric argument needs parentheses\n");
	scenario_refused("local q = nil\nq.x = 1", 2, "    2 | q.x = 1\n      | ^");
	scenario_refused("expct()", 1, "did you mean 'expect'?");
	scenario_refused("print 'x'", 1, "there is no 'print': use say");
	scenario_refused(PHONES "a:call(\"1002\", { lin = 2 })", 3, "did you mean 'line'?");
	scenario_refused(PHONES
			 "local e = expect(a, \"StationCallState\", within \"1s\")\nb:call(e)",
			 4, "an event cannot be an argument; pass one of its fields");
	scenario_refused(PHONES "a:call(\"1002\", \"1003\")", 3, "      |                ^^^^^^");
	scenario_refused(
		CLUSTER "expect(c, \"SDLLinkOOS\", { NodeId = \"ccm2\" }, within \"1s\")", 2,
		"has no parameter 'NodeId'; valid choices: AppID, ClusterID, LinkID, "
		"LocalApplicationId, LocalNodeId, NodeID, RemoteApplicationId, RemoteIPAddress, "
		"RemoteNodeID; did you mean 'NodeID'?");
	scenario_refused(PHONES "expect(a, \"StationCallState\", within \"1s\", clause \"CMF-1\")",
			 3, "did you mean 'CMF-01'?");
	scenario_refused(CLUSTER "c:app(\"ivr\", { ctimanager = { \"ccm1\" } })", 2,
			 "did you mean 'ctimanagers'?");
	scenario_refused(CLUSTER "c:with_down(\"ccm2\", function() end)", 2,
			 "write with_down(...), with nothing before it\n"
			 "    2 | c:with_down(\"ccm2\", function() end)\n"
			 "      |   ^^^^^^^^^");
	scenario_refused(CLUSTER "c:phone \"6001\"", 2, "CTIP_6001 is a CTI port");
}
END_TEST

START_TEST(what_is_written_out_is_checked_also_where_a_check_does_not_come_by)
{
	scenario_refused(CLUSTER "local p = c:phone \"SEP000000000001\"\n"
				 "if seen(p, \"StationCallState\") > 5 then\n  p:cal \"1002\"\nend",
			 4, "did you mean 'call'?");
	scenario_refused(CLUSTER "local function later()\n  c:kill(\"ccm9\", \"callmanager\")\nend",
			 3, "no target 'ccm9'");
	scenario_refused(CLUSTER "local p = c:phone \"SEP000000000001\"\n"
				 "local function later()\n  p:dial('12x')\nend",
			 4, "not a number to dial");
	scenario_refused(PHONES "local function later()\n"
				"  expect(a, \"StationCallStat\", within \"1s\")\nend",
			 4, "did you mean 'StationCallState'?");
	scenario_refused(PHONES "local function later() return within \"soon\" end", 3, "within");
	scenario_refused(PHONES "local function later() return clause \"CMF-01 CMF-99\" end", 3,
			 "no requirement 'CMF-99'");
	/* What is not plain is left to the run. */
	scenario_passes(CLUSTER
			"strict(false)\n"
			"local t = { c = { kil = function() end } }\n"
			"local function f(c) c:kil() end\nf(t.c)\nt.c:kil()\n"
			"local function g(n) c:kill(\"ccm\" .. n) end\n"
			"-- c:kil()\nlocal s = [[ c:kil() ]]\nlocal q = \"c:kil() \\\" c:kil()\"\n"
			"for _, c in ipairs {} do c:kil() end");
}
END_TEST

START_TEST(an_expectation_that_could_never_be_met_is_refused)
{
	scenario_refused(PHONES "expect(a, \"StationCallStat\", within \"1s\")", 3, "no event");
	scenario_refused(PHONES "never(a, \"StationCallState\")", 3, "deadline");
	scenario_refused(PHONES "expect(a, \"StationCallState\", { stat = 1 }, within \"1s\")", 3,
			 "no field 'stat'");
	scenario_refused(PHONES
			 "expect(a, \"StationCallState\", { state = \"Bsy\" }, within \"1s\")",
			 3, "Bsy");
	scenario_refused(PHONES "expect(a, \"StationCallState\", within \"soon\")", 3, "within");
	scenario_refused(PHONES "expect(a, \"StationCallState\", within \"1s\", clause \"CMF-99\")",
			 3, "no requirement 'CMF-99'");
	scenario_refused(PHONES
			 "expect(a, \"StationRegisterAck\", { node = \"ccm9\" }, within \"1s\")",
			 3, "no node 'ccm9'");
	scenario_refused(PHONES "expect(nil, \"StationCallState\", within \"1s\")", 3,
			 "the first argument must be");
	scenario_refused(PHONES "expect(a, \"StationCallState\", times(0), within \"1s\")", 3,
			 "times");
	scenario_refused(CLUSTER "expect(c, \"NoSuchAlarm\", within \"1s\")", 2, "no alarm");
	scenario_refused(CLUSTER "never(c, \"SDLLinkOOS\", { NodeID = \"ccm9\" }, within \"1s\")",
			 2, "no node 'ccm9'");
	scenario_refused(CLUSTER
			 "never(c, \"SDLLinkOOS\", { RemoteNodeID = \"ccm9\" }, within \"1s\")",
			 2, "no node 'ccm9'");
}
END_TEST

START_TEST(cal_01_a_call_is_told_in_order_and_a_miss_shows_what_came_instead)
{
	struct sim_run *run;

	scenario_passes(
		PHONES
		"local m = mark()\na:call \"1002\"\n"
		"expect(b, \"StationCallState\", { state = \"RingIn\" }, within \"2s\")\n"
		"b:answer()\n"
		"expect(a, sequence { { \"StationCallState\", state = \"RingOut\" },\n"
		"{ \"StationCallState\", state = \"Connected\" } }, within \"2s\", from(m))\n"
		"");
	run = scenario_run(PHONES
			   "a:call \"1002\"\nexpect(a, \"StationCallState\", { state = \"Busy\" }, "
			   "within \"3s\", clause \"CAL-01\")",
			   1);
	ck_assert_int_eq((int)run->verdict, SIM_FAILED);
	ck_assert_ptr_nonnull(strstr(run->err.text, ":4: CAL-01: timed out waiting for"));
	ck_assert_ptr_nonnull(strstr(run->err.text, "state=RingOut"));
	scenario_done(run);
}
END_TEST

START_TEST(a_sequence_that_was_not_whole_names_the_missing_event_and_what_came_instead)
{
	struct sim_run *run = scenario_run(
		PHONES "a:call \"1002\"\n"
		       "expect(a, sequence { { \"StationCallState\", state = \"RingOut\" },\n"
		       "{ \"StationSetRinger\" } }, within \"2s\")",
		1);

	ck_assert_ptr_nonnull(strstr(
		run->err.text, "missing: StationSetRinger; the last StationSetRinger: none\n"));
	scenario_done(run);
	run = scenario_run(PHONES
			   "a:call \"1002\"\n"
			   "expect(b, sequence { { \"StationCallState\", state = \"RingIn\" },\n"
			   "{ \"StationCallState\", state = \"Busy\" } }, within \"2s\")",
			   1);
	ck_assert_ptr_nonnull(strstr(run->err.text, "missing: StationCallState state=Busy; "
						    "the last StationCallState:\n"));
	/* Others came after it. */
	ck_assert_ptr_nonnull(strstr(run->judged[0].seen, "StationCallState"));
	ck_assert_ptr_nonnull(strstr(run->judged[0].seen, "state=RingIn"));
	scenario_done(run);
}
END_TEST

START_TEST(of_too_much_that_came_instead_the_latest_is_shown)
{
	struct sim_run *run = scenario_run(
		CLUSTER "c:kill \"ccm1:callmanager\" c:kill \"ccm1:ctimanager\"\n"
			"expect(c, \"SDLLinkOOS\", { RemoteNodeID = 1 }, times(99), within \"9s\")",
		1);
	const char *last = strrchr(run->err.text, '\n'); /* phones came to ccm2, this one at last */

	ck_assert_ptr_nonnull(strstr(run->err.text, "\nit occurred 6 of 99 times\nlast events:\n"));
	ck_assert_msg(strstr(last, "DeviceName=SEP000000000001"), "%s", run->err.text);
	scenario_done(run);
}
END_TEST

START_TEST(never_fails_when_it_comes_and_passes_when_it_does_not)
{
	struct sim_run *run;

	scenario_passes(PHONES "never(a, \"StationCallState\", within \"2s\")");
	run = scenario_run(PHONES "a:call \"1002\"\nnever(a, \"StationCallState\", within \"2s\")",
			   1);
	ck_assert_int_eq((int)run->verdict, SIM_FAILED);
	ck_assert_ptr_nonnull(strstr(run->err.text, "violated"));
	scenario_done(run);
}
END_TEST

START_TEST(conditions_are_looked_at_all_the_time)
{
	scenario_passes(
		PHONES
		"local m = mark()\na:call \"1002\"\n"
		"eventually(function() return seen(b, \"StationCallState\", { state = "
		"\"RingIn\" }, from(m)) == 1 end, within \"2s\")\n"
		"always(function() return seen(b, \"StationCallState\", { state = \"Connected\" "
		"}, from(m)) == 0 end, within \"1s\")\nsettle \"30s\"");
}
END_TEST

START_TEST(cmf_12_a_killed_callmanager_is_seen_by_the_others_alarms)
{
	scenario_passes(CLUSTER
			"c:kill(\"ccm1\", \"callmanager\")\n"
			"expect(c, \"SDLLinkOOS\", { NodeID = \"ccm2\", RemoteNodeID = 1 }, within "
			"\"3s\", clause \"CMF-12\")\n"
			"expect(c, \"SDLLinkOOS\", { NodeID = \"ccm3\", RemoteNodeID = \"ccm1\" }, "
			"within \"3s\")");
}
END_TEST

START_TEST(the_same_seed_gives_the_same_hash_and_another_seed_another)
{
	static const char text[] = PHONES "a:call \"1002\"\nadvance \"5s\"";
	struct sim_run *one = scenario_run(text, 7);
	struct sim_run *two = scenario_run(text, 7);
	struct sim_run *three = scenario_run(text, 8);

	ck_assert_uint_ne(one->trace_hash, 0);
	ck_assert_uint_eq(one->trace_hash, two->trace_hash);
	ck_assert_uint_ne(one->trace_hash, three->trace_hash);
	scenario_done(one);
	scenario_done(two);
	scenario_done(three);
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE_WITH(what_cannot_be_is_refused_with_file_and_line_before_anything_starts,
				scenario_set_up, scenario_tear_down),
		SUITE_CASE_WITH(a_mistake_is_shown_as_a_compiler_shows_it_with_what_was_meant,
				scenario_set_up, scenario_tear_down),
		SUITE_CASE_WITH(what_is_written_out_is_checked_also_where_a_check_does_not_come_by,
				scenario_set_up, scenario_tear_down),
		SUITE_CASE_WITH(an_expectation_that_could_never_be_met_is_refused, scenario_set_up,
				scenario_tear_down),
		SUITE_CASE_WITH(cal_01_a_call_is_told_in_order_and_a_miss_shows_what_came_instead,
				scenario_set_up, scenario_tear_down),
		SUITE_CASE_WITH(
			a_sequence_that_was_not_whole_names_the_missing_event_and_what_came_instead,
			scenario_set_up, scenario_tear_down),
		SUITE_CASE_WITH(of_too_much_that_came_instead_the_latest_is_shown, scenario_set_up,
				scenario_tear_down),
		SUITE_CASE_WITH(never_fails_when_it_comes_and_passes_when_it_does_not,
				scenario_set_up, scenario_tear_down),
		SUITE_CASE_WITH(conditions_are_looked_at_all_the_time, scenario_set_up,
				scenario_tear_down),
		SUITE_CASE_WITH(cmf_12_a_killed_callmanager_is_seen_by_the_others_alarms,
				scenario_set_up, scenario_tear_down),
		SUITE_CASE_WITH(the_same_seed_gives_the_same_hash_and_another_seed_another,
				scenario_set_up, scenario_tear_down),
	};

	return suite_main(argc, argv, "cluster/test_scenario", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
