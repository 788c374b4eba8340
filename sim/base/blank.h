/*
 * blank.h - white space in text that was pasted from web pages, mail or word processors.
 *
 * A blank is ASCII white space, a Unicode space such as the no-break space, or an invisible separator
 * (zero-width space, word joiner, direction mark, byte order mark). All text is UTF-8.
 */
#ifndef SIM_DATA_BLANK_H
#define SIM_DATA_BLANK_H

#include <stddef.h>

/* Determines which parts of a text are quoted. */
enum sim_syntax {
	SIM_SYNTAX_PLAIN, /* none */
	SIM_SYNTAX_WORDS, /* '...' and "..." without escapes: prompts */
	SIM_SYNTAX_SQL,
	SIM_SYNTAX_JSON,
	SIM_SYNTAX_LUA,
};

/* The number of bytes in the blanks at the start of text. */
size_t sim_blank_span(const char *text);
/* The length of the first n bytes of text without their trailing blanks. */
size_t sim_blank_end(const char *text, size_t n);
/* Removes leading and trailing blanks in place. A text without any is not written to. */
void sim_blank_trim(char *text);
/* Outside quotes, turns Unicode spaces into ASCII spaces and removes invisible separators, in place.
 * text[n] must be 0. Line numbers do not change. Returns the new length. */
size_t sim_blank_normalize(char *text, size_t n, enum sim_syntax syntax);
/* The same on a copy, to free(). */
char *sim_blank_normalized(const char *text, enum sim_syntax syntax);

#endif
