/* beside.h - a second folder for relative paths, which sim_gate_read() uses while the gate is open. */
#ifndef SIM_BASE_BESIDE_H
#define SIM_BASE_BESIDE_H

#include <limits.h>

/* Borrows the folder for the calling thread; NULL = none. */
void sim_beside_set(const char *folder);
/* Returns name, unless it is relative and exists only in the folder; then stores and returns that path.
 * The folder ends with a slash, and may be NULL. */
const char *sim_beside_find(char path[PATH_MAX], const char *folder, const char *name);

#endif
