/* What was asked: options, and which exclude each other. */
#include "sim/tools/run/run.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "common/base/mutant.h"
#include "sim/base/job.h"
#include "sim/base/output.h"
#include "sim/clock/clock.h"
#include "sim/tools/run/series.h"
#include "sim/verb/listen.h"

bool series_on_terminal(void)
{
	const char *term = getenv("TERM");

	return isatty(1) && term && strcmp(term, "dumb") != 0;
}

static bool flag(const struct sim_command *c, const char *name)
{
	return sim_command_value(c, name) != NULL;
}

static void read_options(const struct sim_command *c, struct sim_run_options *o)
{
	const char *seed = sim_command_value(c, "seed");
	const char *speed = sim_command_value(c, "speed");
	const char *host = sim_command_value(c, "host");
	const char *report = sim_command_value(c, "report");

	o->real = host && !strcmp(host, "real");
	o->seed = seed ? strtoull(seed, NULL, 10) : 1;
	o->speed = speed ? (int)strtol(speed, NULL, 10) : 1;
	o->report = report ? report : "rehome-report";
	if (flag(c, "no-report"))
		o->report = NULL;
	o->narrate = flag(c, "narrate");
	o->rewrite = flag(c, "rewrite");
	o->scoring = flag(c, "scoreboard") ? SIM_SCORE_ALL : SIM_SCORE_NONE;
	o->step = flag(c, "step");
	o->strictness = flag(c, "strict") ? SIM_STRICT_ALWAYS : SIM_STRICT_BY_DEFAULT;
	o->strict_budgets = flag(c, "strict-budgets");
	o->challenge = flag(c, "challenge");
	o->allow_spawn = flag(c, "allow-spawn");
	o->real = o->real || flag(c, "parity");
}

static int read_mutants(const struct sim_command *c, struct sim_run_options *o,
			struct sim_error *err)
{
	const char *names = sim_command_value(c, "mutant");
	const char *unknown;

	if (!names)
		return 0;
	if (o->real && !flag(c, "parity"))
		return sim_fail(err, SIM_USAGE, "run: --mutant requires --host=virtual");
	if (mutants_by_name(names, &o->mutants, &unknown) < 0)
		return sim_fail(err, SIM_USAGE,
				"run: there is no mutant '%.60s'; 'rehome mutants' lists them",
				unknown);
	return 0;
}

/* What changes how a run is looked at, and nothing of the run. */
static int read_looks(const struct sim_command *c, struct sim_run_options *o, struct sim_error *err)
{
	const char *trace = sim_command_value(c, "trace");
	const char *size = sim_command_value(c, "record-size");
	const char *busy = sim_command_value(c, "busy");
	int64_t busy_ns = busy ? sim_time_parse(busy) : 0;
	unsigned long mib = size ? strtoul(size, NULL, 10) : 0;

	if (sim_command_value(c, "report") && !o->report)
		return sim_fail(err, SIM_USAGE,
				"run: --report and --no-report cannot be used together");
	if (o->real && trace)
		return sim_fail(err, SIM_USAGE,
				"run: --trace requires --host=virtual; for a real-time run, see "
				"the traces in the bundle or use 'rehome trace'");
	if (size && (mib < 1 || mib > 1024))
		return sim_fail(err, SIM_USAGE, "run: --record-size must be 1 to 1024 (MiB)");
	o->record_size = mib << 20;
	if (busy && (o->real || busy_ns < 1000000 || busy_ns > 1000000000))
		return sim_fail(err, SIM_USAGE,
				"run: --busy must be 1ms to 1s and requires --host=virtual");
	o->busy_ms = (int)(busy_ns / 1000000);
	return 0;
}

/* A count of at least 1; `none` where it was not given. */
int series_read_count(const struct sim_command *c, const char *name, unsigned none, unsigned max,
		      unsigned *value, struct sim_error *err)
{
	const char *text = sim_command_value(c, name);
	unsigned long n = text ? strtoul(text, NULL, 10) : none;

	if (text && (n < 1 || n > max))
		return sim_fail(err, SIM_USAGE, "%s: --%s must be 1 to %u", c->verb->name, name,
				max);
	*value = (unsigned)n;
	return 0;
}

