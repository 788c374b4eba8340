/* Checks that cannot fail: they name what an audit of a configuration leaves open. */
#include "sim/tools/audit/findings/check.h"

#include "sim/tools/audit/simulate/service.h"
#include "sim/tools/audit/simulate/sites.h"

/* Each row has a name, a topic and a reason. */
const char audit_export_sql[] =
	"WITH gap(what, name, reason) AS ("
	"SELECT CASE kind WHEN 'routepattern' THEN 'patterns' WHEN 'translation' THEN 'patterns' "
	"WHEN 'routegroup' THEN 'route groups' WHEN 'routelist' THEN 'route lists' "
	"WHEN 'linegroup' THEN 'line groups' WHEN 'huntlist' THEN 'hunt lists' "
	"WHEN 'huntpilot' THEN 'hunt pilots' WHEN 'siptrunk' THEN 'trunks' "
	"WHEN 'parknumber' THEN 'park numbers' WHEN 'database' THEN 'parts of the export' "
	"ELSE kind || 's' END, iif(kind = 'database', '', "
	"name || iif(partition = '' OR kind = 'row', '', '/' || partition)), reason "
	"FROM rehomeunchecked "
	"UNION ALL SELECT 'placeholders', kind || ' ' || name, 'the export does not define them' "
	"FROM rehomeplaceholder WHERE kind <> 'sipprofile' "
	"UNION ALL SELECT 'forwards to voice mail', dnorpattern, "
	"'only the voice mail pilots are called' FROM numplan n "
	"LEFT JOIN callforwarddynamic c ON c.fknumplan = n.pkid WHERE 't' IN "
	"(cfavoicemailenabled, cfbvoicemailenabled, cfbintvoicemailenabled, "
	"cfnavoicemailenabled, cfnaintvoicemailenabled, cfurvoicemailenabled, "
	"cfurintvoicemailenabled, cfdfvoicemailenabled) "
	"UNION ALL SELECT 'pickup groups', name, 'the audit picks up no calls' FROM pickupgroup "
	"UNION ALL SELECT 'far ends', name, 'they are assumed to take every call' FROM device "
	"WHERE tkclass IN (2, 18) "
	"UNION ALL SELECT 'other services', '', "
	"'TFTP, music on hold, bandwidth and the limit on forward hops are not imported' "
	"WHERE EXISTS (SELECT 1 FROM rehomeunchecked WHERE kind = 'setting')"
	") SELECT name, what, reason FROM gap ORDER BY 2, 1";

struct audit_outcome audit_check_export(struct audit *a, const struct audit_subject *s)
{
	struct audit_outcome outcome = audit_not_checked(s->row[2]);

	(void)a;
	outcome.what = s->row[1];
	return outcome;
}

struct audit_outcome audit_check_simulated(struct audit *a, const struct audit_subject *s)
{
	return audit_outcome(NULL, a->devices[s->i].excluded);
}

struct audit_outcome audit_check_webdialer(struct audit *a, const struct audit_subject *s)
{
	return audit_outcome(
		NULL, a->topology->nodes[s->i - 1].webdialer ? "the audit does not run it" : NULL);
}

struct audit_outcome audit_check_profiles(struct audit *a, const struct audit_subject *s)
{
	(void)s;
	return audit_outcome(NULL, a->plan->profiles_sampled
					   ? "the device profiles have too many search spaces to "
					     "try each in every pool"
					   : NULL);
}

struct audit_outcome audit_check_forward_failover(struct audit *a, const struct audit_subject *s)
{
	(void)s;
	return audit_outcome(
		NULL, a->plan->forwards_n ? "they are called only on the healthy cluster" : NULL);
}

struct audit_outcome audit_check_server_site(struct audit *a, const struct audit_subject *s)
{
	if (a->sites_n == 1 ||
	    !audit_has(audit_node_site(a, (unsigned)s->i)->assumed, (unsigned)s->i))
		return audit_passed();
	return audit_not_checked("the sites of these servers are only assumed; give them with "
				 "--site SITE=NODE,NODE");
}

struct audit_outcome audit_check_phone_sites(struct audit *a, const struct audit_subject *s)
{
	return audit_outcome(NULL, a->places[s->i].elsewhere
					   ? "some devices of these pools have another location, "
					     "but are simulated at the pool's site"
					   : NULL);
}

struct audit_outcome audit_check_taken_calls(struct audit *a, const struct audit_subject *s)
{
	for (const struct audit_caller *c = a->plan->callers;
	     c < a->plan->callers + a->plan->callers_n; c++)
		AUDIT_EACH_FAILURE (f, a->changed_by[audit_dial_index(a, c, s->i)]) {
			const struct audit_call *call = audit_dial_call(a, f->state, c, s->i);

			if (call->ringing_n && !a->devices[call->ringing[0]].phone_site)
				return audit_not_checked("the application decides where they go");
		}
	return audit_passed();
}
