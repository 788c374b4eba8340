#include "sim/script/files.h"

#include <errno.h>
#include <lauxlib.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "common/base/checked.h"
#include "sim/apps/framework/kind.h"
#include "sim/base/beside.h"

/* ---- inputs ---- */

static const char *remember(struct engine *e, const char *path)
{
	if (!e->run->files)
		e->run->files = json_object();
	if (!json_object_get(e->run->files, path))
		json_object_set_new_nocheck(e->run->files, path, json_true());
	return json_object_iter_key(json_object_iter_at(e->run->files, path));
}

/* If the scenario is the copy in a bundle, returns the run.json of that bundle. */
static json_t *bundle_run(const struct engine *e, const char *folder)
{
	char path[PATH_MAX + 16];
	json_t *run;

	snprintf(path, sizeof(path), "%srun.json", folder);
	run = strcmp(e->chunk, "scenario.lua") ? NULL : json_load_file(path, 0, NULL);
	if (json_object_get(run, "trace_hash"))
		return run;
	json_decref(run);
	return NULL;
}

const char *files_folder(const struct engine *e, char folder[PATH_MAX])
{
	json_t *run = bundle_run(e, sim_gate_folder(folder, e->path));
	const char *original = json_string_value(json_object_get(run, "scenario"));

	/* A bundle has no copies of sounds or configurations. */
	if (original && !sim_gate() && access(original, F_OK) == 0)
		sim_gate_folder(folder, original);
	json_decref(run);
	return folder;
}

const char *files_input(struct engine *e, const char *name)
{
	char folder[PATH_MAX], path[PATH_MAX];

	/* The gate of a lesson looks in its folder by itself. */
	return remember(e,
			sim_beside_find(path, sim_gate() ? NULL : files_folder(e, folder), name));
}

void files_of_apps(struct engine *e)
{
	for (size_t i = 0; i < e->topology->apps_n && !e->on_database; i++) {
		struct sim_application *a = &e->topology->apps[i];

		if (a->config && sim_app_config_is_path(a->config))
			a->config = files_input(e, a->config);
		if (a->key && strchr(a->key, '/'))
			a->key = files_input(e, a->key);
	}
}

/* ---- helpers ---- */

bool helper_file(char file[LUA_IDSIZE], const char *module, size_t n)
{
	const size_t from = n > 2 && !strncmp(module, "./", 2) ? 2 : 0;

	n -= n > 4 && !strncmp(module + n - 4, ".lua", 4) ? 4 : 0;
	if (snprintf(file, LUA_IDSIZE, "%.*s.lua", (int)(n - from), module + from) >= LUA_IDSIZE)
		return false;
	for (size_t i = 0; i < n - from && !memchr(module, '/', n); i++)
		if (file[i] == '.')
			file[i] = '/';
	return true;
}

const struct helper *helper_named(const struct engine *e, const char *text)
{
	const struct helper *h = e->helpers;

	while (h && (strncmp(text, h->name, strlen(h->name)) != 0 || text[strlen(h->name)] != ':'))
		h = h->next;
	return h;
}

const struct helper *helper_of(const struct engine *e, const lua_Debug *ar)
{
	const struct helper *h = *ar->source == '@' ? e->helpers : NULL;

	while (h && strcmp(ar->source + 1, h->name) != 0)
		h = h->next;
	return h;
}

const struct helper *helper_running(lua_State *L, int *line)
{
	lua_Debug ar;

	for (int level = 0; engine_of(L)->helpers && lua_getstack(L, level, &ar); level++) {
		lua_getinfo(L, "Sl", &ar);
		*line = ar.currentline;
		if (ar.currentline > 0)
			return helper_of(engine_of(L), &ar);
	}
	return NULL;
}

/* Symbolic links are resolved first, as in sim/base/gate.c. */
static void locate(lua_State *L, const char *module, const char *file, char real[PATH_MAX])
{
	struct engine *e = engine_of(L);
	char folder[PATH_MAX], path[2 * PATH_MAX];
	json_t *run = bundle_run(e, sim_gate_folder(folder, e->path));

	snprintf(path, sizeof(path), "%s%s%s", folder, run ? HELPERS_FOLDER "/" : "", file);
	json_decref(run);
	if (*file != '/' && !strstr(file, "../") && !realpath(path, real))
		engine_blame(L, module,
			     "require: cannot read %s: %s; a helper's name is relative to the "
			     "scenario's folder",
			     remember(e, path), strerror(errno));
	if (*file == '/' || strstr(file, "../") || !*folder ||
	    strncmp(real, folder, strlen(folder)) != 0)
		engine_blame(L, module,
			     "require: '%s' is outside the scenario's folder; copy it to %s or a "
			     "subfolder",
			     module, folder);
}

/* Pushes the helper as a function. */
static void load(lua_State *L, const char *module, const char *file)
{
	struct engine *e = engine_of(L);
	char path[PATH_MAX], chunk[LUA_IDSIZE + 1];
	struct sim_error err = { 0 };
	struct helper *h;
	char *text;
	size_t n;

	locate(L, module, file, path);
	text = source_text(remember(e, path), &n, &err);
	if (!text)
		engine_blame(L, module, "require: %.2000s", err.text);
	h = checked_malloc(sizeof(*h));
	*h = (struct helper){ .text = text, .next = e->helpers };
	h->lines = source_lines(text, n, &h->lines_n);
	snprintf(h->name, sizeof(h->name), "%s", file);
	e->helpers = h;
	lexical_survey(e, h);
	snprintf(chunk, sizeof(chunk), "@%s", file);
	if (luaL_loadbufferx(L, text, n, chunk, "t") == LUA_OK)
		return;
	if (!helper_named(e, lua_tostring(L, -1)))
		engine_blame(L, module, "require: %s: %s", file, lua_tostring(L, -1));
	engine_lua_error(e, lua_tostring(L, -1), "");
	lua_error(L);
}

/* `loaded` has the result of each file, or false while it loads. */
static int do_require(lua_State *L)
{
	const char *module = engine_plain_text(L, 1);
	const int loaded = lua_gettop(L) + 1;
	char file[LUA_IDSIZE];

	luaL_getsubtable(L, LUA_REGISTRYINDEX, "helpers");
	if (!*module || !helper_file(file, module, strlen(module)))
		engine_blame(L, "require",
			     "require: write require \"helpers\" for helpers.lua beside the "
			     "scenario; the file's name can have up to %d bytes",
			     LUA_IDSIZE - 1);
	if (lua_getfield(L, loaded, file) != LUA_TNIL) {
		if (!lua_toboolean(L, -1))
			engine_blame(L, module,
				     "require: %s has not finished loading; helpers cannot require "
				     "each other in a circle",
				     file);
		return 1;
	}
	load(L, module, file);
	lua_pushboolean(L, false);
	lua_setfield(L, loaded, file);
	lua_pushvalue(L, 1);
	lua_call(L, 1, 1);
	if (!lua_toboolean(L, -1))
		lua_pushboolean(L, true);
	lua_pushvalue(L, -1);
	lua_setfield(L, loaded, file);
	return 1;
}

void files_open(struct engine *e)
{
	lua_register(e->L, "require", do_require);
}

void files_free(struct engine *e)
{
	for (struct helper *next; e->helpers; e->helpers = next) {
		next = e->helpers->next;
		free(e->helpers->text);
		free(e->helpers->lines);
		free(e->helpers);
	}
}
