/*
 * librehome-clock.so: makes the clocks and timeouts of a process run faster. See preload.h.
 *
 * Every clock gains (rate - 1) times the real time since the origin, so processes with the same
 * setting agree, and the differences between clocks stay as they are. Waits are rounded up.
 */
/* NOLINTNEXTLINE(clang-diagnostic-reserved-macro-identifier) */
#undef _FORTIFY_SOURCE /* its inline wrappers have the names that are defined here */
#include "sim/clock/preload.h"

#include <aio.h>
#include <dlfcn.h>
#include <errno.h>
#include <linux/futex.h>
#include <mqueue.h>
#include <netdb.h>
#include <poll.h>
#include <pthread.h>
#include <semaphore.h>
#include <signal.h>
#include <stdarg.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/epoll.h>
#include <sys/mman.h>
#include <sys/select.h>
#include <sys/sem.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <sys/timerfd.h>
#include <threads.h>
#include <time.h>
#include <unistd.h>

#define SECOND INT64_C(1000000000)
/* Longer times would overflow, and mean "never". */
#define SECONDS_MAX INT64_C(8000000000)

/* NOLINTBEGIN(readability-inconsistent-declaration-parameter-name): those of the C library */

/* Not declared without _FORTIFY_SOURCE, or before glibc 2.35. */
/* NOLINTBEGIN(clang-diagnostic-reserved-identifier) */
int __poll_chk(struct pollfd *fds, nfds_t n, int ms, size_t size);
int __ppoll_chk(struct pollfd *fds, nfds_t n, const struct timespec *timeout, const sigset_t *mask,
		size_t size);

/* Without this, a program that was built with AddressSanitizer rejects any preloaded library. */
const char *__asan_default_options(void);
const char *__asan_default_options(void)
{
	return "verify_asan_link_order=0";
}
/* NOLINTEND(clang-diagnostic-reserved-identifier) */
#if !__GLIBC_PREREQ(2, 35)
int epoll_pwait2(int fd, struct epoll_event *events, int n, const struct timespec *timeout,
		 const sigset_t *mask);
#endif

/* clang-format off */
#define WRAPPED(X) \
	X(clock_gettime) X(gettimeofday) X(clock_nanosleep) X(nanosleep) X(poll) X(ppoll) \
	X(__poll_chk) X(__ppoll_chk) X(select) X(pselect) X(epoll_wait) X(epoll_pwait) \
	X(epoll_pwait2) X(sigtimedwait) X(pthread_cond_clockwait) X(pthread_mutex_clocklock) \
	X(pthread_rwlock_clockrdlock) X(pthread_rwlock_clockwrlock) X(pthread_clockjoin_np) \
	X(sem_clockwait) X(cnd_timedwait) X(mtx_timedlock) X(timerfd_settime) X(timerfd_gettime) \
	X(timer_settime) X(timer_gettime) X(setitimer) X(getitimer) X(setsockopt) X(getsockopt) \
	X(syscall) X(semtimedop) X(mq_timedsend) X(mq_timedreceive) X(recvmmsg) X(aio_suspend) \
	X(aio_suspend64) X(gai_suspend)
/* clang-format on */

#define DECLARE(name) typeof(name) *(name);
#define RESOLVE(name) libc.name = (typeof(name) *)dlsym(RTLD_NEXT, #name);
#define LIBC(name)    (load(), libc.name)

static struct {
	WRAPPED(DECLARE) /* NOLINT(clang-diagnostic-reserved-identifier) */
} libc;
static int64_t rate, origin_ns; /* a rate of 0 means that load() has not run */

void rehome_clock_read(void)
{
	const char *setting = getenv(CLOCK_VARIABLE);
	char name[CLOCK_MARK_SIZE], *end = NULL;
	int64_t wanted = setting ? strtoll(setting, &end, 10) : 1;
	int fd;

	rate = 1;
	if (wanted < 2 || wanted > CLOCK_RATE_MAX || *end != ',')
		return;
	origin_ns = strtoll(end + 1, NULL, 10);
	rate = wanted;
	snprintf(name, sizeof(name), CLOCK_MARK "%s", setting);
	fd = memfd_create(name, MFD_CLOEXEC);
	if (fd >= 0) {
		(void)mmap(NULL, 1, PROT_NONE, MAP_PRIVATE, fd, 0);
		close(fd);
	}
}

