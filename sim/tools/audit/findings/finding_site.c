/* Findings about what a WAN failure does to the isolated site. finding_group.c covers the other side. */
#include "sim/tools/audit/findings/check.h"

#include <string.h>

#include "sim/base/lua_text.h"
#include "sim/tools/audit/simulate/gateway.h"
#include "sim/tools/audit/simulate/sites.h"
#include "sim/topology/site.h"

/* ---- phones -------------------------------------------------------------------------- */

/* With `declared`, the scenario uses the sites of the topology. */
static void write_scenario(struct audit *a, struct audit_finding *finding,
			   const struct audit_site *site, bool declared)
{
	const struct audit_device *d = audit_nth_device(a, finding, 0);
	FILE *out = audit_scenario_begin(a, finding);

	if (!declared) {
		fputs("\t-- This replaces the sites of the database. If SRST is the fix, set it "
		      "here.\n"
		      "\tsites = { isolated = { nodes = {",
		      out);
		for (unsigned node = 1; node < AUDIT_NODES; node++)
			if (audit_has(site->nodes, node))
				sim_lua_print(out, " \"$\",", audit_node(a, node));
		sim_lua_print(out, " }, pools = { { \"$\", srst = false } } } },\n", d->pool->name);
	}
	sim_lua_print(out, "})\n\nc:fail_wan \"$\"\n", declared ? site->name : "isolated");
	audit_scenario_wait(a, out);
	sim_lua_print(out,
		      "\n-- A phone without service refuses this, which fails the run.\n"
		      "c:phone(\"$\"):offhook()\n",
		      d->is->name);
	fclose(out);
}

/* Whether the pool's phones are at the isolated site, and have no member of their group there. */
static bool stranded(const struct audit *a, const struct audit_failure *f,
		     const struct audit_pool *p)
{
	return p->group && p->place->site == f->wan &&
	       !(audit_members(a, p->group) & audit_callmanagers(a) & f->wan->nodes);
}

/* Makes a finding with the phones that leave the cluster: those of the group, or without one, those of
 * any group that have no SRST. Marks their pools. Returns NULL if there are none. */
static struct audit_finding *add_phones(struct audit *a, const struct audit_failure *f,
					const struct sim_group *g, bool *pools)
{
	struct audit_finding *finding = NULL;
	uint32_t nodes = f->wan->nodes;

	AUDIT_EACH_INDEX (i, &f->wan->phones) {
		const struct audit_device *d = &a->devices[i];
		const bool srst = audit_in_srst(a, f->state, i);

		if (audit_at(a, f->state, i) || !audit_healthy(a)->at[i] ||
		    (g ? d->pool->group != g : srst) || !stranded(a, f, d->pool))
			continue;
		if (!finding)
			finding = audit_finding_add(a, AUDIT_PAIR,
						    g ? "site-server-unused" : "site-without-srst",
						    f->wan->name);
		if (!srst)
			finding->severity = AUDIT_WARNING;
		json_array_append(finding->devices, d->name);
		pools[d->pool - a->pools] = true;
		nodes |= audit_members(a, d->pool->group);
	}
	if (!finding)
		return NULL;
	audit_finding_failure(a, finding, f);
	finding->summary = audit_format(
		a, "Site %s has %s, which leaves %s without %s when its WAN link fails.",
		f->wan->name,
		g ? audit_format(a, "a CallManager that is not in group %s", g->name)
		  : "no CallManager, and not every pool there has SRST",
		audit_count(a, json_array_size(finding->devices), "phone"),
		g ? "a CallManager" : "service");
	audit_mention_srst(a, finding, f);
	audit_mention_places(a, finding, nodes);
	return finding;
}

static void fix_srst(struct audit *a, struct audit_finding *finding, const struct audit_site *site,
		     const bool *pools)
{
	const char *reference = DB_SRST_DEFAULT_GATEWAY;

	finding->advice =
		"Configure SRST on the site's router, and give its pools an SRST reference.";
	finding->label = audit_format(a, "Add an SRST router at %s", finding->subject);
	for (const struct audit_place *p = a->places; p < a->places + a->places_n; p++)
		reference = p->site == site && p->srst ? p->srst : reference;
	for (size_t i = 0; i < a->pools_n; i++)
		if (pools[i])
			AUDIT_FIX(a, finding, "change", "pool", a->pools[i].name, "--srst",
				  reference);
	if (audit_srst_is_known(a, site))
		audit_fix_srst(a, finding, site);
}

static const char *site_doubt(struct audit *a, const struct audit_site *site)
{
	AUDIT_EACH_INDEX (i, &site->callers)
		if (audit_unchecked(a, "devicepool", a->plan->callers[i].pool))
			return "the export does not define all pools, so their sites and SRST "
			       "references are not known";
	return site->phones.n && audit_unchecked(a, "setting", "devicepool.fklocation")
		       ? "the export has no locations, so there may be further sites"
		       : NULL;
}

