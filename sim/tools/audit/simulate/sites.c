/* The sites of an audit: those of its topology, as changed by --site. */
#include "sim/tools/audit/simulate/sites.h"

#include <string.h>

#include "sim/base/nearest.h"
#include "sim/tools/audit/findings/finding.h"
#include "sim/topology/site.h"

static int by_pool(const void *left, const void *right)
{
	return strcmp(((const struct audit_place *)left)->pool,
		      ((const struct audit_place *)right)->pool);
}

static struct audit_place *place_of(const struct audit *a, const char *pool)
{
	return bsearch(&(struct audit_place){ .pool = pool }, a->places, a->places_n,
		       sizeof(*a->places), by_pool);
}

struct audit_site *audit_pool_site(const struct audit *a, const char *pool)
{
	const struct audit_place *place = pool ? place_of(a, pool) : NULL;

	return place ? place->site : a->sites;
}

bool audit_main_is_guessed(const struct audit *a)
{
	return a->sites->alias && strcmp(a->sites->alias, AUDIT_HUB) != 0;
}

unsigned audit_site_number(const struct audit *a, const struct audit_site *site)
{
	for (unsigned i = 0; i < a->topology->sites_n; i++)
		if (!strcasecmp(a->topology->sites[i].name, site->alias ? site->alias : site->name))
			return i + 1;
	return 0;
}

struct audit_site *audit_node_site(const struct audit *a, unsigned node)
{
	for (size_t i = 0; i < a->sites_n; i++)
		if (audit_has(a->sites[i].nodes, node))
			return &a->sites[i];
	return NULL;
}

const struct audit_site *audit_device_site(const struct audit_device *d)
{
	return d->is->kind != SIM_PHONE && d->owner ? d->owner->site : d->pool->place->site;
}

const char *audit_node_names(struct audit *a, uint32_t nodes)
{
	const char *names = "";

	for (unsigned node = 1; node <= a->topology->nodes_n; node++)
		if (audit_has(nodes, node))
			names = audit_format(a, "%s%s%s", names, *names ? ", " : "",
					     audit_node(a, node));
	return names;
}

const char *audit_assumed_places(struct audit *a, uint32_t nodes)
{
	const char *text = NULL;

	for (const struct audit_site *s = a->sites; s < a->sites + a->sites_n; s++) {
		const uint32_t here = s->assumed & nodes;

		if (here)
			text = audit_format(a, "%s%s%s %s at site %s", text ? text : "",
					    text ? " and " : "", audit_node_names(a, here),
					    here & (here - 1) ? "are" : "is",
					    s->alias ? s->alias : s->name);
	}
	return text;
}

uint32_t audit_cut_off(const struct audit_failure *f, const struct audit_site *site)
{
	return !f->wan ? 0 : f->wan == site ? ~f->wan->nodes : f->wan->nodes;
}

static struct audit_site *add_site(struct audit *a, const char *name, const char *from)
{
	a->sites[a->sites_n] = (struct audit_site){ .name = name, .from = from };
	return &a->sites[a->sites_n++];
}

static struct audit_site *site_named(struct audit *a, const char *name, const char *from)
{
	for (size_t i = 0; i < a->sites_n; i++)
		if (!strcasecmp(a->sites[i].name, name))
			return &a->sites[i];
	return add_site(a, name, from);
}

/* ---- pools --------------------------------------------------------------------------- */

/* A location that is called "main" is taken for the main site. */
static struct audit_site *site_of(struct audit *a, unsigned number)
{
	const struct sim_topology *t = a->topology;
	const struct sim_site *site = number ? &t->sites[number - 1] : NULL;

	if (!site || (!t->sites_declared && !strcasecmp(site->name, SIM_MAIN_SITE)))
		return a->sites;
	for (size_t i = 1; i < a->sites_n; i++)
		if (a->sites[i].name == site->name)
			return &a->sites[i];
	return add_site(a, site->name,
			site->origin == SIM_SITE_SRST ? "srst"
			: t->sites_declared	      ? "topology"
						      : "location");
}

