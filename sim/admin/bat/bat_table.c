/* Reads a BAT file, and keeps the cells that the import uses. */
#include "sim/admin/bat/bat_update.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "sim/base/csv.h"
#include "sim/base/sheet.h"

struct reader {
	struct bat *bat;
	struct csv csv;
	const char *name;
	struct bat_table *table;
	const char **headings;
	bool *used;    /* for each column: it is read */
	bool *valued;  /* for each column: some row has more than a default in it */
	size_t xml;    /* the column of product-specific XML, or SIZE_MAX */
	size_t number; /* of the current row */
	int got;       /* the result of csv_read for it */
	const char *why;
	const char *advice; /* if it is not imported, but may be an update file */
	bool typed;	    /* the caller has given the type */
	bool resembles;	    /* its name is that of a file that is not imported */
	bool short_rows, no_heading;
};

/* ---- rows ---------------------------------------------------------------------------- */

static int bad_row(const struct reader *r, const char *why, struct db_error *e)
{
	if (!r->table)
		return db_error_set(e, DB_EINPUT, "%.100s: line %zu: %s.", r->name, r->csv.line,
				    why);
	return db_error_set(e, DB_EINPUT, "%.100s: row %zu (line %zu): %s.", r->name, r->number,
			    r->csv.line, why);
}

static void remark(struct reader *r, const char *reason, const char *name)
{
	json_array_append_new(
		json_object_get(r->bat->input, "remarks"),
		json_pack("{s:s, s:o}", "reason", reason, "name", bat_string(name, SIZE_MAX)));
}

static bool ends_tag(const char *text)
{
	return *text && text[strlen(text) - 1] == '>';
}

/* CUCM does not quote the commas in a phone's XML. The column is not read, so its rest is dropped. */
static void skip_split_xml(struct reader *r)
{
	struct csv *csv = &r->csv;
	size_t last = r->xml;

	if (last >= csv->n || csv->quoted[last] || csv->cells[last][0] != '<')
		return;
	while (last < csv->n && !ends_tag(csv->cells[last]))
		last++;
	if (last == csv->n || last == r->xml)
		return;
	csv->padding += last - r->xml;
	memmove(csv->cells + r->xml, csv->cells + last, (csv->n - last) * sizeof(*csv->cells));
	csv->n -= last - r->xml;
}

/* Nor does it quote the comma in a hunt option. */
static void join_hunt_options(struct reader *r)
{
	static const char *const ends[] = { "try next group in Hunt List",
					    "but do not go to next group",
					    "and go directly to next group" };
	struct csv *csv = &r->csv;

	for (size_t i = 1; r->table->file == BAT_LINE_GROUP && i < csv->n && i <= csv->width; i++)
		for (size_t k = 0; k < sizeof(ends) / sizeof(ends[0]) && i < csv->n; k++) {
			char option[BAT_KEY_SIZE] = "";

			if (strcasecmp(csv->cells[i], ends[k]) != 0)
				continue;
			snprintf(option, sizeof(option), "%.60s, %s", csv->cells[i - 1], ends[k]);
			csv->cells[i - 1] = memcpy(sim_memory_alloc(r->bat->memory, sizeof(option)),
						   option, sizeof(option));
			csv->n--;
			memmove(csv->cells + i, csv->cells + i + 1,
				(csv->n - i) * sizeof(*csv->cells));
		}
}

static bool repeats_heading(const struct reader *r)
{
	for (size_t i = 0; i < r->csv.width; i++)
		if (i >= r->csv.n || strcmp(r->csv.cells[i], r->headings[i]) != 0)
			return false;
	return r->csv.width > 1;
}

