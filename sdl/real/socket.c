/* Raw sockets of the real host. All but the SIP port share an epoll set, which is one source of the
 * host. */
#include <arpa/inet.h>
#include <errno.h>
#include <fcntl.h>
#include <netinet/tcp.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <unistd.h>
#include <uthash.h>

#include "sdl/real/host.h"

#define EVENTS_PER_TURN 64
#define READS_PER_EVENT 32
#define BATCH		8   /* datagrams that one system call reads or sends */
#define FILES_RESERVED	128 /* for links, the database and logs */
#define UDP_BUFFER	(4 * 1024 * 1024)

/* Waking up with cold caches costs more than handling a datagram. While the port receives at least
 * BUSY_RATE datagrams a second, it is therefore read every PACE_MS, and not on each arrival. */
#define BUSY_RATE 1000
#define PACE_MS	  2
#define COUNT_NS  (SECOND_NS / 10)

struct raw_socket {
	UT_hash_handle hh;
	struct sdl_flow flow;
	struct sdl_pid owner;
	enum sdl_socket_kind kind;
	int fd;
	bool connecting;
	uint8_t *unsent;
	size_t unsent_n;
};

/* Only the pages that datagrams have reached take memory. */
struct raw_batch {
	unsigned n; /* datagrams to send */
	struct mmsghdr header[BATCH];
	struct iovec vector[BATCH];
	struct sockaddr_in peer[BATCH];
	uint8_t bytes[BATCH][SDL_SOCKET_DATA_MAX];
};

static struct sockaddr_in to_system(struct sdl_address a)
{
	return (struct sockaddr_in){ .sin_family = AF_INET,
				     .sin_port = htons(a.port),
				     .sin_addr.s_addr = htonl(a.ip) };
}

static struct sdl_address from_system(const struct sockaddr_in *a)
{
	return (struct sdl_address){ ntohl(a->sin_addr.s_addr), ntohs(a->sin_port) };
}

static struct raw_batch *batch_at(struct raw_batch **place)
{
	struct raw_batch *b = *place;

	if (b)
		return b;
	b = *place = malloc(sizeof(*b));
	if (!b)
		abort();
	b->n = 0;
	for (int i = 0; i < BATCH; i++) {
		b->vector[i] = (struct iovec){ b->bytes[i], sizeof(b->bytes[i]) };
		b->header[i].msg_hdr = (struct msghdr){ .msg_name = &b->peer[i],
							.msg_namelen = sizeof(b->peer[i]),
							.msg_iov = &b->vector[i],
							.msg_iovlen = 1 };
	}
	return b;
}

/* A datagram that the kernel refuses is lost, and the others are still sent. */
void raw_flush(struct sdl_real *r)
{
	struct raw_batch *b = r->sockets.out;

	if (!b)
		return;
	for (unsigned done = 0; done < b->n;) {
		const int n = sendmmsg(r->sockets.port.fd, b->header + done, b->n - done, 0);

		done += n > 0 ? (unsigned)n : 1;
	}
	b->n = 0;
}

static void send_later(struct sdl_real *r, struct sockaddr_in to, const void *bytes, size_t len)
{
	struct raw_batch *b = batch_at(&r->sockets.out);

	b->peer[b->n] = to;
	b->vector[b->n].iov_len = len;
	memcpy(b->bytes[b->n], bytes, len);
	if (++b->n == BATCH)
		raw_flush(r);
}

static struct raw_socket *find(struct sdl_real *r, uint32_t socket)
{
	struct raw_socket *s;

	HASH_FIND(hh, r->sockets.by_number, &socket, sizeof(socket), s);
	return s;
}

static struct raw_socket *add(struct sdl_real *r, const struct raw_socket *model)
{
	struct raw_socket *s = malloc(sizeof(*s));

	if (!s)
		abort();
	*s = *model;
	HASH_ADD(hh, r->sockets.by_number, flow.socket, sizeof(s->flow.socket), s);
	return s;
}

static void release(struct raw_socket *s)
{
	if (s->fd >= 0)
		close(s->fd);
	free(s->unsent);
	free(s);
}

static void discard(struct sdl_real *r, struct raw_socket *s)
{
	if (s == r->sockets.at_port) {
		raw_flush(r);
		real_unwatch(r, &r->sockets.port);
		r->sockets.at_port = NULL;
		r->sockets.paced = false;
	}
	HASH_DEL(r->sockets.by_number, s);
	release(s);
}

