/* rehome lesson: which there are, and taking one. */
#include "sim/tools/lesson/lesson.h"

#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "common/base/checked.h"
#include "common/base/shell_text.h"
#include "sim/base/json_text.h"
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
static void name_of(const char *path, char name[NAME_MAX + 1])
{
	const char *slash = strrchr(path, '/');

	snprintf(name, NAME_MAX + 1, "%s", slash ? slash + 1 : path);
	if (strrchr(name, '.'))
		*strrchr(name, '.') = '\0';
}

static void note_lesson(void *arg, const struct sim_lesson *lesson, bool check)
{
	(void)check;
	json_object_set_new(arg, "clause", sim_json_text(lesson->clause));
	json_object_set_new(arg, "title", sim_json_text(lesson->title));
	json_object_set_new(arg, "chapter", sim_json_text(lesson->chapter));
}

/* An element of lesson_list, from the check pass. It has no title if the file is not a lesson. */
static json_t *describe(const char *path, const json_t *progress, struct sim_error *err)
{
	struct sim_run *run = checked_calloc(1, sizeof(*run));
	json_t *o = json_object();
	const struct sim_lesson_taker taker = { .begin = note_lesson, .arg = o };
	long points, max;
	char name[NAME_MAX + 1];

	name_of(path, name);
	json_object_set_new(o, "name", sim_json_text(name));
	run->options.lesson = &taker;
	if (sim_scenario_check(run, path, err) < 0) {
		json_decref(o);
		o = NULL;
	}
	points = lesson_score(progress, name);
	max = 100 * (long)run->questions_total;
	json_object_update_new(
		o, json_pack("{s:i, s:b, s:b, s:o}", "max", (int)max, "challenge", run->challenge,
			     "done", points >= 0, "points",
			     points < 0 ? json_null() : json_integer(points < max ? points : max)));
	sim_run_free(run);
	free(run);
	return o;
}

static json_t *list_by_number(json_t *progress, struct sim_error *err)
{
	char **paths = NULL;
	size_t n = 0;
	json_t *all = find_all(&paths, &n, err) < 0 ? NULL : json_array();

	for (size_t i = 0; all && i < n; i++) {
		json_t *one = describe(paths[i], progress, err);

		if (json_object_get(one, "title"))
			json_array_append(all, one);
		if (!one) {
			json_decref(all);
			all = NULL;
		}
		json_decref(one);
	}
	forget_paths(paths, n);
	json_decref(progress);
	return all;
}

json_t *lesson_list(json_t *progress, struct sim_error *err)
{
	json_t *by_number = list_by_number(progress, err), *one;
	json_t *all = by_number ? json_array() : NULL;
	size_t i;

	json_array_foreach(by_number, i, one)
	{
		const json_t *chapter = json_object_get(one, "chapter");
		size_t at = i;

		while (at && !json_equal(json_object_get(json_array_get(all, at - 1), "chapter"),
					 chapter))
			at--;
		json_array_insert(all, at ? at : i, one);
	}
	json_decref(by_number);
	return all;
}

/* The name and title of the lesson that follows in the list, or null. */
static json_t *next_after(const char *name)
{
	struct sim_error ignored;
	json_t *all = lesson_list(NULL, &ignored), *next = json_null();

	for (size_t i = 1; i < json_array_size(all); i++) {
		const json_t *one = json_array_get(all, i);

		if (!strcmp(sim_json_string(json_array_get(all, i - 1), "name"), name))
			next = json_pack("{s:O, s:O}", "name", json_object_get(one, "name"),
					 "title", json_object_get(one, "title"));
	}
	json_decref(all);
	return next;
}

static bool is_same_file(const char *a, const char *b)
{
	struct stat x, y;

	return stat(a, &x) == 0 && stat(b, &y) == 0 && x.st_dev == y.st_dev && x.st_ino == y.st_ino;
}

json_t *lesson_place(const char *path)
{
	json_t *place = json_pack("{s:n, s:n}", "lesson", "next");
	struct sim_error ignored;
	char **paths, name[NAME_MAX + 1];
	size_t n, i = 0;

	if (find_all(&paths, &n, &ignored) < 0)
		return place;
	while (i < n && !is_same_file(paths[i], path))
		i++;
	if (i < n) {
		name_of(paths[i], name);
		json_object_set_new(place, "lesson", sim_json_text(name));
		json_object_set_new(place, "next", next_after(name));
	}
	forget_paths(paths, n);
	return place;
}

static int widest(const json_t *all, const char *key, const char *heading)
{
	size_t width = strlen(heading);

	for (size_t i = 0; i < json_array_size(all); i++) {
		const size_t n = strlen(sim_json_string(json_array_get(all, i), key));

		width = n > width ? n : width;
	}
	return (int)width;
}

