#include "sim/admin/transfer.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include <sqlite3.h>

#include "common/base/checked.h"
#include "sim/admin/node.h"
#include "sim/admin/transfer_row.h"
#include "sim/admin/update.h"
#include "sim/base/csv.h"
#include "sim/base/blank.h"
#include "sim/base/nearest.h"
#include "sim/base/output.h"
#include "sim/base/sheet.h"
#include "sim/base/progress.h"

static int file_failed(struct db_error *e, const char *path)
{
	return db_error_set(e, DB_EINPUT, "%s: %s.", path, strerror(errno));
}

/* ---- import -------------------------------------------------------------------------- */

struct import {
	struct work *w;
	struct csv csv;
	struct transfer_column *columns; /* only one without a heading can be unknown */
	size_t n;
	char (*times)[SHEET_TIME_SIZE]; /* these can outgrow their cells */
	size_t titles;			/* rows before the heading */
	size_t row;			/* data rows so far */
	size_t added, changed;
	struct sim_progress progress;
};

static int bad_row(const struct import *im, struct db_error *e, const char *why)
{
	struct db_error refused = *e;

	return db_error_set(e, refused.code ? refused.code : DB_EINPUT,
			    "Row %zu (line %zu): %.540s%s Nothing was imported.", im->row,
			    im->csv.line, why ? why : refused.text, why ? "." : "");
}

static bool is_same_column(const struct transfer_column *a, const struct transfer_column *b)
{
	if (a->role == TRANSFER_UNKNOWN || b->role == TRANSFER_UNKNOWN)
		return false;
	return strcmp(a->how.name, b->how.name) == 0 && a->how.place == b->how.place;
}

static int check_column(const struct import *im, size_t i, struct db_error *e)
{
	const struct admin_kind *kind = im->w->kind;
	const char *name = im->csv.cells[i];
	struct sim_nearest near;

	for (size_t k = 0; k < i; k++)
		if (is_same_column(&im->columns[k], &im->columns[i]))
			return db_error_set(e, DB_EINPUT, "Column %zu: '%.100s' appears twice.",
					    i + 1, name);
	if (im->columns[i].how.type == ADMIN_SHOWN)
		return db_error_set(e, DB_EINPUT,
				    "Column %zu: '%.100s' is only shown, and cannot be imported; "
				    "delete the column.",
				    i + 1, name);
	if (im->columns[i].role != TRANSFER_UNKNOWN || !*name)
		return 0;
	sim_nearest_begin(&near, name);
	transfer_try_headings(kind, &near);
	return db_error_set(
		e, DB_EINPUT,
		"Column %zu: there is no %s column '%.100s'; rename or delete it. 'rehome "
		"admin export %s' shows the valid columns%s",
		i + 1, kind->title, name, kind->name, *sim_nearest_hint(&near) ? near.says : ".");
}

static int read_heading(struct import *im, struct db_error *e)
{
	const struct admin_kind *kind = im->w->kind;
	const char *why = NULL;
	int got = csv_read(&im->csv, &why);

	for (size_t i = 0; got > 0 && i < im->titles; i++) {
		csv_skip_title(&im->csv);
		got = csv_read(&im->csv, &why);
	}
	if (got <= 0)
		return db_error_set(e, DB_EINPUT, "The first row must name the columns: %s.",
				    got ? why : "the file is empty");
	im->n = im->csv.n;
	im->w->admin.restoring = im->csv.exact =
		transfer_is_export_heading(kind, im->csv.cells, im->n);
	im->columns = checked_calloc(im->n, sizeof(*im->columns));
	im->times = checked_calloc(im->n, sizeof(*im->times));
	for (size_t i = 0; i < im->n; i++) {
		for (char *c = im->csv.cells[i]; *c; c++)
			if ((unsigned char)*c < ' ')
				*c = ' ';
		im->columns[i] = transfer_column(kind, im->csv.cells[i]);
		if (check_column(im, i, e))
			return e->code;
	}
	return 0;
}

/* Whether the schema allows neither blanks nor apostrophes in a column. */
static bool is_token(const struct admin_column *c)
{
	return c->type == ADMIN_WHOLE || c->type == ADMIN_FLAG || (c->digits && !c->identifier) ||
	       !strcmp(c->name, "dnorpattern");
}

/* A spreadsheet can save an escaped cell in a plain row (see csv.h). Only in free text is that ambiguous. */
static void decode_plain_row(struct import *im)
{
	for (size_t i = 0; i < im->n; i++) {
		const struct admin_column *c;
		char **cell = &im->csv.cells[i];

		if (im->columns[i].role == TRANSFER_UNKNOWN || !**cell)
			continue;
		c = &im->columns[i].how;
		if (is_token(c)) {
			sim_blank_trim(*cell);
			*cell += csv_is_escaped(*cell);
		} else if (csv_is_escaped(*cell) && c->type != ADMIN_SECRET) {
			admin_warn(&im->w->admin,
				   "line %zu: %s %.60s keeps its apostrophe. If it only protects "
				   "the cell, save the file with all text cells quoted and import "
				   "it with --update.",
				   im->csv.line, c->name, *cell);
		}
	}
}

