/* Chromium's own debugging protocol over a pair of pipes: JSON messages that end with a NUL. */
#include "tests/lib/chromium.h"
#include "tests/lib/suite.h"

#include <check.h>
#include <fcntl.h>
#include <ftw.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#define SILENCE_MS  180000 /* longer than any answer takes, also on a machine under load */
#define ORIGINS_MAX 8

struct chromium {
	pid_t pid;
	int to, from;
	char home[40];
};

/* The browser of chromium_share(), in memory that the runner shares with its cases. */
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

const char *chromium_text(const json_t *o, const char *key)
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
	const char *method = chromium_text(event, "method");
	const json_t *params = json_object_get(event, "params");

	if (browser.borrowed && strcmp(method, "Page.frameNavigated") == 0)
		remember_origin(chromium_text(json_object_get(params, "frame"), "securityOrigin"));
	/* The page of a finished case is no longer checked. */
	if (strcmp(chromium_text(event, "sessionId"), browser.session) != 0)
		return;
	if (strcmp(method, "Runtime.exceptionThrown") == 0) {
		const json_t *details = json_object_get(params, "exceptionDetails");

		ck_abort_msg("the page throws: %s",
			     chromium_text(json_object_get(details, "exception"), "description"));
	}
	if (strcmp(method, "Log.entryAdded") == 0) {
		const json_t *entry = json_object_get(params, "entry");

		/* What a server answers is for the test to judge. */
		ck_assert_msg(strcmp(chromium_text(entry, "level"), "error") != 0 ||
				      strcmp(chromium_text(entry, "source"), "network") == 0,
			      "the page is wrong: %s", chromium_text(entry, "text"));
	}
}

json_t *chromium_try(const char *method, json_t *params, char *why, size_t why_size)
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
			 chromium_text(json_object_get(message, "error"), "message"));
	json_decref(message);
	return result;
}

json_t *chromium_ask(const char *method, json_t *params)
{
	char why[300];
	json_t *result = chromium_try(method, params, why, sizeof(why));

	ck_assert_msg(result != NULL, "%s: %s", method, why);
	return result;
}

void chromium_tell(const char *method, json_t *params)
{
	json_decref(chromium_ask(method, params));
}

void chromium_wait(int ms)
{
	poll(&(struct pollfd){ .fd = browser.process.from, .events = POLLIN }, 1, ms);
}

const char *chromium_last_request(void)
{
	return browser.asking;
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

void chromium_share(void)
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
	chromium_tell("Network.clearBrowserCookies", NULL);
	chromium_tell("Network.clearBrowserCache", NULL);
	while (shared->origins_n)
		chromium_tell("Storage.clearDataForOrigin",
			      json_pack("{s:s, s:s}", "origin",
					shared->origins[--shared->origins_n], "storageTypes",
					"all"));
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
		closed |=
			strcmp(chromium_text(message, "method"), "Target.detachedFromTarget") == 0;
		on_event(message);
		json_decref(message);
	}
	shared->dirty = shared->origins_n > ORIGINS_MAX;
}

void chromium_begin(void)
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
	result = chromium_ask("Target.createTarget", json_pack("{s:s}", "url", "about:blank"));
	snprintf(browser.target, sizeof(browser.target), "%s", chromium_text(result, "targetId"));
	json_decref(result);
	result = chromium_ask("Target.attachToTarget",
			      json_pack("{s:s, s:b}", "targetId", browser.target, "flatten", 1));
	snprintf(browser.session, sizeof(browser.session), "%s",
		 chromium_text(result, "sessionId"));
	json_decref(result);
	if (browser.borrowed)
		clear_site_data();
	chromium_tell("Page.enable", NULL);
	chromium_tell("Runtime.enable", NULL);
	chromium_tell("Log.enable", NULL);
}

void chromium_end(void)
{
	if (!browser.process.home[0])
		return;
	if (!browser.borrowed)
		shut_down(&browser.process);
	else if (browser.process.pid > 0)
		give_back();
	free(browser.got);
	memset(&browser, 0, sizeof(browser));
}
