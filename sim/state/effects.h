/*
 * effects.h - what each fault has done to devices, providers and calls.
 *
 * The tracker follows the event logs. A fault is one command, such as "kill ccm1", with all entries
 * that it has logged. An outage of a device or provider is charged to the fault that it has noticed
 * (see effects_blame.c), and its return to the repair that made it possible. Outages that follow a
 * configuration command belong to no fault.
 *
 * A host has one tracker, which reads nothing until effects_track() or effects_of() is called. It never changes a
 * simulation. Pointers that it returns are valid until time passes.
 */
#ifndef SIM_STATE_EFFECTS_H
#define SIM_STATE_EFFECTS_H

#include <jansson.h>

#include "sim/state/calls.h"

#define EFFECT_TEXT_SIZE 600

struct effects;
struct effect;

/* ---- input ---- */

enum effect_command {
	EFFECT_INJECTS,	   /* a fault or a repair */
	EFFECT_PLACES,	   /* a fault that is injected later, at a signal */
	EFFECT_CONFIGURES, /* devices may register again because of it */
};

/* Call these around a command. line is that of a scenario, or 0. Nested commands are ignored. */
void effects_begin(struct sim_host *host, enum effect_command kind, const char *text, int line);
void effects_end(struct sim_host *host);

/* Makes the tracker see every entry from now on. It reads them when it is asked, or a log fills. */
struct effects *effects_track(struct sim_host *host);
/* Brings the tracker up to date. If a log has overflowed, it asks the programs, which takes time on a
 * real host. With `continuously`, it follows the logs from now on whenever time passes. */
struct effects *effects_of(struct sim_host *host, bool continuously);

/* The tracker as it is. effects_of() must have been called. */
struct effects *effects_known(const struct sim_host *host);
/* Reads what has been logged since, without asking a program. */
void effects_update(struct effects *all);

/* Sees each change of a call after the tracker has, and each entry once all its changes are made. */
struct effect_watcher {
	call_observer *call;
	sim_visit *entry;
	void *arg;
	struct effect_watcher *next; /* private */
};
void effects_watch(struct effects *all, struct effect_watcher *watcher);
void effects_unwatch(struct effects *all, struct effect_watcher *watcher);

/* Grows with each change of a link, device or provider, and each fault, that has been read. */
uint64_t effects_changes(const struct effects *all);

/* ---- faults ---- */

/* The faults and repairs so far. */
size_t effects_count(const struct effects *all);
/* Those from that index on, without repairs that had no effect, as a new array. 
 *
 *	[{ "fault": "kill ccm1", "effect": "8 phones moved to ccm2 in 4 ms", "line": 3, "index": 0 }] */
json_t *effects_json(struct effects *all, size_t from);
/* Whether the fault with that index is still in force. False for a configuration change, and for a WAN
 * failure, whose state is that of sim_wan_link(). */
bool effects_is_active(const struct effects *all, size_t index);

/* When the last configuration command began; 0 = never. */
int64_t effects_configured_ns(const struct effects *all);

/* Grows with each fault. */
uint64_t effects_seq(const struct sim_host *host);

/* ---- tests ---- */

/* A check has covered the time from from_ns until now or, with `lasting`, until the end. name is that
 * of a device or of an application's program; "" for the servers, which count only if nothing else is
 * checked, because they notice every fault; or NULL for everything. */
void effects_checked(struct sim_host *host, const char *name, int64_t from_ns, bool lasting);
/* Takes all applications as checked, for a test that receives their events itself. */
void effects_applications_checked(struct effects *all);
/* Whether there is a lasting check. */
bool effects_still_checked(const struct effects *all);
/* If no check has noticed the fault with that index, writes a sentence with the reason and returns
 * true. *line is that of the fault. */
bool effects_unnoticed(struct effects *all, size_t index, int *line, char text[EFFECT_TEXT_SIZE]);
/* The first fault that was injected between the two times, or NULL. */
const char *effects_fault_between(const struct effects *all, int64_t from_ns, int64_t to_ns);
/* The same, of the faults that affect a device, a provider or a call. */
const char *effects_outage_between(struct effects *all, int64_t from_ns, int64_t to_ns);
/* Whether a fault with at least that index was injected before that time. */
bool effects_fault_before(const struct effects *all, size_t first, int64_t ns);

