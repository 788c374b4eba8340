/* librehome-clock.so: each wait lasts its full time on the faster clock, and less on the real one. */
#include "sim/clock/preload.h"
#include "tests/lib/example.h"
#include "tests/lib/suite.h"

#include <dlfcn.h>
#include <fcntl.h>
#include <errno.h>
#include <limits.h>
#include <linux/futex.h>
#include <poll.h>
#include <pthread.h>
#include <semaphore.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <mqueue.h>
#include <sys/sem.h>
#include <sys/time.h>
#include <sys/timerfd.h>
#include <threads.h>
#include <unistd.h>

#define SECOND INT64_C(1000000000)
#define RATE   100
#define AHEAD  10 /* real seconds since the origin: an unconverted deadline is 990 s late */
#define WAIT_S 5
#define HOUR_S 3600

#define FAST(name) ((typeof(name) *)symbol(#name))
#define SPAN	   (&(struct timespec){ .tv_sec = WAIT_S })
#define UNTIL(c)   (&(struct timespec){ .tv_sec = fast_ns(c) / SECOND + WAIT_S + 1 })

static void *library;

static void *symbol(const char *name)
{
	void *function = dlsym(library, name);
	Dl_info info;

	ck_assert_msg(function && dladdr(function, &info) && strstr(info.dli_fname, CLOCK_LIBRARY),
		      "%s is not replaced", name);
	return function;
}

static int64_t read_ns(int (*get)(clockid_t clock, struct timespec *t), clockid_t clock)
{
	struct timespec t;

	ck_assert_int_eq(get(clock, &t), 0);
	return t.tv_sec * SECOND + t.tv_nsec;
}

static int64_t real_ns(clockid_t clock)
{
	return read_ns(clock_gettime, clock);
}

static int64_t fast_ns(clockid_t clock)
{
	return read_ns(FAST(clock_gettime), clock);
}

static void on_alarm(int number)
{
	(void)number;
}

static void set_up(void)
{
	char text[PATH_MAX];

	snprintf(text, sizeof(text), "%d,%lld", RATE,
		 (long long)(real_ns(CLOCK_MONOTONIC) - AHEAD * SECOND));
	setenv(CLOCK_VARIABLE, text, 1);
	snprintf(text, sizeof(text), "%s/" CLOCK_LIBRARY, example_build());
	library = dlopen(text, RTLD_NOW);
	ck_assert_msg(library, "%s", dlerror());
	sigaction(SIGALRM, &(struct sigaction){ .sa_handler = on_alarm }, NULL);
}

static void check_wait(const char *call, int64_t fast_began, int64_t real_began)
{
	ck_assert_msg(fast_ns(CLOCK_MONOTONIC) - fast_began >= WAIT_S * SECOND, "%s was early",
		      call);
	ck_assert_msg(real_ns(CLOCK_MONOTONIC) - real_began < WAIT_S * SECOND, "%s was not faster",
		      call);
}

