/* The outages of devices and providers, and the faults to which they are charged. */
#include "sim/state/effects_private.h"

#include <string.h>
#include <sys/param.h>
#include <utlist.h>

#include "common/base/checked.h"
#include "common/msg/address.h"
#include "sim/host/host_private.h"

#define BLAME_MAX 64 /* faults that are searched */

static struct view *view_of(const struct device *d, enum state_role role,
			    const struct state_program *program)
{
	struct view *found = NULL;

	for (struct view *v = d ? d->views : NULL; v; v = v->next)
		if (v->role == role && (!program || v->program == program) &&
		    (!found || v->is.at || (!found->is.at && v->is.left_ns > found->is.left_ns)))
			found = v;
	return found;
}

static bool is_provider(const struct view *v)
{
	return v->role == ROLE_PROVIDER || v->role == ROLE_HANDLER;
}

const struct state_program *view_ctimanager(struct effects *all, const struct view *v, uint8_t node)
{
	const struct view *provider =
		v->role == ROLE_OBSERVER
			? view_of(effects_device(all, v->program->name, false), ROLE_PROVIDER, NULL)
			: NULL;

	if (!provider && !is_provider(v))
		return NULL;
	return state_program_at(all->state, provider ? provider->is.was_at : node,
				SDL_APP_CTIMANAGER);
}

void view_uses(struct effects *all, const struct view *v, uint8_t node, struct uses *u)
{
	if (!is_provider(v))
		uses_add(u, state_program_at(all->state, node, SDL_APP_CALLMANAGER));
	if (v->device->noun == NOUN_PHONE)
		uses_add(u, state_program_at(all->state, SIM_NODE_PHONES, SDL_APP_PHONES));
	uses_add(u, view_ctimanager(all, v, node));
	view_own(v, u);
}

void view_own(const struct view *v, struct uses *u)
{
	if (v->role != ROLE_STATION && v->role != ROLE_HANDLER)
		uses_add(u, v->program);
	if (!is_provider(v) && u->devices_n < sizeof(u->devices) / sizeof(u->devices[0]) &&
	    (!u->devices_n || u->devices[u->devices_n - 1] != v->device->name))
		u->devices[u->devices_n++] = v->device->name;
}

enum noun view_noun(const struct view *v)
{
	if (is_provider(v))
		return NOUN_PROVIDER;
	if (v->role == ROLE_PHONE || v->role == ROLE_STATION)
		return NOUN_PHONE;
	if (v->device->noun == NOUN_PHONE)
		return NOUN_NONE;
	/* The first application that opened the device speaks for it. */
	for (const struct view *other = v->device->views; other; other = other->next)
		if (other->role == ROLE_OBSERVER && !other->is.closed)
			return other == v ? v->device->noun : NOUN_NONE;
	return v->role == ROLE_OBSERVER ? NOUN_NONE : v->device->noun;
}

#define SIMULTANEOUS_NS INT64_C(1000000000)

/* Tallies are in the order of their nouns, and then of time. Those that began within a second are
 * sorted, so that the text does not depend on the order of simultaneous signals. */
static bool precedes(const struct tally *old, const struct tally *added)
{
	if (old->noun != added->noun)
		return old->noun < added->noun;
	if (added->began_ns - old->began_ns >= SIMULTANEOUS_NS)
		return true;
	if (old->fate != added->fate)
		return old->fate < added->fate;
	return old->node < added->node;
}

struct tally *tally_add(struct tally **list, struct tally like)
{
	struct tally **t = list;

	if (like.noun == NOUN_NONE)
		return NULL;
	for (struct tally *same = *list; same; same = same->next) {
		if (same->noun != like.noun || same->fate != like.fate || same->node != like.node)
			continue;
		same->count += like.count;
		same->longest_ns = MAX(same->longest_ns, like.longest_ns);
		return same;
	}
	while (*t && precedes(*t, &like))
		t = &(*t)->next;
	like.next = *t;
	*t = memcpy(checked_malloc(sizeof(like)), &like, sizeof(like));
	return *t;
}

