/* Users: end users and application users through one interface, and their passwords. */
#include "common/base/param.h"
#include "common/db/db_private.h"

#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static const struct {
	unsigned bit;
	const char *name;
} group_names[] = {
	{ DB_GROUP_CTI_ENABLED, "Standard CTI Enabled" },
	{ DB_GROUP_CONTROL_ALL, "Standard CTI Allow Control of All Devices" },
	{ DB_GROUP_PARK_MONITORING, "Standard CTI Allow Call Park Monitoring" },
	{ DB_GROUP_CALLING_NUMBER, "Standard CTI Allow Calling Number Modification" },
	{ DB_GROUP_SRTP_KEYS, "Standard CTI Allow Reception of SRTP Key Material" },
	{ DB_GROUP_SECURE_CONNECTION, "Standard CTI Secure Connection" },
	{ DB_GROUP_CONNECTED_XFER,
	  "Standard CTI Allow Control of Phones supporting Connected Xfer and conf" },
	{ DB_GROUP_ROLLOVER, "Standard CTI Allow Control of Phones supporting Rollover Mode" },
};
#define GROUP_NAMES (sizeof(group_names) / sizeof(group_names[0]))

const char *db_group_name(unsigned group)
{
	for (size_t i = 0; i < GROUP_NAMES; i++)
		if (group_names[i].bit == group)
			return group_names[i].name;
	return NULL;
}

static unsigned group_bit(const char *name)
{
	for (size_t i = 0; name && i < GROUP_NAMES; i++)
		if (!strcmp(group_names[i].name, name))
			return group_names[i].bit;
	return 0;
}

int db_find_user(struct db *db, const char *userid, char pkid[DB_PKID], bool *application,
		 struct db_error *err)
{
	int rc = db_need(db, DB_S_ENDUSER_PKID, "user", userid, pkid, err);

	*application = false;
	if (rc == DB_ENOTFOUND) {
		*application = true;
		rc = db_need(db, DB_S_APPUSER_PKID, "user", userid, pkid, err);
	}
	return rc;
}

static int read_groups(struct db *db, struct db_user *user)
{
	sqlite3_stmt *stmt = db_bind(
		db, user->application ? DB_S_GROUPS_APPUSER : DB_S_GROUPS_ENDUSER, "s", user->pkid);
	int rc;

	while (db_row(stmt, &rc))
		user->groups |= group_bit((const char *)sqlite3_column_text(stmt, 0)) |
				group_bit((const char *)sqlite3_column_text(stmt, 1));
	return rc;
}

int db_user_by_id(struct db *db, const char *userid, struct db_user *user, struct db_error *err)
{
	static const struct db_fact none[DB_FACTS_MAX];
	struct db_cached *c = db_cached(db, __func__, userid);
	int rc = 0;

	if (c && c->complete) {
		*user = *(struct db_user *)c->parts[0];
		return 0;
	}
	memset(user, 0, sizeof(*user));
	snprintf(user->userid, sizeof(user->userid), "%s", userid);
	for (int application = 0; application < 2 && !rc; application++) {
		sqlite3_stmt *stmt = db_bind(
			db, application ? DB_S_USER_APPUSER : DB_S_USER_ENDUSER, "t", userid);

		if (!db_row(stmt, &rc))
			continue;
		db_column(stmt, 0, user->pkid, sizeof(user->pkid));
		db_column(stmt, 1, user->secret, sizeof(user->secret));
		sqlite3_reset(stmt);
		user->application = application;
		rc = read_groups(db, user);
		if (!rc && c) {
			db_cached_add(c, db_cache_copy(user, sizeof(*user)));
			c->complete = true;
		}
		if (!rc)
			return 0;
	}
	return rc ? db_explain(db, err, "Reading a user", none)
		  : db_error_set(err, DB_ENOTFOUND, "There is no user '%s'.", userid);
}

int db_user_has_role(struct db *db, const struct db_user *user, const char *role,
		     struct db_error *err)
{
	static const struct db_fact none[DB_FACTS_MAX];
	sqlite3_stmt *stmt = db_bind(db, DB_S_USER_ROLE, "tt", user->pkid, role);
	int rc = 0;

	if (!db_row(stmt, &rc))
		return rc ? db_explain(db, err, "Reading a user's roles", none) : 0;
	sqlite3_reset(stmt);
	return 1;
}

bool db_password_matches(const struct db_user *user, const char *password)
{
	return user->secret[0] &&
	       crypto_pwhash_str_verify(user->secret, password, strlen(password)) == 0;
}

bool db_directory_unreachable(const struct db *db, const struct db_user *user)
{
	return db->cluster.directory_skipped == DB_DIRECTORY_LOST && !user->application;
}

void db_session_password(struct db *db, const struct db_user *user, char text[DB_SESSION_PASSWORD])
{
	unsigned char hash[(DB_SESSION_PASSWORD - 1) / 2];

	crypto_generichash(hash, sizeof(hash), (const unsigned char *)user->secret,
			   strlen(user->secret), (const unsigned char *)db->cluster.key,
			   sizeof(db->cluster.key));
	sodium_bin2hex(text, DB_SESSION_PASSWORD, hash, *user->secret ? sizeof(hash) : 0);
}

