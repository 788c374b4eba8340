/* The results of `rehome run` as other programs read them: prove for TAP, libxml2 for JUnit. */
#include <libxml/parser.h>
#include <libxml/xpath.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "common/base/prng.h"
#include "tests/lib/rehome.h"
#include "tests/lib/scenario.h"
#include "tests/lib/suite.h"

#define WARNS	 PHONES "never(c, 'SDLLinkOOS', within '1ms')\na:pickup()\n"
#define EXPLORES "strict(false) " WARNS
#define CRASHES	 CLUSTER "c:spawn { name = 'mine', cmd = { 'sh', beside 'crash.sh' } }\n"

static void set_up(void)
{
	rehome_set_up();
	ck_assert_int_eq(chdir(rehome_place), 0);
	ck_assert_int_eq(mkdir("s", 0777), 0);
}

/* out/a/j.xml is well-formed, and the XPath expression is true in it. */
static void junit_has(const char *expression)
{
	xmlDoc *doc = xmlReadFile("out/a/j.xml", NULL, XML_PARSE_NONET);
	xmlXPathContext *context = xmlXPathNewContext(doc);
	xmlXPathObject *result;

	ck_assert_ptr_nonnull(doc);
	result = xmlXPathEvalExpression((const xmlChar *)expression, context);
	ck_assert_msg(result && xmlXPathCastToBoolean(result), "%s is false", expression);
	xmlXPathFreeObject(result);
	xmlXPathFreeContext(context);
	xmlFreeDoc(doc);
}

/* prove parses the last output without an error, and prints that. */
static void prove_says(const char *what)
{
	rehome_write("out.tap", rehome_output);
	ck_assert_int_ne(system("prove --norc --exec cat out.tap >proved 2>&1"), -1);
	ck_assert(!rehome_wrote("proved", "Parse errors"));
	ck_assert_msg(rehome_wrote("proved", what), "prove does not say '%s'", what);
}

START_TEST(refusals_are_in_every_output_on_both_hosts)
{
	static const char line[] = "s/w.lua:4: refused: SEP000000000001 pickup";

	rehome_write("s/w.lua", EXPLORES);
	ck_assert_int_eq(rehome_run("run s --junit out/a/j.xml --summary out/b/s.md --report "
				    "out/c/r --trace out/d/t"),
			 0);
	rehome_says(line);
	junit_has("contains(//system-out, 's/w.lua:4: refused')");
	ck_assert(rehome_wrote("out/b/s.md", line));
	ck_assert(rehome_wrote("out/c/r/w-virtual-1/report.html", "w.lua:4</td>"));
	ck_assert(rehome_wrote("out/d/t", "key refused"));
	ck_assert_int_eq(rehome_run("run s --json --no-report"), 0);
	rehome_says("\"refusals\":[{\"line\":4,");
	ck_assert_int_eq(rehome_run("run s --strict --no-report"), 1);
	rehome_says(line);
	ck_assert_ptr_null(strstr(strstr(rehome_output, line) + 1, line));
	ck_assert_ptr_null(strstr(rehome_output, "last event log entries"));
	ck_assert_int_eq(rehome_run("run s --strict --host=real --tap --no-report"), 1);
	rehome_says(line);
	rehome_says("--seed 1 --strict");
}
END_TEST

START_TEST(warnings_are_in_every_output)
{
	static const char line[] = "s/w.lua:3: warning: assert was never reached";

	rehome_write("s/w.lua", "strict(false) " CLUSTER "never(c, 'SDLLinkOOS', within '1ms')\n"
				"if not c then assert(c) end\n");
	ck_assert_int_eq(rehome_run("run s --junit out/a/j.xml --summary out/s.md --report out/r"),
			 0);
	rehome_says(line);
	rehome_says("(1 warning)");
	junit_has("contains(//system-out, 's/w.lua:3: warning')");
	ck_assert(rehome_wrote("out/s.md", line));
	ck_assert(rehome_wrote("out/r/w-virtual-1/report.html", "assert was never reached"));
	ck_assert(rehome_wrote("out/r/w-virtual-1/run.json", "not-reached"));
	ck_assert_int_eq(rehome_run("run s --strict --tap --no-report"), 1);
	rehome_says(line);
	prove_says("Failed test:  1");
}
END_TEST

START_TEST(real_time_reports_a_deadline_met_by_the_slack_and_a_skipped_check)
{
	rehome_write("s/w.lua", PHONES "c:slow('phones', 'ccm1', '20ms') a:offhook()\n"
				       "expect(a, 'StationStartTone', within '1ms')\nc:rest()\n");
	ck_assert_int_eq(rehome_run("run s --host=real --json --no-report"), 0);
	rehome_says("\"warnings\":[{\"line\":4,");
	rehome_says("\"code\":\"late\"");
	rehome_says("the invariants were not checked");
}
END_TEST

