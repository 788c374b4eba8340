#include "callmanager/wire/exchange.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/param.h>
#include <utlist.h>

#include "common/base/hash.h"
#include "common/msg/codec.h"

/* The cookie, the key, a dot and up to eight digits. */
#define BRANCH_PREFIX (sizeof(WIRE_COOKIE) - 1 + WIRE_KEY_SIZE)
#define BRANCH_SIZE   (BRANCH_PREFIX + 9)

static void resize(struct wire_kept *kept, size_t len)
{
	free(kept->bytes);
	kept->len = len;
	kept->bytes = malloc(len ? len : 1);
	if (!kept->bytes)
		abort();
}

void wire_keep(struct wire_kept *kept, const void *message)
{
	const ProtobufCMessage *m = message;
	uint8_t packed[4096];
	const uint8_t *end = msg_codec_of(m->descriptor)->pack(m, packed, packed + sizeof(packed));

	resize(kept, end ? (size_t)(end - packed) : protobuf_c_message_get_packed_size(m));
	if (end)
		memcpy(kept->bytes, packed, kept->len);
	else
		protobuf_c_message_pack(m, kept->bytes);
}

void wire_forget(struct wire_kept *kept)
{
	free(kept->bytes);
	*kept = (struct wire_kept){ 0 };
}

void *wire_recall(struct sdl_process *self, const struct wire_kept *kept,
		  const ProtobufCMessageDescriptor *descriptor)
{
	return kept->bytes ? (void *)sdl_unpack(self, descriptor, kept->bytes, kept->len) : NULL;
}

/* ---- links ---------------------------------------------------------------------------------- */

uint32_t wire_min_se_s(const struct sdl_process *self)
{
	int64_t least_s = param_value(sdl_params(self), PARAM_SIP_MIN_SE);

	/* A shorter Session Expires Timer lowers the default minimum, so that it works on its own. */
	if (least_s == param_def(PARAM_SIP_MIN_SE)->value)
		least_s = MIN(least_s,
			      param_value(sdl_params(self), PARAM_SIP_SESSION_EXPIRES_TIMER));
	return (uint32_t)MAX(least_s, WIRE_MIN_SE_S);
}

void wire_link_init(struct wire_link *link, struct sdl_pid handler, const SocketEvent *flow,
		    const char *key)
{
	link->handler = handler;
	link->flow = sdl_flow_of(flow);
	link->t1_ms = WIRE_T1_MS;
	if (key)
		memcpy(link->key, key, WIRE_KEY_SIZE - 1);
}

static void remove_at(struct wire_exchange **at)
{
	struct wire_exchange *x = *at;

	*at = x->next;
	wire_forget(&x->request);
	wire_forget(&x->sent);
	free(x);
}

void wire_link_free(struct wire_link *link)
{
	while (link->exchanges)
		remove_at(&link->exchanges);
}

void wire_link_tell(struct sdl_process *self, const struct wire_link *link, SipWireNews__Kind kind)
{
	SipWireNews news = SIP_WIRE_NEWS__INIT;

	news.kind = kind;
	sdl_send(self, link->handler, SIG_SipWireNews, &news);
}

void wire_link_trust(struct sdl_process *self, struct wire_link *link)
{
	if (!link->known && link->flow.tcp)
		wire_link_tell(self, link, SIP_WIRE_NEWS__KIND__KNOWN);
	link->known = true;
}

static bool is_server(const struct wire_exchange *x)
{
	return x->phase >= WIRE_PENDING;
}

static bool is_finished(const struct wire_exchange *x)
{
	return x->phase == WIRE_COMPLETED || x->phase == WIRE_ANSWERED;
}

static int64_t earlier(int64_t a, int64_t b)
{
	return !a || (b && b < a) ? b : a;
}

bool wire_link_arm(struct sdl_process *self, struct wire_link *link)
{
	const int64_t now = sdl_now(self);
	struct wire_exchange **place = &link->exchanges, *x;
	int64_t at = 0;
	bool open = false;

	while ((x = *place)) {
		if (!is_finished(x)) {
			open = true;
			at = earlier(at, earlier(x->resend_at, x->deadline));
		} else if (x->deadline <= now) {
			remove_at(place);
			continue;
		}
		place = &x->next;
	}
	if (!at)
		sdl_timer_stop(self, SIG_SipWireTimer);
	else if (at != link->timer_at)
		sdl_timer_start(self, SIG_SipWireTimer, at - now);
	link->timer_at = at;
	return open;
}

struct wire_exchange *wire_link_expire(struct sdl_process *self, struct wire_link *link)
{
	const int64_t now = sdl_now(self);
	struct wire_exchange *x;

