/* Which fault has touched a call or stood in its way, and whether the call has outlasted it. */
#include "sim/state/effects_private.h"

#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/base/srst.h"
#include "common/msg/address.h"
#include "sim/topology/trunk_place.h"

#define RELEASE_NS INT64_C(500000000) /* until the last party of a call has been released */

/* A call's mark. */
struct blame {
	enum effect_outcome outcome;
	struct effect *fault;	 /* the newest that has touched it, unless that is `masked` */
	struct effect *masked;	 /* see masks() */
	bool was_answered;	 /* by then */
	bool changed;		 /* a party has left it since it was kept */
	struct effect *obstacle; /* has kept it from the destination that it tried last */
	unsigned *counter;	 /* of rerouted or failed calls, which includes it */
	const struct effect *met[NEWEST_MAX]; /* see meet() */
	unsigned met_n;
};

#define EACH_PARTY(p, c)                                                                           \
	for (const struct call_party *(p) = next_party((c)->parties); (p);                         \
	     (p) = next_party((p)->next))

/* A simulated gateway speaks for itself, and a conference goes with its parties. */
static const struct call_party *next_party(const struct call_party *p)
{
	while (p && (!p->role || p->role == ROLE_GATEWAY_CALL))
		p = p->next;
	return p;
}

static struct blame *blame_of(const struct call *c)
{
	return c->mark;
}

static struct device *device_of(struct effects *all, const struct call_party *p)
{
	return effects_device(all, p->device->name, true);
}

/* Whether the channel's circuit restarts when its gateway moves to or from its router. */
static bool restarts(const struct effects *all, const struct call_party *p)
{
	const struct sim_topology *t = sim_host_options(all->host)->topology;
	const struct db_gateway *g =
		p->role == ROLE_GATEWAY ? sim_topology_gateway(t, p->device->name) : NULL;

	return g && db_gateway_is_mgcp(g) && db_gateway_is_isdn(g) && sim_gateway_router(t, g);
}

struct uses call_uses(struct effects *all, const struct call *c)
{
	struct uses u = { 0 };
	unsigned inside = 0;

	EACH_PARTY(p, c)
	{
		const struct view *views = device_of(all, p)->views;

		uses_add(&u, state_program_at(all->state, p->node, SDL_APP_CALLMANAGER));
		inside += p->role != ROLE_TRUNK_CALL;
		for (const struct view *v = views; v; v = v->next)
			if (!v->is.closed || p->role == ROLE_GATEWAY)
				view_uses(all, v, p->node, &u);
		if (views && restarts(all, p))
			view_uses(all, views, views->is.at, &u);
	}
	u.outside = inside < 2;
	return u;
}

/* Until the gateway has found another node, it may yet fall back and drop the call. */
static bool may_fall_back(struct effects *all, const struct call_party *p)
{
	const struct view *v = device_of(all, p)->views;
	struct uses u = { 0 };

	if (!call_party_is_present(p) || !v || !restarts(all, p) || srst_is_router(v->is.at))
		return false;
	view_uses(all, v, v->is.at, &u);
	for (size_t i = all->n; i-- > 0 && all->list[i]->at_ns >= v->is.since_ns;)
		if (effect_lasts(all->list[i], FAULT_STOPS | FAULT_DIVIDES) &&
		    effect_concerns(all, all->list[i], &u, false, true))
			return true;
	return !v->is.at;
}

/* A silent fault has reached a call when it has taken each party that depends on it out of service. If
 * it only lies between the parties, it must have broken a link. */
static bool is_on_its_way(struct effects *all, const struct call *c)
{
	const struct uses whole = call_uses(all, c);
	const struct effect *fault = blame_of(c)->fault;
	bool direct = false;

	if (!effect_lasts(fault, FAULT_DIVIDES) ||
	    !effect_concerns(all, fault, &whole, false, true))
		return false;
	EACH_PARTY(p, c)
	for (const struct view *v = device_of(all, p)->views; v && call_party_is_present(p);
	     v = v->next) {
		const bool gateway = p->role == ROLE_GATEWAY;
		struct uses u = { 0 };

		view_uses(all, v, p->node, &u);
		if ((v->is.closed && !gateway) || v->role == ROLE_STATION ||
		    view_noun(v) == NOUN_NONE || v->program->state == SIM_FROZEN ||
		    !effect_concerns(all, fault, &u, false, true))
			continue;
		if (gateway ? !call_party_is_preserved(p) || v->is.at == p->node
			    : v->is.left_ns < fault->at_ns)
			return true;
		direct = true;
	}
	return !direct && !whole.outside && !fault->links && !fault->tallies && !fault->open;
}

