/* Finds what a database has and its model lacks. It goes by the schema, so a new table or column is
 * reported until a topology can express it. */
#include "sim/tools/text/save.h"

#include <ctype.h>
#include <jansson.h>
#include <sqlite3.h>
#include <stdlib.h>
#include <string.h>

#include "common/db/db_bulk.h"
#include "common/db/db_sip_statements.h"
#include "common/db/db_stock.h"
#include "sim/admin/search.h"
#include "sim/admin/sentence.h"

#define NAMES_SHOWN 3

#define COUNT(array) (sizeof(array) / sizeof((array)[0]))

static const struct {
	const char *type, *column, *condition;
} implied[] = {
#define IMPLIED(...) { __VA_ARGS__ },
#define LEFTOVER(...)
#include "sim/tools/text/unsaved.def"
#undef IMPLIED
#undef LEFTOVER
};

static const struct {
	const char *what, *sql;
} leftovers[] = {
#define IMPLIED(...)
#define LEFTOVER(...) { __VA_ARGS__ },
#include "sim/tools/text/unsaved.def"
};

/* A line of the report: "  WHAT: A, B, C and 4 more". */
struct line {
	char what[2 * TEXT_WORDS_SIZE], names[NAMES_SHOWN * 70];
	size_t n;
};

static void note(struct line *l, const char *name)
{
	const size_t used = strlen(l->names);

	if (l->n++ < NAMES_SHOWN)
		snprintf(l->names + used, sizeof(l->names) - used, "%s%.60s", used ? ", " : "",
			 name ? name : "");
}

static void print_line(const struct line *l, FILE *out)
{
	if (l->n > NAMES_SHOWN)
		fprintf(out, "  %s: %s and %zu more\n", l->what, l->names, l->n - NAMES_SHOWN);
	else if (l->n)
		fprintf(out, "  %s: %s\n", l->what, l->names);
}

/* ---- the model ------------------------------------------------------------------------------ */

static const char *reason_of(const struct text_object *o, const struct text_model *fresh)
{
	const enum text_id id = text_id(o->type);
	const struct text_object *stock = text_find(fresh, id, o->key);
	bool changed = false;

	for (size_t i = 0; stock && i < o->type->n; i++)
		changed |= !text_same(o->values[i], stock->values[i]);
	if (stock)
		return changed && (o->omitted || (id != TEXT_GROUP && id != TEXT_POOL))
			       ? "it is built in, but was changed"
			       : NULL;
	return id == TEXT_LINE && (!o->device || o->device->omitted) ? NULL : o->omitted;
}

static void report_objects(const struct text_model *m, const struct text_model *fresh,
			   enum text_id id, FILE *out)
{
	const struct text_type *type = text_type(id);
	struct name_list reasons = { 0 };

	TEXT_EACH (o, m, id)
		if (reason_of(o, fresh))
			name_list_add(&reasons, reason_of(o, fresh));
	for (size_t i = 0; i < reasons.n + type->n; i++) {
		struct line l = { .n = 0 };

		if (i < reasons.n)
			snprintf(l.what, sizeof(l.what), "%s, because %s", type->kind->title,
				 reasons.name[i]);
		else
			snprintf(l.what, sizeof(l.what), "%s, all or part of its %s",
				 type->kind->title, type->fields[i - reasons.n].key);
		for (const struct text_object *o = m->objects[id];
		     o && (i < reasons.n || m->has_hidden[id]); o = o->next)
			if (i < reasons.n ? text_same(reason_of(o, fresh), reasons.name[i])
					  : !o->omitted && o->hidden && o->hidden[i - reasons.n])
				note(&l, o->key);
		print_line(&l, out);
	}
	name_list_free(&reasons);
}

/* ---- the database --------------------------------------------------------------------------- */

struct scan {
	const struct text_model *model;
	struct admin *a, *fresh;
	FILE *out;
	struct db_error *e;
};

