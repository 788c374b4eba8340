#include "sim/base/gate.h"

#include <fnmatch.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/base/beside.h"

static thread_local const struct sim_gate *current;
static thread_local const char *beside;

const char *sim_gate_folder(char folder[PATH_MAX], const char *file)
{
	if (realpath(file, folder))
		strrchr(folder, '/')[1] = '\0';
	else
		*folder = '\0';
	return folder;
}

const struct sim_gate *sim_gate_set(const struct sim_gate *gate)
{
	const struct sim_gate *before = current;

	current = gate;
	return before;
}

const struct sim_gate *sim_gate(void)
{
	return current;
}

static int join(char path[PATH_MAX], const char *folder, const char *name, struct sim_error *err)
{
	if (snprintf(path, PATH_MAX, "%s%s%s", folder, *folder ? "/" : "", name) < PATH_MAX)
		return 0;
	return sim_fail(err, SIM_USAGE, "%.200s...: the path is too long", name);
}

/* Symbolic links are resolved first, because an archive can contain them. */
static bool is_inside(char real[PATH_MAX], const char *folder, const char *name)
{
	char path[PATH_MAX];
	struct sim_error unread;

	return *current->folder && join(path, folder, name, &unread) == 0 && realpath(path, real) &&
	       !strncmp(real, current->folder, strlen(current->folder));
}

void sim_beside_set(const char *folder)
{
	beside = folder;
}

const char *sim_beside_find(char path[PATH_MAX], const char *folder, const char *name)
{
	const bool found = folder && *name != '/' && access(name, F_OK) < 0 &&
			   snprintf(path, PATH_MAX, "%s%s", folder, name) < PATH_MAX &&
			   access(path, F_OK) == 0;

	return found ? path : name;
}

int sim_gate_read(char path[PATH_MAX], const char *name, struct sim_error *err)
{
	char found[PATH_MAX];

	if (!current)
		return join(path, "", sim_beside_find(found, beside, name), err);
	if (is_inside(path, "", name))
		return 0;
	for (const char *rest = name; rest && *rest; rest = strchr(rest + 1, '/'))
		if (is_inside(path, current->folder, rest))
			return 0;
	return sim_blame(err, name,
			 "%.300s is not in %.300s; a lesson or a database can read only from its "
			 "own folder, so copy the file there",
			 name, current->folder);
}

int sim_gate_write(char path[PATH_MAX], const char *name, struct sim_error *err)
{
	*path = '\0';
	if (!current)
		return join(path, "", name, err);
	if (fnmatch("*.wav", name, FNM_PATHNAME | FNM_PERIOD | FNM_CASEFOLD))
		return sim_blame(err, name,
				 "cannot write %.300s: a lesson can write only to its bundle; give "
				 "a name without a folder, such as heard.wav",
				 name);
	return current->bundle && *current->bundle ? join(path, current->bundle, name, err) : 0;
}
