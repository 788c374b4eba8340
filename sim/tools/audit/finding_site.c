/* Findings about what a WAN failure does to the isolated site, and the reservations that findings need
 * because of SRST, assumed places and placeholders. finding_group.c covers the other side of the link. */
#include "sim/tools/audit/finding.h"

#include <ctype.h>
#include <string.h>

#include "sim/base/lua_text.h"
#include "sim/tools/audit/service.h"
#include "sim/tools/audit/sites.h"
#include "sim/tools/audit/view.h"
#include "sim/topology/site.h"

/* ---- reservations -------------------------------------------------------------------- */

static const struct audit_device *nth_device(const struct audit *a,
					     const struct audit_finding *finding, size_t i)
{
	return audit_device(a, json_string_value(json_array_get(finding->devices, i)));
}

void audit_mention_srst(struct audit *a, struct audit_finding *finding,
			const struct audit_failure *f)
{
	size_t n = 0;

	for (size_t i = 0; i < json_array_size(finding->devices); i++)
		n += f->state->srst[nth_device(a, finding, i) - a->devices];
	if (n)
		finding->summary = audit_format(
			a, "%s %s back to SRST, which provides only basic calls.", finding->summary,
			n == 1 ? "1 phone falls" : audit_format(a, "%zu phones fall", n));
}

static void make_conditional(struct audit *a, struct audit_finding *finding, const char *places)
{
	const char *s = finding->summary;
	const bool is_name = !strncmp(s, finding->subject, strlen(finding->subject));

	if (places)
		finding->summary = audit_format(a, "If %s, as assumed, then %c%s", places,
						is_name ? *s : tolower((unsigned char)*s), s + 1);
}

void audit_mention_places(struct audit *a, struct audit_finding *finding, uint32_t nodes)
{
	make_conditional(a, finding, audit_assumed_places(a, nodes));
}

void audit_mention_wan_places(struct audit *a, size_t first)
{
	const bool guessed = audit_assumed_places(a, UINT32_MAX) != NULL;

	for (struct audit_finding *k = a->findings + first;
	     guessed && k < a->findings + a->findings_n; k++)
		for (const struct audit_failure *f = a->failures; f < a->failures + a->failures_n;
		     f++) {
			if (!audit_lists(k->failures, f->name))
				continue;
			if (f->wan && f->wan->nodes)
				audit_mention_places(a, k, f->wan->nodes);
			else if (f->wan)
				make_conditional(
					a, k,
					audit_format(a, "site %s has no server", f->wan->name));
			break;
		}
}

/* By pool: the placeholder that decides its redundancy, or NULL. */
static const char **placeholders(struct audit *a)
{
	const char **names = (const char **)audit_alloc(a, a->pools_n, sizeof(*names));

	for (const struct audit_pool *p = a->pools; p < a->pools + a->pools_n; p++)
		if (audit_unchecked(a, "devicepool", p->name))
			names[p - a->pools] = audit_format(a, "device pool %s", p->name);
		else if (p->group && audit_unchecked(a, "group", p->group->name))
			names[p - a->pools] = audit_format(a, "group %s", p->group->name);
	return names;
}

void audit_mention_placeholders(struct audit *a)
{
	const char **names = placeholders(a);

	for (struct audit_finding *k = a->findings; k < a->findings + a->findings_n; k++) {
		const char *first = NULL, *text;
		size_t n = 0;

		for (size_t i = 0; i < json_array_size(k->devices); i++) {
			const char *name = names[nth_device(a, k, i)->pool - a->pools];

			first = first ? first : name;
			n += name != NULL;
		}
		if (!n)
			continue;
		text = audit_format(a,
				    "The redundancy of %s is unknown, because the export does not "
				    "define %s.",
				    audit_count(a, n, "device"), first);
		if (n < json_array_size(k->devices)) {
			k->summary = audit_format(a, "%s %s", k->summary, text);
			continue;
		}
		k->summary =
			audit_format(a, "%s The import's placeholder does not keep %s in service.",
				     text, n == 1 ? "it" : "them");
		k->advice =
			"Import the device pools, CallManager groups and servers, and audit again.";
		json_array_clear(k->commands);
		json_array_clear(k->cucm);
		audit_fix_menu(a, k, "Bulk Administration > Import/Export > Export", NULL, NULL);
		free(k->scenario);
		k->scenario = NULL;
		k->emergency = false;
	}
}

/* ---- phones -------------------------------------------------------------------------- */

/* Whether the topology or database has that site, with the same nodes. */
static bool is_stored(const struct audit *a, const struct audit_site *site)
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

