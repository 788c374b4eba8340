/* Design in the web page, used by pointing. It is skipped unless `make web` has built the page. */
#include "tests/lib/browser.h"
#include "tests/lib/interop.h"
#include "tests/lib/rehome.h"
#include "tests/lib/suite.h"
#include "tests/lib/web_page.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define TABLE  "$('survival').textContent"
#define MENU   "$('menu').textContent"
#define RESULT "$('result').textContent"
#define LOSES_EMERGENCY_CALLS                                                                      \
	"!!document.querySelector('.cell:is(.lost, .not_checked)[data-focus$=emergency]')"
#define CHIP(owner, server) ".chip[data-of=\"" owner "\"][data-member=" server "]"

#define says web_page_says

static void set_up(void)
{
	web_page_set_up();
	browser_click("#mode-design");
	browser_shows("designIsCurrent()");
}

/* Waits until the map and the table show that change. */
static void has_done(const char *said)
{
	web_page_define("done", json_string(said));
	browser_shows("design.said?.includes(done) && designIsCurrent()");
}

static void add(const char *kind, const char *at, const char *name)
{
	char slot[100];

	snprintf(slot, sizeof(slot), "[data-add=%s][data-at=\"%s\"]", kind, at);
	browser_click(slot);
	has_done(name);
}

static void has_servers(const char *kind, const char *owner, const char *list)
{
	browser_showsf(
		"designIsCurrent() && serversOf(film, film.named.%s.get('%s')).join() === '%s'",
		kind, owner, list);
}

static void type_text(const char *script)
{
	browser_click("#view-text");
	browser_askf("designText.editor.focus(), window.typed = %s, "
		     "designText.editor.execCommand('selectAll')",
		     script);
	browser_type(strdupa(browser_ask("typed")));
	browser_shows("designText.editor.getValue() === typed");
	browser_click("#view-map");
	browser_shows("design.text === typed");
}

static void download(const char *entry, const char *name)
{
	browser_askf("delete saved['%s']", name);
	browser_click("#download");
	browser_click(entry);
	web_page_keep_download(name);
}

static void has_the_native_table(const char *name)
{
	json_t *shown = json_loads(browser_ask("survival.audit.survival"), 0, NULL), *native;
	char script[200], path[PATH_MAX];

	/* A cell's test names the file where it is. */
	snprintf(script, sizeof(script),
		 "\"$program\" audit %s --json --no-report >audit.json || test $? = 1\n"
		 "sed -i \"s|$PWD/|/files/|g\" audit.json\n",
		 name);
	rehome_script("", script);
	snprintf(path, sizeof(path), "%s/audit.json", rehome_place);
	native = json_load_file(path, 0, NULL);
	ck_assert_uint_gt(json_array_size(json_object_get(shown, "rows")), 0);
	ck_assert(json_equal(shown, json_object_get(native, "survival")));
	json_decref(shown);
	json_decref(native);
}

START_TEST(three_sites_are_built_from_nothing_and_keep_their_emergency_calls)
{
	static const char *const sites[] = { "main", "Branch1", "Branch2" };

	browser_click("#new-design");
	browser_click("#new-nothing");
	says(TABLE, "Nothing to check yet");
	add("pool", "main", "pool main");
	says(TABLE, "The dial plan has no outside calls or emergency calls");
	add("server", "main", "ccm2");
	browser_drag("[data-server=ccm2]", ".pool", false);
	has_done("ccm2 to pool main");
	says("document.querySelector('.cell.fixed').dataset.focus", "ccm1 inside");
	for (size_t i = 0; i < 3; i++) {
		if (i) {
			add("site", "", sites[i]);
			add("router", sites[i], "SRST");
		}
		add("gateway", sites[i], "-gw");
		browser_shows(LOSES_EMERGENCY_CALLS);
		add("gateway", sites[i], "-gw2");
	}
	browser_shows("!" LOSES_EMERGENCY_CALLS " && survival.audit.sites.length === 3");
	says(TABLE, "rows include 3 failures of only a CallManager or CTIManager");
	download("#download-design", "my-design.lua");
	has_the_native_table("my-design.lua");
}
END_TEST

