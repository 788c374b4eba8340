/* The addresses that are reported for simulated phones. */
#include "common/base/phone_address.h"

#include <stdio.h>
#include <stdlib.h>

#include "tests/lib/suite.h"

#define PHONES 0x7f070065u

START_TEST(consecutive_phones_have_distinct_loopback_addresses_apart_from_the_nodes)
{
	unsigned char *seen = calloc(1 << 24, 1);
	unsigned wrong = 0;

	for (unsigned long long mac = 0x001122fe0000; mac < 0x001122fe0000 + 200000; mac++) {
		char name[16];
		uint32_t ip;

		snprintf(name, sizeof(name), "SEP%012llX", mac);
		ip = phone_address(name, PHONES);
		wrong += ip >> 24 != 127 || (ip >> 8 & 255) < 2 || (ip & 255) % 255 == 0 ||
			 seen[ip & 0xffffff]++;
	}
	free(seen);
	ck_assert_uint_eq(wrong, 0);
}
END_TEST

START_TEST(the_address_depends_on_the_name_but_not_on_its_case)
{
	char text[PHONE_ADDRESS_SIZE] = "127.7.0.101";

	ck_assert_str_eq(phone_address_text("SEP000000000001", text, text), "127.7.2.1");
	ck_assert_uint_eq(phone_address("CSFalice", PHONES), phone_address("csfALICE", PHONES));
	ck_assert_uint_ne(phone_address("CSFalice", PHONES), phone_address("CSFbob", PHONES));
	ck_assert_uint_eq(phone_address("sep00000000abcd", PHONES),
			  phone_address("SEP00000000ABCD", PHONES));
}
END_TEST

START_TEST(other_addresses_are_kept)
{
	static const char *const kept[] = { "127.7.0.102", "127.7.1.101", "10.7.0.101", "0.0.0.0",
					    "" };
	char text[PHONE_ADDRESS_SIZE];

	for (size_t i = 0; i < sizeof(kept) / sizeof(kept[0]); i++)
		ck_assert_str_eq(phone_address_text("SEP000000000001", kept[i], text), kept[i]);
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE(
			consecutive_phones_have_distinct_loopback_addresses_apart_from_the_nodes),
		SUITE_CASE(the_address_depends_on_the_name_but_not_on_its_case),
		SUITE_CASE(other_addresses_are_kept),
	};

	return suite_main(argc, argv, "unit/test_phone_address", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
