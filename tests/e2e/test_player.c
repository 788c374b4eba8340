/* The player of a report: its caption, timeline, panel and keyboard. */
#include "tests/lib/browser.h"
#include "tests/lib/console_page.h"
#include "tests/lib/rehome.h"
#include "tests/lib/suite.h"

#include <stdio.h>
#include <string.h>

#define COUNT(selector) "document.querySelectorAll('" selector "').length"
#define CHANGE		"player.captionLines().join(' ').replace(/\\s+/g, ' ')"
#define NEXT		"$('awaited').textContent"
#define CAPTION		"$('caption').textContent.replace(/\\s+/g, ' ')"

static void open_report(const char *scenario)
{
	char path[200];

	rehome_write("s.lua", scenario);
	ck_assert_msg(rehome_run("run s.lua --report r") == 0, "%s", rehome_output);
	snprintf(path, sizeof(path), "%s/r/s-virtual-1/report.html", rehome_place);
	browser_open("about:blank");
	browser_open(path);
	console_page_add_checks();
	browser_ask("player.goTo(Infinity)");
}

static void has(const char *expression, const char *words)
{
	const char *text = browser_askf("(%s).replace(/\\s+/g, ' ')", expression);

	ck_assert_msg(strstr(text, words), "'%s' lacks '%s'", text, words);
}

static const char two_faults[] =
	"local c = cluster([[ return { nodes = { 'ccm1', 'ccm2', 'ccm3' }, groups = { g = { "
	"'ccm1', 'ccm2' } },\n"
	"  pools = { p = 'g' }, phones = { { 'SEP1', dn = '1001' } } } ]])\n"
	"advance '1s' c:kill 'ccm1' advance '10s' c:start 'ccm1' advance '1m'\n"
	"c:freeze 'ccm1' advance '20s' c:kill 'ccm3' advance '80s'";

START_TEST(a_caption_begins_with_the_fault_that_caused_the_change)
{
	open_report(two_faults);
	browser_ask("player.goTo(film.beats.findLast(beat => beat.events.some(e => e.type === "
		    "'failsOver')).end)");
	ck_assert_str_eq(browser_ask(CHANGE ".replace(/\\d+ s/, 'N s')"),
			 "ccm1 was frozen. N s later, after a timeout: 1001 fails over to ccm2.");
	ck_assert_str_eq(browser_ask("$('caption').getBoundingClientRect().bottom <= "
				     "$('map').getBoundingClientRect().top"),
			 "true");
	has(CAPTION, "ccm3 was killed. Earlier: ccm1 hangs, so phone 1001 moved to ccm2.");

	/* The first failover takes milliseconds, and so has no width. */
	ck_assert_str_eq(browser_ask("{ const i = film.beats.findIndex(beat => beat.fault), "
				     "[fault, effect] = film.beats.slice(i);"
				     "fault.fault && player.track.pixel(effect.end) - "
				     "player.track.pixel(fault.end) < 1 }"),
			 "true");

	/* A page has one scope for all its scripts, and the later of two functions would win. */
	ck_assert_str_eq(
		browser_ask(
			"[...document.scripts].flatMap(s => s.text.match(/^function \\w+/gm) || [])"
			".filter((name, i, all) => all.indexOf(name) !== i).join()"),
		"");
}
END_TEST

START_TEST(a_caption_takes_its_cause_from_the_film)
{
	open_report(
		"local c = cluster 'three-nodes' advance '1s' c:cut('ccm1', 'phones') advance '1s' "
		"c:kill 'ccm1:callmanager' advance '1m'");
	browser_ask("player.goTo(film.beats.findLast(beat => "
		    "beat.events.some(e => e.type === 'failsOver')).end)");
	has(CHANGE, "ccm1 was cut off from the phones.");
	has(CAPTION, "was killed. Earlier: ccm1 was cut off from the phones, so 8 phones moved");
}
END_TEST

START_TEST(lost_service_leads_the_caption_and_a_phone_names_its_group)
{
	open_report("local c = cluster 'three-nodes' advance '2s' c:kill 'ccm1:callmanager' "
		    "advance '5s' c:freeze 'ccm2:callmanager' advance '95s' assert(c:why '1001')");
	has(CHANGE, "timeout: 8 devices have no service.");
	has(CAPTION, "ccm2 hangs, so 8 phones have no service.");
	has(NEXT, "nothing changes until somebody repairs it");
	has("explainDevice(film, film.of.device[0]).join()",
	    "has only ccm1 and ccm2, so it cannot use ccm3");
}
END_TEST

/* Real programs can react to the first kill of a node before the second is logged. */
START_TEST(the_marks_of_one_command_are_one_event)
{
	open_report("local c = cluster 'three-nodes' advance '1s' c:kill 'ccm1' advance '1s'");
	browser_ask("{ const late = new Film(), change = late.change; let held;"
		    "late.change = (t, thing, value, cause) => value?.role === 'begins' && "
		    "late.marks.at(-1)?.fault ?"
		    "  held = [thing, value] : change.call(late, t, thing, value, cause);"
		    "late.add(filmData), change.call(late, late.beats.at(-1).end + 1, ...held), "
		    "late.writer.count();"
		    "player.load(late, late.start, late.now), player.goTo(Infinity) }");
	ck_assert_str_eq(browser_ask(CHANGE), "ccm1 was killed. 8 phones fail over to ccm2.");
	ck_assert_str_eq(browser_ask(COUNT(".track .fault")), "1");
}
END_TEST

