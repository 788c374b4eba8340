/* Whether a fault keeps a device from serving calls, and whether its failover is still under way. */
#include "sim/state/effects_private.h"

#include "common/msg/address.h"
#include "sim/host/host_private.h"
#include "sim/topology/trunk_place.h"

#define SECOND_NS INT64_C(1000000000)
/* From the detection of a fault until a device can be back. After a silent fault, connections to the
 * failed server must time out first. */
#define LOUD_FAILOVER_NS   (15 * SECOND_NS)
#define SILENT_FAILOVER_NS (60 * SECOND_NS)
/* A gateway or phone can wait for its next keepalive before it tries another node. */
#define KEEPALIVE_NS (30 * SECOND_NS)
/* Calls that were on their way still fail this long after a device has returned, and a rehome takes
 * no longer. */
#define AFTERMATH_NS SECOND_NS

static bool is_silent(const struct effect *fault)
{
	for (const struct target *t = fault->targets; t; t = t->next)
		if (sim_fault_def(t->kind)->properties & FAULT_DIVIDES)
			return true;
	return false;
}

/* A large cluster, and one with a directory, needs longer. Reading the parameters is slow. */
static int64_t failover_ns(const struct effects *all, struct effect *fault)
{
	const struct sim_topology *t = sim_host_options(all->host)->topology;
	struct param_set params;
	int64_t rate;

	if (fault->failover_ns)
		return fault->failover_ns;
	sim_host_params(all->host, 0, &params);
	rate = param_value(&params, PARAM_STATION_REGISTRATION_RATE);
	fault->failover_ns = is_silent(fault) ? SILENT_FAILOVER_NS : LOUD_FAILOVER_NS;
	fault->failover_ns += effects_opening_ns(t, &params);
	if (rate)
		fault->failover_ns += (int64_t)t->devices_n * SECOND_NS / rate;
	return fault->failover_ns;
}

int64_t effects_opening_ns(const struct sim_topology *t, const struct param_set *params)
{
	return param_ns(params, PARAM_PROVIDER_OPEN_TIME) +
	       (int64_t)t->directory_servers_n * param_ns(params, PARAM_DIRECTORY_SERVER_TIMEOUT) +
	       (int64_t)t->devices_n * param_ns(params, PARAM_PROVIDER_OPEN_DEVICE_TIME);
}

static bool concerns_program(const struct effects *all, const struct effect *e,
			     const struct state_program *program)
{
	struct uses u = {};

	uses_add(&u, program);
	return effect_concerns(all, e, &u, false, false);
}

static bool stops_program(const struct effect *e, const struct state_program *program)
{
	for (const struct target *t = e->targets; t; t = t->next)
		if (!t->repairs && t->a == program && !t->b)
			return true;
	return false;
}

static enum effect_part failed_part(struct effects *all, const struct view *v,
				    const struct effect *e)
{
	const struct state_program *callmanager =
		state_program_at(all->state, v->is.was_at, SDL_APP_CALLMANAGER);

	if (!e->is_fault)
		return EFFECT_REHOME;
	if (v->role == ROLE_OBSERVER && stops_program(e, v->program))
		return EFFECT_APPLICATION;
	if (v->role != ROLE_OBSERVER && v->role != ROLE_CONTROLLER)
		return EFFECT_CALLMANAGER;
	if (concerns_program(all, e, callmanager))
		return EFFECT_CALLMANAGER;
	return EFFECT_CTIMANAGER;
}

static struct effect_hindrance because_of(struct effects *all, const struct view *v,
					  const struct effect *e, enum effect_hindrance_kind kind)
{
	return (struct effect_hindrance){
		.kind = kind, .part = failed_part(all, v, e), .fault = e->text, .since_ns = e->at_ns
	};
}

static bool has_callmanager(const struct effects *all, const struct view *v)
{
	const struct sim_topology *t = sim_host_options(all->host)->topology;
	const struct sim_device *device = sim_topology_device(t, v->device->name);
	const struct db_gateway *gateway = sim_topology_gateway(t, v->device->name);
	const struct sim_group *group = nullptr;

	if (device)
		group = sim_topology_group_of(t, device);
	else if (gateway)
		group = sim_gateway_group(t, gateway);
	for (size_t i = 0; group && i < group->nodes_n; i++) {
		const uint8_t node = (uint8_t)sim_topology_node(t, group->nodes[i]);
		const struct sim_program *p =
			sim_host_program_at(all->host, node, SDL_APP_CALLMANAGER);

		if (p && p->state == SIM_READY)
			return true;
	}
	return false;
}

