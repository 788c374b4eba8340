#include "sim/host/record_dir.h"

#include <dirent.h>
#include <fnmatch.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "common/base/checked.h"
#include "sim/base/output.h"

static int is_record(const struct dirent *entry)
{
	return fnmatch("*.rec", entry->d_name, 0) == 0;
}

int sim_record_dir_open(struct sim_record_dir *d, const char *path)
{
	struct dirent **names;
	const int n = scandir(path, &names, is_record, versionsort);
	char file[PATH_MAX];

	if (n < 0)
		return -1;
	d->n = (size_t)n;
	d->records = checked_calloc(d->n + 1, sizeof(struct sdl_record *));
	for (int i = 0; i < n; i++) {
		snprintf(file, sizeof(file), "%s/%s", path, names[i]->d_name);
		sim_output_protect(file);
		d->records[i] = sdl_record_attach(file);
		free(names[i]);
	}
	free(names);
	return 0;
}

void sim_record_dir_close(struct sim_record_dir *d)
{
	for (size_t i = 0; i < d->n; i++)
		sdl_record_destroy(&d->records[i]);
	free(d->records);
}

bool sim_record_dir_incomplete(const char *path, FILE *out)
{
	char list[PATH_MAX];

	snprintf(list, sizeof(list), "%s/" SIM_DELETED_LOG, path);
	if (access(list, F_OK) != 0)
		return false;
	if (out)
		fprintf(out, "(event logs of earlier starts were deleted; %s lists them)\n", list);
	return true;
}
