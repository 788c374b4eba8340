#include <stddef.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/data.h"

struct block {
	struct block *next;
	max_align_t data[];
};

struct sim_memory {
	struct block *blocks;
};

static void *must(void *p)
{
	if (!p)
		abort();
	return p;
}

struct sim_memory *sim_memory_new(void)
{
	return must(calloc(1, sizeof(struct sim_memory)));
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

void *sim_memory_alloc(struct sim_memory *memory, size_t size)
{
	struct block *b = must(calloc(1, sizeof(*b) + size));

	b->next = memory->blocks;
	memory->blocks = b;
	return b->data;
}

const char *sim_memory_text(struct sim_memory *memory, const char *text)
{
	size_t size = strlen(text) + 1;

	return memcpy(sim_memory_alloc(memory, size), text, size);
}
