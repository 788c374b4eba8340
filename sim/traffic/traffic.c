/* What callers and agents do, and when. */
#include "sim/traffic/traffic.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <utlist.h>

#include "common/base/checked.h"
#include "common/base/gateway_timer.h"
#include "common/msg/address.h"
#include "sim/base/grow.h"
#include "sim/host/host_private.h"
#include "sim/topology/trunk_place.h"

#define SECOND_NS    INT64_C(1000000000)
#define NEXT_KEY_NS  (SECOND_NS / 10)
#define DIAL_TONE_NS (5 * SECOND_NS)
#define REACTION_NS  SECOND_NS /* to a tone or to silence */
#define RETRY_NS     (5 * SECOND_NS)

struct traffic_chore {
	int64_t due_ns;
	struct caller *caller;
	const char *device; /* of an agent, with the number of the call there */
	unsigned call;
	struct traffic_chore *prev, *next;
};

static int64_t now_of(const struct traffic *t)
{
	return sim_host_now(t->host);
}

static const struct calls *calls_of(const struct traffic *t)
{
	return effects_state(effects_known(t->host))->calls;
}

static bool is_gateway(const struct traffic *t, const char *device)
{
	return sim_gateway_named(sim_host_options(t->host)->topology, device);
}

/* Most chores of a kind have the same delay, so a new one usually belongs at the end of its list. */
static void schedule(struct traffic *t, enum traffic_chore_kind kind, struct traffic_chore what)
{
	struct traffic_chore *chore = checked_malloc(sizeof(*chore));
	struct traffic_chore *first = t->chores[kind], *before = first ? first->prev : nullptr;

	*chore = what;
	while (before && before->due_ns > chore->due_ns)
		before = before == first ? nullptr : before->prev;
	DL_APPEND_ELEM(t->chores[kind], before, chore);
	t->host->people.due_ns = MIN(t->host->people.due_ns, chore->due_ns);
}

static void schedule_caller(struct traffic *t, enum traffic_chore_kind kind, struct caller *c,
			    int64_t due_ns)
{
	schedule(t, kind, (struct traffic_chore){ .due_ns = due_ns, .caller = c });
}

/* calling selects one call of a gateway. A key that finds no call does nothing. */
static void press(struct traffic *t, const char *device, const char *calling, const char *key,
		  const char *number)
{
	struct sim_program *phones = sim_host_program(t->host, "phones");
	PhoneCommand m = PHONE_COMMAND__INIT;
	struct sim_error unread;

	m.phone = (char *)device;
	m.verb = (char *)key;
	m.number = (char *)number;
	m.calling = is_gateway(t, device) ? (char *)calling : nullptr;
	if (phones)
		sim_host_post(t->host, phones, PHONES_PHONE_INIT, SIG_PhoneCommand, &m, &unread);
}

/* ---- callers ---- */

const struct traffic_keys *traffic_keys_of(const struct traffic *t, const struct caller *c)
{
	return &t->keys[c->id - 1];
}

static void schedule_key(struct traffic *t, struct caller *c, int64_t since_ns)
{
	struct traffic_keys *keys = &t->keys[c->id - 1];
	int64_t pause_ns = keys->last_ns ? NEXT_KEY_NS : TRAFFIC_FIRST_KEY_NS;

	if (keys->due || !keys->left || !*keys->left || !(c->answered_ns || c->served_ns))
		return;
	if (*keys->left == ',')
		pause_ns = SECOND_NS;
	keys->due = true;
	schedule_caller(t, CHORE_KEY, c, since_ns + pause_ns);
}

void traffic_give_keys(struct traffic *t, struct caller *c, const char *keys)
{
	t->keys[c->id - 1].left = keys;
	schedule_key(t, c, now_of(t));
}

