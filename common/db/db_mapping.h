/* db_mapping: the memory that holds a large replica. The web page has its own in sim/browser/memory.c. */
#ifndef COMMON_DB_DB_MAPPING_H
#define COMMON_DB_DB_MAPPING_H

#include <stdbool.h>
#include <stddef.h>

/* Reserves `room` bytes, which take memory only when they are used. Returns NULL with errno. */
void *db_mapping_new(size_t room);
/* Makes the first `size` bytes a private copy of the file. Returns false with errno. */
bool db_mapping_fill(void *mapping, int fd, size_t size);
void db_mapping_free(void *mapping, size_t room);

#endif
