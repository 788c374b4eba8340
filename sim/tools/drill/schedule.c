/*
 * Runs the rows, each in its own cluster, and as many at once as the processors allow: a few if the clock
 * skips, and many if they wait in real time. A row whose result may be due to the others runs again alone.
 * The restart, which can leave state behind, starts last.
 */
#include "sim/tools/drill/drill.h"

#include <string.h>

#include "common/base/checked.h"
#include "sim/base/job.h"
#include "sim/base/output.h"
#include "sim/base/proc.h"

#define SAMPLE_S    0.25
#define STEADY_S    1.0 /* between two samples of a row that has run for STARTUP_S */
#define STARTUP_S   3.0
#define EARLY_ROWS  (size_t)6
#define WAITING_MAX 5.0 /* threads, on average */

struct batch {
	struct drill *d;
	const char *report;
	struct drill_row **rows;
	size_t n;
	unsigned jobs;
	int64_t sampled_ns;
	struct load {
		int64_t ns, waited_ns; /* the job's last sample */
		double waiting;	       /* threads, on average since the one before */
	} loads[SERIES_JOBS_MAX];
};

int drill_save(const struct drill *d, struct drill_row *row, const char *directory,
	       struct sim_error *err)
{
	struct sim_output out;

	if (asprintf(&row->path, "%s/%s.lua", directory, row->name) < 0)
		abort();
	if (sim_output_open(&out, row->path, SIM_OUTPUT_REPLACE, err) < 0)
		return -1;
	drill_write_scenario(d, row, out.file);
	out.secret = true; /* it has the password and the command */
	return sim_output_commit(&out, err);
}

/* The healthy run has shown that the application works alone. */
static bool is_conflict(const struct drill_row *row)
{
	const char *log = series_text(&row->result, "log");
	const char *milestone = row->kind == DRILL_HEALTHY ? "started" : "faulted";

	return row->result.verdict == SIM_FAILED &&
	       (!drill_finding(row, milestone) || strcasestr(log, "address already in use") ||
		strcasestr(log, "address in use"));
}

static int64_t remaining_ns(const struct drill *d)
{
	return d->began_ns + d->timeout_ms * 1000000 - series_now();
}

const char *drill_stopped(const struct drill *d)
{
	return *sim_job_signal			       ? "the drill was interrupted"
	       : d->timeout_ms && remaining_ns(d) <= 0 ? "--timeout expired"
	       : *d->stopped			       ? d->stopped
						       : NULL;
}

static void give_up(const struct drill *d, struct drill_row *row)
{
	json_t *why = json_sprintf("It %s%s%s.", *d->stopped ? "was not run" : "did not finish",
				   drill_stopped(d) ? ", because " : "",
				   drill_stopped(d) ? drill_stopped(d) : "");

	if (!row->result.told)
		row->result.told = json_object();
	row->result.verdict = SIM_UNKNOWN;
	json_object_set_new(row->result.told, "class", json_string("ended"));
	json_object_set_new(row->result.told, "why", why);
}

static json_t *delegate(void *arg, const char *path)
{
	const struct drill *d = ((struct batch *)arg)->d;
	json_t *told = drill_ask(d, json_pack("{s:s, s:s}", "path", path, "report", d->report));

	return told ? told : json_pack("{s:s}", "class", "ended");
}

/* An attached row that ends before its fault has found what an earlier row left behind. */
static void check_restored(struct drill *d, struct drill_row *row)
{
	json_t *probe = json_object_get(row->result.told, "probe");

	if (!strcmp(series_text(&row->result, "class"), "ended") && !drill_stopped(d))
		snprintf(d->stopped, sizeof(d->stopped), "the cluster was shut down");
	else if (!probe && !drill_stopped(d))
		snprintf(d->stopped, sizeof(d->stopped), "%s could not start", row->name);
	if (row->kind == DRILL_HEALTHY || row->result.verdict != SIM_FAILED ||
	    !drill_finding(row, "code") || drill_finding(row, "faulted"))
		return;
	snprintf(d->stopped, sizeof(d->stopped), "the application stopped working before %s",
		 row->name);
	row->result.verdict = SIM_UNKNOWN;
	json_object_set_new(
		probe, "cause",
		json_sprintf(
			"The application has not worked since the previous row or its repair. %s",
			drill_text(row, "cause")));
	json_object_set_new(probe, "code", json_string("not-restored"));
}

