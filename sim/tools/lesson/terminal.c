/* A student at a terminal, or whose answers are in a file: a line each. */
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "common/base/prng.h"
#include "sim/base/wrap.h"
#include "sim/tools/lesson/lesson.h"

static void begun(struct student *s)
{
	if (*s->clause)
		sim_wrap("\n%s (%s)\n\n", s->title, s->clause);
	else
		sim_wrap("\n%s\n\n", s->title);
	sim_wrap_prose(s->text);
}

static void put(const struct sim_question *q)
{
	sim_wrap("\n? %s\n", q->text);
	for (size_t i = 0; i < q->choices_n; i++)
		sim_wrap("    %zu  %s\n", i + 1, q->choices[i]);
	printf(q->order ? "  all numbers in order> " : "  number> ");
	fflush(stdout);
}

static bool read_answer(struct lesson_terminal *t, const struct sim_question *q,
			const struct answer_line *line, size_t order[SIM_CHOICES_MAX])
{
	char why[300];

	printf("%.1000s\n", line->answer);
	if (lesson_read(q, line->answer, order, why, sizeof(why)))
		return true;
	t->invalid++;
	fflush(stdout);
	fprintf(stderr, "rehome: %s:%zu: %s\n", t->in.name, line->number, why);
	return false;
}

/* Choice i of the result is choice from[i] of q. Settings keep their order. */
static struct sim_question shuffled(const struct sim_question *q, size_t from[SIM_CHOICES_MAX])
{
	struct sim_question shown = *q;
	struct timespec now;
	struct prng prng;

	clock_gettime(CLOCK_REALTIME, &now);
	prng_key(&prng, (uint64_t)now.tv_sec << 32 | (uint64_t)now.tv_nsec, "lesson", "choices");
	for (size_t i = 0; i < q->choices_n; i++) {
		const size_t k = q->kind == SIM_PREDICTION ? (size_t)prng_below(&prng, i + 1) : i;

		from[i] = from[k];
		from[k] = i;
	}
	for (size_t i = 0; i < q->choices_n; i++)
		shown.choices[i] = q->choices[from[i]];
	return shown;
}

static bool ask_person(struct lesson_terminal *t, const struct sim_question *q,
		       size_t order[SIM_CHOICES_MAX])
{
	size_t from[SIM_CHOICES_MAX] = { 0 };
	const struct sim_question shown = shuffled(q, from);
	char why[300];
	int got;

	put(&shown);
	while ((got = sim_input_line(&t->in, t->err)) > 0) {
		if (lesson_read(&shown, t->in.line, order, why, sizeof(why))) {
			for (size_t i = 0; i < (q->order ? q->choices_n : 1); i++)
				order[i] = from[order[i]];
			return true;
		}
		printf("  %s> ", why);
		fflush(stdout);
	}
	t->unreadable = got < 0;
	return false;
}

/* Keeps the next line that is not blank. */
static bool keep_line(struct lesson_terminal *t)
{
	int got = 0;

	while (t->lines_n < LESSON_LINES_MAX && (got = sim_input_line(&t->in, t->err)) > 0 &&
	       !*t->in.line)
		continue;
	t->unreadable = got < 0;
	if (got > 0)
		t->lines[t->lines_n++] =
			(struct answer_line){ .text = sim_memory_text(t->memory, t->in.line),
					      .number = t->in.number };
	return got > 0;
}

/* A program at the other end of a pipe may wait for each question. If its first line is a plain
 * answer, the others are therefore read as they are needed. */
static void read_file(struct lesson_terminal *t, const struct sim_question *first)
{
	size_t order[SIM_CHOICES_MAX];
	struct stat is;
	char why[300];

	if (!keep_line(t))
		return;
	t->stepwise = fstat(fileno(t->in.file), &is) == 0 && !S_ISREG(is.st_mode) &&
		      lesson_read(first, t->lines[0].text, order, why, sizeof(why));
	if (t->stepwise)
		return;
	while (keep_line(t))
		continue;
	t->unreadable = t->unreadable || lesson_match_answers(t->lines, t->lines_n, t->questions,
							      t->questions_n, t->in.name, t->err);
}