START_TEST(a_cell_plays_its_failure_and_its_test_passes_after_the_fix)
{
	browser_click(".cell.lost[data-focus$=\"office-gw emergency\"]");
	browser_shows("designIsCurrent() && film.marks.some(mark => mark.fault)");
	browser_ask("player.goTo(Infinity)");
	says("$('caption').textContent", "If office-gw fails, 16 phones");
	says("document.querySelector('#map .tag').textContent", "unplugged");
	browser_click("#save-test");
	says(RESULT, "Failed");
	browser_click("#download-text");
	web_page_keep_download("my-company-office-gw.lua");

	browser_click("#mode-design");
	browser_click("#survival footer .fix");
	browser_shows("design.past.length === 1 && designIsCurrent() && film.faults.length === 1");
	says("document.querySelector('.cell[aria-pressed=true]').textContent", "Fixed");
	browser_shows("listCalls(film).some(call => call.legs.some(({ device }) => device.name === "
		      "'office-gw-backup'))");
	download("#download-design", "my-company.lua");
	ck_assert_int_eq(rehome_run("run --no-report %s/my-company-office-gw.lua", rehome_place),
			 0);
	browser_click("#mode-write");
	says(RESULT, "Passed");
}
END_TEST

/* The number of sites in a cell is not compared then. */
START_TEST(a_new_site_is_not_said_to_make_nothing_worse)
{
	add("server", "main", "ccm");
	says(TABLE, "No cell is better or worse");
	add("site", "", "Branch");
	browser_ask("survival.rows.forEach(row => row.trends.fill(0))");
	says("changeWords().join('')", "No cell has changed color");
}
END_TEST

START_TEST(servers_are_ordered_by_mouse_touch_and_keyboard)
{
	browser_drag("[data-server=ccm1]", CHIP("Office", "ccm3"), false);
	has_servers("pool", "Office", "ccm2,ccm1,ccm3");
	has_servers("pool", "CTI", "ccm2,ccm3"); /* the two had the same group */
	browser_drag(CHIP("app:Call-center", "ccm3"), CHIP("app:Call-center", "ccm2"), true);
	has_servers("program", "app:Call-center", "ccm3,ccm2");
	browser_ask("document.querySelector(`" CHIP("Denver", "ccm3") "`).focus()");
	browser_press("ArrowRight");
	has_servers("pool", "Denver", "ccm2,ccm3");
	browser_press("Delete"); /* the chip has kept the focus */
	has_servers("pool", "Denver", "ccm2");
	says(TABLE, "worse since you removed ccm3 from pool Denver");
	browser_drag("[data-server=ccm3]", ".site-title[title^=Denver]", false);
	browser_shows("designIsCurrent() && film.named.node.get('ccm3').value.site === 'Denver'");
}
END_TEST

START_TEST(a_removal_says_what_depends_on_it_and_a_name_stays_text)
{
	browser_click(".site-title[title^=Boston]");
	browser_click("#remove-object");
	says("$('dependents').textContent", "8 phones");
	browser_click("#remove-anyway");
	browser_shows("designIsCurrent() && !film.named.site.has('Boston')");
	browser_click("#undo");
	browser_shows("designIsCurrent() && film.named.site.has('Boston')");

	browser_click(".map .pool b");
	browser_ask("$('object-name').select()");
	browser_type("<i id=evil>");
	browser_press("Enter");
	browser_shows("designIsCurrent() && film.named.pool.has('<i id=evil>') || " MENU
		      ".includes('Nothing was changed')");
	ck_assert_str_eq(browser_ask("$('evil')"), "null");
}
END_TEST

