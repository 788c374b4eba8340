/* Compares the causes that applications are given with what has happened to the cluster. Most checks
 * need a run without slow links, freezes or configuration changes, in which all programs learn of a
 * failure at once. */
#include "sim/verify/invariants/watch_app_private.h"

#include "common/base/cti_error.h"
#include "common/base/param.h"
#include "ctimanager/device.h"

#define NOTICED_NS 1000000000LL /* within this time, all programs know of a start or an end */

#define CAUSE(name) OUT_OF_SERVICE_CAUSE__##name

static bool is_plain(const struct watch *w)
{
	return !w->split && !w->settings_n && !w->administered_ns && !w->reset;
}

static uint8_t ctimanager_of(const struct watch_app *a, const struct app_device *d)
{
	return a->login[__builtin_ctzll(watch_provider_of(d))].node;
}

/* In a scenario, the checker's topology already has the changes that follow the current entry. */
static const struct sim_group *first_group_of(const struct watch *w, const struct sim_device *d)
{
	const struct sim_topology *first = sim_host_first_topology(w->host);
	const struct sim_device *at_first = sim_topology_device(first, d->name);

	return at_first ? sim_topology_group_of(first, at_first)
			: sim_topology_group_of(w->topology, d);
}

/* Whether `runs` holds for a member of the device's group. With `below`, only better members count. */
static bool some_member(const struct watch *w, const struct sim_device *d, uint32_t below,
			bool (*runs)(const struct watch *w, uint32_t node, uint16_t app,
				     int64_t since_ns))
{
	const struct sim_group *g = first_group_of(w, d);

	for (size_t i = 0; i < g->nodes_n; i++) {
		uint32_t node = (uint32_t)sim_topology_node(w->topology, g->nodes[i]);

		if (node == below)
			break;
		if (runs(w, node, SDL_APP_CALLMANAGER, w->now_ns - NOTICED_NS))
			return true;
	}
	return false;
}

static bool has_had_room(const struct watch *w, uint32_t node, uint16_t app, int64_t since_ns)
{
	return watch_steady(w, node, app, since_ns) && !watch_was_full(w, node);
}

static bool started_within(const struct watch *w, uint8_t ctimanager, int64_t ns)
{
	return w->now_ns < ns || !watch_steady(w, ctimanager, SDL_APP_CTIMANAGER, w->now_ns - ns);
}

/* After its start, a CTIManager that finds only full members waits for those it has not reached. */
static bool lacks_members(const struct watch *w, uint8_t ctimanager, const struct sim_device *d)
{
	struct param_set params;
	int64_t reached_ns;

	sim_host_params(w->host, ctimanager, &params);
	reached_ns = param_ns(&params, PARAM_SDL_LINK_KEEPALIVE_TIMEOUT) +
		     param_ns(&params, PARAM_STATION_RETRY_INTERVAL);
	if (started_within(w, ctimanager, NOTICED_NS))
		return true;
	if (started_within(w, ctimanager, reached_ns + NOTICED_NS))
		return !some_member(w, d, 0, has_had_room);
	return !some_member(w, d, 0, watch_steady);
}

static bool is_true(const struct watch *w, const struct watch_app *a, const struct app_device *d,
		    int cause)
{
	int64_t since_ns = d->served_ns - NOTICED_NS;
	bool phone = d->device->kind == SIM_PHONE;
	bool phone_gone = phone && !watch_steady(w, SIM_NODE_PHONES, SDL_APP_PHONES, since_ns);

	if (cause == CAUSE(REHOMING_FAILURE))
		return watch_crowded(w);
	/* A phone keeps its last cause until it registers again. */
	if (d->service != TOLD_IN_SERVICE && (phone || cause != CAUSE(NOCALLMANAGER_AVAILABLE)))
		return true;
	switch (cause) {
	case CAUSE(CALLMANAGER_FAILURE):
		return !watch_steady(w, d->node, SDL_APP_CALLMANAGER, since_ns) || phone_gone;
	case CAUSE(NOCALLMANAGER_AVAILABLE):
		return lacks_members(w, ctimanager_of(a, d), d->device);
	case CAUSE(REHOME_TO_HIGHER_PRIORITY_CM):
		return some_member(w, d->device, d->node, watch_ran);
	case CAUSE(DEVICE_FAILURE):
		return phone_gone;
	case CAUSE(DEVICE_UNREGISTERED):
		return phone_gone || (a->extended && d->device->kind == SIM_PORT);
	default:
		return cause == CAUSE(CTIMANAGER_FAILURE); /* checked with the provider */
	}
}

void watch_cause_of_outage(struct watch *w, const struct watch_app *a, const struct app_device *d,
			   int cause)
{
	if (cause == CAUSE(REHOMING_FAILURE))
		watch_check(w, WATCH_TRUE_CAUSE,
			    d->service == TOLD_OUT_OF_SERVICE &&
				    (w->split || d->cause != CAUSE(CALLMANAGER_FAILURE)),
			    "%s: a rehome of %s failed that had not begun", a->name, d->name);
	if (is_plain(w) && d->device && !d->device->outside && d->handle)
		watch_check(w, WATCH_TRUE_CAUSE, is_true(w, a, d, cause),
			    "%s: %s went out of service with cause %d, which does not apply",
			    a->name, d->name, cause);
}

