#include "sim/verify/explore/explore.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include "sim/base/job.h"
#include "sim/base/output.h"
#include "sim/verify/explore/explore_private.h"
#include "sim/base/places.h"

#define LOOK_MS 20

/* ---- what was asked ------------------------------------------------------------------ */

/* "1..1000", "7". */
static int read_seeds(struct explore *x, const char *text, struct sim_error *err)
{
	char *end;

	errno = 0;
	x->first = x->last = strtoull(text, &end, 10);
	if (end != text && !strncmp(end, "..", 2))
		x->last = strtoull(end + 2, &end, 10);
	if (errno || end == text || *end || x->last < x->first || *text == '-')
		return sim_fail(
			err, SIM_USAGE,
			"--seeds %s: expected a 64-bit seed or an ascending range such as 1..1000",
			text);
	return 0;
}

static int read_shard(struct explore *x, const char *text, struct sim_error *err)
{
	unsigned long long shard, shards;
	char rest;

	if (sscanf(text, "%llu/%llu%c", &shard, &shards, &rest) != 2 || shard < 1 || shard > shards)
		return sim_fail(err, SIM_USAGE,
				"--shard %s: expected I/N with I from 1 to N, such as 1/4", text);
	x->shard = shard;
	x->shards = shards;
	return 0;
}

static int open_results(struct explore *x, const struct sim_command *c, struct sim_error *err)
{
	const char *resume = sim_command_value(c, "resume");
	const char *out = sim_command_value(c, "out");
	struct explore unasked = { 0 };
	bool torn;

	x->out = -1;
	x->resumed = resume;
	if (resume && explore_resume(x, resume, err) < 0)
		return -1;
	if (!out)
		out = resume;
	if (!out)
		return 0;
	if (sim_output_prepare(out, err) < 0)
		return -1;
	if (out != resume &&
	    explore_resume(&unasked, out, err) < 0) /* results go behind results only */
		return -1;
	free(unasked.known);
	free(unasked.failed);
	torn = out == resume ? x->torn : unasked.torn;
	x->out = open(out, O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0666);
	if (x->out < 0 || (torn && write(x->out, "\n", 1) < 0))
		return sim_fail(err, SIM_USAGE, "%s: %s", out, strerror(errno));
	return 0;
}

static int read_command(struct explore *x, const struct sim_command *c, struct sim_error *err)
{
	const char *seeds = sim_command_value(c, "seeds");
	const char *shard = sim_command_value(c, "shard");
	const char *jobs = sim_command_value(c, "jobs");
	const char *time = sim_command_value(c, "time");
	const char *bundles = sim_command_value(c, "bundles");
	const char *model = sim_command_value(c, "model");

	*x = (struct explore){ .first = 1, .last = 1000, .shard = 1, .shards = 1, .jobs = 1 };
	if (time && !seeds)
		x->last = UINT64_MAX - 1;
	if ((seeds && read_seeds(x, seeds, err) < 0) || (shard && read_shard(x, shard, err) < 0))
		return -1;
	x->jobs = jobs ? (unsigned)strtoul(jobs, NULL, 10) : 1;
	if (x->jobs < 1 || x->jobs > EXPLORE_JOBS_MAX)
		return sim_fail(err, SIM_USAGE, "--jobs %s: must be 1 to %d", jobs,
				EXPLORE_JOBS_MAX);
	x->time_ns = time ? sim_time_parse(time) : 0;
	if (time && x->time_ns <= 0)
		return sim_fail(
			err, SIM_USAGE,
			"--time %.40s: expected a time such as 30s or 10m; omit it for no limit",
			time);
	x->bundles = bundles ? bundles : "rehome-explore";
	x->leaves = sim_command_value(c, "mutant") != NULL;
	x->outside_only = sim_command_value(c, "outside") != NULL;
	x->default_timers_only = sim_command_value(c, "realistic") != NULL;
	if (model && plan_model_named(model, &x->model, err) < 0)
		return -1;
	x->steer = sim_command_value(c, "steer") != NULL;
	sim_place_commit(x->commit, sizeof(x->commit));
	return open_results(x, c, err);
}

/* The option that skips seeds by their kind, or NULL. */
static const char *filter_of(const struct explore *x)
{
	if (x->model)
		return "model";
	if (x->outside_only)
		return "outside";
	return x->default_timers_only ? "realistic" : NULL;
}

/* ---- workers ------------------------------------------------------------------------- */

static pid_t spawn(struct explore *x, unsigned job)
{
	pid_t parent = getpid();
	pid_t pid;

	fflush(stdout);
	fflush(stderr);
	pid = fork();
	if (pid != 0)
		return pid;
	prctl(PR_SET_PDEATHSIG, SIGKILL);
	if (getppid() == parent)
		explore_worker(x, job);
	_exit(0);
}

/* It died of the seed in its hand: that has failed. Whoever comes next leaves its scenario. */
static void died(struct explore *x, struct explore_job *job, int status)
{
	uint64_t seed = atomic_load(&job->seed);
	struct trial t = { .breach = explore_death(status) };

	explore_write(x, seed, &t, json_array(), 0);
	atomic_fetch_add(&x->shared->done, 1);
	atomic_fetch_add(&x->shared->broken, 1);
	atomic_store(&job->status, status);
	atomic_store(&job->doing, EXPLORE_INHERITS);
}