/* The constructors of other libraries can call a wrapper before this one has run. */
__attribute__((constructor)) static void load(void)
{
	int error = errno;

	if (rate)
		return;
	WRAPPED(RESOLVE)
	rehome_clock_read();
	errno = error;
}

/* ---- conversions --------------------------------------------------------------------- */

static int64_t ns_of(const struct timespec *t)
{
	return (t->tv_sec < SECONDS_MAX ? t->tv_sec : SECONDS_MAX) * SECOND + t->tv_nsec;
}

static struct timespec timespec_of(int64_t ns)
{
	return (struct timespec){ (time_t)(ns / SECOND), (long)(ns % SECOND) };
}

/* Other values are passed on, so that the C library reports them. */
static bool is_scaled(const struct timespec *t)
{
	load();
	return rate > 1 && t && t->tv_sec >= 0 && t->tv_nsec >= 0 && t->tv_nsec < SECOND;
}

/* The clocks of processor time do not follow. */
static bool follows(clockid_t clock)
{
	return clock >= 0 && clock != CLOCK_PROCESS_CPUTIME_ID && clock != CLOCK_THREAD_CPUTIME_ID;
}

static int64_t real_ns(clockid_t clock)
{
	struct timespec t = { 0 };

	LIBC(clock_gettime)(clock, &t);
	return ns_of(&t);
}

static int64_t divide_up(int64_t n)
{
	return n / rate + (n % rate > 0);
}

static int shorten_ms(int ms)
{
	load();
	return ms > 0 ? (int)divide_up(ms) : ms;
}

static const struct timespec *shorten(const struct timespec *t, struct timespec *real)
{
	if (!is_scaled(t))
		return t;
	*real = timespec_of(divide_up(ns_of(t)));
	return real;
}

static void lengthen(struct timespec *t)
{
	if (is_scaled(t))
		*t = timespec_of(t->tv_sec < SECONDS_MAX / rate ? ns_of(t) * rate
								: SECONDS_MAX * SECOND);
}

static void scale_timeval(struct timeval *t, bool shorter)
{
	struct timespec ns = { t->tv_sec, t->tv_usec * 1000 };

	if (t->tv_usec < 0 || t->tv_usec >= SECOND / 1000 || !is_scaled(&ns))
		return;
	if (shorter)
		shorten(&ns, &ns);
	else
		lengthen(&ns);
	ns = timespec_of(ns_of(&ns) + 999);
	*t = (struct timeval){ ns.tv_sec, ns.tv_nsec / 1000 };
}

/* The real time at which the faster clock reaches t. It is never 0, which disarms a timer. */
static const struct timespec *deadline(clockid_t clock, const struct timespec *t,
				       struct timespec *real)
{
	int64_t monotonic, now, left;

	if (!is_scaled(t) || !follows(clock) || !ns_of(t))
		return t;
	monotonic = real_ns(CLOCK_MONOTONIC);
	now = clock == CLOCK_MONOTONIC ? monotonic : real_ns(clock);
	left = ns_of(t) - now - (monotonic - origin_ns) * (rate - 1);
	*real = timespec_of(left > 0 ? now + divide_up(left) : now);
	return real;
}

/* Timers do not reveal their clock. If a time is taken for the wrong one, it stays in the past of the
 * real-time clock, and in the distant future of the monotonic one. */
static clockid_t nearest_clock(const struct timespec *t)
{
	return t->tv_sec > real_ns(CLOCK_REALTIME) / SECOND / 2 ? CLOCK_REALTIME : CLOCK_MONOTONIC;
}

#define SHORTEN(t)	   shorten(t, &(struct timespec){ 0 })
#define DEADLINE(clock, t) deadline(clock, t, &(struct timespec){ 0 })

/* ---- clocks and sleeping ------------------------------------------------------------- */

int clock_gettime(clockid_t clock, struct timespec *t)
{
	int result = LIBC(clock_gettime)(clock, t);

	if (result == 0 && rate > 1 && follows(clock)) {
		int64_t monotonic = clock == CLOCK_MONOTONIC ? ns_of(t) : real_ns(CLOCK_MONOTONIC);

		*t = timespec_of(ns_of(t) + (monotonic - origin_ns) * (rate - 1));
	}
	return result;
}

