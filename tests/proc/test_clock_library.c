/* librehome-clock.so: each wait lasts its exact time on the cluster's clock, and less on the real one. */
#include "sim/clock/clock.h"
#include "sim/clock/page.h"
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
#include <sys/pidfd.h>
#include <sys/syscall.h>
#include <mqueue.h>
#include <sys/sem.h>
#include <sys/time.h>
#include <sys/timerfd.h>
#include <threads.h>
#include <unistd.h>

#define SECOND INT64_C(1000000000)
#define WAIT_S 30
#define HOUR_S 3600

#define REPLACED(name) ((typeof(name) *)symbol(#name))
#define SPAN	       (&(struct timespec){ .tv_sec = WAIT_S })
#define UNTIL(c)       (&(struct timespec){ .tv_sec = cluster_ns(c) / SECOND + WAIT_S + 1 })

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

static int64_t cluster_ns(clockid_t clock)
{
	return read_ns(REPLACED(clock_gettime), clock);
}

static void on_alarm(int number)
{
	(void)number;
}

static void keep_the_clock(struct sim_clock *clock, pid_t follower)
{
	const struct sim_clock_wait wait = { .until_ns = INT64_MAX,
					     .real_max_ns = SECOND,
					     .skips = true };
	struct pollfd ended = { .fd = pidfd_open(follower, 0), .events = POLLIN };

	while (sim_clock_poll(clock, &ended, 1, &wait) <= 0)
		;
}

/* The case runs in a child, and this process is its harness. */
static void set_up(void)
{
	char dir[] = "/tmp/rehome-clock-XXXXXX", page[sizeof(dir) + 8], path[PATH_MAX];

	ck_assert_ptr_nonnull(mkdtemp(dir));
	snprintf(page, sizeof(page), "%s/clock", dir);

	static struct sim_clock *clock;

	clock = sim_clock_new(
		&(struct sim_clock_options){ .dir = dir, .programs = example_build() });
	ck_assert_pstr_eq(sim_clock_obstacle(clock), nullptr);

	const pid_t follower = check_fork();

	if (follower) {
		sim_clock_watch(clock, follower);
		keep_the_clock(clock, follower);
		sim_clock_destroy(&clock);
		unlink(page);
		rmdir(dir);
		check_waitpid_and_exit(follower);
	}
	setenv(CLOCK_VARIABLE, page, 1);
	snprintf(path, sizeof(path), "%s/" CLOCK_LIBRARY, example_build());
	library = dlopen(path, RTLD_NOW);
	ck_assert_msg(library, "%s", dlerror());
	sigaction(SIGALRM, &(struct sigaction){ .sa_handler = on_alarm }, NULL);
	/* From now on, a time that is not converted is wrong. */
	REPLACED(sleep)(2 * WAIT_S);
}

/* UNTIL rounds up to a whole second. A busy machine adds real time, but no skip. */
static void check_wait(const char *call, int64_t began, int64_t real_began)
{
	const int64_t took = cluster_ns(CLOCK_MONOTONIC) - began;
	const int64_t real_took = real_ns(CLOCK_MONOTONIC) - real_began;

	ck_assert_msg(took >= WAIT_S * SECOND, "%s was early", call);
	ck_assert_msg(real_took < WAIT_S * SECOND, "%s was not skipped", call);
	ck_assert_msg(took - real_took <= (WAIT_S + 1) * SECOND, "%s was late", call);
}

