/*
 * secret.h - decisions that depend on a password.
 *
 * An event log has no passwords or hashes (common/msg/secret.h), so a replay cannot check one again.
 */
#ifndef SDL_SECRET_H
#define SDL_SECRET_H

struct sdl_process;

/* Logs the outcome of a check that has used a secret, and returns it. In a replay, returns the
 * outcome that was logged. */
bool sdl_secret_outcome(struct sdl_process *self, bool outcome);

#endif
