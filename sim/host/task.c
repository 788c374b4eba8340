#include "sim/host/task.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/param.h>
#include <ucontext.h>
#include <utlist.h>

#include "common/base/checked.h"
#include "sim/host/host_child.h"
#include "sim/host/host_private.h"

#if __has_include(<sanitizer/common_interface_defs.h>)
#include <sanitizer/common_interface_defs.h>
#pragma weak __sanitizer_start_switch_fiber
#pragma weak __sanitizer_finish_switch_fiber
#define TELL_SANITIZER(function, ...) ((function) ? (function)(__VA_ARGS__) : (void)0)
#else
#define TELL_SANITIZER(function, ...) ((void)0)
#endif

#define STACK_SIZE (8u << 20)
#define GUARD_SIZE (1u << 20)
#define LOOK_NS	   2000000   /* event logs grow without waking the supervisor */
#define WATCH_NS   100000000 /* the longest time between two calls of a watch */

struct task {
	struct task *next;
	struct sim_host *host;
	ucontext_t context;
	void *stack;
	void (*run)(void *arg);
	sim_task_watch *watch;
	void *arg;
	int64_t wake_ns;
	int64_t skip_limit_ns; /* no time after this may be skipped before it has run */
	bool skips;	       /* it waits for the cluster */
	bool cannot_skip;      /* as its watch was last told */
	const void *lock[2];
	bool abandoned, ending, interrupted, ended;
	char waiting_for[400];
	/* Its own values of these members of the host, while it is not running. */
	struct sim_program *broken;
	sim_listener *listener;
	void *listener_arg;
};

static struct task *tasks, *current;
static ucontext_t supervisor;

/* swapcontext() would make AddressSanitizer print a warning. */
static void switch_to(const ucontext_t *to, ucontext_t *from)
{
	volatile bool back = false;
	void *frames[1] = { NULL };

	getcontext(from);
	if (!back) {
		back = true;
		TELL_SANITIZER(__sanitizer_start_switch_fiber, frames, to->uc_stack.ss_sp,
			       to->uc_stack.ss_size);
		setcontext(to);
	}
	TELL_SANITIZER(__sanitizer_finish_switch_fiber, *frames, NULL, NULL);
	(void)frames;
}

static void enter(void)
{
	TELL_SANITIZER(__sanitizer_finish_switch_fiber, NULL,
		       (const void **)&supervisor.uc_stack.ss_sp, &supervisor.uc_stack.ss_size);
	current->run(current->arg);
	current->ended = true;
	TELL_SANITIZER(__sanitizer_start_switch_fiber, NULL, supervisor.uc_stack.ss_sp,
		       supervisor.uc_stack.ss_size);
}

static void share_broken(struct sim_program *broken)
{
	for (struct task *t = tasks; t; t = t->next)
		t->broken = t->broken ? t->broken : broken;
}

static void resume(struct task *t)
{
	struct sim_host *host = t->host;
	const struct sim_program *known = host->broken = t->broken;

	sim_host_listen(host, t->listener, t->listener_arg);
	current = t;
	switch_to(&t->context, &supervisor);
	current = NULL;
	t->listener = host->listener;
	t->listener_arg = host->listener_arg;
	sim_host_listen(host, NULL, NULL);
	t->broken = sim_host_broken(host);
	if (t->broken != known)
		share_broken(t->broken);
	if (t->ended) {
		LL_DELETE(tasks, t);
		munmap(t->stack, STACK_SIZE);
		free(t);
	}
}

void sim_task_start(struct sim_host *host, void (*run)(void *arg), void *arg)
{
	struct task *t = checked_calloc(1, sizeof(*t));

	*t = (struct task){ .host = host, .run = run, .arg = arg };
	t->stack = mmap(NULL, STACK_SIZE, PROT_READ | PROT_WRITE,
			MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE | MAP_STACK, -1, 0);
	if (t->stack == MAP_FAILED || mprotect(t->stack, GUARD_SIZE, PROT_NONE) < 0)
		abort();
	getcontext(&t->context);
	t->context.uc_stack = (stack_t){ .ss_sp = t->stack, .ss_size = STACK_SIZE };
	t->context.uc_link = &supervisor;
	makecontext(&t->context, enter, 0);
	LL_APPEND(tasks, t);
	resume(t);
}

void sim_task_set_watch(sim_task_watch *watch)
{
	current->watch = watch;
}

static bool at_once(void *arg)
{
	(void)arg;
	return true;
}

static bool is_still_wanted(struct task *t)
{
	struct sim_task_wait wait = { .subject = t->waiting_for,
				      .left_ns = t->skip_limit_ns - sim_host_now(t->host) };

	if (t->skips && !sim_host_is_virtual(t->host))
		wait.obstacle = sim_clock_obstacle(host_real_of(t->host)->clock);
	t->cannot_skip = wait.obstacle != nullptr;
	return t->watch(t->arg, &wait);
}

