#include "sim/admin/sentence.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static void append(struct sentence *s, const char *text, size_t n)
{
	if (n >= sizeof(s->text) - s->n)
		abort();
	memcpy(s->text + s->n, text, n);
	s->text[s->n += n] = '\0';
}

/* An import builds several statements for each row, so the simplest formats avoid vsnprintf(). */
__attribute__((format(printf, 2, 0))) static void add(struct sentence *s, const char *format,
						      va_list ap)
{
	int n;

	if (!strchr(format, '%') || !strcmp(format, "%s")) {
		const char *text = *format == '%' ? va_arg(ap, const char *) : format;

		append(s, text, strlen(text));
		return;
	}
	n = vsnprintf(s->text + s->n, sizeof(s->text) - s->n, format, ap);
	if (n < 0 || (size_t)n >= sizeof(s->text) - s->n)
		abort();
	s->n += (size_t)n;
}

void sentence_begin(struct sentence *s, const char *format, ...)
{
	va_list ap;

	s->n = 0;
	va_start(ap, format);
	add(s, format, ap);
	va_end(ap);
}

void sentence_add(struct sentence *s, const char *format, ...)
{
	va_list ap;

	va_start(ap, format);
	add(s, format, ap);
	va_end(ap);
}

void sentence_expand(struct sentence *s, const char *sql, const char *with)
{
	for (const char *mark; (mark = strstr(sql, "%s")); sql = mark + 2) {
		append(s, sql, (size_t)(mark - sql));
		append(s, with, strlen(with));
	}
	append(s, sql, strlen(sql));
}
