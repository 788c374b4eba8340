/*
 * socket.h - raw UDP and TCP over IPv4, for peers outside the cluster.
 *
 * The process that opens a socket owns it, and also the connections that a listening socket accepts.
 * The owner receives these signals, in order, each with a SocketEvent:
 *
 *	SocketUp	the socket is bound, listening or connected
 *	SocketAccepted	a new connection
 *	SocketData	one datagram, or the next bytes of a connection
 *	SocketDown	it could not be opened, or the connection ended; the socket no longer exists
 *
 * An unrecorded owner of a UDP socket also gets SocketRefused when a datagram could not be delivered,
 * for example to a closed port. The event names the destination.
 *
 * Any process of the program may send. The owner closes its sockets before it ends. Signals that were
 * already queued still arrive after a close.
 *
 * Received bytes are recorded as SocketData and sent bytes as SocketSend, so a run can be replayed.
 *
 * By default, nothing is bound or sent outside 127.0.0.0/8. Such a socket gets a SocketDown with the
 * reason, such a datagram is dropped, and both raise the alarm OutsideAddressRefused.
 *
 * With --listen, what may be sent depends on where the program has the address from:
 *
 *	a peer has sent from it		always
 *	the configuration		if the user has allowed it; see sdl_destination_refusal()
 *	a peer has named it		unless that is a way around the above; see sdl_may_follow()
 */
#ifndef SDL_SOCKET_H
#define SDL_SOCKET_H

#include "sdl/sdl.h"

/* The most bytes in one send or one SocketData. Longer datagrams are dropped. */
#define SDL_SOCKET_DATA_MAX 32768
/* A connection with more unsent bytes than this is closed. */
#define SDL_SOCKET_BACKLOG_MAX ((size_t)256 * 1024)
/* Set in the number of an accepted connection. */
#define SDL_SOCKET_ACCEPTED 0x80000000u
/* Set in the number of a socket that an unrecorded process has opened. */
#define SDL_SOCKET_UNRECORDED 1u

/* In host byte order. */
struct sdl_address {
	uint32_t ip;
	uint16_t port;
};

#define SDL_ADDRESS_SIZE sizeof("255.255.255.255:65535")
/* Writes "127.1.0.1:5060", or only the IP address if the port is 0. Returns text. */
char *sdl_address_text(struct sdl_address address, char text[SDL_ADDRESS_SIZE]);

static inline bool sdl_address_equal(struct sdl_address a, struct sdl_address b)
{
	return a.ip == b.ip && a.port == b.port;
}

/* The address to bind, and to put in a Via, Contact or SDP, for a port of any program of the cluster:
 * PUBLIC_PORT_SIP of a server node, or the media port of a simulated endpoint, whose node is the low
 * byte of its IP address. It is 127.c.0.node:port by default; `--listen` can change both parts. */
struct sdl_address sdl_public_address(const struct sdl_process *self, uint8_t node, uint16_t port);
/* Always 127.c.0.node:port. For the simulated peers that play outside devices. */
struct sdl_address sdl_loopback_address(const struct sdl_process *self, uint8_t node,
					uint16_t port);
/* NULL if the program may send to that IP address, or else the reason, a constant string for users. */
const char *sdl_address_refusal(const struct sdl_process *self, uint32_t ip);
/* The same for an address from the configuration, which the program would contact by itself. */
const char *sdl_destination_refusal(const struct sdl_process *self, struct sdl_address destination);
/* Adds to the allow list with which the program has started. Port 0 stands for all ports. */
void sdl_destination_allow(struct sdl_process *self, struct sdl_address destination);
/* Notes an IP address of the configuration for sdl_may_follow(), until the program ends. */
void sdl_destination_note(const struct sdl_process *self, uint32_t ip);
/* Whether to use an address that a peer has named, as in a Contact or an SDP. Not if it is a
 * configured one that is neither allowed nor the peer's own; that raises OutsideAddressRefused. */
bool sdl_may_follow(struct sdl_process *self, uint32_t peer_ip, struct sdl_address named);

/* Can programs that are not part of Rehome listen at the cluster's addresses? Not in a simulation or a
 * replay, so the answer must not change anything that is recorded. */
bool sdl_shares_network(const struct sdl_process *self);

enum sdl_socket_kind { SDL_SOCKET_UDP, SDL_SOCKET_LISTENER, SDL_SOCKET_TCP };

/* A socket and one peer of it: all that is needed to send. */
struct sdl_flow {
	uint32_t socket; /* unique in the program's incarnation, and never 0 */
	bool tcp;
	struct sdl_address local, remote;
};

struct SocketEvent;
struct sdl_flow sdl_flow_of(const struct SocketEvent *event);
/* The result has no bytes and no text. */
void sdl_flow_to_event(const struct sdl_flow *flow, struct SocketEvent *event);

/* Not in the start() of an at_start type. With local.port 0 the host chooses a port, and SocketUp reports it. remote is the peer of
 * SDL_SOCKET_TCP. The socket can send at once: a connection keeps the bytes until it is up. */
struct sdl_flow sdl_socket_open(struct sdl_process *self, enum sdl_socket_kind kind,
				struct sdl_address local, struct sdl_address remote);
/* Has no effect on a socket that no longer exists. */
void sdl_socket_send(struct sdl_process *self, const struct sdl_flow *flow, const void *bytes,
		     size_t len);
/* Bytes that the network has already taken still arrive. There is no SocketDown. */
void sdl_socket_close(struct sdl_process *self, uint32_t socket);

#endif
