/* The migration mechanism, tested with sample migrations on top of the released version 2. */
#include "common/db/db_schema.h"
#include "tests/lib/db_fixture.h"
#include "tests/lib/suite.h"

#include <glob.h>
#include <signal.h>
#include <sqlite3.h>
#include <stdio.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#define MEMBERS                                                                                    \
	"SELECT g.pkid, g.name, m.priority FROM callmanagergroup AS g"                             \
	" JOIN callmanagergroupmember AS m ON m.fkcallmanagergroup = g.pkid"

/* High numbers, because db_change.c adds triggers by the numbers of the real versions. */
static struct db_version versions[4] = {
	[1] = { 1003, 0,
		"CREATE TABLE typecolor (enum INTEGER PRIMARY KEY, name TEXT);"
		"INSERT INTO typecolor VALUES (1, 'red');" },
	/* This table has an index, triggers, and children with and without ON DELETE CASCADE. */
	[2] = { 1004, 0,
		"CREATE TABLE rehome_new_callmanagergroup (pkid TEXT NOT NULL PRIMARY KEY,"
		" tkcolor INTEGER NOT NULL DEFAULT 1 REFERENCES typecolor(enum),"
		" name TEXT NOT NULL CHECK (name <> 'forbidden'), tftpdefault TEXT,"
		" versionstamp TEXT, resettoggle TEXT, tkreset INTEGER)" },
	[3] = { 1005, 0, NULL }, /* for steps that fail */
};
static const struct db_schema old = { versions, 1 }, new = { versions, 3 };
static char path[128], backup[160];
static uint64_t old_rows, members;

static void copy_released(void)
{
	db_fixture_folder_up();
	snprintf(path, sizeof(path), "%s/cluster.db", folder);
	snprintf(backup, sizeof(backup), "%s.v2.bak", path);
	db_fixture_copy(DB_FIXTURE_RELEASED, path);
}

static void set_up(void)
{
	versions[0] = db_current_schema.versions[0];
	OK(db_build(&db, &new, &err));
	versions[2].fingerprint = db_fingerprint(db);
	db_close(&db);
	copy_released();
	OK(db_open_schema(&db, path, DB_READ_WRITE, &old, &err));
	old_rows = db_fixture_hash(db);
	members = db_fixture_hash_rows(db, MEMBERS);
	ck_assert_uint_ne(members, 0);
	db_close(&db);
}

static size_t backups(void)
{
	char pattern[160];
	glob_t found;
	size_t n;

	snprintf(pattern, sizeof(pattern), "%s/*.bak*", folder);
	n = glob(pattern, 0, NULL, &found) ? 0 : found.gl_pathc;
	globfree(&found);
	return n;
}

static void assert_old(const char *file)
{
	OK(db_open_schema(&db, file, DB_READ_ONLY, &old, &err));
	ck_assert_uint_eq(db_fingerprint(db), versions[0].fingerprint);
	ck_assert_uint_eq(db_fixture_hash(db), old_rows);
	db_close(&db);
}

/* Leaves db open. */
static void open_upgraded(const char *file, enum db_mode mode)
{
	OK(db_open_schema(&db, file, mode, &new, &err));
	ck_assert_int_eq(db_fixture_int(db, "PRAGMA user_version"), 1004);
	ck_assert_int_eq(db_fixture_int(db, "PRAGMA foreign_keys"), 1);
	ck_assert_uint_eq(db_fingerprint(db), versions[2].fingerprint);
	ck_assert_uint_eq(db_fixture_hash_rows(db, MEMBERS), members);
}

START_TEST(an_upgrade_writes_a_backup_next_to_the_file_with_its_permissions)
{
	char link[160];
	struct stat st;

	snprintf(link, sizeof(link), "%s/link.db", folder);
	ck_assert_int_eq(symlink(path, link) | chmod(path, 0600), 0);
	for (int i = 0; i < 2; i++) {
		open_upgraded(link, DB_READ_WRITE);
		db_close(&db);
		ck_assert_uint_eq(backups(), 1);
	}
	assert_old(backup);
	ck_assert_int_eq(stat(backup, &st), 0);
	ck_assert_uint_eq(st.st_mode & 0777, 0600);
}
END_TEST

START_TEST(the_backup_includes_the_log_and_replaces_no_earlier_backup)
{
	struct db *writer;

	db_fixture_copy(path, backup);
	OK(db_open_schema(&writer, path, DB_READ_WRITE, &old, &err));
	OK(db_add_partition(writer, "in the log", &err));
	const uint64_t rows = db_fixture_hash(writer);

	open_upgraded(path, DB_READ_WRITE);
	db_close(&db);
	db_close(&writer);
	assert_old(backup);
	old_rows = rows;
	snprintf(backup, sizeof(backup), "%s.v2.bak.2", path);
	assert_old(backup);
}
END_TEST

