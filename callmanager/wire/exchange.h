/* exchange.h - the transaction layer (RFC 3261 17, RFC 6026) as SIPTransaction and SIPDialog share it.
 * Private to callmanager/wire.
 *
 * An exchange is the state of one transaction. A process keeps its exchanges in a link, and drives
 * all of them with one timer, SipWireTimer. A finished exchange only absorbs retransmissions. It needs
 * no timer, and is removed by a later wire_link_arm().
 *
 * Each process has a key of 16 hexadecimal digits. The key is its local tag and the start of its
 * branches, so SIPHandler finds the process for any message with one look-up.
 */
#ifndef CALLMANAGER_WIRE_EXCHANGE_H
#define CALLMANAGER_WIRE_EXCHANGE_H

#include "callmanager/wire/wire.h"
#include "common/sip/message.h"

#define WIRE_MS(n)	((int64_t)(n)*1000000)
#define WIRE_SECONDS(n) WIRE_MS((int64_t)(n)*1000)
#define WIRE_T1_MS	500
#define WIRE_T2_MS	4000
#define WIRE_TIMEOUT_NS WIRE_MS(64 * WIRE_T1_MS)

#define WIRE_KEY_SIZE 17
#define WIRE_COOKIE   "z9hG4bK"
#define WIRE_PORT     5060
#define WIRE_MIN_SE_S 90 /* the lowest that RFC 4028 allows */

/* Shorter names for the generated ones. */
#define METHOD(name) WIRE_METHOD__WIRE_##name
#define ROWS(rows)   (sizeof(rows) / sizeof((rows)[0]))

/* Bytes or a packed message, owned. Zeroed: nothing. */
struct wire_kept {
	uint8_t *bytes;
	size_t len;
};

void wire_keep(struct wire_kept *kept, const void *message);
void wire_forget(struct wire_kept *kept);
/* A copy that the caller may change and that lasts until its handler returns; NULL if empty. */
void *wire_recall(struct sdl_process *self, const struct wire_kept *kept,
		  const ProtobufCMessageDescriptor *descriptor);

enum wire_phase {
	/* client */
	WIRE_QUEUED,	 /* not sent yet */
	WIRE_CALLING,	 /* no response yet */
	WIRE_PROCEEDING, /* a provisional response has come */
	WIRE_ACCEPTED,	 /* INVITE: 2xx has come, and the ACK is not sent yet */
	WIRE_COMPLETED,	 /* INVITE: finished; sent is the ACK */
	/* server */
	WIRE_PENDING,  /* no final response yet */
	WIRE_UNACKED,  /* INVITE: the final response is repeated until the ACK comes */
	WIRE_ANSWERED, /* finished */
};

struct wire_exchange {
	struct wire_exchange *next;
	enum wire_phase phase;
	WireMethod method;
	uint32_t cseq;
	uint32_t status;      /* the last one sent or received */
	uint64_t branch;      /* client: its number; server: a hash */
	struct sdl_flow flow; /* client: the destination; server: the source */
	uint16_t reply_port;
	bool repeated; /* client: this is the second attempt */
	uint32_t reference;
	struct wire_kept request; /* WireMessage, kept to respond later or to send it */
	struct wire_kept sent;
	int64_t resend_at, interval, deadline; /* 0: none */
};

struct wire_link {
	struct sdl_pid handler;
	struct sdl_flow flow; /* for requests; local is the handler's address */
	char key[WIRE_KEY_SIZE];
	bool known; /* the peer; a lost connection to it can be opened again */
	uint32_t t1_ms, branches;
	int64_t timer_at;
	struct wire_exchange *exchanges; /* oldest first */
};

/* The shortest session interval that a peer can request. */
uint32_t wire_min_se_s(const struct sdl_process *self);

void wire_link_init(struct wire_link *link, struct sdl_pid handler, const SocketEvent *flow,
		    const char *key);
