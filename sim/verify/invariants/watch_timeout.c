/* Timers that stand in for a lost response. A timeout can hide a missing signal from all other checks,
 * because the cluster recovers anyway. */
#include "sim/verify/invariants/watch_private.h"

#include "callmanager/base/process.h"

/* A SIP registration of 120 s has a grace of only 10 s, which such a skew can use up. */
#define SIP_SKEW_PPM 70000

static bool is_timeout(const struct watch *w, const struct sdl_record_entry *e)
{
	switch (e->number) {
	case SIG_CtiDeviceCloseTimer:
	case SIG_CtiLoginTimer:
	case SIG_ClientAnswerTimer:
	case SIG_ClientCloseTimer:
		return true;
	case SIG_StationKeepAliveTimer:
		return e->app == SDL_APP_CALLMANAGER &&
		       (e->to.type != CM_SIP_STATION_D ||
			w->phones_lag_ppm + w->server_lead_ppm < SIP_SKEW_PPM);
	default:
		return false;
	}
}

void watch_timeout_entry(struct watch *w, const struct sdl_record_entry *e)
{
	if (e->kind == SDL_REC_SIGNAL && is_timeout(w, e))
		watch_check(w, WATCH_NO_TIMEOUT, w->split, "node %u: %s expired", e->node,
			    signal_def(e->number)->name);
}