START_TEST(an_upgrade_continues_from_an_intermediate_version)
{
	OK(db_open_schema(&db, path, DB_READ_WRITE, &(struct db_schema){ versions, 2 }, &err));
	db_close(&db);
	open_upgraded(path, DB_READ_WRITE);
	db_close(&db);
	ck_assert_uint_eq(backups(), 2);
}
END_TEST

START_TEST(a_rebuilt_table_keeps_what_users_added)
{
	db_fixture_edit(
		path,
		"ALTER TABLE callmanagergroup ADD \"my site\" INTEGER DEFAULT 1;"
		"UPDATE callmanagergroup SET \"my site\" = 7;"
		"CREATE INDEX mine ON CallManagerGroup (\"my site\");"
		"CREATE VIEW sites AS SELECT \"my site\" FROM callmanagergroup INDEXED BY mine;"
		"CREATE TABLE notes (a REFERENCES callmanagergroup(pkid));"
		"INSERT INTO notes VALUES ('dangling');");
	OK(db_open_schema(&db, path, DB_READ_WRITE, &new, &err));
	ck_assert_int_eq(db_fixture_int(db, "SELECT * FROM sites"), 7);
	ck_assert_int_eq(db_fixture_int(db, "SELECT count(*) FROM notes"), 1);
	ck_assert_int_eq(
		sqlite3_exec(db_sqlite(db), "DELETE FROM callmanagergroup", NULL, NULL, NULL),
		SQLITE_CONSTRAINT_FOREIGNKEY);
	db_close(&db);
}
END_TEST

START_TEST(a_failing_step_rolls_back_all_steps)
{
	static const char *const steps[][2] = {
		{ "DELETE FROM credential; DELETE FROM absent", "no such table: absent" },
		{ "DELETE FROM devicepool", "would violate a foreign key" },
		{ "CREATE TABLE rehome_new_region (pkid, name CHECK (name <> 'Default'))",
		  "CHECK" },
		{ "COMMIT; BEGIN", "not authorized" },
	};

	for (size_t i = 0; i < sizeof(steps) / sizeof(steps[0]); i++) {
		versions[3].sql = steps[i][0];
		FAILS(db_open_schema(&db, path, DB_READ_WRITE, &(struct db_schema){ versions, 4 },
				     &err));
		SAYS("to version 1005 (it is unchanged)");
		SAYS(steps[i][1]);
		assert_old(path);
		ck_assert_uint_eq(backups(), 0);
	}
}
END_TEST

START_TEST(a_reader_sees_the_new_version_and_leaves_the_file_alone)
{
	const uint64_t before = db_fixture_hash_file(path);
	const bool root = geteuid() == 0;

	ck_assert_int_eq(chmod(path, 0444) | chmod(folder, 0555), 0);
	ck_assert(!root || seteuid(65534) == 0);
	open_upgraded(path, DB_READ_ONLY);
	db_close(&db);
	ck_assert(!root || seteuid(0) == 0);
	ck_assert_int_eq(chmod(path, 0644) | chmod(folder, 0700), 0);
	open_upgraded(path, DB_READ_ONLY);
	ck_assert_int_eq(db_add_partition(db, "lost", &err), DB_EREADONLY);
	/* `rehome admin` needs temporary tables for reading. */
	ck_assert_int_eq(
		sqlite3_exec(db_sqlite(db), "CREATE TEMP TABLE t AS SELECT 1", NULL, NULL, NULL),
		SQLITE_OK);
	db_close(&db);
	ck_assert_uint_eq(db_fixture_hash_file(path), before);
	ck_assert_uint_eq(backups(), 0);
}
END_TEST

START_TEST(a_live_reader_sees_changes_after_the_upgrade)
{
	open_upgraded(path, DB_READ_LIVE);
	ck_assert_int_eq(db_add_partition(db, "lost", &err), DB_EREADONLY);
	db_fixture_edit(path, "INSERT INTO typecolor VALUES (2, 'green')");
	ck_assert_int_eq(db_fixture_int(db, "SELECT count(*) FROM typecolor"), 2);
	db_close(&db);
}
END_TEST

static void open_and_exit(enum db_mode mode)
{
	int rc = db_open_schema(&db, path, mode, &new, &err);

	if (rc)
		fprintf(stderr, "%s\n", err.text);
	db_close(&db);
	_exit(-rc);
}