static void press_key(struct traffic *t, struct caller *c)
{
	struct traffic_keys *keys = &t->keys[c->id - 1];

	keys->due = false;
	if (c->stage == STAGE_GONE || !*keys->left)
		return;
	if (*keys->left != ',')
		press(t, c->device, c->number, "dial", (char[]){ *keys->left, '\0' });
	keys->left++;
	keys->last_ns = now_of(t);
	t->changes++;
	schedule_key(t, c, keys->last_ns);
}

/* How long a caller waits for the call to reach a CallManager. */
static int64_t silence_ns(const struct traffic *t, const char *device)
{
	const struct sim_topology *topology = sim_host_options(t->host)->topology;
	const struct db_gateway *gateway = sim_topology_gateway(topology, device);
	const struct sim_device *phone = sim_topology_device(topology, device);

	if (gateway && !db_gateway_is_mgcp(gateway))
		return DIAL_TONE_NS + t->hunting_ns;
	return DIAL_TONE_NS + (phone && phone->sip ? t->interdigit_ns : 0);
}

struct caller *traffic_place(struct traffic *t, const char *device, const char *calling,
			     const char *to)
{
	const struct sim_device *phone =
		sim_topology_device(sim_host_options(t->host)->topology, device);
	char number[CALL_NUMBER_SIZE];
	struct caller *c;

	if (!calling && phone && phone->lines_n) {
		calling = phone->lines[0].dn;
	} else if (!calling) {
		snprintf(number, sizeof(number), "%u",
			 TRAFFIC_FIRST_NUMBER + t->host->people.outside_callers++);
		calling = number;
	}
	ledger_update(t->ledger);
	t->keys = sim_grow(t->keys, t->ledger->callers_n, sizeof(*t->keys));
	c = ledger_dial(t->ledger, device, calling);
	press(t, device, calling, "call", to);
	schedule_caller(t, CHORE_DIAL_TONE, c, c->dialed_ns + silence_ns(t, device));
	if (t->plan.patience_ns)
		schedule_caller(t, CHORE_GIVE_UP, c, c->dialed_ns + t->plan.patience_ns);
	return c;
}

/* Whether a traffic of the host is using the phone for a caller, or has yet to hang it up. */
static bool is_taken(const struct traffic *t, const char *phone)
{
	for (const struct traffic *other = traffic_first(t->host); other; other = other->next) {
		if (ledger_caller_at(other->ledger, phone))
			return true;
		for (const struct traffic_chore *c = other->chores[CHORE_HANG_UP]; c; c = c->next)
			if (!strcmp(c->caller->device, phone))
				return true;
	}
	return false;
}

/* A phone whose CallManager is silent can be used, although the model still shows its last call. */
static bool is_free(const struct traffic *t, const char *phone)
{
	const struct call_device *device = calls_device(calls_of(t), phone);

	for (const struct traffic *other = traffic_first(t->host); other; other = other->next)
		if (other->state != TRAFFIC_STOPPED && ledger_agent(other->ledger, phone))
			return false;
	if (is_taken(t, phone))
		return false;
	return !device || !device->parties ||
	       effects_hindrance(effects_known(t->host), phone, now_of(t)).kind;
}

/* NULL if all are in use. */
static const char *next_source(struct traffic *t)
{
	const size_t n = json_array_size(t->plan.from);

	if (!t->plan.take_turns)
		t->turn = 0;
	for (size_t tries = 0; tries < n; tries++) {
		const char *name = json_string_value(json_array_get(t->plan.from, t->turn++ % n));

		if (is_gateway(t, name) || is_free(t, name))
			return name;
	}
	return nullptr;
}

/* One caller arrives at a random moment of each interval, so the rate is exact but the gaps vary. */
static void schedule_arrival(struct traffic *t)
{
	const int64_t offset_ns = (int64_t)prng_below(&t->random, (uint64_t)t->plan.interval_ns);

	schedule_caller(t, CHORE_ARRIVE, nullptr, t->slot_ns + offset_ns);
	t->slot_ns += t->plan.interval_ns;
}

