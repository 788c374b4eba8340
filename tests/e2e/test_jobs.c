/* The rules of docs/reference/jobs.md: no job reports success for something that it did not check. */
#include "tests/lib/rehome.h"
#include "tests/lib/suite.h"

#include <stdio.h>

#include "sim/script/script.h"

/*
 * `start` runs a job under timeout(1), which passes a signal on to the job and again to its process
 * group. `stop SIGNAL STATUS` sends it. long.lua does not end; its run has begun once `await` finds
 * the run.json of its bundle.
 */
static const char functions[] =
	"rehome() { \"$program\" \"$@\"; }\n"
	"exits() { want=$1; shift; got=0; \"$@\" >said 2>&1 || got=$?; tail said; test $got = "
	"$want; }\n"
	"has() { grep -q -e \"$2\" \"$1\" || { cat \"$1\"; false; }; }\n"
	"start() { timeout 600 \"$program\" \"$@\" >out 2>&1 & job=$!; }\n"
	"await() { set +x; until eval \"$1\"; do kill -0 $job; sleep 0.02; done; set -x; }\n"
	"ended() { wait $job && got=0 || got=$?; job=; cat out; test $got = $1; }\n"
	"stop() { kill -$1 $job; ended $2; }\n"
	"trap 'test -z \"$job\" || kill $job' EXIT\n"
	"old_junit() { echo '<testsuite tests=\"3\" failures=\"0\"/>' >j.xml; }\n"
	"cluster=\"local c = cluster 'three-nodes'\"\n"
	"echo \"$cluster c:rest()\" >ok.lua\n"
	"echo \"$cluster for i = 1, 100000 do advance '60s' end\" >long.lua\n"
	"page=rehome-report/audit/index.html\n";

static void script(const char *text)
{
	rehome_script(functions, text);
}

static const char *const signals[] = { "INT 130", "TERM 143", "HUP 129" };

START_TEST(a_signal_to_the_group_leaves_the_results_of_this_run)
{
	char text[1000];

	snprintf(text, sizeof(text),
		 "rehome run ok.lua --junit j.xml\n"
		 "start run long.lua ok.lua --junit j.xml --summary s.md --tap\n"
		 "await 'test -e rehome-report/long-virtual-1/run.json'\n"
		 "stop %s\n"
		 "has j.xml 'tests=\"2\" failures=\"0\" errors=\"1\" skipped=\"1\"'\n"
		 "has j.xml 'type=\"ended\" message=\"unknown: long.lua:1: interrupted'\n"
		 "has s.md '0 passed, 0 failed, 1 unknown'\n"
		 "has out '^1..2$'\n"
		 "has rehome-report/long-virtual-1/report.html 'long.lua:1: interrupted'\n"
		 "test ! -e rehome-report/ok-virtual-1\n",
		 signals[_i]);
	script(text);
}
END_TEST

/* The stub for a server program never becomes ready. */
START_TEST(a_signal_while_the_cluster_starts_leaves_a_report_and_the_logs)
{
	script("mkdir bin; cp \"$program\" bin\n"
	       "for p in ctimanager phones; do ln -s \"${program%/*}/$p\" bin; done\n"
	       "printf '#!/bin/sh\\necho starting; : >started; exec sleep 600\\n' "
	       ">bin/callmanager\n"
	       "chmod +x bin/callmanager; program=$PWD/bin/rehome\n"
	       "echo 'cluster [[return { nodes = { \"a\" } }]]' >ok.lua\n"
	       "start run ok.lua --host=real\n"
	       "await 'test -e started'\n"
	       "stop TERM 143\n"
	       "has rehome-report/ok-real-1/report.html interrupted\n"
	       "cat rehome-report/ok-real-1/logs/* | grep starting\n"
	       "test ! -e rehome\n");
}
END_TEST

static volatile sig_atomic_t interrupted;

static void interrupt(void *arg, struct sim_host *host)
{
	(void)arg;
	(void)host;
	interrupted = SIGTERM;
}

/* Time stands still after a signal, so a loop that waits for a deadline would never end. */
START_TEST(a_signal_ends_the_wait_for_a_quiet_cluster)
{
	static struct sim_run run;
	const struct sim_run_options options = { .seed = 1,
						 .speed = 1,
						 .quiet = true,
						 .calm = true,
						 .interrupted = &interrupted,
						 .ready = interrupt };
	char path[PATH_MAX];

	rehome_write("calm.lua", "local c = cluster 'three-nodes'\nc:kill 'ccm1'\n");
	snprintf(path, sizeof(path), "%s/calm.lua", rehome_place);
	sim_scenario_run(&run, path, &options);
	ck_assert_int_eq(run.verdict, SIM_UNKNOWN);
	ck_assert_int_eq(run.blame, SIM_BLAME_ENDED);
	sim_run_free(&run);
}
END_TEST

