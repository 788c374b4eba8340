/* db_untrusted.h - SQLite settings for files that may come from somebody else.
 * See https://sqlite.org/security.html. */
#ifndef COMMON_DB_DB_UNTRUSTED_H
#define COMMON_DB_DB_UNTRUSTED_H

#include <sqlite3.h>
#include <stdint.h>

/* The CPU time that one statement may use under db_bound_work. Only tests change it. */
extern int db_statement_limit_ms;

struct db_work {
	int64_t deadline_ms; /* 0 until the running statement's first progress callback */
};

/* Limits the size of values, checks pages as they are read, and removes the virtual table modules
 * that Rehome does not use. */
void db_distrust(sqlite3 *sq);
/* Makes a statement that exceeds the limit fail with SQLITE_INTERRUPT. Borrows `work`. */
void db_bound_work(sqlite3 *sq, struct db_work *work);

struct db;
/* Sets the connection's own progress handler, also after somebody has borrowed the slot. The built-in
 * schema cannot loop, so only a database with other definitions is bounded. */
void db_watch_progress(struct db *db);

#endif
