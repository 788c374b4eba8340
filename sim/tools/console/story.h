/*
 * story.h - a scenario or a lesson before the page: what it says, asks and judges while it is played.
 *
 * It can be begun again, which is how time goes back: what was answered is answered again then.
 */
#ifndef SIM_CONSOLE_STORY_H
#define SIM_CONSOLE_STORY_H

#include <stdbool.h>

#include "sim/script/script.h"

struct story;
struct student;

/* A file; or a lesson, by its name as well. -1 with *err: there is none. */
int story_new(struct story **story, const char *name, bool lesson, struct sim_error *err);
void story_destroy(struct story **story);

/* From its beginning to where its cluster is ready, or something is asked: 0, or -1 with what is wrong with the file. */
int story_begin(struct story *story, struct sim_error *err);
struct sim_host *story_host(const struct story *story);
/* One signal further; false: it waits for an answer, or is over. */
bool story_turn(struct story *story);
/* It has its answer, but only story_begin gets it further; see play.h. */
bool story_must_begin_again(const struct story *story);
/* Then the cluster is the user's. */
bool story_over(const struct story *story);
int64_t story_ended_ns(const struct story *story);

/* Optional: offers the answer in `order`, if `given`, and gets the first answer to question n, if any. */
extern bool (*story_book)(const char *, size_t n, const struct sim_question *, size_t *order,
			  bool given);
/* Optional: gets the results when the story has passed, in place of the user's progress file. */
extern void (*story_results)(const char *path, const struct student *student);
/* Copies "lesson" and "next" (see lesson_place) from an object, for a class with its own list. */
void story_set_place(struct story *story, const json_t *from);
/* A number or a text, or all numbers in order. Questions count from 1; 0 is whichever is waiting.
 * NULL skips the question, and the lesson then gets no score. */
int story_answer(struct story *story, size_t question, const char *words, struct sim_error *err);
/* Why it stands: "" = it does not. */
const char *story_waits(const struct story *story);

/* What the page shows of it at that time, allocated; NULL: as it was told last, unless all is wanted. */
char *story_tell(struct story *story, int64_t now_ns, bool all);
const char *story_path(const struct story *story);

#endif
