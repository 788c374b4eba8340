/* Takes from the database what a partial file has no column for: a part of a key, or the rest of a
 * list. */
#include "sim/admin/bat/bat_update.h"

#include <stdlib.h>
#include <string.h>

#include <sqlite3.h>

#include "common/base/checked.h"
#include "sim/admin/partial_key.h"

/* ---- keys ---------------------------------------------------------------------------- */

bool bat_has_object(struct bat *bat, const struct admin_object *o)
{
	struct admin_object key = { .kind = o->kind, .text = { o->text[0] } };
	struct db_error ignored; /* the next statement reports a failing database */

	if (admin_has_second_key(o->kind))
		key.text[1] = o->text[1];
	return !admin_bind_object(bat->admin, &key, &ignored) &&
	       !admin_find(bat->admin, &key, &ignored);
}

bool bat_is_stored(struct bat *bat, enum bat_file file, const char *name)
{
	return bat->had_objects &&
	       bat_has_object(bat,
			      &(struct admin_object){ .kind = bat_kind(file), .text = { name } });
}

static int complete_key(struct bat *bat, struct admin_object *o, struct bat_place at,
			struct db_error *e)
{
	char second[DB_NAME];
	int rc;

	if (o->text[1] || bat_replaces(at.row))
		return 0;
	rc = admin_stored_second_key(bat->admin, o, second, e);
	if (rc < 0) {
		bat_locate(at, e);
		return rc == DB_EINPUT ? bat_ambiguous(e) : rc;
	}
	if (rc)
		o->text[1] = sim_memory_text(bat->memory, second);
	return 0;
}

int bat_complete_key(struct bat *bat, struct bat_draft *d, struct db_error *e)
{
	/* Numbers are written before the line groups that name them. */
	if (!bat->had_objects && d->object.kind != bat_kind(BAT_NUMBER))
		return 0;
	return complete_key(bat, &d->object, d->at[0], e);
}

/* The line of a device that has the number, or else the one at the index. */
static int find_line(struct bat *bat, struct bat_place at, const char **dn, const char **partition,
		     struct db_error *e)
{
	char device[BAT_NAME_SIZE], index[16];
	sqlite3_stmt *line;

	bat_device_name(at.row, device);
	snprintf(index, sizeof(index), "%u", at.index);
	line = admin_sql(
		bat->admin,
		"SELECT n.dnorpattern, coalesce(r.name, ''), ltrim(n.dnorpattern, '\\') IS"
		" ltrim(?3, '\\') AS same, m.numplanindex = ?2 AS here FROM device AS d"
		" JOIN devicenumplanmap AS m ON m.fkdevice = d.pkid JOIN numplan AS n ON n.pkid ="
		" m.fknumplan LEFT JOIN routepartition AS r ON r.pkid = n.fkroutepartition"
		" WHERE d.name = ?1 COLLATE NOCASE AND (same OR here) ORDER BY same DESC, here "
		"DESC",
		3, (const char *[]){ device, index, *dn }, e);
	if (!line)
		return e->code;
	if (sqlite3_step(line) == SQLITE_ROW) {
		if (!*dn)
			*dn = sim_memory_text(bat->memory,
					      (const char *)sqlite3_column_text(line, 0));
		if (!*partition)
			*partition = sim_memory_text(bat->memory,
						     (const char *)sqlite3_column_text(line, 1));
	}
	return sqlite3_reset(line) ? db_last_error(bat->admin->db, "Looking up a line", e) : 0;
}

/* Writing changes the lines, so the first answer is remembered. */
int bat_complete_line(struct bat *bat, struct bat_place at, const char **dn, const char **partition,
		      struct db_error *e)
{
	struct admin_object number = { .kind = bat_kind(BAT_NUMBER), .text = { *dn, *partition } };
	char key[BAT_KEY_SIZE];
	json_t *known;

