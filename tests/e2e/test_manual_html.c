/* The HTML manual works when it is opened as a file. */
#include <stdio.h>
#include <stdlib.h>

#include "tests/lib/browser.h"
#include "tests/lib/rehome.h"
#include "tests/lib/suite.h"

static void tear_down(void)
{
	browser_end();
	rehome_tear_down();
}

static void search(const char *words)
{
	browser_ask("document.querySelector('input').select()");
	browser_type(words);
}

START_TEST(links_search_and_pictures_work_without_a_server)
{
	char path[PATH_MAX];

	if (system("command -v mkdocs >/dev/null") != 0)
		suite_skip("MkDocs is not installed; 'scripts/setup --tests' installs it");
	setenv("D", rehome_place, 1);
	ck_assert_int_eq(system("MAKEFLAGS= make -s B=$D manual"), 0);
	ck_assert_int_eq(system("tests/lib/check-html $D/manual"), 0);

	browser_begin();
	snprintf(path, sizeof(path), "%s/manual/reference/axl.html", rehome_place);
	browser_open(path);
	browser_click("input");
	browser_type("SRST");
	browser_press("Enter");
	browser_shows("!!document.querySelector('#results li:nth-child(-n+5) "
		      "[href=\"reference/outages.html#srst\"]')");
	search("expect_preser");
	browser_shows("!!document.querySelector('#results [href^=\"guides/write-test.html\"]')");
	search("<img src=x> c:zebra^~(");
	browser_shows("document.body.innerText.includes('No section contains “<img src=x>')");
	search("tutorial audit your own cluster");
	browser_click("#results [href^=\"tutorials/audit.html\"]");
	browser_shows("document.images[0].naturalWidth > 0");
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE_WITH(links_search_and_pictures_work_without_a_server, rehome_set_up,
				tear_down),
	};

	return suite_main(argc, argv, "e2e/test_manual_html", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
