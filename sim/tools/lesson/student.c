/* Whoever takes a lesson: what he answers is read and graded. */
#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "sim/base/blank.h"
#include "sim/base/json_text.h"
#include "sim/tools/lesson/lesson.h"

#define LINE_MAX_BYTES 1000

/* ---- answers --------------------------------------------------------------------------------- */

static const struct {
	const char *old, *text;
} aliases[] = {
#include "sim/tools/lesson/alias.def"
};

/* Follows the table downward, because a text may have been reworded more than once. */
static bool became(const char *old, const char *text, size_t from)
{
	for (size_t k = from; k < sizeof(aliases) / sizeof(aliases[0]); k++)
		if (!strcasecmp(aliases[k].old, old) &&
		    (!strcmp(aliases[k].text, text) || became(aliases[k].text, text, k + 1)))
			return true;
	return false;
}

bool lesson_same_text(const char *old, const char *text)
{
	return !strcmp(old, text) || became(old, text, 0);
}

/* "b" or "b)" is the second choice, unless some choice is itself a letter. */
static size_t lettered(const struct sim_question *q, const char *word)
{
	const size_t i = (size_t)(tolower((unsigned char)*word) - 'a');

	for (size_t k = 0; k < q->choices_n; k++)
		if (strlen(q->choices[k]) == 1 && isalpha((unsigned char)*q->choices[k]))
			return q->choices_n;
	return i < q->choices_n && (!word[1] || !strcmp(word + 1, ")")) ? i : q->choices_n;
}

/* A number or letter of the list, or the text itself; choices_n: neither. */
static size_t choice(const struct sim_question *q, const char *word)
{
	char *end;
	unsigned long n = strtoul(word, &end, 10);

	if (isdigit((unsigned char)*word) && !*end && n >= 1 && n <= q->choices_n)
		return n - 1;
	for (size_t i = 0; i < q->choices_n; i++)
		if (!strcasecmp(q->choices[i], word))
			return i;
	for (size_t i = 0; i < q->choices_n; i++)
		if (lesson_same_text(word, q->choices[i]))
			return i;
	return lettered(q, word);
}

static bool read_order(const struct sim_question *q, char *line, size_t order[SIM_CHOICES_MAX],
		       char *why, size_t why_size)
{
	bool used[SIM_CHOICES_MAX] = { false };
	size_t n = 0;
	char *rest;

	for (char *word = strtok_r(line, " ,;\t", &rest); word;
	     word = strtok_r(NULL, " ,;\t", &rest)) {
		size_t i = choice(q, word);

		if (i == q->choices_n || used[i] || n == q->choices_n) {
			snprintf(why, why_size,
				 "'%s' is %s; enter each number once, as in \"2 1 3\"", word,
				 i == q->choices_n ? "not a choice" : "repeated");
			return false;
		}
		used[i] = true;
		order[n++] = i;
	}
	if (n < q->choices_n)
		snprintf(why, why_size, "expected %zu numbers, got %zu", q->choices_n, n);
	return n == q->choices_n;
}

bool lesson_read(const struct sim_question *q, const char *line, size_t order[SIM_CHOICES_MAX],
		 char *why, size_t why_size)
{
	char words[LINE_MAX_BYTES];

	snprintf(words, sizeof(words), "%s", line + sim_blank_span(line));
	sim_blank_trim(words);
	if (choice(q, words) == q->choices_n)
		sim_blank_normalize(words, strlen(words), SIM_SYNTAX_PLAIN);
	if (q->order)
		return read_order(q, words, order, why, why_size);
	order[0] = choice(q, words);
	if (order[0] == q->choices_n)
		snprintf(why, why_size, "'%.100s' is not a choice; enter a number from 1 to %zu",
			 words, q->choices_n);
	return order[0] < q->choices_n;
}

unsigned lesson_grade(const char *const *given, const char *const *right, size_t n)
{
	unsigned kept = 0;

	if (n == 1)
		return strcmp(given[0], right[0]) ? 0 : 100;
	for (size_t i = 0; i + 1 < n; i++)
		for (size_t k = 0; k + 1 < n; k++)
			kept += !strcmp(given[i], right[k]) && !strcmp(given[i + 1], right[k + 1]);
	return kept * 100 / (unsigned)(n - 1);
}

/* "a, b, c" */
static char *join(const char *const *texts, size_t n)
{
	char *all = NULL;
	size_t size = 0;
	FILE *f = checked_memstream(&all, &size);

	for (size_t i = 0; i < n; i++)
		fprintf(f, "%s%s", i ? ", " : "", texts[i]);
	fclose(f);
	return all;
}

/* ---- what the scenario calls ----------------------------------------------------------------- */

static void begin(void *arg, const struct sim_lesson *lesson, bool check)
{
	struct student *s = arg;

	free(s->title);
	free(s->clause);
	free(s->text);
	free(s->recap);
	s->recap = checked_strdup(lesson->recap);
	s->title = checked_strdup(lesson->title);
	s->clause = checked_strdup(lesson->clause);
	s->text = checked_strdup(lesson->text);
	if (!check && s->seat && s->seat->begun)
		s->seat->begun(s);
}

