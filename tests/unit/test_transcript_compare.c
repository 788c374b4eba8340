/* What a transcript compares, and what it must not depend on. */
#include "sim/script/transcript_compare.h"

#include <stdio.h>
#include <string.h>

#include "common/base/prng.h"
#include "tests/lib/suite.h"

#define SEEDS	   200
#define EVENTS	   12
#define EVENT_SIZE 60

static struct transcript_comparison compare(const char *expected, const char *actual)
{
	return transcript_compare(&(struct transcript_output){ .line = 1,
							       .expected = (char *)expected,
							       .actual = (char *)actual },
				  1);
}

struct pair {
	const char *a, *b;
};

static const struct pair equal[] = {
	{ "  moved in 4 ms\n", "  moved in 998 ms\n" },
	{ "  moved in 900 ms\n", "  moved in 1.2 s\n" },
	{ "  for 179.9 s\n", "  for 3 min 0 s\n" },
	{ "  for 3 min 59 s\n", "  for 4 min 0 s\n" },
	{ "  for 2 h 1 min\n", "  for 2 h 2 min\n" },
	{ "  since 10:00:59 (9.9\u00a0s ago)\n", "  since 10:01:00 (10.1 s ago)\n" },
	{ "  killed 9.9 s ago. To\n  undo\n", "  killed 10.0\n  s ago.\n  To undo\n" },
	{ "  a  ready  -  9.9 s  99\n", "  a  ready  -  10.0 s  100\n" },
	{ "  x_queue_signals_processed_total{node=\"a\"} 23\n",
	  "  x_queue_signals_processed_total{node=\"a\"} 13\n" },
	{ "   -> CallManagerHeartBeat  = 4\n", "   -> CallManagerHeartBeat  = 5\n" },
	{ "  10:00:01  1  2  2  3  16  a  1|5\n", "  10:00:02  1  2  2  4  16  a  1|5\n" },
	{ "  {\"since\": 0.6, \"time\": 7}\n", "  {\"time\": 8,\n  \"since\": 999}\n" },
	{ "  {\"process\": \"2,100,10,8\"}\n", "  {\"process\": \"2,100,10,16\"}\n" },
	{ "  {\"says\": [\"in 1 ms\"]}\n", "  {\"says\": [\"in 20 ms\"]}\n" },
};

static const struct pair different[] = {
	{ "  moved in 4 ms\n", "  moved in 1.1 s\n" },
	{ "  for 1.0 s\n", "  for 2.0 s\n" },
	{ "  for 3 min 4 s\n", "  for 3 min 6 s\n" },
	{ "  for 3 min\n", "  for 3 s\n" },
	{ "  since 10:00:00\n", "  since 10:00:02\n" },
	{ "  8 phones moved in 4 ms\n", "  7 phones moved in 4 ms\n" },
	{ "  ccm1 s\n", "  ccm2 s\n" },
	{ "  127.0.0.1 s\n", "  127.0.0.2 s\n" },
	{ "  set to: 300s\n", "  set to: 301s\n" },
	{ "  1 site\n", "  2 site\n" },
	{ "  a  b\n", "  a     b\n" }, /* an empty column of a query */
	{ "  a\n  b\n", "  b\n  a\n" },
	{ "  a in 1 s\n", "  a in 1 s\n  b\n" },
	{ "   -> CallManagerHeartBeat  = 4\n", "   -> CallManagerHeartBeat  = 6\n" },
	{ "   -> CallsActive  = 4\n", "   -> CallsActive  = 5\n" },
	{ "  10:00:01  1  2  2  3  16  a  1|5\n", "  10:00:01  1  2  2  3  17  a  1|5\n" },
	{ "  {\"since\": 0.6}\n", "  {\"since\": 1001}\n" },
	{ "  {\"calls\": 1}\n", "  {\"calls\": 2}\n" },
	{ "  {\"process\": \"2,100,10,8\"}\n", "  {\"process\": \"3,100,10,8\"}\n" },
	{ "  1.0 s  a  Up\n", "  1.0 s  a  Up\n  1.0 s  a  Up\n" },
	{ "  1.0 s  a  Up\n  3.0 s  a  Down\n", "  1.0 s  a  Down\n  3.0 s  a  Up\n" },
};

