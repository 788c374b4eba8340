#include "common/rtp/receiver.h"

#include <string.h>

#include "common/rtp/g711.h"

enum {
	SEEN_BITS = 64,
	JUMP_MAX = 3000, /* a larger step of the sequence number is a restart (RFC 3550, A.1) */
	PAYLOAD_MAX = RTP_BUFFER_SAMPLES / 2,
	REPLAY_AFTER_MS = 100,
	CARRIED_OVER_MS = 100,
	STALE_MS = 200,
	BEHIND_MAX_SAMPLES = 10 * RTP_FRAME_SAMPLES,
};

enum order { NEWEST, LATE, DUPLICATE };

static enum order put_in_order(struct rtp_receiver *r, const struct rtp_packet *p)
{
	const int ahead = (int16_t)(p->sequence - r->newest);

	if (!r->started || p->ssrc != r->ssrc || ahead > JUMP_MAX || ahead <= -SEEN_BITS) {
		r->seen = 1;
		r->playing = false;
	} else if (ahead > 0) {
		r->seen = (ahead < SEEN_BITS ? r->seen << ahead : 0) | 1;
		r->lost += (uint32_t)ahead - 1;
	} else if (r->seen >> -ahead & 1) {
		return DUPLICATE;
	} else {
		r->seen |= UINT64_C(1) << -ahead;
		r->lost -= r->lost > 0;
		return LATE;
	}
	r->ssrc = p->ssrc;
	r->newest = p->sequence;
	return NEWEST;
}

/* ---- digits --------------------------------------------------------------------------------- */

static bool is_same_press(const struct rtp_key *k, const struct rtp_packet *p,
			  const struct rtp_event *e)
{
	return k->ssrc == p->ssrc && k->event.digit == e->digit && k->timestamp == p->timestamp;
}

/* A key that is held for more than 8 seconds goes on in a new segment (RFC 4733, 2.5.1.3). */
static bool is_next_segment(const struct rtp_key *k, const struct rtp_packet *p,
			    const struct rtp_event *e)
{
	return k->ssrc == p->ssrc && k->event.digit == e->digit && !k->event.end && !p->marker &&
	       p->timestamp - k->timestamp == UINT16_MAX;
}

/* Test tools play the same capture, with the same timestamp, for each press of a key. */
static bool is_replayed(const struct rtp_key *k, const struct rtp_packet *p, int64_t now_ms)
{
	return p->marker && k->event.end && !k->superseded &&
	       now_ms - k->seen_ms >= REPLAY_AFTER_MS;
}

static char take_event(struct rtp_receiver *r, const struct rtp_packet *p, int64_t now_ms)
{
	struct rtp_key *key = NULL;
	struct rtp_event e;
	/* The rest of a key press that began before a transfer was meant for the previous peer. */
	bool known = !p->marker && now_ms - r->first_ms < CARRIED_OVER_MS;

	if (!rtp_event_parse(&e, p))
		return 0;
	for (struct rtp_key *k = r->keys; k < r->keys + RTP_KEYS_KEPT && !key; k++) {
		if (is_same_press(k, p, &e))
			key = k;
		known = known || is_next_segment(k, p, &e);
	}
	if (key && !is_replayed(key, p, now_ms)) {
		key->event.end |= e.end;
		key->seen_ms = now_ms;
		return 0;
	}
	if (!key)
		key = &r->keys[r->keys_n++ % RTP_KEYS_KEPT];
	*key = (struct rtp_key){ p->ssrc, p->timestamp, e, now_ms, false };
	if (known)
		return 0;
	return e.digit;
}

/* ---- audio ---------------------------------------------------------------------------------- */

static void keep_recent(struct rtp_receiver *r, const int16_t *samples, size_t n, int64_t now_ms)
{
	const size_t taken = n < TONE_WINDOW ? n : TONE_WINDOW;

	memmove(r->recent, r->recent + taken, (TONE_WINDOW - taken) * sizeof(*samples));
	memcpy(r->recent + TONE_WINDOW - taken, samples + n - taken, taken * sizeof(*samples));
	r->audio_ms = now_ms;
}

/* The newest packet always finds room: if the sender's clock has drifted or jumped, reading moves. */
static void buffer(struct rtp_receiver *r, const struct rtp_packet *p, const int16_t *samples,
		   enum order order)
{
	const bool fits = r->playing &&
			  p->timestamp - r->next_timestamp <= RTP_BUFFER_SAMPLES - p->payload_len;

	if (!fits && order == LATE)
		return;
	if (!fits) {
		rtp_receiver_flush(r);
		r->next_timestamp = p->timestamp - RTP_DELAY_SAMPLES;
		r->playing = true;
	}
	if (order == NEWEST)
		r->newest_timestamp = p->timestamp;
	for (uint32_t i = 0; i < p->payload_len; i++)
		r->buffer[(p->timestamp + i) % RTP_BUFFER_SAMPLES] = samples[i];
}

static void take_audio(struct rtp_receiver *r, const struct rtp_packet *p, enum order order,
		       int64_t now_ms)
{
	int16_t samples[PAYLOAD_MAX];

	if (p->payload_len > PAYLOAD_MAX)
		return;
	g711_decode((enum g711_law)p->type, p->payload, samples, p->payload_len);
	buffer(r, p, samples, order);
	if (order == NEWEST)
		keep_recent(r, samples, p->payload_len, now_ms);
	for (struct rtp_key *k = r->keys; r->keys_n && k < r->keys + RTP_KEYS_KEPT; k++)
		k->superseded |= k->ssrc == p->ssrc;
}

char rtp_receiver_take(struct rtp_receiver *r, const struct rtp_packet *p, int64_t now_ms)
{
	const enum order order = put_in_order(r, p);

	if (r->started && now_ms - r->gap_from_ms > r->longest_gap_ms)
		r->longest_gap_ms = (uint32_t)(now_ms - r->gap_from_ms);
	if (!r->started)
		r->first_ms = now_ms;
	r->started = true;
	r->last_ms = r->gap_from_ms = now_ms;
	r->packets += order != DUPLICATE;
	if (p->type >= RTP_FIRST_DYNAMIC_TYPE && p->payload_len == RTP_EVENT_SIZE)
		return take_event(r, p, now_ms);
	if (order != DUPLICATE && (p->type == G711_ULAW || p->type == G711_ALAW))
		take_audio(r, p, order, now_ms);
	return 0;
}

void rtp_receiver_read(struct rtp_receiver *r, int16_t samples[RTP_FRAME_SAMPLES])
{
	for (int i = 0; i < RTP_FRAME_SAMPLES; i++) {
		int16_t *at = &r->buffer[r->next_timestamp++ % RTP_BUFFER_SAMPLES];

		samples[i] = *at;
		*at = 0;
	}
}

void rtp_receiver_catch_up(struct rtp_receiver *r)
{
	if (!r->playing || (int32_t)(r->newest_timestamp - r->next_timestamp) <= BEHIND_MAX_SAMPLES)
		return;
	while (r->newest_timestamp - r->next_timestamp > RTP_DELAY_SAMPLES)
		r->buffer[r->next_timestamp++ % RTP_BUFFER_SAMPLES] = 0;
}

void rtp_receiver_flush(struct rtp_receiver *r)
{
	memset(r->buffer, 0, sizeof(r->buffer));
	r->playing = false;
}

struct tone_analysis rtp_receiver_tones(const struct rtp_receiver *r, int64_t now_ms)
{
	return now_ms - r->audio_ms > STALE_MS ? (struct tone_analysis){ 0 }
					       : tone_analyze(r->recent);
}
