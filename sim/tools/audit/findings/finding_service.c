/* Findings about routes, translations, forwards and hunt pilots. */
#include "sim/tools/audit/findings/check.h"

#include <string.h>

#include "sim/tools/audit/output/view.h"
#include "sim/tools/audit/simulate/service.h"
#include "sim/tools/audit/simulate/sites.h"

static struct audit_finding *add(struct audit *a, const struct audit_failure *f, const char *kind,
				 const char *subject)
{
	struct audit_finding *finding = audit_finding_add(a, f->scope, kind, subject);

	finding->severity = f->scope == AUDIT_PAIR ? AUDIT_NOTE : AUDIT_WARNING;
	return finding;
}

static struct audit_outcome outcome_of(const struct audit *a, size_t service,
				       struct audit_finding *finding)
{
	const char *skipped = a->plan->services[service].skipped;
	struct audit_outcome outcome = audit_outcome(
		finding, skipped ? skipped : audit_call_doubt(a, audit_first_service(a) + service));

	outcome.what = skipped ? "patterns" : NULL;
	return outcome;
}

/* ---- routes without a way out -------------------------------------------------------- */

static const char *service_name(struct audit *a, const struct audit_service *s)
{
	return s->pattern		     ? s->pattern->pattern
	       : s->kind == AUDIT_VOICE_MAIL ? audit_format(a, "voice mail (%s)", s->dial)
					     : s->dial;
}

struct audit_finding *audit_dialed_loss(const struct audit *a, const struct audit_failure *f,
					size_t service)
{
	const struct audit_service *s = &a->plan->services[service];

	for (size_t i = 0; s->caller && i < a->plan->dials_n; i++) {
		const struct audit_call *call = audit_dial_call(a, f->state, s->caller, i);

		if (call->first_pattern == s->pattern && audit_call_lost(call) &&
		    !audit_is_side_number(a, &a->plan->dials[i]))
			return a->plan
				->losses[audit_dial_index(a, s->caller, i) - audit_first_dialed(a)];
	}
	return NULL;
}

/* A target is reported once for the healthy cluster, and once each for servers, the WAN and its ways. */
struct route {
	const struct audit_failure *failure; /* the first that shows it */
	size_t service;
	json_t *names, *pools; /* in that failure */
	struct audit_failures failures;
	struct audit_finding *finding;
};

struct routes {
	struct route *list;
	size_t n;
	struct audit_indexes *by_service;
};

static void add_loss(struct audit *a, struct routes *all, json_t *index,
		     const struct audit_failure *f, size_t i)
{
	const struct audit_caller *c = a->by_site ? a->plan->services[i].caller : NULL;
	const char *key = audit_format(a, "%d %s %s",
				       f->host	? 3
				       : f->wan ? 2
						: f->scope != AUDIT_HEALTHY,
				       audit_service_call(a, f->state, i)->pattern->target,
				       c ? c->site->name : "");
	struct route *r;

	if (!json_object_get(index, key)) {
		json_object_set_new_nocheck(index, key, json_integer((json_int_t)all->n));
		all->list = audit_grow(a, all->list, all->n, sizeof(*all->list));
		all->list[all->n++] =
			(struct route){ f, i, audit_json_scratch(a, json_array()),
					.pools = audit_json_scratch(a, json_array()) };
	}
	r = &all->list[json_integer_value(json_object_get(index, key))];
	audit_add_index(a, &all->by_service[i], (size_t)(r - all->list));
	if (audit_is_like(r->failure, f))
		audit_add_failure(a, &r->failures, f);
	if (r->failure == f) {
		audit_add_name(r->names, service_name(a, &a->plan->services[i]));
		audit_add_name(r->pools, a->plan->services[i].pool);
	}
}

void *audit_prepare_routes(struct audit *a)
{
	struct routes *all = audit_alloc(a, 0, sizeof(*all));
	json_t *index = audit_json_scratch(a, json_object());

	all->by_service = audit_alloc(a, a->plan->services_n, sizeof(*all->by_service));
	for (const struct audit_failure *f = a->failures; f < a->failures + a->failures_n; f++)
		for (const struct audit_change *c = f->state->changes;
		     c < f->state->changes + f->state->changes_n; c++) {
			const size_t i = c->index - audit_first_service(a);

			if (i < a->plan->services_n && c->call.no_way_out &&
			    a->plan->services[i].kind != AUDIT_REMOTE_PHONE &&
			    audit_service_lost(a, f, i) && !audit_dialed_loss(a, f, i))
				add_loss(a, all, index, f, i);
		}
	return all;
}

