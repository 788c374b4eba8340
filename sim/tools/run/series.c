/* The runs of a command, some of them beside each other, until there is none left or reason to stop. */
#include "sim/tools/run/series.h"

#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "common/base/checked.h"
#include "sim/base/json_text.h"

#define LOOK_MS	 100	       /* what runs is shown that often */
#define GRACE_NS 10000000000LL /* to end in order */

int64_t series_now(void)
{
	struct timespec t;

	clock_gettime(CLOCK_MONOTONIC, &t);
	return (int64_t)t.tv_sec * 1000000000 + t.tv_nsec;
}

const char *series_text(const struct series_result *r, const char *key)
{
	return sim_json_string(r->told, key);
}

const char *series_verdict(enum sim_exit verdict)
{
	static const char *const names[] = { "passed", "failed", "refused", "unknown" };

	return names[verdict];
}

/* ---- one after the other --------------------------------------------------------------------- */

struct course {
	struct series *s;
	const volatile sig_atomic_t *interrupted;
	struct series_job jobs[SERIES_JOBS_MAX];
	uint64_t next; /* of all runs, from 0 */
	unsigned running;
	bool over;	  /* nothing is started any more */
	const char *left; /* why what is left counts as unknown; NULL = it does not count */
};

static bool more(const struct course *c)
{
	const struct series *s = c->s;

	return !c->over && s->items_n && (!s->rounds || c->next < (uint64_t)s->items_n * s->rounds);
}

static void keep_result(struct series *s, const struct series_result *r)
{
	if (s->results_n == s->results_size) {
		s->results_size = s->results_size ? s->results_size * 2 : 64;
		s->results = checked_realloc(s->results, s->results_size * sizeof(*s->results));
	}
	s->results[s->results_n++] = *r;
	s->count[r->verdict]++;
}

/* Nobody has judged it. */
static void not_run(struct course *c, struct series_result *r, const char *reason)
{
	char why[100];

	snprintf(why, sizeof(why), "it was not run: %s", reason);
	r->verdict = SIM_UNKNOWN;
	r->told = json_pack("{s:s, s:s, s:s}", "verdict", "unknown", "class",
			    c->s->timed_out || *c->interrupted ? "ended" : "harness", "why", why);
	show_result(c->s, r);
	keep_result(c->s, r);
	if (c->s->observer)
		c->s->observer->result(c->s->observer->arg, r);
}

static void begin(struct course *c, struct series_job *job)
{
	const struct series *s = c->s;

	job->result.took_s = 0;
	job->result.told = NULL;
	job->result.output = NULL;
	if (job_start(c->s, job) < 0) {
		c->over = true;
		c->left = "cannot start a worker process";
		not_run(c, &job->result, c->left);
		return;
	}
	c->running++;
	show_started(s, job);
}

static struct series_result next_result(struct course *c)
{
	const struct series *s = c->s;
	uint64_t n = c->next++;

	return (struct series_result){
		.item = &s->items[n % s->items_n],
		.number = (size_t)n + 1,
		.seed = s->options.seed + n / s->items_n,
		.attempt = 1,
	};
}

static void ended(struct course *c, struct series_job *job)
{
	struct series *s = c->s;
	struct series_result *r = &job->result;
	bool again = r->verdict == SIM_UNKNOWN && r->attempt <= s->retries && !c->over &&
		     !*c->interrupted && !s->timed_out;

	c->running--;
	if (s->stream && r->output) {
		job->output_text = r->output;
		show_output(s, job, true);
		job->output_text = NULL;
	}
	if (again && s->form == SERIES_TAP)
		tap_retried(r);
	else
		show_result(s, r);
	if (again) {
		json_decref(r->told);
		free(r->output);
		r->attempt++;
		begin(c, job);
		return;
	}
	keep_result(s, r);
	if (s->observer && !s->observer->result(s->observer->arg, r))
		c->over = true;
	if ((s->until_fail || s->keep) && r->verdict != SIM_PASSED)
		c->over = true;
}

/* ---- time --------------------------------------------------------------------------------- */

static void end_all(struct course *c, int signal)
{
	c->over = true;
	for (unsigned i = 0; i < c->s->jobs; i++)
		if (c->jobs[i].pid > 0 && !c->jobs[i].ended_ns)
			job_end(&c->jobs[i], signal);
}

static void look_at_clock(struct course *c)
{
	struct series *s = c->s;
	int64_t now = series_now();

	if (*c->interrupted)
		end_all(c, SIGTERM);
	if (s->limit_ns && now - s->began_ns >= s->limit_ns && !s->timed_out) {
		s->timed_out = true;
		c->left = "--timeout expired";
		end_all(c, SIGALRM);
	}
	for (unsigned i = 0; i < s->jobs; i++)
		if (c->jobs[i].pid > 0 && c->jobs[i].ended_ns &&
		    now - c->jobs[i].ended_ns > GRACE_NS)
			job_end(&c->jobs[i], SIGKILL);
}

