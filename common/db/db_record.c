/* Writes and reads records with SQL that is built from their columns. */
#include "common/db/db_record.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/base/e164.h"
#include "common/db/db_field.h"
#include "common/db/db_hunt.h"
#include "common/db/db_private.h"

/* Appends SQL of db_reference.def, with `operand` in place of each %s. */
static void append_expanded(sqlite3_str *s, const char *sql, const char *operand)
{
	for (const char *hole; (hole = strstr(sql, "%s")); sql = hole + 2) {
		sqlite3_str_append(s, sql, (int)(hole - sql));
		sqlite3_str_appendall(s, operand);
	}
	sqlite3_str_appendall(s, sql);
}

/* ---- writing -------------------------------------------------------------------------------- */

struct writer {
	struct db *db;
	struct db_error *err;
	char pkid[DB_PKID], doing[64];
	struct db_fact facts[DB_FACTS_MAX];
	size_t facts_n;
};

/* An empty name gives an empty pkid, unless it is needed. */
static int find(struct writer *w, enum admin_reference reference, const char *name, bool needed,
		char pkid[DB_PKID])
{
	const struct admin_reference_def *r = admin_reference(reference);
	sqlite3_str *s;

	*pkid = '\0';
	if (!needed && (!name || !*name))
		return 0;
	if (reference == ADMIN_REF_NUMBER)
		return db_find_number(w->db, name, pkid, w->err);
	s = sqlite3_str_new(NULL);
	append_expanded(s, r->find, "?1");
	return db_need(w->db, db_prepare(w->db, s), r->what, name, pkid, w->err);
}

/* The member as db_insert takes it. Numbers and pkids go to `buffer`. */
static int value_of(struct writer *w, const struct admin_column *c, const void *record,
		    char buffer[DB_PKID], const char **value)
{
	const char *text;

	*value = buffer;
	if (c->type == ADMIN_FLAG) {
		*value = *DB_GET(bool, record, c) ? "t" : "f";
	} else if (db_holds_int(c)) {
		const int number = *DB_GET(int, record, c);

		snprintf(buffer, DB_PKID, "%d", number);
		*value = !number && c->min > 0 ? "" : buffer;
	} else {
		text = *DB_GET(const char *, record, c);
		text = text ? text : c->preset;
		if (c->fact && w->facts_n < DB_FACTS_MAX - 1)
			w->facts[w->facts_n++] = (struct db_fact){ c->fact, text };
		if (c->type == ADMIN_REFERS)
			return find(w, c->reference, text, c->mapped && (c->how & ADMIN_NEEDED),
				    buffer);
		*value = !text ? "" : c->digits ? e164_plain(text) : text;
		if (!**value && (c->how & ADMIN_KEY))
			*value = admin_empty;
	}
	return 0;
}

static int add_members(struct writer *w, const struct admin_column *c, const void *record)
{
	const struct db_names *members = DB_GET(struct db_names, record, c);

	for (size_t i = 0; i < members->n; i++) {
		char member[DB_PKID];
		int rc = find(w, c->list->reference, members->names[i], true, member);

		if (rc)
			return rc;
		w->facts[w->facts_n] = (struct db_fact){ c->list->fact, members->names[i] };
		if (db_insert_member(w->db, c->list, c->constant, w->pkid, member, (int)i))
			return db_explain(w->db, w->err, w->doing, w->facts);
	}
	return 0;
}

static int add_rows(struct writer *w, const struct admin_kind *kind, const void *record)
{
	char buffers[ADMIN_COLUMNS_MAX][DB_PKID];
	struct db_value values[ADMIN_COLUMNS_MAX];
	const char *device = NULL;
	size_t n = 0;
	int rc = 0;

	/* A column without a value is in the statement too, so that a kind has only one. */
	for (const struct admin_column *c = kind->columns; c->name && !rc; c++) {
		char *buffer = buffers[c - kind->columns];

		if (c->mapped) {
			rc = value_of(w, c, record, buffer, &device);
		} else if (!c->list) {
			values[n].column = c->name;
			rc = value_of(w, c, record, buffer, &values[n++].text);
		}
	}
	if (rc)
		return rc;
	if (db_insert(w->db, kind->table, kind->constant, values, n,
		      kind->without_pkid ? NULL : w->pkid) ||
	    (device && *device && db_insert_map(w->db, device, w->pkid)))
		return db_explain(w->db, w->err, w->doing, w->facts);
	for (const struct admin_column *c = kind->columns; c->name && !rc; c++)
		if (c->list)
			rc = add_members(w, c, record);
	return rc;
}

int db_add_record(struct db *db, enum db_record type, const void *record, struct db_error *err)
{
	const struct admin_kind *kind = db_record_kind(type);
	struct writer w = { .db = db, .err = err };
	const int rc = db_write_begin(db, err);

	if (kind->depends == DB_KIND_ROUTE_LIST) /* it shares rules with hunt lists */
		w.facts[w.facts_n++] = (struct db_fact){ "routelist", "" };
	snprintf(w.doing, sizeof(w.doing), "Adding a %s", kind->title);
	return rc ? rc : db_write_end(db, add_rows(&w, kind, record), err);
}

int db_add_stored_record(struct db *db, enum db_record type, const void *record,
			 struct db_error *err)
{
	int rc;

