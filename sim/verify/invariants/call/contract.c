/* Collects the turns of call processes, and compares what they sent with their contracts. */
#include "sim/verify/invariants/call/contract.h"

#include "common/msg/codec.h"
#include "sdl/view/fields.h"

enum { BLOCK_SIZE = 1 << 16, MESSAGE_MAX = BLOCK_SIZE / 4 };

struct watch_contracts {
	struct contract_node *nodes[UINT8_MAX + 1];
	void **blocks;
	size_t blocks_n;
	struct msg_space space;
	bool judged;
};

static const struct contract_kind *const kinds[UINT8_MAX + 1] = {
	[CM_LINE_CDPC] = &contract_leg,
	[CM_LINE_CONTROL] = &contract_line,
	[CM_SHARED_LINE] = &contract_shared,
	[CM_TRANSFER] = &contract_joining,
	[CM_JOIN] = &contract_joining,
	[CM_CONFERENCE] = &contract_conference,
	[CM_MEDIA_RESOURCE_MANAGER] = &contract_bridges,
	[CM_PARK_SLOT] = &contract_slot,
	[CM_PARK_MANAGER] = &contract_park,
	[CM_PICKUP] = &contract_pickup,
	[CM_PICKUP_MANAGER] = &contract_ringing,
};

/* These may be sent without a claim, because they are relayed or other invariants cover them. */
static const bool optional[SIGNAL_COUNT] = {
	[SIG_CcSetupReq] = true,	 [SIG_CcPeerLostInd] = true,
	[SIG_CcPickupTakeReq] = true,	 [SIG_CcTransferLockReq] = true,
	[SIG_CcCallClosedAck] = true,	 [SIG_CcConferenceGoneAck] = true,
	[SIG_CcConferenceAddRes] = true, [SIG_CcParkOverInd] = true,
	[SIG_CcParkOverAck] = true,	 [SIG_DbParkNumbersReq] = true,
	[SIG_CcHuntIdleInd] = true,	 [SIG_CdrInd] = true,
	[SIG_MediaUseInd] = true,	 [SIG_CcResourceInd] = true,
	[SIG_MediaResourceInd] = true,	 [SIG_MediaResourceKeepAlive] = true,
	[SIG_CcIdentityInd] = true,
};

/* ---- memory ---------------------------------------------------------------------------------- */

static void *own(struct watch_contracts *all, void *block)
{
	all->blocks = watch_more(all->blocks, all->blocks_n, sizeof(block));
	return all->blocks[all->blocks_n++] = block;
}

static void *room(struct watch_contracts *all, size_t size)
{
	if (!all->space.at || (size_t)(all->space.end - all->space.at) < size) {
		all->space.at = own(all, checked_malloc(BLOCK_SIZE));
		all->space.end = all->space.at + BLOCK_SIZE;
	}
	return all->space.at;
}

static void *allocate(struct watch_contracts *all, size_t size)
{
	void *at = room(all, size);

	all->space.at += (size + 7) & ~(size_t)7;
	return memset(at, 0, size);
}

void *contract_keep(void *contract, const void *data, size_t size)
{
	void *copy = allocate(((struct contract *)contract)->node->watch->contracts, size);

	return data ? memcpy(copy, data, size) : copy;
}

static void *unpack(struct watch_contracts *all, const struct sdl_record_entry *e)
{
	ProtobufCMessage *general;
	void *msg;

	room(all, MESSAGE_MAX);
	msg = msg_codecs[e->number].unpack(e->payload, e->payload + e->payload_len, &all->space);
	if (msg)
		return msg;
	general = sdl_fields_unpack(e->number, e->payload, e->payload_len);
	msg = own(all, msg_clone(general));
	sdl_fields_free(&general);
	return msg;
}

void watch_contracts_free(struct watch_contracts *all)
{
	if (!all)
		return;
	while (all->blocks_n)
		free(all->blocks[--all->blocks_n]);
	free(all->blocks);
	free(all);
}

/* ---- claims ---------------------------------------------------------------------------------- */

#define AT(type, msg, offset) (*(type const *)(const void *)((const char *)(msg) + (offset)))

static const char *difference(const ProtobufCMessageDescriptor *d, const void *want,
			      const void *is);

