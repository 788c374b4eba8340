/* Findings about the numbers that all phones dial, which by default are the emergency numbers. */
#include "sim/tools/audit/findings/check.h"

#include <string.h>

#include "sim/base/json_text.h"
#include "sim/tools/audit/simulate/media.h"
#include "sim/tools/audit/simulate/sites.h"
#include "sim/tools/audit/output/view.h"
#include "sim/topology/trunk_place.h"

/* The calls that fail for one reason, in failures of one kind. */
struct loss {
	const struct audit_failure *failure; /* the first that shows it */
	const struct audit_caller *caller;
	const struct audit_call *call;
	size_t dial;
	struct audit_failures failures;
	json_t *numbers, *sites, *first_phones;	    /* in the first failure; the last is a set */
	json_t *all_sites, *pools, *phones, *calls; /* sets */
	struct audit_finding *finding;
};

struct losses {
	struct loss *list;
	size_t n;
	json_t *index;
	struct audit_indexes *by_call; /* for each dial of each caller */
};

static struct loss *loss_for(struct audit *a, struct losses *all, const struct loss *like)
{
	const struct audit_call *call = like->call;
	const struct audit_dial *d = &a->plan->dials[like->dial];
	const struct audit_failure *f = like->failure;
	const char *key = audit_format(
		a, "%d %d %d %d %s\n%s\n%s %s", f->scope, f->wan != NULL, f->host != NULL,
		d->emergency, like->caller->profile ? like->caller->profile : "",
		a->by_site ? like->caller->site->name : "",
		audit_is_side_number(a, d) ? d->number : "",
		call->no_way_out ? call->pattern->target : audit_call_text(a, NULL, call));
	const json_t *index = json_object_get(all->index, key);
	struct loss *l;

	if (index)
		return &all->list[json_integer_value(index)];
	json_object_set_new_nocheck(all->index, key, json_integer((json_int_t)all->n));
	all->list = audit_grow(a, all->list, all->n, sizeof(*all->list));
	*(l = &all->list[all->n++]) = *like;
	l->numbers = audit_json_scratch(a, json_array());
	l->sites = audit_json_scratch(a, json_array());
	l->first_phones = audit_json_scratch(a, json_object());
	l->all_sites = audit_json_scratch(a, json_object());
	l->pools = audit_json_scratch(a, json_object());
	l->phones = audit_json_scratch(a, json_object());
	l->calls = audit_json_scratch(a, json_object());
	return l;
}

static bool is_like_own(const struct audit *a, const struct loss *like,
			const struct audit_device *d)
{
	const struct audit_state *s = like->failure->state;

	return audit_reach(a, s, d->caller, (size_t)(d - a->devices), like->dial) == AUDIT_FAILS &&
	       audit_dial_call(a, s, d->caller, like->dial)->pattern == like->call->pattern;
}

/* Returns whether any of the caller's phones loses the call. */
static bool collect(struct audit *a, struct losses *all, const struct loss *like, size_t call)
{
	const struct audit_failure *f = like->failure;
	const struct audit_caller *c = like->caller;
	struct loss *l = NULL;

	for (size_t i = 0; i < c->devices_n; i++) {
		const struct audit_device *d = &a->devices[c->devices[i]];
		const char *name = d->is->name;

		/* A login is not to blame if the phone's own line loses the call in the same way. */
		if (audit_reach(a, f->state, c, c->devices[i], like->dial) != AUDIT_FAILS ||
		    (c->profile && is_like_own(a, like, d)))
			continue;
		l = l ? l : loss_for(a, all, like);
		json_object_set_nocheck(l->phones, name, json_true());
		if (l->failure == f)
			json_object_set_nocheck(l->first_phones, name, json_true());
	}
	if (!l)
		return false;
	audit_add_index(a, &all->by_call[call], (size_t)(l - all->list));
	json_object_set_nocheck(l->calls,
				audit_format(a, "%s from %s%s%s", a->plan->dials[like->dial].number,
					     c->pool, c->profile ? " after a login" : "",
					     f->wan	   ? " without WAN"
					     : f->resource ? " without its media resource"
					     : f->host	   ? " without its way out"
							   : ""),
				json_true());
	json_object_set_nocheck(l->all_sites, c->site->name, json_true());
	json_object_set_nocheck(l->pools, c->pool, json_true());
	audit_add_failure(a, &l->failures, f);
	if (l->failure == f) {
		audit_add_name(l->numbers, a->plan->dials[like->dial].number);
		audit_add_name(l->sites, c->site->name);
	}
	return true;
}

