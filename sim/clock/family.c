#include "sim/clock/family.h"

#include <dirent.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>
#include <utlist.h>

#include "common/base/checked.h"
#include "sim/clock/outsider.h"
#include "sim/clock/page.h"

/* Further threads' files are opened for each look, so that the harness keeps descriptors free. */
static constexpr int OPEN_FILES_MAX = 256;

struct thread {
	struct thread *next;
	pid_t tid;
	int stat; /* its file in /proc, or -1 */
};

struct process {
	struct process *prev, *next;
	pid_t pid;
	clockid_t cpu_clock;
	struct thread *threads;
	enum clock_member state;
	int64_t marked_cpu_ns;
	int64_t counted_cpu_ns; /* by clock_family_busiest */
	/* When its threads and children were listed. */
	int64_t listed_cpu_ns;
	long listed_newest_pid;
	/* The address of its stack, which changes with an exec, and that when it was seen to follow. */
	unsigned long stack, following_stack;
	bool is_child_of_test;
};

struct clock_family {
	struct process *processes; /* the one that was last seen working comes first */
	const struct clock_test *test;
	int loadavg;
	int open_files;
};

static int64_t cpu_ns_of(const struct process *p)
{
	struct timespec t;

	if (clock_gettime(p->cpu_clock, &t) < 0)
		return -1;
	return t.tv_sec * CLOCK_SECOND + t.tv_nsec;
}

/* ---- members ------------------------------------------------------------------------- */

static int open_task_file(pid_t pid, pid_t tid, const char *name)
{
	char path[64];

	snprintf(path, sizeof(path), "/proc/%d/task/%d/%s", (int)pid, (int)tid, name);
	return open(path, O_RDONLY | O_CLOEXEC);
}

static void add_thread(struct clock_family *f, struct process *p, pid_t tid)
{
	struct thread *t;

	LL_SEARCH_SCALAR(p->threads, t, tid, tid);
	if (t)
		return;
	t = checked_malloc(sizeof(*t));
	*t = (struct thread){ .tid = tid, .stat = -1 };
	if (f->open_files < OPEN_FILES_MAX)
		t->stat = open_task_file(p->pid, tid, "stat");
	f->open_files += t->stat >= 0;
	LL_APPEND(p->threads, t);
}

static void remove_thread(struct clock_family *f, struct process *p, struct thread *t)
{
	if (t->stat >= 0) {
		close(t->stat);
		f->open_files--;
	}
	LL_DELETE(p->threads, t);
	free(t);
}

static void remove_process(struct clock_family *f, struct process *p)
{
	while (p->threads)
		remove_thread(f, p, p->threads);
	DL_DELETE(f->processes, p);
	free(p);
}

/* Returns the state as /proc shows it, or 'X' if the thread is gone. */
static char read_thread(struct process *p, const struct thread *t)
{
	constexpr int STATE_FIELD = 3;
	constexpr int STACK_FIELD = 28;
	const int fd = t->stat >= 0 ? t->stat : open_task_file(p->pid, t->tid, "stat");
	char text[512];
	const ssize_t n = pread(fd, text, sizeof(text) - 1, 0);

	if (fd != t->stat)
		close(fd);
	text[n > 0 ? n : 0] = '\0';

	const char *state = strrchr(text, ')');

	if (!state)
		return 'X';
	state += strlen(") ");

	const char *field = state;

	for (int i = STATE_FIELD; t == p->threads && field && i < STACK_FIELD; i++)
		field = strchr(field + 1, ' ');
	if (t == p->threads && field)
		p->stack = strtoul(field, nullptr, 10);
	return *state;
}

/* Updates the state of the process too. */
static bool is_working(struct clock_family *f, struct process *p)
{
	struct thread *t, *next;

	p->state = CLOCK_MEMBER_GONE;
	LL_FOREACH_SAFE(p->threads, t, next)
	{
		const char state = read_thread(p, t);

		if (state == 'X' || state == 'Z') {
			remove_thread(f, p, t);
			continue;
		}
		p->state = state == 'T' || state == 't' ? CLOCK_MEMBER_FROZEN : CLOCK_MEMBER_RUNS;
		if (state == 'R' || state == 'D')
			return true;
	}
	return false;
}

enum clock_member clock_family_add(struct clock_family *f, pid_t pid)
{
	struct process *p;
	clockid_t cpu_clock;

	DL_SEARCH_SCALAR(f->processes, p, pid, pid);
	if (p)
		return p->state;
	if (clock_getcpuclockid(pid, &cpu_clock) != 0)
		return CLOCK_MEMBER_GONE;
	p = checked_malloc(sizeof(*p));
	*p = (struct process){
		.pid = pid, .cpu_clock = cpu_clock, .marked_cpu_ns = -1, .listed_cpu_ns = -1
	};
	DL_APPEND(f->processes, p);
	add_thread(f, p, pid);
	is_working(f, p);
	if (p->state != CLOCK_MEMBER_GONE)
		return p->state;
	remove_process(f, p);
	return CLOCK_MEMBER_GONE;
}

/* On CLOCK_BOOTTIME, and rounded up. */
static int64_t started_ns(pid_t pid)
{
	constexpr int NAME_FIELD = 2;
	constexpr int START_FIELD = 22;
	const int fd = open_task_file(pid, pid, "stat");
	char text[512];
	const ssize_t n = read(fd, text, sizeof(text) - 1);

	close(fd);
	text[n > 0 ? n : 0] = '\0';

	const char *field = strrchr(text, ')');

	for (int i = NAME_FIELD; field && i < START_FIELD; i++)
		field = strchr(field + 1, ' ');
	if (!field)
		return CLOCK_NEVER;
	return (strtoll(field, nullptr, 10) + 1) * (CLOCK_SECOND / sysconf(_SC_CLK_TCK));
}

