/* Every scenario and lesson in virtual time. */
#include "tests/lib/rehome.h"
#include "tests/lib/series.h"
#include "tests/lib/suite.h"
#include "tests/lib/sweep.h"

START_TEST(scenarios_pass_on_the_virtual_host)
{
	series_shipped_pass("--host=virtual --jobs 2", sweep_share(), sweep_first());
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE_WITH(scenarios_pass_on_the_virtual_host, rehome_set_up,
				rehome_tear_down),
	};

	return suite_main(argc, argv, "cluster/test_scenarios", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
