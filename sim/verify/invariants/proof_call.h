/* proof_call.h - one call from a simulated phone to an open line of a cluster at rest. */
#ifndef SIM_WATCH_PROOF_CALL_H
#define SIM_WATCH_PROOF_CALL_H

#include "sim/verify/invariants/watch_app_private.h"

/* Does nothing if no test application has the line in service, if a built-in application uses the
 * device, or if the configuration does not let a phone reach it. Returns false if a program ended
 * during the call, which leaves the cluster to be quiesced. */
bool proof_call(struct watch *w, const struct sim_device *device, const char *dn);

#endif
