/* db_name.h - device names, which ignore case.
 *
 * Triggers of version_3_devices.sql enforce the rules for new and changed names. Release 68d249a
 * had fewer rules, so a database can hold names that break them. If several devices match a name,
 * the exact match wins, and otherwise the first in byte order. */
#ifndef COMMON_DB_DB_NAME_H
#define COMMON_DB_DB_NAME_H

#include "common/db/db.h"

/* SQL for the stored spelling of a device name, or NULL. `name` is an expression such as "?1". */
#define DB_DEVICE_SPELLING(name)                                                                   \
	"coalesce((SELECT name FROM device WHERE name = " name "),"                                \
	" (SELECT min(name) FROM device WHERE name = " name " COLLATE NOCASE))"

/* Like db_device_by_name(), but ignores case. dev->name is the stored spelling. */
int db_find_device(struct db *db, const char *name, struct db_device *dev, struct db_error *err);

/* Calls write(arg, err) while the name rules that 68d249a lacked are suspended, and returns its
 * result. For loading the topologies and exports of that release. Requires a transaction. */
int db_with_released_names(struct db *db, int (*write)(void *arg, struct db_error *err), void *arg,
			   struct db_error *err);

/* The names of the devices that have this number in any partition. It uses an index. */
int db_each_device_with(struct db *db, const char *dn, int (*each)(void *arg, const char *name),
			void *arg, struct db_error *err);

#endif
