/* Lessons in the console, in a browser. No test waits for a step to play: it skips to the step's end. */
#include "tests/lib/browser.h"
#include "tests/lib/console_page.h"
#include "tests/lib/rehome.h"
#include "tests/lib/suite.h"

#include <glob.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define FOCUS "document.activeElement.textContent"
#define FLOW  "$('story-flow').textContent"

/* stage() tells what the lesson needs next, or '' while the page waits for the simulation. `lasted` has the
 * screen time of the current step, summed over its plays. This Math.random leaves the choices in the
 * lesson's order. */
static const char functions[] =
	"Math.random = () => 0.999;"
	"function stage() { const step = telling.steps[telling.at];"
	"  if (!story || story === window.old || !telling.begun || story.answers.length < "
	"answered) return '';"
	"  return !step ? story.over ? 'result' : '' : pendingAsk(step) ? 'question' :"
	"    $('story-next').disabled ? '' : isShown(step) ? 'shown' : telling.wanted ? 'plays' : "
	"'begins' }"
	"async function reached() { while (!stage()) await new Promise(r => setTimeout(r, 2)); "
	"return stage() }"
	"function pick(words) { const buttons = [...document.querySelectorAll('.question button')];"
	"  answered++; if (story.asks.order) story.asks.choices.forEach((c, i) => "
	"buttons[i].click());"
	"  buttons.find(b => story.asks.order ? b.textContent === 'Submit' : "
	"b.textContent.startsWith(words)).click() }"
	"window.answered = 0, window.lasted = [];"
	"player.play = function (from, fitted) { Player.prototype.play.call(this, from, fitted);"
	"  lasted[telling.at] = (lasted[telling.at] || 0) + (this.length - this.x) / this.rate }, "
	"0";

static void add_functions(void)
{
	console_page_add_checks();
	browser_ask(functions);
}

static void set_up(void)
{
	console_page_set_up();
	console_page_open("--host=virtual", "three-nodes");
	add_functions();
}

static bool is(const char *stage, const char *name)
{
	return !strcmp(stage, name);
}

static const char *stage(void)
{
	static char word[20];

	snprintf(word, sizeof(word), "%s", browser_ask("await reached()"));
	return word;
}

static void expect_another_lesson(void)
{
	browser_ask("window.old = story, answered = 0, lasted = []");
}

static void begin(const char *lesson)
{
	expect_another_lesson();
	ck_assert_str_eq(browser_askf("await tell('lesson', { name: '%s' })", lesson), "true");
	ck_assert_str_ne(stage(), "result");
}

/* Goes on to the next question or to the result. */
static const char *skip_to_decision(void)
{
	const char *at;

	while (at = stage(), !is(at, "question") && !is(at, "result"))
		browser_ask("$('story-next').click()");
	return at;
}

/* ---- every lesson ---- */

static void check_layout(const char *lesson, const char *at, bool whole)
{
	char name[150];

	snprintf(name, sizeof(name), "%s-%s-%s", lesson,
		 browser_ask("telling.at + 1 + '-' + answered"), at);
	browser_keep(name);
	if (*browser_askf("window.bad = await layoutProblems(%d)", whole))
		browser_askf("problems.push('%s: ' + bad)", name);
}

/* A step that has been shown has one callout or a board, and its callouts name parts of the map. */
static void check_callout(const char *lesson)
{
	browser_askf("(selectAll('.callout').length > 1 || !document.querySelector('.callout, "
		     "#board') || "
		     "film.marks.some(mark => mark.callout && mark.t > "
		     "telling.steps[telling.at].from && "
		     "mark.t <= player.t && !partsNamed(film, mark.on).length)) && "
		     "problems.push(`%s: step ${telling.at + 1} needs one callout`)",
		     lesson);
}

/* Each question names what the map shows as its answer. Its link must lead to those words, highlighted. */
static void check_answers(const char *lesson)
{
	browser_askf("telling.steps[telling.at].reveals.filter(n => story.answers[n].kind === "
		     "'question').forEach(n => {"
		     "  const step = telling.steps[telling.at], i = step.answers.findIndex(mark => "
		     "mark.reveal === n);"
		     "  document.querySelectorAll('#story .see')[i]?.click();"
		     "  const lit = [...document.querySelectorAll('[data-highlight]')].map(e => "
		     "e.textContent).join(' ').replace(/\\s+/g, ' ');"
		     "  if (i < 0 || !step.answers[i].shows.every(words => lit.includes(words)))"
		     "    problems.push(`%s: the map does not show the answer to "
		     "'${story.answers[n].question}'`);"
		     "  player.goTo(step.to) })",
		     lesson);
}