static bool is_unnoticed(struct effects *all, const struct call *c)
{
	EACH_PARTY(p, c)
	if (may_fall_back(all, p))
		return true;
	return is_on_its_way(all, c);
}

static void feel(struct effects *all, const struct call_party *p, const struct effect *e)
{
	struct device *d = device_of(all, p);

	effect_feel(&d->felt, e);
	for (const struct view *v = d->views; v && e; v = v->next)
		if (v->role == ROLE_OBSERVER)
			effect_feel(&effects_device(all, v->program->name, true)->felt, e);
}

/* One party answers for the call: a phone or gateway if there is one, unless another already does. */
static void harm_party(struct effects *all, const struct call *c, const struct effect *e)
{
	struct device *victim = NULL;

	EACH_PARTY(p, c)
	{
		struct device *d = device_of(all, p);

		if (effect_is_felt(&d->harms, e))
			return;
		if (!victim || (victim->noun != NOUN_PHONE && victim->noun != NOUN_GATEWAY))
			victim = d;
	}
	if (victim)
		effect_harm(victim, e);
}

static void feel_all(struct effects *all, const struct call *c, const struct effect *e)
{
	if (!e)
		return;
	EACH_PARTY(p, c)
	feel(all, p, e);
	harm_party(all, c, e);
}

/* The call's way shows the effect, or the recovery from it, to its present and future parties. */
static void meet(struct effects *all, const struct call *c, const struct effect *e)
{
	struct blame *b = blame_of(c);

	for (unsigned i = 0; i < b->met_n; i++)
		if (b->met[i] == e)
			return;
	if (c->trial || !e->is_fault || b->met_n == NEWEST_MAX)
		return;
	b->met[b->met_n++] = e;
	feel_all(all, c, e);
}

/* It meets the faults that have broken a link among the things used. */
static void meet_on(struct effects *all, const struct call *c, const struct uses *u)
{
	for (size_t i = all->n; i-- > 0 && i + NEWEST_MAX > all->n;)
		if (all->list[i]->links && effect_concerns(all, all->list[i], u, false, false))
			meet(all, c, all->list[i]);
}

static void meet_route(struct effects *all, const struct call *c, const char *name, uint8_t node)
{
	struct uses u = { 0 };

	uses_add(&u, state_program_at(all->state, node, SDL_APP_CALLMANAGER));
	routes_uses(all, name, &u);
	meet_on(all, c, &u);
}

static void meet_party(struct effects *all, const struct call *c, const struct call_party *p)
{
	const struct felt *harms = &device_of(all, p)->harms;
	const struct blame *b = blame_of(c);
	const struct uses u = call_uses(all, c);

	for (unsigned i = 0; i < b->met_n; i++)
		feel_all(all, c, b->met[i]);
	for (size_t i = harms->n; i-- > 0 && i + NEWEST_MAX > harms->n;)
		meet(all, c, harms->effects[i]);
	meet_on(all, c, &u);
	if (p->role == ROLE_TRUNK_CALL)
		meet_route(all, c, p->device->name, p->node);
}

/* A fault such as a slow link threatens a call only if it has interrupted something. */
static bool has_outlasted(const struct blame *b)
{
	return b->was_answered && b->fault &&
	       (b->fault->breaks || b->fault->links || b->fault->tallies || b->fault->open ||
		b->fault->code_yellow);
}

static void settle(struct effects *all, const struct call *c, enum effect_outcome outcome)
{
	struct blame *b = blame_of(c);

	if (b->outcome != FATE_GOES_ON)
		return;
	b->outcome = outcome;
	if (b->fault && outcome != FATE_NOT_KNOWN) {
		*(c->silenced ? &b->fault->silenced : &b->fault->dropped) +=
			outcome == FATE_DROPPED;
		*(c->severed ? &b->fault->silenced : &b->fault->preserved) +=
			outcome != FATE_DROPPED && has_outlasted(b);
	}
	if (b->counter && outcome == FATE_DROPPED)
		--*b->counter;
	EACH_PARTY(p, c)
	{
		struct effect_calls *calls = &device_of(all, p)->calls;

		if (outcome == FATE_DROPPED)
			calls->dropped_ns = all->state->now_ns;
		if (call_party_is_present(p)) {
			calls->live--;
			calls->ended_ns = all->state->now_ns;
		}
	}
	feel_all(all, c, b->fault);
}

