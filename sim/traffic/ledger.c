/* Follows each caller through the calls of the model. */
#include "sim/traffic/ledger_private.h"

#include <stdlib.h>
#include <string.h>
#include <utlist.h>

#include "common/base/checked.h"
#include "common/base/quick_text.h"
#include "sim/base/grow.h"
#include "sim/base/hash_table.h"
#include "sim/topology/trunk_place.h"

#define MARGIN_NS (10 * SECOND_NS)

static const struct sim_topology *topology_of(const struct ledger *l)
{
	return sim_host_options(l->host)->topology;
}

/* ---- finding ---- */

static struct ledger_device *device_in(struct ledger_device **table, const char *name)
{
	const size_t length = strlen(name);
	struct ledger_device *d;

	HASH_FIND(hh, *table, name, length, d);
	if (!d) {
		d = checked_calloc(1, sizeof(*d) + length + 1);
		memcpy(d->name, name, length);
		HASH_ADD_KEYPTR(hh, *table, d->name, length, d);
	}
	return d;
}

void ledger_add_device(struct ledger *l, const char *device)
{
	device_in(&l->path, device);
}

struct caller *ledger_caller_in(const struct ledger *l, const struct call *call)
{
	struct ledger_link *link;

	HASH_FIND(hh, l->links, &call->number, sizeof(call->number), link);
	return link ? link->caller : nullptr;
}

struct caller *ledger_caller_at(const struct ledger *l, const char *phone)
{
	struct ledger_device *d;

	HASH_FIND_STR(l->sources, phone, d);
	return d ? d->caller : nullptr;
}

const struct call *ledger_call_of(const struct ledger *l, const struct caller *c)
{
	return c->call ? calls_numbered(ledger_calls(l), c->call) : nullptr;
}

bool ledger_is_application(const struct ledger *l, const struct call_party *p)
{
	const struct sim_device *d = sim_topology_device(topology_of(l), p->device->name);

	return d && d->kind != SIM_PHONE;
}

static uint64_t leg_of(const struct call_party *p)
{
	return (uint64_t)p->node << 32 | p->id;
}

static void link_call(struct ledger *l, struct caller *c, struct call *call)
{
	struct ledger_link *link;

	HASH_FIND(hh, l->links, &call->number, sizeof(call->number), link);
	if (!link) {
		link = checked_calloc(1, sizeof(*link));
		link->call = call->number;
		HASH_ADD(hh, l->links, call, sizeof(link->call), link);
	}
	link->caller = c;
	if (!c->routed_ns)
		c->routed_ns = ledger_now(l);
	c->call = call->number;
	c->gci = call->gci;
	call->kept |= c->id <= LEDGER_STORIES_MAX;
}

/* ---- stages ---- */

static void enter(struct ledger *l, struct caller *c, enum caller_stage stage, int64_t now_ns)
{
	c->stage = stage;
	c->stage_ns = now_ns;
	l->owner.moved(l->owner.arg, c);
}

static void keep_story(struct ledger *l, const struct caller *c)
{
	struct call *call = calls_numbered(ledger_calls(l), c->call);
	const bool ordinary = ledger_outcome(l, c) == CALLER_SERVED && !c->offered_twice;

	if (!call || call->kept || ordinary || l->kept_unserved == LEDGER_STORIES_MAX)
		return;
	call->kept = true;
	l->kept_unserved++;
}

static void finish(struct ledger *l, struct caller *c, enum caller_end end, int64_t now_ns)
{
	if (caller_is_waiting(l, c))
		ledger_end_wait(l, c, now_ns);
	c->end = end;
	c->ended_ns = now_ns;
	DL_DELETE(l->active, c);
	if (ledger_caller_at(l, c->device) == c)
		device_in(&l->sources, c->device)->caller = nullptr;
	enter(l, c, STAGE_GONE, now_ns);
	keep_story(l, c);
}