static struct audit_finding *report_route(struct audit *a, const struct route *r)
{
	const struct audit_failure *f = r->failure;
	const struct audit_service *s = &a->plan->services[r->service];
	const struct audit_call *call = audit_service_call(a, f->state, r->service);
	const struct audit_call *healthy = audit_service_call(a, audit_healthy(a), r->service);
	const char *target = call->pattern->target, *names = audit_some_names(a, r->names);
	struct audit_finding *finding = audit_cause_of(a, f, call, healthy);

	if (finding) {
		finding->summary =
			audit_format(a, "%s This affects calls to %s.", finding->summary, names);
		return finding;
	}
	finding = add(a, f,
		      f->host	 ? "route-needs-gateway"
		      : f->wan	 ? "route-needs-wan"
		      : f->scope ? "route-lost"
				 : "route-fails",
		      target);
	finding->summary = audit_format(
		a, "Calls to %s%s have no way out through %s %s.", names,
		s->caller ? audit_format(a, " from pool %s", audit_some_names(a, r->pools)) : "",
		target, audit_when(a, f));
	if (a->by_site && s->caller)
		audit_finding_about(finding,
				    audit_format(a, "%s from %s", target, s->caller->site->name));
	AUDIT_EACH_FAILURE (g, r->failures)
		audit_finding_failure(a, finding, g);
	if (f->host)
		finding->cause = audit_finding_of(a, "emergency-call-lost", NULL, f);
	audit_fix_route(a, finding, f, call, healthy, s->pool);
	if (s->caller && !strcmp(f->kind, "gateway"))
		audit_scenario_dial(a, finding, f, s->caller, s->dial, NULL);
	return finding;
}

/* Reports the routes that the service loses. Returns the last finding that explains a loss, or NULL. */
static struct audit_finding *report_routes(struct audit *a, const struct routes *all,
					   size_t service)
{
	struct audit_finding *finding = NULL;

	AUDIT_EACH_INDEX (i, &all->by_service[service]) {
		struct route *r = &all->list[i];

		finding = r->finding = r->finding ? r->finding : report_route(a, r);
	}
	AUDIT_EACH_FAILURE (f, a->changed_by[audit_first_service(a) + service]) {
		const struct audit_call *call = audit_service_call(a, f->state, service);

		if (!finding && call->no_way_out)
			finding = audit_dialed_loss(a, f, service);
		if (!finding && call->lacks)
			finding = audit_media_cause(a, f, call);
	}
	return finding;
}

struct audit_outcome audit_check_route(struct audit *a, const struct audit_subject *s)
{
	return outcome_of(a, s->i, report_routes(a, s->prepared, s->i));
}

/* ---- calls that lead nowhere --------------------------------------------------------- */

static struct audit_finding *report_pattern(struct audit *a, const struct audit_service *s,
					    const struct audit_call *call)
{
	static const char *const words[][4] = {
		[AUDIT_ROUTE] = { "route-pattern-fails", "Route pattern", "routepattern",
				  "destination" },
		[AUDIT_TRANSLATION] = { "translation-fails", "Translation pattern", "translation",
					"Calling Search Space" },
		[AUDIT_VOICE_MAIL] = { "voice-mail-fails", "Voice mail pilot", "voicemailpilot",
				       "fkcallingsearchspace" },
	};
	const char *const *w = words[s->kind];
	const char *key =
		s->pattern ? audit_key(a, s->pattern->pattern, s->pattern->partition) : s->dial;
	struct audit_finding *finding = add(a, a->failures, w[0], key);

	finding->summary =
		audit_format(a, "%s %s does not work: a call to %s %s.", w[1], key,
			     *s->dial ? s->dial : "no number", audit_call_text(a, NULL, call));
	finding->advice = s->kind == AUDIT_ROUTE
				  ? "Give it a gateway, trunk or route list, or remove it."
				  : "Correct its number or its search space, or remove it.";
	audit_fix_menu(a, finding, w[2], key, w[3]);
	return finding;
}

