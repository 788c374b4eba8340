/* rehome replay: a run of the real host again, its programs fed from their records. */
#include "tests/lib/suite.h"

#include <fcntl.h>
#include <limits.h>
#include <stdarg.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "sdl/core/record_ring.h"
#include "sim/media/media.h"

/* The run is made once; each case spoils a copy of what it left. */
static char place[] = "/tmp/rehome-replay-XXXXXX";
static char output[1 << 18]; /* of the last command, both streams */

/* A call, failover and rehoming. The clock skips while the CallManager starts, and the phones send
 * their first keepalives at random times. */
static const char scenario[] =
	"local c    = cluster 'three-nodes'\n"
	"local anna = c:phone 'SEP000000000002'\n"
	"local ivr  = c:app('ivr', { user = 'ivr', ctimanagers = { 'ccm1', 'ccm2' } })\n"
	"local port = 'CTIP_6001'\n"
	"ivr:open(port)\n"
	"expect(ivr, 'LineInService', { device = port, node = 'ccm1' }, within '60s')\n"
	"anna:call '6001'\n"
	"expect(ivr, 'NewCall', { device = port }, within '60s')\n"
	"ivr:answer(port)\n"
	"expect(ivr, 'CallStateChanged', { device = port, state = 'CONNECTED' }, within '60s')\n"
	"anna:hangup()\n"
	"expect(ivr, 'CallClosed', { device = port }, within '60s')\n"
	"c:kill('ccm1', 'callmanager')\n"
	"expect(ivr, 'DeviceInService', { device = port, node = 'ccm2' }, within '60s')\n"
	"local m = mark()\n"
	"c:start('ccm1', 'callmanager')\n"
	"expect(ivr, 'DeviceInService', { device = port, node = 'ccm1' }, within '60s', from(m))\n"
	"c:kill('ccm1', 'ctimanager')\n"
	"expect(ivr, 'ProviderInService', { node = 'ccm2' }, within '60s', from(m))\n"
	"expect(anna, 'StationKeepAliveAck', {}, within '60s')\n";

__attribute__((format(printf, 1, 2))) static int shell(const char *format, ...)
{
	char line[2000];
	va_list ap;
	FILE *f;
	size_t n;
	int status;

	va_start(ap, format);
	vsnprintf(line, sizeof(line), format, ap);
	va_end(ap);
	f = popen(line, "r");
	ck_assert_ptr_nonnull(f);
	n = fread(output, 1, sizeof(output) - 1, f);
	output[n] = '\0';
	status = pclose(f);
	ck_assert_msg(WIFEXITED(status), "%s died: %s", line, output);
	return WEXITSTATUS(status);
}

static int replay(const char *options)
{
	return shell("\"$R\" replay \"$P/b\" %s 2>&1", options);
}

static void says(const char *what)
{
	ck_assert_msg(strstr(output, what) != NULL, "this does not say '%s':\n%s", what, output);
}

static void set_up(void)
{
	char path[PATH_MAX];
	FILE *f;

	snprintf(path, sizeof(path), "%s/story.lua", place);
	if (access(path, F_OK) < 0) {
		f = fopen(path, "we");
		ck_assert_ptr_nonnull(f);
		fputs(scenario, f);
		fclose(f);
		if (shell("cd \"$P\" && "
			  "REHOME_VERDICTS=v XDG_RUNTIME_DIR=\"$P\" \"$R\" run story.lua "
			  "--host=real --retry-unknown 5 --report r 2>&1") != 0) {
			unlink(path);
			ck_abort_msg("%s",
				     output + (strlen(output) > 2000 ? strlen(output) - 2000 : 0));
		}
	}
	ck_assert_int_eq(shell("rm -rf \"$P/b\" && cp -r --sparse=always "
			       "\"$P/r/story-real-1\" \"$P/b\" 2>&1"),
			 0);
}

/* ---- spoiling ------------------------------------------------------------------------ */

typedef bool wanted(const struct sdl_record_entry *e);

static struct record_ring *map(const char *file, size_t *size)
{
	char path[PATH_MAX];
	struct stat st;
	void *at;
	int fd;

