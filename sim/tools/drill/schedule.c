/*
 * Runs the rows. They mostly wait for timers, so several run at once, each in its own cluster. A row whose
 * result may be due to the others runs again alone. So does the restart, which can leave state behind.
 */
#include "sim/tools/drill/drill.h"

#include <string.h>

#include "common/base/checked.h"
#include "sim/base/job.h"
#include "sim/base/output.h"
#include "sim/base/proc.h"

#define BATCH_MAX	   (DRILL_ROWS + DRILL_OTHERS)
#define SAMPLE_S	   0.5
#define WAITING_MAX	   3.0 /* threads, on average */
#define WAITING_MAX_FASTER 0.5 /* with --clock-rate */

struct batch {
	struct drill *d;
	struct drill_row *rows[BATCH_MAX];
	size_t n;
	unsigned jobs;
	int64_t sampled_ns;
	double waited_s[SERIES_JOBS_MAX]; /* by job, until then */
};

static int save(const struct drill *d, struct drill_row *row, struct sim_error *err)
{
	struct sim_output out;

	if (asprintf(&row->path, "%s/%s.lua", d->scenarios, row->name) < 0)
		abort();
	if (sim_output_open(&out, row->path, SIM_OUTPUT_REPLACE, err) < 0)
		return -1;
	drill_write_scenario(d, row, out.file);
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

/* Why nothing more is run; NULL = it goes on. */
static const char *stop_of(const struct drill *d)
{
	return *sim_job_signal			       ? "the drill was interrupted"
	       : d->timeout_ms && remaining_ns(d) <= 0 ? "--timeout expired"
	       : *d->stopped			       ? d->stopped
						       : NULL;
}

static void give_up(const struct drill *d, struct drill_row *row)
{
	json_t *why = json_sprintf("It %s%s%s.", *d->stopped ? "was not run" : "did not finish",
				   stop_of(d) ? ", because " : "", stop_of(d) ? stop_of(d) : "");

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

	if (!strcmp(series_text(&row->result, "class"), "ended") && !stop_of(d))
		snprintf(d->stopped, sizeof(d->stopped), "the cluster was shut down");
	else if (!probe && !stop_of(d))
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
	if (!strcmp(series_text(r, "class"), "ended") && (stop_of(b->d) || !shared))
		give_up(b->d, row);
	else if (shared && r->verdict != SIM_PASSED &&
		 (r->verdict != SIM_FAILED || b->d->exclusive))
		row->result.told = NULL;
	json_incref(row->result.told);
	if (row->kind != DRILL_HEALTHY)
		drill_show_rows(b->d);
	return !(shared && b->d->exclusive) && !*b->d->stopped;
}

static void on_status(void *arg, const struct series *s, const struct series_job *jobs)
{
	const struct batch *b = arg;

	drill_show_progress(b->d, s, jobs);
}

/* Another row starts only if those that are running have hardly had to wait for a processor. */
static bool has_room(void *arg, const struct series_job *jobs)
{
	struct batch *b = arg;
	double elapsed_s = (double)(series_now() - b->sampled_ns) / 1e9, waited_s = 0;

	if (elapsed_s < SAMPLE_S)
		return false;
	for (unsigned i = 0; i < b->jobs; i++) {
		double total_s = (double)sim_proc_times(jobs[i].pid, true).waited_ns / 1e9;

		if (total_s > b->waited_s[i])
			waited_s += total_s - b->waited_s[i];
		b->waited_s[i] = total_s;
	}
	b->sampled_ns = series_now();
	return waited_s / elapsed_s < (b->d->clock_rate > 1 ? WAITING_MAX_FASTER : WAITING_MAX);
}

static void run_batch(struct batch *b)
{
	const struct series_observer observer = { on_result, has_room, on_status, b,
						  b->d->supervisor ? delegate : NULL };
	struct series s = {
		.options = { .real = true,
			     .allow_spawn = true,
			     .seed = 1,
			     .speed = 1,
			     .clock_rate = b->d->clock_rate,
			     .relay = b->d->relay,
			     .report = b->d->report },
		.items = checked_calloc(BATCH_MAX, sizeof(*s.items)),
		.items_n = b->n,
		.jobs = b->jobs,
		.rounds = 1,
		.retries = b->jobs == 1 || b->n == 1,
		.limit_ns = b->d->timeout_ms ? remaining_ns(b->d) | 1 : 0,
		.form = SERIES_OBSERVED,
		.observer = &observer,
	};

	for (size_t i = 0; i < b->n; i++)
		s.items[i].path = checked_strdup(b->rows[i]->path);
	if (!stop_of(b->d))
		series_run(&s, sim_job_signal);
	series_forget(&s);
}

static bool is_due(const struct drill_row *row)
{
	return !*row->skipped && !row->result.told;
}

static void run_remaining(struct drill *d, struct drill_row *rows, size_t n, unsigned jobs)
{
	struct batch b = { .d = d, .jobs = jobs, .sampled_ns = series_now() };

	/* The longest rows start first. */
	for (size_t i = n; jobs > 1 && i-- > 0;)
		if (is_due(&rows[i]) && rows[i].kind >= DRILL_REPEATED)
			b.rows[b.n++] = &rows[i];
	for (struct drill_row *row = rows; row < rows + n; row++)
		if (is_due(row) &&
		    (jobs == 1 || (row->kind < DRILL_REPEATED && row->kind != DRILL_RESTART)))
			b.rows[b.n++] = row;
	run_batch(&b);
}

static int run_rows(struct drill *d, struct drill_row *rows, size_t n, struct sim_error *err)
{
	int status = 0;

	for (size_t i = 0; i < n && status == 0 && !stop_of(d); i++)
		status = *rows[i].skipped ? 0 : save(d, &rows[i], err);
	/* A faster clock leaves more rows unknown, and the long ones would take minutes alone. */
	for (int pass = 0; pass < (d->clock_rate > 1 ? 2 : 1); pass++)
		if (status == 0 && d->jobs > 1 && !d->exclusive)
			run_remaining(d, rows, n, d->jobs);
	if (status == 0)
		run_remaining(d, rows, n, 1);
	for (size_t i = 0; i < n; i++)
		if (is_due(&rows[i]))
			give_up(d, &rows[i]);
	return status;
}

int drill_run(struct drill *d, struct sim_error *err)
{
	int status;

	d->began_ns = series_now();
	drill_show_begin(d);
	status = run_rows(d, &d->healthy, 1, err);
	if (d->healthy.result.verdict != SIM_PASSED) {
		for (size_t i = 0; stop_of(d) && i < d->rows_n; i++)
			give_up(d, &d->rows[i]);
		return status;
	}
	drill_plan_others(d);
	status = run_rows(d, d->others, d->others_n, err);
	drill_plan(d);
	drill_show_profile(d);
	drill_show_rows(d);
	if (status == 0)
		status = run_rows(d, d->rows, d->rows_n, err);
	drill_show_rows(d);
	return status;
}
