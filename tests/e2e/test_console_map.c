/* The console's timeline and its applications, in a browser. */
#include "tests/lib/browser.h"
#include "tests/lib/console_page.h"
#include "tests/lib/rehome.h"
#include "tests/lib/suite.h"

#define HEALTHY	 STATE("ccm1:callmanager") " === 'ready' && " DEVICES("1") " === 8"
#define MOVED	 STATE("ccm1:callmanager") " === 'down' && " DEVICES("2") " === 8"
#define NODE(of) "document.querySelector('[data-device=" of "]').dataset.node"

/* Presses a key until the map shows that. Each press must move the timeline. */
static void press_until(const char *key, const char *script)
{
	while (*browser_askf("window.before = player.t, (%s) ? '' : 'not yet'", script)) {
		browser_press(key);
		ck_assert_msg(*browser_ask("player.t !== before ? 'moved' : ''"),
			      "%s does not reach %s", key, script);
	}
}

/* Clicks Skip when it offers that many minutes, and waits until they have passed. */
static void skip(int minutes)
{
	browser_showsf("window.before = player.to, $('advance').textContent === 'Skip %d min'",
		       minutes);
	browser_click("#advance");
	browser_showsf("$('advance').ariaDisabled === 'false' && player.t >= before + %d * 59000",
		       minutes);
}

static void kill_and_go_back(void)
{
	browser_shows(HEALTHY);
	browser_click(PROGRAM("ccm1:callmanager"));
	browser_click_button("Kill");
	browser_shows(MOVED " && player.live && $('now').hidden");
	browser_shows("/8 phones moved to ccm2/.test($('caption').textContent)");

	console_page_tab_to("#slider");
	press_until("ArrowLeft", HEALTHY);
	browser_shows("!player.live && !$('now').hidden");
	press_until("ArrowRight", STATE("ccm1:callmanager") " === 'down'");
	browser_shows("$('caption').textContent.startsWith('The CallManager on ccm1 was killed,')");
	browser_press("Home");
	browser_shows("player.t === player.from && " DEVICES("2") " === 0");
	browser_click("#now");
	browser_shows(MOVED " && player.live");

	/* As a drag does. The past stays on the map while the cluster changes. */
	browser_ask("$('slider').value = player.track.position(film.beats.find(b => b.fault).start "
		    "- 1),"
		    "$('slider').dispatchEvent(new Event('input'))");
	browser_shows(HEALTHY);
	browser_ask("await post('do', { verb: 'kill', args: { target: 'ccm2:ctimanager' } })");
	browser_shows("film.named.program.get('ccm2:ctimanager').last.state === 'down'");
	ck_assert_str_eq(browser_ask(HEALTHY " && " STATE("ccm2:ctimanager")), "ready");

	/* An action applies to the present, and returns to it. */
	browser_click(PROGRAM("ccm1:callmanager"));
	browser_click("#menu .action.good");
	browser_shows(STATE("ccm1:callmanager") " === 'starting'");
	skip(1); /* the start */
	skip(1); /* the phones' polls */
	browser_shows(HEALTHY " && player.live && " STATE("ccm2:ctimanager") " === 'down'");
	browser_reload();
	browser_shows(HEALTHY " && $('cluster').textContent !== ''");
}

START_TEST(the_timeline_goes_back_to_before_a_fault)
{
	console_page_open("--host=virtual", "three-nodes");
	kill_and_go_back();
}
END_TEST

START_TEST(so_it_does_in_the_running_cluster)
{
	console_page_open(NULL, NULL);
	kill_and_go_back();
}
END_TEST

/* The phones need a minute or more to notice a frozen CallManager. */
START_TEST(a_paused_simulation_skips_to_the_next_change)
{
	console_page_open("--host=virtual", "three-nodes");
	browser_shows(HEALTHY);
	browser_click("#play");
	browser_shows("model.paused");
	browser_ask("await act('freeze', { target: 'ccm1:callmanager' })");
	browser_shows("document.querySelectorAll('.device.unaware[data-node=ccm1]').length === 8");
	browser_ask("window.frozen = film.marks.at(-1).t");
	for (int i = 0; *browser_ask("film.of.pool[0].counts.get(2) === 8 ? '' : 'not yet'"); i++) {
		ck_assert_int_lt(i, 40);
		browser_shows("window.known = film.now, player.t === player.to");
		browser_click("#skip");
		browser_shows("film.now > known");
	}
	browser_shows(DEVICES("2") " === 8 && model.paused && player.t > frozen + 30000");
}
END_TEST

static void skip_a_boot(void)
{
	browser_shows(HEALTHY);
	browser_ask("await act('power_off', { node: 'ccm1' })");
	skip(1);
	browser_shows(DEVICES("2") " === 8");
	browser_ask("await act('start', { target: 'ccm1' })");
	browser_shows(WORD("ccm1:callmanager") " === 'booting'");
	browser_keep("console-skip");
	skip(6);
	skip(1);
	browser_shows(HEALTHY);

	/* The recording has the skipped time. */
	browser_ask("await act('kill', { target: 'ccm2:ctimanager' })");
	browser_shows("model.session.length === 3 && "
		      "model.session[2][0] - model.session[1][0] >= 420000");
	browser_ask("await post('save', { name: 'boot' })");
	ck_assert_msg(rehome_run("run boot.lua --no-report") == 0, "%s", rehome_output);
}

