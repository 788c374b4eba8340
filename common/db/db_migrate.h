/* db_migrate: the steps of a migration that SQL alone cannot express. Private to common/db.
 *
 * Call these functions inside a transaction, with foreign keys off.
 */
#ifndef COMMON_DB_DB_MIGRATE_H
#define COMMON_DB_DB_MIGRATE_H

#include "common/db/db_private.h"

/* A table that a migration creates with this prefix replaces the table without it. */
#define DB_NEW_PREFIX "rehome_new_"
/* The columns of a table with this prefix are appended to the table without it. */
#define DB_ADD_PREFIX "rehome_add_"

/* Applies and drops the table DB_NEW_PREFIX + table. Keeps all rows, columns, indexes and triggers,
 * including those that users have added. */
void db_replace_table(struct db_query *q, const char *table);
/* Applies and drops the table DB_ADD_PREFIX + table. */
void db_extend_table(struct db_query *q, const char *table);
/* Renames a table, view, index or trigger. */
void db_rename_object(struct db_query *q, const char *type, const char *from, const char *to);
void db_rename_column(struct db_query *q, const char *table, const char *from, const char *to);

/* The number of foreign key violations. A table that cannot be checked counts as one. */
int db_violations(struct db_query *q);

/* Applies the versions after `from`, which db_verify() has returned. Objects and columns that a
 * user has added under the names that a version defines are renamed first; a line for each of them
 * is appended to `notes`. */
void db_upgrade_from(struct db_query *q, const struct db_schema *schema, int from,
		     sqlite3_str *notes);

#endif
