/* Findings about SIP trunks, gateways, route groups and route lists. They follow from the configuration
 * alone, and have no scenario; finding_dial.c and finding_service.c report the calls that are lost. */
#include "sim/tools/audit/findings/check.h"

#include <string.h>

#include "sim/tools/audit/simulate/service.h"
#include "sim/tools/audit/simulate/sites.h"
#include "sim/topology/trunk_place.h"

static const char *const placements[][2] = {
	[AUDIT_HEALTHY] = { "without-callmanager", "runs on no active CallManager" },
	[AUDIT_SINGLE] = { "on-one-node", "runs on only one CallManager" },
	[AUDIT_SITE] = { "in-one-site", "runs at only one site" },
	[AUDIT_PAIR] = { "on-two-nodes", "runs on only two CallManagers" },
};

static struct audit_finding *add(struct audit *a, enum audit_severity severity, const char *kind,
				 const char *subject)
{
	struct audit_finding *finding = audit_finding_add(a, AUDIT_HEALTHY, kind, subject);

	finding->severity = severity;
	return finding;
}

static bool takes_down(const struct audit *a, uint32_t nodes, const struct audit_failure *f)
{
	return !(nodes & audit_callmanagers(a) & ~f->callmanagers);
}

/* ---- nodes --------------------------------------------------------------------------- */

struct placed {
	const char *kind, *title; /* "trunk", "Trunk" */
	const char *type;	  /* of rehome admin */
	const char *name;
	uint32_t nodes;
	const char *pool, *group; /* that give it these nodes; NULL if it does not depend on them */
};

/* A gateway has no choice of nodes, so its group must grow, unless another finding sees to that. */
static void fix_gateway(struct audit *a, struct audit_finding *finding, const struct placed *p,
			const struct audit_failure *f)
{
	uint32_t spare = audit_callmanagers(a) & ~p->nodes & ~f->callmanagers, serving = 0;
	size_t n;
	const char **row = audit_query(
		a,
		"SELECT n.name FROM callmanagergroup g JOIN callmanagergroupmember m ON "
		"m.fkcallmanagergroup = g.pkid JOIN callmanager c ON c.pkid = m.fkcallmanager "
		"JOIN processnode n ON n.pkid = c.fkprocessnode WHERE g.name = ?1 "
		"ORDER BY m.priority LIMIT 2",
		p->group, &n);
	const char *members = "";

	finding->cause = audit_finding_of(a, "group-", p->group, NULL);
	finding->shares_fix = finding->cause != NULL;
	for (size_t i = 0; i < n; i++)
		members = audit_format(a, "%s%s,", members, row[i]);
	finding->advice = audit_format(a, "Add another CallManager to group %s.", p->group);
	/* A node that serves phones at the main site is better than the publisher or a branch. */
	for (const struct audit_pool *pool = a->pools; pool < a->pools + a->pools_n; pool++)
		serving |= pool->group ? audit_members(a, pool->group) : 0;
	spare = spare & serving ? spare & serving : spare;
	spare = spare & a->sites->nodes ? spare & a->sites->nodes : spare;
	if (spare && !finding->cause)
		AUDIT_FIX(a, finding, "change", "group", p->group, "--nodes",
			  audit_format(a, "%s%s", members,
				       audit_node(a, (unsigned)__builtin_ctz(spare))));
	else
		audit_fix_menu(a, finding, "group", p->group, "members");
}

static void fix_nodes(struct audit *a, struct audit_finding *finding, const struct placed *p,
		      const struct audit_failure *f)
{
	finding->advice = "Run it on all active nodes.";
	if (takes_down(a, audit_callmanagers(a), f)) {
		const char *node = audit_fix_service(a, finding, "callmanager",
						     audit_callmanagers(a) | f->callmanagers);

		finding->advice = audit_format(
			a, "Activate CallManager on %s, and run it on all active nodes.",
			node ? node : "another node");
	}
	AUDIT_FIX(a, finding, "change", p->type, p->name, "--all-nodes", "t");
}

/* Reports the mildest failure that leaves it without a node. */
static struct audit_outcome check_nodes(struct audit *a, const struct placed *p)
{
	const struct audit_failure *first = NULL, *end = a->failures + a->failures_n;
	struct audit_finding *finding;

