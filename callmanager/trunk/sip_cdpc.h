/* sip_cdpc.h - the calls of a trunk, for Replaces headers and resets. */
#ifndef CALLMANAGER_SIP_CDPC_H
#define CALLMANAGER_SIP_CDPC_H

#include "callmanager/base/process.h"

struct cm_trunk_call {
	uint64_t id; /* the call_id of its dialog */
	struct sdl_pid sipd, cdpc, leg;
	uint32_t ci;
	bool awaits_invite; /* an INVITE with Replaces may be on its way to cdpc */
};

/* NULL if the trunk of that SIPD has no such call. Valid until the handler returns. */
struct cm_trunk_call *cm_trunk_call(const struct sdl_process *self, uint64_t id,
				    struct sdl_pid sipd);
/* Disconnects all calls of the trunk of that SIPD. */
void cm_trunk_calls_drop(struct sdl_process *self, struct sdl_pid sipd);

#endif