static bool matches(const ProtobufCFieldDescriptor *f, const void *want, const void *is, bool set)
{
	const ProtobufCBinaryData *a = want, *b = is;

	if (f->type == PROTOBUF_C_TYPE_STRING)
		return !AT(char *, want, 0) || same_text(AT(char *, want, 0), AT(char *, is, 0));
	if (f->type == PROTOBUF_C_TYPE_MESSAGE)
		return !difference(f->descriptor, AT(void *, want, 0), AT(void *, is, 0));
	if (f->type == PROTOBUF_C_TYPE_BYTES)
		return !a->len || (a->len == b->len && !memcmp(a->data, b->data, a->len));
	if (msg_value_size(f) == sizeof(uint64_t))
		return !AT(uint64_t, want, 0) || AT(uint64_t, want, 0) == AT(uint64_t, is, 0);
	return AT(uint32_t, want, 0) == AT(uint32_t, is, 0) || AT(uint32_t, want, 0) == ANY ||
	       (!set && !AT(uint32_t, want, 0));
}

/* The name of the first field that does not match, or NULL. */
static const char *difference(const ProtobufCMessageDescriptor *d, const void *want, const void *is)
{
	static const uint64_t absent[128];

	is = is ? is : absent;
	for (unsigned k = 0; want && k < d->n_fields; k++) {
		const ProtobufCFieldDescriptor *f = &d->fields[k];
		const unsigned at = f->offset, count = f->quantifier_offset;

		if (f->label != PROTOBUF_C_LABEL_REPEATED) {
			if (!matches(f, &AT(char, want, at), &AT(char, is, at),
				     !count || AT(int, want, count)))
				return f->name;
			continue;
		}
		for (size_t i = 0, size = msg_value_size(f); i < AT(size_t, want, count); i++)
			if (AT(size_t, want, count) != AT(size_t, is, count) ||
			    !matches(f, AT(char *, want, at) + i * size,
				     AT(char *, is, at) + i * size, true))
				return f->name;
	}
	return NULL;
}

static void check(const struct contract *c, bool ok, const char *what, const char *signal,
		  const char *field)
{
	struct watch *w = c->node->watch;
	const struct sdl_record_entry e = { .app = c->pid.app, .to = c->pid };

	if (!ok)
		watch_break(w, c->rule, "node %u: after %s in state %s, %s(%u) must %s%s%s%s",
			    c->pid.node, signal_def(c->turn->signal)->name,
			    watch_state_name(w, c->pid, c->turn->before),
			    watch_type_of(w, &e)->name, c->pid.inst, what, signal,
			    field ? " with another " : "", field ? field : "");
}

void contract_require(void *contract, bool ok, const char *what)
{
	check(contract, ok, what, "", NULL);
}

const struct turn *contract_claim(void *contract, bool must, struct sdl_pid to, uint16_t signal,
				  const void *pattern)
{
	const struct contract *c = contract;
	const char *field = NULL;

	for (struct turn **at = &c->node->sent, *s; (s = *at); at = &s->next) {
		const char *differs;

		if (s->signal != signal || !sdl_pid_equal(s->from, c->pid) ||
		    !(sdl_pid_none(to) || sdl_pid_equal(s->to, to)))
			continue;
		differs = difference(signal_def(signal)->message, pattern, s->msg);
		if (!differs) {
			*at = s->next;
			return s;
		}
		field = field ? field : differs;
	}
	check(c, !must, "send ", signal_def(signal)->name, field);
	return NULL;
}

const void *contract_peek(const void *contract, uint16_t signal)
{
	const struct contract *c = contract;

	for (const struct turn *s = c->node->sent; s; s = s->next)
		if (s->signal == signal && sdl_pid_equal(s->from, c->pid))
			return s->msg;
	return NULL;
}

void contract_release(void *contract, struct sdl_pid to, uint32_t cause)
{
	SENDS(contract, to, CcReleaseInd, CcRelease, .cause = cause);
}

void contract_respond(void *contract, const struct turn *request, uint32_t result, uint32_t ci)
{
	const bool pull = request->signal == SIG_CcPullReq;
	CtiLineCallRes res = { .result = result, .ci = ci };

	if (pull)
		res.async_response = ((CcPull *)request->msg)->ci;
	else if (request->signal != SIG_CcPickupTakeReq)
		res.async_response = ((CtiLineCallReq *)request->msg)->async_response;
	contract_claim(contract, true, request->from,
		       pull ? SIG_CcPullRes : (uint16_t)(request->signal + 1), &res);
}

uint32_t contract_gone(const struct turn *t, struct sdl_pid party)
{
	if (loses(t, party.node))
		return CAUSE_CALL_CALLMANAGER_FAILURE;
	if (!sdl_pid_equal(t->from, party))
		return 0;
	if (t->signal == SIG_CcPeerLostInd)
		return CAUSE_CALL_DESTINATIONOUTOFORDER;
	return t->signal == SIG_CcReleaseInd ? ((CcRelease *)t->msg)->cause : 0;
}

