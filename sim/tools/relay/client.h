/* client.h - one connection to the relay, in the process that serves it. */
#ifndef SIM_TOOLS_RELAY_CLIENT_H
#define SIM_TOOLS_RELAY_CLIENT_H

#include <poll.h>
#include <sys/types.h>

#include "sdl/socket.h"
#include "sim/tools/bridge/bridge.h"
#include "sim/tools/relay/relay.h"
#include "sim/tools/relay/tls.h"

enum relay_state { RELAY_FREE, RELAY_NEW, RELAY_BRIDGE, RELAY_LOGGED_IN, RELAY_COMMANDS };

/* An entry of the table that all processes share. */
struct relay_slot {
	_Atomic enum relay_state state;
	_Atomic bool evicted;
	_Atomic pid_t pid;
	uint32_t ip;
	int64_t since_ns;
};

struct relay {
	struct relay_options options;
	struct relay_tls *tls;
	char token[33];
	struct relay_slot *slots; /* RELAY_CONNECTIONS */
};

struct relay_client {
	const struct relay *relay;
	struct relay_slot *slot;
	int fd;
	gnutls_session_t tls; /* NULL = unencrypted */
	char user[RELAY_USER_SIZE];
	bool ready;	  /* it can be told about an error */
	bool mid_line;	  /* in the output */
	bool eof;	  /* it sends no more */
	bool keepalive;	  /* it expects empty lines */
	int64_t limit_ns; /* for the hello or the login; 0 = none */
	int64_t sent_ns, checked_ns;
	size_t input_n;
	char input[BRIDGE_LINE_MAX];
};

/* ---- server.c ---- */
unsigned relay_count(const struct relay *relay, enum relay_state state);
/* Tells a connection that has not logged in and has at least that state to close: the oldest one of the
 * address that has the most. Returns NULL if there is none. */
struct relay_slot *relay_evict(const struct relay *relay, enum relay_state least);

/* ---- client.c. Each function ends the process if the connection fails or must close. ---- */
/* Does the TLS handshake if the client starts one. */
void relay_client_begin(struct relay_client *c);
/* Waits at most a second for these events of the client, or for `other`, which may be NULL. Returns the
 * client's events. */
int relay_client_wait(struct relay_client *c, short events, struct pollfd *other);
/* Appends to the input what has arrived. */
void relay_client_receive(struct relay_client *c);
void relay_client_consume(struct relay_client *c, size_t n);
/* Waits until the input starts with a line that is not blank, and returns its length with the line feed. */
size_t relay_client_line(struct relay_client *c, size_t max);
/* Returns how much could be sent at once. The next call must start with the rest. */
size_t relay_client_try_send(struct relay_client *c, const char *bytes, size_t n);
void relay_client_send(struct relay_client *c, const char *bytes, size_t n);
[[noreturn]] void relay_client_close(struct relay_client *c);
/* Closes the connection with a RelayError. */
[[noreturn]] void relay_client_fail(struct relay_client *c, const char *format, ...)
	__attribute__((format(printf, 2, 3)));

/* ---- session.c ---- */
[[noreturn]] void relay_session(struct relay_client *c);
/* Sends a request to the host, and returns the socket on which that responds. */
int relay_ask_host(struct relay_client *c, json_t *request);
/* Moves lines between the client and the socket, until either is closed. */
[[noreturn]] void relay_pump(struct relay_client *c, int fd);

/* ---- command.c ---- */
[[noreturn]] void relay_commands(struct relay_client *c, bool exclusive);

#endif
