#include "sim/state/calls_place.h"

#include <string.h>
#include <sys/param.h>

#include "common/base/quick_text.h"
#include "common/msg/address.h"
#include "sdl/view/fields.h"
#include "sim/host/outside.h"
#include "sim/host/reader.h"
#include "sim/state/effects.h"
#include "sim/topology/trunk_place.h"

#define SECOND_NS   INT64_C(1000000000)
#define LOOK_NS	    (SECOND_NS / 10) /* scaled; the looks become rarer in a long wait */
#define AUDIO_NS    (15 * SECOND_NS) /* longer than the Media Exchange Timer */
#define LATE_NS	    (2 * SECOND_NS)  /* that a program on a busy machine may take to react */
#define HANGUPS_MAX 8

struct placing {
	struct sim_host *host;
	const struct call_order *order;
	struct call_placed *result;
	struct effects *effects;
	struct cluster_state *before; /* the caller's display */
	unsigned calls_before;
	int64_t look_ns, accept_ns;
	struct sim_reader *reader;
	char told[SIM_NAME_SIZE]; /* the port or route point whose application last got a call */
	int64_t told_ns, connected_ns;
	int64_t under_way_ns; /* when the caller last showed the call, or dialed */
	unsigned heard;	      /* in so many looks in a row */
};

/* ---- keys and displays ---- */

static const struct sim_topology *topology_of(const struct sim_host *host)
{
	return sim_host_options(host)->topology;
}

static enum state_role role_of(const struct sim_host *host, const char *device)
{
	const struct sim_device *d = sim_topology_device(topology_of(host), device);

	return sim_host_outside(host, device)		      ? ROLE_OUTSIDE_PEER
	       : sim_gateway_named(topology_of(host), device) ? ROLE_GATEWAY
	       : d && sim_device_simulated(d)		      ? ROLE_PHONE
							      : ROLE_ANY;
}

bool call_has_keys(const struct sim_host *host, const char *device)
{
	return role_of(host, device) != ROLE_ANY;
}

struct cluster_state *call_display(struct sim_host *host, const char *device)
{
	struct cluster_state *s = state_new(host);
	struct state_program *phones = state_program_at(s, SIM_NODE_PHONES, SDL_APP_PHONES);

	if (phones && phones->state == SIM_READY && call_has_keys(host, device))
		state_look(s, phones, SIM_DOOR_ABOUT, role_of(host, device), device);
	return s;
}

const struct state_shown *call_shown(const struct cluster_state *display)
{
	const struct state_process *p = state_next(display, NULL, NULL, ROLE_ANY);

	return p ? p->details->shown : NULL;
}

void call_press(struct sim_host *host, const char *device, const char *key, const char *number,
		unsigned line)
{
	struct sim_program *phones = sim_host_program(host, "phones");
	PhoneCommand m = PHONE_COMMAND__INIT;
	struct sim_error unread;

	m.phone = (char *)device;
	m.verb = (char *)key;
	m.number = (char *)number;
	m.has_line = (m.line = line) != 0;
	if (phones)
		sim_host_post(host, phones, PHONES_PHONE_INIT, SIG_PhoneCommand, &m, &unread);
}

#define SHOWS(state) (1U << DISPLAY_##state)
#define UNDER_WAY    (SHOWS(DIALING) | SHOWS(RINGBACK) | SHOWS(CHANGING) | SHOWS(CONNECTED))

struct seen {
	unsigned states; /* SHOWS() of each call, without the tone of one that has ended */
	enum display_audio audio;
};

/* Leaves out the calls that `before` has. On a gateway, a channel other than 0 selects one call. */
static struct seen see(struct sim_host *host, const char *device,
		       const struct cluster_state *before, uint32_t channel)
{
	struct cluster_state *display = call_display(host, device);
	struct seen seen = { 0 };

	for (const struct state_shown *s = call_shown(display); s; s = s->next) {
		const struct state_shown *old = before && s->id ? call_shown(before) : NULL;

		while (old && old->id != s->id)
			old = old->next;
		if (old || (channel && s->id != channel) || (!s->id && s->state != DISPLAY_DIALING))
			continue;
		seen.states |= 1U << s->state;
		if (s->state == DISPLAY_CONNECTED)
			seen.audio = MAX(seen.audio, s->audio);
	}
	state_destroy(&display);
	return seen;
}

static struct seen see_party(const struct placing *x, const struct call_party *p)
{
	return see(x->host, p->device->name, NULL, p->role == ROLE_GATEWAY ? p->id : 0);
}

/* ---- following the call ---- */

