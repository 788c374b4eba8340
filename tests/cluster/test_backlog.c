/* Failover and rehoming with combined signals (ctimanager/device_backlog.c). The scenarios are in
 * backlog/. */
#include "tests/lib/scenario.h"
#include "tests/lib/suite.h"

#define SCENARIO(name, file)                                                                       \
	START_TEST(name)                                                                           \
	{                                                                                          \
		scenario_passes_after_setup("tests/cluster/backlog", file);                        \
	}                                                                                          \
	END_TEST

SCENARIO(cmf_06_combined_signals_give_the_same_events_and_alarms, "combined")
SCENARIO(cmf_01_a_failure_during_a_combined_open_loses_no_device, "interrupted")
SCENARIO(a_line_closed_during_its_open_is_closed_at_the_callmanager, "line-closed")
SCENARIO(a_line_reopened_during_its_open_gets_its_new_settings, "line-changed")
SCENARIO(usr_07_a_change_during_a_combined_open_takes_effect, "reconfigured")

#define IN_LUA(name) SUITE_CASE_WITH(name, scenario_set_up, scenario_tear_down)

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		IN_LUA(cmf_06_combined_signals_give_the_same_events_and_alarms),
		IN_LUA(cmf_01_a_failure_during_a_combined_open_loses_no_device),
		IN_LUA(a_line_closed_during_its_open_is_closed_at_the_callmanager),
		IN_LUA(a_line_reopened_during_its_open_gets_its_new_settings),
		IN_LUA(usr_07_a_change_during_a_combined_open_takes_effect),
	};

	return suite_main(argc, argv, "cluster/test_backlog", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
