/* Publishes a follower's sockets, and finds out whether the other end of each follows too. */
#include "sim/clock/library/follower.h"

#include <dirent.h>
#include <netinet/in.h>
#include <stdlib.h>
#include <string.h>

/* NOLINTBEGIN(readability-inconsistent-declaration-parameter-name): those of the C library */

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
	entry->listening = CLOCK_LISTENS_UNKNOWN;
	entry->waiters = 0;
	entry->wants_more = false;
	entry->was_asked = false;
	entry->has_answered = false;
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

int bind(int fd, __CONST_SOCKADDR_ARG address, socklen_t size)
{
	if (LIBC(bind)(fd, address, size) < 0)
		return -1;
	if (follower_page() && local_address(fd))
		publish(follower_page(), fd);
	return 0;
}

static bool is_local_follower(int fd)
{
	struct ucred peer = {};

	if (getsockopt(fd, SOL_SOCKET, SO_PEERCRED, &peer, &(socklen_t){ sizeof(peer) }) < 0)
		return false;
	return follower_shares_clock(peer.pid);
}

static void connected_locally(struct clock_page *page, int fd)
{
	struct clock_socket *entry = is_local_follower(fd) ? nullptr : publish(page, fd);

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
	const bool may_be_outside = peer || !is_local_follower(fd);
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
		traffic_connecting(fd);
	}

	const int result = libc.connect(fd, to, size);
	const int error = errno;

	if (!page || (result < 0 && error != EINPROGRESS))
		return result;
	if (peer)
		connected(page, fd, peer);
	else if (to.__sockaddr__->sa_family == AF_UNIX)
		connected_locally(page, fd);
	traffic_connecting(fd);
	errno = error;
	return result;
}

int accept4(int fd, __SOCKADDR_ARG from, socklen_t *size, int flags)
{
	const int new_fd = traffic_has_input(fd, 0) ? libc.accept4(fd, from, size, flags) : -1;

	if (new_fd >= 0 && follower_page())
		accepted(follower_page(), new_fd);
	return new_fd;
}

int accept(int fd, __SOCKADDR_ARG from, socklen_t *size)
{
	return accept4(fd, from, size, 0);
}

/* ---- sockets that are older than the page -------------------------------------------- */

static void publish_if_bound(struct clock_page *page, int fd)
{
	if (clock_port(local_address(fd)))
		publish(page, fd);
}

/* It is not known which end has connected, so every outside peer counts as a server. */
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

/* ---- other changes ------------------------------------------------------------------- */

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

int64_t socket_receive_timeout_ns(int fd)
{
	return known(fd) ? descriptors[fd].receive_timeout_ns : 0;
}

clock_address socket_datagram_peer(int fd, const void *address, socklen_t size)
{
	struct clock_page *page = follower_page();
	const clock_address peer = page ? address_of(address, size) : 0;

	if (!peer || is_node(page, peer))
		return 0;
	if (!entry_of(fd)) /* the first datagram has bound the socket */
		publish(page, fd);
	return peer;
}

struct clock_socket *socket_to_server(int fd)
{
	struct clock_socket *entry = entry_of(fd);

	if (!entry || entry->peer_kind != CLOCK_PEER_SERVER)
		return nullptr;

	const int error = errno;

	/* fclose, for example, closes a socket unseen, and a file can then get its number. */
	if (getsockopt(fd, SOL_SOCKET, SO_TYPE, &(int){}, &(socklen_t){ sizeof(int) }) < 0) {
		socket_closing(fd);
		entry = nullptr;
	}
	errno = error;
	return entry;
}

/* NOLINTEND(readability-inconsistent-declaration-parameter-name) */
