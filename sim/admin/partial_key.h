/* partial_key.h - finds the object that a row means if its file has no column for the second part
 * of the key, such as the partition of a number. */
#ifndef SIM_ADMIN_PARTIAL_KEY_H
#define SIM_ADMIN_PARTIAL_KEY_H

#include "sim/admin/object.h"

/* Whether the type's key has an optional second part. */
bool admin_has_second_key(const struct admin_kind *kind);
/* Returns 1 and that part, "" for none, if one object has the first key of o; 0 if none has it;
 * DB_EINPUT if several have it; or another code with *err. */
int admin_stored_second_key(struct admin *a, const struct admin_object *o, char second[DB_NAME],
			    struct db_error *err);

#endif
