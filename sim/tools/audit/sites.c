/* Reads or proposes the sites of an audit, and places the nodes and applications. */
#include "sim/tools/audit/sites.h"

#include <ctype.h>
#include <string.h>

#include "common/base/checked.h"
#include "sim/base/nearest.h"
#include "sim/topology/site.h"

#define REAL_LOCATIONS                                                                             \
	"WITH real AS (SELECT pkid, name FROM location "                                           \
	"WHERE lower(name) NOT IN ('hub_none', 'phantom', 'shadow')) "

/* A pool without a location takes the commonest one of its devices, if at least half of them have
 * one. A few visitors must not move the whole pool. */
static const char pools_sql[] = REAL_LOCATIONS
	", used AS MATERIALIZED (SELECT d.fkdevicepool pool, r.name, count(*) n FROM device d "
	"LEFT JOIN real r ON r.pkid = d.fklocation GROUP BY 1, 2) "
	"SELECT p.name, coalesce(r.name, (SELECT name FROM used WHERE pool = p.pkid AND name "
	"NOTNULL "
	"AND (SELECT sum(iif(name ISNULL, -n, n)) FROM used WHERE pool = p.pkid) >= 0 "
	"ORDER BY n DESC, name LIMIT 1)), "
	"(SELECT name FROM srst WHERE pkid = p.fksrst AND lower(name) <> 'disable'), "
	"coalesce(p.connectionmonitorduration, -1), (SELECT sum(n) FROM used WHERE pool = p.pkid) "
	"FROM devicepool p LEFT JOIN real r ON r.pkid = p.fklocation ORDER BY p.name COLLATE "
	"BINARY";
enum { POOL, LOCATION, SRST, MONITOR, DEVICES, COLUMNS };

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