void watch_cause_of_close(struct watch *w, const struct watch_app *a, const struct app_device *d,
			  uint32_t reason)
{
	/* A close that succeeds after its request has timed out has no reason. */
	watch_check(w, WATCH_CLOSED_WHY, reason != CTIERR_SUCCESS || w->split,
		    "%s: %s or its line was closed without a reason", a->name, d->name);
	if (reason == CTIERR_RESOURCE_NOT_AVAILABLE && d->device) {
		/* A rehome ends unreported for the observer of a port without an owner, and when the
		 * provider fails over. */
		bool rehoming = d->cause == CAUSE(REHOME_TO_HIGHER_PRIORITY_CM) &&
				(d->registered || !a->extended) &&
				!a->login[__builtin_ctzll(watch_provider_of(d))].lost_ns;

		watch_check(w, WATCH_CLOSED_WHY,
			    watch_crowded(w) && !rehoming &&
				    (!is_plain(w) || !some_member(w, d->device, 0, has_had_room)),
			    "%s: %s was closed before all members had refused it", a->name,
			    d->name);
		return;
	}
	/* MED-06 is checked by a CallManager, so the open may have succeeded without one. */
	if (is_plain(w) && d->device &&
	    reason != CTIERR_DEVICE_REGISTRATION_FAILED_NOT_SUPPORTED_MEDIATYPE)
		watch_check(w, WATCH_CLOSED_WHY,
			    ctim_device_error_is_media(reason) &&
				    (w->uses[d->device - w->topology->devices].shared ||
				     (a->in_service & (a->in_service - 1))),
			    "%s: %s or its line was closed with %s", a->name, d->name,
			    cti_error_name(reason));
}

static void provider_lost(struct watch *w, const struct watch_app *a, const struct app_login *l,
			  const ProviderEvent *m)
{
	uint64_t bit = UINT64_C(1) << m->provider_id % 64;

	watch_check(w, WATCH_PROVIDER_LOST,
		    (a->in_service & bit) && m->node == l->node &&
			    m->cause == CAUSE(CTIMANAGER_FAILURE),
		    "%s: ProviderOutOfService is repeated or has another node or cause", a->name);
	for (size_t i = 0; i < a->devices_n; i++) {
		const struct app_device *d = &a->devices[i];

		if (d->handle && watch_provider_of(d) == bit)
			watch_check(w, WATCH_PROVIDER_LOST,
				    d->service == TOLD_OUT_OF_SERVICE &&
					    !watch_any_call(a, d->name, NULL),
				    "%s: its provider went out of service before %s", a->name,
				    d->name);
	}
	if (!is_plain(w))
		return;
	watch_check(w, WATCH_TRUE_CAUSE,
		    !watch_steady(w, l->node, SDL_APP_CTIMANAGER, l->served_ns - NOTICED_NS) &&
			    m->no_backup == !l->order[1],
		    "%s left the CTIManager of node %u, which is running, or misreports its backup",
		    a->name, l->node);
}

static void provider_found(struct watch *w, const struct watch_app *a, const struct app_login *l,
			   const ProviderEvent *m)
{
	watch_check(w, WATCH_PROVIDER_LOST, !(a->in_service >> m->provider_id % 64 & 1),
		    "%s: ProviderInService is repeated", a->name);
	if (!is_plain(w) || w->guessed || watch_parameter(w, "Maximum CTI Connections", 0))
		return;
	for (size_t i = 0; i < SIM_TOPOLOGY_NODES && l->order[i] && l->order[i] != m->node; i++)
		watch_check(
			w, WATCH_LIST_ORDER,
			!watch_steady(w, l->order[i], SDL_APP_CTIMANAGER, l->lost_ns - NOTICED_NS),
			"%s uses the CTIManager of node %u, although that of node %u is running",
			a->name, m->node, l->order[i]);
}

void watch_cause_of_provider(struct watch *w, struct watch_app *a, uint16_t signal,
			     const ProviderEvent *m)
{
	struct app_login *l = &a->login[m->provider_id % WATCH_PROVIDERS];

	if (signal == SIG_ProviderOutOfService) {
		provider_lost(w, a, l, m);
		l->lost_ns = w->now_ns;
	} else if (signal == SIG_ProviderInService) {
		provider_found(w, a, l, m);
		l->served_ns = w->now_ns;
	} else if (signal == SIG_ProviderClosed) {
		watch_check(w, WATCH_PROVIDER_LOST, m->reason != CTIERR_TIMEOUT,
			    "%s: its provider ended after a timeout instead of failing over",
			    a->name);
	}
}
