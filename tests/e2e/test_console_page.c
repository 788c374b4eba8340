/* The console's page in a browser: over a cluster in virtual time, which stands still while one looks, unless it is
 * about a real one. */
#include "tests/lib/browser.h"
#include "tests/lib/console_page.h"
#include "tests/lib/rehome.h"
#include "tests/lib/suite.h"

#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

/* Its applications have opened what they need by then: the same seed, and nobody has done anything. */
static void open_virtual(const char *topology)
{
	console_page_open("--host=virtual", topology);
	browser_ask("await post('advance', { seconds: 3 })");
	browser_shows("model.now > 3000");
}

static void open_console(void)
{
	console_page_open("--host=virtual", "three-nodes");
	browser_shows(DEVICES("1") " === 8");
	ck_assert_str_eq(browser_ask("document.querySelectorAll('[data-device]').length"), "13");
}

#define HAND(part)	TEXT(".hand" part)
#define LABEL(selector) "document.querySelector('" selector "').title"
#define DONE(line)	"model.session.some(([, line]) => line.includes('" line "'))"

/* Each step back ends with a snapshot, which replaces model.nodes. The page can lag behind the
 * responses, so the script is evaluated only when no snapshot is due. */
static void go_back_until(const char *script)
{
	browser_ask("window.due = 0, window.latest = model.nodes, "
		    "void Object.defineProperty(model, 'nodes', "
		    "{ get: () => latest, set: d => { latest = d; due-- } })");
	for (int i = 0; i < 200 && strcmp(browser_ask(script), "true") != 0; i++) {
		browser_ask("await Promise.all(Array(8).fill({ time: 'back' }).map("
			    "async t => (await post('time', t)).status || due++))");
		browser_shows("due <= 0");
	}
}

/* As soon as there is a call for it: that may be on its way. */
static void press(const char *phone, const char *verb, const char *args)
{
	char script[300];

	snprintf(script, sizeof(script),
		 "(await post('do', { verb: '%s', args: { %s }, subject: 'phone', name: '%s' }))"
		 ".status === 0",
		 verb, args, phone);
	browser_shows(script);
}

static void answer(const char *phone)
{
	press(phone, "answer", "");
}

START_TEST(a_fault_by_keyboard_moves_the_phones_and_time_goes_step_by_step_and_back)
{
	open_console();
	browser_click("#play");
	browser_shows("model.paused");
	console_page_tab_to(PROGRAM("ccm1:callmanager"));
	browser_press("Enter");
	browser_shows("document.activeElement.textContent.startsWith('Kill')");
	browser_press("Enter");
	browser_shows(STATE("ccm1:callmanager") " === 'down'");
	browser_shows(DONE("c:kill(\"ccm1:callmanager\")"));
	ck_assert_str_eq(browser_ask(DEVICES("2")), "0"); /* time is paused */
	browser_reload();
	browser_shows("model.paused && $('play').title === 'Play' && " STATE(
		"ccm1:callmanager") " === 'down'");
	/* The time may arrive before the snapshot. */
	ck_assert_str_eq(browser_ask("model.ready = false, model.host = '', "
				     "onTime({ now: model.now, paused: true, speed: 1 }), "
				     "model.ready = true, model.host = 'virtual', "
				     "$('position').textContent.includes('NaN')"),
			 "false");
	browser_click("#play");
	browser_shows(DEVICES("2") " === 8");
	browser_click("#play");
	browser_shows("model.paused");
	/* Going back to before the kill undoes it. */
	go_back_until("!model.session.length");
	browser_shows(STATE("ccm1:callmanager") " === 'ready' && " DEVICES("1") " === 8");
	browser_shows("!film.marks.some(mark => mark.fault === 'kill')");
}
END_TEST

START_TEST(ovl_03_an_overloaded_node_says_so_and_keeps_its_devices_in_the_chart)
{
	open_console();
	console_page_inspect("chart");
	browser_click("[data-server=ccm1]");
	console_page_more("Overload");
	browser_shows(WORD("ccm1:callmanager") " === 'Code Yellow'");
	browser_shows(TEXT(".chart-fault text") ".includes('overload ccm1')");
	browser_shows(TEXT("#chart .legend") ".includes('ccm1 8')");
	browser_click(PROGRAM("ccm1:callmanager"));
	console_page_more("Relieve");
	browser_shows(WORD("ccm1:callmanager") " === ''");
	browser_shows(TEXT(".chart-fault.mends text") ".includes('relieve ccm1')");
}
END_TEST

