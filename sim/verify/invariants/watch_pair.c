/* Connected legs, two by two, as they are and not as they say: looked at every few seconds. */
#include "sim/verify/invariants/watch_private.h"

#include <stdlib.h>
#include <string.h>

#include "callmanager/call/leg.h"
#include "sim/host/barrier.h"
#include "sim/host/fault/wan.h"
#include "sim/verify/invariants/watch_hunt.h"

#define LOOK_NS	       INT64_C(5000000000)
#define SECOND_LOOK_NS INT64_C(7000000000)
#define CALM_NS	       INT64_C(10000000000)

/* One wrong at two looks is wrong: everything between two legs takes less than that, unless links are
 * cut or slow, or programs frozen, or were so until just now. */
struct pair_leg {
	struct sdl_pid pid, peer;
	struct sdl_pid device;
	uint32_t ci;
	int state;
	bool busy; /* a feature, a redirect, or media are under way */
	bool local_hold, remote_hold;
	bool listens, sends;
	bool offers; /* it has made an offer to an outside device, and waits for the answer */
	bool seat;   /* of a conference */
	size_t members;
	bool speaks; /* a device that needs no application for its media */
	bool phone;  /* it is one */
	enum watch_rule wrong;
	enum watch_rule phone_wrong;
};

struct watch_pairs {
	struct pair_leg *legs, *before;
	size_t legs_n, before_n;
	int64_t looked_ns;
	bool acks_lost; /* an outside peer may never answer, which takes 32 s to detect */
	struct watch_shared shared;
	struct watch_hunts hunts;
};

struct watch_pairs *watch_pairs_new(void)
{
	return checked_calloc(1, sizeof(struct watch_pairs));
}

void watch_pairs_free(struct watch_pairs *p)
{
	free(p->legs);
	free(p->before);
	free(p->hunts.ringing);
	free(p);
}

static void take(void *arg, struct sdl_process *process)
{
	struct watch_pairs *p = arg;
	const struct leg *leg = sdl_data(process);
	struct pair_leg *l;

	if (sdl_self(process).type != CM_LINE_CDPC || !leg->is)
		return;
	p->legs = watch_more(p->legs, p->legs_n, sizeof(*p->legs));
	l = &p->legs[p->legs_n++];
	l->pid = sdl_self(process);
	l->peer = leg->peer;
	l->device = leg->device;
	l->ci = leg->ci;
	l->phone = leg_is_phone(leg);
	l->state = sdl_state(process);
	l->busy = leg->transfer || !sdl_pid_none(leg->coordinator) || leg->target;
	l->local_hold = leg->media.local_hold;
	l->remote_hold = leg->media.remote_hold;
	l->listens = leg->media.rx == LEG_RX_OPEN;
	l->sends = leg->media.sending;
	/* After a redirect, a new offer waits for the answer to the previous one. */
	l->offers = leg->media.deferred ? leg->media.sending && !l->listens
					: leg->is->outside && leg->media.rx == LEG_RX_OPENING;
	l->seat = leg->is->kind == DEVICE_KIND__DEVICE_CONFERENCE_BRIDGE;
	l->members = leg->members ? leg->members->n_members : 0;
	l->speaks = leg->is->kind != DEVICE_KIND__DEVICE_CTI_PORT &&
		    leg->is->kind != DEVICE_KIND__DEVICE_ROUTE_POINT;
	l->wrong = WATCH_RULES;
}

static const struct pair_leg *find(const struct pair_leg *legs, size_t n, struct sdl_pid pid)
{
	for (size_t i = 0; i < n; i++)
		if (sdl_pid_equal(legs[i].pid, pid))
			return &legs[i];
	return NULL;
}

static bool talks(const struct pair_leg *l)
{
	return l->state == LEG_ACTIVE10 || l->state == LEG_HOLD;
}

