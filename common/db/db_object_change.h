/* db_object_change: the log of changes to whole objects, such as a phone with its lines.
 *
 * db_changes_since() reports rows, and only those that programs have read. This log also identifies
 * the owner and the class of a row that has been removed. Triggers write it, so it has the changes of
 * every writer.
 */
#ifndef COMMON_DB_DB_OBJECT_CHANGE_H
#define COMMON_DB_DB_OBJECT_CHANGE_H

#include "common/db/db.h"

/* The strings are valid during the callback. */
#define DB_SUBTYPE_ROUTE_LIST 107 /* route lists share their class with hunt lists */
#define DB_SUBTYPE_MEDIA      300 /* plus the enum db_media_type */

struct db_object_change {
	int64_t id;
	const char *table, *pkid;
	char action;	/* 'a' added, 'u' updated, 'r' removed */
	bool of_member; /* an update, because a row that belongs to the object has changed */
	int subtype; /* enum db_class (+100 for MGCP), enum db_usage, or 1 for a local route group */
	/* The new values, or NULL if they have not changed. */
	const char *name, *description;
};

/* Returns the newest id, 0 if the log is empty, or a negative code. Ids begin at 1. *first is the
 * oldest that the log still has, or 0. */
int64_t db_last_object_change(struct db *db, int64_t *first, struct db_error *err);
/* The changes with ids from `first` to `last`. A change to a member of an object is reported as an
 * update of that object, unless the object no longer exists. */
int db_each_object_change(struct db *db, int64_t first, int64_t last,
			  int (*each)(void *arg, const struct db_object_change *change), void *arg,
			  struct db_error *err);

#endif
