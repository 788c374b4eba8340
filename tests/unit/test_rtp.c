/* common/rtp: G.711, packets, digits, the jitter buffer and tones. */
#include <stdlib.h>
#include <string.h>

#include "common/base/prng.h"
#include "common/rtp/receiver.h"
#include "common/rtp/sender.h"
#include "tests/lib/suite.h"

#define SEEDS 20

static const enum g711_law laws[] = { G711_ULAW, G711_ALAW };
static struct rtp_receiver receiver;
static char digits[300];

static int decoded(enum g711_law law, uint8_t byte)
{
	int16_t sample;

	g711_decode(law, &byte, &sample, 1);
	return sample;
}

static uint8_t encoded(enum g711_law law, int sample)
{
	uint8_t byte;

	g711_encode(law, &(int16_t){ (int16_t)sample }, &byte, 1);
	return byte;
}

static void take(const struct rtp_packet *packet, int64_t now_ms)
{
	const size_t n = strlen(digits);

	digits[n] = rtp_receiver_take(&receiver, packet, now_ms);
}

static void take_datagram(const struct rtp_datagram *d, int64_t now_ms)
{
	struct rtp_packet packet;

	ck_assert(rtp_parse(&packet, d->bytes, d->len));
	take(&packet, now_ms);
}

static void take_event(struct rtp_packet packet, struct rtp_event event, int64_t now_ms)
{
	uint8_t payload[RTP_EVENT_SIZE];

	rtp_event_print(&event, payload);
	packet.type = 101;
	packet.payload = payload;
	packet.payload_len = sizeof(payload);
	take(&packet, now_ms);
}

static void reset(void)
{
	memset(&receiver, 0, sizeof(receiver));
	memset(digits, 0, sizeof(digits));
}

START_TEST(g711_has_the_values_of_the_standard)
{
	ck_assert_int_eq(decoded(G711_ULAW, 0xff), 0);
	ck_assert_int_eq(decoded(G711_ULAW, 0x80), 32124);
	ck_assert_int_eq(decoded(G711_ULAW, 0x00), -32124);
	ck_assert_int_eq(decoded(G711_ULAW, 0xef), 132);
	ck_assert_int_eq(decoded(G711_ALAW, 0xd5), 8);
	ck_assert_int_eq(decoded(G711_ALAW, 0x55), -8);
	ck_assert_int_eq(decoded(G711_ALAW, 0xaa), 32256);
	ck_assert_int_eq(decoded(G711_ALAW, 0xc5), 264);
	ck_assert_uint_eq(encoded(G711_ULAW, 0), 0xff);
	ck_assert_uint_eq(encoded(G711_ALAW, 0), 0xd5);
}
END_TEST

START_TEST(g711_keeps_the_order_of_all_samples_and_stays_close_to_them)
{
	int previous = INT16_MIN, wrong = 0;

	for (int sample = INT16_MIN; sample <= INT16_MAX; sample++) {
		const int back = decoded(laws[_i], encoded(laws[_i], sample));

		wrong += back < previous || abs(back - sample) > 9 + abs(sample) / 31 ||
			 decoded(laws[_i], encoded(laws[_i], back)) != back;
		previous = back;
	}
	ck_assert_int_eq(wrong, 0);
}
END_TEST

START_TEST(the_payload_is_found_behind_csrcs_and_extension_and_before_padding)
{
	struct prng prng;

	prng_key(&prng, (uint64_t)_i, "test", "header");
	for (int round = 0; round < 50; round++) {
		const size_t csrcs = prng_below(&prng, 16), words = prng_below(&prng, 5);
		const size_t padding = prng_below(&prng, 4), len = prng_below(&prng, 200);
		const bool extended = prng_chance(&prng, 1, 2);
		const size_t start = 12 + 4 * csrcs + (extended ? 4 + 4 * words : 0);
		uint8_t bytes[400] = { 0, 0x88, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10 };
		struct rtp_packet p;

		bytes[0] = (uint8_t)(0x80 | (padding ? 0x20 : 0) | (extended ? 0x10 : 0) | csrcs);
		bytes[12 + 4 * csrcs + 3] = (uint8_t)words;
		if (padding)
			bytes[start + len + padding - 1] = (uint8_t)padding;
		ck_assert(rtp_parse(&p, bytes, start + len + padding));
		ck_assert(p.payload == bytes + start && p.payload_len == len);
		ck_assert(p.marker && p.type == 8 && p.sequence == 0x102);
		ck_assert(p.timestamp == 0x3040506 && p.ssrc == 0x708090a);
		ck_assert(!rtp_parse(&p, bytes, prng_below(&prng, start)));
	}
}
END_TEST

