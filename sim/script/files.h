/* files.h - the files that a scenario reads: helpers that it loads with require, and other inputs. */
#ifndef SIM_SCRIPT_FILES_H
#define SIM_SCRIPT_FILES_H

#include "sim/script/engine.h"

#define HELPERS_FOLDER "helpers" /* in a bundle */

struct helper {
	char name[LUA_IDSIZE]; /* relative to the scenario's folder, as Lua shows it in errors */
	char *text;
	struct engine_line *lines;
	int lines_n;
	struct helper *next;
};

/* Adds require. */
void files_open(struct engine *e);
void files_free(struct engine *e);

/* The scenario's folder, with a final slash. In a replay, it is that of the original if that exists. */
const char *files_folder(const struct engine *e, char folder[PATH_MAX]);
/* Returns the path of an input: name itself, unless it is relative and exists only beside the
 * scenario. Adds it to run->files. The result is valid until sim_run_free(). */
const char *files_input(struct engine *e, const char *name);
/* Applies files_input() to the configurations and keys of the topology's applications. */
void files_of_apps(struct engine *e);

/* The file of a module: "lib.calls" becomes "lib/calls.lua". False if that does not fit. */
bool helper_file(char file[LUA_IDSIZE], const char *module, size_t n);
/* The helper whose name and a colon begin the text, or NULL. */
const struct helper *helper_named(const struct engine *e, const char *text);
/* The helper that contains a function, or NULL. lua_getinfo() must have been called with "S". */
const struct helper *helper_of(const struct engine *e, const lua_Debug *ar);
/* The helper that contains the innermost Lua function, and its line; NULL for the scenario. */
const struct helper *helper_running(lua_State *L, int *line);

#endif
