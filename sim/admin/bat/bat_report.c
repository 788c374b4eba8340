/* The summary of a BAT import, as JSON and as text. */
#include "sim/admin/bat/bat_private.h"

#include <ctype.h>
#include <string.h>

#include "sim/base/json_text.h"
#include "sim/base/wrap.h"

#define NAMES_SHOWN   6
#define COLUMNS_SHOWN 12
#define TYPES_SHOWN   5
#define ROWS_SHOWN    10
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

static bool is(const json_t *object, const char *key, const char *text)
{
	return strcmp(sim_json_string(object, key), text) == 0;
}

static void note(struct bat *bat, const char *section, const char *topic, const char *reason,
		 const char *name)
{
	json_t *entry = json_object_get(bat->notes, reason);

	if (!entry) {
		entry = json_pack("{s:s, s:s?, s:{}}", "section", section, "topic", topic, "names");
		json_object_set_new_nocheck(bat->notes, reason, entry);
	}
	if (name)
		json_object_set_new_nocheck(json_object_get(entry, "names"), name, json_true());
}

void bat_skipped(struct bat *bat, const char *reason, const char *name)
{
	note(bat, "skipped", NULL, reason, name);
}

void bat_skipped_minor(struct bat *bat, const char *reason, const char *name)
{
	note(bat, "skipped", "minor", reason, name);
}

void bat_warn_as(struct bat *bat, const char *topic, const char *reason, const char *name)
{
	note(bat, "warnings", topic, reason, name);
}

