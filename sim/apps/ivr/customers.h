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

#include "sdl/program.h"

enum { IVR_CUSTOMERS = 20 };

extern const struct sdl_type ivr_customers;

/* file: a name below sim/applications, or a path; borrowed. */
void ivr_customers_resource(struct sdl_resource *resource, const char *file);

#endif
