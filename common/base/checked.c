#include "common/base/checked.h"

#include <stdbool.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/crash.h"

static void *check(void *memory, bool wanted)
{
	if (!memory && wanted)
		crash_out_of_memory();
	return memory;
}

void *checked_malloc(size_t size)
{
	return check(malloc(size), size);
}

void *checked_calloc(size_t n, size_t size)
{
	/* Before 2.41, glibc's calloc bypasses the cache of the blocks that were freed last. */
	if (n == 1 && size && size <= 1024)
		return memset(checked_malloc(size), 0, size);
	return check(calloc(n, size), n && size);
}

void *checked_realloc(void *old, size_t size)
{
	return check(realloc(old, size), size);
}

char *checked_strdup(const char *text)
{
	return check(strdup(text), true);
}

FILE *checked_memstream(char **text, size_t *size)
{
	return check(open_memstream(text, size), true);
}

void *checked_pointer(void *memory)
{
	return check(memory, true);
}

static void *allocate(void *arg, size_t size)
{
	(void)arg;
	return checked_malloc(size);
}

static void release(void *arg, void *memory)
{
	(void)arg;
	free(memory);
}

ProtobufCMessage *checked_protobuf_c_message_unpack(const ProtobufCMessageDescriptor *descriptor,
						    ProtobufCAllocator *allocator, size_t len,
						    const uint8_t *data)
{
	ProtobufCAllocator checked = { .alloc = allocate, .free = release };

	return protobuf_c_message_unpack(descriptor, allocator ? allocator : &checked, len, data);
}