/* A device that has the same fate twice is still one device. */
static void count_once(struct view *v, struct effect *e, struct tally like)
{
	struct tally *t = tally_add(&e->tallies, like);

	if (!t)
		return;
	for (size_t i = 0; i < v->counted_n; i++)
		if (v->counted[i] == t)
			return;
	v->counted = checked_realloc(v->counted, ++v->counted_n * sizeof(struct tally *));
	v->counted[v->counted_n - 1] = t;
	t->count++;
}

/* ---- blame ---- */

struct effect *service_repair(struct effects *all, const struct view *v, uint8_t node)
{
	const size_t first = v->blamed ? v->blamed->index : 0;
	struct uses u = { 0 }, old = { 0 };

	view_uses(all, v, node, &u);
	view_uses(all, v, v->is.was_at, &old);
	for (size_t i = all->n; i-- > first && i + BLAME_MAX > all->n;) {
		struct effect *e = all->list[i];

		if (!v->blamed && (e->at_ns < all->configured_ns ||
				   blame_is_superseded(all, e, &old, v->is.since_ns) ||
				   (node == v->is.was_at && e->at_ns < v->is.left_ns)))
			break;
		if ((e->ends_break || (v->blamed && !v->blamed->breaks)) &&
		    effect_concerns(all, e, &u, true, false))
			return e;
	}
	return NULL;
}

static void feel(struct effects *all, struct view *v, const struct effect *e)
{
	if (v->role == ROLE_OBSERVER)
		effect_harm(effects_device(all, v->program->name, true), e);
	/* A phone works without the applications that watch it. */
	if (v->role != ROLE_OBSERVER || v->device->noun != NOUN_PHONE)
		effect_harm(v->device, e);
}

static void end_outage(struct view *v)
{
	if (v->blamed)
		v->blamed->open--;
	v->blamed = NULL;
	v->preserved = false;
}

static void charge(struct effects *all, struct view *v, struct effect *e)
{
	if (v->blamed)
		v->blamed->open--;
	v->blamed = e;
	if (e)
		e->open++;
	feel(all, v, e);
}

/* A later break would have caused the outage too, and leaves the device nowhere to go. */
static void hand_over(struct effects *all, struct view *v)
{
	struct effect *e = v->blamed && !v->is.closed ? blame_isolation(all, v) : NULL;
	struct uses u = { 0 };

	/* After a restart, the outage remains that of the first stop. */
	if (!e || e->index <= v->blamed->index ||
	    (!effect_lasts(v->blamed, 0) && effect_lasts(e, FAULT_STOPS)))
		return;
	view_uses(all, v, v->is.was_at, &u);
	if (!effect_concerns(all, e, &u, false, true))
		return;
	if (v->is.left_ns < e->at_ns)
		count_once(v, v->blamed,
			   (struct tally){ .noun = view_noun(v),
					   .fate = OUT_FOR,
					   .began_ns = e->at_ns,
					   .longest_ns = e->at_ns - v->is.left_ns });
	charge(all, v, e);
}

void service_touch(struct effects *all, const struct effect *e)
{
	for (const struct device *d = all->devices; d; d = d->hh.next)
		for (struct view *v = d->views; v; v = v->next) {
			struct uses u = { 0 };

			if (!v->blamed)
				continue;
			view_uses(all, v, v->is.was_at, &u);
			if (effect_concerns(all, e, &u, false, false))
				effect_feel(&v->device->felt, e); /* it may prolong the outage */
			hand_over(all, v);
		}
}

struct effect *service_owner_fault(const struct device *d)
{
	for (const struct view *v = d && d->noun != NOUN_PHONE ? d->views : NULL; v; v = v->next)
		if (v->role == ROLE_OBSERVER && v->blamed)
			return v->blamed;
	return NULL;
}

