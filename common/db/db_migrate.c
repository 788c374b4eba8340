/* Applies schema versions to a database, in one transaction and with a backup. */
#include "common/db/db_migrate.h"

#include <errno.h>
#include <fcntl.h>
#include <libgen.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

int db_schema_latest(const struct db_schema *schema)
{
	return schema->versions[schema->n - 1].number;
}

static int deny_transactions(void *arg, int action, const char *first, const char *second,
			     const char *database, const char *trigger)
{
	(void)arg, (void)first, (void)second, (void)database, (void)trigger;
	return action == SQLITE_TRANSACTION ? SQLITE_DENY : SQLITE_OK;
}

/* Runs the statement at *sql and moves past it. */
static void run_next(struct db_query *q, const char **sql)
{
	static const char add[] = "CREATE TABLE " DB_ADD_PREFIX;
	const char *start = *sql + strspn(*sql, " \n");
	sqlite3_stmt *stmt = NULL;
	char table[64];

	if (sqlite3_prepare_v2(q->db->sq, start, -1, &stmt, sql))
		q->rc = db_last_error(q->db, q->doing, q->err);
	while (stmt && db_query_next(q, stmt))
		;
	if (!strncmp(start, add, strlen(add)) &&
	    sscanf(start + strlen(add), "%63[a-z0-9_]", table) == 1)
		db_extend_table(q, table);
}

void db_apply_version(struct db_query *q, const struct db_version *version)
{
	char *table;

	/* Triggers, including those of users, are for changes of the configuration. */
	sqlite3_db_config(q->db->sq, SQLITE_DBCONFIG_ENABLE_TRIGGER, 0, (int *)NULL);
	sqlite3_set_authorizer(q->db->sq, deny_transactions, NULL);
	for (const char *sql = version->sql; *sql && !q->rc;)
		run_next(q, &sql);
	sqlite3_set_authorizer(q->db->sq, NULL, NULL);
	while ((table = db_query_join(q, "",
				      "SELECT name FROM sqlite_schema WHERE type = 'table'"
				      " AND name GLOB '" DB_NEW_PREFIX "*' LIMIT 1"))) {
		db_replace_table(q, table + strlen(DB_NEW_PREFIX));
		sqlite3_free(table);
	}
	sqlite3_db_config(q->db->sq, SQLITE_DBCONFIG_ENABLE_TRIGGER, 1, (int *)NULL);
	if (!q->rc && db_make_change_triggers(q->db, version->number))
		q->rc = db_last_error(q->db, q->doing, q->err);
	db_query_run(q, "PRAGMA user_version = %d", version->number);
}

int db_violations(struct db_query *q)
{
	sqlite3_stmt *tables =
		db_query_rows(q, "SELECT name FROM sqlite_schema WHERE type = 'table'");
	int n = 0;

	while (db_query_next(q, tables)) {
		struct db_query check = { .db = q->db, .doing = "" };

		n += db_query_int(&check, "SELECT count(*) FROM pragma_foreign_key_check(%Q)",
				  db_query_text(tables, 0));
		n += check.rc != 0;
	}
	return n;
}

static void apply_after(struct db_query *q, const struct db_schema *schema, int from,
			sqlite3_str *notes)
{
	/* The sqlite3 shell does not enforce foreign keys, so a file may have violations already. */
	const int before = db_violations(q);

	db_upgrade_from(q, schema, from, notes);
	if (db_violations(q) > before && !q->rc)
		q->rc = db_error_set(q->err, DB_ECONSTRAINT,
				     "%s: the result would violate a foreign key.", q->doing);
}

/* ---- the backup ----------------------------------------------------------------------------- */

/* The database's write lock protects both names. */
struct backup {
	char temporary[PATH_MAX + 40];
	char path[PATH_MAX + 40];
};

static void backup_failed(struct db_query *q, const struct backup *b)
{
	q->rc = db_error_set(q->err, errno == ENOSPC ? DB_EFULL : DB_EIO,
			     "%s: cannot write the backup '%.200s': %s.", q->doing, b->path,
			     strerror(errno));
}

static bool write_all(int fd, const unsigned char *bytes, size_t size)
{
	for (size_t done = 0; done < size;) {
		ssize_t n = write(fd, bytes + done, size - done);

		if (n < 0 && errno != EINTR)
			return false;
		done += n > 0 ? (size_t)n : 0;
	}
	return true;
}

static void backup_write(struct db_query *q, struct backup *b, int version)
{
	/* SQLite resolves symbolic links, so the backup is not lost with a run directory. */
	const char *file = sqlite3_db_filename(q->db->sq, "main");
	size_t size;
	unsigned char *image = db_image(q, &size);
	struct stat st;
	int fd;

	if (!image)
		return;
	snprintf(b->temporary, sizeof(b->temporary), "%s.v%d.bak.partial", file, version);
	snprintf(b->path, sizeof(b->path), "%s.v%d.bak", file, version);
	for (int i = 2; lstat(b->path, &st) == 0; i++)
		snprintf(b->path, sizeof(b->path), "%s.v%d.bak.%d", file, version, i);
	unlink(b->temporary); /* left by a killed process */
	fd = open(b->temporary, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC,
		  stat(file, &st) ? 0600 : st.st_mode & 0666);
	if (fd < 0 || !write_all(fd, image, size) || fsync(fd))
		backup_failed(q, b);
	if (fd >= 0)
		close(fd);
	sqlite3_free(image);
}

/* Runs just before the commit, so that failed attempts do not accumulate backups. */
static void backup_finish(struct db_query *q, struct backup *b)
{
	int directory;

	if (!q->rc && rename(b->temporary, b->path))
		backup_failed(q, b);
	if (q->rc) {
		unlink(b->temporary);
		return;
	}
	directory = open(dirname(b->temporary), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	if (directory >= 0) {
		fsync(directory);
		close(directory);
	}
}

int db_migrate(struct db *db, const char *path, const struct db_schema *schema, bool with_backup,
	       struct db_error *err)
{
	const int latest = db_schema_latest(schema);
	char doing[300];
	struct db_query q = { .db = db, .doing = doing, .err = err };
	struct backup backup = { "", "" };
	sqlite3_str *notes = sqlite3_str_new(NULL);
	int from;

	snprintf(doing, sizeof(doing),
		 "Cannot upgrade database '%.200s' to version %d (it is unchanged)", path, latest);
	db_busy_timeout(db, DB_UPGRADE_BUSY_MS);
	/* With foreign keys enforced, rebuilding a table would delete the rows that refer to it. */
	db_query_run(&q, "PRAGMA foreign_keys = 0; BEGIN IMMEDIATE");
	from = db_verify(&q, path, schema); /* another process may have upgraded it by now */
	if (!q.rc && from < latest) {
		if (with_backup)
			backup_write(&q, &backup, from);
		apply_after(&q, schema, from, notes);
		db_verify(&q, path, schema);
		if (with_backup)
			backup_finish(&q, &backup);
	}
	db_query_run(&q, "COMMIT; PRAGMA foreign_keys = 1");
	db_busy_timeout(db, DB_BUSY_MS);
	if (!q.rc && *backup.path)
		fprintf(stderr,
			"Upgraded database '%s' from version %d to %d; the backup is '%s'.\n", path,
			from, latest, backup.path);
	if (!q.rc && *backup.path && sqlite3_str_length(notes))
		fputs(sqlite3_str_value(notes), stderr);
	sqlite3_free(sqlite3_str_finish(notes));
	return q.rc;
}
