/* One scenario on both hosts: what applications were told has to be the same, and at the same time. */
#include "sim/tools/run/series.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/mutant.h"
#include "common/base/shell_text.h"

static constexpr int64_t TOLERANCE_NS = 1'000'000'000;

void parity_repeat(struct sim_run *run, struct mutant_set mutants)
{
	char names[MUTANTS_NAMES_SIZE], speed[32] = "";

	mutants_names(mutants, names, sizeof(names));
	if (run->options.speed > 1)
		snprintf(speed, sizeof(speed), " --speed %d", run->options.speed);
	snprintf(run->repeat, sizeof(run->repeat), "rehome run %s --parity --seed %llu%s%s%s%s",
		 SHELL_PATH(run->path), (unsigned long long)run->options.seed, speed,
		 run->options.strictness == SIM_STRICT_ALWAYS ? " --strict" : "",
		 *names ? " --mutant " : "", names);
}

static void set_verdict(struct sim_run *run, enum sim_exit verdict, enum sim_blame blame)
{
	run->verdict = verdict;
	run->blame = blame;
}

/* Returns the first difference, which the caller frees, and sets the real run's verdict by it. */
static char *compare(const struct sim_run *virtual, struct sim_run *real)
{
	char *difference = sim_saw_differ(virtual->saw, real->saw);

	if (!difference)
		difference = sim_saw_differ_in_time(virtual, real, TOLERANCE_NS + real->slack_ns);
	if (difference) {
		if (real->options.calm)
			set_verdict(real, SIM_FAILED, SIM_BLAME_PRODUCT);
		else
			set_verdict(real, SIM_UNKNOWN, SIM_BLAME_HARNESS);
		return difference;
	}
	/* A slow machine can explain a smaller difference. */
	difference = sim_saw_differ_in_time(virtual, real, TOLERANCE_NS);
	if (difference)
		set_verdict(real, SIM_UNKNOWN, SIM_BLAME_OVERLOAD);
	return difference;
}

/* Repeats the virtual run with each action at the time that it had in the real one. */
static void follow(struct sim_run *virtual, const struct sim_run *real, const char *path)
{
	struct sim_run_options o = virtual->options;

	o.follows = real;
	o.quiet = true;
	sim_run_free(virtual);
	sim_scenario_run(virtual, path, &o);
}

void parity_run(struct sim_run *run, const char *path, const struct sim_run_options *options,
		const char *const bundles[2], enum series_retention retention)
{
	struct sim_run *virtual = calloc(1, sizeof(*virtual));
	struct sim_run_options o = *options;
	char *difference;

	if (!virtual)
		abort();
	o.saw = true;
	o.real = false;
	o.bundle = bundles[0];
	/* A verb that strikes while something is under way strikes it at another place each time. Scenarios that
	 * live on that are taken as they are. */
	o.calm = true;
	sim_scenario_run(virtual, path, &o);
	if (virtual->verdict == SIM_FAILED) {
		sim_run_free(virtual);
		o.calm = false;
		sim_scenario_run(virtual, path, &o);
	}
	if (virtual->verdict != SIM_PASSED) {
		*run = *virtual;
		free(virtual);
		return;
	}
	o.real = o.quiet = true; /* the story has been told */
	o.mutants = MUTANTS_NONE;
	o.bundle = bundles[1];
	sim_scenario_run(run, path, &o);
	if (run->verdict == SIM_PASSED && o.calm)
		follow(virtual, run, path);
	if (virtual->verdict != SIM_PASSED) {
		sim_run_free(run);
		*run = *virtual;
		parity_repeat(run, options->mutants);
		free(virtual);
		return;
	}
	difference = run->verdict == SIM_PASSED ? compare(virtual, run) : NULL;
	if (difference) {
		snprintf(run->err.text, sizeof(run->err.text), "%s: %s%s%s%s%s%s", path,
			 o.calm ? "" : "the scenario depends on timing, so this may be a race: ",
			 difference, *virtual->bundle ? "\nboth runs are in " : "", virtual->bundle,
			 *run->bundle ? " and " : "", run->bundle);
		parity_repeat(run, options->mutants);
	}
	if (!*run->unwritten)
		memcpy(run->unwritten, virtual->unwritten, sizeof(run->unwritten));
	if (run->verdict == SIM_PASSED)
		series_retain(virtual, retention);
	free(difference);
	sim_run_free(virtual);
	free(virtual);
}