static int check_shape(struct reader *r, const struct bat_row *row, struct db_error *e)
{
	const struct csv *csv = &r->csv;
	const struct bat_place at = { row, BAT_FIELDS, 0 };
	const bool is_short = csv->n + csv->padding < csv->width;
	char place[BAT_NAME_SIZE];

	if (sheet_is_total(csv->cells, csv->n) ||
	    (csv->n == 1 && csv->width > 1 && sheet_is_total((char *[]){ csv->cells[0], "" }, 2)))
		return bat_fail(at, e, "%s.", sheet_total_message);
	if (csv->n > csv->width)
		return bat_fail(at, e,
				"it has %zu cells, but the heading has %zu; quote values that "
				"contain the separator.",
				csv->n, csv->width);
	r->short_rows = r->short_rows || (is_short && !csv->unterminated);
	if (!is_short || !csv->unterminated)
		return 0;
	bat_cover(r->bat, r->table->file, BAT_DAMAGED);
	snprintf(place, sizeof(place), "%.100s row %zu (%.60s)", r->name, r->number,
		 r->headings[csv->n - 1]);
	remark(r,
	       "these last rows are shorter than the heading, so the rest counts as empty; if the "
	       "file was cut off, the value in the named column is incomplete",
	       place);
	return 0;
}

static void append(struct bat *bat, struct bat_row *row)
{
	const enum bat_file file = row->table->file;

	*(bat->last[file] ? &bat->last[file]->next : &bat->rows[file]) = row;
	bat->last[file] = row;
	*(bat->last_read ? &bat->last_read->next_read : &bat->first_read) = row;
	bat->last_read = row;
	bat->rows_n++;
}

static int fill_row(struct reader *r, struct bat_row *row, char *text, struct db_error *e)
{
	const struct bat_table *table = r->table;

	for (const struct bat_slot *s = table->slots; s < table->slots + table->n; s++) {
		const enum bat_type type = bat_columns[s->field].type;
		const char *value, *why;

		if (s->column >= r->csv.n || !*r->csv.cells[s->column])
			continue;
		why = bat_clean(&bat_columns[s->field], r->csv.cells[s->column], &value);
		if (why)
			return bat_fail((struct bat_place){ row, s->field, s->index }, e,
					"'%.40s' %s.", value, why);
		if (!*value)
			continue;
		row->cells[row->n++] = (struct bat_cell){ s, text };
		if (*value == '+' && (type == BAT_TYPE_DN || type == BAT_TYPE_PATTERN))
			*text++ = '\\';
		text = stpcpy(text, value) + 1;
	}
	return 0;
}

static int keep_row(struct reader *r, struct db_error *e)
{
	const struct bat_table *table = r->table;
	size_t n = 0, bytes = 0;
	struct bat_row *row;
	int rc;

	for (size_t i = 0; i < r->csv.n && i < r->csv.width; i++) {
		const char *cell = r->csv.cells[i];

		if (*cell && r->used[i]) {
			n++;
			bytes += strlen(cell) + 2;
		} else if (*cell && !r->valued[i]) {
			r->valued[i] = !bat_is_default(cell);
		}
	}
	bytes += sizeof(*row) + n * sizeof(row->cells[0]);
	r->bat->bytes += bytes + table->n; /* even an empty cell takes time */
	if (r->bat->rows_n == BAT_ROWS_MAX)
		return bad_row(r, "the export has more than 500,000 rows to import", e);
	if (r->bat->bytes > BAT_MEMORY_MAX)
		return bad_row(r, "the export has more than 512 MiB of values to import", e);
	row = sim_memory_alloc(r->bat->memory, bytes);
	*row = (struct bat_row){ .table = table, .number = r->number, .line = r->csv.line };
	append(r->bat, row);
	rc = check_shape(r, row, e);
	if (!rc)
		rc = fill_row(r, row, (char *)(row->cells + n), e);
	if (rc)
		bat_cover(r->bat, table->file, BAT_DAMAGED);
	return bat_reject(r->bat, row, rc, e);
}

