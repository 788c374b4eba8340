/* What the built-in lessons say, ask and grade. They run in this process, with a scripted student. */
#include "tests/lib/suite.h"

#include <glob.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/cti_error.h"
#include "common/log/alarm.h"
#include "common/msg/messages.h"
#include "sim/base/json_text.h"
#include "sim/tools/lesson/lesson.h"

enum {
	LESSONS = 26,
	RELEASED_LESSONS = 16,
	CHALLENGES = 4,
	STEP_WORDS_MAX = 48,
	WHY_WORDS_MAX = 36
};

static const size_t challenges[CHALLENGES] = { 16, 17, 18, 24 };
static struct sim_run run;
static struct student student;

static void take(size_t number, const struct lesson_seat *seat)
{
	static struct sim_lesson_taker taker;
	glob_t files;

	ck_assert_int_eq(glob("sim/lessons/*.lua", 0, NULL, &files), 0);
	ck_assert_uint_eq(files.gl_pathc, LESSONS);
	student.seat = seat;
	lesson_taker(&student, &taker);
	sim_scenario_run(&run, files.gl_pathv[number],
			 &(struct sim_run_options){ .seed = 1, .quiet = true, .lesson = &taker });
	globfree(&files);
	ck_assert_msg(run.verdict == SIM_PASSED, "%s", run.err.text);
	ck_assert_uint_eq(run.refusals_n, 0);
}

static void forget(void)
{
	lesson_forget(&student);
	sim_run_free(&run);
}

/* ---- wording ----------------------------------------------------------------------------------- */

static bool is_jargon(const char *word)
{
	static const char *const names[] = {
#define CAUSE(set, id, name, value) name,
#include "common/base/cause.def"
#undef CAUSE
		"libcti", "SIGSTOP", "SIGKILL", "BYE", "CFNA", "CFOF", "CFUR",
	};
	uint32_t value;

	for (size_t i = 0; i < sizeof(names) / sizeof(names[0]); i++)
		if (!strcmp(names[i], word))
			return true;
	/* The rest are device names, other constants, and matchers such as node=ccm1. */
	return signal_by_name(word) != SIG_NONE || alarm_by_name(word) != ALARM_IDS ||
	       cti_error_by_name(word, &value) == 0 || !strncmp(word, "SEP0", 4) ||
	       strpbrk(word, "_={}");
}

static void check_text(const char *text, size_t words_max)
{
	char *copy = strdup(text), *rest;
	size_t words = 0;

	for (char *word = strtok_r(copy, " \n.,;:?()'\"", &rest); word;
	     word = strtok_r(NULL, " \n.,;:?()'\"", &rest)) {
		const char *at = text + (word - copy);
		/* The real term may follow the plain one in parentheses. */
		const bool term = at > text && at[-1] == '(' && at[strlen(word)] == ')';

		ck_assert_msg(term || !is_jargon(word), "%s: '%s' in: %s", run.title, word, text);
		words += strcmp(word, "s") != 0;
	}
	free(copy);
	ck_assert_msg(words > 0 && words <= words_max, "%s: %zu words in: %s", run.title, words,
		      text);
}

START_TEST(jargon_is_recognized)
{
	static const char *const words[] = {
		"DeviceOutOfService",  "SDLLinkOOS",	  "USERBUSY", "TIMEOUT",
		"CALLMANAGER_FAILURE", "SEP000000000001", "CTIP_6001"
	};

	for (size_t i = 0; i < sizeof(words) / sizeof(words[0]); i++)
		ck_assert_msg(is_jargon(words[i]), "%s", words[i]);
	ck_assert(!is_jargon("CallManager"));
}
END_TEST

static size_t asked_in[LESSON_QUESTIONS_MAX];

static bool read_question(struct student *s, const struct sim_question *q,
			  size_t order[SIM_CHOICES_MAX])
{
	asked_in[s->n] = run.steps_n;
	ck_assert_uint_gt(run.steps_n, 1); /* the first step introduces the cast */
	for (size_t i = 0; i < q->choices_n; i++) {
		check_text(q->choices[i], 14);
		order[i] = i;
	}
	return true;
}

static void read_explanation(struct student *s, const struct lesson_answer *a)
{
	check_text(a->why, WHY_WORDS_MAX);
	/* In the step of the question, or in the next one. */
	if (a->kind == SIM_PREDICTION)
		ck_assert_uint_le(run.steps_n, asked_in[a - s->answers] + 1);
}

static size_t count_sentences(const char *text)
{
	size_t n = 0;

	for (; (text = strchr(text, '.')); text++)
		n += !text[1] || text[1] == ' ';
	return n;
}

START_TEST(a_lesson_is_a_short_story_in_plain_words)
{
	bool challenge = false;

	take((size_t)_i,
	     &(struct lesson_seat){ .hear = read_question, .revealed = read_explanation });
	check_text(student.title, 8);
	check_text(student.text, STEP_WORDS_MAX);
	check_text(student.recap, STEP_WORDS_MAX);
	ck_assert(count_sentences(student.recap) == 2 || count_sentences(student.recap) == 3);
	for (size_t i = 0; i < student.n; i++) {
		check_text(student.answers[i].question, 20);
		ck_assert(student.answers[i].right || student.answers[i].kind == SIM_SETTING);
	}
	for (size_t i = 0; i < run.steps_n; i++) {
		check_text(run.steps[i].title, 8);
		check_text(run.steps[i].text, STEP_WORDS_MAX);
	}
	ck_assert(run.steps_n >= 3 && run.steps_n <= 7);
	ck_assert_uint_eq(run.steps_total, run.steps_n);
	ck_assert_uint_eq(run.questions_total * 100, lesson_maximum(&student));
	for (size_t i = 0; i < CHALLENGES; i++)
		challenge = challenge || challenges[i] == (size_t)_i;
	ck_assert_int_eq(run.challenge, challenge);
	forget();
}
END_TEST