START_TEST(rep_05_replication_is_broken_and_repaired_from_the_node_menu)
{
	open_console();
	browser_click("[data-server=ccm2]");
	console_page_more("Break replication");
	browser_shows(DONE("c:break_replication(\"ccm2\")"));
	browser_reload();
	browser_shows(LABEL("[data-server=ccm2]") ".includes('lost database replication')");
	browser_click("[data-server=ccm2]");
	console_page_more("Repair replication");
	browser_shows("!" LABEL("[data-server=ccm2]") ".includes('replication')");
}
END_TEST

START_TEST(pwr_04_a_node_is_powered_off_and_booted_from_the_menus)
{
	console_page_open("--host=virtual", "three-nodes");
	browser_click("[data-server=ccm2]");
	console_page_more("Power off");
	browser_shows(WORD("ccm2:callmanager") " === 'no power'");
	browser_shows("repairActions().map(e => e.textContent).join() === 'Start ccm2'");
	browser_click(PROGRAM("ccm2:ctimanager"));
	browser_click("#menu .action.good");
	browser_shows(WORD("ccm2:callmanager") " === 'booting' && " DONE(
		"c:start(\"ccm2\", { no_wait = true })"));
	browser_shows("!repairActions().length");
}
END_TEST

START_TEST(phn_09_a_phone_is_unplugged_and_plugged_in_from_its_menu)
{
	open_console();
	browser_click(PHONE("2"));
	browser_click_button("Unplug");
	browser_shows(LABEL(PHONE("2")) ".includes('unplugged')");
	browser_reload();
	browser_shows(LABEL(PHONE("2")) ".includes('unplugged')");
	browser_click(PHONE("2"));
	browser_shows(TEXT("#menu") ".includes('unplugged')");
	browser_click_button("Plug in");
	browser_shows(DONE("c:plug(\"SEP000000000002\")"));
}
END_TEST

/* Each fault is undone by the repair that the menu then offers. */
START_TEST(the_break_menu_has_the_faults_and_repairs_of_its_cluster)
{
	static const char *const rows[][3] = {
		{ "ccm2", "Kill", "Start ccm2" },
		{ "ccm3", "Freeze", "Thaw ccm3" },
		{ "Denver", "Fail WAN", "Restore the WAN link of Denver" },
		{ "boston-gw", "Unplug", "Plug in boston-gw" },
		{ "Call-center", "Cut off", "Reconnect Call-center and ccm" },
	};

	open_virtual("call-center");
	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
		browser_click("#break");
		browser_showsf("[...document.querySelectorAll('#faults [aria-label=%s] button')]"
			       ".find(b => b.textContent === '%s').click() ?? true",
			       rows[i][0], rows[i][1]);
		browser_click("#break");
		browser_click_button(rows[i][2]);
		browser_showsf("model.session.length === %zu && !repairActions().length",
			       2 * i + 2);
	}
	browser_click("[data-trunk=denver-gw]");
	browser_click("#menu form button");
	browser_shows("latestCalls('denver-gw').length === 1");
}
END_TEST

START_TEST(details_offer_a_repair_and_inspect_lists_an_application_s_events)
{
	console_page_open("--host=virtual", "front-desk");
	browser_shows(DEVICES("1") " === 13");
	browser_ask("await act('kill', { target: 'app:aa' })");
	browser_click(PROGRAM("app:aa"));
	console_page_more("Details");
	browser_shows("/press Start aa/.test(" TEXT("#menu pre") ")");
	browser_click("#menu pre button");
	browser_shows(STATE("app:aa") " === 'ready'");
	console_page_inspect("events");
	browser_shows(TEXT("#pane-events") ".includes('LineInService')");
}
END_TEST

START_TEST(what_was_clicked_is_saved_and_runs)
{
	open_console();
	browser_click(PHONE("2"));
	/* What is typed takes the place of the number that is proposed. */
	browser_shows("document.activeElement.id === 'call-number' && "
		      "getSelection().toString() === document.activeElement.value");
	browser_click("#menu form button");
	browser_shows(LABEL(PHONE("1")) ".includes('rings from 1002')");
	console_page_inspect("session");
	browser_shows(TEXT("#session") ".includes('call(\"1001\")')");
	browser_click("#save button");
	browser_shows("document.getElementById('saved').textContent.startsWith('Saved.')");
	ck_assert_msg(rehome_run("run my-session.lua --host=virtual") == 0, "%s", rehome_output);
}
END_TEST

