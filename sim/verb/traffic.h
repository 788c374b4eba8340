/* traffic.h - the command that starts callers and agents, and shows their ledger. */
#ifndef SIM_VERB_TRAFFIC_H
#define SIM_VERB_TRAFFIC_H

#include "sim/traffic/traffic.h"
#include "sim/verb/verb.h"

int sim_do_traffic(struct sim_call *call);
/* Only starts one, from the arguments of that command. NULL with *call->err. */
struct traffic *sim_traffic_start(const struct sim_call *call);

/* traffic_callers.c: the names of those who can call the number, as a new array that may be empty.
 * It is one gateway if there is one, and otherwise the phones that have no other role. */
json_t *sim_traffic_callers(struct sim_host *host, const char *to, const json_t *agents);

#endif
