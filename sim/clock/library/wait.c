/* Replaces the functions that wait with a timeout, so that each publishes its deadline. */
#include "sim/clock/library/follower.h"

#include <limits.h>
#include <linux/futex.h>
#include <stdarg.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <threads.h>

/* NOLINTBEGIN(readability-inconsistent-declaration-parameter-name): those of the C library */

/* Not declared without _FORTIFY_SOURCE. */
/* NOLINTBEGIN(clang-diagnostic-reserved-identifier) */
int __poll_chk(struct pollfd *fds, nfds_t n, int ms, size_t size);
int __ppoll_chk(struct pollfd *fds, nfds_t n, const struct timespec *timeout, const sigset_t *mask,
		size_t size);
/* NOLINTEND(clang-diagnostic-reserved-identifier) */

/* How a function takes its timeout. */
enum form { RELATIVE, ON_MONOTONIC_CLOCK, ON_REALTIME_CLOCK };

static constexpr int64_t AT_ONCE = 0;
static constexpr int64_t UNPUBLISHED = -1;

/*
 * Each deadline costs a skip. These threads, by the beginning of their names, only keep house, so
 * they are woken late or in real time. An application's own threads are exact.
 */
static const struct {
	const char *name;
	int64_t slack_ns;
} housekeepers[] = {
	{ "ZMQbg/IO", 100 * CLOCK_MS },	     /* ZeroMQ's redialing */
	{ "rehome-events", 100 * CLOCK_MS }, /* polls the event logs */
	{ "sdl-database", UNPUBLISHED },     /* the harness reports changes before it skips */
	{ "VM Periodic Tas", UNPUBLISHED },  /* the rest are the JVM's */
	{ "VM Thread", UNPUBLISHED },	     { "G1 ", UNPUBLISHED },
	{ "Monitor Deflati", UNPUBLISHED },  { "C1 CompilerThre", UNPUBLISHED },
	{ "C2 CompilerThre", UNPUBLISHED },
};

static thread_local struct {
	const struct clock_page *page; /* on which it has last waited */
	struct clock_wait *entry;      /* null if its deadlines are not published */
	volatile int64_t at_ns;	       /* of the current wait, or AT_ONCE */
	enum form form;
	/* The C library reads this again after a signal, which is how a wait for a condition
	 * variable or a lock is shortened. */
	struct timespec timeout;
	volatile bool signaled;
} thread __attribute__((tls_model("initial-exec")));
static pthread_key_t exit_key;

/* ---- publishing a deadline ----------------------------------------------------------- */

static int64_t own_slack_ns(void)
{
	char name[16] = "";

	if (follower_is_test_runner())
		return UNPUBLISHED;
	prctl(PR_GET_NAME, name);
	for (size_t i = 0; i < sizeof(housekeepers) / sizeof(housekeepers[0]); i++)
		if (!strncmp(name, housekeepers[i].name, strlen(housekeepers[i].name)))
			return housekeepers[i].slack_ns;
	return 0;
}

static void on_thread_exit(void *)
{
	if (thread.entry)
		clock_wait_free(thread.entry);
	thread.entry = nullptr;
}

void wait_join(void)
{
	pthread_key_create(&exit_key, on_thread_exit);
}

struct clock_wait *wait_own_entry(void)
{
	if (thread.page == follower_page())
		return thread.entry;

	const int error = errno;
	const int64_t slack_ns = own_slack_ns();

	thread.page = follower_page();
	thread.entry = slack_ns == UNPUBLISHED ? nullptr : follower_new_wait();
	if (thread.entry) {
		thread.entry->slack_ns = slack_ns;
		pthread_setspecific(exit_key, thread.entry);
	}
	errno = error;
	return thread.entry;
}

static void compute_timeout(int64_t at_ns)
{
	const int64_t offset_ns = follower_offset_ns();
	int64_t real_ns = at_ns - offset_ns;

	if (thread.form != ON_MONOTONIC_CLOCK)
		real_ns -= follower_real_ns(CLOCK_MONOTONIC);
	if (thread.form == ON_REALTIME_CLOCK)
		real_ns += follower_real_ns(CLOCK_REALTIME);
	thread.timeout = timespec_of(real_ns);
	if (thread.entry)
		thread.entry->armed_offset = offset_ns;
}