static void arrive(struct traffic *t)
{
	const char *source = t->state == TRAFFIC_FLOWS ? next_source(t) : nullptr;

	if (source)
		traffic_give_keys(t, traffic_place(t, source, nullptr, t->plan.to), t->plan.keys);
	else if (t->state == TRAFFIC_FLOWS)
		t->unplaced++;
	if (t->state != TRAFFIC_STOPPED)
		schedule_arrival(t);
}

void traffic_hang_up(struct traffic *t, struct caller *c)
{
	struct traffic_chore *chore;

	ledger_update(t->ledger);
	if (c->stage == STAGE_GONE) {
		LL_SEARCH_SCALAR(t->chores[CHORE_HANG_UP], chore, caller, c);
		if (!chore)
			return;
	}
	ledger_hang_up(t->ledger, c);
	press(t, c->device, c->number, "hangup", nullptr);
	LL_SEARCH_SCALAR(t->chores[CHORE_HANG_UP], chore, caller, c);
	if (chore) {
		DL_DELETE(t->chores[CHORE_HANG_UP], chore);
		free(chore);
	}
}

/* Since when the caller has talked, also with somebody who is not an agent; 0 = it does not. */
static int64_t talking_ns(const struct traffic *t, const struct caller *c)
{
	if (c->served_ns || (t->ledger->needs_person && !c->diverted_ns))
		return c->served_ns;
	return c->answered_ns;
}

static void finish(struct traffic *t, struct caller *c)
{
	const int64_t since_ns = talking_ns(t, c);

	if (!since_ns || c->stage == STAGE_GONE || now_of(t) < since_ns + t->plan.talk_ns)
		return;
	if (t->keys[c->id - 1].due)
		schedule_caller(t, CHORE_FINISH, c, now_of(t) + t->plan.talk_ns);
	else
		traffic_hang_up(t, c);
}

/* An application's answer can turn out to be only the queue, so the caller then waits after all. */
static void give_up(struct traffic *t, struct caller *c)
{
	if (c->stage == STAGE_GONE || c->served_ns)
		return;
	if (talking_ns(t, c))
		schedule_caller(t, CHORE_GIVE_UP, c, now_of(t) + t->plan.patience_ns);
	else
		traffic_hang_up(t, c);
}

static void on_moved(void *arg, struct caller *c)
{
	struct traffic *t = arg;

	t->changes++;
	if (c->stage != STAGE_GONE) {
		schedule_key(t, c, c->stage_ns);
		if (t->plan.talk_ns && talking_ns(t, c) == c->stage_ns)
			schedule_caller(t, CHORE_FINISH, c, c->stage_ns + t->plan.talk_ns);
		return;
	}
	schedule_caller(t, CHORE_HANG_UP, c, c->ended_ns + REACTION_NS);
	if (c->at && c->at_stage >= STAGE_RINGING)
		schedule(t, CHORE_LEAVE,
			 (struct traffic_chore){ .due_ns = c->ended_ns + REACTION_NS,
						 .device = c->at,
						 .call = c->call });
}

/* ---- agents ---- */

/* The agent's part in the call of a chore, or NULL. A gateway's is its channel. */
static const struct call_party *party_of(const struct traffic *t, const struct traffic_chore *chore)
{
	const struct call_device *device = calls_device(calls_of(t), chore->device);

	for (const struct call_party *p = device ? device->parties : nullptr; p; p = p->device_next)
		if (p->call->number == chore->call && !p->outgoing && p->role != ROLE_GATEWAY_CALL)
			return p;
	return nullptr;
}

static bool has_caller(const struct traffic *t, const struct call *call)
{
	for (const struct traffic *other = traffic_first(t->host); other; other = other->next) {
		const struct caller *c = ledger_caller_in(other->ledger, call);

		if (c && c->stage != STAGE_GONE)
			return true;
	}
	return false;
}

/* An application may call an agent first, and then connect a waiting caller. */
static bool is_from_application(const struct traffic *t, const struct call *call)
{
	for (const struct call_party *p = call->parties; p; p = p->next)
		if (p->outgoing && ledger_is_application(t->ledger, p))
			return true;
	return false;
}

