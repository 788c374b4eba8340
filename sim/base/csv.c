#include "sim/base/csv.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "common/base/checked.h"
#include "common/base/utf8.h"
#include "sim/base/blank.h"

/* This rule defines plain rows and must not change. */
static bool needs_quotes(const char *text)
{
	size_t n = strlen(text);

	return strpbrk(text, ",;\t\"\n\r") || (n && (text[0] == ' ' || text[n - 1] == ' '));
}

/* Spreadsheets may skip blanks before a formula, and some drop a leading apostrophe. */
static bool needs_escape(const char *text)
{
	return strspn(text, "'\t\r") || strspn(text + sim_blank_span(text), "=+-@");
}

bool csv_is_escaped(const char *cell)
{
	return *cell == '\'' && needs_escape(cell + 1);
}

/* Without a byte order mark, UTF-16 shows in the zero bytes of its first two characters. */
static enum sim_encoding unmarked_encoding(FILE *in)
{
	int c[4];
	size_t n = 0;
	unsigned zeros = 0;

	while (n < 4 && (c[n] = getc_unlocked(in)) != EOF)
		zeros = zeros << 1 | !c[n++];
	for (size_t i = n; i > 0; i--)
		ungetc(c[i - 1], in);
	if (n == 4 && zeros == 0xa)
		return SIM_UTF16BE;
	return n == 4 && zeros == 0x5 ? SIM_UTF16LE : SIM_ENCODING_UNKNOWN;
}

void csv_open(struct csv *csv, FILE *in)
{
	*csv = (struct csv){ .in = in, .input = { .file = in, .encoding = unmarked_encoding(in) } };
}

void csv_widen(struct csv *csv)
{
	csv->wide = true;
}

static bool too_long(const struct csv *csv)
{
	return csv->row_bytes > (csv->wide ? CSV_WIDE_ROW_MAX : CSV_ROW_MAX);
}

/* Returns EOF once the row is too long, which read_row reports. */
static int next(struct csv *csv)
{
	int c;

	if (csv->has_ahead) {
		csv->has_ahead = false;
		return csv->ahead;
	}
	csv->row_bytes++;
	if (too_long(csv))
		return EOF;
	c = sim_input_byte(&csv->input);
	if (c == EOF)
		return EOF;
	csv->unterminated = c != '\n' && c != '\r';
	if (csv->copy)
		putc_unlocked(c, csv->copy);
	return c;
}

/* Consumes the line ending that starts with c. */
static int end_line(struct csv *csv, int c)
{
	csv->line_end = "\n";
	if (c == '\r') {
		csv->ahead = next(csv);
		csv->has_ahead = csv->ahead != '\n';
		csv->line_end = csv->has_ahead ? "\r" : "\r\n";
	}
	return '\n';
}

void csv_close(struct csv *csv)
{
	free(csv->text);
	free(csv->cells);
	free(csv->quoted);
	csv->text = NULL;
	csv->cells = NULL;
	csv->quoted = NULL;
}

static void put(struct csv *csv, size_t *n, int c)
{
	if (*n == csv->room) {
		csv->room = csv->room ? csv->room * 2 : 4096;
		csv->text = checked_realloc(csv->text, csv->room);
	}
	csv->text[(*n)++] = (char)c;
}

static bool separates(struct csv *csv, int c)
{
	if (!csv->separator && !csv->width && (c == ',' || c == ';' || c == '\t' || c == '|'))
		csv->separator = (char)c;
	return c == (csv->separator ? csv->separator : ',');
}

static int past_blanks(struct csv *csv, int c)
{
	while (c == ' ')
		c = next(csv);
	return c;
}

/* Behind a quote in a quoted cell: true if it was the last one, and *c is what follows the cell. */
static bool quotes_end(struct csv *csv, int *c)
{
	*c = next(csv);
	if (*c == '"')
		return false;
	*c = past_blanks(csv, *c);
	return true;
}

/* A fast path for the cells without blanks or quotes, which are most of a large file. Reads until it
 * meets another byte or needs more room, and returns where the cell that it has stopped in begins. */
static size_t read_simple_cells(struct csv *csv, size_t *n)
{
	const int separator = (unsigned char)csv->separator;
	const size_t cells_max = csv->wide ? CSV_WIDE_CELLS_MAX : CSV_CELLS_MAX;
	const size_t end = csv->room;
	size_t begin = *n, at = *n;
	char *const text = csv->text;
	FILE *const in = csv->in;

	if ((separator <= '"' && separator != '\t') || separator > '~' || csv->copy ||
	    csv->has_ahead || csv->input.encoding != SIM_BYTES ||
	    csv->input.pending_at < csv->input.pending_n)
		return begin;
	while (at < end) {
		const int c = getc_unlocked(in);

		if (c != separator && c > '"') {
			text[at++] = (char)c;
		} else if (c == separator && csv->n < csv->cells_room && csv->n < cells_max) {
			csv->quoted[csv->n++ - 1] = false;
			text[at++] = '\0';
			begin = at;
		} else {
			ungetc(c, in);
			break;
		}
	}
	csv->unterminated = csv->unterminated || at > *n;
	csv->row_bytes += at - *n;
	*n = at;
	return begin;
}

