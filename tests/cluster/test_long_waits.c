/* Every kind of wait of a scenario can last for a day of virtual time. */
#include <stdio.h>
#include <string.h>
#include <sys/resource.h>

#include "sim/verb/expectation.h"
#include "tests/lib/scenario.h"
#include "tests/lib/suite.h"

#define COUNT(array) (sizeof(array) / sizeof((array)[0]))
#define DAY_NS	     (24 * 3600 * INT64_C(1000000000))

/* The parameters make a day cheap, and let a call last that long. */
static const char cast[] =
	"local c = cluster [[ return { nodes = { 'a', 'b' }, groups = { g = { 'a', 'b' } },"
	" pools = { p = 'g' }, phones = { { 'SEP000000000001', count = 2, dn = '1001' } },"
	" gateways = { { 'gw', protocol = 'H.323', pool = 'p' } },"
	" ports = { { 'PORT', dn = '6001' } }, users = { u = { password = 'x',"
	" groups = { 'Standard CTI Enabled' }, devices = { 'PORT' } } }, parameters = {"
	" ['Maximum Call Duration Timer'] = 0, ['Media Tick Interval'] = 60000,"
	" ['SDL Link KeepAlive Interval'] = 60000, ['SDL Link KeepAlive Timeout'] = 600000,"
	" ['Station KeepAlive Interval'] = 1000, ['Station Standby KeepAlive Interval'] = 1000,"
	" ['Database Change Poll Interval'] = 60000 } } ]]"
	" local a, b, day = c:phone '1001', c:phone '1002', within '24h' ";

static const struct wait {
	const char *text;
	const char *error; /* NULL: it passes */
} waits[] = {
	[EXPECT_STATE] = { "a:wait_for_state('RINGING', day)", "timed out" },
	[EXPECT_NODE] = { "a:wait_for_node('b', day)", "timed out" },
	[EXPECT_TALK] = { "c:freeze 'phones' c:talk(a, b, day)", "timed out" },
	[EXPECT_PRESERVED] = { "local call = c:talk(a, b) c:kill 'a' call:expect_preserved(day)",
			       NULL },
	[EXPECT_DROPPED] = { "c:talk(a, b):expect_dropped(day)", "timed out" },
	[EXPECT_FAILOVER] = { "expect_failover(c:app('u', { ctimanagers = { 'a' } }), "
			      "'PORT', 'b', day)",
			      "timed out" },
	[EXPECT_READY] = { "c:freeze 'a:ctimanager' c:app('u', { ctimanagers = { 'a' }, wait = "
			   "false }) c:wait_for_apps(day)",
			   "timed out" },
	[EXPECT_SERVED] = { "local u = c:app('u', { ctimanagers = { 'a' } }) u:open 'PORT' "
			    "on(u, 'NewCall', function() u:answer 'PORT' end) "
			    "c:traffic({ to = '6001', from = 'gw', talk = '24h' "
			    "}):expect_served(day)",
			    "timed out" },
	[EXPECTED_KINDS] = { "advance '24h'", NULL },
	{ "expect(a, 'StationCallState', day)", "timed out" },
	{ "never(a, 'StationCallState', day)", NULL },
	{ "always(function() return c:node '1001' end, day)", NULL },
	{ "eventually(function() return false end, day)", "did not become true" },
	{ "c:kill 'phones' expect_audio(a, day)", "the phone is not running" },
	{ "expect_refused(function() a:offhook() end, day)", "it was not refused" },
	{ "every('10s', function() end) advance '24h'", NULL },
	{ "on(a, 'StationCallState', function() end) parallel { function() advance '24h' end }",
	  NULL },
};

/* A wait that recursed would need at least 50 bytes for each half second, and overflow this stack. */
static void lasts_a_day(const struct wait *w)
{
	struct rlimit stack;
	struct sim_run *run;
	char text[2000];

	ck_assert_int_eq(getrlimit(RLIMIT_STACK, &stack), 0);
	stack.rlim_cur = stack.rlim_cur < 4 << 20 ? stack.rlim_cur : 4 << 20;
	ck_assert_int_eq(setrlimit(RLIMIT_STACK, &stack), 0);
	snprintf(text, sizeof(text), "%s%s", cast, w->text);
	run = scenario_run(text, 1);
	ck_assert_msg(w->error ? run->verdict == SIM_FAILED && strstr(run->err.text, w->error)
			       : run->verdict == SIM_PASSED,
		      "%s: %s", w->text, run->err.text);
	ck_assert_msg(run->took_ns >= DAY_NS, "%s ended early: %s", w->text, run->err.text);
	scenario_done(run);
}

START_TEST(a_wait_lasts_a_day)
{
	const enum sim_expected kind = (enum sim_expected)_i;

	ck_assert_msg(waits[_i].text && (_i >= EXPECTED_KINDS ||
					 strstr(waits[_i].text, sim_expected_name(kind))),
		      "add a row for %s", sim_expected_name(kind));
	lasts_a_day(&waits[_i]);
}
END_TEST

START_TEST(a_cluster_can_fail_to_settle_for_a_day)
{
	lasts_a_day(&(struct wait){ "every('490ms', function() a:hangup() end) settle '24h'",
				    "did not settle" });
}
END_TEST

#define WAITS(title, from, to, is_stress)                                                          \
	{                                                                                          \
		.name = (title), .test = a_wait_lasts_a_day, .setup = scenario_set_up,             \
		.teardown = scenario_tear_down, .loop_from = (from), .loop_to = (to),              \
		.stress = (is_stress)                                                              \
	}

int main(int argc, char **argv)
{
	/* The kinds of expectation.h share one loop and take seconds each, so one stands for all. */
	const struct suite_case cases[] = {
		WAITS("a_wait_lasts_a_day", EXPECTED_KINDS - 1, COUNT(waits), false),
		WAITS("every_failover_check_lasts_a_day", 0, EXPECTED_KINDS - 1, true),
		SUITE_STRESS(a_cluster_can_fail_to_settle_for_a_day, scenario_set_up,
			     scenario_tear_down),
	};

	return suite_main(argc, argv, "cluster/test_long_waits", cases, COUNT(cases));
}
