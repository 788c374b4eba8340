/* The process of one run: it runs the scenario and tells its result as one JSON object. */
#include "sim/tools/run/series.h"

#include <fcntl.h>
#include <limits.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "common/base/crash.h"
#include "common/base/hash.h"
#include "sim/base/job.h"
#include "sim/base/json_text.h"
#include "sim/base/output.h"
#include "sim/host/run_dir.h"
#include "sim/tools/run/kept.h"

static void interruptible(struct sim_run_options *o)
{
	sigset_t none;

	sim_job_interruptible();
	sim_job_catch(SIGALRM);
	sim_job_catch(SIGTERM); /* job_end() sends it, even if the command ignores it */
	o->interrupted = sim_job_signal;
	sigemptyset(&none);
	sigprocmask(SIG_SETMASK, &none, NULL);
}

/* A line per clause that the scenario asserts, for the clause map. Others may be called the same: each has a
 * file for its place. */
static void write_verdicts(const struct sim_run *run)
{
	const char *dir = getenv("REHOME_VERDICTS");
	char path[1024], place[PATH_MAX];
	uint64_t key = hash64_text(0, realpath(run->path, place) ? place : run->path);
	struct sim_output out;
	struct sim_error unread;

	if (!dir || !*dir) {
		if (!run->options.report)
			return;
		dir = "rehome-report/verdicts";
	}
	snprintf(path, sizeof(path), "%s/scenario-%s-%016llx-%s.jsonl", dir, run->title,
		 (unsigned long long)key, run->options.real ? "real" : "virtual");
	if (sim_output_open(&out, path, SIM_OUTPUT_REPLACE, &unread) < 0)
		return;
	for (size_t i = 0; i < run->judged_n; i++) {
		json_t *o;

		if (!run->judged[i].clause[0])
			continue;
		o = json_pack("{s:o, s:s, s:s, s:s}", "scenario", sim_json_text(run->path),
			      "clause", run->judged[i].clause, "host",
			      run->options.real ? "real" : "virtual", "verdict",
			      series_verdict(run->judged[i].verdict));
		if (o)
			json_dumpf(o, out.file, JSON_COMPACT);
		fputc('\n', out.file);
		json_decref(o);
	}
	sim_output_commit(&out, &unread);
}

/* ---- telling ------------------------------------------------------------------------------- */

static json_t *ms(int64_t ns)
{
	return ns < 0 ? json_null() : json_real((double)(ns / 1000) / 1000.0);
}

static json_t *judged_of(const struct sim_run *run)
{
	json_t *list = json_array();

	for (size_t i = 0; i < run->judged_n; i++) {
		const struct sim_judged *j = &run->judged[i];

		json_array_append_new(
			list, json_pack("{s:s, s:i, s:o, s:o, s:s, s:o}", "clause", j->clause,
					"line", j->line, "text", sim_json_text(j->text), "seen",
					sim_json_text(j->seen), "verdict",
					series_verdict(j->verdict), "took_ms", ms(j->took_ns)));
	}
	return list;
}

void worker_tell(const struct sim_run *run, const char *kept, int to)
{
	json_t *o = json_object();
	char hash[20];
	FILE *f = fdopen(to, "w");

	if (!f)
		_exit(SIM_UNKNOWN);
	snprintf(hash, sizeof(hash), "%016llx", (unsigned long long)run->trace_hash);
	json_object_set_new(o, "verdict", json_string(series_verdict(run->verdict)));
	json_object_set_new(o, "class", json_string(sim_blame_name(run->blame)));
	json_object_set_new(o, "why",
			    sim_json_text(run->verdict == SIM_PASSED ? "" : run->err.text));
	json_object_set_new(o, "bundle", sim_json_text(run->bundle));
	json_object_set_new(o, "repeat", sim_json_text(run->repeat));
	json_object_set_new(o, "hash", json_string(run->options.real ? "" : hash));
	json_object_set_new(o, "times", sim_run_times(run));
	json_object_set_new(o, "judged", judged_of(run));
	json_object_set_new(o, "refusals", sim_run_refusals(run));
	json_object_set_new(o, "warnings", sim_run_warnings(run));
	json_object_set_new(o, "effects", run->effects ? json_incref(run->effects) : json_array());
	json_object_set_new(o, "explained", json_boolean(run->explained));
	json_object_set_new(o, "log", sim_json_text(run->log ? run->log : ""));
	json_object_set_new(o, "asserts", json_boolean(run->asserts));
	json_object_set_new(o, "unstruck", sim_json_text(run->unstruck));
	json_object_set_new(o, "last", sim_json_text(run->last ? run->last : ""));
	json_object_set_new(o, "state", sim_json_text(run->state ? run->state : ""));
	json_object_set_new(o, "ladder", sim_json_text(run->ladder ? run->ladder : ""));
	json_object_set_new(o, "kept", sim_json_text(kept));
	if (run->options.speed > 1)
		json_object_set_new(o, "speed", json_integer(run->options.speed));
	if (run->options.clock_rate)
		json_object_set_new(o, "clock_rate", json_integer(run->options.clock_rate));
	if (run->options.challenge && run->verdict == SIM_PASSED)
		json_object_set_new(o, "challenge",
				    json_pack("{s:i, s:i, s:i}", "faults", (int)run->challenged,
					      "needed", (int)run->needed, "undecided",
					      (int)run->undecided));
	json_object_set(o, "probe", run->probe);
	json_dumpf(o, f, JSON_COMPACT);
	json_decref(o);
	fclose(f);
}

