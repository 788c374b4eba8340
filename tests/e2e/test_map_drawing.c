/* What the map of a report draws: that it fits, and how it shows calls, causes and time. */
#include "tests/lib/browser.h"
#include "tests/lib/console_page.h"
#include "tests/lib/rehome.h"
#include "tests/lib/suite.h"

#include <limits.h>
#include <stdio.h>
#include <string.h>

#define SEEDS_PER_PART 4

#define UNIT(number)	"wordsAt('" number "')"
#define COUNT(selector) "document.querySelectorAll('" selector "').length"

static void open_report_of(const char *path, int seed, const char *options)
{
	char report[200];

	ck_assert_msg(rehome_run("run '%s' --seed %d --report r %s", path, seed, options) == 0,
		      "%s", rehome_output);
	snprintf(report, sizeof(report), "%s/r/%.*s-virtual-%d/report.html", rehome_place,
		 (int)strcspn(basename(path), "."), basename(path), seed);
	browser_open("about:blank");
	browser_open(report);
	console_page_add_checks();
	browser_ask("player.goTo(Infinity)");
}

static void open_report(const char *scenario)
{
	rehome_write("s.lua", scenario);
	open_report_of("s.lua", 1, "");
}

/* Goes to what the scenario has said. */
static void go_to(const char *said)
{
	browser_askf("player.goTo(film.marks.find(mark => mark.say === '%s').t)", said);
}

static void has(const char *expression, const char *words)
{
	const char *text = browser_askf("(%s).replace(/\\s+/g, ' ')", expression);

	ck_assert_msg(strstr(text, words), "'%s' lacks '%s'", text, words);
}

START_TEST(a_node_says_that_it_reaches_no_directory_server)
{
	open_report("local c = cluster 'examples' c:fail_directory 'ldap1' c:fail_wan 'branch' "
		    "advance '1s' assert(c:node '1001')");
	has(UNIT("ldap1"), "down");
	has(UNIT("ccm1"), "reaches no directory server");
	ck_assert_str_eq(browser_ask(UNIT("ccm3") ".includes('directory')"), "false");
}
END_TEST

START_TEST(a_caption_names_the_call_that_meets_an_obstacle)
{
	const char *captions = "film.beats.map(beat => caption(film, beat, 0).effect).join('|')";
	char path[PATH_MAX + 50];

	snprintf(path, sizeof(path), "%s/sim/browser/disasters/gateway-failure.lua",
		 console_page_root);
	open_report_of(path, 1, "");
	has(captions, "|2003 called 912125550123. The gateway boston-gw could not carry the call");
	has(captions, "|2004 called 911. The gateway boston-gw could not carry the call");
}
END_TEST

/* ---- fitting ---- */

static void fits(int width, int height, int least_percent, const char *faults)
{
	browser_size(width, height);
	browser_showsf("innerWidth === %d", width);
	browser_ask("player.map.redraw()");
	ck_assert_str_eq(browser_ask("await geometryProblems()"), "");
	ck_assert_str_eq(browser_ask("$('map').scrollHeight <= $('map').clientHeight"), "true");
	ck_assert_str_eq(
		browser_askf("player.map.layout.scale * 100 >= %d || player.map.layout.scale",
			     least_percent),
		"true");
	ck_assert_str_eq(browser_ask("selectAll('.wan.down, .tile.failed, .node.down, .device.off')"
				     ".map(({ dataset }) => dataset.wan || dataset.server || "
				     "dataset.site).sort().join()"),
			 faults);
}

START_TEST(the_example_company_fits_a_laptop_and_fills_a_projector)
{
	ck_assert_int_eq(rehome_run("import %s/docs/examples/three-sites --database company.db",
				    console_page_root),
			 0);
	open_report("local c = cluster 'company.db' c:fail_wan 'West' advance '10s'\n"
		    "c:kill 'hq-sub1.example.com' advance '10s'");
	fits(1366, 650, 80, "West,hq-sub1.example.com");
	ck_assert_str_eq(browser_ask("$('map').textContent.includes('example.com')"), "false");
	browser_ask("document.body.classList.add('presenting')");
	fits(1920, 1080, 135, "West,hq-sub1.example.com");

	/* What is pointed out is unfolded, and its number is shortened. */
	browser_ask("player.highlight(['+12125550110'])");
	has("document.querySelector('.device.pointed.numbered').dataset.number",
	    "\u2026\u20600110");
}
END_TEST

static const struct {
	const char *names, *titles;
} gateway_names[] = {
	{ "'Branch-gw', 'Branch-gw-backup'",
	  "Branch-gw Gateway, Branch-gw-backup …gw-backup …backup" },
	{ "'east-gw', 'west-gw'", "east-gw east…, west-gw west…" },
	{ "'Headquarters-gw-backup', 'gw1'",
	  "Headquarters-gw-backup …gw-backup …backup Headquarters-gw… Headquarters…, gw1" },
};

