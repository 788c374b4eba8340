/* listen.h - what `rehome up --listen` checks before a cluster becomes reachable from other machines. */
#ifndef SIM_VERB_LISTEN_H
#define SIM_VERB_LISTEN_H

#include <stdio.h>

#include "common/base/public_address.h"
#include "sim/topology/topology.h"

struct db;
struct sim_command;
struct sim_relay_options;

/* The addresses belong to this machine, and the nodes' SIP ports there are free. */
int sim_listen_check_addresses(const struct public_addresses *listen,
			       const struct sim_topology *topology, struct sim_error *err);
/* Reads --relay, --relay-at and --listen. Either of the first two turns the relay on. */
int sim_listen_read_relay(const struct sim_command *command, struct sim_relay_options *relay,
			  struct sim_error *err);
/* Nobody in the database has a default password (common/sip/default_password.h). */
int sim_listen_check_passwords(struct db *db, const char *verb, bool from_topology,
			       struct sim_error *err);
/* Replaces the default passwords of a topology with random ones, and writes a line for each to out. */
void sim_listen_replace_passwords(struct sim_topology *topology, FILE *out);
/* One line for each node with its SIP and HTTPS ports, and one for RTP. */
void sim_listen_print(const struct public_addresses *listen, const struct sim_topology *topology,
		      FILE *out);

#endif
