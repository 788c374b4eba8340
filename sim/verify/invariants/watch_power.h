/* watch_power.h - the invariants of a node without power. */
#ifndef SIM_WATCH_WATCH_POWER_H
#define SIM_WATCH_WATCH_POWER_H

#include <stdbool.h>
#include <stdint.h>

#include "sim/host/host.h"

struct watch;

struct watch_power {
	bool dark[SDL_NODES_MAX + 1]; /* powered off or booting */
	int64_t since_ns[SDL_NODES_MAX + 1];
	/* A link to such a node has closed. It is judged when a node boots, because a program logs a
	 * drop_link at the time of its last turn, ahead of the note that excuses it. */
	int64_t closed_ns; /* 0 = none */
	struct sdl_pid closed_at, closed_by;
	int64_t dropped_ns;
};

void watch_power_entry(struct watch *w, const struct sdl_record_entry *e);

#endif
