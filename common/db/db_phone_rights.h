/* db_phone_rights.h - the user groups that a phone requires of its applications (GRP-10).
 *
 * Each function returns a negative code if the database cannot be read.
 */
#ifndef COMMON_DB_DB_PHONE_RIGHTS_H
#define COMMON_DB_DB_PHONE_RIGHTS_H

#include "common/db/db.h"

#define DB_PHONE_GROUPS	  (DB_GROUP_CONNECTED_XFER | DB_GROUP_ROLLOVER)
#define DB_PHONE_GROUPS_N 2

/* A group that a user lacks. */
struct db_missing_group {
	const char *group;
	char text[480]; /* "user U is not in 'G', which CUCM requires for D (MODEL) and ..." */
};

/* Visits the phones for which the user lacks a group, in order of name, with the bits of those
 * groups. If `device` is NULL, it examines the Controlled Devices, or all phones of a user that may
 * control all. An unknown user or device has none. */
typedef void db_barred_visit(void *arg, const char *phone, const char *model, unsigned groups);
int db_each_barred_phone(struct db *db, const char *userid, const char *device,
			 db_barred_visit *visit, void *arg, struct db_error *err);

/* Summarizes the same phones by group. Returns the number of groups. */
int db_missing_groups(struct db *db, const char *userid, const char *device,
		      struct db_missing_group missing[DB_PHONE_GROUPS_N], struct db_error *err);

/* Adds the user to all of DB_PHONE_GROUPS. */
int db_join_phone_groups(struct db *db, const char *userid, struct db_error *err);

#endif