static bool on_result(void *arg, const struct series_result *r)
{
	struct batch *b = arg;
	struct drill_row *row = b->rows[r->number - 1];
	bool shared = b->jobs > 1 && b->n > 1;

	row->result = (struct series_result){ .verdict = r->verdict,
					      .told = r->told,
					      .took_s = r->took_s };
	if (b->d->supervisor)
		check_restored(b->d, row);
	b->d->exclusive = b->d->exclusive || (shared && is_conflict(row));
	if (!strcmp(series_text(r, "class"), "ended") && (drill_stopped(b->d) || !shared))
		give_up(b->d, row);
	else if (shared && r->verdict != SIM_PASSED &&
		 (r->verdict != SIM_FAILED || b->d->exclusive))
		row->result.told = NULL;
	json_incref(row->result.told);

	return !(shared && b->d->exclusive) && !*b->d->stopped;
}

static void on_status(void *arg, const struct series *s, const struct series_job *jobs)
{
	const struct batch *b = arg;

	drill_show_progress(b->d, s, jobs);
}

static double waiting_in(const struct series_job *job, struct load *l, int64_t now)
{
	int64_t waited_ns;

	if (job->pid <= 0)
		return 0;
	if (l->ns < job->began_ns)
		*l = (struct load){ .ns = job->began_ns };
	/* A sample reads two files for each thread. */
	if ((double)(l->ns - job->began_ns) > STARTUP_S * 1e9 &&
	    (double)(now - l->ns) < STEADY_S * 1e9)
		return l->waiting;
	waited_ns = sim_proc_times(job->pid, true).waited_ns;
	l->waiting = waited_ns > l->waited_ns
			     ? (double)(waited_ns - l->waited_ns) / (double)(now - l->ns)
			     : 0;
	l->waited_ns = waited_ns;
	l->ns = now;
	return l->waiting;
}

/* Another row starts only if those that are running have hardly had to wait for a processor. */
static bool has_room(void *arg, const struct series_job *jobs)
{
	struct batch *b = arg;
	double waiting = 0;

	if ((double)(series_now() - b->sampled_ns) / 1e9 < SAMPLE_S)
		return false;
	for (unsigned i = 0; i < b->jobs; i++)
		waiting += waiting_in(&jobs[i], &b->loads[i], series_now());
	b->sampled_ns = series_now();
	return waiting < WAITING_MAX;
}

static void run_batch(struct batch *b)
{
	const struct series_observer observer = { on_result, has_room, on_status, b,
						  b->d->supervisor ? delegate : NULL };
	struct series s = {
		.options = { .real = true,
			     .allow_spawn = true,
			     .quiet = true,
			     .seed = 1,
			     .speed = 1,
			     .clock_rate = b->d->clock_rate,
			     .relay = b->d->relay,
			     .report = b->report },
		.items = checked_calloc(b->n + 1, sizeof(*s.items)),
		.items_n = b->n,
		.jobs = b->jobs,
		.rounds = 1,
		.limit_ns = b->d->timeout_ms ? remaining_ns(b->d) | 1 : 0,
		.form = SERIES_OBSERVED,
		.observer = &observer,
	};

	for (size_t i = 0; i < b->n; i++)
		s.items[i].path = checked_strdup(b->rows[i]->path);
	series_run(&s, sim_job_signal);
	series_forget(&s);
}

static bool is_due(const struct drill_row *row)
{
	return !*row->skipped && !row->result.told;
}

/* The longest rows start first, so that no processor is idle for long at the end. */
static int by_length(const void *a, const void *b, void *drill)
{
	const struct drill_row *x = *(struct drill_row *const *)a,
			       *y = *(struct drill_row *const *)b;
	const long long longer_s = drill_row_seconds(drill, y) - drill_row_seconds(drill, x);

	if (longer_s)
		return longer_s > 0 ? 1 : -1;
	return x < y ? -1 : 1;
}

