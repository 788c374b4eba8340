/*
 * lesson.h - `rehome lesson`: scenarios that ask before they strike, and grade what was answered.
 *
 * A lesson is a scenario of sim/lessons that calls lesson, ask and reveal (docs/reference/lessons.md). Whoever takes
 * it has a seat: at a terminal (terminal.c), where answers may also come from a file, a line each, or at a
 * page. Results go there and, on request, to a file as CSV or JSON.
 */
#ifndef SIM_LESSON_LESSON_H
#define SIM_LESSON_LESSON_H

#include "sim/base/input.h"
#include "sim/base/data.h"
#include "sim/tools/lesson/answers.h"
#include "sim/verb/command.h"
#include "sim/script/script.h"

int sim_lesson_command(struct sim_command *command, struct sim_error *err);

#define LESSON_QUESTIONS_MAX 64
#define LESSON_LINES_MAX     200 /* that are read from an answer file, without blank ones */

/* One question, setting or goal, as it was answered. Texts are its own. */
struct lesson_answer {
	enum sim_question_kind kind;
	char *question;
	char *given; /* "ccm2", or "DeviceOutOfService, DeviceInService"; "" = not answered */
	char *right; /* NULL: not revealed */
	char *why;   /* likewise */
	char *hint;  /* of a missed goal, shown in place of `why`; may be NULL */
	size_t step;
	size_t choices_n;
	size_t chosen; /* of a setting or a goal: the index of `given` */
	bool order;
	unsigned points; /* of 100; a setting has none */
};

struct student;
/* Where he sits: what the lesson tells him, and how he answers. */
struct lesson_seat {
	void (*begun)(struct student *s); /* optional, as is revealed */
	/* Indices into the choices, as lesson_read gives them; false: no answer. */
	bool (*hear)(struct student *s, const struct sim_question *q,
		     size_t order[SIM_CHOICES_MAX]);
	void (*revealed)(struct student *s, const struct lesson_answer *a);
};

struct student {
	const struct lesson_seat *seat; /* NULL: the lesson is only looked at */
	void *arg;			/* of the seat */
	bool solutions;			/* were requested, so there are no hints */
	char *title, *clause, *text, *recap;
	struct lesson_answer answers[LESSON_QUESTIONS_MAX];
	size_t n;
};

/* ---- lesson.c: which there are ------------------------------------------------------------------ */
/* The built-in lessons, each with name, clause, title, chapter, max, challenge, and with done and points
 * from `progress`, which it takes and which may be NULL. Chapters are in the order of their lowest
 * numbers, and the lessons of a chapter by number. Returns NULL with *err. */
json_t *lesson_list(json_t *progress, struct sim_error *err);
/* {"lesson": NAME, "next": {"name", "title"}} for a built-in lesson's file. Either can be null. */
json_t *lesson_place(const char *path);
/* A file, or one of ours by its name or number; path has PATH_MAX bytes. */
int lesson_find(const char *name, char *path, struct sim_error *err);

/* ---- progress.c: the user's best scores. Problems with the file are warnings on stderr. ---------- */
json_t *lesson_progress(void);				     /* may be NULL */
long lesson_score(const json_t *progress, const char *name); /* -1: not finished yet */
void lesson_record(const char *name, unsigned points);

/* ---- terminal.c --------------------------------------------------------------------------------- */
struct lesson_terminal {
	struct sim_input in;
	bool typing; /* a person answers: choices are shuffled, and a typo can be corrected */
	struct sim_error *err;
	bool unreadable;  /* *err is set; nothing more is asked, revealed or exported */
	unsigned invalid; /* answers in the file that match no choice */
	size_t asked, answered;
	/* The rest is for answers from a file or a pipe. */
	struct sim_memory *memory;
	struct sim_question questions[LESSON_QUESTIONS_MAX];
	struct answer_line lines[LESSON_LINES_MAX];
	size_t questions_n, lines_n;
	bool stepwise; /* a line is read when its question is asked */
};
/* Answers come from the file, or from standard input (NULL). */
int lesson_sit(struct student *s, struct lesson_terminal *t, const char *path,
	       struct sim_error *err);
void lesson_stand(struct lesson_terminal *t);
/* Seats a student who answers nothing and only collects t->questions. */
void lesson_preview(struct student *s, struct lesson_terminal *t);
/* Warns about each line of the file that was not used as an answer. */
void lesson_report_unused(const struct lesson_terminal *t);

/* ---- student.c: reading, grading -------------------------------------------------------------- */
/* What the scenario calls. */
void lesson_taker(struct student *s, struct sim_lesson_taker *taker);
/* Points of all questions, of 100 each. */
unsigned lesson_points(const struct student *s);
unsigned lesson_maximum(const struct student *s);
/* "question", "setting" or "goal" */
const char *lesson_kind(enum sim_question_kind kind);
/* a->points as JSON: null for a setting. */
json_t *lesson_points_json(const struct lesson_answer *a);
/* An answer as answerCard() in sim/report/answer.js takes it. */
json_t *lesson_answer_json(const struct lesson_answer *a);
void lesson_forget(struct student *s);
/* What was answered by words: "2" or "ccm2"; "3 1 2" for an order. False: it is none, why says what would
 * be. order gets indices into the choices. */
bool lesson_read(const struct sim_question *q, const char *line, size_t order[SIM_CHOICES_MAX],
		 char *why, size_t why_size);
/* Whether `old` is `text`, or its wording in an earlier release (alias.def). */
bool lesson_same_text(const char *old, const char *text);
/* Points of an order: the share of neighbours that are in the right order, all or part. */
unsigned lesson_grade(const char *const *given, const char *const *right, size_t n);

/* ---- results.c ------------------------------------------------------------------------------- */
void lesson_show(const struct student *s);
/* Said before anybody has answered: the results of a lesson are not had twice. */
int lesson_can_export(const char *path, const char *name, struct sim_error *err);
/* As CSV or JSON, by the file's ending; a CSV file that is there gets further rows. */
int lesson_export(const struct student *s, const char *path, const char *name, const char *lesson,
		  struct sim_error *err);

/* ---- gradebook.c: the CSV part of lesson_can_export and lesson_export ------------------------ */
int lesson_gradebook_check(const char *path, const char *name, struct sim_error *err);
int lesson_gradebook_append(const struct student *s, const char *path, const char *name,
			    const char *lesson, struct sim_error *err);

#endif
