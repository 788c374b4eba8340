/*
 * follower.h - what the files of librehome-clock.so share. sim/clock/page.h describes its job.
 *
 * The library replaces functions of the C library through LD_PRELOAD. It runs in users' programs and
 * in signal handlers, so it allocates no memory and keeps errno. Without a page it changes nothing.
 * Include this header first.
 */
#ifndef SIM_CLOCK_LIBRARY_FOLLOWER_H
#define SIM_CLOCK_LIBRARY_FOLLOWER_H

/* NOLINTNEXTLINE(clang-diagnostic-reserved-macro-identifier) */
#undef _FORTIFY_SOURCE /* its inline wrappers have the names that are defined here */

#include <errno.h>
#include <fcntl.h>
#include <mqueue.h>
#include <netdb.h>
#include <poll.h>
#include <pthread.h>
#include <semaphore.h>
#include <sys/epoll.h>
#include <sys/select.h>
#include <sys/sem.h>
#include <sys/socket.h>
#include <sys/time.h>
#include <sys/timerfd.h>
#include <sys/uio.h>
#include <time.h>
#include <unistd.h>

#include "sim/clock/page.h"

#pragma GCC visibility push(hidden)

/* clang-format off */
#define REPLACED(X) \
	X(clock_gettime) X(gettimeofday) X(clock_nanosleep) X(poll) X(ppoll) X(select) X(pselect) \
	X(epoll_pwait) X(sigtimedwait) X(pthread_sigmask) X(pthread_cond_clockwait) \
	X(pthread_mutex_clocklock) X(pthread_rwlock_clockrdlock) X(pthread_rwlock_clockwrlock) \
	X(pthread_clockjoin_np) X(sem_clockwait) X(syscall) X(semtimedop) X(mq_timedsend) \
	X(mq_timedreceive) X(timerfd_settime) X(timerfd_gettime) X(timer_settime) X(timer_gettime) \
	X(timer_create) X(timer_delete) X(setitimer) X(getitimer) X(getaddrinfo) X(setsockopt) \
	X(bind) X(connect) X(accept4) X(close) X(dup2) X(write) X(writev) X(sendto) X(sendmsg) \
	X(sendmmsg) X(read) X(readv) X(recvfrom) X(recvmsg) X(recvmmsg) X(epoll_ctl) X(fcntl)
/* clang-format on */

/* The C library's own functions. Use them through LIBC. */
#define DECLARE(name) typeof(name) *(name);
extern struct libc {
	REPLACED(DECLARE)
} libc;
#undef DECLARE
#define LIBC(name) (follower_load(), libc.name)

/* ---- follower.c ---- */

/* The constructors of other libraries can call a replaced function before ours has run. */
void follower_load(void);
/* Null unless this process follows a clock. */
struct clock_page *follower_page(void);
/* Null with errno if the file is not a page that this process can follow. */
struct clock_page *follower_map_page(const char *path);
/* A page, and what the monotonic clocks show beyond its time: the skips of earlier clusters. */
struct follower_clock {
	struct clock_page *page;
	int64_t base_ns;
};
/* Follows that clock from now on. Other threads may still use the one before, so both must last. */
void follower_switch(const struct follower_clock *clock);
/* Whether this thread times tests. It then waits in real time. */
bool follower_is_test_runner(void);
int64_t follower_offset_ns(void);
int64_t follower_now_ns(void);
int64_t follower_real_ns(clockid_t clock);
/* The cluster time at which that clock shows t. */
int64_t follower_time_of(clockid_t clock, const struct timespec *t);
/* An entry of this thread without a deadline, or null if the table is full. */
struct clock_wait *follower_new_wait(void);
/* Takes an entry of a table if it is free, or at the last attempt if its owner is gone. */
enum follower_attempt { FOLLOWER_IF_FREE, FOLLOWER_IF_ABANDONED, FOLLOWER_ATTEMPTS };
bool follower_claim(_Atomic pid_t *owner, enum follower_attempt attempt);
/* Whether that process is a follower or the harness. Only for a follower to ask. */
bool follower_shares_clock(pid_t pid);
void follower_raise_count(_Atomic int *count, int least);
/* The set without CLOCK_SIGNAL, in *copy. Threads such as ZeroMQ's block every signal. */
const sigset_t *follower_without_signal(const sigset_t *set, sigset_t *copy);

/* Invalid times are passed on, so that the C library reports them. */
static inline bool is_valid_time(const struct timespec *t)
{
	return t && t->tv_sec >= 0 && t->tv_nsec >= 0 && t->tv_nsec < CLOCK_SECOND;
}

/* Longer times would overflow, and never come. */
constexpr int64_t FOLLOWER_SECONDS_MAX = 4'000'000'000;

static inline int64_t ns_of(const struct timespec *t)
{
	const int64_t seconds = t->tv_sec < FOLLOWER_SECONDS_MAX ? t->tv_sec : FOLLOWER_SECONDS_MAX;

	return seconds * CLOCK_SECOND + t->tv_nsec;
}

/* A negative time becomes 0. */
static inline struct timespec timespec_of(int64_t ns)
{
	if (ns < 0)
		return (struct timespec){};
	return (struct timespec){ (time_t)(ns / CLOCK_SECOND), (long)(ns % CLOCK_SECOND) };
}

/* The clocks of processor time do not follow. */
static inline bool is_cluster_clock(clockid_t clock)
{
	return clock >= 0 && clock != CLOCK_PROCESS_CPUTIME_ID && clock != CLOCK_THREAD_CPUTIME_ID;
}

/* ---- wait.c ---- */

void wait_join(void);
void wait_on_signal(void);
void wait_after_fork(void);
/* This thread's entry, or null if its deadlines are not published. */
struct clock_wait *wait_own_entry(void);
/* Like poll for one descriptor. */
int wait_until_readable(int fd, int64_t timeout_ns);

/* ---- timer.c ---- */

void timer_on_signal(void);
void timer_after_fork(void);
void timer_closed(int fd);
/* The timers that are running go on in real time. */
void timer_forget_all(void);

/* ---- socket.c ---- */

void socket_after_fork(void);
/* Any descriptor is about to be closed. */
void socket_closing(int fd);
/* After follower_switch: publishes the sockets that are open. It allocates memory. */
void socket_publish_all(void);
/* Null unless the descriptor is connected to an outside server. */
struct clock_socket *socket_to_server(int fd);
/* The other end of a datagram, or 0 if it is a node or no internet address. */
clock_address socket_datagram_peer(int fd, const void *address, socklen_t size);
/* SO_RCVTIMEO; 0 = none. */
int64_t socket_receive_timeout_ns(int fd);

/* ---- rebind.c ---- */

/* Makes the loaded objects, and those loaded later, call this library as if it had been preloaded.
 * It allocates memory. False if this processor is not supported. */
bool rebind_all(void);

/* ---- traffic.c ---- */

void traffic_connecting(int fd);
void traffic_in_event_loop(int fd);
/* Waits for SO_RCVTIMEO, which the kernel would count in real time. False, with errno, after it. */
bool traffic_has_input(int fd, int flags);

/* A library that awaits an answer polls its socket, and perhaps a pipe that cancels it. */
constexpr size_t TRAFFIC_POLLED_MAX = 2;
struct traffic_poll {
	struct clock_socket *servers[TRAFFIC_POLLED_MAX];
};
struct traffic_poll traffic_poll_begin(const struct pollfd *fds, nfds_t n,
				       const struct timespec *t);
void traffic_poll_end(const struct traffic_poll *waiting);

#pragma GCC visibility pop

#endif
