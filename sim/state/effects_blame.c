/*
 * Which of several faults is the cause. Effect lines, stories and films all get their answer here.
 *
 * A break is a fault that stops a program or interrupts a connection. A loud one closes connections;
 * a silent one shows only when a timer expires. So the cause of a loss is the first break on the hop
 * that is nearest to whoever notices it, because no news passes that hop. The exception is a loud
 * break whose close still gets through, as when a frozen program is killed.
 */
#include "sim/state/effects_private.h"

#include "common/msg/address.h"
#include "sim/topology/site.h"
#include "sim/topology/trunk_place.h"

#define LOUD	 (FAULT_KILLS | FAULT_SHUTS_DOWN | FAULT_DISCONNECTS)
#define NEVER	 INT64_MAX
#define HOPS_MAX 4
#define CLOSE_NS INT64_C(500000000) /* a close arrives within this time */

/* What a view depends on, from its owner outward. The first program of a hop is its near end. */
struct path {
	struct uses hops[HOPS_MAX];
	unsigned n;
};

struct finding {
	struct effect *effect;
	bool loud, ended; /* of that break */
	bool hides;	  /* no news from beyond the hop arrives */
};

static size_t first_recent(const struct effects *all)
{
	return all->n > RECENT_MAX ? all->n - RECENT_MAX : 0;
}

/* Whether the effect only keeps the near end from sending, so that a close still arrives.
 * Phones do not notice that close. */
static bool is_outward(const struct effects *all, const struct effect *e, const struct uses *hop)
{
	const struct state_program *near = hop->programs[0];

	for (const struct target *t = e->targets; t; t = t->next)
		if (effect_target_is_used(all, t, hop) &&
		    (t->kind != FAULT_CUT || !t->b || t->a != near))
			return false;
	return near && near->app != SDL_APP_PHONES;
}

/* Whether the silent break has caught the close of the loud one on its way. */
static bool has_lost_close(const struct effects *all, const struct effect *loud,
			   const struct effect *silent)
{
	return silent->at_ns < loud->at_ns + CLOSE_NS &&
	       all->state->now_ns > silent->at_ns + CLOSE_NS;
}

/* The hop has been in use since since_ns. Loud breaks that are over count from past_ns on. */
static struct finding find_break(const struct effects *all, const struct uses *hop,
				 int64_t since_ns, int64_t past_ns)
{
	struct finding found = { 0 };
	bool blocked = false; /* a close cannot pass */

	for (size_t i = first_recent(all); i < all->n; i++) {
		struct effect *e = all->list[i];
		bool blocks = false;

		for (const struct target *t = e->targets; t; t = t->next) {
			const unsigned is = t->repairs ? 0 : sim_fault_def(t->kind)->properties;
			const bool loud = (is & LOUD) && !(is & FAULT_DIVIDES);
			const bool outward = t->kind == FAULT_CUT && is_outward(all, e, hop);
			const bool stops = !t->ended_ns && !outward && !(is & FAULT_SUSPENDS);

			if (!(is & FAULT_BREAKS) ||
			    (t->ended_ns && (!loud || e->at_ns < past_ns)) ||
			    !effect_target_is_used(all, t, hop))
				continue;
			if (!found.effect || (found.ended && !t->ended_ns) ||
			    (loud && !found.loud && !blocked && e->at_ns >= since_ns) ||
			    (found.loud && !loud && stops && past_ns != NEVER &&
			     has_lost_close(all, found.effect, e)))
				found = (struct finding){ e, loud, t->ended_ns != 0, found.hides };
			found.hides |= !outward;
			blocks |= stops;
		}
		blocked |= blocks;
	}
	return found;
}

struct effect *blame_break(const struct effects *all, const struct uses *u)
{
	return find_break(all, u, 0, NEVER).effect;
}

bool blame_is_superseded(const struct effects *all, const struct effect *e, const struct uses *u,
			 int64_t since_ns)
{
	for (unsigned i = 0; i < u->programs_n; i++) {
		const struct sim_program *is = u->programs[i]->is;

		/* The program's peers can notice its end before the host does. */
		if (is && is->died_ns > e->at_ns && is->died_ns > since_ns &&
		    is->died_ns < all->state->now_ns + CLOSE_NS)
			return true;
	}
	return false;
}

