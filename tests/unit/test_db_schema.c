/* Schema versions never change, and a database that lacks a part of its version is refused. */
#include "common/db/db_replica.h"
#include "common/db/db_snapshot.h"
#include "common/db/db_untrusted.h"
#include "common/db/db_schema.h"
#include "tests/lib/db_fixture.h"
#include "tests/lib/suite.h"

#include <inttypes.h>
#include <sqlite3.h>
#include <stdio.h>
#include <sys/stat.h>
#include <unistd.h>

#define COUNT(array) (sizeof(array) / sizeof((array)[0]))

/* The hash of all stock rows of each version, oldest first. Append only. */
static const uint64_t stock_rows[] = {
	0x14efe322b57115cf, 0x1eedccc0f733b325, 0xb26df8b6125cf055, 0x63c28e7ded19fe5b,
	0x804a1da9e7fdd608, 0x943f298a8452d71a, 0x943f298a8452d71a, 0x943f298a8452d71a,
	0x660dbb26f1adfe65, 0x1f2808203c69520a, 0x1f2808203c69520a, 0x1f2808203c69520a,
	0x1f2808203c69520a,
};

static char path[128];

static void set_up(void)
{
	db_fixture_folder_up();
	snprintf(path, sizeof(path), "%s/cluster.db", folder);
	db_fixture_copy(DB_FIXTURE_RELEASED, path);
}

START_TEST(a_change_of_schema_or_stock_rows_needs_a_new_version)
{
	for (size_t i = 0; i < db_current_schema.n; i++) {
		const struct db_version *v = &db_current_schema.versions[i];

		ck_assert_int_eq(v->number, 2 + (int)i);
		OK(db_build(&db, &(struct db_schema){ db_current_schema.versions, i + 1 }, &err));
		ck_assert_msg(db_fingerprint(db) == v->fingerprint && i < COUNT(stock_rows) &&
				      db_fixture_hash(db) == stock_rows[i],
			      "Version %d has changed: undo that and add a migration "
			      "(docs/internals/schema.md). "
			      "If it is new, enter fingerprint %#" PRIx64 " in db_schema.c and "
			      "stock_rows %#" PRIx64 " in this test.",
			      v->number, db_fingerprint(db), db_fixture_hash(db));
		ck_assert_int_eq(
			db_fixture_int(db, "SELECT count(*) FROM pragma_foreign_key_check"), 0);
		db_close(&db);
	}
}
END_TEST

START_TEST(the_embedded_image_equals_the_result_of_all_migrations)
{
	static const char schema[] = "SELECT rowid, * FROM sqlite_schema";
	static const char header[] = "SELECT * FROM pragma_user_version, pragma_application_id";
	struct db *built;

	OK(db_build(&built, &db_current_schema, &err));
	snprintf(path, sizeof(path), "%s/new.db", folder);
	OK(_i ? db_create(&db, path, &err) : db_memory(&db, &err));
	OK(db_check_pages(db, &err));
	ck_assert_uint_eq(db_fixture_hash_rows(db, schema), db_fixture_hash_rows(built, schema));
	ck_assert_uint_eq(db_fixture_hash_rows(db, header), db_fixture_hash_rows(built, header));
	ck_assert_uint_eq(db_fixture_hash(db), db_fixture_hash(built));
	db_close(&db);
	db_close(&built);
}
END_TEST

