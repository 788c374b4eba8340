/* power.h - the commands for power loss, and how other commands explain it. */
#ifndef SIM_VERB_POWER_H
#define SIM_VERB_POWER_H

#include "sim/verb/verb.h"

struct sim_why;

int sim_do_power_off(struct sim_call *call);
int sim_do_clear_faults(struct sim_call *call);
/* Fails with an input error if the node is powered off or booting. */
int sim_require_power(const struct sim_call *call, const char *node);
/* Adds a sentence for each node without power, and for each service that waits for its start time.
 * With a node other than 0, only for that one. */
void sim_why_power(struct sim_why *w, uint8_t node);

#endif
