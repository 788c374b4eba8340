/* Checks of several phones, default deadlines, and wait_for_apps. */
#include "tests/lib/scenario.h"
#include "tests/lib/suite.h"

#define COUNT(array) (sizeof(array) / sizeof((array)[0]))

#define WITH(topology, options) "local c = cluster('" topology "', {" options "}) "
#define BRANCH			WITH("branch-office", "") "local g = c:phones { site = 'branch' } "
#define HOTLINE			WITH("hotline", "")
#define PAIR			WITH("three-nodes", "") "local g = c:phones { '1001', 1002 } "

static const char *const passing[] = {
	BRANCH "assert(#g == 4 and #c:phones() == 6 and #c:phones { site = 'main' } == 2) "
	       "c:fail_wan 'branch' g:wait_for_node 'branch:srst' "
	       "assert(g:node() == 'branch:srst' and c:phones():node() == nil) "
	       "assert(c:node { pool = 'headquarters' } == 'ccm1') "
	       "c:restore_wan 'branch' g:wait_for_node 'ccm1'",
	PAIR "advance '1s' c:kill 'ccm1' "
	     "assert(#expect(g, 'StationRegisterAck', within '1s') == 2) "
	     "assert(seen(g, 'StationRegisterAck') == 2) "
	     "parallel { function() never(g, 'StationCallState', within '2s') end } "
	     "c:talk(g[1], g[2]) g:wait_for_state 'CONNECTED' g:hangup() "
	     "g:wait_for_state 'IDLE'",
	PAIR "g:unplug() advance '1s' assert(not g:node()) g:plug() g:wait_for_node 'ccm1'",
	HOTLINE "c:wait_for_apps() c:freeze 'ccm1' "
		"expect_failover(c:app 'hotline', { 'CTIRP_5100', 'CTIP_6101' }, 'ccm2')",
	WITH("three-nodes",
	     "parameters = { ['Node Boot Time'] = 90 }") "c:power_off 'ccm1' "
							 "c:phones():wait_for_node 'ccm2' c:start "
							 "'ccm1' "
							 "c:phones():wait_for_node 'ccm1'",
	WITH("three-nodes", "realistic = true") "local p = c:phone '1001' c:freeze 'ccm1' "
						"p:wait_for_node 'ccm2' c:thaw 'ccm1' "
						"p:wait_for_node 'ccm1'",
};

START_TEST(a_correct_scenario_needs_no_deadline)
{
	scenario_passes(passing[_i]);
}
END_TEST

static const struct {
	const char *text;
	enum sim_exit verdict;
	const char *says;
} failing[] = {
	{ PAIR "c:kill 'ccm1' g:wait_for_node 'ccm3'", SIM_FAILED, "default deadline was 30 s" },
	{ BRANCH "c:freeze 'ccm1' g:wait_for_node 'branch:srst'", SIM_FAILED, "was 30 s" },
	{ BRANCH "c:fail_wan 'branch' g:wait_for_node('branch:srst', within '60s')", SIM_FAILED,
	  "2003 is registered with branch:srst (one of 4), but" },
	/* Each of them rings, but not both at once. */
	{ PAIR "c:phone('1003'):call '1001' parallel { function() g:wait_for_state 'RINGING' end, "
	       "function() advance '1s' c:phone('1003'):hangup() advance '1s' "
	       "c:phone('1003'):call '1002' end }",
	  SIM_FAILED, "1001 is RINGING (one of 2)" },
	{ PAIR "c:phone('1003'):call '1002' never(g, 'StationCallState', within '1s')", SIM_FAILED,
	  "never SEP000000000002" },
	{ PAIR "c:phones { pool = 'device' }", SIM_USAGE, "did you mean 'devices'" },
	{ PAIR "c:phones {}", SIM_USAGE, "the list is empty" },
	{ PAIR "c:wait_for_apps()", SIM_USAGE, "has no applications" },
	{ HOTLINE "c:kill 'app:hotline' c:wait_for_apps(within '2s')", SIM_FAILED,
	  "its provider is not in service" },
};

START_TEST(a_wrong_scenario_says_why)
{
	scenario_ends(failing[_i].text, failing[_i].verdict, 1, failing[_i].says);
}
END_TEST

START_TEST(the_phones_of_a_list_share_one_deadline)
{
	struct sim_run *run = scenario_run(
		PAIR "g:wait_for_state 'IDLE' never(c:phones(), 'StationCallState', within '1s')",
		1);

	ck_assert_msg(run->verdict == SIM_PASSED, "%s", run->err.text);
	ck_assert_int_eq(run->took_ns / 100000000, 11);
	scenario_done(run);
}
END_TEST

#define EACH(test, n)                                                                              \
	{                                                                                          \
#test, test, scenario_set_up, scenario_tear_down, .loop_to = (int)(n)              \
	}

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		EACH(a_correct_scenario_needs_no_deadline, COUNT(passing)),
		EACH(a_wrong_scenario_says_why, COUNT(failing)),
		EACH(the_phones_of_a_list_share_one_deadline, 1),
	};

	return suite_main(argc, argv, "cluster/test_scenario_waits", cases, COUNT(cases));
}
