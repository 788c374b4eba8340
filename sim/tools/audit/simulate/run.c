/* Runs the simulations of an audit. The healthy cluster is started once, and each failure runs in a fork
 * of it, which writes its results to shared memory. */
#include "sim/tools/audit/simulate/simulation.h"

#include <errno.h>
#include <stdalign.h>
#include <string.h>

#include "sim/base/fork.h"
#include "sim/tools/audit/simulate/maintenance.h"
#include "sim/tools/audit/simulate/service.h"

/* Local failures share forks. A fork costs more in a larger cluster, so their number is limited. */
#define BRIEF_PER_TASK 100
#define BRIEF_TASKS    32

enum task_kind { FAILURE, POWER_LOSS, APPLICATION, MAINTENANCE, BRANCHES, BRIEF };

struct task {
	enum task_kind kind;
	const struct audit_failure *failure;
	struct audit_indexes brief; /* local failures, which share a fork */
	struct audit_state *branches;
	const struct audit_app *app;
	struct audit_cluster *cluster;
	struct sim_fork fork;
	char error[300];
};

struct run {
	struct audit *audit;
	struct audit_cluster cluster;
	struct task *tasks;
	size_t tasks_n;
	struct audit_state *branches; /* when all are isolated */
};

static const char *task_name(const struct task *t)
{
	return t->failure    ? t->failure->name
	       : t->app	     ? t->app->name
	       : t->branches ? "the branches"
			     : "the restart order";
}

/* ---- shared memory ------------------------------------------------------------------- */

static void *take(char *base, size_t *used, size_t n, size_t size)
{
	void *p = base ? base + *used : NULL;

	*used += (n * size / alignof(max_align_t) + 1) * alignof(max_align_t);
	return p;
}

/* A state with room for that many calls. Only the pages that are used take memory. */
static struct audit_state *take_state(const struct audit *a, struct audit_state state, size_t calls,
				      char *base, size_t *used)
{
	struct audit_state *shared;

	if (!state.at) {
		state.at = take(base, used, a->devices_n, 1);
		state.srst = take(base, used, a->devices_n, sizeof(bool));
		state.recovery = take(base, used, a->pools_n, sizeof(*state.recovery));
		state.power_loss = take(base, used, a->pools_n, sizeof(*state.power_loss));
	}
	if (!state.apps)
		state.apps = take(base, used, a->apps_n, sizeof(*state.apps));
	state.changes = take(base, used, calls, sizeof(*state.changes));
	shared = take(base, used, 1, sizeof(state));
	if (shared)
		*shared = state;
	return shared;
}

static bool is_brief(const struct audit_failure *f)
{
	return f->host || f->branch;
}

/* Returns the size needed; with a base, also sets the pointers. */
static size_t lay_out(struct run *r, char *base)
{
	struct audit *a = r->audit;
	const struct audit_state *healthy = audit_healthy(a), own = { 0 };
	const size_t calls = audit_calls_n(a) - a->plan->forwards_n;
	size_t used = 0;

	r->tasks = take(base, &used, a->failures_n + AUDIT_NODES + a->apps_n, sizeof(*r->tasks));
	a->forwarding = take(base, &used, a->numbers_n, sizeof(*a->forwarding));
	r->branches = take_state(a, own, 0, base, &used);
	for (struct audit_failure *f = a->failures + 1; f < a->failures + a->failures_n; f++) {
		const struct audit_state shared = {
			.at = healthy->at,
			.srst = f->branch && base ? r->branches->srst : healthy->srst,
			.recovery = f->branch && base ? r->branches->recovery : NULL,
			.branch = f->wan,
			.apps = f->host ? healthy->apps : NULL,
		};

		f->state = take_state(a, is_brief(f) ? shared : own,
				      audit_is_local(f) ? f->calls.n : calls, base, &used);
	}
	for (const struct audit_app *app = a->apps; app < a->apps + a->apps_n; app++) {
		const struct audit_state same = { healthy->at, healthy->srst,
						  .apps = healthy->apps };

		if (app->death)
			app->death->state = take_state(a, same, app->death->calls.n, base, &used);
	}
	for (size_t i = 0; i < a->steps_n; i++) {
		a->steps[i].down.before = i ? a->steps[i - 1].after : healthy;
		a->steps[i].down.state = take_state(a, own, calls, base, &used);
		a->steps[i].after = take_state(a, own, 0, base, &used);
	}
	return used;
}

/* ---- the tasks ----------------------------------------------------------------------- */

static bool owns_number(const struct audit *a, const struct audit_app *app)
{
	for (size_t i = 0; i < a->numbers_n; i++)
		if (a->numbers[i].device->owner == app)
			return true;
	return false;
}

/* While a node is full, a device that waits for a place would take that of an unplugged phone. */
static bool can_undo(const struct audit *a)
{
	for (unsigned node = 1; node <= a->topology->nodes_n; node++)
		if (audit_healthy(a)->load[node].registered >= a->limits[node].registered)
			return false;
	return true;
}

static void add_failures(struct run *r)
{
	struct audit *a = r->audit;
	const size_t share = a->failures_n / BRIEF_TASKS;
	struct task *t = NULL;
	bool branches = false;

	for (const struct audit_failure *f = a->failures + 1; f < a->failures + a->failures_n; f++)
		if (!is_brief(f))
			r->tasks[r->tasks_n++].failure = f;
		else
			branches = branches || f->branch;
	if (branches)
		r->tasks[r->tasks_n++] = (struct task){ BRANCHES, .branches = r->branches };
	for (const struct audit_failure *f = a->failures + 1; f < a->failures + a->failures_n;
	     f++) {
		if (!is_brief(f))
			continue;
		if (!t)
			*(t = &r->tasks[r->tasks_n++]) = (struct task){ BRIEF, .failure = f };
		audit_add_index(a, &t->brief, (size_t)(f - a->failures));
		if ((t->brief.n >= BRIEF_PER_TASK && t->brief.n >= share) ||
		    (f->branch && !can_undo(a)))
			t = NULL;
	}
}

