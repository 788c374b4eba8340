/* The record: reading along, wrapping, surviving in a file. */
#include "tests/lib/suite.h"

#include <errno.h>
#include <fcntl.h>
#include <sched.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mount.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include "sdl/core/record_ring.h"

static void append(struct sdl_record *r, uint64_t seq, const char *text)
{
	struct sdl_record_entry e = { .kind = SDL_REC_INFO, .node = 1, .app = 100, .seq = seq };

	sdl_record_append(r, &e, text, strlen(text));
}

START_TEST(a_reader_gets_what_was_written_in_order)
{
	struct sdl_record *r = sdl_record_new(0);
	struct sdl_record_cursor at = { 0 };
	const struct sdl_record_entry *e;

	append(r, 1, "one");
	append(r, 2, "and two");
	e = sdl_record_next(r, &at);
	ck_assert_uint_eq(e->seq, 1);
	ck_assert_mem_eq(e->payload, "one", 3);
	e = sdl_record_next(r, &at);
	ck_assert_uint_eq(e->payload_len, 7);
	ck_assert_ptr_null(sdl_record_next(r, &at));
	append(r, 3, "");
	ck_assert_uint_eq(sdl_record_next(r, &at)->seq, 3);
	sdl_record_destroy(&r);
}
END_TEST

/* The lengths vary, so that the skipped end of the ring does too. */
START_TEST(a_reader_that_keeps_up_loses_nothing_when_the_ring_wraps)
{
	struct sdl_record *r = sdl_record_new(0);
	struct sdl_record_cursor at = { 0 };
	char text[200];
	size_t wrong = 0;

	memset(text, 'x', sizeof text);
	text[sizeof text - 1] = 0;
	for (uint64_t i = 1; i <= 50000; i++) {
		const size_t len = i * i % 199;
		const struct sdl_record_entry *e;

		append(r, i, text + sizeof text - 1 - len);
		e = sdl_record_next(r, &at);
		wrong += !e || e->seq != i || e->payload_len != len || sdl_record_next(r, &at);
	}
	ck_assert_uint_eq(wrong, 0);
	ck_assert_uint_eq(at.lost, 0);
	sdl_record_destroy(&r);
}
END_TEST

START_TEST(a_reader_that_falls_behind_learns_how_much_it_lost)
{
	struct sdl_record *r = sdl_record_new(0);
	struct sdl_record_cursor slow = { 0 };
	char text[1000];
	const struct sdl_record_entry *e;
	uint64_t last = 0;

	memset(text, 'x', sizeof text);
	text[sizeof text - 1] = 0;
	for (uint64_t i = 1; i <= 1000; i++)
		append(r, i, text);
	while ((e = sdl_record_next(r, &slow))) {
		ck_assert(last == 0 || e->seq == last + 1);
		ck_assert_uint_eq(e->payload_len, sizeof text - 1);
		last = e->seq;
	}
	ck_assert_uint_eq(last, 1000);
	ck_assert_uint_gt(slow.lost, 0);
	sdl_record_destroy(&r);
}
END_TEST

/* Room is made for several entries at once, but not before the ring is full. */
START_TEST(the_ring_keeps_nearly_as_many_entries_as_fit)
{
	struct sdl_record *r = sdl_record_new(0);
	const size_t size = sdl_record_size(r);
	struct sdl_record_cursor at = { 0 };
	static const char text[300];

	for (uint64_t i = 1; sdl_record_head(r) < 3 * size; i++) {
		struct sdl_record_entry e = { .kind = SDL_REC_INFO, .seq = i };
		uint64_t head;

		sdl_record_append(r, &e, text, i * 7 % sizeof text);
		head = sdl_record_head(r);
		ck_assert_uint_eq(sdl_record_next(r, &at)->seq, i);
		ck_assert_uint_le(head - r->ring->tail, size);
		ck_assert_uint_le(r->ring->tail, head <= size ? 0 : head - size + 1024);
	}
	sdl_record_destroy(&r);
}
END_TEST

START_TEST(a_file_is_read_while_it_is_written_and_after_its_writer_is_gone)
{
	char path[] = "/tmp/test_record.XXXXXX";
	struct sdl_record *writer;
	struct sdl_record *reader;
	struct sdl_record_cursor at = { 0 };

	close(mkstemp(path));
	unlink(path);
	writer = sdl_record_create(path, 0);
	ck_assert_ptr_nonnull(writer);
	reader = sdl_record_attach(path);
	ck_assert_ptr_nonnull(reader);
	append(writer, 1, "before");
	ck_assert_uint_eq(sdl_record_next(reader, &at)->seq, 1);
	append(writer, 2, "after");
	sdl_record_destroy(&writer);
	ck_assert_uint_eq(sdl_record_next(reader, &at)->seq, 2);
	sdl_record_destroy(&reader);
	unlink(path);
}
END_TEST

