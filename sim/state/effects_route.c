/* What a fault does to hunt lists, SIP trunks and H.323 gateways. They register nowhere, so this follows
 * from the nodes that run them. */
#include "sim/state/effects_private.h"

#include <string.h>

#include "callmanager/route/dial_pattern.h"
#include "sim/host/fault/wan.h"
#include "sim/state/collector.h"
#include "sim/topology/trunk_place.h"

struct counting {
	struct effects *all;
	struct tally **lists; /* by the index of the effect */
};

void routes_follow_fault(struct effects *all, struct effect *e, const struct target *t)
{
	if (!t->a || t->b || t->a->app != SDL_APP_CALLMANAGER || t->a->node > SDL_NODES_MAX)
		return;
	if (!t->repairs && (sim_fault_def(t->kind)->properties & FAULT_STOPS))
		all->down |= 1U << t->a->node;
	else if (t->kind == FAULT_START || t->kind == FAULT_THAW)
		all->down &= ~(1U << t->a->node);
	e->down_after = all->down;
}

void routes_trunk_changed(struct effects *all, const struct state_process *p)
{
	struct effect *e = p->details->alarmed && p->details->service == SERVICE_NONE &&
					   state_protocol_of(p->pid) == VIA_SIP &&
					   p->phase != PHASE_ENDED
				   ? effects_fault_of_way(all, p->label, p->at)
				   : NULL;
	struct felt *felt = e ? &effects_device(all, p->label, true)->felt : NULL;

	if (!e || effect_is_felt(felt, e))
		return;
	effect_feel(felt, e);
	tally_add(&e->tallies,
		  (struct tally){ .noun = NOUN_TRUNK, .fate = UNREACHABLE, .count = 1 });
}

static uint8_t first_running(const struct sim_route_place *r, uint32_t down)
{
	for (size_t i = 0; i < r->nodes_n; i++)
		if (!(down >> r->nodes[i] & 1))
			return r->nodes[i];
	return 0;
}

struct lookup {
	const char *name;
	uint32_t down, nodes;
};

static void look_up(void *arg, const struct sim_route_place *r)
{
	struct lookup *l = arg;

	for (size_t i = 0; i < r->nodes_n && !strcmp(r->name, l->name); i++) {
		l->nodes |= 1U << r->nodes[i];
		if (r->model == SIM_MODEL_HUNT_LIST && !(l->down >> r->nodes[i] & 1))
			break;
	}
}

void routes_uses(struct effects *all, const char *name, struct uses *u)
{
	const struct sim_topology *t = sim_host_options(all->host)->topology;
	const struct db_route_list *list = sim_topology_route_list(t, name);
	const struct db_trunk *trunk = sim_topology_trunk(t, name);
	struct lookup l = { name, all->down, 0 };

	if (list || trunk)
		l.nodes = list ? sim_route_list_nodes(t, list) : sim_trunk_nodes(t, trunk);
	else if (*name)
		sim_each_route_place(all->host, true, look_up, &l);
	for (uint8_t node = 1; node <= SDL_NODES_MAX; node++)
		if (l.nodes >> node & 1)
			uses_add(u, state_program_at(all->state, node, SDL_APP_CALLMANAGER));
}

static void on_match(void *found, void *what, unsigned looseness)
{
	(void)what;
	(void)looseness;
	*(bool *)found = true;
}

static bool counts(void *found, void *what)
{
	(void)found;
	return what;
}

static int add_number(void *trie, const struct db_number *n)
{
	cm_trie_add(trie, n->dn, trie);
	return 0;
}

static int add_pattern(void *trie, const struct db_pattern *p)
{
	cm_trie_add(trie, p->pattern, trie);
	return 0;
}

bool routes_has_number(const struct effects *all, const char *digits)
{
	struct db *db = sim_host_options(all->host)->db;
	struct cm_trie trie = { 0 };
	struct db_error unread;
	bool found = !db || db_each_number(db, add_number, &trie, &unread) ||
		     db_each_pattern(db, add_pattern, &trie, &unread);

	if (cm_trie_find(&trie, digits, &(struct cm_trie_walk){ on_match, counts, &found }))
		found = true;
	cm_trie_free(&trie);
	return found;
}

/* Whether the effect unplugs the gateway, or is a WAN failure that separates it from all of its nodes. */
static bool is_cut_off(const struct effects *all, const struct effect *e,
		       const struct sim_route_place *r)
{
	const unsigned site =
		sim_site_of_pool(sim_host_options(all->host)->topology, r->pool, NULL);
	bool cut = false;

	for (const struct target *t = e->targets; t; t = t->next) {
		if (t->kind == FAULT_UNPLUG && t->name && !strcmp(t->name, r->name))
			return true;
		cut |= !t->repairs && t->site && t->site == site;
	}
	for (size_t i = 0; i < r->nodes_n; i++)
		cut &= sim_wan_site_of(all->host, r->nodes[i]) != site;
	return cut;
}

static void count_route(void *arg, const struct sim_route_place *r)
{
	const struct counting *c = arg;
	const enum noun noun = r->model == SIM_MODEL_HUNT_LIST ? NOUN_HUNT_LIST
			       : r->model == SIM_MODEL_H323    ? NOUN_GATEWAY
							       : NOUN_TRUNK;
	uint32_t nodes = 0;

	for (size_t i = 0; i < r->nodes_n; i++)
		nodes |= 1U << r->nodes[i];
	for (size_t i = 0; i < c->all->n; i++) {
		const struct effect *e = c->all->list[i];
		const uint8_t from = first_running(r, e->down_before),
			      to = first_running(r, e->down_after);
		struct tally is = { .noun = noun, .count = 1 };

		if (noun == NOUN_GATEWAY && is_cut_off(c->all, e, r))
			is.fate = UNREACHABLE;
		else if (!from != !to)
			is.fate = to ? STARTED : STOPPED;
		else if (noun == NOUN_HUNT_LIST && from != to)
			is = (struct tally){ noun, TAKEN_OVER, to, .count = 1 };
		else if (noun != NOUN_HUNT_LIST && (nodes & e->down_after & ~e->down_before))
			is.fate = LOST_NODE;
		else
			continue;
		tally_add(&c->lists[i], is);
	}
}

void routes_count(struct effects *all, struct tally **lists)
{
	const struct sim_topology *t = sim_host_options(all->host)->topology;
	struct counting c = { all, lists };

	if (all->n)
		sim_each_route_place(all->host, true, count_route, &c);
	for (size_t i = 0; i < t->sip_trunks_n; i++) {
		struct sim_route_place trunk = { .nodes_n = 0 };

		for (uint8_t node = 1; node <= SDL_NODES_MAX; node++)
			if (sim_trunk_nodes(t, &t->sip_trunks[i]) >> node & 1 &&
			    state_program_at(all->state, node, SDL_APP_CALLMANAGER))
				trunk.nodes[trunk.nodes_n++] = node;
		count_route(&c, &trunk);
	}
}
