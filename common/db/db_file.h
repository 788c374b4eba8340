/* db_file.h - the relation between a connection and its file, which users copy, move and compare. */
#ifndef COMMON_DB_DB_FILE_H
#define COMMON_DB_DB_FILE_H

#include <stdbool.h>

#include "common/db/db.h"

#define DB_CHECKPOINT_MS 20 /* a wait that writers hardly notice */

/* Runs a checkpoint of that mode, which must not be PASSIVE, unless the log is empty. It copies
 * nothing without the write lock: up to SQLite 3.51.2, that can lose commits if another connection
 * resets the log. It waits up to wait_ms for a writer and readers, and locks out writers meanwhile. */
struct sqlite3;
void db_checkpoint(struct sqlite3 *sq, int mode, int wait_ms);

/* Whether the path now names a file other than the connection's. A symbolic link is not followed. */
bool db_is_replaced(struct db *db, const char *path);
/* Connects the handle to the file that the path names now, for writing. Faults stay in effect. After
 * a failure, the handle is unchanged. */
int db_reopen(struct db *db, const char *path, struct db_error *err);

#endif