/* The party by which the caller hears the call: a phone's leg, or a gateway's channel. */
static const struct call_party *own_end(const struct caller *c, const struct call *call)
{
	const struct call_party *leg = nullptr, *channel = nullptr;

	for (const struct call_party *p = call->parties; p; p = p->next) {
		if (p->role == ROLE_GATEWAY && p->outgoing && !strcmp(p->line, c->number))
			channel = p;
		else if (p->role != ROLE_GATEWAY && leg_of(p) == c->leg)
			leg = p;
	}
	return channel ? channel : leg;
}

/* Of a simulated gateway, the channel stands for the party, and not its leg. */
static bool is_other_end(const struct caller *c, const struct call_party *own,
			 const struct call_party *p)
{
	if (p == own || !call_party_is_present(p) || !p->role || p->role == ROLE_GATEWAY_CALL)
		return false;
	return p->role == ROLE_GATEWAY || leg_of(p) != c->leg;
}

static enum caller_stage stage_at(const struct ledger *l, const struct call_party *p)
{
	if (ledger_is_application(l, p))
		return p->state == CTI_CALL_STATE__OFFERING ? STAGE_OFFERED : STAGE_QUEUED;
	if (p->state == CTI_CALL_STATE__CONNECTED)
		return STAGE_TALKING;
	return p->state == CTI_CALL_STATE__ONHOLD ? STAGE_HELD : STAGE_RINGING;
}

/* Of several, the one with the latest stage. NULL if the caller is alone. */
static const struct call_party *other_end(const struct ledger *l, const struct caller *c,
					  const struct call_party *own)
{
	const struct call_party *best = nullptr;

	for (const struct call_party *p = own->call->parties; p; p = p->next)
		if (is_other_end(c, own, p) && (!best || stage_at(l, p) > stage_at(l, best)))
			best = p;
	return best;
}

static void note_answer(struct ledger *l, struct caller *c, const struct call_party *p)
{
	const bool person = !ledger_is_application(l, p);
	int64_t *first_ns = person ? &c->served_ns : &c->answered_ns;
	struct ledger_agent *agent;

	if (*first_ns || c->served_ns)
		return;
	agent = ledger_add_agent(l, p->device->name, person);
	if (person && !c->diverted_ns)
		l->needs_person = true;
	if (l->named_agents && person && !agent->named && !c->diverted_ns) {
		ledger_end_wait(l, c, ledger_now(l));
		c->diverted_ns = ledger_now(l);
	}
	if (person || !l->needs_person)
		ledger_answered(l, c, agent);
	c->agent = agent;
	*first_ns = ledger_now(l);
}

static void arrive(struct ledger *l, struct caller *c, const struct call_party *p)
{
	const enum caller_stage stage = stage_at(l, p);
	const bool moves = c->at != p->device->name;
	const bool answers = p->state == CTI_CALL_STATE__CONNECTED && !c->answered_ns;

	/* An agent who does not answer commonly forwards the call back to the queue. */
	if (moves && stage <= STAGE_QUEUED && c->at_stage == STAGE_RINGING && !c->ignored)
		c->diverted_ns = 0;
	if (stage == STAGE_RINGING && !c->diverted_ns)
		l->needs_person = true;
	if (moves && stage <= STAGE_QUEUED)
		ledger_add_device(l, p->device->name);
	c->at = p->device->name;
	c->at_stage = stage;
	c->at_state = p->state;
	text_copy(c->at_number, sizeof(c->at_number), p->line);
	if (p->state == CTI_CALL_STATE__CONNECTED)
		note_answer(l, c, p);
	if (moves || stage != c->stage || (answers && stage == STAGE_QUEUED))
		enter(l, c, stage, ledger_now(l));
}

static bool is_parked(const struct call *call)
{
	for (const struct call_step *s = call->steps ? call->steps->prev : nullptr;
	     s && s != call->steps; s = s->prev) {
		if (s->note->kind == NOTED(PARK_NUMBER) || s->note->kind == NOTED(LEFT))
			return true;
		if (s->note->kind == NOTED(OFFERED) || s->note->kind == NOTED(HUNG_UP))
			return false;
	}
	return false;
}

