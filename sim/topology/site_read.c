/* Reads the pools of a database, and makes sites of its locations and SRST references. The rules are
 * in docs/reference/topologies.md, "Sites in a database". */
#include "sim/topology/site.h"

#include <ctype.h>
#include <jansson.h>
#include <stdio.h>
#include <string.h>

#include "common/base/node_name.h"
#include "common/db/db_site.h"
#include "sim/topology/topology_list.h"

#define ID_MAX (NODE_NAME_MAX - 8) /* leaves room for a suffix */

struct reader {
	struct sim_topology *t;
	struct db_pool *pools; /* parallel to t->pools */
	json_t *sites;	 /* the number of each site of this or the previous reading, by name */
	json_t *routers; /* the number of a site, by the name of an SRST reference */
};

static unsigned number_in(const json_t *map, const char *name)
{
	return (unsigned)json_integer_value(json_object_get(map, name));
}

static void set_number(json_t *map, const char *name, size_t number)
{
	json_object_set_new_nocheck(map, name, json_integer((json_int_t)number));
}

/* Returns the number of the site, which is the same as in the previous reading. */
static unsigned use_site(struct reader *r, const char *name, enum sim_site_origin origin)
{
	struct sim_topology *t = r->t;
	unsigned number = number_in(r->sites, name);

	if (!number) {
		t->sites = topology_grown(t, t->sites, t->sites_n, sizeof(*t->sites));
		t->sites[t->sites_n++] = (struct sim_site){ .name = "", .id = "" };
		number = (unsigned)t->sites_n;
		set_number(r->sites, name, number);
	}
	if (!*t->sites[number - 1].name) {
		t->sites[number - 1].name = sim_topology_text(t, name);
		t->sites[number - 1].origin = origin;
	}
	return number;
}

static int read_location(void *arg, const char *name, bool declared)
{
	struct reader *r = arg;

	r->t->sites_declared |= declared;
	if (*name)
		use_site(r, name, SIM_SITE_LOCATION);
	return 0;
}

/* ---- pools ------------------------------------------------------------------------------- */

static int read_pool(void *arg, const struct db_pool *p)
{
	struct reader *r = arg;
	struct sim_topology *t = r->t;

	r->pools = topology_grown(t, r->pools, t->pools_n, sizeof(*r->pools));
	r->pools[t->pools_n] = (struct db_pool){ .location = topology_kept(t, p->location),
						 .srst = topology_kept(t, p->srst),
						 .connection_monitor_s = p->connection_monitor_s };
	t->pools = topology_grown(t, t->pools, t->pools_n, sizeof(*t->pools));
	t->pools[t->pools_n++] =
		(struct sim_pool){ .name = sim_topology_text(t, p->name),
				   .group = sim_topology_text(t, p->group ? p->group : "") };
	return 0;
}

static bool names_router(const char *reference)
{
	return reference && strcasecmp(reference, DB_SRST_DEFAULT_GATEWAY) != 0;
}

static void put_pool(struct reader *r, size_t i, unsigned number)
{
	struct sim_site *site = &r->t->sites[number - 1];
	const struct db_pool *p = &r->pools[i];

	site->pools = topology_grown(r->t, site->pools, site->pools_n, sizeof(*site->pools));
	site->pools[site->pools_n++] =
		(struct sim_site_pool){ r->t->pools[i].name, p->srst, p->connection_monitor_s };
	if (names_router(p->srst) && !number_in(r->routers, p->srst))
		set_number(r->routers, p->srst, number);
}

/* The site of a pool that has SRST but no location. */
static unsigned site_of_reference(struct reader *r, size_t i)
{
	const char *reference = r->pools[i].srst;
	const char *name = names_router(reference) ? reference : r->t->pools[i].name;

	if (number_in(r->routers, reference))
		return number_in(r->routers, reference);
	for (unsigned k = 0; k < r->t->sites_n; k++)
		if (!strcasecmp(r->t->sites[k].name, name))
			return k + 1;
	return use_site(r, name, SIM_SITE_SRST);
}

static void place_pools(struct reader *r)
{
	for (size_t i = 0; i < r->t->pools_n; i++)
		if (r->pools[i].location)
			put_pool(r, i, use_site(r, r->pools[i].location, SIM_SITE_LOCATION));
	for (size_t i = 0; i < r->t->pools_n; i++)
		if (!r->pools[i].location && r->pools[i].srst)
			put_pool(r, i, site_of_reference(r, i));
}

/* ---- nodes and applications -------------------------------------------------------------- */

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

/* Among the sites that have pools, the one with the longest name that the labels contain, or NULL. */
static struct sim_site *guess_site(const struct sim_topology *t, const char *labels)
{
	struct sim_site *best = NULL;

	for (size_t i = 0; i < t->sites_n; i++)
		if (t->sites[i].pools_n && has_word(labels, t->sites[i].name) &&
		    (!best || strlen(t->sites[i].name) > strlen(best->name)))
			best = &t->sites[i];
	return best;
}

static void add_member(struct sim_topology *t, const char ***names, size_t *n, const char *name)
{
	*names = (const char **)topology_grown(t, (void *)*names, *n, sizeof(**names));
	(*names)[(*n)++] = sim_topology_text(t, name);
}

static struct sim_site *site_at(const struct reader *r, const char *location)
{
	const unsigned number = location ? number_in(r->sites, location) : 0;

	return number ? &r->t->sites[number - 1] : NULL;
}

