/* rehome run --parity: both hosts tell applications the same, and if they do not, where. */
#include "tests/lib/rehome.h"
#include "tests/lib/suite.h"

#include <stdio.h>
#include <string.h>

/* A difference is a failure, unless the machine was so busy that it could have caused one. */
static void assert_difference(int status)
{
	const bool overloaded = strstr(rehome_output, "The machine was overloaded") ||
				strstr(rehome_output, "A slow machine can cause this");

	ck_assert_msg(status == 1 || (status == 3 && overloaded), "status %d: %.3000s", status,
		      rehome_output);
}

START_TEST(applications_are_told_the_same_on_both_hosts)
{
	ck_assert_msg(rehome_run("run sim/scenarios/first.lua "
				 "sim/scenarios/ctimanager-dies.lua sim/scenarios/language "
				 "sim/scenarios/regressions/phone-told-at-two-members.lua "
				 "--parity --retry-unknown 3 "
				 "-j 3 --small-bundles --report %s/r",
				 rehome_place) == 0,
		      "%.4000s", rehome_output);
	/* That folder has only a transcript and a declared race. The last scenario sets its seed. */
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
	assert_difference(rehome_run("run %s/moves.lua --parity --mutant no-oos-before-is "
				     "--retry-unknown 3 --report %s/r",
				     rehome_place, rehome_place));
	rehome_tells((const char *const[]){
		"the backends differ in the events sent to ivr for CTIP_6001, starting at event ",
		"  virtual:", "DeviceInService", "node=2", "  real:", "OutOfService",
		"cause=CALLMANAGER_FAILURE", "moves-virtual-1 and ", "moves-real-1",
		"--parity --seed 1 --mutant no-oos-before-is", NULL });
}
END_TEST

/* Only a simulation can skew a clock, so there the phone's keepalive times out too late. */
START_TEST(an_event_that_comes_late_is_reported)
{
	rehome_write("late.lua", "strict(false)\n"
				 "local c = cluster 'three-nodes'\n"
				 "local ivr = c:app('ivr', { ctimanagers = { 'ccm3' } })\n"
				 "ivr:open 'SEP000000000001'\n"
				 "expect(ivr, 'DeviceInService')\n"
				 "c:skew('ccm1:callmanager', '-10%')\n"
				 "advance '60s'\n"
				 "c:freeze 'phones'\n"
				 "expect(ivr, 'DeviceOutOfService', within '200s')\n");
	assert_difference(
		rehome_run("run %s/late.lua --parity --retry-unknown 3 --no-report", rehome_place));
	rehome_tells(
		(const char *const[]){ "the backends differ in time: ",
				       "OutOfService was sent to ivr for SEP000000000001 after ",
				       " s in virtual time, and after ", NULL });
}
END_TEST

START_TEST(what_runs_on_one_host_only_cannot_be_compared)
{
	ck_assert_int_eq(rehome_run("run docs/examples --parity --name spawn"), 2);
	rehome_says("--parity cannot run transcripts, or scenarios that");
	rehome_write("race.lua", "cluster('three-nodes', { races = true })\n");
	ck_assert_int_eq(rehome_run("run %s/race.lua --parity", rehome_place), 2);
	rehome_says("'races = true' rules out --parity");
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
		SUITE_CASE_WITH(an_event_that_comes_late_is_reported, rehome_set_up,
				rehome_tear_down),
		SUITE_CASE_WITH(what_runs_on_one_host_only_cannot_be_compared, rehome_set_up,
				rehome_tear_down),
	};

	return suite_main(argc, argv, "e2e/test_parity", cases, sizeof(cases) / sizeof(cases[0]));
}
