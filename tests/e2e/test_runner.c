/* Many runs of one command: which ones, how many at a time, how often, and what is told of them. */
#include "tests/lib/suite.h"

#include <errno.h>
#include <jansson.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include "tests/lib/rehome.h"

/* What a file of our place holds, until the next one. */
static const char *file(const char *name)
{
	static char text[1 << 16];
	char path[300];
	FILE *f;
	size_t n;

	snprintf(path, sizeof(path), "%s/%s", rehome_place, name);
	f = fopen(path, "re");
	ck_assert_msg(f != NULL, "%s is missing", path);
	n = fread(text, 1, sizeof(text) - 1, f);
	text[n] = '\0';
	fclose(f);
	return text;
}

static void has(const char *name, const char *what)
{
	const char *text = file(name);

	ck_assert_msg(strstr(text, what) != NULL, "%s does not say '%s':\n%s", name, what, text);
}

#define WITH_IVR                                                                                   \
	"local c = cluster 'three-nodes'\n"                                                        \
	"local ivr = c:app('ivr', { user = 'ivr', ctimanagers = { 'ccm1', 'ccm2' } })\n"
#define OPEN "ivr:open 'CTIRP_5000'\n"
#define HEAD WITH_IVR OPEN

/* A folder with two scenarios that pass and one that fails. */
static void set_up(void)
{
	char folder[300];

	rehome_set_up();
	snprintf(folder, sizeof(folder), "%s/s", rehome_place);
	ck_assert_int_eq(mkdir(folder, 0777), 0);
	rehome_write("s/one.lua", HEAD "expect(ivr, 'DeviceInService', { device = 'CTIRP_5000' }, "
				       "within '2s', clause 'CMF-01')\n");
	rehome_write("s/two.lua",
		     HEAD "expect(ivr, 'DeviceInService', within '2s', clause 'DEV-01')\n");
	rehome_write("s/wrong.lua", HEAD
		     "local m = mark()\nsay 'ccm1 goes'\nc:kill('ccm1', 'callmanager')\n"
		     "expect(ivr, 'DeviceInService', { device = 'CTIRP_5000', node = 'ccm3' }, "
		     "within '5s', from(m), clause 'CMF-06')\n");
}

START_TEST(a_folder_runs_with_a_line_for_each_and_all_that_is_known_of_a_failure)
{
	ck_assert_int_eq(rehome_run("run %s/s -j 3 --report %s/r", rehome_place, rehome_place), 1);
	rehome_says("2 passed, 1 failed, 0 unknown");
	rehome_says("/s/wrong.lua:7: CMF-06: timed out waiting for ivr: DeviceInService CTIRP_5000 "
		    "at ccm3");
	rehome_says("    | ccm1 goes"); /* what it said by then */
	rehome_says("kill ccm1 callmanager: 8 phones moved to ccm2");
	rehome_says("CTIRP_5000 has been registered on ccm2 since");
	rehome_says("The CallManager on ccm1 was killed 5.0 s ago");
	ck_assert(!rehome_said("|running")); /* a raw trace line */
	rehome_says("wrong.lua --host=virtual --seed 1");
	has("r/wrong-virtual-1/last.txt", "ExistingCallCompleted");
	has("r/wrong-virtual-1/state.txt", "7 of 8 programs are ready");
	has("r/wrong-virtual-1/ladder.mmd", "FAULT kill ccm1:callmanager");
}
END_TEST

START_TEST(names_clauses_and_shards_choose_what_runs)
{
	ck_assert_int_eq(rehome_run("run %s/s --list --name one,*tw?.lua", rehome_place), 0);
	rehome_says("/s/one.lua");
	rehome_says("/s/two.lua");
	ck_assert(!rehome_said("wrong"));
	ck_assert_int_eq(rehome_run("run %s/s --list --clause CMF-06,DEV", rehome_place), 0);
	rehome_says("/s/two.lua");
	rehome_says("/s/wrong.lua");
	ck_assert(!rehome_said("one.lua"));
	ck_assert_int_eq(rehome_run("run %s/s --list --json --name one", rehome_place), 0);
	rehome_says("{\"event\":\"listed\",\"scenario\":\"");
	ck_assert_int_eq(rehome_run("run %s/s --list --shard 1/2", rehome_place), 0);
	rehome_says("/s/one.lua");
	rehome_says("/s/wrong.lua");
	ck_assert_int_eq(rehome_run("run %s/s --list --shard 2/2", rehome_place), 0);
	rehome_says("/s/two.lua");
	ck_assert(!rehome_said("one.lua"));
}
END_TEST