int timespec_get(struct timespec *t, int base)
{
	return base == TIME_UTC && clock_gettime(CLOCK_REALTIME, t) == 0 ? base : 0;
}

int gettimeofday(struct timeval *t, void *zone)
{
	struct timeval *volatile given = t; /* it is declared nonnull, but NULL works */
	int result = LIBC(gettimeofday)(t, zone);
	struct timespec now;

	if (result == 0 && given && clock_gettime(CLOCK_REALTIME, &now) == 0)
		*t = (struct timeval){ now.tv_sec, now.tv_nsec / 1000 };
	return result;
}

time_t time(time_t *t)
{
	struct timespec now = { 0 };

	clock_gettime(CLOCK_REALTIME, &now);
	if (t)
		*t = now.tv_sec;
	return now.tv_sec;
}

int clock_nanosleep(clockid_t clock, int flags, const struct timespec *t, struct timespec *left)
{
	int error;

	if (flags & TIMER_ABSTIME || !follows(clock))
		return LIBC(clock_nanosleep)(clock, flags, DEADLINE(clock, t), left);
	error = LIBC(clock_nanosleep)(clock, flags, SHORTEN(t), left);
	if (error == EINTR)
		lengthen(left);
	return error;
}

int nanosleep(const struct timespec *t, struct timespec *left)
{
	int result = LIBC(nanosleep)(SHORTEN(t), left);

	if (result < 0 && errno == EINTR)
		lengthen(left);
	return result;
}

int thrd_sleep(const struct timespec *t, struct timespec *left)
{
	int error = clock_nanosleep(CLOCK_REALTIME, 0, t, left);

	return !error ? 0 : error == EINTR ? -1 : -2;
}

int usleep(useconds_t us)
{
	struct timespec t = timespec_of((int64_t)us * 1000);

	return nanosleep(&t, NULL);
}

unsigned sleep(unsigned seconds)
{
	struct timespec t = { .tv_sec = seconds };

	return nanosleep(&t, &t) < 0 ? (unsigned)t.tv_sec : 0;
}

/* ---- descriptors and signals --------------------------------------------------------- */

int poll(struct pollfd *fds, nfds_t n, int ms)
{
	return LIBC(poll)(fds, n, shorten_ms(ms));
}

int __poll_chk(struct pollfd *fds, nfds_t n, int ms, size_t size)
{
	return LIBC(__poll_chk)(fds, n, shorten_ms(ms), size);
}

int ppoll(struct pollfd *fds, nfds_t n, const struct timespec *timeout, const sigset_t *mask)
{
	return LIBC(ppoll)(fds, n, SHORTEN(timeout), mask);
}

int __ppoll_chk(struct pollfd *fds, nfds_t n, const struct timespec *timeout, const sigset_t *mask,
		size_t size)
{
	return LIBC(__ppoll_chk)(fds, n, SHORTEN(timeout), mask, size);
}

int select(int n, fd_set *in, fd_set *out, fd_set *except, struct timeval *timeout)
{
	int result;

	/* Unlike the other calls, this one accepts any number of microseconds. */
	if (timeout && timeout->tv_usec >= SECOND / 1000 && timeout->tv_sec < SECONDS_MAX)
		*timeout = (struct timeval){ timeout->tv_sec + timeout->tv_usec / (SECOND / 1000),
					     timeout->tv_usec % (SECOND / 1000) };
	if (timeout)
		scale_timeval(timeout, true);
	result = LIBC(select)(n, in, out, except, timeout);
	if (timeout)
		scale_timeval(timeout, false);
	return result;
}

int pselect(int n, fd_set *in, fd_set *out, fd_set *except, const struct timespec *timeout,
	    const sigset_t *mask)
{
	return LIBC(pselect)(n, in, out, except, SHORTEN(timeout), mask);
}

int epoll_wait(int fd, struct epoll_event *events, int n, int ms)
{
	return LIBC(epoll_wait)(fd, events, n, shorten_ms(ms));
}

int epoll_pwait(int fd, struct epoll_event *events, int n, int ms, const sigset_t *mask)
{
	return LIBC(epoll_pwait)(fd, events, n, shorten_ms(ms), mask);
}

int epoll_pwait2(int fd, struct epoll_event *events, int n, const struct timespec *timeout,
		 const sigset_t *mask)
{
	return LIBC(epoll_pwait2)(fd, events, n, SHORTEN(timeout), mask);
}

