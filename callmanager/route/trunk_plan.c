#include "callmanager/route/trunk_plan.h"

#include <stdio.h>
#include <string.h>

#include "callmanager/route/facts.h"
#include "common/base/checked.h"
#include "common/base/same_text.h"
#include "common/base/srst.h"
#include "common/sip/message.h"

#define LOCAL_KEY_SIZE 512

struct entry {
	const char *name;	  /* points into config */
	ProtobufCMessage *config; /* own copy */
	struct cm_trunk *trunk;	  /* of a trunk */
	uint64_t route;		  /* of a trunk: the last route that has it */
	uint32_t sender;	  /* of a trunk: the node that had the last turn */
};

struct tables {
	struct roster trunks, groups, lists;
	struct roster locals; /* by local_key */
};

struct cm_trunk_plan {
	uint8_t node;
	struct tables now, next;
	struct roster turns; /* a CcRouteStep by group; it may arrive before the group is loaded */
	struct roster calls;
	uint64_t routes;
	CcRoute route;
	struct steps {
		CcRouteStep row[CM_ROUTE_STEPS_MAX];
		CcRouteStep *list[CM_ROUTE_STEPS_MAX];
	} * steps; /* allocated for the first route */
};

static struct roster_key key_of(const void *row)
{
	const struct entry *entry = row;

	return (struct roster_key){ entry->name, strlen(entry->name) };
}

static const struct roster_kind by_name = { sizeof(struct entry), key_of };

static struct entry *find(const struct roster *table, const char *name)
{
	return roster_find(&by_name, table, name, strlen(name));
}

static void clear_table(struct roster *table)
{
	const struct entry *entry;

	for (uint32_t at = 0; (entry = roster_next(&by_name, table, &at));) {
		free(entry->config);
		free(entry->trunk);
	}
	roster_free(table);
}

static void clear(struct tables *t)
{
	clear_table(&t->trunks);
	clear_table(&t->groups);
	clear_table(&t->lists);
	clear_table(&t->locals);
}

struct cm_trunk_plan *cm_trunk_plan_new(uint8_t node)
{
	struct cm_trunk_plan *plan = checked_calloc(1, sizeof(*plan));

	plan->node = node;
	return plan;
}

void cm_trunk_plan_destroy(struct cm_trunk_plan **plan)
{
	clear(&(*plan)->now);
	clear_table(&(*plan)->turns);
	roster_free(&(*plan)->calls);
	free((*plan)->steps);
	free(*plan);
	*plan = NULL;
}

struct roster *cm_trunk_plan_calls(struct cm_trunk_plan *plan)
{
	return &plan->calls;
}

/* ---- loading -------------------------------------------------------------------------------- */

static void list_nodes(struct cm_trunk *trunk, uint8_t here)
{
	const TrunkConfig *config = trunk->config;
	const size_t n = config->all_nodes ? SDL_NODES_MAX : config->n_node;

	trunk->runs_here = config->all_nodes;
	for (size_t i = 0; i < config->n_node; i++)
		trunk->runs_here = trunk->runs_here || config->node[i] == here;
	if (trunk->runs_here)
		trunk->node[trunk->nodes_n++] = here;
	for (size_t i = 0; i < n && trunk->nodes_n < SDL_NODES_MAX; i++) {
		const uint32_t node = config->all_nodes ? (uint32_t)i + 1 : config->node[i];

		if (node != here && node >= 1 && node <= SDL_NODES_MAX)
			trunk->node[trunk->nodes_n++] = node;
	}
}

static void load_trunk(struct cm_trunk_plan *plan, const struct sdl_process *self,
		       const TrunkConfig *config)
{
	struct cm_trunk *trunk = checked_calloc(1, sizeof(*trunk));

	trunk->config = msg_clone(config);
	list_nodes(trunk, plan->node);
	for (size_t i = 0; i < config->n_destination && i < CM_TRUNK_DESTINATIONS_MAX; i++) {
		struct sdl_address *to = &trunk->destination[trunk->destinations_n++];

		if (config->destination[i]->has_cluster_host)
			*to = sdl_loopback_address(
				self, (uint8_t)config->destination[i]->cluster_host, 0);
		else /* the address of a host name stays 0 */
			sip_ipv4_parse(config->destination[i]->address, &to->ip);
		to->port = (uint16_t)config->destination[i]->port;
		sdl_destination_note(self, to->ip);
	}
	roster_add(&by_name, &plan->next.trunks,
		   &(struct entry){ .name = trunk->config->name,
				    .config = &trunk->config->base,
				    .trunk = trunk });
}

