/* The socket of one client, with or without TLS, and the reasons to close it. */
#include "sim/tools/relay/client.h"

#include <errno.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <sys/socket.h>
#include <unistd.h>

#include "common/library/tls.h"
#include "sdl/real.h"
#include "sim/base/blank.h"
#include "sim/base/json_text.h"

#define SECOND_NS     1000000000LL
#define IDLE_NS	      (5 * SECOND_NS)
#define TLS_HANDSHAKE 0x16 /* the first byte of a ClientHello */

/* Closing a socket with unread input resets the connection, and the client could lose the last lines. */
[[noreturn]] static void finish(const struct relay_client *c)
{
	struct pollfd fds[] = { { .fd = c->fd, .events = POLLIN },
				{ .fd = c->relay->options.host } };
	const int64_t end_ns = sdl_real_now() + SECOND_NS;
	char unread[16384];

	c->slot->state = RELAY_NEW;
	shutdown(c->fd, SHUT_WR);
	while (poll(fds, 2, c->slot->evicted ? 0 : 1000) > 0 &&
	       recv(c->fd, unread, sizeof(unread), 0) > 0 && !fds[1].revents && !c->slot->evicted &&
	       sdl_real_now() < end_ns)
		;
	_exit(0);
}

void relay_client_close(struct relay_client *c)
{
	if (c->tls && c->ready && !c->mid_line)
		gnutls_bye(c->tls, GNUTLS_SHUT_WR);
	finish(c);
}

static void say_error(struct relay_client *c, const char *text)
{
	json_t *error = json_pack("{s:s, s:o}", "event", "RelayError", "text", sim_json_text(text));
	char line[8192];
	const size_t n = json_dumpb(error, line, sizeof(line) - 1, JSON_COMPACT);

	if (c->ready && !c->mid_line && n < sizeof(line)) {
		line[n] = '\n';
		relay_client_try_send(c, line, n + 1);
	}
	json_decref(error);
}

void relay_client_fail(struct relay_client *c, const char *format, ...)
{
	char text[1000];
	va_list ap;

	va_start(ap, format);
	vsnprintf(text, sizeof(text), format, ap);
	va_end(ap);
	say_error(c, text);
	relay_client_close(c);
}

static void check_certificate(struct relay_client *c)
{
	gnutls_alert_description_t alert = GNUTLS_A_BAD_CERTIFICATE;
	struct sim_error err;

	if (relay_tls_client(c->relay->tls, c->tls, c->user, &alert, &err) == 0)
		return;
	say_error(c, err.text);
	if (!c->mid_line)
		gnutls_alert_send(c->tls, GNUTLS_AL_FATAL, alert);
	finish(c);
}

/* TCP would retransmit for 15 minutes, while the connection keeps its name or its turn. The machine of
 * a client that has only stopped reading answers the probes, but TCP_USER_TIMEOUT would end that too. */
static bool has_vanished(const struct relay_client *c)
{
	struct tcp_info tcp = { 0 };

	getsockopt(c->fd, IPPROTO_TCP, TCP_INFO, &tcp, &(socklen_t){ sizeof(tcp) });
	return (tcp.tcpi_retransmits > 1 || tcp.tcpi_probes > 1) &&
	       MIN(tcp.tcpi_last_ack_recv, tcp.tcpi_last_data_recv) * INT64_C(1000000) >
		       c->relay->options.lost_ns;
}

static void check(struct relay_client *c)
{
	const int64_t now = sdl_real_now();

	if (c->slot->evicted)
		relay_client_fail(c, "too many connections are waiting to log in; connect again");
	if (c->limit_ns && now - c->slot->since_ns > c->limit_ns)
		relay_client_fail(c, "no %s within %lld seconds of connecting",
				  c->slot->state == RELAY_NEW ? "hello line such as {\"hello\":1}"
							      : "successful ProviderOpen",
				  (long long)(c->limit_ns / SECOND_NS));
	if (now - c->checked_ns < SECOND_NS)
		return;
	c->checked_ns = now;
	if (has_vanished(c))
		_exit(0);
	if (c->tls && c->ready)
		check_certificate(c);
}

