/*
 * Publishes a follower's sockets and their traffic. The harness cannot see whether a process outside
 * is working, so it keeps real speed while one is connected or owes an answer.
 */
#include "sim/clock/library/follower.h"

#include <dirent.h>
#include <fcntl.h>
#include <netinet/in.h>
#include <stdlib.h>
#include <string.h>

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
static constexpr int64_t REST_OF_ANSWER_NS = CLOCK_SECOND;

static constexpr int DESCRIPTORS_MAX = 65536;

static struct descriptor {
	struct clock_socket *entry;
	int64_t receive_timeout_ns; /* SO_RCVTIMEO */
} descriptors[DESCRIPTORS_MAX];
static _Atomic int descriptors_n;

static struct descriptor *known(int fd)
{
	return fd >= 0 && fd < descriptors_n ? &descriptors[fd] : nullptr;
}

static struct clock_socket *entry_of(int fd)
{
	return known(fd) ? descriptors[fd].entry : nullptr;
}

void socket_after_fork(void)
{
	for (int fd = 0; fd < descriptors_n; fd++) {
		const struct clock_socket *entry = descriptors[fd].entry;

		/* Its requests to a server still keep real speed, through the parent's entry. */
		if (entry && entry->peer_kind != CLOCK_PEER_SERVER)
			descriptors[fd].entry = nullptr;
	}
}

/* ---- addresses ----------------------------------------------------------------------- */

static uint32_t ip_of_six(const struct in6_addr *six)
{
	if (IN6_IS_ADDR_V4MAPPED(six) || IN6_IS_ADDR_UNSPECIFIED(six))
		return ntohl(six->s6_addr32[3]);
	return IN6_IS_ADDR_LOOPBACK(six) ? INADDR_LOOPBACK : CLOCK_OTHER_IPV6;
}

/* 0 unless it is an internet address. */
static clock_address address_of(const void *any, socklen_t size)
{
	const struct sockaddr_in *four = any;
	const struct sockaddr_in6 *six = any;

	if (any && size >= sizeof(*four) && four->sin_family == AF_INET)
		return (clock_address)ntohl(four->sin_addr.s_addr) << 16 | ntohs(four->sin_port);
	if (any && size >= sizeof(*six) && six->sin6_family == AF_INET6)
		return (clock_address)ip_of_six(&six->sin6_addr) << 16 | ntohs(six->sin6_port);
	return 0;
}

static clock_address local_address(int fd)
{
	struct sockaddr_storage any = {};
	socklen_t size = sizeof(any);

	return getsockname(fd, (struct sockaddr *)&any, &size) < 0 ? 0 : address_of(&any, size);
}

static clock_address peer_address(int fd)
{
	struct sockaddr_storage any = {};
	socklen_t size = sizeof(any);

	return getpeername(fd, (struct sockaddr *)&any, &size) < 0 ? 0 : address_of(&any, size);
}

/* A node that is down has no socket, or one that the harness keeps silent. */
static bool is_node(const struct clock_page *page, clock_address address)
{
	return clock_ip(address) >= page->servers_first && clock_ip(address) <= page->servers_last;
}

/* ---- entries ------------------------------------------------------------------------- */

static struct clock_socket *new_entry(struct clock_page *page)
{
	for (enum follower_attempt attempt = 0; attempt < FOLLOWER_ATTEMPTS; attempt++) {
		for (int i = 0; i < CLOCK_SOCKETS_MAX; i++) {
			if (!follower_claim(&page->sockets[i].pid, attempt))
				continue;
			follower_raise_count(&page->sockets_n, i + 1);
			return &page->sockets[i];
		}
	}
	return nullptr;
}

static struct clock_socket *publish(struct clock_page *page, int fd)
{
	struct clock_socket *entry = entry_of(fd);
	int type = SOCK_STREAM;

	if (!entry && fd < DESCRIPTORS_MAX)
		entry = new_entry(page);
	if (!entry) {
		page->incomplete = true;
		return nullptr;
	}
	getsockopt(fd, SOL_SOCKET, SO_TYPE, &type, &(socklen_t){ sizeof(type) });
	entry->stream = type != SOCK_DGRAM;
	entry->peer_kind = CLOCK_PEER_FOLLOWS;
	entry->peer = 0;
	entry->held_real_ns = 0;
	entry->local = local_address(fd);
	descriptors[fd].entry = entry;
	follower_raise_count(&descriptors_n, fd + 1);
	return entry;
}

