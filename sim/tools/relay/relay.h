/*
 * relay.h - the relay process, which the harness starts (sim/host/relay.h). See docs/reference/remote.md.
 *
 * Each connection has a process of its own, so a slow or malformed client affects nobody else.
 */
#ifndef SIM_TOOLS_RELAY_RELAY_H
#define SIM_TOOLS_RELAY_RELAY_H

#include <jansson.h>

#include "sim/verb/command.h"

#define RELAY_CONNECTIONS	  128
#define RELAY_COMMAND_CONNECTIONS 64
#define RELAY_HELLO_MAX		  8192
#define RELAY_COMMAND_WORDS	  64

/* Runs a parsed command, and returns its exit status. */
typedef int relay_runner(struct sim_command *command, struct sim_error *err);

struct relay_options {
	const char *dir;     /* of the run */
	const char *address; /* for the certificate */
	bool tls_only;
	int listening, host; /* descriptors */
	/* From the start of a connection: until the hello; until the login; and until the login while a
	 * request is waiting for its response. */
	int64_t hello_ns, login_ns, pending_ns;
	int64_t lost_ns; /* for which the client's machine may leave packets unacknowledged */
	relay_runner *run;
};

/* Serves until the host closes its channel. Returns the exit status. */
int relay_serve(const struct relay_options *options);
/* The same, with the arguments of SIM_RELAY_PROGRAM. */
int relay_main(int argc, char **argv, relay_runner *run);

/* ---- request.c: what clients send ---- */

/* Returns the hello with valid "name" and "hosts" strings, or NULL with *err. */
json_t *relay_read_hello(const char *line, size_t n, struct sim_error *err);

struct relay_command {
	struct sim_command parsed;
	char *words[RELAY_COMMAND_WORDS + 2];
};
/* Parses a command line, and refuses it unless the token allows it. `report` is given `report_file`.
 * Call relay_command_free in any case. */
int relay_read_command(struct relay_command *command, const char *line, size_t n,
		       const char *report_file, struct sim_error *err);
void relay_command_free(struct relay_command *command);

#endif