START_TEST(scenarios_that_do_not_run_are_skipped_with_the_reason)
{
	rehome_write("s/w.lua", EXPLORES);
	rehome_write("s/crash.lua", CRASHES);
	rehome_write("s/lab.lua", "return { operator = '1001' }");
	ck_assert_int_eq(rehome_run("run s --no-report --tap --junit out/a/j.xml"), 0);
	rehome_says("s/crash.lua # SKIP c:spawn requires");
	prove_says("Result: PASS");
	junit_has("/testsuite[@tests=3 and "
		  "@skipped=2]/*[@name='s/lab.lua']/skipped[contains(@message, 'topology')]");
	ck_assert_int_eq(rehome_run("run s/lab.lua"), 2);
	rehome_write("s/x.lua", WARNS);
	ck_assert_int_eq(rehome_run("run s --no-report --strict --until-fail --tap"), 1);
	rehome_says("s/x.lua # SKIP the run stopped");
	rehome_write("s/x.lua", "");
	ck_assert_int_eq(rehome_run("run s --junit out/a/j.xml"), 2);
	junit_has("count(//skipped) = 3 and //testcase[@name='s/x.lua']/error");
	ck_assert_int_eq(rehome_run("run s/w.lua nope.lua --junit out/a/j.xml --tap"), 2);
	rehome_says("not ok");
	junit_has("count(//skipped) = 1 and //testcase[@name='nope.lua']/error");
	ck_assert_int_eq(rehome_run("run --junit s/lab.lua s/w.lua"), 2);
	ck_assert(rehome_wrote("s/lab.lua", "operator"));
	ck_assert_int_eq(rehome_run("run /dev/null"), 2);
	rehome_says("pipe or device");
}
END_TEST

START_TEST(a_named_file_that_cannot_run_is_an_input_error)
{
	rehome_write("s/lab.lua", "return { nodes = { 'a' } }");
	rehome_write("s/t.lua", "assert(cluster 'lab.lua')");
	rehome_write("s/u.lua", "assert(cluster('three-nodes', { virtual = true }))");
	rehome_write("s/crash.lua", CRASHES);
	ck_assert_int_eq(rehome_run("run s/t.lua s/crash.lua --junit out/a/j.xml"), 2);
	rehome_says("s/crash.lua: c:spawn requires");
	junit_has("count(//skipped) = 1 and //testcase[@name='s/crash.lua']/error");
	ck_assert_int_eq(rehome_run("run s ./s/crash.lua --shard 1/2"), 2);
	ck_assert_int_eq(rehome_run("run s/t.lua s/u.lua --host=real"), 2);
	rehome_says("s/u.lua: 'virtual = true' requires");
	ck_assert_int_eq(rehome_run("run s/u.lua s/lab.lua"), 2);
	rehome_says("s/lab.lua: this is a topology");
	ck_assert_int_eq(rehome_run("run s --name t.lua,typo"), 2);
	rehome_says("--name typo matches no scenario");
	/* As after *.lua: the topology is one that a named scenario reads. */
	ck_assert_int_eq(rehome_run("run s/lab.lua s/t.lua --no-report"), 0);
}
END_TEST

/* Sixteen processes share a processor for at least a second. The application's wait of 15 s is an
 * overload even with the longest slack that a slow start can add to a deadline. */
#define OVERLOADS                                                                                  \
	"c:spawn { name = 'hog', wait = false, cmd = { 'nice', 'taskset', '-c', '0', 'bash', "     \
	"beside 'hog.sh' } }\n"

START_TEST(an_overloaded_machine_does_not_hide_a_mistake)
{
	rehome_write("s/hog.sh", "spin() { while ((SECONDS < 2)); do :; done; exec sleep 600; }\n"
				 "for _ in {1..16}; do spin & done\n"
				 "wait\n");
	rehome_write("s/idle.lua",
		     PHONES "on(b, 'StationCallState', function() c:kill 'ccm3' end)\n"
			    "c:freeze 'ccm1' advance '1ms' a:offhook()\n" OVERLOADS);
	rehome_write("s/refused.lua",
		     PHONES "b:answer()\n" OVERLOADS "expect(a, 'StationStartTone', within '1s')");
	ck_assert_int_eq(rehome_run("run s --host=real --allow-spawn --jobs 2 --no-report"), 1);
	rehome_says("idle.lua:3: warning: the handler never ran");
	rehome_says("refused.lua:3: refused: SEP000000000002 answer");
	rehome_says("2 failed");
}
END_TEST

