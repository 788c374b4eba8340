/* transfer_column.h - the columns of Rehome's own CSV format. Private.
 *
 * A heading names a column of the object type, or any field that `rehome admin` has an option for
 * (field.h). An export has the columns, and the fields that no column of any type stores. */
#ifndef SIM_ADMIN_TRANSFER_COLUMN_H
#define SIM_ADMIN_TRANSFER_COLUMN_H

#include "sim/admin/object.h"

#define TRANSFER_CELLS_MAX (ADMIN_COLUMNS_MAX + 4) /* in a row of an export */

struct sim_nearest;

enum transfer_role {
	TRANSFER_UNKNOWN,
	TRANSFER_COLUMN,
	TRANSFER_FIELD,
	TRANSFER_NUMBER, /* of a device's only line */
};

struct transfer_column {
	enum transfer_role role;
	int index;		 /* among the type's columns, for TRANSFER_COLUMN */
	char name[64];		 /* of a field */
	struct admin_column how; /* describes its values */
};

struct transfer_column transfer_column(const struct admin_kind *kind, const char *heading);
/* Offers the valid headings as corrections of an unknown one. */
void transfer_try_headings(const struct admin_kind *kind, struct sim_nearest *near);

/* Whether this or an earlier release wrote that heading. */
bool transfer_is_export_heading(const struct admin_kind *kind, char *const *cells, size_t n);
/* Calls `each` with the heading of an export, and then with each row. */
int transfer_each_row(struct admin *a, const struct admin_kind *kind,
		      int (*each)(void *arg, const char *const *cells, size_t n), void *arg,
		      struct db_error *err);
/* Sets *same if the field is exported, and the object with that pkid has that value in it. */
int transfer_has_value(struct admin *a, const struct admin_object *o, const char *field,
		       const char *value, bool *same, struct db_error *err);

#endif
