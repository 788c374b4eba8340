/* checked.h - allocators that end the program with a message instead of returning NULL.
 *
 * The Makefile also substitutes them for the plain functions in libcti, so that each
 * of its allocations is covered, including those of uthash and of the generated protobuf code. */
#ifndef COMMON_BASE_CHECKED_H
#define COMMON_BASE_CHECKED_H

#include <protobuf-c/protobuf-c.h>
#include <stdio.h>

void *checked_malloc(size_t size);
void *checked_calloc(size_t n, size_t size);
void *checked_realloc(void *old, size_t size);
char *checked_strdup(const char *text);
FILE *checked_memstream(char **text, size_t *size);
/* For the result of another function that allocates. */
void *checked_pointer(void *memory);
/* Without this, a lack of memory would look like a malformed message. */
ProtobufCMessage *checked_protobuf_c_message_unpack(const ProtobufCMessageDescriptor *descriptor,
						    ProtobufCAllocator *allocator, size_t len,
						    const uint8_t *data);

#endif
