#include "sim/verify/explore/plan/plan_private.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/verify/invariants/fresh.h"

/* ---- dice ---------------------------------------------------------------------------- */

unsigned plan_roll(struct prng *dice, unsigned below)
{
	return (unsigned)prng_below(dice, below);
}

bool plan_chance(struct prng *dice, unsigned percent)
{
	return prng_chance(dice, percent, 100);
}

unsigned plan_weighted(struct prng *dice, const unsigned *weights, unsigned n)
{
	unsigned sum = 0, at;

	for (unsigned i = 0; i < n; i++)
		sum += weights[i];
	at = plan_roll(dice, sum);
	for (unsigned i = 0; i < n; i++) {
		if (at < weights[i])
			return i;
		at -= weights[i];
	}
	return 0;
}

void plan_number(const struct plan_drawn *d, struct prng *dice, char *dn, size_t size)
{
	unsigned n = plan_roll(dice, d->phones + d->ports + d->points + 1);

	if (n < d->phones)
		snprintf(dn, size, "%u", 1001 + n);
	else if (n < d->phones + d->ports)
		snprintf(dn, size, "%u", 6001 + n - d->phones);
	else if (n < d->phones + d->ports + d->points)
		snprintf(dn, size, "%u", 5000 + n - d->phones - d->ports);
	else
		snprintf(dn, size, "777");
	if (d->seconds && n < d->phones + d->ports + d->points && plan_chance(dice, 20))
		snprintf(dn, size, "%lu", strtoul(dn, NULL, 10) + 500);
	if (d->patterns && plan_chance(dice, 15))
		snprintf(dn, size, "9%u", 1001 + plan_roll(dice, d->phones));
	if (plan_chance(dice, 4))
		snprintf(dn, size, "88%u0", 1 + plan_roll(dice, d->nodes));
	if (d->hunting && plan_chance(dice, 25))
		plan_pilot(dice, dn, size);
	if (d->logins && plan_chance(dice, 20))
		snprintf(dn, size, "%u", 4001 + plan_roll(dice, 2));
	if (d->gateways && plan_chance(dice, 25))
		snprintf(dn, size, "3000");
	if (d->outside_phones && plan_chance(dice, 40))
		plan_outside_number(d, dice, dn, size);
}

/* ---- applications -------------------------------------------------------------------- */

static void draw_apps(struct plan_drawn *d)
{
	static const unsigned counts[] = { 10, 50, 30, 10 }, sharing[] = { 0, 15, 45, 40 };
	struct plan *p = d->plan;
	struct prng dice, extended;

	prng_key(&dice, p->seed, "explore", "applications");
	prng_key(&extended, p->seed, "explore", "extended providers");
	p->apps_n = plan_weighted(&dice, d->redundant ? sharing : counts, 4);
	if (d->races)
		p->apps_n = 1;
	for (size_t i = 0; i < p->apps_n; i++) {
		struct plan_app *a = &p->apps[i];
		unsigned first = plan_roll(&dice, d->nodes);

		snprintf(a->name, sizeof(a->name), "app%u", (unsigned)(i + 1) % 1000);
		snprintf(a->user, sizeof(a->user), "user%u", 1 + plan_roll(&dice, d->users));
		a->managers_n = 1 + plan_roll(&dice, d->nodes);
		if (d->redundant && a->managers_n == 1 && plan_chance(&dice, 70))
			a->managers_n = 2;
		for (size_t k = 0; k < a->managers_n; k++)
			snprintf(a->managers[k], sizeof(a->managers[k]), "ccm%u",
				 1 + (first + (unsigned)k) % d->nodes);
		a->heartbeat_s = plan_chance(&dice, 60) ? 5 : 30;
		a->extended = plan_chance(&extended, 40);
		plan_security_app(d, i);
	}
}

/* ---- all of it ----------------------------------------------------------------------- */

static int draw(struct plan *plan, uint64_t seed, struct sim_error *err)
{
	static const int speeds[] = { 1, 4, 10, 10, 20 };
	struct plan_drawn d = { .plan = plan };
	struct prng dice;

	memset(plan, 0, offsetof(struct plan, steps));
	plan->seed = seed;
	plan->default_timers = plan_seed_has_default_timers(seed);
	if (plan_seed_model(seed))
		return plan_modeled(&d, err);
	prng_key(&dice, seed, "explore", "speed");
	plan->speed = speeds[plan_roll(&dice, 5)];
	plan_shipped(&d);
	prng_key(&dice, seed, "explore", "focus");
	d.redundant = plan_chance(&dice, d.shipped ? 50 : 70) && !plan_seed_has_outside(seed);
	d.crashes_only = plan_chance(&dice, d.redundant ? 50 : 20);
	d.unchanged = plan_chance(&dice, d.crashes_only ? 60 : 20);
	d.races = plan_chance(&dice, 70) && !d.redundant && !d.shipped &&
		  !plan_seed_has_outside(seed) && !plan->default_timers;
	plan->races = d.races;
	if (d.races)
		plan->speed = 10;
	else if (plan_history_is_due(seed))
		return plan_history(&(struct plan_drawn){ .plan = plan }, err);
	if (plan_cluster(&d, err) < 0)
		return -1;
	draw_apps(&d);
	plan_steps(&d);
	if (plan->default_timers)
		plan_spread(plan);
	plan_leave_quiet(plan);
	return 0;
}

int plan_draw(struct plan *plan, uint64_t seed, struct sim_error *err)
{
	struct prng dice;

	if (draw(plan, seed, err) < 0)
		return -1;
	plan_time_starts(plan);
	prng_key(&dice, seed, "explore", "restart");
	if (plan_chance(&dice, 25) && plan->steps_n < PLAN_STEPS_MAX)
		plan->steps[plan->steps_n++] =
			(struct plan_step){ .verb = sim_verb(SIM_ON_CLUSTER, "predicted"),
					    .args = { "FRESH", FRESH_ITEM } };
	return 0;
}

void plan_free(struct plan *plan)
{
	sim_topology_destroy(&plan->topology);
	free(plan->source);
	plan->source = NULL;
}
