/* A recycled database cannot be told from a new one. */
#include "common/db/db_recycle.h"
#include "tests/lib/db_fixture.h"
#include "tests/lib/suite.h"

#include <sqlite3.h>

/* Opens a database, and returns a hash of its state after the same changes each time. */
static uint64_t open_and_fill(void)
{
	OK(db_memory(&db, &err));
	db_seed(db, 1);
	OK(db_add_partition(db, "first", &err));
	ck_assert(db_fixture_int(db, "SELECT integrity_check = 'ok' FROM pragma_integrity_check"));
	return db_fixture_hash(db) + db_fixture_hash_rows(db, "PRAGMA page_count") +
	       db_fixture_hash_rows(db,
				    "SELECT name FROM temp.sqlite_schema WHERE type <> 'table'") +
	       (uint64_t)sqlite3_get_autocommit(db_sqlite(db));
}

START_TEST(the_connection_is_reused_without_its_rows_and_faults)
{
	const uint64_t wanted = open_and_fill();

	for (unsigned faults = 0; faults < 2; faults++) {
		db_fixture_fill(db);
		ck_assert_int_eq(sqlite3_exec(db_sqlite(db),
					      "UPDATE region SET defaultcodec = zeroblob(100000)",
					      NULL, NULL, NULL),
				 SQLITE_OK);
		db_break(db, faults ? DB_LOCKED | DB_FULL : 0);
		db_recycle(&db);
		ck_assert_ptr_null(db);
		ck_assert_uint_eq(open_and_fill(), wanted);
		ck_assert_int_gt(sqlite3_total_changes(db_sqlite(db)), 20);
	}
	db_close(&db);
}
END_TEST

START_TEST(no_transaction_or_change_of_the_schema_survives)
{
	static const char *const changes[] = { "BEGIN", "CREATE TEMP VIEW v AS SELECT 1",
					       "DROP TABLE speeddial" };
	const uint64_t wanted = open_and_fill();

	for (size_t i = 0; i < sizeof(changes) / sizeof(changes[0]); i++) {
		ck_assert_int_eq(sqlite3_exec(db_sqlite(db), changes[i], NULL, NULL, NULL), 0);
		db_recycle(&db);
		ck_assert_uint_eq(open_and_fill(), wanted);
	}
	db_close(&db);
}
END_TEST

static int times_prepared_again(void)
{
	int n = 0;

	for (sqlite3_stmt *s = NULL; (s = sqlite3_next_stmt(db_sqlite(db), s));)
		n += sqlite3_stmt_status(s, SQLITE_STMTSTATUS_REPREPARE, 1);
	return n;
}

START_TEST(statements_are_kept_and_temporary_tables_are_emptied)
{
	open_and_fill();
	ck_assert_int_eq(
		sqlite3_exec(db_sqlite(db), "CREATE TEMP TABLE t AS SELECT 1", NULL, NULL, NULL),
		SQLITE_OK);
	for (int i = 0; i < 2; i++) {
		times_prepared_again();
		db_recycle(&db);
		open_and_fill();
	}
	ck_assert_ptr_nonnull(sqlite3_next_stmt(db_sqlite(db), NULL));
	ck_assert_int_eq(times_prepared_again(), 0);
	ck_assert_int_eq(db_fixture_int(db, "SELECT count(*) FROM temp.t"), 0);
	db_close(&db);
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE(the_connection_is_reused_without_its_rows_and_faults),
		SUITE_CASE(no_transaction_or_change_of_the_schema_survives),
		SUITE_CASE(statements_are_kept_and_temporary_tables_are_emptied),
	};

	return suite_main(argc, argv, "unit/test_db_recycle", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