void wait_on_signal(void)
{
	thread.signaled = true;
	if (thread.at_ns != AT_ONCE && thread.page == follower_page())
		compute_timeout(thread.at_ns);
}

void wait_after_fork(void)
{
	thread.page = nullptr;
	thread.entry = nullptr;
}

/* Returns the timeout for the C library. */
static const struct timespec *begin(int64_t at_ns, enum form form)
{
	static const struct timespec zero;

	follower_load();
	thread.signaled = false;
	if (at_ns == CLOCK_NEVER)
		return nullptr;
	if (at_ns <= AT_ONCE)
		return &zero;

	struct clock_wait *entry = wait_own_entry();

	thread.form = form;
	compute_timeout(at_ns);
	thread.at_ns = at_ns;
	if (entry)
		entry->at_ns = at_ns;
	return &thread.timeout;
}

/* Returns whether the harness has sent its signal meanwhile. */
static bool end(void)
{
	if (thread.at_ns != AT_ONCE && thread.entry)
		thread.entry->at_ns = CLOCK_NEVER;
	thread.at_ns = AT_ONCE;
	return thread.signaled;
}

/* Whether a system call with that result was interrupted only by the harness. */
static bool ends_to_repeat(long result, int error_before)
{
	if (!end() || result >= 0 || errno != EINTR)
		return false;
	errno = error_before;
	return true;
}

/* The whole body of a function: makes the call, in which `timeout` is the result of begin(). */
#define RETURN_AFTER_WAIT(at_ns, form, timeout, call)                                              \
	const int64_t deadline_ns = (at_ns);                                                       \
	const int error_before = errno;                                                            \
	for (;;) {                                                                                 \
		const struct timespec *(timeout) = begin(deadline_ns, form);                       \
		const long result = (call);                                                        \
                                                                                                   \
		if (!ends_to_repeat(result, error_before))                                         \
			return (typeof(call))result;                                               \
	}

static int64_t after_ns(int64_t ns)
{
	return ns ? follower_now_ns() + ns : AT_ONCE;
}

static int64_t after(const struct timespec *t)
{
	return t ? after_ns(ns_of(t)) : CLOCK_NEVER;
}

static int64_t after_ms(int ms)
{
	return ms < 0 ? CLOCK_NEVER : after_ns(ms * CLOCK_MS);
}

static int64_t until(clockid_t clock, const struct timespec *t)
{
	return t ? follower_time_of(clock, t) : CLOCK_NEVER;
}

static int ms_of(const struct timespec *t)
{
	if (!t)
		return -1;

	const int64_t ms = (ns_of(t) + CLOCK_MS - 1) / CLOCK_MS;

	return ms < INT_MAX ? (int)ms : INT_MAX;
}

static bool is_passed_on(const struct timespec *t)
{
	return !follower_page() || (t && !is_valid_time(t));
}

/* ---- sleeping ------------------------------------------------------------------------ */

static int sleep_until(int64_t at_ns)
{
	int error;

	do
		error = LIBC(clock_nanosleep)(CLOCK_MONOTONIC, 0, begin(at_ns, RELATIVE), nullptr);
	while (end() && error == EINTR);
	return error;
}

int clock_nanosleep(clockid_t clock, int flags, const struct timespec *t, struct timespec *left)
{
	if (!t || is_passed_on(t) || !is_cluster_clock(clock))
		return LIBC(clock_nanosleep)(clock, flags, t, left);
	if (flags & TIMER_ABSTIME)
		return sleep_until(until(clock, t));

	const int64_t at_ns = after(t);
	const int error = sleep_until(at_ns);

	if (error == EINTR && left)
		*left = timespec_of(at_ns - follower_now_ns());
	return error;
}

int nanosleep(const struct timespec *t, struct timespec *left)
{
	const int error = clock_nanosleep(CLOCK_MONOTONIC, 0, t, left);

	if (error)
		errno = error;
	return error ? -1 : 0;
}