/* A call that fails anyway is not reported for a harsher failure. That of a WAN link or a way out is not
 * harsher than that of a server, only different. */
void *audit_prepare_dialing(struct audit *a)
{
	const struct audit_plan *plan = a->plan;
	const size_t n = plan->callers_n * plan->dials_n;
	const struct audit_failure **first =
		(const struct audit_failure **)audit_alloc(a, n, sizeof(*first));
	struct losses *all = audit_alloc(a, 0, sizeof(*all));

	all->index = audit_json_scratch(a, json_object());
	a->plan->losses = audit_alloc(a, n, sizeof(struct audit_finding *));
	all->by_call = audit_alloc(a, n, sizeof(*all->by_call));
	for (const struct audit_failure *f = a->failures; f < a->failures + a->failures_n; f++)
		for (const struct audit_change *c = f->state->changes;
		     c < f->state->changes + f->state->changes_n; c++) {
			const size_t i = c->index - audit_first_dialed(a);

			if (i >= n || !c->call.made ||
			    (first[i] && first[i]->scope < f->scope &&
			     (audit_is_inside(f) || first[i]->scope == AUDIT_HEALTHY)))
				continue;
			if (collect(a, all,
				    &(struct loss){ f, &plan->callers[i / plan->dials_n], &c->call,
						    .dial = i % plan->dials_n },
				    i) &&
			    !first[i] && audit_is_inside(f))
				first[i] = f;
		}
	return all;
}

/* ---- fixes --------------------------------------------------------------------------- */

static void fix_class_of_service(struct audit *a, struct audit_finding *finding,
				 const struct audit_caller *c)
{
	const char *css = *c->css[1] ? c->css[1] : c->css[0];

	finding->advice = "Give these phones a search space in which a working pattern matches the "
			  "number, ahead of any that blocks it.";
	if (c->profile)
		finding->advice =
			"Put the pattern in the search space of the device, which a login "
			"does not replace. The profile's lines must not block the number.";
	if (*css && (!c->profile || *c->css[1]))
		audit_fix_menu(a, finding, "searchspace", css, "members");
	else
		audit_fix_menu(a, finding, "phone", a->devices[c->devices[0]].is->name,
			       "fkcallingsearchspace");
}

/* Copies the pattern of other phones in the pool. Without a partition, all search spaces reach it. */
static void add_pattern(struct audit *a, struct audit_finding *k, const struct loss *l)
{
	const char *number = a->plan->dials[l->dial].number;

	k->unless = "emergency-call-lost";
	k->doubtful = json_object_size(l->calls) > 1 || json_array_size(a->media_needs);
	AUDIT_EACH_INDEX (i, &l->caller->site->callers) {
		const struct audit_caller *c = &a->plan->callers[i];
		const struct audit_call *call = audit_dial_call(a, audit_healthy(a), c, l->dial);

		if (!json_array_size(k->words) && !strcmp(c->pool, l->caller->pool) && call->way &&
		    !strcmp(call->digits, number))
			AUDIT_FIX(a, k, "add", "routepattern", number, "--trunk",
				  call->pattern->target, "--urgent", "t");
	}
}

