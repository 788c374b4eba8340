/* The jar, the Python package and the relay lines of each release work with this build, on real processes. */
#include <stdlib.h>

#include "tests/lib/released.h"
#include "tests/lib/suite.h"

static void require_java(void)
{
	if (system("command -v java >/dev/null"))
		suite_skip("no Java for the released jar; scripts/setup --tests installs it");
}

/* The scenarios run Ivr.class on the released jtapi.jar, which finds rehome in PATH. */
static void run_drill(int release, const char *folder, const char *options)
{
	require_java();
	released_enter(released_commits[release]);
	released_sh("rehome run %s --host=real --allow-spawn --no-report %s >log && "
		    "grep -qE '^(2|verdict:) passed' log || { cat log; false; }",
		    folder, options);
}

START_TEST(the_released_jar_passes_the_saved_drill_scenarios)
{
	run_drill(_i, "drill", "");
}
END_TEST

START_TEST(the_released_jar_passes_a_drill_scenario_through_the_relay)
{
	run_drill(_i, "drill-relay", "--relay");
}
END_TEST

START_TEST(the_relay_answers_the_released_lines_as_before)
{
	released_enter(released_commits[_i]);
	ck_assert_msg(rehome_run("up office.lua --relay") == 0, "%s", rehome_output);
	released_sh("xz -d relay.txt.xz; eval \"$(rehome env)\"; "
		    "python3 -S \"$SOURCE\"/tests/compat/relay.py relay.txt");
}
END_TEST

START_TEST(the_released_python_package_handles_calls_after_a_failover)
{
	released_enter(released_commits[_i]);
	released_sh("mkdir lib; tar -C lib -xmf python.tar.xz; "
		    "PYTHONPATH=$PWD/lib python3 -S \"$SOURCE\"/tests/compat/failover.py");
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		RELEASED_CASE(the_released_jar_passes_the_saved_drill_scenarios,
			      RELEASE_0_1_0_SECOND),
		RELEASED_RANGE(the_released_jar_passes_a_drill_scenario_through_the_relay,
			       RELEASE_0_2_0, RELEASE_0_2_0),
		RELEASED_RANGE(the_relay_answers_the_released_lines_as_before, RELEASE_0_2_0,
			       RELEASE_0_2_0),
		RELEASED_CASE(the_released_python_package_handles_calls_after_a_failover,
			      RELEASE_0_1_0_SECOND),
	};

	return suite_main(argc, argv, "compat/test_clients", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
