/*
 * record_overflow.h - the entries of an event log that its ring overwrites before they are read.
 *
 * One process, the owner, can ask for the overflow file of an event log, NAME.rec.overflow. Before the
 * writer overwrites entries that the owner has not released, it copies them there, and the owner's
 * sdl_record_next() reads them from there. The writer never waits, and writes nothing while the owner
 * keeps up. Entries are lost only if the disk is full.
 *
 * The file is sparse. Its first page has the released position, and each entry is stored at its
 * position in the event log, plus that page.
 */
#ifndef SDL_RECORD_OVERFLOW_H
#define SDL_RECORD_OVERFLOW_H

#include "sdl/record.h"

/* For the owner. `path` is that of the event log, which need not exist yet. */
void sdl_record_overflow_create(const char *path);
void sdl_record_overflow_remove(const char *path);
/* Like sdl_record_attach(), but the result also reads the overflow file. */
struct sdl_record *sdl_record_attach_owned(const char *path);
/* The owner no longer needs the entries before that cursor position. Frees their disk space. */
void sdl_record_release(struct sdl_record *r, uint64_t position);

#endif