/* So that the first results come soon, every second of the first rows is one of the shortest. */
static void mix_in_short_rows(struct batch *b)
{
	for (size_t i = 0; i < 2 * EARLY_ROWS && i < b->n; i += 2) {
		struct drill_row *shortest = b->rows[b->n - 1];

		memmove(&b->rows[i + 1], &b->rows[i], (b->n - 1 - i) * sizeof(struct drill_row *));
		b->rows[i] = shortest;
	}
}

/* The restart can leave a lock file that stops all later rows. It joins the others only if some of them
 * must end first, and so have shown that instances do not exclude each other. */
static bool may_add_restart(const struct batch *b)
{
	return b->jobs == 1 || b->n > b->jobs;
}

static int run_remaining(struct batch b, struct drill_row *rows, size_t n, const char *scenarios,
			 struct sim_error *err)
{
	int status = 0;

	b.rows = checked_calloc(n + 1, sizeof(struct drill_row *));
	b.sampled_ns = series_now();
	for (struct drill_row *row = rows; row < rows + n; row++)
		if (is_due(row) && row->kind != DRILL_RESTART)
			b.rows[b.n++] = row;
	if (b.jobs > 1) {
		qsort_r(b.rows, b.n, sizeof(struct drill_row *), by_length, b.d);
		mix_in_short_rows(&b);
	}
	for (struct drill_row *row = rows; row < rows + n; row++)
		if (is_due(row) && row->kind == DRILL_RESTART && may_add_restart(&b))
			b.rows[b.n++] = row;
	for (size_t i = 0; i < b.n && status == 0 && !drill_stopped(b.d); i++) {
		free(b.rows[i]->path);
		status = drill_save(b.d, b.rows[i], scenarios, err);
	}
	if (status == 0 && b.n && !drill_stopped(b.d))
		run_batch(&b);
	free(b.rows);
	return status;
}

static int run_in(struct drill *d, struct drill_row *rows, size_t n, const char *scenarios,
		  const char *report, struct sim_error *err)
{
	struct batch b = { .d = d, .report = report, .jobs = d->jobs };
	int status = 0;

	if (d->jobs > 1 && !d->exclusive)
		status = run_remaining(b, rows, n, scenarios, err);
	b.jobs = 1;
	if (status == 0 && (!*d->shrinking || d->jobs == 1 || d->exclusive))
		status = run_remaining(b, rows, n, scenarios, err);
	for (size_t i = 0; i < n; i++)
		if (is_due(&rows[i]))
			give_up(d, &rows[i]);
	return status;
}

static int run_rows(struct drill *d, struct drill_row *rows, size_t n, struct sim_error *err)
{
	return run_in(d, rows, n, d->scenarios, d->report, err);
}

static int run_trials(struct drill *d, struct drill_row *rows, size_t n, struct sim_error *err)
{
	char directory[sizeof(d->report) + 16];
	int status;

	snprintf(directory, sizeof(directory), "%s/trials", d->report);
	status = run_in(d, rows, n, directory, directory, err);
	sim_remove_tree(directory);
	return status;
}

int drill_run(struct drill *d, struct sim_error *err)
{
	int status;

	d->began_ns = series_now();
	drill_show_begin(d);
	do
		status = run_rows(d, &d->healthy, 1, err);
	while (status == 0 && !drill_stopped(d) && drill_add_callers(d));
	if (d->healthy.result.verdict != SIM_PASSED) {
		for (size_t i = 0; drill_stopped(d) && i < d->rows_n; i++)
			give_up(d, &d->rows[i]);
		return status;
	}
	drill_plan_others(d);
	status = run_rows(d, d->others, d->others_n, err);
	drill_plan(d);
	drill_show_duration(d);
	if (status == 0)
		status = run_rows(d, d->rows, d->rows_n, err);
	return status == 0 ? drill_shrink(d, run_trials, err) : status;
}
