#include "common/db/db_open.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "common/base/utf8.h"
#include "common/db/db_fresh.h"
#include "common/db/db_mapping.h"

/* Not SQLITE_OPEN_MEMORY: VACUUM INTO inherits the flags, and a copy would never reach the disk. */
#define MEMORY_FLAGS (SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE)
#define SMALL_BYTES  (4 << 20)

__attribute__((constructor(101))) static void configure_sqlite(void)
{
	/* SQLite's own statistics are not used, and take a mutex for every allocation. */
	sqlite3_config(SQLITE_CONFIG_MEMSTATUS, 0);
	/* By default, each transient table, such as that of an IN list, allocates 20 pages. */
	sqlite3_config(SQLITE_CONFIG_PAGECACHE, NULL, 0, 0);
}

/* Reading a setting back: SQLite ignores a pragma that it does not know or cannot obey. */
static bool pragma_is(sqlite3 *sq, const char *sql, const char *wanted)
{
	sqlite3_stmt *stmt;
	bool equal = false;

	if (sqlite3_prepare_v2(sq, sql, -1, &stmt, NULL) == SQLITE_OK &&
	    sqlite3_step(stmt) == SQLITE_ROW) {
		const unsigned char *text = sqlite3_column_text(stmt, 0);

		equal = text && !strcmp((const char *)text, wanted);
	}
	sqlite3_finalize(stmt);
	return equal;
}

struct setting {
	const char *set;
	const char *get;
	const char *wanted;
};

/* When two connections switch to WAL at once, SQLite fails one without calling its busy handler. */
static int set_pragma(struct db *db, const char *sql)
{
	int rc, waited_ms = 0;

	db_busy_timeout(db, 0);
	while (((rc = sqlite3_exec(db->sq, sql, NULL, NULL, NULL)) & 0xff) == SQLITE_BUSY &&
	       waited_ms < DB_BUSY_MS)
		waited_ms += sqlite3_sleep(1 + (int)randombytes_uniform(10));
	db_busy_timeout(db, DB_BUSY_MS);
	return rc;
}

static int apply(struct db *db, const struct setting *settings, size_t n, const char *path,
		 struct db_error *err)
{
	for (size_t i = 0; i < n; i++) {
		int rc = set_pragma(db, settings[i].set);

		if (rc) {
			static const struct db_fact none[DB_FACTS_MAX];
			char doing[256];

			snprintf(doing, sizeof(doing), "Opening database '%.200s'", path);
			return db_explain(db, err, doing, none);
		}
		if (!pragma_is(db->sq, settings[i].get, settings[i].wanted))
			return db_error_set(err, DB_EIO,
					    "Database '%s': '%s' did not take effect; this file "
					    "system may lack locks or shared memory.",
					    path, settings[i].set);
	}
	return 0;
}

/* SQLite's own lower() knows no letters but A to Z. */
static void small_letters(sqlite3_context *context, int n, sqlite3_value **value)
{
	const char *from = (const char *)sqlite3_value_text(value[0]);
	char *text = from ? sqlite3_mprintf("%s", from) : NULL;

	(void)n;
	if (text)
		utf8_small(text);
	sqlite3_result_text(context, text, -1, sqlite3_free);
}

struct db_cluster *db_cluster(struct db *db)
{
	return &db->cluster;
}

static void real_address(sqlite3_context *context, int n, sqlite3_value **value)
{
	const int cluster = db_cluster(sqlite3_user_data(context))->number;
	const char *text = (const char *)sqlite3_value_text(value[n - 1]);

	if (cluster && text && !strncmp(text, "127.c.", 6))
		sqlite3_result_text(context, sqlite3_mprintf("127.%d%s", cluster, text + 5), -1,
				    sqlite3_free);
	else
		sqlite3_result_value(context, value[0]);
}

void db_add_functions(struct db *db)
{
	sqlite3_create_function(db->sq, "small_letters", 1, SQLITE_UTF8 | SQLITE_DETERMINISTIC,
				NULL, small_letters, NULL, NULL);
	sqlite3_create_function(db->sq, "ifx_address", 1, SQLITE_UTF8, db, real_address, NULL,
				NULL);
}

