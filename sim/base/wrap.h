/* wrap.h - sentences for people: at a terminal no word is broken at its edge. */
#ifndef SIM_HARNESS_WRAP_H
#define SIM_HARNESS_WRAP_H

#include <stdio.h>

/* Prints the text to standard output, at once. At a terminal lines that are too long are parted between words,
 * and go on below where their last column begins; elsewhere all stays as it is. */
void sim_wrap(const char *format, ...) __attribute__((format(printf, 1, 2)));
/* The same for paragraphs, whose lines are as long as the terminal lets them. */
void sim_wrap_prose(const char *text);
/* Like sim_wrap, but also wraps piped output, and never exceeds 100 columns. */
void sim_wrap_help(const char *text);
/* How wide the terminal is. */
unsigned sim_wrap_columns(void);
/* Wraps at that width. A no-break space is written as a plain one. */
void sim_wrap_to(FILE *out, const char *text, unsigned columns);

#endif
