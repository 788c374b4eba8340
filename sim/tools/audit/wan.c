/*
 * The sites of the simulated cluster, and their WAN failures.
 *
 * A company can have more sites than the simulator. That does not matter, because only one link fails
 * at a time, in a fork: everything at that site moves to the spare site ISOLATED, whose link then fails.
 * Until then the simulator's sites only assign SRST routers, which are shared if there are too many.
 */
#include "sim/tools/audit/simulation.h"

#include "common/base/srst.h"
#include "common/msg/address.h"
#include "common/msg/messages.h"
#include "sim/host/fault/wan.h"
#include "sim/host/fault/wiring.h"
#include "sim/tools/audit/sites.h"

#define ISOLATED    1
#define ROUTERS_MAX 24 /* leaves enough programs for the applications */

static void add_router(struct audit *a, struct sim_site *site, size_t index)
{
	site->router = (uint8_t)(SRST_NODE_FIRST + index);
	site->router_name = audit_format(a, "%s" SIM_ROUTER_SUFFIX, site->name);
}

static void add_pool(struct sim_site *site, const struct audit_place *p)
{
	site->pools[site->pools_n++] =
		(struct sim_site_pool){ p->pool, p->srst != NULL, p->monitor_s };
}

static struct sim_site *add_site(struct audit_cluster *c)
{
	struct audit *a = c->audit;
	struct sim_site *site = &c->topology.sites[c->topology.sites_n++];

	site->name = audit_format(a, AUDIT_NAME "-site%zu", c->topology.sites_n);
	site->pools = audit_alloc(a, a->places_n, sizeof(*site->pools));
	site->nodes = (const char **)audit_alloc(a, AUDIT_NODES, sizeof(*site->nodes));
	return site;
}

/* A router would use the cluster's limit of registered devices, which does not apply to it. */
static int lift_router_limit(struct audit *a, struct db_error *why)
{
	const struct param_def *limit = param_def(PARAM_MAX_REGISTERED_DEVICES);

	for (unsigned node = 0; node <= a->topology->nodes_n; node++)
		if ((!node || *audit_node(a, node)) &&
		    db_set_parameter(a->db, DB_SERVICE_CALLMANAGER, limit->name,
				     audit_format(a, "%lld",
						  (long long)(node ? a->limits[node].registered
								   : limit->max)),
				     node ? audit_node(a, node) : NULL, why) < 0)
			return -1;
	return 0;
}

int audit_wan_configure(struct audit_cluster *c, struct db_error *why)
{
	struct audit *a = c->audit;
	struct sim_topology *t = &c->topology;
	size_t *slots = audit_alloc(a, a->sites_n, sizeof(*slots)), routers = 0;

	t->sites = audit_alloc(a, ROUTERS_MAX + 1, sizeof(*t->sites));
	t->sites_n = 0;
	add_site(c);
	for (const struct audit_place *p = a->places; p < a->places + a->places_n; p++) {
		size_t *slot = &slots[p->site - a->sites];

		if (!p->srst)
			continue;
		if (!*slot)
			*slot = ISOLATED + routers++ % ROUTERS_MAX;
		if (*slot == t->sites_n)
			add_router(a, add_site(c), *slot);
		add_pool(&t->sites[*slot], p);
	}
	if (!routers)
		return 0;
	add_router(a, t->sites, 0);
	return lift_router_limit(a, why);
}

/* Does at once what the missed keepalives would do: the CallManager closes the connection, and the phone
 * starts again from the top of its group. Waiting would cost minutes of keepalives from all other phones. */
static int disconnect(struct audit_cluster *c, const struct audit_device *d, struct sim_error *err)
{
	const uint8_t node = audit_healthy(c->audit)->at[d - c->audit->devices];
	StationClosed closed = STATION_CLOSED__INIT;

	closed.device_name = (char *)d->is->name;
	closed.below = UINT64_MAX;
	if (node && sim_host_post(c->host, sim_host_program_at(c->host, node, SDL_APP_CALLMANAGER),
				  d->is->sip ? CM_SIP_STATION_INIT : CM_STATION_INIT,
				  SIG_StationClosed, &closed, err) < 0)
		return -1;
	return sim_host_unplug(c->host, d->is, true, err) < 0
		       ? -1
		       : sim_host_unplug(c->host, d->is, false, err);
}

/* ISOLATED is the first site, so it takes precedence over a pool's earlier one. */
int audit_wan_fail(struct audit_cluster *c, const struct audit_site *site, struct sim_error *err)
{
	const struct audit *a = c->audit;
	struct sim_site *isolated = c->topology.sites;
	struct param_set params;
	bool at_once;

	/* If no times are reported and only phones are cut off, it does not matter when they notice. */
	sim_host_params(c->host, 0, &params);
	at_once = !c->topology.realistic && !site->nodes &&
		  !param_value(&params, PARAM_STATION_OWN_KEEPALIVES);
	for (const struct audit_place *p = a->places; p < a->places + a->places_n; p++)
		if (p->site == site)
			add_pool(isolated, p);
	for (unsigned node = 1; node <= a->topology->nodes_n; node++)
		if (audit_has(site->nodes, node)) {
			isolated->nodes[isolated->nodes_n++] = audit_node(a, node);
			sim_wan_place(c->host, (uint8_t)node, ISOLATED);
		}
	for (size_t i = 0; i < a->apps_n; i++)
		if (a->apps[i].site == site) {
			sim_wan_place(c->host, audit_stand_in_node(c, i), ISOLATED);
			at_once = false;
		}
	for (const struct audit_device *d = a->devices; d < a->devices + a->devices_n; d++) {
		if (d->pool->place->site != site || d->is->kind != SIM_PHONE || d->excluded)
			continue;
		if (!at_once)
			sim_host_rewire(c->host, d->is);
		else if (disconnect(c, d, err) < 0)
			return -1;
	}
	if (sim_wan_set(c->host, ISOLATED, true, err) < 0)
		return -1;
	return audit_cluster_advance(c,
				     at_once ? param_ns(&params, PARAM_STATION_BOOT_TIME)
					     : audit_cluster_silence_ns(c),
				     err);
}