/* ---- new calls ---- */

static void count(const struct call *c, unsigned *counter)
{
	struct blame *b = blame_of(c);

	if (c->trial || b->outcome != FATE_GOES_ON)
		return;
	if (b->counter)
		--*b->counter;
	b->counter = counter;
	++*counter;
}

static void touch(struct effects *all, struct call *c, struct effect *e, bool proven);

/* No audio passes a failed WAN link or an unplugged cable, although the ends notice that only later. */
static void sever(struct effects *all, struct call *c)
{
	const struct blame *b = blame_of(c);
	struct uses ends = { 0 };
	unsigned n = 0;

	EACH_PARTY(p, c)
	{
		const struct view *views = device_of(all, p)->views;

		n += call_party_is_present(p);
		if (call_party_is_present(p) && !views && ends.devices_n < 2)
			ends.devices[ends.devices_n++] = p->device->name;
		for (const struct view *v = views; v && call_party_is_present(p); v = v->next)
			if (!view_only_watches(v) && v->role != ROLE_CONTROLLER &&
			    (!v->is.closed || p->role == ROLE_GATEWAY))
				view_own(v, &ends);
	}
	c->severed = c->severed && n < 2 && effect_lasts(b->fault, FAULT_DIVIDES);
	for (size_t i = all->n > RECENT_MAX ? all->n - RECENT_MAX : 0; i < all->n; i++)
		for (const struct target *t = all->list[i]->targets; t; t = t->next)
			if (n == 2 && c->answered && (t->site || t->kind == FAULT_UNPLUG) &&
			    !t->repairs && !t->ended_ns && effect_target_is_used(all, t, &ends)) {
				touch(all, c, all->list[i], true);
				c->severed = b->fault == all->list[i];
				return;
			}
}

static void on_step(struct effects *all, struct call *c, struct call_step *step)
{
	struct blame *b = blame_of(c);
	const bool lacks = step->note->kind == NOTED(NO_RESOURCE);
	struct effect *e = all->n && call_step_is_obstacle(step)
				   ? effects_fault_of_step(all, c, step, b->fault)
				   : NULL;

	if (step->note->kind == NOTED(STREAM_LOST) && c->severed && !call_is_hung_up(c))
		e = b->fault;
	if (all->n &&
	    (step->note->kind == NOTED(HUNT_PILOT) || step->note->kind == NOTED(ROUTE_PATTERN)))
		meet_route(all, c, *step->note->group ? step->note->group : step->note->device,
			   step->node);
	if (e) {
		/* The end of a node shows only once it reaches the parties; see touch(). */
		if ((!c->answered || lacks) && step->note->kind != NOTED(NODE_ENDED))
			meet(all, c, e);
		step->fault = e->text;
		step->cause = e->number;
		b->obstacle = c->answered && !lacks ? NULL : e;
		if (call_step_has_resource(step) && !lacks)
			touch(all, c, e, true);
		if (call_step_silences(step))
			settle(all, c, FATE_DROPPED);
	} else if (step->note->kind == NOTED(RESOURCE_REQUIRED) && b->obstacle) {
		count(c, &b->obstacle->failed);
	} else if (step->note->kind == NOTED(OFFERED) && b->obstacle && !c->answered) {
		count(c, &b->obstacle->rerouted);
		b->obstacle = NULL;
	}
}

/* After a program of the call has ended by itself, the call's fault decides nothing more. */
static void forget_fault(struct effects *all, const struct call *c)
{
	struct blame *b = blame_of(c);
	struct uses u = call_uses(all, c);

	uses_add(&u, state_program_at(all->state, SIM_NODE_PHONES, SDL_APP_PHONES));
	if (!blame_is_superseded(all, b->fault, &u, 0))
		return;
	b->fault->preserved += has_outlasted(b);
	b->fault = NULL;
	b->was_answered = false;
}