/* What ends a cell: the separator, '\n', EOF; or -2 with *why. The cell, without its quotes, goes to
 * the text. */
static int read_cell(struct csv *csv, size_t *n, const char **why)
{
	const size_t begin = read_simple_cells(csv, n);
	int c = *n == begin ? past_blanks(csv, next(csv)) : next(csv);
	const bool quoted = *n == begin && c == '"';

	csv->quoted[csv->n - 1] = quoted;
	if (quoted)
		c = next(csv);
	for (;; c = next(csv)) {
		if (quoted && c == '"') {
			if (quotes_end(csv, &c))
				break;
		} else if (!quoted && (separates(csv, c) || c == '\n' || c == '\r' || c == EOF)) {
			break;
		} else if (!quoted && c == '"' && !csv->wide) {
			*why = "a quote appears in the middle of a cell; quote the whole cell and "
			       "double the quotes inside it";
			return -2;
		}
		if (c == EOF || !c) {
			*why = c == EOF ? "a quote is not closed" : "it has a zero byte";
			return -2;
		}
		put(csv, n, c);
		csv->lines += c == '\n';
	}
	if (c == '\n' || c == '\r') {
		c = end_line(csv, c);
	} else if (!separates(csv, c) && c != EOF) {
		*why = "there is text after a cell's closing quote";
		return -2;
	}
	while (!quoted && *n > begin && csv->text[*n - 1] == ' ')
		(*n)--;
	return c;
}

static bool is_empty(const struct csv *csv)
{
	for (size_t i = 0; i < csv->n; i++)
		if (csv->cells[i][csv->quoted[i] ? 0 : sim_blank_span(csv->cells[i])])
			return false;
	return true;
}

static void decode_cells(struct csv *csv)
{
	csv->plain = (!csv->separator || csv->separator == ',') &&
		     (!csv->line_end || *csv->line_end == '\n');
	for (size_t i = 0; i < csv->n; i++)
		if (csv->quoted[i] && !needs_quotes(csv->cells[i]))
			csv->plain = false;
	for (size_t i = 0; i < csv->n; i++) {
		if (!*csv->cells[i])
			continue;
		if (!csv->quoted[i] && !(csv->plain && csv->exact))
			sim_blank_trim(csv->cells[i]);
		if (!csv->plain && csv_is_escaped(csv->cells[i]))
			csv->cells[i]++;
	}
}

static bool is_utf8(const char *text, size_t size)
{
	for (size_t i = 0, n; i < size; i += n) {
		n = (unsigned char)text[i] < 0x80 ? 1 : utf8_letter(text + i);
		if (!n)
			return false;
	}
	return true;
}

/* Windows-1252 differs from Latin-1, and so from Unicode, only at 0x80 to 0x9f. */
static void convert_windows_1252(struct csv *csv, size_t size)
{
	static const unsigned short high[32] = {
		0x20ac, 0xfffd, 0x201a, 0x0192, 0x201e, 0x2026, 0x2020, 0x2021,
		0x02c6, 0x2030, 0x0160, 0x2039, 0x0152, 0xfffd, 0x017d, 0xfffd,
		0xfffd, 0x2018, 0x2019, 0x201c, 0x201d, 0x2022, 0x2013, 0x2014,
		0x02dc, 0x2122, 0x0161, 0x203a, 0x0153, 0xfffd, 0x017e, 0x0178,
	};
	char *bytes = csv->text;
	size_t n = 0;

	csv->text = NULL;
	csv->room = 0;
	csv->windows_1252 = true;
	for (size_t i = 0; i < size; i++) {
		int c = (unsigned char)bytes[i];

		if (c >= 0x80 && c < 0xa0)
			c = high[c - 0x80];
		if (c >= 0x800) {
			put(csv, &n, 0xe0 | c >> 12);
			put(csv, &n, 0x80 | (c >> 6 & 0x3f));
		} else if (c >= 0x80) {
			put(csv, &n, 0xc0 | c >> 6);
		}
		put(csv, &n, c < 0x80 ? c : 0x80 | (c & 0x3f));
	}
	free(bytes);
}

