/* SIP on the wire: CPU time per call and memory per registration, both compared with Kamailio, and
 * memory over many calls. */
#include "sim/base/proc.h"
#include "sim/verify/bench/sip.h"

/* Calls per second. CPU time is measured at the first two. */
#define LOW_RATE  500
#define HIGH_RATE 2000
#define FILL_RATE 5000

#define ROUND_MS 1500 /* of calls through each server */
/* Half of these calls fill the CallManager's table of ended dialogs. From then on, each call also pays
 * for freeing the dialogs of an earlier one. */
#define FILL_CALLS   20000
#define GROWTH_CALLS 100000
#define QUICK_CALLS  100
#define PHONES	     10000

#define ONE_NODE "nodes = { 'ccm1' }, groups = { g = { 'ccm1' } }, pools = { p = 'g' },\n"

struct run {
	struct bench *bench;
	struct bench_cluster *cluster;
	pid_t callee, kamailio;
	enum bench_kamailio role;
};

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

static unsigned calls_per_round(const struct run *r, unsigned rate)
{
	return r->bench->quick ? QUICK_CALLS : rate * ROUND_MS / 1000;
}

/* Both servers are charged for the whole round, because each frees its transactions later. */
static int cpu(struct run *r, const char *name, unsigned rate, struct sim_error *err)
{
	const unsigned n = calls_per_round(r, rate);
	const bool dialogs = r->role == BENCH_KAMAILIO_DIALOGS;
	struct bench_samples ours = { 0 }, theirs = { 0 };
	struct bench_figure *f;

	for (unsigned i = 0; i < r->bench->repeat; i++) {
		const double our_s = cluster_cpu_s(r->cluster);
		const double their_s = sim_proc_tree(r->kamailio, sim_proc_cpu_s);

		if (bench_sip_call(r->cluster, BENCH_SIP_CCM, n, rate, err) < 0 ||
		    bench_sip_call(r->cluster, BENCH_SIP_KAMAILIO, n, rate, err) < 0)
			return -1;
		bench_sample(&ours, (cluster_cpu_s(r->cluster) - our_s) * 1e6 / n);
		bench_sample(&theirs,
			     (sim_proc_tree(r->kamailio, sim_proc_cpu_s) - their_s) * 1e6 / n);
	}
	f = bench_figure(&r->bench->report, name, "us", BENCH_LOWER, &ours);
	bench_yardstick(
		f, dialogs ? "stateful Kamailio with dialogs" : "stateful Kamailio without dialogs",
		&theirs);
	bench_aim(f, r->bench->quick || !dialogs ? ""
		     : rate == LOW_RATE		 ? "ratio 1.18 or more"
						 : "ratio 1 or more");
	return 0;
}

/* Makes the calls, and then measures the CallManager's memory. */
static int fill(struct run *r, unsigned calls, struct bench_samples *kib, struct sim_error *err)
{
	if (bench_sip_call(r->cluster, BENCH_SIP_CCM, calls,
			   r->bench->quick ? HIGH_RATE : FILL_RATE, err) < 0)
		return -1;
	bench_sample(kib, bench_cluster_memory(r->cluster, SDL_APP_CALLMANAGER) / 1024);
	return 0;
}

/* Starts Kamailio in that role, in place of any other, and warms it up. */
static int start_proxy(struct run *r, enum bench_kamailio role, struct sim_error *err)
{
	bench_sip_stop(r->kamailio);
	r->role = role;
	r->kamailio = bench_sip_kamailio(r->cluster, role, err);
	if (r->kamailio < 0)
		return -1;
	if (r->bench->quick)
		return 0;
	return bench_sip_call(r->cluster, BENCH_SIP_KAMAILIO, FILL_CALLS / 2, FILL_RATE, err);
}

/* The rounds at the high rate count toward the calls of sip.memory. Those at the low rate come last,
 * while the ended dialogs are too young to expire by themselves. Before them, filling takes more than
 * the 5 seconds for which Kamailio keeps the transactions of its warm-up. */
