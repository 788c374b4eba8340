/* import.h - `rehome import`: creates or updates a database from a Bulk Administration export. */
#ifndef SIM_TOOLS_IMPORT_IMPORT_H
#define SIM_TOOLS_IMPORT_IMPORT_H

#include <jansson.h>

#include "sim/verb/command.h"

enum { IMPORT_DRY_RUN = 1, IMPORT_SKIP_INVALID = 2, IMPORT_MERGE = 4, IMPORT_REPLACE = 8 };

/* Imports in one transaction. After an error or a dry run, no file has been created or changed.
 * Returns 0, and the summary in *report unless that is NULL (json_decref); or -1 with *err. */
int import_export(const char *export, const char *database, unsigned flags, json_t **report,
		  struct sim_error *err);

int import_command(struct sim_command *command, struct sim_error *err);

#endif