START_TEST(why_a_device_is_where_it_is_stands_in_whole_rows)
{
	open_console();
	browser_click(PHONE("2"));
	console_page_more("Details");
	browser_shows("!document.querySelector('#menu pre').hidden");
	browser_ask("window.rows = new Range(), "
		    "rows.selectNodeContents(document.querySelector('#menu pre'))");
	browser_shows("new Set([...rows.getClientRects()].map(r => r.top)).size <= "
		      "rows.toString().split('\\n').length");
	browser_shows(
		"document.getElementById('menu').getBoundingClientRect().right <= innerWidth");
}
END_TEST

START_TEST(on_a_telephone_no_tab_makes_the_page_scroll_sideways)
{
	open_console();
	browser_size(390, 844);
	browser_ask("await act('kill', { target: 'ccm1:callmanager' })");
	browser_shows("model.alarms.some(a => a.name === 'DeviceRegistered')");
	browser_ask("window.wide = TABS.filter(([tab]) => { choose(tab); drawNow(); "
		    "return document.documentElement.scrollWidth > 390 }).join()");
	ck_assert_str_eq(browser_ask("wide"), "");
}
END_TEST

START_TEST(names_with_markup_are_shown_and_not_run)
{
	open_console();
	browser_ask("await act('kill', { target: 'ccm1:callmanager' })");
	browser_shows(DEVICES("2") " === 8");
	browser_ask("await moveTime('pause')");
	/* Administration refuses most such names; the page does not rely on that. */
	console_page_add_checks();
	browser_ask("onFilm(withMarkup(JSON.parse((await post('do', { verb: 'status', "
		    "args: { film: '0' } })).output)))");
	browser_shows("$('map').textContent.includes(MARKUP_END)");
	ck_assert_str_eq(browser_ask("markupProblems()"), "");
	for (const char *const *pane = (const char *[]){ "devices", "links", NULL }; *pane; pane++)
		browser_showsf("choose('%s'), drawNow(), $('panes').innerText.includes(MARKUP)",
			       *pane);
	ck_assert_str_eq(browser_ask("document.querySelectorAll('u').length"), "0");
}
END_TEST

START_TEST(a_phone_in_hand_calls_and_its_keys_are_lines)
{
	open_console();
	browser_click(PHONE("1"));
	browser_click_button("Keypad");
	browser_type("1002");
	browser_press("Enter");
	browser_shows(HAND(" ul") " === 'calls 1002'");
	browser_shows(LABEL(PHONE("2")) ".includes('rings from 1001')");
	browser_shows(DONE("c:phone(\"SEP000000000001\"):call(\"1002\")"));
	browser_click_button("Hang up");
	browser_shows(HAND(" ul") " === 'no calls'");
	browser_shows(DONE("c:phone(\"SEP000000000001\"):hangup()"));
	browser_click(".keypad button:last-child");
	browser_click(".keypad button:first-child");
	browser_keep("console-keypad");
	browser_click(".hand [type=submit]");
	browser_shows(DONE("c:phone(\"SEP000000000001\"):call(\"+1\")"));
}
END_TEST

/* Its phones know of it, nobody else. */
static void lose_the_callmanager_of_a_call(void)
{
	browser_click(PHONE("2"));
	browser_click_button("Keypad");
	browser_type("1001");
	browser_press("Enter");
	browser_shows(HAND(" ul") " === 'calls 1001'");
	answer("SEP000000000001");
	browser_shows(HAND(" ul") " === 'talks to 1001'");
	/* A call without a voice ends with its CallManager. */
	browser_shows("model.rows.filter(r => r[4] === 'StationStartMediaTransmission').length === "
		      "2");
	browser_ask("await act('kill', { target: 'ccm1:callmanager' })");
	browser_shows(HAND(" ul") " === 'still talks to 1001'");
	browser_keep("console-preserved");
	browser_reload();
	browser_shows("model.ready");
	browser_click(PHONE("2"));
	browser_click_button("Keypad");
	browser_shows(HAND(" ul") " === 'still talks to 1001'");
	browser_click_button("Hang up");
	browser_shows(HAND(" ul") " === 'no calls' && " DEVICES("2") " === 8");
}

START_TEST(cal_04_a_call_without_its_callmanager_is_shown_and_can_be_hung_up)
{
	open_console();
	lose_the_callmanager_of_a_call();
}
END_TEST

START_TEST(cal_04_so_it_is_in_the_running_cluster)
{
	console_page_open(NULL, NULL);
	lose_the_callmanager_of_a_call();
}
END_TEST

