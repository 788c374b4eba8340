/*
 * record_ring.h - how a record lies in memory and in its file: this struct, then `size` bytes.
 */
#ifndef SDL_CORE_RECORD_RING_H
#define SDL_CORE_RECORD_RING_H

#include <stdatomic.h>

#include "sdl/record.h"

#define RECORD_MAGIC "RHREC001"

struct record_ring {
	char magic[8];
	uint64_t size; /* of bytes; a power of two */
	uint64_t entry_size;
	uint64_t hash;
	_Atomic uint64_t head; /* bytes ever written */
	_Atomic uint64_t tail; /* the oldest byte that is still whole */
	_Alignas(16) unsigned char bytes[];
};

/* Of a file so much has a place on the disk from the start: more than any entry. */
#define RECORD_RESERVED_FIRST 131072

struct sdl_record {
	struct record_ring *ring;
	size_t mapped;	     /* length of the mapping; 0 = from malloc */
	unsigned char *copy; /* of the entry last read, when somebody else may be writing */
	/* A file gets its place on the disk as it is written: to write where there is none would end the
	 * program. Bytes of the ring that have one, and how to get as many as `upto`; false = no space. */
	size_t reserved;
	bool (*reserve)(struct sdl_record *r, size_t upto);
	int fd; /* for reserve */
};

size_t record_ring_size(size_t size);
void record_ring_init(struct record_ring *ring, size_t size);
struct sdl_record *record_over(struct record_ring *ring, size_t mapped);

/* Starts an entry in the ring with its lengths and payload. The caller sets all other fields and
 * then commits it, which makes it visible to readers. `hashed` includes it in the trace hash. */
struct sdl_record_entry *record_begin(struct sdl_record *r, const void *payload,
				      size_t payload_len);
void record_commit(struct sdl_record *r, const struct sdl_record_entry *entry, bool hashed);

#endif
