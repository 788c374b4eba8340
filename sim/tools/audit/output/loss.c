#include "sim/tools/audit/output/loss.h"

#include <string.h>

#include "sim/base/json_text.h"
#include "sim/tools/audit/findings/finding.h"
#include "sim/tools/audit/output/verdict.h"
#include "sim/tools/audit/simulate/gateway.h"
#include "sim/tools/audit/simulate/guess.h"
#include "sim/tools/audit/simulate/sites.h"

struct audit_judge {
	struct audit *audit;
	const json_t *baseline;
	json_t *losses;
	bool *always[AUDIT_DIALS_MAX]; /* by device: the call fails on the healthy cluster */
	const char *healthy_doubt;
	bool *in_finding; /* by failure */

	/* An element of these sets is a member if it equals `serial`, which counts the losses. */
	size_t *listed;	     /* by device */
	size_t *known_kinds; /* by kind_of */
	size_t serial;
};

/* The devices that lose their service, or one emergency number, in one state. */
struct loss {
	const struct audit_failure *failure;
	json_t *name;		       /* of the failure, as the JSON has it; set by record */
	const struct audit_dial *dial; /* NULL for the service */
	struct audit_indexes devices;
};

/* Whether no route has the gateway or trunk, and outside callers do not depend on it. */
static bool is_idle_way(const struct audit *a, const struct audit_way *way)
{
	const struct sim_topology *t = a->topology;

	if (way->needs && json_array_size(way->needs->inbound))
		return false;
	for (size_t i = 0; i < a->plan->patterns_n; i++)
		if (!strcmp(a->plan->patterns[i].target, way->name))
			return false;
	for (size_t i = 0; i < t->route_groups_n; i++)
		for (size_t k = 0; k < t->route_groups[i].trunks_n; k++)
			if (!strcmp(t->route_groups[i].trunks[k], way->name))
				return false;
	return true;
}

/* What happens to an unused gateway, trunk or application must not raise the score. */
static bool is_about_unused(const struct audit *a, const struct audit_finding *k)
{
	const struct audit_way *way = audit_way(a, k->subject);

	if (way)
		return is_idle_way(a, way);
	for (size_t i = 0; i < a->apps_n; i++)
		if (!strcmp(a->apps[i].name, k->subject))
			return !a->apps[i].devices_n;
	return false;
}

struct audit_judge *audit_judge_new(struct audit *a, json_t *result, const json_t *baseline)
{
	struct audit_judge *j = audit_alloc(a, 1, sizeof(*j));

	*j = (struct audit_judge){
		.audit = a,
		.baseline = baseline,
		.losses = json_array(),
		.in_finding = audit_alloc(a, a->failures_n, sizeof(bool)),
		.listed = audit_alloc(a, a->devices_n, sizeof(size_t)),
		.known_kinds = audit_alloc(a, a->pools_n + a->plan->callers_n, sizeof(size_t)),
	};
	for (size_t i = 0; i < a->plan->dials_n; i++)
		j->always[i] = audit_alloc(a, a->devices_n, sizeof(bool));
	for (const struct audit_finding *k = a->findings; k; k = k->next) {
		if (is_about_unused(a, k))
			continue;
		AUDIT_EACH_FAILURE (f, k->failures)
			if (!f->step)
				j->in_finding[f - a->failures] = true;
	}
	json_object_set_new(result, "losses", j->losses);
	return j;
}

/* ---- collecting ---------------------------------------------------------------------- */

static struct loss begin(struct audit_judge *j, const struct audit_failure *f,
			 const struct audit_dial *d)
{
	j->serial++;
	return (struct loss){ .failure = f, .dial = d };
}

static void add_device(struct audit_judge *j, struct loss *loss, size_t device)
{
	if (j->listed[device] != j->serial)
		audit_add_index(j->audit, &loss->devices, device);
	j->listed[device] = j->serial;
}

static struct loss lost_service(struct audit_judge *j, const struct audit_failure *f)
{
	struct loss loss = begin(j, f, nullptr);

