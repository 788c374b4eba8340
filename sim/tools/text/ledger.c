#define SQLITE_ENABLE_SESSION
#include "sim/tools/text/ledger.h"

#include <jansson.h>
#include <sqlite3.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/base/e164.h"
#include "sim/admin/sentence.h"
#include "sim/tools/text/save.h"

#define ROWS_SHOWN 8

struct entry {
	const struct text_object *have, *want;
	uint64_t fields;
	char pkid[DB_PKID];
};

/* The JSON objects serve as hash tables. A row is known by its first column, and is itself an object with
 * a string for each column that is not NULL. */
struct ledger {
	struct admin *a;
	sqlite3_session *session;
	struct entry *entries;
	size_t n, room;
	json_t *may_add, *may_remove; /* table -> row */
	json_t *may_update;	      /* table -> row -> column */
	json_t *defaults;	      /* table -> column, in their order -> its default, or null */
	json_t *gone_or_new;	      /* the rows that are accounted for */
	json_t *open;		      /* an array of { table, id, was, is } for the others */
	struct db_error e;
};

static json_t *under(json_t *map, const char *key)
{
	if (!json_object_get(map, key))
		json_object_set_new_nocheck(map, key, json_object());
	return json_object_get(map, key);
}

static bool has(const json_t *map, const char *first, const char *second)
{
	return second && json_object_get(json_object_get(map, first), second);
}

static const char *text_in(const json_t *row, const char *column)
{
	return json_string_value(json_object_get(row, column));
}

static void check(struct ledger *l, int rc)
{
	if (rc && !l->e.code)
		db_error_set(&l->e, DB_EIO, "Checking the changes: %s.", sqlite3_errstr(rc));
}

static int is_watched(void *unused, const char *table)
{
	(void)unused;
	return !text_is_bookkeeping(table, NULL);
}

struct ledger *text_ledger_new(struct admin *a)
{
	struct ledger *l = checked_malloc(sizeof(*l));

	*l = (struct ledger){ .a = a,
			      .may_add = json_object(),
			      .may_remove = json_object(),
			      .may_update = json_object(),
			      .defaults = json_object(),
			      .gone_or_new = json_object(),
			      .open = json_array() };
	check(l, sqlite3session_create(db_sqlite(a->db), "main", &l->session));
	if (l->session)
		sqlite3session_table_filter(l->session, is_watched, NULL);
	return l;
}

void text_ledger_destroy(struct ledger **ledger)
{
	struct ledger *l = *ledger;
	json_t *maps[] = { l->may_add,	l->may_remove,	l->may_update,
			   l->defaults, l->gone_or_new, l->open };

	for (size_t i = 0; i < sizeof(maps) / sizeof(maps[0]); i++)
		json_decref(maps[i]);
	if (l->session)
		sqlite3session_delete(l->session);
	free(l->entries);
	free(l);
	*ledger = NULL;
}

/* ---- what the listed changes allow ----------------------------------------------------------- */

static void find(struct ledger *l, const struct text_object *o, char pkid[DB_PKID])
{
	struct admin_object key = text_key(o);

	if (text_id(o->type) == TEXT_PARAMETER)
		admin_look(l->a,
			   "SELECT c.pkid FROM processconfig AS c JOIN processnode AS n ON n.pkid "
			   "= fkprocessnode WHERE paramname = ?1 AND nodeid = 1",
			   1, &o->key, pkid, DB_PKID, &l->e);
	else if (!admin_bind_object(l->a, &key, NULL) && !admin_find(l->a, &key, NULL))
		memcpy(pkid, key.pkid, DB_PKID);
}

/* How many times more `to` has each member than `from`. */
static json_t *gains(const struct text_object *from, const struct text_object *to, size_t field)
{
	json_t *counts = json_object();

	for (int sign = -1; sign <= 1; sign += 2) {
		const struct db_names list = text_members(sign < 0 ? from : to, field);

		for (size_t i = 0; i < list.n; i++)
			json_object_set_new_nocheck(counts, list.names[i],
						    json_integer(json_integer_value(json_object_get(
									 counts, list.names[i])) +
								 sign));
	}
	return counts;
}

