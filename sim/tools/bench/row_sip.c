/* SIP on the wire: CPU time per call beside Kamailio, memory over many calls, and per registration. */
#include "sim/base/proc.h"
#include "sim/tools/bench/sip.h"

#define RATE	    500 /* calls per second while CPU time is measured */
#define GROWTH_RATE 2000
#define PHONES	    10000
#define GOAL_BYTES  4096

#define ONE_NODE "nodes = { 'ccm1' }, groups = { g = { 'ccm1' } }, pools = { p = 'g' },\n"

struct run {
	struct bench *bench;
	struct bench_cluster *cluster;
	pid_t callee, kamailio;
	unsigned each;	    /* calls in one batch; half as many while CPU time is measured */
	unsigned done, all; /* batches */
};

static int batch(struct run *r, unsigned server, unsigned calls, unsigned rate,
		 struct sim_error *err)
{
	const unsigned tenths = 10 * r->done / r->all;

	if (bench_sip_call(r->cluster, server, calls, rate, err) < 0)
		return -1;
	if (10 * ++r->done / r->all > tenths && !r->bench->quick)
		fprintf(stderr, " %u%%", 100 * r->done / r->all);
	return 0;
}

static double cluster_cpu_s(struct bench_cluster *c)
{
	double seconds = 0;
	size_t n;
	const struct sim_program *p = sim_host_programs(c->host, &n);

	for (size_t i = 0; i < n; i++)
		if (p[i].pid > 0)
			seconds += sim_proc_cpu_s(p[i].pid);
	return seconds;
}

/* Both servers are charged for the whole round, because each frees its transactions later. */
static int round_of_calls(struct run *r, struct bench_samples *ours, struct bench_samples *theirs,
			  struct sim_error *err)
{
	const unsigned n = r->each / 2;
	const double our_s = cluster_cpu_s(r->cluster);
	const double their_s = sim_proc_tree(r->kamailio, sim_proc_cpu_s);

	if (batch(r, BENCH_SIP_CCM, n, RATE, err) < 0 ||
	    batch(r, BENCH_SIP_KAMAILIO, n, RATE, err) < 0)
		return -1;
	bench_sample(ours, (cluster_cpu_s(r->cluster) - our_s) * 1e6 / n);
	bench_sample(theirs, (sim_proc_tree(r->kamailio, sim_proc_cpu_s) - their_s) * 1e6 / n);
	return 0;
}

static int cpu(struct run *r, struct sim_error *err)
{
	struct bench_samples ours = { 0 }, theirs = { 0 }, warm_up = { 0 };
	struct bench_figure *f;

	if (!r->bench->quick && round_of_calls(r, &warm_up, &warm_up, err) < 0)
		return -1;
	for (unsigned i = 0; i < r->bench->repeat; i++)
		if (round_of_calls(r, &ours, &theirs, err) < 0)
			return -1;
	f = bench_figure(&r->bench->report, "sip.call", "us", BENCH_LOWER, &ours);
	bench_yardstick(f, "stateful Kamailio, TLSF allocator", &theirs);
	bench_aim(f, r->bench->quick ? "" : "ratio 1 or more");
	return 0;
}

static int growth(struct run *r, unsigned batches, struct sim_error *err)
{
	struct bench_samples before = { 0 }, after = { 0 };
	struct bench_figure *f;
	char name[48];

	/* This batch brings the number of calls in progress to its level at the higher rate. */
	if (batch(r, BENCH_SIP_CCM, r->each, GROWTH_RATE, err) < 0)
		return -1;
	bench_sample(&before, bench_cluster_memory(r->cluster, SDL_APP_CALLMANAGER) / 1024);
	for (unsigned i = 0; i < batches; i++)
		if (batch(r, BENCH_SIP_CCM, r->each, GROWTH_RATE, err) < 0)
			return -1;
	bench_sample(&after, bench_cluster_memory(r->cluster, SDL_APP_CALLMANAGER) / 1024);
	snprintf(name, sizeof(name), "sip.memory.%u", batches * r->each);
	f = bench_figure(&r->bench->report, name, "KiB", BENCH_LOWER, &after);
	bench_yardstick(f, "before those calls", &before);
	bench_aim(f, r->bench->quick ? "" : "ratio about 1");
	return 0;
}

