/* clear.h - returns a cluster to a state without faults and calls, on either backend. */
#ifndef SIM_HOST_CLEAR_H
#define SIM_HOST_CLEAR_H

#include "sim/host/host.h"

/* Ends all faults, skips boot and start times, and does not wait. External applications are thawed,
 * but not started. */
void sim_host_end_faults(struct sim_host *host);
/* Also ends the calls, and waits until the links are up and the devices are at their primary
 * CallManagers. The error says what is left. A timeout of 0 selects the default. */
int sim_host_clear_faults(struct sim_host *host, int64_t timeout_ns, struct sim_error *err);

/* Presses a key of a simulated phone or outside peer, and ignores the result. */
void sim_host_press(struct sim_host *host, const char *phone, const char *key);

#endif
