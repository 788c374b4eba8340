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
