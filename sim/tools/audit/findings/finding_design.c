/* Rules of Cisco's design guides that no simulated failure shows. checks.def has their sources. */
#include "sim/tools/audit/findings/check.h"

#include <stdlib.h>
#include <string.h>

#include "sim/host/fault/directory.h"
#include "sim/tools/audit/simulate/maintenance.h"
#include "sim/tools/audit/simulate/service.h"
#include "sim/tools/audit/simulate/sites.h"

#define LARGE_CLUSTER	1250 /* users, above which the SRND wants a dedicated publisher */
#define MANY_PHONES	100
#define SUBSCRIBERS_MAX 8
#define SRST_PHONES_MAX 2000 /* on the largest router */

/* ---- nodes --------------------------------------------------------------------------- */

/* The members of the groups that devices use. */
static uint32_t serving_nodes(const struct audit *a)
{
	uint32_t nodes = 0;

	for (const struct audit_pool *p = a->pools; p < a->pools + a->pools_n; p++)
		nodes |= p->group ? audit_members(a, p->group) : 0;
	return nodes & audit_callmanagers(a);
}

/* An export does not mark the publisher. Returns the only node that is called so, or 0. */
static unsigned named_publisher(struct audit *a)
{
	size_t n;
	const char **names = audit_query(
		a,
		"SELECT name FROM (SELECT n.name, "
		"lower(printf('%s %s %s %s ', n.name, n.description, c.name, c.description)) "
		"AS words FROM processnode n JOIN callmanager c ON c.fkprocessnode = n.pkid) "
		"WHERE words GLOB '*pub[^a-z]*' OR words GLOB '*publisher*'",
		NULL, &n);

	return n == 1 ? (unsigned)sim_topology_node(a->topology, names[0]) : 0;
}

uint32_t audit_phone_servers(struct audit *a)
{
	unsigned reserved = named_publisher(a);
	size_t phones = 0;

	for (size_t i = 0; i < a->sites_n; i++)
		phones += a->sites[i].phones.n;
	if (phones > LARGE_CLUSTER)
		reserved = reserved ? reserved : audit_publisher(a);
	else if (__builtin_popcount(audit_callmanagers(a)) <= 2)
		reserved = 0;
	return serving_nodes(a) & ~(1u << reserved);
}

/* In a small cluster the guides allow it, and it is only a note if other nodes could take the phones. */
struct audit_outcome audit_check_publisher(struct audit *a, const struct audit_subject *s)
{
	const unsigned named = named_publisher(a), node = named ? named : audit_publisher(a);
	const bool spare = __builtin_popcount(audit_callmanagers(a) & ~(1u << node)) >= 2;
	struct audit_finding *finding;
	size_t phones = 0, own = 0;

	(void)s;
	if (audit_unchecked(a, "node", audit_node(a, node)))
		return audit_not_checked("the export does not define the publisher");
	for (size_t i = 0; i < a->devices_n; i++) {
		phones += a->devices[i].phone_site != NULL;
		own += a->devices[i].phone_site && audit_healthy(a)->at[i] == node;
	}
	if (phones > LARGE_CLUSTER ? !audit_has(serving_nodes(a), node)
				   : !spare || own < (named ? 1 : MANY_PHONES))
		return audit_passed();
	finding = audit_finding_add(a, own && phones > LARGE_CLUSTER ? AUDIT_SITE : AUDIT_PAIR,
				    "publisher-serves-phones", audit_node(a, node));
	finding->summary = audit_format(
		a,
		"The publisher is %s, in a cluster of %s. The guides keep it free for the "
		"database. It is taken to be %s, because %s.",
		own ? audit_format(a, "the primary CallManager of %s", audit_count(a, own, "phone"))
		    : "a backup CallManager",
		audit_count(a, phones, "phone"), finding->subject,
		named ? "of its name" : "it is the first node");
	finding->advice = "Replace the publisher in the groups with a subscriber.";
	audit_fix_menu(a, finding, "group", NULL, "members");
	return audit_failed(finding);
}

struct audit_outcome audit_check_subscribers(struct audit *a, const struct audit_subject *s)
{
	const int n = __builtin_popcount(serving_nodes(a));
	struct audit_finding *finding;

	(void)s;
	if (n <= SUBSCRIBERS_MAX)
		return audit_passed();
	finding = audit_finding_add(a, AUDIT_PAIR, "too-many-subscribers", "cluster");
	finding->summary = audit_format(a,
					"The groups use %d nodes, and a standard cluster has at "
					"most %d that process calls.",
					n, SUBSCRIBERS_MAX);
	finding->advice =
		"Use fewer nodes, unless Cisco has approved the cluster as a megacluster.";
	audit_fix_menu(a, finding, "group", NULL, "members");
	return audit_failed(finding);
}

uint32_t audit_primaries_of(const struct audit *a, unsigned backup)
{
	uint32_t primaries = 0;

	for (const struct audit_pool *p = a->pools; p < a->pools + a->pools_n; p++)
		if (p->group && p->group->nodes_n > 1 &&
		    !strcmp(p->group->nodes[1], audit_node(a, backup)))
			primaries |= 1u << sim_topology_node(a->topology, p->group->nodes[0]);
	return primaries;
}

