/* console_page.h - the console in the browser of browser.h, and expressions for the map of any page. */
#ifndef TESTS_LIB_CONSOLE_PAGE_H
#define TESTS_LIB_CONSOLE_PAGE_H

#include <sys/types.h>

/* Selectors */
#define PROGRAM(name) "[data-program=\"" name "\"]"
#define PHONE(digit)  "[data-device=SEP00000000000" digit "]"
/* Expressions */
#define TEXT(selector) "document.querySelector('" selector "').textContent"
#define STATE(name)    "document.querySelector('" PROGRAM(name) "').dataset.state"
#define WORD(name)     "(document.querySelector('" PROGRAM(name) "').title.split('\\n')[1] || '')"
#define DEVICES(node)                                                                              \
	"document.querySelectorAll('.device:is(.in, .idle)[data-node=ccm" node "]').length"

extern pid_t console_page_pid;	 /* 0 = no console is running */
extern char console_page_root[]; /* the top directory of the sources */

/* Both start the browser, and change to the directory of rehome.h. The second also starts a cluster. */
void console_page_set_up(void);
void console_page_set_up_real(void);
void console_page_tear_down(void);

/* Runs `rehome console` with up to two arguments, and waits until its page has drawn the map.
 * After a first argument, the second is by default the topology three-nodes. */
void console_page_open(const char *first, const char *second);
/* Defines the functions of page_checks.js and map_checks.js in the current page, which may also be a report. */
void console_page_add_checks(void);
/* Opens a pane of Inspect, such as "links". */
void console_page_inspect(const char *pane);
/* Clicks an action that is behind "More" in the open menu. */
void console_page_more(const char *words);
/* Presses Tab until the element has the focus. */
void console_page_tab_to(const char *selector);

#endif
