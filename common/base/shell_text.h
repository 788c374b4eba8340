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
 * requires this, or one of the macros below, for each variable part of a command in a format string. */
#define SHELL_WORD(text) shell_text(text, (char[SHELL_WORD_SIZE]){ 0 }, SHELL_WORD_SIZE)

/* For the name of a file among the operands: one that begins with a hyphen gets "./". */
const char *shell_path(const char *path, char *buf, size_t size);
#define SHELL_PATH(path) shell_path(path, (char[SHELL_WORD_SIZE]){ 0 }, SHELL_WORD_SIZE)

/* Writes the arguments of a command, which end with NULL: at least one operand, and then pairs of an
 * option and its value. If an operand begins with a hyphen, the options come first, and then "--". So
 * nothing but operands may follow in the command. */
const char *shell_arguments(const char *const *words, char *buf, size_t size);
#define SHELL_ARGUMENTS(...)                                                                       \
	shell_arguments((const char *const[]){ __VA_ARGS__, NULL }, (char[SHELL_WORD_SIZE]){ 0 },  \
			SHELL_WORD_SIZE)

#endif
