/* trunk_call.h - what calls on SIP trunks and on gateways share. */
#ifndef CALLMANAGER_TRUNK_CALL_H
#define CALLMANAGER_TRUNK_CALL_H

#include "callmanager/route/trunk_plan.h"

/* Applies the significant digits and the prefix of an inbound call. False if the result is too long. */
bool cm_trunk_inbound_number(const TrunkConfig *config, const char *dialed,
			     char called[CM_DN_SIZE]);

/* Creates a leg whose device is this process, and whose line is the outside party. init needs device
 * and line; the line gets the trunk's pool and search space. */
struct sdl_pid cm_trunk_create_leg(struct sdl_process *self, CcLegInit *init);

/* Tells the leg, for its call record, that the call goes to this destination of its trunk. */
void cm_trunk_dials(struct sdl_process *self, struct sdl_pid leg, uint32_t ip);

/* Whether a route list goes on after a failure with that cause (RTE-05). */
bool cm_trunk_reroutes(const struct sdl_process *self, uint32_t cause);
/* Ends the leg. With a route, its caller goes on to the second step. */
void cm_trunk_release(struct sdl_process *self, struct sdl_pid leg, uint32_t cause,
		      const CcRoute *route);
/* The same for a cause that the far end has sent, which a parameter can list to stop the route. */
void cm_trunk_refused(struct sdl_process *self, struct sdl_pid leg, uint32_t cause,
		      const CcRoute *route);

/* Counts a new call in that PerfMon object, and returns the counters. */
struct cm_trunk_tallies cm_trunk_count_call(struct sdl_process *self, const char *object,
					    const char *trunk);
void cm_trunk_count_end(const struct cm_trunk_tallies *tallies, bool answered);

#endif
