/* Every scenario and lesson in virtual time. */
#include "tests/lib/rehome.h"
#include "tests/lib/series.h"
#include "tests/lib/suite.h"

START_TEST(scenarios_pass_on_the_virtual_host)
{
	const int share =
		suite_share("REHOME_TEST_SWEEP_SHARE") * suite_share("REHOME_TEST_CLUSTER_SHARE");

	series_shipped_pass("--host=virtual --jobs 2", share, suite_offset(share));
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
