/* db_login: who is logged in at a phone (Extension Mobility), and hunt group logouts.
 *
 * These functions only read and write; sim/host/login.h has the rules. A login is one change of the
 * table extensionmobilitydynamic that names the phone. From then on, db_device_by_name() and
 * db_device_info() return the profile's lines. The conventions are those of db.h.
 */
#ifndef COMMON_DB_DB_LOGIN_H
#define COMMON_DB_DB_LOGIN_H

#include "common/db/db.h"

struct db_login {
	char phone[DB_NAME], pkid[DB_PKID];
	bool enabled;			      /* allowhotelingflag */
	bool hunt_logout;		      /* it is logged out of its hunt groups */
	char user[DB_NAME], profile[DB_NAME]; /* "" = nobody is logged in */
	char last_user[DB_NAME];	      /* of the latest login, even if that has ended */
	int node;			      /* that accepted the login */
	int64_t since_s, duration_s;	      /* Unix time; 0 = no limit */
};

/* Ignores the case of the name. DB_ENOTFOUND if there is no such phone. */
int db_login_of(struct db *db, const char *phone, struct db_login *login, struct db_error *err);
/* The current logins by phone; only those of a user or a profile, unless that is NULL. */
int db_each_login(struct db *db, const char *user, const char *profile,
		  int (*each)(void *arg, const struct db_login *login), void *arg,
		  struct db_error *err);
/* The login with a time limit that ends first. DB_ENOTFOUND if there is none. */
int db_login_ending(struct db *db, struct db_login *login, struct db_error *err);
/* The end user's profile of that name or, for NULL, the default or first one. DB_ENOTFOUND if none. */
int db_login_profile(struct db *db, const char *user, const char *wanted, char profile[DB_NAME],
		     struct db_error *err);
/* The nodes of the phone's login URLs, in order. Returns how many, or a negative code. */
int db_login_nodes(struct db *db, const char *phone, uint8_t nodes[DB_NODES_MAX],
		   struct db_error *err);
/* A device profile that has the number as a line. DB_ENOTFOUND if there is none. */
int db_profile_with(struct db *db, const char *dn, const char *partition, char profile[DB_NAME],
		    struct db_error *err);
/* Like db_device_by_name(), but with the phone's own lines even while a user is logged in. */
int db_own_device(struct db *db, const char *name, struct db_device *dev, struct db_error *err);

/* Stores pkid, user, profile, node, since_s and duration_s. The user and profile must exist. */
int db_set_login(struct db *db, const struct db_login *login, struct db_error *err);
/* Logs out whoever is at the phone with that pkid and, unless it is NULL, that user everywhere. */
int db_end_logins(struct db *db, const char *pkid, const char *user, struct db_error *err);
int db_set_hunt_logout(struct db *db, const char *pkid, bool out, struct db_error *err);
int db_allow_login(struct db *db, const char *phone, struct db_error *err);

#endif
