/* The message is walked twice: first to measure it, and then to copy it. */
#include "common/msg/clone.h"

#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"

#define ALIGNMENT 8

struct block {
	char *bytes; /* NULL while measuring */
	size_t used;
};

static void copy_fields(struct block *b, ProtobufCMessage *msg);

/* Copies *pointer into the block and redirects it there. While measuring, nothing is written. */
static void move(struct block *b, void **pointer, size_t size)
{
	if (b->bytes)
		*pointer = memcpy(b->bytes + b->used, *pointer, size);
	b->used += (size + ALIGNMENT - 1) & ~(size_t)(ALIGNMENT - 1);
}

/* An empty array becomes NULL. */
static void move_array(struct block *b, void **pointer, size_t size)
{
	if (size)
		move(b, pointer, size);
	else if (b->bytes)
		*pointer = NULL;
}

static void copy_message(struct block *b, void **msg)
{
	move(b, msg, ((const ProtobufCMessage *)*msg)->descriptor->sizeof_message);
	copy_fields(b, *msg);
}

static inline void copy_value(struct block *b, ProtobufCType type, void *value)
{
	void **pointer = value;
	ProtobufCBinaryData *bytes = value;

	if (type == PROTOBUF_C_TYPE_STRING && *pointer)
		move(b, pointer, strlen(*pointer) + 1);
	else if (type == PROTOBUF_C_TYPE_MESSAGE && *pointer)
		copy_message(b, pointer);
	else if (type == PROTOBUF_C_TYPE_BYTES)
		move_array(b, (void *)&bytes->data, bytes->len);
}

static void copy_array(struct block *b, const ProtobufCFieldDescriptor *f, void **array, size_t n)
{
	const size_t size = msg_value_size(f);

	move_array(b, array, n * size);
	for (size_t at = 0; at < n * size; at += size)
		copy_value(b, f->type, (char *)*array + at);
}

/* The protocol has no oneof, so each field has storage of its own. */
static void copy_fields(struct block *b, ProtobufCMessage *msg)
{
	const ProtobufCFieldDescriptor *f = msg->descriptor->fields;
	const ProtobufCFieldDescriptor *end = f + msg->descriptor->n_fields;

	if (b->bytes) {
		msg->n_unknown_fields = 0;
		msg->unknown_fields = NULL;
	}
	for (; f < end; f++) {
		void *value = (char *)msg + f->offset;
		const void *count = (char *)msg + f->quantifier_offset;

		if (f->label == PROTOBUF_C_LABEL_REPEATED)
			copy_array(b, f, value, *(const size_t *)count);
		else
			copy_value(b, f->type, value);
	}
}

void *msg_clone(const void *msg)
{
	void *copy = (void *)(uintptr_t)msg;
	struct block b = { 0 };

	if (!msg)
		return NULL;
	copy_message(&b, &copy);
	b = (struct block){ .bytes = malloc(b.used) };
	if (!b.bytes)
		abort();
	copy_message(&b, &copy);
	return b.bytes;
}

bool msg_equal(const void *a, const void *b)
{
	const size_t size = protobuf_c_message_get_packed_size(a);
	uint8_t *bytes;
	bool equal;

	if (size != protobuf_c_message_get_packed_size(b))
		return false;
	bytes = checked_malloc(2 * size + 1);
	protobuf_c_message_pack(a, bytes);
	protobuf_c_message_pack(b, bytes + size);
	equal = !memcmp(bytes, bytes + size, size);
	free(bytes);
	return equal;
}
