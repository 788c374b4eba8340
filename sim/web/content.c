/* The media type and character set of a request's body. */
#include "sim/web/web.h"

#include <errno.h>
#include <iconv.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"

char *web_to_utf8(const char *encoding, const char *prefix, const char *text, size_t *n)
{
	iconv_t converter = iconv_open("UTF-8", encoding);
	size_t left = *n, room = 4 * left;
	char *in = (char *)(uintptr_t)text, *result, *out;

	if ((intptr_t)converter == -1)
		return NULL;
	result = checked_calloc(1, strlen(prefix) + room + 1);
	out = stpcpy(result, prefix);
	iconv(converter, &in, &left, &out, &room);
	iconv_close(converter);
	if (!left) {
		*n = (size_t)(out - result);
		return result;
	}
	free(result);
	errno = EILSEQ;
	return NULL;
}

static bool read_charset(const char *at, char name[41])
{
	for (bool quoted = false; *at; at += quoted && *at == '\\' && at[1] ? 2 : 1) {
		const char *next = at + 1 + strspn(at + 1, " \t");

		quoted = quoted != (*at == '"');
		if (!quoted && *at == ';' && !strncasecmp(next, "charset=", 8))
			return sscanf(next + 8 + strspn(next + 8, "\"'"), "%40[-A-Za-z0-9._:]",
				      name) == 1;
	}
	return false;
}

/* The charset of a form applies to its escaped bytes. ASCII stays escaped, because it may be a separator. */
static void unescape_high(char *body, size_t *n)
{
	size_t kept = 0;

	for (size_t i = 0; i < *n; i++) {
		char hex[3] = { 0 };
		const long byte =
			body[i] == '%' ? strtol(strncpy(hex, body + i + 1, 2), NULL, 16) : 0;

		body[kept++] = byte > 0x7F ? (char)byte : body[i];
		i += byte > 0x7F ? 2 : 0;
	}
	body[ *n = kept] = '\0';
}

const char *web_content(enum web_body kind, const char *type, char **body, size_t *n)
{
	char media[100], charset[41], *converted;
	bool marked, untyped;

	if (kind == WEB_RAW || !*n || !type || sscanf(type, " %99[^; \t]", media) != 1)
		return NULL;
	/* Scripts send XML under the default type of their HTTP library, so the body decides. */
	marked = strchr("\xEF\xFE\xFF", **body) || !(*body)[1];
	untyped = !strcasecmp(media, "application/x-www-form-urlencoded") ||
		  !strcasecmp(media, "text/plain");
	if (kind == WEB_FORM && !untyped)
		return "Send the form as application/x-www-form-urlencoded.\n";
	if (!untyped && !marked && !strcasestr(media, "xml") &&
	    (*body)[strspn(*body, " \t\r\n")] != '<')
		return "Send a SOAP envelope as text/xml.\n";
	/* Some libraries name UTF-16 and send UTF-8; the XML parser tells them apart. */
	if (marked || !read_charset(type, charset) || !strncasecmp(charset, "UTF-16", 6))
		return NULL;
	if (kind == WEB_FORM)
		unescape_high(*body, n);
	converted = web_to_utf8(charset, kind == WEB_XML ? "\xEF\xBB\xBF" : "", *body, n);
	if (!converted)
		return errno == EILSEQ ? NULL
				       : "The charset in Content-Type is unknown; send UTF-8.\n";
	free(*body);
	*body = converted;
	return NULL;
}
