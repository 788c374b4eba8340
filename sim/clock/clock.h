/*
 * clock.h - the clock of a cluster of real processes, which skips idle time.
 *
 * It runs at real speed while anything works. When all followers (page.h) and their descendants
 * sleep, sim_clock_poll moves it to the next deadline. The harness is no follower: it reads cluster
 * time here, and its own timeouts are in real time. See docs/reference/clock.md.
 */
#ifndef SIM_CLOCK_CLOCK_H
#define SIM_CLOCK_CLOCK_H

#include <poll.h>
#include <stdint.h>
#include <sys/types.h>

enum {
	SIM_CLOCK_UNLIMITED = 0,
	SIM_CLOCK_REAL = 1, /* never skips, and no program loads the library */
	SIM_CLOCK_RATE_MAX = 1'000'000,
};

struct sim_clock_options {
	const char *dir;		      /* the run directory */
	const char *programs;		      /* the library is there, or in ../lib/rehome */
	uint32_t servers_first, servers_last; /* the IPv4 addresses of the cluster's nodes */
	int rate; /* idle time passes at most this many times as fast as real time */
};

struct sim_clock;

/* A clock that cannot be shared keeps real time, and sim_clock_obstacle has the reason. */
struct sim_clock *sim_clock_new(const struct sim_clock_options *options);
void sim_clock_destroy(struct sim_clock **clock);

/* CLOCK_MONOTONIC in nanoseconds, without and with what was skipped. */
int64_t sim_clock_real_ns(void);
int64_t sim_clock_now_ns(const struct sim_clock *clock);
int64_t sim_clock_skipped_ns(const struct sim_clock *clock);
/* The same for the cluster in that run directory, as another process sees it. 0 if there is none. */
int64_t sim_clock_skipped_in(const char *dir);

/* A copy of the environment in which a program follows the clock. Release it with one free(). */
char **sim_clock_environment(const struct sim_clock *clock, char *const *environment);
/* Nothing is skipped while this process or a descendant works, or does not follow. */
void sim_clock_watch(struct sim_clock *clock, pid_t pid);

/* The thread of a test that has joined the clock (library/join.c). Idle time should be skipped only
 * while it waits with a timeout, and not while it waits for a person, as in a debugger. */
enum sim_clock_test { SIM_CLOCK_NO_TEST, SIM_CLOCK_TEST_IS_BUSY, SIM_CLOCK_TEST_WAITS };
enum sim_clock_test sim_clock_test(const struct sim_clock *clock);

struct sim_clock_wait {
	int64_t until_ns;    /* in cluster time */
	int64_t real_max_ns; /* the longest time to block */
	bool skips;
};
/*
 * Like poll(), but it can return 0 early, and skips at most once. It skips only if no program has
 * run since the last call returned, so the caller must read the event logs between two calls.
 */
int sim_clock_poll(struct sim_clock *clock, struct pollfd *fds, nfds_t n,
		   const struct sim_clock_wait *wait);

/* What has been keeping the clock from skipping for a while, as a clause; or null. */
const char *sim_clock_obstacle(const struct sim_clock *clock);

/* Writes two sentences for the user: the obstacle, and `takes` followed by the time. Returns text.
 * A shorter wait than SIM_CLOCK_NOTICE_NS needs no notice. */
constexpr size_t SIM_CLOCK_NOTICE_SIZE = 400;
constexpr int64_t SIM_CLOCK_NOTICE_NS = 10'000'000'000;
const char *sim_clock_notice(const char *obstacle, const char *takes, int64_t ns,
			     char text[static SIM_CLOCK_NOTICE_SIZE]);

#endif
