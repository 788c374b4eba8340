/* db_open.h - the steps of opening a file that db_snapshot.c shares with db_open.c. */
#ifndef COMMON_DB_DB_OPEN_H
#define COMMON_DB_DB_OPEN_H

#include "common/db/db_private.h"

/* A handle without a connection. */
struct db *db_new(void);
/* Connects without locks. Returns DB_EREADONLY if the file has a nonempty write-ahead log. */
int db_connect_alone(struct db *db, const char *path, struct db_error *err);
/* Verifies the schema, and returns its version. */
int db_check_content(struct db_query *q, const char *path, const struct db_schema *schema);
/* Opens the file without upgrading it, and returns its version. */
int db_open_file(struct db_query *q, const char *path, enum db_mode mode,
		 const struct db_schema *schema);
/* Replaces the connection with one to a private copy. flags: SQLITE_DESERIALIZE_... */
void db_move_to_memory(struct db_query *q, unsigned flags);

/* The same with a given image of the same database, which it takes over. */
void db_move_to_image(struct db_query *q, unsigned char *image, size_t size, unsigned flags);
/* db_file.c. Switching a file to WAL mode changes its header. These run before the switch, after it,
 * and when the connection closes; the last one undoes it if nothing else has changed. */
void db_file_remember(struct db *db);
void db_file_converted(struct db *db);
void db_file_finish(struct db *db);
/* For sqlite3_wal_hook: replaces the automatic checkpoint by db_checkpoint. */
int db_file_on_commit(void *arg, sqlite3 *sq, const char *name, int pages);
/* Registers the SQL functions that refer to the handle. */
void db_add_functions(struct db *db);

#endif
