/* Runs the simulations of an audit. The healthy cluster is started once, and each failure runs in a fork
 * of it, which writes its results to shared memory. */
#include "sim/tools/audit/simulation.h"

#include <errno.h>
#include <stdalign.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include "sim/base/wrap.h"
#include "sim/tools/audit/maintenance.h"
#include "sim/tools/audit/service.h"

/* One failure of servers or of an application; without either, all steps of --maintenance. */
struct task {
	const struct audit_failure *failure;
	bool power_loss; /* instead of the crash of the failure's node */
	const struct audit_app *app;
	pid_t pid;
	char error[300];
};

struct run {
	struct audit *audit;
	struct audit_cluster cluster;
	struct task *tasks;
	size_t tasks_n;
};

static const char *task_name(const struct task *t)
{
	return t->failure ? t->failure->name : t->app ? t->app->name : "the restart order";
}

/* ---- shared memory ------------------------------------------------------------------- */

static void *take(char *base, size_t *used, size_t n, size_t size)
{
	void *p = base ? base + *used : NULL;

	*used += (n * size / alignof(max_align_t) + 1) * alignof(max_align_t);
	return p;
}

static struct audit_state *take_state(const struct audit *a, bool healthy, char *base, size_t *used)
{
	struct audit_state state = { 0 }, *shared;

	state.at = take(base, used, a->devices_n, 1);
	state.srst = take(base, used, a->devices_n, sizeof(bool));
	state.recovery = take(base, used, a->pools_n, sizeof(*state.recovery));
	state.power_loss = take(base, used, a->pools_n, sizeof(*state.power_loss));
	state.apps = take(base, used, a->apps_n, sizeof(*state.apps));
	state.calls = take(base, used, a->numbers_n + a->pilots_n, sizeof(*state.calls));
	state.external = take(base, used, a->numbers_n + a->pilots_n, sizeof(*state.calls));
	state.dialed =
		take(base, used, a->plan->callers_n * a->plan->dials_n, sizeof(*state.calls));
	state.services = take(base, used, a->plan->services_n - (healthy ? 0 : a->plan->forwards_n),
			      sizeof(*state.calls));
	shared = take(base, used, 1, sizeof(state));
	if (shared)
		*shared = state;
	return shared;
}

/* Returns the size needed; with a base, also sets the pointers. */
static size_t lay_out(struct run *r, char *base)
{
	struct audit *a = r->audit;
	size_t used = 0;

	r->tasks = take(base, &used, a->failures_n + AUDIT_NODES + a->apps_n, sizeof(*r->tasks));
	a->forwarding = take(base, &used, a->numbers_n, sizeof(*a->forwarding));
	for (struct audit_failure *f = a->failures; f < a->failures + a->failures_n; f++)
		f->state = take_state(a, f == a->failures, base, &used);
	for (size_t i = 0; i < a->steps_n; i++) {
		a->steps[i].down.before = i ? a->steps[i - 1].after : audit_healthy(a);
		a->steps[i].down.state = take_state(a, false, base, &used);
		a->steps[i].after = take_state(a, false, base, &used);
	}
	return used;
}

static bool owns_number(const struct audit *a, const struct audit_app *app)
{
	for (size_t i = 0; i < a->numbers_n; i++)
		if (a->numbers[i].device->owner == app)
			return true;
	return false;
}

static int plan(struct run *r, struct sim_error *err)
{
	struct audit *a = r->audit;
	void *shared;

	a->shared_size = lay_out(r, NULL);
	shared = mmap(NULL, a->shared_size, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1,
		      0);
	if (shared == MAP_FAILED)
		return sim_fail(err, SIM_UNKNOWN, "audit: cannot allocate memory: %s",
				strerror(errno));
	lay_out(r, a->shared = shared);
	r->tasks_n = a->steps_n > 0; /* the longest task starts first */
	for (size_t i = 1; i < a->failures_n; i++)
		r->tasks[r->tasks_n++].failure = &a->failures[i];
	for (size_t i = 1; a->topology->realistic && i < a->failures_n; i++)
		if (!strcmp(a->failures[i].kind, "node"))
			r->tasks[r->tasks_n++] =
				(struct task){ .failure = &a->failures[i], .power_loss = true };
	for (size_t i = 0; i < a->apps_n; i++)
		if (owns_number(a, &a->apps[i]))
			r->tasks[r->tasks_n++].app = &a->apps[i];
	return 0;
}

