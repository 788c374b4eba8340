/* The web page, from file:// in a browser. It is skipped unless `make web` has built the page. */
#include "tests/lib/browser.h"
#include "tests/lib/chromium.h"
#include "tests/lib/rehome.h"
#include "tests/lib/suite.h"
#include "tests/lib/web_page.h"

#include <glob.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "sim/base/data.h"
#include "sim/base/json_text.h"

#define RESULT	 "$('result').textContent"
#define BROUGHT	 "$('bringing').textContent"
#define SURVIVAL "$('survival').textContent"
#define MOVED	 "film.named.device.get('SEP000000001005').value.at === 3"
#define AUDIT                                                                                      \
	"audit export.db --json --no-report --maintenance hq-sub1.example.com,hq-sub2.example.com"
#define EXPORT	  "docs/examples/three-sites"
#define EXERCISES 3

#define open_page	    web_page_open
#define set_up		    web_page_set_up
#define tear_down	    web_page_tear_down
#define define(name, value) web_page_define(name, value)
#define says		    web_page_says

/* Chooses a file of the test's directory. */
static void choose_file(const char *name)
{
	json_t *input =
		chromium_ask("Runtime.evaluate", json_pack("{s:s}", "expression", "$('chooser')"));

	chromium_tell("DOM.setFileInputFiles",
		      json_pack("{s:[s++], s:s}", "files", rehome_place, "/", name, "objectId",
				chromium_text(json_object_get(input, "result"), "objectId")));
	json_decref(input);
}

/* Chooses an entry of Design's Download menu. */
static void download(const char *entry)
{
	browser_click("#download");
	browser_click(entry);
}

static void write_and_run(const char *text)
{
	browser_ask("writing.editor.focus(), writing.editor.execCommand('selectAll')");
	browser_type(text);
	define("typed", json_string(text));
	browser_shows("writing.editor.getValue() === typed");
	browser_click("#run");
}

static void enter_write(void)
{
	browser_click("#mode-write");
	says(RESULT, "Passed: 4 checks");
}

static void marks_line(int line)
{
	browser_showsf("writing.editor.lineInfo(%d).gutterMarkers.verdicts.className === 'r1'",
		       line - 1);
}

/* Returns the fragment, which the caller frees. */
static char *share(void)
{
	browser_click("#share");
	browser_shows("!!$('link')");
	return strdup(browser_ask("new URL($('link').value).hash"));
}

static void enter_play(void)
{
	browser_click("#mode-play");
	browser_shows("mapIsLive() && listCalls(film).length === 4 && listCalls(film).every("
		      "call => call.legs.every(({ leg }) => leg.state === 'CONNECTED'))");
}

/* Its scenario checks the answer that the page gives. */
START_TEST(each_disaster_passes_and_ends_with_something_to_try)
{
	const int n =
		(int)strtol(browser_ask("document.querySelectorAll('.disaster').length"), NULL, 10);

	ck_assert_int_eq(n, 6);
	browser_ask("void (player.advance = () => {})");
	browser_click(".disaster");
	for (int i = 0; i < n; i++) {
		browser_showsf("playing.options.disaster === DISASTERS[%d] && playing.started", i);
		ck_assert_str_eq(browser_ask("story.error || ''"), "");
		browser_shows(
			"player.rate > 0 && !film.faults.length && listCalls(film).length > 0");
		browser_click("#skip-disaster");
		says("$('ending').textContent",
		     browser_ask("/say \"(.*)\"/.exec(playing.files.get(playing.name))[1]"));
		browser_click("#try-next");
		browser_shows("model.session.length === 1 && !model.paused");
		browser_click(i + 1 < n ? "#next-disaster" : "#home");
	}
	browser_shows("$('front').checkVisibility() && !$('break').checkVisibility()");
}
END_TEST

START_TEST(each_cluster_of_play_starts_with_its_calls)
{
	enter_play();
	for (int i = 1; *browser_askf("CLUSTERS[%d]?.title ?? ''", i); i++) {
		browser_askf("$('clusters').selectedIndex = %d, "
			     "$('clusters').dispatchEvent(new Event('change'))",
			     i);
		browser_showsf("playing.options === CLUSTERS[%d] && mapIsLive() && "
			       "listCalls(film).filter(call => call.legs[0].leg.state === "
			       "'CONNECTED').length === (playing.options.calls?.length ?? 0)",
			       i);
	}
}
END_TEST

