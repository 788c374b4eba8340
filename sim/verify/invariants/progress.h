/*
 * progress.h - invariants with deadlines: if a working path exists, it is used in the time that the
 * timers allow.
 *
 * The faults in force say which programs can reach each other, and the event log says since when. A
 * deadline runs from the last fault, or from the last step that the recovery took. It consists of
 * the timers that may be running in the present state, and a margin for signals in transit.
 *
 * A refusal at a limit is such a step. The checks here do not ask whether it was right, only that the
 * next attempt follows in time. rest.c requires the service when the limit leaves room for it.
 *
 * A check depends only on the log and on the present state of the cluster, not on earlier checks. A
 * scenario that stops at the same moment therefore finds the same violation.
 */
#ifndef SIM_WATCH_PROGRESS_H
#define SIM_WATCH_PROGRESS_H

#include "sim/verify/invariants/watch_private.h"

struct watch_progress {
	/* When these last happened. */
	int64_t fault_ns;    /* a fault, a repair or a change of the configuration */
	int64_t dropped_ns;  /* drop_link for an application */
	int64_t database_ns; /* a fault or repair of the database */
	int64_t link_ns;     /* an SDL link went up or down */
	int64_t device_ns; /* something that can rightly keep a device out of service for a moment */
	int64_t retry_ns;  /* a CTIManager tried again to open a device */
	/* By application node: a limit refused its login, or one of its providers ended. */
	int64_t refused_ns[UINT8_MAX + 1];

	int64_t unsure_ns; /* until then, a fault that is over can still have effects */
	uint64_t linked[SDL_NODES_MAX + 1]; /* the links between CallManagers, as bits by node */
	int64_t next_ns;		    /* of the next check */

	/* Valid during a check. */
	int64_t now_ns;
	int64_t paths_ns;   /* since when progress_path() has had the same results */
	int64_t settled_ns; /* and the links have had the same state */
	bool settled;	    /* that state matches the paths, and no link is slow */
	int32_t slowest_ppm;

	struct progress_phone {
		int64_t state_ns; /* its last change of state */
		int64_t step_ns;  /* that, or the last signal that may have ended a call */
		int64_t poll_ns[SDL_NODES_MAX + 1]; /* the last answer to a poll, by node */
	} phones[];				    /* by device of the topology */
};

enum progress_path {
	PROGRESS_WORKS,
	PROGRESS_REFUSED, /* the peer is not running, which is noticed at once */
	PROGRESS_SILENT,  /* only a timer detects the failure */
	PROGRESS_UNSURE,  /* the path is slow, or the peer is starting or shutting down */
};

/* The program, if it is ready and not shutting down; otherwise NULL. */
struct sim_program *progress_running(const struct watch *w, uint8_t node, uint16_t app);
/* From a running program to another one. */
enum progress_path progress_path(const struct watch *w, const struct sim_program *from,
				 uint8_t node, uint16_t app);
/* The cluster-wide value of a timer. */
int64_t progress_timer(const struct watch *w, enum param_id id);
/* Whether timers of that length, started at since_ns, have expired and their effects have arrived. If
 * not, and the invariant is not met yet, another check is scheduled for that time. */
bool progress_due(struct watch *w, bool met, int64_t since_ns, int64_t timers_ns);
/* Something has happened that may have started a deadline. */
void progress_step(struct watch *w, int64_t *when_ns);

/* progress_cti.c */
void progress_cti_entry(struct watch *w, const struct sdl_record_entry *e);
void progress_cti_check(struct watch *w);
/* progress_phone.c */
void progress_phone_entry(struct watch *w, const struct sdl_record_entry *e);
void progress_phone_check(struct watch *w);

#endif