	if (f->app) /* its ports stop with it; what matters is where their calls go */
		return loss;
	AUDIT_EACH_INDEX (i, audit_affected(j->audit, f))
		if (audit_surely_lost(j->audit, f, i))
			add_device(j, &loss, i);
	return loss;
}

/* `in_srst` caches the caller's two kinds of call in SRST. */
static enum audit_reach reach_of(struct audit *a, const struct loss *loss,
				 const struct audit_caller *c, size_t device,
				 enum audit_reach in_srst[2])
{
	const size_t dial = (size_t)(loss->dial - a->plan->dials);
	const struct audit_state *s = loss->failure->state;
	const enum audit_reach reach = audit_reach(a, s, c, device, dial);
	const bool keys = audit_keys(&a->devices[device]);
	const struct audit_call *call;

	if (reach == AUDIT_IN_SRST && in_srst[keys] == AUDIT_NOT_DIALABLE)
		in_srst[keys] = audit_srst_call(a, loss->failure, c, dial, keys).reach;
	if (reach == AUDIT_IN_SRST)
		return in_srst[keys];
	if (reach != AUDIT_WORKS)
		return reach;
	call = audit_dial_call(a, s, c, dial);
	if (call->captured && keys)
		return AUDIT_FAILS;
	return call->pattern && call->pattern->needs_code ? AUDIT_FAILS : AUDIT_WORKS;
}

static void try_caller(struct audit_judge *j, struct loss *loss, const struct audit_caller *c,
		       struct audit_trial *trial)
{
	struct audit *a = j->audit;
	const size_t dial = (size_t)(loss->dial - a->plan->dials);
	const size_t index = audit_dial_index(a, c, dial) - audit_first_dialed(a);
	enum audit_reach in_srst[2] = { AUDIT_NOT_DIALABLE, AUDIT_NOT_DIALABLE };
	bool unknown = a->plan->needs[index] == AUDIT_PERHAPS_REPLACED;

	for (size_t i = 0; i < c->devices_n; i++) {
		const enum audit_reach reach = reach_of(a, loss, c, c->devices[i], in_srst);

		unknown |= reach == AUDIT_UNKNOWN || reach == AUDIT_IN_SRST;
		if (reach >= AUDIT_NO_SERVICE && !j->always[dial][c->devices[i]])
			add_device(j, loss, c->devices[i]);
	}
	if (unknown && !trial->doubt)
		trial->doubt = audit_format(a, "Calls to %s from pool %s were not checked.",
					    loss->dial->number, c->pool);
}

/* A local failure can affect only its own site, and the callers whose calls it changes. */
static void try_local_callers(struct audit_judge *j, struct loss *loss, struct audit_trial *trial)
{
	const struct audit *a = j->audit;
	const struct audit_failure *f = loss->failure;
	const size_t dial = (size_t)(loss->dial - a->plan->dials);

	if (f->wan)
		AUDIT_EACH_INDEX (k, &f->wan->callers)
			try_caller(j, loss, &a->plan->callers[k], trial);
	for (size_t i = 0; i < f->state->changes_n; i++) {
		const size_t index = f->state->changes[i].index;
		const struct audit_caller *c = audit_dialer(a, index);

		if (c && index == audit_dial_index(a, c, dial))
			try_caller(j, loss, c, trial);
	}
}

/* The route point stands for the caller of a call that rings there when its application fails. */
static void try_ringing_calls(struct audit_judge *j, struct loss *loss)
{
	const struct audit *a = j->audit;

	for (size_t i = 0; i < a->numbers_n; i++) {
		const struct audit_number *n = &a->numbers[i];

		if (n->device->owner != loss->failure->app || strcmp(n->dial, loss->dial->number))
			continue;
		if (audit_call_lost(&a->forwarding[i].waiting))
			add_device(j, loss, (size_t)(n->device - a->devices));
	}
}

static struct loss lost_calls(struct audit_judge *j, const struct audit_failure *f, size_t dial,
			      struct audit_trial *trial)
{
	const struct audit_plan *plan = j->audit->plan;
	struct loss loss = begin(j, f, &plan->dials[dial]);

