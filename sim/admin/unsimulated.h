/* unsimulated.h - warnings about settings that are stored, but have no effect on the cluster. */
#ifndef SIM_ADMIN_UNSIMULATED_H
#define SIM_ADMIN_UNSIMULATED_H

#include "sim/admin/object.h"

/* Is part of each such warning, and of the help of a column with ADMIN_UNSIMULATED. */
#define NOT_SIMULATED "stored, but not simulated"

/* Warns about what has just been written to an object. Returns 0, or a code with *err. */
int admin_warn_unsimulated(struct admin *a, const struct admin_object *o, struct db_error *err);

#endif