struct effect *blame_newest(const struct effects *all, const struct uses *u, int64_t since_ns,
			    bool repairs)
{
	struct effect *unlikely = NULL;

	for (size_t i = all->n; i-- > first_recent(all);) {
		struct effect *e = all->list[i];

		if (!effect_concerns(all, e, u, repairs, !repairs && e->at_ns < since_ns) ||
		    blame_is_superseded(all, e, u, since_ns) ||
		    (sim_fault_def(e->targets->kind)->properties & FAULT_HIDES_CHANGES))
			continue;
		if (!(sim_fault_def(e->targets->kind)->properties & FAULT_SKEWS))
			return e;
		unlikely = unlikely ? unlikely : e;
	}
	return unlikely;
}

struct effect *blame_overload(const struct effects *all, const struct state_program *p)
{
	for (size_t i = all->n; i-- > first_recent(all);)
		for (const struct target *t = all->list[i]->targets; t; t = t->next)
			if (t->kind == FAULT_OVERLOAD && t->a == p && !t->ended_ns)
				return all->list[i];
	return blame_newest(all, &(struct uses){ .programs = { p }, .programs_n = 1 }, 0, false);
}

struct effect *blame_link(const struct effects *all, const struct state_program *near,
			  const struct state_program *far, int64_t since_ns)
{
	const struct uses u = { .programs = { near, far }, .programs_n = 2 };
	struct effect *e = find_break(all, &u, since_ns, since_ns).effect;

	return e ? e : blame_newest(all, &u, since_ns, false);
}

struct effect *blame_nodes(const struct effects *all, const struct uses *u, uint64_t nodes,
			   bool each)
{
	struct effect *last = NULL;

	for (; nodes; nodes &= nodes - 1) {
		struct uses one = *u;
		struct effect *e;

		uses_add(&one, state_program_at(all->state, (uint8_t)__builtin_ctzll(nodes),
						SDL_APP_CALLMANAGER));
		e = find_break(all, &one, each ? NEVER : 0, NEVER).effect;
		if (!e && each)
			return NULL;
		last = e && (!last || e->index > last->index) ? e : last;
	}
	return last;
}

/* ---- views ---- */

static void add_hop(struct path *path, const struct state_program *to)
{
	struct uses *hop = &path->hops[path->n];

	if (!to)
		return;
	if (path->n)
		uses_add(hop, hop[-1].programs[hop[-1].programs_n - 1]);
	uses_add(hop, to);
	path->n++;
}

static struct path path_of(struct effects *all, const struct view *v, uint8_t node)
{
	const bool own =
		v->role == ROLE_PHONE || v->role == ROLE_GATEWAY || v->role == ROLE_RESOURCE;
	struct path path = { .n = 0 };

	if (v->role != ROLE_STATION && v->role != ROLE_HANDLER)
		add_hop(&path, v->program);
	add_hop(&path, view_ctimanager(all, v, node));
	if (view_noun(v) == NOUN_PROVIDER)
		return path;
	add_hop(&path, state_program_at(all->state, node, SDL_APP_CALLMANAGER));
	if (!own && v->device->noun == NOUN_PHONE)
		add_hop(&path, state_program_at(all->state, SIM_NODE_PHONES, SDL_APP_PHONES));
	for (unsigned i = own || !path.n ? 0 : path.n - 1; i < path.n; i++)
		path.hops[i].devices[path.hops[i].devices_n++] = v->device->name;
	return path;
}

struct effect *blame_view(struct effects *all, const struct view *v, uint8_t node, bool past)
{
	const struct path path = path_of(all, v, node);
	const int64_t since_ns = v->is.since_ns;
	const int64_t past_ns = since_ns > all->configured_ns ? since_ns : all->configured_ns;
	struct effect *e = NULL;
	struct uses u = { 0 };

	for (unsigned i = 0; i < path.n; i++) {
		const struct finding found =
			find_break(all, &path.hops[i], since_ns, past ? past_ns : NEVER);

		if (found.hides)
			return found.effect;
		e = found.effect ? found.effect : e;
	}
	if (e || !past)
		return e;
	view_uses(all, v, node, &u);
	e = blame_newest(all, &u, since_ns, false);
	if (e && e->at_ns >= all->configured_ns)
		return e;
	/* A node that learns of a change late moves its devices late. */
	for (size_t i = all->n;
	     i-- > first_recent(all) && all->list[i]->at_ns >= all->configured_ns;)
		if (effect_lasts(all->list[i], FAULT_HIDES_CHANGES) &&
		    effect_concerns(all, all->list[i], &u, false, true))
			return all->list[i];
	return NULL;
}