static int settings_common(struct db *db, const char *path, struct db_error *err)
{
	static const struct setting settings[] = {
		{ "PRAGMA foreign_keys = 1", "PRAGMA foreign_keys", "1" },
		{ "PRAGMA temp_store = 2", "PRAGMA temp_store", "2" },
		/* Of each program: what is read often lies in the kernel's cache of the file, once
	 * for all of them. */
		{ "PRAGMA cache_size = -1024", "PRAGMA cache_size", "-1024" },
	};

	db_add_functions(db);
	/* Informix compares case in LIKE; this pragma has no value to read back. */
	sqlite3_exec(db->sq, "PRAGMA case_sensitive_like = 1", NULL, NULL, NULL);
	return apply(db, settings, sizeof(settings) / sizeof(settings[0]), path, err);
}

static int settings_file(struct db *db, const char *path, enum db_mode mode, struct db_error *err)
{
	static const struct setting wal[] = {
		{ "PRAGMA journal_mode = wal", "PRAGMA journal_mode", "wal" },
		{ "PRAGMA synchronous = 1", "PRAGMA synchronous", "1" },
	};
	int rc = mode == DB_READ_WRITE ? apply(db, wal, 2, path, err)
				       : apply(db, wal + 1, 1, path, err);

	sqlite3_wal_hook(db->sq, db_file_on_commit, NULL);
	return rc ? rc : settings_common(db, path, err);
}

static int settings_memory(struct db *db, struct db_error *err)
{
	static const struct setting memory[] = {
		{ "PRAGMA journal_mode = memory", "PRAGMA journal_mode", "memory" },
		{ "PRAGMA synchronous = 0", "PRAGMA synchronous", "0" },
	};
	int rc = apply(db, memory, 2, "(memory)", err);

	return rc ? rc : settings_common(db, "(memory)", err);
}

void db_draw_seed(struct db *db)
{
	uint64_t seed;

	randombytes_buf(&seed, sizeof(seed));
	prng_key(&db->prng, seed, "", "pkid");
}

struct db *db_new(void)
{
	struct db *db = calloc(1, sizeof(*db));

	if (!db || sodium_init() < 0)
		abort();
	db_draw_seed(db);
	return db;
}

static int connect_file(struct db *db, const char *path, int flags, struct db_error *err)
{
	static const struct db_fact none[DB_FACTS_MAX];
	char doing[256];

	if (sqlite3_open_v2(path, &db->sq, flags | SQLITE_OPEN_NOMUTEX, NULL)) {
		snprintf(doing, sizeof(doing), "Opening database '%.200s'", path);
		return db_explain(db, err, doing, none);
	}
	sqlite3_extended_result_codes(db->sq, 1);
	return sqlite3_busy_timeout(db->sq, DB_BUSY_MS);
}

int db_build(struct db **out, const struct db_schema *schema, struct db_error *err)
{
	struct db_query q = { db_new(), "Creating the tables of a new database", err, 0 };

	q.rc = connect_file(q.db, ":memory:", MEMORY_FLAGS, err);
	if (!q.rc)
		q.rc = settings_memory(q.db, err);
	db_query_run(&q, "PRAGMA foreign_keys = 0; BEGIN; PRAGMA application_id = %d",
		     DB_APPLICATION_ID);
	for (size_t i = 0; i < schema->n; i++)
		db_apply_version(&q, &schema->versions[i]);
	db_query_run(&q, "DELETE FROM rehomechange; DELETE FROM sqlite_sequence;"
			 " COMMIT; PRAGMA foreign_keys = 1");
	if (q.rc)
		db_close(&q.db);
	*out = q.db;
	return q.rc;
}

unsigned char *db_image(struct db_query *q, size_t *size)
{
	sqlite3_int64 n = 0;
	unsigned char *image = q->rc ? NULL : sqlite3_serialize(q->db->sq, "main", &n, 0);

	*size = (size_t)n;
	/* Bytes 18 and 19 say WAL, which a database in memory cannot have. */
	if (image)
		image[18] = image[19] = 1;
	else if (!q->rc)
		q->rc = db_error_set(q->err, DB_EIO, "%s: cannot copy it into memory.", q->doing);
	return image;
}