/* Returns whether there is a row. Once something has failed, there is none. */
static bool next_row(const struct scan *s, sqlite3_stmt *stmt)
{
	const int rc = stmt && !s->e->code ? sqlite3_step(stmt) : SQLITE_DONE;

	if (rc != SQLITE_ROW && rc != SQLITE_DONE)
		db_last_error(s->a->db, "Reading the configuration", s->e);
	if (rc != SQLITE_ROW)
		sqlite3_reset(stmt);
	return rc == SQLITE_ROW;
}

static const char *cell(sqlite3_stmt *row, int column)
{
	return (const char *)sqlite3_column_text(row, column);
}

static void note_once(const struct scan *s, struct line *l, json_t *noted, const char *name)
{
	char words[TEXT_WORDS_SIZE];
	const char *object = l->n < NAMES_SHOWN && strlen(name) == DB_PKID - 1
				     ? text_name_of(s->a, name, words)
				     : NULL;

	if (!json_object_get(noted, name))
		note(l, object ? object : name);
	json_object_set_new_nocheck(noted, name, json_true());
}

/* The query returns a name or pkid, and optionally a value. Reports where a new database differs. */
static void report_query(const struct scan *s, const char *what, const char *sql)
{
	json_t *stock = json_object(), *noted = json_object(), *missing;
	struct line l = { .n = 0 };
	const char *key;

	snprintf(l.what, sizeof(l.what), "%s", what);
	for (int own = 0; own <= 1; own++) {
		sqlite3_stmt *row = admin_sql(own ? s->a : s->fresh, sql, 0, NULL, s->e);

		while (next_row(s, row)) {
			const char *name = cell(row, 0) ? cell(row, 0) : "";
			char *both = sqlite3_mprintf(
				"%Q %Q", name, sqlite3_column_count(row) > 1 ? cell(row, 1) : NULL);

			if (!own)
				json_object_set_new_nocheck(stock, both, json_string_nocheck(name));
			else if (json_object_del(stock, both))
				note_once(s, &l, noted, name);
			sqlite3_free(both);
		}
	}
	json_object_foreach(stock, key, missing)
		note_once(s, &l, noted, json_string_value(missing));
	print_line(&l, s->out);
	json_decref(stock);
	json_decref(noted);
}

/* The rows of a type, or of one of its parts. */
struct rows {
	const struct text_type *type;
	const struct text_part *part;
	const char *table;
	char alias;
};

static bool mentions(const char *sql, const char *column)
{
	const size_t n = strlen(column);

	for (const char *at = sql; at && (at = strstr(at, "z.")); at += 2)
		if (!strncmp(at + 2, column, n) && !islower(at[2 + n]) && at[2 + n] != '_')
			return true;
	return false;
}

static bool is_field(const struct rows *r, const char *column)
{
	for (const struct text_field *f = r->type->fields;
	     !r->part && f < r->type->fields + r->type->n; f++)
		if (text_has_own_column(f) && !strcmp(f->column, column))
			return true;
	for (const struct text_part *p = r->type->parts; p < r->type->parts + r->type->parts_n;
	     p++) {
		if (strcmp(p->rows, r->table) != 0 || p->how & TEXT_OTHERS)
			continue;
		for (const char *const *own = p->columns; *own; own++)
			if (!strcmp(*own, column))
				return true;
		if (mentions(p->of, column) || mentions(p->member, column))
			return true;
	}
	return false;
}

/* Adds the condition that a copy would have another value in the column, unless it never has. */
static bool add_is_lost(struct sentence *sql, const struct rows *r, const char *column,
			const char *usual)
{
	const struct admin_kind *kind =
		text_is_device(text_id(r->type)) ? text_type(TEXT_PHONE)->kind : r->type->kind;
	const char *condition = NULL, *constant = r->part ? NULL : r->type->kind->constant;
	char name[100];

	snprintf(name, sizeof(name), "%c.%s", r->alias, column);
	for (size_t i = 0; i < COUNT(implied); i++)
		if (!strcmp(implied[i].type, r->type->table) && !strcmp(implied[i].column, name))
			condition = implied[i].condition;
	if (text_is_bookkeeping(r->table, column) || (!condition && is_field(r, column)))
		return false;
	constant = constant ? strstr(constant, column) : NULL;
	if (constant)
		sentence_add(sql, "(%c.%.*s) IS NOT 1", r->alias, (int)strcspn(constant, ","),
			     constant);
	else
		sentence_add(sql, "%s IS NOT %s AND %s <> ''", name, usual ? usual : "NULL", name);
	if (condition)
		sentence_add(sql, " AND (%s) IS NOT 1", condition);
	for (const struct admin_column *c = kind->columns; c->name && !r->part; c++)
		if (c->reference && !strcmp(c->name, column) &&
		    (c->preset || c->reference == ADMIN_REF_LOCATION)) {
			char preset[80];

			snprintf(preset, sizeof(preset), "'%s'",
				 c->preset ? c->preset : "Hub_None");
			sentence_add(sql, " AND %s IS NOT (", name);
			sentence_expand(sql, admin_reference(c->reference)->find, preset);
			sentence_add(sql, ")");
		}
	return true;
}

