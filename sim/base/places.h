/*
 * places.h - where files of the project are: from the working directory upwards, from the programs
 * upwards, and where `make install` puts them; and what the programs were made of.
 */
#ifndef SIM_HARNESS_PLACES_H
#define SIM_HARNESS_PLACES_H

#include <stdbool.h>
#include <stddef.h>

/* Finds `name` ("docs/internals/clauses.md"); `installed` is its name below share/rehome. */
bool sim_place(char *path, size_t size, const char *name, const char *installed);
/* A path as a page in `folder` links to it; both exist. */
void sim_place_link(char *link, size_t size, const char *folder, const char *path);
/* The directory of the running program; "" when it is not known. */
void sim_place_programs(char *path, size_t size);
/* The commit of the tree in which the program lies, wherever it is run, with a + if files of it were
 * changed; the version if installed or without git. REHOME_COMMIT comes before both. */
void sim_place_commit(char *commit, size_t size);

/* Prefixes a relative name with the working directory. The file need not exist. Returns false if the
 * name is empty or the result does not fit. */
bool sim_place_absolute(char *path, size_t size, const char *name);

#endif