struct effect *blame_move(struct effects *all, const struct view *v)
{
	struct effect *e = blame_view(all, v, v->is.was_at, false);
	struct uses node = { 0 }, way = { 0 };

	uses_add(&node, state_program_at(all->state, v->is.was_at, SDL_APP_CALLMANAGER));
	view_uses(all, v, v->is.was_at, &way);
	/* A phone fails over after any loss. Others return to their node if they can. */
	if (v->device->noun == NOUN_PHONE || view_noun(v) == NOUN_PROVIDER ||
	    effect_concerns(all, v->blamed, &node, false, false) ||
	    effect_concerns(all, v->blamed, &way, false, true))
		return v->blamed;
	if (!e || e->index < v->blamed->index)
		e = find_break(all, &node, v->is.since_ns, v->is.since_ns).effect;
	return e ? e : v->blamed;
}

struct effect *blame_isolation(struct effects *all, const struct view *v)
{
	const struct sim_topology *t = sim_host_options(all->host)->topology;
	const struct db_gateway *gateway =
		v->role == ROLE_GATEWAY ? sim_topology_gateway(t, v->device->name) : NULL;
	const struct sim_device like = { .pool = gateway ? gateway->pool : NULL };
	const struct sim_device *d = gateway ? &like : sim_topology_device(t, v->device->name);
	const struct sim_group *group = d && v->role != ROLE_OBSERVER && v->role != ROLE_CONTROLLER
						? sim_topology_group_of(t, d)
						: NULL;
	struct uses u = { 0 };
	uint64_t nodes = 0;

	for (size_t i = 0; group && i < group->nodes_n; i++)
		nodes |= UINT64_C(1) << sim_server_number(t, group->nodes[i]);
	view_uses(all, v, 0, &u);
	return blame_nodes(all, &u, nodes, true);
}

/* ---- for a film ---- */

static uint32_t number_of(const struct effect *e)
{
	return e ? e->number : 0;
}

/* The film also shows what no view has noticed, such as the registrations that a node lists. */
uint32_t effects_cause_of_device(struct effects *all, const char *name, uint8_t lost,
				 uint8_t gained)
{
	const struct device *d = all->n ? effects_device(all, name, true) : NULL;
	struct uses u = { .programs_n = 0 };
	const struct effect *e = NULL;

	if (!d || d->changed_ns == all->state->now_ns)
		return d ? number_of(d->cause) : 0;
	for (const struct view *v = d->views; v && !e; v = v->next) {
		if (!v->is.was_at || (v->is.closed && !v->blamed))
			continue;
		e = gained ? service_repair(all, v, gained) : NULL;
		e = e ? e : v->blamed;
		e = e || !lost ? e : blame_view(all, v, lost, false);
	}
	if (e || (d->views && d->views->is.was_at))
		return number_of(e);
	/* Trunks and H.323 gateways register nowhere. */
	uses_add(&u, state_program_at(all->state, gained, SDL_APP_CALLMANAGER));
	u.devices[u.devices_n++] = name;
	u.outside = true;
	e = lost ? effects_fault_of_way(all, name, lost) : blame_newest(all, &u, 0, true);
	return e && (lost || e->at_ns >= all->configured_ns) ? e->number : 0;
}

static uint32_t newest_of(const struct effects *all, const struct uses *u)
{
	const struct effect *fault = blame_newest(all, u, 0, false),
			    *repair = blame_newest(all, u, 0, true);

	return number_of(repair && (!fault || repair->index > fault->index) ? repair : fault);
}

uint32_t effects_cause_of_program(const struct effects *all, const struct state_program *p)
{
	if (p->code_yellow && p->state == SIM_READY)
		return number_of(blame_overload(all, p));
	return newest_of(all, &(struct uses){ .programs = { p }, .programs_n = 1 });
}

uint32_t effects_cause_of_link(const struct effects *all, const struct state_program *from,
			       const struct state_program *to, bool up, int64_t since_ns)
{
	if (!up)
		return number_of(blame_link(all, from, to, since_ns));
	return newest_of(all, &(struct uses){ .programs = { from, to }, .programs_n = 2 });
}
