/* What tests do with a page: scripts, keys, clicks and pictures. */
#include "tests/lib/browser.h"
#include "tests/lib/chromium.h"

#include <check.h>
#include <sodium.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#define GIVE_UP_S 90
#define AGAIN_MS  20 /* or sooner, if something has happened */

static struct {
	char *answer;
	char hider[24]; /* identifies the script that hides each new page; empty while painting */
} browser;

void browser_share(void)
{
	chromium_share();
}

void browser_begin(void)
{
	chromium_begin();
	browser_paint(false);
}

void browser_end(void)
{
	chromium_end();
	free(browser.answer);
	memset(&browser, 0, sizeof(browser));
}

/* ---- the page ------------------------------------------------------------------------------ */
/* Returns whether it has a value, which is in browser.answer; else that says why not. */
static bool evaluate(const char *script)
{
	char why[300] = "";
	json_t *result =
		chromium_try("Runtime.evaluate",
			     json_pack("{s:s, s:b, s:b, s:b}", "expression", script,
				       "returnByValue", 1, "awaitPromise", 1, "replMode", 1),
			     why, sizeof(why));
	const json_t *value = json_object_get(json_object_get(result, "result"), "value");
	const json_t *thrown = json_object_get(result, "exceptionDetails");

	free(browser.answer);
	if (!result)
		browser.answer = strdup(why);
	else if (thrown)
		browser.answer =
			strdup(chromium_text(json_object_get(thrown, "exception"), "description"));
	else if (json_is_string(value))
		browser.answer = strdup(json_string_value(value));
	else
		browser.answer = value ? json_dumps(value, JSON_COMPACT | JSON_ENCODE_ANY)
				       : strdup("undefined");
	json_decref(result);
	return result && !thrown;
}

const char *browser_ask(const char *script)
{
	bool ok = evaluate(script);

	ck_assert_msg(ok, "%.1000s: %.2000s", script, browser.answer);
	return browser.answer;
}

void browser_shows(const char *script)
{
	struct timespec now;
	time_t end;
	char *last;

	clock_gettime(CLOCK_MONOTONIC, &now);
	end = now.tv_sec + GIVE_UP_S;
	while (!evaluate(script) || strcmp(browser.answer, "true") != 0) {
		clock_gettime(CLOCK_MONOTONIC, &now);
		if (now.tv_sec >= end) {
			last = strdup(browser.answer);
			ck_abort_msg("not true: %s (%s); the page says:\n%.3000s", script, last,
				     browser_ask("document.body.innerText"));
		}
		/* What the page itself would wait for gets lost when it goes elsewhere. */
		chromium_wait(AGAIN_MS);
	}
}

const char *browser_askf(const char *format, ...)
{
	va_list args;
	char *script;

	va_start(args, format);
	ck_assert_int_ge(vasprintf(&script, format, args), 0);
	va_end(args);
	browser_ask(script);
	free(script);
	return browser.answer;
}

void browser_showsf(const char *format, ...)
{
	va_list args;
	char *script;

	va_start(args, format);
	ck_assert_int_ge(vasprintf(&script, format, args), 0);
	va_end(args);
	browser_shows(script);
	free(script);
}

void browser_run(const char *path)
{
	FILE *f = fopen(path, "re");
	char *script = NULL;
	size_t size = 0;
	bool ok;

	ck_assert_msg(f && getdelim(&script, &size, '\0', f) > 0, "cannot read %s", path);
	fclose(f);
	ok = evaluate(script);
	ck_assert_msg(ok, "%s: %.2000s", path, browser.answer);
	free(script);
}

/* What is asked meanwhile is answered by the page before, which is marked for that. */
static void go(const char *method, json_t *where)
{
	json_t *result;

	browser_ask("document.left = true");
	result = chromium_ask(method, where);
	ck_assert_msg(!json_object_get(result, "errorText"), "%s: %s", chromium_last_request(),
		      chromium_text(result, "errorText"));
	json_decref(result);
	browser_shows("!document.left && document.readyState === 'complete'");
}

void browser_open(const char *path_or_address)
{
	bool file = path_or_address[0] == '/';

	go("Page.navigate", json_pack("{s:s+}", "url", file ? "file://" : "", path_or_address));
}

void browser_reload(void)
{
	go("Page.reload", NULL);
}

