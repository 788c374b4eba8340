#include "sim/clock/clock.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/param.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "common/base/checked.h"
#include "sim/clock/family.h"
#include "sim/clock/outsider.h"
#include "sim/clock/page.h"

#define PAGE_FILE "clock"
#define INSTALLED "../lib/rehome/"

/* The harness's conditions can depend on the time, and are checked at least this often. */
static constexpr int64_t SKIP_MAX_NS = CLOCK_SECOND;

/* The rest is real time. The harness pauses for longer and longer while programs work. */
static constexpr int64_t PAUSE_MIN_NS = 20'000;
static constexpr int64_t PAUSE_MAX_NS = 2 * CLOCK_MS;
static constexpr int64_t OBSTACLE_LOOK_NS = 50 * CLOCK_MS;
/* Shorter obstacles are not reported. */
static constexpr int64_t CLIENT_REPORT_NS = CLOCK_SECOND / 2;
static constexpr int64_t SERVER_REPORT_NS = 8 * CLOCK_SECOND;
/* If less is skipped in a period than its own length, that is reported too. */
static constexpr int64_t PERIOD_NS = 15 * CLOCK_SECOND;
/* With a limited rate, only this much real time can be saved up for one skip. */
static constexpr int64_t SAVED_MAX_NS = 20 * CLOCK_MS;

struct sim_clock {
	struct clock_page *page; /* null if it keeps real time */
	char page_path[PATH_MAX];
	char library[PATH_MAX]; /* as an element of LD_PRELOAD */
	int library_fd;
	int rate;
	struct clock_family *family;
	struct clock_connections connections;
	int64_t pause_ns;
	int64_t spent_real_ns; /* the real time up to here has been used for skips */
	struct {
		char why[200];
		int64_t since_real_ns; /* 0 = there is none */
		int64_t looked_real_ns;
		int64_t report_after_ns;
	} obstacle;
	struct {
		int64_t began_real_ns, looked_real_ns;
		int64_t skipped_before_ns;
		int64_t held_ns;
		char why_slow[200]; /* about the period before; "" = it was not slow */
	} period;
};

int64_t sim_clock_real_ns(void)
{
	struct timespec t;

	clock_gettime(CLOCK_MONOTONIC, &t);
	return t.tv_sec * CLOCK_SECOND + t.tv_nsec;
}

int64_t sim_clock_skipped_ns(const struct sim_clock *c)
{
	return c && c->page ? c->page->offset_ns : 0;
}

int64_t sim_clock_now_ns(const struct sim_clock *c)
{
	return sim_clock_real_ns() + sim_clock_skipped_ns(c);
}

int64_t sim_clock_skipped_in(const char *dir)
{
	char path[PATH_MAX];
	int64_t offset_ns = 0;

	snprintf(path, sizeof(path), "%s/" PAGE_FILE, dir);

	const int fd = open(path, O_RDONLY | O_CLOEXEC);

	if (fd < 0)
		return 0;
	if (pread(fd, &offset_ns, sizeof(offset_ns), offsetof(struct clock_page, offset_ns)) < 0)
		offset_ns = 0;
	close(fd);
	return offset_ns;
}

/* ---- sharing ------------------------------------------------------------------------- */

static bool find_library(struct sim_clock *c, const char *programs)
{
	char beside[PATH_MAX + 64], installed[PATH_MAX + 64];

	snprintf(beside, sizeof(beside), "%s/" CLOCK_LIBRARY, programs);
	snprintf(installed, sizeof(installed), "%s/" INSTALLED CLOCK_LIBRARY, programs);
	if (!realpath(beside, c->library) && !realpath(installed, c->library))
		return false;
	/* LD_PRELOAD has no way to quote these characters. */
	if (strpbrk(c->library, " :$")) {
		c->library_fd = open(c->library, O_RDONLY | O_CLOEXEC);
		snprintf(c->library, sizeof(c->library), "/proc/%d/fd/%d", (int)getpid(),
			 c->library_fd);
	}
	return true;
}