void effects_on_call(void *arg, const struct call_event *event)
{
	struct effects *all = arg;
	struct call *c = event->call;
	struct blame *b =
		event->kind == CALL_BEGINS ? c->mark = checked_calloc(1, sizeof(*b)) : c->mark;
	const struct call_party *p = event->party;
	const bool counts = p && p == next_party(p) && b->outcome == FATE_GOES_ON;

	if (b->fault && b->outcome == FATE_GOES_ON && !c->severed)
		forget_fault(all, c);
	if (event->kind == CALL_STEP) {
		on_step(all, c, event->step);
	} else if (event->kind == CALL_PARTY_JOINS && counts) {
		device_of(all, p)->calls.live++;
		feel(all, p, b->fault);
		if (all->n)
			meet_party(all, c, p);
	} else if (event->kind == CALL_PARTY_LEAVES && counts) {
		device_of(all, p)->calls.live--;
		device_of(all, p)->calls.ended_ns = all->state->now_ns;
	} else if (event->kind == CALL_PARTY_CHANGES && counts && all->n &&
		   p->state == CTI_CALL_STATE__CONNECTED) {
		sever(all, c);
	} else if (event->kind == CALL_FAILS && b->obstacle &&
		   !(b->fault && call_has_failed_party(c))) {
		count(c, &b->obstacle->failed);
	} else if (event->kind == CALL_IS_LOST && b->fault) {
		settle(all, c, FATE_DROPPED);
	} else if (event->kind == CALL_ENDS) {
		settle(all, c,
		       c->outcome == CALL_NOT_KNOWN ? FATE_NOT_KNOWN
		       : b->fault && (call_has_failed_party(c) || c->severed) && !call_is_hung_up(c)
			       ? FATE_DROPPED
			       : FATE_ENDED);
	}
}

/* ---- existing calls ---- */

/* A call goes on without a party that has transferred or parked it, or was hunted past. */
static void forget_leaver(const struct effects *all, struct call *c)
{
	unsigned live = 0;

	EACH_PARTY(p, c)
	live += call_party_is_present(p);
	if (c->release == CALL_HUNG_UP && !blame_of(c)->fault && !call_has_failed_party(c) &&
	    (live > 1 || all->state->now_ns > c->left_ns + RELEASE_NS)) {
		c->release = CALL_WANTED;
		blame_of(c)->changed = c->kept;
	}
}

/* Whether the call's present fault, and not the newer one, decides what becomes of it. */
static bool masks(struct effects *all, const struct call *c, const struct effect *newer)
{
	const struct effect *e = blame_of(c)->fault;
	struct uses ends = { 0 }; /* what the audio needs */
	const bool fresh = e && e->breaks && all->state->now_ns < e->at_ns + RELEASE_NS;
	bool noticed = false;

	if (!fresh && (!e || !effect_lasts(e, FAULT_BREAKS)))
		return false;
	EACH_PARTY(p, c)
	for (const struct view *v = device_of(all, p)->views; v && call_party_is_present(p);
	     v = v->next) {
		if (view_only_watches(v) || (v->is.closed && p->role != ROLE_GATEWAY))
			continue;
		if (v->role != ROLE_CONTROLLER)
			view_own(v, &ends);
		noticed |= blame_view(all, v, v->is.at ? v->is.at : p->node, true) == newer ||
			   blame_isolation(all, v) == newer;
	}
	return !newer->breaks || (c->answered && effect_concerns(all, e, &ends, false, true)) ||
	       (!noticed && ((fresh && !c->answered) || is_on_its_way(all, c)));
}

/* proven: that fault is known to have reached the call. */
static void touch(struct effects *all, struct call *c, struct effect *e, bool proven)
{
	struct blame *b = blame_of(c);

	if (b->outcome != FATE_GOES_ON)
		return;
	forget_leaver(all, c);
	if (call_is_hung_up(c) || b->fault == e ||
	    (!proven && b->fault && b->fault->index > e->index))
		return;
	if (!proven && masks(all, c, e)) {
		b->masked = e->breaks ? e : b->masked;
		return;
	}
	if (has_outlasted(b) && !c->severed && !is_on_its_way(all, c))
		b->fault->preserved++;
	feel_all(all, c, b->fault);
	b->fault = e;
	b->was_answered = c->answered;
}

void calls_touch(struct effects *all, struct effect *e)
{
	for (struct call *c = all->state->calls->live; c; c = c->next) {
		struct effect *fault = e ? e : blame_of(c)->masked;
		const struct uses u = fault ? call_uses(all, c) : (struct uses){ 0 };

		if (fault && effect_concerns(all, fault, &u, false, !e))
			touch(all, c, fault, false);
		sever(all, c);
	}
}

