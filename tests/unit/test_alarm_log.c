/* alarms.log on the real-time backend: bursts are buffered, and no line is lost or reordered. */
#include "sdl/real/host.h"
#include "tests/lib/suite.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define BURST 5000 /* several buffers */

static char dir[] = "/tmp/rehome-alarms-XXXXXX";
static struct sdl_real_options options = { .run_dir = dir };
static struct sdl_real host = { .options = &options };
static unsigned raised;

static void set_up(void)
{
	char why[300];

	ck_assert_ptr_nonnull(mkdtemp(dir));
	ck_assert_int_eq(alarms_open(&host, why, sizeof(why)), 0);
}

static void tear_down(void)
{
	alarms_close(&host);
	ck_assert_int_eq(unlink(host.alarms.path), 0);
	ck_assert_int_eq(rmdir(dir), 0);
}

static void raise_alarms(unsigned n)
{
	char line[40];

	for (; n > 0; n--) {
		snprintf(line, sizeof(line), "alarm %u", raised++);
		alarms_raise(&host, line);
	}
}

/* Also checks that each line is whole and in its place. */
static unsigned lines_written(void)
{
	FILE *f = fopen(host.alarms.path, "r");
	char line[200], expected[60];
	unsigned n = 0;

	ck_assert_ptr_nonnull(f);
	for (; fgets(line, sizeof(line), f); n++) {
		snprintf(expected, sizeof(expected), "Z %u alarm %u\n", n, n);
		ck_assert_pstr_eq(strchr(line, 'Z'), expected);
	}
	ck_assert_int_eq(fclose(f), 0);
	return n;
}

START_TEST(the_first_alarms_of_each_turn_are_written_at_once)
{
	raise_alarms(16);
	ck_assert_uint_eq(lines_written(), 16);
	raise_alarms(1);
	ck_assert_uint_eq(lines_written(), 16);
	alarms_flush(&host);
	raise_alarms(1);
	ck_assert_uint_eq(lines_written(), 18);
}
END_TEST

START_TEST(a_burst_is_complete_at_the_end_of_its_turn)
{
	raise_alarms(BURST);
	ck_assert_uint_gt(lines_written(), BURST / 2);
	alarms_flush(&host);
	ck_assert_uint_eq(lines_written(), BURST);
}
END_TEST

START_TEST(alarms_are_collected_until_a_turn_has_only_a_few)
{
	raise_alarms(100);
	alarms_flush(&host);
	raise_alarms(1);
	ck_assert_uint_eq(lines_written(), 100);
	alarms_flush(&host);
	ck_assert_uint_eq(lines_written(), 101);
	raise_alarms(1);
	ck_assert_uint_eq(lines_written(), 102);
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE_WITH(the_first_alarms_of_each_turn_are_written_at_once, set_up,
				tear_down),
		SUITE_CASE_WITH(a_burst_is_complete_at_the_end_of_its_turn, set_up, tear_down),
		SUITE_CASE_WITH(alarms_are_collected_until_a_turn_has_only_a_few, set_up,
				tear_down),
	};

	return suite_main(argc, argv, "unit/test_alarm_log", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