/* Returns null with errno. The space is reserved, so that a full disk cannot kill a follower. */
static struct clock_page *create_page(const char *dir, char real_path[PATH_MAX])
{
	struct clock_page *page = MAP_FAILED;
	char path[PATH_MAX];

	snprintf(path, sizeof(path), "%s/" PAGE_FILE, dir);

	const int fd = open(path, O_RDWR | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);

	if (fd < 0)
		return nullptr;
	errno = posix_fallocate(fd, 0, sizeof(*page));
	if (!errno && realpath(path, real_path))
		page = mmap(nullptr, sizeof(*page), PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);

	const int error = errno;

	close(fd);
	errno = error;
	return page == MAP_FAILED ? nullptr : page;
}

/* Returns the reason if it is not possible. */
static const char *share(struct sim_clock *c, const struct sim_clock_options *o)
{
	struct stat pids;

	if (sizeof(long) < sizeof(int64_t))
		return "this is not a 64-bit system";
	if (getenv(CLOCK_VARIABLE))
		return "rehome was started on the clock of another cluster";
	if (!find_library(c, o->programs))
		return CLOCK_LIBRARY " is neither next to rehome nor in " INSTALLED;
	if (stat("/proc/self/ns/pid", &pids) < 0 || access("/proc/thread-self/children", R_OK) < 0)
		return "/proc does not list the children of a process";
	c->page = create_page(o->dir, c->page_path);
	if (!c->page)
		return "its file cannot be created in the run directory";
	c->page->harness = getpid();
	c->page->pid_namespace = pids.st_ino;
	c->page->servers_first = o->servers_first;
	c->page->servers_last = o->servers_last;
	c->family = clock_family_new(&c->page->test);
	return nullptr;
}

struct sim_clock *sim_clock_new(const struct sim_clock_options *o)
{
	struct sim_clock *c = checked_calloc(1, sizeof(*c));

	c->library_fd = -1;
	c->rate = o->rate;
	c->pause_ns = PAUSE_MIN_NS;

	const char *why = o->rate == SIM_CLOCK_REAL ? nullptr : share(c, o);

	if (why) {
		snprintf(c->obstacle.why, sizeof(c->obstacle.why), "%s", why);
		c->obstacle.since_real_ns = sim_clock_real_ns();
	}
	return c;
}

void sim_clock_destroy(struct sim_clock **clock)
{
	struct sim_clock *c = *clock;

	if (!c)
		return;
	if (c->page)
		munmap(c->page, sizeof(*c->page));
	if (c->library_fd >= 0)
		close(c->library_fd);
	clock_family_destroy(&c->family);
	clock_connections_clear(&c->connections);
	free(c);
	*clock = nullptr;
}

static const char *value_in(const char *variable, const char *name)
{
	const size_t n = strlen(name);

	return !strncmp(variable, name, n) && variable[n] == '=' ? variable + n + 1 : nullptr;
}

char **sim_clock_environment(const struct sim_clock *c, char *const *environment)
{
	const char *page = c->page ? c->page_path : getenv(CLOCK_VARIABLE), *others = "";
	size_t n = 0, kept = 0;

	for (; environment[n]; n++)
		if (value_in(environment[n], "LD_PRELOAD"))
			others = value_in(environment[n], "LD_PRELOAD");

	const size_t text_size = strlen(others) + (page ? strlen(page) : 0) + PATH_MAX + 64;
	char **list = checked_calloc(1, (n + 3) * sizeof(*list) + text_size);
	char *text = (char *)(list + n + 3);

	for (size_t i = 0; i < n; i++) {
		const bool replaced = value_in(environment[i], CLOCK_VARIABLE) ||
				      (c->page && value_in(environment[i], "LD_PRELOAD"));

		if (!replaced)
			list[kept++] = environment[i];
	}
	if (page) {
		list[kept++] = text;
		text += sprintf(text, CLOCK_VARIABLE "=%s", page) + 1;
	}
	/* The user's libraries come first, as the runtime of a sanitizer demands. */
	if (c->page) {
		list[kept] = text;
		sprintf(text, "LD_PRELOAD=%s%s%s", others, *others ? ":" : "", c->library);
	}
	return list;
}