int relay_client_wait(struct relay_client *c, short events, struct pollfd *other)
{
	struct pollfd fds[] = { { .fd = c->fd, .events = events },
				{ .fd = c->relay->options.host },
				other ? *other : (struct pollfd){ .fd = -1 } };
	const bool buffered =
		(events & POLLIN) && c->tls && c->ready && gnutls_record_check_pending(c->tls) > 0;

	check(c);
	if (c->keepalive && !(events & POLLOUT) && sdl_real_now() - c->sent_ns > IDLE_NS &&
	    poll(&(struct pollfd){ .fd = c->fd, .events = POLLOUT }, 1, 0) > 0)
		relay_client_send(c, "\n", 1);
	poll(fds, 3, buffered ? 0 : 1000);
	if (fds[1].revents)
		relay_client_fail(c, "the cluster has shut down");
	if (fds[0].revents & (POLLERR | POLLHUP) && !(fds[0].revents & POLLIN))
		_exit(0);
	if (other)
		other->revents = fds[2].revents;
	return fds[0].revents | (buffered ? POLLIN : 0);
}

static bool is_transient(const struct relay_client *c, ssize_t result)
{
	return c->tls ? result == GNUTLS_E_AGAIN || result == GNUTLS_E_INTERRUPTED
		      : result < 0 && (errno == EAGAIN || errno == EINTR);
}

void relay_client_receive(struct relay_client *c)
{
	char *end = c->input + c->input_n;
	const size_t room = sizeof(c->input) - c->input_n;
	const ssize_t n =
		c->tls ? gnutls_record_recv(c->tls, end, room) : recv(c->fd, end, room, 0);

	if (n > 0)
		c->input_n += (size_t)n;
	else if (!is_transient(c, n))
		c->eof = true;
}

void relay_client_consume(struct relay_client *c, size_t n)
{
	c->input_n -= n;
	memmove(c->input, c->input + n, c->input_n);
}

size_t relay_client_line(struct relay_client *c, size_t max)
{
	for (;;) {
		const char *end = memchr(c->input, '\n', c->input_n);
		const size_t n = end ? (size_t)(end - c->input) + 1 : c->input_n;

		if (n >= max + (end != NULL))
			relay_client_fail(c, "this line must be shorter than %zu bytes", max);
		if ((end || c->eof) && sim_blank_end(c->input, n) > 0)
			return n;
		if (end)
			relay_client_consume(c, n);
		else if (c->eof)
			relay_client_close(c);
		else if (relay_client_wait(c, POLLIN, NULL))
			relay_client_receive(c);
	}
}

size_t relay_client_try_send(struct relay_client *c, const char *bytes, size_t n)
{
	const ssize_t sent =
		c->tls ? gnutls_record_send(c->tls, bytes, n) : send(c->fd, bytes, n, 0);

	if (sent < 0 && !is_transient(c, sent))
		_exit(0);
	c->mid_line = sent <= 0 || bytes[sent - 1] != '\n';
	c->sent_ns = sdl_real_now();
	return sent > 0 ? (size_t)sent : 0;
}

void relay_client_send(struct relay_client *c, const char *bytes, size_t n)
{
	for (size_t sent = 0; (sent += relay_client_try_send(c, bytes + sent, n - sent)) < n;)
		relay_client_wait(c, POLLOUT, NULL);
}

static void shake_hands(struct relay_client *c)
{
	int result;

	c->ready = false;
	c->tls = relay_tls_session(c->relay->tls, c->fd);
	while ((result = gnutls_handshake(c->tls)) < 0) {
		if (gnutls_error_is_fatal(result)) {
			gnutls_alert_send_appropriate(c->tls, result);
			finish(c);
		}
		relay_client_wait(c, gnutls_record_get_direction(c->tls) ? POLLOUT : POLLIN, NULL);
	}
	c->ready = true;
	check_certificate(c);
}

void relay_client_begin(struct relay_client *c)
{
	char first;

	c->ready = true;
	c->sent_ns = sdl_real_now();
	c->limit_ns = c->relay->options.hello_ns;
	while (!relay_client_wait(c, POLLIN, NULL))
		;
	if (recv(c->fd, &first, 1, MSG_PEEK) != 1)
		_exit(0);
	if (first == TLS_HANDSHAKE)
		shake_hands(c);
	else if (c->relay->options.tls_only)
		relay_client_fail(c,
				  "this relay requires TLS, because the cluster was started with "
				  "--listen; use the tls:// address that 'rehome env' prints");
}
