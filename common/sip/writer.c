#include "common/sip/writer.h"

static void put_char(struct sip_writer *w, char c)
{
	sip_put_bytes(w, &c, 1);
}

static void put_percent(struct sip_writer *w, char c)
{
	put_char(w, '%');
	put_char(w, "0123456789ABCDEF"[(unsigned char)c >> 4]);
	put_char(w, "0123456789ABCDEF"[c & 15]);
}

void sip_put_number(struct sip_writer *w, uint64_t number)
{
	char digits[20];
	size_t at = sizeof(digits);

	do
		digits[--at] = (char)('0' + number % 10);
	while (number /= 10);
	sip_put_bytes(w, digits + at, sizeof(digits) - at);
}

void sip_put_text(struct sip_writer *w, const char *text)
{
	while (text && *text) {
		const size_t n = sip_scan_span(text, CHAR_TEXT);

		sip_put_bytes(w, text, n);
		text += n;
		if (*text) {
			put_char(w, ' ');
			text++;
		}
	}
}

void sip_put_quoted(struct sip_writer *w, const char *text)
{
	put_char(w, '"');
	for (; text && *text; text++) {
		if (*text == '"' || *text == '\\')
			put_char(w, '\\');
		if (sip_scan_is_control(*text))
			put_char(w, ' ');
		else
			put_char(w, *text);
	}
	put_char(w, '"');
}

void sip_put_only(struct sip_writer *w, const char *text, enum sip_class class)
{
	while (text && *text) {
		const size_t n = sip_scan_span(text, class);

		sip_put_bytes(w, text, n);
		text += n;
		if (*text)
			put_percent(w, *text++);
	}
}

size_t sip_put_end(struct sip_writer *w)
{
	size_t len = w->len < w->size ? w->len : 0;

	if (w->size)
		w->buffer[len] = '\0';
	return len;
}
