#include "tests/lib/console_page.h"

#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "tests/lib/browser.h"
#include "tests/lib/http.h"
#include "tests/lib/rehome.h"
#include "tests/lib/suite.h"

#define TABS_MAX 200

pid_t console_page_pid;
char console_page_root[PATH_MAX];

static void begin(void)
{
	ck_assert_ptr_nonnull(getcwd(console_page_root, sizeof(console_page_root)));
	ck_assert_int_eq(chdir(rehome_place), 0);
	browser_begin();
	browser_size(1366, 650); /* what a browser leaves of a 1366x768 screen */
}

void console_page_set_up(void)
{
	rehome_set_up();
	begin();
}

void console_page_set_up_real(void)
{
	rehome_set_up_cluster();
	begin();
}

void console_page_tear_down(void)
{
	browser_end();
	if (console_page_pid) {
		kill(console_page_pid, SIGTERM);
		waitpid(console_page_pid, NULL, 0);
		console_page_pid = 0;
	}
	rehome_tear_down();
}

void console_page_open(const char *first, const char *second)
{
	const char *const words[] = { "console", first, second, NULL };
	char address[100];
	uint16_t port;

	console_page_pid = http_serve(words, &port);
	ck_assert_int_eq(sscanf(strstr(rehome_output, "http://"), "%99s", address), 1);
	browser_open(address);
	browser_shows("model.ready && !!document.querySelector('[data-program]')");
}

void console_page_add_checks(void)
{
	char path[PATH_MAX + 40];

	snprintf(path, sizeof(path), "%s/tests/lib/page_checks.js", console_page_root);
	browser_run(path);
	snprintf(path, sizeof(path), "%s/tests/lib/map_checks.js", console_page_root);
	browser_run(path);
}

void console_page_inspect(const char *pane)
{
	char tab[40];

	if (strcmp(browser_ask("$('inspector').hidden"), "true") == 0)
		browser_click("#inspect");
	snprintf(tab, sizeof(tab), "#tab-%s", pane);
	browser_click(tab);
}

void console_page_more(const char *words)
{
	browser_click("#more");
	browser_click_button(words);
}

void console_page_tab_to(const char *selector)
{
	for (int i = 0;
	     strcmp(browser_askf("document.activeElement.matches(`%s`)", selector), "true") != 0;
	     i++) {
		ck_assert_msg(i < TABS_MAX, "the Tab key does not reach %s", selector);
		browser_press("Tab");
	}
}
