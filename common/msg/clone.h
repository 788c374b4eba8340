/* clone.h - deep copies of messages that outlive the signal that they came in. */
#ifndef COMMON_MSG_CLONE_H
#define COMMON_MSG_CLONE_H

#include <protobuf-c/protobuf-c.h>
#include <stdbool.h>

/* Copies a message and everything that it points to into one allocation, which the caller releases
 * with free(). Unknown fields are dropped. Returns NULL if msg is NULL. */
void *msg_clone(const void *msg);

/* Whether two messages of the same type have the same encoding. */
bool msg_equal(const void *a, const void *b);

/* The size of one value of the field's type, in a message struct or in an array. */
static inline size_t msg_value_size(const ProtobufCFieldDescriptor *field)
{
	switch (field->type) {
	case PROTOBUF_C_TYPE_STRING:
	case PROTOBUF_C_TYPE_MESSAGE:
		return sizeof(void *);
	case PROTOBUF_C_TYPE_BYTES:
		return sizeof(ProtobufCBinaryData);
	case PROTOBUF_C_TYPE_INT64:
	case PROTOBUF_C_TYPE_SINT64:
	case PROTOBUF_C_TYPE_UINT64:
	case PROTOBUF_C_TYPE_FIXED64:
	case PROTOBUF_C_TYPE_SFIXED64:
	case PROTOBUF_C_TYPE_DOUBLE:
		return sizeof(uint64_t);
	case PROTOBUF_C_TYPE_BOOL:
		return sizeof(protobuf_c_boolean);
	default:
		return sizeof(uint32_t);
	}
}

#endif