	snprintf(key, sizeof(key), "line:%p:%u", (const void *)at.row, at.index);
	known = json_object_get(bat->seen, key);
	if (!known) {
		if (find_line(bat, at, &number.text[0], &number.text[1], e) ||
		    (number.text[0] && complete_key(bat, &number, at, e)))
			return e->code;
		known = json_array();
		for (size_t i = 0; i < 2 && number.text[i]; i++)
			json_array_append_new(known, json_string_nocheck(number.text[i]));
		json_object_set_new_nocheck(bat->seen, key, known);
	}
	*dn = json_string_value(json_array_get(known, 0));
	*partition = json_string_value(json_array_get(known, 1));
	return 0;
}

/* ---- lists --------------------------------------------------------------------------- */

/* The highest number of such a column, and how many there are. */
static uint32_t last_column(const struct bat_table *table, enum bat_field field, uint32_t *count)
{
	uint32_t last = 0;

	*count = 0;
	for (size_t i = 0; i < table->n; i++)
		if (table->slots[i].field == field) {
			last = table->slots[i].index;
			++*count;
		}
	return last;
}

bool bat_has_list(const struct bat_row *row, enum bat_field field)
{
	uint32_t count;

	return bat_get(row, field, 1) || bat_replaces(row) ||
	       last_column(row->table, field, &count);
}

bool bat_ends_list(const struct bat_row *row, enum bat_field field)
{
	uint32_t count;
	const uint32_t last = last_column(row->table, field, &count);

	return bat_replaces(row) || (last && !bat_has(row, field, last));
}

int bat_may_empty(struct bat_place at, const char *object, const char *part, struct db_error *e)
{
	const struct bat_table *table = at.row->table;
	const char *heading = bat_columns[at.field].headings;
	uint32_t count;

	if (last_column(table, at.field, &count) || table->has_empty_lists ||
	    (table->bat->flags & BAT_REPLACE))
		return 0;
	bat_fail(at, e,
		 "the database has '%.100s' with %.100s, but the file has no column %.*s 1. Use "
		 "--merge to keep what the input lacks, or --replace to remove it.",
		 object, part, (int)strcspn(heading, "|"), heading);
	return bat_ambiguous(e);
}

void bat_set_list(struct bat_draft *d, const char *column, const char *members,
		  struct bat_place first)
{
	if (!bat_has_list(first.row, first.field))
		return;
	bat_set(d, column, members, first);
	d->lists |= 1ull << admin_column(d->object.kind, column, strlen(column));
}

static json_t *split(struct bat *bat, const struct admin_column *c, const char *text)
{
	json_t *members = json_array();
	char *copy = checked_strdup(text);
	struct db_names list;

	admin_split(bat->admin, c->list ? c->list->reference : ADMIN_REF_NONE, copy, &list);
	for (size_t i = 0; i < list.n; i++)
		json_array_append_new(members, json_string_nocheck(list.names[i]));
	free((void *)list.names);
	free(copy);
	return members;
}

/* The stored members that the given list lacks, from a position on. */
static json_t *lacking_from(const json_t *stored, size_t first, const json_t *given)
{
	json_t *named = json_object(), *lacking = json_array();

	for (size_t i = 0; i < json_array_size(given); i++)
		json_object_set_new_nocheck(named, json_string_value(json_array_get(given, i)),
					    json_true());
	for (size_t i = first; i < json_array_size(stored); i++) {
		const char *name = json_string_value(json_array_get(stored, i));

		if (!json_object_get(named, name) && !bat_is_set_aside(name))
			json_array_append(lacking, json_array_get(stored, i));
	}
	json_decref(named);
	return lacking;
}

static bool is_user(const struct bat_row *row)
{
	return row->table->file == BAT_END_USER || row->table->file == BAT_APP_USER;
}

/* A user's devices and groups have no order, so an update file can only add to them. */
static bool only_adds(const struct bat_row *row)
{
	return row->table->file == BAT_END_USER && row->table->coverage == BAT_UPDATES;
}

