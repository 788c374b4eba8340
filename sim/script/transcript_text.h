/* transcript_text.h - the lines of a transcript, and the comparison of its expected output. */
#ifndef SIM_SCRIPT_TRANSCRIPT_TEXT_H
#define SIM_SCRIPT_TRANSCRIPT_TEXT_H

#include <string.h>

#include "sim/base/blank.h"
#include "sim/script/engine.h"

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

/* Whether the line is expected output. */
bool transcript_expects(const char *line);
/* Output in the form of a transcript: indented, and without empty lines; free(). */
char *transcript_indent(const char *text);
/* Raises an error unless the lines below the command on that line match the output. */
void transcript_compare(lua_State *L, const char *line, const char *output);

#endif
