/* trunk.h - the parts of SIP trunks that are rows of other tables. */
#ifndef SIM_ADMIN_TRUNK_H
#define SIM_ADMIN_TRUNK_H

#include "sim/admin/object.h"

/* Hooks of the object types: see struct admin_kind. */
int admin_trunk_check(struct admin *a, struct admin_object *o, struct db_error *err);
int admin_trunk_after(struct admin *a, struct admin_object *o, struct db_error *err);

#endif