static bool is_pattern(const struct admin_kind *kind, const struct admin_column *c)
{
	return !strcmp(c->name, "dnorpattern") &&
	       (kind == admin_kind("translation") || kind == admin_kind("routepattern"));
}

static bool discards(const struct import *im)
{
	for (size_t i = 0; i < im->n; i++)
		if (*im->csv.cells[i] && im->columns[i].how.reference == ADMIN_REF_DISCARD)
			return true;
	return false;
}

/* Whether `export` may have written the row, in this or an earlier release. */
static bool is_literal(const struct import *im)
{
	return im->csv.exact && im->csv.plain;
}

/* Free text and passwords stay as they are. So do the names and patterns of a literal row. */
static const char *restore_cell(const struct import *im, const struct admin_column *c, char **cell)
{
	const size_t n = strlen(*cell);
	const bool dn = !strcmp(c->name, "dnorpattern");
	const char *why;

	if (dn && is_literal(im) && !strpbrk(*cell, "eE,") &&
	    (is_pattern(im->w->kind, c) || !sheet_is_decimal(*cell)))
		return NULL;
	if (c->several && sheet_is_decimal(*cell)) /* of patterns */
		return sheet_restore(cell, SHEET_DIGITS);
	if (is_pattern(im->w->kind, c)) {
		why = sheet_restore(cell, SHEET_PATTERN);
		if (sheet_is_decimal(*cell) && !discards(im))
			(*cell)[strlen(*cell) - 2] = '\0';
		return why;
	}
	if (is_token(c) || c->reference == ADMIN_REF_MODEL)
		return sheet_restore(cell, SHEET_DIGITS);
	if (is_literal(im) || sim_blank_span(*cell) || sim_blank_end(*cell, n) != n)
		return NULL;
	if ((c->how & ADMIN_KEY) || c->type == ADMIN_REFERS || c->type == ADMIN_LIST ||
	    c->identifier)
		return sheet_restore(cell, SHEET_NAME);
	return NULL;
}

static int restore_cells(struct import *im, struct db_error *e)
{
	for (size_t i = 0; i < im->n; i++) {
		const struct admin_column *c;
		const char *why;

		if (im->columns[i].role == TRANSFER_UNKNOWN || !*im->csv.cells[i])
			continue;
		c = &im->columns[i].how;
		why = restore_cell(im, c, &im->csv.cells[i]);
		if (c->time && sheet_time(im->csv.cells[i], im->times[i]))
			im->csv.cells[i] = im->times[i];
		if (why)
			return db_error_set(e, DB_EINPUT, "column %zu (%s): '%.40s' %s.", i + 1,
					    c->name, im->csv.cells[i], why);
	}
	return 0;
}

/* An export of nodes can be imported before that of the locations, which have nothing but a name. */
static int add_location_of_node(struct admin *a, const struct admin_object *node,
				struct db_error *e)
{
	const char *name = admin_text(node, "fklocation");
	struct admin_object location = { .kind = admin_kind("location"), .text = { name } };
	char pkid[DB_PKID];
	int rc = name ? admin_refer(a, ADMIN_REF_LOCATION, name, pkid, sizeof(pkid), e) : 0;

	if (rc != DB_ENOTFOUND)
		return rc;
	admin_warn(a, "added the location '%.100s' of node %.100s", name, admin_text(node, "name"));
	return admin_add(a, &location, e);
}

static int take_row(struct import *im, struct db_error *e)
{
	struct work *w = im->w;
	struct admin_object *o = &w->object;
	const struct transfer_row row = { w->kind, im->columns, im->csv.cells, im->n };
	bool adds = w->kind->can & ADMIN_CAN_ADD; /* what nodes bring with them is changed only */
	int rc;

	rc = transfer_take_row(&row, o, e);
	if (!rc && w->admin.restoring && w->kind == admin_kind("node"))
		rc = add_location_of_node(&w->admin, o, e);
	if (rc || admin_parameter_skip_retired(&w->admin, o))
		return rc;
	rc = w->update || !adds ? transfer_update(&w->admin, &row, o, e) : ADMIN_ABSENT;
	im->changed += rc == ADMIN_CHANGED;
	if (rc != ADMIN_ABSENT)
		return rc < 0 ? rc : 0;
	if (!adds)
		return e->code;
	im->added++;
	return transfer_add(&w->admin, &row, o, e);
}

/* Users list their devices, and phones name their owners, so neither file can come first whole. */
static void explain_order(const struct import *im, struct db_error *e)
{
	const struct admin_object *o = &im->w->object;
	const struct db_error missing = *e;
	int column;

	if (e->code != DB_ENOTFOUND || o->kind != admin_kind("enduser"))
		return;
	column = admin_column(o->kind, "devices", strlen("devices"));
	if (!o->text[column])
		return;
	db_error_set(
		e, missing.code,
		"%.300s If the devices are not imported yet, import this file without its column "
		"'devices', then the devices, and then the whole file with --update.",
		missing.text);
}

