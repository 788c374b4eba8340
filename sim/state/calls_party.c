/* The parties of the model's calls.
 *
 * A party whose CallManager is gone is an orphan, and lasts as long as its phone keeps the call. No
 * log tells what becomes of other orphans. A gateway reports its own channels. */
#include "sim/state/calls_private.h"

#include <stdlib.h>
#include <string.h>
#include <utlist.h>

#include "common/base/cause.h"
#include "common/base/checked.h"
#include "common/base/quick_text.h"
#include "sdl/view/fields.h"
#include "sim/base/json_text.h"
#include "sim/phone/gateway.h"
#include "sim/topology/topology.h"

struct call_device *calls_device(const struct calls *all, const char *name)
{
	struct call_device *d;

	HASH_FIND_STR(all->devices, name, d);
	return d;
}

struct call_device *calls_make_device(struct calls *all, const char *name)
{
	struct call_device *d = calls_device(all, name);
	const size_t len = strlen(name);

	if (!d) {
		d = checked_calloc(1, sizeof(*d) + len + 1);
		memcpy(d->name, name, len);
		HASH_ADD_KEYPTR(hh, all->devices, d->name, len, d);
	}
	return d;
}

static const struct state_process *phone_named(const struct calls *all, const char *name)
{
	return all->state ? state_next(all->state, NULL, name, ROLE_PHONE) : NULL;
}

bool call_party_is_phone(const struct calls *all, const struct call_party *p)
{
	return phone_named(all, p->device->name);
}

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

/* ---- leaving ---- */

static void leave(struct calls *all, struct call_party *p)
{
	if (p->gone)
		return;
	p->gone = true;
	p->spared = !p->call->failed && !p->orphan;
	p->sends = false;
	calls_tell(all, (struct call_event){ CALL_PARTY_LEAVES, p->call, .party = p });
}

void calls_close_party(struct calls *all, struct call_party *p)
{
	if (p->closed)
		return;
	leave(all, p);
	p->closed = true;
	DL_DELETE2(p->device->parties, p, device_prev, device_next);
	calls_tell(all, (struct call_event){ CALL_PARTY_CHANGES, p->call, .party = p });
}

/* lost: a phone or gateway has lost the call without hanging up. */
static void review(struct calls *all, struct call *c, bool lost)
{
	bool live = false, known = false, legs = false;
	unsigned left = 0;

	for (const struct call_party *p = c->parties; p; p = p->next) {
		const bool seen = !p->orphan || call_party_is_phone(all, p) || p->device->simulated;

		legs |= !p->gone && !p->orphan;
		known |= counts(p) && (seen || p->gone);
		live |= counts(p) && seen && !p->gone;
		left += counts(p) && !p->gone;
	}
	if (lost && !c->hung_up && !c->over) {
		calls_tell(all, (struct call_event){ CALL_IS_LOST, .call = c });
		c->failed |= !live;
		c->lost |= c->answered && left < 2;
	}
	if (live || legs || (!known && c->parties && c->parties->orphan && !c->parties->gone))
		return;
	for (struct call_party *p = c->parties; p; p = p->next)
		if (p->orphan)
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
		if (!p->gone && call_party_is_phone(all, p))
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

	c->hung_up |= normal && counts(p) && !c->silenced &&
		      (!c->failed || (channel && has_phone(all, c)));
	c->failed |= failed;
	c->left_ns = all->now_ns;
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
	const bool connected = p->state == CTI_CALL_STATE__CONNECTED && !p->gone;
	const bool phone = call_party_is_phone(all, p), lost = !connected && !p->gone;

	p->orphan = true;
	p->given_up = !node_ended && !p->gone;
	if (node_ended && !p->gone)
		add_step(all, p, NOTED(NODE_ENDED));
	p->call->failed |= counts(p) && !p->gone && (!connected || !node_ended) &&
			   (p->role == ROLE_STATION || p->outgoing);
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
			if (p->node == node && p->role != ROLE_GATEWAY && !p->orphan) {
				orphan(all, p, true);
				p = d->parties;
			} else {
				p = p->device_next;
			}
}

