#include "tests/lib/suite.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

START_TEST(a_name_without_an_id_names_no_clause)
{
	char ids[SUITE_CLAUSES_MAX][8];

	ck_assert_uint_eq(suite_clauses("links_come_back", ids), 0);
	ck_assert_uint_eq(suite_clauses("us_05_links", ids), 0);
	ck_assert_uint_eq(suite_clauses("usr_5_links", ids), 0);
	ck_assert_uint_eq(suite_clauses("usr", ids), 0);
	ck_assert_uint_eq(suite_clauses("", ids), 0);
}
END_TEST

START_TEST(leading_ids_become_clauses)
{
	char ids[SUITE_CLAUSES_MAX][8];

	ck_assert_uint_eq(suite_clauses("usr_05_a_wrong_password_is_refused", ids), 1);
	ck_assert_str_eq(ids[0], "USR-05");
	ck_assert_uint_eq(suite_clauses("cmf_04_ctf_10_told", ids), 2);
	ck_assert_str_eq(ids[0], "CMF-04");
	ck_assert_str_eq(ids[1], "CTF-10");
}
END_TEST

static int fixture_value;

static void set_value(void)
{
	fixture_value = 42;
}

START_TEST(a_fixture_runs_in_the_process_of_its_case)
{
	ck_assert_int_eq(fixture_value, 42);
}
END_TEST

START_TEST(a_loop_case_counts_from_its_first_to_before_its_last)
{
	ck_assert_int_ge(_i, 3);
	ck_assert_int_lt(_i, 5);
}
END_TEST

START_TEST(sampled)
{
	ck_assert_ptr_nonnull(getenv("REHOME_TEST_E2E_SHARE"));
}
END_TEST

/* Runs as an end-to-end program with the cases 0 to n - 1, of which case 1 is a stress case. */
static int sampled_main(char **argv, size_t n)
{
	struct suite_case cases[] = {
		{ .name = "0" }, { .name = "1", .stress = true },
		{ .name = "2" }, { .name = "3" },
		{ .name = "4" }, { .name = "5" },
	};

	for (size_t i = 0; i < n; i++)
		cases[i].test = sampled;
	return suite_main(1, argv, "e2e/sampled", cases, n);
}

static const char *program;

START_TEST(the_samples_of_an_end_to_end_program_together_run_each_case_once)
{
	int runs[6] = { 0 }, number;
	char command[4200], line[100];

	for (int offset = 0; offset < 4; offset++) {
		int passed = 0;
		FILE *f;

		snprintf(command, sizeof(command),
			 "REHOME_VERDICTS= REHOME_TEST_STRESS=0 REHOME_TEST_E2E_SHARE=4 "
			 "REHOME_TEST_OFFSET=%d '%s' --sampled %d",
			 offset, program, _i);
		f = popen(command, "re");
		ck_assert_ptr_nonnull(f);
		while (fgets(line, sizeof(line), f))
			if (sscanf(line, "passed %d", &number) == 1) {
				runs[number]++;
				passed++;
			}
		ck_assert_int_eq(pclose(f), 0);
		ck_assert_int_le(passed, _i == 6 ? 2 : 1);
	}
	for (int i = 0; i < _i; i++)
		ck_assert_int_eq(runs[i], i != 1);
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE(a_name_without_an_id_names_no_clause),
		SUITE_CASE(leading_ids_become_clauses),
		SUITE_CASE_WITH(a_fixture_runs_in_the_process_of_its_case, set_value, NULL),
		SUITE_LOOP(a_loop_case_counts_from_its_first_to_before_its_last, 3, 5),
		SUITE_LOOP(the_samples_of_an_end_to_end_program_together_run_each_case_once, 1, 7),
	};

	if (argc == 3 && !strcmp(argv[1], "--sampled"))
		return sampled_main(argv, strtoul(argv[2], NULL, 10));
	program = argv[0];
	return suite_main(argc, argv, "unit/test_suite", cases, sizeof(cases) / sizeof(cases[0]));
}
