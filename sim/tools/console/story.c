#include "sim/tools/console/story.h"

#include <jansson.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "sim/tools/console/play.h"
#include "sim/base/json_text.h"
#include "sim/tools/lesson/lesson.h"

struct story {
	char path[PATH_MAX];
	struct play *play;
	json_t *place; /* in the list of lessons */
	bool recorded; /* its results; once, however often it is replayed */
	/* The student at the page. */
	struct student student;
	struct sim_lesson_taker taker;
	const struct sim_question *asked; /* NULL: nothing is */
	struct sim_question question;	  /* a copy, because a stuck play has lost its stack */
	size_t heard[LESSON_QUESTIONS_MAX][SIM_CHOICES_MAX];
	size_t heard_n;
	uint64_t skipped;			  /* a bit for each question */
	size_t said_before[LESSON_QUESTIONS_MAX]; /* lines of narration before each question */
	char *told;				  /* last */
};

/* ---- where the student sits ------------------------------------------------------------------ */

bool (*story_book)(const char *, size_t, const struct sim_question *, size_t *, bool);
void (*story_results)(const char *, const struct student *);

static bool hear(struct student *s, const struct sim_question *q, size_t order[SIM_CHOICES_MAX])
{
	struct story *story = s->arg;

	story->question = *q;
	story->asked = &story->question;
	story->said_before[s->n] = play_run(story->play)->said_n;
	if (story_book && q->kind == SIM_PREDICTION && s->n == story->heard_n)
		story->heard_n += story_book(story->path, s->n, q, story->heard[s->n], false);
	/* Also when the answer is known: a run that is lived through again has the same turns. */
	while (play_stand(story->play, s->n >= story->heard_n) && s->n >= story->heard_n)
		;
	story->asked = NULL;
	if (s->n >= story->heard_n || story->skipped >> s->n & 1)
		return false;
	memcpy(order, story->heard[s->n], sizeof(story->heard[0]));
	return true;
}

/* A goal takes a place among the answers without being asked. */
static void revealed(struct student *s, const struct lesson_answer *a)
{
	struct story *story = s->arg;

	if (a->kind != SIM_GOAL)
		return;
	story->said_before[s->n - 1] = play_run(story->play)->said_n;
	if (story->heard_n < s->n)
		story->heard_n = s->n;
}

static bool waits(const struct story *s)
{
	return s->asked && s->student.n >= s->heard_n;
}

int story_answer(struct story *s, size_t question, const char *words, struct sim_error *err)
{
	size_t order[SIM_CHOICES_MAX] = { 0 };
	char why[300];

	if (!waits(s))
		return sim_fail(err, SIM_USAGE, "no question is waiting for an answer");
	if (question && question != s->heard_n + 1)
		return sim_fail(err, SIM_USAGE, "that question already has an answer");
	if (!words && story_book)
		return sim_fail(err, SIM_USAGE, "a question of a class cannot be skipped");
	if (!words) {
		s->skipped |= UINT64_C(1) << s->heard_n++;
		return 0;
	}
	if (!lesson_read(s->asked, words, order, why, sizeof(why)))
		return sim_fail(err, SIM_USAGE, "%s", why);
	if (story_book && s->asked->kind == SIM_PREDICTION &&
	    !story_book(s->path, s->heard_n, s->asked, order, true))
		return sim_fail(err, SIM_UNKNOWN, "your answer was not stored; tell the teacher");
	memcpy(s->heard[s->heard_n++], order, sizeof(order));
	return 0;
}

/* ---- life -------------------------------------------------------------------------------------- */

int story_new(struct story **story, const char *name, bool lesson, struct sim_error *err)
{
	static const struct lesson_seat seat = { .hear = hear, .revealed = revealed };
	struct story *s = checked_calloc(1, sizeof(*s));

	snprintf(s->path, sizeof(s->path), "%s", name);
	s->student.seat = &seat;
	s->student.arg = s;
	lesson_taker(&s->student, &s->taker);
	s->taker.plays_scenarios = !lesson;
	*story = s;
	if (lesson && lesson_find(name, s->path, err) < 0) {
		story_destroy(story);
		return -1;
	}
	/* A class has its own list; see story_set_place. */
	s->place = story_book ? json_pack("{s:n, s:n}", "lesson", "next") : lesson_place(s->path);
	return 0;
}

void story_set_place(struct story *s, const json_t *from)
{
	json_object_set(s->place, "lesson", json_object_get(from, "lesson"));
	json_object_set(s->place, "next", json_object_get(from, "next"));
}

static void end(struct story *s)
{
	play_destroy(&s->play);
	s->asked = NULL;
	lesson_forget(&s->student);
}

void story_destroy(struct story **story)
{
	if (!*story)
		return;
	end(*story);
	json_decref((*story)->place);
	free((*story)->told);
	free(*story);
	*story = NULL;
}

static void record(struct story *s)
{
	const char *name = sim_json_string(s->place, "lesson");

	if (s->recorded || s->skipped || !story_over(s) || play_run(s->play)->verdict != SIM_PASSED)
		return;
	s->recorded = true;
	if (story_results)
		story_results(s->path, &s->student);
	else if (*name)
		lesson_record(name, lesson_points(&s->student));
}