void calls_gateway_moves(struct effects *all, const struct view *v, uint8_t to, struct effect *e)
{
	const struct call_device *d = calls_device(all->state->calls, v->device->name);
	const uint8_t from = v->is.was_at;

	for (const struct call_party *p = d ? d->parties : NULL; p; p = p->device_next)
		if (p->role == ROLE_GATEWAY && (srst_is_router(from) || srst_is_router(to) ||
						(p->node == from && !call_party_is_preserved(p))))
			touch(all, p->call, e, srst_is_router(from) || srst_is_router(to));
}

void calls_count_preserved(struct effects *all, unsigned *counts, unsigned *silenced)
{
	for (const struct call *c = all->state->calls->live; c; c = c->next) {
		const struct blame *b = blame_of(c);

		if (b->outcome != FATE_GOES_ON || !b->was_answered ||
		    (!c->severed && is_unnoticed(all, c)))
			continue;
		(c->severed ? silenced : counts)[b->fault->index] += has_outlasted(b);
		feel_all(all, c, b->fault);
	}
}

/* ---- questions ---- */

static bool has_party(const struct call *c, const char *device)
{
	EACH_PARTY(p, c)
	if (call_party_is_present(p) && !strcmp(p->device->name, device))
		return true;
	return false;
}

static struct call *newest_call(struct effects *all, const char *device, const char *other)
{
	const struct call_device *d = calls_device(all->state->calls, device);
	struct call *newest = NULL;

	for (const struct call_party *p = d ? d->parties : NULL; p; p = p->device_next)
		if (call_party_is_present(p) && p == next_party(p) &&
		    blame_of(p->call)->outcome == FATE_GOES_ON &&
		    (!other || has_party(p->call, other)))
			newest = p->call;
	return newest;
}

unsigned effects_call(struct effects *all, const char *device, const char *other, bool keep)
{
	struct call *c = newest_call(all, device, other);

	if (c && keep && !c->kept) {
		forget_leaver(all, c);
		c->kept = true;
	}
	return c ? c->number : 0;
}

const char *effects_gateway(struct effects *all, const char *device, uint64_t *id)
{
	const struct call *c = newest_call(all, device, NULL);

	for (const struct call_party *p = c ? c->parties : NULL; p; p = p->next)
		if (p->role == ROLE_GATEWAY && call_party_is_present(p) &&
		    strcmp(p->device->name, device) != 0) {
			*id = p->id;
			return p->device->name;
		}
	return NULL;
}

uint32_t effects_cause_of_call(const struct effects *all, const char *device)
{
	const struct call_device *d = calls_device(all->state->calls, device);
	const struct call *c = d ? calls_numbered(all->state->calls, d->last_call) : NULL;
	const struct effect *e = c ? blame_of(c)->fault : NULL;

	return e && (e->breaks || c->damage != CALL_INTACT) ? e->number : 0;
}

const char *effects_fault_of_call(const struct call *c)
{
	const struct effect *e = blame_of(c)->fault;

	return e ? e->text : NULL;
}

bool effects_fate(struct effects *all, unsigned call, struct effect_fate *fate)
{
	const struct call *c = calls_numbered(all->state->calls, call);
	const struct blame *b = c ? blame_of(c) : NULL;
	struct sdl_text text = sdl_text_in(fate->uses, sizeof(fate->uses));
	struct uses u;

	if (!c || !c->kept)
		return false;
	fate->outcome = b->changed || (b->outcome == FATE_GOES_ON && call_is_hung_up(c))
				? FATE_ENDED
				: b->outcome;
	fate->fault = b->fault ? b->fault->text : NULL;
	fate->unnoticed = b->fault && b->outcome == FATE_GOES_ON && is_unnoticed(all, c);
	u = call_uses(all, c);
	uses_print(&u, "", &text);
	return true;
}

struct effect_calls effects_calls(struct effects *all, const char *device, const char *app)
{
	struct effect_calls sum = { .ended_ns = -1, .dropped_ns = -1 };
	const struct device *d = device ? effects_device(all, device, false) : all->devices;

	for (; d; d = device ? NULL : d->hh.next) {
		if (!device && (d->calls.ended_ns < 0 && !d->calls.live))
			continue;
		if (!device && !effects_service(all, d->name, app))
			continue;
		sum.live += d->calls.live;
		sum.ended_ns = d->calls.ended_ns > sum.ended_ns ? d->calls.ended_ns : sum.ended_ns;
		sum.dropped_ns =
			d->calls.dropped_ns > sum.dropped_ns ? d->calls.dropped_ns : sum.dropped_ns;
	}
	return sum;
}
