/* bat_fixture.h - imports an export that is given as one text, into a database in memory. */
#ifndef TESTS_LIB_BAT_FIXTURE_H
#define TESTS_LIB_BAT_FIXTURE_H

#include <jansson.h>

#include "common/db/db.h"

extern struct db *bat_db;
extern json_t *bat_summary; /* of the last import that succeeded */
extern struct db_error bat_error;
extern bool bat_skips;	  /* whether imports leave out invalid rows; false after bat_set_up */
extern unsigned bat_mode; /* BAT_MERGE after bat_set_up, BAT_REPLACE, or 0 as by default */

void bat_set_up(void);
void bat_tear_down(void);

/* Each file starts with a line "#NAME". Returns 0 or a code of DB_CODES. */
int bat_try(const char *export);
/* The import must succeed, count each type that it adds, leave no broken foreign key, and change
 * nothing when it is repeated. */
void bat_import(const char *export);
/* The result of a query: | between columns, a space between rows. Valid until the next call. */
const char *bat_query(const char *sql);
/* Whether a reason in that section of the summary contains `reason` and lists `name`. */
bool bat_noted(const char *section, const char *reason, const char *name);

#endif
