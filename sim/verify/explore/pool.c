#include "sim/verify/explore/pool.h"

#include <protobuf-c/protobuf-c.h>
#include <pthread.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#define FINE_MAX  512 /* sizes are multiples of 16 up to this, and then of 256 */
#define BLOCK_MAX 8192
#define HUGE_PAGE (2 << 20)
#define CHUNK	  32768 /* holds blocks of one size */

void *libc_malloc(size_t size) __asm__("__real_malloc");
void *libc_calloc(size_t n, size_t size) __asm__("__real_calloc");
void *libc_realloc(void *block, size_t size) __asm__("__real_realloc");
void libc_free(void *block) __asm__("__real_free");
__attribute__((used)) void *pool_malloc(size_t size) __asm__("__wrap_malloc");
__attribute__((used)) void *pool_calloc(size_t n, size_t size) __asm__("__wrap_calloc");
__attribute__((used)) void *pool_realloc(void *block, size_t size) __asm__("__wrap_realloc");
__attribute__((used)) void pool_free(void *block) __asm__("__wrap_free");
void free_message(ProtobufCMessage *,
		  ProtobufCAllocator *) __asm__("__real_protobuf_c_message_free_unpacked");
__attribute__((used)) void
pool_free_message(ProtobufCMessage *,
		  ProtobufCAllocator *) __asm__("__wrap_protobuf_c_message_free_unpacked");

static struct spare {
	struct spare *next;
	const void *mark; /* `spares`, to detect a double free or a write after free */
} * spares[BLOCK_MAX / 16 + 1];
static uint16_t sizes[POOL_SIZE / CHUNK];
static size_t chunks, inherited;

/* A child uses new pages, because a write to an inherited one copies it. */
static void leave_inherited(void)
{
	inherited = chunks += HUGE_PAGE / CHUNK - chunks % (HUGE_PAGE / CHUNK);
	memset(spares, 0, sizeof(spares));
}

static bool add_chunk(size_t size)
{
	if (chunks >= POOL_SIZE / CHUNK)
		return false;
	if (!chunks)
		pthread_atfork(NULL, NULL, leave_inherited);
	sizes[chunks] = (uint16_t)size;
	for (size_t i = CHUNK / size; i--;) {
		struct spare *s = (void *)(pool_memory + chunks * CHUNK + i * size);

		*s = (struct spare){ spares[size / 16], spares };
		spares[size / 16] = s;
	}
	chunks++;
	return true;
}

/* 0 if the block is not from the pool. */
static size_t size_of(const void *block)
{
	const uintptr_t offset = (uintptr_t)block - (uintptr_t)pool_memory;

	return pool_memory && offset < POOL_SIZE ? sizes[offset / CHUNK] : 0;
}

void *pool_malloc(size_t size)
{
	const size_t rounded = ((size - 1) | (size <= FINE_MAX ? 15 : 255)) + 1;
	struct spare *s;

	if (!pool_memory || !size || size > BLOCK_MAX ||
	    (!spares[rounded / 16] && !add_chunk(rounded)))
		return libc_malloc(size);
	s = spares[rounded / 16];
	if (s->mark != spares)
		abort();
	s->mark = NULL;
	spares[rounded / 16] = s->next;
	__builtin_prefetch(s->next, 1);
	return s;
}

void pool_free(void *block)
{
	const size_t size = size_of(block);
	struct spare *s = block;

	if (!size) {
		libc_free(block);
		return;
	}
	if (s->mark == spares)
		abort();
	if ((char *)block < pool_memory + inherited * CHUNK)
		return;
	*s = (struct spare){ spares[size / 16], spares };
	spares[size / 16] = s;
}

void *pool_calloc(size_t n, size_t size)
{
	void *block;

	if (!pool_memory || n > BLOCK_MAX || size > BLOCK_MAX || n * size > BLOCK_MAX)
		return libc_calloc(n, size);
	block = pool_malloc(n * size);
	return block ? memset(block, 0, n * size) : NULL;
}

void *pool_realloc(void *block, size_t size)
{
	const size_t old = size_of(block);
	void *moved;

	if (!old)
		return block ? libc_realloc(block, size) : pool_malloc(size);
	if (size <= old)
		return block;
	moved = pool_malloc(size);
	if (moved) {
		memcpy(moved, block, old);
		pool_free(block);
	}
	return moved;
}

static void free_part(void *data, void *block)
{
	(void)data;
	pool_free(block);
}

/* checked_protobuf_c_message_unpack() allocates from the pool. */
void pool_free_message(ProtobufCMessage *message, ProtobufCAllocator *allocator)
{
	free_message(message, allocator ? allocator : &(ProtobufCAllocator){ .free = free_part });
}
