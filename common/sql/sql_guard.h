/* sql_guard: runs the statements of remote clients, who may not see all of the database.
 *
 * The dialect is that of sql.h, except that "..." is always a string, as in CUCM. A statement can use
 * only ordinary tables, views and known functions. Password hashes read as NULL and cannot be
 * written. docs/reference/axl.md lists the rules and limits.
 *
 * The connection's limits and handlers are restored afterward.
 */
#ifndef COMMON_SQL_SQL_GUARD_H
#define COMMON_SQL_SQL_GUARD_H

#include <stdbool.h>
#include <stdint.h>

struct db;
struct db_error;

#define SQL_GUARD_MEMORY_MAX (128 << 20) /* bytes that SQLite allocates for a statement */
#define SQL_GUARD_VALUE_MAX  65536	 /* bytes of a value, and of a stored or sorted row */
#define SQL_GUARD_ROW_MAX    (1 << 20)	 /* bytes of a row of the result */

struct sql_guarded {
	const char *statement;
	int64_t timeout_ms;
	/* Receives the rows of a query as they are found, and returns false to stop it. A NULL value is
	 * NULL. An unnamed column's name begins with its kind in parentheses, as in "(count)".
	 * If this is NULL, the statement must be INSERT, UPDATE or DELETE. Run it in a transaction, and
	 * roll that back if it fails. */
	bool (*row)(void *arg, const char *const *names, const char *const *values, int n);
	void *arg;
	int changed; /* out: the number of rows */
	int code;    /* out: Informix's error code, or 0 if it has none for the failure */
};

/* Returns 0, or a negative db_code with *err. */
int sql_run_guarded(struct db *db, struct sql_guarded *run, struct db_error *err);

#endif
