/* Makes the process a follower, and replaces its clocks. */
#include "sim/clock/library/follower.h"

#include <dlfcn.h>
#include <fcntl.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/stat.h>

/* NOLINTBEGIN(readability-inconsistent-declaration-parameter-name): those of the C library */

/* Without this, a program that was built with AddressSanitizer rejects any preloaded library. */
/* NOLINTBEGIN(clang-diagnostic-reserved-identifier) */
const char *__asan_default_options(void);
const char *__asan_default_options(void)
{
	return "verify_asan_link_order=0";
}
/* NOLINTEND(clang-diagnostic-reserved-identifier) */

struct libc libc;
static bool loading, loaded;
static const struct follower_clock *_Atomic followed; /* null unless the process follows */

/* ---- entries ------------------------------------------------------------------------- */

bool follower_claim(_Atomic pid_t *owner, enum follower_attempt attempt)
{
	pid_t before = *owner;

	if (before && attempt == FOLLOWER_IF_FREE)
		return false;
	if (before > 0 && (kill(before, 0) == 0 || errno != ESRCH))
		return false;
	return atomic_compare_exchange_strong(owner, &before, getpid());
}

void follower_raise_count(_Atomic int *count, int least)
{
	int seen = *count;

	while (seen < least && !atomic_compare_exchange_weak(count, &seen, least))
		;
}

struct clock_wait *follower_new_wait(void)
{
	struct clock_page *page = followed->page;

	for (enum follower_attempt attempt = 0; attempt < FOLLOWER_ATTEMPTS; attempt++) {
		for (int i = 0; i < CLOCK_WAITS_MAX; i++) {
			struct clock_wait *wait = &page->waits[i];

			if (!follower_claim(&wait->pid, attempt))
				continue;
			wait->at_ns = CLOCK_NEVER;
			wait->tid = gettid();
			wait->slack_ns = 0;
			follower_raise_count(&page->waits_n, i + 1);
			return wait;
		}
	}
	page->incomplete = true;
	return nullptr;
}

bool follower_shares_clock(pid_t pid)
{
	const struct clock_page *page = followed->page;

	for (int i = 0; pid > 0 && i < page->waits_n; i++)
		if (page->waits[i].pid == pid)
			return true;
	return pid == page->harness;
}

/* The entries of this process before its exec. */
static void free_inherited_entries(struct clock_page *page)
{
	const pid_t self = getpid();

	for (int i = 0; i < page->waits_n; i++)
		if (page->waits[i].pid == self)
			clock_wait_free(&page->waits[i]);
	for (int i = 0; i < page->sockets_n; i++)
		if (page->sockets[i].pid == self)
			clock_socket_abandon(&page->sockets[i]);
}

/* ---- joining ------------------------------------------------------------------------- */

static void on_signal(int)
{
	const int error = errno;

	wait_on_signal();
	timer_on_signal();
	errno = error;
}

static void after_fork(void)
{
	const int error = errno;

	wait_after_fork();
	timer_after_fork();
	socket_after_fork();
	follower_new_wait(); /* so that the harness finds a daemon */
	errno = error;
}

struct clock_page *follower_map_page(const char *path)
{
	const int fd = open(path, O_RDWR | O_CLOEXEC);
	struct clock_page *mapped = MAP_FAILED;
	struct stat file, pids;

	if (fd < 0)
		return nullptr;
	if (fstat(fd, &file) == 0 && file.st_size == sizeof(*mapped))
		mapped = mmap(nullptr, sizeof(*mapped), PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
	libc.close(fd);
	errno = EINVAL;
	if (mapped == MAP_FAILED)
		return nullptr;
	/* In another namespace, our process ids would mean nothing to the harness. */
	if (stat("/proc/self/ns/pid", &pids) == 0 && pids.st_ino == mapped->pid_namespace)
		return mapped;
	munmap(mapped, sizeof(*mapped));
	return nullptr;
}

static void install_handlers(void)
{
	struct sigaction action = { .sa_handler = on_signal, .sa_flags = SA_RESTART | SA_ONSTACK };
	sigset_t own;

	sigfillset(&action.sa_mask);
	sigaction(CLOCK_SIGNAL, &action, nullptr);
	sigemptyset(&own);
	sigaddset(&own, CLOCK_SIGNAL);
	libc.pthread_sigmask(SIG_UNBLOCK, &own, nullptr);
	wait_join();
	pthread_atfork(nullptr, nullptr, after_fork);
}

void follower_switch(const struct follower_clock *clock)
{
	if (!followed)
		install_handlers();
	followed = clock;
	free_inherited_entries(clock->page);
	follower_new_wait();
}

static void join(const char *path)
{
	static struct follower_clock clock;

	clock.page = follower_map_page(path);
	if (clock.page)
		follower_switch(&clock);
}

/* Wine's processes share their timers with a server that serves other clusters too. */
static bool is_wine(void)
{
	return !strncmp(program_invocation_short_name, "wine", strlen("wine"));
}

/* A sanitizer initializes itself before the C library has done so, and there is no environment yet. */
static bool is_before_startup(void)
{
	return !loaded && !environ;
}

[[gnu::constructor]] void follower_load(void)
{
	if (loaded)
		return;

	const int error = errno;

	loading = true;
#define RESOLVE(name) libc.name = (typeof(name) *)dlsym(RTLD_NEXT, #name);
	REPLACED(RESOLVE)
#undef RESOLVE
	loading = false;
	loaded = !is_before_startup();

	const char *path = getenv(CLOCK_VARIABLE);

	if (path && !is_wine())
		join(path);
	errno = error;
}

struct clock_page *follower_page(void)
{
	follower_load();

