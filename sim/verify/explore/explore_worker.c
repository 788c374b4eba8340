/* What a worker does with a seed. */
#include "sim/verify/explore/explore_private.h"

#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#include "common/base/checked.h"
#include "sim/base/job.h"
#include "sim/verify/explore/pool.h"

#define STEER_AFTER    200 /* seeds; until then, most transitions are rare */
#define STEER_PATIENCE 8   /* variations in a row without a rare transition */
#define SWEEP_ONE_IN   10  /* seeds; it gets one variation */
#define RACES_ONE_IN   3   /* the same among seeds of races, whose variations are all aimed */
#define AIM_ONE_IN     3   /* of the other variations */
#define STEER_MAX      100 /* variations of one seed */

char *pool_memory;

int64_t explore_now(void)
{
	struct timespec t;

	clock_gettime(CLOCK_MONOTONIC, &t);
	return (int64_t)t.tv_sec * 1000000000 + t.tv_nsec;
}

struct watch_breach explore_death(int status)
{
	bool hung = WIFSIGNALED(status) && WTERMSIG(status) == SIGPROF;
	struct watch_breach b = { .broken = true, .rule = hung ? WATCH_LIVELOCK : WATCH_CRASH };

	snprintf(b.text, sizeof(b.text), "%s %d", WIFSIGNALED(status) ? "signal" : "exit status",
		 WIFSIGNALED(status) ? WTERMSIG(status) : WEXITSTATUS(status));
	return b;
}

static void run_variation(struct explore_job *job, struct trial *t)
{
	memcpy(job->varied, t->plan->steps, t->plan->steps_n * sizeof(*job->varied));
	job->varied_n = t->plan->steps_n;
	job->varied_rest_ns = t->plan->rest_ns;
	trial_run(t);
	job->varied_n = 0;
}

static bool add_interruption(const struct sweep *s, struct plan *plan, struct prng *dice)
{
	const size_t point = sweep_draw(s, dice);
	const enum sweep_fault fault = (enum sweep_fault)prng_below(dice, SWEEP_FAULTS);
	const unsigned victim = fault != SWEEP_CUT && prng_chance(dice, 1, 2)
					? s->points[point].program
					: (unsigned)prng_below(dice, s->programs_n);

	return sweep_vary(s, plan, point, victim, fault);
}

/* Interrupts a recovery of the plan at one of its signals, or its transient states. If that fails, it
 * replaces the plan and its breach replaces that of the trial. */
static void interrupt(struct explore *x, struct explore_job *job, struct plan *plan,
		      struct trial *trial, struct prng *dice)
{
	const struct sweep *s = trial->sweep;
	struct plan *varied = checked_malloc(sizeof(*varied));
	struct trial t = { .plan = varied, .coverage = trial->coverage };

	memcpy(varied, plan, offsetof(struct plan, steps) + plan->steps_n * sizeof(*plan->steps));
	if (s->aim ? aim_vary(s->aim, varied, dice)
		   : s->points_n && add_interruption(s, varied, dice)) {
		run_variation(job, &t);
		atomic_fetch_add(&x->shared->interruptions, 1);
	}
	if (t.breach.broken) {
		*plan = *varied;
		trial->breach = t.breach;
	}
	free(varied);
}

/* Runs variations of the plan, and continues from each that takes a rare transition. If one fails, it
 * replaces the plan and its breach replaces that of the trial. */
static void steer(struct explore *x, struct explore_job *job, struct plan *plan,
		  struct trial *trial)
{
	struct plan *varied = checked_malloc(sizeof(*varied));
	size_t after = trial->rare_after;
	struct prng dice;

	prng_key(&dice, plan->seed, "explore", "variations");
	for (unsigned n = 0, dull = 0; n < STEER_MAX && dull < STEER_PATIENCE; n++, dull++) {
		struct trial t = { .plan = varied, .coverage = trial->coverage };

		*varied = *plan;
		plan_vary(varied, after, &dice);
		run_variation(job, &t);
		atomic_fetch_add(&x->shared->variations, 1);
		if (t.breach.broken || t.rare_after)
			*plan = *varied;
		if (t.rare_after) {
			after = t.rare_after;
			dull = 0;
		}
		trial->breach = t.breach;
		if (t.breach.broken || atomic_load(&x->shared->stop) || *sim_job_signal)
			break;
	}
	free(varied);
}

/* What to record for a second run of the seed; NULL if it gets none. */
static struct sweep *new_sweep(const struct explore *x, const struct plan *plan, struct prng *dice)
{
	const bool again = prng_chance(dice, 1, plan->races ? RACES_ONE_IN : SWEEP_ONE_IN);
	struct sweep *s;

