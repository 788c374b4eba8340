/* released.h - the timing that each transcript format was released with.
 *
 * A transcript depends on the order of events in virtual time, and every signal shifts that order:
 * it draws a random delay, postpones a heartbeat and extends `settle`. A run with the timing of a
 * format therefore treats the signals added since that format as "untimed": they do none of this.
 * Only transcripts and the replay of older bundles ask for such a timing.
 */
#ifndef COMMON_MSG_RELEASED_H
#define COMMON_MSG_RELEASED_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* The values are the format numbers, and are stored in bundles. */
enum msg_timing {
	MSG_TIMING_UNIFORM, /* no signal is untimed */
	MSG_TIMING_FORMAT_1,
	MSG_TIMING_FORMAT_2,
	MSG_TIMING_LATEST = MSG_TIMING_FORMAT_2,
};

/* Set in the seq of a ProviderGetDeviceInfo that the first release did not send. The request and
 * its responses are untimed in format 1. */
#define MSG_NEW_LIST_SEQ 0x80000000u

bool msg_is_untimed(enum msg_timing timing, uint16_t signal, const uint8_t *packed, size_t len);

#endif