struct audit_outcome audit_check_srst(struct audit *a, const struct audit_subject *s)
{
	const struct audit_site *site = &a->sites[s->i];
	bool *pools = audit_alloc(a, a->pools_n, sizeof(bool));
	struct audit_finding *finding = site->wan && !(site->nodes & audit_callmanagers(a))
						? add_phones(a, site->wan, NULL, pools)
						: NULL;

	if (!finding)
		return audit_outcome(NULL, site_doubt(a, site));
	fix_srst(a, finding, site, pools);
	write_scenario(a, finding, site, audit_site_is_stored(a, site));
	return audit_failed(finding);
}

/* The simulation follows the guess that servers are at this site. Without it, the site is a branch. A
 * name that suggests it is better evidence than the site's size. */
struct audit_outcome audit_check_assumed_server(struct audit *a, const struct audit_subject *s)
{
	const struct audit_site *site = &a->sites[s->i];
	const bool by_size = !s->i && audit_main_is_guessed(a);
	const char *name = by_size ? site->alias : site->name;
	const uint32_t servers = site->nodes & audit_callmanagers(a);
	struct audit_finding *finding = NULL;
	bool *pools;

	if (!servers || !(by_size || (s->i && !(servers & ~site->assumed))))
		return audit_passed();
	pools = audit_alloc(a, a->pools_n, sizeof(bool));
	AUDIT_EACH_INDEX (i, &site->phones) {
		const struct audit_device *d = &a->devices[i];

		if (d->pool->place->srst ||
		    !(site->wan ? site->wan->state : audit_healthy(a))->at[i])
			continue;
		if (!finding)
			finding = audit_finding_add(a, AUDIT_SITE, "site-without-srst", name);
		json_array_append(finding->devices, d->name);
		pools[d->pool - a->pools] = true;
	}
	if (!finding)
		return audit_passed();
	if (servers & site->named)
		finding->severity = AUDIT_NOTE;
	finding->summary = audit_format(
		a,
		"If site %s has no server, then its WAN failure leaves %s without service, because "
		"not every pool there has SRST. The audit assumes that it has one, because %s.",
		name, audit_count(a, json_array_size(finding->devices), "phone"),
		servers & site->named ? audit_format(a, "%s is named after it",
						     audit_node(a, (unsigned)__builtin_ctz(
									   servers & site->named)))
				      : "it is the largest site without SRST");
	finding->settle = audit_format(a,
				       "If the servers are there, give --site %s; if they are in a "
				       "data center, --site " AUDIT_HUB "=NODE,NODE.",
				       audit_quoted(a, audit_format(a, "%s=NODE,NODE", name)));
	fix_srst(a, finding, site, pools);
	return audit_failed(finding);
}

/* Gives the marked pools a group that begins with `local`, followed by the site's other members. A group
 * that other sites use stays as it is, and the pools get a new one. Returns whether they do. */
static bool fix_group(struct audit *a, struct audit_finding *finding, const struct sim_group *g,
		      unsigned local, const bool *pools)
{
	const struct audit_site *site = audit_node_site(a, local);
	const char *members = audit_node(a, local),
		   *name = audit_format(a, "%.40s-%td", members, g - a->topology->groups + 1);
	bool shared = false;
	size_t n = 1;

	for (size_t i = 0; i < a->pools_n; i++)
		shared = shared || (a->pools[i].group == g && a->pools[i].place->site != site);
	for (int here = 1; here >= 0; here--)
		for (size_t i = 0; i < g->nodes_n && n < DB_GROUP_MAX; i++) {
			const unsigned node = (unsigned)sim_topology_node(a->topology, g->nodes[i]);

			if (node != local && audit_has(site->nodes, node) == here) {
				members = audit_format(a, "%s,%s", members, g->nodes[i]);
				n++;
			}
		}
	finding->doubtful = true; /* the phones' calls may need more than a server */
	AUDIT_FIX(a, finding, shared ? "add" : "change", "group", shared ? name : g->name,
		  "--nodes", members);
	for (size_t i = 0; shared && i < a->pools_n; i++)
		if (pools[i])
			AUDIT_FIX(a, finding, "change", "pool", a->pools[i].name, "--group", name);
	return shared;
}

