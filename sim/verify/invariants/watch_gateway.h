/* watch_gateway.h - the invariants of simulated gateways and media resources. */
#ifndef SIM_WATCH_WATCH_GATEWAY_H
#define SIM_WATCH_WATCH_GATEWAY_H

#include "sim/verify/invariants/watch.h"

/* Takes the entries of the phones program. */
void watch_gateway_entry(struct watch *w, const struct sdl_record_entry *e);
bool watch_gateways_rest(const struct watch *w, char *why, size_t size);
/* The node or router that an MGCP gateway of watch_topology() is registered with, or 0. */
uint8_t watch_gateway_node(const struct watch *w, const struct db_gateway *g, int64_t *since_ns);
/* False if it is unplugged, or cut off from that node. */
bool watch_gateway_reaches(const struct watch *w, const struct db_gateway *g, uint8_t node);

void watch_resource_entry(struct watch *w, const struct sdl_record_entry *e);
bool watch_resources_rest(const struct watch *w, char *why, size_t size);

#endif