static enum caller_end end_of(const struct caller *c, const struct call *call)
{
	const struct call_step *reason = call_reason(call);
	const NoteKind kind = reason ? reason->note->kind : 0;

	if (kind == NOTED(NOT_ACCEPTED))
		return END_IGNORED;
	if (c->preserved || (kind != NOTED(HUNG_UP) && kind != NOTED(DECLINED)))
		return END_FAILED;
	return strcmp(reason->note->device, c->device) ? END_TURNED_AWAY : END_HUNG_UP;
}

static void fail(struct ledger *l, struct caller *c, const struct call *call)
{
	const enum caller_end end = end_of(c, call);

	/* An application may turn callers away for lack of agents. */
	if (end == END_TURNED_AWAY && caller_is_waiting(l, c) && l->lack.until_ns > c->dialed_ns)
		c->excuse = (struct ledger_excuse){ l->lack.fault, "CMF-12" };
	else if (end == END_TURNED_AWAY || end == END_HUNG_UP)
		c->excuse = (struct ledger_excuse){};
	else if (!c->excuse.fault && !c->diverted_ns)
		c->excuse = ledger_excuse(l, c, nullptr, ledger_now(l));
	finish(l, c, end, ledger_now(l));
}

static bool is_uncontrolled(const struct call_party *p)
{
	return p && p->control != PARTY_CONTROLLED;
}

static void review(struct ledger *l, struct caller *c)
{
	const struct call *call = ledger_call_of(l, c);
	const struct call_party *own = call ? own_end(c, call) : nullptr;
	const struct call_party *other = own ? other_end(l, c, own) : nullptr;

	if (!call)
		return;
	l->incomplete |= call->outcome == CALL_NOT_KNOWN;
	if (own ? !call_party_is_present(own) : call_is_over(call)) {
		fail(l, c, call);
		return;
	}
	c->preserved |= is_uncontrolled(own) || is_uncontrolled(other);
	if (other) {
		arrive(l, c, other);
	} else if (c->at && c->at_state != CTI_CALL_STATE__IDLE && is_parked(call)) {
		c->at_state = CTI_CALL_STATE__IDLE;
		enter(l, c, c->served_ns ? STAGE_HELD : STAGE_QUEUED, ledger_now(l));
	}
	if (!c->served_ns && !c->diverted_ns && !c->stranded_ns) {
		c->waited_at = c->at;
		c->waited_state = c->at_state;
	}
	/* Nobody can pass a preserved call on (CAL-04). */
	if (c->preserved && c->answered_ns && caller_is_waiting(l, c))
		fail(l, c, call);
}

/* ---- the events of the model ---- */

static void mark(struct ledger *l, struct caller *c)
{
	if (c->dirty)
		return;
	c->dirty = true;
	l->dirty = sim_grow(l->dirty, l->dirty_n, sizeof(*l->dirty));
	l->dirty[l->dirty_n++] = c;
}

static struct caller *caller_of_channel(const struct ledger *l, const struct call_party *p)
{
	for (struct caller *c = l->active ? l->active->prev : nullptr; c; c = c->prev) {
		if (!strcmp(c->number, p->line) && !strcmp(c->device, p->device->name))
			return c;
		if (c == l->active)
			break;
	}
	return nullptr;
}

/* A transfer moves a leg to another call, with its ID. */
static struct caller *caller_of_leg(const struct ledger *l, const struct call_party *p)
{
	const struct call_party *same = p->device->parties;

	while (same && (same == p || same->role != p->role || leg_of(same) != leg_of(p)))
		same = same->device_next;
	if (same) {
		struct caller *c = ledger_caller_in(l, same->call);

		return c && c->leg == leg_of(p) ? c : nullptr;
	}
	return nullptr;
}