START_TEST(a_gateway_name_is_shortened_to_whole_words_that_tell_it_apart)
{
	char topology[400];

	snprintf(topology, sizeof(topology),
		 "local g = {} for i, name in ipairs { %s } do "
		 "g[i] = { name, protocol = 'MGCP', pool = 'p' } end return { nodes = { 'a' }, "
		 "groups = { g = { 'a' } }, pools = { p = 'g' }, gateways = g }",
		 gateway_names[_i].names);
	rehome_write("lab.lua", topology);
	open_report("cluster 'lab.lua' advance '1s'");
	ck_assert_str_eq(browser_ask("film.present('device').map((device, _, all) => gatewayTitles("
				     "{ gateways: all.map(thing => ({ thing })) }, device).join(' "
				     "')).sort().join(', ')"),
			 gateway_names[_i].titles);
}
END_TEST

START_TEST(among_many_sites_each_fault_stays_in_view)
{
	open_report("local c = cluster [[ local t = { nodes = { 'a', 'b' }, groups = { g = { 'a', "
		    "'b' } },\n"
		    "  pools = {}, sites = {}, phones = {} }\n"
		    "for i = 100, 250 do t.pools['p' .. i] = 'g' t.sites['s' .. i] = { pools = { "
		    "'p' .. i } }\n"
		    "  t.phones[i - 99] = { 'SEP' .. i, dn = '1' .. i, pool = 'p' .. i } end "
		    "return t ]]\n"
		    "c:fail_wan 's170' c:unplug 'SEP249' c:kill 'b' advance '1s'");
	fits(1366, 650, 80, "b,s170,s249");

	/* A click opens a tile, and the last one lists the rest. */
	browser_click(".tile[data-wan=s249]");
	ck_assert_str_eq(browser_ask(COUNT(".device.off[data-site=s249]")), "1");
	browser_click(".tile:not([data-wan])");
	browser_click_button("s120");
	ck_assert_str_eq(browser_ask(COUNT(".device[data-site=s120]")), "1");
}
END_TEST

/* Each seed gives another cluster, with calls and three faults. The first of each part has a scoreboard,
 * which takes most of the time. The parts are separate cases, so that samples cost about the same. */
START_TEST(generated_clusters_are_laid_out_cleanly_at_three_widths)
{
	static const int sizes[][2] = { { 390, 844 }, { 900, 700 }, { 1600, 900 } };
	const int first = _i * SEEDS_PER_PART + 1;
	char scenario[PATH_MAX + 80], shorten[PATH_MAX + 160];

	snprintf(scenario, sizeof(scenario), "%s/tests/lib/random_map.lua", console_page_root);
	/* A scoreboard is computed again for each phone that leaves a silent server. */
	snprintf(shorten, sizeof(shorten),
		 "sed 's/\"40s\", \"2m\"/\"4s\", \"12s\"/' '%s' >short.lua\n", scenario);
	rehome_script("", shorten);
	for (int seed = first; seed < first + SEEDS_PER_PART; seed++) {
		if (seed == first)
			open_report_of("short.lua", seed, "--scoreboard");
		else
			open_report_of(scenario, seed, "");
		browser_ask("document.querySelector('main').style.display = 'none', "
			    "document.body.classList.add('presenting')");
		for (size_t i = 0; i < sizeof(sizes) / sizeof(sizes[0]); i++) {
			const char *problems;

			browser_size(sizes[i][0], sizes[i][1]);
			browser_showsf("innerWidth === %d", sizes[i][0]);
			problems = browser_ask("player.map.redraw(), await filmProblems()");
			ck_assert_msg(!*problems, "seed %d at %d px, %s", seed, sizes[i][0],
				      problems);
		}
	}
}
END_TEST

START_TEST(a_pool_has_one_block_for_each_state_and_a_pulse_stops_at_a_torn_link)
{
	open_report(
		"local c = cluster 'call-center' advance '5s'\n"
		"c:talk('1003', '1004') c:fail_wan 'Denver' c:kill 'ccm2' advance '5s' say 'two'\n"
		"c:freeze 'app:Call-center' advance '1s'");
	go_to("two");
	ck_assert_str_eq(browser_ask("selectAll('#map .label').map(e => e.textContent).join()"),
			 "5 moved to ccm3,14 moved to ccm3,2 still in a call,8 on ccm1,8 have not "
			 "noticed,no answer");
	ck_assert_str_eq(
		browser_ask(
			"document.querySelector('.pulse.belief').getBoundingClientRect().left > "
			"document.querySelector('.pipe.down').getBoundingClientRect().right"),
		"true");
	/* The browser of the tests prefers reduced motion. */
	ck_assert_str_eq(browser_ask("beatPulses(player.map), document.getAnimations().length"),
			 "0");
	ck_assert_str_eq(
		browser_ask(
			"window.matchMedia = () => ({ matches: false }), beatPulses(player.map), "
			"selectAll('.pulse').every(e => e.getAnimations().length > 0)"),
		"true");
	browser_ask("player.goTo(Infinity)");
	ck_assert_str_eq(browser_ask(COUNT(".device.idle")), "5");
}
END_TEST

