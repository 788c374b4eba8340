/* db_file.h - the relation between a connection and its file, which users copy, move and compare. */
#ifndef COMMON_DB_DB_FILE_H
#define COMMON_DB_DB_FILE_H

#include <stdbool.h>

#include "common/db/db.h"

/* Whether the path now names a file other than the connection's. A symbolic link is not followed. */
bool db_is_replaced(struct db *db, const char *path);
/* Connects the handle to the file that the path names now, for writing. Faults stay in effect. After
 * a failure, the handle is unchanged. */
int db_reopen(struct db *db, const char *path, struct db_error *err);

#endif
