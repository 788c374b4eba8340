/* The summary of a BAT import, as JSON and as text. */
#include "sim/admin/bat/bat_private.h"

#include <ctype.h>
#include <string.h>

#include "sim/base/json_text.h"
#include "sim/base/wrap.h"

#define NAMES_SHOWN   6
#define COLUMNS_SHOWN 12
#define WIDTH_MAX     100

static const char *const outcomes[BAT_OUTCOMES] = {
	[BAT_UNCHANGED] = "unchanged",
	[BAT_CHANGED] = "changed",
	[BAT_ADDED] = "added",
	[BAT_SKIPPED] = "skipped",
};

json_t *bat_string(const char *text, size_t n)
{
	char copy[600];

	snprintf(copy, sizeof(copy), "%.*s", (int)(n < sizeof(copy) ? n : sizeof(copy) - 1), text);
	for (char *c = copy; *c; c++)
		if (iscntrl((unsigned char)*c))
			*c = ' ';
	return sim_json_text(copy);
}

static void note(struct bat *bat, const char *section, const char *reason, const char *name)
{
	json_t *entry = json_object_get(bat->notes, reason);

	if (!entry) {
		entry = json_pack("{s:s, s:{}}", "section", section, "names");
		json_object_set_new_nocheck(bat->notes, reason, entry);
	}
	if (name)
		json_object_set_new_nocheck(json_object_get(entry, "names"), name, json_true());
}

void bat_skipped(struct bat *bat, const char *reason, const char *name)
{
	note(bat, "skipped", reason, name);
}

void bat_warn(struct bat *bat, const char *reason, const char *name)
{
	note(bat, "warnings", reason, name);
}

void bat_count(struct bat *bat, const struct admin_kind *kind, enum bat_outcome outcome)
{
	json_t *counts = json_object_get(bat->counts, kind->name), *count;

	if (!counts) {
		counts = json_pack("{s:s, s:i, s:i, s:i, s:i}", "kind", kind->name, "added", 0,
				   "changed", 0, "unchanged", 0, "skipped", 0);
		json_object_set_new(bat->counts, kind->name, counts);
	}
	bat->modified = bat->modified || outcome == BAT_ADDED || outcome == BAT_CHANGED;
	count = json_object_get(counts, outcomes[outcome]);
	json_integer_set(count, json_integer_value(count) + 1);
}

/* ---- JSON ---------------------------------------------------------------------------- */

static json_t *note_json(const char *reason, json_t *names)
{
	json_t *list = json_array();

	for (void *i = json_object_iter(names); i; i = json_object_iter_next(names, i))
		json_array_append_new(list, bat_string(json_object_iter_key(i), SIZE_MAX));
	return json_pack("{s:o, s:o}", "reason", bat_string(reason, SIZE_MAX), "names", list);
}

static json_t *objects_json(const struct bat *bat)
{
	static const char *const order[] = {
		"node",	       "group",	      "devicepool", "parameter",       "partition",
		"searchspace", "phone",	      "port",	    "routepoint",      "number",
		"line",	       "pickupgroup", "parknumber", "translation",     "routepattern",
		"sipprofile",  "siptrunk",    "routegroup", "routelist",       "linegroup",
		"huntlist",    "huntpilot",   "enduser",    "applicationuser", "controlled",
	};
	json_t *objects = json_array();

	for (size_t i = 0; i < sizeof(order) / sizeof(order[0]); i++)
		if (json_object_get(bat->counts, order[i]))
			json_array_append(objects, json_object_get(bat->counts, order[i]));
	return objects;
}

json_t *bat_report(struct bat *bat)
{
	const json_t *remarks = json_object_get(bat->input, "remarks");
	json_t *report = bat->report;

	for (size_t i = 0; i < json_array_size(remarks); i++) {
		const json_t *r = json_array_get(remarks, i);

		bat_warn(bat, json_string_value(json_object_get(r, "reason")),
			 json_string_value(json_object_get(r, "file")));
	}
	json_object_set_new(report, "modified", json_boolean(bat->modified));
	json_object_set_new(report, "objects", objects_json(bat));
	json_object_set_new(report, "skipped", json_array());
	json_object_set_new(report, "warnings", json_array());
	for (void *i = json_object_iter(bat->notes); i; i = json_object_iter_next(bat->notes, i)) {
		const json_t *entry = json_object_iter_value(i);
		const char *section = json_string_value(json_object_get(entry, "section"));

		json_array_append_new(
			json_object_get(report, section),
			note_json(json_object_iter_key(i), json_object_get(entry, "names")));
	}
	json_object_set(report, "ignored_files", json_object_get(bat->input, "ignored_files"));
	json_object_set(report, "ignored_columns", json_object_get(bat->input, "ignored_columns"));
	return report;
}

/* ---- text ---------------------------------------------------------------------------- */