static int read_rows(struct reader *r, struct db_error *e)
{
	const struct bat_row *total = NULL; /* "Total" is a name unless it is in the last row */

	for (; r->got; r->got = csv_read(&r->csv, &r->why)) {
		r->number++;
		if (r->got < 0)
			return bad_row(r, r->why, e);
		/* A table that was copied from Markdown ends with a fence. */
		if (repeats_heading(r) || (r->csv.n == 1 && strcmp(r->csv.cells[0], "```") == 0))
			continue;
		skip_split_xml(r);
		join_hunt_options(r);
		if (keep_row(r, e))
			return e->code;
		total = r->csv.n == 1 && sheet_is_total((char *[]){ r->csv.cells[0], "" }, 2)
				? r->bat->last_read
				: NULL;
		bat_progress(r->bat, r->name, r->number, 0);
	}
	if (!total)
		return 0;
	bat_fail((struct bat_place){ total, BAT_FIELDS, 0 }, e, "%s.", sheet_total_message);
	return bat_reject(r->bat, total, e->code, e);
}

/* ---- the heading --------------------------------------------------------------------- */

static int compare_slots(const void *left, const void *right)
{
	const struct bat_slot *a = left, *b = right;

	if (a->index != b->index)
		return a->index < b->index ? -1 : 1;
	if (a->field != b->field)
		return a->field < b->field ? -1 : 1;
	return a->column < b->column ? -1 : 1;
}

/* Of two spellings of a column, the first is read. */
static int drop_duplicates(struct reader *r, struct db_error *e)
{
	struct bat_table *table = r->table;
	size_t n = 0;

	for (size_t i = 0; i < table->n; i++) {
		const struct bat_slot *s = &table->slots[i],
				      *kept = n ? &table->slots[n - 1] : NULL;

		if (!kept || kept->field != s->field || kept->index != s->index) {
			r->used[s->column] = true;
			table->slots[n++] = *s;
		} else if (strcasecmp(kept->heading, s->heading) == 0 &&
			   bat_columns[s->field].type != BAT_TYPE_MARK) {
			return db_error_set(
				e, DB_EINPUT,
				"%.100s: line %zu, column %zu (%.60s): column %zu has the "
				"same heading; delete one of them.",
				r->name, r->csv.line, s->column + 1, s->heading, kept->column + 1);
		}
	}
	table->n = n;
	return 0;
}

/* CUCM numbers the columns of a list 0 if no row has a value in them. */
static void note_empty_list(struct bat_table *table, const char *heading)
{
	const size_t n = strlen(heading);

	table->has_empty_lists |= n > 2 && strcmp(heading + n - 2, " 0") == 0;
}

static int take_heading(struct reader *r, enum bat_file file, struct db_error *e)
{
	struct sim_memory *memory = r->bat->memory;
	const size_t n = r->csv.n;
	struct bat_table *table = sim_memory_alloc(memory, sizeof(*table));

	r->bat->bytes += r->csv.row_bytes + n * 2 * sizeof(*table->slots);
	if (r->bat->bytes > BAT_MEMORY_MAX)
		return bad_row(r, "the export has more than 512 MiB of values to import", e);
	*table = (struct bat_table){ .file = file,
				     .name = r->name,
				     .slots = sim_memory_alloc(memory, n * sizeof(*table->slots)),
				     .bat = r->bat };
	r->table = table;
	r->bat->headed |= 1ull << file;
	r->headings = sim_memory_alloc(memory, n * sizeof(*r->headings));
	r->used = sim_memory_alloc(memory, n);
	r->valued = sim_memory_alloc(memory, n);
	r->xml = SIZE_MAX;
	for (size_t i = 0; i < n; i++) {
		struct bat_slot slot = { .column = i };

		bat_flatten(r->csv.cells[i]);
		slot.heading = r->headings[i] = sim_memory_text(memory, r->csv.cells[i]);
		slot.field = bat_field_of(file, slot.heading, &slot.index);
		if (slot.field != BAT_FIELDS)
			table->slots[table->n++] = slot;
		else if (strcasecmp(slot.heading, "XML") == 0)
			r->xml = i;
		else
			note_empty_list(table, slot.heading);
	}
	qsort(table->slots, table->n, sizeof(*table->slots), compare_slots);
	table->coverage = bat_coverage_of(table);
	table->is_narrow = bat_is_narrow(table, n);
	bat_cover(r->bat, file, table->coverage);
	return drop_duplicates(r, e);
}

