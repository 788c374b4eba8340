/* The film of a report, in a browser. */
#include "tests/lib/browser.h"
#include "tests/lib/console_page.h"
#include "tests/lib/rehome.h"
#include "tests/lib/suite.h"

#include <stdio.h>
#include <string.h>

#define LINE(selector) "(sourceLines.indexOf(document.querySelector('#source " selector "')) + 1)"

static void open_page(const char *file, const char *fragment)
{
	char address[400];

	snprintf(address, sizeof(address), "file://%s/%s%s", rehome_place, file, fragment);
	browser_open("about:blank");
	browser_open(address);
}

/* Moves the report away from its bundle, which is deleted. */
static void keep_only_the_report(void)
{
	rehome_script("", "mv r/*/report.html 'a copy.html'\nrm -r r\n");
}

static void write_report(void)
{
	rehome_write(
		"wrong.lua",
		"local c = cluster 'three-nodes'\n"
		"advance '50s'\n"
		"c:kill 'ccm1:callmanager'\n"
		"advance '20s'\n"
		"c:kill 'ccm2:callmanager'\n"
		"expect(c:phone '1001', 'StationRegisterAck', { node = 'ccm3' }, within '30s')\n"
		"c:start 'ccm1:callmanager' -- <u>\"</script><script>document.title = 1</script> "
		"\u00e9\u4e2d\n");
	ck_assert_int_eq(rehome_run("run wrong.lua --report r"), 1);
	keep_only_the_report();
}

START_TEST(a_copied_report_opens_at_its_failure_or_at_the_time_in_its_address)
{
	static const struct {
		const char *text;
		int ms;
	} times[] = { { "58s", 58000 },	 { "59", 59000 },	{ "58.5s", 58500 },
		      { "500ms", 500 },	 { "1m30s", 90000 },	{ "1min", 60000 },
		      { "1:05", 65000 }, { "0:01:10.5", 70500 } };
	static const char *const invalid[] = { "", "soon", "-5s", "5x", "1:5", "<u>" };

	write_report();
	open_page("a copy.html", "");
	ck_assert_str_eq(browser_ask(LINE(".failed") " + ' ' + " LINE("[aria-current]")), "6 6");
	ck_assert_str_eq(browser_ask("Math.round((player.t - zero) / 1000)"), "100");
	ck_assert_str_eq(browser_ask(STATE("ccm2:callmanager")), "down");
	browser_shows(TEXT(".track .failure") ".includes('check failed') && $('bad-time').hidden");

	open_page("a copy.html", "#t=58s");
	ck_assert_str_eq(browser_ask("[$('position').textContent, " DEVICES("2") ", " LINE(
				 "[aria-current]") "].join()"),
			 "0:58,8,4");
	for (size_t i = 0; i < sizeof(times) / sizeof(times[0]); i++) {
		browser_askf("location.hash = 't=%s'", times[i].text);
		browser_showsf("Math.round(player.t - zero) === %d && $('bad-time').hidden",
			       times[i].ms);
	}
	for (size_t i = 0; i < sizeof(invalid) / sizeof(invalid[0]); i++) {
		browser_askf("player.goTo(0), location.hash = 't=%s'", invalid[i]);
		browser_shows(
			"player.t >= player.failure - 1 && $('bad-time').innerText.includes('is "
			"not valid') && !$('bad-time').hidden");
	}
	browser_ask("location.hash = 't=1h'");
	browser_shows("player.t === player.to && $('bad-time').textContent.includes('ended "
		      "before') && !$('bad-time').hidden");

	/* A line leads to its time, and the link to the same moment. */
	browser_click("#source li:nth-child(2)");
	browser_shows(STATE("ccm1:callmanager") " === 'ready' && " LINE("[aria-current]") " === 2");
	console_page_tab_to("#skip");
	while (strcmp(browser_ask(DEVICES("2") " === 8 || player.t === player.to"), "true") != 0)
		browser_press("Enter");
	console_page_tab_to(".controls a");
	browser_press("Enter");
	browser_shows("location.hash.startsWith('#t=50')");
	browser_reload();
	ck_assert_str_eq(browser_ask(DEVICES("2")), "8");
	browser_click("#play");
	browser_shows(STATE("ccm2:callmanager") " === 'down' || void player.advance(500)");
}
END_TEST

