/* The ring buffers of the console's rows. */
#include "sim/tools/console/rows.h"
#include "tests/lib/suite.h"

START_TEST(overwritten_rows_and_alarms_are_counted)
{
	static const size_t capacity[ROWS_CLASSES] = { 2, 2, 2, 2, 2, 2 };
	const struct sdl_record_entry entry = { .len = sizeof(entry) };
	struct rows *rows = rows_new(capacity);
	json_t *omitted;

	for (int c = 0; c < ROWS_CLASSES; c++)
		for (int i = 0; i < 3; i++)
			rows_add(rows, (enum rows_class)c, &entry);
	omitted = rows_omitted(rows);
	ck_assert_int_eq(json_integer_value(json_object_get(omitted, "rows")), 4);
	ck_assert_int_eq(json_integer_value(json_object_get(omitted, "alarms")), 2);
	json_decref(omitted);
	rows_destroy(&rows);
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = { SUITE_CASE(overwritten_rows_and_alarms_are_counted) };

	return suite_main(argc, argv, "unit/test_console_rows", cases, 1);
}