static void on_step(struct ledger *l, struct caller *c, const struct call *call,
		    const struct call_step *step)
{
	const NoteKind kind = step->note->kind;

	c->preserved |= kind == NOTED(PRESERVED);
	if (c->diverted_ns)
		return;
	if (call_step_is_obstacle(step)) {
		c->obstacle = kind;
		c->excuse = ledger_excuse(l, c, step, ledger_now(l));
	} else if (kind == NOTED(SENT_ON) && !c->served_ns && call_forward_step(call, step)) {
		ledger_end_wait(l, c, ledger_now(l));
		c->diverted_ns = ledger_now(l);
		c->ignored = c->obstacle == NOTED(NOT_ACCEPTED);
	} else if (kind == NOTED(OFFERED) || kind == NOTED(NOT_SENT_ON)) {
		c->obstacle = 0;
		c->excuse = (struct ledger_excuse){};
	}
}

static void note_leg(struct caller *c, const struct call_party *p)
{
	if (p->outgoing && p->role != ROLE_GATEWAY && !strcmp(p->device->name, c->device) && !c->at)
		c->leg = leg_of(p);
}

/* A gateway logs its channel only after the CallManager has routed the call. */
static void catch_up(struct ledger *l, struct caller *c, const struct call *call)
{
	for (const struct call_party *p = call->parties; p; p = p->next)
		note_leg(c, p);
	for (const struct call_step *step = call->steps; step; step = step->next)
		on_step(l, c, call, step);
}

static void on_join(struct ledger *l, const struct call_party *p)
{
	struct caller *c = p->role == ROLE_GATEWAY ? nullptr : caller_of_leg(l, p);

	if (!c && p->outgoing && p->role == ROLE_GATEWAY) {
		c = caller_of_channel(l, p);
	} else if (!c && p->outgoing) {
		c = ledger_caller_at(l, p->device->name);
		c = c && !c->call ? c : nullptr;
	}
	if (c && c->stage != STAGE_GONE) {
		const bool late = !c->call && p->role == ROLE_GATEWAY;

		link_call(l, c, p->call);
		if (late)
			catch_up(l, c, p->call);
	}
	c = ledger_caller_in(l, p->call);
	if (c)
		note_leg(c, p);
}

/* A call that is refused before it has a leg has no party. */
static void on_end(struct ledger *l, struct call *call)
{
	for (struct caller *c = call->parties ? nullptr : l->active; c; c = c->next) {
		const struct call_device *d = calls_device(ledger_calls(l), c->device);

		if (c->call || !d || d->last_call != call->number || !ledger_caller_at(l, d->name))
			continue;
		link_call(l, c, call);
		if (call->steps)
			c->excuse = ledger_excuse(l, c, call->steps->prev, ledger_now(l));
	}
}

static void on_offer(struct ledger *l, const struct call *call, const struct call_step *step)
{
	const struct call_device *device = calls_device(ledger_calls(l), step->note->device);
	const struct call_party *p =
		device && device->parties ? device->parties->device_prev : nullptr;
	struct ledger_agent *agent = ledger_agent(l, step->note->device);
	struct caller *c = ledger_caller_in(l, call);
	const struct call_step *cause = step;

	if (agent && p && !agent->free_ns && p != device->parties)
		agent->doubled += call_party_is_present(p->device_prev);
	if (!c || !p || ledger_is_application(l, p))
		return;
	while (cause != call->steps && cause->note->kind != NOTED(SENT_ON))
		cause = cause->prev;
	if (c->served_ns || (c->rang && cause->note->feature == FEATURE_REASON__REDIRECT))
		c->offered_twice = true;
	c->rang = true;
}

static void on_call(void *arg, const struct call_event *event)
{
	struct ledger *l = arg;
	const struct call_party *p = event->party;
	struct caller *c;

	if (event->call->trial)
		return;
	if (event->kind == CALL_PARTY_JOINS)
		on_join(l, p);
	else if (event->kind == CALL_ENDS)
		on_end(l, event->call);
	else if (event->kind == CALL_STEP && event->step->note->kind == NOTED(OFFERED))
		on_offer(l, event->call, event->step);
	if (event->kind == CALL_PARTY_JOINS || event->kind == CALL_PARTY_LEAVES ||
	    event->kind == CALL_PARTY_CHANGES)
		ledger_agent_changed(l, p->device);
	if (event->kind == CALL_PARTY_CHANGES && p->state != event->before && call_party_rings(p) &&
	    !ledger_is_application(l, p))
		l->owner.rings(l->owner.arg, p);
	c = ledger_caller_in(l, event->call);
	if (!c || c->stage == STAGE_GONE)
		return;
	if (event->kind == CALL_STEP && c->call == event->call->number)
		on_step(l, c, event->call, event->step);
	mark(l, c);
}

