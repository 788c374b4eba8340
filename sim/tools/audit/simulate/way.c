/* The ways out of the cluster, and the failures of the gateways and far ends that they lead to. */
#include "sim/tools/audit/simulate/service.h"

#include <ctype.h>
#include <string.h>

#include "common/db/db_sip.h"
#include "sim/base/json_text.h"
#include "sim/tools/audit/simulate/sites.h"
#include "sim/topology/trunk_place.h"

const struct audit_way *audit_way(const struct audit *a, const char *name)
{
	struct audit_way *way;

	HASH_FIND_STR(a->ways_by_name, name, way);
	return way;
}

bool audit_way_is_up(const struct audit_way *way, const struct audit_failure *f)
{
	return way->needs != f &&
	       way->callmanagers & ~f->callmanagers & ~audit_cut_off(f, way->site);
}

bool audit_way_yields(const struct audit_way *way, const char *number)
{
	return !strncmp(number, way->prefix, strlen(way->prefix)) &&
	       strlen(number) <= strlen(way->prefix) + way->significant_digits;
}

bool audit_way_dials(const struct audit *a, const struct audit_way *way, const char *number,
		     const char *partition)
{
	return audit_way_yields(way, number) &&
	       audit_reaches(a, (const char *const[]){ way->css, "" }, partition);
}

const struct audit_way *audit_next_way(const struct audit *a, const struct audit_call *call,
				       size_t *at)
{
	if (!call->circle)
		return (*at)++ ? NULL : call->way;
	while (*at < call->circle->trunks_n) {
		const size_t i = (*at)++;

		if (call->turns[i / 64] >> i % 64 & 1)
			return audit_way(a, call->circle->trunks[i]);
	}
	return NULL;
}

static void set_inbound(struct audit_way *way, const char *css, const char *prefix, int digits)
{
	way->css = css ? css : "";
	way->prefix = prefix ? prefix : "";
	way->significant_digits = (size_t)digits;
}

/* A trunk whose destinations are not all known may have another one. */
static bool needs(const struct audit_way *way, const char *host)
{
	for (size_t i = 0; way->trunk && i < way->trunk->destinations_n; i++)
		if (strcasecmp(way->trunk->destinations[i].address, host) != 0)
			return false;
	return !way->unchecked;
}

static struct audit_way *add_way(struct audit *a, const char *name, const char *pool)
{
	struct audit_way *way = &a->ways[a->ways_n++];

	*way = (struct audit_way){ .name = name, .pool = pool, .site = audit_pool_site(a, pool) };
	way->location = way->site;
	HASH_ADD_KEYPTR(hh, a->ways_by_name, name, strlen(name), way);
	return way;
}

static void add_failure(struct audit *a, json_t *hosts, struct audit_way *way, const char *host)
{
	struct audit_failure *f;
	char *key = (char *)sim_memory_text(a->memory, host);

	for (char *c = key; *c; c++)
		*c = (char)tolower((unsigned char)*c);
	if (!json_object_get(hosts, key))
		json_object_set_new_nocheck(hosts, key, json_integer((json_int_t)a->failures_n++));
	f = &a->failures[json_integer_value(json_object_get(hosts, key))];
	if (needs(way, host))
		way->needs = f;
	if (!f->name)
		*f = (struct audit_failure){
			.name = audit_format(a, "%s %s", way->trunk ? "far end" : "gateway", host),
			.kind = way->trunk ? "far_end" : "gateway",
			.scope = AUDIT_SITE,
			.host = host,
			.host_site = way->site,
			.unplugs = way->trunk ? NULL : audit_json_scratch(a, json_array()),
		};
	if (!way->trunk)
		json_array_append_new(f->unplugs, sim_json_text(way->name));
}

static void read_locations(struct audit *a)
{
	size_t n;
	const char **row = audit_query(
		a,
		"SELECT d.name, l.name FROM device d JOIN location l ON l.pkid = d.fklocation "
		"JOIN devicepool p ON p.pkid = d.fkdevicepool WHERE d.tkclass IN (2, 18) "
		"AND l.name <> '" AUDIT_HUB "' AND d.fklocation IS NOT p.fklocation",
		NULL, &n);

	for (; n; n--, row += 2) {
		const struct audit_way *way = audit_way(a, row[0]);

		for (const struct audit_site *s = a->sites; way && s < a->sites + a->sites_n; s++)
			if (!strcasecmp(row[1], s->alias ? s->alias : s->name))
				a->ways[way - a->ways].location = s;
	}
	for (size_t i = 0; i < a->ways_n; i++)
		audit_add_index(a, &a->sites[a->ways[i].location - a->sites].ways, i);
}

/* The MGCP endpoints of one host fail together, and so do all trunks to one address. */
void audit_add_ways(struct audit *a)
{
	const struct sim_topology *t = a->topology;
	json_t *hosts = json_object(); /* the index of each one's failure */
	struct audit_way *way;

	a->ways = audit_alloc(a, t->gateways_n + t->sip_trunks_n, sizeof(*a->ways));
	for (size_t i = 0; i < t->gateways_n; i++) {
		const char *at = strrchr(t->gateways[i].name, '@');

		way = add_way(a, t->gateways[i].name, t->gateways[i].pool);
		way->srst = t->gateways[i].srst_patterns && *t->gateways[i].srst_patterns;
		sim_gateway_nodes(t, &t->gateways[i], way->nodes);
		for (size_t k = 0; k < SIM_TOPOLOGY_MEMBERS; k++)
			way->callmanagers |= 1u << way->nodes[k] & audit_callmanagers(a);
		set_inbound(way, t->gateways[i].css, t->gateways[i].prefix,
			    t->gateways[i].significant_digits);
		audit_add_index(a, &a->sites[way->site - a->sites].gateways, i);
		add_failure(a, hosts, way, at ? at + 1 : way->name);
	}
	for (size_t i = 0; i < t->sip_trunks_n; i++) {
		way = add_way(a, t->sip_trunks[i].name, t->sip_trunks[i].pool);
		way->trunk = &t->sip_trunks[i];
		way->unchecked = audit_unchecked(a, "siptrunk", way->name);
		if (way->trunk->destinations_n || way->unchecked)
			way->callmanagers = sim_trunk_nodes(t, way->trunk) & audit_callmanagers(a);
		set_inbound(way, way->trunk->css, way->trunk->prefix,
			    way->trunk->significant_digits);
		for (size_t k = 0; k < way->trunk->destinations_n; k++)
			add_failure(a, hosts, way, way->trunk->destinations[k].address);
	}
	json_decref(hosts);
	read_locations(a);
}