START_TEST(what_cannot_be_chosen_is_refused)
{
	static const char *const wrong[][2] = {
		{ "--name nobody", "none of 3 scenarios matches nobody" },
		{ "--clause APF-01", "asserts APF-01" },
		{ "--shard 4/4", "--shard 4/4 has no scenario to run" },
		{ "--shard 5/4", "expected I/N with I from 1 to N" },
		{ "--shard 0/4", "expected I/N with I from 1 to N" },
		{ "--shard 1/4x", "expected I/N with I from 1 to N" },
		{ "-j 0", "--jobs must be 1 to" },
		{ "--repeat 0", "--repeat must be 1 to" },
		{ "--retry-unknown 1000", "--retry-unknown must be 1 to" },
		{ "--timeout 0s", "--timeout 0s" },
		{ "--tap --json", "cannot be used together" },
		{ "--step -j 2", "cannot be used with --jobs" },
		{ "--keep -j 2", "cannot be used with --jobs" },
	};

	for (size_t i = 0; i < sizeof(wrong) / sizeof(wrong[0]); i++) {
		ck_assert_int_eq(rehome_run("run %s/s %s", rehome_place, wrong[i][0]), 2);
		rehome_says(wrong[i][1]);
	}
	ck_assert_int_eq(rehome_run("run"), 2);
	rehome_says("scenario is missing\nusage: run SCENARIO [");
	rehome_says(" [--mutant MUTANT]\n"); /* to its end */
	ck_assert_int_eq(
		rehome_run("run %s/s --no-report --junit /dev/null/j.xml --name one", rehome_place),
		2);
	rehome_says("Not a directory");
	ck_assert(!rehome_said("passed")); /* before anything runs */
	rehome_write("taken", "");
	ck_assert_int_eq(
		rehome_run("run %s/s --report %s/taken --name one", rehome_place, rehome_place), 2);
	rehome_says("/taken cannot be written: Not a directory; choose another folder with "
		    "--report, or use --no-report");
	ck_assert(!rehome_said("passed"));
	ck_assert_int_eq(
		rehome_run("run %s/s --no-report --junit /dev/full --name one", rehome_place), 3);
	rehome_says("/dev/full cannot be written: No space left on device");
}
END_TEST

START_TEST(runs_are_told_as_tap)
{
	ck_assert_int_eq(rehome_run("run %s/s --tap --report %s/r", rehome_place, rehome_place), 1);
	ck_assert(!strncmp(rehome_output, "TAP version 13\nok 1 - ", 22));
	rehome_says("not ok 3 - ");
	rehome_says("  verdict: failed\n  class: product\n  message: |\n");
	rehome_says("\n1..3\n");
}
END_TEST

START_TEST(that_a_fault_never_struck_is_in_every_form)
{
	const char *said = "a fault was never injected: ccm3:ctimanager did not come to CcSetupReq";

	rehome_write("s/waits.lua", HEAD "c:at('ccm3:ctimanager', 'CcSetupReq', 'kill ccm3')\n");
	ck_assert_int_eq(
		rehome_run("run %s/s --name waits --tap --junit %s/j.xml --summary %s/s.md "
			   "--report %s/r",
			   rehome_place, rehome_place, rehome_place, rehome_place),
		1);
	rehome_says(said);
	has("j.xml", said);
	has("s.md", said);
	has("r/waits-virtual-1/report.html",
	    "\"unstruck\":\"ccm3:ctimanager did not come to CcSetupReq\"");
}
END_TEST