START_TEST(the_released_database_upgrades_to_the_schema_and_stock_rows_of_a_new_one)
{
	sqlite3_stmt *checks;
	char attach[200];
	uint64_t upgraded;
	int n = 0;

	OK(db_open(&db, path, DB_READ_WRITE, &err));
	upgraded = db_fingerprint(db);
	db_close(&db);
	snprintf(attach, sizeof(attach), "ATTACH '%s' AS released", path);
	snprintf(path, sizeof(path), "%s/new.db", folder);
	OK(db_create(&db, path, &err));
	ck_assert_uint_eq(db_fingerprint(db), upgraded);
	ck_assert_int_eq(sqlite3_exec(db_sqlite(db), attach, NULL, NULL, NULL), SQLITE_OK);
	sqlite3_prepare_v2(db_sqlite(db),
			   "SELECT printf('SELECT count(*) FROM (SELECT * FROM main.%s EXCEPT"
			   " SELECT * FROM released.%s)', name, name)"
			   " FROM main.sqlite_schema WHERE type = 'table'",
			   -1, &checks, NULL);
	for (; sqlite3_step(checks) == SQLITE_ROW; n++) {
		const char *sql = (const char *)sqlite3_column_text(checks, 0);

		ck_assert_msg(db_fixture_int(db, sql) == 0, "%s", sql);
	}
	ck_assert_int_gt(n, 50);
	sqlite3_finalize(checks);
	db_close(&db);
}
END_TEST

static void assert_refused(int code, const char *cause)
{
	const uint64_t before = db_fixture_hash_file(path);

	for (enum db_mode mode = DB_READ_ONLY; mode <= DB_READ_WRITE; mode++) {
		ck_assert_msg(db_open(&db, path, mode, &err) == code, "%s: %s", cause, err.text);
		SAYS(path);
		SAYS(cause);
	}
	ck_assert_uint_eq(db_fixture_hash_file(path), before);
	db_fixture_copy(DB_FIXTURE_RELEASED, path);
}

START_TEST(an_incomplete_database_is_refused_with_the_missing_part)
{
	static const char *const cases[][2] = {
		{ "DROP TABLE devicenumplanmap", "table 'devicenumplanmap' is missing" },
		{ "DROP TABLE typemodel", "table 'typemodel'" },
		{ "ALTER TABLE device DROP COLUMN description",
		  "column 'description' of table device" },
		{ "DROP TRIGGER change_device_update", "trigger 'change_device_update'" },
		{ "DROP VIEW rehomeplace", "view 'rehomeplace'" },
		{ "DROP INDEX RH_DEVICE_TAKEN", "index 'RH_DEVICE_TAKEN'" },
		{ "DROP VIEW rehomeplace; CREATE VIEW rehomeplace AS SELECT 1",
		  "changed definition of view 'rehomeplace'" },
		{ "DROP TRIGGER change_device_update; CREATE TRIGGER change_device_update"
		  " AFTER UPDATE ON device BEGIN SELECT 1; END",
		  "changed definition of trigger" },
		{ "DELETE FROM typemodel WHERE enum = 7", "row 'Cisco 7960' of table typemodel" },
		{ "DELETE FROM securityprofile", "of table securityprofile" },
		{ "UPDATE processnode SET name = 'x' WHERE nodeid = 1;"
		  "DELETE FROM processnode WHERE nodeid = 1",
		  "row 'EnterpriseWideData'" },
	};

	for (size_t i = 0; i < COUNT(cases); i++) {
		db_fixture_edit(path, cases[i][0]);
		assert_refused(DB_ECORRUPT, cases[i][1]);
	}
}
END_TEST

START_TEST(a_truncated_database_is_refused)
{
	struct stat st;

	ck_assert_int_eq(stat(path, &st), 0);
	const off_t sizes[] = { st.st_size - 1, st.st_size - 4096, st.st_size / 3, 4096, 100 };

	for (size_t i = 0; i < COUNT(sizes); i++) {
		ck_assert_int_eq(truncate(path, sizes[i]), 0);
		assert_refused(DB_ECORRUPT, "truncated");
	}
	ck_assert_int_eq(truncate(path, 0), 0);
	assert_refused(DB_ENOTDB, "the file is empty");
}
END_TEST

START_TEST(an_unsupported_version_is_refused)
{
	db_fixture_edit(path, "PRAGMA user_version = 1000");
	assert_refused(DB_EVERSION, "a newer Rehome");
	db_fixture_edit(path, "PRAGMA user_version = 1");
	assert_refused(DB_EVERSION, "predates the first release");
}
END_TEST