	link->timer_at = 0;
	for (x = link->exchanges; x; x = x->next) {
		if (is_finished(x))
			continue;
		if (x->deadline && x->deadline <= now) {
			sdl_count(self, COUNTER_SIP_TIMEOUTS, 1);
			return x;
		}
		if (!x->resend_at || x->resend_at > now)
			continue;
		wire_exchange_resend(self, link, x);
		if (x->phase != WIRE_PENDING) {
			x->interval *= 2;
			if (x->interval > WIRE_MS(WIRE_T2_MS) &&
			    (is_server(x) || x->method != METHOD(INVITE)))
				x->interval = WIRE_MS(WIRE_T2_MS);
		}
		x->resend_at = now + x->interval;
	}
	return NULL;
}

bool wire_waits_on(struct sdl_process *self, uint16_t timer, bool *overdue)
{
	if (*overdue)
		return false;
	*overdue = true;
	sdl_timer_start(self, timer, WIRE_TIMEOUT_NS);
	return true;
}

size_t wire_link_count(const struct wire_link *link)
{
	const struct wire_exchange *x;
	size_t n;

	LL_COUNT(link->exchanges, x, n);
	return n;
}

/* ---- exchanges ------------------------------------------------------------------------------ */

struct wire_exchange *wire_exchange_add(struct wire_link *link, enum wire_phase phase,
					WireMethod method)
{
	struct wire_exchange *x = malloc(sizeof(*x));

	if (!x)
		abort();
	*x = (struct wire_exchange){ .phase = phase, .method = method };
	LL_APPEND(link->exchanges, x);
	return x;
}

void wire_exchange_remove(struct wire_link *link, struct wire_exchange *x)
{
	struct wire_exchange **at = &link->exchanges;

	while (*at != x)
		at = &(*at)->next;
	remove_at(at);
}

/* Datagrams go straight to the socket. The handler knows which connections still exist. */
static void transmit(struct sdl_process *self, const struct wire_link *link,
		     const struct wire_exchange *x)
{
	struct sdl_flow flow = x->flow;
	SocketEvent e;

	if (is_server(x))
		flow.remote.port = flow.tcp && !link->known ? 0 : x->reply_port;
	if (!flow.tcp && flow.socket) {
		sdl_socket_send(self, &flow, x->sent.bytes, x->sent.len);
		return;
	}
	sdl_flow_to_event(&flow, &e);
	e.has_bytes = true;
	e.bytes = (ProtobufCBinaryData){ x->sent.len, x->sent.bytes };
	sdl_send(self, link->handler, SIG_SipWireSend, &e);
}

void wire_exchange_resend(struct sdl_process *self, const struct wire_link *link,
			  const struct wire_exchange *x)
{
	if (!x->sent.bytes)
		return;
	sdl_count(self, COUNTER_SIP_RETRANSMISSIONS, 1);
	transmit(self, link, x);
}

static void send_text(struct sdl_process *self, const struct wire_link *link,
		      struct wire_exchange *x, const char *text, size_t len)
{
	if (!len) {
		sdl_info(self, "the SIP message is too long to send");
		wire_forget(&x->sent);
		return;
	}
	resize(&x->sent, len);
	memcpy(x->sent.bytes, text, len);
	sdl_count(self, COUNTER_SIP_MESSAGES_OUT, 1);
	transmit(self, link, x);
}

static void start_timers(struct sdl_process *self, const struct wire_link *link,
			 struct wire_exchange *x, bool resend)
{
	x->interval = WIRE_MS(link->t1_ms);
	x->resend_at = resend ? sdl_now(self) + x->interval : 0;
	x->deadline = sdl_now(self) + 64 * x->interval;
}

static void finish(struct sdl_process *self, struct wire_exchange *x, enum wire_phase phase)
{
	x->phase = phase;
	x->resend_at = 0;
	/* A proxy can retransmit a 2xx over any transport. */
	if (x->flow.tcp && (is_server(x) || x->status >= 300))
		x->deadline = 0;
	else
		x->deadline = sdl_now(self) + WIRE_TIMEOUT_NS;
	wire_forget(&x->request);
}

/* ---- client --------------------------------------------------------------------------------- */

static void print_branch(const struct wire_link *link, uint64_t number, char text[BRANCH_SIZE])
{
	text = stpcpy(stpcpy(text, WIRE_COOKIE), link->key);
	*text++ = '.';
	for (uint32_t rest = (uint32_t)number; rest; rest >>= 4)
		*text++ = "0123456789abcdef"[rest & 15];
	*text = '\0';
}

static void send_request(struct sdl_process *self, const struct wire_link *link,
			 struct wire_exchange *x, uint64_t number, const WireMessage *request)
{
	char text[WIRE_PRINT_SIZE], branch[BRANCH_SIZE], host[16];
	WireVia via = WIRE_VIA__INIT;
	WireMessage m = *request;
	struct wire_name peer;