START_TEST(the_text_is_the_truth_and_its_original_is_kept)
{
	type_text("design.text.replace('count = 16', 'count = 16,,')");
	says(TABLE, "The text has a mistake");
	says("$('design-error').textContent", "my-company.lua:");
	browser_shows("$('survival').matches('.stale')");
	type_text("design.text.replace('count = 16,,', 'count = 10 + 10 --[[ mine ]]')");
	browser_shows("designIsCurrent() && film.named.pool.get('Office').devices.length === 21");

	browser_click("[data-add=server]");
	says(MENU, "without comments and loops");
	browser_press("Escape");
	browser_click("[data-add=server]");
	browser_click("#rewrite");
	has_done("ccm4");
	browser_shows(
		"stored('file/my-company-original.lua') === typed && design.past.length === 3");
	says("designText.editor.getValue()", "\"ccm4\"");

	/* A reload keeps it, and a link opens a copy. */
	browser_reload();
	web_page_prepare();
	browser_shows("designIsCurrent() && film.named.node.has('ccm4')");
	browser_click("#share");
	browser_shows("!!$('link')");
	web_page_open(strdupa(browser_ask("new URL($('link').value).hash")));
	browser_shows("designIsCurrent() && design.text === stored('file/my-company.lua')");
	add("server", "main", "ccm5");
	ck_assert_str_eq(
		browser_ask("design.name + stored('file/my-company.lua').includes('ccm5')"),
		"my-company-2.luafalse");
}
END_TEST

START_TEST(the_worst_finding_of_an_export_is_fixed_and_its_changes_are_listed)
{
	browser_click("#new-design");
	browser_click("#new-export");
	browser_shows("!!design.original && designIsCurrent() && !$('changes')");
	says("$('unsaved').textContent", "phone, its location");
	browser_ask("window.worst = survival.audit.decisions[0].title");
	browser_click(".finding .fix");
	browser_shows("design.past.length === 1 && designIsCurrent()");
	browser_shows("survival.audit.decisions.every(({ title }) => title !== worst)");

	browser_ask("editDesign({ op: 'rename', kind: 'pool', name: 'DP-East', to: 'NY' }), 0");
	has_done("NY");

	browser_shows("sessionStorage.getItem('rehome/import').includes('to NY')");
	browser_reload();
	web_page_prepare();
	browser_shows("!!design.original && designIsCurrent()");
	download("#download-changes", "changes.txt");
	ck_assert(rehome_wrote("changes.txt", "\n  in Device > Gateway\n    Protocol = H.323\n"));
	ck_assert(rehome_wrote("changes.txt", "\n  then reset the group's devices\n"));
	ck_assert(rehome_wrote("changes.txt", "\nrename devicepool DP-East to NY\n"));
	ck_assert(!rehome_wrote("changes.txt", "remove"));

	/* A mistake in the text hides the changes, which must not be dropped without a question. */
	type_text("'x' + design.text");
	says(TABLE, "The text has a mistake");
	browser_ask("window.confirm = () => false, await openTemplate('nothing')");
	ck_assert_str_eq(browser_ask("!!design.original"), "true");
	/* An export does not outlast its tab. */
	ck_assert_str_eq(browser_ask("JSON.stringify(localStorage).includes('example.com')"),
			 "false");
}
END_TEST

START_TEST(a_large_cluster_is_checked_on_request)
{
	type_text("design.text.replace('count = 16', 'count = 600')");
	browser_shows("designIsCurrent()");
	browser_click("[data-add=server]");
	says(TABLE, "Out of date");
	browser_shows("!survival.process && document.querySelector('#results .current').inert");
	browser_ask("$('check-design').click(), $('cancel-check').click()");
	says(TABLE, "Out of dateYou canceled the check.");
	browser_click("#check-design");
	says(TABLE, "Survives");
	says(TABLE, "ccm4");
}
END_TEST

