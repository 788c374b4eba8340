/* The counters of calls. A call has two legs, or a leg and something else that rings or parks: one leg
 * stands for it, at first the caller's. That one also ends a call that lasts too long. */
#include "callmanager/call/leg.h"

static void active(struct sdl_process *self, bool is)
{
	sdl_count(self, COUNTER_CALLS_ACTIVE, is ? 1 : -1);
	if (is)
		leg_limit_call(self);
	else
		sdl_timer_stop(self, SIG_MaxCallDurationTimer);
}

/* An encrypted call is one whose streams both are. */
void leg_count_encrypted(struct sdl_process *self)
{
	struct leg *leg = sdl_data(self);
	bool encrypted = leg->counts && leg->media.keyed && leg->media.peer_srtp.keyed;

	if (encrypted == leg->encrypted)
		return;
	leg->encrypted = encrypted;
	sdl_count(self, COUNTER_ENCRYPTED_CALLS_ACTIVE, encrypted ? 1 : -1);
}

void leg_count(struct sdl_process *self, bool counts)
{
	struct leg *leg = sdl_data(self);

	if (leg->counts == counts)
		return;
	leg->counts = counts;
	sdl_count(self, COUNTER_CALLS_IN_PROGRESS, counts ? 1 : -1);
	if (leg->connected_once)
		active(self, counts);
	leg_count_encrypted(self);
}

void leg_count_pair(struct sdl_process *self)
{
	const struct leg *leg = sdl_data(self);

	leg_count(self, leg->peer.type != CM_LINE_CDPC ||
				sdl_pid_pack(sdl_self(self)) < sdl_pid_pack(leg->peer));
}

void leg_count_connected(struct sdl_process *self)
{
	struct leg *leg = sdl_data(self);

	if (!leg->connected_once && leg->counts)
		active(self, true);
	leg->connected_once = true;
}

void leg_count_end(struct sdl_process *self, uint32_t cause)
{
	struct leg *leg = sdl_data(self);
	bool encrypted = leg->encrypted;

	if (!leg->counts)
		return;
	leg_count(self, false);
	if (!leg->connected_once || cause != CAUSE_CALL_NORMALCALLCLEARING)
		return;
	sdl_count(self, COUNTER_CALLS_COMPLETED, 1);
	sdl_count(self, COUNTER_ENCRYPTED_CALLS_COMPLETED, encrypted);
}
