/* Findings about the numbers that all phones dial, which by default are the emergency numbers. */
#include "sim/tools/audit/finding.h"

#include <string.h>

#include "common/base/checked.h"
#include "sim/base/json_text.h"
#include "sim/tools/audit/service.h"
#include "sim/tools/audit/view.h"
#include "sim/topology/trunk_place.h"

/* The calls that fail for one reason, in failures of one kind. */
struct loss {
	const struct audit_failure *failure; /* the first that shows it */
	const struct audit_caller *caller;
	const struct audit_call *call;
	size_t dial;
	json_t *about; /* arrays: numbers, sites, failures; objects: phones, first_phones, calls */
};

struct losses {
	struct loss *list;
	size_t n;
	json_t *index;
};

static void add_once(json_t *about, const char *key, const char *text)
{
	json_t *list = json_object_get(about, key);

	if (!audit_lists(list, text))
		json_array_append_new(list, sim_json_text(text));
}

static struct loss *loss_for(struct audit *a, struct losses *all, const struct loss *like)
{
	const struct audit_call *call = like->call;
	const char *key = audit_format(
		a, "%d %d %d %s", like->failure->scope, like->failure->wan != NULL,
		a->plan->dials[like->dial].emergency,
		call->no_way_out ? call->pattern->target : audit_call_text(a, NULL, call));
	const json_t *index = json_object_get(all->index, key);

	if (index)
		return &all->list[json_integer_value(index)];
	json_object_set_new_nocheck(all->index, key, json_integer((json_int_t)all->n));
	all->list = checked_realloc(all->list, (all->n + 1) * sizeof(*all->list));
	all->list[all->n] = *like;
	all->list[all->n].about = json_pack("{s:[], s:[], s:[], s:{}, s:{}, s:{}}", "numbers",
					    "sites", "failures", "phones", "first_phones", "calls");
	return &all->list[all->n++];
}

/* Returns whether any of the caller's phones loses the call. */
static bool collect(struct audit *a, struct losses *all, const struct loss *like)
{
	const struct audit_failure *f = like->failure;
	const struct audit_caller *c = like->caller;
	struct loss *l = NULL;

	for (size_t i = 0; i < c->devices_n; i++) {
		const char *name = a->devices[c->devices[i]].is->name;

		if (audit_reach(a, f->state, c, c->devices[i], like->dial) != AUDIT_FAILS)
			continue;
		l = l ? l : loss_for(a, all, like);
		json_object_set_nocheck(json_object_get(l->about, "phones"), name, json_true());
		if (l->failure == f)
			json_object_set_nocheck(json_object_get(l->about, "first_phones"), name,
						json_true());
	}
	if (!l)
		return false;
	json_object_set_nocheck(json_object_get(l->about, "calls"),
				audit_format(a, "%s from %s%s", a->plan->dials[like->dial].number,
					     c->pool, f->wan ? " without WAN" : ""),
				json_true());
	if (f->scope != AUDIT_HEALTHY)
		add_once(l->about, "failures", f->name);
	if (l->failure == f) {
		add_once(l->about, "numbers", a->plan->dials[like->dial].number);
		add_once(l->about, "sites", c->site);
	}
	return true;
}

/* ---- fixes --------------------------------------------------------------------------- */

static void fix_class_of_service(struct audit *a, struct audit_finding *finding,
				 const struct audit_caller *c)
{
	const char *css = *c->css[1] ? c->css[1] : c->css[0];

	finding->advice = "Give these phones a search space in which a working pattern matches the "
			  "number, ahead of any that blocks it.";
	if (*css)
		audit_fix_menu(a, finding, "searchspace", css, "members");
	else
		audit_fix_menu(a, finding, "phone", a->devices[c->devices[0]].is->name,
			       "fkcallingsearchspace");
}

void audit_fix_route(struct audit *a, struct audit_finding *finding, const struct audit_failure *f,
		     const struct audit_call *call, const struct audit_call *healthy,
		     const char *pool)
{
	const struct audit_pattern *p = call->pattern;
	const struct db_route_list *list = sim_topology_route_list(a->topology, p->target);
	const struct db_trunk *trunk =
		healthy->trunk ? sim_topology_trunk(a->topology, healthy->trunk) : NULL;
	const uint32_t left = audit_callmanagers(a) & ~f->callmanagers;

	finding->advice =
		f->wan ? "Add a gateway or trunk that these phones can reach without the WAN."
		       : "Give the route a gateway or trunk that is in service.";
	if (healthy->trunk && !f->wan)
		finding->advice = audit_format(
			a,
			"Keep %s in service, or add a gateway or trunk that survives this failure.",
			healthy->trunk);
	if (list && !list->all_nodes && healthy->trunk &&
	    (f->wan || !(sim_route_list_nodes(a->topology, list) & left)))
		AUDIT_FIX(a, finding, "change", "routelist", list->name, "--runonallnodes", "t");
	if (trunk && !trunk->all_nodes && !f->wan && !(sim_trunk_nodes(a->topology, trunk) & left))
		AUDIT_FIX(a, finding, "change", "siptrunk", trunk->name, "--runonallnodes", "t");
	if (json_array_size(finding->commands))
		finding->advice =
			audit_format(a, "Run the route on all nodes. If that is not enough: %s",
				     finding->advice);
	if (list && audit_has_local_group(a, list->name))
		audit_fix_menu(a, finding, "devicepool", pool, "Local Route Group Settings");
	if (list)
		audit_fix_menu(a, finding, "routelist", list->name, "members");
	else
		audit_fix_menu(a, finding, "routepattern", audit_key(a, p->pattern, p->partition),
			       "destination");
}

