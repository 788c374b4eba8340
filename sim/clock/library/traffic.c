/*
 * Publishes when a follower waits for a process outside, such as its database. The harness cannot see
 * whether that process is working, so it keeps real speed meanwhile. Where an answer ends is not known
 * either, unless the application shows it by no longer reading.
 */
#include "sim/clock/library/follower.h"

#include <stdarg.h>

/* NOLINTBEGIN(readability-inconsistent-declaration-parameter-name): those of the C library */

/* Not declared without _FORTIFY_SOURCE. */
/* NOLINTBEGIN(clang-diagnostic-reserved-identifier) */
ssize_t __read_chk(int fd, void *bytes, size_t n, size_t size);
ssize_t __recv_chk(int fd, void *bytes, size_t n, size_t size, int flags);
ssize_t __recvfrom_chk(int fd, void *bytes, size_t n, size_t size, int flags, __SOCKADDR_ARG from,
		       socklen_t *from_size);
/* NOLINTEND(clang-diagnostic-reserved-identifier) */

/* In real time. docs/reference/clock.md has these figures. */
static constexpr int64_t ANSWER_NS = 30 * CLOCK_SECOND;
static constexpr int64_t REST_OF_ANSWER_NS = 5 * CLOCK_SECOND;
static constexpr int64_t DATAGRAM_ANSWER_NS = 5 * CLOCK_SECOND;
static constexpr int64_t DATAGRAM_SENDER_NS = 600 * CLOCK_SECOND;
static constexpr int64_t LOCK_RETRY_NS = CLOCK_SECOND;

static int64_t real_after(int64_t ns)
{
	return follower_real_ns(CLOCK_MONOTONIC) + ns;
}

/* ---- waiting for a server ------------------------------------------------------------ */

static void listens(struct clock_socket *server, enum clock_listening how)
{
	if (server && server->listening != CLOCK_LISTENS_ALWAYS)
		server->listening = how;
}

static bool is_blocking(int fd)
{
	return !(libc.fcntl(fd, F_GETFL) & O_NONBLOCK);
}

/* The entry may have become another socket's, if a thread has closed this one meanwhile. */
static void stop_waiting(struct clock_socket *server)
{
	if (server && server->waiters > 0)
		server->waiters--;
}

void traffic_connecting(int fd)
{
	struct clock_socket *server = socket_to_server(fd);

	if (server && server->stream)
		server->held_real_ns = real_after(ANSWER_NS);
}

void traffic_in_event_loop(int fd)
{
	listens(socket_to_server(fd), CLOCK_LISTENS_ALWAYS);
}

int epoll_ctl(int epoll, int operation, int fd, struct epoll_event *event)
{
	follower_load();
	if (operation == EPOLL_CTL_ADD)
		traffic_in_event_loop(fd);
	return libc.epoll_ctl(epoll, operation, fd, event);
}

struct traffic_poll traffic_poll_begin(const struct pollfd *fds, nfds_t n, const struct timespec *t)
{
	struct traffic_poll waiting = {};

	for (nfds_t i = 0; n > TRAFFIC_POLLED_MAX && i < n; i++)
		traffic_in_event_loop(fds[i].fd);
	for (nfds_t i = 0; n <= TRAFFIC_POLLED_MAX && i < n; i++) {
		struct clock_socket *server = socket_to_server(fds[i].fd);

		if (!server)
			continue;
		if (t && !ns_of(t)) {
			server->wants_more = true;
			continue;
		}
		listens(server, CLOCK_LISTENS_DIRECTLY);
		server->waiters++;
		waiting.servers[i] = server;
		if (t && server->held_real_ns < real_after(ns_of(t)))
			server->held_real_ns = real_after(ns_of(t));
	}
	return waiting;
}

void traffic_poll_end(const struct traffic_poll *waiting)
{
	for (size_t i = 0; i < TRAFFIC_POLLED_MAX; i++)
		stop_waiting(waiting->servers[i]);
}

/* ---- datagrams ----------------------------------------------------------------------- */

static struct clock_peer *peer_entry(clock_address address)
{
	return &follower_page()->peers[(clock_ip(address) * 31 + address) % CLOCK_PEERS_MAX];
}

