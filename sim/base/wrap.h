/*
 * wrap.h - fits text for people to the terminal.
 *
 * A long line breaks between words and continues under its last column. Words, such as paths and
 * URLs, commands to copy and lines of JSON are never broken.
 */
#ifndef SIM_HARNESS_WRAP_H
#define SIM_HARNESS_WRAP_H

#include <stdbool.h>
#include <stdio.h>

/* A line does not continue under a column that starts further right. */
#define SIM_WRAP_INDENT_MAX(columns) (5 * (columns) / 8)

/* Turns wrapping on or off for everything that is printed to stdout, if that is a terminal. Returns
 * the previous setting. A wrapping stream is line-buffered and has no fileno(). */
bool sim_wrap_stdout(bool on);
/* Turns it on for stderr. */
void sim_wrap_stderr(void);
/* Passes the lines of stdout or stderr through a function while their wrapping is on, even if they are
 * no terminal. Set it before that is turned on. NULL ends it. */
typedef void sim_wrap_editor(const char *text, FILE *out);
void sim_wrap_edit_stdout(sim_wrap_editor *editor);
void sim_wrap_edit_stderr(sim_wrap_editor *editor);
/* The width at which the stream wraps, or 0 if it does not. */
unsigned sim_wrap_width(const FILE *stream);

/* Prints to stdout and flushes. Wraps on a terminal, whatever the setting. */
void sim_wrap(const char *format, ...) __attribute__((format(printf, 1, 2)));
/* The same for paragraphs, whose lines are as long as the terminal lets them. */
void sim_wrap_prose(const char *text);
/* Like sim_wrap, but never exceeds 100 columns, and wraps piped output at 80. */
void sim_wrap_help(const char *text);
/* The same, but wraps piped output at 100. */
void sim_wrap_report(const char *text);
/* How wide the terminal is. */
unsigned sim_wrap_columns(void);
/* How many lines it has. */
unsigned sim_wrap_rows(void);
/* Wraps at that width. A no-break space is written as a plain one. */
void sim_wrap_to(FILE *out, const char *text, unsigned columns);

#endif
