/* rehome lesson: which there are, and taking one. */
#include "sim/tools/lesson/lesson.h"

#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/base/nearest.h"
#include "sim/base/output.h"
#include "sim/base/places.h"
#include "sim/base/table.h"

/* The lessons that come with the program. */
static int find_all(char ***paths, size_t *n, struct sim_error *err)
{
	char dir[PATH_MAX];
	const char *const dirs[] = { dir };

	if (!sim_place(dir, sizeof(dir), "sim/lessons", "lessons"))
		return sim_fail(err, SIM_USAGE,
				"lesson: cannot find the built-in lessons; specify a lesson file");
	return sim_scenarios_find(dirs, 1, paths, n, err);
}

static void forget_paths(char **paths, size_t n)
{
	for (size_t i = 0; i < n; i++)
		free(paths[i]);
	free(paths);
}

/* "callmanager-dies" of ".../callmanager-dies.lua" */
static void name_of(const char *path, char name[64])
{
	const char *slash = strrchr(path, '/');

	snprintf(name, 64, "%.63s", slash ? slash + 1 : path);
	if (strrchr(name, '.'))
		*strrchr(name, '.') = '\0';
}

/* As it says of itself when it is only looked at. */
static int look(struct student *s, const char *path, struct sim_error *err)
{
	struct sim_run *run = calloc(1, sizeof(*run));
	struct sim_lesson_taker taker;
	int result;

	if (!run)
		abort();
	lesson_taker(s, &taker);
	run->options.lesson = &taker;
	result = sim_scenario_check(run, path, err);
	sim_run_free(run);
	free(run);
	return result;
}

int lesson_each(lesson_visit *visit, void *arg, struct sim_error *err)
{
	struct student *s = calloc(1, sizeof(*s));
	char **paths;
	size_t n;
	int result = 0;

	if (!s)
		abort();
	if (find_all(&paths, &n, err) < 0) {
		free(s);
		return -1;
	}
	for (size_t i = 0; i < n && !result; i++) {
		char name[64];

		name_of(paths[i], name);
		result = look(s, paths[i], err);
		if (!result && s->title)
			visit(arg, name, s);
		lesson_forget(s);
	}
	forget_paths(paths, n);
	free(s);
	return result;
}

static void put_row(void *arg, const char *name, const struct student *s)
{
	sim_table_row(arg, "%s\t%s\t%s", name, s->clause, s->title);
}

static int list(bool json, struct sim_error *err)
{
	struct sim_table *t = sim_table_new();
	int result;

	sim_table_row(t, "LESSON\tCLAUSE\tTITLE");
	result = lesson_each(put_row, t, err);
	sim_table_show(&t, json ? "ttt" : NULL, stdout);
	return result < 0 ? err->status : SIM_PASSED;
}

/* Keeps the last digit of a number that is zero. */
static const char *skip_zeros(const char *name)
{
	while (name[0] == '0' && name[1] >= '0' && name[1] <= '9')
		name++;
	return name;
}

/* "01-callmanager-dies" is also called "1", "01" and "callmanager-dies". */
static bool is_named(const char *lesson, const char *name)
{
	size_t digits;

	lesson = skip_zeros(lesson);
	name = skip_zeros(name);
	digits = strspn(lesson, "0123456789");
	if (!strcmp(lesson, name))
		return true;
	return digits && lesson[digits] == '-' &&
	       ((strlen(name) == digits && !strncmp(lesson, name, digits)) ||
		!strcmp(lesson + digits + 1, name));
}

