/* Devices: opening many, and getting them back when their CallManager dies. */
#include "sim/verify/bench/cluster.h"

#include <stdio.h>

#define COUNTED 200 /* devices whose opens are counted; recoveries need fewer messages in bulk */

static struct bench_cluster *cluster(bool real, size_t ports, struct sim_error *err)
{
	struct bench_cluster_spec spec = { .nodes = 2, .ports = ports, .real = real };

	return bench_cluster_new(&spec, err);
}

/* What programs send each other for a device, counted on the virtual host: for its opening, and for
 * its recovery. The yardstick is as many bare messages. */
struct messages {
	double open;
	double recovery;
};

static int count_messages(struct bench *b, size_t n, struct messages *m, struct sim_error *err)
{
	struct bench_cluster *c = bench_message_rates(b, err) == 0 ? cluster(false, n, err) : NULL;
	int result = -1;

	if (!c)
		return -1;
	bench_cluster_messages(c);
	if (bench_cluster_open(c, 0, n, err) == 0) {
		m->open = (double)bench_cluster_messages(c) / (double)n;
		result = sim_host_kill(c->host, sim_host_program(c->host, "ccm1:callmanager"), err);
	}
	if (result == 0)
		result = bench_cluster_until(c, bench_cluster_recovered, err);
	m->recovery = (double)bench_cluster_messages(c) / (double)n;
	bench_cluster_destroy(&c);
	return result;
}

static int64_t clock_of(bool real)
{
	return real ? bench_now_ns() : bench_cpu_ns();
}

/* ---- opening ------------------------------------------------------------------------- */

static int opens(struct bench *b, bool real, size_t n, const struct messages *m,
		 struct sim_error *err)
{
	struct bench_samples rates = { 0 };
	struct bench_figure *f;
	char name[40];

	for (unsigned i = 0; i < b->repeat; i++) {
		struct bench_cluster *c = cluster(real, n, err);
		int64_t start = clock_of(real);
		int result = c ? bench_cluster_open(c, 0, n, err) : -1;

		bench_sample(&rates, (double)n * 1e9 / (double)(clock_of(real) - start));
		if (c)
			bench_cluster_destroy(&c);
		if (result < 0)
			return -1;
	}
	snprintf(name, sizeof(name), "opens.%s.%zu", real ? "real" : "virtual", n);
	f = bench_figure(&b->report, name, "devices/s", BENCH_HIGHER, &rates);
	bench_message_baselines(b, f, m->open, 1);
	return 0;
}

int bench_row_opens(struct bench *bench, struct sim_error *err)
{
	size_t n = bench->devices_max < 5000 ? bench->devices_max : 5000;

	struct messages m;

	if (count_messages(bench, COUNTED, &m, err) < 0 || opens(bench, true, n, &m, err) < 0)
		return -1;
	return opens(bench, false, n, &m, err);
}

/* ---- recovering ---------------------------------------------------------------------- */

struct recovery {
	struct bench_samples whole;    /* ms, from the kill to the last device in service */
	struct bench_samples detected; /* ms, from the first device out of service */
};

/* Devices come home when their CallManager is back; that the whole cluster has met again is what
 * the next kill waits for. */
static bool at_home(struct bench_cluster *c)
{
	return bench_cluster_recovered(c) &&
	       sim_host_program(c->host, "ccm1:callmanager")->state == SIM_READY;
}

/* If the CallManager is still down from the previous kill, first brings the devices home. */
static int strike(struct bench_cluster *c, struct recovery *r, struct sim_error *err)
{
	struct sim_program *p = sim_host_program(c->host, "ccm1:callmanager");
	bool real = c->spec.real;
	int64_t start;

	bench_load_mark(&c->load);
	if (p->state != SIM_READY &&
	    (sim_host_start(c->host, p, err) < 0 || bench_cluster_until(c, at_home, err) < 0))
		return -1;
	start = clock_of(real);
	bench_load_mark(&c->load);
	if (sim_host_kill(c->host, p, err) < 0 ||
	    bench_cluster_until(c, bench_cluster_recovered, err) < 0)
		return -1;
	bench_sample(&r->whole,
		     (double)((real ? c->load.last_in_ns : bench_cpu_ns()) - start) / 1e6);
	bench_sample(&r->detected, (double)(c->load.last_in_ns - c->load.first_out_ns) / 1e6);
	return 0;
}

static int measure_growth(struct bench *b, struct sim_error *err);

static int recover(struct bench *b, bool real, size_t n, struct recovery *r, struct sim_error *err)
{
	const struct bench_samples *largest = &b->growth[BENCH_GROWTH_SIZES - 1].recovery_us;
	struct bench_cluster *c;
	int result;

	if (!real && n == b->devices_max) { /* the largest cluster of `growth` is the same */
		result = measure_growth(b, err);
		for (unsigned i = 0; i < largest->n; i++)
			bench_sample(&r->whole, largest->values[i] * (double)n / 1e3);
		return result;
	}
	c = cluster(real, n, err);
	result = c ? bench_cluster_open(c, 0, n, err) : -1;
	for (unsigned i = 0; i < b->repeat && result == 0; i++)
		result = strike(c, r, err);
	if (c)
		bench_cluster_destroy(&c);
	return result;
}