/* Only the first one waits for an answer, or else a log server would forbid every skip. */
static void sent_datagram(int fd, const void *to, socklen_t size)
{
	const clock_address address = socket_datagram_peer(fd, to, size);
	struct clock_peer *peer = address ? peer_entry(address) : nullptr;

	if (!peer || peer->address == address)
		return;
	peer->has_sent = false;
	peer->held_real_ns = real_after(DATAGRAM_ANSWER_NS);
	peer->address = address;
	follower_page()->has_peers = true;
}

static void received_datagram(int fd, const void *from, socklen_t size)
{
	const clock_address address = socket_datagram_peer(fd, from, size);
	struct clock_peer *peer = address ? peer_entry(address) : nullptr;

	if (!peer)
		return;
	peer->has_sent = true;
	peer->held_real_ns = real_after(DATAGRAM_SENDER_NS);
	peer->address = address;
	follower_page()->has_peers = true;
}

/* ---- sending ------------------------------------------------------------------------- */

/* Before the call, because another thread may read the answer before it returns. */
static struct clock_socket *begin_sending(int fd)
{
	follower_load();

	struct clock_socket *server = socket_to_server(fd);

	if (!server)
		return nullptr;
	if (server->listening == CLOCK_LISTENS_UNKNOWN && is_blocking(fd))
		listens(server, CLOCK_LISTENS_DIRECTLY);
	/* One that has never answered, such as a log server, is waited for only once. */
	if (server->has_answered || !server->was_asked)
		server->held_real_ns = real_after(server->stream ? ANSWER_NS : DATAGRAM_ANSWER_NS);
	server->was_asked = true;
	server->waiters++;
	return server;
}

static ssize_t end_sending(struct clock_socket *server, ssize_t result)
{
	stop_waiting(server);
	return result;
}

ssize_t write(int fd, const void *bytes, size_t n)
{
	struct clock_socket *server = begin_sending(fd);

	return end_sending(server, libc.write(fd, bytes, n));
}

ssize_t writev(int fd, const struct iovec *parts, int n)
{
	struct clock_socket *server = begin_sending(fd);

	return end_sending(server, libc.writev(fd, parts, n));
}

ssize_t sendto(int fd, const void *bytes, size_t n, int flags, __CONST_SOCKADDR_ARG to,
	       socklen_t size)
{
	struct clock_socket *server = begin_sending(fd);
	const ssize_t result = libc.sendto(fd, bytes, n, flags, to, size);

	if (result >= 0)
		sent_datagram(fd, to.__sockaddr__, size);
	return end_sending(server, result);
}

ssize_t send(int fd, const void *bytes, size_t n, int flags)
{
	return sendto(fd, bytes, n, flags, (__CONST_SOCKADDR_ARG){}, 0);
}

ssize_t sendmsg(int fd, const struct msghdr *message, int flags)
{
	struct clock_socket *server = begin_sending(fd);
	const ssize_t result = libc.sendmsg(fd, message, flags);

	if (result >= 0)
		sent_datagram(fd, message->msg_name, message->msg_namelen);
	return end_sending(server, result);
}

int sendmmsg(int fd, struct mmsghdr *messages, unsigned n, int flags)
{
	struct clock_socket *server = begin_sending(fd);
	const int result = libc.sendmmsg(fd, messages, n, flags);

	for (int i = 0; i < result; i++)
		sent_datagram(fd, messages[i].msg_hdr.msg_name, messages[i].msg_hdr.msg_namelen);
	return (int)end_sending(server, result);
}

/* ---- receiving ----------------------------------------------------------------------- */

bool traffic_has_input(int fd, int flags)
{
	const int64_t timeout_ns = socket_receive_timeout_ns(fd);

	follower_load();
	if (timeout_ns <= 0 || flags & MSG_DONTWAIT || !is_blocking(fd))
		return true;

	const int ready = wait_until_readable(fd, timeout_ns);

	if (ready == 0)
		errno = EAGAIN;
	return ready > 0;
}

static struct clock_socket *begin_receiving(int fd)
{
	struct clock_socket *server = socket_to_server(fd);

	if (server)
		server->waiters++;
	return server;
}

