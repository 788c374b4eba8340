/* Imports whose disk is full, or that are killed. The faults are injected into SQLite's system calls. */
#include <errno.h>
#include <glob.h>
#include <signal.h>
#include <sqlite3.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "common/db/db.h"
#include "sim/tools/import/import.h"
#include "sim/topology/topology.h"
#include "tests/lib/suite.h"

static char folder[] = "/tmp/test_import_faults.XXXXXX", export[100], database[100];
static struct sim_error err;
static int calls_left, write_error;

static void set_up(void)
{
	FILE *f;

	ck_assert_ptr_nonnull(mkdtemp(folder));
	snprintf(export, sizeof(export), "%s/partition.csv", folder);
	snprintf(database, sizeof(database), "%s/x.db", folder);
	ck_assert_ptr_nonnull(f = fopen(export, "we"));
	fputs("NAME\nSales\n", f);
	fclose(f);
}

static void tear_down(void)
{
	unlink(export);
	unlink(database);
	rmdir(folder);
}

/* NULL restores the call. */
static void replace_call(const char *name, sqlite3_syscall_ptr call)
{
	sqlite3_vfs *vfs = sqlite3_vfs_find(NULL);

	ck_assert_int_eq(vfs->xSetSystemCall(vfs, name, call), SQLITE_OK);
}

static void reset_database(bool exists)
{
	struct db_error e;
	struct db *db;

	unlink(database);
	if (!exists)
		return;
	ck_assert_int_eq(db_create(&db, database, &e), 0);
	db_close(&db);
}

static void retry_leaves_only_the_database(void)
{
	char pattern[100];
	glob_t found;

	ck_assert_msg(import_export(export, database, 0, NULL, &err) == 0, "%s", err.text);
	snprintf(pattern, sizeof(pattern), "%s/*", folder);
	ck_assert_int_eq(glob(pattern, GLOB_PERIOD, NULL, &found), 0);
	ck_assert_msg(found.gl_pathc == 4, "%s remains",
		      found.gl_pathv[found.gl_pathc - 1]); /* with . and .. */
	globfree(&found);
}

static int unlink_or_die(const char *path)
{
	if (calls_left-- == 0)
		raise(SIGKILL);
	return unlink(path);
}

/* The most files exist just before SQLite deletes one. */
START_TEST(a_retry_removes_the_files_of_a_killed_import)
{
	int kills = 0, status;

	do {
		pid_t child;

		reset_database(_i);
		child = fork();
		if (child == 0) {
			calls_left = kills;
			replace_call("unlink", (sqlite3_syscall_ptr)unlink_or_die);
			_exit(import_export(export, database, 0, NULL, &err) != 0);
		}
		ck_assert_int_eq(waitpid(child, &status, 0), child);
		retry_leaves_only_the_database();
	} while (WIFSIGNALED(status) && WTERMSIG(status) == SIGKILL && ++kills);
	ck_assert_int_eq(status, 0);
	ck_assert_int_gt(kills, 0);
}
END_TEST

static ssize_t failing_write(void)
{
	errno = write_error;
	return -1;
}

/* An import can be killed after the database has got its name. */
START_TEST(an_import_into_an_existing_database_removes_an_old_draft)
{
	static const char *const endings[] = { "import-lock", "import-new", "import-new-wal" };
	char path[120];

	reset_database(true);
	for (size_t i = 0; i < sizeof(endings) / sizeof(endings[0]); i++) {
		snprintf(path, sizeof(path), "%s.%s", database, endings[i]);
		ck_assert_int_eq(link(export, path), 0);
	}
	retry_leaves_only_the_database();
}
END_TEST

START_TEST(an_export_given_as_a_topology_points_to_import)
{
	char archive[100];
	const char *const paths[] = { export, folder, archive };
	struct sim_topology *t;

	snprintf(archive, sizeof(archive), "%s/export.ZIP", folder);
	ck_assert_int_eq(link(export, archive), 0);
	for (size_t i = 0; i < sizeof(paths) / sizeof(paths[0]); i++) {
		ck_assert_int_eq(sim_topology_open(&t, paths[i], &err), -1);
		ck_assert_msg(strstr(err.text, "run 'rehome import'"), "%s", err.text);
	}
	unlink(archive);
}
END_TEST

START_TEST(a_full_disk_is_named_and_other_failures_are_not_called_that)
{
	static const int errors[] = { ENOSPC, EDQUOT, EIO };
	static const char *const calls[] = { "write", "pwrite", "pwrite64" };

	reset_database(_i % 2);
	write_error = errors[_i / 2];
	for (size_t i = 0; i < sizeof(calls) / sizeof(calls[0]); i++)
		replace_call(calls[i], (sqlite3_syscall_ptr)failing_write);
	ck_assert_int_eq(import_export(export, database, 0, NULL, &err), -1);
	replace_call(NULL, NULL);
	ck_assert_msg(
		strstr(err.text, write_error == EIO ? "failed to read or write" : "disk is full"),
		"%s", err.text);
	retry_leaves_only_the_database();
}
END_TEST

int main(int argc, char **argv)
{
#define LOOP(t, n)                                                                                 \
	{                                                                                          \
		.name = #t, .test = (t), .setup = set_up, .teardown = tear_down, .loop_to = (n)    \
	}
	const struct suite_case cases[] = {
		LOOP(a_retry_removes_the_files_of_a_killed_import, 2),
		LOOP(an_import_into_an_existing_database_removes_an_old_draft, 1),
		LOOP(an_export_given_as_a_topology_points_to_import, 1),
		LOOP(a_full_disk_is_named_and_other_failures_are_not_called_that, 6),
	};

	return suite_main(argc, argv, "unit/test_import_faults", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
