/* Sequences of faults for a given cluster and an application of the user's (`rehome drill --random`). */
#include "sim/verify/explore/plan/plan_private.h"

#include <stdlib.h>
#include <string.h>

#define DRAWS_MAX 200

static void cut_application(struct plan_steps *s)
{
	plan_impair(s, s->servers_n + 1, 2 * plan_roll(&s->dice, s->d->nodes) + 1, NULL);
}

static bool is_callmanager(const struct plan_steps *s, const char *name)
{
	for (unsigned i = 0; i < s->servers_n; i += 2)
		if (!strcmp(s->programs[i].name, name))
			return true;
	return false;
}

/* Only servers fail, and only links that exist. A service that is not activated has no name. */
static bool is_possible(const struct plan_steps *s, const struct plan_step *step)
{
	const char *a = step->args[0], *b = step->args[1];
	const bool application = !strcmp(a, s->programs[s->servers_n + 1].name);

	if (sim_fault_def(sim_verb_fault(step->verb))->target == FAULT_ON_PAIR)
		return *a && *b && (application || is_callmanager(s, a) || is_callmanager(s, b));
	return *a && !application && strcmp(a, s->programs[s->servers_n].name) != 0;
}

/* The server of that kind (0: CallManager, 1: CTIManager) on the preferred node, then the next one. */
static void find_servers(const struct plan_steps *s, unsigned kind, unsigned preferred,
			 const char *servers[2])
{
	unsigned n = 0;

	servers[0] = "";
	for (unsigned i = 0; i < s->d->nodes && n < 2; i++) {
		const char *name = s->programs[2 * ((preferred + i) % s->d->nodes) + kind].name;

		if (*name)
			servers[n++] = name;
	}
	if (n < 2)
		servers[1] = servers[0];
}

/* A drill neither powers nodes off nor deactivates services. */
static bool is_drilled(enum sim_fault_kind kind)
{
	const enum sim_fault_target target = sim_fault_def(kind)->target;

	return target == FAULT_ON_PROGRAM || target == FAULT_ON_PAIR;
}

/* Two faults of a cell, and their repairs. The second hits the same server again, or its standby. */
static void add_pair(struct plan_steps *s, uint64_t turn, const unsigned active[2])
{
	const unsigned kind = turn % 2;
	struct plan_targets t = { .client = s->programs[s->servers_n + 1].name };
	const char *ctimanagers[2];
	struct plan_cell cell;
	bool standby, overlap;

	turn /= 2;
	while (cell = plan_cell_at(kind ? PAIR_PROVIDER : PAIR_DEVICE, turn),
	       !is_drilled(cell.first) || !is_drilled(cell.second))
		turn = plan_roll(&s->dice, 10000);
	find_servers(s, kind, active[kind], t.servers);
	find_servers(s, 1, active[1], ctimanagers);
	t.client = kind ? t.client : ctimanagers[0];
	/* A provider does not fall back, so its second failover is from the standby. */
	standby = plan_chance(&s->dice, kind ? 75 : 40) && t.servers[1] != t.servers[0];
	plan_pair_step(s, cell.first, &t, 0, false);
	overlap = standby && plan_chance(&s->dice, 50);
	if (!overlap)
		plan_pair_step(s, cell.first, &t, 0, true);
	plan_pair_step(s, cell.second, &t, standby, false);
	if (overlap)
		plan_pair_step(s, cell.first, &t, 0, true);
	plan_pair_step(s, cell.second, &t, standby, true);
}

void plan_draw_outages(struct plan *plan, uint64_t seed, const struct sim_node *const *nodes,
		       size_t n, const unsigned active[2], const char *application,
		       size_t steps_max)
{
	static plan_act *const acts[] = { plan_fault_kill,    plan_fault_term, plan_fault_freeze,
					  plan_fault_restart, plan_fault_cut,  plan_fault_drop,
					  plan_fault_slow,    cut_application, plan_fault_recover };
	static const unsigned weights[] = { 7, 2, 4, 4, 2, 2, 1, 2, 12 };
	struct plan_drawn d = { .plan = plan, .nodes = (unsigned)n };
	struct plan_steps *s = checked_calloc(1, sizeof(*s));
	size_t wanted;

	s->d = &d;
	plan->steps_n = 0;
	prng_key(&s->dice, seed, "drill", "steps");
	for (size_t i = 0; i < 2 * n; i++)
		if (i % 2 ? nodes[i / 2]->ctimanager : nodes[i / 2]->callmanager)
			snprintf(s->programs[i].name, sizeof(s->programs[i].name), "%s:%s",
				 nodes[i / 2]->name, i % 2 ? "ctimanager" : "callmanager");
	s->servers_n = 2 * d.nodes;
	s->programs_n = s->servers_n + 2;
	snprintf(s->programs[s->servers_n].name, sizeof(s->programs->name), "phones");
	snprintf(s->programs[s->servers_n + 1].name, sizeof(s->programs->name), "%s", application);
	wanted = steps_max / 2 + plan_roll(&s->dice, (unsigned)steps_max / 2 + 1);
	for (int draw = 0; draw < DRAWS_MAX && plan->steps_n < wanted; draw++) {
		size_t kept = plan->steps_n;

		if (draw == 0)
			add_pair(s, seed, active);
		else
			acts[plan_weighted(&s->dice, weights,
					   sizeof(weights) / sizeof(weights[0]))](s);
		for (size_t i = kept; i < plan->steps_n; i++)
			if (is_possible(s, &plan->steps[i]) && kept < steps_max)
				plan->steps[kept++] = plan->steps[i];
		plan->steps_n = kept;
	}
	free(s);
}
