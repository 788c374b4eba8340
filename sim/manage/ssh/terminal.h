/*
 * terminal.h - the admin: prompt of an SSH channel, without the SSH protocol.
 *
 * It has its own small line editor, because libedit can start programs, and redraws lines with escape
 * sequences that scripts do not expect.
 */
#ifndef SIM_MANAGE_SSH_TERMINAL_H
#define SIM_MANAGE_SSH_TERMINAL_H

#include <stdio.h>

#include "sim/manage/base/manage.h"

#define TERMINAL_LINE_MAX 16384
#define TERMINAL_HISTORY  50

/* Set the first group of fields, and zero the rest. */
struct terminal {
	struct manage *manage;
	/* Checked for each command, so that a changed password or role applies at once. */
	const struct manage_credentials *credentials;
	void (*write)(void *arg, const char *bytes, size_t n, bool error);
	void *arg;
	unsigned rows; /* of the client's terminal; 0 if it has none */

	bool over;
	int status; /* of the first command that failed; always 0 at an interactive terminal */

	char line[TERMINAL_LINE_MAX + 1], *history[TERMINAL_HISTORY];
	size_t length, recalled;
	bool too_long, after_return;
	enum { TERMINAL_TEXT, TERMINAL_ESCAPE, TERMINAL_SEQUENCE } reading;
	char *paged; /* output that is shown one screen at a time, or NULL */
	size_t shown;
};

/* An interactive session begins with these two. */
void terminal_greet(struct terminal *t);
void terminal_prompt(struct terminal *t);
/* Handles typed bytes, and runs each complete line. May block. */
void terminal_input(struct terminal *t, const char *bytes, size_t n);
/* Runs an unfinished last line, and ends the session. */
void terminal_end_input(struct terminal *t);
/* Instead of all that: runs the lines of a text without prompts, and ends the session. */
void terminal_execute(struct terminal *t, const char *text);
void terminal_free(struct terminal *t);

/* ---- command.c ---- */

/* Whether the user may open a session. Returns 0, or -1 with *err. */
int terminal_admit(struct manage *manage, const struct manage_credentials *credentials,
		   struct sim_error *err);
/* Runs one line, and may set t->over. Returns 0, or -1 with *err. */
int terminal_command(struct terminal *t, const char *line, FILE *out, struct sim_error *err);

#endif
