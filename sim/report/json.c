/* Text that cannot leave the place it is written to. */
#include "common/base/utf8.h"
#include "sim/report/json.h"
#include "sim/report/report_private.h"

#include <stdlib.h>
#include <string.h>

#define CHUNK_ELEMENTS 256

static void put(FILE *f, const unsigned char *p, size_t n)
{
	if (n == 0)
		fputs(UTF8_UNKNOWN, f);
	else
		fwrite(p, 1, n, f);
}

/* jansson leaves markup and U+2028/9 unescaped. In JSON they can occur only inside strings. */
void report_json_text(FILE *f, const char *text)
{
	for (const char *p = text; *p;) {
		size_t n = strcspn(p, "<>&'\x7f\xe2");

		fwrite(p, 1, n, f);
		p += n;
		if (!strncmp(p, "\u2028", 3) || !strncmp(p, "\u2029", 3)) {
			fputs(p[2] & 1 ? "\\u2029" : "\\u2028", f);
			p += 3;
		} else if (*p == '\xe2') {
			putc(*p++, f);
		} else if (*p) {
			fprintf(f, "\\u%04x", *p++);
		}
	}
}

static void dump(FILE *f, json_t *value, size_t flags)
{
	char *text = json_dumps(value, flags | JSON_COMPACT | JSON_ENCODE_ANY);

	if (!text)
		abort();
	report_json_text(f, text);
	free(text);
	json_decref(value);
}

static void write_chunk(struct report_writer *w)
{
	if (w->comma)
		putc(',', w->file);
	dump(w->file, w->chunk, JSON_EMBED);
	w->chunk = NULL;
	w->comma = true;
}

static void end_array(struct report_writer *w)
{
	if (!w->chunk)
		return;
	write_chunk(w);
	putc(']', w->file);
}

static void write_key(struct report_writer *w, const char *key)
{
	end_array(w);
	if (w->comma)
		fputs(",\n", w->file);
	dump(w->file, json_string(key), 0);
	putc(':', w->file);
	w->comma = false;
}

void report_object(struct report_writer *w, const char *key)
{
	if (key)
		write_key(w, key);
	putc('{', w->file);
}

void report_object_end(struct report_writer *w)
{
	end_array(w);
	putc('}', w->file);
	w->comma = true;
}

void report_member(struct report_writer *w, const char *key, json_t *value)
{
	write_key(w, key);
	dump(w->file, value, 0);
	w->comma = true;
}

void report_array(struct report_writer *w, const char *key)
{
	write_key(w, key);
	putc('[', w->file);
	w->chunk = json_array();
}

void report_element(struct report_writer *w, json_t *value)
{
	if (json_array_size(w->chunk) == CHUNK_ELEMENTS) {
		write_chunk(w);
		w->chunk = json_array();
	}
	if (json_array_append_new(w->chunk, value) < 0)
		abort();
}

void report_html_text(FILE *f, const char *text)
{
	const unsigned char *p = (const unsigned char *)(text ? text : "");

	while (*p) {
		size_t n = utf8_letter((const char *)p);

		if (strchr("<>&'\"", *p))
			fprintf(f, "&#%d;", *p);
		else
			put(f, p, n);
		p += n ? n : 1;
	}
}
