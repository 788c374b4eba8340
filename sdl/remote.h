/* remote.h - what the real-time backend offers a program that acts for a client on another computer.
 * Both are files in the key directory, so only the cluster's owner can use them, and the CTI protocol
 * has no way to claim an address. Functions return 0, or -1 with an error message in why. */
#ifndef SDL_REMOTE_H
#define SDL_REMOTE_H

#include "sdl/real.h"

/* Until this process ends, CTIManagers take its new connections to come from ip. */
int sdl_real_act_for(struct sdl_real *real, uint32_t ip, char *why, size_t why_size);
/* For a CTIManager: the address that the program at ip acts for, or else ip. */
uint32_t sdl_real_true_address(const struct sdl_real *real, uint32_t ip);

/* Creates (if missing) or removes relay/USER.key in dir: a second CURVE key of that user, because the
 * secret half of the first may have been handed out. */
int sdl_real_relay_key(const char *dir, const char *user, bool wanted, char *why, size_t why_size);

#endif
