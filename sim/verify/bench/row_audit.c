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
#include "sim/verify/bench/bench.h"
#include "sim/verify/bench/export.h"

#define JOBS	  2
#define SAMPLE_MS 10

enum figure { SECONDS, EACH_US, MIB, FIGURES };

static const struct shape {
	int (*create)(const char *database, size_t size, struct sim_error *err);
	size_t size, devices; /* the full size, and the devices in each unit of it */
	const char *counted, *names[FIGURES];
	/* For few sites the JSON has more for each site than for many, which would flatter the ratio. */
	char *option;
} shapes[] = {
	{ bench_export_import,
	  40000,
	  1,
	  "devices",
	  { "audit", "audit.device", "audit.memory" },
	  "--json" },
	{ bench_export_chain,
	  1500,
	  BENCH_CHAIN_PHONES,
	  "sites",
	  { "audit.chain", "audit.chain.site", "audit.chain.memory" },
	  NULL },
	{ bench_sites_create,
	  BENCH_SITES,
	  BENCH_SITE_DEVICES,
	  "sites",
	  { [EACH_US] = "audit.gateways.site" },
	  NULL },
};

struct costs {
	size_t size;
	struct bench_samples of[FIGURES];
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

/* Only the cost is measured, so the verdict can be "failed". */
static bool has_verdict(int status)
{
	return WIFEXITED(status) && WEXITSTATUS(status) <= SIM_FAILED;
}

/* The audit is a process of its own, so that its memory does not include that of other rows. */
static int sample(const struct shape *shape, struct costs *c, char *database, char *report,
		  struct sim_error *err)
{
	char folder[PATH_MAX], program[PATH_MAX + 8], jobs[] = { '0' + JOBS, '\0' };
	char *const argv[] = { program, "audit",  "--database", database,      "--report",
			       report,	"--jobs", jobs,		shape->option, NULL };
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
	if (error || follow(pid, &status, &used, &peak) < 0 || !has_verdict(status))
		return sim_fail(err, SIM_FAILED, "bench: the audit of %zu %s did not finish",
				c->size, shape->counted);
	bench_sample(&c->of[SECONDS], (double)(bench_now_ns() - start) / 1e9);
	bench_sample(&c->of[EACH_US],
		     (microseconds(used.ru_utime) + microseconds(used.ru_stime)) / (double)c->size);
	bench_sample(&c->of[MIB], peak / (1 << 20));
	return 0;
}

static int measure(const struct bench *bench, const struct shape *shape, struct costs sizes[2],
		   struct sim_error *err)
{
	char databases[2][SIM_RUN_DIR_SIZE + 20];
	struct sim_run_dir dir;
	int result = 0;

	if (sim_run_dir_new(&dir, NULL, err) < 0)
		return -1;
	for (unsigned i = 0; i < 2 && result == 0; i++) {
		snprintf(databases[i], sizeof(databases[i]), "%s/audit%u.db", dir.path, i);
		result = shape->create(databases[i], sizes[i].size, err);
	}
	for (unsigned i = 0; i < 2 * bench->repeat && result == 0; i++)
		if (i % 2 == 0 || i / 2 < bench->repeat_slow)
			result = sample(shape, &sizes[i % 2], databases[i % 2], dir.path, err);
	sim_run_dir_remove(&dir);
	return result;
}

static void report(struct bench *bench, const struct shape *shape, const struct costs sizes[2],
		   enum figure which)
{
	static const char *const units[] = { "s", "us", "MiB" };
	static const char *const aims[] = { "120", "ratio 0.77 or more", "2048" };
	struct bench_figure *f;
	char name[48];

	snprintf(name, sizeof(name), "%s.%zu", shape->names[which], sizes[1].size);
	f = bench_figure(&bench->report, name, units[which], BENCH_LOWER, &sizes[1].of[which]);
	snprintf(name, sizeof(name), "the same with %zu %s", sizes[0].size, shape->counted);
	/* Totals of different sizes are not comparable; costs for each device or site are. */
	(which == EACH_US ? bench_yardstick : bench_reference)(f, name, &sizes[0].of[which]);
	bench_aim(f, sizes[1].size == shape->size ? aims[which] : "");
}

int bench_row_audit(struct bench *bench, struct sim_error *err)
{
	for (const struct shape *shape = shapes; shape < shapes + sizeof(shapes) / sizeof(*shapes);
	     shape++) {
		const size_t most = (bench->devices_max + shape->devices - 1) / shape->devices;
		const size_t size = most < shape->size ? most : shape->size;
		struct costs s[2] = { { .size = (size + 9) / 10 }, { .size = size } };

		if (measure(bench, shape, s, err) < 0)
			return -1;
		for (enum figure which = 0; which < FIGURES; which++)
			if (shape->names[which])
				report(bench, shape, s, which);
	}
	return 0;
}
