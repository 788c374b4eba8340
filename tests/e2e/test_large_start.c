/* The start of a cluster that is large enough for the bulk load, the shared dial plan and deferred keys. */
#include <stdio.h>

#include "tests/lib/rehome.h"
#include "tests/lib/suite.h"

#define DONE(...)  ck_assert_msg(rehome_run(__VA_ARGS__) == 0, "%s", rehome_output)
#define CASE(name) SUITE_CASE_WITH(name, rehome_set_up, rehome_tear_down)

/* Each of the two nodes has 300 phones. `more` is appended to the list of phones. */
static int up(const char *more)
{
	char text[1500];

	snprintf(text, sizeof(text),
		 "local cti = { 'Standard CTI Enabled' }\n"
		 "local users = { ivr = { application = true, password = 'ivr', groups = cti } }\n"
		 "for i = 1, 600 do users['u' .. i] = { password = 'u' .. i } end\n"
		 "users.u1.groups = cti\n"
		 "return { nodes = { 'ccm1', 'ccm2' }, users = users,\n"
		 "groups = { a = { 'ccm1', 'ccm2' }, b = { 'ccm2', 'ccm1' } },\n"
		 "pools = { a = 'a', b = 'b' }, phones = {\n"
		 "{ 'SEP000000000001', count = 300, dn = '1001', pool = 'a' },\n"
		 "{ 'SEP000000002001', count = 300, dn = '2001', pool = 'b' }, %s } }\n",
		 more);
	rehome_write("large.lua", text);
	return rehome_run("up %s/large.lua", rehome_place);
}

START_TEST(all_phones_are_registered_and_changes_take_effect)
{
	ck_assert_msg(up("{ 'SEP000000003001', dn = '3001', pool = 'a', cfa = '2300' }") == 0, "%s",
		      rehome_output);
	ck_assert(!rehome_said("not registered"));
	DONE("phone SEP000000000300 offhook");
	DONE("phone SEP000000000300 dial 3001");
	rehome_press(2300, "answer");
	DONE("admin add phone SEP000000004001 --model 7960 --pool b");
	DONE("admin add line SEP000000004001 1 4001");
	rehome_until(-1, "why SEP000000004001", "on ccm2 since");
}
END_TEST

START_TEST(grp_06_the_keys_of_end_users_are_created_on_demand)
{
	ck_assert_msg(up("") == 0, "%s", rehome_output);
	rehome_script("", "ln -s \"$(find . -path '*/keys/users')\" link\n"
			  "test \"$(echo link/*.key)\" = 'link/ivr.key link/u1.key'\n");
	DONE("admin add membership u6 'Standard CTI Enabled'");
	DONE("admin add membership u7 'Standard CTI Enabled'");
	DONE("start-app one --user u7 --password u7 --key u7");
	DONE("start-app path --user u6 --password u6 --key %s/link/u6.key", rehome_place);
	DONE("admin show userkey u8");
	DONE("admin remove userkey u9");
	ck_assert_int_eq(rehome_run("start-app two --user u9 --password u9 --key u9"), 1);
	rehome_says("there is no key 'u9'");
	DONE("admin list userkey");
	rehome_says("\nu600 ");
	ck_assert(!rehome_said("\nu9 "));
}
END_TEST

START_TEST(constraints_apply_as_in_a_small_topology)
{
	ck_assert_int_eq(up("{ 'SEP000000003001', dn = '30[1', pool = 'a' }"), 2);
	rehome_says("SEP000000003001");
	ck_assert_msg(up("{ 'sep000000000001', dn = '3001', pool = 'a' }") == 0, "%s",
		      rehome_output);
	rehome_says("differ only in case");
	ck_assert(!rehome_said("not registered"));
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		CASE(all_phones_are_registered_and_changes_take_effect),
		CASE(grp_06_the_keys_of_end_users_are_created_on_demand),
		CASE(constraints_apply_as_in_a_small_topology),
	};

	return suite_main(argc, argv, "e2e/test_large_start", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
