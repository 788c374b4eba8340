/* Chromium's own debugging protocol over a pair of pipes: JSON messages that end with a NUL. */
#include "tests/lib/browser.h"
#include "tests/lib/suite.h"

#include <check.h>
#include <fcntl.h>
#include <ftw.h>
#include <jansson.h>
#include <poll.h>
#include <signal.h>
#include <sodium.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#define SILENCE_MS 180000 /* longer than any answer takes, also on a machine under load */
#define GIVE_UP_S  90
#define AGAIN_MS   20 /* or sooner, if something has happened */

#define ORIGINS_MAX 8

struct chromium {
	pid_t pid;
	int to, from;
	char home[40];
};

/* The browser of browser_share(), in memory that the runner shares with its cases. */
static struct shared_browser {
	struct chromium process;
	pid_t runner;
	bool dirty; /* a case is using it, or did not leave it in a known state */
	char origins[ORIGINS_MAX][80]; /* that the last case visited */
	size_t origins_n;	       /* may exceed ORIGINS_MAX */
} * shared;

static struct {
	struct chromium process;
	bool borrowed; /* the process is the shared one */
	char *got;     /* what has come and is not read yet */
	size_t got_n, got_size;
	json_int_t asked;
	char asking[300]; /* the last question, for who gets no answer */
	char target[64], session[64];
	char *answer;
	char hider[24]; /* identifies the script that hides each new page; empty while painting */
} browser;

/* The installed browser, or NULL. */
static const char *find_program(void)
{
	/* The first is Chromium without what a window needs; it starts in a third of the time. */
	static const char *const names[] = { "chromium-headless-shell", "chromium",
					     "google-chrome" };
	char command[80];

	for (size_t i = 0; i < sizeof(names) / sizeof(names[0]); i++) {
		snprintf(command, sizeof(command), "command -v %s >/dev/null", names[i]);
		if (system(command) == 0)
			return names[i];
	}
	/* On Ubuntu this is a placeholder that fails unless the snap is installed. */
	return system("chromium-browser --version >/dev/null 2>&1") == 0 ? "chromium-browser"
									 : NULL;
}

static void start(const char *program, const char *directory, int in, int out)
{
	char home[80];
	/* The sandbox needs rights that containers rarely give; the pages are our own. */
	const char *argv[] = {
		"chromium", home, "--headless", "--remote-debugging-pipe", "--no-sandbox",
		"--disable-gpu", "--disable-dev-shm-usage", "--disable-background-networking",
		"--disable-component-update", "--disable-extensions", "--disable-sync",
		"--no-first-run", "--no-default-browser-check", "--ignore-certificate-errors",
		"--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.*, EXCLUDE localhost",
		/* Without a GPU, an animation costs a software-rendered frame 60 times a second. */
		"--force-prefers-reduced-motion", "--no-zygote",
		/* No page uses WebGL, whose software implementation is slow to start. */
		"--disable-software-rasterizer", "--use-gl=disabled",
		/* One process starts faster than five. Only the headless shell works that way. */
		strstr(program, "headless-shell") ? "--single-process" : NULL, NULL
	};
	int null = open("/dev/null", O_RDWR);

	snprintf(home, sizeof(home), "--user-data-dir=%s", directory);
	setenv("HOME", directory, 1);
	prctl(PR_SET_PDEATHSIG, SIGKILL);
	for (int i = 0; i < 3; i++)
		dup2(null, i);
	/* 3 and 4 are what it listens and speaks on; `in` and `out` are above them. */
	if (dup2(in, 3) < 0 || dup2(out, 4) < 0)
		_exit(126);
	execvp(program, (char *const *)(uintptr_t)argv);
	_exit(127);
}

static void complain_of_end(void)
{
	int status = 0;

	waitpid(browser.process.pid, &status, 0);
	browser.process.pid = 0;
	ck_abort_msg("Chromium ended, status %d", status);
}

/* ---- messages ------------------------------------------------------------------------------ */
static void say(json_t *message)
{
	char *text = json_dumps(message, JSON_COMPACT);
	size_t n = strlen(text) + 1;

	snprintf(browser.asking, sizeof(browser.asking), "%s", text);
	for (size_t at = 0; at < n;) {
		ssize_t wrote = write(browser.process.to, text + at, n - at);

		if (wrote <= 0)
			complain_of_end();
		at += (size_t)wrote;
	}
	free(text);
	json_decref(message);
}

