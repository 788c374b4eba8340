/* Replaces the kernel's timers: timerfd, POSIX timers and the alarm. The kernel still fires them. */
#include "sim/clock/library/follower.h"

#include <sched.h>
#include <stdatomic.h>
#include <sys/param.h>

/* NOLINTBEGIN(readability-inconsistent-declaration-parameter-name): those of the C library */

static constexpr int TIMERS_MAX = 256;
static constexpr int64_t SIGNAL_DELAY_NS = 2 * CLOCK_MS;

enum timer_kind { UNUSED, DESCRIPTOR, POSIX_TIMER, ALARM };

static struct timer {
	enum timer_kind kind;
	intptr_t id;
	struct clock_wait *entry;
	int64_t interval_ns;
	int64_t fires_real_ns; /* as the kernel has it */
} timers[TIMERS_MAX];
static _Atomic int timers_n;
static atomic_flag locked = ATOMIC_FLAG_INIT;

/* The signal's handler takes the lock too, so its holder must block all signals. */
static void lock(sigset_t *mask_before)
{
	sigset_t all;

	sigfillset(&all);
	libc.pthread_sigmask(SIG_SETMASK, &all, mask_before);
	while (atomic_flag_test_and_set(&locked))
		sched_yield();
}

static void unlock(const sigset_t *mask_before)
{
	atomic_flag_clear(&locked);
	libc.pthread_sigmask(SIG_SETMASK, mask_before, nullptr);
}

static struct timer *find(enum timer_kind kind, intptr_t id)
{
	for (int i = 0; i < timers_n; i++)
		if (timers[i].kind == kind && timers[i].id == id)
			return &timers[i];
	return nullptr;
}

static struct timer *add(enum timer_kind kind, intptr_t id)
{
	struct timer *t = find(UNUSED, 0);

	if (!t && timers_n == TIMERS_MAX) {
		follower_page()->incomplete = true;
		return nullptr;
	}

	struct clock_wait *entry = follower_new_wait();

	if (!entry)
		return nullptr;
	if (!t)
		t = &timers[timers_n++];
	*t = (struct timer){ .kind = kind, .id = id, .entry = entry };
	return t;
}

static void forget(enum timer_kind kind, intptr_t id)
{
	sigset_t mask;

	if (!find(kind, id))
		return;
	lock(&mask);

	struct timer *t = find(kind, id);

	/* The child of a vfork shares this table. */
	if (t && t->entry->pid == getpid()) {
		clock_wait_free(t->entry);
		*t = (struct timer){};
	}
	unlock(&mask);
}

void timer_closed(int fd)
{
	forget(DESCRIPTOR, fd);
}

void timer_forget_all(void)
{
	sigset_t mask;

	lock(&mask);
	timers_n = 0;
	unlock(&mask);
}

void timer_after_fork(void)
{
	timers_n = 0;
	atomic_flag_clear(&locked);
}

/* ---- the kernel's timer -------------------------------------------------------------- */

static struct timeval timeval_of(struct timespec t)
{
	const struct timespec rounded = timespec_of(ns_of(&t) + 999);

	return (struct timeval){ rounded.tv_sec, rounded.tv_nsec / 1000 };
}

static struct itimerval itimerval_of(const struct itimerspec *t)
{
	return (struct itimerval){ timeval_of(t->it_interval), timeval_of(t->it_value) };
}

static struct itimerspec itimerspec_of(const struct itimerval *t)
{
	return (struct itimerspec){ { t->it_interval.tv_sec, t->it_interval.tv_usec * 1000 },
				    { t->it_value.tv_sec, t->it_value.tv_usec * 1000 } };
}

static int set_in_kernel(enum timer_kind kind, intptr_t id, const struct itimerspec *relative)
{
	if (kind == DESCRIPTOR)
		return libc.timerfd_settime((int)id, 0, relative, nullptr);
	if (kind == POSIX_TIMER)
		return libc.timer_settime((timer_t)id, 0, relative, nullptr);

	const struct itimerval alarm = itimerval_of(relative);

	return libc.setitimer(ITIMER_REAL, &alarm, nullptr);
}

/* A value of 0 would disarm the timer, or mean that it is disarmed. */
static struct itimerspec setting_of(const struct timer *t, int64_t left_ns)
{
	return (struct itimerspec){ timespec_of(t->interval_ns),
				    timespec_of(left_ns > 0 ? left_ns : 1) };
}

