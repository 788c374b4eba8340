/* The scenarios of cluster/test_scenarios again, with simulated load and in real time. Real-time runs
 * mostly wait, so several run at once, each with its own cluster. */
#include "tests/lib/rehome.h"
#include "tests/lib/series.h"
#include "tests/lib/suite.h"

/* On the real host at a time. Their programs do little; with sanitizers it is three times as much. */
#if defined(REHOME_SANITIZED)
#define AT_A_TIME "4"
#else
#define AT_A_TIME "8"
#endif

static void repeats_pass(const char *options)
{
	series_shipped_pass(options, series_repeat_share(), series_repeat_first());
}

/* A scenario that takes for granted what only a fast machine gives it fails here, and not once in a
 * while on the real host, where timers are as short. */
START_TEST(scenarios_pass_on_the_virtual_host_however_late_programs_and_they_themselves_are)
{
	repeats_pass("--host=virtual --jobs 2 --speed 5 --busy 100ms --name '*.lua'");
}
END_TEST

/* What an overloaded machine left open is run again; what failed never is. */
START_TEST(scenarios_pass_on_the_real_host_the_long_timers_five_times_as_fast)
{
	repeats_pass("--host=real --speed 5 --retry-unknown 3 --jobs " AT_A_TIME);
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE_WITH(
			scenarios_pass_on_the_virtual_host_however_late_programs_and_they_themselves_are,
			rehome_set_up, rehome_tear_down),
		SUITE_CASE_WITH(scenarios_pass_on_the_real_host_the_long_timers_five_times_as_fast,
				rehome_set_up, rehome_tear_down),
	};

	return suite_main(argc, argv, "e2e/test_scenarios", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
