/* Programs of somebody's in a scenario (c:spawn): those of docs/examples, what becomes of others, and what
 * may not be. */
#include "tests/lib/example.h"
#include "tests/lib/rehome.h"
#include "tests/lib/suite.h"

#include <dirent.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define SPAWN "run %s/%s.lua --host=real --allow-spawn --retry-unknown 3 --report %s/r"

/* A scenario that starts that program and lets time pass. */
static void write_scenario(const char *name, const char *spawn, const char *then)
{
	char text[2000], file[60];

	snprintf(text, sizeof(text),
		 "local c = cluster 'three-nodes'\nlocal x = c:spawn { %s }\n%s\n", spawn, then);
	snprintf(file, sizeof(file), "%s.lua", name);
	rehome_write(file, text);
}

START_TEST(ctf_01_an_application_in_python_is_struck_and_its_events_are_expected)
{
	ck_assert_msg(rehome_run("run docs/examples/spawn-python.lua --host=real --allow-spawn "
				 "--retry-unknown 3 --report %s/r",
				 rehome_place) == 0,
		      "%.4000s", rehome_output);
	ck_assert(rehome_wrote("r/spawn-python-real-1/logs/app-answer.log", "1001 CONNECTED"));
	ck_assert(rehome_wrote("r/spawn-python-real-1/events.txt", "DeviceOutOfService"));
}
END_TEST

/* That of docs/examples, found in PATH. */
static void compile_answer(void)
{
	char program[200], path[5000];

	snprintf(program, sizeof(program), "%s/answer", rehome_place);
	example_compile("answer", "-lcti", program, sizeof(program));
	snprintf(path, sizeof(path), "%s:%.4000s", rehome_place, getenv("PATH"));
	setenv("PATH", path, 1);
}

START_TEST(apf_02_an_application_in_c_needs_no_command_line_hangs_and_is_cut_off)
{
	compile_answer();
	/* Faster than that, who is kept waiting for half a second accepts a call too late. */
	ck_assert_msg(
		rehome_run("run docs/examples/spawn-c.lua --host=real --allow-spawn --speed 5 "
			   "--retry-unknown 3 --report %s/r",
			   rehome_place) == 0,
		"%.4000s", rehome_output);
	ck_assert(rehome_wrote("r/spawn-c-real-1/logs/app-answer.log", "call from 1001"));
}
END_TEST

START_TEST(what_a_killed_application_has_said_is_in_its_log)
{
	compile_answer();
	write_scenario("killed",
		       "name = 'answer', cmd = 'answer', user = 'ivr', ctimanagers = { 'ccm1' }",
		       "expect(x, 'LineInService', within '60s')\n"
		       "c:phone('SEP000000000001'):call '5000'\n"
		       "expect(x, 'CallStateChanged', { state = 'CONNECTED' }, within '60s')\n"
		       "c:kill 'app:answer'");
	ck_assert_msg(rehome_run(SPAWN, rehome_place, "killed", rehome_place) == 0, "%.4000s",
		      rehome_output);
	ck_assert(rehome_wrote("r/killed-real-1/logs/app-answer.log", "call from 1001"));
}
END_TEST

static const struct {
	const char *command, *meanwhile; /* its end cuts the time short */
	int status;
	const char *says;
} ends[] = {
	{ "echo out of cheese; exit 4", "60s", 1,
	  "app:x ended with status 4: out of cheese (unexpected)" },
	{ "kill -KILL $$", "60s", 3, "class: stranger" },
	{ "echo child was stopped by signal 9; exit 4", "60s", 1, "verdict: failed" },
	{ "trap 'exit 143' TERM; sleep 999 & wait", "300ms", 0, "verdict: passed" },
};

START_TEST(an_end_that_nobody_ordered_is_judged_as_that_of_any_program)
{
	char spawn[200], then[40];

	snprintf(spawn, sizeof(spawn), "name = 'x', cmd = \"%s\", wait = false", ends[_i].command);
	snprintf(then, sizeof(then), "advance '%s'", ends[_i].meanwhile);
	write_scenario("ends", spawn, then);
	ck_assert_int_eq(rehome_run(SPAWN, rehome_place, "ends", rehome_place), ends[_i].status);
	rehome_says(ends[_i].says);
}
END_TEST

