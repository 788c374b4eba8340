/*
 * allow.h - which trunk destinations a cluster with --listen does not contact, and how to allow them.
 *
 * The CallManagers enforce the list (sdl/socket.h). Without --listen, no command can allow a
 * destination, so none counts as blocked here.
 */
#ifndef SIM_VERB_ALLOW_H
#define SIM_VERB_ALLOW_H

#include <stdio.h>

#include "sim/host/host.h"

/* A blocked destination, with the command that allows it. */
struct sim_blocked {
	const char *trunk;
	const char *address;
	const char *command;
};

typedef void sim_blocked_fn(void *arg, const struct sim_blocked *blocked);

/* Visits the blocked destinations of a trunk, or of all if that is NULL, and returns their number.
 * Of the options, it reads topology, listen, allowed and dir. */
size_t sim_blocked_each(const struct sim_host_options *cluster, const char *trunk,
			sim_blocked_fn *each, void *arg);
/* Prints an empty line and the first few, or nothing if there are none. */
void sim_blocked_print(const struct sim_host_options *cluster, FILE *out);

#endif
