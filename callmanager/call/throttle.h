/* throttle.h - call throttling (Code Yellow), which Cc turns on and off. */
#ifndef CALLMANAGER_THROTTLE_H
#define CALLMANAGER_THROTTLE_H

#include "callmanager/base/note.h"

/* How a throttled call and a throttled CTI request fail (OVL-02). */
#define CM_THROTTLED_CAUSE  CAUSE_CALL_SWITCHINGEQUIPMENTCONGESTION
#define CM_THROTTLED_RESULT CTIERR_RESOURCE_NOT_AVAILABLE

/* Call once for each new call that starts at this node. Returns true, and counts the call, if it
 * must be refused. gci is 0 if the call has no leg yet. */
bool cm_throttle_call(struct sdl_process *self, uint64_t gci, const char *device,
		      const char *calling);

#endif