	snprintf(path, sizeof(path), "%s/b/%s", place, file);
	fd = open(path, O_RDWR | O_CLOEXEC);
	ck_assert_int_ge(fd, 0);
	ck_assert_int_eq(fstat(fd, &st), 0);
	at = mmap(NULL, (size_t)st.st_size, PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
	ck_assert(at != MAP_FAILED);
	close(fd);
	*size = (size_t)st.st_size;
	return at;
}

/* The first entry that is wanted, to be written over. */
static struct sdl_record_entry *first(struct record_ring *ring, wanted *is)
{
	for (uint64_t at = 0; at < ring->head;) {
		struct sdl_record_entry *e = (void *)(ring->bytes + at);

		if (is(e))
			return e;
		at += e->len;
	}
	ck_abort_msg("the record has no such entry");
	return NULL;
}

static bool is_keepalive(const struct sdl_record_entry *e)
{
	return e->kind == SDL_REC_SIGNAL && e->number == SIG_StationKeepAliveTimer;
}

/* A phone that registers draws the time of its first keepalive, and then that of its first poll. */
static struct sdl_record_entry *its_draw(struct record_ring *ring)
{
	const struct sdl_record_entry *keepalive = first(ring, is_keepalive);
	struct sdl_record_entry *e = (void *)ring->bytes;
	struct sdl_record_entry *draw = NULL, *last = NULL;