	if ((p->pool && audit_unchecked(a, "devicepool", p->pool)) ||
	    (p->group && audit_unchecked(a, "group", p->group)))
		return audit_not_checked(AUDIT_PLACEHOLDER);
	AUDIT_EACH_INDEX (i, &a->wide_failures)
		if (!first && audit_is_inside(&a->failures[i]) &&
		    takes_down(a, p->nodes, &a->failures[i]))
			first = &a->failures[i];
	if (!first)
		return audit_passed();
	finding = add(a, first->scope == AUDIT_PAIR ? AUDIT_NOTE : AUDIT_WARNING,
		      audit_format(a, "%s-%s", p->kind, placements[first->scope][0]), p->name);
	finding->no_route = first->scope == AUDIT_HEALTHY;
	for (const struct audit_failure *f = first; f < end && f->scope == first->scope; f++)
		if (takes_down(a, p->nodes, f))
			audit_finding_failure(a, finding, f);
	finding->summary = audit_format(a, "%s %s %s, so it is out of service %s.", p->title,
					p->name, placements[first->scope][1], audit_when(a, first));
	(strcmp(p->type, "gateway") ? fix_nodes : fix_gateway)(a, finding, p, first);
	return audit_failed(finding);
}

static const char *group_of(struct audit *a, const char *pool)
{
	size_t n;
	const char **row = audit_query(a,
				       "SELECT g.name FROM devicepool p JOIN callmanagergroup g "
				       "ON g.pkid = p.fkcallmanagergroup WHERE p.name = ?1",
				       pool, &n);

	return n ? row[0] : "";
}

/* The gateways are the first of audit.ways. */
struct audit_outcome audit_check_gateway_nodes(struct audit *a, const struct audit_subject *s)
{
	const struct db_gateway *gateway = &a->topology->gateways[s->i];
	struct placed p = { "gateway",
			    "Gateway",
			    "gateway",
			    gateway->name,
			    0,
			    gateway->group ? NULL : gateway->pool,
			    gateway->group ? gateway->group : group_of(a, gateway->pool) };
	struct db_group group = { 0 };
	struct db_error why;

	db_gateway_group(a->db, gateway, &group, &why);
	for (int i = 0; i < group.n_members; i++)
		p.nodes |= 1u << group.members[i];
	return check_nodes(a, &p);
}

/* ---- trunks -------------------------------------------------------------------------- */

/* The members of a route list, with each local route group as a member of its own. */
static size_t count_members(struct audit *a, const struct db_route_list *list)
{
	size_t n;

	audit_query(
		a,
		"SELECT DISTINCT coalesce(m.fkdevice, g.pkid) FROM device d JOIN routelist l ON "
		"l.fkdevice = d.pkid JOIN routegroup g ON g.pkid = l.fkroutegroup LEFT JOIN "
		"routegroupdevicemap m ON m.fkroutegroup = g.pkid WHERE d.name = ?1 AND "
		"(m.pkid NOT NULL OR g.islocalroutegroup = 't')",
		list->name, &n);
	return n;
}

/* Whether the list has the trunk, and no other member that may survive the failure. */
static bool depends_on(struct audit *a, const struct db_route_list *list,
		       const struct db_trunk *trunk, const struct audit_failure *f)
{
	const struct db_trunk **trunks = (const struct db_trunk **)audit_alloc(
		a, a->topology->sip_trunks_n, sizeof(*trunks));
	const size_t n = sim_route_list_trunks(a->topology, list, trunks);
	bool member = false;

	for (size_t i = 0; i < n; i++) {
		member = member || trunks[i] == trunk;
		if ((trunks[i]->destinations_n ||
		     audit_unchecked(a, "siptrunk", trunks[i]->name)) &&
		    !takes_down(a, sim_trunk_nodes(a->topology, trunks[i]), f))
			return false;
	}
	return member && list->enabled && count_members(a, list) == n &&
	       !audit_unchecked(a, "routelist", list->name);
}

static void mention_lists(struct audit *a, struct audit_finding *finding,
			  const struct db_trunk *trunk)
{
	const struct audit_failure *f = finding->failures.n ? finding->failures.of[0] : a->failures;
	const char *first = NULL;
	size_t n = 0;

	for (size_t i = 0; i < a->topology->route_lists_n; i++)
		if (depends_on(a, &a->topology->route_lists[i], trunk, f) && !n++)
			first = a->topology->route_lists[i].name;
	if (n)
		finding->summary = audit_format(
			a, "%s Calls through route list %s%s then fail.", finding->summary, first,
			n > 1 ? audit_format(a, " and %zu more", n - 1) : "");
}