/* Told to end at a point, it does not have to have ended when it is to start again. */
START_TEST(start_waits_for_a_program_that_is_about_to_end)
{
	write_scenario("again",
		       "name = 'x', wait = false, cmd = \"trap 'sleep 0.3; exit 0' TERM; sleep 999 "
		       "& wait\"",
		       "c:at('ccm1:ctimanager', 'DeviceOpen', 'term app:x')\n"
		       "local a = c:app('a', { user = 'ivr', ctimanagers = { 'ccm1' } })\n"
		       "a:open 'CTIP_6001'\n"
		       "expect(a, 'DeviceInService', within '60s')\n"
		       "c:start 'app:x'");
	ck_assert_msg(rehome_run(SPAWN, rehome_place, "again", rehome_place) == 0, "%.4000s",
		      rehome_output);
}
END_TEST

START_TEST(the_program_is_told_of_the_run_by_its_environment)
{
	char spawn[300];

	snprintf(spawn, sizeof(spawn),
		 "name = 'env', cmd = { 'sh', '-c', 'env; echo login $REHOME_PASSWORD; rehome help "
		 "--all' }, user = 'ivr', "
		 "ctimanagers = { 'ccm2', 'ccm1' }, env = { MINE = 'a b', REHOME_SPEED = '7' }");
	write_scenario("env", spawn, "");
	ck_assert_msg(rehome_run(SPAWN, rehome_place, "env", rehome_place) == 0, "%.4000s",
		      rehome_output);
	for (const char *const *line =
		     (const char *const[]){
			     "REHOME_APP=env\n", "REHOME_ADDRESS=127.", "REHOME_CTIMANAGERS=127.",
			     "REHOME_TOKEN=", "REHOME_USER=ivr\n", "REHOME_PASSWORD=***\n",
			     "login ivr\n", "MINE=a b\n", "REHOME_SPEED=7\n", "app-bridge", NULL };
	     *line; line++)
		ck_assert_msg(rehome_wrote("r/env-real-1/logs/app-env.log", *line), "%s", *line);
}
END_TEST

START_TEST(without_leave_nothing_is_run_and_the_command_is_shown)
{
	char spawn[200];

	snprintf(spawn, sizeof(spawn), "cmd = 'touch %s/touched'", rehome_place);
	write_scenario("leave", spawn, "");
	ck_assert_int_eq(rehome_run("run %s/leave.lua --host=real", rehome_place), 2);
	rehome_says("leave.lua:2: spawn runs a command on this machine: touch ");
	rehome_says("--allow-spawn");
	/* There are no such programs in virtual time, whatever is allowed. */
	ck_assert_int_eq(rehome_run("run %s/leave.lua --allow-spawn", rehome_place), 2);
	rehome_says("requires --host=real --allow-spawn");
	rehome_write("other.lua", "assert(cluster 'three-nodes')\n");
	ck_assert_int_eq(rehome_run("run %s --list", rehome_place), 0);
	rehome_says("other.lua");
	ck_assert(!rehome_said("leave.lua"));
	ck_assert_int_eq(rehome_run("run %s --no-report", rehome_place), 0);
	rehome_says("\n1 skipped: c:spawn requires --host=real");
	snprintf(spawn, sizeof(spawn), "%s/touched", rehome_place);
	ck_assert_int_ne(access(spawn, F_OK), 0);
}
END_TEST

static const struct {
	const char *spawn, *then, *says;
} mistakes[] = {
	{ "cmd = {}", "", "write c:spawn { cmd = " },
	{ "cmd = 'x', comand = 'y'", "", "there is no option 'comand'" },
	{ "cmd = 'x', user = 'ivt'", "", "there is no user 'ivt'" },
	{ "cmd = 'x', ctimanagers = { 'ccm9' }", "", "there is no node 'ccm9'" },
	{ "cmd = 'x', env = { A = 1 }", "", "env must map names to strings" },
	{ "name = 'x', cmd = 'x'", "x:open 'CTIP_6001'", "x is an external program" },
	{ "name = 'x', cmd = 'x'", "c:kill 'app:y'", "there is no target 'app:y'" },
	{ "cmd = { 'no-such-program' }", "", "no-such-program cannot be started: No such file" },
};

