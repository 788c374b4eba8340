/* hash.h - the hash of all fields of a message. */
#ifndef COMMON_MSG_HASH_H
#define COMMON_MSG_HASH_H

#include <protobuf-c/protobuf-c.h>

#include "common/base/hash.h"

struct msg_hashing {
	ProtobufCBuffer buffer;
	uint64_t hash;
};

static inline void msg_hash_bytes(ProtobufCBuffer *buffer, size_t len, const uint8_t *bytes)
{
	struct msg_hashing *h = (struct msg_hashing *)buffer;

	h->hash = hash64(h->hash, bytes, len);
}

static inline uint64_t msg_hash(uint64_t seed, const ProtobufCMessage *message)
{
	struct msg_hashing h = { { msg_hash_bytes }, seed };

	protobuf_c_message_pack_to_buffer(message, &h.buffer);
	return h.hash;
}

#endif
