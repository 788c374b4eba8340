/* What is shown: aligned tables for people, JSON for programs. */
#include <ctype.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "common/base/checked.h"
#include "sim/admin/bat/bat.h"
#include "sim/admin/field.h"
#include "sim/admin/work.h"
#include "sim/base/json_text.h"
#include "sim/base/table.h"
#include "sim/base/wrap.h"

#define CELL_MAX 60 /* bytes of a cell in a list; show has all */

/* One object, by the names of its columns: all, or those that are shown. */
static json_t *object_json(const struct admin_kind *kind, const bool *shown,
			   const char *const *values)
{
	json_t *o = json_object();

	for (size_t i = 0; kind->columns[i].name; i++)
		if (kind->columns[i].type != ADMIN_SECRET && (!shown || shown[i]))
			json_object_set_new(o, kind->columns[i].name, sim_json_text(values[i]));
	return o;
}

/* A terminal gets the names of a topology. Programs keep those of the columns. */
static struct admin_option title_of(const struct work *w, size_t column)
{
	struct admin_option option = { .inverted = false };

	snprintf(option.name, sizeof(option.name), "%s", w->kind->columns[column].name);
	return sim_wrap_width(w->out) || isatty(fileno(w->out)) ? admin_option(w->kind, column)
								: option;
}

static const char *cell_of(const struct admin_option *title, const char *value)
{
	return !value || !*value ? "-" : !title->inverted ? value : *value == 't' ? "f" : "t";
}

/* ---- list ---------------------------------------------------------------------------- */

struct listing {
	struct work *w;
	bool shown[ADMIN_COLUMNS_MAX];
	struct admin_option titles[ADMIN_COLUMNS_MAX];
	struct sim_table *table;
	json_t *array;
	char *line; /* of the table */
	size_t room;
	size_t n;
};

/* A cell; a tab or a line's end would break the table. */
static void add_cell(struct listing *l, size_t *n, const char *text, bool upper)
{
	size_t length = strlen(text), start = *n;
	bool cut = !upper && length > CELL_MAX;

	if (cut)
		for (length = CELL_MAX - 3; ((unsigned char)text[length] & 0xc0) == 0x80;)
			length--;
	if (*n + length + 8 > l->room) {
		l->room = (*n + length + 8) * 2;
		l->line = checked_realloc(l->line, l->room);
	}
	if (*n)
		l->line[(*n)++] = '\t';
	start = *n;
	memcpy(l->line + start, text, length);
	for (size_t i = start; i < start + length; i++) {
		if ((unsigned char)l->line[i] < 0x20)
			l->line[i] = '.';
		if (upper)
			l->line[i] = (char)toupper((unsigned char)l->line[i]);
	}
	*n = start + length;
	if (cut) {
		memcpy(l->line + *n, "...", 3);
		*n += 3;
	}
	l->line[*n] = '\0';
}

static void heading(struct listing *l)
{
	const struct admin_column *c = l->w->kind->columns;
	size_t n = 0;

	for (size_t i = 0; c[i].name; i++)
		if (l->shown[i]) {
			l->titles[i] = title_of(l->w, i);
			add_cell(l, &n, l->titles[i].name, true);
		}
	sim_table_row(l->table, "%s", l->line);
}

static int one(void *arg, const struct admin_kind *kind, const char *const *values)
{
	struct listing *l = arg;
	size_t n = 0;

	l->n++;
	if (l->array)
		return json_array_append_new(
			l->array, object_json(kind, l->w->columns ? l->shown : NULL, values));
	for (size_t i = 0; kind->columns[i].name; i++)
		if (l->shown[i])
			add_cell(l, &n, cell_of(&l->titles[i], values[i]), false);
	sim_table_row(l->table, "%s", l->line);
	return 0;
}

/* Those of --columns, or the brief ones. A table has room for twelve. */
static int choose(struct listing *l, struct db_error *e)
{
	const struct admin_kind *kind = l->w->kind;
	const char *list = l->w->columns;
	size_t n = 0;

	for (size_t i = 0; kind->columns[i].name && !list; i++)
		l->shown[i] = kind->columns[i].how & ADMIN_BRIEF;
	if (list && !*list)
		return db_error_set(e, DB_EINPUT,
				    "--columns needs a list such as A,B; 'rehome admin add %s "
				    "--help' lists the %s columns.",
				    kind->name, kind->title);
	for (; list && *list; n++) {
		size_t length = strcspn(list, ",");
		int column = admin_option_column(kind, list, length);

		if (column < 0 && admin_check_ambiguous(kind, list, length, e))
			return e->code;
		if (column < 0 || n == 12)
			return db_error_set(
				e, DB_EINPUT,
				"There is no column '%.*s', or more than 12 were given; 'rehome "
				"admin add %s --help' lists the %s columns.",
				(int)length, list, kind->name, kind->title);
		l->shown[column] = true;
		list += length + (list[length] == ',');
	}
	return 0;
}