START_TEST(a_boot_is_skipped_in_two_clicks)
{
	console_page_open("--host=virtual", "three-nodes");
	skip_a_boot();
}
END_TEST

START_TEST(a_running_cluster_skips_a_boot_and_its_time_of_day_runs_ahead)
{
	console_page_open(NULL, NULL);
	skip_a_boot();
	browser_reload();
	browser_shows("model.ready");
	ck_assert_str_eq(browser_ask("{ const ahead = Date.parse(new Date().toDateString() + ' ' + "
				     "clock(model.now)) - Date.now();"
				     "const minutes = (ahead + 864e5) % 864e5 / 60000;"
				     "minutes > 6 && minutes < 9 || minutes }"),
			 "true");
}
END_TEST

START_TEST(the_page_starts_the_application_of_the_default_cluster_once)
{
	console_page_open("--host=virtual", NULL);
	browser_shows(STATE("app:ivr") " === 'ready' && " DEVICES("1") " === 13");
	browser_reload();
	browser_shows(DEVICES("1") " === 13");
	ck_assert_str_eq(browser_ask("await moveTime('pause'), film.of.provider.length"), "1");
}
END_TEST

START_TEST(an_application_is_started_by_keyboard_and_the_saved_scenario_runs)
{
	console_page_open("--host=virtual", "three-nodes");
	browser_shows(HEALTHY);
	console_page_tab_to("[data-device=CTIP_6001]");
	browser_press("Enter");
	browser_shows(TEXT("#menu .why") ".includes('It is not registered')");
	browser_press("Escape");
	browser_shows("$('menu').hidden && document.activeElement.dataset.device === 'CTIP_6001'");
	browser_press("Space");
	browser_shows("document.activeElement.textContent.startsWith('Start an application')");
	browser_press("Enter");
	console_page_tab_to("#menu [type=submit]");
	browser_press("Enter");
	browser_shows(DEVICES("1") " === 13 && " TEXT(".chip.use[data-of^=app] b") " === 'ccm1'");
	browser_ask("await act('kill', { target: 'ccm1' })");
	browser_shows(NODE("CTIRP_5000") " === 'ccm2' && " TEXT(
		".chip.use[data-of^=app] b") " === 'ccm2'");
	console_page_tab_to("#inspect");
	browser_press("Enter");
	console_page_tab_to("#tab-session");
	browser_press("Enter");
	console_page_tab_to("#save-name");
	browser_press("Enter");
	browser_shows(TEXT("#saved") ".startsWith('Saved.')");
	ck_assert(rehome_wrote("my-session.lua", ":open(\"CTIRP_5000\", { auto_accept = true })"));
	ck_assert_msg(rehome_run("run my-session.lua --host=virtual --no-report") == 0, "%s",
		      rehome_output);
}
END_TEST

START_TEST(an_application_can_be_started_in_a_cluster_from_a_database)
{
	ck_assert_int_eq(rehome_run("admin create lab.db --topology three-nodes"), 0);
	console_page_open("--host=virtual", "lab.db");
	browser_shows("model.now > 500"); /* after the first beat */
	browser_click("#inspect");
	browser_click("#start-app");
	browser_click("#menu [type=submit]");
	browser_shows(DEVICES("1") " === 13");

	/* Its port rings until the user answers for it. */
	browser_ask("await moveTime('0.05')");
	browser_ask("await act('call', { number: '6001' }, { subject: 'phone', name: "
		    "'SEP000000000001' })");
	browser_shows("latestCalls('CTIP_6001')[0]?.state === 'ACCEPTED'");
	browser_click("[data-device=CTIP_6001]");
	browser_click_button("Answer");
	browser_shows("document.querySelector('.capsule.talk') && "
		      "document.querySelector('[data-device=CTIP_6001]').title.includes('talks to "
		      "1001')");
	browser_click("[data-device=CTIP_6001]");
	browser_click_button("Hang up");
	browser_shows("!latestCalls('CTIP_6001').length");
	/* The ports were not missing before the application opened them. */
	ck_assert_str_eq(browser_ask("[film.beats[0].wanted, film.beats.at(-1).wanted].join()"),
			 "8,13");
}
END_TEST

int main(int argc, char **argv)
{
#define CASE(t) SUITE_CASE_WITH(t, console_page_set_up, console_page_tear_down)
	const struct suite_case cases[] = {
		CASE(the_timeline_goes_back_to_before_a_fault),
		SUITE_CASE_WITH(so_it_does_in_the_running_cluster, console_page_set_up_real,
				console_page_tear_down),
		CASE(an_application_can_be_started_in_a_cluster_from_a_database),
		CASE(the_page_starts_the_application_of_the_default_cluster_once),
		CASE(a_paused_simulation_skips_to_the_next_change),
		CASE(a_boot_is_skipped_in_two_clicks),
		SUITE_CASE_WITH(a_running_cluster_skips_a_boot_and_its_time_of_day_runs_ahead,
				console_page_set_up_real, console_page_tear_down),
		CASE(an_application_is_started_by_keyboard_and_the_saved_scenario_runs),
	};

	browser_share();
	return suite_main(argc, argv, "e2e/test_console_map", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
