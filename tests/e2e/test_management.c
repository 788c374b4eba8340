/* The management program as a real process: activation, `rehome env`, and its HTTPS server. */
#include "tests/lib/interop.h"
#include "tests/lib/rehome.h"
#include "tests/lib/suite.h"

static const char *const checks[] = { "faults", "guards", "webdialer" };

START_TEST(the_server_behaves_as_documented)
{
	ck_assert_msg(rehome_run("up --nodes 2 --management") == 0, "%s", rehome_output);
	rehome_says(":8443/ccmadmin/");
	interop_run("server.py", checks[_i]);
}
END_TEST

static const char *const ssh_checks[] = { "openssh", "outage", "guards" };

START_TEST(ssh_and_log_collection_work_with_public_clients)
{
	ck_assert_msg(rehome_run("up --nodes 2 --management") == 0, "%s", rehome_output);
	interop_run("investigate.py", ssh_checks[_i]);
}
END_TEST

START_TEST(env_says_how_to_activate_the_service)
{
	rehome_write("one.lua", "return { nodes = { 'ccm1', { 'ccm2', management = true } } }");
	ck_assert_msg(rehome_run("up %s/one.lua", rehome_place) == 0, "%s", rehome_output);
	ck_assert_int_eq(rehome_run("env"), 0);
	rehome_tells((const char *[]){ "export CUCM_ADDRESS=127.", ".0.2\n",
				       "export AXL_USERNAME=RehomeAdmin\n",
				       "export AXL_PASSWORD=", "export REHOME_CA_FILE=/", NULL });
	ck_assert_int_eq(rehome_run("env ccm1"), 2);
	rehome_says("rehome activate ccm1 management");
	ck_assert_int_eq(rehome_run("env ccm9"), 2);
	rehome_says("no node 'ccm9'");
	ck_assert_int_eq(rehome_run("deactivate ccm2 management"), 0);
	ck_assert_int_eq(rehome_run("env"), 2);
	rehome_says("rehome up --management");
}
END_TEST

START_TEST(a_database_keeps_the_activation_but_not_the_password)
{
	rehome_script("", "\"$program\" admin create lab.db --topology three-nodes\n"
			  "\"$program\" up --database lab.db --management\n"
			  "\"$program\" env ccm3 | grep AXL_PASSWORD >first\n"
			  "\"$program\" down\n"
			  "\"$program\" up --database lab.db\n"
			  "\"$program\" env ccm3 | grep AXL_PASSWORD >second\n"
			  "test \"$(cat first)\" != \"$(cat second)\"\n");
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		{ .name = "the_server_behaves_as_documented",
		  .test = the_server_behaves_as_documented,
		  .setup = rehome_set_up,
		  .teardown = rehome_tear_down,
		  .loop_to = sizeof(checks) / sizeof(checks[0]) },
		{ .name = "ssh_and_log_collection_work_with_public_clients",
		  .test = ssh_and_log_collection_work_with_public_clients,
		  .setup = rehome_set_up,
		  .teardown = rehome_tear_down,
		  .loop_to = sizeof(ssh_checks) / sizeof(ssh_checks[0]) },
		SUITE_CASE_WITH(env_says_how_to_activate_the_service, rehome_set_up,
				rehome_tear_down),
		SUITE_CASE_WITH(a_database_keeps_the_activation_but_not_the_password, rehome_set_up,
				rehome_tear_down),
	};

	return suite_main(argc, argv, "e2e/test_management", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
