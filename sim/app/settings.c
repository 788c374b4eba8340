/* What an application's file says, read once. */
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/app/kind.h"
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

char *sim_app_file_find(const char *config, char path[SIM_APP_PATH], struct sim_error *err)
{
	char below[PATH_MAX], installed[PATH_MAX];
	size_t n = strlen(config);

	snprintf(path, SIM_APP_PATH, "%s", config);
	if (!strncmp(config, "return", 6)) {
		snprintf(path, SIM_APP_PATH, "config");
		return copy(config);
	}
	if (!strchr(config, '/') && !(n > 4 && !strcmp(config + n - 4, ".lua"))) {
		snprintf(below, sizeof(below), "sim/applications/%s.lua", config);
		snprintf(installed, sizeof(installed), "applications/%s.lua", config);
		if (!sim_place(path, SIM_APP_PATH, below, installed)) {
			sim_blame(
				err, config,
				"config %s: there is no sim/applications/%s.lua here or above, nor "
				"beside the programs; give its path",
				config, config);
			return NULL;
		}
	}
	return sim_data_file(path, "file of an application", err);
}
