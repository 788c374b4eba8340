/* What applications notice of failures, per device: from the fault until it is out of service, and until it is
 * back. Where silence has to be detected, that is told apart. */
#include "sim/verify/bench/cluster.h"

#include <stdio.h>
#include <stdlib.h>

#include "common/base/checked.h"
#include "common/base/param.h"
#include "common/msg/address.h"
#include "common/msg/messages.h"

/* One size of cluster. */
struct trouble {
	struct bench *bench;
	const struct bench_samples *trip; /* ms over bare libzmq */
	struct bench_cluster *cluster;
	size_t first, n;		 /* devices that are looked at */
	struct sim_program *callmanager; /* the first member of all devices */
	unsigned silences; /* samples of each fault that waits for the keepalive timeout */
	double *ms;	   /* of each device; room for sorting */
};

/* Of one figure: a sample for each strike. */
struct spread {
	struct bench_samples p50, p99;
};

/* ---- what there is to see ------------------------------------------------------------- */

static int by_size(const void *a, const void *b)
{
	double x = *(const double *)a, y = *(const double *)b;

	return (x > y) - (x < y);
}

static void take(struct trouble *t, struct spread *s, bool in, int64_t since_ns)
{
	for (size_t i = 0; i < t->n; i++) {
		const struct load_port *p = &t->cluster->load.ports[t->first + i];

		t->ms[i] = (double)((in ? p->in_ns : p->out_ns) - since_ns) / 1e6;
	}
	qsort(t->ms, t->n, sizeof(*t->ms), by_size);
	bench_sample(&s->p50, t->ms[(t->n - 1) / 2]);
	bench_sample(&s->p99, t->ms[(t->n - 1) * 99 / 100]);
}

static void tell_one(struct trouble *t, const char *what, const char *which,
		     const struct bench_samples *ms)
{
	char name[48];

	snprintf(name, sizeof(name), "failures.%zu.%s.%s", t->n, what, which);
	bench_reference(bench_figure(&t->bench->report, name, "ms", BENCH_LOWER, ms),
			"one round trip over bare libzmq", t->trip);
}

static void tell(struct trouble *t, const char *what, const struct spread *s)
{
	tell_one(t, what, "p50", &s->p50);
	tell_one(t, what, "p99", &s->p99);
}

static bool is_ready(struct bench_cluster *c)
{
	size_t n;
	const struct sim_program *p = sim_host_programs(c->host, &n);

	for (size_t i = 0; i < n; i++)
		if (p[i].state != SIM_READY)
			return false;
	return true;
}

/* ---- a CallManager that dies ---------------------------------------------------------- */

static int killed(struct trouble *t, struct sim_error *err)
{
	struct bench_cluster *c = t->cluster;
	struct spread out = { 0 }, in = { 0 }, home = { 0 };

	for (unsigned i = 0; i < t->bench->repeat; i++) {
		int64_t start = bench_now_ns();

		bench_load_mark(&c->load);
		if (sim_host_kill(c->host, t->callmanager, err) < 0 ||
		    bench_cluster_until(c, bench_cluster_recovered, err) < 0)
			return -1;
		take(t, &out, false, start);
		take(t, &in, true, start);
		bench_load_mark(&c->load);
		start = bench_now_ns();
		if (sim_host_start(c->host, t->callmanager, err) < 0 ||
		    bench_cluster_until(c, is_ready, err) < 0 ||
		    bench_cluster_until(c, bench_cluster_recovered, err) < 0)
			return -1;
		take(t, &home, true, start);
	}
	tell(t, "kill.out", &out);
	tell(t, "kill.in", &in);
	tell(t, "rehome", &home);
	return 0;
}

/* ---- one that is silent --------------------------------------------------------------- */

/* Nothing comes from it to anybody, nor to it. */
static int cut(struct trouble *t, bool is_cut, struct sim_error *err)
{
	size_t n;
	struct sim_program *p = sim_host_programs(t->cluster->host, &n);

	for (size_t i = 0; i < n; i++)
		if (&p[i] != t->callmanager &&
		    (sim_host_cut(t->cluster->host, t->callmanager, &p[i], is_cut, err) < 0 ||
		     sim_host_cut(t->cluster->host, &p[i], t->callmanager, is_cut, err) < 0))
			return -1;
	return 0;
}

