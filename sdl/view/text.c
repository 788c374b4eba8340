#include "sdl/view/text.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "common/base/quick_text.h"

struct sdl_text sdl_text_in(char *buf, size_t size)
{
	if (size > 0)
		buf[0] = '\0';
	return (struct sdl_text){ .buf = buf, .size = size };
}

static size_t room(const struct sdl_text *t)
{
	return t->wanted < t->size ? t->size - t->wanted : 0;
}

static void append(struct sdl_text *t, const char *text, size_t len)
{
	if (room(t) > 0) {
		const size_t n = len < room(t) ? len : room(t) - 1;

		memcpy(t->buf + t->wanted, text, n);
		t->buf[t->wanted + n] = '\0';
	}
	t->wanted += len;
}

/* Traces consist mostly of %s and %u, for which vsnprintf() is slow. It gets the rest of the format
 * from the first other conversion on. */
void sdl_text_put(struct sdl_text *t, const char *format, ...)
{
	va_list args;

	va_start(args, format);
	for (;; format += 2) {
		const size_t literal = strcspn(format, "%");
		char digits[TEXT_DECIMAL_MAX + 1];
		const char *text;

		append(t, format, literal);
		format += literal;
		if (*format && format[1] == 'u') {
			append(t, digits, text_decimal(digits, va_arg(args, unsigned)));
		} else if (*format && format[1] == 's') {
			text = va_arg(args, const char *);
			text = text ? text : "(null)";
			append(t, text, strlen(text));
		} else {
			break;
		}
	}
	if (*format) {
		const int n = vsnprintf(room(t) ? t->buf + t->wanted : NULL, room(t), format, args);

		t->wanted += n > 0 ? (size_t)n : 0;
	}
	va_end(args);
}

/* The length of the control character at the start, including U+0080 to U+009F in UTF-8; or 0. */
static size_t control_length(const unsigned char *text, size_t len)
{
	if (len > 1 && text[0] == 0xc2 && text[1] >= 0x80 && text[1] < 0xa0)
		return 2;
	return text[0] < ' ' || text[0] == 0x7f;
}

void sdl_text_put_clean(struct sdl_text *t, const char *text, size_t len)
{
	for (size_t i = 0; i < len;) {
		const size_t control = control_length((const unsigned char *)text + i, len - i);

		if (t->wanted + 1 < t->size) {
			t->buf[t->wanted] = (char)(control ? '.' : text[i]);
			t->buf[t->wanted + 1] = '\0';
		}
		t->wanted++;
		i += control ? control : 1;
	}
}

void sdl_text_pad(struct sdl_text *t, size_t column)
{
	static const char blanks[] = "                                ";

	while (t->wanted < column)
		append(t, blanks,
		       column - t->wanted < strlen(blanks) ? column - t->wanted : strlen(blanks));
}
