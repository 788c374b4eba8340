/* Checks of several phones, default deadlines, wait_for_apps, and the wait after a start. */
#include "tests/lib/scenario.h"
#include "tests/lib/suite.h"

#define COUNT(array) (sizeof(array) / sizeof((array)[0]))

#define WITH(topology, options) "local c = cluster('" topology "', {" options "}) "
#define BRANCH			WITH("branch-office", "") "local g = c:phones { site = 'branch' } "
#define THREE			WITH("three-nodes", "")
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
	THREE "c:power_off 'ccm1' c:phones():wait_for_node 'ccm2' "
	      "c:start('ccm1', { no_wait = true }) c:phones():wait_for_node 'ccm1'",
	/* The option is still valid. */
	WITH("three-nodes", "realistic = true") "local p = c:phone '1001' c:freeze 'ccm1' "
						"p:wait_for_node 'ccm2' c:thaw 'ccm1' "
						"p:wait_for_node 'ccm1'",
	THREE "c:freeze 'ccm1' expect(c:phone '1001', 'StationRegisterAck', { node = 'ccm2' }) "
	      "c:thaw 'ccm1' eventually(function() return c:node '1001' == 'ccm1' end)",
	/* The applications of a topology are in service from the start. */
	HOTLINE "assert(c:node 'CTIRP_5100' == 'ccm1')",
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
	{ PAIR "c:kill 'ccm1' g:wait_for_node 'ccm3'", SIM_FAILED,
	  "the default deadline was 191 s" },
	{ BRANCH "c:freeze 'ccm1' g:wait_for_node 'branch:srst'", SIM_FAILED, "was 1081 s" },
	{ BRANCH "c:fail_wan 'branch' g:wait_for_node('branch:srst', within '20s')", SIM_FAILED,
	  "2001 is registered with branch:srst (one of 4), but" },
	/* Each of them rings, but not both at once. */
	{ PAIR "c:phone('1003'):call '1001' parallel { function() g:wait_for_state 'RINGING' end, "
	       "function() advance '1s' c:phone('1003'):hangup() advance '1s' "
	       "c:phone('1003'):call '1002' end }",
	  SIM_FAILED, "1001 is RINGING (one of 2)" },
	{ PAIR "c:phone('1003'):call '1002' never(g, 'StationCallState', within '1s')", SIM_FAILED,
	  "never SEP000000000002" },
	{ PAIR "c:phones { pool = 'device' }", SIM_USAGE, "did you mean 'devices'" },
	{ THREE "c:restart('ccm1', { no_wait = true }) advance '18s' "
		"expect(c, 'SDLLinkISV', from(mark()), within '1ms')",
	  SIM_FAILED, "not ready: ccm1:callmanager is still starting, 41.9" },
	{ THREE "c:freeze 'ccm1' c:phones():wait_for_node 'ccm2' c:thaw 'ccm1' "
		"eventually(function() return c:node '1001' == 'ccm1' end, within '2m')",
	  SIM_FAILED, "so the phone avoids it for another" },
	{ THREE "never(c, 'SDLLinkOOS')", SIM_USAGE, "never: a deadline is required" },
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

#define APP                                                                                        \
	"local app = c:app('ivr', { ctimanagers = { 'ccm1' } }) app:open 'CTIP_6001' "             \
	"expect(app, 'LineInService') "
#define AWAY	  "c:phones():wait_for_node 'ccm2' "
#define HOME	  "assert(c:phones():node() == 'ccm1' and c:node 'CTIP_6001' == 'ccm1') "
#define DOWN(way) "with_down('ccm1', { by = '" way "' }, function() " AWAY "end) "
#define STAYS	  "c:start 'ccm1' assert(c:node '1001' ~= 'ccm1') "

