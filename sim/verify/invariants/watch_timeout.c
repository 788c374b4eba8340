/* Timers that stand in for a lost response. A timeout can hide a missing signal from all other checks,
 * because the cluster recovers anyway. */
#include "sim/verify/invariants/watch_private.h"

static bool is_timeout(const struct sdl_record_entry *e)
{
	switch (e->number) {
	case SIG_CtiDeviceCloseTimer:
	case SIG_CtiLoginTimer:
	case SIG_ClientAnswerTimer:
	case SIG_ClientCloseTimer:
		return true;
	case SIG_StationKeepAliveTimer:
		return e->app == SDL_APP_CALLMANAGER;
	default:
		return false;
	}
}

void watch_timeout_entry(struct watch *w, const struct sdl_record_entry *e)
{
	if (e->kind == SDL_REC_SIGNAL && w->strict && is_timeout(e))
		watch_check(w, WATCH_NO_TIMEOUT, w->split, "node %u: %s expired", e->node,
			    signal_def(e->number)->name);
}
