/* Keys: the public halves are listed and shown; secrets are in files alone, and never printed. */
#include "sim/admin/key.h"

#include <stdio.h>
#include <string.h>
#include <time.h>

#include <sqlite3.h>
#include <unistd.h>

#include "common/base/shell_text.h"
#include "sdl/deferred_keys.h"
#include "sdl/real.h"
#include "sim/base/output.h"
#include "sim/host/host.h"

struct listing {
	sqlite3_stmt *stmt;
	enum sdl_key_kind kind;
};

static int insert(void *arg, const struct sdl_key *key)
{
	const struct listing *l = arg;
	time_t at = (time_t)key->made;
	char made[32] = "";
	struct tm local;

	if (localtime_r(&at, &local))
		strftime(made, sizeof(made), "%Y-%m-%d %H:%M:%S", &local);
	sqlite3_reset(l->stmt);
	sqlite3_bind_int(l->stmt, 1, l->kind == SDL_KEY_NODE);
	sqlite3_bind_text(l->stmt, 2, key->name, -1, SQLITE_TRANSIENT);
	sqlite3_bind_text(l->stmt, 3, key->public_key, -1, SQLITE_TRANSIENT);
	sqlite3_bind_text(l->stmt, 4, made, -1, SQLITE_TRANSIENT);
	return sqlite3_step(l->stmt) == SQLITE_DONE ? 0 : 1;
}

int admin_key_table(struct admin *a, struct db_error *err)
{
	sqlite3 *sq = db_sqlite(a->db);
	struct listing l = { 0 };
	int rc = sqlite3_exec(sq,
			      "CREATE TEMP TABLE IF NOT EXISTS rehomekey (pkid INTEGER PRIMARY KEY,"
			      " node INTEGER, name TEXT, publickey TEXT, made TEXT);"
			      " CREATE TEMP TABLE IF NOT EXISTS rehomekeycert (pkid, user,"
			      " fingerprint, starts, expires, status);"
			      " DELETE FROM temp.rehomekey; DELETE FROM temp.rehomekeycert",
			      NULL, NULL, NULL);

	if (!rc)
		rc = sqlite3_prepare_v2(sq,
					"INSERT INTO temp.rehomekey (node, name, publickey, made)"
					" VALUES (?1, ?2, ?3, ?4)",
					-1, &l.stmt, NULL);
	for (l.kind = SDL_KEY_USER; !rc && *a->keys && l.kind <= SDL_KEY_NODE; l.kind++)
		rc = sdl_real_key_each(a->keys, l.kind, insert, &l);
	if (rc)
		rc = db_last_error(a->db, "Listing the keys", err);
	sqlite3_finalize(l.stmt);
	return rc ? rc : admin_usercert_table(a, err);
}

int admin_userkey_create(struct admin *a, const char *user, struct db_error *err)
{
	char why[512];

	if (*a->keys && sdl_real_keys_create(a->keys, user, why, sizeof(why)))
		return db_error_set(err, DB_EIO, "Cannot create the keys: %s.", why);
	return 0;
}

int admin_key_directory(const struct admin *a, struct db_error *err)
{
	return *a->keys ? 0
			: db_error_set(err, DB_EINPUT,
				       "The cluster is not running, so specify its key directory "
				       "with --keys DIR.");
}

/* Programs look whose connections are to end. */
static int done(struct admin *a, int rc, const char *why, struct db_error *err)
{
	a->keys_changed = !rc;
	return rc ? db_error_set(err, DB_EINPUT, "Cannot update the keys: %s.", why) : 0;
}

/* ---- users --------------------------------------------------------------------------- */

int admin_key_user(struct admin *a, const char *user, char pkid[DB_PKID], struct db_error *err)
{
	int rc = admin_look(a, "SELECT pkid FROM " ADMIN_USERS " WHERE name = ?1", 1, &user, pkid,
			    DB_PKID, err);

	if (rc || *pkid)
		return rc;
	return db_error_set(err, DB_ENOTFOUND,
			    "There is no user '%s'; add the user first, or see 'rehome admin list "
			    "enduser' and 'rehome admin list applicationuser'.",
			    user);
}

