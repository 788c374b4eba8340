#include <stdalign.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "sim/base/data.h"

/* Small allocations share a block, unless AddressSanitizer needs to see their bounds. */
#ifdef __SANITIZE_ADDRESS__
#define SMALL 1
#else
#define SMALL 512
#endif
#define SHARED_MAX 32768

struct block {
	struct block *next;
	max_align_t data[];
};

struct sim_memory {
	struct block *blocks;
	char *free; /* the rest of the last block that is shared */
	size_t left, shared_size;
};

struct sim_memory *sim_memory_new(void)
{
	return checked_calloc(1, sizeof(struct sim_memory));
}

void sim_memory_free(struct sim_memory **memory)
{
	if (!*memory)
		return;
	for (struct block *b = (*memory)->blocks, *next; b; b = next) {
		next = b->next;
		free(b);
	}
	free(*memory);
	*memory = NULL;
}

static void *add_block(struct sim_memory *memory, size_t size)
{
	struct block *b = checked_calloc(1, sizeof(*b) + size);

	b->next = memory->blocks;
	memory->blocks = b;
	return b->data;
}

void *sim_memory_alloc(struct sim_memory *memory, size_t size)
{
	const size_t aligned = (size / alignof(max_align_t) + 1) * alignof(max_align_t);

	if (size >= SMALL)
		return add_block(memory, size);
	if (aligned > memory->left) {
		memory->shared_size +=
			memory->shared_size < SHARED_MAX ? memory->shared_size + 1024 : 0;
		memory->free = add_block(memory, memory->shared_size);
		memory->left = memory->shared_size;
	}
	memory->left -= aligned;
	memory->free += aligned;
	return memory->free - aligned;
}

const char *sim_memory_text(struct sim_memory *memory, const char *text)
{
	size_t size = strlen(text) + 1;

	return memcpy(sim_memory_alloc(memory, size), text, size);
}
