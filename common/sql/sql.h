/* sql: the statements that administrators type, as `run sql` of the platform's command line takes
 * and prints them.
 *
 * The database is SQLite; published statements are written for Informix. sql_translate() parses a
 * statement and rewrites it so that it gives Informix's answer or fails. docs/reference/database.md lists the
 * rules, and sql_parser.h describes the translator.
 *
 * The text is untrusted: one statement, at most SQL_STATEMENT_MAX bytes, rows only (no change of
 * tables, no settings, no other files), bounded work and bounded result.
 *
 * Source: domain facts 8.5; published queries.
 */
#ifndef COMMON_SQL_SQL_H
#define COMMON_SQL_SQL_H

#include <stdbool.h>
#include <stdio.h>

struct db;
struct db_error;

#define SQL_STATEMENT_MAX 65536	      /* bytes of a statement */
#define SQL_RESULT_MAX	  (64u << 20) /* bytes of a printed result */

/* Runs one statement and prints its result to `out`: header, ruler, rows; or "Rows: n" for a
 * statement that changes rows. Prints nothing when it fails: DB_ESQL with the words that the field
 * knows ("Routine (concat) can not be resolved."), DB_ELIMIT, or what the database refused. */
int sql_run(struct db *db, const char *statement, FILE *out, struct db_error *err);

struct sql_cell {
	enum { SQL_NULL, SQL_INTEGER, SQL_REAL, SQL_TEXT } type;
	const char *text; /* as it is; "NULL" for nothing */
};

/* Who takes a result in place of a printer. */
struct sql_taker {
	void (*row)(void *arg, const char *const *heads, const struct sql_cell *cells, int n);
	void (*changed)(void *arg, int rows); /* of a statement that changes rows */
	void *arg;
};

/* Likewise, but the taker is given what would be printed. */
int sql_take(struct db *db, const char *statement, const struct sql_taker *taker,
	     struct db_error *err);

/* Whether the statement names a table, column or parameter for which only CUCM has data. */
#define SQL_WARNING_SIZE 200
bool sql_warning(struct db *db, const char *statement, char text[SQL_WARNING_SIZE]);

/* The statement for SQLite, to be freed by the caller; NULL with err on DB_ESQL, DB_ELIMIT. */
char *sql_translate(struct db *db, const char *statement, struct db_error *err);

#endif
