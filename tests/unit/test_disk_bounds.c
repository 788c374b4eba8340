/* Records and logs take bounded space, however often programs restart. */
#include <errno.h>
#include <glob.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sdl/log_file.h"
#include "sdl/real.h"
#include "sim/host/host_private.h"
#include "sim/tools/run/series.h"
#include "sim/host/reader.h"
#include "tests/lib/rehome.h"
#include "tests/lib/suite.h"

static const struct sim_host_ops real_files = { .is_virtual = false };
static struct sim_host host = { .ops = &real_files, .options.dir = "." };
static int64_t written, visited;

static void set_up(void)
{
	rehome_set_up();
	ck_assert_int_eq(chdir(rehome_place), 0);
}

static size_t bytes_of(const char *pattern)
{
	size_t bytes = 0;
	struct stat st;
	glob_t found;

	ck_assert_int_eq(glob(pattern, 0, NULL, &found), 0);
	for (size_t i = 0; i < found.gl_pathc; i++) {
		ck_assert_int_eq(stat(found.gl_pathv[i], &st), 0);
		bytes += (size_t)st.st_size;
	}
	globfree(&found);
	return bytes;
}

/* What the harness and a program do from one start to the next. Each entry takes 1 KiB. */
static void start(int program, int incarnation, int entries)
{
	static const char payload[1024 - sizeof(struct sdl_record_entry)];
	struct sdl_record *record;
	char path[40];

	snprintf(path, sizeof(path), "p%d.%d.rec", program, incarnation);
	sim_host_prune_logs(&host, &host.programs[program]);
	sim_host_log(&host, NULL, path, path)->program = &host.programs[program];
	record = sdl_record_create(path, SDL_REAL_RECORD_SIZE);
	ck_assert_ptr_nonnull(record);
	for (int i = 0; i < entries; i++) {
		struct sdl_record_entry e = { .kind = SDL_REC_INFO, .time_ns = ++written };

		sdl_record_append(record, &e, payload, sizeof(payload));
	}
	sdl_record_destroy(&record);
}

static void visit(void *arg, const struct sdl_record_entry *e)
{
	(void)arg;
	ck_assert_int_eq(e->time_ns, ++visited);
}

START_TEST(the_size_is_flat_over_restarts_and_a_slow_reader_misses_nothing)
{
	struct sim_reader *reader = sim_reader_new(&host);
	size_t early = 0;

	start(1, 1, 3);
	for (int i = 1; i <= 200; i++) {
		start(0, i, 1 + i % 8); /* 4 and 8 fill the shrunk ring exactly */
		if (i == 24)
			early = bytes_of("p0.*");
		if (i % 50 == 0)
			sim_reader_read(reader, visit, NULL);
	}
	ck_assert_uint_eq(bytes_of("p0.*"), early);
	ck_assert_uint_lt(early, SDL_REAL_RECORD_SIZE + 200000);
	ck_assert_uint_eq(host.logs_n, 1 + 17);
	ck_assert_uint_gt(bytes_of("p1.1.rec"), SDL_REAL_RECORD_SIZE);
	ck_assert_int_eq(visited, written);
	ck_assert_uint_eq(sim_reader_lost(reader), 0);
	sim_reader_destroy(&reader);
}
END_TEST

static void ignore(void *, const struct sdl_record_entry *)
{
}

static void read_all(void *reader)
{
	sim_reader_read(reader, visit, NULL);
}

static size_t disk_bytes_of(const char *path)
{
	struct stat st;

	ck_assert_int_eq(stat(path, &st), 0);
	return (size_t)st.st_blocks * 512;
}

/* Entries of seeded random sizes, in bursts of up to four rings. */
START_TEST(a_reader_that_keeps_up_sees_every_entry_of_any_burst)
{
	static const char payload[3000];
	struct sim_reader *reader = sim_reader_new(&host), *lazy = sim_reader_new(&host);
	struct sdl_record *record;
	unsigned seed = 1;

	sim_reader_keep_up(reader, read_all, reader);
	sim_host_log(&host, NULL, "p.rec", "p")->program = &host.programs[0];
	record = sdl_record_create("p.rec", 0);
	for (int burst = 0; burst < 200; burst++) {
		for (int n = rand_r(&seed) % 350; n > 0; n--) {
			struct sdl_record_entry e = { .kind = SDL_REC_INFO, .time_ns = ++written };

			sdl_record_append(record, &e, payload,
					  (size_t)rand_r(&seed) % sizeof(payload));
		}
		sim_readers_keep_up(&host);
		ck_assert_uint_le(disk_bytes_of("p.rec.overflow"), sdl_record_size(record));
	}
	read_all(reader);
	ck_assert_int_eq(visited, written);
	ck_assert_uint_eq(sim_reader_lost(reader), 0);
	sim_reader_read(lazy, ignore, NULL);
	ck_assert_uint_gt(sim_reader_lost(lazy), 0);
	sdl_record_destroy(&record);
	sim_reader_destroy(&reader);
	sim_reader_destroy(&lazy);
}
END_TEST

START_TEST(entries_that_the_overflow_file_could_not_take_count_as_lost)
{
	struct sim_reader *reader = sim_reader_new(&host);

	ck_assert_int_eq(symlink("/dev/full", "p0.1.rec.overflow"), 0);
	start(0, 1, 17000);
	sim_reader_read(reader, ignore, NULL);
	ck_assert_uint_gt(sim_reader_lost(reader), 0);
	sim_reader_destroy(&reader);
}
END_TEST