/* The size of the conference that the leg is a seat of, or 0. */
static size_t seats(const struct watch_pairs *p, const struct pair_leg *l)
{
	size_t n = 0;

	for (size_t i = 0; l->seat && i < p->legs_n; i++)
		n += sdl_pid_equal(p->legs[i].device, l->device);
	return n;
}

/* What is wrong with it and its peer; WATCH_RULES: nothing. */
static enum watch_rule judge(const struct watch_pairs *p, const struct pair_leg *l)
{
	const struct pair_leg *peer = find(p->legs, p->legs_n, l->peer);

	if (!talks(l) || l->busy || l->peer.type != CM_LINE_CDPC)
		return WATCH_RULES;
	if (!peer || !sdl_pid_equal(peer->peer, l->pid))
		return WATCH_PAIRED;
	if (!talks(peer) || peer->busy)
		return WATCH_RULES;
	if (l->remote_hold != peer->local_hold)
		return WATCH_PAIRED;
	if (l->state == LEG_ACTIVE10 && peer->state == LEG_ACTIVE10 && l->speaks && peer->speaks &&
	    !(l->listens && l->sends) && !(p->acks_lost && (l->offers || peer->offers)))
		return WATCH_BOTH_HEAR;
	if (l->members != seats(p, peer))
		return WATCH_MEMBERS;
	return WATCH_RULES;
}

/* The phone of a connected leg. */
static enum watch_rule judge_phone(struct watch *w, const struct pair_leg *l)
{
	/* A preserved call cannot be held, so another call takes the phone's voice path from it. */
	const bool preserved = watch_calls_preserved_alone(w->calls, l->pid);
	struct watch_phone_call call;

	if (!(talks(l) || preserved) || l->busy || !l->phone)
		return WATCH_RULES;
	call = watch_phone_call(w, l->device, l->ci);
	if (!call.known)
		return WATCH_RULES;
	/* Nobody answers an offer before it is known where the other side listens. */
	if (call.waits && !l->local_hold && !l->sends)
		return WATCH_RULES;
	if (l->local_hold ? !call.holds : !call.talks)
		return WATCH_PHONE_AGREES;
	if (l->listens && l->sends && !(call.hears && call.speaks))
		return WATCH_PHONE_AGREES;
	return WATCH_RULES;
}

static void check(struct watch *w, enum watch_rule rule, const struct pair_leg *l, bool still)
{
	watch_check(w, rule, l->wrong != rule || !still,
		    "node %u: a leg in state %s (%s%s%s%s) disagrees with its peer at node %u",
		    l->pid.node, watch_state_name(w, l->pid, l->state),
		    l->local_hold ? "holds, " : "", l->remote_hold ? "is held, " : "",
		    l->listens ? "receives, " : "", l->sends ? "sends" : "silent", l->peer.node);
}

static void look(struct watch *w)
{
	struct watch_pairs *p = w->pairs;
	size_t n;
	struct sim_program *programs = sim_host_programs(w->host, &n);

	/* With noise, an INVITE can arrive after its sender has given up. */
	p->acks_lost = watch_outside_may_lose_bye(w) || w->outside.noisy;
	for (size_t i = 0; i < n; i++) {
		struct sdl_program *running = sim_host_running(w->host, &programs[i]);

		if (programs[i].app == SDL_APP_CALLMANAGER && running)
			sdl_program_each(running, take, p);
	}
	for (size_t i = 0; i < p->legs_n; i++) {
		struct pair_leg *l = &p->legs[i];
		const struct pair_leg *b = find(p->before, p->before_n, l->pid);
		bool still;

		if (b && b->ci != l->ci) /* a leg from before a restart, with the same pid */
			b = NULL;
		l->wrong = judge(p, l);
		l->phone_wrong = judge_phone(w, l);
		still = b && b->wrong == l->wrong && sdl_pid_equal(b->peer, l->peer) &&
			b->state == l->state;
		if (!talks(l) && l->state != LEG_PRESERVED)
			continue;
		check(w, WATCH_PAIRED, l, still);
		check(w, WATCH_BOTH_HEAR, l, still);
		check(w, WATCH_MEMBERS, l, still);
		if (l->phone)
			watch_check(
				w, WATCH_PHONE_AGREES,
				l->phone_wrong == WATCH_RULES || !b ||
					b->phone_wrong != l->phone_wrong || b->state != l->state,
				"node %u: a leg in state %s (%s%s%s%s) disagrees with its phone",
				l->pid.node, watch_state_name(w, l->pid, l->state),
				l->local_hold ? "holds, " : "", l->remote_hold ? "is held, " : "",
				l->listens ? "receives, " : "", l->sends ? "sends" : "silent");
	}
}

