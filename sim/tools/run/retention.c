/* What stays of the bundles of passed runs, so that a suite or an endless repeat cannot fill the disk. */
#include "sim/tools/run/series.h"

#include <dirent.h>
#include <fcntl.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/host/run_dir.h"

#define FULL_RUNS_MAX	 10	/* a series of at most this many runs keeps everything */
#define PASSED_BYTES_MAX 920000 /* of a small bundle, which then takes under 1 MB of disk */
#define BRIEF_RUNS_MAX	 250	/* repeats beyond this many runs keep nothing */

/* What `ladder`, `compare` and a virtual replay read, and the programs' own output. */
static bool is_brief(const char *name)
{
	static const char *const kept[] = { "report.html",  "run.json",	    "times.json",
					    "scenario.lua", "topology.lua", "logs",
					    "helpers" };

	for (size_t i = 0; i < sizeof(kept) / sizeof(kept[0]); i++)
		if (!strcmp(name, kept[i]))
			return true;
	return false;
}

enum series_retention series_retention(const struct series *s, size_t number)
{
	if (s->bundles == BUNDLES_FULL)
		return RETAIN_ALL;
	if (s->rounds && s->items_n * s->rounds <= FULL_RUNS_MAX)
		return s->bundles == BUNDLES_SMALL ? RETAIN_SMALL : RETAIN_ALL;
	return number <= s->items_n || number <= BRIEF_RUNS_MAX ? RETAIN_BRIEF : RETAIN_NOTHING;
}

/* The parts that a passed run gives up to fit, in that order. */
enum part { PART_DATABASE, PART_TRACES, PART_RECORDS, PART_LISTS, PART_KEPT };

static enum part part_of(const char *name)
{
	const char *suffix = strrchr(name, '.');

	if (!strcmp(name, "events.txt") || !strncmp(name, "alarms.", strlen("alarms.")))
		return PART_LISTS;
	if (!strcmp(name, "cluster.db"))
		return PART_DATABASE;
	if (suffix && !strcmp(suffix, ".txt"))
		return PART_TRACES;
	return suffix && !strcmp(suffix, ".rec") ? PART_RECORDS : PART_KEPT;
}

static void note_omission(DIR *dir, const char *file, enum part part)
{
	static const char *const names[] = { "the database", "the SDL traces", "the event logs",
					     "the events and alarms" };
	const int fd = openat(dirfd(dir), file, O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600);

	if (fd < 0)
		return;
	dprintf(fd, "This passed run omits %s; 'rehome run --full-bundles' keeps all files.\n",
		names[part]);
	close(fd);
}

/* Replay tells from a trace's file that its event log should be there. */
static void empty_trace(DIR *dir, const char *file)
{
	const int fd = openat(dirfd(dir), file, O_WRONLY | O_TRUNC | O_CLOEXEC);

	if (fd >= 0)
		close(fd);
	note_omission(dir, file, PART_TRACES);
}

static void shrink(const char *bundle)
{
	off_t sizes[PART_KEPT + 1] = { 0 }, total = 0;
	DIR *dir = opendir(bundle);
	const struct dirent *e;
	enum part kept = 0;
	struct stat st;

	if (!dir)
		return;
	while ((e = readdir(dir)))
		if (fstatat(dirfd(dir), e->d_name, &st, 0) == 0) {
			sizes[part_of(e->d_name)] += st.st_size;
			total += st.st_size;
		}
	while (kept < PART_KEPT && total > PASSED_BYTES_MAX)
		total -= sizes[kept++];
	for (rewinddir(dir); (e = readdir(dir));)
		if (part_of(e->d_name) == PART_TRACES && kept == PART_RECORDS)
			empty_trace(dir, e->d_name);
		else if (part_of(e->d_name) < kept)
			unlinkat(dirfd(dir), e->d_name, 0);
	for (enum part i = 0; i < kept; i++)
		note_omission(dir, "omitted.log", i);
	closedir(dir);
}

void series_retain(struct sim_run *run, enum series_retention retention)
{
	const struct dirent *e;
	DIR *dir;

	if (run->verdict != SIM_PASSED || !*run->bundle || retention == RETAIN_ALL)
		return;
	if (retention == RETAIN_SMALL) {
		shrink(run->bundle);
		return;
	}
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
