/* The failures that an audit simulates. */
#include "sim/tools/audit/audit.h"

#include <string.h>

#include "common/db/db_sip.h"
#include "sim/tools/audit/simulate/sites.h"
#include "sim/topology/site.h"
#include "sim/topology/trunk_place.h"

#define SINGLES_MAX  (3 * SIM_TOPOLOGY_NODES)
#define FAILURES_MAX (1 + SINGLES_MAX + AUDIT_SITES_MAX + SINGLES_MAX * SINGLES_MAX / 2)

/* A node that is in both sets fails as a whole. */
static void add(struct audit *a, enum audit_scope scope, const char *kind, const char *name,
		uint32_t callmanagers, uint32_t ctimanagers)
{
	a->failures[a->failures_n++] = (struct audit_failure){
		.name = name,
		.kind = kind,
		.scope = scope,
		.callmanagers = callmanagers & audit_callmanagers(a),
		.ctimanagers = ctimanagers & audit_ctimanagers(a),
		.nodes = callmanagers & ctimanagers,
	};
}

static bool has_resource(const struct audit *a, unsigned node)
{
	for (size_t i = 0; i < a->topology->media_resources_n; i++)
		if (sim_resource_host(a->topology, &a->topology->media_resources[i]) == node)
			return true;
	return false;
}

void audit_list_failures(struct audit *a)
{
	audit_read_sites(a);
	a->failures = audit_alloc(a,
				  FAILURES_MAX + a->sites_n + a->topology->gateways_n +
					  a->topology->media_resources_n +
					  a->topology->sip_trunks_n * DB_TRUNK_DESTINATIONS_MAX,
				  sizeof(*a->failures));
	add(a, AUDIT_HEALTHY, "healthy", "healthy", 0, 0);
	for (unsigned node = 1; node <= a->topology->nodes_n; node++) {
		const struct sim_node *n = &a->topology->nodes[node - 1];
		uint32_t bit = 1u << node;

		if (n->callmanager || n->ctimanager || has_resource(a, node))
			add(a, AUDIT_SINGLE, "node", n->name, bit, bit);
		a->failures[a->failures_n - 1].hosts_media |= has_resource(a, node);
		if (n->callmanager)
			add(a, AUDIT_SINGLE, "callmanager",
			    audit_format(a, "%s:callmanager", n->name), bit, 0);
		if (n->ctimanager)
			add(a, AUDIT_SINGLE, "ctimanager",
			    audit_format(a, "%s:ctimanager", n->name), 0, bit);
	}
}

static bool has_failure(const struct audit *a, const char *name)
{
	for (size_t i = 0; i < a->failures_n; i++)
		if (!strcasecmp(a->failures[i].name, name))
			return true;
	return false;
}

static bool has_room_for_site(const struct audit *a)
{
	size_t sites = 0;

	for (size_t i = 0; i < a->failures_n; i++)
		sites += a->failures[i].scope == AUDIT_SITE;
	return sites < AUDIT_SITES_MAX;
}

int audit_add_site(struct audit *a, const char *option, struct sim_error *err)
{
	const char *equals = audit_find_equals(a, option);
	const char *list = equals ? equals + 1 : option;
	const char *name = equals && equals > option
				   ? audit_format(a, "site %.*s", (int)(equals - option), option)
				   : audit_format(a, "site %s", list);
	uint8_t nodes[SIM_TOPOLOGY_NODES];
	int n = audit_read_nodes(a, "site", list, nodes, SIM_TOPOLOGY_NODES, err);
	uint32_t bits = 0;

	if (n < 0 && !equals)
		sim_error_append(err, "\nGive the nodes of a site, as in --site NAME=NODE,NODE.");
	if (n < 0)
		return -1;
	if (has_failure(a, name))
		return sim_fail(err, SIM_USAGE, "audit: --site: %.100s is given twice", name);
	if (!has_room_for_site(a))
		return sim_fail(err, SIM_USAGE, "audit: give at most %d sites", AUDIT_SITES_MAX);
	for (int i = 0; i < n; i++)
		bits |= 1u << nodes[i];
	add(a, AUDIT_SITE, "site", name, bits, bits);
	return audit_place_nodes(a, name + strlen("site "), bits, err);
}

/* A site that only --site defines has no phones, so its outage says everything. The main site has no
 * link of its own, unless all CallManagers are at other proposed sites. */
static void add_wan_failures(struct audit *a)
{
	uint32_t central = a->topology->sites_declared ? UINT32_MAX : a->sites->nodes;

	for (const struct audit_site *s = a->sites; s < a->sites + a->sites_n; s++)
		central |= strcmp(s->from, "option") ? 0 : s->nodes;
	for (struct audit_site *s = a->sites; s < a->sites + a->sites_n; s++) {
		bool programs = s->nodes;

		for (size_t i = 0; i < a->apps_n; i++)
			programs = programs || a->apps[i].site == s;
		if (!(programs || s->devices_n) || !strcmp(s->from, "option") ||
		    (s == a->sites && (central & audit_callmanagers(a) || a->sites_n == 1)))
			continue;
		add(a, AUDIT_SITE, "wan", audit_format(a, "WAN of %s", s->name), 0, 0);
		s->wan = &a->failures[a->failures_n - 1];
		s->wan->wan = s;
		s->wan->branch = !programs;
	}
}

static void add_outage(struct audit *a, const char *site, uint32_t nodes)
{
	const char *name = audit_format(a, "site %s", site);

	if (nodes & (nodes - 1) && !has_failure(a, name) && has_room_for_site(a))
		add(a, AUDIT_SITE, "site", name, nodes, nodes);
}

void audit_add_topology_sites(struct audit *a)
{
	const struct sim_topology *t = a->topology;
	uint32_t stored = ~t->nodes_assumed, hub = 0;

	for (size_t i = 0; i < a->sites_n; i++) /* --site overrides what is stored */
		stored &= ~a->sites[i].nodes;
	for (size_t i = 0; i < t->sites_n; i++) {
		uint32_t bits = 0;

		for (size_t k = 0; k < t->sites[i].nodes_n; k++)
			bits |= 1u << sim_topology_node(t, t->sites[i].nodes[k]);
		add_outage(a, t->sites[i].name, bits & stored);
	}
	for (unsigned node = 1; !t->sites_declared && node <= t->nodes_n; node++)
		if (*audit_node(a, node) && !sim_site_of_node(t, audit_node(a, node)))
			hub |= 1u << node;
	add_outage(a, AUDIT_HUB, hub & stored);
	audit_complete_sites(a);
	add_wan_failures(a);
}

const struct audit_indexes *audit_affected(const struct audit *a, const struct audit_failure *f)
{
	static const struct audit_indexes none;

	return f->host ? &none : f->branch ? &f->wan->phones : &a->all_devices;
}

/* Two failures on one node are the same as the failure of that node. */
void audit_add_pairs(struct audit *a)
{
	const struct audit_failure *singles = a->failures + 1, *end = singles;

	while (end < a->failures + a->failures_n && end->scope == AUDIT_SINGLE)
		end++;
	for (const struct audit_failure *f = singles; f < end; f++)
		for (const struct audit_failure *g = f + 1; g < end; g++)
			if (!((f->callmanagers | f->ctimanagers) &
			      (g->callmanagers | g->ctimanagers)))
				add(a, AUDIT_PAIR, "pair",
				    audit_format(a, "%s + %s", f->name, g->name),
				    f->callmanagers | g->callmanagers | f->nodes | g->nodes,
				    f->ctimanagers | g->ctimanagers | f->nodes | g->nodes);
}