static int measure_calls(struct run *r, struct sim_error *err)
{
	const bool quick = r->bench->quick;
	const unsigned first = quick ? 2 * QUICK_CALLS : FILL_CALLS;
	const unsigned all = quick ? 2 * QUICK_CALLS : GROWTH_CALLS;
	const unsigned timed = r->bench->repeat * calls_per_round(r, HIGH_RATE);
	struct bench_samples before = { 0 }, after = { 0 }, unused = { 0 };
	struct bench_figure *f;
	char name[48];

	if (start_proxy(r, BENCH_KAMAILIO_DIALOGS, err) < 0 || fill(r, first, &before, err) < 0 ||
	    cpu(r, "sip.call.2000", HIGH_RATE, err) < 0 ||
	    fill(r, timed + first < all ? all - timed : first, &after, err) < 0 ||
	    cpu(r, "sip.call", LOW_RATE, err) < 0 ||
	    start_proxy(r, BENCH_KAMAILIO_PROXY, err) < 0 ||
	    fill(r, first + first / 2, &unused, err) < 0 ||
	    cpu(r, "sip.call.no-dialogs", LOW_RATE, err) < 0)
		return -1;
	snprintf(name, sizeof(name), "sip.memory.%u", all);
	f = bench_figure(&r->bench->report, name, "KiB", BENCH_LOWER, &after);
	bench_yardstick(f, "before those calls", &before);
	bench_aim(f, quick ? "" : "ratio about 1");
	return 0;
}

static struct bench_cluster *cluster_of(const char *topology, struct sim_error *err)
{
	return bench_cluster_new(&(struct bench_cluster_spec){ .real = true, .topology = topology },
				 err);
}

static int calls(struct bench *b, struct sim_error *err)
{
	struct run r = { .bench = b };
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
	ok = (r.callee = bench_sip_callee(r.cluster, err)) > 0 && measure_calls(&r, err) == 0;
	bench_sip_stop(r.kamailio);
	bench_sip_stop(r.callee);
	bench_cluster_destroy(&r.cluster);
	return ok ? 0 : -1;
}

/* Kamailio's processes share the memory that holds its contacts, so each page must count once. */
static double memory_of(struct bench_cluster *c, pid_t kamailio)
{
	return kamailio ? sim_proc_tree(kamailio, sim_proc_proportional_memory)
			: bench_cluster_memory(c, SDL_APP_CALLMANAGER);
}

/* With kamailio 0, the phones register with the CallManager. The first tenth of them fills the
 * caches, which do not grow with the number of phones. */
static int bytes_per_phone(struct bench_cluster *c, pid_t kamailio, unsigned phones,
			   struct bench_samples *bytes, struct sim_error *err)
{
	const unsigned server = kamailio ? BENCH_SIP_KAMAILIO : BENCH_SIP_CCM, first = phones / 10;
	double before;

	if (bench_sip_register(c, server, 0, first, err) < 0)
		return -1;
	before = memory_of(c, kamailio);
	if (bench_sip_register(c, server, first, phones, err) < 0)
		return -1;
	bench_sample(bytes, (memory_of(c, kamailio) - before) / (phones - first));
	return 0;
}

static int registrations(struct bench *b, struct sim_error *err)
{
	const unsigned phones = b->devices_max < PHONES ? (unsigned)b->devices_max + 10 : PHONES;
	struct bench_samples ours = { 0 }, theirs = { 0 };
	struct bench_cluster *c;
	struct bench_figure *f;
	char topology[600];
	pid_t kamailio;
	bool ok;

	snprintf(topology, sizeof(topology),
		 "return { " ONE_NODE "phones = { { 'SEP000000000001', count = %u, dn = '%d',\n"
		 "digest_user = '%d', digest_password = '" BENCH_SIP_PASSWORD "' } },\n"
		 "parameters = { ['Maximum Number of Registered Devices'] = '1000000' } }",
		 phones, BENCH_SIP_FIRST_PHONE, BENCH_SIP_FIRST_PHONE);
	c = cluster_of(topology, err);
	if (!c)
		return -1;
	kamailio = bench_sip_kamailio(c, BENCH_KAMAILIO_REGISTRAR, err);
	ok = kamailio > 0 && bytes_per_phone(c, 0, phones, &ours, err) == 0 &&
	     bytes_per_phone(c, kamailio, phones, &theirs, err) == 0;
	bench_sip_stop(kamailio);
	bench_cluster_destroy(&c);
	if (!ok)
		return -1;
	f = bench_figure(&b->report, "sip.registration", "B", BENCH_LOWER, &ours);
	bench_yardstick(f, "a contact in Kamailio's usrloc", &theirs);
	bench_aim(f, b->quick ? "" : "4096");
	return 0;
}

int bench_row_sip(struct bench *bench, struct sim_error *err)
{
	const int result = bench_sip_check(err);

	if (result != 0)
		return result;
	return calls(bench, err) < 0 ? -1 : registrations(bench, err);
}