/* tests/cluster/test_design.c makes many more edits, without the page. */
START_TEST(undo_and_redo_restore_the_text_of_random_edits)
{
	browser_ask("window.texts = [design.text], window.seed = 7, "
		    "window.pick = list => list[(seed = seed * 48271 % 2147483647) % list.length]");
	for (int i = 0; i < 12; i++) {
		browser_ask(
			"pick([...document.querySelectorAll('#map :is([data-add], .node, .pool, "
			".application, .gateway)')]).click();"
			"if ($('menu')?.checkVisibility()) "
			"pick([...$('menu').querySelectorAll('button:not(.close)')]).click();"
			"await designWork;"
			"if ($('remove-anyway')?.checkVisibility()) $('remove-anyway').click();"
			"await designWork; closeMenu();"
			"texts.at(-1) === design.text || texts.push(design.text)");
		browser_shows("designIsCurrent() && !design.error");
	}
	ck_assert_int_gt(strtol(browser_ask("texts.length"), NULL, 10), 6);
	ck_assert_str_eq(
		browser_ask(
			"const seen = []; for (const way of [-1, 1]) for (const unused of "
			"texts.slice(1)) { $(way < 0 ? 'undo' : 'redo').click(); await designWork; "
			"seen.push(designText.editor.getValue()); } "
			"seen.join() === [...texts.slice(0, -1).reverse(), "
			"...texts.slice(1)].join()"),
		"true");
}
END_TEST

START_TEST(the_map_its_panel_and_the_table_are_accessible)
{
	interop_require();
	browser_run("tests/interop/node_modules/axe-core/axe.min.js");
	browser_run("tests/lib/page_checks.js");
	browser_click(".cell.lost");
	browser_shows("designIsCurrent() && film.marks.some(mark => mark.fault)");
	browser_ask("player.goTo(Infinity)");
	browser_click(CHIP("Office", "ccm2"));
	browser_paint(true);
	for (int dark = 0; dark < 2; dark++) {
		browser_dark(dark);
		ck_assert_str_eq(browser_ask("await accessibilityProblems('body', null)"), "");
	}
}
END_TEST

#define EXERCISE	"$('exercise').textContent"
#define ADD(kind, site) "{ op: 'add', kind: '" kind "', site: '" site "' },"
#define MOVE(kind, name, site)                                                                     \
	"{ op: 'move', kind: '" kind "', name: '" name "', site: '" site "' },"
#define REMOVE(kind, name)                                                                         \
	"{ op: 'remove', kind: '" kind "', name: '" name "', with_dependents: true },"
#define SERVERS(kind, name, list)                                                                  \
	"{ op: 'servers', kind: '" kind "', name: '" name "', servers: '" list "'.split(',') },"
#define REPLACE(old, new) "[`" old "`, `" new "`],"
#define TWO_GATEWAYS	  ADD("gateway", "Denver") ADD("gateway", "Denver")
#define TWO_CTIMANAGERS	  SERVERS("application", "Call-center", "ccm1,ccm2")
#define NOT_KEPT	  "Not solved. Keep the sites"

static void start_exercise(int index)
{
	browser_askf("await exerciseEntries()[%d].start(), 0", index);
	browser_shows("designIsCurrent()");
	says(EXERCISE, "0 of at most 4 changes");
	browser_shows("!$('exercise').querySelector('.r0') && !document.querySelector('.finding')");
}

/* Starts over, makes edits on the map or in the text, and expects those words in the verdict. */
static void attempt(const char *edits, const char *verdict)
{
	browser_askf(
		"await typeDesign(design.startText); for (const edit of [%s]) await (edit.op ? "
		"editDesign(edit) : typeDesign(design.text.replace(...edit))); 0",
		edits);
	browser_shows("!isStale()");
	says(EXERCISE, verdict);
}

