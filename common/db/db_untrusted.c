#include "common/db/db_untrusted.h"

#include <time.h>

#include "common/db/db_private.h"

#define TICK_STEPS  200
#define VALUE_BYTES (32 << 20) /* a row with an application file of 16 MiB must fit */

int db_statement_limit_ms = 5000;

void db_distrust(sqlite3 *sq)
{
	sqlite3_drop_modules(sq, (const char *[]){ "json_each", "json_tree", NULL });
	sqlite3_db_config(sq, SQLITE_DBCONFIG_ENABLE_FTS3_TOKENIZER, 0, (int *)NULL);
	sqlite3_limit(sq, SQLITE_LIMIT_LENGTH, VALUE_BYTES);
	sqlite3_limit(sq, SQLITE_LIMIT_LIKE_PATTERN_LENGTH, 1000);
	sqlite3_exec(sq, "PRAGMA cell_size_check = 1", NULL, NULL, NULL);
}

/* CPU time, so that a busy or suspended machine fails no statement. */
static int tick(void *arg)
{
	struct db_work *work = arg;
	struct timespec t;
	int64_t now_ms;

	clock_gettime(CLOCK_THREAD_CPUTIME_ID, &t);
	now_ms = (int64_t)t.tv_sec * 1000 + t.tv_nsec / 1000000;
	if (!work->deadline_ms)
		work->deadline_ms = now_ms + db_statement_limit_ms;
	return now_ms > work->deadline_ms;
}

/* For a trigger or a nested statement, SQLite passes a comment instead of the statement's text. */
static int begin_statement(unsigned event, void *arg, void *stmt, void *text)
{
	(void)event;
	if (text == sqlite3_sql(stmt))
		((struct db_work *)arg)->deadline_ms = 0;
	return 0;
}

void db_bound_work(sqlite3 *sq, struct db_work *work)
{
	sqlite3_trace_v2(sq, SQLITE_TRACE_STMT, begin_statement, work);
	sqlite3_progress_handler(sq, TICK_STEPS, tick, work);
}

static int stop(void *arg)
{
	(void)arg;
	return 1;
}

void db_watch_progress(struct db *db)
{
	if (db->verified.customized && !(db->broken & DB_LOCKED))
		db_bound_work(db->sq, &db->work);
	else
		sqlite3_progress_handler(db->sq, db->broken & DB_LOCKED ? 1 : 0, stop, NULL);
}