static int open_buffer(struct db **db, unsigned char *image, size_t size, size_t room,
		       unsigned flags, struct db_error *err)
{
	int rc = connect_file(*db, ":memory:", MEMORY_FLAGS, err);

	if (rc && flags & SQLITE_DESERIALIZE_FREEONCLOSE)
		sqlite3_free(image);
	if (!rc && sqlite3_deserialize((*db)->sq, "main", image, (sqlite3_int64)size,
				       (sqlite3_int64)room, flags))
		rc = db_last_error(*db, "Cloning a database", err);
	if (!rc)
		rc = settings_memory(*db, err);
	if (rc)
		db_close(db);
	else
		sqlite3_file_control((*db)->sq, "main", SQLITE_FCNTL_FILE_POINTER,
				     (void *)&(*db)->image);
	return rc;
}

bool db_is_small_image(struct db *db)
{
	sqlite3_int64 size;

	return db->image && !db->image->pMethods->xFileSize(db->image, &size) &&
	       size <= SMALL_BYTES;
}

int db_open_image(struct db **out, unsigned char *image, size_t size, unsigned flags,
		  struct db_error *err)
{
	*out = db_new();
	return open_buffer(out, image, size, size, SQLITE_DESERIALIZE_FREEONCLOSE | flags, err);
}

int db_open_mapping(struct db **out, void *mapping, size_t size, size_t room, struct db_error *err)
{
	*out = db_new();
	(*out)->mapping = mapping;
	(*out)->mapping_size = room;
	return open_buffer(out, mapping, size, room, 0, err);
}

/* What can be said before SQLite looks at the file, in clearer words than its own. */
static int check_path(const char *path, enum db_mode mode, struct db_error *err)
{
	struct stat st;

	if (stat(path, &st)) {
		if (errno == ENOENT || errno == ENOTDIR)
			return db_error_set(err, DB_EMISSING,
					    "There is no database '%s'; `rehome admin create FILE` "
					    "creates one.",
					    path);
		return db_error_set(err, DB_EACCESS, "Database '%s': %s.", path, strerror(errno));
	}
	if (!S_ISREG(st.st_mode))
		return db_error_set(err, DB_ENOTDB, "'%s' is not a database: it is not a file.",
				    path);
	if (access(path, R_OK))
		return db_error_set(err, DB_EACCESS, "Database '%s' cannot be read: %s.", path,
				    strerror(errno));
	if (mode == DB_READ_WRITE && access(path, W_OK))
		return db_error_set(err, errno == EROFS ? DB_EREADONLY : DB_EACCESS,
				    "Database '%s' cannot be written: %s.", path, strerror(errno));
	return 0;
}

int db_check_content(struct db_query *q, const char *path, const struct db_schema *schema)
{
	int version;

	if (!q->rc)
		db_distrust(q->db->sq);
	db_query_run(q, "BEGIN");
	version = db_verify(q, path, schema);
	db_query_run(q, "COMMIT");
	return version;
}

/* To read along with writers SQLite has to write beside the file. Who may not can read what lies there alone:
 * without a log nobody writes it just now. */
int db_connect_alone(struct db *db, const char *path, struct db_error *err)
{
	char whole[PATH_MAX], uri[3 * PATH_MAX + 20];
	struct stat log;
	size_t n;

	if (!realpath(path, whole))
		return DB_EREADONLY; /* as *err says */
	snprintf(uri, sizeof(uri), "%s-wal", whole);
	if (stat(uri, &log) == 0 && log.st_size)
		return DB_EREADONLY;
	n = (size_t)sprintf(uri, "file:");
	for (const char *c = whole; *c; c++)
		n += (size_t)sprintf(uri + n, strchr("%?#", *c) ? "%%%02X" : "%c", *c);
	strcpy(uri + n, "?immutable=1");
	sqlite3_close_v2(db->sq);
	return connect_file(db, uri, SQLITE_OPEN_READONLY | SQLITE_OPEN_URI, err);
}

void db_move_to_image(struct db_query *q, unsigned char *image, size_t size, unsigned flags)
{
	const struct db_verified verified = q->db->verified;

	db_close(&q->db);
	q->rc = db_open_image(&q->db, image, size, flags, q->err);
	if (q->rc)
		return;
	q->db->verified = verified;
	db_distrust(q->db->sq);
	db_watch_progress(q->db);
}