int story_begin(struct story *s, struct sim_error *err)
{
	const struct sim_run *run;

	end(s);
	s->play = play_new(s->path, &s->taker);
	run = play_run(s->play);
	if (play_turn(s->play) == PLAY_RUNS) {
		record(s);
		return 0;
	}
	if (run->err.text[0])
		*err = run->err;
	else
		sim_fail(err, SIM_USAGE, "%s %s", s->path,
			 s->asked ? "must create its cluster before the first question"
				  : "does not create a cluster");
	return -1;
}

struct sim_host *story_host(const struct story *s)
{
	return play_host(s->play);
}

bool story_turn(struct story *s)
{
	while (!waits(s) && !story_over(s))
		if (play_turn(s->play) == PLAY_RUNS)
			return true;
	record(s);
	return false;
}

bool story_must_begin_again(const struct story *s)
{
	return !waits(s) && play_is_stuck(s->play);
}

bool story_over(const struct story *s)
{
	return play_state(s->play) == PLAY_OVER;
}

int64_t story_ended_ns(const struct story *s)
{
	return play_ended_ns(s->play);
}

const char *story_waits(const struct story *s)
{
	return waits(s) ? "answer the question first" : "";
}

const char *story_path(const struct story *s)
{
	return s->path;
}

/* ---- what the page is told ----------------------------------------------------------------------- */

static json_t *question(const struct sim_question *q)
{
	json_t *choices = json_array();

	for (size_t i = 0; i < q->choices_n; i++)
		json_array_append_new(choices, sim_json_text(q->choices[i]));
	return json_pack("{s:o, s:b, s:b, s:o}", "text", sim_json_text(q->text), "order", q->order,
			 "setting", q->kind == SIM_SETTING, "choices", choices);
}

static json_t *answers(const struct story *story)
{
	const struct student *s = &story->student;
	json_t *all = json_array();

	for (size_t i = 0; i < s->n; i++) {
		json_t *a = lesson_answer_json(&s->answers[i]);

		json_object_set_new(a, "said_before",
				    json_integer((json_int_t)story->said_before[i]));
		json_array_append_new(all, a);
	}
	return all;
}

/* What was said and what was seen, as [ms, kind, text, clause, line]; the page puts them in order. */
static json_t *events(const struct sim_run *run, int64_t now_ns)
{
	json_t *all = json_array();

	for (size_t i = 0; i < run->said_n && run->said[i].at_ns <= now_ns; i++)
		json_array_append_new(all,
				      json_pack("[f, s, o, s]", (double)run->said[i].at_ns / 1e6,
						"said", sim_json_text(run->said[i].text), ""));
	for (size_t i = 0; i < run->judged_n; i++) {
		const struct sim_judged *j = &run->judged[i];

		if (*j->seen && j->at_ns <= now_ns)
			json_array_append_new(
				all, json_pack("[f, s, o, s, i]", (double)j->at_ns / 1e6,
					       j->verdict == SIM_PASSED ? "seen" : "missed",
					       sim_json_text(j->text), j->clause, j->line));
	}
	return all;
}

char *story_tell(struct story *s, int64_t now_ns, bool all)
{
	const struct sim_run *run = play_run(s->play);
	const struct student *student = &s->student;
	bool reached = !play_host(s->play) || sim_host_now(play_host(s->play)) <= now_ns;
	bool over = reached && story_over(s);
	json_t *o = json_pack(
		"{s:o, s:o, s:o, s:o, s:o, s:o, s:i, s:i, s:b, s:i, s:o}", "name",
		sim_json_text(run->title), "title", sim_json_text(student->title), "clause",
		sim_json_text(student->clause), "text", sim_json_text(student->text), "answers",
		answers(s), "events", events(run, now_ns), "points", (int)lesson_points(student),
		"of", (int)lesson_maximum(student), "over", over, "verdict",
		over ? (int)run->verdict : 0, "error", sim_json_text(over ? run->err.text : ""));
	char *text;

	json_object_update(o, s->place);
	json_object_update_new(o, json_pack("{s:i, s:i, s:b}", "steps", (int)run->steps_total,
					    "max", (int)run->questions_total * 100, "challenge",
					    run->challenge));
	if (over)
		json_object_update_new(o, json_pack("{s:o, s:o, s:o, s:o, s:b, s:O?}", "recap",
						    sim_json_text(student->recap), "warnings",
						    sim_run_warnings(run), "refusals",
						    sim_run_refusals(run), "unstruck",
						    sim_json_text(run->unstruck), "asserts",
						    run->asserts, "effects", run->effects));
	if (reached && waits(s))
		json_object_set_new(o, "asks", question(s->asked));
	text = checked_pointer(json_dumps(o, JSON_COMPACT));
	json_decref(o);
	if (!all && s->told && !strcmp(text, s->told)) {
		free(text);
		return NULL;
	}
	free(s->told);
	s->told = strdup(text);
	return text;
}
