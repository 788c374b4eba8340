/* watch_replica.h - the invariants of nodes that miss configuration changes. */
#ifndef SIM_WATCH_WATCH_REPLICA_H
#define SIM_WATCH_WATCH_REPLICA_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "sim/host/host.h"

struct watch;

struct watch_replicas {
	bool any; /* a node is or was stale */
	bool stale[SDL_NODES_MAX + 1];
	int64_t since_ns[SDL_NODES_MAX + 1];
	int64_t caught_up_ns; /* the last time that a node did */
};

void watch_replica_entry(struct watch *w, const struct sdl_record_entry *e);
void watch_replica_isolation(struct watch *w); /* checks READ_ONLY now */
/* Whether all nodes that run have caught up. If not, `why` names one. */
bool watch_replica_rests(const struct watch *w, char *why, size_t size);

#endif