START_TEST(app_01_a_softphone_in_hand_shows_what_it_says_and_numbers_in_it_can_be_called)
{
	open_virtual("softphones");
	browser_click(PROGRAM("app:ada"));
	browser_click_button("Keypad");
	browser_type("Cleo");
	browser_click_button("Directory");
	browser_shows(HAND(" .said") " === '1003 Cleo Marsh'");
	browser_click(".said .dials");
	browser_shows(HAND(" ul") " === 'calls 1003'");
	browser_shows(DONE("c:app(\"ada\"):call(\"1003\")"));
	browser_click(".hand input");
	browser_ask("document.querySelector('.hand input').value = ''");
	browser_type("new offer");
	browser_click_button("Note");
	browser_shows(DONE("c:app(\"ada\"):note(\"new offer\")"));
	browser_click_button("Hang up");
	browser_shows(HAND(" ul") " === 'no calls'");
	browser_click_button("History");
	browser_shows(HAND(" .said") ".endsWith(', new offer')");
	browser_ask("await act('call', { destination: '1002' }, { subject: 'softphone', name: "
		    "'ada' })");
	browser_shows("rings(latestCalls('SEP000000000002'))");
	answer("SEP000000000002");
	browser_shows(HAND(" ul") " === 'talks to 1002'");
	browser_shows("model.rows.some(r => r[3] === '102,400' && r[4] === 'StartTransmission')");
	browser_ask("await act('kill', { target: 'ccm1:callmanager' })");
	browser_shows(HAND(" .said") ".includes('you can go on talking, and hang up')");
	browser_click_button("Hang up");
	browser_shows(HAND(" .said") ".endsWith('the call with 1002 is over')");
}
END_TEST

/* By whomever, and before it was opened. */
static void heal_what_was_cut(void)
{
	browser_ask("await act('cut', { a: 'ccm1:callmanager', b: 'ccm2:callmanager' })");
	browser_ask("await skipAhead()");
	browser_reload();
	browser_shows("film.present('link').some(l => !l.value.up)");
	console_page_inspect("links");
	browser_click(".link-cell.cut");
	browser_shows(DONE("c:heal(\"ccm1:callmanager\", \"ccm2:callmanager\")"));
	browser_ask("await skipAhead()");
	browser_shows("film.present('link').every(l => l.value.up)");
	browser_shows("!document.querySelector('.link-cell.cut')");
}

START_TEST(a_page_that_is_opened_later_heals_what_was_cut)
{
	open_console();
	heal_what_was_cut();
}
END_TEST

START_TEST(so_it_does_in_the_running_cluster)
{
	console_page_open(NULL, NULL);
	heal_what_was_cut();
}
END_TEST

START_TEST(app_03_who_calls_an_application_reads_what_it_says_to_him)
{
	open_virtual("front-desk");
	browser_click(PHONE("2"));
	browser_click_button("Keypad");
	browser_type("5000");
	browser_press("Enter");
	browser_shows(HAND(" .said") ".startsWith('hears: Welcome. Dial an extension')");
}
END_TEST

START_TEST(app_07_an_agent_with_his_phone_in_hand_reads_who_calls)
{
	open_virtual("hotline");
	browser_click(PHONE("2"));
	browser_click_button("Keypad");
	browser_type("5100");
	browser_press("Enter");
	browser_shows(HAND(" .said") ".includes('hears: Welcome to the hotline, Rosa Lindner.')");
	browser_ask("await act('dial', { number: '4711#' }, { subject: 'phone', name: "
		    "'SEP000000000002' })");
	browser_shows(HAND(" .said") ".includes('press 1')");
	browser_click(PHONE("3"));
	browser_click_button("Keypad");
	browser_ask("await act('dial', { number: '1' }, { subject: 'phone', name: "
		    "'SEP000000000002' })");
	browser_shows(TEXT("[data-hand=SEP000000000003] .said") ".startsWith('1003 sees: number: "
								"1002, name: Rosa Lindner')");
}
END_TEST

/* Its steps advance by themselves, until the user takes over. */
START_TEST(a_scenario_is_played_and_what_is_done_after_it_runs_after_it)
{
	rehome_write("story.lua",
		     "local c = cluster \"three-nodes\"\n"
		     "say \"It is killed.\"\n"
		     "c:kill \"ccm1:callmanager\"\n"
		     "expect(c, \"SDLLinkOOS\", { NodeID = \"ccm2\" }, within \"5s\")\n"
		     "advance \"1h\"\n");
	console_page_open("--play", "story.lua");
	browser_shows(STATE("ccm1:callmanager") " === 'down'");
	browser_reload();
	browser_shows("telling.begun && story.over");
	browser_click("#caption");
	browser_ask("goToStep(0)");
	browser_click("#previous");
	browser_ask("player.goTo(player.from)");
	browser_shows(STATE("ccm1:callmanager") " === 'ready' && !telling.auto");
	browser_shows("$('story-flow').textContent.includes('It is killed.')");
	ck_assert_str_eq(browser_ask("document.body.innerText.includes('NaN')"), "false");
	browser_shows("telling.at === telling.steps.length || void onNext()");
	browser_shows(
		DEVICES("2") " === 8 && $('story-flow').textContent.includes('scenario passed')");
	browser_click(PROGRAM("ccm2:callmanager"));
	browser_click_button("Kill");
	browser_shows(DONE("c:kill(\"ccm2:callmanager\")"));
	console_page_inspect("session");
	browser_click("#save button");
	browser_shows(TEXT("#saved") ".startsWith('Saved.')");
	ck_assert(rehome_wrote("my-session.lua", "say \"It is killed.\""));
	ck_assert_msg(rehome_run("run my-session.lua --host=virtual") == 0, "%s", rehome_output);
}
END_TEST