START_TEST(play_opens_with_a_call_and_its_failover_can_be_shared)
{
	struct stat file;
	char *link;

	ck_assert(stat(web_page_path, &file) == 0 && file.st_size < 5000000);
	says("document.querySelector('meta[http-equiv]').content", "default-src 'none';");
	enter_play();
	browser_click("#break");
	browser_click("#faults [aria-label=ccm2] button");
	browser_shows("player.t === player.to && " MOVED);
	says("(await post('do', { verb: 'why', args: { name: '1002' } })).output", "preserved");
	says("(await post('do', { verb: 'why', args: { name: '1004', from: '1005' } })).output",
	     "1004 answers");
	browser_shows("player.to > (window.moment ||= film.marks.find(m => m.fault).t + 1000)");
	browser_ask("player.goTo(moment)");
	link = share();
	open_page(link);
	browser_shows(
		"Math.abs(player.t - new URLSearchParams(location.hash.slice(1)).get('t')) < 0.01");
	browser_shows("mode === 'play' && !$('side').checkVisibility() && " MOVED);
	browser_click("#show-lua");
	says("writing.editor.getValue()", "c:kill(\"ccm2\")");
	says(RESULT, "Passed");
	free(link);

	/* A later fault of the same kind does not change when this one was. */
	write_and_run("local c = cluster 'three-nodes'\nc:kill 'ccm1'\nadvance '20s'\nc:kill "
		      "'ccm2'\nadvance '5s'\n");
	says(RESULT, "kill ccm2");
	browser_shows("telling.left");
	browser_shows("player.goTo(player.to), /killed.2[56].s.ago/.test(explainPart(film, "
		      "film.named.program.get('ccm1:callmanager'), 0).flat().map(e => "
		      "e?.textContent ?? e))");

	browser_click("#home");
	browser_click("#show-about");
	says("$('about').textContent", "rehome drill");
	says("$('about').textContent", "GNU LESSER GENERAL PUBLIC LICENSE");
}
END_TEST

/* Release 0.5.0 recorded such a deadline, with its shorter timers. */
START_TEST(a_replay_says_which_check_ends_it_and_its_cluster_can_skip_ahead)
{
	browser_ask("location.hash = await linkFor([['actions.lua', `local c = cluster "
		    "'three-nodes' c:freeze 'ccm1'\\nexpect(c, 'SDLLinkOOS', within '10s')`]], 0)");
	says("$('ending').textContent", "It ends early, because a check fails: actions.lua:2:");
	browser_ask("await showPresent()");
	browser_click("#advance");
	browser_shows("model.alarms.some(a => a.name === 'SDLLinkOOS') && model.now > 70000");
	browser_size(390, 844);
	browser_keep("web-skip");
	browser_shows("$('advance').getBoundingClientRect().right <= innerWidth && "
		      "$('ending').offsetHeight < innerHeight / 3");
}
END_TEST

START_TEST(every_lesson_gives_the_native_score_which_is_kept)
{
	glob_t all;
	char score[80];

	ck_assert_int_eq(glob("sim/lessons/*.lua", 0, NULL, &all), 0);
	for (size_t i = 0; i < all.gl_pathc; i++) {
		char *name = basename(all.gl_pathv[i]);

		*strrchr(name, '.') = '\0';
		rehome_write("answers.txt", browser_askf("await takeLesson('%s')", name));
		ck_assert_int_le(
			rehome_run("lesson %s --answers %s/answers.txt", name, rehome_place), 1);
		snprintf(score, sizeof(score), ", %s",
			 browser_ask("document.querySelector('.score').textContent"));
		rehome_says(score);
	}
	open_page("#lesson=03-no-member-left");
	says("$('story-title').textContent", "Every CallManager in the group fails");
	browser_ask("await until(() => telling.steps.length > 1), goToStep(1)");
	enter_play();
	browser_click("#mode-learn");
	browser_shows("telling.begun && telling.at === 1");
	browser_click("#story-leave");
	snprintf(score, sizeof(score), "Done: %zu of %zu", all.gl_pathc, all.gl_pathc + EXERCISES);
	says("$('pane-lessons').textContent", score);
	browser_click("#student-name");
	browser_type("=A, b");
	browser_press("Enter");
	says("saved['rehome-scores.csv']",
	     "\"'=A, b\",04-phones-move-by-themselves,Phones fail over on their own,200,");
	globfree(&all);
}
END_TEST