static struct bench_cluster *cluster_of(const char *topology, struct sim_error *err)
{
	return bench_cluster_new(&(struct bench_cluster_spec){ .real = true, .topology = topology },
				 err);
}

static int calls(struct bench *b, struct sim_error *err)
{
	const unsigned batches = b->quick ? 1 : 10;
	struct run r = { .bench = b,
			 .each = b->quick ? 200 : 10000,
			 .all = 2 * (b->repeat + 1) + batches + 1 };
	char topology[600];
	bool ok;

	snprintf(topology, sizeof(topology),
		 "return { " ONE_NODE "sip_trunks = {\n"
		 "{ 'caller', destinations = { '127.c.0.%d:5060' }, transport = 'udp' },\n"
		 "{ 'callee', destinations = { '127.c.0.%d:5060' }, transport = 'udp' } },\n"
		 "route_patterns = { { '" BENCH_SIP_NUMBER "', trunk = 'callee' } } }",
		 BENCH_SIP_CALLER, BENCH_SIP_CALLEE);
	r.cluster = cluster_of(topology, err);
	if (!r.cluster)
		return -1;
	ok = (r.callee = bench_sip_callee(r.cluster, err)) > 0 &&
	     (r.kamailio = bench_sip_kamailio(r.cluster, err)) > 0 && cpu(&r, err) == 0 &&
	     growth(&r, batches, err) == 0;
	bench_sip_stop(r.kamailio);
	bench_sip_stop(r.callee);
	bench_cluster_destroy(&r.cluster);
	return ok ? 0 : -1;
}

/* The first tenth of the phones fills the caches, which do not grow with the number of phones. */
static int registrations(struct bench *b, struct sim_error *err)
{
	const unsigned phones = b->devices_max < PHONES ? (unsigned)b->devices_max + 10 : PHONES;
	const unsigned first = phones / 10;
	struct bench_samples bytes = { 0 }, goal = { 0 };
	struct bench_cluster *c;
	struct bench_figure *f;
	char topology[600];
	double before;
	bool ok;

	snprintf(topology, sizeof(topology),
		 "return { " ONE_NODE "phones = { { 'SEP000000000001', count = %u, dn = '%d',\n"
		 "digest_user = '%d', digest_password = '" BENCH_SIP_PASSWORD "' } },\n"
		 "parameters = { ['Maximum Number of Registered Devices'] = '1000000' } }",
		 phones, BENCH_SIP_FIRST_PHONE, BENCH_SIP_FIRST_PHONE);
	c = cluster_of(topology, err);
	if (!c)
		return -1;
	ok = bench_sip_register(c, 0, first, err) == 0;
	before = bench_cluster_memory(c, SDL_APP_CALLMANAGER);
	ok = ok && bench_sip_register(c, first, phones, err) == 0;
	bench_sample(&bytes,
		     (bench_cluster_memory(c, SDL_APP_CALLMANAGER) - before) / (phones - first));
	bench_cluster_destroy(&c);
	if (!ok)
		return -1;
	bench_sample(&goal, GOAL_BYTES);
	f = bench_figure(&b->report, "sip.registration", "B", BENCH_LOWER, &bytes);
	bench_yardstick(f, "4 KiB", &goal);
	bench_aim(f, b->quick ? "" : "ratio 1 or more");
	return 0;
}

int bench_row_sip(struct bench *bench, struct sim_error *err)
{
	const int result = bench_sip_check(err);

	if (result != 0)
		return result;
	return calls(bench, err) < 0 ? -1 : registrations(bench, err);
}
