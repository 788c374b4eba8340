/* terminal.h - the built command at a terminal, and a person who types and reads there; see rehome.h
 * for its place. */
#ifndef TESTS_LIB_TERMINAL_H
#define TESTS_LIB_TERMINAL_H

#include <stdbool.h>
#include <sys/types.h>

struct terminal {
	int fd;
	pid_t pid;
	char shown[1 << 16]; /* and not looked at yet */
};

/* Starts rehome with that verb, and waits for its prompt. */
void terminal_begin(struct terminal *t, const char *verb, const char *prompt);
/* Starts that program, 80 columns wide and 24 lines high; argv ends with NULL. */
void terminal_start(struct terminal *t, char *const argv[]);
/* Types quit, and waits for the end, which is a good one. */
void terminal_end(struct terminal *t);

/* The test fails where that is not shown, and nothing else for a minute; what came before it is forgotten,
 * what came behind it is for the next look. */
void terminal_shows(struct terminal *t, const char *what);
/* Of a program that draws the whole terminal: it is asked to draw all anew, by Ctrl-L, until that is on it. */
void terminal_draws(struct terminal *t, const char *what);
void terminal_type(struct terminal *t, const char *keys);

/* Runs a line of bash with its output on a terminal, and keeps the visible text in rehome_output. Returns the exit status. */
int terminal_run(const char *line);
/* Fails if that text is wider than 80 columns, except for a lone word or command to copy, and for the commands that print data. */
void terminal_fits(const char *command);

#endif
