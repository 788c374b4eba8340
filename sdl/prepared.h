/* prepared.h - the dial plan, read once for all the CallManagers that start together.
 *
 * The harness writes Db's answers to DbNumbersReq into a file of the run directory. A database thread
 * waits until that file is complete, and passes its contents on instead of querying the database,
 * unless the database has changed since. If anything fails, the thread runs the queries itself. */
#ifndef SDL_PREPARED_H
#define SDL_PREPARED_H

#include <pthread.h>
#include <stdio.h>

#include "sdl/program.h"

struct sdl_prepared {
	const char *run_dir;
	const struct sdl_type *server; /* the worker that answers DbNumbersReq */
	FILE *file;		       /* private; NULL at first */
	pthread_t thread;	       /* private */
};

/* Locks a new file and fills it in a thread. Call it before starting the programs. */
void sdl_prepared_begin(struct sdl_prepared *prepared);
/* Waits for the thread and removes the file. Does nothing if there is none. */
void sdl_prepared_end(struct sdl_prepared *prepared);

/* Calls `each` for every page, packed. Returns false, without any call, if there is no current file. */
bool sdl_prepared_read(const char *run_dir, void *db,
		       void (*each)(void *arg, const uint8_t *page, uint32_t len), void *arg);

#endif
