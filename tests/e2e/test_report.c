/* The page of a run, in a browser: as somebody looks at it who wants to know what happened. */
#include "tests/lib/browser.h"
#include "tests/lib/rehome.h"
#include "tests/lib/suite.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static void set_up(void)
{
	rehome_set_up();
	browser_begin();
}

static void tear_down(void)
{
	browser_end();
	rehome_tear_down();
}

/* Runs a scenario on the virtual host and opens its page. */
static void open_report_of(const char *scenario, int status)
{
	const char *line;
	char path[300];

	ck_assert_int_eq(rehome_run("run %s --report %s/r", scenario, rehome_place), status);
	line = strstr(rehome_output, "report: ");
	ck_assert(line && sscanf(line, "report: %299[^\n]", path) == 1);
	browser_open(path);
}

#define TEXT(selector) "document.querySelector('" selector "').textContent"

START_TEST(a_run_that_passed_shows_its_verdicts_with_the_text_of_their_clauses)
{
	open_report_of("sim/scenarios/first.lua", 0);
	ck_assert_str_eq(browser_ask(TEXT("#result")), "✔ passed");
	browser_shows(TEXT("td.clause") ".startsWith('CMF-01 When a CallManager fails')");
	/* Its link leads to a scenario that is there. */
	browser_click("td.clause summary");
	browser_click("td.clause a");
	browser_shows(
		"location.pathname.endsWith('.lua') && document.body.innerText.includes('CMF-01')");
}
END_TEST

/* Is a bar of that node wide enough for its name? */
#define WIDE(node)                                                                                 \
	"[...document.querySelectorAll('.device ." node                                            \
	"')].some(e => e.getBoundingClientRect().width > 24)"

START_TEST(a_run_that_failed_says_what_was_seen_instead)
{
	rehome_write("wrong.lua",
		     "local c = cluster 'three-nodes'\n"
		     "local ivr = c:app('ivr', { user = 'ivr', ctimanagers = { 'ccm1' } })\n"
		     "c:kill 'ccm1:callmanager'\n"
		     "expect(ivr, 'DeviceInService', { device = 'CTIRP_5000' }, within '2m', "
		     "clause 'CMF-01')\n");
	char path[200];

	snprintf(path, sizeof(path), "%s/wrong.lua", rehome_place);
	open_report_of(path, 1);
	ck_assert_str_eq(browser_ask(TEXT("#result")), "✘ failed");
	browser_click("input[value=bad]");
	browser_shows("document.querySelectorAll('#story-table tbody tr').length === 1");
	browser_shows(TEXT("#story-table tbody") ".includes('not seen')");
	/* The phones failed over in a moment of that time: both CallManagers can be seen. */
	ck_assert_str_eq(browser_ask(WIDE("n1") " && " WIDE("n2")), "true");
	browser_click("[data-zoom=all]");
	ck_assert_str_eq(browser_ask(WIDE("n1")), "false");
}
END_TEST

START_TEST(a_run_that_no_expectation_failed_says_why_it_did)
{
	char path[200];

	rehome_write("own.lua", "local c = cluster 'three-nodes'\n"
				"assert(seen(c, 'SDLLinkOOS') > 0, 'no <b>link</b> is down')\n");
	snprintf(path, sizeof(path), "%s/own.lua", rehome_place);
	open_report_of(path, 1);
	browser_shows(TEXT("#why") ".endsWith('own.lua:2: no <b>link</b> is down')");
}
END_TEST

START_TEST(callers_are_charted_and_lead_to_their_stories)
{
	char path[200];

	rehome_write("callers.lua", "local c = cluster 'four-nodes'\n"
				    "local calls = c:traffic { to = '5000', per_minute = 12 }\n"
				    "advance '20s' c:kill 'app:center' advance '20s'\n"
				    "calls:expect_served()\n");
	snprintf(path, sizeof(path), "%s/callers.lua", rehome_place);
	open_report_of(path, 1);
	browser_shows(TEXT("#callers .chart") ".includes('kill app:center')");
	browser_shows("!" TEXT("#callers tbody") ".includes('was served')");
	browser_click("#callers tbody tr:last-child summary");
	browser_shows(TEXT("#callers details[open]") ".includes('was not registered')");
	browser_click("#callers input");
	browser_shows(TEXT("#callers tbody tr") ".includes('5550100 was served by 20')");
}
END_TEST

