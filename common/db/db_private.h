/* db_private: the statement layer that the files of common/db share. Nobody else includes it. */
#ifndef COMMON_DB_DB_PRIVATE_H
#define COMMON_DB_DB_PRIVATE_H

#include "common/base/prng.h"
#include "common/db/db.h"
#include "common/db/db_cache.h"
#include "common/db/db_cluster.h"
#include "common/db/db_schema.h"
#include "common/db/db_statements.h"
#include "common/db/db_untrusted.h"

#include <sqlite3.h>
#include <sys/types.h>
#include <time.h>

#define DB_APPLICATION_ID  0x52656831 /* "Reh1" in the file's header */
#define DB_UPGRADE_BUSY_MS 60000      /* how long to wait for another process's upgrade */

#define DB_ENTERPRISE_NODE "00000000-1111-0000-0000-000000000000"

/* Between db_load_begin and db_load_end. */
struct db_load {
	char *triggers; /* the SQL that restores the change logs */
	bool no_undo;
	uint32_t pkid; /* the first field of the next one; 0 = random */
};

/* The result of the last successful db_verify(). */
struct db_verified {
	int version;
	uint64_t fingerprint;
	bool customized; /* the definitions differ from those of a new database */
};

/* The file of a connection from db_open(). */
struct db_file {
	dev_t device;
	ino_t inode;
	bool was_rollback;	   /* it was not in WAL mode, and may be written */
	unsigned char header[100]; /* from that time */
	bool converted;		   /* this connection has switched it to WAL mode */
	struct timespec modified;  /* just after that */
};

struct db {
	sqlite3 *sq;
	sqlite3_stmt *stmts[DB_S_COUNT]; /* prepared at first use */
	struct prng prng;		 /* of pkids */
	bool seeded;
	bool own_transaction; /* the running writer began it */
	unsigned broken;      /* see db_break */
	bool bulk;	      /* between db_begin and db_commit or db_rollback */
	void *mapping;	      /* holds the pages of a large replica in memory */
	size_t mapping_size;
	struct db_cluster cluster;
	struct db_load load;
	struct db_verified verified;
	struct db_work work;
	struct db_file file;
	sqlite3_file *image; /* of a database that was opened from an image in memory */
	struct db *spare;    /* the list of its discarded replicas; see db_replica_recycle */
	bool recycled;	     /* still has its old contents; db_clone() replaces them */
	int64_t rows_before; /* written before the connection was recycled */
	struct db_cache_entry *cache;
	unsigned cache_version;
};

/* The id of a statement whose text is built at run time; it is prepared once for each text. Consumes
 * `built`. Bind it before the next call. */
enum db_stmt db_prepare(struct db *db, sqlite3_str *built);
/* Binds one letter per argument: s text ("" and NULL become NULL), t text as it is, n the same
 * without the backslash of a leading \+, i int, l int64_t. The statement is reset first. NULL: it
 * could not be prepared (see sqlite3_errcode). */
sqlite3_stmt *db_bind(struct db *db, enum db_stmt id, const char *types, ...);
/* Binds and runs a statement without rows. 0 or an SQLite code. */
int db_exec(struct db *db, enum db_stmt id, const char *types, ...);
/* True on a row; else the statement is reset, and *rc is 0 or an SQLite code. */
bool db_row(sqlite3_stmt *stmt, int *rc);

/* Column text into an array of `size`; NULL gives "". */
void db_column(sqlite3_stmt *stmt, int column, char *out, size_t size);
/* The same for a number, in its plain spelling (see e164.h). `out` holds DB_DN bytes. */
void db_column_number(sqlite3_stmt *stmt, int column, char *out);
bool db_column_flag(sqlite3_stmt *stmt, int column);
const char *db_column_text(sqlite3_stmt *stmt, int column); /* NULL if it is empty */

/* Makes the sentence for the connection's last failure: "<doing>: <why and what to do>". Returns
 * the code. Call it before anything else runs on the connection. */
int db_explain(struct db *db, struct db_error *err, const char *doing,
	       const struct db_fact facts[DB_FACTS_MAX]);

/* A writer is all or nothing: db_write_begin ... db_write_end(rc), which keeps or undoes. */
int db_write_begin(struct db *db, struct db_error *err);
int db_write_end(struct db *db, int rc, struct db_error *err);

