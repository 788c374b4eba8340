#include "sim/tools/lesson/answers.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "sim/base/blank.h"
#include "sim/base/nearest.h"
#include "sim/tools/lesson/lesson.h"

struct sheet {
	struct answer_line *lines;
	size_t n;
	const struct sim_question *questions;
	size_t questions_n;
	const char *name;
	struct sim_error *err;
};

/* A bare number could also be the first of an order, as in "2 1 3". */
enum label { NO_LABEL, BARE_LABEL, MARKED_LABEL };

static int refuse(const struct sheet *s, size_t i, const char *why)
{
	return sim_fail(s->err, SIM_USAGE,
			"%s:%zu: '%.60s' %s; start each answer with the number of its question, "
			"as in \"Q1: 2\". Nothing was graded",
			s->name, s->lines[i].number, s->lines[i].text, why);
}

static bool fits(const struct sim_question *q, const char *text)
{
	size_t order[SIM_CHOICES_MAX];
	char why[300];

	return lesson_read(q, text, order, why, sizeof(why));
}

/* How many lines are valid answers if those from `first` on are in the order of the questions. */
static size_t fitting(const struct sheet *s, size_t first)
{
	size_t count = 0;

	for (size_t q = 0; q < s->questions_n && first + q < s->n; q++)
		count += fits(&s->questions[q], s->lines[first + q].text);
	return count;
}

static bool skip(const char **text, const char *const *words)
{
	for (; *words; words++)
		if (strncasecmp(*text, *words, strlen(*words)) == 0) {
			*text += strlen(*words);
			*text += sim_blank_span(*text);
			return true;
		}
	return false;
}

static enum label read_label(const char *text, size_t *question, const char **answer)
{
	static const char *const before[] = { "question", "answer", "q", "a", "#", "(", NULL };
	static const char *const after[] = {
		".)", ".", ")", ":", "=", "-", "\u2013", "\u2014", NULL
	};
	static const char *const separators[] = { ",", ";", NULL };
	bool marked = skip(&text, before);
	const size_t digits = strspn(text, "0123456789");
	const char *end = text + digits;

	if (digits < 1 || digits > 2 || (*end == '.' && isdigit((unsigned char)end[1])))
		return NO_LABEL;
	*question = strtoul(text, NULL, 10);
	*answer = end + sim_blank_span(end);
	if (skip(answer, after))
		return MARKED_LABEL;
	skip(answer, separators);
	if (*answer == end && (*end || !marked))
		return NO_LABEL;
	return marked ? MARKED_LABEL : BARE_LABEL;
}

/* A title such as "12 March" is not a label, and neither is the start of an order. */
static enum label label_of(const struct sheet *s, size_t i, size_t *question, const char **answer)
{
	const enum label label = read_label(s->lines[i].text, question, answer);

	if (label == BARE_LABEL && (*question < 1 || *question > s->questions_n ||
				    !fits(&s->questions[*question - 1], *answer)))
		return NO_LABEL;
	return label;
}

/* The first line of a numbered file, or s->n. A lone label may be a slip in a file without numbers. */
static size_t first_numbered(const struct sheet *s)
{
	size_t first = s->n, bare = 0, question;
	const char *answer;
	bool marked = false;

	for (size_t i = s->n; i-- > 0;) {
		const enum label label = label_of(s, i, &question, &answer);

		first = label ? i : first;
		marked = marked || label == MARKED_LABEL;
		bare += label == BARE_LABEL;
	}
	return marked || bare > 1 ? first : s->n;
}

/* Whether each line could also be a choice that was copied with its number, as in "2. ccm2". */
static bool copies_choices(const struct sheet *s, size_t first)
{
	bool reordered = false;

	for (size_t i = first; i < s->n; i++) {
		const struct answer_line *line = &s->lines[i];
		const struct sim_question *q = &s->questions[i - first];

		if (!isdigit((unsigned char)*line->text) || line->question > q->choices_n ||
		    strcasecmp(q->choices[line->question - 1], line->answer) != 0)
			return false;
		reordered = reordered || line->question != i - first + 1;
	}
	return reordered;
}

static int match_numbered(const struct sheet *s, size_t first)
{
	for (size_t i = 0; i < first; i++)
		if (fits(&s->questions[0], s->lines[i].text))
			return refuse(s, i, "is not numbered, but a later line is");
	for (size_t i = first; i < s->n; i++) {
		struct answer_line *line = &s->lines[i];

		if (!read_label(line->text, &line->question, &line->answer))
			return refuse(s, i, "is not numbered, but an earlier line is");
		if (line->question < 1 || line->question > s->questions_n)
			return refuse(s, i, "has a number that no question of this lesson has");
		for (size_t k = first; k < i; k++)
			if (s->lines[k].question == line->question)
				return refuse(s, i, "has the same number as an earlier line");
	}
	return copies_choices(s, first)
		       ? refuse(s, first, "may start with the number of a question or of a choice")
		       : 0;
}

/* Whether a line that matches no choice is still recognizable as an attempt to answer. */
static bool is_slip(const struct sim_question *q, const char *text)
{
	struct sim_nearest near;

	sim_nearest_begin(&near, text);
	for (size_t i = 0; i < q->choices_n; i++)
		sim_nearest_try(&near, q->choices[i]);
	return strlen(text) < 3 || *near.best;
}

/* The answers start where the most lines fit their questions. */
static int match_in_order(const struct sheet *s)
{
	const struct sim_question *q = &s->questions[0];
	size_t first = 0, best = fitting(s, 0);
	bool tie = false;

	for (size_t i = 1; i < s->n && !fits(q, s->lines[i - 1].text); i++) {
		const size_t count = fitting(s, i);
		/* No question is left without an answer, and no line without a question. */
		const bool complete = s->n - i == s->questions_n;

		if (count > best || (count == best && count && complete)) {
			first = i;
			best = count;
			tie = false;
		} else if (count == best && count) {
			tie = !is_slip(q, s->lines[first].text);
		}
	}
	if (tie)
		return refuse(s, first, "may be a name or a wrong answer");
	for (size_t i = first; i < s->n && i - first < s->questions_n; i++) {
		s->lines[i].question = i - first + 1;
		s->lines[i].answer = s->lines[i].text;
	}
	return 0;
}

int lesson_match_answers(struct answer_line *lines, size_t n, const struct sim_question *questions,
			 size_t questions_n, const char *name, struct sim_error *err)
{
	const struct sheet s = { lines, n, questions, questions_n, name, err };
	size_t first;

	for (size_t i = 0; i < n; i++)
		lines[i].question = 0;
	if (!questions_n)
		return 0;
	/* A choice can itself look like a numbered answer. */
	first = fitting(&s, 0) == (n < questions_n ? n : questions_n) ? n : first_numbered(&s);
	return first < n ? match_numbered(&s, first) : match_in_order(&s);
}
