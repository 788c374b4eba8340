/* watch_gateway.h - the invariants of simulated gateways. */
#ifndef SIM_WATCH_WATCH_GATEWAY_H
#define SIM_WATCH_WATCH_GATEWAY_H

#include "sim/verify/invariants/watch.h"

/* Takes the entries of the phones program. */
void watch_gateway_entry(struct watch *w, const struct sdl_record_entry *e);
bool watch_gateways_rest(const struct watch *w, char *why, size_t size);

#endif
