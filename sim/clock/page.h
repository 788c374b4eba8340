/*
 * page.h - the memory that a cluster's processes share with the harness, to keep one clock.
 *
 * Cluster time is real time plus an offset. A *follower* is a process that has loaded CLOCK_LIBRARY
 * with the path of this file in CLOCK_VARIABLE. It adds the offset to its clocks, and publishes its
 * deadlines and connections here. Only the harness (clock.h) raises the offset. The kernel's timeouts
 * are then too long, so the harness sends CLOCK_SIGNAL, on which a follower sets them again.
 *
 * Times are nanoseconds of CLOCK_MONOTONIC. They are cluster time, unless their name has "real".
 */
#ifndef SIM_CLOCK_PAGE_H
#define SIM_CLOCK_PAGE_H

#include <signal.h>
#include <stdint.h>
#include <sys/types.h>

#define CLOCK_LIBRARY  "librehome-clock.so"
#define CLOCK_VARIABLE "REHOME_CLOCK"
/* It is ignored by default, so it cannot kill a process during an exec. */
#define CLOCK_SIGNAL SIGURG

constexpr int64_t CLOCK_MS = 1'000'000;
constexpr int64_t CLOCK_SECOND = 1000 * CLOCK_MS;
constexpr int64_t CLOCK_NEVER = INT64_MAX;

constexpr int CLOCK_WAITS_MAX = 4096;
constexpr int CLOCK_SOCKETS_MAX = 8192;
constexpr int CLOCK_PEERS_MAX = 2048;

/* Each follower has one entry without a deadline, and one for each timer and waiting thread. */
struct clock_wait {
	_Atomic pid_t pid; /* 0 = free */
	pid_t tid;	   /* gets the signal */
	_Atomic int64_t at_ns;
	int64_t slack_ns;	      /* how late it may be woken, together with others */
	_Atomic int64_t armed_offset; /* from which the kernel's timeout was computed */
	int64_t signaled_offset;      /* the harness's note */
};

/* An IPv4 address above a port of 16 bits, in host order. */
typedef uint64_t clock_address;
constexpr uint32_t CLOCK_OTHER_IPV6 = UINT32_MAX;

static inline uint32_t clock_ip(clock_address address)
{
	return (uint32_t)(address >> 16);
}

static inline uint16_t clock_port(clock_address address)
{
	return (uint16_t)address;
}

static inline bool clock_is_loopback(clock_address address)
{
	return clock_ip(address) >> 24 == 127;
}

/* Whether a socket that is bound to the first address receives what is sent to the second. */
static inline bool clock_receives(clock_address bound, clock_address to)
{
	if (bound == to)
		return true;
	return !clock_ip(bound) && clock_port(bound) == clock_port(to) && clock_is_loopback(to);
}

enum clock_peer_kind : uint8_t {
	CLOCK_PEER_FOLLOWS, /* or the socket is not connected */
	CLOCK_PEER_SERVER,  /* an outside server, such as an application's database */
	CLOCK_PEER_CLIENT,  /* an outside client, such as a real phone */
};

/* In place of a pid: the socket was closed, but its connection may go on in another process. */
constexpr pid_t CLOCK_ORPHAN = -1;

/* How an application waits for the answers of an outside server. */
enum clock_listening : uint8_t {
	CLOCK_LISTENS_UNKNOWN,
	CLOCK_LISTENS_DIRECTLY, /* a thread waits on this socket alone */
	CLOCK_LISTENS_ALWAYS,	/* an event loop, which does not show whether it expects anything */
};

struct clock_socket {
	_Atomic pid_t pid; /* 0 = free */
	bool stream;
	_Atomic enum clock_peer_kind peer_kind;
	_Atomic clock_address local, peer;
	_Atomic int64_t held_real_ns; /* until then, a server's answer may come */
	_Atomic enum clock_listening listening;
	_Atomic int waiters;
	_Atomic bool wants_more; /* it has looked for input in vain, and will look again */
	_Atomic bool was_asked, has_answered;
};

static inline bool clock_awaits_server(const struct clock_socket *s, int64_t real_ns)
{
	if (!s->pid || s->peer_kind != CLOCK_PEER_SERVER || s->held_real_ns <= real_ns)
		return false;
	return s->listening != CLOCK_LISTENS_DIRECTLY || s->waiters > 0 || s->wants_more;
}

/* The other end of a datagram. The harness finds out whether it follows. */
struct clock_peer {
	_Atomic clock_address address; /* 0 = free */
	_Atomic int64_t held_real_ns;
	_Atomic bool has_sent; /* or else it has only received, as a log server does */
};

/* A test's process, which was already running when it joined (library/join.c). */
struct clock_test {
	_Atomic pid_t pid; /* 0 = there is none */
	int64_t joined_ns; /* on the real CLOCK_BOOTTIME; its older children are not watched */
	_Atomic int wait;  /* 1 + the index of the entry whose deadlines are skipped to, or 0 */
};

struct clock_page {
	_Atomic int64_t offset_ns;
	pid_t harness;
	ino_t pid_namespace;
	uint32_t servers_first, servers_last; /* the addresses of the cluster's nodes */
	_Atomic bool incomplete;	      /* a table was full, so nothing can be skipped */
	_Atomic bool has_peers;
	_Atomic int64_t locked_real_ns; /* until then, a follower waits for an outside file lock */
	struct clock_test test;
	_Atomic int64_t firing_real_ns; /* until then, a timer's signal is on its way */
	_Atomic int waits_n, sockets_n; /* the entries after these were never used */
	struct clock_wait waits[CLOCK_WAITS_MAX];
	struct clock_socket sockets[CLOCK_SOCKETS_MAX];
	struct clock_peer peers[CLOCK_PEERS_MAX]; /* by the hash of the address */
};

/* Whether a follower's socket is bound to that address. */
static inline bool clock_follower_at(const struct clock_page *page, bool stream,
				     clock_address address)
{
	for (int i = 0; i < page->sockets_n; i++) {
		const struct clock_socket *s = &page->sockets[i];

		if (s->pid > 0 && s->stream == stream && clock_receives(s->local, address))
			return true;
	}
	return false;
}

/* Exported by the library: the client of that connection only gives commands, so it forbids no skip. */
void rehome_clock_ignore_client(int fd);

static inline void clock_wait_free(struct clock_wait *wait)
{
	wait->at_ns = CLOCK_NEVER;
	wait->pid = 0;
}

static inline void clock_socket_free(struct clock_socket *socket)
{
	socket->peer_kind = CLOCK_PEER_FOLLOWS;
	socket->local = 0;
	socket->peer = 0;
	socket->pid = 0;
}

/* For the socket of a process that has gone without closing it. */
static inline void clock_socket_abandon(struct clock_socket *socket)
{
	if (socket->peer_kind == CLOCK_PEER_CLIENT)
		socket->pid = CLOCK_ORPHAN;
	else
		clock_socket_free(socket);
}

#endif
