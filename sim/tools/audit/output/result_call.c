/* The results of test calls, in words and as JSON; docs/reference/audit.md describes the keys. */
#include "sim/tools/audit/simulate/service.h"

#include <string.h>

#include "common/base/cause.h"
#include "common/base/checked.h"
#include "sim/base/json_text.h"
#include "sim/tools/audit/findings/finding.h"
#include "sim/tools/audit/simulate/gateway.h"
#include "sim/tools/audit/simulate/media.h"
#include "sim/tools/audit/simulate/sites.h"
#include "sim/tools/audit/output/view.h"

/* ---- one call ------------------------------------------------------------------------ */

static bool reaches_route_point(const struct audit *a, const struct audit_number *n,
				const struct audit_call *call)
{
	for (size_t i = 0; n && i < call->ringing_n && i < AUDIT_RINGING_MAX; i++)
		if (&a->devices[call->ringing[i]] == n->device)
			return !call->forwards_n;
	return false;
}

static const char *call_result(const struct audit *a, const struct audit_number *n,
			       const struct audit_call *call)
{
	if (!call->made)
		return "not_called";
	if (call->unchecked)
		return "not_checked";
	if (call->way)
		return "trunk";
	if (!call->ringing_n)
		return call->voice_mail ? "voice_mail" : "lost";
	if (!n)
		return "rings";
	if (!n->device && !call->forwards_n)
		return "member";
	return reaches_route_point(a, n, call) ? "route_point" : "forwarded";
}

/* What stops the call, as the end of a sentence; NULL if there is only a cause. */
static const char *obstacle(struct audit *a, const struct audit_call *call)
{
	const struct audit_pattern *p = call->pattern;
	const char *key = p ? audit_key(a, p->pattern, p->partition) : "";

	if (call->blocked)
		return p ? audit_format(a, "is blocked by pattern %s", key) : "is blocked";
	if (p && call->no_way_out)
		return audit_format(a, "has no way out through %s", p->target);
	if (p && !p->translation && !*p->target &&
	    (call->unmatched || call->cause == CAUSE_CALL_NOROUTETODDESTINATION))
		return audit_format(a, "matches route pattern %s, which has no destination", key);
	if (p && call->unmatched)
		return audit_format(a, "is translated by %s to %s, which matches nothing", key,
				    call->digits);
	if (p && call->cause == CAUSE_CALL_NOROUTETODDESTINATION)
		return audit_format(a, "is translated by %s in a loop", key);
	return NULL;
}

static const char *loss_text(struct audit *a, const struct audit_number *n,
			     const struct audit_call *call, const char *way)
{
	const char *why = obstacle(a, call);

	if (!call->forwards_n && n)
		return n->device ? "is not forwarded, and fails" : "rings no member, and fails";
	if (call->blocked && *way)
		return audit_format(a, "%s, which a pattern blocks", way);
	if (why)
		return audit_format(a, "%s%s%s", way, *way ? " and " : "", why);
	if (!*way)
		return call->unmatched ? "matches nothing in the caller's search spaces"
		       : call->cause == CAUSE_CALL_UNALLOCATEDNUMBER
			       ? "leads to a number that is on no device"
			       : "leads to a number that has no device in service";
	if (!call->cause)
		return audit_format(a, "%s, and so on in a loop", way);
	if (call->unmatched)
		return audit_format(a, "%s, which its search space does not reach", way);
	if (call->cause == CAUSE_CALL_DESTINATIONOUTOFORDER)
		return audit_format(a, "%s, which is out of service", way);
	return audit_format(a, "%s, and fails with %s", way,
			    cause_name(CAUSE_CALL, (int)call->cause));
}

/* "gateway gw1", or "gateway gw1 and trunk t in turn". */
static const char *ways_text(struct audit *a, const struct audit_call *call)
{
	const char *text = "";

	AUDIT_EACH_WAY (way, a, call)
		text = audit_format(a, "%s%s%s %s", text, *text ? " and " : "",
				    way->trunk ? "trunk" : "gateway", way->name);
	return call->circle ? audit_format(a, "%s in turn", text) : text;
}

