#include "common/sip/arena.h"

#include <stdint.h>
#include <stdlib.h>
#include <string.h>

/* malloc keeps freed blocks of up to about this size ready, so they are still in the cache. */
#define BLOCK 1000

/* A chain of blocks. The second one, if any, is the newest. */
struct sip_arena {
	struct sip_arena *next;
	size_t size, used;
	uint64_t data[];
};

static struct sip_arena *block_new(size_t size)
{
	struct sip_arena *arena = malloc(sizeof(*arena) + size);

	if (!arena)
		abort();
	*arena = (struct sip_arena){ .size = size };
	return arena;
}

struct sip_arena *sip_arena_new(void)
{
	return block_new(BLOCK);
}

void sip_arena_free(struct sip_arena *arena)
{
	while (arena) {
		struct sip_arena *next = arena->next;

		free(arena);
		arena = next;
	}
}

void *sip_arena_alloc(struct sip_arena *arena, size_t size)
{
	struct sip_arena *block = arena->next ? arena->next : arena;

	size = (size + sizeof(uint64_t) - 1) & ~(sizeof(uint64_t) - 1);
	if (size > block->size - block->used) {
		block = block_new(size > BLOCK ? size : BLOCK);
		block->next = arena->next;
		arena->next = block;
	}
	block->used += size;
	return (char *)block->data + block->used - size;
}

char *sip_arena_copy(struct sip_arena *arena, const void *bytes, size_t len)
{
	char *copy = sip_arena_alloc(arena, len + 1);

	memcpy(copy, bytes, len);
	copy[len] = '\0';
	return copy;
}
