/* --challenge: reruns a scenario that has passed, and notes the faults that it does not depend on. */
#include "sim/tools/run/series.h"

#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "common/base/checked.h"
#include "sim/base/fork.h"
#include "sim/base/job.h"
#include "sim/base/json_text.h"

enum outcome { PASSES = 10, FAILS, UNCLEAR };

struct attempt {
	const char *path;
	struct sim_run_options options;
};

static int attempt_run(void *arg)
{
	const struct attempt *a = arg;
	const int null = open("/dev/null", O_WRONLY);
	enum outcome outcome = UNCLEAR;
	struct sim_run run = { 0 };

	if (null < 0 || dup2(null, STDOUT_FILENO) < 0 || dup2(null, STDERR_FILENO) < 0)
		return UNCLEAR;
	sim_scenario_run(&run, a->path, &a->options);
	if (run.verdict == SIM_PASSED)
		outcome = PASSES;
	else if (run.verdict == SIM_FAILED && !run.action_failed)
		outcome = FAILS;
	sim_run_free(&run);
	return (int)outcome;
}

/* A rerun has its own process, so that nothing in it can change the verdict. */
static enum outcome attempt(struct attempt *a, json_t *rerun)
{
	struct sim_fork copy;
	int status = 0;

	a->options.rerun = rerun;
	fflush(NULL);
	if (*sim_job_signal || sim_fork_start(&copy, attempt_run, a) < 0)
		return UNCLEAR;
	while (waitpid(copy.pid, &status, 0) < 0 && *sim_job_signal)
		kill(copy.pid, SIGTERM);
	status = WIFEXITED(status) ? WEXITSTATUS(status) : UNCLEAR;
	return status == PASSES || status == FAILS ? (enum outcome)status : UNCLEAR;
}

static void add_note(struct sim_run *run, const json_t *rerun, const char *message)
{
	struct sim_report_warning w = { .file = run->path,
					.line = (int)json_integer_value(
						json_object_get(rerun, "line")),
					.code = "challenge",
					.note = true };
	size_t at = run->warnings_n++;

	snprintf(w.message, sizeof(w.message), "%s", message);
	run->warnings = checked_realloc(run->warnings, run->warnings_n * sizeof(w));
	for (; at > 0 && run->warnings[at - 1].line > w.line; at--)
		run->warnings[at] = run->warnings[at - 1];
	run->warnings[at] = w;
}

/* The user has asked a question that now has no answer. */
static void end_early(struct sim_run *run, const json_t *rerun)
{
	run->verdict = SIM_UNKNOWN;
	run->blame = SIM_BLAME_ENDED;
	sim_fail(&run->err, SIM_UNKNOWN, "%s:%d: the scenario passed, but its challenge %s at '%s'",
		 run->path, (int)json_integer_value(json_object_get(rerun, "line")),
		 *sim_job_signal == SIGALRM ? "ran out of time (--timeout)" : "was interrupted",
		 sim_json_string(rerun, "fault"));
}

/* Returns the index of the next fault's first rerun. */
static size_t challenge_fault(struct sim_run *run, struct attempt *a, size_t i)
{
	json_t *first = json_array_get(run->reruns, i), *rerun;
	enum outcome result = PASSES;

	for (; (rerun = json_array_get(run->reruns, i)) &&
	       json_equal(json_object_get(rerun, "number"), json_object_get(first, "number"));
	     i++) {
		const enum outcome outcome = result == FAILS ? FAILS : attempt(a, rerun);

		result = outcome == PASSES ? result : outcome;
	}
	if (*sim_job_signal) {
		end_early(run, first);
		return SIZE_MAX;
	}
	run->challenged++;
	run->needed += result == FAILS;
	run->undecided += result == UNCLEAR;
	if (result != FAILS)
		add_note(run, first,
			 sim_json_string(first, result == PASSES ? "message" : "unclear"));
	return i;
}

void challenge_run(struct sim_run *run)
{
	const struct sim_run_options *o = &run->options;
	/* The simulation is faster, and answers the same question if the scenario passes there. */
	struct attempt a = { run->path,
			     { .real = o->real && !run->rehearsed,
			       .seed = o->seed,
			       .mutants = o->mutants,
			       .speed = o->speed,
			       .record_size = o->record_size,
			       .busy_ms = o->busy_ms,
			       .quiet = true,
			       .strictness = o->strictness,
			       .allow_spawn = o->allow_spawn,
			       .interrupted = o->interrupted } };

	if (a.options.real)
		a.options.clock_rate = o->clock_rate;
	for (size_t i = 0; i < json_array_size(run->reruns);) {
		json_t *rerun = json_array_get(run->reruns, i);

		if (run->attaches || !json_object_get(rerun, "without")) {
			add_note(run, rerun,
				 run->attaches ? "a scenario with c:attach cannot be challenged"
					       : sim_json_string(rerun, "message"));
			return;
		}
		snprintf(o->doing, SIM_DOING_SIZE, "challenging '%.150s'",
			 sim_json_string(rerun, "fault"));
		i = challenge_fault(run, &a, i);
	}
}