/* ---- parties --------------------------------------------------------------------------------- */

struct party contract_party(void *contract, char *number, const CtiParty *line)
{
	if (same_text(number, SIP_ANONYMOUS) || (line && same_text(line->dn, SIP_ANONYMOUS)))
		return (struct party){ SIP_ANONYMOUS, NULL };
	if (!line || (same_text(line->dn, number) && same_text(line->partition, "") &&
		      same_text(line->name, "") && !line->pilot && !line->kind))
		return (struct party){ number, NULL };
	return (struct party){ number, contract_keep(contract, line, sizeof(*line)) };
}

struct party contract_line_party(void *contract, char *number, const LineConfig *line,
				 bool external)
{
	const CtiParty p = { .dn = line->dn,
			     .partition = line->partition,
			     .name = line->display ? line->display : line->alerting_name,
			     .alerting_name = line->alerting_name,
			     .kind = external ? CM_PARTY_EXTERNAL : 0 };

	return contract_party(contract, number, &p);
}

CtiParty *contract_member(void *contract, struct party p)
{
	CtiParty line = p.line ? *p.line : (CtiParty){ .dn = p.number };

	line.alerting_name = "";
	return contract_keep(contract, &line, sizeof(line));
}

struct party contract_answered(void *contract, struct party p)
{
	return (struct party){ p.number, p.line ? contract_member(contract, p) : NULL };
}

/* ---- turns ----------------------------------------------------------------------------------- */

static struct contract *find(const struct contract_node *n, struct sdl_pid pid)
{
	struct contract *c = n->contracts;

	while (c && !sdl_pid_equal(c->pid, pid))
		c = c->next;
	return c;
}

static bool is_fault(uint16_t signal)
{
	return signal == SIG_SdlLinkOutOfService || signal == SIG_CcPeerLostInd ||
	       signal == SIG_CcDeviceLostInd || signal == SIG_CcAppLostInd;
}

static void judge_turn(struct contract_node *n, const struct turn *t)
{
	struct contract *c = find(n, t->to);

	if (t->kind == SDL_REC_LINK) {
		bool *links = t->to.app == SDL_APP_CTIMANAGER ? n->reports_to : n->serves;

		(t->to.app == SDL_APP_CALLMANAGER ? n->reaches : links)[t->to.node] = t->before;
	} else if (c && t->kind == SDL_REC_STOPPED) {
		c->ended = true;
	} else if (c) {
		c->turn = t;
		c->rule = is_fault(t->signal) ? WATCH_CALL_OUTCOME : WATCH_CALL_CONTRACT;
		kinds[c->pid.type]->judge(c, t);
		watch_check(n->watch, c->rule, true, "kept");
	}
}

static void judge(struct contract_node *n)
{
	for (const struct turn *t = n->turns; t && !n->watch->breach.broken; t = t->next)
		judge_turn(n, t);
	for (const struct turn *s = n->sent; s; s = s->next) {
		const struct contract *c = find(n, s->from);
		const bool relayed = s->signal == SIG_CcReleaseInd && s->from.type == CM_LINE_CDPC;

		if (c && c->turn && !c->repeats && !relayed && !optional[s->signal] &&
		    !sdl_pid_equal(s->to, s->from))
			check(c, false, "not have sent ", signal_def(s->signal)->name, NULL);
	}
	for (struct contract **at = &n->contracts; *at;)
		if ((*at)->ended)
			*at = (*at)->next;
		else
			at = &(*at)->next;
	n->turns = n->last_turn = n->sent = n->last_sent = NULL;
	n->judged = n->watch->contracts->judged = true;
}

static void append(struct watch *w, struct turn **first, struct turn **last,
		   const struct sdl_record_entry *e, void *msg)
{
	struct turn *t = allocate(w->contracts, sizeof(*t));

	*t = (struct turn){ NULL,	e->kind,
			    e->number,	e->from,
			    e->to,	e->state,
			    e->state,	msg,
			    e->time_ns, e->node <= SDL_NODES_MAX && w->throttles[e->node].on };
	*(*last ? &(*last)->next : first) = t;
	*last = t;
}

