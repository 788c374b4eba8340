/* How much faster than real time the skipping clock runs an outage on real processes. */
#include "sim/host/run_dir.h"
#include "sim/script/script.h"
#include "sim/verify/bench/bench.h"

static const char power_failure[] =
#include "page/verify/bench/power.lua.inc"
	;

/* The real time is that of the whole run, with the cluster's start and end. */
static int sample(const char *dir, struct bench_samples *speedup, struct sim_error *err)
{
	const struct sim_run_options o = { .real = true, .seed = 1, .speed = 1, .quiet = true };
	struct bench_samples cluster_ms = {};
	const int64_t began_ns = bench_now_ns();

	if (bench_play(dir, &o, power_failure, 1, &cluster_ms, 1, err) < 0)
		return -1;
	bench_sample(speedup, cluster_ms.values[0] * 1e6 / (double)(bench_now_ns() - began_ns));
	return 0;
}

int bench_row_clock(struct bench *bench, struct sim_error *err)
{
	struct bench_samples speedup = {};
	struct sim_run_dir dir;
	int result = bench_scratch_dir(&dir, err);

	if (result < 0)
		return -1;
	for (unsigned i = 0; i < bench->repeat && result == 0; i++)
		result = sample(dir.path, &speedup, err);
	sim_run_dir_remove(&dir);
	if (result == 0)
		bench_aim(bench_figure(&bench->report, "clock.power-failure", "x real time",
				       BENCH_HIGHER, &speedup),
			  "200");
	return result;
}
