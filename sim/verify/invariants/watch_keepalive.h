/* watch_keepalive.h - invariants on when phones and CallManagers give each other up (PHN-01..08). */
#ifndef SIM_WATCH_WATCH_KEEPALIVE_H
#define SIM_WATCH_WATCH_KEEPALIVE_H

#include "sdl/record.h"

struct watch;

/* Of one phone. Times are those of the phone's own clock; 0 = never. */
struct watch_keepalive {
	bool sip;
	int64_t heard_ns;	    /* its registration, or the last answer to a keepalive */
	int64_t asked_ns;	    /* the first keepalive since then */
	int64_t sent_ns, polled_ns; /* its last keepalive and poll in the present state */
	int64_t left_ns;	    /* when it left `hung` for missed keepalives */
	uint8_t hung;
	uint64_t lost;	/* a bit per node that it has left and that has not answered a poll since */
	int64_t off_ns; /* by the host's clock: since when it is unplugged */
	uint8_t off_node; /* where it was registered then */
};

/* The parameters on which the limits depend, as the first CallManager or phones program logged them. */
#define WATCH_KEEPALIVE_TIMERS 5
struct watch_keepalive_timers {
	int64_t value[WATCH_KEEPALIVE_TIMERS];
	bool known;
	bool differ; /* another program has logged other values */
};

/* For entries of the phones program, before the phone's place is updated. */
void watch_keepalive_entry(struct watch *w, const struct sdl_record_entry *e);
/* For entries of a CallManager. */
void watch_keepalive_station_entry(struct watch *w, const struct sdl_record_entry *e);
/* Checks the deadlines. */
void watch_keepalive_look(struct watch *w);
/* Whether the link between programs of these kinds stays up however long it is silent. */
bool watch_link_outlasts_silence(uint16_t app, uint16_t peer_app);
/* Whether a CallManager still has a phone that has left it or lost power. */
bool watch_phones_astray(const struct watch *w);

#endif
