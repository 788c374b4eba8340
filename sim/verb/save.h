/* save.h - copies of a running cluster's database.
 *
 * A copy is one consistent snapshot, whoever is writing. It gets its name only when it is complete and
 * on disk, so a crash or a full disk leaves no part of it, and leaves an old file of that name whole. */
#ifndef SIM_VERB_SAVE_H
#define SIM_VERB_SAVE_H

#include <limits.h>
#include <stdbool.h>
#include <stdio.h>

#include "sim/base/error.h"

/* Saves the cluster that has that run directory. Returns 0, or 1 if the file is the one that the
 * cluster runs on, or -1. */
int sim_save(const char *dir, const char *path, bool replace, struct sim_error *err);

/* Replaces a symbolic link with an exact copy of the connection's database. */
struct sqlite3;
int sim_save_pages(struct sqlite3 *sq, const char *link, struct sim_error *err);

/* The default folder for sim_keep: rehome in XDG_STATE_HOME or ~/.local/state. "" if there is none. */
void sim_keep_folder(char folder[PATH_MAX]);
/* Saves a copy in the folder (NULL: the default) under a new name, unless sim_save has saved the same
 * contents, and prints the reason and how to start it. If the folder cannot be written, it uses one
 * beside the run directory. No copy is ever deleted: clusters of one name can hold unrelated work. */
int sim_keep(const char *dir, const char *folder, const char *reason, FILE *out,
	     struct sim_error *err);
/* Does that for a cluster (NULL: all) whose supervisor was killed, and removes its run directory.
 * Returns how many had changes. */
int sim_keep_killed(const char *cluster, const char *folder, bool discard);

#endif