int thrd_sleep(const struct timespec *t, struct timespec *left)
{
	const int error = clock_nanosleep(CLOCK_MONOTONIC, 0, t, left);

	if (error == EINTR)
		return -1;
	return error ? -2 : 0;
}

int usleep(useconds_t us)
{
	const struct timespec t = timespec_of((int64_t)us * 1000);

	return nanosleep(&t, nullptr);
}

unsigned sleep(unsigned seconds)
{
	struct timespec t = { .tv_sec = seconds };

	return nanosleep(&t, &t) < 0 ? (unsigned)t.tv_sec : 0;
}

/* ---- descriptors and signals --------------------------------------------------------- */

#define OPENED(mask) follower_without_signal(mask, &(sigset_t){})

static int poll_until(struct pollfd *fds, nfds_t n, int64_t at_ns, const sigset_t *mask)
{
	RETURN_AFTER_WAIT(at_ns, RELATIVE, timeout, libc.ppoll(fds, n, timeout, OPENED(mask)))
}

int ppoll(struct pollfd *fds, nfds_t n, const struct timespec *t, const sigset_t *mask)
{
	if (is_passed_on(t))
		return LIBC(ppoll)(fds, n, t, mask);

	const struct traffic_poll waiting = traffic_poll_begin(fds, n, t);
	const int result = poll_until(fds, n, after(t), mask);

	traffic_poll_end(&waiting);
	return result;
}

int poll(struct pollfd *fds, nfds_t n, int ms)
{
	const struct timespec t = timespec_of(ms * CLOCK_MS);

	return ppoll(fds, n, ms < 0 ? nullptr : &t, nullptr);
}

int wait_until_readable(int fd, int64_t timeout_ns)
{
	const struct timespec t = timespec_of(timeout_ns);

	return ppoll(&(struct pollfd){ .fd = fd, .events = POLLIN }, 1, &t, nullptr);
}

int __poll_chk(struct pollfd *fds, nfds_t n, int ms, size_t size)
{
	if (size / sizeof(*fds) < n)
		__builtin_abort();
	return poll(fds, n, ms);
}

int __ppoll_chk(struct pollfd *fds, nfds_t n, const struct timespec *timeout, const sigset_t *mask,
		size_t size)
{
	if (size / sizeof(*fds) < n)
		__builtin_abort();
	return ppoll(fds, n, timeout, mask);
}

int pselect(int n, fd_set *in, fd_set *out, fd_set *except, const struct timespec *t,
	    const sigset_t *mask)
{
	if (is_passed_on(t))
		return LIBC(pselect)(n, in, out, except, t, mask);
	for (int fd = 0; in && fd < n && fd < FD_SETSIZE; fd++)
		if (FD_ISSET(fd, in))
			traffic_in_event_loop(fd);
	RETURN_AFTER_WAIT(after(t), RELATIVE, timeout,
			  libc.pselect(n, in, out, except, timeout, OPENED(mask)))
}

int select(int n, fd_set *in, fd_set *out, fd_set *except, struct timeval *t)
{
	constexpr long US = 1'000'000;

	if (!follower_page() || (t && (t->tv_sec < 0 || t->tv_usec < 0)))
		return LIBC(select)(n, in, out, except, t);
	if (!t)
		return pselect(n, in, out, except, nullptr, nullptr);

	/* Unlike the other calls, this one accepts any number of microseconds. */
	const int64_t wait_ns =
		ns_of(&(struct timespec){ .tv_sec = t->tv_sec }) +
		ns_of(&(struct timespec){ t->tv_usec / US, t->tv_usec % US * 1000 });
	const int64_t at_ns = follower_now_ns() + wait_ns;
	struct timespec rest = timespec_of(wait_ns);
	const int result = pselect(n, in, out, except, &rest, nullptr);

	rest = timespec_of(at_ns - follower_now_ns());
	*t = (struct timeval){ rest.tv_sec, rest.tv_nsec / 1000 };
	return result;
}

