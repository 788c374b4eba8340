/* Scenarios in files and folders. */
#include <dirent.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "common/base/checked.h"
#include "sim/base/lua_token.h"
#include "sim/script/files.h"

struct found {
	char **paths;
	size_t n;
};

static void add(struct found *f, const char *path)
{
	f->paths = checked_realloc(f->paths, (f->n + 1) * sizeof(*f->paths));
	f->paths[f->n++] = checked_strdup(path);
}

static int by_name(const void *a, const void *b)
{
	return strcmp(*(char *const *)a, *(char *const *)b);
}

bool sim_scenario_is_transcript(const char *path)
{
	size_t n = strlen(path);

	return n > 11 && !strcasecmp(path + n - 11, ".transcript");
}

/* What a run has left has its scenario in it, and its topology. */
static bool is_bundle(const char *folder)
{
	char scenario[1100], topology[1100];

	snprintf(scenario, sizeof(scenario), "%s/scenario.lua", folder);
	snprintf(topology, sizeof(topology), "%s/topology.lua", folder);
	return !access(scenario, F_OK) && !access(topology, F_OK);
}

static void add_folder(struct found *f, const char *folder, int depth)
{
	DIR *dir = opendir(folder);
	struct dirent *e;

	while (dir && (e = readdir(dir))) {
		char path[1024];
		struct stat st;
		size_t n = strlen(e->d_name);

		if (e->d_name[0] == '.')
			continue;
		snprintf(path, sizeof(path), "%s/%s", folder, e->d_name);
		if (stat(path, &st) < 0)
			continue;
		if (S_ISDIR(st.st_mode)) {
			if (depth < 8 && !is_bundle(path))
				add_folder(f, path, depth + 1);
		} else if ((n > 4 && !strcasecmp(e->d_name + n - 4, ".lua")) ||
			   sim_scenario_is_transcript(e->d_name)) {
			add(f, path);
		}
	}
	if (dir)
		closedir(dir);
}

/* Named twice, by itself and by its folder, it is still one: two runs would write into one bundle. */
static void keep_first(struct found *f)
{
	struct stat *files = checked_calloc(f->n + 1, sizeof(*files));
	size_t n = 0;

	for (size_t i = 0; i < f->n; i++) {
		size_t k = 0;

		stat(f->paths[i], &files[n]);
		while (files[k].st_ino != files[n].st_ino || files[k].st_dev != files[n].st_dev)
			k++;
		if (k == n)
			f->paths[n++] = f->paths[i];
		else
			free(f->paths[i]);
	}
	f->n = n;
	free(files);
}

/* A name is relative to the scenario, which may be in a folder above the helper that uses it. */
static void mark_required(const struct found *f, size_t user, const char *file, bool *helper)
{
	for (size_t i = 0; i < f->n; i++) {
		const char *path = f->paths[i];
		const size_t folder = strlen(path) - strlen(file);

		if (i != user && strlen(path) >= strlen(file) && !strcmp(path + folder, file) &&
		    (!folder || path[folder - 1] == '/') && !strncmp(path, f->paths[user], folder))
			helper[i] = true;
	}
}

static void drop_helpers(struct found *f)
{
	bool *helper = checked_calloc(f->n + 1, sizeof(*helper));
	size_t n = 0, size;

	for (size_t i = 0; i < f->n && f->n > 1; i++) {
		struct sim_error unread;
		char *text = source_text(f->paths[i], &size, &unread), file[LUA_IDSIZE];
		struct sim_lua_token t = sim_lua_token(text && strstr(text, "require") ? text : "");

		for (bool named = false; t.kind != SIM_LUA_END; t = sim_lua_token(t.at + t.n)) {
			if (named && t.kind == SIM_LUA_STRING && t.n > 2 &&
			    helper_file(file, t.at + 1, t.n - 2))
				mark_required(f, i, file, helper);
			named = sim_lua_token_in(&t, "require") || (named && *t.at == '(');
		}
		free(text);
	}
	/* If all require each other, running them reports that. */
	if (memchr(helper, false, f->n)) {
		for (size_t i = 0; i < f->n; i++)
			if (helper[i])
				free(f->paths[i]);
			else
				f->paths[n++] = f->paths[i];
		f->n = n;
	}
	free(helper);
}

static int fail(struct found *f, const char *path, const char *why, struct sim_error *err)
{
	while (f->n)
		free(f->paths[--f->n]);
	free(f->paths);
	return sim_fail(err, SIM_USAGE, "%s: %s", path, why);
}

int sim_scenarios_find(const char *const *paths, size_t paths_n, char ***found, size_t *n,
		       struct sim_error *err)
{
	struct found f = { 0 };

	for (size_t i = 0; i < paths_n; i++) {
		size_t before = f.n;
		struct stat st;

		if (stat(paths[i], &st) < 0)
			return fail(&f, paths[i], strerror(errno), err);
		if (!S_ISDIR(st.st_mode)) {
			add(&f, paths[i]);
			continue;
		}
		add_folder(&f, paths[i], 0);
		if (f.n == before)
			return fail(&f, paths[i], "it contains no scenarios (*.lua, *.transcript)",
				    err);
		qsort(f.paths + before, f.n - before, sizeof(*f.paths), by_name);
	}
	keep_first(&f);
	drop_helpers(&f);
	*found = f.paths;
	*n = f.n;
	return 0;
}