int series_read_clock_rate(const struct sim_command *c, int *rate, struct sim_error *err)
{
	unsigned n = 0;

	if (series_read_count(c, "clock-rate", SIM_CLOCK_UNLIMITED, SIM_CLOCK_RATE_MAX, &n, err) <
	    0)
		return -1;
	*rate = (int)n;
	return 0;
}

static int read_clock(const struct sim_command *c, struct sim_run_options *o, struct sim_error *err)
{
	if (flag(c, "clock-rate") && !o->real && !flag(c, "parity"))
		return sim_fail(
			err, SIM_USAGE,
			"run: --clock-rate requires --host=real; virtual time does not wait "
			"for a clock");
	return series_read_clock_rate(c, &o->clock_rate, err);
}

static int read_relay(const struct sim_command *c, struct series *s, struct sim_error *err)
{
	const struct sim_relay_options *relay = &s->options.relay;

	if (sim_listen_read_relay(c, &s->options.relay, err) < 0)
		return -1;
	if (relay->on && (!s->options.real || s->parity))
		return sim_fail(err, SIM_USAGE, "run: --relay requires --host=real");
	if (s->jobs > 1 && (relay->fixed ? relay->port : relay->listen))
		return sim_fail(err, SIM_USAGE,
				"run: parallel runs cannot share the relay's port; omit --jobs, or "
				"use --relay-at 0");
	return 0;
}

int series_read_shard(const struct sim_command *c, struct series_choice *choice,
		      struct sim_error *err)
{
	const char *text = sim_command_value(c, "shard");
	char rest;

	choice->shard = choice->shards = 1;
	if (text && (sscanf(text, "%u/%u%c", &choice->shard, &choice->shards, &rest) != 2 ||
		     choice->shard < 1 || choice->shard > choice->shards))
		return sim_fail(err, SIM_USAGE,
				"%s: --shard %.40s: expected I/N with I from 1 to N, such as 1/4",
				c->verb->name, text);
	return 0;
}

/* In `--junit *.lua`, the shell makes the first scenario the value of the option. */
int series_read_output(const struct sim_command *c, const char *name, const char **path,
		       struct sim_error *err)
{
	const char *dot;

	*path = sim_command_value(c, name);
	dot = *path ? strrchr(*path, '.') : NULL;
	if (dot && (!strcasecmp(dot, ".lua") || !strcasecmp(dot, ".transcript")))
		return sim_fail(err, SIM_USAGE,
				"%s: --%s %s could overwrite an input; name an output file that "
				"does not end in %s",
				c->verb->name, name, *path, dot);
	return 0;
}

static int read_series(const struct sim_command *c, struct series *s, struct sim_error *err)
{
	const char *limit = sim_command_value(c, "timeout");

	s->until_fail = flag(c, "until-fail");
	s->bundles = flag(c, "full-bundles")	? BUNDLES_FULL
		     : flag(c, "small-bundles") ? BUNDLES_SMALL
						: BUNDLES_DEFAULT;
	s->keep = flag(c, "keep");
	s->parity = flag(c, "parity");
	s->list = flag(c, "list");
	s->brief = flag(c, "brief");
	if (series_read_output(c, "junit", &s->junit, err) < 0 ||
	    series_read_output(c, "summary", &s->summary, err) < 0 ||
	    series_read_output(c, "trace", &s->trace, err) < 0)
		return -1;
	s->limit_ns = limit ? sim_time_parse(limit) : 0;
	if (limit && s->limit_ns < 1000000)
		return sim_fail(err, SIM_USAGE,
				"run: --timeout %.40s: expected a time such as 30s or 10m", limit);
	if (flag(c, "tap") && flag(c, "json"))
		return sim_fail(err, SIM_USAGE, "run: --tap and --json cannot be used together");
	s->form = flag(c, "tap") ? SERIES_TAP : flag(c, "json") ? SERIES_JSON : SERIES_LINES;
	if (s->parity && (sim_command_value(c, "host") || s->keep || s->options.step))
		return sim_fail(err, SIM_USAGE,
				"run: --parity runs on both backends and cannot be used with "
				"--host, --keep or --step");
	if (series_read_count(c, "jobs", 1, SERIES_JOBS_MAX, &s->jobs, err) < 0 ||
	    series_read_count(c, "repeat", s->until_fail ? 0 : 1, 1000000, &s->rounds, err) < 0 ||
	    series_read_count(c, "retry-unknown", 0, 100, &s->retries, err) < 0)
		return -1;
	if (s->options.step && (s->jobs > 1 || s->form != SERIES_LINES))
		return sim_fail(err, SIM_USAGE,
				"run: --step is interactive and cannot be used with --jobs, --tap "
				"or --json");
	if (flag(c, "watch") && (s->keep || s->list || s->options.rewrite))
		return sim_fail(err, SIM_USAGE,
				"run: --watch cannot be used with --keep, --list or --rewrite");
	if (s->keep && s->jobs > 1)
		return sim_fail(err, SIM_USAGE,
				"run: --keep keeps one cluster and cannot be used with --jobs");
	if (s->trace && s->jobs > 1)
		return sim_fail(err, SIM_USAGE,
				"run: --trace writes one file and cannot be used with --jobs");
	return 0;
}