/* A large cluster has many stale forwards, so they share one finding. */
static struct audit_finding *report_forward(struct audit *a, const struct audit_service *s,
					    const struct audit_call *call)
{
	const bool bare = audit_lacks_search_space(s, call);
	const char *kind = bare ? "forward-without-search-space" : "forward-fails";
	struct audit_finding *finding = audit_finding_of(a, kind, "forwards", NULL);
	const char *device = json_string_value(json_array_get(s->names, 0));
	const char *first = device ? device : audit_format(a, "pilot %s", s->pilot);

	if (!finding) {
		finding = add(a, a->failures, kind, "forwards");
		finding->summary =
			bare ? audit_format(a,
					    "Some forwards have no search space, so CUCM does "
					    "not find their destinations. For example, %s "
					    "forwards to %s.",
					    first, s->dial)
			     : audit_format(a,
					    "Some forwards lead to numbers that do not work. "
					    "For example, "
					    "%s forwards to %s, and that call %s.",
					    first, s->dial, audit_call_text(a, NULL, call));
		finding->advice = bare ? "Give each forward a search space of its own."
				       : "Correct the destination or the search space of each "
					 "forward. The calls of the healthy cluster list them.";
		if (device)
			audit_fix_menu(a, finding, "number",
				       audit_format(a, "the lines of %s", first), s->forward);
		else
			audit_fix_menu(a, finding, "huntpilot", s->pilot, "Call Forward Settings");
	}
	audit_finding_about(finding, audit_format(a, "%s %s", s->forward, s->dial));
	AUDIT_EACH_OF (name, s->names) {
		const struct audit_device *d =
			json_is_string(name) ? audit_device(a, json_string_value(name)) : NULL;

		if (d)
			audit_finding_device(a, finding, (size_t)(d - a->devices));
	}
	return finding;
}

static bool leads_nowhere(const struct audit *a, size_t service)
{
	return audit_service_lost(a, a->failures, service) &&
	       audit_is_dead_end(audit_service_call(a, audit_healthy(a), service));
}

struct audit_outcome audit_check_pattern(struct audit *a, const struct audit_subject *s)
{
	const struct audit_service *service = &a->plan->services[s->i];
	struct audit_finding *finding, *last = audit_last_finding(a);

	if (!leads_nowhere(a, s->i))
		return outcome_of(a, s->i, NULL);
	finding = last && service->pattern && !strcmp(last->subject, s->name)
			  ? last
			  : audit_dialed_loss(a, a->failures, s->i);
	return audit_failed(
		finding ? finding
			: report_pattern(a, service,
					 audit_service_call(a, audit_healthy(a), s->i)));
}

struct audit_outcome audit_check_forward(struct audit *a, const struct audit_subject *s)
{
	return outcome_of(a, s->i,
			  leads_nowhere(a, s->i)
				  ? report_forward(a, &a->plan->services[s->i],
						   audit_service_call(a, audit_healthy(a), s->i))
				  : report_routes(a, s->prepared, s->i));
}

/* `forward` reports a forward that never works. */
struct audit_outcome audit_check_remote_phone(struct audit *a, const struct audit_subject *s)
{
	const struct audit_service *service = &a->plan->services[s->i];
	const struct audit_failure *f = service->site->wan;
	const struct audit_call *call = audit_service_call(a, f->state, s->i);
	struct audit_finding *k;

	if (!audit_service_lost(a, f, s->i) || !call->forwards_n || call->unmatched ||
	    call->blocked)
		return outcome_of(a, s->i, NULL);
	if ((k = audit_finding_of(a, "unregistered-forward-fails", service->site->name, NULL)))
		return audit_failed(k);
	k = add(a, f, "unregistered-forward-fails", service->site->name);
	audit_finding_failure(a, k, f);
	k->summary = audit_format(
		a, "Forward Unregistered does not help %s: a call to %s from pool %s %s.",
		audit_when(a, f), service->dial, service->pool, audit_call_text(a, NULL, call));
	k->advice = "Forward it to a number that callers can reach without that site's WAN link.";
	audit_fix_menu(a, k, "number", service->dial, "cfurintdestination");
	return audit_failed(k);
}

