/* Raw sockets: the same cases on both hosts, then what only virtual time can show. */
#include <fcntl.h>
#include <poll.h>
#include <stdio.h>
#include <string.h>
#include <sys/resource.h>
#include <unistd.h>

#include "common/msg/messages.h"
#include "sdl/link/link_admin.h"
#include "sdl/real/host.h"
#include "sdl/repeat.h"
#include "sdl/virt.h"
#include "tests/lib/peer.h"
#include "tests/lib/suite.h"

enum { SERVER, CLIENT, SIDES };
enum { RECORDED = 20, UNRECORDED = 21, SAVING = 22 };
enum { VIRTUAL, REAL };
enum order { OPEN_UDP, LISTEN, CONNECT, SEND, FLOOD, CLOSE };

#define PORT	 5060
#define BIG	 30000
#define WAIT_NS	 (PEER_PATIENCE_MS * INT64_C(1000000))
#define QUIET_NS INT64_C(50000000)

/* What a program's process has seen. The server echoes what it receives. */
static struct side {
	struct sdl_real_options options;
	struct sdl_real *real;
	struct sdl_flow flow;
	unsigned up, accepted, down, data, told;
	size_t bytes;
	char text[64], error[64];
} sides[SIDES];
static struct sdl_virt *virt;
static uint8_t talker = RECORDED;
static uint32_t server_ip; /* 0: on loopback */
static struct public_addresses listen_on[SIDES];

static struct sdl_address address_of(int side, uint16_t port)
{
	if (side == SERVER && server_ip)
		return (struct sdl_address){ server_ip, port };
	return (struct sdl_address){
		127u << 24 | (uint32_t)peer_cluster_number() << 16 | (uint32_t)(side + 1), port
	};
}

static int on_order(struct sdl_process *self, const struct sdl_signal *sig)
{
	static const char big[BIG];
	const StationKeypadButton *order = sig->msg;
	const int side = sdl_self(self).node - 1;
	struct side *s = &sides[side];

	if (order->button <= CONNECT)
		s->flow = sdl_socket_open(self, (enum sdl_socket_kind)order->button,
					  address_of(side, side == SERVER ? PORT : 0),
					  side == SERVER ? (struct sdl_address){ 0 }
							 : address_of(SERVER, PORT));
	else if (order->button == SEND)
		sdl_socket_send(self, &s->flow, &(char){ (char)('a' + order->line) }, 1);
	else if (order->button == CLOSE)
		sdl_socket_close(self, s->flow.socket);
	for (uint32_t i = 0; order->button == FLOOD && i < order->line; i++)
		sdl_socket_send(self, &s->flow, big, sizeof(big));
	return 0;
}

static int on_event(struct sdl_process *self, const struct sdl_signal *sig)
{
	const SocketEvent *e = sig->msg;
	const struct sdl_flow flow = sdl_flow_of(e);
	struct side *s = &sides[sdl_self(self).node - 1];

	s->up += sig->number == SIG_SocketUp;
	s->accepted += sig->number == SIG_SocketAccepted;
	s->down += sig->number == SIG_SocketDown;
	if (e->text)
		snprintf(s->error, sizeof(s->error), "%s", e->text);
	if (sig->number != SIG_SocketData)
		return 0;
	if (s->bytes + e->bytes.len < sizeof(s->text))
		memcpy(s->text + s->bytes, e->bytes.data, e->bytes.len);
	s->bytes += e->bytes.len;
	s->data++;
	if (s != &sides[SERVER])
		return 0;
	sdl_socket_send(self, &flow, e->bytes.data, e->bytes.len);
	if (sdl_self(self).type == UNRECORDED && s->data == 1)
		sdl_send(self, sdl_local(self, RECORDED), SIG_DbInitReq, NULL);
	return 0;
}

static int on_told(struct sdl_process *self, const struct sdl_signal *sig)
{
	(void)sig;
	sides[sdl_self(self).node - 1].told++;
	return sdl_state(self);
}

static const struct sdl_state states[] = { { .name = "ready", .waits = "" } };
static const struct sdl_row rows[] = {
	{ 0, SIG_StationKeypadButton, on_order, 0 }, { 0, SIG_SocketUp, on_event, 0 },
	{ 0, SIG_SocketAccepted, on_event, 0 },	     { 0, SIG_SocketData, on_event, 0 },
	{ 0, SIG_SocketDown, on_event, 0 },	     { 0, SIG_DbInitReq, on_told, 0 },
};
#define TALKER(n)                                                                                  \
	.name = #n, .number = (n), .at_start = true, .states = states, .states_n = 1,              \
	.rows = rows, .rows_n = sizeof(rows) / sizeof(rows[0])
