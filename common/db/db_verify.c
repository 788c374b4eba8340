/* Checks that a file is a complete Rehome database of a supported version. */
#include "common/db/db_bulk.h"
#include "common/db/db_fresh.h"
#include "common/db/db_private.h"

#include <stdio.h>
#include <string.h>

#define OBJECTS " FROM sqlite_schema WHERE name NOT GLOB 'sqlite_*'"

/* Tables with stock rows that other rows refer to. The type tables are found by their prefix. */
static const struct stock {
	const char *table;
	const char *key;
	const char *where; /* excludes the rows that users commonly add */
	/* Triggers forbid deleting these rows. Users may delete the others while they are unused. */
	bool permanent;
} stocks[] = {
	{ "processnode", "pkid", "pkid = '" DB_ENTERPRISE_NODE "'", true },
	{ "dirgroup", "pkid", "isstandard = 't'", true },
	{ "callmanagergroup", "pkid", "name = 'Default'", false },
	{ "devicepool", "pkid", "name = 'Default'", false },
	{ "commonphoneconfig", "pkid", "1", false },
	{ "datetimesetting", "pkid", "1", false },
	{ "digitdiscardinstruction", "pkid", "1", false },
	{ "functionrole", "pkid", "1", false },
	{ "location", "pkid", "1", false },
	{ "phonetemplate", "pkid", "1", false },
	{ "region", "pkid", "1", false },
	{ "securityprofile", "pkid", "1", false },
	{ "softkeytemplate", "pkid", "1", false },
};

static bool stock_of(const char *type, const char *name, struct stock *stock)
{
	if (strcmp(type, "table") != 0)
		return false;
	for (size_t i = 0; i < sizeof(stocks) / sizeof(stocks[0]); i++) {
		if (!strcmp(name, stocks[i].table)) {
			*stock = stocks[i];
			return true;
		}
	}
	*stock = (struct stock){ .table = name, .key = "enum", .where = "1" };
	return !strncmp(name, "type", 4);
}

/* Returns key and name. */
static sqlite3_stmt *stock_rows(struct db_query *q, const struct stock *s)
{
	return db_query_rows(q, "SELECT %s, name FROM \"%w\" WHERE %s", s->key, s->table, s->where);
}

/* FNV-1a without white space and identifier quotes, which ALTER TABLE is free to rewrite. */
static uint64_t hash_sql(uint64_t hash, const char *sql)
{
	bool literal = false;

	for (const unsigned char *c = (const unsigned char *)sql; *c; c++) {
		literal ^= *c == '\'';
		if (literal || (*c > ' ' && *c != '"'))
			hash = (hash ^ *c) * 0x100000001b3;
	}
	return hash;
}

int db_each_hash(struct db *db, void (*each)(void *arg, uint64_t hash, bool row), void *arg)
{
	struct db_query q = { .db = db, .doing = "" };
	sqlite3_stmt *objects = db_query_rows(&q, "SELECT type, name, sql" OBJECTS);

	while (db_query_next(&q, objects)) {
		uint64_t hash = hash_sql(0xcbf29ce484222325, db_query_text(objects, 2));
		struct stock stock;

		each(arg, hash, false);
		if (!stock_of(db_query_text(objects, 0), db_query_text(objects, 1), &stock))
			continue;
		for (sqlite3_stmt *rows = stock_rows(&q, &stock); db_query_next(&q, rows);)
			each(arg, hash_sql(hash, db_query_text(rows, 0)), true);
	}
	return q.rc;
}

static bool is_built_in(uint64_t hash)
{
	size_t low = 0, high = db_fresh.hashes_n;

	while (low < high) {
		const size_t middle = (low + high) / 2;

		if (db_fresh.hashes[middle] < hash)
			low = middle + 1;
		else
			high = middle;
	}
	return low < db_fresh.hashes_n && db_fresh.hashes[low] == hash;
}

/* Sums of hashes, which do not depend on the order of the rows. */
struct sums {
	uint64_t all, definitions;
	uint64_t built_in; /* without what users have added */
	bool added_definitions;
};

static void add_hash(void *arg, uint64_t hash, bool row)
{
	struct sums *s = arg;

	s->all += hash;
	s->definitions += row ? 0 : hash;
	if (is_built_in(hash))
		s->built_in += hash;
	else if (!row)
		s->added_definitions = true;
}

/* All are 0 if the database cannot be read. */
static struct sums sums_of(struct db *db)
{
	struct sums s = { 0 };

	return db_each_hash(db, add_hash, &s) ? (struct sums){ 0 } : s;
}

