/* The sites of the simulated cluster, and their WAN failures. Site i of the audit has the number i + 1,
 * so that the main site has a link too. All sites share one SRST router. */
#include "sim/tools/audit/simulation.h"

#include "common/base/srst.h"
#include "common/msg/address.h"
#include "common/msg/messages.h"
#include "sim/host/fault/wan.h"
#include "sim/host/fault/wiring.h"
#include "sim/tools/audit/sites.h"

void audit_wan_configure(struct audit_cluster *c)
{
	struct audit *a = c->audit;
	struct sim_topology *t = &c->topology;
	struct sim_site_pool *pools = audit_alloc(a, a->places_n, sizeof(*pools));

	t->pools = memcpy(audit_alloc(a, t->pools_n, sizeof(*t->pools)), t->pools,
			  t->pools_n * sizeof(*t->pools));
	t->sites = audit_alloc(a, a->sites_n, sizeof(*t->sites));
	t->sites_n = a->sites_n;
	t->sites_declared = t->sites_fixed = true;
	for (size_t i = 0; i < a->places_n; i++)
		t->sites[a->places[i].site - a->sites].pools_n++;
	for (size_t i = 0; i < t->sites_n; i++) {
		const char *name = audit_format(a, AUDIT_NAME "-site%zu", i + 1);
		const size_t n = t->sites[i].pools_n;

		t->sites[i] = (struct sim_site){ .name = name, .id = name, .pools = pools };
		pools += n;
	}
	for (const struct audit_place *p = a->places; p < a->places + a->places_n; p++) {
		struct sim_site *site = &t->sites[p->site - a->sites];

		site->pools[site->pools_n++] =
			(struct sim_site_pool){ p->pool, p->srst, p->monitor_s };
		if (p->srst) {
			site->router = SRST_NODE_SHARED;
			site->router_name = SIM_SHARED_ROUTER_SITE SIM_ROUTER_SUFFIX;
		}
	}
	sim_sites_link(t);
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

int audit_wan_fail(struct audit_cluster *c, const struct audit_site *site, struct sim_error *err)
{
	const struct audit *a = c->audit;
	const unsigned isolated = (unsigned)(site - a->sites) + 1;
	struct param_set params;
	bool at_once;

	/* If no times are reported and only phones are cut off, it does not matter when they notice. */
	sim_host_params(c->host, 0, &params);
	at_once = !c->topology.realistic && !site->nodes &&
		  !param_value(&params, PARAM_STATION_OWN_KEEPALIVES);
	for (unsigned node = 1; node <= a->topology->nodes_n; node++)
		if (audit_has(site->nodes, node))
			sim_wan_place(c->host, (uint8_t)node, isolated);
	for (size_t i = 0; i < a->apps_n; i++)
		if (a->apps[i].site == site) {
			sim_wan_place(c->host, audit_stand_in_node(c, i), isolated);
			at_once = false;
		}
	for (const struct audit_device *d = a->devices; d < a->devices + a->devices_n; d++)
		if (at_once && d->pool->place->site == site && d->is->kind == SIM_PHONE &&
		    !d->excluded && disconnect(c, d, err) < 0)
			return -1;
	if (sim_wan_set(c->host, isolated, true, err) < 0)
		return -1;
	return audit_cluster_advance(c,
				     at_once ? param_ns(&params, PARAM_STATION_BOOT_TIME)
					     : audit_cluster_silence_ns(c),
				     err);
}
