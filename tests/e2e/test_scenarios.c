/* The scenarios of cluster/test_scenarios again, with simulated load and on real processes. Several real
 * runs go on at once, each with its own cluster. */
#include "tests/lib/rehome.h"
#include "tests/lib/series.h"
#include "tests/lib/suite.h"

/* On the real host at a time. Their programs do little; with sanitizers it is three times as much. */
#if defined(REHOME_SANITIZED)
#define AT_A_TIME "4"
#else
#define AT_A_TIME "8"
#endif

/* A scenario that takes for granted what only a fast machine gives it fails here, and not once in a
 * while on real processes. */
START_TEST(scenarios_pass_on_the_virtual_host_however_late_programs_and_they_themselves_are)
{
	series_shipped_pass("--host=virtual --jobs 2 --busy 100ms --name '*.lua'",
			    series_repeat_share(), series_repeat_first());
}
END_TEST

/* What an overloaded machine left open is run again; what failed never is. */
START_TEST(scenarios_give_the_same_events_at_the_same_times_on_both_backends)
{
	series_shipped_agree("--retry-unknown 3 --jobs " AT_A_TIME, series_repeat_share(),
			     series_repeat_first());
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE_WITH(
			scenarios_pass_on_the_virtual_host_however_late_programs_and_they_themselves_are,
			rehome_set_up, rehome_tear_down),
		SUITE_CASE_WITH(scenarios_give_the_same_events_at_the_same_times_on_both_backends,
				rehome_set_up, rehome_tear_down),
	};

	return suite_main(argc, argv, "e2e/test_scenarios", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
