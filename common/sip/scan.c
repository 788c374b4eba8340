#include "common/sip/scan.h"

#include <string.h>

#define GRAPHIC (CHAR_TEXT | CHAR_VISIBLE | CHAR_URI | CHAR_WORD)
#define TOKEN	(GRAPHIC | CHAR_TOKEN | CHAR_VALUE)
#define MARK	(TOKEN | CHAR_UNRESERVED | CHAR_USER)
#define PLAIN	(MARK | CHAR_HOST | CHAR_PLAIN)

/* clang-format off */
const uint16_t sip_classes[256] = {
	['0' ... '9'] = PLAIN, ['A' ... 'Z'] = PLAIN, ['a' ... 'z'] = PLAIN,
	['-'] = PLAIN, ['.'] = PLAIN, ['_'] = PLAIN,
	['!'] = MARK, ['~'] = MARK, ['*'] = MARK, ['\''] = MARK,
	['+'] = TOKEN | CHAR_USER, ['%'] = TOKEN, ['`'] = TOKEN,
	['('] = GRAPHIC | CHAR_USER, [')'] = GRAPHIC | CHAR_USER, ['$'] = GRAPHIC | CHAR_USER,
	['&'] = GRAPHIC | CHAR_USER, ['='] = GRAPHIC | CHAR_USER,
	['['] = GRAPHIC | CHAR_VALUE | CHAR_HOST, [']'] = GRAPHIC | CHAR_VALUE | CHAR_HOST,
	[':'] = GRAPHIC | CHAR_VALUE | CHAR_HOST, ['/'] = GRAPHIC | CHAR_VALUE,
	['#'] = GRAPHIC, [','] = GRAPHIC, ['?'] = GRAPHIC, ['@'] = GRAPHIC, ['\\'] = GRAPHIC,
	['^'] = GRAPHIC, ['{' ... '}'] = GRAPHIC, [0x80 ... 0xff] = GRAPHIC,
	['<'] = GRAPHIC & ~CHAR_URI, ['>'] = GRAPHIC & ~CHAR_URI, ['"'] = GRAPHIC & ~CHAR_URI,
	[';'] = GRAPHIC & ~CHAR_WORD,
	[' '] = CHAR_TEXT, ['\t'] = CHAR_TEXT,
};
/* clang-format on */

static bool is_space(char c)
{
	return c == ' ' || c == '\t' || c == '\r' || c == '\n';
}

enum sip_scan sip_scan_field(const char **at, const char *end, struct sip_field *field)
{
	const char *line = *at, *next = line, *value;

	do {
		const char *feed = memchr(next, '\n', (size_t)(end - next));

		if (!feed)
			return SIP_SCAN_CUT;
		next = feed + 1;
		if (feed == line || (feed == line + 1 && *line == '\r')) {
			*at = next;
			return SIP_SCAN_BLANK_LINE;
		}
	} while (next < end && (*next == ' ' || *next == '\t'));
	*at = next;

	/* Both scans stop at the line feed, if not before. */
	*field = (struct sip_field){ .name = line, .name_len = sip_scan_token(line) };
	for (value = line + field->name_len; *value == ' ' || *value == '\t';)
		value++;
	if (*value++ != ':')
		field->name_len = 0;
	while (next > value && is_space(next[-1]))
		next--;
	while (value < next && is_space(*value))
		value++;
	field->value = value;
	field->value_len = (size_t)(next - value);
	return SIP_SCAN_FIELD;
}

bool sip_scan_number(const char *text, size_t len, uint32_t *number)
{
	uint64_t value = 0;

	for (size_t i = 0; i < len; i++) {
		if (text[i] < '0' || text[i] > '9')
			return false;
		value = value * 10 + (uint64_t)(text[i] - '0');
		if (value > UINT32_MAX)
			value = UINT32_MAX;
	}
	*number = (uint32_t)value;
	return len > 0;
}

bool sip_scan_ipv4(const char **at, uint32_t *ip)
{
	const char *text = *at;
	uint32_t address = 0;

	for (int i = 0; i < 4; i++) {
		uint32_t part = 0, digits = 0;

		if (i && *text++ != '.')
			return false;
		for (; digits < 3 && *text >= '0' && *text <= '9'; digits++)
			part = part * 10 + (uint32_t)(*text++ - '0');
		if (!digits || part > 255)
			return false;
		address = address << 8 | part;
	}
	*at = text;
	*ip = address;
	return true;
}

char *sip_scan_to(char *text, char wanted)
{
	char closing = 0;

	for (; *text; text++) {
		if (closing == '"' && *text == '\\' && text[1])
			text++;
		else if (closing && *text == closing)
			closing = 0;
		else if (!closing && *text == wanted)
			break;
		else if (!closing && (*text == '"' || *text == '<'))
			closing = *text == '"' ? '"' : '>';
	}
	return text;
}

char *sip_scan_unquote(char *text)
{
	char *out = text;

	if (!text || *text != '"')
		return text;
	for (const char *in = text + 1; *in && *in != '"'; in++) {
		if (*in == '\\' && in[1])
			in++;
		*out++ = *in;
	}
	*out = '\0';
	return text;
}