	if (audit_is_local(f))
		try_local_callers(j, &loss, trial);
	else
		for (size_t k = 0; k < plan->callers_n; k++)
			try_caller(j, &loss, &plan->callers[k], trial);
	if (f->app && !loss.devices.n)
		try_ringing_calls(j, &loss);
	if (f->scope == AUDIT_HEALTHY)
		AUDIT_EACH_INDEX (i, &loss.devices)
			j->always[dial][i] = true;
	return loss;
}

/* ---- the baseline -------------------------------------------------------------------- */

/* Devices of one kind have the same pool and, if it is about calls, the same search spaces. */
static size_t kind_of(const struct audit *a, const struct loss *loss, size_t device)
{
	const struct audit_device *d = &a->devices[device];

	if (loss->dial && d->caller)
		return a->pools_n + (size_t)(d->caller - a->plan->callers);
	return (size_t)(d->pool - a->pools);
}

static bool is_known(const struct audit_judge *j, const struct loss *loss, size_t device)
{
	const struct audit_device *d = &j->audit->devices[device];
	const struct audit_known_loss known = {
		.failure = json_is_null(loss->name) ? "" : json_string_value(loss->name),
		.number = loss->dial ? loss->dial->number : "",
		.device = json_string_value(d->name),
		.site = d->pool->place->site->name,
	};

	return audit_baseline_has_loss(j->baseline, &known);
}

/* Phones are added every day. One that only shares an accepted weakness of its kind is not a new loss,
 * unless it fails even on the healthy cluster. */
static json_t *new_devices(struct audit_judge *j, const struct loss *loss)
{
	const struct audit *a = j->audit;
	json_t *names = json_array();

	if (loss->failure->scope != AUDIT_HEALTHY)
		AUDIT_EACH_INDEX (i, &loss->devices)
			if (is_known(j, loss, i))
				j->known_kinds[kind_of(a, loss, i)] = j->serial;
	AUDIT_EACH_INDEX (i, &loss->devices) {
		json_t *name = a->devices[i].name;

		if (is_known(j, loss, i))
			continue;
		if (j->known_kinds[kind_of(a, loss, i)] == j->serial &&
		    audit_baseline_lacks_device(j->baseline, json_string_value(name)))
			continue;
		json_array_append(names, name);
	}
	return names;
}

/* ---- describing ---------------------------------------------------------------------- */

static const char *sentence(struct audit *a, const struct loss *loss, const json_t *names)
{
	const struct audit_failure *f = loss->failure;
	const size_t n = json_array_size(names);
	const char *when = f->step ? audit_format(a, "during the %s", f->name) : audit_when(a, f);

	if (loss->dial)
		return audit_format(a, "Calls to %s fail for %s %s (%s).", loss->dial->number,
				    audit_count(a, n, "device"), when, audit_some_names(a, names));
	return audit_format(a, "%s %s no service %s (%s).", audit_count(a, n, "device"),
			    n == 1 ? "has" : "have", when, audit_some_names(a, names));
}

/* A trial quotes its first loss, and its first new one. */
static void record(struct audit_judge *j, struct loss *loss, struct audit_trial *trial)
{
	struct audit *a = j->audit;
	const struct audit_failure *f = loss->failure;
	json_t *names = json_array(), *fresh;

	loss->name = sim_json_text(f->scope == AUDIT_HEALTHY ? nullptr : f->name);
	fresh = j->baseline ? new_devices(j, loss) : nullptr;
	AUDIT_EACH_INDEX (i, &loss->devices)
		json_array_append(names, a->devices[i].name);
	if (!trial->loss)
		trial->loss = sentence(a, loss, names);
	if (!trial->new_loss && json_array_size(fresh))
		trial->new_loss = sentence(a, loss, fresh);
	json_array_append_new(j->losses,
			      json_pack("{s:o, s:s?, s:o, s:o*}", "failure", loss->name, "number",
					loss->dial ? loss->dial->number : nullptr, "devices", names,
					"new", fresh));
}

