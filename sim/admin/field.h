/*
 * field.h - the fields of a topology, as options of `rehome admin`.
 *
 * Most fields are a column under another name. The others are set after the columns, as `rehome apply`
 * sets them. A device with one line also has the fields of that line, and a line those of its number.
 */
#ifndef SIM_ADMIN_FIELD_H
#define SIM_ADMIN_FIELD_H

#include "sim/admin/object.h"

#define ADMIN_OPTION_SIZE   64
#define ADMIN_RING_SETTINGS 5 /* the highest one */

/* How users know a column or a field that is none. */
struct admin_option {
	char name
		[ADMIN_OPTION_SIZE]; /* the field's, with underscores, or else the column's without fk or tk */
	bool inverted;		     /* the field is a flag that says the opposite */
	const char *value, *help; /* only of a field that is no column */
};
struct admin_option admin_option(const struct admin_kind *kind, size_t column);
/* The same with hyphens, for a command line. */
struct admin_option admin_hyphenated(struct admin_option option);
/* The fields that are no columns, counting from 0; false after the last. */
bool admin_other_option(const struct admin_kind *kind, size_t i, struct admin_option *option);
/* The field whose name a release has given to another column, counting from 0, and that column; or NULL. */
const char *admin_clash(const struct admin_kind *kind, size_t i, size_t *column);
/* admin_column, which also knows the names of fields. */
int admin_option_column(const struct admin_kind *kind, const char *name, size_t length);

/* Sets the column or field of an option, and borrows the value. Returns whether the type has it. */
bool admin_take_option(struct admin_object *o, const char *name, size_t length, const char *value);
/* Moves the fields that a device or line does not have itself to its line or number. */
void admin_pass_fields(struct admin_object *o, struct admin_object *to);

/* Whether the fields give a phone its digest credentials. */
bool admin_is_outside(const struct admin_object *phone);
/* For admin_add and admin_change: what the columns need first, and the rest. */
int admin_prepare_fields(struct admin *a, struct admin_object *o, struct db_error *err);
int admin_store_fields(struct admin *a, struct admin_object *o, struct db_error *err);

#endif
