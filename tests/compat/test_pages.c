/* The links, storage and lessons of the releases work in today's pages. */
#include <stdio.h>

#include "tests/lib/browser.h"
#include "tests/lib/console_page.h"
#include "tests/lib/released.h"
#include "tests/lib/suite.h"
#include "tests/lib/web_page.h"

/* Whether the scenario still passes is no property of the stored files. */
#define HAS_RUN "/^(Passed|Failed)$/.test($('verdict').textContent)"
#define STORAGE "page/storage.json"

static const char *released_path(int release, const char *name)
{
	static char path[PATH_MAX + 100];

	snprintf(path, sizeof(path), "%s%stests/compat/%s/%s", console_page_root,
		 *console_page_root ? "/" : "", released_commits[release], name);
	return path;
}

static void define_file(const char *variable, const char *path)
{
	json_t *value = json_load_file(path, 0, NULL);

	ck_assert_ptr_nonnull(value);
	web_page_define(variable, value);
}

/* Opens the page with the localStorage of that file, which the variable `released` also has. */
static void open_with_storage(int release, const char *file, const char *fragment)
{
	define_file("released", released_path(release, file));
	browser_ask("localStorage.clear(), Object.assign(localStorage, released), 0");
	web_page_open(fragment);
	define_file("released", released_path(release, file));
}

static const char *read_link(int release, const char *file)
{
	static char link[2000];
	FILE *f = fopen(released_path(release, file), "re");

	ck_assert(f && fscanf(f, "%1999s", link) == 1);
	fclose(f);
	return link;
}

/* Loads the page again in the released tab. The variable `session` has that tab's storage. */
static void open_with_session(int release)
{
	char path[PATH_MAX];

	snprintf(path, sizeof(path), "%s/session.json", rehome_place);
	released_sh("xz -dc %s >%s", released_path(release, "page/session.json.xz"), path);
	define_file("session", path);
	browser_ask("Object.assign(sessionStorage, session), 0");
	open_with_storage(release, STORAGE, "");
	define_file("session", path);
}

/* The other keys only say what is open. */
static void has_kept_the_files_and_scores(void)
{
	ck_assert_str_eq(browser_ask("Object.keys(released).filter(key =>"
				     " !/^rehome\\/(mode|open|design)$/.test(key)"
				     " && localStorage[key] !== released[key])"),
			 "[]");
}

/* The link has its own lab.lua, which differs from the stored file of that name. */
START_TEST(a_link_opens_its_files_at_its_moment)
{
	open_with_storage(_i, STORAGE, read_link(_i, "page/link.txt"));
	browser_shows(HAS_RUN);
	web_page_says("writing.editor.getValue()", "c:phone('1002'):wait_for_node 'ccm1'");
	web_page_says("writing.ran.get('lab.lua')", "office = { 'ccm1', 'ccm2' }");
	browser_shows("player.t === 12345");
	has_kept_the_files_and_scores();
}
END_TEST

START_TEST(links_from_play_design_and_a_lesson_open_there)
{
	open_with_storage(_i, STORAGE, read_link(_i, "page/play-link.txt"));
	browser_shows("mode === 'play' && playing.started && film.marks.some(mark => mark.fault)");
	web_page_says("playing.files.get('actions.lua')", "c:kill(\"ccm2:callmanager\")");
	browser_shows("listCalls(film).length > 0 && Math.abs(player.t - "
		      "new URLSearchParams(location.hash.slice(1)).get('t')) < 0.01");

	browser_askf("location.hash = '%s'", read_link(_i, "page/design-link.txt"));
	browser_shows("designIsCurrent() && film.named.node.has('ccm4') && !design.saved");
	browser_shows("design.text === released['rehome/file/my-company.lua']");

	browser_askf("location.hash = '%s'", read_link(_i, "page/lesson-link.txt"));
	browser_shows("story.lesson === '07-the-application-dies' && telling.begun");
	has_kept_the_files_and_scores();
}
END_TEST

/* outage.lua came from the link, and keeps that link's lab.lua. */
static void opens_and_runs_the_files(void)
{
	browser_click("#mode-write");
	browser_shows(HAS_RUN);
	browser_shows("writing.editor.getValue() === released['rehome/file/outage.lua']");
	web_page_says("writing.ran.get('lab.lua')", "office = { 'ccm1', 'ccm2' }");
	browser_ask("[...$('files').options].find(o => o.text === 'mine.lua').selected = true, "
		    "$('files').dispatchEvent(new Event('change'))");
	browser_shows("writing.ran.has('mine.lua') && " HAS_RUN);
	browser_shows("writing.editor.getValue() === released['rehome/file/mine.lua']");
	browser_shows("writing.ran.get('lab.lua') === released['rehome/file/lab.lua']");
}

static void opens_and_lists_the_design(void)
{
	browser_click("#mode-design");
	browser_shows("designIsCurrent() && film.named.node.has('ccm4') && design.saved");
	browser_shows("design.text === released['rehome/file/my-company.lua']");
	browser_click("#new-design");
	web_page_says("$('menu').textContent", "my-company.lua");
}

