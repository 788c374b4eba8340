#include "sim/admin/transfer.h"

#include <errno.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include <sqlite3.h>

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

static size_t cells_of(const struct admin_kind *kind, const char *const *values, const char **cells)
{
	size_t n = 0;

	for (size_t i = 0; kind->columns[i].name; i++)
		if (kind->columns[i].type != ADMIN_SHOWN && kind->columns[i].type != ADMIN_SECRET)
			cells[n++] = values ? values[i] : kind->columns[i].name;
	return n;
}

/* ---- import -------------------------------------------------------------------------- */

struct import {
	struct work *w;
	struct csv csv;
	int columns[CSV_CELLS_MAX]; /* of the kind; -1: passed over */
	size_t n;
	char times[ADMIN_COLUMNS_MAX][SHEET_TIME_SIZE]; /* these can outgrow their cells */
	size_t titles;					/* rows before the heading */
	size_t row;					/* data rows so far */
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

static bool is_export_heading(const struct csv *csv, const struct admin_kind *kind)
{
	size_t n = 0;

	for (const struct admin_column *c = kind->columns; c->name; c++) {
		if (c->type == ADMIN_SHOWN || c->type == ADMIN_SECRET)
			continue;
		if (n < csv->n && !strcmp(c->name, csv->cells[n]))
			n++;
		else if (!(c->how & ADMIN_LATER))
			return false;
	}
	return n == csv->n;
}

static bool has_column(const struct import *im, int column)
{
	for (size_t i = 0; i < im->n; i++)
		if (admin_column(im->w->kind, im->csv.cells[i], strlen(im->csv.cells[i])) == column)
			return true;
	return false;
}

/* An unknown column is ignored, unless it looks like a misspelling of one that the file lacks, or
 * the row is not a heading at all. */
static int check_extra(const struct import *im, size_t i, struct db_error *e)
{
	const struct admin_kind *kind = im->w->kind;
	struct sim_nearest near;
	bool any = false;

	sim_nearest_begin(&near, im->csv.cells[i]);
	for (int k = 0; kind->columns[k].name; k++) {
		const char *name = kind->columns[k].name;

		if (has_column(im, k)) {
			any = true;
		} else if (kind->columns[k].type != ADMIN_SHOWN) {
			sim_nearest_try(&near, name);
			if (!strncmp(name, "fk", 2) || !strncmp(name, "tk", 2))
				sim_nearest_try(&near, name + 2);
		}
	}
	if (any && (!*sim_nearest_hint(&near) || near.distance > 2))
		return 0;
	return db_error_set(e, DB_EINPUT,
			    "Column %zu: there is no %s column '%.100s'; 'rehome admin export %s' "
			    "shows the valid columns%s",
			    i + 1, kind->title, im->csv.cells[i], kind->name,
			    *sim_nearest_hint(&near) ? near.says : ".");
}

static void warn_of_extra(struct import *im)
{
	char list[CSV_CELLS_MAX * 60] = "";
	size_t n = 0;

	for (size_t i = 0; i < im->n; i++) {
		char *name = im->csv.cells[i];

		if (admin_column(im->w->kind, name, strlen(name)) >= 0)
			continue;
		for (char *c = name; *c; c++)
			if ((unsigned char)*c < ' ')
				*c = ' ';
		n += (size_t)snprintf(list + n, sizeof(list) - n, "%s%zu ('%.40s')", n ? ", " : "",
				      i + 1, name);
	}
	if (n)
		admin_warn(&im->w->admin, "ignored the columns that %s do not have: %s.",
			   im->w->kind->plural, list);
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
	im->w->admin.restoring = im->csv.exact = is_export_heading(&im->csv, kind);
	for (size_t i = 0; i < im->n; i++) {
		const char *name = im->csv.cells[i];
		int column = admin_column(kind, name, strlen(name));

		if (column < 0) {
			im->columns[i] = -1;
			if (check_extra(im, i, e))
				return e->code;
			continue;
		}
		for (size_t k = 0; k < i; k++)
			if (im->columns[k] == column)
				return db_error_set(e, DB_EINPUT,
						    "Column %zu: '%.100s' appears twice.", i + 1,
						    name);
		im->columns[i] = kind->columns[column].type == ADMIN_SHOWN ? -1 : column;
	}
	warn_of_extra(im);
	return 0;
}

static int update(struct import *im, const struct admin_object *o, struct db_error *e)
{
	struct admin_object wanted = *o;
	int rc;

	for (size_t i = 0; i < im->n; i++)
		if (im->columns[i] >= 0 && !(o->kind->columns[im->columns[i]].how & ADMIN_KEY))
			wanted.text[im->columns[i]] = im->csv.cells[i];
	rc = admin_update(&im->w->admin, &wanted, e);
	im->changed += rc == ADMIN_CHANGED;
	return rc;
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

		if (im->columns[i] < 0 || !**cell)
			continue;
		c = &im->w->kind->columns[im->columns[i]];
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
		if (im->columns[i] >= 0 && *im->csv.cells[i] &&
		    im->w->kind->columns[im->columns[i]].reference == ADMIN_REF_DISCARD)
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

		if (im->columns[i] < 0 || !*im->csv.cells[i])
			continue;
		c = &im->w->kind->columns[im->columns[i]];
		why = restore_cell(im, c, &im->csv.cells[i]);
		if (c->time && sheet_time(im->csv.cells[i], im->times[im->columns[i]]))
			im->csv.cells[i] = im->times[im->columns[i]];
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
	bool adds = w->kind->can & ADMIN_CAN_ADD; /* what nodes bring with them is changed only */
	int rc;

	*o = (struct admin_object){ .kind = w->kind };
	for (size_t i = 0; i < im->n; i++)
		if (im->columns[i] >= 0 && *im->csv.cells[i])
			o->text[im->columns[i]] = im->csv.cells[i];
	rc = admin_key(o, NULL, 0, true, e);
	if (!rc && w->admin.restoring && w->kind == admin_kind("node"))
		rc = add_location_of_node(&w->admin, o, e);
	if (rc)
		return rc;
	rc = w->update || !adds ? update(im, o, e) : ADMIN_ABSENT;
	if (rc != ADMIN_ABSENT)
		return rc < 0 ? rc : 0;
	if (!adds)
		return e->code;
	for (size_t i = 0; i < im->n; i++) /* such as a parameter that is an empty list */
		if (im->columns[i] >= 0 && !o->text[im->columns[i]] &&
		    (w->kind->columns[im->columns[i]].how & (ADMIN_MAY_BE_EMPTY | ADMIN_KEY)) ==
			    ADMIN_MAY_BE_EMPTY)
			o->text[im->columns[i]] = "";
	im->added++;
	return admin_add(&w->admin, o, e);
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
		if (rc)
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
	int rc;

	if (work_import_is_bat(w, &im.titles))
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
	w->added = im.added;
	w->changed = im.changed;
	return rc;
}

/* ---- export -------------------------------------------------------------------------- */

static int write_row(void *arg, const struct admin_kind *kind, const char *const *values)
{
	FILE *out = arg;
	const char *cells[ADMIN_COLUMNS_MAX];

	csv_write(out, cells, cells_of(kind, values, cells));
	return ferror(out) ? DB_EIO : 0;
}

static int write_table(struct work *w, FILE *out, const char *path, struct db_error *e)
{
	int rc = write_row(out, w->kind, NULL);

	if (!rc)
		rc = admin_list_objects(&w->admin, w->kind, NULL, write_row, out, e);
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
