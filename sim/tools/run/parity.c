/* One scenario on both hosts: what applications were told has to be the same, and at the same time. */
#include "sim/tools/run/series.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/base/mutant.h"
#include "common/base/shell_text.h"

/* Simulated loads, as for --busy. A machine that has kept a program waiting for longer was overloaded. */
static constexpr int LOADS_MS[] = { 2, 5, 10, 20, 30, 50, 100, 200 };
static constexpr int64_t STALLED_MAX_NS = 250'000'000;

static const char RACE[] = "The scenario has a race: simulated load changes its outcome too.";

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

/* Runs a simulation that keeps in step with the leader, in place of the one in *virtual. */
static void follow(struct sim_run *virtual, const struct sim_run *leader, struct sim_run_options o)
{
	o.follows = leader;
	o.quiet = true;
	sim_run_free(virtual);
	sim_scenario_run(virtual, leader->path, &o);
}

/* Returns the first difference that the real run's slack does not cover, which the caller frees. */
static char *compare(const struct sim_run *virtual, const struct sim_run *real)
{
	char *difference = sim_saw_differ(virtual->saw, real->saw);

	if (difference)
		return difference;
	return sim_saw_differ_in_time(virtual, real, SIM_SAW_TOLERANCE_NS + real->slack_ns);
}

enum load_effect { LOAD_CHANGES_NOTHING, LOAD_CHANGES_EVENTS, LOAD_FAILS };

/* Compares a simulation under load, in place of a real run. */
static enum load_effect try_load(const char *path, struct sim_run_options o, int busy_ms)
{
	struct sim_run *loaded = checked_calloc(1, sizeof(*loaded));
	struct sim_run *idle = checked_calloc(1, sizeof(*idle));
	enum load_effect effect = LOAD_FAILS;

	o.busy_ms = busy_ms;
	sim_scenario_run(loaded, path, &o);
	o.busy_ms = 0;
	if (loaded->verdict == SIM_PASSED)
		follow(idle, loaded, o);
	if (loaded->verdict == SIM_PASSED && idle->verdict == SIM_PASSED) {
		char *difference = compare(idle, loaded);

		effect = difference ? LOAD_CHANGES_EVENTS : LOAD_CHANGES_NOTHING;
		free(difference);
	}
	sim_run_free(idle);
	sim_run_free(loaded);
	free(idle);
	free(loaded);
	return effect;
}

/* Whether any simulated load has at least that effect on the scenario. */
static bool load_can(enum load_effect effect, const struct sim_run *virtual)
{
	struct sim_run_options o = virtual->options;

	o.follows = nullptr;
	o.mutants = MUTANTS_NONE;
	o.report = o.bundle = nullptr;
	o.trace = nullptr;
	o.explain = false;
	o.quiet = true;
	for (size_t i = 0; i < sizeof(LOADS_MS) / sizeof(LOADS_MS[0]); i++)
		if (try_load(virtual->path, o, LOADS_MS[i]) >= effect)
			return true;
	return false;
}

/* Makes the verdict unknown, and adds the reason to the message. */
static void blame_load(struct sim_run *run, const char *why)
{
	const size_t used = strlen(run->err.text);

	run->verdict = SIM_UNKNOWN;
	run->blame = SIM_BLAME_OVERLOAD;
	snprintf(run->err.text + used, sizeof(run->err.text) - used, "\n%s", why);
}

static void report(struct sim_run *real, const struct sim_run *virtual, const char *difference)
{
	real->verdict = SIM_FAILED;
	real->blame = SIM_BLAME_PRODUCT;
	snprintf(real->err.text, sizeof(real->err.text), "%s: %.1200s%s%s%s%s", real->path,
		 difference, *virtual->bundle ? "\nboth runs are in " : "", virtual->bundle,
		 *real->bundle ? " and " : "", real->bundle);
}

/* The real run has passed, and the simulation has followed it. */
static void judge(struct sim_run *real, const struct sim_run *virtual)
{
	if (virtual->verdict != SIM_PASSED) {
		report(real, virtual, virtual->err.text);
		blame_load(real, "The simulation fails only with the delays of the real run.");
		return;
	}

	const bool overloaded = real->stalled_ns > STALLED_MAX_NS;
	char *difference = compare(virtual, real);

	if (difference) {
		report(real, virtual, difference);
		if (overloaded)
			blame_load(real, "The machine was overloaded, which can cause this.");
		else if (load_can(LOAD_CHANGES_EVENTS, virtual))
			blame_load(real, RACE);
	} else if ((difference = sim_saw_differ_in_time(virtual, real, SIM_SAW_TOLERANCE_NS))) {
		report(real, virtual, difference);
		blame_load(real,
			   overloaded ? "The machine was overloaded, and this is within the slack."
				      : "A slow machine can cause this.");
	}
	free(difference);
}

/* Leaves the simulation in *virtual. Commands wait for events in progress unless that fails the
 * scenario, which then lives on injecting its faults in the middle of them. */
static void simulate(struct sim_run *virtual, const char *path, struct sim_run_options o)
{
	o.calm = true;
	sim_scenario_run(virtual, path, &o);
	if (virtual->verdict != SIM_FAILED)
		return;
	sim_run_free(virtual);
	o.calm = false;
	sim_scenario_run(virtual, path, &o);
}

void parity_run(struct sim_run *run, const char *path, const struct sim_run_options *options,
		const char *const bundles[2], enum series_retention retention)
{
	struct sim_run *virtual = checked_calloc(1, sizeof(*virtual));
	struct sim_run_options o = *options;

	o.saw = true;
	o.real = false;
	o.bundle = bundles[0];
	simulate(virtual, path, o);
	if (virtual->verdict != SIM_PASSED) {
		*run = *virtual;
		free(virtual);
		return;
	}
	o = virtual->options;	 /* with the scenario's own seed */
	o.real = o.quiet = true; /* the story has been told */
	o.mutants = MUTANTS_NONE;
	o.bundle = bundles[1];
	sim_scenario_run(run, path, &o);
	if (run->verdict == SIM_PASSED) {
		follow(virtual, run, virtual->options);
		judge(run, virtual);
	} else if (run->verdict == SIM_FAILED && load_can(LOAD_FAILS, virtual)) {
		blame_load(run, RACE);
	}
	if (run->verdict != SIM_PASSED)
		parity_repeat(run, options->mutants);
	if (!*run->unwritten)
		memcpy(run->unwritten, virtual->unwritten, sizeof(run->unwritten));
	if (run->verdict == SIM_PASSED)
		series_retain(virtual, retention);
	sim_run_free(virtual);
	free(virtual);
}