const char *audit_call_text(struct audit *a, const struct audit_number *n,
			    const struct audit_call *call)
{
	const char *way = "", *first;

	if (!call->made)
		return "cannot be made";
	if (reaches_route_point(a, n, call))
		return "reaches the route point";
	for (size_t i = 0; i < call->forwards_n; i++)
		way = audit_format(a, "%s%s %s", way, i ? ", then to" : "is forwarded to",
				   call->forwards[i]);
	if (call->unchecked)
		return audit_format(a, "%s%sis not checked: %s", way, *way ? " and " : "",
				    call->unchecked);
	if (audit_is_mangled(call))
		return audit_format(a, "leaves on %s as %s", ways_text(a, call), call->digits);
	if (call->diverted)
		return audit_format(
			a, "misses the emergency pattern, and %s%s",
			call->first_pattern
				? audit_format(a, "%s sends it to ",
					       audit_key(a, call->first_pattern->pattern,
							 call->first_pattern->partition))
				: "rings ",
			call->way ? audit_format(a, "%s as %s", call->way->name, call->digits)
				  : a->devices[call->ringing[0]].is->name);
	if (call->lacks)
		return audit_format(a, "%s%s%s, because %s cannot get %s", way, *way ? " and " : "",
				    call->lacks == DB_MEDIA_MTP && audit_way(a, call->needy)
					    ? "fails"
					    : "drops when it is answered",
				    call->needy, audit_media_noun(call->lacks));
	if (call->way)
		return audit_format(
			a, "%s%sleaves on %s%s", way, *way ? " and " : "", ways_text(a, call),
			call->wait_s ? audit_format(a, " after waiting %d s until %s times out",
						    call->wait_s, call->timed_out)
			: call->timed_out
				? audit_format(a, " after trunk %s has timed out", call->timed_out)
				: "");
	if (!call->ringing_n)
		return call->voice_mail ? "goes to voice mail, which is not simulated"
					: loss_text(a, n, call, way);
	first = a->devices[call->ringing[0]].is->name;
	if (call->ringing_n > 1)
		first = audit_format(a, "%s and %zu more", first, call->ringing_n - 1);
	return audit_format(a, "%s%srings %s", way, *way ? " and " : "", first);
}

static json_t *call_json(struct audit *a, const struct audit_number *n,
			 const struct audit_call *call)
{
	json_t *forwards = json_array(), *rings = json_array();

	for (size_t i = 0; i < call->forwards_n; i++)
		json_array_append_new(forwards, sim_json_text(call->forwards[i]));
	for (size_t i = 0; i < call->ringing_n && i < AUDIT_RINGING_MAX; i++)
		json_array_append(rings, a->devices[call->ringing[i]].name);
	return json_pack("{s:s, s:o, s:o, s:s?, s:o}", "result", call_result(a, n, call),
			 "forwarded_to", forwards, "rings", rings, "cause",
			 call->made && !call->ringing_n && !call->way && call->cause
				 ? cause_name(CAUSE_CALL, (int)call->cause)
				 : NULL,
			 "text", sim_json_text(audit_call_text(a, n, call)));
}

/* ---- route points, hunt pilots and other services ------------------------------------ */

static json_t *optional(const char *text)
{
	return sim_json_text(*text ? text : NULL);
}

static json_t *number_json(const struct audit_number *n)
{
	return json_pack("{s:o, s:o, s:o}", n->device ? "device" : "hunt_list",
			 sim_json_text(n->device ? n->device->is->name : n->hunt_list->name),
			 "number", sim_json_text(n->dial), "partition", optional(n->partition));
}

/* Adds the entry, unless the healthy state has the same at that position. */
static void add_change(json_t *list, json_t *entry, const json_t *healthy, size_t position)
{
	const json_t *before = json_array_get(healthy, position);

	if (!json_equal(entry, before))
		json_array_append(list, entry);
	if (before && audit_number(entry, "failing") > audit_number(before, "failing"))
		json_object_set_new(entry, "worse", json_true());
	json_decref(entry);
}

/* Marks the numbers that have a call which the failure changes, and then the first caller of each
 * site that has one. */
