#include "common/base/shell_text.h"

#include <stdio.h>
#include <string.h>

#define PLAIN                                                                                      \
	"abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789"                           \
	"_-./:,+@%="

const char *shell_text(const char *text, char *buf, size_t size)
{
	size_t n = 1;

	if (*text && !text[strspn(text, PLAIN)]) {
		snprintf(buf, size, "%s", text);
		return buf;
	}
	buf[0] = '\'';
	for (; *text && n + sizeof(SHELL_APOSTROPHE "'") <= size; text++)
		if (*text == '\'')
			n += (size_t)sprintf(buf + n, SHELL_APOSTROPHE);
		else
			buf[n++] = *text;
	strcpy(buf + n, "'");
	return buf;
}

/* Appends a word, after a separator unless it is the first. */
static void append(char *buf, size_t size, const char *separator, const char *word)
{
	const size_t n = strlen(buf);

	snprintf(buf + n, size - n, "%s%s", n ? separator : "", SHELL_WORD(word));
}

const char *shell_path(const char *path, char *buf, size_t size)
{
	snprintf(buf, size, "%s", *path == '-' ? "./" : "");
	append(buf, size, "", path);
	return buf;
}

static bool is_long_option(const char *word)
{
	return strncmp(word, "--", 2) == 0;
}

static void append_options(char *buf, size_t size, const char *const *words)
{
	for (; *words; words += 2) {
		append(buf, size, " ", words[0]);
		append(buf, size, is_long_option(words[1]) ? "=" : " ", words[1]);
	}
}

const char *shell_arguments(const char *const *words, char *buf, size_t size)
{
	size_t operands = 0;
	bool like_option = false;

	while (words[operands])
		operands++;
	while (operands > 2 && is_long_option(words[operands - 2]))
		operands -= 2;
	for (size_t i = 0; i < operands; i++)
		like_option = like_option || *words[i] == '-';
	*buf = '\0';
	if (like_option) {
		append_options(buf, size, words + operands);
		append(buf, size, " ", "--");
	}
	for (size_t i = 0; i < operands; i++)
		append(buf, size, " ", words[i]);
	if (!like_option)
		append_options(buf, size, words + operands);
	return buf;
}