/* The deadline stays published after it has passed, until the kernel has fired the timer. */
static int arm(struct timer *t, int64_t at_ns, int64_t least_ns)
{
	const int64_t offset_ns = follower_offset_ns();
	const int64_t real_ns = follower_real_ns(CLOCK_MONOTONIC);
	struct itimerspec setting = {};

	if (at_ns != CLOCK_NEVER)
		setting = setting_of(t, MAX(at_ns - offset_ns - real_ns, least_ns));
	if (set_in_kernel(t->kind, t->id, &setting) < 0)
		return -1;
	t->fires_real_ns = follower_real_ns(CLOCK_MONOTONIC) + ns_of(&setting.it_value);
	t->entry->armed_offset = offset_ns;
	t->entry->at_ns = at_ns;
	return 0;
}

static void count_expirations(struct timer *t)
{
	const int64_t late_ns = follower_real_ns(CLOCK_MONOTONIC) - t->fires_real_ns;

	if (t->entry->at_ns == CLOCK_NEVER || late_ns < 0)
		return;
	if (!t->interval_ns) {
		t->entry->at_ns = CLOCK_NEVER;
		return;
	}

	const int64_t passed_ns = (late_ns / t->interval_ns + 1) * t->interval_ns;

	t->fires_real_ns += passed_ns;
	t->entry->at_ns += passed_ns;
	/* Periods that were skipped while the process was frozen are not made up for. */
	if (t->entry->at_ns < follower_now_ns() - t->interval_ns)
		t->entry->at_ns = follower_now_ns();
}

/* A timer's own signal must come after the harness's, or the wait that it ends would be repeated. */
static int arm_again(struct timer *t)
{
	const int64_t at_ns = t->entry->at_ns;

	if (t->kind == DESCRIPTOR || at_ns > follower_now_ns() + SIGNAL_DELAY_NS)
		return arm(t, at_ns, 0);
	follower_page()->firing_real_ns = follower_real_ns(CLOCK_MONOTONIC) + 2 * SIGNAL_DELAY_NS;
	return arm(t, at_ns, SIGNAL_DELAY_NS);
}

void timer_on_signal(void)
{
	if (!timers_n)
		return;
	while (atomic_flag_test_and_set(&locked))
		sched_yield();
	for (struct timer *t = timers; t < timers + timers_n; t++) {
		if (t->kind == UNUSED)
			continue;
		count_expirations(t);
		if (t->entry->at_ns == CLOCK_NEVER ||
		    t->entry->armed_offset == follower_offset_ns())
			continue;
		/* It fails if the descriptor was closed without close(). */
		if (arm_again(t) < 0)
			t->entry->at_ns = CLOCK_NEVER;
	}
	atomic_flag_clear(&locked);
}

/* ---- setting and reading ------------------------------------------------------------- */

/* Timers do not reveal their clock, but the two clocks are decades apart. */
static clockid_t nearest_clock(const struct timespec *t)
{
	const int64_t today_s = follower_real_ns(CLOCK_REALTIME) / CLOCK_SECOND;

	return t->tv_sec > today_s / 2 ? CLOCK_REALTIME : CLOCK_MONOTONIC;
}

static int64_t deadline_of(const struct timespec *value, int flags)
{
	static_assert(TFD_TIMER_ABSTIME == TIMER_ABSTIME);
	if (!ns_of(value))
		return CLOCK_NEVER;
	if (flags & TIMER_ABSTIME)
		return follower_time_of(nearest_clock(value), value);
	return follower_now_ns() + ns_of(value);
}

static struct itimerspec remaining(struct timer *t)
{
	count_expirations(t);
	if (t->entry->at_ns == CLOCK_NEVER)
		return (struct itimerspec){ .it_interval = timespec_of(t->interval_ns) };
	return setting_of(t, t->entry->at_ns - follower_now_ns());
}

static bool is_valid_setting(const struct itimerspec *t)
{
	return follower_page() && t && is_valid_time(&t->it_value) &&
	       is_valid_time(&t->it_interval);
}

