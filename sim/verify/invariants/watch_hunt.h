/* watch_hunt.h - the invariants of hunted calls. */
#ifndef SIM_WATCH_WATCH_HUNT_H
#define SIM_WATCH_WATCH_HUNT_H

#include "sim/verify/invariants/watch_private.h"

/* A leg that rings as a member of a line group. */
struct watch_member {
	struct sdl_pid leg;
	uint32_t ci;	/* a CallManager uses the same pids again after a restart */
	unsigned looks; /* in a row at which it rang */
	unsigned
		orphaned; /* of those, the last ones at which its hunt was not offering it the call */
};

struct watch_hunts {
	struct watch_member *ringing;
	size_t ringing_n;
	int64_t timeout_ns; /* the longest that a member may ring */
};

/* Takes an entry of a CallManager. */
void watch_hunt_entry(struct watch *w, const struct sdl_record_entry *e);
/* Examines the ringing members. Call it every period_ns while no link or program is disturbed, and
 * set ringing_n to 0 after a gap. The caller frees `ringing`. */
void watch_hunt_look(struct watch *w, struct watch_hunts *last, int64_t period_ns);

#endif
