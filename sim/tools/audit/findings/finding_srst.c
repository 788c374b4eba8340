/* Findings about calls to the phones of a site in SRST. Its router knows only their numbers and the SRST
 * patterns of its gateways: it has no translation patterns (GWY-07). */
#include "sim/tools/audit/findings/check.h"

#include <string.h>

#include "sim/tools/audit/simulate/gateway.h"
#include "sim/tools/audit/simulate/sites.h"

struct outage {
	const struct audit_site *site;
	const struct audit_failure *failure;
	struct audit_indexes phones;   /* that are in SRST */
	struct audit_indexes gateways; /* that give their calls to the router */
	struct audit_finding *inside, *outside;
	const char *doubt;
};

static struct audit_finding *report(struct audit *a, const struct outage *o, bool inside,
				    const char *number, const char *why, const char *advice)
{
	struct audit_finding *k = audit_finding_add(
		a, o->failure->scope == AUDIT_PAIR ? AUDIT_PAIR : AUDIT_SITE,
		inside ? "srst-internal-call-fails" : "srst-inbound-call-fails", o->site->name);

	k->summary = audit_format(a, "%s cannot call %s at site %s in SRST, %s: %s.",
				  inside ? "Local phones" : "Outside callers", number,
				  o->site->name, audit_when(a, o->failure), why);
	k->advice = advice;
	audit_finding_failure(a, k, o->failure);
	audit_fix_menu(a, k, "Not in CUCM, but on the SRST router", NULL, NULL);
	return k;
}

static void check_captured(struct audit *a, struct outage *o, const char *dn)
{
	const char *start = audit_srst_captured(a, o->failure, o->site, dn);

	if (audit_srst_is_tied(a, o->failure, o->site, dn))
		o->doubt = audit_srst_doubt(a, o->site);
	AUDIT_EACH_INDEX (i, &o->phones)
		if (start && !o->inside && audit_keys(&a->devices[i]))
			o->inside = report(a, o, true, dn,
					   audit_format(a,
							"an SRST pattern takes a call that is "
							"dialed off hook after %s",
							start),
					   "Change the pattern or the extension, so that they do "
					   "not overlap.");
}

static void check_translated(struct audit *a, struct outage *o, size_t service,
			     const struct audit_line *line)
{
	const struct audit_pattern *p = a->plan->services[service].pattern;
	const char *advice = "Have the router translate the number, too, or give the phone a line "
			     "with the number that callers dial.",
		   *why;
	bool inside = false, outside = false;
	char number[DB_DN];

	if (!audit_untranslate(&a->plan->services[service], line->dn, number) ||
	    audit_srst_phone(a, o->failure, o->site, number) ||
	    (!p->originator && !audit_reaches(a, (const char *[]){ p->css, "" }, line->partition)))
		return;
	AUDIT_EACH_INDEX (i, &o->site->callers)
		inside = inside || (o->phones.n > 1 &&
				    audit_reaches(a, a->plan->callers[i].css, p->partition));
	/* A gateway that can also dial the line itself may never get the other number. */
	AUDIT_EACH_INDEX (i, &o->site->ways)
		outside =
			outside ||
			(audit_way_dials(a, &a->ways[i], number, p->partition) &&
			 (!inside || !audit_way_dials(a, &a->ways[i], line->dn, line->partition)));
	why = audit_format(a, "only translation pattern %s makes it %s, and the router lacks that",
			   audit_key(a, p->pattern, p->partition), line->dn);
	if (inside && audit_srst_way(a, o->failure, o->site, number))
		o->doubt = "the router sends a translated number to the telephone network";
	else if (inside && !o->inside)
		o->inside = report(a, o, true, number, why, advice);
	if (outside && !o->outside)
		o->outside = report(a, o, false, number, why, advice);
}

/* If a way of the site can dial the line, one that gives its calls to the router must too. */
static void check_inbound(struct audit *a, struct outage *o, const struct audit_line *line)
{
	AUDIT_EACH_INDEX (i, &o->gateways)
		if (audit_way_yields(&a->ways[i], line->dn))
			return;
	AUDIT_EACH_INDEX (i, &o->site->ways) {
		const struct audit_way *way = &a->ways[i];

		if (o->outside || !audit_way_dials(a, way, line->dn, line->partition))
			continue;
		if (way->trunk)
			o->doubt = "a topology cannot give an SRST router a trunk";
		else
			o->outside =
				report(a, o, false, line->dn,
				       audit_format(a, "gateway %s %s", way->name,
						    way->srst ? "is still with a CallManager"
							      : "has no SRST patterns"),
				       way->srst ? "Give the gateway and the phones the same "
						   "CallManager group."
						 : "Give the router dial peers for the gateway, "
						   "and state them in its SRST patterns.");
		if (o->outside && !way->srst)
			audit_fix_srst(a, o->outside, o->site);
	}
}

/* The site's WAN failure or, if that puts no phone in SRST, the mildest other that does. */
static void find_outage(struct audit *a, struct outage *o)
{
	for (size_t k = 0; !o->phones.n && k <= a->wide_failures.n; k++) {
		o->failure = k ? &a->failures[a->wide_failures.of[k - 1]] : o->site->wan;
		AUDIT_EACH_INDEX (i, &o->site->phones)
			if (o->failure && audit_in_srst(a, o->failure->state, i))
				audit_add_index(a, &o->phones, i);
	}
	AUDIT_EACH_INDEX (i, &o->site->gateways)
		if (o->phones.n && a->ways[i].srst && !audit_gateway_node(a, o->failure, i))
			audit_add_index(a, &o->gateways, i);
}

struct audit_outcome audit_check_srst_phones(struct audit *a, const struct audit_subject *s)
{
	struct outage o = { .site = &a->sites[s->i] };

	if (o.site->srst)
		find_outage(a, &o);
	if (!o.phones.n)
		return audit_passed();
	if (!audit_srst_is_known(a, o.site))
		return audit_not_checked(audit_srst_doubt(a, o.site));
	AUDIT_EACH_INDEX (i, &o.phones)
		for (size_t n = 0; n < a->devices[i].lines_n; n++) {
			const struct audit_line *line = &a->devices[i].lines[n];

			if (o.phones.n > 1)
				check_captured(a, &o, line->dn);
			AUDIT_EACH_INDEX (k, &a->plan->translations)
				check_translated(a, &o, k, line);
			check_inbound(a, &o, line);
		}
	AUDIT_EACH_INDEX (k, &a->plan->translations) {
		const struct audit_call *call = audit_service_call(a, audit_healthy(a), k);

		if (audit_is_chained(a, k) && call->ringing_n &&
		    a->devices[call->ringing[0]].phone_site == o.site)
			o.doubt = AUDIT_CHAIN;
	}
	return audit_outcome(o.outside ? o.outside : o.inside, o.doubt);
}
