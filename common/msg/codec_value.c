#include "common/msg/codec_value.h"

/* ---- packing ---- */
uint8_t *codec_put_long(uint8_t *out, uint64_t value)
{
	for (; value >= 0x80; value >>= 7)
		*out++ = (uint8_t)(value | 0x80);
	*out = (uint8_t)value;
	return out + 1;
}

uint8_t *codec_put_bytes(uint8_t *out, const uint8_t *end, ProtobufCBinaryData value)
{
	if (out > end || value.len > (size_t)(end - out))
		return NULL;
	out = codec_put_varint(out, value.len);
	return value.len ? mempcpy(out, value.data, value.len) : out;
}

uint8_t *codec_put_string(uint8_t *out, const uint8_t *end, const char *value)
{
	return codec_put_bytes(
		out, end, (ProtobufCBinaryData){ value ? strlen(value) : 0, (uint8_t *)value });
}

/* Leaves one byte for the length, and moves the message if that is too little. */
uint8_t *codec_put_message(uint8_t *out, const uint8_t *end, const void *value,
			   uint8_t *(*pack)(const ProtobufCMessage *, uint8_t *, const uint8_t *))
{
	uint8_t *after = value ? pack(value, out + 1, end) : out + 1;
	uint8_t prefix[CODEC_VARINT_MAX];
	size_t len, width;

	if (!after)
		return NULL;
	len = (size_t)(after - out) - 1;
	if (len < 0x80) {
		*out = (uint8_t)len;
		return after;
	}
	width = (size_t)(codec_put_long(prefix, len) - prefix);
	memmove(out + width, out + 1, len);
	memcpy(out, prefix, width);
	return out + width + len;
}

/* ---- unpacking ---- */
/* Accepts only the shortest spelling of a number. */
static inline const uint8_t *get_varint(const uint8_t *in, const uint8_t *end, uint64_t *value)
{
	*value = 0;
	if (in < end && *in < 0x80) {
		*value = *in;
		return in + 1;
	}
	for (unsigned shift = 0; in < end && shift < 64; shift += 7) {
		const uint8_t byte = *in++;

		*value |= (uint64_t)(byte & 0x7f) << shift;
		if (byte < 0x80)
			return byte && (shift < 63 || byte == 1) ? in : NULL;
	}
	return NULL;
}

/* Reads a length, and checks that as many bytes follow. */
static inline const uint8_t *get_length(const uint8_t *in, const uint8_t *end, uint64_t *len)
{
	in = get_varint(in, end, len);
	return in && *len <= (uint64_t)(end - in) ? in : NULL;
}

const uint8_t *codec_get_uint64(const uint8_t *in, const uint8_t *end, void *to)
{
	uint64_t value;

	in = get_varint(in, end, &value);
	*(uint64_t *)to = value;
	return in;
}

const uint8_t *codec_get_uint32(const uint8_t *in, const uint8_t *end, void *to)
{
	uint64_t value;

	in = get_varint(in, end, &value);
	*(uint32_t *)to = (uint32_t)value;
	return in;
}

const uint8_t *codec_get_sint32(const uint8_t *in, const uint8_t *end, void *to)
{
	uint32_t bits;

	in = codec_get_uint32(in, end, &bits);
	*(uint32_t *)to = bits >> 1 ^ (bits & 1 ? UINT32_MAX : 0);
	return in;
}

const uint8_t *codec_get_bool(const uint8_t *in, const uint8_t *end, void *to)
{
	if (in == end || *in > 1)
		return NULL;
	*(protobuf_c_boolean *)to = *in;
	return in + 1;
}

const uint8_t *codec_get_fixed32(const uint8_t *in, const uint8_t *end, void *to)
{
	uint32_t value;

	if (end - in < (ptrdiff_t)sizeof value)
		return NULL;
	memcpy(&value, in, sizeof value);
	*(uint32_t *)to = le32toh(value);
	return in + sizeof value;
}

const uint8_t *codec_get_fixed64(const uint8_t *in, const uint8_t *end, void *to)
{
	uint64_t value;

	if (end - in < (ptrdiff_t)sizeof value)
		return NULL;
	memcpy(&value, in, sizeof value);
	*(uint64_t *)to = le64toh(value);
	return in + sizeof value;
}

/* The copy has a terminator. */
static inline const uint8_t *get_copy(const uint8_t *in, const uint8_t *end,
				      ProtobufCBinaryData *copy, struct msg_space *space)
{
	uint64_t len;

	in = get_length(in, end, &len);
	*copy = (ProtobufCBinaryData){ len, in ? codec_take(space, len + 1) : NULL };
	if (!copy->data)
		return NULL;
	copy->data[len] = 0;
	memcpy(copy->data, in, len);
	return in + len;
}

const uint8_t *codec_get_bytes(const uint8_t *in, const uint8_t *end, void *to,
			       struct msg_space *space)
{
	ProtobufCBinaryData *value = to;

	in = get_copy(in, end, value, space);
	if (!value->len)
		value->data = NULL;
	return in;
}

const uint8_t *codec_get_string(const uint8_t *in, const uint8_t *end, void *to,
				struct msg_space *space)
{
	ProtobufCBinaryData copy;

	in = get_copy(in, end, &copy, space);
	*(char **)to = (char *)copy.data;
	return in;
}

const uint8_t *
codec_get_message(const uint8_t *in, const uint8_t *end, void *to, struct msg_space *space,
		  void *(*unpack)(const uint8_t *, const uint8_t *, struct msg_space *))
{
	uint64_t len;

	in = get_length(in, end, &len);
	*(void **)to = in ? unpack(in, in + len, space) : NULL;
	return *(void **)to ? in + len : NULL;
}

size_t codec_count(const uint8_t *in, const uint8_t *end, uint32_t tag)
{
	const enum codec_wire wire = tag & 7;
	uint64_t value;
	size_t n = 0;

	/* The usual case: the tag and the length have one byte each. */
	if (wire == CODEC_LENGTH && tag < 0x80)
		for (; end - in > 1 && in[0] == tag && in[1] < 0x80 && in[1] < end - in - 1; n++)
			in += 2 + in[1];
	if (in == end || (tag < 0x80 && *in != tag))
		return n;
	for (; (in = get_varint(in, end, &value)) && value == tag; n++) {
		if (wire == CODEC_VARINT || wire == CODEC_LENGTH)
			in = get_varint(in, end, &value);
		if (wire != CODEC_LENGTH)
			value = wire == CODEC_64 ? 8 : wire == CODEC_32 ? 4 : 0;
		if (!in || value > (uint64_t)(end - in))
			break;
		in += value;
	}
	return n;
}