/* The reruns that show whether a test depends on each of its faults; see sim/verb/rerun.h. Returns a
 * new array. Those of one fault are adjacent, and have the same messages:
 *
 *	[{ "fault": "kill ccm1", "line": 3, "number": 1, "without": "fault" or "recovery",
 *	   "devices": [...], "applications": [...], "ctimanagers": false,
 *	   "message": if all of them pass, "unclear": if one ends on a refused command }]
 *
 * If the test has too many faults, the last element has only a message. */
json_t *effects_reruns(struct effects *all);
/* The current command injects a fault, or with `later` causes some after it has returned. Returns its
 * number among such commands, from 1, or 0 for a nested one. */
unsigned effects_injects(struct sim_host *host, bool later);

/* The state of a rerun, which the tracker only keeps. */
struct effect_rerun {
	json_t *plan; /* an element of effects_reruns(); NULL = this is not a rerun */
	enum { RERUN_BEFORE, RERUN_PLACED, RERUN_AFTER } phase;
};
struct effect_rerun *effects_rerun(struct sim_host *host);

/* ---- devices and providers ---- */

/* It follows the calls, and their steps name their faults. */
const struct cluster_state *effects_state(const struct effects *all);
/* Whether entries have been lost since the start, so that what is not known may have happened. */
bool effects_incomplete(const struct effects *all);

/* One party's view of a device or provider. */
struct effect_service {
	uint8_t at;	/* the node; 0 = it is out of service or closed */
	uint8_t was_at; /* the last node; 0 = it has never been in service */
	bool closed;
	int64_t since_ns; /* when it last came into service */
	int64_t left_ns;  /* when it was last in service */
	unsigned returns; /* from outages that a fault or repair has caused */
	unsigned claimed; /* of those, by checks */
	bool late;	  /* it was opened only after the newest fault */
};

/* A device as it sees itself (app is NULL) or as an application's program sees it, or that program's
 * provider (device is NULL). app may also be the user of an application that has no event log. NULL if
 * there has never been one. */
struct effect_service *effects_service(struct effects *all, const char *device, const char *app);

/* What keeps a device from serving calls. An application that could open it again is not hindered. */
struct effect_hindrance {
	enum effect_hindrance_kind {
		EFFECT_UNHINDERED,
		EFFECT_OUTAGE, /* no failover is possible */
		EFFECT_FAILOVER, /* the fault is undetected, or the device has had no time to return */
	} kind;
	enum effect_part {
		EFFECT_CALLMANAGER,
		EFFECT_CTIMANAGER,
		EFFECT_APPLICATION,
		EFFECT_REHOME,
	} part;
	const char *fault; /* the command */
	int64_t since_ns;  /* its time */
	int64_t until_ns;  /* when the kind changes without an event; 0 = it does not */
};
struct effect_hindrance effects_hindrance(struct effects *all, const char *device, int64_t now_ns);
/* The longest time that a CTIManager takes to open a provider. */
struct param_set;
int64_t effects_opening_ns(const struct sim_topology *t, const struct param_set *params);

/* ---- calls ---- */

enum effect_outcome { FATE_GOES_ON, FATE_ENDED, FATE_DROPPED, FATE_NOT_KNOWN };

struct effect_fate {
	enum effect_outcome outcome;
	const char *fault; /* that decides the call's fate; NULL = none has concerned it */
	bool unnoticed;	   /* that fault lasts, and has not reached the parties yet */
	char uses[200];	   /* the programs that the call depends on */
};

/* Returns a number for the device's newest call that also has the other device, which may be NULL.
 * Returns 0 if there is none. With `keep`, effects_fate() knows the call after its end. */
unsigned effects_call(struct effects *all, const char *device, const char *other, bool keep);
/* The gateway that the device's newest call has reached, or NULL. *id is the call as it shows it. */
const char *effects_gateway(struct effects *all, const char *device, uint64_t *id);
/* The newest fault that has touched the call while it was in progress, or NULL. */
const char *effects_fault_of_call(const struct call *c);
/* False if there is no such call. */
bool effects_fate(struct effects *all, unsigned call, struct effect_fate *fate);

/* The calls of a device, or of all devices that the application's program has opened (device is NULL). */
struct effect_calls {
	unsigned live;
	int64_t ended_ns, dropped_ns; /* the last time; -1 = never */
};
struct effect_calls effects_calls(struct effects *all, const char *device, const char *app);

#endif
