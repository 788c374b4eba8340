/*
 * customers.h - who is calling: a database of customers, by their numbers (APP-07).
 *
 * Any SQLite database with a table or view `customer` that has a column `number`; its other columns are what
 * an agent is shown. A file that ends in .sql is its text, and is read into memory.
 *
 * The database is asked by the signal CustomerQuery to the process type below, which is served outside the
 * program; CustomerRecord is the answer.
 */
#ifndef SIM_IVR_CUSTOMERS_H
#define SIM_IVR_CUSTOMERS_H

#include <sqlite3.h>

#include "common/db/db_untrusted.h"
#include "sdl/program.h"

enum { IVR_CUSTOMERS = 20 };

struct customers {
	sqlite3 *db;
	sqlite3_stmt *by_number;
	struct db_work work;
};

extern const struct sdl_type ivr_customers;

/* The resource hook of the IVR. settings is a struct voice_file and must outlive the resource. */
void ivr_customers_resource(struct sdl_resource *resource, const void *settings);

#endif
