/* The supervisor of a real cluster, and what happens to its programs and clients from outside. */
#include "tests/lib/rehome.h"
#include "tests/lib/suite.h"

static const char functions[] =
	"r() { \"$program\" \"$@\"; }\n"
	"await() { n=0; until \"$@\"; do n=$((n + 1)); test $n -lt 1200; sleep 0.05; done; }\n"
	"is() { r status | grep -q \"^ccm1:callmanager  *$1 \"; }\n";

START_TEST(a_program_that_is_continued_from_outside_is_not_frozen)
{
	rehome_script(functions,
		      "pid=$(r status | awk '$1 == \"ccm1:callmanager\" { print $3; exit }')\n"
		      "kill -STOP $pid; await is frozen; kill -CONT $pid; await is ready\n"
		      "r report r.html\n"
		      "grep -q '\"freeze\",\"role\":\"begins\",\"a\":\"ccm1:callmanager' r.html\n"
		      "grep -q '\"thaw\",\"role\":\"ends\",\"a\":\"ccm1:callmanager' r.html\n"
		      "r freeze ccm1:callmanager; is frozen; kill -CONT $pid; await is ready\n"
		      "r why ccm1 | grep 'The CallManager on ccm1 has been running'\n");
}
END_TEST

/* The program ignores SIGTERM, so term succeeds only if kill is served during its wait. It does not
 * follow the clock, or that wait would be skipped. */
START_TEST(a_command_that_waits_does_not_delay_others)
{
	rehome_script(
		functions,
		"echo \"trap 'touch told' TERM; touch runs; while :; do sleep 1; done\" >stubborn\n"
		"r spawn stubborn 'exec env -u LD_PRELOAD sh stubborn'\n"
		"await test -e runs\n"
		"{ r term app:stubborn || touch failed; } &\n"
		"await test -e told\n"
		"r status | grep '^app:stubborn  *ready'\n"
		"r kill app:stubborn\n"
		"wait; test ! -e failed\n");
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE_WITH(a_program_that_is_continued_from_outside_is_not_frozen,
				rehome_set_up_cluster, rehome_tear_down),
		SUITE_CASE_WITH(a_command_that_waits_does_not_delay_others, rehome_set_up_cluster,
				rehome_tear_down),
	};

	return suite_main(argc, argv, "e2e/test_supervisor", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
