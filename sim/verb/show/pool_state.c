#include "sim/verb/show/pool_state.h"

#include <stdlib.h>

#include "common/base/checked.h"
#include "common/base/srst.h"
#include "sdl/view/text.h"
#include "sim/base/json_text.h"
#include "sim/base/table.h"
#include "sim/host/fault/wan.h"
#include "sim/state/effects.h"
#include "sim/state/explain.h"

#define FAULTS_SHOWN 8 /* WAN links, and other faults */
#define PLURAL(n)    ((n) == 1 ? "" : "s")

struct phone_count {
	unsigned srst, unregistered;
	unsigned unaware; /* registered across a failed WAN link */
};

/* An array in the order of the topology's pools. One more element has the devices without a pool. */
struct pool_state {
	unsigned devices, registered;
	unsigned at[SIM_TOPOLOGY_NODES + 1]; /* by node; 0 is the SRST router */
	uint8_t router;
	struct phone_count phones;
	const struct sim_group *group;
};

static const struct sim_topology *topology_of(const struct cluster_state *s)
{
	return sim_host_options(s->host)->topology;
}

struct pool_state *sim_pool_state(const struct cluster_state *s)
{
	const struct sim_topology *t = topology_of(s);
	struct pool_state *pools = checked_calloc(t->pools_n + 1, sizeof(*pools));

	for (size_t i = 0; i < t->devices_n; i++) {
		const struct sim_device *d = &t->devices[i];
		const struct sim_pool *pool = d->pool ? sim_topology_pool(t, d->pool) : NULL;
		const struct state_process *server = state_server(s, d->name);
		const uint8_t at =
			server && server->program->source == SOURCE_ANSWER ? server->at : 0;
		struct pool_state *p = &pools[pool ? (size_t)(pool - t->pools) : t->pools_n];

		if (!p->devices++ && pool)
			p->group = sim_topology_group_of(t, d);
		if (!at) {
			p->phones.unregistered += d->kind == SIM_PHONE;
			continue;
		}
		p->registered++;
		p->at[srst_is_router(at) ? 0 : at]++;
		if (srst_is_router(at)) {
			p->router = at;
			p->phones.srst++;
		} else if (pool && d->kind == SIM_PHONE &&
			   sim_wan_between(s->host, pool->site, sim_wan_site_of(s->host, at))) {
			p->phones.unaware++;
		}
	}
	return pools;
}

void sim_pools_print(const struct cluster_state *s, FILE *out)
{
	const struct sim_topology *t = topology_of(s);
	struct pool_state *pools = sim_pool_state(s);
	struct sim_table *table = sim_table_new();

	sim_table_row(table, "POOL\tSITE\tDEVICES\tUNREGISTERED\tREGISTERED AT");
	for (size_t i = 0; i <= t->pools_n; i++) {
		const struct pool_state *p = &pools[i];
		char cell[600];
		struct sdl_text nodes = sdl_text_in(cell, sizeof(cell));

		if (!p->devices)
			continue;
		for (uint8_t node = 0; node <= SIM_TOPOLOGY_NODES; node++)
			if (p->at[node])
				sdl_text_put(&nodes, "%s%s (%u)", nodes.wanted ? ", " : "",
					     state_node_name(s, node ? node : p->router).text,
					     p->at[node]);
		sim_table_row(table, "%s\t%s\t%u\t%u\t%s", i < t->pools_n ? t->pools[i].name : "-",
			      sim_site_name(t, i < t->pools_n ? t->pools[i].site : 0), p->devices,
			      p->devices - p->registered, p->registered ? cell : "-");
	}
	sim_table_print(&table, out);
	free(pools);
}

void sim_wan_summarize(const struct cluster_state *s, const struct pool_state *pools, FILE *out)
{
	const struct sim_topology *t = topology_of(s);
	unsigned down = 0, flapping = 0, srst = 0;

	for (unsigned site = 1; site <= t->sites_n; site++) {
		const struct sim_wan_link *link = sim_wan_link(s->host, site);

		down += link->failed;
		flapping += !link->failed && link->next_ns;
	}
	for (size_t i = 0; i < t->pools_n; i++)
		srst += pools[i].phones.srst;
	if (down)
		fprintf(out, "; %u WAN link%s down", down, PLURAL(down));
	if (flapping)
		fprintf(out, "; %u WAN link%s flapping", flapping, PLURAL(flapping));
	if (srst)
		fprintf(out, "; %u phone%s in SRST", srst, PLURAL(srst));
}

/* Whether the site's WAN link is between a pool and any of its CallManagers. */
static bool uses_link(const struct cluster_state *s, unsigned pool_site,
		      const struct sim_group *group, unsigned site)
{
	for (size_t i = 0; group && i < group->nodes_n; i++) {
		const uint8_t node = (uint8_t)sim_server_number(topology_of(s), group->nodes[i]);

		if ((sim_wan_site_of(s->host, node) == site) != (pool_site == site))
			return true;
	}
	return false;
}

static struct phone_count behind_link(const struct cluster_state *s, const struct pool_state *pools,
				      unsigned site)
{
	const struct sim_topology *t = topology_of(s);
	struct phone_count n = { 0 };

	for (size_t i = 0; i < t->pools_n; i++)
		if (uses_link(s, t->pools[i].site, pools[i].group, site)) {
			n.srst += pools[i].phones.srst;
			n.unregistered += pools[i].phones.unregistered;
			n.unaware += pools[i].phones.unaware;
		}
	return n;
}

void sim_wan_faults_print(const struct cluster_state *s, const struct pool_state *pools, FILE *out)
{
	const struct sim_topology *t = topology_of(s);
	unsigned faults = 0;

	for (unsigned site = 1; site <= t->sites_n; site++) {
		const struct sim_wan_link *link = sim_wan_link(s->host, site);
		struct phone_count n;

		if ((!link->failed && !link->next_ns) || faults++ >= FAULTS_SHOWN)
			continue;
		n = behind_link(s, pools, site);
		fprintf(out, "WAN of %s %s: %u phone%s in SRST, %u unregistered",
			sim_site_name(t, site), link->next_ns ? "flapping" : "down", n.srst,
			PLURAL(n.srst), n.unregistered);
		if (n.unaware)
			fprintf(out, ", %u not yet aware of it", n.unaware);
		fputc('\n', out);
	}
	if (faults > FAULTS_SHOWN)
		fprintf(out, "and %u more; the table of sites lists them\n", faults - FAULTS_SHOWN);
}

void sim_other_faults_print(struct sim_host *host, FILE *out)
{
	unsigned faults = 0;
	struct effects *all;
	json_t *list, *e;
	size_t i;

	if (!effects_seq(host)) /* the tracker would read all logs for nothing */
		return;
	all = effects_of(host, false);
	list = effects_json(all, 0);
	json_array_foreach(list, i, e)
	{
		const size_t index = (size_t)json_integer_value(json_object_get(e, "index"));

		if (effects_is_active(all, index) && faults++ < FAULTS_SHOWN)
			fprintf(out, "%s: %s\n", sim_json_string(e, "fault"),
				sim_json_string(e, "effect"));
	}
	if (faults > FAULTS_SHOWN)
		fprintf(out, "and %u more; 'rehome status --effects' lists them\n",
			faults - FAULTS_SHOWN);
	json_decref(list);
}
