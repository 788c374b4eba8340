#include "sim/verify/bench/bench.h"

#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "common/base/checked.h"
#include "sim/base/job.h"

static const struct bench_row rows[] = {
	{ "signals", "throughput and round-trip time between two programs", bench_row_signals },
	{ "curve", "throughput and round-trip time on encrypted links", bench_row_curve },
	{ "virtual", "signal throughput of the simulation backend", bench_row_virtual },
	{ "encoding", "packing and unpacking one signal", bench_row_encoding },
	{ "calls", "completed calls per second through CTI", bench_row_calls },
	{ "features", "completed transfers and conferences per second through CTI",
	  bench_row_features },
	{ "latency", "setup time of a single call", bench_row_latency },
	{ "opens", "device opens per second", bench_row_opens },
	{ "managers", "device opens per second over one and over eight CTIManagers",
	  bench_row_managers },
	{ "provider", "time to connect and log in", bench_row_provider },
	{ "recovery", "total time until the last device is back after a CallManager is killed",
	  bench_row_recovery },
	{ "busy", "recovery of phones and CTI ports with calls in progress", bench_row_busy },
	{ "failures", "per-device delay (p50, p99) for each type of failure", bench_row_failures },
	{ "growth", "cost per device at 1, 10 and 50 times the size", bench_row_growth },
	{ "jtapi", "call rate, heap and recovery of JTAPI compared with libcti", bench_row_jtapi },
	{ "tapi", "call rate and memory of TAPI under Wine compared with libcti", bench_row_tapi },
	{ "sip", "CPU time per SIP call compared with Kamailio, and memory", bench_row_sip },
	{ "callers", "time for the auto attendant to greet many simultaneous callers",
	  bench_row_callers },
	{ "logins", "time for many Extension Mobility logins", bench_row_logins },
	{ "clicks", "time from a WebDialer request to the first ring", bench_row_clicks },
	{ "startup", "time to start a cluster", bench_row_startup },
	{ "idle", "CPU use of an idle cluster, also during an outage", bench_row_idle },
	{ "memory", "memory per open device, call and link", bench_row_memory },
	{ "hours", "simulated hours per second", bench_row_hours },
	{ "database", "time to create an in-memory database", bench_row_database },
	{ "import", "time to import the export of a cluster with 8 nodes", bench_row_import },
	{ "up", "time to start that cluster with rehome up, and to save it", bench_row_up },
	{ "why", "time to predict a call on real processes", bench_row_why },
	{ "sites", "time per site to store a topology with few and many sites", bench_row_sites },
	{ "audit", "time and memory to audit the single failures of that cluster",
	  bench_row_audit },
	{ "outage", "time and memory to simulate a power loss with many phones", bench_row_outage },
	{ "clock", "speed of a power failure and boot on real processes", bench_row_clock },
	{ "axl", "rate of getPhone over HTTPS, in a small and a large cluster", bench_row_axl },
	{ "pages", "administration pages that list and find devices", bench_row_pages },
	{ "report", "size, cost and redraw time of the report of a mass failover",
	  bench_row_report },
	{ "class", "memory of a class that has taken a lesson", bench_row_class },
	{ "web", "the web page in Chromium: its start, lessons, scenarios and audit",
	  bench_row_web },
	{ "seeds", "seeded simulations, as run by 'rehome explore'", bench_row_seeds },
};

size_t bench_rows(const struct bench_row **table)
{
	*table = rows;
	return sizeof(rows) / sizeof(rows[0]);
}

int bench_scratch_dir(struct sim_run_dir *dir, struct sim_error *err)
{
	char name[sizeof(dir->name)];

	snprintf(name, sizeof(name), "bench-%d", (int)getpid());
	return sim_run_dir_new(dir, name, err);
}

static int64_t clock_ns(clockid_t clock)
{
	struct timespec t;

	clock_gettime(clock, &t);
	return (int64_t)t.tv_sec * 1000000000 + t.tv_nsec;
}

int64_t bench_now_ns(void)
{
	return clock_ns(CLOCK_MONOTONIC);
}

int64_t bench_cpu_ns(void)
{
	return clock_ns(CLOCK_PROCESS_CPUTIME_ID);
}

/* ---- the command --------------------------------------------------------------------- */

/* Is the row among those of the list "a,b"? No list: all are. */
static bool chosen(const char *list, const char *name)
{
	size_t n = strlen(name);

	for (const char *at = list; at && *at; at += strcspn(at, ",") + (at[strcspn(at, ",")] != 0))
		if (strcspn(at, ",") == n && !strncmp(at, name, n))
			return true;
	return !list;
}