static bool has_ended(int fd)
{
	return libc.poll(&(struct pollfd){ .fd = fd, .events = POLLRDHUP }, 1, 0) > 0;
}

void socket_closing(int fd)
{
	struct descriptor *d = known(fd);

	timer_closed(fd);
	if (!d)
		return;

	/* The entry is the parent's in the child of a fork, and the table too after a vfork. */
	if (d->entry && d->entry->pid == getpid()) {
		if (d->entry->peer_kind == CLOCK_PEER_CLIENT && !has_ended(fd))
			clock_socket_abandon(d->entry);
		else
			clock_socket_free(d->entry);
		*d = (struct descriptor){};
	} else if (!d->entry) {
		d->receive_timeout_ns = 0;
	}
}

int close(int fd)
{
	follower_load();
	socket_closing(fd);
	return libc.close(fd);
}

int dup2(int from, int to)
{
	follower_load();
	if (from != to)
		socket_closing(to);
	return libc.dup2(from, to);
}

/* ---- connections --------------------------------------------------------------------- */

static void hold(int fd, int64_t ns)
{
	struct clock_socket *entry = entry_of(fd);

	if (!entry || entry->peer_kind != CLOCK_PEER_SERVER)
		return;

	const int error = errno;

	/* fclose, for example, closes a socket unseen, and a file can then get its number. */
	if (getsockopt(fd, SOL_SOCKET, SO_TYPE, &(int){}, &(socklen_t){ sizeof(int) }) < 0)
		socket_closing(fd);
	else
		entry->held_real_ns = follower_real_ns(CLOCK_MONOTONIC) + ns;
	errno = error;
}

void socket_awaited(int fd, int64_t timeout_ns)
{
	const struct clock_socket *entry = entry_of(fd);

	if (entry && entry->held_real_ns < follower_real_ns(CLOCK_MONOTONIC) + timeout_ns)
		hold(fd, timeout_ns);
}

int bind(int fd, __CONST_SOCKADDR_ARG address, socklen_t size)
{
	if (LIBC(bind)(fd, address, size) < 0)
		return -1;
	if (follower_page() && local_address(fd))
		publish(follower_page(), fd);
	return 0;
}

static bool is_local_follower(const struct clock_page *page, int fd)
{
	struct ucred peer = {};

	if (getsockopt(fd, SOL_SOCKET, SO_PEERCRED, &peer, &(socklen_t){ sizeof(peer) }) < 0)
		return false;
	for (int i = 0; i < page->waits_n; i++)
		if (peer.pid && page->waits[i].pid == peer.pid)
			return true;
	return peer.pid == page->harness;
}

static void connected_locally(struct clock_page *page, int fd)
{
	struct clock_socket *entry = is_local_follower(page, fd) ? nullptr : publish(page, fd);

	if (entry)
		entry->peer_kind = CLOCK_PEER_SERVER;
}

/* Each end publishes itself and then looks for the other, so at least one of them finds it. */
static void connected(struct clock_page *page, int fd, clock_address peer)
{
	struct clock_socket *entry = publish(page, fd);

	if (!entry)
		return;
	entry->peer = peer;
	if (!is_node(page, peer) && !clock_follower_at(page, entry->stream, peer)) {
		entry->peer_kind = CLOCK_PEER_SERVER;
		return;
	}
	for (struct clock_socket *s = page->sockets; s < page->sockets + page->sockets_n; s++)
		if (s->peer == entry->local && s->peer_kind == CLOCK_PEER_CLIENT)
			s->peer_kind = CLOCK_PEER_FOLLOWS;
}

static void accepted(struct clock_page *page, int fd)
{
	const clock_address peer = peer_address(fd);
	const bool may_be_outside = peer || !is_local_follower(page, fd);
	struct clock_socket *entry = may_be_outside ? publish(page, fd) : nullptr;

	if (!entry)
		return;
	entry->peer = peer;
	entry->peer_kind = CLOCK_PEER_CLIENT;
	if (peer && (is_node(page, peer) || clock_follower_at(page, true, peer)))
		entry->peer_kind = CLOCK_PEER_FOLLOWS;
}

/* The entry may be that of the parent, which has accepted the connection. */
void rehome_clock_ignore_client(int fd)
{
	struct clock_page *page = follower_page();
	const clock_address peer = peer_address(fd);

	for (int i = 0; page && peer && i < page->sockets_n; i++) {
		struct clock_socket *s = &page->sockets[i];

		if (s->peer != peer || s->peer_kind != CLOCK_PEER_CLIENT)
			continue;
		s->peer_kind = CLOCK_PEER_FOLLOWS;
		if (s->pid == CLOCK_ORPHAN)
			clock_socket_free(s);
	}
}