static void add_from(struct sentence *sql, const struct rows *r)
{
	const struct admin_kind *kind = r->type->kind;

	sentence_add(sql, " FROM %s", kind->from);
	if (r->part)
		sentence_add(sql, " CROSS JOIN %s AS z ON %s", r->table, r->part->of);
	sentence_add(sql, " WHERE %s%s", kind->where ? kind->where : "1",
		     text_id(r->type) == TEXT_LINE ? " AND d.tkclass <> 254" : "");
}

static void report_column(const struct scan *s, const struct rows *r, const char *column,
			  const char *usual)
{
	char what[2 * TEXT_WORDS_SIZE], words[TEXT_WORDS_SIZE], table[TEXT_WORDS_SIZE];
	const char *of = !r->part	   ? NULL
			 : r->part->member ? r->type->fields[__builtin_ctzll(r->part->fields)].key
			 : !strcmp(column, "name") || !strcmp(column, "description")
				 ? text_table_words(r->table, table)
				 : NULL;
	struct sentence sql;

	snprintf(what, sizeof(what), "%s, %s %.150s%s%.150s", r->type->kind->title,
		 of ? "the" : "its", text_column_words(column, words), of ? " of its " : "",
		 of ? of : "");
	sentence_begin(&sql, "SELECT ");
	admin_column_sql(&sql, r->type->fields[0].admin);
	sentence_add(&sql, ", %c.%s", r->alias, column);
	add_from(&sql, r);
	sentence_add(&sql, " AND ");
	add_is_lost(&sql, r, column, usual);
	report_query(s, what, sql.text);
}

/* One pass over the rows finds the columns that are set anywhere. */
static void report_columns(const struct scan *s, const struct rows *r)
{
	sqlite3_stmt *column = admin_sql(s->a, "SELECT name, dflt_value FROM pragma_table_info(?1)",
					 1, &r->table, s->e),
		     *counts[2];
	struct sentence sql;

	sentence_begin(&sql, "SELECT count(*)");
	while (next_row(s, column)) {
		struct sentence lost;

		sentence_begin(&lost, "%s", "");
		if (add_is_lost(&lost, r, cell(column, 0), cell(column, 1)))
			sentence_add(&sql, ", count(*) FILTER (WHERE %s)", lost.text);
		else
			sentence_add(&sql, ", 0");
	}
	if (!strstr(sql.text, "FILTER"))
		return;
	/* The joins only leave out rows, and cost more than that saves if the objects are many. */
	if (s->model->index[text_id(r->type)].n > 1000 &&
	    (r->part ? !strstr(sql.text, " t.") : text_id(r->type) == TEXT_LINE))
		sentence_add(&sql, " FROM %s AS %c", r->table, r->alias);
	else
		add_from(&sql, r);
	counts[0] = admin_sql(s->a, sql.text, 0, NULL, s->e);
	counts[1] = admin_sql(s->fresh, sql.text, 0, NULL, s->e);
	if (next_row(s, counts[0]) && next_row(s, counts[1]))
		for (int n = 1; next_row(s, column); n++)
			if (sqlite3_column_int(counts[0], n) || sqlite3_column_int(counts[1], n))
				report_column(s, r, cell(column, 0), cell(column, 1));
	sqlite3_reset(counts[0]);
	sqlite3_reset(counts[1]);
}