/* An export has many other files that start with the name of a device or user. */
static bool may_be_update(const struct reader *r)
{
	return r->bat->is_single_file || !bat_is_cucm_name(r->name);
}

static enum bat_file only_fitting(const struct reader *r)
{
	const uint64_t fitting = bat_files_fitting(r->csv.cells, r->csv.n);
	enum bat_file file = 0;

	while (file < BAT_FILES && fitting != 1ull << file)
		file++;
	return file;
}

static enum bat_file guess(const struct reader *r)
{
	enum bat_file file;

	if (r->resembles) {
		file = bat_file_updated(r->csv.cells, r->csv.n);
		return file == BAT_PHONE || file == BAT_END_USER ? file : BAT_FILES;
	}
	file = bat_file_guessed(r->name, r->csv.cells, r->csv.n);
	if (file != BAT_FILES || !may_be_update(r))
		return file;
	file = bat_file_updated(r->csv.cells, r->csv.n);
	return file == BAT_FILES ? only_fitting(r) : file;
}

/* The name of an update file, such as users.csv, can be that of a type that lacks its key. */
static bool is_misnamed(const struct reader *r, enum bat_file file)
{
	uint32_t index;

	return !r->typed && may_be_update(r) &&
	       bat_field_of(file, r->csv.cells[0], &index) == BAT_FIELDS &&
	       bat_file_updated(r->csv.cells, r->csv.n) != BAT_FILES;
}

static enum bat_file heading_of(const struct reader *r, enum bat_file file)
{
	if (file == BAT_FILES || is_misnamed(r, file))
		return guess(r);
	return bat_has_key(file, r->csv.cells, r->csv.n) ? file : BAT_FILES;
}

/* A single cell such as "Partition" is a title if a wider heading follows. */
static int start_table(struct reader *r, enum bat_file file, struct db_error *e)
{
	const bool single = r->csv.n == 1;
	int rc = take_heading(r, file, e);

	r->number = 0;
	if (!rc && single)
		csv_skip_title(&r->csv);
	if (!rc)
		r->got = csv_read(&r->csv, &r->why);
	if (rc || !single)
		return rc;
	if (r->got > 0 && r->csv.n > 1 && heading_of(r, file) == file) {
		rc = take_heading(r, file, e);
		r->got = csv_read(&r->csv, &r->why);
	} else {
		r->csv.width = 1;
	}
	return rc;
}

/* Looks at a row of a file whose type is not known. */
static void advise(struct reader *r)
{
	const uint64_t fitting = bat_files_fitting(r->csv.cells, r->csv.n);
	char names[480], advice[600];

	if (!fitting || r->advice || r->resembles)
		return;
	if (!may_be_update(r)) {
		if (bat_file_updated(r->csv.cells, r->csv.n) != BAT_FILES)
			r->advice = "it looks like an update file; import it separately";
		return;
	}
	bat_file_names(fitting, names, sizeof(names));
	snprintf(advice, sizeof(advice), "its headings fit several types; rename it to one of %s",
		 names);
	r->advice = sim_memory_text(r->bat->memory, advice);
	if (!r->bat->unrecognized.code)
		db_error_set(&r->bat->unrecognized, DB_EINPUT, "%.60s: %.500s.", r->name, advice);
}

