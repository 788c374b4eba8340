/* codec_value.h - how the generated codecs write and read single values. See codec.h.
 *
 * Each function returns the position after the value, or NULL to decline. A message's packer reserves
 * room for its tags and numbers in advance, so only values of variable length are checked.
 */
#ifndef COMMON_MSG_CODEC_VALUE_H
#define COMMON_MSG_CODEC_VALUE_H

#include <endian.h>
#include <stdbool.h>
#include <string.h>

#include "common/msg/codec.h"

#define CODEC_VARINT_MAX 10

enum codec_wire { CODEC_VARINT = 0, CODEC_64 = 1, CODEC_LENGTH = 2, CODEC_32 = 5 };

uint8_t *codec_put_long(uint8_t *out, uint64_t value);
uint8_t *codec_put_bytes(uint8_t *out, const uint8_t *end, ProtobufCBinaryData value);
uint8_t *codec_put_string(uint8_t *out, const uint8_t *end, const char *value);
uint8_t *codec_put_message(uint8_t *out, const uint8_t *end, const void *value,
			   uint8_t *(*pack)(const ProtobufCMessage *, uint8_t *, const uint8_t *));

const uint8_t *codec_get_uint64(const uint8_t *in, const uint8_t *end, void *to);
const uint8_t *codec_get_uint32(const uint8_t *in, const uint8_t *end, void *to);
const uint8_t *codec_get_sint32(const uint8_t *in, const uint8_t *end, void *to);
const uint8_t *codec_get_bool(const uint8_t *in, const uint8_t *end, void *to);
const uint8_t *codec_get_fixed32(const uint8_t *in, const uint8_t *end, void *to);
const uint8_t *codec_get_fixed64(const uint8_t *in, const uint8_t *end, void *to);
const uint8_t *codec_get_bytes(const uint8_t *in, const uint8_t *end, void *to,
			       struct msg_space *space);
const uint8_t *codec_get_string(const uint8_t *in, const uint8_t *end, void *to,
				struct msg_space *space);
const uint8_t *
codec_get_message(const uint8_t *in, const uint8_t *end, void *to, struct msg_space *space,
		  void *(*unpack)(const uint8_t *, const uint8_t *, struct msg_space *));
/* The number of consecutive values with this tag. It stops at one that is cut short. */
size_t codec_count(const uint8_t *in, const uint8_t *end, uint32_t tag);

static inline uint8_t *codec_put_varint(uint8_t *out, uint64_t value)
{
	if (value >= 0x80)
		return codec_put_long(out, value);
	*out = (uint8_t)value;
	return out + 1;
}

static inline uint8_t *codec_put_sint32(uint8_t *out, uint32_t bits)
{
	return codec_put_varint(out, bits << 1 ^ (bits >> 31 ? UINT32_MAX : 0));
}

static inline uint8_t *codec_put_fixed32(uint8_t *out, uint32_t value)
{
	return mempcpy(out, &(uint32_t){ htole32(value) }, sizeof value);
}

static inline uint8_t *codec_put_fixed64(uint8_t *out, uint64_t value)
{
	return mempcpy(out, &(uint64_t){ htole64(value) }, sizeof value);
}

static inline void *codec_take(struct msg_space *space, size_t size)
{
	uint8_t *at = space->at;

	size = (size + 7) & ~(size_t)7;
	if (size > (size_t)(space->end - at))
		return NULL;
	space->at += size;
	return at;
}

#endif