START_TEST(runs_are_told_as_json_a_line_each)
{
	unsigned starts = 0, results = 0, ends = 0;
	char *rest = rehome_output;
	char *line;

	ck_assert_int_eq(
		rehome_run("run %s/s --json -j 2 --report %s/r", rehome_place, rehome_place), 1);
	while ((line = strsep(&rest, "\n")) && *line) {
		json_t *o = json_loads(line, 0, NULL);
		const char *event = json_string_value(json_object_get(o, "event"));

		ck_assert_msg(event != NULL, "this is no event: %s", line);
		starts += !strcmp(event, "started");
		ends += !strcmp(event, "end");
		if (!strcmp(event, "result")) {
			results++;
			ck_assert_ptr_nonnull(json_object_get(o, "verdict"));
			ck_assert_ptr_nonnull(json_object_get(o, "judged"));
			ck_assert_ptr_nonnull(json_object_get(o, "times"));
		}
		json_decref(o);
	}
	ck_assert_uint_eq(starts, 3);
	ck_assert_uint_eq(results, 3);
	ck_assert_uint_eq(ends, 1);
}
END_TEST

/* Somebody's letters from before UTF-8, or a text that was cut in one. */
START_TEST(words_that_are_no_utf_8_keep_nobody_from_telling_and_repeating_a_run)
{
	rehome_write("caf\xe9.lua", "local c = cluster 'three-nodes'\nassert(false, 'caf\\xe9')\n");
	ck_assert_int_eq(
		rehome_run("run %s/caf\xe9.lua --json --report %s/r", rehome_place, rehome_place),
		1);
	rehome_says("{\"event\":\"started\",\"scenario\":");
	rehome_says("\"event\":\"result\"");
	rehome_says(".lua:2: caf\xef\xbf\xbd\"");
	ck_assert_msg(rehome_run("replay %s/r/caf\xe9-virtual-1", rehome_place) == 0, "%s",
		      rehome_output);
}
END_TEST

START_TEST(a_summary_is_added_in_markdown_with_the_ladder_of_the_failure)
{
	rehome_write("summary.md", "# Mine\n");
	ck_assert_int_eq(
		rehome_run("run %s/s --summary %s/summary.md --junit %s/j.xml --report %s/r",
			   rehome_place, rehome_place, rehome_place, rehome_place),
		1);
	has("summary.md", "# Mine\n## Rehome, simulation backend: 2 passed, 1 failed, 0 unknown");
	has("summary.md", "```mermaid\nsequenceDiagram\n");
	has("summary.md", "MISSED ");
	has("summary.md", "FAULT kill ccm1:callmanager");
	has("summary.md", "rehome run ");
	has("j.xml", "tests=\"3\" failures=\"1\" errors=\"0\"");
	has("j.xml", "<failure type=\"product\" message=\"failed: ");
	has("j.xml", "repeat with: rehome run");
}
END_TEST

START_TEST(repeated_runs_have_the_next_seed_each_and_end_at_the_first_failure)
{
	ck_assert_int_eq(rehome_run("run %s/s/one.lua --repeat 3 --seed 7 --report %s/r",
				    rehome_place, rehome_place),
			 0);
	rehome_says("one.lua  seed 7\n");
	rehome_says("one.lua  seed 9\n");
	rehome_says("3 passed, 0 failed, 0 unknown");
	has("r/one-virtual-9/run.json", "\"seed\": \"9\"");
	ck_assert_int_eq(rehome_run("run %s/s --until-fail --no-report", rehome_place), 1);
	rehome_says("2 passed, 1 failed, 0 unknown");
}
END_TEST