START_TEST(tap_and_junit_are_valid_for_any_names_and_messages)
{
	static const char *const pieces[] = {
		"\n",	   "\r",   " ",	   "\t",	   "...",	   "---",
		" # SKIP", "\\",   "ok 1", "Bail out!",	   "<&\">",	   "\x01",
		"\x85",	   "\xff", "\xc3", "\xef\xbf\xbe", "\xef\xbf\xbf", "\xed\xa0\x80",
		": |"
	};
	struct prng random;

	prng_key(&random, 1, "test", "results");
	for (int i = 0; i < 20; i++) {
		char noise[200], name[250], text[300];
		int n = 0;

		for (int k = 0; k < 15; k++)
			n += sprintf(
				noise + n, "%s",
				pieces[prng_u64(&random) % (sizeof(pieces) / sizeof(pieces[0]))]);
		snprintf(name, sizeof(name), "s/%d%s.lua", i, noise);
		snprintf(text, sizeof(text), "assert(false, [[%s]])", noise);
		rehome_write(name, text);
	}
	ck_assert_int_eq(rehome_run("run s --no-report --tap --junit out/a/j.xml"), 1);
	prove_says("Failed 20/20 subtests");
	ck_assert(!rehome_wrote("proved", "skipped"));
	junit_has("count(//failure) = 20");
}
END_TEST

START_TEST(outputs_do_not_overwrite_inputs_databases_or_each_other)
{
	static const char *const options[] = { "--junit", "--summary", "--trace" };

	rehome_write("s/w.lua", WARNS);
	ck_assert_int_eq(rehome_run("admin create x.db"), 0);
	for (int i = 0; i < 3; i++) {
		ck_assert_int_eq(rehome_run("run s %s ./s/w.lua", options[i]), 2);
		ck_assert_int_eq(rehome_run("run s %s x.db", options[i]), 2);
		ck_assert(!rehome_said("verdict"));
	}
	ck_assert(rehome_wrote("s/w.lua", WARNS) && rehome_wrote("x.db", "SQLite format 3"));
	ck_assert_int_eq(rehome_run("run s --junit one --summary ./one"), 2);
}
END_TEST

START_TEST(a_crash_shows_the_tail_and_a_log_that_exists)
{
	char path[PATH_MAX];

	rehome_write("s/crash.lua", CRASHES "advance '1m'");
	rehome_write("s/crash.sh", "seq -f 'line %g.' 30; exit 3");
	ck_assert_int_eq(
		rehome_run("run s --host=real --allow-spawn --report r --junit out/a/j.xml"), 1);
	rehome_says("app:mine:\n  | line 11.\n");
	rehome_says("  | line 30.\nfull log: r/crash-real-1/logs/app-mine.log\n");
	junit_has("//failure[contains(., 'line 11.') and contains(., 'logs/app-mine.log')]");
	ck_assert(rehome_wrote("r/crash-real-1/report.html", "line 11."));
	ck_assert(rehome_wrote("r/crash-real-1/logs/app-mine.log", "line 1."));
	ck_assert_int_eq(rehome_run("run s --host=real --allow-spawn --no-report"), 1);
	rehome_says("full log: ");
	ck_assert_int_eq(sscanf(strstr(rehome_output, "full log: "), "full log: %1000[^\n]", path),
			 1);
	ck_assert_int_eq(unlink(path), 0);
}
END_TEST

START_TEST(a_long_series_keeps_whole_bundles_only_of_runs_that_did_not_pass)
{
	rehome_write("s/good.lua", CLUSTER "never(c, 'SDLLinkOOS', within '1ms')\n");
	rehome_write("s/bad.lua", CLUSTER "expect(c, 'SDLLinkOOS', within '1ms')\n");
	ck_assert_int_eq(rehome_run("run s --repeat 6 --report r"), 1);
	ck_assert_int_eq(access("r/bad-virtual-6/virtual.rec", F_OK), 0);
	ck_assert_int_eq(access("r/good-virtual-6/virtual.rec", F_OK), -1);
	ck_assert_int_eq(access("r/good-virtual-6/cluster.db", F_OK), -1);
	ck_assert_int_eq(rehome_run("replay r/good-virtual-6"), 0);
	ck_assert_int_eq(rehome_run("run s/good.lua --repeat 11 --report full --full-bundles"), 0);
	ck_assert_int_eq(access("full/good-virtual-6/virtual.rec", F_OK), 0);
	ck_assert_int_eq(rehome_run("compare r/good-virtual-6 full/good-virtual-6"), 0);
}
END_TEST

#define CASE(t) SUITE_CASE_WITH(t, set_up, rehome_tear_down)

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		CASE(refusals_are_in_every_output_on_both_hosts),
		CASE(warnings_are_in_every_output),
		CASE(real_time_reports_a_deadline_met_by_the_slack_and_a_skipped_check),
		CASE(scenarios_that_do_not_run_are_skipped_with_the_reason),
		CASE(a_named_file_that_cannot_run_is_an_input_error),
		CASE(an_overloaded_machine_does_not_hide_a_mistake),
		CASE(tap_and_junit_are_valid_for_any_names_and_messages),
		CASE(outputs_do_not_overwrite_inputs_databases_or_each_other),
		CASE(a_long_series_keeps_whole_bundles_only_of_runs_that_did_not_pass),
		CASE(a_crash_shows_the_tail_and_a_log_that_exists),
	};

	return suite_main(argc, argv, "e2e/test_results", cases, sizeof(cases) / sizeof(cases[0]));
}
