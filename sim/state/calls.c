/* The calls of the model, and their steps. */
#include "sim/state/calls_private.h"

#include <jansson.h>
#include <stdlib.h>
#include <string.h>
#include <utlist.h>

#include "common/base/same_text.h"
#include "common/base/checked.h"
#include "common/base/phone_model.h"
#include "common/base/quick_text.h"
#include "common/msg/address.h"
#include "common/msg/clone.h"
#include "sdl/view/fields.h"
#include "sim/host/host_private.h"

#define TRIAL_BIT  0x80000000U /* in the action of a tag */
#define NUMBER_KEY (UINT64_C(1) << 63)

struct calls *calls_new(call_observer *observer, void *arg)
{
	struct calls *all = checked_calloc(1, sizeof(*all));

	all->observer = observer;
	all->observer_arg = arg;
	return all;
}

void calls_tell(struct calls *all, struct call_event event)
{
	if (all->observer)
		all->observer(all->observer_arg, &event);
}

/* ---- finding ---- */

static void *find(const struct call_key *table, uint64_t key)
{
	struct call_key *entry;

	HASH_FIND(hh, table, &key, sizeof(key), entry);
	return entry ? entry->of : NULL;
}

static void unindex(struct call_key **table, struct call_key *entry)
{
	if (entry && entry->of) {
		HASH_DEL(*table, entry);
		entry->of = NULL;
	}
}

void calls_index(struct call_key **table, struct call_key *entry, uint64_t key, void *of)
{
	struct call_key *old;

	HASH_FIND(hh, *table, &key, sizeof(key), old);
	unindex(table, old);
	entry->key = key;
	entry->of = of;
	HASH_ADD(hh, *table, key, sizeof(key), entry);
}

struct call *calls_numbered(const struct calls *all, unsigned number)
{
	return find(all->by_id, NUMBER_KEY | number);
}

struct call_party *calls_party(const struct calls *all, uint64_t key)
{
	return find(all->parties, key);
}

struct call *calls_with_id(const struct calls *all, uint64_t id)
{
	const struct call_party *p = calls_party(all, id);

	return p ? p->call : find(all->by_id, id);
}

/* ---- beginning and end ---- */

static void drop(struct calls *all, struct call **list, struct call *c)
{
	for (struct call_party *p = c->parties; p; p = p->next) {
		calls_close_party(all, p);
		for (size_t i = 0; i < 3; i++)
			unindex(&all->parties, &p->keys[i]);
	}
	for (const struct call_step *step = c->steps; step; step = step->next)
		free(step->note);
	FREE_LIST(c->parties);
	FREE_LIST(c->steps);
	unindex(&all->by_id, &c->keys[0]);
	unindex(&all->by_id, &c->keys[1]);
	DL_DELETE(*list, c);
	free(c->mark);
	free(c);
}

void calls_destroy(struct calls **calls)
{
	struct calls *all = *calls;
	struct call_device *d;

	if (!all)
		return;
	all->observer = NULL;
	calls_forget_records(all, 0);
	while (all->live)
		drop(all, &all->live, all->live);
	while (all->ended)
		drop(all, &all->ended, all->ended);
	while (all->kept)
		drop(all, &all->kept, all->kept);
	d = all->devices;
	HASH_CLEAR(hh, all->devices);
	for (struct call_device *next; d; d = next) {
		next = d->hh.next;
		free(d);
	}
	json_decref(all->peers);
	free(all);
	*calls = NULL;
}

static void make_room(struct calls *all)
{
	for (; all->ended && all->ended_n > CALLS_ENDED_MAX; all->ended_n--) {
		struct call *oldest = all->ended;

		if (oldest->kept) {
			DL_DELETE(all->ended, oldest);
			DL_APPEND(all->kept, oldest);
			oldest->stage = CALL_ARCHIVED;
		} else {
			drop(all, &all->ended, oldest);
			all->dropped++;
		}
	}
}

static struct call *begin(struct calls *all, uint64_t gci, uint32_t trial)
{
	struct call *c = checked_calloc(1, sizeof(*c));

