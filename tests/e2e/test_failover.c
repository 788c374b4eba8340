/* The failovers of scripts/check: real processes and real signals, with the timers at normal speed. */
#include "tests/lib/rehome.h"
#include "tests/lib/series.h"
#include "tests/lib/suite.h"

START_TEST(real_processes_fail_over_after_a_crash_a_freeze_and_a_power_loss)
{
	ck_assert_uint_eq(series_passes("--host=real --retry-unknown 3 --jobs 4 "
					"sim/scenarios/failover.lua "
					"sim/scenarios/ctimanager-dies.lua "
					"sim/scenarios/freeze-callmanager.lua "
					"sim/scenarios/power-failure.lua"),
			  4);
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE_WITH(real_processes_fail_over_after_a_crash_a_freeze_and_a_power_loss,
				rehome_set_up, rehome_tear_down),
	};

	return suite_main(argc, argv, "e2e/test_failover", cases, sizeof(cases) / sizeof(cases[0]));
}