/* The phone has lost its CallManager or, if it had preserved a call, that call. */
static void on_phone_out(struct calls *all, struct call_device *d, bool keeps)
{
	for (struct call_party *p = d->parties; p;) {
		struct call *c = p->call;
		const bool lost = !p->gone;

		if (keeps && p->state == CTI_CALL_STATE__CONNECTED) {
			if (!p->preserved)
				add_step(all, p, NOTED(PRESERVED));
			p->orphan = p->preserved = true;
			calls_tell(all, (struct call_event){ CALL_PARTY_CHANGES, c, .party = p });
			p = p->device_next;
			continue;
		}
		/* After an application has ended a preserved call, the phone sees only its stream end. */
		for (const struct call_party *other = c->parties; other && p->preserved;
		     other = other->next)
			c->hung_up |= other != p && !call_party_is_phone(all, other) &&
				      counts(other) && other->role != ROLE_GATEWAY &&
				      !other->gone && !c->failed;
		if (lost)
			add_step(all, p, c->hung_up ? NOTED(STREAM_LOST) : NOTED(DROPPED));
		p->orphan = true;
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
		if (p->orphan || p->role == ROLE_TRUNK_CALL ||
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
					   (old->parties->orphan || (old->over && *old->calling)));

	p->call = c;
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

/* `is` has the party's public members. Returns the party, or NULL if the report does not count. */
static struct call_party *take(struct calls *all, const struct call_party *is, uint64_t gci,
			       const char *device, const CcCallInd *told)
{
	const uint8_t node = is->role == ROLE_GATEWAY ? SIM_NODE_PHONES : is->node;
	struct call_party *p = calls_party(all, (uint64_t)node << 32 | is->id), *moved = NULL;
	const bool over = is->closed || is->state == CTI_CALL_STATE__IDLE ||
			  is->state == CTI_CALL_STATE__REORDER ||
			  is->state == CTI_CALL_STATE__BUSY ||
			  is->state == CTI_CALL_STATE__DISCONNECTED;
	CtiCallState before;

	if (p && (told ? told->kind == CALL_IND_KIND__CALL_NEW : p->closed))
		p = NULL;
	if (p ? p->orphan || p->closed : over)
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
	p->preserved = is->preserved;
	if (p->outgoing && p->call->parties == p && !p->call->steps)
		memcpy(p->call->dialed, p->far, sizeof(p->far));
	on_new_state(all, p, before);
	calls_tell(all, (struct call_event){ CALL_PARTY_CHANGES, p->call, p, .told = told,
					     .before = before });
	if (moved) {
		moved->call->left_ns = all->now_ns;
		calls_close_party(all, moved);
		review(all, moved->call, false);
	}
	if (over && !p->gone)
		on_over(all, p, before == CTI_CALL_STATE__CONNECTED);
	if (is->closed)
		calls_close_party(all, p);
	return p;
}

static void on_call(struct calls *all, const struct sdl_record_entry *e, const ProtobufCMessage *m)
{
	const CcCallInd *ind = (const CcCallInd *)m;
	const CtiCallNotify *n = ind->call;
	struct call_party is = { .role = state_role_of(e->to),
				 .process = e->to,
				 .id = n->ci,
				 .node = e->node,
				 .state = n->state,
				 .cause = n->cause,
				 .outgoing = n->outgoing,
				 .closed = ind->kind == CALL_IND_KIND__CALL_CLOSED },
			  *p;

	text_copy(is.line, sizeof(is.line), n->dn);
	text_copy(is.far, sizeof(is.far), n->outgoing ? n->called : n->calling);
	p = take(all, &is, n->gci, n->device, ind);
	if (!p || p->keys[1].key)
		return;
	calls_index(&all->parties, &p->keys[1], sdl_pid_pack(e->from), p);
	if (p->role == ROLE_TRUNK_CALL)
		calls_index(&all->parties, &p->keys[2], sdl_pid_pack(e->to), p);
}

static void on_channel(struct calls *all, const struct sdl_record_entry *e,
		       const ProtobufCMessage *m)
{
	const GatewayCall *call = (const GatewayCall *)m;
	const struct state_process *gateway =
		all->state ? state_find(all->state, state_program_at(all->state, e->node, e->app),
					sdl_pid_pack(e->to))
			   : NULL;
	struct call_party is = { .role = ROLE_GATEWAY,
				 .process = e->to,
				 .id = e->from.inst,
				 .node = (uint8_t)call->node,
				 .state = gateway_cti_state(call->state),
				 .cause = call->cause,
				 .outgoing = call->inbound,
				 .preserved = call->state == GATEWAY_CALL__STATE__Preserved,
				 .closed = call->state == GATEWAY_CALL__STATE__Ended };

	text_copy(is.line, sizeof(is.line), call->inbound ? call->calling : call->called);
	text_copy(is.far, sizeof(is.far), call->inbound ? call->called : call->calling);
	if (gateway && call->has_gci)
		take(all, &is, call->gci, gateway->label, NULL);
}

static void on_stream(struct calls *all, const struct sdl_record_entry *e,
		      const ProtobufCMessage *m)
{
	const CcMediaSend *to = e->number == SIG_CcMediaSendReq ? (const CcMediaSend *)m : NULL;
	struct call_party *p = calls_party(
		all, (uint64_t)e->node << 32 | (to ? to->ci : ((const CcMediaEnd *)m)->ci));

	if (!p || p->orphan || p->closed)
		return;
	p->sends = to != NULL;
	p->deaf = false; /* the streams are being replaced */
	calls_tell(all, (struct call_event){ CALL_PARTY_CHANGES, p->call, p, .stream = to,
					     .before = p->state });
}

/* ---- what a device does by itself ---- */

static void on_hung_up(struct calls *all, const struct call_device *d)
{
	struct call_party *p = NULL;

	/* The key ends the active call, or else the newest. */
	for (struct call_party *other = d ? d->parties : NULL; other; other = other->device_next)
		if (!other->gone &&
		    (other->role == ROLE_STATION || other->role == ROLE_TRUNK_CALL) &&
		    (!p || p->state != CTI_CALL_STATE__CONNECTED ||
		     other->state == CTI_CALL_STATE__CONNECTED))
			p = other;
	if (!p)
		return;
	p->call->hung_up = true;
	p->call->left_ns = 0;
	if (!p->orphan)
		return;
	add_step(all, p, NOTED(HUNG_UP));
	if (!call_party_is_phone(all, p)) {
		calls_close_party(all, p);
		review(all, p->call, false);
	}
}

static void on_command(struct calls *all, const struct sdl_record_entry *e,
		       const ProtobufCMessage *m)
{
	const PhoneCommand *command = (const PhoneCommand *)m;
	const struct state_process *phone = phone_named(all, command->phone);
	const struct sim_device *configured;
	struct call *c;

	if (!strcmp(command->verb, "hangup") || !strcmp(command->verb, "onhook"))
		on_hung_up(all, calls_device(all, command->phone));
	if (strcmp(command->verb, "call") != 0 || !phone || state_is_registered(phone) ||
	    !sdl_pid_equal(e->to, phone->pid) || !all->state->host)
		return;
	configured =
		sim_topology_device(sim_host_options(all->state->host)->topology, phone->label);
	c = calls_get(all, 0, true);
	text_copy(c->calling, sizeof(c->calling),
		  configured && configured->lines_n ? configured->lines[0].dn : phone->label);
	text_copy(c->dialed, sizeof(c->dialed), command->number);
	calls_make_device(all, phone->label)->last_call = c->number;
	calls_add_step(all, c, 0,
		       &(CallNote){ .kind = NOTED(NO_SERVICE),
				    .number = c->calling,
				    .device = command->phone });
	calls_fail(all, c, 0);
	calls_end(all, c);
}

/* A simulated outside phone logs its own calls, under the label of its process. */
static const char *peer_key(const struct sdl_record_entry *e, char key[16])
{
	snprintf(key, 16, "%u", (unsigned)e->to.inst);
	return key;
}

static void on_peer_label(struct calls *all, const struct sdl_record_entry *e)
{
	char key[16], label[SIM_NAME_SIZE];

	snprintf(label, sizeof(label), "%.*s", (int)e->payload_len, e->payload);
	all->peers = all->peers ? all->peers : json_object();
	json_object_set_new(all->peers, peer_key(e, key), sim_json_text(label));
	calls_make_device(all, label)->simulated = true;
}

static void on_peer(struct calls *all, const struct sdl_record_entry *e, const ProtobufCMessage *m)
{
	char key[16];
	const struct call_device *d =
		calls_device(all, sim_json_string(all->peers, peer_key(e, key)));
	struct call_party *p = d ? d->parties : NULL;

	while (p && !p->orphan)
		p = p->device_next;
	if (!p || ((const OutsideCall *)m)->state != OUTSIDE_CALL__STATE__Ended)
		return;
	add_step(all, p, NOTED(STREAM_LOST));
	calls_close_party(all, p);
	review(all, p->call, false);
}

/* The event names no call, so it is ignored if the device could mean several. */
static struct call_party *listener_of(struct calls *all, const struct sdl_record_entry *e,
				      const ProtobufCMessage *m)
{
	char key[16];
	const struct call_device *d = calls_device(
		all, e->number == SIG_RtpPeerChanged ? sim_json_string(all->peers, peer_key(e, key))
						     : ((const MediaStreamEvent *)m)->device);
	struct call_party *found = NULL;

	for (struct call_party *p = d ? d->parties : NULL; p; p = p->device_next) {
		if (p->gone || p->role == ROLE_GATEWAY || p->state != CTI_CALL_STATE__CONNECTED)
			continue;
		if (found)
			return NULL;
		found = p;
	}
	return found;
}

static void on_heard(struct calls *all, const struct sdl_record_entry *e, const ProtobufCMessage *m)
{
	const bool deaf = e->number == SIG_RtpPeerChanged
				  ? ((const RtpPeerChanged *)m)->state != RTP_PEER_STATE__RTP_HEARD
				  : e->number == SIG_MediaStreamStopped;
	struct call_party *p = listener_of(all, e, m);

	if (!p || p->deaf == deaf)
		return;
	p->deaf = deaf;
	p->call->silenced &= deaf;
	calls_tell(all, (struct call_event){ CALL_PARTY_HEARS, p->call, .party = p });
}

static bool reports_hearing(const struct sdl_record_entry *e)
{
	return e->number == SIG_MediaStreamStarted || e->number == SIG_MediaStreamStopped ||
	       (e->number == SIG_RtpPeerChanged && state_role_of(e->to) == ROLE_OUTSIDE_PEER);
}

void calls_follow_party(struct calls *all, const struct sdl_record_entry *e)
{
	void (*handler)(struct calls *, const struct sdl_record_entry *, const ProtobufCMessage *);
	ProtobufCMessage *m;

	if (e->kind == SDL_REC_LABEL && state_role_of(e->to) == ROLE_OUTSIDE_PEER)
		on_peer_label(all, e);
	if (e->kind != SDL_REC_SIGNAL && e->kind != SDL_REC_IN)
		return;
	handler = e->number == SIG_CcCallInd	  ? on_call
		  : e->number == SIG_GatewayCall  ? on_channel
		  : e->number == SIG_PhoneCommand ? on_command
		  : e->number == SIG_OutsideCall  ? on_peer
		  : reports_hearing(e)		  ? on_heard
		  : e->number == SIG_CcMediaSendReq || e->number == SIG_CcMediaSendStopReq
			  ? on_stream
			  : NULL;
	m = handler ? sdl_fields_unpack(e->number, e->payload, e->payload_len) : NULL;
	if (m)
		handler(all, e, m);
	sdl_fields_free(&m);
}

/* ---- after lost entries ---- */

static uint64_t id_of(const char *text)
{
	char *end;
	const uint64_t node = strtoull(text, &end, 10);

	return *end == '|' ? node << 32 | strtoull(end + 1, NULL, 10) : 0;
}

void calls_replace(struct calls *all, const struct cluster_state *answers)
{
	all->now_ns = answers->now_ns;
	calls_forget_records(all, 0);
	while (all->live) {
		all->live->outcome = CALL_NOT_KNOWN;
		for (struct call_party *p = all->live->parties; p; p = p->next)
			calls_close_party(all, p);
		calls_end(all, all->live);
	}
	for (const struct call_device *d = all->devices; d; d = d->hh.next)
		while (d->parties)
			calls_close_party(all, d->parties);
	STATE_EACH (p, answers, NULL, ROLE_ANY)
		for (const struct state_call *c = p->calls;
		     c && (p->role == ROLE_STATION || p->role == ROLE_TRUNK_CALL); c = c->next) {
			struct call_party is = { .role = p->role,
						 .process = p->pid,
						 .id = (uint32_t)id_of(c->id),
						 .node = p->program->node,
						 .state = c->state,
						 .sends = c->state == CTI_CALL_STATE__CONNECTED,
						 .outgoing = !strcmp(c->id, c->gci) };

			text_copy(is.line, sizeof(is.line), c->line);
			text_copy(is.far, sizeof(is.far), c->party);
			take(all, &is, id_of(c->gci), p->label, NULL);
		}
}