/* ---- hands --------------------------------------------------------------------------------- */
static const struct {
	const char *name, *text;
	int code;
} keys[] = {
	{ "Delete", "", 46 },	 { "Tab", "", 9 },	 { "Enter", "\r", 13 },
	{ "Escape", "", 27 },	 { "Space", " ", 32 },	 { "PageUp", "", 33 },
	{ "PageDown", "", 34 },	 { "End", "", 35 },	 { "Home", "", 36 },
	{ "ArrowLeft", "", 37 }, { "ArrowUp", "", 38 },	 { "ArrowRight", "", 39 },
	{ "ArrowDown", "", 40 }, { "Backspace", "", 8 }, { "Delete", "", 46 },
};

static void stroke(const char *type, const char *key, const char *text, int code, int modifiers)
{
	chromium_tell("Input.dispatchKeyEvent",
		      json_pack("{s:s, s:s, s:s, s:s, s:i, s:i}", "type", type, "key", key, "code",
				key, "text", strcmp(type, "keyUp") == 0 ? "" : text,
				"windowsVirtualKeyCode", code, "modifiers", modifiers));
}

void browser_press(const char *key)
{
	bool shift = strncmp(key, "Shift+", 6) == 0;
	const char *text = key += shift ? 6 : 0;
	int code = 0;

	for (size_t i = 0; i < sizeof(keys) / sizeof(keys[0]); i++) {
		if (strcmp(keys[i].name, key) != 0)
			continue;
		text = keys[i].text;
		code = keys[i].code;
	}
	ck_assert_msg(code || strlen(key) == 1, "there is no key %s", key);
	if (strcmp(key, "Space") == 0)
		key = " ";
	stroke(text[0] ? "keyDown" : "rawKeyDown", key, text, code, shift ? 8 : 0);
	stroke("keyUp", key, "", code, shift ? 8 : 0);
}

void browser_type(const char *text)
{
	chromium_tell("Input.insertText", json_pack("{s:s}", "text", text));
}

static void press_mouse(int times)
{
	static const char *const types[] = { "mousePressed", "mouseReleased" };
	double x, y;

	ck_assert_int_eq(sscanf(browser_ask("window.middle"), "%lf %lf", &x, &y), 2);
	for (int i = 0; i < 2; i++)
		chromium_tell("Input.dispatchMouseEvent",
			      json_pack("{s:s, s:f, s:f, s:s, s:i}", "type", types[i], "x", x, "y",
					y, "button", "left", "clickCount", times));
}

/* An element, as a JavaScript expression. As a user does it waits until it is there, stands still, and has nothing over
 * it. If the page is drawn anew right then, so that the click meets something else, that is not told of it, and it is
 * done again. */
static void click(const char *element)
{
	char script[2000];

	snprintf(script, sizeof(script),
		 "await (async () => { const find = () => %s, e = find(), frame = () => new "
		 "Promise(requestAnimationFrame);"
		 "const middle = () => { const r = e.getClientRects()[0];"
		 "return [r.x + r.width / 2, r.y + r.height / 2] };"
		 "const guard = event => { if (!window.aim) return;"
		 "const there = aim(); if (!there || !there.contains(event.target)) aim = () => "
		 "null;"
		 "else if (event.type !== 'click') return; else { aim = null; return; }"
		 "event.preventDefault(); event.stopImmediatePropagation() };"
		 "if (!('aim' in window)) for (const type of ['pointerdown', 'mousedown', "
		 "'pointerup', 'mouseup', 'click']) addEventListener(type, guard, true);"
		 "e.scrollIntoView({ block: 'center' }); window.middle = middle().join(' ');"
		 "await frame(), await frame(); window.aim = find;"
		 "return !e.disabled && middle().join(' ') === window.middle && "
		 "e.contains(document.elementFromPoint(...middle())) })()",
		 element);
	do {
		browser_shows(script);
		press_mouse(1);
		/* A link may have led elsewhere, where nobody knows of it. */
	} while (evaluate("!!window.aim") && strcmp(browser.answer, "true") == 0);
}

void browser_click_again(void)
{
	press_mouse(2);
}

void browser_click(const char *selector)
{
	char element[300];

	snprintf(element, sizeof(element), "document.querySelector(`%s`)", selector);
	click(element);
}

void browser_click_button(const char *words)
{
	char element[300];

	snprintf(element, sizeof(element),
		 "[...document.querySelectorAll('button')].find(e => e.checkVisibility() && "
		 "e.textContent.startsWith(`%s`))",
		 words);
	click(element);
}

