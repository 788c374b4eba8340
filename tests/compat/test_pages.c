/* The links, storage and lessons of the releases work in today's pages. */
#include <stdio.h>

#include "tests/lib/browser.h"
#include "tests/lib/console_page.h"
#include "tests/lib/released.h"
#include "tests/lib/suite.h"
#include "tests/lib/web_page.h"

#define RESULT "$('result').textContent"

static const char *released_path(int release, const char *name)
{
	static char path[PATH_MAX + 100];

	snprintf(path, sizeof(path), "%s%stests/compat/%s/%s", console_page_root,
		 *console_page_root ? "/" : "", released_commits[release], name);
	return path;
}

static void define_file(const char *variable, int release, const char *name)
{
	json_t *value = json_load_file(released_path(release, name), 0, NULL);

	ck_assert_ptr_nonnull(value);
	web_page_define(variable, value);
}

static void open_with_storage(int release, const char *fragment)
{
	define_file("released", release, "page/storage.json");
	browser_ask("localStorage.clear(), Object.assign(localStorage, released), 0");
	web_page_open(fragment);
	define_file("released", release, "page/storage.json");
}

static void has_kept_the_files_and_scores(void)
{
	ck_assert_str_eq(
		browser_ask("Object.keys(released).filter(key => !/\\/(mode|open)$/.test(key)"
			    " && localStorage[key] !== released[key])"),
		"[]");
}

/* The link has its own lab.lua. With the stored file of that name, the scenario would fail. */
START_TEST(a_link_opens_its_files_at_its_moment)
{
	FILE *f = fopen(released_path(_i, "page/link.txt"), "re");
	char link[1000];

	ck_assert(f && fscanf(f, "%999s", link) == 1);
	fclose(f);
	open_with_storage(_i, link);
	web_page_says(RESULT, "Passed: 2 checks");
	web_page_says("writing.editor.getValue()", "c:phone('1002'):wait_for_node 'ccm1'");
	browser_shows("player.t === 12345");
	has_kept_the_files_and_scores();
}
END_TEST

/* outage.lua came from the link, and keeps that link's lab.lua. */
START_TEST(stored_files_open_and_run)
{
	open_with_storage(_i, "");
	browser_click("#mode-write");
	web_page_says(RESULT, "Passed: 3 checks");
	browser_shows("writing.editor.getValue() === released['rehome/file/outage.lua']");
	browser_ask("[...$('files').options].find(o => o.text === 'mine.lua').selected = true, "
		    "$('files').dispatchEvent(new Event('change'))");
	web_page_says(RESULT, "Passed: 1 check");
	browser_shows("writing.editor.getValue() === released['rehome/file/mine.lua']");
	has_kept_the_files_and_scores();
}
END_TEST

START_TEST(stored_scores_are_shown_and_downloaded)
{
	open_with_storage(_i, "");
	web_page_says("$('pane-lessons').textContent", "Done: 3 of");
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
		    released_path(_i, "page/rehome-scores.csv"), rehome_place);
	has_kept_the_files_and_scores();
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
	define_file("grades", _i, "grades.json");
	browser_shows("!!takeTurn(grades.answers)");
	for (size_t i = 0; i < sizeof(pointers) / sizeof(pointers[0]); i++)
		ck_assert_msg(*browser_askf("/%s/.test(pointedAt['%s'])", pointers[i][1],
					    pointers[i][0]) == 't',
			      "the map does not show the answer to '%s'", pointers[i][0]);
}
END_TEST

#define CASE(t, page)                                                                              \
	{                                                                                          \
		.name = #t, .test = (t), .setup = page##_set_up, .teardown = page##_tear_down,     \
		.loop_from = RELEASE_0_4_0, .loop_to = RELEASES                                    \
	}

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		CASE(a_link_opens_its_files_at_its_moment, web_page),
		CASE(stored_files_open_and_run, web_page),
		CASE(stored_scores_are_shown_and_downloaded, web_page),
		CASE(a_lesson_points_at_its_words_on_the_map, console_page),
	};

	browser_share();
	return suite_main(argc, argv, "compat/test_pages", cases, sizeof(cases) / sizeof(cases[0]));
}
