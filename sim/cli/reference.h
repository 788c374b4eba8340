/* reference.h - `rehome reference TOPIC` prints docs/TOPIC.md with its tables regenerated.
 *
 * The page is its own template. The table below a line "<!-- table: NAME ARGUMENTS -->" is rebuilt
 * from the product's definitions. A last column titled "Meaning" is written in the page, and is carried
 * over from the old row that has the same first cell. */
#ifndef SIM_CLI_REFERENCE_H
#define SIM_CLI_REFERENCE_H

#include <stdio.h>

#include "sim/verb/command.h"

/* Marks a row without a meaning, or a table that does not exist. */
#define REFERENCE_MISSING "(undocumented)"

int sim_cmd_reference(struct sim_command *command, struct sim_error *err);
/* Returns the page with up-to-date tables; the caller frees it. */
char *reference_refresh(const char *page);

/* A table that is being written. */
struct reference_table {
	FILE *out;
	const char *arguments;
	const char *old_rows;
};

/* Writes the table with that name (reference_tables.c). */
void reference_table(struct reference_table *t, const char *name);

#endif
