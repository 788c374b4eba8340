/* bat_route.h - the parts of the BAT import that write sites, gateways and member lists, and that
 * record in rehomeunchecked what was left out. Functions return 0, or a code of DB_CODES with *e. */
#ifndef SIM_ADMIN_BAT_BAT_ROUTE_H
#define SIM_ADMIN_BAT_BAT_ROUTE_H

#include "sim/admin/bat/bat_private.h"

#define BAT_NEEDS_PLAN "it uses @, which needs a national numbering plan"

/* ---- bat_unchecked.c ----------------------------------------------------------------- */

/* Records why an object cannot be checked. A NULL reason deletes its row. Call it after saving. */
int bat_unchecked(struct bat *bat, const struct bat_draft *d, const char *reason,
		  struct db_error *e);
/* Formats a reason that quotes a name. The result lives as long as the import. */
const char *bat_reason(struct bat *bat, const char *before, const char *name, const char *after);
/* The reason if a number or hunt pilot has lost a forward, or NULL. */
const char *bat_lost_forward(const struct bat_draft *d);
/* Counts the rows of a file whose feature, if it has one, Rehome does not simulate. */
void bat_feature_rows(struct bat *bat, const char *file, size_t rows);
/* Records that such a feature was left out, or deletes its row. */
int bat_unchecked_feature(struct bat *bat, const char *name, bool left_out, struct db_error *e);
/* Whether the database may have objects that an older import blocked or emptied. */
int bat_is_older(struct bat *bat, bool *older, struct db_error *e);
int bat_finish_unchecked(struct bat *bat, struct db_error *e);

/* ---- bat_hunt.c ---------------------------------------------------------------------- */

struct bat_member {
	struct bat_place at;
	const char *given;
	const char *name;      /* the stored name, or NULL to leave the member out */
	const char *unchecked; /* why the list cannot be checked, or NULL */
};
typedef int bat_find_member(struct bat *bat, struct bat_member *m, struct db_error *e);

/* Saves the object of a row. `column` gets the numbered columns that start at `first`, sorted by
 * their selection order. `unchecked` is a reason that is already known, or NULL. */
int bat_save_list(struct bat *bat, struct bat_draft *d, const char *column, struct bat_place first,
		  bat_find_member *find, const char *unchecked, struct db_error *e);

/* ---- bat_site.c ---------------------------------------------------------------------- */

/* Locations and SRST references. Must precede the pools. */
int bat_write_sites(struct bat *bat, struct db_error *e);
/* Local route groups and each pool's choice. Must follow the route groups. */
int bat_write_local_groups(struct bat *bat, struct db_error *e);
int bat_write_voice_mail_pilots(struct bat *bat, struct db_error *e);

/* ---- bat_gateway.c ------------------------------------------------------------------- */

int bat_write_gateways(struct bat *bat, struct db_error *e);
/* A row of gateway.csv, or a trunk that does not use SIP. */
int bat_write_gateway(struct bat *bat, struct bat_row *row, struct db_error *e);
/* Sets the significant digits of a trunk or gateway. */
void bat_set_digits(struct bat_draft *d, const char *column, const struct bat_row *row);

/* ---- bat_number.c -------------------------------------------------------------------- */

/* Records the numbers that cannot be checked. Must follow the devices. */
int bat_check_numbers(struct bat *bat, struct db_error *e);
/* Whether the export has the number, "1000/Internal", only on devices that are not imported. */
bool bat_lacks_device(struct bat *bat, const char *name);

#endif
