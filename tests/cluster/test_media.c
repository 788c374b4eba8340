/* Streams of a program of phones: what its Media says to who owns one, whatever comes on the line. */
#include "tests/lib/desk.h"
#include "tests/lib/suite.h"

#include "sim/media/media.h"

#define PORT   20000
#define SENDER 30000
#define RUN(n) ((uint32_t)(n) << 16) /* a sender begins anew with each start */

static struct sdl_pid media(uint8_t node)
{
	return (struct sdl_pid){
		.node = node, .type = ENDPOINT_MEDIA, .app = SDL_APP_PHONES, .inst = 1
	};
}

static uint32_t ip(uint8_t node)
{
	return sim_media_ip(1, node);
}

/* Phone A owns what is made here. */
static void up(void)
{
	desk_up(1);
	cluster_allow_unexpected(desk.c);
	cluster_start(desk.c, "ccm1");
	desk_plug(DESK_A, 1, 0);
	desk_expect(DESK_A, "registered", SECONDS(1));
}

static void make(uint16_t signal, uint32_t port, uint32_t to_port)
{
	MediaStream m = MEDIA_STREAM__INIT;

	m.port = port;
	m.has_ip = m.has_to_ip = m.has_to_port = true;
	m.ip = m.to_ip = ip(101);
	m.to_port = to_port;
	m.device = (char *)DESK_A;
	cluster_enqueue(desk.c, "phones", cluster_process(desk.c, "phones", DESK_A), media(101),
			signal, &m);
}

/* From an endpoint of another program. */
static void hears(uint32_t from_port, uint32_t number, bool last)
{
	MediaTick tick = MEDIA_TICK__INIT;

	tick.ip = ip(101);
	tick.port = PORT;
	tick.from_ip = ip(102);
	tick.from_port = from_port;
	tick.number = number;
	tick.has_last = tick.last = last;
	cluster_enqueue(desk.c, "phones", media(102), media(101), SIG_MediaTick, &tick);
}

static bool is_stopped(const void *msg, void *arg)
{
	*(MediaStreamEvent *)arg = *(const MediaStreamEvent *)msg;
	return true;
}

static unsigned started(void)
{
	return cluster_count_signal(desk.c, "phones", DESK_A, SIG_MediaStreamStarted, NULL, NULL);
}

/* The only end that was told. */
static MediaStreamEvent stopped(void)
{
	MediaStreamEvent e = MEDIA_STREAM_EVENT__INIT;

	cluster_turn(desk.c, "phones");
	cluster_advance(desk.c, MS(10));
	ck_assert_uint_eq(cluster_count_signal(desk.c, "phones", DESK_A, SIG_MediaStreamStopped,
					       is_stopped, &e),
			  1);
	return e;
}

START_TEST(what_is_missing_of_a_stream_is_counted_and_what_comes_twice_or_late_is_not)
{
	MediaStreamEvent e;

	cluster_mark(desk.c);
	make(SIG_MediaStartReception, PORT, 0);
	hears(SENDER, RUN(1), false);
	hears(SENDER, RUN(1), false);
	hears(SENDER, RUN(1) + 3, false);
	hears(SENDER, RUN(1) + 2, false);
	hears(SENDER, RUN(1) + 4, true);
	hears(SENDER, RUN(1) + 4, true);
	hears(SENDER, RUN(1) + 3, false); /* after the end */
	e = stopped();
	ck_assert_uint_eq(started(), 1);
	ck_assert_uint_eq(e.received, 3);
	ck_assert_uint_eq(e.lost, 2);
}
END_TEST

START_TEST(a_sender_that_begins_anew_has_lost_nothing_in_between)
{
	MediaStreamEvent e;

	cluster_mark(desk.c);
	make(SIG_MediaStartReception, PORT, 0);
	hears(SENDER, RUN(1), false);
	hears(SENDER, RUN(2), false);
	hears(SENDER, RUN(2) + 1, true);
	e = stopped();
	ck_assert_uint_eq(started(), 1);
	ck_assert_uint_eq(e.received, 3);
	ck_assert_uint_eq(e.lost, 0);
}
END_TEST

START_TEST(another_sender_takes_the_place_and_the_end_of_the_one_before_means_nothing)
{
	MediaStreamEvent e;

	cluster_mark(desk.c);
	make(SIG_MediaStartReception, PORT, 0);
	hears(SENDER + 1, RUN(1) + 9, true); /* the end of what was never heard */
	hears(SENDER, RUN(1), false);
	hears(SENDER + 1, RUN(1), false);
	hears(SENDER, RUN(1) + 1, true);
	hears(SENDER + 1, RUN(1) + 1, true);
	e = stopped();
	ck_assert_uint_eq(started(), 2);
	ck_assert_uint_eq(e.from_port, SENDER + 1);
	ck_assert_uint_eq(e.received, 2);
}
END_TEST

START_TEST(a_stream_that_is_sent_elsewhere_ends_where_it_went_before)
{
	MediaStreamEvent e;

	cluster_mark(desk.c);
	make(SIG_MediaStartReception, PORT, 0);
	make(SIG_MediaStartReception, PORT + 1, 0);
	make(SIG_MediaStartTransmission, SENDER, PORT);
	cluster_turn(desk.c, "phones");
	cluster_advance(desk.c, SECONDS(2));
	ck_assert_uint_eq(started(), 1);
	make(SIG_MediaStartTransmission, SENDER, PORT); /* to the same: nothing changes */
	make(SIG_MediaStartTransmission, SENDER, PORT + 1);
	e = stopped();
	ck_assert_uint_eq(e.port, PORT);
	ck_assert_uint_eq(e.reason, MEDIA_STOP_REASON__MEDIA_LAST_TICK);
	ck_assert_uint_eq(started(), 2);
}
END_TEST

START_TEST(what_nobody_listens_to_is_told_to_nobody)
{
	cluster_mark(desk.c);
	make(SIG_MediaStartTransmission, SENDER, PORT);
	cluster_turn(desk.c, "phones");
	cluster_advance(desk.c, SECONDS(2));
	make(SIG_MediaStopTransmission, SENDER, 0);
	make(SIG_MediaStopTransmission, SENDER, 0);
	make(SIG_MediaStopReception, SENDER, 0);
	cluster_turn(desk.c, "phones");
	cluster_mark(desk.c);
	cluster_advance(desk.c, SECONDS(2));
	ck_assert_uint_eq(cluster_count_signal(desk.c, "phones", NULL, SIG_MediaTick, NULL, NULL),
			  0);
	ck_assert_uint_eq(started(), 0);
}
END_TEST

#define CASE(t) SUITE_CASE_WITH(t, up, desk_down)

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		CASE(what_is_missing_of_a_stream_is_counted_and_what_comes_twice_or_late_is_not),
		CASE(a_sender_that_begins_anew_has_lost_nothing_in_between),
		CASE(another_sender_takes_the_place_and_the_end_of_the_one_before_means_nothing),
		CASE(a_stream_that_is_sent_elsewhere_ends_where_it_went_before),
		CASE(what_nobody_listens_to_is_told_to_nobody),
	};

	return suite_main(argc, argv, "cluster/test_media", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
