#include "sim/base/table.h"

#include <ctype.h>
#include <stdarg.h>
#include <stdbool.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/json_text.h"

#define COLUMNS_MAX 12

struct sim_table {
	char **rows;
	size_t n;
	size_t width[COLUMNS_MAX];
};

struct sim_table *sim_table_new(void)
{
	struct sim_table *t = calloc(1, sizeof(*t));

	if (!t)
		abort();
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

static void end(struct sim_table **table)
{
	for (size_t r = 0; r < (*table)->n; r++)
		free((*table)->rows[r]);
	free((*table)->rows);
	free(*table);
	*table = NULL;
}

void sim_table_print(struct sim_table **table, FILE *out)
{
	struct sim_table *t = *table;

	for (size_t r = 0; r < t->n; r++) {
		const char *cell = t->rows[r];

		for (size_t c = 0; c < COLUMNS_MAX; c++) {
			size_t bytes = strcspn(cell, "\t");
			size_t pad = t->width[c] - length(cell, bytes);

			fwrite(cell, 1, bytes, out);
			if (!cell[bytes])
				break;
			/* No blanks at the end of a line. */
			if (cell[bytes + 1])
				fprintf(out, "%*s", (int)pad + 2, "");
			cell += bytes + 1;
		}
		fputc('\n', out);
	}
	end(table);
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
	end(table);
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
	end(table);
	return all;
}

void sim_table_show(struct sim_table **table, const char *types, FILE *out)
{
	if (types)
		sim_json_print(out, sim_table_json(table, types));
	else
		sim_table_print(table, out);
}