START_TEST(additions_and_deleted_unused_rows_are_accepted)
{
	db_fixture_edit(path, "CREATE TABLE typewriters (a); CREATE TABLE \"my \"\"notes\" (b);"
			      "CREATE INDEX mine ON device (description);"
			      "CREATE VIEW names AS SELECT name FROM device;"
			      "ALTER TABLE device ADD asset TEXT;"
			      "INSERT INTO typemodel VALUES (99999, 'Mine', 'MINE');"
			      "DELETE FROM typemodel WHERE enum = 30028; ANALYZE; VACUUM");
	OK(db_open(&db, path, DB_READ_WRITE, &err));
	OK(db_add_partition(db, "added", &err));
	db_close(&db);
}
END_TEST

static void assert_stopped(void)
{
	ck_assert_int_eq(db_add_partition(db, "P", &err), DB_ELIMIT);
	SAYS("check the triggers");
}

/* The pragma starts a nested statement for each row, which must not renew the limit. */
START_TEST(an_endless_trigger_is_stopped_in_the_file_and_in_its_copies)
{
	const int limit_ms = db_statement_limit_ms;
	struct db_origin origin = { 0 };

	db_fixture_edit(path,
			"CREATE TRIGGER mine AFTER INSERT ON routepartition BEGIN"
			" SELECT count(*) FROM (WITH RECURSIVE c(x) AS (SELECT 'srst' UNION ALL"
			" SELECT x FROM c) SELECT x FROM c), pragma_table_info(x); END");
	for (int i = 0; i < 3; i++) { /* the second copy comes from the cache of upgrades */
		db_statement_limit_ms = limit_ms;
		OK(i < 2 ? db_open_scratch(&db, path, &err)
			 : db_open(&db, path, DB_READ_WRITE, &err));
		db_statement_limit_ms = 20;
		assert_stopped();
		db_statement_limit_ms = limit_ms;
		origin.db = db;
		OK(db_replica_new(&db, &origin, NULL, &err));
		db_break(db, DB_LOCKED);
		db_break(db, 0);
		db_statement_limit_ms = 20;
		assert_stopped();
		db_close(&db);
		db_origin_release(&origin);
		db_close(&origin.db);
	}
	db_statement_limit_ms = limit_ms;
}
END_TEST

START_TEST(a_node_that_violates_its_constraints_is_refused)
{
	static const char *const edits[] = {
		"UPDATE processnode SET name = '../x' WHERE nodeid = 2",
		"UPDATE callmanager SET ctiid = -5 WHERE ctiid = 1",
	};
	struct db_node nodes[DB_NODES_MAX];
	char sql[200];

	for (size_t i = 0; i < COUNT(edits); i++) {
		snprintf(sql, sizeof(sql), "PRAGMA ignore_check_constraints = 1; %s", edits[i]);
		OK(db_open_scratch(&db, path, &err));
		ck_assert_int_eq(sqlite3_exec(db_sqlite(db), sql, NULL, NULL, NULL), 0);
		ck_assert_int_eq(db_nodes(db, nodes, &err), DB_ECORRUPT);
		db_close(&db);
	}
}
END_TEST

#define CASE(t) SUITE_CASE_WITH(t, set_up, db_fixture_folder_down)

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		CASE(a_change_of_schema_or_stock_rows_needs_a_new_version),
		{ "the_embedded_image_equals_the_result_of_all_migrations",
		  the_embedded_image_equals_the_result_of_all_migrations, set_up,
		  db_fixture_folder_down, .loop_to = 2 },
		CASE(the_released_database_upgrades_to_the_schema_and_stock_rows_of_a_new_one),
		CASE(an_incomplete_database_is_refused_with_the_missing_part),
		CASE(a_truncated_database_is_refused),
		CASE(an_unsupported_version_is_refused),
		CASE(additions_and_deleted_unused_rows_are_accepted),
		CASE(an_endless_trigger_is_stopped_in_the_file_and_in_its_copies),
		CASE(a_node_that_violates_its_constraints_is_refused),
	};

	return suite_main(argc, argv, "unit/test_db_schema", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
