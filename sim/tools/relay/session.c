/* A connection from its hello on, and the lines between an application and its bridge. */
#include "sim/tools/relay/client.h"

#include <errno.h>
#include <sodium.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "sim/base/json_text.h"

#define READ_SIZE 65536

struct pump {
	struct relay_client *client;
	int fd;
	bool closed;  /* fd has reached its end */
	bool refused; /* the host has sent a RelayError */
	/* Until the login: requests without a response, and whether the input is within one. */
	long pending;
	bool in_request;
	/* Only whole lines are sent, so that the relay can add its own. */
	char *output;
	size_t sent, whole, n, size;
};

int relay_ask_host(struct relay_client *c, json_t *request)
{
	alignas(struct cmsghdr) char control[CMSG_SPACE(sizeof(int))] = { 0 };
	char packet[SIM_RELAY_PACKET_MAX];
	struct iovec data = { packet, json_dumpb(request, packet, sizeof(packet), JSON_COMPACT) };
	struct msghdr m = { .msg_iov = &data,
			    .msg_iovlen = 1,
			    .msg_control = control,
			    .msg_controllen = sizeof(control) };
	struct pollfd room = { .fd = c->relay->options.host, .events = POLLOUT };
	struct cmsghdr *rights = (struct cmsghdr *)(void *)control;
	int pair[2];

	json_decref(request);
	if (data.iov_len > sizeof(packet) ||
	    socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, pair) < 0)
		relay_client_fail(c, "the relay cannot take this connection");
	*rights = (struct cmsghdr){ CMSG_LEN(sizeof(int)), SOL_SOCKET, SCM_RIGHTS };
	memcpy(CMSG_DATA(rights), &pair[1], sizeof(int));
	while (sendmsg(room.fd, &m, MSG_DONTWAIT) < 0) {
		if (errno != EAGAIN)
			relay_client_fail(c, "the cluster has shut down");
		relay_client_wait(c, 0, &room);
	}
	close(pair[1]);
	return pair[0];
}

/* ---- until the login ---- */

static bool has_text(const json_t *object, const char *key, const char *text)
{
	const char *value = json_string_value(json_object_get(object, key));

	return value && !strcmp(value, text);
}

static void watch_requests(struct pump *p, const char *bytes, size_t n)
{
	for (size_t i = 0; i < n; i++) {
		p->pending += bytes[i] == '\n' && p->in_request;
		p->in_request = bytes[i] != '\n' && (p->in_request || bytes[i] == '{');
	}
}

static void watch_responses(struct pump *p, const char *line, const char *end)
{
	for (const char *next; (next = memchr(line, '\n', (size_t)(end - line))); line = next + 1) {
		json_t *json = json_loadb(line, (size_t)(next - line), 0, NULL);
		const bool response = has_text(json, "event", "Response");

		p->pending -= p->pending > 0 && (response || has_text(json, "event", "Error"));
		p->refused |= has_text(json, "event", "RelayError");
		if (response && has_text(json, "request", "ProviderOpen") &&
		    has_text(json, "result", "OK"))
			p->client->slot->state = RELAY_LOGGED_IN;
		json_decref(json);
	}
}

/* ---- lines in both directions ---- */

static void take_output(struct pump *p)
{
	const char *last;
	ssize_t n;

	p->n -= p->sent;
	if (p->sent)
		memmove(p->output, p->output + p->sent, p->n);
	p->sent = p->whole = 0;
	if (p->size < p->n + READ_SIZE && !(p->output = realloc(p->output, p->size += READ_SIZE)))
		abort();
	n = recv(p->fd, p->output + p->n, READ_SIZE, MSG_DONTWAIT);
	p->closed = n == 0 || (n < 0 && errno != EAGAIN && errno != EINTR);
	if (n <= 0)
		return;
	last = memrchr(p->output + p->n, '\n', (size_t)n);
	p->n += (size_t)n;
	p->whole = last ? (size_t)(last - p->output) + 1 : 0;
	if (p->client->slot->state == RELAY_BRIDGE)
		watch_responses(p, p->output, p->output + p->whole);
}

/* Input is dropped if nobody reads it any more; the output may not have been sent yet. */
static void give_input(struct pump *p)
{
	struct relay_client *c = p->client;
	const ssize_t sent = send(p->fd, c->input, c->input_n, MSG_DONTWAIT);
	const size_t n = sent >= 0 ? (size_t)sent : errno == EAGAIN ? 0 : c->input_n;

	if (c->slot->state == RELAY_BRIDGE)
		watch_requests(p, c->input, n);
	relay_client_consume(c, n);
}

