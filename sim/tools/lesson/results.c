/* What came of a lesson: on the terminal, as CSV, as JSON. */
#include <jansson.h>
#include <string.h>
#include <strings.h>

#include "sim/base/json_text.h"
#include "sim/base/output.h"
#include "sim/base/wrap.h"
#include "sim/tools/lesson/lesson.h"

void lesson_show(const struct student *s)
{
	bool only_goals = true, hinted = false;
	size_t right = 0;

	for (size_t i = 0; i < s->n; i++) {
		right += s->answers[i].points == 100;
		only_goals = only_goals && s->answers[i].kind != SIM_PREDICTION;
		hinted = hinted || s->answers[i].hint;
	}
	if (s->recap && *s->recap)
		sim_wrap("\nRecap\n%s\n", s->recap);
	printf("\n%zu of %u %s, %u of %u points\n", right, lesson_maximum(s) / 100,
	       only_goals ? "goals met" : "correct", lesson_points(s), lesson_maximum(s));
	if (hinted)
		puts("Try again, or add --solutions to see how to meet each goal.");
}

static void json(FILE *f, const struct student *s, const char *name, const char *lesson)
{
	json_t *answers = json_array();
	json_t *all;

	for (size_t i = 0; i < s->n; i++) {
		const struct lesson_answer *a = &s->answers[i];

		json_array_append_new(answers, json_pack("{s:s, s:s, s:s?, s:o, s:s}", "question",
							 a->question, "given", a->given, "right",
							 a->right, "points", lesson_points_json(a),
							 "kind", lesson_kind(a->kind)));
	}
	all = json_pack("{s:o, s:s, s:s, s:i, s:i, s:o}", "name", sim_json_text(name), "lesson",
			lesson, "clause", s->clause ? s->clause : "", "points",
			(int)lesson_points(s), "of", (int)lesson_maximum(s), "answers", answers);
	json_dumpf(all, f, JSON_INDENT(1));
	fputc('\n', f);
	json_decref(all);
}

static bool ends_in(const char *path, const char *ending)
{
	const char *dot = strrchr(path, '.');

	return dot && !strcasecmp(dot, ending);
}

int lesson_can_export(const char *path, const char *name, struct sim_error *err)
{
	if (!ends_in(path, ".json") && !ends_in(path, ".csv"))
		return sim_fail(err, SIM_USAGE,
				"lesson: %s: the --export file name must end in .csv or .json",
				path);
	if (sim_output_prepare(path, err) < 0)
		return -1;
	return ends_in(path, ".csv") ? lesson_gradebook_check(path, name, err) : 0;
}

int lesson_export(const struct student *s, const char *path, const char *name, const char *lesson,
		  struct sim_error *err)
{
	struct sim_output out;

	if (ends_in(path, ".csv"))
		return lesson_gradebook_append(s, path, name, lesson, err);
	if (sim_output_open(&out, path, SIM_OUTPUT_REPLACE, err) < 0)
		return -1;
	json(out.file, s, name, lesson);
	return sim_output_commit(&out, err);
}
