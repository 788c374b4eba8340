/* outside_state.h - outside phones and SIP ports in `rehome status` and `rehome why`. */
#ifndef SIM_VERB_OUTSIDE_STATE_H
#define SIM_VERB_OUTSIDE_STATE_H

#include <jansson.h>
#include <stdio.h>

#include "sim/state/explain.h"

/* Prints the tables of outside phones and SIP ports, each after a blank line. Asks again, for the
 * details, only the nodes that have a SIP port in the state. */
void sim_outside_status(struct cluster_state *s, FILE *out);

/* A state with the SIP port of each CallManager that has one. Time passes. */
struct cluster_state *sim_sip_ports(struct sim_host *host);
/* Why the port is not open, or "". */
struct state_text sim_sip_port_error(const struct cluster_state *s,
				     const struct state_process *port);
/* Prints a blank line, the ports' errors and what to do. Prints nothing if there are no errors. */
void sim_sip_port_errors(const struct cluster_state *ports, FILE *out);

/* For each node that knows the phone:
 * {"node", "state", "contacts": [{"number", "address", "transport", "expires"}], "agent",
 * "refused", "refused_at", "ended", "ended_at", "waiting"}. Times are in milliseconds: the host's
 * clock for *_at, and the time left for expires. Members that do not apply are left out. */
json_t *sim_bindings_json(const struct cluster_state *s, const char *phone);

#endif
