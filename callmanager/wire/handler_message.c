/* SIPHandler: checks a received message, and passes it to its process or answers it. These answers
 * keep no state, so a retransmission gets the same answer again (RFC 3261 8.2.7). */
#include "callmanager/wire/handler.h"

#include <string.h>
#include <strings.h>

#include "common/base/hash.h"

/* Reads the key at the start of text. Returns what follows it, or NULL. */
static const char *read_key(const char *text, uint64_t *key)
{
	*key = 0;
	for (int i = 0; text && i < WIRE_KEY_SIZE - 1; i++, text++) {
		if (*text >= '0' && *text <= '9')
			*key = *key << 4 | (uint64_t)(*text - '0');
		else if (*text >= 'a' && *text <= 'f')
			*key = *key << 4 | (uint64_t)(*text - 'a' + 10);
		else
			return NULL;
	}
	return text;
}

static struct wire_entry *dialog_of_tag(const struct wire_handler *h, const char *tag)
{
	uint64_t key;
	const char *rest = read_key(tag, &key);
	struct wire_entry *e = rest && !*rest ? wire_entry_find(h, key) : NULL;

	return e && e->pid.type == WIRE_DIALOG ? e : NULL;
}

/* The key of the process that a request outside a dialog starts. A CANCEL has that of its INVITE,
 * and a copy that came by another path has that of the first. */
static uint64_t key_of_request(const struct wire_handler *h, const WireMessage *m)
{
	uint64_t key = hash64_text(h->secret, m->call_id);

	key = hash64_text(key + m->cseq, m->from->tag ? m->from->tag : "");
	if (m->method == METHOD(INVITE) || m->method == METHOD(CANCEL) || m->method == METHOD(ACK))
		return key;
	return hash64_text(key, m->method_name);
}

static void respond(struct sdl_process *self, const struct sdl_flow *flow,
		    const WireMessage *request, const WireMessage *response)
{
	char text[WIRE_PRINT_SIZE], tag[WIRE_KEY_SIZE];
	struct sdl_flow back = *flow;
	size_t len;

	wire_key_text(key_of_request(sdl_data(self), request), tag);
	len = wire_print_response(request, flow, tag, response, text);
	if (!len)
		return;
	if (!flow->tcp)
		back.remote.port = wire_reply_port(request, flow);
	sdl_count(self, COUNTER_SIP_MESSAGES_OUT, 1);
	sdl_socket_send(self, &back, text, len);
}

static void refuse(struct sdl_process *self, const struct sdl_flow *flow,
		   const WireMessage *request, uint32_t status, const char *phrase)
{
	WireMessage response = WIRE_MESSAGE__INIT;

	response.status = status;
	response.phrase = (char *)phrase;
	response.has_retry_after_s = status == 503;
	response.retry_after_s = 5;
	respond(self, flow, request, &response);
}

/* Beside an offer, and in a BYE, a body is ignored unless the sender insists on it. The receivers of
 * INFO, NOTIFY, SUBSCRIBE and of a REFER outside a dialog decide for themselves. */
static bool needs_unknown_body(const WireMessage *m)
{
	if (m->method == METHOD(INFO) || m->method == METHOD(NOTIFY) ||
	    m->method == METHOD(SUBSCRIBE) || (m->method == METHOD(REFER) && !m->to->tag))
		return false;
	return m->handling == WIRE_HANDLING__WIRE_REQUIRED ||
	       (m->handling == WIRE_HANDLING__WIRE_UNSTATED && !m->sdp && m->method != METHOD(BYE));
}