uint64_t db_fingerprint(struct db *db)
{
	return sums_of(db).all;
}

struct comparison {
	struct db_query *file;
	struct db_query reference;
	const char *path;
};

static void missing(struct comparison *c, const char *type, const char *name, const char *table)
{
	if (c->file->rc)
		return;
	c->file->rc =
		db_error_set(c->file->err, DB_ECORRUPT,
			     "Database '%.300s' is incomplete: %s '%s'%s%s is missing; restore it "
			     "from a backup.",
			     c->path, type, name, table ? " of table " : "", table ? table : "");
}

static void compare_columns(struct comparison *c, const char *table)
{
	sqlite3_stmt *columns = db_query_rows(&c->reference, "PRAGMA table_info(%Q)", table);

	while (db_query_next(&c->reference, columns)) {
		const char *name = db_query_text(columns, 1);

		if (sqlite3_table_column_metadata(c->file->db->sq, "main", table, name, NULL, NULL,
						  NULL, NULL, NULL))
			missing(c, "column", name, table);
	}
}

/* Tables are exempt, because users add columns to them. */
static void compare_text(struct comparison *c, const char *type, const char *name, const char *sql)
{
	char *text = db_query_join(c->file, "",
				   "SELECT sql FROM sqlite_schema WHERE type = %Q AND name = %Q",
				   type, name);

	if (!c->file->rc && hash_sql(1, text ? text : "") != hash_sql(1, sql))
		c->file->rc = db_error_set(c->file->err, DB_ECORRUPT,
					   "Database '%.300s' has a changed definition of %s '%s'; "
					   "restore it from a backup.",
					   c->path, type, name);
	sqlite3_free(text);
}

static void compare_objects(struct comparison *c)
{
	/* Tables come first, because a dropped table takes its indexes and triggers with it. */
	sqlite3_stmt *objects = db_query_rows(&c->reference, "SELECT type, name, sql" OBJECTS
							     " ORDER BY type <> 'table', name");

	while (db_query_next(&c->reference, objects)) {
		const char *type = db_query_text(objects, 0), *name = db_query_text(objects, 1);

		if (!db_query_int(c->file,
				  "SELECT 1 FROM sqlite_schema WHERE type = %Q AND name = %Q", type,
				  name))
			missing(c, type, name, NULL);
		else if (!strcmp(type, "table"))
			compare_columns(c, name);
		else
			compare_text(c, type, name, db_query_text(objects, 2));
	}
}

static bool referenced(struct comparison *c, const char *table, const char *key)
{
	sqlite3_stmt *links = db_query_rows(
		&c->reference,
		"SELECT s.name, k.\"from\" FROM sqlite_schema AS s, pragma_foreign_key_list(s.name)"
		" AS k WHERE s.type = 'table' AND k.\"table\" = %Q",
		table);
	bool found = false;

	while (db_query_next(&c->reference, links))
		found = found ||
			db_query_int(c->file, "SELECT 1 FROM \"%w\" WHERE \"%w\" = %Q",
				     db_query_text(links, 0), db_query_text(links, 1), key);
	return found;
}

static void compare_rows(struct comparison *c, const struct stock *s)
{
	sqlite3_stmt *rows = stock_rows(&c->reference, s);

	while (db_query_next(&c->reference, rows)) {
		const char *key = db_query_text(rows, 0);

		/* An upgrade adopts a user's group that has the name of a new standard group. */
		if (!strcmp(s->table, "dirgroup") &&
		    db_query_int(c->file, "SELECT 1 FROM dirgroup WHERE name = %Q AND %s",
				 db_query_text(rows, 1), s->where))
			continue;
		if (!db_query_int(c->file, "SELECT 1 FROM %s WHERE %s = %Q", s->table, s->key,
				  key) &&
		    !c->file->rc && (s->permanent || referenced(c, s->table, key)))
			missing(c, "stock row", db_query_text(rows, 1), s->table);
	}
}

/* Looks for everything that a new database of the schema's last version has. Returns whether the
 * definitions differ. */
static bool compare(struct db_query *q, const char *path, const struct db_schema *schema,
		    uint64_t definitions)
{
	struct comparison c = { q, { .doing = q->doing, .err = q->err }, path };
	sqlite3_stmt *objects;
	struct stock stock;
	bool customized;

	if (schema->versions == db_current_schema.versions && schema->n == db_current_schema.n)
		c.reference.rc = db_memory(&c.reference.db, q->err);
	else
		c.reference.rc = db_build(&c.reference.db, schema, q->err);
	customized = !c.reference.rc && definitions != sums_of(c.reference.db).definitions;
	if (customized)
		compare_objects(&c);
	objects = db_query_rows(&c.reference, "SELECT type, name" OBJECTS " ORDER BY name");
	while (db_query_next(&c.reference, objects))
		if (stock_of(db_query_text(objects, 0), db_query_text(objects, 1), &stock))
			compare_rows(&c, &stock);
	db_close(&c.reference.db);
	if (c.reference.rc)
		q->rc = c.reference.rc;
	return customized;
}

