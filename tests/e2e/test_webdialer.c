/* WebDialer as its users meet it: the page in a browser, and the service for programs. */
#include "tests/lib/browser.h"
#include "tests/lib/rehome.h"
#include "tests/lib/suite.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* His name is markup, and has to stay a name. */
#define ADA "<b id=evil>ada</b>"

static const char topology[] =
	"return {\n"
	"	nodes = { { \"ccm1\", webdialer = true }, \"ccm2\" },\n"
	"	groups = { devices = { \"ccm1\", \"ccm2\" } },\n"
	"	pools = { devices = \"devices\" },\n"
	"	phones = { { \"SEP000000000001\", count = 2, dn = \"1001\" },\n"
	"		{ \"SEP000000000003\", lines = { { dn = \"1003\" }, { dn = \"1004\" } } } "
	"},\n"
	"	users = { [\"" ADA "\"] = { password = \"love<lace\",\n"
	"		devices = { \"SEP000000000001\", \"SEP000000000003\" } } },\n"
	"}\n";

static char run_dir[300];
static char address[80]; /* "https://127.1.0.1:8443/webdialer/" */

/* The address is what `rehome status` says. */
static void set_up(void)
{
	const char *at;

	rehome_set_up();
	rehome_write("desk.lua", topology);
	ck_assert_msg(rehome_run("up %s/desk.lua", rehome_place) == 0, "%s", rehome_output);
	ck_assert_int_eq(rehome_run("status"), 0);
	at = strstr(rehome_output, "https://");
	ck_assert_msg(at != NULL, "%s", rehome_output);
	snprintf(address, sizeof(address), "%.*s", (int)strcspn(at, " \n"), at);
	at = strstr(rehome_output, ".0/24, ");
	ck_assert_ptr_nonnull(at);
	snprintf(run_dir, sizeof(run_dir), "%.*s", (int)strcspn(at + 7, "\n"), at + 7);
}

/* ---- people ------------------------------------------------------------------------------- */

static void set_up_browser(void)
{
	set_up();
	browser_begin();
}

static void tear_down_browser(void)
{
	browser_end();
	rehome_tear_down();
}

static void said(const char *text)
{
	char script[300];

	snprintf(script, sizeof(script),
		 "document.getElementById('said').textContent.includes('%s')", text);
	browser_shows(script);
}

static void log_in(const char *password)
{
	browser_shows("document.activeElement.id === 'login-user'");
	browser_type(ADA);
	browser_press("Tab");
	browser_type(password);
	browser_press("Enter");
}

START_TEST(app_06_a_user_logs_in_and_calls_from_his_phone_with_the_keyboard_alone)
{
	browser_size(440, 560);
	browser_open(address);
	log_in("babbage");
	said("User or password is wrong.");
	browser_keep("webdialer-login");
	browser_type("love<lace");
	browser_press("Enter");
	browser_shows("document.activeElement.id === 'number'");
	ck_assert_str_eq(browser_ask("document.getElementById('user').textContent"), ADA);
	ck_assert_str_eq(browser_ask("document.getElementById('evil')"), "null");
	browser_type("1002");
	browser_press("Enter");
	said("Calling 1002 from SEP000000000001, line 1001.");
	browser_keep("webdialer-calls");
	browser_dark(true);
	browser_keep("webdialer-dark");
	browser_size(280, 560);
	browser_keep("webdialer-narrow");
	ck_assert_str_eq(browser_ask("document.documentElement.scrollWidth <= innerWidth"), "true");
	browser_press("Tab");
	browser_press("Tab");
	browser_press("Enter");
	said("The call has ended.");
}
END_TEST

START_TEST(app_06_a_link_asks_before_it_calls_and_the_choice_of_phone_is_kept)
{
	char link[200];

	snprintf(link, sizeof(link), "%sWebdialer?destination=10%%2002", address);
	browser_open(link);
	log_in("love<lace");
	browser_shows("document.activeElement.id === 'call'");
	ck_assert_str_eq(browser_ask("document.getElementById('ask').hidden"), "false");
	browser_keep("webdialer-link");
	browser_ask(
		"(() => { const p = document.getElementById('phone'); p.selectedIndex = 1;"
		"p.dispatchEvent(new Event('change')); const l = document.getElementById('line');"
		"l.selectedIndex = 1; l.dispatchEvent(new Event('change')); return 1 })()");
	browser_open(link); /* he is still logged in */
	browser_shows("document.activeElement.id === 'call'");
	browser_press("Enter");
	said("Calling 1002 from SEP000000000003, line 1004.");
	for (int encoded = 0; encoded < 2; encoded++) {
		snprintf(link, sizeof(link), "%sWebdialer?destination=%s1408+555", address,
			 encoded ? "%2B" : "+");
		browser_open(link);
		browser_shows("document.getElementById('number').value === '+1408 555'");
	}
	browser_click("#logout");
	said("You are logged out.");
	browser_open(address);
	browser_shows("document.activeElement.id === 'login-user'");
}
END_TEST

