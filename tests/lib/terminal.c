#include "tests/lib/terminal.h"

#include <check.h>
#include <poll.h>
#include <pty.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "tests/lib/rehome.h"

#define SILENCE_MS 60000
#define REDRAW_MS  200

void terminal_start(struct terminal *t, char *const argv[])
{
	struct winsize size = { .ws_row = 24, .ws_col = 80 };

	t->shown[0] = '\0';
	t->pid = forkpty(&t->fd, NULL, NULL, &size);
	if (t->pid == 0) {
		setenv("TERM", "xterm", 1);
		/* A softphone must not find the developer's speaker and microphone. */
		setenv("PULSE_SERVER", "unix:/nonexistent", 1);
		execv(argv[0], argv);
		_exit(127);
	}
}

void terminal_begin(struct terminal *t, const char *verb, const char *prompt)
{
	char *const argv[] = { rehome_program, (char *)(uintptr_t)verb, NULL };

	terminal_start(t, argv);
	terminal_shows(t, prompt);
}

void terminal_end(struct terminal *t)
{
	int status;

	terminal_type(t, "quit\n");
	while (read(t->fd, t->shown, sizeof(t->shown)) > 0)
		;
	ck_assert_int_eq(waitpid(t->pid, &status, 0), t->pid);
	ck_assert(WIFEXITED(status) && WEXITSTATUS(status) == 0);
	close(t->fd);
}

/* More of what it shows; false: nothing more comes for so long. */
static bool reads(struct terminal *t, int wait_ms)
{
	size_t n = strlen(t->shown);
	struct pollfd p = { .fd = t->fd, .events = POLLIN };
	ssize_t got;

	if (n >= sizeof(t->shown) - 1 || poll(&p, 1, wait_ms) <= 0)
		return false;
	got = read(t->fd, t->shown + n, sizeof(t->shown) - 1 - n);
	if (got > 0)
		t->shown[n + (size_t)got] = '\0';
	return got > 0;
}

void terminal_shows(struct terminal *t, const char *what)
{
	char *rest;

	while (!(rest = strstr(t->shown, what)))
		ck_assert_msg(reads(t, SILENCE_MS), "the terminal does not show '%s', but:\n%s",
			      what, t->shown);
	rest += strlen(what);
	memmove(t->shown, rest, strlen(rest) + 1);
}

void terminal_draws(struct terminal *t, const char *what)
{
	for (int i = 0; i < SILENCE_MS / REDRAW_MS; i++) {
		t->shown[0] = '\0';
		terminal_type(t, "\014");
		while (!strstr(t->shown, what) && reads(t, REDRAW_MS))
			;
		if (strstr(t->shown, what))
			return;
	}
	ck_abort_msg("the terminal does not show '%s', but:\n%s", what, t->shown);
}

void terminal_type(struct terminal *t, const char *keys)
{
	ck_assert_int_eq(write(t->fd, keys, strlen(keys)), (ssize_t)strlen(keys));
}

int terminal_run(const char *line)
{
	const char *const argv[] = { "/bin/bash", "-c", "eval \"$0\" </dev/null", line, NULL };
	char *to = rehome_output, *start = to;
	struct terminal t;
	size_t n = 0;
	int status;

	terminal_start(&t, (char *const *)(uintptr_t)argv);
	for (ssize_t got; (got = read(t.fd, rehome_output + n, REHOME_OUTPUT - 1 - n)) > 0;)
		n += (size_t)got;
	ck_assert_uint_lt(n, REHOME_OUTPUT - 1);
	rehome_output[n] = '\0';
	for (const char *from = rehome_output; from < rehome_output + n; from++)
		if (*from == '\033')
			from += 1 + strspn(from + 1, "[?0123456789;");
		else if (*from == '\r')
			to = from[1] == '\n' ? to : start;
		else if ((*to++ = *from) == '\n')
			start = to;
	*to = '\0';
	ck_assert_int_eq(waitpid(t.pid, &status, 0), t.pid);
	close(t.fd);
	return WIFEXITED(status) ? WEXITSTATUS(status) : -1;
}

void terminal_fits(const char *command)
{
	static const char *const data[] = { "alarms",  "env",	   "events", "live",
					    "metrics", "platform", "sql",    "trace" };

	for (size_t i = 0; i < sizeof(data) / sizeof(data[0]); i++)
		if (!strcmp(command, data[i]))
			return;
	for (const char *line = rehome_output, *end; (end = strchr(line, '\n')); line = end + 1) {
		const char *text = line + strspn(line, " ");
		size_t width = 0;

		for (const char *c = line; c < end; c++)
			width += (*c & 0xc0) != 0x80;
		if (width > 80 && strpbrk(text, " \n") != end && strncmp(text, "rehome ", 7) != 0)
			ck_abort_msg("%s: too wide: %.*s", command, (int)(end - line), line);
	}
}