#define SIGNALS "[...document.querySelectorAll('#ladder-rows .row:not(.fault,.told)')]"

/* Sets a field of the tools as a user does, and waits for what comes of it. */
static void choose(const char *field, const char *value)
{
	char script[300];

	snprintf(script, sizeof(script),
		 "{ const e = document.getElementById('%s'); e.value = '%s';"
		 "e.dispatchEvent(new Event('input')); e.dispatchEvent(new Event('change')) }",
		 field, value);
	browser_ask(script);
}

START_TEST(signals_are_found_by_node_by_device_and_by_call)
{
	open_report_of("sim/scenarios/failover-story.lua", 0);
	browser_shows("view.shown.length > 1000");
	choose("node", "3");
	browser_shows("view.shown.length < 1000 && view.shown.every(i => rows.k[i] > DISCARDED ||"
		      "nodeOf(rows.f[i]) === 3 || nodeOf(rows.o[i]) === 3)");
	browser_click("#reset");
	browser_shows("view.shown.length > 1000");
	choose("device", "CTIP_6002");
	browser_shows("view.shown.length < 1000 && " SIGNALS
		      ".slice(0, 9).every(r => r.textContent.includes('CTIP_6002') ||"
		      "r.classList.contains('verdict') || /passed/.test(r.textContent))");
	browser_click("#reset");
	browser_ask("document.getElementById('call').selectedIndex = 1;"
		    "document.getElementById('call').dispatchEvent(new Event('change'))");
	browser_shows("view.shown.some(i => texts[rows.n[i]] === 'StationCallState') &&"
		      "view.shown.every(i => rows.k[i] > DISCARDED || rows.c[i] === "
		      "Number($('call').value))");
}
END_TEST

START_TEST(a_fault_is_drawn_on_the_program_that_it_struck)
{
	open_report_of("sim/scenarios/first.lua", 0);
	browser_ask("$('ladder-box').focus()");
	browser_press("n");
	browser_shows("document.querySelector('.row.selected.fault').textContent.includes("
		      "'kill ccm1:callmanager')");
	/* A screen reader is told which row that is. */
	browser_shows(
		"document.getElementById($('ladder-box').getAttribute('aria-activedescendant'))"
		".matches('[role=option][aria-selected=true]')");
	/* The mark stands in the column of that program. */
	browser_shows(
		"{ const head = [...document.querySelectorAll('#ladder-head .lane')].find(l =>"
		"l.title === 'ccm1:callmanager').getBoundingClientRect();"
		"const mark = document.querySelector('.row.fault .mark').getBoundingClientRect();"
		"mark.left > head.left && mark.right < head.right }");
}
END_TEST

START_TEST(the_chart_shows_the_counts_at_the_pointer_and_faults_as_text)
{
	open_report_of("sim/scenarios/first.lua", 0);
	browser_shows(TEXT(".chart-fault text") ".includes('kill ccm1:callmanager')");
	browser_shows(TEXT("#chart .legend") ".includes('ccm1 0')");
	browser_ask(
		"drawChart($('chart'), { nodes: [[1, '<img src=x>'], [21, 'b:srst']], "
		"samples: [[0, 4000, 0], [6e3, 0, 7]], faults: [[6e3, '<img src=y>', false]] }, "
		"{ from: 0, to: 1e4, left: 0, ticks: [], time: () => 'T' })");
	ck_assert_str_eq(browser_ask(TEXT("#chart .legend")),
			 "In service at T: 7<img src=x> 0b:srst 7");
	browser_click("#chart svg");
	browser_shows(
		TEXT("#chart .legend") " === 'In service at T: 4,000<img src=x> 4,000b:srst 0'");
	ck_assert_str_eq(browser_ask(TEXT(".chart-fault text")), "⚡ <img src=y>");
	browser_shows(TEXT("#chart [role=note]") ".includes('counts may be wrong')");
}
END_TEST