START_TEST(app_06_a_form_of_another_site_asks_before_it_calls)
{
	char form[300], path[300];

	snprintf(form, sizeof(form),
		 "<form action='%sWebdialer' method='post'><input name='destination' value='1002'>"
		 "<button id='post'>Call</button></form>",
		 address);
	rehome_write("form.html", form);
	snprintf(path, sizeof(path), "%s/form.html", rehome_place);
	browser_open(address);
	log_in("love<lace");
	browser_shows("document.activeElement.id === 'number'");
	browser_open(path);
	browser_click("#post");
	browser_shows("document.activeElement.id === 'call'");
	ck_assert_str_eq(browser_ask("document.getElementById('ask').hidden"), "false");
	browser_keep("webdialer-form");
	browser_press("Enter");
	said("Calling 1002 from SEP000000000001, line 1001.");
}
END_TEST

/* ---- programs ------------------------------------------------------------------------------- */

/* The example of the documentation, as whoever copies it runs it: its client is made from the WSDL that
 * the service gives, and trusts the certificate that lies in the run's directory. */
static void run_client(const char *words)
{
	char command[1000];
	FILE *f;

	snprintf(command, sizeof(command),
		 "/usr/bin/python3 docs/examples/click-to-dial.py %s %s/ccm1:webdialer.pem %s 2>&1",
		 address, run_dir, words);
	f = popen(command, "re");
	ck_assert_ptr_nonnull(f);
	rehome_output[fread(rehome_output, 1, REHOME_OUTPUT - 1, f)] = '\0';
	pclose(f);
}

START_TEST(app_06_a_client_made_from_the_wsdl_makes_and_ends_a_call)
{
	char search[400];

	run_client("'" ADA "' 'love<lace' 1002");
	rehome_says("has SEP000000000001 with line 1001, primary line 1001\n0: Calling 1002 from "
		    "SEP000000000001, line 1001.\n0: The call has ended.\n");
	run_client("'" ADA "' babbage 1002");
	rehome_says("2: User or password is wrong.\n");
	snprintf(search, sizeof(search), "! grep -rl 'love<lace' %s", run_dir);
	ck_assert_msg(system(search) == 0, "a password is in a file of the run");
}
END_TEST

START_TEST(mgr_10_app_06_it_is_activated_on_a_node_like_ctimanager)
{
	ck_assert_int_eq(rehome_run("activate ccm2 webdialer"), 0);
	ck_assert_int_eq(rehome_run("status"), 0);
	rehome_says(".0.2:8443/webdialer/");
	ck_assert_int_eq(rehome_run("deactivate ccm1 webdialer"), 0);
	ck_assert_int_eq(rehome_run("status"), 0);
	ck_assert(!rehome_said(".0.1:8443/webdialer/"));
	rehome_says("not activated");
	ck_assert_int_eq(rehome_run("kill ccm2"), 0);
	ck_assert_int_eq(rehome_programs("webdialer"), 0);
	ck_assert_int_eq(rehome_run("start ccm2"), 0);
	ck_assert_int_eq(rehome_programs("webdialer"), 1);
}
END_TEST

#define PAGE(t) SUITE_CASE_WITH(t, set_up_browser, tear_down_browser)
#define CASE(t) SUITE_CASE_WITH(t, set_up, rehome_tear_down)

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		PAGE(app_06_a_user_logs_in_and_calls_from_his_phone_with_the_keyboard_alone),
		PAGE(app_06_a_link_asks_before_it_calls_and_the_choice_of_phone_is_kept),
		PAGE(app_06_a_form_of_another_site_asks_before_it_calls),
		CASE(app_06_a_client_made_from_the_wsdl_makes_and_ends_a_call),
		CASE(mgr_10_app_06_it_is_activated_on_a_node_like_ctimanager),
	};

	return suite_main(argc, argv, "e2e/test_webdialer", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