START_TEST(a_mistake_is_shown_with_its_place)
{
	write_scenario("mistake", mistakes[_i].spawn, mistakes[_i].then);
	ck_assert_int_eq(rehome_run(SPAWN, rehome_place, "mistake", rehome_place), 2);
	rehome_says("mistake.lua:");
	rehome_says(mistakes[_i].says);
}
END_TEST

/* Processes with that word among their arguments. */
static int running(const char *word)
{
	DIR *proc = opendir("/proc");
	struct dirent *e;
	int n = 0;

	while ((e = readdir(proc))) {
		char path[300], line[400];
		size_t got;
		FILE *f;

		snprintf(path, sizeof(path), "/proc/%s/cmdline", e->d_name);
		f = e->d_name[0] >= '1' && e->d_name[0] <= '9' ? fopen(path, "re") : NULL;
		got = f ? fread(line, 1, sizeof(line) - 1, f) : 0;
		line[got] = '\0';
		for (size_t i = 0; i < got; i += strlen(line + i) + 1)
			n += !strcmp(line + i, word);
		if (f)
			fclose(f);
	}
	closedir(proc);
	return n;
}

/* Its children, too; whoever is killed cannot end them himself. */
START_TEST(a_killed_run_leaves_nothing_of_the_program)
{
	char spawn[300], line[PATH_MAX + 300], said[300], word[40];
	int run;
	FILE *f;

	snprintf(word, sizeof(word), "%d.25", 100000 + (int)getpid());
	snprintf(spawn, sizeof(spawn),
		 "cmd = 'trap \"\" TERM; sleep %s & sleep %s & wait', name = 'x', wait = false",
		 word, word);
	write_scenario("left", spawn, "say 'waiting'\nadvance '60s'");
	snprintf(line, sizeof(line), "echo $$; exec %s " SPAWN " 2>&1", rehome_program,
		 rehome_place, "left", rehome_place);
	f = popen(line, "re");
	ck_assert_ptr_nonnull(f);
	ck_assert_int_eq(fscanf(f, "%d", &run), 1);
	do
		ck_assert_ptr_nonnull(fgets(said, sizeof(said), f));
	while (!strstr(said, "waiting"));
	for (int i = 0; running(word) < 2; i++)
		rehome_pause(i);
	kill(run, SIGKILL);
	pclose(f);
	for (int i = 0; running(word); i++)
		rehome_pause(i);
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE_WITH(
			ctf_01_an_application_in_python_is_struck_and_its_events_are_expected,
			rehome_set_up, rehome_tear_down),
		SUITE_CASE_WITH(
			apf_02_an_application_in_c_needs_no_command_line_hangs_and_is_cut_off,
			rehome_set_up, rehome_tear_down),
		SUITE_CASE_WITH(what_a_killed_application_has_said_is_in_its_log, rehome_set_up,
				rehome_tear_down),
		{ .name = "an_end_that_nobody_ordered_is_judged_as_that_of_any_program",
		  .test = an_end_that_nobody_ordered_is_judged_as_that_of_any_program,
		  .setup = rehome_set_up,
		  .teardown = rehome_tear_down,
		  .loop_to = sizeof(ends) / sizeof(ends[0]) },
		SUITE_CASE_WITH(start_waits_for_a_program_that_is_about_to_end, rehome_set_up,
				rehome_tear_down),
		SUITE_CASE_WITH(the_program_is_told_of_the_run_by_its_environment, rehome_set_up,
				rehome_tear_down),
		SUITE_CASE_WITH(without_leave_nothing_is_run_and_the_command_is_shown,
				rehome_set_up, rehome_tear_down),
		{ .name = "a_mistake_is_shown_with_its_place",
		  .test = a_mistake_is_shown_with_its_place,
		  .setup = rehome_set_up,
		  .teardown = rehome_tear_down,
		  .loop_to = sizeof(mistakes) / sizeof(mistakes[0]) },
		SUITE_CASE_WITH(a_killed_run_leaves_nothing_of_the_program, rehome_set_up,
				rehome_tear_down),
	};

	return suite_main(argc, argv, "e2e/test_spawn", cases, sizeof(cases) / sizeof(cases[0]));
}