/* error 0: the peer closed the connection. */
static void end(struct sdl_real *r, struct raw_socket *s, int error)
{
	const char *text = error ? strerror(error) : NULL;
	const struct sdl_flow flow = s->flow;
	const struct sdl_pid owner = s->owner;

	discard(r, s);
	sdl_program_socket(r->program, owner, SIG_SocketDown, &flow, text,
			   text ? strlen(text) + 1 : 0);
}

static int watch(struct sdl_real *r, const struct raw_socket *s, int operation)
{
	struct epoll_event event = { .events = EPOLLIN, .data.u32 = s->flow.socket };

	if (s->connecting || s->unsent_n)
		event.events |= EPOLLOUT;
	return epoll_ctl(r->sockets.source.fd, operation, s->fd, &event);
}

static void set_option(int fd, int level, int name, int value)
{
	setsockopt(fd, level, name, &value, sizeof(value));
}

static bool reports_refusals(const struct raw_socket *s)
{
	return s->flow.socket & SDL_SOCKET_UNRECORDED;
}

static int open_set(struct sdl_real *r)
{
	int fd = epoll_create1(EPOLL_CLOEXEC);

	if (real_watch(r, &r->sockets.source, fd) == 0)
		return 0;
	if (fd >= 0)
		close(fd);
	return -1;
}

