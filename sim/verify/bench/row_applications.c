/* Benchmarks that run a scenario: the shipped applications and a busy recovery. */
#include "sim/verify/bench/bench.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/clock/clock.h"
#include "sim/script/script.h"

int bench_play(const char *dir, const struct sim_run_options *o, const char *text, size_t n,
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
	if (!f ||
	    fprintf(f, "local N, SHORT_TIMERS = %zu, { parameters = { " BENCH_TIMERS "} }\n%s", n,
		    text) < 0 ||
	    fclose(f) != 0)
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

/* bench_play() in real time, in a temporary directory. */
static int play(const char *text, size_t n, struct bench_samples *ms, size_t kinds,
		struct sim_error *err)
{
	const struct sim_run_options o = {
		.real = true, .seed = 1, .speed = 1, .clock_rate = SIM_CLOCK_REAL, .quiet = true
	};
	struct sim_run_dir dir;
	int result;

	if (bench_scratch_dir(&dir, err) < 0)
		return -1;
	result = bench_play(dir.path, &o, text, n, ms, kinds, err);
	sim_run_dir_remove(&dir);
	return result;
}

/* ---- autoattendant --------------------------------------------------------------------- */

#define CALLERS 1000

static const char greetings[] =
#include "page/verify/bench/callers.lua.inc"
	;

/* Compares the scenario for many callers or users with that for a tenth of them. */
static int scale(struct bench *b, const char *text, const char *figure, struct sim_error *err)
{
	size_t all = b->quick ? 50 : CALLERS;
	struct bench_samples many = { 0 }, few = { 0 };
	struct bench_figure *f;
	char name[48];

	for (unsigned i = 0; i < b->repeat; i++)
		if (play(text, all / 10, &few, 1, err) < 0 || play(text, all, &many, 1, err) < 0)
			return -1;
	for (unsigned i = 0; i < few.n; i++)
		few.values[i] *= 10;
	snprintf(name, sizeof(name), "%s.%zu", figure, all);
	f = bench_figure(&b->report, name, "ms", BENCH_LOWER, &many);
	bench_yardstick(f, "ten times a tenth as many", &few);
	if (text != greetings)
		bench_aim(f, "ratio 0.83 or more"); /* at most 12 times the cost */
	return 0;
}

int bench_row_callers(struct bench *b, struct sim_error *err)
{
	return scale(b, greetings, "callers.at-once", err);
}

int bench_row_logins(struct bench *b, struct sim_error *err)
{
	static const char logins[] =
#include "page/verify/bench/logins.lua.inc"
		;

	return scale(b, logins, "logins.in-turn", err);
}

/* ---- webdialer --------------------------------------------------------------------------- */

static const char clicks[] =
#include "page/verify/bench/clicks.lua.inc"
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
#include "page/verify/bench/busy.lua.inc"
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
