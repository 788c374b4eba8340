/* What an application's file says, read once. */
#include <dirent.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "common/base/checked.h"
#include "sim/apps/framework/kind.h"
#include "sim/base/gate.h"
#include "sim/base/nearest.h"
#include "sim/base/places.h"
#include "sim/media/wav.h"

/* In errors, for a configuration that is not a file. */
#define INLINE_NAME "config"

struct reading {
	struct sim_data d; /* first, so that a pointer to it is one to the reading */
	const struct sim_app_kind *kind;
	const struct sim_app_file *file;
	void *settings; /* followed by their folder */
};

const char *sim_app_settings_folder(const struct sim_app_kind *kind, const void *settings)
{
	return (const char *)settings + kind->settings_size;
}

static const char *find_folder(struct reading *r)
{
	char *folder = (char *)r->settings + r->kind->settings_size;

	if (r->file->folder && realpath(r->file->folder, folder))
		return folder;
	/* A database may come from a machine with other folders, and the gate finds its files. */
	if (r->file->folder)
		return sim_gate() && snprintf(folder, PATH_MAX, "%s", r->file->folder) ? folder
										       : NULL;
	if (!strcmp(r->file->name, INLINE_NAME) || !realpath(r->file->name, folder))
		return NULL;
	strrchr(folder, '/')[folder == strrchr(folder, '/')] = '\0';
	return folder;
}

const char *sim_app_read_sound(struct sim_data *d, const char *what, const char *key)
{
	const char *name = data_text(d, what, key);
	const char *folder = name && *name != '/' ? find_folder((struct reading *)d) : "";
	char named[2 * PATH_MAX], path[PATH_MAX];
	struct sim_error err;

	if (!name)
		return NULL;
	if (!folder)
		data_stop(d, name,
			  ((struct reading *)d)->file->folder
				  ? "%s: %s is relative to a folder that does not exist"
				  : "%s: %s needs an absolute path, unless the configuration is a "
				    "file",
			  what, key);
	snprintf(named, sizeof(named), "%s%s%s", folder, *folder ? "/" : "", name);
	if (sim_gate_read(path, named, &err) < 0 || sim_wav_check(path, &err) < 0)
		data_stop(d, name, "%s: %s: %s", what, key, err.text);
	return sim_memory_text(d->memory, path);
}

const char *sim_app_read_source(struct sim_data *d, const char *what, const char *key, bool *gated)
{
	const char *name = data_text(d, what, key);
	char beside[2 * PATH_MAX], path[PATH_MAX];
	const char *folder;
	struct sim_error err;

	*gated = sim_gate() != NULL;
	if (!name || !strpbrk(name, "/."))
		return name;
	folder = *name == '/' || access(name, F_OK) == 0 ? NULL : find_folder((struct reading *)d);
	snprintf(beside, sizeof(beside), "%s%s%s", folder ? folder : "", folder ? "/" : "", name);
	if (sim_gate_read(path, beside, &err) < 0)
		data_stop(d, name, "%s: %s", key, err.text);
	return sim_memory_text(d->memory, path);
}

static void read_settings(struct sim_data *d, void *arg)
{
	struct reading *r = arg;

	r->kind->read(d, r->settings);
}

const void *sim_app_settings(const struct sim_app_kind *kind, struct sim_memory *memory,
			     const struct sim_app_file *file, struct sim_error *err)
{
	struct reading r = { .d = { .memory = memory,
				    .err = err,
				    .name = file->name,
				    .text = file->text,
				    .source = file->source,
				    .anchor = file->anchor,
				    .what = kind->name },
			     .kind = kind,
			     .file = file,
			     .settings = sim_memory_alloc(memory, kind->settings_size + PATH_MAX) };

	if (!kind->read)
		return r.settings;
	return sim_data_read(&r.d, read_settings, &r) == 0 ? r.settings : NULL;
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
	sim_nearest_begin(near, name);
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

bool sim_app_config_is_path(const char *config)
{
	size_t n = strlen(config);

	return strncmp(config, "return", 6) != 0 &&
	       (strchr(config, '/') || (n > 4 && !strcmp(config + n - 4, ".lua")));
}

char *sim_app_file_find(const char *config, char path[SIM_APP_PATH], struct sim_error *err)
{
	struct sim_nearest near;

	if (!strncmp(config, "return", 6)) {
		snprintf(path, SIM_APP_PATH, INLINE_NAME);
		return checked_strdup(config);
	}
	if (sim_app_config_is_path(config) && sim_gate_read(path, config, err) < 0)
		return NULL;
	if (!sim_app_config_is_path(config) && !sim_app_bundled(config, ".lua", path, &near)) {
		sim_blame(err, config,
			  "config %s: there is no such built-in configuration (a file name must "
			  "end in .lua or contain a slash)%s",
			  config, sim_nearest_says(&near));
		return NULL;
	}
	return sim_data_file(path, "configuration file", err);
}
