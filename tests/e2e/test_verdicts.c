/* Whose affair it is that a real run did not pass: what strikes a program tells. */
#include "tests/lib/rehome.h"
#include "tests/lib/suite.h"

#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

/* It waits longer than anybody takes to strike it. */
static void write_scenario(const char *wait)
{
	char text[300];

	snprintf(text, sizeof(text),
		 "local c = cluster 'three-nodes'\n"
		 "local ivr = c:app('ivr', { user = 'ivr', ctimanagers = { 'ccm1' } })\n"
		 "say 'waiting'\nadvance '%s'\n",
		 wait);
	rehome_write("waits.lua", text);
}

static void set_up(void)
{
	rehome_set_up();
	write_scenario("10m");
}

static char told[1 << 16];

/* Starts the run with these options, strikes a callmanager of it with the signal once the run says
 * that it waits, and returns the exit status; what the run said is in told. */
static int strike(int number, const char *options)
{
	char line[PATH_MAX + 700];
	size_t n = 0;
	ssize_t got;
	pid_t victim = 0;
	FILE *f;

	snprintf(line, sizeof(line),
		 "exec %s run %s/waits.lua --host=real --clock-rate 1 --report %s/r %s 2>&1",
		 rehome_program, rehome_place, rehome_place, options);
	f = popen(line, "re");
	ck_assert_ptr_nonnull(f);
	while (n < sizeof(told) - 1 &&
	       (got = read(fileno(f), told + n, sizeof(told) - 1 - n)) > 0) {
		n += (size_t)got;
		told[n] = '\0';
		if (!victim && strstr(told, "waiting\n")) {
			ck_assert_int_eq(rehome_processes("callmanager", "--name=ccm2", &victim),
					 1);
			/* Should it run again, it is let be. */
			write_scenario("1ms");
			ck_assert_int_eq(kill(victim, number), 0);
		}
	}
	ck_assert_msg(victim != 0, "it never waited: %s", told);
	return WEXITSTATUS(pclose(f));
}

static void says(const char *what)
{
	ck_assert_msg(strstr(told, what) != NULL, "this does not say '%s':\n%s", what, told);
}

static const int crashes[] = { SIGSEGV, SIGABRT, SIGFPE };

START_TEST(a_crash_that_nobody_ordered_is_failed_with_the_stack_in_the_bundle)
{
	const char *log = "r/waits-real-1/logs/ccm2-callmanager.log";
	char junit[200];

	snprintf(junit, sizeof(junit), "--junit %s/j.xml", rehome_place);
	ck_assert_int_eq(strike(crashes[_i], junit), 1);
	says("ccm2:callmanager "); /* killed, or ended by a sanitizer */
	says("(unexpected)");
	says("the stack trace is in ");
	says("verdict: failed");
	ck_assert(rehome_wrote(log, "its stack, innermost first") ||
		  rehome_wrote(log, "Sanitizer"));
	ck_assert(rehome_wrote(log, "callmanager+0x") || rehome_wrote(log, "callmanager(+0x"));
	ck_assert(rehome_wrote("j.xml", "<failure type=\"product\""));
	ck_assert(rehome_wrote("r/waits-real-1/run.json", "\"verdict\": \"failed\""));
}
END_TEST

static const struct {
	int number;
	const char *how;
} strangers[] = { { SIGKILL, "killed by signal 9" }, { SIGSTOP, "was stopped by signal" } };

START_TEST(a_kill_or_stop_by_somebody_else_is_unknown)
{
	char junit[200];

	snprintf(junit, sizeof(junit), "--junit %s/j.xml", rehome_place);
	ck_assert_int_eq(strike(strangers[_i].number, junit), 3);
	says(strangers[_i].how);
	says("class: stranger");
	says("verdict: unknown");
	ck_assert(rehome_wrote("j.xml", "<error type=\"stranger\""));
}
END_TEST

START_TEST(what_is_unknown_runs_again_and_what_failed_does_not)
{
	ck_assert_int_eq(strike(SIGKILL, "--retry-unknown 1 --keep"), 0);
	says("verdict: unknown");
	says("verdict: passed");
	ck_assert_msg(!strstr(told, "stays up"), "what runs again was kept: %s", told);
	write_scenario("10m");
	ck_assert_int_eq(strike(SIGSEGV, "--retry-unknown 1"), 1);
	ck_assert_msg(!strstr(told, "verdict: passed"), "%s", told);
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		{ .name = "a_crash_that_nobody_ordered_is_failed_with_the_stack_in_the_bundle",
		  .test = a_crash_that_nobody_ordered_is_failed_with_the_stack_in_the_bundle,
		  .setup = set_up,
		  .teardown = rehome_tear_down,
		  .loop_to = sizeof(crashes) / sizeof(crashes[0]) },
		{ .name = "a_kill_or_stop_by_somebody_else_is_unknown",
		  .test = a_kill_or_stop_by_somebody_else_is_unknown,
		  .setup = set_up,
		  .teardown = rehome_tear_down,
		  .loop_to = sizeof(strangers) / sizeof(strangers[0]) },
		SUITE_CASE_WITH(what_is_unknown_runs_again_and_what_failed_does_not, set_up,
				rehome_tear_down),
	};

	return suite_main(argc, argv, "e2e/test_verdicts", cases, sizeof(cases) / sizeof(cases[0]));
}