/* The faults hit different pools, so each pool has the counts of one of them. */
START_TEST(each_of_two_faults_is_told_with_the_counts_of_its_own_phones)
{
	open_report("local c = cluster 'call-center' advance '2s'\n"
		    "c:talk('1001', '1002') c:fail_wan 'Denver' advance '20s' c:freeze 'ccm2' "
		    "advance '2m'");
	browser_ask(
		"window.wrong = (name, text) => Object.entries({ out: 'ha', unaware: 'look', "
		"in: 'moved', preserved: '(?:is|are) still talking' }).filter(([look, verb]) => {"
		"  const told = text.match(`(?:(\\\\d+) phones|phone \\\\d+) ${verb}`);"
		"  const there = film.named.pool.get(name).devices.filter(d => d.type === "
		"'phone' && "
		"    (callsOf(film, d).length ? 'preserved' : placeOf(film, d).look) === look);"
		"  return there.length !== (told ? +(told[1] ?? 1) : 0) }), 0");
	ck_assert_str_eq(
		browser_ask(
			"{ const beats = film.beats.slice(film.beats.findLastIndex(b => b.fault));"
			"beats.length > 20 && beats.flatMap(beat => { player.goTo(beat.end);"
			"  const [lead, earlier] = " CAPTION ".split('Earlier:');"
			"  return [...wrong('Office', lead), ...wrong('Denver', earlier)]"
			"    .map(([look]) => look + ': ' + lead + earlier) }).join() }"),
		"");
	has(CAPTION, "ccm2 hangs, so 14 phones moved to ccm3");
	has(CAPTION, "Earlier: Denver\u2019s WAN link failed, so 8 phones moved to SRST.");
	has(NEXT, "2 phones move to ccm3 when their calls end");

	for (int width = 390; width < 2000; width += 750) {
		browser_size(width, 800);
		browser_shows("player.track.width === $('slider').clientWidth && "
			      "$('caption').offsetHeight <= $('caption').parentNode.clientHeight");
		ck_assert_str_eq(
			browser_ask(
				"{ const labels = [...document.querySelectorAll('.marks span')];"
				"labels.length > 0 && labels.every((e, i) => e.offsetLeft >= 0 && "
				"e.offsetLeft + "
				"e.offsetWidth <= (labels[i + 1]?.offsetLeft ?? player.track.width "
				"+ 1)) }"),
			"true");
	}
}
END_TEST

START_TEST(keys_move_the_film_and_the_panel_follows)
{
	open_report("local c = cluster 'three-nodes' advance '1s' c:freeze 'ccm1' advance '40s'");
	browser_ask("player.goTo(film.beats.find(beat => beat.fault).end - 1)");
	has(CAPTION, "8 phones are registered, and nothing has failed.");
	browser_click(PHONE("1"));
	has(TEXT("#menu .why b"), "It is registered with ccm1");
	browser_press("ArrowRight");
	has(TEXT("#menu .why b"), "It still believes");
	has(CAPTION, "ccm1 hangs, so 8 phones look fine but cannot call.");
	has(NEXT, "phones miss a keepalive within");
	has(NEXT, "s and later try ccm2");
	browser_ask("player.goTo(player.t + 35000)");
	has(NEXT, "8 phones give up on ccm1 within");
	has(NEXT, "s and try ccm2");

	/* Nothing changes on the page while nothing changes in the film. */
	ck_assert_str_eq(
		browser_ask(
			"{ const seen = new MutationObserver(() => {});"
			"for (const e of document.querySelectorAll('.timeline, .caption, #menu'))"
			"  seen.observe(e, { subtree: true, childList: true, attributes: true });"
			"player.load(film, player.from, player.to), seen.takeRecords().length }"),
		"0");

	browser_ask("void (player.advance = () => {})");
	browser_press("Space");
	browser_shows("player.rate > 0");
	browser_press("Space");
	browser_shows("player.rate === 0");
	browser_press("?");
	has(TEXT("#menu"), "Play or pause");
}
END_TEST

int main(int argc, char **argv)
{
#define CASE(t) SUITE_CASE_WITH(t, console_page_set_up, console_page_tear_down)
	const struct suite_case cases[] = {
		CASE(a_caption_begins_with_the_fault_that_caused_the_change),
		CASE(a_caption_takes_its_cause_from_the_film),
		CASE(lost_service_leads_the_caption_and_a_phone_names_its_group),
		CASE(the_marks_of_one_command_are_one_event),
		CASE(each_of_two_faults_is_told_with_the_counts_of_its_own_phones),
		CASE(keys_move_the_film_and_the_panel_follows),
	};

	browser_share();
	return suite_main(argc, argv, "e2e/test_player", cases, sizeof(cases) / sizeof(cases[0]));
}