/* Answers a request that this stack cannot process (8.2.1 to 8.2.3), and returns false. */
static bool screen(struct sdl_process *self, const struct sdl_flow *flow, const WireMessage *m)
{
	const bool session = m->method == METHOD(INVITE) || m->method == METHOD(UPDATE);
	WireMessage response = WIRE_MESSAGE__INIT;
	char *unsupported[SIP_TOKENS_MAX];

	response.unsupported = unsupported;
	for (size_t i = 0; i < m->n_require; i++)
		if (strcasecmp(m->require[i], "timer") != 0 &&
		    strcasecmp(m->require[i], "replaces") != 0 &&
		    /* A REFER outside a dialog never creates a subscription here. */
		    (m->method != METHOD(REFER) || m->to->tag ||
		     strcasecmp(m->require[i], "norefersub") != 0))
			unsupported[response.n_unsupported++] = m->require[i];
	if (m->method == METHOD(OTHER)) {
		response.status = 501;
	} else if (m->method == METHOD(PRACK) || m->method == METHOD(MESSAGE) ||
		   m->method == METHOD(PUBLISH)) {
		response.status = 405;
	} else if (response.n_unsupported) {
		response.status = 420;
	} else if (m->replaces && m->method != METHOD(INVITE)) {
		response.status = 400;
		response.phrase = (char *)"Replaces Outside INVITE";
	} else if (needs_unknown_body(m)) {
		response.status = 415;
	} else if (session && m->session_expires_s && m->session_expires_s < wire_min_se_s(self) &&
		   sip_has_token(m->supported, m->n_supported, "timer")) {
		response.status = 422;
		response.min_se_s = wire_min_se_s(self);
	} else {
		return true;
	}
	if (response.status != 420)
		response.n_unsupported = 0;
	respond(self, flow, m, &response);
	return false;
}

/* Replaces writes a missing tag as 0 (RFC 3891 6.1). */
static uint64_t identity_of(const char *call_id, const char *their_tag)
{
	return hash64_text(hash64_text(0, call_id ? call_id : ""),
			   their_tag && *their_tag ? their_tag : "0");
}

/* The dialog that replaces names, or NULL. */
static const struct wire_entry *replaced(const struct wire_handler *h, const WireReplaces *replaces)
{
	const struct wire_entry *e = dialog_of_tag(h, replaces->to_tag);

	return e && e->identity == identity_of(replaces->call_id, replaces->from_tag) ? e : NULL;
}

/* Most messages of a call only advance a transaction of its dialog, which reads none of their
 * addresses except the From of an ACK. The event log has the whole message in SocketData. */
static void abridge(WireMessage *m)
{
	if (m->status ? m->status >= 200 && m->method != METHOD(BYE) : m->method != METHOD(ACK))
		return;
	m->uri = NULL;
	m->to = NULL;
	m->from = m->status ? NULL : m->from;
	m->n_via = m->n_contact = m->n_route = m->n_record_route = m->n_allow = 0;
}

static void pass(struct sdl_process *self, const struct sdl_flow *flow, const WireMessage *message,
		 const struct wire_entry *e, bool first)
{
	const struct wire_handler *h = sdl_data(self);
	const WireReplaces *replaces =
		message->method == METHOD(REFER) ? message->refer_replaces : message->replaces;
	const struct wire_entry *old = replaces ? replaced(h, replaces) : NULL;
	SipWireData data = SIP_WIRE_DATA__INIT;
	WireMessage m = *message;
	char tag[WIRE_KEY_SIZE];
	SocketEvent event;

	sdl_flow_to_event(flow, &event);
	event.local_port = h->local.port;
	m.has_body = m.has_body && !m.sdp;
	if (m.status)
		m.n_via = 0;
	if (e->pid.type == WIRE_DIALOG)
		abridge(&m);
	data.flow = &event;
	data.message = &m;
	data.has_replaces = replaces != NULL;
	data.replaces = old && !old->until ? old->call_id : 0;
	if (first) {
		data.tag = wire_key_text(e->key, tag);
		data.has_owner = true;
		data.owner = sdl_pid_pack(sdl_parent(self));
	}
	sdl_send(self, e->pid, SIG_SipWireData, &data);
}