START_TEST(a_killed_run_leaves_no_older_pass)
{
	script("old_junit; chmod 640 j.xml\n"
	       "\"$program\" run long.lua --junit j.xml >out 2>&1 & job=$!\n"
	       "await 'test -e rehome-report/long-virtual-1/run.json'\n"
	       "stop KILL 137\n"
	       "has j.xml '<error type=\"ended\" message=\"rehome run did not finish'\n"
	       "test $(stat -c %a j.xml) = 640\n");
}
END_TEST

START_TEST(a_closed_pipe_interrupts_a_run)
{
	script("{ exits 141 sh -c 'exec \"$0\" run ok.lua --until-fail --junit j.xml >&3' "
	       "\"$program\" 3>&1 >&2 && : >right; } | true\n"
	       "test -e right; has j.xml '<error type=\"ended\" message=\"unknown: '\n");
}
END_TEST

START_TEST(an_invalid_command_leaves_no_older_pass)
{
	script("rehome run ok.lua; rehome audit three-nodes --brief || test $? = 1\n"
	       "for words in 'run --bogus ok.lua' 'run ok.lua --seed x' 'run ok.lua --name none' "
	       "'run ok.lua --shard 2/2' 'run' 'drill --user ivr'; do\n"
	       "  old_junit; exits 2 rehome $words --junit j.xml; has j.xml '<error '\n"
	       "done\n"
	       "has j.xml 'message=\"drill: --call is required'\n"
	       "for words in '--bogus run --junit j.xml' '--junit j.xml run' 'rnu --junit j.xml'; "
	       "do\n"
	       "  old_junit; exits 2 rehome $words ok.lua; has j.xml 'message=\"there is no '\n"
	       "done\n"
	       "exits 2 rehome audit missing.lua; has $page 'did not finish'; has $page "
	       "missing.lua\n"
	       "echo 'c(' >ok.lua; exits 2 rehome run ok.lua\n"
	       "test ! -e rehome-report/ok-virtual-1\n");
}
END_TEST

START_TEST(a_mistake_in_an_option_is_named)
{
	script("exits 2 rehome explore --time 0s; has said 'time 0s: expected'\n"
	       "exits 2 rehome explore --seeds 1 --bundles ok.lua/x; has said 'cannot be written'\n"
	       "exits 2 rehome run ok.lua --report ''; has said 'folder is empty'\n"
	       "echo \"$cluster never(c, 'SDLLinkOOS', within '1s', clause 'CMF-06')\" >c.lua\n"
	       "exits 2 rehome run ok.lua c.lua --list --name ok,typo,c.lua --clause CMF\n"
	       "has said 'name typo matches no'\n"
	       "exits 2 rehome run c.lua --clause CMF,CTF; has said 'clause CTF matches no'\n"
	       "exits 0 rehome bench --help; has said '^  encoding '\n");
}
END_TEST

/* The time can expire during a run or between two. */
START_TEST(an_endless_series_that_times_out_is_unknown)
{
	script("echo 'assert(true)' >ok.lua\n"
	       "exits 3 rehome run ok.lua --until-fail --timeout 20ms --no-report\n"
	       "has said '0 failed, 1 unknown\\|^unknown'\n");
}
END_TEST

START_TEST(an_interrupted_run_keeps_no_cluster_and_its_rehearsal_prints_no_warning)
{
	script("cat >k.lua <<EOF\n"
	       "local c = cluster [[return { nodes = { 'a' } }]]\n"
	       "c:administer \"add usergroup g --roles 'Standard Packet Sniffing'\"\n"
	       "advance '5m'\n"
	       "EOF\n"
	       "start run k.lua --host=real --keep\n"
	       "await 'test -e rehome-report/k-real-1/run.json && grep -q simulated out'\n"
	       "stop INT 130\n"
	       "test $(grep -c 'not simulated' out) = 1\n"
	       "exits 2 rehome status; has said 'none is running'\n");
}
END_TEST

