/* rehome replay: the bundle, the run, and what there is to say about it. */
#include "sim/tools/replay/replay.h"

#include <errno.h>
#include <glob.h>
#include <inttypes.h>
#include <jansson.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "common/base/mutant.h"
#include "common/base/shell_text.h"
#include "sdl/view/trace.h"
#include "sim/base/json_text.h"
#include "sim/verb/command.h"
#include "sim/base/places.h"
#include "sim/tools/replay/journal.h"
#include "sim/tools/replay/recorded.h"
#include "sim/tools/replay/step.h"
#include "sim/tools/replay/tell.h"
#include "sim/script/script.h"

#define EVENT_LOG "virtual.rec"

struct replay {
	bool real;
	bool short_timers; /* an earlier release recorded it without realistic mode */
	char scenario[PATH_MAX];
	char topology[PATH_MAX];
	char name[512]; /* the scenario's path when it was run */
	char commit[64];
	char verdict[16];
	uint64_t hash;
	int64_t day_ns;
	struct sim_run_options options;
	struct recorded recorded; /* of the real host */
	/* While it goes on. */
	struct journal journal;
	struct sim_run run;
};

/* ---- the bundle ---------------------------------------------------------------------- */

static const char *text_in(const json_t *o, const char *key)
{
	const char *text = json_string_value(json_object_get(o, key));

	return text ? text : "";
}

static int read_run(struct replay *r, const char *dir, const json_t *o, struct sim_error *err)
{
	json_int_t speed = json_integer_value(json_object_get(o, "speed"));
	json_int_t cluster = json_integer_value(json_object_get(o, "cluster"));

	r->real = !strcmp(text_in(o, "host"), "real");
	r->short_timers = !json_is_true(json_object_get(o, "realistic"));
	r->day_ns = json_integer_value(json_object_get(o, "day_ns"));
	r->recorded.cluster = (uint8_t)cluster;
	if (speed < 1 || speed > 1000 ||
	    (r->real ? cluster < 1 || cluster > 254 : !*text_in(o, "trace_hash")))
		return sim_fail(err, SIM_USAGE,
				"%s/run.json is invalid or was written by an older build", dir);
	snprintf(r->name, sizeof(r->name), "%s", text_in(o, "scenario"));
	snprintf(r->commit, sizeof(r->commit), "%s", text_in(o, "commit"));
	snprintf(r->verdict, sizeof(r->verdict), "%s", text_in(o, "verdict"));
	r->hash = strtoull(text_in(o, "trace_hash"), NULL, 16);
	r->options = (struct sim_run_options){
		.seed = strtoull(text_in(o, "seed"), NULL, 10),
		.speed = (int)speed,
		.busy_ms = (int)json_integer_value(json_object_get(o, "busy_ms")),
		.calm = json_is_true(json_object_get(o, "calm")),
		.strictness = json_is_true(json_object_get(o, "strict")) ? SIM_STRICT_ALWAYS
									 : SIM_STRICT_ON_REQUEST,
		.strict_budgets = json_is_true(json_object_get(o, "strict_budgets")),
		.topology = r->topology,
		.quiet = true,
	};
	if (mutants_from_decimal(text_in(o, "mutants"), &r->options.mutants) < 0)
		return sim_fail(err, SIM_USAGE,
				"%s/run.json uses unknown mutants; replay it with the release that "
				"wrote it",
				dir);
	return 0;
}

/* Explains why dir/run.json cannot be read, and names a bundle nearby if there is one. */
static int no_bundle(const char *dir, int error, struct sim_error *err)
{
	const char *suffix = strrchr(dir, '.');
	bool scenario = error == ENOTDIR && suffix && !strcmp(suffix, ".lua");
	const char *what = scenario	      ? "a scenario, which 'rehome run' runs"
			   : error == ENOTDIR ? "a file"
					      : "a directory without run.json";
	char pattern[PATH_MAX];
	glob_t found;
	int n = (int)strlen(dir);

	if (access(dir, F_OK) < 0 || (error != ENOENT && error != ENOTDIR))
		return sim_fail(err, SIM_USAGE, "%s: there is no bundle: %s", dir, strerror(error));
	/* explore saves the bundle NAME beside NAME.lua. */
	if (scenario)
		snprintf(pattern, sizeof(pattern), "%.*s/run.json", n - 4, dir);
	else
		snprintf(pattern, sizeof(pattern), "%.*s/*/run.json", n - (dir[n - 1] == '/'), dir);
	if (glob(pattern, 0, NULL, &found) == 0) {
		*strrchr(found.gl_pathv[0], '/') = '\0';
		sim_fail(err, SIM_USAGE, "%s is %s; to replay %s, use: rehome replay %s", dir,
			 scenario ? what : "a directory of bundles",
			 scenario ? "its bundle" : "one of them", SHELL_PATH(found.gl_pathv[0]));
	} else {
		sim_fail(err, SIM_USAGE,
			 "%s is %s; replay needs a bundle directory, such as "
			 "rehome-report/NAME-virtual-1",
			 dir, what);
	}
	globfree(&found);
	return -1;
}