static int read_node(void *arg, const struct db_node_place *node)
{
	struct reader *r = arg;
	struct sim_site *site = site_at(r, node->location);

	if (!node->placed && !r->t->sites_declared) {
		site = guess_site(r->t, node->labels);
		r->t->nodes_assumed |= 1u << sim_topology_node(r->t, node->name);
	}
	if (site)
		add_member(r->t, &site->nodes, &site->nodes_n, node->name);
	return 0;
}

void sim_sites_assume(struct sim_topology *t)
{
	t->sites_declared = false;
	for (const struct sim_node *n = t->nodes; n < t->nodes + t->nodes_n; n++) {
		char labels[2 * DB_NAME + 2];

		snprintf(labels, sizeof(labels), "%s|%s", n->name,
			 n->description ? n->description : "");
		if (!sim_site_of_node(t, n->name))
			read_node(&(struct reader){ .t = t },
				  &(struct db_node_place){ .name = n->name, .labels = labels });
	}
}

static int read_application(void *arg, const struct db_application *a)
{
	struct reader *r = arg;
	struct sim_site *site = site_at(r, a->location);

	if (site)
		add_member(r->t, &site->apps, &site->apps_n, a->name);
	return 0;
}

/* ---- the whole --------------------------------------------------------------------------- */

static bool is_free_id(const struct sim_topology *t, const json_t *ids, const char *id)
{
	return node_name_valid(id) && !number_in(ids, id) && !sim_topology_node(t, id) &&
	       strcmp(id, SIM_MAIN_SITE) != 0 &&
	       (t->sites_declared || strcmp(id, SIM_SHARED_ROUTER_SITE) != 0);
}

static const char *make_id(struct sim_topology *t, const json_t *ids, const char *name)
{
	char id[NODE_NAME_MAX + 1];
	size_t n = strlen(name);

	if (n > NODE_NAME_MAX)
		n = ID_MAX;
	memcpy(id, name, n);
	id[n] = '\0';
	for (char *c = id; *c; c++)
		if ((unsigned char)*c < 0x80 && !isalnum((unsigned char)*c) && !strchr("-.+@", *c))
			*c = '_';
	for (n = n < ID_MAX ? n : ID_MAX; n && ((unsigned char)name[n] & 0xc0) == 0x80;)
		n--;
	for (unsigned i = 2; !is_free_id(t, ids, id) || (i == 2 && strlen(name) > NODE_NAME_MAX);
	     i++)
		snprintf(id + n, sizeof(id) - n, "-%u", i % 100000);
	return sim_topology_text(t, id);
}

/* A name that needs no change goes first, so that it is never another site's id. */
static void make_ids(struct sim_topology *t)
{
	json_t *ids = json_object();

	for (int pass = 0; pass < 3; pass++)
		for (size_t i = 0; i < t->sites_n; i++) {
			struct sim_site *s = &t->sites[i];

			if (!*s->name)
				s->id = "";
			else if (!*s->id && pass == 1 && is_free_id(t, ids, s->name) &&
				 !strpbrk(s->name, "\t\r\n"))
				s->id = s->name;
			else if (!*s->id && pass == 2)
				s->id = make_id(t, ids, s->name);
			set_number(ids, s->id, i + 1);
		}
	json_decref(ids);
}

/* The previous sites keep their numbers, ids and routers, but exist only if they are read again. */
static void begin(struct reader *r)
{
	struct sim_topology *t = r->t;
	const struct sim_site *before = t->sites;

	t->sites = NULL;
	for (size_t i = 0; i < t->sites_n; i++) {
		t->sites = topology_grown(t, t->sites, i, sizeof(*t->sites));
		t->sites[i] = (struct sim_site){ .name = "",
						 .id = before[i].id,
						 .router = before[i].router };
		if (*before[i].name)
			set_number(r->sites, before[i].name, i + 1);
	}
	t->sites_declared = false;
	t->nodes_assumed = 0;
}

static int read_sites(struct reader *r, struct db *db, struct db_error *e)
{
	int rc;

	begin(r);
	if ((rc = db_each_location(db, read_location, r, e)))
		return rc;
	place_pools(r);
	if (r->t->sites_n > SIM_SITES_MAX)
		return db_error_set(e, DB_ELIMIT,
				    "There are %zu sites, and the limit is %d; remove some with "
				    "'rehome admin remove site'.",
				    r->t->sites_n, SIM_SITES_MAX);
	if ((rc = db_each_node_place(db, read_node, r, e)) ||
	    (rc = db_each_application(db, read_application, r, e)))
		return rc;
	make_ids(r->t);
	sim_sites_assign_routers(r->t);
	return 0;
}

int sim_reading_pools(struct sim_reading *from, bool sites)
{
	struct sim_topology *t = from->t;
	const struct sim_topology before = *t;
	struct reader r = { .t = t, .sites = json_object(), .routers = json_object() };
	struct db_error e = { 0 };
	int rc;

	t->pools = NULL;
	t->pools_n = 0;
	rc = db_each_pool(from->db, read_pool, &r, &e);
	if (!rc && sites)
		rc = read_sites(&r, from->db, &e);
	json_decref(r.sites);
	json_decref(r.routers);
	if (rc) {
		*t = before;
		return sim_reading_failed(from, &e);
	}
	sim_sites_link(t);
	return 0;
}

struct sim_topology *sim_topology_only_sites(struct db *db)
{
	struct sim_error unread;
	struct sim_reading r = { .t = sim_topology_new(), .db = db, .err = &unread };

	if (sim_reading_nodes(&r) < 0 || sim_reading_pools(&r, true) < 0)
		sim_topology_destroy(&r.t);
	return r.t;
}

int sim_topology_read_sites(struct sim_topology *t, struct db *db, struct sim_error *err)
{
	return sim_reading_pools(&(struct sim_reading){ .t = t, .db = db, .err = err }, true);
}
