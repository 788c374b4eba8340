/* The .keep files of applications: their layout, and files that cannot be used. */
#include "sim/apps/framework/keep.h"
#include "sim/apps/attendant/attendant.h"
#include "sim/apps/softphone/softphone.h"
#include "tests/lib/db_fixture.h"
#include "tests/lib/suite.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <sys/stat.h>
#include <unistd.h>

#define SOFTPHONE "tests/compat/68d249a/keep/softphone.keep"
#define ATTENDANT "tests/compat/68d249a/keep/attendant.keep"

static char path[128];
static bool disk_full;

/* Overrides the C library's function, because mounting a small file system needs privileges. */
int posix_fallocate(int fd, off_t offset, off_t len)
{
	return disk_full ? ENOSPC : posix_fallocate64(fd, offset, len);
}

static void set_up(void)
{
	disk_full = false;
	db_fixture_folder_up();
	snprintf(path, sizeof(path), "%s/ada.keep", folder);
}

START_TEST(the_layouts_are_those_of_the_release)
{
	const struct sim_app_kind *kind;

	for (size_t i = 0; (kind = sim_app_kind_at(i)); i++) {
		size_t size = kind == &sim_softphone ? 40808 : kind == &sim_attendant ? 40912 : 0;

		ck_assert_msg(kind->lasting_size == size,
			      "the .keep layout of %s changed: convert old files in "
			      "sim/apps/framework/keep.c",
			      kind->name);
	}
	ck_assert_uint_eq(sizeof(struct desk_past), 408);
	ck_assert(DESK_MISSED == 0 && DESK_RECEIVED == 1 && DESK_PLACED == 2);
}
END_TEST

START_TEST(a_released_softphone_history_is_read)
{
	db_fixture_copy(SOFTPHONE, path);
	const struct desk_history *h = sim_app_keep_open(&sim_softphone, path, false);

	ck_assert(h && h->n == 2 && h->missed == 1);
	ck_assert(h->past[0].kind == DESK_MISSED && h->past[1].kind == DESK_PLACED);
	ck_assert_str_eq(h->past[1].party, "1003");
	ck_assert_str_eq(h->past[1].name, "Cleo Marsh");
	ck_assert_str_eq(h->past[1].dn, "6001");
	ck_assert_int_eq(h->past[1].week_ms, 0x14e75b4c);
	ck_assert_uint_eq(h->past[1].seconds, 2);
	ck_assert_str_eq(h->past[1].note, "Grüße, call back");
}
END_TEST

START_TEST(a_released_attendant_file_is_read)
{
	db_fixture_copy(ATTENDANT, path);
	const struct attendant_lasting *l = sim_app_keep_open(&sim_attendant, path, false);

	ck_assert(l && l->history.n == 1 && l->port == 42841);
	ck_assert_str_eq(l->history.past[0].party, "1004");
	ck_assert_uint_eq(strspn(l->token, "0123456789abcdef"), 32);
	ck_assert_str_eq(l->address, "http://127.0.0.1:42841");
}
END_TEST

START_TEST(a_file_of_another_size_is_refused_or_moved_aside)
{
	char aside[140];

	db_fixture_copy(ATTENDANT, path);
	ck_assert_ptr_null(sim_app_keep_open(&sim_softphone, path, false));
	struct desk_history *h = sim_app_keep_open(&sim_softphone, path, true);

	ck_assert(h && h->n == 0);
	h->missed = 5;
	ck_assert_ptr_nonnull(sim_app_keep_open(&sim_attendant, path, true));
	snprintf(aside, sizeof(aside), "%s.1", path);
	ck_assert_uint_eq(db_fixture_hash_file(aside), db_fixture_hash_file(ATTENDANT));
	snprintf(aside, sizeof(aside), "%s.2", path);
	h = sim_app_keep_open(&sim_softphone, aside, false);
	ck_assert(h && h->missed == 5);
}
END_TEST

START_TEST(on_a_full_file_system_the_file_is_read_but_not_mapped)
{
	db_fixture_copy(SOFTPHONE, path);
	disk_full = true;
	struct desk_history *h = sim_app_keep_open(&sim_softphone, path, false);

	ck_assert(h && h->n == 2);
	memset(h, 1, sizeof(*h));
	ck_assert_uint_eq(db_fixture_hash_file(path), db_fixture_hash_file(SOFTPHONE));
}
END_TEST

#define CASE(t) SUITE_CASE_WITH(t, set_up, db_fixture_folder_down)

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		CASE(the_layouts_are_those_of_the_release),
		CASE(a_released_softphone_history_is_read),
		CASE(a_released_attendant_file_is_read),
		CASE(a_file_of_another_size_is_refused_or_moved_aside),
		CASE(on_a_full_file_system_the_file_is_read_but_not_mapped),
	};

	return suite_main(argc, argv, "unit/test_keep", cases, sizeof(cases) / sizeof(cases[0]));
}