/* The name must point into the copy, which the table then owns. */
static void add(struct roster *table, const char *name, ProtobufCMessage *copy)
{
	if (find(table, name))
		free(copy);
	else
		roster_add(&by_name, table, &(struct entry){ .name = name, .config = copy });
}

static char *local_key(char key[LOCAL_KEY_SIZE], const char *pool, const char *name)
{
	snprintf(key, LOCAL_KEY_SIZE, "%s\n%s", pool, name);
	return key;
}

void cm_trunk_plan_load(struct cm_trunk_plan *plan, const struct sdl_process *self,
			const DbNumbersRes *page)
{
	struct tables *t = &plan->next;

	for (size_t i = 0; i < page->n_trunk; i++)
		if (!find(&t->trunks, page->trunk[i]->name))
			load_trunk(plan, self, page->trunk[i]);
	for (size_t i = 0; i < page->n_route_group; i++) {
		RouteGroupConfig *copy = msg_clone(page->route_group[i]);

		add(&t->groups, copy->name, &copy->base);
	}
	for (size_t i = 0; i < page->n_route_list; i++) {
		RouteListConfig *copy = msg_clone(page->route_list[i]);

		add(&t->lists, copy->name, &copy->base);
	}
	for (size_t i = 0; i < page->n_local_route_group; i++) {
		LocalRouteGroupConfig config = *page->local_route_group[i], *copy;
		char key[LOCAL_KEY_SIZE];

		config.name = local_key(key, config.pool, config.name);
		copy = msg_clone(&config);
		add(&t->locals, copy->name, &copy->base);
	}
}

/* Calls that are already queued read the trunk before its SIPD does. */
static void carry_over(struct cm_trunk *trunk, const struct cm_trunk *before)
{
	trunk->sipd = before->sipd;
	if (trunk->config->mgcp)
		trunk->mgcpd = before->mgcpd;
	trunk->ran_here = before->runs_here && before->config->mgcp == trunk->config->mgcp;
	trunk->resetting = before->resetting;
	for (size_t i = 0; i < trunk->destinations_n; i++)
		for (size_t k = 0; k < before->destinations_n; k++)
			if (sdl_address_equal(trunk->destination[i], before->destination[k]))
				trunk->down |= (before->down >> k & 1) << i;
}

void cm_trunk_plan_load_end(struct cm_trunk_plan *plan)
{
	struct entry *entry;

	for (uint32_t at = 0; (entry = roster_next(&by_name, &plan->next.trunks, &at));) {
		const struct entry *before = find(&plan->now.trunks, entry->name);

		entry->sender = before ? before->sender : 0;
		if (before && entry->trunk->runs_here)
			carry_over(entry->trunk, before->trunk);
	}
	clear(&plan->now);
	plan->now = plan->next;
	memset(&plan->next, 0, sizeof(plan->next));
}

/* ---- trunks --------------------------------------------------------------------------------- */

struct cm_trunk *cm_trunk_plan_find(const struct cm_trunk_plan *plan, const char *name)
{
	const struct entry *entry = find(&plan->now.trunks, name);

	return entry ? entry->trunk : NULL;
}

struct cm_trunk *cm_trunk_plan_next(const struct cm_trunk_plan *plan, uint32_t *at)
{
	const struct entry *entry = roster_next(&by_name, &plan->now.trunks, at);

	return entry ? entry->trunk : NULL;
}

bool cm_trunk_available(const struct sdl_process *self, const struct cm_trunk *trunk)
{
	if (!trunk->config->gateway)
		return cm_trunk_started(trunk) && trunk->down != (1u << trunk->destinations_n) - 1;
	if (trunk->config->mgcp && !srst_is_router(sdl_self(self).node))
		return !sdl_pid_none(trunk->mgcpd);
	return trunk->runs_here && sdl_link_up(self, CM_PHONE_INIT.node, SDL_APP_PHONES);
}

struct cm_trunk *cm_trunk_plan_by_source(const struct cm_trunk_plan *plan,
					 struct sdl_address source, uint32_t via_port)
{
	struct cm_trunk *trunk, *by_address = NULL, *by_via = NULL;
	bool shared = false;