static void on_entry(void *arg, const struct sdl_record_entry *e)
{
	struct placing *x = arg;
	ProtobufCMessage *m =
		e->app == SDL_APP_CTI && e->kind == SDL_REC_IN && e->number == SIG_NewCall
			? sdl_fields_unpack(e->number, e->payload, e->payload_len)
			: NULL;
	const struct sim_device *d =
		m ? sim_topology_device(topology_of(x->host), ((CallEvent *)m)->device) : NULL;

	if (d && d->kind != SIM_PHONE &&
	    (!x->order->application || x->order->application == e->node)) {
		text_copy(x->told, sizeof(x->told), d->name);
		x->told_ns = e->time_ns;
	}
	sdl_fields_free(&m);
}

/* The newest call that the caller has begun: an H.323 gateway tries one node after another. */
static struct call *find_call(const struct placing *x)
{
	const struct calls *all = effects_state(x->effects)->calls;
	const struct call_device *d = calls_device(all, x->order->caller);

	for (unsigned n = all->made; d && n > x->calls_before; n--) {
		struct call *c = calls_numbered(all, n);

		if (c && (c->parties ? c->parties->device == d && c->parties->outgoing
				     : d->last_call == n))
			return c;
	}
	return NULL;
}

/* A parked call that is retrieved keeps its own ID. */
static const struct call *present_call(const struct placing *x, const struct call *c)
{
	for (const struct call_step *s = c->steps; s; s = s->next)
		if (s->note->kind == NOTED(JOINED) && s->note->gci != c->gci)
			return calls_with_id(effects_state(x->effects)->calls, s->note->gci);
	return c;
}

static bool is_called(const struct placing *x, const struct call_party *p)
{
	return call_party_is_present(p) && p->role && p->role != ROLE_GATEWAY_CALL &&
	       (!p->outgoing || strcmp(p->device->name, x->order->caller) != 0);
}

static void arrive(struct placing *x, const struct call_party *p)
{
	struct call_placed *r = x->result;

	if (strcmp(r->device, p->device->name) != 0)
		r->arrived_ns = sim_host_now(x->host);
	text_copy(r->device, sizeof(r->device), p->device->name);
	text_copy(r->number, sizeof(r->number), p->line);
}

/* A phone answers its oldest call, so the key may have to be pressed again. */
static void answer(struct placing *x, const struct call_party *p)
{
	struct call_placed *r = x->result;
	struct call_answer *a = &r->answers[r->answers_n];
	const int64_t now_ns = sim_host_now(x->host);

	if (r->answers_n == CALL_ANSWERS_MAX ||
	    (r->answers_n && now_ns < a[-1].at_ns + (10 * x->look_ns << (r->answers_n - 1))))
		return;
	r->answers_n++;
	arrive(x, p);
	memcpy(a->device, r->device, sizeof(a->device));
	a->at_ns = now_ns;
	call_press(x->host, a->device, "answer", NULL, 0);
}

/* Answers the call, or returns where it must be left. */
static enum call_reach offer(struct placing *x, const struct call *c)
{
	const struct call_party *waits = NULL;

	for (const struct call_party *p = c->parties; p; p = p->next) {
		if (!is_called(x, p))
			continue;
		/* A peer that has sent only 100 Trying has the call, but does not ring. */
		if ((p->state == CTI_CALL_STATE__ACCEPTED ||
		     (p->state == CTI_CALL_STATE__OFFERING &&
		      !sim_host_outside(x->host, p->device->name))) &&
		    see_party(x, p).states & SHOWS(RINGING)) {
			answer(x, p);
			return REACH_END;
		}
		if (!strcmp(p->device->name, x->told) &&
		    sim_host_now(x->host) >= x->told_ns + x->accept_ns / 2)
			waits = p;
	}
	if (!waits)
		return REACH_END;
	arrive(x, waits);
	x->result->arrived_ns = x->told_ns;
	return REACH_APPLICATION;
}

/* Whether the call has got to an application, or to a far end that is not simulated. */
static bool has_left(void *arg)
{
	struct placing *x = arg;
	const struct call *c;

	sim_reader_read(x->reader, on_entry, x);
	effects_update(x->effects);
	c = x->order->stays_inside && x->before ? find_call(x) : NULL;
	for (const struct call_party *p = c ? c->parties : NULL; p; p = p->next) {
		const bool port =
			sim_topology_device(topology_of(x->host), p->device->name) &&
			sim_topology_device(topology_of(x->host), p->device->name)->kind !=
				SIM_PHONE;

		if (!is_called(x, p) || call_has_keys(x->host, p->device->name) ||
		    (port && strcmp(p->device->name, x->told) != 0))
			continue;
		arrive(x, p);
		x->result->reach = port ? REACH_APPLICATION : REACH_FAR_END;
	}
	return x->result->reach;
}