void db_move_to_memory(struct db_query *q, unsigned flags)
{
	size_t size;
	unsigned char *image = db_image(q, &size);

	if (image)
		db_move_to_image(q, image, size, flags);
}

int db_open_file(struct db_query *q, const char *path, enum db_mode mode,
		 const struct db_schema *schema)
{
	const bool writes = mode == DB_READ_WRITE;
	int version;

	q->db = db_new();
	q->rc = check_path(path, mode, q->err);
	if (!q->rc)
		q->rc = connect_file(q->db, path,
				     writes ? SQLITE_OPEN_READWRITE : SQLITE_OPEN_READONLY, q->err);
	version = db_check_content(q, path, schema);
	if ((q->rc == DB_EREADONLY || q->rc == DB_EACCESS) && q->db->sq && !writes) {
		const int rc = db_connect_alone(q->db, path, q->err);

		q->rc = rc == DB_EREADONLY ? q->rc : rc;
		version = db_check_content(q, path, schema);
	}
	if (q->rc)
		return version;
	db_file_remember(q->db);
	q->rc = settings_file(q->db, path, mode, q->err);
	/* The first read takes the shared lock, which the exclusive one in db_file_finish needs. */
	if (q->db->file.was_rollback && db_query_int(q, "PRAGMA user_version"))
		db_file_converted(q->db);
	return version;
}

static void upgrade(struct db_query *q, const char *path, enum db_mode mode,
		    const struct db_schema *schema)
{
	if (mode == DB_READ_ONLY) {
		db_move_to_memory(q, SQLITE_DESERIALIZE_RESIZEABLE);
	} else if (mode == DB_READ_LIVE) {
		db_close(&q->db);
		db_open_file(q, path, DB_READ_WRITE, schema);
	}
	if (!q->rc)
		q->rc = db_migrate(q->db, path, schema, mode != DB_READ_ONLY, q->err);
	if (mode == DB_READ_ONLY) {
		db_move_to_memory(q, SQLITE_DESERIALIZE_READONLY);
	} else if (mode == DB_READ_LIVE && !q->rc) {
		db_close(&q->db);
		db_open_file(q, path, mode, schema);
	}
}

int db_open_schema(struct db **out, const char *path, enum db_mode mode,
		   const struct db_schema *schema, struct db_error *err)
{
	char doing[256];
	struct db_query q = { .doing = doing, .err = err };

	snprintf(doing, sizeof(doing), "Opening database '%.200s'", path);
	if (db_open_file(&q, path, mode, schema) < db_schema_latest(schema) && !q.rc)
		upgrade(&q, path, mode, schema);
	if (q.rc)
		db_close(&q.db);
	*out = q.db;
	return q.rc;
}

int db_open(struct db **out, const char *path, enum db_mode mode, struct db_error *err)
{
	return db_open_schema(out, path, mode, &db_current_schema, err);
}

void db_close(struct db **db)
{
	if (!*db)
		return;
	db_close(&(*db)->spare);
	db_file_finish(*db);
	for (int id = 0; id < DB_S_COUNT; id++)
		sqlite3_finalize((*db)->stmts[id]);
	sqlite3_close_v2((*db)->sq);
	if ((*db)->mapping)
		db_mapping_free((*db)->mapping, (*db)->mapping_size);
	db_cache_clear(*db);
	sqlite3_free((*db)->load.triggers);
	free(*db);
	*db = NULL;
}

void db_busy_timeout(struct db *db, int timeout_ms)
{
	sqlite3_busy_timeout(db->sq, timeout_ms);
}

int db_limit_pages(struct db *db, int pages, struct db_error *err)
{
	struct db_query q = { db, "The size limit was not set", err, 0 };

	db_query_int(&q, "PRAGMA max_page_count = %d", pages > 0 ? pages : 1073741823);
	return q.rc;
}

void db_break(struct db *db, unsigned how)
{
	db->broken = how;
	db_watch_progress(db);
	db_limit_pages(db, how & DB_FULL ? 1 : 0, NULL); /* no more than there are */
}

struct sqlite3 *db_sqlite(struct db *db)
{
	return db->sq;
}