static const struct sdl_type recorded = { TALKER(RECORDED) };
static const struct sdl_type unrecorded = { TALKER(UNRECORDED), .unrecorded = true };

/* As a server, this type saves data until the order CLOSE. It then discards it, and tells itself. */
static int on_saving_order(struct sdl_process *self, const struct sdl_signal *sig)
{
	if (((const StationKeypadButton *)sig->msg)->button != CLOSE)
		return on_order(self, sig);
	sdl_send(self, sdl_self(self), SIG_DbInitReq, NULL);
	return 1;
}

static enum sdl_admission admit_saving(struct sdl_process *self, const struct sdl_signal *sig)
{
	return sig->number != SIG_SocketData ? SDL_ADMIT
	       : sdl_state(self)	     ? SDL_DISCARD
					     : SDL_DEFER;
}

static const struct sdl_state saving_states[] = { { .name = "saving", .waits = "" },
						  { .name = "closed", .waits = "" } };
static const struct sdl_row saving_rows[] = { { 0, SIG_StationKeypadButton, on_saving_order,
						TO(1) },
					      { 0, SIG_SocketUp, on_event, 0 },
					      { 1, SIG_DbInitReq, on_told, 0 } };
static const struct sdl_type saving = { .name = "SAVING",
					.number = SAVING,
					.at_start = true,
					.states = saving_states,
					.states_n = 2,
					.rows = saving_rows,
					.rows_n = 3,
					.admit = admit_saving };
static const struct sdl_type *const types[] = { &sdl_link_admin, &recorded, &unrecorded, &saving };

static void make(void *arg, struct sdl_config *config)
{
	(void)arg;
	config->types = types;
	config->types_n = sizeof(types) / sizeof(types[0]);
}

/* ---- the two hosts -------------------------------------------------------------------------- */

static void begin(int host)
{
	static struct param_set params[SIDES];
	char why[300];

	peer_cluster();
	if (host == VIRTUAL)
		virt = sdl_virt_new(&(struct sdl_virt_options){ .seed = 1, .jitter_ns = 100000 });
	for (int i = 0; i < SIDES && virt; i++) {
		param_set_defaults(&params[i]);
		params[i].listen = listen_on[i];
		sdl_virt_add(virt, &(struct sdl_virt_program){ .make = make,
							       .name = "talker",
							       .node = (uint8_t)(i + 1),
							       .app = SDL_APP_CALLMANAGER,
							       .params = &params[i] });
		ck_assert_msg(sdl_virt_start(virt, i, why, sizeof(why)) == 0, "%s", why);
	}
	for (int i = 0; i < SIDES && !virt; i++) {
		struct sdl_real_options *o = &sides[i].options;

		sdl_real_options_init(o, SDL_APP_CALLMANAGER, "talker");
		o->cluster = peer_cluster_number();
		o->config.node = (uint8_t)(i + 1);
		o->listen = false;
		make(NULL, &o->config);
		sides[i].real = sdl_real_open(o, why, sizeof(why));
		ck_assert_msg(sides[i].real != NULL, "%s", why);
	}
}

static void finish(void)
{
	sdl_virt_destroy(&virt);
	for (int i = 0; i < SIDES; i++)
		sdl_real_close(&sides[i].real);
}

static int64_t now(void)
{
	return virt ? sdl_virt_now(virt) : sdl_real_now();
}

static void step(void)
{
	struct pollfd fds[SIDES];

	if (virt) {
		sdl_virt_advance(virt, now() + 1000000);
		return;
	}
	for (int i = 0; i < SIDES; i++)
		fds[i] = (struct pollfd){ sides[i].real ? sdl_real_fd(sides[i].real) : -1, POLLIN,
					  0 };
	poll(fds, SIDES, 5);
	for (int i = 0; i < SIDES; i++)
		if (fds[i].revents)
			sdl_real_dispatch(sides[i].real);
}

