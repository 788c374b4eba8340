/* Digest users and their credentials. */
#include "common/db/db_sip.h"

#include <string.h>

#include "common/db/db_private.h"
#include "common/sip/digest.h"

int db_set_digest_password(struct db *db, const char *userid, const char *password,
			   struct db_error *err)
{
	char ha1[SIP_DIGEST_SIZE] = "";

	if (password && *password)
		sip_digest_ha1(userid, DB_DIGEST_REALM, password, ha1);
	return db_set_digest_hash(db, userid, ha1, err);
}

int db_set_digest_hash(struct db *db, const char *userid, const char *ha1, struct db_error *err)
{
	char user[DB_PKID], pkid[DB_PKID];
	int failed, rc = db_write_begin(db, err);

	if (rc)
		return rc;
	rc = db_need(db, DB_S_ENDUSER_PKID, "end user", userid, user, err);
	if (rc)
		return db_write_end(db, rc, err);
	if (*ha1) {
		db_pkid(db, pkid);
		failed = db_exec(db, DB_S_DIGEST_SET, "sss", pkid, user, ha1);
	} else {
		failed = db_exec(db, DB_S_DIGEST_REMOVE, "s", user);
	}
	if (failed)
		rc = db_last_error(db, "Setting digest credentials", err);
	return db_write_end(db, rc, err);
}

int db_set_digest_user(struct db *db, const char *device, const char *userid, struct db_error *err)
{
	char phone[DB_PKID], user[DB_PKID], pkid[DB_PKID];
	int rc = db_write_begin(db, err);

	if (rc)
		return rc;
	rc = db_need(db, DB_S_DEVICE_PKID, "device", device, phone, err);
	if (!rc)
		rc = db_need_optional(db, DB_S_ENDUSER_PKID, "end user", userid, user, err);
	db_pkid(db, pkid);
	if (!rc && (db_exec(db, DB_S_DIGEST_USER_REMOVE, "ss", phone, user) ||
		    (*user && db_exec(db, DB_S_DIGEST_USER_ADD, "sss", pkid, phone, user))))
		rc = db_last_error(db, "Setting the digest user", err);
	return db_write_end(db, rc, err);
}

static void read_phone(sqlite3_stmt *stmt, struct db_outside_phone *phone)
{
	db_column(stmt, 0, phone->device, sizeof(phone->device));
	db_column(stmt, 1, phone->user, sizeof(phone->user));
	db_column(stmt, 2, phone->ha1, sizeof(phone->ha1));
}

int db_outside_phone(struct db *db, const char *userid, struct db_outside_phone *phone,
		     struct db_error *err)
{
	sqlite3_stmt *stmt = db_bind(db, DB_S_OUTSIDE_PHONE, "t", userid);
	int rc;

	memset(phone, 0, sizeof(*phone));
	if (!db_row(stmt, &rc))
		return rc ? db_last_error(db, "Reading a digest user", err)
			  : db_error_set(err, DB_ENOTFOUND,
					 "No outside phone has the digest user '%.128s'.", userid);
	read_phone(stmt, phone);
	sqlite3_reset(stmt);
	return 0;
}

int db_each_outside_phone(struct db *db, int (*each)(void *arg, const struct db_outside_phone *p),
			  void *arg, struct db_error *err)
{
	sqlite3_stmt *stmt = db_bind(db, DB_S_OUTSIDE_PHONES, "");
	struct db_outside_phone phone;
	int rc;

	while (db_row(stmt, &rc)) {
		read_phone(stmt, &phone);
		rc = each(arg, &phone);
		if (rc) {
			sqlite3_reset(stmt);
			return rc;
		}
	}
	return rc ? db_last_error(db, "Reading the outside phones", err) : 0;
}
