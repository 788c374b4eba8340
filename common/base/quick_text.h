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
	static const char pairs[] = "00010203040506070809101112131415161718192021222324"
				    "25262728293031323334353637383940414243444546474849"
				    "50515253545556575859606162636465666768697071727374"
				    "75767778798081828384858687888990919293949596979899";
	size_t len = 1, left;

	for (uint64_t limit = 10; value >= limit && ++len < TEXT_DECIMAL_MAX;)
		limit *= 10;
	to[len] = '\0';
	for (left = len; left > 1; left -= 2, value /= 100)
		memcpy(to + left - 2, pairs + value % 100 * 2, 2);
	if (left)
		*to = (char)('0' + value);
	return len;
}

#endif
