/* overload.h - injects the signal delay from which a CallManager decides on Code Yellow. */
#ifndef SIM_HOST_OVERLOAD_H
#define SIM_HOST_OVERLOAD_H

#include "sim/host/host.h"

/* A delay of 0 ends the overload. */
int sim_host_overload(struct sim_host *host, struct sim_program *callmanager, uint32_t delay_ms,
		      struct sim_error *err);

#endif
