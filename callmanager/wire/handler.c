/* SIPHandler: one SIP port, and the table of the transactions and dialogs that use it. */
#include "callmanager/wire/handler.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sdl/view/text.h"

#define REOPEN_NS WIRE_SECONDS(2)

enum { NEW, OPEN, CLOSING };

static const struct sdl_state states[] = {
	[NEW] = { .name = "new", .waits = "its address" },
	[OPEN] = { .name = "open", .waits = "" },
	[CLOSING] = { .name = "closing", .waits = "its transactions and dialogs to end" },
};

static sdl_handler on_open, on_reopen, on_up, on_accepted, on_data, on_close, on_down, on_start,
	on_send, on_news, on_sweep;

static const struct sdl_row rows[] = {
	{ NEW, SIG_SipWireOpen, on_open, TO(OPEN) },
	{ OPEN, SIG_SipWireRetryTimer, on_reopen, 0 },
	{ OPEN, SIG_SocketUp, on_up, 0 },
	{ OPEN, SIG_SocketData, on_data, 0 },
	{ OPEN, SIG_SipWireClose, on_close, TO(CLOSING) | TO_STOP },
	{ CLOSING, SIG_SipWireRetryTimer, sdl_ignore, 0 },
	{ CLOSING, SIG_SocketUp, sdl_ignore, 0 },
	{ CLOSING, SIG_SocketData, sdl_ignore, 0 },
	{ CLOSING, SIG_SipWireClose, sdl_ignore, 0 },
	{ SDL_ANY, SIG_SocketAccepted, on_accepted, 0 },
	{ SDL_ANY, SIG_SocketDown, on_down, 0 },
	{ SDL_ANY, SIG_SipWireStart, on_start, 0 },
	{ SDL_ANY, SIG_SipWireSend, on_send, 0 },
	{ SDL_ANY, SIG_SipWireNews, on_news, TO_STOP },
	{ SDL_ANY, SIG_SipWireSweepTimer, on_sweep, 0 },
};

/* ---- the table ------------------------------------------------------------------------------ */

/* The row has its own copy of the key, because a search passes the rows of entries that have long
 * left the processor's cache. */
struct row {
	uint64_t key; /* the entry's key, or its packed pid */
	struct wire_entry *entry;
};

static struct roster_key key_of(const void *row)
{
	return (struct roster_key){ &((const struct row *)row)->key, sizeof(uint64_t) };
}

static const struct roster_kind table = { sizeof(struct row), key_of };

static struct wire_entry *find(const struct roster *r, uint64_t key)
{
	const struct row *row = roster_find(&table, r, &key, sizeof(key));

	return row ? row->entry : NULL;
}

static void unlist(struct roster *r, uint64_t key)
{
	roster_remove(&table, r, roster_find(&table, r, &key, sizeof(key)));
}

struct wire_entry *wire_entry_find(const struct wire_handler *h, uint64_t key)
{
	return find(&h->by_key, key);
}

/* NULL if it lingers. */
static struct wire_entry *entry_of(const struct wire_handler *h, struct sdl_pid pid)
{
	return find(&h->by_pid, sdl_pid_pack(pid));
}

static void count_open(struct sdl_process *self, const struct wire_entry *e, int delta)
{
	struct wire_handler *h = sdl_data(self);
	const bool dialog = e->pid.type == WIRE_DIALOG;

	*(dialog ? &h->dialogs : &h->transactions) += (uint32_t)delta;
	sdl_count(self, dialog ? COUNTER_SIP_DIALOGS : COUNTER_SIP_TRANSACTIONS, delta);
}

bool wire_entry_fits(struct sdl_process *self, bool dialog)
{
	const struct wire_handler *h = sdl_data(self);

	if (dialog ? h->dialogs < h->dialogs_max : h->transactions < h->transactions_max)
		return true;
	sdl_count(self, COUNTER_SIP_REFUSED, 1);
	return false;
}

struct wire_entry *wire_entry_add(struct sdl_process *self, uint64_t key, struct sdl_pid pid)
{
	struct wire_handler *h = sdl_data(self);
	struct wire_entry *e = malloc(sizeof(*e));

	if (!e)
		abort();
	*e = (struct wire_entry){ .key = key, .pid = pid };
	roster_add(&table, &h->by_key, &(struct row){ key, e });
	roster_add(&table, &h->by_pid, &(struct row){ sdl_pid_pack(pid), e });
	count_open(self, e, 1);
	return e;
}

