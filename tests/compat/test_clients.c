/* The jar and the Python package of each release work with this build, on real processes. */
#include <stdlib.h>

#include "tests/lib/released.h"
#include "tests/lib/suite.h"

/* The scenarios run Ivr.class on the released jtapi.jar, which finds rehome in PATH. */
START_TEST(the_released_jar_passes_the_saved_drill_scenarios)
{
	if (system("command -v java >/dev/null"))
		suite_skip("no Java for the released jar; scripts/setup --tests installs it");
	released_enter(released_commits[_i]);
	released_sh("rehome run drill --host=real --allow-spawn --no-report >log && "
		    "grep -q '^2 passed' log || { cat log; false; }");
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
		RELEASED_CASE(the_released_jar_passes_the_saved_drill_scenarios, 1),
		RELEASED_CASE(the_released_python_package_handles_calls_after_a_failover, 1),
	};

	return suite_main(argc, argv, "compat/test_clients", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