	make_room(all);
	c->gci = gci;
	c->trial = trial;
	c->number = ++all->made;
	c->began_ns = all->now_ns;
	DL_APPEND(all->live, c);
	calls_index(&all->by_id, &c->keys[0], NUMBER_KEY | c->number, c);
	if (gci)
		calls_index(&all->by_id, &c->keys[1], gci, c);
	calls_tell(all, (struct call_event){ CALL_BEGINS, .call = c });
	return c;
}

struct call *calls_get(struct calls *all, uint64_t gci, bool fresh)
{
	struct call *c = fresh || !gci ? NULL : find(all->by_id, gci);

	if (!c || c->stage == CALL_ARCHIVED)
		return begin(all, gci, 0);
	if (call_is_over(c)) { /* a called party is told of it after the caller has left */
		DL_DELETE(all->ended, c);
		DL_APPEND(all->live, c);
		all->ended_n--;
		c->stage = CALL_LIVE;
	}
	return c;
}

void calls_fail(struct calls *all, struct call *c, uint32_t cause)
{
	if (c->outcome >= CALL_ANSWERED)
		return;
	c->outcome = CALL_FAILED;
	c->cause = cause;
	calls_tell(all, (struct call_event){ CALL_FAILS, .call = c });
}

void calls_end(struct calls *all, struct call *c)
{
	if (call_is_over(c))
		return;
	c->stage = CALL_OVER;
	c->ended_ns = all->now_ns;
	if ((call_is_lost(c) ||
	     ((call_has_failed_party(c) || call_is_silent(c)) && !call_is_hung_up(c))) &&
	    c->outcome < CALL_FAILED)
		c->outcome = c->answered ? CALL_DROPPED : CALL_FAILED;
	else if (c->outcome < CALL_FAILED && !c->trial)
		c->outcome = CALL_ENDED;
	/* A leg that is being transferred does not log the loss of its device. */
	for (const struct call_party *p = c->parties; p; p = p->next)
		if (p->standing == PARTY_GIVEN_UP && !call_reason(c))
			calls_add_step(all, c, p->node,
				       &(CallNote){ .kind = NOTED(DEVICE_LOST),
						    .number = (char *)p->line,
						    .device = p->device->name });
	DL_DELETE(all->live, c);
	DL_APPEND(all->ended, c);
	all->ended_n++;
	calls_tell(all, (struct call_event){ CALL_ENDS, .call = c });
}

/* ---- steps ---- */

static CallNote *keep_note(const CallNote *note)
{
	CallNote whole = *note;
	char **const strings[] = { &whole.number,	    &whole.pattern,  &whole.partition,
				   &whole.device,	    &whole.group,    &whole.to,
				   &whole.calling,	    &whole.keys,     &whole.hidden,
				   &whole.hidden_partition, &whole.pool_list };

	whole.base = (ProtobufCMessage)PROTOBUF_C_MESSAGE_INIT(&call_note__descriptor);
	for (size_t i = 0; i < sizeof(strings) / sizeof(strings[0]); i++)
		*strings[i] = *strings[i] ? *strings[i] : (char *)"";
	return msg_clone(&whole);
}

/* On one node, the held leg gets its music before the holder's device hears of the hold. */
static bool is_music_of_hold(const struct call *c, const struct call_step *hold)
{
	const struct call_step *last = c->steps ? c->steps->prev : NULL;

	return last && last != c->steps && last->prev->note->kind != NOTED(HELD) &&
	       (last->note->kind == NOTED(RESOURCE_USED) ||
		last->note->kind == NOTED(NO_RESOURCE)) &&
	       last->note->value == MEDIA_TYPE__MEDIA_MUSIC && last->node == hold->node;
}

