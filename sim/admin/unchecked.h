/*
 * unchecked.h - the table rehomeunchecked, which lists what an import could not represent.
 * docs/internals/schema.md has its kinds. A reason is a lowercase clause for users. A partition may be NULL.
 *
 * A row is renamed and deleted with its object. It is also deleted when the object gets what was
 * missing, such as a member, so add a row only after its object has been written.
 *
 * Functions return 0, or a negative code of DB_CODES with *err.
 */
#ifndef SIM_ADMIN_UNCHECKED_H
#define SIM_ADMIN_UNCHECKED_H

#include "sim/admin/object.h"

/* Replaces the reason if the row exists. */
int admin_unchecked_add(struct admin *a, const char *kind, const char *name, const char *partition,
			const char *reason, struct db_error *err);
/* A name of NULL deletes all rows of the kind. */
int admin_unchecked_drop(struct admin *a, const char *kind, const char *name, const char *partition,
			 struct db_error *err);
/* Deletes the row of an object that was just written, if the values in `o` complete it. */
int admin_unchecked_update(struct admin *a, const struct admin_object *o, struct db_error *err);

#endif
