/* arena.h - the memory of one parsed message, freed all at once. Private to common/sip. */
#ifndef COMMON_SIP_ARENA_H
#define COMMON_SIP_ARENA_H

#include <stddef.h>

struct sip_arena;

/* The arena grows as needed. Running out of memory aborts. */
struct sip_arena *sip_arena_new(void);
void sip_arena_free(struct sip_arena *arena);

void *sip_arena_alloc(struct sip_arena *arena, size_t size);
/* Copies len bytes and appends a NUL. */
char *sip_arena_copy(struct sip_arena *arena, const void *bytes, size_t len);

#endif
