#include "sim/base/proc.h"

#include <dirent.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/* The number after a name in a file of lines "name: number"; added up over names that match. */
static double field(const char *path, const char *name)
{
	FILE *f = fopen(path, "re");
	char line[300];
	double sum = 0;

	while (f && fgets(line, sizeof(line), f))
		if (strstr(line, name))
			sum += strtod(strchr(line, ':') ? strchr(line, ':') + 1 : "0", NULL);
	if (f)
		fclose(f);
	return sum;
}

static double bytes(pid_t pid, const char *file, const char *name)
{
	char path[60];

	snprintf(path, sizeof(path), "/proc/%d/%s", (int)pid, file);
	return field(path, name) * 1024;
}

double sim_proc_memory(pid_t pid)
{
	return bytes(pid, "status", "RssAnon:");
}

double sim_proc_shared_memory(pid_t pid)
{
	return bytes(pid, "status", "RssShmem:");
}

double sim_proc_proportional_memory(pid_t pid)
{
	return bytes(pid, "smaps_rollup", "Pss:"); /* includes SwapPss */
}

/* Calls add with that file of each thread. Clusters are sampled several times a second, so this
 * avoids stdio and full paths. */
static void each_task(pid_t pid, const char *file, void (*add)(char *text, void *sum), void *sum)
{
	char path[60], text[8 * SIM_PROC_LIST_MAX + 1];
	struct dirent *e;
	DIR *dir;

	snprintf(path, sizeof(path), "/proc/%d/task", (int)pid);
	dir = opendir(path);
	while (dir && (e = readdir(dir))) {
		size_t length = 0;
		ssize_t n;
		int fd;

		if (e->d_name[0] == '.')
			continue;
		snprintf(path, sizeof(path), "%.20s/%s", e->d_name, file);
		fd = openat(dirfd(dir), path, O_RDONLY | O_CLOEXEC);
		if (fd < 0)
			continue;
		/* A read returns at most a page. A much shorter one is the last. */
		do {
			n = read(fd, text + length, sizeof(text) - 1 - length);
			length += n > 0 ? (size_t)n : 0;
		} while (n > 2048);
		close(fd);
		text[length] = '\0';
		add(text, sum);
	}
	if (dir)
		closedir(dir);
}

static void add_times(char *text, void *sum)
{
	struct sim_proc_times *times = sum;

	times->ran_ns += strtoll(text, &text, 10);
	times->waited_ns += strtoll(text, NULL, 10);
}

static void add_switches(char *text, void *sum)
{
	while ((text = strstr(text, "ctxt_switches:")))
		*(double *)sum += strtod(strchr(text, ':') + 1, &text);
}

struct sim_proc_times sim_proc_times(pid_t pid, bool descendants)
{
	struct sim_proc_times times = { 0 };
	struct sim_process tree[SIM_PROC_LIST_MAX];
	size_t n = descendants && pid > 0 ? sim_proc_list(pid, tree) : pid > 0;

	tree[0].pid = pid;
	for (size_t i = 0; i < n; i++)
		each_task(tree[i].pid, "schedstat", add_times, &times);
	return times;
}

double sim_proc_cpu_s(pid_t pid)
{
	return (double)sim_proc_times(pid, false).ran_ns / 1e9;
}

double sim_proc_switches(pid_t pid)
{
	double sum = 0;

	each_task(pid, "status", add_switches, &sum);
	return sum;
}

struct listing {
	struct sim_process *tree, *parent;
	size_t n;
};

static void add_children(char *text, void *sum)
{
	struct listing *l = sum;
	pid_t child;

	while (l->n < SIM_PROC_LIST_MAX && (child = (pid_t)strtol(text, &text, 10)) > 0) {
		l->parent->has_children = true;
		l->tree[l->n++] = (struct sim_process){ .pid = child, .parent = l->parent->pid };
	}
}

size_t sim_proc_list(pid_t root, struct sim_process tree[SIM_PROC_LIST_MAX])
{
	struct listing l = { .tree = tree, .n = 1 };

	tree[0] = (struct sim_process){ .pid = root };
	for (l.parent = tree; l.parent < tree + l.n; l.parent++)
		each_task(l.parent->pid, "children", add_children, &l);
	return l.n;
}

double sim_proc_tree(pid_t pid, double (*figure)(pid_t pid))
{
	struct sim_process tree[SIM_PROC_LIST_MAX];
	double sum = 0;

	for (size_t i = sim_proc_list(pid, tree); i-- > 0;)
		sum += figure(tree[i].pid);
	return sum;
}

/* A zombie has no descriptor table, but its other threads may still hold files and sockets. */
bool sim_proc_has_exited(pid_t pid)
{
	char path[60];

	snprintf(path, sizeof(path), "/proc/%d/status", (int)pid);
	return field(path, "FDSize:") == 0 && field(path, "Threads:") <= 1;
}

bool sim_proc_has(pid_t pid, const char *name, int separator, const char *text, const char *more)
{
	char path[60];
	FILE *f;
	char *record = NULL;
	size_t size = 0;
	bool found = false;

	snprintf(path, sizeof(path), "/proc/%d/%s", (int)pid, name);
	f = fopen(path, "re");
	while (f && !found && getdelim(&record, &size, separator, f) > 0) {
		const char *at = strstr(record, text);

		found = at && strstr(at, more);
	}
	free(record);
	if (f)
		fclose(f);
	return found;
}