static void shows_and_downloads_the_scores(int release)
{
	browser_shows("$('pane-lessons').textContent.includes(`Done: ${Object.keys(released)"
		      ".filter(key => key.includes('/score/')).length} of`)");
	browser_click_button("Download your scores");
	web_page_keep_download("rehome-scores.csv");
	rehome_write("compare.py",
		     "import csv, sys\n"
		     "old, new = (list(csv.reader(open(p, encoding='utf-8-sig')))\n"
		     "            for p in sys.argv[1:])\n"
		     "assert new[0][:len(old[0])] == old[0], new[0]\n"
		     "old, new = ({(r[0], r[1], r[3]) for r in rows} for rows in (old, new))\n"
		     "assert old <= new, old - new\n");
	released_sh("python3 -S %s/compare.py %s %s/rehome-scores.csv", rehome_place,
		    released_path(release, "page/rehome-scores.csv"), rehome_place);
}

START_TEST(stored_scores_files_and_designs_open)
{
	open_with_storage(_i, STORAGE, "");
	shows_and_downloads_the_scores(_i);
	opens_and_runs_the_files();
	if (_i >= RELEASE_0_5_0)
		opens_and_lists_the_design();
	has_kept_the_files_and_scores();
}
END_TEST

/* The changes are counted from today's starting design, so they also show that it is the same. */
START_TEST(a_stored_exercise_continues_with_its_changes)
{
	open_with_storage(_i, "page/exercise.json", "");
	browser_shows("designIsCurrent() && design.exercise.name === 'design-branch'");
	browser_shows("design.text === released['rehome/exercise/design-branch']");
	web_page_says("$('exercise').textContent", "3 of at most");
	has_kept_the_files_and_scores();
}
END_TEST

START_TEST(a_reloaded_tab_keeps_its_lesson_and_its_import)
{
	open_with_session(_i);
	browser_shows("story.lesson === '07-the-application-dies' && telling.begun");
	browser_shows("telling.at === JSON.parse(session['rehome/lesson']).at");
	web_page_says("story.answers[0].given", "1008");

	/* The changes are the difference between the stored text and the stored database. */
	browser_click("#mode-design");
	browser_shows("isImported() && designIsCurrent() && film.named.pool.has('NY')");
	browser_shows("['name', 'text', 'about'].every(key => "
		      "design[key] === JSON.parse(session['rehome/import'])[key])");
	browser_click("#download");
	browser_click("#download-changes");
	web_page_keep_download("changes.txt");
	released_sh("changes() { grep -E '^(add|change|rename|remove) | = ' \"$1\"; }; "
		    "changes %s >%s/released; cd %s; changes changes.txt | diff released -",
		    released_path(_i, "page/changes.txt"), rehome_place, rehome_place);
}
END_TEST

START_TEST(a_lesson_points_at_its_words_on_the_map)
{
	static const char *const pointers[][2] = {
		{ "Where does the phone register?", "on ccm2" },
		{ "Does somebody have to reset it?", "to ccm2" },
		{ "In which order does this happen?", "down" },
		{ "The phone is registered", "1001.*on ccm3" },
	};

	console_page_open("--play", released_path(_i, "lesson.lua"));
	browser_run(released_path(_i, "../lesson_map.js"));
	define_file("grades", released_path(_i, "grades.json"));
	browser_shows("!!takeTurn(grades.answers)");
	for (size_t i = 0; i < sizeof(pointers) / sizeof(pointers[0]); i++)
		ck_assert_msg(*browser_askf("/%s/.test(pointedAt['%s'])", pointers[i][1],
					    pointers[i][0]) == 't',
			      "the map does not show the answer to '%s'", pointers[i][0]);
}
END_TEST

#define CASE(t, page, first, last)                                                                 \
	{                                                                                          \
		.name = #t, .test = (t), .setup = page##_set_up, .teardown = page##_tear_down,     \
		.loop_from = (first), .loop_to = (last) + 1                                        \
	}

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		CASE(a_link_opens_its_files_at_its_moment, web_page, RELEASE_0_4_0, RELEASE_0_4_0),
		CASE(links_from_play_design_and_a_lesson_open_there, web_page, RELEASE_0_5_0,
		     RELEASE_LAST),
		CASE(stored_scores_files_and_designs_open, web_page, RELEASE_0_4_0, RELEASE_LAST),
		CASE(a_stored_exercise_continues_with_its_changes, web_page, RELEASE_0_5_0,
		     RELEASE_LAST),
		CASE(a_reloaded_tab_keeps_its_lesson_and_its_import, web_page, RELEASE_0_5_0,
		     RELEASE_LAST),
		CASE(a_lesson_points_at_its_words_on_the_map, console_page, RELEASE_0_4_0,
		     RELEASE_LAST),
	};

	browser_share();
	return suite_main(argc, argv, "compat/test_pages", cases, sizeof(cases) / sizeof(cases[0]));
}
