/* scan.h - lexical helpers that the parser and the stream cutter share, so that they agree on where
 * a message ends. Private to common/sip.
 */
#ifndef COMMON_SIP_SCAN_H
#define COMMON_SIP_SCAN_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <strings.h>

/* One header. The value is trimmed but still contains the line breaks of folded lines. */
struct sip_field {
	const char *name, *value;
	size_t name_len, value_len; /* name_len is 0 if the line is not "name: value" */
};

enum sip_scan { SIP_SCAN_FIELD, SIP_SCAN_BLANK_LINE, SIP_SCAN_CUT };

/* Reads the header or blank line at *at and advances past it. Lines end in CRLF or LF. */
enum sip_scan sip_scan_field(const char **at, const char *end, struct sip_field *field);
/* Accepts decimal digits only. Numbers above UINT32_MAX become UINT32_MAX. */
bool sip_scan_number(const char *text, size_t len, uint32_t *number);
/* Reads a dotted IPv4 address into host byte order, and advances past it. */
bool sip_scan_ipv4(const char **at, uint32_t *ip);
/* The first wanted character outside quotes and angle brackets, or the terminating NUL. */
char *sip_scan_to(char *text, char wanted);
/* Removes the quotes and backslashes of a quoted string in place. Returns text. */
char *sip_scan_unquote(char *text);

/* Compares the name, ignoring case. compact is its one-letter form in lower case, or 0. */
static inline bool sip_scan_is(const struct sip_field *field, const char *name, size_t name_len,
			       char compact)
{
	if (field->name_len == 1)
		return (*field->name | 0x20) == compact;
	return field->name_len == name_len && (*field->name | 0x20) == (*name | 0x20) &&
	       strncasecmp(field->name, name, name_len) == 0;
}

/* Sets of characters. None contains NUL. */
enum sip_class {
	CHAR_TEXT = 1 << 0,	  /* no control character except tab */
	CHAR_VISIBLE = 1 << 1,	  /* no blank either */
	CHAR_URI = 1 << 2,	  /* visible, and cannot end a URI in angle brackets */
	CHAR_WORD = 1 << 3,	  /* visible, and cannot start a parameter */
	CHAR_TOKEN = 1 << 4,	  /* RFC 3261 25.1 */
	CHAR_VALUE = 1 << 5,	  /* a token or host as the value of a parameter */
	CHAR_UNRESERVED = 1 << 6, /* needs no escape anywhere in a URI */
	CHAR_USER = 1 << 7,	  /* needs no escape in the user of a URI */
	CHAR_HOST = 1 << 8,
	CHAR_PLAIN = 1 << 9, /* letters, digits, hyphen, dot and underscore */
};

extern const uint16_t sip_classes[256];

/* The number of characters of the class at the start of text. */
static inline size_t sip_scan_span(const char *text, enum sip_class class)
{
	size_t n = 0;

	while (sip_classes[(unsigned char)text[n]] & class)
		n++;
	return n;
}

static inline size_t sip_scan_token(const char *text)
{
	return sip_scan_span(text, CHAR_TOKEN);
}

static inline bool sip_scan_is_control(char c)
{
	return !(sip_classes[(unsigned char)c] & CHAR_TEXT);
}

#endif
