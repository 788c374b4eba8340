/* db_schema: the numbered versions of the database schema.
 *
 * The first version creates the schema and each later one is a migration. New and existing
 * databases go through the same steps. Programs use db.h, which applies db_current_schema; tests
 * pass their own lists here. See "Adding a migration" in docs/internals/schema.md.
 */
#ifndef COMMON_DB_DB_SCHEMA_H
#define COMMON_DB_DB_SCHEMA_H

#include "common/db/db.h"

struct db_version {
	int number; /* PRAGMA user_version */
	/* db_fingerprint() of a new database of this version. A file that matches is known to be
	 * complete, which saves building a reference database to compare it with. */
	uint64_t fingerprint;
	const char *sql;
};

struct db_schema {
	const struct db_version *versions; /* oldest first */
	size_t n;
};

extern const struct db_schema db_current_schema;

/* db_open() for the given schema. */
int db_open_schema(struct db **out, const char *path, enum db_mode mode,
		   const struct db_schema *schema, struct db_error *err);
/* Builds a new in-memory database of the schema's last version. */
int db_build(struct db **out, const struct db_schema *schema, struct db_error *err);
/* A hash of the definitions and of the keys of the stock rows; 0 if they cannot be read. */
uint64_t db_fingerprint(struct db *db);

#endif