START_TEST(a_lesson_survives_a_reload_and_leads_into_play)
{
	open_page("#lesson=07-the-application-dies");
	browser_ask("await until(() => telling.steps.length > 1), goToStep(1)");
	browser_shows("telling.at === 1");
	browser_ask("await until(() => ($('story-next').click(), "
		    "document.querySelector('.question')))");
	browser_click("[data-choice='2']");
	browser_shows("story.answers.length === 1 && !!storedPlace().given[1]");
	browser_ask("sessionStorage.expected = [telling.at, story.answers[0].given]");
	browser_reload();
	web_page_prepare();
	browser_shows("telling.begun && [telling.at, story.answers[0].given].join() === "
		      "sessionStorage.expected");
	browser_click("#story-leave");

	browser_ask("await takeLesson('07-the-application-dies'), window.ended = player.t");
	browser_click_button("Try this cluster yourself");
	browser_shows("mode === 'play' && telling.left && player.t >= ended && "
		      "film.of.program.find(p => p.role === 'application').value.state === 'down'");
	browser_ask("await act('kill', { target: 'ccm1' })");
	browser_shows("film.named.program.get('ccm1:callmanager').value.state === 'down'");

	/* "Start over" returns to the lesson's result, without that fault. */
	browser_click("#restart");
	browser_shows("mode === 'learn' && story?.over && story.answers.length === 2 && "
		      "$('story-place').textContent.startsWith('Result')");
	browser_click_button("Try this cluster yourself");
	browser_shows("mode === 'play' && "
		      "film.named.program.get('ccm1:callmanager').value.state === 'ready'");
	browser_click("#mode-learn");
	says("$('pane-lessons').textContent", "Done: 1 of");
}
END_TEST

START_TEST(a_written_test_survives_a_reload_and_runs_natively)
{
	enter_write();
	write_and_run("local c = cluster 'three-nodes'\nc:kill "
		      "'ccm1'\nc:phone('1001'):wait_for_node 'ccm3'\n");
	says(RESULT, "Failed");
	marks_line(3);
	write_and_run("local c = cluster 'three-nodes'\nc:kill "
		      "'ccm1'\nc:phone('1001'):wait_for_node 'ccm2'\n");
	says(RESULT, "Passed: 1 check.");
	browser_reload();
	web_page_prepare();
	says(RESULT, "Passed: 1 check.");
	browser_click("#download-text");
	web_page_keep_download("first-test.lua");
	ck_assert_int_eq(rehome_run("run --no-report %s/first-test.lua", rehome_place), 0);
	browser_click_button("Download the report");
	says("decodeText(saved['first-test-report.html'])", "wait_for_node");
	/* A result does not claim to be that of text that was typed during the run. */
	browser_ask("run(), writing.editor.replaceRange('error()', { line: 3, ch: 0 })");
	says(RESULT, "Press Run or Ctrl+Enter for a new result.Passed");
	ck_assert_str_eq(browser_ask("document.querySelectorAll('#editor .r0').length"), "0");
	browser_click("#rename");
	browser_type("my test");
	browser_press("Enter");
	browser_shows("storedNames('file').join() === 'my-test.lua'");
	browser_click("#show-reference");
	says("[...document.querySelectorAll('#reference td code')].map(e => e.textContent)",
	     "c:talk(FROM, TO)");
}
END_TEST