static json_t *cell_of(struct audit_judge *j, const struct loss *loss)
{
	struct audit *a = j->audit;
	const json_t *last = json_array_get(j->losses, json_array_size(j->losses) - 1);
	const char *who = audit_count(a, loss->devices.n, "phone");
	json_t *sites = json_array();

	AUDIT_EACH_INDEX (i, &loss->devices)
		audit_add_name(sites, a->devices[i].pool->place->site->name);
	return audit_json_scratch(
		a, json_pack("{s:s, s:s, s:o, s:o, s:o, s:I, s:[], s:n}", "result", "lost", "word",
			     who, "title",
			     json_sprintf("%s cannot call %s", who, loss->dial->number), "text",
			     sim_json_text(sentence(a, loss, json_object_get(last, "devices"))),
			     "sites", sites, "phones", (json_int_t)loss->devices.n, "findings",
			     "test"));
}

/* ---- one state ----------------------------------------------------------------------- */

static const char *guess_about_service(struct audit *a, const struct audit_failure *f)
{
	const char *guess = nullptr;

	if (audit_is_local(f))
		return nullptr;
	for (size_t i = 0; !guess && i < a->pools_n; i++)
		if (a->pools[i].devices_n)
			guess = audit_guess_about_pool(a, f, &a->pools[i]);
	for (size_t i = 0; !guess && i < a->devices_n; i++)
		if (a->devices[i].is->kind != SIM_PHONE)
			guess = audit_guess_about_app(a, f, a->devices[i].owner);
	return guess;
}

static bool moves_something(const struct audit *a, const struct audit_failure *f)
{
	const struct audit_state *healthy = audit_healthy(a);

	AUDIT_EACH_INDEX (i, audit_affected(a, f))
		if (audit_at(a, f->state, i) != healthy->at[i])
			return true;
	if (audit_is_local(f))
		return false;
	for (size_t i = 0; i < a->apps_n; i++)
		if (a->apps[i].devices_n &&
		    f->state->apps[i].ctimanager != healthy->apps[i].ctimanager)
			return true;
	for (size_t i = 0; i < a->topology->gateways_n; i++)
		if (audit_gateway_node(a, f, i) != audit_gateway_node(a, a->failures, i) &&
		    !is_idle_way(a, &a->ways[i]))
			return true;
	return false;
}

static bool has_effect(const struct audit_judge *j, const struct audit_failure *f)
{
	if (f->scope == AUDIT_HEALTHY || f->step)
		return true;
	if (f->state->changes_n || json_array_size(f->inbound))
		return true;
	if (f->wan && f->wan->phones.n) /* they can no longer call other sites */
		return true;
	if (f->app)
		return false;
	return j->in_finding[f - j->audit->failures] || moves_something(j->audit, f);
}

struct audit_trial audit_judge_state(struct audit_judge *j, const struct audit_failure *f,
				     json_t **emergency)
{
	struct audit *a = j->audit;
	const char *guess = guess_about_service(a, f);
	struct loss service = lost_service(j, f);
	struct audit_trial trial = {
		.name = f->name,
		.service_lost = service.devices.n > 0,
		.doubt = guess ? guess : j->healthy_doubt,
		.has_effect = guess || has_effect(j, f),
	};

	*emergency = nullptr;
	if (trial.service_lost)
		record(j, &service, &trial);
	for (size_t i = 0; i < a->plan->dials_n; i++) {
		const struct audit_dial *d = &a->plan->dials[i];
		struct loss calls;

		if (!d->emergency || audit_is_side_number(a, d))
			continue;
		calls = lost_calls(j, f, i, &trial);
		if (!calls.devices.n)
			continue;
		record(j, &calls, &trial);
		if (!trial.emergency_lost)
			*emergency = cell_of(j, &calls);
		trial.emergency_lost = true;
	}
	if (f->scope == AUDIT_HEALTHY)
		j->healthy_doubt = trial.doubt;
	return trial;
}