/* Skips titles. *file is BAT_FILES if it is not known yet, and stays so if there is no heading. */
static int find_heading(struct reader *r, enum bat_file *file, struct db_error *e)
{
	const char *why = NULL;
	char key[BAT_KEY_SIZE];
	int got = 0;

	while (r->number < SHEET_TITLE_ROWS_MAX && (got = csv_read(&r->csv, &why)) > 0) {
		const enum bat_file found = heading_of(r, *file);

		r->number++;
		if (found != BAT_FILES) {
			*file = found;
			return start_table(r, found, e);
		}
		if (*file == BAT_FILES)
			advise(r);
		csv_skip_title(&r->csv);
	}
	if (*file == BAT_FILES || (!got && !r->number))
		return 0;
	if (got < 0)
		return bad_row(r, why, e);
	bat_key_heading(*file, key);
	r->no_heading = true;
	return db_error_set(e, DB_EINPUT,
			    "%.100s: the heading is missing: none of the first %d rows has the "
			    "column '%s', which a file of %s needs. 'rehome import --headings' "
			    "lists the columns.",
			    r->name, SHEET_TITLE_ROWS_MAX, key, bat_kind(*file)->plural);
}

/* ---- files --------------------------------------------------------------------------- */

static void report(struct reader *r, const char *list, json_t *entry)
{
	json_object_set_new(entry, "file", json_string(r->name));
	json_array_append_new(json_object_get(r->bat->input, list), entry);
}

/* Numbered columns are named once. Those with values come first. */
static void report_columns(struct reader *r)
{
	json_t *listed = json_object(), *lists[2] = { json_array(), json_array() };

	for (int pass = 0; pass < 2; pass++)
		for (size_t i = 0; i < r->csv.width; i++) {
			uint32_t index;
			json_t *name;

			if (r->used[i] || r->valued[i] != (pass == 0))
				continue;
			name = bat_string(r->headings[i],
					  bat_heading_split(r->headings[i], &index));
			if (json_string_length(name) &&
			    !json_object_get(listed, json_string_value(name))) {
				json_object_set_new(listed, json_string_value(name), json_true());
				json_array_append(lists[pass], name);
			}
			json_decref(name);
		}
	json_array_extend(lists[0], lists[1]);
	if (r->number && json_array_size(lists[0]))
		report(r, "ignored_columns", json_pack("{s:O}", "columns", lists[0]));
	json_decref(listed);
	json_decref(lists[0]);
	json_decref(lists[1]);
}

static void report_file(struct reader *r)
{
	const char *const remarks[] = {
		r->csv.windows_1252 ? "not UTF-8, and read as Windows-1252" : NULL,
		r->short_rows ? "some rows are shorter than the heading; the rest counts as empty"
			      : NULL,
	};

	r->bat->files_n++;
	report_columns(r);
	for (size_t i = 0; i < sizeof(remarks) / sizeof(remarks[0]); i++)
		if (remarks[i])
			remark(r, remarks[i], r->name);
}

/* Counts the rows as far as they are CSV: nothing in such a file is an error. */
static void ignore_rows(struct reader *r, const char *reason)
{
	const char *why, *unknown = r->advice ? r->advice : BAT_UNKNOWN_FILE;

	while (csv_read(&r->csv, &why) > 0)
		r->number++;
	bat_feature_rows(r->bat, r->name, r->number > 1);
	report(r, "ignored_files",
	       json_pack("{s:I, s:s, s:b}", "rows", (json_int_t)(r->number - (r->number > 0)),
			 "reason", reason ? reason : unknown, "expected",
			 r->number < 2 - (size_t)r->no_heading || (reason && !r->no_heading)));
}

/* Each section of gateway.csv starts with a row "Entity:NAME" and has its own heading. Rows that
 * cannot be read are counted, and are no error. */
