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

/* A pattern without ! takes a call as soon as it matches. */
static void check_captured(struct audit *a, struct outage *o, const char *dn)
{
	char start[DB_DN];

	for (size_t n = 1; !o->inside && n < strlen(dn); n++) {
		snprintf(start, sizeof(start), "%.*s", (int)n, dn);
		if (audit_srst_way(a, o->failure, o->site, start, true))
			o->inside = report(a, o, true, dn,
					   audit_format(a,
							"an SRST pattern takes a call that is "
							"dialed off hook after %s",
							start),
					   "Change the pattern or the extension, so that they do "
					   "not overlap.");
	}
}

/* What a caller dials to reach the number through the translation of that service, or NULL. The sample
 * call shows how many final digits a range keeps. */
static const char *untranslated(struct audit *a, size_t service, const char *dn)
{
	const struct audit_service *s = &a->plan->services[service];
	const struct audit_call *call = audit_service_call(a, audit_healthy(a), service);
	const size_t length = strlen(dn), dialed = strlen(s->dial);
	size_t kept = 0;
	const char *number;

	if (strlen(call->digits) != length)
		return NULL;
	while (kept < dialed && kept < length &&
	       s->dial[dialed - kept - 1] == call->digits[length - kept - 1])
		kept++;
	if (strncmp(dn, call->digits, length - kept) != 0)
		return NULL;
	number = audit_format(a, "%.*s%s", (int)(dialed - kept), s->dial, dn + length - kept);
	return strcmp(number, dn) != 0 && audit_matches(s->pattern->pattern, number) ? number
										     : NULL;
}

static bool has_line(const struct audit *a, const struct outage *o, const char *number)
{
	return audit_srst_phone(a, o->failure, o->site, number) != NULL;
}

static void check_translated(struct audit *a, struct outage *o, size_t service,
			     const struct audit_line *line)
{
	const struct audit_pattern *p = a->plan->services[service].pattern;
	const char *number = untranslated(a, service, line->dn), *why;
	const char *advice = "Have the router translate the number, too, or give the phone a line "
			     "with the number that callers dial.";
	bool inside = false, outside = false;

	if (!number || has_line(a, o, number) ||
	    (!p->originator && !audit_reaches(a, (const char *[]){ p->css, "" }, line->partition)))
		return;
	AUDIT_EACH_INDEX (i, &o->site->callers)
		inside = inside || audit_reaches(a, a->plan->callers[i].css, p->partition);
	/* A gateway that can also dial the line itself may never get the other number. */
	AUDIT_EACH_INDEX (i, &o->gateways)
		outside =
			outside ||
			(audit_way_dials(a, &a->ways[i], number, p->partition) &&
			 (!inside || !audit_way_dials(a, &a->ways[i], line->dn, line->partition)));
	why = audit_format(a, "only translation pattern %s makes it %s, and the router lacks that",
			   audit_key(a, p->pattern, p->partition), line->dn);
	if (inside && !o->inside && o->phones.n > 1 &&
	    !audit_srst_way(a, o->failure, o->site, number, false))
		o->inside = report(a, o, true, number, why, advice);
	if (outside && !o->outside)
		o->outside = report(a, o, false, number, why, advice);
}

/* By service: the translations that lead straight to a phone. */
void *audit_prepare_srst(struct audit *a)
{
	struct audit_indexes *list = audit_alloc(a, 0, sizeof(*list));

	for (size_t i = 0; i < a->plan->services_n; i++) {
		const struct audit_call *call = audit_service_call(a, audit_healthy(a), i);

		if (a->plan->services[i].kind == AUDIT_TRANSLATION && call->ringing_n &&
		    call->pattern == a->plan->services[i].pattern)
			audit_add_index(a, list, i);
	}
	return list;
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
	const struct audit_indexes *translations = s->prepared;
	struct outage o = { .site = &a->sites[s->i] };
	const char *dn = NULL;
	bool reached = false;

	if (o.site->srst)
		find_outage(a, &o);
	if (!o.phones.n)
		return audit_passed();
	if (!audit_srst_is_known(a, o.site))
		return audit_not_checked(audit_srst_doubt(o.site));
	AUDIT_EACH_INDEX (i, &o.phones)
		for (size_t n = 0; n < a->devices[i].lines_n; n++) {
			const struct audit_line *line = &a->devices[i].lines[n];

			dn = dn ? dn : line->dn;
			if (o.phones.n > 1)
				check_captured(a, &o, line->dn);
			AUDIT_EACH_INDEX (k, translations)
				check_translated(a, &o, k, line);
			AUDIT_EACH_INDEX (k, &o.gateways)
				reached = reached || audit_way_yields(&a->ways[k], line->dn);
		}
	if (o.gateways.n && !reached && !o.outside)
		o.outside = report(a, &o, false, dn,
				   audit_format(a,
						"the significant digits and prefix of %s give no "
						"number of the site's phones",
						a->ways[o.gateways.of[0]].name),
				   "Make the gateway's inbound digits match the lines.");
	return audit_outcome(o.outside ? o.outside : o.inside, NULL);
}