void calls_add_step(struct calls *all, struct call *c, uint8_t node, const CallNote *note)
{
	struct call_step *step = checked_calloc(1, sizeof(*step)), *middle = c->steps;

	*step = (struct call_step){ keep_note(note), all->now_ns, .node = node,
				    .severed = c->severed };
	if (c->steps_n == CALL_STEPS_MAX) {
		for (unsigned i = 0; i < CALL_STEPS_MAX / 2; i++)
			middle = middle->next;
		DL_DELETE(c->steps, middle);
		free(middle->note);
		free(middle);
		c->steps_n--;
		c->steps_omitted++;
	}
	if (note->kind == NOTED(HELD) && is_music_of_hold(c, step)) {
		middle = c->steps->prev;
		DL_PREPEND_ELEM(c->steps, middle, step);
	} else {
		DL_APPEND(c->steps, step);
	}
	c->steps_n++;
	if (note->kind <= NOTED(AWAITS_DIGITS) && c->steps_n == 1)
		text_copy(c->dialed, sizeof(c->dialed), note->number);
	if (note->kind == NOTED(OFFERED) && c->outcome == CALL_DIALING)
		c->outcome = CALL_OFFERED;
	c->silenced |= call_step_silences(step);
	calls_tell(all, (struct call_event){ CALL_STEP, .call = c, .step = step });
}

bool call_step_silences(const struct call_step *step)
{
	return (step->note->kind == NOTED(RESOURCE_OFF) ||
		step->note->kind == NOTED(RESOURCE_CUT_OFF)) &&
	       step->note->value != MEDIA_TYPE__MEDIA_MUSIC;
}

bool call_step_is_obstacle(const struct call_step *step)
{
	switch (step->note->kind) {
	case NOTED(TRANSLATED):
	case NOTED(ROUTE_PATTERN):
	case NOTED(LINE):
	case NOTED(SHARED_LINE):
	case NOTED(HUNT_PILOT):
	case NOTED(PARK_NUMBER):
	case NOTED(AWAITS_DIGITS):
	case NOTED(OFFERED):
	case NOTED(FORWARDS_ALL):
	case NOTED(SENT_ON):
	case NOTED(NOT_SENT_ON):
	case NOTED(JOINED):
	case NOTED(HUNT_OVER):
	case NOTED(HUNG_UP):
	case NOTED(LEFT):
	case NOTED(STREAM_LOST):
	case NOTED(PRESERVED):
	case NOTED(ANSWERED):
	case NOTED(HELD):
	case NOTED(RESUMED):
	case NOTED(RESOURCE_USED):
	case NOTED(RESOURCE_REQUIRED): /* the step before it has the reason */
	case NOTED(NO_FEATURES):
	case NOTED(NO_DIGITS):
		return false;
	case NOTED(MEMBER):
		return !step->note->value;
	default:
		return true;
	}
}

/* A gateway that one node lacked is no reason if the call reached it through another. */
static bool found_gateway(const struct call *c, const struct call_step *step)
{
	return step->note->kind == NOTED(GATEWAY_ABSENT) && !step->fault &&
	       same_text(call_route(c).gateway, step->note->device);
}

const struct call_step *call_reason(const struct call *c)
{
	const bool failed = c->outcome == CALL_FAILED || c->outcome == CALL_DROPPED;
	const struct call_step *reason = NULL;

	for (const struct call_step *step = c->steps; step; step = step->next)
		if ((call_step_is_obstacle(step) && !found_gateway(c, step)) ||
		    (!failed &&
		     (step->note->kind == NOTED(HUNG_UP) || step->note->old_gci ||
		      step->note->kind == NOTED(LEFT) || step->note->kind == NOTED(STREAM_LOST))))
			reason = step;
	return reason;
}

/* ---- detail records ---- */

struct call_record {
	uint64_t leg, gci;
	int64_t began_ns;
	UT_hash_handle hh;
};

static void on_record(struct calls *all, uint64_t leg, const CallNote *note)
{
	struct call_record *r;

	HASH_FIND(hh, all->records, &leg, sizeof(leg), r);
	if (r) {
		HASH_DEL(all->records, r);
		free(r);
	}
	if (note->kind != NOTED(RECORD_OPENED))
		return;
	r = checked_calloc(1, sizeof(*r));
	r->leg = leg;
	r->gci = note->gci;
	r->began_ns = all->now_ns;
	HASH_ADD(hh, all->records, leg, sizeof(leg), r);
}

void calls_forget_records(struct calls *all, uint8_t node)
{
	struct call_record *r = all->records;

	HASH_CLEAR(hh, all->records);
	for (struct call_record *next; r; r = next) {
		struct call *c = find(all->by_id, r->gci);

		next = r->hh.next;
		if (node && sdl_pid_unpack(r->leg).node != node) {
			HASH_ADD(hh, all->records, leg, sizeof(r->leg), r);
			continue;
		}
		if (node && c && !c->unrecorded++) {
			c->unrecorded_at = node;
			c->unrecorded_ns = r->began_ns;
		}
		free(r);
	}
}