/* The exit status of a child, or its negated signal. */
static int reap(void)
{
	int status;

	ck_assert_int_gt(wait(&status), 0);
	return WIFEXITED(status) ? WEXITSTATUS(status) : -WTERMSIG(status);
}

static void die(int number)
{
	(void)number;
	raise(SIGKILL);
}

START_TEST(an_unfinished_backup_prevents_the_upgrade)
{
	for (int killed = 0; killed < 2; killed++) {
		if (fork() == 0) {
			signal(SIGXFSZ, killed ? die : SIG_IGN);
			setrlimit(RLIMIT_FSIZE, &(struct rlimit){ 300000, 300000 });
			open_and_exit(DB_READ_WRITE);
		}
		ck_assert_int_eq(reap(), killed ? -SIGKILL : -DB_EIO);
		ck_assert_int_ne(access(backup, F_OK), 0);
		assert_old(path);
	}
	open_upgraded(path, DB_READ_WRITE);
	db_close(&db);
	ck_assert_uint_eq(backups(), 1);
}
END_TEST

static int writes_left;

static ssize_t write_or_die(int fd, const void *bytes, size_t size, off64_t offset)
{
	if (writes_left-- == 0)
		raise(SIGKILL);
	return pwrite64(fd, bytes, size, offset);
}

START_TEST(a_kill_at_any_write_leaves_the_old_or_the_new_version)
{
	int outcomes[2] = { 0 };

	for (int status = -SIGKILL; status; writes_left++) {
		db_fixture_folder_down();
		copy_released();
		if (fork() == 0) {
			sqlite3_vfs *vfs = sqlite3_vfs_find(NULL);

			vfs->xSetSystemCall(vfs, "pwrite", (sqlite3_syscall_ptr)write_or_die);
			vfs->xSetSystemCall(vfs, "pwrite64", (sqlite3_syscall_ptr)write_or_die);
			open_and_exit(DB_READ_WRITE);
		}
		status = reap();
		ck_assert(status == 0 || status == -SIGKILL);
		const bool committed =
			db_open_schema(&db, path, DB_READ_WRITE, &old, &err) == DB_EVERSION;

		db_close(&db);
		outcomes[committed]++;
		assert_old(committed ? backup : path);
		open_upgraded(path, DB_READ_WRITE);
		ck_assert(db_fixture_int(
			db, "SELECT integrity_check = 'ok' FROM pragma_integrity_check"));
		db_close(&db);
	}
	ck_assert_int_gt(outcomes[false], 5);
	ck_assert_int_gt(outcomes[true], 5);
}
END_TEST

START_TEST(concurrent_openers_upgrade_once)
{
	/* The database in a bundle is not in WAL mode yet. */
	for (int wal = 0; wal < 2; wal++) {
		int gate[2];
		char none;

		db_fixture_folder_down();
		copy_released();
		db_fixture_edit(path,
				wal ? "PRAGMA journal_mode = wal" : "PRAGMA journal_mode = delete");
		ck_assert_int_eq(pipe(gate), 0);
		for (int i = 0; i < 9; i++)
			if (fork() == 0 && !close(gate[1]) && read(gate[0], &none, 1) == 0)
				open_and_exit((enum db_mode)(i % 3));
		close(gate[0]);
		close(gate[1]);
		for (int i = 0; i < 9; i++)
			ck_assert_int_eq(reap(), 0);
		assert_old(backup);
		open_upgraded(path, DB_READ_WRITE);
		db_close(&db);
		ck_assert_uint_eq(backups(), 1);
	}
}
END_TEST

#define CASE(t) SUITE_CASE_WITH(t, set_up, db_fixture_folder_down)

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		CASE(an_upgrade_writes_a_backup_next_to_the_file_with_its_permissions),
		CASE(the_backup_includes_the_log_and_replaces_no_earlier_backup),
		CASE(an_upgrade_continues_from_an_intermediate_version),
		CASE(a_rebuilt_table_keeps_what_users_added),
		CASE(a_failing_step_rolls_back_all_steps),
		CASE(a_reader_sees_the_new_version_and_leaves_the_file_alone),
		CASE(a_live_reader_sees_changes_after_the_upgrade),
		CASE(an_unfinished_backup_prevents_the_upgrade),
		SUITE_STRESS(a_kill_at_any_write_leaves_the_old_or_the_new_version, set_up,
			     db_fixture_folder_down),
		CASE(concurrent_openers_upgrade_once),
	};

	return suite_main(argc, argv, "unit/test_db_migrate", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
