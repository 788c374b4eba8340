/* clear.h - ends faults, on either backend. */
#ifndef SIM_HOST_CLEAR_H
#define SIM_HOST_CLEAR_H

#include "sim/host/host.h"

/* Thaws and starts programs, and ends their faults and those of phones and the database. External
 * applications are not started, and CallManagers and CTIManagers only with `servers`. */
void sim_host_revive(struct sim_host *host, bool servers);
void sim_host_repair_replicas(struct sim_host *host);
/* Ends all faults, without waiting for the recovery. */
void sim_host_end_faults(struct sim_host *host);

/* Presses a key of a simulated phone or outside peer, and ignores the result. */
void sim_host_press(struct sim_host *host, const char *phone, const char *key);

#endif
