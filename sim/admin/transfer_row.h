/* transfer_row.h - writes one row of Rehome's own CSV format. Private. */
#ifndef SIM_ADMIN_TRANSFER_ROW_H
#define SIM_ADMIN_TRANSFER_ROW_H

#include "sim/admin/transfer_column.h"

struct transfer_row {
	const struct admin_kind *kind;
	const struct transfer_column *columns;
	char *const *cells;
	size_t n;
};

/* Sets the columns of *o that have a value, and checks its key. */
int transfer_take_row(const struct transfer_row *row, struct admin_object *o, struct db_error *e);
/* Changes only what the row has a column for. Returns as admin_update does. */
int transfer_update(struct admin *a, const struct transfer_row *row, const struct admin_object *o,
		    struct db_error *e);
int transfer_add(struct admin *a, const struct transfer_row *row, struct admin_object *o,
		 struct db_error *e);

#endif
