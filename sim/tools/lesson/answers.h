/* answers.h - finds out which line of an answer file answers which question.
 *
 * The lines are either in the order of the questions, or each starts with the number of its question,
 * as in "2. ccm1" or "Q2: ccm1". A name or a title can come first. See docs/reference/lessons.md. */
#ifndef SIM_TOOLS_LESSON_ANSWERS_H
#define SIM_TOOLS_LESSON_ANSWERS_H

#include "sim/script/script.h"

struct answer_line {
	const char *text; /* trimmed, and not empty */
	size_t number;	  /* in the file, from 1 */
	/* Set by lesson_match_answers. */
	size_t question;    /* from 1; 0 if the line is not an answer */
	const char *answer; /* the text without the question's number; it may be empty */
};

/* Returns 0, or -1 (SIM_USAGE) if the file is ambiguous. A line can be matched with a question although
 * it is none of the choices. `name` is for the message. */
int lesson_match_answers(struct answer_line *lines, size_t n, const struct sim_question *questions,
			 size_t questions_n, const char *name, struct sim_error *err);

#endif
