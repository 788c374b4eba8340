/* Both laws are floating-point formats: a sign, a 3-bit segment and a 4-bit step within the segment. */
#include "common/rtp/g711.h"

#include <pthread.h>

enum { SIGN = 0x80, ULAW_BIAS = 132, ALAW_INVERTED_BITS = 0x55 };

/* 0 below 256, and one more for each doubling. */
static int segment_of(int magnitude)
{
	return 24 - __builtin_clz((unsigned)magnitude | 0xffU);
}

static uint8_t to_ulaw(int sample)
{
	int biased = (sample < 0 ? ~sample : sample) + ULAW_BIAS;
	int segment;

	if (biased > INT16_MAX)
		biased = INT16_MAX;
	segment = segment_of(biased);
	return (uint8_t) ~((sample < 0 ? SIGN : 0) | segment << 4 | (biased >> (segment + 3) & 15));
}

static int16_t from_ulaw(uint8_t byte)
{
	const int code = byte ^ 0xff;
	const int magnitude = ((((code & 15) << 3) + ULAW_BIAS) << (code >> 4 & 7)) - ULAW_BIAS;

	return (int16_t)(code & SIGN ? -magnitude : magnitude);
}

static uint8_t to_alaw(int sample)
{
	const int magnitude = sample < 0 ? ~sample : sample;
	const int segment = segment_of(magnitude);
	const int step = magnitude >> (segment ? segment + 3 : 4) & 15;

	return (uint8_t)(((sample < 0 ? 0 : SIGN) | segment << 4 | step) ^ ALAW_INVERTED_BITS);
}

static int16_t from_alaw(uint8_t byte)
{
	const int code = byte ^ ALAW_INVERTED_BITS;
	const int segment = code >> 4 & 7;
	const int middle = ((code & 15) << 4) + 8;
	const int magnitude = segment ? (middle + 256) << (segment - 1) : middle;

	return (int16_t)(code & SIGN ? magnitude : -magnitude);
}

/* A-law, then u-law. Neither depends on the two lowest bits of a sample. */
static uint8_t encoded[2][1 << 14];
static int16_t decoded[2][256];
static pthread_once_t tables_once = PTHREAD_ONCE_INIT;

static void fill_tables(void)
{
	for (int i = 0; i < 1 << 14; i++) {
		encoded[0][i] = to_alaw((int16_t)(i << 2));
		encoded[1][i] = to_ulaw((int16_t)(i << 2));
	}
	for (int i = 0; i < 256; i++) {
		decoded[0][i] = from_alaw((uint8_t)i);
		decoded[1][i] = from_ulaw((uint8_t)i);
	}
}

void g711_encode(enum g711_law law, const int16_t *samples, uint8_t *bytes, size_t n)
{
	pthread_once(&tables_once, fill_tables);
	for (size_t i = 0; i < n; i++)
		bytes[i] = encoded[law == G711_ULAW][(uint16_t)samples[i] >> 2];
}

void g711_decode(enum g711_law law, const uint8_t *bytes, int16_t *samples, size_t n)
{
	pthread_once(&tables_once, fill_tables);
	for (size_t i = 0; i < n; i++)
		samples[i] = decoded[law == G711_ULAW][bytes[i]];
}