static int take_rows(struct import *im, struct db_error *e)
{
	const char *why = NULL;
	int got, rc = read_heading(im, e);

	while (!rc && (got = csv_read(&im->csv, &why))) {
		char cells[100];
		bool total;

		im->row++;
		if (got < 0)
			return bad_row(im, e, why);
		total = sheet_is_total(im->csv.cells, im->csv.n);
		if (total && (!is_literal(im) || im->csv.n != im->n))
			return bad_row(im, e, sheet_total_message);
		if (im->csv.n != im->n) {
			snprintf(cells, sizeof(cells),
				 "it has %zu cells, but the first row has %zu", im->csv.n, im->n);
			return bad_row(im, e, cells);
		}
		*e = (struct db_error){ 0 };
		if (im->csv.plain)
			decode_plain_row(im);
		rc = restore_cells(im, e);
		if (!rc)
			rc = take_row(im, e);
		sim_progress_show(&im->progress, "%zu %s so far", im->row, im->w->kind->plural);
		if (!rc)
			continue;
		explain_order(im, e);
		return bad_row(im, e, total ? sheet_total_message : NULL);
	}
	return rc;
}

static const char *import_path(const struct work *w)
{
	return w->words_n ? w->words[0] : "-";
}

/* Copies a pipe to a temporary file, up to the first malformed row, which the import then reports.
 * NULL with errno. */
static FILE *copy_of(FILE *from)
{
	FILE *to = tmpfile();
	const char *why;
	struct csv csv;

	csv_open(&csv, from);
	csv_widen(&csv);
	csv.copy = to;
	while (to && !ferror(to) && csv_read(&csv, &why) > 0)
		;
	csv_close(&csv);
	if (to && (ferror(from) || fflush(to) || ferror(to))) {
		int error = errno;

		fclose(to);
		errno = error;
		return NULL;
	}
	if (to)
		rewind(to);
	return to;
}

int work_import_open(struct work *w, struct db_error *e)
{
	const char *path = import_path(w);
	struct stat is;
	FILE *copy;

	if (w->words_n > 1)
		return db_error_set(e, DB_EINPUT, "Unexpected argument '%.60s'.", w->words[1]);
	w->in = strcmp(path, "-") ? fopen(path, "re") : stdin;
	if (!w->in || fstat(fileno(w->in), &is))
		return file_failed(e, path);
	if (S_ISREG(is.st_mode))
		return 0;
	copy = copy_of(w->in);
	if (!copy)
		return file_failed(e, path);
	if (w->in != stdin)
		fclose(w->in);
	w->in = copy;
	return 0;
}

int work_import(struct work *w, struct db_error *e)
{
	struct import im = { .w = w };
	bool is_bat;
	int rc;

	if (work_import_format(w, &im.titles, &is_bat, e))
		return e->code;
	if (is_bat)
		return work_import_bat(w, import_path(w), e);
	/* Of this connection, which is about to touch much of the file. */
	sqlite3_exec(db_sqlite(w->db), "PRAGMA cache_size = -131072", NULL, NULL, NULL);
	csv_open(&im.csv, w->in);
	im.progress = sim_progress_on(STDERR_FILENO);
	rc = take_rows(&im, e);
	sim_progress_clear(&im.progress);
	if (ferror(w->in))
		rc = file_failed(e, import_path(w));
	csv_close(&im.csv);
	free(im.columns);
	free(im.times);
	w->added = im.added;
	w->changed = im.changed;
	return rc;
}

/* ---- export -------------------------------------------------------------------------- */

static int write_row(void *out, const char *const *cells, size_t n)
{
	csv_write(out, cells, n);
	return ferror(out) ? DB_EIO : 0;
}

static int write_table(struct work *w, FILE *out, const char *path, struct db_error *e)
{
	int rc = transfer_each_row(&w->admin, w->kind, write_row, out, e);

	if ((fflush(out) || ferror(out)) && (!rc || rc == DB_EIO)) {
		file_failed(e, path);
		e->code = rc = DB_EIO;
	}
	return rc;
}

int work_export(struct work *w, struct db_error *e)
{
	const char *path = w->words_n ? w->words[0] : "-";
	struct sim_output out;
	struct sim_error err;
	int rc;

	if (w->words_n > 1)
		return db_error_set(e, DB_EINPUT, "Unexpected argument '%.60s'.", w->words[1]);
	if (strpbrk(path, "*?"))
		return db_error_set(e, DB_EINPUT,
				    "'%.200s' is a pattern, but export takes a file name and "
				    "writes all %s; use 'rehome admin list %s' to filter.",
				    path, w->kind->plural, w->kind->name);
	if (!strcmp(path, "-"))
		return write_table(w, w->out, path, e);
	if (sim_output_open(&out, path, SIM_OUTPUT_REPLACE, &err) < 0)
		return db_error_set(e, DB_EINPUT, "%.500s.", err.text);
	rc = write_table(w, out.file, path, e);
	if (rc)
		sim_output_discard(&out);
	else if (sim_output_commit(&out, &err) < 0)
		rc = db_error_set(e, DB_EIO, "%.500s.", err.text);
	return rc;
}