START_TEST(a_saved_ring_is_read_back_the_same)
{
	char path[] = "/tmp/test_record.XXXXXX";
	struct sdl_record *r = sdl_record_new(0);
	struct sdl_record *back;
	struct sdl_record_cursor a = { 0 };
	struct sdl_record_cursor b = { 0 };
	const struct sdl_record_entry *e;

	close(mkstemp(path));
	for (uint64_t i = 1; i <= 100; i++)
		append(r, i, "something");
	ck_assert_int_eq(sdl_record_save(r, path), 0);
	back = sdl_record_attach(path);
	ck_assert_ptr_nonnull(back);
	ck_assert_uint_eq(sdl_record_hash(r), sdl_record_hash(back));
	while ((e = sdl_record_next(r, &a)))
		ck_assert_mem_eq(e, sdl_record_next(back, &b), e->len);
	ck_assert_ptr_null(sdl_record_next(back, &b));
	sdl_record_destroy(&r);
	sdl_record_destroy(&back);
	unlink(path);
}
END_TEST

START_TEST(what_is_broken_in_a_file_counts_as_lost_and_ends_the_reading)
{
	static const uint32_t broken[] = { 0, 4, 90, 1u << 20, UINT32_MAX & ~7u, 8, 200 };

	for (size_t i = 0; i < sizeof broken / sizeof *broken; i++) {
		char path[] = "/tmp/test_record.XXXXXX";
		struct sdl_record *r = sdl_record_new(0);
		struct sdl_record_cursor at = { 0 };
		struct sdl_record_cursor before;
		int fd = mkstemp(path);

		append(r, 1, "whole");
		sdl_record_next(r, &at);
		append(r, 2, "to be broken");
		append(r, 3, "behind it");
		ck_assert_int_eq(sdl_record_save(r, path), 0);
		close(fd);
		fd = open(path, O_WRONLY | O_CLOEXEC);
		/* The ring ends the file. */
		ck_assert_int_eq(pwrite(fd, &broken[i], sizeof broken[i],
					lseek(fd, 0, SEEK_END) - 4096 + (off_t)at.at),
				 sizeof broken[i]);
		close(fd);
		before = at;
		sdl_record_destroy(&r);
		r = sdl_record_attach(path);
		at = (struct sdl_record_cursor){ 0 };
		ck_assert_uint_eq(sdl_record_next(r, &at)->seq, 1);
		ck_assert_ptr_null(sdl_record_next(r, &at));
		ck_assert_uint_gt(at.lost, 0);
		ck_assert_uint_eq(at.at, before.at + at.lost);
		sdl_record_destroy(&r);
		unlink(path);
	}
}
END_TEST

/* A writer that wraps the ring all the time, in a program of its own. */
static _Noreturn void write_for_ever(const char *path)
{
	struct sdl_record *writer = sdl_record_create(path, 0);
	char text[3000];

	prctl(PR_SET_PDEATHSIG, SIGKILL);
	for (uint64_t i = 1;; i++) {
		size_t len = i * 37 % sizeof text;

		memset(text, (int)(i & 0xff), len);
		struct sdl_record_entry e = { .kind = SDL_REC_INFO, .seq = i };

		sdl_record_append(writer, &e, text, len);
	}
}

START_TEST(a_reader_never_gets_what_its_writer_was_overwriting)
{
	char path[] = "/tmp/test_record.XXXXXX";
	struct sdl_record *reader = NULL;
	struct sdl_record_cursor at = { 0 };
	uint64_t last = 0;
	bool sound = true;
	pid_t writer;

	close(mkstemp(path));
	unlink(path);
	writer = fork();
	if (!writer)
		write_for_ever(path);
	while (!reader)
		reader = sdl_record_attach(path);
	for (int n = 0; sound && n < 20000;) {
		const struct sdl_record_entry *e = sdl_record_next(reader, &at);

		if (!e)
			continue;
		n++;
		sound = e->seq > last && e->payload_len == e->seq * 37 % 3000;
		for (uint32_t i = 0; sound && i < e->payload_len; i++)
			sound = e->payload[i] == (e->seq & 0xff);
		last = e->seq;
	}
	ck_assert(sound);
	kill(writer, SIGKILL);
	waitpid(writer, NULL, 0);
	sdl_record_destroy(&reader);
	unlink(path);
}
END_TEST

START_TEST(a_file_grows_in_few_steps_and_stays_close_to_what_is_written)
{
	char path[] = "/tmp/test_record.XXXXXX";
	const size_t size = 16 << 20;
	struct sdl_record *r;
	unsigned steps = 0;

	close(mkstemp(path));
	unlink(path);
	r = sdl_record_create(path, size);
	ck_assert_ptr_nonnull(r);
	unlink(path);
	while (sdl_record_head(r) < size) {
		const size_t before = r->reserved;

		append(r, 1, "text");
		if (r->reserved == before)
			continue;
		steps++;
		ck_assert_uint_le(r->reserved, before * 3 / 2 + 4096);
		ck_assert_uint_le(r->reserved, before + (2 << 20) + 4096);
	}
	ck_assert_uint_eq(r->reserved, size);
	ck_assert_uint_le(steps, 16);
	sdl_record_destroy(&r);
}
END_TEST

