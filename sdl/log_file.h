/*
 * log_file.h - text logs of bounded size, to which several processes may append.
 *
 * A log that has reached SDL_LOG_MAX bytes is renamed to PATH.1, replacing the one before. If
 * there was one, PATH.lost is created with the line SDL_LOG_LOST.
 */
#ifndef SDL_LOG_FILE_H
#define SDL_LOG_FILE_H

#include <stdbool.h>
#include <stdio.h>

#define SDL_LOG_MAX  (4 << 20)
#define SDL_LOG_LOST "(older lines were deleted when this log was rotated)\n"

/* Opens a log for appending, rotating it first if it is full. Returns -1 with errno set. */
int sdl_log_open(const char *path);
/* Call before a write. If the file behind fd is full, fd refers to a new one afterwards. */
void sdl_log_rotate(int fd, const char *path);
/* Suspends rotation until the returned descriptor is closed. Returns -1 with errno set. */
int sdl_log_hold(const char *path);
/* PATH.lost, PATH.1 and PATH as one string, which the caller frees. A missing file counts as empty;
 * on other errors, returns NULL with errno set. */
char *sdl_log_read(const char *path);
/* Whether lines have been deleted. */
bool sdl_log_has_lost(const char *path);

/* Reads PATH.1 and PATH, and continues across rotations. Set path, and zero the rest. */
struct sdl_log_reader {
	const char *path;
	FILE *file;
	char *line;
	size_t size;
};

/* The next complete line without its line feed, valid until the next call. Returns NULL with errno 0
 * if there is none yet, and with errno set on an error. */
const char *sdl_log_next(struct sdl_log_reader *reader);
void sdl_log_close(struct sdl_log_reader *reader);

#endif
