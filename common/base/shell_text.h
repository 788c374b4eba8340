/* shell_text.h - quotes the names and paths in commands that are printed to be pasted. */
#ifndef COMMON_BASE_SHELL_TEXT_H
#define COMMON_BASE_SHELL_TEXT_H

#include <string.h>

/* An apostrophe inside quotes; `rehome shell` has no backslash escapes. */
#define SHELL_APOSTROPHE "'\"'\"'"
#define SHELL_WORD_SIZE	 4200
/* Enough for the text, however long it is. */
#define SHELL_TEXT_SIZE(text) (5 * strlen(text) + 8)

/* Writes the text as one word for a POSIX shell or `rehome shell`, in quotes if it needs them. What
 * does not fit is left out. Returns buf. */
const char *shell_text(const char *text, char *buf, size_t size);

/* The same, in a buffer that lasts until the end of the enclosing block. unit/test_shell_text
 * requires this for each variable part of a command in a format string. */
#define SHELL_WORD(text) shell_text(text, (char[SHELL_WORD_SIZE]){ 0 }, SHELL_WORD_SIZE)

#endif