#define WAITS(...)                                                                                 \
	do {                                                                                       \
		int64_t fast_began = fast_ns(CLOCK_MONOTONIC);                                     \
		int64_t real_began = real_ns(CLOCK_MONOTONIC);                                     \
                                                                                                   \
		(void)(__VA_ARGS__);                                                               \
		check_wait(#__VA_ARGS__, fast_began, real_began);                                  \
	} while (0)

START_TEST(all_clocks_gain_the_same_except_processor_time)
{
	static const clockid_t clocks[] = { CLOCK_MONOTONIC, CLOCK_REALTIME, CLOCK_BOOTTIME,
					    CLOCK_MONOTONIC_RAW, CLOCK_REALTIME_COARSE };
	int64_t before = fast_ns(CLOCK_REALTIME) / SECOND, seconds[3];
	struct timespec spec;
	struct timeval val;

	for (size_t i = 0; i < sizeof(clocks) / sizeof(clocks[0]); i++) {
		int64_t real = real_ns(clocks[i]), gain_s = (fast_ns(clocks[i]) - real) / SECOND;

		ck_assert_int_ge(gain_s, (int64_t)AHEAD * (RATE - 1));
		ck_assert_int_lt(gain_s, (int64_t)(AHEAD + 100) * RATE);
	}
	FAST(gettimeofday)(&val, NULL);
	FAST(timespec_get)(&spec, TIME_UTC);
	seconds[0] = val.tv_sec;
	seconds[1] = spec.tv_sec;
	seconds[2] = FAST(time)(NULL);
	for (int i = 0; i < 3; i++)
		ck_assert(seconds[i] >= before && seconds[i] <= fast_ns(CLOCK_REALTIME) / SECOND);
	ck_assert_int_lt(fast_ns(CLOCK_PROCESS_CPUTIME_ID), 100 * SECOND);
}
END_TEST

START_TEST(sleeps_and_polls_are_faster)
{
	int epoll = epoll_create1(0);
	struct epoll_event event;
	sigset_t none;

	sigemptyset(&none);
	WAITS(FAST(sleep)(WAIT_S));
	WAITS(FAST(usleep)(WAIT_S * 1000000));
	WAITS(FAST(nanosleep)(SPAN, NULL));
	WAITS(FAST(thrd_sleep)(SPAN, NULL));
	WAITS(FAST(clock_nanosleep)(CLOCK_MONOTONIC, 0, SPAN, NULL));
	WAITS(FAST(clock_nanosleep)(CLOCK_REALTIME, TIMER_ABSTIME, UNTIL(CLOCK_REALTIME), NULL));
	WAITS(FAST(poll)(NULL, 0, WAIT_S * 1000));
	WAITS(FAST(ppoll)(NULL, 0, SPAN, NULL));
	WAITS(FAST(select)(0, NULL, NULL, NULL, &(struct timeval){ .tv_usec = WAIT_S * 1000000L }));
	WAITS(FAST(pselect)(0, NULL, NULL, NULL, SPAN, NULL));
	WAITS(FAST(epoll_wait)(epoll, &event, 1, WAIT_S * 1000));
	WAITS(FAST(epoll_pwait)(epoll, &event, 1, WAIT_S * 1000, NULL));
	WAITS(FAST(sigtimedwait)(&none, NULL, SPAN));
}
END_TEST

START_TEST(waits_for_other_threads_are_faster)
{
	pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
	pthread_cond_t wall = PTHREAD_COND_INITIALIZER, monotonic;
	pthread_condattr_t attr;
	uint32_t word = 0;
	sem_t sem;

	sem_init(&sem, 0, 0);
	pthread_condattr_init(&attr);
	pthread_condattr_setclock(&attr, CLOCK_MONOTONIC);
	pthread_cond_init(&monotonic, &attr);
	pthread_mutex_lock(&mutex);
	WAITS(FAST(pthread_cond_timedwait)(&wall, &mutex, UNTIL(CLOCK_REALTIME)));
	WAITS(FAST(pthread_cond_timedwait)(&monotonic, &mutex, UNTIL(CLOCK_MONOTONIC)));
	WAITS(FAST(pthread_cond_clockwait)(&wall, &mutex, CLOCK_MONOTONIC, UNTIL(CLOCK_MONOTONIC)));
	WAITS(FAST(pthread_mutex_timedlock)(&mutex, UNTIL(CLOCK_REALTIME)));
	WAITS(FAST(sem_timedwait)(&sem, UNTIL(CLOCK_REALTIME)));
	WAITS(FAST(sem_clockwait)(&sem, CLOCK_MONOTONIC, UNTIL(CLOCK_MONOTONIC)));
	WAITS(FAST(syscall)(SYS_futex, &word, FUTEX_WAIT_PRIVATE, 0, SPAN, NULL, 0));
	WAITS(FAST(syscall)(SYS_futex, &word, FUTEX_WAIT_BITSET_PRIVATE, 0, UNTIL(CLOCK_MONOTONIC),
			    NULL, FUTEX_BITSET_MATCH_ANY));
	pthread_mutex_unlock(&mutex);
}
END_TEST

static void *signal_until_woken(void *cond)
{
	for (;; pthread_testcancel())
		pthread_cond_broadcast(cond);
	return NULL;
}

START_TEST(queues_and_system_v_semaphores_are_faster_and_never_is_not_now)
{
	const int id = semget(IPC_PRIVATE, 1, 0600);
	pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
	static pthread_cond_t monotonic;
	pthread_condattr_t attr;
	pthread_t other;
	char name[32];
	mqd_t queue;

	WAITS(FAST(semtimedop)(id, &(struct sembuf){ 0, -1, 0 }, 1, SPAN));
	semctl(id, 0, IPC_RMID);
	snprintf(name, sizeof(name), "/rehome-%d", (int)getpid());
	queue = mq_open(name, O_CREAT | O_RDWR, 0600,
			&(struct mq_attr){ .mq_maxmsg = 1, .mq_msgsize = 8 });
	mq_unlink(name);
	WAITS(FAST(mq_timedreceive)(queue, name, 8, NULL, UNTIL(CLOCK_REALTIME)));
	mq_send(queue, "", 1, 0);
	WAITS(FAST(mq_timedsend)(queue, "", 1, 0, UNTIL(CLOCK_REALTIME)));
	pthread_condattr_init(&attr);
	pthread_condattr_setclock(&attr, CLOCK_MONOTONIC);
	pthread_cond_init(&monotonic, &attr);
	pthread_mutex_lock(&mutex);
	pthread_create(&other, NULL, signal_until_woken, &monotonic);
	ck_assert_int_eq(FAST(pthread_cond_timedwait)(&monotonic, &mutex,
						      &(struct timespec){ .tv_sec = 1000000000 }),
			 0);
	pthread_cancel(other);
	pthread_join(other, NULL);
	pthread_mutex_unlock(&mutex);
}
END_TEST

static ssize_t await_timer(clockid_t clock, int flags, const struct timespec *value)
{
	int fd = timerfd_create(clock, 0);
	uint64_t count;

	FAST(timerfd_settime)(fd, flags, &(struct itimerspec){ .it_value = *value }, NULL);
	return read(fd, &count, sizeof(count));
}

static int await_alarm(void)
{
	sigset_t set;

	sigemptyset(&set);
	sigaddset(&set, SIGALRM);
	sigprocmask(SIG_BLOCK, &set, NULL);
	FAST(alarm)(WAIT_S);
	return sigwaitinfo(&set, NULL);
}

START_TEST(timers_and_socket_timeouts_are_faster)
{
	struct timeval timeout = { .tv_sec = 2 * (time_t)WAIT_S }; /* the kernel counts in ticks */
	socklen_t size = sizeof(timeout);
	int pair[2];
	char byte;

	WAITS(await_timer(CLOCK_MONOTONIC, 0, SPAN));
	WAITS(await_timer(CLOCK_MONOTONIC, TFD_TIMER_ABSTIME, UNTIL(CLOCK_MONOTONIC)));
	WAITS(await_timer(CLOCK_REALTIME, TFD_TIMER_ABSTIME, UNTIL(CLOCK_REALTIME)));
	ck_assert_int_gt(await_timer(CLOCK_MONOTONIC, 0, &(struct timespec){ .tv_nsec = 1 }), 0);
	WAITS(await_alarm());
	ck_assert_int_eq(socketpair(AF_UNIX, SOCK_STREAM, 0, pair), 0);
	FAST(setsockopt)(pair[0], SOL_SOCKET, SO_RCVTIMEO, &timeout, size);
	WAITS(read(pair[0], &byte, 1));
	FAST(getsockopt)(pair[0], SOL_SOCKET, SO_RCVTIMEO, &timeout, &size);
	ck_assert_int_eq(timeout.tv_sec, 2 * (time_t)WAIT_S);
}
END_TEST

/* Unconverted, it would be 36 s. */
static void check_rest_of_an_hour(time_t seconds)
{
	ck_assert_int_gt(seconds, HOUR_S / 2);
	ck_assert_int_le(seconds, HOUR_S);
}

START_TEST(remaining_times_are_those_of_the_faster_clock)
{
	const struct itimerval often = { { .tv_usec = 10000 }, { .tv_usec = 10000 } };
	struct itimerspec timer = { .it_value.tv_sec = HOUR_S };
	struct timeval timeout = { .tv_sec = HOUR_S };
	struct timespec left = { .tv_sec = HOUR_S };
	int fd = timerfd_create(CLOCK_MONOTONIC, 0);

	FAST(timerfd_settime)(fd, 0, &timer, NULL);
	FAST(timerfd_gettime)(fd, &timer);
	check_rest_of_an_hour(timer.it_value.tv_sec);
	FAST(alarm)(HOUR_S);
	check_rest_of_an_hour(FAST(alarm)(0));
	setitimer(ITIMER_REAL, &often, NULL);
	FAST(nanosleep)(&left, &left);
	FAST(select)(0, NULL, NULL, NULL, &timeout);
	timer.it_value.tv_sec = FAST(sleep)(HOUR_S);
	setitimer(ITIMER_REAL, &(struct itimerval){ 0 }, NULL);
	check_rest_of_an_hour(left.tv_sec);
	check_rest_of_an_hour(timeout.tv_sec);
	check_rest_of_an_hour(timer.it_value.tv_sec);
}
END_TEST

START_TEST(invalid_and_endless_times_keep_their_meaning)
{
	struct itimerspec timer = { .it_value.tv_sec = LONG_MAX };
	int fd = timerfd_create(CLOCK_MONOTONIC, 0);

	ck_assert_int_eq(FAST(nanosleep)(&(struct timespec){ .tv_nsec = SECOND }, NULL), -1);
	ck_assert_int_eq(errno, EINVAL);
	ck_assert_int_eq(FAST(timerfd_settime)(fd, TFD_TIMER_ABSTIME, &timer, NULL), 0);
	FAST(timerfd_settime)(fd, TFD_TIMER_ABSTIME, &(struct itimerspec){ 0 }, &timer);
	ck_assert_int_gt(timer.it_value.tv_sec, 1000000000);
	FAST(timerfd_gettime)(fd, &timer);
	ck_assert(timer.it_value.tv_sec == 0 && timer.it_value.tv_nsec == 0);
}
END_TEST

#define CASE(t) SUITE_CASE_WITH(t, set_up, NULL)

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		CASE(all_clocks_gain_the_same_except_processor_time),
		CASE(sleeps_and_polls_are_faster),
		CASE(waits_for_other_threads_are_faster),
		CASE(queues_and_system_v_semaphores_are_faster_and_never_is_not_now),
		CASE(timers_and_socket_timeouts_are_faster),
		CASE(remaining_times_are_those_of_the_faster_clock),
		CASE(invalid_and_endless_times_keep_their_meaning),
	};

	return suite_main(argc, argv, "proc/test_clock_library", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
