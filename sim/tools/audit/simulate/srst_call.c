/* Calls from phones in SRST, which follow the SRST patterns of their site's gateways (GWY-07). */
#include "sim/tools/audit/simulate/gateway.h"

#include <string.h>

#include "callmanager/route/dial_pattern.h"
#include "sim/tools/audit/findings/check.h"
#include "sim/tools/audit/simulate/sites.h"
#include "sim/topology/trunk_place.h"

#define EMERGENCY_DIGITS_MIN 3

struct match {
	const struct audit_way *way;
	unsigned looseness;
	size_t discarded;
	bool usable;
};

static void on_match(void *arg, void *way, unsigned looseness)
{
	*(struct match *)arg = (struct match){ .way = way, .looseness = looseness };
}

static bool ignore_longer(void *arg, void *way)
{
	(void)arg;
	(void)way;
	return false;
}

/* The router can use an MGCP gateway only in fallback. */
static void match_gateway(struct audit *a, const struct audit_failure *f, size_t gateway,
			  const char *number, struct match *best)
{
	const struct db_gateway *g = &a->topology->gateways[gateway];
	struct sim_srst_patterns patterns;

	sim_gateway_patterns(g, &patterns);
	for (size_t i = 0; i < patterns.n; i++) {
		struct cm_trie trie = { 0 };
		struct match m = { 0 };

		cm_trie_add(&trie, patterns.pattern[i], &a->ways[gateway]);
		cm_trie_find(&trie, number, &(struct cm_trie_walk){ on_match, ignore_longer, &m });
		cm_trie_free(&trie);
		if (!m.way)
			continue;
		m.discarded = cm_pattern_predot(patterns.pattern[i], number);
		m.usable = !db_gateway_is_mgcp(g) || !audit_gateway_node(a, f, gateway);
		if (!best->way || m.looseness < best->looseness ||
		    (m.looseness == best->looseness && !best->usable))
			*best = m;
	}
}

static bool has_patterns(const struct audit *a, const struct audit_site *site)
{
	AUDIT_EACH_INDEX (i, &site->gateways)
		if (a->ways[i].srst)
			return true;
	return false;
}

struct audit_srst_call audit_srst_call(struct audit *a, const struct audit_failure *f,
				       const struct audit_caller *c, size_t dial)
{
	const struct audit_dial *d = &a->plan->dials[dial];
	const struct audit_call *healthy = audit_dial_call(a, audit_healthy(a), c, dial);
	const bool extension =
		healthy->ringing_n && a->devices[healthy->ringing[0]].phone_site == c->site;
	struct audit_srst_call call = { .reach = AUDIT_FAILS };
	struct match best = { 0 };
	const char *sent;

	if (extension || !has_patterns(a, c->site))
		return (struct audit_srst_call){ .reach = AUDIT_IN_SRST };
	AUDIT_EACH_INDEX (i, &c->site->gateways)
		match_gateway(a, f, i, d->number, &best);
	call.way = best.way;
	sent = d->number + best.discarded;
	if (!best.way) {
		call.text = "matches no SRST pattern of the site's gateways";
	} else if (!best.usable) {
		call.text = audit_format(a, "needs gateway %s, which is still with a CallManager",
					 best.way->name);
	} else if (d->emergency && best.discarded && strlen(sent) < EMERGENCY_DIGITS_MIN &&
		   strcmp(sent, healthy->digits) != 0) {
		call.truncated = sent;
		call.text =
			audit_format(a, "loses its first digit in SRST, and leaves as %s", sent);
	} else {
		call.reach = AUDIT_WORKS;
		call.text = audit_format(a, "leaves on gateway %s in SRST", best.way->name);
	}
	return call;
}

/* ---- the check ----------------------------------------------------------------------- */

/* What the failures do to the calls from one site to one number. */
struct verdict {
	struct audit_finding *finding;
	bool unknown;
};