/* 0, or -1 with errno. */
static int set_up(struct sdl_real *r, struct raw_socket *s)
{
	const int type = s->kind == SDL_SOCKET_UDP ? SOCK_DGRAM : SOCK_STREAM;
	struct sockaddr_in local = to_system(s->flow.local), remote = to_system(s->flow.remote);
	socklen_t size = sizeof(local);

	if (r->sockets.source.fd < 0 && open_set(r))
		return -1;
	s->fd = socket(AF_INET, type | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
	if (s->fd < 0)
		return -1;
	if (s->kind == SDL_SOCKET_UDP) {
		set_option(s->fd, SOL_SOCKET, SO_RCVBUF, UDP_BUFFER);
		set_option(s->fd, IPPROTO_IP, IP_RECVERR, reports_refusals(s));
	} else {
		set_option(s->fd, SOL_SOCKET, SO_REUSEADDR, s->kind == SDL_SOCKET_LISTENER);
		set_option(s->fd, IPPROTO_TCP, TCP_NODELAY, 1); /* accepted ones inherit it */
	}
	if (bind(s->fd, (struct sockaddr *)&local, size) ||
	    getsockname(s->fd, (struct sockaddr *)&local, &size))
		return -1;
	s->flow.local = from_system(&local);
	if (s->kind == SDL_SOCKET_LISTENER && listen(s->fd, SOMAXCONN))
		return -1;
	if (s->kind == SDL_SOCKET_LISTENER && r->sockets.spare < 0)
		r->sockets.spare = open("/dev/null", O_RDONLY | O_CLOEXEC);
	s->connecting = s->kind == SDL_SOCKET_TCP;
	if (s->connecting && connect(s->fd, (struct sockaddr *)&remote, sizeof(remote)) &&
	    errno != EINPROGRESS)
		return -1;
	if (s->kind != SDL_SOCKET_UDP || reports_refusals(s) || r->sockets.at_port)
		return watch(r, s, EPOLL_CTL_ADD);
	r->sockets.at_port = s;
	return real_watch(r, &r->sockets.port, s->fd);
}

void raw_open(void *w, struct sdl_pid owner, enum sdl_socket_kind kind, const struct sdl_flow *flow)
{
	struct sdl_real *r = w;
	struct raw_socket *s = add(
		r, &(struct raw_socket){ .flow = *flow, .owner = owner, .kind = kind, .fd = -1 });

	if (set_up(r, s))
		end(r, s, errno);
	else if (!s->connecting)
		sdl_program_socket(r->program, owner, SIG_SocketUp, &s->flow, NULL, 0);
}

void raw_close(void *w, uint32_t socket)
{
	struct raw_socket *s = find(w, socket);

	if (s)
		discard(w, s);
}

void raw_reset(void *w, uint32_t socket)
{
	struct raw_socket *s = find(w, socket);

	if (s)
		end(w, s, ENOBUFS);
}

/* Returns how many bytes the kernel took, or -1 if the connection has ended. */
static ssize_t write_some(struct sdl_real *r, struct raw_socket *s, const void *bytes, size_t len)
{
	ssize_t n = send(s->fd, bytes, len, MSG_NOSIGNAL);

	if (n >= 0 || errno == EAGAIN)
		return n < 0 ? 0 : n;
	end(r, s, errno);
	return -1;
}

static void keep(struct sdl_real *r, struct raw_socket *s, const uint8_t *bytes, size_t len)
{
	if (s->unsent_n + len > SDL_SOCKET_BACKLOG_MAX) {
		end(r, s, ENOBUFS);
		return;
	}
	s->unsent = realloc(s->unsent, s->unsent_n + len);
	if (!s->unsent)
		abort();
	memcpy(s->unsent + s->unsent_n, bytes, len);
	s->unsent_n += len;
	watch(r, s, EPOLL_CTL_MOD);
}

void raw_send(void *w, const struct sdl_flow *flow, const void *bytes, size_t len)
{
	struct sdl_real *r = w;
	struct raw_socket *s = find(r, flow->socket);
	const struct sockaddr_in to = to_system(flow->remote);
	ssize_t n = 0;

	if (!s || s->kind == SDL_SOCKET_LISTENER)
		return;
	if (s == r->sockets.at_port) {
		send_later(r, to, bytes, len);
		return;
	}
	if (s->kind == SDL_SOCKET_UDP) {
		/* The error of an earlier datagram makes one call fail. */
		for (int tries = 1 + reports_refusals(s); tries > 0; tries--)
			if (sendto(s->fd, bytes, len, 0, (const struct sockaddr *)&to,
				   sizeof(to)) >= 0)
				break;
		return;
	}
	if (!s->connecting && !s->unsent_n)
		n = write_some(r, s, bytes, len);
	if (n >= 0 && (size_t)n < len)
		keep(r, s, (const uint8_t *)bytes + n, len - (size_t)n);
}

/* ---- events --------------------------------------------------------------------------------- */

static void on_writable(struct sdl_real *r, struct raw_socket *s)
{
	socklen_t size = sizeof(int);
	int error = 0;
	ssize_t n;

	if (s->connecting) {
		getsockopt(s->fd, SOL_SOCKET, SO_ERROR, &error, &size);
		if (error) {
			end(r, s, error);
			return;
		}
		s->connecting = false;
		watch(r, s, EPOLL_CTL_MOD);
		sdl_program_socket(r->program, s->owner, SIG_SocketUp, &s->flow, NULL, 0);
		return;
	}
	n = write_some(r, s, s->unsent, s->unsent_n);
	if (n <= 0)
		return;
	s->unsent_n -= (size_t)n;
	memmove(s->unsent, s->unsent + n, s->unsent_n);
	if (s->unsent_n)
		return;
	free(s->unsent);
	s->unsent = NULL;
	watch(r, s, EPOLL_CTL_MOD);
}

/* Without a free descriptor, a waiting connection would keep the listener readable for ever. */
static void refuse_one(struct sdl_real *r, int listener)
{
	int fd;

	close(r->sockets.spare);
	fd = accept4(listener, NULL, NULL, SOCK_CLOEXEC);
	if (fd >= 0)
		close(fd);
	r->sockets.spare = open("/dev/null", O_RDONLY | O_CLOEXEC);
}

/* A new descriptor is the lowest free one, so its number shows how many are left. */
static bool is_reserved(int fd)
{
	struct rlimit limit;

	return getrlimit(RLIMIT_NOFILE, &limit) == 0 &&
	       (rlim_t)fd + FILES_RESERVED >= limit.rlim_cur;
}

static void accept_some(struct sdl_real *r, const struct raw_socket *listener)
{
	for (int i = 0; i < READS_PER_EVENT; i++) {
		struct raw_socket model = { .flow = listener->flow,
					    .owner = listener->owner,
					    .kind = SDL_SOCKET_TCP };
		struct sockaddr_in from = { .sin_family = AF_INET };
		socklen_t size = sizeof(from);
		struct raw_socket *s;

		model.fd = accept4(listener->fd, (struct sockaddr *)&from, &size,
				   SOCK_NONBLOCK | SOCK_CLOEXEC);
		if (model.fd < 0 && (errno == EMFILE || errno == ENFILE))
			refuse_one(r, listener->fd);
		if (model.fd < 0)
			return;
		if (is_reserved(model.fd)) {
			close(model.fd);
			continue;
		}
		model.flow.socket = SDL_SOCKET_ACCEPTED | ++r->sockets.accepted;
		model.flow.remote = from_system(&from);
		s = add(r, &model);
		if (watch(r, s, EPOLL_CTL_ADD))
			discard(r, s);
		else
			sdl_program_socket(r->program, model.owner, SIG_SocketAccepted, &model.flow,
					   NULL, 0);
	}
}

/* Returns how many it has read. A batch that is not full has emptied the socket. */
static int read_datagrams(struct sdl_real *r, const struct raw_socket *s)
{
	struct raw_batch *b = batch_at(&r->sockets.in);
	struct sdl_flow flow = s->flow;
	int total = 0;

	for (int n = BATCH; n == BATCH && total < READS_PER_EVENT;) {
		n = recvmmsg(s->fd, b->header, BATCH, MSG_TRUNC, NULL);
		for (int i = 0; i < n; i++, total++) {
			const size_t len = b->header[i].msg_len;

			flow.remote = from_system(&b->peer[i]);
			if (len > 0 && len <= sizeof(b->bytes[i]))
				sdl_program_socket(r->program, s->owner, SIG_SocketData, &flow,
						   b->bytes[i], len);
		}
	}
	return total;
}

static void read_refusals(struct sdl_real *r, const struct raw_socket *s)
{
	struct sdl_flow flow = s->flow;

	for (int i = 0; i < READS_PER_EVENT; i++) {
		struct sockaddr_in to = { .sin_family = AF_INET };
		struct msghdr header = { .msg_name = &to, .msg_namelen = sizeof(to) };

		if (recvmsg(s->fd, &header, MSG_ERRQUEUE) < 0)
			return;
		flow.remote = from_system(&to);
		sdl_program_socket(r->program, s->owner, SIG_SocketRefused, &flow, NULL, 0);
	}
}

static void read_stream(struct sdl_real *r, struct raw_socket *s)
{
	uint8_t bytes[SDL_SOCKET_DATA_MAX];
	const struct sdl_flow flow = s->flow;
	const ssize_t n = recv(s->fd, bytes, sizeof(bytes), 0);

	if (n > 0)
		sdl_program_socket(r->program, s->owner, SIG_SocketData, &flow, bytes, (size_t)n);
	else if (n == 0 || errno != EAGAIN)
		end(r, s, n ? errno : 0);
}

static void read_set(struct sdl_real *r)
{
	struct epoll_event events[EVENTS_PER_TURN];
	const int n = epoll_wait(r->sockets.source.fd, events, EVENTS_PER_TURN, 0);

	for (int i = 0; i < n && sdl_program_takes_input(r->program); i++) {
		struct raw_socket *s = find(r, events[i].data.u32);

		if (s && (s->connecting || events[i].events & EPOLLOUT)) {
			on_writable(r, s);
			s = find(r, events[i].data.u32);
		}
		if (!s || events[i].events == EPOLLOUT)
			continue;
		if (s->kind == SDL_SOCKET_UDP && events[i].events & EPOLLERR)
			read_refusals(r, s);
		if (s->kind == SDL_SOCKET_UDP)
			read_datagrams(r, s);
		else if (s->kind == SDL_SOCKET_LISTENER)
			accept_some(r, s);
		else
			read_stream(r, s);
	}
}

/* The set comes first, so that a flood of datagrams cannot starve the connections. */
void raw_events(struct sdl_real *r)
{
	struct raw_sockets *s = &r->sockets;
	int n = 0;

	if (s->source.ready)
		read_set(r);
	if (s->at_port && s->port.ready && sdl_program_takes_input(r->program))
		n = read_datagrams(r, s->at_port);
	s->datagrams += (uint32_t)n;
	s->source.ready = false;
	s->port.ready = n == READS_PER_EVENT;
}

int raw_pace(struct sdl_real *r)
{
	struct raw_sockets *s = &r->sockets;
	const int64_t passed_ns = s->at_port ? sdl_real_now() - s->counted_at : 0;
	const bool more = s->port.ready;

	if (passed_ns >= COUNT_NS) {
		const bool busy = s->datagrams >= passed_ns / (SECOND_NS / BUSY_RATE);
		struct epoll_event event = { .events = busy ? 0 : EPOLLIN, .data.ptr = &s->port };

		if (busy != s->paced && epoll_ctl(r->epoll, EPOLL_CTL_MOD, s->port.fd, &event) == 0)
			s->paced = busy;
		s->datagrams = 0;
		s->counted_at += passed_ns;
	}
	s->port.ready = s->paced;
	return !s->paced ? -1 : more ? 0 : PACE_MS;
}

void raw_close_all(struct sdl_real *r)
{
	const int set = r->sockets.source.fd;
	struct raw_socket *s = r->sockets.by_number, *next;

	raw_flush(r);
	real_unwatch(r, &r->sockets.port);
	free(r->sockets.in);
	free(r->sockets.out);
	HASH_CLEAR(hh, r->sockets.by_number);
	for (; s; s = next) {
		next = s->hh.next;
		release(s);
	}
	real_unwatch(r, &r->sockets.source);
	if (set >= 0)
		close(set);
	if (r->sockets.spare >= 0)
		close(r->sockets.spare);
}