static void count_devices(struct audit *a)
{
	size_t n;
	const char **row = audit_query(
		a,
		"SELECT p.name, l.name, count(*) FROM device d JOIN devicepool p "
		"ON p.pkid = d.fkdevicepool LEFT JOIN location l ON l.pkid = d.fklocation "
		"AND lower(l.name) NOT IN ('hub_none', 'phantom', 'shadow') GROUP BY 1, 2",
		NULL, &n);

	for (; n; n--, row += 3) {
		struct audit_place *p = place_of(a, row[0]);
		const size_t count = strtoul(row[2], NULL, 10);

		if (!p)
			continue;
		p->site->devices_n += count;
		if (*row[1] && strcasecmp(row[1], p->site->name) != 0)
			p->elsewhere += count;
	}
}

void audit_read_sites(struct audit *a)
{
	const struct sim_topology *t = a->topology;

	a->places = audit_alloc(a, t->pools_n, sizeof(*a->places));
	a->sites = audit_alloc(a, t->sites_n + 1 + AUDIT_SITES_MAX, sizeof(*a->sites));
	add_site(a, SIM_MAIN_SITE, t->sites_declared ? "topology" : "location");
	for (unsigned i = 0; i < t->sites_n; i++)
		if (t->sites_declared || t->sites[i].pools_n || t->sites[i].nodes_n ||
		    t->sites[i].apps_n)
			site_of(a, i + 1);
	for (; a->places_n < t->pools_n; a->places_n++) {
		const struct sim_pool *p = &t->pools[a->places_n];

		a->places[a->places_n] = (struct audit_place){
			.pool = p->name,
			.site = site_of(a, p->site),
			.srst = p->entry ? p->entry->srst : NULL,
			.monitor_s = p->entry ? p->entry->connection_monitor_s : -1,
		};
	}
	count_devices(a);
	for (size_t i = 0; i < a->pools_n; i++)
		a->pools[i].place = place_of(a, a->pools[i].name);
}

/* ---- nodes and applications ---------------------------------------------------------- */

static void offer_to_store(struct audit *a, const struct audit_site *site, uint32_t nodes)
{
	const char *name = site == a->sites ? AUDIT_HUB : site->name;

	if (!a->on_database || !nodes || (strchr(name, ',') && !strcmp(site->from, "option")))
		return;
	if (strcmp(site->from, "location") != 0)
		json_array_append_new(a->site_commands, AUDIT_COMMAND(a, "add", "site", name));
	for (unsigned node = 1; node <= a->topology->nodes_n; node++)
		if (audit_has(nodes, node))
			json_array_append_new(a->site_commands,
					      AUDIT_COMMAND(a, "change", "node",
							    audit_node(a, node), "--site", name));
}

/* Sites that only --site defines may overlap, as racks and rooms do; a node is at the first. */
int audit_place_nodes(struct audit *a, const char *site, uint32_t nodes, struct sim_error *err)
{
	struct sim_nearest near;
	struct audit_site *to;

	if (a->topology->sites_declared)
		return 0;
	if (!strcasecmp(site, AUDIT_HUB))
		a->sites->alias = AUDIT_HUB;
	sim_nearest_begin(&near, site);
	for (const struct audit_site *s = a->sites; s < a->sites + a->sites_n; s++)
		sim_nearest_try(&near, strcmp(s->from, "option") ? s->name : NULL);
	to = strcasecmp(site, AUDIT_HUB) ? site_named(a, site, "option") : a->sites;
	if (!strcmp(to->from, "option") && *sim_nearest_hint(&near))
		fprintf(stderr, "rehome: warning: --site: no device pool is at site '%.100s'%s\n",
			site, near.says);
	for (struct audit_site *s = a->sites; s < a->sites + a->sites_n; s++) {
		if (s == to || !(s->nodes & nodes))
			continue;
		if (!strcmp(to->from, "option"))
			nodes &= ~s->nodes;
		else if (!strcmp(s->from, "option"))
			s->nodes &= ~nodes;
		else
			return sim_fail(err, SIM_USAGE,
					"audit: --site: %s cannot be at both %.100s and %.100s",
					audit_node(a, (unsigned)__builtin_ctz(s->nodes & nodes)),
					s->name, to->name);
	}
	to->nodes |= nodes;
	offer_to_store(a, to, nodes);
	return 0;
}