START_TEST(the_editor_completes_from_the_definitions)
{
#define BEGIN "local c = cluster 'three-nodes'\n"
	static const char *const rows[][2] = {
		{ BEGIN "expect_f", "expect_failover" },
		{ BEGIN "c:fail", "fail_directory,fail_wan" },
		{ BEGIN "local a, b = c:phone '1001', c:phone '1002'\nb:wait",
		  "wait_for_node,wait_for_state" },
		{ BEGIN "c:talk('1001', '1002'):", "expect_dropped,expect_preserved,hangup,story" },
		{ BEGIN "local app = c:app('a', { user = 'x', cti", "ctimanagers" },
		{ BEGIN "c:cut('ccm1', 'ccm2', { one", "one_way" },
		{ BEGIN "expect(app, \"LineIn", "LineInService" },
		{ BEGIN "local e = expect(c, 'SDLLinkOOS', { RemoteN", "RemoteNodeID" },
		{ BEGIN "-- c:fail", "" },
		{ BEGIN "say 'c:fail", "" },
		{ "local c = c:phone 'x'\nc:fail", "" },
		{ "return { nodes = { 'a' }, pho", "phones" },
		{ "return { phones = { { 'SEP1', cfu", "cfur,cfur_css,cfur_int,cfur_int_css" },
		{ "return { sites = { b = { pools = { { 'p', ", "connection_monitor,srst" },
	};

	browser_click("#mode-write");
	says(RESULT, "Passed");
	browser_ask("writing.editor.setValue(\"local c = cluster 'three-nodes'\\nc\"), "
		    "writing.editor.focus(), writing.editor.execCommand('goDocEnd')");
	browser_type(":");
	says("document.querySelector('.CodeMirror-hints').textContent", "kill(target, program?");
	browser_keep("completion");
	browser_type("ki");
	browser_shows("document.querySelectorAll('.CodeMirror-hint').length === 1");
	browser_press("Tab");
	browser_shows("writing.editor.getLine(1) === 'c:kill'");
	browser_type(" ev");
	says("document.querySelector('.CodeMirror-hints').textContent", "eventually");
	browser_press("Enter");
	browser_shows(
		"writing.editor.lineCount() === 3 && writing.editor.getLine(1) === 'c:kill ev'");
	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
		define("typed", json_string(rows[i][0]));
		ck_assert_str_eq(
			browser_ask("completions(typed).list.map(item => item.text).join()"),
			rows[i][1]);
	}
}
END_TEST

START_TEST(a_mistake_is_shown_at_its_line_and_the_page_stays_usable)
{
	static const struct {
		const char *text, *message;
		int line;
	} mistakes[] = {
		{ "local c = cluster 'three-nodes'\nc:kil 'ccm1'\n", "did you mean", 2 },
		{ "local c = cluster 'three-nodes'\n\nwhile true do end\n", "infinite loop", 3 },
		{ "cluster 'three-nodes'\nlocal function f() return ('x'):gsub('.', f) end f()\n",
		  "stack overflow", 0 },
		{ "return {\n nodes = { 'a' },\n phonse = {} }\n",
		  "a topology has no field 'phonse'", 3 },
		{ "local c = cluster 'three-nodes'\nc:spawn { 'true', name = 'x' }\n",
		  "run: rehome run first-test.lua --host=real --seed 1 --allow-spawn", 0 },
		{ "local c = cluster 'three-nodes'\nc:kill 'ccm1'\nsettle '5s'\n",
		  "has no expectations", 0 },
		{ "local c = cluster 'three-nodes'\nc:phone('1001'):answer()\n", "2: refused", 0 },
	};

	enter_write();
	for (size_t i = 0; i < sizeof(mistakes) / sizeof(mistakes[0]); i++) {
		write_and_run(mistakes[i].text);
		says(RESULT, mistakes[i].message);
		if (mistakes[i].line)
			marks_line(mistakes[i].line);
	}
	write_and_run("local c = cluster 'three-nodes'\nc:talk('1001', '1002')\nadvance '9000h'\n");
	browser_click("#working button");
	says(RESULT, "You stopped the simulation.");
	says(RESULT, "The map shows the previous run.");
	browser_shows("mapIsLive() && film.of.device.length === 13");
	enter_play();
}
END_TEST

/* The tests of the survival table name the database by its full path. */
static void drop_tests(json_t *value)
{
	const char *key;
	json_t *member;

	json_object_del(value, "test");
	json_object_foreach(value, key, member) drop_tests(member);
	for (size_t i = 0; i < json_array_size(value); i++)
		drop_tests(json_array_get(value, i));
}