/* Copies all pages into the empty file of `db`. */
static int copy_pages(struct db *db, sqlite3 *source, const char *doing, struct db_error *err)
{
	sqlite3_backup *copying;

	/* Half of one is of no use, so nothing has to last before it is whole. */
	sqlite3_exec(db->sq, "PRAGMA synchronous = 0", NULL, NULL, NULL);
	copying = sqlite3_backup_init(db->sq, "main", source, "main");
	if (copying)
		sqlite3_backup_step(copying, -1);
	/* What went wrong is the connection's last error from here on. */
	return !copying || sqlite3_backup_finish(copying) ? db_last_error(db, doing, err) : 0;
}

static int copy_memory(struct db *source, const char *path, const char *doing, struct db_error *err)
{
	struct db *db = db_new();
	int rc = sqlite3_open_v2(path, &db->sq, SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE, NULL)
			 ? db_last_error(db, doing, err)
			 : copy_pages(db, source->sq, doing, err);

	db_close(&db);
	return rc;
}

/* Creates an empty file that only its owner can read, because a database holds password hashes. SQLite
 * reports most failures better when it tries to open the path. */
static int create_private(const char *path, struct db_error *err)
{
	const int fd = open(path, O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC, 0600);

	if (fd < 0 && errno == EEXIST)
		return db_error_set(err, DB_EEXISTS,
				    "'%s' already exists; remove it or choose another path.", path);
	if (fd < 0 && (errno == ENOSPC || errno == EDQUOT))
		return db_error_set(err, DB_EFULL, "Cannot create '%s': the disk is full.", path);
	if (fd >= 0)
		close(fd);
	return 0;
}

static int copy_file(struct db *db, const char *path, const char *doing, struct db_error *err)
{
	static const struct db_fact none[DB_FACTS_MAX];
	sqlite3_stmt *stmt = NULL;
	int rc;

	rc = sqlite3_prepare_v2(db->sq, "VACUUM INTO ?1", -1, &stmt, NULL);
	if (!rc)
		rc = sqlite3_bind_text(stmt, 1, path, -1, SQLITE_STATIC);
	if (!rc)
		rc = sqlite3_step(stmt);
	if (rc != SQLITE_DONE)
		rc = db_explain(db, err, doing, none);
	else
		rc = 0;
	sqlite3_finalize(stmt);
	return rc;
}

int db_copy_to(struct db *db, const char *path, struct db_error *err)
{
	int rc = create_private(path, err);
	char doing[256];

	if (rc)
		return rc;
	snprintf(doing, sizeof(doing), "Copying the database to '%.200s'", path);
	/* VACUUM is slower, but a file's pages would leave the copy in WAL mode. */
	rc = sqlite3_get_autocommit(db->sq) &&
			     (db->image || pragma_is(db->sq, "PRAGMA journal_mode", "memory"))
		     ? copy_memory(db, path, doing, err)
		     : copy_file(db, path, doing, err);
	if (rc)
		unlink(path);
	return rc;
}

/* The source is a bare connection, because the settings of db_memory() would parse the schema. */
static int copy_fresh(struct db *db, const char *path, struct db_error *err)
{
	size_t size;
	unsigned char *image = (unsigned char *)db_fresh_image(&size);
	sqlite3 *source;
	char doing[256];
	int rc;

	if (sqlite3_open_v2(":memory:", &source, MEMORY_FLAGS, NULL) ||
	    sqlite3_deserialize(source, "main", image, (sqlite3_int64)size, (sqlite3_int64)size,
				SQLITE_DESERIALIZE_READONLY))
		abort();
	snprintf(doing, sizeof(doing), "Creating database '%.200s'", path);
	rc = copy_pages(db, source, doing, err);
	sqlite3_close(source);
	return rc;
}

int db_create(struct db **out, const char *path, struct db_error *err)
{
	struct db *db;
	int rc = create_private(path, err);

	*out = NULL;
	if (rc)
		return rc;
	db = db_new();
	rc = connect_file(db, path, SQLITE_OPEN_READWRITE, err);
	/* First the tables: else all of them would lie in the log before. */
	if (!rc)
		rc = copy_fresh(db, path, err);
	if (!rc)
		rc = settings_file(db, path, DB_READ_WRITE, err);
	if (rc)
		db_close(&db);
	if (rc)
		unlink(path);
	*out = db;
	return rc;
}
