#include "common/db/db_snapshot.h"

#include <limits.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <sys/stat.h>
#include <unistd.h>

#include "common/base/checked.h"
#include "common/db/db_open.h"

#define READ_BYTES 65536 /* the largest page, and so the most that SQLite reads at once */

/* Whether the file alone is the whole database: no connection or crash has left a log. */
static bool is_whole(const char *path, struct stat *st)
{
	char real[PATH_MAX], wal[PATH_MAX + 8], journal[PATH_MAX + 8];

	if (!realpath(path, real))
		return false;
	snprintf(wal, sizeof(wal), "%s-wal", real);
	snprintf(journal, sizeof(journal), "%s-journal", real);
	return access(wal, F_OK) && access(journal, F_OK) && !stat(real, st) &&
	       S_ISREG(st->st_mode);
}

/* Like db_image(), for a file without a log, but does not parse the schema. NULL on failure. */
static unsigned char *read_image(struct db *db, size_t *size)
{
	struct db_query q = { .db = db, .doing = "" };
	sqlite3_file *file = NULL;
	unsigned char *image;
	sqlite3_int64 n;

	if (db_query_int(&q, "PRAGMA application_id") != DB_APPLICATION_ID ||
	    sqlite3_file_control(db->sq, "main", SQLITE_FCNTL_FILE_POINTER, (void *)&file) ||
	    file->pMethods->xFileSize(file, &n) || n < READ_BYTES)
		return NULL;
	*size = (size_t)n;
	image = sqlite3_malloc64((sqlite3_uint64)n);
	for (sqlite3_int64 at = 0; image && at < n; at += READ_BYTES) {
		if (file->pMethods->xRead(file, image + at, (int)MIN(n - at, READ_BYTES), at)) {
			sqlite3_free(image);
			return NULL;
		}
	}
	if (image)
		image[18] = image[19] = 1;
	return image;
}

/* Verifying the copy instead of the file saves parsing the schema twice. If that fails, the file
 * gives the more exact error. */
static int copy_and_check(struct db_query *q, const char *path, unsigned flags)
{
	struct db_query copy = { .doing = "" };
	size_t size;
	unsigned char *image = q->rc ? NULL : read_image(q->db, &size);
	int version;

	if (image && !db_open_image(&copy.db, image, size, flags, NULL)) {
		version = db_check_content(&copy, path, &db_current_schema);
		if (!copy.rc) {
			db_close(&q->db);
			q->db = copy.db;
			return version;
		}
		db_close(&copy.db);
	}
	version = db_check_content(q, path, &db_current_schema);
	db_move_to_memory(q, flags);
	return version;
}

/* A read-only connection creates the -wal and -shm files but cannot remove them. An unused database is
 * therefore copied without locks, and copied again with them if a writer has appeared meanwhile. */
static int open_copy(struct db_query *q, const char *path, unsigned flags)
{
	struct stat before, after;
	int version;

	if (!access(path, R_OK) && is_whole(path, &before)) {
		q->db = db_new();
		q->rc = db_connect_alone(q->db, path, q->err);
		version = copy_and_check(q, path, flags);
		if (q->rc != DB_EREADONLY && is_whole(path, &after) &&
		    before.st_mtim.tv_sec == after.st_mtim.tv_sec &&
		    before.st_mtim.tv_nsec == after.st_mtim.tv_nsec)
			return version;
		db_close(&q->db);
	}
	version = db_open_file(q, path, DB_READ_ONLY, &db_current_schema);
	db_move_to_memory(q, flags);
	return version;
}

struct upgraded {
	unsigned char *before, *after;
	size_t before_size, after_size;
};

/* A drill, or a run of several scenarios, opens the same old file many times. */
static _Atomic(struct upgraded *) last_upgraded;

static void upgraded_free(struct upgraded *u)
{
	if (!u)
		return;
	sqlite3_free(u->before);
	sqlite3_free(u->after);
	free(u);
}

static void open_upgraded(struct db_query *q, const struct upgraded *u, unsigned flags)
{
	unsigned char *image = sqlite3_malloc64(u->after_size);

	if (!image)
		abort();
	memcpy(image, u->after, u->after_size);
	db_move_to_image(q, image, u->after_size, flags);
}

static void upgrade_copy(struct db_query *q, const char *path, unsigned flags)
{
	struct upgraded *u = atomic_exchange(&last_upgraded, NULL);
	size_t size = 0;
	unsigned char *before = db_is_small_image(q->db) ? db_image(q, &size) : NULL;

	if (u && before && size == u->before_size && !memcmp(before, u->before, size)) {
		sqlite3_free(before);
		open_upgraded(q, u, flags);
	} else {
		upgraded_free(u);
		db_move_to_memory(q, SQLITE_DESERIALIZE_RESIZEABLE);
		if (!q->rc)
			q->rc = db_migrate(q->db, path, &db_current_schema, false, q->err);
		db_move_to_memory(q, flags);
		u = checked_malloc(sizeof(*u));
		*u = (struct upgraded){ .before = before, .before_size = size };
		u->after = before ? db_image(q, &u->after_size) : NULL;
	}
	upgraded_free(u->after ? atomic_exchange(&last_upgraded, u) : u);
}

static int open_in_memory(struct db **out, const char *path, unsigned flags, struct db_error *err)
{
	const struct db_schema *schema = &db_current_schema;
	char doing[256];
	struct db_query q = { .doing = doing, .err = err };

	snprintf(doing, sizeof(doing), "Opening database '%.200s'", path);
	if (open_copy(&q, path, flags) < db_schema_latest(schema) && !q.rc)
		upgrade_copy(&q, path, flags);
	if (q.rc)
		db_close(&q.db);
	*out = q.db;
	return q.rc;
}

int db_open_snapshot(struct db **out, const char *path, struct db_error *err)
{
	return open_in_memory(out, path, SQLITE_DESERIALIZE_READONLY, err);
}

int db_open_scratch(struct db **out, const char *path, struct db_error *err)
{
	return open_in_memory(out, path, SQLITE_DESERIALIZE_RESIZEABLE, err);
}
