/* Ten simulated minutes of a power loss in realistic mode, and how their cost grows with the number
 * of phones. */
#include <malloc.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/base/proc.h"
#include "sim/host/fault/power.h"
#include "sim/tools/bench/bench.h"
#include "sim/tools/bench/cluster.h"

#define PHONES	       40000
#define PAIRS	       4 /* of nodes, which back each other up */
#define MINUTE_NS      INT64_C(60000000000)
#define OUTAGE_MINUTES 10
#define TOPOLOGY_SIZE  4096

struct costs {
	size_t phones;
	struct bench_samples seconds, phone_us, mib;
};

/* Every node is the primary of an equal share of the phones, of which half speak SIP. */
static void write_topology(char text[TOPOLOGY_SIZE], size_t each)
{
	FILE *f = fmemopen(text, TOPOLOGY_SIZE, "w");

	if (!f)
		abort();
	fputs("return { realistic = true, nodes = {", f);
	for (int i = 1; i <= 2 * PAIRS; i++)
		fprintf(f, " 'ccm%d',", i);
	fputs(" },\ngroups = {", f);
	for (int i = 0; i < 2 * PAIRS; i++)
		fprintf(f, " g%d = { 'ccm%d', 'ccm%d' },", i, i + 1, (i ^ 1) + 1);
	fputs(" },\npools = {", f);
	for (int i = 0; i < 2 * PAIRS; i++)
		fprintf(f, " p%d = 'g%d',", i, i);
	fputs(" },\nphones = {\n", f);
	for (size_t i = 0; i < 4 * PAIRS; i++)
		fprintf(f, "{ 'SEP%012zu', count = %zu, dn = '%zu', pool = 'p%zu'%s },\n",
			1 + i * each, each, 100000 + i * each, i / 2,
			i % 2 ? ", model = 7961, sip = true" : "");
	fputs("},\nparameters = { ['Maximum Number of Registered Devices'] = 15000 } }", f);
	fclose(f);
}

static size_t registered(struct sim_host *host)
{
	int64_t phones = 0;

	for (uint8_t node = 1; node <= 2 * PAIRS; node++) {
		struct sdl_program *p = sim_host_running(
			host, sim_host_program_at(host, node, SDL_APP_CALLMANAGER));

		phones += p ? sdl_program_counter(p, COUNTER_REGISTERED_HARDWARE_PHONES) : 0;
	}
	return (size_t)phones;
}

static int check_registered(struct bench_cluster *c, size_t phones, struct sim_error *err)
{
	if (registered(c->host) == phones)
		return 0;
	return sim_fail(err, SIM_FAILED, "bench: %zu of %zu phones are registered",
			registered(c->host), phones);
}

static double memory(void)
{
	return sim_proc_memory(getpid()) + sim_proc_shared_memory(getpid());
}

static int run_outage(struct bench_cluster *c, struct costs *costs, double before,
		      struct sim_error *err)
{
	double peak = 0, cpu_ns;
	int64_t start;

	if (bench_cluster_rest(c, MINUTE_NS / 6, err) < 0 ||
	    check_registered(c, costs->phones, err) < 0)
		return -1;
	start = bench_cpu_ns();
	if (sim_host_power_off(c->host, 1, err) < 0)
		return -1;
	for (int minute = 0; minute < OUTAGE_MINUTES; minute++) {
		if (bench_cluster_rest(c, MINUTE_NS, err) < 0)
			return -1;
		if (memory() > peak)
			peak = memory();
	}
	cpu_ns = (double)(bench_cpu_ns() - start);
	bench_sample(&costs->seconds, cpu_ns / 1e9);
	bench_sample(&costs->phone_us, cpu_ns / 1e3 / (double)costs->phones);
	bench_sample(&costs->mib, (peak - before) / (1 << 20));
	return check_registered(c, costs->phones, err);
}

static int sample(struct costs *costs, struct sim_error *err)
{
	char topology[TOPOLOGY_SIZE];
	const struct bench_cluster_spec spec = { .nodes = 2 * PAIRS, .topology = topology };
	struct bench_cluster *c;
	double before;
	int result;

	/* Otherwise the cluster would reuse what earlier ones have freed, and seem smaller. */
	malloc_trim(0);
	before = memory();
	write_topology(topology, costs->phones / (4 * PAIRS));
	c = bench_cluster_new(&spec, err);
	if (!c)
		return -1;
	result = run_outage(c, costs, before, err);
	bench_cluster_destroy(&c);
	return result;
}

static void report(struct bench *bench, const char *what, const char *unit,
		   const struct costs sizes[2], const struct bench_samples samples[2],
		   const char *aim)
{
	struct bench_figure *f;
	char name[48];

	snprintf(name, sizeof(name), "%s.%zu", what, sizes[1].phones);
	f = bench_figure(&bench->report, name, unit, BENCH_LOWER, &samples[1]);
	snprintf(name, sizeof(name), "the same with %zu phones", sizes[0].phones);
	/* Totals of different sizes are not comparable; costs per phone are. */
	(strcmp(unit, "us") ? bench_reference : bench_yardstick)(f, name, &samples[0]);
	bench_aim(f, sizes[1].phones == PHONES ? aim : "");
}

/* The topology needs a multiple of its number of phone entries. */
static size_t rounded(size_t phones)
{
	return (phones + 4 * PAIRS - 1) / (4 * PAIRS) * (4 * PAIRS);
}

int bench_row_outage(struct bench *bench, struct sim_error *err)
{
	const size_t phones = bench->devices_max < PHONES ? bench->devices_max : PHONES;
	struct costs s[2] = { { .phones = rounded((phones + 9) / 10) },
			      { .phones = rounded(phones) } };

	for (unsigned i = 0; i < 2 * bench->repeat; i++)
		if ((i % 2 == 0 || i / 2 < bench->repeat_slow) && sample(&s[i % 2], err) < 0)
			return -1;
	report(bench, "outage", "s", s, (struct bench_samples[]){ s[0].seconds, s[1].seconds },
	       "60");
	report(bench, "outage.phone", "us", s,
	       (struct bench_samples[]){ s[0].phone_us, s[1].phone_us }, "ratio 0.77 or more");
	report(bench, "outage.memory", "MiB", s, (struct bench_samples[]){ s[0].mib, s[1].mib },
	       "2048");
	return 0;
}
