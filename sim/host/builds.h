/* builds.h - do the programs beside this one speak as it does? Real host. */
#ifndef SIM_HARNESS_BUILDS_H
#define SIM_HARNESS_BUILDS_H

#include <stdbool.h>
#include <stddef.h>

/* Writes the names of those in `folder` whose signals are not this program's: "callmanager, phones".
 * False: none. */
bool sim_builds_differ(const char *folder, char *names, size_t size);

#endif
