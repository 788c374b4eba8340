/* The CSV file of a class. A spreadsheet may have saved it since the last export, so new rows follow the
 * file's columns, separator, line ending and encoding. Existing bytes are never changed. */
#include <errno.h>
#include <iconv.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/stat.h>

#include "common/base/checked.h"
#include "sim/base/csv.h"
#include "sim/base/output.h"
#include "sim/tools/lesson/lesson.h"

enum column { NAME, LESSON, CLAUSE, QUESTION, GIVEN, RIGHT, POINTS, COLUMNS };

static const char *const headings[COLUMNS] = { "name",	"lesson", "clause", "question",
					       "given", "right",  "points" };

struct layout {
	struct csv_style style;
	const char *encoding; /* for iconv; NULL for UTF-8 */
	size_t width;
	int position[COLUMNS]; /* -1 if the column was deleted */
	bool has_heading;
	bool unterminated; /* the last line has no line ending */
};

static bool read_heading(struct layout *l, const struct csv *row)
{
	for (int c = 0; c < COLUMNS; c++) {
		l->position[c] = -1;
		for (size_t i = 0; i < row->n && l->position[c] < 0; i++)
			if (strcasecmp(row->cells[i], headings[c]) == 0)
				l->position[c] = (int)i;
	}
	l->width = row->n + row->padding;
	l->style.separator = row->separator;
	return l->position[NAME] >= 0 && l->position[POINTS] >= 0;
}

/* Reads every row: an unclosed quote anywhere would swallow the new ones. */
static int read_rows(struct layout *l, struct csv *csv, const char *path, struct sim_error *err)
{
	const char *why = NULL;
	bool empty = true;
	int got;

	while ((got = csv_read(csv, &why)) > 0) {
		empty = false;
		if (csv->windows_1252)
			l->encoding = "WINDOWS-1252";
		if (!l->has_heading)
			l->has_heading = read_heading(l, csv);
		if (!l->has_heading)
			csv_skip_title(csv);
	}
	if (got < 0 || ferror(csv->in))
		return sim_fail(err, SIM_USAGE, "%s:%zu: cannot add grades after this row: %s",
				path, csv->line, got < 0 ? why : strerror(errno));
	if (!empty && !l->has_heading)
		return sim_fail(err, SIM_USAGE,
				"%s has no row with the headings 'name' and 'points'; restore them "
				"or name another file",
				path);
	if (csv->input.encoding != SIM_BYTES)
		l->encoding = csv->input.encoding == SIM_UTF16LE ? "UTF-16LE" : "UTF-16BE";
	if (csv->line_end)
		l->style.line_end = csv->line_end;
	l->unterminated = csv->unterminated;
	return 0;
}

static int read_layout(struct layout *l, const char *path, struct sim_error *err)
{
	struct stat file;
	struct csv csv;
	int result;
	FILE *f;

	*l = (struct layout){ .style = { ',', "\n" }, .width = COLUMNS };
	for (int c = 0; c < COLUMNS; c++)
		l->position[c] = c;
	if (stat(path, &file) < 0 || !S_ISREG(file.st_mode) || !file.st_size)
		return 0;
	f = fopen(path, "re");
	if (!f)
		return sim_fail(err, SIM_USAGE, "%s cannot be read: %s", path, strerror(errno));
	csv_open(&csv, f);
	result = read_rows(l, &csv, path, err);
	csv_close(&csv);
	fclose(f);
	return result;
}

/* Converts UTF-8 and writes it unless out is NULL. False if the encoding cannot represent the text. */
static bool encode(FILE *out, const char *text, const char *encoding)
{
	char *from = (char *)(uintptr_t)text;
	size_t left = strlen(text);
	bool good = true;
	iconv_t converter = iconv_open(encoding, "UTF-8");

	if ((intptr_t)converter == -1)
		return false;
	while (good && left) {
		char bytes[1024], *to = bytes;
		size_t room = sizeof(bytes);

		good = iconv(converter, &from, &left, &to, &room) == 0 || errno == E2BIG;
		if (out)
			fwrite(bytes, 1, sizeof(bytes) - room, out);
	}
	iconv_close(converter);
	return good;
}

static int cannot_encode(const struct layout *l, const char *path, struct sim_error *err)
{
	return sim_fail(err, SIM_USAGE,
			"%s is in %s, which cannot represent the new rows; save it as 'CSV UTF-8'",
			path, l->encoding);
}

/* Returns UTF-8 to free(). */
static char *format_rows(const struct layout *l, const struct student *s, const char *name,
			 const char *lesson)
{
	char *text = NULL;
	size_t size;
	FILE *f = checked_memstream(&text, &size);

	if (l->unterminated)
		fputs(l->style.line_end, f);
	if (!l->has_heading)
		csv_write_as(f, &l->style, headings, COLUMNS);
	for (size_t i = 0; i < s->n; i++) {
		const struct lesson_answer *a = &s->answers[i];
		char points[16] = "";
		const char *values[COLUMNS] = { name,	  lesson,   s->clause, a->question,
						a->given, a->right, points };
		const char *cells[CSV_CELLS_MAX] = { 0 };

		if (a->kind != SIM_SETTING)
			snprintf(points, sizeof(points), "%u", a->points);
		for (int c = 0; c < COLUMNS; c++)
			if (l->position[c] >= 0)
				cells[l->position[c]] = values[c];
		csv_write_as(f, &l->style, cells, l->width);
	}
	fclose(f);
	return text;
}

int lesson_gradebook_check(const char *path, const char *name, struct sim_error *err)
{
	struct layout l;

	if (read_layout(&l, path, err) < 0)
		return -1;
	if (l.encoding && !encode(NULL, name, l.encoding))
		return cannot_encode(&l, path, err);
	for (int c = 0; c < COLUMNS; c++)
		if (l.position[c] < 0)
			fprintf(stderr, "warning: %s has no column '%s'; it is left out\n", path,
				headings[c]);
	return 0;
}

int lesson_gradebook_append(const struct student *s, const char *path, const char *name,
			    const char *lesson, struct sim_error *err)
{
	struct sim_output out;
	struct layout l;
	int result;

	/* Opening locks the file, so two students cannot both add the heading. */
	if (sim_output_open(&out, path, SIM_OUTPUT_APPEND, err) < 0)
		return -1;
	result = read_layout(&l, path, err);
	if (result == 0) {
		char *rows = format_rows(&l, s, name, lesson);

		if (!l.encoding)
			fputs(rows, out.file);
		else if (!encode(out.file, rows, l.encoding))
			result = cannot_encode(&l, path, err);
		free(rows);
	}
	if (result == 0)
		return sim_output_commit(&out, err);
	sim_output_discard(&out);
	return -1;
}