struct audit_outcome audit_check_shared_backup(struct audit *a, const struct audit_subject *s)
{
	const uint32_t primaries = audit_primaries_of(a, (unsigned)s->i);
	struct audit_finding *finding;

	if (__builtin_popcount(primaries) <= AUDIT_PRIMARIES_MAX)
		return audit_passed();
	finding = audit_finding_add(a, AUDIT_PAIR, "shared-backup", s->name);
	finding->summary = audit_format(a,
					"%s is the first backup of %s. The guides have one backup "
					"for every one or two primaries.",
					s->name, audit_node_names(a, primaries));
	finding->advice = "Give some of these groups another backup.";
	audit_fix_menu(a, finding, "group", NULL, "members");
	return audit_failed(finding);
}

/* ---- logins -------------------------------------------------------------------------- */

const char audit_directory_sql[] = "SELECT hostname, count(*) OVER () FROM ldapauthenticationhost";

static struct audit_outcome check_directory_wan(struct audit *a, const char *server)
{
	const struct sim_topology *t = a->topology;
	struct audit_finding *k;
	uint32_t cut = 0;

	for (const struct audit_site *site = a->sites; site < a->sites + a->sites_n; site++) {
		/* The main site (0) has no link of its own, so the servers must share one. */
		const unsigned own = audit_site_number(a, site);
		const unsigned link = own ? own : sim_directory_site(t, t->directory_servers);
		bool across = link != 0;

		for (size_t i = 0; i < t->directory_servers_n; i++)
			across &= (sim_directory_site(t, &t->directory_servers[i]) == link) == !own;
		cut |= across ? site->nodes : 0;
	}
	if (!cut)
		return audit_passed();
	k = audit_finding_add(a, AUDIT_SITE, "remote-directory", server);
	k->summary = audit_format(a, "One WAN failure cuts %s off from all directory servers.",
				  audit_node_names(a, cut));
	k->advice = "Use a server at each site that has nodes, so that end users can log in.";
	audit_mention_places(a, k, cut);
	audit_fix_menu(a, k, "directoryserver", NULL, "LDAP Server Information");
	return audit_failed(k);
}

struct audit_outcome audit_check_directory(struct audit *a, const struct audit_subject *s)
{
	struct audit_finding *finding;

	if (strcmp(s->row[1], "1") != 0)
		return s->i ? audit_passed() : check_directory_wan(a, s->name);
	finding = audit_finding_add(a, AUDIT_SITE, "single-directory-server", s->name);
	finding->summary = audit_format(
		a,
		"%s is the only directory server. While it is down or behind a failed WAN link, no "
		"end user can log in, and their applications cannot fail over.",
		s->name);
	finding->advice = "Add a second server, at another site if nodes are there.";
	audit_fix_menu(a, finding, "directoryserver", NULL, "Add Another Redundant LDAP Server");
	return audit_failed(finding);
}

const char audit_login_service_sql[] =
	"SELECT 'phones', count(*), min(name) FROM device d WHERE tkclass = 1 AND "
	"NOT " AUDIT_HAS_LOGIN_NODE " AND allowhotelingflag = 't' GROUP BY 1";

struct audit_outcome audit_check_login_service(struct audit *a, const struct audit_subject *s)
{
	struct audit_finding *k = audit_finding_add(a, AUDIT_SITE, "no-login-service", s->name);

	k->summary = audit_format(a, "Nobody can log in at %s, such as %s.",
				  audit_count(a, strtoul(s->row[1], NULL, 10), "phone"), s->row[2]);
	k->advice = "Subscribe them to a login service that has a node, or import their services.";
	audit_fix_menu(a, k, "loginservice", NULL, "Service URL");
	return audit_failed(k);
}

/* For each only node of some phones: their number, and a login service of theirs. Phones that have
 * several nodes are a row without a name. */
const char audit_login_nodes_sql[] =
	"WITH url AS MATERIALIZED (SELECT s.pkid, s.name, p.name AS node, s.pkid NOT "
	"IN " AUDIT_NOT_FOR_ALL " AS everywhere FROM rehomeloginservice s"
	" JOIN rehomeloginnode n ON n.fkloginservice = s.pkid JOIN processnode p ON p.pkid = "
	"n.fkprocessnode)"
	" SELECT node, count(*), min(service) FROM (SELECT min(u.name) AS service,"
	" iif(min(u.node) = max(u.node), min(u.node), '') AS node FROM url u CROSS JOIN device d"
	" WHERE d.tkclass = 1 AND d.allowhotelingflag = 't' AND (u.everywhere OR u.pkid IN"
	" (SELECT fkloginservice FROM rehomeloginphone WHERE fkdevice = d.pkid)) GROUP BY d.pkid) "
	"GROUP BY 1";

struct audit_outcome audit_check_login_nodes(struct audit *a, const struct audit_subject *s)
{
	struct audit_finding *finding;

