/* The output of spawned applications that crashed: its last lines, and a copy that outlives the run. */
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "common/base/checked.h"
#include "sim/base/output.h"
#include "sim/host/arguments.h"
#include "sim/host/host_private.h"
#include "sim/script/engine.h"
#include "sim/script/stack.h"

/* Without a bundle, the copy is a new file in the temporary directory. */
static int keep_log(const struct sim_run *run, FILE *log, const char *name, char path[PATH_MAX],
		    struct sim_error *err)
{
	const char *tmp = getenv("TMPDIR");
	struct sim_output out;

	if (*run->bundle) {
		snprintf(path, PATH_MAX, "%s/logs/%s.log", run->bundle, name);
	} else {
		int fd;

		snprintf(path, PATH_MAX, "%s/rehome-%s-XXXXXX.log", tmp && *tmp ? tmp : "/tmp",
			 name);
		fd = mkstemps(path, 4);
		if (fd < 0)
			return sim_fail(err, SIM_UNKNOWN, "cannot create %s", path);
		close(fd);
	}
	if (sim_output_open(&out, path, SIM_OUTPUT_STREAM, err) < 0)
		return -1;
	stack_copy(log, out.file);
	return sim_output_commit(&out, err);
}

static void print_log(const struct engine *e, const struct sim_program *p, FILE *to)
{
	char name[SIM_NAME_SIZE], path[PATH_MAX];
	struct sim_error err;
	FILE *log;

	arguments_file_name(p, name);
	snprintf(path, sizeof(path), "%s/%s.log", e->dir.path, name);
	log = fopen(path, "re");
	if (!log)
		return;
	fprintf(to, "last output of %s:\n", p->name);
	stack_print_tail(log, to);
	rewind(log);
	if (keep_log(e->run, log, name, path, &err) == 0)
		fprintf(to, "full log: %s\n", path);
	else
		fprintf(to, "the log was not saved: %s\n", err.text);
	fclose(log);
}

void crash_log_collect(struct engine *e)
{
	size_t n, size;
	const struct sim_program *programs = sim_host_programs(e->host, &n);
	FILE *to;

	if (e->run->verdict == SIM_PASSED || e->run->log)
		return;
	to = checked_memstream(&e->run->log, &size);
	for (size_t i = 0; i < n; i++)
		if (sim_host_spawned(e->host, &programs[i]) &&
		    (&programs[i] == probe_program(e) ||
		     (*programs[i].end &&
		      (!programs[i].ordered || strstr(e->run->err.text, programs[i].name)))))
			print_log(e, &programs[i], to);
	fclose(to);
}