static struct audit_finding *report(struct audit *a, const struct audit_failure *f,
				    const struct audit_caller *c, const struct audit_dial *d,
				    const struct audit_srst_call *call)
{
	struct audit_finding *finding = audit_finding_add(
		a, f->scope == AUDIT_PAIR ? AUDIT_PAIR : AUDIT_SITE,
		d->emergency ? "srst-emergency-call-fails" : "srst-call-fails", c->site->name);

	finding->emergency = d->emergency;
	audit_finding_about(finding, audit_format(a, "%s from %s", d->number, c->site->name));
	finding->summary = audit_format(a, "Phones in SRST at %s cannot call %s %s: the call %s.",
					c->site->name, d->number, audit_when(a, f), call->text);
	if (call->way && !call->truncated) {
		finding->advice = "Give the gateway and the phones the same CallManager group.";
		audit_fix_menu(a, finding, "gateway", call->way->name, "fkcallmanagergroup");
	} else {
		finding->advice = "Add a dial peer for the number to the router, and then add the "
				  "number to the SRST patterns of its gateway.";
		audit_fix_menu(a, finding, "Not in CUCM, but on the SRST router", NULL, NULL);
	}
	audit_mention_guess(a, finding, d);
	audit_scenario_srst_call(a, finding, f, c, d->number, call);
	return finding;
}

static void judge(struct audit *a, const struct audit_failure *f, const struct audit_caller *c,
		  size_t dial, struct verdict *v)
{
	struct audit_srst_call call = { .reach = AUDIT_NOT_DIALABLE };

	for (size_t i = 0; i < c->devices_n; i++) {
		if (!audit_in_srst(a, f->state, c->devices[i]) ||
		    audit_reach(a, f->state, c, c->devices[i], dial) != AUDIT_IN_SRST)
			continue;
		if (call.reach == AUDIT_NOT_DIALABLE)
			call = audit_srst_call(a, f, c, dial);
		v->unknown = v->unknown || call.reach == AUDIT_IN_SRST;
		if (call.reach != AUDIT_FAILS)
			return;
		if (!v->finding)
			v->finding = report(a, f, c, &a->plan->dials[dial], &call);
		audit_finding_failure(a, v->finding, f);
		audit_finding_device(a, v->finding, c->devices[i]);
	}
}

static void judge_site(struct audit *a, const struct audit_failure *f,
		       const struct audit_site *site, size_t dial, struct verdict *v)
{
	if (v->finding && !audit_is_like(f, v->finding->failures.of[0]))
		return;
	AUDIT_EACH_INDEX (k, &site->callers)
		judge(a, f, &a->plan->callers[k], dial, v);
}

static const char *doubt_about(const struct audit *a, const struct audit_site *site)
{
	if (has_patterns(a, site))
		return "the audit does not call the site's own phones in SRST";
	if (!site->ways.n)
		return "the site has no gateway or trunk, so they depend on a PSTN line and the "
		       "SRST router's dial plan, which an export does not hold";
	return "they depend on the SRST router's dial plan, which an export does not hold; "
	       "state it with srst_patterns in a topology, or with rehome admin change "
	       "gateway NAME --srst-patterns LIST";
}

/* A finding covers only the failures that are like the mildest. */
struct audit_outcome audit_check_srst_calls(struct audit *a, const struct audit_subject *s)
{
	const struct audit_site *site = &a->sites[s->i];
	struct audit_finding *finding = NULL;
	struct verdict v = { 0 };

	for (size_t dial = 0; site->srst && dial < a->plan->dials_n; dial++) {
		/* The only local failure that matters; it is judged at its place in the order. */
		const struct audit_failure *own = audit_is_branch(site) ? site->wan : NULL;

		v.finding = NULL;
		AUDIT_EACH_INDEX (i, &a->wide_failures) {
			if (own && own < &a->failures[i]) {
				judge_site(a, own, site, dial, &v);
				own = NULL;
			}
			judge_site(a, &a->failures[i], site, dial, &v);
		}
		if (own)
			judge_site(a, own, site, dial, &v);
		finding = v.finding ? v.finding : finding;
	}
	return audit_outcome(finding, v.unknown ? doubt_about(a, site) : NULL);
}
