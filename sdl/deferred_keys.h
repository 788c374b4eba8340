/* deferred_keys.h - users' keys that are created when they are first needed.
 *
 * A deferred key behaves like one that exists: connecting with it, or any function of sdl/real.h that
 * names its user, creates it first. Only sdl_real_key_each() omits it. Each key is created at most
 * once, even by concurrent processes, so a key that has been removed does not come back.
 * Functions return 0, or -1 with an error message in why. */
#ifndef SDL_DEFERRED_KEYS_H
#define SDL_DEFERRED_KEYS_H

#include <stddef.h>

/* Sets the list of users, before any other process uses the directory. Ignores invalid names. */
int sdl_real_keys_defer(const char *dir, const char *const *users, size_t n, char *why,
			size_t why_size);
/* Creates the user's key if it is still deferred. NULL creates all deferred keys. */
int sdl_real_keys_create(const char *dir, const char *user, char *why, size_t why_size);

#endif
