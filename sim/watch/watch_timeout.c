/* Timers that stand in for a lost response, and the limit on opens in progress. A timeout can hide a
 * missing signal from all other checks, because the cluster recovers anyway. */
#include "sim/watch/watch_private.h"

#include "ctimanager/device.h"
#include "ctimanager/process.h"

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

struct turns {
	struct sdl_pid link;
	unsigned held;
};

static void count_turns(void *arg, struct sdl_process *process)
{
	struct turns *t = arg;
	const struct device *d = sdl_data(process);

	if (sdl_self(process).type != CTIM_CTI_DEVICE_LINE_MGR || sdl_state(process) >= CLOSING)
		return;
	for (uint8_t i = 0; i < d->members_n; i++)
		t->held += d->members[i].turn == TURN_HELD &&
			   sdl_pid_equal(d->members[i].link, t->link);
}

static void check_window(struct watch *w, const struct sdl_record_entry *e)
{
	struct sim_program *p = sim_host_program_at(w->host, e->node, e->app);
	struct sdl_program *running = p ? sim_host_running(w->host, p) : NULL;
	struct turns t = { .link = e->from };
	unsigned most = watch_parameter(w, "Maximum Outstanding Opens Per CallManager", 256);

	if (!running || w->administered_ns)
		return;
	sdl_program_each(running, count_turns, &t);
	watch_check(w, WATCH_WINDOW, t.held <= most, "node %u: %u opens are in progress, not %u",
		    e->node, t.held, most);
}

void watch_timeout_entry(struct watch *w, const struct sdl_record_entry *e)
{
	if (e->kind != SDL_REC_SIGNAL || !w->strict)
		return;
	if (is_timeout(e))
		watch_check(w, WATCH_NO_TIMEOUT, w->split, "node %u: %s expired", e->node,
			    signal_def(e->number)->name);
	if (e->number == SIG_CmOpenTurn)
		check_window(w, e);
}