START_TEST(stun_rtcp_and_impossible_padding_are_not_rtp)
{
	static const uint8_t others[][20] = {
		{ 0, 1, 0, 0, 0x21, 0x12, 0xa4, 0x42 }, /* STUN binding request */
		{ 0x80, 200, 0, 4 },			/* sender report */
		{ 0x81, 201, 0, 4 },			/* receiver report */
		{ 0xa0, 0, [19] = 9 },
		{ 0xa0, 0, [19] = 0 },
	};
	struct rtp_packet p;

	for (size_t i = 0; i < sizeof(others) / sizeof(others[0]); i++)
		ck_assert(!rtp_parse(&p, others[i], sizeof(others[i])));
}
END_TEST

START_TEST(a_digit_has_one_timestamp_a_growing_duration_and_three_end_packets)
{
	static const int16_t silence[RTP_FRAME_SAMPLES];
	struct rtp_sender sender = { .event_type = 96, .timestamp = 1000 };
	unsigned events = 0, ends = 0, sequence = 0;

	rtp_sender_queue(&sender, "+#x");
	for (unsigned frame = 0; frame < 20; frame++) {
		struct rtp_datagram out[2];
		const size_t n = rtp_sender_frame(&sender, silence, out);

		for (size_t i = 0; i < n; i++) {
			struct rtp_packet p;

			ck_assert(rtp_parse(&p, out[i].bytes, out[i].len));
			ck_assert_uint_eq(p.sequence, sequence++);
			ck_assert_uint_eq(p.timestamp, p.type == 96 ? 1000 : 1000 + 160 * frame);
			if (p.type != 96)
				continue;
			ck_assert(p.marker == (events++ == 0) && p.payload[0] == 11);
			ck_assert_uint_eq(p.payload[2] << 8 | p.payload[3],
					  160 * (events < 5 ? events : 5));
			ends += p.payload[1] >> 7;
		}
	}
	ck_assert_uint_eq(events, 7);
	ck_assert_uint_eq(ends, 3);
}
END_TEST

START_TEST(each_digit_arrives_once_despite_loss_duplication_and_reordering)
{
	static const int16_t silence[RTP_FRAME_SAMPLES];
	struct rtp_sender sender = { .event_type = 101, .sequence = 65500, .timestamp = -3000U };
	struct rtp_datagram late = { 0 };
	char sent[31] = "";
	struct prng prng;

	reset();
	prng_key(&prng, (uint64_t)_i, "test", "digits");
	for (size_t i = 0; i + 1 < sizeof(sent); i++)
		sent[i] = RTP_DIGITS[prng_below(&prng, _i % 2 ? 16 : 2)];
	take(&(struct rtp_packet){ .type = 13 }, 0);
	rtp_sender_queue(&sender, sent);
	for (int64_t ms = 1000; ms < 7000; ms += RTP_FRAME_MS) {
		struct rtp_datagram out[2];
		const size_t n = rtp_sender_frame(&sender, silence, out);

		for (size_t i = 0; i < n; i++)
			for (int64_t copies = prng_between(&prng, 2, 9) / 3; copies; copies--)
				take_datagram(&out[i], ms);
		if (late.len && prng_chance(&prng, 1, 10))
			take_datagram(&late, ms);
		if (prng_chance(&prng, 1, 5))
			late = out[0];
	}
	ck_assert_str_eq(digits, sent);
}
END_TEST

