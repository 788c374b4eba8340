/* spelling.h - names of commands and options, in which '-' and '_' are interchangeable. */
#ifndef SIM_BASE_SPELLING_H
#define SIM_BASE_SPELLING_H

#include <stdbool.h>
#include <stddef.h>

bool sim_spelling_equal(const char *name, const char *word);
/* Compares the whole name with the first n bytes of text. */
bool sim_spelling_equal_n(const char *name, const char *text, size_t n);

/* Returned by value, for use within one expression: puts(sim_hyphenated(name).text). */
struct sim_spelling {
	char text[64];
};
/* The spelling for help and the command line: set-group. */
struct sim_spelling sim_hyphenated(const char *name);
/* The spelling for Lua: set_group. */
struct sim_spelling sim_underscored(const char *name);

#endif