void sim_clock_watch(struct sim_clock *c, pid_t pid)
{
	if (c->page)
		clock_family_add(c->family, pid);
}

enum sim_clock_test sim_clock_test(const struct sim_clock *c)
{
	const int number = c->page ? c->page->test.wait : 0;

	if (number <= 0 || number > CLOCK_WAITS_MAX)
		return SIM_CLOCK_NO_TEST;
	return c->page->waits[number - 1].at_ns == CLOCK_NEVER ? SIM_CLOCK_TEST_IS_BUSY
							       : SIM_CLOCK_TEST_WAITS;
}

/* ---- deadlines ----------------------------------------------------------------------- */

static void remove_entries_of(struct clock_page *page, pid_t pid)
{
	for (int i = 0; i < page->waits_n; i++)
		if (page->waits[i].pid == pid)
			clock_wait_free(&page->waits[i]);
	for (int i = 0; i < page->sockets_n; i++)
		if (page->sockets[i].pid == pid)
			clock_socket_abandon(&page->sockets[i]);
}

/* The earliest time at which a follower must be woken. A frozen one would not meet its deadlines. */
static int64_t next_deadline(struct sim_clock *c)
{
	int64_t first_ns = CLOCK_NEVER;

	for (int i = 0; i < c->page->waits_n; i++) {
		const struct clock_wait *w = &c->page->waits[i];
		const pid_t pid = w->pid;
		const int64_t at_ns = w->at_ns;

		if (!pid)
			continue;

		const enum clock_member member = clock_family_add(c->family, pid);

		if (member == CLOCK_MEMBER_GONE)
			remove_entries_of(c->page, pid);
		else if (member == CLOCK_MEMBER_RUNS && at_ns != CLOCK_NEVER)
			first_ns = MIN(first_ns, at_ns + w->slack_ns);
	}
	return first_ns;
}

static void send_signal(struct sim_clock *c, struct clock_wait *w)
{
	const pid_t pid = w->pid;

	w->signaled_offset = c->page->offset_ns;
	/* The thread that has set a timer may have exited. */
	if (pid > 0 && tgkill(pid, w->tid, CLOCK_SIGNAL) < 0)
		kill(pid, CLOCK_SIGNAL);
}

/* Has the kernel's timeouts up to that time set again, if a skip has made them too long. */
static bool correct_timeouts(struct sim_clock *c, int64_t up_to_ns)
{
	const int64_t offset_ns = c->page->offset_ns;
	bool any = false;

	for (struct clock_wait *w = c->page->waits; w < c->page->waits + c->page->waits_n; w++) {
		if (!w->pid || w->at_ns == CLOCK_NEVER || w->at_ns > up_to_ns)
			continue;
		if (w->armed_offset == offset_ns || w->signaled_offset == offset_ns)
			continue;
		if (up_to_ns != CLOCK_NEVER &&
		    clock_family_add(c->family, w->pid) != CLOCK_MEMBER_RUNS)
			continue;
		send_signal(c, w);
		any = true;
	}
	return any;
}

/* A deadline has passed although all sleep: a timer has fired, or a signal came just too early. */
static void wake_overdue(struct sim_clock *c, int64_t now_ns)
{
	for (struct clock_wait *w = c->page->waits; w < c->page->waits + c->page->waits_n; w++)
		if (w->pid && w->at_ns <= now_ns &&
		    clock_family_add(c->family, w->pid) == CLOCK_MEMBER_RUNS)
			send_signal(c, w);
}

/* ---- obstacles ----------------------------------------------------------------------- */

