/* recovery.h - returns a cluster to a state without faults and calls, on either backend. */
#ifndef SIM_STATE_RECOVERY_H
#define SIM_STATE_RECOVERY_H

#include "sim/host/host.h"

/* Ends all faults and calls, and waits until the links are up and the devices are at their primary
 * CallManagers. The error says what is left. A timeout of 0 selects the default. */
int sim_host_clear_faults(struct sim_host *host, int64_t timeout_ns, struct sim_error *err);

#endif