void sim_tasks_run(struct sim_host *host)
{
	struct task *t, *next;

	if (tasks) /* the host finishes what the last turn began, such as plugging in phones */
		sim_host_until(host, at_once, NULL, 0);
	share_broken(sim_host_broken(host));
	LL_FOREACH_SAFE(tasks, t, next)
	{
		if (!t->abandoned && t->watch)
			t->abandoned = !is_still_wanted(t);
		resume(t);
	}
}

int sim_tasks_timeout_ms(const struct sim_host *host, int idle_ms)
{
	int64_t ns = idle_ms * INT64_C(1000000);

	for (const struct task *t = tasks; t; t = t->next)
		ns = MIN(MIN(ns, WATCH_NS), t->wake_ns - sim_host_now(host));
	return (int)((MAX(ns, 0) + 999999) / 1000000);
}

int sim_tasks_poll(struct sim_host *host, struct pollfd *fds, nfds_t n, int idle_ms)
{
	struct sim_clock_wait wait = {
		.until_ns = INT64_MAX,
		.real_max_ns = sim_tasks_timeout_ms(host, idle_ms) * INT64_C(1000000),
	};
	const enum sim_clock_test test = sim_clock_test(host_real_of(host)->clock);

	/* Nothing tells the supervisor that a test begins to wait. */
	if (test != SIM_CLOCK_NO_TEST)
		wait.real_max_ns = MIN(wait.real_max_ns, LOOK_NS);
	wait.skips = test == SIM_CLOCK_TEST_WAITS;
	host->options.live = true;
	for (const struct task *t = tasks; t; t = t->next) {
		wait.until_ns = MIN(wait.until_ns, t->skip_limit_ns);
		wait.skips = wait.skips || t->skips;
	}
	return host_real_poll(host, fds, n, wait);
}

void sim_tasks_end(struct sim_host *host)
{
	for (struct task *t = tasks; t; t = t->next)
		t->ending = true;
	while (tasks)
		sim_tasks_run(host);
}

void sim_tasks_forget(void)
{
	tasks = current = NULL;
}

void sim_tasks_hear(struct sim_program *program, const struct sdl_envelope *e)
{
	for (const struct task *t = tasks; t; t = t->next)
		if (t != current && t->listener)
			t->listener(t->listener_arg, program, e);
}

static void suspend(int64_t wake_ns, int64_t skip_limit_ns)
{
	struct task *t = current;

	t->wake_ns = wake_ns;
	t->skip_limit_ns = skip_limit_ns;
	switch_to(&supervisor, &t->context);
	t->skips = false;
	t->interrupted = t->ending || (t->abandoned && t->lock[0] != t->host);
}

void sim_task_yield(int64_t wake_ns)
{
	suspend(wake_ns, wake_ns);
}

const char *sim_task_interrupted(const struct sim_host *host)
{
	return current && current->host == host && current->interrupted ? current->waiting_for
									: NULL;
}

bool sim_task_cannot_skip(void)
{
	return current && current->cannot_skip;
}

enum sim_until sim_host_await(struct sim_host *host, bool (*done)(void *arg), void *arg,
			      int64_t deadline_ns, const char *format, ...)
{
	va_list ap;

	if (!current || sim_task_interrupted(host))
		return sim_host_until(host, done, arg, deadline_ns);
	va_start(ap, format);
	vsnprintf(current->waiting_for, sizeof(current->waiting_for), format, ap);
	va_end(ap);
	while (!done || !done(arg)) {
		if (host->broken)
			return SIM_BROKEN;
		if (current->interrupted || sim_host_now(host) >= deadline_ns)
			return SIM_DEADLINE;
		current->skips = true;
		suspend(done ? MIN(deadline_ns, sim_host_now(host) + LOOK_NS) : deadline_ns,
			deadline_ns);
	}
	return SIM_DONE;
}

static bool is_locked(const void *object, const void *use)
{
	for (const struct task *t = tasks; t; t = t->next)
		if (t->lock[0] == object && t->lock[1] == use)
			return true;
	return false;
}

void sim_task_lock(const void *object, const void *use)
{
	if (!current)
		return;
	while (is_locked(object, use)) {
		snprintf(current->waiting_for, sizeof(current->waiting_for), "an earlier command");
		suspend(sim_host_now(current->host) + LOOK_NS, INT64_MAX);
	}
	current->lock[0] = object;
	current->lock[1] = use;
	current->interrupted = current->ending;
}

void sim_task_unlock(void)
{
	if (current)
		current->lock[0] = current->lock[1] = NULL;
}
