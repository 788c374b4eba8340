/* What stays of the bundles of passed runs, so that a suite or an endless repeat cannot fill the disk. */
#include "sim/tools/run/series.h"

#include <dirent.h>
#include <string.h>
#include <unistd.h>

#include "sim/host/run_dir.h"

#define FULL_RUNS_MAX  10  /* a series of at most this many runs keeps everything */
#define BRIEF_RUNS_MAX 250 /* repeats beyond this many runs keep nothing */

/* What `ladder`, `compare` and a virtual replay read, and the programs' own output. */
static bool is_brief(const char *name)
{
	static const char *const kept[] = { "report.html",  "run.json",	    "times.json",
					    "scenario.lua", "topology.lua", "logs" };

	for (size_t i = 0; i < sizeof(kept) / sizeof(kept[0]); i++)
		if (!strcmp(name, kept[i]))
			return true;
	return false;
}

enum series_retention series_retention(const struct series *s, size_t number)
{
	if (s->full_bundles || (s->rounds && s->items_n * s->rounds <= FULL_RUNS_MAX))
		return RETAIN_ALL;
	return number <= s->items_n || number <= BRIEF_RUNS_MAX ? RETAIN_BRIEF : RETAIN_NOTHING;
}

void series_retain(struct sim_run *run, enum series_retention retention)
{
	const struct dirent *e;
	DIR *dir;

	if (run->verdict != SIM_PASSED || !*run->bundle || retention == RETAIN_ALL)
		return;
	if (retention == RETAIN_NOTHING) {
		sim_remove_tree(run->bundle);
		run->bundle[0] = '\0';
		return;
	}
	dir = opendir(run->bundle);
	while (dir && (e = readdir(dir)))
		if (e->d_name[0] != '.' && !is_brief(e->d_name))
			unlinkat(dirfd(dir), e->d_name, 0);
	if (dir)
		closedir(dir);
}
