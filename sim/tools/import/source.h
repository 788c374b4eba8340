/* source.h - reads the files of an export from an archive, a folder or a single CSV file. Nothing is
 * extracted to disk. */
#ifndef SIM_TOOLS_IMPORT_SOURCE_H
#define SIM_TOOLS_IMPORT_SOURCE_H

#include "sim/admin/bat/bat.h"

#define IMPORT_BYTES_MAX (512u << 20) /* of all files together, uncompressed */
#define IMPORT_FILES_MAX 2000	      /* including folders */
/* Beyond the first IMPORT_RATIO_FREE bytes, the limit of uncompressed to compressed size. */
#define IMPORT_RATIO_MAX  500
#define IMPORT_RATIO_FREE (16u << 20)

/* Passes each file to bat_read. "-" is standard input. Returns 0, or a code of DB_CODES with *e; an
 * export without a file to import is an error. */
int import_read(struct bat *bat, const char *path, struct db_error *e);
/* The same for an archive or CSV file in memory. */
int import_read_memory(struct bat *bat, const char *name, const void *bytes, size_t size,
		       struct db_error *e);

#endif