/* Appends the members beyond the file's last column, unless an empty cell ends the list. */
static int keep_rest(struct bat *bat, const struct bat_draft *d, struct bat_place at,
		     const json_t *stored, json_t *given, struct db_error *e)
{
	uint32_t count;
	const uint32_t last = last_column(at.row->table, at.field, &count);
	const bool adds = only_adds(at.row) && json_array_size(given);
	const bool is_definition = bat->removes && at.row->table->coverage == BAT_DEFINES;
	json_t *rest;
	int rc = 0;

	at.index = last;
	if (count < last && !adds)
		return bat_fail(at, e, "an earlier column of this list is missing; add it.");
	if (!adds && !bat_has(at.row, at.field, last))
		return 0;
	/* Without an order, any stored member may be one of those beyond the last column. */
	if (adds || (is_user(at.row) && json_array_size(stored) > last))
		rest = lacking_from(stored, 0, given);
	else
		rest = lacking_from(stored, last, given);
	if (is_definition && (bat->flags & BAT_REPLACE)) {
		json_array_clear(rest);
	} else if (is_definition && json_array_size(rest)) {
		bat_fail(
			at, e,
			"%s '%.100s' also has the member '%.100s', which the file has no column "
			"for. Use --merge to keep what the input lacks, or --replace to remove it.",
			d->object.kind->title, d->name, json_string_value(json_array_get(rest, 0)));
		rc = bat_ambiguous(e);
	}
	json_array_extend(given, rest);
	json_decref(rest);
	return rc;
}

static int complete_list(struct bat *bat, struct bat_draft *d, size_t column, const char *text,
			 struct db_error *e)
{
	const struct admin_column *c = &d->object.kind->columns[column];
	json_t *stored = split(bat, c, text), *given = split(bat, c, d->object.text[column]);
	int rc = bat_replaces(d->at[column].row)
			 ? 0
			 : keep_rest(bat, d, d->at[column], stored, given, e);
	json_t *removed = lacking_from(stored, 0, given), *added = lacking_from(given, 0, stored);

	if (!rc && json_array_size(removed))
		rc = bat_may_replace(bat, d->at[column], d->name, e);
	if (!rc && json_array_size(removed))
		rc = bat_may_empty(d->at[column], d->name, "members", e);
	for (size_t i = 0; i < json_array_size(removed); i++)
		bat_removed(bat, "member",
			    bat_reason(bat, json_string_value(json_array_get(removed, i)), "of",
				       d->name));
	/* The same members in another order would count as a change. */
	if (c->list && !c->list->order && !json_array_size(added) &&
	    json_array_size(given) == json_array_size(stored))
		d->object.text[column] = text;
	else
		d->object.text[column] = bat_join(bat, given);
	json_decref(removed);
	json_decref(added);
	json_decref(stored);
	json_decref(given);
	return rc;
}

struct stored_lists {
	struct bat *bat;
	struct bat_draft *draft;
	const char *differing[ADMIN_COLUMNS_MAX];
};

static int take_lists(void *arg, const struct admin_kind *kind, const char *const *values)
{
	struct stored_lists *s = arg;

	s->draft->same_lists = true;
	for (size_t i = 0; kind->columns[i].name; i++) {
		const char *stored = values[i] ? values[i] : "";

		if (!(s->draft->lists & 1ull << i) || !strcmp(stored, s->draft->object.text[i]))
			continue;
		s->draft->same_lists = false;
		if (*stored)
			s->differing[i] = sim_memory_text(s->bat->memory, stored);
	}
	return 0;
}

int bat_complete_lists(struct bat *bat, struct bat_draft *d, struct db_error *e)
{
	struct stored_lists s = { .bat = bat, .draft = d };
	struct admin_object key = { .kind = d->object.kind, .text = { d->object.text[0] } };
	int rc = 0;

	/* If the object is new or its key is invalid, there is nothing to keep. */
	if (admin_bind_object(bat->admin, &key, e) ||
	    admin_read(bat->admin, &key, take_lists, &s, e))
		return 0;
	for (size_t i = 0; !rc && key.kind->columns[i].name; i++)
		if (s.differing[i])
			rc = complete_list(bat, d, i, s.differing[i], e);
	return rc;
}
