/* The devices of the model's calls, and the log entries that tell what they are told and do. */
#include "sim/state/calls_private.h"

#include <stdlib.h>
#include <string.h>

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

/* ---- what a device is told ---- */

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
				 .presence = ind->kind == CALL_IND_KIND__CALL_CLOSED
						     ? PARTY_CLOSED
						     : PARTY_PRESENT },
			  *p;

	text_copy(is.line, sizeof(is.line), n->dn);
	text_copy(is.far, sizeof(is.far), n->outgoing ? n->called : n->calling);
	p = calls_update_party(all, &is, n->gci, n->device, ind);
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
	struct call_party is = {
		.role = ROLE_GATEWAY,
		.process = e->to,
		.id = e->from.inst,
		.node = (uint8_t)call->node,
		.state = gateway_cti_state(call->state),
		.cause = call->cause,
		.outgoing = call->inbound,
		.control = call->state == GATEWAY_CALL__STATE__Preserved ? PARTY_GATEWAY_PRESERVES
									 : PARTY_CONTROLLED,
		.presence = call->state == GATEWAY_CALL__STATE__Ended ? PARTY_CLOSED : PARTY_PRESENT
	};

	text_copy(is.line, sizeof(is.line), call->inbound ? call->calling : call->called);
	text_copy(is.far, sizeof(is.far), call->inbound ? call->called : call->calling);
	if (gateway && call->has_gci)
		calls_update_party(all, &is, call->gci, gateway->label, NULL);
}

static void on_stream(struct calls *all, const struct sdl_record_entry *e,
		      const ProtobufCMessage *m)
{
	const CcMediaSend *to = e->number == SIG_CcMediaSendReq ? (const CcMediaSend *)m : NULL;
	struct call_party *p = calls_party(
		all, (uint64_t)e->node << 32 | (to ? to->ci : ((const CcMediaEnd *)m)->ci));

	if (!p || !calls_party_is_told(p))
		return;
	p->sends = to != NULL;
	p->deaf = false; /* the streams are being replaced */
	calls_tell(all, (struct call_event){ CALL_PARTY_CHANGES, p->call, p, .stream = to,
					     .before = p->state });
}

/* ---- what a device does by itself ---- */

static void on_command(struct calls *all, const struct sdl_record_entry *e,
		       const ProtobufCMessage *m)
{
	const PhoneCommand *command = (const PhoneCommand *)m;
	const struct state_process *phone = phone_named(all, command->phone);
	const struct sim_device *configured;
	struct call *c;

	if (!strcmp(command->verb, "hangup") || !strcmp(command->verb, "onhook"))
		calls_device_hangs_up(all, calls_device(all, command->phone));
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

	while (p && !call_party_is_orphan(p))
		p = p->device_next;
	if (p && ((const OutsideCall *)m)->state == OUTSIDE_CALL__STATE__Ended)
		calls_peer_ends(all, p);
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
		if (!call_party_is_present(p) || p->role == ROLE_GATEWAY ||
		    p->state != CTI_CALL_STATE__CONNECTED)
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

void calls_follow_device(struct calls *all, const struct sdl_record_entry *e)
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
			calls_update_party(all, &is, id_of(c->gci), p->label, NULL);
		}
}