int sigtimedwait(const sigset_t *set, siginfo_t *info, const struct timespec *timeout)
{
	return LIBC(sigtimedwait)(set, info, SHORTEN(timeout));
}

static bool is_timeout(int level, int name, const void *value, socklen_t size)
{
	return level == SOL_SOCKET && (name == SO_RCVTIMEO || name == SO_SNDTIMEO) && value &&
	       size >= sizeof(struct timeval);
}

int setsockopt(int fd, int level, int name, const void *value, socklen_t size)
{
	struct timeval real;

	if (!is_timeout(level, name, value, size))
		return LIBC(setsockopt)(fd, level, name, value, size);
	real = *(const struct timeval *)value;
	scale_timeval(&real, true);
	return LIBC(setsockopt)(fd, level, name, &real, sizeof(real));
}

int getsockopt(int fd, int level, int name, void *value, socklen_t *size)
{
	int result = LIBC(getsockopt)(fd, level, name, value, size);

	if (result == 0 && is_timeout(level, name, value, *size))
		scale_timeval(value, false);
	return result;
}

int recvmmsg(int fd, struct mmsghdr *messages, unsigned n, int flags, struct timespec *timeout)
{
	int result;

	if (timeout)
		*timeout = *SHORTEN(timeout);
	result = LIBC(recvmmsg)(fd, messages, n, flags, timeout);
	lengthen(timeout);
	return result;
}

/* ---- queues, semaphores and asynchronous requests ------------------------------------ */

int semtimedop(int id, struct sembuf *operations, size_t n, const struct timespec *timeout)
{
	return LIBC(semtimedop)(id, operations, n, SHORTEN(timeout));
}

int mq_timedsend(mqd_t queue, const char *bytes, size_t size, unsigned priority,
		 const struct timespec *t)
{
	return LIBC(mq_timedsend)(queue, bytes, size, priority, DEADLINE(CLOCK_REALTIME, t));
}

ssize_t mq_timedreceive(mqd_t queue, char *bytes, size_t size, unsigned *priority,
			const struct timespec *t)
{
	return LIBC(mq_timedreceive)(queue, bytes, size, priority, DEADLINE(CLOCK_REALTIME, t));
}

int aio_suspend(const struct aiocb *const list[], int n, const struct timespec *timeout)
{
	return LIBC(aio_suspend)(list, n, SHORTEN(timeout));
}

int aio_suspend64(const struct aiocb64 *const list[], int n, const struct timespec *timeout)
{
	return LIBC(aio_suspend64)(list, n, SHORTEN(timeout));
}

int gai_suspend(const struct gaicb *const list[], int n, const struct timespec *timeout)
{
	return LIBC(gai_suspend)(list, n, SHORTEN(timeout));
}

/* ---- threads ------------------------------------------------------------------------- */

/* Defines a function that takes a clock, and its older form without one. */
#define TIMED(with_clock, without, type)                                                           \
	int with_clock(type object, clockid_t clock, const struct timespec *t)                     \
	{                                                                                          \
		return LIBC(with_clock)(object, clock, DEADLINE(clock, t));                        \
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
	return LIBC(pthread_cond_clockwait)(cond, mutex, clock, DEADLINE(clock, t));
}

int pthread_cond_timedwait(pthread_cond_t *cond, pthread_mutex_t *mutex, const struct timespec *t)
{
	/* The C library keeps the variable's clock in this bit. */
	const bool monotonic = __atomic_load_n(&cond->__data.__wrefs, __ATOMIC_RELAXED) & 2;

	return pthread_cond_clockwait(cond, mutex, monotonic ? CLOCK_MONOTONIC : CLOCK_REALTIME, t);
}

int pthread_clockjoin_np(pthread_t thread, void **value, clockid_t clock, const struct timespec *t)
{
	return LIBC(pthread_clockjoin_np)(thread, value, clock, DEADLINE(clock, t));
}

int pthread_timedjoin_np(pthread_t thread, void **value, const struct timespec *t)
{
	return pthread_clockjoin_np(thread, value, CLOCK_REALTIME, t);
}

int cnd_timedwait(cnd_t *cond, mtx_t *mutex, const struct timespec *t)
{
	return LIBC(cnd_timedwait)(cond, mutex, DEADLINE(CLOCK_REALTIME, t));
}