static void close_entry(struct sdl_process *self, const struct wire_entry *e)
{
	struct wire_handler *h = sdl_data(self);

	count_open(self, e, -1);
	unlist(&h->by_pid, sdl_pid_pack(e->pid));
}

static void remove_entry(struct sdl_process *self, struct wire_entry *e)
{
	struct wire_handler *h = sdl_data(self);

	if (!e->until)
		close_entry(self, e);
	unlist(&h->by_key, e->key);
	free(e);
}

static void stop_oldest(struct sdl_process *self, struct wire_handler *h)
{
	struct wire_entry *e = h->lingering;

	h->lingering = e->next;
	h->lingering_n--;
	__builtin_prefetch(e->next);
	sdl_send(self, e->pid, SIG_SipWireClose, NULL);
	remove_entry(self, e);
}

static void linger(struct sdl_process *self, struct wire_entry *e)
{
	struct wire_handler *h = sdl_data(self);

	/* Many at a time, because their memory then becomes free in large pieces. */
	if (h->lingering_n >= h->transactions_max)
		for (uint32_t n = 1 + h->transactions_max / 100; n > 0 && h->lingering; n--)
			stop_oldest(self, h);
	close_entry(self, e);
	e->until = sdl_now(self) + WIRE_TIMEOUT_NS;
	*(h->lingering ? &h->last_lingering->next : &h->lingering) = e;
	h->last_lingering = e;
	h->lingering_n++;
	wire_sweep_by(self, e->until);
}

void wire_entries_notify(struct sdl_process *self, const SocketEvent *down)
{
	const struct wire_handler *h = sdl_data(self);
	const struct row *row;

	for (uint32_t at = 0; (row = roster_next(&table, &h->by_pid, &at));)
		if (row->entry->socket == down->socket)
			sdl_send(self, row->entry->pid, SIG_SipWireDown, down);
}

char *wire_key_text(uint64_t key, char text[WIRE_KEY_SIZE])
{
	for (int i = WIRE_KEY_SIZE - 2; i >= 0; i--, key >>= 4)
		text[i] = "0123456789abcdef"[key & 15];
	text[WIRE_KEY_SIZE - 1] = '\0';
	return text;
}

/* At most one sweep a second. */
void wire_sweep_by(struct sdl_process *self, int64_t deadline)
{
	struct wire_handler *h = sdl_data(self);
	const int64_t now = sdl_now(self);

	if (deadline < now + WIRE_SECONDS(1))
		deadline = now + WIRE_SECONDS(1);
	if (h->sweep_at && h->sweep_at <= deadline)
		return;
	h->sweep_at = deadline;
	sdl_timer_start(self, SIG_SipWireSweepTimer, deadline - now);
}

/* ---- the port ------------------------------------------------------------------------------- */

static void open_sockets(struct sdl_process *self)
{
	struct wire_handler *h = sdl_data(self);
	const struct sdl_address none = { 0 };

	if (!h->udp.socket)
		h->udp = sdl_socket_open(self, SDL_SOCKET_UDP, h->local, none);
	if (!h->listener.socket)
		h->listener = sdl_socket_open(self, SDL_SOCKET_LISTENER, h->local, none);
}

static int on_open(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct wire_handler *h = sdl_data(self);
	const SipWireOpen *open = sig->msg;

	h->local = (struct sdl_address){ open->ip, (uint16_t)open->port };
	h->connections_max = open->connections_max ? open->connections_max : WIRE_CONNECTIONS_MAX;
	h->transactions_max =
		open->transactions_max ? open->transactions_max : WIRE_TRANSACTIONS_MAX;
	h->dialogs_max = open->dialogs_max ? open->dialogs_max : WIRE_DIALOGS_MAX;
	h->secret = sdl_random(self, "sip", UINT64_MAX);
	open_sockets(self);
	return OPEN;
}

static int on_reopen(struct sdl_process *self, const struct sdl_signal *sig)
{
	(void)sig;
	open_sockets(self);
	return OPEN;
}