	/* The peer's Contact can have any scheme. */
	if (m.uri->text && strncasecmp(m.uri->text, "sip:", strlen("sip:")) != 0)
		m.uri = wire_name(&peer, m.uri->user, NULL, x->flow.remote)->uri;
	print_branch(link, number, branch);
	via.transport = x->flow.tcp ? WIRE_TRANSPORT__WIRE_TCP : WIRE_TRANSPORT__WIRE_UDP;
	via.host = sip_ipv4_text(link->flow.local.ip, host);
	via.port = link->flow.local.port;
	via.branch = branch;
	via.has_rport = true;
	m.n_via = 0;
	m.top_via = &via;
	if (m.method != METHOD(ACK)) /* RFC 4028 7.1 wants Supported in all other requests */
		wire_advertise(&m);
	if (m.method != METHOD(INVITE) && m.method != METHOD(UPDATE))
		m.n_allow = request->n_allow;
	send_text(self, link, x, text, sip_print(&m, text, sizeof(text)));
}

void wire_client_send(struct sdl_process *self, struct wire_link *link, struct wire_exchange *x,
		      WireMessage *request)
{
	if (!x->branch)
		x->branch = ++link->branches;
	x->phase = WIRE_CALLING;
	x->cseq = request->cseq;
	if (!x->flow.remote.port)
		x->flow = link->flow;
	start_timers(self, link, x, !x->flow.tcp);
	send_request(self, link, x, x->branch, request);
}

struct wire_exchange *wire_client_find(const struct wire_link *link, const WireMessage *response)
{
	char branch[BRANCH_SIZE];
	struct wire_exchange *x;

	for (x = link->exchanges; x; x = x->next) {
		if (is_server(x) || x->phase == WIRE_QUEUED || x->method != response->method ||
		    x->cseq != response->cseq)
			continue;
		print_branch(link, x->branch, branch);
		if (!strcmp(branch, response->top_via->branch))
			break;
	}
	return x;
}

void wire_client_proceed(struct wire_exchange *x)
{
	x->phase = WIRE_PROCEEDING;
	x->interval = WIRE_MS(WIRE_T2_MS);
	if (x->method == METHOD(INVITE))
		x->resend_at = 0;
}

void wire_client_ack(struct sdl_process *self, struct wire_link *link, struct wire_exchange *x,
		     WireMessage *ack)
{
	struct wire_exchange once = { .phase = WIRE_COMPLETED, .status = 200 };

	if (!x)
		x = &once;
	if (x->status < 300)
		x->flow = link->flow;
	send_request(self, link, x, x->status < 300 ? ++link->branches : x->branch, ack);
	finish(self, x, WIRE_COMPLETED);
	wire_forget(&once.sent);
}

/* ---- server --------------------------------------------------------------------------------- */

uint64_t wire_branch_of(const WireMessage *request)
{
	return hash64_text(0, request->top_via->branch ? request->top_via->branch : "");
}

struct wire_exchange *wire_server_add(struct wire_link *link, const SipWireData *data)
{
	struct wire_exchange *x = wire_exchange_add(link, WIRE_PENDING, data->message->method);

	x->cseq = data->message->cseq;
	x->branch = wire_branch_of(data->message);
	x->flow = sdl_flow_of(data->flow);
	x->reply_port = wire_reply_port(data->message, &x->flow);
	return x;
}

struct wire_exchange *wire_server_find(const struct wire_link *link, const WireMessage *request,
				       WireMethod method)
{
	struct wire_exchange *x;

	for (x = link->exchanges; x; x = x->next)
		if (is_server(x) && x->method == method && x->cseq == request->cseq)
			break;
	return x;
}

void wire_server_respond(struct sdl_process *self, const struct wire_link *link,
			 struct wire_exchange *x, const WireMessage *request,
			 const WireMessage *response)
{
	char text[WIRE_PRINT_SIZE];

	if (!request)
		request = wire_recall(self, &x->request, &wire_message__descriptor);
	x->status = response->status;
	send_text(self, link, x, text,
		  wire_print_response(request, &x->flow, x->status > 100 ? link->key : NULL,
				      response, text));
	if (x->status < 200) {
		/* Proxies cancel an INVITE that is silent for three minutes (13.3.1.1). */
		x->interval = WIRE_SECONDS(60);
		x->resend_at = x->status > 100 ? sdl_now(self) + x->interval : 0;
	} else if (x->method == METHOD(INVITE)) {
		x->phase = WIRE_UNACKED;
		start_timers(self, link, x, x->status < 300 || !x->flow.tcp);
		wire_forget(&x->request);
	} else {
		finish(self, x, WIRE_ANSWERED);
	}
}

void wire_server_acked(struct sdl_process *self, struct wire_exchange *x)
{
	finish(self, x, WIRE_ANSWERED);
	wire_forget(&x->sent);
}
