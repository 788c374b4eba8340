/* sip_traffic.h - the SIP messages in a record, put together again from the bytes of raw sockets. */
#ifndef SDL_VIEW_SIP_TRAFFIC_H
#define SDL_VIEW_SIP_TRAFFIC_H

#include "sdl/record.h"
#include "sdl/socket.h"
#include "sdl/view/text.h"

/* The event of an entry that sends or receives on a raw socket, or else NULL. Free it with
 * socket_event__free_unpacked. */
struct SocketEvent *sdl_socket_event_of(const struct sdl_record_entry *entry);

/* A whole message, a keepalive, or bytes that are not SIP. They do not end in a zero. */
struct sdl_sip_message {
	struct sdl_flow flow;
	bool sent;
	const char *bytes;
	size_t len;
};

struct sdl_sip_traffic;
typedef void sdl_sip_visit(void *arg, const struct sdl_sip_message *message);

/* Give it every entry in order; programs may be mixed. It visits the messages that the entry
 * completes. *traffic starts as NULL. */
void sdl_sip_traffic_next(struct sdl_sip_traffic **traffic, const struct sdl_record_entry *entry,
			  sdl_sip_visit *visit, void *arg);
void sdl_sip_traffic_free(struct sdl_sip_traffic **traffic);

bool sdl_sip_is_keepalive(const struct sdl_sip_message *m);
/* Writes "INVITE", "200 OK (INVITE)", "keepalive" or "not SIP". */
void sdl_sip_put_title(struct sdl_text *t, const struct sdl_sip_message *m);
/* Writes "UDP 127.0.0.1:5070 -> 127.1.0.1:5060". */
void sdl_sip_put_flow(struct sdl_text *t, const struct sdl_flow *flow, bool sent);
/* Writes each line that is not empty, with `before` in front of it. */
void sdl_sip_put_lines(struct sdl_text *t, const struct sdl_sip_message *m, const char *before);
/* Writes CUCM's heading, a line with the number, and the message. */
void sdl_sip_put_traced(struct sdl_text *t, const struct sdl_sip_message *m, unsigned number);
/* The value of the first header with that name or compact name (0 if it has none), or NULL. */
const char *sdl_sip_header(const struct sdl_sip_message *m, const char *name, char compact,
			   size_t *len);

#endif