/* Gives the first choice, or the listed order, for each question. */
static void take(const char *lesson, bool whole)
{
	const char *at;

	begin(lesson);
	do {
		at = stage();
		if (!is(at, "begins") && !is(at, "plays"))
			check_layout(lesson, at, whole);
		if (is(at, "shown"))
			check_callout(lesson);
		if (whole && is(at, "shown"))
			check_answers(lesson);
		browser_ask(is(at, "question") ? "pick('')"
			    : is(at, "plays")  ? "player.goTo(player.to)"
					       : "$('story-next').click()");
	} while (!is(at, "result"));
	ck_assert_str_eq(browser_ask("story.verdict"), "0");
	ck_assert_str_eq(browser_ask("story.steps === telling.steps.length && lasted.length > 0"),
			 "true");
	/* A step in which nothing changes is only read. */
	browser_askf("telling.steps.forEach((step, i) => changes(step.from, step.to) && "
		     "!(lasted[i] > 1999 && lasted[i] < 15001) && "
		     "problems.push(`%s: step ${i + 1} lasts ${lasted[i]} ms`))",
		     lesson);
}

static void report_problems(void)
{
	const char *problems = browser_ask("problems.join('\\n')");

	ck_assert_msg(!*problems, "%.3000s", problems);
}

START_TEST(each_step_of_each_lesson_fits_a_laptop_screen_and_shows_its_answers)
{
	char pattern[PATH_MAX + 30];
	glob_t files;

	snprintf(pattern, sizeof(pattern), "%s/sim/lessons/*.lua", console_page_root);
	ck_assert_int_eq(glob(pattern, 0, NULL, &files), 0);
	browser_ask("window.problems = []");
	for (size_t i = 0; i < files.gl_pathc; i++) {
		*strrchr(files.gl_pathv[i], '.') = '\0';
		take(strrchr(files.gl_pathv[i], '/') + 1, true);
	}
	report_problems();
	browser_ask("choose('lessons')");
	browser_showsf("$('pane-lessons').textContent.includes('Done: %zu of %zu,')",
		       files.gl_pathc, files.gl_pathc);
	globfree(&files);
}
END_TEST

START_TEST(no_labels_overlap_at_the_width_of_a_tablet)
{
	browser_size(768, 950);
	browser_ask("window.problems = []");
	take("05-ctimanager-dies", false);
	take("14-a-branch-in-srst", false);
	take("15-crash-hang-power-loss", false);
	report_problems();
	/* The check can fail. */
	browser_ask("document.querySelector('#caption small').style.marginTop = '-1.5em'");
	ck_assert_ptr_nonnull(strstr(browser_ask("await layoutProblems(false)"), "overlaps"));
}
END_TEST

/* ---- what the map shows of a step ---- */

#define TEXTS(selector) "selectAll('" selector "').map(e => e.textContent).join('|')"
#define PIN(device)                                                                                \
	"player.map.parts.drawn.get('pin ' + keyOf(film.named.device.get('" device                 \
	"')))?.textContent"

/* Goes on to the end of that step, with the first choice for each question. */
static void show_step(int number)
{
	const char *at;

	while (at = stage(),
	       !is(at, "shown") || *browser_askf("telling.at + 1 < %d", number) == 't')
		browser_ask(is(at, "question") ? "pick('')"
			    : is(at, "plays")  ? "player.goTo(player.to)"
					       : "$('story-next').click()");
}

