#include "sim/tools/audit/simulate/ability.h"

#include <string.h>

#include "sim/base/json_text.h"
#include "sim/tools/audit/output/view.h"
#include "sim/tools/audit/simulate/gateway.h"
#include "sim/tools/audit/simulate/sites.h"

#define APPLICATIONS_MAX 12 /* each column costs a call from every caller */
#define IDEAL_COLLEAGUE	 15

/* ---- whom to call -------------------------------------------------------------------- */

static const char *best_number(const struct audit *a, const struct audit_caller *c,
			       const json_t *numbers)
{
	json_t *partitions = json_object(), *caller = json_pack("{s:o}", "partitions", partitions);
	const json_t *best;

	for (size_t i = 0; i < 2; i++)
		AUDIT_EACH_OF (name, audit_partitions_of(a, c->css[i]))
			json_object_set(partitions, json_string_value(name), json_true());
	best = sim_best_number(numbers, caller);
	json_decref(caller);
	return sim_json_string(best, "number");
}

static bool has_service(const struct audit *a, const struct audit_state *s, size_t phone)
{
	return audit_at(a, s, phone) || audit_in_srst(a, s, phone);
}

/* The phone that is most likely to answer. One in SRST can call only those on its own router. */
static const char *colleague(const struct audit *a, const struct audit_state *s,
			     const struct audit_caller *c)
{
	const struct audit_indexes *const lists[] = { &c->site->phones, &a->all_devices };
	const struct audit_device *best = NULL;
	size_t self = c->phones.of[0];
	int highest = -1;

	AUDIT_EACH_INDEX (i, &c->phones)
		self = has_service(a, s, self) ? self : i;
	for (size_t far = 0; far < (audit_at(a, s, self) ? 2 : 1); far++)
		AUDIT_EACH_INDEX (i, lists[far]) {
			const struct audit_device *d = &a->devices[i];
			int rank;

			if (!d->first.dn || !has_service(a, s, i) ||
			    !audit_at(a, s, i) != !audit_at(a, s, self) ||
			    !strcmp(d->first.dn, a->devices[self].first.dn))
				continue;
			rank = 8 * audit_reaches(a, c->css, d->first.partition) +
			       4 * !d->forwarded + 2 * !far + (d->pool == a->devices[self].pool);
			best = rank > highest ? d : best;
			highest = rank > highest ? rank : highest;
			if (highest >= IDEAL_COLLEAGUE - 3 * (int)far)
				return best->first.dn;
		}
	return best ? best->first.dn : NULL;
}

/* An application is called at a device that it has open, preferably a route point. */
const char *audit_sample(const struct audit *a, const struct audit_state *s,
			 const struct audit_caller *c, const struct audit_ability *ability)
{
	json_t *number;

	if (!ability->app)
		return ability->samples ? ability->samples[c - a->plan->callers]
					: colleague(a, s, c);
	for (size_t i = 0; (number = json_array_get(ability->numbers, i)); i++) {
		const struct audit_device *d = audit_device(a, audit_text(number, "device"));
		const bool open = d && s->at[d - a->devices];

		json_integer_set(json_object_get(number, "rank"),
				 audit_number(number, "rank") % 4 + 4 * open);
	}
	return best_number(a, c, ability->numbers);
}

/* ---- the columns --------------------------------------------------------------------- */

static void add_ability(struct audit *a, struct audit_ability ability)
{
	struct audit_plan *plan = a->plan;

	if (!ability.numbers)
		return;
	if (ability.kind == AUDIT_OUT || ability.kind == AUDIT_EMERGENCY)
		ability.samples = (const char **)audit_alloc(a, plan->callers_n, sizeof(char *));
	for (size_t i = 0; ability.samples && i < plan->callers_n; i++)
		ability.samples[i] = best_number(a, &plan->callers[i], ability.numbers);
	plan->abilities = audit_grow(a, plan->abilities, plan->abilities_n, sizeof(ability));
	plan->abilities[plan->abilities_n++] = ability;
}

void audit_list_abilities(struct audit *a)
{
	static const char *const keys[] = { "inside", "out", "emergency" };
	json_t *all = audit_json_scratch(a, sim_abilities(a->db));
	size_t columns = 0;

	for (enum audit_ability_kind kind = 0; kind < AUDIT_APPLICATION; kind++)
		add_ability(a,
			    (struct audit_ability){ kind, keys[kind],
						    .numbers = json_object_get(all, keys[kind]) });
	for (struct audit_app *app = a->apps; app < a->apps + a->apps_n && app->user; app++) {
		json_t *own = audit_json_scratch(a, json_object());

		sim_abilities_add(own, a->db, "numbers", app->user);
		if (json_object_size(own) && ++columns > APPLICATIONS_MAX)
			continue;
		add_ability(a,
			    (struct audit_ability){ AUDIT_APPLICATION, app->name,
						    json_object_get(own, "numbers"), .app = app });
		app->death = audit_alloc(a, 1, sizeof(*app->death));
		*app->death = (struct audit_failure){
			.name = audit_format(a, "application %s", app->name),
			.kind = "application",
			.scope = AUDIT_SITE,
			.app = app,
		};
	}
}