/* A bundle is published without its scenario and topology, which can hold passwords. */
static int find_inputs(struct replay *r, const char *dir, struct sim_error *err)
{
	if (access(r->scenario, F_OK) == 0 || access(r->topology, F_OK) == 0)
		return 0;
	if (access(r->name, F_OK) < 0)
		return sim_fail(err, SIM_USAGE,
				"%s has no scenario.lua, and there is no %s; replay it in the "
				"directory in which it ran",
				dir, r->name);
	snprintf(r->scenario, sizeof(r->scenario), "%s", r->name);
	r->options.topology = NULL;
	return 0;
}

static int read_bundle(struct replay *r, const char *dir, struct sim_error *err)
{
	char path[PATH_MAX];
	json_t *o;
	int result;

	snprintf(path, sizeof(path), "%s/run.json", dir);
	snprintf(r->scenario, sizeof(r->scenario), "%s/scenario.lua", dir);
	snprintf(r->topology, sizeof(r->topology), "%s/topology.lua", dir);
	if (access(path, R_OK) < 0)
		return no_bundle(dir, errno, err);
	o = sim_json_file(path, err);
	if (!o)
		return -1;
	result = read_run(r, dir, o, err);
	json_decref(o);
	return result < 0 || r->real ? result : find_inputs(r, dir, err);
}

/* ---- running ------------------------------------------------------------------------- */

static void run_again(void *arg, const struct sim_watch *watch)
{
	struct replay *r = arg;
	struct sim_run_options o = r->options;

	o.watch = watch;
	sim_run_free(&r->run);
	sim_scenario_run(&r->run, r->scenario, &o);
}

static void stepped(void *arg, struct sim_host *host)
{
	struct journal *j = arg;
	size_t n;

	journal_take(j, sim_host_programs(host, &n)[0].record);
}

static const char *verdict_name(enum sim_exit verdict)
{
	return verdict == SIM_PASSED ? "passed" : verdict == SIM_FAILED ? "failed" : "unknown";
}

static void tell_commit(const struct replay *r)
{
	char here[64];

	sim_place_commit(here, sizeof(here));
	if (*r->commit && strcmp(here, r->commit) != 0)
		printf("recorded at commit %s, this is %s: %s\n", r->commit, here,
		       r->real ? "the programs may have changed between them"
			       : "a seed is reproducible only on the same commit");
	if (r->short_timers)
		puts("it was recorded with the short timers and lenient rules of an earlier "
		     "release, which this one cannot reproduce; replay it with that release");
}

static void tell_difference(const struct journal *j)
{
	if (!j->differs) {
		puts(j->recorded ? "the signals that remain in the bundle all match"
				 : "the bundle has no event log to compare with");
		return;
	}
	if (j->begins_later)
		puts("the first signals of the run are missing from the bundle; among the rest:");
	printf("first difference: signal %" PRIu64 "\n  recorded: %s\n  now:      %s\n", j->differs,
	       *j->was ? j->was : "end of run", *j->is ? j->is : "end of run");
}

/* Is it the same run? */
static bool tell(const struct replay *r)
{
	const struct sim_run *run = &r->run;
	bool same = run->trace_hash == r->hash && !strcmp(verdict_name(run->verdict), r->verdict);

	printf("replay: %s, seed %" PRIu64 ": %" PRIu64 " signals, %zu fault%s, %lld ms\n", r->name,
	       r->options.seed, r->journal.signals, r->journal.faults_n,
	       r->journal.faults_n == 1 ? "" : "s", (long long)(run->took_ns / 1000000));
	if (run->verdict != SIM_PASSED)
		printf("%s\n", run->err.text);
	printf("verdict: %s%s%s\n", verdict_name(run->verdict),
	       strcmp(verdict_name(run->verdict), r->verdict) ? ", recorded as " : ", as recorded",
	       strcmp(verdict_name(run->verdict), r->verdict) ? r->verdict : "");
	if (run->trace_hash == r->hash) {
		printf("trace hash: %016" PRIx64 ", as recorded\n", r->hash);
		if (!r->journal.recorded)
			puts("the bundle has no event log; only the verdict and the trace hash "
			     "were compared");
		return same;
	}
	printf("trace hash: %016" PRIx64 ", recorded as %016" PRIx64 "\n", run->trace_hash,
	       r->hash);
	tell_difference(&r->journal);
	tell_commit(r);
	return same;
}