void audit_fix_route(struct audit *a, struct audit_finding *finding, const struct audit_failure *f,
		     const struct audit_call *call, const struct audit_call *healthy,
		     const char *pool)
{
	const struct audit_pattern *p = call->pattern;
	const struct db_route_list *list = sim_topology_route_list(a->topology, p->target);
	const struct db_trunk *trunk = healthy->way ? healthy->way->trunk : NULL;
	const uint32_t left = audit_callmanagers(a) & ~f->callmanagers;

	finding->advice =
		f->wan ? "Add a gateway or trunk that these phones can reach without the WAN."
		       : "Give the route a gateway or trunk that is in service.";
	if (healthy->way && !f->wan)
		finding->advice = audit_format(
			a,
			"Keep %s in service, or add a gateway or trunk that survives this failure.",
			healthy->way->name);
	if (f->host)
		finding->advice = "Add a gateway or trunk on other hardware to the route.";
	if (list && !list->all_nodes && healthy->way && !f->host &&
	    (f->wan || !(sim_route_list_nodes(a->topology, list) & left)))
		AUDIT_FIX(a, finding, "change", "routelist", list->name, "--all-nodes", "t");
	if (trunk && !trunk->all_nodes && !f->wan && !(sim_trunk_nodes(a->topology, trunk) & left))
		AUDIT_FIX(a, finding, "change", "siptrunk", trunk->name, "--all-nodes", "t");
	if ((finding->doubtful = json_array_size(finding->commands)))
		finding->advice =
			audit_format(a, "Run the route on all nodes. If that is not enough: %s",
				     finding->advice);
	for (size_t i = 0; f->host && list && i < a->ways_n; i++)
		if (a->ways[i].needs && audit_finding_shows(finding, a->ways[i].needs))
			audit_fix_backup(a, finding, &a->ways[i]);
	if (list && audit_has_local_group(a, list->name))
		audit_fix_menu(a, finding, "devicepool", pool, "Local Route Group Settings");
	if (list)
		audit_fix_menu(a, finding, "routelist", list->name, "members");
	else
		audit_fix_menu(a, finding, "routepattern", audit_key(a, p->pattern, p->partition),
			       "destination");
}

struct audit_finding *audit_cause_of(const struct audit *a, const struct audit_failure *f,
				     const struct audit_call *call,
				     const struct audit_call *healthy)
{
	const char *const subjects[] = { call->pattern->target,
					 healthy->way ? healthy->way->name : NULL };

	if (f->host)
		return subjects[1]
			       ? audit_finding_of(a, "trunk-single-destination", subjects[1], NULL)
			       : NULL;
	for (size_t i = 0; i < 2 && subjects[i]; i++)
		for (struct audit_finding *k = a->findings; k; k = k->next)
			if (!strcmp(k->subject, subjects[i]) &&
			    (f->scope ? audit_finding_shows(k, f) : k->no_route))
				return k;
	return NULL;
}

static void fix(struct audit *a, struct audit_finding *finding, const struct loss *l)
{
	const struct audit_pattern *p = l->call->pattern;
	const struct audit_call *healthy = audit_dial_call(a, audit_healthy(a), l->caller, l->dial);

	if (l->call->lacks) {
		finding->advice = audit_format(
			a, "Add %s that stays in service to the media resource group list of %s.",
			audit_media_noun(l->call->lacks), l->call->needy);
		audit_fix_menu(a, finding, "Media Resources > Media Resource Group List", NULL,
			       NULL);
		finding->cause = audit_media_cause(a, l->failure, l->call);
	} else if (l->call->no_way_out) {
		audit_fix_route(a, finding, l->failure, l->call, healthy, l->caller->pool);
		finding->cause = audit_cause_of(a, l->failure, l->call, healthy);
	} else if (a->plan->dials[l->dial].implied) {
		finding->advice =
			audit_format(a, "Add an urgent pattern %s that these phones can reach.",
				     a->plan->dials[l->dial].number);
		audit_fix_menu(a, finding, "routepattern", "Add New", NULL);
	} else if (audit_is_mangled(l->call)) {
		finding->advice = "Make the pattern send the whole number.";
		audit_fix_menu(a, finding, "routepattern", audit_key(a, p->pattern, p->partition),
			       "Called Party Transformations");
	} else if (l->call->blocked || l->call->diverted ||
		   (l->call->unmatched && !p && !l->call->forwards_n)) {
		fix_class_of_service(a, finding, l->caller);
		if (finding->emergency && l->call->unmatched && !p && !l->call->diverted)
			add_pattern(a, finding, l);
	} else if (p && audit_is_dead_end(l->call)) {
		finding->advice = p->translation ? "Correct the translation or its search space."
						 : "Give the pattern a destination that works.";
		audit_fix_menu(a, finding, p->translation ? "translation" : "routepattern",
			       audit_key(a, p->pattern, p->partition),
			       p->translation ? "Called Party Transformations" : "destination");
	} else {
		finding->advice = "Forward the number to one that stays in service.";
		audit_fix_menu(a, finding, "number", a->plan->dials[l->dial].number,
			       "cfurintdestination");
	}
}

