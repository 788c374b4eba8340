/* power.h - the commands for power loss. */
#ifndef SIM_VERB_POWER_H
#define SIM_VERB_POWER_H

#include "sim/verb/verb.h"

int sim_do_power_off(struct sim_call *call);
int sim_do_clear_faults(struct sim_call *call);
/* Fails with an input error if the node is powered off or booting. */
int sim_require_power(const struct sim_call *call, const char *node);

#endif