/* A program that ends by itself is part of what happens. */
static void pass(struct placing *x, int64_t ns)
{
	const int64_t until_ns = sim_host_now(x->host) + ns;

	while (sim_host_until(x->host, x->order->stays_inside ? has_left : NULL, x, until_ns) ==
	       SIM_BROKEN)
		sim_host_broken(x->host);
	has_left(x);
}

/* An outside peer tells only that its stream is open; the model knows whether packets arrive. */
static bool is_heard(struct placing *x, const struct call *c, struct seen caller)
{
	const struct call_party *callee = c ? c->parties : NULL;
	enum state_role own = role_of(x->host, x->order->caller), other;
	enum display_audio needed;

	while (callee && (!is_called(x, callee) || (callee->state != CTI_CALL_STATE__CONNECTED &&
						    callee->state != CTI_CALL_STATE__ONHOLD)))
		callee = callee->next;
	if (!callee)
		return false;
	arrive(x, callee);
	x->result->held = callee->state == CTI_CALL_STATE__ONHOLD;
	if (x->result->held)
		return true;
	other = role_of(x->host, callee->device->name);
	needed = other && own != ROLE_OUTSIDE_PEER && other != ROLE_OUTSIDE_PEER ? DISPLAY_HEARD
										 : DISPLAY_OPEN;
	return call_route(c).audio == CALL_AUDIO_BOTH && caller.audio >= needed &&
	       (!other || see_party(x, callee).audio >= needed);
}

/* Returns false when nothing is left to wait for. */
static bool look(struct placing *x)
{
	struct call_placed *r = x->result;
	const struct seen caller = see(x->host, x->order->caller, x->before, 0);
	const int64_t now_ns = sim_host_now(x->host);
	struct call *c = r->call = find_call(x);

	if (r->reach)
		return false;
	if (!(caller.states & UNDER_WAY))
		return !(c && (c->outcome >= CALL_FAILED || call_is_over(c))) &&
		       now_ns < x->under_way_ns + LATE_NS;
	x->under_way_ns = now_ns;
	if (!c || !(caller.states & SHOWS(CONNECTED)))
		return !c || !(r->reach = offer(x, c));
	x->connected_ns = x->connected_ns ? x->connected_ns : now_ns;
	x->heard = is_heard(x, present_call(x, c), caller) ? x->heard + 1 : 0;
	r->connected = true;
	r->works = x->heard == 2;
	return !r->works && now_ns < x->connected_ns + AUDIO_NS;
}

static bool is_busy(const struct placing *x)
{
	return sim_topology_device(topology_of(x->host), x->order->caller) &&
	       see(x->host, x->order->caller, NULL, 0).states &
		       (UNDER_WAY | SHOWS(BUSY) | SHOWS(REORDER));
}

/* The caller dials only when its CallManager has had the time to clear the last call. */
static void hang_up(struct placing *x)
{
	for (unsigned i = 0; i < HANGUPS_MAX && is_busy(x); i++) {
		x->result->hung_up = true;
		call_press(x->host, x->order->caller, "hangup", NULL, 0);
		pass(x, LATE_NS / 2);
	}
}

void calls_place(struct sim_host *host, const struct call_order *order, struct call_placed *r)
{
	struct placing x = { host,
			     order,
			     r,
			     effects_of(host, true),
			     .look_ns = LOOK_NS / sim_host_options(host)->speed,
			     .reader = sim_reader_from_now(host) };
	struct param_set params;
	int64_t waited_ns = 0;

	*r = (struct call_placed){ 0 };
	sim_host_params(host, 0, &params);
	x.accept_ns = param_ns(&params, PARAM_NEW_CALL_ACCEPT_TIMER);
	hang_up(&x);
	x.before = call_display(host, order->caller);
	x.calls_before = effects_state(x.effects)->calls->made;
	r->dialed_ns = x.under_way_ns = sim_host_now(host);

	call_press(host, order->caller, "call", order->number, order->line);
	do {
		pass(&x, MAX(x.look_ns, waited_ns / 50));
		waited_ns = sim_host_now(host) - r->dialed_ns;
	} while (look(&x) && waited_ns < CALL_PATIENCE_S * SECOND_NS &&
		 !sim_host_interrupted(host));

	r->ended_ns = sim_host_now(host);
	if (!r->works && !r->reach && !x.connected_ns)
		r->arrived_ns = x.under_way_ns;
	state_destroy(&x.before);
	sim_reader_destroy(&x.reader);
}
