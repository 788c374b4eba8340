#include "tests/lib/wire_bed.h"

#include <stdlib.h>
#include <utlist.h>

#include "common/msg/address.h"
#include "sdl/link/link_admin.h"

#define NAME "stack"

struct wire_bed_signal {
	struct wire_bed_signal *prev, *next;
	uint16_t number;
	struct sdl_pid from;
	ProtobufCMessage *message;
	bool taken;
};

static int on_signal(struct sdl_process *self, const struct sdl_signal *sig)
{
	static uint8_t bytes[SDL_SIGNAL_MAX];
	struct wire_bed *b = sdl_context(self);
	struct wire_bed_signal *s = calloc(1, sizeof(*s));

	s->number = sig->number;
	s->from = sig->from;
	s->message = protobuf_c_message_unpack(signal_def(sig->number)->message, NULL,
					       protobuf_c_message_pack(sig->msg, bytes), bytes);
	DL_APPEND(b->inbox, s);
	return 0;
}

static int start(struct sdl_process *self)
{
	struct wire_bed *b = sdl_context(self);

	b->self = self;
	return 0;
}

static void make(void *arg, struct sdl_config *config)
{
#define ROW(name)                                                                                  \
	{                                                                                          \
		0, SIG_##name, on_signal, 0                                                        \
	}
	static const struct sdl_state states[] = { { .name = "ready", .waits = "" } };
	static const struct sdl_row rows[] = {
		ROW(SipWireUp),	 ROW(SipWireDown), ROW(SipWireRequest), ROW(SipWireResponse),
		ROW(SipInvite),	 ROW(SipTrying),   ROW(SipRinging),	ROW(SipOk),
		ROW(SipFailure), ROW(SipAck),	   ROW(SipBye),		ROW(SipCancel),
		ROW(SipInfo),	 ROW(SipRefer),	   ROW(SipReferRes),	ROW(SipNotify),
	};
	static const struct sdl_type owner = { .name = "Owner",
					       .number = 20,
					       .at_start = true,
					       .start = start,
					       .states = states,
					       .states_n = 1,
					       .rows = rows,
					       .rows_n = sizeof(rows) / sizeof(rows[0]) };
	static const struct sdl_type *const types[] = { &sdl_link_admin, &owner, &wire_handler,
							&wire_transaction, &wire_dialog };
	char why[200];

	config->types = types;
	config->types_n = sizeof(types) / sizeof(types[0]);
	config->context = arg;
	ck_assert_msg(!sdl_program_check(types, config->types_n, why, sizeof(why)), "%s", why);
}

void wire_bed_up(struct wire_bed *b, enum sip_peer_transport transport, const SipWireOpen *limits)
{
	SipWireOpen open = SIP_WIRE_OPEN__INIT;

	*b = (struct wire_bed){ .c = cluster_new(1), .tcp = transport == SIP_PEER_TCP };
	cluster_params(b->c)->value[PARAM_SIP_MIN_SE] = 90; /* so that sessions can be short */
	cluster_add(b->c, &(struct sdl_virt_program){ .make = make,
						      .arg = b,
						      .name = NAME,
						      .node = 1,
						      .app = SDL_APP_CALLMANAGER });
	cluster_start(b->c, NAME);
	if (limits)
		open = *limits;
	open.ip = 0x7f010001;
	open.port = 5060;
	b->handler = sdl_create(wire_bed_self(b), &wire_handler);
	sdl_send(b->self, b->handler, SIG_SipWireOpen, &open);
	BED_GETS(b, SipWireUp);
	b->peer = wire_bed_add_peer(b, transport);
}

void wire_bed_down(struct wire_bed *b)
{
	struct wire_bed_signal *s, *next;

	cluster_advance(b->c, SECONDS(100));
	ck_assert_uint_eq(wire_bed_processes(b, WIRE_DIALOG), 0);
	ck_assert_uint_eq(wire_bed_processes(b, WIRE_TRANSACTION), 0);
	ck_assert_int_eq(wire_bed_counter(b, COUNTER_SIP_DIALOGS), 0);
	ck_assert_int_eq(wire_bed_counter(b, COUNTER_SIP_TRANSACTIONS), 0);
	cluster_destroy(&b->c);
	DL_FOREACH_SAFE (b->inbox, s, next) {
		protobuf_c_message_free_unpacked(s->message, NULL);
		free(s);
	}
	while (b->peers_n)
		sip_peer_free(b->peers[--b->peers_n]);
}

struct sip_peer *wire_bed_add_peer(struct wire_bed *b, enum sip_peer_transport transport)
{
	struct sip_peer *p = sip_peer_new(b->c, (uint8_t)(150 + b->peers_n), 1, transport);

	ck_assert_uint_lt(b->peers_n, WIRE_BED_PEERS);
	b->peers[b->peers_n++] = p;
	return p;
}

struct sdl_process *wire_bed_self(struct wire_bed *b)
{
	DoorQuery query = DOOR_QUERY__INIT;

	sdl_program_wake(cluster_program(b->c, NAME), cluster_now(b->c));
	cluster_post(b->c, NAME, TYPE_LINK_ADMIN, SIG_DoorQuery, &query); /* gives it a turn */
	return b->self;
}

struct search {
	struct wire_bed *bed;
	uint16_t number;
	struct wire_bed_signal *found;
};

static bool find(struct cluster *c, void *arg)
{
	struct search *s = arg;

	(void)c;
	for (s->found = s->bed->inbox; s->found; s->found = s->found->next)
		if (!s->found->taken && s->found->number == s->number)
			return true;
	return false;
}