static bool *find_changes(const struct audit *a, const struct audit_failure *f)
{
	const size_t numbers = a->numbers_n + a->pilots_n;
	const struct audit_plan *plan = a->plan;
	bool *changed = checked_calloc(numbers + plan->callers_n + 1, sizeof(bool)),
	     *sites = changed + numbers;

	for (const struct audit_change *c = f->state->changes;
	     c < f->state->changes + f->state->changes_n; c++)
		if (c->index < audit_first_dialed(a))
			changed[c->index % numbers] = true;
		else if (c->index < audit_first_ability(a))
			sites[audit_dialer(a, c->index)->site->callers.of[0]] = true;
	for (size_t i = 0; !audit_is_local(f) && i < a->sites_n; i++)
		if (a->sites[i].callers.n)
			sites[a->sites[i].callers.of[0]] = true;
	if (f->wan && f->wan->callers.n)
		sites[f->wan->callers.of[0]] = true;
	return changed;
}

static json_t *numbers_json(struct audit *a, const struct audit_state *s, const json_t *healthy,
			    const bool *changed, bool pilots)
{
	const size_t first = pilots ? a->numbers_n : 0,
		     end = a->numbers_n + (pilots ? a->pilots_n : 0);
	json_t *list = json_array();

	for (size_t i = first; i < end; i++) {
		json_t *o;

		if (!changed[i])
			continue;
		o = number_json(&a->numbers[i]);
		json_object_update_new(
			o, call_json(a, &a->numbers[i], audit_number_call(a, s, i, false)));
		json_object_set_new(o, "from_trunk",
				    call_json(a, &a->numbers[i], audit_number_call(a, s, i, true)));
		add_change(list, o, healthy, i - first);
	}
	return list;
}

static json_t *lost_json(struct audit *a, const char *kind, const char *number,
			 const char *partition, const struct audit_number *n,
			 const struct audit_call *call)
{
	return json_pack("{s:s, s:o, s:o, s:s, s:s, s:o}", "kind", kind, "number",
			 sim_json_text(number), "partition", optional(partition), "from",
			 n ? "trunk" : "inside", "result", "lost", "text",
			 sim_json_text(audit_call_text(a, n, call)));
}

/* The other calls that fail. After a failure, only those that worked before. */
static json_t *services_json(struct audit *a, const struct audit_failure *f)
{
	static const char *const kinds[] = { "route pattern", "translation pattern",
					     "voice mail pilot", "forward", "extension" };
	const struct audit_state *s = f->state;
	json_t *list = json_array();

	for (const struct audit_change *c = s->changes; c < s->changes + s->changes_n; c++) {
		const size_t numbers = a->numbers_n + a->pilots_n,
			     i = c->index - audit_first_service(a);
		const struct audit_number *n = c->index >= numbers && c->index < 2 * numbers
						       ? &a->numbers[c->index - numbers]
						       : NULL;
		const struct audit_service *service =
			i < a->plan->services_n ? &a->plan->services[i] : NULL;
		json_t *o;

		if (n && audit_call_lost(&c->call) &&
		    !audit_call_lost(audit_call_in(a, s, c->index - numbers)))
			json_array_append_new(list,
					      lost_json(a, n->device ? "route point" : "hunt pilot",
							n->dial, n->partition, n, &c->call));
		if (!service || !audit_service_lost(a, f, i))
			continue;
		o = lost_json(a, kinds[service->kind], service->dial,
			      service->pattern ? service->pattern->partition : "", NULL, &c->call);
		json_object_set_new(o, "dialed", json_boolean(audit_dialed_loss(a, f, i) != NULL));
		json_object_set_new(o, "devices", sim_json_text(service->devices));
		json_object_set_new(o, "pool",
				    sim_json_text(service->caller ? service->pool : NULL));
		json_array_append_new(list, o);
	}
	json_array_extend(list, f->inbound);
	return list;
}

/* ---- dialed numbers ------------------------------------------------------------------ */

/* What one site's phones get when they dial one number. */
struct tally {
	size_t phones[AUDIT_FAILS + 1];
	const struct audit_call *example[AUDIT_FAILS + 1];
	const struct audit_caller *failing;	/* that makes the example for AUDIT_FAILS */
	const char *srst_text[AUDIT_FAILS + 1]; /* if no phone outside SRST has that result */
	json_t *via;
	int wait_s;  /* the longest for a dead gateway */
	bool remote; /* some call does not leave at the site */
};