bool db_session_password_matches(struct db *db, const struct db_user *user, const char *password)
{
	char right[DB_SESSION_PASSWORD];

	db_session_password(db, user, right);
	return *right && strlen(password) == strlen(right) &&
	       sodium_memcmp(password, right, strlen(right)) == 0;
}

/* What a real user's password costs is two enterprise parameters. */
static int take_parameter(void *arg, const struct db_parameter *p)
{
	struct param_set *params = arg;
	enum param_id id = p->service == DB_SERVICE_ENTERPRISE
				   ? param_by_name(param_service_name(PARAM_ENTERPRISE), p->name)
				   : PARAM_IDS;
	char unread[200];

	if (id == PARAM_PASSWORD_HASH_OPERATIONS || id == PARAM_PASSWORD_HASH_MEMORY_KIB)
		param_set_parse(params, id, p->value, unread, sizeof(unread));
	return 0;
}

static void read_cost(struct db *db, unsigned long long *passes, size_t *memory)
{
	struct param_set *params = malloc(sizeof(*params));
	struct db_error unread;

	if (!params)
		abort();
	param_set_defaults(params);
	db_each_parameter(db, take_parameter, params, &unread);
	*passes = (unsigned long long)param_value(params, PARAM_PASSWORD_HASH_OPERATIONS);
	*memory = (size_t)param_value(params, PARAM_PASSWORD_HASH_MEMORY_KIB) * 1024;
	free(params);
}

/* crypto_pwhash_str's format with a salt of the connection's stream, so that a seeded database is
 * the same in each run. */
static int hash_password(struct db *db, const char *password, enum db_cost cost,
			 char secret[DB_SECRET])
{
	unsigned long long passes = 1;
	size_t memory = 8192;
	unsigned char salt[crypto_pwhash_argon2id_SALTBYTES], hash[32];
	char salt64[24], hash64[45], pkid[DB_PKID];

	if (cost == DB_COST_STRONG)
		read_cost(db, &passes, &memory);
	db_pkid(db, pkid);
	if (db->seeded)
		crypto_generichash(salt, sizeof(salt), (const unsigned char *)pkid, DB_PKID - 1,
				   NULL, 0);
	else
		randombytes_buf(salt, sizeof(salt));
	if (crypto_pwhash_argon2id(hash, sizeof(hash), password, strlen(password), salt, passes,
				   memory, crypto_pwhash_argon2id_ALG_ARGON2ID13))
		return -1;
	sodium_bin2base64(salt64, sizeof(salt64), salt, sizeof(salt),
			  sodium_base64_VARIANT_ORIGINAL_NO_PADDING);
	sodium_bin2base64(hash64, sizeof(hash64), hash, sizeof(hash),
			  sodium_base64_VARIANT_ORIGINAL_NO_PADDING);
	snprintf(secret, DB_SECRET, "$argon2id$v=19$m=%u,t=%u,p=1$%s$%s", (unsigned)(memory / 1024),
		 (unsigned)passes, salt64, hash64);
	return 0;
}

static int store_password(struct db *db, const char *user_pkid, bool application,
			  const char *password, enum db_cost cost)
{
	char pkid[DB_PKID], secret[DB_SECRET];

	if (hash_password(db, password, cost, secret))
		return SQLITE_NOMEM;
	db_pkid(db, pkid);
	return db_exec(db, DB_S_CREDENTIAL_SET, "ssss", pkid, application ? NULL : user_pkid,
		       application ? user_pkid : NULL, secret);
}

static int user_failed(struct db *db, struct db_error *err, const char *what, const char *userid,
		       const char *device)
{
	const struct db_fact facts[DB_FACTS_MAX] = { { "user", userid }, { "device", device } };
	char doing[200];

	snprintf(doing, sizeof(doing), "%s '%.100s'", what, userid);
	return db_explain(db, err, doing, facts);
}

static int check_user(const struct db_user_spec *spec, struct db_error *err)
{
	if (!spec->userid || !*spec->userid || strlen(spec->userid) >= DB_NAME)
		return db_error_set(err, DB_EINPUT, "A user needs a name of 1 to %d bytes.",
				    DB_NAME - 1);
	if (!spec->no_login && (!spec->password || !*spec->password))
		return db_error_set(err, DB_EINPUT, "User '%s' needs a password.", spec->userid);
	return 0;
}

int db_add_user(struct db *db, const struct db_user_spec *spec, struct db_error *err)
{
	char pkid[DB_PKID];
	int rc = check_user(spec, err);

	if (!rc)
		rc = db_write_begin(db, err);
	if (rc)
		return rc;
	db_pkid(db, pkid);
	if (spec->application)
		rc = db_exec(db, DB_S_APPUSER_ADD, "ss", pkid, spec->userid);
	else
		rc = db_exec(db, DB_S_ENDUSER_ADD, "ssss", pkid, spec->userid,
			     spec->last_name ? spec->last_name : spec->userid, spec->display_name);
	if (!rc && !spec->no_login)
		rc = store_password(db, pkid, spec->application, spec->password, spec->cost);
	if (rc)
		rc = user_failed(db, err, "Adding user", spec->userid, NULL);
	return db_write_end(db, rc, err);
}