static int freeze(struct trouble *t, bool frozen, struct sim_error *err)
{
	return frozen ? sim_host_freeze(t->cluster->host, t->callmanager, err)
		      : sim_host_thaw(t->cluster->host, t->callmanager, err);
}

static int silent(struct trouble *t, const char *name,
		  int (*fault)(struct trouble *t, bool begins, struct sim_error *err),
		  struct sim_error *err)
{
	struct bench_cluster *c = t->cluster;
	struct bench_samples detected = { 0 }, allowed = { 0 };
	struct bench_figure *f;
	struct spread in = { 0 };
	char text[48];

	for (unsigned i = 0; i < t->silences; i++) {
		int64_t start = bench_now_ns();

		bench_load_mark(&c->load);
		if (fault(t, true, err) < 0 ||
		    bench_cluster_until(c, bench_cluster_recovered, err) < 0)
			return -1;
		bench_sample(&detected, (double)(c->load.first_out_ns - start) / 1e6);
		take(t, &in, true, c->load.first_out_ns);
		bench_load_mark(&c->load);
		if (fault(t, false, err) < 0 ||
		    bench_cluster_until(c, bench_cluster_recovered, err) < 0)
			return -1;
	}
	bench_sample(&allowed, BENCH_LINK_TIMEOUT_MS);
	snprintf(text, sizeof(text), "failures.%zu.%s.detected", t->n, name);
	f = bench_figure(&t->bench->report, text, "ms", BENCH_LOWER, &detected);
	bench_yardstick(f, "the silence that a link allows", &allowed);
	snprintf(text, sizeof(text), "%s.in", name);
	tell(t, text, &in);
	return 0;
}

/* ---- a CTIManager that dies ----------------------------------------------------------- */

/* The application stays where it went, so the next one to die is that one. */
static int ctimanager_killed(struct trouble *t, struct sim_error *err)
{
	static const char *const names[] = { "ccm1:ctimanager", "ccm2:ctimanager" };
	struct bench_cluster *c = t->cluster;
	struct spread in = { 0 };

	for (unsigned i = 0; i < t->bench->repeat; i++) {
		struct sim_program *p = sim_host_program(c->host, names[i % 2]);
		int64_t start = bench_now_ns();

		bench_load_mark(&c->load);
		if (sim_host_kill(c->host, p, err) < 0 ||
		    bench_cluster_until(c, bench_cluster_recovered, err) < 0)
			return -1;
		take(t, &in, true, start);
		if (sim_host_start(c->host, p, err) < 0 ||
		    bench_cluster_until(c, is_ready, err) < 0)
			return -1;
	}
	tell(t, "ctimanager.in", &in);
	return 0;
}

/* ---- an application that dies --------------------------------------------------------- */

struct lines {
	uint8_t node;
	uint64_t *in_service;
};

static void count_line(void *arg, const struct sdl_record_entry *e)
{
	const struct lines *l = arg;

	*l->in_service += e->kind == SDL_REC_IN && e->number == SIG_LineInService &&
			  e->app == SDL_APP_CTI && e->node == l->node;
}

/* Its record says so. */
static bool victim_has_all(struct bench_cluster *c)
{
	struct lines l = { sim_host_program(c->host, "app:victim")->node, &c->load.completed };

	if (!c->reader)
		c->reader = sim_reader_new(c->host);
	sim_reader_read(c->reader, count_line, &l);
	return c->load.completed >= c->spec.ports / 3;
}

/* Calls ring at its ports; they go where Call Forward On Failure says. */
static int start_victim(struct bench_cluster *c, size_t n, struct sim_program **victim,
			struct sim_error *err)
{
	static const char *const ctimanagers[] = { "ccm1" };
	struct sim_app_spec spec = {
		.name = "victim", .user = "bench", .ctimanagers = ctimanagers, .ctimanagers_n = 1
	};

