/* Tells Rehome's own CSV format from that of Bulk Administration, and imports the latter. */
#include "sim/admin/transfer.h"

#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "sim/admin/bat/bat.h"
#include "sim/admin/transfer_column.h"
#include "sim/base/csv.h"
#include "sim/base/nearest.h"
#include "sim/base/sheet.h"

enum format { NO_HEADING, OWN_FORMAT, BAT_FORMAT };

/* A heading is BAT's if it has a column that only BAT knows, and Rehome's own format does not know
 * more of its columns. With fewer than two of Rehome's columns and no key, the row is a title. */
static enum format format_of(const struct admin_kind *kind, const struct csv *row)
{
	bool *in_bat = checked_calloc(row->n, sizeof(*in_bat));
	bool bat = false, key = false;
	size_t own = 0, known_to_bat = 0;

	bat_is_heading(kind, row->cells, row->n, in_bat);
	for (size_t i = 0; i < row->n; i++) {
		const struct transfer_column c = transfer_column(kind, row->cells[i]);

		own += c.role != TRANSFER_UNKNOWN;
		known_to_bat += in_bat[i];
		key = key || (c.how.how & ADMIN_KEY);
		bat = bat || (c.role != TRANSFER_COLUMN && in_bat[i]);
	}
	free(in_bat);
	if (bat && known_to_bat >= own)
		return BAT_FORMAT;
	return key || own > 1 ? OWN_FORMAT : NO_HEADING;
}

/* Reads the rows after the heading in `csv`, if a column has no heading. */
static int check_unnamed(struct csv *csv, struct db_error *e)
{
	const size_t n = csv->n;
	bool *unnamed = checked_calloc(n, sizeof(*unnamed)), any = false;
	const char *why;
	int rc = 0;

	for (size_t i = 0; i < n; i++) {
		unnamed[i] = !*csv->cells[i];
		any = any || unnamed[i];
	}
	while (any && !rc && csv_read(csv, &why) > 0)
		for (size_t i = 0; !rc && i < n && i < csv->n; i++)
			if (unnamed[i] && *csv->cells[i])
				rc = db_error_set(
					e, DB_EINPUT,
					"Column %zu has a value on line %zu, but no heading; "
					"name or delete it.",
					i + 1, csv->line);
	free(unnamed);
	return rc;
}

int work_import_format(struct work *w, size_t *titles, bool *is_bat, struct db_error *e)
{
	const off_t start = ftello(w->in);
	enum format format = NO_HEADING;
	const char *why;
	struct csv csv;
	bool at_heading;
	int rc;

	csv_open(&csv, w->in);
	csv_widen(&csv);
	while (*titles < SHEET_TITLE_ROWS_MAX && csv_read(&csv, &why) > 0 &&
	       (format = format_of(w->kind, &csv)) == NO_HEADING) {
		csv_skip_title(&csv);
		(*titles)++;
	}
	/* A single cell such as "Name" is a title if a wider heading follows. */
	at_heading = format != NO_HEADING;
	if (at_heading && csv.n == 1) {
		csv_skip_title(&csv);
		at_heading = csv_read(&csv, &why) > 0 && csv.n > 1 &&
			     format_of(w->kind, &csv) != NO_HEADING;
		if (at_heading) {
			format = format_of(w->kind, &csv);
			(*titles)++;
		}
	}
	rc = at_heading ? check_unnamed(&csv, e) : 0;
	csv_close(&csv);
	if (format == NO_HEADING)
		*titles = 0;
	fseeko(w->in, start, SEEK_SET);
	*is_bat = format == BAT_FORMAT;
	return rc;
}

static int check_columns(const struct bat *bat, const struct admin_kind *kind, struct db_error *e)
{
	const json_t *table = json_array_get(bat_ignored_columns(bat), 0);
	const char *name = json_string_value(json_array_get(json_object_get(table, "columns"), 0));
	struct sim_nearest near;

	if (!name)
		return 0;
	sim_nearest_begin(&near, name);
	bat_try_headings(kind, &near);
	return db_error_set(e, DB_EINPUT,
			    "The file has Bulk Administration headings, among which the column "
			    "'%.100s' is unknown or repeated. Rename or delete it, or use 'rehome "
			    "import', which ignores such columns%s",
			    name, *sim_nearest_hint(&near) ? near.says : ".");
}

int work_import_bat(struct work *w, const char *path, struct db_error *e)
{
	struct bat *bat = bat_new();
	const json_t *objects;
	int rc = bat_read(bat, w->in, strcmp(path, "-") != 0 ? path : "standard input", w->kind, e);

	if (!rc)
		rc = check_columns(bat, w->kind, e);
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
