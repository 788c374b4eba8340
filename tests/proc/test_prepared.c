/* The file with the dial plan that starting CallManagers share. */
#include "callmanager/base/process.h"
#include "common/msg/messages.h"
#include "sdl/prepared.h"
#include "tests/lib/db_fixture.h"
#include "tests/lib/suite.h"

static struct sdl_prepared prepared = { .run_dir = folder, .server = &cm_db };
static size_t numbers;
static bool more;

static void set_up(void)
{
	char path[100];

	db_fixture_folder_up();
	snprintf(path, sizeof(path), "%s/cluster.db", folder);
	OK(db_create(&db, path, &err));
	db_fixture_fill(db);
	numbers = 0;
}

static void take(void *arg, const uint8_t *bytes, uint32_t len)
{
	DbNumbersRes *page = db_numbers_res__unpack(NULL, len, bytes);

	(void)arg;
	ck_assert_ptr_nonnull(page);
	numbers += page->n_number;
	more = page->more;
	db_numbers_res__free_unpacked(page, NULL);
}

static bool is_read(void)
{
	return sdl_prepared_read(folder, db, take, NULL);
}

START_TEST(it_has_all_numbers_until_it_is_removed)
{
	sdl_prepared_begin(&prepared);
	ck_assert(is_read());
	ck_assert_uint_eq(numbers, 3);
	ck_assert(!more);
	sdl_prepared_end(&prepared);
	ck_assert(!is_read());
}
END_TEST

START_TEST(it_is_ignored_after_a_change)
{
	sdl_prepared_begin(&prepared);
	ck_assert(is_read());
	OK(db_add_partition(db, "new", &err));
	ck_assert(!is_read());
	sdl_prepared_end(&prepared);
}
END_TEST

START_TEST(it_is_ignored_if_it_could_not_be_filled)
{
	char path[100];

	snprintf(path, sizeof(path), "%s/cluster.db", folder);
	ck_assert_int_eq(remove(path), 0);
	sdl_prepared_begin(&prepared);
	ck_assert(!is_read());
	sdl_prepared_end(&prepared);
}
END_TEST

static void tear_down(void)
{
	db_fixture_down();
	db_fixture_folder_down();
}

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE_WITH(it_has_all_numbers_until_it_is_removed, set_up, tear_down),
		SUITE_CASE_WITH(it_is_ignored_after_a_change, set_up, tear_down),
		SUITE_CASE_WITH(it_is_ignored_if_it_could_not_be_filled, set_up, tear_down),
	};

	return suite_main(argc, argv, "proc/test_prepared", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