static size_t question(void *arg, const struct sim_question *q, size_t *chosen)
{
	struct student *s = arg;
	struct lesson_answer *a = &s->answers[s->n];
	const char *given[SIM_CHOICES_MAX];
	size_t order[SIM_CHOICES_MAX];
	size_t n = q->order ? q->choices_n : 1;

	/* A missing answer must not earn the reference solution. */
	if (q->kind == SIM_SETTING)
		*chosen = 0;
	if (s->n == LESSON_QUESTIONS_MAX)
		return s->n;
	a->kind = q->kind;
	a->step = q->step;
	a->question = checked_strdup(q->text);
	a->choices_n = n;
	a->order = q->order;
	if (q->kind == SIM_GOAL) {
		a->given = checked_strdup(q->choices[*chosen]);
		a->hint = *chosen && q->hint && !s->solutions ? checked_strdup(q->hint) : NULL;
	} else if (s->seat->hear(s, q, order)) {
		*chosen = order[0];
		for (size_t i = 0; i < n; i++)
			given[i] = q->choices[order[i]];
		a->given = join(given, n);
	} else {
		a->given = checked_strdup("");
	}
	a->chosen = *chosen;
	return s->n++;
}

/* Splits "a, b, c" into the n choices that it was joined from, which may contain commas. */
static bool split(const char *all, const char *const *choices, size_t n, const char **texts)
{
	for (size_t i = 0; i < n; i++) {
		size_t longest = 0;

		for (size_t k = 0; k < n; k++) {
			const size_t size = strlen(choices[k]);

			if (size > longest && !strncmp(all, choices[k], size)) {
				longest = size;
				texts[i] = choices[k];
			}
		}
		if (!longest)
			return false;
		all += longest + strnlen(all + longest, 2);
	}
	return true;
}

static void reveal(void *arg, size_t number, const char *const *answer, size_t n, const char *why)
{
	struct student *s = arg;
	struct lesson_answer *a = &s->answers[number];
	const char *given[SIM_CHOICES_MAX];

	if (number >= s->n)
		return;
	free(a->right);
	a->right = join(answer, n);
	if (!a->order)
		a->points = strcmp(a->given, a->right) ? 0 : 100;
	else
		a->points = split(a->given, answer, n, given) ? lesson_grade(given, answer, n) : 0;
	free(a->why);
	a->why = checked_strdup(why);
	if (s->seat->revealed)
		s->seat->revealed(s, a);
}

static json_t *results(void *arg)
{
	const struct student *s = arg;
	json_t *answers = json_array();

	for (size_t i = 0; i < s->n; i++)
		json_array_append_new(answers, lesson_answer_json(&s->answers[i]));
	return json_pack("{s:o, s:o, s:i, s:i, s:o}", "title", sim_json_text(s->title), "text",
			 sim_json_text(s->text), "points", (int)lesson_points(s), "of",
			 (int)lesson_maximum(s), "answers", answers);
}

void lesson_taker(struct student *s, struct sim_lesson_taker *taker)
{
	*taker = (struct sim_lesson_taker){
		.begin = begin, .ask = question, .reveal = reveal, .results = results, .arg = s
	};
}

unsigned lesson_points(const struct student *s)
{
	unsigned sum = 0;

	for (size_t i = 0; i < s->n; i++)
		sum += s->answers[i].points;
	return sum;
}

unsigned lesson_maximum(const struct student *s)
{
	unsigned sum = 0;

	for (size_t i = 0; i < s->n; i++)
		sum += s->answers[i].kind == SIM_SETTING ? 0 : 100;
	return sum;
}

const char *lesson_kind(enum sim_question_kind kind)
{
	return kind == SIM_SETTING ? "setting" : kind == SIM_GOAL ? "goal" : "question";
}

json_t *lesson_points_json(const struct lesson_answer *a)
{
	return a->kind == SIM_SETTING ? json_null() : json_integer(a->points);
}

json_t *lesson_answer_json(const struct lesson_answer *a)
{
	return json_pack("{s:s, s:o, s:o, s:o, s:o, s:o, s:o, s:i}", "kind", lesson_kind(a->kind),
			 "question", sim_json_text(a->question), "given", sim_json_text(a->given),
			 "right", sim_json_text(a->right), "why", sim_json_text(a->why), "points",
			 lesson_points_json(a), "hint", sim_json_text(a->hint), "step",
			 (int)a->step);
}

void lesson_forget(struct student *s)
{
	for (size_t i = 0; i < s->n; i++) {
		free(s->answers[i].question);
		free(s->answers[i].given);
		free(s->answers[i].right);
		free(s->answers[i].why);
		free(s->answers[i].hint);
		s->answers[i] = (struct lesson_answer){ 0 };
	}
	free(s->title);
	free(s->clause);
	free(s->text);
	free(s->recap);
	s->title = s->clause = s->text = s->recap = NULL;
	s->n = 0;
}
