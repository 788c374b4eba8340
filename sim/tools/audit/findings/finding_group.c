/* Findings about CallManagers: groups that lose all their members, and nodes that run out of room. */
#include "sim/tools/audit/findings/check.h"

#include <string.h>

#include "sim/tools/audit/simulate/service.h"
#include "sim/tools/audit/simulate/sites.h"

struct capacity {
	/* By failure and node: the devices that would register there if it had no limit and the fixes so
	 * far were applied. It only sizes the fixes. */
	int64_t (*demand)[AUDIT_NODES];
	int64_t needed[AUDIT_NODES];	 /* the limits that the fixes need */
	uint32_t primaries[AUDIT_NODES]; /* whose first backup the fixes make each node */
	uint32_t *full;			 /* by failure: the nodes that refuse devices */
};

/* The first member that is not down, or 0. */
static unsigned survivor(const struct audit *a, const struct sim_group *g, uint32_t down)
{
	for (size_t i = 0; g && i < g->nodes_n; i++) {
		unsigned node = (unsigned)sim_topology_node(a->topology, g->nodes[i]);

		if (audit_has(audit_callmanagers(a) & ~down, node))
			return node;
	}
	return 0;
}

static uint8_t *survivors(struct audit *a, const struct audit_failure *f)
{
	uint8_t *by_pool = audit_alloc(a, a->pools_n, 1);

	for (size_t i = 0; i < a->pools_n; i++)
		by_pool[i] = (uint8_t)survivor(a, a->pools[i].group,
					       f->callmanagers |
						       audit_cut_off(f, a->pools[i].place->site));
	return by_pool;
}

static void raise_limit(struct audit_finding *finding, struct capacity *c, unsigned node,
			int64_t needed)
{
	c->needed[node] = needed > c->needed[node] ? needed : c->needed[node];
	finding->raise = (struct audit_raise){ c->needed, node };
}

/* ---- overloaded nodes ---------------------------------------------------------------- */

/* Whether the device is lost because its best remaining member is full. */
static bool refused(const struct audit *a, const struct audit_failure *f, size_t device,
		    unsigned node)
{
	const struct audit_device *d = &a->devices[device];

	return node && audit_lost(a, f, device) &&
	       f->state->load[node].registered >= a->limits[node].registered &&
	       (d->is->kind == SIM_PHONE || f->state->apps[d->owner - a->apps].ctimanager);
}

/* Fills in the demand, and returns the nodes that refuse devices. */
static uint32_t count_demand(struct audit *a, const struct audit_failure *f, int64_t *demand)
{
	const uint8_t *best = survivors(a, f);
	uint32_t full = 0;

	for (size_t i = 0; i < a->devices_n; i++) {
		unsigned node = best[a->devices[i].pool - a->pools];

		if (a->devices[i].excluded)
			continue;
		demand[node]++;
		if (f->state->at[i] != node)
			demand[f->state->at[i]]++;
		if (refused(a, f, i, node))
			full |= 1u << node;
	}
	return full;
}

static struct audit_finding *report_overload(struct audit *a, struct capacity *c, unsigned node,
					     size_t first)
{
	const struct audit_failure *worst = &a->failures[first];
	struct audit_finding *finding =
		audit_finding_add(a, worst->scope, first ? "overloaded-backup" : "overloaded-node",
				  audit_node(a, node));
	bool *listed = audit_alloc(a, a->devices_n, sizeof(bool));
	enum audit_scope scope = first ? worst->scope : AUDIT_SINGLE;
	size_t most = 0;
	int64_t needed = 0;

	for (size_t k = first; k < a->failures_n && a->failures[k].scope <= scope; k++) {
		const struct audit_failure *f = &a->failures[k];
		const uint8_t *best;
		size_t n = 0;

		needed = c->demand[k][node] > needed ? c->demand[k][node] : needed;
		if (!audit_has(c->full[k], node))
			continue;
		best = survivors(a, f);
		audit_finding_failure(a, finding, f);
		for (size_t i = 0; i < a->devices_n; i++) {
			if (best[a->devices[i].pool - a->pools] != node || !refused(a, f, i, node))
				continue;
			if (!listed[i])
				json_array_append(finding->devices, a->devices[i].name);
			listed[i] = true;
			n++;
		}
		if (k == first || (first && n > most)) {
			worst = f;
			most = n;
		}
	}
	finding->summary = audit_format(
		a, "%s reaches its limit of %lld registered devices and refuses %zu more %s.",
		audit_node(a, node), (long long)a->limits[node].registered, most,
		audit_when(a, worst));
	finding->advice = audit_format(
		a,
		"Raise the limit to %lld if the server can carry that load. Otherwise move pools "
		"to other groups, or add a member with room.",
		(long long)needed);
	raise_limit(finding, c, node, needed);
	audit_mention_srst(a, finding, worst);
	if (worst->wan)
		audit_mention_places(a, finding, UINT32_MAX);
	else
		audit_scenario_capacity(a, finding, worst);
	return finding;
}

