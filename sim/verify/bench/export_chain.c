/* The export of a chain of stores. Each site has its own location, pool, two search spaces and eight or
 * nine patterns, and 2 to 38 phones. A hash of its number decides what else it has, and what it lacks. */
#include "sim/verify/bench/export.h"

#include <limits.h>

#include "common/base/hash.h"
#include "sim/host/run_dir.h"
#include "sim/tools/import/import.h"

#define LOCAL_GROUP "Standard Local Route Group"
#define NUMBER	    "+1999%04d%03d" /* of a site and an extension */

enum trait { SIZE, NO_SRST, NO_GATEWAY, MGCP, OWN_LIST, HUNTING, GROUP };

static bool one_in(unsigned n, enum trait trait, int site)
{
	return site > 1 && hash64_u64(trait, (uint64_t)site) % n == 0;
}

/* Two neighbors have twice the average together. */
static int phones_at(int site)
{
	const int more =
		(int)(hash64_u64(SIZE, (uint64_t)(site + 1) / 2) % (BENCH_CHAIN_PHONES - 1));

	return BENCH_CHAIN_PHONES + (site % 2 ? more : -more);
}

static bool has_gateway(int site)
{
	return !one_in(10, NO_GATEWAY, site);
}

static bool has_list(int site)
{
	return has_gateway(site) && one_in(2, OWN_LIST, site);
}

static void put_gateway(FILE *out, int site)
{
	fprintf(out, "%sgw%d.example.com", one_in(2, MGCP, site) ? "S0/SU0/DS1-0@" : "", site);
}

static void write_pools(FILE *out, const struct bench_sizes *n)
{
	fputs("DEVICE POOL NAME,CISCO UNIFIED CALLMANAGER GROUP,LOCATION,Local Route Group 1,"
	      "Route Group 1,SRST REFERENCE\nDP-1,CMG-2,NULL," LOCAL_GROUP ",RG-1,Disable\n",
	      out);
	for (int i = 2; i <= n->sites; i++) {
		fprintf(out, "DP-%d,CMG-%d,Store-%d," LOCAL_GROUP ",RG-%d,", i,
			(int)(hash64_u64(GROUP, (uint64_t)i) % BENCH_EXPORT_NODES) + 1, i,
			has_gateway(i) ? i : 1);
		fputs(one_in(20, NO_SRST, i) ? "Disable\n" : "Use Default Gateway\n", out);
	}
}

static void write_partitions(FILE *out, const struct bench_sizes *n)
{
	fputs("NAME\nPT-Internal\n", out);
	for (int i = 1; i <= n->sites; i++)
		fprintf(out, "PT-%d\nPT-%d-PSTN\n", i, i);
}

/* One in 15 sites has left a search space that nothing uses. */
static void write_search_spaces(FILE *out, const struct bench_sizes *n)
{
	fputs("NAME,ROUTE PARTITION 1,ROUTE PARTITION 2\n", out);
	for (int i = 1; i <= n->sites; i++) {
		fprintf(out, "CSS-%d,PT-%d,PT-Internal\nCSS-%d-PSTN,PT-%d-PSTN,\n", i, i, i, i);
		if (i % 15 == 0)
			fprintf(out, "CSS-%d-Old,PT-%d,\n", i, i);
	}
}

static void write_phones(FILE *out, const struct bench_sizes *n)
{
	fputs("Device Name,Device Pool,CSS,Device Type,Device Protocol,Directory Number 1,"
	      "Route Partition 1,Line CSS 1\n",
	      out);
	for (int i = 1; i <= n->sites; i++)
		for (int k = 0; k < phones_at(i); k++)
			fprintf(out,
				"SEP02%06X%04X,DP-%d,CSS-%d,%s,\\" NUMBER
				",PT-Internal,CSS-%d-PSTN\n",
				i, k, i, i, (i + k) % 3 ? "Cisco 8845,SIP" : "Cisco 7965,SCCP", i,
				k, i);
}

static void write_gateways(FILE *out, const struct bench_sizes *n)
{
	fputs("DEVICE NAME,PROTOCOL,DEVICE POOL,CSS\n", out);
	for (int i = 1; i <= n->sites; i++)
		if (has_gateway(i)) {
			put_gateway(out, i);
			fprintf(out, ",%s,DP-%d,CSS-%d\n", one_in(2, MGCP, i) ? "MGCP" : "H.323", i,
				i);
		}
}

static void write_trunks(FILE *out, const struct bench_sizes *n)
{
	(void)n;
	fputs("DEVICE NAME,DEVICE POOL,CALLING SEARCH SPACE,RUN ON ALL ACTIVE UNIFIED CM NODES,"
	      "DESTINATION ADDRESS 1,DESTINATION ADDRESS 2\n"
	      "Carrier,DP-1,CSS-1,t,127.0.0.91,127.0.0.92\n",
	      out);
}