START_TEST(a_teachers_step_gets_a_zoom_linked_names_and_a_callout)
{
	rehome_write("mine.lua", "local c = cluster 'three-nodes'\n"
				 "step('One', 'Phone 1001 is not <b>10011.') advance '5s'\n"
				 "step('Two', 'Phone 1001 is about to be disconnected.')\n"
				 "local q = ask('Where does it go?', { 'on', 'nowhere' })\n"
				 "c:kill 'ccm1:callmanager' advance '10s' reveal(q, 'on', '')\n");
	begin("mine.lua");
	show_step(1);
	browser_shows(TEXTS("#story .name") " === '1001' && " FLOW ".includes('<b>10011')");
	browser_shows(TEXTS(".callout") ".includes('on ccm1')");
	browser_ask("window.color = e => getComputedStyle(e).getPropertyValue('--c'), "
		    "window.drawn = name => player.map.parts.drawn.get(keyOf(partsNamed(film, "
		    "name)[0])), "
		    "window.dimmed = () => ['1001', '1002', 'ccm1:callmanager', 'ccm2:callmanager']"
		    ".filter(name => drawn(name).matches('.dim')).join(), "
		    "window.first = color(document.querySelector('#story .name'))");
	browser_shows("!!first && first === color(drawn('1001')) && $('map').matches('.zoomed')");
	browser_shows("dimmed() === '1002,ccm2:callmanager'");
	browser_click("#whole-map");
	browser_shows("!dimmed() && !$('map').matches('.zoomed')");
	browser_click("#whole-map");
	browser_click("#story .name");
	browser_shows("drawn('1001').matches('.selected')");
	browser_press("Escape");

	/* The simulation has run ahead, but nothing points at the backup before the answer. */
	ck_assert_str_eq(skip_to_decision(), "question");
	browser_shows("dimmed().includes('ccm2') && !document.querySelector('.callout')");
	show_step(2);
	browser_shows("!dimmed().includes('ccm2') && " TEXTS(".callout") ".includes('ccm2')");
	browser_shows("color(document.querySelector('#story .name')) === color(drawn('1001')) && "
		      "color(drawn('1001')) !== first");
}
END_TEST

START_TEST(a_board_has_the_order_of_events_a_users_rights_or_a_list)
{
	begin("11");
	ck_assert_str_eq(skip_to_decision(), "question");
	browser_shows("!$('board')");
	show_step(2);
	browser_shows(
		"/route point 5000 out.*session out.*session in.*route point 5000 in/.test(" TEXTS(
			"#board li") ")");

	begin("22");
	show_step(2);
	browser_shows(TEXTS("#board .failed span") " === 'none'");
	show_step(3);
	browser_shows(
		TEXTS("#board .done > span") " === 'Standard CTI Enabledmay log in|phone 1001'");
	browser_shows(PIN("SEP000000000001") " === 'open' && " PIN(
		"SEP000000000002") " === '\u2717 monitor'");
	show_step(5);
	browser_shows(TEXTS("#board .over") " === '3 devices, over the limit of 2'");
	browser_shows(PIN("SEP000000000002") " === 'open'");

	begin("24");
	show_step(5);
	browser_shows(TEXTS("#board .failed span") " === '6. Put the user in its groups'");
	browser_shows("!!document.querySelector('.callout.bad')");
}
END_TEST

START_TEST(the_map_shows_an_api_a_refusal_and_the_path_of_a_login)
{
	begin("20");
	show_step(1);
	browser_shows("selectAll('.application').map(e => e.textContent.match(/J?TAPI/) + "
		      "e.querySelector('b').textContent).sort().join() === 'JTAPImenu,TAPIdesk'");
	show_step(5);
	browser_shows(PIN("CTIP_6002") " === '\u2717 desk'");

	begin("25");
	show_step(2);
	browser_shows("!!document.querySelector('.wires .login.failed') && " TEXTS(
		".pin .bad") " === '\u2717 bob' && !document.querySelector('#caption .repair')");
	show_step(3);
	browser_shows("!!document.querySelector('.wires .login:not(.failed)') && " TEXTS(
		".pin b") " === 'alice|bob'");
}
END_TEST

START_TEST(a_lost_call_is_in_the_headline_and_marked_on_its_phone)
{
	begin("19");
	show_step(2);
	browser_shows("$('caption').innerText.includes('so phone 1002 lost its call')");
	browser_ask(
		"player.goTo(film.beats.find(b => b.events.some(e => e.type === 'detours')).end)");
	browser_shows("$('caption').innerText.includes('h323 falls back to ccm2 on each call')");
	show_step(4);
	browser_shows("!$('caption').innerText.includes('lost its call')");

	begin("23");
	show_step(3);
	browser_shows(
		"selectAll('.device:has(.failed)').map(e => e.thing.number).join() === '1001'");
}
END_TEST

/* ---- one lesson ---- */

/* Presses Enter on the button that has the focus. */
static void press(const char *label)
{
	browser_showsf(FOCUS ".startsWith('%s')", label);
	browser_press("Enter");
}