	sqlite3_db_config(db->sq, SQLITE_DBCONFIG_ENABLE_TRIGGER, 0, (int *)NULL);
	rc = db_add_record(db, type, record, err);
	sqlite3_db_config(db->sq, SQLITE_DBCONFIG_ENABLE_TRIGGER, 1, (int *)NULL);
	return rc;
}

/* ---- reading -------------------------------------------------------------------------------- */

static void append_name(sqlite3_str *s, enum admin_reference reference, char table,
			const char *column)
{
	char operand[80];

	snprintf(operand, sizeof(operand), "%c.%s", table, column);
	append_expanded(s, admin_reference(reference)->name, operand);
}

/* A list's column holds the owner's pkid. */
static void append_value(sqlite3_str *s, const struct admin_column *c)
{
	if (c->list)
		sqlite3_str_appendall(s, "t.pkid");
	else if (c->read || c->expression)
		sqlite3_str_appendall(s, c->read ? c->read : c->expression);
	else if (c->reference && !c->words)
		append_name(s, c->reference, 't', c->name);
	else
		sqlite3_str_appendf(s, "t.%s", c->name);
}

static enum db_stmt select_records(struct db *db, const struct admin_kind *kind)
{
	sqlite3_str *s = sqlite3_str_new(NULL);

	for (const struct admin_column *c = kind->columns; c->name; c++) {
		sqlite3_str_appendall(s, c == kind->columns ? "SELECT " : ", ");
		append_value(s, c);
	}
	sqlite3_str_appendf(s, " FROM %s WHERE %s AND %s ORDER BY ", kind->from,
			    kind->where ? kind->where : "1", kind->usable ? kind->usable : "1");
	if (kind == db_record_kind(DB_RECORD_DIRECTORY_SERVER)) /* as they are tried */
		sqlite3_str_appendf(s, "%s, ", kind->order);
	/* The + keeps SQLite from walking all devices in the order of their names. */
	for (const struct admin_column *c = kind->columns; c->how & ADMIN_KEY; c++) {
		sqlite3_str_appendall(s, "+");
		append_value(s, c);
		sqlite3_str_appendall(s, ", ");
	}
	sqlite3_str_appendall(s, kind->without_pkid ? "1" : "t.pkid");
	return db_prepare(db, s);
}

/* Free the names even after an error. Returns 0 or an SQLite code. */
static int read_members(struct db *db, const struct admin_column *c, const char *owner,
			struct db_names *members)
{
	sqlite3_str *s = sqlite3_str_new(NULL);
	sqlite3_stmt *stmt;
	int rc;

	sqlite3_str_appendall(s, "SELECT ");
	append_name(s, c->list->reference, 'm', c->list->column);
	sqlite3_str_appendf(s,
			    " AS member FROM %s AS m WHERE m.%s = ?1 AND member IS NOT NULL AND %s"
			    " ORDER BY %s, 1 LIMIT %d",
			    c->list->table, c->list->link, c->read ? c->read : "1",
			    c->list->order ? c->list->order : "1", c->max ? c->max : -1);
	stmt = db_bind(db, db_prepare(db, s), "s", owner);
	while (db_row(stmt, &rc)) {
		const char **more =
			checked_realloc(members->names, (members->n + 1) * sizeof(*more));

		members->names = more;
		more[members->n] = strdup(db_query_text(stmt, 0));
		if (!more[members->n++])
			abort();
	}
	return rc;
}

static int read_record(struct db *db, const struct admin_kind *kind, sqlite3_stmt *row,
		       void *record)
{
	int rc = 0;

	for (int i = 0; kind->columns[i].name && !rc; i++) {
		const struct admin_column *c = &kind->columns[i];

		if (c->list)
			rc = read_members(db, c, db_query_text(row, i),
					  DB_SET(struct db_names, record, c));
		else if (c->type == ADMIN_FLAG)
			*DB_SET(bool, record, c) = db_column_flag(row, i);
		else if (db_holds_int(c))
			*DB_SET(int, record, c) = sqlite3_column_int(row, i);
		else
			*DB_SET(const char *, record, c) =
				i ? db_column_text(row, i) : db_query_text(row, i);
	}
	return rc;
}

static void free_record(const struct admin_kind *kind, void *record)
{
	for (const struct admin_column *c = kind->columns; c->name; c++) {
		const struct db_names *members = DB_GET(struct db_names, record, c);

		if (!c->list)
			continue;
		for (size_t i = 0; i < members->n; i++)
			free((char *)members->names[i]);
		free(members->names);
	}
	free(record);
}

static int unreadable(struct db *db, enum db_record type, struct db_error *err)
{
	return db_last_error(db,
			     type <= DB_RECORD_HUNT_PILOT   ? "Reading the hunt configuration"
			     : type <= DB_RECORD_ROUTE_LIST ? "Reading the trunk configuration"
							    : "Reading the configuration",
			     err);
}

int db_each_record(struct db *db, enum db_record type, int (*each)(void *arg, const void *record),
		   void *arg, struct db_error *err)
{
	const struct admin_kind *kind = db_record_kind(type);
	sqlite3_stmt *stmt = db_bind(db, select_records(db, kind), "");
	int rc;

	while (db_row(stmt, &rc)) {
		void *record = checked_calloc(1, kind->size);

		rc = read_record(db, kind, stmt, record) ? unreadable(db, type, err)
							 : each(arg, record);
		free_record(kind, record);
		if (rc) {
			sqlite3_reset(stmt);
			return rc;
		}
	}
	return rc ? unreadable(db, type, err) : 0;
}
