/* Tells Rehome's own CSV format from that of Bulk Administration, and imports the latter. */
#include "sim/admin/transfer.h"

#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "sim/admin/bat/bat.h"
#include "sim/base/csv.h"
#include "sim/base/sheet.h"

enum format { NO_HEADING, OWN_FORMAT, BAT_FORMAT };

/* A heading is BAT's if it has a column that only BAT knows. With fewer than two of Rehome's columns
 * and no key, the row is a title. */
static enum format format_of(const struct admin_kind *kind, const struct csv *row)
{
	bool *in_bat = checked_calloc(row->n, sizeof(*in_bat));
	bool bat = false, key = false;
	size_t own = 0;

	bat_is_heading(kind, row->cells, row->n, in_bat);
	for (size_t i = 0; i < row->n; i++) {
		const int column = admin_column(kind, row->cells[i], strlen(row->cells[i]));

		own += column >= 0;
		key = key || (column >= 0 && (kind->columns[column].how & ADMIN_KEY));
		bat = bat || (column < 0 && in_bat[i]);
	}
	free(in_bat);
	return bat ? BAT_FORMAT : key || own > 1 ? OWN_FORMAT : NO_HEADING;
}

bool work_import_is_bat(struct work *w, size_t *titles)
{
	const off_t start = ftello(w->in);
	enum format format = NO_HEADING;
	const char *why;
	struct csv csv;

	csv_open(&csv, w->in);
	csv_widen(&csv);
	while (*titles < SHEET_TITLE_ROWS_MAX && csv_read(&csv, &why) > 0 &&
	       (format = format_of(w->kind, &csv)) == NO_HEADING) {
		csv_skip_title(&csv);
		(*titles)++;
	}
	/* A single cell such as "Name" is a title if a wider heading follows. */
	if (format != NO_HEADING && csv.n == 1) {
		csv_skip_title(&csv);
		if (csv_read(&csv, &why) > 0 && csv.n > 1 &&
		    format_of(w->kind, &csv) != NO_HEADING) {
			format = format_of(w->kind, &csv);
			(*titles)++;
		}
	}
	csv_close(&csv);
	if (format == NO_HEADING)
		*titles = 0;
	fseeko(w->in, start, SEEK_SET);
	return format == BAT_FORMAT;
}

int work_import_bat(struct work *w, const char *path, struct db_error *e)
{
	struct bat *bat = bat_new();
	const json_t *objects;
	int rc = bat_read(bat, w->in, strcmp(path, "-") != 0 ? path : "standard input", w->kind, e);

	if (!rc)
		rc = bat_write(bat, &w->admin, w->update ? BAT_UPDATE : 0, e);
	if (rc) {
		const struct db_error cause = *e;

		db_error_set(e, rc, "%.570s Nothing was imported.", cause.text);
	} else {
		w->bat_report = json_incref(bat_report(bat));
	}
	objects = json_object_get(w->bat_report, "objects");
	for (size_t i = 0; i < json_array_size(objects); i++) {
		const json_t *counts = json_array_get(objects, i);

		if (strcmp(json_string_value(json_object_get(counts, "kind")), w->kind->name) != 0)
			continue;
		w->added = (size_t)json_integer_value(json_object_get(counts, "added"));
		w->changed = (size_t)json_integer_value(json_object_get(counts, "changed"));
	}
	bat_free(bat);
	return rc;
}