static void on_ring(void *arg, const struct call_party *p)
{
	struct traffic *t = arg;

	t->changes++;
	/* Whose call it is may show only later. */
	if (t->ledger->active)
		schedule(t, CHORE_ANSWER,
			 (struct traffic_chore){ .due_ns = calls_of(t)->now_ns + t->plan.answer_ns,
						 .device = p->device->name,
						 .call = p->call->number });
}

static bool is_in_other_call(const struct call_party *ringing)
{
	if (ringing->role != ROLE_STATION)
		return false;
	for (const struct call_party *p = ringing->device->parties; p; p = p->device_next)
		if (p != ringing && call_party_is_present(p) && !call_party_rings(p))
			return true;
	return false;
}

static bool has_later_chore(const struct traffic *t, const struct traffic_chore *chore)
{
	for (const struct traffic_chore *c = t->chores[CHORE_ANSWER]; c; c = c->next)
		if (c->call == chore->call && c->device == chore->device)
			return true;
	return false;
}

/* The phone may not ring although its CallManager thinks so, so the key is pressed until it works. */
static void answer(struct traffic *t, struct traffic_chore chore)
{
	const struct call_party *p = party_of(t, &chore);

	if (!p || !call_party_rings(p) || has_later_chore(t, &chore))
		return;
	if (!ledger_caller_in(t->ledger, p->call) && !is_from_application(t, p->call))
		return;
	chore.due_ns = now_of(t) + REACTION_NS;
	schedule(t, CHORE_ANSWER, chore);
	if (!t->answering || is_in_other_call(p))
		return;
	press(t, chore.device, p->far, "answer", nullptr);
	chore.due_ns = now_of(t) + t->plan.alone_ns;
	if (!has_caller(t, p->call))
		schedule(t, CHORE_LEAVE_ALONE, chore);
}

static void leave(struct traffic *t, struct traffic_chore chore)
{
	const struct call_party *p = party_of(t, &chore);

	if (!p || has_caller(t, p->call) || is_in_other_call(p))
		return;
	if (!call_party_rings(p))
		press(t, chore.device, p->far, "hangup", nullptr);
	chore.due_ns = now_of(t) + RETRY_NS;
	schedule(t, CHORE_LEAVE, chore);
}

void traffic_answer_by(struct traffic *t, int64_t at_ns)
{
	for (struct traffic_chore *chore = t->chores[CHORE_ANSWER]; chore; chore = chore->next)
		chore->due_ns = MIN(chore->due_ns, at_ns);
	t->host->people.due_ns = MIN(t->host->people.due_ns, at_ns);
}

void traffic_press_at(struct traffic *t, const struct caller *c, const char *key)
{
	press(t, c->at, c->number, key, nullptr);
}

/* ---- time ---- */

static void perform(struct traffic *t, enum traffic_chore_kind kind, struct traffic_chore chore)
{
	struct caller *c = chore.caller;

	switch (kind) {
	case CHORE_ARRIVE:
		arrive(t);
		break;
	case CHORE_DIAL_TONE:
		if (!c->call)
			traffic_hang_up(t, c);
		break;
	case CHORE_KEY:
		press_key(t, c);
		break;
	case CHORE_GIVE_UP:
		give_up(t, c);
		break;
	case CHORE_FINISH:
		finish(t, c);
		break;
	case CHORE_HANG_UP:
		press(t, c->device, c->number, "hangup", nullptr);
		break;
	case CHORE_ANSWER:
		answer(t, chore);
		break;
	case CHORE_LEAVE:
	case CHORE_LEAVE_ALONE:
	case CHORE_KINDS:
		leave(t, chore);
		break;
	}
}

/* CHORE_KINDS if there is none. */
static enum traffic_chore_kind next_kind(const struct traffic *t)
{
	enum traffic_chore_kind next = CHORE_KINDS;