START_TEST(a_capture_that_is_played_again_is_a_new_key_press)
{
	reset();
	for (int press = 0; press < 4; press++)
		for (uint16_t i = 0; i < 6; i++) {
			const bool other = press == 2;

			take_event((struct rtp_packet){ .marker = !i,
							.sequence = (uint16_t)(other * 20 + i),
							.timestamp = other ? 50 : 9000 },
				   (struct rtp_event){ other ? '2' : '1', i >= 3, 160 },
				   400 * press + 20 * i);
		}
	ck_assert_str_eq(digits, "1121");
}
END_TEST

START_TEST(a_key_that_is_held_for_several_segments_is_one_digit)
{
	reset();
	for (uint16_t i = 0; i < 3; i++)
		take_event(
			(struct rtp_packet){ .marker = !i, .sequence = i, .timestamp = 65535U * i },
			(struct rtp_event){ '7', i == 2, UINT16_MAX }, 8191 * i);
	ck_assert_str_eq(digits, "7");
}
END_TEST

START_TEST(a_key_press_that_began_before_the_stream_is_not_a_digit)
{
	reset();
	for (uint16_t i = 0; i < 20; i++)
		take_event((struct rtp_packet){ .sequence = i },
			   (struct rtp_event){ '2', i >= 17, (uint16_t)(320 + 160 * i) }, 20 * i);
	take_event((struct rtp_packet){ .sequence = 21, .timestamp = 4000 },
		   (struct rtp_event){ '3', false, 320 }, 500);
	ck_assert_str_eq(digits, "3");
}
END_TEST

/* Packets of 10, 20 or 30 ms, of which some change places or come twice. */
START_TEST(the_jitter_buffer_restores_the_sound)
{
	enum { SAMPLES = 9600 };
	static int16_t sound[SAMPLES], heard[SAMPLES + RTP_DELAY_SAMPLES];
	static uint8_t bytes[SAMPLES];
	const size_t size = 80 * (size_t)(1 + _i % 3);
	struct rtp_packet p = { .type = (uint8_t)laws[_i % 2], .payload_len = size };
	struct prng prng;
	size_t read = 0;
	bool swapped = false;

	reset();
	prng_key(&prng, (uint64_t)_i, "test", "jitter");
	tone_fill(697, 0, sound, SAMPLES);
	g711_encode(laws[_i % 2], sound, bytes, SAMPLES);
	g711_decode(laws[_i % 2], bytes, sound, SAMPLES);
	for (size_t i = 0; i < SAMPLES / size; i++) {
		size_t number;

		if (i % 2 == 0)
			swapped = i && prng_chance(&prng, 1, 3);
		number = swapped ? i ^ 1 : i;
		p.sequence = (uint16_t)(65520 + number);
		p.timestamp = (uint32_t)(number * size) - 4000;
		p.payload = bytes + number * size;
		for (int copies = 1 + prng_chance(&prng, 1, 5); copies; copies--)
			take(&p, (int64_t)(i * size / 8));
		for (; read < (i + 1) * size; read += RTP_FRAME_SAMPLES)
			rtp_receiver_read(&receiver, heard + read);
	}
	ck_assert_mem_eq(heard + RTP_DELAY_SAMPLES, sound, 2 * (SAMPLES - RTP_DELAY_SAMPLES));
	ck_assert_uint_eq(receiver.packets, SAMPLES / size);
	ck_assert_uint_eq(receiver.lost, 0);
	ck_assert_uint_eq(receiver.longest_gap_ms, size / 8);
}
END_TEST

