/* Whether a call has outlasted the faults that concerned it.
 *
 * A call has a party for each station that has it. A party whose CallManager is gone is an orphan, and
 * lasts as long as its phone keeps the call. No log tells what becomes of other orphans. A gateway
 * reports its own calls, so its party is never an orphan. */
#include "sim/state/effects_private.h"

#include <stdlib.h>
#include <string.h>
#include <utlist.h>

#include "common/base/cause.h"
#include "common/base/checked.h"
#include "common/base/srst.h"
#include "common/msg/address.h"
#include "sim/topology/trunk_place.h"

#define RELEASE_NS INT64_C(500000000) /* until the last party of a call has been released */

struct party {
	char id[sizeof(((struct state_call *)0)->id)];
	struct call *call;
	struct device *device;
	uint8_t node;
	bool connected, orphan, gone;
	bool gateway, preserved;
	bool restarts;	    /* its circuit, when the gateway moves to or from its router */
	struct party *next; /* of the call */
	struct party *device_prev, *device_next; /* until it is gone */
	UT_hash_handle hh;			 /* until it is an orphan, or gone */
};

struct call {
	char gci[sizeof(((struct state_call *)0)->gci)];
	unsigned number;
	struct party *parties;
	enum effect_outcome outcome;
	struct effect *fault;
	bool answered, keep;
	bool hung_up;	   /* before any party lost it */
	int64_t left_ns;   /* when a party left normally; 0 if a hangup is under way */
	bool changed;	   /* a party has left it since it was kept */
	bool failed;	   /* a party has lost it, but the others may go on */
	struct call *next; /* among those that are kept */
	UT_hash_handle hh;
};

static const struct view *phone_of(const struct party *p)
{
	const struct view *v = p->device->views;

	while (v && v->role != ROLE_PHONE)
		v = v->next;
	return v;
}

static void party_uses(struct effects *all, const struct party *p, struct uses *u)
{
	uses_add(u, state_program_at(all->state, p->node, SDL_APP_CALLMANAGER));
	for (const struct view *v = p->device->views; v; v = v->next)
		if (!v->is.closed || p->gateway)
			view_uses(all, v, p->node, u);
	if (p->restarts && p->device->views)
		view_uses(all, p->device->views, p->device->views->is.at, u);
}

static struct uses call_uses(struct effects *all, const struct call *c)
{
	struct uses u = { .outside = !c->parties->next };

	for (const struct party *p = c->parties; p; p = p->next)
		party_uses(all, p, &u);
	return u;
}