/* A phone counts once, with the worst result of its lines. worst is scratch space, by device. */
static void count_site(struct audit *a, const struct audit_failure *f,
		       const struct audit_site *site, size_t dial, uint8_t *worst, struct tally *t)
{
	AUDIT_EACH_INDEX (k, &site->callers) {
		const struct audit_caller *c = &a->plan->callers[k];
		const struct audit_call *call = audit_dial_call(a, f->state, c, dial);
		struct audit_srst_call in_srst[2] = { 0 }; /* by audit_keys */
		bool works = false;

		for (size_t i = 0; i < c->devices_n; i++) {
			enum audit_reach reach = audit_reach(a, f->state, c, c->devices[i], dial);
			const bool keys = audit_keys(&a->devices[c->devices[i]]);
			struct audit_srst_call *srst = &in_srst[keys];
			uint8_t *w = &worst[c->devices[i]];

			t->failing = t->failing || reach != AUDIT_FAILS ? t->failing : c;
			t->example[reach] = t->example[reach] ? t->example[reach] : call;
			works = works || reach == AUDIT_WORKS;
			if (reach == AUDIT_IN_SRST && srst->reach == AUDIT_NOT_DIALABLE) {
				*srst = audit_srst_call(a, f, c, dial, keys);
				t->srst_text[srst->reach] = srst->text;
				if (srst->reach == AUDIT_WORKS)
					audit_add_name(t->via, srst->phone ? srst->phone->is->name
									   : srst->way->name);
			}
			reach = reach == AUDIT_IN_SRST ? srst->reach : reach;
			*w = reach >= *w ? (uint8_t)(reach + 1) : *w;
		}
		if (works) {
			AUDIT_EACH_WAY (way, a, call)
				audit_add_name(t->via, way->name);
			if (!call->way)
				audit_add_name(t->via, a->devices[call->ringing[0]].is->name);
			t->wait_s = call->wait_s > t->wait_s ? call->wait_s : t->wait_s;
			t->remote = t->remote || !call->way || call->in_turn ||
				    call->way->location != site;
		}
	}
	AUDIT_EACH_INDEX (i, &site->phones) {
		t->phones[worst[i] ? worst[i] - 1 : 0] += worst[i] != 0;
		worst[i] = 0;
	}
}

static size_t count_ways(const struct audit_call *call)
{
	return call && call->circle ? (size_t)(__builtin_popcountll(call->turns[0]) +
					       __builtin_popcountll(call->turns[1]))
				    : 1;
}

static const char *tally_text(struct audit *a, const struct tally *t, size_t phones)
{
	static const char *const fixed[] = {
		[AUDIT_NOT_DIALABLE] = "is not in the dial plan of these phones",
		[AUDIT_IN_SRST] = "depends on the SRST router",
		[AUDIT_NO_SERVICE] = "cannot be dialed, because the phones have no service",
		[AUDIT_FAILS] = NULL,
	};
	const char *text = NULL;

	for (int reach = AUDIT_FAILS; reach >= 0; reach--) {
		const size_t n = t->phones[reach];
		const char *part;

		if (!n)
			continue;
		part = fixed[reach]	   ? fixed[reach]
		       : t->example[reach] ? audit_call_text(a, NULL, t->example[reach])
					   : t->srst_text[reach];
		if (reach == AUDIT_FAILS && t->failing && t->failing->profile)
			part = audit_format(a, "%s%s", part, audit_login_text(a, t->failing));
		if (reach == AUDIT_WORKS && json_array_size(t->via) > count_ways(t->example[reach]))
			part = audit_format(a, "%s, or goes another way", part);
		if (n < phones)
			part = audit_format(a, "%s (%s)", part, audit_count(a, n, "phone"));
		text = text ? audit_format(a, "%s; %s", text, part) : part;
	}
	return text;
}