static void start_process(struct sdl_process *self, const struct sdl_flow *flow,
			  const WireMessage *m, uint64_t key)
{
	const bool invite = m->method == METHOD(INVITE);
	const struct wire_entry *old = m->replaces ? replaced(sdl_data(self), m->replaces) : NULL;
	struct wire_entry *e;

	if (m->method == METHOD(BYE) || m->method == METHOD(INFO) || m->method == METHOD(UPDATE) ||
	    (m->replaces && !old)) {
		refuse(self, flow, m, 481, NULL);
	} else if (old && old->until) {
		refuse(self, flow, m, 603, NULL);
	} else if (invite && m->has_max_forwards && !m->max_forwards) {
		refuse(self, flow, m, 483, NULL);
	} else if (!wire_entry_fits(self, invite)) {
		refuse(self, flow, m, 503, NULL);
	} else {
		e = wire_entry_add(self, key,
				   sdl_create(self, invite ? &wire_dialog : &wire_transaction));
		e->call_id = wire_call_id(e->pid);
		e->socket = flow->tcp ? flow->socket : 0;
		e->source = flow->remote;
		e->identity = invite ? identity_of(m->call_id, m->from->tag) : wire_branch_of(m);
		e->identified = true;
		pass(self, flow, m, e, true);
	}
}

static void take_request(struct sdl_process *self, const struct sdl_flow *flow,
			 const WireMessage *m)
{
	const struct wire_handler *h = sdl_data(self);
	/* Some phones repeat the To tag of the last response in their next REGISTER. */
	const bool in_dialog = m->to->tag && *m->to->tag && m->method != METHOD(REGISTER);
	const uint64_t key = in_dialog ? 0 : key_of_request(h, m);
	const struct wire_entry *e =
		in_dialog ? dialog_of_tag(h, m->to->tag) : wire_entry_find(h, key);

	if (m->method == METHOD(ACK)) {
		if (e)
			pass(self, flow, m, e, false);
	} else if (!e && (in_dialog || m->method == METHOD(CANCEL))) {
		refuse(self, flow, m, 481, NULL);
	} else if (e && e->pid.type != WIRE_DIALOG && e->identity != wire_branch_of(m)) {
		refuse(self, flow, m, 482, NULL);
	} else if (m->method == METHOD(CANCEL) || screen(self, flow, m)) {
		if (e)
			pass(self, flow, m, e, false);
		else
			start_process(self, flow, m, key);
	}
}

/* A response that matches nothing is a late retransmission. */
static void take_response(struct sdl_process *self, const struct sdl_flow *flow,
			  const WireMessage *m)
{
	const char *branch = m->top_via->branch;
	struct wire_entry *e;
	uint64_t key;

	if (!branch || strncmp(branch, WIRE_COOKIE, strlen(WIRE_COOKIE)) != 0 ||
	    !read_key(branch + strlen(WIRE_COOKIE), &key) ||
	    !(e = wire_entry_find(sdl_data(self), key)))
		return;
	if (!e->identified && m->method == METHOD(INVITE) && m->status > 100 && m->status < 300) {
		e->identity = identity_of(m->call_id, m->to->tag);
		e->identified = m->status >= 200;
	}
	pass(self, flow, m, e, false);
}

static void reject(struct sdl_process *self, const struct sdl_flow *flow, const WireMessage *m,
		   uint32_t status, const char *reason)
{
	const bool answerable = m && !m->status && m->method != METHOD(ACK);
	char address[SDL_ADDRESS_SIZE];

	sdl_count(self, answerable ? COUNTER_SIP_MALFORMED : COUNTER_SIP_DROPPED, 1);
	sdl_info(self, "%s from %s: %s", answerable ? "malformed request" : "dropped input",
		 sdl_address_text(flow->remote, address), reason);
	if (answerable)
		refuse(self, flow, m, status, reason);
}

bool wire_receive(struct sdl_process *self, const struct sdl_flow *flow, const void *bytes,
		  size_t len)
{
	struct sip_parsed parsed;
	const enum sip_verdict verdict = sip_parse(bytes, len, &parsed);

	if (verdict == SIP_VALID) {
		sdl_count(self, COUNTER_SIP_MESSAGES_IN, 1);
		(parsed.message->status ? take_response : take_request)(self, flow, parsed.message);
	} else {
		reject(self, flow, parsed.message, parsed.status, parsed.reason);
	}
	sip_parsed_free(&parsed);
	return verdict != SIP_DROP;
}

void wire_refuse_bytes(struct sdl_process *self, const struct sdl_flow *flow, const void *bytes,
		       size_t len, uint32_t status, const char *reason)
{
	struct sip_parsed parsed;

	sip_parse(bytes, len, &parsed);
	reject(self, flow, parsed.message, status, reason);
	sip_parsed_free(&parsed);
}
