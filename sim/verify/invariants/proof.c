#include "sim/verify/invariants/proof.h"

#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/msg/address.h"
#include "sim/host/outside.h"
#include "sim/host/fault/replication.h"
#include "sim/verify/invariants/proof_call.h"
#include "sim/verify/invariants/rest.h"
#include "sim/verify/invariants/watch_copies.h"

static bool quiesce(struct watch *w)
{
	rest_run(w->host, w, sim_host_now(w->host) + rest_bound(sim_host_options(w->host)->speed));
	return !w->breach.broken;
}

static void call_lines(struct watch *w, const bool *only)
{
	const struct sim_topology *t = w->topology;

	for (size_t i = 0; i < t->devices_n; i++)
		for (size_t k = 0; k < t->devices[i].lines_n && (!only || only[i]); k++) {
			/* A crash point may still be set, and then the call proves nothing. */
			if (!proof_call(w, &t->devices[i], t->devices[i].lines[k].dn) &&
			    !quiesce(w))
				return;
			if (w->breach.broken)
				return;
		}
}

/* A phone learns of a changed group only from a running member, outside peers need minutes,
 * and a phone without members belongs in SRST. */
static bool can_stay_degraded(const struct watch *w)
{
	size_t n;
	const struct sim_program *p = sim_host_programs(w->host, &n);
	bool some_down = false;

	for (size_t i = 0; i < n; i++)
		some_down |= p[i].state == SIM_DOWN && !p[i].deactivated &&
			     (p[i].app == SDL_APP_CALLMANAGER || p[i].app == SDL_APP_CTIMANAGER);
	/* Nor does a stale node catch up without the publisher, or while it is down itself. */
	return some_down && !sim_host_has_replicas(w->host) && !watch_regrouped(w) &&
	       !w->topology->sites_n && !sim_host_outside_at(w->host, 0);
}

static void close_provider(struct watch *w, struct sim_program *p)
{
	const struct watch_app *a = watch_app_at(w, p->node);
	AppCommand m = APP_COMMAND__INIT;
	struct sim_error ignored;
	bool *shared;

	if (!a || a->shipped || !a->devices_n)
		return;
	shared = checked_calloc(w->topology->devices_n + 1, sizeof(*shared));
	for (size_t i = 0; i < a->devices_n; i++)
		if (a->devices[i].device && a->devices[i].device->kind != SIM_PHONE)
			shared[a->devices[i].device - w->topology->devices] = true;
	m.verb = (char *)"provider_close";
	sim_host_post(w->host, p, APP_CTI_APPLICATION, SIG_AppCommand, &m, &ignored);
	if (quiesce(w))
		call_lines(w, shared);
	free(shared);
}

void proof_run(struct sim_host *host, struct watch *w, fresh_change *change)
{
	size_t n;
	struct sim_program *p = sim_host_programs(host, &n);

	watch_look(w);
	watch_replica_isolation(w);
	watch_copies_check(w, false);
	watch_prediction(w);
	w->partial = can_stay_degraded(w);
	if (w->partial && quiesce(w))
		call_lines(w, NULL);
	w->partial = false;
	if (!w->breach.broken && quiesce(w))
		call_lines(w, NULL);
	for (size_t i = 0; i < n && !w->breach.broken && !w->fresh; i++)
		if (p[i].app == SDL_APP_CTI)
			close_provider(w, &p[i]);
	watch_reasons(w);
	watch_records_rest(w);
	if (w->fresh && !w->breach.broken)
		fresh_check(w, change);
}
