/* fresh.h - FRESH: a node that is restarted arrives at the state that it had before.
 *
 * A restarted server builds its state from the database and its peers. If the result differs, it has
 * missed a change or kept something of an earlier failure, even if all nodes had the same.
 */
#ifndef SIM_WATCH_FRESH_H
#define SIM_WATCH_FRESH_H

#include "sim/verify/invariants/watch.h"

struct prng;

/* A plan or scenario asks for the check with this item of `predicted`, at any time before the proof. */
#define FRESH_ITEM "change and restart"

/* Changes the configuration at random. It is passed in because sim/admin is in a higher layer. */
typedef void fresh_change(struct sim_host *host, struct prng *dice);

/* In a cluster that has quiesced, makes a few random changes amid faults, and checks PEERS. Then
 * restarts a node and compares. The watch must not look again, because it does not know the changes. */
void fresh_check(struct watch *w, fresh_change *change);

#endif