/* ---- notes ---- */

static uint32_t trial_of(const struct sdl_record_entry *e)
{
	return sim_tag_action(&e->tag) & TRIAL_BIT ? sim_tag_action(&e->tag) : 0;
}

bool calls_is_trial(const struct sdl_record_entry *e)
{
	return trial_of(e) != 0;
}

static void on_note(struct calls *all, const struct sdl_record_entry *e, const CallNote *note)
{
	struct call *c = note->gci ? find(all->by_id, note->gci) : NULL;
	struct call *old = note->old_gci != note->gci ? find(all->by_id, note->old_gci) : NULL;

	if (note->kind == NOTED(RECORD_OPENED) || note->kind == NOTED(RECORD_CLOSED)) {
		on_record(all, sdl_pid_pack(e->to), note);
		return;
	}
	/* These can name the call by one of its legs, and can arrive after its end. */
	if (note->kind >= NOTED(RESOURCE_USED) && note->kind <= NOTED(RESOURCE_CUT_OFF)) {
		c = c ? c : calls_with_id(all, note->gci);
		if (!c || call_is_over(c))
			return;
	}
	/* A leg logs its first notes before its device has handled the CcCallInd that announces it. */
	if (!c || (trial_of(e) && c->trial != trial_of(e)))
		c = begin(all, note->gci, trial_of(e));
	if (note->kind == NOTED(RESOURCE_REQUIRED))
		calls_impair(c);
	if ((note->kind == NOTED(LEFT) || (note->kind == NOTED(HUNG_UP) && c->severed)) &&
	    !call_is_over(c) && !call_is_lost(c))
		calls_hang_up(c);
	if (old)
		calls_add_step(all, old, e->node, note);
	if (note->kind != NOTED(TRIAL_OVER))
		calls_add_step(all, c, e->node, note);
	if (note->kind != NOTED(TRIAL_OVER) && note->gci)
		return;
	if (!note->gci && !c->trial && note->device) {
		text_copy(c->calling, sizeof(c->calling), note->number);
		calls_make_device(all, note->device)->last_call = c->number;
	}
	if (note->cause || !note->gci)
		calls_fail(all, c, note->cause);
	calls_end(all, c);
}

void calls_follow(struct calls *all, const struct sdl_record_entry *e)
{
	ProtobufCMessage *m;

	all->now_ns = e->time_ns;
	if (e->kind != SDL_REC_CALL) {
		calls_follow_device(all, e);
		return;
	}
	m = sdl_fields_unpack(SIG_CallNote, e->payload, e->payload_len);
	if (m)
		on_note(all, e, (const CallNote *)m);
	sdl_fields_free(&m);
}

struct calls *state_follow_calls(struct cluster_state *s, call_observer *observer, void *arg)
{
	s->calls = calls_new(observer, arg);
	s->calls->state = s;
	calls_replace(s->calls, s);
	return s->calls;
}

/* ---- trials ---- */

uint32_t calls_try(struct sim_host *host, uint8_t node, CcTestCall *call, struct sim_error *err)
{
	const uint32_t id = TRIAL_BIT | ++host->trials;
	const struct sim_device *d = sim_topology_device(host->options.topology, call->device);
	const struct phone_model *model = d ? phone_model((uint32_t)d->model) : NULL;

	call->has_whole = call->whole =
		!model || !sim_device_simulated(d) || d->sip || d->enbloc || model->enbloc;
	call->has_trial = call->trial = true;
	return sim_host_post_action(host, sim_host_program_at(host, node, SDL_APP_CALLMANAGER),
				    CM_DA, SIG_CcTestCallReq, call, id, err) < 0
		       ? 0
		       : id;
}

struct call *calls_trial(const struct calls *all, uint32_t id)
{
	struct call *const lists[] = { all->ended, all->live };

	for (size_t i = 0; i < 2; i++)
		for (struct call *c = lists[i]; c; c = c->next)
			if (c->trial == id)
				return c;
	return NULL;
}