	for (enum traffic_chore_kind kind = 0; kind < CHORE_KINDS; kind++) {
		const struct traffic_chore *first = t->chores[kind];

		if (first && (next == CHORE_KINDS || first->due_ns < t->chores[next]->due_ns))
			next = kind;
	}
	return next;
}

/* Returns when the next chore is due. */
static int64_t perform_due(struct traffic *t)
{
	for (enum traffic_chore_kind kind; (kind = next_kind(t)) != CHORE_KINDS;) {
		struct traffic_chore *first = t->chores[kind];
		const struct traffic_chore chore = *first;

		if (chore.due_ns > now_of(t))
			return chore.due_ns;
		DL_DELETE(t->chores[kind], first);
		free(first);
		perform(t, kind, chore);
	}
	return INT64_MAX;
}

static void act(struct sim_host *host)
{
	struct sim_people *people = &host->people;
	int64_t due_ns = INT64_MAX;

	people->watching = false;
	for (struct traffic *t = people->traffic; t; t = t->next) {
		ledger_update(t->ledger);
		people->watching |= t->ledger->active != nullptr;
		due_ns = MIN(due_ns, t->ledger->look_ns);
	}
	if (sim_host_now(host) >= people->due_ns) {
		people->due_ns = INT64_MAX;
		for (struct traffic *t = people->traffic; t; t = t->next) {
			const int64_t next_ns = perform_due(t);

			people->due_ns = MIN(people->due_ns, next_ns);
			people->watching |= t->ledger->active != nullptr;
		}
	}
	people->look_ns = due_ns;
}

/* ---- life ---- */

struct traffic *traffic_first(const struct sim_host *host)
{
	return host->people.traffic;
}

struct traffic *traffic_find(const struct sim_host *host, unsigned id)
{
	struct traffic *t;

	LL_SEARCH_SCALAR(host->people.traffic, t, id, id);
	return t;
}

void traffic_destroy(struct traffic **traffic)
{
	struct traffic *t = *traffic;

	if (!t)
		return;
	LL_DELETE(t->host->people.traffic, t);
	for (size_t kind = 0; kind < CHORE_KINDS; kind++)
		for (struct traffic_chore *chore = t->chores[kind], *next; chore; chore = next) {
			next = chore->next;
			free(chore);
		}
	ledger_destroy(&t->ledger);
	json_decref(t->plan.from);
	free(t->keys);
	free(t);
	*traffic = nullptr;
}

static void stop_all(struct sim_host *host)
{
	for (struct traffic *t = host->people.traffic; t; t = t->next)
		t->state = TRAFFIC_STOPPED;
}

static void destroy_all(struct sim_host *host)
{
	for (struct traffic *t; (t = host->people.traffic);)
		traffic_destroy(&t);
}

struct traffic *traffic_start(struct sim_host *host, const struct traffic_plan *plan)
{
	struct sim_people *people = &host->people;
	struct traffic *t = checked_calloc(1, sizeof(*t));
	struct param_set params;
	char purpose[32];

	if (!people->traffic)
		people->due_ns = INT64_MAX;
	people->act = act;
	people->stop = stop_all;
	people->destroy = destroy_all;
	t->id = ++people->started;
	t->host = host;
	t->plan = *plan;
	t->answering = true;
	sim_host_params(host, 0, &params);
	t->interdigit_ns = param_ns(&params, PARAM_T302_TIMER);
	t->hunting_ns = 2 * gateway_timeout_ns(&params, PARAM_H225_CONNECT_TIMEOUT);
	t->ledger = ledger_new(host, (struct ledger_owner){ on_moved, on_ring, t });
	LL_APPEND(people->traffic, t);
	snprintf(purpose, sizeof(purpose), "arrivals %u", t->id);
	prng_key(&t->random, plan->seed, "traffic", purpose);
	t->slot_ns = sim_host_now(host);
	if (plan->interval_ns)
		schedule_arrival(t);
	return t;
}
