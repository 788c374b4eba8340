/*
 * The states of the model's parties and calls (see calls.h), and their transitions.
 *
 * A party whose CallManager is gone is an orphan, and lasts as long as its phone keeps the call. No
 * log tells what becomes of other orphans. A gateway reports its own channels.
 *
 * Party      From                  To                 When
 * presence   PRESENT               LEFT               it is told that the call is over
 *            PRESENT, LEFT         CLOSED             its device closes it, or it moves to another call
 * control    CONTROLLED            ORPHANED           its node ends or unregisters its device, or its
 *                                                     phone goes out of service and drops it
 *            CONTROLLED, ORPHANED  PHONE_PRESERVES    its phone goes out of service and keeps it
 *            CONTROLLED            GATEWAY_PRESERVES  its gateway says so; this one can go back
 * standing   EXPOSED               SPARED             it leaves under control, and no party has failed
 *            EXPOSED               GIVEN_UP           its node unregisters its device while it is present
 *
 * Call
 * damage     INTACT                IMPAIRED           a party fails: calls_impair()
 *            STRANDED              BROKEN
 *            INTACT                STRANDED           a device drops the answered call, and fewer than
 *            IMPAIRED              BROKEN             two parties remain: strand()
 *            IMPAIRED              INTACT             the unanswered call reaches another party: reach()
 * release    any                   HANGING_UP         a user presses the key
 *            WANTED                HUNG_UP            a party ends it normally: calls_hang_up()
 *            HANGING_UP            HUNG_UP            a party leaves
 *            HUNG_UP               WANTED             the observer finds that the others went on
 * stage      LIVE                  OVER               no party that can be followed remains: review()
 *            OVER                  LIVE               a called party is told of it late: calls_get()
 *            OVER                  ARCHIVED           it is kept beyond CALLS_ENDED_MAX
 *
 * calls_end() derives the final outcome from the damage and the release.
 */
#include "sim/state/calls_private.h"

#include <string.h>
#include <utlist.h>

#include "common/base/cause.h"
#include "common/base/checked.h"
#include "common/base/quick_text.h"
#include "sim/topology/topology.h"

/* A conference and the leg of a simulated gateway do not decide the fate of a call. */
static bool counts(const struct call_party *p)
{
	return p->role != ROLE_GATEWAY_CALL && (p->role || p->outgoing);
}

static void add_step(struct calls *all, const struct call_party *p, NoteKind kind)
{
	calls_add_step(all, p->call, p->node,
		       &(CallNote){ .kind = kind,
				    .number = (char *)p->line,
				    .device = p->device->name,
				    .device_kind = p->role == ROLE_STATION
							   ? DEVICE_KIND__DEVICE_UNKNOWN
							   : DEVICE_KIND__DEVICE_SIP_TRUNK,
				    .nodes = kind == NOTED(NODE_ENDED) ? UINT64_C(1) << p->node % 64
								       : 0 });
}

/* ---- the call ---- */

void calls_impair(struct call *c)
{
	c->damage = call_is_lost(c) ? CALL_BROKEN : CALL_IMPAIRED;
}

static void strand(struct call *c)
{
	c->damage = call_has_failed_party(c) ? CALL_BROKEN : CALL_STRANDED;
}

/* A forward or a hunt list has found a party in place of a called one that failed. */
static void reach(struct call *c)
{
	const struct call_party *caller = c->parties;

	if (c->damage == CALL_IMPAIRED && !c->answered && call_party_is_present(caller) &&
	    !call_party_is_orphan(caller))
		c->damage = CALL_INTACT;
}

void calls_hang_up(struct call *c)
{
	if (c->release == CALL_WANTED)
		c->release = c->left_ns ? CALL_HUNG_UP : CALL_HANGING_UP;
}

static void note_departure(const struct calls *all, struct call *c)
{
	c->left_ns = all->now_ns;
	if (c->release == CALL_HANGING_UP)
		c->release = CALL_HUNG_UP;
}

/* ---- leaving ---- */

static void leave(struct calls *all, struct call_party *p)
{
	if (!call_party_is_present(p))
		return;
	p->presence = PARTY_LEFT;
	if (!call_has_failed_party(p->call) && !call_party_is_orphan(p))
		p->standing = PARTY_SPARED;
	p->sends = false;
	calls_tell(all, (struct call_event){ CALL_PARTY_LEAVES, p->call, .party = p });
}

