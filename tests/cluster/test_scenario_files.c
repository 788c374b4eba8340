/* require, and the files that a scenario finds beside itself. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/host/run_dir.h"
#include "sim/script/script.h"
#include "tests/lib/suite.h"

#define COUNT(array) (sizeof(array) / sizeof((array)[0]))

#define LAB                                                                                        \
	"return { nodes = { 'a' }, groups = { g = { 'a' } }, pools = { p = 'g' },\n"               \
	"phones = { { 'SEP000000000001', dn = '1001', count = 2 } },\n"                            \
	"users = { u = { password = 'u', groups = { 'Standard CTI Enabled' },\n"                   \
	"devices = { 'SEP000000000001' } } },\n"                                                   \
	"apps = { u = { kind = 'softphone', ctimanagers = { 'a' }, config = 'desk.lua' } } }"
#define BEGIN "local h = require 'helpers'\nlocal c = cluster 'lab.lua'\n"

static char root[40];
static struct sim_run run;

static const char *in_root(const char *name)
{
	static char path[200];

	snprintf(path, sizeof(path), "%s/%s", root, name);
	return path;
}

static void put(const char *name, const char *text)
{
	FILE *f = fopen(in_root(name), "w");

	ck_assert_ptr_nonnull(f);
	fputs(text, f);
	fclose(f);
}

static void set_up(void)
{
	snprintf(root, sizeof(root), "/tmp/scenario-files-XXXXXX");
	ck_assert_ptr_nonnull(mkdtemp(root));
	mkdir(in_root("s"), 0700);
	mkdir(in_root("s/lib"), 0700);
	put("outside.lua", "return {}");
	put("s/lab.lua", LAB);
	put("s/desk.lua", "return { phone = 'SEP000000000001' }");
	put("s/lib/count.lua", "loads = (rawget(_G, 'loads') or 0) + 1");
	put("s/helpers.lua",
	    "require 'lib.count'\n"
	    "return { kill = function(c) c:kill 'b' end,\n"
	    "index = function(x) return x.y.z end,\n"
	    "rang = function(p) assert(seen(p, 'StationSetRinger', from(mark()))) end,\n"
	    "watch = function(p) every('1s', function() p:wait_for_state 'BUSY' end) end,\n"
	    "spin = function() while true do advance '1m' end end }");
}

static void tear_down(void)
{
	sim_run_free(&run);
	sim_remove_tree(root);
}

static void run_file(const char *name, struct sim_run_options options)
{
	options.seed = 1;
	options.speed = 1;
	options.quiet = true;
	sim_run_free(&run);
	sim_scenario_run(&run, in_root(name), &options);
}

START_TEST(a_bundle_repeats_a_scenario_with_helpers_and_files_beside_it)
{
	char bundle[200], topology[200];
	uint64_t hash;

	snprintf(bundle, sizeof(bundle), "%s", in_root("b"));
	snprintf(topology, sizeof(topology), "%s", in_root("b/topology.lua"));
	put("s/late.lua", "return function(c) c:talk('1002', '1001') end");
	put("s/t.lua", BEGIN "assert(require './helpers.lua' == h and require 'lib/count')\n"
			     "assert(loads == 1) c:wait_for_apps() require 'late'(c)");
	run_file("s/t.lua", (struct sim_run_options){ .bundle = bundle });
	ck_assert_msg(run.verdict == SIM_PASSED, "%s", run.err.text);
	ck_assert_uint_eq(json_object_size(run.files), 5);
	hash = run.trace_hash;
	put("s/helpers.lua", "error 'changed'");
	unlink(in_root("s/late.lua"));
	unlink(in_root("s/lab.lua"));
	run_file("b/scenario.lua", (struct sim_run_options){ .topology = topology });
	ck_assert_msg(run.verdict == SIM_PASSED, "%s", run.err.text);
	ck_assert_uint_eq(run.trace_hash, hash);
}
END_TEST

static const struct {
	const char *text, *other;
	enum sim_exit verdict;
	const char *says;
} errors[] = {
	{ BEGIN "h.kill(c)", "", SIM_USAGE, "/t.lua:3: in helpers.lua:2: kill: " },
	{ BEGIN "\nreturn h.kill(c)", "", SIM_USAGE, "/t.lua:4: in helpers.lua:2: kill: " },
	{ BEGIN "h.index {}", "", SIM_USAGE, "/s/helpers.lua:3: attempt to index" },
	{ BEGIN "h.rang(c:phone '1001')", "", SIM_FAILED, "/t.lua:3: in helpers.lua:4: assertion" },
	{ BEGIN "h.watch(c:phone '1001')\nadvance '1m'", "", SIM_FAILED,
	  "/t.lua:3: every 1000 ms: in helpers.lua:5: timed out" },
	{ BEGIN "h.spin()", "", SIM_USAGE, "/t.lua:3: in helpers.lua:6: possible infinite loop" },
	{ "require 'other'", "\nif if", SIM_USAGE, "/s/other.lua:2: unexpected symbol" },
	{ "require 'other'", "\033Lua", SIM_USAGE, "/t.lua:1: require: " },
	{ "require 'other'", "require 'other'", SIM_USAGE, "in a circle" },
	{ "require 'other'", "io.open 'x'", SIM_USAGE, "there is no 'io'" },
	{ "require 'missing'", "", SIM_USAGE, "/s/missing.lua: No such file" },
	{ "require '../outside'", "", SIM_USAGE, "outside the scenario's folder" },
	{ "require '/outside'", "", SIM_USAGE, "outside the scenario's folder" },
	{ "require 'link'", "", SIM_USAGE, "outside the scenario's folder" },
	{ BEGIN "c:phone('1002'):play 'other.lua'", "", SIM_FAILED, "/s/other.lua is not a" },
};

START_TEST(an_error_names_the_file_and_line)
{
	ck_assert_int_eq(symlink("../outside.lua", in_root("s/link.lua")), 0);
	put("s/t.lua", errors[_i].text);
	put("s/other.lua", errors[_i].other);
	run_file("s/t.lua", (struct sim_run_options){ 0 });
	ck_assert_msg(run.verdict == errors[_i].verdict && strstr(run.err.text, errors[_i].says),
		      "%d: %s", (int)run.verdict, run.err.text);
}
END_TEST

START_TEST(a_required_file_is_not_a_scenario)
{
	static const char *const wanted[] = { "s/desk.lua", "s/lab.lua", "s/t.lua" };
	const char *folder;
	struct sim_error err;
	char **found;
	size_t n;

	put("s/t.lua", BEGIN "-- require 'lab'");
	folder = in_root("s");
	ck_assert_int_eq(sim_scenarios_find(&folder, 1, &found, &n, &err), 0);
	ck_assert_uint_eq(n, COUNT(wanted));
	for (size_t i = 0; i < n; i++) {
		ck_assert_str_eq(found[i], in_root(wanted[i]));
		free(found[i]);
	}
	free(found);
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE_WITH(a_bundle_repeats_a_scenario_with_helpers_and_files_beside_it,
				set_up, tear_down),
		{ "an_error_names_the_file_and_line", an_error_names_the_file_and_line, set_up,
		  tear_down, .loop_to = (int)COUNT(errors) },
		SUITE_CASE_WITH(a_required_file_is_not_a_scenario, set_up, tear_down),
	};

	return suite_main(argc, argv, "cluster/test_scenario_files", cases, COUNT(cases));
}