/* Administration refuses most such names, so they are put into the film of the file. */
START_TEST(names_and_the_scenario_stay_text)
{
	write_report();
	open_page("a copy.html", "");
	ck_assert_str_eq(browser_ask("sourceLines[6].textContent.split('-- ')[1] + document.title"),
			 "<u>\"</script><script>document.title = 1</script> \u00e9\u4e2d"
			 "wrong - Rehome report");
	console_page_add_checks();
	browser_ask("{ const marked = new Film(); marked.add(withMarkup(filmData)); "
		    "player.load(marked, marked.start, marked.now) }");
	ck_assert_str_eq(browser_ask("markupProblems()"), "");

	/* A mark of the film has any text. */
	rehome_write("said.lua",
		     "cluster 'three-nodes' say '<!--<script></script><u>\"\u00e9' advance '1s'");
	ck_assert_int_eq(rehome_run("run said.lua --report r"), 0);
	keep_only_the_report();
	open_page("a copy.html", "");
	ck_assert_str_eq(browser_ask("film.marks.find(mark => mark.say).say + "
				     "document.querySelectorAll('u').length"),
			 "<!--<script></script><u>\"\u00e9"
			 "0");
}
END_TEST

START_TEST(passwords_in_the_scenario_are_hidden)
{
	rehome_write("secret.lua",
		     "cluster 'three-nodes' advance '1s' local t = { password = \"x\\\"hunter\",\n"
		     "digest_password='hunter', ['Password'] = 'hunter', '--password', 'hunter',\n"
		     "'a --password hunter b', 'ccm1;login=ivr;passwd=hunter;appinfo=kept' }\n");
	ck_assert_int_eq(rehome_run("run secret.lua --report r"), 0);
	keep_only_the_report();
	ck_assert(rehome_wrote("a copy.html", "passwd=***;appinfo=kept"));
	ck_assert(!rehome_wrote("a copy.html", "hunter"));
}
END_TEST

static void wait_for_phones(const char *what)
{
	char words[30];

	for (int phone = 1; phone <= 8; phone++) {
		snprintf(words, sizeof(words), "why 100%d", phone);
		rehome_until(-1, words, what);
	}
}

START_TEST(the_reports_of_a_lesson_and_of_the_running_cluster_have_the_map)
{
	rehome_write("answers", "1\n2\n4 2 3 1\n");
	ck_assert_int_eq(rehome_run("lesson 1 --answers answers --report r"), 1);
	keep_only_the_report();
	open_page("a copy.html", "");
	browser_shows(STATE("ccm1:callmanager") " === 'ready' && $('source').hidden");
	ck_assert_str_eq(browser_ask("$('result').textContent"), "200 of 300 points");
	ck_assert_str_eq(browser_ask("[...document.querySelectorAll('.step:nth-of-type(2) .bad "
				     "b')].map(b => b.textContent).join()"),
			 "\u2717 Your answer: ccm1,\u2713 The answer is: ccm2");
	browser_click(".step:nth-of-type(3) button");
	browser_shows(STATE("ccm1:callmanager") " === 'down'");
	browser_ask("player.goTo(Infinity)");
	browser_shows(STATE("app:menu") " === 'ready' && " DEVICES("2") " === 3");

	wait_for_phones("registered on ccm1");
	ck_assert_int_eq(rehome_run("kill ccm1:callmanager"), 0);
	wait_for_phones("registered on ccm2");
	ck_assert_int_eq(rehome_run("report cluster.html"), 0);
	open_page("cluster.html", "");
	browser_shows(STATE("ccm1:callmanager") " === 'down' && " DEVICES(
		"2") " === 8 && $('source').hidden");
	browser_ask("player.goTo(film.marks.find(mark => mark.fault === 'kill').t - 0.001)");
	browser_shows(STATE("ccm1:callmanager") " === 'ready' && " DEVICES("1") " === 8");
}
END_TEST

int main(int argc, char **argv)
{
#define CASE(t) SUITE_CASE_WITH(t, console_page_set_up, console_page_tear_down)
	const struct suite_case cases[] = {
		CASE(a_copied_report_opens_at_its_failure_or_at_the_time_in_its_address),
		CASE(names_and_the_scenario_stay_text),
		CASE(passwords_in_the_scenario_are_hidden),
		SUITE_CASE_WITH(the_reports_of_a_lesson_and_of_the_running_cluster_have_the_map,
				console_page_set_up_real, console_page_tear_down),
	};

	browser_share();
	return suite_main(argc, argv, "e2e/test_report_map", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
