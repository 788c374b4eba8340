/* db_admin.h - `rehome admin` on an open database. */
#ifndef TESTS_LIB_DB_ADMIN_H
#define TESTS_LIB_DB_ADMIN_H

#include "common/db/db.h"

/* Runs a line such as "remove partition Internal". Returns 0, or -1 with the output in e->text. */
int db_admin(struct db *on, const char *line, struct db_error *e);
/* Fails unless the help of a printed `rehome admin` command's type lists each of its options. */
void db_admin_assert_names(const char *command);

#endif