START_TEST(an_exercise_accepts_any_design_that_meets_its_goals_within_the_budget)
{
	start_exercise(0);
	attempt(MOVE("pool", "Denver", "main"), NOT_KEPT);
	attempt(REMOVE("site", "Denver"), NOT_KEPT);
	attempt(REPLACE("dn = \"3001\"", "lines = false"), NOT_KEPT);
	attempt(REPLACE("\"911\"", "\"912\""), NOT_KEPT);
	attempt(TWO_GATEWAYS TWO_GATEWAYS ADD("router", "Denver"), "over the budget by 1 change");
	ck_assert_str_eq(browser_ask("exerciseEntries()[0].points"), "200");
	attempt(TWO_GATEWAYS ADD("router", "Denver"), "Solved");
	attempt(MOVE("server", "ccm2", "Denver") TWO_GATEWAYS, "Solved");

	start_exercise(1);
	attempt(REMOVE("application", "Call-center"), NOT_KEPT);
	/* The table has no loss, but the ports have one server. */
	attempt(TWO_CTIMANAGERS SERVERS("pool", "Agents", "ccm2,ccm1")
			REPLACE("60, pool = \"CTI\"", "60, pool = \"Office\""),
		"server failsnot met");
	attempt(TWO_CTIMANAGERS SERVERS("pool", "Agents", "ccm2,ccm1")
			SERVERS("pool", "CTI", "ccm1,ccm2"),
		"Solved");
	attempt(TWO_CTIMANAGERS REPLACE("CTI = \"CTI\"", "CTI = \"Office\"")
			REPLACE("pool = \"Agents\"", "pool = \"Office\""),
		"Solved");

	start_exercise(2);
	attempt(REMOVE("gateway", "Boston-gw"), "gateway failsnot met");
	attempt(SERVERS("pool", "PSTN", "ccm2,ccm1") SERVERS("pool", "Denver", "ccm3,ccm1")
			ADD("gateway", "Boston"),
		"Solved");
	attempt(ADD("gateway", "main") ADD("router", "Denver") ADD("gateway", "Boston"), "Solved");
}
END_TEST

START_TEST(an_exercise_survives_a_reload_and_is_in_the_scores)
{
	add("server", "main", "ccm4");
	start_exercise(0);
	add("router", "Denver", "SRST");
	add("gateway", "Denver", "Denver-gw");
	browser_click(".cell.lost");
	browser_shows("!!$('end-failure') && !document.querySelector('.fix')");

	browser_reload();
	web_page_prepare();
	browser_shows("designIsCurrent()");
	says(EXERCISE, "2 of at most 4 changes");
	browser_click("#mode-learn"); /* its console starts before the exercise is solved */
	browser_shows("!!clusters.get('learn')?.ready");
	browser_click("#mode-design");
	browser_shows("designIsCurrent()");
	add("gateway", "Denver", "Denver-gw2");
	says(EXERCISE, "Solved, for 300 points");
	browser_click("#exercise-again");
	says(EXERCISE, "0 of at most 4 changes");
	browser_click("#undo");
	browser_click("#exercise-next");
	says(EXERCISE, "2 of 3");

	browser_click("#mode-learn");
	browser_click("#student-name");
	browser_type("A");
	browser_press("Enter");
	says("saved['rehome-scores.csv']",
	     "\nA,design-branch,Keep emergency calls at a branch,300,300\n"
	     "A,design-call-center,Keep a call center open,,300\nA,design-inherited,");

	browser_click("#mode-design");
	browser_shows("designIsCurrent()"); /* showing its cluster closes any menu */
	browser_click("#new-design");
	browser_click("#menu .list > :last-child");
	browser_shows("designIsCurrent() && film.named.node.has('ccm4') && !$('exercise') && "
		      "!stored('exercise')");
}
END_TEST

#define CASE(name) SUITE_CASE_WITH(name, set_up, web_page_tear_down)

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		CASE(three_sites_are_built_from_nothing_and_keep_their_emergency_calls),
		CASE(a_cell_plays_its_failure_and_its_test_passes_after_the_fix),
		CASE(a_new_site_is_not_said_to_make_nothing_worse),
		CASE(servers_are_ordered_by_mouse_touch_and_keyboard),
		CASE(a_removal_says_what_depends_on_it_and_a_name_stays_text),
		CASE(the_text_is_the_truth_and_its_original_is_kept),
		CASE(the_worst_finding_of_an_export_is_fixed_and_its_changes_are_listed),
		CASE(a_large_cluster_is_checked_on_request),
		CASE(undo_and_redo_restore_the_text_of_random_edits),
		CASE(the_map_its_panel_and_the_table_are_accessible),
		CASE(an_exercise_accepts_any_design_that_meets_its_goals_within_the_budget),
		CASE(an_exercise_survives_a_reload_and_is_in_the_scores),
	};

	browser_share();
	return suite_main(argc, argv, "e2e/test_web_design", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
