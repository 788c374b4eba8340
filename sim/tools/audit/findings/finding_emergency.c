/* Findings about emergency calls that succeed, but late, at the wrong site or only with a code. */
#include "sim/tools/audit/findings/check.h"

#include <string.h>

#include "common/db/db_sip.h"
#include "sim/tools/audit/simulate/media.h"
#include "sim/tools/audit/simulate/sites.h"

struct dialed {
	const struct audit_caller *caller;
	const struct audit_dial *dial;
	const struct audit_call *call; /* on the healthy cluster */
};

static struct dialed dialed(const struct audit *a, const struct audit_subject *s)
{
	return (struct dialed){ &a->plan->callers[s->i / a->plan->dials_n],
				&a->plan->dials[s->i % a->plan->dials_n],
				audit_call_in(a, audit_healthy(a), audit_first_dialed(a) + s->i) };
}

struct audit_outcome audit_check_emergency_numbers(struct audit *a, const struct audit_subject *s)
{
	const struct audit_plan *plan = a->plan;
	const char *guess = NULL;

	(void)s;
	if (!plan->callers_n)
		return audit_not_checked("there is no phone to call from");
	if (plan->dropped)
		return audit_not_checked(audit_format(a,
						      "there are too many numbers to dial all, "
						      "such as %s; name yours with --dial",
						      plan->dropped));
	for (const struct audit_dial *d = plan->dials; d < plan->dials + plan->dials_n; d++)
		if (d->emergency && (d->required || d->standing != SIM_GUESSED))
			return audit_passed();
		else if (d->emergency && !guess)
			guess = d->number;
	return audit_not_checked(
		guess ? audit_format(a,
				     "only a wildcard or a description suggests that %s is an "
				     "emergency number; name yours with --dial",
				     guess)
		      : "the dial plan has no well-known emergency number; name yours with --dial");
}

/* ---- hindrances ---------------------------------------------------------------------- */

static void describe_hindrance(struct audit *a, struct audit_finding *k, struct dialed d)
{
	const struct audit_call *call = d.call;
	const char *number = d.dial->number,
		   *pool = audit_format(a, "%s%s", d.caller->pool, audit_login_text(a, d.caller));

	k->emergency = call->captured || (call->pattern && call->pattern->needs_code);
	if (call->captured) {
		k->summary = audit_format(a,
					  "A call to %s that is dialed off hook in pool %s goes "
					  "elsewhere, because an urgent pattern matches %.*s.",
					  number, pool, call->captured, number);
		k->advice = "Change or remove the shorter pattern, or clear its Urgent Priority.";
		audit_fix_menu(a, k, "Call Routing > Route Plan Report",
			       audit_format(a, "%.*s", call->captured, number), "Urgent Priority");
	} else if (k->emergency) {
		k->summary = audit_format(
			a,
			"A call to %s from pool %s needs an authorization or client matter code.",
			number, pool);
		k->advice = "Route emergency calls through a pattern that asks for no code.";
		audit_fix_menu(a, k, "routepattern",
			       audit_key(a, call->pattern->pattern, call->pattern->partition),
			       "Require Forced Authorization Code, Require Client Matter Code");
	} else {
		k->summary = audit_format(
			a,
			"A call to %s that is dialed off hook in pool %s waits for the T302 Timer, "
			"because longer numbers start with the same digits.",
			number, pool);
		k->advice = "Make the pattern urgent, after checking that the longer numbers are "
			    "not needed.";
	}
	audit_mention_guess(a, k, d.dial);
}

/* There is one finding for each number and hindrance, and a command for each pattern that waits. */
struct audit_outcome audit_check_hindrances(struct audit *a, const struct audit_subject *s)
{
	const struct dialed d = dialed(a, s);
	const struct audit_pattern *p = d.call->first_pattern;
	const bool code = d.call->pattern && d.call->pattern->needs_code;
	const char *kind = d.call->captured ? "emergency-call-captured"
			   : code	    ? "emergency-call-needs-code"
					    : "emergency-call-waits";
	struct audit_finding *k;

	if (!d.call->captured && !code && (!d.call->waits || !p))
		return audit_passed();
	if (!d.call->captured && !code && a->plan->has_macro)
		return audit_not_checked(
			"whether they wait for more digits depends on the patterns with @");
	if (!(k = audit_finding_of(a, kind, d.dial->number, NULL)))
		describe_hindrance(a, k = audit_finding_add(a, AUDIT_SITE, kind, d.dial->number),
				   d);
	audit_add_name(k->objects, d.caller->site->name);
	if (!d.call->captured && !code)
		AUDIT_FIX(a, k, "change", p->translation ? "translation" : "routepattern",
			  audit_key(a, p->pattern, p->partition), "--urgent", "t");
	return audit_failed(k);
}

struct audit_outcome audit_check_access_code(struct audit *a, const struct audit_subject *s)
{
	const struct dialed d = dialed(a, s);
	const char *number = d.dial->number, *kind = "emergency-call-needs-access-code";
	struct audit_finding *k;