static int check_rows(const char *list, struct sim_error *err)
{
	char names[400] = "";
	size_t n = 0;

	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++)
		n += (size_t)snprintf(names + n, sizeof(names) - n, "%s%s", i ? ", " : "",
				      rows[i].name);
	if (list && !*list)
		return sim_fail(err, SIM_USAGE,
				"bench: the list of benchmarks is empty; valid choices: %s", names);
	for (const char *at = list; at && *at;
	     at += strcspn(at, ",") + (at[strcspn(at, ",")] != 0)) {
		char name[40];
		bool known = false;

		snprintf(name, sizeof(name), "%.*s", (int)strcspn(at, ","), at);
		for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++)
			known = known || !strcmp(rows[i].name, name);
		if (!known)
			return sim_fail(err, SIM_USAGE,
					"bench: there is no benchmark '%s'; valid choices: %s",
					name, names);
	}
	return 0;
}

static int option(const struct sim_command *c, const char *name, size_t none, size_t max,
		  size_t *value, struct sim_error *err)
{
	const char *text = sim_command_value(c, name);

	*value = text ? strtoull(text, NULL, 10) : none;
	if (*value < 1 || *value > max)
		return sim_fail(err, SIM_USAGE, "bench: --%s must be from 1 to %zu", name, max);
	return 0;
}

static int print_figures(const struct bench *b, bool json, FILE *out, struct sim_error *err)
{
	if (json)
		return bench_write(&b->report, out, err);
	bench_print(&b->report, out);
	return 0;
}

/* A benchmark cannot stop in the middle, so the text has to be ready before a signal comes. */
static void keep_finished(const struct bench *b, bool json)
{
	struct sim_error unread;
	char *text;
	size_t size;
	FILE *out = checked_memstream(&text, &size);

	if (!json)
		fputc('\n', out); /* after the ^C of a terminal */
	print_figures(b, json, out, &unread);
	if (!json)
		fputs("interrupted: the remaining benchmarks were not run\n", out);
	fclose(out);
	sim_job_partial_output(text);
	free(text);
}

static int run_rows(struct bench *b, const char *list, bool json, struct sim_error *err)
{
	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
		int64_t start = bench_now_ns();
		int result;

		if (!chosen(list, rows[i].name))
			continue;
		/* A whole line, because imports and audits show their own progress after it. */
		fprintf(stderr, "bench: %s: %s ...\n", rows[i].name, rows[i].help);
		result = rows[i].run(b, err);
		if (result == BENCH_SKIPPED && !list) {
			fprintf(stderr, "  skipped: %s\n", err->text);
			*err = (struct sim_error){ 0 };
			continue;
		}
		if (result != 0)
			return -1;
		keep_finished(b, json);
		fprintf(stderr, "  done in %.1f s\n", (double)(bench_now_ns() - start) / 1e9);
	}
	return 0;
}

static int tell(const struct bench *b, const struct bench_report *before, bool json,
		struct sim_error *err)
{
	sim_job_partial_output(NULL);
	sim_job_checked(b->report.n);
	if (print_figures(b, json, stdout, err) < 0)
		return -1;
	if (!before)
		return 0;
	if (!bench_comparable(before, &b->report))
		return sim_fail(err, SIM_USAGE,
				"bench: nothing could be compared: the earlier run has none of "
				"these figures");
	return bench_compare(before, &b->report, json ? stderr : stdout) ? SIM_FAILED : 0;
}

int bench_command(struct sim_command *command, struct sim_error *err)
{
	struct bench *b = calloc(1, sizeof(*b));
	struct bench_report *before = NULL;
	const char *list = sim_command_value(command, "rows");
	const char *earlier = sim_command_value(command, "compare");
	const bool json = sim_command_value(command, "json") != NULL;
	size_t repeat;
	int result = -1;

	if (!b || (earlier && !(before = calloc(1, sizeof(*before)))))
		abort();
	b->quick = b->report.quick = sim_command_value(command, "quick") != NULL;
	if (check_rows(list, err) == 0 &&
	    option(command, "repeat", b->quick ? 1 : 3, BENCH_SAMPLES_MAX, &repeat, err) == 0 &&
	    option(command, "devices", b->quick ? 500 : 50000, 100000, &b->devices_max, err) == 0 &&
	    (!before || bench_read(before, earlier, err) == 0)) {
		b->repeat = (unsigned)repeat;
		b->repeat_slow = sim_command_value(command, "repeat") ? b->repeat : 1;
		result = run_rows(b, list, json, err);
		if (result == 0)
			result = tell(b, before, json, err);
	}
	free(before);
	free(b);
	return result;
}