/* One entry can change several parties, so the callers are reviewed when it is complete. */
static void review_changed(struct ledger *l)
{
	for (size_t i = 0; i < l->dirty_n; i++) {
		l->dirty[i]->dirty = false;
		if (l->dirty[i]->stage != STAGE_GONE)
			review(l, l->dirty[i]);
	}
	l->dirty_n = 0;
}

static void on_entry(void *arg, const struct sdl_record_entry *entry)
{
	struct ledger *l = arg;

	ledger_look(l, entry->time_ns);
	ledger_note_event(l, entry);
	review_changed(l);
}

/* ---- the owner ---- */

void ledger_update(struct ledger *l)
{
	effects_update(l->effects);
	review_changed(l);
	ledger_look(l, sim_host_now(l->host));
	l->incomplete |= effects_incomplete(l->effects) && !l->was_incomplete;
}

struct caller *ledger_dial(struct ledger *l, const char *device, const char *number)
{
	struct ledger_device *source = device_in(&l->sources, device);
	struct caller *c = checked_calloc(1, sizeof(*c));

	l->callers = sim_grow(l->callers, l->callers_n, sizeof(*l->callers));
	l->callers[l->callers_n++] = c;
	c->id = (unsigned)l->callers_n;
	c->device = source->name;
	text_copy(c->number, sizeof(c->number), number);
	c->dialed_ns = c->stage_ns = sim_host_now(l->host);
	c->disturbed = !l->working_ns;
	if (!sim_gateway_named(topology_of(l), device))
		source->caller = c;
	DL_APPEND(l->active, c);
	/* A call that no server sees has no other chance of an excuse. */
	c->excuse = ledger_excuse(l, c, nullptr, c->dialed_ns);
	return c;
}

void ledger_hang_up(struct ledger *l, struct caller *c)
{
	const int64_t now_ns = sim_host_now(l->host);
	const struct call *call = ledger_call_of(l, c);

	if (c->stage == STAGE_GONE)
		return;
	if (!c->call) {
		finish(l, c, END_FAILED, now_ns);
		return;
	}
	if (caller_is_waiting(l, c) || (call && call_is_silent(call)))
		c->excuse = ledger_excuse(l, c, nullptr, now_ns);
	else if (!c->diverted_ns)
		c->excuse = (struct ledger_excuse){};
	finish(l, c, END_HUNG_UP, now_ns);
}

struct ledger *ledger_new(struct sim_host *host, struct ledger_owner owner)
{
	struct ledger *l = checked_calloc(1, sizeof(*l));

	l->host = host;
	l->owner = owner;
	l->effects = effects_of(host, false);
	l->was_incomplete = effects_incomplete(l->effects);
	l->margin_ns = MARGIN_NS;
	l->began_ns = l->working_ns = sim_host_now(host);
	l->watcher = (struct effect_watcher){ .call = on_call, .entry = on_entry, .arg = l };
	effects_watch(l->effects, &l->watcher);
	return l;
}

void ledger_destroy(struct ledger **ledger)
{
	struct ledger *l = *ledger;

	if (!l)
		return;
	effects_unwatch(l->effects, &l->watcher);
	SIM_FREE_TABLE(l->links);
	SIM_FREE_TABLE(l->path);
	SIM_FREE_TABLE(l->sources);
	SIM_FREE_TABLE(l->agents);
	for (size_t i = 0; i < l->callers_n; i++)
		free(l->callers[i]);
	free(l->callers);
	free(l->dirty);
	free(l);
	*ledger = nullptr;
}
