#include "tests/lib/scenario.h"

#include <check.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/host/run_dir.h"

/* A scenario finds files beside it, so it has a folder of its own. */
#define FOLDER "/tmp/rehome-scenario-XXXXXX"

char scenario_folder[] = FOLDER;
char scenario_path[] = FOLDER "/scenario";

void scenario_set_up(void)
{
	strcpy(scenario_folder, FOLDER);
	ck_assert_ptr_nonnull(mkdtemp(scenario_folder));
	snprintf(scenario_path, sizeof(scenario_path), "%s/scenario", scenario_folder);
	ck_assert_int_eq(close(creat(scenario_path, 0600)), 0);
}

void scenario_tear_down(void)
{
	sim_remove_tree(scenario_folder);
}

static void write_scenario(const char *text)
{
	FILE *f = fopen(scenario_path, "w");

	ck_assert_ptr_nonnull(f);
	fputs(text, f);
	fclose(f);
}

struct sim_run *scenario_run(const char *text, uint64_t seed)
{
	struct sim_run_options o = { .seed = seed, .speed = 1, .quiet = true };
	struct sim_run *run = calloc(1, sizeof(*run));

	ck_assert_ptr_nonnull(run);
	write_scenario(text);
	sim_scenario_run(run, scenario_path, &o);
	return run;
}

void scenario_done(struct sim_run *run)
{
	sim_run_free(run);
	free(run);
}

void scenario_passes(const char *text)
{
	struct sim_run *run = scenario_run(text, 1);

	ck_assert_msg(run->verdict == SIM_PASSED, "%s", run->err.text);
	scenario_done(run);
}

static void says(const struct sim_error *err, int line, const char *what)
{
	char where[80];

	snprintf(where, sizeof(where), "%s:%d:", scenario_path, line);
	ck_assert_msg(strstr(err->text, where) != NULL, "'%s' is not at line %d", err->text, line);
	ck_assert_msg(strstr(err->text, what) != NULL, "'%s' does not say '%s'", err->text, what);
}

void scenario_ends(const char *text, enum sim_exit verdict, int line, const char *what)
{
	struct sim_run *run = scenario_run(text, 1);

	ck_assert_msg(run->verdict == verdict, "%d: %s", (int)run->verdict, run->err.text);
	says(&run->err, line, what);
	scenario_done(run);
}

void scenario_refused(const char *text, int line, const char *what)
{
	struct sim_run *run = calloc(1, sizeof(*run));
	struct sim_error err = { 0 };

	ck_assert_ptr_nonnull(run);
	write_scenario(text);
	ck_assert_int_eq(sim_scenario_check(run, scenario_path, &err), -1);
	ck_assert_int_eq(err.status, SIM_USAGE);
	says(&err, line, what);
	scenario_done(run);
}

static size_t read_part(const char *directory, const char *name, char *to, size_t size)
{
	char path[100];
	FILE *f;
	size_t n;

	snprintf(path, sizeof(path), "%s/%s.lua", directory, name);
	f = fopen(path, "r");
	ck_assert_msg(f, "cannot open %s", path);
	n = fread(to, 1, size, f);
	fclose(f);
	ck_assert_uint_lt(n, size);
	to[n] = '\0';
	return n;
}

void scenario_passes_after_setup(const char *directory, const char *name)
{
	char text[16384];
	size_t n = read_part(directory, "setup", text, sizeof(text));

	read_part(directory, name, text + n, sizeof(text) - n);
	scenario_passes(text);
}
