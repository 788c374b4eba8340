/* db_replica.h - a node's private copy of the database, for the time that it misses changes.
 *
 * Only Call Forward All, message waiting lamps and logins are written to a replica. Its change log
 * continues that of the source from the replica's base, so IDs above the base mean different changes in the two.
 */
#ifndef COMMON_DB_DB_REPLICA_H
#define COMMON_DB_DB_REPLICA_H

#include "common/db/db.h"

/* The state of a database when the first replica is made from it. Set `db` and zero the rest. */
struct db_origin {
	struct db *db; /* borrowed, and only read */
	int fd;	       /* its image, if size > 0 */
	size_t size;
};

/* Makes a replica in the new file `path`, or in memory if that is NULL. Large replicas in memory that
 * have the same origin share the pages that they do not change. */
int db_replica_new(struct db **out, struct db_origin *origin, const char *path,
		   struct db_error *err);
/* The replicas remain valid. */
void db_origin_release(struct db_origin *origin);
/* Deletes the files of a replica. Connections that are still open keep their contents. */
void db_replica_remove(const char *path);
/* The ID of the source's last change at the time of the copy, or -1 if `db` is not a replica. */
int64_t db_replica_base(struct db *db);
/* Makes all further writes of forwards and lamps fail, because nobody would collect them. */
int db_replica_seal(struct db *db, struct db_error *err);

/* Calls `each` with the pkid of every number whose Call Forward All was written after the change
 * *cursor, oldest first, and advances the cursor. For a lamp, the pkid has the prefix '*'. For a
 * login or hunt group logout, it is that of the phone, with the prefix '@' or '#'. */
int db_forwards_written(struct db *db, int64_t *cursor, void (*each)(void *arg, const char *number),
			void *arg, struct db_error *err);
/* Copies what such a pkid names. Does nothing if either side lacks the number or phone. */
int db_forward_copy(struct db *to, struct db *from, const char *number, struct db_error *err);

/* The number of changes after that one; 0 if the database cannot be read. */
int db_changes_after(struct db *db, int64_t change);
/* The number of tables, without those of Rehome's own; 0 if the database cannot be read. */
int db_replicated_tables(struct db *db);
/* Rows that this connection has written; unlike db_last_change, it runs no statement. */
int64_t db_rows_written(struct db *db);
/* The bits of db_break that are in effect. */
unsigned db_broken(const struct db *db);
/* While this is on, the connection's writes fail with DB_EREADONLY. */
void db_query_only(struct db *db, bool on);

#endif
