/* The IVR with a customer database of its own. The inputs are in tests/e2e/ivr. */
#include "tests/lib/rehome.h"
#include "tests/lib/suite.h"

START_TEST(a_prompt_has_any_column_of_a_customer_whole)
{
	ck_assert_msg(rehome_run("run tests/e2e/ivr/long-prompt.lua --no-report") == 0, "%.1000s",
		      rehome_output);
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE_WITH(a_prompt_has_any_column_of_a_customer_whole, rehome_set_up,
				rehome_tear_down),
	};

	return suite_main(argc, argv, "e2e/test_ivr", cases, sizeof(cases) / sizeof(cases[0]));
}
