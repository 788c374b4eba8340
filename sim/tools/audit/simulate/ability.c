#include "sim/tools/audit/simulate/ability.h"

#include <string.h>

#include "sim/base/json_text.h"
#include "sim/tools/audit/output/view.h"
#include "sim/tools/audit/simulate/gateway.h"
#include "sim/tools/audit/simulate/guess.h"
#include "sim/tools/audit/simulate/sites.h"

#define COLUMNS_MAX    15 /* each costs a call from every caller */
#define GOOD_COLLEAGUE 6  /* the rank of one that can be dialed, and does not forward */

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

/* Phones with the same result can reach each other. 0 means that the phone has no service. */
static int island(const struct audit *a, const struct audit_failure *f, size_t phone)
{
	return audit_at(a, f->state, phone) ? 2 + (a->devices[phone].phone_site == f->wan)
					    : audit_in_srst(a, f->state, phone);
}

/* The phone that is most likely to answer. One in SRST can call only those of its own site. */
static const char *colleague(const struct audit *a, const struct audit_failure *f,
			     const struct audit_caller *c)
{
	const char *best = NULL;
	size_t self = c->phones.of[0];
	int highest = -1;

	AUDIT_EACH_INDEX (i, &c->phones)
		self = island(a, f, i) > island(a, f, self) ? i : self;
	for (int far = 0; far <= !!audit_at(a, f->state, self) && highest < GOOD_COLLEAGUE; far++)
		AUDIT_EACH_INDEX (i, far ? &a->all_devices : &c->site->phones) {
			const struct audit_device *d = &a->devices[i];
			int rank;

			if (!d->first.dn || island(a, f, i) != island(a, f, self) ||
			    !strcmp(d->first.dn, a->devices[self].first.dn))
				continue;
			rank = 4 * audit_reaches(a, c->css, d->first.partition) +
			       2 * !d->forwarded + (d->pool == a->devices[self].pool);
			best = rank > highest ? d->first.dn : best;
			highest = rank > highest ? rank : highest;
			if (highest >= GOOD_COLLEAGUE + !far)
				break;
		}
	return best;
}

const char *audit_sample(const struct audit *a, const struct audit_failure *f,
			 const struct audit_caller *c, const struct audit_ability *ability)
{
	return ability->samples ? ability->samples[c - a->plan->callers] : colleague(a, f, c);
}

static void add_ability(struct audit *a, enum audit_ability_kind kind, const char *key,
			const json_t *numbers, const struct audit_app *app)
{
	struct audit_plan *plan = a->plan;
	const char **samples =
		kind == AUDIT_INSIDE ? NULL : audit_alloc(a, plan->callers_n, sizeof(char *));
	const char *what = kind == AUDIT_EMERGENCY
				   ? audit_text(sim_best_number(numbers, NULL), "number")
				   : key;

	for (size_t i = 0; samples && i < plan->callers_n; i++)
		samples[i] = best_number(a, &plan->callers[i], numbers);
	plan->abilities[plan->abilities_n++] = (struct audit_ability){ kind, key, app, samples };
	what = app ? key : audit_format(a, "Call %s", what);
	sim_json_append(plan->table, "abilities",
			json_pack("{s:o, s:s, s:o}", "key", sim_json_text(key), "kind",
				  app ? "application" : key, "label", sim_json_text(what)));
}

void audit_list_abilities(struct audit *a)
{
	static const char *const keys[] = { "inside", "out", "emergency" };
	json_t *all = audit_json_scratch(a, sim_abilities(a->db));
	struct audit_plan *plan = a->plan;

	plan->abilities = audit_alloc(a, COLUMNS_MAX, sizeof(*plan->abilities));
	plan->table = audit_json_scratch(
		a, json_pack("{s:[], s:[], s:[], s:[]}", "absent", "omitted", "failures", "rows"));
	for (enum audit_ability_kind kind = 0; kind < AUDIT_APP; kind++)
		if (json_object_get(all, keys[kind]))
			add_ability(a, kind, keys[kind], json_object_get(all, keys[kind]), NULL);
		else
			sim_json_append(plan->table, "absent", json_string(keys[kind]));
	for (struct audit_app *app = a->apps; app < a->apps + a->apps_n; app++) {
		json_t *own = audit_json_scratch(a, json_object());

		if (app->user)
			sim_abilities_add(own, a->db, "numbers", app->user);
		if (json_object_size(own) && plan->abilities_n == COLUMNS_MAX)
			sim_json_append(plan->table, "omitted", sim_json_text(app->name));
		else if (json_object_size(own))
			add_ability(a, AUDIT_APP, app->name, json_object_get(own, "numbers"), app);
		app->death = audit_alloc(a, 1, sizeof(*app->death));
		*app->death = (struct audit_failure){
			.name = audit_format(a, "application %s", app->name),
			.kind = "application",
			.scope = AUDIT_SITE,
			.app = app,
		};
	}
}