static int epoll_until(int fd, struct epoll_event *events, int n, int64_t at_ns,
		       const sigset_t *mask)
{
	RETURN_AFTER_WAIT(at_ns, RELATIVE, timeout,
			  libc.epoll_pwait(fd, events, n, ms_of(timeout), OPENED(mask)))
}

int epoll_pwait(int fd, struct epoll_event *events, int n, int ms, const sigset_t *mask)
{
	return epoll_until(fd, events, n, after_ms(ms), mask);
}

int epoll_wait(int fd, struct epoll_event *events, int n, int ms)
{
	return epoll_until(fd, events, n, after_ms(ms), nullptr);
}

int epoll_pwait2(int fd, struct epoll_event *events, int n, const struct timespec *t,
		 const sigset_t *mask)
{
	if (t && !is_valid_time(t)) {
		errno = EINVAL;
		return -1;
	}
	return epoll_until(fd, events, n, after(t), mask);
}

int sigtimedwait(const sigset_t *set, siginfo_t *info, const struct timespec *t)
{
	sigset_t copy;

	if (is_passed_on(t))
		return LIBC(sigtimedwait)(set, info, t);
	set = follower_without_signal(set, &copy);
	RETURN_AFTER_WAIT(after(t), RELATIVE, timeout, libc.sigtimedwait(set, info, timeout))
}

int sigwaitinfo(const sigset_t *set, siginfo_t *info)
{
	return sigtimedwait(set, info, nullptr);
}

/* The C library asks a name server without the functions of this file. */
int getaddrinfo(const char *node, const char *service, const struct addrinfo *hints,
		struct addrinfo **found)
{
	/* Nothing is skipped while a deadline has passed. */
	begin(follower_now_ns(), RELATIVE);

	const int result = libc.getaddrinfo(node, service, hints, found);

	end();
	return result;
}

/* ---- queues and semaphores ----------------------------------------------------------- */

int semtimedop(int id, struct sembuf *operations, size_t n, const struct timespec *t)
{
	if (is_passed_on(t))
		return LIBC(semtimedop)(id, operations, n, t);
	RETURN_AFTER_WAIT(after(t), RELATIVE, timeout, libc.semtimedop(id, operations, n, timeout))
}

int mq_timedsend(mqd_t queue, const char *bytes, size_t size, unsigned priority,
		 const struct timespec *t)
{
	if (is_passed_on(t))
		return LIBC(mq_timedsend)(queue, bytes, size, priority, t);
	RETURN_AFTER_WAIT(until(CLOCK_REALTIME, t), ON_REALTIME_CLOCK, timeout,
			  libc.mq_timedsend(queue, bytes, size, priority, timeout))
}

ssize_t mq_timedreceive(mqd_t queue, char *bytes, size_t size, unsigned *priority,
			const struct timespec *t)
{
	if (is_passed_on(t))
		return LIBC(mq_timedreceive)(queue, bytes, size, priority, t);
	RETURN_AFTER_WAIT(until(CLOCK_REALTIME, t), ON_REALTIME_CLOCK, timeout,
			  libc.mq_timedreceive(queue, bytes, size, priority, timeout))
}

/* ---- threads ------------------------------------------------------------------------- */

/* Defines a function that takes a clock, and its older form without one. */
#define TIMED(with_clock, without, type)                                                           \
	int with_clock(type object, clockid_t clock, const struct timespec *t)                     \
	{                                                                                          \
		if (is_passed_on(t))                                                               \
			return LIBC(with_clock)(object, clock, t);                                 \
		RETURN_AFTER_WAIT(until(clock, t), ON_MONOTONIC_CLOCK, timeout,                    \
				  libc.with_clock(object, CLOCK_MONOTONIC, timeout))               \
	}                                                                                          \
	int without(type object, const struct timespec *t)                                         \
	{                                                                                          \
		return with_clock(object, CLOCK_REALTIME, t);                                      \
	}