static int on_up(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct wire_handler *h = sdl_data(self);
	const SocketEvent *e = sig->msg;
	struct wire_connection *c = wire_connection_find(h, e->socket);

	if (c) {
		c->flow = sdl_flow_of(e);
	} else if ((e->socket == h->udp.socket || e->socket == h->listener.socket) &&
		   ++h->sockets_up == 2) {
		h->error[0] = '\0';
		sdl_send(self, sdl_parent(self), SIG_SipWireUp, e);
	}
	return OPEN;
}

static bool is_keep_alive(const ProtobufCBinaryData *bytes)
{
	for (size_t i = 0; i < bytes->len; i++)
		if (!memchr("\r\n ", bytes->data[i], 4))
			return false;
	return true;
}

static int on_data(struct sdl_process *self, const struct sdl_signal *sig)
{
	const SocketEvent *e = sig->msg;
	const struct sdl_flow flow = sdl_flow_of(e);
	struct wire_connection *c;

	if (!flow.tcp && !is_keep_alive(&e->bytes))
		wire_receive(self, &flow, e->bytes.data, e->bytes.len);
	else if (flow.tcp && (c = wire_connection_find(sdl_data(self), flow.socket)))
		wire_connection_read(self, c, e->bytes.data, e->bytes.len);
	return OPEN;
}

/* The sockets stay open until the dialogs have sent their last messages. */
static int close_when_empty(struct sdl_process *self)
{
	struct wire_handler *h = sdl_data(self);

	while (h->lingering)
		stop_oldest(self, h);
	if (h->by_key.n)
		return CLOSING;
	wire_connections_close(self);
	sdl_socket_close(self, h->udp.socket);
	sdl_socket_close(self, h->listener.socket);
	return SDL_STOP;
}

static int on_close(struct sdl_process *self, const struct sdl_signal *sig)
{
	const struct wire_handler *h = sdl_data(self);
	const struct row *row;

	(void)sig;
	for (uint32_t at = 0; (row = roster_next(&table, &h->by_pid, &at));)
		sdl_send(self, row->entry->pid, SIG_SipWireClose, NULL);
	return close_when_empty(self);
}

static int on_accepted(struct sdl_process *self, const struct sdl_signal *sig)
{
	const struct sdl_flow flow = sdl_flow_of(sig->msg);

	wire_connection_accept(self, &flow);
	return sdl_state(self);
}

static int on_down(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct wire_handler *h = sdl_data(self);
	const SocketEvent *e = sig->msg;
	struct wire_connection *c = wire_connection_find(h, e->socket);

	if (c) {
		wire_connection_end(self, c, e->text ? e->text : "the peer closed the connection");
	} else if (e->socket == h->udp.socket || e->socket == h->listener.socket) {
		(e->tcp ? &h->listener : &h->udp)->socket = 0;
		if (!h->error[0])
			sdl_send(self, sdl_parent(self), SIG_SipWireDown, e);
		snprintf(h->error, sizeof(h->error), "%s", e->text ? e->text : "closed");
		sdl_timer_start(self, SIG_SipWireRetryTimer, REOPEN_NS);
	}
	return sdl_state(self);
}

/* ---- its transactions and dialogs ----------------------------------------------------------- */

static const char *check_start(struct sdl_process *self, const SipWireStart *start)
{
	const struct wire_handler *h = sdl_data(self);

	if (sdl_state(self) != OPEN || (!start->flow->tcp && !h->udp.socket))
		return "the SIP port is closed";
	if (!wire_entry_fits(self, start->invite != NULL))
		return start->invite ? "too many SIP dialogs" : "too many SIP transactions";
	/* Only the flow of a peer that has come in by itself has a socket. */
	if (start->flow->socket)
		return sdl_address_refusal(self, start->flow->remote_ip);
	return sdl_destination_refusal(self, sdl_flow_of(start->flow).remote);
}

static int on_start(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct wire_handler *h = sdl_data(self);
	SipWireStart start = *(const SipWireStart *)sig->msg;
	const struct sdl_pid pid = sdl_pid_unpack(start.process);
	struct sdl_flow flow = sdl_flow_of(start.flow);
	char tag[WIRE_KEY_SIZE];
	SocketEvent event;
	uint64_t key;

	start.error = (char *)check_start(self, &start);
	if (!start.error) {
		do
			key = sdl_random(self, "sip", UINT64_MAX);
		while (wire_entry_find(h, key));
		wire_entry_add(self, key, pid)->call_id = start.invite ? start.invite->call_id : 0;
		start.tag = wire_key_text(key, tag);
	}
	flow.local = h->local;
	if (!flow.tcp)
		flow.socket = h->udp.socket;
	if (!flow.remote.port)
		flow.remote.port = WIRE_PORT;
	sdl_flow_to_event(&flow, &event);
	start.flow = &event;
	sdl_send(self, pid, SIG_SipWireStart, &start);
	return sdl_state(self);
}