/* ---- forks --------------------------------------------------------------------------- */

static void show_progress(const struct audit *a, const char *text)
{
	if (a->progress)
		fprintf(stderr, "\r\033[K%.*s", (int)sim_wrap_columns() - 1, text);
}

static int simulate(struct audit_cluster *c, const struct task *t, struct sim_error *err)
{
	if (t->power_loss)
		return audit_cluster_power_off(c, t->failure, err);
	if (t->failure)
		return audit_cluster_fail(c, t->failure, err);
	return t->app ? audit_call_without(c, t->app, err) : audit_maintain(c, err);
}

static int start(struct audit_cluster *c, struct task *t, struct sim_error *err)
{
	pid_t parent = getpid(), pid = fork();
	int result;

	if (pid < 0)
		return sim_fail(err, SIM_UNKNOWN, "audit: cannot start a process: %s; try --jobs 1",
				strerror(errno));
	if (pid > 0) {
		t->pid = pid;
		return 0;
	}
	if (prctl(PR_SET_PDEATHSIG, SIGKILL) < 0 || getppid() != parent)
		_exit(SIM_UNKNOWN);
	result = simulate(c, t, err);
	if (result < 0)
		snprintf(t->error, sizeof(t->error), "%.250s", err->text);
	_exit(result < 0 ? SIM_UNKNOWN : 0);
}

static int finish(const struct task *t, struct sim_error *err)
{
	int status = 0;

	while (waitpid(t->pid, &status, 0) < 0)
		if (errno != EINTR)
			return sim_fail(err, SIM_UNKNOWN, "audit: waitpid: %s", strerror(errno));
	if (WIFSIGNALED(status))
		return sim_fail(err, SIM_UNKNOWN,
				"audit: the simulation of %s ended with signal %d; if memory is "
				"short, try --jobs 1",
				task_name(t), WTERMSIG(status));
	if (WEXITSTATUS(status))
		return sim_fail(err, SIM_UNKNOWN, "audit: no result for the failure of %s: %s",
				task_name(t), t->error);
	return 0;
}

int audit_fork_failure(struct audit_cluster *c, const struct audit_failure *f,
		       struct sim_error *err)
{
	struct task *t =
		mmap(NULL, sizeof(*t), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
	int result;

	if (t == MAP_FAILED)
		return sim_fail(err, SIM_UNKNOWN, "cannot allocate memory: %s", strerror(errno));
	t->failure = f;
	result = start(c, t, err) < 0 ? -1 : finish(t, err);
	munmap(t, sizeof(*t));
	return result;
}

/* Tasks are collected in order, so the error that is reported does not depend on timing. */
static int run_tasks(struct run *r, struct sim_error *err)
{
	struct audit *a = r->audit;
	size_t started = 0, done = 0;
	int result = 0;

	for (; done < r->tasks_n && result == 0; done++) {
		while (started < r->tasks_n && started - done < a->jobs && result == 0)
			started += (result = start(&r->cluster, &r->tasks[started], err)) == 0;
		if (result < 0)
			break;
		show_progress(a, audit_format(a, "Simulating failure %zu of %zu: %s", done + 1,
					      r->tasks_n, task_name(&r->tasks[done])));
		result = finish(&r->tasks[done], err);
	}
	for (; done < started; done++) {
		kill(r->tasks[done].pid, SIGKILL);
		waitpid(r->tasks[done].pid, NULL, 0);
	}
	return result;
}

int audit_run(struct audit *a, struct sim_error *err)
{
	struct run r = { .audit = a };
	int result = plan(&r, err);

	show_progress(a, audit_format(a, "Starting the cluster with %zu devices", a->devices_n));
	if (result == 0)
		result = audit_cluster_start(&r.cluster, a, err);
	if (result == 0)
		result = audit_cluster_fail(&r.cluster, &a->failures[0], err);
	if (result == 0)
		result = run_tasks(&r, err);
	show_progress(a, "");
	audit_cluster_stop(&r.cluster);
	return result;
}