/* If Hub_None has no phones, the headquarters is the largest site without SRST. */
static struct audit_site *headquarters(struct audit *a)
{
	size_t *phones = audit_alloc(a, a->sites_n, sizeof(*phones)), best = 0;

	for (const struct audit_device *d = a->devices; d < a->devices + a->devices_n; d++)
		phones[d->pool->place->site - a->sites] += d->is->kind == SIM_PHONE;
	if (phones[0])
		return a->sites;
	for (const struct audit_place *p = a->places; p < a->places + a->places_n; p++)
		if (p->srst)
			phones[p->site - a->sites] = 0;
	for (size_t i = 1; i < a->sites_n; i++)
		best = phones[i] > phones[best] ? i : best;
	return &a->sites[best];
}

static void merge_into_main(struct audit *a, struct audit_site *site)
{
	a->sites->alias = site->name;
	a->sites->nodes |= site->nodes;
	a->sites->assumed |= site->assumed;
	a->sites->named |= site->named;
	a->sites->devices_n += site->devices_n;
	for (struct audit_place *p = a->places; p < a->places + a->places_n; p++)
		p->site = p->site == site ? a->sites : p->site - (p->site > site);
	memmove(site, site + 1, (size_t)(a->sites + --a->sites_n - site) * sizeof(*site));
}

/* The site may have been merged into the main site. */
static struct audit_site *existing_site(struct audit *a, unsigned number)
{
	const char *name = sim_site_name(a->topology, number);

	return number && a->sites->alias == name ? a->sites : site_of(a, number);
}

static void place_application(struct audit *a, struct audit_app *app)
{
	const struct sim_topology *t = a->topology;
	const int listed = sim_site_for_app(t, app->name, NULL, NULL);

	app->site_assumed = !listed && !(t->sites_declared && app < a->apps + t->apps_n);
	app->site = app->site_assumed && app->ctimanagers[0]
			    ? audit_node_site(a, app->ctimanagers[0])
			    : existing_site(a, (unsigned)listed);
}

void audit_complete_sites(struct audit *a)
{
	const struct sim_topology *t = a->topology;
	struct audit_site *site;

	for (unsigned node = 1; node <= t->nodes_n; node++)
		if (*audit_node(a, node) && !audit_node_site(a, node)) {
			site = site_of(a, sim_site_of_node(t, audit_node(a, node)));
			site->nodes |= 1u << node;
			site->assumed |= t->nodes_assumed & 1u << node;
			site->named = site == a->sites ? 0 : site->assumed;
			if (site == a->sites && !t->sites_declared &&
			    !audit_has(t->nodes_assumed, node))
				site->alias = AUDIT_HUB;
		}
	if (!t->sites_declared && a->sites->nodes && !a->sites->alias &&
	    (site = headquarters(a)) != a->sites)
		merge_into_main(a, site);
	for (struct audit_app *app = a->apps; app < a->apps + a->apps_n; app++)
		place_application(a, app);
	for (size_t i = 0; i < a->devices_n; i++)
		if (a->devices[i].is->kind == SIM_PHONE) {
			a->devices[i].phone_site = site = a->devices[i].pool->place->site;
			audit_add_index(a, &site->phones, i);
		}
	for (size_t i = 0; i < a->places_n; i++)
		a->places[i].site->srst |= a->places[i].srst != NULL;
}

bool audit_site_is_stored(const struct audit *a, const struct audit_site *site)
{
	struct sim_error unknown;
	const int number =
		site == a->sites ? -1 : sim_site_number(a->topology, site->name, &unknown);

	for (unsigned node = 1; number > 0 && node <= a->topology->nodes_n; node++)
		if (audit_has(site->nodes, node) !=
		    (sim_site_of_node(a->topology, audit_node(a, node)) == (unsigned)number))
			return false;
	return number > 0;
}
