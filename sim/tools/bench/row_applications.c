/* Benchmarks that run a scenario: the shipped applications, a busy recovery, and the cost of a report. */
#include "sim/tools/bench/bench.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "sim/script/script.h"

/* Runs the text in `dir`, with `local N = n` before it. The times that it reports, in ms, go to the
 * `kinds` elements of `ms` in turn. */
static int play_in(const char *dir, const struct sim_run_options *o, const char *text, size_t n,
		   struct bench_samples *ms, size_t kinds, struct sim_error *err)
{
	char path[SIM_RUN_DIR_SIZE + 20];
	struct sim_run *run = calloc(1, sizeof(*run));
	int result = 0;
	FILE *f;

	if (!run)
		abort();
	snprintf(path, sizeof(path), "%s/bench.lua", dir);
	f = fopen(path, "we");
	if (!f || fprintf(f, "local N = %zu\n%s", n, text) < 0 || fclose(f) != 0)
		result = sim_fail(err, SIM_UNKNOWN, "bench: %s cannot be written", path);
	if (result == 0)
		sim_scenario_run(run, path, o);
	if (result == 0 && (run->verdict != SIM_PASSED || *run->unwritten))
		result = sim_fail(err, SIM_UNKNOWN, "bench: %s",
				  *run->unwritten ? run->unwritten : run->err.text);
	for (size_t i = 0; kinds && i < run->times_n; i++)
		bench_sample(&ms[i % kinds], (double)run->times[i].took_ns / 1e6);
	sim_run_free(run);
	free(run);
	return result;
}

/* The same in real time, in a temporary directory. */
static int play(const char *text, size_t n, struct bench_samples *ms, size_t kinds,
		struct sim_error *err)
{
	const struct sim_run_options o = { .real = true, .seed = 1, .speed = 1, .quiet = true };
	struct sim_run_dir dir;
	int result;

	if (bench_scratch_dir(&dir, err) < 0)
		return -1;
	result = play_in(dir.path, &o, text, n, ms, kinds, err);
	sim_run_dir_remove(&dir);
	return result;
}

/* ---- autoattendant --------------------------------------------------------------------- */

#define CALLERS 1000

static const char greetings[] =
#include "page/tools/bench/callers.lua.inc"
	;

int bench_row_callers(struct bench *b, struct sim_error *err)
{
	size_t all = b->quick ? 50 : CALLERS;
	struct bench_samples many = { 0 }, few = { 0 };
	struct bench_figure *f;
	char name[48];

	for (unsigned i = 0; i < b->repeat; i++)
		if (play(greetings, all / 10, &few, 1, err) < 0 ||
		    play(greetings, all, &many, 1, err) < 0)
			return -1;
	for (unsigned i = 0; i < few.n; i++)
		few.values[i] *= 10;
	snprintf(name, sizeof(name), "callers.at-once.%zu", all);
	f = bench_figure(&b->report, name, "ms", BENCH_LOWER, &many);
	bench_yardstick(f, "ten times a tenth as many", &few);
	return 0;
}

/* ---- webdialer --------------------------------------------------------------------------- */

static const char clicks[] =
#include "page/tools/bench/clicks.lua.inc"
	;

int bench_row_clicks(struct bench *b, struct sim_error *err)
{
	struct bench_samples ms = { 0 }, trip = { 0 };
	struct bench_figure *f;

	if (bench_round_trip(b, &trip, err) < 0 || play(clicks, b->quick ? 2 : 20, &ms, 1, err) < 0)
		return -1;
	for (unsigned i = 0; i < trip.n; i++)
		trip.values[i] /= 1000;
	f = bench_figure(&b->report, "clicks.ring", "ms", BENCH_LOWER, &ms);
	bench_yardstick(f, "one round trip over bare libzmq", &trip);
	return 0;
}

/* ---- recovery with calls in progress ----------------------------------------------------- */

