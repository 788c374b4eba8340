/* proof_call.h - one test call, which must be offered, have media when it is answered, and end. */
#ifndef SIM_WATCH_PROOF_CALL_H
#define SIM_WATCH_PROOF_CALL_H

#include "sim/verify/invariants/watch_app_private.h"

/* Calls an open line of a cluster at rest from a simulated phone.
 * Does nothing if no test application has the line in service, if a built-in application uses the
 * device, or if the configuration does not let a phone reach it. Returns false if a program ended
 * during the call, which leaves the cluster to be quiesced. */
bool proof_call(struct watch *w, const struct sim_device *device, const char *dn);

struct proof_attempt {
	const char *caller;		 /* a phone, CTI port, gateway or trunk */
	const struct sim_device *device; /* that has the number; NULL: whichever rings answers */
	char dn[52];
};
/* Returns NULL, or how the call has failed; the parties may then still have it. */
const char *proof_try(struct watch *w, const struct proof_attempt *attempt);
/* A test application that can make and answer calls on the device's first line, or NULL. */
const struct watch_app *proof_owner(const struct watch *w, const struct sim_device *device);

#endif