static void leave(struct effects *all, struct view *v)
{
	struct effect *e = v->role == ROLE_CONTROLLER ? service_owner_fault(v->device) : NULL;

	v->is.at = 0;
	v->is.left_ns = all->state->now_ns;
	charge(all, v, e || !all->n ? e : blame_view(all, v, v->is.was_at, true));
	if (v->blamed && v->blamed->index + 1 < all->n)
		hand_over(all, v);
	v->device->cause = v->blamed;
	v->device->changed_ns = v->is.left_ns;
}

static enum tally_fate fate_on_arrival(const struct view *v, uint8_t node)
{
	if (v->preserved)
		return MOVED_AFTER_CALL;
	return node == v->is.was_at ? RETURNED : MOVED;
}

static void arrive(struct effects *all, struct view *v, uint8_t node)
{
	const int64_t now_ns = all->state->now_ns;
	struct effect *repair = v->is.was_at && all->n ? service_repair(all, v, node) : NULL;
	struct effect *fault = v->blamed, *e = repair ? repair : fault;
	const enum noun noun = view_noun(v);

	if (fault && !repair && node != v->is.was_at)
		e = blame_move(all, v);
	if (fault && e != fault && (!repair || v->is.left_ns <= e->at_ns))
		count_once(v, fault,
			   (struct tally){ .noun = noun,
					   .fate = OUT_FOR,
					   .began_ns = now_ns,
					   .longest_ns = now_ns - v->is.left_ns });
	else if (fault && (node == v->is.was_at || effect_lasts(fault, FAULT_BREAKS)))
		e = fault;
	if (e) {
		count_once(v, e,
			   (struct tally){ .noun = noun,
					   .fate = fate_on_arrival(v, node),
					   .began_ns = now_ns,
					   .node = node,
					   .longest_ns = now_ns - e->at_ns });
		v->is.returns++;
		feel(all, v, e);
		if (v->role == ROLE_GATEWAY)
			calls_gateway_moves(all, v, node, e);
	}
	v->returned = v->device->cause = e;
	v->device->changed_ns = now_ns;
	end_outage(v);
	if (!v->is.was_at)
		v->first_ns = now_ns;
	v->is.at = v->is.was_at = node;
	v->is.since_ns = now_ns;
}

/* ---- changes ---- */

static struct view *add_view(struct effects *all, struct device *d, const struct state_process *p)
{
	const bool own = p->role == ROLE_OBSERVER || p->role == ROLE_PROVIDER;
	const uint64_t id = p->role == ROLE_PROVIDER ? p->key.id : 0;
	struct view *v;

	/* A provider that is opened again has another ID. */
	for (v = d->views; v; v = v->next)
		if (v->role == p->role && (!own || v->program == p->program) && v->id == id)
			return v;
	for (v = d->views; v && id; v = v->next)
		if (v->role == p->role && !state_find(all->state, v->program, v->id)) {
			v->id = id;
			return v;
		}
	v = checked_calloc(1, sizeof(*v));
	*v = (struct view){ .device = d, .role = p->role, .program = p->program, .id = id };
	v->opened_seq = all->seq;
	LL_APPEND(d->views, v);
	return v;
}

/* Several servers can have a process for one thing. The newest that is in service counts. */
static const struct state_process *newest_of(const struct state_process *p)
{
	const struct state_process *newest = NULL;

	for (const struct state_process *other = p->subject->first; other; other = other->next)
		if (other->role == p->role && state_is_registered(other) &&
		    other->program->state != SIM_DOWN &&
		    (!newest || other->born_ns >= newest->born_ns))
			newest = other;
	return newest;
}

static bool has_log(struct effects *all, uint8_t node)
{
	const struct state_program *app = state_program_at(all->state, node, SDL_APP_CTI);

	return app && view_of(effects_device(all, app->name, false), ROLE_PROVIDER, NULL);
}

