#include "common/db/db_replica.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/sendfile.h>
#include <unistd.h>

#include "common/db/db_mapping.h"
#include "common/db/db_private.h"
#include "common/db/db_recycle.h"
#include "common/db/db_snapshot.h"

#define GROWTH_BYTES (64 << 20) /* a mapped replica can grow by this plus its initial size */

static void fail(struct db_query *q)
{
	q->rc = db_error_set(q->err, DB_EIO, "%s: %s.", q->doing, strerror(errno));
}

static void take_image(struct db_query *q, struct db_origin *origin)
{
	sqlite3_int64 length = 0;
	unsigned char *image = q->db->image ? sqlite3_serialize(q->db->sq, "main", &length,
								SQLITE_SERIALIZE_NOCOPY)
					    : NULL;
	size_t size = (size_t)length;
	unsigned char *copy = image ? NULL : db_image(q, &size);
	ssize_t n;

	image = image ? image : copy;
	if (!image)
		return;
	n = origin->fd = memfd_create("rehome-replica", MFD_CLOEXEC);
	for (size_t done = 0; n >= 0 && done < size; done += (size_t)n)
		n = write(origin->fd, image + done, size - done);
	if (n < 0)
		fail(q);
	else
		origin->size = size;
	if (n < 0 && origin->fd >= 0)
		close(origin->fd);
	sqlite3_free(copy);
}

static void open_in_file(struct db_query *q, const struct db_origin *origin, const char *path)
{
	const int fd = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
	ssize_t n = fd;

	for (off_t done = 0; n >= 0 && (size_t)done < origin->size;)
		n = sendfile(fd, origin->fd, &done, origin->size - (size_t)done);
	if (n < 0)
		q->rc = db_error_set(q->err, DB_EIO, "Writing '%s': %s.", path, strerror(errno));
	if (fd >= 0)
		close(fd);
	if (!q->rc)
		q->rc = db_open(&q->db, path, DB_READ_WRITE, q->err);
}

void db_replica_recycle(struct db *origin, struct db **replica)
{
	struct db *db = *replica;

	if (!db || db->mapping || !db_is_small_image(db) || !db_reset(db)) {
		db_close(replica);
		return;
	}
	db->spare = origin->spare;
	origin->spare = db;
	*replica = NULL;
}

void db_replica_prepare(struct db *origin, size_t n)
{
	if (!db_is_small_image(origin))
		return;
	for (const struct db *db = origin->spare; db && n; db = db->spare)
		n--;
	for (struct db *db; n && db_copy_to_memory(&db, origin, NULL) == 0; n--)
		db_replica_recycle(origin, &db);
}

/* If the schema has changed since the spare was in use, SQLite parses it again. */
static struct db *reuse_spare(struct db *origin)
{
	struct db *db = origin->spare;
	sqlite3_int64 size;
	const unsigned char *image;

	if (!db)
		return NULL;
	origin->spare = db->spare;
	db->spare = NULL;
	db_draw_seed(db);
	image = sqlite3_serialize(origin->sq, "main", &size, SQLITE_SERIALIZE_NOCOPY);
	if (!image || !db_overwrite_image(db, image, (size_t)size))
		db_close(&db);
	return db;
}

static void open_small(struct db_query *q, struct db *origin)
{
	q->db = reuse_spare(origin);
	if (!q->db)
		q->rc = db_copy_to_memory(&q->db, origin, q->err);
}

static void open_mapped(struct db_query *q, const struct db_origin *origin)
{
	const size_t room = 2 * origin->size + GROWTH_BYTES;
	void *mapping = db_mapping_new(room);

	if (!mapping) {
		fail(q);
	} else if (!db_mapping_fill(mapping, origin->fd, origin->size)) {
		fail(q);
		db_mapping_free(mapping, room);
	} else {
		q->rc = db_open_mapping(&q->db, mapping, origin->size, room, q->err);
	}
}

void db_origin_release(struct db_origin *origin)
{
	if (origin->size)
		close(origin->fd);
	origin->size = 0;
}

static void open_replica(struct db_query *q, struct db_origin *origin, const char *path)
{
	if (!path && db_is_small_image(origin->db)) {
		open_small(q, origin->db);
		return;
	}
	if (!origin->size)
		take_image(q, origin);
	q->db = NULL;
	if (q->rc)
		return;
	if (path)
		open_in_file(q, origin, path);
	else
		open_mapped(q, origin);
}

int db_replica_new(struct db **out, struct db_origin *origin, const char *path,
		   struct db_error *err)
{
	struct db_query q = { origin->db, "Copying the database", err, 0 };