/* CUCM has the ping in a SIP profile. */
static void fix_ping(struct audit *a, struct audit_finding *finding, const struct db_trunk *trunk)
{
	const char *profile = audit_format(a, "%.44s-ping", trunk->name);
	size_t exists;

	audit_query(a, "SELECT 1 FROM sipprofile WHERE name = ?1", profile, &exists);
	AUDIT_MENU(a, finding, exists ? "change" : "add", "sipprofile", profile,
		   "--enableoutboundoptionsping", "t");
	AUDIT_MENU(a, finding, "change", "siptrunk", trunk->name, "--sipprofile", profile);
	AUDIT_ADD(a, finding, "change", "siptrunk", trunk->name, "--ping", "t");
}

/* An export omits CUCM's stock SIP profiles, so their settings are not known. */
static bool lacks_profile(struct audit *a, const struct db_trunk *trunk)
{
	size_t n;

	audit_query(a,
		    "SELECT 1 FROM device d JOIN sipprofile s ON s.pkid = d.fksipprofile "
		    "JOIN rehomeplaceholder p ON p.kind = 'sipprofile' AND p.name = s.name "
		    "WHERE d.name = ?1",
		    trunk->name, &n);
	return n;
}

struct audit_outcome audit_check_destinations(struct audit *a, const struct audit_subject *s)
{
	const struct db_trunk *trunk = a->ways[s->i].trunk;
	struct audit_finding *finding;

	if (a->ways[s->i].unchecked || audit_unchecked(a, "setting", "siptrunk.destinations"))
		return audit_not_checked("the far ends of these trunks are not all known");
	if (trunk->destinations_n > 1)
		return audit_passed();
	if (!trunk->destinations_n) {
		finding = add(a, AUDIT_WARNING, "trunk-without-destination", trunk->name);
		finding->no_route = true;
		finding->summary = audit_format(
			a, "Trunk %s has no destination, so it carries no calls.", trunk->name);
		finding->advice = "Add the address of its far end, or remove the trunk.";
	} else {
		finding = add(a, AUDIT_NOTE, "trunk-single-destination", trunk->name);
		finding->summary = audit_format(
			a, "Trunk %s has only one destination, so it fails together with %s.",
			trunk->name, trunk->destinations[0].address);
		finding->advice = "Add a second destination, or follow the trunk with another one "
				  "in its route lists.";
	}
	audit_fix_menu(a, finding, "siptrunk", trunk->name, "destinations");
	return audit_failed(finding);
}

struct audit_outcome audit_check_ping(struct audit *a, const struct audit_subject *s)
{
	const struct db_trunk *trunk = a->ways[s->i].trunk;
	struct audit_finding *finding;

	if (trunk->ping.enabled ||
	    audit_finding_of(a, "trunk-without-destination", trunk->name, NULL))
		return audit_passed();
	if (lacks_profile(a, trunk) ||
	    audit_unchecked(a, "setting", "sipprofile.enableoutboundoptionsping") ||
	    audit_unchecked(a, "setting", "siptrunk.fksipprofile"))
		return audit_not_checked("its SIP profile is not in the export");
	finding = add(a, AUDIT_WARNING, "trunk-without-ping", trunk->name);
	finding->summary = audit_format(
		a,
		"Trunk %s has no OPTIONS ping. If a destination stops responding, no alarm "
		"is raised, and every call waits for it to time out.",
		trunk->name);
	finding->advice = "Give the trunk a SIP profile that enables OPTIONS ping.";
	fix_ping(a, finding, trunk);
	return audit_failed(finding);
}

struct audit_outcome audit_check_trunk_nodes(struct audit *a, const struct audit_subject *s)
{
	const struct db_trunk *trunk = a->ways[s->i].trunk;
	const struct audit_outcome outcome = check_nodes(
		a, &(struct placed){ "trunk", "Trunk", "siptrunk", trunk->name,
				     sim_trunk_nodes(a->topology, trunk),
				     trunk->all_nodes ? NULL : trunk->pool,
				     trunk->all_nodes ? NULL : group_of(a, trunk->pool) });

	if (outcome.finding)
		mention_lists(a, outcome.finding, trunk);
	return outcome;
}

/* ---- route groups and lists ---------------------------------------------------------- */

/* Why the object may have members that the database lacks, or NULL. */
static const char *member_doubt(const struct audit *a, const char *kind, const char *name)
{
	const char *doubt = audit_unchecked(a, kind, name);

	return doubt ? doubt : audit_unchecked(a, "database", "earlier import");
}