/* Call it when all sleep: a process that is still loading does not follow yet. */
static bool finds_obstacle(struct sim_clock *c, int64_t real_ns)
{
	char *why = c->obstacle.why;
	const size_t size = sizeof(c->obstacle.why);
	enum clock_peer_kind kind = CLOCK_PEER_CLIENT;

	if (c->page->incomplete)
		snprintf(why, size, "a program has too many threads, timers or sockets");
	else if (!clock_family_has_outsider(c->family, c->page_path, why, size))
		kind = clock_outside_peer(&c->connections, c->page, real_ns, why, size);
	if (kind == CLOCK_PEER_FOLLOWS) {
		c->obstacle.since_real_ns = 0;
		return false;
	}
	if (!c->obstacle.since_real_ns)
		c->obstacle.since_real_ns = real_ns;
	c->obstacle.looked_real_ns = real_ns;
	c->obstacle.report_after_ns =
		kind == CLOCK_PEER_CLIENT ? CLIENT_REPORT_NS : SERVER_REPORT_NS;
	return true;
}

/* The longer an obstacle has lasted, the less often it is looked at. */
static int64_t until_next_look_ns(const struct sim_clock *c, int64_t real_ns)
{
	const int64_t lasted_ns = c->obstacle.looked_real_ns - c->obstacle.since_real_ns;

	if (!c->obstacle.since_real_ns)
		return 0;
	return c->obstacle.looked_real_ns + MIN(lasted_ns + PAUSE_MAX_NS, OBSTACLE_LOOK_NS) -
	       real_ns;
}

static void explain_period(struct sim_clock *c, int64_t length_ns)
{
	const pid_t busiest = clock_family_busiest(c->family, length_ns / 8);
	char *why = c->period.why_slow;
	const size_t size = sizeof(c->period.why_slow);

	*why = '\0';
	if (c->page->offset_ns - c->period.skipped_before_ns >= length_ns)
		return;
	if (c->period.held_ns > length_ns / 2)
		snprintf(why, size, "%s", c->obstacle.why);
	else if (busiest)
		clock_describe(busiest, "hardly ever sleeps", why, size);
}

/* Many short obstacles, or a busy program, slow a run down as much as one long obstacle. */
static void watch_period(struct sim_clock *c, int64_t real_ns)
{
	const int64_t step_ns = real_ns - c->period.looked_real_ns;
	const int64_t length_ns = real_ns - c->period.began_real_ns;

	c->period.looked_real_ns = real_ns;
	if (step_ns > CLOCK_SECOND) { /* nobody has wanted a skip meanwhile */
		*c->period.why_slow = '\0';
		clock_family_busiest(c->family, 0);
	} else if (length_ns >= PERIOD_NS) {
		explain_period(c, length_ns);
	} else {
		c->period.held_ns += c->obstacle.since_real_ns ? step_ns : 0;
		return;
	}
	c->period.began_real_ns = real_ns;
	c->period.skipped_before_ns = c->page->offset_ns;
	c->period.held_ns = 0;
}

const char *sim_clock_obstacle(const struct sim_clock *c)
{
	const int64_t lasted_ns = c->obstacle.looked_real_ns - c->obstacle.since_real_ns;

	if (c->obstacle.since_real_ns && (!c->page || lasted_ns >= c->obstacle.report_after_ns))
		return c->obstacle.why;
	return *c->period.why_slow ? c->period.why_slow : nullptr;
}

const char *sim_clock_notice(const char *obstacle, const char *takes, int64_t ns,
			     char text[static SIM_CLOCK_NOTICE_SIZE])
{
	const int64_t seconds = (ns + CLOCK_SECOND / 2) / CLOCK_SECOND;
	const bool in_minutes = seconds > 120;

	snprintf(text, SIM_CLOCK_NOTICE_SIZE,
		 "the clock cannot skip idle time, because %.250s. %s %lld %s.", obstacle, takes,
		 (long long)(in_minutes ? (seconds + 59) / 60 : seconds), in_minutes ? "min" : "s");
	return text;
}

