/* Shared lines: compares the appearances on each device with the calls of the other devices. */
#include "sim/verify/invariants/watch_private.h"

#include <string.h>

#include "callmanager/station/appearance.h"
#include "common/base/srst.h"
#include "sim/topology/site.h"

/* Long enough for an appearance to stop waiting for a takeover. */
#define LOOKS_MAX 3

struct station {
	const struct cm_station *is;
};

struct stations {
	struct station *all;
	size_t n;
};

static void take(void *arg, struct sdl_process *process)
{
	struct stations *s = arg;
	uint8_t type = sdl_self(process).type;

	if (type != CM_STATION_D && type != CM_SIP_STATION_D && type != CM_CTI_STATION_D)
		return;
	s->all = watch_more(s->all, s->n, sizeof(*s->all));
	s->all[s->n++].is = sdl_data(process);
}

static bool matches(const struct cm_appearance *a, const struct cm_station_call *call)
{
	const CtiCallNotify *shown = a->report->call;

	return a->ci && a->report->leg == sdl_pid_pack(call->leg) && shown->state == call->state &&
	       shown->gci == call->gci && !strcmp(shown->calling, call->parties.calling) &&
	       !strcmp(shown->called, call->parties.called);
}

static bool is_real(const struct stations *s, const struct cm_appearance *a)
{
	for (size_t i = 0; i < s->n; i++)
		for (const struct cm_station_call *call = s->all[i].is->calls; call;
		     call = call->next)
			if (matches(a, call))
				return true;
	return false;
}

static bool is_shown(const struct stations *s, const char *device,
		     const struct cm_station_call *call)
{
	for (size_t i = 0; i < s->n; i++) {
		const struct cm_station *other = s->all[i].is;
		const struct cm_appearance *a = other->appearances;

		while (a && !matches(a, call))
			a = a->next;
		if (!a && cm_station_line_of(other, call->line->dn, call->line->partition) &&
		    strcmp(other->name, device) != 0)
			return false;
	}
	return true;
}

/* The leg of the first call that is shown incorrectly, or none. */
static struct sdl_pid find_wrong(const struct stations *s)
{
	for (size_t i = 0; i < s->n; i++) {
		const struct cm_station *station = s->all[i].is;

		for (const struct cm_appearance *a = station->appearances; a; a = a->next)
			if (!is_real(s, a))
				return sdl_pid_unpack(a->report->leg);
		for (const struct cm_station_call *call = station->calls; call; call = call->next)
			if (call->reported && !is_shown(s, station->name, call))
				return call->leg;
	}
	return (struct sdl_pid){ 0 };
}

/* Among the phones of an SRST router, which shares no line with others; 0 stands for the cluster. */
static struct sdl_pid find_wrong_at(struct watch *w, uint8_t router)
{
	struct stations s = { 0 };
	struct sdl_pid wrong;
	size_t n;
	struct sim_program *programs = sim_host_programs(w->host, &n);

	for (size_t i = 0; i < n; i++) {
		struct sdl_program *running = sim_host_running(w->host, &programs[i]);

		if (programs[i].app == SDL_APP_CALLMANAGER && running &&
		    (router ? programs[i].node == router : !srst_is_router(programs[i].node)))
			sdl_program_each(running, take, &s);
	}
	wrong = find_wrong(&s);
	free(s.all);
	return wrong;
}

void watch_shared_look(struct watch *w, struct watch_shared *last)
{
	struct sdl_pid wrong = find_wrong_at(w, 0);

	for (size_t i = 0; i < w->topology->sites_n && sdl_pid_none(wrong); i++)
		if (w->topology->sites[i].router)
			wrong = find_wrong_at(w, w->topology->sites[i].router);
	if (!sdl_pid_equal(wrong, last->leg))
		last->looks = 0;
	last->leg = wrong;
	last->looks += !sdl_pid_none(wrong);
	watch_check(w, WATCH_APPEARS, last->looks <= LOOKS_MAX,
		    "node %u: another device of the line shows the call of leg %u incorrectly",
		    wrong.node, (unsigned)wrong.inst);
}