static int make(struct admin *a, const char *user, const char *file, struct db_error *err)
{
	struct sim_error refused;
	char why[512];
	int rc;

	if (!file || !*file)
		return db_error_set(err, DB_EINPUT,
				    "The key of '%s' needs an output file; specify a new file with "
				    "--file and give it to the application.",
				    user);
	if (access(file, F_OK) != 0 && sim_output_prepare(file, &refused) < 0)
		return db_error_set(err, DB_EINPUT, "%.500s.", refused.text);
	rc = sdl_real_key_make(a->keys, SDL_KEY_USER, user, file, why, sizeof(why));
	return done(a, rc, why, err);
}

int admin_userkey_add(struct admin *a, struct admin_object *o, struct db_error *err)
{
	const char *user = admin_text(o, "user");
	char pkid[DB_PKID];
	struct sdl_key key;
	int rc = admin_key_directory(a, err);

	rc = rc ? rc : admin_key_user(a, user, pkid, err);
	if (rc)
		return rc;
	if (sdl_real_key_look(a->keys, SDL_KEY_USER, user, &key))
		return db_error_set(err, DB_EEXISTS,
				    "User '%s' already has a key (%.40s). 'rehome admin change "
				    "userkey %s' replaces it and revokes the old one.",
				    user, key.public_key, SHELL_ARGUMENTS(user, "--file", "FILE"));
	return make(a, user, admin_text(o, "file"), err);
}

int admin_userkey_change(struct admin *a, struct admin_object *o, struct db_error *err)
{
	int rc = admin_key_directory(a, err);

	return rc ? rc : make(a, admin_text(o, "user"), admin_text(o, "file"), err);
}

static int take_away(struct admin *a, const char *user, struct db_error *err)
{
	char why[512];
	int rc = sdl_real_key_remove(a->keys, SDL_KEY_USER, user, why, sizeof(why));

	return done(a, rc, why, err);
}

int admin_userkey_remove(struct admin *a, struct admin_object *o, struct db_error *err)
{
	int rc = admin_key_directory(a, err);

	return rc ? rc : take_away(a, admin_text(o, "user"), err);
}

int admin_userkey_forget(struct admin *a, const char *user, struct db_error *err)
{
	struct sdl_key key;

	if (!*a->keys || !sdl_real_key_look(a->keys, SDL_KEY_USER, user, &key))
		return 0;
	admin_warn(a, "the key of the former user %s has been revoked", user);
	return take_away(a, user, err);
}

/* ---- nodes --------------------------------------------------------------------------- */

static int number_of(struct admin *a, const char *node, char number[8], struct db_error *err)
{
	const char *texts[1] = { node };
	int rc = admin_key_directory(a, err);

	rc = rc ? rc
		: admin_look(
			  a,
			  "SELECT c.ctiid FROM callmanager AS c JOIN processnode AS n ON n.pkid ="
			  " c.fkprocessnode WHERE n.name = ?1",
			  1, texts, number, 8, err);
	if (rc || *number)
		return rc;
	return db_error_set(err, DB_ENOTFOUND,
			    "There is no node '%s'; 'rehome admin list node' lists them.", node);
}

int admin_nodekey_add(struct admin *a, struct admin_object *o, struct db_error *err)
{
	const char *node = admin_text(o, "node");
	char number[8], why[512];
	struct sdl_key key;
	int rc = number_of(a, node, number, err);

	if (rc)
		return rc;
	if (sdl_real_key_look(a->keys, SDL_KEY_NODE, number, &key))
		return db_error_set(
			err, DB_EEXISTS,
			"Node '%s' already has a key. To renew it, remove it and add it again.",
			node);
	rc = sdl_real_key_make(a->keys, SDL_KEY_NODE, number, NULL, why, sizeof(why));
	admin_warn(a,
		   "restart the programs of %s to use the new key; until then, clients that expect "
		   "it cannot connect. Applications with their own key directory need nodes/%s.pub",
		   node, number);
	return done(a, rc, why, err);
}

int admin_nodekey_remove(struct admin *a, struct admin_object *o, struct db_error *err)
{
	char number[8], why[512];
	int rc = number_of(a, admin_text(o, "node"), number, err);

	if (rc)
		return rc;
	rc = sdl_real_key_remove(a->keys, SDL_KEY_NODE, number, why, sizeof(why));
	return done(a, rc, why, err);
}
