/* The names of the bundles of a series: reserved against parallel jobs, and cleared of old passes. */
#include "sim/tools/run/series.h"

#include <limits.h>
#include <stdio.h>
#include <string.h>

#include "sim/base/job.h"

/* As sim_scenario_run names it, unless several scenarios have the same title. */
static void usual_name(const struct series_item *item, bool real, uint64_t seed, char *name,
		       size_t size)
{
	const char *slash = strrchr(item->path, '/');
	char title[64], *dot;

	snprintf(title, sizeof(title), "%.60s", slash ? slash + 1 : item->path);
	dot = strrchr(title, '.');
	if (dot)
		*dot = '\0';
	if (item->seeded && !real && !item->bundle)
		seed = item->seed;
	snprintf(name, size, "%s-%s-%llu", item->bundle ? item->bundle : title,
		 real ? "real" : "virtual", (unsigned long long)seed);
}

bool series_bundle(const struct series *s, const struct series_item *item, bool real, uint64_t seed,
		   char path[SERIES_PATH_SIZE])
{
	char name[PATH_MAX], suffix[SIM_JOB_SUFFIX_SIZE];

	usual_name(item, real, s->options.seed, name, sizeof(name));
	sim_job_claim(s->options.report, name, item->seeded && !real ? 1 : s->rounds, suffix);
	usual_name(item, real, seed, name, sizeof(name));
	snprintf(path, SERIES_PATH_SIZE, "%.600s/%.500s%s", s->options.report, name, suffix);
	return item->bundle || *suffix;
}

void series_claim_bundles(const struct series *s)
{
	char path[SERIES_PATH_SIZE];

	for (size_t i = 0; s->options.report && i < s->items_n; i++)
		for (int real = s->options.real && !s->parity; real <= s->options.real; real++) {
			const struct series_item *item = &s->items[i];
			uint64_t rounds = item->seeded && !real ? 1 : s->rounds, n = 0;

			do
				series_bundle(s, item, real, s->options.seed + n, path);
			while (sim_bundle_invalidate(path) && ++n != rounds);
		}
}
