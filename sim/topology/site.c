#include "sim/topology/site.h"

#include <stdio.h>
#include <string.h>

#include "common/base/node_name.h"
#include "common/base/srst.h"
#include "sim/topology/nearest.h"
#include "sim/topology/topology_list.h"

/* The index of the first name that equals `name`, or n. */
static size_t index_in(const char *const *names, size_t n, const char *name)
{
	size_t i = 0;

	while (i < n && strcmp(names[i], name) != 0)
		i++;
	return i;
}

static const struct sim_site_pool *pool_in(const struct sim_site *site, const char *name)
{
	for (size_t i = 0; i < site->pools_n; i++)
		if (!strcmp(site->pools[i].name, name))
			return &site->pools[i];
	return NULL;
}

unsigned sim_site_of_node(const struct sim_topology *t, const char *node)
{
	for (unsigned i = 0; i < t->sites_n; i++)
		if (index_in(t->sites[i].nodes, t->sites[i].nodes_n, node) < t->sites[i].nodes_n)
			return i + 1;
	return 0;
}

static unsigned site_of_app(const struct sim_topology *t, const char *app)
{
	for (unsigned i = 0; i < t->sites_n; i++)
		if (index_in(t->sites[i].apps, t->sites[i].apps_n, app) < t->sites[i].apps_n)
			return i + 1;
	return 0;
}

unsigned sim_site_of_pool(const struct sim_topology *t, const char *pool,
			  const struct sim_site_pool **entry)
{
	const struct sim_pool *found = pool ? sim_topology_pool(t, pool) : NULL;

	if (entry)
		*entry = found ? found->entry : NULL;
	return found ? found->site : 0;
}

static void link_site(struct sim_topology *t, unsigned number)
{
	const struct sim_site *site = &t->sites[number - 1];

	for (size_t i = 0; i < site->pools_n; i++) {
		const struct sim_pool *pool = sim_topology_pool(t, site->pools[i].name);

		if (pool) {
			t->pools[pool - t->pools].site = number;
			t->pools[pool - t->pools].entry = &site->pools[i];
		}
	}
}

void sim_sites_link(struct sim_topology *t)
{
	for (size_t i = 0; i < t->pools_n; i++)
		t->pools[i] =
			(struct sim_pool){ .name = t->pools[i].name, .group = t->pools[i].group };
	for (unsigned number = 1; number <= t->sites_n; number++)
		link_site(t, number);
}

unsigned sim_site_of_router(const struct sim_topology *t, unsigned node)
{
	for (unsigned i = 0; node && i < t->sites_n; i++)
		if (t->sites[i].router == node)
			return i + 1;
	return 0;
}

unsigned sim_server_number(const struct sim_topology *t, const char *name)
{
	for (unsigned i = 0; i < t->sites_n; i++)
		if (t->sites[i].router && !strcmp(t->sites[i].router_name, name))
			return t->sites[i].router;
	return (unsigned)sim_topology_node(t, name);
}

const char *sim_server_name(const struct sim_topology *t, unsigned node)
{
	const unsigned site = sim_site_of_router(t, node);

	if (site)
		return t->sites[site - 1].router_name;
	return node >= 1 && node <= t->nodes_n ? t->nodes[node - 1].name : NULL;
}

const char *sim_site_name(const struct sim_topology *t, unsigned site)
{
	return site ? t->sites[site - 1].name : SIM_MAIN_SITE;
}

bool sim_has_sites(const struct sim_topology *t)
{
	for (size_t i = 0; i < t->sites_n; i++)
		if (*t->sites[i].name)
			return true;
	return false;
}

int sim_site_number(const struct sim_topology *t, const char *name, struct sim_error *err)
{
	struct sim_nearest near;

	for (int pass = 0; pass < 3 && *name; pass++)
		for (size_t i = 0; i < t->sites_n; i++)
			if (pass < 2 ? !strcmp(pass ? t->sites[i].id : t->sites[i].name, name)
				     : !t->sites_declared && !strcasecmp(t->sites[i].name, name))
				return (int)i + 1;
	sim_nearest_begin(&near, name);
	for (size_t i = 0; i < t->sites_n; i++)
		if (*t->sites[i].name)
			sim_nearest_try(&near, t->sites[i].name);
	return sim_blame(err, name, "there is no site '%s' in %s%s", name, t->name,
			 sim_has_sites(t)   ? sim_nearest_says(&near)
			 : t->from_database ? "; add it with 'rehome admin add site NAME'"
					    : "; declare it with sites = { NAME = { ... } }");
}

const char *sim_site_argument(const struct sim_topology *t, unsigned site)
{
	const struct sim_site *s = &t->sites[site - 1];
	struct sim_error unread;

	return sim_site_number(t, s->id, &unread) == (int)site ? s->id : s->name;
}

int sim_site_for_app(const struct sim_topology *t, const char *app, const char *wanted,
		     struct sim_error *err)
{
	const unsigned listed = site_of_app(t, app);

	if (!wanted || !strcmp(wanted, sim_site_name(t, listed)))
		return (int)listed;
	if (listed)
		return sim_blame(err, wanted, "application %s is already in site %s", app,
				 sim_site_name(t, listed));
	return sim_site_number(t, wanted, err);
}

/* ---- declaring a site -------------------------------------------------------------------- */

/* `other` is the earlier site that has the member, or 0. */
static int check_once(const struct sim_topology *t, const struct sim_site *site, const char *what,
		      const char *name, unsigned other, bool twice, struct sim_error *err)
{
	if (other)
		return sim_blame(err, name, "site %s: %s %s is already in site %s", site->name,
				 what, name, sim_site_name(t, other));
	return twice ? sim_blame(err, name, "site %s lists %s %s twice", site->name, what, name)
		     : 0;
}