struct audit_outcome audit_check_route_group(struct audit *a, const struct audit_subject *s)
{
	const struct db_route_group *group = &a->topology->route_groups[s->i];
	struct audit_finding *finding;

	if (group->trunks_n)
		return audit_passed();
	if (member_doubt(a, "routegroup", group->name))
		return audit_not_checked(member_doubt(a, "routegroup", group->name));
	finding = add(a, AUDIT_WARNING, "route-group-empty", group->name);
	finding->summary =
		audit_format(a, "Route group %s has no trunks, so calls skip it.", group->name);
	finding->advice = "Add a trunk, or remove the group.";
	audit_fix_menu(a, finding, "routegroup", group->name, "members");
	return audit_failed(finding);
}

struct audit_outcome audit_check_route_list(struct audit *a, const struct audit_subject *s)
{
	const struct db_route_list *list = &a->topology->route_lists[s->i];
	struct audit_finding *finding;

	if (!list->enabled) {
		finding = add(a, AUDIT_NOTE, "route-list-disabled", list->name);
		finding->no_route = true;
		finding->summary = audit_format(
			a, "Route list %s is disabled, so calls through it fail.", list->name);
		finding->advice = "Enable it, unless that is intended.";
		AUDIT_FIX(a, finding, "change", "routelist", list->name, "--enabled", "t");
		return audit_failed(finding);
	}
	if (count_members(a, list))
		return audit_passed();
	if (member_doubt(a, "routelist", list->name))
		return audit_not_checked(member_doubt(a, "routelist", list->name));
	finding = add(a, AUDIT_WARNING, "route-list-empty", list->name);
	finding->no_route = true;
	finding->summary = audit_format(a, "Route list %s has no trunks, so calls through it fail.",
					list->name);
	finding->advice = "Add a route group that has a trunk.";
	audit_fix_menu(a, finding, "routelist", list->name, "members");
	return audit_failed(finding);
}

struct audit_outcome audit_check_list_nodes(struct audit *a, const struct audit_subject *s)
{
	const struct db_route_list *list = &a->topology->route_lists[s->i];

	if (!list->enabled)
		return audit_not_checked("the route list is disabled");
	return check_nodes(a, &(struct placed){ "route-list", "Route list", "routelist", list->name,
						sim_route_list_nodes(a->topology, list), NULL,
						list->all_nodes ? NULL : list->group });
}

/* ---- fixes that add a gateway, or use one for more calls ------------------------------ */

#define LOCAL	 "Own site first" /* the local route group that they add */
#define HARDWARE "A new gateway stands for hardware that must be bought."

/* Its SRST patterns, and the emergency numbers that they lack. */
static const char *srst_patterns(struct audit *a, struct audit_finding *k,
				 const struct audit_way *way)
{
	const char *list = way->srst ? a->topology->gateways[way - a->ways].srst_patterns : "";

	for (size_t i = 0; i < a->plan->dials_n; i++) {
		const char *item = audit_format(a, ",%s,", a->plan->dials[i].number);

		if (a->plan->dials[i].emergency && !strstr(audit_format(a, ",%s,", list), item))
			list = audit_format(a, "%s,%s", list, a->plan->dials[i].number);
	}
	k->doubtful |= !*list || strlen(list) >= DB_DN || strchr(list, '+');
	return list + (*list == ',');
}

/* It takes and answers calls as `like` does. With H.323, a router can use it whatever its CallManagers do. */
static void add_gateway(struct audit *a, struct audit_finding *k, const char *name,
			const char *pool, const struct audit_way *like, const char *patterns)
{
	const struct audit_finding *lacks[] = {
		/* a backup CallManager */
		audit_finding_of(a, "group-of-one", group_of(a, pool), NULL),
		audit_finding_of(a, "gateway-on-one", like->name, NULL)
	};
	const bool answers = !like->trunk && a->topology->gateways[like - a->ways].answer;

	AUDIT_ADD(a, k, "add", "gateway", name, "H.323", "--pool", pool, "--css", like->css,
		  "--prefix", like->prefix, "--significant-digits",
		  audit_format(a, "%zu", like->significant_digits), "--srst-patterns", patterns,
		  answers ? "--answer" : NULL, "t");
	audit_fix_menu(a, k, "gateway", "Add New", NULL);
	k->unless = "inbound-calls-fail";
	for (size_t i = 0; i < 2; i++)
		if (lacks[i]) {
			k->first = audit_grow(a, k->first, k->first_n, sizeof(void *));
			k->first[k->first_n++] = lacks[i];
		}
	if (!strstr(k->advice, HARDWARE))
		k->advice = audit_format(a, "%s " HARDWARE, k->advice);
}