/* Until the gateway has found another node, it may yet fall back and drop the call. */
static bool may_fall_back(struct effects *all, const struct party *p)
{
	const struct view *v = p->device->views;
	struct uses u = { 0 };

	if (!p->restarts || p->gone || !v || srst_is_router(v->is.at))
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
static bool is_unnoticed(struct effects *all, const struct call *c)
{
	const struct uses whole = call_uses(all, c);
	bool direct = false;

	for (const struct party *p = c->parties; p; p = p->next)
		if (may_fall_back(all, p))
			return true;
	if (!effect_lasts(c->fault, FAULT_DIVIDES) ||
	    !effect_concerns(all, c->fault, &whole, false, true))
		return false;
	for (const struct party *p = c->parties; p; p = p->next)
		for (const struct view *v = p->device->views; v && !p->gone; v = v->next) {
			struct uses u = { 0 };

			view_uses(all, v, p->node, &u);
			if ((v->is.closed && !p->gateway) || v->role == ROLE_STATION ||
			    view_noun(v) == NOUN_NONE || v->program->state == SIM_FROZEN ||
			    !effect_concerns(all, c->fault, &u, false, true))
				continue;
			if (p->gateway ? !p->preserved || v->is.at == p->node
				       : v->is.left_ns < c->fault->at_ns)
				return true;
			direct = true;
		}
	return !direct && !whole.outside && !c->fault->links && !c->fault->tallies &&
	       !c->fault->open;
}

static void feel(struct effects *all, const struct party *p, const struct effect *e)
{
	effect_feel(&p->device->felt, e);
	for (const struct view *v = p->device->views; v && e; v = v->next)
		if (v->role == ROLE_OBSERVER)
			effect_feel(&effects_device(all, v->program->name, true)->felt, e);
}

static void release(struct effects *all, struct party *p)
{
	if (!p->orphan && !p->gone)
		HASH_DEL(all->parties, p);
	p->orphan = true;
}

static void leave(struct effects *all, struct party *p)
{
	if (p->gone)
		return;
	release(all, p);
	p->gone = true;
	DL_DELETE2(p->device->parties, p, device_prev, device_next);
	p->device->calls.live--;
	p->device->calls.ended_ns = all->state->now_ns;
}

static void free_call(struct call *c)
{
	FREE_LIST(c->parties);
	free(c);
}

static void finish(struct effects *all, struct call *c, enum effect_outcome outcome)
{
	c->outcome = outcome;
	for (struct party *p = c->parties; p; p = p->next) {
		if (outcome == CALL_DROPPED)
			p->device->calls.dropped_ns = all->state->now_ns;
		feel(all, p, c->fault);
		leave(all, p);
	}
	HASH_DEL(all->calls, c);
	if (!c->keep)
		free_call(c);
}

/* lost: a phone has lost the call without hanging up. */
static void review(struct effects *all, struct call *c, bool lost)
{
	bool live = false, known = false, dropped;

	for (const struct party *p = c->parties; p; p = p->next) {
		known = known || !p->orphan || p->gone || phone_of(p);
		live = live || (!p->gone && (!p->orphan || phone_of(p)));
	}
	lost = lost && !c->hung_up && c->fault;
	if ((live || !known) && !lost)
		return;
	dropped = c->fault && (lost || (c->failed && !c->hung_up));
	if (c->fault) {
		c->fault->dropped += dropped;
		c->fault->preserved += !dropped && c->answered;
	}
	finish(all, c, dropped ? CALL_DROPPED : CALL_ENDED);
}

static bool is_failure(uint32_t cause)
{
	return cause == CAUSE_CALL_DESTINATIONOUTOFORDER || cause == CAUSE_CALL_NETOUTOFORDER ||
	       cause == CAUSE_CALL_TEMPORARYFAILURE || cause == CAUSE_CALL_RECOVERYONTIMEREXPIRY ||
	       cause == CAUSE_CALL_CTIMANAGER_FAILURE || cause == CAUSE_CALL_CALLMANAGER_FAILURE;
}

static bool restarts(const struct effects *all, const char *gateway)
{
	const struct sim_topology *t = sim_host_options(all->host)->topology;
	const struct db_gateway *g = sim_topology_gateway(t, gateway);

	return g && db_gateway_is_mgcp(g) && db_gateway_is_isdn(g) && sim_gateway_router(t, g);
}

static struct party *join(struct effects *all, const struct state_process *station,
			  const struct state_call *is)
{
	struct party *p = checked_calloc(1, sizeof(*p));
	struct call *c;

	HASH_FIND_STR(all->calls, is->gci, c);
	/* A CallManager that has restarted uses its IDs again. */
	if (c && c->parties->orphan && !c->parties->gone && c->parties->node == station->at &&
	    station->program->since_ns >= (c->fault ? c->fault->at_ns : 0)) {
		HASH_DEL(all->calls, c);
		snprintf(c->gci, sizeof(c->gci), "%u", c->number);
		HASH_ADD_STR(all->calls, gci, c);
		c = NULL;
	}
	if (!c) {
		c = checked_calloc(1, sizeof(*c));
		memcpy(c->gci, is->gci, sizeof(c->gci));
		c->number = ++all->calls_made;
		HASH_ADD_STR(all->calls, gci, c);
		for (size_t i = all->n; i-- > 0 && i + 16 > all->n;)
			all->list[i]->met |=
				all->list[i]->open ||
				(all->list[i]->links && effect_lasts(all->list[i], FAULT_DIVIDES));
	}
	memcpy(p->id, is->id, sizeof(p->id));
	p->call = c;
	p->device = effects_device(all, station->label, true);
	p->gateway = station->role == ROLE_GATEWAY;
	p->restarts = p->gateway && restarts(all, station->label);
	p->node = p->gateway ? is->node : station->at;
	p->device->calls.live++;
	LL_APPEND(c->parties, p);
	feel(all, p, c->fault);
	DL_PREPEND2(p->device->parties, p, device_prev, device_next);
	HASH_ADD_STR(all->parties, id, p);
	return p;
}

static bool has_phone(const struct call *c)
{
	for (const struct party *p = c->parties; p; p = p->next)
		if (!p->gone && phone_of(p))
			return true;
	return false;
}

static void take_call(struct effects *all, const struct state_process *station,
		      const struct state_call *is)
{
	const bool over = is->state == CTI_CALL_STATE__IDLE ||
			  is->state == CTI_CALL_STATE__REORDER ||
			  is->state == CTI_CALL_STATE__DISCONNECTED;
	struct party *p;

	HASH_FIND_STR(all->parties, is->id, p);
	if (p && (over || strcmp(p->call->gci, is->gci) != 0)) {
		struct call *c = p->call;
		/* A call that one gateway refuses can go on to the next. */
		const bool failed = over && is_failure(is->cause) && (!p->gateway || p->connected);

		c->hung_up |= over && (!c->failed || (p->gateway && has_phone(c))) &&
			      is->cause == CAUSE_CALL_NORMALCALLCLEARING;
		c->failed |= failed;
		c->left_ns = all->state->now_ns;
		leave(all, p);
		review(all, c, failed && (p->gateway || phone_of(p)));
		p = NULL;
	}
	if (over)
		return;
	p = p ? p : join(all, station, is);
	p->connected = is->state == CTI_CALL_STATE__CONNECTED;
	p->preserved = is->preserved;
	p->call->answered |= p->connected;
}

void calls_changed(struct effects *all, const struct state_process *station)
{
	if (station->phase != PHASE_ENDED) {
		if (station->changed_call)
			take_call(all, station, station->changed_call);
		return;
	}
	for (const struct state_call *is = station->calls; is; is = is->next) {
		struct party *p;

		HASH_FIND_STR(all->parties, is->id, p);
		if (!p)
			continue;
		release(all, p);
		if (!p->connected || station->program->state != SIM_DOWN) {
			p->call->failed = true;
			if (!p->connected || !phone_of(p))
				leave(all, p);
		}
		if (p->gateway)
			leave(all, p);
		review(all, p->call, p->gateway || (!p->connected && phone_of(p)));
	}
}

void calls_phone_changed(struct effects *all, const struct view *v)
{
	const struct state_process *phone =
		state_next(all->state, NULL, v->device->name, ROLE_PHONE);
	const bool keeps = phone && phone->phase == PHASE_PRESERVED;

	for (struct party *p = v->device->parties; p;) {
		const bool was_kept = p->orphan && v->preserved;

		if (keeps && p->connected) {
			release(all, p);
			p = p->device_next;
			continue;
		}
		leave(all, p);
		/* After an application has ended a preserved call, the phone sees only its stream end. */
		for (const struct party *other = p->call->parties; other && was_kept;
		     other = other->next)
			p->call->hung_up |= !phone_of(other) && !other->gateway && !other->gone &&
					    !p->call->failed && p->call->fault == v->blamed;
		review(all, p->call, true);
		p = v->device->parties;
	}
}

void calls_hung_up(struct effects *all, const char *device)
{
	const struct device *d = effects_device(all, device, false);
	struct party *p = d && d->noun != NOUN_GATEWAY ? d->parties : NULL;

	/* The key ends the active call, or else the newest. */
	for (struct party *other = p; other; other = other->device_next)
		p = other->connected && !p->connected ? other : p;
	if (p) {
		p->call->hung_up = true;
		p->call->left_ns = 0;
	}
	if (p && p->orphan && !phone_of(p)) {
		leave(all, p);
		review(all, p->call, false);
	}
}

/* A call goes on without a party that has transferred or parked it, or was hunted past. */
static void forget_leaver(const struct effects *all, struct call *c)
{
	unsigned live = 0;

	for (const struct party *p = c->parties; p; p = p->next)
		live += !p->gone;
	if (c->hung_up && c->left_ns && !c->fault && !c->failed &&
	    (live > 1 || all->state->now_ns > c->left_ns + RELEASE_NS)) {
		c->hung_up = false;
		c->changed = c->keep;
	}
}

static void touch(struct effects *all, struct call *c, struct effect *e)
{
	forget_leaver(all, c);
	if (c->hung_up || (c->fault && c->fault->index >= e->index))
		return;
	if (c->fault)
		c->fault->preserved += c->answered;
	for (struct party *p = c->parties; p; p = p->next)
		feel(all, p, c->fault);
	c->fault = e;
}

void calls_touch(struct effects *all, struct effect *e)
{
	for (struct call *c = all->calls; c; c = c->hh.next) {
		const struct uses u = call_uses(all, c);

		if (effect_concerns(all, e, &u, false, false))
			touch(all, c, e);
	}
}

void calls_gateway_moves(struct effects *all, const struct view *v, uint8_t to, struct effect *e)
{
	const uint8_t from = v->is.was_at;

	for (const struct party *p = v->device->parties; p; p = p->device_next)
		if (srst_is_router(from) || srst_is_router(to) ||
		    (p->node == from && !p->preserved))
			touch(all, p->call, e);
}

void calls_count_preserved(struct effects *all, unsigned *counts)
{
	for (const struct call *c = all->calls; c; c = c->hh.next)
		if (c->fault && c->answered && !is_unnoticed(all, c)) {
			counts[c->fault->index]++;
			for (struct party *p = c->parties; p; p = p->next)
				feel(all, p, c->fault);
		}
}

void calls_forget(struct effects *all)
{
	struct call *c, *next;

	HASH_ITER (hh, all->calls, c, next)
		finish(all, c, CALL_NOT_KNOWN);
}

void calls_free(struct effects *all)
{
	calls_forget(all);
	for (struct call *next; all->kept; all->kept = next) {
		next = all->kept->next;
		free_call(all->kept);
	}
}

/* ---- questions ---- */

static bool has_party(const struct call *c, const char *device)
{
	for (const struct party *p = c->parties; p; p = p->next)
		if (!p->gone && !strcmp(p->device->name, device))
			return true;
	return false;
}

unsigned effects_call(struct effects *all, const char *device, const char *other, bool keep)
{
	const struct device *d = effects_device(all, device, false);
	const struct party *p = d ? d->parties : NULL;

	while (p && other && !has_party(p->call, other))
		p = p->device_next;
	if (p && keep && !p->call->keep) {
		forget_leaver(all, p->call);
		p->call->keep = true;
		LL_PREPEND(all->kept, p->call);
	}
	return p ? p->call->number : 0;
}

const char *effects_gateway(struct effects *all, const char *device, uint64_t *id)
{
	const struct device *d = effects_device(all, device, false);
	const struct party *p = d && d->parties ? d->parties->call->parties : NULL;

	while (p && (!p->gateway || p->gone || p->device == d))
		p = p->next;
	if (p)
		*id = strtoull(p->id, NULL, 10);
	return p ? p->device->name : NULL;
}

bool effects_fate(struct effects *all, unsigned call, struct effect_fate *fate)
{
	const struct call *c = all->kept;
	struct sdl_text text = sdl_text_in(fate->uses, sizeof(fate->uses));
	struct uses u;

	while (c && c->number != call)
		c = c->next;
	if (!c)
		return false;
	fate->outcome =
		c->changed || (c->outcome == CALL_GOES_ON && c->hung_up) ? CALL_ENDED : c->outcome;
	fate->fault = c->fault ? c->fault->text : NULL;
	fate->unnoticed = c->fault && c->outcome == CALL_GOES_ON && is_unnoticed(all, c);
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
