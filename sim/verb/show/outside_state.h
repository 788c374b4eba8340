/* outside_state.h - outside phones and SIP ports in `rehome status` and `rehome why`.
 *
 * A binding is the SIPBinding process of a phone at one node, queried with SIM_DOOR_ABOUT.
 */
#ifndef SIM_VERB_OUTSIDE_STATE_H
#define SIM_VERB_OUTSIDE_STATE_H

#include <jansson.h>
#include <stdio.h>

#include "sim/state/door.h"

#define SIM_BINDING_TYPE "SIPBinding"

/* Prints the tables of outside phones and SIP ports, each after a blank line. doors has the processes
 * of each of the host's programs. Asks only the nodes that have a SIP port. */
void sim_outside_status(struct sim_host *host, const struct sim_door *doors, FILE *out);

/* An array with an object for each CallManager that has a SIP port: "node", "address", "state", and
 * where they apply "error", a sentence that says why the port is not open, and "stranger" and
 * "stranger_at", the source and time of the last call that matched no trunk or phone. Time passes. */
json_t *sim_sip_ports(struct sim_host *host);
/* Prints a blank line, the ports' errors and what to do. Prints nothing if there are no errors. */
void sim_sip_port_errors(const json_t *ports, FILE *out);

/* {"node", "state", "contacts": [{"number", "address", "transport", "expires"}], "agent",
 * "refused", "refused_at", "ended", "ended_at", "waiting"}. Times are in milliseconds: the host's
 * clock for *_at, and the time left for expires. Members that do not apply are left out. */
json_t *sim_binding_json(const char *node, const struct sim_door_process *binding);

#endif