START_TEST(names_with_markup_in_them_are_shown_and_not_run)
{
	char path[200], text[800];

	rehome_write("evil.lua",
		     "return { nodes = { 'ccm1' }, groups = { all = { 'ccm1' } }, "
		     "pools = { all = 'all' }, users = { ['<img src=x onerror=alert()>'] = "
		     "{ password = 'x', groups = { 'Standard CTI Enabled' } } } }");
	snprintf(text, sizeof(text),
		 "local c = cluster '%s/evil.lua'\n"
		 "say '</script><script>document.title = 1</script>'\n"
		 "local a = c:app('app', { user = '<img src=x onerror=alert()>', password = 'x', "
		 "ctimanagers = { 'ccm1' } })\n"
		 "expect(a, 'ProviderInService', {}, within '1s', clause 'CTF-02')\n",
		 rehome_place);
	rehome_write("names.lua", text);
	snprintf(path, sizeof(path), "%s/names.lua", rehome_place);
	open_report_of(path, 0);
	browser_shows(
		TEXT("#story-table") ".includes('</script><script>document.title = 1</script>')");
	choose("find", "img");
	browser_shows(SIGNALS ".some(r => r.textContent.includes('<img src=x onerror=alert()>'))");
	ck_assert_str_eq(browser_ask("document.images.length + document.title"),
			 "0names - Rehome report");
}
END_TEST

START_TEST(a_part_of_a_run_is_a_picture_for_slides)
{
	char path[200];

	ck_assert_int_eq(rehome_run("run sim/scenarios/first.lua --report %s/r", rehome_place), 0);
	ck_assert_int_eq(
		rehome_run("ladder %s/r/first-virtual-1 --svg %s/first.svg --png %s/first.png",
			   rehome_place, rehome_place, rehome_place),
		0);
	snprintf(path, sizeof(path), "%s/first.svg", rehome_place);
	browser_open(path);
	/* It begins with the fault, and that is marked where it struck. */
	browser_shows(
		"{ const texts = [...document.querySelectorAll('text')].map(t => t.textContent);"
		"texts.indexOf('ccm1:callmanager') >= 0 && texts.includes('kill ccm1:callmanager') "
		"&&"
		"texts.some(t => t.startsWith('DeviceInService CTIRP_5000 node=2')) &&"
		"!texts.some(t => t.includes('node=1')) }");
	browser_shows(
		"{ const x = e => e.getBoundingClientRect().x + e.getBoundingClientRect().width / "
		"2;"
		"Math.abs(x(document.querySelector('path.x')) - x([...document.querySelectorAll("
		"'text')].find(t => t.textContent === 'ccm1:callmanager'))) < 2 }");
	snprintf(path, sizeof(path), "%s/first.png", rehome_place);
	browser_open(path);
	browser_shows("document.images[0].naturalWidth > 1000");
}
END_TEST

START_TEST(what_cannot_be_drawn_is_said)
{
	ck_assert_int_eq(rehome_run("run sim/scenarios/first.lua --report %s/r", rehome_place), 0);
	ck_assert_int_eq(rehome_run("ladder %s/r/first-virtual-1", rehome_place), 2);
	rehome_says("no output file; use --svg FILE, --png FILE or both");
	ck_assert_int_eq(rehome_run("ladder %s --svg %s/x.svg", rehome_place, rehome_place), 2);
	rehome_says("/report.html: cannot read the report");
	ck_assert_int_eq(rehome_run("ladder README.md --svg %s/x.svg", rehome_place), 2);
	rehome_says("README.md is not a Rehome run report");
	/* What was struck and said is not enough for a picture. */
	static const char *const filters[][2] = {
		{ "--device moon",
		  "first-virtual-1 has no device 'moon'; valid choices: CTIRP_5000" },
		{ "--node ccm9", "has no node 'ccm9'; valid choices: ccm1, ccm2, ccm3" },
		{ "--call 7", "has no call '7'" },
		{ "--node ccm1 --from 1h", "has no signal that matches the filters" },
	};

	for (size_t i = 0; i < sizeof(filters) / sizeof(filters[0]); i++) {
		ck_assert_int_eq(rehome_run("ladder %s/r/first-virtual-1 %s --svg %s/x.svg",
					    rehome_place, filters[i][0], rehome_place),
				 2);
		rehome_says(filters[i][1]);
	}
	setenv("PATH", "/nowhere", 1);
	ck_assert_int_eq(rehome_run("ladder %s/r/first-virtual-1 --png %s/x.png", rehome_place,
				    rehome_place),
			 2);
	rehome_says("--png requires rsvg-convert (Debian package librsvg2-bin)");
}
END_TEST

