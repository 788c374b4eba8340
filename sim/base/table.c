#include "sim/base/table.h"

#include <ctype.h>
#include <stdarg.h>
#include <stdbool.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "sim/base/json_text.h"
#include "sim/base/wrap.h"

#define COLUMNS_MAX 12
#define FOLD_INDENT 4

struct sim_table {
	char **rows;
	size_t n;
	size_t width[COLUMNS_MAX];
};

struct sim_table *sim_table_new(void)
{
	struct sim_table *t = checked_calloc(1, sizeof(*t));

	return t;
}

/* Characters, not bytes. */
static size_t length(const char *text, size_t bytes)
{
	size_t n = 0;

	for (size_t i = 0; i < bytes; i++)
		n += ((unsigned char)text[i] & 0xc0) != 0x80;
	return n;
}

void sim_table_row(struct sim_table *table, const char *format, ...)
{
	const char *cell;
	va_list ap;
	char *row;

	table->rows = realloc(table->rows, (table->n + 1) * sizeof(*table->rows));
	va_start(ap, format);
	if (!table->rows || vasprintf(&row, format, ap) < 0)
		abort();
	va_end(ap);
	table->rows[table->n++] = row;
	cell = row;
	for (size_t c = 0; c < COLUMNS_MAX; c++) {
		size_t bytes = strcspn(cell, "\t");

		if (length(cell, bytes) > table->width[c])
			table->width[c] = length(cell, bytes);
		if (!cell[bytes])
			break;
		cell += bytes + 1;
	}
}

void sim_table_destroy(struct sim_table **table)
{
	for (size_t r = 0; r < (*table)->n; r++)
		free((*table)->rows[r]);
	free((*table)->rows);
	free(*table);
	*table = NULL;
}

/* Sets where each column starts, and whether on a new line. Without a limit, columns is 0. */
static void lay_out(const struct sim_table *t, size_t columns, size_t *start, bool *folded)
{
	for (size_t c = 1; c < COLUMNS_MAX; c++) {
		const bool last = c + 1 == COLUMNS_MAX || !t->width[c + 1];

		start[c] = start[c - 1] + t->width[c - 1] + 2;
		folded[c] = columns && start[c] + t->width[c] > columns &&
			    !(last && start[c] <= SIM_WRAP_INDENT_MAX(columns));
		if (folded[c])
			start[c] = FOLD_INDENT;
	}
}

void sim_table_print(struct sim_table **table, FILE *out)
{
	const struct sim_table *t = *table;
	size_t start[COLUMNS_MAX] = { 0 };
	bool folded[COLUMNS_MAX] = { false };

	lay_out(t, sim_wrap_width(out), start, folded);
	for (size_t r = 0; r < t->n; r++) {
		const char *cell = t->rows[r];

		for (size_t c = 0, at = 0; c < COLUMNS_MAX && *cell; c++) {
			const size_t bytes = strcspn(cell, "\t");

			if (folded[c] && !cell[strspn(cell, "\t")])
				break;
			fprintf(out, "%s%*s%.*s", folded[c] ? "\n" : "",
				(int)(start[c] - (folded[c] ? 0 : at)), "", (int)bytes, cell);
			at = start[c] + length(cell, bytes);
			cell += bytes + (cell[bytes] != '\0');
		}
		fputc('\n', out);
	}
	sim_table_destroy(table);
}

void sim_table_fit(struct sim_table **table, FILE *out, size_t columns)
{
	const struct sim_table *t = *table;
	size_t width = 0;

	for (size_t c = 0; c < COLUMNS_MAX; c++)
		width += t->width[c] ? t->width[c] + (c ? 2 : 0) : 0;
	if (width <= columns) {
		sim_table_print(table, out);
		return;
	}
	for (size_t r = 1; r < t->n; r++)
		for (const char *head = t->rows[0], *cell = t->rows[r]; head && cell;) {
			if (*cell && *cell != '\t')
				fprintf(out, "%s%-12.*s  %.*s\n",
					r > 1 && head == t->rows[0] ? "\n" : "",
					(int)strcspn(head, "\t"), head, (int)strcspn(cell, "\t"),
					cell);
			head = strchr(head, '\t') ? strchr(head, '\t') + 1 : NULL;
			cell = strchr(cell, '\t') ? strchr(cell, '\t') + 1 : NULL;
		}
	sim_table_destroy(table);
}

