/* The report of a mass failover: what it costs to write, and how fast a browser redraws its map. */
#include <stdio.h>
#include <sys/stat.h>

#include "sim/script/script.h"
#include "sim/verify/bench/bench.h"
#include "sim/verify/bench/external.h"

/* ---- writing ---- */

#define REPORT_PORTS 10000

static const char failover[] =
#include "page/verify/bench/report.lua.inc"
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
	result = bench_play(dir.path, &o, failover, n, NULL, 0, err);
	bench_sample(&s->ms[with_bundle], (double)(bench_now_ns() - start) / 1e6);
	bench_sample(&s->cpu_ms[with_bundle], (double)(bench_cpu_ns() - cpu) / 1e6);
	if (stat(page, &st) == 0)
		bench_sample(&s->mb, (double)st.st_size / 1e6);
	sim_remove_tree(bundle);
	sim_run_dir_remove(&dir);
	return result;
}

static int measure_report(struct bench *b, struct sim_error *err)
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

/* ---- the map ---- */

#define MAP_PHONES 40000
#define MAP_SITES  20 /* as in map.lua */
#define MAP_RUNS   9
#define PATH_SIZE  (SIM_RUN_DIR_SIZE + 40)

static const char sites[] =
#include "page/verify/bench/map.lua.inc"
	;
static const char stopwatch[] =
#include "page/verify/bench/map.js.inc"
	;

/* The order in which map.js prints the times of a run. */
enum { MAP_REDRAW, MAP_FAULT, MAP_UNCHANGED, MAP_ADD, MAP_PARSE, MAP_TIMES };

static int append_script(const char *page, size_t n, struct sim_error *err)
{
	FILE *f = fopen(page, "ae");
	const bool written =
		f && fprintf(f, "<script>const PHONES = %zu, RUNS = %d;\n%s</script>\n", n,
			     MAP_RUNS, stopwatch) > 0;

	if (!f || fclose(f) != 0 || !written)
		return sim_fail(err, SIM_UNKNOWN, "bench: %s cannot be written", page);
	return 0;
}

static char command[] = "exec " BENCH_CHROMIUM
			" --user-data-dir=\"$1/browser\" --dump-dom \"$1/report.html\" 2>/dev/null";

static int time_page(char *browser, char *bundle, struct bench_samples ms[MAP_TIMES],
		     struct sim_error *err)
{
	char *argv[] = { "/bin/sh", "-c", command, browser, bundle, NULL };
	struct bench_external chromium;
	struct sim_error ended;
	double value;

	if (bench_external_start(&chromium, argv, err) < 0)
		return -1;
	value = bench_external_ask(&chromium, "", &ended); /* the line with the opening tag */
	for (size_t i = 0; value >= 0 && i < (size_t)MAP_RUNS * MAP_TIMES; i++) {
		value = bench_external_ask(&chromium, "", &ended);
		bench_sample(&ms[i % MAP_TIMES], value);
	}
	/* It writes to its profile until it exits. */
	while (value >= 0 && bench_external_ask(&chromium, "", &ended) >= 0)
		;
	bench_external_stop(&chromium);
	if (value < 0)
		return sim_fail(err, SIM_FAILED,
				"bench: %.200s did not show the failover on the map", browser);
	return 0;
}

static int sample_map(char *browser, size_t n, struct bench_samples ms[MAP_TIMES],
		      struct sim_error *err)
{
	char bundle[PATH_SIZE], page[PATH_SIZE];
	const struct sim_run_options o = { .seed = 1, .speed = 1, .quiet = true, .bundle = bundle };
	struct sim_run_dir dir;
	int result;

	if (bench_scratch_dir(&dir, err) < 0)
		return -1;
	snprintf(bundle, sizeof(bundle), "%s/bundle", dir.path);
	snprintf(page, sizeof(page), "%s/bundle/report.html", dir.path);
	result = bench_play(dir.path, &o, sites, n, NULL, 0, err);
	if (result == 0)
		result = append_script(page, n, err);
	if (result == 0)
		result = time_page(browser, bundle, ms, err);
	sim_remove_tree(bundle);
	sim_run_dir_remove(&dir);
	return result;
}

static int measure_map(struct bench *b, struct sim_error *err)
{
	const size_t wanted = b->quick ? 200 : MAP_PHONES;
	const size_t most = b->devices_max < wanted ? b->devices_max : wanted;
	const size_t n = (most + MAP_SITES - 1) / MAP_SITES * MAP_SITES;
	struct bench_samples ms[MAP_TIMES] = { 0 };
	char browser[PATH_MAX], name[48];

	if (!bench_find_chromium(browser)) {
		fputs("  the map is skipped: chromium is not in PATH; install the package "
		      "chromium\n",
		      stderr);
		return 0;
	}
	if (sample_map(browser, n, ms, err) < 0)
		return -1;
	for (size_t i = MAP_REDRAW; i <= MAP_FAULT; i++) {
		struct bench_figure *redraw;

		snprintf(name, sizeof(name), "report.redraw.%zu%s", n,
			 i == MAP_FAULT ? ".fault" : "");
		redraw = bench_figure(&b->report, name, "ms", BENCH_LOWER, &ms[i]);
		bench_yardstick(redraw, "a redraw without changes", &ms[MAP_UNCHANGED]);
		if (n == MAP_PHONES)
			bench_aim(redraw, "100");
	}
	snprintf(name, sizeof(name), "report.update.%zu", n);
	bench_yardstick(bench_figure(&b->report, name, "ms", BENCH_LOWER, &ms[MAP_ADD]),
			"parsing the same changes as JSON", &ms[MAP_PARSE]);
	return 0;
}

int bench_row_report(struct bench *b, struct sim_error *err)
{
	return measure_report(b, err) < 0 ? -1 : measure_map(b, err);
}