static int check_pool_exists(const struct sim_topology *t, const struct sim_site *site,
			     const char *name, struct sim_error *err)
{
	struct sim_nearest near;

	if (sim_topology_pool(t, name))
		return 0;
	sim_nearest_begin(&near, name);
	for (size_t i = 0; i < t->pools_n; i++)
		sim_nearest_try(&near, t->pools[i].name);
	return sim_blame(err, name, "site %s: there is no pool %s%s", site->name, name,
			 sim_nearest_says(&near));
}

static int check_members(const struct sim_topology *t, const struct sim_site *site,
			 struct sim_error *err)
{
	struct sim_nearest near;

	for (size_t i = 0; i < site->nodes_n; i++) {
		const char *name = site->nodes[i];

		if (!sim_topology_node(t, name))
			return sim_blame(err, name, "site %s: there is no node %s%s", site->name,
					 name, sim_nearest_node(&near, t, name));
		if (check_once(t, site, "node", name, sim_site_of_node(t, name),
			       index_in(site->nodes, i, name) < i, err) < 0)
			return -1;
	}
	for (size_t i = 0; i < site->pools_n; i++) {
		const char *name = site->pools[i].name;

		if (check_pool_exists(t, site, name, err) < 0 ||
		    check_once(t, site, "pool", name, sim_site_of_pool(t, name, NULL),
			       pool_in(site, name) != &site->pools[i], err) < 0)
			return -1;
	}
	for (size_t i = 0; i < site->apps_n; i++) {
		const char *name = site->apps[i];

		if (!*name || strpbrk(name, " /:"))
			return sim_blame(err, name,
					 "site %s: '%s' cannot be the name of an application; "
					 "write it without 'app:'",
					 site->name, name);
		if (check_once(t, site, "application", name, site_of_app(t, name),
			       index_in(site->apps, i, name) < i, err) < 0)
			return -1;
	}
	return 0;
}

static int check_name(const struct sim_topology *t, const char *name, struct sim_error *err)
{
	if (!node_name_valid(name) || !strcmp(name, SIM_MAIN_SITE) || name[strcspn(name, "\t\r\n")])
		return sim_blame(err, name,
				 "'%.200s' cannot be the name of a site: use 1 to %d characters "
				 "with no colon, comma, space, quotation mark or slash; 'main', "
				 "'phones' and 'app' are reserved",
				 name, NODE_NAME_MAX);
	if (sim_topology_node(t, name))
		return sim_blame(err, name, "site %s: a node or site already has this name", name);
	if (t->sites_n == SIM_SITES_MAX)
		return sim_blame(err, name, "site %s: a cluster has at most %d sites", name,
				 SIM_SITES_MAX);
	return 0;
}

static const char **copy_names(struct sim_topology *t, const char *const *names, size_t n)
{
	const char **copy = (const char **)sim_topology_alloc(t, (n + 1) * sizeof(*copy));

	for (size_t i = 0; i < n; i++)
		copy[i] = sim_topology_text(t, names[i]);
	return copy;
}

static const char *router_name(struct sim_topology *t, const char *id)
{
	char name[PROGRAM_NAME_SIZE];

	snprintf(name, sizeof(name), "%s" SIM_ROUTER_SUFFIX, id);
	return sim_topology_text(t, name);
}

int sim_topology_add_site(struct sim_topology *t, const struct sim_site *site,
			  struct sim_error *err)
{
	struct sim_site copy = *site;

	if (check_name(t, site->id, err) < 0 || check_members(t, site, err) < 0)
		return -1;
	copy.name = sim_topology_text(t, site->name);
	copy.id = sim_topology_text(t, site->id);
	copy.nodes = copy_names(t, site->nodes, site->nodes_n);
	copy.apps = copy_names(t, site->apps, site->apps_n);
	copy.pools = sim_topology_alloc(t, (site->pools_n + 1) * sizeof(*copy.pools));
	for (size_t i = 0; i < site->pools_n; i++) {
		copy.pools[i] = site->pools[i];
		copy.pools[i].name = sim_topology_text(t, site->pools[i].name);
		if (copy.pools[i].srst && !*copy.pools[i].srst)
			copy.pools[i].srst = router_name(t, copy.id);
	}
	t->sites = topology_grown(t, t->sites, t->sites_n, sizeof(*t->sites));
	t->sites[t->sites_n++] = copy;
	t->sites_declared = true;
	link_site(t, (unsigned)t->sites_n);
	return 0;
}

/* ---- routers ----------------------------------------------------------------------------- */

static bool has_srst(const struct sim_site *site)
{
	for (size_t i = 0; i < site->pools_n; i++)
		if (site->pools[i].srst)
			return true;
	return false;
}

/* A number that a site gives up is not used again at once, because its program still runs. */
void sim_sites_assign_routers(struct sim_topology *t)
{
	uint64_t taken = 0;
	size_t needed = 0;

	for (size_t i = 0; i < t->sites_n; i++) {
		taken |= UINT64_C(1) << t->sites[i].router;
		needed += has_srst(&t->sites[i]);
	}
	for (size_t i = 0; i < t->sites_n; i++) {
		struct sim_site *site = &t->sites[i];

		if (!has_srst(site)) {
			site->router = 0;
			continue;
		}
		if (!site->router) {
			site->router = needed > SRST_NODE_SHARED - SRST_NODE_FIRST
					       ? SRST_NODE_SHARED
					       : SRST_NODE_FIRST;
			while (site->router < SRST_NODE_SHARED && (taken >> site->router & 1))
				site->router++;
			taken |= UINT64_C(1) << site->router;
		}
		site->router_name = router_name(
			t, site->router == SRST_NODE_SHARED ? SIM_SHARED_ROUTER_SITE : site->id);
	}
}