static json_t *hear(void)
{
	size_t searched = 0;
	char *end;

	while (!(end = browser.got ? memchr(browser.got + searched, '\0', browser.got_n - searched)
				   : NULL)) {
		struct pollfd p = { .fd = browser.process.from, .events = POLLIN };
		ssize_t n;

		searched = browser.got_n;
		if (browser.got_size - browser.got_n < 65536) {
			browser.got_size = browser.got_size * 2 + 131072;
			browser.got = realloc(browser.got, browser.got_size);
			ck_assert_ptr_nonnull(browser.got);
		}
		ck_assert_msg(poll(&p, 1, SILENCE_MS) > 0,
			      "Chromium says nothing any more; the last question was %s",
			      browser.asking);
		n = read(browser.process.from, browser.got + browser.got_n,
			 browser.got_size - browser.got_n);
		if (n <= 0)
			complain_of_end();
		browser.got_n += (size_t)n;
	}
	json_error_t error;
	json_t *message = json_loads(browser.got, JSON_ALLOW_NUL, &error);

	ck_assert_msg(message != NULL, "Chromium says %s: %.300s", error.text, browser.got);
	browser.got_n -= (size_t)(end + 1 - browser.got);
	memmove(browser.got, end + 1, browser.got_n);
	return message;
}

static const char *text_of(const json_t *o, const char *key)
{
	const char *text = json_string_value(json_object_get(o, key));

	return text ? text : "";
}

static void remember_origin(const char *origin)
{
	if (strncmp(origin, "http", 4) != 0 && strncmp(origin, "file", 4) != 0)
		return;
	for (size_t i = 0; i < shared->origins_n && i < ORIGINS_MAX; i++)
		if (strcmp(shared->origins[i], origin) == 0)
			return;
	if (shared->origins_n < ORIGINS_MAX)
		snprintf(shared->origins[shared->origins_n], sizeof(shared->origins[0]), "%s",
			 origin);
	shared->origins_n++;
}

static void on_event(const json_t *event)
{
	const char *method = text_of(event, "method");
	const json_t *params = json_object_get(event, "params");

	if (browser.borrowed && strcmp(method, "Page.frameNavigated") == 0)
		remember_origin(text_of(json_object_get(params, "frame"), "securityOrigin"));
	/* The page of a finished case is no longer checked. */
	if (strcmp(text_of(event, "sessionId"), browser.session) != 0)
		return;
	if (strcmp(method, "Runtime.exceptionThrown") == 0) {
		const json_t *details = json_object_get(params, "exceptionDetails");

		ck_abort_msg("the page throws: %s",
			     text_of(json_object_get(details, "exception"), "description"));
	}
	if (strcmp(method, "Log.entryAdded") == 0) {
		const json_t *entry = json_object_get(params, "entry");

		/* What a server answers is for the test to judge. */
		ck_assert_msg(strcmp(text_of(entry, "level"), "error") != 0 ||
				      strcmp(text_of(entry, "source"), "network") == 0,
			      "the page is wrong: %s", text_of(entry, "text"));
	}
}

/* Takes params; returns the result, or NULL if it is an error, which is in *why then. */
static json_t *try(const char *method, json_t *params, char *why, size_t why_size)
{
	json_t *message = json_pack("{s:I, s:s, s:o}", "id", ++browser.asked, "method", method,
				    "params", params ? params : json_object());
	json_t *result;

	if (browser.session[0])
		json_object_set_new(message, "sessionId", json_string(browser.session));
	say(message);
	for (;;) {
		message = hear();
		if (json_integer_value(json_object_get(message, "id")) == browser.asked)
			break;
		on_event(message);
		json_decref(message);
	}
	result = json_incref(json_object_get(message, "result"));
	if (!result)
		snprintf(why, why_size, "%s",
			 text_of(json_object_get(message, "error"), "message"));
	json_decref(message);
	return result;
}

static json_t *ask(const char *method, json_t *params)
{
	char why[300];
	json_t *result = try(method, params, why, sizeof(why));

	ck_assert_msg(result != NULL, "%s: %s", method, why);
	return result;
}

static void tell(const char *method, json_t *params)
{
	json_decref(ask(method, params));
}