/* A local failure adds to no node's load. */
void *audit_prepare_capacity(struct audit *a)
{
	struct capacity *c = audit_alloc(a, 0, sizeof(*c));

	c->demand = audit_alloc(a, a->failures_n, sizeof(*c->demand));
	c->full = audit_alloc(a, a->failures_n, sizeof(*c->full));
	for (size_t k = 0; k < a->failures_n; k++)
		if (!audit_is_local(&a->failures[k]))
			c->full[k] = count_demand(a, &a->failures[k], c->demand[k]);
	return c;
}

struct audit_outcome audit_check_capacity(struct audit *a, const struct audit_subject *s)
{
	struct capacity *c = s->prepared;

	for (size_t k = 0; k < a->failures_n; k++)
		if (audit_has(c->full[k], (unsigned)s->i))
			return audit_failed(report_overload(a, c, (unsigned)s->i, k));
	return audit_passed();
}

/* ---- groups without a member left ---------------------------------------------------- */

/* finding_site.c reports what a WAN failure does to the isolated site itself. */
static bool concerns(const struct audit_device *d, const struct sim_group *g,
		     const struct audit_failure *f)
{
	return d->pool->group == g && audit_device_site(d) != f->wan;
}

static uint32_t down(const struct audit_failure *f)
{
	return f->wan ? f->wan->nodes : f->callmanagers;
}

static bool takes_down(const struct audit *a, const struct sim_group *g,
		       const struct audit_failure *f)
{
	if (audit_is_local(f) || survivor(a, g, down(f)))
		return false;
	for (size_t i = 0; f->wan && i < a->devices_n; i++)
		if (concerns(&a->devices[i], g, f))
			return true;
	return !f->wan;
}

/* The highest demand on the node in the failures of that scope that take the group down. */
static int64_t peak(const struct audit *a, const struct capacity *c, const struct sim_group *g,
		    enum audit_scope scope, unsigned node)
{
	int64_t most = 0;

	for (size_t k = 0; k < a->failures_n && a->failures[k].scope <= scope; k++)
		if (takes_down(a, g, &a->failures[k]) && c->demand[k][node] > most)
			most = c->demand[k][node];
	return most;
}

/* Whether it is at the main site, and would not be the first backup of too many. */
static bool is_good_backup(const struct audit *a, const struct capacity *c,
			   const struct sim_group *g, unsigned node)
{
	const uint32_t primaries =
		audit_primaries_of(a, node) | c->primaries[node] | audit_members(a, g);

	return audit_has(a->sites->nodes, node) &&
	       (g->nodes_n != 1 || __builtin_popcount(primaries) <= AUDIT_PRIMARIES_MAX);
}

/* The running CallManager with the most room, or 0. One that is in no group, typically the publisher, is
 * chosen only if no other has enough. Among those that have enough, a good backup comes first. */
static unsigned roomiest(const struct audit *a, const struct capacity *c, const struct sim_group *g,
			 enum audit_scope scope, uint32_t avoid)
{
	unsigned best = 0;
	int64_t most = INT64_MIN, needed = 0;
	uint32_t in_use = 0;

	for (const struct audit_pool *p = a->pools; p < a->pools + a->pools_n; p++) {
		in_use |= p->group ? audit_members(a, p->group) : 0;
		needed += p->group == g ? (int64_t)p->devices_n : 0;
	}
	for (unsigned node = 1; node <= a->topology->nodes_n; node++) {
		int64_t room = a->limits[node].registered - peak(a, c, g, scope, node);

		if (audit_has(in_use, node) && room >= needed)
			room += (int64_t)INT32_MAX * (is_good_backup(a, c, g, node) ? 2 : 1);

		if (audit_has(audit_callmanagers(a) & ~avoid, node) && room > most) {
			best = node;
			most = room;
		}
	}
	return best;
}

static void reserve(struct audit *a, struct capacity *c, const struct sim_group *g,
		    enum audit_scope scope, unsigned node, struct audit_finding *finding)
{
	for (size_t k = 0; k < a->failures_n; k++)
		if (takes_down(a, g, &a->failures[k]))
			c->demand[k][node] += (int64_t)json_array_size(finding->devices);
	if (peak(a, c, g, scope, node) > a->limits[node].registered)
		raise_limit(finding, c, node, peak(a, c, g, scope, node));
}