	if (plan_seed_model(plan->seed) || !((again && !plan->history) || x->steer))
		return NULL;
	s = checked_calloc(1, sizeof(*s));
	if (plan->races || (!plan->history && prng_chance(dice, 1, AIM_ONE_IN)))
		s->aim = aim_new();
	return s;
}

/* Draws, lives, writes the result; a breach leaves its bundle. */
static void live(struct explore *x, struct explore_job *job, struct plan *plan)
{
	bool failed[PLAN_STEPS_MAX] = { false };
	struct trial trial = { .plan = plan, .failed = failed, .coverage = &x->shared->coverage };
	json_t *pairs;
	uint64_t seed = atomic_load(&job->seed);
	struct sim_error err = { 0 };
	int64_t began = explore_now();
	struct prng dice;

	prng_key(&dice, seed, "explore", "interruption");
	if (plan_draw(plan, seed, &err) < 0) {
		trial.breach = (struct watch_breach){ .broken = true, .rule = WATCH_UP };
		snprintf(trial.breach.text, sizeof(trial.breach.text), "%.390s", err.text);
	} else {
		trial.sweep = new_sweep(x, plan, &dice);
		trial_run(&trial);
	}
	pairs = explore_count_cells(x->shared, &trial);
	if (trial.sweep && !trial.breach.broken)
		interrupt(x, job, plan, &trial, &dice);
	free(trial.sweep ? trial.sweep->aim : NULL);
	free(trial.sweep);
	if (x->steer && !trial.breach.broken && trial.rare_after && !plan_seed_model(seed) &&
	    atomic_load(&x->shared->done) >= STEER_AFTER)
		steer(x, job, plan, &trial);
	explore_write(x, seed, &trial, pairs, (double)(explore_now() - began) / 1e6);
	atomic_fetch_add(&x->shared->signals, trial.signals);
	atomic_fetch_add(&x->shared->done, 1);
	if (!trial.breach.broken)
		return;
	atomic_fetch_add(&x->shared->broken, 1);
	atomic_store(&job->doing, EXPLORE_LEAVES);
	if (plan->topology)
		explore_bundle(x, plan, &trial.breach);
}

static void inherit(struct explore *x, struct explore_job *job, struct plan *plan)
{
	struct watch_breach breach = explore_death(atomic_load(&job->status));
	struct sim_error err = { 0 };

	atomic_store(&job->doing, EXPLORE_LEAVES);
	if (plan_draw(plan, atomic_load(&job->seed), &err) < 0)
		return;
	if (job->varied_n) {
		memcpy(plan->steps, job->varied, sizeof(plan->steps));
		plan->steps_n = job->varied_n;
		plan->rest_ns = job->varied_rest_ns;
		job->varied_n = 0;
	}
	explore_bundle(x, plan, &breach);
}

static void work(struct explore *x, struct explore_job *job,
		 void (*how)(struct explore *x, struct explore_job *job, struct plan *plan))
{
	struct plan *plan = checked_malloc(sizeof(*plan));

	how(x, job, plan);
	plan_free(plan);
	free(plan);
	atomic_store(&job->doing, EXPLORE_NOTHING);
}

static void start_pool(void)
{
	void *memory = mmap(NULL, POOL_SIZE, PROT_READ | PROT_WRITE,
			    MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);

	if (memory == MAP_FAILED)
		return;
	madvise(memory, POOL_SIZE, MADV_HUGEPAGE);
	pool_memory = memory;
}

void explore_worker(struct explore *x, unsigned number)
{
	struct explore_shared *s = x->shared;
	struct explore_job *job = &s->job[number];

	trial_prepare_heap();
	start_pool();
	if (atomic_load(&job->doing) == EXPLORE_INHERITS)
		work(x, job, inherit);
	while (!atomic_load(&s->stop) && !*sim_job_signal) {
		uint64_t i = atomic_fetch_add(&s->next, 1);
		uint64_t seed = x->first + i;

		if (i > x->last - x->first)
			break;
		if (i % x->shards != x->shard - 1 ||
		    (x->outside_only && !plan_seed_has_outside(seed) &&
		     plan_seed_model(seed) != PLAN_REGISTRATION) ||
		    (x->model && plan_seed_model(seed) != x->model) ||
		    (x->default_timers_only && !plan_seed_has_default_timers(seed)))
			continue;
		if (explore_known(x, seed)) {
			atomic_fetch_add(&s->resumed, 1);
			continue;
		}
		atomic_store(&job->seed, seed);
		atomic_store(&job->doing, EXPLORE_LIVES);
		work(x, job, live);
	}
	_exit(0);
}