/* ---- life ---------------------------------------------------------------------------------- */
static void launch(struct chromium *c, const char *program, bool own_group)
{
	int in[2], out[2];

	snprintf(c->home, sizeof(c->home), "/tmp/rehome-browser-XXXXXX");
	ck_assert_ptr_nonnull(mkdtemp(c->home));
	/* Out of the way of the two numbers that it wants. */
	ck_assert_int_eq(pipe2(in, O_CLOEXEC), 0);
	ck_assert_int_eq(pipe2(out, O_CLOEXEC), 0);
	c->to = fcntl(in[1], F_DUPFD_CLOEXEC, 10);
	c->from = fcntl(out[0], F_DUPFD_CLOEXEC, 10);
	int its_in = fcntl(in[0], F_DUPFD_CLOEXEC, 10);
	int its_out = fcntl(out[1], F_DUPFD_CLOEXEC, 10);

	for (int i = 0; i < 2; i++) {
		close(in[i]);
		close(out[i]);
	}
	pid_t pid = fork();

	if (pid == 0) {
		if (own_group)
			setpgid(0, 0);
		start(program, c->home, its_in, its_out);
	}
	ck_assert_int_gt(pid, 0);
	c->pid = pid;
	close(its_in);
	close(its_out);
}

static int remove_one(const char *path, const struct stat *st, int kind, struct FTW *ftw)
{
	(void)st;
	(void)kind;
	(void)ftw;
	return remove(path);
}

/* The response to the request may get lost, because Chromium exits at once. */
static void shut_down(const struct chromium *c)
{
	static const char request[] = "{\"id\":0,\"method\":\"Browser.close\"}";
	char rest[4096];

	signal(SIGPIPE, SIG_IGN);
	if (c->pid > 0) {
		if (write(c->to, request, sizeof(request)) > 0)
			while (read(c->from, rest, sizeof(rest)) > 0)
				;
		waitpid(c->pid, NULL, 0);
	}
	close(c->to);
	close(c->from);
	nftw(c->home, remove_one, 16, FTW_DEPTH | FTW_PHYS);
}

/* After a failed case, its page may be in an endless loop and a message may be half read. The signal
 * goes to the process group because the program can be a wrapper script. */
static void kill_shared_if_dirty(void)
{
	if (shared->dirty)
		kill(-shared->process.pid, SIGKILL);
}

/* The cases inherit this exit handler. If the runner is killed, Chromium exits when its pipe closes. */
static void stop_shared(void)
{
	if (getpid() != shared->runner)
		return;
	kill_shared_if_dirty();
	shut_down(&shared->process);
}

static void start_shared(void)
{
	const char *program = find_program();
	struct shared_browser *memory;

	if (!program)
		return;
	memory = mmap(NULL, sizeof(*memory), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1,
		      0);
	ck_assert(memory != MAP_FAILED);
	memory->runner = getpid();
	launch(&memory->process, program, true);
	shared = memory;
	ck_assert_int_eq(atexit(stop_shared), 0);
}

void browser_share(void)
{
	suite_once(start_shared);
}

static bool borrow(void)
{
	if (!shared)
		return false;
	kill_shared_if_dirty();
	if (shared->dirty)
		return false;
	shared->dirty = true;
	browser.process = shared->process;
	return true;
}

/* A browser context for each case would be simpler, but crashes Chromium with --single-process. */
static void clear_site_data(void)
{
	if (!shared->origins_n)
		return;
	tell("Network.clearBrowserCookies", NULL);
	tell("Network.clearBrowserCache", NULL);
	while (shared->origins_n)
		tell("Storage.clearDataForOrigin",
		     json_pack("{s:s, s:s}", "origin", shared->origins[--shared->origins_n],
			       "storageTypes", "all"));
}

/* Closes the tab, and stops reading at the end of a message, where the next case will continue. */
static void give_back(void)
{
	bool closed = false;

	browser.session[0] = '\0';
	say(json_pack("{s:I, s:s, s:{s:s}}", "id", ++browser.asked, "method", "Target.closeTarget",
		      "params", "targetId", browser.target));
	for (bool answered = false; !answered || !closed || browser.got_n;) {
		json_t *message = hear();

		answered |= json_integer_value(json_object_get(message, "id")) == browser.asked;
		closed |= strcmp(text_of(message, "method"), "Target.detachedFromTarget") == 0;
		on_event(message);
		json_decref(message);
	}
	shared->dirty = shared->origins_n > ORIGINS_MAX;
}

void browser_begin(void)
{
	json_t *result;

	browser.borrowed = borrow();
	if (!browser.borrowed) {
		const char *program = find_program();

		if (!program)
			suite_skip("page tests need Chromium or Google Chrome");
		launch(&browser.process, program, false);
	}
	signal(SIGPIPE, SIG_IGN);
	browser.session[0] = '\0';
	result = ask("Target.createTarget", json_pack("{s:s}", "url", "about:blank"));
	snprintf(browser.target, sizeof(browser.target), "%s", text_of(result, "targetId"));
	json_decref(result);
	result = ask("Target.attachToTarget",
		     json_pack("{s:s, s:b}", "targetId", browser.target, "flatten", 1));
	snprintf(browser.session, sizeof(browser.session), "%s", text_of(result, "sessionId"));
	json_decref(result);
	if (browser.borrowed)
		clear_site_data();
	tell("Page.enable", NULL);
	tell("Runtime.enable", NULL);
	tell("Log.enable", NULL);
	browser_paint(false);
}

