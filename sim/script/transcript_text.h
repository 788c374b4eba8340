/* transcript_text.h - the lines of a transcript. */
#ifndef SIM_SCRIPT_TRANSCRIPT_TEXT_H
#define SIM_SCRIPT_TRANSCRIPT_TEXT_H

#include <string.h>

#include "sim/base/blank.h"

static inline size_t line_length(const char *line)
{
	return strcspn(line, "\r\n");
}

static inline size_t trimmed_length(const char *line)
{
	return sim_blank_end(line, line_length(line));
}

static inline const char *next_line(const char *line)
{
	line += line_length(line);
	line += *line == '\r';
	return line + (*line == '\n');
}

/* The line without trailing blanks and with ASCII spaces; free(). */
char *transcript_normalized(const char *line);
/* Whether the line is expected output. */
bool transcript_expects(const char *line);
/* The lines of expected output between a command and the next one; free(). */
char *transcript_expected(const char *command);
/* Output in the form of a transcript: indented, and without empty lines; free(). */
char *transcript_indent(const char *text);

#endif