void wire_link_free(struct wire_link *link);
void wire_link_tell(struct sdl_process *self, const struct wire_link *link, SipWireNews__Kind kind);
/* The owner vouches for the peer. */
void wire_link_trust(struct sdl_process *self, struct wire_link *link);
/* Removes expired exchanges and sets the timer. Returns whether any exchange is not finished. */
bool wire_link_arm(struct sdl_process *self, struct wire_link *link);
/* For SipWireTimer: retransmits, and returns an exchange that has timed out, or NULL. */
struct wire_exchange *wire_link_expire(struct sdl_process *self, struct wire_link *link);
size_t wire_link_count(const struct wire_link *link);
/* For a timer that expires before the process's first signal. After a freeze, the timer overtakes that
 * signal in the queue, so it is restarted once. Returns false the second time. */
bool wire_waits_on(struct sdl_process *self, uint16_t timer, bool *overdue);

struct wire_exchange *wire_exchange_add(struct wire_link *link, enum wire_phase phase,
					WireMethod method);
void wire_exchange_remove(struct wire_link *link, struct wire_exchange *x);
void wire_exchange_resend(struct sdl_process *self, const struct wire_link *link,
			  const struct wire_exchange *x);

/* Adds Via to the request, sends it and starts retransmission. x->branch is drawn unless set. */
void wire_client_send(struct sdl_process *self, struct wire_link *link, struct wire_exchange *x,
		      WireMessage *request);
struct wire_exchange *wire_client_find(const struct wire_link *link, const WireMessage *response);
void wire_client_proceed(struct wire_exchange *x);
/* Sends the ACK for x->status and finishes x. With x NULL, sends it once to the link's flow. */
void wire_client_ack(struct sdl_process *self, struct wire_link *link, struct wire_exchange *x,
		     WireMessage *ack);

struct wire_exchange *wire_server_add(struct wire_link *link, const SipWireData *data);
/* The exchange with this method and the request's CSeq, whatever its branch. */
struct wire_exchange *wire_server_find(const struct wire_link *link, const WireMessage *request,
				       WireMethod method);
uint64_t wire_branch_of(const WireMessage *request);
/* response has the status and additional headers. request is NULL if it was kept. */
void wire_server_respond(struct sdl_process *self, const struct wire_link *link,
			 struct wire_exchange *x, const WireMessage *request,
			 const WireMessage *response);
void wire_server_acked(struct sdl_process *self, struct wire_exchange *x);

/* ---- without state -------------------------------------------------------------------------- */

#define WIRE_PRINT_SIZE (SIP_MESSAGE_MAX + 4096)

/* Completes a response from the request that came by flow. Returns its length, or 0. */
size_t wire_print_response(const WireMessage *request, const struct sdl_flow *flow, const char *tag,
			   const WireMessage *response, char text[WIRE_PRINT_SIZE]);
/* The port to which a response goes if there is no connection (RFC 3261 18.2.2, RFC 3581). */
uint16_t wire_reply_port(const WireMessage *request, const struct sdl_flow *flow);
/* Adds Allow and Supported. */
void wire_advertise(WireMessage *message);

/* An address under construction. It points into itself. */
struct wire_name {
	WireAddress address;
	WireUri uri;
	char host[16];
};

/* sip:user@ip:port, without the port if that is 0. user and display can be NULL. */
WireAddress *wire_name(struct wire_name *name, const char *user, const char *display,
		       struct sdl_address at);
/* Like wire_name() without a user if given is NULL, and otherwise a copy of given that has a host. */
WireAddress *wire_name_complete(struct wire_name *name, const WireAddress *given,
				struct sdl_address at);

/* What wire_complete() adds to a request. */
struct wire_parts {
	struct wire_name uri, from, to, contact;
	WireAddress *contacts[1];
	char call_id[WIRE_KEY_SIZE + 16];
};

/* Supplies the missing parts of a first request. */
void wire_complete(const struct wire_link *link, WireMessage *m, struct wire_parts *parts);

#endif
