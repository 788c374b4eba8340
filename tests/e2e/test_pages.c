/* The administration pages of a real cluster, in a browser. */
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>

#include "tests/lib/browser.h"
#include "tests/lib/http.h"
#include "tests/lib/rehome.h"
#include "tests/lib/suite.h"

#define TEXT(selector) "document.querySelector('" selector "').textContent"
#define STEP(n, state) TEXT("#step" #n " .status") " === '" state "'"
#define FITS	       "document.documentElement.scrollWidth <= window.innerWidth"

static pid_t console;

static void set_up(void)
{
	rehome_set_up();
	rehome_write("lab.lua", "return { nodes = { { 'ccm1', ctimanager = false },"
				" { 'ccm2', ctimanager = false } },"
				" groups = { devices = { 'ccm1', 'ccm2' } },"
				" pools = { devices = 'devices' },"
				" phones = { { 'SEP000000000001', model = 7960, dn = '1001' } } }");
	browser_begin();
	ck_assert_msg(rehome_run("up --cluster lab %s/lab.lua", rehome_place) == 0, "%s",
		      rehome_output);
}

static void tear_down(void)
{
	browser_end();
	if (console) {
		kill(console, SIGTERM);
		waitpid(console, NULL, 0);
	}
	rehome_run("down --cluster lab");
	rehome_tear_down();
}

/* Clicks, and waits until the next page has loaded. */
static void go(const char *selector)
{
	browser_ask("window.previous = true");
	browser_click(selector);
	browser_shows("!window.previous && document.readyState === 'complete'");
}

static void type_into(const char *selector, const char *text)
{
	browser_click(selector);
	browser_type(text);
}

static void copy_after(const char *text, const char *label, char *out, size_t size)
{
	const char *start = strstr(text, label);

	ck_assert_msg(start, "%s", text);
	start += strlen(label);
	start += strspn(start, "'");
	snprintf(out, size, "%.*s", (int)strcspn(start, "'\n"), start);
}

static void open_from_console(void)
{
	const char *const words[] = { "console", "--cluster", "lab", NULL };
	char address[200];
	uint16_t port;

	console = http_serve(words, &port);
	copy_after(rehome_output, "is at ", address, sizeof(address));
	browser_open(address);
	browser_shows("!!document.querySelector('[data-program]') && " TEXT("#admin") " === ''");
	ck_assert_int_eq(rehome_run("activate ccm1 management --cluster lab"), 0);
	browser_shows(TEXT("[data-program=\"ccm1:management\"]") " === 'management'");
	browser_shows("document.querySelector('#admin a') !== null");
	browser_keep("pages-console");
	snprintf(address, sizeof(address), "%s",
		 browser_ask("document.querySelector('#admin a').href"));
	browser_open(address);
}

static void log_in(void)
{
	char user[100], password[100];

	ck_assert_int_eq(rehome_run("env --cluster lab"), 0);
	copy_after(rehome_output, "AXL_USERNAME=", user, sizeof(user));
	copy_after(rehome_output, "AXL_PASSWORD=", password, sizeof(password));
	type_into("#user", user);
	type_into("#password", password);
	go(".login button");
}

static void add_user_and_port(void)
{
	go("#step2 a");
	type_into("#f-password", "secret");
	go(".save button");
	ck_assert_str_eq(browser_ask(TEXT("#command")),
			 "rehome admin --cluster lab add applicationuser ivr --password -");
	go("#step2 a[href*='port/new']");
	type_into("#f-name", "CTIP_1");
	browser_ask("document.querySelector('#f-fkdevicepool').focus()");
	browser_press("End");
	browser_shows("document.querySelector('#f-fkdevicepool').value === 'devices'");
	go(".save button");
	browser_shows(STEP(2, "OK") " && " STEP(4, "OK") " && " STEP(5, "OK"));
}

START_TEST(chk_02_chk_03_chk_05_chk_06_chk_07_an_application_logs_in_after_a_setup_by_pages)
{
	open_from_console();
	log_in();
	browser_click("nav details:last-child summary");
	go("nav a[href$='checklist']");
	browser_click("#f-user");
	browser_shows("document.querySelector('datalist option').value === 'RehomeAdmin'");
	browser_type("ivr");
	go(".find button");
	browser_shows(TEXT("#progress") ".includes('1 of 9')");
	add_user_and_port();

	go("#step3 a");
	type_into("#f-dnorpattern", "6001");
	go(".save button");
	go("#step6 a");
	browser_click("input[type='checkbox'][value='Standard CTI Enabled']");
	go(".save button");
	browser_keep("pages-checklist");
	go("#step7 a");
	browser_click("input[name='ccm1/Cisco CTIManager']");
	browser_click("input[name='ccm2/Cisco CTIManager']");
	go(".save button");
	type_into("#ctimanagers", "ccm1,ccm2");
	go(".find button");
	browser_shows(TEXT("#progress") ".includes('8 of 9')");

	ck_assert_msg(rehome_run("start-app ivr --password secret --cluster lab") == 0, "%s",
		      rehome_output);
	rehome_until(-1, "admin checklist ivr --cluster lab", "has its provider open");
	go("#step9 a");
	browser_shows(TEXT("#progress") ".includes('9 of 9')");
	browser_size(360, 700);
	browser_shows(FITS);

	/* The status changes without a reload. */
	browser_click("nav details:nth-child(4) summary");
	go("nav a[href$='/port']");
	browser_shows(FITS " && " TEXT("[data-device]") " === 'Not registered'");
	ck_assert_msg(rehome_run("app ivr open CTIP_1 --cluster lab") == 0, "%s", rehome_output);
	browser_shows(TEXT("[data-device]") " === 'Registered with ccm1'");

	browser_ask("window.previous = true; location = '/ccmadmin/association?user=ivr'");
	browser_shows("!window.previous && document.readyState === 'complete'");
	browser_click("input[value='SEP000000000001']");
	go(".save button");
	ck_assert_str_eq(browser_ask(TEXT("#command")),
			 "rehome admin --cluster lab add controlled ivr SEP000000000001");
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE_WITH(
			chk_02_chk_03_chk_05_chk_06_chk_07_an_application_logs_in_after_a_setup_by_pages,
			set_up, tear_down),
	};

	return suite_main(argc, argv, "e2e/test_pages", cases, sizeof(cases) / sizeof(cases[0]));
}