#define AWAIT(condition)                                                                           \
	for (const int64_t end = now() + WAIT_NS; !(condition); step())                            \
	ck_assert_msg(now() < end, "timed out: %s", #condition)

static void idle(void)
{
	for (const int64_t end = now() + QUIET_NS; now() < end;)
		step();
}

static void order(int side, enum order what, uint32_t number)
{
	StationKeypadButton button = STATION_KEYPAD_BUTTON__INIT;
	uint8_t bytes[32];
	struct sdl_envelope e = { .to = { (uint8_t)(side + 1), talker, SDL_APP_CALLMANAGER, 1 },
				  .from = { .node = SDL_HARNESS_NODE, .app = SDL_APP_HARNESS },
				  .number = SIG_StationKeypadButton,
				  .bytes = bytes };

	button.button = what;
	button.has_line = true;
	button.line = number;
	e.len = (uint32_t)sdl_pack(e.number, &button, bytes, sizeof(bytes));
	if (virt)
		sdl_virt_post(virt, side, &e);
	else
		sdl_real_post(sides[side].real, &e);
}

static void cut(int side, uint32_t ip, bool on)
{
	LinkFault fault = LINK_FAULT__INIT;

	fault.app = SDL_APP_OUTSIDE;
	fault.has_cut = fault.has_ip = true;
	fault.cut = on;
	fault.ip = ip;
	sdl_program_line_fault(
		virt ? sdl_virt_running(virt, side) : sdl_real_program(sides[side].real), &fault);
	if (!virt)
		sdl_real_wakeup(sides[side].real);
}

static void open_both(int host, bool tcp)
{
	begin(host);
	order(SERVER, tcp ? LISTEN : OPEN_UDP, 0);
	AWAIT(sides[SERVER].up);
	order(CLIENT, tcp ? CONNECT : OPEN_UDP, 0);
}

static void send_letters(uint32_t first, uint32_t last)
{
	for (uint32_t i = first; i <= last; i++)
		order(CLIENT, SEND, i);
}

/* ---- both hosts ----------------------------------------------------------------------------- */

START_TEST(datagrams_are_answered_one_by_one)
{
	open_both(_i, false);
	send_letters(0, 2);
	AWAIT(sides[CLIENT].data == 3);
	ck_assert_str_eq(sides[CLIENT].text, "abc");
	finish();
}
END_TEST

START_TEST(a_connection_sends_before_it_is_up_and_its_close_follows_its_bytes)
{
	open_both(_i, true);
	order(CLIENT, FLOOD, 4);
	AWAIT(sides[CLIENT].bytes == 4 * (size_t)BIG);
	order(CLIENT, SEND, 0);
	order(CLIENT, CLOSE, 0);
	AWAIT(sides[SERVER].down);
	ck_assert_uint_eq(sides[SERVER].bytes, 4 * (size_t)BIG + 1);
	ck_assert_uint_eq(sides[SERVER].accepted, 1);
	ck_assert_uint_eq(sides[CLIENT].down, 0);
	finish();
}
END_TEST

START_TEST(failures_to_bind_and_to_connect_are_reported)
{
	begin(_i);
	order(CLIENT, CONNECT, 0);
	order(SERVER, OPEN_UDP, 0);
	order(SERVER, OPEN_UDP, 0);
	AWAIT(sides[CLIENT].down && sides[SERVER].down);
	ck_assert_str_eq(sides[CLIENT].error, "Connection refused");
	ck_assert_str_eq(sides[SERVER].error, "Address already in use");
	finish();
}
END_TEST

START_TEST(connections_end_with_their_program)
{
	open_both(_i, true);
	AWAIT(sides[SERVER].accepted && sides[CLIENT].up);
	if (virt)
		sdl_virt_kill(virt, SERVER);
	sdl_real_close(&sides[SERVER].real);
	AWAIT(sides[CLIENT].down);
	finish();
}
END_TEST

START_TEST(a_cut_holds_a_connection_back_until_it_is_healed)
{
	open_both(_i, true);
	AWAIT(sides[SERVER].accepted);
	cut(SERVER, 0, true);
	send_letters(0, 2);
	idle();
	ck_assert_uint_eq(sides[SERVER].bytes, 0);
	cut(SERVER, 0, false);
	AWAIT(sides[CLIENT].bytes == 3);
	ck_assert_str_eq(sides[CLIENT].text, "abc");
	finish();
}
END_TEST

START_TEST(a_cut_drops_the_datagrams_of_its_peer_only)
{
	open_both(_i, false);
	cut(CLIENT, address_of(CLIENT, 0).ip, true);
	send_letters(0, 0);
	AWAIT(sides[CLIENT].data == 1);
	cut(CLIENT, address_of(SERVER, 0).ip, true);
	send_letters(1, 1);
	idle();
	cut(CLIENT, address_of(SERVER, 0).ip, false);
	send_letters(2, 2);
	AWAIT(sides[CLIENT].data == 2);
	ck_assert_str_eq(sides[SERVER].text, "ac");
	finish();
}
END_TEST

/* ---- one host ------------------------------------------------------------------------------- */

/* Pretends that the server's port has received so many datagrams in the last second. */
static int pace_after(uint32_t datagrams)
{
	struct sdl_real *server = sides[SERVER].real;

	server->sockets.datagrams = datagrams;
	server->sockets.counted_at = sdl_real_now() - SECOND_NS;
	return raw_pace(server);
}

START_TEST(a_busy_port_is_polled_and_a_quiet_one_wakes_the_program)
{
	open_both(REAL, false);
	ck_assert_int_eq(pace_after(10), -1);
	send_letters(0, 39);
	AWAIT(sides[CLIENT].data == 40);
	ck_assert_int_gt(pace_after(1000000), 0);
	sdl_real_dispatch(sides[SERVER].real);
	send_letters(0, 39);
	idle();
	ck_assert_uint_eq(sides[SERVER].data, 40);
	AWAIT(pace_after(1000000) >= 0 && real_turn(sides[SERVER].real, true) &&
	      sides[SERVER].data == 80);
	ck_assert_int_eq(pace_after(10), -1);
	send_letters(0, 0);
	AWAIT(sides[CLIENT].data == 81);
	finish();
}
END_TEST

START_TEST(accepted_connections_leave_descriptors_for_the_program)
{
	struct rlimit limit;
	int lowest;

	open_both(REAL, true);
	AWAIT(sides[SERVER].accepted == 1);
	lowest = open("/dev/null", O_RDONLY | O_CLOEXEC);
	close(lowest);
	ck_assert_int_eq(getrlimit(RLIMIT_NOFILE, &limit), 0);
	limit.rlim_cur = (rlim_t)lowest + 20;
	ck_assert_int_eq(setrlimit(RLIMIT_NOFILE, &limit), 0);
	order(CLIENT, CONNECT, 0);
	AWAIT(sides[CLIENT].down || sides[SERVER].accepted == 2);
	ck_assert_uint_eq(sides[SERVER].accepted, 1);
	finish();
}
END_TEST

START_TEST(a_peer_that_does_not_read_is_disconnected)
{
	open_both(REAL, true);
	AWAIT(sides[CLIENT].up);
	order(CLIENT, FLOOD, 2000);
	AWAIT(sides[CLIENT].down);
	ck_assert_str_eq(sides[CLIENT].error, "No buffer space available");
	finish();
}
END_TEST

START_TEST(noise_loses_duplicates_and_reorders_datagrams)
{
	const struct sdl_virt_noise kinds[] = { { .lost = 30 },
						{ .duplicated = 30 },
						{ .late = 30, .late_ns = 10000000 },
						{ .port = PORT + 1, .lost = 100 } };
	const struct side *s = &sides[SERVER];

	open_both(VIRTUAL, false);
	sdl_virt_noise(virt, &kinds[_i]);
	send_letters(0, 25);
	idle();
	ck_assert_int_eq(s->data < 26, _i == 0);
	ck_assert_int_eq(s->data > 26, _i == 1);
	ck_assert_int_eq(strcmp(s->text, "abcdefghijklmnopqrstuvwxyz") == 0, _i == 3);
	finish();
}
END_TEST

static uint64_t refusals(int side)
{
	return sdl_program_alarms(sdl_virt_running(virt, side), ALARM_OutsideAddressRefused);
}

START_TEST(an_address_outside_loopback_is_refused_by_default)
{
	server_ip = 0xc0000201;
	begin(VIRTUAL);
	order(SERVER, OPEN_UDP, 0);
	order(CLIENT, CONNECT, 0);
	AWAIT(sides[SERVER].down && sides[CLIENT].down);
	ck_assert_ptr_nonnull(strstr(sides[SERVER].error, "outside 127.0.0.0/8"));
	ck_assert_ptr_nonnull(strstr(sides[CLIENT].error, "outside 127.0.0.0/8"));
	ck_assert_uint_eq(refusals(SERVER), 1);
	finish();
}
END_TEST

/* The server always has permission, so it would receive what the client must not send. */
START_TEST(a_datagram_leaves_loopback_only_with_permission)
{
	server_ip = 0xc0000201;
	listen_on[SERVER] = (struct public_addresses){ 1, { server_ip } };
	if (_i)
		listen_on[CLIENT] = listen_on[SERVER];
	open_both(VIRTUAL, false);
	send_letters(0, 2);
	idle();
	ck_assert_str_eq(sides[SERVER].text, _i ? "abc" : "");
	ck_assert_uint_eq(refusals(CLIENT), _i ? 0 : 1);
	finish();
}
END_TEST

/* The record of the server alone, as the real host writes it. */
static struct sdl_record *server_record(unsigned *socket_entries)
{
	struct sdl_record *own = sdl_record_new(1 << 20);
	struct sdl_record_cursor cursor = { 0 };

	for (const struct sdl_record_entry *e;
	     (e = sdl_record_next(sdl_virt_record(virt), &cursor));)
		if (e->node == SERVER + 1) {
			struct sdl_record_entry copy = *e;

			*socket_entries +=
				e->number == SIG_SocketData || e->number == SIG_SocketSend;
			sdl_record_append(own, &copy, e->payload, e->payload_len);
		}
	return own;
}

/* Ends the run, and replays the server. Returns the number of its entries about socket traffic. */
static unsigned replay_server(void)
{
	unsigned socket_entries = 0;
	struct sdl_record *then = server_record(&socket_entries), *again = sdl_record_new(1 << 20);
	struct sdl_repeat_beginning beginning;
	struct sdl_config config = { 0 };
	struct sdl_repeat *repeat;
	char why[300];

	finish();
	memset(sides, 0, sizeof(sides));
	make(NULL, &config);
	ck_assert_msg(sdl_repeat_begin(then, &beginning, why, sizeof(why)) == 0, "%s", why);
	repeat = sdl_repeat_new(then, &beginning, &config, again);
	while (sdl_repeat_step(repeat) == SDL_REPEAT_SAME)
		continue;
	ck_assert_int_eq(sdl_repeat_result(repeat), SDL_REPEAT_OVER);
	sdl_repeat_destroy(&repeat);
	sdl_record_destroy(&then);
	sdl_record_destroy(&again);
	return socket_entries;
}

START_TEST(traffic_is_replayed_and_an_unrecorded_process_leaves_only_its_signals)
{
	talker = _i ? UNRECORDED : RECORDED;
	open_both(VIRTUAL, false);
	send_letters(0, 2);
	AWAIT(sides[CLIENT].data == 3);
	ck_assert_uint_eq(replay_server(), _i ? 0 : 6);
	ck_assert_str_eq(sides[SERVER].text, _i ? "" : "abc");
	ck_assert_uint_eq(sides[SERVER].told, (unsigned)_i);
}
END_TEST

START_TEST(saved_traffic_that_is_discarded_does_not_stop_a_replay)
{
	talker = SAVING;
	open_both(VIRTUAL, false);
	send_letters(0, 2);
	idle();
	order(SERVER, CLOSE, 0);
	AWAIT(sides[SERVER].told);
	ck_assert_uint_eq(replay_server(), 6); /* each is saved, and then discarded */
	ck_assert_uint_eq(sides[SERVER].told, 1);
}
END_TEST

#define BOTH_HOSTS(t) SUITE_LOOP(t, VIRTUAL, REAL + 1)

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		BOTH_HOSTS(datagrams_are_answered_one_by_one),
		BOTH_HOSTS(a_connection_sends_before_it_is_up_and_its_close_follows_its_bytes),
		BOTH_HOSTS(failures_to_bind_and_to_connect_are_reported),
		BOTH_HOSTS(connections_end_with_their_program),
		BOTH_HOSTS(a_cut_holds_a_connection_back_until_it_is_healed),
		BOTH_HOSTS(a_cut_drops_the_datagrams_of_its_peer_only),
		SUITE_CASE(a_busy_port_is_polled_and_a_quiet_one_wakes_the_program),
		SUITE_CASE(accepted_connections_leave_descriptors_for_the_program),
		SUITE_CASE(a_peer_that_does_not_read_is_disconnected),
		SUITE_CASE(an_address_outside_loopback_is_refused_by_default),
		SUITE_LOOP(a_datagram_leaves_loopback_only_with_permission, 0, 2),
		SUITE_LOOP(noise_loses_duplicates_and_reorders_datagrams, 0, 4),
		SUITE_LOOP(traffic_is_replayed_and_an_unrecorded_process_leaves_only_its_signals, 0,
			   2),
		SUITE_CASE(saved_traffic_that_is_discarded_does_not_stop_a_replay),
	};

	return suite_main(argc, argv, "proc/test_socket", cases, sizeof(cases) / sizeof(cases[0]));
}