int work_list(struct work *w, struct db_error *e)
{
	struct listing l = { .w = w };
	const char *glob = w->words_n ? w->words[0] : NULL;
	int rc = w->words_n > 1 ? db_error_set(e, DB_EINPUT,
					       "Unexpected argument '%.60s'; list takes one quoted "
					       "pattern, such as 'SEP*'.",
					       w->words[1])
				: choose(&l, e);

	if (rc)
		return rc;
	if (w->json)
		l.array = json_array();
	else
		l.table = sim_table_new();
	if (l.table)
		heading(&l);
	rc = admin_list_objects(&w->admin, w->kind, glob, one, &l, e);
	if (l.table)
		sim_table_print(&l.table, rc ? stderr : w->out);
	else if (rc)
		json_decref(l.array);
	else
		sim_json_print(w->out, l.array);
	free(l.line);
	return rc;
}

/* ---- show ---------------------------------------------------------------------------- */

static int show(void *arg, const struct admin_kind *kind, const char *const *values)
{
	struct work *w = arg;
	struct sim_table *t;

	if (w->json) {
		sim_json_print(w->out, object_json(kind, NULL, values));
		return 0;
	}
	t = sim_table_new();
	for (size_t i = 0; kind->columns[i].name; i++) {
		const struct admin_option title = title_of(w, i);

		if (kind->columns[i].type != ADMIN_SECRET)
			sim_table_row(t, "%s\t%s", title.name, cell_of(&title, values[i]));
	}
	sim_table_print(&t, w->out);
	return 0;
}

int work_show(struct work *w, struct db_error *e)
{
	int rc = work_key(w, &w->object, false, e);

	return rc ? rc : admin_read(&w->admin, &w->object, show, w, e);
}

static void print_warnings(struct work *w)
{
	for (size_t i = 0; i < w->admin.warnings_n; i++)
		fprintf(stderr, "warning: %s\n", w->admin.warnings[i]);
}

static json_t *warnings_json(const struct work *w)
{
	json_t *warnings = json_array();

	for (size_t i = 0; i < w->admin.warnings_n; i++)
		json_array_append_new(warnings, sim_json_text(w->admin.warnings[i]));
	for (size_t i = 0; i < w->impact.warnings.n; i++)
		json_array_append_new(warnings, sim_json_text(w->impact.warnings.name[i]));
	return warnings;
}

/* Prints the result of a change, with the devices that wait for a reset, if there are any. */
static void print_json_result(const struct work *w, json_t *result)
{
	json_t *commands = json_array();

	for (size_t i = 0; i < w->impact.resets.n; i++)
		json_array_append_new(commands, sim_json_text(w->impact.resets.name[i]));
	if (w->impact.waiting)
		json_object_set_new(result, "reset",
				    json_pack("{s:I, s:O}", "devices",
					      (json_int_t)w->impact.waiting, "commands", commands));
	json_decref(commands);
	sim_json_print(w->out, result);
}

static void print_impact(const struct work *w)
{
	fflush(w->out); /* it follows the result, also in a pipe */
	admin_impact_print(&w->impact, stderr);
}

void work_done(struct work *w)
{
	const struct admin_series *series = &w->series;
	json_t *result;
	char key[300];

	admin_key_text(&w->object, key, sizeof(key));
	if (!w->json) {
		print_warnings(w);
		if (series->n > 1)
			fprintf(w->out, "%s %s to %s: %d added\n", w->kind->plural, key,
				series->last, series->n);
		else if (w->changed)
			fprintf(w->out, "%s %s: %zu changed\n", w->kind->plural, key, w->changed);
		else
			fprintf(w->out, "%s %s: %s\n", w->kind->title, key, w->operation->done);
		print_impact(w);
		return;
	}
	result = json_pack("{s:s, s:s, s:s, s:o}", "kind", w->kind->name, "key", key, "done",
			   w->operation->done, "warnings", warnings_json(w));
	if (w->changed)
		json_object_set_new(result, "changed", json_integer((json_int_t)w->changed));
	if (series->count) {
		json_object_set_new(result, "added", json_integer(series->n));
		json_object_set_new(result, "last", sim_json_text(series->last));
	}
	print_json_result(w, result);
}

/* A BAT row can hold objects of other types too, such as a phone's lines. */
static void print_bat_report(const struct work *w)
{
	const json_t *objects = json_object_get(w->bat_report, "objects");

	for (size_t i = 0; i < json_array_size(objects); i++) {
		const json_t *counts = json_array_get(objects, i);
		const struct admin_kind *kind =
			admin_kind(json_string_value(json_object_get(counts, "kind")));

		if (kind != w->kind)
			fprintf(w->out, "%s: %lld added, %lld changed\n", kind->plural,
				json_integer_value(json_object_get(counts, "added")),
				json_integer_value(json_object_get(counts, "changed")));
	}
	bat_print_notes(w->bat_report, true, w->out);
}

void work_imported(struct work *w)
{
	json_t *result;

	if (!w->json) {
		if (!w->bat_report)
			print_warnings(w);
		fprintf(w->out, "%s: %zu added, %zu changed\n", w->kind->plural, w->added,
			w->changed);
		print_bat_report(w);
		print_impact(w);
		json_decref(w->bat_report);
		return;
	}
	result = json_pack("{s:s, s:I, s:I, s:o}", "kind", w->kind->name, "added",
			   (json_int_t)w->added, "changed", (json_int_t)w->changed, "warnings",
			   warnings_json(w));
	if (w->bat_report)
		json_object_set_new(result, "summary", w->bat_report);
	print_json_result(w, result);
}