START_TEST(on_a_busy_machine_a_scenario_that_does_not_wait_fails_and_repeats)
{
	char repeat[300];

	rehome_write("s/hasty.lua",
		     HEAD "advance '100ms'\n"
			  "assert(seen(ivr, 'DeviceInService', { device = 'CTIRP_5000' }) == 1)\n");
	ck_assert_int_eq(rehome_run("run %s/s/hasty.lua --repeat 9 --no-report", rehome_place), 0);
	ck_assert_int_eq(rehome_run("run %s/s/one.lua %s/s/two.lua --busy 300ms --repeat 9 "
				    "--no-report",
				    rehome_place, rehome_place),
			 0);
	ck_assert_int_eq(rehome_run("run %s/s/hasty.lua --busy 300ms --until-fail --repeat 99 "
				    "--no-report",
				    rehome_place),
			 1);
	ck_assert_ptr_nonnull(strstr(rehome_output, "repeat with: rehome "));
	snprintf(repeat, sizeof(repeat), "%s", strstr(rehome_output, "repeat with: rehome ") + 20);
	*strchrnul(repeat, '\n') = '\0';
	ck_assert_int_eq(rehome_run("%s --no-report", repeat), 1);
	ck_assert_int_eq(rehome_run("run %s/s/one.lua --host=real --busy 100ms", rehome_place), 2);
	rehome_says("--busy must be 1ms to 1s and requires --host=virtual");
}
END_TEST

START_TEST(when_the_time_of_all_is_over_what_runs_is_unknown_and_says_what_it_waited_for)
{
	rehome_write("s/a-long.lua", HEAD "advance '100m'\nadvance '100m'\n"
					  "expect(ivr, 'NewCall', within '2000m')\n");
	ck_assert_int_eq(rehome_run("run %s/s --timeout 3s --junit %s/j.xml --report %s/r "
				    "--host=real --clock-rate 1",
				    rehome_place, rehome_place, rehome_place),
			 3);
	rehome_says("the run timed out; line ");
	rehome_says("it was not run: --timeout expired");
	rehome_says("0 passed, 0 failed, 4 unknown");
	has("j.xml", "<error type=\"ended\"");
}
END_TEST

/* Comparing long strings takes few instructions, and the check before the run executes it. */
START_TEST(a_timeout_also_ends_the_check_of_a_scenario)
{
	rehome_write(
		"slow.lua",
		"local s = ('x'):rep(1e7) local a, b = s .. 'a', s .. 'b'\n"
		"while true do coroutine.resume(coroutine.create(function() return a == b end)) "
		"end\n");
	ck_assert_int_eq(rehome_run("run %s/slow.lua --timeout 1ms --no-report", rehome_place), 3);
	rehome_says("slow.lua:2: the run timed out");
}
END_TEST

START_TEST(a_run_that_only_lets_time_pass_is_unknown_too_when_its_time_is_over)
{
	rehome_write("long.lua", HEAD "for i = 1, 5000 do advance '100000m' end\n");
	ck_assert_int_eq(rehome_run("run %s/long.lua --timeout 6s --report %s/r", rehome_place,
				    rehome_place),
			 3);
	rehome_says("cluster state:");
	rehome_says("the run timed out; line 4: advancing 100000m");
	/* The bundle is that of any run. */
	has("r/long-virtual-1/run.json", "\"verdict\": \"unknown\"");
	has("r/long-virtual-1/state.txt", "8 of 8 programs are ready");
	/* Also where it came no further than its rehearsal. */
	ck_assert_int_eq(
		rehome_run("run %s/long.lua --host=real --timeout 2s --no-report", rehome_place),
		3);
	rehome_says("long.lua --host=real --seed 1");
}
END_TEST

/* The mark comes first, because real processes can answer before the next line runs. */
#define OVER_BUDGET                                                                                \
	WITH_IVR "budget '2s'\nlocal m = mark()\n" OPEN                                            \
		 "local e = expect(ivr, 'DeviceInService', within '2s')\n"                         \
		 "took('open', m, e, within '1us')\n"                                              \
		 "took('open, with room', m, e, within '10s')\n"