/* Unless a test calls player.goTo(), a step then stays at its beginning for any length of time. */
static void stop_the_player(void)
{
	browser_ask("void (player.advance = () => {})");
}

static void finish_step(const char *then)
{
	press("Skip to its end");
	press(then);
}

START_TEST(a_lesson_is_taken_by_keyboard_and_each_answer_follows_its_change)
{
	stop_the_player();
	console_page_tab_to("#mode-learn");
	browser_press("Enter");
	browser_shows("document.querySelector('.lessons .next b').textContent === '1.1'");
	console_page_tab_to("[data-lesson^='01']");
	browser_press("Enter");
	browser_shows("$('story-place').textContent === 'Step 1 of 30 of 300 points' && !tab");
	ck_assert_str_eq(browser_ask("$('story-back').disabled"), "true");
	finish_step("Next step");

	/* The first choice has the focus. One answer is correct, one wrong, and one partly correct. */
	browser_shows(FOCUS " === 'ccm1'");
	browser_press("Tab");
	press("ccm2");
	press("it goes out");
	browser_shows(FOCUS " === 'the line is back'");
	for (int i = 0; i < 4; i++)
		browser_press("Enter");
	ck_assert_str_eq(browser_ask(STATE("ccm1:callmanager")), "ready");
	press("Submit");
	browser_shows("story.answers[2].right !== null && " FOCUS " === 'Skip to its end'");
	browser_shows(FLOW ".includes('Your answer: ccm2')");
	ck_assert_str_eq(
		browser_ask(
			"/Correct|The answer is|not a member|133/.test(document.body.innerText)"),
		"false");
	ck_assert_str_eq(browser_ask(DEVICES("2")), "0");
	press("Skip to its end");
	browser_shows(STATE("ccm1:callmanager") " === 'down' && " DEVICES("2") " === 3");
	browser_shows(FLOW ".includes('Correct: ccm2') && " FLOW
			   ".includes('The answer is: it stays')");
	browser_shows("$('story-place').textContent === 'Step 2 of 3133 of 300 points'");

	/* Back plays the earlier step again, and the answers stay. */
	browser_press("Shift+Tab");
	press("Back");
	browser_shows(FLOW ".startsWith('The cast') && player.rate > 0 && " STATE(
		"ccm1:callmanager") " === 'ready'");
	press("Next step");
	browser_shows(FLOW ".includes('Correct: ccm2') && !document.querySelector('.question')");
	press("Next step");
	press("Show it");
	finish_step("Result");

	browser_shows(TEXT(".score") " === '133 of 300 points'");
	press("Next lesson: The primary CallManager returns");
	browser_shows("$('story-title').textContent === 'The primary CallManager returns'");
	browser_click("#tab-lessons");
	browser_shows(TEXT("[data-lesson^=\"01\"].done small") " === '\u2713 133 of 300'");
	ck_assert_str_eq(browser_ask("document.querySelectorAll('.lessons .done').length"), "1");
	browser_click_button("Leave");
	browser_shows(DEVICES("1") " === 8 && $('story').hidden");
}
END_TEST

#define CHOICES                                                                                    \
	"[...document.querySelectorAll('[data-choice]')].map(b => b.dataset.choice).join(' ')"

START_TEST(predictions_are_shuffled_once_and_answered_by_the_lessons_numbers)
{
	rehome_write("mixed.lua", "cluster 'three-nodes' step('One', 'Text')\n"
				  "local one, all = ask('One?', { 'a', 'b', 'c' }), "
				  "ask_order('All?', { 'x', 'y', 'z' })\n"
				  "choose('Set?', { 'k', 'l' }, 'k')\n"
				  "reveal(one, 'c', '') reveal(all, { 'z', 'y', 'x' }, '')\n");
	browser_ask("Math.random = () => 0, 0");
	begin("mixed.lua");
	skip_to_decision();
	ck_assert_str_eq(browser_ask(CHOICES), "3 2 1");
	ck_assert_str_eq(
		browser_ask("Math.random = () => 0.5, telling.key = '', drawStory(), " CHOICES),
		"3 2 1");
	browser_click_button("c");
	browser_shows("story.asks.order && " CHOICES " === '1 3 2'");
	ck_assert_str_eq(browser_ask("Math.random = () => 0, [3, 2, 1].map(n => { const b = "
				     "document.querySelector(`[data-choice='${n}']`); b.click(); "
				     "return b.textContent }).join()"),
			 "1. z,2. y,3. x");
	browser_click_button("Submit");
	browser_shows("story.asks.setting && " CHOICES " === '1 2'");
	browser_click_button("l");
	browser_shows("story.answers.map(a => a.given).join(';') === 'c;z, y, x;l' && story.points "
		      "=== 200");
}
END_TEST