static void on_signal(struct watch_contracts *all, struct contract_node *n,
		      const struct sdl_record_entry *e)
{
	const bool handled =
		(e->kind == SDL_REC_SIGNAL || e->kind == SDL_REC_IN) && e->to.type != CM_DB;
	const bool turn = handled && kinds[e->to.type];
	struct contract *sender = kinds[e->from.type] ? find(n, e->from) : NULL;
	void *msg = turn || sender ? unpack(all, e) : NULL;

	if (sender) {
		sender->repeats |= e->kind == SDL_REC_SAVED;
		append(n->watch, &n->sent, &n->last_sent, e, msg);
	}
	if (turn)
		append(n->watch, &n->turns, &n->last_turn, e, msg);
	else if (handled && n->turns && !e->depth[SIGNAL_HIGH] && !e->depth[SIGNAL_NORMAL])
		judge(n);
}

void watch_contracts_entry(struct watch *w, const struct sdl_record_entry *e)
{
	struct watch_contracts *all = w->contracts =
		w->contracts ? w->contracts : checked_calloc(1, sizeof(*all));
	const struct contract_kind *kind = kinds[e->to.type];
	struct contract_node *n = all->nodes[e->node];

	if (e->kind == SDL_REC_START) {
		n = all->nodes[e->node] = allocate(all, sizeof(*n));
		n->watch = w;
		n->reaches[e->node] = true;
	} else if (!n) {
		return; /* its start is no longer in the log */
	} else if (e->kind >= SDL_REC_SIGNAL && e->kind <= SDL_REC_SAVED) {
		on_signal(all, n, e);
	} else if (e->kind == SDL_REC_PARAMS) {
		n->params = memcpy(allocate(all, e->len), e, e->len);
	} else if (e->kind == SDL_REC_CREATED && kind) {
		struct contract *c = allocate(all, kind->size);

		*c = (struct contract){ .next = n->contracts, .node = n, .pid = e->to };
		n->contracts = c;
	} else if (e->kind == SDL_REC_LINK || (e->kind == SDL_REC_STOPPED && kind)) {
		append(n->watch, &n->turns, &n->last_turn, e, NULL);
	} else if (e->kind == SDL_REC_STATE && n->turns && sdl_pid_equal(n->last_turn->to, e->to)) {
		n->last_turn->after = e->state;
	}
}

/* ---- timers and counters, which the log does not show ---------------------------------------- */

static void locate(void *node, struct sdl_process *process)
{
	const struct sdl_pid pid = sdl_self(process);
	struct contract *c = kinds[pid.type] && kinds[pid.type]->inspect ? find(node, pid) : NULL;

	if (c)
		c->process = process;
}

/* All turns have been judged, so each contract still has its process. */
static void inspect(struct contract_node *n, struct sdl_program *running)
{
	for (struct contract *c = n->contracts; c; c = c->next) {
		if (!kinds[c->pid.type]->inspect || !c->turn)
			continue;
		if (!c->process)
			sdl_program_each(running, locate, n);
		if (c->process)
			kinds[c->pid.type]->inspect(c, c->process);
	}
}

void watch_contracts_look(struct watch *w)
{
	static const enum counter_id counters[] = {
		COUNTER_CALLS_ACTIVE,
		COUNTER_CALLS_IN_PROGRESS,
		COUNTER_CALLS_ATTEMPTED,
		COUNTER_CALLS_COMPLETED,
		COUNTER_ENCRYPTED_CALLS_ACTIVE,
		COUNTER_ENCRYPTED_CALLS_COMPLETED,
		COUNTER_SW_CONFERENCE_ACTIVE,
		COUNTER_SW_CONFERENCE_COMPLETED,
		COUNTER_SW_CONFERENCE_OUT_OF_RESOURCES,
	};
	size_t left;

	/* After a violation, turns are skipped, so a contract can outlive its process. */
	if (!w->contracts || !w->contracts->judged || w->breach.broken)
		return;
	w->contracts->judged = false;
	for (struct sim_program *p = sim_host_programs(w->host, &left); left--; p++) {
		struct contract_node *n =
			p->app == SDL_APP_CALLMANAGER ? w->contracts->nodes[p->node] : NULL;
		struct sdl_program *running =
			n && n->judged && !n->turns ? sim_host_running(w->host, p) : NULL;

		if (!running)
			continue;
		n->judged = false;
		inspect(n, running);
		for (size_t i = 0; i < sizeof(counters) / sizeof(*counters); i++) {
			const long long is = sdl_program_counter(running, counters[i]),
					want = n->counters[counters[i]];

			watch_check(w, WATCH_CALL_COUNTED, is == want, "%s: %s is %lld, not %lld",
				    p->name, counter_def(counters[i])->name, is, want);
		}
	}
}
