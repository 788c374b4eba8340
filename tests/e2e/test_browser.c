/* The cases of a program that shares its browser are isolated from each other. */
#include "tests/lib/browser.h"
#include "tests/lib/console_page.h"
#include "tests/lib/suite.h"

#include <limits.h>
#include <stdio.h>

/* Cookies belong to a host, whatever its port, and all files have the same storage. */
START_TEST(a_case_finds_no_cookie_or_storage_of_the_previous_one)
{
	char path[PATH_MAX + 30];

	console_page_open("--host=virtual", "three-nodes");
	ck_assert_str_eq(browser_ask("document.cookie"), "");
	ck_assert_str_eq(browser_ask("document.cookie = 'a=1', document.cookie"), "a=1");
	snprintf(path, sizeof(path), "%s/tests/lib/page_checks.js", console_page_root);
	browser_open(path);
	ck_assert_str_eq(browser_ask("localStorage.length + sessionStorage.length"), "0");
	browser_ask("localStorage.a = sessionStorage.a = 1");
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		{ "a_case_finds_no_cookie_or_storage_of_the_previous_one",
		  a_case_finds_no_cookie_or_storage_of_the_previous_one, console_page_set_up,
		  console_page_tear_down, .loop_to = 2 },
	};

	browser_share();
	return suite_main(argc, argv, "e2e/test_browser", cases, sizeof(cases) / sizeof(cases[0]));
}