/* Looks after one worker; false: it has ended and is not needed any more. */
static bool look_after(struct explore *x, unsigned number, pid_t *pid)
{
	struct explore_job *job = &x->shared->job[number];
	int status;

	if (waitpid(*pid, &status, WNOHANG) != *pid)
		return true;
	switch (atomic_load(&job->doing)) {
	case EXPLORE_NOTHING:
		return false;
	case EXPLORE_LIVES:
		died(x, job, status);
		break;
	default:
		printf("seed %llu: its scenario could not be fully minimized: %s\n",
		       (unsigned long long)atomic_load(&job->seed), explore_death(status).text);
		atomic_store(&job->doing, EXPLORE_NOTHING);
	}
	*pid = spawn(x, number);
	return *pid > 0;
}

void explore_pass_on_signal(const pid_t *pids, unsigned n, bool *sent)
{
	if (*sent || !*sim_job_signal)
		return;
	for (unsigned i = 0; i < n; i++)
		if (pids[i] > 0)
			kill(pids[i], SIGTERM);
	*sent = true;
}

static void run(struct explore *x, int64_t began)
{
	pid_t pids[EXPLORE_JOBS_MAX] = { 0 };
	int64_t told = began;
	unsigned left = 0;
	bool sent = false;

	for (unsigned i = 0; i < x->jobs; i++) {
		pids[i] = spawn(x, i);
		left += pids[i] > 0;
	}
	while (left) {
		int64_t now = explore_now();

		poll(NULL, 0, LOOK_MS);
		explore_pass_on_signal(pids, x->jobs, &sent);
		if (x->time_ns && now - began >= x->time_ns)
			atomic_store(&x->shared->stop, true);
		if (explore_progress_due(&told))
			explore_progress(x, began);
		for (unsigned i = 0; i < x->jobs; i++)
			if (pids[i] > 0 && !look_after(x, i, &pids[i])) {
				pids[i] = 0;
				left--;
			}
	}
}

static int status_of(const struct explore *x, struct sim_error *err)
{
	const struct explore_shared *s = x->shared;
	bool exhausted = atomic_load(&s->next) > x->last - x->first;
	uint64_t checked = atomic_load(&s->done) + atomic_load(&s->resumed);

	sim_job_checked(checked);
	if (atomic_load(&s->unwritten))
		return sim_fail(err, SIM_UNKNOWN, "the results cannot be written: %s",
				strerror(atomic_load(&s->unwritten)));
	if (atomic_load(&s->unsaved))
		return explore_unsaved(x, err);
	if (atomic_load(&s->broken) || x->known_failed)
		return SIM_FAILED;
	if (*sim_job_signal)
		return SIM_UNKNOWN;
	if (!exhausted && !atomic_load(&s->stop))
		return sim_fail(
			err, SIM_UNKNOWN,
			"explore: not all seeds were run, because the worker processes were "
			"stopped or could not be started");
	if (!checked && exhausted)
		return sim_fail(err, SIM_USAGE,
				"explore: --%s selects none of the seeds %llu..%llu; give a larger "
				"range with --seeds",
				filter_of(x) ? filter_of(x) : "shard", (unsigned long long)x->first,
				(unsigned long long)x->last);
	return SIM_PASSED;
}

int sim_explore_command(struct sim_command *command, struct sim_error *err)
{
	struct explore x;
	int64_t began = explore_now();
	bool mutants =
		sim_command_value(command, "mutants") || sim_command_value(command, "mutant");
	int status;

	if (read_command(&x, command, err) < 0)
		return err->status;
	if (mutants && (x.time_ns || x.shards > 1 || sim_command_value(command, "resume")))
		return sim_fail(
			err, SIM_USAGE,
			"explore: --time, --shard and --resume cannot be used in a mutant search");
	if (mutants && (filter_of(&x) || x.steer))
		return sim_fail(err, SIM_USAGE, "explore: --%s cannot be used in a mutant search",
				x.steer ? "steer" : filter_of(&x));
	/* The default folder is created only for a failure. */
	if (sim_command_value(command, "bundles") && sim_output_folder(x.bundles, err) < 0)
		return -1;
	sim_job_interruptible();
	if (mutants)
		return explore_mutants(&x, sim_command_value(command, "mutant"),
				       sim_command_value(command, "seeds") != NULL, err);
	x.shared = mmap(NULL, sizeof(*x.shared), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS,
			-1, 0);
	if (x.shared == MAP_FAILED)
		return sim_fail(err, SIM_UNKNOWN, "cannot allocate shared memory: %s",
				strerror(errno));
	run(&x, began);
	status = status_of(&x, err);
	if (status >= 0 || err->status != SIM_USAGE)
		explore_report(&x, began, command);
	munmap(x.shared, sizeof(*x.shared));
	free(x.known);
	free(x.failed);
	if (x.out >= 0)
		close(x.out);
	return status;
}
