/*
 * placeholder.h - the table rehomeplaceholder, which lists the objects that an import of a partial
 * export had to invent. Its column `kind` is an object type of `rehome admin`.
 *
 * Functions return 0, or a negative code of DB_CODES with *err.
 */
#ifndef SIM_ADMIN_PLACEHOLDER_H
#define SIM_ADMIN_PLACEHOLDER_H

#include "sim/admin/object.h"

int admin_placeholder_add(struct admin *a, const char *kind, const char *name,
			  struct db_error *err);
int admin_placeholder_drop(struct admin *a, const char *kind, const char *name,
			   struct db_error *err);
/* For an object that gets the values in `to`, or that is added or removed if `to` is NULL. A
 * placeholder becomes real when its invented setting is given. */
int admin_placeholder_update(struct admin *a, const struct admin_object *o,
			     const struct admin_object *to, struct db_error *err);

#endif