START_TEST(a_reader_that_is_far_behind_skips_to_the_usual_delay)
{
	const int frames = _i ? 20 : 8;
	uint8_t bytes[RTP_FRAME_SAMPLES];
	struct rtp_packet p = { .type = G711_ULAW, .payload = bytes, .payload_len = sizeof(bytes) };
	int16_t heard[RTP_FRAME_SAMPLES] = { 0 };
	int reads = 0;

	reset();
	for (int i = 1; i <= frames; i++, p.sequence++, p.timestamp += RTP_FRAME_SAMPLES) {
		memset(bytes, encoded(G711_ULAW, i == frames ? -1000 : 1000), sizeof(bytes));
		take(&p, 0);
	}
	rtp_receiver_catch_up(&receiver);
	for (; heard[0] >= 0 && reads < 100; reads++)
		rtp_receiver_read(&receiver, heard);
	ck_assert_int_eq(reads, RTP_DELAY_SAMPLES / RTP_FRAME_SAMPLES + (_i ? 1 : frames));
}
END_TEST

START_TEST(missing_packets_are_counted_but_a_new_source_loses_none)
{
	reset();
	take(&(struct rtp_packet){ .sequence = 65534, .type = 13 }, 0);
	take(&(struct rtp_packet){ .sequence = 3, .type = 13 }, 100);
	take(&(struct rtp_packet){ .sequence = 900, .type = 13, .ssrc = 2 }, 120);
	ck_assert_uint_eq(receiver.lost, 4);
	ck_assert_uint_eq(receiver.packets, 3);
	ck_assert_uint_eq(receiver.longest_gap_ms, 100);
}
END_TEST

START_TEST(mixed_tones_are_recognized_and_noise_is_none)
{
	int16_t mix[TONE_WINDOW] = { 0 }, one[TONE_WINDOW];
	struct tone_analysis found;
	uint32_t hz[3];
	struct prng prng;

	prng_key(&prng, (uint64_t)_i, "test", "tones");
	ck_assert_uint_eq(tone_analyze(mix).n, 0);
	for (int t = 0; t < 3; t++) {
		hz[t] = 10 * (uint32_t)(10 + 110 * t + prng_between(&prng, 0, 100));
		tone_fill(hz[t], (uint32_t)prng_u64(&prng), one, TONE_WINDOW);
		for (int i = 0; i < TONE_WINDOW; i++)
			mix[i] = (int16_t)(mix[i] + one[i] * (t == 1 ? 3 : 2) / 2);
	}
	found = tone_analyze(mix);
	ck_assert_uint_eq(found.n, 3);
	ck_assert_mem_eq(found.hz, hz, sizeof(hz));
	ck_assert_uint_eq(found.loudest_hz, hz[1]);
	for (int i = 0; i < TONE_WINDOW; i++)
		mix[i] = (int16_t)prng_between(&prng, -9000, 9000);
	found = tone_analyze(mix);
	ck_assert(found.n == 0 && found.level > 10);
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE(g711_has_the_values_of_the_standard),
		SUITE_LOOP(g711_keeps_the_order_of_all_samples_and_stays_close_to_them, 0, 2),
		SUITE_LOOP(the_payload_is_found_behind_csrcs_and_extension_and_before_padding, 0,
			   4),
		SUITE_CASE(stun_rtcp_and_impossible_padding_are_not_rtp),
		SUITE_CASE(a_digit_has_one_timestamp_a_growing_duration_and_three_end_packets),
		SUITE_LOOP(each_digit_arrives_once_despite_loss_duplication_and_reordering, 0,
			   SEEDS),
		SUITE_CASE(a_capture_that_is_played_again_is_a_new_key_press),
		SUITE_CASE(a_key_that_is_held_for_several_segments_is_one_digit),
		SUITE_CASE(a_key_press_that_began_before_the_stream_is_not_a_digit),
		SUITE_LOOP(the_jitter_buffer_restores_the_sound, 0, 6),
		SUITE_LOOP(a_reader_that_is_far_behind_skips_to_the_usual_delay, 0, 2),
		SUITE_CASE(missing_packets_are_counted_but_a_new_source_loses_none),
		SUITE_LOOP(mixed_tones_are_recognized_and_noise_is_none, 0, SEEDS),
	};

	return suite_main(argc, argv, "unit/test_rtp", cases, sizeof(cases) / sizeof(cases[0]));
}