	for (; e != keepalive; e = (void *)((unsigned char *)e + e->len))
		if (e->kind == SDL_REC_DRAW && sdl_pid_equal(e->to, keepalive->to)) {
			draw = last;
			last = e;
		}
	ck_assert_ptr_nonnull(draw);
	return draw;
}

static bool is_setup_sent(const struct sdl_record_entry *e)
{
	return e->kind == SDL_REC_SIGNAL && e->number == SIG_CcSetupReq;
}

static bool is_new_call(const struct sdl_record_entry *e)
{
	return e->kind == SDL_REC_IN && e->number == SIG_NewCall;
}

static bool is_media_created(const struct sdl_record_entry *e)
{
	return e->kind == SDL_REC_CREATED && e->to.type == sim_media.number;
}

/* ---- cases --------------------------------------------------------------------------- */

START_TEST(a_real_run_with_kills_restarts_and_calls_is_repeated_to_its_end)
{
	ck_assert_msg(replay("") == 0, "%s", output);
	says("real-time run: 9 programs from their event logs, 3 faults\n");
	says("\nccm1:callmanager  2 ");
	says("\napp:ivr ");
	says(" signals replayed, all as recorded\n");
	ck_assert_ptr_null(strstr(output, "differs"));
}
END_TEST

START_TEST(a_draw_that_was_another_is_found_where_it_first_matters)
{
	size_t size;
	struct record_ring *ring = map("phones.1.rec", &size);

	memset(its_draw(ring)->payload, 0, sizeof(uint64_t));
	munmap(ring, size);
	ck_assert_int_eq(replay(""), 1);
	says("first difference: phones, start 1, after ");
	says("\nrecorded: ");
	says("|StationKeepAliveTimer |registered |SccpPhone(");
}
END_TEST

START_TEST(a_signal_that_was_another_is_shown_as_it_was_and_as_it_comes)
{
	size_t size;
	struct record_ring *ring = map("ccm1-callmanager.1.rec", &size);
	struct sdl_record_entry *e = first(ring, is_setup_sent);

	e->to.inst += 7;
	munmap(ring, size);
	ck_assert_int_eq(replay(""), 1);
	says("first difference: ccm1:callmanager, start 1, after ");
	says(": the receiver differs\n");
	says("\nrecorded: ");
	says("\nnow: ");
	says("|CcSetupReq |");
}
END_TEST

START_TEST(a_signal_that_is_missing_is_found_by_what_came_of_it)
{
	size_t size;
	struct record_ring *ring = map("app-ivr.1.rec", &size);

	first(ring, is_new_call)->kind = SDL_REC_ALARM; /* of no account */
	munmap(ring, size);
	ck_assert_int_eq(replay(""), 1);
	says("first difference: app:ivr, start 1, after ");
	says("\nnow:        nothing\n");
}
END_TEST

START_TEST(a_program_that_behaves_in_another_way_is_named_with_the_signal)
{
	ck_assert_int_eq(replay("--mutant ignore-group-order"), 1);
	says("first difference: ccm1:ctimanager, start 1, after ");
	says(": the receiver differs\n");
	says("|CmOpenTurnReq |");
	says("\nphones            1 ");
	ck_assert_int_eq(replay("--mutant nobody"), 2);
	says("there is no mutant 'nobody'");
}
END_TEST

START_TEST(a_real_run_is_stepped_through_as_a_virtual_one)
{
	const char *killed, *again;

	ck_assert_int_eq(shell("printf 'fault\\nforward\\nstates ccm1:callmanager\\nback\\n"
			       "states ccm1:callmanager\\ntime 0.5s\\nsignal 99999\\nforward\\n' | "
			       "\"$R\" replay \"$P/b\" --step 2>&1"),
			 0);
	killed = strstr(output, "\nnext: kill ccm1:callmanager\n");
	ck_assert_msg(killed != NULL, "%s", output);
	says("there is no process with label, type or program 'ccm1:callmanager' at this point");
	again = strstr(killed + 1, "\nnext: kill ccm1:callmanager\n");
	ck_assert_msg(again != NULL, "%s", output);
	ck_assert_msg(strstr(again, "CTIStationD(1,100,") != NULL, "%s", output);
	says("> that was the last signal");
}
END_TEST

START_TEST(a_record_whose_ring_was_full_is_left_out_and_named)
{
	size_t size;
	struct record_ring *ring = map("phones.1.rec", &size);
	uint64_t first_len = ((struct sdl_record_entry *)(void *)ring->bytes)->len;

	ring->tail = first_len;
	munmap(ring, size);
	ck_assert_int_eq(replay(""), 3);
	says("phones.1.rec ");
	says("bytes were overwritten");
	says("--record-size");
	says("1 of 9 event logs could not be replayed");
}
END_TEST

START_TEST(an_application_of_somebodys_own_is_left_out_and_the_others_are_repeated)
{
	size_t size;
	struct record_ring *ring = map("app-ivr.1.rec", &size);

	first(ring, is_media_created)->kind = SDL_REC_ALARM; /* the library alone has no media */
	munmap(ring, size);
	ck_assert_int_eq(replay(""), 0);
	says("not replayed: external program (c:spawn)");
	says(" signals replayed, all as recorded");
}
END_TEST

START_TEST(a_damaged_bundle_is_refused_with_the_file_that_is_broken)
{
	ck_assert_int_eq(shell("truncate -s 3000 \"$P/b/harness.rec\""), 0);
	ck_assert_int_eq(replay(""), 2);
	says("/b/harness.rec: the event log is invalid or truncated");
	ck_assert_int_eq(shell("truncate -s 3000 \"$P/b/ccm2-callmanager.1.rec\""), 0);
	ck_assert_int_eq(replay(""), 2);
	says("/b/ccm2-callmanager.1.rec: the event log is invalid or truncated");
	ck_assert_int_eq(shell("rm \"$P/b/ccm2-callmanager.1.rec\""), 0);
	ck_assert_int_eq(replay(""), 2);
	says("/b/ccm2-callmanager.1.rec is missing: the bundle is damaged");
	ck_assert_int_eq(shell("rm \"$P\"/b/*.rec \"$P\"/b/*.txt"), 0);
	ck_assert_int_eq(replay(""), 2);
	says("/b has no event logs (*.rec)");
	ck_assert_int_eq(shell("sed -i '/\"cluster\"/d' \"$P/b/run.json\""), 0);
	ck_assert_int_eq(replay(""), 2);
	says("run.json is invalid or was written by an older build");
}
END_TEST

#define CASE(t) SUITE_CASE_WITH(t, set_up, NULL)

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		CASE(a_real_run_with_kills_restarts_and_calls_is_repeated_to_its_end),
		CASE(a_draw_that_was_another_is_found_where_it_first_matters),
		CASE(a_signal_that_was_another_is_shown_as_it_was_and_as_it_comes),
		CASE(a_signal_that_is_missing_is_found_by_what_came_of_it),
		CASE(a_program_that_behaves_in_another_way_is_named_with_the_signal),
		CASE(a_real_run_is_stepped_through_as_a_virtual_one),
		CASE(a_record_whose_ring_was_full_is_left_out_and_named),
		CASE(an_application_of_somebodys_own_is_left_out_and_the_others_are_repeated),
		CASE(a_damaged_bundle_is_refused_with_the_file_that_is_broken),
	};
	const char *build = getenv("REHOME_BUILD");
	char rehome[PATH_MAX + 10];
	char line[100];
	int status;

	if (!realpath(build ? build : "build", rehome) || !mkdtemp(place))
		return 2;
	strcat(rehome, "/rehome");
	setenv("R", rehome, 1);
	setenv("P", place, 1);
	status = suite_main(argc, argv, "e2e/test_replay_real", cases,
			    sizeof(cases) / sizeof(cases[0]));
	snprintf(line, sizeof(line), "rm -rf '%s'", place);
	return system(line) == 0 ? status : 2;
}
