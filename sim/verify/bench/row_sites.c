/* The CPU time to store a topology with many sites, and how it grows with their number. */
#include <stdio.h>
#include <unistd.h>

#include "common/db/db.h"
#include "sim/topology/topology.h"
#include "sim/verify/bench/bench.h"
#include "sim/verify/bench/export.h"

static const char empty_sites[] = "local t = { nodes = { 'a' }, sites = {} }\n"
				  "for i = 1, N do t.sites['s' .. i] = {} end\n"
				  "return t";

static const char gateway_sites[] =
	"local t = { nodes = { 'a', 'b' }, groups = { g = { 'a', 'b' } }, pools = {}, sites = {},\n"
	"  phones = {}, gateways = {}, route_groups = {}, pool_route_groups = {},\n"
	"  local_route_groups = { { 'local' } },\n"
	"  parameters = { ['Maximum Number of Registered Devices'] = 2 * N + 100 },\n"
	"  route_lists = { { 'out', route_groups = { 'local' } } },\n"
	"  route_patterns = { { '911', route_list = 'out' } } }\n"
	"for i = 1, N do\n"
	"  local s, gateway = 's' .. i, 'gw' .. i\n"
	"  t.pools[s] = 'g'\n"
	"  t.sites[s] = { pools = { { s, srst = true } } }\n"
	"  t.phones[i] = { 'P' .. i, dn = '' .. 200000 + i, pool = s }\n"
	"  t.gateways[i] = { gateway, protocol = i % 2 == 0 and 'MGCP' or 'H.323', pool = s,\n"
	"    srst_patterns = { '911' } }\n"
	"  t.route_groups[i] = { s, trunks = { gateway } }\n"
	"  t.pool_route_groups[i] = { s, local_group = 'local', route_group = s }\n"
	"end\n"
	"return t";

/* As `rehome admin create --topology` does. */
static int create(const char *database, const char *topology, size_t sites, struct sim_error *err)
{
	char text[sizeof(gateway_sites) + 40];
	struct db_error why = { 0 };
	struct sim_topology *t;
	struct db *db;
	int result;

	snprintf(text, sizeof(text), "local N = %zu\n%s", sites, topology);
	if (sim_topology_parse(&t, "sites", text, err) < 0)
		return -1;
	result = db_create(&db, database, &why) < 0
			 ? sim_fail(err, SIM_UNKNOWN, "bench: %s", why.text)
			 : sim_topology_fill(t, db, err);
	db_close(&db);
	sim_topology_destroy(&t);
	return result;
}

int bench_sites_create(const char *database, size_t sites, struct sim_error *err)
{
	return create(database, gateway_sites, sites, err);
}

static int measure(struct bench *bench, const char *figure, const char *topology,
		   const char *database, struct sim_error *err)
{
	const size_t most = (bench->devices_max + BENCH_SITE_DEVICES - 1) / BENCH_SITE_DEVICES;
	const size_t large = most < BENCH_SITES ? most : BENCH_SITES;
	const size_t sites[2] = { (large + 9) / 10, large };
	struct bench_samples us[2] = { 0 };
	struct bench_figure *f;
	char name[48];

	for (unsigned i = 0; i < 2 * bench->repeat; i++) {
		const int64_t start = bench_cpu_ns();

		if (i % 2 && i / 2 >= bench->repeat_slow)
			continue;
		if (create(database, topology, sites[i % 2], err) < 0)
			return -1;
		bench_sample(&us[i % 2],
			     (double)(bench_cpu_ns() - start) / 1e3 / (double)sites[i % 2]);
		unlink(database);
	}
	snprintf(name, sizeof(name), "%s.%zu", figure, large);
	f = bench_figure(&bench->report, name, "us", BENCH_LOWER, &us[1]);
	snprintf(name, sizeof(name), "the same with %zu sites", sites[0]);
	bench_yardstick(f, name, &us[0]);
	bench_aim(f, large == BENCH_SITES ? "ratio 0.77 or more" : "");
	return 0;
}

int bench_row_sites(struct bench *bench, struct sim_error *err)
{
	char database[SIM_RUN_DIR_SIZE + 20];
	struct sim_run_dir dir;
	int result;

	if (sim_run_dir_new(&dir, NULL, err) < 0)
		return -1;
	snprintf(database, sizeof(database), "%s/sites.db", dir.path);
	db_preload();
	result = measure(bench, "sites.empty", empty_sites, database, err);
	if (result == 0)
		result = measure(bench, "sites.gateways", gateway_sites, database, err);
	sim_run_dir_remove(&dir);
	return result;
}
