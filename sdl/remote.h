/* remote.h - what the real-time backend offers a program that acts for a client on another computer.
 * Both are files in the key directory, so only the cluster's owner can use them, and the CTI protocol
 * has no way to claim an address. Functions return 0, or -1 with an error message in why. */
#ifndef SDL_REMOTE_H
#define SDL_REMOTE_H

#include <stddef.h>
#include <stdint.h>

struct sdl_real;

/* Until this process ends, CTIManagers take its new connections to come from ip. */
int sdl_real_act_for(struct sdl_real *real, uint32_t ip, char *why, size_t why_size);
/* For a CTIManager: the address that the program at ip acts for, or else ip. */
uint32_t sdl_real_true_address(const struct sdl_real *real, uint32_t ip);

/* A user's relay key is a second CURVE key, because the secret half of the first may have been handed
 * out. Its file is SDL_RELAY_KEY_FILE, formatted with the key directory and the user. */
#define SDL_RELAY_KEY_FILE "%s/relay/%s.key"
enum sdl_relay_key { SDL_RELAY_KEY_ENSURE, SDL_RELAY_KEY_REMOVE };
int sdl_real_relay_key(const char *dir, const char *user, enum sdl_relay_key action, char *why,
		       size_t why_size);

#endif
