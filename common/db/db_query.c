/* One-off statements whose table and column names are known only at run time. */
#include "common/db/db_private.h"

#include <stdarg.h>
#include <stdlib.h>

static char *format_sql(const char *format, va_list ap)
{
	char *sql = sqlite3_vmprintf(format, ap);

	if (!sql)
		abort();
	return sql;
}

static int check(struct db_query *q, int rc)
{
	if (rc != SQLITE_OK && rc != SQLITE_ROW && rc != SQLITE_DONE)
		q->rc = db_last_error(q->db, q->doing, q->err);
	return rc;
}

static sqlite3_stmt *prepare(struct db_query *q, const char *format, va_list ap)
{
	char *sql = format_sql(format, ap);
	sqlite3_stmt *stmt = NULL;

	if (!q->rc)
		check(q, sqlite3_prepare_v2(q->db->sq, sql, -1, &stmt, NULL));
	sqlite3_free(sql);
	return stmt;
}

void db_query_run(struct db_query *q, const char *format, ...)
{
	va_list ap;
	char *sql;

	va_start(ap, format);
	sql = format_sql(format, ap);
	va_end(ap);
	if (!q->rc)
		check(q, sqlite3_exec(q->db->sq, sql, NULL, NULL, NULL));
	sqlite3_free(sql);
}

sqlite3_stmt *db_query_rows(struct db_query *q, const char *format, ...)
{
	sqlite3_stmt *stmt;
	va_list ap;

	va_start(ap, format);
	stmt = prepare(q, format, ap);
	va_end(ap);
	return stmt;
}

bool db_query_next(struct db_query *q, sqlite3_stmt *stmt)
{
	if (!q->rc && check(q, sqlite3_step(stmt)) == SQLITE_ROW)
		return true;
	sqlite3_finalize(stmt);
	return false;
}

int db_query_int(struct db_query *q, const char *format, ...)
{
	sqlite3_stmt *stmt;
	int value = 0;
	va_list ap;

	va_start(ap, format);
	stmt = prepare(q, format, ap);
	va_end(ap);
	if (db_query_next(q, stmt)) {
		value = sqlite3_column_int(stmt, 0);
		sqlite3_finalize(stmt);
	}
	return value;
}

char *db_query_join(struct db_query *q, const char *separator, const char *format, ...)
{
	sqlite3_str *all = sqlite3_str_new(NULL);
	sqlite3_stmt *stmt;
	va_list ap;

	va_start(ap, format);
	stmt = prepare(q, format, ap);
	va_end(ap);
	for (const char *before = ""; db_query_next(q, stmt); before = separator)
		sqlite3_str_appendf(all, "%s%s", before, db_query_text(stmt, 0));
	if (sqlite3_str_errcode(all))
		abort();
	return sqlite3_str_finish(all);
}

const char *db_query_text(sqlite3_stmt *stmt, int column)
{
	const unsigned char *text = sqlite3_column_text(stmt, column);

	return text ? (const char *)text : "";
}