static json_t *site_json(struct audit *a, const struct audit_failure *f,
			 const struct audit_site *site, size_t dial)
{
	struct tally t = { .via = json_array() };
	size_t phones = 0, failing;

	count_site(a, f, site, dial, a->plan->worst, &t);
	for (size_t i = 0; i <= AUDIT_FAILS; i++)
		phones += t.phones[i];
	failing = t.phones[AUDIT_FAILS] + t.phones[AUDIT_NO_SERVICE];
	return json_pack("{s:o, s:o, s:s, s:I, s:I, s:o, s:b, s:o, s:o*}", "site",
			 sim_json_text(site->name), "number",
			 sim_json_text(a->plan->dials[dial].number), "result",
			 failing && failing + t.phones[AUDIT_NOT_DIALABLE] == phones ? "lost"
			 : failing						     ? "partial"
			 : t.phones[AUDIT_IN_SRST]				     ? "srst"
			 : t.phones[AUDIT_UNKNOWN]				     ? "not_checked"
			 : t.phones[AUDIT_WORKS]				     ? "ok"
						 : "not_dialable",
			 "phones", (json_int_t)phones, "failing", (json_int_t)failing, "via", t.via,
			 "local", json_array_size(t.via) && !t.remote, "text",
			 sim_json_text(tally_text(a, &t, phones)), "wait_s",
			 t.wait_s ? json_integer(t.wait_s) : NULL);
}

/* The sites are in the order of their first callers. */
static json_t *dial_json(struct audit *a, const struct audit_failure *f, const json_t *healthy,
			 const bool *changed)
{
	const struct audit_plan *plan = a->plan;
	json_t *list = json_array();
	const bool *end = changed + plan->callers_n;

	for (const bool *k = changed; (k = memchr(k, true, (size_t)(end - k))); k++) {
		const struct audit_site *site = plan->callers[k - changed].site;

		for (size_t i = 0; i < plan->dials_n; i++)
			add_change(list, site_json(a, f, site, i), healthy,
				   site->rank * plan->dials_n + i);
	}
	return list;
}

void audit_describe_calls(struct audit *a, const struct audit_failure *f, const json_t *healthy,
			  json_t *state)
{
	bool *changed = find_changes(a, f);

	if (!a->plan->worst)
		a->plan->worst = audit_alloc(a, a->devices_n, 1);
	json_object_update_new(
		state, json_pack("{s:o, s:o, s:o, s:o}", "route_points",
				 numbers_json(a, f->state, json_object_get(healthy, "route_points"),
					      changed, false),
				 "hunt_pilots",
				 numbers_json(a, f->state, json_object_get(healthy, "hunt_pilots"),
					      changed, true),
				 "dial",
				 dial_json(a, f, json_object_get(healthy, "dial"),
					   changed + a->numbers_n + a->pilots_n),
				 "services", services_json(a, f)));
	free(changed);
}

/* ---- the whole ----------------------------------------------------------------------- */

static json_t *forwarding_json(struct audit *a)
{
	json_t *list = json_array();

	for (size_t i = 0; i < a->numbers_n; i++) {
		const struct audit_number *n = &a->numbers[i];
		json_t *o;

		if (!n->device->owner)
			continue;
		o = number_json(n);
		json_object_set_new(o, "application", sim_json_text(n->device->owner->name));
		json_object_set_new(o, "ringing_call", call_json(a, n, &a->forwarding[i].waiting));
		json_object_set_new(o, "new_call", call_json(a, n, &a->forwarding[i].later));
		json_object_set_new(o, "trunk_call", call_json(a, n, &a->forwarding[i].external));
		json_array_append_new(list, o);
	}
	return list;
}

void audit_describe_plan(struct audit *a, json_t *result)
{
	const struct audit_plan *plan = a->plan;
	json_t *dials = json_array(), *callers = json_array();

	for (const struct audit_dial *d = plan->dials; d < plan->dials + plan->dials_n; d++)
		json_array_append_new(dials, json_pack("{s:s, s:b}", "number", d->number,
						       "emergency", d->emergency));
	for (const struct audit_caller *c = plan->callers; c < plan->callers + plan->callers_n; c++)
		json_array_append_new(
			callers,
			json_pack("{s:o, s:o, s:[o, o], s:O, s:I, s:o}", "site",
				  sim_json_text(c->site->name), "pool", sim_json_text(c->pool),
				  "search_spaces", optional(c->css[0]), optional(c->css[1]),
				  "phone", a->devices[c->devices[0]].name, "phones",
				  (json_int_t)c->devices_n, "profile", sim_json_text(c->profile)));
	json_object_update_new(result,
			       json_pack("{s:o, s:o, s:o}", "dial", dials, "callers", callers,
					 "application_failures", forwarding_json(a)));
}