int mtx_timedlock(mtx_t *mutex, const struct timespec *t)
{
	return LIBC(mtx_timedlock)(mutex, DEADLINE(CLOCK_REALTIME, t));
}

/* libstdc++, GLib and Rust wait with the futex system call. */
long syscall(long number, ...)
{
	struct timespec real;
	void *a[6];
	va_list ap;
	int op;

	va_start(ap, number);
	for (int i = 0; i < 6; i++)
		a[i] = va_arg(ap, void *);
	va_end(ap);
	op = (int)(intptr_t)a[1];
	if (number == SYS_futex && (op & FUTEX_CMD_MASK) == FUTEX_WAIT)
		a[3] = (void *)shorten(a[3], &real);
	if (number == SYS_futex && (op & FUTEX_CMD_MASK) == FUTEX_WAIT_BITSET)
		a[3] = (void *)deadline(
			op & FUTEX_CLOCK_REALTIME ? CLOCK_REALTIME : CLOCK_MONOTONIC, a[3], &real);
	return LIBC(syscall)(number, a[0], a[1], a[2], a[3], a[4], a[5]);
}

/* ---- timers -------------------------------------------------------------------------- */

static const struct itimerspec *shorten_timer(bool absolute, const struct itimerspec *t,
					      struct itimerspec *real)
{
	if (!t)
		return NULL;
	real->it_interval = *SHORTEN(&t->it_interval);
	real->it_value = absolute ? *DEADLINE(nearest_clock(&t->it_value), &t->it_value)
				  : *SHORTEN(&t->it_value);
	return real;
}

static int lengthen_timer(int result, struct itimerspec *t)
{
	if (result == 0 && t) {
		lengthen(&t->it_interval);
		lengthen(&t->it_value);
	}
	return result;
}

int timerfd_settime(int fd, int flags, const struct itimerspec *t, struct itimerspec *old)
{
	struct itimerspec real;

	t = shorten_timer(flags & TFD_TIMER_ABSTIME, t, &real);
	return lengthen_timer(LIBC(timerfd_settime)(fd, flags, t, old), old);
}

int timerfd_gettime(int fd, struct itimerspec *t)
{
	return lengthen_timer(LIBC(timerfd_gettime)(fd, t), t);
}

int timer_settime(timer_t timer, int flags, const struct itimerspec *t, struct itimerspec *old)
{
	struct itimerspec real;

	t = shorten_timer(flags & TIMER_ABSTIME, t, &real);
	return lengthen_timer(LIBC(timer_settime)(timer, flags, t, old), old);
}

int timer_gettime(timer_t timer, struct itimerspec *t)
{
	return lengthen_timer(LIBC(timer_gettime)(timer, t), t);
}

static void scale_itimer(__itimer_which_t which, struct itimerval *t, bool shorter)
{
	if (which != ITIMER_REAL || !t)
		return;
	scale_timeval(&t->it_interval, shorter);
	scale_timeval(&t->it_value, shorter);
}

int setitimer(__itimer_which_t which, const struct itimerval *t, struct itimerval *old)
{
	struct itimerval real = t ? *t : (struct itimerval){ 0 };
	int result;

	scale_itimer(which, &real, true);
	result = LIBC(setitimer)(which, &real, old);
	scale_itimer(which, result == 0 ? old : NULL, false);
	return result;
}

int getitimer(__itimer_which_t which, struct itimerval *t)
{
	int result = LIBC(getitimer)(which, t);

	scale_itimer(which, result == 0 ? t : NULL, false);
	return result;
}

useconds_t ualarm(useconds_t us, useconds_t interval_us)
{
	struct itimerval t = { { 0, interval_us }, { 0, us } }, old = { 0 };

	if (setitimer(ITIMER_REAL, &t, &old) < 0)
		return (useconds_t)-1;
	return (useconds_t)(old.it_value.tv_sec * 1000000 + old.it_value.tv_usec);
}

unsigned alarm(unsigned seconds)
{
	struct itimerval t = { .it_value.tv_sec = seconds }, old = { 0 };

	setitimer(ITIMER_REAL, &t, &old);
	/* A pending alarm never yields 0. */
	return (unsigned)old.it_value.tv_sec +
	       (old.it_value.tv_usec >= (old.it_value.tv_sec ? 500000 : 1));
}

/* NOLINTEND(readability-inconsistent-declaration-parameter-name) */
