/* Ten simulated minutes of a power loss, and how their cost grows with the number
 * of phones and with gateways. */
#include <malloc.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/base/proc.h"
#include "sim/host/fault/power.h"
#include "sim/verify/bench/bench.h"
#include "sim/verify/bench/cluster.h"

#define PHONES	       40000
#define GATEWAYS       200 /* for that many phones */
#define PAIRS	       4   /* of nodes, which back each other up */
#define MINUTE_NS      INT64_C(60000000000)
#define OUTAGE_MINUTES 10
#define TOPOLOGY_SIZE  16384

struct costs {
	size_t phones, gateways;
	struct bench_samples seconds, phone_us, mib;
};

/* Every node is the primary of an equal share of the phones, of which half speak SIP, and of the
 * gateways. Those all use MGCP, because an idle H.323 gateway sends nothing. */
static void write_topology(char text[TOPOLOGY_SIZE], size_t each, size_t gateways)
{
	FILE *f = fmemopen(text, TOPOLOGY_SIZE, "w");

	if (!f)
		abort();
	fputs("return { nodes = {", f);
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
	fputs("},\ngateways = {\n", f);
	for (size_t i = 0; i < gateways; i++)
		fprintf(f, "{ 'S0/DS1-0@gw%zu', protocol = 'MGCP', pool = 'p%zu' },\n", i,
			i % (2 * PAIRS));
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

/* Each gateway must be at its primary, except that node 2 has those of a failed node 1. */
static int check_gateways(struct bench_cluster *c, size_t gateways, bool failed,
			  struct sim_error *err)
{
	for (uint8_t node = failed ? 2 : 1; node <= 2 * PAIRS; node++) {
		const struct sdl_program *p = sim_host_running(
			c->host, sim_host_program_at(c->host, node, SDL_APP_CALLMANAGER));
		const size_t n = p ? sdl_program_alarms(p, ALARM_MGCPGatewayGainedComm) -
						 sdl_program_alarms(p, ALARM_MGCPGatewayLostComm)
				   : 0;
		size_t expected = 0;

		for (size_t i = 0; i < gateways; i++)
			expected +=
				node == (failed && i % (2 * PAIRS) == 0 ? 2 : i % (2 * PAIRS) + 1);
		if (n != expected)
			return sim_fail(err, SIM_FAILED, "bench: ccm%d has %zu gateways, not %zu",
					node, n, expected);
	}
	return 0;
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
	    check_registered(c, costs->phones, err) < 0 ||
	    check_gateways(c, costs->gateways, false, err) < 0)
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
	if (check_gateways(c, costs->gateways, true, err) < 0)
		return -1;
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
	write_topology(topology, costs->phones / (4 * PAIRS), costs->gateways);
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
	const size_t gateways = (phones * GATEWAYS + PHONES - 1) / PHONES;
	struct costs s[3] = { { .phones = rounded((phones + 9) / 10) },
			      { .phones = rounded(phones) },
			      { .phones = rounded(phones), .gateways = gateways } };
	struct bench_figure *f;
	char name[48];

	for (unsigned i = 0; i < 3 * bench->repeat; i++)
		if ((i % 3 == 0 || i / 3 < bench->repeat_slow) && sample(&s[i % 3], err) < 0)
			return -1;
	report(bench, "outage", "s", s, (struct bench_samples[]){ s[0].seconds, s[1].seconds },
	       "60");
	report(bench, "outage.phone", "us", s,
	       (struct bench_samples[]){ s[0].phone_us, s[1].phone_us }, "ratio 0.77 or more");
	report(bench, "outage.memory", "MiB", s, (struct bench_samples[]){ s[0].mib, s[1].mib },
	       "2048");
	snprintf(name, sizeof(name), "outage.gateways.%zu", gateways);
	f = bench_figure(&bench->report, name, "s", BENCH_LOWER, &s[2].seconds);
	bench_yardstick(f, "the same without gateways", &s[1].seconds);
	bench_aim(f, gateways == GATEWAYS ? "ratio 0.834 or more" : "");
	return 0;
}