void browser_end(void)
{
	if (!browser.process.home[0])
		return;
	if (!browser.borrowed)
		shut_down(&browser.process);
	else if (browser.process.pid > 0)
		give_back();
	free(browser.got);
	free(browser.answer);
	memset(&browser, 0, sizeof(browser));
}

/* ---- the page ------------------------------------------------------------------------------ */
/* Returns whether it has a value, which is in browser.answer; else that says why not. */
static bool evaluate(const char *script)
{
	char why[300] = "";
	json_t *result = try("Runtime.evaluate",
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
			strdup(text_of(json_object_get(thrown, "exception"), "description"));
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
		poll(&(struct pollfd){ .fd = browser.process.from, .events = POLLIN }, 1, AGAIN_MS);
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
	result = ask(method, where);
	ck_assert_msg(!json_object_get(result, "errorText"), "%s: %s", browser.asking,
		      text_of(result, "errorText"));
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
	{ "Tab", "", 9 },	{ "Enter", "\r", 13 },	  { "Escape", "", 27 },
	{ "Space", " ", 32 },	{ "PageUp", "", 33 },	  { "PageDown", "", 34 },
	{ "End", "", 35 },	{ "Home", "", 36 },	  { "ArrowLeft", "", 37 },
	{ "ArrowUp", "", 38 },	{ "ArrowRight", "", 39 }, { "ArrowDown", "", 40 },
	{ "Backspace", "", 8 }, { "Delete", "", 46 },
};

static void stroke(const char *type, const char *key, const char *text, int code, int modifiers)
{
	tell("Input.dispatchKeyEvent",
	     json_pack("{s:s, s:s, s:s, s:s, s:i, s:i}", "type", type, "key", key, "code", key,
		       "text", strcmp(type, "keyUp") == 0 ? "" : text, "windowsVirtualKeyCode",
		       code, "modifiers", modifiers));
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
	tell("Input.insertText", json_pack("{s:s}", "text", text));
}

static void press_mouse(int times)
{
	static const char *const types[] = { "mousePressed", "mouseReleased" };
	double x, y;

	ck_assert_int_eq(sscanf(browser_ask("window.middle"), "%lf %lf", &x, &y), 2);
	for (int i = 0; i < 2; i++)
		tell("Input.dispatchMouseEvent",
		     json_pack("{s:s, s:f, s:f, s:s, s:i}", "type", types[i], "x", x, "y", y,
			       "button", "left", "clickCount", times));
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

/* ---- work ---------------------------------------------------------------------------------- */
double browser_worked(void)
{
	json_t *result, *metric;
	double worked = -1;
	size_t i;

	browser_paint(true);
	tell("Performance.enable", json_pack("{s:s}", "timeDomain", "threadTicks"));
	result = ask("Performance.getMetrics", NULL);
	json_array_foreach(json_object_get(result, "metrics"), i,
			   metric) if (strcmp(text_of(metric, "name"), "TaskDuration") == 0)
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
		tell("Page.removeScriptToEvaluateOnNewDocument",
		     json_pack("{s:s}", "identifier", browser.hider));
		browser.hider[0] = '\0';
	} else {
		json_t *added = ask("Page.addScriptToEvaluateOnNewDocument",
				    json_pack("{s:s}", "source", hide));

		snprintf(browser.hider, sizeof(browser.hider), "%s", text_of(added, "identifier"));
		json_decref(added);
	}
	browser_ask(paint ? "void (document.adoptedStyleSheets = [])" : hide);
}

void browser_size(int width, int height)
{
	tell("Emulation.setDeviceMetricsOverride",
	     json_pack("{s:i, s:i, s:i, s:b}", "width", width, "height", height,
		       "deviceScaleFactor", 1, "mobile", width < 600));
}

void browser_dark(bool dark)
{
	tell("Emulation.setEmulatedMedia",
	     json_pack("{s:[{s:s, s:s}]}", "features", "name", "prefers-color-scheme", "value",
		       dark ? "dark" : "light"));
}

static void save(const char *method, json_t *params, const char *path)
{
	browser_paint(true);

	json_t *result = ask(method, params);
	const char *text = text_of(result, "data");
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