static int plan(struct run *r, struct sim_error *err)
{
	struct audit *a = r->audit;
	void *shared;

	a->shared_size = lay_out(r, NULL);
	shared = sim_shared_new(a->shared_size);
	if (!shared)
		return sim_fail(err, SIM_UNKNOWN, "audit: cannot allocate memory: %s",
				strerror(errno));
	lay_out(r, a->shared = shared);
	if (a->steps_n) /* the longest task starts first */
		r->tasks[r->tasks_n++].kind = MAINTENANCE;
	add_failures(r);
	for (size_t i = 1; i < a->failures_n; i++)
		if (!strcmp(a->failures[i].kind, "node"))
			r->tasks[r->tasks_n++] =
				(struct task){ POWER_LOSS, .failure = &a->failures[i] };
	for (size_t i = 0; i < a->apps_n; i++)
		if (owns_number(a, &a->apps[i]) || (a->apps[i].death && a->apps[i].death->calls.n))
			r->tasks[r->tasks_n++] = (struct task){ APPLICATION, .app = &a->apps[i] };
	return 0;
}

/* ---- forks --------------------------------------------------------------------------- */

static int simulate(struct audit_cluster *c, const struct task *t, struct sim_error *err)
{
	switch (t->kind) {
	case FAILURE:
		return audit_cluster_fail(c, t->failure, err);
	case POWER_LOSS:
		return audit_cluster_power_off(c, t->failure, err);
	case APPLICATION:
		return audit_call_without(c, t->app, err);
	case MAINTENANCE:
		return audit_maintain(c, err);
	case BRANCHES:
		return audit_wan_fail_branches(c, t->branches, err);
	case BRIEF:
		break;
	}
	AUDIT_EACH_INDEX (i, &t->brief)
		if (audit_fail_briefly(c, &c->audit->failures[i], i_at + 1 < t->brief.n, err) < 0)
			return -1;
	return 0;
}

static int run_forked(void *arg)
{
	struct task *t = arg;
	struct sim_error err = { 0 };

	if (simulate(t->cluster, t, &err) >= 0)
		return 0;
	snprintf(t->error, sizeof(t->error), "%.250s", err.text);
	return SIM_UNKNOWN;
}

static int start(struct audit_cluster *c, struct task *t, struct sim_error *err)
{
	t->cluster = c;
	if (sim_fork_start(&t->fork, run_forked, t) < 0)
		return sim_fail(err, SIM_UNKNOWN, "audit: cannot start a process: %s; try --jobs 1",
				strerror(errno));
	return 0;
}

static int finish(struct task *t, struct sim_error *err)
{
	if (sim_fork_wait(&t->fork) < 0)
		return sim_fail(err, SIM_UNKNOWN, "audit: waitpid: %s", strerror(errno));
	if (t->fork.signal)
		return sim_fail(err, SIM_UNKNOWN,
				"audit: the simulation of %s ended with signal %d; if memory is "
				"short, try --jobs 1",
				task_name(t), t->fork.signal);
	if (t->fork.status)
		return sim_fail(err, SIM_UNKNOWN, "audit: no result for the failure of %s: %s",
				task_name(t), t->error);
	return 0;
}

int audit_fork_failure(struct audit_cluster *c, const struct audit_failure *f,
		       struct sim_error *err)
{
	struct task *t = sim_shared_new(sizeof(*t));
	int result;

	if (!t)
		return sim_fail(err, SIM_UNKNOWN, "cannot allocate memory: %s", strerror(errno));
	t->failure = f;
	result = start(c, t, err) < 0 ? -1 : finish(t, err);
	sim_shared_free(t, sizeof(*t));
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
		sim_progress_show(&a->progress, "Simulating failures, part %zu of %zu", done + 1,
				  r->tasks_n);
		result = finish(&r->tasks[done], err);
	}
	for (; done < started; done++)
		sim_fork_cancel(&r->tasks[done].fork);
	return result;
}

int audit_run(struct audit *a, struct sim_error *err)
{
	struct run r = { .audit = a };
	size_t size = 0, used = 0;
	int result;

	for (size_t i = 0; i < a->failures_n; i++)
		if (!audit_is_local(&a->failures[i]))
			audit_add_index(a, &a->wide_failures, i);
	take_state(a, (struct audit_state){ 0 }, audit_calls_n(a), NULL, &size);
	a->failures->state = take_state(a, (struct audit_state){ 0 }, audit_calls_n(a),
					audit_alloc(a, size, 1), &used);
	sim_progress_show(&a->progress, "Starting the cluster with %zu devices", a->devices_n);
	result = audit_cluster_start(&r.cluster, a, false, err);
	if (result == 0)
		result = audit_cluster_fail(&r.cluster, a->failures, err);
	if (result == 0) {
		audit_find_needs(a);
		audit_find_affected_calls(a);
		result = plan(&r, err) < 0 ? -1 : run_tasks(&r, err);
	}
	if (result == 0)
		audit_index_changes(a);
	audit_cluster_stop(&r.cluster);
	return result;
}
