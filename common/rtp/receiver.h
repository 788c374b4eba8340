/*
 * receiver.h - the receiving side of an RTP stream: statistics, digits and a jitter buffer.
 *
 * Packets may be lost, duplicated or reordered, may have any length and either G.711 law, and may
 * come from a new source at any time.
 */
#ifndef COMMON_RTP_RECEIVER_H
#define COMMON_RTP_RECEIVER_H

#include "common/rtp/packet.h"
#include "common/rtp/tone.h"

enum {
	RTP_DELAY_SAMPLES = 3 * RTP_FRAME_SAMPLES, /* of the jitter buffer */
	RTP_BUFFER_SAMPLES = 4096,
	RTP_KEYS_KEPT = 16,
};

/* A key press that was already reported. */
struct rtp_key {
	uint32_t ssrc, timestamp;
	struct rtp_event event;
	int64_t seen_ms;
	bool superseded; /* its source has sent audio since */
};

/* Zero it. The counters can be reset at any time. */
struct rtp_receiver {
	uint32_t packets; /* without duplicates */
	uint32_t lost;
	uint32_t longest_gap_ms; /* between two packets */
	int64_t last_ms;	 /* arrival of the latest packet */
	int64_t gap_from_ms;	 /* that, or a later reset of the counts */

	bool started;
	int64_t first_ms;
	uint32_t ssrc;
	uint16_t newest;
	uint64_t seen; /* bit n: sequence number newest - n has arrived */
	struct rtp_key keys[RTP_KEYS_KEPT];
	unsigned keys_n;

	bool playing;
	uint32_t next_timestamp; /* of the next sample to be read */
	uint32_t newest_timestamp;
	int16_t buffer[RTP_BUFFER_SAMPLES];

	int64_t audio_ms;
	int16_t recent[TONE_WINDOW]; /* in the order of arrival */
};

/* Returns the digit of a new key press, or 0. Any dynamic payload type with the size of one event is
 * taken for digits, because the two directions of a call may use different types. */
char rtp_receiver_take(struct rtp_receiver *receiver, const struct rtp_packet *packet,
		       int64_t now_ms);
/* Takes the next frame out of the jitter buffer. Missing audio is silence. */
void rtp_receiver_read(struct rtp_receiver *receiver, int16_t samples[RTP_FRAME_SAMPLES]);
/* Skips ahead if a stall or a slower clock has left the reader more than 200 ms behind. */
void rtp_receiver_catch_up(struct rtp_receiver *receiver);
/* Empties the jitter buffer, for a reader that starts in the middle of a stream. */
void rtp_receiver_flush(struct rtp_receiver *receiver);
/* What arrived last; nothing if no audio has arrived for 200 ms. */
struct tone_analysis rtp_receiver_tones(const struct rtp_receiver *receiver, int64_t now_ms);

#endif