START_TEST(a_double_click_answers_one_question_and_a_reload_keeps_the_step)
{
	begin("01-callmanager-dies");
	skip_to_decision();
	browser_click("[data-choice='2']");
	browser_shows(FOCUS ".startsWith('it goes out')");
	browser_ask("(window.told = 0, window.tell = () => window.told++)");
	browser_click_again();
	ck_assert_str_eq(browser_ask("told"), "0");
	browser_click_button("it goes out");
	ck_assert_str_eq(browser_ask("told"), "1");
	browser_reload();
	browser_shows(
		FLOW ".startsWith('The CallManager crashes') && " FLOW
		     ".includes('it goes out') && document.activeElement.matches('[data-choice]')");
}
END_TEST

static void attempt(const char *first, const char *second)
{
	ck_assert_str_eq(skip_to_decision(), "question");
	browser_askf("pick('%s')", first);
	ck_assert_str_eq(skip_to_decision(), "question");
	browser_askf("pick('%s')", second);
	ck_assert_str_eq(skip_to_decision(), "result");
}

START_TEST(a_challenge_is_failed_and_then_passed)
{
	begin("16-challenge-the-group");
	attempt("ccm2", "none");
	browser_shows(FLOW
		      ".startsWith('The cluster did not survive every test100 of 200 points')");
	browser_click("#story-back");
	browser_shows(FLOW ".includes('Goal not met')");
	browser_reload();
	browser_shows(FLOW ".includes('Goal not met')");
	add_functions();
	skip_to_decision();
	expect_another_lesson();
	browser_click_button("Try again");
	attempt("ccm2", "ccm3");
	browser_shows(FLOW ".startsWith('Done200 of 200 points') && !" FLOW
			   ".includes('Try again')");
	browser_click_button("All lessons");
	browser_shows(TEXT("[data-lesson^=\"16\"].done small") " === '\u2713 200 of 200'");
}
END_TEST

START_TEST(the_correct_answer_is_green_and_a_hint_precedes_the_solution)
{
	rehome_write("hint.lua",
		     "cluster 'three-nodes' step('One', 'Text')\n"
		     "reveal(ask('One?', { 'a', 'b' }), 'b', 'Why')\n"
		     "goal('Goal', false, 'Solution', { hint = 'Clue' }) advance '1s'\n");
	begin("hint.lua");
	skip_to_decision();
	browser_ask("pick('a')");
	skip_to_decision();
	browser_click("#story-back");
	browser_shows("[...document.querySelectorAll('.answer b')].map(b => b.className + "
		      "b.textContent).join() === "
		      "'r1\u2717 Your answer: a,r0\u2713 The answer is: b,r1\u2717 Goal not met'");
	browser_shows("/Hint: Clue\\s+Show the solution$/.test($('story-flow').innerText.trim())");
	browser_click(".answer summary");
	browser_shows("$('story-flow').innerText.includes('Solution')");
}
END_TEST

START_TEST(a_lesson_without_steps_is_played_one_fault_at_a_time)
{
	char path[PATH_MAX + 50];
	glob_t files;

	snprintf(path, sizeof(path), "%s/tests/compat/{68d249a,1d5cae2a}/lesson.lua",
		 console_page_root);
	ck_assert_int_eq(glob(path, GLOB_BRACE, NULL, &files), 0);
	for (size_t i = 0; i < files.gl_pathc; i++) {
		begin(files.gl_pathv[i]);
		browser_shows(FLOW ".includes('is about to be killed')");
		while (is(skip_to_decision(), "question")) {
			ck_assert_str_eq(browser_ask(STATE("ccm1:callmanager")), "ready");
			browser_ask("pick('')");
		}
		browser_shows(STATE("ccm1:callmanager") " === 'down' && " TEXT(
			".score") ".endsWith(' of 300 points')");
	}
	globfree(&files);

	rehome_write("two.lua",
		     "lesson { title = 'Two', clause = 'PHN-02', text = 'Two faults.' }\n"
		     "local c = cluster 'three-nodes' advance '5s'\n"
		     "local q = ask('Where?', { 'ccm2', 'ccm3' })\n"
		     "c:kill 'ccm1:callmanager' advance '10s' reveal(q, 'ccm2', 'It is next.')\n"
		     "c:kill 'ccm2' advance '10s' c:start 'ccm1:callmanager' advance '60s'\n");
	begin("two.lua");
	skip_to_decision();
	browser_ask("pick('ccm2'), window.ends = []");
	for (const char *at; !is(at = stage(), "result");)
		browser_askf("%s$('story-next').click()",
			     !is(at, "shown")
				     ? ""
				     : "ends.push([" STATE("ccm1:callmanager") ", " STATE(
					       "ccm2:callmanager") ", " DEVICES("2") "]), ");
	ck_assert_str_eq(browser_ask("ends.join(' ')"), "down,ready,8 down,down,0 ready,down,0");
}
END_TEST

