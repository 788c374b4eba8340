/* A recycled database cannot be told from a new one. */
#include "common/db/db_recycle.h"
#include "common/db/db_cache.h"
#include "common/db/db_replica.h"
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

static void execute(struct db *on, const char *sql)
{
	ck_assert_int_eq(sqlite3_exec(db_sqlite(on), sql, NULL, NULL, NULL), SQLITE_OK);
}

/* Makes, checks, changes and discards a replica. Returns whether its connection was reused. */
static bool use_replica(void)
{
	static const char *const same[] = { "SELECT name FROM routepartition ORDER BY 1",
					    "SELECT * FROM region", "PRAGMA integrity_check",
					    "SELECT * FROM rehomeobjectchange" };
	struct db_origin origin = { .db = db };
	struct db *replica;
	bool reused;

	OK(db_replica_new(&replica, &origin, NULL, &err));
	db_origin_release(&origin);
	reused = sqlite3_total_changes(db_sqlite(replica)) > 1;
	ck_assert_int_eq(db_rows_written(replica), 1);
	ck_assert_int_eq(db_replica_base(replica), db_last_change(db));
	execute(replica, "UPDATE routepartition SET description = 'not logged'");
	for (size_t i = 0; i < sizeof(same) / sizeof(same[0]); i++)
		ck_assert_uint_eq(db_fixture_hash_rows(replica, same[i]),
				  db_fixture_hash_rows(db, same[i]));
	OK(db_add_partition(replica, "private", &err));
	db_break(replica, DB_LOCKED | DB_FULL);
	db_replica_recycle(db, &replica);
	return reused;
}

START_TEST(a_replica_is_reused_for_any_later_state_of_its_origin)
{
	open_and_fill();
	use_replica();
	execute(db, "UPDATE region SET defaultcodec = zeroblob(100000)");
	ck_assert(use_replica());
	db_recycle(&db);
	open_and_fill();
	ck_assert(use_replica());
	execute(db, "ALTER TABLE region ADD COLUMN own");
	ck_assert(use_replica());
	execute(db, "UPDATE region SET defaultcodec = NULL; VACUUM");
	ck_assert(use_replica());
	db_recycle(&db);
	open_and_fill();
	ck_assert(!use_replica());
	db_close(&db);
}
END_TEST

static int open_connections;

static void count_close(void *unused)
{
	(void)unused;
	open_connections--;
}

/* SQLite destroys a collation when its connection is closed. */
static int count_open(sqlite3 *connection)
{
	open_connections++;
	return sqlite3_create_collation_v2(connection, "counted", SQLITE_UTF8, NULL, NULL,
					   count_close);
}

START_TEST(prepared_connections_serve_the_next_replicas_and_close_with_their_origin)
{
	struct db_origin origin = { 0 };
	struct db *replicas[2];

	open_and_fill();
	origin.db = db;
	sqlite3_auto_extension((void (*)(void))count_open);
	db_replica_prepare(db, 1);
	db_replica_prepare(db, 2);
	ck_assert_int_eq(open_connections, 2);
	OK(db_add_partition(db, "later", &err));
	for (int i = 0; i < 2; i++) {
		OK(db_replica_new(&replicas[i], &origin, NULL, &err));
		ck_assert_uint_eq(db_fixture_hash_rows(replicas[i], "SELECT * FROM routepartition"),
				  db_fixture_hash_rows(db, "SELECT * FROM routepartition"));
	}
	ck_assert_int_eq(open_connections, 2);
	for (int i = 0; i < 2; i++)
		db_replica_recycle(db, &replicas[i]);
	db_close(&db);
	ck_assert_int_eq(open_connections, 0);
	sqlite3_reset_auto_extension();
}
END_TEST

START_TEST(a_large_replica_is_a_private_copy_that_is_not_reused)
{
	open_and_fill();
	execute(db, "CREATE TABLE filler AS SELECT zeroblob(5000000)");
	ck_assert(!use_replica());
	ck_assert(!use_replica());
	db_close(&db);
}
END_TEST

static bool was_cached(void)
{
	struct db_cached *c = db_cached(db, __func__, "key");
	const bool complete = c && c->complete;

	if (c)
		c->complete = true;
	return complete;
}

static bool finds_user(void)
{
	struct db_user user;

	return db_user_by_id(db, "reader", &user, &err) == 0;
}

START_TEST(the_cache_hides_no_write_rollback_lock_or_reuse)
{
	static const char add[] = "INSERT INTO applicationuser (name) VALUES ('reader')";
	static const char remove[] = "DELETE FROM applicationuser WHERE name = 'reader'";

	open_and_fill();
	ck_assert(!was_cached() && !finds_user());
	ck_assert(was_cached());
	execute(db, add);
	ck_assert(!was_cached() && finds_user());
	db_break(db, DB_LOCKED);
	ck_assert(!finds_user());
	db_break(db, 0);
	OK(db_begin(db, &err));
	execute(db, remove);
	ck_assert(!finds_user());
	db_rollback(db);
	ck_assert(finds_user());
	execute(db, remove);
	ck_assert(!finds_user());
	execute(db, add);
	ck_assert(finds_user());
	db_recycle(&db);
	OK(db_memory(&db, &err));
	ck_assert(!finds_user());
	db_close(&db);
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE(the_connection_is_reused_without_its_rows_and_faults),
		SUITE_CASE(no_transaction_or_change_of_the_schema_survives),
		SUITE_CASE(statements_are_kept_and_temporary_tables_are_emptied),
		SUITE_CASE(a_replica_is_reused_for_any_later_state_of_its_origin),
		SUITE_CASE(
			prepared_connections_serve_the_next_replicas_and_close_with_their_origin),
		SUITE_CASE(a_large_replica_is_a_private_copy_that_is_not_reused),
		SUITE_CASE(the_cache_hides_no_write_rollback_lock_or_reuse),
	};

	return suite_main(argc, argv, "unit/test_db_recycle", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
