/* The script of the administration pages, in a browser. */
#include <stdio.h>
#include <string.h>

#include "tests/lib/browser.h"
#include "tests/lib/rehome.h"
#include "tests/lib/suite.h"

#define STATUS "document.querySelector('[data-device=SEP000000000001]').textContent"

static char url[200], password[200];

static void read_variable(const char *assignment, char *value, size_t size)
{
	const char *at = strstr(rehome_output, assignment);

	ck_assert_msg(at != NULL, "%s", rehome_output);
	at += strlen(assignment);
	snprintf(value, size, "%.*s", (int)strcspn(at, "\n"), at);
}

static void set_up(void)
{
	char address[64];

	rehome_set_up();
	ck_assert_msg(rehome_run("up --nodes 2 --management") == 0, "%s", rehome_output);
	ck_assert_int_eq(rehome_run("env ccm1"), 0);
	read_variable("CUCM_ADDRESS=", address, sizeof(address));
	read_variable("AXL_PASSWORD=", password, sizeof(password));
	snprintf(url, sizeof(url), "https://%s:8443/ccmadmin/phone", address);
	browser_begin();
}

static void tear_down(void)
{
	browser_end();
	rehome_tear_down();
}

static void log_in(void)
{
	browser_shows("document.activeElement.id === 'user'");
	browser_type("RehomeAdmin");
	browser_press("Tab");
	browser_type(password);
	browser_press("Enter");
	browser_shows(STATUS ".startsWith('Registered with')");
	browser_shows("document.readyState === 'complete'"); /* a frozen node sends no script */
}

START_TEST(a_page_reports_a_frozen_node_and_an_ended_session)
{
	browser_open(url);
	log_in();
	ck_assert_msg(rehome_run("freeze ccm1:management") == 0, "%s", rehome_output);
	browser_shows(STATUS " === 'Status unavailable'");
	ck_assert_str_eq(browser_ask("document.getElementById('session-ended')"), "null");
	ck_assert_msg(rehome_run("kill ccm1:management") == 0, "%s", rehome_output);
	ck_assert_msg(rehome_run("start ccm1:management") == 0, "%s", rehome_output);
	browser_shows("document.querySelector('#session-ended a').textContent === 'Log in again'");
	browser_keep("pages-session-ended");
	browser_click("#session-ended a");
	log_in();
	ck_assert_str_eq(browser_ask("location.href"), url);
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE_WITH(a_page_reports_a_frozen_node_and_an_ended_session, set_up,
				tear_down),
	};

	return suite_main(argc, argv, "e2e/test_pages_browser", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