/* Nothing is installed or built for it; its story goes on meanwhile, on the real host. */
START_TEST(the_demo_begins_with_an_address_that_shows_its_story_and_ends_with_it)
{
	char line[300] = "", address[100] = "";
	FILE *demo;
	int pid;

	setenv("ROOT", console_page_root, 1);
	setenv("PROGRAM", rehome_program, 1);
	demo = popen("mkdir scripts && cp \"$ROOT\"/scripts/demo \"$ROOT\"/scripts/usage scripts "
		     "&& ln -s \"$ROOT\"/sim . && "
		     "ln -s /bin/true scripts/setup && ln -s /bin/true scripts/build && "
		     "export B=\"$(dirname \"$PROGRAM\")\" && echo $$ && exec setsid scripts/demo "
		     "</dev/null 2>&1",
		     "r");
	ck_assert_ptr_nonnull(demo);
	ck_assert_int_eq(fscanf(demo, "%d", &pid), 1);
	while (!*address && fgets(line, sizeof(line), demo))
		if (strstr(line, "http://"))
			ck_assert_int_eq(sscanf(strstr(line, "http://"), "%99s", address), 1);
	browser_open(address);
	browser_shows("telling.begun && (window.call = telling.steps.findIndex(step => "
		      "step.said.join().includes('1. Phone 1001 calls the app'))) >= 0 || void "
		      "runAhead()");
	browser_ask("telling.auto = false, goToStep(call)");
	browser_shows("$('story-flow').textContent.includes('1. Phone 1001 calls the app')");
	ck_assert_int_ge(rehome_processes("rehome", "--play", NULL), 1); /* and its copies */
	kill(-pid, SIGINT);						 /* Ctrl-C */
	while (fgets(line, sizeof(line), demo))
		;
	pclose(demo);
	while (rehome_processes("rehome", "--play", NULL) > 0)
		;
}
END_TEST

START_TEST(without_its_key_the_page_shows_and_does_nothing)
{
	char address[100];

	open_console();
	snprintf(address, sizeof(address), "%s", browser_ask("location.origin + '/'"));
	browser_open("about:blank");
	browser_open(address);
	browser_shows(TEXT("#notice") ".includes('access token is missing')");
	ck_assert_str_eq(browser_ask("document.querySelectorAll('[data-program]').length"), "0");
	ck_assert_str_eq(browser_ask("(await fetch('do', { method: 'POST', body: '{\"verb\": "
				     "\"kill\", \"args\": { \"target\": \"ccm1\" }}' })).status"),
			 "403");
}
END_TEST

START_TEST(the_running_cluster_is_shown_and_a_click_kills_a_program)
{
	console_page_open(NULL, NULL);
	browser_shows(DEVICES("1") " === 8 && " STATE("ccm2:ctimanager") " === 'ready'");
	browser_click(PROGRAM("ccm1:callmanager"));
	browser_click_button("Kill");
	browser_shows(STATE("ccm1:callmanager") " === 'down' && " DEVICES("2") " === 8");
	browser_shows(DONE("c:kill(\"ccm1:callmanager\")"));
	/* What the tab counts can be seen there: each link is in two places. */
	console_page_inspect("links");
	browser_shows("document.querySelectorAll('.link-cell.oos').length > 0 && " TEXT(
		"#tab-links .tally") " === document.querySelectorAll('.link-cell.oos').length / 2 "
				     "+ ' out'");
	ck_assert_int_eq(rehome_run("status"), 0);
	rehome_says("ccm1:callmanager  down");
	ck_assert_int_eq(rehome_run("down"), 0);
	browser_shows(TEXT("#notice") ".includes('has shut down')");
}
END_TEST