START_TEST(the_users_of_a_database_violate_no_invariant)
{
	script("rehome admin create --topology three-nodes x.db\n"
	       "rehome admin --database x.db add usergroup G --roles "
	       "'Standard CTI Enabled,Standard CTI Allow Control of All Devices'\n"
	       "rehome admin --database x.db add applicationuser u --password p --usergroups G\n"
	       "cat >d.lua <<EOF\n"
	       "local c = cluster './x.db'\n"
	       "local x = c:app('x', { user = 'u', password = 'p', ctimanagers = { 'ccm1' } })\n"
	       "x:open 'SEP000000000001' expect(x, 'LineInService', within '5s')\n"
	       "c:rest({ prove = true })\n"
	       "EOF\n"
	       "exits 0 rehome run d.lua --no-report\n");
}
END_TEST

START_TEST(only_results_are_invalidated_and_only_by_a_job)
{
	script("echo notes >notes; exits 2 rehome run --junit notes --bogus; has notes '^notes$'\n"
	       "old_junit; rehome run ok.lua --list --junit j.xml; has j.xml 'tests=\"3\"'\n"
	       "echo \"$cluster assert(false)\" >ok.lua; exits 1 rehome run ok.lua\n"
	       "echo 'c(' >ok.lua; exits 2 rehome run ok.lua\n"
	       "has rehome-report/ok-virtual-1/run.json '\"failed\"'\n");
}
END_TEST

START_TEST(a_job_that_checks_nothing_does_not_pass)
{
	script("exits 2 rehome explore --seeds 1..2 --shard 3/3; has said 'selects none of the "
	       "seeds'\n"
	       "test $(grep -c invariant said) = 0\n"
	       "rehome explore --seeds 1 --resume r; rehome explore --seeds 1 --resume r\n"
	       "exits 2 rehome explore --seeds 1 --shard 2/2 --resume r\n"
	       "rehome admin create --topology three-nodes lineless.db\n"
	       "rehome sql --database lineless.db 'DELETE FROM devicenumplanmap'\n"
	       "exits 2 rehome audit lineless.db; has said 'nothing to audit.*it has no line'\n"
	       "exits 2 rehome bench ''; has said 'the list of benchmarks is empty'\n");
}
END_TEST

#ifdef REHOME_COVERAGE /* gcov writes at exit, when rehome no longer catches SIGXFSZ */
#define WITHOUT_GCOV "trap '' XFSZ; export GCOV_PREFIX=/dev/null; "
#else
#define WITHOUT_GCOV ""
#endif

/* A limit on the file size stands for a full disk. */
START_TEST(a_result_that_cannot_be_written_is_not_a_pass)
{
	script("limited() { (ulimit -f 8; " WITHOUT_GCOV "rehome \"$@\"); }\n"
	       "exits 3 limited run ok.lua --junit j.xml\n"
	       "has j.xml 'type=\"harness\" message=\"unknown: ok.lua: the bundle is incomplete'\n"
	       "exits 3 rehome run ok.lua --no-report --junit /dev/full --summary s.md\n"
	       "has s.md '1 passed'\n"
	       "exits 3 limited audit three-nodes --brief; has $page 'did not finish'\n"
	       "exits 3 rehome explore --mutant $(rehome mutants | awk 'NR == 2 { print $1 }') "
	       "--seeds 1 --out /dev/full\n"
	       "mkdir -p b/second-oos.lua\n"
	       "exits 3 rehome explore --mutant second-oos --bundles b; has said 'could not be "
	       "saved'\n"
	       "exits 3 sh -c '\"$0\" explore --seeds 1 --out r >&-' \"$program\"\n"
	       "test $(wc -l <r) = 1\n");
}
END_TEST

START_TEST(a_job_that_can_write_nothing_keeps_the_old_junit_file)
{
	script("old_junit; cp j.xml before\n"
	       "full() { (set +ex; ulimit -f 0; " WITHOUT_GCOV
	       "rehome \"$@\" 2>&1; echo status $?) | cat >said; }\n"
	       "full audit three-nodes --no-report --brief --junit j.xml\n"
	       "has said 'j.xml cannot be written'; has said 'status 3'; cmp before j.xml\n");
}
END_TEST

START_TEST(an_interrupted_mutant_search_reports_no_mutant_as_missed)
{
	script("start explore --mutants --out r\n"
	       "await 'test -e r && test -n \"$(cat /proc/$(tr -d \" \" "
	       "</proc/$job/task/$job/children)/task/*/children 2>/dev/null)\"'\n"
	       "stop TERM 143\n"
	       "has out '^interrupted: the search for'; has out ' 0 not found'\n"
	       "test $(grep -c '\"found\":false' r) = 0\n");
}
END_TEST

START_TEST(an_interrupted_bench_prints_the_finished_figures)
{
	script("start bench encoding,idle --quick --repeat 32\n"
	       "await 'grep -q \"^bench: idle\" out'\n"
	       "stop TERM 143\n"
	       "has out '^encoding\\.'; has out '^interrupted: '\n");
}
END_TEST

