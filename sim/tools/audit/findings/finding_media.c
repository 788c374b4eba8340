/* Finds the sites whose bridges or MTPs are all across the WAN, and the pools that have none. */
#include "sim/tools/audit/findings/check.h"

#include "sim/tools/audit/simulate/sites.h"

enum { NAME, POOL, TYPE, LIST };

/* The lists that each pool's devices use: phones for a bridge, and any device that requires an MTP. */
const char audit_media_sql[] =
	"SELECT DISTINCT p.name || iif(k.type = 1, ' bridge', ' MTP') || coalesce(' in ' || "
	"l.name, ''), "
	"p.name, k.type, l.pkid FROM (SELECT DISTINCT mediatype AS type FROM device WHERE "
	"mediatype = 1 UNION SELECT 2) k "
	"CROSS JOIN device d JOIN devicepool p ON p.pkid = d.fkdevicepool LEFT JOIN "
	"mediaresourcelist l "
	"ON l.pkid = coalesce(d.fkmediaresourcelist, p.fkmediaresourcelist) WHERE iif(k.type = 1, "
	"d.tkclass = 1 AND d.tkmodel <> 72, d.mtprequired = 't') ORDER BY "
	"1";

/* The resources of list ?1, and those in no group. */
static const char usable_sql[] =
	"SELECT d.mediatype, p.name, n.name FROM device d JOIN devicepool p ON p.pkid = "
	"d.fkdevicepool "
	"LEFT JOIN processnode n ON n.pkid = d.fkprocessnode WHERE d.mediatype < 4 AND (d.pkid NOT "
	"IN "
	"(SELECT fkdevice FROM mediaresourcegroupmember) OR d.pkid IN (SELECT fkdevice FROM "
	"mediaresourcegroupmember JOIN mediaresourcelistmember USING (fkmediaresourcegroup) "
	"WHERE fkmediaresourcelist = ?1))";

struct audit_outcome audit_check_media(struct audit *a, const struct audit_subject *s)
{
	const struct audit_site *site = audit_pool_site(a, s->row[POOL]);
	const bool bridge = *s->row[TYPE] == '1';
	const char *kind = bridge ? "remote-bridge" : "remote-mtp";
	struct audit_finding *finding = audit_finding_of(a, kind, site->name, NULL);
	bool usable = false;
	uint32_t nodes = 0;
	size_t n;

	for (const char **r = audit_query(a, usable_sql, s->row[LIST], &n); n--; r += 3) {
		const unsigned node = *r[2] ? (unsigned)sim_topology_node(a->topology, r[2]) : 0;

		if ((*r[0] == '1') != bridge) /* a transcoder can act as an MTP */
			continue;
		usable = true;
		if ((node ? audit_node_site(a, node) : audit_pool_site(a, r[1])) == site)
			return audit_passed();
		nodes |= node ? 1u << node : 0;
	}
	if (!usable) {
		finding =
			audit_finding_add(a, AUDIT_SITE, bridge ? "no-bridge" : "no-mtp", s->name);
		finding->summary =
			audit_format(a, "Devices in pool %s need %s, but can use none.",
				     s->row[POOL], bridge ? "a bridge" : "an MTP or transcoder");
		finding->advice = "Add one to a group in their media resource group list.";
		audit_add_name(finding->objects, site->name);
	} else if (!finding) {
		/* Without a CallManager, a site has no ad hoc conferences in a WAN failure anyway. */
		finding = audit_finding_add(a, bridge && !site->nodes ? AUDIT_PAIR : AUDIT_SITE,
					    kind, site->name);
		finding->summary =
			audit_format(a,
				     "Site %s has no %s of its own that pool %s can use, so a WAN "
				     "failure silences %s.",
				     site->name, bridge ? "conference bridge" : "MTP", s->row[POOL],
				     bridge ? "its conferences" : "its calls that require an MTP");
		finding->advice = "Add one at the site, and put its group first in the media "
				  "resource group list.";
		audit_mention_places(a, finding, nodes);
	}
	audit_fix_menu(a, finding, "devicepool", s->row[POOL], "fkmediaresourcelist");
	return audit_failed(finding);
}