	const struct follower_clock *clock = followed;

	return clock ? clock->page : nullptr;
}

/* ---- the signal mask ----------------------------------------------------------------- */

const sigset_t *follower_without_signal(const sigset_t *set, sigset_t *copy)
{
	if (!set || !follower_page())
		return set;
	*copy = *set;
	sigdelset(copy, CLOCK_SIGNAL);
	return copy;
}

int pthread_sigmask(int how, const sigset_t *set, sigset_t *old)
{
	sigset_t copy;

	return LIBC(pthread_sigmask)(how, follower_without_signal(set, &copy), old);
}

int sigprocmask(int how, const sigset_t *set, sigset_t *old)
{
	const int error = pthread_sigmask(how, set, old);

	if (error)
		errno = error;
	return error ? -1 : 0;
}

/* ---- the threads of test runners ----------------------------------------------------- */

/* Which skips a thread's clocks show. */
enum sight {
	SIGHT_UNKNOWN,
	SEES_ALL,
	SEES_EARLIER_CLUSTERS, /* it gets its deadlines from a test's thread */
	SEES_NONE,
};

static thread_local enum sight sight __attribute__((tls_model("initial-exec")));

static enum sight sight_by_name(void)
{
	char name[16] = "";

	prctl(PR_GET_NAME, name);
	if (!strcmp(name, "junit-jupiter-t")) /* enforces @Timeout */
		return SEES_EARLIER_CLUSTERS;
	if (!strcmp(name, "surefire-forked")) /* ends the JVM if Maven is silent */
		return SEES_NONE;
	return SEES_ALL;
}

/* It looks again, because a new thread reads the time before it has its name. */
bool follower_is_test_runner(void)
{
	sight = sight_by_name();
	return sight != SEES_ALL;
}

/* How far this thread sees that clock ahead of the cluster's. The time of day is never ahead. */
static int64_t lead_ns(const struct follower_clock *c, clockid_t clock, int64_t offset_ns)
{
	const bool is_time_of_day = clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE ||
				    clock == CLOCK_REALTIME_ALARM || clock == CLOCK_TAI;
	const int64_t base_ns = is_time_of_day ? 0 : c->base_ns;

	if (sight == SIGHT_UNKNOWN)
		sight = sight_by_name();
	if (sight == SEES_ALL)
		return base_ns;
	return sight == SEES_NONE ? -offset_ns : base_ns - offset_ns;
}

/* ---- clocks -------------------------------------------------------------------------- */

int64_t follower_offset_ns(void)
{
	const struct clock_page *page = follower_page();

	return page ? page->offset_ns : 0;
}

int64_t follower_real_ns(clockid_t clock)
{
	struct timespec t = {};

	LIBC(clock_gettime)(clock, &t);
	return ns_of(&t);
}

int64_t follower_now_ns(void)
{
	return follower_real_ns(CLOCK_MONOTONIC) + follower_offset_ns();
}

int64_t follower_time_of(clockid_t clock, const struct timespec *t)
{
	const struct follower_clock *c = followed;
	const int64_t ns = ns_of(t) - (c ? lead_ns(c, clock, c->page->offset_ns) : 0);

	if (clock == CLOCK_MONOTONIC)
		return ns;

	const int64_t from_now_ns = ns - follower_real_ns(clock);

	/* In this order of readings, the result is never early. */
	return from_now_ns + follower_real_ns(CLOCK_MONOTONIC);
}

int clock_gettime(clockid_t clock, struct timespec *t)
{
	/* AddressSanitizer's allocator asks from within dlsym, which cannot be entered again. */
	if (loading || is_before_startup()) {
		*t = (struct timespec){};
		return 0;
	}

	const int result = LIBC(clock_gettime)(clock, t);
	const struct follower_clock *c = followed;

	if (result < 0 || !c || !is_cluster_clock(clock))
		return result;

	const int64_t offset_ns = c->page->offset_ns;

	*t = timespec_of(ns_of(t) + offset_ns + lead_ns(c, clock, offset_ns));
	return 0;
}

int timespec_get(struct timespec *t, int base)
{
	return base == TIME_UTC && clock_gettime(CLOCK_REALTIME, t) == 0 ? base : 0;
}

int gettimeofday(struct timeval *t, void *zone)
{
	struct timeval *volatile given = t; /* it is declared nonnull, but null works */
	const int result = LIBC(gettimeofday)(t, zone);
	struct timespec now;

	if (result == 0 && given && clock_gettime(CLOCK_REALTIME, &now) == 0)
		*t = (struct timeval){ now.tv_sec, now.tv_nsec / 1000 };
	return result;
}

time_t time(time_t *t)
{
	struct timespec now = {};

	clock_gettime(CLOCK_REALTIME, &now);
	if (t)
		*t = now.tv_sec;
	return now.tv_sec;
}

/* NOLINTEND(readability-inconsistent-declaration-parameter-name) */
