/* Leaves out invalid rows, for --skip-invalid.
 *
 * A row is written in several steps, and can share its numbers with other rows, so it cannot be
 * undone alone. A pass therefore only marks the rows that fail. bat_write then undoes the pass and
 * repeats it without them, which gives the same database as an export that never had those rows. */
#include "sim/admin/bat/bat_private.h"

#include "sim/admin/unchecked.h"

void bat_skip_invalid(struct bat *bat)
{
	bat->skips_invalid = true;
}

bool bat_could_skip(const struct bat *bat)
{
	return bat->could_skip;
}

int bat_reject(struct bat *bat, const struct bat_row *row, int rc, struct db_error *e)
{
	struct bat_row *marked = (struct bat_row *)(uintptr_t)row;

	if (!row ||
	    (rc != DB_EINPUT && rc != DB_ECONSTRAINT && rc != DB_ENOTFOUND && rc != DB_EINUSE))
		return rc;
	if (bat_is_ambiguous(e))
		return rc;
	if (!bat->fault.row)
		bat_locate((struct bat_place){ row, BAT_FIELDS, 0 }, e);
	bat->could_skip = !bat->skips_invalid;
	if (!bat->skips_invalid)
		return rc;
	if (!row->invalid) {
		marked->invalid = sim_memory_text(bat->memory, bat->cause.text);
		marked->culprit = bat->fault_slot;
		bat->invalid_n++;
	}
	return 0;
}

void bat_drop_invalid(struct bat *bat)
{
	for (enum bat_file file = 0; file < BAT_FILES; file++)
		for (struct bat_row **link = &bat->rows[file]; *link;)
			if ((*link)->invalid)
				*link = (*link)->next;
			else
				link = &(*link)->next;
}

/* A file replaces the record of an earlier file of the same name. */
static int record(struct bat *bat, struct db_error *e)
{
	char text[2 * BAT_NAME_SIZE];
	int rc = bat->complete && bat->removes
			 ? admin_unchecked_drop(bat->admin, "row", NULL, NULL, e)
			 : 0;

	for (const struct bat_row *row = bat->first_read; row && !rc; row = row->next_read) {
		if (!row->next_read || row->next_read->table != row->table)
			rc = admin_look(bat->admin,
					"DELETE FROM rehomeunchecked WHERE kind = 'row' AND"
					" rtrim(name, '0123456789') = ?1 || ' row '",
					1, &row->table->name, text, sizeof(text), e);
	}
	for (const struct bat_row *row = bat->first_read; row && !rc; row = row->next_read) {
		if (!row->invalid)
			continue;
		snprintf(text, sizeof(text), "%s row %zu", row->table->name, row->number);
		rc = admin_unchecked_add(bat->admin, "row", text, bat_kind(row->table->file)->name,
					 "it is invalid, so the import left it out", e);
	}
	return rc;
}

int bat_report_invalid(struct bat *bat, struct db_error *e)
{
	json_t *list = json_array();

	json_object_set_new(bat->report, "invalid_rows", list);
	for (const struct bat_row *row = bat->first_read; row; row = row->next_read) {
		const struct bat_slot *s = row->culprit;

		if (!row->invalid)
			continue;
		json_array_append_new(
			list,
			json_pack("{s:s, s:I, s:I, s:o?, s:o?, s:o}", "file", row->table->name,
				  "row", (json_int_t)row->number, "line", (json_int_t)row->line,
				  "column", s ? json_integer((json_int_t)s->column + 1) : NULL,
				  "heading", s ? bat_string(s->heading, SIZE_MAX) : NULL, "reason",
				  bat_string(row->invalid, SIZE_MAX)));
		bat_count(bat, bat_kind(row->table->file), BAT_SKIPPED);
	}
	return bat->flags & BAT_ASSUME ? record(bat, e) : 0;
}
