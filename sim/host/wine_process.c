/* Finds the processes of a spawned program; see wine.h. */
#include "sim/host/wine.h"

#include <dirent.h>
#include <fnmatch.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/base/proc.h"

static const char *link_of(pid_t pid, const char *name, char target[PATH_MAX])
{
	char path[60];
	ssize_t n;

	snprintf(path, sizeof(path), "/proc/%d/%s", (int)pid, name);
	n = readlink(path, target, PATH_MAX - 1);
	target[n > 0 ? n : 0] = '\0';
	return target;
}

/* Every Windows process runs one of Wine's loaders. */
static bool is_windows(pid_t pid)
{
	char path[PATH_MAX];
	const char *name = strrchr(link_of(pid, "exe", path), '/');

	return name && (!strcmp(name, "/wine") || !strcmp(name, "/wine64") ||
			(!strncmp(name, "/wine", 5) && strstr(name, "-preloader")));
}

bool sim_wine_runs(pid_t root)
{
	struct sim_process tree[SIM_PROC_LIST_MAX];

	for (size_t i = sim_proc_list(root, tree); i-- > 0;)
		if (is_windows(tree[i].pid))
			return true;
	return false;
}

/* Wine starts wineboot, its services and its desktop in the Windows directory. */
static bool is_shared(pid_t pid)
{
	char path[PATH_MAX];

	return is_windows(pid) &&
	       !fnmatch("*/drive_c/windows?(/system32)", link_of(pid, "cwd", path), FNM_EXTMATCH);
}

/* Returns 0 after the last. */
static pid_t next_started_by(DIR *dir, pid_t group, const char *token)
{
	for (const struct dirent *e; dir && (e = readdir(dir));) {
		const pid_t pid = (pid_t)strtol(e->d_name, NULL, 10);

		if (pid > 0 &&
		    (getpgid(pid) == group ||
		     (*token && is_windows(pid) && sim_proc_has(pid, "environ", '\0', token, ""))))
			return pid;
	}
	return 0;
}

unsigned sim_wine_signal(pid_t group, const char *token, int number)
{
	DIR *dir = opendir("/proc");
	bool spares = false;
	unsigned n = 0;

	for (pid_t pid; (pid = next_started_by(dir, group, token));) {
		if (pid != group && is_shared(pid)) {
			spares = spares || getpgid(pid) == group;
			continue;
		}
		n += !sim_proc_has_exited(pid);
		if (getpgid(pid) != group)
			kill(pid, number);
	}
	if (dir && spares)
		rewinddir(dir);
	for (pid_t pid; spares && (pid = next_started_by(dir, group, token));)
		if (pid != group && getpgid(pid) == group && !is_shared(pid))
			kill(pid, number);
	/* The leader comes last: if it left a stopped process behind, the group would get SIGHUP. */
	kill(spares ? group : -group, number);
	if (dir)
		closedir(dir);
	return n;
}

bool sim_wine_is_booting(pid_t group, const char *token)
{
	DIR *dir = opendir("/proc");
	bool booting = false;

	for (pid_t pid; !booting && (pid = next_started_by(dir, group, token));)
		booting = sim_proc_has(pid, "comm", '\n', "wineboot.exe", "");
	if (dir)
		closedir(dir);
	return booting;
}