/* A disk of 256 KiB, which only this process sees; false where the machine allows none. */
static bool small_disk(const char *dir)
{
	return !unshare(CLONE_NEWNS) && !mount("none", "/", "none", MS_REC | MS_PRIVATE, NULL) &&
	       !mount("none", dir, "tmpfs", 0, "size=256k");
}

static bool refuse(struct sdl_record *r, size_t upto)
{
	(void)r;
	(void)upto;
	return false;
}

static uint64_t last_of(const char *path, uint64_t *n)
{
	struct sdl_record *reader = sdl_record_attach(path);
	struct sdl_record_cursor at = { 0 };
	const struct sdl_record_entry *e;
	uint64_t last = 0;

	ck_assert_ptr_nonnull(reader);
	for (*n = 0; (e = sdl_record_next(reader, &at)); ++*n) {
		ck_assert(!last || e->seq == last + 1);
		last = e->seq;
	}
	sdl_record_destroy(&reader);
	return last;
}

START_TEST(on_a_full_disk_the_newest_entries_are_kept_in_the_place_that_there_is)
{
	char dir[] = "/tmp/test_record.XXXXXX";
	char saved[] = "/tmp/test_record.XXXXXX";
	char path[60], text[101];
	struct sdl_record *writer;
	uint64_t n;

	ck_assert_ptr_nonnull(mkdtemp(dir));
	close(mkstemp(saved));
	snprintf(path, sizeof path, "%s/record", dir);
	bool small = small_disk(dir);
	writer = sdl_record_create(path, 1 << 20);
	ck_assert_ptr_nonnull(writer);
	if (!small)
		writer->reserve = refuse;
	memset(text, 'x', sizeof text - 1);
	text[sizeof text - 1] = '\0';
	for (uint64_t i = 1; i <= 20000; i++)
		append(writer, i, text);
	ck_assert_uint_eq(last_of(path, &n), 20000);
	ck_assert_uint_ge(n, 500);
	ck_assert_int_eq(sdl_record_save(writer, saved), 0);
	ck_assert_uint_eq(last_of(saved, &n), 20000);
	ck_assert_uint_ge(n, 500);
	sdl_record_destroy(&writer);
	unlink(path);
	unlink(saved);
	if (small)
		umount(dir);
	rmdir(dir);
}
END_TEST

START_TEST(a_file_that_is_no_record_is_refused)
{
	char path[] = "/tmp/test_record.XXXXXX";
	int fd = mkstemp(path);
	static const char text[8192] = "not a record";

	ck_assert_int_eq(write(fd, text, sizeof text), (ssize_t)sizeof text);
	close(fd);
	ck_assert_ptr_null(sdl_record_attach(path));
	ck_assert_int_eq(errno, EINVAL);
	unlink(path);
	ck_assert_ptr_null(sdl_record_attach(path));
	ck_assert_int_eq(errno, ENOENT);
}
END_TEST

START_TEST(the_hash_covers_handled_signals_and_nothing_else)
{
	struct sdl_record *r = sdl_record_new(0);
	struct sdl_record_entry e = { .kind = SDL_REC_IN, .number = 5 };
	uint64_t before = sdl_record_hash(r);
	uint64_t after;

	append(r, 1, "a trace text");
	ck_assert_uint_eq(sdl_record_hash(r), before);
	sdl_record_append(r, &e, "abc", 3);
	after = sdl_record_hash(r);
	ck_assert_uint_ne(after, before);
	sdl_record_append(r, &e, "abc", 3);
	ck_assert_uint_ne(sdl_record_hash(r), after);
	sdl_record_destroy(&r);
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE(a_reader_gets_what_was_written_in_order),
		SUITE_CASE(a_reader_that_keeps_up_loses_nothing_when_the_ring_wraps),
		SUITE_CASE(a_reader_that_falls_behind_learns_how_much_it_lost),
		SUITE_CASE(the_ring_keeps_nearly_as_many_entries_as_fit),
		SUITE_CASE(a_file_is_read_while_it_is_written_and_after_its_writer_is_gone),
		SUITE_CASE(a_saved_ring_is_read_back_the_same),
		SUITE_CASE(what_is_broken_in_a_file_counts_as_lost_and_ends_the_reading),
		SUITE_CASE(a_reader_never_gets_what_its_writer_was_overwriting),
		SUITE_CASE(a_file_grows_in_few_steps_and_stays_close_to_what_is_written),
		SUITE_CASE(on_a_full_disk_the_newest_entries_are_kept_in_the_place_that_there_is),
		SUITE_CASE(a_file_that_is_no_record_is_refused),
		SUITE_CASE(the_hash_covers_handled_signals_and_nothing_else),
	};

	return suite_main(argc, argv, "unit/test_record", cases, sizeof cases / sizeof *cases);
}
