/* The protocol between the devices of a CTIManager and its CmLinks. A device watches a link until it
 * ends, and requests one turn at a time. The link grants a limited number of turns, in order. */
#include "sim/verify/invariants/watch_private.h"

#include <string.h>

#include "ctimanager/process.h"

struct watch_watcher {
	struct sdl_pid link, device;
	uint64_t ticket;  /* when it requested a turn; 0 = it has none */
	bool held, ended; /* held: that turn has been granted */
	bool lost; /* the link has failed, and signals from before that may still be queued */
};

static void check_turn(struct watch *w, struct watch_watcher *granted)
{
	const unsigned most = watch_parameter(w, "Maximum Outstanding Opens Per CallManager", 1024);
	unsigned held = 0, overtaken = 0;

	granted->held = true;
	for (const struct watch_watcher *r = w->watchers; r < w->watchers + w->watchers_n; r++) {
		if (!r->ticket || !sdl_pid_equal(r->link, granted->link))
			continue;
		held += r->held;
		overtaken += !r->held && !r->ended && r->ticket < granted->ticket;
	}
	watch_check(w, WATCH_WINDOW, held <= most || w->administered_ns,
		    "node %u: %u opens are in progress, not %u", granted->link.node, held, most);
	watch_check(w, WATCH_TURNS, !overtaken, "node %u: a turn is granted out of order",
		    granted->link.node);
}

/* Returns whether the device still watches the link. */
static bool follow(struct watch *w, struct watch_watcher *r, const struct sdl_record_entry *e)
{
	const bool to_link = sdl_pid_equal(e->to, r->link);
	const bool asks = to_link && sdl_pid_equal(e->from, r->device);

	if (e->number == SIG_CtiDeviceIdleAck) {
		r->ended |= sdl_pid_equal(e->to, r->device);
	} else if (to_link && e->number == SIG_SdlLinkOutOfService) {
		r->ticket = 0;
		r->lost = true;
	} else if (asks && e->number == SIG_CmOpenTurnReq) {
		watch_check(w, WATCH_TURNS, !r->ticket || r->lost,
			    "node %u: a device requests a second turn", e->node);
		r->held = r->held && r->ticket;
		if (!r->ticket && !strcmp(watch_state_name(w, r->link, e->state), "in_service"))
			r->ticket = e->seq;
	} else if (asks && e->number == SIG_CmOpenTurnDone) {
		r->ticket = 0;
	} else if (e->number == SIG_CmOpenTurn && r->ticket && sdl_pid_equal(e->from, r->link) &&
		   sdl_pid_equal(e->to, r->device)) {
		check_turn(w, r);
	}
	return !asks || (e->number != SIG_CmUnwatchReq && e->number != SIG_CmWatchReq);
}

void watch_link_entry(struct watch *w, const struct sdl_record_entry *e)
{
	const bool local = e->kind == SDL_REC_SIGNAL, start = e->kind == SDL_REC_START;
	const bool ends = local && e->number == SIG_CtiDeviceIdleAck;
	const bool to_link = local && e->to.type == CTIM_CM_LINK;
	const bool idle = (ends || e->kind == SDL_REC_IN) && !e->depth[0] && !e->depth[1];

	if (start || ends || to_link || (local && e->number == SIG_CmOpenTurn))
		for (size_t i = w->watchers_n; i-- > 0;)
			if (start ? w->watchers[i].link.node == e->node
				  : !follow(w, &w->watchers[i], e))
				w->watchers[i] = w->watchers[--w->watchers_n];
	if (to_link && e->number == SIG_CmWatchReq && e->from.type == CTIM_CTI_DEVICE_LINE_MGR) {
		w->watchers = watch_more(w->watchers, w->watchers_n, sizeof(*w->watchers));
		w->watchers[w->watchers_n++] =
			(struct watch_watcher){ .link = e->to, .device = e->from };
	}
	for (size_t i = 0; idle && i < w->watchers_n; i++)
		if (w->watchers[i].link.node == e->node) {
			watch_check(w, WATCH_UNWATCHES, !w->watchers[i].ended,
				    "node %u: a link still has such a device", e->node);
			w->watchers[i].lost = false;
		}
}