static void fix(struct audit *a, struct audit_finding *finding, const struct loss *l)
{
	const struct audit_pattern *p = l->call->pattern;

	if (l->call->no_way_out) {
		audit_fix_route(a, finding, l->failure, l->call,
				audit_dial_call(a, audit_healthy(a), l->caller, l->dial),
				l->caller->pool);
	} else if (l->call->blocked || (l->call->unmatched && !p && !l->call->forwards_n)) {
		fix_class_of_service(a, finding, l->caller);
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

/* ---- findings ------------------------------------------------------------------------ */

static void report(struct audit *a, const struct loss *l)
{
	static const char *const kinds[][2] = { { "call-fails", "call-lost" },
						{ "emergency-call-fails", "emergency-call-lost" } };
	const bool emergency = a->plan->dials[l->dial].emergency;
	const struct audit_failure *f = l->failure;
	char *numbers = audit_names(l->about, "numbers", 4),
	     *sites = audit_names(l->about, "sites", 3);
	struct audit_finding *finding =
		audit_finding_add(a, f->scope, kinds[emergency][f->scope != AUDIT_HEALTHY],
				  audit_format(a, "%s", numbers));
	size_t more = 0;
	const char *name;
	json_t *unused;

	finding->severity = f->scope == AUDIT_PAIR ? AUDIT_NOTE : AUDIT_WARNING;
	finding->emergency = emergency;
	AUDIT_EACH (other, l->about, "failures") /* a node and its CallManager count once */
		more += other_index && !strstr(json_string_value(other), ":callmanager");
	finding->summary = audit_format(
		a, "%s%s cannot call %s %s: the call %s.%s",
		audit_count(a, json_object_size(json_object_get(l->about, "first_phones")),
			    "phone"),
		a->sites_n > 1 ? audit_format(a, " at %s", sites) : "", numbers, audit_when(a, f),
		audit_call_text(a, NULL, l->call),
		more ? audit_format(a, " Such calls also fail in %s.",
				    audit_count(a, more, "other failure"))
		     : "");
	json_array_extend(finding->failures, json_object_get(l->about, "failures"));
	json_object_foreach(json_object_get(l->about, "phones"), name, unused)
		json_array_append(finding->devices, audit_device(a, name)->name);
	json_object_foreach(json_object_get(l->about, "calls"), name, unused)
		audit_finding_about(finding, name);
	fix(a, finding, l);
	free(numbers);
	free(sites);
}

/* A call that fails anyway is not reported for a harsher failure. A WAN failure is not harsher than
 * that of a server, only different. */
static void find_losses(struct audit *a)
{
	const struct audit_plan *plan = a->plan;
	const struct audit_failure **first = (const struct audit_failure **)audit_alloc(
		a, plan->callers_n * plan->dials_n, sizeof(*first));
	struct losses all = { .index = json_object() };

	for (const struct audit_failure *f = a->failures; f < a->failures + a->failures_n; f++)
		for (size_t i = 0; i < plan->callers_n * plan->dials_n; i++) {
			const struct loss like = { .failure = f,
						   .caller = &plan->callers[i / plan->dials_n],
						   .call = &f->state->dialed[i],
						   .dial = i % plan->dials_n };

			if (first[i] && first[i]->scope < f->scope &&
			    (!f->wan || first[i]->scope == AUDIT_HEALTHY))
				continue;
			if (like.call->made && collect(a, &all, &like) && !first[i] && !f->wan)
				first[i] = f;
		}
	for (size_t i = 0; i < all.n; i++) {
		report(a, &all.list[i]);
		json_decref(all.list[i].about);
	}
	json_decref(all.index);
	free(all.list);
}

/* Reports what hinders an emergency call that succeeds, and returns whether there is anything. */
static bool check_hindrance(struct audit *a, const struct audit_caller *c, size_t dial)
{
	const struct audit_call *call = audit_dial_call(a, audit_healthy(a), c, dial);
	const struct audit_pattern *p = call->first_pattern;
	const char *number = a->plan->dials[dial].number;
	const bool code = call->pattern && call->pattern->needs_code;
	struct audit_finding *k;

	if (!a->plan->dials[dial].emergency || (!call->trunk && !call->ringing_n) ||
	    !(call->captured || code || (call->waits && p && !a->plan->has_macro)))
		return false;
	k = audit_finding_add(a, AUDIT_SITE,
			      call->captured ? "emergency-call-captured"
			      : code	     ? "emergency-call-needs-code"
					     : "emergency-call-waits",
			      number);
	k->emergency = call->captured || code;
	if (call->captured) {
		k->summary = audit_format(a,
					  "A call to %s that is dialed off hook in pool %s goes "
					  "elsewhere, because an urgent pattern matches %.*s.",
					  number, c->pool, call->captured, number);
		k->advice = "Change or remove the shorter pattern, or clear its Urgent Priority.";
		audit_fix_menu(a, k, "Call Routing > Route Plan Report",
			       audit_format(a, "%.*s", call->captured, number), "Urgent Priority");
	} else if (code) {
		k->summary = audit_format(
			a,
			"A call to %s from pool %s needs an authorization or client matter code.",
			number, c->pool);
		k->advice = "Route emergency calls through a pattern that asks for no code.";
		audit_fix_menu(a, k, "routepattern",
			       audit_key(a, call->pattern->pattern, call->pattern->partition),
			       "Require Forced Authorization Code, Require Client Matter Code");
	} else {
		k->summary = audit_format(
			a,
			"A call to %s that is dialed off hook in pool %s waits for the T302 Timer, "
			"because longer numbers start with the same digits.",
			number, c->pool);
		k->advice = "Make the pattern urgent, after checking that the longer numbers are "
			    "not needed.";
		AUDIT_FIX(a, k, "change", p->translation ? "translation" : "routepattern",
			  audit_key(a, p->pattern, p->partition), "--patternurgency", "t");
	}
	return true;
}

/* One finding for each number. One that loses the call takes precedence over a wait. */
static void find_hindrances(struct audit *a, size_t dial)
{
	for (int waits = 0; waits < 2; waits++)
		for (const struct audit_caller *c = a->plan->callers;
		     c < a->plan->callers + a->plan->callers_n; c++)
			if ((waits || !audit_dial_call(a, audit_healthy(a), c, dial)->waits) &&
			    check_hindrance(a, c, dial))
				return;
}

static bool silences(const struct audit *a, const struct audit_finding *k, const bool *can_call)
{
	for (const struct audit_failure *f = a->failures; f < a->failures + a->failures_n; f++) {
		if (!audit_lists(k->failures, f->name))
			continue;
		AUDIT_EACH_OF (name, k->devices) {
			const struct audit_device *d = audit_device(a, json_string_value(name));
			const size_t i = d ? (size_t)(d - a->devices) : 0;

			if (d && can_call[i] && !f->state->at[i] && !f->state->srst[i])
				return true;
		}
	}
	return false;
}

static bool is_invented(const struct audit *a, const struct audit_caller *c)
{
	return audit_unchecked(a, "devicepool", c->pool) ||
	       audit_unchecked(a, "group", a->devices[c->devices[0]].pool->group->name);
}

/* Phones without service already have a finding, which then is also about emergency calls. */
static void mark_silenced(struct audit *a)
{
	const struct audit_plan *plan = a->plan;
	bool *can_call = audit_alloc(a, a->devices_n, sizeof(bool));

	for (const struct audit_caller *c = plan->callers; c < plan->callers + plan->callers_n; c++)
		for (size_t k = 0; k < plan->dials_n && !is_invented(a, c); k++)
			for (size_t i = 0; plan->dials[k].emergency && i < c->devices_n; i++) {
				const enum audit_reach reach =
					audit_reach(a, audit_healthy(a), c, c->devices[i], k);

				can_call[c->devices[i]] |=
					reach == AUDIT_WORKS || reach == AUDIT_UNKNOWN;
			}
	for (struct audit_finding *k = a->findings; k < a->findings + a->findings_n; k++)
		if (!strstr(k->kind, "ctimanager") && !strstr(k->kind, "application") &&
		    silences(a, k, can_call)) {
			k->emergency = true;
			k->summary = audit_format(
				a, "%s Phones without service cannot make emergency calls.",
				k->summary);
		}
}

void audit_find_in_dialed(struct audit *a)
{
	mark_silenced(a);
	find_losses(a);
	for (size_t i = 0; i < a->plan->dials_n; i++)
		find_hindrances(a, i);
}
