/* The addresses of --listen, and the passwords that it refuses. */
#include <glob.h>
#include <string.h>

#include "common/base/param.h"
#include "common/base/prng.h"
#include "common/sip/default_password.h"
#include "sim/topology/topology.h"
#include "tests/lib/suite.h"

#define A 0xc0000201u
#define B 0xc0000202u

START_TEST(each_node_and_program_has_a_place_of_its_own)
{
	static const struct {
		uint32_t addresses;
		uint8_t node;
		uint16_t port;
		struct public_address expected;
	} rows[] = {
		{ 0, 2, 5060, { 0x7f070002, 5060 } }, { 0, 101, 20002, { 0x7f070065, 20002 } },
		{ 1, 1, 5060, { A, 5060 } },	      { 1, 3, 5060, { A, 5064 } },
		{ 1, 3, 8443, { A, 8445 } },	      { 2, 2, 5060, { B, 5060 } },
		{ 2, 3, 5060, { A, 5064 } },	      { 2, 101, 16386, { A, 16386 } },
		{ 2, 102, 16386, { A, 24578 } },      { 2, 103, 16386, { A, 24834 } },
		{ 2, 133, 65534, { A, 32766 } },
	};

	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
		const struct public_addresses list = { rows[i].addresses, { A, B } };
		const struct public_address a =
			public_address_of(&list, 7, rows[i].node, rows[i].port);

		ck_assert_uint_eq(a.ip, rows[i].expected.ip);
		ck_assert_uint_eq(a.port, rows[i].expected.port);
	}
}
END_TEST

START_TEST(a_wrong_list_is_refused_and_changes_nothing)
{
	static const char *const wrong[] = {
		"",	   "192.0.2.1,",	  "lab.example",     "192.0.2.1:5060",
		"0.0.0.0", "224.0.0.1",		  "255.255.255.255", "127.0.0.1",
		"::1",	   "192.0.2.1,192.0.2.1", "192.0.2.0/24"
	};
	struct public_addresses list;
	char why[300];

	ck_assert_int_eq(public_addresses_parse(&list, " 192.0.2.1 , 192.0.2.2", why, sizeof(why)),
			 0);
	for (size_t i = 0; i < sizeof(wrong) / sizeof(wrong[0]); i++)
		ck_assert_msg(public_addresses_parse(&list, wrong[i], why, sizeof(why)), "%s",
			      wrong[i]);
	ck_assert(list.n == 2 && list.ip[0] == A && list.ip[1] == B);
}
END_TEST

/* That is how they reach a program, its record and so its replay. */
START_TEST(any_list_survives_in_the_text_of_the_parameters)
{
	static struct param_set written, read;
	char text[1000], why[300];
	struct prng prng = { 0 };

	prng_key(&prng, 1, "test", "addresses");
	for (int round = 0; round < 200; round++) {
		param_set_defaults(&written);
		param_set_defaults(&read);
		written.listen.n = (uint32_t)prng_below(&prng, PUBLIC_ADDRESSES_MAX + 1);
		for (uint32_t i = 0; i < written.listen.n; i++)
			written.listen.ip[i] =
				(128 + i) << 24 | (uint32_t)prng_below(&prng, 1 << 24);
		ck_assert_int_eq(param_set_read(&read, text,
						param_set_write(&written, text, sizeof(text)), why,
						sizeof(why)),
				 0);
		ck_assert_mem_eq(&read.listen, &written.listen, sizeof(read.listen));
	}
}
END_TEST

START_TEST(every_password_of_a_built_in_topology_counts_as_a_default)
{
	glob_t files;

	ck_assert_int_eq(glob("sim/topologies/*.lua", 0, NULL, &files), 0);
	for (size_t i = 0; i < files.gl_pathc; i++) {
		struct sim_topology *t;
		struct sim_error err = { 0 };

		ck_assert_msg(sim_topology_load(&t, files.gl_pathv[i], &err) == 0, "%s", err.text);
		for (const struct sim_user *u = t->users; u < t->users + t->users_n; u++)
			ck_assert_msg(!u->password || password_is_default(u->name, u->password),
				      "%s: %s", t->name, u->name);
		for (const struct sim_device *d = t->devices; d < t->devices + t->devices_n; d++)
			ck_assert_msg(
				!d->digest_password ||
					password_is_default(d->digest_user, d->digest_password),
				"%s: %s", t->name, d->name);
		sim_topology_destroy(&t);
	}
	globfree(&files);
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE(each_node_and_program_has_a_place_of_its_own),
		SUITE_CASE(a_wrong_list_is_refused_and_changes_nothing),
		SUITE_CASE(any_list_survives_in_the_text_of_the_parameters),
		SUITE_CASE(every_password_of_a_built_in_topology_counts_as_a_default),
	};

	return suite_main(argc, argv, "unit/test_public_address", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
