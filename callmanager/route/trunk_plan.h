/* trunk_plan.h - the configured SIP trunks, route groups and route lists, as one node knows them.
 *
 * Da loads the plan and turns route patterns into routes. Results are valid until the next load ends.
 */
#ifndef CALLMANAGER_TRUNK_PLAN_H
#define CALLMANAGER_TRUNK_PLAN_H

#include "callmanager/base/note.h"
#include "common/base/roster.h"
#include "sdl/socket.h"

#define CM_TRUNK_DESTINATIONS_MAX 16
/* A call tries at most this many trunks of a route list. */
#define CM_ROUTE_STEPS_MAX 256

/* A trunk's performance counters. They belong to the program, and outlive the trunk. */
struct cm_trunk_tallies {
	int64_t *attempted, *in_progress, *active, *completed;
};

struct cm_trunk {
	TrunkConfig *config;
	struct sdl_address destination[CM_TRUNK_DESTINATIONS_MAX]; /* ip 0: a host name */
	size_t destinations_n;
	uint32_t node[SDL_NODES_MAX]; /* that run it; this node first */
	size_t nodes_n;
	bool runs_here;
	bool ran_here;			 /* before the last load, with the same protocol */
	struct cm_trunk_tallies tallies; /* looked up by the first call after a load */
	/* Written by callmanager/trunk, and kept across loads for as long as the trunk runs here. */
	struct sdl_pid sipd;
	struct sdl_pid mgcpd; /* none unless an MGCP gateway is registered here */
	bool resetting;
	uint32_t down; /* a bit for each destination that calls skip */
};

struct cm_trunk_plan *cm_trunk_plan_new(uint8_t node);
void cm_trunk_plan_destroy(struct cm_trunk_plan **plan);
void cm_trunk_plan_facts(const struct cm_trunk_plan *plan, struct sdl_facts *f);

/* The pages replace the configuration at the end, which must come in the same transition. */
void cm_trunk_plan_load(struct cm_trunk_plan *plan, const struct sdl_process *self,
			const DbNumbersRes *page);
void cm_trunk_plan_load_end(struct cm_trunk_plan *plan);

/* NULL if there is none. */
struct cm_trunk *cm_trunk_plan_find(const struct cm_trunk_plan *plan, const char *name);
/* Iterates over the trunks; start with *at = 0. NULL at the end. */
struct cm_trunk *cm_trunk_plan_next(const struct cm_trunk_plan *plan, uint32_t *at);

/* The trunk that has a destination with the source's IP address, whether or not it runs here. If
 * several have, the source's port decides, and then via_port. NULL if there is no such trunk. */
struct cm_trunk *cm_trunk_plan_by_source(const struct cm_trunk_plan *plan,
					 struct sdl_address source, uint32_t via_port);

/* Whether a SIP trunk runs on this node and is not being reset. */
static inline bool cm_trunk_started(const struct cm_trunk *trunk)
{
	return !sdl_pid_none(trunk->sipd) && !trunk->resetting;
}

/* Whether this node can send it a call. */
bool cm_trunk_available(const struct sdl_process *self, const struct cm_trunk *trunk);

/* The trunks to try for a pattern that names a trunk or a route list. The route has no steps if the
 * list is disabled or none of its nodes can be reached. It is valid until the next call. The pool of
 * the request selects the local route groups. */
CcRoute *cm_trunk_plan_route(struct cm_trunk_plan *plan, const struct sdl_process *self,
			     const PatternConfig *pattern, const DaReq *req,
			     struct cm_notes *notes);
/* The next call to the step's circular group starts after the step's trunk, unless the step has a
 * clock and a later turn is known. Returns the group's last turn, which is valid until its next. */
const CcRouteStep *cm_trunk_plan_used(struct cm_trunk_plan *plan, const CcRouteStep *step);
/* Iterates over the last turns of all groups; start with *at = 0. NULL at the end. */
const CcRouteStep *cm_trunk_plan_next_turn(const struct cm_trunk_plan *plan, uint32_t *at);

/* The calls on this node's trunks. Only SIPCdpc uses it, and its rows own no memory. */
struct roster *cm_trunk_plan_calls(struct cm_trunk_plan *plan);

#endif
