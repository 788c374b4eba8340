/* The table of mutants: names, bits, clauses. */
#include "common/base/mutant.h"
#include "tests/lib/suite.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

START_TEST(each_mutant_has_a_name_of_its_own_a_clause_and_a_sentence)
{
	for (unsigned a = 0; a < MUTANTS; a++) {
		const struct mutant *m = mutant((enum mutant_id)a);
		struct mutant_set bits = MUTANTS_NONE;
		const char *unknown;

		ck_assert_int_eq(mutants_by_name(m->name, &bits, &unknown), 0);
		for (unsigned b = 0; b < MUTANTS; b++)
			ck_assert(mutants_has(&bits, (enum mutant_id)b) == (a == b));
		ck_assert_uint_lt(strlen(m->name), MUTANTS_NAMES_SIZE / MUTANTS);
		ck_assert_uint_eq(strlen(m->clause), 6);
		ck_assert_uint_gt(strlen(m->text), 20);
		ck_assert_uint_gt(m->seeds, 0);
		for (unsigned b = 0; b < a; b++)
			ck_assert_str_ne(m->name, mutant((enum mutant_id)b)->name);
	}
	ck_assert_uint_ge(MUTANTS, 15);
}
END_TEST

START_TEST(names_are_a_list_and_an_unknown_one_is_pointed_at)
{
	struct mutant_set bits = MUTANTS_NONE;
	char names[200];
	const char *unknown = NULL;

	ck_assert_int_eq(mutants_by_name("phone-stays,leg-leaked", &bits, &unknown), 0);
	mutants_names(bits, names, sizeof(names));
	ck_assert_str_eq(names, "leg-leaked,phone-stays");
	mutants_names(bits, names, 5);
	ck_assert_str_eq(names, "leg-");
	ck_assert_int_eq(mutants_by_name("phone-stays,leg", &bits, &unknown), -1);
	ck_assert_str_eq(unknown, "leg");
	ck_assert_int_eq(mutants_by_name("", &bits, &unknown), -1);
}
END_TEST

START_TEST(sets_are_stored_as_the_decimal_bit_mask_of_released_bundles)
{
	unsigned seed = 1;

	for (int round = 0; round < 1000; round++) {
		struct mutant_set set = MUTANTS_NONE, back;
		char text[MUTANTS_DECIMAL_SIZE], expected[32];
		unsigned long long mask = 0;
		bool released = round % 2 == 0;

		for (int i = 0; i < round % 100; i++) {
			int id = rand_r(&seed) % (released ? 57 : MUTANTS);

			mutants_add(&set, (enum mutant_id)id);
			mask |= released ? 1ull << id : 0;
		}
		mutants_to_decimal(set, text);
		snprintf(expected, sizeof(expected), "%llu", mask);
		if (released)
			ck_assert_str_eq(text, expected);
		ck_assert_int_eq(mutants_from_decimal(text, &back), 0);
		ck_assert_mem_eq(&set, &back, sizeof(set));
	}
}
END_TEST

START_TEST(a_stored_set_with_an_unknown_mutant_is_refused)
{
	struct mutant_set set;
	char text[MUTANTS_DECIMAL_SIZE + 1];

	snprintf(text, sizeof(text), "%.0f", ldexp(1, MUTANTS));
	ck_assert_int_eq(mutants_from_decimal(text, &set), -1);
	snprintf(text, sizeof(text), "%.0f", ldexp(1, MUTANTS + 8));
	ck_assert_int_eq(mutants_from_decimal(text, &set), -1);
	ck_assert_int_eq(mutants_from_decimal("-1", &set), -1);
	ck_assert_int_eq(mutants_from_decimal("1x", &set), -1);
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE(each_mutant_has_a_name_of_its_own_a_clause_and_a_sentence),
		SUITE_CASE(names_are_a_list_and_an_unknown_one_is_pointed_at),
		SUITE_CASE(sets_are_stored_as_the_decimal_bit_mask_of_released_bundles),
		SUITE_CASE(a_stored_set_with_an_unknown_mutant_is_refused),
	};

	return suite_main(argc, argv, "unit/test_mutant", cases, sizeof(cases) / sizeof(cases[0]));
}
