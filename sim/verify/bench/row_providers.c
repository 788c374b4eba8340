/* Providers: opening one, and opening devices over one and over several. */
#include "sim/verify/bench/cluster.h"

#include <stdio.h>
#include <string.h>

#include "common/db/db.h"

/* ---- devices over one and over eight CTIManagers ------------------------------------- */

#define NODES	8
#define DEVICES 10000

static int64_t clock_of(bool real)
{
	return real ? bench_now_ns() : bench_cpu_ns();
}

/* The same cluster each time: only how many of its CTIManagers are asked differs. */
static int opens(bool real, int managers, size_t n, struct bench_samples *rate,
		 struct sim_error *err)
{
	struct bench_cluster_spec spec = {
		.nodes = NODES, .ports = n, .spread = NODES, .managers = managers, .real = real
	};
	struct bench_cluster *c = bench_cluster_new(&spec, err);
	int64_t start = clock_of(real);
	int result = c ? bench_cluster_open(c, 0, n, err) : -1;

	bench_sample(rate, (double)n * 1e9 / (double)(clock_of(real) - start));
	if (c)
		bench_cluster_destroy(&c);
	return result;
}

static int over_managers(struct bench *b, bool real, size_t n, struct sim_error *err)
{
	struct bench_samples one = { 0 }, eight = { 0 };
	const char *host = real ? "real" : "virtual";
	struct bench_figure *f;
	char name[48];

	for (unsigned i = 0; i < b->repeat; i++)
		if (opens(real, 1, n, &one, err) < 0 || opens(real, NODES, n, &eight, err) < 0)
			return -1;
	snprintf(name, sizeof(name), "opens.%s.%zu.over-1", host, n);
	f = bench_figure(&b->report, name, "devices/s", BENCH_HIGHER, &one);
	bench_yardstick_of(f, "over-8");
	snprintf(name, sizeof(name), "opens.%s.%zu.over-%d", host, n, NODES);
	f = bench_figure(&b->report, name, "devices/s", BENCH_HIGHER, &eight);
	bench_yardstick(f, "the same over one CTIManager", &one);
	return 0;
}

int bench_row_managers(struct bench *bench, struct sim_error *err)
{
	size_t n = bench->devices_max < DEVICES ? bench->devices_max : DEVICES;

	return over_managers(bench, true, n, err) < 0 ? -1 : over_managers(bench, false, n, err);
}

/* ---- one provider -------------------------------------------------------------------- */

#define OPENS 8 /* for each sample asked for, as far as there is room */

static int provider_open(struct bench_cluster *c, bool encrypted, struct bench_samples *us,
			 struct sim_error *err)
{
	int64_t start = bench_now_ns();
	int provider = 0;

	if (bench_cluster_provider_open(c, 1, encrypted, &provider, err) < 0)
		return -1;
	bench_sample(us, (double)(c->load.provider_open_ns - start) / 1e3);
	return bench_cluster_provider_close(c, provider, err);
}

/* What CTIManager's database thread does with a password, hashed at that cost. */
static int password(enum db_cost cost, unsigned samples, struct bench_samples *us,
		    struct sim_error *err)
{
	struct db_user_spec spec = {
		.userid = "bench", .password = "bench", .application = true, .cost = cost
	};
	struct db_error why = { 0 };
	struct db_user user;
	struct db *db;
	int result = 0;

	if (db_memory(&db, &why) < 0)
		return sim_fail(err, SIM_UNKNOWN, "the database: %s", why.text);
	if (db_add_user(db, &spec, &why) < 0 || db_user_by_id(db, "bench", &user, &why) < 0)
		result = sim_fail(err, SIM_UNKNOWN, "the database: %s", why.text);
	for (unsigned i = 0; i < samples && result == 0; i++) {
		int64_t start = bench_cpu_ns();

		if (!db_password_matches(&user, "bench"))
			result = sim_fail(err, SIM_FAILED, "bench: the password does not match");
		bench_sample(us, (double)(bench_cpu_ns() - start) / 1e3);
	}
	db_close(&db);
	return result;
}

int bench_row_provider(struct bench *bench, struct sim_error *err)
{
	struct bench_cluster_spec spec = { .nodes = 1, .ports = 1, .real = true };
	struct bench_samples trip = { 0 }, clear = { 0 }, secure = { 0 }, minimal = { 0 },
			     strong = { 0 };
	struct bench_cluster *c;
	struct bench_figure *f;
	int result = 0;

	if (bench_round_trip(bench, &trip, err) < 0 ||
	    password(DB_COST_MINIMAL, bench->repeat, &minimal, err) < 0 ||
	    password(DB_COST_STRONG, bench->repeat, &strong, err) < 0)
		return -1;
	c = bench_cluster_new(&spec, err);
	if (!c)
		return -1;
	for (unsigned i = 0; i < bench->repeat * OPENS && i < BENCH_SAMPLES_MAX && result == 0; i++)
		result = provider_open(c, false, &clear, err) < 0
				 ? -1
				 : provider_open(c, true, &secure, err);
	bench_cluster_destroy(&c);
	if (result < 0)
		return -1;
	f = bench_figure(&bench->report, "provider.open", "us", BENCH_LOWER, &clear);
	bench_yardstick(f, "one round trip over bare libzmq", &trip);
	f = bench_figure(&bench->report, "provider.open.encrypted", "us", BENCH_LOWER, &secure);
	bench_yardstick(f, "the same in the clear", &clear);
	f = bench_figure(&bench->report, "provider.password", "us", BENCH_LOWER, &strong);
	bench_yardstick(f, "as cheap as in made-up clusters", &minimal);
	return 0;
}
