/* Calls from phones in SRST, which follow the SRST patterns of their site's gateways (GWY-07). */
#include "sim/tools/audit/simulate/gateway.h"

#include <string.h>

#include "callmanager/route/dial_pattern.h"
#include "sim/tools/audit/findings/check.h"
#include "sim/tools/audit/simulate/sites.h"
#include "sim/topology/trunk_place.h"

struct match {
	const struct audit_way *way;
	unsigned looseness;
	size_t discarded;
	bool usable, open; /* the pattern has a ! */
	bool tied;	   /* another is as close, but discards other digits */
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

static struct match match_pattern(const char *pattern, void *way, const char *number)
{
	struct cm_trie trie = { 0 };
	struct match m = { 0 };

	cm_trie_add(&trie, pattern, way);
	cm_trie_find(&trie, number, &(struct cm_trie_walk){ on_match, ignore_longer, &m });
	cm_trie_free(&trie);
	return m;
}

bool audit_matches(const char *pattern, const char *number)
{
	struct audit_way any;

	return match_pattern(pattern, &any, number).way != NULL;
}

/* The router can use an MGCP gateway only in fallback. */
static void match_gateway(struct audit *a, const struct audit_failure *f, size_t gateway,
			  const char *number, struct match *best)
{
	const struct db_gateway *g = &a->topology->gateways[gateway];
	struct sim_srst_patterns patterns;

	sim_gateway_patterns(g, &patterns);
	for (size_t i = 0; i < patterns.n; i++) {
		struct match m = match_pattern(patterns.pattern[i], &a->ways[gateway], number);

		if (!m.way)
			continue;
		m.discarded = cm_pattern_predot(patterns.pattern[i], number);
		m.open = strchr(patterns.pattern[i], '!') != NULL;
		m.usable = !db_gateway_is_mgcp(g) || !audit_gateway_node(a, f, gateway);
		if (best->way && m.looseness == best->looseness)
			m.tied = best->tied |= m.discarded != best->discarded;
		if (!best->way || m.looseness < best->looseness ||
		    (m.looseness == best->looseness && !best->usable))
			*best = m;
	}
}

static struct match match_site(struct audit *a, const struct audit_failure *f,
			       const struct audit_site *site, const char *number)
{
	struct match best = { 0 };

	AUDIT_EACH_INDEX (i, &site->gateways)
		match_gateway(a, f, i, number, &best);
	return best;
}

const struct audit_way *audit_srst_way(struct audit *a, const struct audit_failure *f,
				       const struct audit_site *site, const char *number)
{
	return match_site(a, f, site, number).way;
}

bool audit_srst_is_tied(struct audit *a, const struct audit_failure *f,
			const struct audit_site *site, const char *number)
{
	const struct match m = match_site(a, f, site, number);

	return m.way && audit_srst_phone(a, f, site, number) ? !m.looseness : m.tied;
}

/* A pattern without ! takes a call as soon as it is the closest match. */
const char *audit_srst_captured(struct audit *a, const struct audit_failure *f,
				const struct audit_site *site, const char *number)
{
	char start[DB_DN];

	for (size_t n = 1; n < strlen(number); n++) {
		struct match m;

		snprintf(start, sizeof(start), "%.*s", (int)n, number);
		m = match_site(a, f, site, start);
		if (m.way && !m.open && !audit_srst_phone(a, f, site, start))
			return sim_memory_text(a->memory, start);
	}
	return NULL;
}

const struct audit_device *audit_srst_phone(const struct audit *a, const struct audit_failure *f,
					    const struct audit_site *site, const char *number)
{
	AUDIT_EACH_INDEX (i, &site->phones)
		for (size_t k = 0; audit_in_srst(a, f->state, i) && k < a->devices[i].lines_n; k++)
			if (!strcmp(a->devices[i].lines[k].dn, number))
				return &a->devices[i];
	return NULL;
}

/* A topology that declares its sites has all of their routers' patterns, but it cannot give a router
 * a trunk. */
bool audit_srst_is_known(const struct audit *a, const struct audit_site *site)
{
	bool trunk = false;

	AUDIT_EACH_INDEX (i, &site->gateways)
		if (a->ways[i].srst)
			return true;
	AUDIT_EACH_INDEX (i, &site->ways)
		trunk = trunk || a->ways[i].trunk;
	return a->topology->sites_declared && !trunk;
}

struct audit_srst_call audit_srst_call(struct audit *a, const struct audit_failure *f,
				       const struct audit_caller *c, size_t dial, bool keys)
{
	return audit_srst_dial(a, f, c, &a->plan->dials[dial],
			       audit_dial_call(a, audit_healthy(a), c, dial), keys);
}

struct audit_srst_call audit_srst_dial(struct audit *a, const struct audit_failure *f,
				       const struct audit_caller *c, const struct audit_dial *d,
				       const struct audit_call *healthy, bool keys)
{
	struct audit_srst_call call = { .reach = AUDIT_FAILS };
	const char *start = keys ? audit_srst_captured(a, f, c->site, d->number) : NULL;
	const struct match best = match_site(a, f, c->site, start ? start : d->number);
	const char *sent = (start ? start : d->number) + best.discarded;

	if (!start && audit_srst_is_tied(a, f, c->site, d->number))
		return (struct audit_srst_call){ .reach = AUDIT_IN_SRST };
	if (!start && (call.phone = audit_srst_phone(a, f, c->site, d->number))) {
		if (healthy->forwards_n ||
		    (healthy->ringing_n ? !healthy->diverted : !healthy->way && !d->emergency))
			call.reach = AUDIT_WORKS;
		call.text = audit_format(a, "rings %s in SRST", call.phone->is->name);
		return call;
	}
	if (!audit_srst_is_known(a, c->site))
		return (struct audit_srst_call){ .reach = AUDIT_IN_SRST };
	call.way = best.way;
	if (!best.way) {
		call.text = c->site->gateways.n ? "matches no SRST pattern of the site's gateways"
						: "has no gateway at the site to leave on";
	} else if (start) {
		call.truncated = sent;
		call.text = audit_format(
			a, "is taken by an SRST pattern after %s, if it is dialed off hook", start);
	} else if (!best.usable) {
		call.text = audit_format(a, "needs gateway %s, which is still with a CallManager",
					 best.way->name);
	} else if (d->emergency && best.discarded && strlen(sent) < AUDIT_DIGITS_MIN &&
		   (healthy->diverted || strcmp(sent, healthy->digits) != 0)) {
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
		finding->advice =
			call->phone ? "Give that phone another number."
			: !c->site->gateways.n
				? "Give the site a gateway with an SRST pattern for the number."
				: "Add a dial peer for the number to the router, and then add the "
				  "number to the SRST patterns of its gateway.";
		audit_fix_menu(a, finding, "Not in CUCM, but on the SRST router", NULL, NULL);
	}
	if (d->emergency && !call->way && !call->phone)
		audit_fix_srst(a, finding, c->site);
	audit_mention_guess(a, finding, d);
	if (!call->phone)
		audit_scenario_dial(a, finding, f, c, d->number, call->truncated);
	return finding;
}

static void judge(struct audit *a, const struct audit_failure *f, const struct audit_caller *c,
		  size_t dial, struct verdict *v)
{
	struct audit_srst_call calls[2] = { 0 };

	for (size_t i = 0; i < c->devices_n; i++) {
		const bool keys = audit_keys(&a->devices[c->devices[i]]);
		struct audit_srst_call *call = &calls[keys];

		if (audit_reach(a, f->state, c, c->devices[i], dial) != AUDIT_IN_SRST)
			continue;
		if (call->reach == AUDIT_NOT_DIALABLE)
			*call = audit_srst_call(a, f, c, dial, keys);
		v->unknown = v->unknown || call->reach == AUDIT_IN_SRST;
		if (call->reach != AUDIT_FAILS)
			continue;
		if (!v->finding)
			v->finding = report(a, f, c, &a->plan->dials[dial], call);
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

const char *audit_srst_doubt(const struct audit *a, const struct audit_site *site)
{
	if (audit_srst_is_known(a, site))
		return "the SRST router has two equally close matches for a number";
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
	return audit_outcome(finding, v.unknown ? audit_srst_doubt(a, site) : NULL);
}
