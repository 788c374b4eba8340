/*
 * relay.h - the harness's side of the relay (docs/reference/remote.md).
 *
 * The real host opens the port and starts the relay process (sim/tools/relay), which deals with the
 * clients. For each application, that process sends the host a request with one end of a socket pair.
 * The host writes its response there, and starts a bridge on it as a spawned program.
 */
#ifndef SIM_HOST_RELAY_H
#define SIM_HOST_RELAY_H

#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>

#include "sim/base/error.h"

struct json_t;
struct sim_host;
struct sim_program;

#define SIM_RELAY_PORT	       2750
#define SIM_RELAY_APPLICATIONS 32 /* connected at one time */

/* Addresses are in host byte order. */
struct sim_relay_options {
	bool on;
	bool fixed; /* ip and port were given; otherwise it is the cluster's first address */
	uint32_t ip;
	uint16_t port;	 /* 0 = any free one */
	uint32_t listen; /* the address of --listen, which makes TLS mandatory; 0 = none */
};

/* Whether the program is the bridge of a remote application. It is down when the connection is. */
bool sim_host_remote(const struct sim_host *host, const struct sim_program *program);

/* The variables that a client of that cluster's relay needs, as an object; with a user, also the login,
 * as far as it is known. Returns NULL if the cluster has no relay. */
struct json_t *sim_relay_variables(const char *dir, const char *user);

/* ---- between the host and the relay process ---- */

/* The process is `rehome` under this name, with the arguments DIR ADDRESS TLS-ONLY. It
 * first sends {"sha256", "token"} or {"error"}, and then one packet for each application:
 * {"name", "hosts", "join", "keepalive", "address", "user"}, or {"commands": true} for no bridge. */
#define SIM_RELAY_PROGRAM "rehome-relay"
enum { SIM_RELAY_LISTENING_FD = 3, SIM_RELAY_HOST_FD = 4, SIM_RELAY_PACKET_MAX = 16384 };

/* ---- for the real host ---- */

struct sim_relay {
	int pid;
	int channel;
	char url[128]; /* the value of REHOME_RELAY; "" = there is no relay */
};

int sim_relay_start(struct sim_host *host, struct sim_error *err);
/* Handles one request from the channel. */
void sim_relay_serve(struct sim_host *host);
void sim_relay_stop(struct sim_host *host);

#endif
