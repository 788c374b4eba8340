/* watch_copies.h - PEERS: all programs that keep a copy of some state agree on it.
 *
 * The facts (sdl/facts.h) are compared from time to time while no fault keeps the servers apart. A
 * difference that lasts is a violation.
 */
#ifndef SIM_WATCH_WATCH_COPIES_H
#define SIM_WATCH_WATCH_COPIES_H

#include "sim/verify/invariants/watch_private.h"

/* Compares them in a cluster that has quiesced. If they differ, `why` says how. */
bool watch_copies_agree(const struct watch *w, char *why, size_t size);
/* Compares them now, and lets time pass to see whether a difference lasts. With `waits`, it also waits
 * for programs that are starting and links that are down. Returns the time taken. */
int64_t watch_copies_check(struct watch *w, bool waits);

#endif
