/* web_page.h - the page of `make web`, from file:// in the browser of browser.h.
 * The working directory must be the root of the source tree. */
#ifndef TESTS_LIB_WEB_PAGE_H
#define TESTS_LIB_WEB_PAGE_H

#include <jansson.h>

extern char web_page_path[];

/* Calls rehome_set_up(), and opens the page with empty storage. Skips the case if the page has not
 * been built. */
void web_page_set_up(void);
/* Also fails the case if the page has loaded anything. */
void web_page_tear_down(void);

/* Loads the page again with a fragment such as "#lesson=1", or "", and prepares it. */
void web_page_open(const char *fragment);
/* After a load: defines the functions of sim/verify/bench/web.js, sends downloads to the variable
 * `saved` by name, and waits until the page is ready. */
void web_page_prepare(void);
/* Sets a variable of the page. Takes the value. */
void web_page_define(const char *name, json_t *value);
/* Waits until the script's value includes the text. */
void web_page_says(const char *script, const char *text);
/* Writes a download to the test's directory. */
void web_page_keep_download(const char *name);

#endif
