/* --clock-rate with real programs. tests/proc/test_clock_library.c tests the library's functions. */
#include "tests/lib/example.h"
#include "tests/lib/rehome.h"
#include "tests/lib/suite.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define COUNT(array) (sizeof(array) / sizeof((array)[0]))
#define RUN	     "run s.lua --host=real --allow-spawn --clock-rate 20 "
#define DRILL	     "drill --user ivr --call 6001 "
#define TOO_BUSY     "too slow or too busy for --clock-rate"

/* Runs its arguments as a child with a pipe for input, which it holds open. */
#define PARENT                                                                                     \
	"#include <unistd.h>\n"                                                                    \
	"#ifdef GO\n"                                                                              \
	"_Alignas(16) const char header[] = \"\\xff Go buildinf:\";\n"                             \
	"#endif\n"                                                                                 \
	"int main(int argc, char **argv) {\n"                                                      \
	"  int p[2];\n"                                                                            \
	"  if (pipe(p) == 0 && fork() == 0) {\n"                                                   \
	"    dup2(p[0], 0); close(p[0]); close(p[1]); execvp(argv[1], argv + 1);\n"                \
	"  }\n"                                                                                    \
	"  return pause();\n"                                                                      \
	"}\n"

static void set_up(void)
{
	char path[PATH_MAX], command[PATH_MAX];

	rehome_set_up();
	ck_assert_ptr_nonnull(realpath("ctimanager/client/python", path));
	setenv("PYTHONPATH", path, 1);
	setenv("PYTHONDONTWRITEBYTECODE", "1", 1);
	snprintf(command, sizeof(command), "cp docs/examples/impatient.py %s", rehome_place);
	ck_assert_int_eq(system(command), 0);
	ck_assert_int_eq(chdir(rehome_place), 0);
}

static void runs(int status, const char *words, const char *says)
{
	ck_assert_msg(rehome_run("%s", words) == status, "%s: %.3000s", words, rehome_output);
	rehome_says(says);
}

static void write_scenario(const char *spawn, const char *then)
{
	char text[1000];

	snprintf(text, sizeof(text),
		 "local c = cluster('one-ctimanager', { realistic = true })\n"
		 "local x = c:spawn { name = 'x', user = 'ivr', wait = false, %s }\n%s\n",
		 spawn, then);
	rehome_write("s.lua", text);
}

START_TEST(invalid_rates_and_combinations_are_input_errors)
{
	write_scenario("cmd = 'true'", "");
	runs(2, "run s.lua --clock-rate 10", "requires --host=real");
	runs(2, "run s.lua --parity --clock-rate 10", "requires --host=real");
	runs(2, RUN "--keep", "cannot be used with --keep");
	runs(2, "run s.lua --host=real --clock-rate 0", "must be 1 to 100");
	runs(2, DRILL "--clock-rate 101 -- x", "must be 1 to 100");
	runs(2, DRILL "--clock-rate 2.5 -- x", "2.5");
	runs(2, DRILL "--realistic --heartbeat 5s -- x", "cannot be used in realistic mode");
	runs(2, DRILL "--rows power-loss -- x", "'power-loss' without --realistic");
	rehome_write("t.lua", "return { nodes = { 'a' }, realistic = true }\n");
	runs(0, "drill t.lua --list", "rolling-restart");
	rehome_says("(Only if the cluster has device profiles.)");
#ifdef REHOME_SANITIZED
	runs(2, RUN, "not supported by a build with sanitizers");
#endif
}
END_TEST

#ifndef REHOME_SANITIZED
START_TEST(a_run_is_faster_but_its_timeout_is_not_and_results_record_the_rate)
{
	write_scenario("cmd = { 'sh', '-c', 'echo $LD_PRELOAD; exec sleep 999' }, "
		       "env = { LD_PRELOAD = 'libm.so.6' }",
		       "advance '60s' assert(true)");
	runs(0, RUN "--timeout 58s --json --junit out.xml", "\"clock_rate\":20");
	rehome_says("--seed 1 --clock-rate 20 --allow-spawn");
	ck_assert(rehome_wrote("out.xml", "name=\"clock_rate\" value=\"20\""));
	ck_assert(rehome_wrote("rehome-report/s-real-1/run.json", "clock_rate"));
	ck_assert(rehome_wrote("rehome-report/s-real-1/logs/app-x.log", "libm.so.6:/"));
}
END_TEST

START_TEST(a_failure_after_a_stall_is_unknown)
{
	write_scenario("cmd = { 'sh', '-c', "
		       "'sleep 2; kill -STOP $PPID; sleep 5; kill -CONT $PPID; sleep 2; exit 1' }",
		       "advance '10m'");
	runs(3, RUN, TOO_BUSY);
}
END_TEST

/* A program that never connects is refused only when the run ends. */
static const struct {
	const char *flags; /* with which PARENT is compiled */
	const char *command, *why;
} obstacles[] = {
	{ "-static", "./parent rehome app-bridge", "parent is statically linked" },
	{ "-DGO", "./parent sh -c \"rehome app-bridge; exit\"", "parent is a Go program" },
	{ NULL, "env -u LD_PRELOAD python3 impatient.py gives-up", "started without LD_PRELOAD" },
	{ NULL, "env -i /bin/sleep 999", "sleep was started without LD_PRELOAD" },
	/* Only the process that connects matters. */
	{ "-static", "./parent python3 impatient.py gives-up", NULL },
	{ "-fsanitize=address", "./parent python3 impatient.py gives-up", NULL },
};

START_TEST(a_program_that_does_not_follow_is_refused)
{
	char text[400];

	if (obstacles[_i].flags) {
		rehome_write("parent.c", PARENT);
		snprintf(text, sizeof(text), "${CC:-gcc} %s -o parent parent.c",
			 obstacles[_i].flags);
		ck_assert_int_eq(system(text), 0);
	}
	snprintf(text, sizeof(text), "cmd = { 'sh', '-c', '%s' }", obstacles[_i].command);
	write_scenario(text, strstr(text, "sleep") ? "for i = 1, 30 do advance '1s' end"
						   : "expect(x, 'LineInService', within '20m')");
	runs(obstacles[_i].why ? 2 : 0, RUN "--no-report",
	     obstacles[_i].why ? obstacles[_i].why : "passed");
	ck_assert_int_eq(rehome_servers(), 0);
}
END_TEST

/* tests/cluster/test_drill.c checks the verdicts in virtual time. */
START_TEST(the_example_that_gives_up_never_passes)
{
	int status = rehome_run(DRILL "--realistic --clock-rate 20 --rows group-down -- "
				      "python3 impatient.py gives-up");

	ck_assert_msg(status == 1 || status == 3, "status %d: %.3000s", status, rehome_output);
	rehome_says(status == 1 ? "exited with status 1" : "busy");
}
END_TEST
#endif

#define CASE(t) SUITE_CASE_WITH(t, set_up, rehome_tear_down)
#define EACH(t, array)                                                                             \
	{                                                                                          \
#t, (t), set_up, rehome_tear_down, .loop_to = COUNT(array)                         \
	}

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		CASE(invalid_rates_and_combinations_are_input_errors),
#ifndef REHOME_SANITIZED
		CASE(a_run_is_faster_but_its_timeout_is_not_and_results_record_the_rate),
		CASE(a_failure_after_a_stall_is_unknown),
		EACH(a_program_that_does_not_follow_is_refused, obstacles),
		CASE(the_example_that_gives_up_never_passes),
#endif
	};

	return suite_main(argc, argv, "e2e/test_clock_rate", cases, COUNT(cases));
}
