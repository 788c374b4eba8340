/* The layout of the console during each built-in lesson, in a browser. */
#include "tests/lib/browser.h"
#include "tests/lib/http.h"
#include "tests/lib/rehome.h"
#include "tests/lib/suite.h"

#include <glob.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/wait.h>

static pid_t console;

/* Names whatever is cut off, covered or too small; "" if the layout is good. */
static const char layout[] =
	"await (async () => { for (let i = 0; i < 2; i++) await new Promise(requestAnimationFrame);"
	"const page = document.documentElement, bad = [];"
	"const shown = e => { const r = e.getBoundingClientRect();"
	"  return [r.top + 3, r.bottom - 3].every(y => "
	"    e.contains(document.elementFromPoint(r.left + r.width / 2, y))) };"
	"const parts = '#story-asks :is(h3, button, li), #story-step:not(:empty), #story-result p,"
	"  .card, #ladder, #time';"
	"if (page.scrollHeight > innerHeight || page.scrollWidth > innerWidth) bad.push('scrolls');"
	"if ($('ladder').clientHeight < 36 + 6 * ROW) bad.push('ladder ' + "
	"$('ladder').clientHeight);"
	"for (const e of document.querySelectorAll(parts)) if (!shown(e)) bad.push(e.textContent);"
	"if (story.over && ![...document.querySelectorAll('#story-answers :is(.good, .bad)')]"
	"  .some(shown)) bad.push('answers');"
	"return bad.join('|') })()";

static void set_up(void)
{
	const char *const words[] = { "console", "--host=virtual", NULL };
	char address[100];
	uint16_t port;

	rehome_set_up();
	browser_begin();
	browser_size(1366, 650); /* what a browser leaves of a 1366x768 screen */
	console = http_serve(words, &port);
	ck_assert_int_eq(sscanf(strstr(rehome_output, "http://"), "%99s", address), 1);
	browser_open(address);
	browser_shows("model.ready");
}

static void tear_down(void)
{
	browser_end();
	if (console) {
		kill(console, SIGTERM);
		waitpid(console, NULL, 0);
	}
	rehome_tear_down();
}

static void check_layout(const char *lesson, int question)
{
	const char *bad = browser_ask(layout);
	char name[100];

	ck_assert_msg(!*bad, "%s, after %d answers: %s", lesson, question, bad);
	snprintf(name, sizeof(name), "%s-%d", lesson, question);
	browser_keep(name);
}

/* Gives the first choice, or the listed order, for each question. */
static void take(const char *lesson)
{
	char script[200];

	snprintf(script, sizeof(script),
		 "(window.old = story, await tell('lesson', { name: '%s' }))", lesson);
	ck_assert_str_eq(browser_ask(script), "true");
	browser_shows("story !== old && !story.answers.length");
	browser_ask("await moveTime('1000')");
	for (int i = 0;; i++) {
		snprintf(script, sizeof(script),
			 "story.answers.length === %d && (!!story.asks || story.over)", i);
		browser_shows(script);
		if (!strcmp(browser_ask("!!story.asks?.order"), "true"))
			browser_ask(
				"story.asks.choices.forEach(() => document.activeElement.click())");
		check_layout(lesson, i);
		if (!strcmp(browser_ask("story.over"), "true"))
			break;
		browser_press("Enter");
	}
	ck_assert_str_eq(browser_ask("story.verdict"), "0");
}

START_TEST(question_cluster_and_ladder_fit_a_laptop_screen_in_every_lesson)
{
	glob_t files;

	ck_assert_int_eq(glob("sim/lessons/*.lua", 0, NULL, &files), 0);
	for (size_t i = 0; i < files.gl_pathc; i++) {
		*strrchr(files.gl_pathv[i], '.') = '\0';
		take(strrchr(files.gl_pathv[i], '/') + 1);
	}
	globfree(&files);
}
END_TEST

START_TEST(the_introduction_is_listed_first_and_keeps_its_steps_between_the_answers)
{
	browser_click("#tab-lessons");
	browser_shows("document.querySelector('#pane-lessons td')?.textContent === '0'");
	browser_click("[data-lesson]");
	browser_shows("$('story-step').textContent.startsWith('1. Nodes')");
	browser_shows("tab === 'signals'");
	browser_press("Enter");
	browser_shows("$('story-step').textContent.startsWith('2. Signals')");
	browser_reload();
	browser_shows("$('story-step').textContent.startsWith('2. Signals')");
	ck_assert_str_eq(
		browser_ask(
			"[...$('story-answers').children].map(e => e.textContent.slice(0, 10))"),
		"[\"1. Nodes, \",\"Phone 1001\"]");
}
END_TEST

START_TEST(the_header_shows_realistic_mode)
{
	browser_shows("$('where').textContent === 'virtual time'");
	browser_ask("await tell('lesson', { name: '15' })");
	browser_shows("$('where').textContent === 'virtual time, realistic mode'");
	browser_click_button("Leave");
	browser_shows("$('where').textContent === 'virtual time'");
}
END_TEST

int main(int argc, char **argv)
{
#define CASE(t) SUITE_CASE_WITH(t, set_up, tear_down)
	const struct suite_case cases[] = {
		CASE(question_cluster_and_ladder_fit_a_laptop_screen_in_every_lesson),
		CASE(the_introduction_is_listed_first_and_keeps_its_steps_between_the_answers),
		CASE(the_header_shows_realistic_mode),
	};

	return suite_main(argc, argv, "e2e/test_lesson_page", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
