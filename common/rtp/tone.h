/* tone.h - generates and recognizes sine tones at 8 kHz. */
#ifndef COMMON_RTP_TONE_H
#define COMMON_RTP_TONE_H

#include <stddef.h>
#include <stdint.h>

enum {
	TONE_MIN_HZ = 100,
	TONE_MAX_HZ = 3400,
	TONES_MAX = 8,
};
constexpr int TONE_AMPLITUDE = 6000; /* five tones can be mixed without clipping */
constexpr int TONE_WINDOW = 800;     /* the samples that tone_analyze() looks at: 100 ms */

/* Writes samples number `first` and up of a tone. hz 0 is silence. */
void tone_fill(uint32_t hz, uint32_t first, int16_t *samples, size_t n);

struct tone_analysis {
	uint32_t hz[TONES_MAX]; /* multiples of 10, lowest first */
	size_t n;
	uint32_t loudest_hz; /* 0 if n is 0 */
	uint32_t level;	     /* RMS, in percent of full scale */
};

/* Finds the tones that have at least a tenth of the power. They must be 40 Hz apart. */
struct tone_analysis tone_analyze(const int16_t samples[TONE_WINDOW]);

#endif