void calls_close_party(struct calls *all, struct call_party *p)
{
	if (p->presence == PARTY_CLOSED)
		return;
	leave(all, p);
	p->presence = PARTY_CLOSED;
	DL_DELETE2(p->device->parties, p, device_prev, device_next);
	calls_tell(all, (struct call_event){ CALL_PARTY_CHANGES, p->call, .party = p });
}

/* lost: a phone or gateway has lost the call without hanging up. */
static void review(struct calls *all, struct call *c, bool lost)
{
	bool live = false, known = false, legs = false;
	unsigned left = 0;

	for (const struct call_party *p = c->parties; p; p = p->next) {
		const bool seen = !call_party_is_orphan(p) || call_party_is_phone(all, p) ||
				  p->device->simulated;

		legs |= call_party_is_present(p) && !call_party_is_orphan(p);
		known |= counts(p) && (seen || !call_party_is_present(p));
		live |= counts(p) && seen && call_party_is_present(p);
		left += counts(p) && call_party_is_present(p);
	}
	if (lost && !call_is_hung_up(c) && !call_is_over(c)) {
		calls_tell(all, (struct call_event){ CALL_IS_LOST, .call = c });
		if (!live)
			calls_impair(c);
		if (c->answered && left < 2)
			strand(c);
	}
	if (live || legs ||
	    (!known && c->parties && call_party_is_orphan(c->parties) &&
	     call_party_is_present(c->parties)))
		return;
	for (struct call_party *p = c->parties; p; p = p->next)
		if (call_party_is_orphan(p))
			calls_close_party(all, p);
	calls_end(all, c);
}

bool call_cause_is_failure(uint32_t cause)
{
	return cause == CAUSE_CALL_DESTINATIONOUTOFORDER || cause == CAUSE_CALL_NETOUTOFORDER ||
	       cause == CAUSE_CALL_TEMPORARYFAILURE || cause == CAUSE_CALL_RECOVERYONTIMEREXPIRY ||
	       cause == CAUSE_CALL_CTIMANAGER_FAILURE || cause == CAUSE_CALL_CALLMANAGER_FAILURE;
}

static bool has_phone(const struct calls *all, const struct call *c)
{
	for (const struct call_party *p = c->parties; p; p = p->next)
		if (call_party_is_present(p) && call_party_is_phone(all, p))
			return true;
	return false;
}

static void on_over(struct calls *all, struct call_party *p, bool was_connected)
{
	struct call *c = p->call;
	const bool channel = p->role == ROLE_GATEWAY,
		   normal = p->cause == CAUSE_CALL_NORMALCALLCLEARING;
	/* A call that one trunk or gateway refuses can go on to the next. */
	const bool failed = call_cause_is_failure(p->cause) && counts(p) &&
			    (p->role == ROLE_STATION || was_connected || (p->outgoing && !channel));

	if (normal && counts(p) && !call_is_silent(c) &&
	    (!call_has_failed_party(c) || (channel && has_phone(all, c))))
		calls_hang_up(c);
	if (failed)
		calls_impair(c);
	note_departure(all, c);
	if (failed && channel)
		add_step(all, p, NOTED(DROPPED));
	leave(all, p);
	if (p->outgoing && !channel && !normal && p->cause && p->cause != CAUSE_CALL_REDIRECTED)
		calls_fail(all, c, p->cause);
	review(all, c, failed && (channel || call_party_is_phone(all, p)));
}

/* Its CallManager has ended, or has given its device up. */
static void orphan(struct calls *all, struct call_party *p, bool node_ended)
{
	const bool connected = p->state == CTI_CALL_STATE__CONNECTED && call_party_is_present(p);
	const bool phone = call_party_is_phone(all, p),
		   lost = !connected && call_party_is_present(p);

	p->control = PARTY_ORPHANED;
	if (call_party_is_present(p)) {
		if (node_ended)
			add_step(all, p, NOTED(NODE_ENDED));
		else
			p->standing = PARTY_GIVEN_UP;
		if (counts(p) && (!connected || !node_ended) &&
		    (p->role == ROLE_STATION || p->outgoing))
			calls_impair(p->call);
	}
	if (!connected || !counts(p) || (!node_ended && !phone))
		calls_close_party(all, p);
	else
		calls_tell(all, (struct call_event){ CALL_PARTY_CHANGES, p->call, .party = p });
	review(all, p->call, lost && phone);
}

