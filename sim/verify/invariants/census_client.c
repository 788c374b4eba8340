/* The census of libcti's providers against their CTIManagers. */
#include "sim/verify/invariants/census.h"

#include "ctimanager/client/client.h"
#include "ctimanager/client/provider.h"

/* A device or line that is still being retried is left to the application's own checks. */
static void check_device(struct census *c, const struct sim_program *p, const struct cti_device *d)
{
	if (d->state != CTI_OPEN)
		return;
	census_expect(c, WATCH_REST_OPENS,
		      census_has_handle(c, p->node, d->wire, 0) && !d->close_seq && !d->deferred,
		      "%s has a stale handle or request for %s", p->name, d->name);
	for (const struct cti_line *l = d->lines; l; l = l->next)
		census_expect(c, WATCH_REST_OPENS,
			      l->state != CTI_OPEN ||
				      (l->wire && census_has_handle(c, p->node, d->wire, l->wire) &&
				       !l->close_seq && !l->calls),
			      "%s has a stale handle, request or call for line %s of %s", p->name,
			      l->dn, d->name);
}

void census_client(struct census *c, const struct sim_program *p)
{
	struct sdl_process *process;

	for (size_t at = 0; (process = census_next(c, &at, p->node, p->app, CTI_TYPE_PROVIDER));) {
		const struct provider *provider = sdl_data(process);

		if (sdl_state(process) != PROVIDER_IN_SERVICE)
			continue;
		census_expect(c, WATCH_REST_ANSWERS,
			      !provider->reopening && !provider->regaining &&
				      !provider->regain_again,
			      "%s has not finished reopening", p->name);
		census_expect(c, WATCH_REST_PROVIDERS, !provider->last_refusal,
			      "%s is in service, but its status shows a refusal", p->name);
		census_expect(c, WATCH_HEARTBEATS,
			      sdl_timer_running(process, SIG_ClientHeartbeatTimer),
			      "%s has no heartbeat timer", p->name);
		for (const struct cti_device *d = provider->opened.devices; d; d = d->hh.next)
			check_device(c, p, d);
	}
}
