/*
 * proof.h - proves that a cluster still works after its faults.
 */
#ifndef SIM_WATCH_PROOF_H
#define SIM_WATCH_PROOF_H

#include "sim/verify/invariants/fresh.h"

/* Quiesces the cluster as rest_run() does and calls every open line: first with the servers that are
 * down, then with all of them. Then the test applications close their providers one by one, and the
 * devices that they shared are called again; with FRESH_ITEM, fresh_check() runs instead. A failure
 * breaks the watch. */
void proof_run(struct sim_host *host, struct watch *w, fresh_change *change);
/* Ends all calls, but no fault. Waits for each device that can reach a server, and then calls each
 * device, hunt pilot and route pattern. A failure breaks the watch. */
void proof_services(struct watch *w);
/* A scenario asks for that with this item of `predicted`, directly before c:rest({ prove = true }). */
#define PROOF_FAULTS_STAY "faults stay"

#endif