int db_set_password(struct db *db, const char *userid, const char *password, enum db_cost cost,
		    struct db_error *err)
{
	const struct db_user_spec spec = { .userid = userid, .password = password };
	char pkid[DB_PKID];
	bool application;
	int rc = check_user(&spec, err);

	if (!rc)
		rc = db_write_begin(db, err);
	if (rc)
		return rc;
	rc = db_find_user(db, userid, pkid, &application, err);
	if (!rc && store_password(db, pkid, application, password, cost))
		rc = user_failed(db, err, "Setting the password of user", userid, NULL);
	return db_write_end(db, rc, err);
}

bool db_is_password_hash(const char *text)
{
	const char *memory = strstr(text, "$m="), *passes = strstr(text, ",t=");

	return strlen(text) < DB_SECRET && memory && passes &&
	       crypto_pwhash_str_needs_rehash(text, 1, 8192) >= 0 &&
	       strtoll(memory + 3, NULL, 10) <= param_def(PARAM_PASSWORD_HASH_MEMORY_KIB)->max &&
	       strtoll(passes + 3, NULL, 10) <= param_def(PARAM_PASSWORD_HASH_OPERATIONS)->max;
}

int db_set_password_hash(struct db *db, const char *userid, const char *hash, struct db_error *err)
{
	char user[DB_PKID], pkid[DB_PKID];
	bool application;
	int rc = db_write_begin(db, err);

	if (rc)
		return rc;
	rc = db_find_user(db, userid, user, &application, err);
	db_pkid(db, pkid);
	if (!rc && (hash ? db_exec(db, DB_S_CREDENTIAL_SET, "ssss", pkid, application ? NULL : user,
				   application ? user : NULL, hash)
			 : db_exec(db, DB_S_CREDENTIAL_REMOVE, "s", user)))
		rc = user_failed(db, err, "Setting the password of user", userid, NULL);
	return db_write_end(db, rc, err);
}

/* What a user is tied to, or not any more: a user group, a device. */
struct tie {
	const char *kind;
	enum db_stmt lookup;
	enum db_stmt enduser, appuser;
	bool adds; /* a row, which needs a pkid */
	const char *doing;
};

enum { JOIN, LEAVE, ASSOCIATE, DISSOCIATE };
static const struct tie ties[] = {
	[JOIN] = { "user group", DB_S_USERGROUP_PKID, DB_S_ENDUSER_JOIN, DB_S_APPUSER_JOIN, true,
		   "Adding to a user group: user" },
	[LEAVE] = { "user group", DB_S_USERGROUP_PKID, DB_S_ENDUSER_LEAVE, DB_S_APPUSER_LEAVE,
		    false, "Taking out of a user group: user" },
	[ASSOCIATE] = { "device", DB_S_DEVICE_PKID, DB_S_ENDUSER_ASSOCIATE, DB_S_APPUSER_ASSOCIATE,
			true, "Associating a device with user" },
	[DISSOCIATE] = { "device", DB_S_DEVICE_PKID, DB_S_ENDUSER_DISSOCIATE,
			 DB_S_APPUSER_DISSOCIATE, false, "Taking a device from user" },
};

static int change_tie(struct db *db, const struct tie *tie, const char *userid, const char *to,
		      struct db_error *err)
{
	char user[DB_PKID], other[DB_PKID], pkid[DB_PKID];
	enum db_stmt change;
	bool application;
	int rc = db_write_begin(db, err);

	if (rc)
		return rc;
	rc = db_find_user(db, userid, user, &application, err);
	if (!rc)
		rc = db_need(db, tie->lookup, tie->kind, to, other, err);
	if (rc)
		return db_write_end(db, rc, err);
	change = application ? tie->appuser : tie->enduser;
	if (tie->adds) {
		db_pkid(db, pkid);
		rc = db_exec(db, change, "sss", pkid, user, other);
	} else {
		rc = db_exec(db, change, "ss", user, other);
	}
	if (rc)
		rc = user_failed(db, err, tie->doing, userid,
				 tie->lookup == DB_S_DEVICE_PKID ? to : NULL);
	return db_write_end(db, rc, err);
}

int db_join_group(struct db *db, const char *userid, const char *group, struct db_error *err)
{
	return change_tie(db, &ties[JOIN], userid, group, err);
}

int db_leave_group(struct db *db, const char *userid, const char *group, struct db_error *err)
{
	return change_tie(db, &ties[LEAVE], userid, group, err);
}

int db_associate(struct db *db, const char *userid, const char *device, struct db_error *err)
{
	return change_tie(db, &ties[ASSOCIATE], userid, device, err);
}

int db_dissociate(struct db *db, const char *userid, const char *device, struct db_error *err)
{
	return change_tie(db, &ties[DISSOCIATE], userid, device, err);
}
