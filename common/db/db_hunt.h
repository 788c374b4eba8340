/* db_hunt: the values in the records of line groups, hunt lists and hunt pilots (HNT-01). */
#ifndef COMMON_DB_DB_HUNT_H
#define COMMON_DB_DB_HUNT_H

#include "common/db/db_record.h"

#define DB_LINE_GROUP_MAX 100 /* members */

/* typedistributealgorithm */
enum db_distribution {
	DB_TOP_DOWN = 1,
	DB_CIRCULAR,
	DB_LONGEST_IDLE,
	DB_BROADCAST,
};

/* typehuntalgorithm */
enum db_hunt_option {
	DB_HUNT_NEXT_MEMBER = 1, /* and then the next line group */
	DB_HUNT_THIS_GROUP,	 /* the next member, but not the next line group */
	DB_HUNT_NEXT_GROUP,
	DB_HUNT_STOP,
};

/* Finds a number in the notation of members. DB_ENOTFOUND if there is none. */
int db_find_number(struct db *db, const char *name, char pkid[DB_PKID], struct db_error *err);

#endif