static ssize_t end_receiving(struct clock_socket *server, ssize_t result)
{
	if (!server)
		return result;
	server->wants_more = result < 0 && errno == EAGAIN;
	if (result > 0)
		server->has_answered = true;
	if (result >= 0)
		server->held_real_ns = result ? real_after(REST_OF_ANSWER_NS) : 0;
	stop_waiting(server);
	return result;
}

ssize_t read(int fd, void *bytes, size_t n)
{
	if (!traffic_has_input(fd, 0))
		return -1;

	struct clock_socket *server = begin_receiving(fd);

	return end_receiving(server, libc.read(fd, bytes, n));
}

ssize_t readv(int fd, const struct iovec *parts, int n)
{
	if (!traffic_has_input(fd, 0))
		return -1;

	struct clock_socket *server = begin_receiving(fd);

	return end_receiving(server, libc.readv(fd, parts, n));
}

ssize_t recvfrom(int fd, void *bytes, size_t n, int flags, __SOCKADDR_ARG from, socklen_t *size)
{
	if (!traffic_has_input(fd, flags))
		return -1;

	struct clock_socket *server = begin_receiving(fd);
	const ssize_t result = libc.recvfrom(fd, bytes, n, flags, from, size);

	if (result >= 0 && from.__sockaddr__ && size && !server)
		received_datagram(fd, from.__sockaddr__, *size);
	return end_receiving(server, result);
}

ssize_t recv(int fd, void *bytes, size_t n, int flags)
{
	return recvfrom(fd, bytes, n, flags, (__SOCKADDR_ARG){}, nullptr);
}

ssize_t recvmsg(int fd, struct msghdr *message, int flags)
{
	if (!traffic_has_input(fd, flags))
		return -1;

	struct clock_socket *server = begin_receiving(fd);
	const ssize_t result = libc.recvmsg(fd, message, flags);

	if (result >= 0 && !server)
		received_datagram(fd, message->msg_name, message->msg_namelen);
	return end_receiving(server, result);
}

int recvmmsg(int fd, struct mmsghdr *messages, unsigned n, int flags, struct timespec *timeout)
{
	if (!traffic_has_input(fd, flags))
		return -1;

	struct clock_socket *server = begin_receiving(fd);
	const int result = libc.recvmmsg(fd, messages, n, flags, timeout);

	for (int i = 0; i < result && !server; i++)
		received_datagram(fd, messages[i].msg_hdr.msg_name,
				  messages[i].msg_hdr.msg_namelen);
	return (int)end_receiving(server, result);
}

ssize_t __read_chk(int fd, void *bytes, size_t n, size_t size)
{
	if (n > size)
		__builtin_abort();
	return read(fd, bytes, n);
}

ssize_t __recvfrom_chk(int fd, void *bytes, size_t n, size_t size, int flags, __SOCKADDR_ARG from,
		       socklen_t *from_size)
{
	if (n > size)
		__builtin_abort();
	return recvfrom(fd, bytes, n, flags, from, from_size);
}

ssize_t __recv_chk(int fd, void *bytes, size_t n, size_t size, int flags)
{
	return __recvfrom_chk(fd, bytes, n, size, flags, (__SOCKADDR_ARG){}, nullptr);
}

/* ---- file locks ---------------------------------------------------------------------- */

/* SQLite, for example, sleeps and tries again until its busy timeout has passed. */
static void note_holder(int fd, struct flock lock)
{
	const int error = errno;

	if (libc.fcntl(fd, F_GETLK, &lock) == 0 && lock.l_type != F_UNLCK &&
	    !follower_shares_clock(lock.l_pid))
		follower_page()->locked_real_ns = real_after(LOCK_RETRY_NS);
	errno = error;
}

static int control(int fd, int command, void *argument)
{
	const int result = LIBC(fcntl)(fd, command, argument);

	if (result < 0 && command == F_SETLK && errno == EAGAIN && follower_page())
		note_holder(fd, *(const struct flock *)argument);
	return result;
}

int fcntl(int fd, int command, ...)
{
	va_list ap;

	va_start(ap, command);

	void *argument = va_arg(ap, void *);

	va_end(ap);
	return control(fd, command, argument);
}

/* The same function on a 64-bit system. */
[[gnu::alias("fcntl")]] int fcntl64(int fd, int command, ...);

/* NOLINTEND(readability-inconsistent-declaration-parameter-name) */