START_TEST(what_takes_longer_than_its_budget_fails)
{
	rehome_write("budget.lua", OVER_BUDGET "advance '3s'\n");
	ck_assert_int_eq(rehome_run("run %s/budget.lua --report %s/r", rehome_place, rehome_place),
			 1);
	rehome_says("OVER BUDGET of 0 ms");
	rehome_says("OVER BUDGET of 2000 ms");
	rehome_says("over budget: the whole run took 4");
	rehome_says(" ms of 2000 ms, open took ");
	has("r/budget-virtual-1/times.json", "\"budget_ms\": 2000");
	has("r/budget-virtual-1/times.json", "\"over\": true");
	has("r/budget-virtual-1/times.json", "\"over\": false");
	has("r/budget-virtual-1/run.json", "\"verdict\": \"failed\"");
	has("r/budget-virtual-1/report.html", "verdict: failed");
	ck_assert_int_eq(rehome_run("replay %s/r/budget-virtual-1", rehome_place), 0);
	rehome_says("verdict: failed, as recorded");
	rehome_write("budget.lua", OVER_BUDGET);
	ck_assert_int_eq(rehome_run("run %s/budget.lua --no-report --host=real", rehome_place), 1);
	rehome_says("over budget: ");
}
END_TEST

START_TEST(a_budget_is_only_reported_when_exploring_or_with_simulated_load)
{
	rehome_write("budget.lua", OVER_BUDGET);
	ck_assert_int_eq(rehome_run("run %s/budget.lua --no-report --busy 5ms", rehome_place), 0);
	rehome_write("budget.lua", "strict(false)" OVER_BUDGET);
	ck_assert_int_eq(rehome_run("run %s/budget.lua --no-report", rehome_place), 0);
	rehome_says("OVER BUDGET of 0 ms");
	ck_assert_int_eq(rehome_run("run %s/budget.lua --no-report --strict-budgets", rehome_place),
			 1);
	rehome_says("--seed 1 --strict-budgets\n");
}
END_TEST

START_TEST(scenarios_of_one_name_leave_bundles_of_their_own)
{
	char folder[300];

	snprintf(folder, sizeof(folder), "%s/s/t", rehome_place);
	ck_assert_int_eq(mkdir(folder, 0777), 0);
	rehome_write("s/t/one.lua", HEAD "advance '1s'\n");
	ck_assert_int_eq(
		rehome_run("run %s/s --name one --report %s/r", rehome_place, rehome_place), 0);
	rehome_says("2 passed");
	snprintf(folder, sizeof(folder), "%s/r/tmp-%s-s-t-one-virtual-1", rehome_place,
		 strrchr(rehome_place, '/') + 1);
	ck_assert_msg(access(folder, F_OK) == 0, "%s is missing", folder);
	/* In one folder, too. */
	rehome_write("s/t/one.transcript", "> cluster three-nodes\n");
	ck_assert_int_eq(rehome_run("run %s/s/t --report %s/r2", rehome_place, rehome_place), 0);
	snprintf(folder, sizeof(folder), "%s/r2/tmp-%s-s-t-one-transcript-virtual-1", rehome_place,
		 strrchr(rehome_place, '/') + 1);
	ck_assert_msg(access(folder, F_OK) == 0, "%s is missing", folder);
}
END_TEST

START_TEST(a_run_that_was_killed_is_repeated_with_all_its_options)
{
	const struct rlimit seconds = { .rlim_cur = 2, .rlim_max = RLIM_INFINITY };

	rehome_write("long.lua", HEAD "for i = 1, 5000 do advance '100000m' end\n");
	ck_assert_int_eq(setrlimit(RLIMIT_CPU, &seconds), 0);
	ck_assert_int_eq(rehome_run("run %s/long.lua --no-report --speed 3 --busy 50ms --seed 7 "
				    "--mutant rehome-during-call",
				    rehome_place),
			 1);
	rehome_says("the run was killed by signal");
	rehome_says("long.lua --host=virtual --seed 7 --speed 3 --busy 50ms --mutant "
		    "rehome-during-call\n");
}
END_TEST

/* As on a machine that is full of them. The sanitizer's search for leaks would need one, too. */
static void forbid_processes(void)
{
	struct sock_filter filter[] = {
		BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, nr)),
		BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, __NR_clone, 0, 1),
		BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | EAGAIN),
		BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW),
	};
	const struct sock_fprog program = { sizeof(filter) / sizeof(filter[0]), filter };

	if (setenv("ASAN_OPTIONS", "detect_leaks=0", 1) < 0 ||
	    prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) < 0 ||
	    prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &program) < 0)
		_exit(126);
}