	open_replica(&q, origin, path);
	if (q.db) {
		q.db->verified.customized |= origin->db->verified.customized;
		db_watch_progress(q.db);
	}
	/* The base is kept where users' queries do not list it. Clients of listChange keep their
	 * position when the node catches up, so that log must not get IDs of its own. A
	 * temporary trigger does not change the schema cookie. */
	db_query_run(&q,
		     "INSERT INTO sqlite_sequence"
		     " SELECT 'rehomereplica', coalesce(max(id), 0) FROM rehomechange;"
		     "CREATE %s TRIGGER IF NOT EXISTS rehome_replica_log"
		     " BEFORE INSERT ON rehomeobjectchange"
		     " BEGIN SELECT RAISE(IGNORE); END",
		     path ? "" : "TEMP");
	if (q.rc)
		db_close(&q.db);
	if (q.rc && path)
		db_replica_remove(path);
	*out = q.db;
	return q.rc;
}

void db_replica_remove(const char *path)
{
	static const char *const suffixes[] = { "", "-wal", "-shm" };
	char file[PATH_MAX];

	for (size_t i = 0; i < sizeof(suffixes) / sizeof(suffixes[0]); i++) {
		snprintf(file, sizeof(file), "%s%s", path, suffixes[i]);
		unlink(file);
	}
}

int64_t db_replica_base(struct db *db)
{
	const unsigned broken = db->broken;
	sqlite3_stmt *stmt;
	int64_t base = -1;
	int rc;

	if (broken) /* a simulated lock must not make a replica pass for the shared database */
		db_break(db, 0);
	stmt = db_bind(db, DB_S_REPLICA_BASE, "");
	while (db_row(stmt, &rc))
		base = sqlite3_column_int64(stmt, 0);
	if (broken)
		db_break(db, broken);
	return base;
}

int db_replica_seal(struct db *db, struct db_error *err)
{
	struct db_query q = { db, "Discarding a copy of the database", err, 0 };

	for (int i = 0; i < 2; i++)
		db_query_run(
			&q,
			"CREATE TRIGGER rehome_replica_sealed_%d BEFORE %s"
			" BEGIN SELECT RAISE(ABORT, 'the node is catching up; try again'); END",
			i, i ? "UPDATE ON numplan" : "INSERT ON callforwarddynamic");
	return q.rc;
}

int db_forwards_written(struct db *db, int64_t *cursor, void (*each)(void *arg, const char *number),
			void *arg, struct db_error *err)
{
	sqlite3_stmt *stmt = db_bind(db, DB_S_FORWARDS_WRITTEN, "l", *cursor);
	int rc;

	while (db_row(stmt, &rc)) {
		*cursor = sqlite3_column_int64(stmt, 0);
		if (db_column_text(stmt, 1))
			each(arg, db_query_text(stmt, 1));
	}
	return rc ? db_last_error(db, "Reading the changes", err) : 0;
}

/* A change of numplan would make every CallManager read all numbers again. */
void db_write_lamp(struct db_query *q, const char *number, bool on)
{
	db_query_run(q,
		     "UPDATE numplan SET ismessagewaitingon = %Q WHERE pkid = %Q;"
		     "UPDATE rehomechange SET tablename = 'numplandynamic' WHERE id > %lld",
		     on ? "t" : "f", number, (long long)db_last_change(q->db));
}

int db_forward_copy(struct db *to, struct db *from, const char *number, struct db_error *err)
{
	struct db_query read = { from, "Reading a forward", err, 0 };
	struct db_query write = { to, "Replicating a forward", err, 0 };
	sqlite3_stmt *stmt = db_query_rows(
		&read, "SELECT pkid, cfadestination FROM callforwarddynamic WHERE fknumplan = %Q",
		number);

	while (db_query_next(&read, stmt))
		db_query_run(
			&write,
			"INSERT INTO callforwarddynamic (pkid, fknumplan, cfadestination)"
			" SELECT %Q, pkid, %Q FROM numplan WHERE pkid = %Q ON CONFLICT (fknumplan)"
			" DO UPDATE SET cfadestination = excluded.cfadestination",
			db_query_text(stmt, 0), db_column_text(stmt, 1), number);
	if (*number == '*')
		db_write_lamp(&write, number + 1, db_query_int(&read, DB_LAMP_OF, number + 1));
	if (*number == '@' || *number == '#')
		return db_login_copy(to, from, number, err);
	return read.rc ? read.rc : write.rc;
}

int db_changes_after(struct db *db, int64_t change)
{
	struct db_query q = { .db = db, .doing = "" };

	return db_query_int(&q, "SELECT count(*) FROM rehomechange WHERE id > %lld",
			    (long long)change);
}

int db_replicated_tables(struct db *db)
{
	struct db_query q = { .db = db, .doing = "" };

	return db_query_int(&q, "SELECT count(*) FROM sqlite_schema WHERE type = 'table'"
				" AND name NOT GLOB 'sqlite_*' AND name NOT GLOB 'rehome*'");
}

int64_t db_rows_written(struct db *db)
{
	return sqlite3_total_changes64(db->sq) - db->rows_before;
}

unsigned db_broken(const struct db *db)
{
	return db->broken;
}

void db_query_only(struct db *db, bool on)
{
	sqlite3_exec(db->sq, on ? "PRAGMA query_only = 1" : "PRAGMA query_only = 0", NULL, NULL,
		     NULL);
}