/* pkid of the object `name` by the lookup `id`, or DB_ENOTFOUND: "There is no <kind> '<name>'." */
int db_need(struct db *db, enum db_stmt id, const char *kind, const char *name, char pkid[DB_PKID],
	    struct db_error *err);
/* The same, but an empty or NULL name gives an empty pkid. */
int db_need_optional(struct db *db, enum db_stmt id, const char *kind, const char *name,
		     char pkid[DB_PKID], struct db_error *err);
/* DB_EINUSE with the dependents of the object in the sentence. */
int db_in_use(struct db *db, enum db_kind kind, const char *name, struct db_error *err);
/* Creates the change notification triggers that a schema version adds. 0 or an SQLite code. */
int db_make_change_triggers(struct db *db, int version);
/* Those of db_object_change.h, likewise. */
int db_make_object_triggers(struct db *db, int version);

/* Finds an end user or application user of that id. */
int db_find_user(struct db *db, const char *userid, char pkid[DB_PKID], bool *application,
		 struct db_error *err);

/* For db_forward_copy(): copies a phone's login (key @PKID) or hunt group logout (#PKID). */
int db_login_copy(struct db *to, struct db *from, const char *key, struct db_error *err);

/* Those of the device, into it. */
int db_read_dial_rules(struct db *db, struct db_device *dev);

/* ---- one-off statements --------------------------------------------------------------------- */

/* The first failure sets rc and *err; later calls do nothing. Formats are sqlite3_mprintf()'s. */
struct db_query {
	struct db *db;
	const char *doing; /* prefix of the error message */
	struct db_error *err;
	int rc; /* 0 or one of DB_CODES */
};
void db_query_run(struct db_query *q, const char *format, ...);
/* Call db_query_next() until it returns false, which finalizes the statement. */
sqlite3_stmt *db_query_rows(struct db_query *q, const char *format, ...);
bool db_query_next(struct db_query *q, sqlite3_stmt *stmt);
const char *db_query_text(sqlite3_stmt *stmt, int column); /* "" for NULL */
/* The first value of the first row, or 0. */
int db_query_int(struct db_query *q, const char *format, ...);
/* The message waiting lamp of a number, by its pkid. */
#define DB_LAMP_OF "SELECT ismessagewaitingon = 't' FROM numplan WHERE pkid = %Q"
void db_write_lamp(struct db_query *q, const char *number, bool on);
/* The first values of all rows, or NULL if there are none. Free with sqlite3_free(). */
char *db_query_join(struct db_query *q, const char *separator, const char *format, ...);

/* ---- schema versions ------------------------------------------------------------------------ */

int db_schema_latest(const struct db_schema *schema);
/* Reports the terms of db_fingerprint(): a hash of each definition and of each stock row. */
int db_each_hash(struct db *db, void (*each)(void *arg, uint64_t hash, bool row), void *arg);
/* Returns the database's version, or sets q->rc. Call it inside a transaction. */
int db_verify(struct db_query *q, const char *path, const struct db_schema *schema);
/* Call it inside a transaction, with foreign keys off. */
void db_apply_version(struct db_query *q, const struct db_version *version);
/* Upgrades to the latest version. After a failure, close the connection to roll back. */
int db_migrate(struct db *db, const char *path, const struct db_schema *schema, bool with_backup,
	       struct db_error *err);
/* The database as a self-contained file image, or NULL with q->rc. Free with sqlite3_free(). */
unsigned char *db_image(struct db_query *q, size_t *size);
/* Takes ownership of image. flags are those of sqlite3_deserialize(). */
int db_open_image(struct db **out, unsigned char *image, size_t size, unsigned flags,
		  struct db_error *err);
/* Takes ownership of a mapping of `room` bytes that begins with an image. */
int db_open_mapping(struct db **out, void *mapping, size_t size, size_t room, struct db_error *err);
/* Whether it is in memory, and not much larger than a new database. */
bool db_is_small_image(struct db *db);
/* Replaces the contents of an idle connection from db_open_image(), which must be resizable. */
bool db_overwrite_image(struct db *db, const unsigned char *image, size_t size);
/* Forgets all but the contents, the parsed schema and the statements. If this returns false, the
 * connection can only be closed. */
bool db_reset(struct db *db);
/* Gives the connection's stream of pkids a random seed. */
void db_draw_seed(struct db *db);

#endif
