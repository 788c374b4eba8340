/* Lists what the audit has not exercised, and marks the findings that rest on assumed settings. */
#include "sim/tools/audit/service.h"

#include <fnmatch.h>
#include <string.h>

#include "sim/tools/audit/finding.h"

/* Each row has a topic, a name and a reason. */
static const char configured_sql[] =
	"SELECT CASE kind WHEN 'routepattern' THEN 'patterns' WHEN 'translation' THEN 'patterns' "
	"WHEN 'routegroup' THEN 'route groups' WHEN 'routelist' THEN 'route lists' "
	"WHEN 'linegroup' THEN 'line groups' WHEN 'huntlist' THEN 'hunt lists' "
	"WHEN 'huntpilot' THEN 'hunt pilots' WHEN 'siptrunk' THEN 'trunks' "
	"WHEN 'parknumber' THEN 'park numbers' WHEN 'database' THEN 'parts of the export' "
	"ELSE kind || 's' END, iif(kind = 'database', '', name || iif(partition = '', '', '/' || "
	"partition)), reason FROM rehomeunchecked "
	"UNION ALL SELECT 'placeholders', kind || ' ' || name, 'the export does not define them' "
	"FROM rehomeplaceholder WHERE kind <> 'sipprofile' "
	"UNION ALL SELECT 'forwards to voice mail', dnorpattern, 'only the voice mail pilots are "
	"called' FROM numplan n "
	"LEFT JOIN callforwarddynamic c ON c.fknumplan = n.pkid WHERE 't' IN (cfavoicemailenabled, "
	"cfbvoicemailenabled, "
	"cfbintvoicemailenabled, cfnavoicemailenabled, cfnaintvoicemailenabled, "
	"cfurvoicemailenabled, cfurintvoicemailenabled, cfdfvoicemailenabled) "
	"UNION ALL SELECT 'pickup groups', name, 'the audit picks up no calls' FROM pickupgroup "
	"UNION ALL SELECT 'far ends', name, 'they are assumed to take every call' FROM device "
	"WHERE tkclass IN (2, 18) ORDER BY 1, 2";

static void list_call(struct audit *a, const char *what, const char *name,
		      const struct audit_call *call)
{
	if (call->unchecked)
		audit_not_checked(a, what, name, call->unchecked);
}

static void list_dialed(struct audit *a, const struct audit_state *s, const struct audit_caller *c)
{
	for (size_t k = 0; k < a->plan->dials_n; k++) {
		const struct audit_dial *d = &a->plan->dials[k];
		const struct audit_call *call = audit_dial_call(a, s, c, k);

		if (call->unchecked)
			audit_not_checked(
				a, d->emergency ? AUDIT_EMERGENCY_CALLS : "dialed numbers",
				audit_format(a, "%s from %s", d->number, c->site), call->unchecked);
		else if (call->ringing_n && a->devices[call->ringing[0]].is->kind != SIM_PHONE)
			audit_not_checked(a, "calls to applications", d->number,
					  "the application decides where they go");
		for (size_t i = 0; i < c->devices_n; i++)
			if (s->srst[c->devices[i]]) {
				audit_not_checked(a, "calls in SRST", c->site,
						  "they depend on the SRST router's dial plan, "
						  "which an export does not hold");
				break;
			}
	}
}

static void list_state(struct audit *a, const struct audit_state *s)
{
	for (size_t i = 0; i < a->plan->callers_n; i++)
		list_dialed(a, s, &a->plan->callers[i]);
	for (size_t i = 0; i < a->numbers_n + a->pilots_n; i++) {
		list_call(a, "calls", a->numbers[i].dial, &s->calls[i]);
		list_call(a, "calls", a->numbers[i].dial, &s->external[i]);
	}
	for (size_t i = 0; i < audit_services_in(a, s); i++)
		if (s->services[i].unchecked)
			list_call(a, "calls", a->plan->services[i].dial, &s->services[i]);
}

/* Patterns for the kind of a finding, and for a setting that decides it. */
static const char *const dependencies[][2] = {
	{ "trunk-[io]n-*", "siptrunk.runonallnodes" },
	{ "route-list-[io]n-*", "routelist.runonallnodes" },
	{ "*call-lost", "*.runonallnodes" },
	{ "route-lost", "*.runonallnodes" },
	{ "*-empty", "route*.members" },
	{ "hunt-pilot-*", "[hl]*.members" },
	{ "no-failure-forward", "*.cfnadestination" },
	{ "internal-forward-only", "*.cfnadestination" },
	{ "*-fail*", "*.fkcallingsearchspace*" },
	{ "not-dialable-*", "*.fkcallingsearchspace" },
	{ "route-pattern-fails", "routepattern.destination" },
	{ "site-without-srst", "devicepool.fksrst" },
};

static void qualify(struct audit *a, struct audit_finding *k, const char **settings, size_t n)
{
	if ((strstr(k->kind, "forward") || strstr(k->kind, "ping") || strstr(k->kind, "inbound")) &&
	    audit_unchecked(a, "database", "earlier import"))
		k->summary = audit_format(a,
					  "%s If an older Rehome imported this database, import "
					  "the export again first.",
					  k->summary);
	for (size_t i = 0; i < sizeof(dependencies) / sizeof(dependencies[0]); i++)
		for (size_t s = 0; s < n && fnmatch(dependencies[i][0], k->kind, 0) == 0; s++)
			if (fnmatch(dependencies[i][1], settings[s], 0) == 0) {
				k->summary = audit_format(a,
							  "%s This assumes the default for %s, "
							  "which the export lacks.",
							  k->summary, settings[s]);
				return;
			}
}

void audit_list_unchecked(struct audit *a)
{
	size_t n, settings_n;
	const char **row = audit_query(a, configured_sql, NULL, &n);
	const char **settings = audit_query(
		a, "SELECT name FROM rehomeunchecked WHERE kind = 'setting'", NULL, &settings_n);

	for (size_t i = 0; i < a->findings_n; i++)
		qualify(a, &a->findings[i], settings, settings_n);
	for (size_t i = 0; i < a->failures_n; i++)
		list_state(a, a->failures[i].state);
	for (size_t i = 0; i < a->numbers_n; i++) {
		list_call(a, "calls", a->numbers[i].dial, &a->forwarding[i].later);
		list_call(a, "calls", a->numbers[i].dial, &a->forwarding[i].external);
		list_call(a, "calls", a->numbers[i].dial, &a->forwarding[i].waiting);
	}
	for (const struct audit_device *d = a->devices; d < a->devices + a->devices_n; d++)
		if (d->excluded)
			audit_not_checked(a, "devices", d->is->name, d->excluded);
	for (size_t i = 0; i < n; i++, row += 3)
		audit_not_checked(a, row[0], *row[1] ? row[1] : NULL, row[2]);
	if (a->plan->forwards_n)
		audit_not_checked(a, "other forwards", NULL,
				  "they are called only on the healthy cluster");
	for (size_t i = 0; i < a->topology->nodes_n; i++)
		if (a->topology->nodes[i].webdialer)
			audit_not_checked(a, "WebDialer", a->topology->nodes[i].name,
					  "the audit does not run it");
}