/* Whether the process is the best view there is. Stations also tell the kind of their device. */
static bool is_view(struct effects *all, const struct state_process *p)
{
	const struct sim_device *configured;
	struct device *d;

	if (p->role == ROLE_HANDLER) {
		const bool logs = p->client && has_log(all, p->client);

		if (p->client && state_is_registered(p))
			effects_device(all, p->label, true)->client = logs ? p->client : 0;
		return p->client && !logs;
	}
	if (p->role == ROLE_GATEWAY || p->role == ROLE_RESOURCE) {
		effects_device(all, p->label, true)->noun =
			p->role == ROLE_GATEWAY ? NOUN_GATEWAY : NOUN_RESOURCE;
		return true;
	}
	if (p->role != ROLE_STATION)
		return p->role >= ROLE_PHONE && p->role <= ROLE_PROVIDER && p->role != ROLE_BINDING;
	d = effects_device(all, p->label, true);
	if (d->noun == NOUN_NONE && !view_of(d, ROLE_PHONE, NULL)) {
		configured = sim_topology_device(sim_host_options(all->host)->topology, p->label);
		d->noun = !configured			  ? NOUN_NONE
			  : configured->kind == SIM_PORT  ? NOUN_PORT
			  : configured->kind == SIM_PHONE ? NOUN_PHONE
							  : NOUN_ROUTE_POINT;
		return configured && configured->outside;
	}
	return view_of(d, ROLE_STATION, NULL);
}

void service_changed(struct effects *all, const struct state_process *p)
{
	const bool shared =
		p->role == ROLE_STATION || p->role == ROLE_CONTROLLER || p->role == ROLE_HANDLER;
	const struct state_process *best;
	struct device *d;
	struct view *v;
	uint8_t at;

	if (!is_view(all, p))
		return;
	d = effects_device(all, p->role == ROLE_PROVIDER ? p->program->name : p->label, true);
	if (p->role == ROLE_PHONE)
		d->noun = NOUN_PHONE;
	v = add_view(all, d, p);
	best = shared ? newest_of(p) : state_is_registered(p) ? p : NULL;
	at = best ? best->at : 0;
	if (v->is.at && at != v->is.at)
		leave(all, v);
	if (best)
		v->program = best->program;
	if (at && !v->is.at)
		arrive(all, v, at);
	v->preserved |= p->phase == PHASE_PRESERVED;
	/* What its owner closes is not out of service, but a server closes things when it fails. */
	v->is.closed = !at && (p->phase == PHASE_CLOSED || p->phase == PHASE_ENDED) &&
		       !(v->blamed && effect_lasts(v->blamed, FAULT_STOPS | FAULT_DIVIDES) &&
			 (shared || p->program->state == SIM_DOWN));
	v->is.closed |= p->role == ROLE_GATEWAY && !v->is.was_at; /* H.323 does not register */
	if (v->is.closed && !shared && p->program->state != SIM_DOWN)
		end_outage(v);
}

struct effect_service *effects_service(struct effects *all, const char *device, const char *app)
{
	const struct device *user = app ? effects_device(all, app, false) : NULL, *d;
	const struct state_program *program = all->state->programs;
	struct view *v;

	while (app && program && strcmp(program->name, app) != 0)
		program = program->next;
	if (!program && user && user->client)
		program = state_program_at(all->state, user->client, SDL_APP_CTI);
	d = effects_device(all,
			   device			     ? device
			   : program && user && user->client ? program->name
							     : app,
			   false);

	if (!app && d && (d->noun == NOUN_GATEWAY || d->noun == NOUN_RESOURCE))
		v = d->views;
	else if (!app)
		v = view_of(d, ROLE_PHONE, NULL)     ? view_of(d, ROLE_PHONE, NULL)
		    : view_of(d, ROLE_STATION, NULL) ? view_of(d, ROLE_STATION, NULL)
						     : view_of(d, ROLE_CONTROLLER, NULL);
	else if (program && has_log(all, program->node))
		v = view_of(d, device ? ROLE_OBSERVER : ROLE_PROVIDER, program);
	else if (program && !sim_host_spawned(all->host, program->is))
		v = NULL;
	else
		v = view_of(d, device ? ROLE_CONTROLLER : ROLE_HANDLER, NULL);
	if (v)
		v->is.late =
			all->n && !v->is.returns && v->first_ns >= all->list[all->n - 1]->at_ns;
	return v ? &v->is : NULL;
}