/* A test's older children, such as the supervisor or a database server, are outside. */
static void add_child_of_test(struct clock_family *f, pid_t pid)
{
	struct process *p;

	if (started_ns(pid) < f->test->joined_ns)
		return;
	clock_family_add(f, pid);
	DL_SEARCH_SCALAR(f->processes, p, pid, pid);
	if (p)
		p->is_child_of_test = true;
}

static void add_children(struct clock_family *f, pid_t pid, pid_t tid)
{
	const int fd = open_task_file(pid, tid, "children");
	char text[4096], *next = text;
	const ssize_t n = read(fd, text, sizeof(text) - 1);

	close(fd);
	text[n > 0 ? n : 0] = '\0';
	for (long child; (child = strtol(next, &next, 10)) > 0;) {
		if (pid == f->test->pid)
			add_child_of_test(f, (pid_t)child);
		else
			clock_family_add(f, (pid_t)child);
	}
}

static void list(struct clock_family *f, struct process *p)
{
	char path[32];

	snprintf(path, sizeof(path), "/proc/%d/task", (int)p->pid);

	DIR *tasks = opendir(path);

	for (const struct dirent *e; tasks && (e = readdir(tasks));) {
		const pid_t tid = (pid_t)strtol(e->d_name, nullptr, 10);

		if (tid > 0) {
			add_thread(f, p, tid);
			add_children(f, p->pid, tid);
		}
	}
	if (tasks)
		closedir(tasks);
}

/* It changes whenever a process or thread is created on this machine. 0 = unknown. */
static long newest_pid(const struct clock_family *f)
{
	char text[128] = "";

	if (pread(f->loadavg, text, sizeof(text) - 1, 0) <= 0 || !strchr(text, ' '))
		return 0;
	return strtol(strrchr(text, ' '), nullptr, 10);
}

/* Only a process that has run can have new threads or children. New members join the list's end. */
static void find_new_members(struct clock_family *f)
{
	const long newest = newest_pid(f);
	struct process *p;

	DL_FOREACH(f->processes, p)
	{
		if (p->marked_cpu_ns == p->listed_cpu_ns && p->listed_cpu_ns >= 0)
			continue;
		if (!newest || newest != p->listed_newest_pid)
			list(f, p);
		p->listed_cpu_ns = p->marked_cpu_ns;
		p->listed_newest_pid = newest;
	}
}

/* ---- the whole family ---------------------------------------------------------------- */

struct clock_family *clock_family_new(const struct clock_test *test)
{
	struct clock_family *f = checked_calloc(1, sizeof(*f));

	f->test = test;
	f->loadavg = open("/proc/loadavg", O_RDONLY | O_CLOEXEC);
	return f;
}

void clock_family_destroy(struct clock_family **family)
{
	struct clock_family *f = *family;

	if (!f)
		return;
	while (f->processes)
		remove_process(f, f->processes);
	if (f->loadavg >= 0)
		close(f->loadavg);
	free(f);
	*family = nullptr;
}

void clock_family_mark(struct clock_family *f)
{
	struct process *p;

	DL_FOREACH(f->processes, p)
	{
		p->marked_cpu_ns = cpu_ns_of(p);
	}
}

pid_t clock_family_busiest(struct clock_family *f, int64_t least_ns)
{
	struct process *p;
	pid_t busiest = 0;

	DL_FOREACH(f->processes, p)
	{
		const int64_t used_ns = p->marked_cpu_ns - p->counted_cpu_ns;

		p->counted_cpu_ns = p->marked_cpu_ns;
		if (used_ns > least_ns) {
			least_ns = used_ns;
			busiest = p->pid;
		}
	}
	return busiest;
}

static bool has_worked_since_mark(const struct clock_family *f)
{
	const struct process *p;

	DL_FOREACH(f->processes, p)
	{
		if (cpu_ns_of(p) != p->marked_cpu_ns)
			return true;
	}
	return false;
}

/*
 * A thread can wake another that was looked at earlier. It must run to do so, which the processor
 * times show at the end.
 */
enum clock_activity clock_family_activity(struct clock_family *f)
{
	struct process *p, *next;
	bool has_lost_member = false;

	if (f->processes && is_working(f, f->processes))
		return CLOCK_WORKING;
	if (has_worked_since_mark(f))
		return CLOCK_HAS_WORKED;
	find_new_members(f);
	DL_FOREACH_SAFE (f->processes, p, next) {
		if (is_working(f, p)) {
			DL_DELETE(f->processes, p);
			DL_PREPEND(f->processes, p);
			return CLOCK_WORKING;
		}
		if (p->state == CLOCK_MEMBER_GONE) {
			remove_process(f, p);
			has_lost_member = true;
		}
	}
	return has_lost_member || has_worked_since_mark(f) ? CLOCK_HAS_WORKED : CLOCK_ASLEEP;
}

/* A `rehome` command of a test waits only for the harness, so it need not follow. */
static bool is_command(const struct process *p)
{
	struct stat own, other;
	char path[32];

	snprintf(path, sizeof(path), "/proc/%d/exe", (int)p->pid);
	if (!p->is_child_of_test || stat("/proc/self/exe", &own) < 0 || stat(path, &other) < 0)
		return false;
	return own.st_dev == other.st_dev && own.st_ino == other.st_ino;
}

bool clock_family_has_outsider(struct clock_family *f, const char *page_path, char *why,
			       size_t size)
{
	struct process *p;

	DL_FOREACH(f->processes, p)
	{
		if (p->stack && p->stack == p->following_stack)
			continue;
		if (!is_command(p) && clock_is_outsider(p->pid, page_path, why, size))
			return true;
		p->following_stack = p->stack;
	}
	return false;
}
