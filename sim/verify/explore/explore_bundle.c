/* What a breach leaves behind: a scenario that fails in the same way, and the bundle of its run. */
#include "sim/verify/explore/explore_private.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/job.h"
#include "sim/base/output.h"
#include "sim/verify/explore/shrink.h"
#include "sim/script/script.h"

static int write_scenario(const struct plan *plan, const struct watch_breach *breach, bool prove,
			  const char *path, _Atomic bool *unsaved)
{
	struct sim_output out;
	struct sim_error err;
	int result = sim_output_open(&out, path, SIM_OUTPUT_REWRITE, &err);

	if (result == 0) {
		shrink_write(plan, breach, prove, out.file);
		out.secret = true; /* it has the topology */
		result = sim_output_commit(&out, &err);
	}
	if (result < 0) {
		fprintf(stderr, "rehome explore: %s\n", err.text);
		atomic_store(unsaved, true);
	}
	return result;
}

/* The breach as the plan has it now; who waits for what is told beside the bundle. */
static struct watch_breach breach_of(const struct plan *plan, struct mutant_set mutants,
				     const char *bundle)
{
	struct trial t = { .plan = plan, .mutants = mutants, .bundle = bundle };

	trial_run(&t);
	return t.breach;
}

static bool run_scenario(const struct plan *plan, struct mutant_set mutants, const char *path,
			 const char *bundle, enum watch_rule rule, bool complain,
			 _Atomic bool *unsaved)
{
	const struct sim_run_options o = { .seed = plan->seed,
					   .speed = plan->speed,
					   .mutants = mutants,
					   .bundle = bundle,
					   .record_size = TRIAL_RECORD_SIZE,
					   .quiet = true };
	struct sim_run *run = checked_calloc(1, sizeof(*run));
	bool fails;

	sim_scenario_run(run, path, &o);
	/* What does not come up is told by the scenario in its own words. */
	fails = run->verdict == SIM_FAILED &&
		(rule == WATCH_UP || strstr(run->err.text, watch_rule_clause(rule)));
	if (!fails && complain)
		printf("seed %llu: the scenario %s does not fail with %s: %s\n",
		       (unsigned long long)plan->seed, path, watch_rule_clause(rule),
		       *run->err.text ? run->err.text : "it passes");
	if (*run->unwritten) {
		fprintf(stderr, "rehome explore: %s\n", run->unwritten);
		atomic_store(unsaved, true);
	}
	sim_run_free(run);
	free(run);
	return fails;
}

bool explore_leave(struct plan *plan, const struct watch_breach *found, struct mutant_set mutants,
		   bool shrink, const char *path, _Atomic bool *unsaved)
{
	struct watch_breach breach = *found;
	char scenario[1100];
	bool fails;

	/* It is there before it is shrunk, so that a breach is never without one. */
	snprintf(scenario, sizeof(scenario), "%.1000s.lua", path);
	if (write_scenario(plan, &breach, true, scenario, unsaved) < 0)
		return false;
	if (found->rule == WATCH_LIVELOCK) /* each try would take minutes */
		return true;
	if (shrink)
		shrink_plan(plan, found->rule, mutants);
	else
		shrink_failed(plan, found->rule, mutants);
	if (found->rule == WATCH_CRASH) /* so it does the process that runs the scenario */
		return write_scenario(plan, &breach, true, scenario, unsaved) == 0;
	breach = breach_of(plan, mutants, NULL);
	if (!breach.broken || write_scenario(plan, &breach, true, scenario, unsaved) < 0)
		return false;
	/* A scenario is checked only from its c:rest on. Legs that disagree must do so in two successive
	 * checks, and only the plain c:rest waits for the second before it ends the calls. */
	fails = run_scenario(plan, mutants, scenario, path, breach.rule, false, unsaved) ||
		(write_scenario(plan, &breach, false, scenario, unsaved) == 0 &&
		 run_scenario(plan, mutants, scenario, path, breach.rule, true, unsaved));
	breach_of(plan, mutants, path);
	return fails;
}

int explore_unsaved(const struct explore *x, struct sim_error *err)
{
	return sim_fail(err, SIM_UNKNOWN,
			"explore: a failure could not be saved in %s; choose another folder with "
			"--bundles",
			x->bundles);
}

void explore_path(const struct explore *x, const char *name, char *path, size_t size)
{
	struct sim_error err;

	if (sim_job_folder(x->bundles, name, path, size, &err) < 0)
		snprintf(path, size, "%.900s/%s", x->bundles, name); /* writing it says why */
}

void explore_bundle(struct explore *x, struct plan *plan, const struct watch_breach *found)
{
	bool shrink = atomic_fetch_add(&x->shared->shrunk[found->rule], 1) < EXPLORE_SHRUNK_MAX;
	size_t steps_n = plan->steps_n;
	char name[80], path[1000];

	printf("\nseed %llu: %s: %s\n", (unsigned long long)plan->seed,
	       watch_rule_clause(found->rule), found->text);
	fflush(stdout);
	snprintf(name, sizeof(name), "%llu-%s", (unsigned long long)plan->seed,
		 watch_rule_def(found->rule)->name);
	explore_path(x, name, path, sizeof(path));
	if (explore_leave(plan, found, MUTANTS_NONE, shrink, path, &x->shared->unsaved))
		printf("seed %llu: minimized to %zu of %zu steps in %s.lua\n",
		       (unsigned long long)plan->seed, plan->steps_n, steps_n, path);
	fflush(stdout);
}
