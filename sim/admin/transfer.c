#include "sim/admin/transfer.h"

#include <errno.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include <sqlite3.h>

#include "sim/base/csv.h"
#include "sim/base/blank.h"
#include "sim/base/output.h"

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
	size_t row; /* data rows so far */
	size_t added, changed;
	bool watched; /* somebody sits at a terminal */
	bool shown;   /* and sees how far it is */
	struct timespec begun;
};

/* After a second a line on the terminal tells how far it is; nothing of it stays. */
static void progress(struct import *im)
{
	struct timespec now;

	if (!im->watched || im->row % 512)
		return;
	clock_gettime(CLOCK_MONOTONIC, &now);
	if (now.tv_sec - im->begun.tv_sec < 2)
		return;
	fprintf(stderr, "\r%zu %s so far", im->row, im->w->kind->plural);
	im->shown = true;
}

static void end_progress(const struct import *im)
{
	if (im->shown)
		fputs("\r\033[K", stderr);
}

static int bad_row(const struct import *im, struct db_error *e, const char *why)
{
	struct db_error refused = *e;

	return db_error_set(e, refused.code ? refused.code : DB_EINPUT,
			    "Row %zu (line %zu): %.540s%s Nothing was imported.", im->row,
			    im->csv.line, why ? why : refused.text, why ? "." : "");
}

static bool is_export_heading(const struct csv *csv, const struct admin_kind *kind)
{
	const char *names[ADMIN_COLUMNS_MAX];
	bool same = cells_of(kind, NULL, names) == csv->n;

	for (size_t i = 0; same && i < csv->n; i++)
		same = !strcmp(names[i], csv->cells[i]);
	return same;
}

static int read_heading(struct import *im, struct db_error *e)
{
	const struct admin_kind *kind = im->w->kind;
	const char *why = NULL;
	int got = csv_read(&im->csv, &why);

	if (got <= 0)
		return db_error_set(e, DB_EINPUT, "The first row must name the columns: %s.",
				    got ? why : "the file is empty");
	im->n = im->csv.n;
	im->csv.exact = is_export_heading(&im->csv, kind);
	for (size_t i = 0; i < im->n; i++) {
		const char *name = im->csv.cells[i];
		int column = admin_column(kind, name, strlen(name));

		if (column < 0)
			return db_error_set(e, DB_EINPUT,
					    "Column %zu: there is no %s column '%.100s'; 'rehome "
					    "admin export %s' shows the valid columns.",
					    i + 1, kind->title, name, kind->name);
		for (size_t k = 0; k < i; k++)
			if (im->columns[k] == column)
				return db_error_set(e, DB_EINPUT,
						    "Column %zu: '%.100s' appears twice.", i + 1,
						    name);
		im->columns[i] = kind->columns[column].type == ADMIN_SHOWN ? -1 : column;
	}
	return 0;
}

/* An empty cell takes away what was there; but a flag is yes or no, and a password is never shown. */
static bool is_said(const struct admin_column *c, const char *cell)
{
	return !(c->how & ADMIN_KEY) &&
	       (*cell || (c->type != ADMIN_FLAG && c->type != ADMIN_SECRET));
}

static int drop_what_is_so(void *arg, const struct admin_kind *kind, const char *const *values)
{
	struct admin_object *to = arg;

	for (size_t i = 0; kind->columns[i].name; i++)
		if (to->text[i] && !strcmp(to->text[i], values[i] ? values[i] : ""))
			to->text[i] = NULL;
	return 0;
}

/* 1 when there is no such object; all but its keys is what is to be different. */
static int update(struct import *im, const struct admin_object *o, struct db_error *e)
{
	struct admin *admin = &im->w->admin;
	struct admin_object key = { .kind = o->kind };
	struct admin_object to = { .kind = o->kind };
	bool any = false;
	int rc;

	for (size_t i = 0; o->kind->columns[i].name; i++)
		if (o->kind->columns[i].how & ADMIN_KEY)
			key.text[i] = o->text[i];
	for (size_t i = 0; i < im->n; i++)
		if (im->columns[i] >= 0 &&
		    is_said(&o->kind->columns[im->columns[i]], im->csv.cells[i]))
			to.text[im->columns[i]] = im->csv.cells[i];
	/* What its key refers to is not there, or no number: adding it says so. */
	if (admin_bind_object(admin, &key, e))
		return 1;
	rc = admin_read(admin, &key, drop_what_is_so, &to, e);
	if (rc)
		return rc == DB_ENOTFOUND ? 1 : rc;
	for (size_t i = 0; o->kind->columns[i].name; i++)
		any = any || to.text[i];
	im->changed += any;
	return any ? admin_change(admin, &key, &to, e) : 0;
}

/* Whether the schema allows neither blanks nor apostrophes in a column. */
static bool is_token(const struct admin_column *c)
{
	return c->type == ADMIN_WHOLE || c->type == ADMIN_FLAG || !strcmp(c->name, "dnorpattern") ||
	       !strcmp(c->name, "prefixdigitsout") || strstr(c->name, "transformationmask") ||
	       strstr(c->name, "destination");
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
	if (rc)
		return rc;
	rc = w->update || !adds ? update(im, o, e) : 1;
	if (rc != 1 || !adds)
		return rc;
	im->added++;
	return admin_add(&w->admin, o, e);
}

static int take_rows(struct import *im, struct db_error *e)
{
	const char *why = NULL;
	int got, rc = read_heading(im, e);

	while (!rc && (got = csv_read(&im->csv, &why))) {
		char cells[100];

		im->row++;
		if (got < 0)
			return bad_row(im, e, why);
		if (im->csv.n != im->n) {
			snprintf(cells, sizeof(cells),
				 "it has %zu cells, but the first row has %zu", im->csv.n, im->n);
			return bad_row(im, e, cells);
		}
		*e = (struct db_error){ 0 };
		if (im->csv.plain)
			decode_plain_row(im);
		rc = take_row(im, e);
		progress(im);
		if (rc)
			return bad_row(im, e, NULL);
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

	/* Of this connection, which is about to touch much of the file. */
	sqlite3_exec(db_sqlite(w->db), "PRAGMA cache_size = -131072", NULL, NULL, NULL);
	csv_open(&im.csv, w->in);
	im.watched = isatty(STDERR_FILENO);
	clock_gettime(CLOCK_MONOTONIC, &im.begun);
	rc = take_rows(&im, e);
	end_progress(&im);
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