int connect(int fd, __CONST_SOCKADDR_ARG to, socklen_t size)
{
	struct clock_page *page = follower_page();
	const clock_address peer = address_of(to.__sockaddr__, size);

	/* The handshake with another machine can block. */
	if (page && peer && !clock_is_loopback(peer)) {
		connected(page, fd, peer);
		hold(fd, ANSWER_NS);
	}

	const int result = libc.connect(fd, to, size);
	const int error = errno;

	if (!page || (result < 0 && error != EINPROGRESS))
		return result;
	if (peer)
		connected(page, fd, peer);
	else if (to.__sockaddr__->sa_family == AF_UNIX)
		connected_locally(page, fd);
	if (entry_of(fd) && entry_of(fd)->stream)
		hold(fd, result < 0 ? ANSWER_NS : REST_OF_ANSWER_NS);
	errno = error;
	return result;
}

/* ---- sockets that are older than the page -------------------------------------------- */

static void publish_if_bound(struct clock_page *page, int fd)
{
	if (clock_port(local_address(fd)))
		publish(page, fd);
}

/* Who has connected is not known, so every outside peer counts as a server. */
static void publish_if_connected(struct clock_page *page, int fd)
{
	struct sockaddr_storage any = {};
	socklen_t size = sizeof(any);

	if (getpeername(fd, (struct sockaddr *)&any, &size) < 0)
		return;
	if (any.ss_family == AF_UNIX)
		connected_locally(page, fd);
	else if (address_of(&any, size))
		connected(page, fd, address_of(&any, size));
}

/* The standard streams are left out, because output expects no answer. */
static void for_each_descriptor(void (*visit)(struct clock_page *page, int fd))
{
	DIR *all = opendir("/proc/self/fd");

	if (!all) {
		follower_page()->incomplete = true;
		return;
	}
	for (const struct dirent *e; (e = readdir(all));) {
		const int fd = (int)strtol(e->d_name, nullptr, 10);

		if (fd > STDERR_FILENO)
			visit(follower_page(), fd);
	}
	closedir(all);
}

void socket_publish_all(void)
{
	for (int fd = 0; fd < descriptors_n; fd++)
		descriptors[fd].entry = nullptr;
	/* Both ends of a connection can be in this process. */
	for_each_descriptor(publish_if_bound);
	for_each_descriptor(publish_if_connected);
}

/* ---- SO_RCVTIMEO --------------------------------------------------------------------- */

int setsockopt(int fd, int level, int name, const void *value, socklen_t size)
{
	struct timeval t;

	if (LIBC(setsockopt)(fd, level, name, value, size) < 0)
		return -1;
	if (!follower_page() || level != SOL_SOCKET || name != SO_RCVTIMEO || fd >= DESCRIPTORS_MAX)
		return 0;
	memcpy(&t, value, sizeof(t));
	descriptors[fd].receive_timeout_ns =
		ns_of(&(struct timespec){ t.tv_sec, t.tv_usec * 1000 });
	follower_raise_count(&descriptors_n, fd + 1);
	return 0;
}

/* The kernel's timeout would be in real time. False, with errno, if no input has come. */
static bool has_input(int fd, int flags)
{
	const struct descriptor *d = known(fd);

	follower_load();
	if (!d || d->receive_timeout_ns <= 0 || flags & MSG_DONTWAIT)
		return true;
	if (fcntl(fd, F_GETFL) & O_NONBLOCK)
		return true;

	const int ready = wait_until_readable(fd, d->receive_timeout_ns);

	if (ready == 0)
		errno = EAGAIN;
	return ready > 0;
}

int accept4(int fd, __SOCKADDR_ARG from, socklen_t *size, int flags)
{
	const int new_fd = has_input(fd, 0) ? libc.accept4(fd, from, size, flags) : -1;

	if (new_fd >= 0 && follower_page())
		accepted(follower_page(), new_fd);
	return new_fd;
}

int accept(int fd, __SOCKADDR_ARG from, socklen_t *size)
{
	return accept4(fd, from, size, 0);
}

/* ---- traffic ------------------------------------------------------------------------- */