bool watch_troubled(const struct watch *w)
{
	size_t n;
	const struct sim_program *p = sim_host_programs(w->host, &n);
	bool some = watch_was_troubled(w);

	for (size_t i = 0; i < n; i++) {
		some = some || p[i].state == SIM_FROZEN;
		for (size_t k = 0; k < n; k++)
			some = some || sim_host_is_blocked(w->host, &p[i], &p[k]);
	}
	for (unsigned site = 1; site <= w->topology->sites_n; site++)
		some = some || sim_wan_link(w->host, site)->failed;
	for (size_t i = 0; i < w->lines_n; i++)
		some = some || w->lines[i].cut || w->lines[i].slow;
	return some;
}

void watch_pairs_look(struct watch *w)
{
	struct watch_pairs *p = w->pairs;
	struct pair_leg *reuse = p->before;

	if (w->now_ns - p->looked_ns < LOOK_NS)
		return;
	p->looked_ns = w->now_ns;
	watch_outside_look(w);
	if (watch_troubled(w) || watch_phones_astray(w))
		w->troubled_ns = w->now_ns;
	if (w->troubled_ns && w->now_ns - w->troubled_ns < CALM_NS) {
		p->before_n = p->legs_n = 0;
		p->shared.looks = 0;
		p->hunts.ringing_n = 0;
		return;
	}
	p->before = p->legs;
	p->before_n = p->legs_n;
	p->legs = reuse;
	p->legs_n = 0;
	look(w);
	watch_shared_look(w, &p->shared);
	watch_hunt_look(w, &p->hunts, LOOK_NS);
}

int64_t watch_suspects_ns(const struct watch *w)
{
	if (w->pairs->hunts.ringing_n)
		return w->pairs->hunts.timeout_ns + LOOK_NS + SECOND_LOOK_NS;
	for (size_t i = 0; i < w->pairs->legs_n; i++)
		if (w->pairs->legs[i].wrong != WATCH_RULES ||
		    w->pairs->legs[i].phone_wrong != WATCH_RULES)
			return SECOND_LOOK_NS;
	return w->pairs->shared.looks > 0 ? SECOND_LOOK_NS : 0;
}

/* ---- at rest ------------------------------------------------------------------------- */

static void left(void *arg, struct sdl_process *process)
{
	static const uint8_t types[] = { CM_LINE_CDPC,	 CM_TRANSFER,	   CM_PARK_SLOT,
					 CM_SHARED_LINE, CM_PICKUP,	   CM_CONFERENCE,
					 CM_JOIN,	 CM_HUNT_LIST_CDRC };
	const char **name = arg;

	for (size_t i = 0; i < sizeof(types); i++)
		if (sdl_self(process).type == types[i])
			*name = sdl_process_type(process)->name;
}

const char *watch_call_left(struct sdl_program *callmanager)
{
	const char *name = NULL;

	sdl_program_each(callmanager, left, &name);
	return name;
}

static void streams(void *arg, struct sdl_process *process)
{
	bool *some = arg;
	const struct sdl_type *type = sdl_process_type(process);

	if (!strcmp(type->name, "Media") &&
	    !strcmp(type->states[sdl_state(process)].name, "streaming"))
		*some = true;
}

bool watch_stream_left(struct sdl_program *endpoints)
{
	bool some = false;

	sdl_program_each(endpoints, streams, &some);
	return some;
}
