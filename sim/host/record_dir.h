/* record_dir.h - all event logs of a run directory or a bundle. */
#ifndef SIM_HOST_RECORD_DIR_H
#define SIM_HOST_RECORD_DIR_H

#include <stdio.h>

#include "sdl/record.h"

struct sim_record_dir {
	struct sdl_record **records; /* in the order of their names; NULL for an unreadable one */
	size_t n;
};

/* Marks the files as inputs of the command (sim/base/output.h). Returns 0, or -1 with errno. */
int sim_record_dir_open(struct sim_record_dir *d, const char *path);
void sim_record_dir_close(struct sim_record_dir *d);

/* The run directory's list of the event logs that were deleted to save space. */
#define SIM_DELETED_LOG "deleted.log"
/* Whether the directory has that list. If so, and out is not NULL, prints a note there. */
bool sim_record_dir_incomplete(const char *path, FILE *out);

#endif
