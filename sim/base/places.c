#include "sim/base/places.h"

#include <limits.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static bool there(char *path, size_t size, const char *dir, const char *name)
{
	int n = snprintf(path, size, "%s/%s", dir, name);

	return n > 0 && (size_t)n < size && access(path, F_OK) == 0;
}

static bool above(char *path, size_t size, const char *start, const char *name)
{
	char dir[PATH_MAX];

	snprintf(dir, sizeof(dir), "%s", start);
	for (;;) {
		char *slash;

		if (there(path, size, dir, name))
			return true;
		slash = strrchr(dir, '/');
		if (!slash)
			return false;
		*slash = '\0';
	}
}

void sim_place_programs(char *path, size_t size)
{
	ssize_t n = readlink("/proc/self/exe", path, size - 1);
	char *slash;

	path[n > 0 ? n : 0] = '\0';
	slash = strrchr(path, '/');
	if (slash)
		*slash = '\0';
}

bool sim_place(char *path, size_t size, const char *name, const char *installed)
{
	char here[PATH_MAX];
	char share[PATH_MAX + 64];

	if (getcwd(here, sizeof(here)) && above(path, size, here, name))
		return true;
	sim_place_programs(here, sizeof(here));
	if (!*here)
		return false;
	snprintf(share, sizeof(share), "%s/../share/rehome", here);
	return above(path, size, here, name) || there(path, size, share, installed);
}

void sim_place_link(char *link, size_t size, const char *folder, const char *path)
{
	char from[PATH_MAX], to[PATH_MAX];
	size_t same = 0;
	size_t n = 0;

	link[0] = '\0';
	if (!realpath(folder, from) || !realpath(path, to))
		return;
	strncat(from, "/", sizeof(from) - strlen(from) - 1);
	for (size_t i = 0; from[i] && from[i] == to[i]; i++)
		if (from[i] == '/')
			same = i + 1;
	for (const char *up = from + same; (up = strchr(up, '/')); up++)
		n += (size_t)snprintf(link + n, n < size ? size - n : 0, "../");
	snprintf(link + n, n < size ? size - n : 0, "%s", to + same);
}

static char tree_commit[32] = "v" REHOME_VERSION;

/* git prints headers that begin with '#', and then a line for each changed file. */
static void ask_git(void)
{
	char dir[PATH_MAX], line[sizeof(dir) + 120], hash[13] = "";
	bool changed = false;
	FILE *f = NULL;

	sim_place_programs(dir, sizeof(dir));
	/* A repository that contains an installation is the user's, not Rehome's. */
	if (there(line, sizeof(line), dir, "../share/rehome"))
		return;
	snprintf(line, sizeof(line),
		 "exec git -C '%s' status --porcelain=v2 --branch -uno 2>/dev/null", dir);
	if (*dir && !strchr(dir, '\''))
		f = popen(line, "re");
	if (!f)
		return;
	while (fgets(line, sizeof(line), f))
		if (sscanf(line, "# branch.oid %12[0-9a-f]", hash) != 1)
			changed |= *line != '#';
	pclose(f);
	snprintf(tree_commit, sizeof(tree_commit), "%s%s", *hash ? hash : "v" REHOME_VERSION,
		 changed ? "+" : "");
}

void sim_place_commit(char *commit, size_t size)
{
	static pthread_once_t once = PTHREAD_ONCE_INIT;
	const char *said = getenv("REHOME_COMMIT");

	if (!said || !*said) {
		pthread_once(&once, ask_git);
		said = tree_commit;
	}
	snprintf(commit, size, "%s", said);
}

bool sim_place_absolute(char *path, size_t size, const char *name)
{
	char here[PATH_MAX] = "";

	if (!*name || (*name != '/' && !getcwd(here, sizeof(here))))
		return false;
	return (size_t)snprintf(path, size, "%s%s%s", here, *here && here[1] ? "/" : "", name) <
	       size;
}