static const struct audit_call *call_in(const struct audit *a, const struct audit_state *s,
					const struct audit_attempt *t)
{
	static const struct audit_call dropped = { true, .unchecked = "it is not dialed" };
	const struct audit_plan *plan = a->plan;
	const size_t caller = (size_t)(t->caller - plan->callers);

	if (t->ability->kind != AUDIT_EMERGENCY)
		return audit_call_in(a, s,
				     audit_first_ability(a) + caller * plan->abilities_n +
					     (size_t)(t->ability - plan->abilities));
	for (size_t i = 0; i < plan->dials_n; i++)
		if (!strcmp(plan->dials[i].number, t->ability->samples[caller]) &&
		    plan->needs[caller * plan->dials_n + i] == AUDIT_NEEDED)
			return audit_dial_call(a, s, t->caller, i);
	return &dropped;
}

static enum audit_fate try_in_srst(struct audit *a, struct audit_attempt *t)
{
	const struct audit_failure *f = t->failure;
	struct audit_srst_call call = { AUDIT_FAILS, .text = "cannot reach the cluster from SRST" };
	struct audit_dial dial = { .emergency = t->ability->kind == AUDIT_EMERGENCY };

	if (!t->ability->app && (dial.number = audit_sample(a, f, t->caller, t->ability)))
		call = audit_srst_dial(a, f, t->caller, &dial, t->healthy,
				       audit_keys(&a->devices[t->phone]));
	t->text = call.text ? call.text : "depends on the SRST router's unknown dial plan";
	if (call.reach != AUDIT_WORKS)
		return call.reach == AUDIT_FAILS ? AUDIT_SRST_FAILS : AUDIT_UNTRIED;
	if (t->ability->kind == AUDIT_INSIDE)
		return AUDIT_LOCAL;
	return f->wan ? AUDIT_ABLE : AUDIT_ONLY_SRST;
}

static enum audit_fate arrival_at_application(const struct audit *a, const struct audit_attempt *t)
{
	const struct audit_app *app = t->ability->app;
	const bool runs =
		t->failure->app != app && t->failure->state->apps[app - a->apps].ctimanager;

	for (size_t k = 0; runs && k < t->call->ringing_n && k < AUDIT_RINGING_MAX; k++)
		for (struct audit_device **d = app->devices; d < app->devices + app->devices_n; d++)
			if (*d == &a->devices[t->call->ringing[k]] && !(*d)->phone_site)
				return AUDIT_ABLE;
	return AUDIT_FORWARDED;
}

/* A site that always uses the way out of another loses nothing by that, but its emergency calls are
 * shown as reduced on the healthy cluster. */
static enum audit_fate arrival(const struct audit *a, const struct audit_attempt *t)
{
	const struct audit_site *site = t->caller->site;
	const struct audit_way *way = t->call->way, *usual = t->healthy->way;
	const bool alone = t->failure->wan == site && site->callers.n < a->plan->callers_n;

	if (t->ability->kind == AUDIT_INSIDE && t->call->ringing_n &&
	    a->devices[*t->call->ringing].first.dn)
		return alone ? AUDIT_LOCAL : AUDIT_ABLE;
	if (t->ability->kind == AUDIT_INSIDE || (!way && !t->call->ringing_n))
		return AUDIT_UNTRIED;
	if (!way || way->location == site)
		return AUDIT_ABLE;
	if (t->failure->scope == AUDIT_HEALTHY)
		return t->ability->kind == AUDIT_OUT ? AUDIT_ABLE : AUDIT_VIA;
	return usual && usual->location == way->location ? AUDIT_ABLE : AUDIT_VIA;
}

/* What the result of the attempt depends on, or NULL. */
static const char *guess_behind(struct audit *a, const struct audit_attempt *t)
{
	const struct audit_failure *f = t->failure;
	const struct audit_app *app = t->ability->app;
	const char *guess;

	if (t->fate == AUDIT_CALL_FAILS && audit_app_loss_is_guessed(a, f, app))
		return audit_guess_about_app(a, f, app);
	if (t->fate >= AUDIT_UNTRIED)
		return nullptr;
	if (!app && t->call->ringing_n && !a->devices[*t->call->ringing].phone_site)
		app = a->devices[*t->call->ringing].owner;
	guess = audit_guess_about_pool(a, f, a->devices[t->phone].pool);
	return guess ? guess : audit_guess_about_app(a, f, app);
}

void audit_try(struct audit *a, struct audit_attempt *t)
{
	const struct audit_state *s = t->failure->state;
	const char *guess;

	t->call = call_in(a, s, t);
	t->healthy = call_in(a, audit_healthy(a), t);
	t->text = t->call->captured && audit_keys(&a->devices[t->phone])
			  ? "matches a shorter pattern before its last digit"
			  : NULL;
	if (!audit_at(a, s, t->phone))
		t->fate = audit_in_srst(a, s, t->phone) ? try_in_srst(a, t) : AUDIT_UNREGISTERED;
	else if (t->call->unchecked || (t->text && !audit_call_lost(t->call)))
		t->fate = AUDIT_UNTRIED;
	else if (!t->call->made || t->call->diverted || audit_call_lost(t->call))
		t->fate = AUDIT_CALL_FAILS;
	else
		t->fate = t->ability->app ? arrival_at_application(a, t) : arrival(a, t);
	guess = guess_behind(a, t);
	if (guess) {
		t->fate = AUDIT_GUESSED;
		t->text = guess;
	}
}
