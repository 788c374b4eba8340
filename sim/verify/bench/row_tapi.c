/* TAPI under Wine compared with libcti: call rate and memory growth. */
#include <jansson.h>
#include <limits.h>
#include <stdlib.h>
#include <unistd.h>

#include "sim/base/places.h"
#include "sim/base/proc.h"
#include "sim/host/wine.h"
#include "sim/verify/bench/cluster.h"
#include "sim/verify/bench/external.h"

#define IN_FLIGHT ((size_t)200)
#define COMPILER  "x86_64-w64-mingw32-gcc"

static const char source[] =
#include "page/verify/bench/windows/tapi_load.c.inc"
	;

struct load_run {
	char *exe; /* NULL = libcti */
	unsigned rounds, each;
	struct bench_cluster *cluster;
	struct bench_external app;
	struct bench_samples rate, windows[2], bridge[2]; /* memory before and after */
};

/* Builds the program beside a link to the DLL. */
static int build(const char *directory, char exe[PATH_MAX], struct sim_error *err)
{
	char programs[PATH_MAX], dll[PATH_MAX + 50], path[PATH_MAX];
	char *argv[] = { COMPILER, "-O2", "-o", exe, path, "-ltapi32", "-lpsapi", NULL };
	struct sim_wine wine;
	int result;

	sim_wine_inspect(&wine, (const char *[]){ "wine", NULL });
	sim_place_programs(programs, sizeof(programs));
	snprintf(dll, sizeof(dll), "%s/tapi/x64/tapi32.dll", programs);
	if (access(dll, R_OK) < 0)
		snprintf(dll, sizeof(dll), "%s/../share/rehome/tapi/x64/tapi32.dll", programs);
	snprintf(path, sizeof(path), "%s/tapi32.dll", directory);
	if (!*wine.launcher || symlink(dll, path) < 0 || access(path, R_OK) < 0) {
		sim_fail(err, SIM_USAGE, "%s",
			 *wine.launcher ? "tapi32.dll is not built; run 'make tapi'"
					: "wine is not in PATH; install Wine");
		return BENCH_SKIPPED;
	}
	snprintf(exe, PATH_MAX, "%s/tapi_load.exe", directory);
	snprintf(path, sizeof(path), "%s/tapi_load.c", directory);
	result = bench_external_compile(source, path, argv, err);
	if (result == BENCH_SKIPPED)
		sim_fail(err, SIM_USAGE, COMPILER " is not in PATH; install mingw-w64");
	return result;
}

static struct sim_program *bridge_of(struct bench_cluster *cluster)
{
	return sim_host_program(cluster->host, "app:tapi");
}

static bool has_connected(struct bench_cluster *cluster)
{
	return bridge_of(cluster) != NULL;
}

static int start(struct load_run *r, struct sim_error *err)
{
	char relay[160];
	char *argv[] = { "env",
			 relay,
			 "REHOME_APP=tapi",
			 "REHOME_CTIMANAGERS=ccm1,ccm2",
			 ("REHOME_USER=" BENCH_USER),
			 ("REHOME_PASSWORD=" BENCH_USER),
			 ("WINEDLLOVERRIDES=mscoree=;mshtml=;" SIM_WINE_OVERRIDE),
			 "WINEDEBUG=-all",
			 "wine",
			 r->exe,
			 NULL };
	json_t *variables = sim_relay_variables(r->cluster->dir.path, NULL);

	snprintf(relay, sizeof(relay), "REHOME_RELAY=%s",
		 json_string_value(json_object_get(variables, "REHOME_RELAY")));
	json_decref(variables);
	if (bench_external_start(&r->app, argv, err) < 0 ||
	    bench_cluster_until(r->cluster, has_connected, err) < 0)
		return -1;
	return bench_external_ask(&r->app, "", err) < 0 ? -1 : 0;
}

/* Round 0 warms up. */
static int run_round(struct load_run *r, unsigned round, struct sim_error *err)
{
	const int64_t began = bench_now_ns();
	char command[30];
	double bytes;

	snprintf(command, sizeof(command), "calls %u\n", r->each);
	bytes = r->exe ? bench_external_ask(&r->app, command, err)
		       : bench_cluster_call(r->cluster, IN_FLIGHT, r->each, err);
	if (round > 0)
		bench_sample(&r->rate, r->each * 1e9 / (double)(bench_now_ns() - began));
	if (r->exe && (round == 0 || round == r->rounds)) {
		bench_sample(&r->windows[round > 0], bytes / 1024);
		bench_sample(&r->bridge[round > 0],
			     sim_proc_memory(bridge_of(r->cluster)->pid) / 1024);
	}
	return bytes < 0 ? -1 : 0;
}

static int measure(struct load_run *r, struct sim_error *err)
{
	const struct bench_cluster_spec spec = { .nodes = 2,
						 .ports = 2 * IN_FLIGHT,
						 .spread = 2,
						 .real = true,
						 .backup = true,
						 .controlled = true,
						 .relay = r->exe != NULL,
						 .external = r->exe != NULL };
	int result;

	r->cluster = bench_cluster_new(&spec, err);
	if (!r->cluster)
		return -1;
	result = r->exe ? start(r, err) : bench_cluster_open(r->cluster, 0, spec.ports, err);
	for (unsigned round = 0; result == 0 && round <= r->rounds; round++)
		result = run_round(r, round, err);
	bench_external_stop(&r->app);
	bench_cluster_destroy(&r->cluster);
	return result;
}

static void report_memory(struct bench *b, const char *what, unsigned calls,
			  const struct bench_samples kib[2])
{
	struct bench_figure *f;
	char name[48];

	snprintf(name, sizeof(name), "tapi.%s.%u", what, calls);
	f = bench_figure(&b->report, name, "KiB", BENCH_LOWER, &kib[1]);
	bench_yardstick(f, "before those calls", &kib[0]);
	bench_aim(f, b->quick ? "" : "ratio about 1");
}

int bench_row_tapi(struct bench *b, struct sim_error *err)
{
	struct load_run libcti = { .rounds = b->quick ? 1 : 4, .each = b->quick ? 400 : 10000 };
	struct load_run tapi = libcti;
	struct sim_run_dir scratch;
	struct bench_figure *f;
	char exe[PATH_MAX];
	int result;

	if (bench_scratch_dir(&scratch, err) < 0)
		return -1;
	tapi.exe = exe;
	tapi.rounds = b->quick ? 1 : 10; /* for its memory */
	result = build(scratch.path, exe, err);
	if (result == 0 && (measure(&libcti, err) < 0 || measure(&tapi, err) < 0))
		result = -1;
	sim_run_dir_remove(&scratch);
	if (result != 0)
		return result;
	f = bench_figure(&b->report, "tapi.calls", "calls/s", BENCH_HIGHER, &tapi.rate);
	bench_yardstick(f, "libcti", &libcti.rate);
	bench_aim(f, b->quick ? "" : "ratio 0.25 or more");
	report_memory(b, "memory", tapi.rounds * tapi.each, tapi.windows);
	report_memory(b, "bridge", tapi.rounds * tapi.each, tapi.bridge);
	return 0;
}