/* A direction is read only when what was read before has been passed on. An application that stops
 * reading therefore blocks its bridge, as a local one does. */
static void move_lines(struct pump *p)
{
	struct relay_client *c = p->client;
	const struct relay_options *o = &c->relay->options;
	struct pollfd bridge = { .fd = p->fd };
	int events;

	if (c->input_n)
		give_input(p);
	if (p->sent < p->whole)
		p->sent += relay_client_try_send(c, p->output + p->sent, p->whole - p->sent);
	if (c->eof && !c->input_n) {
		if (c->keepalive)
			relay_client_close(c);
		shutdown(p->fd, SHUT_WR);
	}
	c->limit_ns = c->slot->state != RELAY_BRIDGE ? 0 : p->pending ? o->pending_ns : o->login_ns;
	bridge.events = (short)((c->input_n ? POLLOUT : 0) | (p->sent < p->whole ? 0 : POLLIN));
	bridge.fd = bridge.events ? p->fd : -1;
	events = (c->input_n || c->eof ? 0 : POLLIN) | (p->sent < p->whole ? POLLOUT : 0);
	if (relay_client_wait(c, (short)events, &bridge) & POLLIN)
		relay_client_receive(c);
	if (p->sent == p->whole && bridge.revents & ~POLLOUT)
		take_output(p);
}

void relay_pump(struct relay_client *c, int fd)
{
	struct pump p = { .client = c, .fd = fd };

	while (!p.closed)
		move_lines(&p);
	free(p.output);
	if (c->eof || p.refused || c->slot->state == RELAY_COMMANDS)
		relay_client_close(c);
	relay_client_fail(c,
			  "the cluster has ended this application's bridge, as 'rehome kill' and "
			  "'rehome term' do; connect again");
}

/* ---- the hello ---- */

[[noreturn]] static void serve_application(struct relay_client *c, const json_t *hello)
{
	const struct relay *relay = c->relay;
	char address[SDL_ADDRESS_SIZE];

	if (relay_count(relay, RELAY_BRIDGE) + relay_count(relay, RELAY_LOGGED_IN) >=
		    SIM_RELAY_APPLICATIONS &&
	    !relay_evict(relay, RELAY_BRIDGE))
		relay_client_fail(c, "%d applications are connected, which is the limit; close one",
				  SIM_RELAY_APPLICATIONS);
	c->slot->state = RELAY_BRIDGE;
	c->limit_ns = relay->options.login_ns;
	sdl_address_text((struct sdl_address){ c->slot->ip, 0 }, address);
	relay_pump(c, relay_ask_host(c, json_pack("{s:O, s:O, s:O*, s:b, s:s, s:o}", "name",
						  json_object_get(hello, "name"), "hosts",
						  json_object_get(hello, "hosts"), "join",
						  json_object_get(hello, "join"), "keepalive",
						  c->keepalive, "address", address, "user",
						  sim_json_text(c->user))));
}

void relay_session(struct relay_client *c)
{
	const char *token;
	struct sim_error err;
	json_t *hello;
	size_t n;

	relay_client_begin(c);
	n = relay_client_line(c, RELAY_HELLO_MAX);
	hello = relay_read_hello(c->input, n, &err);
	if (!hello)
		relay_client_fail(c, "%s", err.text);
	relay_client_consume(c, n);
	c->keepalive = json_is_true(json_object_get(hello, "keepalive"));
	token = json_string_value(json_object_get(hello, "token"));
	if (!token)
		serve_application(c, hello);
	if (strlen(token) != strlen(c->relay->token) ||
	    sodium_memcmp(token, c->relay->token, strlen(token)) != 0)
		relay_client_fail(c,
				  "REHOME_RELAY_TOKEN is not this cluster's token, which changes "
				  "with each start; 'rehome env' prints it");
	if (relay_count(c->relay, RELAY_COMMANDS) >= RELAY_COMMAND_CONNECTIONS)
		relay_client_fail(c,
				  "%d command connections are open, which is the limit; close one",
				  RELAY_COMMAND_CONNECTIONS);
	c->slot->state = RELAY_COMMANDS;
	c->limit_ns = 0;
	relay_commands(c, json_is_true(json_object_get(hello, "exclusive")));
}