/* ---- a real one ---------------------------------------------------------------------- */

static void run_recorded(void *arg, const struct sim_watch *watch)
{
	struct replay *r = arg;

	recorded_run(&r->recorded, watch);
}

static int replay_real(struct replay *r, const char *dir, bool step, struct sim_error *err)
{
	const struct sim_watch watch = { stepped, &r->journal };
	int status;

	if (recorded_open(&r->recorded, dir, err) < 0) {
		recorded_close(&r->recorded);
		return err->status;
	}
	journal_begin(&r->journal, NULL, r->recorded.starts[0].beginning.time_ns, r->day_ns);
	run_recorded(r, &watch);
	printf("replay: %s, real-time run: %zu programs from their event logs, %zu fault%s\n",
	       r->name, r->recorded.n, r->journal.faults_n, r->journal.faults_n == 1 ? "" : "s");
	status = (int)tell_recorded(&r->recorded, r->day_ns, stdout);
	if (status == SIM_FAILED)
		tell_commit(r);
	if (step && step_prompt(&r->journal, run_recorded, r, stdin, stdout, err) < 0)
		status = err->status;
	journal_free(&r->journal);
	recorded_close(&r->recorded);
	return status;
}

/* ---- a virtual one ------------------------------------------------------------------- */

static int replay_virtual(struct replay *r, const char *dir, bool step, struct sim_error *err)
{
	const struct sim_watch watch = { stepped, &r->journal };
	struct sdl_record *recorded;
	int status;

	if (recorded_attach(&recorded, dir, EVENT_LOG, err) < 0)
		return err->status;
	journal_begin(&r->journal, recorded, 0, SDL_TRACE_VIRTUAL_DAY_NS);
	run_again(r, &watch);
	journal_end(&r->journal);
	if (r->run.verdict == SIM_USAGE && !r->journal.signals) {
		*err = r->run.err;
		status = SIM_USAGE;
	} else if (r->run.trace_hash == r->hash && r->journal.differs && !r->journal.begins_later) {
		/* A log that has overflowed may be aligned differently, so it proves nothing. */
		sim_fail(err, SIM_USAGE,
			 "%s/" EVENT_LOG " is damaged: the trace hash matches, but signal %" PRIu64
			 " of the event log does not",
			 dir, r->journal.differs);
		status = SIM_USAGE;
	} else {
		status = tell(r) ? SIM_PASSED : SIM_FAILED;
		err->text[0] = '\0';
		if (step && step_prompt(&r->journal, run_again, r, stdin, stdout, err) < 0)
			status = err->status;
	}
	sim_run_free(&r->run);
	journal_free(&r->journal);
	sdl_record_destroy(&recorded);
	return status;
}

/* Mistakes that are made on purpose, beside those of the run itself. */
static int add_mutants(struct replay *r, const char *names, struct sim_error *err)
{
	const char *unknown;

	if (names && mutants_by_name(names, &r->options.mutants, &unknown) < 0)
		return sim_fail(err, SIM_USAGE,
				"replay: there is no mutant '%.60s'; 'rehome mutants' lists them",
				unknown);
	r->recorded.mutants = r->options.mutants;
	return 0;
}

int sim_replay_command(struct sim_command *command, struct sim_error *err)
{
	struct replay *r = calloc(1, sizeof(*r));
	const char *dir = sim_command_value(command, "bundle");
	bool step = sim_command_value(command, "step") != NULL;
	int status;

	if (!r)
		abort();
	if (read_bundle(r, dir, err) < 0 ||
	    add_mutants(r, sim_command_value(command, "mutant"), err) < 0)
		status = err->status;
	else
		status = r->real ? replay_real(r, dir, step, err)
				 : replay_virtual(r, dir, step, err);
	free(r);
	return status;
}
