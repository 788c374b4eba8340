/*
 * given_password.h - the passwords that the harness has given to an application.
 *
 * The event log has none, but the invariant checker must know whether a login had the right one.
 */
#ifndef SIM_HOST_GIVEN_PASSWORD_H
#define SIM_HOST_GIVEN_PASSWORD_H

#include <stddef.h>
#include <stdint.h>

struct sim_app;
struct sim_host;
struct sim_program;

/* Notes the application's own password, which it has from now on. */
void sim_given_own(struct sim_host *host, struct sim_app *app);
/* Moves the notes of an application to the one that replaces it. */
void sim_given_inherit(struct sim_app *app, struct sim_app *old);
/* Notes the password of a command for the running application. */
void sim_given_in_command(struct sim_host *host, const struct sim_program *program,
			  const char *password);
void sim_given_free(struct sim_app *app);

/* These return "" if there is none. `nth` counts the commands with a password, from 0. */
const char *sim_given_own_at(struct sim_host *host, uint8_t node, int64_t at_ns);
const char *sim_given_nth(struct sim_host *host, uint8_t node, uint64_t incarnation, size_t nth);

#endif