/* 1001 to 1003 are on ccm1, the others on ccm2. Phones 6 and 7 share a line. */
static const char offices[] = "return { nodes = { 'ccm1', 'ccm2' }, pools = { a = 'a', b = 'b' },\n"
			      "  groups = { a = { 'ccm1', 'ccm2' }, b = { 'ccm2' } }, phones = {\n"
			      "  { 'SEP000000000001', count = 3, dn = '1001', pool = 'a' },\n"
			      "  { 'SEP000000000004', count = 2, dn = '1004', pool = 'b' },\n"
			      "  { 'SEP000000000006', dn = '1006', pool = 'b' },\n"
			      "  { 'SEP000000000007', dn = '1006', pool = 'b' } } }\n";

static const struct {
	int phone; /* 0: a fault */
	const char *verb, *args;
	const char *calls; /* each leg is its phone and the first two letters of its state */
} call_steps[] = {
	{ 1, "call", "number: '1006'", "1: 1ri 6ac 7ac" },
	{ 7, "answer", "", "1: 1co 7co" },
	{ 7, "transfer", "number: '1002'", "2: 1co 7on, 2ac 7ri" },
	{ 2, "answer", "", "2: 1co 7on, 2co 7co" },
	{ 7, "transfer", "", "1: 1co 2co" },
	{ 4, "call", "number: '1005'", "2: 1co 2co, 4ri 5ac" },
	{ 5, "answer", "", "2: 1co 2co, 4co 5co" },
	{ 4, "conference", "number: '1003'", "3: 1co 2co, 3ac 4ri, 4on 5co" },
	{ 3, "answer", "", "3: 1co 2co, 3co 4co, 4on 5co" },
	{ 4, "conference", "", "2: 1co 2co, 3co 4co 5co" },
	{ 0, NULL, NULL, "2: 1pr 2pr, 3pr 4co 5co" },
	{ 1, "hangup", "", "1: 3pr 4co 5co" },
};

static void shows_calls(const char *calls)
{
	char script[600];

	snprintf(script, sizeof(script),
		 "choose('calls'), drawNow(), $('tab-calls').lastChild.textContent + ': ' + "
		 "[...$('pane-calls').querySelectorAll('tbody')].map(call => [...call.rows]"
		 ".map(leg => /SEP0*(...)/.exec(leg.textContent)[1]).sort().join(' '))"
		 ".sort().join(', ') === '%s'",
		 calls);
	browser_shows(script);
}

/* The trunk leads back into the cluster, so a call over it has four legs. */
START_TEST(the_trunks_tab_follows_a_failure_and_the_calls_tab_lists_trunk_legs)
{
	rehome_write("loop.lua",
		     "return { nodes = { 'ccm1', 'ccm2' }, groups = { g = { 'ccm1', 'ccm2' } },"
		     " pools = { p = 'g' }, phones = { { 'SEP1', count = 2, dn = '1001' } },"
		     " sip_trunks = { { 'loop', destinations = { '127.c.0.1' }, ping = true } },"
		     " route_patterns = { { '9.XXXX', discard = 'PreDot', trunk = 'loop' } } }");
	open_virtual("loop.lua");
	console_page_inspect("trunks");
	browser_shows(TEXT("#pane-trunks") ".includes('Full Service')");
	press("SEP1", "call", "number: '91002'");
	browser_shows("listCalls(film).flatMap(c => c.legs).filter(({ device }) => device.name === "
		      "'loop').length "
		      "=== 2");
	browser_ask("act('kill', { target: 'ccm2' }), 1");
	browser_shows(TEXT("#pane-trunks") ".includes('Partial Service')");
	browser_shows(TEXT("#tab-trunks .tally") " === '1 impaired'");
	browser_keep("trunks");
}
END_TEST

START_TEST(a_call_counts_once_however_many_legs_it_has)
{
	rehome_write("offices.lua", offices);
	open_virtual("offices.lua");
	for (size_t i = 0; i < sizeof(call_steps) / sizeof(call_steps[0]); i++) {
		char phone[30];

		snprintf(phone, sizeof(phone), "SEP%012d", call_steps[i].phone);
		if (call_steps[i].phone) {
			press(phone, call_steps[i].verb, call_steps[i].args);
		} else {
			/* Media starts within this much virtual time. */
			browser_shows("model.now > (window.until ||= model.now + 50)");
			browser_ask(_i ? "await act('freeze', { target: 'ccm1' }), await "
					 "post('advance', { seconds: 90 })"
				       : "await act('kill', { target: 'ccm1:callmanager' })");
			shows_calls(call_steps[i].calls);
			browser_reload();
		}
		shows_calls(call_steps[i].calls);
	}
}
END_TEST

