/*
 * deadline.h - the default deadline of a wait.
 *
 * A deadline adds up the timers that can delay the result after the faults so far, and no others, so
 * that a check that cannot pass fails soon. It grows with later faults, so ask again before giving up.
 */
#ifndef SIM_STATE_DEADLINE_H
#define SIM_STATE_DEADLINE_H

#include "sim/host/host.h"

/* No default deadline is shorter, so a wait need not compute its own before this time has passed. */
#define SIM_DEADLINE_MIN_NS INT64_C(30000000000)

/* What a wait depends on besides the registration of its party. */
enum { SIM_DEADLINE_CALL = 1, SIM_DEADLINE_PROVIDER = 2 };

/* For a device, gateway, trunk or application. `needs` has SIM_DEADLINE_ bits. */
int64_t sim_deadline_of(struct sim_host *host, const char *party, unsigned needs);
/* For a wait that can depend on any party. */
int64_t sim_deadline_of_cluster(struct sim_host *host);

#endif
