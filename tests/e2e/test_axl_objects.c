/* Third-party clients provision objects through AXL in a cluster of real processes. */
#include "tests/lib/interop.h"
#include "tests/lib/rehome.h"
#include "tests/lib/suite.h"

START_TEST(cisco_axl_and_zeep_provision_and_remove_objects)
{
	interop_require();
	ck_assert_msg(rehome_run("up --management") == 0, "%s", rehome_output);
	interop_run("axl_objects.js", "");
	interop_run("axl_client.py", "axl_objects axl_trunks");
	ck_assert_int_eq(rehome_run("admin list device"), 0);
	ck_assert(rehome_said("SEP000000000001") && !rehome_said("AA0") &&
		  !rehome_said("RP_Sales"));
	ck_assert_int_eq(rehome_run("admin export siptrunk"), 0);
	ck_assert(rehome_said("\"127.c.0.91:5060,127.c.0.92:5060\",UDP,"));
	ck_assert_int_eq(rehome_run("admin list phone '*BB01' --columns outside --json"), 0);
	ck_assert(rehome_said("\"outside\": \"t\""));
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE_WITH(cisco_axl_and_zeep_provision_and_remove_objects, rehome_set_up,
				rehome_tear_down),
	};

	return suite_main(argc, argv, "e2e/test_axl_objects", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
