/* browser.h - a headless Chromium for tests of pages: reports, the console.
 *
 *	browser_begin();
 *	browser_open(path);					  a file's path, or an address
 *	browser_shows("document.querySelectorAll('.row').length > 3"); waits until it is true
 *	browser_press("Tab");
 *	ck_assert_str_eq(browser_ask("document.title"), "Rehome");
 *	browser_end();
 *
 * Scripts are JavaScript expressions; an `await` may stand in them. A test fails by itself when the
 * page throws or breaks its own security policy; it is skipped if no browser is installed. Nothing outside 127/8 is
 * reached, any certificate is taken. The browser ends with the case, or with the program if it is shared.
 */
#ifndef TESTS_LIB_BROWSER_H
#define TESTS_LIB_BROWSER_H

#include <stdbool.h>

/* Call this before suite_main() to start one browser for all cases. Each case gets a new tab, without
 * cookies, cache or storage. After a case fails, each remaining case starts its own browser. */
void browser_share(void);
void browser_begin(void);
void browser_end(void);

/* Returns when the page has loaded. */
void browser_open(const char *path_or_address);
void browser_reload(void);
/* The value as text: strings as they are, all else as JSON. Valid until the next call. */
const char *browser_ask(const char *script);
/* Waits until the script's value is true; what throws is not true yet. */
void browser_shows(const char *script);
/* The same two, with a format. */
__attribute__((format(printf, 1, 2))) const char *browser_askf(const char *format, ...);
__attribute__((format(printf, 1, 2))) void browser_showsf(const char *format, ...);
/* Runs a JavaScript file in the page. Its functions last until the next page is loaded. */
void browser_run(const char *path);

/* Real keys: a character, or "Tab", "Shift+Tab", "Enter", "Escape", "Space", "ArrowDown" ... */
void browser_press(const char *key);
/* Text into what has the focus. */
void browser_type(const char *text);
/* The middle of the first element that the selector finds, as soon as it can be clicked. */
void browser_click(const char *selector);
/* From the middle of one element to just left of the middle of another, with the mouse or a finger. */
void browser_drag(const char *from, const char *to, bool by_touch);
/* Makes a double-click of it: once more at the same place, whatever is there by now. */
void browser_click_again(void);
/* The first one in sight whose words begin so. */
void browser_click_button(const char *words);

/* Seconds of a processor that the page has worked so far: the same, however much else the machine does. */
double browser_worked(void);

/* By default pages are transparent, unless REHOME_PICTURES is set, because painting them in software is
 * expensive. Layout, focus and clicks are not affected. browser_worked(), browser_picture() and
 * browser_print() turn painting on. */
void browser_paint(bool paint);
void browser_size(int width, int height);
void browser_dark(bool dark);
/* For looking at it: a PNG of what is in sight, a PDF of the page as printed. */
void browser_picture(const char *path);
/* A picture of that name in the directory REHOME_PICTURES, if there is one in the environment. */
void browser_keep(const char *name);
void browser_print(const char *path);

#endif
