/* application.h - the function of the object type `application`. */
#ifndef SIM_ADMIN_APPLICATION_H
#define SIM_ADMIN_APPLICATION_H

#include "sim/admin/object.h"

/* Stores the configuration, and checks that the application could start. */
int admin_application_after(struct admin *a, struct admin_object *o, struct db_error *err);

#endif