/* Returns false if the table has no room, or the kernel refuses. Its own call then follows. */
static bool set(enum timer_kind kind, intptr_t id, int flags, const struct itimerspec *setting,
		struct itimerspec *old)
{
	const int64_t at_ns = deadline_of(&setting->it_value, flags);
	const int64_t interval_ns = ns_of(&setting->it_interval);
	bool done = false;
	sigset_t mask;

	lock(&mask);

	struct timer *t = find(kind, id);

	if (!t && kind != POSIX_TIMER)
		t = add(kind, id);
	if (t && old)
		*old = remaining(t);
	if (t) {
		t->interval_ns = interval_ns;
		t->entry->tid = gettid();
		done = arm(t, at_ns, 0) == 0;
	}
	unlock(&mask);
	return done;
}

/* Replaces the kernel's answer, which does not know of skips since the timer was last armed. */
static void correct(enum timer_kind kind, intptr_t id, struct itimerspec *setting)
{
	sigset_t mask;

	lock(&mask);

	struct timer *t = find(kind, id);

	if (t)
		*setting = remaining(t);
	unlock(&mask);
}

int timerfd_settime(int fd, int flags, const struct itimerspec *t, struct itimerspec *old)
{
	if (is_valid_setting(t) && set(DESCRIPTOR, fd, flags, t, old))
		return 0;
	return LIBC(timerfd_settime)(fd, flags, t, old);
}

int timerfd_gettime(int fd, struct itimerspec *t)
{
	if (LIBC(timerfd_gettime)(fd, t) < 0)
		return -1;
	correct(DESCRIPTOR, fd, t);
	return 0;
}

int timer_create(clockid_t clock, struct sigevent *event, timer_t *id)
{
	sigset_t mask;

	if (LIBC(timer_create)(clock, event, id) < 0)
		return -1;
	if (follower_page() && is_cluster_clock(clock)) {
		lock(&mask);
		add(POSIX_TIMER, (intptr_t)*id);
		unlock(&mask);
	}
	return 0;
}

int timer_delete(timer_t id)
{
	forget(POSIX_TIMER, (intptr_t)id);
	return LIBC(timer_delete)(id);
}

int timer_settime(timer_t id, int flags, const struct itimerspec *t, struct itimerspec *old)
{
	if (is_valid_setting(t) && set(POSIX_TIMER, (intptr_t)id, flags, t, old))
		return 0;
	return LIBC(timer_settime)(id, flags, t, old);
}

int timer_gettime(timer_t id, struct itimerspec *t)
{
	if (LIBC(timer_gettime)(id, t) < 0)
		return -1;
	correct(POSIX_TIMER, (intptr_t)id, t);
	return 0;
}

int setitimer(__itimer_which_t which, const struct itimerval *t, struct itimerval *old)
{
	const struct itimerspec setting = t ? itimerspec_of(t) : (struct itimerspec){};
	struct itimerspec before;

	if (which != ITIMER_REAL || !is_valid_setting(&setting) ||
	    !set(ALARM, 0, 0, &setting, &before))
		return LIBC(setitimer)(which, t, old);
	if (old)
		*old = itimerval_of(&before);
	return 0;
}

int getitimer(__itimer_which_t which, struct itimerval *t)
{
	if (LIBC(getitimer)(which, t) < 0)
		return -1;
	if (which == ITIMER_REAL) {
		struct itimerspec setting = itimerspec_of(t);

		correct(ALARM, 0, &setting);
		*t = itimerval_of(&setting);
	}
	return 0;
}

useconds_t ualarm(useconds_t us, useconds_t interval_us)
{
	struct itimerval t = { { 0, interval_us }, { 0, us } }, old = {};

	if (setitimer(ITIMER_REAL, &t, &old) < 0)
		return (useconds_t)-1;
	return (useconds_t)(old.it_value.tv_sec * 1000000 + old.it_value.tv_usec);
}

unsigned alarm(unsigned seconds)
{
	struct itimerval t = { .it_value.tv_sec = seconds }, old = {};

	setitimer(ITIMER_REAL, &t, &old);
	/* A pending alarm never yields 0. */
	return (unsigned)old.it_value.tv_sec +
	       (old.it_value.tv_usec >= (old.it_value.tv_sec ? 500000 : 1));
}

/* NOLINTEND(readability-inconsistent-declaration-parameter-name) */