/* With a maintenance plan, whose simulations are nested. */
static void audits_as_natively(void)
{
	char path[PATH_MAX];
	json_t *native, *found;

	snprintf(path, sizeof(path), "%s/native/audit.json", rehome_place);
	native = json_load_file(path, 0, NULL);
	found = json_loads(browser_ask("(await runCommand('" AUDIT "'.split(' '), "
				       "[['export.db', saved['export.db']]]).result).output"),
			   0, NULL);
	ck_assert_uint_gt(json_array_size(json_object_get(native, "findings")), 0);
	drop_tests(native);
	drop_tests(found);
	ck_assert_msg(json_equal(native, found), "the page has %.2000s", json_dumps(found, 0));
	json_decref(native);
	json_decref(found);
}

START_TEST(an_export_is_audited_with_the_native_findings)
{
	char *script;

	ck_assert_int_ge(asprintf(&script,
				  "tar -czf export.tar.gz -C %s .\nmkdir native\ncd native\n"
				  "\"$program\" import ../export.tar.gz --database export.db\n"
				  "\"$program\" " AUDIT
				  " >audit.json || test $? = 1\nmv export.db ../native.db\n",
				  realpath(EXPORT, (char[PATH_MAX]){ 0 })),
			 0);
	rehome_script("", script);
	free(script);
	browser_click("#mode-bring");
	says("$('drop').textContent", "Nothing leaves your computer");
	choose_file("export.tar.gz");
	says(SURVIVAL, "Add a CallManager to group CMG-West");
	download("#download-report");
	says("decodeText(saved['audit.html'])", "Redundancy audit of export.db");
	download("#download-database");
	browser_shows("'export.db' in saved");
	audits_as_natively();

	/* A cell's test uses the database. */
	browser_click("#survival .cell.lost[data-focus$=emergency]");
	browser_click("#save-test");
	says(RESULT, "Failed"); /* until the design is fixed */
	says("writing.editor.getValue()", "cluster(\"export.db\"");
	browser_click("#mode-design");
	download("#write-test");
	says("(writing.name + " RESULT ")", "export-test.luaPassed");
	browser_click("#mode-bring");
	choose_file("native.db");
	browser_shows("design.name === 'native.lua' && designIsCurrent()");
}
END_TEST

START_TEST(a_dropped_topology_is_shown_and_a_damaged_file_is_explained)
{
	static const char *const refused[][2] = {
		{ "cut.db", "it is truncated" },    { "cut.tar", "damaged or incomplete" },
		{ "junk", "nothing to import" },    { "large.tar", "at most 64 MB" },
		{ "packed.xz", "Unpack the file" },
	};

	rehome_script("", "\"$program\" admin create whole.db\nhead -c 50000 whole.db >cut.db\n"
			  "seq 9000 >a.csv\ntar -c a.csv | head -c 9000 >cut.tar\nseq 9 >junk\n"
			  "truncate -s 65M large.tar\nprintf '\\3757zXZ' >packed.xz\n");
	browser_click("#mode-bring");
	for (size_t i = 0; i < sizeof(refused) / sizeof(refused[0]); i++) {
		choose_file(refused[i][0]);
		says(BROUGHT, refused[i][1]);
	}
	browser_ask("const dataTransfer = new DataTransfer(); dataTransfer.items.add(new File(["
		    "contents.files['/sim/topologies/branch-office.lua']], 'lab.lua'));"
		    "document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: "
		    "true }))");
	browser_shows("design.name === 'lab.lua' && designIsCurrent()");
	choose_file("junk");
	says(BROUGHT, "nothing to import");
	browser_click("#mode-design");
	download("#play-design");
	browser_shows("mode === 'play' && mapIsLive() && film.named.site.has('branch')");
	browser_click("#mode-design");
	download("#download-database");
	web_page_keep_download("lab.db");
	ck_assert_int_eq(rehome_run("admin --database %s/lab.db list srst", rehome_place), 0);
}
END_TEST