static int read_sections(struct reader *r, struct db_error *e)
{
	const char *section = NULL;
	size_t lost = 0, titles = 0;
	bool headed = false;

	for (; r->got > 0; r->got = csv_read(&r->csv, &r->why)) {
		const size_t kept = r->bat->rows_n;

		if (strncasecmp(r->csv.cells[0], "Entity:", strlen("Entity:")) == 0) {
			if (headed)
				report_columns(r);
			section = sim_memory_text(r->bat->memory, r->csv.cells[0]);
			lost += titles > 1;
			titles = 0;
			headed = false;
		} else if (!headed) {
			headed = bat_has_key(BAT_GATEWAY, r->csv.cells, r->csv.n) &&
				 !take_heading(r, BAT_GATEWAY, e);
			titles = headed ? 0 : titles + 1;
			if (headed)
				r->table->section = section;
		} else if (!repeats_heading(r) && (r->number++, keep_row(r, e))) {
			if (r->bat->rows_n == kept)
				return e->code; /* a limit */
			r->bat->last_read->n = 0;
			r->bat->could_skip = false;
			lost++;
		}
		if (!headed)
			csv_skip_title(&r->csv);
	}
	lost += titles > 1 || r->got < 0;
	bat_cover(r->bat, BAT_GATEWAY, lost ? BAT_DAMAGED : BAT_ABSENT);
	if (lost)
		remark(r,
		       "some rows could not be read, so routes through their gateways are not "
		       "checked",
		       r->name);
	bat_feature_rows(r->bat, r->name, lost);
	return 0;
}

static int read_gateways(struct reader *r, struct db_error *e)
{
	r->got = csv_read(&r->csv, &r->why);
	if (r->got > 0 && is_misnamed(r, BAT_GATEWAY))
		return start_table(r, guess(r), e) ? e->code : read_rows(r, e);
	return read_sections(r, e);
}

void bat_ignore(struct bat *bat, const char *name, const char *reason, bool expected)
{
	const char *why;

	if (!expected)
		bat->offered |= 1ull << bat_file_named(name, &why);
	json_array_append_new(json_object_get(bat->input, "ignored_files"),
			      json_pack("{s:o, s:n, s:s, s:b}", "file",
					bat_string(name, strlen(name)), "rows", "reason", reason,
					"expected", expected));
}

int bat_read(struct bat *bat, FILE *in, const char *name, const struct admin_kind *kind,
	     struct db_error *e)
{
	json_t *safe = bat_string(name, strlen(name));
	struct reader r = { .bat = bat,
			    .name = sim_memory_text(bat->memory, json_string_value(safe)) };
	const char *reason = NULL;
	enum bat_file file = kind ? bat_file_of_kind(kind) : bat_file_named(name, &reason);
	bool has_sections;
	int rc = 0;

	json_decref(safe);
	if (!kind && strcasecmp(name, "header.txt") == 0) {
		bat_read_contents(bat, in);
		bat_ignore(bat, name, "table of contents", true);
		return 0;
	}
	r.typed = kind;
	r.resembles = reason;
	csv_open(&r.csv, in);
	csv_widen(&r.csv);
	has_sections = file == BAT_GATEWAY;
	if (has_sections)
		rc = read_gateways(&r, e);
	else if (!reason || bat->is_single_file)
		rc = find_heading(&r, &file, e);
	if (r.no_heading && !kind && bat_is_optional(file)) {
		if (!bat->unrecognized.code)
			bat->unrecognized = *e;
		reason = "the heading is not recognized (see 'rehome import --headings')";
		rc = 0;
	}
	if (!r.table) { /* it is empty, or cannot be read */
		bat->offered |= 1ull << file;
		bat_cover(bat, file, r.no_heading ? BAT_DAMAGED : BAT_DEFINES);
	}
	if (!rc && r.table && !has_sections)
		rc = read_rows(&r, e);
	if (!rc && r.table)
		report_file(&r);
	else if (!rc)
		ignore_rows(&r, reason);
	if (file == BAT_DEVICE_PROFILE)
		bat_feature_rows(bat, name, r.number);
	if (ferror(in))
		rc = db_error_set(e, DB_EINPUT, "%.100s: %s.", r.name, strerror(errno));
	csv_close(&r.csv);
	sim_progress_clear(&bat->progress);
	return rc;
}