START_TEST(times_below_a_second_and_counts_of_signals_are_no_difference)
{
	ck_assert_msg(!compare(equal[_i].a, equal[_i].b).line, "%s", equal[_i].a);
	ck_assert_msg(!compare(equal[_i].b, equal[_i].a).line, "%s", equal[_i].b);
}
END_TEST

START_TEST(anything_else_is_a_difference)
{
	ck_assert_msg(compare(different[_i].a, different[_i].b).line, "%s", different[_i].a);
	ck_assert_msg(compare(different[_i].b, different[_i].a).line, "%s", different[_i].b);
}
END_TEST

START_TEST(an_event_may_stand_under_any_line_of_its_step_and_a_difference_names_its_line)
{
	struct transcript_output step[] = {
		{ 4, "", "  1.0 s  a  Up\n", false },
		{ 6, "  1.0 s  a  Up\n  2.0 s  a  Down\n", "  2.0 s  a  Down\n", false },
	};
	struct transcript_comparison c;

	ck_assert_int_eq(transcript_compare(step, 2).line, 0);
	step[1].actual = "  2.0 s  a  Lost\n";
	c = transcript_compare(step, 2);
	ck_assert_int_eq(c.line, 6);
	ck_assert_str_eq(c.difference, "expected:   2.0 s  a  Down\nactual:     2.0 s  a  Lost");
}
END_TEST

struct event {
	unsigned tenths, device, state;
};

static void print_events(char *text, const struct event *events)
{
	for (const struct event *e = events; e < events + EVENTS; e++)
		text += snprintf(text, EVENT_SIZE, "  %u.%u s  SEP%u  State state=%u\n",
				 e->tenths / 10, e->tenths % 10, e->device, e->state);
}

static bool match(const struct event *a, const struct event *b)
{
	char expected[EVENTS * EVENT_SIZE], actual[EVENTS * EVENT_SIZE];

	print_events(expected, a);
	print_events(actual, b);
	return !compare(expected, actual).line;
}

START_TEST(random_events_match_when_shuffled_and_delayed_but_not_when_one_changes)
{
	for (uint64_t seed = 1; seed <= SEEDS; seed++) {
		struct event a[EVENTS], b[EVENTS];
		struct prng prng;

		prng_key(&prng, seed, "test", "events");
		for (size_t i = 0; i < EVENTS; i++) {
			const size_t k = prng_below(&prng, i + 1);

			a[i] = (struct event){ (unsigned)prng_below(&prng, 40),
					       (unsigned)prng_below(&prng, 2),
					       (unsigned)prng_below(&prng, 2) };
			b[i] = a[i];
			b[i] = b[k];
			b[k] = a[i];
			b[k].tenths += (unsigned)prng_below(&prng, 10);
		}
		ck_assert_msg(match(a, b), "seed %llu", (unsigned long long)seed);
		b[0].state ^= 1;
		ck_assert_msg(!match(a, b), "seed %llu", (unsigned long long)seed);
		b[0].state ^= 1;
		b[0].tenths += 50;
		ck_assert_msg(!match(a, b), "seed %llu", (unsigned long long)seed);
	}
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_LOOP(times_below_a_second_and_counts_of_signals_are_no_difference, 0,
			   sizeof(equal) / sizeof(equal[0])),
		SUITE_LOOP(anything_else_is_a_difference, 0,
			   sizeof(different) / sizeof(different[0])),
		SUITE_CASE(
			an_event_may_stand_under_any_line_of_its_step_and_a_difference_names_its_line),
		SUITE_CASE(random_events_match_when_shuffled_and_delayed_but_not_when_one_changes),
	};

	return suite_main(argc, argv, "unit/test_transcript_compare", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