static void shows_the_failover_once(void)
{
	browser_shows("model.ready && !story");
	browser_ask("choose('signals')");
	browser_shows("ladder.shown.filter(r => r[1] === 'fault' && "
		      "r[6].startsWith('kill')).map(r => r[6]).join() === 'kill ccm1:callmanager'");
	browser_shows("ladder.shown.some(r => r[2] === '2,100' && r[4] === 'StationRegisterAck')");
	browser_shows("!!document.querySelector('.signal:not([hidden])') && "
		      "model.alarms.some(a => a.name === 'SDLLinkOOS')");
}

static void reload_and_visit_a_lesson(void)
{
	shows_the_failover_once();
	browser_reload();
	shows_the_failover_once();
	browser_ask("await tell('lesson', { name: '1' })");
	browser_shows("!!story.asks && !ladder.shown.some(r => /^kill/.test(r[6]))");
	browser_ask("await tell('lesson', {})");
	shows_the_failover_once();
}

START_TEST(the_ladder_survives_a_reload_a_lesson_and_a_step_back)
{
	open_console();
	browser_ask("await act('kill', { target: 'ccm1:callmanager' })");
	browser_shows(DEVICES("2") " === 8");
	reload_and_visit_a_lesson();
	browser_ask("await moveTime('pause'), await act('freeze', { target: 'ccm3' })");
	browser_shows("model.session.length === 2");
	browser_ask("await moveTime('back')");
	browser_shows("model.session.length === 1");
	browser_shows("!ladder.shown.some(r => /^freeze/.test(r[6]))");
	shows_the_failover_once();
}
END_TEST

START_TEST(a_console_started_after_a_fault_shows_it_and_exits_during_a_lesson)
{
	rehome_press(1, "call 1002");
	rehome_press(2, "answer");
	rehome_talk(1);
	rehome_talk(2);
	ck_assert_int_eq(rehome_run("kill ccm1:callmanager"), 0);
	console_page_open(NULL, NULL);
	reload_and_visit_a_lesson();
	shows_calls("1: 1pr 2pr");
	ck_assert_str_eq(browser_ask("latestCalls('SEP000000000001')[0].party"), "1002");
	browser_ask("await tell('lesson', { name: '2' })");
	ck_assert_int_eq(rehome_run("down"), 0);
	browser_shows(TEXT("#notice") ".includes('has shut down')");
	ck_assert_int_eq(waitpid(console_page_pid, NULL, 0), console_page_pid);
	console_page_pid = 0;
}
END_TEST

/* 10,000 phones; a hundred calls a second from node to node, each of which rings for 0.2 s and lasts for one;
 * and 3,400 phones that fail over and return. */
static const char busy[] =
	"local c = cluster [[return { nodes = { 'ccm1', 'ccm2', 'ccm3' },\n"
	"  groups = { a = { 'ccm1', 'ccm2' }, b = { 'ccm2', 'ccm3' }, c = { 'ccm3', 'ccm1' } },\n"
	"  pools = { a = 'a', b = 'b', c = 'c' }, phones = {\n"
	"    { 'SEP000000010000', count = 3400, model = 7960, dn = '10000', pool = 'a' },\n"
	"    { 'SEP000000020000', count = 3300, model = 7960, dn = '20000', pool = 'b' },\n"
	"    { 'SEP000000030000', count = 3300, model = 7960, dn = '30000', pool = 'c' } } }]]\n"
	"local function phone(i, first) return c:phone(string.format('SEP%012d', first + i % "
	"3000)) end\n"
	"local n = 0\n"
	"local calls <close> = every('10ms', function()\n"
	"  phone(n, 20000):call(tostring(30000 + n % 3000))\n"
	"  if n >= 20 then phone(n - 20, 30000):answer() end\n"
	"  if n >= 120 then phone(n - 120, 20000):hangup() end\n"
	"  n = n + 1\n"
	"end)\n"
	"advance '1500ms'; c:kill 'ccm1:callmanager'; advance '1s'; c:start('ccm1:callmanager', { "
	"no_wait = true })\n"
	"advance '1500ms'\n";