static void move_pointer(const char *selector, int stage, bool by_touch)
{
	static const char *const types[][3] = { { "mousePressed", "mouseMoved", "mouseReleased" },
						{ "touchStart", "touchMove", "touchEnd" } };
	json_t *at = json_loads(
		browser_askf("(r => ({ x: r.x + r.width / 2 - 3, y: r.y + r.height / 2 }))"
			     "(document.querySelector(`%s`).getBoundingClientRect())",
			     selector),
		0, NULL);
	json_t *event = by_touch ? json_pack("{s:[O*]}", "touchPoints", stage < 2 ? at : NULL)
				 : json_pack("{s:s, s:i, s:i}", "button", "left", "buttons", 1,
					     "clickCount", 1);

	json_object_update(event, at);
	json_object_set_new(event, "type", json_string(types[by_touch][stage]));
	chromium_tell(by_touch ? "Input.dispatchTouchEvent" : "Input.dispatchMouseEvent", event);
	json_decref(at);
}

void browser_drag(const char *from, const char *to, bool by_touch)
{
	for (int stage = 0; stage < 3; stage++)
		move_pointer(stage ? to : from, stage, by_touch);
}

/* ---- work ---------------------------------------------------------------------------------- */
double browser_worked(void)
{
	json_t *result, *metric;
	double worked = -1;
	size_t i;

	browser_paint(true);
	chromium_tell("Performance.enable", json_pack("{s:s}", "timeDomain", "threadTicks"));
	result = chromium_ask("Performance.getMetrics", NULL);
	json_array_foreach(json_object_get(result, "metrics"), i,
			   metric) if (strcmp(chromium_text(metric, "name"), "TaskDuration") == 0)
		worked = json_number_value(json_object_get(metric, "value"));
	json_decref(result);
	ck_assert_msg(worked >= 0, "Chromium does not say how much a page has worked");
	return worked;
}

/* ---- looks --------------------------------------------------------------------------------- */
/* Chromium does not rasterize a transparent page. A constructed style sheet adds nothing to the
 * DOM, and no security policy forbids it. */
void browser_paint(bool paint)
{
	static const char hide[] =
		"document.adoptedStyleSheets = [new CSSStyleSheet()], "
		"document.adoptedStyleSheets[0].replaceSync(':root { opacity: 0 }')";
	const bool painting = !browser.hider[0];

	if (paint == painting || getenv("REHOME_PICTURES"))
		return;
	if (paint) {
		chromium_tell("Page.removeScriptToEvaluateOnNewDocument",
			      json_pack("{s:s}", "identifier", browser.hider));
		browser.hider[0] = '\0';
	} else {
		json_t *added = chromium_ask("Page.addScriptToEvaluateOnNewDocument",
					     json_pack("{s:s}", "source", hide));

		snprintf(browser.hider, sizeof(browser.hider), "%s",
			 chromium_text(added, "identifier"));
		json_decref(added);
	}
	browser_ask(paint ? "void (document.adoptedStyleSheets = [])" : hide);
}

void browser_size(int width, int height)
{
	chromium_tell("Emulation.setDeviceMetricsOverride",
		      json_pack("{s:i, s:i, s:i, s:b}", "width", width, "height", height,
				"deviceScaleFactor", 1, "mobile", width < 600));
}

void browser_dark(bool dark)
{
	chromium_tell("Emulation.setEmulatedMedia",
		      json_pack("{s:[{s:s, s:s}]}", "features", "name", "prefers-color-scheme",
				"value", dark ? "dark" : "light"));
}

static void save(const char *method, json_t *params, const char *path)
{
	browser_paint(true);

	json_t *result = chromium_ask(method, params);
	const char *text = chromium_text(result, "data");
	size_t n = strlen(text);
	unsigned char *bytes = malloc(n + 1);
	FILE *f = fopen(path, "we");

	ck_assert_msg(bytes && f, "cannot write %s", path);
	ck_assert_int_eq(sodium_base642bin(bytes, n, text, n, NULL, &n, NULL,
					   sodium_base64_VARIANT_ORIGINAL),
			 0);
	fwrite(bytes, 1, n, f);
	ck_assert_int_eq(fclose(f), 0);
	free(bytes);
	json_decref(result);
}

void browser_picture(const char *path)
{
	save("Page.captureScreenshot", NULL, path);
}

void browser_keep(const char *name)
{
	const char *dir = getenv("REHOME_PICTURES");
	char path[400];

	snprintf(path, sizeof(path), "%s/%s.png", dir ? dir : "", name);
	if (dir)
		browser_picture(path);
}

void browser_print(const char *path)
{
	save("Page.printToPDF",
	     json_pack("{s:b, s:b}", "printBackground", 1, "preferCSSPageSize", 1), path);
}