/* A start, and the time at which the scenario must be over. */
static const struct {
	const char *text;
	int earliest_s, latest_s;
} starts[] = {
	{ THREE APP "c:kill 'ccm1' " AWAY "c:start 'ccm1' " HOME, 60, 125 },
	{ THREE APP "c:restart 'ccm1' " HOME, 60, 125 },
	{ THREE APP "c:restart 'ccm1:ctimanager' " HOME, 30, 65 },
	{ THREE APP "c:restart 'phones' " HOME, 1, 4 },
	{ THREE APP "c:deactivate('ccm1', 'callmanager') " AWAY
		    "c:activate('ccm1', 'callmanager') " HOME,
	  60, 125 },
	{ THREE APP DOWN("kill") HOME, 60, 125 },
	{ THREE APP DOWN("term") HOME, 60, 125 },
	{ THREE APP DOWN("freeze") HOME, 660, 755 },
	{ THREE APP DOWN("power_off") HOME, 382, 475 },
	{ THREE "c:kill 'ccm1' " AWAY
		"c:start('ccm1', { no_wait = true }) assert(c:why('ccm1'):find 'starting')",
	  0, 1 },
	/* Nothing is waited for that somebody must end or repair. */
	{ THREE "c:kill 'ccm1' c:talk('1001', '1002') " STAYS, 60, 125 },
	{ THREE "c:kill 'ccm1' " AWAY "c:cut('phones', 'ccm1') " STAYS, 60, 62 },
	{ THREE "c:kill 'ccm1' " AWAY "c:unplug '1001' " STAYS, 60, 125 },
	{ THREE "c:kill 'ccm1:callmanager' " AWAY "c:administer \"change parameter callmanager "
		"'Maximum Number of Registered Devices' --value 3\" c:start 'ccm1' "
		"assert(c:phones():node() == nil)",
	  60, 250 },
	/* Handlers go on meanwhile. */
	{ THREE
	  "local n = 0 every('10s', function() n = n + 1 end) c:restart 'ccm3' assert(n == 6)",
	  60, 61 },
};

START_TEST(a_start_waits_until_the_cluster_is_ready)
{
	struct sim_run *run = scenario_run(starts[_i].text, 1);

	ck_assert_msg(run->verdict == SIM_PASSED, "%s", run->err.text);
	ck_assert_int_ge(run->took_ns / 1000000000, starts[_i].earliest_s);
	ck_assert_int_le(run->took_ns / 1000000000, starts[_i].latest_s);
	scenario_done(run);
}
END_TEST

#define COMPANY WITH("company", "")
#define CHANGE	"c:set_line('1001', { cfb = '1002' }) "
#define REFUSED "expect_refused(function() " CHANGE "end, 'the publisher pub is down') "
#define CURRENT "assert(not c:why('sub1'):find 'configuration of') " CHANGE
#define WITHOUT_PUBLISHER(way)                                                                     \
	COMPANY "with_down('pub', { by = '" way "' }, function() " REFUSED                         \
		"c:talk('1001', '1002'):hangup() end) " CURRENT

static const char *const publishers[] = {
	WITHOUT_PUBLISHER("kill"),
	WITHOUT_PUBLISHER("term"),
	WITHOUT_PUBLISHER("freeze"),
	WITHOUT_PUBLISHER("power_off"),
	COMPANY
	"c:restart('pub', { no_wait = true }) assert(c:why('sub1'):find 'configuration of') "
	"c:restart 'pub' " CURRENT,
	COMPANY
	"c:term 'pub' assert(c:why('pub'):find 'pub was shut down') c:clear_faults() " CURRENT,
	COMPANY "c:freeze 'pub' expect_refused(function() c:start 'pub' end, 'is frozen') "
		"c:kill 'pub' c:power_off 'pub' c:start 'pub' " CURRENT
		"expect_refused(function() c:start 'pub' end, 'runs already')",
};

START_TEST(rep_03_a_publisher_without_services_stops_and_starts)
{
	scenario_passes(publishers[_i]);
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
		EACH(a_start_waits_until_the_cluster_is_ready, COUNT(starts)),
		EACH(rep_03_a_publisher_without_services_stops_and_starts, COUNT(publishers)),
		EACH(the_phones_of_a_list_share_one_deadline, 1),
	};

	return suite_main(argc, argv, "cluster/test_scenario_waits", cases, COUNT(cases));
}
