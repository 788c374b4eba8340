/* The time and memory of `rehome audit` for an imported cluster, and how they grow with its size. */
#include <fcntl.h>
#include <limits.h>
#include <poll.h>
#include <spawn.h>
#include <stdio.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include "sim/base/places.h"
#include "sim/base/proc.h"
#include "sim/host/run_dir.h"
#include "sim/tools/bench/bench.h"
#include "sim/tools/bench/export.h"

#define DEVICES	  40000
#define JOBS	  2
#define SAMPLE_MS 10

struct costs {
	size_t devices;
	struct bench_samples seconds, device_us, mib;
};

static double microseconds(struct timeval t)
{
	return (double)t.tv_sec * 1e6 + (double)t.tv_usec;
}

/* Waits for the process, and samples the memory of its tree. Pages that forks share count in each. */
static pid_t follow(pid_t pid, int *status, struct rusage *used, double *peak)
{
	pid_t ended;

	while ((ended = wait4(pid, status, WNOHANG, used)) == 0) {
		double bytes = sim_proc_tree(pid, sim_proc_memory);

		*peak = bytes > *peak ? bytes : *peak;
		poll(NULL, 0, SAMPLE_MS);
	}
	return ended;
}

/* The audit is a process of its own, so that its memory does not include that of other rows. */
static int sample(struct costs *c, char *database, char *report, struct sim_error *err)
{
	char folder[PATH_MAX], program[PATH_MAX + 8], jobs[] = { '0' + JOBS, '\0' };
	char *const argv[] = { program, "audit",  "--database", database, "--report",
			       report,	"--jobs", jobs,		"--json", NULL };
	const int64_t start = bench_now_ns();
	posix_spawn_file_actions_t actions;
	struct rusage used;
	int error, status;
	double peak = 0;
	pid_t pid;

	sim_place_programs(folder, sizeof(folder));
	snprintf(program, sizeof(program), "%s/rehome", folder);
	posix_spawn_file_actions_init(&actions);
	posix_spawn_file_actions_addopen(&actions, STDOUT_FILENO, "/dev/null", O_WRONLY, 0);
	error = posix_spawn(&pid, program, &actions, NULL, argv, environ);
	posix_spawn_file_actions_destroy(&actions);
	if (error || follow(pid, &status, &used, &peak) < 0 || status != 0)
		return sim_fail(err, SIM_FAILED, "bench: the audit of %zu devices did not pass",
				c->devices);
	bench_sample(&c->seconds, (double)(bench_now_ns() - start) / 1e9);
	bench_sample(&c->device_us, (microseconds(used.ru_utime) + microseconds(used.ru_stime)) /
					    (double)c->devices);
	bench_sample(&c->mib, peak / (1 << 20));
	return 0;
}

static int measure(const struct bench *bench, struct costs sizes[2], struct sim_error *err)
{
	char databases[2][SIM_RUN_DIR_SIZE + 20];
	struct sim_run_dir dir;
	int result = 0;

	if (sim_run_dir_new(&dir, NULL, err) < 0)
		return -1;
	for (unsigned i = 0; i < 2 && result == 0; i++) {
		snprintf(databases[i], sizeof(databases[i]), "%s/audit%u.db", dir.path, i);
		result = bench_export_import(databases[i], sizes[i].devices, err);
	}
	for (unsigned i = 0; i < 2 * bench->repeat && result == 0; i++)
		if (i % 2 == 0 || i / 2 < bench->repeat_slow)
			result = sample(&sizes[i % 2], databases[i % 2], dir.path, err);
	sim_run_dir_remove(&dir);
	return result;
}

static void report(struct bench *bench, const char *what, const char *unit,
		   const struct costs sizes[2], const struct bench_samples samples[2],
		   const char *aim)
{
	struct bench_figure *f;
	char name[48];

	snprintf(name, sizeof(name), "%s.%zu", what, sizes[1].devices);
	f = bench_figure(&bench->report, name, unit, BENCH_LOWER, &samples[1]);
	snprintf(name, sizeof(name), "the same with %zu devices", sizes[0].devices);
	/* Totals of different sizes are not comparable; costs per device are. */
	(strcmp(unit, "us") ? bench_reference : bench_yardstick)(f, name, &samples[0]);
	bench_aim(f, sizes[1].devices == DEVICES ? aim : "");
}

int bench_row_audit(struct bench *bench, struct sim_error *err)
{
	const size_t devices = bench->devices_max < DEVICES ? bench->devices_max : DEVICES;
	struct costs s[2] = { { .devices = (devices + 9) / 10 }, { .devices = devices } };

	if (measure(bench, s, err) < 0)
		return -1;
	report(bench, "audit", "s", s, (struct bench_samples[]){ s[0].seconds, s[1].seconds },
	       "120");
	report(bench, "audit.device", "us", s,
	       (struct bench_samples[]){ s[0].device_us, s[1].device_us }, "ratio 0.77 or more");
	report(bench, "audit.memory", "MiB", s, (struct bench_samples[]){ s[0].mib, s[1].mib },
	       "2048");
	return 0;
}