/* How many frames there are depends on what else the machine does; how much the page works for one does not. */
START_TEST(ten_thousand_devices_under_load_stay_fluid)
{
	double worked;
	int n;

	rehome_write("busy.lua", busy);
	console_page_open("--play", "busy.lua");
	browser_shows("telling.begun && (telling.auto = false, runAhead(), story.over)");
	/* The first painting must not be part of the measurement. */
	browser_paint(true);
	browser_ask("await new Promise(requestAnimationFrame)");
	browser_ask("await leaveSteps(), await moveTime('pause'), choose('signals')");
	ck_assert_str_eq(browser_ask("film.of.device.length"), "10000");
	worked = browser_worked();
	/* Each frame shows another moment of the failovers. */
	n = atoi(browser_ask(
		"await (async () => { const seen = new Set(); let calls = 0, n = 0;"
		"for (const t of film.beats.flatMap(b => [(b.start + b.end) / 2, b.end])) {"
		"player.goTo(t), n++; await new Promise(requestAnimationFrame);"
		"seen.add(/(ccm.): serves/.exec(document.querySelector('.pool').title)?.[1]);"
		"calls += listCalls(film).length }"
		"return seen.has('ccm1') && seen.has('ccm2') && calls ? n : 0 })()"));
	ck_assert_int_gt(n, 0);
	worked = (browser_worked() - worked) / n * 1000;
	printf("%.1f ms of work for a frame\n", worked);
	ck_assert_double_gt(worked, 0);
	ck_assert_double_lt(worked, 1000.0 / 15);
}
END_TEST

START_TEST(lists_say_when_they_omit_entries)
{
	open_console();
	browser_shows("(drawAlarms(), !$('pane-alarms').textContent.includes('not shown'))");
	browser_ask("onNews({ now: model.now, lost: 0, omitted: { rows: 0, alarms: 1 } })");
	browser_shows("(drawAlarms(), $('pane-alarms').textContent.includes('not shown'))");
	browser_shows("(model.session = Array(201).fill([0, 'c:heal()']), drawSession(), "
		      "$('session').firstChild.textContent.includes('not shown'))");
}
END_TEST

#define CASE(t) SUITE_CASE_WITH(t, console_page_set_up, console_page_tear_down)

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		CASE(a_fault_by_keyboard_moves_the_phones_and_time_goes_step_by_step_and_back),
		CASE(ovl_03_an_overloaded_node_says_so_and_keeps_its_devices_in_the_chart),
		CASE(rep_05_replication_is_broken_and_repaired_from_the_node_menu),
		CASE(pwr_04_a_node_is_powered_off_and_booted_from_the_menus),
		CASE(phn_09_a_phone_is_unplugged_and_plugged_in_from_its_menu),
		CASE(the_break_menu_has_the_faults_and_repairs_of_its_cluster),
		CASE(details_offer_a_repair_and_inspect_lists_an_application_s_events),
		CASE(what_was_clicked_is_saved_and_runs),
		CASE(why_a_device_is_where_it_is_stands_in_whole_rows),
		CASE(on_a_telephone_no_tab_makes_the_page_scroll_sideways),
		CASE(names_with_markup_are_shown_and_not_run),
		CASE(a_phone_in_hand_calls_and_its_keys_are_lines),
		CASE(cal_04_a_call_without_its_callmanager_is_shown_and_can_be_hung_up),
		SUITE_CASE_WITH(cal_04_so_it_is_in_the_running_cluster, console_page_set_up_real,
				console_page_tear_down),
		CASE(app_01_a_softphone_in_hand_shows_what_it_says_and_numbers_in_it_can_be_called),
		CASE(a_page_that_is_opened_later_heals_what_was_cut),
		SUITE_CASE_WITH(so_it_does_in_the_running_cluster, console_page_set_up_real,
				console_page_tear_down),
		CASE(app_03_who_calls_an_application_reads_what_it_says_to_him),
		CASE(app_07_an_agent_with_his_phone_in_hand_reads_who_calls),
		CASE(a_scenario_is_played_and_what_is_done_after_it_runs_after_it),
		CASE(the_demo_begins_with_an_address_that_shows_its_story_and_ends_with_it),
		CASE(without_its_key_the_page_shows_and_does_nothing),
		{ "a_call_counts_once_however_many_legs_it_has",
		  a_call_counts_once_however_many_legs_it_has, console_page_set_up,
		  console_page_tear_down, .loop_to = 2 },
		CASE(the_trunks_tab_follows_a_failure_and_the_calls_tab_lists_trunk_legs),
		CASE(the_ladder_survives_a_reload_a_lesson_and_a_step_back),
		SUITE_CASE_WITH(a_console_started_after_a_fault_shows_it_and_exits_during_a_lesson,
				console_page_set_up_real, console_page_tear_down),
		SUITE_STRESS(ten_thousand_devices_under_load_stay_fluid, console_page_set_up,
			     console_page_tear_down),
		SUITE_CASE_WITH(the_running_cluster_is_shown_and_a_click_kills_a_program,
				console_page_set_up_real, console_page_tear_down),
		CASE(lists_say_when_they_omit_entries),
	};

	browser_share();
	return suite_main(argc, argv, "e2e/test_console_page", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
