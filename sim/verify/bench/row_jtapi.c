/* JTAPI compared with libcti: call rate, heap growth and recovery time. */
#include "sim/verify/bench/java.h"

#define IN_FLIGHT ((size_t)200)
#define TERMINALS 2500

/* A cluster whose ports are open in one application: the Java one, or libcti's if java is NULL. */
struct client {
	struct bench_java *java;
	struct bench_cluster *cluster;
};

static int client_start(struct client *c, size_t ports, int spread, struct sim_error *err)
{
	struct bench_cluster_spec spec = { .nodes = 2,
					   .ports = ports,
					   .spread = spread,
					   .real = true,
					   .backup = true,
					   .controlled = true,
					   .relay = c->java && c->java->scheme,
					   .external = c->java != NULL };

	c->cluster = bench_cluster_new(&spec, err);
	if (!c->cluster)
		return -1;
	return c->java ? bench_java_start(c->java, c->cluster, err)
		       : bench_cluster_open(c->cluster, 0, ports, err);
}

static void client_stop(struct client *c)
{
	if (c->java)
		bench_external_stop(&c->java->app);
	if (c->cluster)
		bench_cluster_destroy(&c->cluster);
}

static int sample_calls(struct client *c, unsigned n, struct bench_samples *rate,
			struct sim_error *err)
{
	int64_t start = bench_now_ns();
	char command[30];

	snprintf(command, sizeof(command), "calls %u\n", n);
	if (c->java ? bench_external_ask(&c->java->app, command, err) < 0
		    : bench_cluster_call(c->cluster, IN_FLIGHT, n, err) < 0)
		return -1;
	bench_sample(rate, n * 1e9 / (double)(bench_now_ns() - start));
	return 0;
}

static int sample_heap(struct client *c, struct bench_samples *kib, struct sim_error *err)
{
	double bytes = c->java ? bench_external_ask(&c->java->app, "heap\n", err) : 0;

	bench_sample(kib, bytes / 1024);
	return bytes < 0 ? -1 : 0;
}

struct calls {
	struct bench_samples warm_up, rate, heap_before, heap_after;
};

static int measure_calls(struct bench_java *java, unsigned rounds, unsigned each, struct calls *m,
			 struct sim_error *err)
{
	struct client c = { .java = java };
	bool ok = client_start(&c, 2 * IN_FLIGHT, 2, err) == 0 &&
		  sample_calls(&c, each, &m->warm_up, err) == 0 &&
		  sample_heap(&c, &m->heap_before, err) == 0;

	for (unsigned i = 0; ok && i < rounds; i++)
		ok = sample_calls(&c, each, &m->rate, err) == 0;
	ok = ok && sample_heap(&c, &m->heap_after, err) == 0;
	client_stop(&c);
	return ok ? 0 : -1;
}

static int calls(struct bench *b, struct bench_java *java, struct sim_error *err)
{
	/* A JVM gets faster for several rounds, so all JVMs need the same number. */
	unsigned rounds = b->quick ? 1 : 10, few = b->quick ? 1 : 4, each = b->quick ? 400 : 10000;
	struct calls jtapi = { 0 }, libcti = { 0 };
	struct bench_figure *f;
	char name[48];

	if (measure_calls(NULL, few, each, &libcti, err) < 0 ||
	    measure_calls(java, rounds, each, &jtapi, err) < 0)
		return -1;
	f = bench_figure(&b->report, "jtapi.calls", "calls/s", BENCH_HIGHER, &jtapi.rate);
	bench_yardstick(f, "libcti", &libcti.rate);
	bench_aim(f, b->quick ? "" : "ratio 0.33 or more");
	snprintf(name, sizeof(name), "jtapi.heap.%u", rounds * each);
	f = bench_figure(&b->report, name, "KiB", BENCH_LOWER, &jtapi.heap_after);
	bench_yardstick(f, "before those calls", &jtapi.heap_before);
	bench_aim(f, b->quick ? "" : "ratio about 1");
	for (int tls = 0; tls < 2; tls++) {
		struct calls remote = { 0 };

		java->scheme = tls ? "tls://" : "tcp://";
		if (measure_calls(java, rounds, each, &remote, err) < 0)
			return -1;
		f = bench_figure(&b->report, tls ? "jtapi.calls.relay.tls" : "jtapi.calls.relay",
				 "calls/s", BENCH_HIGHER, &remote.rate);
		bench_yardstick(f, "local bridge", &jtapi.rate);
		bench_aim(f, b->quick ? "" : "ratio 0.7 or more");
	}
	java->scheme = NULL;
	return 0;
}

/* Each sample starts a new application: in practice, the JVM has not compiled its failover code. */
static int sample_recovery(struct bench_java *java, size_t ports, const char *victim,
			   int64_t settle_ns, struct bench_samples *ms, struct sim_error *err)
{
	struct client c = { .java = java };
	bool ok = client_start(&c, ports, 1, err) == 0 &&
		  bench_cluster_rest(c.cluster, settle_ns, err) == 0;

	if (ok) {
		struct sim_host *host = c.cluster->host;
		int64_t start = bench_now_ns();

		ok = sim_host_kill(host, sim_host_program(host, victim), err) == 0 &&
		     (java ? bench_external_ask(&java->app, "", err) >= 0
			   : bench_cluster_until(c.cluster, bench_cluster_recovered, err) == 0);
		bench_sample(ms, (double)(bench_now_ns() - start) / 1e6);
	}
	client_stop(&c);
	return ok ? 0 : -1;
}

static int recovery(struct bench *b, struct bench_java *java, const char *service,
		    struct sim_error *err)
{
	size_t ports = b->devices_max < TERMINALS ? b->devices_max : TERMINALS;
	struct bench_samples jtapi = { 0 }, libcti = { 0 };
	struct bench_figure *f;
	int64_t settle_ns = b->quick ? 0 : 1000000000; /* for work left over from the start */
	char victim[30], name[48];

	snprintf(victim, sizeof(victim), "ccm1:%s", service);
	for (unsigned i = 0; i < b->repeat; i++)
		if (sample_recovery(NULL, ports, victim, settle_ns, &libcti, err) < 0 ||
		    sample_recovery(java, ports, victim, settle_ns, &jtapi, err) < 0)
			return -1;
	snprintf(name, sizeof(name), "jtapi.recovery.%s.%zu", service, ports);
	f = bench_figure(&b->report, name, "ms", BENCH_LOWER, &jtapi);
	bench_yardstick(f, "libcti", &libcti);
	bench_aim(f, ports == TERMINALS ? "ratio 0.5 or more" : "");
	return 0;
}

int bench_row_jtapi(struct bench *bench, struct sim_error *err)
{
	struct bench_java java;
	int result = bench_java_compile(&java, err);

	if (result == 0)
		result = calls(bench, &java, err);
	if (result == 0)
		result = recovery(bench, &java, "ctimanager", err);
	if (result == 0)
		result = recovery(bench, &java, "callmanager", err);
	bench_java_remove(&java);
	return result;
}