TIMED(sem_clockwait, sem_timedwait, sem_t *)
TIMED(pthread_mutex_clocklock, pthread_mutex_timedlock, pthread_mutex_t *)
TIMED(pthread_rwlock_clockrdlock, pthread_rwlock_timedrdlock, pthread_rwlock_t *)
TIMED(pthread_rwlock_clockwrlock, pthread_rwlock_timedwrlock, pthread_rwlock_t *)

int pthread_cond_clockwait(pthread_cond_t *cond, pthread_mutex_t *mutex, clockid_t clock,
			   const struct timespec *t)
{
	if (is_passed_on(t))
		return LIBC(pthread_cond_clockwait)(cond, mutex, clock, t);
	RETURN_AFTER_WAIT(until(clock, t), ON_MONOTONIC_CLOCK, timeout,
			  libc.pthread_cond_clockwait(cond, mutex, CLOCK_MONOTONIC, timeout))
}

int pthread_cond_timedwait(pthread_cond_t *cond, pthread_mutex_t *mutex, const struct timespec *t)
{
	/* The C library keeps the variable's clock in this bit. */
	const bool monotonic = __atomic_load_n(&cond->__data.__wrefs, __ATOMIC_RELAXED) & 2;

	return pthread_cond_clockwait(cond, mutex, monotonic ? CLOCK_MONOTONIC : CLOCK_REALTIME, t);
}

int pthread_clockjoin_np(pthread_t other, void **value, clockid_t clock, const struct timespec *t)
{
	if (is_passed_on(t))
		return LIBC(pthread_clockjoin_np)(other, value, clock, t);
	RETURN_AFTER_WAIT(until(clock, t), ON_MONOTONIC_CLOCK, timeout,
			  libc.pthread_clockjoin_np(other, value, CLOCK_MONOTONIC, timeout))
}

int pthread_timedjoin_np(pthread_t other, void **value, const struct timespec *t)
{
	return pthread_clockjoin_np(other, value, CLOCK_REALTIME, t);
}

static int thread_status_of(int error)
{
	if (error == ETIMEDOUT)
		return thrd_timedout;
	return error ? thrd_error : thrd_success;
}

/* The C library implements C11's threads with those of POSIX. */
int cnd_timedwait(cnd_t *cond, mtx_t *mutex, const struct timespec *t)
{
	return thread_status_of(
		pthread_cond_timedwait((pthread_cond_t *)cond, (pthread_mutex_t *)mutex, t));
}

int mtx_timedlock(mtx_t *mutex, const struct timespec *t)
{
	return thread_status_of(pthread_mutex_timedlock((pthread_mutex_t *)mutex, t));
}

static long futex_until(void *const a[6], int operation, int64_t at_ns, enum form form)
{
	RETURN_AFTER_WAIT(at_ns, form, timeout,
			  libc.syscall(SYS_futex, a[0], operation, a[2], timeout, a[4], a[5]))
}

/* libstdc++, GLib and Rust wait with the futex system call, and libuv closes with this too. */
long syscall(long number, ...)
{
	void *a[6];
	va_list ap;

	va_start(ap, number);
	for (int i = 0; i < 6; i++)
		a[i] = va_arg(ap, void *);
	va_end(ap);

	const int operation = (int)(intptr_t)a[1];
	const int command = number == SYS_futex ? operation & FUTEX_CMD_MASK : -1;
	const clockid_t clock = operation & FUTEX_CLOCK_REALTIME ? CLOCK_REALTIME : CLOCK_MONOTONIC;

	if (number == SYS_close && follower_page())
		socket_closing((int)(intptr_t)a[0]);
	if (command == FUTEX_WAIT && !is_passed_on(a[3]))
		return futex_until(a, operation, after(a[3]), RELATIVE);
	if (command == FUTEX_WAIT_BITSET && !is_passed_on(a[3]))
		return futex_until(a, operation & ~FUTEX_CLOCK_REALTIME, until(clock, a[3]),
				   ON_MONOTONIC_CLOCK);
	return LIBC(syscall)(number, a[0], a[1], a[2], a[3], a[4], a[5]);
}

/* NOLINTEND(readability-inconsistent-declaration-parameter-name) */