START_TEST(the_scoreboard_names_the_sites_that_cannot_be_called)
{
	rehome_write("s.lua", "local c = cluster 'call-center' advance '5s' c:cut('ccm1', 'ccm3') "
			      "advance '30s' say 'cut'\n"
			      "c:heal('ccm1', 'ccm3') c:fail_wan 'Denver' advance '2m' say 'srst'\n"
			      "c:power_off 'ccm1' advance '1s' c:cut('ccm1', 'ccm2') advance '1s'");
	open_report_of("s.lua", 1, "--scoreboard");
	browser_ask("window.inside = () => selectAll('.ability').map(e => e.title).filter(text => "
		    "/inside/.test(text)).join('; '), 0");
	go_to("cut");
	has("inside()", "Main site, Call inside: Yes; Boston, Call inside: Not Denver; Denver, "
			"Call inside: Not Boston");
	has("$('caption').textContent", "Boston and Denver cannot call each other.");
	go_to("srst");
	has("inside()", "Main site, Call inside: Not Denver; Boston, Call inside: Not Denver; "
			"Denver, Call inside: Local only");
	has("$('caption').textContent", "Denver cannot call other sites.");
	browser_click(".ability.some");
	has(TEXT("#menu .why"),
	    "Yes, but calls to Denver fail. A call to Denver that stands for all 16:");

	/* A node without power logs no cut of its own, which does not make the cut one-way. */
	browser_ask("player.goTo(Infinity)");
	has("$('caption').textContent", "ccm2 was cut off from ccm1");
	ck_assert_str_eq(browser_ask("$('caption').textContent.includes('direction')"), "false");
}
END_TEST

/* ---- calls ---- */

START_TEST(a_call_shows_its_path_its_hold_and_its_audio)
{
	open_report(
		"local c = cluster [[ return { nodes = { 'ccm1' }, groups = { g = { 'ccm1' } },\n"
		"  pools = { hq = 'g', far = 'g' }, sites = { branch = { pools = { 'far' } } },\n"
		"  phones = { { 'SEP1', count = 3, dn = '1001', pool = 'hq' }, { 'SEP9', dn = "
		"'2001', pool = 'far' } } } ]]\n"
		"local a, b = c:phone '1001', c:phone '1003'\n"
		"c:set_line('SEP2', { cfa = '1003' }) advance '1s'\n"
		"a:call '1002' advance '1s' say 'rings' b:answer() advance '1s' say 'talks'\n"
		"b:hold() advance '1s' say 'held' a:hangup() advance '1s'\n"
		"c:administer 'add linegroup agents 1003' c:administer 'add huntlist desk g "
		"agents'\n"
		"c:administer 'add huntpilot 7000 desk' advance '2s'\n"
		"a:call '7000' advance '1s' say 'hunted' a:hangup() advance '1s'\n"
		"a:call '4711' advance '20s' say 'failed' a:hangup() advance '1s'\n"
		"c:talk(a, '2001') advance '1s' c:fail_wan 'branch' advance '2200ms' say 'silent'");
	go_to("rings");
	has(UNIT("1001"), "calls 1002 \u2192 1003");
	has(UNIT("1002"), "Forward All");
	has(UNIT("1003"), "rings from 1001 forwarded from 1002");
	ck_assert_str_eq(browser_ask(COUNT(".arrow.ring") " + ' ' + " COUNT(".arrow.path")), "1 1");
	go_to("talks");
	has(UNIT("1001"), "talks to 1003 dialed 1002");
	ck_assert_str_eq(browser_ask(COUNT(".call.talk") " + ' ' + " COUNT(".device.calls.talk")),
			 "1 2");
	go_to("held");
	has(UNIT("1001"), "is on hold");
	has(UNIT("1003"), "holds 1001");
	ck_assert_str_eq(browser_ask(COUNT(".call.held") " + ' ' + " COUNT(".call.talk")), "1 0");
	go_to("hunted");
	has(UNIT("1003"), "hunted from 7000");
	go_to("failed");
	has("explainPart(film, film.named.device.get('SEP1'), 0)[1].textContent",
	    "No number or pattern in any partition matched 4711.");
	go_to("silent");
	has(UNIT("1001"), "hears nothing");
	ck_assert_str_eq(browser_ask(COUNT(".call.silent") " + ' ' + " COUNT(".call.talk")), "1 0");
}
END_TEST