int lesson_find(const char *name, char *path, struct sim_error *err)
{
	struct sim_nearest nearest;
	struct stat file;
	bool found = false;
	char **paths;
	size_t n;

	snprintf(path, PATH_MAX, "%s", name);
	if (access(path, R_OK) == 0 && stat(path, &file) == 0 && !S_ISDIR(file.st_mode))
		return 0;
	if (find_all(&paths, &n, err) < 0)
		return -1;
	sim_nearest_begin(&nearest, name);
	for (size_t i = 0; i < n && !found; i++) {
		char one[64];

		name_of(paths[i], one);
		sim_nearest_try(&nearest, one);
		found = is_named(one, name);
		if (found)
			snprintf(path, PATH_MAX, "%s", paths[i]);
	}
	forget_paths(paths, n);
	return found ? 0
		     : sim_fail(err, SIM_USAGE, "there is no lesson '%s', and no such file%s", name,
				sim_nearest_says(&nearest));
}

/* An answer file is matched with all the questions at once, and only a run tells what they are. */
static void collect_questions(struct lesson_terminal *at, const char *path)
{
	struct sim_run *run = calloc(1, sizeof(*run));
	struct student s = { 0 };
	struct sim_lesson_taker taker;
	const struct sim_run_options o = { .seed = 1, .quiet = true, .lesson = &taker };

	if (!run)
		abort();
	lesson_preview(&s, at);
	lesson_taker(&s, &taker);
	sim_scenario_run(run, path, &o);
	lesson_forget(&s);
	sim_run_free(run);
	free(run);
}

/* The scenario itself, and what it comes to. */
static int take(struct sim_command *c, struct student *s, const char *path, struct sim_error *err)
{
	struct lesson_terminal *at = s->arg;
	const char *export = sim_command_value(c, "export");
	const char *name = sim_command_value(c, "student");
	const char *report = sim_command_value(c, "report");
	struct sim_run *run = calloc(1, sizeof(*run));
	struct sim_lesson_taker taker;
	struct sim_run_options o = { .seed = 1, .lesson = &taker };
	char lesson[64];
	int result;

	if (!run)
		abort();
	if (!at->typing)
		collect_questions(at, path);
	lesson_taker(s, &taker);
	o.report = report ? report : "rehome-report";
	sim_scenario_run(run, path, &o);
	result = (int)run->verdict;
	if (at->unreadable) {
		result = err->status;
	} else if (result != SIM_PASSED) {
		*err = run->err;
	} else if (!s->n) {
		result = sim_fail(err, SIM_USAGE,
				  "%s has no questions; use 'rehome run' to run it as a scenario",
				  path);
		result = err->status;
	} else {
		lesson_show(s);
		lesson_report_unused(at);
		if (*run->bundle)
			printf("report: %s/report.html\n", run->bundle);
		name_of(path, lesson);
		if (export && lesson_export(s, export, name ? name : "", lesson, err) < 0)
			result = SIM_UNKNOWN;
		else if (at->invalid)
			result = sim_fail(err, SIM_USAGE,
					  "%s: %u of %zu answers matched no choice and got 0 "
					  "points; the others were graded%s",
					  at->in.name, at->invalid, s->n,
					  export ? " and exported" : "");
		else
			result = lesson_points(s) == s->n * 100 ? SIM_PASSED : SIM_FAILED;
	}
	sim_run_free(run);
	free(run);
	return result;
}

int sim_lesson_command(struct sim_command *command, struct sim_error *err)
{
	const char *export = sim_command_value(command, "export");
	const char *answers = sim_command_value(command, "answers");
	const char *name = sim_command_value(command, "student");
	struct lesson_terminal at;
	struct student *s;
	char path[PATH_MAX];
	int result;

	if (!command->args[0])
		return list(sim_command_value(command, "json") != NULL, err);
	if (lesson_find(command->args[0], path, err) < 0)
		return err->status;
	sim_output_protect(path);
	if (answers)
		sim_output_protect(answers);
	if (export && lesson_can_export(export, name ? name : "", err) < 0)
		return err->status;
	s = calloc(1, sizeof(*s));
	if (!s)
		abort();
	result = lesson_sit(s, &at, answers, err) < 0 ? err->status : take(command, s, path, err);
	lesson_stand(&at);
	lesson_forget(s);
	free(s);
	return result;
}