/* ---- hunt pilots --------------------------------------------------------------------- */

static const struct audit_call *lost_call(const struct audit *a, const struct audit_failure *f,
					  size_t i)
{
	for (int external = 0; external < 2; external++)
		if (audit_call_lost(audit_number_call(a, f->state, i, external)))
			return audit_number_call(a, f->state, i, external);
	return NULL;
}

/* The finding about a group that fails mentions the pilots that fail with it. */
struct audit_outcome audit_check_pilot(struct audit *a, const struct audit_subject *s)
{
	const size_t i = s->i;
	const struct audit_number *n = &a->numbers[i];
	const struct audit_failure *f = a->failures, *end = a->failures + a->failures_n;
	const struct audit_hunt_option *option;
	struct audit_finding *finding;

	while (f < end && !lost_call(a, f, i))
		f++;
	if (f == end)
		return audit_outcome(NULL, audit_number_doubt(a, i));
	if ((finding = audit_finding_of(a, "group-", f->scope ? NULL : n->group->name, f)))
		return audit_failed(finding);
	finding = add(a, f, f->scope ? "hunt-pilot-lost" : "hunt-pilot-fails",
		      audit_key(a, n->pattern, n->partition));
	finding->summary = audit_format(
		a, "Hunt pilot %s loses calls %s: a call%s %s.", n->dial, audit_when(a, f),
		lost_call(a, f, i) == audit_number_call(a, f->state, i, false) ? ""
									       : " from a trunk",
		audit_call_text(a, n, lost_call(a, f, i)));
	for (const struct audit_failure *g = f; f->scope && g < end; g++)
		if (audit_is_like(f, g) && lost_call(a, g, i))
			audit_finding_failure(a, finding, g);
	option = &lost_call(a, f, i)->hunt_option;
	if ((finding->doubtful = *option->group)) {
		finding->advice = audit_format(
			a,
			"The %s hunt option of line group %s leaves out the other members. "
			"Let it try the next one.",
			option->outcome ? "Busy" : "Not Available", option->group);
		AUDIT_FIX(a, finding, "change", "linegroup", option->group,
			  option->outcome ? "--busy" : "--not-available", "next-member");
	} else if (n->hunt_list->enabled) {
		finding->advice =
			"Add a member that stays in service, or forward the pilot's calls.";
		audit_fix_menu(a, finding, "huntlist", n->hunt_list->name, "members");
		audit_fix_menu(a, finding, "huntpilot", finding->subject, "Forward Hunt No Answer");
	} else {
		finding->advice = "Enable its hunt list, unless that is intended.";
		AUDIT_FIX(a, finding, "change", "huntlist", n->hunt_list->name, "--enabled", "t");
	}
	if (audit_is_inside(f))
		audit_scenario_call(a, finding, f, n);
	return audit_failed(finding);
}

/* ---- line groups --------------------------------------------------------------------- */

enum { LINE_GROUP, MEMBER, DEVICE };

/* Only a configuration from an earlier release has such rows. */
const char audit_cti_member_sql[] =
	"SELECT g.name, min(n.dnorpattern), d.name FROM linegroup g "
	"JOIN linegroupnumplanmap x ON x.fklinegroup = g.pkid JOIN numplan n ON n.pkid = "
	"x.fknumplan "
	"JOIN devicenumplanmap m ON m.fknumplan = n.pkid JOIN device d ON d.pkid = m.fkdevice "
	"WHERE d.tkmodel IN (72, 73) GROUP BY 1";

struct audit_outcome audit_check_cti_member(struct audit *a, const struct audit_subject *s)
{
	struct audit_finding *finding =
		audit_finding_add(a, AUDIT_SITE, "cti-device-in-line-group", s->name);

	finding->summary =
		audit_format(a,
			     "Line group %s has number %s of %s, but CUCM does not allow "
			     "a CTI port or route point in a line group.",
			     s->row[LINE_GROUP], s->row[MEMBER], s->row[DEVICE]);
	finding->advice =
		"Remove the number from the line group, and forward the hunt pilot to it.";
	audit_fix_menu(a, finding, "linegroup", s->name, "members");
	return audit_failed(finding);
}
