/* In-memory databases that are cloned from an image, and the reuse of their connections. */
#include "common/db/db_private.h"

#include <pthread.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "common/base/checked.h"
#include "common/db/db_fresh.h"
#include "common/db/db_recycle.h"
#include "common/db/db_snapshot.h"

struct db_template {
	size_t size;
	unsigned char *image;
	/* The first clone; a process and its children each take theirs. */
	_Atomic(struct db *) ready;
};

static int clone_image(struct db **out, const struct db_template *t, struct db_error *err)
{
	unsigned char *image = sqlite3_malloc64(t->size);

	if (!image)
		abort();
	memcpy(image, t->image, t->size);
	return db_open_image(out, image, t->size, SQLITE_DESERIALIZE_RESIZEABLE, err);
}

int db_copy_to_memory(struct db **out, struct db *db, struct db_error *err)
{
	struct db_query q = { .db = db, .doing = "Copying the database", .err = err };
	size_t size;
	unsigned char *image = db_image(&q, &size);

	return image ? db_open_image(out, image, size, SQLITE_DESERIALIZE_RESIZEABLE, err) : q.rc;
}

struct db_template *db_template_new(struct db *db)
{
	struct db_template *t = checked_calloc(1, sizeof(*t));
	struct db_query q = { .db = db, .doing = "" };
	struct db *ready;

	t->image = db_image(&q, &t->size);
	if (!t->image)
		abort();
	if (clone_image(&ready, t, NULL) == 0)
		atomic_store(&t->ready, ready);
	return t;
}

void db_template_destroy(struct db_template **t)
{
	struct db *ready;

	if (!*t)
		return;
	ready = atomic_load(&(*t)->ready);
	db_close(&ready);
	sqlite3_free((*t)->image);
	free(*t);
	*t = NULL;
}

/* To SQLite this looks like a write by another process. It keeps the parsed schema if the schema
 * cookie is the same. Equal blocks are not written, so that a fork goes on sharing them. */
bool db_overwrite_image(struct db *db, const unsigned char *image, size_t size)
{
	enum { BLOCK = 4096 };
	sqlite3_file *file = db->image;
	sqlite3_int64 old_size = 0;
	unsigned char *old = sqlite3_serialize(db->sq, "main", &old_size, SQLITE_SERIALIZE_NOCOPY);
	const size_t common = MIN(size, (size_t)old_size);

	if (!old)
		return false;
	for (size_t at = 0; at < common; at += BLOCK) {
		const size_t length = MIN(BLOCK, common - at);

		if (memcmp(old + at, image + at, length))
			memcpy(old + at, image + at, length);
	}
	if (size > common)
		return !file->pMethods->xWrite(file, image + common, (int)(size - common),
					       old_size);
	return !file->pMethods->xTruncate(file, (sqlite3_int64)size);
}

static bool restore_image(struct db *db, const struct db_template *t)
{
	db->recycled = false;
	return db_overwrite_image(db, t->image, t->size);
}

int db_clone(struct db **out, struct db_template *t, struct db_error *err)
{
	*out = atomic_exchange(&t->ready, NULL);
	if (*out && (*out)->recycled && !restore_image(*out, t))
		db_close(out);
	if (!*out)
		return clone_image(out, t, err);
	db_draw_seed(*out); /* not that of a process forked from the same one */
	return 0;
}

/* ---- new ones ------------------------------------------------------------------------------- */

static pthread_once_t fresh_once = PTHREAD_ONCE_INIT;
static struct db_template fresh;

static void expand_fresh(void)
{
	const char *bytes = db_fresh.bytes;

	fresh.size = db_fresh.size;
	fresh.image = checked_calloc(1, fresh.size);
	for (const struct db_fresh_run *r = db_fresh.runs; r < db_fresh.runs + db_fresh.runs_n;
	     r++) {
		memcpy(fresh.image + r->offset, bytes, r->length);
		bytes += r->length;
	}
}

const unsigned char *db_fresh_image(size_t *size)
{
	pthread_once(&fresh_once, expand_fresh);
	*size = fresh.size;
	return fresh.image;
}

void db_preload(void)
{
	struct db *db;

	if (!db_memory(&db, NULL))
		db = atomic_exchange(&fresh.ready, db);
	db_close(&db);
}

void db_template_prepare(struct db_template *t)
{
	struct db *db;

	if (t ? db_clone(&db, t, NULL) : db_memory(&db, NULL))
		return;
	for (int id = 0; id < DB_S_COUNT; id++)
		db_bind(db, (enum db_stmt)id, "");
	db = atomic_exchange(t ? &t->ready : &fresh.ready, db);
	db_close(&db);
}

int db_memory(struct db **out, struct db_error *err)
{
	pthread_once(&fresh_once, expand_fresh);
	return db_clone(out, &fresh, err);
}

/* Whether the connection has a statement that is not in its table. */
static bool has_foreign_statement(struct db *db)
{
	int others = 0;

	for (sqlite3_stmt *s = NULL; (s = sqlite3_next_stmt(db->sq, s));)
		others++;
	for (int id = 0; id < DB_S_COUNT; id++)
		others -= db->stmts[id] != NULL;
	return others > 0;
}

static bool has_cookie_of(struct db *db, const struct db_template *t)
{
	enum { COOKIE = 40 }; /* offset of the schema cookie in the file's header */
	unsigned char cookie[4];

	return t->image && db->image &&
	       !db->image->pMethods->xRead(db->image, cookie, sizeof(cookie), COOKIE) &&
	       !memcmp(cookie, t->image + COOKIE, sizeof(cookie));
}

bool db_reset(struct db *db)
{
	struct db blank = { .sq = db->sq, .image = db->image, .spare = db->spare };
	struct db_query q = { .db = db, .doing = "" };
	char *drops;

	db_break(db, 0);
	db_cache_clear(db);
	for (int id = 0; id < DB_S_COUNT; id++) {
		blank.stmts[id] = db->stmts[id];
		if (sqlite3_stmt_busy(blank.stmts[id]))
			sqlite3_reset(blank.stmts[id]);
	}
	*db = blank;
	if (!sqlite3_get_autocommit(db->sq) || has_foreign_statement(db))
		return false;
	/* Dropping a table would make SQLite prepare all statements again. */
	drops = db_query_join(&q, ";",
			      "SELECT iif(type = 'table', printf('DELETE FROM temp.\"%%w\"', name),"
			      " printf('DROP %%s IF EXISTS temp.\"%%w\"', type, name)) FROM"
			      " temp.sqlite_schema WHERE sql NOT NULL"
			      " AND name <> 'rehome_replica_log' ORDER BY type = 'table'");
	db_query_run(&q, "%s", drops);
	sqlite3_free(drops);
	db->rows_before = sqlite3_total_changes64(db->sq);
	return !q.rc && !sqlite3_db_release_memory(db->sq);
}

void db_template_recycle(struct db_template *t, struct db **db)
{
	if (*db && db_reset(*db) && has_cookie_of(*db, t)) {
		(*db)->recycled = true;
		*db = atomic_exchange(&t->ready, *db);
	}
	db_close(db);
}

void db_recycle(struct db **db)
{
	db_template_recycle(&fresh, db);
}
