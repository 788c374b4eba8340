/*
 * proof.h - proves that a cluster still works after its faults.
 */
#ifndef SIM_WATCH_PROOF_H
#define SIM_WATCH_PROOF_H

#include "sim/verify/invariants/watch.h"

/* Quiesces the cluster as rest_run() does and calls every open line: first with the servers that are
 * down, then with all of them. Then the test applications close their providers one by one, and the
 * devices that they shared are called again. The watch must be strict; a failure breaks it. */
void proof_run(struct sim_host *host, struct watch *w);

#endif