#define BUSY_DEVICES 2000
#define BUSY_STEP    50 /* busy.lua needs a multiple of this */

static const char busy[] =
#include "page/tools/bench/busy.lua.inc"
	;

int bench_row_busy(struct bench *b, struct sim_error *err)
{
	static const char *const suffixes[] = { ".devices", "", ".hangup" };
	const size_t wanted = b->devices_max < BUSY_DEVICES ? b->devices_max : BUSY_DEVICES;
	const size_t n = (wanted + BUSY_STEP - 1) / BUSY_STEP * BUSY_STEP;
	struct bench_samples ms[3] = { 0 };
	char name[48];

	for (unsigned i = 0; i < b->repeat; i++)
		if (play(busy, n, ms, 3, err) < 0)
			return -1;
	for (size_t i = 0; i < 3; i++) {
		snprintf(name, sizeof(name), "recovery.busy.%zu%s", n, suffixes[i]);
		bench_figure(&b->report, name, "ms", BENCH_LOWER, &ms[i]);
	}
	return 0;
}

/* ---- the report of a mass failover ------------------------------------------------------- */

#define REPORT_PORTS 10000

static const char failover[] =
#include "page/tools/bench/report.lua.inc"
	;

/* Each array is indexed by whether the run leaves a bundle. */
struct report_samples {
	struct bench_samples ms[2], cpu_ms[2], mb;
};

static int sample_report(struct report_samples *s, size_t n, bool with_bundle,
			 struct sim_error *err)
{
	char bundle[SIM_RUN_DIR_SIZE + 20], page[sizeof(bundle) + 20];
	const struct sim_run_options o = {
		.seed = 1, .speed = 1, .quiet = true, .bundle = with_bundle ? bundle : NULL
	};
	const int64_t start = bench_now_ns(), cpu = bench_cpu_ns();
	struct sim_run_dir dir;
	struct stat st;
	int result;

	if (bench_scratch_dir(&dir, err) < 0)
		return -1;
	snprintf(bundle, sizeof(bundle), "%s/bundle", dir.path);
	snprintf(page, sizeof(page), "%s/report.html", bundle);
	result = play_in(dir.path, &o, failover, n, NULL, 0, err);
	bench_sample(&s->ms[with_bundle], (double)(bench_now_ns() - start) / 1e6);
	bench_sample(&s->cpu_ms[with_bundle], (double)(bench_cpu_ns() - cpu) / 1e6);
	if (stat(page, &st) == 0)
		bench_sample(&s->mb, (double)st.st_size / 1e6);
	sim_remove_tree(bundle);
	sim_run_dir_remove(&dir);
	return result;
}

int bench_row_report(struct bench *b, struct sim_error *err)
{
	const size_t wanted = b->quick ? 100 : REPORT_PORTS;
	const size_t n = b->devices_max < wanted ? b->devices_max : wanted;
	struct report_samples s = { 0 };
	struct bench_figure *size, *time;
	char name[48];

	for (unsigned i = 0; i < b->repeat; i++)
		if (sample_report(&s, n, false, err) < 0 || sample_report(&s, n, true, err) < 0)
			return -1;
	snprintf(name, sizeof(name), "report.size.%zu", n);
	size = bench_figure(&b->report, name, "MB", BENCH_LOWER, &s.mb);
	snprintf(name, sizeof(name), "report.run.%zu", n);
	time = bench_figure(&b->report, name, "ms", BENCH_LOWER, &s.ms[true]);
	bench_yardstick(time, "the same run without a bundle", &s.ms[false]);
	snprintf(name, sizeof(name), "report.cpu.%zu", n);
	bench_yardstick(bench_figure(&b->report, name, "ms", BENCH_LOWER, &s.cpu_ms[true]),
			"the same run without a bundle", &s.cpu_ms[false]);
	if (n == REPORT_PORTS) {
		bench_aim(size, "3");
		bench_aim(time, "ratio 0.75 or more");
	}
	return 0;
}
