/* Which line of an answer file answers which question. */
#include <stdlib.h>
#include <string.h>

#include "common/base/prng.h"
#include "sim/tools/lesson/lesson.h"
#include "tests/lib/suite.h"

static const struct sim_question questions[] = {
	{ .choices = { "ccm1", "ccm2", "ccm3" }, .choices_n = 3 },
	{ .choices = { "ccm1", "ccm2", "1. neither" }, .choices_n = 3 },
	{ .choices = { "up", "down", "closed" }, .choices_n = 3, .order = true },
};

/* For each question the numbers of the chosen choices, "-" for none or "?" for an invalid line. */
static const char *outcome(const char *file)
{
	static struct sim_error err;
	static char text[500], result[40];
	struct answer_line lines[10];
	size_t n = 0, used = 0;
	char *rest;

	snprintf(text, sizeof(text), "%s", file);
	for (char *s = strtok_r(text, "\n", &rest); s; s = strtok_r(NULL, "\n", &rest), n++)
		lines[n] = (struct answer_line){ .text = s, .number = n + 1 };
	if (lesson_match_answers(lines, n, questions, 3, "f", &err) < 0)
		return err.text;
	for (size_t q = 0; q < 3; q++) {
		const struct answer_line *line = lines;
		size_t order[SIM_CHOICES_MAX];
		char why[300];

		while (line < lines + n && line->question != q + 1)
			line++;
		if (line == lines + n || !*line->answer)
			result[used++] = '-';
		else if (!lesson_read(&questions[q], line->answer, order, why, sizeof(why)))
			result[used++] = '?';
		else
			for (size_t i = 0; i < (questions[q].order ? 3 : 1); i++)
				result[used++] = (char)('1' + order[i]);
		result[used++] = '/';
	}
	result[used] = '\0';
	return result;
}

START_TEST(files_are_read_as_meant_or_refused)
{
	static const char *const files[][2] = {
		{ "2\n1\n3 1 2", "2/1/312/" },
		{ "2\n1. neither\n1 2 3", "2/3/123/" },
		{ "1. b\n2) C\nQ3: c, a, b", "2/3/312/" },
		{ "Anna\nLesson 1\nccm2\n1\n3 1 2", "2/1/312/" },
		{ "Anna\nccm9\n1\n3 1 2", "?/1/312/" },
		{ "Anna\n2\n1", "2/1/-/" },
		{ "moon\n1\n3 1 2", "?/1/312/" },
		{ "ccm9\n1", "?/1/-/" },
		{ "12 March\n3. 3 1 2\n1. 2", "2/-/312/" },
		{ "1\tccm2\n2\t1\n3\t3 1 2", "2/1/312/" },
		{ "1.\n2.\n3.", "-/-/-/" },
		{ "2\n1\n3 1 2\nthanks", "2/1/312/" },
		{ "Anna\n2", "f:1: 'Anna' may be a name or a wrong answer" },
		{ "2\n2. a\n3. 3 1 2", "f:1: '2' is not numbered, but a later line is" },
		{ "1. b\n1\n3 1 2", "f:2: '1' is not numbered, but an earlier line is" },
		{ "1. b\n1. a", "f:2: '1. a' has the same number as an earlier line" },
		{ "0. b\n1. a", "f:1: '0. b' has a number that no question" },
		{ "1. b\n4. a", "f:2: '4. a' has a number that no question" },
		{ "2. ccm2\n1. ccm1", "f:1: '2. ccm2' may start with the number of a question or" },
	};

	for (size_t i = 0; i < sizeof(files) / sizeof(files[0]); i++)
		ck_assert_msg(!strncmp(outcome(files[i][0]), files[i][1], strlen(files[i][1])),
			      "%s: %s", files[i][0], outcome(files[i][0]));
}
END_TEST

START_TEST(any_style_and_order_of_numbers_gives_the_same_answers)
{
	static const char *const labels[][2] = { { "", ". " },	     { "", ")\t" },
						 { "Q", ": " },	     { "q", " " },
						 { "(", ") " },	     { "", " - " },
						 { "#", ".\u00a0" }, { "Question ", ":" } };
	static const char *const answers[][2] = { { "2", "b" },
						  { "1", "A)" },
						  { "3 1 2", "c,a,b" } };
	struct prng prng;

	prng_key(&prng, 1, "", "answers");
	for (int round = 0; round < 500; round++) {
		const size_t start = prng_below(&prng, 3), step = 1 + prng_below(&prng, 2);
		char file[200];
		size_t n =
			(size_t)snprintf(file, sizeof(file), "%s", round % 2 ? "Name: Ann\n" : "");

		for (size_t i = 0; i < 3; i++) {
			const char *const *label = labels[prng_below(&prng, 8)];
			const size_t q = (start + i * step) % 3;

			n += (size_t)snprintf(file + n, sizeof(file) - n, "%s%zu%s%s\n", label[0],
					      q + 1, label[1], answers[q][prng_below(&prng, 2)]);
		}
		ck_assert_msg(!strcmp(outcome(file), "2/1/312/"), "%s: %s", file, outcome(file));
	}
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE(files_are_read_as_meant_or_refused),
		SUITE_CASE(any_style_and_order_of_numbers_gives_the_same_answers),
	};

	return suite_main(argc, argv, "unit/test_lesson_answers", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
