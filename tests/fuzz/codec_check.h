/* codec_check.h - compares common/msg/codec.h with protobuf-c, for its fuzzer and its unit test. */
#ifndef TESTS_FUZZ_CODEC_CHECK_H
#define TESTS_FUZZ_CODEC_CHECK_H

#include <stdbool.h>
#include <stdlib.h>
#include <string.h>

#include "common/msg/codec.h"

enum codec_outcome { CODEC_DECLINED, CODEC_AGREES, CODEC_DIFFERS };

#define CODEC_SPACE  (1 << 20)
#define CODEC_MARGIN 4096

/* Whether both packers write `expected` for the message. */
static inline bool codec_packs_to(const ProtobufCMessage *m, const uint8_t *expected, size_t len)
{
	uint8_t *out = malloc(len + CODEC_MARGIN);
	bool same = protobuf_c_message_get_packed_size(m) == len &&
		    protobuf_c_message_pack(m, out) == len && !memcmp(out, expected, len);

	memset(out, 0, len);
	same = same &&
	       msg_codec_of(m->descriptor)->pack(m, out, out + len + CODEC_MARGIN) == out + len &&
	       !memcmp(out, expected, len);
	free(out);
	return same;
}

/* Whatever the generated unpacker accepts, protobuf-c must accept too, with the same contents. */
static inline enum codec_outcome codec_check(const ProtobufCMessageDescriptor *d,
					     const uint8_t *bytes, size_t len)
{
	alignas(8) static uint8_t memory[CODEC_SPACE];
	struct msg_space space = { memory, memory + sizeof memory };
	const ProtobufCMessage *ours = msg_codec_of(d)->unpack(bytes, bytes + len, &space);
	ProtobufCMessage *theirs = ours ? protobuf_c_message_unpack(d, NULL, len, bytes) : NULL;
	uint8_t *packed;
	bool same;

	if (!theirs)
		return ours ? CODEC_DIFFERS : CODEC_DECLINED;
	packed = malloc(protobuf_c_message_get_packed_size(theirs) + 1);
	len = protobuf_c_message_pack(theirs, packed);
	same = codec_packs_to(ours, packed, len) && codec_packs_to(theirs, packed, len);
	protobuf_c_message_free_unpacked(theirs, NULL);
	free(packed);
	return same ? CODEC_AGREES : CODEC_DIFFERS;
}

#endif