START_TEST(only_those_who_lose_a_call_are_said_to)
{
	open_report("local c = cluster [[ return { nodes = { 'ccm1', 'ccm2' },\n"
		    "  groups = { a = { 'ccm1', 'ccm2' }, b = { 'ccm2' } }, pools = { a = 'a', b = "
		    "'b' },\n"
		    "  phones = { { 'SEP1', dn = '1001', pool = 'a' }, { 'SEP2', dn = '2001', pool "
		    "= 'b' } },\n"
		    "  park_numbers = { { '77XX', node = 'ccm1' } } } ]]\n"
		    "c:talk('2001', '1001') c:phone '1001':park() advance '3s' say 'parked' "
		    "c:freeze 'ccm1' advance '35s'");
	has(UNIT("2001"), "last call dropped");
	ck_assert_str_eq(browser_ask(UNIT("1001") ".includes('call')"), "false");
	go_to("parked");
	has(UNIT("2001"), "parked at 7700");
}
END_TEST

/* ---- causes and time ---- */

START_TEST(a_stale_registration_has_its_own_countdown)
{
	open_report("local c = cluster 'three-nodes' local ivr = c:app('ivr', { ctimanagers = { "
		    "'ccm2' } })\n"
		    "ivr:open 'CTIP_6001' advance '1s' c:cut('ccm1', 'ccm2') advance '20s'");
	has(UNIT("6001"), "on ccm2 after");
	has(UNIT("6001"), "ccm1 drops its old registration in");
}
END_TEST

/* Each scenario ends with a countdown at the phone, which is compared with the phone's own change. */
START_TEST(a_countdown_follows_the_timer_that_applies)
{
	static const char *const faults[][2] = {
		{ "cluster 'three-nodes' advance '2s' c:cut('phones', 'ccm1', { one_way = true })",
		  "1001" },
		{ "cluster 'branch-office' advance '1s' c:fail_wan 'branch' advance '10s' c:kill "
		  "'ccm1'",
		  "2002" },
	};
	char scenario[300];

	snprintf(scenario, sizeof(scenario), "local c = %s advance '1s' say 'waits' advance '1m'",
		 faults[_i][0]);
	open_report(scenario);
	go_to("waits");
	browser_askf("window.phone = film.of.device.find(d => d.number === '%s'), 0",
		     faults[_i][1]);
	browser_ask("window.left = phone.times.find((t, i) => i > phone.index && "
		    "!phone.values[i].at), player.goTo(left - 10000)");
	ck_assert_str_eq(browser_ask("{ const { words, until } = waitOf(film, phone.name);"
				     "words + ' ' + (Math.abs(until - left) < 1000) }"),
			 "gives up true");
}
END_TEST

#define LAYOUT_PART(n)                                                                             \
	{                                                                                          \
		"generated_clusters_are_laid_out_cleanly_at_three_widths_" #n,                     \
			generated_clusters_are_laid_out_cleanly_at_three_widths,                   \
			console_page_set_up, console_page_tear_down, .loop_from = (n)-1,           \
								     .loop_to = (n)                \
	}

int main(int argc, char **argv)
{
#define CASE(t) SUITE_CASE_WITH(t, console_page_set_up, console_page_tear_down)
	const struct suite_case cases[] = {
		CASE(a_node_says_that_it_reaches_no_directory_server),
		CASE(a_caption_names_the_call_that_meets_an_obstacle),
		CASE(the_example_company_fits_a_laptop_and_fills_a_projector),
		{ "a_gateway_name_is_shortened_to_whole_words_that_tell_it_apart",
		  a_gateway_name_is_shortened_to_whole_words_that_tell_it_apart,
		  console_page_set_up, console_page_tear_down, .loop_to = 3 },
		CASE(among_many_sites_each_fault_stays_in_view),
		LAYOUT_PART(1),
		LAYOUT_PART(2),
		LAYOUT_PART(3),
		LAYOUT_PART(4),
		CASE(a_pool_has_one_block_for_each_state_and_a_pulse_stops_at_a_torn_link),
		CASE(the_scoreboard_names_the_sites_that_cannot_be_called),
		CASE(a_call_shows_its_path_its_hold_and_its_audio),
		CASE(a_stale_registration_has_its_own_countdown),
		CASE(only_those_who_lose_a_call_are_said_to),
		{ "a_countdown_follows_the_timer_that_applies",
		  a_countdown_follows_the_timer_that_applies, console_page_set_up,
		  console_page_tear_down, .loop_to = 2 },
	};

	browser_share();
	return suite_main(argc, argv, "e2e/test_map_drawing", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