static bool add_cell(struct csv *csv)
{
	if (csv->n == (csv->wide ? CSV_WIDE_CELLS_MAX : CSV_CELLS_MAX))
		return false;
	if (csv->n++ < csv->cells_room)
		return true;
	csv->cells_room = csv->cells_room ? csv->cells_room * 2 : CSV_CELLS_MAX;
	csv->cells = checked_realloc(csv->cells, csv->cells_room * sizeof(*csv->cells));
	csv->quoted = checked_realloc(csv->quoted, csv->cells_room * sizeof(*csv->quoted));
	return true;
}

static void find_cells(struct csv *csv, size_t size)
{
	char *cell;

	if (!is_utf8(csv->text, size))
		convert_windows_1252(csv, size);
	cell = csv->text;
	for (size_t i = 0; i < csv->n; i++) {
		csv->cells[i] = cell;
		cell += *cell ? strlen(cell) + 1 : 1;
	}
}

static int read_row(struct csv *csv, const char **why)
{
	size_t n = 0;
	int end;

	csv->n = csv->padding = csv->row_bytes = 0;
	csv->line = csv->lines + 1;
	if (++csv->rows > CSV_WIDE_ROWS_MAX && csv->wide) {
		*why = "the file has more than 2,000,000 rows";
		return -1;
	}
	do {
		if (!add_cell(csv)) {
			*why = csv->wide ? "it has more than 200,000 cells"
					 : "it has too many cells";
			return -1;
		}
		end = read_cell(csv, &n, why);
		if (too_long(csv)) {
			*why = csv->wide ? "line too long: it is longer than 8 MiB"
					 : "line too long: it is longer than 1 MiB";
			return -1;
		}
		if (end == -2)
			return -1;
		put(csv, &n, '\0');
	} while (end != '\n' && end != EOF);
	find_cells(csv, n);
	csv->lines += end == '\n';
	decode_cells(csv);
	for (; csv->n > csv->width && !*csv->cells[csv->n - 1]; csv->n--)
		csv->padding++;
	return end == EOF && is_empty(csv) ? 0 : 1;
}

/* Excel's first line "sep=;". A usual separator has already ended the cell. */
static bool declares_separator(struct csv *csv)
{
	const char *cell = csv->cells[0];

	if (csv->rows != 1 || csv->n != 1 || strncasecmp(cell, "sep=", 4) != 0 || strlen(cell) > 5)
		return false;
	csv->declared = csv->separator;
	if (cell[4] && cell[4] != '"')
		csv->declared = cell[4];
	return csv->declared;
}

int csv_read(struct csv *csv, const char **why)
{
	int got;

	while ((got = read_row(csv, why)) == 1 && (is_empty(csv) || declares_separator(csv)))
		if (!csv->width)
			csv_skip_title(csv);
	if (got == 1 && !csv->width)
		csv->width = csv->n;
	return got;
}

void csv_skip_title(struct csv *csv)
{
	csv->separator = csv->declared;
	csv->width = 0;
}

static void write_cell(FILE *out, const char *text, bool quoted)
{
	bool escaped = needs_escape(text);
	size_t n = strlen(text);

	if (!quoted && !escaped && !needs_quotes(text) && !sim_blank_span(text) &&
	    sim_blank_end(text, n) == n) {
		fputs(text, out);
		return;
	}
	fputs(escaped ? "\"'" : "\"", out);
	for (; *text; text++) {
		if (*text == '"')
			putc_unlocked('"', out);
		putc_unlocked(*text, out);
	}
	putc_unlocked('"', out);
}

/* A row with an escape must not be plain. Usually the quotes around the escaped cell ensure that. If it
 * needs them anyway, another cell is quoted; if all cells do, the row ends in CRLF. */
void csv_write_as(FILE *out, const struct csv_style *style, const char *const *cells, size_t n)
{
	bool plain = style->separator == ',' && *style->line_end == '\n', escapes = false;
	size_t spare = n;

	for (size_t i = 0; i < n; i++) {
		bool escaped = cells[i] && needs_escape(cells[i]);

		escapes = escapes || escaped;
		if (!cells[i] || !needs_quotes(cells[i])) {
			plain = plain && !escaped;
			spare = i;
		}
	}
	for (size_t i = 0; i < n; i++) {
		const char *cell = cells[i] ? cells[i] : "";

		if (i)
			putc_unlocked(style->separator, out);
		write_cell(out, cell,
			   (escapes && plain && i == spare) || strchr(cell, style->separator));
	}
	fputs(escapes && plain && spare == n ? "\r\n" : style->line_end, out);
}

void csv_write(FILE *out, const char *const *cells, size_t n)
{
	csv_write_as(out, &(struct csv_style){ ',', "\n" }, cells, n);
}
