/* db_recycle: reuse of in-memory databases by a program that simulates many clusters in turn. */
#ifndef COMMON_DB_DB_RECYCLE_H
#define COMMON_DB_DB_RECYCLE_H

#include <stddef.h>

struct db;
struct db_template;

/* Like db_close(), for a database from db_memory(). The next db_memory() may return the same
 * connection with the contents of a new database, which saves parsing the schema and the
 * statements again. Temporary tables remain, but are empty. Do not use it after changing SQLite's
 * settings through db_sqlite(). */
void db_recycle(struct db **db);
/* The same for a database from db_clone(). */
void db_template_recycle(struct db_template *t, struct db **db);
/* The same for a replica of `origin`, which keeps the connection for its next replica, even after it
 * has been recycled itself. Only small replicas in memory are reused. */
void db_replica_recycle(struct db *origin, struct db **replica);
/* Opens the connections for the next `n` replicas. This pays off in a process that is about to fork
 * many children, which would each parse the schema for each replica. */
void db_replica_prepare(struct db *origin, size_t n);

/* Prepares all statements of the template's next clone, or of the next db_memory() if `t` is NULL.
 * This pays off in a process that is about to fork many children, which each use that clone. */
void db_template_prepare(struct db_template *t);

#endif