/* ---- released answers -------------------------------------------------------------------------- */

static json_t *released;

/* The row of questions.json for question n of the running lesson, or NULL. */
static const json_t *released_row(size_t n)
{
	const json_t *row;
	size_t i;

	json_array_foreach(released, i, row)
	{
		const json_t *id = json_array_get(row, 0);

		if (!strcmp(json_string_value(json_array_get(id, 0)), strrchr(run.path, '/') + 1) &&
		    json_integer_value(json_array_get(id, 1)) == (json_int_t)n)
			return row;
	}
	return NULL;
}

/* Gives the released solution in the released words. */
static bool answer_as_released(struct student *s, const struct sim_question *q,
			       size_t order[SIM_CHOICES_MAX])
{
	const json_t *row = released_row(s->n),
		     *choices = json_array_get(json_array_get(row, 0), 4);
	struct sim_question single = *q;
	char line[400] = "", why[300];

	ck_assert_uint_eq(json_array_size(choices), q->choices_n);
	single.order = false;
	for (size_t i = 0; i < q->choices_n; i++) {
		ck_assert_msg(lesson_read(&single, json_string_value(json_array_get(choices, i)),
					  order, why, sizeof(why)),
			      "%s", why);
		ck_assert_uint_eq(order[0], i);
	}
	for (const char *c = json_string_value(json_array_get(row, 2)); *c; c++)
		snprintf(line + strlen(line), sizeof(line) - strlen(line), "%s%s",
			 *line ? ", " : "",
			 json_string_value(json_array_get(choices, (size_t)(*c - 'a'))));
	return lesson_read(q, line, order, why, sizeof(why));
}

START_TEST(released_choices_keep_their_positions_and_points)
{
	struct sim_error err;

	released = sim_json_file("tests/compat/1d5cae2a/questions.json", &err);
	take((size_t)_i, &(struct lesson_seat){ .hear = answer_as_released });
	ck_assert_ptr_null(released_row(student.n));
	ck_assert_uint_eq(lesson_points(&student), 100 * student.n);
	json_decref(released);
	forget();
}
END_TEST

/* ---- challenges -------------------------------------------------------------------------------- */

/* A row for each choice of the first setting and a word for each combination of the others: + for a
 * goal that is met. */
static const char *const outcomes[][7] = {
	{ "-- +- -+ -+", "+- +- ++ ++", "-+ ++ -+ -+", "-+ ++ -+ -+" },
	{ "--- --- --+ --- --+", "+-- +-- +-+ +-- +-+", "++- ++- +++ ++- +++",
	  "--- --- --+ --- --+", "++- ++- +++ ++- +++", "+-- +-- +-+ +-- +-+" },
	{ "-- -- -+", "-- -- -+", "+- +- ++", "+- +- ++" },
	{ "--- --- --- --- +-- +-- +-- +-- --- --- --- --- --- --- --- ---",
	  "--- --- --- --- +-- +-- +-- +-- --- --- --- --- --- --- --- ---",
	  "--- --- --- --- ++- ++- ++- +++ --- --- --- --- --- --- --- ---" },
};
static size_t settings[3], choices_n[3], settings_n;

static bool set(struct student *s, const struct sim_question *q, size_t order[SIM_CHOICES_MAX])
{
	ck_assert(q->kind == SIM_SETTING && s->n < 3);
	settings_n = s->n + 1;
	choices_n[s->n] = q->choices_n;
	order[0] = settings[s->n];
	return true;
}

/* Advances all settings but the first. Returns false when they wrap around. */
static bool next_combination(void)
{
	for (size_t i = settings_n - 1; i > 0; i--) {
		if (++settings[i] < choices_n[i])
			return true;
		settings[i] = 0;
	}
	return false;
}

START_TEST(every_combination_of_settings_is_graded_by_what_happens)
{
	memset(settings, 0, sizeof(settings));
	do {
		char row[80], *end = row;

		do {
			take(challenges[_i], &(struct lesson_seat){ .hear = set });
			for (size_t i = settings_n; i < student.n; i++)
				*end++ = student.answers[i].points == 100 ? '+' : '-';
			*end++ = ' ';
			forget();
		} while (next_combination());
		end[-1] = '\0';
		ck_assert_pstr_eq(row, outcomes[_i][settings[0]]);
	} while (++settings[0] < choices_n[0]);
	ck_assert_ptr_null(outcomes[_i][settings[0]]);
}
END_TEST

START_TEST(a_challenge_without_a_repair_earns_no_points)
{
	memset(settings, 0, sizeof(settings));
	take(challenges[_i], &(struct lesson_seat){ .hear = set });
	ck_assert_uint_gt(lesson_maximum(&student), 0);
	ck_assert_uint_eq(lesson_points(&student), 0);
	forget();
}
END_TEST

int main(int argc, char **argv)
{
	struct suite_case cases[] = {
		SUITE_CASE(a_lesson_is_a_short_story_in_plain_words),
		SUITE_CASE(released_choices_keep_their_positions_and_points),
		SUITE_CASE(every_combination_of_settings_is_graded_by_what_happens),
		SUITE_CASE(a_challenge_without_a_repair_earns_no_points),
		SUITE_CASE(jargon_is_recognized),
	};

	cases[0].loop_to = LESSONS;
	cases[1].loop_to = RELEASED_LESSONS;
	cases[2].loop_to = cases[3].loop_to = CHALLENGES;
	return suite_main(argc, argv, "e2e/test_lesson_story", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