static struct audit_finding *check_group(struct audit *a, const struct audit_failure *f,
					 const struct sim_group *g)
{
	const unsigned local = (unsigned)__builtin_ctz(f->wan->nodes & audit_callmanagers(a));
	bool *pools = audit_alloc(a, a->pools_n, sizeof(bool));
	struct audit_finding *finding = add_phones(a, f, g, pools);

	if (!finding)
		return NULL;
	audit_finding_about(finding, audit_format(a, "%s %s", f->wan->name, g->name));
	finding->advice = audit_format(a,
				       fix_group(a, finding, g, local, pools)
					       ? "Give the site's pools a group that includes %s."
					       : "Make %s a member of the group.",
				       audit_node(a, local));
	write_scenario(a, finding, f->wan, false);
	return finding;
}

struct audit_outcome audit_check_site_server(struct audit *a, const struct audit_subject *s)
{
	const struct audit_site *site = &a->sites[s->i];
	struct audit_finding *last = NULL, *finding;

	for (size_t i = 0;
	     site->wan && site->nodes & audit_callmanagers(a) && i < a->topology->groups_n; i++)
		if ((finding = check_group(a, site->wan, &a->topology->groups[i])))
			last = finding;
	return audit_outcome(last, NULL);
}

/* The first member of the group that is one of those nodes, or 0. */
static unsigned first_member(const struct audit *a, const struct sim_group *g, uint32_t nodes)
{
	for (size_t i = 0; i < g->nodes_n; i++) {
		const unsigned node = (unsigned)sim_topology_node(a->topology, g->nodes[i]);

		if (audit_has(nodes, node))
			return node;
	}
	return 0;
}

/* `servers` are those of the site that can take its phones. */
static struct audit_finding *check_primary(struct audit *a, const struct audit_site *site,
					   const struct sim_group *g, uint32_t servers)
{
	const unsigned primary = first_member(a, g, audit_callmanagers(a));
	const struct audit_site *far = primary ? audit_node_site(a, primary) : site;
	const char *name = site->alias && strcmp(site->alias, AUDIT_HUB) ? site->alias : site->name;
	unsigned local = first_member(a, g, servers);
	struct audit_finding *finding = NULL;
	bool *pools = NULL;

	if (far == site || !(site->wan || far->wan))
		return NULL;
	/* If the phones lose the whole group, another finding says so and has the fix. */
	if (!local && (site->wan || audit_finding_of(a, "group-", g->name, NULL)))
		return NULL;
	local = local ? local : (unsigned)__builtin_ctz(servers);
	AUDIT_EACH_INDEX (i, &site->phones) {
		const struct audit_device *d = &a->devices[i];

		if (d->pool->group != g || audit_healthy(a)->at[i] != primary ||
		    audit_placeholder(a, d->pool))
			continue;
		if (!finding) {
			finding = audit_finding_add(a, AUDIT_PAIR, "primary-across-wan", name);
			pools = audit_alloc(a, a->pools_n, sizeof(bool));
		}
		json_array_append(finding->devices, d->name);
		pools[d->pool - a->pools] = true;
	}
	if (!finding)
		return NULL;
	audit_finding_about(finding, audit_format(a, "%s %s", name, g->name));
	finding->summary = audit_format(
		a,
		"Group %s registers %s at site %s across the WAN with %s, although %s is at that "
		"site. Each WAN failure causes a failover.",
		g->name, audit_count(a, json_array_size(finding->devices), "phone"), name,
		audit_node(a, primary), audit_node(a, local));
	audit_mention_places(a, finding, 1u << primary | 1u << local);
	finding->advice =
		audit_format(a,
			     fix_group(a, finding, g, local, pools)
				     ? "Give the site's pools a group that begins with %s."
				     : "Make %s the first member of the group.",
			     audit_node(a, local));
	return finding;
}

struct audit_outcome audit_check_site_primary(struct audit *a, const struct audit_subject *s)
{
	const struct audit_site *site = &a->sites[s->i];
	const uint32_t servers = site->nodes ? site->nodes & audit_phone_servers(a) : 0;
	struct audit_finding *last = NULL, *finding;

	for (size_t i = 0; servers && i < a->topology->groups_n; i++)
		if ((finding = check_primary(a, site, &a->topology->groups[i], servers)))
			last = finding;
	return audit_outcome(last, NULL);
}

/* ---- applications -------------------------------------------------------------------- */

static bool lost_without_wan(const struct audit *a, size_t app)
{
	for (const struct audit_failure *f = a->failures;
	     f < a->failures + a->failures_n && f->scope <= AUDIT_SITE; f++)
		if (!f->wan && !f->state->apps[app].ctimanager)
			return true;
	return false;
}