/* Before the change, the rows that it can remove; afterward, those that it can have added. */
static void allow_part(struct ledger *l, const struct entry *c, const struct text_part *part,
		       bool after)
{
	const struct text_type *type = (c->want ? c->want : c->have)->type;
	const size_t field = (size_t)__builtin_ctzll(part->fields);
	const bool rows = c->want && part->fields & c->fields &&
			  part->how & (after ? TEXT_ADDS : TEXT_REMOVES);
	const bool owned = part->how & TEXT_OWNED && !(after ? c->have : c->want);
	json_t *moved = part->member
				? gains(after ? c->have : c->want, after ? c->want : c->have, field)
				: NULL;
	struct sentence s;
	sqlite3_stmt *row;

	text_select_part(&s, "z.*", type, part);
	row = rows || owned || (*part->columns && c->want)
		      ? admin_sql(l->a, s.text, 1, (const char *[]){ c->pkid }, &l->e)
		      : NULL;
	while (row && sqlite3_step(row) == SQLITE_ROW) {
		const char *id = (const char *)sqlite3_column_text(row, 0);
		const char *name =
			(const char *)sqlite3_column_text(row, sqlite3_column_count(row) - 1);
		const bool moves =
			!moved ||
			(name && json_integer_value(json_object_get(
					 moved, type->fields[field].reference == ADMIN_REF_NUMBER
							? e164_plain(name)
							: name)) > 0);

		if (owned || (rows && moves))
			under(under(after ? l->may_add : l->may_remove, part->rows), id);
		for (const char *const *column = part->columns; *column && c->want; column++)
			under(under(under(l->may_update, part->rows), id), *column);
	}
	check(l, sqlite3_reset(row));
	json_decref(moved);
}

static void allow(struct ledger *l, const struct entry *c, bool after)
{
	const struct text_type *type = (c->want ? c->want : c->have)->type;

	for (size_t i = 0; i < type->n && c->have && c->want; i++)
		if (c->fields & TEXT_BIT(i) && text_has_own_column(&type->fields[i]))
			under(under(under(l->may_update, type->kind->table), c->pkid),
			      type->fields[i].column);
	for (const struct text_part *p = type->parts; p < type->parts + type->parts_n; p++)
		if (p->fields & c->fields || p->how & TEXT_OWNED)
			allow_part(l, c, p, after);
}

void ledger_list(struct ledger *l, const struct text_object *have, const struct text_object *want,
		 uint64_t fields)
{
	struct entry c = { have, want, fields, "" };

	if ((want ? want : have)->type->kind->without_pkid)
		return;
	if (have)
		find(l, have, c.pkid);
	else
		c.fields = UINT64_MAX;
	if (*c.pkid)
		allow(l, &c, false);
	if (!want) {
		under(under(l->may_remove, have->type->kind->table), c.pkid);
		return;
	}
	if (l->n == l->room)
		l->entries = checked_realloc(l->entries, (l->room = 2 * l->room + 64) * sizeof(c));
	l->entries[l->n++] = c;
}

/* ---- what has changed ------------------------------------------------------------------------ */

static json_t *defaults_of(struct ledger *l, const char *table)
{
	json_t *columns = under(l->defaults, table);
	sqlite3_stmt *row =
		json_object_size(columns)
			? NULL
			: admin_sql(
				  l->a,
				  "SELECT name, trim(dflt_value, '''') FROM pragma_table_info(?1)",
				  1, &table, &l->e);

	while (row && sqlite3_step(row) == SQLITE_ROW)
		json_object_set_new(
			columns, (const char *)sqlite3_column_text(row, 0),
			sqlite3_column_text(row, 1)
				? json_string_nocheck((const char *)sqlite3_column_text(row, 1))
				: json_null());
	check(l, sqlite3_reset(row));
	return columns;
}

/* Sets the columns that the change has a value for. */
static json_t *overlay(json_t *row, json_t *columns, sqlite3_changeset_iter *change,
		       int (*get)(sqlite3_changeset_iter *, int, sqlite3_value **))
{
	const char *column;
	json_t *usual;
	int i = 0;

	json_object_foreach(columns, column, usual)
	{
		sqlite3_value *value = NULL;

		get(change, i++, &value);
		if (value && sqlite3_value_type(value) == SQLITE_NULL)
			json_object_del(row, column);
		else if (value)
			json_object_set_new_nocheck(
				row, column,
				json_string_nocheck((const char *)sqlite3_value_text(value)));
	}
	return row;
}

