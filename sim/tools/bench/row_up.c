/* The time that `rehome up` takes with a large imported database, and how it grows with the size. */
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "sim/tools/bench/bench.h"
#include "sim/tools/bench/export.h"
#include "sim/tools/bench/external.h"

#define DEVICES 40000

/* Adds the seconds until the cluster is ready, times `scale`. */
static int sample(size_t devices, double scale, struct bench_samples *seconds,
		  struct sim_error *err)
{
	char database[SIM_RUN_DIR_SIZE + 20], owner[16], output[1024] = "";
	char *argv[] = { "/proc/self/exe", "up", "--foreground", "--owner", owner, "--database",
			 database,	   NULL };
	struct bench_external up = { 0 };
	struct sim_run_dir dir;
	int64_t start;
	int result;

	if (bench_scratch_dir(&dir, err) < 0)
		return -1;
	snprintf(database, sizeof(database), "%s/up.db", dir.path);
	snprintf(owner, sizeof(owner), "%d", (int)getpid());
	result = bench_export_import(database, devices, err);
	start = bench_now_ns();
	if (result == 0)
		result = bench_external_start(&up, argv, err);
	/* The command writes its whole report at once. */
	if (result == 0 &&
	    (read(up.socket, output, sizeof(output) - 1) <= 0 || strstr(output, "not registered")))
		result = sim_fail(err, SIM_FAILED, "bench: the cluster did not start. %s", output);
	bench_sample(seconds, (double)(bench_now_ns() - start) / 1e9 * scale);
	bench_external_stop(&up);
	sim_run_dir_remove(&dir);
	return result;
}

int bench_row_up(struct bench *bench, struct sim_error *err)
{
	const size_t large = bench->devices_max < DEVICES ? bench->devices_max : DEVICES;
	const size_t small = (large + 9) / 10;
	struct bench_samples seconds = { 0 }, baseline = { 0 };
	struct bench_figure *f;
	char name[64];

	for (unsigned i = 0; i < bench->repeat; i++)
		if (sample(small, (double)large / (double)small, &baseline, err) < 0 ||
		    sample(large, 1, &seconds, err) < 0)
			return -1;
	snprintf(name, sizeof(name), "up.%zu", large);
	f = bench_figure(&bench->report, name, "s", BENCH_LOWER, &seconds);
	snprintf(name, sizeof(name), "at the rate of %zu devices", small);
	bench_yardstick(f, name, &baseline);
	if (large == DEVICES)
		bench_aim(f, "7.5");
	return 0;
}
