/* quick_text.h - replacements for snprintf() in code that runs for every signal, call or device. */
#ifndef COMMON_BASE_QUICK_TEXT_H
#define COMMON_BASE_QUICK_TEXT_H

#include <stdint.h>
#include <string.h>

#define TEXT_DECIMAL_MAX 20 /* digits of a uint64_t */

/* Copies as much as fits, and always terminates `to`. NULL is the same as "". */
static inline void text_copy(char *to, size_t size, const char *from)
{
	size_t len = from ? strnlen(from, size - 1) : 0;

	if (len)
		memmove(to, from, len);
	to[len] = '\0';
}

/* Writes the digits and a terminator. Returns the number of digits. */
static inline size_t text_decimal(char *to, uint64_t value)
{
	size_t len = 1;

	for (uint64_t rest = value; rest >= 10; rest /= 10)
		len++;
	to[len] = '\0';
	for (size_t i = len; i > 0; i--, value /= 10)
		to[i - 1] = (char)('0' + value % 10);
	return len;
}

#endif