/* An update has only the key and the columns that differ, so the rest is read. */
static json_t *read_updated(struct ledger *l, const char *table, sqlite3_changeset_iter *change)
{
	json_t *is = json_object(), *columns = defaults_of(l, table), *usual;
	const char *keys[4], *column;
	unsigned char *in_key;
	struct sentence s;
	sqlite3_stmt *row;
	size_t n = 0;
	int i = 0;

	sqlite3changeset_pk(change, &in_key, NULL);
	sentence_begin(&s, "SELECT * FROM %s WHERE 1", table);
	json_object_foreach(columns, column, usual)
	{
		sqlite3_value *value;

		if (in_key[i++] && n < 4 && !sqlite3changeset_old(change, i - 1, &value)) {
			keys[n++] = (const char *)sqlite3_value_text(value);
			sentence_add(&s, " AND %s = ?", column);
		}
	}
	row = admin_sql(l->a, s.text, n, keys, &l->e);
	for (i = row && sqlite3_step(row) == SQLITE_ROW ? sqlite3_column_count(row) : 0; i--;)
		if (sqlite3_column_text(row, i))
			json_object_set_new_nocheck(
				is, sqlite3_column_name(row, i),
				json_string_nocheck((const char *)sqlite3_column_text(row, i)));
	check(l, sqlite3_reset(row));
	return is;
}

/* Takes the rows; one of them is NULL unless it is an update. */
static void enter_row(struct ledger *l, const char *table, json_t *was, json_t *is)
{
	const char *id = text_in(is ? is : was,
				 json_object_iter_key(json_object_iter(defaults_of(l, table))));

	if (!(was && is) && has(is ? l->may_add : l->may_remove, table, id)) {
		under(l->gone_or_new, id);
		json_decref(is ? is : was);
		return;
	}
	json_array_append_new(l->open, json_pack("{s:s, s:o*, s:o*, s:o*}", "table", table, "id",
						 json_string_nocheck(id), "was", was, "is", is));
}

static void enter_change(struct ledger *l, sqlite3_changeset_iter *change)
{
	json_t *columns, *was = NULL, *is = NULL;
	const char *table;
	int n, op;

	sqlite3changeset_op(change, &table, &n, &op, NULL);
	columns = defaults_of(l, table);
	if (op != SQLITE_DELETE)
		is = op == SQLITE_UPDATE
			     ? read_updated(l, table, change)
			     : overlay(json_object(), columns, change, sqlite3changeset_new);
	if (op != SQLITE_INSERT)
		was = overlay(is ? json_copy(is) : json_object(), columns, change,
			      sqlite3changeset_old);
	/* A new row can get the primary key of one that was removed. */
	if (was && is && !text_same(text_in(was, "pkid"), text_in(is, "pkid"))) {
		enter_row(l, table, was, NULL);
		was = NULL;
	}
	enter_row(l, table, was, is);
}

/* An object on which others can depend never comes or goes with another one. */
static bool follows_another(const struct ledger *l, const char *table, json_t *row)
{
	const char *column;
	json_t *value;

	for (enum text_id id = 0; id < TEXT_TYPES; id++)
		if (text_type(id)->kind->depends >= 0 && !strcmp(text_type(id)->kind->table, table))
			return false;
	json_object_foreach(
		row, column,
		value) if (json_object_get(l->gone_or_new, json_string_value(value))) return true;
	return false;
}

/* Closes the added and removed rows that refer to accounted ones. Returns whether there were any. */
static bool close_followers(struct ledger *l)
{
	json_t *open = json_array(), *c;
	size_t i;

	json_array_foreach(l->open, i, c)
	{
		json_t *was = json_object_get(c, "was"), *is = json_object_get(c, "is");

		if ((was && is) || !follows_another(l, text_in(c, "table"), is ? is : was))
			json_array_append(open, c);
		else if (text_in(is ? is : was, "pkid"))
			under(l->gone_or_new, text_in(c, "id"));
	}
	i = json_array_size(l->open);
	json_decref(l->open);
	l->open = open;
	return json_array_size(open) < i;
}

