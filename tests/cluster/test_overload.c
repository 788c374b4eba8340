/* Code Yellow and the Provider Open Time. The scenarios are in overload/. */
#include "tests/lib/scenario.h"
#include "tests/lib/suite.h"
#include "tests/lib/verbs.h"

#define SCENARIO(name, file)                                                                       \
	START_TEST(name)                                                                           \
	{                                                                                          \
		scenario_passes_after_setup("tests/cluster/overload", file);                       \
	}                                                                                          \
	END_TEST

SCENARIO(ovl_02_ovl_03_every_kind_of_device_is_throttled_until_code_red, "every-origin")
SCENARIO(ovl_01_a_sample_size_of_0_turns_throttling_off, "off")
SCENARIO(ovl_05_the_duration_counts_from_the_last_entry, "relieved-in-time")
SCENARIO(ovl_06_the_first_open_and_the_failover_wait_for_the_open_time, "open-time")

static int command(const char *name, const char *first, const char *second)
{
	return verb_do(SIM_ON_CLUSTER, name, "", first, second);
}

START_TEST(ovl_04_counters_status_and_why_show_code_yellow)
{
	ck_assert_int_eq(command("overload", "ccm1", "15ms"), 0);
	ck_assert_int_eq(command("status", NULL, NULL), 0);
	verb_says("overloaded (delay 15 ms); not throttling");
	ck_assert_int_eq(command("overload", "ccm1", "50ms"), 0);
	ck_assert_int_eq(verb_do(SIM_ON_PHONE, "call", "SEP000000000001", "1002", NULL), 0);
	verbs_advance(1);
	ck_assert_int_eq(command("why", "SEP000000000001", NULL), 0);
	verb_explains(
		"ccm1:callmanager is overloaded, with a delay of 50 ms. It is in Code Yellow");
	ck_assert_int_eq(command("why", "ccm1", NULL), 0);
	verb_explains("in Code Yellow, and refuses new calls");
	ck_assert_int_eq(command("status", "true", NULL), 0);
	verb_says("\"overload_ms\":50,\"code_yellow\":true");
	ck_assert_int_eq(command("platform", "ccm1",
				 "show perf query class \"Cisco CallManager System Performance\""),
			 0);
	verb_says("AverageExpectedDelay           = 50");
	verb_says("CallsRejectedDueToThrottling   = 1");
	verb_says("CodeYellowEntryExit            = 1");

	ck_assert_int_eq(command("relieve", "ccm1", NULL), 0);
	ck_assert_int_eq(command("platform", "ccm1",
				 "show perf query class \"Cisco CallManager System Performance\""),
			 0);
	verb_says("CodeYellowEntryExit            = 0");
	verb_says("TotalCodeYellowEntry           = 1");
	ck_assert_int_eq(command("status", NULL, NULL), 0);
	verb_says_not("overloaded");
}
END_TEST

static void is_input_error(const char *name, const char *node, const char *delay, const char *text)
{
	ck_assert_int_eq(command(name, node, delay), -1);
	ck_assert_int_eq(verbs.err.status, SIM_USAGE);
	ck_assert_msg(strstr(verbs.err.text, text), "%s", verbs.err.text);
}

START_TEST(ovl_05_a_restart_ends_the_overload_and_wrong_input_is_refused)
{
	is_input_error("overload", "cm1", NULL, "ccm1");
	is_input_error("overload", "ccm1", "0", "from 1ms to 60m");
	is_input_error("overload", "ccm1", "61m", "from 1ms to 60m");
	ck_assert_int_eq(command("overload", "ccm1", NULL), 0);
	ck_assert_int_eq(command("kill", "ccm1", "callmanager"), 0);
	is_input_error("overload", "ccm1", NULL, "no CallManager is running");
	ck_assert_int_eq(command("start", "ccm1", NULL), 0);
	verbs_advance(61);
	is_input_error("relieve", "ccm1", NULL, "not overloaded");
}
END_TEST

#define IN_LUA(name) SUITE_CASE_WITH(name, scenario_set_up, scenario_tear_down)
#define TYPED(name)  SUITE_CASE_WITH(name, verbs_up, verbs_down)

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		IN_LUA(ovl_02_ovl_03_every_kind_of_device_is_throttled_until_code_red),
		IN_LUA(ovl_01_a_sample_size_of_0_turns_throttling_off),
		IN_LUA(ovl_05_the_duration_counts_from_the_last_entry),
		IN_LUA(ovl_06_the_first_open_and_the_failover_wait_for_the_open_time),
		TYPED(ovl_04_counters_status_and_why_show_code_yellow),
		TYPED(ovl_05_a_restart_ends_the_overload_and_wrong_input_is_refused),
	};

	return suite_main(argc, argv, "cluster/test_overload", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
