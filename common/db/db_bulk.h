/* db_bulk.h - loading and reading a whole configuration with tens of thousands of devices. */
#ifndef COMMON_DB_DB_BULK_H
#define COMMON_DB_DB_BULK_H

#include "common/db/db.h"

/* Between these calls, a new database that has no other connection is written without change logs
 * and without checking foreign keys, which writers look up anyway. All other constraints apply.
 * Unless `undo` is set, nothing can be rolled back, so discard the database after any error.
 * Call both outside a transaction. The connection keeps these settings: reopen or copy the database. */
int db_load_begin(struct db *db, bool undo, struct db_error *err);
int db_load_end(struct db *db, struct db_error *err);

/* Adds or drops indexes for the names of locations, SRST references and route groups and for trunk
 * destinations, without which each write of such an object reads its whole table. They are not part
 * of the schema, so drop them in the same transaction. This pays off above DB_MANY_SITES such objects. */
#define DB_MANY_SITES 200
int db_index_sites(struct db *db, bool on, struct db_error *err);
/* Indexes the columns that refer to a table, so that removing many of its rows is fast. Call it with NULL
 * before the commit, to drop all such indexes. */
int db_index_references(struct db *db, const char *table, struct db_error *err);

/* For a database in memory. While this is off, writes are faster but cannot be rolled back, so
 * discard or recycle the database after any error. Call it outside a transaction. */
void db_journal(struct db *db, bool on);

/* Maps the file into memory, which makes large reads faster. If another process truncates the file,
 * a read raises SIGBUS, so turn it off afterwards. Call it outside a transaction. */
void db_map(struct db *db, bool on);

/* All application users, and the end users who have a CTI role. */
int db_each_cti_user(struct db *db, int (*each)(void *arg, const char *name), void *arg,
		     struct db_error *err);

#endif