#define WAITS(...)                                                                                 \
	do {                                                                                       \
		int64_t real_began = real_ns(CLOCK_MONOTONIC);                                     \
		int64_t began = cluster_ns(CLOCK_MONOTONIC);                                       \
                                                                                                   \
		(void)(__VA_ARGS__);                                                               \
		check_wait(#__VA_ARGS__, began, real_began);                                       \
	} while (0)

START_TEST(all_clocks_gain_the_same_except_processor_time)
{
	static const clockid_t clocks[] = { CLOCK_MONOTONIC, CLOCK_REALTIME, CLOCK_BOOTTIME,
					    CLOCK_MONOTONIC_RAW, CLOCK_REALTIME_COARSE };
	int64_t before = cluster_ns(CLOCK_REALTIME) / SECOND, seconds[3];
	struct timespec spec;
	struct timeval val;

	for (size_t i = 0; i < sizeof(clocks) / sizeof(clocks[0]); i++) {
		int64_t real = real_ns(clocks[i]), gain_s = (cluster_ns(clocks[i]) - real) / SECOND;

		ck_assert_int_ge(gain_s, WAIT_S);
		ck_assert_int_le(gain_s, 3 * (int64_t)WAIT_S);
	}
	REPLACED(gettimeofday)(&val, NULL);
	REPLACED(timespec_get)(&spec, TIME_UTC);
	seconds[0] = val.tv_sec;
	seconds[1] = spec.tv_sec;
	seconds[2] = REPLACED(time)(NULL);
	for (int i = 0; i < 3; i++)
		ck_assert(seconds[i] >= before &&
			  seconds[i] <= cluster_ns(CLOCK_REALTIME) / SECOND);
	ck_assert_int_lt(cluster_ns(CLOCK_PROCESS_CPUTIME_ID), WAIT_S * SECOND);
}
END_TEST

START_TEST(sleeps_and_polls_are_skipped)
{
	int epoll = epoll_create1(0);
	struct epoll_event event;
	sigset_t none;

	sigemptyset(&none);
	WAITS(REPLACED(sleep)(WAIT_S));
	WAITS(REPLACED(usleep)(WAIT_S * 1000000));
	WAITS(REPLACED(nanosleep)(SPAN, NULL));
	WAITS(REPLACED(thrd_sleep)(SPAN, NULL));
	WAITS(REPLACED(clock_nanosleep)(CLOCK_MONOTONIC, 0, SPAN, NULL));
	WAITS(REPLACED(clock_nanosleep)(CLOCK_REALTIME, TIMER_ABSTIME, UNTIL(CLOCK_REALTIME),
					NULL));
	WAITS(REPLACED(poll)(NULL, 0, WAIT_S * 1000));
	WAITS(REPLACED(ppoll)(NULL, 0, SPAN, NULL));
	WAITS(REPLACED(select)(0, NULL, NULL, NULL,
			       &(struct timeval){ .tv_usec = WAIT_S * 1000000L }));
	WAITS(REPLACED(pselect)(0, NULL, NULL, NULL, SPAN, NULL));
	WAITS(REPLACED(epoll_wait)(epoll, &event, 1, WAIT_S * 1000));
	WAITS(REPLACED(epoll_pwait)(epoll, &event, 1, WAIT_S * 1000, NULL));
	WAITS(REPLACED(sigtimedwait)(&none, NULL, SPAN));
}
END_TEST

START_TEST(waits_for_other_threads_are_skipped)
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
	WAITS(REPLACED(pthread_cond_timedwait)(&wall, &mutex, UNTIL(CLOCK_REALTIME)));
	WAITS(REPLACED(pthread_cond_timedwait)(&monotonic, &mutex, UNTIL(CLOCK_MONOTONIC)));
	WAITS(REPLACED(pthread_cond_clockwait)(&wall, &mutex, CLOCK_MONOTONIC,
					       UNTIL(CLOCK_MONOTONIC)));
	WAITS(REPLACED(pthread_mutex_timedlock)(&mutex, UNTIL(CLOCK_REALTIME)));
	WAITS(REPLACED(sem_timedwait)(&sem, UNTIL(CLOCK_REALTIME)));
	WAITS(REPLACED(sem_clockwait)(&sem, CLOCK_MONOTONIC, UNTIL(CLOCK_MONOTONIC)));
	WAITS(REPLACED(syscall)(SYS_futex, &word, FUTEX_WAIT_PRIVATE, 0, SPAN, NULL, 0));
	WAITS(REPLACED(syscall)(SYS_futex, &word, FUTEX_WAIT_BITSET_PRIVATE, 0,
				UNTIL(CLOCK_MONOTONIC), NULL, FUTEX_BITSET_MATCH_ANY));
	pthread_mutex_unlock(&mutex);
}
END_TEST

static void *signal_until_woken(void *cond)
{
	for (;; pthread_testcancel())
		pthread_cond_broadcast(cond);
	return NULL;
}

