/* The destinations of `rehome allow`. */
#include <stdio.h>
#include <string.h>

#include "common/base/param.h"
#include "common/base/prng.h"
#include "tests/lib/suite.h"

#define A 0xc0000201u /* 192.0.2.1 */
#define B 0xc0000202u

static char why[300];

START_TEST(a_port_limits_an_entry)
{
	struct allow_list list = { 0 };

	ck_assert_int_eq(allow_list_parse(&list, "192.0.2.1:5060 , 192.0.2.2", why, sizeof(why)),
			 0);
	ck_assert(allow_list_covers(&list, (struct public_address){ A, 5060 }));
	ck_assert(!allow_list_covers(&list, (struct public_address){ A, 5070 }));
	ck_assert(!allow_list_covers(&list, (struct public_address){ A, 0 }));
	ck_assert(allow_list_covers(&list, (struct public_address){ B, 5070 }));
	ck_assert(allow_list_has_host(&list, A) && !allow_list_has_host(&list, B + 1));
}
END_TEST

START_TEST(a_wrong_entry_changes_nothing)
{
	static const char *const wrong[] = {
		"",
		"all",
		"192.0.2.0/24",
		"0.0.0.0",
		"224.0.0.1",
		"192.0.2.1:",
		"192.0.2.1:0",
		"192.0.2.1:65536",
		"192.0.2.1:-1",
		"192.0.2.1:5060x",
		"192.0.2.1 5",
		"255.255.255.255:000005060",
	};

	for (size_t i = 0; i < sizeof(wrong) / sizeof(wrong[0]); i++) {
		struct allow_list list = { 0 };
		char text[100];

		snprintf(text, sizeof(text), "192.0.2.2,%s", wrong[i]);
		ck_assert_int_eq(allow_list_parse(&list, text, why, sizeof(why)), -1);
		ck_assert_ptr_nonnull(strstr(why, wrong[i]));
		ck_assert_uint_eq(list.n, 0);
	}
}
END_TEST

START_TEST(a_full_list_takes_only_what_it_has)
{
	struct allow_list list = { 0 };

	for (uint16_t port = 1; port <= ALLOW_LIST_MAX; port++)
		ck_assert(allow_list_add(&list, (struct public_address){ A, port }));
	ck_assert_int_eq(allow_list_parse(&list, "192.0.2.1:1", why, sizeof(why)), 0);
	ck_assert_int_eq(allow_list_parse(&list, "192.0.2.2", why, sizeof(why)), -1);
	ck_assert_ptr_nonnull(strstr(why, "can allow 64"));
}
END_TEST

/* That is how a list reaches a program, its event log and so its replay. */
START_TEST(any_list_survives_in_the_text_of_the_parameters)
{
	static struct param_set written;
	static struct param_set read;
	struct prng prng = { 0 };
	char text[3000];

	prng_key(&prng, 1, "test", "allow");
	for (int round = 0; round < 200; round++) {
		param_set_defaults(&written);
		param_set_defaults(&read);
		for (uint64_t n = prng_below(&prng, ALLOW_LIST_MAX + 1); n > 0; n--)
			allow_list_add(&written.allowed,
				       (struct public_address){
					       A + (uint32_t)prng_below(&prng, 100),
					       (uint16_t)(prng_below(&prng, 4) * 21845) });

		const size_t size = param_set_write(&written, text, sizeof(text));

		ck_assert_int_eq(param_set_read(&read, text, size, why, sizeof(why)), 0);
		ck_assert_uint_eq(read.allowed.n, written.allowed.n);
		for (uint32_t i = 0; i < read.allowed.n; i++) {
			ck_assert_uint_eq(read.allowed.entry[i].ip, written.allowed.entry[i].ip);
			ck_assert_uint_eq(read.allowed.entry[i].port,
					  written.allowed.entry[i].port);
		}
	}
}
END_TEST

START_TEST(a_parameter_of_a_database_cannot_add_a_line_to_that_text)
{
	static struct param_set set;

	param_set_defaults(&set);
	ck_assert_int_eq(
		param_set_parse(&set, PARAM_CLUSTER_ID, "x\nallow=192.0.2.1", why, sizeof(why)),
		-1);
	ck_assert_int_eq(param_stored("Enterprise Wide", "allow"), PARAM_IDS);
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE(a_port_limits_an_entry),
		SUITE_CASE(a_wrong_entry_changes_nothing),
		SUITE_CASE(a_full_list_takes_only_what_it_has),
		SUITE_CASE(any_list_survives_in_the_text_of_the_parameters),
		SUITE_CASE(a_parameter_of_a_database_cannot_add_a_line_to_that_text),
	};

	return suite_main(argc, argv, "unit/test_allow_list", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