	for (uint32_t at = 0; (trunk = cm_trunk_plan_next(plan, &at));)
		for (size_t i = 0; i < trunk->destinations_n; i++) {
			if (trunk->destination[i].ip != source.ip)
				continue;
			if (trunk->destination[i].port == source.port)
				return trunk;
			if (trunk->destination[i].port == via_port)
				by_via = trunk;
			shared = shared || (by_address && by_address != trunk);
			by_address = trunk;
		}
	return shared ? by_via : by_address;
}

/* ---- routes --------------------------------------------------------------------------------- */

/* One route as it is put together. */
struct routing {
	struct cm_trunk_plan *plan;
	const struct sdl_process *self;
	const DaReq *req;
	struct cm_notes *notes;
	uint32_t caller; /* the node that counts as the caller's */
};

static bool is_reachable(const struct routing *r, uint32_t node)
{
	return node <= SDL_NODES_MAX && sdl_link_up(r->self, (uint8_t)node, SDL_APP_CALLMANAGER);
}

/* If the node that counts as the caller does not run a SIP trunk, the trunk's nodes take turns (RTE-03). */
static uint32_t choose_sender(const struct routing *r, struct entry *entry)
{
	uint64_t nodes = 0;

	for (size_t i = 0; i < entry->trunk->nodes_n; i++)
		nodes |= cm_node_bit(entry->trunk->node[i]);
	if (nodes & cm_node_bit(r->caller))
		return r->caller;
	for (uint32_t i = 0; i < SDL_NODES_MAX; i++) {
		const uint32_t node = (entry->sender + i) % SDL_NODES_MAX + 1;

		if (!(nodes & cm_node_bit(node)) || !is_reachable(r, node))
			continue;
		if (!r->req->trial)
			entry->sender = node;
		return node;
	}
	return r->caller;
}

/* A trunk that is in several groups of a list is tried once. */
static void add_step(const struct routing *r, const char *name, char *circular_group)
{
	struct cm_trunk_plan *plan = r->plan;
	struct entry *entry = find(&plan->now.trunks, name);
	CcRouteStep *step;

	if (!entry || entry->route == plan->routes || plan->route.n_step == CM_ROUTE_STEPS_MAX)
		return;
	entry->route = plan->routes;
	step = &plan->steps->row[plan->route.n_step];
	cc_route_step__init(step);
	step->trunk = entry->trunk->config->name;
	step->node = entry->trunk->node;
	step->n_node = entry->trunk->nodes_n;
	step->group = circular_group;
	step->first = entry->trunk->config->gateway ? plan->node : choose_sender(r, entry);
	step->has_first = step->first != plan->node;
	plan->steps->list[plan->route.n_step++] = step;
}

static const CcRouteStep *last_turn(const struct cm_trunk_plan *plan, const char *group)
{
	const struct entry *entry = find(&plan->turns, group);

	return entry ? (const CcRouteStep *)entry->config : NULL;
}

static size_t circular_start(const struct cm_trunk_plan *plan, const RouteGroupConfig *group)
{
	const CcRouteStep *last = last_turn(plan, group->name);

	for (size_t i = 0; last && i < group->n_trunk; i++)
		if (same_text(group->trunk[i], last->trunk))
			return i + 1;
	return 0;
}

/* A local route group has no members of its own, so a pool that does not set it skips it. */
static void add_group(const struct routing *r, char *name)
{
	char key[LOCAL_KEY_SIZE];
	const struct entry *local =
		r->req->pool ? find(&r->plan->now.locals, local_key(key, r->req->pool, name))
			     : NULL;
	const struct entry *entry =
		find(&r->plan->now.groups,
		     local ? ((const LocalRouteGroupConfig *)local->config)->route_group : name);
	const RouteGroupConfig *group = entry ? (const RouteGroupConfig *)entry->config : NULL;
	const size_t start = group && group->circular ? circular_start(r->plan, group) : 0;

	if (!group || !group->n_trunk)
		cm_notes_add(r->notes, CM_NOTE_OF(NO_TRUNKS, .group = group ? group->name : name,
						  .device = local ? NULL : r->req->pool));
	for (size_t i = 0; group && i < group->n_trunk; i++)
		if (group->circular)
			add_step(r, group->trunk[(start + i) % group->n_trunk], group->name);
		else
			add_step(r, group->trunk[i], NULL);
}