START_TEST(a_link_stays_text_and_replaces_nothing)
{
	char *link;

	enter_write();
	browser_ask("store('file/a.lua', 'mine'), store('file/lab.lua', "
		    "contents.files['/sim/topologies/hotline.lua'])");
	link = strdup(
		browser_ask("'#' + await linkFor([['a.lua', 'local c = cluster \"three-nodes\"\\n"
			    "say \"<img src=x id=evil>\" error \"<b id=evil>\"']], 0)"));
	open_page(link);
	says(RESULT, "<b id=evil>");
	ck_assert_str_eq(browser_ask("!$('evil') && storedNames('file').join()"), "a.lua,lab.lua");
	write_and_run("cluster 'three-nodes'\n");
	ck_assert_str_eq(browser_ask("stored('file/a.lua') + ' ' + writing.name + location.hash"),
			 "mine a-2.lua");
	browser_ask("location.hash = await linkFor([['b.lua', 'cluster \"lab.lua\"']], 0)");
	says(RESULT, "lab.lua: the topology cannot be read");

	/* An edited scenario keeps the link's topology, although the user has one of that name. */
	browser_ask(
		"location.hash = await linkFor([['c.lua', 'cluster \"lab.lua\" advance \"1s\"'], "
		"['lab.lua', contents.files['/sim/topologies/branch-office.lua']]], 0)");
	says(RESULT, "no expectations");
	write_and_run("cluster('lab.lua'):fail_wan 'branch'\n");
	browser_reload();
	web_page_prepare();
	says(RESULT, "Passed");

	/* The first format of links. */
	open_page("#t=9.000&files=H4sIAAAAAAACA4uOVsrPSdHLKU1U0lFKziktLkkt0lAvyShKTd"
		  "XNy09JLVbXtMrOzMlRUE9OzjVUV4qNBQDo8y2QMgAAAA");
	says(RESULT, "kill ccm1: 8 phones");

	link[strlen(link) / 2] = '\0';
	open_page(link);
	says("$('said').textContent", "This link is damaged");
	free(link);
	browser_ask("location.hash = await linkFor([['a.lua', ' '.repeat(3e6)]], 0)");
	says("$('said').textContent", "more than 2 MB");
	/* Any text is an error or a list of plainly named files. */
	ck_assert_str_eq(
		browser_ask("let seed = 1, good = 0; const next = n => (seed = seed * 48271 % "
			    "2147483647) % n;"
			    "const parts = ['a.lua', '../a.lua', 'x', '', 1, null, {}, [], "
			    "['a.lua', 'x'], ['/a.lua', 'x'], ['a.lua']];"
			    "const value = depth => depth && next(4) ? Array.from({ length: "
			    "next(3) }, () => value(depth - 1)) : parts[next(parts.length)];"
			    "for (let i = 0; i < 300; i++) { const text = String(await "
			    "linkFor(value(2), 0)), at = next(2 * text.length);"
			    "  const { files, error } = await readLink(text.slice(0, at) + "
			    "text.slice(at + 1));"
			    "  good += !!error || [...files].every(([name, t]) => name === 'a.lua' "
			    "&& typeof t === 'string') } good"),
		"300");
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE_WITH(play_opens_with_a_call_and_its_failover_can_be_shared, set_up,
				tear_down),
		SUITE_CASE_WITH(each_disaster_passes_and_ends_with_something_to_try, set_up,
				tear_down),
		SUITE_CASE_WITH(each_cluster_of_play_starts_with_its_calls, set_up, tear_down),
		SUITE_CASE_WITH(a_replay_says_which_check_ends_it_and_its_cluster_can_skip_ahead,
				set_up, tear_down),
		SUITE_CASE_WITH(every_lesson_gives_the_native_score_which_is_kept, set_up,
				tear_down),
		SUITE_CASE_WITH(a_lesson_survives_a_reload_and_leads_into_play, set_up, tear_down),
		SUITE_CASE_WITH(a_written_test_survives_a_reload_and_runs_natively, set_up,
				tear_down),
		SUITE_CASE_WITH(a_mistake_is_shown_at_its_line_and_the_page_stays_usable, set_up,
				tear_down),
		SUITE_CASE_WITH(the_editor_completes_from_the_definitions, set_up, tear_down),
		SUITE_CASE_WITH(an_export_is_audited_with_the_native_findings, set_up, tear_down),
		SUITE_CASE_WITH(a_dropped_topology_is_shown_and_a_damaged_file_is_explained, set_up,
				tear_down),
		SUITE_CASE_WITH(a_link_stays_text_and_replaces_nothing, set_up, tear_down),
	};

	browser_share();
	return suite_main(argc, argv, "e2e/test_web_page", cases, sizeof(cases) / sizeof(cases[0]));
}
