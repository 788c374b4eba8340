/*
 * document.h - the user's database file that a cluster runs on.
 *
 * A thread moves each change from SQLite's log into the file, so that a copy of the file alone is
 * complete. If the file or its log is moved, replaced or deleted, the thread turns cluster.db from a
 * link into a copy, and the programs follow (see db_is_replaced).
 */
#ifndef SIM_VERB_DOCUMENT_H
#define SIM_VERB_DOCUMENT_H

#include "common/db/db.h"
#include "sim/base/error.h"

struct sim_document;

/* Locks the file against other clusters, links it into the run directory and opens it as *db. Borrows
 * both paths. Also after a failure, call sim_document_close. */
int sim_document_open(struct sim_document **document, const char *dir, const char *file,
		      struct db **db, struct sim_error *err);
/* Does the thread's work now. Returns 0 while the file is in place, 1 once the cluster runs on a copy,
 * and -1 if the copy could not be made. */
int sim_document_update(struct sim_document *document, struct sim_error *err);
/* Also closes *db, which must be the last connection. */
void sim_document_close(struct sim_document **document, struct db **db);

#endif
