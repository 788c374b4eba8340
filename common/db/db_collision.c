/* Preserves what users have added under names that a new schema version defines. */
#include "common/db/db_migrate.h"

#include <stdlib.h>
#include <string.h>

struct collision {
	struct collision *next;
	char *type;  /* of sqlite_schema, or "column" */
	char *table; /* of a column */
	char *name, *new_name;
};

struct upgrade {
	struct db_query *file;
	int old_version;
	struct collision *found;
};

/* The user's object of that name. Triggers have a name space of their own. */
#define SAME_NAME                                                                                  \
	" FROM sqlite_schema WHERE lower(name) = lower(%Q) AND (type = 'trigger') = (%Q = "        \
	"'trigger')"

static bool is_taken(struct db_query *q, const char *type, const char *table, const char *name)
{
	if (table)
		return db_query_int(
			q, "SELECT 1 FROM pragma_table_xinfo(%Q) WHERE lower(name) = lower(%Q)",
			table, name);
	return db_query_int(q, "SELECT 1" SAME_NAME, name, type);
}

static void check(struct upgrade *u, const char *type, const char *table, const char *name)
{
	struct collision *c;

	if (!is_taken(u->file, type, table, name))
		return;
	c = calloc(1, sizeof(*c));
	if (!c)
		abort();
	if (table) {
		c->type = sqlite3_mprintf("column");
		c->table = sqlite3_mprintf("%s", table);
		c->name = sqlite3_mprintf("%s", name);
	} else {
		c->type = db_query_join(u->file, "", "SELECT type" SAME_NAME, name, type);
		c->name = db_query_join(u->file, "", "SELECT name" SAME_NAME, name, type);
	}
	c->new_name = sqlite3_mprintf("%s_v%d", name, u->old_version);
	for (int i = 2; is_taken(u->file, type, table, c->new_name); i++) {
		sqlite3_free(c->new_name);
		c->new_name = sqlite3_mprintf("%s_v%d_%d", name, u->old_version, i);
	}
	c->next = u->found;
	u->found = c;
}

/* Each object, with '' as its column, and each column of a table. */
#define NAMES                                                                                      \
	"(SELECT type, name, '' AS col, -1 AS cid FROM main.sqlite_schema UNION ALL"               \
	" SELECT s.type, s.name, c.name, cid FROM main.sqlite_schema AS s,"                        \
	" pragma_table_xinfo(s.name) AS c WHERE s.type = 'table')"
#define KEY(column) "lower((type = 'trigger') || name || '.' || " column ")"

/* Applies the version to the reference database, and checks the names that it adds there. */
static void find(struct upgrade *u, struct db_query *reference, const struct db_version *version)
{
	sqlite3_stmt *added;

	db_query_run(reference, "CREATE TEMP TABLE known AS SELECT " KEY("col") " FROM " NAMES);
	db_apply_version(reference, version);
	added = db_query_rows(reference,
			      "SELECT type, name, col FROM %s WHERE name NOT GLOB 'sqlite_*'"
			      " AND %s NOT IN known AND (col = '' OR %s IN known)"
			      " ORDER BY name DESC, cid",
			      NAMES, KEY("col"), KEY("''"));
	while (db_query_next(reference, added)) {
		const char *name = db_query_text(added, 1), *column = db_query_text(added, 2);

		if (*column)
			check(u, "column", name, column);
		else
			check(u, db_query_text(added, 0), NULL, name);
	}
	db_query_run(reference, "DROP TABLE known");
}

/* Copies the user's values to the new table or column if all of them satisfy its constraints. */
static bool copy_values(struct upgrade *u, const struct collision *c)
{
	struct db_query attempt = { .db = u->file->db, .doing = "" };
	const int violations = db_violations(u->file);
	bool copied;

	db_query_run(u->file, "SAVEPOINT copy");
	if (c->table) {
		db_query_run(&attempt, "UPDATE %s SET %s = %s WHERE %s IS NOT NULL", c->table,
			     c->name, c->new_name, c->new_name);
	} else {
		char *columns = db_query_join(&attempt, ",",
					      "SELECT name FROM pragma_table_info(%Q) WHERE name IN"
					      " (SELECT lower(name) FROM pragma_table_info(%Q))",
					      c->name, c->new_name);

		db_query_run(&attempt, "INSERT INTO %s (%s) SELECT %s FROM %s", c->name, columns,
			     columns, c->new_name);
		sqlite3_free(columns);
	}
	copied = !attempt.rc && sqlite3_changes(attempt.db->sq) &&
		 db_violations(u->file) <= violations;
	db_query_run(u->file, "%s RELEASE copy", copied ? "" : "ROLLBACK TO copy;");
	return copied;
}

static void upgrade_customized(struct db_query *q, struct db_query *reference,
			       const struct db_version *old, sqlite3_str *notes)
{
	struct upgrade u = { q, old->number, NULL };

	find(&u, reference, old + 1);
	if (!q->rc)
		q->rc = reference->rc;
	for (const struct collision *c = u.found; c && !q->rc; c = c->next) {
		if (c->table)
			db_rename_column(q, c->table, c->name, c->new_name);
		else
			db_rename_object(q, c->type, c->name, c->new_name);
	}
	db_apply_version(q, old + 1);
	for (struct collision *c; (c = u.found); free(c)) {
		const bool copied =
			!q->rc && (c->table || !strcmp(c->type, "table")) && copy_values(&u, c);

		sqlite3_str_appendf(
			notes,
			"Your %s '%s%s%s' is now '%s', because version %d uses its name%s.\n",
			c->type, c->table, c->table ? "." : "", c->name, c->new_name, old[1].number,
			copied ? "; its values were also copied to the new one" : "");
		u.found = c->next;
		sqlite3_free(c->type);
		sqlite3_free(c->table);
		sqlite3_free(c->name);
		sqlite3_free(c->new_name);
	}
}

void db_upgrade_from(struct db_query *q, const struct db_schema *schema, int from,
		     sqlite3_str *notes)
{
	/* A new database that is kept at the same version as the file. */
	struct db_query reference = { .doing = q->doing, .err = q->err };
	struct db_schema applied = *schema;

	while (db_schema_latest(&applied) > from)
		applied.n--;
	if (!q->rc && q->db->verified.customized) {
		q->rc = reference.rc = db_build(&reference.db, &applied, q->err);
		db_query_run(&reference, "PRAGMA foreign_keys = 0; BEGIN");
	}
	for (size_t i = applied.n; i < schema->n && !q->rc; i++) {
		if (reference.db)
			upgrade_customized(q, &reference, &schema->versions[i - 1], notes);
		else
			db_apply_version(q, &schema->versions[i]);
	}
	db_close(&reference.db);
}