/* Each chapter is a table, so that its heading does not widen a column. Padding aligns them. */
static void print_list(const json_t *all)
{
	const int names = widest(all, "name", "LESSON"), titles = widest(all, "title", "TITLE");
	struct sim_table *t = sim_table_new();
	const char *mark = " (next)", *chapter = "";
	json_t *one;
	size_t i;

	sim_table_row(t, "%-*s\t%-*s\tSCORE", names, "LESSON", titles, "TITLE");
	json_array_foreach(all, i, one)
	{
		const json_t *points = json_object_get(one, "points");
		const bool done = json_is_integer(points);
		char score[24] = "-";

		if (strcmp(chapter, sim_json_string(one, "chapter")) != 0) {
			chapter = sim_json_string(one, "chapter");
			sim_table_print(&t, stdout);
			t = sim_table_new();
			printf("\n%s\n", *chapter ? chapter : "Other lessons");
		}
		if (done)
			snprintf(score, sizeof(score), "%lld", json_integer_value(points));
		sim_table_row(t, "%-*s\t%-*s\t%s/%lld%s", names, sim_json_string(one, "name"),
			      titles, sim_json_string(one, "title"), score,
			      json_integer_value(json_object_get(one, "max")), done ? "" : mark);
		if (!done)
			mark = "";
	}
	sim_table_print(&t, stdout);
}

static int list(bool json, struct sim_error *err)
{
	/* In JSON, a lesson's index is its number. */
	json_t *all = (json ? list_by_number : lesson_list)(lesson_progress(), err), *one;
	size_t i;

	if (!all)
		return err->status;
	if (json) {
		json_array_foreach(all, i, one)
			json_object_set(one, "lesson", json_object_get(one, "name"));
		sim_json_print(stdout, json_incref(all));
	} else {
		print_list(all);
	}
	json_decref(all);
	return SIM_PASSED;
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
		char one[NAME_MAX + 1];

		name_of(paths[i], one);
		sim_nearest_try(&nearest, one);
		found = is_named(one, name);
		if (found)
			snprintf(path, PATH_MAX, "%s", paths[i]);
	}
	forget_paths(paths, n);
	return found ? 0
		     : sim_fail(err, SIM_USAGE, "there is no lesson '%s', and no such file%s", name,
				sim_nearest_listed_by(&nearest, "rehome lesson"));
}

/* An answer file is matched with all the questions at once, and only a run tells what they are. */
static void collect_questions(struct lesson_terminal *at, const char *path)
{
	struct sim_run *run = checked_calloc(1, sizeof(*run));
	struct student s = { 0 };
	struct sim_lesson_taker taker;
	const struct sim_run_options o = { .seed = 1, .quiet = true, .lesson = &taker };

	lesson_preview(&s, at);
	lesson_taker(&s, &taker);
	sim_scenario_run(run, path, &o);
	lesson_forget(&s);
	sim_run_free(run);
	free(run);
}

/* Records a built-in lesson that the user has answered completely, and names the next one. */
static void go_on(const struct sim_command *c, const struct student *s, const char *path)
{
	const struct lesson_terminal *at = s->arg;
	json_t *place = lesson_place(path);
	const json_t *next = json_object_get(place, "next");
	const char *name = sim_json_string(place, "lesson");

	if (json_is_object(next))
		printf("next: rehome lesson %s (%s)\n", SHELL_WORD(sim_json_string(next, "name")),
		       sim_json_string(next, "title"));
	fflush(stdout);
	if (*name && at->answered == at->asked && !sim_command_value(c, "answers") &&
	    !sim_command_value(c, "student"))
		lesson_record(name, lesson_points(s));
	json_decref(place);
}

/* The scenario itself, and what it comes to. */
static int take(struct sim_command *c, struct student *s, const char *path, struct sim_error *err)
{
	struct lesson_terminal *at = s->arg;
	const char *export = sim_command_value(c, "export");
	const char *name = sim_command_value(c, "student");
	const char *report = sim_command_value(c, "report");
	struct sim_run *run = checked_calloc(1, sizeof(*run));
	struct sim_lesson_taker taker;
	struct sim_run_options o = { .seed = 1, .lesson = &taker };
	char lesson[NAME_MAX + 1];
	int result;

	if (!at->typing)
		collect_questions(at, path);
	lesson_taker(s, &taker);
	o.narrate = sim_command_value(c, "narrate") != NULL;
	o.report = report ? report : "rehome-report";
	sim_scenario_run(run, path, &o);
	result = (int)run->verdict;
	if (at->unreadable) {
		result = err->status;
	} else if (result != SIM_PASSED) {
		*err = run->err;
	} else if (!lesson_maximum(s)) {
		result = sim_fail(err, SIM_USAGE,
				  "%s has no questions; use 'rehome run' to run it as a scenario",
				  path);
		result = err->status;
	} else {
		lesson_show(s);
		lesson_report_unused(at);
		if (*run->bundle)
			printf("report: %s/report.html\n", run->bundle);
		go_on(c, s, path);
		name_of(path, lesson);
		if (export && lesson_export(s, export, name ? name : "", lesson, err) < 0)
			result = SIM_UNKNOWN;
		else if (at->invalid)
			result = sim_fail(err, SIM_USAGE,
					  "%s: %u of %zu answers matched no choice and got 0 "
					  "points; the others were graded%s",
					  at->in.name, at->invalid, at->asked,
					  export ? " and exported" : "");
		else
			result = lesson_points(s) == lesson_maximum(s) ? SIM_PASSED : SIM_FAILED;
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
	s = checked_calloc(1, sizeof(*s));
	s->solutions = sim_command_value(command, "solutions") != NULL;
	result = lesson_sit(s, &at, answers, err) < 0 ? err->status : take(command, s, path, err);
	lesson_stand(&at);
	lesson_forget(s);
	free(s);
	return result;
}