START_TEST(the_line_that_repeats_a_run_can_be_pasted)
{
	rehome_write("two words.lua", HEAD "assert(false)\n");
	ck_assert_int_eq(rehome_run("run '%s/two words.lua' --no-report", rehome_place), 1);
	rehome_says("/two words.lua' --host=virtual --seed 1\n");
}
END_TEST

START_TEST(what_finds_no_process_to_run_in_is_unknown)
{
	char junit[300], folder[300];
	int status;
	pid_t pid;

	snprintf(junit, sizeof(junit), "%s/j.xml", rehome_place);
	snprintf(folder, sizeof(folder), "%s/s", rehome_place);
	pid = fork();
	if (pid == 0) {
		forbid_processes();
		execl(rehome_program, rehome_program, "run", folder, "--no-report", "--junit",
		      junit, (char *)NULL);
		_exit(127);
	}
	ck_assert_int_eq(waitpid(pid, &status, 0), pid);
	ck_assert_msg(WIFEXITED(status) && WEXITSTATUS(status) == 3, "status %x", (unsigned)status);
	has("j.xml", "tests=\"3\" failures=\"0\" errors=\"3\"");
	has("j.xml", "it was not run: cannot start a worker process");
}
END_TEST

START_TEST(a_scenario_that_is_named_twice_runs_once)
{
	ck_assert_int_eq(rehome_run("run %s/s/two.lua %s/s %s/s/../s/one.lua --name one,two "
				    "--no-report",
				    rehome_place, rehome_place, rehome_place),
			 0);
	rehome_says("2 passed, 0 failed");
}
END_TEST

START_TEST(without_a_report_nothing_is_left_of_a_run)
{
	char folder[300];

	snprintf(folder, sizeof(folder), "%s/empty", rehome_place);
	ck_assert_int_eq(mkdir(folder, 0777), 0);
	ck_assert_int_eq(chdir(folder), 0);
	unsetenv("REHOME_VERDICTS");
	ck_assert_int_eq(rehome_run("run %s/s --no-report", rehome_place), 1);
	ck_assert_msg(rmdir(folder) == 0, "something is left in %s", folder);
}
END_TEST

/* The last verdict of the virtual host about a clause, as the clause map has it. */
static bool clause_failed(const char *id)
{
	json_t *list, *item;
	size_t i;
	bool failed = false;

	ck_assert_msg(rehome_run("clauses --json") == 0, "%s", rehome_output);
	list = json_loads(rehome_output, 0, NULL);
	json_array_foreach(list, i, item)
	{
		const char *verdict = json_string_value(json_object_get(item, "virtual"));

		if (!strcmp(json_string_value(json_object_get(item, "id")), id))
			failed = verdict && !strcmp(verdict, "failed");
	}
	json_decref(list);
	return failed;
}

START_TEST(a_verdict_counts_for_its_clause_as_long_as_its_scenario_is_there)
{
	char path[300];

	snprintf(path, sizeof(path), "%s/v", rehome_place);
	setenv("REHOME_VERDICTS", path, 1);
	rehome_write("s/gone.lua",
		     HEAD "never(ivr, 'DeviceInService', within '2s', clause 'USR-03')\n");
	ck_assert_int_eq(rehome_run("run %s/s/gone.lua --no-report", rehome_place), 1);
	ck_assert(clause_failed("USR-03"));
	snprintf(path, sizeof(path), "%s/s/t", rehome_place);
	ck_assert_int_eq(mkdir(path, 0777), 0);
	rehome_write("s/t/gone.lua",
		     HEAD "expect(ivr, 'DeviceInService', within '2s', clause 'DEV-01')\n");
	ck_assert_int_eq(rehome_run("run %s/s/t/gone.lua --no-report", rehome_place), 0);
	ck_assert_msg(clause_failed("USR-03"), "one of the same name has taken its place");
	snprintf(path, sizeof(path), "%s/s/gone.lua", rehome_place);
	ck_assert_int_eq(unlink(path), 0);
	ck_assert(!clause_failed("USR-03"));
}
END_TEST