static const char *appended(struct audit *a, const struct db_route_group *g, const char *name)
{
	for (size_t i = g->trunks_n; i--;)
		name = audit_format(a, "%s,%s", g->trunks[i], name);
	return name;
}

void audit_fix_backup(struct audit *a, struct audit_finding *k, const struct audit_way *way)
{
	const size_t index = (size_t)(way - a->ways);
	/* An address or an MGCP endpoint does not make a name. */
	const char *owner = strpbrk(way->name, ".@")
				    ? audit_format(a, "%s-gw%zu", way->site->name, index + 1)
				    : way->name;
	const char *name = audit_new_name(a, owner, index, "backup");
	const struct db_route_group *g = a->topology->route_groups;

	k->label = k->backups_n++ ? audit_format(a, "Add %zu backup gateways", k->backups_n)
				  : "Add a backup gateway";
	add_gateway(a, k, name, way->pool, way, way->srst ? srst_patterns(a, k, way) : "");
	for (size_t n = a->topology->route_groups_n; n; n--, g++)
		for (size_t i = 0; i < g->trunks_n; i++)
			if (!strcasecmp(g->trunks[i], way->name))
				AUDIT_FIX(a, k, "change", "routegroup", g->name, "--trunks",
					  appended(a, g, name));
}

/* Puts a local route group first in the route list. It affects only the pools that define it. */
void audit_fix_choice(struct audit *a, struct audit_finding *k, const struct audit_caller *c,
		      const struct audit_call *call, const char *way)
{
	const struct db_route_list *list =
		sim_topology_route_list(a->topology, call->pattern->target);
	const char *group = audit_new_name(a, c->site->name, (size_t)(c->site - a->sites), "local");
	const char *members = LOCAL;
	bool exists = false;

	k->doubtful |= !list || call->needs_media;
	if (!list)
		return;
	for (size_t i = 0; i < a->topology->local_route_groups_n; i++)
		exists |= !strcasecmp(a->topology->local_route_groups[i].name, LOCAL);
	if (!exists)
		AUDIT_FIX(a, k, "add", "localroutegroup", LOCAL);
	AUDIT_FIX(a, k, "add", "routegroup", group, way);
	AUDIT_ADD(a, k, "add", "poolroutegroup", c->pool, LOCAL, group);
	audit_fix_menu(a, k, "devicepool", c->pool, "Local Route Group Settings");
	for (size_t i = 0; i < list->route_groups_n; i++)
		if (strcmp(list->route_groups[i], LOCAL) != 0)
			members = audit_format(a, "%s,%s", members, list->route_groups[i]);
	AUDIT_FIX(a, k, "change", "routelist", list->name, "--route-groups", members);
}

void audit_fix_srst(struct audit *a, struct audit_finding *k, const struct audit_site *site)
{
	const char *name = audit_new_name(a, site->name, (size_t)(site - a->sites), "gw");
	size_t added = 0;

	k->doubtful = a->plan->translations.n; /* a router lacks them */
	AUDIT_EACH_INDEX (i, &site->callers) {
		const struct audit_caller *c = &a->plan->callers[i];
		const uint32_t nodes = audit_members(a, a->devices[*c->devices].pool->group);

		AUDIT_EACH_INDEX (g, &site->gateways) {
			k->doubtful |= a->ways[g].callmanagers & ~nodes; /* it may not fall back */
			AUDIT_ADD(a, k, "change", "gateway", a->ways[g].name, "--srst-patterns",
				  srst_patterns(a, k, &a->ways[g]));
		}
		for (size_t n = 0; !site->gateways.n && n < a->plan->dials_n; n++) {
			const struct audit_call *call = audit_dial_call(a, audit_healthy(a), c, n);

			if (!call->way || !a->plan->dials[n].emergency)
				continue;
			if (!added++)
				add_gateway(a, k, name, c->pool, call->way,
					    srst_patterns(a, k, call->way));
			audit_fix_choice(a, k, c, call, name);
		}
	}
	k->doubtful |= k->first_n > 0; /* a backup server would uncover other findings */
}