static void leave_rest(struct course *c)
{
	struct series *s = c->s;

	/* A signal between two runs must not leave results that have only passes and skips. */
	if (*c->interrupted && !c->left && !s->count[SIM_FAILED] && !s->count[SIM_UNKNOWN] &&
	    s->items_n && (!s->rounds || c->next < (uint64_t)s->items_n * s->rounds)) {
		struct series_result r = next_result(c);

		not_run(c, &r, "the run was interrupted");
	}
	/* Nor must --timeout, in a series that has no last run. */
	if (s->timed_out && !s->rounds && !s->count[SIM_FAILED] && !s->count[SIM_UNKNOWN]) {
		struct series_result r = next_result(c);

		not_run(c, &r, c->left);
	}
	while (c->left && s->rounds && c->next < (uint64_t)s->items_n * s->rounds) {
		struct series_result r = next_result(c);

		not_run(c, &r, c->left);
	}
	for (; c->next < s->items_n; c->next++)
		series_skip(s, s->items[c->next].path,
			    c->left	      ? c->left
			    : *c->interrupted ? "the run was interrupted"
					      : "the run stopped at an earlier failure");
}

void series_reject(struct series *s)
{
	s->began_ns = series_now();
	series_claim_bundles(s);
	for (size_t i = 0; i < s->items_n; i++) {
		struct series_result r = { .item = &s->items[i],
					   .seed = s->options.seed,
					   .verdict = SIM_USAGE };

		if (!r.item->error) {
			series_skip(s, r.item->path, "another scenario has an input error");
			continue;
		}
		r.told = json_pack("{s:o}", "why", sim_json_text(r.item->error));
		keep_result(s, &r);
	}
	if (s->form != SERIES_TAP)
		return;
	tap_begin();
	for (size_t i = 0; i < s->results_n; i++)
		tap_result(&s->results[i]);
	tap_end(s);
}

/* ---- the loop ------------------------------------------------------------------------------- */

static void wait_for_news(struct course *c)
{
	struct pollfd fds[SERIES_JOBS_MAX * 2];
	nfds_t n = 0;

	for (unsigned i = 0; i < c->s->jobs; i++) {
		const struct series_job *job = &c->jobs[i];

		if (job->pid <= 0)
			continue;
		if (job->told >= 0)
			fds[n++] = (struct pollfd){ .fd = job->told, .events = POLLIN };
		if (job->output >= 0)
			fds[n++] = (struct pollfd){ .fd = job->output, .events = POLLIN };
	}
	poll(fds, n, LOOK_MS);
}

static void look_at_jobs(struct course *c)
{
	struct series *s = c->s;

	for (unsigned i = 0; i < s->jobs; i++) {
		struct series_job *job = &c->jobs[i];

		if (job->pid <= 0)
			continue;
		if (job_look(s, job))
			ended(c, job);
		else if (s->stream)
			show_output(s, job, false);
	}
}

static int by_number(const void *a, const void *b)
{
	const struct series_result *x = a;
	const struct series_result *y = b;

	return x->number < y->number ? -1 : x->number > y->number;
}

/* A failure says more than an unknown, and nothing at all was run where an input was wrong. */
static int status_of(const struct series *s)
{
	return s->count[SIM_USAGE]     ? SIM_USAGE
	       : s->count[SIM_FAILED]  ? SIM_FAILED
	       : s->count[SIM_UNKNOWN] ? SIM_UNKNOWN
				       : SIM_PASSED;
}

int series_run(struct series *s, const volatile sig_atomic_t *interrupted)
{
	struct course *c = checked_calloc(1, sizeof(*c));

	c->s = s;
	c->interrupted = interrupted;
	s->began_ns = series_now();
	series_claim_bundles(s);
	show_begin(s);
	while (c->running || (more(c) && !*interrupted)) {
		for (unsigned i = 0; i < s->jobs && more(c) && !*interrupted; i++)
			if (c->jobs[i].pid <= 0 &&
			    (!s->observer || !c->running ||
			     s->observer->has_room(s->observer->arg, c->jobs))) {
				c->jobs[i].result = next_result(c);
				begin(c, &c->jobs[i]);
			}
		show_status(s, c->jobs);
		wait_for_news(c);
		look_at_jobs(c);
		look_at_clock(c);
	}
	show_clear();
	leave_rest(c);
	free(c);
	if (s->results_n)
		qsort(s->results, s->results_n, sizeof(*s->results), by_number);
	show_end(s);
	return status_of(s);
}
