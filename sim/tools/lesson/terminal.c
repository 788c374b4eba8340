/* A student at a terminal, or whose answers are in a file: a line each. */
#include <errno.h>
#include <string.h>
#include <unistd.h>

#include "sim/base/wrap.h"
#include "sim/tools/lesson/lesson.h"

static void begun(struct student *s)
{
	sim_wrap("\n%s (%s)\n\n", s->title, s->clause);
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

static bool read_line(struct lesson_terminal *t, const struct sim_question *q,
		      size_t order[SIM_CHOICES_MAX])
{
	char why[300];
	int got;

	while ((got = sim_input_line(&t->in, t->err)) > 0) {
		if (!t->typing && !*t->in.line)
			continue;
		if (!t->typing)
			printf("%.1000s\n", t->in.line);
		if (lesson_read(q, t->in.line, order, why, sizeof(why)))
			return true;
		if (!t->typing) {
			t->invalid++;
			fflush(stdout);
			fprintf(stderr, "rehome: %s:%zu: %s\n", t->in.name, t->in.number, why);
			return false;
		}
		printf("  %s> ", why);
		fflush(stdout);
	}
	t->unreadable = got < 0;
	return false;
}

static bool hear(struct student *s, const struct sim_question *q, size_t order[SIM_CHOICES_MAX])
{
	struct lesson_terminal *t = s->arg;
	bool heard;

	if (t->unreadable)
		return false;
	put(q);
	heard = read_line(t, q, order);
	if (!heard)
		puts("  (no answer)");
	return heard;
}

static void revealed(struct student *s, const struct lesson_answer *a)
{
	const struct lesson_terminal *t = s->arg;

	if (t->unreadable)
		return;
	sim_wrap("\n%s\n", a->question);
	sim_wrap("%s %s\n", a->points == 100 ? "= correct:" : "= the correct answer is:", a->right);
	if (a->points < 100)
		sim_wrap("  your answer: %s\n", *a->given ? a->given : "none");
	sim_wrap("  %s\n", a->why);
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
}