START_TEST(a_clicker_presents_a_lesson_without_a_score)
{
	stop_the_player();
	begin("07-the-application-dies");
	browser_click("#present");
	browser_shows("$('player').getBoundingClientRect().height === innerHeight");
	while (!is(stage(), "result")) {
		browser_ask("answered += stage() === 'question'");
		browser_press("PageDown");
	}
	ck_assert_str_eq(
		browser_ask("story.answers.map(a => a.given + a.right.slice(0, 4)).join()"),
		"1008,1007");
	browser_press("PageUp");
	browser_shows(FLOW ".startsWith('A new call')");
	browser_press("Escape");
	browser_shows("$('player').getBoundingClientRect().top > 0");
	ck_assert_str_eq(browser_ask("(await get('lessons')).lessons.some(l => l.done)"), "false");
}
END_TEST

START_TEST(only_the_lesson_acts_until_it_is_over)
{
	begin("01-callmanager-dies");
	skip_to_decision();
	browser_click(PROGRAM("ccm3:callmanager"));
	ck_assert_str_eq(browser_ask("[...$('menu').querySelectorAll('.action b')].map(e => "
				     "e.textContent).join()"),
			 "Signals");
	ck_assert_ptr_nonnull(
		strstr(browser_ask("(await post('do', { verb: 'kill', args: { target: 'ccm3' }, "
				   "x: { verb: 'status' } })).error"),
		       "read-only"));
	ck_assert_str_eq(browser_ask("model.session.length"), "0");
}
END_TEST

START_TEST(time_cannot_be_skipped_during_a_lesson)
{
	browser_shows("$('advance').checkVisibility()");
	begin("15");
	browser_shows("!$('advance').checkVisibility()");
	ck_assert_ptr_nonnull(
		strstr(browser_ask("(await post('advance', { seconds: 60 })).error"), "read-only"));
	browser_click_button("Leave");
	browser_shows("$('advance').checkVisibility()");
}
END_TEST

int main(int argc, char **argv)
{
#define CASE(t) SUITE_CASE_WITH(t, set_up, console_page_tear_down)
	const struct suite_case cases[] = {
		CASE(each_step_of_each_lesson_fits_a_laptop_screen_and_shows_its_answers),
		CASE(no_labels_overlap_at_the_width_of_a_tablet),
		CASE(a_teachers_step_gets_a_zoom_linked_names_and_a_callout),
		CASE(a_board_has_the_order_of_events_a_users_rights_or_a_list),
		CASE(the_map_shows_an_api_a_refusal_and_the_path_of_a_login),
		CASE(a_lost_call_is_in_the_headline_and_marked_on_its_phone),
		CASE(a_lesson_is_taken_by_keyboard_and_each_answer_follows_its_change),
		CASE(predictions_are_shuffled_once_and_answered_by_the_lessons_numbers),
		CASE(a_double_click_answers_one_question_and_a_reload_keeps_the_step),
		CASE(a_challenge_is_failed_and_then_passed),
		CASE(the_correct_answer_is_green_and_a_hint_precedes_the_solution),
		CASE(a_lesson_without_steps_is_played_one_fault_at_a_time),
		CASE(a_clicker_presents_a_lesson_without_a_score),
		CASE(only_the_lesson_acts_until_it_is_over),
		CASE(time_cannot_be_skipped_during_a_lesson),
	};

	browser_share();
	return suite_main(argc, argv, "e2e/test_lesson_page", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