static void report_type(const struct scan *s, const struct text_type *type)
{
	report_columns(s, &(struct rows){ type, NULL, type->kind->table, 't' });
	for (const struct text_part *p = type->parts; p < type->parts + type->parts_n; p++)
		if (!(p->how & TEXT_OTHERS) && strcmp(p->rows, type->kind->table) != 0 &&
		    (p == type->parts || strcmp(p->rows, p[-1].rows) != 0))
			report_columns(s, &(struct rows){ type, p, p->rows, 'z' });
}

static bool is_table_of_model(const char *table)
{
	for (enum text_id id = 0; id < TEXT_TYPES; id++) {
		const struct text_type *type = text_type(id);

		if (!strcmp(type->kind->table, table))
			return true;
		for (size_t i = 0; i < type->parts_n; i++)
			if (!strcmp(type->parts[i].rows, table))
				return true;
	}
	return false;
}

/* A row of another table is known by its name, or else by the object that it refers to. */
#define OTHER_TABLES                                                                               \
	"SELECT m.name, printf('SELECT %s, %s FROM \"%w\"', coalesce("                             \
	"(SELECT name FROM pragma_table_info(m.name) WHERE name = 'name'), (SELECT '\"' || name "  \
	"|| '\"' FROM pragma_table_info(m.name) ORDER BY name NOT GLOB 'fk*', name = 'pkid', "     \
	"cid)),"                                                                                   \
	" (SELECT group_concat(printf('quote(\"%w\")', name), ' || ') FROM "                       \
	"pragma_table_info(m.name) WHERE name <> 'pkid'), m.name)"                                 \
	" FROM sqlite_master AS m WHERE type = 'table' AND m.name NOT GLOB 'type*'"
#define AXL_SETTINGS                                                                               \
	"SELECT DISTINCT 'the AXL setting ' || element, printf('SELECT owner, value FROM "         \
	"rehomeaxl WHERE element = %Q', element)"                                                  \
	" FROM rehomeaxl WHERE element <> 'enterpriseSubscription' ORDER BY 1"

static void report_others(const struct scan *s)
{
	sqlite3_stmt *row = admin_sql(s->a, OTHER_TABLES, 0, NULL, s->e);
	char words[TEXT_WORDS_SIZE];

	while (next_row(s, row))
		if (!is_table_of_model(cell(row, 0)) && !text_is_bookkeeping(cell(row, 0), NULL))
			report_query(s, text_table_words(cell(row, 0), words), cell(row, 1));
	row = admin_sql(s->a, AXL_SETTINGS, 0, NULL, s->e);
	while (next_row(s, row))
		report_query(s, cell(row, 0), cell(row, 1));
}

int text_unsaved(const struct text_model *m, const struct text_model *fresh, struct admin *a,
		 FILE *out, struct db_error *e)
{
	struct admin empty;
	const struct scan s = { m, a, &empty, out, e };
	struct db *db;
	bool managed = false;

	if (db_memory(&db, e))
		return e->code;
	TEXT_EACH (node, m, TEXT_NODE)
		managed |= text_get(node, "management") != NULL;
	/* The service adds the stock objects when it starts, also to a copy. All this is rolled back. */
	if (!db_begin(a->db, e) && managed && !db_add_stock(db, e))
		db_add_stock(a->db, e);
	if (m->index[TEXT_TRUNK].n > 20 && !e->code)
		db_index_references(a->db, "sipprofile", e);
	admin_open(&empty, db);
	for (enum text_id id = 0; id < TEXT_TYPES; id++) {
		report_objects(m, fresh, id, out);
		if (m->objects[id] ? id != TEXT_PARAMETER
				   : id == TEXT_SITE) /* Hub_None is no site */
			report_type(&s, text_type(id));
	}
	if (m->has_duplicates)
		fputs("  objects that have the name of another one of their type\n", out);
	for (size_t i = 0; i < COUNT(leftovers); i++)
		report_query(&s, leftovers[i].what, leftovers[i].sql);
	report_others(&s);
	db_rollback(a->db);
	admin_close(&empty);
	db_close(&db);
	return e->code;
}