static const char *next_line(const char *line)
{
	line += strcspn(line, "\n");
	return line + (*line != '\0');
}

/* Whether a cell starts at this offset in some row, and no row has text just before it. */
static bool starts_column(const char *rows, const char *end, size_t at)
{
	bool used = false;

	for (const char *row = rows; row < end; row = next_line(row)) {
		const size_t n = strcspn(row, "\n");

		if ((n > at - 2 && row[at - 2] != ' ') || (n > at - 1 && row[at - 1] != ' '))
			return false;
		used |= n > at && row[at] != ' ';
	}
	return used;
}

static void reprint_rows(const char *rows, const char *end, size_t width, FILE *out)
{
	struct sim_table *t = sim_table_new();
	size_t start[COLUMNS_MAX + 1] = { 0 }, columns = 1;
	char *cells = checked_malloc(width + 1);

	for (size_t at = 2; at < width && columns < COLUMNS_MAX; at++)
		if (starts_column(rows, end, at))
			start[columns++] = at;
	for (const char *row = rows; row < end; row = next_line(row)) {
		size_t n = 0;

		for (size_t at = 0, c = 1; row[at] && row[at] != '\n'; at++) {
			if (c < columns && at == start[c]) {
				while (n && cells[n - 1] == ' ')
					n--;
				cells[n++] = '\t';
				c++;
			}
			cells[n++] = row[at];
		}
		sim_table_row(t, "%.*s", (int)n, cells);
	}
	free(cells);
	sim_table_print(&t, out);
}

void sim_table_reprint(const char *text, FILE *out)
{
	const size_t columns = sim_wrap_width(out);

	for (const char *end; columns && *text; text = end) {
		const bool heading = text[strspn(text, "ABCDEFGHIJKLMNOPQRSTUVWXYZ ")] == '\n';
		size_t width = 0, n;

		for (end = text; heading && memmem(end, n = strcspn(end, "\n"), "  ", 2);
		     end = next_line(end))
			width = n > width ? n : width;
		if (end == text)
			end = next_line(text);
		if (width > columns)
			reprint_rows(text, end, width, out);
		else
			fwrite(text, 1, (size_t)(end - text), out);
	}
	fputs(text, out);
}

/* ---- JSON -------------------------------------------------------------------------------- */

static void make_key(char *head)
{
	for (; *head; head++)
		*head = *head == ' ' ? '_' : (char)tolower((unsigned char)*head);
}

static json_t *list(char *cell)
{
	json_t *all = json_array();

	for (char *one; (one = strsep(&cell, ","));)
		json_array_append_new(all, sim_json_text(one));
	return all;
}

static json_t *value(char *cell, char type)
{
	bool none = !*cell || !strcmp(cell, "-");

	if (type == 'l')
		return none ? json_array() : list(cell);
	if (none)
		return json_null();
	return type == 'n' ? json_integer(strtoll(cell, NULL, 10)) : sim_json_text(cell);
}

json_t *sim_table_json(struct sim_table **table, const char *types)
{
	struct sim_table *t = *table;
	json_t *all = json_array();
	char *keys[COLUMNS_MAX], *heads = t->rows[0];

	for (size_t c = 0; types[c]; c++) {
		keys[c] = strsep(&heads, "\t");
		make_key(keys[c]);
	}
	for (size_t r = 1; r < t->n; r++) {
		char *cells = t->rows[r], *cell;
		json_t *row = json_object();

		for (size_t c = 0; types[c] && (cell = strsep(&cells, "\t")); c++)
			json_object_set_new(row, keys[c], value(cell, types[c]));
		json_array_append_new(all, row);
	}
	sim_table_destroy(table);
	return all;
}

void sim_table_show(struct sim_table **table, const char *types, FILE *out)
{
	if (types)
		sim_json_print(out, sim_table_json(table, types));
	else
		sim_table_print(table, out);
}