START_TEST(two_runs_are_compared_and_their_first_difference_is_marked)
{
	char path[200];

	ck_assert_int_eq(rehome_run("run sim/scenarios/first.lua --report %s/good", rehome_place),
			 0);
	ck_assert_int_eq(
		rehome_run("run sim/scenarios/first.lua --mutant no-oos-before-is --report %s/bad",
			   rehome_place),
		1);
	ck_assert_int_eq(rehome_run("compare %s/good/first-virtual-1 %s/good/first-virtual-1",
				    rehome_place, rehome_place),
			 0);
	rehome_says("no difference: the programs exchanged the same signals\n");
	ck_assert_int_eq(
		rehome_run(
			"compare %s/good/first-virtual-1 %s/bad/first-virtual-1 --html %s/x.html",
			rehome_place, rehome_place, rehome_place),
		1);
	rehome_tells((const char *[]){
		"A  passed", "B  failed", "A passed, B failed: CMF-06",
		"first difference, ccm1:ctimanager to app:ivr, about CTIRP_5000:", "  A  ",
		"DeviceOutOfService", "  B  ", "LineOutOfService", NULL });
	snprintf(path, sizeof(path), "%s/x.html", rehome_place);
	browser_open(path);
	/* What stands in the marked band of each ladder. */
	ck_assert_str_eq(
		browser_ask("[...document.querySelectorAll('rect.marked')].map(mark => {"
			    "const b = mark.getBoundingClientRect();"
			    "return [...mark.parentNode.querySelectorAll('.h .b')].find(t => {"
			    "const r = t.getBoundingClientRect();"
			    "return r.top >= b.top - 2 && r.bottom <= b.bottom }).textContent"
			    "}).join(' ')"),
		"DeviceOutOfService LineOutOfService");
	ck_assert_str_eq(browser_ask(TEXT("tr.differs")),
			 "CMF-06ivr: DeviceOutOfService CTIRP_5000 cause=CALLMANAGER_FAILURE, "
			 "DeviceInService at ccm2passedfailed");
}
END_TEST

/* In some seeds, the first phone registers with its backup before it moves home. */
START_TEST(runs_of_different_seeds_are_compared_from_the_end_of_the_start)
{
#define CALL                                                                                       \
	"local c = cluster 'three-nodes' local b = c:phone '1002' c:phone('1001'):call '1002'\n"   \
	"advance '1s' b:answer() advance '1s' "
#define CHECK "never(c, 'SDLLinkOOS', within '1s')\n"
	rehome_write("stays.lua", CALL CHECK);
	rehome_write("ends.lua", CALL "b:hangup() " CHECK);
	rehome_script("",
		      "\"$program\" run stays.lua --seed 4 --report r\n"
		      "for seed in 1 2 3; do\n"
		      "  \"$program\" run ends.lua --seed $seed --report r\n"
		      "  \"$program\" compare r/stays-virtual-4 r/ends-virtual-$seed >out || :\n"
		      "  grep 'about SEP000000000002' out\n"
		      "  grep StationStopMediaTransmission out\n"
		      "done\n");
}
END_TEST

int main(int argc, char **argv)
{
#define CASE(t) SUITE_CASE_WITH(t, set_up, tear_down)
	const struct suite_case cases[] = {
		CASE(a_run_that_passed_shows_its_verdicts_with_the_text_of_their_clauses),
		CASE(a_run_that_failed_says_what_was_seen_instead),
		CASE(a_run_that_no_expectation_failed_says_why_it_did),
		CASE(callers_are_charted_and_lead_to_their_stories),
		CASE(signals_are_found_by_node_by_device_and_by_call),
		CASE(a_fault_is_drawn_on_the_program_that_it_struck),
		CASE(the_chart_shows_the_counts_at_the_pointer_and_faults_as_text),
		CASE(names_with_markup_in_them_are_shown_and_not_run),
		CASE(two_runs_are_compared_and_their_first_difference_is_marked),
		SUITE_CASE_WITH(runs_of_different_seeds_are_compared_from_the_end_of_the_start,
				rehome_set_up, rehome_tear_down),
		CASE(a_part_of_a_run_is_a_picture_for_slides),
		SUITE_CASE_WITH(what_cannot_be_drawn_is_said, rehome_set_up, rehome_tear_down),
	};

	browser_share();
	return suite_main(argc, argv, "e2e/test_report", cases, sizeof(cases) / sizeof(cases[0]));
}
