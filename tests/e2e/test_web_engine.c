/* The web page's engine gives the same results as the native build. It is skipped unless `make web`
 * has built the page. */
#include "tests/lib/browser.h"
#include "tests/lib/chromium.h"
#include "tests/lib/rehome.h"
#include "tests/lib/series.h"
#include "tests/lib/suite.h"
#include "tests/lib/web_page.h"

#include <glob.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/data.h"
#include "sim/base/json_text.h"

/* Runs the scenarios that the arguments of `rehome run` select in both builds. Returns their number. */
static size_t compare_trace_hashes(const char *arguments)
{
	json_t *files = json_array(), *native = json_object(), *runs;
	struct sim_error err;
	char *command, *line = NULL;
	size_t size = 0;
	FILE *f;

	ck_assert_int_ge(
		asprintf(&command, "%s run --json --no-report %s", rehome_program, arguments), 0);
	f = popen(command, "r");
	free(command);
	while (getline(&line, &size, f) > 0) {
		json_t *event = json_loads(line, 0, NULL);
		const char *path = sim_json_string(event, "scenario");

		if (json_object_get(event, "hash")) {
			char *text = sim_data_file(path, "scenario", &err);

			json_array_append_new(files, json_pack("[s, s]", path, text));
			json_object_set(native, path, json_object_get(event, "hash"));
			free(text);
		}
		json_decref(event);
	}
	ck_assert_int_eq(pclose(f), 0);
	web_page_define("all", files);
	browser_click("#mode-bring");
	browser_ask("runScenarios(all, all.map(f => f[0])).then(r => window.runs = r, e => "
		    "window.runs = [{ why: e.message }]), 0");
	while (!strcmp(browser_ask("!!window.runs"), "false"))
		chromium_wait(500);
	runs = json_loads(browser_ask("runs"), 0, NULL);
	for (size_t i = 0; i < json_array_size(runs); i++) {
		const json_t *run = json_array_get(runs, i);
		const char *path = sim_json_string(run, "scenario"),
			   *why = sim_json_string(run, "why");

		ck_assert_msg(!*why, "%s", why);
		ck_assert_msg(
			json_equal(json_object_get(run, "hash"), json_object_get(native, path)),
			"%s has another trace hash in the web page", path);
	}
	ck_assert_uint_eq(json_array_size(runs), json_object_size(native));
	size = json_array_size(runs);
	json_decref(runs);
	json_decref(native);
	free(line);
	return size;
}

START_TEST(the_engine_applies_a_topology_with_a_loop)
{
	web_page_define(
		"text",
		json_string(
			"local t = { nodes = {}, groups = { g = { 'a' } }, pools = { p = 'g' } }\n"
			"for i, name in ipairs { 'a', 'b' } do t.nodes[i] = name end\nreturn t"));
	browser_ask("runCommand(['admin', 'create', 'a.db', '--topology', './t.lua'], [['t.lua', "
		    "text]]).result.then(made =>"
		    " runCommand(['apply', 't.lua', '--database', 'a.db'], [['a.db', new "
		    "Map(made.files).get('a.db')],"
		    " ['t.lua', text.replace(`{ 'a' }`, `{ 'b', 'a' }`)]]).result).then(r => "
		    "window.applied = r.output + r.error, e => window.applied = e.message), 0");
	web_page_says("(window.applied || '')", "  change CallManager group g: nodes a -> b,a");
}
END_TEST

START_TEST(every_lesson_has_the_native_trace_hash)
{
	glob_t all;

	ck_assert_int_eq(glob("sim/lessons/*.lua", 0, NULL, &all), 0);
	ck_assert_uint_eq(compare_trace_hashes("sim/lessons"), all.gl_pathc);
	globfree(&all);
}
END_TEST

START_TEST(virtual_scenarios_have_the_native_trace_hash)
{
	char arguments[100];

	snprintf(arguments, sizeof(arguments), "sim/scenarios tests/cluster/explored --shard %d/%d",
		 1 + series_repeat_first(), series_repeat_share());
	ck_assert_uint_gt(compare_trace_hashes(arguments), (size_t)(400 / series_repeat_share()));
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE_WITH(the_engine_applies_a_topology_with_a_loop, web_page_set_up,
				web_page_tear_down),
		SUITE_CASE_WITH(every_lesson_has_the_native_trace_hash, web_page_set_up,
				web_page_tear_down),
		SUITE_CASE_WITH(virtual_scenarios_have_the_native_trace_hash, web_page_set_up,
				web_page_tear_down),
	};

	browser_share();
	return suite_main(argc, argv, "e2e/test_web_engine", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