/* Unless a list runs on all nodes, it runs on the first node of its group that can be reached. */
static void add_list(struct routing *r, const RouteListConfig *list)
{
	bool runs = list->all_nodes;
	uint64_t nodes = 0;

	for (size_t i = 0; i < list->n_node && !runs; i++) {
		runs = is_reachable(r, list->node[i]);
		r->caller = list->node[i];
		nodes |= cm_node_bit(list->node[i]);
	}
	if (!list->enabled)
		cm_notes_add(r->notes, CM_NOTE_OF(ROUTE_LIST_DISABLED, .group = list->name));
	else if (!runs)
		cm_notes_add(r->notes,
			     CM_NOTE_OF(ROUTE_LIST_DOWN, .group = list->name, .nodes = nodes));
	else
		for (size_t i = 0; i < list->n_route_group; i++)
			add_group(r, list->route_group[i]);
}

CcRoute *cm_trunk_plan_route(struct cm_trunk_plan *plan, const struct sdl_process *self,
			     const PatternConfig *pattern, const DaReq *req, struct cm_notes *notes)
{
	struct routing r = { plan, self, req, notes, plan->node };
	const struct entry *list =
		pattern->route_list ? find(&plan->now.lists, pattern->route_list) : NULL;

	if (!plan->steps)
		plan->steps = checked_calloc(1, sizeof(*plan->steps));
	plan->routes++;
	cc_route__init(&plan->route);
	plan->route.step = plan->steps->list;
	plan->route.route_list = pattern->route_list;
	if (pattern->trunk)
		add_step(&r, pattern->trunk, NULL);
	else if (list)
		add_list(&r, (const RouteListConfig *)list->config);
	return &plan->route;
}

/* ---- turns of circular groups ---------------------------------------------------------------- */

/* Two nodes can use the same clock value. The names then decide, so that all copies agree. */
static bool is_later(const CcRouteStep *a, const CcRouteStep *b)
{
	return a->clock != b->clock ? a->clock > b->clock : strcmp(a->trunk, b->trunk) > 0;
}

const CcRouteStep *cm_trunk_plan_used(struct cm_trunk_plan *plan, const CcRouteStep *step)
{
	const CcRouteStep *last = last_turn(plan, step->group);
	CcRouteStep turn = CC_ROUTE_STEP__INIT, *copy;

	turn.group = step->group;
	turn.trunk = step->trunk;
	turn.has_clock = true;
	turn.clock = step->has_clock ? step->clock : last ? last->clock + 1 : 1;
	if (last && !is_later(&turn, last))
		return last;
	copy = msg_clone(&turn);
	if (last)
		roster_remove(&by_name, &plan->turns, find(&plan->turns, turn.group));
	free((void *)last);
	roster_add(&by_name, &plan->turns,
		   &(struct entry){ .name = copy->group, .config = &copy->base });
	return copy;
}

const CcRouteStep *cm_trunk_plan_next_turn(const struct cm_trunk_plan *plan, uint32_t *at)
{
	const struct entry *entry = roster_next(&by_name, &plan->turns, at);

	return entry ? (const CcRouteStep *)entry->config : NULL;
}

static void trunk_facts(const struct cm_trunk *t, uint8_t node, struct sdl_facts *f)
{
	const TrunkConfig *c = t->config;

	SDL_FACT(f, SETTING, NULL, CM_FACT_SIPD, c->name, node, (unsigned)t->destinations_n, c->udp,
		 c->ping);
	for (unsigned i = 0; i < t->destinations_n; i++)
		SDL_FACT(f, LOADED, NULL, CM_FACT_DESTINATION, i, c->name, t->destination[i].ip,
			 t->destination[i].port);
}

void cm_trunk_plan_facts(const struct cm_trunk_plan *plan, struct sdl_facts *f)
{
	const struct tables *t = &plan->now;
	const struct roster *tables[] = { &t->trunks, &t->groups, &t->lists, &t->locals };
	const struct entry *entry;

	for (unsigned i = 0; i < sizeof(tables) / sizeof(tables[0]); i++)
		for (uint32_t at = 0; (entry = roster_next(&by_name, tables[i], &at));)
			SDL_FACT(f, LOADED, entry->config, "%s in route table %u", entry->name, i);
	for (uint32_t at = 0; (entry = roster_next(&by_name, &t->trunks, &at));)
		trunk_facts(entry->trunk, plan->node, f);
	for (uint32_t at = 0; (entry = roster_next(&by_name, &plan->turns, &at));)
		SDL_FACT(f, SHARED, entry->config, "turn of route group %s", entry->name);
}
