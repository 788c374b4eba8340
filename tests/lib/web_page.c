#include "tests/lib/web_page.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "tests/lib/browser.h"
#include "tests/lib/rehome.h"
#include "tests/lib/suite.h"

char web_page_path[PATH_MAX + 32];

void web_page_prepare(void)
{
	browser_run("sim/verify/bench/web.js");
	browser_ask("window.saved = {}, saveAs = (name, data) => { saved[name] = data }, 0");
	browser_shows("mode !== '' && !!contents");
}

void web_page_open(const char *fragment)
{
	char *address;

	ck_assert_int_ge(asprintf(&address, "file://%s%s", web_page_path, fragment), 0);
	browser_open("about:blank");
	browser_open(address);
	free(address);
	web_page_prepare();
}

void web_page_set_up(void)
{
	rehome_set_up();
	snprintf(web_page_path, sizeof(web_page_path), "%.*sweb/index.html",
		 (int)(basename(rehome_program) - rehome_program), rehome_program);
	if (access(web_page_path, R_OK) < 0)
		suite_skip("the web page has not been built; run make web");
	setenv("REHOME_SPEECH", "", 1); /* the page has none */
	browser_begin();
	browser_size(1366, 650);
	web_page_open("");
	browser_ask("localStorage.clear()");
}

void web_page_tear_down(void)
{
	if (access(web_page_path, R_OK) == 0) {
		ck_assert_str_eq(browser_ask("performance.getEntriesByType('resource').filter(r => "
					     "!/^(blob|data):/.test(r.name)).length"),
				 "0");
		browser_ask("localStorage.clear(), sessionStorage.clear()");
		browser_end();
	}
	rehome_tear_down();
}

void web_page_define(const char *name, json_t *value)
{
	char *text = json_dumps(value, JSON_ENCODE_ANY);

	browser_askf("window.%s = %s, 0", name, text);
	free(text);
	json_decref(value);
}

void web_page_says(const char *script, const char *text)
{
	web_page_define("wanted", json_string(text));
	browser_showsf("%s.includes(wanted)", script);
}

void web_page_keep_download(const char *name)
{
	char path[PATH_MAX];
	FILE *f;

	browser_showsf("'%s' in saved", name);
	snprintf(path, sizeof(path), "base64 -d >%s/%s", rehome_place, name);
	f = popen(path, "w");
	fputs(browser_askf("btoa(Array.from(new Uint8Array(await new Blob([saved['%s']])"
			   ".arrayBuffer()), b => String.fromCharCode(b)).join(''))",
			   name),
	      f);
	ck_assert_int_eq(pclose(f), 0);
}