START_TEST(of_full_records_the_current_one_and_two_more_stay)
{
	for (int i = 1; i <= 4; i++)
		start(0, i, 17000);
	ck_assert_uint_eq(bytes_of("p0.*"), bytes_of("p0.[234].rec*"));
	ck_assert_uint_eq(bytes_of("p0.*.rec") / SDL_REAL_RECORD_SIZE, 3);
	ck_assert(rehome_wrote("deleted.log", "p0.1.rec was deleted"));
}
END_TEST

START_TEST(a_log_of_two_writers_keeps_its_newest_lines_in_order)
{
	enum { LINE = 65536, PER_FILE = SDL_LOG_MAX / LINE, LINES = 3 * PER_FILE + 5 };
	const int writers[] = { sdl_log_open("a.log"), sdl_log_open("a.log") };
	char *text, *at;

	for (int i = 0; i < LINES; i++) {
		int fd = writers[i == 0 || i == LINES - 2]; /* the second misses three rotations */

		sdl_log_rotate(fd, "a.log");
		ck_assert_int_eq(dprintf(fd, "%*d\n", LINE - 1, i), LINE);
	}
	ck_assert_uint_eq(bytes_of("a.log*"), SDL_LOG_MAX + 5 * LINE + strlen(SDL_LOG_LOST));
	text = sdl_log_read("a.log");
	ck_assert_mem_eq(text, SDL_LOG_LOST, strlen(SDL_LOG_LOST));
	at = text + strlen(SDL_LOG_LOST);
	for (int i = 2 * PER_FILE; i < LINES; i++)
		ck_assert_int_eq(strtol(at, &at, 10), i);
	ck_assert_str_eq(at, "\n");
	free(text);
}
END_TEST

START_TEST(a_reader_follows_a_log_through_rotations)
{
	enum { LINE = 65536, PER_FILE = SDL_LOG_MAX / LINE };
	/* Before each read: no rotation, one, and two. */
	static const int bursts[] = { 3, PER_FILE, 2 * PER_FILE };
	struct sdl_log_reader reader = { .path = "a.log" };
	int fd, lines = 0, seen = 0;

	ck_assert(!sdl_log_next(&reader) && errno == 0);
	fd = sdl_log_open("a.log");
	for (size_t b = 0; b < sizeof(bursts) / sizeof(bursts[0]); b++) {
		for (int i = 0; i < bursts[b]; i++) {
			sdl_log_rotate(fd, "a.log");
			ck_assert_int_eq(dprintf(fd, "%*d\n", LINE - 1, lines++), LINE);
		}
		for (const char *line; (line = sdl_log_next(&reader));)
			ck_assert_int_eq(strtol(line, NULL, 10), seen++);
		ck_assert_int_eq(seen, lines);
	}
	dprintf(fd, "half ");
	ck_assert_ptr_null(sdl_log_next(&reader));
	dprintf(fd, "a line\n");
	ck_assert_pstr_eq(sdl_log_next(&reader), "half a line");
	sdl_log_close(&reader);
	close(fd);
}
END_TEST

START_TEST(an_endless_repeat_stops_keeping_passed_bundles)
{
	static struct sim_run run = { .verdict = SIM_PASSED, .bundle = "b" };
	const struct series endless = { .items_n = 1 }, suite = { .items_n = 900, .rounds = 1 };

	ck_assert_int_eq(series_retention(&suite, 900), RETAIN_BRIEF);
	ck_assert_int_eq(mkdir("b", 0777), 0);
	rehome_write("b/report.html", "page");
	series_retain(&run, series_retention(&endless, 250));
	ck_assert(rehome_wrote("b/report.html", "page"));
	series_retain(&run, series_retention(&endless, 251));
	ck_assert_int_eq(access("b", F_OK), -1);
	ck_assert_str_eq(run.bundle, "");
}
END_TEST

START_TEST(a_held_log_is_not_rotated_and_one_rotation_loses_nothing)
{
	const int hold = sdl_log_hold("a.log"), fd = sdl_log_open("a.log");

	ck_assert_int_eq(ftruncate(fd, SDL_LOG_MAX), 0);
	sdl_log_rotate(fd, "a.log");
	ck_assert_uint_eq(bytes_of("a.log"), SDL_LOG_MAX);
	close(hold);
	sdl_log_rotate(fd, "a.log");
	ck_assert_uint_eq(bytes_of("a.log"), 0);
	ck_assert_uint_eq(bytes_of("a.log*"), SDL_LOG_MAX);
	close(fd);
}
END_TEST

#define CASE(name) SUITE_CASE_WITH(name, set_up, rehome_tear_down)

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		CASE(the_size_is_flat_over_restarts_and_a_slow_reader_misses_nothing),
		CASE(a_reader_that_keeps_up_sees_every_entry_of_any_burst),
		CASE(entries_that_the_overflow_file_could_not_take_count_as_lost),
		CASE(of_full_records_the_current_one_and_two_more_stay),
		CASE(an_endless_repeat_stops_keeping_passed_bundles),
		CASE(a_log_of_two_writers_keeps_its_newest_lines_in_order),
		CASE(a_reader_follows_a_log_through_rotations),
		CASE(a_held_log_is_not_rotated_and_one_rotation_loses_nothing),
	};

	return suite_main(argc, argv, "unit/test_disk_bounds", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