static void write_route_groups(FILE *out, const struct bench_sizes *n)
{
	fputs("NAME,DEVICE NAME 1\nRG-Carrier,Carrier\n", out);
	for (int i = 1; i <= n->sites; i++)
		if (has_gateway(i)) {
			fprintf(out, "RG-%d,", i);
			put_gateway(out, i);
			fputc('\n', out);
		}
}

static void write_route_lists(FILE *out, const struct bench_sizes *n)
{
	fputs("NAME,CALLMANAGER GROUP,RUN ON ALL ACTIVE UNIFIED CM NODES,ROUTE GROUP 1,"
	      "ROUTE GROUP 2\nRL-Local,CMG-2,t," LOCAL_GROUP ",RG-Carrier\n"
	      "RL-Carrier,CMG-2,t,RG-Carrier," LOCAL_GROUP "\n",
	      out);
	for (int i = 1; i <= n->sites; i++)
		if (has_list(i))
			fprintf(out, "RL-%d,CMG-2,t,RG-%d,%s\n", i, i, i % 4 ? "RG-Carrier" : "");
}

static void write_route_patterns(FILE *out, const struct bench_sizes *n)
{
	fputs("ROUTE PATTERN,ROUTE PARTITION,URGENT PRIORITY,GATEWAY/ROUTE LIST\n", out);
	for (int i = 1; i <= n->sites; i++) {
		char list[20] = "RL-Local";

		if (has_list(i))
			snprintf(list, sizeof(list), "RL-%d", i);
		fprintf(out, "911,PT-%d,t,%s\n9.911,PT-%d,t,%s\n", i, list, i, list);
		fprintf(out, "9.[2-8]XXXXXX,PT-%d-PSTN,f,%s\n", i, list);
		fprintf(out, "9.1[2-9]XX[2-9]XXXXXX,PT-%d-PSTN,f,RL-Carrier\n", i);
		fprintf(out, "9.011!,PT-%d-PSTN,f,RL-Carrier\n9.011!#,PT-%d-PSTN,f,RL-Carrier\n", i,
			i);
		if (i % 15 < 7)
			fprintf(out, "7%04d,PT-%d,f,%s\n", i, i, list);
	}
}

/* Extensions, and the operator. */
static void write_translations(FILE *out, const struct bench_sizes *n)
{
	fputs("TRANSLATION PATTERN,ROUTE PARTITION,CALLING SEARCH SPACE,"
	      "CALLED PARTY TRANSFORM MASK\n",
	      out);
	for (int i = 1; i <= n->sites; i++)
		fprintf(out, "2XXX,PT-%d,CSS-%d,+1999%04dXXX\n0,PT-%d,CSS-%d," NUMBER "\n", i, i, i,
			i, i, i, 1);
}

static void write_line_groups(FILE *out, const struct bench_sizes *n)
{
	fputs("NAME,DN OR PATTERN 1,ROUTE PARTITION 1,DN OR PATTERN 2,ROUTE PARTITION 2\n", out);
	for (int i = 1; i <= n->sites; i++)
		if (one_in(10, HUNTING, i))
			fprintf(out, "LG-%d,\\" NUMBER ",PT-Internal,\\" NUMBER ",PT-Internal\n", i,
				i, 0, i, 1);
}

static void write_hunt_lists(FILE *out, const struct bench_sizes *n)
{
	fputs("NAME,CALLMANAGER GROUP,ROUTE LIST ENABLED,LINE GROUP 1\n", out);
	for (int i = 1; i <= n->sites; i++)
		if (one_in(10, HUNTING, i))
			fprintf(out, "HL-%d,CMG-2,t,LG-%d\n", i, i);
}

static void write_hunt_pilots(FILE *out, const struct bench_sizes *n)
{
	fputs("HUNT PILOT,ROUTE PARTITION,HUNT LIST 1\n", out);
	for (int i = 1; i <= n->sites; i++)
		if (one_in(10, HUNTING, i))
			fprintf(out, "\\" NUMBER ",PT-Internal,HL-%d\n", i, 900, i);
}

int bench_export_chain(const char *database, size_t sites, struct sim_error *err)
{
	static const struct bench_file files[] = {
		{ "devicepool", write_pools },
		{ "partition", write_partitions },
		{ "css", write_search_spaces },
		{ "phone", write_phones },
		{ "gateway", write_gateways },
		{ "trunk", write_trunks },
		{ "routegroup", write_route_groups },
		{ "routelist", write_route_lists },
		{ "routepattern", write_route_patterns },
		{ "translationpattern", write_translations },
		{ "linegroup", write_line_groups },
		{ "huntlist", write_hunt_lists },
		{ "huntpilot", write_hunt_pilots },
		{ NULL, NULL },
	};
	char folder[PATH_MAX - 40];
	int result;

	snprintf(folder, sizeof(folder), "%s.export", database);
	result = bench_export_files(folder, files, &(struct bench_sizes){ .sites = (int)sites },
				    err);
	if (result == 0)
		result = import_export(folder, database, false, NULL, err);
	sim_remove_tree(folder);
	return result < 0 ? -1 : 0;
}