/* A backup must be outside the sites that take the group down. */
static uint32_t unsuitable(const struct audit *a, const struct sim_group *g)
{
	uint32_t nodes = audit_members(a, g) & audit_callmanagers(a);

	for (const struct audit_failure *f = a->failures; f < a->failures + a->failures_n; f++)
		if (f->scope == AUDIT_SITE && nodes && takes_down(a, g, f))
			nodes |= down(f);
	return nodes;
}

static void add_member(struct audit *a, struct capacity *c, struct audit_finding *finding,
		       const struct sim_group *g, enum audit_scope scope)
{
	uint32_t avoid = unsuitable(a, g), inactive = audit_members(a, g) & ~avoid;
	unsigned node =
		inactive ? (unsigned)__builtin_ctz(inactive) : roomiest(a, c, g, scope, avoid);
	const char *name, *members = "";
	unsigned second;

	if (node && !inactive)
		name = audit_node(a, node);
	else
		name = audit_fix_service(a, finding, "callmanager", inactive ? ~inactive : avoid);
	if (!name) {
		finding->advice = "Add a CallManager that does not fail with the others.";
		audit_fix_menu(a, finding, "group", g->name, "members");
		return;
	}
	finding->advice = audit_format(a,
				       inactive			   ? "Activate CallManager on %s."
				       : g->nodes_n < DB_GROUP_MAX ? "Add %s to the group."
								   : "Make %s the last member.",
				       name);
	finding->label = inactive ? NULL
				  : audit_format(a, "Add %s%s to group %s",
						 node || sim_topology_node(a->topology, name)
							 ? ""
							 : "a new server ",
						 name, g->name);
	for (size_t i = 0; i < g->nodes_n && i < DB_GROUP_MAX - 1; i++)
		members = audit_format(a, "%s%s,", members, g->nodes[i]);
	if (!g->nodes_n && node && (second = roomiest(a, c, g, scope, 1u << node)))
		name = audit_format(a, "%s,%s", name, audit_node(a, second));
	if (!inactive)
		AUDIT_FIX(a, finding, "change", "group", g->name, "--nodes",
			  audit_format(a, "%s%s", members, name));
	node = node ? node : (unsigned)sim_topology_node(a->topology, name);
	if (node && g->nodes_n == 1)
		c->primaries[node] |= audit_members(a, g);
	if (node)
		reserve(a, c, g, scope, node, finding);
}

static struct audit_finding *add_finding(struct audit *a, const struct sim_group *g,
					 const struct audit_failure *first, const char *effect)
{
	static const char *const kinds[][2] = {
		[AUDIT_HEALTHY] = { "group-without-callmanager", "has no active CallManager" },
		[AUDIT_SINGLE] = { "group-of-one", "has only one active CallManager" },
		[AUDIT_SITE] = { "group-in-one-site", "has all its CallManagers at one site" },
		[AUDIT_PAIR] = { "group-of-two", "has only two active CallManagers" },
	};
	struct audit_finding *finding =
		audit_finding_add(a, first->scope, kinds[first->scope][0], g->name);

	for (const struct audit_failure *f = first;
	     f < a->failures + a->failures_n && f->scope == first->scope; f++)
		if (takes_down(a, g, f))
			audit_finding_failure(a, finding, f);
	finding->summary =
		audit_format(a, "Group %s %s, which leaves %s without service %s.", g->name,
			     kinds[first->scope][1], effect, audit_when(a, first));
	return finding;
}

static void mention_pilots(struct audit *a, struct audit_finding *finding,
			   const struct audit_failure *f)
{
	const char *first = NULL;
	size_t n = 0;

	for (size_t i = a->numbers_n; i < a->numbers_n + a->pilots_n; i++)
		if (audit_call_lost(audit_number_call(a, f->state, i, false)) &&
		    !audit_call_lost(audit_number_call(a, audit_healthy(a), i, false)) && !n++)
			first = a->numbers[i].dial;
	if (n)
		finding->summary =
			audit_format(a, "%s Calls to hunt pilot %s%s then fail.", finding->summary,
				     first, n > 1 ? audit_format(a, " and %zu more", n - 1) : "");
}

