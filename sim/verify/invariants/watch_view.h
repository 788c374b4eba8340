/*
 * watch_view.h - compares what applications and phones have been told with what the CallManagers hold.
 *
 * The comparison is made whenever the cluster is quiet: no program has handled a signal for a few
 * times the latency of a link. It is made for each party whose paths have delivered all that was sent,
 * so faults elsewhere do not prevent it. It depends only on the log and the present state.
 */
#ifndef SIM_WATCH_VIEW_H
#define SIM_WATCH_VIEW_H

#include "callmanager/station/station.h"
#include "sim/verify/invariants/watch_app_private.h"

static inline bool watch_same_tag(struct sdl_tag a, struct sdl_tag b)
{
	return a.seq == b.seq && sdl_pid_equal(a.origin, b.origin);
}

/* watch_view.c */
void watch_view_entry(struct watch *w, const struct sdl_record_entry *e);
void watch_view_look(struct watch *w);
/* Whether the data of the process begins with a struct cm_station. */
bool watch_is_station(struct sdl_pid pid);

/* watch_event.c: each event reports something that has happened, once. */
void watch_event_entry(struct watch *w, const struct sdl_record_entry *e);
/* Adds an event to the application's view. Call it after the book has been updated. */
void watch_event_told(struct watch *w, struct watch_app *a, const struct sdl_record_entry *e,
		      const ProtobufCMessage *m);
/* The application has received all that was sent for the device. */
void watch_event_drained(struct watch *w, struct watch_app *a, const struct app_device *d);
void watch_know_forward(struct app_line *l, const char *number);
void watch_know_control(const struct watch *w, struct watch_app *a, const char *name,
			bool controls);
/* Whether two reports of a call agree, apart from handles and from what caused them. */
bool watch_same_call(const CallEvent *a, const CallEvent *b);

/* watch_screen.c: simulated phones. */
void watch_screen_entry(struct watch *w, const struct sdl_record_entry *e);
void watch_screen_check(struct watch *w, struct sdl_process *station);

/* watch_answer.c: whether it is a request to a CallManager. Its response has the next number. */
bool watch_is_asked(uint16_t signal);

/* watch_relay.c */
void watch_relay_entry(struct watch *w, const struct sdl_record_entry *e);
void watch_relays_quiet(struct watch *w);
/* Whether the leg has saved a request to hold, retrieve or end it; or one to end it. */
bool watch_leg_waits(const struct watch *w, struct sdl_pid leg);
bool watch_leg_ends(const struct watch *w, struct sdl_pid leg);

/* watch_result.c: each request gets its answer. */
void watch_result(struct watch *w, struct watch_app *a, const struct app_request *r,
		  const Response *m);
void watch_results_quiet(struct watch *w);

#endif