/* How it is shown, now that it is known how many there are. */
static void read_view(struct series *s)
{
	bool one = s->items_n == 1 && s->rounds == 1;

	s->terminal = s->form == SERIES_LINES && !job_talks(s) && series_on_terminal();
	s->stream = s->form == SERIES_LINES && s->jobs == 1 &&
		    (one || s->options.narrate || s->options.step);
	s->brief = s->brief && one;
}

/* A person is at the terminal: the prompt is theirs at once. */
static void enter(const struct series *s)
{
	char rehome[PATH_MAX] = "rehome";
	ssize_t n = readlink("/proc/self/exe", rehome, sizeof(rehome) - 1);

	if (n > 0)
		rehome[n] = '\0';
	if (*s->kept && isatty(0) && isatty(1) && s->form == SERIES_LINES)
		execl(rehome, "rehome", "--cluster", s->kept, "shell", (char *)NULL);
}

/* Two outputs in one regular file would overwrite each other. Their folders exist. */
static bool same_output(const char *a, const char *b)
{
	const char *paths[2] = { a, b };
	char resolved[2][2 * PATH_MAX], folder[PATH_MAX], real[PATH_MAX];
	struct stat st;

	if (!a || !b || !strncmp(a, "/dev/", 5) || (stat(a, &st) == 0 && !S_ISREG(st.st_mode)))
		return false;
	for (int i = 0; i < 2; i++) {
		const char *name = basename(paths[i]);

		if (realpath(paths[i], resolved[i]))
			continue;
		snprintf(folder, sizeof(folder), "%.*s.", (int)(name - paths[i]), paths[i]);
		if (!realpath(folder, real))
			return false;
		snprintf(resolved[i], sizeof(resolved[i]), "%s/%s", real, name);
	}
	return !strcmp(resolved[0], resolved[1]);
}

/* Called after the scenarios were read, so that they are known as inputs, and before any of them runs. */
static int prepare_outputs(const struct series *s, struct sim_error *err)
{
	const char *paths[] = { s->junit, s->summary, s->trace };

	for (int i = 0; i < 3; i++) {
		if (paths[i] && sim_output_prepare(paths[i], err) < 0)
			return -1;
		for (int k = 0; k < i; k++)
			if (same_output(paths[k], paths[i]))
				return sim_fail(
					err, SIM_USAGE,
					"run: %s is named for two outputs; give each its own file",
					paths[i]);
	}
	return s->junit ? sim_job_expect(s->junit, SIM_JOB_JUNIT, err) : 0;
}

/* One that fails does not keep the others from being written. */
static int write_results(const struct series *s, struct sim_error *err)
{
	int junit = s->junit ? junit_write(s, err) : 0;

	return s->summary && summary_write(s, err) < 0 ? -1 : junit;
}