	if (!*s->name)
		return audit_passed();
	finding = audit_finding_add(a, AUDIT_SITE, "single-login-node", s->name);
	finding->summary = audit_format(
		a,
		"%s is the only node in the Extension Mobility URLs of %s. While it is down, "
		"nobody can log in or out there, even after the phones have failed over.",
		s->name, audit_count(a, strtoul(s->row[1], NULL, 10), "phone"));
	finding->advice = "Subscribe the phones to a second service on another node, or put a load "
			  "balancer in the URL.";
	audit_fix_menu(a, finding, "loginservice", s->row[2], "Service URL");
	return audit_failed(finding);
}

/* ---- SRST ---------------------------------------------------------------------------- */

/* Phones with Use Default Gateway can have a router on each subnet. */
struct audit_outcome audit_check_srst_capacity(struct audit *a, const struct audit_subject *s)
{
	const char *first = NULL;
	struct audit_finding *finding;
	bool one_router = true;
	size_t phones = 0;

	AUDIT_EACH_INDEX (i, &a->sites[s->i].phones) {
		const char *router = a->devices[i].pool->place->srst;

		first = first ? first : router;
		phones += router != NULL;
		one_router = one_router &&
			     (!router || (!strcmp(router, first) &&
					  strcasecmp(router, DB_SRST_DEFAULT_GATEWAY) != 0));
	}
	if (phones <= SRST_PHONES_MAX)
		return audit_passed();
	if (!one_router)
		return audit_not_checked("these sites have more phones than one SRST router can "
					 "serve, but may have several");
	finding = audit_finding_add(a, AUDIT_SITE, "srst-overloaded", s->name);
	finding->summary = audit_format(
		a, "Site %s has %zu phones for SRST router %s, and the largest router serves %d.",
		s->name, phones, first, SRST_PHONES_MAX);
	finding->advice =
		"Divide the phones among several routers, or give the site a CallManager.";
	audit_fix_menu(a, finding, "devicepool", NULL, "fksrst");
	return audit_failed(finding);
}

struct audit_outcome audit_check_monitor(struct audit *a, const struct audit_subject *s)
{
	const struct audit_place *p = &a->places[s->i];
	const struct param_def *def = param_def(PARAM_CONNECTION_MONITOR_DURATION);
	struct audit_finding *finding;
	size_t zero = p->monitor_s == 0;

	if (p->srst && p->monitor_s < 0)
		audit_query(a,
			    "SELECT 1 FROM processconfig WHERE paramname = ?1 AND paramvalue = '0'",
			    def->name, &zero);
	if (!p->srst || !zero)
		return audit_passed();
	finding = audit_finding_add(a, AUDIT_PAIR, "no-connection-monitor", p->pool);
	finding->summary = audit_format(a,
					"The %s of pool %s is 0, so an unstable WAN link moves its "
					"phones back and forth between SRST and the cluster.",
					def->name, p->pool);
	finding->advice = audit_format(a, "Set it to %lld seconds, which is the default.",
				       (long long)def->value);
	audit_fix_menu(a, finding, "devicepool", p->pool, def->name);
	return audit_failed(finding);
}

enum { POOL, LACKING, EXAMPLE, ANY_HAS };

/* For each pool with SRST: the phones whose first line lacks the forward, and whether any line has one. */
const char audit_unregistered_sql[] =
	"WITH line AS MATERIALIZED (SELECT d.fkdevicepool AS pool, d.name, "
	"coalesce(n.cfurdestination, '') || coalesce(n.cfurintdestination, '') <> '' "
	"OR n.cfurvoicemailenabled IS 't' OR n.cfurintvoicemailenabled IS 't' AS has "
	"FROM device d JOIN devicenumplanmap m ON m.fkdevice = d.pkid AND m.numplanindex = 1 "
	"JOIN numplan n ON n.pkid = m.fknumplan WHERE d.tkclass = 1 AND d.tkmodel <> 72) "
	"SELECT p.name, iif(max(has), 0, count(*)), min(line.name), (SELECT max(has) FROM line) "
	"FROM line JOIN devicepool p ON p.pkid = line.pool JOIN srst s ON s.pkid = p.fksrst "
	"WHERE s.name <> 'Disable' GROUP BY 1";

/* Single lines may have no outside number, so only a pool in which none has the forward is reported. */
struct audit_outcome audit_check_unregistered(struct audit *a, const struct audit_subject *s)
{
	const size_t lacking = strtoul(s->row[LACKING], NULL, 10);
	struct audit_finding *finding;

	if (!lacking)
		return audit_passed();
	if (*s->row[ANY_HAS] != '1')
		return audit_not_checked("no line of the configuration has Forward Unregistered, "
					 "which calls from other sites need");
	finding = audit_finding_add(a, AUDIT_PAIR, "no-unregistered-forward", s->row[POOL]);
	finding->summary = audit_format(a,
					"No phone of pool %s has Forward Unregistered, so other "
					"sites cannot call its %s in SRST.",
					s->row[POOL], audit_count(a, lacking, "phone"));
	finding->advice =
		"Forward unregistered calls to each line's outside number, or to voice mail.";
	audit_fix_menu(a, finding, "number", audit_format(a, "the lines of %s", s->row[EXAMPLE]),
		       "cfurintdestination");
	return audit_failed(finding);
}
