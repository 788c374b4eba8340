/* An answer file is refused with a message, or gives each question at most one line. */
#include <stdlib.h>
#include <string.h>

#include "sim/tools/lesson/lesson.h"
#include "tests/fuzz/input.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	static const struct sim_question questions[] = {
		{ .choices = { "ccm1", "ccm2", "ccm3" }, .choices_n = 3 },
		{ .choices = { "a", "1. b" }, .choices_n = 2 },
		{ .choices = { "up", "down", "closed" }, .choices_n = 3, .order = true },
	};
	char *text = strndup((const char *)data, size), *rest;
	struct answer_line lines[20];
	struct sim_error err = { 0 };
	unsigned answered = 0;
	size_t n = 0;

	if (!text)
		abort();
	for (char *s = strtok_r(text, "\n", &rest); s && n < 20; s = strtok_r(NULL, "\n", &rest))
		lines[n++] = (struct answer_line){ .text = s };
	if (lesson_match_answers(lines, n, questions, 3, "f", &err) < 0) {
		if (!*err.text)
			abort();
		n = 0;
	}
	for (size_t i = 0; i < n; i++) {
		if (!lines[i].question)
			continue;
		if (lines[i].question > 3 || (answered & 1u << lines[i].question) ||
		    !strstr(lines[i].text, lines[i].answer))
			abort();
		answered |= 1u << lines[i].question;
	}
	free(text);
	return 0;
}
