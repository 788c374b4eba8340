/* codec.h - single-pass packing and unpacking for the common case.
 *
 * Every signal is packed and unpacked once, and protobuf-c interprets a descriptor twice for each.
 * The build therefore generates a codec for each signal's message (generate/main.c). It gives the
 * same results, but handles only what Rehome itself writes: known fields in ascending order. It
 * declines everything else, including all invalid input. The caller then uses protobuf-c, which
 * alone decides what is valid.
 */
#ifndef COMMON_MSG_CODEC_H
#define COMMON_MSG_CODEC_H

#include "common/msg/signal.h"

/* Unused memory. `at` must be aligned to 8 bytes. */
struct msg_space {
	uint8_t *at;
	uint8_t *end;
};

struct msg_codec {
	/* Returns the end of the output. Returns NULL to decline, as it also does if the buffer
	 * would be nearly full. */
	uint8_t *(*pack)(const ProtobufCMessage *msg, uint8_t *out, const uint8_t *end);
	/* Builds the message in `space` and advances that. Returns NULL to decline. */
	void *(*unpack)(const uint8_t *in, const uint8_t *end, struct msg_space *space);
};

extern const struct msg_codec msg_codecs[SIGNAL_COUNT];

/* NULL for a message that no signal carries. Slower than the table. */
const struct msg_codec *msg_codec_of(const ProtobufCMessageDescriptor *descriptor);

#endif