/* The line that answers the question with that index, or NULL. */
static const struct answer_line *line_for(struct lesson_terminal *t, const struct sim_question *q,
					  size_t index)
{
	if (index == 0)
		read_file(t, q);
	if (t->stepwise && (index == 0 || keep_line(t))) {
		t->lines[index].question = index + 1;
		t->lines[index].answer = t->lines[index].text;
	}
	for (size_t i = 0; i < t->lines_n && !t->unreadable; i++)
		if (t->lines[i].question == index + 1 && *t->lines[i].answer)
			return &t->lines[i];
	return NULL;
}

static bool ask_file(struct lesson_terminal *t, const struct sim_question *q,
		     size_t order[SIM_CHOICES_MAX])
{
	const struct answer_line *line;

	put(q);
	line = line_for(t, q, t->asked);
	return line && read_answer(t, q, line, order);
}

static bool hear(struct student *s, const struct sim_question *q, size_t order[SIM_CHOICES_MAX])
{
	struct lesson_terminal *t = s->arg;
	bool heard;

	if (t->unreadable)
		return false;
	heard = t->typing ? ask_person(t, q, order) : ask_file(t, q, order);
	if (!heard)
		puts(q->kind == SIM_SETTING ? "  (no answer; the first choice applies)"
					    : "  (no answer)");
	t->asked++;
	t->answered += heard;
	return heard;
}

static void revealed(struct student *s, const struct lesson_answer *a)
{
	const struct lesson_terminal *t = s->arg;

	if (t->unreadable)
		return;
	if (a->kind == SIM_GOAL) {
		sim_wrap("\nGoal: %s\n= %s\n  %s%s\n", a->question, a->given,
			 a->hint ? "Hint: " : "", a->hint ? a->hint : a->why);
		return;
	}
	sim_wrap("\n%s\n", a->question);
	sim_wrap("%s %s\n", a->points == 100 ? "= correct:" : "= the correct answer is:", a->right);
	if (a->points < 100)
		sim_wrap("  your answer: %s\n", *a->given ? a->given : "none");
	if (a->points > 0 && a->points < 100)
		sim_wrap("  partly correct: %u of 100 points\n", a->points);
	sim_wrap("  %s\n", a->why);
}

static bool note(struct student *s, const struct sim_question *q, size_t order[SIM_CHOICES_MAX])
{
	struct lesson_terminal *t = s->arg;
	struct sim_question *copy = &t->questions[t->questions_n++];

	*order = 0;
	*copy = (struct sim_question){ .choices_n = q->choices_n, .order = q->order };
	for (size_t i = 0; i < q->choices_n; i++)
		copy->choices[i] = sim_memory_text(t->memory, q->choices[i]);
	return false;
}

void lesson_preview(struct student *s, struct lesson_terminal *t)
{
	static const struct lesson_seat seat = { .hear = note };

	s->seat = &seat;
	s->arg = t;
}

void lesson_report_unused(const struct lesson_terminal *t)
{
	fflush(stdout);
	for (size_t i = 0, answers = 0; i < t->lines_n; i++)
		if (t->lines[i].question)
			answers++;
		else
			fprintf(stderr,
				"warning: %s:%zu: the line is not graded, because it is %s\n",
				t->in.name, t->lines[i].number,
				answers ? "after the last answer" : "taken as a name or title");
}

int lesson_sit(struct student *s, struct lesson_terminal *t, const char *path,
	       struct sim_error *err)
{
	static const struct lesson_seat seat = { begun, hear, revealed };

	*t = (struct lesson_terminal){
		.in.file = path ? fopen(path, "re") : stdin,
		.in.name = path ? path : "standard input",
		.typing = !path && isatty(STDIN_FILENO),
		.err = err,
		.memory = sim_memory_new(),
	};
	s->seat = &seat;
	s->arg = t;
	return t->in.file ? 0 : sim_fail(err, SIM_USAGE, "lesson: %s: %s", path, strerror(errno));
}

void lesson_stand(struct lesson_terminal *t)
{
	if (t->in.file && t->in.file != stdin)
		fclose(t->in.file);
	sim_input_free(&t->in);
	sim_memory_free(&t->memory);
}
