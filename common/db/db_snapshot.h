/* db_snapshot.h - reads a user's database without leaving files beside it. */
#ifndef COMMON_DB_DB_SNAPSHOT_H
#define COMMON_DB_DB_SNAPSHOT_H

#include "common/db/db.h"

/* Like db_open with DB_READ_ONLY, but always returns a copy in memory, which sees no later changes. */
int db_open_snapshot(struct db **out, const char *path, struct db_error *err);
/* The same, but the copy can be changed. */
int db_open_scratch(struct db **out, const char *path, struct db_error *err);
/* The same for a database that is open, and may be locked. */
int db_copy_to_memory(struct db **out, struct db *db, struct db_error *err);
/* A number that changes with every commit, by this connection or another one. */
int64_t db_commits(struct db *db);

#endif
