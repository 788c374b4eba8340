#include "common/base/xml_text.h"

#include <string.h>

#include "common/base/utf8.h"

static const char *escape_of(char c)
{
	switch (c) {
	case '&':
		return "&amp;";
	case '<':
		return "&lt;";
	case '>':
		return "&gt;";
	case '"':
		return "&quot;";
	default:
		return NULL;
	}
}

void xml_text(FILE *f, const char *text)
{
	while (*text) {
		const char *escape = escape_of(*text);
		size_t n = utf8_letter(text);

		if (escape)
			fputs(escape, f);
		else if (!n || !strncmp(text, "\xef\xbf\xbe", 3) ||
			 !strncmp(text, "\xef\xbf\xbf", 3))
			fputs(UTF8_UNKNOWN, f);
		else if ((unsigned char)*text < ' ' && *text != '\t' && *text != '\n')
			fputc('?', f);
		else
			fwrite(text, 1, n, f);
		text += n ? n : 1;
	}
}

void xml_put(FILE *f, const char *before, const char *text, const char *after)
{
	fputs(before, f);
	xml_text(f, text);
	fputs(after, f);
}