void calls_node_ended(struct calls *all, uint8_t node)
{
	all->now_ns = all->state->now_ns;
	calls_forget_records(all, node);
	for (struct call_device *d = all->devices; d; d = d->hh.next)
		for (struct call_party *p = d->parties; p;)
			if (p->node == node && p->role != ROLE_GATEWAY &&
			    !call_party_is_orphan(p)) {
				orphan(all, p, true);
				p = d->parties;
			} else {
				p = p->device_next;
			}
}

/* Whether a party is present whose end of a preserved call no log would tell. */
static bool has_application(const struct calls *all, const struct call *c)
{
	for (const struct call_party *p = c->parties; p; p = p->next)
		if (call_party_is_present(p) && counts(p) && p->role != ROLE_GATEWAY &&
		    !call_party_is_phone(all, p))
			return true;
	return false;
}

/* The phone has lost its CallManager or, if it had preserved a call, that call. */
static void on_phone_out(struct calls *all, struct call_device *d, bool keeps)
{
	for (struct call_party *p = d->parties; p;) {
		struct call *c = p->call;
		const bool lost = call_party_is_present(p);

		if (keeps && p->state == CTI_CALL_STATE__CONNECTED) {
			if (!call_party_is_preserved(p))
				add_step(all, p, NOTED(PRESERVED));
			p->control = PARTY_PHONE_PRESERVES;
			calls_tell(all, (struct call_event){ CALL_PARTY_CHANGES, c, .party = p });
			p = p->device_next;
			continue;
		}
		/* After an application has ended a preserved call, the phone sees only its stream end. */
		if (p->control == PARTY_PHONE_PRESERVES && !call_has_failed_party(c) &&
		    !c->severed && has_application(all, c))
			calls_hang_up(c);
		if (lost)
			add_step(all, p, call_is_hung_up(c) ? NOTED(STREAM_LOST) : NOTED(DROPPED));
		if (p->control == PARTY_CONTROLLED)
			p->control = PARTY_ORPHANED;
		calls_close_party(all, p);
		review(all, c, lost);
		p = d->parties;
	}
}

void calls_process_changed(struct calls *all, const struct state_process *is)
{
	const bool out = is->role == ROLE_PHONE && !state_is_registered(is);
	struct call_device *d =
		out || is->phase == PHASE_ENDED ? calls_device(all, is->label) : NULL;

	all->now_ns = all->state->now_ns;
	if (d && out)
		on_phone_out(all, d, is->phase == PHASE_PRESERVED);
	for (struct call_party *p = d && !out ? d->parties : NULL; p;) {
		if (call_party_is_orphan(p) || p->role == ROLE_TRUNK_CALL ||
		    !sdl_pid_equal(p->process, is->pid)) {
			p = p->device_next;
			continue;
		}
		if (p->role == ROLE_GATEWAY) {
			p->cause = CAUSE_CALL_TEMPORARYFAILURE;
			on_over(all, p, true);
			calls_close_party(all, p);
		} else {
			orphan(all, p, false);
		}
		p = d->parties;
	}
}

/* ---- what a device is told ---- */

static struct call_party *join(struct calls *all, const struct call_party *is, uint64_t gci,
			       const char *device)
{
	struct call_party *p = memcpy(checked_malloc(sizeof(*p)), is, sizeof(*p));
	const uint8_t node = p->role == ROLE_GATEWAY ? SIM_NODE_PHONES : p->node;
	const bool first = gci == ((uint64_t)node << 32 | p->id);
	const struct call *old = calls_with_id(all, gci);
	/* A CallManager that has restarted may use its IDs again. */
	struct call *c = calls_get(all, gci,
				   first && old && old->gci == gci && old->parties &&
					   (call_party_is_orphan(old->parties) ||
					    (call_is_over(old) && *old->calling)));

	p->call = c;
	p->presence = PARTY_PRESENT;
	p->state = CTI_CALL_STATE__UNKNOWN_CALL_STATE;
	p->device = calls_make_device(all, device);
	p->device->last_call = c->number;
	if (first && !*c->calling)
		text_copy(c->calling, sizeof(c->calling), p->line);
	LL_APPEND(c->parties, p);
	DL_APPEND2(p->device->parties, p, device_prev, device_next);
	calls_index(&all->parties, &p->keys[0], (uint64_t)node << 32 | p->id, p);
	calls_tell(all, (struct call_event){ CALL_PARTY_JOINS, c, .party = p });
	return p;
}