	if (strlen(number) != 4 || !audit_is_unambiguous(number) || !d.call->first_pattern ||
	    audit_is_side_number(a, d.dial))
		return audit_passed();
	for (size_t i = 0; i < a->plan->dials_n; i++)
		if (!strcmp(a->plan->dials[i].number, number + 1) && !a->plan->dials[i].implied)
			return audit_passed();
	if (audit_gap(a, NULL))
		return audit_not_checked("no pattern has the number without its access code, but "
					 "the import left out invalid rows");
	if (!(k = audit_finding_of(a, kind, number, NULL))) {
		k = audit_finding_add(a, AUDIT_SITE, kind, number);
		k->summary = audit_format(a,
					  "Phones can call %s, but the dial plan has no pattern %s "
					  "for a caller who omits the access code.",
					  number, number + 1);
		k->advice = audit_format(a, "Add an urgent pattern %s with the same route.",
					 number + 1);
		audit_fix_menu(a, k, "routepattern", "Add New", NULL);
	}
	audit_add_name(k->objects, d.caller->site->name);
	return audit_failed(k);
}

/* ---- the site of the way out --------------------------------------------------------- */

/* By way: whether it is likely to lead to the PSTN. A trunk can also lead to a PBX or to voice mail, so
 * it counts only if it is in a route group. */
void *audit_prepare_emergency_site(struct audit *a)
{
	const struct sim_topology *t = a->topology;
	bool *to_pstn = audit_alloc(a, a->ways_n, sizeof(bool));
	const struct audit_way *way;

	memset(to_pstn, true, t->gateways_n);
	for (const struct db_route_group *g = t->route_groups;
	     g && g < t->route_groups + t->route_groups_n; g++)
		for (size_t i = 0; i < g->trunks_n; i++)
			if ((way = audit_way(a, g->trunks[i])))
				to_pstn[way - a->ways] = true;
	for (size_t i = 0; i < a->plan->services_n; i++)
		if ((way = audit_service_call(a, audit_healthy(a), i)->way) && way->trunk &&
		    a->plan->services[i].kind == AUDIT_VOICE_MAIL)
			to_pstn[way - a->ways] = false;
	return to_pstn;
}

static bool is_at(const struct audit_way *way, const struct audit_site *site)
{
	return way->site == site || way->location == site;
}

static struct audit_finding *report_site(struct audit *a, struct dialed d,
					 const struct audit_way *far, const struct audit_way *own,
					 const char *subject)
{
	const struct audit_pattern *p = d.call->pattern;
	struct audit_finding *k =
		audit_finding_add(a, AUDIT_SITE, "emergency-call-leaves-elsewhere", subject);

	k->emergency = true;
	k->summary = audit_format(
		a,
		"Calls to %s from site %s%s %s at site %s, on %s, although the site has "
		"%s %s. They may reach the wrong emergency center.",
		d.dial->number, d.caller->site->name, audit_login_text(a, d.caller),
		d.call->in_turn ? "in turn also leave" : "leave", far->location->name, far->name,
		own->trunk ? "trunk" : "gateway", own->name);
	k->advice = audit_format(a,
				 "Make %s the first choice of pool %s for emergency calls%s, "
				 "unless the provider routes them by the caller's location.",
				 own->name, d.caller->pool,
				 d.call->in_turn ? ", in a Top Down route group" : "");
	if (d.caller->profile)
		k->advice = "Route emergency calls by the phone: through a local route group, or a "
			    "pattern in the search space of the device and not of the line.";
	if (audit_way(a, p->target))
		audit_fix_menu(a, k, "routepattern", audit_key(a, p->pattern, p->partition),
			       "destination");
	else if (audit_has_local_group(a, p->target))
		audit_fix_menu(a, k, "devicepool", d.caller->pool, "Local Route Group Settings");
	if (!audit_way(a, p->target))
		audit_fix_menu(a, k, "routelist", p->target, "members");
	audit_add_name(k->objects, d.caller->site->name);
	audit_mention_guess(a, k, d.dial);
	return k;
}

struct audit_outcome audit_check_emergency_site(struct audit *a, const struct audit_subject *s)
{
	const struct dialed d = dialed(a, s);
	const struct audit_site *site = d.caller->site;
	const bool *to_pstn = s->prepared;
	const struct audit_way *far = d.call->way && is_at(d.call->way, site) ? d.call->in_turn
									      : d.call->way,
			       *own = NULL;
	const char *subject = audit_is_side_number(a, d.dial) ? s->name : site->name;
	struct audit_finding *k;

	if (!far || is_at(far, site))
		return audit_passed();
	AUDIT_EACH_INDEX (i, &site->ways)
		if (!own && to_pstn[i])
			own = &a->ways[i];
	if (!own)
		return audit_outcome(NULL, site->ways.n
						   ? "they leave at another site, and the site's "
						     "own trunks may not lead to the PSTN"
						   : NULL);
	if (!(k = audit_finding_of(a, "emergency-call-leaves-elsewhere", subject, NULL)))
		k = report_site(a, d, far, own, subject);
	k->label = "Use the site's own gateway first";
	k->doubtful |= own->end->mtp || own->end->codecs != DB_CODECS_ANY;
	audit_fix_choice(a, k, d.caller, d.call, own->name);
	for (size_t i = 0; i < d.caller->devices_n; i++)
		audit_finding_device(a, k, d.caller->devices[i]);
	return audit_failed(k);
}