static void note_peer(int fd, const void *address, socklen_t size, int64_t held_ns)
{
	struct clock_page *page = follower_page();
	const clock_address peer = page ? address_of(address, size) : 0;

	if (!peer || is_node(page, peer))
		return;
	if (!entry_of(fd)) /* the first datagram has bound the socket */
		publish(page, fd);

	struct clock_peer *p = &page->peers[(clock_ip(peer) * 31 + peer) % CLOCK_PEERS_MAX];
	const int64_t until_ns = follower_real_ns(CLOCK_MONOTONIC) + held_ns;

	if (p->address != peer || p->held_real_ns < until_ns)
		p->held_real_ns = until_ns;
	p->address = peer;
	page->has_peers = true;
}

/* Before the call, because another thread may read the answer before it returns. */
static void sending(int fd)
{
	const struct clock_socket *entry = entry_of(fd);

	follower_load();
	if (entry)
		hold(fd, entry->stream ? ANSWER_NS : REST_OF_ANSWER_NS);
}

static ssize_t received(int fd, ssize_t result)
{
	if (result >= 0)
		hold(fd, result ? REST_OF_ANSWER_NS : 0);
	return result;
}

ssize_t write(int fd, const void *bytes, size_t n)
{
	sending(fd);
	return libc.write(fd, bytes, n);
}

ssize_t writev(int fd, const struct iovec *parts, int n)
{
	sending(fd);
	return libc.writev(fd, parts, n);
}

ssize_t sendto(int fd, const void *bytes, size_t n, int flags, __CONST_SOCKADDR_ARG to,
	       socklen_t size)
{
	sending(fd);

	const ssize_t result = libc.sendto(fd, bytes, n, flags, to, size);

	if (result >= 0)
		note_peer(fd, to.__sockaddr__, size, CLOCK_DATAGRAM_ANSWER_NS);
	return result;
}

ssize_t send(int fd, const void *bytes, size_t n, int flags)
{
	sending(fd);
	return libc.sendto(fd, bytes, n, flags, (__CONST_SOCKADDR_ARG){}, 0);
}

ssize_t sendmsg(int fd, const struct msghdr *message, int flags)
{
	sending(fd);

	const ssize_t result = libc.sendmsg(fd, message, flags);

	if (result >= 0)
		note_peer(fd, message->msg_name, message->msg_namelen, CLOCK_DATAGRAM_ANSWER_NS);
	return result;
}

int sendmmsg(int fd, struct mmsghdr *messages, unsigned n, int flags)
{
	sending(fd);

	const int result = libc.sendmmsg(fd, messages, n, flags);

	for (int i = 0; i < result; i++)
		note_peer(fd, messages[i].msg_hdr.msg_name, messages[i].msg_hdr.msg_namelen,
			  CLOCK_DATAGRAM_ANSWER_NS);
	return result;
}

ssize_t read(int fd, void *bytes, size_t n)
{
	return has_input(fd, 0) ? received(fd, libc.read(fd, bytes, n)) : -1;
}

ssize_t readv(int fd, const struct iovec *parts, int n)
{
	return has_input(fd, 0) ? received(fd, libc.readv(fd, parts, n)) : -1;
}

ssize_t recvfrom(int fd, void *bytes, size_t n, int flags, __SOCKADDR_ARG from, socklen_t *size)
{
	const ssize_t result =
		has_input(fd, flags) ? libc.recvfrom(fd, bytes, n, flags, from, size) : -1;

	if (result >= 0 && from.__sockaddr__ && size)
		note_peer(fd, from.__sockaddr__, *size, CLOCK_DATAGRAM_SENDER_NS);
	return received(fd, result);
}

ssize_t recv(int fd, void *bytes, size_t n, int flags)
{
	return recvfrom(fd, bytes, n, flags, (__SOCKADDR_ARG){}, nullptr);
}

ssize_t recvmsg(int fd, struct msghdr *message, int flags)
{
	const ssize_t result = has_input(fd, flags) ? libc.recvmsg(fd, message, flags) : -1;

	if (result >= 0)
		note_peer(fd, message->msg_name, message->msg_namelen, CLOCK_DATAGRAM_SENDER_NS);
	return received(fd, result);
}

int recvmmsg(int fd, struct mmsghdr *messages, unsigned n, int flags, struct timespec *timeout)
{
	const int result =
		has_input(fd, flags) ? libc.recvmmsg(fd, messages, n, flags, timeout) : -1;

	for (int i = 0; i < result; i++)
		note_peer(fd, messages[i].msg_hdr.msg_name, messages[i].msg_hdr.msg_namelen,
			  CLOCK_DATAGRAM_SENDER_NS);
	return (int)received(fd, result);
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

/* NOLINTEND(readability-inconsistent-declaration-parameter-name) */
