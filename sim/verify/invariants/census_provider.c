/* The census of a CTIManager's providers against their applications. */
#include "sim/verify/invariants/census.h"

#include "ctimanager/handler.h"
#include "ctimanager/process.h"
#include "sim/verify/invariants/watch_app_private.h"

struct watch_app *census_app_of(const struct census *c, struct sdl_pid handler)
{
	struct sdl_process *process = census_find(c, handler);

	if (!process || sdl_state(process) != READY)
		return NULL;
	return watch_app_at(c->watch, ((const struct cti_handler *)sdl_data(process))->app.node);
}

bool census_has_handle(const struct census *c, uint8_t app_node, uint64_t device, uint64_t line)
{
	struct sdl_process *process;

	for (size_t at = 0;
	     (process = census_next(c, &at, 0, SDL_APP_CTIMANAGER, CTIM_CTI_HANDLER));) {
		const struct cti_handler *h = sdl_data(process);
		const struct ctim_provider_device *d = ctim_provider_device(&h->provider, device);
		const struct ctim_provider_line *l = ctim_provider_line(&h->provider, line);

		if (h->app.node == app_node && d && (!line || (l && l->device == d)))
			return true;
	}
	return false;
}

/* CTF-10. A change of the configuration can take a device or the right to it away. */
static void check_acquired(struct census *c, const struct watch_app *a, const struct cti_handler *h)
{
	const struct watch *w = c->watch;

	for (uint64_t left = a->acquired; left && !w->changes_n && !w->administered_ns;
	     left &= left - 1) {
		const char *name = w->topology->devices[__builtin_ctzll(left)].name;

		census_expect(c, WATCH_REST_ACQUIRED,
			      name_list_has(&h->control.acquired, name) ||
				      name_list_has(&h->control.known, name),
			      "%s has acquired %s, but its CTIManager does not know that", a->name,
			      name);
	}
}

/* USR-04, SUP-02 */
static void check_list(struct census *c, const struct watch_app *a, const struct cti_handler *h)
{
	const struct sim_topology *t = c->watch->topology;

	for (size_t i = 0; a->has_list && i < t->devices_n && i < 64; i++) {
		const char *name = t->devices[i].name;
		const bool has = name_list_has(&h->control.known, name) ||
				 name_list_has(&h->control.acquired, name);

		census_expect(c, WATCH_VIEW, has == (a->listed >> i & 1),
			      "%s was not told that it has %s %s", a->name, has ? "gained" : "lost",
			      name);
	}
}

/* With several providers, it is not known which one a CTIHandler serves. */
static void check_provider(struct census *c, const struct watch_app *a, const struct cti_handler *h)
{
	const struct app_filter *f;
	size_t devices = 0;

	if (!a->in_service || (a->in_service & (a->in_service - 1)))
		return;
	f = &a->filter[__builtin_ctzll(a->in_service)];
	for (size_t i = 0; i < a->devices_n; i++)
		devices += watch_provider_of(&a->devices[i]) == a->in_service;
	census_expect(c, WATCH_REST_OPENS, h->provider.devices.n == devices,
		      "%s has %zu devices open, but its CTIManager has %u", a->name, devices,
		      h->provider.devices.n);
	check_acquired(c, a, h);
	check_list(c, a, h);
	census_expect(c, WATCH_REST_ANSWERS, !h->provider.pending.n && !h->control.busy,
		      "%s: a request or a change of its user is pending at its CTIManager",
		      a->name);
	census_expect(c, WATCH_VIEW, h->capabilities == f->capabilities,
		      "%s was not told that its capabilities are %u", a->name, h->capabilities);
	census_expect(c, WATCH_REST_SETTINGS,
		      h->extended == a->extended &&
			      (f->uncertain || a->shipped ||
			       (h->filter & (FILTER_PARK | FILTER_KEYS)) ==
				       (f->granted & (FILTER_PARK | FILTER_KEYS))),
		      "%s asked for event filter %u, but its CTIManager has %u", a->name,
		      f->granted, h->filter);
}

void census_providers(struct census *c, const struct sim_program *p)
{
	size_t connections = 0, ready = 0, in_service = 0, monitors = 0, first = 0;
	struct sdl_process *process;

	for (size_t at = 0; (process = census_next(c, &at, p->node, p->app, CTIM_CTI_HANDLER));) {
		const struct cti_handler *h = sdl_data(process);
		const struct watch_app *a = census_app_of(c, sdl_self(process));

		connections += !h->refusal;
		ready += sdl_state(process) == READY;
		if (!a)
			continue;
		check_provider(c, a, h);
		monitors += h->monitors;
		census_expect(c, WATCH_HEARTBEATS,
			      sdl_timer_running(process, SIG_CtiHeartbeatTimer) &&
				      sdl_timer_running(process, SIG_CtiServerHeartbeatTimer),
			      "%s has no heartbeat timer for %s", p->name, a->name);
	}
	for (const struct watch_app *a = c->watch->apps; a; a = a->next)
		for (size_t i = 0; i < WATCH_PROVIDERS; i++)
			in_service += a->login[i].node == p->node && (a->in_service >> i & 1);
	census_expect(c, WATCH_REST_OPENS, ready == in_service,
		      "%s has %zu providers, but %zu are in service there", p->name, ready,
		      in_service);
	process = census_next(c, &first, p->node, p->app, CTIM_PARK_MONITOR);
	census_expect(c, WATCH_REST_SETTINGS, ctim_park_monitor_watchers(process) == monitors,
		      "%s does not report parked calls to exactly the %zu providers that want them",
		      p->name, monitors);
	census_count(c, p, COUNTER_CTI_CONNECTION_ACTIVE, connections);
}
