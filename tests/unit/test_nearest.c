/* The choices and the suggestion in an "unknown name" error. */
#include <stdio.h>
#include <string.h>

#include "sim/base/nearest.h"
#include "tests/lib/suite.h"

START_TEST(a_short_list_is_complete_sorted_and_free_of_duplicates)
{
	static const char *const rows[][3] = {
		{ "ccm10 ccm2 ccm1 ccm2", "zzz", "; valid choices: ccm1, ccm10, ccm2" },
		{ "virtual real", "rael", "; valid choices: real, virtual; did you mean 'real'?" },
		{ "", "x", "" },
	};
	struct sim_nearest near;

	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
		ck_assert_str_eq(sim_nearest_of(&near, rows[i][0], rows[i][1]), rows[i][2]);
		ck_assert_str_eq(sim_nearest_listed_by(&near, "rehome status"), rows[i][2]);
	}
}
END_TEST

START_TEST(a_long_list_is_shortened_or_replaced_by_a_command)
{
	struct sim_nearest near;
	char name[32];

	sim_nearest_begin(&near, "CTIP19876");
	for (int i = 19999; i >= 10000; i--) {
		snprintf(name, sizeof(name), "CTIP_%d", i);
		sim_nearest_try(&near, name);
	}
	ck_assert_ptr_nonnull(strstr(sim_nearest_says(&near), "; valid choices: CTIP_10000, "));
	ck_assert_ptr_nonnull(
		strstr(near.says, "CTIP_10009 and 9990 more; did you mean 'CTIP_19876'?"));
	ck_assert_str_eq(sim_nearest_listed_by(&near, "rehome status"),
			 "; 'rehome status' lists them; did you mean 'CTIP_19876'?");
	ck_assert_str_eq(sim_nearest_hint(&near), "; did you mean 'CTIP_19876'?");
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE(a_short_list_is_complete_sorted_and_free_of_duplicates),
		SUITE_CASE(a_long_list_is_shortened_or_replaced_by_a_command),
	};

	return suite_main(argc, argv, "unit/test_nearest", cases, sizeof(cases) / sizeof(cases[0]));
}