static void check_complete(struct db_query *q, const char *path, const struct db_schema *schema)
{
	const struct db_version *version = &schema->versions[schema->n - 1];
	const struct sums sums = sums_of(q->db);
	struct db_verified now = { version->number, sums.all, false };
	struct db_verified *last = &q->db->verified;

	if (now.fingerprint && now.fingerprint == last->fingerprint && now.version == last->version)
		return;
	if (sums.built_in == version->fingerprint)
		now.customized = sums.added_definitions;
	else if (sums.all != version->fingerprint)
		now.customized = compare(q, path, schema, sums.definitions);
	if (q->rc)
		return;
	*last = now;
	db_watch_progress(q->db);
}

/* SQLite reports missing pages as unspecified damage, and pads a partial last page with zeros.
 * The header is read through SQLite's descriptor: closing another one would release its locks. */
static void check_length(struct db_query *q, const char *path)
{
	sqlite3_int64 size = 0, page_size, pages = 0;
	sqlite3_file *file = NULL;
	unsigned char header[32];

	sqlite3_file_control(q->db->sq, "main", SQLITE_FCNTL_FILE_POINTER, (void *)&file);
	if (!file || !file->pMethods || file->pMethods->xFileSize(file, &size))
		return;
	if (!size)
		q->rc = db_error_set(q->err, DB_ENOTDB,
				     "'%s' is not a database: the file is empty.", path);
	if (file->pMethods->xRead(file, header, sizeof(header), 0))
		return;
	page_size = header[16] << 8 | header[17] << 16;
	for (int i = 28; i < 32; i++)
		pages = pages << 8 | header[i];
	/* Whole pages can be missing during a checkpoint; SQLite then finds them in the log. */
	if (size < pages * page_size && (q->rc || size % page_size))
		q->rc = db_error_set(
			q->err, DB_ECORRUPT,
			"Database '%.300s' is damaged: it is truncated to %lld of %lld "
			"bytes; restore it from a backup.",
			path, size, pages * page_size);
}

int db_verify(struct db_query *q, const char *path, const struct db_schema *schema)
{
	const int oldest = schema->versions[0].number, latest = db_schema_latest(schema);
	int application = db_query_int(q, "PRAGMA application_id");
	int version = db_query_int(q, "PRAGMA user_version");
	struct db_schema applied = *schema;

	if (!q->rc || q->rc == DB_ECORRUPT)
		check_length(q, path);
	if (q->rc)
		return 0;
	while (applied.n > 1 && db_schema_latest(&applied) > version)
		applied.n--;
	if (application != DB_APPLICATION_ID) {
		q->rc = db_error_set(q->err, DB_ENOTDB,
				     "'%s' is an SQLite database, but not a Rehome database.",
				     path);
	} else if (version < oldest || version > latest) {
		q->rc = db_error_set(
			q->err, DB_EVERSION,
			"Database '%.300s' has version %d, this program needs version %d; %s.",
			path, version, latest,
			version > latest ? "a newer Rehome wrote it, so upgrade Rehome to open it"
					 : "it predates the first release and cannot be upgraded");
	} else {
		check_complete(q, path, &applied);
	}
	return version;
}

int db_check_pages(struct db *db, struct db_error *err)
{
	struct db_query q = { .db = db, .doing = "Checking the database", .err = err };
	char *result;

	db_map(db, true);
	db_query_run(&q, "PRAGMA ignore_check_constraints = 1");
	result = db_query_join(&q, "", "PRAGMA quick_check(1)");
	sqlite3_exec(db->sq, "PRAGMA ignore_check_constraints = 0", NULL, NULL, NULL);
	db_map(db, false);
	/* Reports about pages begin with "***"; those about rows do not stop a cluster. */
	if (!q.rc && result && *result == '*')
		q.rc = db_error_set(err, DB_ECORRUPT,
				    "The database is damaged; restore it from a backup.");
	/* All cells are known to be sound. A mapped page would be checked again at every visit. */
	if (!q.rc && result && !strcmp(result, "ok"))
		db_query_run(&q, "PRAGMA cell_size_check = 0");
	sqlite3_free(result);
	return q.rc;
}