/* With `declared`, the scenario uses the sites of the topology. */
static void write_scenario(struct audit *a, struct audit_finding *finding,
			   const struct audit_site *site, bool declared)
{
	const struct audit_device *d = nth_device(a, finding, 0);
	FILE *out = audit_scenario_begin(a, finding);

	fputs("\t-- These only make the run shorter.\n\trealistic = false,\n"
	      "\tparameters = { [\"Station KeepAlive Interval\"] = 5, [\"Station TCP Retry Time\"] "
	      "= 2,\n"
	      "\t\t[\"SIP Station KeepAlive Interval\"] = 5 },\n",
	      out);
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
	sim_lua_print(out,
		      "})\n\nc:fail_wan \"$\"\nadvance \"$\"\n\n"
		      "-- A phone without service refuses this, which fails the run.\n"
		      "strict()\nc:phone(\"$\"):offhook()\n",
		      declared ? site->name : "isolated", d->is->sip ? "45s" : "15s", d->is->name);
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

	for (size_t i = 0; i < a->devices_n; i++) {
		const struct audit_device *d = &a->devices[i];

		if (d->is->kind != SIM_PHONE || f->state->at[i] || !audit_healthy(a)->at[i] ||
		    (g ? d->pool->group != g : f->state->srst[i]) || !stranded(a, f, d->pool))
			continue;
		if (!finding)
			finding = audit_finding_add(a, AUDIT_PAIR,
						    g ? "site-server-unused" : "site-without-srst",
						    f->wan->name);
		if (!f->state->srst[i])
			finding->severity = AUDIT_WARNING;
		json_array_append(finding->devices, d->name);
		pools[d->pool - a->pools] = true;
		nodes |= audit_members(a, d->pool->group);
	}
	if (!finding)
		return NULL;
	audit_finding_failure(finding, f);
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

static void check_srst(struct audit *a, const struct audit_failure *f)
{
	bool *pools = audit_alloc(a, a->pools_n, sizeof(bool));
	struct audit_finding *finding = add_phones(a, f, NULL, pools);
	const char *reference = DB_SRST_DEFAULT_GATEWAY;

	if (!finding)
		return;
	finding->advice =
		a->topology->sites_declared && !a->on_database
			? "Set srst = true for the site's pools in the topology."
			: "Configure SRST on the site's router, and give its pools an SRST "
			  "reference.";
	for (const struct audit_place *p = a->places; p < a->places + a->places_n; p++)
		reference = p->site == f->wan && p->srst ? p->srst : reference;
	for (size_t i = 0; i < a->pools_n; i++)
		if (pools[i] && a->topology->sites_declared && !a->on_database)
			audit_fix_menu(a, finding, "devicepool", a->pools[i].name, "fksrst");
		else if (pools[i])
			AUDIT_FIX(a, finding, "change", "devicepool", a->pools[i].name, "--srst",
				  reference);
	write_scenario(a, finding, f->wan, is_stored(a, f->wan));
}

/* A group that other sites use stays as it is, and the site's pools get a new one. */
static void check_group(struct audit *a, const struct audit_failure *f, const struct sim_group *g)
{
	const char *local =
		audit_node(a, (unsigned)__builtin_ctz(f->wan->nodes & audit_callmanagers(a)));
	const char *members = "",
		   *name = audit_format(a, "%.40s-%td", local, g - a->topology->groups + 1);
	bool *pools = audit_alloc(a, a->pools_n, sizeof(bool)), shared = false;
	struct audit_finding *finding = add_phones(a, f, g, pools);

	if (!finding)
		return;
	audit_finding_about(finding, audit_format(a, "%s %s", f->wan->name, g->name));
	for (size_t i = 0; i < a->pools_n; i++)
		shared = shared || (a->pools[i].group == g && a->pools[i].place->site != f->wan);
	for (size_t i = 0; i < g->nodes_n && i < DB_GROUP_MAX - 1; i++)
		members = audit_format(a, "%s%s,", members, g->nodes[i]);
	members = audit_format(a, "%s%s", members, local);
	finding->advice = audit_format(a,
				       shared ? "Give the site's pools a group that includes %s."
					      : "Make %s a member of the group.",
				       local);
	AUDIT_FIX(a, finding, shared ? "add" : "change", "group", shared ? name : g->name,
		  "--members", members);
	for (size_t i = 0; shared && i < a->pools_n; i++)
		if (pools[i])
			AUDIT_FIX(a, finding, "change", "devicepool", a->pools[i].name, "--group",
				  name);
	write_scenario(a, finding, f->wan, false);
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

static void check_application(struct audit *a, const struct audit_failure *f, size_t index)
{
	const struct audit_app *app = &a->apps[index];
	const bool inside = app->site == f->wan, stopped = !f->state->apps[index].ctimanager;
	const uint32_t near = ~audit_cut_off(f, app->site);
	uint32_t nodes = f->wan->nodes;
	struct audit_finding *finding;
	json_t *devices;

	if (!audit_healthy(a)->apps[index].ctimanager ||
	    (!inside && (!stopped || lost_without_wan(a, index))))
		return;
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
		audit_finding_failure(finding, f);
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
			       stopped ? app->name : nth_device(a, finding, 0)->pool->group->name,
			       stopped ? NULL : "members");
	}
	json_decref(devices);
}

/* The simulation gives each site a router, so this follows from the configuration. */
static void check_router(struct audit *a, const struct audit_place *p)
{
	const struct audit_place *first = a->places;
	struct audit_finding *finding;

	if (!p->srst || !strcasecmp(p->srst, DB_SRST_DEFAULT_GATEWAY))
		return;
	while (!first->srst || strcmp(first->srst, p->srst) != 0)
		first++;
	if (first->site == p->site)
		return;
	finding = audit_finding_add(a, AUDIT_SITE, "srst-at-other-site", p->pool);
	finding->summary =
		audit_format(a,
			     "Pools %s and %s have different locations, but the same SRST "
			     "reference, %s. A WAN failure cuts one of them off from that router.",
			     first->pool, p->pool, p->srst);
	finding->advice = "Give each pool the router of its own site, unless both locations share "
			  "one WAN link.";
	audit_fix_menu(a, finding, "devicepool", p->pool, "fksrst");
}

void audit_find_in_sites(struct audit *a)
{
	for (size_t i = 0; i < a->places_n; i++)
		check_router(a, &a->places[i]);
	for (const struct audit_failure *f = a->failures; f < a->failures + a->failures_n; f++) {
		if (!f->wan)
			continue;
		if (!(f->wan->nodes & audit_callmanagers(a)))
			check_srst(a, f);
		else
			for (size_t i = 0; i < a->topology->groups_n; i++)
				check_group(a, f, &a->topology->groups[i]);
		for (size_t i = 0; i < a->apps_n; i++)
			check_application(a, f, i);
	}
}