static struct audit_finding *check_devices(struct audit *a, struct capacity *c,
					   const struct sim_group *g, const struct audit_failure *f)
{
	const struct audit_failure servers = { .callmanagers = down(f) & audit_callmanagers(a),
					       .scope = f->scope };
	const struct audit_device *example = NULL;
	struct audit_finding *finding = NULL;
	json_t *devices = json_array();

	for (size_t i = 0; i < a->devices_n; i++)
		if (concerns(&a->devices[i], g, f) &&
		    (audit_lost(a, f, i) || (f->wan && f->state->srst[i]))) {
			example = example ? example : &a->devices[i];
			json_array_append(devices, a->devices[i].name);
		}
	if (example) {
		finding = add_finding(a, g, f, audit_count(a, json_array_size(devices), "device"));
		json_array_extend(finding->devices, devices);
		audit_mention_srst(a, finding, f);
		mention_pilots(a, finding, f);
		if (f->wan)
			audit_mention_places(a, finding, f->wan->nodes);
		add_member(a, c, finding, g, f->scope);
		audit_scenario_device(a, finding, &servers, example);
	}
	json_decref(devices);
	return finding;
}

/* For a group that only hunt lists use. */
static struct audit_finding *check_hunt_lists(struct audit *a, struct capacity *c,
					      const struct sim_group *g,
					      const struct audit_failure *f)
{
	for (size_t i = a->numbers_n; i < a->numbers_n + a->pilots_n; i++) {
		const struct audit_number *n = &a->numbers[i];
		struct audit_finding *finding;

		if (n->group != g || !audit_call_lost(audit_number_call(a, f->state, i, false)))
			continue;
		finding = add_finding(a, g, f,
				      audit_format(a, "hunt list %s and its pilot %s",
						   n->hunt_list->name, n->dial));
		finding->severity = f->scope == AUDIT_PAIR ? AUDIT_NOTE : AUDIT_WARNING;
		add_member(a, c, finding, g, f->scope);
		audit_scenario_call(a, finding, f, n);
		return finding;
	}
	return NULL;
}

struct audit_outcome audit_check_group(struct audit *a, const struct audit_subject *s)
{
	const struct sim_group *g = &a->topology->groups[s->i];
	const struct audit_failure *f = a->failures, *end = a->failures + a->failures_n;
	struct audit_finding *finding = NULL;

	while (f < end && !takes_down(a, g, f))
		f++;
	if (f < end && !(finding = check_devices(a, s->prepared, g, f)) && !f->wan)
		finding = check_hunt_lists(a, s->prepared, g, f);
	return audit_outcome(finding,
			     audit_unchecked(a, "group", g->name) ? AUDIT_PLACEHOLDER : NULL);
}

/* ---- devices ------------------------------------------------------------------------- */

/* By device: a critical finding that has it. */
void *audit_prepare_service(struct audit *a)
{
	struct audit_finding **explained =
		audit_alloc(a, a->devices_n, sizeof(struct audit_finding *));

	for (struct audit_finding *k = a->findings; k; k = k->next)
		for (size_t i = 0; k->severity == AUDIT_CRITICAL && i < json_array_size(k->devices);
		     i++)
			explained[audit_nth_device(a, k, i) - a->devices] = k;
	return (void *)explained;
}

/* Every device that fails the audit must be in a critical finding, even if the cause is not known. */
struct audit_outcome audit_check_service(struct audit *a, const struct audit_subject *s)
{
	const struct audit_device *d = &a->devices[s->i];
	const struct audit_failure *f = a->failures, *end = a->failures + a->failures_n;
	struct audit_finding *finding = ((struct audit_finding **)s->prepared)[s->i];

	while (f < end && f->scope <= AUDIT_SINGLE && !audit_lost(a, f, s->i))
		f++;
	if (f == end || f->scope > AUDIT_SINGLE)
		return audit_outcome(NULL,
				     audit_placeholder(a, d->pool) ? AUDIT_PLACEHOLDER : NULL);
	if (finding)
		return audit_failed(finding);
	finding = audit_last_finding(a);
	if (!finding) {
		finding = audit_finding_add(a, f->scope, "no-service", d->is->name);
		finding->summary = audit_format(
			a, "Devices have no service %s, although their group has room.",
			audit_when(a, f));
		finding->advice =
			"Start the cluster, cause the failure, and run 'rehome why DEVICE'.";
		audit_fix_menu(a, finding, "group", d->pool->group->name, "members");
		audit_finding_about(finding, "devices");
		audit_finding_failure(a, finding, f);
		audit_scenario_device(a, finding, f, d);
	}
	json_array_append(finding->devices, d->name);
	return audit_failed(finding);
}
