/* axe-core finds nothing serious or critical in the console, a lesson or a report. */
#include "tests/lib/browser.h"
#include "tests/lib/console_page.h"
#include "tests/lib/interop.h"
#include "tests/lib/rehome.h"
#include "tests/lib/suite.h"

#include <stdio.h>
#include <string.h>

/* It has each kind of thing that the map draws. */
static const char topology[] =
	"return { nodes = { 'ccm1', 'ccm2', 'ccm3' }, groups = { a = { 'ccm1', 'ccm2' }, b = { "
	"'ccm3', 'ccm2' } },"
	" pools = { hq = 'a', other = 'b', far = 'a' }, sites = { branch = { pools = { { 'far', "
	"srst = true } } } },"
	" phones = { { 'SEP1', count = 3, dn = '1001', pool = 'hq' }, { 'SEP4', dn = '2001', pool "
	"= 'far' },"
	"  { 'SEP100', count = 40, dn = '3001', pool = 'other' } },"
	" ports = { { 'PORT', dn = '6001', pool = 'hq' } }, route_points = { { 'RP', dn = '5000', "
	"pool = 'hq' } },"
	" sip_trunks = { { 'loop', pool = 'hq', destinations = { '127.c.0.1' } } },"
	" users = { ivr = { application = true, password = 'ivr', groups = { 'Standard CTI "
	"Enabled' }, devices = { 'PORT' } } },"
	" apps = { ivr = { ctimanagers = { 'ccm3', 'ccm2' } } } }";

static void set_up(void)
{
	interop_require();
	console_page_set_up();
}

static void add_axe(void)
{
	char path[PATH_MAX + 60];

	snprintf(path, sizeof(path), "%s/tests/interop/node_modules/axe-core/axe.min.js",
		 console_page_root);
	browser_run(path);
	console_page_add_checks();
	browser_ask("window.problems = []");
}

/* Dark mode changes only colors. axe-core ignores the colors of a transparent page. */
static void check(const char *what, const char *selector)
{
	browser_paint(true);
	for (int dark = 0; dark < 2; dark++) {
		browser_dark(dark);
		browser_askf("{ const found = await accessibilityProblems('%s', %s); found && "
			     "problems.push('%s, %s: ' + found) }",
			     selector, dark ? "['color-contrast', 'link-in-text-block']" : "null",
			     what, dark ? "dark" : "light");
	}
	browser_paint(false);
}

static void report_problems(void)
{
	const char *problems = browser_ask("problems.join('\\n')");

	puts(problems);
	ck_assert_msg(!*problems, "%.3000s", problems);
}

static void check_panes(void)
{
	char name[20];

	for (int i = 0;
	     snprintf(name, sizeof(name), "%s", browser_askf("TABS[%d]?.[0] ?? ''", i)) > 0; i++) {
		browser_askf("choose('%s'), drawNow()", name);
		browser_showsf("$('pane-%s').innerText.length > 20", name);
		check(name, "#inspector");
	}
	browser_ask("choose('lessons')");
	browser_shows("!!document.querySelector('.lessons')");
	check("lessons", "#course");
	browser_ask("choose('')");
}

static void check_a_lesson(void)
{
	browser_ask("await tell('lesson', { name: '1' })");
	browser_shows("!!document.querySelector('.question') || void $('story-next').click()");
	check("question", "#story");
	for (int i = 0; i < 3; i++) {
		browser_showsf("!!story.asks && story.answers.length === %d", i);
		browser_askf("await tell('answer', { answer: '%s' })", i < 2 ? "2" : "1 2 3 4");
	}
	browser_shows("player.to === telling.steps[1].to && (player.goTo(player.to), "
		      "!!document.querySelector('.answer.bad'))");
	check("answers", "html");
	browser_shows("!!document.querySelector('.score') || void $('story-next').click()");
	check("result", "#story");
}

START_TEST(the_console_with_its_menus_panes_and_lessons_is_accessible)
{
	rehome_write("all.lua", topology);
	console_page_open("--host=virtual", "all.lua");
	add_axe();
	browser_shows(DEVICES("1") " === 4");
	browser_shows("await act('open', { device: 'PORT' }, { subject: 'app', name: 'ivr' }) && "
		      "await act('call', { number: '1002' }, { subject: 'phone', name: 'SEP1' })");
	browser_shows("await act('answer', {}, { subject: 'phone', name: 'SEP2' })");
	browser_shows(
		"model.rows.filter(r => r[4] === 'StationStartMediaTransmission').length === 2");
	browser_ask("await act('kill', { target: 'ccm1:callmanager' })");
	browser_shows(DEVICES("2") " === 3");
	browser_ask("await moveTime('pause'), await act('freeze', { target: 'ccm3' }), await "
		    "act('fail_wan', { site: 'branch' })");
	browser_shows(
		"model.paused && !!document.querySelector('.wan.down') && player.t === player.to");
	check("console", "html");
	browser_click("[data-server=ccm2]");
	browser_click("#more");
	check("menu of a node", "#menu");
	browser_click("#break");
	check("faults", "#menu");
	browser_ask("$('start-app').click()");
	check("new application", "#menu");
	browser_ask("document.querySelector('[data-device=SEP3]').click()");
	check("menu of a phone", "#menu");
	browser_click_button("Keypad");
	check("keypad", "#hands");
	browser_ask("putAway('SEP3')");
	check_panes();
	check_a_lesson();
	report_problems();
}
END_TEST

START_TEST(a_report_is_accessible)
{
	char path[200];

	rehome_write("wrong.lua",
		     "local c = cluster [[ return { nodes = { 'ccm1', 'ccm2' }, groups = { g = { "
		     "'ccm1', 'ccm2' } },\n"
		     "  pools = { p = 'g' }, phones = { { 'SEP1', dn = '1001' } } } ]]\n"
		     "say 'The primary fails.' c:kill 'ccm1:callmanager'\n"
		     "expect(c:phone '1001', 'StationRegisterAck', { node = 'ccm2' }, within '5s', "
		     "clause 'PHN-02')\n"
		     "expect(c:phone '1001', 'StationRegisterAck', { node = 'ccm1' }, "
		     "from(mark()), within '5s')\n");
	ck_assert_int_eq(rehome_run("run wrong.lua --report r"), 1);
	snprintf(path, sizeof(path), "%s/r/wrong-virtual-1/report.html", rehome_place);
	browser_open(path);
	add_axe();
	check("report", "html");
	report_problems();
	/* The check can fail. */
	browser_ask("$('player').append(el('button', { id: 'nameless' }))");
	ck_assert_ptr_nonnull(
		strstr(browser_ask("await accessibilityProblems('#nameless')"), "button-name"));
}
END_TEST

int main(int argc, char **argv)
{
#define CASE(t) SUITE_CASE_WITH(t, set_up, console_page_tear_down)
	const struct suite_case cases[] = {
		CASE(the_console_with_its_menus_panes_and_lessons_is_accessible),
		CASE(a_report_is_accessible),
	};

	browser_share();
	return suite_main(argc, argv, "e2e/test_accessibility", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