void bat_warn(struct bat *bat, const char *reason, const char *name)
{
	note(bat, "warnings", NULL, reason, name);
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

static void add_key(json_t *kinds, const char *kind, const char *key)
{
	if (!json_object_get(kinds, kind))
		json_object_set_new(kinds, kind, json_array());
	json_array_append_new(json_object_get(kinds, kind), bat_string(key, SIZE_MAX));
}

void bat_removed(struct bat *bat, const char *kind, const char *key)
{
	bat->modified = true;
	add_key(bat->removed, kind, key);
}

void bat_kept(struct bat *bat, const struct admin_kind *kind, const char *key)
{
	add_key(bat->kept, kind->name, key);
}

/* ---- JSON ---------------------------------------------------------------------------- */

static json_t *note_json(const char *reason, const json_t *entry)
{
	json_t *list = json_array(), *names = json_object_get(entry, "names");

	for (void *i = json_object_iter(names); i; i = json_object_iter_next(names, i))
		json_array_append_new(list, bat_string(json_object_iter_key(i), SIZE_MAX));
	return json_pack("{s:o, s:o, s:O}", "reason", bat_string(reason, SIZE_MAX), "names", list,
			 "topic", json_object_get(entry, "topic"));
}

static json_t *objects_json(const struct bat *bat)
{
	json_t *objects = json_array();
	const struct admin_kind *kind;

	for (size_t i = 0; (kind = admin_kind_at(i)); i++)
		if (json_object_get(bat->counts, kind->name))
			json_array_append(objects, json_object_get(bat->counts, kind->name));
	return objects;
}

static json_t *keys_json(json_t *kinds)
{
	json_t *list = json_array(), *names;
	const char *kind;

	json_object_foreach(kinds, kind, names)
		json_array_append_new(list, json_pack("{s:s, s:O}", "kind", kind, "names", names));
	return list;
}

/* A full export has a table of contents, and over 100 files that Rehome does not know. */
static void expect_files_of_cucm(const json_t *files)
{
	bool has_contents = false;

	for (size_t i = 0; i < json_array_size(files); i++)
		has_contents = has_contents || is(json_array_get(files, i), "file", "header.txt");
	for (size_t i = 0; has_contents && i < json_array_size(files); i++) {
		json_t *file = json_array_get(files, i);
		const char *name = sim_json_string(file, "file");

		if (is(file, "reason", BAT_UNKNOWN_FILE) && bat_is_cucm_name(name))
			json_object_update_new(file, json_pack("{s:s, s:b}", "reason",
							       "not modeled", "expected", true));
	}
}

json_t *bat_report(struct bat *bat)
{
	const json_t *remarks = json_object_get(bat->input, "remarks");
	json_t *report = bat->report;

	for (size_t i = 0; i < json_array_size(remarks); i++) {
		const json_t *r = json_array_get(remarks, i);

		bat_warn(bat, json_string_value(json_object_get(r, "reason")),
			 json_string_value(json_object_get(r, "name")));
	}
	json_object_set_new(report, "modified", json_boolean(bat->modified));
	json_object_set_new(report, "objects", objects_json(bat));
	json_object_set_new(report, "removed", keys_json(bat->removed));
	json_object_set_new(report, "kept", keys_json(bat->kept));
	json_object_set_new(report, "skipped", json_array());
	json_object_set_new(report, "warnings", json_array());
	for (void *i = json_object_iter(bat->notes); i; i = json_object_iter_next(bat->notes, i)) {
		const json_t *entry = json_object_iter_value(i);
		const char *section = json_string_value(json_object_get(entry, "section"));

		json_array_append_new(json_object_get(report, section),
				      note_json(json_object_iter_key(i), entry));
	}
	expect_files_of_cucm(bat_ignored(bat));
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

static void put_words(struct paragraph *p, const char *text, const char *end)
{
	while (*text) {
		const size_t length = strcspn(text, " ");

		put(p, text, length, text[length] ? "" : end);
		text += length + (text[length] != '\0');
	}
}

static void print_list(FILE *out, const char *label, const json_t *names, size_t shown)
{
	const size_t n = json_array_size(names), columns = sim_wrap_columns();
	struct paragraph p = { out, columns && columns < WIDTH_MAX ? columns : WIDTH_MAX, 0 };
	char more[40];

	if (shown >= n - (n > 0))
		shown = n;
	put_words(&p, label, n ? ":" : "");
	for (size_t i = 0; i < shown; i++) {
		const json_t *name = json_array_get(names, i);

		if (json_string_length(name) + 5 > p.width)
			put_words(&p, json_string_value(name), i + 1 < shown ? "," : "");
		else
			put(&p, json_string_value(name), json_string_length(name),
			    i + 1 < shown ? "," : "");
	}
	if (shown < n)
		put(&p, more, (size_t)snprintf(more, sizeof(more), "and %zu more", n - shown), "");
	fputc('\n', out);
}

/* Lists of names, by their labels. */
static json_t *group(json_t *groups, const char *label)
{
	if (!json_object_get(groups, label))
		json_object_set_new_nocheck(groups, label, json_array());
	return json_object_get(groups, label);
}

/* Frees the groups. */
static void print_groups(FILE *out, const char *title, json_t *groups, size_t shown)
{
	if (json_object_size(groups))
		fprintf(out, "\n%s:\n", title);
	for (void *i = json_object_iter(groups); i; i = json_object_iter_next(groups, i))
		print_list(out, json_object_iter_key(i), json_object_iter_value(i), shown);
	json_decref(groups);
}

/* Adds the notes of a section that have a topic; "" selects those without one. */
static json_t *notes_on(json_t *groups, const json_t *report, const char *section,
			const char *topic)
{
	const json_t *note;
	size_t i;

	json_array_foreach(json_object_get(report, section), i, note) if (is(note, "topic", topic))
		json_array_extend(group(groups, sim_json_string(note, "reason")),
				  json_object_get(note, "names"));
	return groups;
}

static void print_invalid(FILE *out, const json_t *rows, bool verbose)
{
	const size_t n = json_array_size(rows), shown = verbose || n < ROWS_SHOWN ? n : ROWS_SHOWN;

	if (n)
		fputs("\nInvalid rows, which were left out:\n", out);
	for (size_t i = 0; i < shown; i++) {
		const json_t *row = json_array_get(rows, i),
			     *number = json_object_get(row, "column");
		char column[100] = "", text[900];

		if (json_is_integer(number))
			snprintf(column, sizeof(column), ", column %lld (%.60s)",
				 json_integer_value(number), sim_json_string(row, "heading"));
		snprintf(text, sizeof(text), "%.100s: row %lld (line %lld)%s: %s",
			 sim_json_string(row, "file"),
			 json_integer_value(json_object_get(row, "row")),
			 json_integer_value(json_object_get(row, "line")), column,
			 sim_json_string(row, "reason"));
		print_list(out, text, NULL, 0);
	}
	if (shown < n)
		fprintf(out, "  and %zu more; --verbose lists them\n", n - shown);
}

static void print_assumed(FILE *out, const json_t *settings, bool verbose)
{
	json_t *files = json_object(), *others = json_object(), *list;
	const json_t *s;
	const char *file;
	size_t i;

	json_array_foreach(settings, i, s)
	{
		const bool shown = verbose || json_is_true(json_object_get(s, "affects_audit"));

		json_array_append_new(
			group(shown ? files : others, sim_json_string(s, "file")),
			json_sprintf("%s = %s", sim_json_string(s, "heading"),
				     is(s, "value", "") ? "none" : sim_json_string(s, "value")));
	}
	json_object_foreach(others, file, list)
		json_array_append_new(group(files, "minor settings, which --verbose lists"),
				      json_sprintf("%zu in %s", json_array_size(list), file));
	json_decref(others);
	print_groups(out, "Assumed, because the export does not have these values", files,
		     SIZE_MAX);
}

/* Settings and rows have their own sections. */
static void print_unchecked(FILE *out, const json_t *rows, bool verbose)
{
	json_t *groups = json_object();
	const json_t *row;
	size_t i;

	json_array_foreach(rows, i, row)
	{
		const struct admin_kind *kind = admin_kind(sim_json_string(row, "kind"));
		char label[700], name[BAT_NAME_SIZE];

		if (is(row, "kind", "setting") || is(row, "kind", "row"))
			continue;
		snprintf(label, sizeof(label), verbose ? "%s (%s)" : "%s",
			 kind ? kind->plural : "features", sim_json_string(row, "reason"));
		bat_number_name(sim_json_string(row, "name"), sim_json_string(row, "partition"),
				name);
		json_array_append_new(group(groups, label), bat_string(name, SIZE_MAX));
	}
	print_groups(out, "An audit cannot check", groups, verbose ? SIZE_MAX : NAMES_SHOWN);
}

/* Most files of a full export have no rows. */
static void print_ignored(FILE *out, const json_t *report, bool verbose)
{
	json_t *files = json_object(), *columns = json_object();
	const json_t *entry;
	size_t i;

	json_array_foreach(json_object_get(report, "ignored_files"), i, entry)
	{
		const json_t *rows = json_object_get(entry, "rows");
		const bool expected = json_is_true(json_object_get(entry, "expected"));
		const bool is_empty =
			expected && json_is_integer(rows) && !json_integer_value(rows);

		if (verbose || !expected)
			json_array_append(group(files, is_empty ? "no rows"
								: sim_json_string(entry, "reason")),
					  json_object_get(entry, "file"));
	}
	json_array_foreach(json_object_get(report, "ignored_columns"), i, entry) if (verbose)
		json_array_extend(group(columns, sim_json_string(entry, "file")),
				  json_object_get(entry, "columns"));
	print_groups(out, "Ignored files", files, verbose ? SIZE_MAX : COLUMNS_SHOWN);
	print_groups(out, "Ignored columns", columns, SIZE_MAX);
}

static void print_keys(FILE *out, const char *title, const json_t *kinds, size_t shown)
{
	json_t *groups = json_object();

	for (size_t i = 0; i < json_array_size(kinds); i++) {
		const json_t *entry = json_array_get(kinds, i);
		const struct admin_kind *kind = admin_kind(sim_json_string(entry, "kind"));

		json_array_extend(group(groups, kind ? kind->plural : "members"),
				  json_object_get(entry, "names"));
	}
	print_groups(out, title, groups, shown);
}

static void print_notes(FILE *out, const json_t *report, bool verbose)
{
	static const char *const sections[][2] = { { "Skipped", "skipped" },
						   { "Warnings", "warnings" } };
	const size_t shown = verbose ? SIZE_MAX : NAMES_SHOWN;

	print_keys(out, "Removed", json_object_get(report, "removed"), shown);
	print_keys(out, "Kept, because they were added in Rehome or are still in use",
		   json_object_get(report, "kept"), shown);
	print_invalid(out, json_object_get(report, "invalid_rows"), verbose);
	print_groups(out, "Placeholders for what the export does not include",
		     notes_on(json_object(), report, "warnings", "placeholder"), shown);
	print_assumed(out, json_object_get(report, "assumed"), verbose);
	print_unchecked(out, json_object_get(report, "not_checked"), verbose);
	for (size_t i = 0; i < sizeof(sections) / sizeof(sections[0]); i++) {
		json_t *groups = notes_on(json_object(), report, sections[i][1], "");

		if (verbose)
			notes_on(groups, report, sections[i][1], "minor");
		print_groups(out, sections[i][0], groups, shown);
	}
}

void bat_print_notes(const json_t *report, bool verbose, FILE *out)
{
	print_notes(out, report, verbose);
	print_ignored(out, report, verbose);
}

void bat_print(const json_t *report, bool verbose, FILE *out)
{
	static const enum bat_outcome order[] = { BAT_ADDED, BAT_CHANGED, BAT_UNCHANGED,
						  BAT_SKIPPED };
	const json_t *objects = json_object_get(report, "objects"), *entry;
	const size_t files = json_array_size(json_object_get(report, "ignored_files"));
	/* A long table would push the warnings off a terminal. */
	const bool hidden =
		!verbose && sim_wrap_width(out) && json_array_size(objects) > TYPES_SHOWN;
	size_t columns = 0, at;

	print_notes(out, report, verbose);
	if (!hidden && json_array_size(objects))
		fprintf(out, "\n%-16s%10s%10s%11s%10s\n", "TYPE", "ADDED", "CHANGED", "UNCHANGED",
			"SKIPPED");
	for (size_t i = 0; !hidden && i < json_array_size(objects); i++) {
		const json_t *counts = json_array_get(objects, i);

		fprintf(out, "%-16s", json_string_value(json_object_get(counts, "kind")));
		for (size_t k = 0; k < BAT_OUTCOMES; k++)
			fprintf(out, "%*lld", order[k] == BAT_UNCHANGED ? 11 : 10,
				json_integer_value(json_object_get(counts, outcomes[order[k]])));
		fputc('\n', out);
	}
	print_ignored(out, report, verbose);
	json_array_foreach(json_object_get(report, "ignored_columns"), at, entry) columns +=
		json_array_size(json_object_get(entry, "columns"));
	if (!verbose && files + columns)
		fprintf(out, "\nIgnored %zu file%s and %zu column%s; --verbose lists them.\n",
			files, files == 1 ? "" : "s", columns, columns == 1 ? "" : "s");
	if (hidden)
		fputs("--verbose counts the objects of each type.\n", out);
}