/* ---- skipping ------------------------------------------------------------------------ */

/* Returns the part of a skip that the rate allows now. */
static int64_t limit_to_rate(struct sim_clock *c, int64_t wanted_ns, int64_t real_ns)
{
	if (c->rate == SIM_CLOCK_UNLIMITED)
		return wanted_ns;
	c->spent_real_ns = MAX(c->spent_real_ns, real_ns - SAVED_MAX_NS);

	const int64_t allowed_ns = MIN(wanted_ns, (real_ns - c->spent_real_ns) * (c->rate - 1));

	c->spent_real_ns += allowed_ns / (c->rate - 1);
	return allowed_ns;
}

static int64_t longer_pause_ns(struct sim_clock *c)
{
	c->pause_ns = MIN(c->pause_ns * 3 / 2, PAUSE_MAX_NS);
	return c->pause_ns;
}

/* Returns the real time to pause before the next attempt. */
static int64_t try_to_skip(struct sim_clock *c, struct pollfd *fds, nfds_t n, int64_t until_ns)
{
	/* This comes first, so that a thread that the kernel wakes meanwhile counts as overdue. */
	const int64_t earlier_ns = next_deadline(c);
	const enum clock_activity activity = clock_family_activity(c->family);

	if (activity != CLOCK_ASLEEP) {
		correct_timeouts(c, sim_clock_now_ns(c));
		return activity == CLOCK_WORKING ? longer_pause_ns(c) : 0;
	}
	if (poll(fds, n, 0) != 0 || next_deadline(c) != earlier_ns)
		return 0;
	if (sim_clock_real_ns() < c->page->firing_real_ns)
		return PAUSE_MAX_NS;
	if (finds_obstacle(c, sim_clock_real_ns()))
		return 0;

	const int64_t now_ns = sim_clock_now_ns(c);

	if (earlier_ns <= now_ns) {
		wake_overdue(c, now_ns);
		return longer_pause_ns(c);
	}

	const int64_t wanted_ns = MIN(MIN(earlier_ns, until_ns) - now_ns, SKIP_MAX_NS);
	const int64_t skipped_ns = limit_to_rate(c, MAX(wanted_ns, 0), sim_clock_real_ns());

	c->page->offset_ns += skipped_ns;
	c->pause_ns = PAUSE_MIN_NS;
	if (correct_timeouts(c, sim_clock_now_ns(c)))
		return PAUSE_MIN_NS;
	return skipped_ns < wanted_ns ? PAUSE_MAX_NS : 0;
}

int sim_clock_poll(struct sim_clock *c, struct pollfd *fds, nfds_t n,
		   const struct sim_clock_wait *wait)
{
	const bool skips = c->page && wait->skips && wait->until_ns > sim_clock_now_ns(c);
	const int64_t held_ns = skips ? until_next_look_ns(c, sim_clock_real_ns()) : 0;
	int64_t pause_ns = wait->real_max_ns;

	if (skips)
		watch_period(c, sim_clock_real_ns());
	if (skips && held_ns <= 0)
		pause_ns = MIN(pause_ns, try_to_skip(c, fds, n, wait->until_ns));
	else if (skips)
		pause_ns = MIN(pause_ns, held_ns);
	pause_ns = MAX(MIN(pause_ns, MAX(wait->until_ns, 0) - sim_clock_now_ns(c)), 0);
	/* At real speed, the kernel alone wakes the followers. */
	if (c->page && (!skips || held_ns > 0))
		correct_timeouts(c, pause_ns ? CLOCK_NEVER : sim_clock_now_ns(c));

	const struct timespec pause = { pause_ns / CLOCK_SECOND, pause_ns % CLOCK_SECOND };
	const int ready = ppoll(fds, n, &pause, nullptr);
	const int error = errno;

	if (skips)
		clock_family_mark(c->family);
	errno = error;
	return ready;
}