struct paragraph {
	FILE *out;
	size_t width, column;
};

/* Adds text that is not broken, after a space or on a new line. */
static void put(struct paragraph *p, const char *text, size_t n, const char *end)
{
	const size_t length = n + strlen(end);
	const char *gap = !p->column ? "  " : p->column + 1 + length > p->width ? "\n    " : " ";

	p->column = (*gap == '\n' ? 4 : p->column + strlen(gap)) + length;
	fprintf(p->out, "%s%.*s%s", gap, (int)n, text, end);
}

static void print_list(FILE *out, const char *label, const json_t *names, size_t shown)
{
	const size_t n = json_array_size(names), columns = sim_wrap_columns();
	struct paragraph p = { out, columns && columns < WIDTH_MAX ? columns : WIDTH_MAX, 0 };
	char more[40];

	if (shown >= n - (n > 0))
		shown = n;
	for (const char *word = label; *word;) {
		const size_t length = strcspn(word, " ");

		put(&p, word, length, !word[length] && n ? ":" : "");
		word += length + (word[length] != '\0');
	}
	for (size_t i = 0; i < shown; i++) {
		const json_t *name = json_array_get(names, i);

		put(&p, json_string_value(name), json_string_length(name),
		    i + 1 < shown ? "," : "");
	}
	if (shown < n)
		put(&p, more, (size_t)snprintf(more, sizeof(more), "and %zu more", n - shown), "");
	fputc('\n', out);
}

static void print_section(FILE *out, const char *title, const json_t *entries,
			  const char *const keys[2], size_t shown)
{
	if (json_array_size(entries))
		fprintf(out, "\n%s:\n", title);
	for (size_t i = 0; i < json_array_size(entries); i++) {
		const json_t *entry = json_array_get(entries, i);

		print_list(out, json_string_value(json_object_get(entry, keys[0])),
			   json_object_get(entry, keys[1]), shown);
	}
}

/* Groups the files by reason. Most files of a full export have no rows, so those come last. */
static void print_files(FILE *out, const json_t *files, bool verbose)
{
	json_t *groups = json_object(), *empty = json_array();

	for (size_t i = 0; i < json_array_size(files); i++) {
		const json_t *file = json_array_get(files, i),
			     *rows = json_object_get(file, "rows");
		const char *reason = json_string_value(json_object_get(file, "reason"));
		const bool is_empty = json_is_integer(rows) && !json_integer_value(rows);

		if (!is_empty && !json_object_get(groups, reason))
			json_object_set_new(groups, reason, json_array());
		json_array_append(is_empty ? empty : json_object_get(groups, reason),
				  json_object_get(file, "file"));
	}
	if (json_array_size(files))
		fputs("\nIgnored files:\n", out);
	for (void *i = json_object_iter(groups); i; i = json_object_iter_next(groups, i))
		print_list(out, json_object_iter_key(i), json_object_iter_value(i),
			   verbose ? SIZE_MAX : COLUMNS_SHOWN);
	if (json_array_size(empty))
		print_list(out, "no rows", empty, verbose ? SIZE_MAX : NAMES_SHOWN);
	json_decref(groups);
	json_decref(empty);
}

void bat_print_notes(const json_t *report, bool verbose, FILE *out)
{
	static const char *const notes[] = { "reason", "names" }, *const columns[] = { "file",
										       "columns" };
	const size_t shown = verbose ? SIZE_MAX : NAMES_SHOWN;

	print_files(out, json_object_get(report, "ignored_files"), verbose);
	print_section(out, "Ignored columns", json_object_get(report, "ignored_columns"), columns,
		      verbose ? SIZE_MAX : COLUMNS_SHOWN);
	print_section(out, "Skipped", json_object_get(report, "skipped"), notes, shown);
	print_section(out, "Warnings", json_object_get(report, "warnings"), notes, shown);
}

void bat_print(const json_t *report, bool verbose, FILE *out)
{
	static const enum bat_outcome order[] = { BAT_ADDED, BAT_CHANGED, BAT_UNCHANGED,
						  BAT_SKIPPED };
	const json_t *objects = json_object_get(report, "objects");

	if (json_array_size(objects))
		fprintf(out, "%-16s%10s%10s%11s%10s\n", "TYPE", "ADDED", "CHANGED", "UNCHANGED",
			"SKIPPED");
	for (size_t i = 0; i < json_array_size(objects); i++) {
		const json_t *counts = json_array_get(objects, i);

		fprintf(out, "%-16s", json_string_value(json_object_get(counts, "kind")));
		for (size_t k = 0; k < BAT_OUTCOMES; k++)
			fprintf(out, "%*lld", order[k] == BAT_UNCHANGED ? 11 : 10,
				json_integer_value(json_object_get(counts, outcomes[order[k]])));
		fputc('\n', out);
	}
	bat_print_notes(report, verbose, out);
}
