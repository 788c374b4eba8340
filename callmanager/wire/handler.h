/* handler.h - what the files of SIPHandler share. Private to callmanager/wire.
 *
 *	handler.c		the process and its table of transactions and dialogs
 *	handler_message.c	what happens to a received message
 *	handler_connection.c	TCP
 */
#ifndef CALLMANAGER_WIRE_HANDLER_H
#define CALLMANAGER_WIRE_HANDLER_H

#include "callmanager/wire/exchange.h"
#include "common/base/roster.h"

/* A SIPTransaction or SIPDialog. */
struct wire_entry {
	struct wire_entry *next; /* among those that linger */
	uint64_t key;
	struct sdl_pid pid;
	uint64_t call_id;	   /* of a dialog, as its user knows it */
	int64_t until;		   /* the end of lingering; 0 before that */
	uint32_t socket;	   /* the connection that it used last */
	struct sdl_address source; /* of the request that started it */
	uint64_t identity; /* the hash of a dialog's Call-ID and peer's tag, or of a branch */
	bool identified;   /* the peer's tag is final */
};

struct wire_connection {
	struct sdl_flow flow;
	bool known;
	bool used;	   /* by an entry that must hear of its end */
	int64_t active_at; /* the last complete message or keep-alive */
	int64_t begun_at;  /* the first byte of partial */
	struct wire_kept partial;
};

struct wire_handler {
	struct sdl_address local;
	struct sdl_flow udp, listener; /* socket 0: not open */
	unsigned sockets_up;
	char error[100]; /* why the port is not open */
	uint32_t connections_max, transactions_max, dialogs_max;
	uint32_t transactions, dialogs, lingering_n, strangers;
	uint64_t secret;
	int64_t sweep_at;
	struct roster by_key;			       /* all entries */
	struct roster by_pid;			       /* those that do not linger */
	struct wire_entry *lingering, *last_lingering; /* oldest first */
	struct roster connections;		       /* of struct wire_connection *, by socket */
};

/* ---- handler.c ---- */
struct wire_entry *wire_entry_find(const struct wire_handler *h, uint64_t key);
bool wire_entry_fits(struct sdl_process *self, bool dialog);
struct wire_entry *wire_entry_add(struct sdl_process *self, uint64_t key, struct sdl_pid pid);
/* Sends SipWireDown to the entries that used the connection. */
void wire_entries_notify(struct sdl_process *self, const SocketEvent *down);
char *wire_key_text(uint64_t key, char text[WIRE_KEY_SIZE]);
void wire_sweep_by(struct sdl_process *self, int64_t deadline);

/* ---- handler_message.c ---- */
/* Returns false if the bytes could not be answered. */
bool wire_receive(struct sdl_process *self, const struct sdl_flow *flow, const void *bytes,
		  size_t len);
/* Answers the start of a stream that cannot be cut into messages, if it is a request. */
void wire_refuse_bytes(struct sdl_process *self, const struct sdl_flow *flow, const void *bytes,
		       size_t len, uint32_t status, const char *reason);

/* ---- handler_connection.c ---- */
struct wire_connection *wire_connection_find(const struct wire_handler *h, uint32_t socket);
void wire_connection_trust(struct wire_handler *h, struct wire_connection *c);
void wire_connection_accept(struct sdl_process *self, const struct sdl_flow *flow);
/* The connection in flow, another one to its remote address, or a new one. NULL if that is needed
 * and the port is 0 or the limit is reached. */
struct wire_connection *wire_connection_get(struct sdl_process *self, const struct sdl_flow *flow);
void wire_connection_read(struct sdl_process *self, struct wire_connection *c, const uint8_t *bytes,
			  size_t len);
void wire_connection_end(struct sdl_process *self, struct wire_connection *c, const char *reason);
/* Closes idle and slow connections. */
void wire_connections_sweep(struct sdl_process *self);
void wire_connections_close(struct sdl_process *self);
void wire_connections_free(struct wire_handler *h);

#endif