const char *audit_pool_site(const struct audit *a, const char *pool)
{
	const struct audit_place *place = pool ? place_of(a, pool) : NULL;

	return (place ? place->site : a->sites)->name;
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

static void declare(struct audit *a)
{
	const struct sim_topology *t = a->topology;

	for (size_t i = 0; i < t->sites_n; i++)
		add_site(a, t->sites[i].name, "topology");
	for (unsigned node = 1; node <= t->nodes_n; node++)
		a->sites[sim_site_of_node(t, audit_node(a, node))].nodes |= 1u << node;
	for (struct audit_place *p = a->places; p < a->places + a->places_n; p++) {
		const struct sim_site_pool *entry;
		const unsigned site = sim_site_of_pool(t, p->pool, &entry);

		p->site = &a->sites[site];
		p->srst = entry && entry->srst ? t->sites[site - 1].router_name : NULL;
		p->monitor_s = entry ? entry->connection_monitor_s : -1;
	}
}

static bool names_router(const char *reference)
{
	return *reference && strcasecmp(reference, AUDIT_DEFAULT_GATEWAY) != 0;
}

static bool share_site(const char *const *row, const char *const *other)
{
	return (*row[LOCATION] && !strcmp(row[LOCATION], other[LOCATION])) ||
	       (names_router(row[SRST]) && !strcmp(row[SRST], other[SRST]));
}

static bool is_elsewhere(const char *const *row, const char *const *other)
{
	return *row[LOCATION] && strcmp(row[LOCATION], other[LOCATION]) != 0;
}

/* Puts the pool at the site, with all pools that a location or a router connects to it, unless they
 * have another location. */
static void gather(struct audit *a, const char **rows, size_t first, struct audit_site *site)
{
	size_t *queue = checked_calloc(a->places_n, sizeof(*queue)), n = 0;

	a->places[first].site = site;
	queue[n++] = first;
	for (size_t next = 0; next < n; next++)
		for (size_t i = 0; i < a->places_n; i++)
			if (!a->places[i].site &&
			    !is_elsewhere(rows + i * COLUMNS, rows + first * COLUMNS) &&
			    share_site(rows + queue[next] * COLUMNS, rows + i * COLUMNS)) {
				a->places[i].site = site;
				queue[n++] = i;
			}
	free(queue);
}

static void propose(struct audit *a, const char **rows)
{
	for (size_t i = 0; i < a->places_n; i++)
		if (!a->places[i].site && *rows[i * COLUMNS + LOCATION])
			gather(a, rows, i, site_named(a, rows[i * COLUMNS + LOCATION], "location"));
	for (size_t i = 0; i < a->places_n; i++) {
		const char *const *row = rows + i * COLUMNS;
		struct audit_place *p = &a->places[i];

		if (!p->site && *row[SRST])
			gather(a, rows, i,
			       site_named(a, row[names_router(row[SRST]) ? SRST : POOL], "srst"));
		p->site = p->site ? p->site : a->sites;
		p->srst = *row[SRST] ? row[SRST] : NULL;
		p->monitor_s = (int)strtol(row[MONITOR], NULL, 10);
	}
}

static void count_elsewhere(struct audit *a, const char **pools)
{
	size_t n;
	const char **row = audit_query(a,
				       REAL_LOCATIONS
				       "SELECT p.name, r.name, count(*) FROM device d JOIN real r "
				       "ON r.pkid = d.fklocation JOIN devicepool p "
				       "ON p.pkid = d.fkdevicepool GROUP BY 1, 2",
				       NULL, &n);

	for (; n; n--, row += 3) {
		struct audit_place *p = place_of(a, row[0]);

		if (strcmp(row[1], pools[(p - a->places) * COLUMNS + LOCATION]) != 0 &&
		    strcmp(row[1], p->site->name) != 0)
			p->elsewhere += strtoul(row[2], NULL, 10);
	}
}

void audit_read_sites(struct audit *a)
{
	const char **rows = audit_query(a, pools_sql, NULL, &a->places_n);

	a->places = audit_alloc(a, a->places_n, sizeof(*a->places));
	a->sites = audit_alloc(a, a->places_n + SIM_SITES_MAX + AUDIT_SITES_MAX, sizeof(*a->sites));
	for (size_t i = 0; i < a->places_n; i++)
		a->places[i].pool = rows[i * COLUMNS + POOL];
	add_site(a, SIM_MAIN_SITE,
		 a->on_database || !a->topology->sites_n ? "location" : "topology");
	if (a->topology->sites_n) {
		declare(a);
	} else {
		propose(a, rows);
		count_elsewhere(a, rows);
	}
	for (size_t i = 0; i < a->places_n; i++)
		a->places[i].site->devices_n += strtoul(rows[i * COLUMNS + DEVICES], NULL, 10);
	for (size_t i = 0; i < a->pools_n; i++)
		a->pools[i].place = place_of(a, a->pools[i].name);
}

/* ---- nodes and applications ---------------------------------------------------------- */

/* Sites that only --site defines may overlap, as racks and rooms do; a node is at the first. */
int audit_place_nodes(struct audit *a, const char *site, uint32_t nodes, struct sim_error *err)
{
	struct sim_nearest near;
	struct audit_site *to;

	if (a->topology->sites_n)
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
	return 0;
}

/* Whether the characters belong to one word. "nyc" is a word of "nyc1", but "site1" is not one of
 * "site10". */
static bool joined(unsigned char left, unsigned char right)
{
	return (isdigit(left) && isdigit(right)) ||
	       ((isalpha(left) || left > 127) && (isalpha(right) || right > 127));
}

/* A number alone would match the parts of an address. */
static bool has_word(const char *text, const char *word)
{
	const size_t n = strlen(word);

	for (const char *c = text; word[strspn(word, "0123456789.")] && (c = strcasestr(c, word));
	     c++)
		if ((c == text || !joined((unsigned char)c[-1], (unsigned char)*c)) &&
		    !joined((unsigned char)c[n - 1], (unsigned char)c[n]))
			return true;
	return false;
}

/* The site with the longest name that the node's name or descriptions contain, or the main site. */
static struct audit_site *guess_site(struct audit *a, unsigned node)
{
	struct audit_site *best = a->sites;
	size_t n;
	const char **text = audit_query(
		a,
		"SELECT printf('%s|%s|%s|%s', n.name, n.description, c.name, c.description) "
		"FROM processnode n LEFT JOIN callmanager c ON c.fkprocessnode = n.pkid "
		"WHERE n.name = ?1",
		audit_node(a, node), &n);

	for (struct audit_site *s = a->sites + 1; n && s < a->sites + a->sites_n; s++)
		if (strcmp(s->from, "option") != 0 && has_word(*text, s->name) &&
		    (best == a->sites || strlen(s->name) > strlen(best->name)))
			best = s;
	return best;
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
	a->sites->devices_n += site->devices_n;
	for (struct audit_place *p = a->places; p < a->places + a->places_n; p++)
		p->site = p->site == site ? a->sites : p->site - (p->site > site);
	memmove(site, site + 1, (size_t)(a->sites + --a->sites_n - site) * sizeof(*site));
}

static void place_application(const struct audit *a, struct audit_app *app)
{
	const struct sim_topology *t = a->topology;
	const int listed = sim_site_for_app(t, app->name, NULL, NULL);

	app->site_assumed = !listed && !(t->sites_n && app < a->apps + t->apps_n);
	app->site = app->site_assumed && app->ctimanagers[0]
			    ? audit_node_site(a, app->ctimanagers[0])
			    : &a->sites[listed];
}

void audit_complete_sites(struct audit *a)
{
	struct audit_site *site;

	for (unsigned node = 1; node <= a->topology->nodes_n; node++)
		if (*audit_node(a, node) && !audit_node_site(a, node)) {
			site = guess_site(a, node);
			site->nodes |= 1u << node;
			site->assumed |= 1u << node;
		}
	if (!a->topology->sites_n && a->sites->nodes && !a->sites->alias &&
	    (site = headquarters(a)) != a->sites)
		merge_into_main(a, site);
	for (struct audit_app *app = a->apps; app < a->apps + a->apps_n; app++)
		place_application(a, app);
}