/* Nothing can run. A pipeline still gets results, and not those of an earlier run. */
static void reject(struct series *s)
{
	bool any = s->items_n || s->skips_n;
	struct sim_error err;

	if (s->list)
		return;
	if (any)
		series_reject(s);
	if (prepare_outputs(s, &err) < 0 || (any && write_results(s, &err) < 0))
		fprintf(stderr, "rehome: %s\n", err.text);
}

static int can_hold_reports(const char *folder, struct sim_error *err)
{
	if (!folder || sim_output_folder(folder, err) == 0)
		return 0;
	sim_error_append(err, "; choose another folder with --report, or use --no-report");
	return -1;
}

static int run(struct series *s, struct sim_error *err)
{
	struct sim_output trace;
	bool unwritten;
	int status;

	if (s->list) {
		for (size_t i = 0; i < s->items_n; i++)
			if (s->form == SERIES_JSON)
				json_listed(&s->items[i]);
			else
				puts(s->items[i].path);
		return SIM_PASSED;
	}
	if (prepare_outputs(s, err) < 0 || can_hold_reports(s->options.report, err) < 0 ||
	    (s->trace && sim_output_open(&trace, s->trace, SIM_OUTPUT_STREAM, err) < 0))
		return err->status;
	if (s->trace)
		sim_output_protect(s->trace); /* a bundle that holds it must not be replaced */
	s->options.trace = s->trace ? trace.file : NULL;
	read_view(s);
	status = series_run(s, sim_job_signal);
	sim_job_checked(s->results_n);
	unwritten = s->trace && sim_output_commit(&trace, err) < 0;
	if (write_results(s, err) < 0 || unwritten) {
		err->status = SIM_UNKNOWN;
		return SIM_UNKNOWN;
	}
	err->text[0] = '\0';
	return status;
}

/* Returns after a signal. An error in a scenario is printed, because the next save may fix it. */
static int watch(const struct series *options, const struct series_choice *choice,
		 const struct sim_command *c, struct sim_error *err)
{
	json_t *changed = NULL; /* and not run yet; NULL = all */
	int status;

	do {
		struct series s = *options;
		json_t *before = saved_look(c), *read, *saved;

		status = series_select(&s, choice, c->rest, c->rest_n, err);
		read = saved_look(c);
		json_object_update_missing(before, read);
		json_decref(read);
		if (status == 0) {
			saved_select(&s, changed);
			status = run(&s, err);
			json_decref(changed);
			changed = json_object();
		}
		series_forget(&s);
		if (!json_object_size(before) || *sim_job_signal) {
			json_decref(before);
			break;
		}
		fflush(stdout);
		if (status && *err->text)
			fprintf(stderr, "rehome: %s\n", err->text);
		*err->text = '\0';
		saved = saved_wait(c, before);
		json_object_update(changed, saved);
		json_decref(saved);
	} while (!*sim_job_signal);
	json_decref(changed);
	return status;
}

int sim_run_command(struct sim_command *command, struct sim_error *err)
{
	struct series s = { 0 };
	struct series_choice choice = { .names = sim_command_value(command, "name"),
					.clauses = sim_command_value(command, "clause") };
	int status = -1;

	read_options(command, &s.options);
	if (s.options.speed < 1 || s.options.speed > 1000)
		return sim_fail(err, SIM_USAGE, "run: --speed must be 1 to 1000");
	if (read_mutants(command, &s.options, err) < 0 ||
	    series_read_shard(command, &choice, err) < 0 ||
	    read_clock(command, &s.options, err) < 0)
		return -1;
	if (read_looks(command, &s.options, err) == 0 && read_series(command, &s, err) == 0 &&
	    read_relay(command, &s, err) == 0) {
		sim_job_interruptible();
		if (flag(command, "watch"))
			return watch(&s, &choice, command, err);
		status = series_select(&s, &choice, command->rest, command->rest_n, err);
		if (status == 0)
			status = run(&s, err);
		else
			reject(&s);
	}
	series_forget(&s);
	if (*s.kept && !*sim_job_signal)
		enter(&s);
	return status;
}
