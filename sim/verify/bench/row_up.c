/* The time that `rehome up` takes with a large imported database, and how it grows with the size; and
 * the time of `rehome save` and of `rehome why --from`. */
#include <stdio.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "sim/base/output.h"
#include "sim/verify/bench/bench.h"
#include "sim/verify/bench/export.h"
#include "sim/verify/bench/external.h"

#define DEVICES 40000

struct saves {
	struct bench_samples save, copy;
};

/* `ready` is the output of `rehome up`, whose second word is the name of the cluster. */
static int sample_save(const char *ready, const char *dir, struct saves *saves,
		       struct sim_error *err)
{
	char cluster[32] = "", file[SIM_RUN_DIR_SIZE + 20], in[sizeof(file) + 3], out[sizeof(in)];
	char *save[] = { "/proc/self/exe", "save", file, "--cluster", cluster, NULL };
	char *copy[] = { "dd", in, out, "bs=1M", "conv=fsync", "status=none", NULL };

	sscanf(ready, "cluster %31s", cluster);
	snprintf(file, sizeof(file), "%s/saved.db", dir);
	snprintf(in, sizeof(in), "if=%s", file);
	snprintf(out, sizeof(out), "of=%s/copy.db", dir);
	return bench_time_command(save, &saves->save, err) < 0
		       ? -1
		       : bench_time_command(copy, &saves->copy, err);
}

/* Adds the seconds until the cluster is ready, times `scale`. saves may be NULL. */
static int sample(size_t devices, double scale, struct bench_samples *seconds, struct saves *saves,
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
	if (result == 0 && saves)
		result = sample_save(output, dir.path, saves, err);
	bench_external_stop(&up);
	sim_run_dir_remove(&dir);
	return result;
}

int bench_row_up(struct bench *bench, struct sim_error *err)
{
	const size_t large = bench->devices_max < DEVICES ? bench->devices_max : DEVICES;
	const size_t small = (large + 9) / 10;
	struct bench_samples seconds = { 0 }, baseline = { 0 };
	struct saves saves = { 0 };
	struct bench_figure *f;
	char name[64];

	for (unsigned i = 0; i < bench->repeat; i++)
		if (sample(small, (double)large / (double)small, &baseline, NULL, err) < 0 ||
		    sample(large, 1, &seconds, &saves, err) < 0)
			return -1;
	snprintf(name, sizeof(name), "up.%zu", large);
	f = bench_figure(&bench->report, name, "s", BENCH_LOWER, &seconds);
	snprintf(name, sizeof(name), "at the rate of %zu devices", small);
	bench_yardstick(f, name, &baseline);
	if (large == DEVICES)
		bench_aim(f, "7.5");
	snprintf(name, sizeof(name), "save.%zu", large);
	f = bench_figure(&bench->report, name, "s", BENCH_LOWER, &saves.save);
	bench_yardstick(f, "copying the file with dd", &saves.copy);
	if (large == DEVICES)
		bench_aim(f, "2");
	return 0;
}

#define WHY_TOPOLOGY                                                                               \
	"return { nodes = { 'a', 'b', 'c' }, groups = { g = { 'a', 'b' } }, pools = { p = 'g' "    \
	"},\n"                                                                                     \
	"phones = { { 'SEP000000010000', count = %zu, dn = '10000' } } }\n"

/* Reads the program's output, which can come line by line, until it has that text. */
static bool says(const struct bench_external *program, const char *text, char *output, size_t size)
{
	size_t used = 0;

	for (*output = '\0'; !strstr(output, text); output[used] = '\0') {
		const ssize_t n = read(program->socket, output + used, size - 1 - used);

		if (n <= 0)
			return false;
		used += (size_t)n;
	}
	return true;
}

static int sample_why(size_t phones, struct bench_samples *up_s, struct bench_samples *why_s,
		      struct sim_error *err)
{
	char file[SIM_RUN_DIR_SIZE + 20], owner[16], cluster[32] = "", output[4096] = "";
	char *start[] = { "/proc/self/exe", "up", file, "--foreground", "--owner", owner, NULL };
	char *why[] = { "/proc/self/exe", "why",       "10001", "--from",
			"10000",	  "--cluster", cluster, NULL };
	struct bench_external up = { 0 }, ask = { 0 };
	struct sim_run_dir dir;
	struct sim_output out;
	int64_t began;
	int result;

	if (bench_scratch_dir(&dir, err) < 0)
		return -1;
	snprintf(file, sizeof(file), "%s/phones.lua", dir.path);
	snprintf(owner, sizeof(owner), "%d", (int)getpid());
	result = sim_output_open(&out, file, SIM_OUTPUT_REPLACE, err);
	if (result == 0) {
		fprintf(out.file, WHY_TOPOLOGY, phones);
		result = sim_output_commit(&out, err);
	}
	began = bench_now_ns();
	result = result ? result : bench_external_start(&up, start, err);
	if (result == 0 && (read(up.socket, output, sizeof(output) - 1) <= 0 ||
			    sscanf(output, "cluster %31s", cluster) != 1))
		result = sim_fail(err, SIM_FAILED, "bench: the cluster did not start. %s", output);
	bench_sample(up_s, (double)(bench_now_ns() - began) / 1e6);
	began = bench_now_ns();
	result = result ? result : bench_external_start(&ask, why, err);
	if (result == 0 && !says(&ask, "Audio flows in both", output, sizeof(output)))
		result = sim_fail(err, SIM_FAILED, "bench: the call was not followed. %s", output);
	bench_sample(why_s, (double)(bench_now_ns() - began) / 1e6);
	bench_external_stop(&ask);
	bench_external_stop(&up);
	sim_run_dir_remove(&dir);
	return result;
}

int bench_row_why(struct bench *bench, struct sim_error *err)
{
	static const size_t sizes[] = { 300, 5000 };

	for (size_t k = 0; k < 2 && (!k || sizes[k] <= bench->devices_max); k++) {
		struct bench_samples up = { 0 }, why = { 0 };
		struct bench_figure *f;
		char name[64];

		for (unsigned i = 0; i < bench->repeat; i++)
			if (sample_why(sizes[k], &up, &why, err) < 0)
				return -1;
		snprintf(name, sizeof(name), "why.%zu", sizes[k]);
		f = bench_figure(&bench->report, name, "ms", BENCH_LOWER, &why);
		bench_yardstick(f, "starting that cluster", &up);
		bench_aim(f, "ratio 1 or more");
	}
	return 0;
}