	if (sim_host_app(c->host, &spec, victim, err) < 0 ||
	    bench_cluster_until(c, is_ready, err) < 0)
		return -1;
	for (size_t i = 2 * n; i < 3 * n; i++) {
		AppCommand m = APP_COMMAND__INIT;
		char device[40];

		snprintf(device, sizeof(device), BENCH_DEVICE, i);
		m.verb = (char *)"open";
		m.device = device;
		m.has_auto_accept = m.auto_accept = true;
		if (sim_host_post(c->host, *victim, APP_CTI_APPLICATION, SIG_AppCommand, &m, err) <
		    0)
			return -1;
	}
	c->load.completed = 0;
	return bench_cluster_until(c, victim_has_all, err);
}

static bool all_ring(struct bench_cluster *c)
{
	return c->load.failures || c->load.connected == c->spec.ports / 3;
}

static bool all_forwarded(struct bench_cluster *c)
{
	return c->load.failures || c->load.completed == c->spec.ports / 3;
}

static int forwarded(struct bench *bench, const struct bench_samples *trip, size_t n,
		     struct sim_error *err)
{
	struct bench_cluster_spec spec = {
		.nodes = 2, .ports = 3 * n, .real = true, .forwards = true
	};
	struct trouble t = { .bench = bench, .trip = trip, .n = n };
	struct sim_program *victim;
	struct spread in = { 0 };
	int64_t start;
	int result = -1;

	t.cluster = bench_cluster_new(&spec, err);
	t.ms = checked_calloc(n, sizeof(*t.ms));
	if (t.cluster && bench_cluster_open(t.cluster, 0, 2 * n, err) == 0 &&
	    start_victim(t.cluster, n, &victim, err) == 0) {
		bench_load_forwards(&t.cluster->load, n, 2 * n);
		result = bench_cluster_until(t.cluster, all_ring, err);
	}
	start = bench_now_ns();
	if (result == 0)
		result = sim_host_kill(t.cluster->host, victim, err);
	if (result == 0)
		result = bench_cluster_until(t.cluster, all_forwarded, err);
	if (result == 0) {
		t.first = n;
		take(&t, &in, true, start);
		tell(&t, "application.cfof", &in);
	}
	free(t.ms);
	if (t.cluster)
		bench_cluster_destroy(&t.cluster);
	return result;
}

/* ---- the row -------------------------------------------------------------------------- */

static int strike(struct trouble *t, struct sim_error *err)
{
	if (bench_cluster_open(t->cluster, 0, t->n, err) < 0 || killed(t, err) < 0 ||
	    silent(t, "freeze", freeze, err) < 0)
		return -1;
	if (!t->bench->quick && silent(t, "cut", cut, err) < 0)
		return -1;
	return ctimanager_killed(t, err);
}

int bench_row_failures(struct bench *bench, struct sim_error *err)
{
	static const size_t sizes[] = { 1, 100, 1000, 10000 };
	struct bench_samples trip = { 0 };

	if (bench_round_trip(bench, &trip, err) < 0)
		return -1;
	for (unsigned i = 0; i < trip.n; i++)
		trip.values[i] /= 1000;
	for (size_t i = bench->quick; i < sizeof(sizes) / sizeof(sizes[0]); i++) {
		struct bench_cluster_spec spec = {
			.nodes = 2, .ports = sizes[i], .real = true, .backup = true
		};
		struct trouble t = { .bench = bench, .trip = &trip, .n = sizes[i] };
		int result;

		if (sizes[i] > bench->devices_max)
			return 0;
		t.cluster = bench_cluster_new(&spec, err);
		if (!t.cluster)
			return -1;
		t.ms = checked_calloc(t.n, sizeof(*t.ms));
		t.silences = t.n < 10000 ? bench->repeat_slow : bench->repeat;
		t.callmanager = sim_host_program(t.cluster->host, "ccm1:callmanager");
		result = strike(&t, err);
		free(t.ms);
		bench_cluster_destroy(&t.cluster);
		if (result == 0)
			result = forwarded(bench, &trip, sizes[i], err);
		if (result < 0)
			return -1;
	}
	return 0;
}