static bool is_unlisted(const struct ledger *l, const json_t *c, const char *column,
			const char *usual)
{
	const char *table = text_in(c, "table");
	const char *was = text_in(json_object_get(c, "was"), column),
		   *is = text_in(json_object_get(c, "is"), column);

	/* SQLite before 3.47 reports NULL for the default of a column that is newer than its row. */
	return !text_same(was, is) && (was || !text_same(is, usual)) &&
	       !text_is_bookkeeping(table, column) &&
	       !has(json_object_get(l->may_update, table), text_in(c, "id"), column) &&
	       !(was && !is && json_object_get(l->gone_or_new, was));
}

/* Writes a line, unless it is an update that is accounted for. Returns whether it has. */
static bool describe(struct ledger *l, const json_t *c, FILE *out)
{
	json_t *was = json_object_get(c, "was"), *is = json_object_get(c, "is"), *usual;
	const char *table = text_in(c, "table"), *column, *own;
	char words[TEXT_WORDS_SIZE], name[TEXT_WORDS_SIZE], before[TEXT_WORDS_SIZE];
	size_t n = 0;

	json_object_foreach(defaults_of(l, table), column, usual) n +=
		!was || !is || is_unlisted(l, c, column, json_string_value(usual));
	if (!n || !out)
		return n;
	own = text_in(is, "name") || text_in(is, "dnorpattern") || !strcmp(table, "enduser") ||
			      !strcmp(table, "devicenumplanmap")
		      ? text_name_of(l->a, text_in(is, "pkid"), name)
		      : NULL;
	fprintf(out, "\n  %s %s",
		!was ? "add"
		: is ? "change"
		     : "remove",
		own ? own : text_table_words(table, words));
	n = 0;
	json_object_foreach(defaults_of(l, table), column, usual)
	{
		const char *old = text_in(was, column), *value = is ? text_in(is, column) : old;
		const bool changed =
			was && is && is_unlisted(l, c, column, json_string_value(usual));
		const char *other = text_name_of(l->a, value, name),
			   *former = text_name_of(l->a, old, before);

		if (!changed && (own || !value || text_same(value, json_string_value(usual)) ||
				 text_is_bookkeeping(table, column)))
			continue;
		fputs(n++ ? ", " : ": ", out);
		if (!strcmp(column, "credentials"))
			fputs("its hash", out);
		else if (changed)
			fprintf(out, "%s %.60s -> %.60s", text_column_words(column, words),
				former ? former
				: old  ? old
				       : "none",
				other	? other
				: value ? value
					: "none");
		else if (other)
			fputs(other, out);
		else
			fprintf(out, "%s %.60s", text_column_words(column, words), value);
	}
	return true;
}

int ledger_check(struct ledger *l, const char *file, struct sim_error *err)
{
	sqlite3_changeset_iter *change = NULL;
	size_t unlisted = 0, length;
	void *changes = NULL;
	char *lines;
	FILE *out;
	int size = 0;

	for (struct entry *c = l->entries; c && c < l->entries + l->n; c++) {
		if (!*c->pkid) { /* a site can exist without its row */
			find(l, c->want, c->pkid);
			under(under(l->may_add, c->want->type->kind->table), c->pkid);
		}
		allow(l, c, true);
	}
	if (!l->e.code)
		check(l, sqlite3session_changeset(l->session, &size, &changes));
	check(l, sqlite3changeset_start(&change, size, changes));
	while (!l->e.code && sqlite3changeset_next(change) == SQLITE_ROW)
		enter_change(l, change);
	check(l, sqlite3changeset_finalize(change));
	sqlite3_free(changes);
	while (close_followers(l))
		continue;
	out = checked_memstream(&lines, &length);
	for (size_t i = 0; i < json_array_size(l->open); i++)
		unlisted +=
			describe(l, json_array_get(l->open, i), unlisted < ROWS_SHOWN ? out : NULL);
	if (unlisted > ROWS_SHOWN)
		fprintf(out, "\n  and %zu more", unlisted - ROWS_SHOWN);
	fclose(out);
	if (l->e.code)
		sim_fail_db(err, NULL, &l->e);
	else if (unlisted)
		sim_fail(err, SIM_USAGE,
			 "%s was not applied, because that would also make these changes, which "
			 "are not in the file:%s\nMake the change with 'rehome admin' instead.",
			 file, lines);
	free(lines);
	return l->e.code || unlisted ? -1 : 0;
}