static void on_new_state(struct calls *all, struct call_party *p, CtiCallState before)
{
	const bool told = p->role && p->role != ROLE_GATEWAY;

	if (p->state != before &&
	    (p->state == CTI_CALL_STATE__OFFERING || p->state == CTI_CALL_STATE__CONNECTED))
		reach(p->call);
	if (p->state == CTI_CALL_STATE__CONNECTED && p->call->outcome < CALL_ANSWERED) {
		p->call->answered = true;
		p->call->outcome = CALL_ANSWERED;
	}
	if (!told || p->state == before)
		return;
	if (p->state == CTI_CALL_STATE__OFFERING)
		add_step(all, p, NOTED(OFFERED));
	else if (p->state == CTI_CALL_STATE__ONHOLD && before == CTI_CALL_STATE__CONNECTED)
		add_step(all, p, NOTED(HELD));
	else if (p->state == CTI_CALL_STATE__CONNECTED && before == CTI_CALL_STATE__ONHOLD)
		add_step(all, p, NOTED(RESUMED));
	else if (p->state == CTI_CALL_STATE__CONNECTED &&
		 (before == CTI_CALL_STATE__OFFERING || before == CTI_CALL_STATE__ACCEPTED))
		add_step(all, p, NOTED(ANSWERED));
}

struct call_party *calls_update_party(struct calls *all, const struct call_party *is, uint64_t gci,
				      const char *device, const CcCallInd *told)
{
	const uint8_t node = is->role == ROLE_GATEWAY ? SIM_NODE_PHONES : is->node;
	struct call_party *p = calls_party(all, (uint64_t)node << 32 | is->id), *moved = NULL;
	const bool over = is->presence == PARTY_CLOSED || is->state == CTI_CALL_STATE__IDLE ||
			  is->state == CTI_CALL_STATE__REORDER ||
			  is->state == CTI_CALL_STATE__BUSY ||
			  is->state == CTI_CALL_STATE__DISCONNECTED;
	CtiCallState before;

	if (p && (told ? told->kind == CALL_IND_KIND__CALL_NEW : p->presence == PARTY_CLOSED))
		p = NULL;
	if (p ? !calls_party_is_told(p) : over)
		return NULL;
	if (p && p->call->gci != gci) {
		moved = p;
		p = NULL;
	}
	p = p ? p : join(all, is, gci, device);
	before = moved ? moved->state : p->state;
	p->sends |= moved && moved->sends;
	memcpy(p->far, is->far, sizeof(p->far));
	p->state = is->state;
	p->cause = is->cause;
	p->control = is->control;
	if (p->outgoing && p->call->parties == p && !p->call->steps)
		memcpy(p->call->dialed, p->far, sizeof(p->far));
	on_new_state(all, p, before);
	calls_tell(all, (struct call_event){ CALL_PARTY_CHANGES, p->call, p, .told = told,
					     .before = before });
	if (moved) {
		note_departure(all, moved->call);
		calls_close_party(all, moved);
		review(all, moved->call, false);
	}
	if (over && call_party_is_present(p))
		on_over(all, p, before == CTI_CALL_STATE__CONNECTED);
	if (is->presence == PARTY_CLOSED)
		calls_close_party(all, p);
	return p;
}

/* ---- what a device does by itself ---- */

void calls_device_hangs_up(struct calls *all, const struct call_device *d)
{
	struct call_party *p = NULL;

	/* The key ends the active call, or else the newest. */
	for (struct call_party *other = d ? d->parties : NULL; other; other = other->device_next)
		if (call_party_is_present(other) &&
		    (other->role == ROLE_STATION || other->role == ROLE_TRUNK_CALL) &&
		    (!p || p->state != CTI_CALL_STATE__CONNECTED ||
		     other->state == CTI_CALL_STATE__CONNECTED))
			p = other;
	if (!p)
		return;
	p->call->release = CALL_HANGING_UP;
	if (!call_party_is_orphan(p))
		return;
	add_step(all, p, NOTED(HUNG_UP));
	if (!call_party_is_phone(all, p)) {
		calls_close_party(all, p);
		review(all, p->call, false);
	}
}

void calls_peer_ends(struct calls *all, struct call_party *p)
{
	add_step(all, p, NOTED(STREAM_LOST));
	calls_close_party(all, p);
	review(all, p->call, false);
}