static int on_send(struct sdl_process *self, const struct sdl_signal *sig)
{
	const struct wire_handler *h = sdl_data(self);
	SocketEvent e = *(const SocketEvent *)sig->msg;
	struct sdl_flow flow = sdl_flow_of(&e);
	struct wire_entry *entry = entry_of(h, sig->from);
	struct wire_connection *c;

	if (!flow.tcp) {
		flow.socket = h->udp.socket;
		sdl_socket_send(self, &flow, e.bytes.data, e.bytes.len);
	} else if ((c = wire_connection_get(self, &flow))) {
		sdl_socket_send(self, &c->flow, e.bytes.data, e.bytes.len);
		if (entry && flow.remote.port) {
			entry->socket = c->flow.socket;
			c->used = true;
		}
	} else if (entry && flow.remote.port) {
		e.has_bytes = false;
		e.text = "too many SIP connections";
		sdl_send(self, sig->from, SIG_SipWireDown, &e);
	}
	return sdl_state(self);
}

/* The connection closed before the owner had recognized the peer, so the owner has missed that. */
static void report_closed(struct sdl_process *self, const struct wire_entry *e)
{
	const struct wire_handler *h = sdl_data(self);
	const struct sdl_flow flow = { e->socket, true, h->local, e->source };
	SocketEvent down;

	sdl_flow_to_event(&flow, &down);
	down.text = "the connection is closed";
	sdl_send(self, sdl_parent(self), SIG_SipWireDown, &down);
}

static int on_news(struct sdl_process *self, const struct sdl_signal *sig)
{
	const struct wire_handler *h = sdl_data(self);
	const SipWireNews *news = sig->msg;
	struct wire_entry *e = entry_of(h, sig->from);
	struct wire_connection *c;

	if (!e)
		return sdl_state(self);
	if (news->kind == SIP_WIRE_NEWS__KIND__LINGERS)
		linger(self, e);
	else if (news->kind == SIP_WIRE_NEWS__KIND__ENDED)
		remove_entry(self, e);
	else if ((c = wire_connection_find(h, e->socket)))
		wire_connection_trust(sdl_data(self), c);
	else if (e->socket && e->source.port)
		report_closed(self, e);
	return sdl_state(self) == CLOSING ? close_when_empty(self) : sdl_state(self);
}

static int on_sweep(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct wire_handler *h = sdl_data(self);

	(void)sig;
	h->sweep_at = 0;
	while (h->lingering && h->lingering->until <= sdl_now(self))
		stop_oldest(self, h);
	if (h->lingering)
		wire_sweep_by(self, h->lingering->until);
	wire_connections_sweep(self);
	return sdl_state(self);
}

static void stop(struct sdl_process *self)
{
	struct wire_handler *h = sdl_data(self);
	const struct row *row;

	for (uint32_t at = 0; (row = roster_next(&table, &h->by_key, &at));)
		free(row->entry);
	roster_free(&h->by_key);
	roster_free(&h->by_pid);
	wire_connections_free(h);
}

static void about(struct sdl_process *self, struct sdl_text *text)
{
	const struct wire_handler *h = sdl_data(self);
	char address[SDL_ADDRESS_SIZE];

	sdl_text_put(text,
		     "address %s\nconnections %u\ntransactions %u\ndialogs %u\nlingering %u\n",
		     sdl_address_text(h->local, address), h->connections.n, h->transactions,
		     h->dialogs, h->lingering_n);
	if (h->error[0])
		sdl_text_put(text, "error %s\n", h->error);
}

const struct sdl_type wire_handler = {
	.name = "SIPHandler",
	.number = WIRE_HANDLER,
	.size = sizeof(struct wire_handler),
	.states = states,
	.states_n = ROWS(states),
	.rows = rows,
	.rows_n = ROWS(rows),
	.stop = stop,
	.about = about,
};
