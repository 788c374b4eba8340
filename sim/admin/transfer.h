/* transfer.h - bulk import and export of the objects of a kind as CSV. Private.
 *
 * The first row names columns. An import is one transaction: all rows or none; a row that is refused is
 * named by its number. What an export wrote an import takes. Passwords are not exported. A file with
 * the headings of Bulk Administration goes to bat.h. Either way, an unknown column is an error. */
#ifndef SIM_ADMIN_TRANSFER_H
#define SIM_ADMIN_TRANSFER_H

#include "sim/admin/work.h"

/* Everything that comes through a pipe or from a terminal is taken first: w->in is a file. */
int work_import_open(struct work *w, struct db_error *e);
int work_import(struct work *w, struct db_error *e);
int work_export(struct work *w, struct db_error *e);

/* transfer_format.c. Reads w->in up to its heading, adds the rows before that to *titles, and goes
 * back to the start. Fails if a column without a heading has a value. */
int work_import_format(struct work *w, size_t *titles, bool *is_bat, struct db_error *e);
int work_import_bat(struct work *w, const char *path, struct db_error *e);

#endif