static bool has_ctimanager(const struct sim_host *host, const struct sim_program *app)
{
	for (const struct sim_program *p = host->programs; p < host->programs + host->programs_n;
	     p++)
		if (p->app == SDL_APP_CTIMANAGER && sim_host_reaches(host, app, p))
			return true;
	return false;
}

/* Whether the servers that the device needs are running somewhere, and its application too. */
static bool has_backup(const struct effects *all, const struct view *v)
{
	const struct sim_program *app = v->role == ROLE_OBSERVER ? v->program->is : nullptr;

	if (app && (app->state != SIM_READY || !has_ctimanager(all->host, app)))
		return false;
	return has_callmanager(all, v);
}

static struct effect_hindrance while_in_service(struct effects *all, const struct view *v,
						int64_t now_ns)
{
	const struct sim_program *server =
		sim_host_program_at(all->host, v->is.at, SDL_APP_CALLMANAGER);
	/* A repair has ended the fault of a server that is still starting. */
	const bool starting = server && server->state != SIM_READY;
	const struct effect *undetected = blame_view(all, v, v->is.at, starting);
	struct effect_hindrance h = {};

	if (undetected)
		return because_of(all, v, undetected,
				  has_backup(all, v) ? EFFECT_FAILOVER : EFFECT_OUTAGE);
	if (v->returned && now_ns < v->is.since_ns + AFTERMATH_NS) {
		h = because_of(all, v, v->returned, EFFECT_FAILOVER);
		h.until_ns = v->is.since_ns + AFTERMATH_NS;
	}
	return h;
}

static struct effect_hindrance while_out(struct effects *all, const struct view *v, int64_t now_ns)
{
	struct effect_hindrance h = {};
	int64_t until_ns;

	if (!v->blamed) {
		const struct effect *newest = all->list[all->n - 1];

		if (v->is.closed || newest->is_fault || now_ns >= v->is.left_ns + AFTERMATH_NS)
			return h;
		h = because_of(all, v, newest, EFFECT_FAILOVER);
		h.until_ns = v->is.left_ns + AFTERMATH_NS;
		return h;
	}
	if (!has_backup(all, v))
		return because_of(all, v, v->blamed, EFFECT_OUTAGE);
	until_ns = v->is.left_ns + failover_ns(all, v->blamed);
	if (v->role == ROLE_GATEWAY || v->role == ROLE_PHONE)
		until_ns += KEEPALIVE_NS;
	if (now_ns < until_ns) {
		h = because_of(all, v, v->blamed, EFFECT_FAILOVER);
		h.until_ns = until_ns;
		return h;
	}
	/* It is now up to the application that its device stays out of service. */
	return v->role == ROLE_OBSERVER ? h : because_of(all, v, v->blamed, EFFECT_OUTAGE);
}

static bool has_observer(const struct device *d)
{
	for (const struct view *v = d->views; v; v = v->next)
		if (v->role == ROLE_OBSERVER)
			return true;
	return false;
}

/* A CTIManager speaks for an application that has no event log. */
static bool speaks_for_device(const struct view *v)
{
	if (!v->is.was_at || view_only_watches(v))
		return false;
	return v->role != ROLE_CONTROLLER || !has_observer(v->device);
}

struct effect_hindrance effects_hindrance(struct effects *all, const char *device, int64_t now_ns)
{
	const struct device *d = all->n ? effects_device(all, device, false) : nullptr;
	struct effect_hindrance worst = {};

	for (const struct view *v = d ? d->views : nullptr; v; v = v->next) {
		struct effect_hindrance h;

		if (!speaks_for_device(v))
			continue;
		h = v->is.at ? while_in_service(all, v, now_ns) : while_out(all, v, now_ns);
		/* One of several applications is enough, as when a standby has taken over. */
		if (v->is.at && !h.kind)
			return h;
		if (h.kind > worst.kind)
			worst = h;
	}
	return worst;
}
