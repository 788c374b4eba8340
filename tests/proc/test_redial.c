/* A line to a dead peer pauses, and resumes when the peer returns. No case waits for the pause. */
#include <poll.h>
#include <stdlib.h>
#include <sys/socket.h>
#include <unistd.h>

#include "common/msg/address.h"
#include "sdl/link/frame.h"
#include "sdl/link/link_admin.h"
#include "sdl/real/host.h"
#include "sim/host/host_child.h"
#include "tests/lib/peer.h"
#include "tests/lib/suite.h"

#define FAR_AWAY (INT64_MAX / 2)

static const struct sdl_type *const types[] = { &sdl_link_admin };
static const struct peer_spec linking = { .node = 2, .app = 100, .links = "1.100" };
static const struct peer_spec passive = { .node = 2, .app = 100 };
static struct sdl_real_options options;
static struct sdl_real *dialer;
static const struct line *line;
static int control[2];

static bool is_paused(void)
{
	return !line->dealer;
}

static bool is_linked(void)
{
	return sdl_program_linked(dialer->program, 2, SDL_APP_CALLMANAGER);
}

static void run_until(bool (*done)(void))
{
	while (!done()) {
		struct pollfd fd = { .fd = sdl_real_fd(dialer), .events = POLLIN };

		ck_assert_int_eq(poll(&fd, 1, PEER_PATIENCE_MS), 1);
		ck_assert(sdl_real_dispatch(dialer));
	}
}

/* The dialer runs in this thread, and its peer is dead. Its pauses never end by themselves. */
static void set_up(void)
{
	char why[512];

	peer_cluster();
	ck_assert_int_eq(socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, control), 0);
	sdl_real_options_init(&options, SDL_APP_CALLMANAGER, "dialer");
	options.cluster = peer_cluster_number();
	options.config.node = 1;
	options.config.token = "secret";
	options.config.types = types;
	options.config.types_n = 1;
	options.control_fd = control[1];
	options.links[options.links_n++] = (struct sdl_peer){ 2, SDL_APP_CALLMANAGER };
	dialer = sdl_real_open(&options, why, sizeof(why));
	ck_assert_msg(dialer != NULL, "%s", why);
	line = dialer->lines.line[0];
	dialer->lines.retry_at = FAR_AWAY;
	run_until(is_paused);
}

static void tear_down(void)
{
	sdl_real_close(&dialer);
	close(control[0]);
	close(control[1]);
}

START_TEST(a_hello_resumes_the_line_after_each_outage)
{
	struct peer peer;

	for (int i = 0; i < 2; i++) {
		run_until(is_paused);
		ck_assert_uint_eq(line->failures, LINE_DIALS_MAX);
		peer_start(&peer, &linking);
		run_until(is_linked);
		peer_kill(&peer);
	}
}
END_TEST

START_TEST(a_paused_line_dials_once_per_pause)
{
	struct peer peer;

	lines_retry(dialer, FAR_AWAY);
	ck_assert(!is_paused());
	run_until(is_paused);
	ck_assert_uint_eq(line->failures, LINE_DIALS_MAX + 1);
	ck_assert_int_lt(dialer->lines.retry_at, FAR_AWAY);
	peer_start(&peer, &passive);
	lines_retry(dialer, FAR_AWAY);
	run_until(is_linked);
	peer_kill(&peer);
}
END_TEST

/* The supervisor knows the dialer as the phones, to which a CallManager sends no hello. */
START_TEST(the_supervisor_resumes_the_line_to_a_peer_that_does_not_link_back)
{
	static struct host_real supervisor = { .host.programs_n = 2 };
	struct sim_program *programs = supervisor.host.programs;
	uint8_t packet[ENVELOPE_HEADER];
	struct peer peer;
	int ready[2];

	ck_assert_int_eq(socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, ready), 0);
	programs[0] = (struct sim_program){ .node = SIM_NODE_PHONES, .app = SDL_APP_PHONES };
	programs[1] =
		(struct sim_program){ .node = 2, .app = SDL_APP_CALLMANAGER, .was_ready = true };
	supervisor.children[0].control = control[0];
	supervisor.children[1] =
		(struct host_child){ .control = ready[0], .spawned = SPAWNED_NONE };
	envelope_write(packet,
		       &(struct sdl_envelope){ .number = SIG_Ready, .bytes = (const uint8_t *)"" });
	peer_start(&peer, &passive);
	ck_assert_int_eq(write(ready[1], packet, sizeof(packet)), sizeof(packet));
	host_child_happened(&supervisor.host, &programs[1], true);
	run_until(is_linked);
	peer_kill(&peer);
	close(ready[0]);
	close(ready[1]);
}
END_TEST

#define CASE(name) SUITE_CASE_WITH(name, set_up, tear_down)

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		CASE(a_hello_resumes_the_line_after_each_outage),
		CASE(a_paused_line_dials_once_per_pause),
		CASE(the_supervisor_resumes_the_line_to_a_peer_that_does_not_link_back),
	};

	peer_main(argc, argv);
	return suite_main(argc, argv, "proc/test_redial", cases, sizeof(cases) / sizeof(cases[0]));
}