START_TEST(queues_and_system_v_semaphores_are_skipped_and_never_is_not_now)
{
	const int id = semget(IPC_PRIVATE, 1, 0600);
	pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
	static pthread_cond_t monotonic;
	pthread_condattr_t attr;
	pthread_t other;
	char name[32];
	mqd_t queue;

	WAITS(REPLACED(semtimedop)(id, &(struct sembuf){ 0, -1, 0 }, 1, SPAN));
	semctl(id, 0, IPC_RMID);
	snprintf(name, sizeof(name), "/rehome-%d", (int)getpid());
	queue = mq_open(name, O_CREAT | O_RDWR, 0600,
			&(struct mq_attr){ .mq_maxmsg = 1, .mq_msgsize = 8 });
	mq_unlink(name);
	WAITS(REPLACED(mq_timedreceive)(queue, name, 8, NULL, UNTIL(CLOCK_REALTIME)));
	mq_send(queue, "", 1, 0);
	WAITS(REPLACED(mq_timedsend)(queue, "", 1, 0, UNTIL(CLOCK_REALTIME)));
	pthread_condattr_init(&attr);
	pthread_condattr_setclock(&attr, CLOCK_MONOTONIC);
	pthread_cond_init(&monotonic, &attr);
	pthread_mutex_lock(&mutex);
	pthread_create(&other, NULL, signal_until_woken, &monotonic);
	ck_assert_int_eq(REPLACED(pthread_cond_timedwait)(
				 &monotonic, &mutex, &(struct timespec){ .tv_sec = 1000000000 }),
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

	REPLACED(timerfd_settime)(fd, flags, &(struct itimerspec){ .it_value = *value }, NULL);
	const ssize_t n = read(fd, &count, sizeof(count));

	REPLACED(close)(fd);
	return n;
}

/* Returns the number of expirations. */
static uint64_t await_periods(int seconds)
{
	const int fd = timerfd_create(CLOCK_MONOTONIC, 0);
	uint64_t count, all = 0;

	REPLACED(timerfd_settime)
	(fd, 0, &(struct itimerspec){ { .tv_sec = 1 }, { .tv_sec = 1 } }, NULL);
	while (all < (uint64_t)seconds && read(fd, &count, sizeof(count)) > 0)
		all += count;
	REPLACED(close)(fd);
	return all;
}

static int await_alarm(bool posix)
{
	sigset_t set;
	timer_t timer;

	sigemptyset(&set);
	sigaddset(&set, SIGALRM);
	sigprocmask(SIG_BLOCK, &set, NULL);
	if (posix) {
		REPLACED(timer_create)(CLOCK_MONOTONIC, NULL, &timer);
		REPLACED(timer_settime)(timer, 0, &(struct itimerspec){ .it_value = *SPAN }, NULL);
	} else {
		REPLACED(alarm)(WAIT_S);
	}
	return REPLACED(sigwaitinfo)(&set, NULL);
}

START_TEST(timers_and_socket_timeouts_are_skipped)
{
	struct timeval timeout = { .tv_sec = WAIT_S };
	socklen_t size = sizeof(timeout);
	int pair[2];
	char byte;

	WAITS(await_timer(CLOCK_MONOTONIC, 0, SPAN));
	WAITS(await_timer(CLOCK_MONOTONIC, TFD_TIMER_ABSTIME, UNTIL(CLOCK_MONOTONIC)));
	WAITS(await_timer(CLOCK_REALTIME, TFD_TIMER_ABSTIME, UNTIL(CLOCK_REALTIME)));
	ck_assert_int_gt(await_timer(CLOCK_MONOTONIC, 0, &(struct timespec){ .tv_nsec = 1 }), 0);
	WAITS(await_alarm(false));
	WAITS(await_alarm(true));
	WAITS(await_periods(WAIT_S));
	ck_assert_int_eq(socketpair(AF_UNIX, SOCK_STREAM, 0, pair), 0);
	REPLACED(setsockopt)(pair[0], SOL_SOCKET, SO_RCVTIMEO, &timeout, size);
	WAITS(REPLACED(read)(pair[0], &byte, 1));
	getsockopt(pair[0], SOL_SOCKET, SO_RCVTIMEO, &timeout, &size);
	ck_assert_int_eq(timeout.tv_sec, WAIT_S);
}
END_TEST

static void check_rest_of_an_hour(time_t seconds)
{
	ck_assert_int_gt(seconds, HOUR_S / 2);
	ck_assert_int_le(seconds, HOUR_S);
}

START_TEST(remaining_times_are_those_of_the_cluster)
{
	const struct itimerval often = { { .tv_usec = 10000 }, { .tv_usec = 10000 } };
	struct itimerspec timer = { .it_value.tv_sec = HOUR_S };
	struct timeval timeout = { .tv_sec = HOUR_S };
	struct timespec left = { .tv_sec = HOUR_S };
	int fd = timerfd_create(CLOCK_MONOTONIC, 0);

	REPLACED(timerfd_settime)(fd, 0, &timer, NULL);
	REPLACED(timerfd_gettime)(fd, &timer);
	check_rest_of_an_hour(timer.it_value.tv_sec);
	REPLACED(alarm)(HOUR_S);
	check_rest_of_an_hour(REPLACED(alarm)(0));
	REPLACED(setitimer)(ITIMER_REAL, &often, NULL);
	REPLACED(nanosleep)(&left, &left);
	REPLACED(select)(0, NULL, NULL, NULL, &timeout);
	timer.it_value.tv_sec = REPLACED(sleep)(HOUR_S);
	REPLACED(setitimer)(ITIMER_REAL, &(struct itimerval){ 0 }, NULL);
	check_rest_of_an_hour(left.tv_sec);
	check_rest_of_an_hour(timeout.tv_sec);
	check_rest_of_an_hour(timer.it_value.tv_sec);
}
END_TEST

START_TEST(invalid_and_endless_times_keep_their_meaning)
{
	struct itimerspec timer = { .it_value.tv_sec = LONG_MAX };
	int fd = timerfd_create(CLOCK_MONOTONIC, 0);

	ck_assert_int_eq(REPLACED(nanosleep)(&(struct timespec){ .tv_nsec = SECOND }, NULL), -1);
	ck_assert_int_eq(errno, EINVAL);
	ck_assert_int_eq(REPLACED(timerfd_settime)(fd, TFD_TIMER_ABSTIME, &timer, NULL), 0);
	REPLACED(timerfd_settime)(fd, TFD_TIMER_ABSTIME, &(struct itimerspec){ 0 }, &timer);
	ck_assert_int_gt(timer.it_value.tv_sec, 1000000000);
	REPLACED(timerfd_gettime)(fd, &timer);
	ck_assert(timer.it_value.tv_sec == 0 && timer.it_value.tv_nsec == 0);
}
END_TEST

static void *work_for_a_while(void *)
{
	while (real_ns(CLOCK_THREAD_CPUTIME_ID) < SECOND / 10)
		;
	return nullptr;
}

START_TEST(nothing_is_skipped_while_another_thread_or_a_child_works)
{
	pthread_t worker;

	pthread_create(&worker, NULL, work_for_a_while, NULL);
	ck_assert_int_eq(REPLACED(pthread_timedjoin_np)(worker, NULL, UNTIL(CLOCK_REALTIME)), 0);

	const pid_t child = fork();

	if (!child)
		_exit(work_for_a_while(nullptr) != nullptr);
	ck_assert_int_eq(
		REPLACED(poll)(&(struct pollfd){ .fd = pidfd_open(child, 0), .events = POLLIN }, 1,
			       WAIT_S * 1000),
		1);
}
END_TEST

#define CASE(t) SUITE_CASE_WITH(t, set_up, NULL)

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		CASE(all_clocks_gain_the_same_except_processor_time),
		CASE(sleeps_and_polls_are_skipped),
		CASE(waits_for_other_threads_are_skipped),
		CASE(queues_and_system_v_semaphores_are_skipped_and_never_is_not_now),
		CASE(timers_and_socket_timeouts_are_skipped),
		CASE(remaining_times_are_those_of_the_cluster),
		CASE(nothing_is_skipped_while_another_thread_or_a_child_works),
		CASE(invalid_and_endless_times_keep_their_meaning),
	};

	return suite_main(argc, argv, "proc/test_clock_library", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
