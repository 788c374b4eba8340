/* watch_wan.h - the invariants of WAN failures and SRST. */
#ifndef SIM_WATCH_WATCH_WAN_H
#define SIM_WATCH_WATCH_WAN_H

#include "sim/verify/invariants/watch.h"

struct watch_wan;

bool watch_wan_separates(const struct watch *w, unsigned site_a, unsigned site_b);
void watch_wan_free(struct watch_wan *wan);
/* Takes every entry. Returns true for those of a router, which the other checkers must not see. */
bool watch_wan_entry(struct watch *w, const struct sdl_record_entry *e);
/* Whether a CallManager has refused that phone a token since it registered with its router. */
bool watch_wan_turned_away(const struct watch *w, uint64_t pid);
/* The name of a process that a router should no longer have once the cluster has quiesced, or NULL. */
const char *watch_router_leftover(const struct watch *w, struct sdl_program *router);

#endif
