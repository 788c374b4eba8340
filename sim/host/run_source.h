/* run_source.h - the file from which a cluster made its database. Once that file is lost, the run
 * directory has the last copy of the configuration. */
#ifndef SIM_HOST_RUN_SOURCE_H
#define SIM_HOST_RUN_SOURCE_H

/* Notes the absolute path in the run directory, if it is that of a regular file. */
void sim_run_source_note(const char *dir, const char *path, bool is_database);
/* Whether the file is gone or empty, or is a database that has been replaced. To replace a topology
 * is no loss, because that is how it is edited. */
bool sim_run_source_is_lost(const char *dir);

#endif