/* Runs with --step; actions during a fault or a ringing call must have that prefix. */
static void step_through_faults(const char *host, const char *prefix)
{
	static const char *const timed[] = { "thaw", "heal ccm2 ccm3", "heal ccm2 outside",
					     "unlock_database", "term" };
	char words[400], line[100];

	rehome_write("step.lua",
		     "local c = cluster 'three-nodes'\n"
		     "c:freeze 'ccm3:ctimanager' c:thaw 'ccm3:ctimanager'\n"
		     "c:cut('ccm2', 'ccm3') c:heal('ccm2', 'ccm3')\n"
		     "c:cut('ccm2', 'outside') c:heal('ccm2', 'outside')\n"
		     "c:lock_database() c:unlock_database()\n"
		     "c:kill 'ccm3:ctimanager'\n"
		     "local a = c:phone 'SEP000000000001'\n"
		     "a:call '1002'\n"
		     "expect(a, 'StationCallState', { state = 'RingOut' }, within '30s')\n"
		     "c:term 'ccm2:ctimanager'\n");
	snprintf(words, sizeof(words), "run %s/step.lua --step --no-report --host=%s", rehome_place,
		 host);
	ck_assert_int_eq(rehome_typed("", words), 0);
	for (size_t i = 0; i < sizeof(timed) / sizeof(timed[0]); i++) {
		snprintf(line, sizeof(line), "%s%s", prefix, timed[i]);
		rehome_says(line);
	}
	rehome_says("next: freeze");
	rehome_says("next: kill");
}

START_TEST(step_waits_before_every_fault_in_virtual_time)
{
	step_through_faults("virtual", "next: ");
}
END_TEST

START_TEST(step_does_not_prolong_a_fault_in_real_time)
{
	step_through_faults("real", "do      ");
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
#define CASE(t) SUITE_CASE_WITH(t, set_up, rehome_tear_down)
		CASE(a_folder_runs_with_a_line_for_each_and_all_that_is_known_of_a_failure),
		CASE(names_clauses_and_shards_choose_what_runs),
		CASE(what_cannot_be_chosen_is_refused),
		CASE(step_waits_before_every_fault_in_virtual_time),
		CASE(step_does_not_prolong_a_fault_in_real_time),
		CASE(runs_are_told_as_tap),
		CASE(that_a_fault_never_struck_is_in_every_form),
		CASE(runs_are_told_as_json_a_line_each),
		CASE(words_that_are_no_utf_8_keep_nobody_from_telling_and_repeating_a_run),
		CASE(a_summary_is_added_in_markdown_with_the_ladder_of_the_failure),
		CASE(repeated_runs_have_the_next_seed_each_and_end_at_the_first_failure),
		CASE(on_a_busy_machine_a_scenario_that_does_not_wait_fails_and_repeats),
		CASE(when_the_time_of_all_is_over_what_runs_is_unknown_and_says_what_it_waited_for),
		SUITE_STRESS(a_run_that_only_lets_time_pass_is_unknown_too_when_its_time_is_over,
			     set_up, rehome_tear_down),
		SUITE_STRESS(a_timeout_also_ends_the_check_of_a_scenario, set_up, rehome_tear_down),
		CASE(what_takes_longer_than_its_budget_fails),
		CASE(a_budget_is_only_reported_when_exploring_or_with_simulated_load),
		CASE(scenarios_of_one_name_leave_bundles_of_their_own),
		CASE(a_run_that_was_killed_is_repeated_with_all_its_options),
		CASE(the_line_that_repeats_a_run_can_be_pasted),
		CASE(what_finds_no_process_to_run_in_is_unknown),
		CASE(a_scenario_that_is_named_twice_runs_once),
		CASE(without_a_report_nothing_is_left_of_a_run),
		CASE(a_verdict_counts_for_its_clause_as_long_as_its_scenario_is_there),
	};

	return suite_main(argc, argv, "e2e/test_runner", cases, sizeof(cases) / sizeof(cases[0]));
}
