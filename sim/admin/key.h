/* key.h - the keys of users and nodes, as files of a directory (sdl/real.h): what the database does not
 * have. */
#ifndef SIM_ADMIN_KEY_H
#define SIM_ADMIN_KEY_H

#include "sim/admin/object.h"

/* The keys that there are, as a table of this connection: temp.rehomekey. a->keys is the directory. */
int admin_key_table(struct admin *a, struct db_error *err);
/* Creates the user's deferred key, or all of them for NULL, so that admin_key_table finds it. */
int admin_userkey_create(struct admin *a, const char *user, struct db_error *err);
/* Refuses when nobody has said where they are. */
int admin_key_directory(const struct admin *a, struct db_error *err);
/* Finds a user of either type; DB_ENOTFOUND. */
int admin_key_user(struct admin *a, const char *user, char pkid[DB_PKID], struct db_error *err);
int admin_userkey_add(struct admin *a, struct admin_object *o, struct db_error *err);
int admin_userkey_change(struct admin *a, struct admin_object *o, struct db_error *err);
int admin_userkey_remove(struct admin *a, struct admin_object *o, struct db_error *err);
/* A user who is new has no key: one that a former user of that name had counts no longer. */
int admin_userkey_forget(struct admin *a, const char *user, struct db_error *err);
int admin_nodekey_add(struct admin *a, struct admin_object *o, struct db_error *err);
int admin_nodekey_remove(struct admin *a, struct admin_object *o, struct db_error *err);

/* usercert.c. This file in the key directory maps the fingerprint of each issued certificate to its user,
 * that user's pkid, starts, expires and state: "current", "revoked" or "replaced". */
#define ADMIN_ISSUED_FILE "/issued.json"
#define ADMIN_USERS                                                                                \
	"(SELECT pkid, userid name FROM enduser UNION ALL SELECT pkid, name FROM applicationuser)"
/* For admin_key_table: fills temp.rehomekeycert with the current ones. */
int admin_usercert_table(struct admin *a, struct db_error *err);
int admin_usercert_issue(struct admin *a, struct admin_object *o, struct db_error *err);
int admin_usercert_revoke(struct admin *a, struct admin_object *o, struct db_error *err);
/* Adds a time such as "30d" or "-1h" to *at. False if it is none, or too long. */
bool admin_usercert_time(const char *text, int64_t *at);

#endif