static struct audit_finding *check_application(struct audit *a, const struct audit_failure *f,
					       size_t index)
{
	const struct audit_app *app = &a->apps[index];
	const bool inside = app->site == f->wan, stopped = !f->state->apps[index].ctimanager;
	const uint32_t near = ~audit_cut_off(f, app->site);
	uint32_t nodes = f->wan->nodes;
	struct audit_finding *finding = NULL;
	json_t *devices;

	if (!audit_healthy(a)->apps[index].ctimanager ||
	    (!inside && (!stopped || lost_without_wan(a, index))))
		return NULL;
	devices = json_array();
	for (size_t i = 0; i < app->devices_n; i++) {
		const struct audit_device *d = app->devices[i];
		const uint32_t members = audit_members(a, d->pool->group) & audit_callmanagers(a);

		if (d->is->kind != SIM_PHONE && audit_lost(a, f, (size_t)(d - a->devices)) &&
		    (stopped || !(members & near))) {
			json_array_append(devices, d->name);
			nodes |= members;
		}
	}
	if (stopped || json_array_size(devices)) {
		finding = audit_finding_add(a, AUDIT_SITE, "application-behind-wan", app->name);
		audit_finding_about(finding, audit_format(a, "%s %s", f->wan->name, app->name));
		audit_finding_failure(a, finding, f);
		json_array_extend(finding->devices, devices);
		finding->summary = audit_format(
			a, "Application %s, %s site %s, %s %s.", app->name,
			app->site_assumed ? "if it runs at" : "at", app->site->name,
			stopped ? "reaches no CTIManager that accepts it"
				: audit_format(a,
					       "loses %s whose CallManagers are all at other sites",
					       audit_count(a, json_array_size(devices), "device")),
			audit_when(a, f));
		audit_mention_places(a, finding, nodes);
		finding->advice =
			!(near & (stopped ? audit_ctimanagers(a) : audit_callmanagers(a)))
				? "Run the application at a site that has CallManager and "
				  "CTIManager."
			: stopped ? "Add a CTIManager at the application's site to its list."
				  : "Add a CallManager at the application's site to their group.";
		audit_fix_menu(a, finding, stopped ? "application" : "group",
			       stopped ? app->name
				       : audit_nth_device(a, finding, 0)->pool->group->name,
			       stopped ? NULL : "members");
	}
	json_decref(devices);
	return finding;
}

struct audit_outcome audit_check_application_wan(struct audit *a, const struct audit_subject *s)
{
	struct audit_finding *last = NULL, *finding;

	for (const struct audit_failure *f = a->failures; f < a->failures + a->failures_n; f++)
		if (f->wan && !f->branch && (finding = check_application(a, f, s->i)))
			last = finding;
	return audit_outcome(last, NULL);
}

struct router {
	const char *address;		 /* or else its name; NULL without a particular router */
	const struct audit_place *first; /* that has it */
};

/* By place. */
void *audit_prepare_routers(struct audit *a)
{
	struct router *routers = audit_alloc(a, a->places_n, sizeof(*routers));
	json_t *addresses = audit_json_scratch(a, json_object());
	json_t *firsts = audit_json_scratch(a, json_object());
	size_t n;

	for (const char **row =
		     audit_query(a, "SELECT name, ipaddr1 FROM srst WHERE ipaddr1 <> ''", NULL, &n);
	     n; n--, row += 2)
		if (!json_object_get(addresses, row[0]))
			json_object_set_new_nocheck(addresses, row[0], json_string_nocheck(row[1]));
	for (size_t i = 0; i < a->places_n; i++) {
		const char *name = a->places[i].srst, *address;

		if (!name || !strcasecmp(name, DB_SRST_DEFAULT_GATEWAY))
			continue;
		address = json_string_value(json_object_get(addresses, name));
		address = address ? address : name;
		if (!json_object_get(firsts, address))
			json_object_set_new_nocheck(firsts, address, json_integer((json_int_t)i));
		routers[i] = (struct router){
			address, &a->places[json_integer_value(json_object_get(firsts, address))]
		};
	}
	return routers;
}

/* The simulation gives each site a router, so this follows from the configuration. */
struct audit_outcome audit_check_router(struct audit *a, const struct audit_subject *s)
{
	const struct router *router = (const struct router *)s->prepared + s->i;
	const struct audit_place *p = &a->places[s->i], *first = router->first;
	struct audit_finding *finding;

	if (!first || first->site == p->site)
		return audit_passed();
	finding = audit_finding_add(a, AUDIT_SITE, "srst-at-other-site", p->pool);
	finding->summary = audit_format(
		a,
		"Pools %s and %s have different locations, but the same SRST "
		"router, %s. A WAN failure cuts one of them off from it.",
		first->pool, p->pool, strcmp(first->srst, p->srst) ? router->address : p->srst);
	finding->advice = "Give each pool the router of its own site, unless both locations share "
			  "one WAN link.";
	audit_fix_menu(a, finding, "devicepool", p->pool, "fksrst");
	return audit_failed(finding);
}
