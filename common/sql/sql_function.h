/* sql_function: Informix's functions that SQLite lacks, or has with another meaning.
 *
 * They are registered as ifx_NAME, because the schema's constraints rely on SQLite's own. Each
 * returns NULL if an argument is NULL. docs/reference/database.md describes them.
 *
 * Source: Informix Guide to SQL: Syntax.
 */
#ifndef COMMON_SQL_SQL_FUNCTION_H
#define COMMON_SQL_SQL_FUNCTION_H

#include <sqlite3.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct db;

#define SQL_NOT_A_NUMBER                                                                           \
	"Character to numeric conversion error: '%.60s' is not a number; compare text with quoted" \
	" text, or exclude such rows, as in x NOT MATCHES '*[^0-9]*'"
#define SQL_NOT_A_FLAG "'%.60s' is not a boolean value; write 't' or 'f'"
#define SQL_NOT_GROUPED                                                                            \
	"The column (%s) must be in the GROUP BY list; add it there, or use an aggregate such as " \
	"MAX"
#define SQL_NOT_A_PATTERN                                                                          \
	"MATCHES needs an escape of one ASCII character, and cannot escape ], ^ or - in brackets;" \
	" put ] first and - last instead"

/* An argument, converted as the function's `arguments` say. */
struct sql_argument {
	const char *text;
	size_t bytes;	 /* of the text, which can contain zeros if it is a BLOB */
	int64_t integer; /* truncated toward zero */
	double real;
	bool whole; /* `integer` is exact */
};

struct sql_function {
	const char *name;
	const char *arguments; /* a letter for each: t text, n number */
	int least;	       /* how many are required */
	bool returns_text;
	void (*run)(sqlite3_context *context, int n, const struct sql_argument *a);
};

/* Ends with an entry that has no name. */
extern const struct sql_function sql_string_functions[];

/* They stay with the connection. */
void sql_functions_add(struct db *db);
const struct sql_function *sql_function_named(const char *name);
/* Fails the statement. The format is that of sqlite3_mprintf(), without a final period. */
void sql_function_fail(sqlite3_context *context, const char *format, ...);

/* Whether text is a decimal number, with optional blanks around it. */
bool sql_is_number(const char *text);
/* "t", "f", or NULL if the text is not a boolean. */
const char *sql_flag_of(const char *text);
/* Converts a pattern of MATCHES to one of GLOB. False if that is impossible. */
bool sql_glob_of(const char *pattern, const char *escape, char *glob);
#define SQL_GLOB_SIZE(length) (2 * (length) + 1)

#endif