/* ---- the result of an attempt -------------------------------------------------------- */

static const struct audit_call *call_in(const struct audit *a, const struct audit_state *s,
					const struct audit_caller *c,
					const struct audit_ability *ability)
{
	static const struct audit_call dropped = {
		.made = true, .unchecked = "the dial plan has too many emergency numbers"
	};
	const struct audit_plan *plan = a->plan;

	if (ability->kind != AUDIT_EMERGENCY)
		return audit_call_in(a, s,
				     audit_first_ability(a) +
					     (size_t)(c - plan->callers) * plan->abilities_n +
					     (size_t)(ability - plan->abilities));
	for (size_t i = 0; i < plan->dials_n; i++)
		if (!strcmp(plan->dials[i].number, audit_sample(a, s, c, ability)))
			return audit_dial_call(a, s, c, i);
	return &dropped;
}

static void try_in_srst(struct audit *a, const struct audit_failure *f,
			const struct audit_caller *c, const struct audit_ability *ability,
			bool keys, struct audit_attempt *t)
{
	const struct audit_dial dial = {
		.number = ability->app ? NULL : audit_sample(a, f->state, c, ability),
		.emergency = ability->kind == AUDIT_EMERGENCY,
	};
	struct audit_srst_call call = { AUDIT_FAILS, .text = "cannot leave the site in SRST" };

	if (dial.number)
		call = audit_srst_dial(a, f, c, &dial, call_in(a, audit_healthy(a), c, ability),
				       false);
	t->text = call.reach == AUDIT_IN_SRST
			  ? audit_format(a, "is not checked in SRST, like all such calls: %s",
					 audit_srst_doubt(a, c->site))
			  : call.text;
	t->misled = call.truncated;
	if (call.reach != AUDIT_WORKS)
		t->fate = call.reach == AUDIT_FAILS ? AUDIT_SRST_FAILS : AUDIT_UNTRIED;
	else if (ability->kind == AUDIT_INSIDE)
		t->fate = AUDIT_LOCAL;
	else if (keys && audit_srst_captured(a, f, c->site, dial.number))
		t->fate = AUDIT_ON_HOOK;
	else
		t->fate = f->wan ? AUDIT_ABLE : AUDIT_ONLY_SRST;
}

static bool rings_application(const struct audit *a, const struct audit_failure *f,
			      const struct audit_app *app, const struct audit_call *call)
{
	if (f->app == app || !f->state->apps[app - a->apps].ctimanager)
		return false;
	for (size_t k = 0; k < call->ringing_n && k < AUDIT_RINGING_MAX; k++)
		for (size_t i = 0; i < app->devices_n; i++)
			if (app->devices[i] == &a->devices[call->ringing[k]])
				return !app->devices[i]->phone_site;
	return false;
}

/* For a call that has arrived somewhere. A site that always uses the way out of another does not lose
 * anything by that, but its emergency calls are shown as reduced on the healthy cluster. */
static enum audit_fate arrival(const struct audit *a, const struct audit_failure *f,
			       const struct audit_caller *c, const struct audit_ability *ability,
			       const struct audit_call *call)
{
	const struct audit_call *before = call_in(a, audit_healthy(a), c, ability);
	const struct audit_device *d = call->ringing_n ? &a->devices[call->ringing[0]] : NULL;

	if (ability->app && !rings_application(a, f, ability->app, call))
		return AUDIT_FORWARDED;
	if (ability->app)
		return call->ringing[0] == before->ringing[0] ? AUDIT_ABLE : AUDIT_OTHER_NUMBER;
	if (ability->kind == AUDIT_INSIDE && (!d || !d->first.dn))
		return AUDIT_UNTRIED;
	if (ability->kind == AUDIT_INSIDE)
		return f->wan == c->site && c->site->callers.n < a->plan->callers_n ? AUDIT_LOCAL
										    : AUDIT_ABLE;
	if (!call->way)
		return d ? AUDIT_ABLE : AUDIT_CALL_FAILS;
	if (f->scope == AUDIT_HEALTHY ? ability->kind == AUDIT_OUT
				      : before->way && before->way->location == call->way->location)
		return AUDIT_ABLE;
	return call->way->location == c->site ? AUDIT_ABLE : AUDIT_VIA;
}

struct audit_attempt audit_attempt(struct audit *a, const struct audit_failure *f,
				   const struct audit_caller *c,
				   const struct audit_ability *ability, size_t phone)
{
	const struct audit_call *call = call_in(a, f->state, c, ability);
	struct audit_attempt t = { AUDIT_CALL_FAILS, .call = call };

	if (!has_service(a, f->state, phone))
		t.fate = AUDIT_UNREGISTERED;
	else if (!audit_at(a, f->state, phone))
		try_in_srst(a, f, c, ability, audit_keys(&a->devices[phone]), &t);
	else if (call->unchecked)
		t.fate = AUDIT_UNTRIED;
	else if (call->diverted)
		t.misled = call->digits;
	else if (call->made && !audit_call_lost(call))
		t.fate = arrival(a, f, c, ability, call);
	return t;
}
