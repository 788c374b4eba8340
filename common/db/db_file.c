#include "common/db/db_file.h"

#include <string.h>
#include <sys/stat.h>

#include "common/db/db_open.h"

#define LOG_PAGES 1000 /* SQLite's default for automatic checkpoints */

enum { WRITE_VERSION = 18, ROLLBACK_JOURNAL = 1 }; /* an offset in the header, and its value */

/* Closing another descriptor of the file would release SQLite's locks. */
static sqlite3_file *file_of(struct db *db)
{
	sqlite3_file *file = NULL;

	sqlite3_file_control(db->sq, "main", SQLITE_FCNTL_FILE_POINTER, (void *)&file);
	return file;
}

struct waiting {
	sqlite3 *sq;
	int ms;
};

/* When its busy handler gives up, a checkpoint goes on without the write lock. The interrupt ends it
 * before it copies a page or records any progress. */
static int wait_or_cancel(void *arg, int tries)
{
	const struct waiting *w = arg;

	if (tries < w->ms)
		sqlite3_sleep(1);
	else
		sqlite3_interrupt(w->sq);
	return tries < w->ms;
}

void db_checkpoint(sqlite3 *sq, int mode, int wait_ms)
{
	sqlite3_file *log = NULL;
	sqlite3_int64 size = 0;
	sqlite3_stmt *stmt;
	int timeout_ms;

	sqlite3_file_control(sq, "main", SQLITE_FCNTL_JOURNAL_POINTER, (void *)&log);
	if (!log || !log->pMethods || log->pMethods->xFileSize(log, &size) || !size ||
	    sqlite3_prepare_v2(sq, "PRAGMA busy_timeout", -1, &stmt, NULL))
		return;
	timeout_ms = sqlite3_step(stmt) == SQLITE_ROW ? sqlite3_column_int(stmt, 0) : DB_BUSY_MS;
	sqlite3_finalize(stmt);
	sqlite3_busy_handler(sq, wait_or_cancel, &(struct waiting){ sq, wait_ms });
	sqlite3_wal_checkpoint_v2(sq, "main", mode, NULL, NULL);
	sqlite3_busy_timeout(sq, timeout_ms);
}

/* If the database is busy, the next commit tries again. */
int db_file_on_commit(void *arg, sqlite3 *sq, const char *name, int pages)
{
	(void)arg;
	(void)name;
	if (pages >= LOG_PAGES)
		db_checkpoint(sq, SQLITE_CHECKPOINT_FULL, 0);
	return SQLITE_OK;
}

void db_file_remember(struct db *db)
{
	sqlite3_file *file = file_of(db);
	struct db_file *f = &db->file;
	struct stat st = { 0 };

	stat(sqlite3_db_filename(db->sq, "main"), &st);
	f->device = st.st_dev;
	f->inode = st.st_ino;
	f->was_rollback = !sqlite3_db_readonly(db->sq, "main") &&
			  !file->pMethods->xRead(file, f->header, sizeof(f->header), 0) &&
			  f->header[WRITE_VERSION] == ROLLBACK_JOURNAL;
}

void db_file_converted(struct db *db)
{
	struct stat st;

	db->file.converted =
		db->file.was_rollback && !stat(sqlite3_db_filename(db->sq, "main"), &st);
	if (db->file.converted)
		db->file.modified = st.st_mtim;
}

static bool is_unchanged(struct db *db)
{
	const char *name = sqlite3_db_filename(db->sq, "main");
	struct stat file, log;

	return (stat(sqlite3_filename_wal(name), &log) || !log.st_size) && !stat(name, &file) &&
	       file.st_ino == db->file.inode && file.st_mtim.tv_sec == db->file.modified.tv_sec &&
	       file.st_mtim.tv_nsec == db->file.modified.tv_nsec;
}

/* Every connection in WAL mode holds a shared lock, so the exclusive one proves that there is no other.
 * SQLite takes the same lock to delete the log when it closes. */
void db_file_finish(struct db *db)
{
	/* The format versions, the change counter, and its copy with SQLite's version. */
	static const int fields[][2] = { { WRITE_VERSION, 2 }, { 24, 4 }, { 92, 8 } };
	sqlite3_file *file = db->file.converted ? file_of(db) : NULL;
	unsigned char header[sizeof(db->file.header)];

	/* Closing does this only if no other program has the file open. */
	if (db->file.inode && sqlite3_total_changes(db->sq))
		db_checkpoint(db->sq, SQLITE_CHECKPOINT_FULL, DB_CHECKPOINT_MS);
	if (!file || file->pMethods->xLock(file, SQLITE_LOCK_EXCLUSIVE) || !is_unchanged(db) ||
	    file->pMethods->xRead(file, header, sizeof(header), 0))
		return;
	for (size_t i = 0; i < sizeof(fields) / sizeof(fields[0]); i++)
		memcpy(header + fields[i][0], db->file.header + fields[i][0], (size_t)fields[i][1]);
	file->pMethods->xWrite(file, header, sizeof(header), 0);
}

bool db_is_replaced(struct db *db, const char *path)
{
	struct stat st;

	return db->file.inode && lstat(path, &st) == 0 && S_ISREG(st.st_mode) &&
	       (st.st_ino != db->file.inode || st.st_dev != db->file.device);
}

int db_reopen(struct db *db, const char *path, struct db_error *err)
{
	struct db *other, old = *db;
	const int rc = db_open(&other, path, DB_READ_WRITE, err);

	if (rc)
		return rc;
	*db = *other;
	*other = old;
	db->cluster = old.cluster;
	db_add_functions(db);
	db_break(db, old.broken);
	db_close(&other);
	return 0;
}
