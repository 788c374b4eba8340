/* user.h - users: passwords, and warnings about what they are given. */
#ifndef SIM_ADMIN_USER_H
#define SIM_ADMIN_USER_H

#include "sim/admin/object.h"

/* The first line of standard input, which may take its time, as text of that column. */
int admin_read_password(struct admin_object *o, size_t column, struct db_error *err);
int admin_user_check(struct admin *a, struct admin_object *o, struct db_error *err);
int admin_user_after(struct admin *a, struct admin_object *o, struct db_error *err);
int admin_usergroup_after(struct admin *a, struct admin_object *o, struct db_error *err);
int admin_membership_add(struct admin *a, struct admin_object *o, struct db_error *err);
int admin_membership_remove(struct admin *a, struct admin_object *o, struct db_error *err);
int admin_controlled_add(struct admin *a, struct admin_object *o, struct db_error *err);
int admin_controlled_remove(struct admin *a, struct admin_object *o, struct db_error *err);
/* Whether a secret column is a password, as opposed to the name of a key file. */
bool admin_is_password(const struct admin_column *c);

#endif