/* ---- a cluster that stays -------------------------------------------------------------------- */

struct last {
	bool repeats; /* what is unknown runs again, with a cluster of its own */
	int told;
};

static void stay(void *arg, struct sim_run *run, struct sim_host *host,
		 const struct sim_run_dir *dir)
{
	struct last *last = arg;

	if (run->verdict == SIM_PASSED || (run->verdict == SIM_UNKNOWN && last->repeats))
		return;
	if (*sim_job_signal && *sim_job_signal != SIGALRM) /* SIGALRM is --timeout */
		return;
	*sim_job_signal = 0;
	if (sim_host_is_virtual(host)) {
		fflush(stdout);
		fprintf(stderr, "%s\n", run->err.text);
		kept_prompt(host);
		return;
	}
	if (last->told < 0)
		return;
	kept_detach();
	sim_job_release();
	worker_tell(run, dir->name, last->told);
	last->told = -1;
	kept_serve(host, dir->path);
	/* Its verdict was told; what follows takes the cluster away. */
}

static void judge_bundle(struct sim_run *run)
{
	char text[sizeof(run->unwritten) + 40];

	if (!*run->unwritten)
		return;
	if (run->verdict == SIM_PASSED) {
		run->verdict = SIM_UNKNOWN;
		run->blame = SIM_BLAME_HARNESS;
		sim_fail(&run->err, SIM_UNKNOWN, "%s: ", run->path);
	} else {
		sim_error_append(&run->err, "\n");
	}
	snprintf(text, sizeof(text), "the bundle is incomplete: %s", run->unwritten);
	sim_error_append(&run->err, text);
}

void worker_run(const struct series *s, const struct series_job *job, int told)
{
	struct sim_run *run = calloc(1, sizeof(*run));
	struct sim_run_options o = s->options;
	struct last last = { job->result.attempt <= s->retries, told };
	const enum series_retention retention = series_retention(s, job->result.number);
	char paths[2][SERIES_PATH_SIZE];
	const char *bundles[2] = { NULL, NULL };
	sigset_t all;

	if (!run)
		abort();
	setvbuf(stdout, NULL, _IOLBF, 0);
	interruptible(&o);
	if (s->observer && s->observer->delegate)
		_exit(!!json_dumpfd(s->observer->delegate(s->observer->arg, job->result.item->path),
				    told, 0));
	crash_tell("rehome");
	o.seed = job->result.seed;
	o.doing = job->page->doing;
	o.explain = true;
	o.small_report = s->bundles == BUNDLES_SMALL;
	o.brief = retention >= RETAIN_BRIEF && !s->parity;
	for (int real = o.real && !s->parity; o.report && real <= o.real; real++)
		if (series_bundle(s, job->result.item, real, o.seed, paths[real]))
			bundles[real] = paths[real];
	o.bundle = bundles[o.real];
	if (s->keep) {
		o.over = stay;
		o.over_arg = &last;
	}
	if (s->parity)
		parity_run(run, job->result.item->path, &o, bundles, retention);
	else
		sim_scenario_run(run, job->result.item->path, &o);
	if (run->verdict == SIM_PASSED && run->reruns)
		challenge_run(run);
	sigfillset(&all);
	sigprocmask(SIG_SETMASK, &all, NULL); /* a signal would cut the result short */
	judge_bundle(run);
	series_retain(run, retention);
	if (run->verdict != SIM_USAGE && !s->observer && !mutants_any(&run->options.mutants))
		write_verdicts(run); /* with mutants it says nothing about the program */
	fflush(stdout);
	if (last.told >= 0)
		worker_tell(run, "", last.told);
	sim_run_free(run);
	free(run);
	exit(0);
}
