/* rehome run --parity: both hosts tell applications the same, and if they do not, where. */
#include "tests/lib/rehome.h"
#include "tests/lib/suite.h"

#include <stdio.h>

START_TEST(applications_are_told_the_same_on_both_hosts)
{
	ck_assert_msg(rehome_run("run sim/scenarios/first.lua "
				 "sim/scenarios/ctimanager-dies.lua sim/scenarios/language "
				 "--parity --retry-unknown 3 "
				 "--speed 5 -j 3 --small-bundles --report %s/r",
				 rehome_place) == 0,
		      "%.4000s", rehome_output);
	/* The transcript of that folder is for the virtual host. */
	rehome_says("3 passed, 0 failed, 0 unknown");
}
END_TEST

/* On the virtual host only, nobody is told that the port is out of service, and the scenario does not ask. */
START_TEST(the_first_difference_is_shown_as_it_was_on_either_host)
{
	rehome_write("moves.lua",
		     "local c = cluster 'three-nodes'\n"
		     "local ivr = c:app('ivr', { ctimanagers = { 'ccm3' } })\n"
		     "ivr:open 'CTIP_6001'\n"
		     "expect(ivr, 'DeviceInService', { node = 'ccm1' }, within '60s')\n"
		     "c:kill('ccm1', 'callmanager')\n"
		     "expect(ivr, 'DeviceInService', { node = 'ccm2' }, within '60s')\n");
	ck_assert_int_eq(rehome_run("run %s/moves.lua --parity --mutant no-oos-before-is "
				    "--retry-unknown 3 --report %s/r",
				    rehome_place, rehome_place),
			 1);
	rehome_tells((const char *const[]){
		"the backends differ in the events sent to ivr for CTIP_6001, starting at event ",
		"  virtual:", "DeviceInService", "node=2", "  real:", "OutOfService",
		"cause=CALLMANAGER_FAILURE", "moves-virtual-1 and ", "moves-real-1",
		"--parity --seed 1 --mutant no-oos-before-is", NULL });
}
END_TEST

START_TEST(what_runs_on_one_host_only_cannot_be_compared)
{
	ck_assert_int_eq(rehome_run("run docs/examples --parity --name spawn"), 2);
	rehome_says("--parity cannot run transcripts, or scenarios that");
	ck_assert_int_eq(rehome_run("run sim/scenarios/first.lua --parity --host=real"), 2);
	rehome_says("runs on both backends and cannot be used with");
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE_WITH(applications_are_told_the_same_on_both_hosts, rehome_set_up,
				rehome_tear_down),
		SUITE_CASE_WITH(the_first_difference_is_shown_as_it_was_on_either_host,
				rehome_set_up, rehome_tear_down),
		SUITE_CASE_WITH(what_runs_on_one_host_only_cannot_be_compared, rehome_set_up,
				rehome_tear_down),
	};

	return suite_main(argc, argv, "e2e/test_parity", cases, sizeof(cases) / sizeof(cases[0]));
}