static int row(struct bench *b, bool real, size_t n, const struct messages *m,
	       struct sim_error *err)
{
	struct bench_samples trip_ms = { 0 };
	struct recovery r = { 0 };
	struct bench_figure *f;
	char name[60];

	if ((n == 1 && bench_round_trip(b, &trip_ms, err) < 0) || recover(b, real, n, &r, err) < 0)
		return -1;
	snprintf(name, sizeof(name), "recovery.%s.%zu", real ? "real" : "virtual", n);
	f = bench_figure(&b->report, name, "ms", BENCH_LOWER, &r.whole);
	if (n == 1) { /* nothing is streamed, and it is detected and back in the same turn */
		for (unsigned i = 0; i < trip_ms.n; i++)
			trip_ms.values[i] /= 1000;
		bench_yardstick(f, "one round trip over bare libzmq", &trip_ms);
		return 0;
	}
	bench_message_baselines(b, f, m->recovery, (double)n * 1e3);
	if (!real)
		return 0;
	snprintf(name, sizeof(name), "recovery.real.%zu.detected", n);
	f = bench_figure(&b->report, name, "ms", BENCH_LOWER, &r.detected);
	bench_message_baselines(b, f, m->recovery, (double)n * 1e3);
	bench_aim(f, n == 10000 ? "500" : "");
	return 0;
}

int bench_row_recovery(struct bench *bench, struct sim_error *err)
{
	static const size_t sizes[] = { 1, 100, 1000, 10000 };
	struct messages m = { 0 };

	for (size_t i = 0; i < sizeof(sizes) / sizeof(sizes[0]) && sizes[i] <= bench->devices_max;
	     i++)
		if (count_messages(bench, sizes[i], &m, err) < 0 ||
		    row(bench, true, sizes[i], &m, err) < 0)
			return -1;
	if (bench->devices_max >= 50000) /* as many messages for each device as with 10,000 */
		return row(bench, false, 50000, &m, err);
	return 0;
}

/* ---- growth -------------------------------------------------------------------------- */

static void grown(struct bench *b, const char *what, unsigned times,
		  const struct bench_samples *cost, const struct bench_samples *base)
{
	struct bench_figure *f;
	char name[60];

	snprintf(name, sizeof(name), "growth.%s.%ux", what, times);
	f = bench_figure(&b->report, name, "us/device", BENCH_LOWER, cost);
	if (times == 1) {
		bench_yardstick_of(f, "10x and 50x");
		return;
	}
	bench_yardstick(f, "the same at 1x", base);
	bench_aim(f, times == 50 ? "ratio 0.77 or more" : "");
}

static const unsigned growth_times[BENCH_GROWTH_SIZES] = { 1, 10, 50 };

static int open_size(struct bench_cluster **c, size_t n, struct bench_samples *us,
		     struct sim_error *err)
{
	int64_t start;

	*c = cluster(false, n, err);
	start = bench_cpu_ns();
	if (!*c || bench_cluster_open(*c, 0, n, err) < 0)
		return -1;
	bench_sample(us, (double)(bench_cpu_ns() - start) / (double)n / 1e3);
	return 0;
}

/* The CPU caches have been used by the other sizes. The rehoming that precedes a kill refills them. */
static int recover_size(struct bench_cluster *c, struct bench_samples *us, struct sim_error *err)
{
	struct recovery r = { 0 };

	if (strike(c, &r, err) < 0)
		return -1;
	bench_sample(us, r.whole.values[0] * 1e3 / (double)c->spec.ports);
	return 0;
}

/* The sizes take turns, so that a change in the speed of the machine affects all of them. */
static int measure_growth(struct bench *b, struct sim_error *err)
{
	struct bench_cluster *clusters[BENCH_GROWTH_SIZES] = { 0 };
	const size_t n = BENCH_GROWTH_SIZES;
	struct recovery warm_up = { 0 };
	int result = 0;

	if (b->growth[0].open_us.n)
		return 0;
	for (size_t turn = 0; turn < n * b->repeat && result == 0; turn++) {
		const size_t i = turn % n;

		if (clusters[i])
			bench_cluster_destroy(&clusters[i]);
		result = open_size(&clusters[i], b->devices_max / 50 * growth_times[i],
				   &b->growth[i].open_us, err);
	}
	for (size_t i = 0; i < n && result == 0; i++)
		result = strike(clusters[i], &warm_up, err);
	for (size_t turn = 0; turn < n * b->repeat && result == 0; turn++)
		result = recover_size(clusters[turn % n], &b->growth[turn % n].recovery_us, err);
	for (size_t i = 0; i < n; i++)
		if (clusters[i])
			bench_cluster_destroy(&clusters[i]);
	return result;
}

int bench_row_growth(struct bench *bench, struct sim_error *err)
{
	const struct bench_growth *g = bench->growth;

	if (measure_growth(bench, err) < 0)
		return -1;
	for (size_t i = 0; i < BENCH_GROWTH_SIZES; i++) {
		grown(bench, "recovery", growth_times[i], &g[i].recovery_us, &g[0].recovery_us);
		grown(bench, "open", growth_times[i], &g[i].open_us, &g[0].open_us);
	}
	return 0;
}