const void *wire_bed_take(struct wire_bed *b, uint16_t signal, int64_t within_ns)
{
	struct search s = { b, signal, NULL };

	if (!cluster_until(b->c, find, &s, within_ns))
		return NULL;
	s.found->taken = true;
	b->from = s.found->from;
	return s.found->message;
}

const void *wire_bed_expect(struct wire_bed *b, uint16_t signal, int line)
{
	const void *message = wire_bed_take(b, signal, SECONDS(3));

	ck_assert_msg(message, "line %d: no %s", line, signal_def(signal)->name);
	return message;
}

int64_t wire_bed_counter(struct wire_bed *b, enum counter_id counter)
{
	return sdl_program_counter(cluster_program(b->c, NAME), counter);
}

static void count(void *arg, struct sdl_process *process)
{
	unsigned *counts = arg;

	counts[sdl_self(process).type]++;
}

unsigned wire_bed_processes(struct wire_bed *b, uint8_t type)
{
	unsigned counts[256] = { 0 };

	sdl_program_each(cluster_program(b->c, NAME), count, counts);
	return counts[type];
}

struct wire_target wire_bed_target(const struct wire_bed *b)
{
	return (struct wire_target){ .handler = b->handler,
				     .flow = { .tcp = b->tcp,
					       .remote = sip_peer_address(b->peer) } };
}

SipSdp *wire_bed_sdp(SipDirection direction)
{
	static uint32_t law = 4;
	static SipSdp sdp;

	sip_sdp__init(&sdp);
	sdp.direction = direction;
	sdp.has_ip = sdp.has_port = true;
	sdp.ip = 0x7f010065;
	sdp.port = 20000;
	sdp.law = &law;
	sdp.n_law = 1;
	return &sdp;
}

void wire_bed_respond(struct wire_bed *b, uint32_t cseq, uint32_t status, SipSdp *sdp)
{
	SipResponse res = SIP_RESPONSE__INIT;

	res.call_id = b->call_id;
	res.cseq = cseq;
	res.status = status;
	res.sdp = sdp;
	sdl_send(wire_bed_self(b), b->dialog,
		 status < 200	? SIG_SipRinging
		 : status < 300 ? SIG_SipOk
				: SIG_SipFailure,
		 &res);
}

void wire_bed_send(struct wire_bed *b, uint16_t signal, SipSdp *sdp)
{
	SipDialog m = SIP_DIALOG__INIT;

	m.call_id = b->call_id;
	m.sdp = sdp;
	sdl_send(wire_bed_self(b), b->dialog, signal, &m);
}

void wire_bed_reinvite(struct wire_bed *b, uint32_t cseq, SipSdp *sdp)
{
	SipInvite invite = SIP_INVITE__INIT;

	invite.call_id = b->call_id;
	invite.cseq = cseq;
	invite.sdp = sdp;
	sdl_send(wire_bed_self(b), b->dialog, SIG_SipInvite, &invite);
}

const SipInvite *wire_bed_offer(struct wire_bed *b, const char *headers, const char *sdp)
{
	const SipInvite *invite;

	sip_call_invite(&b->call, b->peer, "2001", "1001", headers, sdp);
	BED_GETS(b, SipWireRequest);
	b->dialog = b->from;
	wire_admit(wire_bed_self(b), b->dialog, sdl_self(b->self), 2, "phone");
	invite = BED_GETS(b, SipInvite);
	b->call_id = invite->call_id;
	SIP_RESPONSE(b->peer, 100, "INVITE");
	return invite;
}

const WireMessage *wire_bed_called(struct wire_bed *b, const char *headers)
{
	const SipInvite *invite = wire_bed_offer(b, headers, sip_peer_sdp(b->peer, "sendrecv"));
	const WireMessage *ok;

	wire_bed_respond(b, invite->cseq, 200, wire_bed_sdp(SIP_DIRECTION__SIP_SENDRECV));
	ok = SIP_RESPONSE(b->peer, 200, "INVITE");
	sip_call_ack(&b->call, ok, NULL);
	BED_GETS(b, SipAck);
	return ok;
}

const WireMessage *wire_bed_dial(struct wire_bed *b, SipSdp *sdp)
{
	const struct wire_target target = wire_bed_target(b);
	SipInvite invite = SIP_INVITE__INIT;
	const WireMessage *m;

	invite.call_id = ++b->call_id;
	invite.cseq = 1;
	invite.from = "1001";
	invite.from_name = "Front desk";
	invite.to = "2001";
	invite.sdp = sdp;
	b->dialog = wire_dial(wire_bed_self(b), &target, &invite, NULL);
	m = SIP_REQUEST(b->peer, "INVITE");
	sip_call_accept(&b->call, b->peer, m);
	return m;
}

const WireMessage *wire_bed_calls(struct wire_bed *b, const char *headers)
{
	const WireMessage *invite = wire_bed_dial(b, wire_bed_sdp(SIP_DIRECTION__SIP_SENDRECV));

	sip_peer_reply(b->peer, invite, 200, headers, sip_peer_sdp(b->peer, "sendrecv"));
	BED_GETS(b, SipOk);
	wire_bed_send(b, SIG_SipAck, NULL);
	return SIP_REQUEST(b->peer, "ACK");
}

void wire_bed_hang_up(struct wire_bed *b)
{
	sip_call_request(&b->call, "BYE", NULL, NULL);
	SIP_RESPONSE(b->peer, 200, "BYE");
	ck_assert(!((const SipDialog *)BED_GETS(b, SipBye))->silent);
}