START_TEST(parallel_jobs_keep_their_own_reports)
{
	script("mkdir b; cp ok.lua b/long.lua\n"
	       "start run long.lua --repeat 2\n"
	       "await 'test -e rehome-report/long-virtual-1/run.json'\n"
	       "exits 0 rehome run b/long.lua; has said 'report: "
	       "rehome-report/long-virtual-1-job2/'\n"
	       "exits 0 rehome run b/long.lua --seed 2; has said '/long-virtual-2-job2/'\n"
	       "exits 0 rehome run b/long.lua --seed 3; has said '/long-virtual-3/'\n"
	       "stop TERM 143\n"
	       "has rehome-report/long-virtual-1/run.json interrupted\n"
	       "has rehome-report/long-virtual-1-job2/run.json '\"passed\"'\n"
	       "exits 0 rehome run b/long.lua; has said '/long-virtual-1/'\n");
}
END_TEST

/* The first audit waits for its topology, which is a pipe. */
START_TEST(parallel_audits_keep_their_own_pages)
{
	script("mkdir rehome-report; mkfifo t.lua\n"
	       "start audit t.lua; exec 3>t.lua\n"
	       "rehome audit three-nodes --json >second || test $? = 1\n"
	       "has second rehome-report/audit-job2/index.html\n"
	       "stop TERM 143; has out 'audit was interrupted'\n");
}
END_TEST

START_TEST(the_variable_selects_the_cluster_under_a_long_temporary_directory)
{
	script("unset XDG_RUNTIME_DIR; export REHOME_CLUSTER=job2\n"
	       "export TMPDIR=\"$PWD/a workspace@tmp/$(printf %0100d 1)\"; mkdir -p \"$TMPDIR\"\n"
	       "\"$program\" up --nodes 1 --foreground >out 2>&1 & job=$!\n"
	       "await 'grep -q \"cluster job2 is ready\" out'\n"
	       "rehome status; rehome alarms; rehome admin list node; rehome shell -c status\n"
	       "exits 2 rehome --cluster other down; has said \"no cluster 'other'; running: "
	       "job2\"\n"
	       "exits 2 env REHOME_CLUSTER=other \"$program\" down; has said 'from "
	       "REHOME_CLUSTER'\n"
	       "exits 2 env TMPDIR=\"${TMPDIR}2\" \"$program\" status; has said 'none is running'\n"
	       "rehome down; ended 0\n"
	       "test ! -e \"$(sed -n 's|.* programs, \\(.*\\)/job2 on .*|\\1|p' out)\"\n");
}
END_TEST

int main(int argc, char **argv)
{
	struct suite_case cases[] = {
		SUITE_LOOP(a_signal_to_the_group_leaves_the_results_of_this_run, 0, 3),
		SUITE_CASE(a_signal_while_the_cluster_starts_leaves_a_report_and_the_logs),
		SUITE_CASE(a_signal_ends_the_wait_for_a_quiet_cluster),
		SUITE_CASE(a_killed_run_leaves_no_older_pass),
		SUITE_CASE(a_closed_pipe_interrupts_a_run),
		SUITE_CASE(an_invalid_command_leaves_no_older_pass),
		SUITE_CASE(a_mistake_in_an_option_is_named),
		SUITE_CASE(an_endless_series_that_times_out_is_unknown),
		SUITE_CASE(an_interrupted_run_keeps_no_cluster_and_its_rehearsal_prints_no_warning),
		SUITE_CASE(the_users_of_a_database_violate_no_invariant),
		SUITE_CASE(only_results_are_invalidated_and_only_by_a_job),
		SUITE_CASE(a_job_that_checks_nothing_does_not_pass),
		SUITE_CASE(a_result_that_cannot_be_written_is_not_a_pass),
		SUITE_CASE(a_job_that_can_write_nothing_keeps_the_old_junit_file),
		SUITE_CASE(an_interrupted_mutant_search_reports_no_mutant_as_missed),
		SUITE_CASE(an_interrupted_bench_prints_the_finished_figures),
		SUITE_CASE(parallel_jobs_keep_their_own_reports),
		SUITE_CASE(parallel_audits_keep_their_own_pages),
		SUITE_CASE(the_variable_selects_the_cluster_under_a_long_temporary_directory),
	};

	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		cases[i].setup = rehome_set_up;
		cases[i].teardown = rehome_tear_down;
	}
	return suite_main(argc, argv, "e2e/test_jobs", cases, sizeof(cases) / sizeof(cases[0]));
}
