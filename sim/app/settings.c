/* What an application's file says, read once. */
#include <dirent.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/app/kind.h"
#include "sim/base/nearest.h"
#include "sim/base/places.h"

struct reading {
	const struct sim_app_kind *kind;
	void *settings;
};

static void read_settings(struct sim_data *d, void *arg)
{
	struct reading *r = arg;

	r->kind->read(d, r->settings);
}

const void *sim_app_settings(const struct sim_app_kind *kind, struct sim_memory *memory,
			     const struct sim_app_file *file, struct sim_error *err)
{
	struct reading r = { kind, sim_memory_alloc(memory, kind->settings_size + 1) };
	struct sim_data d = { .memory = memory,
			      .err = err,
			      .name = file->name,
			      .text = file->text,
			      .source = file->source,
			      .anchor = file->anchor,
			      .what = kind->name };

	if (!kind->read)
		return r.settings;
	return sim_data_read(&d, read_settings, &r) == 0 ? r.settings : NULL;
}

static char *copy(const char *text)
{
	char *own = strdup(text);

	if (!own)
		abort();
	return own;
}

bool sim_app_bundled(const char *name, const char *extension, char path[SIM_APP_PATH],
		     struct sim_nearest *near)
{
	char below[PATH_MAX];
	struct dirent *entry;
	DIR *dir;

	snprintf(below, sizeof(below), "sim/applications/%s%s", name, extension);
	if (sim_place(path, SIM_APP_PATH, below, below + strlen("sim/")))
		return true;
	sim_nearest_begin(near, "");
	near->distance = 0; /* no "did you mean", which would break transcripts */
	if (!sim_place(below, sizeof(below), "sim/applications", "applications") ||
	    !(dir = opendir(below)))
		return false;
	while ((entry = readdir(dir))) {
		const char *dot = strrchr(entry->d_name, '.');

		if (dot && !strcmp(dot, extension)) {
			snprintf(below, sizeof(below), "%.*s", (int)(dot - entry->d_name),
				 entry->d_name);
			sim_nearest_try(near, below);
		}
	}
	closedir(dir);
	return false;
}

char *sim_app_file_find(const char *config, char path[SIM_APP_PATH], struct sim_error *err)
{
	struct sim_nearest near;
	size_t n = strlen(config);

	snprintf(path, SIM_APP_PATH, "%s", config);
	if (!strncmp(config, "return", 6)) {
		snprintf(path, SIM_APP_PATH, "config");
		return copy(config);
	}
	if (!strchr(config, '/') && !(n > 4 && !strcmp(config + n - 4, ".lua")) &&
	    !sim_app_bundled(config, ".lua", path, &near)) {
		sim_blame(err, config,
			  "config %s: there is no sim/applications/%s.lua here or above, nor "
			  "beside the programs; give its path%s",
			  config, config, sim_nearest_says(&near));
		return NULL;
	}
	return sim_data_file(path, "file of an application", err);
}