/* The fix names the settings of the first caller only. */
static void mention_pools(struct audit *a, struct audit_finding *finding, const struct loss *l)
{
	json_t *pools = audit_json_scratch(a, json_array()), *unused;
	const char *name;

	json_object_foreach(l->pools, name, unused)
		json_array_append_new(pools, sim_json_text(name));
	if (json_array_size(pools) > 1)
		finding->advice = audit_format(a, "%s The phones are in pools %s.", finding->advice,
					       audit_some_names(a, pools));
}

/* ---- findings ------------------------------------------------------------------------ */

static struct audit_finding *report(struct audit *a, const struct loss *l)
{
	static const char *const kinds[][2] = { { "call-fails", "call-lost" },
						{ "emergency-call-fails", "emergency-call-lost" } };
	const struct audit_dial *d = &a->plan->dials[l->dial];
	const struct audit_failure *f = l->failure;
	char *numbers = audit_join(l->numbers, 4);
	struct audit_finding *finding =
		audit_finding_add(a, f->scope, kinds[d->emergency][f->scope != AUDIT_HEALTHY],
				  audit_format(a, "%s", numbers));
	size_t more = 0;
	const char *name;
	json_t *unused;

	finding->severity = f->scope == AUDIT_PAIR ? AUDIT_NOTE : AUDIT_WARNING;
	finding->emergency = d->emergency;
	AUDIT_EACH_FAILURE (other, l->failures) { /* a node and its CallManager count once */
		more += other != f && strcmp(other->kind, "callmanager") != 0;
		audit_finding_failure(a, finding, other);
	}
	finding->summary = audit_format(
		a, "%s%s cannot call %s%s%s %s: the call %s.%s",
		audit_count(a, json_object_size(l->first_phones), "phone"),
		a->sites_n > 1 ? audit_format(a, " at %s", audit_some_names(a, l->sites)) : "",
		numbers, audit_login_text(a, l->caller), l->caller->profile ? "," : "",
		audit_when(a, f), audit_call_text(a, NULL, l->call),
		more ? audit_format(a, " Such calls also fail in %s, for %s in all.",
				    audit_count(a, more, "other failure"),
				    audit_count(a, json_object_size(l->phones), "phone"))
		     : "");
	json_object_foreach(l->phones, name, unused)
		json_array_append(finding->devices, audit_device(a, name)->name);
	json_object_foreach(l->calls, name, unused) audit_finding_about(finding, name);
	json_object_foreach(l->all_sites, name, unused)
		json_array_append_new(finding->objects, sim_json_text(name));
	fix(a, finding, l);
	mention_pools(a, finding, l);
	audit_mention_guess(a, finding, d);
	if (!l->call->lacks && !strcmp(f->kind, "gateway"))
		audit_scenario_dial(a, finding, f, l->caller, d->number, NULL);
	free(numbers);
	return finding;
}

/* Reports the losses of the call, or only that on the healthy cluster. Returns the last, or NULL. */
static struct audit_finding *report_losses(struct audit *a, const struct audit_subject *s, bool all)
{
	const struct losses *losses = s->prepared;
	struct audit_finding *finding = NULL;

	AUDIT_EACH_INDEX (i, &losses->by_call[s->i]) {
		struct loss *l = &losses->list[i];

		if (all || l->failure->scope == AUDIT_HEALTHY)
			finding = l->finding = l->finding ? l->finding : report(a, l);
	}
	return a->plan->losses[s->i] = finding;
}

static const char *doubt_about(const struct audit *a, size_t i)
{
	const struct audit_call *call =
		audit_call_in(a, audit_healthy(a), audit_first_dialed(a) + i);

	if (a->plan->needs[i] == AUDIT_PERHAPS_REPLACED)
		return "these phones cannot call that number, but can call another that may serve "
		       "instead; name the right one with --dial";
	return call->made ? call->unchecked : "these phones have no service";
}

struct audit_outcome audit_check_dialing(struct audit *a, const struct audit_subject *s)
{
	return audit_outcome(report_losses(a, s, false), doubt_about(a, s->i));
}

struct audit_outcome audit_check_dialing_failover(struct audit *a, const struct audit_subject *s)
{
	const char *doubt = doubt_about(a, s->i);

	return audit_outcome(report_losses(a, s, true),
			     doubt ? doubt : audit_call_doubt(a, audit_first_dialed(a) + s->i));
}
